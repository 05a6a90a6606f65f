//! Rules about `--rollback`: what must go back first, how far the control plane can go back, and what the platform
//! offers.

use super::distance;
use super::rule::{AllowedSkew, Rule, RuleContext, RuleTopic, at_most_one_finding};
use crate::inventory::apiservers::Apiservers;
use crate::inventory::component::Component;
use crate::platforms::{self, WayBack};
use crate::policy::evidence::{Evidence, TooCompatible, TooFarBack};
use crate::policy::verdict::Severity;

pub static KUBELET: Rule = Rule {
    name: "rollback/kubelet-first",
    component: Some(Component::Kubelet),
    severities: &[Severity::Blocker],
    about: RuleTopic::Target,
    what: "With --rollback, kubelets newer than the target, except those that are downgraded with their node's \
           kube-apiserver.",
    why: "No kubelet may be newer than the oldest kube-apiserver, and the first kube-apiserver that goes back is the \
          oldest from then on.",
    allows: AllowedSkew::InWords("No kubelet may be newer than the minor that kube-apiserver goes back to."),
    remedy: "Downgrade these nodes to that minor before the first kube-apiserver goes back: replace each worker by the \
             procedure of your platform, because the state files of a kubelet are not meant to be read by an older one. \
             Drain the node first, unless the platform does. Do not reset or replace a control plane node: it may hold \
             etcd's data.",
    source: "https://kubernetes.io/releases/version-skew-policy/#kubelet",
    judge: distance::blockers_for_newer_than_rollback_target,
};

pub static KUBE_PROXY: Rule = Rule {
    name: "rollback/kube-proxy-first",
    component: Some(Component::KubeProxy),
    severities: &[Severity::Blocker],
    about: RuleTopic::Target,
    what: "With --rollback, kube-proxies newer than the target, even if the platform upgrades them automatically.",
    why: "No kube-proxy may be newer than the oldest kube-apiserver, and the first kube-apiserver that goes back is the \
          oldest from then on.",
    allows: AllowedSkew::InWords(
        "No kube-proxy may be newer than the minor that kube-apiserver goes back to.",
    ),
    remedy: "Set kube-proxy back to that minor before the first kube-apiserver goes back: its DaemonSet as a whole, its \
             add-on, or, where it is a static pod, with its node.",
    source: "https://kubernetes.io/releases/version-skew-policy/#kube-proxy",
    judge: distance::blockers_for_newer_than_rollback_target,
};

pub static KUBE_CONTROLLER_MANAGER: Rule = rule_for_manager_blocking_rollback(
    Component::KubeControllerManager,
    "rollback/kube-controller-manager-first",
);
pub(crate) static KUBE_SCHEDULER: Rule =
    rule_for_manager_blocking_rollback(Component::KubeScheduler, "rollback/kube-scheduler-first");
pub(crate) static CLOUD_CONTROLLER_MANAGER: Rule = rule_for_manager_blocking_rollback(
    Component::CloudControllerManager,
    "rollback/cloud-controller-manager-first",
);

const fn rule_for_manager_blocking_rollback(component: Component, key: &'static str) -> Rule {
    Rule {
        name: key,
        component: Some(component),
        severities: &[Severity::Blocker],
        about: RuleTopic::Target,
        what: "With --rollback, instances newer than the target.",
        why: "None may be newer than the oldest kube-apiserver, and the first kube-apiserver that goes back is the oldest \
              from then on. They may be one minor behind, so they go back while all kube-apiservers are still new.",
        allows: AllowedSkew::InWords(
            "No instance may be newer than the minor that kube-apiserver goes back to.",
        ),
        remedy: "Set this component back to that minor on every control plane node before the first kube-apiserver goes \
                 back.",
        source: "https://kubernetes.io/releases/version-skew-policy/#kube-controller-manager-kube-scheduler-and-cloud-controller-manager",
        judge: distance::blockers_for_newer_than_rollback_target,
    }
}

