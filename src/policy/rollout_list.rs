//! Detects a rollout list that matches no node. Such a list would let every gate pass, because then no node has to move.

use super::goal::{RunningVersion, TargetVersion};
use super::rules::rollout::{is_named_in_rollout, names_as_set};
use crate::inventory::read_gap::Resource;
use crate::inventory::{Inventory, Node};

/// Whether the names in `--rollout` are probably wrong: they match no node although a kubelet is below the target, and
/// neither an incomplete list of nodes nor replaced nodes explain that.
pub(crate) fn are_rollout_names_probably_wrong(
    rollout_names: &[String],
    goal: &TargetVersion,
    inventory: &Inventory,
    is_verify_run: bool,
) -> bool {
    let (all, mut controllers) = (names_as_set(rollout_names), inventory.extras.controllers.iter());
    let matches = inventory.nodes.iter().any(|node| is_named_in_rollout(node, &all))
        || controllers.any(|it| rollout_names.iter().any(|name| it.runs_on_host(name)));
    if matches || inventory.may_lack_objects_of(Resource::Nodes) {
        return false;
    }
    let meets = |node: &Node| RunningVersion::of_kubelet(node)?.has_reached(goal.release, false);
    let judged = || inventory.nodes.iter().filter(|node| node.is_judged());
    // The nodes that a provider has replaced are gone, and the same command is typed again afterwards.
    let mut replaced = judged().filter(|node| node.upgraders.own.replaces_nodes());
    let may_be_replaced = replaced.any(|node| !is_verify_run || meets(node) == Some(true));
    !may_be_replaced && judged().any(|node| meets(node) == Some(false))
}
