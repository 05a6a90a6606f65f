//! What upgrades a node. One cluster often has several upgraders, such as node groups beside Karpenter.

use std::hash::{Hash, Hasher};

use super::general;
use super::row::{Check, Procedure, Reach, Row};
use crate::inventory::Node;
use crate::inventory::release::vendors_suffix;

/// One way in which nodes are upgraded. A file sets the fields in which it differs from [`BY_HAND`].
#[derive(Clone, Copy, Debug)]
#[expect(
    clippy::struct_excessive_bools,
    reason = "each is a separate fact about an upgrader"
)]
pub(crate) struct Upgrader {
    /// The upgrader's unique name. Equality and hashing use only the name.
    pub(crate) name: &'static str,
    /// A node belongs to this upgrader if all of these conditions hold.
    pub(crate) nodes: &'static [NodeCondition],
    /// The nodes that the upgrader can only upgrade together.
    pub(crate) group: Group,
    /// Whether one image is set for a whole pool, although single nodes are replaced.
    pub(crate) has_one_image: bool,
    pub(crate) follows: Follows,
    /// Whether an upgraded node gets the control plane's version, whatever the step asks for.
    pub(crate) takes_latest: bool,
    /// Whether the vendor chooses the patch of the upgrader's nodes, whichever the control plane has.
    pub(crate) has_own_patches: bool,
    pub(crate) keeps: Keeps,
    /// Whether a patch only restarts the kubelet, although a minor replaces the node.
    pub(crate) patches_in_place: bool,
    /// Whether the upgrader makes and removes pools by itself, so that no wait may name one.
    pub(crate) makes_pools: bool,
    /// Whether the upgrader neither drains nor uncordons a node that is cordoned already, as after an interruption.
    pub(crate) leaves_cordons: bool,
    /// Whether nothing is known of the tool, so that it may replace the nodes as well as upgrade them in place.
    pub(crate) is_unknown: bool,
    /// Whether each upgrade gives the machines a new [`Owner`], whose name differs from the old one's after the last dash.
    pub(crate) renames_owner: bool,
    /// Whether a check in [`Self::before`] can already replace nodes, if the control plane goes to a new minor.
    pub(crate) checks_replace_nodes: bool,
    /// The name of a condition for templates, which holds if the cluster has nodes of this upgrader.
    pub(crate) condition: Option<&'static str>,
    pub(crate) procedure: Procedure,
    pub(crate) upgrade: &'static Row,
    /// The row that takes the place of `upgrade` in a step to the control plane's minor.
    pub(crate) to_control_plane: Option<&'static Row>,
    /// The row for a step to a minor below the control plane's, which the operator makes by hand.
    pub(crate) stranded: Option<&'static Row>,
    /// The row for a pool whose image ends, if a pool cannot change its kind of image.
    pub(crate) new_pool: Option<&'static Row>,
    /// A separate row for a control-plane node. Such a node is upgraded with the control plane.
    pub(crate) server: Option<&'static Row>,
    pub(crate) back: Back,
    /// The timeout in hours of a wait for the upgrader's nodes, if the default is too short.
    pub(crate) hours: usize,
    /// How many hours a rollback of the control plane may take for the nodes of this upgrader, if the default is too short.
    pub(crate) rollback_hours: usize,
    /// An instruction for a step that skips a minor.
    pub(crate) if_skipping: Option<&'static str>,
    /// An instruction for a step to a minor below the control plane's.
    pub(crate) if_below: Option<&'static str>,
    /// An instruction for a step to a typed patch.
    pub(crate) if_patch: Option<&'static str>,
    /// An instruction for nodes with this label, whose value is `{label}`.
    pub(crate) if_labelled: Option<(&'static str, &'static str)>,
    /// An instruction for each control plane step that concerns the upgrader's nodes. `{NAME}`, the upgrader's name,
    /// expands to its pools.
    pub(crate) with_control_plane: Option<&'static str>,
    /// A sentence for the check of the add-ons, if the upgrader is itself an add-on.
    pub(crate) as_add_on: Option<&'static str>,
    /// What the operator makes sure of before an upgrade, if the cluster has such nodes.
    pub(crate) before: &'static [Check],
    pub(crate) afterwards: &'static [&'static str],
    /// What the operator makes sure of before a rollback, if the cluster has such nodes.
    pub(crate) before_back: &'static [Check],
    pub(crate) afterwards_back: &'static [&'static str],
}

impl PartialEq for Upgrader {
    fn eq(&self, other: &Self) -> bool {
        std::ptr::eq(self, other) || self.name == other.name
    }
}

impl Eq for Upgrader {}

impl Hash for Upgrader {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.name.hash(state);
    }
}

