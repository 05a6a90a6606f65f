//! Pools whose command or instruction sets one version for all their nodes. A pool on 1.33 and 1.35 must not be given
//! 1.34: the provider would downgrade a node, or refuse.

use foldhash::HashMap;

use crate::inventory::pool::PoolSource;
use crate::inventory::version::Minor;
use crate::inventory::{Inventory, Node};
use crate::platforms::{Group, Owner};

/// The newest kubelet of each pool that is set to one version for all its nodes. Excluded nodes count, because a provider
/// does not know of `--exclude`.
pub(super) struct NewestInGroup<'a> {
    by_owner: bool,
    minors: HashMap<&'a str, Minor>,
}

impl<'a> NewestInGroup<'a> {
    pub(super) fn of(inventory: &'a Inventory, by_owner: bool) -> Self {
        let mut groups = Self {
            by_owner,
            minors: HashMap::default(),
        };
        for node in inventory.nodes.iter().filter(|node| node.virtual_node.is_none()) {
            if let Some((group, kubelet)) = groups.one_version_pool_name(node).zip(node.kubelet_minor()) {
                let newest = groups.minors.entry(group).or_insert(kubelet);
                *newest = kubelet.max(*newest);
            }
        }
        groups
    }

    /// The newest kubelet in the pool of `node`; `None` unless that pool is set to one version for all its nodes.
    pub(super) fn newest_in_pool_of(&self, node: &'a Node) -> Option<Minor> {
        self.minors.get(self.one_version_pool_name(node)?).copied()
    }

    /// The name of the node's pool, if that is set to one version for all its nodes. The label of a node group counts
    /// also where another tool, such as Cluster API, upgrades the cluster.
    fn one_version_pool_name(&self, node: &'a Node) -> Option<&'a str> {
        static UNKNOWN: Owner = Owner {
            kind: None,
            name: None,
        };
        let upgrader = node.upgraders.own;
        let owner = if self.by_owner {
            &node.machine.owner
        } else {
            &UNKNOWN
        };
        if let Group::Role(keys) = upgrader.group {
            return keys.first().copied();
        }
        let has_one_version = upgrader.has_one_image || node.pool_source == Some(PoolSource::NodeGroup);
        (upgrader.group_name(node, owner)).or(node.pool.as_deref().filter(|_| has_one_version))
    }
}
