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
use super::budget::StepAllowance;
use super::lower_bounds::LowerBounds;
use super::model::{Cost, Counts, Model, NEVER, Schedule};
use super::partial::{Entry, Event, MAX_SLOTS, PartialSchedule, Rank, is_at_least_as_good, moves_leading_to};
use super::reachable::{Reachable, ReachableSearch, Reached};
use crate::inventory::version::Minor;
use crate::plan::problem::groups::{NodeGroup, PlannedVersion, Subproblem};

/// The result of a search.
pub(crate) enum Outcome {
    Found(Schedule),
    /// There is no schedule, or none that is cheap enough.
    Infeasible,
    /// The limit on work was reached.
    Stopped,
}

/// What a search looks for.
#[derive(Clone, Copy)]
pub(crate) struct Query {
    /// The slots in which nodes may be rolled.
    pub(crate) rolls_in: SlotSet,
    /// The slots in which DaemonSets may be updated.
    pub(crate) updates_in: SlotSet,
    /// The highest accepted cost.
    pub(crate) at_most: Option<Counts>,
    pub(crate) objective: Objective,
}

/// What is compared between two schedules.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Objective {
    Counts,
    /// Compares the counts, and at equal counts prefers late updates, late rolls and high minors.
    TieBreaks,
    /// Accepts the first schedule that is found, which may not be the cheapest.
    Any,
}

pub(crate) struct Search<'a> {
    pub(crate) model: &'a Model<'a>,
    pub(crate) bounds: &'a LowerBounds,
    /// The index of the subproblem.
    pub(crate) subproblem: usize,
    /// The remaining limit on work.
    pub(crate) work: &'a StepAllowance,
}

/// The work for storing the schedules of a group, compared with judging a state once.
const WORK_TO_STORE_GROUP: usize = 16;

impl Search<'_> {
    /// Searches for the cheapest schedule that meets `query`.
    pub(crate) fn find_cheapest_schedule(&self, query: &Query) -> Outcome {
        let mut run = BestFirst {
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
                return Outcome::Stopped;
            }
            let Some(entry) = run.open.pop() else {
                return Outcome::Infeasible;
            };
            let partial = entry.partial;
            if run.partials[partial].slot > self.model.last {
                return Outcome::Found(Schedule {
                    counts: entry.rank.counts,
                    after_updates: entry.rank.after_updates,
                    moves: moves_leading_to(&run.partials, partial, self.model.last),
                });
            }
            if !run.partials[partial].is_beaten {
                run.queue_successors(entry);
            }
        }
    }
}

struct BestFirst<'a> {
    search: &'a Search<'a>,
    subproblem: &'a Subproblem,
    query: &'a Query,
    partials: Vec<PartialSchedule>,
    open: BinaryHeap<Entry>,
    known: HashMap<(usize, Rc<[PlannedVersion]>), Vec<usize>>,
}

