//! Chooses the slots that all subproblems share: first the windows, then the slots with updates only.
//!
//! The latest slots do not always give the latest updates. With slots 1 and 3, two updates may both need slot 1; with
//! slots 1 and 2, only one may. So [`with_latest_updates`] ends with a branch and bound: it allows updates in every slot,
//! and while they use too many, it forbids or keeps the first undecided one.

use super::best_first::{Objective, Outcome, Query};
use super::bound_table::SlotSet;
use super::constraints::{self, Constraint, SlotChoice};
use super::lower_bounds::LowerBounds;
use super::model::{Counts, Move};
use super::relaxation::{self, Relaxation};
use super::solver::{Cheapest, Solver};

/// Chooses the slots for the subproblems of a solver.
pub(crate) struct WindowChooser<'a> {
    pub(crate) solver: &'a Solver<'a>,
    /// The subproblems that need to be checked: those that move something, and of equal subproblems only one.
    pub(crate) asked: Vec<usize>,
    pub(crate) subproblems: &'a [Cheapest],
    /// The constraints that are known before any choice of slots is tried.
    first: Vec<Constraint>,
}

/// A set of windows, and the cost of each subproblem with them.
struct WindowCosts {
    windows: SlotSet,
    counts: Vec<Counts>,
}

/// Whether updates are limited to certain slots too.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Updates {
    InAnySlot,
    InChosenSlots,
}

impl<'a> WindowChooser<'a> {
    pub(crate) fn new(solver: &'a Solver<'a>, subproblems: &'a [Cheapest]) -> Self {
        let is_asked = |&subproblem: &usize| {
            subproblems[subproblem].has_moves
                && subproblems[subproblem].same_as == subproblem
                && !subproblems[subproblem].is_approximate
        };
        let mut first = Vec::new();
        // A subproblem whose cheapest schedule is unknown keeps the schedule that was found.
        for subproblem in (0..subproblems.len()).filter(|&subproblem| subproblems[subproblem].is_approximate)
        {
            let (rolls, updates) = solver.roll_and_update_slots_of_cheapest(subproblem);
            let slots = |slots: SlotSet| {
                (0..=solver.model.last)
                    .map(|slot| 1 << slot)
                    .filter(move |slot| slots & slot != 0)
            };
            first.extend(slots(rolls).map(|rolls| Constraint { rolls, updates: 0 }));
            first.extend(slots(updates).map(|updates| Constraint { rolls: 0, updates }));
        }
        Self {
            solver,
            asked: (0..subproblems.len()).filter(is_asked).collect(),
            subproblems,
            first,
        }
    }

    fn all_slots_as_windows(&self) -> SlotChoice {
        SlotChoice {
            windows: self.solver.all,
            update_only: 0,
        }
    }

    fn cost_limits(&self, updates: Updates) -> Vec<Counts> {
        let counts = self.subproblems.iter().map(|subproblem| subproblem.counts);
        counts
            .map(|counts| match updates {
                Updates::InAnySlot => with_any_updates(counts),
                Updates::InChosenSlots => counts,
            })
            .collect()
    }

    /// The fewest windows in which no subproblem costs more than without this limit.
    pub(crate) fn fewest_windows(&self) -> Option<SlotChoice> {
        self.slots_that_fit_all(
            &mut self.known_roll_constraints(),
            None,
            Updates::InAnySlot,
            &self.cost_limits(Updates::InAnySlot),
        )
    }

    /// The windows and the slots with updates only, and the cost of each subproblem with them.
    pub(crate) fn choose_slots_and_subproblem_costs(&self) -> (SlotChoice, Vec<Counts>) {
        let targets = self.cost_limits(Updates::InChosenSlots);
        let any = self.cost_limits(Updates::InAnySlot);
        let mut of_rolls = self.known_roll_constraints();
        let fewest = self.slots_that_fit_all(&mut of_rolls, None, Updates::InAnySlot, &any);
        let mut constraints = [&self.first[..], &of_rolls].concat();
        // Usually the updates allow as few windows as the rolls do.
        let both = self.slots_that_fit_all(&mut constraints, None, Updates::InChosenSlots, &targets);
        match (fewest, both) {
            (Some(fewest), Some(both)) if fewest.windows.count_ones() < both.windows.count_ones() => {
                self.trade_updates_for_windows(fewest, &of_rolls, targets)
            }
            (Some(_), Some(both)) => (both, targets),
            (_, both) => {
                self.solver.is_proved.set(false);
                (both.unwrap_or_else(|| self.all_slots_as_windows()), targets)
            }
        }
    }

