//! The nodes that one command replaces. That decides who else moves with a node, what its wait selects, and what the task
//! says of the others.

use super::cluster::SimulatedCluster;
use crate::platforms::{FollowsControlPlane, TaskScope, TaskTemplate, UpgradeGroup, general};

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum NodeBatch {
    /// All nodes of one named group that their upgrade tool replaces together, such as an EKS node group.
    Group,
    /// The nodes with one of these role labels, in any group. A new node keeps its role, and may get another pool.
    Role(&'static [&'static str]),
    /// All nodes that the same tool upgrades.
    AllNodes,
    /// Only the nodes that the task names.
    Hosts,
}

impl NodeBatch {
    /// Which nodes are usually replaced together with this node, by the tool that upgrades it.
    pub(super) fn usual_for_node(cluster: &SimulatedCluster<'_>, node: usize) -> Self {
        match cluster.upgrader(node).group {
            UpgradeGroup::Role(keys) => Self::Role(keys),
            _ if cluster.upgrade_group_name(node).is_some() => Self::Group,
            _ => Self::Hosts,
        }
    }

    /// Which nodes the template's command replaces together with this node.
    pub(super) fn for_template_and_node(
        cluster: &SimulatedCluster<'_>,
        template: &TaskTemplate,
        node: usize,
    ) -> Self {
        match template.reach {
            TaskScope::AllNodes => Self::AllNodes,
            _ => Self::usual_for_node(cluster, node),
        }
    }

    /// The nodes that are replaced by the same command as this node, also those that `--exclude` hides. Empty for
    /// [`Self::Hosts`].
    pub(super) fn nodes_replaced_with(self, cluster: &SimulatedCluster<'_>, node: usize) -> Vec<usize> {
        let all = cluster.non_virtual_nodes();
        match self {
            Self::Group => cluster.nodes_in_upgrade_group_of(node).to_vec(),
            // kOps takes the nodes of Karpenter to be up to date.
            Self::Role(_) => all
                .filter(|&it| {
                    self.label_that_selects_batch(cluster, it).is_some()
                        && cluster.upgrader(it).follows == FollowsControlPlane::Never
                })
                .collect(),
            Self::AllNodes => all
                .filter(|&it| cluster.upgrader(it) == cluster.upgrader(node))
                .collect(),
            Self::Hosts => Vec::new(),
        }
    }

    /// The key and value of this node's label by which `kubectl skew wait` finds all nodes of the batch, also after they
    /// are replaced.
    pub(super) fn label_that_selects_batch<'a>(
        self,
        cluster: &SimulatedCluster<'a>,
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

    /// The note that the command also replaces older nodes of the batch that the step does not list. Only a group needs
    /// one: the template for a role or for all nodes says so itself.
    pub(super) fn note_that_older_nodes_are_replaced(self) -> Option<&'static str> {
        (self == Self::Group).then_some(general::WHOLE_GROUP)
    }

    /// The note that the command may also replace the nodes of the batch that need no upgrade.
    pub(super) fn note_that_current_nodes_may_be_replaced(self) -> &'static str {
        match self {
            Self::Role(_) => general::REST_OF_ROLE_MAY_MOVE,
            _ => general::REST_MAY_MOVE,
        }
    }
}
