//! The program in short: the objects are read into an inventory and judged, path and plan are made, the report is put
//! together, and the advice for the steps and their risks are added. The stages meet only here. The first ones
//! return values, and the last ones add to the [`Judgement`].

use super::error::Error;
use super::options::Options;
use super::seen::Seen;
use super::snapshot::Snapshot;
use super::{advice, risks, waivers};
use crate::inventory::{Inventory, assumption, gaps};
use crate::plan::rest::Rest;
use crate::plan::steps::{Planned, Step};
use crate::plan::{self, PlanOptions, walk};
use crate::policy::goal::Goal;
use crate::policy::rules::rollout;
use crate::policy::{self, platforms};
use crate::report::{self, AsRead, Judgement, ReportParts, Source};

/// Checks a cluster against the version skew policy, and plans the way to the target.
///
/// It reads nothing: the same snapshot and options always give the same result. It fails only if an option does not
/// fit the cluster, such as a selector that matches no node.
pub fn judge(snapshot: Snapshot, options: &Options) -> Result<Judgement, Error> {
    Seen::of(snapshot, options)?.judge(options, &[])
}

/// For tests that build the inventory themselves: the stages after it, as if the steps `done` had been carried out.
#[doc(hidden)]
pub fn judge_inventory(
    inventory: Inventory,
    source: Source,
    options: &Options,
    done: &[Step],
) -> Result<Judgement, Error> {
    Seen::without_excluded(inventory.settled(), source, options)?.judge(options, done)
}

impl Seen {
    /// Runs the stages on the cluster as it would be with the assumptions of `options`, and after the steps `done`.
    pub(crate) fn judge(mut self, options: &Options, done: &[Step]) -> Result<Judgement, Error> {
        let goal = Goal::of(&options.question, &self.inventory, true);
        let patch = goal.filter(|it| it.release.has_patch() && !options.question.rollback);
        let Some(gap) = patch.and_then(|it| gaps::unpatched_hosts(&self.inventory, it.release)) else {
            return self.stages(options, done);
        };
        // With any other answer than DONE, the gap would stop the job that finishes the patch.
        let judgement = self.clone().stages(options, done)?;
        if !judgement.is_done() {
            return Ok(judgement);
        }
        self.inventory.gaps.insert(0, gap);
        self.stages(options, done)
    }

    fn stages(self, options: &Options, done: &[Step]) -> Result<Judgement, Error> {
        let as_read = (!options.assume.is_empty()).then(|| as_read(&self.inventory, options));
        let (inventory, mut assumed) = assumption::assume(self.inventory, &options.assume)
            .map_err(|error| Error::unmatched("--assume", &error))?;
        assumed.extend(walk::assumed(done));
        let mut own = walk::after(inventory, done);
        if options.question.rollback {
            own.forget_starts(|_, _| true);
        }
        let inventory = &own;

        let policy = platforms::choose(&options.policy, inventory);
        let (question, reached) = options.question_for(inventory)?;
        let staged = rollout::reached(&options.question, inventory);
        let assessment = policy::evaluate_by(policy::rules::ALL, inventory, &policy, &question, staged);
        let plan_flags = PlanOptions {
            rollout: question.rollout.clone(),
            ..options.plan.clone()
        };
        let rest = Goal::of(&options.question, inventory, reached.is_some())
            .map(|goal| Rest::of(goal, options.question.rollback, (inventory, &policy), &plan_flags));
        if let Some((names, rest)) = question.rollout.as_ref().zip(rest.as_ref()) {
            check_rollout(names, &rest.goal, inventory, options)?;
        }
        let planned = (rest.as_ref())
            .and_then(|rest| plan::if_needed(rest, inventory, &policy, &assessment, plan_flags));
        let (plan, plan_facts) = planned.unzip();
        let obstacle = plan.as_ref().and_then(Planned::obstacle);
        let path = plan::path::path(inventory, &policy, &question, &assessment, obstacle);
        let failing_today = assessment.failing_today(options.question.fail_on);

        let (report, assessed) = report::assemble(ReportParts {
            inventory,
            question: &question,
            assessment,
            policy: &policy,
            path,
            plan,
            source: self.source,
            assumed,
            excluded: self.excluded,
        });
        let patched = rest
            .as_ref()
            .and_then(|rest| plan::patch::with_patch(report.plan.as_ref(), rest, inventory));
        let mut judgement = Judgement {
            patched,
            masker: self.masker,
            read_at: self.read_at,
            plan_facts: plan_facts.unwrap_or_default(),
            has_table_rows: inventory.extras.has_table_rows,
            lacks_operators: inventory.lacks_operators,
            reached,
            expects: options.expects(),
            unmatched_excludes: self.unmatched_excludes,
            as_read: as_read.flatten(),
            ..Judgement::new(report)
        };
        judgement.show_controllers(inventory);
        judgement.settle_progress(rest, inventory);
        let foreseen = advice::Foreseen {
            stopping: risks::replacing_commands(&judgement, inventory, options),
            without_kube_proxy: risks::without_kube_proxy(&judgement, inventory, options),
        };
        advice::add(
            &mut judgement,
            inventory,
            foreseen,
            self.cluster_entry,
            &policy,
            options,
        );
        risks::add(&mut judgement, inventory, options);
        waivers::add(&mut judgement, inventory, options);
        judgement.add_rows(own, &assessed, &policy);
        judgement.settle_gate(&failing_today, options.fail_on_skip);
        Ok(judgement)
    }
}

fn check_rollout(
    rollout: &[String],
    goal: &Goal,
    inventory: &Inventory,
    options: &Options,
) -> Result<(), Error> {
    let unchecked = crate::risks::unchecked(inventory, false);
    let is_excused = options.is_one_of_many
        || options.question.rollback
        || unchecked.iter().any(|it| !it.is_about_drains());
    if is_excused || !policy::rollout_list::is_mistaken(rollout, goal, inventory, options.verify) {
        return Ok(());
    }
    let names = crate::render::sentences::names(rollout, 5);
    Err(Error::new(format!("the rollout list matches no node: {names}"))
        .hint("give the names that kubectl get nodes prints, or pool/NAME; for a node that was replaced, give the new name"))
}

/// The findings without the assumptions, so that a what-if can show its difference.
fn as_read(inventory: &Inventory, options: &Options) -> Option<AsRead> {
    let (question, _) = options.question_for(inventory).ok()?;
    let policy = platforms::choose(&options.policy, inventory);
    Some(AsRead::of(policy::evaluate(inventory, &policy, &question)))
}
