//! The answer of `--preflight`: its first line, what GO leaves open, and what to do after STOP.

use super::finding::title;
use super::gap::gap_brief;
use super::headline::{
    blocked_clauses, exclusions_and_assumptions, headline_gap, out_of_policy_today_clause, ready_explanation,
    unknown_reason_for_gap,
};
use super::line::{Clause, Line};
use super::numbers::count;
use super::objections::control_plane_risk_clause;
use super::pools::Pools;
use super::progress::target_already_runs_phrase;
use super::risk;
use super::verdict::{assumed, excluded_nodes_text};
use super::waivers::lines_of_waivers_in_force;
use crate::inventory::gap::{Capability, Gap};
use crate::report::{FindingRow, GateCause, Judgement, Outcome, Preflight, Severity, Verdict};
use crate::risks::Risk;

/// How many risks the line of STOP names.
const NAMED_RISKS: usize = 2;

/// The first line of `--preflight`: "GO for 1.37: …" or "STOP for 1.37: …". `None` without that flag.
pub(super) fn preflight_line(report: &Judgement, pools: &Pools<'_>) -> Option<Line> {
    let (word, clauses) = match report.preflight()? {
        Preflight::Go => ("GO", go_clauses(report, pools)),
        Preflight::Stop => ("STOP", stop_clauses(report, pools)),
    };
    let target = report.target.as_ref().map(|target| target.text.as_str());
    let target = target.or(report.reached()).unwrap_or_default();
    Some(
        Line::new(format!(
            "{word} for {target}{}: ",
            exclusions_and_assumptions(report, "")
        ))
        .with(clauses),
    )
}

fn control_plane_has_arrived(report: &Judgement) -> bool {
    report.reached().is_some() || report.rest.as_ref().is_some_and(|rest| rest.has_arrived)
}

fn go_clauses(report: &Judgement, pools: &Pools<'_>) -> Vec<Clause> {
    let state = match &report.target {
        _ if control_plane_has_arrived(report) => Some(target_already_runs_phrase(report)),
        Some(target) if report.verdict == Verdict::Ready => Some(ready_explanation(report, target, pools)),
        _ => None,
    };
    let is_unfinished = control_plane_has_arrived(report) && report.outcome == Outcome::Unfinished;
    let lacks_data = report.not_assessed.iter().any(|gap| gap.required);
    let remarks = [
        (is_unfinished, "the rest of the upgrade is not finished"),
        (
            report.verdict == Verdict::Blocked,
            "waivers accept what blocks it",
        ),
        (lacks_data, "--allow-incomplete excuses what was not assessed"),
    ];
    let remarks = remarks.into_iter().filter(|it| it.0).map(|it| it.1.to_owned());
    let down = report.control_plane_down();
    let down = down.map(|own| format!("a waiver accepts that {}", risk::title(own)));
    let clauses = state.into_iter().chain(remarks).chain(down).map(Clause::from);
    clauses.chain(out_of_policy_today_clause(report, pools)).collect()
}

/// The causes of STOP, by kind.
#[derive(Default)]
struct Causes<'a> {
    /// The risks of an unhealthy control plane.
    unhealthy: Vec<&'a Risk>,
    /// The findings, besides that of a skipped minor version.
    findings: Vec<&'a FindingRow>,
    gaps: Vec<&'a Gap>,
    /// The risks that fail only with `--fail-on-risk`.
    other_risks: Vec<&'a Risk>,
}

impl<'a> Causes<'a> {
    fn of(report: &'a Judgement) -> Self {
        let mut causes = Self::default();
        for cause in report.gate_causes() {
            match cause {
                GateCause::Risk(own) if own.stops_preflight() => causes.unhealthy.push(own),
                GateCause::Risk(own) => causes.other_risks.push(own),
                GateCause::Finding(own) if report.failing_skip_in(own).is_none() => causes.findings.push(own),
                GateCause::Gap(own) => causes.gaps.push(own),
                _ => {}
            }
        }
        causes
    }

    fn has_blocker(&self) -> bool {
        self.findings.iter().any(|it| it.severity == Severity::Blocker)
    }
}

/// The minor version that must come before the target, if skipping it is a cause of STOP.
fn skipped_minor(report: &Judgement) -> Option<crate::Minor> {
    report.failing_skip()?.minors.first().copied()
}

