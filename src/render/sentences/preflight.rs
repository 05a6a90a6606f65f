//! The answer of `--preflight`: its first line, what GO leaves open, and what to do after STOP.

use std::collections::{BTreeMap, BTreeSet};

use super::caveats::control_plane_risk_clause;
use super::cluster::dump_age_phrase;
use super::finding::title;
use super::gap::brief_missing_data_reason;
use super::headline::{
    clauses_explaining_blocked_verdict, exclusions_and_assumptions_phrase, explanation_of_ready_verdict,
    missing_data_named_in_headline, out_of_policy_today_clause, what_step_upgrades,
    why_gap_leaves_verdict_unknown,
};
use super::last_lines::advice_parts_for_lists_missing_from_dump;
use super::line::{Headline, HeadlineClause};
use super::numbers::{count_with_noun, names};
use super::plan::where_lagging_nodes_are_left;
use super::pools::PoolsOfNodes;
use super::progress::target_already_runs_phrase;
use super::risk;
use super::verdict::{assumed, excluded_nodes_text};
use super::waivers::lines_of_waivers_in_force;
use crate::hints::Choice;
use crate::inventory::gap::Gap;
use crate::inventory::version::Minor;
use crate::plan::steps::{Reason, Step, StepKind};
use crate::report::{
    FindingRow, Judgement, PreflightAnswer, Refusal, Severity, Stop, StopCause, UpgradeOutcome, Verdict,
    WayOn,
};
use crate::risks::{Evidence, Risk, Unchecked};

/// How many risks of each kind the first line of a failed `--preflight` names.
const NAMED_RISKS: usize = 2;

