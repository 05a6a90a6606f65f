//! Why the gate fails.

use super::finding::title;
use super::gap::gap_texts_for_report;
use super::line::{Headline, NamedInHeadline};
use super::numbers::n_more_phrase;
use super::pools::PoolsOfNodes;
use super::rest::{clauses_for_components_not_at_target, unknown_patch_version_note};
use super::risk;
use super::waivers::expired_waiver_sentences;
use crate::plan::steps::Reason;
use crate::report::{GateFailureCause, Judgement, Severity, Verdict};
use crate::risks::Evidence;

/// How many reasons for a failed check are listed. There may be thousands, because each node whose kubelet and kube-proxy
/// are too far apart has its own finding.
const MOST_CAUSES: usize = 5;

const FAILS: &str = "Gate fails: ";

pub(super) const ALL_LEAVING: &str = "every node of the upgrade is leaving, and no replacement has joined";

/// One reason why the check fails a pipeline, as "key: description".
pub(in crate::render) fn describe_cause(cause: GateFailureCause<'_>, report: &Judgement) -> String {
    let seen = match cause {
        GateFailureCause::Finding(finding) => title(&finding.evidence),
        GateFailureCause::Gap(gap) => gap_texts_for_report(gap, report).reason,
        GateFailureCause::Risk(risk) => risk::title(risk),
        GateFailureCause::Left(rest) => Headline::new(String::new())
            .with_clauses(clauses_for_components_not_at_target(
                rest,
                &PoolsOfNodes::new(&report.nodes),
            ))
            .unshortened_text(),
        GateFailureCause::StepFirst(step) => {
            // That reason names a step by its number, which an older runbook may not share.
            let why = (!matches!(step.reason, Reason::MakesWay { .. }))
                .then(|| super::plan::step_reason_text(&step.reason));
            let what = super::preflight::what_must_come_first(report, step);
            format!(
                "upgrade {what} first{}",
                why.map_or_default(|it| format!("; {it}"))
            )
        }
        GateFailureCause::Refused(old) => super::preflight::refusal_text(old),
        GateFailureCause::AllLeaving => ALL_LEAVING.to_owned(),
        GateFailureCause::Drains(unchecked) => risk::what_was_not_checked_and_why(unchecked),
        GateFailureCause::UnknownPatch(rest) => unknown_patch_version_note(report, rest).unwrap_or_default(),
    };
    format!("{}: {seen}", cause.finding_or_risk_key())
}

/// A line "Gate fails: …" for each reason why the check fails a pipeline. Empty if it passes.
pub(in crate::render) fn gate_failure_lines(report: &Judgement) -> Vec<String> {
    prefix_each_with_gate_fails(all_gate_failure_reasons(report))
}

fn all_gate_failure_reasons(report: &Judgement) -> Vec<String> {
    gate_failure_reasons(report, report.gate_failure_causes(), |cause| {
        describe_cause(cause, report)
    })
}

/// The lines "Gate fails: …" for the reasons that the verdict does not already imply by saying BLOCKED, UNKNOWN, OUT OF
/// POLICY or NOT DONE.
pub(in crate::render) fn failure_lines_not_implied_by_verdict(report: &Judgement) -> Vec<String> {
    prefix_each_with_gate_fails(failure_reasons_not_implied_by_verdict(report))
}

fn failure_reasons_not_implied_by_verdict(report: &Judgement) -> Vec<String> {
    gate_failure_reasons(report, causes_not_implied_by_verdict(report), |cause| {
        describe_cause(cause, report)
    })
}

/// Appends "; Gate fails: …" to `verdict_line`, with the reasons for a failed check that the verdict does not already
/// imply.
pub(in crate::render) fn append_gate_failure_reasons(report: &Judgement, verdict_line: String) -> String {
    let reasons = failure_reasons_not_implied_by_verdict(report)
        .into_iter()
        .map(GateClause::GateFails);
    join_with_one_gate_fails_prefix([GateClause::Plain(verdict_line)].into_iter().chain(reasons), "; ")
}

