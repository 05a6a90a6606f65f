//! The progress of node upgrades: how each pool has changed since the view was opened.

use std::collections::BTreeMap;

use crate::inventory::version::Version;
use crate::render::sentences::with_thousands_separators;
use crate::report::{CellState, NodeRow, Report};

#[derive(Clone, Debug)]
pub(super) struct NodeChangeTracker {
    /// The pool and the kubelet version of each node, by node name, when the view was opened.
    start: BTreeMap<String, (Option<String>, Option<String>)>,
    pools: BTreeMap<Option<String>, NodeChanges>,
    pub(super) total: NodeChanges,
}

/// How many nodes have changed in each way since the view was opened.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct NodeChanges {
    upgraded: usize,
    downgraded: usize,
    joined: usize,
    /// How many nodes have joined with a version that is too far behind today's control plane.
    too_old: usize,
    /// How many nodes have joined with a version that is newer than today's control plane.
    too_new: usize,
    removed: usize,
}

impl NodeChangeTracker {
    pub(super) fn starting_from(report: &Report) -> Self {
        let node = |node: &NodeRow| {
            (
                node.name.clone(),
                (node.pool.clone(), node.kubelet.version.clone()),
            )
        };
        Self {
            start: report.nodes.iter().map(node).collect(),
            pools: BTreeMap::new(),
            total: NodeChanges::default(),
        }
    }

    /// Counts the nodes that were upgraded, downgraded, added or removed since the view was opened. `report` must be one
    /// without what-ifs.
    pub(super) fn count_node_changes_since_start(&mut self, report: &Report) {
        let Self { start, pools, total } = self;
        (*pools, *total) = Default::default();
        let mut add = |pool: &Option<String>, number: fn(&mut NodeChanges) -> &mut usize| {
            *number(pools.entry(pool.clone()).or_default()) += 1;
            *number(total) += 1;
        };
        let mut removed: BTreeMap<_, _> = start.iter().collect();
        for node in &report.nodes {
            match removed.remove(&node.name) {
                Some((_, before)) if *before == node.kubelet.version => {}
                Some((_, before)) => match (
                    parse_semver_release(before.as_deref()),
                    parse_semver_release(node.kubelet.version.as_deref()),
                ) {
                    (Some(before), Some(now)) if now < before => add(&node.pool, |roll| &mut roll.downgraded),
                    (Some(_), Some(_)) => add(&node.pool, |roll| &mut roll.upgraded),
                    _ => {}
                },
                None => {
                    add(&node.pool, |roll| &mut roll.joined);
                    match node.now.state {
                        CellState::Behind => add(&node.pool, |roll| &mut roll.too_old),
                        CellState::Newer => add(&node.pool, |roll| &mut roll.too_new),
                        _ => {}
                    }
                }
            }
        }
        for (pool, _) in removed.values() {
            add(pool, |roll| &mut roll.removed);
        }
    }

    /// The changes in a pool since the view was opened; `None` if there are none.
    pub(super) fn changes_in_pool(&self, pool: Option<&String>) -> Option<NodeChanges> {
        self.pools.get(&pool.cloned()).copied()
    }
}

fn parse_semver_release(version: Option<&str>) -> Option<semver::Version> {
    Some(version?.parse::<Version>().ok()?.release())
}

impl NodeChanges {
    /// Whether a node joined out of policy.
    pub(super) const fn has_node_joined_out_of_policy(&self) -> bool {
        self.too_old + self.too_new > 0
    }

    /// The changes as text, such as "1 joined too old, 2 upgraded"; empty without changes. Problems come first, because
    /// the end may be cut off.
    pub(super) fn summary_text(&self) -> String {
        let counts = [
            (self.too_old, "joined too old"),
            (self.too_new, "joined too new"),
            (self.upgraded, "upgraded"),
            (self.downgraded, "downgraded"),
            (self.joined - self.too_old - self.too_new, "joined"),
            (self.removed, "removed"),
        ];
        let counts = counts.into_iter().filter(|(count, _)| *count > 0);
        counts
            .map(|(count, what)| format!("{} {what}", with_thousands_separators(count)))
            .collect::<Vec<_>>()
            .join(", ")
    }
}
