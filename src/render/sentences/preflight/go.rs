//! What GO says, and what it leaves open.

use super::refusal_text;
use crate::render::sentences::cluster::dump_age_phrase;
use crate::render::sentences::gap::brief_missing_data_reason;
use crate::render::sentences::headline::{
    explanation_of_ready_verdict, out_of_policy_today_clause, what_step_upgrades,
};
use crate::render::sentences::last_lines::advice_parts_for_lists_missing_from_dump;
use crate::render::sentences::line::HeadlineClause;
use crate::render::sentences::progress::target_already_runs_phrase;
use crate::render::sentences::{
    PoolsOfNodes, assumed, count_with_noun, excluded_nodes_text, lines_of_waivers_in_force, risk,
};
use crate::report::{Judgement, UpgradeOutcome, Verdict};
use crate::risks::Risk;

fn control_plane_runs_target(report: &Judgement) -> bool {
    report.reached().is_some() || report.rest.as_ref().is_some_and(|rest| rest.has_arrived)
}

pub(super) fn clauses_for_passed_preflight(
    report: &Judgement,
    pools: &PoolsOfNodes<'_>,
) -> Vec<HeadlineClause> {
    let state = match &report.target {
        _ if control_plane_runs_target(report) => Some(target_already_runs_phrase(report)),
        Some(target) if report.verdict == Verdict::Ready => Some(match report.steps_before_first_upgrade() {
            Some(([_, ..], _)) if report.control_plane.is_upgrade_under_way() => {
                "finish the upgrade that is under way".to_owned()
            }
            Some(([first, ..], _)) => format!("the step for {} may wait", what_step_upgrades(first, pools)),
            _ => explanation_of_ready_verdict(report, target, pools),
        }),
        _ => None,
    };
    let is_unfinished = control_plane_runs_target(report) && report.outcome == UpgradeOutcome::Unfinished;
    let lacks_data = report.not_assessed.iter().any(|gap| gap.required);
    let remarks = [
        (is_unfinished, "the rest of the upgrade is not finished"),
        (
            report.verdict == Verdict::Blocked,
            "waivers accept what blocks it",
        ),
        (control_plane_runs_target(report), "no later version was checked"),
        (
            report.preflight.forced.is_some(),
            "kubeadm upgrade apply needs --force",
        ),
        (lacks_data, "--allow-incomplete excuses what was not assessed"),
    ];
    let remarks = remarks.into_iter().filter(|it| it.0).map(|it| it.1.to_owned());
    let down = report.first_control_plane_down_risk();
    let down = down.map(|own| {
        HeadlineClause::from(format!("a waiver accepts that {}", risk::title(own))).naming_risk(own)
    });
    let clauses = state
        .into_iter()
        .chain(remarks)
        .map(HeadlineClause::from)
        .chain(down);
    clauses.chain(out_of_policy_today_clause(report, pools)).collect()
}

/// The lines below the answer GO of `--preflight`: the age of a dump, the risks up to the control plane upgrade,
/// what was not assessed, and the waivers, exclusions and assumptions.
pub(in crate::render) fn notes_for_passed_preflight(report: &Judgement) -> Vec<String> {
    let steps = report
        .plan_including_patch_steps()
        .map_or(&[][..], |plan| &plan.steps);
    let upgrade = steps.iter().rfind(|step| step.kind.moves_apiservers());
    let upgrade = upgrade.map_or(0, |step| step.number);
    let is_due = |own: &&Risk| own.steps().first().is_none_or(|&first| first <= upgrade);
    let (due, later): (Vec<&Risk>, Vec<&Risk>) = report.risks().iter().partition(is_due);
    let risks = due
        .into_iter()
        .map(|own| format!("{} ({})", risk::labelled_title(own), own.key()));
    let later = (!later.is_empty()).then(|| {
        format!(
            "{} in later steps: --details",
            count_with_noun(later.len(), "risk")
        )
    });
    let gaps = report.not_assessed.iter().map(|gap| {
        let weight = if gap.required { "required" } else { "optional" };
        format!(
            "not assessed ({weight}): {}",
            brief_missing_data_reason(&gap.reason)
        )
    });
    let forced =
        (report.preflight.forced.as_ref()).map(|it| format!("without --force, {}", refusal_text(it)));
    let hints = advice_parts_for_lists_missing_from_dump(report).into_iter();
    (forced.into_iter())
        .chain(dump_age_phrase(report).map(|age| format!("dump {age}")))
        .chain(risks.chain(later).chain(gaps))
        .chain(hints.map(|parts| parts.join(" ")))
        .chain(report.unchecked().iter().map(risk::what_was_not_checked_and_why))
        .chain(lines_of_waivers_in_force(report))
        .chain(report.excluded.iter().map(excluded_nodes_text))
        .chain(report.assumed.iter().map(assumed))
        .collect()
}
