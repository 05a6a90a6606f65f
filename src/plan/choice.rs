//! Chooses the times in which all parts move: it finds what each part needs, and `windows` finds the fewest times that
//! satisfy all of them.

use super::alone::{self, Alone};
use super::bound_table::Times;
use super::solver::{Cheapest, Solver};
use super::way::Counts;
use super::windows::{self, Chosen, Cut};

/// Chooses the times for the parts of a solver.
pub(super) struct Chooser<'a> {
    pub(super) solver: &'a Solver<'a>,
    /// The parts that need to be checked: those that move something, and of equal parts only one.
    pub(super) asked: Vec<usize>,
    pub(super) parts: &'a [Cheapest],
    /// The requirements that are known from the beginning.
    first: Vec<Cut>,
}

/// Windows, and the cost of each part with them.
type Trade = (Times, Vec<Counts>);

/// Whether updates are limited to certain times too.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Updates {
    AtAnyTime,
    Held,
}

impl<'a> Chooser<'a> {
    pub(super) fn new(solver: &'a Solver<'a>, parts: &'a [Cheapest]) -> Self {
        let is_asked =
            |&part: &usize| parts[part].is_busy && parts[part].like == part && !parts[part].is_rough;
        let mut first = Vec::new();
        // A part whose cheapest way is unknown keeps the way that was found.
        for part in (0..parts.len()).filter(|&part| parts[part].is_rough) {
            let (rolls, updates) = solver.times_of_cheapest(part);
            let times = |times: Times| {
                (0..=solver.model.last)
                    .map(|time| 1 << time)
                    .filter(move |time| times & time != 0)
            };
            first.extend(times(rolls).map(|rolls| Cut { rolls, updates: 0 }));
            first.extend(times(updates).map(|updates| Cut { rolls: 0, updates }));
        }
        Self {
            solver,
            asked: (0..parts.len()).filter(is_asked).collect(),
            parts,
            first,
        }
    }

    fn everything(&self) -> Chosen {
        Chosen {
            windows: self.solver.all,
            alone: 0,
        }
    }

    fn targets(&self, updates: Updates) -> Vec<Counts> {
        let counts = self.parts.iter().map(|part| part.counts);
        counts
            .map(|counts| match updates {
                Updates::AtAnyTime => with_any_updates(counts),
                Updates::Held => counts,
            })
            .collect()
    }

    /// The fewest windows in which no part costs more than without this limit.
    pub(super) fn fewest_windows(&self) -> Option<Chosen> {
        self.meet(
            &mut self.of_rolls(),
            None,
            Updates::AtAnyTime,
            &self.targets(Updates::AtAnyTime),
        )
    }

    /// The windows and the times with updates only, and the cost of each part with them.
    pub(super) fn choose(&self) -> (Chosen, Vec<Counts>) {
        let targets = self.targets(Updates::Held);
        let any = self.targets(Updates::AtAnyTime);
        let mut of_rolls = self.of_rolls();
        let fewest = self.meet(&mut of_rolls, None, Updates::AtAnyTime, &any);
        let mut cuts = [&self.first[..], &of_rolls].concat();
        // Usually the updates allow as few windows as the rolls do.
        let both = self.meet(&mut cuts, None, Updates::Held, &targets);
        match (fewest, both) {
            (Some(fewest), Some(both)) if fewest.windows.count_ones() < both.windows.count_ones() => {
                self.trade(fewest, &of_rolls, targets)
            }
            (Some(_), Some(both)) => (both, targets),
            (_, both) => {
                self.solver.is_proved.set(false);
                (both.unwrap_or_else(|| self.everything()), targets)
            }
        }
    }

    fn of_rolls(&self) -> Vec<Cut> {
        self.first
            .iter()
            .copied()
            .filter(|cut| cut.updates == 0)
            .collect()
    }

    /// The choice if the fewest windows need more updates than the parts need by themselves. Of all sets of that many
    /// windows, it takes the one with the fewest updates, then the fewest times with updates only, then the latest.
    fn trade(&self, first: Chosen, cuts: &[Cut], targets: Vec<Counts>) -> (Chosen, Vec<Counts>) {
        let times = self.solver.model.last + 1;
        let (candidates, are_all) = windows::choices(
            cuts,
            times,
            first.windows.count_ones(),
            self.solver.model.budget.window_sets,
        );
        self.solver.is_proved.update(|is_proved| is_proved & are_all);
        let trades = candidates
            .into_iter()
            .filter_map(|windows| Some((windows, self.within(windows, &targets)?)));
        let trades: Vec<Trade> = trades.collect();
        let updates = |(_, counts): &Trade| counts.iter().map(|counts| counts.updates).sum::<u32>();
        let fewest = trades.iter().map(updates).min();
        let ties = trades.into_iter().filter(|trade| Some(updates(trade)) == fewest);
        let chosen = ties.filter_map(|(windows, counts)| {
            let chosen = self.meet(&mut self.first.clone(), Some(windows), Updates::Held, &counts)?;
            Some((chosen, counts))
        });
        let fewest = chosen.min_by_key(|(chosen, _)| chosen.alone.count_ones());
        fewest.unwrap_or_else(|| {
            self.solver.is_proved.set(false);
            (self.everything(), targets)
        })
    }

