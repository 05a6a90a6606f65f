//! The two commands that ask the question of the runbook again: the one that prints it anew, and the closing check.

use std::collections::BTreeSet;

use super::cluster::SimulatedCluster;
use super::draft::TaskDraft;
use super::model::{Subject, Task};
use super::request::RunbookRequest;
use super::script::RunbookWriter;
use super::wait::WaitCommands;
use crate::inventory::KubeProxy;
use crate::plan::rest::TargetProgress;
use crate::plan::steps::Plan;
use crate::platforms::{self, TaskTemplate, general};
use crate::policy::goal::is_kube_proxy_an_add_on;
use crate::run_flags::PrintedCommand;

/// How many nodes get their steps only in the next runbook. `cluster` shows the end of `plan`.
pub(super) fn count_nodes_left_for_next_runbook(
    cluster: &SimulatedCluster<'_>,
    request: &RunbookRequest<'_>,
    plan: &Plan,
) -> usize {
    let rest = request.rest;
    let left = rest
        .left
        .iter()
        .filter(|(lag, _)| lag.is_of_node && request.needs_another_runbook_after(plan));
    let nodes = left
        .flat_map(|(_, names)| names.difference(&rest.ahead))
        .filter_map(|name| cluster.index_of(name));
    let older: BTreeSet<usize> = nodes
        .filter(|&node| cluster.node_has_not_reached(node, rest.goal.minor()))
        .collect();
    older.len()
}

/// The two closing tasks: the command that prints the runbook again, and the last check. Each is `None` if the runbook has
/// none. `cluster` shows the end of `plan`.
pub(super) fn reprint_and_verify_tasks(
    cluster: &SimulatedCluster<'_>,
    script: &mut RunbookWriter,
    request: &RunbookRequest<'_>,
    plan: &Plan,
) -> [Option<Task>; 2] {
    let (rest, to) = (request.rest, request.rest.goal.minor());
    if plan.steps.is_empty() && !(rest.has_arrived && rest.left.is_empty()) {
        return [None, None];
    }
    let flags = script.kubectl_skew_flags(PrintedCommand::RepeatedRun);
    let typed = script.target_as_shell_word(&rest.goal);
    let draft = |template: &'static TaskTemplate, target: &str| TaskDraft {
        placeholders: vec![("question", format!("--target {target}{flags}"))],
        ..TaskDraft::new(template, Subject::Cluster, to)
    };
    let again = draft(&general::PRINT_AGAIN, &typed);
    // A command for a whole pool or cluster may have taken the older nodes along. After an emulation only the nodes
    // decide, because its steps move the pods of the control plane.
    let has_older_pods = request.planned == 0
        && rest
            .left
            .keys()
            .any(|lag| !lag.is_of_node && lag.release.minor != to);
    let wait = final_wait_for_target(cluster, script, rest);
    let mut last = if count_nodes_left_for_next_runbook(cluster, request, plan) > 0
        || request.needs_another_runbook_after(plan) && has_older_pods
    {
        draft(&general::GO_ON, &typed)
    } else if only_vendor_can_install_target_patch(cluster, rest) {
        let mut verify = draft(&general::VERIFY, &to.to_string());
        verify.add_note(general::VERIFIES_MINOR, [("typed", typed)]);
        verify
            .notes
            .extend(wait.asks_for_a_patch().then_some(general::WAITS_FOR_PATCH));
        verify
    } else {
        draft(&general::VERIFY, &typed)
    };
    last.wait = wait;
    [
        (!plan.steps.is_empty()).then(|| script.write_task_with_precautions(again)),
        plan.obstacle
            .is_none()
            .then(|| script.write_task_with_precautions(last)),
    ]
}

