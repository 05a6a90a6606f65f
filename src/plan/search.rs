//! Finds the least work for one part of the cluster: the best course of its units.
//!
//! A label of the search is a partial course: the time, and the place of each unit. Once that is fixed, the pieces are
//! independent, and each has a least cost for every place. So a label contains the ways of all pieces, and a step of
//! the search moves a unit or makes the hop; rolls of nodes are added to every step. `bounds` estimates the remaining
//! cost: each piece with its unit to itself. The estimate is exact unless pieces need different places of a unit, so
//! the search usually goes straight to the end.
//!
//! Of two labels at the same time with the same places of the units, one that is nowhere cheaper is dropped. For a part
//! with one unit, the number of labels depends on the times and minors, not on the number of nodes.

use std::collections::{BinaryHeap, HashMap};
use std::rc::Rc;

use super::bound_table::Times;
use super::bounds::Bounds;
use super::label::{Entry, Event, Label, MOST_TIMES, Rank, beats};
use super::model::{Cost, Model, NEVER};
use super::piece_ways::{PieceWays, Reached, Ways};
use super::pieces::{Part, Piece, Place};
use super::trace::moves;
use super::way::{Counts, Way};
use super::work::Work;
use crate::inventory::version::Minor;

/// The result of a search.
pub(super) enum Outcome {
    Found(Way),
    /// There is no way, or none that is cheap enough.
    NoWay,
    /// The limit on work was reached.
    Stopped,
}

/// What a search looks for.
#[derive(Clone, Copy)]
pub(super) struct Question {
    /// The times in which nodes may be rolled.
    pub(super) rolls_in: Times,
    /// The times in which units may be updated.
    pub(super) updates_in: Times,
    /// The highest accepted cost.
    pub(super) at_most: Option<Counts>,
    pub(super) objective: Objective,
}

/// What is compared between two ways.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Objective {
    Counts,
    /// The counts, then late updates, late rolls and high minors.
    Whole,
    /// The first way that is found, which may not be the least.
    Any,
}

pub(super) struct Search<'a> {
    pub(super) model: &'a Model<'a>,
    pub(super) bounds: &'a Bounds,
    /// The index of the part.
    pub(super) part: usize,
    /// The remaining limit on work.
    pub(super) work: &'a Work,
}

/// The work for storing the ways of a piece, compared with judging a state once.
const KEEPING: usize = 16;

impl Search<'_> {
    /// The least way for this question.
    pub(super) fn run(&self, question: &Question) -> Outcome {
        let mut run = Run {
            search: self,
            part: &self.model.cluster.parts[self.part],
            question,
            labels: Vec::new(),
            open: BinaryHeap::new(),
            known: HashMap::new(),
        };
        if !self.work.is_spent() {
            run.start();
        }
        loop {
            if self.work.is_spent() {
                return Outcome::Stopped;
            }
            let Some(entry) = run.open.pop() else {
                return Outcome::NoWay;
            };
            let label = entry.label;
            if run.labels[label].time > self.model.last {
                return Outcome::Found(Way {
                    counts: entry.rank.counts,
                    after_updates: entry.rank.after_updates,
                    moves: moves(&run.labels, label, self.model.last),
                });
            }
            if !run.labels[label].is_beaten {
                run.expand(entry);
            }
        }
    }
}

struct Run<'a> {
    search: &'a Search<'a>,
    part: &'a Part,
    question: &'a Question,
    labels: Vec<Label>,
    open: BinaryHeap<Entry>,
    known: HashMap<(usize, Rc<[Place]>), Vec<usize>>,
}