    /// The cost of each part with these windows and updates at any time; `None` if a part needs another window.
    fn within(&self, windows: Times, targets: &[Counts]) -> Option<Vec<Counts>> {
        let mut counts = targets.to_vec();
        for &part in &self.asked {
            let at_most = with_any_updates(targets[part]);
            let Some(found) = self.solver.within(part, windows, self.solver.all, at_most) else {
                self.solver.is_proved.set(false);
                return None;
            };
            counts[part] = found.ok()?;
        }
        // Equal parts need the same number of additional updates.
        for (part, known) in self.parts.iter().enumerate() {
            counts[part].updates = counts[known.like].updates;
        }
        Some(counts)
    }

    /// The fewest times in which every part has a way; `None` if they are not found.
    fn meet(
        &self,
        cuts: &mut Vec<Cut>,
        fixed: Option<Times>,
        updates: Updates,
        targets: &[Counts],
    ) -> Option<Chosen> {
        self.meet_with(cuts, updates, targets, |cuts| self.fewest(cuts, fixed))
    }

    pub(super) fn fewest(&self, cuts: &[Cut], fixed: Option<Times>) -> Option<Chosen> {
        let model = self.solver.model;
        windows::fewest(cuts, model.last + 1, fixed, &model.budget.least)
    }

    /// Adds cuts until `pick` chooses times in which every part has a way.
    pub(super) fn meet_with(
        &self,
        cuts: &mut Vec<Cut>,
        updates: Updates,
        targets: &[Counts],
        pick: impl Fn(&[Cut]) -> Option<Chosen>,
    ) -> Option<Chosen> {
        loop {
            let chosen = pick(cuts)?;
            let updates_in = match updates {
                Updates::AtAnyTime => self.solver.all,
                Updates::Held => chosen.updates_in(),
            };
            let mut failing = None;
            for &part in &self.asked {
                if !self
                    .solver
                    .has_way(part, chosen.windows, updates_in, targets[part])?
                {
                    // With a new requirement, the next choice may also satisfy the other parts.
                    failing = Some(part);
                    break;
                }
            }
            let Some(part) = failing else { return Some(chosen) };
            cuts.extend(self.cuts(part, (chosen, updates_in), targets[part]));
        }
    }

    /// The requirements of a part that has no way with the current choice.
    fn cuts(&self, part: usize, (chosen, updates_in): (Chosen, Times), target: Counts) -> Vec<Cut> {
        let times = self.solver.model.last + 1;
        // If a single piece already has no way by itself, its requirement is stricter and found faster.
        let culprit = self
            .alone(part, target)
            .take_while(|_| !self.solver.model.budget.least.is_spent())
            .find(|(alone, at_most)| alone.spans(chosen.windows, updates_in, *at_most).is_none());
        let Some((alone, at_most)) = culprit else {
            return vec![windows::cut(chosen, times, |rolls_in, updates_in| {
                self.solver.has_way(part, rolls_in, updates_in, target) == Some(false)
            })];
        };
        let spans = alone
            .spans(self.solver.all, self.solver.all, at_most)
            .unwrap_or_default();
        let rolls = spans.rolls.into_iter().map(|span| Cut {
            rolls: alone::times(span),
            updates: 0,
        });
        let updates = spans.updates.into_iter().map(|span| Cut {
            rolls: 0,
            updates: alone::times(span),
        });
        let cuts: Vec<Cut> = rolls.chain(updates).collect();
        let is_met = |cut: &Cut| cut.rolls & chosen.windows != 0 || cut.updates & updates_in != 0;
        if cuts.iter().all(is_met) {
            return vec![windows::cut(chosen, times, |rolls_in, updates_in| {
                alone.spans(rolls_in, updates_in, at_most).is_none()
            })];
        }
        cuts
    }

    /// Each piece of a part with each of its units, and its highest possible cost if everything else has its least
    /// cost.
    fn alone(&self, part: usize, target: Counts) -> impl Iterator<Item = (Alone<'a>, Counts)> {
        let lowest = self.solver.lowest(part);
        let of = self.solver.part(part);
        let pairs = of.pieces.iter().enumerate().flat_map(|(piece, of_piece)| {
            (0..of_piece.units.len().max(1)).map(move |position| (piece, position))
        });
        let solver = self.solver;
        pairs.map(move |(piece, position)| {
            let others = lowest.counts.before_windows - lowest.pieces[piece];
            let own = of.pieces[piece]
                .units
                .get(position)
                .map_or(0, |&unit| lowest.units[unit]);
            let at_most = Counts {
                before_windows: target.before_windows.saturating_sub(others),
                updates: match target.updates {
                    u32::MAX => u32::MAX,
                    // With more rolls than their least, the other units may need fewer updates.
                    updates if target.before_windows > lowest.counts.before_windows => updates,
                    updates => updates.saturating_sub(lowest.counts.updates - own),
                },
            };
            let bound = &solver.bounds().of(part, piece)[position];
            (
                Alone::new(
                    solver.model,
                    of,
                    &of.pieces[piece],
                    position,
                    bound,
                    &solver.model.budget.least,
                ),
                at_most,
            )
        })
    }
}

const fn with_any_updates(counts: Counts) -> Counts {
    Counts {
        updates: u32::MAX,
        ..counts
    }
}
