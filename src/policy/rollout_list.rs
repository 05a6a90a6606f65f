//! Detects a rollout list that matches no node. Such a list would let every gate pass, because then no node has to move.

use super::goal::{Goal, Running};
use super::rules::rollout::{is_listed, names_as_set};
use crate::inventory::read_gap::Resource;
use crate::inventory::{Inventory, Node};

/// Whether the rollout list matches no node while a kubelet is below the `goal`, and nothing in the cluster explains
/// that.
pub(crate) fn matches_no_node_by_mistake(
    rollout: &[String],
    goal: &Goal,
    inventory: &Inventory,
    verifies: bool,
) -> bool {
    let (all, mut controllers) = (names_as_set(rollout), inventory.extras.controllers.iter());
    let matches = inventory.nodes.iter().any(|node| is_listed(node, &all))
        || controllers.any(|it| rollout.iter().any(|name| it.is_on(name)));
    if matches || inventory.may_have_unread(Resource::Nodes) {
        return false;
    }
    let meets = |node: &Node| Running::kubelet(node)?.meets(goal.release, false);
    let judged = || inventory.nodes.iter().filter(|node| node.is_judged());
    // The nodes that a provider has replaced are gone, and the same command is typed again afterwards.
    let mut replaced = judged().filter(|node| node.upgraders.own.replaces_nodes());
    let may_be_replaced = replaced.any(|node| !verifies || meets(node) == Some(true));
    !may_be_replaced && judged().any(|node| meets(node) == Some(false))
}
