//! Limits on the work for a plan. They count steps and not time, so the same cluster always gets the same plan.

use std::cell::Cell;

/// The work limit for one search. One unit of work is to find the reachable versions of a node group once.
pub(crate) const STEPS_PER_SEARCH: u64 = 1_000_000;
/// The work limit for all searches for the cheapest schedule together, in the units of [`STEPS_PER_SEARCH`].
const CHEAPEST_SEARCH_STEPS: u64 = 2_500_000;
/// The work limit for all searches that accept any valid schedule. They run where a search for the cheapest has reached
/// its own limit.
const FALLBACK_SEARCH_STEPS: u64 = 2_000_000;
/// The work limit for computing all tables of least costs for single node groups. One unit is to check one class of
/// identical nodes at one set of versions.
const TABLE_STEPS: u64 = 4_000_000;

/// The units of computing work that a search may still spend.
#[derive(Debug)]
pub(crate) struct WorkAllowance(Cell<u64>);

impl WorkAllowance {
    pub(crate) const fn new(search_steps: u64) -> Self {
        Self(Cell::new(search_steps))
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

    /// Runs `task` with an allowance of at most `max_steps` of the remaining units of work, and deducts the units that it
    /// used.
    pub(crate) fn run_with_at_most<T>(&self, max_steps: u64, task: impl FnOnce(&Self) -> T) -> T {
        let lent = max_steps.min(self.steps_left());
        let lent_work = Self::new(lent);
        let result = task(&lent_work);
        self.0.set(self.steps_left() - (lent - lent_work.steps_left()));
        result
    }
}

/// The limits on the computing work that the planner may spend on one plan.
#[derive(Debug)]
pub(crate) struct SearchBudget {
    /// The computing work that is left for finding the cheapest plan.
    pub least: WorkAllowance,
    /// The computing work that is left for finding any valid plan, if the cheapest is not found.
    pub any: WorkAllowance,
    /// The computing work that is left for the tables of lower cost bounds, which guide the search.
    pub tables: WorkAllowance,
    /// The most updates of kube-proxy workloads that a plan may have. Each is a step with its own commands.
    pub updates: u32,
    /// How many sets of maintenance windows are tried, if the fewest windows and the fewest kube-proxy updates cannot
    /// both be had.
    pub window_sets: usize,
}

impl Default for SearchBudget {
    fn default() -> Self {
        Self {
            least: WorkAllowance::new(CHEAPEST_SEARCH_STEPS),
            any: WorkAllowance::new(FALLBACK_SEARCH_STEPS),
            tables: WorkAllowance::new(TABLE_STEPS),
            updates: 20_000,
            window_sets: 300,
        }
    }
}
