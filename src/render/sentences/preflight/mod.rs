//! The answer of `--preflight` in words. `go` has what GO leaves open, and `stop` what to do about each cause of STOP.

mod go;
mod names;
mod stop;

pub(in crate::render) use go::notes_for_passed_preflight;
pub(super) use stop::exclude_flags;
pub(in crate::render) use stop::{DO_NOT_START, StopLine, advice_for_failed_preflight, lines_for_stops};

use super::caveats::control_plane_risk_clause;
use super::finding::title;
use super::headline::{
    clauses_explaining_blocked_verdict, exclusions_and_assumptions_phrase, missing_data_named_in_headline,
    out_of_policy_today_clause, what_step_upgrades, why_gap_leaves_verdict_unknown,
};
use super::line::{Headline, HeadlineClause};
use super::numbers::{count_with_noun, join_with_and, names};
use super::pools::PoolsOfNodes;
use super::risk;
use crate::plan::refusal::Refusal;
use crate::plan::steps::{Step, StepKind};
use crate::report::{FindingRow, Judgement, PreflightAnswer, Severity, Stop, StopCause, WayOn};
use crate::risks::{Evidence, Risk, WaiverCase};

/// How many risks with one key the first line of STOP names.
const NAMED_RISKS: usize = 2;

/// The first line of `--preflight`: "GO for 1.37: …" or "STOP for 1.37: …". `None` without that flag.
pub(super) fn preflight_line(report: &Judgement, pools: &PoolsOfNodes<'_>) -> Option<Headline> {
    let answer = report.preflight_answer()?;
    let word = answer.word();
    let clauses = match answer {
        PreflightAnswer::Go => go::clauses_for_passed_preflight(report, pools),
        PreflightAnswer::Stop => {
            let short = names::ShortNodeNames::of(report);
            let clauses = clauses_for_failed_preflight(report, pools).into_iter();
            clauses
                .map(|it| it.map_texts(|text| short.shorten(text)))
                .collect()
        }
    };
    let target = report.target.as_ref().map(|target| target.text.as_str());
    let target = target.or(report.reached()).unwrap_or_default();
    Some(
        Headline::new(format!(
            "{word} for {target}{}: ",
            exclusions_and_assumptions_phrase(report, "")
        ))
        .with_clauses(clauses),
    )
}

fn clauses_for_failed_preflight(report: &Judgement, pools: &PoolsOfNodes<'_>) -> Vec<HeadlineClause> {
    let stops = report.stops();
    let has_steps = (stops.iter()).any(|it| matches!(it.cause, StopCause::EarlierSteps { .. }));
    let (mut clauses, mut has_findings, mut has_gap) = (Vec::new(), false, false);
    for stop in &stops {
        match &stop.cause {
            StopCause::Risks(risks) => clauses.extend(risks.iter().take(NAMED_RISKS).map(|own| {
                if own.is_control_plane_down() {
                    control_plane_risk_clause(own)
                } else {
                    risk::headline_clause(own)
                }
            })),
            StopCause::Refused(own) => clauses.push(refusal_text(own).into()),
            StopCause::EarlierSteps { steps, .. } => {
                clauses.push(clause_for_earlier_steps(stop, steps, pools));
            }
            StopCause::SkippedMinor(first) => {
                clauses.push(format!("{first} must come first, and may not be skipped").into());
            }
            StopCause::Findings(own) if has_steps => clauses.push(title(&own[0].evidence).into()),
            // The clauses for the first rule speak for all.
            StopCause::Findings(_) if has_findings => {}
            StopCause::Findings(own) => {
                has_findings = true;
                clauses.extend(clauses_for_findings(own[0], report, pools));
            }
            StopCause::MissingData(_) | StopCause::RefusedTarget(_) if has_gap => {}
            StopCause::MissingData(gaps) => {
                let main = missing_data_named_in_headline(report).unwrap_or(gaps[0]);
                clauses.push(why_gap_leaves_verdict_unknown(main, report).into());
            }
            StopCause::RefusedTarget(gap) => {
                has_gap = true;
                let main = missing_data_named_in_headline(report).unwrap_or(gap);
                clauses.push(why_gap_leaves_verdict_unknown(main, report).into());
            }
            StopCause::UncheckedDrains(own) => clauses.push(risk::what_was_not_checked_and_why(own).into()),
        }
    }
    clauses
}

