//! The program in short. Each stage takes what it reads and returns its value, and they meet only here: the inventory,
//! its assessment, the plans, the progress, the advice, the risks, and from all of them the [`Judgement`].

use super::error::Error;
use super::options::Options;
use super::plans::Plans;
use super::progress::UpgradeProgress;
use super::risks::AdviceAndRiskInputs;
use super::seen::ClusterToJudge;
use super::snapshot::Snapshot;
use crate::inventory::gap::Gap;
use crate::inventory::{Inventory, assumption, filling, gaps};
use crate::plan::rest::TargetProgress;
use crate::plan::steps::Step;
use crate::plan::{refusal, walk};
use crate::policy::goal::TargetVersion;
use crate::policy::rules::rollout;
use crate::policy::{self, platforms};
use crate::report::good_until::SupportedControlPlaneMinors;
use crate::report::{self, AsRead, ExpectedProgress, Judgement, Preflight, ReportParts, Source};
use crate::risks;

/// Checks a cluster against the version skew policy, and plans the way to the target.
///
/// It reads nothing: the same snapshot and options always give the same result. It fails only if an option does not
/// fit the cluster, such as a selector that matches no node.
pub fn judge(snapshot: Snapshot, options: &Options) -> Result<Judgement, Error> {
    ClusterToJudge::from_snapshot(snapshot, options)?.judge(options, &[])
}

/// Checks and plans for an inventory that a test has built, as if `completed_steps` had been carried out.
#[doc(hidden)]
pub fn judge_inventory(
    inventory: Inventory,
    source: Source,
    options: &Options,
    completed_steps: &[Step],
) -> Result<Judgement, Error> {
    ClusterToJudge::from_inventory_applying_excludes(inventory.settled(), source, options)?
        .judge(options, completed_steps)
}

impl ClusterToJudge {
    /// Checks the cluster and plans its upgrade, as it would be with `--assume` applied and after `completed_steps`.
    pub(crate) fn judge(self, options: &Options, completed_steps: &[Step]) -> Result<Judgement, Error> {
        let spare =
            ((options.preflight || options.verify) && completed_steps.is_empty()).then(|| self.clone());
        let mut judgement = self.judge_once(options, completed_steps)?;
        judgement.way_past_nodes = spare.and_then(|it| it.find_way_past_nodes(&judgement, options));
        Ok(judgement)
    }

    /// The same without the trials that find a way on.
    pub(super) fn judge_once(
        mut self,
        options: &Options,
        completed_steps: &[Step],
    ) -> Result<Judgement, Error> {
        let goal = TargetVersion::from_question(&options.question, &self.inventory, true);
        let patch = goal.filter(|it| it.release.has_patch() && !options.question.rollback);
        let Some(gap) =
            patch.and_then(|it| gaps::gap_for_apiserver_nodes_below_patch(&self.inventory, it.release))
        else {
            return self.assess_plan_and_report(options, completed_steps);
        };
        // With any other answer than DONE, the gap would stop the job that finishes the patch.
        let judgement = self.clone().assess_plan_and_report(options, completed_steps)?;
        if !judgement.is_version_change_complete() {
            return Ok(judgement);
        }
        self.inventory.gaps.insert(0, gap);
        self.assess_plan_and_report(options, completed_steps)
    }

