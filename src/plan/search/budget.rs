//! Limits on the work for a plan. They count steps and not time, so the same cluster always gets the same plan.

use std::cell::Cell;

/// The limit on steps for one search. A step is to find the schedules of a group once.
pub(crate) const STEPS_PER_SEARCH: u64 = 1_000_000;
/// The limit on steps for all searches for the cheapest schedule together.
const CHEAPEST_SEARCH_STEPS: u64 = 2_500_000;
/// The limit on steps for all searches that accept any schedule. They run where a search for the cheapest was stopped.
const FALLBACK_SEARCH_STEPS: u64 = 2_000_000;
/// The limit on steps for all tables that are made for single groups. A step is one class in one state.
const TABLE_STEPS: u64 = 4_000_000;

/// The number of steps that a search may still take.
#[derive(Debug)]
pub(crate) struct StepAllowance(Cell<u64>);

impl StepAllowance {
    pub(crate) const fn new(steps: u64) -> Self {
        Self(Cell::new(steps))
    }

    pub(crate) const fn steps_left(&self) -> u64 {
        self.0.get()
    }

    pub(crate) const fn is_spent(&self) -> bool {
        self.steps_left() == 0
    }

    pub(crate) fn spend(&self, steps: usize) {
        self.0.set(self.steps_left().saturating_sub(steps as u64));
    }

    /// Runs `task` with at most `at_most` of the remaining steps, and deducts the steps that it used.
    pub(crate) fn run_with_at_most<T>(&self, at_most: u64, task: impl FnOnce(&Self) -> T) -> T {
        let lent = at_most.min(self.steps_left());
        let lent_work = Self::new(lent);
        let result = task(&lent_work);
        self.0.set(self.steps_left() - (lent - lent_work.steps_left()));
        result
    }
}

/// All limits on the work for one plan.
#[derive(Debug)]
pub(crate) struct Budget {
    /// The work for finding the cheapest plan.
    pub least: StepAllowance,
    /// The work for finding any plan, if the cheapest is not found.
    pub any: StepAllowance,
    /// The work for the tables of lower bounds.
    pub tables: StepAllowance,
    /// The most updates in a plan. Each is a step with its own commands.
    pub updates: u32,
    /// How many sets of windows are tried if few windows and few updates are conflicting goals.
    pub window_sets: usize,
}

impl Default for Budget {
    fn default() -> Self {
        Self {
            least: StepAllowance::new(CHEAPEST_SEARCH_STEPS),
            any: StepAllowance::new(FALLBACK_SEARCH_STEPS),
            tables: StepAllowance::new(TABLE_STEPS),
            updates: 20_000,
            window_sets: 300,
        }
    }
}
