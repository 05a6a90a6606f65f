//! The conditions for the warnings about operating systems that kOps has dropped.

use super::cluster::SimulatedCluster;
use crate::platforms::kops;

/// The conditions for `{if:NAME}`, each with whether it holds: the name of each operating system that kOps has dropped,
/// which holds if a node runs it, and `dropped-system`, which holds if a node runs any.
pub(super) fn template_conditions(
    cluster: &SimulatedCluster<'_>,
) -> impl Iterator<Item = (&'static str, bool)> {
    let dropped = || {
        cluster
            .non_virtual_nodes()
            .filter_map(|node| kops::name_of_os_that_kops_drops(cluster.node(node)))
    };
    let systems = kops::DROPPED_SYSTEMS.map(|system| (system.name, dropped().any(|it| it == system.name)));
    systems
        .into_iter()
        .chain([("dropped-system", dropped().next().is_some())])
}
