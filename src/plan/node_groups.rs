//! Pools whose command or instruction sets one version for all their nodes. A pool on 1.33 and 1.35 must not be given
//! 1.34: the provider would downgrade a node, or refuse.

use foldhash::HashMap;

use crate::inventory::pool::PoolSource;
use crate::inventory::version::Minor;
use crate::inventory::{Inventory, Node};
use crate::platforms::{MachineOwner, UpgradeGroup};

/// The newest kubelet of each pool that is set to one version for all its nodes. Excluded nodes count, because a provider
/// does not know of `--exclude`.
pub(super) struct NewestKubeletByPool<'a> {
    by_owner: bool,
    minors: HashMap<&'a str, Minor>,
}

impl<'a> NewestKubeletByPool<'a> {
    pub(super) fn of(inventory: &'a Inventory, treats_machine_owner_as_pool: bool) -> Self {
        let mut groups = Self {
            by_owner: treats_machine_owner_as_pool,
            minors: HashMap::default(),
        };
        for node in inventory.nodes.iter().filter(|node| node.virtual_node.is_none()) {
            if let Some((group, kubelet)) = groups
                .pool_name_if_set_to_one_version(node)
                .zip(node.kubelet_minor())
            {
                let newest = groups.minors.entry(group).or_insert(kubelet);
                *newest = kubelet.max(*newest);
            }
        }
        groups
    }

    /// The newest kubelet in the pool of `node`; `None` unless that pool is set to one version for all its nodes.
    pub(super) fn newest_in_pool_of(&self, node: &'a Node) -> Option<Minor> {
        self.minors
            .get(self.pool_name_if_set_to_one_version(node)?)
            .copied()
    }

    /// The name of the node's pool, if that is set to one version for all its nodes. The label of a node group counts
    /// also where another tool, such as Cluster API, upgrades the cluster.
    fn pool_name_if_set_to_one_version(&self, node: &'a Node) -> Option<&'a str> {
        static UNKNOWN: MachineOwner = MachineOwner {
            kind: None,
            name: None,
        };
        let upgrader = node.upgraders.own;
        let owner = if self.by_owner {
            &node.machine.owner
        } else {
            &UNKNOWN
        };
        if let UpgradeGroup::Role(keys) = upgrader.group {
            return keys.first().copied();
        }
        let has_one_version = upgrader.has_one_image || node.pool_source == Some(PoolSource::NodeGroup);
        (upgrader.group_name(node, owner)).or(node.pool.as_deref().filter(|_| has_one_version))
    }
}