/// The lines "Gate fails: …" to show below a first line that names `named`.
/// Reasons that the verdict implies are left out, and a risk that this line already describes is given only by its key.
pub(in crate::render) fn gate_failure_lines_below_headline(
    report: &Judgement,
    named: &NamedInHeadline,
) -> Vec<String> {
    prefix_each_with_gate_fails(gate_failure_reasons(
        report,
        causes_not_implied_by_verdict(report),
        |cause| match cause {
            // The line has the NotReady nodes in its own words.
            GateFailureCause::Risk(own)
                if named.has_risk(own)
                    || matches!(own.evidence, Evidence::NotReady(_)) && named.has_not_ready_nodes =>
            {
                own.key().to_owned()
            }
            _ => describe_cause(cause, report),
        },
    ))
}

pub(in crate::render) fn causes_not_implied_by_verdict(
    report: &Judgement,
) -> impl Iterator<Item = GateFailureCause<'_>> {
    report.gate_failure_causes().filter(|cause| match cause {
        GateFailureCause::Finding(finding) if report.target.is_some() => {
            finding.severity != Severity::Blocker
        }
        GateFailureCause::Finding(_) => report.in_policy != Some(false),
        GateFailureCause::Gap(_) => {
            report.verdict != Verdict::Unknown || report.target.is_none() && report.in_policy.is_some()
        }
        GateFailureCause::Risk(_)
        | GateFailureCause::StepFirst(..)
        | GateFailureCause::Refused(_)
        | GateFailureCause::Drains(_) => true,
        GateFailureCause::Left(_) | GateFailureCause::AllLeaving | GateFailureCause::UnknownPatch(_) => false,
    })
}

/// The verdict and the reasons why the check fails a pipeline, in one line, for a caller that shows no report.
#[cfg(feature = "server")]
pub(crate) fn verdict_with_gate_failure_reasons(report: &Judgement) -> String {
    let reasons = all_gate_failure_reasons(report)
        .into_iter()
        .map(|reason| GateClause::GateFails(report.masker.mask(&reason)));
    join_with_one_gate_fails_prefix(
        [GateClause::Plain(super::verdict_line(report))]
            .into_iter()
            .chain(reasons),
        " · ",
    )
}

/// A part of the line that says whether the check passes or fails a pipeline, and why.
pub(super) enum GateClause {
    /// Text that is shown without the prefix "Gate fails".
    Plain(String),
    /// A reason why the gate fails, without the words "Gate fails".
    GateFails(String),
}

/// Joins the clauses, with "Gate fails" before the first reason only.
pub(super) fn join_with_one_gate_fails_prefix(
    clauses: impl IntoIterator<Item = GateClause>,
    separator: &str,
) -> String {
    let mut prefix = FAILS;
    let parts = clauses.into_iter().map(|clause| match clause {
        GateClause::Plain(text) => text,
        GateClause::GateFails(reason) => format!("{}{reason}", std::mem::take(&mut prefix)),
    });
    Vec::from_iter(parts).join(separator)
}

/// Each reason as a line that begins with "Gate fails".
fn prefix_each_with_gate_fails(reasons: Vec<String>) -> Vec<String> {
    reasons
        .into_iter()
        .map(|reason| format!("{FAILS}{reason}"))
        .collect()
}

/// The reasons why the check fails a pipeline: the first few `causes` as `format_cause` writes them, the number of the
/// others, and the waivers that have expired.
fn gate_failure_reasons<'a>(
    report: &Judgement,
    mut causes: impl Iterator<Item = GateFailureCause<'a>>,
    format_cause: impl Fn(GateFailureCause<'a>) -> String,
) -> Vec<String> {
    let mut lines: Vec<String> = causes.by_ref().take(MOST_CAUSES).map(format_cause).collect();
    let rest = causes.count();
    lines.extend((rest > 0).then(|| n_more_phrase(rest, "cause")));
    lines.extend(expired_waiver_sentences(report, report.gate_failure_causes()));
    lines
}
