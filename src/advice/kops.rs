//! The conditions for the warnings about operating systems that kOps has dropped.

use super::cluster::Cluster;
use crate::platforms::kops;

/// The name of each dropped system, with whether a node runs it, and `dropped-system`, which holds if a node runs any.
pub(super) fn template_conditions(cluster: &Cluster<'_>) -> impl Iterator<Item = (&'static str, bool)> {
    let dropped = || {
        cluster
            .real_nodes()
            .filter_map(|node| kops::dropped_system(cluster.node(node)))
    };
    let systems = kops::DROPPED_SYSTEMS.map(|system| (system.name, dropped().any(|it| it == system.name)));
    systems
        .into_iter()
        .chain([("dropped-system", dropped().next().is_some())])
}
