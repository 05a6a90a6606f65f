//! Finds the fewest and latest slots that meet a set of constraints.
//!
//! If a subproblem costs more within the chosen slots than without that limit, it needs one of some other slots. That
//! [`Constraint`] holds for every choice. Constraints are added until every subproblem fits. The last choice is the
//! best of all, because it is the best of those that meet only some of the necessary conditions.

use super::bound_table::SlotSet;
use super::budget::StepAllowance;

/// A condition that every choice of slots must meet, by either of its two fields.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Constraint {
    /// The constraint is met if nodes may be rolled in one of these slots.
    pub(crate) rolls: SlotSet,
    /// The constraint is also met if DaemonSets may be updated, or nodes rolled, in one of these slots.
    pub(crate) updates: SlotSet,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct SlotChoice {
    pub(crate) windows: SlotSet,
    /// The slots in which DaemonSets may be updated, but no nodes are rolled.
    pub(crate) update_only: SlotSet,
}

impl SlotChoice {
    /// The slots in which DaemonSets may be updated.
    pub(crate) const fn updates_in(self) -> SlotSet {
        self.windows | self.update_only
    }
}

/// The limit for the number of constraints, and for the partial choices that satisfy some of them.
const MAX_CONSTRAINTS: usize = 120;
const MAX_PARTIAL_CHOICES: usize = 1_000;
/// The limit for the partial sets of windows that [`window_sets_and_whether_complete`] examines.
const MOST_SETS: usize = 1_000_000;

