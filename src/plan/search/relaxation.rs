//! A subproblem reduced to one node group and one of its DaemonSets. It is quick to solve, and the slots that it needs
//! are needed by the whole subproblem too.

use super::bound_table::SlotSet;
use super::budget::WorkAllowance;
use super::lower_bounds::NodeGroupCostBound;
use super::model::{Cost, PrimaryCost, UpgradeModel};
use crate::plan::problem::group_version::NodeGroupVersion;
use crate::plan::problem::groups::{DaemonSet, NodeGroup, PlannedVersion, Subproblem};
use crate::plan::problem::hops::ControlPlaneHop;

/// A simplified planning problem with just one node group and at most one of its DaemonSets. It is quick to solve, and
/// the full problem needs whatever it needs.
pub(crate) struct SingleGroupRelaxation<'a> {
    model: &'a UpgradeModel<'a>,
    group: NodeGroup,
    daemon_set: Option<&'a DaemonSet>,
    bound: &'a NodeGroupCostBound,
    work: &'a WorkAllowance,
}

/// When each necessary node upgrade and kube-proxy update can be made: the first and the last possible period between
/// control plane upgrades, for the first upgrade, then the second, and so on.
#[derive(Default)]
pub(crate) struct SlotRanges {
    pub(crate) rolls: Vec<(usize, usize)>,
    pub(crate) updates: Vec<(usize, usize)>,
}

/// The versions of one node group and its DaemonSet at one point of a schedule, and the cost so far.
#[derive(Clone, Copy)]
struct RelaxedState {
    daemon_set: PlannedVersion,
    version: NodeGroupVersion,
    cost: Cost,
    updates: u32,
}

impl<'a> SingleGroupRelaxation<'a> {
    /// Reduces a part of the cluster to `group` and one of its DaemonSets, the one at `kept_daemon_set_position` in
    /// `group.daemon_sets`.
    pub(crate) fn new(
        model: &'a UpgradeModel<'a>,
        subproblem: &'a Subproblem,
        group: &'a NodeGroup,
        kept_daemon_set_position: usize,
        remaining_cost_bound: &'a NodeGroupCostBound,
        work: &'a WorkAllowance,
    ) -> Self {
        work.spend(group.classes.len());
        let daemon_set = group.daemon_sets.get(kept_daemon_set_position);
        Self {
            model,
            group: group.with_pods_of_only_one_daemon_set(daemon_set.copied()),
            daemon_set: daemon_set.map(|&daemon_set| &subproblem.daemon_sets[daemon_set]),
            bound: remaining_cost_bound,
            work,
        }
    }

    /// For each node upgrade and kube-proxy update that every schedule needs, the first and the last period between
    /// control plane upgrades in which it can be made. Only schedules within `node_upgrade_slots`, `proxy_update_slots`
    /// and `cost_limit` count; `None` if there is none. Updates are left out if `cost_limit` does not limit their number.
    /// If the work allowance runs out, the ranges are empty.
    pub(crate) fn slot_ranges_of_required_upgrades(
        &self,
        node_upgrade_slots: SlotSet,
        proxy_update_slots: SlotSet,
        cost_limit: PrimaryCost,
    ) -> Option<SlotRanges> {
        let start = RelaxedState {
            daemon_set: self.daemon_set.and_then(DaemonSet::common_pod_minor_today),
            version: self.group.version_today(),
            cost: 0,
            updates: 0,
        };
        let mut seen = SlotsByUpgradeCount::default();
        let mut states: Vec<RelaxedState> = Vec::new();
        self.add_state_if_new_and_affordable(&mut states, 0, start, cost_limit);
        for slot in 0..=self.model.last {
            let mut next = 0;
            while let Some(&state) = states.get(next) {
                self.work
                    .spend(self.group.work_units_per_skew_check() + states.len() / 16);
                if self.work.is_spent() {
                    return Some(SlotRanges::default());
                }
                if proxy_update_slots >> slot & 1 == 1 {
                    self.add_states_after_proxy_update(&mut states, slot, state, cost_limit);
                }
                if node_upgrade_slots >> slot & 1 == 1 {
                    self.add_states_after_node_upgrade(&mut states, slot, state, cost_limit);
                }
                next += 1;
            }
            for state in &states {
                seen.record_count_seen_in_slot(self.upgrades_per_node(state), slot, |seen| &mut seen.rolls);
                seen.record_count_seen_in_slot(state.updates, slot, |seen| &mut seen.updates);
            }
            let Some(hop) = self.model.control_plane_upgrade_after(slot) else {
                break;
            };
            let mut after = Vec::new();
            for state in states {
                self.add_state_after_control_plane_upgrade(&mut after, (slot, hop), state, cost_limit);
            }
            states = after;
        }
        let is_reached = |state: &RelaxedState| {
            let cost = state.cost
                + self.model.penalty_for_work_left_undone(
                    &self.group,
                    state.version,
                    &self.version_as_list_if_has_daemon_set(state.daemon_set),
                    self.model.last,
                );
            self.model.scale.violation_and_node_upgrade_cost(cost) <= cost_limit.before_windows
        };
        // Only the rolls and updates that every schedule has are necessary.
        states.retain(is_reached);
        let rolls = states.iter().map(|state| self.upgrades_per_node(state)).min()?;
        let updates = states.iter().map(|state| state.updates).min()?;
        let mut spans = seen.slot_range_of_each_upgrade();
        spans.rolls.truncate(usize::try_from(rolls).unwrap_or(usize::MAX));
        spans
            .updates
            .truncate(usize::try_from(updates).unwrap_or(usize::MAX));
        Some(spans)
    }

