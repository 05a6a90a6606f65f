//! Describes a set of nodes by their pools, with the number of nodes in each. In a sentence the nodes without a pool are
//! one more pool; in the lists that programs get, they are listed by name.

use foldhash::{HashMap, HashMapExt as _, HashSet};
use unicode_width::UnicodeWidthStr;

use super::numbers::{count, count_of_items_to_list, join_with_and, names, of};
use crate::lists::grouped;
use crate::render::node_rows::no_pool_label;
use crate::report::NodeRow;

/// The pools of the judged nodes, and the number of nodes in each.
pub struct Pools<'a> {
    of: HashMap<&'a str, Option<&'a str>>,
    sizes: HashMap<Option<&'a str>, usize>,
    /// The common name of the nodes without a pool.
    loose_name: &'static str,
}

/// Nodes grouped by their pool's name, and the nodes that are in no group.
struct GroupedNodes<'a, 'n> {
    pools: Vec<(&'a str, Vec<&'n str>)>,
    loose: Vec<&'n str>,
}

/// Up to this number of pools, a list of all pools names them. Beyond it, the list is "all 12 pools".
const FEW: usize = 8;
/// How many pools or nodes a phrase names. Up to `SIZED` pools, it also gives the size of each.
const NAMED: usize = 3;
const SIZED: usize = 2;

/// A pool, and how many of its nodes are meant: "gpu (2 nodes)", "spot (2 of 5 nodes)".
pub(super) fn pool_with_node_count(pool: &str, nodes: usize, size: usize) -> String {
    if nodes < size {
        format!("{pool} ({})", of(nodes, size, "node"))
    } else {
        format!("{pool} ({})", count(nodes, "node"))
    }
}

/// Joins a few names, and counts the rest of a longer list: "a, b and c", or "a, b, c and 9 more".
pub(super) fn join_first_few_names(all: &[impl AsRef<str>]) -> String {
    if count_of_items_to_list(all.len(), NAMED) == all.len() {
        join_with_and(all)
    } else {
        names(all, NAMED)
    }
}

impl<'a> Pools<'a> {
    pub fn count(&self) -> usize {
        self.sizes.keys().flatten().count()
    }

    /// Lists these pools by name, within a number of columns. Many pools that are all of the cluster's become `all 12
    /// pools`.
    pub fn names(&self, pools: &[&str], columns: usize) -> String {
        if pools.len() > FEW && pools.len() == self.count() {
            return format!("all {}", count(pools.len(), "pool"));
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
        let loose_name = no_pool_label(rows);
        Self {
            of,
            sizes,
            loose_name,
        }
    }

    /// Lists these nodes: whole pools by name and size, other nodes by name, and at most `at_most` of each.
    pub(crate) fn describe(&self, nodes: &[String], at_most: usize) -> String {
        let GroupedNodes {
            mut pools,
            loose: others,
        } = self.group_by_pool(nodes);
        pools.sort_unstable_by_key(|(pool, _)| *pool);
        let whole: Vec<String> = pools
            .extract_if(.., |(pool, own)| {
                own.len() > 1 && self.sizes.get(&Some(*pool)) == Some(&own.len())
            })
            .map(|(pool, own)| format!("pool {pool} ({})", count(own.len(), "node")))
            .collect();
        let rest: HashSet<&str> = pools.into_iter().flat_map(|(_, own)| own).chain(others).collect();
        let parts: Vec<&String> = nodes.iter().filter(|node| rest.contains(node.as_str())).collect();
        let lists = [names(&whole, at_most), names(&parts, at_most)];
        let lists: Vec<String> = lists.into_iter().filter(|list| !list.is_empty()).collect();
        lists.join("; ")
    }

    /// Names these nodes in a sentence: "pools gpu (2 nodes) and kafka (3 nodes)", "563 nodes in pools a, b, c and 9
    /// more".
    pub(in crate::render) fn phrase(&self, nodes: &[impl AsRef<str>]) -> String {
        let GroupedNodes { pools, loose } = self.group_for_sentence(nodes);
        let pooled = match pools.len() {
            0 => None,
            1 => Some(format!("pool {}", self.names_with_node_counts(&pools))),
            SIZED => Some(format!("pools {}", self.names_with_node_counts(&pools))),
            _ => {
                let names: Vec<&str> = pools.iter().map(|(pool, _)| *pool).collect();
                Some(format!(
                    "{} in pools {}",
                    count(nodes.len() - loose.len(), "node"),
                    join_first_few_names(&names)
                ))
            }
        };
        let loose = match loose.len() {
            0 => None,
            1 => Some(format!("node {}", loose[0])),
            2..=NAMED => Some(format!("nodes {}", join_with_and(&loose))),
            many => Some(format!("{} ({})", count(many, "node"), names(&loose, SIZED))),
        };
        join_with_and(&pooled.into_iter().chain(loose).collect::<Vec<_>>())
    }

    /// Like [`Self::phrase`], but without the word "pool" if it names few pools: "kafka (3 nodes)".
    pub(super) fn phrase_without_word_pool(&self, nodes: &[impl AsRef<str>]) -> String {
        match self.group_for_sentence(nodes) {
            GroupedNodes { pools, loose } if loose.is_empty() && pools.len() <= SIZED => {
                self.names_with_node_counts(&pools)
            }
            _ => self.phrase(nodes),
        }
    }

    /// Where these nodes are: "pool gpu", "pools gpu, db", or their names.
    pub(super) fn labelled_names(&self, nodes: &[impl AsRef<str>]) -> String {
        let label = match self.group_for_sentence(nodes) {
            GroupedNodes { pools, loose } if pools.is_empty() => return names(&loose, NAMED),
            GroupedNodes { loose, .. } if !loose.is_empty() => "",
            GroupedNodes { pools, .. } if pools.len() == 1 => "pool ",
            _ => "pools ",
        };
        format!("{label}{}", self.pool_names_of(nodes, NAMED))
    }

    /// Lists only the pools of these nodes, and the nodes that are in none: "gpu, kafka".
    pub(in crate::render) fn pool_names_of(&self, nodes: &[impl AsRef<str>], at_most: usize) -> String {
        names(&self.pools_and_other_nodes(nodes), at_most)
    }

    /// The names of the pools of these nodes, and then those of the nodes that are in none.
    pub(super) fn pools_and_other_nodes<'n>(&self, nodes: &'n [impl AsRef<str>]) -> Vec<&'n str>
    where
        'a: 'n,
    {
        let GroupedNodes { pools, loose: others } = self.group_by_pool(nodes);
        pools.iter().map(|(pool, _)| *pool).chain(others).collect()
    }

