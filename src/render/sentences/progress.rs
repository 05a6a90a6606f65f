//! The first line once the control plane has met its goal, and that of `--verify`: whether it is done, or what is left.

use super::cluster::span;
use super::finding::title;
use super::headline::{
    exclusions_and_assumptions, headline_for_today, out_of_policy_today_clause, unknown_reason_for_gap,
    why_verdict_is_unknown,
};
use super::health::LEFT_AND_LEAVING;
use super::line::{Clause, Line};
use super::objections::{self, nodes_in_state};
use super::pools::Pools;
use super::rest::{
    nodes_below_goal, nodes_outside_goal, not_at_goal_clauses, release_range, share_of_nodes, unknown_patch,
    unseen_build_note,
};
use super::risk;
use crate::inventory::component::Component;
use crate::plan::rest::Rest;
use crate::report::{GateCause, Judgement, Outcome, TargetKind, Verdict, Verified};

/// The first line that says whether an upgrade is done, or what is left. `None` if the target is still ahead, or the
/// report is only about today.
pub(super) fn progress_line(report: &Judgement, pools: &Pools<'_>) -> Option<Line> {
    match report.verified() {
        Some(Verified::Done) => return Some(done_line(report, pools)),
        Some(Verified::NotDone) => return Some(not_done_line(report, pools)),
        Some(Verified::Unknown) => {
            return Some(unconfirmed_line(
                &answer_for_goal("UNKNOWN", report),
                report,
                pools,
            ));
        }
        None => {}
    }
    let rest = report.rest.as_ref();
    let is_unfinished = report.outcome == Outcome::Unfinished;
    if report.reached().is_some() && report.in_policy != Some(true) {
        let line = headline_for_today(report, pools);
        return Some(match rest.filter(|_| is_unfinished) {
            Some(rest) => {
                let change = if rest.is_rollback { "rollback" } else { "upgrade" };
                let lead = format!("the {change} to {} is not finished", rest.goal);
                let mut clauses = not_at_goal_clauses(rest, pools).into_iter();
                line.with(clauses.next().map(|first| first.into_reason_of(&lead)))
                    .with(clauses)
            }
            None => line
                .with([format!(
                    "the control plane {}",
                    control_plane_version_phrase(report)
                )])
                .with(nodes_outside_goal(report)),
        });
    }
    if report.is_done() {
        return Some(done_line(report, pools));
    }
    let is_here = |rest: &&Rest| {
        rest.has_arrived || rest.unknown.contains(&Component::KubeApiserver) && report.path.is_empty()
    };
    let rest = rest
        .filter(is_here)
        .filter(|_| report.verdict != Verdict::Blocked)?;
    let head = answer_for_goal(&report.verdict.name().to_uppercase(), report);
    Some(match report.outcome {
        Outcome::Unfinished if is_refused_as_reached(report) => half_finished_line(&head, report, pools),
        Outcome::Unfinished if rest.has_arrived => {
            unfinished_line(format!("{head}, which is not finished: "), report, pools)
        }
        Outcome::Done => {
            let state = match nodes_outside_goal(report) {
                Some(_) => format!(
                    "the control plane already {}",
                    control_plane_version_phrase(report)
                ),
                None if report.verdict == Verdict::Ready => {
                    format!("nothing is left, {}", versions_of_whole_cluster(report, rest))
                }
                None => format!("not an upgrade, {}", versions_of_whole_cluster(report, rest)),
            };
            let line = Line::new(format!("{head}: "))
                .with(not_running_clauses(report, pools))
                .with([state]);
            line.with(out_of_policy_today_clause(report, pools))
                .with(cordoned_clause(report))
                .with(leaving_node_clauses(report))
                .with_ending(&caveats_when_done(report))
        }
        _ => unconfirmed_line(&head, report, pools),
    })
}