/// Whether something lacks the patch that `--target` names, and only the vendor can install it there.
fn only_vendor_can_install_target_patch(cluster: &SimulatedCluster<'_>, progress: &TargetProgress) -> bool {
    let of_nodes = progress.left.iter().filter(|(lag, _)| lag.is_of_node);
    let mut nodes = of_nodes
        .flat_map(|(_, names)| names)
        .filter_map(|name| cluster.index_of(name));
    cluster.target_is_patch_of(progress.goal.minor())
        && cluster.vendor_chooses_patch(None)
        && (!progress.has_arrived || nodes.any(|node| cluster.vendor_chooses_patch(Some(node))))
}

/// The `kubectl skew wait` of the last check: for all that must reach the target version, as far as the plan takes it
/// there.
fn final_wait_for_target(
    cluster: &SimulatedCluster<'_>,
    script: &mut RunbookWriter,
    progress: &TargetProgress,
) -> WaitCommands {
    let to = progress.goal.minor();
    let mut wait = WaitCommands::default();
    wait.add_condition("control-plane", cluster.control_plane_release_to_wait_for(to));
    let stays = |&node: &usize| !cluster.node(node).is_being_removed_or_stopped();
    let is_awaited = |&node: &usize| {
        progress.must_node_reach_target(&cluster.node(node).name) && !cluster.node_has_not_reached(node, to)
    };
    let mut included: Vec<usize> = cluster.non_excluded_real_nodes().filter(is_awaited).collect();
    let releases: BTreeSet<_> = included
        .iter()
        .map(|&node| cluster.node_release_to_wait_for(node, to))
        .collect();
    if let Some(&release) = releases
        .first()
        .filter(|_| releases.len() == 1 && included.len() == cluster.non_excluded_real_nodes().count())
    {
        wait.add_condition("nodes", release);
    } else {
        included.retain(stays);
        let before = if cluster.target_is_patch_of(to) {
            to
        } else {
            to.older_by(1)
        };
        wait.add_conditions_for_nodes((cluster, script), &included, (before, to));
    }
    // No condition holds for a kube-proxy whose version cannot be read.
    let are_seen = |is_such: &dyn Fn(&KubeProxy) -> bool| {
        let proxies = cluster
            .non_excluded_real_nodes()
            .filter(stays)
            .flat_map(|node| &cluster.node(node).proxies);
        let mut own = proxies.filter(|proxy| is_such(proxy)).peekable();
        own.peek().is_some() && own.all(|proxy| proxy.running_or_starting_version().is_some())
    };
    let has_arrived = |node| {
        cluster
            .kube_proxy_minor_on(node)
            .is_none_or(|own| cluster.has_reached(own, to))
    };
    let have_arrived =
        progress.ahead.is_empty() && cluster.non_excluded_real_nodes().filter(stays).all(has_arrived);
    let (carried, inventory) = (
        platforms::upgrade_behaviour(cluster.inventory).kube_proxies,
        cluster.inventory,
    );
    let mut proxies = inventory
        .nodes
        .iter()
        .flat_map(|node| &node.proxies)
        .chain(&inventory.stray_proxies);
    // No step installs a patch of an add-on.
    let is_by_minor = cluster.control_plane_release_to_wait_for(to).has_patch()
        && proxies.any(|it| is_kube_proxy_an_add_on(it, carried));
    let is_for_all = progress.must_all_nodes_reach_target() && are_seen(&|_| true) && have_arrived;
    if is_for_all {
        wait.add_condition(
            "kube-proxy",
            if is_by_minor {
                to.into()
            } else {
                cluster
                    .control_plane_release_to_wait_for(to)
                    .without_vendor_build()
            },
        );
    }
    if !is_for_all || is_by_minor {
        for name in carried {
            if are_seen(&|proxy| {
                proxy
                    .workload()
                    .is_some_and(|it| it.is_daemon_set_named_in(&[name]))
            }) {
                wait.add_condition(
                    &format!("daemonset/{name}"),
                    cluster.control_plane_release_to_wait_for(to),
                );
            }
        }
    }
    wait
}
