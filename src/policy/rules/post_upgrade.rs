//! Rules about components that would be too far behind after the upgrade of the control plane.

use super::distance::{self, ReferenceApiserver};
use super::rule::{AllowedSkew, Rule, RuleContext, RuleTopic, SkewDirection, at_most_one_finding};
use crate::inventory::component::Component;
use crate::platforms::PlatformSpec;
use crate::policy::evidence::Evidence;
use crate::policy::verdict::Severity;

pub static KUBELET: Rule = Rule {
    name: "version-skew/kubelet-post-upgrade",
    component: Some(Component::Kubelet),
    severities: &[Severity::Blocker],
    about: RuleTopic::Target,
    what: "Kubelets that would be too far behind the target.",
    why: "The control plane is upgraded first. A kubelet that is then too far behind may use APIs and fields that the \
          new kube-apiserver no longer serves. Kubernetes does not reject the node, so failures appear later.",
    allows: AllowedSkew::ByTable(Component::KubeApiserver, SkewDirection::Older),
    remedy: "Upgrade the kubelets of these nodes before kube-apiserver reaches the minor that is too new for them: \
             upgrade or replace each node by the procedure of your platform, as far as the oldest kube-apiserver allows. \
             Drain the node first, unless the platform does.",
    source: "https://kubernetes.io/releases/version-skew-policy/#kubelet",
    judge: |rule, context| {
        let against = context.target.map(ReferenceApiserver::Future);
        let evidence =
            against.and_then(|against| distance::evidence_of_too_far_behind(rule, context, against));
        at_most_one_finding(Severity::Blocker, evidence)
    },
};

pub static KUBE_PROXY: Rule = Rule {
    name: "version-skew/kube-proxy-post-upgrade",
    component: Some(Component::KubeProxy),
    severities: &[Severity::Blocker],
    about: RuleTopic::Target,
    what: "kube-proxies that would be too far behind the target.",
    why: "A kube-proxy that is too far behind may not understand the Services and EndpointSlices that the new \
          kube-apiserver serves. Traffic of the node is then routed wrongly, often long after the upgrade.",
    allows: AllowedSkew::ByTable(Component::KubeApiserver, SkewDirection::Older),
    remedy: "Update kube-proxy on these nodes before kube-apiserver reaches the minor that is too new for it: its \
             DaemonSet, its add-on, or, where it is a static pod, the node itself.",
    source: "https://kubernetes.io/releases/version-skew-policy/#kube-proxy",
    judge: |rule, context| {
        let against = context.target.map(ReferenceApiserver::Future);
        let evidence =
            against.and_then(|against| distance::evidence_of_too_far_behind(rule, context, against));
        at_most_one_finding(Severity::Blocker, evidence)
    },
};

pub static KUBE_CONTROLLER_MANAGER: Rule = rule_for_manager_blocking_upgrade(
    Component::KubeControllerManager,
    "version-skew/kube-controller-manager-post-upgrade",
    LAGGING,
);
pub(crate) static KUBE_SCHEDULER: Rule = rule_for_manager_blocking_upgrade(
    Component::KubeScheduler,
    "version-skew/kube-scheduler-post-upgrade",
    LAGGING,
);
pub(crate) static CLOUD_CONTROLLER_MANAGER: Rule = rule_for_manager_blocking_upgrade(
    Component::CloudControllerManager,
    "version-skew/cloud-controller-manager-post-upgrade",
    "Lagging instances that the next control plane upgrade would leave too far behind, unless kOps chooses the image.",
);

const LAGGING: &str = "Lagging instances that the next control plane upgrade would leave too far behind.";

const fn rule_for_manager_blocking_upgrade(
    component: Component,
    key: &'static str,
    description: &'static str,
) -> Rule {
    Rule {
        name: key,
        component: Some(component),
        severities: &[Severity::Blocker],
        about: RuleTopic::Target,
        what: description,
        why: "kube-apiserver is upgraded before these components. One that was left behind by the upgrade before is \
              then two minor versions behind, and may use APIs that are removed.",
        allows: AllowedSkew::ByTable(Component::KubeApiserver, SkewDirection::Older),
        remedy: "Upgrade this component to the minor of the oldest kube-apiserver before kube-apiserver is upgraded.",
        source: "https://kubernetes.io/releases/version-skew-policy/#kube-controller-manager-kube-scheduler-and-cloud-controller-manager",
        judge: |rule, context| {
            at_most_one_finding(
                Severity::Blocker,
                evidence_of_managers_blocking_target(rule, context),
            )
        },
    }
}

/// The controller managers or schedulers that would be too far behind the next minor, if the target is above the newest
/// kube-apiserver. The first control plane upgrade already breaks the limit, however far away the target is.
fn evidence_of_managers_blocking_target(rule: &Rule, context: &RuleContext<'_>) -> Option<Evidence> {
    let is_ahead = context.target? > context.apiservers?.hi;
    evidence_of_too_far_behind_next_minor(rule, context).filter(|_| is_ahead)
}

/// The controller managers and schedulers that would be too far behind kube-apiserver's next minor, whatever the target
/// is.
pub(crate) fn managers_blocking_next_minor(context: &RuleContext<'_>) -> Vec<Component> {
    let rules = [
        &KUBE_CONTROLLER_MANAGER,
        &KUBE_SCHEDULER,
        &CLOUD_CONTROLLER_MANAGER,
    ]
    .into_iter();
    rules
        .filter_map(|rule| evidence_of_too_far_behind_next_minor(rule, context).and(rule.component))
        .collect()
}

fn evidence_of_too_far_behind_next_minor(rule: &Rule, context: &RuleContext<'_>) -> Option<Evidence> {
    let apiservers = context.apiservers?;
    let next = ReferenceApiserver::Future(
        PlatformSpec::that_upgrades_control_plane(context.inventory).next_offered_minor(apiservers.hi),
    );
    // A manager with the minor of the oldest kube-apiserver is upgraded when the running upgrade is completed.
    let behind =
        distance::evidence_of_too_far_behind_among(rule, context, next, |minor| minor < apiservers.lo);
    behind.filter(|it| it.cloud_manager_if_platform_picks_version().is_none())
}
