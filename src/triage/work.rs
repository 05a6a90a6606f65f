//! The part of a plan that is about one pool, and the commands that `y` copies.

use std::collections::BTreeSet;

use super::state::ViewState;
use super::tables::{PoolSummary, ReportTables};
use crate::advice::{Part, PoolMove, StepAdvice, Subject, Task};
use crate::inventory::component::Component;
use crate::plan::steps::{Step, StepKind};
use crate::report::{Assumed, Judgement};

/// The tasks (instructions and commands) of one step of the upgrade plan, for one pool or for all.
pub(super) struct StepTasks<'a> {
    /// The report whose plan has the step.
    pub(super) report: &'a Judgement,
    pub(super) step: &'a Step,
    pub(super) moves: Option<&'a PoolMove>,
    pub(super) tasks: Vec<&'a Task>,
    /// The warnings that apply to these tasks, but that the runbook prints only once, at an earlier pool or step.
    pub(super) notes: Option<Part>,
}

impl<'a> StepTasks<'a> {
    pub(super) fn of_whole_step(report: &'a Judgement, step: &'a Step) -> Self {
        let advice = report.advice().step(step.number);
        Self {
            report,
            step,
            moves: None,
            tasks: advice.iter().flat_map(|advice| advice.tasks()).collect(),
            notes: None,
        }
    }

    /// The tasks of a plan step that concern one pool. `None` for the pool means the nodes without one.
    pub(super) fn of_step_for_pool(report: &'a Judgement, step: &'a Step, pool: Option<&str>) -> Self {
        let mut work = Self::of_whole_step(report, step);
        // A DaemonSet or a control plane is upgraded for all pools at once, and a task without nodes is for all of them.
        if step.kind == StepKind::Kubelets {
            work.tasks
                .retain(|task| task.moves_nodes_of_pool(pool) != Some(false));
        }
        let mut shown: BTreeSet<&String> = BTreeSet::new();
        for (_, part) in work.instructions_and_commands() {
            if let Part::Instruction(lines) = part {
                shown.extend(lines);
            }
        }
        let notes = work.tasks.iter().flat_map(|task| &task.said_earlier);
        let notes: Vec<String> = notes.filter(|line| shown.insert(line)).cloned().collect();
        work.notes = (!notes.is_empty()).then_some(Part::Instruction(notes));
        let advice = report.advice().step(step.number);
        work.moves = advice.and_then(|advice| advice.pools().iter().find(|moves| moves.name() == pool));
        work
    }

    /// The instructions and commands of the tasks, in order.
    pub(super) fn instructions_and_commands(&self) -> impl Iterator<Item = (&'a Task, &'a Part)> {
        self.tasks
            .iter()
            .flat_map(|&task| task.parts().iter().map(move |part| (task, part)))
    }

    /// What to do if one of the tasks fails.
    pub(super) fn recovery_instructions(&self) -> impl Iterator<Item = &'a String> {
        let advice = self.report.advice().step(self.step.number);
        let all = advice.into_iter().flat_map(StepAdvice::recovery);
        all.filter(|line| self.tasks.iter().any(|task| task.recovery.contains(line)))
    }

    pub(super) fn command_blocks_with_their_task(&self) -> Vec<(&'a Task, &'a str)> {
        let blocks = self
            .instructions_and_commands()
            .filter_map(|(task, part)| match part {
                Part::Block(block) => Some((task, block.as_str())),
                Part::Instruction(_) => None,
            });
        blocks.collect()
    }

    /// Why the user should not run this step's commands now, such as that an earlier step comes first, or that they rest
    /// on assumed versions or on a table of nodes and may be wrong. `None` if there is no such reason, or no command.
    /// With what-ifs, pane 3 has their plan, and not the real one.
    pub(super) fn reason_not_to_run_now(&self, has_what_ifs: bool) -> Option<&'static str> {
        let blocks = self.command_blocks_with_their_task();
        if blocks.is_empty() {
            None
        } else if !self.report.assumed.is_empty() {
            Some("this step is of a what-if")
        } else if self.step.number > 1 && has_what_ifs {
            Some("step 1 without what-ifs comes first")
        } else if self.step.number > 1 {
            Some("step 1 of pane 3 comes first")
        } else if self.report.advice().has_cordoned_host && self.tasks.iter().any(|task| task.drains) {
            // The evicted pods may need that host, and its uncordon may be in the checklist, which no pane has.
            Some("a host is cordoned; follow a new -o runbook")
        } else if self.report.has_table_rows {
            // This reason applies to every row, so it comes last: it would hide any reason after it.
            Some("a table of nodes can give wrong commands")
        } else {
            None
        }
    }
}

/// The name of the pool or node that a task is for.
pub(super) fn pool_or_node_name_of_task<'a>(task: &'a Task, no_pool_label: &'a str) -> Option<&'a str> {
    match task.subject() {
        Subject::Node(name) => Some(name),
        Subject::Pool => task.pool().or(Some(no_pool_label)),
        _ => None,
    }
}

/// The steps for a pool, after the first `steps_done` steps of the plan.
pub(super) fn remaining_steps_for_pool<'a>(
    report: &'a Judgement,
    pool: Option<&'a str>,
    steps_done: usize,
) -> impl Iterator<Item = StepTasks<'a>> {
    let steps = report
        .plan_including_patch_steps()
        .into_iter()
        .flat_map(|plan| &plan.steps)
        .skip(steps_done);
    let own = steps.filter(move |step| step.pools.iter().any(|it| it.name.as_deref() == pool));
    own.map(move |step| StepTasks::of_step_for_pool(report, step, pool))
}

/// The step in the real cluster's plan that upgrades a pool to the version that the user assumes for it, or why there is
/// none; `None` if no version is assumed for the pool. Only the pool's next step counts, because the command of a later
/// one would break the order of the plan.
pub(super) fn plan_step_reaching_assumed_version<'a>(
    (real_report, what_if_report): (&'a ReportTables, &ReportTables),
    pool: &PoolSummary,
    state: &ViewState,
) -> Option<Result<StepTasks<'a>, String>> {
    let pool = real_report
        .find_pool(pool.row.name.as_deref())
        .filter(|_| state.previewed_steps == 0)?;
    let is_of_proxies = |assumed: &Assumed| assumed.selector == Component::KubeProxy.name();
    let assumed = what_if_report.report.assumed.iter().rfind(|assumed| {
        let mut names = pool
            .nodes
            .iter()
            .map(|index| &real_report.report.nodes[*index].name);
        names.any(|name| assumed.nodes.binary_search(name).is_ok())
            && (!is_of_proxies(assumed) || pool.why.blocks_only_by_kube_proxy_daemon_set())
    })?;
    let (what, minor) = if is_of_proxies(assumed) {
        ("kube-proxy".to_owned(), assumed.minor)
    } else {
        (format!("pool {}", pool.name), assumed.minor)
    };
    let mut steps = remaining_steps_for_pool(&real_report.report, pool.row.name.as_deref(), 0);
    let next = steps.find(|work| is_of_proxies(assumed) || work.step.kind != StepKind::KubeProxy);
    Some(match next {
        Some(work) if work.step.to == minor => Ok(work),
        Some(StepTasks { step, .. }) => Err(format!(
            "the plan takes {what} to {} in step {}, not to {minor}",
            step.to, step.number
        )),
        None if real_report.report.target.is_none() && real_report.report.reached().is_none() => {
            Err("there is no plan: Right chooses a target".to_owned())
        }
        None => Err(format!("no step of the plan takes {what} to {minor}")),
    })
}