/// The first words of the line: "READY for a rollback to 1.35 without node/a".
fn answer_for_goal(word: &str, report: &Judgement) -> String {
    let goal = match (&report.rest, &report.target) {
        (Some(rest), _) if rest.is_rollback => format!("a rollback to {}", rest.goal),
        (Some(rest), _) => rest.goal.to_string(),
        (None, Some(target)) => target.text.clone(),
        (None, None) => report.reached().unwrap_or_default().to_owned(),
    };
    format!("{word} for {goal}{}", exclusions_and_assumptions(report, ""))
}

/// What the control plane really runs: "runs 1.35.5", "is back at 1.34".
fn control_plane_version_phrase(report: &Judgement) -> String {
    let minors = span(report.control_plane.oldest, report.control_plane.newest).unwrap_or_default();
    match &report.rest {
        Some(rest) if rest.is_rollback => format!("is back at {}", release_range(&rest.apiservers)),
        Some(rest) if rest.goal.release.has_patch() => format!("runs {}", release_range(&rest.apiservers)),
        _ => format!("runs {minors}"),
    }
}

/// What the whole cluster runs: "the control plane and all 3 nodes run 1.36".
fn versions_of_whole_cluster(report: &Judgement, rest: &Rest) -> String {
    let all = report.summary().judged;
    let (nodes, versions) = (share_of_nodes(all, report), release_range(&rest.kubelets));
    if rest.kubelets == rest.apiservers && !rest.is_rollback {
        return format!("the control plane and {nodes} run {versions}");
    }
    let run = if all == 1 { "runs" } else { "run" };
    format!(
        "the control plane {}, and {nodes} {run} {versions}",
        control_plane_version_phrase(report)
    )
}

/// The caveats that end the line of a finished upgrade: an unseen build, an older cloud-controller-manager, and nodes
/// outside the goal.
fn caveats_when_done(report: &Judgement) -> String {
    let rest = report.rest.as_ref();
    let manager = rest.and_then(|it| it.older_cloud_manager);
    let parts = (rest.and_then(unseen_build_note).into_iter())
        .chain(manager.map(|minor| format!("{} runs {minor}", Component::CloudControllerManager)))
        .chain(nodes_outside_goal(report));
    parts.flat_map(|part| ["; ".to_owned(), part]).collect()
}

/// Whether a finished upgrade needs no remark: it has no caveat, and nothing is down, cordoned or leaving.
pub(in crate::render) fn is_plainly_done(report: &Judgement) -> bool {
    caveats_when_done(report).is_empty()
        && report.objections_about_health().is_empty()
        && report.cordoned_hosts.is_empty()
        && report.leaving.is_empty()
}

fn done_line(report: &Judgement, pools: &Pools<'_>) -> Line {
    let (conditions, runs) = (
        exclusions_and_assumptions(report, ""),
        control_plane_version_phrase(report),
    );
    let buts = objections::objection_clauses(report.objections(), report, pools);
    let line = match (&report.rest, nodes_outside_goal(report)) {
        _ if !buts.is_empty() => Line::answer_with_but(&format!("DONE{conditions} by version"))
            .with(buts)
            .with_ending(&format!("; the control plane {runs}")),
        (_, Some(_)) => Line::new(format!("DONE{conditions} for the control plane, which ")).with([runs]),
        (Some(rest), None) => {
            Line::new(format!("DONE{conditions}: ")).with([versions_of_whole_cluster(report, rest)])
        }
        (None, None) => Line::new(format!("DONE{conditions}: the control plane already ")).with([runs]),
    };
    line.with(leaving_node_clauses(report))
        .with_ending(&caveats_when_done(report))
}

fn unfinished_line(head: String, report: &Judgement, pools: &Pools<'_>) -> Line {
    Line::new(head)
        .with(not_running_clauses(report, pools))
        .with(
            report
                .rest
                .iter()
                .flat_map(|rest| not_at_goal_clauses(rest, pools)),
        )
        .with(unread_version_clauses(report))
        .with(out_of_policy_today_clause(report, pools))
        .with(cordoned_clause(report))
        .with(leaving_node_clauses(report))
}

/// Whether the target is refused because the kube-apiservers run it already.
pub(super) fn is_refused_as_reached(report: &Judgement) -> bool {
    report
        .target
        .as_ref()
        .is_some_and(|it| it.kind == TargetKind::Refused)
        && report.rest.as_ref().is_some_and(|rest| rest.has_arrived)
}

