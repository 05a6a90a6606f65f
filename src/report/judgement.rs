//! The result of the entry point: the [`Report`], and the values of the other stages.

use std::ops::Deref;

use super::as_read::AsRead;
use super::good_until::SupportedControlPlaneMinors;
use super::model::Report;
use super::preflight::{Preflight, WayOn};
use crate::advice::Advice;
use crate::collect::masking::SecretMasker;
use crate::plan::facts::PlanFacts;
use crate::plan::rest::TargetProgress;
use crate::plan::steps::Plan;
use crate::policy::question::Target;
use crate::risks::{Risk, Unchecked};

/// How far the cluster's versions have progressed towards the target.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum UpgradeOutcome {
    /// There is no target, or it is below the control plane.
    NoGoal,
    /// The cluster is one of several that are checked together, and its control plane is newer than the target.
    Beyond,
    /// A component that the upgrade or rollback includes has not reached the target.
    Unfinished,
    /// Everything that was read has reached the target, but a required version or a patch version is unknown.
    Unconfirmed,
    Done,
}

impl UpgradeOutcome {
    pub(crate) const fn has_nothing_left(self) -> bool {
        matches!(self, Self::Done | Self::Beyond)
    }
}

/// Where the flags of a run expect the cluster to be, relative to the target.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ExpectedProgress {
    /// The cluster is expected not to have reached the target yet.
    BeforeTarget,
    /// The cluster may be before the target or at it: `--allow-reached`.
    BeforeOrAtTarget,
    /// The cluster must be at the target: `--verify`.
    AtTarget,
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
    /// Whether the platform's default plan upgrades all nodes after every control plane upgrade.
    pub(crate) is_lockstep_usual: bool,
    pub(crate) good_until: SupportedControlPlaneMinors,
    /// The plan followed by the steps that install a patch version; `None` if there are no such steps.
    pub(crate) patched: Option<Plan>,
    pub(crate) advice: Advice,
    /// Hides the credentials that were used to read the cluster, wherever the output would repeat them from a server's
    /// response.
    pub(crate) masker: SecretMasker,
    pub(crate) risks: Vec<Risk>,
    pub(crate) unchecked: Vec<Unchecked>,
    /// Whether the plan drains nodes, and the disruption budgets were not read in full.
    pub(crate) lacks_drain_check: bool,
    /// Whether the gate fails if disruption budgets could not be checked for a drain: `--check-drains` was given with
    /// `--fail-on-risk`.
    pub(crate) requires_drain_check: bool,
    /// Whether `--check-drains` was typed.
    pub(crate) asks_for_drains: bool,
    pub(crate) preflight: Preflight,
    /// How to go on without the nodes of the steps for which `--preflight` stops, or without those that `--verify` finds left.
    pub(crate) way_past_nodes: Option<WayOn>,
    /// Whether a node was read from a row of a printed table, and not from a Node object.
    pub(crate) has_table_rows: bool,
    /// Whether a dump has the pods of OpenShift's control plane, and not the ClusterOperators with their versions.
    pub(crate) lacks_operators: bool,
    pub(crate) reached: Option<String>,
    /// The target version, and the components that have not reached it yet; `None` if there is no version to reach.
    pub(crate) rest: Option<TargetProgress>,
    /// The components that are still below the target, in a run over several clusters where this cluster's control plane
    /// is already past the target. `rest` is then `None`.
    pub(crate) behind: Option<TargetProgress>,
    pub(crate) outcome: UpgradeOutcome,
    /// The selectors of `--exclude` that match no node. `--allow-reached` tolerates them, because the upgrade may have
    /// removed their nodes.
    pub(crate) unmatched_excludes: Vec<String>,
    pub(crate) cordoned_hosts: Vec<String>,
    /// The workers that are being removed or are stopped on purpose, except virtual and excluded ones; sorted.
    pub(crate) leaving: Vec<String>,
    /// All Nodes that are being deleted; sorted.
    pub(crate) being_deleted: Vec<String>,
    /// The nodes that host the control plane or etcd, sorted.
    pub(crate) servers: Vec<String>,
    pub(crate) as_read: Option<AsRead>,
    pub(crate) read_at: ReadAt,
}

impl Judgement {
    /// Replaces `next`, `+N` or the implied target of a rollback with the minor that it means now, so that the target
    /// stays the same while a watched cluster changes.
    #[cfg_attr(
        not(any(feature = "live", feature = "tui")),
        expect(dead_code, reason = "nothing follows a cluster")
    )]
    pub(crate) fn replace_relative_target_with_minor(&self, target: &mut Option<Target>) {
        if let (None | Some(Target::Next | Target::Plus(_)), Some(rest)) = (&target, &self.rest) {
            *target = Some(Target::Minor(rest.goal.minor()));
        }
    }

    /// The plan that the output shows, including the steps that install a patch version.
    pub(crate) fn plan_including_patch_steps(&self) -> Option<&Plan> {
        self.patched.as_ref().or(self.plan.as_ref())
    }

    /// How to carry out the plan: the commands for each step, its side effects, and how long each pool's upgrade can
    /// wait.
    pub fn advice(&self) -> &Advice {
        &self.advice
    }

    /// The target as text, if all kube-apiservers already run it. The report then checks the cluster as it is now, and
    /// has a plan only if other components have yet to reach the target.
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

    /// The checks of node drains and of k0s controllers that could not be made. They change no verdict. A missing check
    /// of drains fails the gate if a step drains a node and both `check_drains` and `fail_on_risk` are set.
    pub fn unchecked(&self) -> &[Unchecked] {
        &self.unchecked
    }

    /// The answer for the real cluster, if `--assume` makes this one hypothetical.
    pub fn as_read(&self) -> Option<&AsRead> {
        self.as_read.as_ref()
    }

    /// Takes the [`Report`] out, and drops the advice and the risks.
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
