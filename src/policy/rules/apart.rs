//! Rules about components that are too far apart in either direction: two kube-apiservers, a kube-proxy and its
//! kubelet, kubectl and a kube-apiserver.

use std::collections::BTreeMap;

use super::distance::{self, RunningComponent};
use super::rule::{AllowedSkew, Rule, RuleContext, RuleTopic, SkewDirection, at_most_one_finding};
use crate::inventory::apiservers::Apiservers;
use crate::inventory::component::Component;
use crate::inventory::version::{Minor, Version};
use crate::inventory::{Node, ProxyUpgradeUnit};
use crate::policy::evidence::{Client, Evidence, Limit, Pair, Spread, Subject};
use crate::policy::limits::{self, UPSTREAM};
use crate::policy::verdict::Severity;

pub(crate) static APISERVERS: Rule = Rule {
    name: "version-skew/apiserver-ha-spread",
    component: Some(Component::KubeApiserver),
    severities: &[Severity::Warning],
    about: RuleTopic::Today,
    what: "kube-apiservers whose binary or emulated versions are too far apart.",
    why: "They share one store. One that is too old may not read what a newer one has written, and every other \
          component has to work with all of them.",
    allows: AllowedSkew::ByTable(Component::KubeApiserver, SkewDirection::EitherWay),
    remedy: "Upgrade the older instances, one minor version at a time, before anything else.",
    source: "https://kubernetes.io/releases/version-skew-policy/#kube-apiserver",
    judge: |_, context| {
        let apiservers: Vec<RunningComponent<'_>> =
            distance::control_plane_instances_to_check(context, Component::KubeApiserver).collect();
        let effective =
            evidence_of_apiservers_too_far_apart(context, &apiservers, false, |one| Some(one.minor));
        let binary = |one: &RunningComponent<'_>| one.version.map(Version::minor);
        let spread =
            effective.or_else(|| evidence_of_apiservers_too_far_apart(context, &apiservers, true, binary));
        at_most_one_finding(Severity::Warning, spread)
    },
};