    fn known_roll_constraints(&self) -> Vec<Constraint> {
        self.first
            .iter()
            .copied()
            .filter(|constraint| constraint.updates == 0)
            .collect()
    }

    /// The choice if the fewest windows need more updates than the subproblems need by themselves. Of all sets of that
    /// many windows, it takes the one with the fewest updates, then the fewest slots with updates only, then the
    /// latest.
    fn trade_updates_for_windows(
        &self,
        first: SlotChoice,
        constraints: &[Constraint],
        targets: Vec<Counts>,
    ) -> (SlotChoice, Vec<Counts>) {
        let slots = self.solver.model.last + 1;
        let (candidates, are_all) = constraints::window_sets_and_whether_complete(
            constraints,
            slots,
            first.windows.count_ones(),
            self.solver.model.budget.window_sets,
        );
        self.solver.is_proved.update(|is_proved| is_proved & are_all);
        let trades = candidates.into_iter().filter_map(|windows| {
            let counts = self.costs_with_windows(windows, &targets)?;
            Some(WindowCosts { windows, counts })
        });
        let trades: Vec<WindowCosts> = trades.collect();
        let updates = |trade: &WindowCosts| trade.counts.iter().map(|counts| counts.updates).sum::<u32>();
        let fewest = trades.iter().map(updates).min();
        let ties = trades.into_iter().filter(|trade| Some(updates(trade)) == fewest);
        let chosen = ties.filter_map(|WindowCosts { windows, counts }| {
            let chosen = self.slots_that_fit_all(
                &mut self.first.clone(),
                Some(windows),
                Updates::InChosenSlots,
                &counts,
            )?;
            Some((chosen, counts))
        });
        let fewest = chosen.min_by_key(|(chosen, _)| chosen.update_only.count_ones());
        fewest.unwrap_or_else(|| {
            self.solver.is_proved.set(false);
            (self.all_slots_as_windows(), targets)
        })
    }

    /// The cost of each subproblem with these windows and updates in any slot; `None` if a subproblem needs another
    /// window.
    fn costs_with_windows(&self, windows: SlotSet, targets: &[Counts]) -> Option<Vec<Counts>> {
        let mut counts = targets.to_vec();
        for &subproblem in &self.asked {
            let at_most = with_any_updates(targets[subproblem]);
            let Some(found) =
                self.solver
                    .cheapest_within_slots(subproblem, windows, self.solver.all, at_most)
            else {
                self.solver.is_proved.set(false);
                return None;
            };
            counts[subproblem] = found.ok()?;
        }
        // Equal subproblems need the same number of additional updates.
        for (subproblem, known) in self.subproblems.iter().enumerate() {
            counts[subproblem].updates = counts[known.same_as].updates;
        }
        Some(counts)
    }

    /// The fewest slots in which every subproblem has a schedule; `None` if they are not found.
    fn slots_that_fit_all(
        &self,
        constraints: &mut Vec<Constraint>,
        fixed: Option<SlotSet>,
        updates: Updates,
        targets: &[Counts],
    ) -> Option<SlotChoice> {
        self.add_constraints_until_all_fit(constraints, updates, targets, |constraints| {
            self.fewest_slots_meeting(constraints, fixed)
        })
    }

    pub(crate) fn fewest_slots_meeting(
        &self,
        constraints: &[Constraint],
        fixed: Option<SlotSet>,
    ) -> Option<SlotChoice> {
        let model = self.solver.model;
        constraints::fewest_slots(constraints, model.last + 1, fixed, &model.budget.least)
    }

    /// Adds constraints until `pick` chooses slots in which every subproblem has a schedule.
    pub(crate) fn add_constraints_until_all_fit(
        &self,
        constraints: &mut Vec<Constraint>,
        updates: Updates,
        targets: &[Counts],
        pick: impl Fn(&[Constraint]) -> Option<SlotChoice>,
    ) -> Option<SlotChoice> {
        loop {
            let chosen = pick(constraints)?;
            let updates_in = match updates {
                Updates::InAnySlot => self.solver.all,
                Updates::InChosenSlots => chosen.updates_in(),
            };
            let mut failing = None;
            for &subproblem in &self.asked {
                if !self
                    .solver
                    .has_schedule(subproblem, chosen.windows, updates_in, targets[subproblem])?
                {
                    // With a new requirement, the next choice may also satisfy the other subproblems.
                    failing = Some(subproblem);
                    break;
                }
            }
            let Some(subproblem) = failing else {
                return Some(chosen);
            };
            constraints.extend(self.learn_constraints(subproblem, (chosen, updates_in), targets[subproblem]));
        }
    }

