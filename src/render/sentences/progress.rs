//! The first line once the control plane has met its goal, and that of `--verify`: whether it is done, or what is left.

use super::caveats::{self, nodes_in_state_clause};
use super::cluster::minor_range_text;
use super::finding::title;
use super::headline::{
    exclusions_and_assumptions_phrase, headline_for_today, out_of_policy_today_clause,
    why_gap_leaves_verdict_unknown, why_verdict_is_unknown,
};
use super::health::LEFT_AND_LEAVING;
use super::line::{Headline, HeadlineClause};
use super::pools::PoolsOfNodes;
use super::preflight::exclude_flags;
use super::rest::{
    clauses_for_components_not_at_target, n_of_all_nodes_phrase, nodes_below_target_phrase,
    note_on_nodes_not_included_in_upgrade, note_on_unconfirmed_vendor_build, release_range_text,
    unknown_patch_version_note,
};
use super::risk;
use crate::inventory::component::Component;
use crate::plan::rest::TargetProgress;
use crate::report::{
    Caveat, GateFailureCause, Judgement, TargetKind, UpgradeOutcome, Verdict, VerifyAnswer, WayOn,
};

/// The first line that says whether an upgrade is done, or what is left. `None` if the target is still ahead, or the
/// report is only about today.
pub(super) fn upgrade_progress_headline(report: &Judgement, pools: &PoolsOfNodes<'_>) -> Option<Headline> {
    match report.verify_answer() {
        Some(VerifyAnswer::Done) => return Some(headline_for_finished_upgrade(report, pools)),
        Some(VerifyAnswer::NotDone) => {
            let line = headline_for_failed_verification(report, pools);
            return Some(match &report.way_past_nodes {
                Some(WayOn::Exclude(nodes)) => {
                    let them = if nodes.len() == 1 { "it" } else { "them" };
                    line.with_ending(&format!(". To go on without {them}: {}", exclude_flags(nodes)))
                }
                _ => line,
            });
        }
        Some(VerifyAnswer::Unknown) => {
            return Some(headline_for_unknown_progress(
                &headline_opening_words("UNKNOWN", report),
                report,
                pools,
            ));
        }
        None => {}
    }
    let rest = report.rest.as_ref();
    let is_unfinished = report.outcome == UpgradeOutcome::Unfinished;
    if report.reached().is_some() && report.in_policy != Some(true) {
        let line = headline_for_today(report, pools);
        return Some(match rest.filter(|_| is_unfinished) {
            Some(rest) => {
                let change = if rest.is_rollback { "rollback" } else { "upgrade" };
                let lead = format!("the {change} to {} is not finished", rest.goal);
                let mut clauses = clauses_for_components_not_at_target(rest, pools).into_iter();
                line.with_clauses(clauses.next().map(|first| first.prefixed_with_statement(&lead)))
                    .with_clauses(clauses)
            }
            None => line
                .with_clauses([format!(
                    "the control plane {}",
                    control_plane_version_phrase(report)
                )])
                .with_clauses(note_on_nodes_not_included_in_upgrade(report)),
        });
    }
    if report.is_version_change_complete() {
        return Some(headline_for_finished_upgrade(report, pools));
    }
    let is_here = |rest: &&TargetProgress| {
        rest.has_arrived || rest.unknown.contains(&Component::KubeApiserver) && report.path.is_empty()
    };
    let rest = rest
        .filter(is_here)
        .filter(|_| report.verdict != Verdict::Blocked)?;
    let head = headline_opening_words(&report.verdict.name().to_uppercase(), report);
    Some(match report.outcome {
        UpgradeOutcome::Unfinished if is_target_refused_as_already_running(report) => {
            headline_suggesting_allow_reached(&head, report, pools)
        }
        UpgradeOutcome::Unfinished if rest.has_arrived => {
            headline_for_unfinished_upgrade(format!("{head}, which is not finished: "), report, pools)
        }
        UpgradeOutcome::Done => {
            let state = match note_on_nodes_not_included_in_upgrade(report) {
                Some(_) => format!(
                    "the control plane already {}",
                    control_plane_version_phrase(report)
                ),
                None if report.verdict == Verdict::Ready => {
                    format!(
                        "nothing is left, {}",
                        control_plane_and_node_versions_phrase(report, rest)
                    )
                }
                None => format!(
                    "not an upgrade, {}",
                    control_plane_and_node_versions_phrase(report, rest)
                ),
            };
            let line = Headline::new(format!("{head}: "))
                .with_clauses(unhealthy_component_and_node_clauses(report, pools))
                .with_clauses([state]);
            line.with_clauses(out_of_policy_today_clause(report, pools))
                .with_clauses(cordoned_hosts_clause(report))
                .with_clauses(clauses_for_nodes_being_removed(report))
                .with_ending(&caveats_for_finished_upgrade(report))
        }
        _ => headline_for_unknown_progress(&head, report, pools),
    })
}

