//! What `talosctl upgrade-k8s` does besides the step that it is called for.

use super::cluster::Cluster;
use super::draft::TaskDraft;
use super::script::Script;
use crate::inventory::version::Minor;
use crate::plan::steps::Direction;
use crate::platforms::{Procedure, Row, talos};

pub(super) fn manages_node(cluster: &Cluster<'_>, node: usize) -> bool {
    cluster.upgrader(node).procedure == Procedure::Talos
}

/// The row that takes every kubelet to the control plane's version, if that is exactly the step of these nodes.
pub(super) fn row_for_all_kubelets(
    cluster: &Cluster<'_>,
    nodes: &[usize],
    to: Minor,
) -> Option<&'static Row> {
    let own = nodes.iter().copied().filter(|&node| manages_node(cluster, node));
    let short = cluster
        .real_nodes()
        .filter(|&node| manages_node(cluster, node) && cluster.is_short_of(node, to));
    let fits = cluster.direction == Direction::Up
        && to == cluster.control_plane
        && !cluster.would_downgrade_control_plane(to)
        && !cluster.has_foreign_node()
        && cluster
            .real_nodes()
            .all(|node| cluster.planned_kubelet(node) <= Some(to))
        && own
            .clone()
            .all(|node| cluster.is_one_minor_or_patch_below(node, to))
        && own.count() == short.count();
    fits.then_some(&talos::ALL_KUBELETS)
}

/// Prepares a call of `talosctl upgrade-k8s` on a control plane at `from`. The call also updates kube-proxy, and refuses
/// to start from one that is behind.
pub(super) fn prepare_upgrade_k8s(
    draft: &mut TaskDraft,
    cluster: &mut Cluster<'_>,
    script: &mut Script,
    from: Minor,
) {
    let is_behind = |node: usize| cluster.minor_of_proxies(node).is_some_and(|minor| minor < from);
    if cluster.real_nodes().any(is_behind) {
        let flag = format!(" --from {}", script.running_version(from));
        draft.add_note(talos::FROM, [("talos-from", flag)]);
    }
    cluster.record_unplanned_kube_proxy_move(draft.to);
}

/// Makes a call that updates only kube-proxy start from the version that it installs.
pub(super) fn start_from_target(draft: &mut TaskDraft, script: &mut Script) {
    let flag = format!(" --from {}", script.version_to_install(draft.to, draft.newest));
    draft.words.push(("talos-from", flag));
}
