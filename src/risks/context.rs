//! What every check for risks reads, and which steps of the plan do what to a node.

use std::cell::OnceCell;

use foldhash::HashMap;

use crate::advice::Advice;
use crate::inventory::component::Component;
use crate::inventory::platform::Platform;
use crate::inventory::release::Release;
use crate::inventory::runs::ClusterHealth;
use crate::inventory::selector::NodeSelector;
use crate::inventory::version::Minor;
use crate::inventory::{Inventory, Node};
use crate::plan::rest::TargetProgress;
use crate::plan::steps::{Step, StepKind};
use crate::platforms::{PlatformSpec, UserPodPlacement};

/// The input of every check for risks: the cluster, the plan and the flags.
pub(crate) struct RiskContext<'a> {
    pub(crate) inventory: &'a Inventory,
    pub(crate) runs: ClusterHealth<'a>,
    pub(crate) exclude: &'a [NodeSelector],
    /// The steps of the plan, if there is one.
    pub(crate) steps: &'a [Step],
    /// Whether the plan takes every node to the target.
    pub(crate) finishes_nodes: bool,
    /// The advice on how to carry out the steps. It is still empty for the checks in
    /// [`BEFORE_ADVICE`](super::BEFORE_ADVICE).
    pub(crate) advice: &'a Advice,
    /// The minor that the control plane is upgraded to.
    pub(crate) target: Option<Minor>,
    /// The target, if it was typed with a patch.
    pub(crate) patch: Option<Release>,
    pub(crate) unplanned: Option<UnplannedUpgrade<'a>>,
    /// The platform that upgrades the control plane.
    pub(crate) platform: &'static PlatformSpec,
    pub(crate) pod_hosts: UserPodPlacement,
    /// The target version, and the components that have not reached it yet.
    pub(crate) rest: Option<&'a TargetProgress>,
    /// Whether the upgrade is complete, so that the nodes that it included must be Ready by now.
    pub(crate) is_done: bool,
    /// Whether `--verify` was given. Then all nodes and components must run by now, also those that are only joining or
    /// starting.
    pub(crate) verifies: bool,
    /// The nodes in the finding `version-skew/kube-proxy-missing`.
    pub(crate) without_kube_proxy: &'a [String],
    /// By node name: the steps that change the node's kubelet version, and whether each drains the node. Most clusters
    /// have no risk, so this is computed on first use.
    pub(crate) moves: OnceCell<HashMap<&'a str, Vec<(&'a Step, bool)>>>,
}

/// The nodes that an upgrade would change if no plan could be made for it, as when the input is only a pasted table of
/// nodes.
#[derive(Clone, Copy)]
pub(crate) enum UnplannedUpgrade<'a> {
    /// These nodes, sorted, must be upgraded before the control plane reaches the given target minor. A plan would take
    /// them to the minor before it.
    First(&'a [String], Minor),
    /// All nodes are to run the target.
    All(Minor),
}

impl<'a> RiskContext<'a> {
    /// The nodes that are not virtual.
    pub(super) fn non_virtual_nodes(&self) -> impl Iterator<Item = &'a Node> + use<'a> {
        let nodes = self.inventory.nodes.iter();
        nodes.filter(|node| node.virtual_node.is_none())
    }

