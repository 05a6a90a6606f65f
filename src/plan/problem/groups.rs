//! What moves together. Nodes with the same versions are a *class*. A *node group* is rolled in one step: one class, or
//! all classes of a pool that is rolled as a whole. A *DaemonSet* stands for any workload of kube-proxies. A
//! *subproblem* is a set of groups and DaemonSets that affect nothing outside it.

use std::collections::BTreeMap;

use super::group_version::NodeGroupVersion;
use crate::inventory::version::Minor;
use crate::inventory::{Inventory, Workload};

/// The minor that a whole node group or DaemonSet runs at some point of a plan; `None` while it still has today's mix of
/// versions.
pub(crate) type PlannedVersion = Option<Minor>;

/// A part of the cluster that can be planned by itself: node groups and kube-proxy DaemonSets that affect each other, and
/// nothing outside.
#[derive(Default)]
pub(crate) struct Subproblem {
    pub(crate) groups: Vec<NodeGroup>,
    /// The kube-proxy DaemonSets in this part of the cluster, sorted by name.
    pub(crate) daemon_sets: Vec<DaemonSet>,
}

pub(crate) struct DaemonSet {
    pub(crate) workload: Workload,
    /// The indexes in the inventory of the nodes that run the DaemonSet's pods, ascending. Nodes that the check leaves
    /// out are not among them.
    pub(crate) nodes: Vec<usize>,
    /// The nodes that the DaemonSet's pods name, and that are not in the list of nodes.
    pub(crate) unlisted: Vec<String>,
    /// The names of the nodes that run the DaemonSet's pods, but that `--exclude` leaves out.
    pub(crate) excluded: Vec<String>,
    /// The oldest and the newest minor of the DaemonSet's pods; `None` if none was read.
    pub(crate) span: Option<(Minor, Minor)>,
    /// Whether the platform sets the DaemonSet to the new minor at the end of each control plane upgrade, whatever it ran
    /// before.
    pub(crate) follows: bool,
}

/// The properties of a kube-proxy DaemonSet that decide how it can be updated. DaemonSets that agree in them are planned
/// alike.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) struct DaemonSetShape {
    /// The oldest and the newest minor of the DaemonSet's pods.
    span: Option<(Minor, Minor)>,
    /// Whether the platform updates the DaemonSet in each control plane upgrade.
    follows: bool,
}

impl DaemonSet {
    pub(crate) const fn planning_properties(&self) -> DaemonSetShape {
        DaemonSetShape {
            span: self.span,
            follows: self.follows,
        }
    }

    /// The minor that all pods of the DaemonSet run today; `None` if they differ or are unknown.
    pub(crate) fn common_pod_minor_today(&self) -> PlannedVersion {
        self.span.and_then(|(low, high)| (low == high).then_some(low))
    }

    /// The oldest and the newest minor of the DaemonSet's pods at `version`.
    pub(crate) fn pod_minor_range_at(&self, version: PlannedVersion) -> Option<(Minor, Minor)> {
        let (low, high) = self.span?;
        Some((version.unwrap_or(low), version.unwrap_or(high)))
    }
}

/// Nodes that are upgraded together in one step, or kube-proxy pods whose node is not in the node list.
#[derive(Clone, PartialEq, Eq, Hash)]
pub(crate) struct NodeGroup {
    start: PlannedVersion,
    /// The group's nodes, in classes of equal versions. Only a pool that is upgraded as a whole has several classes.
    pub(crate) classes: Vec<IdenticalNodeClass>,
    /// The kube-proxy DaemonSets that have pods on these nodes, as ascending indexes in [`Subproblem::daemon_sets`].
    pub(crate) daemon_sets: Vec<usize>,
    /// Whether the plan may upgrade these nodes. False if a required version is unknown, and for pods without a node.
    pub(crate) is_planned: bool,
    /// What upgrades these nodes without a step of their own, during a control plane upgrade; `None` if that differs
    /// within the group.
    pub(crate) follows: Option<UpgradedWith>,
    /// Whether this is a simplified copy of a group that lacks some of its kube-proxy DaemonSets (see
    /// [`Self::with_pods_of_only_one_daemon_set`]). A node upgrade that looks needless here may be needed for one of
    /// them.
    pub(crate) is_partial: bool,
}

