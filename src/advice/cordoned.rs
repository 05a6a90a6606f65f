//! Hosts that are cordoned today. The cluster does not show who cordoned them, and often it was an interrupted block. So no
//! block ends such a cordon in passing: each host gets a checkbox, which the operator may skip. A worker that is too new
//! gets it only once the control plane has caught up. Until then it is to be cordoned, also if it is not today.

use std::collections::BTreeSet;

use super::cluster::Cluster;
use super::draft::TaskDraft;
use super::hosts::Hosts;
use super::model::{Subject, Task};
use super::script::Script;
use super::selection::MOST_NAMES;
use super::wait::Wait;
use crate::inventory::apiservers::Apiservers;
use crate::inventory::version::Minor;
use crate::plan::steps::{Step, StepKind};
use crate::platforms::general;

/// The cordoned hosts that get a checkbox. Other nodes do not: a provider also cordons nodes, and then removes or uncordons
/// them by itself.
pub(super) fn cordoned_hosts(cluster: &Cluster<'_>) -> Vec<usize> {
    // The pods of a stranded worker may need a host that its upgrader would uncordon only in a later step.
    let is_stranded = |node| cluster.upgrader(node).stranded.is_some() && cluster.is_drained_first(node);
    let has_stranded = cluster.judged_nodes().any(is_stranded);
    let is_such = |&node: &usize| {
        let upgrader = cluster.upgrader(node);
        cluster.node(node).cordoned
            && (upgrader.is_drained_by_hand() || upgrader.leaves_cordons || has_stranded)
            && !cluster.node(node).is_leaving()
    };
    cluster.judged_nodes().filter(is_such).collect()
}

/// Whether this is a cordoned worker that is too new for the `oldest` kube-apiserver, so that no checkbox uncordons it.
pub(super) fn stays_cordoned(cluster: &Cluster<'_>, node: usize, oldest: Minor) -> bool {
    let own = cluster.node(node);
    own.cordoned && own.is_too_new(oldest)
}

/// The workers that are too new for the `oldest` kube-apiserver and not leaving. The scheduler does not know of `--exclude`.
fn too_new_workers(cluster: &Cluster<'_>, oldest: Minor) -> BTreeSet<usize> {
    let is_such = |&node: &usize| {
        let own = cluster.node(node);
        own.is_too_new(oldest) && !own.is_leaving()
    };
    cluster.real_nodes().filter(is_such).collect()
}

/// The workers that are too new until this step of the kube-apiservers.
pub(super) fn workers_too_new_until(cluster: &Cluster<'_>, step: &Step) -> Vec<usize> {
    let (before, after) = (
        too_new_workers(cluster, step.from),
        too_new_workers(cluster, step.to),
    );
    before.difference(&after).copied().collect()
}

/// The checkboxes that must come before the first drain: the pods that it evicts may need these hosts.
pub(super) fn tasks_before_steps(cluster: &Cluster<'_>, script: &mut Script) -> Vec<Task> {
    let oldest = Apiservers::of(cluster.inventory).map(|it| it.lo);
    let too_new = oldest.map_or_default(|it| too_new_workers(cluster, it));
    let others: Vec<usize> = hosts_outside_first_drains(cluster)
        .filter(|it| !too_new.contains(it))
        .collect();
    let mut tasks = Vec::new();
    if !too_new.is_empty() {
        let mut draft = TaskDraft::new(&general::CORDON_TOO_NEW, Subject::Cluster, cluster.control_plane);
        draft
            .words
            .push(("nodes", script.name_list(cluster, &Vec::from_iter(too_new))));
        tasks.push(script.write_task_with_precautions(draft));
    }
    tasks.extend(uncordon_tasks(cluster, script, &others, oldest));
    tasks
}

/// The tasks that end the cordon of the workers that are too new until this step. `cluster` shows the end of the plan.
pub(super) fn tasks_after_step(cluster: &Cluster<'_>, script: &mut Script, step: &Step) -> Vec<Task> {
    if !step.kind.moves_apiservers() {
        return Vec::new();
    }
    let with_checkbox: BTreeSet<usize> = hosts_outside_first_drains(cluster).collect();
    let reached = workers_too_new_until(cluster, step).into_iter();
    let (hosts, others): (Vec<usize>, Vec<usize>) = reached.partition(|it| with_checkbox.contains(it));
    let mut tasks = uncordon_tasks(cluster, script, &hosts, Some(step.to));
    if !others.is_empty() {
        // During an emulation, the binaries already run that minor.
        let unemulated = match step.kind {
            StepKind::Emulation => " and emulates no older version",
            _ => "",
        };
        let mut draft = TaskDraft::new(&general::NO_LONGER_TOO_NEW, Subject::Cluster, step.to);
        draft.words = vec![
            ("nodes", script.name_list(cluster, &others)),
            ("unemulated", unemulated.to_owned()),
        ];
        tasks.push(script.write_task_with_precautions(draft));
    }
    tasks
}

/// The cordoned hosts that the first step for nodes does not drain. The others have their checkbox in that step.
fn hosts_outside_first_drains(cluster: &Cluster<'_>) -> impl Iterator<Item = usize> {
    let hosts = cordoned_hosts(cluster).into_iter();
    hosts.filter(|&node| !cluster.is_drained_first(node))
}

/// The checkboxes that uncordon hosts that still run today's version.
fn uncordon_tasks(
    cluster: &Cluster<'_>,
    script: &mut Script,
    nodes: &[usize],
    oldest: Option<Minor>,
) -> Vec<Task> {
    if nodes.is_empty() {
        return Vec::new();
    }
    if cordoned_hosts(cluster).len() > MOST_NAMES {
        return vec![uncordon_many_task(cluster, script, oldest)];
    }
    let today = Cluster::new(cluster.inventory, cluster.direction, None);
    nodes
        .iter()
        .map(|&node| uncordon_one_task(&today, script, node))
        .collect()
}

/// The checkbox that uncordons one host, at the version that `cluster` shows.
pub(super) fn uncordon_one_task(cluster: &Cluster<'_>, script: &mut Script, node: usize) -> Task {
    let own = cluster.node(node);
    let (row, minor) = match cluster.minor_of_node(node) {
        Some(minor) => (&general::UNCORDON, minor),
        None => (&general::UNCORDON_UNREAD, cluster.control_plane),
    };
    let mut draft = TaskDraft::new(row, Subject::Node(own.name.clone()), minor);
    let name = script.safe_name(&own.name);
    let mut wait = Wait::default();
    wait.add_host(cluster, (node, &name), minor);
    draft.wait_for(wait);
    draft.words.push(("host", name.clone()));
    draft.hosts = Some(Hosts::One(name));
    script.write_task_with_precautions(draft)
}

/// The single checkbox that uncordons hosts, if there are too many to name. `oldest` is the oldest kube-apiserver at its
/// place, if that was read.
pub(super) fn uncordon_many_task(cluster: &Cluster<'_>, script: &mut Script, oldest: Option<Minor>) -> Task {
    let mut draft = TaskDraft::new(&general::UNCORDON_MANY, Subject::Cluster, cluster.control_plane);
    if let Some(oldest) = oldest
        && cluster
            .real_nodes()
            .any(|node| stays_cordoned(cluster, node, oldest))
    {
        draft.add_note(general::BUT_NOT_TOO_NEW, [("oldest", oldest.to_string())]);
    }
    script.write_task_with_precautions(draft)
}
