//! How far an upgrade has progressed. This is decided once, here; the renderers only put it into words.

use super::plans::Plans;
use crate::inventory::component::Component;
use crate::inventory::gap::Gap;
use crate::inventory::{Inventory, Node, ProxyUpgradeUnit};
use crate::plan::rest::{LaggingComponent, TargetProgress};
use crate::policy::assessment::Assessment;
use crate::policy::finding::Finding;
use crate::policy::goal::RunningVersion;
use crate::policy::rules::RuleTopic;
use crate::report::{Evidence, ExpectedProgress, Severity, UpgradeOutcome};

/// How far an upgrade has progressed. Each field becomes the field of [`Judgement`](crate::Judgement) with the same name.
pub(super) struct UpgradeProgress {
    pub(super) rest: Option<TargetProgress>,
    pub(super) behind: Option<TargetProgress>,
    pub(super) outcome: UpgradeOutcome,
    pub(super) cordoned_hosts: Vec<String>,
    pub(super) leaving: Vec<String>,
    pub(super) being_deleted: Vec<String>,
    pub(super) servers: Vec<String>,
}

impl UpgradeProgress {
    /// Decides how far the upgrade has progressed. `remaining_work` is what has not reached the target yet; nodes that
    /// are too old today, and that a plan would fix, are first added to it.
    pub(super) fn from_remaining_work_and_findings(
        mut remaining_work: Option<TargetProgress>,
        inventory: &Inventory,
        assessment: &Assessment,
        plans: &Plans,
        expected_progress: ExpectedProgress,
        is_target_reached: bool,
    ) -> Self {
        let is_unread = assessment.gaps.iter().any(Gap::is_required_and_hides_versions);
        // A target that the cluster has already passed remains a goal only with `--verify`.
        let behind =
            remaining_work.take_if(|it| it.goal.is_passed && expected_progress != ExpectedProgress::AtTarget);
        let rest = remaining_work.map(|rest| {
            // If no plan was attempted, a node that is too old is assumed to be fixable.
            let is_untried = plans.plan.is_none()
                && !rest.is_rollback
                && (is_unread || !rest.is_control_plane_ready_for_nodes());
            let findings = assessment.findings.iter().zip(&plans.mending);
            let mended = findings.filter(|(it, steps)| {
                reports_component_too_old_today(it) && (is_untried || !steps.is_empty())
            });
            mended.fold(rest, |rest, (finding, _)| {
                add_finding_nodes_to_remaining_work(finding, rest, inventory)
            })
        });
        let names = |is: fn(&Node) -> bool| {
            let such = inventory.nodes.iter().filter(|it| is(it));
            such.map(|it| it.name.clone()).collect()
        };
        Self {
            outcome: match &rest {
                None if is_target_reached && !is_unread => UpgradeOutcome::Beyond,
                None => UpgradeOutcome::NoGoal,
                Some(rest) if !rest.left.is_empty() => UpgradeOutcome::Unfinished,
                Some(rest) if is_unread || !rest.has_arrived || !rest.unknown.is_empty() => {
                    UpgradeOutcome::Unconfirmed
                }
                Some(_) => UpgradeOutcome::Done,
            },
            rest,
            behind,
            cordoned_hosts: names(is_cordoned_and_must_keep_running),
            leaving: names(|node| node.is_judged() && node.is_being_removed_or_stopped()),
            being_deleted: names(Node::is_being_deleted),
            servers: names(Node::is_control_plane_or_etcd_host),
        }
    }
}

fn reports_component_too_old_today(finding: &Finding) -> bool {
    matches!(finding.evidence, Evidence::Behind(_) | Evidence::Pair(_))
        && finding.rule.about == RuleTopic::Today
        && finding.severity > Severity::Info
}

fn add_finding_nodes_to_remaining_work(
    finding: &Finding,
    mut remaining_work: TargetProgress,
    inventory: &Inventory,
) -> TargetProgress {
    let is_pair = matches!(finding.evidence, Evidence::Pair(_));
    for node in finding
        .evidence
        .nodes()
        .iter()
        .filter_map(|name| inventory.node(name))
    {
        let kubelet =
            RunningVersion::of_kubelet(node).map(|it| LaggingComponent::of(Component::Kubelet, it, true));
        let proxies = node.proxies.iter().filter_map(|it| {
            let is_static = it.unit == ProxyUpgradeUnit::Static;
            Some(LaggingComponent::of(
                Component::KubeProxy,
                RunningVersion::of_kube_proxy(it, &[])?,
                is_static,
            ))
        });
        let named = (kubelet.into_iter().chain(proxies))
            .filter(|it| is_pair || Some(it.component) == finding.rule.component);
        if let Some(oldest) = named.min_by_key(|it| it.release.minor) {
            remaining_work.record_lagging_component(oldest, Some(&node.name));
        }
    }
    remaining_work
}

/// Whether a node is cordoned although it must run, and no provider is about to replace it.
fn is_cordoned_and_must_keep_running(node: &Node) -> bool {
    node.cordoned && node.is_expected_to_run() && !node.upgraders.own.replaces_nodes()
}
