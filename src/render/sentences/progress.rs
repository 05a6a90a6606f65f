//! The first line once the control plane has met its goal, and that of `--verify`: whether it is done, or what is left.

use super::cluster::span;
use super::finding::title;
use super::headline::{conditions, for_today, out_today, unknown, unknown_because};
use super::health::LEFT_AND_LEAVING;
use super::line::{Clause, Line};
use super::objections::{self, in_state};
use super::pools::Pools;
use super::rest::{left, nodes_below_goal, outside_goal, range, share, unknown_patch, unseen_build};
use super::risk;
use crate::inventory::component::Component;
use crate::plan::rest::Rest;
use crate::report::{GateCause, Judgement, Outcome, TargetKind, Verdict, Verified};

/// `None` if the line is that of a target that is still ahead, or of today.
pub(super) fn line(report: &Judgement, pools: &Pools<'_>) -> Option<Line> {
    match report.verified() {
        Some(Verified::Done) => return Some(done(report, pools)),
        Some(Verified::NotDone) => return Some(not_done(report, pools)),
        Some(Verified::Unknown) => return Some(unconfirmed(&head("UNKNOWN", report), report, pools)),
        None => {}
    }
    let rest = report.rest.as_ref();
    let is_unfinished = report.outcome == Outcome::Unfinished;
    if report.reached().is_some() && report.in_policy != Some(true) {
        let line = for_today(report, pools);
        return Some(match rest.filter(|_| is_unfinished) {
            Some(rest) => {
                let change = if rest.is_rollback { "rollback" } else { "upgrade" };
                let lead = format!("the {change} to {} is not finished", rest.goal);
                let mut left = left(rest, pools).into_iter();
                line.with(left.next().map(|first| first.after(&lead))).with(left)
            }
            None => line
                .with([format!("the control plane {}", runs(report))])
                .with(outside_goal(report)),
        });
    }
    if report.is_done() {
        return Some(done(report, pools));
    }
    let is_here = |rest: &&Rest| {
        rest.has_arrived || rest.unknown.contains(&Component::KubeApiserver) && report.path.is_empty()
    };
    let rest = rest
        .filter(is_here)
        .filter(|_| report.verdict != Verdict::Blocked)?;
    let head = head(&report.verdict.name().to_uppercase(), report);
    Some(match report.outcome {
        Outcome::Unfinished if is_refused_as_reached(report) => half_way(&head, report, pools),
        Outcome::Unfinished if rest.has_arrived => {
            unfinished(format!("{head}, which is not finished: "), report, pools)
        }
        Outcome::Done => {
            let state = match outside_goal(report) {
                Some(_) => format!("the control plane already {}", runs(report)),
                None if report.verdict == Verdict::Ready => {
                    format!("nothing is left, {}", all_run(report, rest))
                }
                None => format!("not an upgrade, {}", all_run(report, rest)),
            };
            let line = Line::new(format!("{head}: "))
                .with(not_running(report, pools))
                .with([state]);
            line.with(out_today(report, pools))
                .with(cordoned(report))
                .with(leaving(report))
                .ending(&left_out(report))
        }
        _ => unconfirmed(&head, report, pools),
    })
}

/// "READY for a rollback to 1.35 without node/a"
fn head(word: &str, report: &Judgement) -> String {
    let goal = match (&report.rest, &report.target) {
        (Some(rest), _) if rest.is_rollback => format!("a rollback to {}", rest.goal),
        (Some(rest), _) => rest.goal.to_string(),
        (None, Some(target)) => target.text.clone(),
        (None, None) => report.reached().unwrap_or_default().to_owned(),
    };
    format!("{word} for {goal}{}", conditions(report, ""))
}

/// What the control plane really runs: "runs 1.35.5", "is back at 1.34".
fn runs(report: &Judgement) -> String {
    let minors = span(report.control_plane.oldest, report.control_plane.newest).unwrap_or_default();
    match &report.rest {
        Some(rest) if rest.is_rollback => format!("is back at {}", range(&rest.apiservers)),
        Some(rest) if rest.goal.release.has_patch() => format!("runs {}", range(&rest.apiservers)),
        _ => format!("runs {minors}"),
    }
}

/// "the control plane and all 3 nodes run 1.36"
fn all_run(report: &Judgement, rest: &Rest) -> String {
    let all = report.summary().judged;
    let (nodes, versions) = (share(all, report), range(&rest.kubelets));
    if rest.kubelets == rest.apiservers && !rest.is_rollback {
        return format!("the control plane and {nodes} run {versions}");
    }
    let run = if all == 1 { "runs" } else { "run" };
    format!("the control plane {}, and {nodes} {run} {versions}", runs(report))
}

/// What no line may lose when nothing is left.
fn left_out(report: &Judgement) -> String {
    let rest = report.rest.as_ref();
    let manager = rest.and_then(|it| it.older_cloud_manager);
    let parts = (rest.and_then(unseen_build).into_iter())
        .chain(manager.map(|minor| format!("{} runs {minor}", Component::CloudControllerManager)))
        .chain(outside_goal(report));
    parts.flat_map(|part| ["; ".to_owned(), part]).collect()
}

