//! The warning for a drain whose pods no other node can take.

use super::cluster::SimulatedCluster;
use super::cordoned;
use super::draft::TaskDraft;
use super::script::RunbookWriter;
use crate::platforms::general;

/// Adds a warning that names those of the drained `nodes` whose pods no other node can take.
pub(super) fn warn_if_pods_have_nowhere_to_go(
    draft: &mut TaskDraft,
    cluster: &SimulatedCluster<'_>,
    script: &mut RunbookWriter,
    nodes: &[usize],
) {
    let mut without_room = nodes.to_vec();
    without_room.retain(|&node| no_other_node_takes_pods(cluster, node, nodes.len() == 1));
    if !without_room.is_empty() {
        // A runbook has each caveat once, so the name also keeps that of another node.
        let this = if nodes.len() == 1 { "this one, " } else { "" };
        let names = script.node_names_as_markdown(cluster, &without_room);
        draft.add_note(general::ONLY_WORKER, [("workers", format!("{this}{names}"))]);
    }
}

/// Whether no other node takes the pods of the `drained` one. `is_drained_alone` is whether its task drains no other node.
fn no_other_node_takes_pods(cluster: &SimulatedCluster<'_>, drained: usize, is_drained_alone: bool) -> bool {
    // The block that has upgraded a node has also waited until it is Ready.
    let is_open = |node: usize| {
        (!cluster.node(node).is_not_ready() || cluster.has_changed_version(node))
            && !cordoned::is_cordoned_and_too_new(cluster, node, cluster.control_plane)
    };
    let own = cluster.node(drained);
    if cluster.pod_hosts.takes_pods(own) && (is_drained_alone || is_open(drained)) {
        return !cluster
            .drain_destinations()
            .node_indices_admitting_pods_of(own)
            .any(is_open);
    }
    let is_alike = |&node: &usize| cluster.node(node).is_windows() == own.is_windows();
    is_drained_alone && cluster.non_virtual_nodes().filter(is_alike).eq([drained])
}
