//! Rules that only inform about nodes: an unreadable kubelet version, virtual nodes, a missing kube-proxy, and
//! container runtimes whose support ends.

use std::collections::{BTreeMap, BTreeSet};

use super::distance;
use super::rule::{AllowedSkew, Rule, RuleContext, RuleTopic, at_most_one_finding};
use crate::inventory::Node;
use crate::inventory::component::Component;
use crate::inventory::read_gap::Resource;
use crate::policy::evidence::{Evidence, Nodes, Runtime};
use crate::policy::runtimes::{ENDS, runtime_support_ends_up_to};
use crate::policy::verdict::Severity;

pub(crate) static KUBELET_UNPARSEABLE: Rule = Rule {
    name: "version-skew/kubelet-unparseable",
    component: Some(Component::Kubelet),
    severities: &[Severity::Info],
    about: RuleTopic::Today,
    what: "Nodes whose kubelet reports no Kubernetes version.",
    why: "Such a node may be the one that is out of policy, so the verdict cannot be ready while its version is \
          unread.",
    allows: AllowedSkew::InWords(
        "status.nodeInfo.kubeletVersion starts with a version of major 1, such as v1.37.0.",
    ),
    remedy: "Check what runs on these nodes. Exclude one that is not a kubelet with --exclude, or give its version with \
             --assume.",
    source: "https://kubernetes.io/releases/version-skew-policy/#kubelet",
    judge: |_, context| {
        let unread = || {
            context
                .nodes_to_check()
                .filter(|node| node.kubelet.version.is_none())
        };
        let nodes = distance::sorted_names(unread().map(|node| node.name.as_str()));
        if nodes.is_empty() {
            return Vec::new();
        }
        let versions: BTreeSet<&str> = unread().filter_map(|node| node.kubelet.raw.as_deref()).collect();
        let evidence = Evidence::UnreadableKubelets(Nodes {
            nodes,
            versions: versions.into_iter().map(str::to_owned).collect(),
            of: context.nodes_to_check().count(),
        });
        vec![(Severity::Info, evidence)]
    },
};

pub(crate) static VIRTUAL: Rule = Rule {
    name: "version-skew/virtual-nodes",
    component: Some(Component::Kubelet),
    severities: &[Severity::Info],
    about: RuleTopic::Today,
    what: "Virtual nodes: virtual-kubelet, kwok, Liqo, vcluster and super nodes.",
    why: "They have no kubelet of this cluster. The version that they show is invented or another cluster's, so \
          checking it would be a false alarm.",
    allows: AllowedSkew::InWords("They are listed and counted. Neither they nor their pods are checked."),
    remedy: "Nothing to do for version skew. The provider of these nodes manages their version.",
    source: "https://kubernetes.io/releases/version-skew-policy/#kubelet",
    judge: |_, context| {
        let virtual_nodes = context
            .not_judged
            .iter()
            .filter(|node| node.virtual_node.is_some());
        let nodes = distance::sorted_names(virtual_nodes.map(|node| node.name.as_str()));
        if nodes.is_empty() {
            return Vec::new();
        }
        let evidence = Evidence::VirtualNodes(Nodes {
            nodes,
            versions: Vec::new(),
            of: context.inventory.nodes.len(),
        });
        vec![(Severity::Info, evidence)]
    },
};

pub(crate) static KUBE_PROXY_MISSING: Rule = Rule {
    name: "version-skew/kube-proxy-missing",
    component: Some(Component::KubeProxy),
    severities: &[Severity::Info],
    about: RuleTopic::Today,
    what: "Linux nodes without a kube-proxy pod, where more than half of their pool has one.",
    why: "No kube-proxy at all is healthy: Cilium, OVN-Kubernetes, k3s and others need none. But where most nodes of a \
          pool run it as a pod, a node without one is probably broken.",
    allows: AllowedSkew::InWords(
        "More than half of a pool's checked Linux nodes have a kube-proxy pod. Failed pods and pods that never started \
         count too.",
    ),
    remedy: "Find out why kube-proxy's DaemonSet or manifest does not place a pod on these nodes: taints, selectors, or \
             a node that is not ready.",
    source: "https://kubernetes.io/releases/version-skew-policy/#kube-proxy",
    judge: |_, context| at_most_one_finding(Severity::Info, evidence_of_nodes_without_kube_proxy(context)),
};

