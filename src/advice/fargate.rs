//! Fargate, where a new pod gets a new node of the control plane's version. So no such node can go back first.

use super::cluster::SimulatedCluster;
use super::draft::TaskDraft;
use super::model::{Subject, Task};
use super::script::RunbookWriter;
use super::selection::MOST_NAMES;
use super::wait::WaitCommands;
use crate::plan::steps::Step;
use crate::platforms::eks;

/// Sets the patterns of the `grep` that lists the Fargate pods on these nodes. The patterns are the node names. The prefix
/// of all Fargate names takes their place if the nodes may have new names, or are many and the only Fargate nodes.
pub(super) fn set_grep_patterns_for_nodes(
    draft: &mut TaskDraft,
    cluster: &SimulatedCluster<'_>,
    script: &mut RunbookWriter,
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
                .map(|&node| script.name_as_shell_word(&cluster.node(node).name)),
        )
    };
    draft
        .placeholders
        .push(("node-patterns", format!("-e {}", names.join(" -e "))));
}

/// Stops the workloads on Fargate before the control plane goes back, and starts them after it.
pub(super) fn wrap_rollback_in_workload_stop_and_start(
    tasks: &mut Vec<Task>,
    cluster: &mut SimulatedCluster<'_>,
    script: &mut RunbookWriter,
    rollback_step: &Step,
) {
    let is_newer =
        |&node: &usize| cluster.node(node).fargate && cluster.node_has_not_reached(node, rollback_step.to);
    let newer: Vec<usize> = cluster.non_excluded_real_nodes().filter(is_newer).collect();
    if newer.is_empty() {
        return;
    }
    cluster.record_node_version_as_side_effect(&newer, rollback_step.to);
    let mut wait = WaitCommands::default();
    wait.add_conditions_for_nodes((cluster, script), &newer, (rollback_step.from, rollback_step.to));
    let mut start = TaskDraft::new(&eks::FARGATE_START, Subject::Fargate, rollback_step.to);
    start.wait_for(wait);
    tasks.insert(
        0,
        script.write_task_with_precautions(TaskDraft::new(
            &eks::FARGATE_STOP,
            Subject::Fargate,
            rollback_step.to,
        )),
    );
    tasks.push(script.write_task_with_precautions(start));
}
