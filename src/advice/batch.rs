//! The nodes that one command replaces. That decides who else moves with a node, what its wait selects, and what the task
//! says of the others.

use super::cluster::Cluster;
use crate::platforms::{Follows, Group, Reach, Row, general};

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum NodeBatch {
    /// A group that the upgrader names, such as a node group.
    Group,
    /// The nodes with one of these role labels, in any group. A new node keeps its role, and may get another pool.
    Role(&'static [&'static str]),
    /// All nodes that have the same upgrader.
    AllNodes,
    /// Only the nodes that the task names.
    Hosts,
}

impl NodeBatch {
    /// What the upgrader of this node usually replaces together.
    pub(super) fn of(cluster: &Cluster<'_>, node: usize) -> Self {
        match cluster.upgrader(node).group {
            Group::Role(keys) => Self::Role(keys),
            _ if cluster.group_name(node).is_some() => Self::Group,
            _ => Self::Hosts,
        }
    }

    /// What the command of this row replaces together with this node.
    pub(super) fn of_row(cluster: &Cluster<'_>, row: &Row, node: usize) -> Self {
        match row.reach {
            Reach::AllNodes => Self::AllNodes,
            _ => Self::of(cluster, node),
        }
    }

    /// The nodes that the command for this node replaces, excluded nodes too. Empty for [`Self::Hosts`].
    pub(super) fn members(self, cluster: &Cluster<'_>, node: usize) -> Vec<usize> {
        let all = cluster.real_nodes();
        match self {
            Self::Group => cluster.nodes_in_group_of(node).to_vec(),
            // kOps takes the nodes of Karpenter to be up to date.
            Self::Role(_) => all
                .filter(|&it| {
                    self.wait_label(cluster, it).is_some() && cluster.upgrader(it).follows == Follows::Never
                })
                .collect(),
            Self::AllNodes => all
                .filter(|&it| cluster.upgrader(it) == cluster.upgrader(node))
                .collect(),
            Self::Hosts => Vec::new(),
        }
    }

    /// The label of this node by which a wait finds the members, also after they are replaced.
    pub(super) fn wait_label<'a>(
        self,
        cluster: &Cluster<'a>,
        node: usize,
    ) -> Option<(&'static str, &'a str)> {
        let own = cluster.node(node);
        match self {
            Self::Group => {
                let label = cluster.upgrader(node).group_label(own);
                label.filter(|(_, name)| Some(*name) != own.pool.as_deref())
            }
            Self::Role(keys) => keys.iter().find_map(|key| Some((*key, own.label(key)?))),
            Self::AllNodes | Self::Hosts => None,
        }
    }

    /// The note for members of an older version that the plan does not ask for. Only a group needs one: the row for a role
    /// or for all nodes says so itself.
    pub(super) fn note_for_older_members(self) -> Option<&'static str> {
        (self == Self::Group).then_some(general::WHOLE_GROUP)
    }

    /// The note for the members that need no upgrade.
    pub(super) fn note_for_current_members(self) -> &'static str {
        match self {
            Self::Role(_) => general::REST_OF_ROLE_MAY_MOVE,
            _ => general::REST_MAY_MOVE,
        }
    }
}
