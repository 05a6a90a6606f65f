//! Finds and stores the schedules of each subproblem by itself: its least cost, and whether it has a schedule within
//! given slots.

use std::cell::{Cell, RefCell};
use std::collections::HashMap;

use super::best_first::{Objective, Outcome, Query, Search};
use super::bound::Bound;
use super::bound_table::SlotSet;
use super::budget::{STEPS_PER_SEARCH, StepAllowance};
use super::constraints::SlotChoice;
use super::lower_bounds::LowerBounds;
use super::model::{Cost, Counts, Model, Move, NEVER, Schedule};
use crate::plan::problem::groups::{DaemonSet, DaemonSetShape, PlannedVersion, Profile, Subproblem};

/// A subproblem that prevents the next hop.
#[derive(Clone, Copy)]
pub(crate) struct DeadEnd {
    /// The index of the subproblem.
    pub(crate) subproblem: usize,
    /// Whether it is certain that the subproblem has no schedule. False if the search was stopped.
    pub(crate) is_certain: bool,
}

/// Finds the schedules of the subproblems up to one last slot.
pub(crate) struct Solver<'a> {
    pub(crate) model: &'a Model<'a>,
    /// The bounds if everything may move in any slot.
    bounds: LowerBounds,
    pub(crate) all: SlotSet,
    pub(crate) is_proved: Cell<bool>,
    /// The schedules that were found for each subproblem.
    found: RefCell<Vec<Vec<Found>>>,
}

/// A schedule of a subproblem, with its cost.
struct Found {
    rolls_in: SlotSet,
    updates_in: SlotSet,
    schedule: Schedule,
}

impl Found {
    /// Whether the schedule costs no more than `at_most`, and moves only in these slots.
    fn fits_slots_and_cost(&self, rolls_in: SlotSet, updates_in: SlotSet, at_most: Counts) -> bool {
        self.rolls_in & !rolls_in == 0
            && self.updates_in & !updates_in == 0
            && self.schedule.counts <= at_most
    }
}

/// The result for a subproblem before the windows are chosen.
#[derive(Clone, Copy)]
pub(crate) struct Cheapest {
    pub(crate) counts: Counts,
    /// The first subproblem that differs from this one only in the number of nodes. Both have the same schedule.
    pub(crate) same_as: usize,
    /// Whether a cheaper schedule may exist, because the search was stopped.
    pub(crate) is_approximate: bool,
    /// Whether the subproblem's schedule has any roll or update.
    pub(crate) has_moves: bool,
}

/// The lower bounds of a subproblem: for each group, for the updates of each DaemonSet, and for all together.
pub(crate) struct LowerBound {
    pub(crate) groups: Vec<Cost>,
    pub(crate) daemon_sets: Vec<u32>,
    pub(crate) counts: Counts,
    pub(crate) after_updates: Cost,
}

impl<'a> Solver<'a> {
    pub(crate) fn new(model: &'a Model<'a>) -> Self {
        let all: SlotSet = (1 << (model.last + 1)) - 1;
        let mut found = Vec::new();
        found.resize_with(model.problem.subproblems.len(), Vec::new);
        Self {
            bounds: LowerBounds::new(model, all, all),
            model,
            all,
            is_proved: Cell::new(true),
            found: RefCell::new(found),
        }
    }

