//! Hosts that are cordoned today. The cluster does not show who cordoned them, and often it was an interrupted block. So no
//! block ends such a cordon in passing: each host gets a checkbox, which the operator may skip. A worker that is too new
//! gets it only once the control plane has caught up. Until then it is to be cordoned, also if it is not today.

use std::collections::BTreeSet;

use super::cluster::SimulatedCluster;
use super::draft::TaskDraft;
use super::hosts::CommandHosts;
use super::model::{Subject, Task};
use super::script::RunbookWriter;
use super::selection::MOST_NAMES;
use super::wait::WaitCommands;
use crate::inventory::apiservers::Apiservers;
use crate::inventory::version::Minor;
use crate::plan::steps::{Step, StepKind};
use crate::platforms::general;

/// The cordoned nodes that the runbook asks the operator to uncordon. Other nodes are left out: a provider also cordons
/// nodes, and then removes or uncordons them by itself.
pub(super) fn cordoned_nodes_to_uncordon(cluster: &SimulatedCluster<'_>) -> Vec<usize> {
    // The pods of a stranded worker may need a host that its upgrader would uncordon only in a later step.
    let is_stranded =
        |node| cluster.upgrader(node).stranded.is_some() && cluster.is_drained_in_first_node_step(node);
    let has_stranded = cluster.non_excluded_real_nodes().any(is_stranded);
    let is_such = |&node: &usize| {
        let upgrader = cluster.upgrader(node);
        cluster.node(node).cordoned
            && (upgrader.is_drained_by_hand() || upgrader.leaves_cordons || has_stranded)
            && !cluster.node(node).is_being_removed_or_stopped()
    };
    cluster.non_excluded_real_nodes().filter(is_such).collect()
}

/// Whether this is a cordoned worker whose kubelet is newer than the oldest kube-apiserver, so that the runbook does not
/// uncordon it.
pub(super) fn is_cordoned_and_too_new(
    cluster: &SimulatedCluster<'_>,
    node: usize,
    oldest_apiserver: Minor,
) -> bool {
    let own = cluster.node(node);
    own.cordoned && own.is_worker_newer_than(oldest_apiserver)
}

/// The workers whose kubelet is newer than the oldest kube-apiserver, unless they are being removed or stopped on purpose.
/// Excluded ones count too, because the scheduler does not know of `--exclude`.
fn too_new_workers(cluster: &SimulatedCluster<'_>, oldest_apiserver: Minor) -> BTreeSet<usize> {
    let is_such = |&node: &usize| {
        let own = cluster.node(node);
        own.is_worker_newer_than(oldest_apiserver) && !own.is_being_removed_or_stopped()
    };
    cluster.non_virtual_nodes().filter(is_such).collect()
}

/// The workers whose kubelet is newer than the kube-apiservers before this step, and no longer after it.
pub(super) fn workers_no_longer_too_new_after(cluster: &SimulatedCluster<'_>, step: &Step) -> Vec<usize> {
    let (before, after) = (
        too_new_workers(cluster, step.from),
        too_new_workers(cluster, step.to),
    );
    before.difference(&after).copied().collect()
}

/// The checkboxes that must come before the first drain: the pods that it evicts may need these hosts.
pub(super) fn cordon_tasks_before_steps(
    cluster: &SimulatedCluster<'_>,
    script: &mut RunbookWriter,
) -> Vec<Task> {
    let oldest = Apiservers::of(cluster.inventory).map(|it| it.lo);
    let too_new = oldest.map_or_default(|it| too_new_workers(cluster, it));
    let others: Vec<usize> = cordoned_nodes_not_in_first_node_step(cluster)
        .filter(|it| !too_new.contains(it))
        .collect();
    let mut tasks = Vec::new();
    if !too_new.is_empty() {
        let mut draft = TaskDraft::new(&general::CORDON_TOO_NEW, Subject::Cluster, cluster.control_plane);
        draft.placeholders.push((
            "nodes",
            script.node_names_as_markdown(cluster, &Vec::from_iter(too_new)),
        ));
        tasks.push(script.write_task_with_precautions(draft));
    }
    tasks.extend(uncordon_tasks(cluster, script, &others, oldest));
    tasks
}

