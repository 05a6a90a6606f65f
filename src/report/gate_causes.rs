//! Why the gate fails. The gate of a judgement is settled here, from these causes alone, and every format names them.

use super::judgement::{ExpectedProgress, Judgement, UpgradeOutcome};
use super::model::{FindingRow, Report};
use crate::inventory::gap::Gap;
use crate::plan::refusal::Refusal;
use crate::plan::rest::TargetProgress;
use crate::plan::steps::{Reason, Step};
use crate::policy::evidence::{Evidence, Path};
use crate::policy::gate::Gate;
use crate::policy::verdict::Severity;
use crate::policy::waivers::STEP_REFUSED;
use crate::risks::{Risk, Unchecked};

#[derive(Clone, Copy)]
pub(crate) enum GateFailureCause<'a> {
    Finding(&'a FindingRow),
    Gap(&'a Gap),
    Risk(&'a Risk),
    /// `--preflight` has found a step that the plan has before the control plane upgrade, and that no blocker stands for.
    StepFirst(&'a Step),
    /// `--preflight` has found that kubeadm would refuse the control plane upgrade.
    Refused(&'a Refusal),
    /// `--verify` has found a component that has not reached the target version.
    Left(&'a TargetProgress),
    /// `--verify` cannot confirm that the target is reached, because the patch version of a component is unknown.
    UnknownPatch(&'a TargetProgress),
    /// `--verify` has found that all nodes which the upgrade includes are being removed or are stopped.
    AllLeaving,
    /// A step drains a node, and the requested check of disruption budgets (`--check-drains`) was not made.
    Drains(&'a Unchecked),
}

/// The answer of `--verify`: whether the upgrade or rollback is complete.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum VerifyAnswer {
    NotDone,
    Unknown,
    Done,
}

impl<'a> GateFailureCause<'a> {
    /// The key of the finding, risk or rule. Other causes have none: an unfinished upgrade is `not-done`, and missing data is
    /// `not-assessed`.
    pub(crate) fn finding_or_risk_key(self) -> &'a str {
        match self {
            Self::Finding(finding) => &finding.key,
            Self::Left(_) | Self::AllLeaving => "not-done",
            Self::Gap(_) | Self::UnknownPatch(_) | Self::Drains(_) => "not-assessed",
            Self::Risk(risk) => risk.key(),
            Self::Refused(_) => STEP_REFUSED,
            Self::StepFirst(step) => match step.reason {
                Reason::BeforeHop { rule, .. } | Reason::MendToday { rule } => rule.key(),
                _ => "not-done",
            },
        }
    }
}

impl Report {
    /// The minors on the way to the target, if this finding lists them and fails the gate only because of
    /// `--fail-on-skip`.
    pub(crate) fn path_if_finding_fails_on_skipped_minors<'a>(
        &self,
        finding: &'a FindingRow,
    ) -> Option<&'a Path> {
        match &finding.evidence {
            Evidence::Path(path) if finding.fails_gate && !self.gate.fails_on(finding.severity) => Some(path),
            _ => None,
        }
    }

    /// The path to the target, if `--fail-on-skip` is among the reasons why the gate fails.
    pub(crate) fn path_if_gate_fails_on_skipped_minors(&self) -> Option<&Path> {
        self.findings
            .iter()
            .find_map(|finding| self.path_if_finding_fails_on_skipped_minors(finding))
    }
}

impl Judgement {
    /// Why the gate fails, in this order: components that have not reached the target, findings, a step that must come
    /// first or is refused, missing data, and risks. Empty if it passes.
    pub(crate) fn gate_failure_causes(&self) -> impl Iterator<Item = GateFailureCause<'_>> {
        let verifies = self.expects == ExpectedProgress::AtTarget;
        let rest = self.rest.as_ref().filter(|_| verifies);
        let left = rest.filter(|_| self.outcome == UpgradeOutcome::Unfinished);
        let unknown = rest.filter(|it| !it.unknown.is_empty() && !self.gate.allow_incomplete);
        // What was not read is not verified, even with `--fail-on never`.
        let of_gaps = Gate {
            fail_on: self.gate.fail_on.or(verifies.then_some(Severity::Blocker)),
            ..self.gate
        };
        let findings = self.findings.iter().filter(|finding| finding.fails_gate);
        let gaps = self
            .not_assessed
            .iter()
            .filter(move |gap| of_gaps.fails_on_gap(gap));
        let risks = self.risks.iter().filter(|risk| risk.fails_gate());
        let refusal = self
            .preflight
            .refusal
            .as_ref()
            .filter(|_| self.preflight.is_asked);
        let are_all_leaving = left.is_none() && rest.is_some_and(|rest| rest.is_all_leaving);
        (left.map(GateFailureCause::Left).into_iter())
            .chain(are_all_leaving.then_some(GateFailureCause::AllLeaving))
            .chain(findings.map(GateFailureCause::Finding))
            .chain(self.step_that_stops_preflight().map(GateFailureCause::StepFirst))
            .chain(refusal.map(GateFailureCause::Refused))
            .chain(gaps.map(GateFailureCause::Gap))
            .chain(unknown.map(GateFailureCause::UnknownPatch))
            .chain(risks.map(GateFailureCause::Risk))
            .chain(self.skipped_checks_failing_gate().map(GateFailureCause::Drains))
    }

    /// Whether the gate fails because the check in `unchecked` was not made.
    pub(crate) fn gate_fails_on_skipped_check(&self, unchecked: &Unchecked) -> bool {
        self.requires_drain_check && unchecked.is_about_drains()
    }

    pub(crate) fn skipped_checks_failing_gate(&self) -> impl Iterator<Item = &Unchecked> {
        self.unchecked
            .iter()
            .filter(|it| self.gate_fails_on_skipped_check(it))
    }

    /// The answer of `--verify`, or `None` if that was not asked.
    pub(crate) fn verify_answer(&self) -> Option<VerifyAnswer> {
        let is_seen = |cause| {
            !matches!(
                cause,
                GateFailureCause::Gap(_) | GateFailureCause::UnknownPatch(_) | GateFailureCause::Drains(_)
            )
        };
        (self.expects == ExpectedProgress::AtTarget).then(|| {
            if self.gate_failure_causes().any(is_seen) {
                VerifyAnswer::NotDone
            } else if self.outcome.has_nothing_left() && self.gate.passed {
                VerifyAnswer::Done
            } else {
                VerifyAnswer::Unknown
            }
        })
    }

    /// Whether the report says DONE: the upgrade or rollback to the target is complete.
    pub(crate) fn is_version_change_complete(&self) -> bool {
        let is_expected = self.expects != ExpectedProgress::BeforeTarget || self.reached.is_some();
        match self.verify_answer() {
            Some(verified) => verified == VerifyAnswer::Done,
            None => is_expected && self.outcome.has_nothing_left() && self.in_policy == Some(true),
        }
    }

    /// Whether `--fail-on-risk` is among the reasons why the gate fails.
    pub(crate) fn gate_fails_by_fail_on_risk_flag(&self) -> bool {
        self.gate_failure_causes().any(|cause| match cause {
            GateFailureCause::Risk(risk) => {
                !(self.preflight.is_asked && self.stopping_part_of(risk).is_some())
            }
            _ => matches!(cause, GateFailureCause::Drains(_)),
        })
    }

    /// Decides the gate as the last stage: it passes exactly if there is no cause for it to fail.
    pub(crate) fn with_gate_decided(mut self) -> Self {
        let passed = self.gate_failure_causes().next().is_none();
        self.report.gate = self.gate.with_passed_and_exit_code(passed);
        self
    }
}
