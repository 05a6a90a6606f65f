//! A subproblem reduced to one node group and one of its DaemonSets. It is quick to solve, and the slots that it needs
//! are needed by the whole subproblem too.

use super::bound_table::SlotSet;
use super::budget::StepAllowance;
use super::lower_bounds::GroupBound;
use super::model::{Cost, Counts, Model};
use crate::plan::problem::group_version::GroupVersion;
use crate::plan::problem::groups::{DaemonSet, NodeGroup, PlannedVersion, Subproblem};
use crate::plan::problem::hops::Hop;

/// A group with one DaemonSet, or without any.
pub(crate) struct Relaxation<'a> {
    model: &'a Model<'a>,
    group: NodeGroup,
    daemon_set: Option<&'a DaemonSet>,
    bound: &'a GroupBound,
    work: &'a StepAllowance,
}

/// The first and the last slot in which the first roll can be made, then the second roll, and so on; likewise for
/// updates.
#[derive(Default)]
pub(crate) struct SlotRanges {
    pub(crate) rolls: Vec<(usize, usize)>,
    pub(crate) updates: Vec<(usize, usize)>,
}

/// The versions of one node group and its DaemonSet at one point of a schedule, and the cost so far.
#[derive(Clone, Copy)]
struct RelaxedState {
    daemon_set: PlannedVersion,
    version: GroupVersion,
    cost: Cost,
    updates: u32,
}

impl<'a> Relaxation<'a> {
    /// Reduces a subproblem to `group` and its DaemonSet at `position`.
    pub(crate) fn new(
        model: &'a Model<'a>,
        subproblem: &'a Subproblem,
        group: &'a NodeGroup,
        position: usize,
        bound: &'a GroupBound,
        work: &'a StepAllowance,
    ) -> Self {
        work.spend(group.classes.len());
        let daemon_set = group.daemon_sets.get(position);
        Self {
            model,
            group: group.reduced_to_daemon_set(daemon_set.copied()),
            daemon_set: daemon_set.map(|&daemon_set| &subproblem.daemon_sets[daemon_set]),
            bound,
            work,
        }
    }

    /// The slots in which each necessary roll and update can be made, over all schedules within these slots and up to
    /// this cost; `None` if there is no schedule. If the number of updates is not limited, they are not counted. Without
    /// work left, nothing is known and there are no spans.
    pub(crate) fn slot_ranges(
        &self,
        rolls_in: SlotSet,
        updates_in: SlotSet,
        at_most: Counts,
    ) -> Option<SlotRanges> {
        let start = RelaxedState {
            daemon_set: self.daemon_set.and_then(DaemonSet::version_today),
            version: self.group.version_today(),
            cost: 0,
            updates: 0,
        };
        let mut seen = Occurrences::default();
        let mut states: Vec<RelaxedState> = Vec::new();
        self.add_state(&mut states, 0, start, at_most);
        for slot in 0..=self.model.last {
            let mut next = 0;
            while let Some(&state) = states.get(next) {
                self.work
                    .spend(self.group.relative_cost_of_skew_check() + states.len() / 16);
                if self.work.is_spent() {
                    return Some(SlotRanges::default());
                }
                if updates_in >> slot & 1 == 1 {
                    self.add_updated_states(&mut states, slot, state, at_most);
                }
                if rolls_in >> slot & 1 == 1 {
                    self.add_rolled_states(&mut states, slot, state, at_most);
                }
                next += 1;
            }
            for state in &states {
                seen.record_slot_of_nth_move(self.rolls_per_node(state), slot, |seen| &mut seen.rolls);
                seen.record_slot_of_nth_move(state.updates, slot, |seen| &mut seen.updates);
            }
            let Some(hop) = self.model.hop(slot) else { break };
            let mut after = Vec::new();
            for state in states {
                self.add_state_after_hop(&mut after, (slot, hop), state, at_most);
            }
            states = after;
        }
        let is_reached = |state: &RelaxedState| {
            let cost = state.cost
                + self.model.unfinished_cost(
                    &self.group,
                    state.version,
                    &self.daemon_set_versions(state.daemon_set),
                    self.model.last,
                );
            self.model.scale.part_before_windows(cost) <= at_most.before_windows
        };
        // Only the rolls and updates that every schedule has are necessary.
        states.retain(is_reached);
        let rolls = states.iter().map(|state| self.rolls_per_node(state)).min()?;
        let updates = states.iter().map(|state| state.updates).min()?;
        let mut spans = seen.slot_ranges();
        spans.rolls.truncate(usize::try_from(rolls).unwrap_or(usize::MAX));
        spans
            .updates
            .truncate(usize::try_from(updates).unwrap_or(usize::MAX));
        Some(spans)
    }

    fn daemon_set_versions(&self, daemon_set: PlannedVersion) -> Vec<PlannedVersion> {
        self.daemon_set.map(|_| daemon_set).into_iter().collect()
    }

