//! Finds the moves for the whole cluster: how far the control plane gets, the cost of each subproblem by itself, the
//! windows for all subproblems, and then the schedule of each subproblem within them.

use super::budget::Budget;
use super::lower_bounds::LowerBounds;
use super::model::{Model, Moves, Scale, Schedule};
use super::solver::{DeadEnd, Solver};
use super::windows::{self, WindowChooser};
use crate::inventory::version::Minor;
use crate::plan::options::Settings;
use crate::plan::problem::build::Problem;
use crate::plan::problem::hops::Hops;
use crate::plan::problem::violations::SkewRules;

/// The input of the planner.
pub(crate) struct Task<'a> {
    pub(crate) problem: &'a Problem,
    pub(crate) hops: &'a Hops,
    pub(crate) skew: &'a SkewRules<'a>,
    pub(crate) budget: &'a Budget,
    pub(crate) settings: Settings,
    pub(crate) target: Minor,
    /// The lowest minor that anything may be moved to, and the newest that anything runs today.
    pub(crate) base: Minor,
    pub(crate) newest: Minor,
}

/// The schedules of all subproblems.
pub(crate) struct Solution {
    /// The last slot; the hop after it is not made.
    pub(crate) last: usize,
    /// The moves of each subproblem.
    pub(crate) moves: Vec<Moves>,
    /// Whether it is proved that no better solution exists.
    pub(crate) is_proved: bool,
    /// The least number of node rolls in any solution.
    pub(crate) lower_bound: usize,
    /// The subproblem that prevents the next hop, if the target is not reached.
    pub(crate) dead_end: Option<DeadEnd>,
}

impl<'a> Task<'a> {
    pub(crate) fn model(&self, last: usize) -> Model<'a> {
        let minors = usize::from(self.target.number() - self.base.number()) + 1;
        let slots = self.hops.slots.len();
        Model {
            problem: self.problem,
            hops: self.hops,
            skew: self.skew,
            budget: self.budget,
            settings: self.settings,
            target: self.target,
            base: self.base,
            newest: self.newest,
            last,
            ends_at_target: last + 1 == slots && self.hops.obstacle.is_none(),
            scale: Scale::new(
                self.problem,
                slots,
                minors,
                self.settings.keep_rollback || self.settings.finishes_running_upgrade_first(),
            ),
        }
    }

    /// The least moves to the target, or to the last minor that can be reached.
    pub(crate) fn solve(&self) -> Solution {
        let mut last = self.hops.slots.len() - 1;
        // The target is tried first. If it fails, a binary search finds the last slot that can be reached.
        let mut reached: Option<Solution> = None;
        let (mut failed, mut dead_end) = (last + 1, None::<DeadEnd>);
        loop {
            match cheapest_solution(&Solver::new(&self.model(last))) {
                Ok(solution) => reached = Some(solution),
                Err(subproblem) => (failed, dead_end) = (last, Some(subproblem)),
            }
            if let Some(mut solution) = reached.take_if(|solution| solution.last + 1 == failed) {
                solution.is_proved &= dead_end.is_none_or(|it| it.is_certain);
                solution.dead_end = dead_end;
                return solution;
            }
            last = usize::midpoint(reached.as_ref().map_or(0, |solution| solution.last), failed);
        }
    }

    /// The numbers of windows and of node rolls in the cheapest schedule to the target; `None` if it is not reached, or
    /// if they are not proved to be the least.
    pub(crate) fn count_windows_and_node_rolls(&self) -> Option<(usize, usize)> {
        let model = self.model(self.hops.slots.len() - 1);
        let solver = Solver::new(&model);
        let subproblems = solver.cheapest_of_each_subproblem().ok()?;
        let windows = WindowChooser::new(&solver, &subproblems)
            .fewest_windows()?
            .windows
            .count_ones();
        let rolls = subproblems
            .iter()
            .map(|subproblem| solver.node_rolls(subproblem.counts))
            .sum();
        solver
            .is_proved
            .get()
            .then_some((usize::try_from(windows).ok()?, rolls))
    }
}

/// The least schedules within the fewest common windows.
fn cheapest_solution(solver: &Solver<'_>) -> Result<Solution, DeadEnd> {
    let subproblems = solver.cheapest_of_each_subproblem()?;
    let chooser = WindowChooser::new(solver, &subproblems);
    let (chosen, targets) = chooser.choose_slots_and_subproblem_costs();
    let chosen = windows::with_latest_updates(&chooser, chosen, &targets);
    let bounds = LowerBounds::new(solver.model, chosen.windows, chosen.updates_in());
    let mut schedules: Vec<Schedule> = Vec::with_capacity(subproblems.len());
    for (index, subproblem) in subproblems.iter().enumerate() {
        let target = targets[index];
        // A pool of 3 nodes and one of 30 with the same versions can share a schedule only if it is the best for each
        // of their groups. A compromise between groups depends on their sizes.
        let shared = schedules.get(subproblem.same_as).filter(|schedule| {
            schedule.after_updates
                == solver
                    .lower_bound_from_tables(&bounds, subproblem.same_as)
                    .after_updates
        });
        let stored = || solver.stored_schedule(subproblem.same_as, chosen, targets[subproblem.same_as]);
        schedules.push(match shared {
            Some(schedule) => schedule.clone(),
            None if subproblem.has_moves && !subproblem.is_approximate => solver
                .best_schedule(&bounds, index, chosen, target)
                .unwrap_or_else(stored),
            None => stored(),
        });
    }
    let lower_bound = (0..subproblems.len())
        .map(|subproblem| solver.node_rolls(solver.lower_bound(subproblem).counts))
        .sum();
    Ok(Solution {
        last: solver.model.last,
        moves: schedules.into_iter().map(|schedule| schedule.moves).collect(),
        is_proved: solver.is_proved.get(),
        lower_bound,
        dead_end: None,
    })
}
