//! Finds and stores the schedules of each subproblem by itself: its least cost, and whether it has a schedule within
//! given slots.

use std::cell::{Cell, RefCell};
use std::collections::HashMap;

use super::best_first::{Objective, ScheduleQuery, ScheduleSearch, SearchOutcome};
use super::bound::CostLowerBound;
use super::bound_table::SlotSet;
use super::budget::{STEPS_PER_SEARCH, WorkAllowance};
use super::constraints::SlotChoice;
use super::lower_bounds::RemainingCostLowerBounds;
use super::model::{Cost, NEVER, NodeOrProxyUpgrade, PrimaryCost, Schedule, UpgradeModel};
use crate::plan::problem::groups::{DaemonSet, DaemonSetShape, NodeProfile, PlannedVersion, Subproblem};

/// A part of the cluster for which no valid schedule was found past the next control plane upgrade.
#[derive(Clone, Copy)]
pub(crate) struct BlockingSubproblem {
    /// The independent part of the cluster that blocks the plan, as an index in `PlanningProblem::subproblems`.
    pub(crate) subproblem: usize,
    /// Whether it is certain that no valid schedule exists. False if the search only ran out of its work allowance.
    pub(crate) is_certain: bool,
}

/// Finds and stores the upgrade schedules of each independent part of the cluster, up to the last control plane upgrade
/// of `model`.
pub(crate) struct SubproblemSolver<'a> {
    pub(crate) model: &'a UpgradeModel<'a>,
    /// The lower cost bounds if nodes and kube-proxies may be upgraded in any period of the plan.
    bounds: RemainingCostLowerBounds,
    pub(crate) all: SlotSet,
    pub(crate) is_proved: Cell<bool>,
    /// The schedules that were found so far, for each independent part of the cluster.
    found: RefCell<Vec<Vec<StoredSchedule>>>,
}

/// A schedule that a search has found, with the periods of the plan in which it upgrades nodes and updates kube-proxies.
struct StoredSchedule {
    rolls_in: SlotSet,
    updates_in: SlotSet,
    schedule: Schedule,
}

impl StoredSchedule {
    /// Whether the schedule costs no more than `cost_limit`, upgrades nodes only in the periods `node_upgrade_slots`, and
    /// updates kube-proxies only in `proxy_update_slots`.
    fn fits_slots_and_cost(
        &self,
        node_upgrade_slots: SlotSet,
        proxy_update_slots: SlotSet,
        cost_limit: PrimaryCost,
    ) -> bool {
        self.rolls_in & !node_upgrade_slots == 0
            && self.updates_in & !proxy_update_slots == 0
            && self.schedule.counts <= cost_limit
    }
}

/// The least cost that was found for one independent part of the cluster, before it has to share maintenance windows with
/// the others.
#[derive(Clone, Copy)]
pub(crate) struct SubproblemOptimum {
    pub(crate) counts: PrimaryCost,
    /// The index of the first part of the cluster that differs from this one only in its number of nodes. Both have the
    /// same schedule.
    pub(crate) same_as: usize,
    /// Whether a cheaper schedule may exist, because the search ran out of its work allowance.
    pub(crate) is_approximate: bool,
    /// Whether the schedule upgrades any node or updates any kube-proxy.
    pub(crate) has_moves: bool,
}

/// Lower cost bounds for one independent part of the cluster: for each node group, for the updates of each DaemonSet, and
/// for all together.
pub(crate) struct SubproblemLowerBound {
    pub(crate) groups: Vec<Cost>,
    pub(crate) daemon_sets: Vec<u32>,
    pub(crate) counts: PrimaryCost,
    pub(crate) after_updates: Cost,
}

impl<'a> SubproblemSolver<'a> {
    pub(crate) fn new(model: &'a UpgradeModel<'a>) -> Self {
        let all: SlotSet = (1 << (model.last + 1)) - 1;
        let mut found = Vec::new();
        found.resize_with(model.problem.subproblems.len(), Vec::new);
        Self {
            bounds: RemainingCostLowerBounds::new(model, all, all),
            model,
            all,
            is_proved: Cell::new(true),
            found: RefCell::new(found),
        }
    }

