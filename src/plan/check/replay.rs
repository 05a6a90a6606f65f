//! Runs through the steps of a plan.

use super::InvalidPlan;
use super::rollback::RollbackReplay;
use super::state::PlanReplay;
use crate::inventory::Inventory;
use crate::inventory::version::Minor;
use crate::plan::options::PlanOptions;
use crate::plan::steps::{Plan, Reason};
use crate::platforms;
use crate::policy::skew_policy::Policy;

/// Checks that `plan` upgrades `inventory` as far as it claims, and that no state on the way breaks a rule that was not
/// broken before.
pub fn check(
    inventory: &Inventory,
    policy: &Policy,
    target: Minor,
    options: &PlanOptions,
    plan: &Plan,
) -> Result<(), InvalidPlan> {
    let Some(mut replay) = PlanReplay::new(inventory, policy, options) else {
        return Err(InvalidPlan::End(
            "no kube-apiserver's version is known".to_owned(),
        ));
    };
    // Nothing is known of the version that the platform will choose.
    (replay.managers)
        .retain(|it| platforms::as_platform_chosen_cloud_manager(it.component, inventory).is_none());
    for (index, step) in plan.steps.iter().enumerate() {
        replay.step = index + 1;
        replay.apply_step(step)?;
        if let Reason::MakesWay { step: later } = step.reason
            && (later <= step.number || later > plan.steps.len())
        {
            return Err(InvalidPlan::Impossible {
                step: step.number,
                what: format!("it makes way for step {later}, which does not come after it"),
            });
        }
    }
    replay.check_final_state(target, plan)
}

/// Checks that `plan` takes the control plane of `inventory` back to `target` in the right order, and that no state on
/// the way breaks a rule that was not broken before.
pub fn check_rollback(
    inventory: &Inventory,
    policy: &Policy,
    target: Minor,
    plan: &Plan,
) -> Result<(), InvalidPlan> {
    let options = PlanOptions::default();
    let Some(mut replay) = PlanReplay::new(inventory, policy, &options) else {
        return Err(InvalidPlan::End(
            "no kube-apiserver's version is known".to_owned(),
        ));
    };
    RollbackReplay::new(&mut replay, target).replay_plan(plan)
}
