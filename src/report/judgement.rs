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
    /// The cluster is one of many, and is past the target.
    Beyond,
    /// Something that the goal includes has not reached it.
    Unfinished,
    /// Everything that was read has reached the goal, but a required version or a patch is unknown.
    Unconfirmed,
    Done,
}

impl Outcome {
    pub(crate) const fn has_nothing_left(self) -> bool {
        matches!(self, Self::Done | Self::Beyond)
    }
}

/// Where the question expects the cluster to be, relative to the target.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Expects {
    /// The cluster has not reached the target yet.
    Move,
    /// The cluster may be before the target or at it: `--allow-reached`.
    Either,
    /// The cluster must be at the target: `--verify`.
    End,
}

/// When a live cluster was read. All values compare as equal, because a later read of the same state is no change for
/// `--until changed`.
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
    /// Whether a missing check of drains fails the gate: `--check-drains` was typed beside `--fail-on-risk`.
    pub(crate) requires_drain_check: bool,
    /// Whether `--check-drains` was typed.
    pub(crate) asks_for_drains: bool,
    /// Whether the question is that of `--preflight`.
    pub(crate) asks_preflight: bool,
    /// Whether a node was read from a row of a printed table, and not from a Node object.
    pub(crate) has_table_rows: bool,
    /// Whether a dump has the pods of OpenShift's control plane, and not the ClusterOperators with their versions.
    pub(crate) lacks_operators: bool,
    pub(crate) reached: Option<String>,
    /// The goal and what is left of it; `None` if there is no goal.
    pub(crate) rest: Option<Rest>,
    /// What is still below the target in a cluster that is one of many and whose control plane is past the target. Such a
    /// cluster has no goal.
    pub(crate) behind: Option<Rest>,
    pub(crate) outcome: Outcome,
    /// The selectors of `--exclude` whose nodes may be gone by now.
    pub(crate) unmatched_excludes: Vec<String>,
    pub(crate) cordoned_hosts: Vec<String>,
    /// The judged workers that need not run, such as those that are being removed; sorted.
    pub(crate) leaving: Vec<String>,
    /// The nodes that host the control plane or etcd, sorted.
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
    pub(crate) fn pin_relative_target(&self, target: &mut Option<Target>) {
        if let (None | Some(Target::Next | Target::Plus(_)), Some(rest)) = (&target, &self.rest) {
            *target = Some(Target::Minor(rest.goal.minor()));
        }
    }

    /// The plan as people are shown it, including the steps that install a patch.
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

    /// The answer for the real cluster, if `--assume` makes this one hypothetical.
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
