//! Chooses the times in which nodes are rolled and units updated. All parts of the cluster share these windows and
//! nothing else: once the windows are fixed, each part has its own least way.
//!
//! The choice is improved step by step. If a part has no way as cheap as its cheapest within the chosen times, it needs
//! one of some other times. That is a [`Cut`], and it applies to every choice. The fewest and latest times that satisfy
//! all cuts so far are tried next, until every part has a way. The result is the best of all choices, because it is the
//! best of those that satisfy only some of the necessary conditions.

use super::bound_table::Times;
use super::work::Work;

/// A condition for every choice of times.
#[derive(Clone, Copy, Debug)]
pub(super) struct Cut {
    /// Nodes must be rolled in one of these times, …
    pub(super) rolls: Times,
    /// … or units updated or nodes rolled in one of these.
    pub(super) updates: Times,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Chosen {
    pub(super) windows: Times,
    /// The times with updates only.
    pub(super) alone: Times,
}

impl Chosen {
    /// The times in which units may be updated.
    pub(super) const fn updates_in(self) -> Times {
        self.windows | self.alone
    }
}

/// The limit for the number of cuts, and for the ways to satisfy some of them.
const MOST_CUTS: usize = 120;
const MOST_WAYS: usize = 1_000;
/// The limit for the partial sets of windows that [`choices`] examines.
const MOST_SETS: usize = 1_000_000;

/// The times that satisfy all cuts: the fewest windows, then the fewest times with updates only, then the latest of
/// each; `None` if the limit is reached. `fixed` are windows that are already decided.
pub(super) fn fewest(cuts: &[Cut], times: usize, fixed: Option<Times>, work: &Work) -> Option<Chosen> {
    let cuts = needed(cuts);
    let cuts = cuts.as_slice();
    if cuts.len() > MOST_CUTS {
        return None;
    }
    let met_by = |in_time: &dyn Fn(&Cut) -> bool| {
        let met = (0..).zip(cuts).filter(|(_, cut)| in_time(cut));
        met.fold(0u128, |all, (index, _)| all | 1 << index)
    };
    let mut ways: Vec<Picked> = vec![Picked::default()];
    for time in 0..times {
        let here: Times = 1 << time;
        let place: Times = 1 << (times - 1 - time);
        let as_window = met_by(&|cut| (cut.rolls | cut.updates) & here != 0);
        let as_alone = met_by(&|cut| cut.updates & here != 0);
        // A cut whose times have all passed must be satisfied by now.
        let due = met_by(&|cut| (cut.rolls | cut.updates) >> time >> 1 == 0);
        let is_fixed = fixed.is_some_and(|fixed| fixed & here != 0);
        let mut next: Vec<Picked> = Vec::new();
        for way in ways {
            let as_window = Picked {
                met: way.met | as_window,
                windows: way.windows + 1,
                of_windows: way.of_windows | place,
                ..way
            };
            let as_alone = Picked {
                met: way.met | as_alone,
                alone: way.alone + 1,
                of_alone: way.of_alone | place,
                ..way
            };
            let offered = if is_fixed {
                [Some(as_window), None, None]
            } else {
                [
                    Some(way),
                    Some(as_window).filter(|with| fixed.is_none() && with.met != way.met),
                    Some(as_alone).filter(|with| with.met != way.met),
                ]
            };
            for offered in offered.into_iter().flatten().filter(|way| way.met & due == due) {
                if !next.iter().any(|known| known.beats(&offered)) {
                    next.retain(|known| !offered.beats(known));
                    next.push(offered);
                }
            }
        }
        work.spend(next.len() * next.len() / 32);
        if next.len() > MOST_WAYS {
            return None;
        }
        ways = next;
    }
    let best = ways.into_iter().min_by_key(Picked::order)?;
    let back = |places: Times| {
        let set = (0..times).filter(|time| places >> (times - 1 - time) & 1 == 1);
        set.fold(0, |all: Times, time| all | 1 << time)
    };
    Some(Chosen {
        windows: back(best.of_windows),
        alone: back(best.of_alone),
    })
}

/// A partial choice of times.
#[derive(Clone, Copy, Default)]
struct Picked {
    /// The cuts that it satisfies.
    met: u128,
    windows: u32,
    alone: u32,
    /// The windows and the times with updates only, as numbers that are smaller for later times.
    of_windows: Times,
    of_alone: Times,
}

impl Picked {
    const fn order(&self) -> (u32, u32, Times, Times) {
        (self.windows, self.alone, self.of_windows, self.of_alone)
    }

