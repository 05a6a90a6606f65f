//! How far an upgrade has progressed. This is decided once, here; the renderers only put it into words.

use super::plans::Plans;
use crate::inventory::component::Component;
use crate::inventory::gap::Gap;
use crate::inventory::{Inventory, Node, ProxyUnit};
use crate::plan::rest::{Lag, Rest};
use crate::policy::assessment::Assessment;
use crate::policy::finding::Finding;
use crate::policy::goal::Running;
use crate::policy::rules::About;
use crate::report::{Evidence, Expects, Outcome, Severity};

/// How far an upgrade has progressed. Each field becomes the field of [`Judgement`](crate::Judgement) with the same name.
pub(super) struct Progress {
    pub(super) rest: Option<Rest>,
    pub(super) behind: Option<Rest>,
    pub(super) outcome: Outcome,
    pub(super) cordoned_hosts: Vec<String>,
    pub(super) leaving: Vec<String>,
    pub(super) servers: Vec<String>,
}

impl Progress {
    /// Decides the outcome. Nodes that are too old today, and that a plan would fix, are first added to the remaining
    /// work.
    pub(super) fn of(
        mut rest: Option<Rest>,
        inventory: &Inventory,
        assessment: &Assessment,
        plans: &Plans,
        expects: Expects,
        is_reached: bool,
    ) -> Self {
        let is_unread = assessment.gaps.iter().any(Gap::hides_versions);
        // A target that the cluster has already passed remains a goal only with `--verify`.
        let behind = rest.take_if(|it| it.goal.is_passed && expects != Expects::End);
        let rest = rest.map(|rest| {
            // If no plan was attempted, a node that is too old is assumed to be fixable.
            let is_untried =
                plans.plan.is_none() && !rest.is_rollback && (is_unread || !rest.may_nodes_move_to_goal());
            let findings = assessment.findings.iter().zip(&plans.mending);
            let mended = findings.filter(|(it, steps)| is_too_old(it) && (is_untried || !steps.is_empty()));
            mended.fold(rest, |rest, (finding, _)| {
                add_nodes_of_finding(finding, rest, inventory)
            })
        });
        let names = |is: fn(&Node) -> bool| {
            let such = inventory.nodes.iter().filter(|it| is(it));
            such.map(|it| it.name.clone()).collect()
        };
        Self {
            outcome: match &rest {
                None if is_reached && !is_unread => Outcome::Beyond,
                None => Outcome::NoGoal,
                Some(rest) if !rest.left.is_empty() => Outcome::Unfinished,
                Some(rest) if is_unread || !rest.has_arrived || !rest.unknown.is_empty() => {
                    Outcome::Unconfirmed
                }
                Some(_) => Outcome::Done,
            },
            rest,
            behind,
            cordoned_hosts: names(is_cordoned_host),
            leaving: names(|node| node.is_judged() && node.is_leaving()),
            servers: names(Node::is_server),
        }
    }
}

fn is_too_old(finding: &Finding) -> bool {
    matches!(finding.evidence, Evidence::Behind(_) | Evidence::Pair(_))
        && finding.rule.about == About::Today
        && finding.severity > Severity::Info
}

fn add_nodes_of_finding(finding: &Finding, mut rest: Rest, inventory: &Inventory) -> Rest {
    let is_pair = matches!(finding.evidence, Evidence::Pair(_));
    for node in finding
        .evidence
        .nodes()
        .iter()
        .filter_map(|name| inventory.node(name))
    {
        let kubelet = Running::kubelet(node).map(|it| Lag::of(Component::Kubelet, it, true));
        let proxies = node.proxies.iter().filter_map(|it| {
            let is_static = it.unit == ProxyUnit::Static;
            Some(Lag::of(
                Component::KubeProxy,
                Running::kube_proxy(it, &[])?,
                is_static,
            ))
        });
        let named = (kubelet.into_iter().chain(proxies))
            .filter(|it| is_pair || Some(it.component) == finding.rule.component);
        if let Some(oldest) = named.min_by_key(|it| it.release.minor) {
            rest.record_short_of_goal(oldest, Some(&node.name));
        }
    }
    rest
}

/// Whether a node is cordoned although it must run, and no provider is about to replace it.
fn is_cordoned_host(node: &Node) -> bool {
    node.cordoned && node.is_expected_to_run() && !node.upgraders.own.replaces_nodes()
}
