//! What the screens say about a plan besides its steps: whether it is in lockstep, and which nodes follow or fall behind.

use std::collections::BTreeSet;

use foldhash::{HashMap, HashSet};

use super::options::PlanOptions;
use super::steps::{Plan, Step, StepKind};
use crate::inventory::version::{Minor, Version};
use crate::inventory::{Inventory, Node};
pub(crate) use crate::platforms::LostWhenLagging;
use crate::platforms::{AutomaticUpgrades, FollowsControlPlane, KeptByUpgrade, PlatformSpec};

/// Facts about a plan that are shown besides its steps. The default is right for a rollback, and where there is no plan.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PlanFacts {
    /// Whether all nodes are upgraded after every control plane upgrade.
    pub(crate) lockstep: bool,
    pub(crate) followers: Option<PlatformUpgradedNodes>,
    pub(crate) outrun: Option<NodesLeftTooFarBehind>,
    /// The nodes that the platform's default plan upgrades before the control plane, although the skew policy would let
    /// them stay as they are; sorted.
    pub(crate) may_stay: Vec<String>,
}

impl PlanFacts {
    /// The nodes that the plan leaves further behind the control plane than their platform supports. `None` also if they
    /// would only skip a minor, from which no harm is known; the runbook shows those too, from [`Self::outrun`].
    pub(crate) fn nodes_lagging_beyond_platform_limit(&self) -> Option<&NodesLeftTooFarBehind> {
        self.outrun
            .as_ref()
            .filter(|it| it.loses != LostWhenLagging::SingleMinors)
    }
}

/// The nodes that `plan` upgrades before its first control plane upgrade, although the plan with the fewest node upgrades
/// never upgrades them.
pub(super) fn nodes_upgraded_without_need(
    plan: &Plan,
    plan_with_fewest_upgrades: impl FnOnce() -> Option<Plan>,
) -> Vec<String> {
    let first_hop = plan.steps.iter().position(|step| step.kind.moves_apiservers());
    let mut early: BTreeSet<&String> = upgraded_node_names(&plan.steps[..first_hop.unwrap_or(0)]).collect();
    let fewest = (!early.is_empty()).then(plan_with_fewest_upgrades).flatten();
    let Some(fewest) = fewest.filter(|it| it.obstacle.is_none()) else {
        return Vec::new();
    };
    for node in upgraded_node_names(&fewest.steps) {
        early.remove(node);
    }
    early.into_iter().cloned().collect()
}

fn upgraded_node_names(steps: &[Step]) -> impl Iterator<Item = &String> {
    let rolls = steps.iter().filter(|step| step.kind == StepKind::Kubelets);
    rolls.flat_map(|step| &step.nodes)
}

/// The nodes that the platform upgrades by itself in each control plane upgrade. The plan does not count these as node
/// upgrades.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct PlatformUpgradedNodes {
    /// The display name of the platform that upgrades these nodes, if it is known.
    pub(crate) platform: Option<&'static str>,
    /// What stays the same when the platform upgrades these nodes: the machine, its name, only its pool, or nothing. If
    /// that differs between the nodes, it is what holds for all of them.
    pub(crate) keeps: KeptByUpgrade,
    /// The names of the nodes, sorted.
    pub(crate) nodes: Vec<String>,
}

impl PlatformUpgradedNodes {
    pub(super) fn find_in_plan(inventory: &Inventory, plan: &Plan) -> Option<Self> {
        let (platform, carried) = (
            PlatformSpec::that_upgrades_control_plane(inventory),
            AutomaticUpgrades::of(inventory),
        );
        let hops = plan.steps.iter().filter(|step| step.kind == StepKind::Hop);
        let moved: HashSet<&String> = hops.flat_map(|step| &step.nodes).collect();
        let follows =
            |node: &&Node| moved.contains(&node.name) && carried.upgrades_node_with_control_plane(node);
        let followers = || inventory.nodes.iter().filter(follows);
        let mut nodes: Vec<String> = followers().map(|node| node.name.clone()).collect();
        nodes.sort_unstable();
        Some(Self {
            platform: platform.known_title(),
            keeps: followers().map(|node| node.upgraders.own.keeps).max()?,
            nodes,
        })
    }
}

/// Nodes that the plan leaves further behind than their platform can handle, and that `--lockstep` would not.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct NodesLeftTooFarBehind {
    pub(crate) loses: LostWhenLagging,
    /// The names of the nodes, sorted.
    pub(crate) nodes: Vec<String>,
}

impl NodesLeftTooFarBehind {
    /// The nodes that `plan` leaves further behind than their platform supports; `None` if there are none.
    /// `first_lockstep_node_target` is the control plane minor at which `--lockstep` would first upgrade them.
    pub(super) fn find_in_plan(
        inventory: &Inventory,
        plan: &Plan,
        first_lockstep_node_target: Minor,
        flags: &PlanOptions,
    ) -> Option<Self> {
        let platform = PlatformSpec::for_runbook(inventory);
        let loses = platform.habits.lagging_workers?;
        // talosctl upgrades all kubelets or none.
        let stops_talosctl = |node: &Node| node.excluded || platform.cannot_upgrade_os_of(node);
        let is_worth_saying = match loses {
            LostWhenLagging::InPlaceUpgrade | LostWhenLagging::Scaling => true,
            LostWhenLagging::Talosctl => !flags.keep_rollback && !inventory.nodes.iter().any(stops_talosctl),
            LostWhenLagging::SingleMinors => {
                !flags.keep_rollback && flags.finish_nodes != Some(false) && flags.node_step_one != Some(true)
            }
        };
        if !is_worth_saying {
            return None;
        }
        let can_lose = |node: &Node| match loses {
            LostWhenLagging::InPlaceUpgrade | LostWhenLagging::Scaling => !node.has_apiserver,
            LostWhenLagging::SingleMinors if node.is_control_plane_or_etcd_host() => false,
            LostWhenLagging::SingleMinors | LostWhenLagging::Talosctl => {
                node.upgraders.own.follows == FollowsControlPlane::Never
            }
        };
        let concerned = inventory
            .nodes
            .iter()
            .filter(|node| node.is_judged() && can_lose(node));
        let concerned = concerned.filter_map(|node| {
            let kubelet = node.kubelet.version.as_ref().map(Version::minor)?;
            // A node that is already two minors behind is not listed, because no order of steps would help it.
            let is_lost = loses != LostWhenLagging::Scaling && kubelet.next() < first_lockstep_node_target;
            (!is_lost).then_some((node.name.as_str(), kubelet))
        });
        let mut kubelets: HashMap<&str, Minor> = concerned.collect();
        for name in &plan.unplanned {
            kubelets.remove(name.as_str());
        }
        let mut nodes = Vec::new();
        let mut take_below = |kubelets: &mut HashMap<&str, Minor>, minor: Minor| {
            let below = kubelets.extract_if(|_, kubelet| *kubelet < minor);
            nodes.extend(below.map(|(name, _)| name.to_owned()));
        };
        let mut control_plane = None;
        for step in plan.steps.iter().filter(|step| step.kind != StepKind::KubeProxy) {
            for name in &step.nodes {
                if let Some(kubelet) = kubelets.get_mut(name.as_str()) {
                    *kubelet = step.to;
                }
            }
            if step.kind.moves_apiservers() {
                take_below(&mut kubelets, step.from);
                control_plane = Some(step.to);
            }
        }
        if let Some(end) = control_plane.filter(|_| loses == LostWhenLagging::Scaling) {
            take_below(&mut kubelets, end);
        }
        nodes.sort_unstable();
        (!nodes.is_empty()).then_some(Self { loses, nodes })
    }
}
