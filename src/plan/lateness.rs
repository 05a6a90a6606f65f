//! Chooses the times with updates only, so that the updates are as late as possible: the first decides, then the
//! second, and so on. The latest times do not always give that. With the times 1 and 3, two updates may need the first;
//! with the times 1 and 2, only one.
//!
//! The search is a branch and bound. If updates may use all times that are not forbidden, no choice among these times
//! is later. If they then use too many, the first undecided one is either forbidden or kept.

use super::bound_table::Times;
use super::bounds::Bounds;
use super::choice::{Chooser, Updates};
use super::search::{Objective, Outcome, Question};
use super::way::{Counts, Move};
use super::windows::{Chosen, Cut};

/// The number of updates in each time. The lower of two is the later one.
type Lateness = Vec<usize>;

/// The limit on work was reached.
struct Stopped;

/// The choice with the same windows and as many other times in which the updates are the latest.
pub(super) fn latest(chooser: &Chooser<'_>, chosen: Chosen, targets: &[Counts]) -> Chosen {
    let solver = chooser.solver;
    if chosen.alone == 0 || !solver.is_proved.get() {
        return chosen;
    }
    let mut copies = vec![0; chooser.parts.len()];
    for part in chooser.parts {
        copies[part.like] += 1;
    }
    let mut search = Branches {
        chooser,
        targets,
        copies,
        bounds: Bounds::new(solver.model, chosen.windows, solver.all),
        cuts: Vec::new(),
        chosen,
        best: None,
    };
    let searched = search.branch(chosen.alone, 0);
    if searched
        .and_then(|()| search.branch(solver.all & !chosen.windows, 0))
        .is_err()
    {
        solver.is_proved.set(false);
    }
    search.chosen
}

struct Branches<'a> {
    chooser: &'a Chooser<'a>,
    targets: &'a [Counts],
    /// For each part, the number of parts that have its way.
    copies: Vec<usize>,
    bounds: Bounds,
    cuts: Vec<Cut>,
    /// The best choice so far, and its updates.
    chosen: Chosen,
    best: Option<Lateness>,
}

impl Branches<'_> {
    /// Examines the choices within `allowed` that contain `kept`.
    fn branch(&mut self, allowed: Times, mut kept: Times) -> Result<(), Stopped> {
        let Some(lateness) = self.lateness(allowed)? else {
            return Ok(());
        };
        let times = (0..).zip(&lateness).filter(|(_, updates)| **updates > 0);
        let used = times.fold(0, |all: Times, (time, _)| all | 1 << time) & allowed;
        let most = self.chosen.alone.count_ones();
        while self.best.as_ref().is_none_or(|best| lateness < *best) {
            if used.count_ones() <= most {
                self.chosen.alone = used;
                self.best = Some(lateness);
                break;
            }
            if self.fewest(allowed, kept)? > most {
                break;
            }
            let first = 1 << (used & !kept).trailing_zeros();
            self.branch(allowed & !first, kept)?;
            kept |= first;
        }
        Ok(())
    }

    /// The latest updates if they may use these times besides the windows; `None` if a part has no way then.
    fn lateness(&self, allowed: Times) -> Result<Option<Lateness>, Stopped> {
        let solver = self.chooser.solver;
        let mut lateness = vec![0; solver.model.last + 1];
        let asked = self.chooser.asked.iter().copied();
        for part in asked.filter(|&part| self.targets[part].updates > 0) {
            let question = Question {
                rolls_in: self.chosen.windows,
                updates_in: self.chosen.windows | allowed,
                at_most: Some(self.targets[part]),
                objective: Objective::Whole,
            };
            let way = match solver.search(&self.bounds, part, &question) {
                Outcome::Found(way) => way,
                Outcome::NoWay => return Ok(None),
                Outcome::Stopped => return Err(Stopped),
            };
            for (all, moves) in lateness.iter_mut().zip(&way.moves) {
                let updates = moves.iter().filter(|moved| matches!(moved, Move::Update { .. }));
                *all += updates.count() * self.copies[part];
            }
            solver.keep(part, way);
        }
        Ok(Some(lateness))
    }

    /// The fewest times with updates only that are within `allowed` and contain `kept`.
    fn fewest(&mut self, allowed: Times, kept: Times) -> Result<u32, Stopped> {
        let (chooser, windows) = (self.chooser, self.chosen.windows);
        let pick = |cuts: &[Cut]| {
            let open = cuts.iter().filter(|cut| cut.updates & kept == 0);
            let narrowed = open.map(|&cut| Cut {
                updates: cut.updates & (allowed | windows),
                ..cut
            });
            let alone = chooser
                .fewest(&narrowed.collect::<Vec<_>>(), Some(windows))?
                .alone
                | kept;
            Some(Chosen { windows, alone })
        };
        let met = chooser.meet_with(&mut self.cuts, Updates::Held, self.targets, pick);
        Ok(met.ok_or(Stopped)?.alone.count_ones())
    }
}
