//! Random clusters for the planner, and a solver that tries every sequence of steps.

pub(crate) mod case;
pub(crate) mod solver;
pub(crate) mod world;

use kubectl_skew::Minor;
use kubectl_skew::inventory::Inventory;
use kubectl_skew::plan::steps::PlanOutcome;
use kubectl_skew::plan::{PlanOptions, upgrade};
use kubectl_skew::policy::skew_policy::Policy;

/// The plan alone.
pub(crate) fn plan(
    inventory: &Inventory,
    policy: &Policy,
    target: Minor,
    options: &PlanOptions,
) -> PlanOutcome {
    upgrade(inventory, policy, target, options).0
}