    pub(crate) fn subproblem(&self, subproblem: usize) -> &'a Subproblem {
        &self.model.problem.subproblems[subproblem]
    }

    /// The number of node rolls in a cost.
    pub(crate) fn node_rolls(&self, counts: Counts) -> usize {
        self.model.scale.node_rolls(counts.before_windows)
    }

    /// The cost of every subproblem if it may move in any slot.
    pub(crate) fn cheapest_of_each_subproblem(&self) -> Result<Vec<Cheapest>, DeadEnd> {
        // Half of the work is kept for a shorter plan.
        let any = &self.model.budget.any;
        any.run_with_at_most(any.steps_left() / 2, |any| {
            self.cheapest_of_each_within_allowance(any)
        })
    }

    fn cheapest_of_each_within_allowance(
        &self,
        fallback_allowance: &StepAllowance,
    ) -> Result<Vec<Cheapest>, DeadEnd> {
        let mut updates = 0;
        let mut known: HashMap<_, usize> = HashMap::new();
        let mut subproblems: Vec<Cheapest> = Vec::new();
        for index in 0..self.model.problem.subproblems.len() {
            let same_as = *known
                .entry(shape_without_sizes(self.subproblem(index)))
                .or_insert(index);
            let lowest = self.lower_bound(index).counts;
            // Only a schedule in which no group gives way to another stays the best with other numbers of nodes.
            let is_shared = same_as != index
                && self.bounds.is_complete(index)
                && !subproblems[same_as].is_approximate
                && subproblems[same_as].counts == self.lower_bound(same_as).counts;
            subproblems.push(if is_shared {
                Cheapest {
                    counts: lowest,
                    ..subproblems[same_as]
                }
            } else {
                self.cheapest_of_subproblem(index, lowest, fallback_allowance)?
            });
            updates += subproblems[index].counts.updates;
            if updates > self.model.budget.updates && self.model.last > 0 {
                return Err(DeadEnd {
                    subproblem: index,
                    is_certain: false,
                });
            }
        }
        Ok(subproblems)
    }

    fn cheapest_of_subproblem(
        &self,
        subproblem: usize,
        lowest: Counts,
        fallback_allowance: &StepAllowance,
    ) -> Result<Cheapest, DeadEnd> {
        let query = |at_most: Option<Counts>, objective: Objective| Query {
            rolls_in: self.all,
            updates_in: self.all,
            at_most,
            objective,
        };
        let search = |query: &Query| self.search(&self.bounds, subproblem, query);
        // Usually a subproblem costs no more than its groups by themselves.
        let mut outcome = search(&query(Some(lowest), Objective::Counts));
        if matches!(outcome, Outcome::Infeasible) {
            outcome = search(&query(None, Objective::Counts));
        }
        let is_approximate = matches!(outcome, Outcome::Stopped);
        if is_approximate {
            self.is_proved.set(false);
            outcome = self.search_within_allowance(
                fallback_allowance,
                &self.bounds,
                subproblem,
                &query(None, Objective::Any),
            );
        }
        // Before the first hop there is no shorter plan to fall back to, so the subproblem stays as it is.
        if matches!(outcome, Outcome::Stopped) && self.model.last == 0 {
            let (model, bounds, work) = (self.model, &self.bounds, &StepAllowance::new(u64::MAX));
            outcome = Search {
                model,
                bounds,
                subproblem,
                work,
            }
            .find_cheapest_schedule(&Query {
                rolls_in: 0,
                updates_in: 0,
                ..query(None, Objective::Any)
            });
        }
        let stuck = |is_certain: bool| {
            Err(DeadEnd {
                subproblem,
                is_certain,
            })
        };
        match outcome {
            Outcome::Found(schedule) => Ok(Cheapest {
                counts: schedule.counts,
                same_as: subproblem,
                is_approximate,
                has_moves: self.store_schedule_and_tell_if_it_moves(subproblem, schedule),
            }),
            Outcome::Infeasible => stuck(true),
            Outcome::Stopped => stuck(false),
        }
    }

    pub(crate) fn search(&self, bounds: &LowerBounds, subproblem: usize, query: &Query) -> Outcome {
        self.search_within_allowance(&self.model.budget.least, bounds, subproblem, query)
    }

    fn search_within_allowance(
        &self,
        work: &StepAllowance,
        bounds: &LowerBounds,
        subproblem: usize,
        query: &Query,
    ) -> Outcome {
        let model = self.model;
        work.run_with_at_most(STEPS_PER_SEARCH, |work| {
            Search {
                model,
                bounds,
                subproblem,
                work,
            }
            .find_cheapest_schedule(query)
        })
    }

    /// Stores a schedule; returns whether it moves anything.
    pub(crate) fn store_schedule_and_tell_if_it_moves(&self, subproblem: usize, schedule: Schedule) -> bool {
        let (rolls_in, updates_in) = roll_and_update_slots(&schedule);
        self.found.borrow_mut()[subproblem].push(Found {
            rolls_in,
            updates_in,
            schedule,
        });
        rolls_in | updates_in != 0
    }

    /// The slots of the rolls and of the updates in the cheapest schedule of a subproblem.
    pub(crate) fn roll_and_update_slots_of_cheapest(&self, subproblem: usize) -> (SlotSet, SlotSet) {
        let found = self.found.borrow();
        found[subproblem]
            .first()
            .map_or((0, 0), |found| (found.rolls_in, found.updates_in))
    }

    /// The cheapest schedule of a subproblem within these slots and up to this cost; `None` if the search was stopped.
    pub(crate) fn cheapest_within_slots(
        &self,
        subproblem: usize,
        rolls_in: SlotSet,
        updates_in: SlotSet,
        at_most: Counts,
    ) -> Option<Result<Counts, Infeasible>> {
        let query = Query {
            rolls_in,
            updates_in,
            at_most: Some(at_most),
            objective: Objective::Counts,
        };
        match self.search(&self.bounds, subproblem, &query) {
            Outcome::Found(schedule) => {
                let counts = schedule.counts;
                self.store_schedule_and_tell_if_it_moves(subproblem, schedule);
                Some(Ok(counts))
            }
            Outcome::Infeasible => Some(Err(Infeasible)),
            Outcome::Stopped => None,
        }
    }

    /// Whether a subproblem has a schedule within these slots and up to this cost; `None` if the search was stopped.
    pub(crate) fn has_schedule(
        &self,
        subproblem: usize,
        rolls_in: SlotSet,
        updates_in: SlotSet,
        at_most: Counts,
    ) -> Option<bool> {
        let answers = |found: &Found| found.fits_slots_and_cost(rolls_in, updates_in, at_most);
        if self.found.borrow()[subproblem].iter().any(answers) {
            return Some(true);
        }
        let found = self.cheapest_within_slots(subproblem, rolls_in, updates_in, at_most)?;
        Some(found.is_ok())
    }

    pub(crate) const fn bounds(&self) -> &LowerBounds {
        &self.bounds
    }

    /// The lower bounds of each group of a subproblem, and of the subproblem.
    pub(crate) fn lower_bound(&self, subproblem: usize) -> LowerBound {
        self.lower_bound_from_tables(&self.bounds, subproblem)
    }

    pub(crate) fn lower_bound_from_tables(&self, bounds: &LowerBounds, subproblem: usize) -> LowerBound {
        let of = self.subproblem(subproblem);
        let scale = self.model.scale;
        let start: Vec<PlannedVersion> = of.daemon_sets.iter().map(DaemonSet::version_today).collect();
        let mut daemon_sets = vec![0; of.daemon_sets.len()];
        let mut groups = Vec::with_capacity(of.groups.len());
        let mut sum: Cost = 0;
        for (index, group) in of.groups.iter().enumerate() {
            let of_daemon_sets =
                bounds
                    .of_node_group(subproblem, index)
                    .iter()
                    .enumerate()
                    .map(|(position, bound)| {
                        let daemon_set = group
                            .daemon_sets
                            .get(position)
                            .and_then(|&daemon_set| start[daemon_set]);
                        bound.least_cost_from(0, daemon_set, group.version_today())
                    });
            let of_daemon_sets: Vec<Bound> = of_daemon_sets.collect();
            let least = of_daemon_sets
                .iter()
                .map(|bound| bound.cost())
                .max()
                .unwrap_or_default();
            let least = if least == NEVER { 0 } else { least };
            let before_windows = scale.part_before_windows(least);
            groups.push(before_windows);
            sum += least;
            for (&daemon_set, bound) in group.daemon_sets.iter().zip(of_daemon_sets) {
                daemon_sets[daemon_set] = bound
                    .counts()
                    .fewest_updates_at_cost(before_windows)
                    .max(daemon_sets[daemon_set]);
            }
        }
        LowerBound {
            counts: Counts {
                before_windows: scale.part_before_windows(sum),
                updates: daemon_sets.iter().sum(),
            },
            after_updates: scale.part_after_updates(sum),
            groups,
            daemon_sets,
        }
    }

    /// The schedule of a subproblem within the chosen slots; `None` if the search was stopped.
    pub(crate) fn best_schedule(
        &self,
        bounds: &LowerBounds,
        subproblem: usize,
        chosen: SlotChoice,
        at_most: Counts,
    ) -> Option<Schedule> {
        let query = Query {
            rolls_in: chosen.windows,
            updates_in: chosen.updates_in(),
            at_most: Some(at_most),
            objective: Objective::TieBreaks,
        };
        match self.search(bounds, subproblem, &query) {
            Outcome::Found(schedule) => Some(schedule),
            Outcome::Infeasible | Outcome::Stopped => {
                self.is_proved.set(false);
                None
            }
        }
    }

    /// A stored schedule within the chosen slots. There is one, because the slots were chosen so that each subproblem
    /// has a schedule.
    pub(crate) fn stored_schedule(&self, subproblem: usize, chosen: SlotChoice, at_most: Counts) -> Schedule {
        let found = self.found.borrow();
        let answers =
            |found: &&Found| found.fits_slots_and_cost(chosen.windows, chosen.updates_in(), at_most);
        let schedule = found[subproblem]
            .iter()
            .find(answers)
            .map(|found| found.schedule.clone());
        schedule.unwrap_or_else(|| Schedule {
            counts: at_most,
            after_updates: 0,
            moves: vec![Vec::new(); self.model.last + 1],
        })
    }
}