    fn version_as_list_if_has_daemon_set(&self, daemon_set_version: PlannedVersion) -> Vec<PlannedVersion> {
        self.daemon_set.map(|_| daemon_set_version).into_iter().collect()
    }

    /// How often each node of the group was upgraded on the way to `state`; 0 if the nodes are not all identical.
    fn upgrades_per_node(&self, state: &RelaxedState) -> u32 {
        if self.group.classes.len() > 1 {
            return 0;
        }
        let rolls = self
            .model
            .scale
            .node_upgrade_count(self.model.scale.violation_and_node_upgrade_cost(state.cost));
        let size = usize::try_from(self.group.node_count())
            .unwrap_or(usize::MAX)
            .max(1);
        u32::try_from(rolls / size).unwrap_or(u32::MAX)
    }

    /// Adds `state` to `states`, if the plan can be completed from it within `cost_limit` and no equal state is there.
    /// Returns whether it was added.
    fn add_state_if_new_and_affordable(
        &self,
        states: &mut Vec<RelaxedState>,
        slot: usize,
        mut state: RelaxedState,
        cost_limit: PrimaryCost,
    ) -> bool {
        let rest = self
            .bound
            .least_remaining_cost(slot, state.daemon_set, state.version);
        if rest.is_unreachable() {
            return false;
        }
        let scale = self.model.scale;
        let before = scale.violation_and_node_upgrade_cost(state.cost + rest.cost());
        if before > cost_limit.before_windows {
            return false;
        }
        if cost_limit.updates == u32::MAX {
            state.updates = 0;
        } else if before == cost_limit.before_windows {
            let needed = rest
                .cost_without_tie_breaks()
                .fewest_proxy_updates_at_cost(scale.violation_and_node_upgrade_cost(rest.cost()));
            if state.updates + needed > cost_limit.updates {
                return false;
            }
        }
        let is_as_good = |known: &RelaxedState| {
            (known.daemon_set, known.version) == (state.daemon_set, state.version)
                && known.cost == state.cost
                && known.updates == state.updates
        };
        let is_new = !states.iter().any(is_as_good);
        if is_new {
            states.push(state);
        }
        is_new
    }

    fn add_states_after_proxy_update(
        &self,
        states: &mut Vec<RelaxedState>,
        slot: usize,
        from_state: RelaxedState,
        cost_limit: PrimaryCost,
    ) {
        let Some(daemon_set) = self.daemon_set else { return };
        let before = self.version_as_list_if_has_daemon_set(from_state.daemon_set);
        for to in self
            .model
            .possible_update_minors(daemon_set, from_state.daemon_set, slot)
        {
            let after = [Some(to)];
            let updated = RelaxedState {
                daemon_set: Some(to),
                updates: from_state.updates + 1,
                ..from_state
            };
            let from = (from_state.version, before.as_slice());
            if self.can_finish_within_cost_limit(slot, &updated, cost_limit)
                && self
                    .model
                    .change_breaks_no_new_rule(&self.group, slot, from, (from_state.version, &after))
            {
                self.add_state_if_new_and_affordable(states, slot, updated, cost_limit);
            }
        }
    }