/// The phrase "the control plane already runs 1.36". It names only kube-apiserver while a controller manager or the
/// scheduler is older.
pub(super) fn target_already_runs_phrase(report: &Judgement) -> String {
    let rest = report.rest.as_ref();
    let who = if rest.is_some_and(|rest| rest.left.keys().any(|lag| lag.component.is_manager())) {
        Component::KubeApiserver.name()
    } else {
        "the control plane"
    };
    let already = if rest.is_some_and(|rest| rest.is_rollback) {
        ""
    } else {
        "already "
    };
    format!("{who} {already}{}", control_plane_version_phrase(report))
}

/// The line for the command that began an upgrade or a rollback, typed again after the kube-apiservers have arrived.
fn half_finished_line(head: &str, report: &Judgement, pools: &Pools<'_>) -> Line {
    let head = format!("{head}: {}, but ", target_already_runs_phrase(report));
    unfinished_line(head, report, pools).with_ending(". To go on: --allow-reached")
}

/// The line NOT DONE of `--verify`. If nothing is left and everything runs, it names the finding or the risk that
/// fails the gate.
fn not_done_line(report: &Judgement, pools: &Pools<'_>) -> Line {
    let is_explained = report.outcome == Outcome::Unfinished || !report.objections_about_health().is_empty();
    let cause = report
        .gate_causes()
        .filter(|_| !is_explained)
        .find_map(|cause| match cause {
            GateCause::Finding(finding) => Some(title(&finding.evidence).into()),
            GateCause::AllLeaving => Some(super::gate_causes::ALL_LEAVING.to_owned().into()),
            GateCause::Risk(own) => Some(risk::headline_clause(own)),
            _ => None,
        });
    let head = answer_for_goal("NOT DONE", report) + ": ";
    match cause {
        Some(cause) => Line::new(head).with([cause]).with(leaving_node_clauses(report)),
        None => unfinished_line(head, report, pools),
    }
}

fn unconfirmed_line(head: &str, report: &Judgement, pools: &Pools<'_>) -> Line {
    let arrived = report.rest.as_ref().filter(|rest| rest.has_arrived);
    Line::new(format!("{head}: "))
        .with(not_running_clauses(report, pools))
        .with(arrived.map(|_| format!("the control plane {}", control_plane_version_phrase(report))))
        .with(nodes_below_goal(report))
        .with(unread_version_clauses(report))
        .with(out_of_policy_today_clause(report, pools))
        .with(leaving_node_clauses(report))
}

/// The clauses about the unread versions that make it unknown what is left.
fn unread_version_clauses(report: &Judgement) -> Vec<String> {
    let rest = report.rest.as_ref();
    let gap = if report.verdict == Verdict::Unknown && !rest.is_some_and(|rest| rest.has_arrived) {
        Some(why_verdict_is_unknown(report))
    } else {
        let gap = report.not_assessed.iter().find(|gap| gap.hides_versions());
        gap.map(|gap| unknown_reason_for_gap(gap, report))
    };
    gap.into_iter()
        .chain(rest.and_then(|rest| unknown_patch(report, rest)))
        .collect()
}

/// The clauses for components that do not run, and for NotReady nodes.
fn not_running_clauses(report: &Judgement, pools: &Pools<'_>) -> Vec<Clause> {
    objections::objection_clauses(report.objections_about_health(), report, pools)
}

fn cordoned_clause(report: &Judgement) -> Option<Clause> {
    nodes_in_state(report.cordoned_hosts.iter(), "cordoned")
}

fn leaving_node_clauses(report: &Judgement) -> impl Iterator<Item = Clause> {
    let is_left = |node: &&String| report.rest.as_ref().is_some_and(|rest| rest.is_left(node));
    let (left, others): (Vec<_>, Vec<_>) = report.leaving.iter().partition(is_left);
    nodes_in_state(left.into_iter(), LEFT_AND_LEAVING)
        .into_iter()
        .chain(nodes_in_state(others.into_iter(), "leaving"))
}
