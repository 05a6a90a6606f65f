//! A lower bound for what one node group and its DaemonSet still cost.

use std::ops::Add;

use super::model::{Cost, CostBitLayout, NEVER};

/// A lower bound for the remaining cost of a node group and its DaemonSet. Three nodes at 1.27 beside kube-proxy 1.28, on
/// the way from 1.30 to 1.33, have a bound of 3 node upgrades and 1 kube-proxy update.
///
/// A bound holds two minima, because they may belong to different schedules: a [`Cost`] does not count updates, but has
/// the tie-breaks that are compared after them.
#[derive(Clone, Copy, Default)]
pub(crate) struct CostLowerBound {
    cost: Cost,
    counts: PackedPrimaryCost,
}

impl CostLowerBound {
    /// The infinite cost of a state from which the plan cannot be completed.
    pub(crate) const NEVER: Self = Self {
        cost: NEVER,
        counts: PackedPrimaryCost::NEVER,
    };

    /// The lower bound that consists of `cost` and no update of a kube-proxy DaemonSet.
    pub(crate) const fn with_no_proxy_updates(cost: Cost, bit_layout: CostBitLayout) -> Self {
        Self {
            cost,
            counts: PackedPrimaryCost(
                bit_layout.violation_and_node_upgrade_cost(cost) << PackedPrimaryCost::UPDATE_BITS,
            ),
        }
    }

    pub(crate) const fn cost(self) -> Cost {
        self.cost
    }

    pub(crate) const fn cost_without_tie_breaks(self) -> PackedPrimaryCost {
        self.counts
    }

    pub(crate) const fn is_unreachable(self) -> bool {
        self.cost == NEVER
    }

    /// The lower of two cost bounds, part by part, for a node group that can choose between two schedules.
    pub(crate) fn lower_of(self, other: Self) -> Self {
        Self {
            cost: self.cost.min(other.cost),
            counts: self.counts.min(other.counts),
        }
    }

    pub(crate) const fn plus_one_proxy_update(self) -> Self {
        Self {
            counts: PackedPrimaryCost(self.counts.0 + 1),
            ..self
        }
    }

    /// This cost bound for `node_factor` times as many nodes. They share their DaemonSet, so the number of its updates
    /// stays the same.
    pub(crate) const fn scaled_by_node_count(self, node_factor: Cost) -> Self {
        if self.is_unreachable() {
            return self;
        }
        let rolls =
            (self.counts.violation_and_node_upgrade_cost() * node_factor) << PackedPrimaryCost::UPDATE_BITS;
        Self {
            cost: self.cost * node_factor,
            counts: PackedPrimaryCost(rolls | self.counts.proxy_update_count()),
        }
    }
}

/// Adds the bounds of two consecutive parts of a schedule.
impl Add for CostLowerBound {
    type Output = Self;

    fn add(self, other: Self) -> Self {
        if self.is_unreachable() || other.is_unreachable() {
            return Self::NEVER;
        }
        Self {
            cost: self.cost + other.cost,
            counts: PackedPrimaryCost(self.counts.0 + other.counts.0),
        }
    }
}

/// The cost of a schedule without its tie-breaks ([`PrimaryCost`](super::model::PrimaryCost)), packed into one number so
/// that tables stay small. 3 node upgrades and 2 kube-proxy updates are less than 4 node upgrades and none.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct PackedPrimaryCost(Cost);

impl PackedPrimaryCost {
    pub(crate) const NEVER: Self = Self(NEVER);
    const UPDATE_BITS: u32 = 16;

    const fn violation_and_node_upgrade_cost(self) -> Cost {
        self.0 >> Self::UPDATE_BITS
    }

    const fn proxy_update_count(self) -> Cost {
        self.0 & ((1 << Self::UPDATE_BITS) - 1)
    }

    /// A lower bound on the kube-proxy updates of a schedule whose violations and node upgrades cost
    /// `violation_and_upgrade_cost`. It is known only at the least such cost, and is 0 at any other: if 3 node upgrades
    /// are the least and need 2 updates, a schedule with 6 may need none.
    pub(crate) fn fewest_proxy_updates_at_cost(self, violation_and_upgrade_cost: Cost) -> u32 {
        if self.violation_and_node_upgrade_cost() == violation_and_upgrade_cost {
            u32::try_from(self.proxy_update_count()).unwrap_or(u32::MAX)
        } else {
            0
        }
    }
}
