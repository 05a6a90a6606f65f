//! What upgrades a node. One cluster often has several upgraders, such as node groups beside Karpenter.

use std::hash::{Hash, Hasher};

use super::general;
use super::template::{ChecklistItem, SpecialProcedure, TaskScope, TaskTemplate};
use crate::inventory::Node;
use crate::inventory::release::vendor_suffix;

/// One way in which nodes are upgraded, such as an EKS node group or Karpenter. Each sets only the fields in which it
/// differs from [`BY_HAND`].
#[derive(Clone, Copy, Debug)]
#[expect(
    clippy::struct_excessive_bools,
    reason = "each is a separate fact about an upgrader"
)]
pub(crate) struct NodeUpgrader {
    /// The upgrader's unique name. Equality and hashing use only the name.
    pub(crate) name: &'static str,
    /// A node belongs to this upgrader if all of these conditions hold.
    pub(crate) nodes: &'static [NodeCondition],
    /// The nodes that the upgrader can only upgrade together.
    pub(crate) group: UpgradeGroup,
    /// Whether one image is set for a whole pool, although single nodes are replaced.
    pub(crate) has_one_image: bool,
    pub(crate) follows: FollowsControlPlane,
    /// Whether an upgraded node gets the control plane's version, whatever the step asks for.
    pub(crate) takes_latest: bool,
    /// Whether the vendor chooses the patch of the upgrader's nodes, whichever the control plane has.
    pub(crate) has_own_patches: bool,
    pub(crate) keeps: KeptByUpgrade,
    /// Whether a patch upgrade only restarts the kubelet, although an upgrade to a new minor replaces the node.
    pub(crate) patches_in_place: bool,
    /// Whether the tool makes and removes pools by itself, so that no `kubectl skew wait` may name one.
    pub(crate) makes_pools: bool,
    /// Whether the upgrader neither drains nor uncordons a node that is cordoned already, as after an interruption.
    pub(crate) leaves_cordons: bool,
    /// Whether nothing is known of the tool, so that it may replace the nodes as well as upgrade them in place.
    pub(crate) is_unknown: bool,
    /// Whether each upgrade gives the machines a new [`MachineOwner`], whose name differs from the old one's after the last dash.
    pub(crate) renames_owner: bool,
    /// Whether a check in [`Self::before`] can already replace nodes, if the control plane goes to a new minor.
    pub(crate) checks_replace_nodes: bool,
    /// The NAME for `{if:NAME}` in templates that holds if the cluster has nodes that are upgraded this way.
    pub(crate) condition: Option<&'static str>,
    pub(crate) procedure: SpecialProcedure,
    pub(crate) upgrade: &'static TaskTemplate,
    /// The task template that is used in place of `upgrade` when the nodes go to the control plane's minor.
    pub(crate) to_control_plane: Option<&'static TaskTemplate>,
    /// The task template for upgrading nodes by hand to a minor below the control plane's, which the usual tool cannot
    /// install.
    pub(crate) stranded: Option<&'static TaskTemplate>,
    /// The task template for replacing a pool whose node image is not built for the new minor, if a pool cannot change its
    /// kind of image.
    pub(crate) new_pool: Option<&'static TaskTemplate>,
    /// A separate task template for control plane nodes. If there is one, such nodes are upgraded with the control plane.
    pub(crate) server: Option<&'static TaskTemplate>,
    pub(crate) back: NodeRollback,
    /// The timeout in hours of a wait for the upgrader's nodes, if the default is too short.
    pub(crate) hours: usize,
    /// How many hours a rollback of the control plane may take for the nodes of this upgrader, if the default is too short.
    pub(crate) rollback_hours: usize,
    /// An extra instruction for a step that upgrades these nodes by more than one minor.
    pub(crate) if_skipping: Option<&'static str>,
    /// An extra instruction for a step that takes these nodes to a minor below the control plane's.
    pub(crate) if_below: Option<&'static str>,
    /// An extra instruction for a step that takes these nodes to a patch that `--target` names.
    pub(crate) if_patch: Option<&'static str>,
    /// An instruction for nodes with this label, whose value is `{label}`.
    pub(crate) if_labelled: Option<(&'static str, &'static str)>,
    /// A note for each control plane upgrade that moves these nodes or leaves them behind. In it, the upgrader's `name` in
    /// braces expands to the names of their pools.
    pub(crate) with_control_plane: Option<&'static str>,
    /// A sentence for the check of the add-ons, if the upgrader is itself an add-on.
    pub(crate) as_add_on: Option<&'static str>,
    /// What the operator makes sure of before an upgrade, if the cluster has such nodes.
    pub(crate) before: &'static [ChecklistItem],
    pub(crate) afterwards: &'static [&'static str],
    /// What the operator makes sure of before a rollback, if the cluster has such nodes.
    pub(crate) before_back: &'static [ChecklistItem],
    pub(crate) afterwards_back: &'static [&'static str],
}

