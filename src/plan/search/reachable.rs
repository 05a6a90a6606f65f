//! The versions that one node group can reach in a slot, each with its least cost, while the DaemonSets stay fixed.

use super::bound::{Bound, PackedCounts};
use super::lower_bounds::GroupBound;
use super::model::{Cost, Model, NEVER};
use crate::plan::problem::group_version::GroupVersion;
use crate::plan::problem::groups::{NodeGroup, PlannedVersion};

/// The versions that one group can have reached, ascending.
pub(crate) struct Reachable {
    pub(crate) reached: Vec<Reached>,
    /// The least cost to the end.
    pub(crate) least: Cost,
    /// The least number of updates to the end, for each of the group's DaemonSets.
    pub(crate) updates: Vec<u32>,
}

#[derive(Clone, Copy)]
pub(crate) struct Reached {
    pub(crate) version: GroupVersion,
    pub(crate) cost: Cost,
    /// The version before the last roll, or if `is_roll` is false, the one in the parent of the partial schedule.
    pub(crate) from: GroupVersion,
    pub(crate) is_roll: bool,
}

impl Reachable {
    pub(crate) const fn none() -> Self {
        Self {
            reached: Vec::new(),
            least: NEVER,
            updates: Vec::new(),
        }
    }

    pub(crate) fn way_to_version(&self, version: GroupVersion) -> Option<&Reached> {
        let at = self
            .reached
            .binary_search_by_key(&version, |schedule| schedule.version)
            .ok()?;
        self.reached.get(at)
    }

    /// Whether this set reaches every version of `other` at the same or a lower cost.
    pub(crate) fn is_nowhere_costlier_than(&self, other: &Self) -> bool {
        other.reached.iter().all(|schedule| {
            self.way_to_version(schedule.version)
                .is_some_and(|own| own.cost <= schedule.cost)
        })
    }
}

/// The search for the versions that one node group can reach in a slot.
pub(crate) struct ReachableSearch<'a> {
    pub(crate) model: &'a Model<'a>,
    pub(crate) group: &'a NodeGroup,
    pub(crate) bounds: &'a [GroupBound],
    pub(crate) slot: usize,
    /// The versions of the DaemonSets.
    pub(crate) daemon_sets: &'a [PlannedVersion],
    /// Schedules with a higher cost to the end are dropped.
    pub(crate) at_most: Cost,
    pub(crate) may_roll: bool,
    /// Whether late rolls and high minors are compared as well as the counts.
    pub(crate) compares_tie_breaks: bool,
    pub(crate) found: Reachable,
    /// For each DaemonSet of the group, the least counts to the end.
    pub(crate) counts: Vec<PackedCounts>,
}

impl ReachableSearch<'_> {
    /// Finds the versions that the group can have: those in `reached`, and those that rolls lead to from there. `None` if
    /// none leads to the end.
    pub(crate) fn find_reachable_versions(
        mut self,
        reached: impl Iterator<Item = Reached>,
    ) -> Option<Reachable> {
        self.counts = vec![PackedCounts::NEVER; self.group.daemon_sets.len()];
        for reached in reached {
            self.add_if_cheapest(reached, || true);
        }
        if self.may_roll && self.group.is_planned {
            self.add_rolls();
        }
        self.into_reachable()
    }

    /// The least cost of a schedule to the end. The number of updates is stored too.
    fn least_cost_to_end(&mut self, version: GroupVersion, cost: Cost) -> Cost {
        let model = self.model;
        if self.slot > model.last {
            return cost;
        }
        let mut least = 0;
        let before = Bound::of(cost, model.scale);
        for (position, bound) in self.bounds.iter().enumerate() {
            let daemon_set = self
                .group
                .daemon_sets
                .get(position)
                .and_then(|&daemon_set| self.daemon_sets[daemon_set]);
            let rest = bound.least_cost_from(self.slot, daemon_set, version);
            least = least.max(rest.cost());
            if let Some(known) = self.counts.get_mut(position) {
                *known = (*known).min((before + rest).counts());
            }
        }
        if least == NEVER { NEVER } else { cost + least }
    }

    /// Adds a schedule if it is the cheapest to its version, leads to the end, and is allowed.
    fn add_if_cheapest(&mut self, reached: Reached, is_legal: impl FnOnce() -> bool) {
        let known = self
            .found
            .reached
            .binary_search_by_key(&reached.version, |schedule| schedule.version);
        if known.is_ok_and(|known| self.found.reached[known].cost <= reached.cost) {
            return;
        }
        let to_end = self.least_cost_to_end(reached.version, reached.cost);
        let scale = self.model.scale;
        if to_end == NEVER || scale.part_before_windows(to_end) > self.at_most || !is_legal() {
            return;
        }
        self.found.least = self.found.least.min(to_end);
        match known {
            Ok(known) => self.found.reached[known] = reached,
            Err(at) => self.found.reached.insert(at, reached),
        }
    }

    /// Adds the rolls that may follow. Rolls only go up, so a schedule is final when it is reached.
    fn add_rolls(&mut self) {
        let model = self.model;
        let (group, slot, daemon_sets) = (self.group, self.slot, self.daemon_sets);
        let mut next = 0;
        while let Some(&schedule) = self.found.reached.get(next) {
            for (to, moved) in model.roll_targets_with_node_counts(group, schedule.version, slot) {
                let version = schedule.version.rolled_to(to);
                let mut cost = model.roll_cost(group, slot, (schedule.version, daemon_sets), to, moved);
                if !self.compares_tie_breaks {
                    cost -= model.scale.part_after_updates(cost);
                }
                let reached = Reached {
                    version,
                    cost: schedule.cost + cost,
                    from: schedule.version,
                    is_roll: true,
                };
                self.add_if_cheapest(reached, || {
                    model.is_change_legal(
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

    fn into_reachable(self) -> Option<Reachable> {
        if self.found.reached.is_empty() {
            return None;
        }
        let before = self.model.scale.part_before_windows(self.found.least);
        let is_end = self.slot > self.model.last;
        let updates = self.counts.into_iter().map(|counts| {
            if is_end {
                0
            } else {
                counts.fewest_updates_at_cost(before)
            }
        });
        Some(Reachable {
            updates: updates.collect(),
            ..self.found
        })
    }
}
