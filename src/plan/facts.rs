//! What the screens say about a plan besides its steps: whether it is in lockstep, and which nodes follow or fall behind.

use std::collections::BTreeSet;

use foldhash::{HashMap, HashSet};

use super::options::PlanOptions;
use super::steps::{Plan, Step, StepKind};
use crate::inventory::version::{Minor, Version};
use crate::inventory::{Inventory, Node};
pub(crate) use crate::platforms::Loss;
use crate::platforms::{Carried, Follows, Keeps, Spec};

/// Facts about a plan that are shown besides its steps. The default is right for a rollback, and where there is no plan.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PlanFacts {
    /// Whether all nodes are upgraded after every hop.
    pub(crate) lockstep: bool,
    pub(crate) followers: Option<Followers>,
    pub(crate) outrun: Option<Outrun>,
    /// The nodes with which the platform's default plan begins, although the policy needs no upgrade of them; sorted.
    pub(crate) may_stay: Vec<String>,
}

impl PlanFacts {
    /// The nodes that the plan leaves too far behind for their platform, unless the only effect is a skipped minor, from
    /// which no harm is known. The runbook shows all of [`Self::outrun`].
    pub(crate) fn nodes_harmed_by_lag(&self) -> Option<&Outrun> {
        self.outrun.as_ref().filter(|it| it.loses != Loss::SingleMinors)
    }
}

/// The nodes that `plan` upgrades before its first hop, and the plan with the `fewest` rolls never does.
pub(super) fn nodes_upgraded_without_need(plan: &Plan, fewest: impl FnOnce() -> Option<Plan>) -> Vec<String> {
    let first_hop = plan.steps.iter().position(|step| step.kind.moves_apiservers());
    let mut early: BTreeSet<&String> = rolled_nodes(&plan.steps[..first_hop.unwrap_or(0)]).collect();
    let fewest = (!early.is_empty()).then(fewest).flatten();
    let Some(fewest) = fewest.filter(|it| it.obstacle.is_none()) else {
        return Vec::new();
    };
    for node in rolled_nodes(&fewest.steps) {
        early.remove(node);
    }
    early.into_iter().cloned().collect()
}

fn rolled_nodes(steps: &[Step]) -> impl Iterator<Item = &String> {
    let rolls = steps.iter().filter(|step| step.kind == StepKind::Kubelets);
    rolls.flat_map(|step| &step.nodes)
}

/// The nodes that the platform upgrades by itself in the hops. These upgrades are not rolls.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Followers {
    /// The title of the platform, if it is known.
    pub(crate) platform: Option<&'static str>,
    /// Which names (of the node, of its pool) outlast the upgrade on all of these nodes.
    pub(crate) keeps: Keeps,
    /// The names of the nodes, sorted.
    pub(crate) nodes: Vec<String>,
}

impl Followers {
    pub(super) fn of(inventory: &Inventory, plan: &Plan) -> Option<Self> {
        let (platform, carried) = (Spec::of(inventory), Carried::of(inventory));
        let hops = plan.steps.iter().filter(|step| step.kind == StepKind::Hop);
        let moved: HashSet<&String> = hops.flat_map(|step| &step.nodes).collect();
        let follows = |node: &&Node| moved.contains(&node.name) && carried.moves_node(node);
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
pub(crate) struct Outrun {
    pub(crate) loses: Loss,
    /// The names of the nodes, sorted.
    pub(crate) nodes: Vec<String>,
}

impl Outrun {
    /// The nodes that `plan` leaves too far behind for their platform. `today` is the minor of the control plane at which
    /// lockstep would first move them.
    pub(super) fn of(inventory: &Inventory, plan: &Plan, today: Minor, flags: &PlanOptions) -> Option<Self> {
        let platform = Spec::platform_for_advice(inventory);
        let loses = platform.habits.lagging_workers?;
        // talosctl upgrades all kubelets or none.
        let stops_talosctl = |node: &Node| node.excluded || platform.is_foreign(node);
        let is_worth_saying = match loses {
            Loss::InPlaceUpgrade | Loss::Scaling => true,
            Loss::Talosctl => !flags.keep_rollback && !inventory.nodes.iter().any(stops_talosctl),
            Loss::SingleMinors => {
                !flags.keep_rollback && flags.finish_nodes != Some(false) && flags.node_step_one != Some(true)
            }
        };
        if !is_worth_saying {
            return None;
        }
        let can_lose = |node: &Node| match loses {
            Loss::InPlaceUpgrade | Loss::Scaling => !node.has_apiserver,
            Loss::SingleMinors if node.is_server() => false,
            Loss::SingleMinors | Loss::Talosctl => node.upgraders.own.follows == Follows::Never,
        };
        let concerned = inventory
            .nodes
            .iter()
            .filter(|node| node.is_judged() && can_lose(node));
        let concerned = concerned.filter_map(|node| {
            let kubelet = node.kubelet.version.as_ref().map(Version::minor)?;
            // A node that is already two minors behind is not listed, because no order of steps would help it.
            let is_lost = loses != Loss::Scaling && kubelet.next() < today;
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
        if let Some(end) = control_plane.filter(|_| loses == Loss::Scaling) {
            take_below(&mut kubelets, end);
        }
        nodes.sort_unstable();
        (!nodes.is_empty()).then_some(Self { loses, nodes })
    }
}
