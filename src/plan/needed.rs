//! Whether a goal gets a plan, and of which kind.

use std::borrow::Cow;

use super::facts::PlanFacts;
use super::options::PlanOptions;
use super::patch::drop_steps_awaiting_apiserver_patch;
use super::rest::TargetProgress;
use super::rollback;
use super::steps::PlanOutcome;
use super::upgrade::upgrade;
use crate::inventory::Inventory;
use crate::inventory::runs::ClusterHealth;
use crate::policy::assessment::Assessment;
use crate::policy::skew_policy::Policy;
use crate::policy::target::TargetKind;

/// Makes a plan if the target is an upgrade or a rollback, or if a step can upgrade some component that has not reached
/// the requested version yet. Otherwise `None`.
pub(crate) fn plan_if_needed(
    progress: &TargetProgress,
    inventory: &Inventory,
    policy: &Policy,
    assessment: &Assessment,
    flags: PlanOptions,
) -> Option<(PlanOutcome, PlanFacts)> {
    if progress.goal.is_passed {
        return None;
    }
    let is_asked = match assessment.target.as_ref().map(|asked| asked.kind) {
        Some(TargetKind::Hop(_) | TargetKind::Nodes(_) | TargetKind::Rollback(_)) => true,
        // No node may get a patch until all kube-apiservers run it.
        Some(TargetKind::Patch) if !progress.is_control_plane_ready_for_nodes() => return None,
        _ => false,
    };
    let goal = progress.goal.minor();
    // A patch below that of the newest kube-apiserver is refused, but the upgrade that is under way must go on.
    let is_under_way = assessment
        .apiservers
        .is_some_and(|it| !progress.is_rollback && it.hi == goal && it.lo.next() == goal);
    let is_needed = is_asked
        || progress.has_minor_version_change_left()
            && (progress.is_control_plane_ready_for_nodes() || is_under_way);
    let may_mend = progress.is_control_plane_ready_for_nodes()
        && !progress.is_rollback
        && assessment.in_policy == Some(false);
    if !is_needed && !may_mend {
        return None;
    }
    let mut planned = if progress.is_rollback {
        (rollback::plan(inventory, policy, goal), PlanFacts::default())
    } else {
        // On nodes that are leaving, a kube-proxy that the goal does not wait for gets no step once no limit depends on
        // it.
        let mut planned = Cow::Borrowed(inventory);
        if progress.is_control_plane_ready_for_nodes() && !may_mend {
            let runs = ClusterHealth::of(inventory);
            for (at, _) in inventory
                .nodes
                .iter()
                .enumerate()
                .filter(|(_, it)| it.is_being_removed_or_stopped())
            {
                planned.to_mut().nodes[at]
                    .proxies
                    .retain(|it| runs.must_proxy_reach_target(it));
            }
        }
        upgrade(
            &planned,
            policy,
            goal,
            &flags.with_unfinished_platform_upgrade(progress),
        )
    };
    if let PlanOutcome::Plan(plan) = &mut planned.0 {
        drop_steps_awaiting_apiserver_patch(plan, progress, inventory);
    }
    let has_steps = matches!(&planned.0, PlanOutcome::Plan(plan) if !plan.steps.is_empty());
    (is_needed || has_steps).then_some(planned)
}
