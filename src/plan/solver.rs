//! Finds and stores the ways of each part by itself: its least cost, and whether it has a way within given times.

use std::cell::{Cell, RefCell};
use std::collections::HashMap;

use super::bound_table::{Times, updates_of};
use super::bounds::Bounds;
use super::model::{Cost, Model, NEVER};
use super::pieces::{Part, Place, Runs, Unit, UnitShape};
use super::search::{Objective, Outcome, Question, Search};
use super::way::{Counts, Move, Way};
use super::windows::Chosen;
use super::work::{ONE_SEARCH, Work};

/// A part that prevents the next hop.
#[derive(Clone, Copy)]
pub(super) struct DeadEnd {
    /// The index of the part.
    pub(super) part: usize,
    /// Whether this is certain, or the search was stopped.
    pub(super) is_certain: bool,
}

/// Finds the ways of the parts up to one last time.
pub(super) struct Solver<'a> {
    pub(super) model: &'a Model<'a>,
    /// The bounds if everything may move at any time.
    bounds: Bounds,
    pub(super) all: Times,
    pub(super) is_proved: Cell<bool>,
    /// The ways that were found for each part.
    found: RefCell<Vec<Vec<Found>>>,
}

/// A way of a part, with its cost.
struct Found {
    rolls_in: Times,
    updates_in: Times,
    way: Way,
}

impl Found {
    /// Whether it is cheap enough and within these times.
    fn answers(&self, rolls_in: Times, updates_in: Times, at_most: Counts) -> bool {
        self.rolls_in & !rolls_in == 0 && self.updates_in & !updates_in == 0 && self.way.counts <= at_most
    }
}

/// The result for a part before the windows are chosen.
#[derive(Clone, Copy)]
pub(super) struct Cheapest {
    pub(super) counts: Counts,
    /// The first part that differs from this one only in the number of nodes. Both have the same way.
    pub(super) like: usize,
    /// Whether a cheaper way may exist, because the search was stopped.
    pub(super) is_rough: bool,
    /// Whether anything of it moves.
    pub(super) is_busy: bool,
}

/// The lower bounds of a part: for each piece, for the updates of each unit, and for all together.
pub(super) struct Lowest {
    pub(super) pieces: Vec<Cost>,
    pub(super) units: Vec<u32>,
    pub(super) counts: Counts,
    pub(super) after_updates: Cost,
}

impl<'a> Solver<'a> {
    pub(super) fn new(model: &'a Model<'a>) -> Self {
        let all: Times = (1 << (model.last + 1)) - 1;
        let mut found = Vec::new();
        found.resize_with(model.cluster.parts.len(), Vec::new);
        Self {
            bounds: Bounds::new(model, all, all),
            model,
            all,
            is_proved: Cell::new(true),
            found: RefCell::new(found),
        }
    }

