//! Chooses the slots that all subproblems share: first the windows, then the slots with updates only.
//!
//! The latest slots do not always give the latest updates. With slots 1 and 3, two updates may both need slot 1; with
//! slots 1 and 2, only one may. So [`postpone_proxy_updates`] ends with a branch and bound: it allows updates in every slot,
//! and while they use too many, it forbids or keeps the first undecided one.

use super::best_first::{Objective, ScheduleQuery, SearchOutcome};
use super::bound_table::SlotSet;
use super::constraints::{self, SlotChoice, SlotConstraint};
use super::lower_bounds::RemainingCostLowerBounds;
use super::model::{NodeOrProxyUpgrade, PrimaryCost};
use super::relaxation::{self, SingleGroupRelaxation};
use super::solver::{SubproblemOptimum, SubproblemSolver};

/// Chooses the maintenance windows that all independent parts of the cluster share, and the further periods in which only
/// kube-proxies are updated.
pub(crate) struct MaintenanceWindowChooser<'a> {
    pub(crate) solver: &'a SubproblemSolver<'a>,
    /// The indexes of the parts of the cluster that each choice of maintenance windows is tested against: those that need
    /// some upgrade, and of equal parts only one.
    pub(crate) asked: Vec<usize>,
    pub(crate) subproblems: &'a [SubproblemOptimum],
    /// The constraints that are known before any choice of maintenance windows is tried. They come from parts of the
    /// cluster that must keep the schedule that was found.
    first: Vec<SlotConstraint>,
}

/// A set of maintenance windows, and what each independent part of the cluster costs with them.
struct WindowCosts {
    windows: SlotSet,
    counts: Vec<PrimaryCost>,
}

/// Whether kube-proxy updates may be made in any period between control plane upgrades, or only in the chosen ones.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum ProxyUpdateTiming {
    InAnySlot,
    InChosenSlots,
}

impl<'a> MaintenanceWindowChooser<'a> {
    pub(crate) fn new(solver: &'a SubproblemSolver<'a>, subproblems: &'a [SubproblemOptimum]) -> Self {
        let is_asked = |&subproblem: &usize| {
            subproblems[subproblem].has_moves
                && subproblems[subproblem].same_as == subproblem
                && !subproblems[subproblem].is_approximate
        };
        let mut first = Vec::new();
        // A subproblem whose cheapest schedule is unknown keeps the schedule that was found.
        for subproblem in (0..subproblems.len()).filter(|&subproblem| subproblems[subproblem].is_approximate)
        {
            let (rolls, updates) = solver.node_and_proxy_slots_of_best_schedule(subproblem);
            let slots = |slots: SlotSet| {
                (0..=solver.model.last)
                    .map(|slot| 1 << slot)
                    .filter(move |slot| slots & slot != 0)
            };
            first.extend(slots(rolls).map(|rolls| SlotConstraint { rolls, updates: 0 }));
            first.extend(slots(updates).map(|updates| SlotConstraint { rolls: 0, updates }));
        }
        Self {
            solver,
            asked: (0..subproblems.len()).filter(is_asked).collect(),
            subproblems,
            first,
        }
    }

    fn choice_with_window_in_every_slot(&self) -> SlotChoice {
        SlotChoice {
            windows: self.solver.all,
            update_only: 0,
        }
    }

    fn cost_limit_per_subproblem(&self, updates: ProxyUpdateTiming) -> Vec<PrimaryCost> {
        let counts = self.subproblems.iter().map(|subproblem| subproblem.counts);
        counts
            .map(|counts| match updates {
                ProxyUpdateTiming::InAnySlot => without_limit_on_proxy_updates(counts),
                ProxyUpdateTiming::InChosenSlots => counts,
            })
            .collect()
    }

    /// The fewest maintenance windows with which no part of the cluster needs more node upgrades, or leaves more undone,
    /// than with any number of windows.
    pub(crate) fn fewest_windows(&self) -> Option<SlotChoice> {
        self.fewest_slots_for_all_subproblems(
            &mut self.initial_node_upgrade_constraints(),
            None,
            ProxyUpdateTiming::InAnySlot,
            &self.cost_limit_per_subproblem(ProxyUpdateTiming::InAnySlot),
        )
    }

