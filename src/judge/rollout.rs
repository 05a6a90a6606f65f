//! A rollout list that matches nothing would let every gate pass, because then no node has to move.

use super::error::Error;
use super::options::Options;
use crate::inventory::read_gap::Resource;
use crate::inventory::{Inventory, Node};
use crate::policy::goal::{Goal, Running};
use crate::policy::rules::rollout::{is_listed, listed};
use crate::render::sentences::names;
use crate::risks;

/// How many names of the list the error repeats.
const NAMES: usize = 5;

/// Refuses such a list while a kubelet is below the `goal`, unless something else explains it.
pub(super) fn check(
    rollout: &[String],
    goal: &Goal,
    inventory: &Inventory,
    options: &Options,
) -> Result<(), Error> {
    let all = listed(rollout);
    let matches = inventory.nodes.iter().any(|node| is_listed(node, &all))
        || inventory
            .extras
            .controllers
            .iter()
            .any(|it| rollout.iter().any(|name| it.is_on(name)));
    let is_unread = inventory.leaves_out(Resource::Nodes)
        || risks::unchecked(inventory, false)
            .iter()
            .any(|it| !it.is_about_drains());
    if matches || is_unread || options.is_one_of_many || options.question.rollback {
        return Ok(());
    }
    let meets = |node: &Node| Running::kubelet(node)?.meets(goal.release, false);
    let judged = || inventory.nodes.iter().filter(|node| node.is_judged());
    // The nodes that a provider has replaced are gone, and the same command is typed again afterwards.
    let mut replaced = judged().filter(|node| node.managers.own.replaces_nodes());
    let may_be_replaced = replaced.any(|node| !options.verify || meets(node) == Some(true));
    if may_be_replaced || !judged().any(|node| meets(node) == Some(false)) {
        return Ok(());
    }
    Err(Error::new(format!(
        "the rollout list matches no node: {}",
        names(rollout, NAMES)
    ))
    .hint("give the names that kubectl get nodes prints, or pool/NAME; for a node that was replaced, give the new name"))
}