fn clauses_for_findings(
    first: &FindingRow,
    report: &Judgement,
    pools: &PoolsOfNodes<'_>,
) -> Vec<HeadlineClause> {
    if first.severity == Severity::Blocker && report.target.is_some() {
        clauses_explaining_blocked_verdict(report, pools)
    } else {
        vec![out_of_policy_today_clause(report, pools).unwrap_or_else(|| title(&first.evidence).into())]
    }
}

fn clause_for_earlier_steps(stop: &Stop<'_>, steps: &[&Step], pools: &PoolsOfNodes<'_>) -> HeadlineClause {
    let with = |nodes: String| match stop.way_on {
        Some(WayOn::Wait) => format!("wait for the deletion of {nodes}"),
        _ => format!(
            "upgrade {} first",
            nodes_and_components(nodes, stop, steps, pools)
        ),
    };
    let named = match stop.nodes[..] {
        [node] => format!("node {node}"),
        _ => pools.phrase_for_nodes(&stop.nodes),
    };
    HeadlineClause::with_short_form(with(named), with(count_with_noun(stop.nodes.len(), "node")))
}

/// All that these earlier steps upgrade: the `nodes` of the cause if it has any, and the components.
fn nodes_and_components(nodes: String, stop: &Stop<'_>, steps: &[&Step], pools: &PoolsOfNodes<'_>) -> String {
    let others = steps.iter().filter(|it| it.kind != StepKind::Kubelets);
    let mut parts: Vec<String> = others.map(|it| what_step_upgrades(it, pools)).collect();
    crate::lists::sort_distinct(&mut parts);
    match (stop.nodes.is_empty(), parts.is_empty()) {
        (true, _) => join_with_and(&parts),
        (false, true) => nodes,
        (false, false) => format!("{nodes}, and {}", join_with_and(&parts)),
    }
}

/// The nodes or the component for which `--preflight` stops at this step.
pub(super) fn what_must_come_first(report: &Judgement, step: &Step) -> String {
    let (pools, open) = (
        PoolsOfNodes::new(&report.nodes),
        report.nodes_without_excuse(step),
    );
    if step.kind == StepKind::Kubelets && !open.is_empty() {
        pools.phrase_for_nodes(&open)
    } else {
        what_step_upgrades(step, &pools)
    }
}

/// Why kubeadm refuses the upgrade.
pub(super) fn refusal_text(refusal: &Refusal) -> String {
    let (oldest, nodes) = (refusal.oldest_accepted, Vec::from_iter(refusal.names()));
    let why = match refusal.nodes.iter().filter(|it| it.is_unparsable).count() {
        0 => format!("a kubelet is older than {oldest}"),
        all if all == nodes.len() => "it cannot parse a kubelet version".to_owned(),
        _ => format!("a kubelet version is older than {oldest} or cannot be parsed"),
    };
    format!("kubeadm refuses it while {why}: {}", names(&nodes, 3))
}

/// The sentence that says how to accept a risk with a waiver, for a broken control plane that only the upgrade can repair.
fn advice_to_waive_unhealthy_control_plane(key: &str) -> String {
    format!(
        "If only the upgrade can repair it, accept {key} with a waiver, and add --accept FILE to the preflight check."
    )
}

/// The note below a risk in a runbook: that the preflight check stops for this risk and how to accept it, or what a waiver
/// leaves to do. `step` is the one in which the risk stands.
pub(in crate::render) fn note_on_risk_and_preflight_check(
    found_risk: &Risk,
    report: &Judgement,
    step: Option<usize>,
) -> Option<String> {
    if found_risk.is_accepted()
        && matches!(found_risk.evidence, Evidence::KubeadmEtcd { patch, .. } if patch.sets_tag())
    {
        return Some(
            "The waiver adds no flag to the commands below, and sets no tag. Apply your remedy yourself."
                .to_owned(),
        );
    }
    let waiver = match WayOn::of_stopping_risk(found_risk) {
        Some(WayOn::Waiver) => format!(" {}", advice_to_waive_unhealthy_control_plane(found_risk.key())),
        Some(WayOn::PrintedWaiver(WaiverCase::ImageById)) => " For a class that is not affected, use the waiver that STOP prints.".to_owned(),
        Some(WayOn::PrintedWaiver(_)) => {
            " A remedy that the cluster does not show needs the waiver that STOP prints. First save that in a file, and \
             print the runbook again with --accept FILE. Then apply the remedy in that copy, because a new runbook does \
             not keep your edits."
                .to_owned()
        }
        _ => String::new(),
    };
    (report.stops_check_in_runbook(found_risk, step))
        .then(|| format!("The preflight check stops for this risk.{waiver}"))
}
