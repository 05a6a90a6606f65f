//! A best-first search (A*) for the cheapest schedule of one subproblem.
//!
//! It searches over the DaemonSets alone. Once their versions in each slot are fixed, the node groups no longer affect
//! each other, so a state carries for each group the least cost of every version that it can have reached. A move
//! updates one DaemonSet or makes the hop. The estimate of the remaining cost is the sum of the groups' lower bounds.
//! It is exact unless two groups need different versions of one DaemonSet, so the search usually goes straight to the
//! end.
//!
//! Of two states in the same slot with the same DaemonSet versions, one that is nowhere cheaper is dropped.

use std::collections::{BinaryHeap, HashMap};
use std::rc::Rc;

use super::bound_table::SlotSet;
use super::budget::WorkAllowance;
use super::lower_bounds::RemainingCostLowerBounds;
use super::model::{Cost, NEVER, PrimaryCost, Schedule, UpgradeModel};
use super::partial::{
    MAX_SLOTS, PartialSchedule, ScheduleEvent, ScheduleRank, SearchQueueEntry, is_at_least_as_good,
    upgrades_per_slot_leading_to,
};
use super::reachable::{ReachableVersionSearch, ReachableVersions, ReachedVersion};
use crate::inventory::version::Minor;
use crate::plan::problem::groups::{NodeGroup, PlannedVersion, Subproblem};

/// The result of a search for the cheapest order of node upgrades and kube-proxy updates.
pub(crate) enum SearchOutcome {
    Found(Schedule),
    /// There is no schedule, or none that is cheap enough.
    Infeasible,
    /// The search used up its work allowance before it had an answer.
    Stopped,
}

/// The limits that an upgrade schedule must keep, and how the search chooses among the schedules that do.
#[derive(Clone, Copy)]
pub(crate) struct ScheduleQuery {
    /// The periods between control plane upgrades in which nodes may be upgraded.
    pub(crate) rolls_in: SlotSet,
    /// The periods between control plane upgrades in which kube-proxy DaemonSets may be updated.
    pub(crate) updates_in: SlotSet,
    /// The most that a schedule may cost; `None` for no limit.
    pub(crate) at_most: Option<PrimaryCost>,
    pub(crate) objective: Objective,
}

/// How a search decides which of two upgrade schedules is better.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Objective {
    Counts,
    /// Compares the numbers of violations, node upgrades and kube-proxy updates. Where those are equal, it prefers late
    /// updates, late node upgrades and high minors.
    TieBreaks,
    /// Accepts the first schedule that is found, which may not be the cheapest.
    Any,
}

pub(crate) struct ScheduleSearch<'a> {
    pub(crate) model: &'a UpgradeModel<'a>,
    pub(crate) bounds: &'a RemainingCostLowerBounds,
    /// The independent part of the cluster that is searched, as an index in `PlanningProblem::subproblems`.
    pub(crate) subproblem: usize,
    /// How much computing work this search may still do.
    pub(crate) work: &'a WorkAllowance,
}

/// The work that is charged for storing the reachable versions of a node group. Checking one state against the skew rules
/// is charged as 1.
const WORK_TO_STORE_GROUP: usize = 16;

impl ScheduleSearch<'_> {
    /// Searches for the cheapest schedule that meets `query`.
    pub(crate) fn find_cheapest_schedule(&self, query: &ScheduleQuery) -> SearchOutcome {
        let mut run = BestFirstScheduleSearch {
            search: self,
            subproblem: &self.model.problem.subproblems[self.subproblem],
            query,
            partials: Vec::new(),
            open: BinaryHeap::new(),
            known: HashMap::new(),
        };
        if !self.work.is_spent() {
            run.push_initial_state();
        }
        loop {
            if self.work.is_spent() {
                return SearchOutcome::Stopped;
            }
            let Some(entry) = run.open.pop() else {
                return SearchOutcome::Infeasible;
            };
            let partial = entry.partial;
            if run.partials[partial].slot > self.model.last {
                return SearchOutcome::Found(Schedule {
                    counts: entry.rank.counts,
                    after_updates: entry.rank.after_updates,
                    moves: upgrades_per_slot_leading_to(&run.partials, partial, self.model.last),
                });
            }
            if !run.partials[partial].is_beaten {
                run.queue_successors(entry);
            }
        }
    }
}

