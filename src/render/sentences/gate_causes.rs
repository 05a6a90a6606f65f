//! Why the gate fails.

use super::finding::title;
use super::gap::gap_texts_for_report;
use super::line::Line;
use super::numbers::more;
use super::pools::Pools;
use super::rest::{not_at_goal_clauses, unknown_patch};
use super::risk;
use super::waivers::expired_waiver_sentences;
use crate::report::{GateCause, Judgement, Severity, Verdict};

/// The most causes that are listed. The rule on pairs has a finding for each node, so there may be thousands of causes.
const MOST_CAUSES: usize = 5;

const FAILS: &str = "Gate fails: ";

pub(super) const ALL_LEAVING: &str = "every node of the upgrade is leaving, and no replacement has joined";

/// The key of a cause, and what was seen.
fn describe_cause(cause: GateCause<'_>, report: &Judgement) -> String {
    let seen = match cause {
        GateCause::Finding(finding) => title(&finding.evidence),
        GateCause::Gap(gap) => gap_texts_for_report(gap, report).reason,
        GateCause::Risk(risk) => risk::title(risk),
        GateCause::Left(rest) => Line::new(String::new())
            .with(not_at_goal_clauses(rest, &Pools::new(&report.nodes)))
            .unshortened_text(),
        GateCause::AllLeaving => ALL_LEAVING.to_owned(),
        GateCause::Drains(unchecked) => risk::unchecked(unchecked),
        GateCause::UnknownPatch(rest) => unknown_patch(report, rest).unwrap_or_default(),
    };
    format!("{}: {seen}", cause.key())
}

/// A line for each reason why the gate fails; none if the gate passes.
pub(in crate::render) fn gate_causes(report: &Judgement) -> Vec<String> {
    prefix_each_with_gate_fails(all_gate_failure_reasons(report))
}

fn all_gate_failure_reasons(report: &Judgement) -> Vec<String> {
    gate_failure_reasons(report, report.gate_causes(), |cause| {
        describe_cause(cause, report)
    })
}

/// The lines of [`gate_causes`] without the causes that the first words of the verdict stand for: BLOCKED, UNKNOWN, OUT OF
/// POLICY or NOT DONE.
pub(in crate::render) fn gate_causes_beside_verdict(report: &Judgement) -> Vec<String> {
    prefix_each_with_gate_fails(reasons_beside_verdict(report))
}

fn reasons_beside_verdict(report: &Judgement) -> Vec<String> {
    gate_failure_reasons(report, causes_beside_verdict(report), |cause| {
        describe_cause(cause, report)
    })
}

/// `verdict_line`, followed in the same line by the causes that its first words do not stand for.
pub(in crate::render) fn with_causes_beside_verdict(report: &Judgement, verdict_line: String) -> String {
    let reasons = reasons_beside_verdict(report).into_iter().map(Clause::GateFails);
    join_with_one_gate_fails_prefix([Clause::Plain(verdict_line)].into_iter().chain(reasons), "; ")
}

/// The lines of [`gate_causes_beside_verdict`], to stand below the whole first line of a finished upgrade or of `--verify`.
/// A risk that this line names has only its key.
pub(in crate::render) fn gate_causes_below_first_line(report: &Judgement, first_line: &str) -> Vec<String> {
    prefix_each_with_gate_fails(gate_failure_reasons(
        report,
        causes_beside_verdict(report),
        |cause| match cause {
            // The line has the NotReady nodes in its own words.
            GateCause::Risk(own)
                if first_line.contains(&risk::title_without_first_letter(own))
                    || own.key() == "node/not-ready" && first_line.contains("NotReady") =>
            {
                own.key().to_owned()
            }
            _ => describe_cause(cause, report),
        },
    ))
}

pub(in crate::render) fn causes_beside_verdict(report: &Judgement) -> impl Iterator<Item = GateCause<'_>> {
    report.gate_causes().filter(|cause| match cause {
        GateCause::Finding(finding) if report.target.is_some() => finding.severity != Severity::Blocker,
        GateCause::Finding(_) => report.in_policy != Some(false),
        GateCause::Gap(_) => {
            report.verdict != Verdict::Unknown || report.target.is_none() && report.in_policy.is_some()
        }
        GateCause::Risk(_) | GateCause::Drains(_) => true,
        GateCause::Left(_) | GateCause::AllLeaving | GateCause::UnknownPatch(_) => false,
    })
}

/// The verdict and why the gate fails, for a caller that shows one line and no report.
#[cfg(feature = "server")]
pub(crate) fn verdict_with_causes(report: &Judgement) -> String {
    let reasons = all_gate_failure_reasons(report)
        .into_iter()
        .map(|reason| Clause::GateFails(report.masker.mask(&reason)));
    join_with_one_gate_fails_prefix(
        [Clause::Plain(super::verdict(report))].into_iter().chain(reasons),
        " · ",
    )
}

/// A part of a line about the gate.
pub(super) enum Clause {
    /// Text that is shown as it is.
    Plain(String),
    /// A reason why the gate fails, without the words "Gate fails".
    GateFails(String),
}

/// Joins the clauses, with "Gate fails" before the first reason only.
pub(super) fn join_with_one_gate_fails_prefix(
    clauses: impl IntoIterator<Item = Clause>,
    separator: &str,
) -> String {
    let mut prefix = FAILS;
    let parts = clauses.into_iter().map(|clause| match clause {
        Clause::Plain(text) => text,
        Clause::GateFails(reason) => format!("{}{reason}", std::mem::take(&mut prefix)),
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

/// Why the gate fails: the `text` of the first causes, the number of the others, and the waivers that have run out.
fn gate_failure_reasons<'a>(
    report: &Judgement,
    mut causes: impl Iterator<Item = GateCause<'a>>,
    text: impl Fn(GateCause<'a>) -> String,
) -> Vec<String> {
    let mut lines: Vec<String> = causes.by_ref().take(MOST_CAUSES).map(text).collect();
    let rest = causes.count();
    lines.extend((rest > 0).then(|| more(rest, "cause")));
    lines.extend(expired_waiver_sentences(report, report.gate_causes()));
    lines
}
