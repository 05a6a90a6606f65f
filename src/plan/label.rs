//! A label of the search: a partial course of the units, with the ways of every piece. This file also defines the order
//! in which labels are examined, and which of two labels is dropped.

use std::cmp::Ordering;
use std::rc::Rc;

use super::model::Cost;
use super::piece_ways::Ways;
use super::pieces::Place;
use super::way::Counts;
use crate::inventory::version::Minor;

/// No path has more times than this.
pub(super) const MOST_TIMES: usize = 48;

#[derive(Clone, Copy)]
pub(super) enum Event {
    Start,
    Update { unit: usize, to: Minor },
    Hop,
}

/// A partial course.
pub(super) struct Label {
    pub(super) time: usize,
    pub(super) units: Rc<[Place]>,
    /// For each piece, the ways to each place.
    pub(super) ways: Vec<Rc<Ways>>,
    pub(super) updates: u32,
    /// The number of updates in each time.
    pub(super) late: [u8; MOST_TIMES],
    pub(super) unit_cost: Cost,
    pub(super) unit_low: u32,
    pub(super) parent: usize,
    pub(super) event: Event,
    pub(super) rank: Rank,
    pub(super) is_beaten: bool,
}

/// The least cost of a label, in the order of comparison.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Rank {
    pub(super) counts: Counts,
    pub(super) late: [u8; MOST_TIMES],
    pub(super) after_updates: Cost,
    pub(super) unit_low: u32,
}

#[derive(PartialEq, Eq)]
pub(super) struct Entry {
    pub(super) rank: Rank,
    /// Of labels with equal rank, the latest is examined first.
    pub(super) time: usize,
    pub(super) label: usize,
    /// How many of its moves were tried: the hop counts as one, and the updates of each unit.
    pub(super) tried: usize,
    pub(super) any: bool,
}

impl Ord for Entry {
    fn cmp(&self, other: &Self) -> Ordering {
        let furthest = self.time.cmp(&other.time);
        let least = other.rank.cmp(&self.rank);
        let newest = self.label.cmp(&other.label);
        if self.any {
            furthest.then(least).then(newest)
        } else {
            least.then(furthest).then(newest)
        }
    }
}

impl PartialOrd for Entry {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

/// Whether the second label cannot lead to a better result than the first.
pub(super) fn beats(one: &Label, other: &Label) -> bool {
    let by_units =
        (one.updates, one.late)
            .cmp(&(other.updates, other.late))
            .then(if one.unit_low <= other.unit_low {
                Ordering::Equal
            } else {
                Ordering::Greater
            });
    by_units != Ordering::Greater
        && one
            .ways
            .iter()
            .zip(&other.ways)
            .all(|(one, other)| Rc::ptr_eq(one, other) || one.beat(other))
}

impl Rank {
    pub(super) const fn lowest() -> Self {
        Self {
            counts: Counts {
                before_windows: 0,
                updates: 0,
            },
            late: [0; MOST_TIMES],
            after_updates: 0,
            unit_low: 0,
        }
    }
}
