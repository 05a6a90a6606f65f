//! Rules about components that are newer than the oldest kube-apiserver.

use super::distance::{self, RunningComponent};
use super::rule::{AllowedSkew, Rule, RuleContext, RuleTopic, SkewDirection, at_most_one_finding};
use crate::inventory::component::Component;
use crate::policy::verdict::Severity;

pub static KUBELET: Rule = Rule {
    name: "version-skew/kubelet-newer-than-apiserver",
    component: Some(Component::Kubelet),
    severities: &[Severity::Warning],
    about: RuleTopic::Today,
    what: "Kubelets newer than the oldest kube-apiserver.",
    why: "A kubelet that reaches an older kube-apiserver requests what that one does not serve: its pods may stay in \
          CreateContainerConfigError. Behind a load balancer any kube-apiserver may answer it, the oldest too.",
    allows: AllowedSkew::ByTable(Component::KubeApiserver, SkewDirection::Newer),
    remedy: "Upgrade the kube-apiservers that are older than these kubelets, and until then keep new pods off these \
             nodes. Or, to stay at the control plane's minor version if they are workers, correct what chose their version \
             (the image, package repository or install channel) and replace them, which loses their local data. Do not \
             downgrade a node in place.",
    source: "https://kubernetes.io/releases/version-skew-policy/#kubelet",
    judge: |rule, context| {
        let newer = distance::too_new_instances_and_evidence(rule, context);
        at_most_one_finding(Severity::Warning, newer.map(|(_, evidence)| evidence))
    },
};

pub static KUBE_PROXY: Rule = Rule {
    name: "version-skew/kube-proxy-newer",
    component: Some(Component::KubeProxy),
    severities: &[Severity::Warning],
    about: RuleTopic::Today,
    what: "kube-proxies newer than the oldest kube-apiserver.",
    why: "A kube-proxy that is newer may watch kinds or fields that the kube-apiserver does not have yet, and then \
          programs nothing from them.",
    allows: AllowedSkew::ByTable(Component::KubeApiserver, SkewDirection::Newer),
    remedy: "Upgrade the kube-apiservers that are older than these kube-proxies, or set kube-proxy back to the minor \
             of the oldest one.",
    source: "https://kubernetes.io/releases/version-skew-policy/#kube-proxy",
    judge: |rule, context| {
        let newer = distance::too_new_instances_and_evidence(rule, context);
        at_most_one_finding(Severity::Warning, newer.map(|(_, evidence)| evidence))
    },
};

pub static KUBE_CONTROLLER_MANAGER: Rule = rule_for_too_new_manager(
    Component::KubeControllerManager,
    "version-skew/kube-controller-manager-newer",
    NEWER,
);
pub(crate) static KUBE_SCHEDULER: Rule = rule_for_too_new_manager(
    Component::KubeScheduler,
    "version-skew/kube-scheduler-newer",
    NEWER,
);
pub(crate) static CLOUD_CONTROLLER_MANAGER: Rule = rule_for_too_new_manager(
    Component::CloudControllerManager,
    "version-skew/cloud-controller-manager-newer",
    "Instances newer than the oldest kube-apiserver. Only a warning if kOps chooses the image, or if the control plane \
     is not hosted and each has a new enough kube-apiserver on its own node.",
);

const NEWER: &str = "Instances newer than the oldest kube-apiserver. Only a warning if the control plane is not hosted and \
    each has a new enough kube-apiserver on its own node, as during an upgrade.";

const fn rule_for_too_new_manager(
    component: Component,
    key: &'static str,
    description: &'static str,
) -> Rule {
    Rule {
        name: key,
        component: Some(component),
        severities: &[Severity::Blocker, Severity::Warning],
        about: RuleTopic::Today,
        what: description,
        why: "Installers such as kubeadm and kOps connect these components to the kube-apiserver of their own node. \
              Behind a load balancer they may reach any of them, the oldest too, and request what that one does not \
              serve.",
        allows: AllowedSkew::ByTable(Component::KubeApiserver, SkewDirection::Newer),
        remedy: "Complete the running upgrade: upgrade the older kube-apiservers. Where no upgrade is running, set \
                 this component back to the minor of the oldest kube-apiserver.",
        source: "https://kubernetes.io/releases/version-skew-policy/#kube-controller-manager-kube-scheduler-and-cloud-controller-manager",
        judge: |rule, context| {
            let newer = distance::too_new_instances_and_evidence(rule, context);
            newer
                .map(|(newer, evidence)| (severity_of_newer_managers(context, &newer), evidence))
                .into_iter()
                .collect()
        },
    }
}

fn severity_of_newer_managers(context: &RuleContext<'_>, newer: &[RunningComponent<'_>]) -> Severity {
    let has_its_own = |manager: &RunningComponent<'_>| {
        manager.node.is_some()
            && distance::control_plane_instances_to_check(context, Component::KubeApiserver)
                .any(|apiserver| apiserver.node == manager.node && apiserver.minor >= manager.minor)
    };
    let is_chosen = newer.iter().all(|it| {
        context
            .cloud_manager_if_platform_picks_version(it.component)
            .is_some()
    });
    if is_chosen || context.inventory.hosted.is_none() && newer.iter().all(has_its_own) {
        Severity::Warning
    } else {
        Severity::Blocker
    }
}

/// The rule that reports this controller-manager, scheduler or cloud-controller-manager as newer than kube-apiserver.
pub fn of(manager: Component) -> &'static Rule {
    match manager {
        Component::KubeScheduler => &KUBE_SCHEDULER,
        Component::CloudControllerManager => &CLOUD_CONTROLLER_MANAGER,
        _ => &KUBE_CONTROLLER_MANAGER,
    }
}
