//! The ways of one piece at one time of a course: the least cost to reach each place.

use super::bound_table::{above_updates, updates_of};
use super::bounds::PieceBound;
use super::model::{Cost, Model, NEVER};
use super::pieces::{Piece, Place};

/// The ways of one piece, by place.
pub(super) struct Ways {
    pub(super) reached: Vec<Reached>,
    /// The least cost to the end.
    pub(super) least: Cost,
    /// The least number of updates to the end, for each of its units.
    pub(super) updates: Vec<u32>,
}

#[derive(Clone, Copy)]
pub(super) struct Reached {
    pub(super) place: Place,
    pub(super) cost: Cost,
    /// The previous place: in the same label before a roll, else in the previous label.
    pub(super) from: Place,
    pub(super) is_roll: bool,
}

impl Ways {
    pub(super) const fn none() -> Self {
        Self {
            reached: Vec::new(),
            least: NEVER,
            updates: Vec::new(),
        }
    }

    pub(super) fn at(&self, place: Place) -> Option<&Reached> {
        let at = self.reached.binary_search_by_key(&place, |way| way.place).ok()?;
        self.reached.get(at)
    }

    /// Whether no way of the other is cheaper to the same place.
    pub(super) fn beat(&self, other: &Self) -> bool {
        other
            .reached
            .iter()
            .all(|way| self.at(way.place).is_some_and(|own| own.cost <= way.cost))
    }
}

/// Finds the ways of one piece.
pub(super) struct PieceWays<'a> {
    pub(super) model: &'a Model<'a>,
    pub(super) piece: &'a Piece,
    pub(super) bounds: &'a [PieceBound],
    pub(super) time: usize,
    /// The places of the units.
    pub(super) units: &'a [Place],
    /// Ways with a higher cost to the end are dropped.
    pub(super) at_most: Cost,
    pub(super) may_roll: bool,
    /// Whether late rolls and high minors are compared as well.
    pub(super) is_whole: bool,
    pub(super) found: Ways,
    /// For each unit, the least cost before the updates, with the number of updates.
    pub(super) few: Vec<Cost>,
}

impl PieceWays<'_> {
    /// The reached ways, with the rolls that may follow them; `None` if none leads to the end.
    pub(super) fn find(mut self, reached: impl Iterator<Item = Reached>) -> Option<Ways> {
        self.few = vec![NEVER; self.piece.units.len()];
        for reached in reached {
            self.add(reached, || true);
        }
        if self.may_roll && self.piece.is_planned {
            self.roll();
        }
        self.end()
    }

    /// The least cost of a way to the end. The number of updates is stored too.
    fn price_to_end(&mut self, place: Place, cost: Cost) -> Cost {
        let model = self.model;
        if self.time > model.last {
            return cost;
        }
        let mut least = 0;
        let before = above_updates(model.scale.before_windows(cost));
        for (position, bound) in self.bounds.iter().enumerate() {
            let unit = self.piece.units.get(position).and_then(|&unit| self.units[unit]);
            let (own, few) = bound.at(self.time, unit, place);
            least = least.max(own);
            if let Some(known) = self.few.get_mut(position).filter(|_| own != NEVER) {
                *known = (*known).min(before + few);
            }
        }
        if least == NEVER { NEVER } else { cost + least }
    }

    /// Adds a way if it is the cheapest to its place, leads to the end, and is allowed.
    fn add(&mut self, reached: Reached, is_legal: impl FnOnce() -> bool) {
        let known = self
            .found
            .reached
            .binary_search_by_key(&reached.place, |way| way.place);
        if known.is_ok_and(|known| self.found.reached[known].cost <= reached.cost) {
            return;
        }
        let to_end = self.price_to_end(reached.place, reached.cost);
        let scale = self.model.scale;
        if to_end == NEVER || scale.before_windows(to_end) > self.at_most || !is_legal() {
            return;
        }
        self.found.least = self.found.least.min(to_end);
        match known {
            Ok(known) => self.found.reached[known] = reached,
            Err(at) => self.found.reached.insert(at, reached),
        }
    }

    /// Adds the rolls that may follow. Rolls only go up, so a way is final when it is reached.
    fn roll(&mut self) {
        let model = self.model;
        let (piece, time, units) = (self.piece, self.time, self.units);
        let mut next = 0;
        while let Some(&way) = self.found.reached.get(next) {
            for (to, moved) in model.rolls(piece, way.place, time) {
                let place = Some(to);

                let mut cost = model.roll_cost(piece, time, (way.place, units), to, moved);
                if !self.is_whole {
                    cost -= model.scale.after_updates(cost);
                }
                let reached = Reached {
                    place,
                    cost: way.cost + cost,
                    from: way.place,
                    is_roll: true,
                };
                self.add(reached, || {
                    model.may_change(piece, time, (way.place, units), (place, units))
                });
            }
            next += 1;
        }
    }

    fn end(self) -> Option<Ways> {
        if self.found.reached.is_empty() {
            return None;
        }
        let before = self.model.scale.before_windows(self.found.least);
        let is_end = self.time > self.model.last;
        let few = self
            .few
            .into_iter()
            .map(|few| if is_end { 0 } else { updates_of(few, before) });
        Some(Ways {
            updates: few.collect(),
            ..self.found
        })
    }
}