    pub(crate) fn subproblem(&self, subproblem: usize) -> &'a Subproblem {
        &self.model.problem.subproblems[subproblem]
    }

    /// The number of node upgrades that are counted in `cost`, the cost of a schedule.
    pub(crate) fn node_upgrade_count(&self, cost: PrimaryCost) -> usize {
        self.model.scale.node_upgrade_count(cost.before_windows)
    }

    /// The least cost of each independent part of the cluster, if it may be upgraded in any period of the plan; or the
    /// first part for which no schedule is found.
    pub(crate) fn cheapest_of_each_subproblem(&self) -> Result<Vec<SubproblemOptimum>, BlockingSubproblem> {
        // Half of the work is kept for a shorter plan.
        let any = &self.model.budget.any;
        any.run_with_at_most(any.steps_left() / 2, |any| {
            self.solve_each_subproblem_within_allowance(any)
        })
    }

    fn solve_each_subproblem_within_allowance(
        &self,
        allowance_for_non_optimal_search: &WorkAllowance,
    ) -> Result<Vec<SubproblemOptimum>, BlockingSubproblem> {
        let mut updates = 0;
        let mut known: HashMap<_, usize> = HashMap::new();
        let mut subproblems: Vec<SubproblemOptimum> = Vec::new();
        for index in 0..self.model.problem.subproblems.len() {
            let same_as = *known
                .entry(shape_without_node_counts(self.subproblem(index)))
                .or_insert(index);
            let lowest = self.lower_bound(index).counts;
            // Only a schedule in which no group gives way to another stays the best with other numbers of nodes.
            let is_shared = same_as != index
                && self.bounds.has_all_cost_tables(index)
                && !subproblems[same_as].is_approximate
                && subproblems[same_as].counts == self.lower_bound(same_as).counts;
            subproblems.push(if is_shared {
                SubproblemOptimum {
                    counts: lowest,
                    ..subproblems[same_as]
                }
            } else {
                self.solve_subproblem(index, lowest, allowance_for_non_optimal_search)?
            });
            updates += subproblems[index].counts.updates;
            if updates > self.model.budget.updates && self.model.last > 0 {
                return Err(BlockingSubproblem {
                    subproblem: index,
                    is_certain: false,
                });
            }
        }
        Ok(subproblems)
    }

    fn solve_subproblem(
        &self,
        subproblem: usize,
        cost_lower_bound: PrimaryCost,
        allowance_for_non_optimal_search: &WorkAllowance,
    ) -> Result<SubproblemOptimum, BlockingSubproblem> {
        let query = |at_most: Option<PrimaryCost>, objective: Objective| ScheduleQuery {
            rolls_in: self.all,
            updates_in: self.all,
            at_most,
            objective,
        };
        let search = |query: &ScheduleQuery| self.search_for_schedule(&self.bounds, subproblem, query);
        // Usually a subproblem costs no more than its groups by themselves.
        let mut outcome = search(&query(Some(cost_lower_bound), Objective::Counts));
        if matches!(outcome, SearchOutcome::Infeasible) {
            outcome = search(&query(None, Objective::Counts));
        }
        let is_approximate = matches!(outcome, SearchOutcome::Stopped);
        if is_approximate {
            self.is_proved.set(false);
            outcome = self.search_within_allowance(
                allowance_for_non_optimal_search,
                &self.bounds,
                subproblem,
                &query(None, Objective::Any),
            );
        }
        // Before the first hop there is no shorter plan to fall back to, so the subproblem stays as it is.
        if matches!(outcome, SearchOutcome::Stopped) && self.model.last == 0 {
            let (model, bounds, work) = (self.model, &self.bounds, &WorkAllowance::new(u64::MAX));
            outcome = ScheduleSearch {
                model,
                bounds,
                subproblem,
                work,
            }
            .find_cheapest_schedule(&ScheduleQuery {
                rolls_in: 0,
                updates_in: 0,
                ..query(None, Objective::Any)
            });
        }
        let stuck = |is_certain: bool| {
            Err(BlockingSubproblem {
                subproblem,
                is_certain,
            })
        };
        match outcome {
            SearchOutcome::Found(schedule) => Ok(SubproblemOptimum {
                counts: schedule.counts,
                same_as: subproblem,
                is_approximate,
                has_moves: self.store_schedule_and_tell_if_nonempty(subproblem, schedule),
            }),
            SearchOutcome::Infeasible => stuck(true),
            SearchOutcome::Stopped => stuck(false),
        }
    }

    pub(crate) fn search_for_schedule(
        &self,
        bounds: &RemainingCostLowerBounds,
        subproblem: usize,
        query: &ScheduleQuery,
    ) -> SearchOutcome {
        self.search_within_allowance(&self.model.budget.least, bounds, subproblem, query)
    }

    fn search_within_allowance(
        &self,
        work: &WorkAllowance,
        bounds: &RemainingCostLowerBounds,
        subproblem: usize,
        query: &ScheduleQuery,
    ) -> SearchOutcome {
        let model = self.model;
        work.run_with_at_most(STEPS_PER_SEARCH, |work| {
            ScheduleSearch {
                model,
                bounds,
                subproblem,
                work,
            }
            .find_cheapest_schedule(query)
        })
    }

    /// Stores a schedule for a part of the cluster, and returns whether it upgrades any node or updates any kube-proxy.
    pub(crate) fn store_schedule_and_tell_if_nonempty(&self, subproblem: usize, schedule: Schedule) -> bool {
        let (rolls_in, updates_in) = node_upgrade_and_proxy_update_slots(&schedule);
        self.found.borrow_mut()[subproblem].push(StoredSchedule {
            rolls_in,
            updates_in,
            schedule,
        });
        rolls_in | updates_in != 0
    }

    /// The periods of the plan in which the cheapest schedule of this part of the cluster upgrades nodes, and those in
    /// which it updates kube-proxies.
    pub(crate) fn node_and_proxy_slots_of_best_schedule(&self, subproblem: usize) -> (SlotSet, SlotSet) {
        let found = self.found.borrow();
        found[subproblem]
            .first()
            .map_or((0, 0), |found| (found.rolls_in, found.updates_in))
    }

    /// The cost of the cheapest schedule for this part of the cluster that upgrades nodes only in the periods
    /// `node_upgrade_slots`, updates kube-proxies only in `proxy_update_slots`, and costs no more than `cost_limit`;
    /// `None` if the work allowance ran out.
    pub(crate) fn least_cost_unless_work_runs_out(
        &self,
        subproblem: usize,
        node_upgrade_slots: SlotSet,
        proxy_update_slots: SlotSet,
        cost_limit: PrimaryCost,
    ) -> Option<Result<PrimaryCost, Infeasible>> {
        let query = ScheduleQuery {
            rolls_in: node_upgrade_slots,
            updates_in: proxy_update_slots,
            at_most: Some(cost_limit),
            objective: Objective::Counts,
        };
        match self.search_for_schedule(&self.bounds, subproblem, &query) {
            SearchOutcome::Found(schedule) => {
                let counts = schedule.counts;
                self.store_schedule_and_tell_if_nonempty(subproblem, schedule);
                Some(Ok(counts))
            }
            SearchOutcome::Infeasible => Some(Err(Infeasible)),
            SearchOutcome::Stopped => None,
        }
    }

    /// Whether this part of the cluster has a schedule that upgrades nodes only in the periods `node_upgrade_slots`,
    /// updates kube-proxies only in `proxy_update_slots`, and costs no more than `cost_limit`; `None` if the work
    /// allowance ran out.
    pub(crate) fn has_schedule_unless_work_runs_out(
        &self,
        subproblem: usize,
        node_upgrade_slots: SlotSet,
        proxy_update_slots: SlotSet,
        cost_limit: PrimaryCost,
    ) -> Option<bool> {
        let answers = |found: &StoredSchedule| {
            found.fits_slots_and_cost(node_upgrade_slots, proxy_update_slots, cost_limit)
        };
        if self.found.borrow()[subproblem].iter().any(answers) {
            return Some(true);
        }
        let found = self.least_cost_unless_work_runs_out(
            subproblem,
            node_upgrade_slots,
            proxy_update_slots,
            cost_limit,
        )?;
        Some(found.is_ok())
    }

    pub(crate) const fn cost_lower_bounds(&self) -> &RemainingCostLowerBounds {
        &self.bounds
    }

    /// Lower cost bounds for this part of the cluster, and for each of its node groups, from today's versions on.
    pub(crate) fn lower_bound(&self, subproblem: usize) -> SubproblemLowerBound {
        self.lower_bound_from_tables(&self.bounds, subproblem)
    }

    pub(crate) fn lower_bound_from_tables(
        &self,
        bounds: &RemainingCostLowerBounds,
        subproblem: usize,
    ) -> SubproblemLowerBound {
        let of = self.subproblem(subproblem);
        let scale = self.model.scale;
        let start: Vec<PlannedVersion> = of
            .daemon_sets
            .iter()
            .map(DaemonSet::common_pod_minor_today)
            .collect();
        let mut daemon_sets = vec![0; of.daemon_sets.len()];
        let mut groups = Vec::with_capacity(of.groups.len());
        let mut sum: Cost = 0;
        for (index, group) in of.groups.iter().enumerate() {
            let of_daemon_sets = bounds
                .bounds_of_node_group(subproblem, index)
                .iter()
                .enumerate()
                .map(|(position, bound)| {
                    let daemon_set = group
                        .daemon_sets
                        .get(position)
                        .and_then(|&daemon_set| start[daemon_set]);
                    bound.least_remaining_cost(0, daemon_set, group.version_today())
                });
            let of_daemon_sets: Vec<CostLowerBound> = of_daemon_sets.collect();
            let least = of_daemon_sets
                .iter()
                .map(|bound| bound.cost())
                .max()
                .unwrap_or_default();
            let least = if least == NEVER { 0 } else { least };
            let before_windows = scale.violation_and_node_upgrade_cost(least);
            groups.push(before_windows);
            sum += least;
            for (&daemon_set, bound) in group.daemon_sets.iter().zip(of_daemon_sets) {
                daemon_sets[daemon_set] = bound
                    .cost_without_tie_breaks()
                    .fewest_proxy_updates_at_cost(before_windows)
                    .max(daemon_sets[daemon_set]);
            }
        }
        SubproblemLowerBound {
            counts: PrimaryCost {
                before_windows: scale.violation_and_node_upgrade_cost(sum),
                updates: daemon_sets.iter().sum(),
            },
            after_updates: scale.tie_break_cost(sum),
            groups,
            daemon_sets,
        }
    }

    /// The best schedule, including tie-breaks, for this part of the cluster that uses only the periods of the plan in
    /// `allowed_slots`; `None` if the search finds none within its work allowance.
    pub(crate) fn best_schedule(
        &self,
        bounds: &RemainingCostLowerBounds,
        subproblem: usize,
        allowed_slots: SlotChoice,
        cost_limit: PrimaryCost,
    ) -> Option<Schedule> {
        let query = ScheduleQuery {
            rolls_in: allowed_slots.windows,
            updates_in: allowed_slots.slots_allowing_proxy_updates(),
            at_most: Some(cost_limit),
            objective: Objective::TieBreaks,
        };
        match self.search_for_schedule(bounds, subproblem, &query) {
            SearchOutcome::Found(schedule) => Some(schedule),
            SearchOutcome::Infeasible | SearchOutcome::Stopped => {
                self.is_proved.set(false);
                None
            }
        }
    }

    /// A schedule from an earlier search for this part of the cluster that uses only the periods of the plan in
    /// `allowed_slots`. There is one, because the periods were chosen so that every part has a schedule.
    pub(crate) fn previously_found_schedule(
        &self,
        subproblem: usize,
        allowed_slots: SlotChoice,
        cost_limit: PrimaryCost,
    ) -> Schedule {
        let found = self.found.borrow();
        let answers = |found: &&StoredSchedule| {
            found.fits_slots_and_cost(
                allowed_slots.windows,
                allowed_slots.slots_allowing_proxy_updates(),
                cost_limit,
            )
        };
        let schedule = found[subproblem]
            .iter()
            .find(answers)
            .map(|found| found.schedule.clone());
        schedule.unwrap_or_else(|| Schedule {
            counts: cost_limit,
            after_updates: 0,
            moves: vec![Vec::new(); self.model.last + 1],
        })
    }
}