fn evidence_of_apiservers_too_far_apart(
    context: &RuleContext<'_>,
    apiservers: &[RunningComponent<'_>],
    compares_binary_versions: bool,
    minor: impl Fn(&RunningComponent<'_>) -> Option<Minor>,
) -> Option<Evidence> {
    let mut instances: BTreeMap<Minor, Vec<Subject>> = BTreeMap::new();
    for one in apiservers {
        if let Some(minor) = minor(one) {
            instances.entry(minor).or_default().push(one.as_finding_subject());
        }
    }
    let (&oldest, _) = instances.first_key_value()?;
    let (&newest, _) = instances.last_key_value()?;
    if !context.policy.are_apiservers_too_far_apart(oldest, newest) {
        return None;
    }
    for subjects in instances.values_mut() {
        subjects.sort_unstable();
    }
    Some(Evidence::Spread(Spread {
        by_binary: compares_binary_versions,
        distance: oldest.distance(newest),
        limit: Limit::from_binding_limit(
            context.policy,
            context.policy.skew_limit_between_apiservers(oldest, newest),
        ),
        oldest,
        newest,
        instances: instances.into_iter().collect(),
        versions: distance::distinct_versions(apiservers.iter().filter_map(|one| one.version)),
    }))
}

pub static KUBE_PROXY_KUBELET: Rule = Rule {
    name: "version-skew/kube-proxy-kubelet/<node>",
    component: Some(Component::KubeProxy),
    severities: &[Severity::Warning],
    about: RuleTopic::Today,
    what: "A node's kube-proxy and kubelet are too far apart, either way.",
    why: "The two share the node's network rules. This needs no kube-apiserver's version to be found, and it names the \
          node.",
    allows: AllowedSkew::ByTable(Component::Kubelet, SkewDirection::EitherWay),
    remedy: "Upgrade the older of the two: update kube-proxy's DaemonSet or add-on, or upgrade the node's kubelet. \
             For the kubelet, drain the node first, unless the platform does.",
    source: "https://kubernetes.io/releases/version-skew-policy/#kube-proxy",
    judge: |_, context| {
        let apart = context
            .nodes_to_check()
            .filter_map(|node| kube_proxy_too_far_from_kubelet(context, node));
        apart
            .map(|pair| (Severity::Warning, Evidence::Pair(pair)))
            .collect()
    },
};

fn kube_proxy_too_far_from_kubelet(context: &RuleContext<'_>, node: &Node) -> Option<Pair> {
    let kubelet = node.kubelet.version.as_ref()?;
    let kubelet_minor = context.minor_after_simulated_control_plane_change(kubelet.minor(), node.is_bound());
    let apart = || {
        node.proxies.iter().filter_map(|proxy| {
            let version = proxy.version.as_ref()?;
            let is_bound = node.is_bound() && proxy.unit == ProxyUpgradeUnit::Static;
            let minor = context.minor_after_simulated_control_plane_change(version.minor(), is_bound);
            let is_apart = context
                .policy
                .is_kube_proxy_too_far_from_kubelet(minor, kubelet_minor);
            is_apart.then_some((proxy.pod.as_str(), version, minor))
        })
    };
    let furthest = apart()
        .map(|(.., minor)| minor)
        .max_by_key(|minor| (minor.distance(kubelet_minor), *minor))?;
    let limit = context
        .policy
        .kube_proxy_kubelet_skew_limit(furthest, kubelet_minor);
    Some(Pair {
        node: node.name.clone(),
        kubelet: kubelet_minor,
        kube_proxy: furthest,
        distance: furthest.distance(kubelet_minor),
        limit: Limit::from_binding_limit(context.policy, limit),
        pods: distance::sorted_names(apart().map(|(pod, ..)| pod)),
        versions: distance::distinct_versions(apart().map(|(_, version, _)| version).chain([kubelet])),
    })
}

pub(crate) static KUBECTL: Rule = Rule {
    name: "version-skew/kubectl-client",
    component: Some(Component::Kubectl),
    severities: &[Severity::Info],
    about: RuleTopic::Today,
    what: "The local kubectl, against the oldest and newest kube-apiserver.",
    why: "A kubectl too far from the kube-apiserver that answers may send or print fields wrongly, and while an \
          upgrade is running any kube-apiserver may answer. It changes nothing in the cluster, so it fails no gate.",
    allows: AllowedSkew::ByTable(Component::KubeApiserver, SkewDirection::EitherWay),
    remedy: "Use a kubectl of the control plane's minor. Keep a second one at hand while the upgrade runs.",
    source: "https://kubernetes.io/releases/version-skew-policy/#kubectl",
    judge: |_, context| at_most_one_finding(Severity::Info, evidence_of_unsupported_kubectl(context)),
};

fn evidence_of_unsupported_kubectl(context: &RuleContext<'_>) -> Option<Evidence> {
    // The local kubectl is not used for the hosted control plane.
    if context.inventory.hosted.is_some() {
        return None;
    }
    let kubectl = context.inventory.kubectl.as_ref()?;
    let Apiservers { lo, hi } = context.apiservers?;
    let (own, policy) = (kubectl.minor(), context.policy);
    let is_outside = policy.is_too_new_for_apiserver(Component::Kubectl, own, lo)
        || policy.is_behind(Component::Kubectl, own, hi);
    if !is_outside {
        return None;
    }
    let row = limits::find_skew_limit(UPSTREAM, Component::Kubectl, Component::KubeApiserver, own)?;
    let (oldest, newest) = (hi.older_by(row.older), lo.newer_by(row.newer));
    let limit = policy.older(Component::Kubectl, Component::KubeApiserver, own, hi);
    Some(Evidence::Client(Client {
        version: kubectl.raw().to_owned(),
        minor: own,
        oldest: lo,
        newest: hi,
        limit: Limit::from_binding_limit(policy, limit),
        fitting: (oldest <= newest).then_some((oldest, newest)),
    }))
}
