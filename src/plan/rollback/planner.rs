//! Makes the plan of a rollback. Every plan is replayed by the check before it is returned.

use super::order::{RollbackState, StuckComponent};
use crate::inventory::Inventory;
use crate::inventory::apiservers::Apiservers;
use crate::inventory::version::Minor;
use crate::plan::check;
use crate::plan::options::{PlanOptions, PlanSettings, WholePools};
use crate::plan::problem::build::PlanningProblem;
use crate::plan::problem::hops::rule_for_too_old_today;
use crate::plan::steps::{Direction, NoPlan, Obstacle, ObstacleCause, Plan, PlanOutcome, StuckReason};
use crate::plan::upgrade::missing_data_that_prevents_plan;
use crate::plan::write::rollback::RollbackWriter;
use crate::policy::rules;
use crate::policy::skew_policy::Policy;

/// The rollback of `inventory` to `target`.
///
/// There is always a result; if the target cannot be reached, the plan has an obstacle. Below a kube-apiserver's
/// `--min-compatibility-version`, and for more than one minor, there is no plan.
pub fn plan(inventory: &Inventory, policy: &Policy, target: Minor) -> PlanOutcome {
    if let Some(why) = missing_data_that_prevents_plan(inventory) {
        return PlanOutcome::None(why);
    }
    // The options of an upgrade have no meaning in a rollback.
    let options = PlanOptions::default();
    let settings = PlanSettings {
        node_step_one: false,
        finish_nodes: false,
        whole_pools: WholePools::None,
        keep_rollback: false,
        lockstep: false,
        sets_one_version: false,
        is_lockstep_usual: false,
        updates_replace_nodes: false,
        groups_by_owner: false,
    };
    let problem = PlanningProblem::of(inventory, &options, settings);
    let (Some(problem), Some(newest)) = (problem, Apiservers::newest_binary_minor(inventory)) else {
        return PlanOutcome::None(NoPlan::NoServerVersion);
    };
    if problem
        .min_compatibility
        .is_some_and(|reported| target < reported)
    {
        return PlanOutcome::None(NoPlan::BelowMinCompatibility);
    }
    if target < newest.older_by(1) {
        return PlanOutcome::None(NoPlan::TooFarBack);
    }
    let mut rollback = RollbackState::new(&problem, policy, target);
    let moves = rollback.find_legal_rollback_order();
    let writer = RollbackWriter::new(inventory, &options, target, newest);
    let plan = match moves {
        Ok(moves) => match writer
            .obstacle_from_manager_skew(&rollback)
            .or_else(|| obstacle_if_rollback_breaks_node_skew(inventory, &rollback))
        {
            None => writer.write_plan(&rollback, &moves),
            Some(obstacle) => writer.empty_plan_blocked_by(&rollback, obstacle),
        },
        Err(stuck) => writer.empty_plan_blocked_by(
            &rollback,
            obstacle_from_stuck_component(inventory, &stuck, target),
        ),
    };
    let plan = match check::check_rollback(inventory, policy, target, &plan) {
        Ok(()) => plan,
        Err(broken) => Plan {
            direction: Direction::Down,
            obstacle: Some(Obstacle {
                hop: None,
                object: None,
                rule: None,
                cause: ObstacleCause::Refused { broken },
            }),
            ..Plan::default()
        },
    };
    PlanOutcome::Plan(Box::new(plan))
}

fn obstacle_if_rollback_breaks_node_skew(
    inventory: &Inventory,
    rollback: &RollbackState<'_>,
) -> Option<Obstacle> {
    let ((class, behind), newest) = (
        rollback.nodes_and_component_broken_by_rollback()?,
        rollback.target,
    );
    let too_old = |(component, minor)| ObstacleCause::TooOld {
        component,
        minor,
        newest,
        held: StuckReason::Rollback,
    };
    Some(Obstacle {
        hop: Some(newest),
        object: class.first_node_or_pod_name(inventory),
        rule: Some(
            behind.map_or(&rules::apart::KUBE_PROXY_KUBELET, |(component, _)| {
                rule_for_too_old_today(component)
            }),
        ),
        cause: behind.map_or(ObstacleCause::NoOrder { newest }, too_old),
    })
}

fn obstacle_from_stuck_component(
    inventory: &Inventory,
    stuck: &StuckComponent<'_>,
    target: Minor,
) -> Obstacle {
    let class = stuck.class;
    let held = match class.nodes.first() {
        None => StuckReason::NotListed,
        Some(_) if !class.profile.is_planned => StuckReason::Unread,
        Some(_) => StuckReason::NoStep,
    };
    Obstacle {
        hop: Some(target),
        object: class.first_node_or_pod_name(inventory),
        rule: Some(if stuck.is_kubelet() {
            &rules::rollback::KUBELET
        } else {
            &rules::rollback::KUBE_PROXY
        }),
        cause: ObstacleCause::TooNew {
            component: stuck.component,
            minor: stuck.minor,
            target,
            held,
        },
    }
}
