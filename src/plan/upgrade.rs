//! Makes the plan for an inventory and a target: the stages in their order. Every plan is replayed by the check before
//! it is returned.

use super::facts::{NodesLeftTooFarBehind, PlanFacts, PlatformUpgradedNodes, nodes_upgraded_without_need};
use super::options::{PlanOptions, PlanSettings, WholePools};
use super::problem::build::PlanningProblem;
use super::problem::hops::UpgradeTimeline;
use super::problem::violations::SkewRuleCache;
use super::search::budget::SearchBudget;
use super::search::task::PlanningTask;
use super::steps::{
    Alternative, NoPlan, Obstacle, ObstacleCause, Plan, PlanOutcome, PlanStrategy, Reason, StepKind,
};
use super::write::obstacle;
use super::write::step::StepWriter;
use super::write::upgrade::UpgradeWriter;
use super::{check, finish, lockstep};
use crate::inventory::Inventory;
use crate::inventory::read_gap::Resource;
use crate::inventory::version::Minor;
use crate::policy::skew_policy::Policy;

/// The widest span of minors that a plan can have.
const MAX_MINORS_IN_PLAN: u16 = 63;

/// Plans the steps that take `inventory` to `target`: the control plane upgrades, and before each of them only the node
/// and kube-proxy upgrades that it requires, or with `--lockstep` those of all nodes.
///
/// There is always a result; if the target cannot be reached, the plan has an obstacle. Every plan has passed
/// [`check::check`].
pub fn upgrade(
    inventory: &Inventory,
    policy: &Policy,
    target: Minor,
    options: &PlanOptions,
) -> (PlanOutcome, PlanFacts) {
    plan_upgrade_within_budget(&SearchBudget::default(), inventory, policy, target, options)
}

/// Plans like [`upgrade`], but the search may do only as much work as `budget` allows. Afterwards `budget` has what is
/// left.
pub(super) fn plan_upgrade_within_budget(
    budget: &SearchBudget,
    inventory: &Inventory,
    policy: &Policy,
    target: Minor,
    options: &PlanOptions,
) -> (PlanOutcome, PlanFacts) {
    if let Some(why) = missing_data_that_prevents_plan(inventory) {
        return (PlanOutcome::None(why), PlanFacts::default());
    }
    let settings = options.with_platform_defaults(inventory);
    let Some(problem) = PlanningProblem::of(inventory, options, settings) else {
        return (PlanOutcome::None(NoPlan::NoServerVersion), PlanFacts::default());
    };
    let plan = if target < problem.today.hi {
        empty_plan_blocked_by(ObstacleCause::TargetBelowNewest {
            newest: problem.today.hi,
        })
    } else {
        let plan_for = |inventory: &Inventory, problem: &PlanningProblem| {
            build_unchecked_plan(budget, inventory, policy, target, options, settings, problem)
        };
        let check = |plan: &Plan| check::check(inventory, policy, target, options, plan);
        let finishing = finish::plan_finishing_interrupted_upgrade(
            (inventory, &problem),
            (target, options),
            |after| Some(plan_for(after, &PlanningProblem::of(after, options, settings)?)),
            |plan| check(plan).is_ok(),
        );
        finishing.unwrap_or_else(|| {
            let plan = plan_for(inventory, &problem);
            check(&plan).map_or_else(
                |broken| empty_plan_blocked_by(ObstacleCause::Refused { broken }),
                |()| plan,
            )
        })
    };
    let mut plan = Plan {
        finish_nodes: settings.finish_nodes,
        whole_pools: upgrades_pools_as_a_whole(inventory, settings.whole_pools),
        ..plan
    };
    // The search treats the nodes that the platform's control plane step left unfinished as if the rollout listed them,
    // so their reason is corrected here.
    let rollout = options.rollout_node_names();
    let is_listed = |node: &String| inventory.node(node).is_some_and(|it| rollout.contains_node(it));
    for step in plan.steps.iter_mut().filter(|it| it.kind == StepKind::Kubelets) {
        let is_unfinished = |node| options.unfinished.nodes.contains(node);
        step.reason = match step.reason {
            Reason::Rollout | Reason::FinishNodes { .. } if step.nodes.iter().all(is_unfinished) => {
                Reason::FinishHop
            }
            Reason::Rollout if step.nodes.iter().any(is_listed) => continue,
            Reason::Rollout if settings.finish_nodes => Reason::FinishNodes { target },
            Reason::Rollout if step.nodes.iter().any(is_unfinished) => Reason::FinishHop,
            _ => continue,
        };
    }
    let in_lockstep = PlanSettings {
        lockstep: true,
        ..settings
    };
    let today = if in_lockstep.finishes_running_upgrade_first() {
        problem.today.hi
    } else {
        problem.today.lo
    };
    let outrun = || NodesLeftTooFarBehind::find_in_plan(inventory, &plan, today, options);
    let facts = PlanFacts {
        lockstep: settings.lockstep,
        followers: PlatformUpgradedNodes::find_in_plan(inventory, &plan),
        outrun: (!settings.lockstep).then(outrun).flatten(),
        may_stay: nodes_upgraded_without_need(&plan, || {
            let fewest = PlanOptions {
                finish_nodes: Some(false),
                ..options.clone()
            };
            let plan_fewest = || {
                plan_upgrade_within_budget(budget, inventory, policy, target, &fewest)
                    .0
                    .plan()
            };
            options
                .is_lockstep_only_by_platform_default(inventory)
                .then(plan_fewest)?
        }),
    };
    (PlanOutcome::Plan(Box::new(plan)), facts)
}