    /// Chooses the maintenance windows and the periods with kube-proxy updates only, and returns them with the resulting
    /// cost of each independent part of the cluster.
    pub(crate) fn choose_slots_and_subproblem_costs(&self) -> (SlotChoice, Vec<PrimaryCost>) {
        let targets = self.cost_limit_per_subproblem(ProxyUpdateTiming::InChosenSlots);
        let any = self.cost_limit_per_subproblem(ProxyUpdateTiming::InAnySlot);
        let mut of_rolls = self.initial_node_upgrade_constraints();
        let fewest =
            self.fewest_slots_for_all_subproblems(&mut of_rolls, None, ProxyUpdateTiming::InAnySlot, &any);
        let mut constraints = [&self.first[..], &of_rolls].concat();
        // Usually the updates allow as few windows as the rolls do.
        let both = self.fewest_slots_for_all_subproblems(
            &mut constraints,
            None,
            ProxyUpdateTiming::InChosenSlots,
            &targets,
        );
        match (fewest, both) {
            (Some(fewest), Some(both)) if fewest.windows.count_ones() < both.windows.count_ones() => {
                self.trade_proxy_updates_for_fewest_windows(fewest, &of_rolls, targets)
            }
            (Some(_), Some(both)) => (both, targets),
            (_, both) => {
                self.solver.is_proved.set(false);
                (
                    both.unwrap_or_else(|| self.choice_with_window_in_every_slot()),
                    targets,
                )
            }
        }
    }

    fn initial_node_upgrade_constraints(&self) -> Vec<SlotConstraint> {
        self.first
            .iter()
            .copied()
            .filter(|constraint| constraint.updates == 0)
            .collect()
    }

    /// Chooses the maintenance windows if having the fewest of them takes extra kube-proxy updates. Of all sets of as
    /// many windows as in `choice_with_fewest_windows`, it takes the one with the fewest updates, then the fewest periods
    /// with updates only, then the latest.
    fn trade_proxy_updates_for_fewest_windows(
        &self,
        choice_with_fewest_windows: SlotChoice,
        constraints: &[SlotConstraint],
        cost_limit_by_subproblem: Vec<PrimaryCost>,
    ) -> (SlotChoice, Vec<PrimaryCost>) {
        let slots = self.solver.model.last + 1;
        let (candidates, are_all) = constraints::list_window_sets_and_tell_if_complete(
            constraints,
            slots,
            choice_with_fewest_windows.windows.count_ones(),
            self.solver.model.budget.window_sets,
        );
        self.solver.is_proved.update(|is_proved| is_proved & are_all);
        let trades = candidates.into_iter().filter_map(|windows| {
            let counts = self.subproblem_costs_with_windows(windows, &cost_limit_by_subproblem)?;
            Some(WindowCosts { windows, counts })
        });
        let trades: Vec<WindowCosts> = trades.collect();
        let updates = |trade: &WindowCosts| trade.counts.iter().map(|counts| counts.updates).sum::<u32>();
        let fewest = trades.iter().map(updates).min();
        let ties = trades.into_iter().filter(|trade| Some(updates(trade)) == fewest);
        let chosen = ties.filter_map(|WindowCosts { windows, counts }| {
            let chosen = self.fewest_slots_for_all_subproblems(
                &mut self.first.clone(),
                Some(windows),
                ProxyUpdateTiming::InChosenSlots,
                &counts,
            )?;
            Some((chosen, counts))
        });
        let fewest = chosen.min_by_key(|(chosen, _)| chosen.update_only.count_ones());
        fewest.unwrap_or_else(|| {
            self.solver.is_proved.set(false);
            (self.choice_with_window_in_every_slot(), cost_limit_by_subproblem)
        })
    }