impl Run<'_> {
    fn start(&mut self) {
        let units: Rc<[Place]> = self.part.units.iter().map(super::pieces::Unit::start).collect();
        let mut ways = Vec::new();
        for position in 0..self.part.pieces.len() {
            let place = self.piece(position).start();
            let first = Reached {
                place,
                cost: 0,
                from: place,
                is_roll: false,
            };
            let Some(found) = self.ways(position, 0, &units, std::iter::once(first), NEVER) else {
                return;
            };
            ways.push(Rc::new(found));
        }
        self.push(Label {
            time: 0,
            units,
            ways,
            updates: 0,
            late: [0; MOST_TIMES],
            unit_cost: 0,
            unit_low: 0,
            parent: 0,
            event: Event::Start,
            rank: Rank::lowest(),
            is_beaten: false,
        });
    }

    fn piece(&self, position: usize) -> &Piece {
        &self.part.pieces[position]
    }

    /// The ways of a piece at a time, with the rolls that may follow them; `None` if none leads to the end. Ways that
    /// cost more than `at_most` to the end are dropped.
    fn ways(
        &self,
        position: usize,
        time: usize,
        units: &[Place],
        reached: impl Iterator<Item = Reached>,
        at_most: Cost,
    ) -> Option<Ways> {
        let search = self.search;
        search.work.spend(self.piece(position).weight());
        let ways = PieceWays {
            model: search.model,
            piece: self.piece(position),
            bounds: search.bounds.of(search.part, position),
            time,
            units,
            at_most,
            may_roll: self.question.rolls_in >> time & 1 == 1,
            is_whole: self.question.objective == Objective::Whole,
            found: Ways::none(),
            few: Vec::new(),
        };
        ways.find(reached)
    }

    /// Tries the hop, then the updates of each unit. As soon as one of them is as promising as the label itself, the
    /// others are left for later, and usually never tried.
    fn expand(&mut self, mut entry: Entry) {
        let index = entry.label;
        let (time, units) = (self.labels[index].time, Rc::clone(&self.labels[index].units));
        let may_update = self.question.updates_in >> time & 1 == 1;
        let last = if may_update { units.len() } else { 0 };
        while entry.tried <= last && !self.search.work.is_spent() {
            if self.question.objective != Objective::Whole && self.open.peek() > Some(&entry) {
                return self.open.push(entry);
            }
            match entry.tried.checked_sub(1) {
                None => self.hop(index),
                Some(unit) => {
                    for to in self
                        .search
                        .model
                        .updates(&self.part.units[unit], units[unit], time)
                    {
                        self.update(index, unit, to);
                    }
                }
            }
            entry.tried += 1;
        }
    }

    /// By how much the cost of a piece may exceed its lower bound.
    fn slack(&self, index: usize) -> Cost {
        let label = &self.labels[index];
        self.question.at_most.map_or(NEVER, |most| {
            most.before_windows
                .saturating_sub(label.rank.counts.before_windows)
        })
    }

    fn at_most(&self, ways: &Ways, slack: Cost) -> Cost {
        self.search
            .model
            .scale
            .before_windows(ways.least)
            .saturating_add(slack)
    }

    fn update(&mut self, index: usize, unit: usize, to: Minor) {
        let label = &self.labels[index];
        let (model, time) = (self.search.model, label.time);
        let slack = self.slack(index);
        self.search.work.spend((label.ways.len() + label.units.len()) / 8);
        let mut units = label.units.to_vec();
        units[unit] = Some(to);
        let units: Rc<[Place]> = units.into();
        let mut ways = Vec::with_capacity(label.ways.len());
        for (position, old) in label.ways.iter().enumerate() {
            let piece = self.piece(position);
            if !piece.units.contains(&unit) {
                ways.push(Rc::clone(old));
                continue;
            }
            let may_stay = |way: &&Reached| {
                model.may_change(piece, time, (way.place, &label.units), (way.place, &units))
            };
            let stay = old.reached.iter().filter(may_stay).map(|way| Reached {
                from: way.place,
                is_roll: false,
                ..*way
            });
            let at_most = self.at_most(old, slack);
            let Some(found) = self.ways(position, time, &units, stay, at_most) else {
                return;
            };
            ways.push(Rc::new(found));
        }
        let is_whole = self.question.objective == Objective::Whole;
        let mut late = label.late;
        late[time] = late[time].saturating_add(u8::from(is_whole));
        let low = if is_whole { to.distance(model.lo(time)) } else { 0 };
        let label = Label {
            time,
            units,
            ways,
            updates: label.updates + 1,
            late,
            unit_cost: label.unit_cost,
            unit_low: label.unit_low + u32::from(low),
            parent: index,
            event: Event::Update { unit, to },
            rank: Rank::lowest(),
            is_beaten: false,
        };
        self.push(label);
    }

    /// Makes the hop, or ends the course.
    fn hop(&mut self, index: usize) {
        let label = &self.labels[index];
        let (model, time) = (self.search.model, label.time);
        let slack = self.slack(index);
        let hop = model.hop(time);
        let units: Rc<[Place]> = match hop {
            Some(hop) => {
                let units = self.part.units.iter().zip(label.units.iter());
                units
                    .map(|(unit, place)| Model::unit_after(unit, *place, hop))
                    .collect()
            }
            None => Rc::clone(&label.units),
        };
        let mut ways = Vec::with_capacity(label.ways.len());
        for (position, old) in label.ways.iter().enumerate() {
            let piece = self.piece(position);
            let passed = old.reached.iter().filter_map(|way| {
                let place = match hop {
                    Some(_) => model.pass(piece, way.place, (&label.units, &units), time)?,
                    None => way.place,
                };
                Some(Reached {
                    place,
                    cost: way.cost + model.left(piece, way.place, &label.units, time),
                    from: way.place,
                    is_roll: false,
                })
            });
            let at_most = self.at_most(old, slack);
            let Some(found) = self.ways(position, time + 1, &units, passed, at_most) else {
                return;
            };
            ways.push(Rc::new(found));
        }
        let units_now = self.part.units.iter().zip(label.units.iter());
        let unfinished = units_now.filter(|(unit, place)| model.is_unfinished(unit, **place, time));
        let unfinished = unfinished.count();
        let label = Label {
            time: time + 1,
            units,
            ways,
            updates: label.updates,
            late: label.late,
            unit_cost: label.unit_cost
                + model.unfinished_unit() * Cost::try_from(unfinished).unwrap_or_default(),
            unit_low: label.unit_low,
            parent: index,
            event: Event::Hop,
            rank: Rank::lowest(),
            is_beaten: false,
        };
        self.push(label);
    }

    fn push(&mut self, mut label: Label) {
        let rank = self.rank(&label);
        if self.question.at_most.is_some_and(|most| rank.counts > most) {
            return;
        }
        label.rank = rank.clone();
        let key = (label.time, Rc::clone(&label.units));
        let known = self.known.entry(key).or_default();
        self.search.work.spend(known.len() / 4);
        if known.iter().any(|&other| beats(&self.labels[other], &label)) {
            return;
        }
        known.retain(|&other| {
            let is_beaten = beats(&label, &self.labels[other]);
            self.labels[other].is_beaten |= is_beaten;
            !is_beaten
        });
        let index = self.labels.len();
        known.push(index);
        let new = match self.labels.get(label.parent) {
            Some(parent) => {
                let pairs = label.ways.iter().zip(&parent.ways);
                pairs.filter(|(own, old)| !Rc::ptr_eq(own, old)).count()
            }
            None => label.ways.len(),
        };
        self.search.work.spend(KEEPING * (new + 1));
        self.open.push(Entry {
            rank,
            time: label.time,
            label: index,
            tried: 0,
            any: self.question.objective == Objective::Any,
        });
        self.labels.push(label);
    }

    /// The least cost of a label to the end.
    fn rank(&self, label: &Label) -> Rank {
        let scale = self.search.model.scale;
        let mut cost = label.unit_cost;
        let mut updates = vec![0u32; self.part.units.len()];
        for (position, ways) in label.ways.iter().enumerate() {
            cost += ways.least;
            for (&unit, &few) in self.piece(position).units.iter().zip(&ways.updates) {
                updates[unit] = updates[unit].max(few);
            }
        }
        let is_whole = self.question.objective == Objective::Whole;
        Rank {
            counts: Counts {
                before_windows: scale.before_windows(cost),
                updates: label.updates + updates.iter().sum::<u32>(),
            },
            late: label.late,
            after_updates: if is_whole { scale.after_updates(cost) } else { 0 },
            unit_low: label.unit_low,
        }
    }
}
