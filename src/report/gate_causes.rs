//! Why the gate fails. The gate of a judgement is settled here, from these causes alone, and every format names them.

use super::judgement::{Expects, Judgement, Outcome};
use super::model::{FindingRow, Report};
use crate::inventory::gap::Gap;
use crate::plan::rest::Rest;
use crate::policy::evidence::{Evidence, Path};
use crate::policy::gate::Gate;
use crate::policy::verdict::Severity;
use crate::risks::{Risk, Unchecked};

#[derive(Clone, Copy)]
pub(crate) enum GateCause<'a> {
    Finding(&'a FindingRow),
    Gap(&'a Gap),
    Risk(&'a Risk),
    /// `--verify` has found something that has not reached the goal.
    Left(&'a Rest),
    /// `--verify` cannot confirm the goal, because the patch of a component is unknown.
    UnknownPatch(&'a Rest),
    /// `--verify` has found that all nodes which the goal includes are leaving the cluster.
    AllLeaving,
    /// A step drains a node, and the check of drains that was asked for was not made.
    Drains(&'a Unchecked),
}

/// The answer of `--verify`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Verified {
    NotDone,
    Unknown,
    Done,
}

/// The answer of `--preflight`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Preflight {
    Go,
    Stop,
}

impl<'a> GateCause<'a> {
    /// The key of the finding or risk. A gap has none, and is `not-assessed`.
    pub(crate) fn key(self) -> &'a str {
        match self {
            Self::Finding(finding) => &finding.key,
            Self::Left(_) | Self::AllLeaving => "not-done",
            Self::Gap(_) | Self::UnknownPatch(_) | Self::Drains(_) => "not-assessed",
            Self::Risk(risk) => risk.key(),
        }
    }
}

impl Report {
    /// The minors on the way to the target, if this finding lists them and fails the gate only because of
    /// `--fail-on-skip`.
    pub(crate) fn failing_skip_in<'a>(&self, finding: &'a FindingRow) -> Option<&'a Path> {
        match &finding.evidence {
            Evidence::Path(path) if finding.fails_gate && !self.gate.fails_on(finding.severity) => Some(path),
            _ => None,
        }
    }

    /// The path to the target, if `--fail-on-skip` is among the reasons why the gate fails.
    pub(crate) fn failing_skip(&self) -> Option<&Path> {
        self.findings
            .iter()
            .find_map(|finding| self.failing_skip_in(finding))
    }
}

impl Judgement {
    /// Why the gate fails: what is left, then findings, gaps and risks. Empty if it passes.
    pub(crate) fn gate_causes(&self) -> impl Iterator<Item = GateCause<'_>> {
        let verifies = self.expects == Expects::End;
        let rest = self.rest.as_ref().filter(|_| verifies);
        let left = rest.filter(|_| self.outcome == Outcome::Unfinished);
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
        let are_all_leaving = left.is_none() && rest.is_some_and(|rest| rest.is_all_leaving);
        (left.map(GateCause::Left).into_iter())
            .chain(are_all_leaving.then_some(GateCause::AllLeaving))
            .chain(findings.map(GateCause::Finding))
            .chain(gaps.map(GateCause::Gap))
            .chain(unknown.map(GateCause::UnknownPatch))
            .chain(risks.map(GateCause::Risk))
            .chain(self.unchecked_that_fail_gate().map(GateCause::Drains))
    }

    /// Whether the gate fails because the check in `unchecked` was not made.
    pub(crate) fn is_required(&self, unchecked: &Unchecked) -> bool {
        self.requires_drain_check && unchecked.is_about_drains()
    }

    pub(crate) fn unchecked_that_fail_gate(&self) -> impl Iterator<Item = &Unchecked> {
        self.unchecked.iter().filter(|it| self.is_required(it))
    }

    /// The answer of `--verify`, or `None` if that was not asked.
    pub(crate) fn verified(&self) -> Option<Verified> {
        let is_seen = |cause| {
            !matches!(
                cause,
                GateCause::Gap(_) | GateCause::UnknownPatch(_) | GateCause::Drains(_)
            )
        };
        (self.expects == Expects::End).then(|| {
            if self.gate_causes().any(is_seen) {
                Verified::NotDone
            } else if self.outcome.has_nothing_left() && self.gate.passed {
                Verified::Done
            } else {
                Verified::Unknown
            }
        })
    }

    /// The answer of `--preflight`, which is the result of the gate; `None` if that was not asked.
    pub(crate) fn preflight(&self) -> Option<Preflight> {
        let answer = if self.gate.passed {
            Preflight::Go
        } else {
            Preflight::Stop
        };
        self.asks_preflight.then_some(answer)
    }

    /// Whether the answer is DONE.
    pub(crate) fn is_done(&self) -> bool {
        let is_expected = self.expects != Expects::Move || self.reached.is_some();
        match self.verified() {
            Some(verified) => verified == Verified::Done,
            None => is_expected && self.outcome.has_nothing_left() && self.in_policy == Some(true),
        }
    }

    /// Whether `--fail-on-risk` is among the reasons why the gate fails.
    pub(crate) fn fails_on_risk(&self) -> bool {
        self.gate_causes().any(|cause| match cause {
            GateCause::Risk(risk) => !(self.asks_preflight && risk.stops_preflight()),
            _ => matches!(cause, GateCause::Drains(_)),
        })
    }

    /// Decides the gate as the last stage: it passes exactly if there is no cause for it to fail.
    pub(crate) fn with_gate_decided(mut self) -> Self {
        let passed = self.gate_causes().next().is_none();
        self.report.gate = self.gate.with_result(passed);
        self
    }
}
