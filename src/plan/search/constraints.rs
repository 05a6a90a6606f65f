//! Finds the fewest and latest slots that meet a set of constraints.
//!
//! If a subproblem costs more within the chosen slots than without that limit, it needs one of some other slots. That
//! [`SlotConstraint`] holds for every choice. Constraints are added until every subproblem fits. The last choice is the
//! best of all, because it is the best of those that meet only some of the necessary conditions.

use super::bound_table::SlotSet;
use super::budget::WorkAllowance;

/// A condition on when nodes are upgraded and kube-proxies updated: at least one of certain periods between control plane
/// upgrades must be used. Meeting either field is enough.
#[derive(Clone, Copy, Debug)]
pub(crate) struct SlotConstraint {
    /// The constraint is met if nodes may be upgraded in one of these periods between control plane upgrades.
    pub(crate) rolls: SlotSet,
    /// The constraint is also met if DaemonSets may be updated, or nodes upgraded, in one of these periods between
    /// control plane upgrades.
    pub(crate) updates: SlotSet,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct SlotChoice {
    pub(crate) windows: SlotSet,
    /// The periods between control plane upgrades in which kube-proxy DaemonSets may be updated, but no nodes are
    /// upgraded.
    pub(crate) update_only: SlotSet,
}

impl SlotChoice {
    /// The periods between control plane upgrades in which kube-proxy DaemonSets may be updated: the maintenance windows,
    /// and those for updates only.
    pub(crate) const fn slots_allowing_proxy_updates(self) -> SlotSet {
        self.windows | self.update_only
    }
}

/// The most constraints for which [`fewest_slots_meeting_constraints`] tries to choose maintenance windows. With more,
/// it gives up.
const MAX_CONSTRAINTS: usize = 120;
const MAX_PARTIAL_CHOICES: usize = 1_000;
/// The most candidate sets of maintenance windows, finished or not, that [`list_window_sets_and_tell_if_complete`] examines.
const MOST_SETS: usize = 1_000_000;

/// Chooses periods between control plane upgrades so that all `constraints` are met: the fewest maintenance windows, then
/// the fewest periods with kube-proxy updates only, then the latest of each. `None` if the problem exceeds the size
/// limits. With `fixed_windows`, the windows are already decided.
pub(crate) fn fewest_slots_meeting_constraints(
    constraints: &[SlotConstraint],
    slot_count: usize,
    fixed_windows: Option<SlotSet>,
    work: &WorkAllowance,
) -> Option<SlotChoice> {
    let constraints = without_redundant(constraints);
    let constraints = constraints.as_slice();
    if constraints.len() > MAX_CONSTRAINTS {
        return None;
    }
    let met_by = |in_slot: &dyn Fn(&SlotConstraint) -> bool| {
        let met = (0..)
            .zip(constraints)
            .filter(|(_, constraint)| in_slot(constraint));
        met.fold(0u128, |all, (index, _)| all | 1 << index)
    };
    let mut partials: Vec<PartialSlotChoice> = vec![PartialSlotChoice::default()];
    for slot in 0..slot_count {
        let here: SlotSet = 1 << slot;
        let bit: SlotSet = 1 << (slot_count - 1 - slot);
        let as_window = met_by(&|constraint| (constraint.rolls | constraint.updates) & here != 0);
        let as_update_only = met_by(&|constraint| constraint.updates & here != 0);
        // A constraint whose slots have all passed must be satisfied by now.
        let due = met_by(&|constraint| (constraint.rolls | constraint.updates) >> slot >> 1 == 0);
        let is_fixed = fixed_windows.is_some_and(|fixed| fixed & here != 0);
        let mut next: Vec<PartialSlotChoice> = Vec::new();
        for partial in partials {
            let as_window = PartialSlotChoice {
                met: partial.met | as_window,
                windows: partial.windows + 1,
                of_windows: partial.of_windows | bit,
                ..partial
            };
            let as_update_only = PartialSlotChoice {
                met: partial.met | as_update_only,
                update_only: partial.update_only + 1,
                of_update_only: partial.of_update_only | bit,
                ..partial
            };
            let offered = if is_fixed {
                [Some(as_window), None, None]
            } else {
                [
                    Some(partial),
                    Some(as_window).filter(|with| fixed_windows.is_none() && with.met != partial.met),
                    Some(as_update_only).filter(|with| with.met != partial.met),
                ]
            };
            for offered in offered
                .into_iter()
                .flatten()
                .filter(|partial| partial.met & due == due)
            {
                if !next.iter().any(|known| known.is_at_least_as_good_as(&offered)) {
                    next.retain(|known| !offered.is_at_least_as_good_as(known));
                    next.push(offered);
                }
            }
        }
        work.spend(next.len() * next.len() / 32);
        if next.len() > MAX_PARTIAL_CHOICES {
            return None;
        }
        partials = next;
    }
    let best = partials.into_iter().min_by_key(PartialSlotChoice::sort_key)?;
    let back = |bits: SlotSet| {
        let set = (0..slot_count).filter(|slot| bits >> (slot_count - 1 - slot) & 1 == 1);
        set.fold(0, |all: SlotSet, slot| all | 1 << slot)
    };
    Some(SlotChoice {
        windows: back(best.of_windows),
        update_only: back(best.of_update_only),
    })
}

/// A choice of maintenance windows, and of periods with kube-proxy updates only, that covers the plan up to some point.
#[derive(Clone, Copy, Default)]
struct PartialSlotChoice {
    /// Which of the constraints on upgrade periods ([`SlotConstraint`]) this choice satisfies: one bit for each, by its
    /// index.
    met: u128,
    windows: u32,
    update_only: u32,
    /// The chosen maintenance windows as bits in reverse order, so that later windows give a smaller number.
    /// `of_update_only` is the same for the periods with kube-proxy updates only.
    of_windows: SlotSet,
    of_update_only: SlotSet,
}

impl PartialSlotChoice {
    const fn sort_key(&self) -> (u32, u32, SlotSet, SlotSet) {
        (
            self.windows,
            self.update_only,
            self.of_windows,
            self.of_update_only,
        )
    }

