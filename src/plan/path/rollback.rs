//! Judges the hop back with the nodes as they are today: the findings, and what must go back first.

use std::collections::BTreeSet;

use super::hop::PathHop;
use crate::inventory::apiservers::Apiservers;
use crate::inventory::component::Component;
use crate::inventory::version::{Minor, Version};
use crate::inventory::{Instance, Inventory, Node};
use crate::policy::assessment::Assessment;
use crate::policy::finding::Finding;
use crate::policy::rules::{self, RuleContext, RuleTopic};
use crate::policy::skew_policy::Policy;
use crate::policy::verdict::Severity;

/// The verdict and findings for rolling the control plane back to `target`; `None` if no kube-apiserver is known.
pub(super) fn evaluate_control_plane_rollback(
    inventory: &Inventory,
    policy: &Policy,
    assessment: &Assessment,
    target: Minor,
) -> Option<PathHop> {
    let (today, newest) = (
        assessment.apiservers?,
        Apiservers::newest_binary_minor(inventory)?,
    );
    let of_today = || {
        assessment
            .rules
            .iter()
            .filter(|rule| rule.about == RuleTopic::Today)
    };
    let (about_today, about_the_move): (Vec<_>, Vec<_>) = assessment
        .findings
        .iter()
        .partition(|finding| finding.rule.about == RuleTopic::Today);
    let before = finding_keys(about_today);
    let instances: Vec<Instance> = inventory
        .instances
        .iter()
        .map(|it| instance_after_rollback(it, target))
        .collect();
    let (nodes, not_judged): (Vec<&Node>, Vec<&Node>) =
        inventory.nodes.iter().partition(|node| node.is_judged());
    let context = RuleContext {
        inventory,
        nodes: &nodes,
        not_judged: &not_judged,
        instances: &instances,
        policy,
        apiservers: Some(Apiservers {
            lo: today.lo.min(target),
            hi: target,
        }),
        min_compatibility: None,
        target: None,
        rollback: Some(target),
        rollout: None,
        rollout_reached: None,
        bound_at: Some(target),
    };
    // A new finding about today is caused by the move, and the rules about the move have already reported it.
    let still = finding_keys(&rules::apply_rules(of_today(), &context));
    let mut after = finding_keys(about_the_move.iter().copied());
    after.extend(still.intersection(&before).cloned());
    let first = about_the_move.iter().filter(|finding| {
        let moves = matches!(
            finding.rule.component,
            Some(Component::Kubelet | Component::KubeProxy)
        );
        moves && finding.severity == Severity::Blocker
    });
    let move_first: BTreeSet<String> = first.flat_map(|finding| finding.evidence.nodes()).collect();
    Some(PathHop {
        from: newest,
        to: target,
        verdict: assessment.verdict,
        added: after.difference(&before).cloned().collect(),
        resolved: before.difference(&after).cloned().collect(),
        carried: after.intersection(&before).count(),
        move_first: move_first.into_iter().collect(),
    })
}

fn finding_keys<'a>(findings: impl IntoIterator<Item = &'a Finding>) -> BTreeSet<String> {
    let findings = findings.into_iter();
    findings.map(|finding| finding.key().into_owned()).collect()
}

/// A control plane component's instance after the rollback to `minor`. An instance that is already older keeps its minor.
fn instance_after_rollback(instance: &Instance, minor: Minor) -> Instance {
    let mut instance = instance.clone();
    let goes = instance.component == Component::KubeApiserver || instance.component.is_manager();
    if let (true, Some(binary), Some(effective)) = (goes, instance.binary(), instance.effective()) {
        let (binary_after, after) = (binary.min(minor), effective.min(minor));
        if binary_after < binary {
            instance.version = Some(Version::of_minor(binary_after));
        }
        instance.emulated = (after != binary_after).then_some(after);
    }
    instance
}
