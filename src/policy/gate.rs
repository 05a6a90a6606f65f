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
use crate::inventory::{Inventory, Unread};

/// The result of the gate.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Gate {
    /// The lowest severity that fails the gate; `None` for `--fail-on never`.
    pub fail_on: Option<Severity>,
    /// Whether the gate ignores required gaps.
    pub allow_incomplete: bool,
    pub passed: bool,
    pub exit_code: u8,
}

impl Gate {
    /// The threshold without `--fail-on`.
    pub const fn default_threshold(has_target: bool) -> Severity {
        if has_target {
            Severity::Blocker
        } else {
            Severity::Warning
        }
    }

    /// The gate for a judgement, by its worst finding.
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

    pub(crate) const fn with_result(self, passed: bool) -> Self {
        let exit_code = if passed { 0 } else { 2 };
        Self {
            passed,
            exit_code,
            ..self
        }
    }

    /// Whether a gap fails the gate. A target that cannot be judged passes only with `--fail-on never`.
    pub(crate) fn fails_on_gap(self, gap: &Gap) -> bool {
        let is_let_pass = self.allow_incomplete && gap.capability() != Capability::Target;
        gap.required && self.fail_on.is_some() && !is_let_pass
    }

    /// Whether a finding with that severity fails the gate.
    pub fn fails_on(&self, severity: Severity) -> bool {
        self.fail_on.is_some_and(|threshold| severity >= threshold)
    }
}

/// The verdict: blocked with any blocker, else unknown with any required gap, else ready.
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

/// Whether today's state is within the policy, whatever the target is.
pub(super) fn is_in_policy_today(findings: &[Finding], gaps: &[Gap]) -> Option<bool> {
    if findings.iter().any(Finding::is_out_of_policy_today) {
        return Some(false);
    }
    (!gaps.iter().any(Gap::hides_versions)).then_some(true)
}

/// The lowest severity that fails the gate; `None` for `--fail-on never`.
pub(super) const fn lowest_failing_severity(fail_on: Option<FailOn>, has_target: bool) -> Option<Severity> {
    match fail_on {
        None => Some(Gate::default_threshold(has_target)),
        Some(FailOn::Severity(severity)) => Some(severity),
        Some(FailOn::Never) => None,
    }
}

/// The result of the gate. Accepted findings are ignored; gaps cannot be accepted.
pub(super) fn decide_gate(
    question: &Question,
    findings: &[Finding],
    accepted: &Acceptance,
    gaps: &[Gap],
    verdict: Verdict,
) -> Gate {
    let threshold = lowest_failing_severity(question.fail_on, question.is_about_a_move());
    let counting = findings.iter().filter(|finding| !accepted.covers(finding));
    let worst = counting.map(|finding| finding.severity).max();
    // If the blockers are accepted, a required gap still counts, although the verdict is not unknown.
    let is_incomplete = gaps.iter().any(|gap| gap.required);
    let verdict = if is_incomplete { Verdict::Unknown } else { verdict };
    Gate::new(threshold, question.allow_incomplete, worst, gaps, verdict)
}

/// The gap that must be added if an inventory has something unread and no required gap for it.
///
/// Collectors and readers normally add these gaps, with the command that closes them. This one is a safeguard: however
/// an inventory was made, nothing unread may count as judged.
pub(super) fn gap_for_unread_data_without_own_gap(
    inventory: &Inventory,
    apiservers: Option<Apiservers>,
) -> Option<Gap> {
    if inventory.gaps.iter().any(Gap::hides_versions) {
        return None;
    }
    let reason = first_unread_reason(inventory, apiservers)?;
    Some(Gap {
        partial: inventory.has_any_version(),
        ..Gap::new(true, reason)
    })
}

/// The first required thing that the inventory shows to be unread, as the reason for a gap.
fn first_unread_reason(inventory: &Inventory, apiservers: Option<Apiservers>) -> Option<GapReason> {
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
        .filter(|proxy| proxy.version.is_none() && proxy.unread != Some(Unread::Optional));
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
    let judged = || inventory.nodes.iter().filter(|node| node.is_judged());
    if judged().next().is_none() {
        return Some(GapReason::NoNodeToJudge {
            excluded: inventory.nodes.iter().any(|node| node.excluded),
        });
    }
    let mut nodes: Vec<(String, Option<String>)> = judged()
        .filter(|node| node.kubelet.version.is_none())
        .map(|node| (node.name.clone(), node.kubelet.raw.clone()))
        .collect();
    nodes.sort();
    (!nodes.is_empty()).then_some(GapReason::KubeletsUnread { nodes })
}