/// The answer of a search that found that no upgrade schedule exists within the given periods and cost limit.
pub(crate) struct Infeasible;

/// The periods of the plan in which `schedule` upgrades nodes, and those in which it updates kube-proxy DaemonSets.
fn node_upgrade_and_proxy_update_slots(schedule: &Schedule) -> (SlotSet, SlotSet) {
    let in_slots = |is_such: fn(&NodeOrProxyUpgrade) -> bool| {
        let slots = (0..)
            .zip(&schedule.moves)
            .filter(|(_, moves)| moves.iter().any(is_such));
        slots.fold(0, |all: SlotSet, (slot, _)| all | 1 << slot)
    };
    (
        in_slots(|moved| matches!(moved, NodeOrProxyUpgrade::Roll { .. })),
        in_slots(|moved| matches!(moved, NodeOrProxyUpgrade::Update { .. })),
    )
}

/// The versions and properties of an independent part of the cluster, without its numbers of nodes. Parts that are equal
/// in this can share a schedule.
#[derive(PartialEq, Eq, Hash)]
struct SubproblemShape<'a> {
    daemon_sets: Vec<DaemonSetShape>,
    /// For each node group, the versions and properties of its different kinds of node.
    groups: Vec<Vec<&'a NodeProfile>>,
}

/// Everything about a part of the cluster that matters for planning, except its numbers of nodes.
fn shape_without_node_counts(subproblem: &Subproblem) -> SubproblemShape<'_> {
    let daemon_sets = subproblem.daemon_sets.iter().map(DaemonSet::planning_properties);
    let groups = subproblem
        .groups
        .iter()
        .map(|group| group.classes.iter().map(|class| &class.profile).collect());
    SubproblemShape {
        daemon_sets: daemon_sets.collect(),
        groups: groups.collect(),
    }
}