    /// The workers that are cordoned, excluded ones too.
    pub(super) fn cordoned_workers(&self) -> impl Iterator<Item = &'a Node> {
        self.non_virtual_nodes()
            .filter(|node| node.cordoned && self.pod_hosts.is_worker(node))
    }

    /// The steps that upgrade the control plane, to a minor or to a patch.
    pub(super) fn control_plane_upgrades(&self) -> impl Iterator<Item = &'a Step> + use<'a> {
        let steps = self.steps.iter();
        steps.filter(|step| step.kind == StepKind::Hop && step.to >= step.from)
    }

    /// Whether the cluster runs on that platform, whichever tool upgrades it.
    pub(super) fn runs_on_platform(&self, platform: Platform) -> bool {
        let detected = [&self.inventory.distribution, &self.inventory.platform];
        detected.into_iter().flatten().any(|it| it.platform == platform)
    }

    /// The platform that the cluster runs on, and the one that upgrades it. They are often the same.
    pub(super) fn hosting_and_upgrading_platforms(&self) -> [&'static PlatformSpec; 2] {
        let own = self.platform;
        let distribution = self.inventory.distribution.as_ref();
        [distribution.map_or(own, |it| it.platform.spec()), own]
    }

    /// The number of the step that upgrades the control plane to exactly this minor, as a list of one. The list is empty
    /// if the upgrade passes that minor but has no plan; `None` if the upgrade does not pass it.
    pub(super) fn steps_taking_control_plane_to(&self, minor: Minor) -> Option<Vec<usize>> {
        let mut hops = self.steps.iter().filter(|step| step.kind == StepKind::Hop);
        if let Some(hop) = hops.find(|hop| hop.to == minor && hop.from < minor) {
            return Some(vec![hop.number]);
        }
        let mut apiservers = self.inventory.instances.iter();
        let is_on_the_way = self.unplanned.is_some()
            && self.target >= Some(minor)
            && apiservers.any(|it| {
                it.component == Component::KubeApiserver && it.effective().is_some_and(|own| own < minor)
            });
        is_on_the_way.then(Vec::new)
    }

    /// The steps that change the kubelet version of a node, in their order, and whether each drains it. Before the
    /// commands for the steps are worked out, only nodes that the plan names are known, and no step counts as a drain.
    pub(super) fn kubelet_steps_and_whether_they_drain(
        &self,
        node: &Node,
    ) -> impl Iterator<Item = (&'a Step, bool)> {
        let moves = self.moves.get_or_init(|| {
            let mut moves: HashMap<&str, Vec<_>> = HashMap::default();
            for step in self.steps {
                let mut add =
                    |name: &'a String, is_drained| moves.entry(name).or_default().push((step, is_drained));
                if let Some(advice) = self.advice.step(step.number) {
                    for it in &advice.moved {
                        add(&self.inventory.nodes[it.node].name, it.is_drained);
                    }
                } else if step.moves_kubelets() {
                    step.nodes.iter().for_each(|name| add(name, false));
                }
            }
            moves
        });
        moves.get(node.name.as_str()).into_iter().flatten().copied()
    }

    pub(super) fn steps_changing_kubelet_version(&self, node: &Node) -> impl Iterator<Item = &'a Step> {
        self.kubelet_steps_and_whether_they_drain(node)
            .map(|(step, _)| step)
    }

    pub(super) fn steps_draining(&self, node: &Node) -> impl Iterator<Item = &'a Step> {
        self.kubelet_steps_and_whether_they_drain(node)
            .filter_map(|(step, is_drained)| is_drained.then_some(step))
    }

    /// The numbers of the steps that take a node's kubelet above `last_supported_minor`. The list is empty if the upgrade
    /// does that but has no plan. `None` if the upgrade does not, or if the kubelet already runs a newer minor and so is
    /// known to work there.
    pub(super) fn steps_taking_kubelet_above(
        &self,
        node: &Node,
        last_supported_minor: Minor,
    ) -> Option<Vec<usize>> {
        node.kubelet_minor()
            .filter(|kubelet| *kubelet <= last_supported_minor)?;
        let is_above = match self.unplanned {
            Some(UnplannedUpgrade::First(nodes, target)) => {
                target > last_supported_minor.next() && nodes.binary_search(&node.name).is_ok()
            }
            Some(UnplannedUpgrade::All(target)) => target > last_supported_minor && node.is_judged(),
            None => false,
        };
        let above = self
            .steps_changing_kubelet_version(node)
            .filter(|step| step.to > last_supported_minor);
        let steps: Vec<usize> = above.map(|step| step.number).collect();
        (is_above || !steps.is_empty()).then_some(steps)
    }

    /// The numbers of the steps that take the control plane above `last_supported_minor`. The list is empty if the
    /// upgrade does that but has no plan; `None` if the upgrade does not.
    pub(super) fn steps_taking_control_plane_above(&self, last_supported_minor: Minor) -> Option<Vec<usize>> {
        let hops = self.steps.iter().filter(|step| step.kind == StepKind::Hop);
        let above = hops.filter(|hop| hop.to > last_supported_minor.max(hop.from));
        let steps: Vec<usize> = above.map(|hop| hop.number).collect();
        let is_above = self.unplanned.is_some() && self.target > Some(last_supported_minor);
        (is_above || !steps.is_empty()).then_some(steps)
    }

    /// The first step, and the first that changes the control plane. Neither may begin while the control plane is
    /// unhealthy.
    pub(super) fn steps_needing_healthy_control_plane(&self) -> impl Iterator<Item = usize> {
        let mut steps = self.steps.iter();
        let own = steps.find(|step| !matches!(step.kind, StepKind::Kubelets | StepKind::KubeProxy));
        self.steps.first().into_iter().chain(own).map(|step| step.number)
    }
}
