//! The nodes with a kube-proxy in kube-system. A kube-proxy of another namespace does not count there.

use foldhash::HashSet;

use crate::inventory::component::{Component, Outside};
use crate::inventory::component_pod::Claim;
use crate::inventory::observed::{ObservedNode, ObservedPod, non_empty};

pub(super) struct KubeSystemProxies<'a> {
    nodes: HashSet<&'a str>,
    /// Whether nodes are listed, and each of them has a kube-proxy in kube-system.
    pub(super) are_on_all_nodes: bool,
}

impl<'a> KubeSystemProxies<'a> {
    pub(super) fn of(pods: &[(&'a ObservedPod, Claim<'a>)], listed: &[&ObservedNode]) -> Self {
        let own = pods.iter().filter(|(pod, claim)| {
            claim.component == Component::KubeProxy
                && !pod.has_ended()
                && !is_of_daemon_set_in_other_namespace(pod)
        });
        let nodes: HashSet<&str> = own
            .filter_map(|(pod, _)| non_empty(pod.node.as_deref()))
            .collect();
        Self {
            are_on_all_nodes: !listed.is_empty()
                && listed.iter().all(|it| nodes.contains(it.meta.name.as_str())),
            nodes,
        }
    }

    /// Whether kube-system has a kube-proxy on the node of this pod. A pod that names no node may run on any.
    pub(super) fn has_one_on_node_of(&self, pod: &ObservedPod) -> bool {
        non_empty(pod.node.as_deref()).map_or(self.are_on_all_nodes, |node| self.nodes.contains(node))
    }
}

pub(super) fn is_of_daemon_set_in_other_namespace(pod: &ObservedPod) -> bool {
    Outside::of(&pod.meta, None).is_some()
}
