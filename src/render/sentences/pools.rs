//! Describes a set of nodes by their pools, with the number of nodes in each. In a sentence the nodes without a pool are
//! one more pool; in the lists that programs get, they are listed by name.

use foldhash::{HashMap, HashMapExt as _, HashSet};
use unicode_width::UnicodeWidthStr;

use super::numbers::{count_with_noun, how_many_items_to_show, join_with_and, names, of};
use crate::lists::group_by_key_in_first_seen_order;
use crate::render::node_rows::label_for_nodes_without_pool;
use crate::report::NodeRow;

/// The pool of each node that is checked against the policy, and the number of such nodes in each pool.
pub struct PoolsOfNodes<'a> {
    of: HashMap<&'a str, Option<&'a str>>,
    sizes: HashMap<Option<&'a str>, usize>,
    /// The pool name to show for nodes that have no pool.
    loose_name: &'static str,
}

/// Nodes grouped by their pool's name, and the nodes that are in no group.
struct GroupedNodes<'a, 'n> {
    pools: Vec<(&'a str, Vec<&'n str>)>,
    loose: Vec<&'n str>,
}

/// Up to this number of pools, a list of all pools names them. Beyond it, the list is "all 12 pools".
const FEW: usize = 8;
/// How many pools or nodes a sentence names before it only counts the others. With at most `SIZED` pools, it also gives
/// the number of nodes in each.
const NAMED: usize = 3;
const SIZED: usize = 2;
/// How many nodes of a part of a pool a full list names before it counts them.
const NAMED_OF_POOL: usize = 5;

/// A pool, and how many of its nodes are meant: "gpu (2 nodes)", "spot (2 of 5 nodes)".
pub(super) fn pool_with_node_count(pool: &str, node_count: usize, pool_size: usize) -> String {
    if node_count < pool_size {
        format!("{pool} ({})", of(node_count, pool_size, "node"))
    } else {
        format!("{pool} ({})", count_with_noun(node_count, "node"))
    }
}

/// Joins a few names, and counts the rest of a longer list: "a, b and c", or "a, b, c and 9 more".
pub(super) fn join_first_few_names(all: &[impl AsRef<str>]) -> String {
    if how_many_items_to_show(all.len(), NAMED) == all.len() {
        join_with_and(all)
    } else {
        names(all, NAMED)
    }
}

impl<'a> PoolsOfNodes<'a> {
    pub fn count(&self) -> usize {
        self.sizes.keys().flatten().count()
    }

    /// Lists these pools by name, in at most `columns` terminal columns. If they are many, and the cluster has no others,
    /// the text is `all 12 pools`.
    pub fn names(&self, pools: &[&str], columns: usize) -> String {
        if pools.len() > FEW && pools.len() == self.count() {
            return format!("all {}", count_with_noun(pools.len(), "pool"));
        }
        pool_list_within_width(pools, columns)
    }

    pub fn new(rows: &'a [NodeRow]) -> Self {
        let (mut of, mut sizes) = (HashMap::with_capacity(rows.len()), HashMap::new());
        for row in rows.iter().filter(|row| row.is_judged()) {
            let size = sizes.entry(row.pool.as_deref());
            of.insert(row.name.as_str(), *size.key());
            *size.or_default() += 1;
        }
        let loose_name = label_for_nodes_without_pool(rows);
        Self {
            of,
            sizes,
            loose_name,
        }
    }