    /// Whether `other` cannot become a better choice of maintenance windows than this one, whichever later periods of the
    /// plan are added to both.
    fn is_at_least_as_good_as(&self, other: &Self) -> bool {
        other.met & !self.met == 0 && self.sort_key() <= other.sort_key()
    }
}

/// `constraints` without those that another one implies. Whatever satisfies the result satisfies all.
pub(crate) fn without_redundant(constraints: &[SlotConstraint]) -> Vec<SlotConstraint> {
    let is_within = |inner: &SlotConstraint, outer: &SlotConstraint| {
        (inner.rolls | inner.updates) & !(outer.rolls | outer.updates) == 0
            && inner.updates & !outer.updates == 0
    };
    let mut needed: Vec<SlotConstraint> = Vec::new();
    for constraint in constraints {
        if !needed.iter().any(|other| is_within(other, constraint)) {
            needed.retain(|other| !is_within(constraint, other));
            needed.push(*constraint);
        }
    }
    needed
}

/// Up to `max_sets` ways to place `window_count` maintenance windows so that the constraints are met, latest first; and
/// whether these are all the ways.
pub(crate) fn list_window_sets_and_tell_if_complete(
    constraints: &[SlotConstraint],
    slot_count: usize,
    window_count: u32,
    max_sets: usize,
) -> (Vec<SlotSet>, bool) {
    let mut found = Vec::new();
    // The chosen windows, and the first slot that is still undecided.
    let mut open: Vec<(SlotSet, usize)> = vec![(0, 0)];
    for _ in 0..MOST_SETS {
        let Some((chosen, first)) = open.pop() else { break };
        if chosen.count_ones() == window_count {
            if constraints
                .iter()
                .all(|constraint| constraint.rolls & chosen != 0)
            {
                found.push(chosen);
            }
            if found.len() == max_sets {
                return (found, open.is_empty());
            }
            continue;
        }
        let passed: SlotSet = (1 << first) - 1;
        let is_lost =
            |constraint: &&SlotConstraint| constraint.rolls & chosen == 0 && constraint.rolls & !passed == 0;
        if constraints.iter().any(|constraint| is_lost(&constraint)) {
            continue;
        }
        // The latest slot is pushed last, so that it is examined first.
        open.extend((first..slot_count).map(|slot| (chosen | 1 << slot, slot + 1)));
    }
    (found, open.is_empty())
}

/// Derives a constraint that rules out `failed_choice`, in whose periods some part of the cluster has no valid schedule.
/// The closure tests another choice: it gets the periods for node upgrades, then those for kube-proxy updates, and
/// returns true if there is no schedule in them either.
pub(crate) fn constraint_ruling_out(
    failed_choice: SlotChoice,
    slot_count: usize,
    is_infeasible_with_node_and_proxy_slots: impl Fn(SlotSet, SlotSet) -> bool,
) -> SlotConstraint {
    let all: SlotSet = (1 << slot_count) - 1;
    let (windows, updates) = (
        failed_choice.windows,
        failed_choice.slots_allowing_proxy_updates(),
    );
    if is_infeasible_with_node_and_proxy_slots(windows, all) {
        let most = add_slots_while_infeasible(windows, slot_count, |windows| {
            is_infeasible_with_node_and_proxy_slots(windows, all)
        });
        return SlotConstraint {
            rolls: all & !most,
            updates: 0,
        };
    }
    if is_infeasible_with_node_and_proxy_slots(updates, updates) {
        let most = add_slots_while_infeasible(updates, slot_count, |both| {
            is_infeasible_with_node_and_proxy_slots(both, both)
        });
        return SlotConstraint {
            rolls: 0,
            updates: all & !most,
        };
    }
    let most_updates = add_slots_while_infeasible(updates, slot_count, |updates| {
        is_infeasible_with_node_and_proxy_slots(windows, updates)
    });
    let most_windows = add_slots_while_infeasible(windows, slot_count, |windows| {
        is_infeasible_with_node_and_proxy_slots(windows, windows | most_updates)
    });
    SlotConstraint {
        rolls: all & !most_windows,
        updates: all & !(most_updates | most_windows),
    }
}

/// Adds periods of the plan to the set `slots`, from the beginning and then from the end, for as long as
/// `has_no_schedule` stays true for it. The fewer periods remain outside, the stronger is the constraint that one of them
/// is needed.
fn add_slots_while_infeasible(
    slots: SlotSet,
    slot_count: usize,
    has_no_schedule: impl Fn(SlotSet) -> bool,
) -> SlotSet {
    let first = |count: usize| slots | ((1 << count) - 1);
    let with_first = first(highest_value_that_fails(slot_count, |count| {
        has_no_schedule(first(count))
    }));
    let last = |count: usize| with_first | (((1 << count) - 1) << (slot_count - count));
    last(highest_value_that_fails(slot_count, |count| {
        has_no_schedule(last(count))
    }))
}

/// The highest value up to `upper_limit` for which `fails` is true, by binary search. `fails` must be true for 0.
fn highest_value_that_fails(upper_limit: usize, fails: impl Fn(usize) -> bool) -> usize {
    let (mut low, mut high) = (0, upper_limit);
    while low < high {
        let middle = usize::midpoint(low, high + 1);
        if fails(middle) {
            low = middle;
        } else {
            high = middle - 1;
        }
    }
    low
}