impl PartialEq for NodeUpgrader {
    fn eq(&self, other: &Self) -> bool {
        std::ptr::eq(self, other) || self.name == other.name
    }
}

impl Eq for NodeUpgrader {}

impl Hash for NodeUpgrader {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.name.hash(state);
    }
}

/// Single hosts that the operator drains and upgrades.
pub(super) const BY_HAND: NodeUpgrader = NodeUpgrader {
    name: "host",
    nodes: &[],
    group: UpgradeGroup::None,
    has_one_image: false,
    follows: FollowsControlPlane::Never,
    takes_latest: false,
    has_own_patches: false,
    keeps: KeptByUpgrade::Pool,
    patches_in_place: false,
    makes_pools: false,
    leaves_cordons: false,
    is_unknown: false,
    renames_owner: false,
    checks_replace_nodes: false,
    condition: None,
    procedure: SpecialProcedure::TemplatesOnly,
    upgrade: &general::HOST,
    to_control_plane: None,
    stranded: None,
    new_pool: None,
    server: None,
    back: NodeRollback::By(&general::NODES_BACK),
    hours: 0,
    rollback_hours: 0,
    if_skipping: None,
    if_below: None,
    if_patch: None,
    if_labelled: None,
    with_control_plane: None,
    as_add_on: None,
    before: &[],
    afterwards: &[],
    before_back: &[],
    afterwards_back: &[],
};

/// The defaults for nodes that the platform upgrades by itself with the control plane. Their `upgrade` template is only for
/// nodes that have stayed behind.
pub(super) const AUTOMATIC: NodeUpgrader = NodeUpgrader {
    follows: FollowsControlPlane::Always,
    takes_latest: true,
    ..BY_HAND
};

/// A condition on a node. `save --redact` keeps the texts that are named here.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum NodeCondition {
    Not(&'static NodeCondition),
    Windows,
    Fargate,
    /// The node runs a part of the control plane.
    Server,
    /// The node is in one of the groups that this tool upgrades together: an [`UpgradeGroup`].
    Grouped,
    /// The node has one of these labels.
    Labelled(&'static [&'static str]),
    /// The node has this label with this value.
    LabelledAs(&'static str, &'static str),
    /// The node's name begins with this text.
    Named(&'static str),
    /// The kind of the node's owner in Cluster API ends in one of these texts.
    OwnedBy(&'static [&'static str]),
    /// The version of the node's kubelet contains this text.
    Built(&'static str),
    /// The version of the node's kubelet has no vendor's suffix, such as `v1.34.2` or `v1.38.0-rc.1`.
    Upstream,
}

pub(super) const LINUX: NodeCondition = NodeCondition::Not(&NodeCondition::Windows);

/// How to find the group of nodes that a tool upgrades together. `--pool-label` does not change it.
#[derive(Clone, Copy, Debug)]
pub(crate) enum UpgradeGroup {
    /// The upgrader upgrades single nodes.
    None,
    /// The group's name is in the first of these labels that the node has.
    Label(&'static [&'static str]),
    /// The group is the node's [`MachineOwner`], or else its pool.
    Owner,
    /// The nodes that are upgraded together are all that have one of these role labels. Such a group has no name.
    Role(&'static [&'static str]),
}

/// Whether nodes go to the new minor by themselves, in or after each upgrade of the control plane.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum FollowsControlPlane {
    Never,
    /// Whether the nodes follow depends on settings or on a schedule that the cluster does not show.
    Maybe,
    /// A pool follows unless it has a version of its own. A pool behind the control plane is taken to have one, so
    /// after the control plane has moved, a pool counts as following only once one of its nodes has moved too.
    IfLevel,
    Always,
}

