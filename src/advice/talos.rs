//! What `talosctl upgrade-k8s` does besides the step that it is called for.

use super::cluster::SimulatedCluster;
use super::draft::TaskDraft;
use super::script::RunbookWriter;
use crate::inventory::version::Minor;
use crate::plan::steps::Direction;
use crate::platforms::{SpecialProcedure, TaskTemplate, talos};

pub(super) fn manages_node(cluster: &SimulatedCluster<'_>, node: usize) -> bool {
    cluster.upgrader(node).procedure == SpecialProcedure::Talos
}

/// The template with the one `talosctl upgrade-k8s` that takes every kubelet to the control plane's version, if that does
/// exactly what the step asks for these nodes.
pub(super) fn template_if_step_upgrades_all_kubelets(
    cluster: &SimulatedCluster<'_>,
    nodes: &[usize],
    to: Minor,
) -> Option<&'static TaskTemplate> {
    let own = nodes.iter().copied().filter(|&node| manages_node(cluster, node));
    let short = cluster
        .non_virtual_nodes()
        .filter(|&node| manages_node(cluster, node) && cluster.node_has_not_reached(node, to));
    let fits = cluster.direction == Direction::Up
        && to == cluster.control_plane
        && !cluster.would_downgrade_control_plane(to)
        && !cluster.has_node_with_unsupported_os()
        && cluster
            .non_virtual_nodes()
            .all(|node| cluster.kubelet_minor_after_planned_steps(node) <= Some(to))
        && own
            .clone()
            .all(|node| cluster.is_one_minor_or_patch_below(node, to))
        && own.count() == short.count();
    fits.then_some(&talos::ALL_KUBELETS)
}

/// Prepares a call of `talosctl upgrade-k8s` on a control plane at `control_plane_minor`. The call also updates kube-proxy,
/// and refuses to start from one that is behind.
pub(super) fn prepare_talosctl_upgrade_k8s(
    draft: &mut TaskDraft,
    cluster: &mut SimulatedCluster<'_>,
    script: &mut RunbookWriter,
    control_plane_minor: Minor,
) {
    let is_behind = |node: usize| {
        cluster
            .kube_proxy_minor_on(node)
            .is_some_and(|minor| minor < control_plane_minor)
    };
    if cluster.non_virtual_nodes().any(is_behind) {
        let flag = format!(
            " --from {}",
            script.control_plane_release_of_minor(control_plane_minor)
        );
        draft.add_note(talos::FROM, [("talos-from", flag)]);
    }
    cluster.record_kube_proxy_version_as_side_effect(draft.to);
}

/// Adds `--from` to a `talosctl upgrade-k8s` that updates only kube-proxy, so that it starts from the version that it
/// installs.
pub(super) fn set_from_flag_to_installed_version(draft: &mut TaskDraft, script: &mut RunbookWriter) {
    let flag = format!(" --from {}", script.version_to_install(draft.to, draft.newest));
    draft.placeholders.push(("talos-from", flag));
}
