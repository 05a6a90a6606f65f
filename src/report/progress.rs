//! Where an upgrade stands. It is settled here, once, and the renderers only word it.

use super::judgement::{Expects, Judgement, Outcome};
use super::{Evidence, Severity, Verified};
use crate::inventory::component::Component;
use crate::inventory::gap::Gap;
use crate::inventory::{Inventory, Node, ProxyUnit};
use crate::plan::rest::{Lag, Rest};
use crate::policy::goal::Running;
use crate::policy::rules::About;

impl Judgement {
    /// Adds to what is left the nodes that a plan brings back within the policy, and decides the outcome.
    pub(crate) fn settle_progress(&mut self, mut rest: Option<Rest>, inventory: &Inventory) {
        let is_unread = self.not_assessed.iter().any(Gap::hides_versions);
        let names = |is: fn(&Node) -> bool| {
            inventory
                .nodes
                .iter()
                .filter(move |it| is(it))
                .map(|it| it.name.clone())
        };
        self.leaving = names(|node| node.is_judged() && node.is_leaving()).collect();
        self.servers = names(Node::is_server).collect();
        self.cordoned_hosts = names(is_cordoned_host).collect();
        // Only `--verify` holds a cluster to a target that it has passed.
        self.behind = rest.take_if(|it| it.goal.is_passed && self.expects != Expects::End);
        self.rest = rest.map(|rest| self.with_mended(rest, inventory, is_unread));
        self.outcome = match &self.rest {
            None if self.reached.is_some() && !is_unread => Outcome::Beyond,
            None => Outcome::NoGoal,
            Some(rest) if !rest.left.is_empty() => Outcome::Unfinished,
            Some(rest) if is_unread || !rest.has_arrived || !rest.unknown.is_empty() => Outcome::Unconfirmed,
            Some(_) => Outcome::Done,
        };
        let report = &self.report;
        if let Some(patched) = self.patched.as_mut().filter(|_| report.plan.is_none()) {
            patched
                .optional
                .retain(|node| report.out_today.nodes.binary_search(node).is_err());
        }
    }

    /// Whether the answer is DONE.
    pub(crate) fn is_done(&self) -> bool {
        let is_expected = self.expects != Expects::Move || self.reached.is_some();
        match self.verified() {
            Some(verified) => verified == Verified::Done,
            None => is_expected && self.outcome.has_nothing_left() && self.in_policy == Some(true),
        }
    }

    fn with_mended(&self, mut rest: Rest, inventory: &Inventory, is_unread: bool) -> Rest {
        // Without a try, nothing shows that a node cannot be mended.
        let is_untried = self.plan.is_none() && !rest.is_rollback && (is_unread || !rest.lets_nodes_follow());
        let mended = self.findings.iter().filter(|it| {
            let is_too_old = matches!(it.evidence, Evidence::Behind(_) | Evidence::Pair(_));
            is_too_old
                && it.rule.about == About::Today
                && it.severity > Severity::Info
                && (is_untried || !it.steps.is_empty())
        });
        for finding in mended {
            let is_pair = matches!(finding.evidence, Evidence::Pair(_));
            for node in finding.nodes.iter().filter_map(|name| inventory.node(name)) {
                let kubelet = Running::kubelet(node).map(|it| Lag::of(Component::Kubelet, it, true));
                let proxies = node.proxies.iter().filter_map(|it| {
                    Some(Lag::of(
                        Component::KubeProxy,
                        Running::kube_proxy(it, &[])?,
                        it.unit == ProxyUnit::Static,
                    ))
                });
                let named = (kubelet.into_iter().chain(proxies))
                    .filter(|it| is_pair || Some(it.component) == finding.rule.component);
                if let Some(oldest) = named.min_by_key(|it| it.release.minor) {
                    rest.add(oldest, Some(&node.name));
                }
            }
        }
        rest
    }
}

/// Whether it is cordoned, and no provider is about to replace it.
fn is_cordoned_host(node: &Node) -> bool {
    node.cordoned && node.must_run() && !node.managers.own.replaces_nodes()
}