/// The opening words of a report's first line, with the target, exclusions and assumptions: "READY for a rollback to 1.35
/// without node/a".
fn headline_opening_words(verdict_word: &str, report: &Judgement) -> String {
    let goal = match (&report.rest, &report.target) {
        (Some(rest), _) if rest.is_rollback => format!("a rollback to {}", rest.goal),
        (Some(rest), _) => rest.goal.to_string(),
        (None, Some(target)) => target.text.clone(),
        (None, None) => report.reached().unwrap_or_default().to_owned(),
    };
    format!(
        "{verdict_word} for {goal}{}",
        exclusions_and_assumptions_phrase(report, "")
    )
}

/// What the control plane really runs: "runs 1.35.5", "is back at 1.34".
fn control_plane_version_phrase(report: &Judgement) -> String {
    let minors =
        minor_range_text(report.control_plane.oldest, report.control_plane.newest).unwrap_or_default();
    match &report.rest {
        Some(rest) if rest.is_rollback => format!("is back at {}", release_range_text(&rest.apiservers)),
        Some(rest) if rest.goal.release.has_patch() => {
            format!("runs {}", release_range_text(&rest.apiservers))
        }
        _ => format!("runs {minors}"),
    }
}

/// What the whole cluster runs: "the control plane and all 3 nodes run 1.36".
fn control_plane_and_node_versions_phrase(report: &Judgement, progress: &TargetProgress) -> String {
    let all = report.summary().judged;
    if all == 0 {
        return format!("the control plane {}", control_plane_version_phrase(report));
    }
    let (nodes, versions) = (
        n_of_all_nodes_phrase(all, report),
        release_range_text(&progress.kubelets),
    );
    if progress.kubelets == progress.apiservers && !progress.is_rollback {
        return format!("the control plane and {nodes} run {versions}");
    }
    let run = if all == 1 { "runs" } else { "run" };
    format!(
        "the control plane {}, and {nodes} {run} {versions}",
        control_plane_version_phrase(report)
    )
}

/// The caveats that end the first line of a finished upgrade: a vendor build that some components do not show, an older
/// cloud-controller-manager, and nodes that the upgrade did not include.
fn caveats_for_finished_upgrade(report: &Judgement) -> String {
    let rest = report.rest.as_ref();
    let manager = rest.and_then(|it| it.older_cloud_manager);
    let parts = (rest.and_then(note_on_unconfirmed_vendor_build).into_iter())
        .chain(manager.map(|minor| format!("{} runs {minor}", Component::CloudControllerManager)))
        .chain(note_on_nodes_not_included_in_upgrade(report));
    parts.flat_map(|part| ["; ".to_owned(), part]).collect()
}

/// Whether a finished upgrade needs no remark: its first line has no caveat, no component is down, and no node is cordoned
/// or being removed.
pub(in crate::render) fn finished_upgrade_has_no_caveats(report: &Judgement) -> bool {
    caveats_for_finished_upgrade(report).is_empty()
        && report.caveats_about_health().is_empty()
        && report.cordoned_hosts.is_empty()
        && report.leaving.is_empty()
}

fn headline_for_finished_upgrade(report: &Judgement, pools: &PoolsOfNodes<'_>) -> Headline {
    let (conditions, runs) = (
        exclusions_and_assumptions_phrase(report, ""),
        control_plane_version_phrase(report),
    );
    // `--verify` has passed, so the cordons leave room for the pods, and take nothing from its answer.
    let is_verified = report.verify_answer().is_some();
    let mut buts = report.caveats_to_answer();
    buts.retain(|it| !(is_verified && matches!(it, Caveat::Cordoned(_))));
    let buts = caveats::clauses_for_problems_besides_verdict(buts, report, pools);
    let line = match (&report.rest, note_on_nodes_not_included_in_upgrade(report)) {
        _ if !buts.is_empty() => {
            Headline::starting_with_verdict_then_but(&format!("DONE{conditions} by version"))
                .with_clauses(buts)
                .with_ending(&format!("; the control plane {runs}"))
        }
        (_, Some(_)) => {
            Headline::new(format!("DONE{conditions} for the control plane, which ")).with_clauses([runs])
        }
        (Some(rest), None) => Headline::new(format!("DONE{conditions}: "))
            .with_clauses([control_plane_and_node_versions_phrase(report, rest)]),
        (None, None) => {
            Headline::new(format!("DONE{conditions}: the control plane already ")).with_clauses([runs])
        }
    };
    line.with_clauses(clauses_for_nodes_being_removed(report))
        .with_ending(&caveats_for_finished_upgrade(report))
        .with_postscript(cordoned_hosts_clause(report).filter(|_| is_verified))
}

