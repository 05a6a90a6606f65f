//! Which nodes are below the patch of a target, for the column that every matrix for people has then.

use std::collections::BTreeMap;

use super::sentences::with_thousands_separators;
use crate::inventory::release::{Release, ReleaseOrder};
use crate::plan::rest::TargetProgress;
use crate::report::{Judgement, NodeRow, PoolRow};

#[derive(Clone, Copy)]
pub(crate) struct TargetPatch<'a>(&'a TargetProgress);

impl<'a> TargetPatch<'a> {
    /// The target, if it is a patch release such as 1.34.5. `None` unless the control plane already runs that minor
    /// version: before that, all nodes are below the patch.
    pub(crate) fn if_control_plane_runs_its_minor(report: &'a Judgement) -> Option<Self> {
        let rest = report
            .rest
            .as_ref()
            .filter(|rest| rest.goal.release.has_patch() && !rest.is_rollback)?;
        (report.control_plane.newest == Some(rest.goal.minor())).then_some(Self(rest))
    }

    pub(crate) fn version_text(self) -> String {
        self.0.goal.release.to_string()
    }

    /// Whether the node's kubelet, or another component on the node, still needs the target's patch release.
    pub(crate) fn is_needed_by_node(self, node: &NodeRow) -> bool {
        node.is_judged()
            && (self.0.short.binary_search(&node.name).is_ok() || self.0.has_work_left_on_node(&node.name))
    }

    pub(crate) fn has_vendor_build_number(self) -> bool {
        self.0.goal.release.has_vendor_build()
    }

    fn kubelet_release(self, node: &NodeRow) -> Option<Release> {
        let version = node.kubelet.version.as_ref()?.parse().ok()?;
        Some(Release::of_kubelet(&version, &node.labels).truncated_to_precision_of(self.0.goal.release))
    }

    /// Counts these nodes by the release of their kubelet. The key `None` counts those whose version could not be read.
    pub(crate) fn count_kubelets_by_release<'n>(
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
    pub(crate) fn status_text_and_any_needs_patch<'n>(
        self,
        nodes: impl Iterator<Item = &'n NodeRow>,
    ) -> (String, bool) {
        let judged: Vec<&NodeRow> = nodes.filter(|node| node.is_judged()).collect();
        let below = judged.iter().filter(|node| self.is_needed_by_node(node)).count();
        let text = match below {
            0 if judged.is_empty() => "-".to_owned(),
            0 if judged.iter().any(|node| {
                node.has_unread_version()
                    || self
                        .kubelet_release(node)
                        .is_some_and(|it| it.compare(self.0.goal.release) == ReleaseOrder::Unknown)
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

/// The pools of the report. The step numbers of each pool include the steps that install the target's patch release.
pub(crate) fn pools_with_patch_step_numbers(report: &Judgement) -> Vec<PoolRow> {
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
