//! Describes a set of nodes by their pools, with the number of nodes in each. In a sentence the nodes without a pool are
//! one more pool; in the lists that programs get, they are listed by name.

use foldhash::{HashMap, HashMapExt as _, HashSet};
use unicode_width::UnicodeWidthStr;

use super::numbers::{and, count, named, names, of};
use crate::lists::grouped;
use crate::render::node_rows::unpooled;
use crate::report::NodeRow;

/// The pools of the judged nodes, and the number of nodes in each.
pub struct Pools<'a> {
    of: HashMap<&'a str, Option<&'a str>>,
    sizes: HashMap<Option<&'a str>, usize>,
    /// The common name of the nodes without a pool.
    loose_name: &'static str,
}

/// Nodes by pool, and the other nodes.
type Split<'a, 'n> = (Vec<(&'a str, Vec<&'n str>)>, Vec<&'n str>);

/// If a list contains all pools, they are still named up to this number.
const FEW: usize = 8;
/// How many pools or nodes a phrase names, and up to how many pools it gives the size of each.
const NAMED: usize = 3;
const SIZED: usize = 2;

/// "gpu (2 nodes)", "spot (2 of 5 nodes)".
pub(super) fn share(pool: &str, nodes: usize, size: usize) -> String {
    if nodes < size {
        format!("{pool} ({})", of(nodes, size, "node"))
    } else {
        format!("{pool} ({})", count(nodes, "node"))
    }
}

/// "a, b and c", or "a, b, c and 9 more".
pub(super) fn few(all: &[impl AsRef<str>]) -> String {
    if named(all.len(), NAMED) == all.len() {
        and(all)
    } else {
        names(all, NAMED)
    }
}

impl<'a> Pools<'a> {
    pub fn count(&self) -> usize {
        self.sizes.keys().flatten().count()
    }

    /// These pools by name, within a number of columns; `all 12 pools` if there are no others.
    pub fn names(&self, pools: &[&str], columns: usize) -> String {
        if pools.len() > FEW && pools.len() == self.count() {
            return format!("all {}", count(pools.len(), "pool"));
        }
        pools_within(pools, columns)
    }

    pub fn new(rows: &'a [NodeRow]) -> Self {
        let (mut of, mut sizes) = (HashMap::with_capacity(rows.len()), HashMap::new());
        for row in rows.iter().filter(|row| row.is_judged()) {
            let size = sizes.entry(row.pool.as_deref());
            of.insert(row.name.as_str(), *size.key());
            *size.or_default() += 1;
        }
        let loose_name = unpooled(rows);
        Self {
            of,
            sizes,
            loose_name,
        }
    }

    /// These nodes: whole pools by name and size, other nodes by name, at most `at_most` of each.
    pub(crate) fn describe(&self, nodes: &[String], at_most: usize) -> String {
        let (mut pools, others) = self.by_group(nodes);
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

    /// These nodes in a sentence: "pools gpu (2 nodes) and kafka (3 nodes)", "563 nodes in pools a, b, c and 9 more".
    pub(in crate::render) fn phrase(&self, nodes: &[impl AsRef<str>]) -> String {
        let (pools, loose) = self.split(nodes);
        let pooled = match pools.len() {
            0 => None,
            1 => Some(format!("pool {}", self.sizes_of(&pools))),
            SIZED => Some(format!("pools {}", self.sizes_of(&pools))),
            _ => {
                let names: Vec<&str> = pools.iter().map(|(pool, _)| *pool).collect();
                Some(format!(
                    "{} in pools {}",
                    count(nodes.len() - loose.len(), "node"),
                    few(&names)
                ))
            }
        };
        let loose = match loose.len() {
            0 => None,
            1 => Some(format!("node {}", loose[0])),
            2..=NAMED => Some(format!("nodes {}", and(&loose))),
            many => Some(format!("{} ({})", count(many, "node"), names(&loose, SIZED))),
        };
        and(&pooled.into_iter().chain(loose).collect::<Vec<_>>())
    }

    /// The same without the word "pool", where it names few pools: "kafka (3 nodes)".
    pub(super) fn sized(&self, nodes: &[impl AsRef<str>]) -> String {
        match self.split(nodes) {
            (pools, loose) if loose.is_empty() && pools.len() <= SIZED => self.sizes_of(&pools),
            _ => self.phrase(nodes),
        }
    }

    /// Where these nodes are: "pool gpu", "pools gpu, db", or their names.
    pub(super) fn labelled(&self, nodes: &[impl AsRef<str>]) -> String {
        let label = match self.split(nodes) {
            (pools, loose) if pools.is_empty() => return names(&loose, NAMED),
            (_, loose) if !loose.is_empty() => "",
            (pools, _) if pools.len() == 1 => "pool ",
            _ => "pools ",
        };
        format!("{label}{}", self.brief(nodes, NAMED))
    }

    /// Only the names of their pools, and of the nodes that are in none: "gpu, kafka".
    pub(in crate::render) fn brief(&self, nodes: &[impl AsRef<str>], at_most: usize) -> String {
        names(&self.groups(nodes), at_most)
    }

    /// The names that [`Self::brief`] lists.
    pub(super) fn groups<'n>(&self, nodes: &'n [impl AsRef<str>]) -> Vec<&'n str>
    where
        'a: 'n,
    {
        let (pools, others) = self.by_group(nodes);
        pools.iter().map(|(pool, _)| *pool).chain(others).collect()
    }

    /// Whether a phrase about these nodes is a plural.
    pub(super) fn are_several(&self, nodes: &[impl AsRef<str>]) -> bool {
        let (pools, loose) = self.split(nodes);
        pools.len() + loose.len() > 1
    }

    fn sizes_of(&self, pools: &[(&str, Vec<&str>)]) -> String {
        let size = |pool| *(self.sizes.get(&Some(pool)).or(self.sizes.get(&None))).unwrap_or(&0);
        let sized = pools
            .iter()
            .map(|(pool, nodes)| share(pool, nodes.len(), size(*pool)));
        and(&sized.collect::<Vec<_>>())
    }

    /// The same as [`Self::by_group`], but a worker without a pool has its own name if it is alone.
    fn split<'n>(&self, nodes: &'n [impl AsRef<str>]) -> Split<'a, 'n> {
        match nodes {
            // The name of a Fargate node is long, and says nothing.
            [one] if !matches!(self.of.get(one.as_ref()), Some(Some(_))) && self.loose_name != "fargate" => {
                (Vec::new(), vec![one.as_ref()])
            }
            _ => self.by_group(nodes),
        }
    }

    /// These nodes by pool, in the order of their first nodes, and those that are not listed or not judged.
    fn by_group<'n>(&self, nodes: &'n [impl AsRef<str>]) -> Split<'a, 'n> {
        let mut others = Vec::new();
        let known = nodes.iter().map(AsRef::as_ref).filter_map(|node| {
            let pool = self.of.get(node);
            others.extend(pool.is_none().then_some(node));
            Some((pool?.unwrap_or(self.loose_name), node))
        });
        (grouped(known), others)
    }
}

/// Pools within a number of columns: as many as fit, and the number of the others.
pub(crate) fn pools_within(pools: &[impl AsRef<str>], columns: usize) -> String {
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

    fn texts(words: &[&str]) -> Vec<String> {
        words.iter().map(|word| (*word).to_owned()).collect()
    }

    #[test]
    fn whole_pools_are_named_as_pools_and_parts_by_name() {
        let pools = pools(&[("a1", "a"), ("a2", "a"), ("b1", "b"), ("b2", "b")]);
        let nodes = texts(&["a1", "a2", "b1", "c1"]);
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
            pools_within(&["alpha", "bravo", "delta"], 30),
            "alpha, bravo, delta"
        );
        assert_eq!(pools_within(&["alpha", "bravo", "delta"], 18), "3 pools");
        assert_eq!(
            pools_within(&["alpha", "bravo", "delta"], 20),
            "alpha, bravo, delta"
        );
    }
}
