//! Fargate, where a new pod gets a new node of the control plane's version. So no such node can go back first.

use super::cluster::Cluster;
use super::draft::Draft;
use super::model::{Subject, Task};
use super::script::Script;
use super::selection::MOST_NAMES;
use super::wait::Wait;
use crate::plan::steps::Step;
use crate::platforms::eks;

/// The arguments of `grep` for the lines that name these nodes. Many, or ones with new names, are found by their prefix.
pub(super) fn patterns(cluster: &Cluster<'_>, script: &mut Script, nodes: &[usize]) -> String {
    if nodes.len() > MOST_NAMES || nodes.iter().any(|&node| cluster.may_be_renamed(node)) {
        return format!("-e {}", eks::FARGATE_NAME.trim_end_matches('-'));
    }
    let patterns = nodes
        .iter()
        .map(|&node| format!("-e {}", script.name(&cluster.node(node).name)));
    Vec::from_iter(patterns).join(" ")
}

/// Stops the workloads on Fargate before the control plane goes back, and starts them after it.
pub(super) fn around_rollback(
    tasks: &mut Vec<Task>,
    cluster: &mut Cluster<'_>,
    script: &mut Script,
    hop: &Step,
) {
    let is_newer = |&node: &usize| cluster.node(node).fargate && cluster.is_short_of(node, hop.to);
    let newer: Vec<usize> = cluster.judged().filter(is_newer).collect();
    if newer.is_empty() {
        return;
    }
    cluster.carry(&newer, hop.to);
    let mut wait = Wait::default();
    wait.add_nodes((cluster, script), &newer, (hop.from, hop.to));
    let mut start = Draft::new(&eks::FARGATE_START, Subject::Fargate, hop.to);
    start.wait_for(wait);
    tasks.insert(
        0,
        script.task(Draft::new(&eks::FARGATE_STOP, Subject::Fargate, hop.to)),
    );
    tasks.push(script.task(start));
}
