//! Why the gate fails.

use super::finding::title;
use super::gap::gap_in;
use super::line::Line;
use super::numbers::more;
use super::pools::Pools;
use super::rest::{left, unknown_patch};
use super::risk;
use super::waivers::run_out;
use crate::report::{GateCause, Judgement, Severity, Verdict};

/// The rule on pairs has a finding for each node, so there may be thousands of causes.
const LINES: usize = 5;

const FAILS: &str = "Gate fails: ";

pub(super) const ALL_LEAVING: &str = "every node of the upgrade is leaving, and no replacement has joined";

/// The key of a cause, and what was seen.
fn gate_cause(cause: GateCause<'_>, report: &Judgement) -> String {
    let seen = match cause {
        GateCause::Finding(finding) => title(&finding.evidence),
        GateCause::Gap(gap) => gap_in(gap, report).reason,
        GateCause::Risk(risk) => risk::title(risk),
        GateCause::Left(rest) => Line::new(String::new())
            .with(left(rest, &Pools::new(&report.nodes)))
            .whole(),
        GateCause::AllLeaving => ALL_LEAVING.to_owned(),
        GateCause::Drains(unchecked) => risk::unchecked(unchecked),
        GateCause::UnknownPatch(rest) => unknown_patch(report, rest).unwrap_or_default(),
    };
    format!("{}: {seen}", cause.key())
}

/// A line for each cause; none if the gate passes.
pub(in crate::render) fn gate_causes(report: &Judgement) -> Vec<String> {
    lines(report, report.gate_causes(), |cause| gate_cause(cause, report))
}

/// The same without the causes that the first words of the verdict stand for: BLOCKED, UNKNOWN, OUT OF POLICY or NOT DONE.
pub(in crate::render) fn gate_causes_beside_verdict(report: &Judgement) -> Vec<String> {
    lines(report, causes_beside_verdict(report), |cause| {
        gate_cause(cause, report)
    })
}

/// The same below the whole first line of a finished upgrade or of `--verify`. A risk that it names has only its key.
pub(in crate::render) fn gate_causes_below(report: &Judgement, first_line: &str) -> Vec<String> {
    lines(report, causes_beside_verdict(report), |cause| match cause {
        // The line has the NotReady nodes in its own words.
        GateCause::Risk(own)
            if first_line.contains(&risk::mention(own))
                || own.key() == "node/not-ready" && first_line.contains("NotReady") =>
        {
            own.key().to_owned()
        }
        _ => gate_cause(cause, report),
    })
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
    let causes = gate_causes(report)
        .into_iter()
        .map(|cause| report.masker.mask(&cause));
    one_line([super::verdict(report)].into_iter().chain(causes), " · ")
}

/// Joins sentences, of which only the first about the gate keeps its "Gate fails".
pub(in crate::render) fn one_line(sentences: impl IntoIterator<Item = String>, separator: &str) -> String {
    let mut is_said = false;
    let parts = sentences.into_iter().map(|it| match it.strip_prefix(FAILS) {
        Some(cause) if std::mem::replace(&mut is_said, true) => cause.to_owned(),
        _ => it,
    });
    Vec::from_iter(parts).join(separator)
}

/// The lines of these causes, and those of the waivers that have run out.
fn lines<'a>(
    report: &Judgement,
    mut causes: impl Iterator<Item = GateCause<'a>>,
    text: impl Fn(GateCause<'a>) -> String,
) -> Vec<String> {
    let mut lines: Vec<String> = causes.by_ref().take(LINES).map(text).collect();
    let rest = causes.count();
    lines.extend((rest > 0).then(|| more(rest, "cause")));
    let lines = lines.into_iter().map(|line| format!("{FAILS}{line}"));
    lines.chain(expired_waivers(report)).collect()
}

/// The lines of the waivers whose end fails the gate.
pub(super) fn expired_waivers(report: &Judgement) -> impl Iterator<Item = String> {
    run_out(report, report.gate_causes())
        .into_iter()
        .map(|line| format!("{FAILS}{line}"))
}
