//! Which nodes are below the patch of a target, for the column that every matrix for people has then.

use std::collections::BTreeMap;

use super::sentences::with_thousands_separators;
use crate::inventory::release::{Order, Release};
use crate::plan::rest::Rest;
use crate::report::{Judgement, NodeRow, PoolRow};

#[derive(Clone, Copy)]
pub(crate) struct Patch<'a>(&'a Rest);

impl<'a> Patch<'a> {
    /// The patch that the report has as its target. `None` unless the control plane already runs that minor version:
    /// before that, all nodes are below the patch.
    pub(crate) fn of(report: &'a Judgement) -> Option<Self> {
        let rest = report
            .rest
            .as_ref()
            .filter(|rest| rest.goal.release.has_patch() && !rest.is_rollback)?;
        (report.control_plane.newest == Some(rest.goal.minor())).then_some(Self(rest))
    }

    pub(crate) fn release(self) -> String {
        self.0.goal.release.to_string()
    }

    /// Whether the node's kubelet is below the patch, or a component on the node still needs the patch.
    pub(crate) fn is_below(self, node: &NodeRow) -> bool {
        node.is_judged() && (self.0.short.binary_search(&node.name).is_ok() || self.0.is_left(&node.name))
    }

    pub(crate) fn has_build(self) -> bool {
        self.0.goal.release.has_build()
    }

    fn kubelet_release(self, node: &NodeRow) -> Option<Release> {
        let version = node.kubelet.version.as_ref()?.parse().ok()?;
        Some(Release::of_kubelet(&version, &node.labels).as_precise_as(self.0.goal.release))
    }

    /// How many of these nodes run each release; `None` for an unread one.
    pub(crate) fn kubelets<'n>(
        self,
        nodes: impl Iterator<Item = &'n NodeRow>,
    ) -> BTreeMap<Option<Release>, usize> {
        let mut counts = BTreeMap::new();
        for node in nodes.filter(|node| node.is_judged()) {
            *counts.entry(self.kubelet_release(node)).or_default() += 1;
        }
        counts
    }

    /// The text of the patch column for these nodes ("below", "2 below", "done", "?" or "-"), and whether any is
    /// below the patch.
    pub(crate) fn cell<'n>(self, nodes: impl Iterator<Item = &'n NodeRow>) -> (String, bool) {
        let judged: Vec<&NodeRow> = nodes.filter(|node| node.is_judged()).collect();
        let below = judged.iter().filter(|node| self.is_below(node)).count();
        let text = match below {
            0 if judged.is_empty() => "-".to_owned(),
            0 if judged.iter().any(|node| {
                node.has_unread_version()
                    || self
                        .kubelet_release(node)
                        .is_some_and(|it| it.compare(self.0.goal.release) == Order::Unknown)
            }) =>
            {
                "?".to_owned()
            }
            0 => "done".to_owned(),
            _ if below == judged.len() => "below".to_owned(),
            _ => format!("{} below", with_thousands_separators(below)),
        };
        (text, below > 0)
    }
}

/// The pools of the report, with the steps of a patch too.
pub(crate) fn pools(report: &Judgement) -> Vec<PoolRow> {
    let mut pools = report.pools();
    let planned = report.plan.as_ref().map_or(0, |plan| plan.steps.len());
    for step in report.patched.iter().flat_map(|plan| &plan.steps[planned..]) {
        let is_moved = |pool: &&mut PoolRow| step.pools.iter().any(|it| it.name == pool.name);
        for pool in pools.iter_mut().filter(is_moved) {
            pool.steps.push(step.number);
        }
    }
    pools
}
