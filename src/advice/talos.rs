//! What `talosctl upgrade-k8s` does besides the step that it is called for.

use super::cluster::Cluster;
use super::draft::Draft;
use super::script::Script;
use crate::inventory::version::Minor;
use crate::plan::steps::Direction;
use crate::platforms::{Procedure, Row, talos};

pub(super) fn manages(cluster: &Cluster<'_>, node: usize) -> bool {
    cluster.upgrader(node).procedure == Procedure::Talos
}

/// The row that takes every kubelet to the control plane's version, if that is exactly the step of these nodes.
pub(super) fn row_for_all_kubelets(
    cluster: &Cluster<'_>,
    nodes: &[usize],
    to: Minor,
) -> Option<&'static Row> {
    let own = nodes.iter().copied().filter(|&node| manages(cluster, node));
    let short = cluster
        .real()
        .filter(|&node| manages(cluster, node) && cluster.is_short_of(node, to));
    let fits = cluster.direction == Direction::Up
        && to == cluster.control_plane
        && !cluster.would_go_back(to)
        && !cluster.has_foreign_node()
        && cluster.real().all(|node| cluster.kubelet(node) <= Some(to))
        && own.clone().all(|node| cluster.is_one_step_from(node, to))
        && own.count() == short.count();
    fits.then_some(&talos::ALL_KUBELETS)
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

/// Makes a call that updates only kube-proxy start from the version that it installs.
pub(super) fn start_from_target(draft: &mut Draft, script: &mut Script) {
    let flag = format!(" --from {}", script.version(draft.to, draft.newest));
    draft.words.push(("talos-from", flag));
}
