//! What moves together. Nodes with the same versions are a *class*. A *node group* is rolled in one step: one class, or
//! all classes of a pool that is rolled as a whole. A *DaemonSet* stands for any workload of kube-proxies. A
//! *subproblem* is a set of groups and DaemonSets that affect nothing outside it.

use std::collections::BTreeMap;

use super::group_version::GroupVersion;
use crate::inventory::version::Minor;
use crate::inventory::{Inventory, Workload};

/// The minor that all of a group or a DaemonSet runs; `None` while it still has today's mix of versions.
pub(crate) type PlannedVersion = Option<Minor>;

/// Groups and DaemonSets that affect each other, and nothing outside.
#[derive(Default)]
pub(crate) struct Subproblem {
    pub(crate) groups: Vec<NodeGroup>,
    /// The kube-proxy DaemonSets of the subproblem, sorted by name.
    pub(crate) daemon_sets: Vec<DaemonSet>,
}

pub(crate) struct DaemonSet {
    pub(crate) workload: Workload,
    /// The indexes of the judged nodes with the DaemonSet's pods, ascending.
    pub(crate) nodes: Vec<usize>,
    /// The nodes that the DaemonSet's pods name, and that are not in the list of nodes.
    pub(crate) unlisted: Vec<String>,
    /// The excluded nodes with the DaemonSet's pods.
    pub(crate) excluded: Vec<String>,
    /// The oldest and the newest minor of the DaemonSet's pods; `None` if none was read.
    pub(crate) span: Option<(Minor, Minor)>,
    /// Whether the platform sets the DaemonSet to the new minor at the end of each hop, whatever it ran before.
    pub(crate) follows: bool,
}

/// The properties of a DaemonSet that decide its moves.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) struct DaemonSetShape {
    /// The oldest and the newest minor of the DaemonSet's pods.
    span: Option<(Minor, Minor)>,
    /// Whether the platform updates the DaemonSet in each hop.
    follows: bool,
}

impl DaemonSet {
    pub(crate) const fn shape(&self) -> DaemonSetShape {
        DaemonSetShape {
            span: self.span,
            follows: self.follows,
        }
    }

    /// The minor that all pods of the DaemonSet run today; `None` if they differ or are unread.
    pub(crate) fn version_today(&self) -> PlannedVersion {
        self.span.and_then(|(low, high)| (low == high).then_some(low))
    }

    /// The oldest and the newest minor of the DaemonSet's pods at `version`.
    pub(crate) fn minor_range_at(&self, version: PlannedVersion) -> Option<(Minor, Minor)> {
        let (low, high) = self.span?;
        Some((version.unwrap_or(low), version.unwrap_or(high)))
    }
}

/// Nodes that are rolled together, or kube-proxies without a listed node.
#[derive(Clone, PartialEq, Eq, Hash)]
pub(crate) struct NodeGroup {
    start: PlannedVersion,
    /// The group's nodes, in classes of equal versions. Only a pool that is rolled as a whole has several classes.
    pub(crate) classes: Vec<NodeClass>,
    /// The indexes in the subproblem of the DaemonSets that have pods on this group, ascending.
    pub(crate) daemon_sets: Vec<usize>,
    /// Whether a step may roll the group.
    pub(crate) is_planned: bool,
    /// What upgrades the whole group besides a roll; `None` if the group is mixed, so that a hop may move only a part of
    /// it.
    pub(crate) follows: Option<Follows>,
    /// Whether [`Self::reduced_to_daemon_set`] has left out some of the group's DaemonSets. A roll that looks needless
    /// here may be needed for one of them.
    pub(crate) is_partial: bool,
}

/// What moves nodes in a hop.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Follows {
    Nothing,
    /// The nodes' own apiserver, which runs this minor today. They move with it while they run the same minor.
    Apiserver(Minor),
    /// The platform upgrades the nodes, in or right after each hop.
    Platform,
}

/// Nodes that run the same versions.
#[derive(Clone, PartialEq, Eq, Hash)]
pub(crate) struct NodeClass {
    pub(crate) profile: Profile,
    /// The number of nodes, and of kube-proxy pods without a listed node, in the class.
    pub(crate) size: u64,
    /// The indexes of the nodes, ascending.
    pub(crate) nodes: Vec<usize>,
    /// Pods of kube-proxies without a listed node.
    pub(crate) stray: Vec<String>,
}

impl NodeClass {
    pub(crate) const fn new(profile: Profile, size: u64) -> Self {
        Self {
            profile,
            size,
            nodes: Vec::new(),
            stray: Vec::new(),
        }
    }

    /// For control-plane machines, the lowest minor at which a roll can bind them to their apiserver: 1.33 for kubelet
    /// 1.31 beside kube-apiserver 1.33.
    ///
    /// For kubelet 1.33 with an unread static kube-proxy it is 1.34. A roll to 1.33 finds nothing to change on that node
    /// and skips it, so its kube-proxy stays unknown.
    pub(crate) fn lowest_minor_to_follow_apiserver(&self) -> Option<Minor> {
        let profile = &self.profile;
        let (Follows::Apiserver(own), Some(kubelet)) = (profile.follows, profile.kubelet) else {
            return None;
        };
        let is_passed_over = profile.is_unsure && profile.statics.iter().all(|&minor| minor == kubelet);
        Some(own.max(if is_passed_over { kubelet.next() } else { kubelet }))
    }

