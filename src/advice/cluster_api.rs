//! The object in the management cluster of Cluster API that has the version of the control plane.

use super::cluster::SimulatedCluster;
use super::draft::TaskDraft;
use super::script::RunbookWriter;
use crate::platforms::SpecialProcedure;

/// Gives `{control-plane-object}` its value: the owner of the control plane's machines, or where to look it up.
pub(super) fn name_control_plane_object(
    draft: &mut TaskDraft,
    cluster: &SimulatedCluster<'_>,
    script: &mut RunbookWriter,
) {
    let machines = cluster
        .non_virtual_nodes()
        .filter(|&node| cluster.upgrader(node).procedure == SpecialProcedure::ClusterApi);
    let named = machines
        .map(|node| &cluster.node(node).machine.owner)
        .find_map(|owner| {
            let kind = script.name_as_shell_word(owner.kind.as_deref()?);
            Some(format!(
                "`{kind}/{}`",
                script.name_as_shell_word(owner.name.as_deref()?)
            ))
        });
    let object =
        named.unwrap_or_else(|| "the object that the Cluster's `spec.controlPlaneRef` names".to_owned());
    draft.placeholders.push(("control-plane-object", object));
}
