//! A state of the best-first search: the order in which states are examined, when one makes another needless, and how
//! the moves are read back from the last one.

use std::cmp::Ordering;
use std::rc::Rc;

use super::model::{Cost, NodeOrProxyUpgrade, PrimaryCost};
use super::reachable::ReachableVersions;
use crate::inventory::version::Minor;
use crate::plan::problem::groups::PlannedVersion;

/// The most periods before, between and after control plane upgrades that a plan can have.
pub(crate) const MAX_SLOTS: usize = 48;

#[derive(Clone, Copy)]
pub(crate) enum ScheduleEvent {
    Start,
    Update { daemon_set: usize, to: Minor },
    Hop,
}

/// A state of the search: the kube-proxy updates and control plane upgrades up to some point, and the versions that each
/// node group can have reached by then.
pub(crate) struct PartialSchedule {
    pub(crate) slot: usize,
    pub(crate) daemon_sets: Rc<[PlannedVersion]>,
    /// For each node group, the versions that it can have reached.
    pub(crate) schedules: Vec<Rc<ReachableVersions>>,
    pub(crate) updates: u32,
    /// The number of kube-proxy updates in each period between control plane upgrades. `[0, 2]` is less than `[1, 1]`, so
    /// later updates win.
    pub(crate) late: [u8; MAX_SLOTS],
    /// The cost of DaemonSets that do not reach the target.
    pub(crate) daemon_set_cost: Cost,
    /// A tie-break that prefers kube-proxy updates to high minors. It sums, over all updates, how many minors each stays
    /// below the oldest kube-apiserver: 1 for an update to 1.32 under kube-apiserver 1.33.
    pub(crate) daemon_set_low: u32,
    pub(crate) parent: usize,
    pub(crate) event: ScheduleEvent,
    pub(crate) rank: ScheduleRank,
    pub(crate) is_beaten: bool,
}

/// The priority of a partial schedule in the search: the least cost that it can end with. The fields are compared in
/// order, and lower is better.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct ScheduleRank {
    pub(crate) counts: PrimaryCost,
    pub(crate) late: [u8; MAX_SLOTS],
    pub(crate) after_updates: Cost,
    pub(crate) daemon_set_low: u32,
}

#[derive(PartialEq, Eq)]
pub(crate) struct SearchQueueEntry {
    pub(crate) rank: ScheduleRank,
    /// How many control plane upgrades the partial schedule has passed. Among entries of equal rank, the furthest is
    /// examined first.
    pub(crate) slot: usize,
    pub(crate) partial: usize,
    /// How many ways to continue the partial schedule were tried. The first is the next control plane upgrade; then comes
    /// one for updating each DaemonSet.
    pub(crate) tried: usize,
    /// Whether the search accepts any valid schedule. The entry that has come furthest is then examined first, whatever
    /// it costs.
    pub(crate) any: bool,
}

impl Ord for SearchQueueEntry {
    fn cmp(&self, other: &Self) -> Ordering {
        let furthest = self.slot.cmp(&other.slot);
        let least = other.rank.cmp(&self.rank);
        let newest = self.partial.cmp(&other.partial);
        if self.any {
            furthest.then(least).then(newest)
        } else {
            least.then(furthest).then(newest)
        }
    }
}

impl PartialOrd for SearchQueueEntry {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

/// Whether the second partial schedule cannot lead to a better result than the first.
pub(crate) fn is_at_least_as_good(one: &PartialSchedule, other: &PartialSchedule) -> bool {
    let by_daemon_sets = (one.updates, one.late).cmp(&(other.updates, other.late)).then(
        if one.daemon_set_low <= other.daemon_set_low {
            Ordering::Equal
        } else {
            Ordering::Greater
        },
    );
    by_daemon_sets != Ordering::Greater
        && one
            .schedules
            .iter()
            .zip(&other.schedules)
            .all(|(one, other)| Rc::ptr_eq(one, other) || one.reaches_all_versions_as_cheaply_as(other))
}

impl ScheduleRank {
    pub(crate) const fn zero_cost() -> Self {
        Self {
            counts: PrimaryCost {
                before_windows: 0,
                updates: 0,
            },
            late: [0; MAX_SLOTS],
            after_updates: 0,
            daemon_set_low: 0,
        }
    }
}

/// The node upgrades and kube-proxy updates that lead to `partials[final_partial_index]`, as one list for each period
/// between control plane upgrades.
pub(crate) fn upgrades_per_slot_leading_to(
    partials: &[PartialSchedule],
    final_partial_index: usize,
    last_slot: usize,
) -> Vec<Vec<NodeOrProxyUpgrade>> {
    let parent = |&index: &usize| {
        (!matches!(partials[index].event, ScheduleEvent::Start)).then_some(partials[index].parent)
    };
    let mut chain: Vec<usize> = std::iter::successors(Some(final_partial_index), parent).collect();
    chain.reverse();
    let rolls = node_upgrades_per_state_on_search_path(partials, &chain);
    let mut moves: Vec<Vec<NodeOrProxyUpgrade>> = vec![Vec::new(); last_slot + 1];
    for (index, rolls) in chain.into_iter().zip(rolls) {
        let partial = &partials[index];
        let Some(moves) = moves.get_mut(partial.slot) else {
            continue;
        };
        if let ScheduleEvent::Update { daemon_set, to } = partial.event {
            moves.push(NodeOrProxyUpgrade::Update { daemon_set, to });
        }
        moves.extend(rolls);
    }
    moves
}

/// The node upgrades that the cheapest schedule makes at each of its search states. `partial_indexes_on_path` lists those
/// states from first to last, as indexes in `partials`.
fn node_upgrades_per_state_on_search_path(
    partials: &[PartialSchedule],
    partial_indexes_on_path: &[usize],
) -> Vec<Vec<NodeOrProxyUpgrade>> {
    let mut rolls: Vec<Vec<NodeOrProxyUpgrade>> = vec![Vec::new(); partial_indexes_on_path.len()];
    let groups = partial_indexes_on_path
        .first()
        .map_or(0, |&first| partials[first].schedules.len());
    #[expect(
        clippy::needless_range_loop,
        reason = "it indexes every partial schedule of the chain"
    )]
    for position in 0..groups {
        let of = |at: usize| &partials[partial_indexes_on_path[at]].schedules[position];
        let end = of(partial_indexes_on_path.len() - 1)
            .reached
            .iter()
            .min_by_key(|schedule| schedule.cost);
        let Some(mut version) = end.map(|end| end.version) else {
            continue;
        };
        // If an update did not affect a group, its schedules are those of the previous partial schedule.
        let is_new = |&at: &usize| at == 0 || !Rc::ptr_eq(of(at), of(at - 1));
        for at in (0..partial_indexes_on_path.len()).rev().filter(is_new) {
            while let Some(roll) = of(at)
                .cheapest_way_to_version(version)
                .filter(|schedule| schedule.is_roll)
            {
                rolls[at].extend(
                    version
                        .minor
                        .map(|to| NodeOrProxyUpgrade::Roll { group: position, to }),
                );
                version = roll.from;
            }
            version = of(at)
                .cheapest_way_to_version(version)
                .map_or(version, |schedule| schedule.from);
        }
    }
    for rolls in &mut rolls {
        rolls.reverse();
    }
    rolls
}