    /// The name of the class's first node in alphabetical order, or of its first pod if it has no nodes.
    pub(crate) fn first_name(&self, inventory: &Inventory) -> Option<String> {
        let node = self.nodes.iter().map(|&node| &inventory.nodes[node].name).min();
        node.or_else(|| self.stray.iter().min()).cloned()
    }
}

/// The properties in which classes differ.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct Profile {
    /// The minor of the kubelet; `None` if it is unread, and for a kube-proxy without a node.
    pub(crate) kubelet: Option<Minor>,
    /// The minors of the static kube-proxies that were read, ascending.
    pub(crate) statics: Vec<Minor>,
    /// The kube-proxies of workloads that were read: the index of the DaemonSet, and the minor; ascending.
    pub(crate) pods: Vec<(usize, Minor)>,
    /// Whether the rollout lists these nodes.
    pub(crate) in_rollout: bool,
    /// Whether a step may roll these nodes.
    pub(crate) is_planned: bool,
    /// What upgrades these nodes besides a roll.
    pub(crate) follows: Follows,
    /// Whether an unread static kube-proxy makes it unknown if the node runs its apiserver's minor.
    pub(crate) is_unsure: bool,
    /// The lowest minor that a roll may reach, if the node's pool is set to one version and has a newer kubelet.
    pub(crate) floor: Option<Minor>,
    /// The name of the nodes' pool, if it is rolled as a whole.
    pub(crate) pool: Option<String>,
}

impl NodeGroup {
    /// A group with its first class.
    pub(crate) fn new(class: NodeClass) -> Self {
        let profile = &class.profile;
        Self {
            start: profile.version_today(),
            daemon_sets: profile.pods.iter().map(|&(daemon_set, _)| daemon_set).collect(),
            is_planned: profile.is_planned,
            follows: Some(profile.follows),
            is_partial: false,
            classes: vec![class],
        }
    }

    pub(crate) fn add_node_class(&mut self, class: NodeClass) {
        self.start = None;
        // Of the machines in a pool, some may be bound to their apiserver while others are not.
        let is_shared = |&follows: &Follows| {
            follows == class.profile.follows && !matches!(follows, Follows::Apiserver(_))
        };
        self.follows = self.follows.filter(is_shared);
        self.daemon_sets
            .extend(class.profile.pods.iter().map(|&(daemon_set, _)| daemon_set));
        self.classes.push(class);
    }

    /// The version of the group today.
    pub(crate) const fn version_today(&self) -> GroupVersion {
        GroupVersion::new(self.start)
    }

    /// The group as if it had only the pods of that DaemonSet. Two classes at kubelet 1.31 that differ only in another
    /// DaemonSet become one, which has a size but no names.
    pub(crate) fn reduced_to_daemon_set(&self, daemon_set: Option<usize>) -> Self {
        let mut sizes: BTreeMap<Profile, u64> = BTreeMap::new();
        for class in &self.classes {
            let pods = &class.profile.pods;
            let first = pods.partition_point(|&(other, _)| Some(other) < daemon_set);
            let own = pods[first..]
                .iter()
                .take_while(|&&(other, _)| Some(other) == daemon_set);
            let profile = Profile {
                pods: own.map(|&(_, minor)| (0, minor)).collect(),
                statics: class.profile.statics.clone(),
                pool: None,
                ..class.profile
            };
            *sizes.entry(profile).or_default() += class.size;
        }
        let classes = sizes
            .into_iter()
            .map(|(profile, size)| NodeClass::new(profile, size));
        Self {
            classes: classes.collect(),
            daemon_sets: daemon_set.map(|_| 0).into_iter().collect(),
            is_partial: self.daemon_sets.len() > 1,
            ..*self
        }
    }

    /// The work of judging the group, compared with a node that has a kube-proxy or two.
    pub(crate) fn relative_cost_of_skew_check(&self) -> usize {
        let components = |class: &NodeClass| 1 + class.profile.pods.len() + class.profile.statics.len();
        self.classes
            .iter()
            .map(|class| components(class).div_ceil(3))
            .sum::<usize>()
            + self.daemon_sets.len() / 2
    }

    /// The lowest minor to which the group may be rolled.
    pub(crate) fn lowest_minor_for_roll(&self) -> Option<Minor> {
        self.classes.iter().filter_map(|class| class.profile.floor).max()
    }

    /// The number of nodes, and of kube-proxy pods without a listed node, in the group.
    pub(crate) fn node_count(&self) -> u64 {
        self.classes.iter().map(|class| class.size).sum()
    }
}

impl Profile {
    /// The minor of these nodes today, if the kubelet and all static kube-proxies are known to run the same one.
    pub(crate) fn version_today(&self) -> PlannedVersion {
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
            follows: Follows::Nothing,
            is_unsure: false,
            floor: None,
            pool: None,
        }
    }
}
