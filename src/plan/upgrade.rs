//! Makes the plan for an inventory and a target: the stages in their order. Every plan is replayed by the check before
//! it is returned.

use super::facts::{Followers, Outrun, PlanFacts, nodes_upgraded_without_need};
use super::options::{PlanOptions, Settings, WholePools};
use super::problem::build::Problem;
use super::problem::hops::Hops;
use super::problem::violations::SkewRules;
use super::search::budget::Budget;
use super::search::task::Task;
use super::steps::{Alternative, Cause, NoPlan, Obstacle, Plan, Planned, Reason, StepKind, Way};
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

/// The steps that take `inventory` to `target`: the hops, and before each of them only what it requires, or with
/// lockstep all nodes.
///
/// There is always a result; if the target cannot be reached, the plan has an obstacle. Every plan was replayed by
/// [`check::check`].
pub fn upgrade(
    inventory: &Inventory,
    policy: &Policy,
    target: Minor,
    options: &PlanOptions,
) -> (Planned, PlanFacts) {
    plan_upgrade_within_budget(&Budget::default(), inventory, policy, target, options)
}

/// Plans like [`upgrade`], with the given limits on the work. Afterwards `budget` has what is left.
pub(super) fn plan_upgrade_within_budget(
    budget: &Budget,
    inventory: &Inventory,
    policy: &Policy,
    target: Minor,
    options: &PlanOptions,
) -> (Planned, PlanFacts) {
    if let Some(why) = why_too_little_was_read(inventory) {
        return (Planned::None(why), PlanFacts::default());
    }
    let settings = options.with_platform_defaults(inventory);
    let Some(problem) = Problem::of(inventory, options, settings) else {
        return (Planned::None(NoPlan::NoServerVersion), PlanFacts::default());
    };
    let plan = if target < problem.today.hi {
        stopped_plan(Cause::TargetBelowNewest {
            newest: problem.today.hi,
        })
    } else {
        let plan_for = |inventory: &Inventory, problem: &Problem| {
            plan_without_replay(budget, inventory, policy, target, options, settings, problem)
        };
        let check = |plan: &Plan| check::check(inventory, policy, target, options, plan);
        let finishing = finish::plan_with_interrupted_step(
            (inventory, &problem),
            (target, options),
            |after| Some(plan_for(after, &Problem::of(after, options, settings)?)),
            |plan| check(plan).is_ok(),
        );
        finishing.unwrap_or_else(|| {
            let plan = plan_for(inventory, &problem);
            check(&plan).map_or_else(|broken| stopped_plan(Cause::Refused { broken }), |()| plan)
        })
    };
    let mut plan = Plan {
        finish_nodes: settings.finish_nodes,
        whole_pools: rolls_whole_pools(inventory, settings.whole_pools),
        ..plan
    };
    // The search treats the nodes that the platform's control plane step left unfinished as if the rollout listed them,
    // so their reason is corrected here.
    let rollout = options.rollout_names();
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
    let in_lockstep = Settings {
        lockstep: true,
        ..settings
    };
    let today = if in_lockstep.finishes_running_upgrade_first() {
        problem.today.hi
    } else {
        problem.today.lo
    };
    let outrun = || Outrun::of(inventory, &plan, today, options);
    let facts = PlanFacts {
        lockstep: settings.lockstep,
        followers: Followers::of(inventory, &plan),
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
            options.is_lockstep_unasked(inventory).then(plan_fewest)?
        }),
    };
    (Planned::Plan(Box::new(plan)), facts)
}

pub(super) fn why_too_little_was_read(inventory: &Inventory) -> Option<NoPlan> {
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

fn stopped_plan(cause: Cause) -> Plan {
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

fn rolls_whole_pools(inventory: &Inventory, whole_pools: WholePools) -> bool {
    let judged = inventory.nodes.iter().filter(|node| node.is_judged());
    whole_pools == WholePools::Labelled || judged.into_iter().any(|node| whole_pools.includes_pool_of(node))
}

fn plan_without_replay(
    budget: &Budget,
    inventory: &Inventory,
    policy: &Policy,
    target: Minor,
    options: &PlanOptions,
    settings: Settings,
    problem: &Problem,
) -> Plan {
    let hops = Hops::new(problem, policy, target);
    let (base, newest) = minor_range(problem, target);
    let skew = SkewRules::new(policy, hops.moments(), base, newest.max(target));
    let task = |settings: Settings| Task {
        problem,
        hops: &hops,
        skew: &skew,
        budget,
        settings,
        target,
        base,
        newest,
    };
    let task_of_plan = task(settings);
    let solution = if settings.lockstep {
        lockstep::solve(&task_of_plan)
    } else {
        task_of_plan.solve()
    };
    let model = task_of_plan.model(solution.last);
    let step_writer = StepWriter::new(inventory, options);
    let mut writer = UpgradeWriter::new(&model, &step_writer);
    writer.write_steps(&solution.moves);
    let obstacle = match solution.dead_end {
        Some(dead_end) => {
            let versions = &writer.versions()[dead_end.subproblem];
            Some(obstacle::obstacle_of(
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
        plan.alternatives = costs_of_alternatives(
            task,
            settings,
            windows_and_rolls,
            options.finishes_in_lockstep(inventory),
        );
    }
    plan
}

/// The cost of each way to plan; `windows_and_rolls` is that of this plan. Ways that do not reach the target are left out.
fn costs_of_alternatives<'a>(
    task: impl Fn(Settings) -> Task<'a>,
    chosen_settings: Settings,
    windows_and_rolls: (usize, usize),
    finishes_in_lockstep: bool,
) -> Vec<Alternative> {
    let ways = [
        (Way::Least, false, false),
        (Way::NodeStepOne, true, false),
        (Way::FinishNodes, false, true),
    ];
    let priced = ways.into_iter().filter_map(|(way, node_step_one, finish_nodes)| {
        let settings = Settings {
            node_step_one,
            finish_nodes,
            lockstep: finish_nodes && finishes_in_lockstep,
            ..chosen_settings
        };
        let (windows, node_rolls) = if settings == chosen_settings {
            windows_and_rolls
        } else if settings.lockstep {
            lockstep::count_windows_and_node_rolls(&task(settings))?
        } else {
            task(settings).count_windows_and_node_rolls()?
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
fn minor_range(problem: &Problem, target: Minor) -> (Minor, Minor) {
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
