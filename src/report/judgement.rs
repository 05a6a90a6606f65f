//! The result of the entry point: the [`Report`], and the values of the other stages.

use std::ops::Deref;

use super::as_read::AsRead;
use super::good_until::GoodUntil;
use super::model::Report;
use crate::advice::Advice;
use crate::collect::masking::Masker;
use crate::plan::facts::PlanFacts;
use crate::plan::rest::Rest;
use crate::plan::steps::Plan;
use crate::policy::question::Target;
use crate::risks::{Risk, Unchecked};

/// How far the cluster is from the goal, by its versions.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Outcome {
    /// There is no target, or it is below the control plane.
    NoGoal,
    /// One of many clusters, which is past the target.
    Beyond,
    /// Something is left.
    Unfinished,
    /// Nothing that was read is left, but a required version or a patch is unknown.
    Unconfirmed,
    Done,
}

impl Outcome {
    pub(crate) const fn has_nothing_left(self) -> bool {
        matches!(self, Self::Done | Self::Beyond)
    }
}

/// Where the question takes the cluster to be.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Expects {
    /// Before the target.
    Move,
    /// Before it or at it: `--allow-reached`.
    Either,
    /// At it: `--verify`.
    End,
}

/// When a live cluster was read. All are equal, because a later read of the same state is no change for `--until changed`.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct ReadAt(pub(crate) Option<jiff::Timestamp>);

impl PartialEq for ReadAt {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

/// The answer about one cluster. It dereferences to its [`Report`]: `verdict`, `gate`, `nodes`, `findings`, `plan` …
#[derive(Clone, Debug, PartialEq)]
#[expect(clippy::struct_excessive_bools, reason = "each is a separate fact")]
pub struct Judgement {
    pub(crate) report: Report,
    pub(crate) plan_facts: PlanFacts,
    pub(crate) good_until: GoodUntil,
    /// The steps of the plan and then those of a patch, if a patch has steps.
    pub(crate) patched: Option<Plan>,
    pub(crate) advice: Advice,
    /// The credentials with which the cluster was read. Where a server repeats them, they are masked in the output.
    pub(crate) masker: Masker,
    pub(crate) risks: Vec<Risk>,
    pub(crate) unchecked: Vec<Unchecked>,
    /// Whether the plan drains nodes, and the disruption budgets were not read in full.
    pub(crate) lacks_drain_check: bool,
    /// Whether the gate fails if so: `--check-drains` was typed beside `--fail-on-risk`.
    pub(crate) requires_drain_check: bool,
    /// Whether `--check-drains` was typed.
    pub(crate) asks_for_drains: bool,
    /// Whether the question is that of `--preflight`.
    pub(crate) asks_preflight: bool,
    /// Whether a row of a table counts as a node.
    pub(crate) has_table_rows: bool,
    /// Whether a dump has the pods of OpenShift's control plane, and not the ClusterOperators with their versions.
    pub(crate) lacks_operators: bool,
    pub(crate) reached: Option<String>,
    /// The goal and what is left of it; `None` if there is no goal.
    pub(crate) rest: Option<Rest>,
    /// For one of many clusters that is past the target, and so has no goal: what is still below that target.
    pub(crate) behind: Option<Rest>,
    pub(crate) outcome: Outcome,
    /// The selectors of `--exclude` whose nodes may be gone by now.
    pub(crate) unmatched_excludes: Vec<String>,
    pub(crate) cordoned_hosts: Vec<String>,
    /// The judged workers that need not run, sorted.
    pub(crate) leaving: Vec<String>,
    /// The nodes that are no workers, sorted.
    pub(crate) servers: Vec<String>,
    pub(crate) as_read: Option<AsRead>,
    pub(crate) read_at: ReadAt,
}

impl Judgement {
    /// Replaces `next` or `+N` by what it means now, so that a target does not move with the cluster.
    #[cfg_attr(
        not(any(feature = "live", feature = "tui")),
        expect(dead_code, reason = "nothing follows a cluster")
    )]
    pub(crate) fn fix_target(&self, target: &mut Option<Target>) {
        if let (None | Some(Target::Next | Target::Plus(_)), Some(rest)) = (&target, &self.rest) {
            *target = Some(Target::Minor(rest.goal.minor()));
        }
    }

    /// All steps that there are, as people are shown them.
    pub(crate) fn whole_plan(&self) -> Option<&Plan> {
        self.patched.as_ref().or(self.plan.as_ref())
    }

    /// How to carry out the plan: each pool's own deadline, what a step also does, and the commands.
    pub fn advice(&self) -> &Advice {
        &self.advice
    }

    /// The target, if it counts as reached because all kube-apiservers run it. The report is then about today, and has
    /// a plan only while something else is left of the upgrade.
    pub fn reached(&self) -> Option<&str> {
        self.reached.as_deref()
    }

    /// What can stop a step of the plan or do harm, in the order of the steps. Risks change neither the plan nor the verdict.
    pub fn risks(&self) -> &[Risk] {
        &self.risks
    }

    /// The risks that concern the step with this number.
    pub fn risks_at(&self, step: usize) -> impl Iterator<Item = &Risk> {
        self.risks.iter().filter(move |risk| risk.steps().contains(&step))
    }

    /// Drains and k0s controllers that could not be checked. This changes no verdict. Drains fail the gate if
    /// a step has one, with both `check_drains` and `fail_on_risk`.
    pub fn unchecked(&self) -> &[Unchecked] {
        &self.unchecked
    }

    /// With `--assume`: what the answer is for the real cluster.
    pub fn as_read(&self) -> Option<&AsRead> {
        self.as_read.as_ref()
    }

    /// The report alone.
    pub fn into_report(self) -> Report {
        self.report
    }
}

impl Deref for Judgement {
    type Target = Report;

    fn deref(&self) -> &Report {
        &self.report
    }
}