    /// Whether a phrase about these nodes is a plural.
    pub(super) fn is_phrase_plural(&self, nodes: &[impl AsRef<str>]) -> bool {
        let GroupedNodes { pools, loose } = self.group_for_sentence(nodes);
        pools.len() + loose.len() > 1
    }

    fn names_with_node_counts(&self, pools: &[(&str, Vec<&str>)]) -> String {
        let size = |pool| *(self.sizes.get(&Some(pool)).or(self.sizes.get(&None))).unwrap_or(&0);
        let sized = pools
            .iter()
            .map(|(pool, nodes)| pool_with_node_count(pool, nodes.len(), size(*pool)));
        join_with_and(&sized.collect::<Vec<_>>())
    }

    /// Groups these nodes like [`Self::group_by_pool`], but a single worker without a pool keeps its own name.
    fn group_for_sentence<'n>(&self, nodes: &'n [impl AsRef<str>]) -> GroupedNodes<'a, 'n> {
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

    /// Groups these nodes by pool, in the order of each pool's first node. Nodes that are not listed or not judged
    /// are returned apart.
    fn group_by_pool<'n>(&self, nodes: &'n [impl AsRef<str>]) -> GroupedNodes<'a, 'n> {
        let mut others = Vec::new();
        let known = nodes.iter().map(AsRef::as_ref).filter_map(|node| {
            let pool = self.of.get(node);
            others.extend(pool.is_none().then_some(node));
            Some((pool?.unwrap_or(self.loose_name), node))
        });
        let pools = grouped(known);
        GroupedNodes { pools, loose: others }
    }
}

/// Lists as many pools as fit into a number of columns, and counts the others.
pub(crate) fn pool_list_within_width(pools: &[impl AsRef<str>], columns: usize) -> String {
    let whole = names(pools, usize::MAX);
    if whole.width() <= columns {
        return whole;
    }
    let said = |shown: usize| {
        let rest = pools.len() - shown;
        format!(
            "{} and {}",
            names(&pools[..shown], shown),
            super::more(rest, "pool")
        )
    };
    let fitting = (1..pools.len().saturating_sub(1).min(columns))
        .rev()
        .find(|shown| said(*shown).width() <= columns);
    match fitting {
        Some(shown) => said(shown),
        None => count(pools.len(), "pool"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn pools(rows: &[(&'static str, &'static str)]) -> Pools<'static> {
        let pooled = rows.iter().map(|&(name, pool)| (name, Some(pool)));
        let of: HashMap<_, _> = pooled
            .chain(["w1", "w2", "w3"].map(|name| (name, None)))
            .collect();
        let pools = grouped(of.values().map(|pool| (*pool, ()))).into_iter();
        Pools {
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
        assert_eq!(pools.describe(&nodes, 5), "pool a (2 nodes); b1, c1");
        assert_eq!(pools.describe(&nodes, 1), "pool a (2 nodes); b1 and 1 more");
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
            assert_eq!(pools.phrase(nodes), phrase);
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
