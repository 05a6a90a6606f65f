//! A lower bound for what one node group and its DaemonSet still cost.

use std::ops::Add;

use super::model::{Cost, NEVER, Scale};

/// A lower bound for the remaining cost of a node group and its DaemonSet. Three nodes at 1.27 beside kube-proxy 1.28, on
/// the way from 1.30 to 1.33, have a bound of 3 rolls and 1 update.
///
/// A bound holds two minima, because they may belong to different schedules: a [`Cost`] does not count updates, but has
/// the tie-breaks that are compared after them.
#[derive(Clone, Copy, Default)]
pub(crate) struct Bound {
    cost: Cost,
    counts: PackedCounts,
}

impl Bound {
    /// The bound of a state from which no schedule leads to the end.
    pub(crate) const NEVER: Self = Self {
        cost: NEVER,
        counts: PackedCounts::NEVER,
    };

    /// The bound for `cost` without any update of a DaemonSet.
    pub(crate) const fn of(cost: Cost, scale: Scale) -> Self {
        Self {
            cost,
            counts: PackedCounts(scale.part_before_windows(cost) << PackedCounts::UPDATE_BITS),
        }
    }

    pub(crate) const fn cost(self) -> Cost {
        self.cost
    }

    pub(crate) const fn counts(self) -> PackedCounts {
        self.counts
    }

    pub(crate) const fn is_never(self) -> bool {
        self.cost == NEVER
    }

    /// The lower of two bounds, for a group that can choose between two schedules.
    pub(crate) fn lower_of(self, other: Self) -> Self {
        Self {
            cost: self.cost.min(other.cost),
            counts: self.counts.min(other.counts),
        }
    }

    pub(crate) const fn with_update(self) -> Self {
        Self {
            counts: PackedCounts(self.counts.0 + 1),
            ..self
        }
    }

    /// The bound of `size` times as many nodes. They share their DaemonSet, so the updates stay the same.
    pub(crate) const fn scaled(self, size: Cost) -> Self {
        if self.is_never() {
            return self;
        }
        let rolls = (self.counts.part_before_windows() * size) << PackedCounts::UPDATE_BITS;
        Self {
            cost: self.cost * size,
            counts: PackedCounts(rolls | self.counts.updates()),
        }
    }
}

/// Adds the bounds of two consecutive parts of a schedule.
impl Add for Bound {
    type Output = Self;

    fn add(self, other: Self) -> Self {
        if self.is_never() || other.is_never() {
            return Self::NEVER;
        }
        Self {
            cost: self.cost + other.cost,
            counts: PackedCounts(self.counts.0 + other.counts.0),
        }
    }
}

/// [`Counts`](super::model::Counts) in one number, so that tables stay small. 3 rolls and 2 updates are less than
/// 4 rolls and none.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct PackedCounts(Cost);

impl PackedCounts {
    pub(crate) const NEVER: Self = Self(NEVER);
    const UPDATE_BITS: u32 = 16;

    const fn part_before_windows(self) -> Cost {
        self.0 >> Self::UPDATE_BITS
    }

    const fn updates(self) -> Cost {
        self.0 & ((1 << Self::UPDATE_BITS) - 1)
    }

    /// The fewest updates in a schedule that costs `before_windows`. If 3 rolls are the least and need 2 updates, a
    /// schedule with 6 rolls may need none, so for any other cost the answer is 0.
    pub(crate) fn fewest_updates_at_cost(self, before_windows: Cost) -> u32 {
        if self.part_before_windows() == before_windows {
            u32::try_from(self.updates()).unwrap_or(u32::MAX)
        } else {
            0
        }
    }
}