/// No schedule is cheap enough.
pub(crate) struct Infeasible;

/// The slots in which nodes are rolled, and those in which DaemonSets are updated.
fn roll_and_update_slots(schedule: &Schedule) -> (SlotSet, SlotSet) {
    let in_slots = |is_such: fn(&Move) -> bool| {
        let slots = (0..)
            .zip(&schedule.moves)
            .filter(|(_, moves)| moves.iter().any(is_such));
        slots.fold(0, |all: SlotSet, (slot, _)| all | 1 << slot)
    };
    (
        in_slots(|moved| matches!(moved, Move::Roll { .. })),
        in_slots(|moved| matches!(moved, Move::Update { .. })),
    )
}

/// A subproblem without its numbers of nodes.
#[derive(PartialEq, Eq, Hash)]
struct Shape<'a> {
    daemon_sets: Vec<DaemonSetShape>,
    /// For each group, what its classes run.
    groups: Vec<Vec<&'a Profile>>,
}

/// Everything about a subproblem except the number of nodes.
fn shape_without_sizes(subproblem: &Subproblem) -> Shape<'_> {
    let daemon_sets = subproblem.daemon_sets.iter().map(DaemonSet::shape);
    let groups = subproblem
        .groups
        .iter()
        .map(|group| group.classes.iter().map(|class| &class.profile).collect());
    Shape {
        daemon_sets: daemon_sets.collect(),
        groups: groups.collect(),
    }
}
