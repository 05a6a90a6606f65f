//! The versions and the deadline of some nodes of a step. A step of the plan has those of its most urgent pool; here
//! each pool is asked what would happen if it alone stayed where it is.

use std::collections::BTreeSet;

use super::cluster::SimulatedCluster;
use super::model::PoolMove;
use crate::inventory::Workload;
use crate::inventory::component::Component;
use crate::inventory::version::Minor;
use crate::plan::rest::TargetProgress;
use crate::plan::steps::{Plan, Reason, Step, StepKind};
use crate::platforms::AutomaticUpgrades;
use crate::policy::rules::{self, Rule};
use crate::policy::skew_policy::Policy;

/// A step with the rest of its plan. From these follows each pool's deadline: the control plane upgrade before which it
/// must be upgraded.
#[derive(Clone, Copy)]
pub(super) struct StepDeadlines<'a> {
    pub(super) plan: &'a Plan,
    pub(super) rest: &'a TargetProgress,
    pub(super) policy: &'a Policy,
    pub(super) step: &'a Step,
    /// The steps of the plan after `step`.
    pub(super) later: &'a [Step],
    /// The minor of the newest kube-apiserver at the time of the step.
    pub(super) newest: Minor,
}

/// The distinct minors of the kubelets and kube-proxies on some nodes.
#[derive(Default)]
struct KubeletAndProxyMinors<'a> {
    /// The minor before the step, and the component, of each kubelet or kube-proxy whose version the step changes.
    moving: BTreeSet<(Minor, Component)>,
    /// The minor of each kubelet, that of a kube-proxy on the same node, and that kube-proxy's workload.
    pairs: BTreeSet<(Minor, Minor, Option<&'a Workload>)>,
}

