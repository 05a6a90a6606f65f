//! Limits on the work for a plan. They count steps and not time, so the same cluster always gets the same plan.

use std::cell::Cell;

/// For one search. A step is to find the schedules of a group once.
pub(crate) const ONE_SEARCH: u64 = 1_000_000;
/// For all searches for the least schedule.
const LEAST: u64 = 2_500_000;
/// For all searches for any schedule, which follow where the others were stopped.
const ANY: u64 = 2_000_000;
/// For all tables that are made for single groups. A step is one class in one state.
const TABLES: u64 = 4_000_000;

/// The steps that are left.
#[derive(Debug)]
pub(crate) struct Work(Cell<u64>);

impl Work {
    pub(crate) const fn new(steps: u64) -> Self {
        Self(Cell::new(steps))
    }

    pub(crate) const fn left(&self) -> u64 {
        self.0.get()
    }

    pub(crate) const fn is_spent(&self) -> bool {
        self.left() == 0
    }

    pub(crate) fn spend(&self, steps: usize) {
        self.0.set(self.left().saturating_sub(steps as u64));
    }

    /// Runs `task` with at most this many of the steps.
    pub(crate) fn lend<T>(&self, at_most: u64, task: impl FnOnce(&Self) -> T) -> T {
        let lent = at_most.min(self.left());
        let lent_work = Self::new(lent);
        let result = task(&lent_work);
        self.0.set(self.left() - (lent - lent_work.left()));
        result
    }
}

/// All limits of a plan.
#[derive(Debug)]
pub(crate) struct Budget {
    /// For the least plan.
    pub least: Work,
    /// For any plan, if the least is not found.
    pub any: Work,
    /// For lower bounds.
    pub tables: Work,
    /// The most updates in a plan. Each is a step with its own commands.
    pub updates: u32,
    /// The sets of windows that are tried if few windows and few updates are conflicting goals.
    pub window_sets: usize,
}

impl Default for Budget {
    fn default() -> Self {
        Self {
            least: Work::new(LEAST),
            any: Work::new(ANY),
            tables: Work::new(TABLES),
            updates: 20_000,
            window_sets: 300,
        }
    }
}
