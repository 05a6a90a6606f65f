//! Hosts that are cordoned today. The cluster does not show who cordoned them, and often it was an interrupted block. So no
//! block uncordons them in passing: each gets a checkbox, which the operator may skip.

use super::cluster::Cluster;
use super::draft::Draft;
use super::hosts::Hosts;
use super::model::{Subject, Task};
use super::script::Script;
use super::selection::MOST_NAMES;
use super::wait::Wait;
use crate::platforms::general;

/// The cordoned hosts. A provider also cordons nodes, and then removes or uncordons them by itself.
pub(super) fn hosts(cluster: &Cluster<'_>) -> Vec<usize> {
    // The pods of a stranded worker may need a host that its manager would uncordon only in a later step.
    let is_stranded = |node| cluster.manager(node).stranded.is_some() && cluster.is_drained_first(node);
    let has_stranded = cluster.judged().any(is_stranded);
    let is_such = |&node: &usize| {
        cluster.node(node).cordoned
            && (cluster.manager(node).is_drained_by_hand() || has_stranded)
            && !cluster.health.is_leaving(cluster.node(node))
    };
    cluster.judged().filter(is_such).collect()
}

/// The checkboxes that must come before the first drain: the pods that it evicts may need these hosts.
pub(super) fn before_steps(cluster: &Cluster<'_>, script: &mut Script) -> Vec<Task> {
    let mut hosts = hosts(cluster);
    let are_many = hosts.len() > MOST_NAMES;
    hosts.retain(|&node| !cluster.is_drained_first(node));
    if hosts.is_empty() {
        return Vec::new();
    }
    if are_many {
        return vec![all(cluster, script)];
    }
    let today = Cluster::new(cluster.inventory, cluster.details, cluster.direction, None);
    hosts.iter().map(|&node| one(&today, script, node)).collect()
}

/// The checkbox for a host, at the version that `cluster` shows.
pub(super) fn one(cluster: &Cluster<'_>, script: &mut Script, node: usize) -> Task {
    let own = cluster.node(node);
    let (row, minor) = match cluster.runs(node) {
        Some(minor) => (&general::UNCORDON, minor),
        None => (&general::UNCORDON_UNREAD, cluster.control_plane),
    };
    let mut draft = Draft::new(row, Subject::Node(own.name.clone()), minor);
    let name = script.name(&own.name);
    let mut wait = Wait::default();
    wait.add_host(cluster, (node, &name), minor);
    draft.wait_for(wait);
    draft.words.push(("host", name.clone()));
    draft.hosts = Some(Hosts::One(name));
    script.task(draft)
}

/// One checkbox for more hosts than a runbook names.
pub(super) fn all(cluster: &Cluster<'_>, script: &mut Script) -> Task {
    let row = &general::UNCORDON_MANY;
    script.task(Draft::new(row, Subject::Cluster, cluster.control_plane))
}