    /// Whether the other cannot become better than this one.
    fn beats(&self, other: &Self) -> bool {
        other.met & !self.met == 0 && self.order() <= other.order()
    }
}

/// The cuts that do not contain another cut. Whatever satisfies these satisfies all.
pub(super) fn needed(cuts: &[Cut]) -> Vec<Cut> {
    let is_within = |inner: &Cut, outer: &Cut| {
        (inner.rolls | inner.updates) & !(outer.rolls | outer.updates) == 0
            && inner.updates & !outer.updates == 0
    };
    let mut needed: Vec<Cut> = Vec::new();
    for cut in cuts {
        if !needed.iter().any(|other| is_within(other, cut)) {
            needed.retain(|other| !is_within(cut, other));
            needed.push(*cut);
        }
    }
    needed
}

/// The sets of `windows` windows that satisfy the cuts, latest first, up to a limit; and whether the list is complete.
pub(super) fn choices(cuts: &[Cut], times: usize, windows: u32, at_most: usize) -> (Vec<Times>, bool) {
    let mut found = Vec::new();
    // The chosen windows, and the first time that is still undecided.
    let mut open: Vec<(Times, usize)> = vec![(0, 0)];
    for _ in 0..MOST_SETS {
        let Some((chosen, first)) = open.pop() else { break };
        if chosen.count_ones() == windows {
            if cuts.iter().all(|cut| cut.rolls & chosen != 0) {
                found.push(chosen);
            }
            if found.len() == at_most {
                return (found, open.is_empty());
            }
            continue;
        }
        let passed: Times = (1 << first) - 1;
        let is_lost = |cut: &&Cut| cut.rolls & chosen == 0 && cut.rolls & !passed == 0;
        if cuts.iter().any(|cut| is_lost(&cut)) {
            continue;
        }
        // The latest is examined first.
        open.extend((first..times).map(|time| (chosen | 1 << time, time + 1)));
    }
    (found, open.is_empty())
}

/// The cut for a part that has no way with the current choice; `fails` says whether it has none for another choice,
/// with rolls in the first times and updates in the second.
pub(super) fn cut(chosen: Chosen, times: usize, fails: impl Fn(Times, Times) -> bool) -> Cut {
    let all: Times = (1 << times) - 1;
    let (windows, updates) = (chosen.windows, chosen.updates_in());
    if fails(windows, all) {
        let most = widened(windows, times, |windows| fails(windows, all));
        return Cut {
            rolls: all & !most,
            updates: 0,
        };
    }
    if fails(updates, updates) {
        let most = widened(updates, times, |both| fails(both, both));
        return Cut {
            rolls: 0,
            updates: all & !most,
        };
    }
    let most_updates = widened(updates, times, |updates| fails(windows, updates));
    let most_windows = widened(windows, times, |windows| fails(windows, windows | most_updates));
    Cut {
        rolls: all & !most_windows,
        updates: all & !(most_updates | most_windows),
    }
}

/// The times with as many at the beginning and then at the end as possible for which `fails` is still true.
fn widened(times: Times, number: usize, fails: impl Fn(Times) -> bool) -> Times {
    let first = |count: usize| times | ((1 << count) - 1);
    let with_first = first(most(number, |count| fails(first(count))));
    let last = |count: usize| with_first | (((1 << count) - 1) << (number - count));
    last(most(number, |count| fails(last(count))))
}

/// The highest number for which `fails` is true; it is true for 0.
fn most(number: usize, fails: impl Fn(usize) -> bool) -> usize {
    let (mut low, mut high) = (0, number);
    while low < high {
        let middle = usize::midpoint(low, high + 1);
        if fails(middle) {
            low = middle;
        } else {
            high = middle - 1;
        }
    }
    low
}
