//! The object in the management cluster of Cluster API that has the version of the control plane.

use super::cluster::Cluster;
use super::draft::TaskDraft;
use super::script::Script;
use crate::platforms::Procedure;

/// Gives `{control-plane-object}` its value: the owner of the control plane's machines, or where to look it up.
pub(super) fn name_control_plane_object(draft: &mut TaskDraft, cluster: &Cluster<'_>, script: &mut Script) {
    let machines = cluster
        .real_nodes()
        .filter(|&node| cluster.upgrader(node).procedure == Procedure::ClusterApi);
    let named = machines
        .map(|node| &cluster.node(node).machine.owner)
        .find_map(|owner| {
            let kind = script.safe_name(owner.kind.as_deref()?);
            Some(format!("`{kind}/{}`", script.safe_name(owner.name.as_deref()?)))
        });
    let object =
        named.unwrap_or_else(|| "the object that the Cluster's `spec.controlPlaneRef` names".to_owned());
    draft.words.push(("control-plane-object", object));
}
