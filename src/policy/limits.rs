//! The published skew limits in one table, each row with its source. All numbers of the upstream policy are in this
//! file; `platforms` has stricter policies in the same form.

use std::borrow::Cow;

use crate::inventory::component::Component;
use crate::inventory::version::Minor;

pub(crate) const POLICY_URL: &str = "https://kubernetes.io/releases/version-skew-policy/";

/// One limit of a skew policy: how many minors older or newer a component may be than a reference component.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SkewLimit {
    pub component: Component,
    pub reference: Component,
    pub older: u16,
    pub newer: u16,
    /// The first minor of the component that this limit applies to.
    pub from: Minor,
    /// The last minor of the component that this limit applies to, included; `None` if there is no end.
    pub to: Option<Minor>,
    /// The link to the section of the policy that sets this limit.
    pub source: Cow<'static, str>,
}

impl SkewLimit {
    /// Whether this limit is about the skew between `component` at `component_minor` and the component `compared_with`.
    pub(super) fn applies_to(
        &self,
        component: Component,
        compared_with: Component,
        component_minor: Minor,
    ) -> bool {
        self.component == component
            && self.reference == compared_with
            && self.from <= component_minor
            && self.to.is_none_or(|to| component_minor <= to)
    }
}

const FIRST: Minor = Minor::new(0);
/// From this minor on, a kubelet or kube-proxy may be three minors behind kube-apiserver.
const N3: Minor = Minor::new(25);
const BEFORE_N3: Option<Minor> = Some(Minor::new(24));

/// The version skew policy of Kubernetes.
pub(crate) const UPSTREAM: &[SkewLimit] = &[
    SkewLimit {
        component: Component::KubeApiserver,
        reference: Component::KubeApiserver,
        older: 1,
        newer: 1,
        from: FIRST,
        to: None,
        source: Cow::Borrowed("https://kubernetes.io/releases/version-skew-policy/#kube-apiserver"),
    },
    SkewLimit {
        component: Component::KubeControllerManager,
        reference: Component::KubeApiserver,
        older: 1,
        newer: 0,
        from: FIRST,
        to: None,
        source: Cow::Borrowed(
            "https://kubernetes.io/releases/version-skew-policy/#kube-controller-manager-kube-scheduler-and-cloud-controller-manager",
        ),
    },
    SkewLimit {
        component: Component::KubeScheduler,
        reference: Component::KubeApiserver,
        older: 1,
        newer: 0,
        from: FIRST,
        to: None,
        source: Cow::Borrowed(
            "https://kubernetes.io/releases/version-skew-policy/#kube-controller-manager-kube-scheduler-and-cloud-controller-manager",
        ),
    },
    SkewLimit {
        component: Component::CloudControllerManager,
        reference: Component::KubeApiserver,
        older: 1,
        newer: 0,
        from: FIRST,
        to: None,
        source: Cow::Borrowed(
            "https://kubernetes.io/releases/version-skew-policy/#kube-controller-manager-kube-scheduler-and-cloud-controller-manager",
        ),
    },
    SkewLimit {
        component: Component::Kubelet,
        reference: Component::KubeApiserver,
        older: 2,
        newer: 0,
        from: FIRST,
        to: BEFORE_N3,
        source: Cow::Borrowed("https://kubernetes.io/releases/version-skew-policy/#kubelet"),
    },
    SkewLimit {
        component: Component::Kubelet,
        reference: Component::KubeApiserver,
        older: 3,
        newer: 0,
        from: N3,
        to: None,
        source: Cow::Borrowed("https://kubernetes.io/releases/version-skew-policy/#kubelet"),
    },
    SkewLimit {
        component: Component::KubeProxy,
        reference: Component::KubeApiserver,
        older: 2,
        newer: 0,
        from: FIRST,
        to: BEFORE_N3,
        source: Cow::Borrowed("https://kubernetes.io/releases/version-skew-policy/#kube-proxy"),
    },
    SkewLimit {
        component: Component::KubeProxy,
        reference: Component::KubeApiserver,
        older: 3,
        newer: 0,
        from: N3,
        to: None,
        source: Cow::Borrowed("https://kubernetes.io/releases/version-skew-policy/#kube-proxy"),
    },
    SkewLimit {
        component: Component::KubeProxy,
        reference: Component::Kubelet,
        older: 2,
        newer: 2,
        from: FIRST,
        to: BEFORE_N3,
        source: Cow::Borrowed("https://kubernetes.io/releases/version-skew-policy/#kube-proxy"),
    },
    SkewLimit {
        component: Component::KubeProxy,
        reference: Component::Kubelet,
        older: 3,
        newer: 3,
        from: N3,
        to: None,
        source: Cow::Borrowed("https://kubernetes.io/releases/version-skew-policy/#kube-proxy"),
    },
    SkewLimit {
        component: Component::Kubectl,
        reference: Component::KubeApiserver,
        older: 1,
        newer: 1,
        from: FIRST,
        to: None,
        source: Cow::Borrowed("https://kubernetes.io/releases/version-skew-policy/#kubectl"),
    },
];

/// By how many minors a kubelet or kube-proxy may be below the highest minCompatibility version that a kube-apiserver
/// reports. Controller managers and schedulers may not be below it.
/// <https://github.com/kubernetes/enhancements/tree/master/keps/sig-architecture/4330-compatibility-versions>
pub(crate) const NODE_UNDER_MIN_COMPATIBILITY: u16 = 2;

/// The oldest minor of `component` that apiservers with this highest minCompatibility support; `None` for components
/// without such a limit.
pub fn floor(component: Component, min_compatibility: Minor) -> Option<Minor> {
    match component {
        Component::Kubelet | Component::KubeProxy => {
            Some(min_compatibility.older_by(NODE_UNDER_MIN_COMPATIBILITY))
        }
        manager if manager.is_manager() => Some(min_compatibility),
        _ => None,
    }
}

/// The first of `limits` that is about the skew between `component` at `component_minor` and the component
/// `compared_with`.
pub(crate) fn find_skew_limit(
    limits: &[SkewLimit],
    component: Component,
    compared_with: Component,
    component_minor: Minor,
) -> Option<&SkewLimit> {
    limits
        .iter()
        .find(|row| row.applies_to(component, compared_with, component_minor))
}
