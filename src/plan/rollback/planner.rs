//! Makes the plan of a rollback. Every plan is replayed by the check before it is returned.

use super::order::{Deadlock, Rollback};
use crate::inventory::Inventory;
use crate::inventory::apiservers::Apiservers;
use crate::inventory::version::Minor;
use crate::plan::check;
use crate::plan::options::{PlanOptions, Settings, WholePools};
use crate::plan::problem::build::Problem;
use crate::plan::problem::hops::rule_for_behind_today;
use crate::plan::steps::{Cause, Direction, Held, NoPlan, Obstacle, Plan, Planned};
use crate::plan::upgrade::why_too_little_was_read;
use crate::plan::write::rollback::RollbackWriter;
use crate::policy::rules;
use crate::policy::skew_policy::Policy;

/// The rollback of `inventory` to `target`.
///
/// There is always a result; if the target cannot be reached, the plan has an obstacle. Below a minCompatibility, and
/// for more than one minor, there is no plan.
pub fn plan(inventory: &Inventory, policy: &Policy, target: Minor) -> Planned {
    if let Some(why) = why_too_little_was_read(inventory) {
        return Planned::None(why);
    }
    // The options of an upgrade have no meaning in a rollback.
    let options = PlanOptions::default();
    let settings = Settings {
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
    let problem = Problem::of(inventory, &options, settings);
    let (Some(problem), Some(newest)) = (problem, Apiservers::newest_binary(inventory)) else {
        return Planned::None(NoPlan::NoServerVersion);
    };
    if problem
        .min_compatibility
        .is_some_and(|reported| target < reported)
    {
        return Planned::None(NoPlan::BelowMinCompatibility);
    }
    if target < newest.older_by(1) {
        return Planned::None(NoPlan::TooFarBack);
    }
    let mut rollback = Rollback::new(&problem, policy, target);
    let moves = rollback.find_order();
    let writer = RollbackWriter::new(inventory, &options, target, newest);
    let plan = match moves {
        Ok(moves) => match writer
            .manager_obstacle(&rollback)
            .or_else(|| obstacle_from_hop(inventory, &rollback))
        {
            None => writer.plan(&rollback, &moves),
            Some(obstacle) => writer.stopped_plan(&rollback, obstacle),
        },
        Err(stuck) => writer.stopped_plan(&rollback, obstacle_from_deadlock(inventory, &stuck, target)),
    };
    let plan = match check::check_rollback(inventory, policy, target, &plan) {
        Ok(()) => plan,
        Err(broken) => Plan {
            direction: Direction::Down,
            obstacle: Some(Obstacle {
                hop: None,
                object: None,
                rule: None,
                cause: Cause::Refused { broken },
            }),
            ..Plan::default()
        },
    };
    Planned::Plan(Box::new(plan))
}

fn obstacle_from_hop(inventory: &Inventory, rollback: &Rollback<'_>) -> Option<Obstacle> {
    let ((class, behind), newest) = (rollback.class_stranded_by_hop()?, rollback.target);
    let too_old = |(component, minor)| Cause::TooOld {
        component,
        minor,
        newest,
        held: Held::Rollback,
    };
    Some(Obstacle {
        hop: Some(newest),
        object: class.first_name(inventory),
        rule: Some(
            behind.map_or(&rules::apart::KUBE_PROXY_KUBELET, |(component, _)| {
                rule_for_behind_today(component)
            }),
        ),
        cause: behind.map_or(Cause::NoOrder { newest }, too_old),
    })
}

fn obstacle_from_deadlock(inventory: &Inventory, stuck: &Deadlock<'_>, target: Minor) -> Obstacle {
    let class = stuck.class;
    let held = match class.nodes.first() {
        None => Held::NotListed,
        Some(_) if !class.profile.is_planned => Held::Unread,
        Some(_) => Held::NoStep,
    };
    Obstacle {
        hop: Some(target),
        object: class.first_name(inventory),
        rule: Some(if stuck.is_kubelet() {
            &rules::rollback::KUBELET
        } else {
            &rules::rollback::KUBE_PROXY
        }),
        cause: Cause::TooNew {
            component: stuck.component,
            minor: stuck.minor,
            target,
            held,
        },
    }
}