    fn assess_plan_and_report(self, options: &Options, completed_steps: &[Step]) -> Result<Judgement, Error> {
        let as_read =
            (!options.assume.is_empty()).then(|| findings_without_assumptions(&self.inventory, options));
        let is_read_in_part = self
            .inventory
            .gaps
            .iter()
            .any(Gap::is_required_and_hides_versions);
        let assume = if options.is_upgrade_preflight() {
            filling::fill_unread_versions
        } else {
            assumption::assume
        };
        let (inventory, mut assumed) = assume(self.inventory, &options.assume)
            .map_err(|error| Error::for_unmatched_selector("--assume", &error))?;
        assumed.extend(walk::assumed(completed_steps));
        let mut inventory = walk::after(inventory, completed_steps);
        if options.question.rollback {
            inventory.clear_starting_proxy_versions(|_, _| true);
        }

        let policy = platforms::choose(&options.policy, &inventory);
        let (question, reached) = options.question_and_target_text_if_reached(&inventory)?;
        let staged = rollout::target_minor_if_reached(&options.question, &inventory);
        let assessment =
            policy::evaluate_with_rules(policy::rules::ALL, &inventory, &policy, &question, staged);
        let mut flags = options.plan.clone();
        flags.rollout.clone_from(&question.rollout);
        let rest = TargetVersion::from_question(&options.question, &inventory, reached.is_some())
            .map(|goal| TargetProgress::of(goal, options.question.rollback, (&inventory, &policy), &flags));
        if let Some((names, rest)) = question.rollout.as_ref().zip(rest.as_ref()) {
            reject_rollout_matching_no_node(names, &rest.goal, &inventory, options)?;
        }
        let (plans, mut assessment) = Plans::plan_and_add_finding_if_plan_stops(
            rest.as_ref(),
            &inventory,
            &policy,
            &question,
            assessment,
            flags,
        );
        let whole_plan = plans.plan_including_patch_steps();
        let refusals = refusal::of_steps(whole_plan, &inventory, &mut assessment.accepted);
        let expects = options.expected_progress();
        let progress = UpgradeProgress::from_remaining_work_and_findings(
            rest,
            &inventory,
            &assessment,
            &plans,
            expects,
            reached.is_some(),
        );

        let known = AdviceAndRiskInputs {
            inventory: &inventory,
            options,
            assessment: &assessment,
            progress: &progress,
            refusals: &refusals,
            is_incomplete: is_read_in_part || assessment.gaps.iter().any(Gap::is_required_and_hides_versions),
        };
        let advice = known.advice_for_steps(&plans, &policy, &self.source, self.cluster_entry);
        let plans = plans.with_commands_from_advice(&advice);
        let (risks, accepted) = known.risks_and_waiver_results(&plans, &advice);
        let drains = advice.drains_any_node();
        let mut unchecked = risks::skipped_checks(&inventory, options.check_drains);
        unchecked.retain(|it| options.check_drains || drains || !it.is_about_drains());
        let is_strict = options.fail_on_risk && !options.question.allow_incomplete;
        let lacks_drain_check = drains
            && (inventory.extras.has_unread_budgets
                || risks::reasons_drain_check_is_incomplete(&inventory.extras)
                    .next()
                    .is_some());

        let (has_table_rows, lacks_operators) = (inventory.extras.has_table_rows, inventory.lacks_operators);
        let is_lockstep_usual = crate::platforms::upgrade_behaviour(&inventory).is_lockstep_usual();
        let keys_failing_today = (expects == ExpectedProgress::AtTarget)
            .then(|| assessment.finding_keys_failing_without_target(options.question.fail_on));
        let report = report::assemble(ReportParts {
            inventory,
            assessment,
            policy: &policy,
            path: plans.path,
            plan: plans.plan,
            no_plan: plans.no_plan,
            mending: plans.mending,
            is_left: &|node| {
                progress
                    .rest
                    .as_ref()
                    .is_some_and(|rest| rest.has_work_left_on_node(node))
            },
            keys_failing_today: keys_failing_today.unwrap_or_default(),
            fail_on_skip: options.fail_on_skip,
            expects,
            choices: options.choices.clone(),
            accepted,
            source: self.source,
            assumed,
            excluded: self.excluded,
        });
        let judgement = Judgement {
            good_until: SupportedControlPlaneMinors::from_report(&report, &policy),
            report,
            plan_facts: plans.facts,
            is_lockstep_usual,
            patched: plans.patched,
            advice,
            masker: self.masker,
            risks,
            unchecked,
            lacks_drain_check,
            requires_drain_check: drains && options.check_drains && is_strict,
            has_table_rows,
            lacks_operators,
            reached,
            rest: progress.rest,
            behind: progress.behind,
            outcome: progress.outcome,
            asks_for_drains: options.check_drains,
            preflight: Preflight::default(),
            way_past_nodes: None,
            unmatched_excludes: self.unmatched_excludes,
            cordoned_hosts: progress.cordoned_hosts,
            leaving: progress.leaving,
            being_deleted: progress.being_deleted,
            servers: progress.servers,
            as_read: as_read.flatten(),
            read_at: self.read_at,
        };
        let (is_asked, today) = (options.is_upgrade_preflight(), options.question.waivers.today);
        Ok((judgement.with_preflight_decided(&refusals, is_asked, today)).with_gate_decided())
    }
}

fn reject_rollout_matching_no_node(
    rollout_names: &[String],
    goal: &TargetVersion,
    inventory: &Inventory,
    options: &Options,
) -> Result<(), Error> {
    let unchecked = risks::skipped_checks(inventory, false);
    let is_excused = options.is_one_of_many
        || options.question.rollback
        || unchecked.iter().any(|it| !it.is_about_drains());
    if is_excused
        || !policy::rollout_list::are_rollout_names_probably_wrong(
            rollout_names,
            goal,
            inventory,
            options.verify,
        )
    {
        return Ok(());
    }
    let names = crate::render::sentences::names(rollout_names, 5);
    Err(Error::new(format!("the rollout list matches no node: {names}"))
        .hint("give the names that kubectl get nodes prints, or pool/NAME; for a node that was replaced, give the new name"))
}

/// The result for the cluster without `--assume`, so that the report can show what the assumptions change.
fn findings_without_assumptions(inventory: &Inventory, options: &Options) -> Option<AsRead> {
    let (question, _) = options.question_and_target_text_if_reached(inventory).ok()?;
    let policy = platforms::choose(&options.policy, inventory);
    Some(AsRead::from_assessment_without_assumptions(policy::evaluate(
        inventory, &policy, &question,
    )))
}