/// If nothing is left: whether there is nothing else to say.
pub(in crate::render) fn is_plainly_done(report: &Judgement) -> bool {
    left_out(report).is_empty()
        && report.not_running().is_empty()
        && report.cordoned_hosts.is_empty()
        && report.leaving.is_empty()
}

fn done(report: &Judgement, pools: &Pools<'_>) -> Line {
    let (conditions, runs) = (conditions(report, ""), runs(report));
    let buts = objections::clauses(report.objections(), report, pools);
    let line = match (&report.rest, outside_goal(report)) {
        _ if !buts.is_empty() => Line::but(&format!("DONE{conditions} by version"))
            .with(buts)
            .ending(&format!("; the control plane {runs}")),
        (_, Some(_)) => Line::new(format!("DONE{conditions} for the control plane, which ")).with([runs]),
        (Some(rest), None) => Line::new(format!("DONE{conditions}: ")).with([all_run(report, rest)]),
        (None, None) => Line::new(format!("DONE{conditions}: the control plane already ")).with([runs]),
    };
    line.with(leaving(report)).ending(&left_out(report))
}

fn unfinished(head: String, report: &Judgement, pools: &Pools<'_>) -> Line {
    Line::new(head)
        .with(not_running(report, pools))
        .with(report.rest.iter().flat_map(|rest| left(rest, pools)))
        .with(unread(report))
        .with(out_today(report, pools))
        .with(cordoned(report))
        .with(leaving(report))
}

/// Whether the target is refused because the kube-apiservers run it already.
pub(super) fn is_refused_as_reached(report: &Judgement) -> bool {
    report
        .target
        .as_ref()
        .is_some_and(|it| it.kind == TargetKind::Refused)
        && report.rest.as_ref().is_some_and(|rest| rest.has_arrived)
}

/// "the control plane already runs 1.36", or only kube-apiserver while a manager is older.
pub(super) fn already_runs(report: &Judgement) -> String {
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
    format!("{who} {already}{}", runs(report))
}

/// The line for the command that began an upgrade or a rollback, typed again after the kube-apiservers have arrived.
fn half_way(head: &str, report: &Judgement, pools: &Pools<'_>) -> Line {
    let head = format!("{head}: {}, but ", already_runs(report));
    unfinished(head, report, pools).ending(". To go on: --allow-reached")
}

/// If nothing is left and all runs, the line names the finding or the risk that fails the gate.
fn not_done(report: &Judgement, pools: &Pools<'_>) -> Line {
    let is_explained = report.outcome == Outcome::Unfinished || !report.not_running().is_empty();
    let cause = report
        .gate_causes()
        .filter(|_| !is_explained)
        .find_map(|cause| match cause {
            GateCause::Finding(finding) => Some(title(&finding.evidence).into()),
            GateCause::AllLeaving => Some(super::gate_causes::ALL_LEAVING.to_owned().into()),
            GateCause::Risk(own) => Some(risk::clause(own)),
            _ => None,
        });
    let head = head("NOT DONE", report) + ": ";
    match cause {
        Some(cause) => Line::new(head).with([cause]).with(leaving(report)),
        None => unfinished(head, report, pools),
    }
}

fn unconfirmed(head: &str, report: &Judgement, pools: &Pools<'_>) -> Line {
    let arrived = report.rest.as_ref().filter(|rest| rest.has_arrived);
    Line::new(format!("{head}: "))
        .with(not_running(report, pools))
        .with(arrived.map(|_| format!("the control plane {}", runs(report))))
        .with(nodes_below_goal(report))
        .with(unread(report))
        .with(out_today(report, pools))
        .with(leaving(report))
}

/// What keeps the report from knowing what is left.
fn unread(report: &Judgement) -> Vec<String> {
    let rest = report.rest.as_ref();
    let gap = if report.verdict == Verdict::Unknown && !rest.is_some_and(|rest| rest.has_arrived) {
        Some(unknown(report))
    } else {
        let gap = report.not_assessed.iter().find(|gap| gap.hides_versions());
        gap.map(|gap| unknown_because(gap, report))
    };
    gap.into_iter()
        .chain(rest.and_then(|rest| unknown_patch(report, rest)))
        .collect()
}

/// The clauses for components that do not run, and for NotReady nodes.
fn not_running(report: &Judgement, pools: &Pools<'_>) -> Vec<Clause> {
    objections::clauses(report.not_running(), report, pools)
}

fn cordoned(report: &Judgement) -> Option<Clause> {
    in_state(report.cordoned_hosts.iter(), "cordoned")
}

fn leaving(report: &Judgement) -> impl Iterator<Item = Clause> {
    let is_left = |node: &&String| report.rest.as_ref().is_some_and(|rest| rest.is_left(node));
    let (left, others): (Vec<_>, Vec<_>) = report.leaving.iter().partition(is_left);
    in_state(left.into_iter(), LEFT_AND_LEAVING)
        .into_iter()
        .chain(in_state(others.into_iter(), "leaving"))
}
