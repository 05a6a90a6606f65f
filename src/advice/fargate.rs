//! Fargate, where a new pod gets a new node of the control plane's version. So no such node can go back first.

use super::cluster::Cluster;
use super::draft::TaskDraft;
use super::model::{Subject, Task};
use super::script::Script;
use super::selection::MOST_NAMES;
use super::wait::Wait;
use crate::plan::steps::Step;
use crate::platforms::eks;

/// Gives the `grep` that lists Fargate pods the names of these nodes. It gets their prefix if they have new names, or are
/// many and no other node has it.
pub(super) fn add_node_patterns(
    draft: &mut TaskDraft,
    cluster: &Cluster<'_>,
    script: &mut Script,
    nodes: &[usize],
) {
    let has_others = cluster.inventory.nodes.iter().filter(|it| it.fargate).count() > nodes.len();
    let is_renamed = nodes.iter().any(|&node| cluster.may_be_renamed(node));
    let names = if is_renamed || nodes.len() > MOST_NAMES && !has_others {
        draft.notes.extend(has_others.then_some(eks::LISTS_OTHERS));
        vec![eks::FARGATE_NAME.trim_end_matches('-').to_owned()]
    } else {
        Vec::from_iter(
            nodes
                .iter()
                .map(|&node| script.safe_name(&cluster.node(node).name)),
        )
    };
    draft
        .words
        .push(("node-patterns", format!("-e {}", names.join(" -e "))));
}

/// Stops the workloads on Fargate before the control plane goes back, and starts them after it.
pub(super) fn add_stop_and_start_tasks(
    tasks: &mut Vec<Task>,
    cluster: &mut Cluster<'_>,
    script: &mut Script,
    hop: &Step,
) {
    let is_newer = |&node: &usize| cluster.node(node).fargate && cluster.is_short_of(node, hop.to);
    let newer: Vec<usize> = cluster.judged_nodes().filter(is_newer).collect();
    if newer.is_empty() {
        return;
    }
    cluster.record_unplanned_move(&newer, hop.to);
    let mut wait = Wait::default();
    wait.add_nodes((cluster, script), &newer, (hop.from, hop.to));
    let mut start = TaskDraft::new(&eks::FARGATE_START, Subject::Fargate, hop.to);
    start.wait_for(wait);
    tasks.insert(
        0,
        script.write_task_with_precautions(TaskDraft::new(&eks::FARGATE_STOP, Subject::Fargate, hop.to)),
    );
    tasks.push(script.write_task_with_precautions(start));
}
