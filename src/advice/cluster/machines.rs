//! What the steps so far have done to the machines: drains, replacements, new names and new pools.

use super::SimulatedCluster;
use crate::inventory::version::Minor;
use crate::platforms::KeptByUpgrade;

impl SimulatedCluster<'_> {
    /// Whether the node may have been replaced by one of another name.
    pub(in crate::advice) fn may_be_renamed(&self, node: usize) -> bool {
        self.has_changed_version(node)
            && !matches!(
                self.upgrader(node).keeps,
                KeptByUpgrade::Node | KeptByUpgrade::Name
            )
    }

    /// Whether a command can count on the node's name. A provider may replace any of its nodes before the day of the change.
    pub(in crate::advice) fn name_is_stable_during_runbook(&self, node: usize) -> bool {
        !self.upgrader(node).replaces_nodes() && (!self.may_be_renamed(node) || self.is_server(node))
    }

    /// Records that the image of these nodes is not built for the next version. Those of a managed pool then need a new
    /// pool, because such a pool cannot change its kind of image.
    pub(in crate::advice) fn record_that_node_image_ends(&mut self, node_names: &[String]) {
        for node in self.indices_of(node_names) {
            self.members[node].needs_new_pool = self.upgrader(node).new_pool.is_some();
        }
    }

    pub(in crate::advice) fn needs_new_pool(&self, node: usize) -> bool {
        self.members[node].needs_new_pool
    }

    /// Whether the node may have been replaced by one in a pool of another name.
    pub(in crate::advice) fn may_have_moved_to_new_pool(&self, node: usize) -> bool {
        self.has_changed_version(node)
            && (self.needs_new_pool(node) || self.upgrader(node).keeps == KeptByUpgrade::Nothing)
    }

    pub(in crate::advice) fn is_replaced(&self, node: usize) -> bool {
        self.members[node].is_replaced
    }

    /// Records that nodes of other names have taken the place of these.
    pub(in crate::advice) fn record_replacement(&mut self, nodes: &[usize]) {
        for &node in nodes {
            self.members[node].is_replaced = true;
        }
        self.replaced_in_step.extend(nodes);
    }

    /// Records that a command drains these nodes, and returns those that no earlier one drains.
    pub(in crate::advice) fn record_drain_and_return_newly_drained(&mut self, nodes: &[usize]) -> Vec<usize> {
        let is_new = |node: &usize| {
            let drained_in = &mut self.members[*node].drained_in;
            let is_new = drained_in.is_none();
            drained_in.get_or_insert(self.node_steps);
            is_new
        };
        nodes.iter().copied().filter(is_new).collect()
    }

    /// Whether the first step that moves nodes drains this node.
    pub(in crate::advice) fn is_drained_in_first_node_step(&self, node: usize) -> bool {
        self.members[node].drained_in == Some(1)
    }

    /// Adds the upgrade of these nodes to `to` to the runbook's totals, and returns how many of them were not in the totals
    /// yet.
    pub(in crate::advice) fn add_to_totals_and_count_new_upgrades(
        &mut self,
        nodes: &[usize],
        to: Minor,
    ) -> usize {
        nodes
            .iter()
            .filter(|&&node| self.counted.insert((node, to)))
            .count()
    }
}