    /// The requirements of a subproblem that has no schedule with the current choice.
    fn learn_constraints(
        &self,
        subproblem: usize,
        (chosen, updates_in): (SlotChoice, SlotSet),
        target: Counts,
    ) -> Vec<Constraint> {
        let slots = self.solver.model.last + 1;
        // If a single group already has no schedule by itself, its requirement is stricter and found faster.
        let culprit = self
            .relaxations_of(subproblem, target)
            .take_while(|_| !self.solver.model.budget.least.is_spent())
            .find(|(relaxation, at_most)| {
                relaxation
                    .slot_ranges(chosen.windows, updates_in, *at_most)
                    .is_none()
            });
        let Some((relaxation, at_most)) = culprit else {
            return vec![constraints::learn_constraint(
                chosen,
                slots,
                |rolls_in, updates_in| {
                    self.solver.has_schedule(subproblem, rolls_in, updates_in, target) == Some(false)
                },
            )];
        };
        let spans = relaxation
            .slot_ranges(self.solver.all, self.solver.all, at_most)
            .unwrap_or_default();
        let rolls = spans.rolls.into_iter().map(|span| Constraint {
            rolls: relaxation::slots_between(span),
            updates: 0,
        });
        let updates = spans.updates.into_iter().map(|span| Constraint {
            rolls: 0,
            updates: relaxation::slots_between(span),
        });
        let constraints: Vec<Constraint> = rolls.chain(updates).collect();
        let is_met = |constraint: &Constraint| {
            constraint.rolls & chosen.windows != 0 || constraint.updates & updates_in != 0
        };
        if constraints.iter().all(is_met) {
            return vec![constraints::learn_constraint(
                chosen,
                slots,
                |rolls_in, updates_in| relaxation.slot_ranges(rolls_in, updates_in, at_most).is_none(),
            )];
        }
        constraints
    }

    /// Each group of a subproblem with each of its DaemonSets, and its highest possible cost if everything else has its
    /// least cost.
    fn relaxations_of(
        &self,
        subproblem: usize,
        target: Counts,
    ) -> impl Iterator<Item = (Relaxation<'a>, Counts)> {
        let lowest = self.solver.lower_bound(subproblem);
        let of = self.solver.subproblem(subproblem);
        let pairs = of.groups.iter().enumerate().flat_map(|(group, of_group)| {
            (0..of_group.daemon_sets.len().max(1)).map(move |position| (group, position))
        });
        let solver = self.solver;
        pairs.map(move |(group, position)| {
            let others = lowest.counts.before_windows - lowest.groups[group];
            let own = of.groups[group]
                .daemon_sets
                .get(position)
                .map_or(0, |&daemon_set| lowest.daemon_sets[daemon_set]);
            let at_most = Counts {
                before_windows: target.before_windows.saturating_sub(others),
                updates: match target.updates {
                    u32::MAX => u32::MAX,
                    // With more rolls than their least, the other DaemonSets may need fewer updates.
                    updates if target.before_windows > lowest.counts.before_windows => updates,
                    updates => updates.saturating_sub(lowest.counts.updates - own),
                },
            };
            let bound = &solver.bounds().of_node_group(subproblem, group)[position];
            (
                Relaxation::new(
                    solver.model,
                    of,
                    &of.groups[group],
                    position,
                    bound,
                    &solver.model.budget.least,
                ),
                at_most,
            )
        })
    }
}

const fn with_any_updates(counts: Counts) -> Counts {
    Counts {
        updates: u32::MAX,
        ..counts
    }
}

/// The number of updates in each slot. Of two such lists, the one that compares lower has the later updates.
type Lateness = Vec<usize>;

/// The limit on work was reached.
struct Stopped;

