//! Writes the steps of a plan from its moves, with nodes, pools, reasons and notes.

use super::batches::{self, MovesOfStep, Versions, apply_hop, apply_moves_to_versions, versions_today};
use super::reason::{self, LaterStep, LaterSteps};
use super::step::{Roll, StepWriter};
use super::{order, unfinished};
use crate::inventory::version::Minor;
use crate::plan::problem::group_version::GroupVersion;
use crate::plan::problem::groups::{NodeClass, NodeGroup, PlannedVersion};
use crate::plan::search::model::{Model, Moves};
use crate::plan::steps::{Plan, Reason, Step, StepKind};

/// The content of a step before it is written.
enum Action {
    Managers(Step),
    Moves(MovesOfStep),
    Hop,
}

/// Writes the plan from the schedules of all subproblems.
pub(crate) struct UpgradeWriter<'a> {
    model: &'a Model<'a>,
    writer: &'a StepWriter<'a>,
    versions: Vec<Versions>,
    plan: Plan,
}

impl<'a> UpgradeWriter<'a> {
    /// A writer that begins with today's versions and no steps.
    pub(crate) fn new(model: &'a Model<'a>, writer: &'a StepWriter<'a>) -> Self {
        Self {
            model,
            writer,
            versions: versions_today(model),
            plan: Plan::default(),
        }
    }

    /// The versions of each subproblem after the steps that are written so far.
    pub(crate) fn versions(&self) -> &[Versions] {
        &self.versions
    }

    pub(crate) fn write_steps(&mut self, schedules: &[Moves]) {
        let actions = self.actions_in_order(schedules);
        let mut window = None;
        let mut now = None;
        for (number, &(slot, ref action)) in (1..).zip(&actions) {
            if now.replace(slot) != Some(slot) {
                let has_rolls = actions.iter().any(|(other, action)| {
                    *other == slot && matches!(action, Action::Moves(MovesOfStep::Rolled { .. }))
                });
                self.plan.windows += usize::from(has_rolls);
                window = has_rolls.then_some(self.plan.windows);
            }
            let step = match action {
                Action::Managers(step) => step.clone(),
                Action::Moves(MovesOfStep::Rolled { to, groups }) => {
                    self.write_roll(slot, *to, groups, &actions[number..], number)
                }
                Action::Moves(MovesOfStep::Updated { to, daemon_set }) => {
                    self.write_update(slot, *to, *daemon_set, &actions[number..], number)
                }
                Action::Hop => self.write_hop(slot),
            };
            let window = window.filter(|_| matches!(action, Action::Moves(_)));
            self.plan.steps.push(Step {
                number,
                window,
                ..step
            });
            if actions
                .get(number)
                .is_none_or(|(_, next)| matches!(next, Action::Hop))
            {
                let mut steps = self.plan.steps.iter_mut().rev();
                if let Some(hop) = steps.find(|step| step.kind == StepKind::Hop) {
                    hop.going_back = Some(unfinished::rollback_cost(
                        self.model,
                        &self.versions,
                        hop.from,
                        hop.to,
                    ));
                }
            }
        }
    }

    /// Everything that is done, in order, with its slot.
    fn actions_in_order(&self, schedules: &[Moves]) -> Vec<(usize, Action)> {
        let mut versions = versions_today(self.model);
        let mut actions = Vec::new();
        for slot in 0..=self.model.last {
            let hop = self.model.hop(slot);
            // The step that upgrades a manager for a hop is left out if that hop is not made.
            let managers = self.model.hops.slots[slot].managers.iter();
            let managers =
                managers.filter(|step| hop.is_some() || !matches!(step.reason, Reason::BeforeHop { .. }));
            actions.extend(managers.map(|step| (slot, Action::Managers(step.clone()))));
            let moves: Vec<_> = schedules.iter().map(|schedule| &schedule[slot][..]).collect();
            let mut steps = batches::batches_of_slot(self.model, slot, &moves, &versions);
            for at in 0..steps.len() {
                order::move_overdue_updates_first(self.model, &versions, &mut steps[at..]);
                apply_moves_to_versions(&mut versions, &steps[at]);
            }
            actions.extend(steps.into_iter().map(|batch| (slot, Action::Moves(batch))));
            apply_hop(self.model, &mut versions, slot);
            actions.extend(hop.map(|_| (slot, Action::Hop)));
        }
        actions
    }