struct BestFirstScheduleSearch<'a> {
    search: &'a ScheduleSearch<'a>,
    subproblem: &'a Subproblem,
    query: &'a ScheduleQuery,
    partials: Vec<PartialSchedule>,
    open: BinaryHeap<SearchQueueEntry>,
    known: HashMap<(usize, Rc<[PlannedVersion]>), Vec<usize>>,
}

impl BestFirstScheduleSearch<'_> {
    fn push_initial_state(&mut self) {
        let daemon_sets: Rc<[PlannedVersion]> = self
            .subproblem
            .daemon_sets
            .iter()
            .map(crate::plan::problem::groups::DaemonSet::common_pod_minor_today)
            .collect();
        let mut schedules = Vec::new();
        for position in 0..self.subproblem.groups.len() {
            let version = self.node_group_at(position).version_today();
            let first = ReachedVersion {
                version,
                cost: 0,
                from: version,
                is_roll: false,
            };
            let Some(found) =
                self.reachable_versions(position, 0, &daemon_sets, std::iter::once(first), NEVER)
            else {
                return;
            };
            schedules.push(Rc::new(found));
        }
        self.queue_unless_dominated(PartialSchedule {
            slot: 0,
            daemon_sets,
            schedules,
            updates: 0,
            late: [0; MAX_SLOTS],
            daemon_set_cost: 0,
            daemon_set_low: 0,
            parent: 0,
            event: ScheduleEvent::Start,
            rank: ScheduleRank::zero_cost(),
            is_beaten: false,
        });
    }

    fn node_group_at(&self, position: usize) -> &NodeGroup {
        &self.subproblem.groups[position]
    }

    /// The versions that a node group can have in the period `slot` between control plane upgrades: those in
    /// `starting_versions`, and those that node upgrades lead to from there. Versions through which the group's schedule
    /// would cost more than `cost_limit` are dropped; `None` if none is left.
    fn reachable_versions(
        &self,
        group_index: usize,
        slot: usize,
        daemon_set_versions: &[PlannedVersion],
        starting_versions: impl Iterator<Item = ReachedVersion>,
        cost_limit: Cost,
    ) -> Option<ReachableVersions> {
        let search = self.search;
        search
            .work
            .spend(self.node_group_at(group_index).work_units_per_skew_check());
        let schedules = ReachableVersionSearch {
            model: search.model,
            group: self.node_group_at(group_index),
            bounds: search.bounds.bounds_of_node_group(search.subproblem, group_index),
            slot,
            daemon_sets: daemon_set_versions,
            at_most: cost_limit,
            may_roll: self.query.rolls_in >> slot & 1 == 1,
            compares_tie_breaks: self.query.objective == Objective::TieBreaks,
            found: ReachableVersions::empty(),
            counts: Vec::new(),
        };
        schedules.find_reachable_versions(starting_versions)
    }

    /// Queues the ways to continue a partial schedule: the next control plane upgrade, then the updates of each
    /// DaemonSet. As soon as one of them is as promising as the partial schedule itself, the others are left for later,
    /// and usually never tried.
    fn queue_successors(&mut self, mut entry: SearchQueueEntry) {
        let index = entry.partial;
        let (slot, daemon_sets) = (
            self.partials[index].slot,
            Rc::clone(&self.partials[index].daemon_sets),
        );
        let may_update = self.query.updates_in >> slot & 1 == 1;
        let last = if may_update { daemon_sets.len() } else { 0 };
        while entry.tried <= last && !self.search.work.is_spent() {
            if self.query.objective != Objective::TieBreaks && self.open.peek() > Some(&entry) {
                return self.open.push(entry);
            }
            match entry.tried.checked_sub(1) {
                None => self.queue_control_plane_upgrade(index),
                Some(daemon_set) => {
                    for to in self.search.model.possible_update_minors(
                        &self.subproblem.daemon_sets[daemon_set],
                        daemon_sets[daemon_set],
                        slot,
                    ) {
                        self.queue_daemon_set_update(index, daemon_set, to);
                    }
                }
            }
            entry.tried += 1;
        }
    }

    /// By how much the cost of one node group may exceed its lower bound, before this partial schedule exceeds the cost
    /// limit of the query.
    fn cost_headroom_under_query_limit(&self, partial_schedule_index: usize) -> Cost {
        let partial = &self.partials[partial_schedule_index];
        self.query.at_most.map_or(NEVER, |most| {
            most.before_windows
                .saturating_sub(partial.rank.counts.before_windows)
        })
    }

    fn cost_limit_for_node_group(&self, reachable: &ReachableVersions, allowed_extra_cost: Cost) -> Cost {
        self.search
            .model
            .scale
            .violation_and_node_upgrade_cost(reachable.least)
            .saturating_add(allowed_extra_cost)
    }

    fn queue_daemon_set_update(&mut self, partial_schedule_index: usize, daemon_set_index: usize, to: Minor) {
        let partial = &self.partials[partial_schedule_index];
        let (model, slot) = (self.search.model, partial.slot);
        let slack = self.cost_headroom_under_query_limit(partial_schedule_index);
        self.search
            .work
            .spend((partial.schedules.len() + partial.daemon_sets.len()) / 8);
        let mut daemon_sets = partial.daemon_sets.to_vec();
        daemon_sets[daemon_set_index] = Some(to);
        let daemon_sets: Rc<[PlannedVersion]> = daemon_sets.into();
        let mut schedules = Vec::with_capacity(partial.schedules.len());
        for (position, old) in partial.schedules.iter().enumerate() {
            let group = self.node_group_at(position);
            if !group.daemon_sets.contains(&daemon_set_index) {
                schedules.push(Rc::clone(old));
                continue;
            }
            let may_stay = |schedule: &&ReachedVersion| {
                model.change_breaks_no_new_rule(
                    group,
                    slot,
                    (schedule.version, &partial.daemon_sets),
                    (schedule.version, &daemon_sets),
                )
            };
            let stay = old
                .reached
                .iter()
                .filter(may_stay)
                .map(|schedule| ReachedVersion {
                    from: schedule.version,
                    is_roll: false,
                    ..*schedule
                });
            let at_most = self.cost_limit_for_node_group(old, slack);
            let Some(found) = self.reachable_versions(position, slot, &daemon_sets, stay, at_most) else {
                return;
            };
            schedules.push(Rc::new(found));
        }
        let compares_tie_breaks = self.query.objective == Objective::TieBreaks;
        let mut late = partial.late;
        late[slot] = late[slot].saturating_add(u8::from(compares_tie_breaks));
        let low = if compares_tie_breaks {
            to.distance(model.oldest_apiserver(slot))
        } else {
            0
        };
        let partial = PartialSchedule {
            slot,
            daemon_sets,
            schedules,
            updates: partial.updates + 1,
            late,
            daemon_set_cost: partial.daemon_set_cost,
            daemon_set_low: partial.daemon_set_low + u32::from(low),
            parent: partial_schedule_index,
            event: ScheduleEvent::Update {
                daemon_set: daemon_set_index,
                to,
            },
            rank: ScheduleRank::zero_cost(),
            is_beaten: false,
        };
        self.queue_unless_dominated(partial);
    }

    /// Queues the partial schedule that follows this one by the next control plane upgrade, if that breaks no rule. If no
    /// such upgrade is left, it queues the finished schedule.
    fn queue_control_plane_upgrade(&mut self, partial_schedule_index: usize) {
        let partial = &self.partials[partial_schedule_index];
        let (model, slot) = (self.search.model, partial.slot);
        let slack = self.cost_headroom_under_query_limit(partial_schedule_index);
        let hop = model.control_plane_upgrade_after(slot);
        let daemon_sets: Rc<[PlannedVersion]> = match hop {
            Some(hop) => {
                let daemon_sets = self.subproblem.daemon_sets.iter().zip(partial.daemon_sets.iter());
                daemon_sets
                    .map(|(daemon_set, version)| {
                        UpgradeModel::proxy_version_after_apiserver_upgrade(daemon_set, *version, hop)
                    })
                    .collect()
            }
            None => Rc::clone(&partial.daemon_sets),
        };
        let mut schedules = Vec::with_capacity(partial.schedules.len());
        for (position, old) in partial.schedules.iter().enumerate() {
            let group = self.node_group_at(position);
            let passed = old.reached.iter().filter_map(|schedule| {
                let version = match hop {
                    Some(_) => model.legal_version_after_apiserver_upgrade(
                        group,
                        schedule.version,
                        (&partial.daemon_sets, &daemon_sets),
                        slot,
                    )?,
                    None => schedule.version,
                };
                Some(ReachedVersion {
                    version,
                    cost: schedule.cost
                        + model.penalty_for_work_left_undone(
                            group,
                            schedule.version,
                            &partial.daemon_sets,
                            slot,
                        ),
                    from: schedule.version,
                    is_roll: false,
                })
            });
            let at_most = self.cost_limit_for_node_group(old, slack);
            let Some(found) = self.reachable_versions(position, slot + 1, &daemon_sets, passed, at_most)
            else {
                return;
            };
            schedules.push(Rc::new(found));
        }
        let daemon_sets_now = self.subproblem.daemon_sets.iter().zip(partial.daemon_sets.iter());
        let unfinished = daemon_sets_now
            .filter(|(daemon_set, version)| model.daemon_set_misses_target(daemon_set, **version, slot));
        let unfinished = unfinished.count();
        let partial = PartialSchedule {
            slot: slot + 1,
            daemon_sets,
            schedules,
            updates: partial.updates,
            late: partial.late,
            daemon_set_cost: partial.daemon_set_cost
                + model.penalty_for_daemon_set_below_target()
                    * Cost::try_from(unfinished).unwrap_or_default(),
            daemon_set_low: partial.daemon_set_low,
            parent: partial_schedule_index,
            event: ScheduleEvent::Hop,
            rank: ScheduleRank::zero_cost(),
            is_beaten: false,
        };
        self.queue_unless_dominated(partial);
    }

    fn queue_unless_dominated(&mut self, mut partial: PartialSchedule) {
        let rank = self.rank_of(&partial);
        if self.query.at_most.is_some_and(|most| rank.counts > most) {
            return;
        }
        partial.rank = rank.clone();
        let key = (partial.slot, Rc::clone(&partial.daemon_sets));
        let known = self.known.entry(key).or_default();
        self.search.work.spend(known.len() / 4);
        if known
            .iter()
            .any(|&other| is_at_least_as_good(&self.partials[other], &partial))
        {
            return;
        }
        known.retain(|&other| {
            let is_beaten = is_at_least_as_good(&partial, &self.partials[other]);
            self.partials[other].is_beaten |= is_beaten;
            !is_beaten
        });
        let index = self.partials.len();
        known.push(index);
        let new = match self.partials.get(partial.parent) {
            Some(parent) => {
                let pairs = partial.schedules.iter().zip(&parent.schedules);
                pairs.filter(|(own, old)| !Rc::ptr_eq(own, old)).count()
            }
            None => partial.schedules.len(),
        };
        self.search.work.spend(WORK_TO_STORE_GROUP * (new + 1));
        self.open.push(SearchQueueEntry {
            rank,
            slot: partial.slot,
            partial: index,
            tried: 0,
            any: self.query.objective == Objective::Any,
        });
        self.partials.push(partial);
    }

    /// A lower bound for the cost of any complete schedule that continues `partial`.
    fn rank_of(&self, partial: &PartialSchedule) -> ScheduleRank {
        let scale = self.search.model.scale;
        let mut cost = partial.daemon_set_cost;
        let mut updates = vec![0u32; self.subproblem.daemon_sets.len()];
        for (position, schedules) in partial.schedules.iter().enumerate() {
            cost += schedules.least;
            for (&daemon_set, &needed) in self
                .node_group_at(position)
                .daemon_sets
                .iter()
                .zip(&schedules.updates)
            {
                updates[daemon_set] = updates[daemon_set].max(needed);
            }
        }
        let compares_tie_breaks = self.query.objective == Objective::TieBreaks;
        ScheduleRank {
            counts: PrimaryCost {
                before_windows: scale.violation_and_node_upgrade_cost(cost),
                updates: partial.updates + updates.iter().sum::<u32>(),
            },
            late: partial.late,
            after_updates: if compares_tie_breaks {
                scale.tie_break_cost(cost)
            } else {
                0
            },
            daemon_set_low: partial.daemon_set_low,
        }
    }
}