/// Improves `chosen` so that its updates are as late as possible, with the same windows and no more slots with updates
/// only.
pub(crate) fn with_latest_updates(
    chooser: &WindowChooser<'_>,
    chosen: SlotChoice,
    targets: &[Counts],
) -> SlotChoice {
    let solver = chooser.solver;
    if chosen.update_only == 0 || !solver.is_proved.get() {
        return chosen;
    }
    let mut copies = vec![0; chooser.subproblems.len()];
    for subproblem in chooser.subproblems {
        copies[subproblem.same_as] += 1;
    }
    let mut search = Branches {
        chooser,
        targets,
        copies,
        bounds: LowerBounds::new(solver.model, chosen.windows, solver.all),
        constraints: Vec::new(),
        chosen,
        best: None,
    };
    let searched = search.explore_update_slot_choices(chosen.update_only, 0);
    if searched
        .and_then(|()| search.explore_update_slot_choices(solver.all & !chosen.windows, 0))
        .is_err()
    {
        solver.is_proved.set(false);
    }
    search.chosen
}

struct Branches<'a> {
    chooser: &'a WindowChooser<'a>,
    targets: &'a [Counts],
    /// For each subproblem, the number of subproblems that have its schedule.
    copies: Vec<usize>,
    bounds: LowerBounds,
    constraints: Vec<Constraint>,
    /// The best choice so far. `best` has its number of updates in each slot.
    chosen: SlotChoice,
    best: Option<Lateness>,
}

impl Branches<'_> {
    /// Examines the choices within `allowed` that contain `kept`.
    fn explore_update_slot_choices(&mut self, allowed: SlotSet, mut kept: SlotSet) -> Result<(), Stopped> {
        let Some(lateness) = self.latest_updates_per_slot(allowed)? else {
            return Ok(());
        };
        let slots = (0..).zip(&lateness).filter(|(_, updates)| **updates > 0);
        let used = slots.fold(0, |all: SlotSet, (slot, _)| all | 1 << slot) & allowed;
        let most = self.chosen.update_only.count_ones();
        while self.best.as_ref().is_none_or(|best| lateness < *best) {
            if used.count_ones() <= most {
                self.chosen.update_only = used;
                self.best = Some(lateness);
                break;
            }
            if self.fewest_update_slots(allowed, kept)? > most {
                break;
            }
            let first = 1 << (used & !kept).trailing_zeros();
            self.explore_update_slot_choices(allowed & !first, kept)?;
            kept |= first;
        }
        Ok(())
    }

    /// The latest updates if they may use these slots besides the windows; `None` if a subproblem has no schedule then.
    fn latest_updates_per_slot(&self, allowed: SlotSet) -> Result<Option<Lateness>, Stopped> {
        let solver = self.chooser.solver;
        let mut lateness = vec![0; solver.model.last + 1];
        let asked = self.chooser.asked.iter().copied();
        for subproblem in asked.filter(|&subproblem| self.targets[subproblem].updates > 0) {
            let query = Query {
                rolls_in: self.chosen.windows,
                updates_in: self.chosen.windows | allowed,
                at_most: Some(self.targets[subproblem]),
                objective: Objective::TieBreaks,
            };
            let schedule = match solver.search(&self.bounds, subproblem, &query) {
                Outcome::Found(schedule) => schedule,
                Outcome::Infeasible => return Ok(None),
                Outcome::Stopped => return Err(Stopped),
            };
            for (all, moves) in lateness.iter_mut().zip(&schedule.moves) {
                let updates = moves.iter().filter(|moved| matches!(moved, Move::Update { .. }));
                *all += updates.count() * self.copies[subproblem];
            }
            solver.store_schedule_and_tell_if_it_moves(subproblem, schedule);
        }
        Ok(Some(lateness))
    }

    /// The fewest slots with updates only that are within `allowed` and contain `kept`.
    fn fewest_update_slots(&mut self, allowed: SlotSet, kept: SlotSet) -> Result<u32, Stopped> {
        let (chooser, windows) = (self.chooser, self.chosen.windows);
        let pick = |constraints: &[Constraint]| {
            let open = constraints
                .iter()
                .filter(|constraint| constraint.updates & kept == 0);
            let narrowed = open.map(|&constraint| Constraint {
                updates: constraint.updates & (allowed | windows),
                ..constraint
            });
            let update_only = chooser
                .fewest_slots_meeting(&narrowed.collect::<Vec<_>>(), Some(windows))?
                .update_only
                | kept;
            Some(SlotChoice { windows, update_only })
        };
        let met = chooser.add_constraints_until_all_fit(
            &mut self.constraints,
            Updates::InChosenSlots,
            self.targets,
            pick,
        );
        Ok(met.ok_or(Stopped)?.update_only.count_ones())
    }
}
