//! What `talosctl upgrade-k8s` does besides the step that it is called for.

use super::cluster::Cluster;
use super::draft::Draft;
use super::script::Script;
use crate::inventory::version::Minor;
use crate::plan::steps::Direction;
use crate::platforms::talos;

pub(super) fn manages(cluster: &Cluster<'_>, node: usize) -> bool {
    *cluster.upgrader(node) == talos::NODES
}

/// Whether the command, which takes every kubelet to the control plane's version, does just the step of these nodes.
pub(super) fn can_upgrade_all(cluster: &Cluster<'_>, nodes: &[usize], to: Minor) -> bool {
    let own = nodes.iter().copied().filter(|&node| manages(cluster, node));
    let short = cluster
        .real()
        .filter(|&node| manages(cluster, node) && cluster.is_short_of(node, to));
    cluster.direction == Direction::Up
        && to == cluster.control_plane
        && !cluster.would_go_back(to)
        && !cluster.has_foreign_node()
        && cluster.real().all(|node| cluster.kubelet(node) <= Some(to))
        && own.clone().all(|node| cluster.is_one_step_from(node, to))
        && own.count() == short.count()
}

/// Prepares a call on a control plane at `from`. The call also updates kube-proxy, and refuses
/// to start from one that is behind.
pub(super) fn prepare_call(draft: &mut Draft, cluster: &mut Cluster<'_>, script: &mut Script, from: Minor) {
    let is_behind = |node: usize| cluster.proxies_run(node).is_some_and(|minor| minor < from);
    if cluster.real().any(is_behind) {
        let flag = format!(" --from {}", script.running(from));
        draft.note(talos::FROM, [("talos-from", flag)]);
    }
    cluster.carry_kube_proxy(draft.to);
}