/// The first line of `--preflight`: "GO for 1.37: …" or "STOP for 1.37: …". `None` without that flag.
pub(super) fn preflight_line(report: &Judgement, pools: &PoolsOfNodes<'_>) -> Option<Headline> {
    let answer = report.preflight_answer()?;
    let word = answer.word();
    let clauses = match answer {
        PreflightAnswer::Go => clauses_for_passed_preflight(report, pools),
        PreflightAnswer::Stop => clauses_for_failed_preflight(report, pools),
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

fn control_plane_runs_target(report: &Judgement) -> bool {
    report.reached().is_some() || report.rest.as_ref().is_some_and(|rest| rest.has_arrived)
}

fn clauses_for_passed_preflight(report: &Judgement, pools: &PoolsOfNodes<'_>) -> Vec<HeadlineClause> {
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

/// The causes of STOP by kind, because the words for each kind stand together.
#[derive(Default)]
struct StopsByKind<'a> {
    unhealthy: Vec<&'a Risk>,
    stopping_risks: Vec<&'a Risk>,
    refused: Option<&'a Refusal>,
    skipped: Option<Minor>,
    findings: Vec<&'a FindingRow>,
    step_first: Option<(&'a Step, bool, Option<WayOn>)>,
    gaps: Vec<&'a Gap>,
    lacks_data: bool,
    other_risks: Vec<&'a Risk>,
    drains: Option<&'a Unchecked>,
    /// The nodes of each waiver to print, by its key.
    waivers: BTreeMap<&'a str, BTreeSet<&'a String>>,
}

impl<'a> StopsByKind<'a> {
    fn of(report: &'a Judgement) -> Self {
        let mut all = Self::default();
        for Stop { cause, nodes, way_on } in report.stops() {
            all.lacks_data |= way_on == Some(WayOn::AllowIncomplete);
            match cause {
                StopCause::Unhealthy(own) => all.unhealthy.push(own),
                StopCause::Risk(own) => {
                    all.stopping_risks.push(own);
                    if way_on == Some(WayOn::PrintedWaiver) {
                        all.waivers.entry(own.key()).or_default().extend(nodes);
                    }
                }
                StopCause::Refused(own) => {
                    all.refused = Some(own);
                    all.waivers
                        .insert(crate::policy::waivers::STEP_REFUSED, nodes.into_iter().collect());
                }
                StopCause::SkippedMinor(minor) => all.skipped = Some(minor),
                StopCause::Finding(own) => all.findings.push(own),
                StopCause::EarlierStep { step, may_stay } => all.step_first = Some((step, may_stay, way_on)),
                StopCause::MissingData(gap) | StopCause::RefusedTarget(gap) => all.gaps.push(gap),
                StopCause::OtherRisk(own) => all.other_risks.push(own),
                StopCause::UncheckedDrains(own) => all.drains = all.drains.or(Some(own)),
            }
        }
        all
    }

    fn has_blocker_finding(&self) -> bool {
        self.findings.iter().any(|it| it.severity == Severity::Blocker)
    }
}

fn clauses_for_failed_preflight(report: &Judgement, pools: &PoolsOfNodes<'_>) -> Vec<HeadlineClause> {
    let causes = StopsByKind::of(report);
    let of_risks = |risks: &[&Risk]| -> Vec<HeadlineClause> {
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
    clauses.extend(of_risks(&causes.stopping_risks));
    clauses.extend(causes.refused.map(|old| refusal_text(old).into()));
    clauses.extend(
        causes
            .skipped
            .map(|first| format!("{first} must come first, and may not be skipped").into()),
    );
    match causes.findings.first() {
        Some(_) if causes.has_blocker_finding() && report.target.is_some() => {
            clauses.extend(clauses_explaining_blocked_verdict(report, pools));
        }
        Some(first) => {
            clauses.push(
                out_of_policy_today_clause(report, pools).unwrap_or_else(|| title(&first.evidence).into()),
            );
        }
        None => {}
    }
    let step_first = causes
        .step_first
        .map(|(step, ..)| what_must_come_first(report, step));
    clauses.extend(step_first.map(|who| format!("upgrade {who} first").into()));
    if let Some(first) = causes.gaps.first() {
        let main = missing_data_named_in_headline(report).filter(|gap| causes.gaps.contains(gap));
        clauses.push(why_gap_leaves_verdict_unknown(main.unwrap_or(first), report).into());
    }
    clauses.extend(of_risks(&causes.other_risks));
    clauses.extend(
        causes
            .drains
            .map(|it| risk::what_was_not_checked_and_why(it).into()),
    );
    clauses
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

/// The line after STOP that says what the upgrade does to all that this step should have moved, and the one that says how to
/// go on without the step, if the policy allows that.
fn advice_on_leaving_step_out(
    report: &Judgement,
    (step, may_stay, way_on): &(&Step, bool, Option<WayOn>),
) -> (String, Option<String>) {
    let may_stay = *may_stay;
    let loses = report.platform_spec().habits.lagging_workers;
    let left = match (&step.reason, loses.filter(|_| step.kind == StepKind::Kubelets)) {
        (_, Some(loses)) if may_stay => where_lagging_nodes_are_left(loses),
        (Reason::MendToday { .. }, _) if !may_stay => "out of policy, and further behind",
        (Reason::BeforeHop { hop, .. }, _)
            if !may_stay && Some(*hop) == report.control_plane.newest.map(Minor::next) =>
        {
            "out of policy"
        }
        _ => "further behind than the plan expects",
    };
    let fewest = Choice::FinishNodes(false);
    let way_out = (*way_on == Some(WayOn::FewestNodeUpgrades)).then(|| {
        format!(
            "The policy does not require them. To go on without them: {}",
            report.choices.hint(fewest)
        )
    });
    let loss = format!("It would leave {} {left}.", what_must_come_first(report, step));
    (loss, way_out)
}

/// The sentence that says how to accept this risk with a waiver, for a broken control plane that only the upgrade can
/// repair.
fn advice_to_waive_risk(found_risk: &Risk) -> String {
    format!(
        "If only the upgrade can repair it, accept {} with a waiver, and add --accept FILE to the preflight check.",
        found_risk.key()
    )
}

/// Why kubeadm refuses the upgrade.
pub(super) fn refusal_text(refusal: &Refusal) -> String {
    let why = match (refusal.oldest_accepted, refusal.has_unparsable) {
        (Some(oldest), false) => format!("a kubelet is older than {oldest}"),
        (Some(oldest), true) => format!("a kubelet version is older than {oldest} or cannot be parsed"),
        (None, _) => "it cannot parse a kubelet version".to_owned(),
    };
    format!("kubeadm refuses it while {why}: {}", names(&refusal.nodes, 3))
}

/// The note below a risk in a runbook: that the preflight check stops for this risk, and how to accept it. `None` if
/// no check stops for it. `step` is the one in which the risk stands.
pub(in crate::render) fn note_if_risk_fails_preflight(
    found_risk: &Risk,
    report: &Judgement,
    step: Option<usize>,
) -> Option<String> {
    let waiver = match WayOn::of_stopping_risk(found_risk) {
        Some(WayOn::Waiver) => format!(" {}", advice_to_waive_risk(found_risk)),
        Some(WayOn::PrintedWaiver) => {
            " A remedy that the cluster does not show needs the waiver that STOP prints. Save it in a file, and print the \
         runbook again with --accept FILE."
                .to_owned()
        }
        _ => String::new(),
    };
    (report.stops_check_in_runbook(found_risk, step))
        .then(|| format!("The preflight check stops for this risk.{waiver}"))
}

/// The lines after STOP for the risks of the upgrade: their remedy comes first, and then the waivers to paste.
fn advice_on_stopping_risks(report: &Judgement, causes: &StopsByKind<'_>) -> Vec<String> {
    let mut lines = Vec::from_iter(
        (!causes.stopping_risks.is_empty())
            .then(|| "Remove the risk first. Add --details to see how.".to_owned()),
    );
    let is_guess = |it: &&Risk| matches!(it.evidence, Evidence::EtcdPatch { is_guess: true, .. });
    if causes.stopping_risks.iter().any(is_guess) {
        lines.push(
            "That k0s uses its own etcd is a guess: the cluster does not show its datastore.".to_owned(),
        );
    }
    if let Some(until) = report.preflight.waiver_date {
        lines.push(
            "If the cluster does not show your remedy, save this in a file, and add --accept FILE:"
                .to_owned(),
        );
        lines.extend(causes.waivers.iter().map(|(key, nodes)| {
            let quoted: Vec<String> = nodes
                .iter()
                .map(|it| serde_json::Value::from(it.as_str()).to_string())
                .collect();
            let nodes = (!quoted.is_empty()).then(|| format!("nodes: [{}], ", quoted.join(", ")));
            format!("- {{key: {key}, {}until: {until}}}", nodes.unwrap_or_default())
        }));
    }
    lines
}

/// What to do after `--preflight` answers STOP, with a line for each kind of cause. Empty if it answers GO, and without
/// that flag.
pub(in crate::render) fn advice_for_failed_preflight(report: &Judgement) -> Vec<String> {
    if report.preflight_answer() != Some(PreflightAnswer::Stop) {
        return Vec::new();
    }
    let causes = StopsByKind::of(report);
    let mut lines = vec!["Do not start the upgrade.".to_owned()];
    let (loss, way_out) = causes
        .step_first
        .as_ref()
        .map(|step| advice_on_leaving_step_out(report, step))
        .unzip();
    lines.extend(loss);
    if !causes.unhealthy.is_empty() {
        lines.push(
            "Repair the control plane first. If a part of it has only just restarted, retry in a minute."
                .to_owned(),
        );
        let mut waivers: Vec<String> = causes
            .unhealthy
            .iter()
            .copied()
            .map(advice_to_waive_risk)
            .collect();
        crate::lists::sort_distinct(&mut waivers);
        lines.extend(waivers);
    }
    lines.extend(advice_on_steps_to_do_first(report, &causes));
    lines.extend(way_out.flatten());
    lines.extend(
        causes
            .refused
            .map(|_| "First upgrade or remove those nodes. Add -o runbook to see how.".to_owned()),
    );
    if causes.findings.iter().any(|finding| finding.steps.is_empty()) {
        lines.push("Fix the findings that no step resolves. Add --details to see how.".to_owned());
    }
    if causes.lacks_data {
        lines.push(
            "Make the missing data readable. If you have checked it yourself, add --allow-incomplete."
                .to_owned(),
        );
    } else if !causes.gaps.is_empty() {
        lines.push("Correct the version in --target.".to_owned());
    }
    if !causes.other_risks.is_empty() {
        lines.push("Remove the risks, or accept them with a waiver. Add --details to see how.".to_owned());
    }
    lines.extend(advice_on_stopping_risks(report, &causes));
    lines
}

/// The lines after STOP that say which steps of the plan must come before this upgrade, in the order of the plan.
fn advice_on_steps_to_do_first(report: &Judgement, causes: &StopsByKind<'_>) -> Vec<String> {
    let upgrade = report
        .steps_before_first_upgrade()
        .map(|(_, upgrade)| upgrade.number);
    let fixing_steps = || (causes.findings.iter()).filter_map(|finding| finding.steps.first().copied());
    let is_before_upgrade = |step: usize| upgrade.is_none_or(|upgrade| step < upgrade);
    let has_earlier_steps = causes.step_first.is_some() || fixing_steps().any(is_before_upgrade);
    let earlier_steps = has_earlier_steps.then(|| {
        "First do the steps that the plan has before the control plane. Add -o runbook for their commands.".to_owned()
    });
    let upgrade_itself = match causes.skipped {
        Some(minor) if has_earlier_steps => Some(format!("Then upgrade the control plane to {minor}; check that with --target {minor}.")),
        Some(minor) => Some(format!("Upgrade the control plane to {minor} first; check that with --target {minor}.")),
        None => (!fixing_steps().all(is_before_upgrade)).then(|| {
            "Only the upgrade itself fixes a finding. To go on, accept that finding with a waiver, and add --accept FILE.".to_owned()
        }),
    };
    earlier_steps.into_iter().chain(upgrade_itself).collect()
}