/// The rule that reports this controller-manager, scheduler or cloud-controller-manager as newer than the target of a
/// rollback.
pub fn of(manager: Component) -> &'static Rule {
    match manager {
        Component::KubeScheduler => &KUBE_SCHEDULER,
        Component::CloudControllerManager => &CLOUD_CONTROLLER_MANAGER,
        _ => &KUBE_CONTROLLER_MANAGER,
    }
}

pub(crate) static MIN_COMPATIBILITY: Rule = Rule {
    name: "rollback/min-compatibility",
    component: Some(Component::KubeApiserver),
    severities: &[Severity::Blocker],
    about: RuleTopic::Target,
    what: "With --rollback, a target below the minCompatibility that a kube-apiserver reports.",
    why: "From its minCompatibility on a kube-apiserver may store data that an older one cannot read: a rollback \
          to an older minor is not possible.",
    allows: AllowedSkew::InWords(
        "The control plane may go back to the highest reported minCompatibility, and no further.",
    ),
    remedy: "There is no rollback to this minor. Repair the cluster at the minor that it runs, or restore a backup of etcd \
             that was taken at the older minor into a control plane of that minor.",
    source: "https://github.com/kubernetes/enhancements/tree/master/keps/sig-architecture/4330-compatibility-versions",
    judge: |_, context| {
        at_most_one_finding(
            Severity::Blocker,
            evidence_of_target_below_min_compatibility(context).map(Evidence::TooCompatible),
        )
    },
};

fn evidence_of_target_below_min_compatibility(context: &RuleContext<'_>) -> Option<TooCompatible> {
    let (target, reported) = (context.rollback?, context.inventory.min_compatibility?);
    let apiservers = distance::control_plane_instances_to_check(context, Component::KubeApiserver);
    let newer = apiservers.filter(|apiserver| apiserver.version.is_none_or(|binary| binary.minor() > target));
    (target < reported).then(|| TooCompatible {
        target,
        reported,
        apiservers: newer.map(|apiserver| apiserver.as_finding_subject()).collect(),
    })
}

pub(crate) static TOO_FAR: Rule = Rule {
    name: "rollback/too-far",
    component: Some(Component::KubeApiserver),
    severities: &[Severity::Blocker],
    about: RuleTopic::Target,
    what: "With --rollback, a target more than one minor version below the newest kube-apiserver.",
    why: "kube-apiservers may be one minor version apart, and other components may have to go back before each step.",
    allows: AllowedSkew::InWords("The control plane may go back by one minor version at a time."),
    remedy: "Go back by one minor version: leave --target out.",
    source: "https://kubernetes.io/releases/version-skew-policy/#kube-apiserver",
    judge: |_, context| {
        at_most_one_finding(
            Severity::Blocker,
            evidence_of_rollback_too_far(context).map(Evidence::TooFarBack),
        )
    },
};

fn evidence_of_rollback_too_far(context: &RuleContext<'_>) -> Option<TooFarBack> {
    let (target, newest) = (
        context.rollback?,
        Apiservers::newest_binary_minor(context.inventory)?,
    );
    let nearest = newest.older_by(1);
    (target < nearest).then_some(TooFarBack {
        target,
        newest,
        nearest,
    })
}

pub(crate) static PLATFORM: Rule = Rule {
    name: "rollback/platform",
    component: None,
    severities: &[Severity::Info],
    about: RuleTopic::Target,
    what: "With --rollback, whether the platform offers a rollback, and for how long after an upgrade.",
    why: "The policy only says in which order versions may go back; the platform has to do it. The age of the last \
          upgrade is not checked.",
    allows: AllowedSkew::InWords("What the platform documents, with the date at which that was read."),
    remedy: "Read the platform's page before the first step: what it offers may have changed since that date.",
    source: "https://github.com/kubernetes/enhancements/tree/master/keps/sig-architecture/4330-compatibility-versions",
    judge: |_, context| {
        at_most_one_finding(
            Severity::Info,
            rollback_offered_by_platform(context).map(Evidence::PlatformOffer),
        )
    },
};

fn rollback_offered_by_platform(context: &RuleContext<'_>) -> Option<&'static WayBack> {
    context.rollback?;
    context.inventory.platform.as_ref()?;
    platforms::control_plane_rollback_terms(context.inventory)
}
