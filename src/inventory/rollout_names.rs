//! Matches the names of a rollout list with the nodes of a cluster.

use std::collections::{BTreeMap, BTreeSet};

use super::assumption::{AssumeError, no_match_error};
use super::cluster::Inventory;
use super::selector::{NodeSelector, full_node_name, name_for_no_pool, strip_kind_prefix};

/// Spells a rollout list as the cluster does: `pool/NAME` becomes the nodes of that pool, and `node/NAME` or a name in
/// another letter case or without its domain becomes the node's. A name that matches no node stays.
pub(crate) fn resolve_rollout_names(
    inventory: &Inventory,
    listed: Vec<String>,
) -> Result<Vec<String>, AssumeError> {
    let nodes = inventory.nodes.iter();
    let node_names = Spellings::of(
        nodes
            .clone()
            .flat_map(|node| node.aliases.iter().chain([&node.name]))
            .map(String::as_str),
    );
    let name_for_no_pool = name_for_no_pool(&inventory.nodes);
    let pools = Spellings::of(
        nodes
            .clone()
            .map(|node| node.pool.as_deref().unwrap_or(name_for_no_pool)),
    );
    let mut names = BTreeSet::new();
    for name in listed {
        if let Some(typed) = strip_kind_prefix(&name, "pool") {
            let pool = pools.find(typed);
            let pool =
                pool.ok_or_else(|| no_match_error(inventory, &NodeSelector::Pool(typed.to_owned())))?;
            let of_pool = nodes
                .clone()
                .filter(|node| node.pool.as_deref().unwrap_or(name_for_no_pool) == pool);
            names.extend(of_pool.map(|node| node.name.clone()));
        } else {
            let typed = strip_kind_prefix(&name, "node").unwrap_or(&name);
            let known = node_names.find(&name).or_else(|| node_names.find(typed));
            let known = known.or_else(|| full_node_name(&inventory.nodes, typed));
            names.insert(known.unwrap_or(typed).to_owned());
        }
    }
    Ok(names.into_iter().collect())
}

/// Names, indexed by their spelling in lower case.
struct Spellings<'a>(BTreeMap<String, BTreeSet<&'a str>>);

impl<'a> Spellings<'a> {
    fn of(names: impl Iterator<Item = &'a str>) -> Self {
        let mut spellings: BTreeMap<String, BTreeSet<&str>> = BTreeMap::new();
        for name in names {
            spellings
                .entry(name.to_ascii_lowercase())
                .or_default()
                .insert(name);
        }
        Self(spellings)
    }

    /// The name as typed, else one that differs only in letter case.
    fn find(&self, typed: &str) -> Option<&'a str> {
        let alike = self.0.get(&typed.to_ascii_lowercase())?;
        alike.get(typed).or_else(|| alike.first()).copied()
    }
}