/// Single hosts that the operator drains and upgrades.
pub(super) const BY_HAND: Upgrader = Upgrader {
    name: "host",
    nodes: &[],
    group: Group::None,
    has_one_image: false,
    follows: Follows::Never,
    takes_latest: false,
    has_own_patches: false,
    keeps: Keeps::Pool,
    patches_in_place: false,
    makes_pools: false,
    leaves_cordons: false,
    is_unknown: false,
    renames_owner: false,
    checks_replace_nodes: false,
    condition: None,
    procedure: Procedure::TemplatesOnly,
    upgrade: &general::HOST,
    to_control_plane: None,
    stranded: None,
    new_pool: None,
    server: None,
    back: Back::By(&general::NODES_BACK),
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

/// Nodes that the platform upgrades by itself. Their row is for those that have stayed behind.
pub(super) const AUTOMATIC: Upgrader = Upgrader {
    follows: Follows::Always,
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
    /// The node is in a [`Group`] of this upgrader.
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

/// Where the name of a group is found. `--pool-label` does not change it.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Group {
    /// The upgrader upgrades single nodes.
    None,
    /// The group's name is in the first of these labels that the node has.
    Label(&'static [&'static str]),
    /// The group is the node's [`Owner`], or else its pool.
    Owner,
    /// The group has no name, and is every node with one of these role labels.
    Role(&'static [&'static str]),
}

/// Whether nodes go to the new minor by themselves, in or after each upgrade of the control plane.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Follows {
    Never,
    /// Whether the nodes follow depends on settings or on a schedule that the cluster does not show.
    Maybe,
    /// A pool follows unless it has a version of its own. A pool behind the control plane is taken to have one, so
    /// after the control plane has moved, a pool counts as following only once one of its nodes has moved too.
    IfLevel,
    Always,
}

/// Which names outlast an upgrade, from the most to the fewest.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Keeps {
    /// The machine stays, and only Kubernetes on it changes.
    Node,
    /// The machine gets a new operating system, and keeps its name.
    Name,
    /// New nodes may replace the old ones, in the same pool.
    Pool,
    /// A pool of another name may replace the old one.
    Nothing,
}

/// How nodes go back by one minor.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Back {
    By(&'static Row),
    /// The nodes go back only in the step that takes the control plane back, as the page at this address describes.
    WithControlPlane {
        source: &'static str,
    },
}

/// The object that a node's annotations name as the owner of its machine.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Owner {
    /// The owner's kind in Cluster API.
    pub(crate) kind: Option<String>,
    /// The owner's name in Cluster API, or the identifier of an OKE node pool.
    pub(crate) name: Option<String>,
}

impl Upgrader {
    pub(super) fn manages(&self, node: &Node, owner: &Owner) -> bool {
        self.nodes.iter().all(|is| self.meets_condition(*is, node, owner))
    }

    fn meets_condition(&self, condition: NodeCondition, node: &Node, owner: &Owner) -> bool {
        let version = node.kubelet.raw.as_deref().unwrap_or_default();
        match condition {
            NodeCondition::Not(condition) => !self.meets_condition(*condition, node, owner),
            NodeCondition::Windows => node.is_windows(),
            NodeCondition::Fargate => node.fargate,
            NodeCondition::Server => node.is_server(),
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
                .map_or(!version.contains(['+', '-']), |it| vendors_suffix(it).is_empty()),
        }
    }

    /// Whether the platform upgrades this upgrader's nodes without the operator, at once or by a schedule.
    pub(crate) fn is_automatic(&self) -> bool {
        self.takes_latest && self.follows != Follows::Never
    }

    /// Whether the operator drains and uncordons this upgrader's nodes.
    pub(crate) fn is_drained_by_hand(&self) -> bool {
        self.upgrade.reach == Reach::DrainedHosts
    }

    /// Whether a provider replaces this upgrader's nodes, so that today's names may be gone tomorrow. Other nodes are hosts.
    pub(crate) fn replaces_nodes(&self) -> bool {
        !self.upgrade.is_by_host() && !matches!(self.keeps, Keeps::Node | Keeps::Name)
    }

    /// The key and the value of the label that names the node's group.
    pub(crate) fn group_label<'a>(&self, node: &'a Node) -> Option<(&'static str, &'a str)> {
        let Group::Label(keys) = self.group else {
            return None;
        };
        keys.iter()
            .find_map(|key| Some((*key, node.label(key).filter(|name| !name.is_empty())?)))
    }

    pub(crate) fn group_name<'a>(&self, node: &'a Node, owner: &'a Owner) -> Option<&'a str> {
        match self.group {
            Group::Owner => owner.name.as_deref().or(node.pool.as_deref()),
            Group::None | Group::Role(_) | Group::Label(_) => self.group_label(node).map(|(_, name)| name),
        }
    }
}
