//! Finds the moves for the whole cluster: how far the control plane gets, the cost of each part by itself, the windows
//! for all parts, and then the way of each part within them.

use super::bounds::Bounds;
use super::choice::Chooser;
use super::cluster::Cluster;
use super::hops::Hops;
use super::lateness;
use super::model::{Model, Scale};
use super::options::Settings;
use super::solver::{DeadEnd, Solver};
use super::violations::Skew;
use super::way::Way;
use super::work::Budget;
use crate::inventory::version::Minor;

/// The input of the planner.
pub(super) struct Task<'a> {
    pub(super) cluster: &'a Cluster,
    pub(super) hops: &'a Hops,
    pub(super) skew: &'a Skew<'a>,
    pub(super) budget: &'a Budget,
    pub(super) settings: Settings,
    pub(super) target: Minor,
    /// The lowest minor that anything may be moved to, and the newest that anything runs today.
    pub(super) base: Minor,
    pub(super) newest: Minor,
}

/// The least ways of all parts.
pub(super) struct Solution {
    /// The last time; the hop after it is not made.
    pub(super) last: usize,
    /// The way of each part.
    pub(super) ways: Vec<Way>,
    /// Whether it is proved that no better solution exists.
    pub(super) is_proved: bool,
    /// The least number of node rolls in any solution.
    pub(super) lower_bound: usize,
    /// The part that prevents the next hop, if the target is not reached.
    pub(super) dead_end: Option<DeadEnd>,
}

impl<'a> Task<'a> {
    pub(super) fn model(&self, last: usize) -> Model<'a> {
        let minors = usize::from(self.target.number() - self.base.number()) + 1;
        let times = self.hops.times.len();
        Model {
            cluster: self.cluster,
            hops: self.hops,
            skew: self.skew,
            budget: self.budget,
            settings: self.settings,
            target: self.target,
            base: self.base,
            newest: self.newest,
            last,
            is_whole: last + 1 == times && self.hops.obstacle.is_none(),
            scale: Scale::new(self.cluster, times, minors, self.settings.keep_rollback),
        }
    }

    /// The least moves to the target, or to the last minor that can be reached.
    pub(super) fn solve(&self) -> Solution {
        let mut last = self.hops.times.len() - 1;
        // The target is tried first. If it fails, each try halves the times between these two.
        let mut reached: Option<Solution> = None;
        let (mut failed, mut dead_end) = (last + 1, None::<DeadEnd>);
        loop {
            match least(&Solver::new(&self.model(last))) {
                Ok(solution) => reached = Some(solution),
                Err(part) => (failed, dead_end) = (last, Some(part)),
            }
            if let Some(mut solution) = reached.take_if(|solution| solution.last + 1 == failed) {
                solution.is_proved &= dead_end.is_none_or(|it| it.is_certain);
                solution.dead_end = dead_end;
                return solution;
            }
            last = usize::midpoint(reached.as_ref().map_or(0, |solution| solution.last), failed);
        }
    }

    /// The windows and node rolls of the least moves to the target; `None` if it is not reached, or if they are
    /// not proved to be the least.
    pub(super) fn price(&self) -> Option<(usize, usize)> {
        let model = self.model(self.hops.times.len() - 1);
        let solver = Solver::new(&model);
        let parts = solver.cheapest_of_all().ok()?;
        let windows = Chooser::new(&solver, &parts)
            .fewest_windows()?
            .windows
            .count_ones();
        let rolls = parts.iter().map(|part| solver.rolls(part.counts)).sum();
        solver
            .is_proved
            .get()
            .then_some((usize::try_from(windows).ok()?, rolls))
    }
}

/// The least ways within the fewest common windows.
fn least(solver: &Solver<'_>) -> Result<Solution, DeadEnd> {
    let parts = solver.cheapest_of_all()?;
    let chooser = Chooser::new(solver, &parts);
    let (chosen, targets) = chooser.choose();
    let chosen = lateness::latest(&chooser, chosen, &targets);
    let bounds = Bounds::new(solver.model, chosen.windows, chosen.updates_in());
    let mut ways: Vec<Way> = Vec::with_capacity(parts.len());
    for (index, part) in parts.iter().enumerate() {
        let target = targets[index];
        // If a part costs no more than its pieces by themselves, this is also true with other numbers of nodes.
        let shared = ways
            .get(part.like)
            .filter(|way| way.after_updates == solver.lowest_by(&bounds, part.like).after_updates);
        let stored = || solver.take(part.like, chosen, targets[part.like]);
        ways.push(match shared {
            Some(way) => way.clone(),
            None if part.is_busy && !part.is_rough => {
                solver.best(&bounds, index, chosen, target).unwrap_or_else(stored)
            }
            None => stored(),
        });
    }
    let lower_bound = (0..parts.len())
        .map(|part| solver.rolls(solver.lowest(part).counts))
        .sum();
    Ok(Solution {
        last: solver.model.last,
        ways,
        is_proved: solver.is_proved.get(),
        lower_bound,
        dead_end: None,
    })
}