/// The slots that satisfy all constraints: the fewest windows, then the fewest slots with updates only, then the latest
/// of each; `None` if the limit is reached. `fixed` are windows that are already decided.
pub(crate) fn fewest_slots(
    constraints: &[Constraint],
    slots: usize,
    fixed: Option<SlotSet>,
    work: &StepAllowance,
) -> Option<SlotChoice> {
    let constraints = without_redundant(constraints);
    let constraints = constraints.as_slice();
    if constraints.len() > MAX_CONSTRAINTS {
        return None;
    }
    let met_by = |in_slot: &dyn Fn(&Constraint) -> bool| {
        let met = (0..)
            .zip(constraints)
            .filter(|(_, constraint)| in_slot(constraint));
        met.fold(0u128, |all, (index, _)| all | 1 << index)
    };
    let mut partials: Vec<PartialChoice> = vec![PartialChoice::default()];
    for slot in 0..slots {
        let here: SlotSet = 1 << slot;
        let bit: SlotSet = 1 << (slots - 1 - slot);
        let as_window = met_by(&|constraint| (constraint.rolls | constraint.updates) & here != 0);
        let as_update_only = met_by(&|constraint| constraint.updates & here != 0);
        // A constraint whose slots have all passed must be satisfied by now.
        let due = met_by(&|constraint| (constraint.rolls | constraint.updates) >> slot >> 1 == 0);
        let is_fixed = fixed.is_some_and(|fixed| fixed & here != 0);
        let mut next: Vec<PartialChoice> = Vec::new();
        for partial in partials {
            let as_window = PartialChoice {
                met: partial.met | as_window,
                windows: partial.windows + 1,
                of_windows: partial.of_windows | bit,
                ..partial
            };
            let as_update_only = PartialChoice {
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
                    Some(as_window).filter(|with| fixed.is_none() && with.met != partial.met),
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
    let best = partials.into_iter().min_by_key(PartialChoice::sort_key)?;
    let back = |bits: SlotSet| {
        let set = (0..slots).filter(|slot| bits >> (slots - 1 - slot) & 1 == 1);
        set.fold(0, |all: SlotSet, slot| all | 1 << slot)
    };
    Some(SlotChoice {
        windows: back(best.of_windows),
        update_only: back(best.of_update_only),
    })
}

/// A partial choice of slots.
#[derive(Clone, Copy, Default)]
struct PartialChoice {
    /// The constraints that this choice satisfies, one bit for each.
    met: u128,
    windows: u32,
    update_only: u32,
    /// The windows and the slots with updates only, as numbers that are smaller for later slots.
    of_windows: SlotSet,
    of_update_only: SlotSet,
}

impl PartialChoice {
    const fn sort_key(&self) -> (u32, u32, SlotSet, SlotSet) {
        (
            self.windows,
            self.update_only,
            self.of_windows,
            self.of_update_only,
        )
    }

    /// Whether `other` cannot become a better choice than this one, whatever slots are added.
    fn is_at_least_as_good_as(&self, other: &Self) -> bool {
        other.met & !self.met == 0 && self.sort_key() <= other.sort_key()
    }
}

/// The constraints that do not contain another constraint. Whatever satisfies these satisfies all.
pub(crate) fn without_redundant(constraints: &[Constraint]) -> Vec<Constraint> {
    let is_within = |inner: &Constraint, outer: &Constraint| {
        (inner.rolls | inner.updates) & !(outer.rolls | outer.updates) == 0
            && inner.updates & !outer.updates == 0
    };
    let mut needed: Vec<Constraint> = Vec::new();
    for constraint in constraints {
        if !needed.iter().any(|other| is_within(other, constraint)) {
            needed.retain(|other| !is_within(constraint, other));
            needed.push(*constraint);
        }
    }
    needed
}

/// The sets of `windows` windows that satisfy the constraints, latest first, up to a limit; and whether the list is
/// complete.
pub(crate) fn window_sets_and_whether_complete(
    constraints: &[Constraint],
    slots: usize,
    windows: u32,
    at_most: usize,
) -> (Vec<SlotSet>, bool) {
    let mut found = Vec::new();
    // The chosen windows, and the first slot that is still undecided.
    let mut open: Vec<(SlotSet, usize)> = vec![(0, 0)];
    for _ in 0..MOST_SETS {
        let Some((chosen, first)) = open.pop() else { break };
        if chosen.count_ones() == windows {
            if constraints
                .iter()
                .all(|constraint| constraint.rolls & chosen != 0)
            {
                found.push(chosen);
            }
            if found.len() == at_most {
                return (found, open.is_empty());
            }
            continue;
        }
        let passed: SlotSet = (1 << first) - 1;
        let is_lost =
            |constraint: &&Constraint| constraint.rolls & chosen == 0 && constraint.rolls & !passed == 0;
        if constraints.iter().any(|constraint| is_lost(&constraint)) {
            continue;
        }
        // The latest slot is pushed last, so that it is examined first.
        open.extend((first..slots).map(|slot| (chosen | 1 << slot, slot + 1)));
    }
    (found, open.is_empty())
}

/// The constraint for a subproblem that has no schedule with the current choice; `fails` says whether it has none for
/// another choice, with rolls in the first slots and updates in the second.
pub(crate) fn learn_constraint(
    chosen: SlotChoice,
    slots: usize,
    fails: impl Fn(SlotSet, SlotSet) -> bool,
) -> Constraint {
    let all: SlotSet = (1 << slots) - 1;
    let (windows, updates) = (chosen.windows, chosen.updates_in());
    if fails(windows, all) {
        let most = widen_while_failing(windows, slots, |windows| fails(windows, all));
        return Constraint {
            rolls: all & !most,
            updates: 0,
        };
    }
    if fails(updates, updates) {
        let most = widen_while_failing(updates, slots, |both| fails(both, both));
        return Constraint {
            rolls: 0,
            updates: all & !most,
        };
    }
    let most_updates = widen_while_failing(updates, slots, |updates| fails(windows, updates));
    let most_windows = widen_while_failing(windows, slots, |windows| fails(windows, windows | most_updates));
    Constraint {
        rolls: all & !most_windows,
        updates: all & !(most_updates | most_windows),
    }
}

/// Adds slots from the beginning, then from the end, for as long as the subproblem still `fails` with them. The fewer
/// slots are left, the stronger is the constraint.
fn widen_while_failing(slots: SlotSet, slot_count: usize, fails: impl Fn(SlotSet) -> bool) -> SlotSet {
    let first = |count: usize| slots | ((1 << count) - 1);
    let with_first = first(highest_failing(slot_count, |count| fails(first(count))));
    let last = |count: usize| with_first | (((1 << count) - 1) << (slot_count - count));
    last(highest_failing(slot_count, |count| fails(last(count))))
}

/// The highest value up to `upper_limit` for which `fails` is true, by binary search. `fails` must be true for 0.
fn highest_failing(upper_limit: usize, fails: impl Fn(usize) -> bool) -> usize {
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
