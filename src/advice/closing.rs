//! The two commands that ask the question of the runbook again: the one that prints it anew, and the closing check.

use std::collections::BTreeSet;

use super::cluster::Cluster;
use super::draft::TaskDraft;
use super::model::{Subject, Task};
use super::script::Script;
use super::wait::Wait;
use crate::inventory::KubeProxy;
use crate::plan::rest::Rest;
use crate::plan::steps::{Plan, StepKind};
use crate::platforms::{self, Row, general};
use crate::policy::goal::is_add_on;
use crate::run_flags::Use;

/// What the user asked for, as far as the advice needs it besides the plan.
pub(crate) struct Request<'a> {
    pub(crate) rest: &'a Rest,
    /// How many steps of the plan are between minors. The others change only the patch.
    pub(crate) planned: usize,
    /// Whether the preflight check would stop because required data was not read.
    pub(crate) lacks_data: bool,
    /// The nodes that lack a kube-proxy, and so fail the closing check.
    pub(crate) without_kube_proxy: Vec<String>,
}

impl Request<'_> {
    /// Whether the plan ends with a patch that must come first, although something of an older minor is left too.
    fn needs_another_runbook_after(&self, plan: &Plan) -> bool {
        let (minors, patch) = plan.steps.split_at(self.planned);
        minors.last().is_none_or(|it| it.kind == StepKind::Emulation)
            && !patch.is_empty()
            && self.rest.needs_plan()
            && !self.rest.may_nodes_move_to_goal()
    }
}

/// How many nodes get their steps only in the next runbook. `cluster` shows the end of `plan`.
pub(super) fn count_postponed_nodes(cluster: &Cluster<'_>, request: &Request<'_>, plan: &Plan) -> usize {
    let rest = request.rest;
    let left = rest
        .left
        .iter()
        .filter(|(lag, _)| lag.is_of_node && request.needs_another_runbook_after(plan));
    let nodes = left
        .flat_map(|(_, names)| names.difference(&rest.ahead))
        .filter_map(|name| cluster.index_of(name));
    let older: BTreeSet<usize> = nodes
        .filter(|&node| cluster.is_short_of(node, rest.goal.minor()))
        .collect();
    older.len()
}

/// The command that prints the runbook again, and the last task. `cluster` shows the end of `plan`.
pub(super) fn reprint_and_verify_tasks(
    cluster: &Cluster<'_>,
    script: &mut Script,
    request: &Request<'_>,
    plan: &Plan,
) -> [Option<Task>; 2] {
    let (rest, to) = (request.rest, request.rest.goal.minor());
    if plan.steps.is_empty() && !(rest.has_arrived && rest.left.is_empty()) {
        return [None, None];
    }
    let flags = script.skew_flags(Use::SameQuestion);
    let typed = script.goal_as_word(&rest.goal);
    let draft = |row: &'static Row, target: &str| TaskDraft {
        words: vec![("question", format!("--target {target}{flags}"))],
        ..TaskDraft::new(row, Subject::Cluster, to)
    };
    let again = draft(&general::PRINT_AGAIN, &typed);
    // A command for a whole pool or cluster may have taken the older nodes along. After an emulation only the nodes
    // decide, because its steps move the pods of the control plane.
    let has_older_pods = request.planned == 0
        && rest
            .left
            .keys()
            .any(|lag| !lag.is_of_node && lag.release.minor != to);
    let wait = wait_for_goal(cluster, script, rest);
    let mut last = if count_postponed_nodes(cluster, request, plan) > 0
        || request.needs_another_runbook_after(plan) && has_older_pods
    {
        draft(&general::GO_ON, &typed)
    } else if patch_depends_on_vendor(cluster, rest) {
        let mut verify = draft(&general::VERIFY, &to.to_string());
        verify.add_note(general::VERIFIES_MINOR, [("typed", typed)]);
        verify
            .notes
            .extend(wait.has_patch().then_some(general::WAITS_FOR_PATCH));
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

/// Whether something lacks the typed patch that no step can give it.
fn patch_depends_on_vendor(cluster: &Cluster<'_>, rest: &Rest) -> bool {
    let of_nodes = rest.left.iter().filter(|(lag, _)| lag.is_of_node);
    let mut nodes = of_nodes
        .flat_map(|(_, names)| names)
        .filter_map(|name| cluster.index_of(name));
    cluster.has_typed_patch(rest.goal.minor())
        && cluster.vendor_chooses_patch(None)
        && (!rest.has_arrived || nodes.any(|node| cluster.vendor_chooses_patch(Some(node))))
}

/// The wait for all that the goal includes, as far as the plan takes it there.
fn wait_for_goal(cluster: &Cluster<'_>, script: &mut Script, rest: &Rest) -> Wait {
    let to = rest.goal.minor();
    let mut wait = Wait::default();
    wait.add_condition("control-plane", cluster.awaited_release(to));
    let stays = |&node: &usize| !cluster.node(node).is_leaving();
    let is_awaited =
        |&node: &usize| rest.goal_includes_node(&cluster.node(node).name) && !cluster.is_short_of(node, to);
    let mut included: Vec<usize> = cluster.judged_nodes().filter(is_awaited).collect();
    let releases: BTreeSet<_> = included
        .iter()
        .map(|&node| cluster.awaited_release_on(node, to))
        .collect();
    if let Some(&release) = releases
        .first()
        .filter(|_| releases.len() == 1 && included.len() == cluster.judged_nodes().count())
    {
        wait.add_condition("nodes", release);
    } else {
        included.retain(stays);
        let before = if cluster.has_typed_patch(to) {
            to
        } else {
            to.older_by(1)
        };
        wait.add_nodes((cluster, script), &included, (before, to));
    }
    // No condition holds for a kube-proxy whose version cannot be read.
    let are_seen = |is_such: &dyn Fn(&KubeProxy) -> bool| {
        let proxies = cluster
            .judged_nodes()
            .filter(stays)
            .flat_map(|node| &cluster.node(node).proxies);
        let mut own = proxies.filter(|proxy| is_such(proxy)).peekable();
        own.peek().is_some() && own.all(|proxy| proxy.running_or_starting_version().is_some())
    };
    let has_arrived = |node| {
        cluster
            .minor_of_proxies(node)
            .is_none_or(|own| cluster.has_reached(own, to))
    };
    let have_arrived = rest.ahead.is_empty() && cluster.judged_nodes().filter(stays).all(has_arrived);
    let (carried, inventory) = (
        platforms::habits(cluster.inventory).kube_proxies,
        cluster.inventory,
    );
    let mut proxies = inventory
        .nodes
        .iter()
        .flat_map(|node| &node.proxies)
        .chain(&inventory.stray_proxies);
    // No step installs a patch of an add-on.
    let is_by_minor = cluster.awaited_release(to).has_patch() && proxies.any(|it| is_add_on(it, carried));
    let is_for_all = rest.includes_all() && are_seen(&|_| true) && have_arrived;
    if is_for_all {
        wait.add_condition(
            "kube-proxy",
            if is_by_minor {
                to.into()
            } else {
                cluster.awaited_release(to).without_build()
            },
        );
    }
    if !is_for_all || is_by_minor {
        for name in carried {
            if are_seen(&|proxy| proxy.workload().is_some_and(|it| it.is_one_of(&[name]))) {
                wait.add_condition(&format!("daemonset/{name}"), cluster.awaited_release(to));
            }
        }
    }
    wait
}