fn headline_for_unfinished_upgrade(
    opening_words: String,
    report: &Judgement,
    pools: &PoolsOfNodes<'_>,
) -> Headline {
    Headline::new(opening_words)
        .with_clauses(unhealthy_component_and_node_clauses(report, pools))
        .with_clauses(
            report
                .rest
                .iter()
                .flat_map(|rest| clauses_for_components_not_at_target(rest, pools)),
        )
        .with_clauses(unread_version_clauses(report))
        .with_clauses(out_of_policy_today_clause(report, pools))
        .with_clauses(cordoned_hosts_clause(report))
        .with_clauses(clauses_for_nodes_being_removed(report))
}

/// Whether `--target` is refused because the kube-apiservers already run that version.
pub(super) fn is_target_refused_as_already_running(report: &Judgement) -> bool {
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

/// The first line for a user who repeats the command that began an upgrade or a rollback, when the kube-apiservers run the
/// target but other components do not. It suggests `--allow-reached`.
fn headline_suggesting_allow_reached(
    opening_words: &str,
    report: &Judgement,
    pools: &PoolsOfNodes<'_>,
) -> Headline {
    let head = format!("{opening_words}: {}, but ", target_already_runs_phrase(report));
    headline_for_unfinished_upgrade(head, report, pools).with_ending(". To go on: --allow-reached")
}

/// The first line of a report when `--verify` answers NOT DONE. If everything is upgraded and running, it names the
/// finding or the risk that fails the check.
fn headline_for_failed_verification(report: &Judgement, pools: &PoolsOfNodes<'_>) -> Headline {
    let is_explained =
        report.outcome == UpgradeOutcome::Unfinished || !report.caveats_about_health().is_empty();
    let cause = report
        .gate_failure_causes()
        .filter(|_| !is_explained)
        .find_map(|cause| match cause {
            GateFailureCause::Finding(finding) => Some(title(&finding.evidence).into()),
            GateFailureCause::AllLeaving => Some(super::gate_causes::ALL_LEAVING.to_owned().into()),
            GateFailureCause::Risk(own) => Some(risk::headline_clause(own)),
            _ => None,
        });
    let head = headline_opening_words("NOT DONE", report) + ": ";
    match cause {
        Some(cause) => Headline::new(head)
            .with_clauses([cause])
            .with_clauses(clauses_for_nodes_being_removed(report)),
        None => headline_for_unfinished_upgrade(head, report, pools),
    }
}

fn headline_for_unknown_progress(
    opening_words: &str,
    report: &Judgement,
    pools: &PoolsOfNodes<'_>,
) -> Headline {
    let arrived = report.rest.as_ref().filter(|rest| rest.has_arrived);
    Headline::new(format!("{opening_words}: "))
        .with_clauses(unhealthy_component_and_node_clauses(report, pools))
        .with_clauses(arrived.map(|_| format!("the control plane {}", control_plane_version_phrase(report))))
        .with_clauses(nodes_below_target_phrase(report))
        .with_clauses(unread_version_clauses(report))
        .with_clauses(out_of_policy_today_clause(report, pools))
        .with_clauses(clauses_for_nodes_being_removed(report))
}

/// The parts of a report's first line that say which versions could not be read, so that the progress of the upgrade is
/// unknown.
fn unread_version_clauses(report: &Judgement) -> Vec<String> {
    let rest = report.rest.as_ref();
    let gap = if report.verdict == Verdict::Unknown && !rest.is_some_and(|rest| rest.has_arrived) {
        Some(why_verdict_is_unknown(report))
    } else {
        let gap = report
            .not_assessed
            .iter()
            .find(|gap| gap.is_required_and_hides_versions());
        gap.map(|gap| why_gap_leaves_verdict_unknown(gap, report))
    };
    gap.into_iter()
        .chain(rest.and_then(|rest| unknown_patch_version_note(report, rest)))
        .collect()
}

/// The clauses for components that do not run, and for NotReady nodes.
fn unhealthy_component_and_node_clauses(report: &Judgement, pools: &PoolsOfNodes<'_>) -> Vec<HeadlineClause> {
    caveats::clauses_for_problems_besides_verdict(report.caveats_about_health(), report, pools)
}

fn cordoned_hosts_clause(report: &Judgement) -> Option<HeadlineClause> {
    nodes_in_state_clause(report.cordoned_hosts.iter(), "cordoned")
}

fn clauses_for_nodes_being_removed(report: &Judgement) -> impl Iterator<Item = HeadlineClause> {
    let is_left = |node: &&String| {
        report
            .rest
            .as_ref()
            .is_some_and(|rest| rest.has_work_left_on_node(node))
    };
    let (left, others): (Vec<_>, Vec<_>) = report.leaving.iter().partition(is_left);
    nodes_in_state_clause(left.into_iter(), LEFT_AND_LEAVING)
        .into_iter()
        .chain(nodes_in_state_clause(others.into_iter(), "leaving"))
}