impl BestFirst<'_> {
    fn push_initial_state(&mut self) {
        let daemon_sets: Rc<[PlannedVersion]> = self
            .subproblem
            .daemon_sets
            .iter()
            .map(crate::plan::problem::groups::DaemonSet::version_today)
            .collect();
        let mut schedules = Vec::new();
        for position in 0..self.subproblem.groups.len() {
            let version = self.group(position).version_today();
            let first = Reached {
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
        self.push_unless_beaten(PartialSchedule {
            slot: 0,
            daemon_sets,
            schedules,
            updates: 0,
            late: [0; MAX_SLOTS],
            daemon_set_cost: 0,
            daemon_set_low: 0,
            parent: 0,
            event: Event::Start,
            rank: Rank::lowest(),
            is_beaten: false,
        });
    }

    fn group(&self, position: usize) -> &NodeGroup {
        &self.subproblem.groups[position]
    }

    /// The versions that a group reaches in a slot, with the rolls that may follow them; `None` if none leads to the
    /// end. Schedules that cost more than `at_most` to the end are dropped.
    fn reachable_versions(
        &self,
        position: usize,
        slot: usize,
        daemon_sets: &[PlannedVersion],
        reached: impl Iterator<Item = Reached>,
        at_most: Cost,
    ) -> Option<Reachable> {
        let search = self.search;
        search
            .work
            .spend(self.group(position).relative_cost_of_skew_check());
        let schedules = ReachableSearch {
            model: search.model,
            group: self.group(position),
            bounds: search.bounds.of_node_group(search.subproblem, position),
            slot,
            daemon_sets,
            at_most,
            may_roll: self.query.rolls_in >> slot & 1 == 1,
            compares_tie_breaks: self.query.objective == Objective::TieBreaks,
            found: Reachable::none(),
            counts: Vec::new(),
        };
        schedules.find_reachable_versions(reached)
    }

    /// Tries the hop, then the updates of each DaemonSet. As soon as one of them is as promising as the partial
    /// schedule itself, the others are left for later, and usually never tried.
    fn queue_successors(&mut self, mut entry: Entry) {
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
                None => self.try_hop(index),
                Some(daemon_set) => {
                    for to in self.search.model.possible_update_minors(
                        &self.subproblem.daemon_sets[daemon_set],
                        daemon_sets[daemon_set],
                        slot,
                    ) {
                        self.try_update(index, daemon_set, to);
                    }
                }
            }
            entry.tried += 1;
        }
    }

    /// By how much the cost of a group may exceed its lower bound.
    fn allowed_extra_cost(&self, partial_index: usize) -> Cost {
        let partial = &self.partials[partial_index];
        self.query.at_most.map_or(NEVER, |most| {
            most.before_windows
                .saturating_sub(partial.rank.counts.before_windows)
        })
    }

    fn cost_limit(&self, schedules: &Reachable, slack: Cost) -> Cost {
        self.search
            .model
            .scale
            .part_before_windows(schedules.least)
            .saturating_add(slack)
    }

    fn try_update(&mut self, index: usize, daemon_set: usize, to: Minor) {
        let partial = &self.partials[index];
        let (model, slot) = (self.search.model, partial.slot);
        let slack = self.allowed_extra_cost(index);
        self.search
            .work
            .spend((partial.schedules.len() + partial.daemon_sets.len()) / 8);
        let mut daemon_sets = partial.daemon_sets.to_vec();
        daemon_sets[daemon_set] = Some(to);
        let daemon_sets: Rc<[PlannedVersion]> = daemon_sets.into();
        let mut schedules = Vec::with_capacity(partial.schedules.len());
        for (position, old) in partial.schedules.iter().enumerate() {
            let group = self.group(position);
            if !group.daemon_sets.contains(&daemon_set) {
                schedules.push(Rc::clone(old));
                continue;
            }
            let may_stay = |schedule: &&Reached| {
                model.is_change_legal(
                    group,
                    slot,
                    (schedule.version, &partial.daemon_sets),
                    (schedule.version, &daemon_sets),
                )
            };
            let stay = old.reached.iter().filter(may_stay).map(|schedule| Reached {
                from: schedule.version,
                is_roll: false,
                ..*schedule
            });
            let at_most = self.cost_limit(old, slack);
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
            parent: index,
            event: Event::Update { daemon_set, to },
            rank: Rank::lowest(),
            is_beaten: false,
        };
        self.push_unless_beaten(partial);
    }

    /// Makes the hop, or ends the schedule after the last slot.
    fn try_hop(&mut self, index: usize) {
        let partial = &self.partials[index];
        let (model, slot) = (self.search.model, partial.slot);
        let slack = self.allowed_extra_cost(index);
        let hop = model.hop(slot);
        let daemon_sets: Rc<[PlannedVersion]> = match hop {
            Some(hop) => {
                let daemon_sets = self.subproblem.daemon_sets.iter().zip(partial.daemon_sets.iter());
                daemon_sets
                    .map(|(daemon_set, version)| {
                        Model::daemon_set_version_after_hop(daemon_set, *version, hop)
                    })
                    .collect()
            }
            None => Rc::clone(&partial.daemon_sets),
        };
        let mut schedules = Vec::with_capacity(partial.schedules.len());
        for (position, old) in partial.schedules.iter().enumerate() {
            let group = self.group(position);
            let passed = old.reached.iter().filter_map(|schedule| {
                let version = match hop {
                    Some(_) => model.version_after_hop(
                        group,
                        schedule.version,
                        (&partial.daemon_sets, &daemon_sets),
                        slot,
                    )?,
                    None => schedule.version,
                };
                Some(Reached {
                    version,
                    cost: schedule.cost
                        + model.unfinished_cost(group, schedule.version, &partial.daemon_sets, slot),
                    from: schedule.version,
                    is_roll: false,
                })
            });
            let at_most = self.cost_limit(old, slack);
            let Some(found) = self.reachable_versions(position, slot + 1, &daemon_sets, passed, at_most)
            else {
                return;
            };
            schedules.push(Rc::new(found));
        }
        let daemon_sets_now = self.subproblem.daemon_sets.iter().zip(partial.daemon_sets.iter());
        let unfinished =
            daemon_sets_now.filter(|(daemon_set, version)| model.is_unfinished(daemon_set, **version, slot));
        let unfinished = unfinished.count();
        let partial = PartialSchedule {
            slot: slot + 1,
            daemon_sets,
            schedules,
            updates: partial.updates,
            late: partial.late,
            daemon_set_cost: partial.daemon_set_cost
                + model.unfinished_daemon_set_cost() * Cost::try_from(unfinished).unwrap_or_default(),
            daemon_set_low: partial.daemon_set_low,
            parent: index,
            event: Event::Hop,
            rank: Rank::lowest(),
            is_beaten: false,
        };
        self.push_unless_beaten(partial);
    }

    fn push_unless_beaten(&mut self, mut partial: PartialSchedule) {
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
        self.open.push(Entry {
            rank,
            slot: partial.slot,
            partial: index,
            tried: 0,
            any: self.query.objective == Objective::Any,
        });
        self.partials.push(partial);
    }

    /// A lower bound for the cost of any complete schedule that continues `partial`.
    fn rank_of(&self, partial: &PartialSchedule) -> Rank {
        let scale = self.search.model.scale;
        let mut cost = partial.daemon_set_cost;
        let mut updates = vec![0u32; self.subproblem.daemon_sets.len()];
        for (position, schedules) in partial.schedules.iter().enumerate() {
            cost += schedules.least;
            for (&daemon_set, &needed) in self.group(position).daemon_sets.iter().zip(&schedules.updates) {
                updates[daemon_set] = updates[daemon_set].max(needed);
            }
        }
        let compares_tie_breaks = self.query.objective == Objective::TieBreaks;
        Rank {
            counts: Counts {
                before_windows: scale.part_before_windows(cost),
                updates: partial.updates + updates.iter().sum::<u32>(),
            },
            late: partial.late,
            after_updates: if compares_tie_breaks {
                scale.part_after_updates(cost)
            } else {
                0
            },
            daemon_set_low: partial.daemon_set_low,
        }
    }
}