    /// The cost of each independent part of the cluster if nodes are upgraded only in these maintenance `windows`, and
    /// kube-proxies at any time; `None` if a part needs another window.
    fn subproblem_costs_with_windows(
        &self,
        windows: SlotSet,
        cost_limit_by_subproblem: &[PrimaryCost],
    ) -> Option<Vec<PrimaryCost>> {
        let mut counts = cost_limit_by_subproblem.to_vec();
        for &subproblem in &self.asked {
            let at_most = without_limit_on_proxy_updates(cost_limit_by_subproblem[subproblem]);
            let Some(found) =
                self.solver
                    .least_cost_unless_work_runs_out(subproblem, windows, self.solver.all, at_most)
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

    /// The fewest periods between control plane upgrades in which every part of the cluster can be upgraded within its
    /// cost limit; `None` if they are not found.
    fn fewest_slots_for_all_subproblems(
        &self,
        learned_constraints: &mut Vec<SlotConstraint>,
        fixed_windows: Option<SlotSet>,
        proxy_update_timing: ProxyUpdateTiming,
        cost_limits: &[PrimaryCost],
    ) -> Option<SlotChoice> {
        self.refine_slots_until_all_subproblems_fit(
            learned_constraints,
            proxy_update_timing,
            cost_limits,
            |constraints| self.fewest_slots_meeting(constraints, fixed_windows),
        )
    }

    pub(crate) fn fewest_slots_meeting(
        &self,
        constraints: &[SlotConstraint],
        fixed_windows: Option<SlotSet>,
    ) -> Option<SlotChoice> {
        let model = self.solver.model;
        constraints::fewest_slots_meeting_constraints(
            constraints,
            model.last + 1,
            fixed_windows,
            &model.budget.least,
        )
    }

    /// Lets `choose_slots` propose the periods for upgrades, and adds constraints that rule out each proposal that fails.
    /// Returns the first one in which every part of the cluster has a schedule within its cost limit.
    pub(crate) fn refine_slots_until_all_subproblems_fit(
        &self,
        learned_constraints: &mut Vec<SlotConstraint>,
        proxy_update_timing: ProxyUpdateTiming,
        cost_limits: &[PrimaryCost],
        choose_slots: impl Fn(&[SlotConstraint]) -> Option<SlotChoice>,
    ) -> Option<SlotChoice> {
        loop {
            let chosen = choose_slots(learned_constraints)?;
            let updates_in = match proxy_update_timing {
                ProxyUpdateTiming::InAnySlot => self.solver.all,
                ProxyUpdateTiming::InChosenSlots => chosen.slots_allowing_proxy_updates(),
            };
            let mut failing = None;
            for &subproblem in &self.asked {
                if !self.solver.has_schedule_unless_work_runs_out(
                    subproblem,
                    chosen.windows,
                    updates_in,
                    cost_limits[subproblem],
                )? {
                    // With a new requirement, the next choice may also satisfy the other subproblems.
                    failing = Some(subproblem);
                    break;
                }
            }
            let Some(subproblem) = failing else {
                return Some(chosen);
            };
            learned_constraints.extend(self.constraints_ruling_out_choice(
                subproblem,
                (chosen, updates_in),
                cost_limits[subproblem],
            ));
        }
    }

    /// Constraints that rule out the periods of the plan in `failed_choice`, in which this part of the cluster has no
    /// schedule within `cost_limit`.
    fn constraints_ruling_out_choice(
        &self,
        subproblem: usize,
        (failed_choice, proxy_update_slots): (SlotChoice, SlotSet),
        cost_limit: PrimaryCost,
    ) -> Vec<SlotConstraint> {
        let slots = self.solver.model.last + 1;
        // If a single group already has no schedule by itself, its requirement is stricter and found faster.
        let culprit = self
            .single_group_problems_with_cost_limits(subproblem, cost_limit)
            .take_while(|_| !self.solver.model.budget.least.is_spent())
            .find(|(relaxation, at_most)| {
                relaxation
                    .slot_ranges_of_required_upgrades(failed_choice.windows, proxy_update_slots, *at_most)
                    .is_none()
            });
        let Some((relaxation, at_most)) = culprit else {
            return vec![constraints::constraint_ruling_out(
                failed_choice,
                slots,
                |rolls_in, updates_in| {
                    self.solver
                        .has_schedule_unless_work_runs_out(subproblem, rolls_in, updates_in, cost_limit)
                        == Some(false)
                },
            )];
        };
        let spans = relaxation
            .slot_ranges_of_required_upgrades(self.solver.all, self.solver.all, at_most)
            .unwrap_or_default();
        let rolls = spans.rolls.into_iter().map(|span| SlotConstraint {
            rolls: relaxation::slots_between(span),
            updates: 0,
        });
        let updates = spans.updates.into_iter().map(|span| SlotConstraint {
            rolls: 0,
            updates: relaxation::slots_between(span),
        });
        let constraints: Vec<SlotConstraint> = rolls.chain(updates).collect();
        let is_met = |constraint: &SlotConstraint| {
            constraint.rolls & failed_choice.windows != 0 || constraint.updates & proxy_update_slots != 0
        };
        if constraints.iter().all(is_met) {
            return vec![constraints::constraint_ruling_out(
                failed_choice,
                slots,
                |rolls_in, updates_in| {
                    relaxation
                        .slot_ranges_of_required_upgrades(rolls_in, updates_in, at_most)
                        .is_none()
                },
            )];
        }
        constraints
    }

    /// One simplified problem for each node group and each of its DaemonSets in this part of the cluster. Each comes with
    /// the most that it may cost: what is left of `cost_limit` if everything else has its least cost.
    fn single_group_problems_with_cost_limits(
        &self,
        subproblem: usize,
        cost_limit: PrimaryCost,
    ) -> impl Iterator<Item = (SingleGroupRelaxation<'a>, PrimaryCost)> {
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
            let at_most = PrimaryCost {
                before_windows: cost_limit.before_windows.saturating_sub(others),
                updates: match cost_limit.updates {
                    u32::MAX => u32::MAX,
                    // With more rolls than their least, the other DaemonSets may need fewer updates.
                    updates if cost_limit.before_windows > lowest.counts.before_windows => updates,
                    updates => updates.saturating_sub(lowest.counts.updates - own),
                },
            };
            let bound = &solver.cost_lower_bounds().bounds_of_node_group(subproblem, group)[position];
            (
                SingleGroupRelaxation::new(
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

const fn without_limit_on_proxy_updates(cost_limit: PrimaryCost) -> PrimaryCost {
    PrimaryCost {
        updates: u32::MAX,
        ..cost_limit
    }
}

/// The number of kube-proxy updates in each period between control plane upgrades. Of two such lists, the one that
/// compares lower has the later updates.
type UpdatesPerSlot = Vec<usize>;

/// The search used up its work allowance before it had an answer.
struct WorkLimitReached;

/// Improves `chosen` so that kube-proxies are updated as late as possible, with the same maintenance windows and no more
/// periods with updates only.
pub(crate) fn postpone_proxy_updates(
    chooser: &MaintenanceWindowChooser<'_>,
    chosen: SlotChoice,
    cost_limits: &[PrimaryCost],
) -> SlotChoice {
    let solver = chooser.solver;
    if chosen.update_only == 0 || !solver.is_proved.get() {
        return chosen;
    }
    let mut copies = vec![0; chooser.subproblems.len()];
    for subproblem in chooser.subproblems {
        copies[subproblem.same_as] += 1;
    }
    let mut search = ProxyUpdateSlotSearch {
        chooser,
        targets: cost_limits,
        copies,
        bounds: RemainingCostLowerBounds::new(solver.model, chosen.windows, solver.all),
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

struct ProxyUpdateSlotSearch<'a> {
    chooser: &'a MaintenanceWindowChooser<'a>,
    targets: &'a [PrimaryCost],
    /// For each independent part of the cluster, how many parts use its schedule, itself included.
    copies: Vec<usize>,
    bounds: RemainingCostLowerBounds,
    constraints: Vec<SlotConstraint>,
    /// The best choice of periods for node upgrades and kube-proxy updates so far. `best` has the number of updates that
    /// it makes in each period.
    chosen: SlotChoice,
    best: Option<UpdatesPerSlot>,
}

impl ProxyUpdateSlotSearch<'_> {
    /// Searches the sets of periods for kube-proxy updates that lie within `allowed_slots` and contain `required_slots`,
    /// and keeps the best in `chosen`.
    fn explore_update_slot_choices(
        &mut self,
        allowed_slots: SlotSet,
        mut required_slots: SlotSet,
    ) -> Result<(), WorkLimitReached> {
        let Some(lateness) = self.updates_per_slot_in_latest_schedule(allowed_slots)? else {
            return Ok(());
        };
        let slots = (0..).zip(&lateness).filter(|(_, updates)| **updates > 0);
        let used = slots.fold(0, |all: SlotSet, (slot, _)| all | 1 << slot) & allowed_slots;
        let most = self.chosen.update_only.count_ones();
        while self.best.as_ref().is_none_or(|best| lateness < *best) {
            if used.count_ones() <= most {
                self.chosen.update_only = used;
                self.best = Some(lateness);
                break;
            }
            if self.min_count_of_update_only_slots(allowed_slots, required_slots)? > most {
                break;
            }
            let first = 1 << (used & !required_slots).trailing_zeros();
            self.explore_update_slot_choices(allowed_slots & !first, required_slots)?;
            required_slots |= first;
        }
        Ok(())
    }

    /// The number of kube-proxy updates in each period if all are made as late as possible, in the maintenance windows or
    /// in `allowed_slots`; `None` if some part of the cluster has no schedule then.
    fn updates_per_slot_in_latest_schedule(
        &self,
        allowed_slots: SlotSet,
    ) -> Result<Option<UpdatesPerSlot>, WorkLimitReached> {
        let solver = self.chooser.solver;
        let mut lateness = vec![0; solver.model.last + 1];
        let asked = self.chooser.asked.iter().copied();
        for subproblem in asked.filter(|&subproblem| self.targets[subproblem].updates > 0) {
            let query = ScheduleQuery {
                rolls_in: self.chosen.windows,
                updates_in: self.chosen.windows | allowed_slots,
                at_most: Some(self.targets[subproblem]),
                objective: Objective::TieBreaks,
            };
            let schedule = match solver.search_for_schedule(&self.bounds, subproblem, &query) {
                SearchOutcome::Found(schedule) => schedule,
                SearchOutcome::Infeasible => return Ok(None),
                SearchOutcome::Stopped => return Err(WorkLimitReached),
            };
            for (all, moves) in lateness.iter_mut().zip(&schedule.moves) {
                let updates = moves
                    .iter()
                    .filter(|moved| matches!(moved, NodeOrProxyUpgrade::Update { .. }));
                *all += updates.count() * self.copies[subproblem];
            }
            solver.store_schedule_and_tell_if_nonempty(subproblem, schedule);
        }
        Ok(Some(lateness))
    }

    /// How many periods with kube-proxy updates only are needed at least, if they must lie within `allowed_slots` and
    /// contain `required_slots`.
    fn min_count_of_update_only_slots(
        &mut self,
        allowed_slots: SlotSet,
        required_slots: SlotSet,
    ) -> Result<u32, WorkLimitReached> {
        let (chooser, windows) = (self.chooser, self.chosen.windows);
        let pick = |constraints: &[SlotConstraint]| {
            let open = constraints
                .iter()
                .filter(|constraint| constraint.updates & required_slots == 0);
            let narrowed = open.map(|&constraint| SlotConstraint {
                updates: constraint.updates & (allowed_slots | windows),
                ..constraint
            });
            let update_only = chooser
                .fewest_slots_meeting(&narrowed.collect::<Vec<_>>(), Some(windows))?
                .update_only
                | required_slots;
            Some(SlotChoice { windows, update_only })
        };
        let met = chooser.refine_slots_until_all_subproblems_fit(
            &mut self.constraints,
            ProxyUpdateTiming::InChosenSlots,
            self.targets,
            pick,
        );
        Ok(met.ok_or(WorkLimitReached)?.update_only.count_ones())
    }
}
