//! Rules about components that are too far behind the newest kube-apiserver today.

use super::distance::{self, ReferenceApiserver};
use super::rule::{AllowedSkew, Rule, RuleTopic, SkewDirection, at_most_one_finding};
use crate::inventory::component::Component;
use crate::policy::verdict::Severity;

pub static KUBELET: Rule = Rule {
    name: "version-skew/kubelet-current",
    component: Some(Component::Kubelet),
    severities: &[Severity::Warning],
    about: RuleTopic::Today,
    what: "Kubelets too far behind the newest kube-apiserver today.",
    why: "Kubernetes does not reject a node whose kubelet is out of support: it joins and runs until an API that it \
          needs is removed.",
    allows: AllowedSkew::ByTable(Component::KubeApiserver, SkewDirection::OlderToday),
    remedy: "Upgrade the kubelets of these nodes now: upgrade or replace each node by the procedure of your platform. \
             Drain the node first, unless the platform does.",
    source: "https://kubernetes.io/releases/version-skew-policy/#kubelet",
    judge: |rule, context| {
        at_most_one_finding(
            Severity::Warning,
            distance::evidence_of_too_far_behind(rule, context, ReferenceApiserver::Newest),
        )
    },
};

pub static KUBE_PROXY: Rule = Rule {
    name: "version-skew/kube-proxy-behind",
    component: Some(Component::KubeProxy),
    severities: &[Severity::Warning],
    about: RuleTopic::Today,
    what: "kube-proxies too far behind the newest kube-apiserver today.",
    why: "kube-proxy is often an add-on that was not upgraded with its cluster. One that is too old programs the \
          node's network from objects that it only partly understands.",
    allows: AllowedSkew::ByTable(Component::KubeApiserver, SkewDirection::OlderToday),
    remedy: "Update kube-proxy on these nodes now: its DaemonSet, its add-on, or, where it is a static pod, the node \
             itself.",
    source: "https://kubernetes.io/releases/version-skew-policy/#kube-proxy",
    judge: |rule, context| {
        at_most_one_finding(
            Severity::Warning,
            distance::evidence_of_too_far_behind(rule, context, ReferenceApiserver::Newest),
        )
    },
};

pub static KUBE_CONTROLLER_MANAGER: Rule = rule_for_lagging_manager(
    Component::KubeControllerManager,
    "version-skew/kube-controller-manager-behind",
);
pub(crate) static KUBE_SCHEDULER: Rule =
    rule_for_lagging_manager(Component::KubeScheduler, "version-skew/kube-scheduler-behind");
pub(crate) static CLOUD_CONTROLLER_MANAGER: Rule = rule_for_lagging_manager(
    Component::CloudControllerManager,
    "version-skew/cloud-controller-manager-behind",
);

const fn rule_for_lagging_manager(component: Component, key: &'static str) -> Rule {
    Rule {
        name: key,
        component: Some(component),
        severities: &[Severity::Warning],
        about: RuleTopic::Today,
        what: "Instances too far behind the newest kube-apiserver.",
        why: "These components are expected to run kube-apiserver's own minor. One minor version behind is allowed \
              for the time of an upgrade; the next one would leave it two behind.",
        allows: AllowedSkew::ByTable(Component::KubeApiserver, SkewDirection::OlderToday),
        remedy: "Upgrade this component to kube-apiserver's minor before kube-apiserver is upgraded.",
        source: "https://kubernetes.io/releases/version-skew-policy/#kube-controller-manager-kube-scheduler-and-cloud-controller-manager",
        judge: |rule, context| {
            at_most_one_finding(
                Severity::Warning,
                distance::evidence_of_too_far_behind(rule, context, ReferenceApiserver::Newest),
            )
        },
    }
}

/// The rule that reports this controller-manager, scheduler or cloud-controller-manager as too far behind kube-apiserver.
pub fn of(manager: Component) -> &'static Rule {
    match manager {
        Component::KubeScheduler => &KUBE_SCHEDULER,
        Component::CloudControllerManager => &CLOUD_CONTROLLER_MANAGER,
        _ => &KUBE_CONTROLLER_MANAGER,
    }
}
