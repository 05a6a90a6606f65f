//! A state of the best-first search: the order in which states are examined, when one makes another needless, and how
//! the moves are read back from the last one.

use std::cmp::Ordering;
use std::rc::Rc;

use super::model::{Cost, Counts, Move};
use super::reachable::Reachable;
use crate::inventory::version::Minor;
use crate::plan::problem::groups::PlannedVersion;

/// No path has more slots than this.
pub(crate) const MAX_SLOTS: usize = 48;

#[derive(Clone, Copy)]
pub(crate) enum Event {
    Start,
    Update { daemon_set: usize, to: Minor },
    Hop,
}

/// The moves of the DaemonSets up to some point, and what they allow for the node groups.
pub(crate) struct PartialSchedule {
    pub(crate) slot: usize,
    pub(crate) daemon_sets: Rc<[PlannedVersion]>,
    /// For each group, the versions that it can have reached.
    pub(crate) schedules: Vec<Rc<Reachable>>,
    pub(crate) updates: u32,
    /// The number of updates in each slot. `[0, 2]` is less than `[1, 1]`, so later updates win.
    pub(crate) late: [u8; MAX_SLOTS],
    /// The cost of DaemonSets that do not reach the target.
    pub(crate) daemon_set_cost: Cost,
    /// The minors by which updates stay below the apiservers: 1 for an update to 1.32 under 1.33.
    pub(crate) daemon_set_low: u32,
    pub(crate) parent: usize,
    pub(crate) event: Event,
    pub(crate) rank: Rank,
    pub(crate) is_beaten: bool,
}

/// The least cost of a partial schedule, in the order of comparison.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Rank {
    pub(crate) counts: Counts,
    pub(crate) late: [u8; MAX_SLOTS],
    pub(crate) after_updates: Cost,
    pub(crate) daemon_set_low: u32,
}

#[derive(PartialEq, Eq)]
pub(crate) struct Entry {
    pub(crate) rank: Rank,
    /// The slot that the partial schedule has reached. Among entries of equal rank, the latest slot is examined first.
    pub(crate) slot: usize,
    pub(crate) partial: usize,
    /// How many moves of the schedule were tried. It has one move for the hop, and one for each DaemonSet.
    pub(crate) tried: usize,
    /// Whether any schedule will do, so that the furthest is examined first whatever its rank.
    pub(crate) any: bool,
}

impl Ord for Entry {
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

impl PartialOrd for Entry {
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
            .all(|(one, other)| Rc::ptr_eq(one, other) || one.is_nowhere_costlier_than(other))
}

impl Rank {
    pub(crate) const fn lowest() -> Self {
        Self {
            counts: Counts {
                before_windows: 0,
                updates: 0,
            },
            late: [0; MAX_SLOTS],
            after_updates: 0,
            daemon_set_low: 0,
        }
    }
}

/// The moves that lead to a partial schedule, by slot.
pub(crate) fn moves_leading_to(
    partials: &[PartialSchedule],
    end_index: usize,
    last_slot: usize,
) -> Vec<Vec<Move>> {
    let parent =
        |&index: &usize| (!matches!(partials[index].event, Event::Start)).then_some(partials[index].parent);
    let mut chain: Vec<usize> = std::iter::successors(Some(end_index), parent).collect();
    chain.reverse();
    let rolls = rolls_in_chain(partials, &chain);
    let mut moves: Vec<Vec<Move>> = vec![Vec::new(); last_slot + 1];
    for (index, rolls) in chain.into_iter().zip(rolls) {
        let partial = &partials[index];
        let Some(moves) = moves.get_mut(partial.slot) else {
            continue;
        };
        if let Event::Update { daemon_set, to } = partial.event {
            moves.push(Move::Update { daemon_set, to });
        }
        moves.extend(rolls);
    }
    moves
}

/// The rolls within each partial schedule of a chain.
fn rolls_in_chain(partials: &[PartialSchedule], chain: &[usize]) -> Vec<Vec<Move>> {
    let mut rolls: Vec<Vec<Move>> = vec![Vec::new(); chain.len()];
    let groups = chain.first().map_or(0, |&first| partials[first].schedules.len());
    #[expect(
        clippy::needless_range_loop,
        reason = "it indexes every partial schedule of the chain"
    )]
    for position in 0..groups {
        let of = |at: usize| &partials[chain[at]].schedules[position];
        let end = of(chain.len() - 1)
            .reached
            .iter()
            .min_by_key(|schedule| schedule.cost);
        let Some(mut version) = end.map(|end| end.version) else {
            continue;
        };
        // If an update did not affect a group, its schedules are those of the previous partial schedule.
        let is_new = |&at: &usize| at == 0 || !Rc::ptr_eq(of(at), of(at - 1));
        for at in (0..chain.len()).rev().filter(is_new) {
            while let Some(roll) = of(at).way_to_version(version).filter(|schedule| schedule.is_roll) {
                rolls[at].extend(version.minor.map(|to| Move::Roll { group: position, to }));
                version = roll.from;
            }
            version = of(at)
                .way_to_version(version)
                .map_or(version, |schedule| schedule.from);
        }
    }
    for rolls in &mut rolls {
        rolls.reverse();
    }
    rolls
}
