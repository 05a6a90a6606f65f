//! Matches the names of a rollout list with the nodes of a cluster.

use std::collections::{BTreeMap, BTreeSet};

use super::assumption::{AssumeError, no_match_error};
use super::cluster::Inventory;
use super::selector::{NodeSelector, full_node_name, pool_name_for_unpooled_nodes, strip_kind_prefix};

/// Turns the entries of `--rollout` into the names that the cluster uses: `pool/NAME` becomes the nodes of that pool;
/// `node/NAME`, or a name in another letter case or without its domain, becomes the node's name. A name that matches no
/// node stays.
pub(crate) fn resolve_rollout_flag_to_node_names(
    inventory: &Inventory,
    typed_names: Vec<String>,
) -> Result<Vec<String>, AssumeError> {
    let nodes = inventory.nodes.iter();
    let node_names = CaseInsensitiveNames::of(
        nodes
            .clone()
            .flat_map(|node| node.aliases.iter().chain([&node.name]))
            .map(String::as_str),
    );
    let name_for_no_pool = pool_name_for_unpooled_nodes(&inventory.nodes);
    let pools = CaseInsensitiveNames::of(
        nodes
            .clone()
            .map(|node| node.pool.as_deref().unwrap_or(name_for_no_pool)),
    );
    let mut names = BTreeSet::new();
    for name in typed_names {
        if let Some(typed) = strip_kind_prefix(&name, "pool") {
            let pool = pools.find_actual_spelling(typed);
            let pool =
                pool.ok_or_else(|| no_match_error(inventory, &NodeSelector::Pool(typed.to_owned())))?;
            let of_pool = nodes
                .clone()
                .filter(|node| node.pool.as_deref().unwrap_or(name_for_no_pool) == pool);
            names.extend(of_pool.map(|node| node.name.clone()));
        } else {
            let typed = strip_kind_prefix(&name, "node").unwrap_or(&name);
            let known = node_names
                .find_actual_spelling(&name)
                .or_else(|| node_names.find_actual_spelling(typed));
            let known = known.or_else(|| full_node_name(&inventory.nodes, typed));
            names.insert(known.unwrap_or(typed).to_owned());
        }
    }
    Ok(names.into_iter().collect())
}

/// A set of node or pool names that can be searched without regard to letter case.
struct CaseInsensitiveNames<'a>(BTreeMap<String, BTreeSet<&'a str>>);

impl<'a> CaseInsensitiveNames<'a> {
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

    /// The stored name that equals `typed`, else one that differs from it only in letter case.
    fn find_actual_spelling(&self, typed: &str) -> Option<&'a str> {
        let alike = self.0.get(&typed.to_ascii_lowercase())?;
        alike.get(typed).or_else(|| alike.first()).copied()
    }
}