pub(super) fn missing_data_that_prevents_plan(inventory: &Inventory) -> Option<NoPlan> {
    let is_unread = |resource: Resource| {
        let mut gaps = inventory.gaps.iter();
        gaps.any(|gap| gap.required && gap.reason.lacks_list_of(resource))
    };
    if is_unread(Resource::Nodes) {
        Some(NoPlan::NodesNotRead)
    } else if is_unread(Resource::Pods) {
        Some(NoPlan::PodsNotRead)
    } else {
        None
    }
}

fn empty_plan_blocked_by(cause: ObstacleCause) -> Plan {
    Plan {
        obstacle: Some(Obstacle {
            hop: None,
            object: None,
            rule: None,
            cause,
        }),
        ..Plan::default()
    }
}

fn upgrades_pools_as_a_whole(inventory: &Inventory, whole_pools: WholePools) -> bool {
    let judged = inventory.nodes.iter().filter(|node| node.is_judged());
    whole_pools == WholePools::Labelled || judged.into_iter().any(|node| whole_pools.includes_pool_of(node))
}

fn build_unchecked_plan(
    budget: &SearchBudget,
    inventory: &Inventory,
    policy: &Policy,
    target: Minor,
    flags: &PlanOptions,
    flags_with_defaults: PlanSettings,
    problem: &PlanningProblem,
) -> Plan {
    let hops = UpgradeTimeline::new(problem, policy, target);
    let (base, newest) = lowest_target_and_newest_running_minor(problem, target);
    let skew = SkewRuleCache::new(policy, hops.all_apiserver_states(), base, newest.max(target));
    let task = |settings: PlanSettings| PlanningTask {
        problem,
        hops: &hops,
        skew: &skew,
        budget,
        settings,
        target,
        base,
        newest,
    };
    let task_of_plan = task(flags_with_defaults);
    let solution = if flags_with_defaults.lockstep {
        lockstep::solve_in_lockstep(&task_of_plan)
    } else {
        task_of_plan.solve()
    };
    let model = task_of_plan.model_ending_at(solution.last);
    let step_writer = StepWriter::new(inventory, flags);
    let mut writer = UpgradeWriter::new(&model, &step_writer);
    writer.write_steps(&solution.moves);
    let obstacle = match solution.dead_end {
        Some(dead_end) => {
            let versions = &writer.versions_after_written_steps()[dead_end.subproblem];
            Some(obstacle::explain_why_plan_stops(
                inventory,
                &task_of_plan,
                &model,
                dead_end,
                versions,
            ))
        }
        None => hops.obstacle.clone(),
    };
    let mut plan = writer.into_plan(obstacle.is_some());
    plan.obstacle = obstacle;
    plan.proved = solution.is_proved;
    // A search that was stopped may correct less than the least plan, and then needs fewer rolls.
    plan.lower_bound = (!solution.is_proved).then_some(solution.lower_bound.min(plan.node_rolls));
    if plan.obstacle.is_none() && plan.proved {
        let windows_and_rolls = (plan.windows, plan.node_rolls);
        plan.alternatives =
            window_and_upgrade_counts_per_strategy(task, (inventory, flags), windows_and_rolls);
    }
    plan
}

/// The maintenance windows and node upgrades of the plan with the fewest node upgrades, and of the plans with one flag added
/// to `flags`. `chosen_window_and_node_upgrade_counts` has them for `flags`, which are not planned again. Strategies that
/// do not reach the target are left out.
fn window_and_upgrade_counts_per_strategy<'a>(
    task_with_settings: impl Fn(PlanSettings) -> PlanningTask<'a>,
    (inventory, flags): (&Inventory, &PlanOptions),
    chosen_window_and_node_upgrade_counts: (usize, usize),
) -> Vec<Alternative> {
    let chosen_settings = flags.with_platform_defaults(inventory);
    let ways = [
        PlanStrategy::Least,
        PlanStrategy::NodeStepOne,
        PlanStrategy::FinishNodes,
    ];
    let priced = ways.into_iter().filter_map(|way| {
        let mut other = flags.clone();
        match way {
            PlanStrategy::Least => {
                (other.node_step_one, other.finish_nodes, other.lockstep) = (Some(false), Some(false), None);
            }
            PlanStrategy::NodeStepOne => other.node_step_one = Some(true),
            PlanStrategy::FinishNodes => other.finish_nodes = Some(true),
        }
        let settings = other.with_platform_defaults(inventory);
        let (windows, node_rolls) = if settings == chosen_settings {
            chosen_window_and_node_upgrade_counts
        } else if settings.lockstep {
            lockstep::count_windows_and_node_upgrades(&task_with_settings(settings))?
        } else {
            task_with_settings(settings).count_windows_and_node_upgrades()?
        };
        Some(Alternative {
            way,
            windows,
            node_rolls,
        })
    });
    priced.collect()
}

/// The lowest minor that anything may be moved to, and the newest that anything runs today.
fn lowest_target_and_newest_running_minor(problem: &PlanningProblem, target: Minor) -> (Minor, Minor) {
    let groups = problem
        .subproblems
        .iter()
        .flat_map(|subproblem| &subproblem.groups);
    let profile = groups
        .flat_map(|group| &group.classes)
        .map(|class| &class.profile);
    let minors = profile.flat_map(|profile| {
        let pods = profile.pods.iter().map(|&(_, minor)| minor);
        profile
            .kubelet
            .into_iter()
            .chain(profile.statics.iter().copied())
            .chain(pods)
    });
    let today = (target, problem.today.hi);
    let (low, high) = minors.fold(today, |(low, high), minor| (low.min(minor), high.max(minor)));
    let base = low.max(target.older_by(MAX_MINORS_IN_PLAN));
    (base, high.min(base.newer_by(2 * MAX_MINORS_IN_PLAN)))
}