fn stop_clauses(report: &Judgement, pools: &Pools<'_>) -> Vec<Clause> {
    let causes = Causes::of(report);
    let of_risks = |risks: &[&Risk]| -> Vec<Clause> {
        let clause = |own: &&Risk| {
            if own.is_control_plane_down() {
                control_plane_risk_clause(own)
            } else {
                risk::headline_clause(own)
            }
        };
        risks.iter().take(NAMED_RISKS).map(clause).collect()
    };
    let mut clauses = of_risks(&causes.unhealthy);
    let skip = skipped_minor(report);
    clauses.extend(skip.map(|first| format!("{first} must come first, and may not be skipped").into()));
    match causes.findings.first() {
        Some(_) if causes.has_blocker() && report.target.is_some() => {
            clauses.extend(blocked_clauses(report, pools));
        }
        Some(first) => {
            clauses.push(
                out_of_policy_today_clause(report, pools).unwrap_or_else(|| title(&first.evidence).into()),
            );
        }
        None => {}
    }
    if let Some(first) = causes.gaps.first() {
        let main = headline_gap(report).filter(|gap| causes.gaps.contains(gap));
        clauses.push(unknown_reason_for_gap(main.unwrap_or(first), report).into());
    }
    clauses.extend(of_risks(&causes.other_risks));
    let unchecked = report.unchecked_that_fail_gate().next();
    clauses.extend(unchecked.map(|it| risk::unchecked(it).into()));
    clauses
}

/// The lines below GO: the risks up to the control plane upgrade, what was not assessed, and what was excused.
pub(in crate::render) fn lines_below_go(report: &Judgement) -> Vec<String> {
    let steps = report.whole_plan().map_or(&[][..], |plan| &plan.steps);
    let upgrade = steps.iter().rfind(|step| step.kind.moves_apiservers());
    let upgrade = upgrade.map_or(0, |step| step.number);
    let is_due =
        |own: &&Risk| own.stops_preflight() || own.steps().first().is_none_or(|&first| first <= upgrade);
    let (due, later): (Vec<&Risk>, Vec<&Risk>) = report.risks().iter().partition(is_due);
    let risks = due.into_iter().map(|own| {
        let accepted = if own.is_accepted() { " (accepted)" } else { "" };
        format!("risk{accepted}: {} ({})", risk::title(own), own.key())
    });
    let later =
        (!later.is_empty()).then(|| format!("{} in later steps: --details", count(later.len(), "risk")));
    let gaps = report.not_assessed.iter().map(|gap| {
        let weight = if gap.required { "required" } else { "optional" };
        format!("not assessed ({weight}): {}", gap_brief(&gap.reason))
    });
    (risks.chain(later).chain(gaps))
        .chain(report.unchecked().iter().map(risk::unchecked))
        .chain(lines_of_waivers_in_force(report))
        .chain(report.excluded.iter().map(excluded_nodes_text))
        .chain(report.assumed.iter().map(assumed))
        .collect()
}

/// The advice on how to upgrade a broken control plane with a waiver.
fn waiver_advice(found_risk: &Risk) -> String {
    format!(
        "If only the upgrade can repair it, accept {} with a waiver, and add --accept FILE to the preflight check.",
        found_risk.key()
    )
}

/// The note below a risk in a runbook: that the preflight check stops for this risk, and how to accept it. `None` if
/// the check does not stop for it.
pub(in crate::render) fn stop_note_for_risk(found_risk: &Risk) -> Option<String> {
    (found_risk.stops_preflight() && !found_risk.is_accepted()).then(|| {
        format!(
            "The preflight check stops for this risk. {}",
            waiver_advice(found_risk)
        )
    })
}

/// The last lines of STOP, one for each kind of cause. Empty for GO, and without `--preflight`.
pub(in crate::render) fn advice_after_stop(report: &Judgement) -> Vec<String> {
    if report.preflight() != Some(Preflight::Stop) {
        return Vec::new();
    }
    let causes = Causes::of(report);
    let mut lines = vec!["Do not start the upgrade.".to_owned()];
    if !causes.unhealthy.is_empty() {
        lines.push(
            "Repair the control plane first. If a part of it has only just restarted, retry in a minute."
                .to_owned(),
        );
        let mut waivers: Vec<String> = causes.unhealthy.iter().copied().map(waiver_advice).collect();
        crate::lists::sort_distinct(&mut waivers);
        lines.extend(waivers);
    }
    let skip = skipped_minor(report);
    lines.extend(skip.map(|first| {
        format!("Upgrade the control plane to {first} first; check that with --target {first}.")
    }));
    if causes.findings.iter().any(|finding| !finding.steps.is_empty()) {
        lines.push(
            "First do the steps of the plan that fix the findings. Add -o runbook for their commands."
                .to_owned(),
        );
    }
    if causes.findings.iter().any(|finding| finding.steps.is_empty()) {
        lines.push("Fix the findings that no step resolves. Add --details to see how.".to_owned());
    }
    let (of_target, of_data): (Vec<&Gap>, Vec<&Gap>) =
        (causes.gaps.iter()).partition(|gap| gap.capability() == Capability::Target);
    if !of_data.is_empty() || report.unchecked_that_fail_gate().next().is_some() {
        lines.push(
            "Make the missing data readable. If you have checked it yourself, add --allow-incomplete."
                .to_owned(),
        );
    } else if !of_target.is_empty() {
        lines.push("Correct the version in --target.".to_owned());
    }
    if !causes.other_risks.is_empty() {
        lines.push("Remove the risks, or accept them with a waiver. Add --details to see how.".to_owned());
    }
    lines
}