impl StepDeadlines<'_> {
    /// The upgrade of these nodes of one pool: their versions, why they move, and before which control plane upgrade.
    /// `cluster` shows them before the step.
    pub(super) fn pool_upgrade_with_deadline(
        &self,
        cluster: &SimulatedCluster<'_>,
        nodes: &[usize],
    ) -> PoolMove {
        let step = self.step;
        let versions = self.distinct_versions(cluster, nodes);
        let of = |component| {
            let own = versions.moving.iter().filter(move |(_, own)| *own == component);
            own.map(|&(minor, _)| minor).filter(|&minor| minor != step.to)
        };
        // As in a step: static kube-proxies count only if no kubelet moves.
        let mut minors: Vec<Minor> = of(Component::Kubelet).collect();
        if minors.is_empty() {
            minors.extend(of(Component::KubeProxy));
        }
        let unmoved = if versions.moving.is_empty() {
            step.from
        } else {
            step.to
        };
        let (reason, needed_before) = self.reason_and_minor_needed_before(cluster, nodes, &versions);
        PoolMove {
            pool: cluster.shared_pool_summary(nodes),
            lowest: minors.first().copied().unwrap_or(unmoved),
            highest: minors.last().copied().unwrap_or(unmoved),
            to: step.to,
            reason,
            needed_before,
            replaced: 0,
            has_servers: nodes.iter().any(|&node| cluster.is_server(node)),
            patch: cluster
                .range_below_target_patch(nodes.iter().flat_map(|&node| cluster.node_releases_today(node))),
        }
    }

    fn distinct_versions<'c>(
        &self,
        cluster: &'c SimulatedCluster<'_>,
        nodes: &[usize],
    ) -> KubeletAndProxyMinors<'c> {
        let is_update = self.step.kind == StepKind::KubeProxy;
        let mut versions = KubeletAndProxyMinors::default();
        for &node in nodes {
            let kubelet = cluster.kubelet_minor_after_planned_steps(node);
            if let Some(kubelet) = kubelet.filter(|_| !is_update) {
                versions.moving.insert((kubelet, Component::Kubelet));
            }
            for (workload, proxy) in cluster.kube_proxies_after_planned_steps(node) {
                let moves = workload.map_or(!is_update, |own| is_update && self.step.workloads.contains(own));
                if moves {
                    versions.moving.insert((proxy, Component::KubeProxy));
                }
                if let Some(kubelet) = kubelet.filter(|_| moves || !is_update) {
                    versions.pairs.insert((kubelet, proxy, workload));
                }
            }
        }
        versions
    }

    fn reason_and_minor_needed_before(
        &self,
        cluster: &SimulatedCluster<'_>,
        nodes: &[usize],
        versions: &KubeletAndProxyMinors<'_>,
    ) -> (Reason, Option<Minor>) {
        let step = self.step;
        match step.reason {
            Reason::BeforeRollback { target, .. } => return (step.reason.clone(), Some(target)),
            Reason::Rollback { .. } | Reason::Target { .. } | Reason::FinishHop => {
                return (step.reason.clone(), None);
            }
            _ => {}
        }
        let blocked = self
            .later
            .iter()
            .find_map(|later| self.why_versions_would_block_step(later, versions));
        // The pods of a workload move together, so each pool has the workload's deadline.
        let is_shared = step.kind == StepKind::KubeProxy;
        let shared = is_shared
            .then(|| self.control_plane_minor_that_waits_for(&step.reason))
            .flatten();
        let own = blocked
            .as_ref()
            .and_then(|reason| self.control_plane_minor_that_waits_for(reason));
        let needed_before = shared.or(own);
        if nodes.len() == step.nodes.len() || shared.is_some() {
            return (
                step.reason.clone(),
                self.control_plane_minor_that_waits_for(&step.reason)
                    .or(needed_before),
            );
        }
        let mended = self.rule_broken_today(cluster, versions);
        let reason = mended.map(|rule| Reason::MendToday { rule }).or(blocked);
        let reason = reason.or_else(|| is_shared.then(|| step.reason.clone()));
        (
            reason.unwrap_or_else(|| self.upgrade_reason_without_deadline(cluster, nodes)),
            needed_before,
        )
    }

    /// The minor of the first control plane upgrade that must wait until a step with this reason is done.
    fn control_plane_minor_that_waits_for(&self, reason: &Reason) -> Option<Minor> {
        match *reason {
            Reason::BeforeHop { hop, .. } => Some(hop),
            Reason::MakesWay { step } => {
                let way = self.later.iter().find(|later| later.number == step)?;
                let is_needed = matches!(way.reason, Reason::BeforeHop { .. } | Reason::MakesWay { .. });
                let mut hops = self.later.iter().filter(|later| is_needed && later.number > step);
                hops.find(|later| later.kind.moves_apiservers()).map(|hop| hop.to)
            }
            _ => None,
        }
    }

    fn rule_broken_today(
        &self,
        cluster: &SimulatedCluster<'_>,
        versions: &KubeletAndProxyMinors<'_>,
    ) -> Option<&'static Rule> {
        if !matches!(self.step.reason, Reason::MendToday { .. }) {
            return None;
        }
        let (policy, floor) = (self.policy, cluster.inventory.min_compatibility);
        let single = versions.moving.iter().find_map(|&(minor, component)| {
            let is_behind = policy.is_behind_today(component, minor, self.newest, floor);
            match component {
                Component::Kubelet => is_behind.then_some(&rules::behind::KUBELET),
                _ if is_behind => Some(&rules::behind::KUBE_PROXY),
                _ => (policy.is_too_new_for_apiserver(component, minor, cluster.control_plane))
                    .then_some(&rules::newer::KUBE_PROXY),
            }
        });
        let mut pairs = versions.pairs.iter();
        let is_apart =
            pairs.any(|&(kubelet, proxy, _)| policy.is_kube_proxy_too_far_from_kubelet(proxy, kubelet));
        single.or(is_apart.then_some(&rules::apart::KUBE_PROXY_KUBELET))
    }

    /// Why the `later` step could not be done if the kubelets and kube-proxies kept these versions. `None` if it could.
    fn why_versions_would_block_step(
        &self,
        later: &Step,
        versions: &KubeletAndProxyMinors<'_>,
    ) -> Option<Reason> {
        let (policy, hop) = (self.policy, later.to);
        let is_raising = matches!(later.reason, Reason::Target { .. });
        let mut moving = versions.moving.iter().filter(|_| is_raising);
        if let Some(&(minor, component)) = moving.find(|&&(minor, own)| policy.is_behind(own, minor, hop)) {
            return Some(Reason::BeforeHop {
                rule: match component {
                    Component::Kubelet => &rules::post_upgrade::KUBELET,
                    _ => &rules::post_upgrade::KUBE_PROXY,
                },
                hop,
                component,
                minor,
                limit: policy
                    .older(component, Component::KubeApiserver, minor, hop)
                    .older,
            });
        }
        let mut pairs = versions
            .pairs
            .iter()
            .filter(|_| self.step.kind == StepKind::Kubelets);
        let &(kubelet, ..) = pairs.find(|&&(kubelet, _, workload)| {
            workload.is_some_and(|own| later.workloads.contains(own))
                && policy.is_kube_proxy_too_far_from_kubelet(hop, kubelet)
        })?;
        Some(match later.kind {
            StepKind::Hop => Reason::BeforeHop {
                rule: &rules::apart::KUBE_PROXY_KUBELET,
                hop,
                component: Component::Kubelet,
                minor: kubelet,
                limit: policy.kube_proxy_kubelet_skew_limit(hop, kubelet).older,
            },
            _ => Reason::MakesWay { step: later.number },
        })
    }

    /// Why these nodes are upgraded, if no later step has to wait for them.
    fn upgrade_reason_without_deadline(&self, cluster: &SimulatedCluster<'_>, nodes: &[usize]) -> Reason {
        let target = self.plan.steps.iter().map(|step| step.to).max();
        if let Some(target) = target.filter(|_| self.plan.finish_nodes) {
            return Reason::FinishNodes { target };
        }
        let name = nodes.first().map(|&node| &cluster.node(node).name);
        let mut later = self
            .later
            .iter()
            .filter(|later| later.kind != StepKind::KubeProxy);
        let again = later.find(|later| name.is_some_and(|name| later.nodes.contains(name)));
        let carried = AutomaticUpgrades::of(cluster.inventory);
        let own = || nodes.iter().map(|&node| cluster.node(node));
        match again {
            Some(later) => Reason::MakesWay { step: later.number },
            _ if own().any(|node| carried.control_plane_step_includes_node(node)) => Reason::FinishHop,
            // They only move with the rest of their pool.
            _ if !own().any(|node| self.rest.must_node_reach_target(&node.name)) => Reason::Target {
                target: self.rest.goal.minor(),
            },
            _ => Reason::Rollout,
        }
    }
}