fn evidence_of_nodes_without_kube_proxy(context: &RuleContext<'_>) -> Option<Evidence> {
    let all_have_one = context.nodes_to_check().all(|node| !node.proxies.is_empty());
    if all_have_one || context.inventory.may_lack_objects_of(Resource::Pods) {
        return None;
    }
    let dead = nodes_with_failed_kube_proxy(context);
    let nodes = || {
        context
            .inventory
            .nodes
            .iter()
            .filter(|node| node.is_judged() && node.may_have_kube_proxy_pod())
    };
    // For each pool with such nodes: their names, and the number of all its nodes. The path runs this at every hop.
    let mut pools: BTreeMap<Option<&str>, (Vec<&str>, usize)> = BTreeMap::new();
    for node in nodes().filter(|node| node.proxies.is_empty() && !dead.contains(node.name.as_str())) {
        pools.entry(node.pool.as_deref()).or_default().0.push(&node.name);
    }
    for node in nodes() {
        if let Some((_, all)) = pools.get_mut(&node.pool.as_deref()) {
            *all += 1;
        }
    }
    pools.retain(|_, (without, all)| *all > 2 * without.len());
    let of = pools.values().map(|(_, all)| all).sum();
    let missing: Vec<&str> = pools.into_values().flat_map(|(without, _)| without).collect();
    (!missing.is_empty()).then(|| {
        Evidence::WithoutKubeProxy(Nodes {
            nodes: distance::sorted_names(missing.into_iter()),
            versions: Vec::new(),
            of,
        })
    })
}

/// The nodes with a failed kube-proxy pod: the pod exists but does not run.
fn nodes_with_failed_kube_proxy<'a>(context: &RuleContext<'a>) -> BTreeSet<&'a str> {
    context
        .inventory
        .set_aside
        .iter()
        .filter(|aside| aside.component == Component::KubeProxy)
        .filter_map(|aside| aside.node.as_deref())
        .collect()
}

pub(crate) static RUNTIME: Rule = Rule {
    name: "node-runtime/<kind>",
    component: None,
    severities: &[Severity::Info],
    about: RuleTopic::Target,
    what: "Container runtimes that kubelets stop supporting on the way to the target.",
    why: "The control plane can be upgraded without these nodes, but their kubelets cannot follow: from that minor on a \
          kubelet does not start on the runtime that the node has. The end of containerd 1.x is only announced, for \
          1.39 or later.",
    allows: AllowedSkew::InWords(
        "Kubelet 1.24 has no dockershim; 1.26 needs CRI v1 (containerd 1.6); 1.39 or later is announced to need \
         the RuntimeConfig call (containerd 2.0, CRI-O 1.28). For cgroup v1, which matters from 1.35 on, see \
         node-image/cgroup-v1.",
    ),
    remedy: "Give these nodes the newer runtime when, or before, their kubelets reach that minor.",
    source: "https://kubernetes.io/docs/setup/production-environment/container-runtimes/",
    judge: |_, context| {
        let runtimes = runtimes_losing_support(context).into_iter();
        runtimes
            .map(|runtime| (Severity::Info, Evidence::Runtime(runtime)))
            .collect()
    },
};

fn runtimes_losing_support(context: &RuleContext<'_>) -> Vec<Runtime> {
    let Some(target) = context.target else {
        return Vec::new();
    };
    let mut met: Vec<Vec<&Node>> = vec![Vec::new(); ENDS.len()];
    for node in context.nodes_to_check() {
        for end in runtime_support_ends_up_to(node, target) {
            let index = ENDS.iter().position(|other| other == end);
            met[index.expect("every end is from that table")].push(node);
        }
    }
    let mut kinds: BTreeMap<&'static str, Runtime> = BTreeMap::new();
    for (end, nodes) in ENDS.iter().zip(met).filter(|(_, nodes)| !nodes.is_empty()) {
        let runtime = kinds.entry(end.kind).or_insert_with(|| Runtime {
            kind: end.kind,
            ends: Vec::new(),
            versions: Vec::new(),
        });
        let names = distance::sorted_names(nodes.iter().map(|node| node.name.as_str()));
        runtime.ends.push((end, names));
        let versions = nodes.iter().filter_map(|node| node.runtime.as_deref());
        let known = runtime.versions.iter().map(String::as_str);
        let mut distinct: BTreeSet<&str> = known.collect();
        distinct.extend(versions);
        runtime.versions = distinct.into_iter().map(str::to_owned).collect();
    }
    kinds.into_values().collect()
}
