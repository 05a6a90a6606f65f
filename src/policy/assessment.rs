//! The result of judging one inventory, before the report is put together: findings, gaps, and the cells of the matrix.

use std::collections::BTreeSet;
use std::sync::Arc;

use super::evidence::{Evidence, NoLegalPlan};
use super::finding::Finding;
use super::gate::{self, Gate};
use super::question::{FailOn, Question};
use super::rules::{self, Rules};
use super::target::TargetAsked;
use super::verdict::{Severity, Verdict};
use super::waivers::Acceptance;
use crate::inventory::apiservers::Apiservers;
use crate::inventory::component::Component;
use crate::inventory::gap::Gap;
use crate::inventory::version::Minor;

/// The result of checking one cluster against the skew policy: findings, missing data, the verdict and the state of each
/// node.
#[derive(Clone, Debug, PartialEq)]
pub struct Assessment {
    /// The oldest and newest minor of the kube-apiservers (the emulated one, if set); `None` if no version is known.
    pub apiservers: Option<Apiservers>,
    pub target: Option<TargetAsked>,
    /// The control plane minors that each node is checked against: those on the way to the target, or the next few
    /// without a target.
    pub columns: Vec<Minor>,
    /// The findings, in report order.
    pub findings: Vec<Finding>,
    /// Which findings the waivers of `--accept` cover, and the result for each waiver.
    pub accepted: Acceptance,
    /// What could not be assessed, because data is missing or the target cannot be checked; in report order.
    pub gaps: Vec<Gap>,
    pub verdict: Verdict,
    /// Whether today's state is within the policy, whatever the target is.
    pub in_policy: Option<bool>,
    pub gate: Gate,
    pub rules: Rules,
    /// The result for each node, in the order of the inventory's nodes.
    pub rows: Vec<AssessedNode>,
    /// Kubelets below the target minor, by node name.
    pub lagging_kubelets: Vec<LaggingKubelet>,
    /// The controller managers and schedulers that are too old for any minor above the newest kube-apiserver.
    pub(crate) lagging_managers: Vec<Component>,
}

impl Assessment {
    /// The keys of the findings that would make the same run fail as OUT OF POLICY if it had no target. Findings about a
    /// version that the platform chooses are left out.
    pub(crate) fn finding_keys_failing_without_target(&self, fail_on: Option<FailOn>) -> BTreeSet<String> {
        let threshold = gate::lowest_failing_severity(fail_on, false);
        let failing = self.findings.iter().filter(|it| {
            it.is_out_of_policy_today()
                && it.evidence.cloud_manager_if_platform_picks_version().is_none()
                && threshold.is_some_and(|least| it.severity >= least)
                && !self.accepted.covers(it)
        });
        failing.map(|it| it.key().into_owned()).collect()
    }

    /// Adds the blocker that no plan reaches the target within the policy, and updates the verdict and the gate. Does
    /// nothing if there is already a blocker that no waiver covers.
    #[must_use]
    pub fn without_a_plan(mut self, stop: NoLegalPlan, question: &Question) -> Self {
        if self.accepted.has_unaccepted_blocker(&self.findings) {
            return self;
        }
        self.findings.push(Finding {
            rule: &rules::path::NO_LEGAL_PLAN,
            severity: Severity::Blocker,
            evidence: Evidence::NoLegalPlan(stop),
        });
        rules::sort_findings(&mut self.findings);
        self.verdict = gate::verdict(&self.findings, &self.gaps);
        self.gate = gate::decide_gate(question, &self.findings, &self.accepted, &self.gaps, self.verdict);
        self
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct AssessedNode {
    /// How many minors apart the node's kubelet and kube-proxy are; the largest distance if it has several kube-proxies.
    pub pair_distance: Option<u16>,
    /// The newest control-plane minor that the node supports.
    pub good_until: Option<Minor>,
    /// Whether the node's kubelet is below the target.
    pub lagging: bool,
    /// Whether the node's kubelet is below the target, and `--rollout` was given without this node.
    pub left_behind: bool,
    /// Whether today's newest apiserver is newer than the node supports.
    pub is_out_today: bool,
    pub now: Cell,
    /// The node's skew with the control plane at each minor of [`Assessment::columns`]. Nodes with the same versions
    /// share the list.
    pub hops: Arc<[Cell]>,
}

/// A kubelet below the target minor.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct LaggingKubelet {
    pub node: String,
    /// The kubelet's version as the node reports it.
    pub version: String,
}

#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Cell {
    pub state: CellState,
    /// By how many minors the kubelet is behind the newest kube-apiserver, today's or a future one; negative if it is
    /// newer, `None` if its version is unknown.
    pub kubelet: Option<i32>,
    /// By how many minors the node's kube-proxy is behind the newest apiserver. Of several, the worst one is shown.
    pub kube_proxy: Half,
    /// The keys of the findings that cause this state, sorted.
    pub reasons: Vec<String>,
}

/// How many minors a node's kube-proxy is behind the newest kube-apiserver, or why there is no such number.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Half {
    /// The node has no kube-proxy.
    Absent,
    /// The node has a kube-proxy whose version could not be read.
    Unread,
    Behind(i32),
}

/// The state of a node with the control plane at one minor. The worst state comes first in the order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[non_exhaustive]
pub enum CellState {
    Behind,
    /// The kubelet or a kube-proxy is newer than the oldest apiserver.
    Newer,
    /// A version that is needed to check the node could not be read.
    Unknown,
    /// The node is within policy at this minor, and out of policy once the newest apiserver is one minor newer.
    AtLimit,
    /// The node is within policy at this minor and at the next.
    Ok,
    /// A virtual or excluded node.
    NotJudged,
}

impl CellState {
    pub const fn name(self) -> &'static str {
        match self {
            Self::Behind => "behind",
            Self::Newer => "newer",
            Self::Unknown => "unknown",
            Self::AtLimit => "atLimit",
            Self::Ok => "ok",
            Self::NotJudged => "notJudged",
        }
    }
}