/// What stays the same when a node is upgraded: the machine, its name, its pool, or nothing. The variants are in that
/// order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum KeptByUpgrade {
    /// The machine stays, and only Kubernetes on it changes.
    Node,
    /// The machine gets a new operating system, and keeps its name.
    Name,
    /// New nodes may replace the old ones, in the same pool.
    Pool,
    /// Not even the pool's name is sure to stay: a pool of another name may replace the old one.
    Nothing,
}

/// How nodes go back by one minor.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum NodeRollback {
    By(&'static TaskTemplate),
    /// The nodes go back only in the step that takes the control plane back, as the page at this address describes.
    WithControlPlane {
        source: &'static str,
    },
}

/// The object that a node's annotations name as the owner of its machine.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct MachineOwner {
    /// The owner's kind in Cluster API.
    pub(crate) kind: Option<String>,
    /// The owner's name in Cluster API, or the identifier of an OKE node pool.
    pub(crate) name: Option<String>,
}

impl NodeUpgrader {
    pub(super) fn manages(&self, node: &Node, owner: &MachineOwner) -> bool {
        self.nodes
            .iter()
            .all(|is| self.node_meets_condition(*is, node, owner))
    }

    fn node_meets_condition(&self, condition: NodeCondition, node: &Node, owner: &MachineOwner) -> bool {
        let version = node.kubelet.raw.as_deref().unwrap_or_default();
        match condition {
            NodeCondition::Not(condition) => !self.node_meets_condition(*condition, node, owner),
            NodeCondition::Windows => node.is_windows(),
            NodeCondition::Fargate => node.fargate,
            NodeCondition::Server => node.is_control_plane_or_etcd_host(),
            NodeCondition::Grouped => self.group_name(node, owner).is_some(),
            NodeCondition::Labelled(keys) => keys.iter().any(|key| node.label(key).is_some()),
            NodeCondition::LabelledAs(key, value) => node.label(key) == Some(value),
            NodeCondition::Named(start) => node.name.starts_with(start),
            NodeCondition::OwnedBy(endings) => {
                let kind = owner.kind.as_deref();
                kind.is_some_and(|kind| endings.iter().any(|ending| kind.ends_with(ending)))
            }
            NodeCondition::Built(text) => version.contains(text),
            NodeCondition::Upstream => (node.kubelet.version.as_ref())
                .map_or(!version.contains(['+', '-']), |it| vendor_suffix(it).is_empty()),
        }
    }

    /// Whether the platform upgrades this upgrader's nodes without the operator, at once or by a schedule.
    pub(crate) fn is_automatic(&self) -> bool {
        self.takes_latest && self.follows != FollowsControlPlane::Never
    }

    /// Whether the operator drains and uncordons this upgrader's nodes.
    pub(crate) fn is_drained_by_hand(&self) -> bool {
        self.upgrade.reach == TaskScope::DrainedHosts
    }

    /// Whether a provider replaces this upgrader's nodes, so that today's names may be gone tomorrow. Other nodes are hosts.
    pub(crate) fn replaces_nodes(&self) -> bool {
        !self.upgrade.runs_node_by_node() && !matches!(self.keeps, KeptByUpgrade::Node | KeptByUpgrade::Name)
    }

    /// The key and the value of the label that names the group with which this node is upgraded.
    pub(crate) fn group_label<'a>(&self, node: &'a Node) -> Option<(&'static str, &'a str)> {
        let UpgradeGroup::Label(keys) = self.group else {
            return None;
        };
        keys.iter()
            .find_map(|key| Some((*key, node.label(key).filter(|name| !name.is_empty())?)))
    }

    pub(crate) fn group_name<'a>(&self, node: &'a Node, owner: &'a MachineOwner) -> Option<&'a str> {
        match self.group {
            UpgradeGroup::Owner => owner.name.as_deref().or(node.pool.as_deref()),
            UpgradeGroup::None | UpgradeGroup::Role(_) | UpgradeGroup::Label(_) => {
                self.group_label(node).map(|(_, name)| name)
            }
        }
    }
}