    fn add_states_after_node_upgrade(
        &self,
        states: &mut Vec<RelaxedState>,
        slot: usize,
        from_state: RelaxedState,
        cost_limit: PrimaryCost,
    ) {
        let daemon_sets = self.version_as_list_if_has_daemon_set(from_state.daemon_set);
        for (to, moved) in self
            .model
            .upgrade_targets_with_node_counts(&self.group, from_state.version, slot)
        {
            let version = from_state.version.upgraded_to(to);
            let from = (from_state.version, daemon_sets.as_slice());
            let cost = self.model.node_upgrade_cost(&self.group, slot, from, to, moved);
            let rolled = RelaxedState {
                version,
                cost: from_state.cost + cost - self.model.scale.tie_break_cost(cost),
                ..from_state
            };
            if self.can_finish_within_cost_limit(slot, &rolled, cost_limit)
                && self
                    .model
                    .change_breaks_no_new_rule(&self.group, slot, from, (version, &daemon_sets))
            {
                self.add_state_if_new_and_affordable(states, slot, rolled, cost_limit);
            }
        }
    }

    fn can_finish_within_cost_limit(
        &self,
        slot: usize,
        state: &RelaxedState,
        cost_limit: PrimaryCost,
    ) -> bool {
        let rest = self
            .bound
            .least_remaining_cost(slot, state.daemon_set, state.version);
        !rest.is_unreachable()
            && self
                .model
                .scale
                .violation_and_node_upgrade_cost(state.cost + rest.cost())
                <= cost_limit.before_windows
    }

    fn add_state_after_control_plane_upgrade(
        &self,
        next_slot_states: &mut Vec<RelaxedState>,
        (slot, hop): (usize, &ControlPlaneHop),
        from_state: RelaxedState,
        cost_limit: PrimaryCost,
    ) {
        let before = self.version_as_list_if_has_daemon_set(from_state.daemon_set);
        let daemon_set = self.daemon_set.and_then(|daemon_set| {
            UpgradeModel::proxy_version_after_apiserver_upgrade(daemon_set, from_state.daemon_set, hop)
        });
        let daemon_sets = self.version_as_list_if_has_daemon_set(daemon_set);
        let Some(version) = self.model.legal_version_after_apiserver_upgrade(
            &self.group,
            from_state.version,
            (&before, &daemon_sets),
            slot,
        ) else {
            return;
        };
        let passed = RelaxedState {
            daemon_set,
            version,
            cost: from_state.cost
                + self
                    .model
                    .penalty_for_work_left_undone(&self.group, from_state.version, &before, slot),
            ..from_state
        };
        self.add_state_if_new_and_affordable(next_slot_states, slot + 1, passed, cost_limit);
    }
}

/// For each number of node upgrades, and of kube-proxy updates, the first and the last period of the plan in which some
/// schedule has made exactly that many.
#[derive(Default)]
struct SlotsByUpgradeCount {
    rolls: Vec<Option<(usize, usize)>>,
    updates: Vec<Option<(usize, usize)>>,
}

impl SlotsByUpgradeCount {
    fn record_count_seen_in_slot(
        &mut self,
        upgrade_count: u32,
        slot: usize,
        select_node_or_proxy_slot_ranges: impl Fn(&mut Self) -> &mut Vec<Option<(usize, usize)>>,
    ) {
        let number = usize::try_from(upgrade_count).unwrap_or_default();
        let seen = select_node_or_proxy_slot_ranges(self);
        if seen.len() <= number {
            seen.resize(number + 1, None);
        }
        let (first, _) = seen[number].unwrap_or((slot, slot));
        seen[number] = Some((first, slot));
    }

    fn slot_range_of_each_upgrade(&self) -> SlotRanges {
        // If some schedule has made its first roll by slot 1 (at 1.31), and another is still without one in slot 2 (at
        // 1.32), the first roll lies in slots 1 to 2. The same holds for the second roll, and for updates.
        let of = |seen: &[Option<(usize, usize)>]| {
            let pairs = seen
                .array_windows()
                .map_while(|&[one, next]| Some((next?.0, one?.1)));
            pairs.collect()
        };
        SlotRanges {
            rolls: of(&self.rolls),
            updates: of(&self.updates),
        }
    }
}

/// The set of the periods of a plan from `first` to `last`, inclusive.
pub(crate) fn slots_between((first, last): (usize, usize)) -> SlotSet {
    let until = |slot: usize| (1 << slot) - 1;
    until(last + 1) & !until(first)
}