    /// Lists these nodes: whole pools by name and size, other nodes by name, and at most `max_names` of each.
    pub(crate) fn list_whole_pools_and_other_nodes(&self, nodes: &[String], max_names: usize) -> String {
        let GroupedNodes {
            mut pools,
            loose: others,
        } = self.group_by_pool(nodes);
        pools.sort_unstable_by_key(|(pool, _)| *pool);
        let whole: Vec<String> = pools
            .extract_if(.., |(pool, own)| {
                own.len() > 1 && self.sizes.get(&Some(*pool)) == Some(&own.len())
            })
            .map(|(pool, own)| format!("pool {pool} ({})", count_with_noun(own.len(), "node")))
            .collect();
        let rest: HashSet<&str> = pools.into_iter().flat_map(|(_, own)| own).chain(others).collect();
        let parts: Vec<&String> = nodes.iter().filter(|node| rest.contains(node.as_str())).collect();
        let lists = [names(&whole, max_names), names(&parts, max_names)];
        let lists: Vec<String> = lists.into_iter().filter(|list| !list.is_empty()).collect();
        lists.join("; ")
    }

    /// Lists all of these nodes, without brackets: whole pools by name, a large part of a pool by its size, and other nodes by
    /// name. "pools db and api, 8 nodes of pool spot, nodes web-1, web-7".
    pub(super) fn list_without_brackets(&self, nodes: &[impl AsRef<str>]) -> String {
        let GroupedNodes { pools, loose } = self.group_by_pool(nodes);
        let (mut whole, mut parts, mut others) = (Vec::new(), Vec::new(), Vec::new());
        for (pool, own) in pools {
            match own.len() {
                count @ 2.. if count == self.size_of(pool) => whole.push(pool),
                count if count > NAMED_OF_POOL => {
                    parts.push(format!("{} of pool {pool}", count_with_noun(count, "node")));
                }
                _ => others.extend(own),
            }
        }
        others.extend(loose);
        let plural = |count: usize| if count == 1 { "" } else { "s" };
        let pools =
            (!whole.is_empty()).then(|| format!("pool{} {}", plural(whole.len()), join_with_and(&whole)));
        parts.splice(..0, pools);
        parts.extend(match (others.len(), names(&others, FEW)) {
            (0, _) => None,
            (_, list) if parts.is_empty() => Some(list),
            (count, list) => Some(format!("node{} {list}", plural(count))),
        });
        parts.join(", ")
    }

    fn size_of(&self, pool: &str) -> usize {
        *(self.sizes.get(&Some(pool)).or(self.sizes.get(&None))).unwrap_or(&0)
    }

    /// Names these nodes in a sentence: "pools gpu (2 nodes) and kafka (3 nodes)", "563 nodes in pools a, b, c and 9
    /// more".
    pub(in crate::render) fn phrase_for_nodes(&self, nodes: &[impl AsRef<str>]) -> String {
        let GroupedNodes { pools, loose } = self.group_by_pool_unless_lone_node(nodes);
        let pooled = match pools.len() {
            0 => None,
            1 => Some(format!("pool {}", self.names_with_node_counts(&pools))),
            SIZED => Some(format!("pools {}", self.names_with_node_counts(&pools))),
            _ => {
                let names: Vec<&str> = pools.iter().map(|(pool, _)| *pool).collect();
                Some(format!(
                    "{} in pools {}",
                    count_with_noun(nodes.len() - loose.len(), "node"),
                    join_first_few_names(&names)
                ))
            }
        };
        let loose = match loose.len() {
            0 => None,
            1 => Some(format!("node {}", loose[0])),
            2..=NAMED => Some(format!("nodes {}", join_with_and(&loose))),
            many => Some(format!(
                "{} ({})",
                count_with_noun(many, "node"),
                names(&loose, SIZED)
            )),
        };
        join_with_and(&pooled.into_iter().chain(loose).collect::<Vec<_>>())
    }

    /// Whether [`Self::phrase_for_nodes`] ends by counting the pools that it does not name.
    pub(super) fn phrase_ends_with_count(&self, nodes: &[impl AsRef<str>]) -> bool {
        let GroupedNodes { pools, loose } = self.group_by_pool_unless_lone_node(nodes);
        loose.is_empty() && how_many_items_to_show(pools.len(), NAMED) < pools.len()
    }