/// What upgrades a node during a control plane upgrade, without a step of its own.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum UpgradedWith {
    Nothing,
    /// The node is upgraded with the kube-apiserver that runs on it, as long as both run the same minor. The value is
    /// that kube-apiserver's minor today.
    Apiserver(Minor),
    /// The platform upgrades the nodes, in or right after each control plane upgrade.
    Platform,
}

/// Nodes that run the same versions.
#[derive(Clone, PartialEq, Eq, Hash)]
pub(crate) struct IdenticalNodeClass {
    pub(crate) profile: NodeProfile,
    /// The number of nodes in the class. A kube-proxy pod whose node is not in the node list counts as one.
    pub(crate) size: u64,
    /// The indexes of the class's nodes in the inventory, ascending.
    pub(crate) nodes: Vec<usize>,
    /// The names of the kube-proxy pods whose node is not in the node list.
    pub(crate) stray: Vec<String>,
}

impl IdenticalNodeClass {
    pub(crate) const fn new(profile: NodeProfile, node_count: u64) -> Self {
        Self {
            profile,
            size: node_count,
            nodes: Vec::new(),
            stray: Vec::new(),
        }
    }

    /// For control-plane machines, the lowest minor that they must be upgraded to, so that from then on they follow the
    /// kube-apiserver on them: 1.33 for kubelet 1.31 beside kube-apiserver 1.33. `None` for other nodes.
    ///
    /// For kubelet 1.33 with a static kube-proxy of unknown version it is 1.34. An upgrade to 1.33 finds nothing to
    /// change on that node and skips it, so its kube-proxy stays unknown.
    pub(crate) fn minor_to_catch_up_with_own_apiserver(&self) -> Option<Minor> {
        let profile = &self.profile;
        let (UpgradedWith::Apiserver(own), Some(kubelet)) = (profile.follows, profile.kubelet) else {
            return None;
        };
        let is_passed_over = profile.is_unsure && profile.statics.iter().all(|&minor| minor == kubelet);
        Some(own.max(if is_passed_over { kubelet.next() } else { kubelet }))
    }

    /// The name of the class's first node in alphabetical order, or of its first pod if it has no nodes.
    pub(crate) fn first_node_or_pod_name(&self, inventory: &Inventory) -> Option<String> {
        let node = self.nodes.iter().map(|&node| &inventory.nodes[node].name).min();
        node.or_else(|| self.stray.iter().min()).cloned()
    }
}

/// Everything about a node that matters for planning. Nodes with equal profiles are planned as one.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[expect(clippy::struct_excessive_bools, reason = "each is a separate fact")]
pub(crate) struct NodeProfile {
    /// The minor of the kubelet; `None` if it is unknown, and for a kube-proxy without a node.
    pub(crate) kubelet: Option<Minor>,
    /// The minors of the static kube-proxies that were read, ascending.
    pub(crate) statics: Vec<Minor>,
    /// The node's kube-proxy pods that belong to a DaemonSet and have a known version: the index of the DaemonSet, and
    /// the minor; ascending.
    pub(crate) pods: Vec<(usize, Minor)>,
    /// Whether these nodes must reach the target: `--rollout` names them, or the platform's control plane upgrade has
    /// left them behind.
    pub(crate) in_rollout: bool,
    /// Whether the plan may upgrade these nodes. False if a required version is unknown, and for a pod without a node.
    pub(crate) is_planned: bool,
    /// What upgrades these nodes during a control plane upgrade, without a step of their own.
    pub(crate) follows: UpgradedWith,
    /// Whether the node has a static kube-proxy of unknown version, so that it is unknown if the whole node runs the
    /// minor of its own kube-apiserver.
    pub(crate) is_unsure: bool,
    /// Whether the node is a worker that is too far behind for an upgrade in place, so that its first upgrade replaces it.
    pub(crate) must_be_replaced: bool,
    /// The lowest minor that the node may be upgraded to, if its pool is set to one version and has a newer kubelet.
    pub(crate) floor: Option<Minor>,
    /// The name of the nodes' pool, if all nodes of that pool must be upgraded in the same step.
    pub(crate) pool: Option<String>,
}