    pub(super) fn part(&self, part: usize) -> &'a Part {
        &self.model.cluster.parts[part]
    }

    /// The number of node rolls in a cost.
    pub(super) fn rolls(&self, counts: Counts) -> usize {
        self.model.scale.rolls(counts.before_windows)
    }

    /// The cost of every part if it may move at any time.
    pub(super) fn cheapest_of_all(&self) -> Result<Vec<Cheapest>, DeadEnd> {
        // Half of the work is kept for a shorter plan.
        let any = &self.model.budget.any;
        any.lend(any.left() / 2, |any| self.cheapest_with(any))
    }

    fn cheapest_with(&self, any: &Work) -> Result<Vec<Cheapest>, DeadEnd> {
        let mut updates = 0;
        let mut known: HashMap<_, usize> = HashMap::new();
        let mut parts: Vec<Cheapest> = Vec::new();
        for index in 0..self.model.cluster.parts.len() {
            let like = *known.entry(shape(self.part(index))).or_insert(index);
            let lowest = self.lowest(index).counts;
            // If each piece has its least cost by itself, this is also true with other numbers of nodes.
            let is_shared = like != index
                && self.bounds.is_complete(index)
                && !parts[like].is_rough
                && parts[like].counts == self.lowest(like).counts;
            parts.push(if is_shared {
                Cheapest {
                    counts: lowest,
                    ..parts[like]
                }
            } else {
                self.cheapest(index, lowest, any)?
            });
            updates += parts[index].counts.updates;
            if updates > self.model.budget.updates && self.model.last > 0 {
                return Err(DeadEnd {
                    part: index,
                    is_certain: false,
                });
            }
        }
        Ok(parts)
    }

    fn cheapest(&self, part: usize, lowest: Counts, any: &Work) -> Result<Cheapest, DeadEnd> {
        let question = |at_most: Option<Counts>, objective: Objective| Question {
            rolls_in: self.all,
            updates_in: self.all,
            at_most,
            objective,
        };
        let search = |question: &Question| self.search(&self.bounds, part, question);
        // Usually a part costs no more than its pieces by themselves.
        let mut outcome = search(&question(Some(lowest), Objective::Counts));
        if matches!(outcome, Outcome::NoWay) {
            outcome = search(&question(None, Objective::Counts));
        }
        let is_rough = matches!(outcome, Outcome::Stopped);
        if is_rough {
            self.is_proved.set(false);
            outcome = self.search_with(any, &self.bounds, part, &question(None, Objective::Any));
        }
        // Before the first hop there is no shorter plan to fall back to, so the part stays as it is.
        if matches!(outcome, Outcome::Stopped) && self.model.last == 0 {
            let (model, bounds, work) = (self.model, &self.bounds, &Work::new(u64::MAX));
            outcome = Search {
                model,
                bounds,
                part,
                work,
            }
            .run(&Question {
                rolls_in: 0,
                updates_in: 0,
                ..question(None, Objective::Any)
            });
        }
        let stuck = |is_certain: bool| Err(DeadEnd { part, is_certain });
        match outcome {
            Outcome::Found(way) => Ok(Cheapest {
                counts: way.counts,
                like: part,
                is_rough,
                is_busy: self.keep(part, way),
            }),
            Outcome::NoWay => stuck(true),
            Outcome::Stopped => stuck(false),
        }
    }

    pub(super) fn search(&self, bounds: &Bounds, part: usize, question: &Question) -> Outcome {
        self.search_with(&self.model.budget.least, bounds, part, question)
    }

    fn search_with(&self, work: &Work, bounds: &Bounds, part: usize, question: &Question) -> Outcome {
        let model = self.model;
        work.lend(ONE_SEARCH, |work| {
            Search {
                model,
                bounds,
                part,
                work,
            }
            .run(question)
        })
    }

    /// Stores a way; returns whether it moves anything.
    pub(super) fn keep(&self, part: usize, way: Way) -> bool {
        let (rolls_in, updates_in) = times_of(&way);
        self.found.borrow_mut()[part].push(Found {
            rolls_in,
            updates_in,
            way,
        });
        rolls_in | updates_in != 0
    }

    /// The times of the rolls and of the updates in the cheapest way of a part.
    pub(super) fn times_of_cheapest(&self, part: usize) -> (Times, Times) {
        let found = self.found.borrow();
        found[part]
            .first()
            .map_or((0, 0), |found| (found.rolls_in, found.updates_in))
    }

    /// The cheapest way of a part within these times and up to this cost; `None` if the search was stopped.
    pub(super) fn within(
        &self,
        part: usize,
        rolls_in: Times,
        updates_in: Times,
        at_most: Counts,
    ) -> Option<Result<Counts, NoWay>> {
        let question = Question {
            rolls_in,
            updates_in,
            at_most: Some(at_most),
            objective: Objective::Counts,
        };
        match self.search(&self.bounds, part, &question) {
            Outcome::Found(way) => {
                let counts = way.counts;
                self.keep(part, way);
                Some(Ok(counts))
            }
            Outcome::NoWay => Some(Err(NoWay)),
            Outcome::Stopped => None,
        }
    }

    /// Whether a part has a way within these times and up to this cost; `None` if the search was stopped.
    pub(super) fn has_way(
        &self,
        part: usize,
        rolls_in: Times,
        updates_in: Times,
        at_most: Counts,
    ) -> Option<bool> {
        let answers = |found: &Found| found.answers(rolls_in, updates_in, at_most);
        if self.found.borrow()[part].iter().any(answers) {
            return Some(true);
        }
        let found = self.within(part, rolls_in, updates_in, at_most)?;
        Some(found.is_ok())
    }

    pub(super) const fn bounds(&self) -> &Bounds {
        &self.bounds
    }

    /// The lower bounds of each piece of a part, and of the part.
    pub(super) fn lowest(&self, part: usize) -> Lowest {
        self.lowest_by(&self.bounds, part)
    }

    pub(super) fn lowest_by(&self, bounds: &Bounds, part: usize) -> Lowest {
        let of = self.part(part);
        let scale = self.model.scale;
        let start: Vec<Place> = of.units.iter().map(Unit::start).collect();
        let mut units = vec![0; of.units.len()];
        let mut pieces = Vec::with_capacity(of.pieces.len());
        let mut sum: Cost = 0;
        for (index, piece) in of.pieces.iter().enumerate() {
            let of_units = bounds
                .of(part, index)
                .iter()
                .enumerate()
                .map(|(position, bound)| {
                    let unit = piece.units.get(position).and_then(|&unit| start[unit]);
                    bound.at(0, unit, piece.start())
                });
            let of_units: Vec<(Cost, Cost)> = of_units.collect();
            let least = of_units.iter().map(|(least, _)| *least).max().unwrap_or_default();
            let least = if least == NEVER { 0 } else { least };
            let before_windows = scale.before_windows(least);
            pieces.push(before_windows);
            sum += least;
            for (&unit, (_, few)) in piece.units.iter().zip(of_units) {
                units[unit] = updates_of(few, before_windows).max(units[unit]);
            }
        }
        Lowest {
            counts: Counts {
                before_windows: scale.before_windows(sum),
                updates: units.iter().sum(),
            },
            after_updates: scale.after_updates(sum),
            pieces,
            units,
        }
    }

    /// The way of a part within the chosen times; `None` if the search was stopped.
    pub(super) fn best(&self, bounds: &Bounds, part: usize, chosen: Chosen, at_most: Counts) -> Option<Way> {
        let question = Question {
            rolls_in: chosen.windows,
            updates_in: chosen.updates_in(),
            at_most: Some(at_most),
            objective: Objective::Whole,
        };
        match self.search(bounds, part, &question) {
            Outcome::Found(way) => Some(way),
            Outcome::NoWay | Outcome::Stopped => {
                self.is_proved.set(false);
                None
            }
        }
    }

    /// A stored way within the chosen times. There is one, because the times were chosen so that each part has a way.
    pub(super) fn take(&self, part: usize, chosen: Chosen, at_most: Counts) -> Way {
        let found = self.found.borrow();
        let answers = |found: &&Found| found.answers(chosen.windows, chosen.updates_in(), at_most);
        let way = found[part].iter().find(answers).map(|found| found.way.clone());
        way.unwrap_or_else(|| Way {
            counts: at_most,
            after_updates: 0,
            moves: vec![Vec::new(); self.model.last + 1],
        })
    }
}

/// No way is cheap enough.
pub(super) struct NoWay;

/// The times in which nodes are rolled, and those in which units are updated.
fn times_of(way: &Way) -> (Times, Times) {
    let in_times = |is_such: fn(&Move) -> bool| {
        let times = (0..)
            .zip(&way.moves)
            .filter(|(_, moves)| moves.iter().any(is_such));
        times.fold(0, |all: Times, (time, _)| all | 1 << time)
    };
    (
        in_times(|moved| matches!(moved, Move::Roll { .. })),
        in_times(|moved| matches!(moved, Move::Update { .. })),
    )
}

/// The units, and for each piece what its members run.
type Shape<'a> = (Vec<UnitShape>, Vec<Vec<&'a Runs>>);

/// Everything about a part except the number of nodes.
fn shape(part: &Part) -> Shape<'_> {
    let units = part.units.iter().map(Unit::shape);
    let pieces = part
        .pieces
        .iter()
        .map(|piece| piece.members.iter().map(|member| &member.runs).collect());
    (units.collect(), pieces.collect())
}