    /// Like [`Self::phrase_for_nodes`], but without the word "pool" if it names few pools: "kafka (3 nodes)".
    pub(super) fn phrase_without_word_pool(&self, nodes: &[impl AsRef<str>]) -> String {
        match self.group_by_pool_unless_lone_node(nodes) {
            GroupedNodes { pools, loose } if loose.is_empty() && pools.len() <= SIZED => {
                self.names_with_node_counts(&pools)
            }
            _ => self.phrase_for_nodes(nodes),
        }
    }

    /// The pools of these nodes, after the word "pool" or "pools": "pools gpu, db". Nodes that belong to no known pool are
    /// listed by their own names.
    pub(super) fn list_with_pool_prefix(&self, nodes: &[impl AsRef<str>]) -> String {
        let label = match self.group_by_pool_unless_lone_node(nodes) {
            GroupedNodes { pools, loose } if pools.is_empty() => return names(&loose, NAMED),
            GroupedNodes { loose, .. } if !loose.is_empty() => "",
            GroupedNodes { pools, .. } if pools.len() == 1 => "pool ",
            _ => "pools ",
        };
        format!("{label}{}", self.comma_separated_pools_of(nodes, NAMED))
    }

    /// Lists only the pools of these nodes, and the nodes that are in none: "gpu, kafka".
    pub(in crate::render) fn comma_separated_pools_of(
        &self,
        nodes: &[impl AsRef<str>],
        max_names: usize,
    ) -> String {
        names(&self.pool_names_then_ungrouped_nodes(nodes), max_names)
    }

    /// The names of the pools of these nodes, and then those of the nodes that are in none.
    pub(super) fn pool_names_then_ungrouped_nodes<'n>(&self, nodes: &'n [impl AsRef<str>]) -> Vec<&'n str>
    where
        'a: 'n,
    {
        let GroupedNodes { pools, loose: others } = self.group_by_pool(nodes);
        pools.iter().map(|(pool, _)| *pool).chain(others).collect()
    }

    /// Whether the phrase that names these nodes by their pools takes a plural verb: it names more than one pool or node.
    pub(super) fn is_phrase_plural(&self, nodes: &[impl AsRef<str>]) -> bool {
        let GroupedNodes { pools, loose } = self.group_by_pool_unless_lone_node(nodes);
        pools.len() + loose.len() > 1
    }

    fn names_with_node_counts(&self, pools: &[(&str, Vec<&str>)]) -> String {
        let sized = pools
            .iter()
            .map(|(pool, nodes)| pool_with_node_count(pool, nodes.len(), self.size_of(pool)));
        join_with_and(&sized.collect::<Vec<_>>())
    }

    /// Groups these nodes by pool, but returns a lone node without a pool ungrouped, so that a sentence gives its own
    /// name. A Fargate node is still grouped.
    fn group_by_pool_unless_lone_node<'n>(&self, nodes: &'n [impl AsRef<str>]) -> GroupedNodes<'a, 'n> {
        match nodes {
            // The name of a Fargate node is long, and says nothing.
            [one] if !matches!(self.of.get(one.as_ref()), Some(Some(_))) && self.loose_name != "fargate" => {
                GroupedNodes {
                    pools: Vec::new(),
                    loose: vec![one.as_ref()],
                }
            }
            _ => self.group_by_pool(nodes),
        }
    }

    /// Groups these nodes by pool, in the order of each pool's first node. Nodes that are virtual, excluded or not in the
    /// cluster's list stay ungrouped.
    fn group_by_pool<'n>(&self, nodes: &'n [impl AsRef<str>]) -> GroupedNodes<'a, 'n> {
        let mut others = Vec::new();
        let known = nodes.iter().map(AsRef::as_ref).filter_map(|node| {
            let pool = self.of.get(node);
            others.extend(pool.is_none().then_some(node));
            Some((pool?.unwrap_or(self.loose_name), node))
        });
        let pools = group_by_key_in_first_seen_order(known);
        GroupedNodes { pools, loose: others }
    }
}

