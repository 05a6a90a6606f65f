//! Finds the moves for the whole cluster: how far the control plane gets, the cost of each subproblem by itself, the
//! windows for all subproblems, and then the schedule of each subproblem within them.

use super::budget::SearchBudget;
use super::lower_bounds::RemainingCostLowerBounds;
use super::model::{CostBitLayout, Schedule, UpgradeModel, UpgradesPerSlot};
use super::solver::{BlockingSubproblem, SubproblemSolver};
use super::windows::{self, MaintenanceWindowChooser};
use crate::inventory::version::Minor;
use crate::plan::options::PlanSettings;
use crate::plan::problem::build::PlanningProblem;
use crate::plan::problem::hops::UpgradeTimeline;
use crate::plan::problem::violations::SkewRuleCache;

/// The input of the search for an upgrade plan: the cluster, its control plane upgrades, the target, the settings and the
/// limits on computing work.
pub(crate) struct PlanningTask<'a> {
    pub(crate) problem: &'a PlanningProblem,
    pub(crate) hops: &'a UpgradeTimeline,
    pub(crate) skew: &'a SkewRuleCache<'a>,
    pub(crate) budget: &'a SearchBudget,
    pub(crate) settings: PlanSettings,
    pub(crate) target: Minor,
    /// The lowest minor that a node may be upgraded to, or a kube-proxy updated to.
    pub(crate) base: Minor,
    pub(crate) newest: Minor,
}

/// The node upgrades and kube-proxy updates that the planner has chosen for the whole cluster.
pub(crate) struct Solution {
    /// The index of the last planned period between control plane upgrades, which is also the number of those upgrades.
    /// No control plane upgrade is made after it.
    pub(crate) last: usize,
    /// The node upgrades and kube-proxy updates for each independent part of the cluster.
    pub(crate) moves: Vec<UpgradesPerSlot>,
    /// Whether it is proved that no better solution exists.
    pub(crate) is_proved: bool,
    /// A number of node upgrades that no solution can go below.
    pub(crate) lower_bound: usize,
    /// The part of the cluster that prevents the next control plane upgrade, if the target is not reached.
    pub(crate) dead_end: Option<BlockingSubproblem>,
}

impl<'a> PlanningTask<'a> {
    pub(crate) fn model_ending_at(&self, last_slot: usize) -> UpgradeModel<'a> {
        let minors = usize::from(self.target.number() - self.base.number()) + 1;
        let slots = self.hops.slots.len();
        UpgradeModel {
            problem: self.problem,
            hops: self.hops,
            skew: self.skew,
            budget: self.budget,
            settings: self.settings,
            target: self.target,
            base: self.base,
            newest: self.newest,
            last: last_slot,
            ends_at_target: last_slot + 1 == slots && self.hops.obstacle.is_none(),
            scale: CostBitLayout::new(
                self.problem,
                slots,
                minors,
                self.settings.keep_rollback || self.settings.finishes_running_upgrade_first(),
            ),
        }
    }

    /// The fewest node upgrades and kube-proxy updates that lead to the target, or to the last minor that can be reached.
    pub(crate) fn solve(&self) -> Solution {
        let mut last = self.hops.slots.len() - 1;
        // The target is tried first. If it fails, a binary search finds the last slot that can be reached.
        let mut reached: Option<Solution> = None;
        let (mut failed, mut dead_end) = (last + 1, None::<BlockingSubproblem>);
        loop {
            match cheapest_solution(&SubproblemSolver::new(&self.model_ending_at(last))) {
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

    /// The numbers of maintenance windows and of node upgrades in the cheapest schedule to the target; `None` if the
    /// target is not reached, or if they are not proved to be the least.
    pub(crate) fn count_windows_and_node_upgrades(&self) -> Option<(usize, usize)> {
        let model = self.model_ending_at(self.hops.slots.len() - 1);
        let solver = SubproblemSolver::new(&model);
        let subproblems = solver.cheapest_of_each_subproblem().ok()?;
        let windows = MaintenanceWindowChooser::new(&solver, &subproblems)
            .fewest_windows()?
            .windows
            .count_ones();
        let rolls = subproblems
            .iter()
            .map(|subproblem| solver.node_upgrade_count(subproblem.counts))
            .sum();
        solver
            .is_proved
            .get()
            .then_some((usize::try_from(windows).ok()?, rolls))
    }
}

/// The cheapest schedule for every part of the cluster, fitted into the fewest shared maintenance windows; or the part
/// for which no schedule is found.
fn cheapest_solution(solver: &SubproblemSolver<'_>) -> Result<Solution, BlockingSubproblem> {
    let subproblems = solver.cheapest_of_each_subproblem()?;
    let chooser = MaintenanceWindowChooser::new(solver, &subproblems);
    let (chosen, targets) = chooser.choose_slots_and_subproblem_costs();
    let chosen = windows::postpone_proxy_updates(&chooser, chosen, &targets);
    let bounds = RemainingCostLowerBounds::new(
        solver.model,
        chosen.windows,
        chosen.slots_allowing_proxy_updates(),
    );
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
        let stored =
            || solver.previously_found_schedule(subproblem.same_as, chosen, targets[subproblem.same_as]);
        schedules.push(match shared {
            Some(schedule) => schedule.clone(),
            None if subproblem.has_moves && !subproblem.is_approximate => solver
                .best_schedule(&bounds, index, chosen, target)
                .unwrap_or_else(stored),
            None => stored(),
        });
    }
    let lower_bound = (0..subproblems.len())
        .map(|subproblem| solver.node_upgrade_count(solver.lower_bound(subproblem).counts))
        .sum();
    Ok(Solution {
        last: solver.model.last,
        moves: schedules.into_iter().map(|schedule| schedule.moves).collect(),
        is_proved: solver.is_proved.get(),
        lower_bound,
        dead_end: None,
    })
}
