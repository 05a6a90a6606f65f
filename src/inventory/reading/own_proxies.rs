//! The nodes with a kube-proxy in kube-system. A kube-proxy of another namespace does not count there. One in
//! kube-system that crashes or cannot start, also in an init container, hides no other:
//! that one may be what serves the node.

use foldhash::HashSet;

use crate::inventory::component::{Component, DaemonSetOutsideKubeSystem};
use crate::inventory::component_pod::ComponentInPod;
use crate::inventory::health::UnhealthyContainer;
use crate::inventory::observed::{ObservedNode, ObservedPod, non_empty};

pub(super) struct KubeSystemProxies<'a> {
    nodes: HashSet<&'a str>,
    /// Whether nodes are listed, and each of them has a kube-proxy in kube-system.
    pub(super) are_on_all_nodes: bool,
}

impl<'a> KubeSystemProxies<'a> {
    pub(super) fn from_component_pods(
        pods: &[(&'a ObservedPod, ComponentInPod<'a>)],
        listed_nodes: &[&ObservedNode],
    ) -> Self {
        let own = pods.iter().filter(|(pod, claim)| {
            claim.component == Component::KubeProxy
                && !pod.has_ended()
                && !(claim
                    .container
                    .and_then(|it| UnhealthyContainer::from_status_if_unhealthy(pod, it)))
                .is_some_and(|it| it.is_crash_looping_or_cannot_start())
                && !is_of_daemon_set_outside_kube_system(pod)
        });
        let nodes: HashSet<&str> = own
            .filter_map(|(pod, _)| non_empty(pod.node.as_deref()))
            .collect();
        Self {
            are_on_all_nodes: !listed_nodes.is_empty()
                && listed_nodes
                    .iter()
                    .all(|it| nodes.contains(it.meta.name.as_str())),
            nodes,
        }
    }

    /// Whether kube-system has a kube-proxy on the node of this pod. A pod that names no node may run on any.
    pub(super) fn has_proxy_on_same_node_as(&self, pod: &ObservedPod) -> bool {
        non_empty(pod.node.as_deref()).map_or(self.are_on_all_nodes, |node| self.nodes.contains(node))
    }
}

pub(super) fn is_of_daemon_set_outside_kube_system(pod: &ObservedPod) -> bool {
    DaemonSetOutsideKubeSystem::owning_pod(&pod.meta, None).is_some()
}