/// Lists as many pools as fit into a number of columns, and counts the others.
pub(crate) fn pool_list_within_width(pools: &[impl AsRef<str>], max_width: usize) -> String {
    let whole = names(pools, usize::MAX);
    if whole.width() <= max_width {
        return whole;
    }
    let said = |shown: usize| {
        let rest = pools.len() - shown;
        format!(
            "{} and {}",
            names(&pools[..shown], shown),
            super::n_more_phrase(rest, "pool")
        )
    };
    let fitting = (1..pools.len().saturating_sub(1).min(max_width))
        .rev()
        .find(|shown| said(*shown).width() <= max_width);
    match fitting {
        Some(shown) => said(shown),
        None => count_with_noun(pools.len(), "pool"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn pools(rows: &[(&'static str, &'static str)]) -> PoolsOfNodes<'static> {
        let pooled = rows.iter().map(|&(name, pool)| (name, Some(pool)));
        let of: HashMap<_, _> = pooled
            .chain(["w1", "w2", "w3"].map(|name| (name, None)))
            .collect();
        let pools = group_by_key_in_first_seen_order(of.values().map(|pool| (*pool, ()))).into_iter();
        PoolsOfNodes {
            sizes: pools.map(|(pool, nodes)| (pool, nodes.len())).collect(),
            of,
            loose_name: "workers",
        }
    }

    fn owned_strings(words: &[&str]) -> Vec<String> {
        words.iter().map(|word| (*word).to_owned()).collect()
    }

    #[test]
    fn whole_pools_are_named_as_pools_and_parts_by_name() {
        let pools = pools(&[("a1", "a"), ("a2", "a"), ("b1", "b"), ("b2", "b")]);
        let nodes = owned_strings(&["a1", "a2", "b1", "c1"]);
        assert_eq!(
            pools.list_whole_pools_and_other_nodes(&nodes, 5),
            "pool a (2 nodes); b1, c1"
        );
        assert_eq!(
            pools.list_whole_pools_and_other_nodes(&nodes, 1),
            "pool a (2 nodes); b1 and 1 more"
        );
    }

    #[test]
    fn a_phrase_names_few_pools_with_their_sizes_and_counts_many() {
        let pools = pools(&[
            ("a1", "a"),
            ("a2", "a"),
            ("b1", "b"),
            ("c1", "c"),
            ("d1", "d"),
            ("e1", "e"),
        ]);
        for (nodes, phrase) in [
            (&["a1", "a2"][..], "pool a (2 nodes)"),
            (&["b1", "a1"], "pools b (1 node) and a (1 of 2 nodes)"),
            (&["a1", "b1", "c1"], "3 nodes in pools a, b and c"),
            (
                &["a1", "b1", "c1", "d1", "e1"],
                "5 nodes in pools a, b, c and 2 more",
            ),
            (&["a1", "b1", "c1", "d1"], "4 nodes in pools a, b, c and d"),
            (&["w1"], "node w1"),
            (&["w1", "w2"], "pool workers (2 of 3 nodes)"),
            (&["b1", "w1"], "pools b (1 node) and workers (1 of 3 nodes)"),
            (&["b1", "x"], "pool b (1 node) and node x"),
            (&["v", "w", "x", "y", "z"], "5 nodes (v, w and 3 more)"),
        ] {
            assert_eq!(pools.phrase_for_nodes(nodes), phrase);
        }
    }

    #[test]
    fn pools_that_do_not_fit_are_counted() {
        assert_eq!(
            pool_list_within_width(&["alpha", "bravo", "delta"], 30),
            "alpha, bravo, delta"
        );
        assert_eq!(
            pool_list_within_width(&["alpha", "bravo", "delta"], 18),
            "3 pools"
        );
        assert_eq!(
            pool_list_within_width(&["alpha", "bravo", "delta"], 20),
            "alpha, bravo, delta"
        );
    }
}