/// The tasks that uncordon the workers whose kubelet was newer than the control plane until this step. `cluster` shows the
/// end of the plan.
pub(super) fn uncordon_tasks_after_step(
    cluster: &SimulatedCluster<'_>,
    script: &mut RunbookWriter,
    step: &Step,
) -> Vec<Task> {
    if !step.kind.moves_apiservers() {
        return Vec::new();
    }
    let with_checkbox: BTreeSet<usize> = cordoned_nodes_not_in_first_node_step(cluster).collect();
    let reached = workers_no_longer_too_new_after(cluster, step).into_iter();
    let (hosts, others): (Vec<usize>, Vec<usize>) = reached.partition(|it| with_checkbox.contains(it));
    let mut tasks = uncordon_tasks(cluster, script, &hosts, Some(step.to));
    if !others.is_empty() {
        // During an emulation, the binaries already run that minor.
        let unemulated = match step.kind {
            StepKind::Emulation => " and emulates no older version",
            _ => "",
        };
        let mut draft = TaskDraft::new(&general::NO_LONGER_TOO_NEW, Subject::Cluster, step.to);
        draft.placeholders = vec![
            ("nodes", script.node_names_as_markdown(cluster, &others)),
            ("unemulated", unemulated.to_owned()),
        ];
        tasks.push(script.write_task_with_precautions(draft));
    }
    tasks
}

/// The cordoned nodes that the first node upgrade step does not drain. The others are uncordoned by a checkbox in that
/// step.
fn cordoned_nodes_not_in_first_node_step(cluster: &SimulatedCluster<'_>) -> impl Iterator<Item = usize> {
    let hosts = cordoned_nodes_to_uncordon(cluster).into_iter();
    hosts.filter(|&node| !cluster.is_drained_in_first_node_step(node))
}

/// The checkboxes that uncordon these nodes while they still run today's version.
fn uncordon_tasks(
    cluster: &SimulatedCluster<'_>,
    script: &mut RunbookWriter,
    nodes: &[usize],
    oldest_apiserver: Option<Minor>,
) -> Vec<Task> {
    if nodes.is_empty() {
        return Vec::new();
    }
    if cordoned_nodes_to_uncordon(cluster).len() > MOST_NAMES {
        return vec![uncordon_many_task(cluster, script, oldest_apiserver)];
    }
    let today = SimulatedCluster::new(cluster.inventory, cluster.direction, None);
    nodes
        .iter()
        .map(|&node| uncordon_one_task(&today, script, node))
        .collect()
}

/// The checkbox that uncordons one node, after a wait for the version that it has in `cluster`.
pub(super) fn uncordon_one_task(
    cluster: &SimulatedCluster<'_>,
    script: &mut RunbookWriter,
    node: usize,
) -> Task {
    let own = cluster.node(node);
    let (template, minor) = match cluster.node_minor_after_steps(node) {
        Some(minor) => (&general::UNCORDON, minor),
        None => (&general::UNCORDON_UNREAD, cluster.control_plane),
    };
    let mut draft = TaskDraft::new(template, Subject::Node(own.name.clone()), minor);
    let name = script.name_as_shell_word(&own.name);
    let mut wait = WaitCommands::default();
    wait.add_conditions_for_host(cluster, (node, &name), minor);
    draft.wait_for(wait);
    draft.placeholders.push(("host", name.clone()));
    draft.hosts = Some(CommandHosts::One(name));
    script.write_task_with_precautions(draft)
}

/// The single checkbox that uncordons nodes, if there are too many to name. `oldest_apiserver` is the minor of the oldest
/// kube-apiserver at that point of the runbook, if it is known.
pub(super) fn uncordon_many_task(
    cluster: &SimulatedCluster<'_>,
    script: &mut RunbookWriter,
    oldest_apiserver: Option<Minor>,
) -> Task {
    let mut draft = TaskDraft::new(&general::UNCORDON_MANY, Subject::Cluster, cluster.control_plane);
    if let Some(oldest) = oldest_apiserver
        && cluster
            .non_virtual_nodes()
            .any(|node| is_cordoned_and_too_new(cluster, node, oldest))
    {
        draft.add_note(general::BUT_NOT_TOO_NEW, [("oldest", oldest.to_string())]);
    }
    script.write_task_with_precautions(draft)
}
