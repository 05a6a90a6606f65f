//! The program in short. Each stage takes what it reads and returns its value, and they meet only here: the inventory,
//! its assessment, the plans, the progress, the advice, the risks, and from all of them the [`Judgement`].

use super::error::Error;
use super::options::Options;
use super::plans::Plans;
use super::progress::Progress;
use super::risks::AdviceAndRiskInputs;
use super::seen::ReadCluster;
use super::snapshot::Snapshot;
use crate::inventory::gap::Gap;
use crate::inventory::{Inventory, assumption, gaps};
use crate::plan::rest::Rest;
use crate::plan::steps::Step;
use crate::plan::walk;
use crate::policy::goal::Goal;
use crate::policy::rules::rollout;
use crate::policy::{self, platforms};
use crate::report::good_until::GoodUntil;
use crate::report::{self, AsRead, Expects, Judgement, ReportParts, Source};
use crate::risks;

/// Checks a cluster against the version skew policy, and plans the way to the target.
///
/// It reads nothing: the same snapshot and options always give the same result. It fails only if an option does not
/// fit the cluster, such as a selector that matches no node.
pub fn judge(snapshot: Snapshot, options: &Options) -> Result<Judgement, Error> {
    ReadCluster::of(snapshot, options)?.judge(options, &[])
}

/// Runs the stages on an inventory that a test has built, as if the steps `done` had been carried out.
#[doc(hidden)]
pub fn judge_inventory(
    inventory: Inventory,
    source: Source,
    options: &Options,
    done: &[Step],
) -> Result<Judgement, Error> {
    ReadCluster::without_excluded(inventory.settled(), source, options)?.judge(options, done)
}

impl ReadCluster {
    /// Runs the stages on the cluster as it would be with the assumptions of `options`, and after the steps `done`.
    pub(crate) fn judge(mut self, options: &Options, done: &[Step]) -> Result<Judgement, Error> {
        let goal = Goal::of(&options.question, &self.inventory, true);
        let patch = goal.filter(|it| it.release.has_patch() && !options.question.rollback);
        let Some(gap) = patch.and_then(|it| gaps::unpatched_hosts_gap(&self.inventory, it.release)) else {
            return self.run_stages(options, done);
        };
        // With any other answer than DONE, the gap would stop the job that finishes the patch.
        let judgement = self.clone().run_stages(options, done)?;
        if !judgement.is_done() {
            return Ok(judgement);
        }
        self.inventory.gaps.insert(0, gap);
        self.run_stages(options, done)
    }

    fn run_stages(self, options: &Options, done: &[Step]) -> Result<Judgement, Error> {
        let as_read =
            (!options.assume.is_empty()).then(|| findings_without_assumptions(&self.inventory, options));
        let is_read_in_part = self.inventory.gaps.iter().any(Gap::hides_versions);
        let (inventory, mut assumed) = assumption::assume(self.inventory, &options.assume)
            .map_err(|error| Error::unmatched_selector("--assume", &error))?;
        assumed.extend(walk::assumed(done));
        let mut inventory = walk::after(inventory, done);
        if options.question.rollback {
            inventory.ignore_starting_proxies(|_, _| true);
        }

        let policy = platforms::choose(&options.policy, &inventory);
        let (question, reached) = options.question_for(&inventory)?;
        let staged = rollout::target_minor_if_reached(&options.question, &inventory);
        let assessment =
            policy::evaluate_with_rules(policy::rules::ALL, &inventory, &policy, &question, staged);
        let mut flags = options.plan.clone();
        flags.rollout.clone_from(&question.rollout);
        flags.verifies = options.verify;
        let rest = Goal::of(&options.question, &inventory, reached.is_some())
            .map(|goal| Rest::of(goal, options.question.rollback, (&inventory, &policy), &flags));
        if let Some((names, rest)) = question.rollout.as_ref().zip(rest.as_ref()) {
            refuse_mistaken_rollout(names, &rest.goal, &inventory, options)?;
        }
        let (plans, assessment) = Plans::of(rest.as_ref(), &inventory, &policy, &question, assessment, flags);
        let expects = options.expected_progress();
        let progress = Progress::of(rest, &inventory, &assessment, &plans, expects, reached.is_some());

        let known = AdviceAndRiskInputs {
            inventory: &inventory,
            options,
            assessment: &assessment,
            progress: &progress,
            is_incomplete: is_read_in_part || assessment.gaps.iter().any(Gap::hides_versions),
        };
        let advice = known.advice(&plans, &policy, &self.source, self.cluster_entry);
        let plans = plans.with_advice(&advice);
        let (risks, accepted) = known.risks(&plans, &advice);
        let drains = advice.drains();
        let mut unchecked = risks::unchecked(&inventory, options.check_drains);
        unchecked.retain(|it| options.check_drains || drains || !it.is_about_drains());
        let is_strict = options.fail_on_risk && !options.question.allow_incomplete;
        let lacks_drain_check = drains && risks::unchecked_drains(&inventory.extras).next().is_some();

        let (has_table_rows, lacks_operators) = (inventory.extras.has_table_rows, inventory.lacks_operators);
        let keys_failing_today =
            (expects == Expects::End).then(|| assessment.keys_failing_today(options.question.fail_on));
        let report = report::assemble(ReportParts {
            inventory,
            assessment,
            policy: &policy,
            path: plans.path,
            plan: plans.plan,
            no_plan: plans.no_plan,
            mending: plans.mending,
            is_left: &|node| progress.rest.as_ref().is_some_and(|rest| rest.is_left(node)),
            keys_failing_today: keys_failing_today.unwrap_or_default(),
            fail_on_skip: options.fail_on_skip,
            expects,
            accepted,
            source: self.source,
            assumed,
            excluded: self.excluded,
        });
        let judgement = Judgement {
            good_until: GoodUntil::of(&report, &policy),
            report,
            plan_facts: plans.facts,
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
            asks_preflight: options.asks_preflight(),
            unmatched_excludes: self.unmatched_excludes,
            cordoned_hosts: progress.cordoned_hosts,
            leaving: progress.leaving,
            servers: progress.servers,
            as_read: as_read.flatten(),
            read_at: self.read_at,
        };
        Ok(judgement.with_gate_decided())
    }
}

fn refuse_mistaken_rollout(
    rollout: &[String],
    goal: &Goal,
    inventory: &Inventory,
    options: &Options,
) -> Result<(), Error> {
    let unchecked = risks::unchecked(inventory, false);
    let is_excused = options.is_one_of_many
        || options.question.rollback
        || unchecked.iter().any(|it| !it.is_about_drains());
    if is_excused
        || !policy::rollout_list::matches_no_node_by_mistake(rollout, goal, inventory, options.verify)
    {
        return Ok(());
    }
    let names = crate::render::sentences::names(rollout, 5);
    Err(Error::new(format!("the rollout list matches no node: {names}"))
        .hint("give the names that kubectl get nodes prints, or pool/NAME; for a node that was replaced, give the new name"))
}

/// The findings without the assumptions, so that a what-if can show its difference.
fn findings_without_assumptions(inventory: &Inventory, options: &Options) -> Option<AsRead> {
    let (question, _) = options.question_for(inventory).ok()?;
    let policy = platforms::choose(&options.policy, inventory);
    Some(AsRead::of(policy::evaluate(inventory, &policy, &question)))
}
