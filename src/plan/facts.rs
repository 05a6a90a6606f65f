//! What is known about a plan beyond [`Plan`], which is released and cannot grow. A new fact is a field here.

use foldhash::{HashMap, HashSet};

use super::steps::{Plan, StepKind};
use crate::inventory::version::{Minor, Version};
use crate::inventory::{Inventory, Node};
pub(crate) use crate::platforms::Loss;
use crate::platforms::{Carried, Keeps, Owner, Spec};

/// The default is right for a rollback, and where there is no plan.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct PlanFacts {
    /// Whether every hop is followed by all nodes.
    pub(crate) lockstep: bool,
    pub(crate) followers: Option<Followers>,
    pub(crate) outrun: Option<Outrun>,
}

/// The nodes that the platform upgrades by itself in the hops. These upgrades are not rolls.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Followers {
    /// The title of the platform, if it is known.
    pub(crate) platform: Option<&'static str>,
    /// What all of them keep.
    pub(crate) keeps: Keeps,
    /// Sorted by name.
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
            keeps: followers()
                .map(|node| platform.manager(node, &Owner::default()).keeps)
                .max()?,
            nodes,
        })
    }
}

/// Workers that the plan leaves further behind than their platform can handle, and that `--lockstep` would not.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Outrun {
    pub(crate) loses: Loss,
    /// Sorted by name.
    pub(crate) nodes: Vec<String>,
}

impl Outrun {
    /// The workers that `plan` outruns on the way from `today`, the minor of the oldest apiserver.
    pub(super) fn of(inventory: &Inventory, plan: &Plan, today: Minor) -> Option<Self> {
        let platform = Spec::advised(inventory);
        let loses = platform.habits.lagging_workers?;
        let is_worker = |node: &&Node| node.is_judged() && !node.is_control_plane();
        let workers = inventory.nodes.iter().filter(is_worker);
        let workers = workers.filter_map(|node| {
            let kubelet = node.kubelet.version.as_ref().map(Version::minor)?;
            // No order of steps saves a worker that is two behind today.
            let is_lost = loses == Loss::InPlaceUpgrade && kubelet.next() < today;
            (!is_lost).then_some((node.name.as_str(), kubelet))
        });
        let mut kubelets: HashMap<&str, Minor> = workers.collect();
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
