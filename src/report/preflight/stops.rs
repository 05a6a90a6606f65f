//! The causes of STOP, each with its nodes and its way on.

use super::Refusal;
use crate::advice::EtcdPatchBy;
use crate::hints::Choice;
use crate::inventory::gap::{Capability, Gap};
use crate::inventory::version::Minor;
use crate::plan::steps::{Reason, Step, StepKind};
use crate::report::{FindingRow, GateFailureCause, Judgement};
use crate::risks::{CgroupEvidence, Evidence, PreflightStop, Risk, Unchecked};

/// One cause of STOP.
pub(crate) struct Stop<'a> {
    pub(crate) cause: StopCause<'a>,
    /// The nodes for which the check stops. Empty if the cause is not about nodes.
    pub(crate) nodes: Vec<&'a String>,
    pub(crate) way_on: Option<WayOn>,
}

#[derive(Clone, Copy)]
pub(crate) enum StopCause<'a> {
    /// A risk that shows an unhealthy control plane.
    Unhealthy(&'a Risk),
    /// A risk for which the upgrade is known to fail or do harm.
    Risk(&'a Risk),
    Refused(&'a Refusal),
    /// The control plane must reach this minor before the target.
    SkippedMinor(Minor),
    Finding(&'a FindingRow),
    /// A step that the plan has before the upgrade, although no blocker says so.
    EarlierStep {
        step: &'a Step,
        /// Whether the policy lets its nodes stay as they are.
        may_stay: bool,
    },
    MissingData(&'a Gap),
    RefusedTarget(&'a Gap),
    /// A risk that stops the check only with `--fail-on-risk`.
    OtherRisk(&'a Risk),
    UncheckedDrains(&'a Unchecked),
}

/// How to go on without the fix of a cause.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum WayOn {
    /// A waiver, which STOP prints, because a fix may leave no trace in the cluster.
    PrintedWaiver,
    /// A waiver that the operator has to write.
    Waiver,
    /// `--finish-nodes=false`.
    FewestNodeUpgrades,
    AllowIncomplete,
}

impl WayOn {
    /// The way on from a risk for which the upgrade would fail. Some have a remedy after which the cluster looks the same,
    /// such as a flag of kubeadm or a boot option.
    pub(crate) fn of_stopping_risk(risk: &Risk) -> Option<Self> {
        let leaves_no_trace = match risk.evidence {
            Evidence::KubeadmEtcd { patch, .. } => {
                matches!(patch, EtcdPatchBy::TagBefore(_) | EtcdPatchBy::TagInStep)
            }
            Evidence::CgroupV1 { sign, .. } => sign != CgroupEvidence::Label,
            Evidence::EtcdPatch { is_guess, .. } => is_guess,
            Evidence::EtcdImageVolume { .. } => true,
            _ => false,
        };
        match risk.preflight_stop {
            PreflightStop::Always => Some(Self::Waiver),
            _ => leaves_no_trace.then_some(Self::PrintedWaiver),
        }
    }
}

impl Judgement {
    /// The causes for which `--preflight` answers STOP. Empty if it answers GO, and without that flag.
    pub(crate) fn stops(&self) -> Vec<Stop<'_>> {
        let causes = self.gate_failure_causes().take_while(|_| self.preflight.is_asked);
        causes.filter_map(|cause| self.stop_for(cause)).collect()
    }

    fn stop_for<'a>(&'a self, cause: GateFailureCause<'a>) -> Option<Stop<'a>> {
        let (cause, nodes, way_on): (_, &[String], _) = match cause {
            GateFailureCause::Risk(whole) => match self.stopping_part_of(whole) {
                None => (
                    StopCause::OtherRisk(whole),
                    &whole.open_nodes,
                    Some(WayOn::Waiver),
                ),
                Some(own) if own.preflight_stop == PreflightStop::Always => (
                    StopCause::Unhealthy(own),
                    own.nodes(),
                    WayOn::of_stopping_risk(own),
                ),
                Some(own) => (StopCause::Risk(own), own.nodes(), WayOn::of_stopping_risk(own)),
            },
            GateFailureCause::Refused(own) => {
                (StopCause::Refused(own), &own.nodes, Some(WayOn::PrintedWaiver))
            }
            GateFailureCause::Finding(own) => match self.path_if_finding_fails_on_skipped_minors(own) {
                Some(path) => (StopCause::SkippedMinor(*path.minors.first()?), &[], None),
                None => (StopCause::Finding(own), &own.nodes, None),
            },
            GateFailureCause::StepFirst(step) => return Some(self.stop_for_earlier_step(step)),
            GateFailureCause::Gap(gap) if gap.capability() == Capability::Target => {
                (StopCause::RefusedTarget(gap), &[], None)
            }
            GateFailureCause::Gap(gap) => (StopCause::MissingData(gap), &[], Some(WayOn::AllowIncomplete)),
            GateFailureCause::Drains(own) => {
                (StopCause::UncheckedDrains(own), &[], Some(WayOn::AllowIncomplete))
            }
            GateFailureCause::Left(_) | GateFailureCause::UnknownPatch(_) | GateFailureCause::AllLeaving => {
                return None;
            }
        };
        let nodes = nodes.iter().collect();
        Some(Stop { cause, nodes, way_on })
    }

    fn stop_for_earlier_step<'a>(&'a self, step: &'a Step) -> Stop<'a> {
        let is_optional = |node: &&String| self.plan_facts.may_stay.binary_search(node).is_ok();
        let nodes = self.nodes_without_excuse(step);
        let may_stay = matches!(step.reason, Reason::FinishNodes { .. })
            || step.kind == StepKind::Kubelets && !nodes.is_empty() && nodes.iter().all(is_optional);
        let has_way_on = may_stay && !self.choices.has(Choice::FinishNodes(false));
        Stop {
            cause: StopCause::EarlierStep { step, may_stay },
            nodes,
            way_on: has_way_on.then_some(WayOn::FewestNodeUpgrades),
        }
    }
}
