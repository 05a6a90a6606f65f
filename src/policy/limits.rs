//! The published skew limits in one table, each row with its source. All numbers of the upstream policy are in this
//! file; `platforms` has stricter policies in the same form.

use std::borrow::Cow;

use crate::inventory::component::Component;
use crate::inventory::version::Minor;

pub(crate) const POLICY_URL: &str = "https://kubernetes.io/releases/version-skew-policy/";

/// A row of the policy: how far apart two components may be.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SkewLimit {
    pub component: Component,
    pub reference: Component,
    pub older: u16,
    pub newer: u16,
    /// The first minor of the component that the row applies to.
    pub from: Minor,
    /// The last minor of the component that the row applies to, included; `None` if there is no end.
    pub to: Option<Minor>,
    /// The link to the section of the policy that sets this limit.
    pub source: Cow<'static, str>,
}

impl SkewLimit {
    /// Whether the row applies to `component` at the minor `component_minor`, compared with `reference`.
    pub(super) fn is_for(&self, component: Component, reference: Component, component_minor: Minor) -> bool {
        self.component == component
            && self.reference == reference
            && self.from <= component_minor
            && self.to.is_none_or(|to| component_minor <= to)
    }
}

const FIRST: Minor = Minor::new(0);
/// From this minor on, a kubelet or kube-proxy may be three minors behind.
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

/// By how many minors a kubelet or kube-proxy may be below the highest minCompatibility. Managers may not be below it.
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

/// The row for `component` at the minor `component_minor`, compared with `reference`.
pub(crate) fn limit(
    rows: &[SkewLimit],
    component: Component,
    reference: Component,
    component_minor: Minor,
) -> Option<&SkewLimit> {
    rows.iter()
        .find(|row| row.is_for(component, reference, component_minor))
}
