//! Runs through the steps of a plan.

use super::Broken;
use super::rollback::RollbackReplay;
use super::state::Replay;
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
) -> Result<(), Broken> {
    let Some(mut replay) = Replay::new(inventory, policy, options) else {
        return Err(Broken::End("no kube-apiserver's version is known".to_owned()));
    };
    // Nothing is known of the version that the platform will choose.
    (replay.managers)
        .retain(|it| platforms::terms_if_platform_chooses_version(it.component, inventory).is_none());
    for (index, step) in plan.steps.iter().enumerate() {
        replay.step = index + 1;
        replay.apply_step(step)?;
        if let Reason::MakesWay { step: later } = step.reason
            && (later <= step.number || later > plan.steps.len())
        {
            return Err(Broken::Impossible {
                step: step.number,
                what: format!("it makes way for step {later}, which does not come after it"),
            });
        }
    }
    replay.check_end(target, plan)
}

/// Checks that `plan` takes the control plane of `inventory` back to `target` in the right order, and that no state on
/// the way breaks a rule that was not broken before.
pub fn check_rollback(
    inventory: &Inventory,
    policy: &Policy,
    target: Minor,
    plan: &Plan,
) -> Result<(), Broken> {
    let options = PlanOptions::default();
    let Some(mut replay) = Replay::new(inventory, policy, &options) else {
        return Err(Broken::End("no kube-apiserver's version is known".to_owned()));
    };
    RollbackReplay::new(&mut replay, target).replay_plan(plan)
}