    /// How often the nodes of a state were rolled; 0 if not all are rolled together.
    fn rolls_per_node(&self, state: &RelaxedState) -> u32 {
        if self.group.classes.len() > 1 {
            return 0;
        }
        let rolls = self
            .model
            .scale
            .node_rolls(self.model.scale.part_before_windows(state.cost));
        let size = usize::try_from(self.group.node_count())
            .unwrap_or(usize::MAX)
            .max(1);
        u32::try_from(rolls / size).unwrap_or(u32::MAX)
    }

    /// Adds a state from which the end can still be reached at this cost, unless an equally good one exists.
    fn add_state(
        &self,
        states: &mut Vec<RelaxedState>,
        slot: usize,
        mut state: RelaxedState,
        at_most: Counts,
    ) -> bool {
        let rest = self.bound.least_cost_from(slot, state.daemon_set, state.version);
        if rest.is_never() {
            return false;
        }
        let scale = self.model.scale;
        let before = scale.part_before_windows(state.cost + rest.cost());
        if before > at_most.before_windows {
            return false;
        }
        if at_most.updates == u32::MAX {
            state.updates = 0;
        } else if before == at_most.before_windows {
            let needed = rest
                .counts()
                .fewest_updates_at_cost(scale.part_before_windows(rest.cost()));
            if state.updates + needed > at_most.updates {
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

    fn add_updated_states(
        &self,
        states: &mut Vec<RelaxedState>,
        slot: usize,
        state: RelaxedState,
        at_most: Counts,
    ) {
        let Some(daemon_set) = self.daemon_set else { return };
        let before = self.daemon_set_versions(state.daemon_set);
        for to in self
            .model
            .possible_update_minors(daemon_set, state.daemon_set, slot)
        {
            let after = [Some(to)];
            let updated = RelaxedState {
                daemon_set: Some(to),
                updates: state.updates + 1,
                ..state
            };
            let from = (state.version, before.as_slice());
            if self.is_within_cost(slot, &updated, at_most)
                && self
                    .model
                    .is_change_legal(&self.group, slot, from, (state.version, &after))
            {
                self.add_state(states, slot, updated, at_most);
            }
        }
    }

    fn add_rolled_states(
        &self,
        states: &mut Vec<RelaxedState>,
        slot: usize,
        state: RelaxedState,
        at_most: Counts,
    ) {
        let daemon_sets = self.daemon_set_versions(state.daemon_set);
        for (to, moved) in self
            .model
            .roll_targets_with_node_counts(&self.group, state.version, slot)
        {
            let version = state.version.rolled_to(to);
            let from = (state.version, daemon_sets.as_slice());
            let cost = self.model.roll_cost(&self.group, slot, from, to, moved);
            let rolled = RelaxedState {
                version,
                cost: state.cost + cost - self.model.scale.part_after_updates(cost),
                ..state
            };
            if self.is_within_cost(slot, &rolled, at_most)
                && self
                    .model
                    .is_change_legal(&self.group, slot, from, (version, &daemon_sets))
            {
                self.add_state(states, slot, rolled, at_most);
            }
        }
    }

    fn is_within_cost(&self, slot: usize, state: &RelaxedState, at_most: Counts) -> bool {
        let rest = self.bound.least_cost_from(slot, state.daemon_set, state.version);
        !rest.is_never()
            && self.model.scale.part_before_windows(state.cost + rest.cost()) <= at_most.before_windows
    }

    fn add_state_after_hop(
        &self,
        after: &mut Vec<RelaxedState>,
        (slot, hop): (usize, &Hop),
        state: RelaxedState,
        at_most: Counts,
    ) {
        let before = self.daemon_set_versions(state.daemon_set);
        let daemon_set = self
            .daemon_set
            .and_then(|daemon_set| Model::daemon_set_version_after_hop(daemon_set, state.daemon_set, hop));
        let daemon_sets = self.daemon_set_versions(daemon_set);
        let Some(version) =
            self.model
                .version_after_hop(&self.group, state.version, (&before, &daemon_sets), slot)
        else {
            return;
        };
        let passed = RelaxedState {
            daemon_set,
            version,
            cost: state.cost
                + self
                    .model
                    .unfinished_cost(&self.group, state.version, &before, slot),
            ..state
        };
        self.add_state(after, slot + 1, passed, at_most);
    }
}

/// For each count of rolls and of updates, the first and the last slot in which a schedule has that count.
#[derive(Default)]
struct Occurrences {
    rolls: Vec<Option<(usize, usize)>>,
    updates: Vec<Option<(usize, usize)>>,
}

impl Occurrences {
    fn record_slot_of_nth_move(
        &mut self,
        number: u32,
        slot: usize,
        slot_ranges_of: impl Fn(&mut Self) -> &mut Vec<Option<(usize, usize)>>,
    ) {
        let number = usize::try_from(number).unwrap_or_default();
        let seen = slot_ranges_of(self);
        if seen.len() <= number {
            seen.resize(number + 1, None);
        }
        let (first, _) = seen[number].unwrap_or((slot, slot));
        seen[number] = Some((first, slot));
    }

    fn slot_ranges(&self) -> SlotRanges {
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

/// The slots from the first to the last.
pub(crate) fn slots_between((first, last): (usize, usize)) -> SlotSet {
    let until = |slot: usize| (1 << slot) - 1;
    until(last + 1) & !until(first)
}
