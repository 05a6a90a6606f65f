//! The versions and the deadline of some nodes of a step. A step of the plan has those of its most urgent pool; here
//! each pool is asked what would happen if it alone stayed where it is.

use std::collections::BTreeSet;

use super::cluster::Cluster;
use super::model::PoolMove;
use crate::inventory::Workload;
use crate::inventory::component::Component;
use crate::inventory::version::Minor;
use crate::plan::rest::Rest;
use crate::plan::steps::{Plan, Reason, Step, StepKind};
use crate::platforms::Carried;
use crate::policy::rules::{self, Rule};
use crate::policy::skew_policy::Policy;

/// A step with the rest of its plan, from which the deadlines of its pools follow.
#[derive(Clone, Copy)]
pub(super) struct Deadlines<'a> {
    pub(super) plan: &'a Plan,
    pub(super) rest: &'a Rest,
    pub(super) policy: &'a Policy,
    pub(super) step: &'a Step,
    /// The steps of the plan after `step`.
    pub(super) later: &'a [Step],
    /// The newest kube-apiserver at the time of the step.
    pub(super) newest: Minor,
}

/// The distinct versions among some nodes.
#[derive(Default)]
struct Versions<'a> {
    /// The minor and the component of each kubelet or kube-proxy that the step moves.
    moving: BTreeSet<(Minor, Component)>,
    /// The minor of each kubelet, that of a kube-proxy on the same node, and that kube-proxy's workload.
    pairs: BTreeSet<(Minor, Minor, Option<&'a Workload>)>,
}

impl Deadlines<'_> {
    /// The versions, the reason and the deadline for these nodes of one pool. `cluster` shows them before their move.
    pub(super) fn pool_move(&self, cluster: &Cluster<'_>, nodes: &[usize]) -> PoolMove {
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
        let (reason, needed_before) = self.reason_and_deadline(cluster, nodes, &versions);
        PoolMove {
            pool: cluster.shared_pool_summary(nodes),
            lowest: minors.first().copied().unwrap_or(unmoved),
            highest: minors.last().copied().unwrap_or(unmoved),
            to: step.to,
            reason,
            needed_before,
            has_servers: nodes.iter().any(|&node| cluster.is_server(node)),
            patch: cluster.patch_range(nodes.iter().flat_map(|&node| cluster.releases_today(node))),
        }
    }

    fn distinct_versions<'c>(&self, cluster: &'c Cluster<'_>, nodes: &[usize]) -> Versions<'c> {
        let is_update = self.step.kind == StepKind::KubeProxy;
        let mut versions = Versions::default();
        for &node in nodes {
            let kubelet = cluster.planned_kubelet(node);
            if let Some(kubelet) = kubelet.filter(|_| !is_update) {
                versions.moving.insert((kubelet, Component::Kubelet));
            }
            for (workload, proxy) in cluster.planned_kube_proxies(node) {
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

    fn reason_and_deadline(
        &self,
        cluster: &Cluster<'_>,
        nodes: &[usize],
        versions: &Versions<'_>,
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
            .find_map(|later| self.why_blocked(later, versions));
        // The pods of a workload move together, so each pool has the workload's deadline.
        let is_shared = step.kind == StepKind::KubeProxy;
        let shared = is_shared.then(|| self.hop_that_waits_for(&step.reason)).flatten();
        let own = blocked
            .as_ref()
            .and_then(|reason| self.hop_that_waits_for(reason));
        let needed_before = shared.or(own);
        if nodes.len() == step.nodes.len() || shared.is_some() {
            return (
                step.reason.clone(),
                self.hop_that_waits_for(&step.reason).or(needed_before),
            );
        }
        let mended = self.rule_broken_today(cluster, versions);
        let reason = mended.map(|rule| Reason::MendToday { rule }).or(blocked);
        let reason = reason.or_else(|| is_shared.then(|| step.reason.clone()));
        (
            reason.unwrap_or_else(|| self.reason_without_deadline(cluster, nodes)),
            needed_before,
        )
    }

    /// The first upgrade of the control plane that has to wait for something with this reason.
    fn hop_that_waits_for(&self, reason: &Reason) -> Option<Minor> {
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

    fn rule_broken_today(&self, cluster: &Cluster<'_>, versions: &Versions<'_>) -> Option<&'static Rule> {
        if !matches!(self.step.reason, Reason::MendToday { .. }) {
            return None;
        }
        let (policy, floor) = (self.policy, cluster.inventory.min_compatibility);
        let single = versions.moving.iter().find_map(|&(minor, component)| {
            let is_behind = policy.is_behind_today(component, minor, self.newest, floor);
            match component {
                Component::Kubelet => is_behind.then_some(&rules::behind::KUBELET),
                _ if is_behind => Some(&rules::behind::KUBE_PROXY),
                _ => (policy.is_newer(component, minor, cluster.control_plane))
                    .then_some(&rules::newer::KUBE_PROXY),
            }
        });
        let mut pairs = versions.pairs.iter();
        let is_apart = pairs.any(|&(kubelet, proxy, _)| policy.is_pair_apart(proxy, kubelet));
        single.or(is_apart.then_some(&rules::apart::KUBE_PROXY_KUBELET))
    }

    /// Why the `later` step could not be done if these versions stayed.
    fn why_blocked(&self, later: &Step, versions: &Versions<'_>) -> Option<Reason> {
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
            workload.is_some_and(|own| later.workloads.contains(own)) && policy.is_pair_apart(hop, kubelet)
        })?;
        Some(match later.kind {
            StepKind::Hop => Reason::BeforeHop {
                rule: &rules::apart::KUBE_PROXY_KUBELET,
                hop,
                component: Component::Kubelet,
                minor: kubelet,
                limit: policy.pair_limit(hop, kubelet).older,
            },
            _ => Reason::MakesWay { step: later.number },
        })
    }

    /// The reason for nodes that no later step has to wait for.
    fn reason_without_deadline(&self, cluster: &Cluster<'_>, nodes: &[usize]) -> Reason {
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
        let carried = Carried::of(cluster.inventory);
        let own = || nodes.iter().map(|&node| cluster.node(node));
        match again {
            Some(later) => Reason::MakesWay { step: later.number },
            _ if own().any(|node| carried.is_part_of_step(node)) => Reason::FinishHop,
            // They only move with the rest of their pool.
            _ if !own().any(|node| self.rest.goal_includes_node(&node.name)) => Reason::Target {
                target: self.rest.goal.minor(),
            },
            _ => Reason::Rollout,
        }
    }
}