impl NodeGroup {
    /// A node group that so far holds only the identical nodes of `class`.
    pub(crate) fn with_single_class(class: IdenticalNodeClass) -> Self {
        let profile = &class.profile;
        Self {
            start: profile.common_component_minor_today(),
            daemon_sets: profile.pods.iter().map(|&(daemon_set, _)| daemon_set).collect(),
            is_planned: profile.is_planned,
            follows: Some(profile.follows),
            is_partial: false,
            classes: vec![class],
        }
    }

    pub(crate) fn add_node_class(&mut self, class: IdenticalNodeClass) {
        self.start = None;
        // Of the machines in a pool, some may be bound to their apiserver while others are not.
        let is_shared = |&follows: &UpgradedWith| {
            follows == class.profile.follows && !matches!(follows, UpgradedWith::Apiserver(_))
        };
        self.follows = self.follows.filter(is_shared);
        self.daemon_sets
            .extend(class.profile.pods.iter().map(|&(daemon_set, _)| daemon_set));
        self.classes.push(class);
    }

    /// The version that the node group has today, before any step of the plan.
    pub(crate) const fn version_today(&self) -> NodeGroupVersion {
        NodeGroupVersion::with_all_nodes_at(self.start)
    }

    /// A copy of the group without the pods of any kube-proxy DaemonSet but the one at `kept_daemon_set_index`; `None`
    /// keeps no DaemonSet. Nodes that differed only in the dropped pods are merged into one class, which has a node count
    /// but no node names.
    pub(crate) fn with_pods_of_only_one_daemon_set(&self, kept_daemon_set_index: Option<usize>) -> Self {
        let mut sizes: BTreeMap<NodeProfile, u64> = BTreeMap::new();
        for class in &self.classes {
            let pods = &class.profile.pods;
            let first = pods.partition_point(|&(other, _)| Some(other) < kept_daemon_set_index);
            let own = pods[first..]
                .iter()
                .take_while(|&&(other, _)| Some(other) == kept_daemon_set_index);
            let profile = NodeProfile {
                pods: own.map(|&(_, minor)| (0, minor)).collect(),
                statics: class.profile.statics.clone(),
                pool: None,
                ..class.profile
            };
            *sizes.entry(profile).or_default() += class.size;
        }
        let classes = sizes
            .into_iter()
            .map(|(profile, size)| IdenticalNodeClass::new(profile, size));
        Self {
            classes: classes.collect(),
            daemon_sets: kept_daemon_set_index.map(|_| 0).into_iter().collect(),
            is_partial: self.daemon_sets.len() > 1,
            ..*self
        }
    }

    /// The computing work to check the group against the skew rules, where a node with a kube-proxy or two counts as 1.
    pub(crate) fn work_units_per_skew_check(&self) -> usize {
        let components =
            |class: &IdenticalNodeClass| 1 + class.profile.pods.len() + class.profile.statics.len();
        self.classes
            .iter()
            .map(|class| components(class).div_ceil(3))
            .sum::<usize>()
            + self.daemon_sets.len() / 2
    }

    /// The lowest minor to which the group may be upgraded, because its pool already has a kubelet of that minor; `None`
    /// without such a limit.
    pub(crate) fn lowest_allowed_upgrade_minor(&self) -> Option<Minor> {
        self.classes.iter().filter_map(|class| class.profile.floor).max()
    }

    /// The number of nodes in the group. A kube-proxy pod whose node is not in the node list counts as one.
    pub(crate) fn node_count(&self) -> u64 {
        self.classes.iter().map(|class| class.size).sum()
    }
}

impl NodeProfile {
    /// The minor of these nodes today, if the kubelet and all static kube-proxies are known to run the same one.
    pub(crate) fn common_component_minor_today(&self) -> PlannedVersion {
        let is_there =
            |&kubelet: &Minor| !self.is_unsure && self.statics.iter().all(|&minor| minor == kubelet);
        self.kubelet.filter(is_there)
    }

    pub(crate) fn empty() -> Self {
        Self {
            kubelet: None,
            statics: Vec::new(),
            pods: Vec::new(),
            in_rollout: false,
            is_planned: false,
            follows: UpgradedWith::Nothing,
            is_unsure: false,
            must_be_replaced: false,
            floor: None,
            pool: None,
        }
    }
}
