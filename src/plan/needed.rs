//! Whether a goal gets a plan, and of which kind.

use std::borrow::Cow;

use super::facts::PlanFacts;
use super::options::PlanOptions;
use super::patch::cut_plan_before_patch;
use super::rest::Rest;
use super::rollback;
use super::steps::Planned;
use super::upgrade::upgrade;
use crate::inventory::Inventory;
use crate::inventory::runs::RunningState;
use crate::policy::assessment::Assessment;
use crate::policy::skew_policy::Policy;
use crate::policy::target::TargetKind;

/// Makes a plan if the target is an upgrade or a rollback, or if a step can do some remaining work of the goal. Otherwise
/// `None`.
pub(crate) fn plan_if_needed(
    rest: &Rest,
    inventory: &Inventory,
    policy: &Policy,
    assessment: &Assessment,
    flags: PlanOptions,
) -> Option<(Planned, PlanFacts)> {
    if rest.goal.is_passed {
        return None;
    }
    let is_asked = match assessment.target.as_ref().map(|asked| asked.kind) {
        Some(TargetKind::Hop(_) | TargetKind::Nodes(_) | TargetKind::Rollback(_)) => true,
        // No node may get a patch until all kube-apiservers run it.
        Some(TargetKind::Patch) if !rest.may_nodes_move_to_goal() => return None,
        _ => false,
    };
    let goal = rest.goal.minor();
    // A patch below that of the newest kube-apiserver is refused, but the upgrade that is under way must go on.
    let is_under_way = assessment
        .apiservers
        .is_some_and(|it| !rest.is_rollback && it.hi == goal && it.lo.next() == goal);
    let is_needed = is_asked || rest.needs_plan() && (rest.may_nodes_move_to_goal() || is_under_way);
    let may_mend = rest.may_nodes_move_to_goal() && !rest.is_rollback && assessment.in_policy == Some(false);
    if !is_needed && !may_mend {
        return None;
    }
    let mut planned = if rest.is_rollback {
        (rollback::plan(inventory, policy, goal), PlanFacts::default())
    } else {
        // On nodes that are leaving, a kube-proxy that the goal does not wait for gets no step once no limit depends on
        // it.
        let mut planned = Cow::Borrowed(inventory);
        if rest.may_nodes_move_to_goal() && !may_mend {
            let runs = RunningState::of(inventory);
            for (at, _) in inventory
                .nodes
                .iter()
                .enumerate()
                .filter(|(_, it)| it.is_leaving())
            {
                planned.to_mut().nodes[at]
                    .proxies
                    .retain(|it| runs.needs_version_of(it));
            }
        }
        upgrade(&planned, policy, goal, &flags.with_unfinished_work(rest))
    };
    if let Planned::Plan(plan) = &mut planned.0 {
        cut_plan_before_patch(plan, rest, inventory);
    }
    let has_steps = matches!(&planned.0, Planned::Plan(plan) if !plan.steps.is_empty());
    (is_needed || has_steps).then_some(planned)
}
