//! Decides the verdict, whether today's state is within the policy, and the result of the gate. It also makes sure that
//! the verdict is never `ready` while something required is unread.

use std::collections::{BTreeMap, BTreeSet};

use super::finding::Finding;
use super::question::{FailOn, Question};
use super::verdict::{Severity, Verdict};
use super::waivers::Acceptance;
use crate::inventory::apiservers::Apiservers;
use crate::inventory::component::Component;
use crate::inventory::gap::{Capability, Gap, GapReason};
use crate::inventory::{Inventory, UnreadVersionEffect};

/// Whether the run passes, with its exit code and the options that decided it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Gate {
    /// The lowest severity that fails the gate; `None` for `--fail-on never`.
    pub fail_on: Option<Severity>,
    /// Whether the gate passes although data that the verdict needs is missing (`--allow-incomplete`).
    pub allow_incomplete: bool,
    pub passed: bool,
    pub exit_code: u8,
}

impl Gate {
    /// The lowest severity that fails the gate if `--fail-on` is not given.
    pub const fn default_threshold(has_target: bool) -> Severity {
        if has_target {
            Severity::Blocker
        } else {
            Severity::Warning
        }
    }

    /// Decides whether the run passes: by the severity of its `worst` finding against `threshold`, by missing data, and
    /// by whether the target could be checked.
    pub fn new(
        threshold: Option<Severity>,
        allow_incomplete: bool,
        worst: Option<Severity>,
        gaps: &[Gap],
        verdict: Verdict,
    ) -> Self {
        let is_refused_target = gaps
            .iter()
            .any(|gap| gap.required && gap.capability() == Capability::Target);
        let passed = threshold.is_none_or(|threshold| {
            let incomplete = verdict == Verdict::Unknown && !allow_incomplete;
            worst.is_none_or(|worst| worst < threshold) && !incomplete && !is_refused_target
        });
        Self {
            fail_on: threshold,
            allow_incomplete,
            passed,
            exit_code: if passed { 0 } else { 2 },
        }
    }

    pub(crate) const fn with_passed_and_exit_code(self, passed: bool) -> Self {
        let exit_code = if passed { 0 } else { 2 };
        Self {
            passed,
            exit_code,
            ..self
        }
    }

    /// Whether this missing data or unchecked target fails the gate. A target that cannot be checked passes only with
    /// `--fail-on never`.
    pub(crate) fn fails_on_gap(self, gap: &Gap) -> bool {
        let is_let_pass = self.allow_incomplete && gap.capability() != Capability::Target;
        gap.required && self.fail_on.is_some() && !is_let_pass
    }

    /// Whether a finding with that severity fails the gate.
    pub fn fails_on(&self, severity: Severity) -> bool {
        self.fail_on.is_some_and(|threshold| severity >= threshold)
    }
}

/// The verdict: blocked if there is a blocker, else unknown if anything required was not assessed, else ready.
pub(super) fn verdict(findings: &[Finding], gaps: &[Gap]) -> Verdict {
    if findings
        .iter()
        .any(|finding| finding.severity == Severity::Blocker)
    {
        Verdict::Blocked
    } else if gaps.iter().any(|gap| gap.required) {
        Verdict::Unknown
    } else {
        Verdict::Ready
    }
}

/// Whether today's state is within the policy, whatever the target is; `None` if no violation was found but versions are
/// missing.
pub(super) fn is_in_policy_today(findings: &[Finding], gaps: &[Gap]) -> Option<bool> {
    if findings.iter().any(Finding::is_out_of_policy_today) {
        return Some(false);
    }
    (!gaps.iter().any(Gap::is_required_and_hides_versions)).then_some(true)
}

/// The lowest severity that fails the gate; `None` for `--fail-on never`.
pub(super) const fn lowest_failing_severity(fail_on: Option<FailOn>, has_target: bool) -> Option<Severity> {
    match fail_on {
        None => Some(Gate::default_threshold(has_target)),
        Some(FailOn::Severity(severity)) => Some(severity),
        Some(FailOn::Never) => None,
    }
}

/// Decides whether the run passes. Findings that waivers cover are ignored; missing data cannot be waived.
pub(super) fn decide_gate(
    question: &Question,
    findings: &[Finding],
    accepted: &Acceptance,
    gaps: &[Gap],
    verdict: Verdict,
) -> Gate {
    let threshold = lowest_failing_severity(question.fail_on, question.asks_for_upgrade_or_rollback());
    let counting = findings.iter().filter(|finding| !accepted.covers(finding));
    let worst = counting.map(|finding| finding.severity).max();
    // If the blockers are accepted, a required gap still counts, although the verdict is not unknown.
    let is_incomplete = gaps.iter().any(|gap| gap.required);
    let verdict = if is_incomplete { Verdict::Unknown } else { verdict };
    Gate::new(threshold, question.allow_incomplete, worst, gaps, verdict)
}

/// A [`Gap`] (a record of missing data) for a required version that was not read, if the inventory records none yet.
///
/// Collectors and readers normally record missing data, with the command that supplies it. This is a safeguard: however
/// an inventory was made, nothing that was not read may count as checked.
pub(super) fn fallback_gap_for_missing_data(
    inventory: &Inventory,
    apiservers: Option<Apiservers>,
) -> Option<Gap> {
    if inventory.gaps.iter().any(Gap::is_required_and_hides_versions) {
        return None;
    }
    let reason = reason_for_first_missing_data(inventory, apiservers)?;
    Some(Gap {
        partial: inventory.has_any_version(),
        ..Gap::new(true, reason)
    })
}

/// The first kind of required data that the inventory lacks: the server version, a component's version, any node to
/// check, or a kubelet's version.
fn reason_for_first_missing_data(inventory: &Inventory, apiservers: Option<Apiservers>) -> Option<GapReason> {
    if apiservers.is_none() {
        return Some(GapReason::NoServerVersion {
            reported: inventory.server_version.clone(),
            namespace: inventory.hosted.clone(),
        });
    }
    let mut unread: BTreeMap<Component, BTreeSet<String>> = BTreeMap::new();
    let instances = inventory.instances.iter().filter(|instance| {
        instance.component != Component::CloudControllerManager && instance.effective().is_none()
    });
    for instance in instances {
        unread
            .entry(instance.component)
            .or_default()
            .insert(instance.name.clone());
    }
    let proxies = inventory
        .nodes
        .iter()
        .filter(|node| node.is_judged())
        .flat_map(|node| &node.proxies)
        .chain(&inventory.stray_proxies)
        .filter(|proxy| proxy.version.is_none() && proxy.unread != Some(UnreadVersionEffect::Optional));
    for proxy in proxies {
        unread
            .entry(Component::KubeProxy)
            .or_default()
            .insert(proxy.pod.clone());
    }
    if let Some((component, names)) = unread.into_iter().next() {
        return Some(GapReason::InstancesUnread {
            component,
            names: names.into_iter().collect(),
        });
    }
    if let Some(gap) = inventory.gap_if_no_node_is_judged() {
        return Some(gap);
    }
    let mut nodes: Vec<(String, Option<String>)> = (inventory.nodes.iter())
        .filter(|node| node.is_judged() && node.kubelet.version.is_none())
        .map(|node| (node.name.clone(), node.kubelet.raw.clone()))
        .collect();
    nodes.sort();
    (!nodes.is_empty()).then_some(GapReason::KubeletsUnread { nodes })
}
