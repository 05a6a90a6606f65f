//! The versions that one node group can reach in a slot, each with its least cost, while the DaemonSets stay fixed.

use super::bound::{CostLowerBound, PackedPrimaryCost};
use super::lower_bounds::NodeGroupCostBound;
use super::model::{Cost, NEVER, UpgradeModel};
use crate::plan::problem::group_version::NodeGroupVersion;
use crate::plan::problem::groups::{NodeGroup, PlannedVersion};

/// The versions that one node group can have reached at some point of a plan, ascending, each with its least cost.
pub(crate) struct ReachableVersions {
    pub(crate) reached: Vec<ReachedVersion>,
    /// The least cost that a complete schedule of the node group can have, over all these versions.
    pub(crate) least: Cost,
    /// For each DaemonSet of the node group, the fewest updates that the group needs in the rest of the plan.
    pub(crate) updates: Vec<u32>,
}

#[derive(Clone, Copy)]
pub(crate) struct ReachedVersion {
    pub(crate) version: NodeGroupVersion,
    pub(crate) cost: Cost,
    /// The version that the node group had before it reached this one. If a node upgrade led here (`is_roll`), it is the
    /// version before that upgrade; otherwise it is the version in the previous state of the search.
    pub(crate) from: NodeGroupVersion,
    pub(crate) is_roll: bool,
}

impl ReachableVersions {
    pub(crate) const fn empty() -> Self {
        Self {
            reached: Vec::new(),
            least: NEVER,
            updates: Vec::new(),
        }
    }

    pub(crate) fn cheapest_way_to_version(&self, version: NodeGroupVersion) -> Option<&ReachedVersion> {
        let at = self
            .reached
            .binary_search_by_key(&version, |schedule| schedule.version)
            .ok()?;
        self.reached.get(at)
    }

    /// Whether this set reaches every version of `other` at the same or a lower cost.
    pub(crate) fn reaches_all_versions_as_cheaply_as(&self, other: &Self) -> bool {
        other.reached.iter().all(|schedule| {
            self.cheapest_way_to_version(schedule.version)
                .is_some_and(|own| own.cost <= schedule.cost)
        })
    }
}

/// The search for the versions that one node group can be upgraded to between two control plane upgrades, while the
/// DaemonSets stay as they are.
pub(crate) struct ReachableVersionSearch<'a> {
    pub(crate) model: &'a UpgradeModel<'a>,
    pub(crate) group: &'a NodeGroup,
    pub(crate) bounds: &'a [NodeGroupCostBound],
    pub(crate) slot: usize,
    /// The minor of each kube-proxy DaemonSet in this part of the cluster. They stay fixed during this search.
    pub(crate) daemon_sets: &'a [PlannedVersion],
    /// The cost limit. A version is dropped if every complete schedule through it would cost more.
    pub(crate) at_most: Cost,
    pub(crate) may_roll: bool,
    /// Whether late node upgrades and high minors are preferred among schedules that otherwise cost the same.
    pub(crate) compares_tie_breaks: bool,
    pub(crate) found: ReachableVersions,
    /// For each DaemonSet of the node group, the least cost of a complete schedule found so far, with its number of
    /// updates.
    pub(crate) counts: Vec<PackedPrimaryCost>,
}

impl ReachableVersionSearch<'_> {
    /// Finds the versions that the node group can have: those in `starting_versions`, and those that node upgrades lead
    /// to from there. `None` if the plan cannot be completed from any.
    pub(crate) fn find_reachable_versions(
        mut self,
        starting_versions: impl Iterator<Item = ReachedVersion>,
    ) -> Option<ReachableVersions> {
        self.counts = vec![PackedPrimaryCost::NEVER; self.group.daemon_sets.len()];
        for reached in starting_versions {
            self.add_version_if_cheapest_so_far(reached, || true);
        }
        if self.may_roll && self.group.is_planned {
            self.add_versions_reached_by_upgrades();
        }
        self.into_reachable()
    }

    /// The least cost of a complete schedule that has reached `version` for `cost_so_far`. It also records in `counts`
    /// how many kube-proxy updates that takes.
    fn least_total_cost_via(&mut self, version: NodeGroupVersion, cost_so_far: Cost) -> Cost {
        let model = self.model;
        if self.slot > model.last {
            return cost_so_far;
        }
        let mut least = 0;
        let before = CostLowerBound::with_no_proxy_updates(cost_so_far, model.scale);
        for (position, bound) in self.bounds.iter().enumerate() {
            let daemon_set = self
                .group
                .daemon_sets
                .get(position)
                .and_then(|&daemon_set| self.daemon_sets[daemon_set]);
            let rest = bound.least_remaining_cost(self.slot, daemon_set, version);
            least = least.max(rest.cost());
            if let Some(known) = self.counts.get_mut(position) {
                *known = (*known).min((before + rest).cost_without_tie_breaks());
            }
        }
        if least == NEVER {
            NEVER
        } else {
            cost_so_far + least
        }
    }

    /// Records a way to reach a version, if it is the cheapest so far, the plan can be completed from there within the
    /// cost limit, and `is_legal` agrees.
    fn add_version_if_cheapest_so_far(&mut self, reached: ReachedVersion, is_legal: impl FnOnce() -> bool) {
        let known = self
            .found
            .reached
            .binary_search_by_key(&reached.version, |schedule| schedule.version);
        if known.is_ok_and(|known| self.found.reached[known].cost <= reached.cost) {
            return;
        }
        let to_end = self.least_total_cost_via(reached.version, reached.cost);
        let scale = self.model.scale;
        if to_end == NEVER || scale.violation_and_node_upgrade_cost(to_end) > self.at_most || !is_legal() {
            return;
        }
        self.found.least = self.found.least.min(to_end);
        match known {
            Ok(known) => self.found.reached[known] = reached,
            Err(at) => self.found.reached.insert(at, reached),
        }
    }

    /// Adds the versions that node upgrades lead to from those found so far. Upgrades only go up, so one pass in
    /// ascending order is enough.
    fn add_versions_reached_by_upgrades(&mut self) {
        let model = self.model;
        let (group, slot, daemon_sets) = (self.group, self.slot, self.daemon_sets);
        let mut next = 0;
        while let Some(&schedule) = self.found.reached.get(next) {
            for (to, moved) in model.upgrade_targets_with_node_counts(group, schedule.version, slot) {
                let version = schedule.version.upgraded_to(to);
                let mut cost =
                    model.node_upgrade_cost(group, slot, (schedule.version, daemon_sets), to, moved);
                if !self.compares_tie_breaks {
                    cost -= model.scale.tie_break_cost(cost);
                }
                let reached = ReachedVersion {
                    version,
                    cost: schedule.cost + cost,
                    from: schedule.version,
                    is_roll: true,
                };
                self.add_version_if_cheapest_so_far(reached, || {
                    model.change_breaks_no_new_rule(
                        group,
                        slot,
                        (schedule.version, daemon_sets),
                        (version, daemon_sets),
                    )
                });
            }
            next += 1;
        }
    }

    fn into_reachable(self) -> Option<ReachableVersions> {
        if self.found.reached.is_empty() {
            return None;
        }
        let before = self.model.scale.violation_and_node_upgrade_cost(self.found.least);
        let is_end = self.slot > self.model.last;
        let updates = self.counts.into_iter().map(|counts| {
            if is_end {
                0
            } else {
                counts.fewest_proxy_updates_at_cost(before)
            }
        });
        Some(ReachableVersions {
            updates: updates.collect(),
            ..self.found
        })
    }
}