    fn group(&self, (subproblem, group): (usize, usize)) -> &'a NodeGroup {
        &self.model.problem.subproblems[subproblem].groups[group]
    }

    fn write_roll(
        &mut self,
        slot: usize,
        to: Minor,
        groups: &[(usize, usize)],
        later_actions: &[(usize, Action)],
        step_number: usize,
    ) -> Step {
        let reasons = groups.iter().filter_map(|&(subproblem, group)| {
            self.reason_to_roll(slot, to, (subproblem, group), later_actions, step_number)
        });
        let reason = reason::most_important(reasons);
        let mut rolled = Roll::default();
        for &(subproblem, group) in groups {
            let version = self.versions[subproblem].groups[group];
            let moved = self.group((subproblem, group)).classes.iter();
            for class in moved.filter(|class| Model::is_moved_by_roll(class, version, to)) {
                add_class_to_roll(
                    &mut rolled,
                    class,
                    (version, to),
                    &self.versions[subproblem].daemon_sets,
                );
            }
            self.versions[subproblem].groups[group] = version.rolled_to(to);
        }
        self.plan.node_rolls += rolled.nodes.len();
        self.writer
            .roll_step(&rolled, to, reason.unwrap_or(Reason::Rollout))
    }

    fn reason_to_roll(
        &self,
        slot: usize,
        to: Minor,
        (subproblem, group): (usize, usize),
        ahead: &[(usize, Action)],
        number: usize,
    ) -> Option<Reason> {
        let own = self.group((subproblem, group));
        let mut others = Vec::new();
        let mut again = None;
        for (number, (slot, action)) in (number + 1..).zip(ahead) {
            let slot = *slot;
            match action {
                Action::Moves(MovesOfStep::Rolled { groups, .. })
                    if groups.contains(&(subproblem, group)) =>
                {
                    again = Some(number);
                    break;
                }
                Action::Moves(MovesOfStep::Updated { to, daemon_set })
                    if daemon_set.0 == subproblem && own.daemon_sets.contains(&daemon_set.1) =>
                {
                    others.push(LaterStep {
                        number,
                        slot,
                        to: *to,
                    });
                }
                _ => {}
            }
        }
        let daemon_sets = &self.versions[subproblem].daemon_sets;
        let ahead = LaterSteps {
            slot,
            daemon_sets,
            others,
            again,
        };
        let version = self.versions[subproblem].groups[group];
        reason::reason_for_roll(
            self.model,
            (&self.model.problem.subproblems[subproblem], own),
            (version, to),
            &ahead,
        )
    }

    fn write_update(
        &mut self,
        slot: usize,
        to: Minor,
        (subproblem, daemon_set): (usize, usize),
        later_actions: &[(usize, Action)],
        step_number: usize,
    ) -> Step {
        let own = &self.model.problem.subproblems[subproblem].daemon_sets[daemon_set];
        let version = self.versions[subproblem].daemon_sets[daemon_set];
        let reason = self.reason_to_update(slot, to, (subproblem, daemon_set), later_actions, step_number);
        let from = own.minor_range_at(version).map_or(to, |(low, _)| low);
        self.versions[subproblem].daemon_sets[daemon_set] = Some(to);
        self.plan.kube_proxy_updates += 1;
        self.writer
            .update_step(own, from, to, reason.unwrap_or(Reason::Rollout))
    }

    fn reason_to_update(
        &self,
        slot: usize,
        to: Minor,
        (subproblem, daemon_set): (usize, usize),
        ahead: &[(usize, Action)],
        number: usize,
    ) -> Option<Reason> {
        let of = &self.model.problem.subproblems[subproblem];
        let mut others = Vec::new();
        let mut again = None;
        for (number, (slot, action)) in (number + 1..).zip(ahead) {
            let slot = *slot;
            match action {
                Action::Moves(MovesOfStep::Updated {
                    daemon_set: other, ..
                }) if *other == (subproblem, daemon_set) => {
                    again = Some(number);
                    break;
                }
                Action::Moves(MovesOfStep::Rolled { to, groups }) => {
                    let is_on = |&(other, group): &(usize, usize)| {
                        other == subproblem && of.groups[group].daemon_sets.contains(&daemon_set)
                    };
                    others.extend(groups.iter().any(is_on).then_some(LaterStep {
                        number,
                        slot,
                        to: *to,
                    }));
                }
                _ => {}
            }
        }
        let Versions { groups, daemon_sets } = &self.versions[subproblem];
        let on = of
            .groups
            .iter()
            .zip(groups)
            .filter(|(group, _)| group.daemon_sets.contains(&daemon_set));
        let on: Vec<(&NodeGroup, GroupVersion)> = on.map(|(group, version)| (group, *version)).collect();
        let mut after = daemon_sets.clone();
        after[daemon_set] = Some(to);
        let ahead = LaterSteps {
            slot,
            daemon_sets,
            others,
            again,
        };
        reason::reason_for_update(
            self.model,
            &of.daemon_sets[daemon_set],
            &on,
            (daemon_sets[daemon_set], &after),
            &ahead,
        )
    }

    fn write_hop(&mut self, slot: usize) -> Step {
        let hop = self.model.hop(slot).expect("it is made");
        let before = self
            .versions
            .iter()
            .map(|versions| versions.groups.clone())
            .collect::<Vec<_>>();
        apply_hop(self.model, &mut self.versions, slot);
        let mut nodes = Vec::new();
        for ((subproblem, before), after) in self
            .model
            .problem
            .subproblems
            .iter()
            .zip(&before)
            .zip(&self.versions)
        {
            for ((group, before), after) in subproblem.groups.iter().zip(before).zip(&after.groups) {
                let moved = group.classes.iter().filter(|class| {
                    before.minor_of_class(class) != after.minor_of_class(class)
                        && Model::is_moved_by_roll(class, *before, hop.to)
                });
                nodes.extend(moved.flat_map(|class| &class.nodes));
            }
        }
        let is_hop = hop.kind == StepKind::Hop;
        let daemon_sets = self
            .model
            .problem
            .subproblems
            .iter()
            .flat_map(|subproblem| &subproblem.daemon_sets);
        let daemon_sets: Vec<_> = daemon_sets
            .filter(|daemon_set| daemon_set.follows && is_hop)
            .collect();
        self.plan.hops += usize::from(is_hop);
        let target = self.model.target;
        let reason = if hop.raises_newest() {
            Reason::Target { target }
        } else {
            Reason::FinishHop
        };
        self.writer.with_nodes_and_workloads(
            Step::new(hop.kind, hop.from, hop.to, reason),
            &nodes,
            &daemon_sets,
        )
    }

    /// The plan, with what is unfinished at the end.
    pub(crate) fn into_plan(mut self, is_stopped: bool) -> Plan {
        unfinished::add_unfinished(
            &mut self.plan,
            self.model,
            self.writer,
            &self.versions,
            is_stopped,
        );
        self.plan
    }
}

/// Adds the nodes of a class that is rolled from `version` to `to`.
fn add_class_to_roll(
    roll: &mut Roll,
    class: &NodeClass,
    (version, to): (GroupVersion, Minor),
    daemon_sets: &[PlannedVersion],
) {
    let statics = Model::proxy_minors(class, version, daemon_sets).take(class.profile.statics.len());
    let kubelet = Model::kubelet_minor(class, version).filter(|&kubelet| kubelet < to);
    roll.nodes.extend_from_slice(&class.nodes);
    roll.kube_proxy = statics.chain(roll.kube_proxy).min();
    roll.kubelet = kubelet.into_iter().chain(roll.kubelet).min();
    match kubelet {
        None => roll.kube_proxy_only.extend_from_slice(&class.nodes),
        Some(kubelet) if to > kubelet.next() => roll.skipping.extend_from_slice(&class.nodes),
        Some(_) => {}
    }
}
