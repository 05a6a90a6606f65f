//! Writes the steps of a plan from its moves, with nodes, pools, reasons and notes.

use super::batches::{
    self, SubproblemVersions, UpgradesOfStep, apply_control_plane_upgrade, apply_step_to_versions,
    versions_today,
};
use super::reason::{self, LaterStep, LaterSteps};
use super::step::{NodesChangedByStep, StepWriter};
use super::{order, unfinished};
use crate::inventory::version::Minor;
use crate::plan::problem::group_version::NodeGroupVersion;
use crate::plan::problem::groups::{IdenticalNodeClass, NodeGroup, PlannedVersion};
use crate::plan::search::model::{UpgradeModel, UpgradesPerSlot};
use crate::plan::steps::{Plan, Reason, Step, StepKind};

/// A step of the plan before its nodes, reason and notes are filled in.
enum PendingStep {
    Managers(Step),
    Moves(UpgradesOfStep),
    Hop,
}

/// Turns the node upgrades and kube-proxy updates that the search has chosen into the steps of a plan.
pub(crate) struct UpgradeWriter<'a> {
    model: &'a UpgradeModel<'a>,
    writer: &'a StepWriter<'a>,
    versions: Vec<SubproblemVersions>,
    plan: Plan,
}

impl<'a> UpgradeWriter<'a> {
    /// A writer that begins with today's versions and no steps.
    pub(crate) fn new(model: &'a UpgradeModel<'a>, writer: &'a StepWriter<'a>) -> Self {
        Self {
            model,
            writer,
            versions: versions_today(model),
            plan: Plan::default(),
        }
    }

    /// The versions in each independent part of the cluster after the steps that are written so far.
    pub(crate) fn versions_after_written_steps(&self) -> &[SubproblemVersions] {
        &self.versions
    }

    pub(crate) fn write_steps(&mut self, schedules: &[UpgradesPerSlot]) {
        let actions = self.pending_steps_with_their_slots(schedules);
        let mut window = None;
        let mut now = None;
        for (number, &(slot, ref action)) in (1..).zip(&actions) {
            if now.replace(slot) != Some(slot) {
                let has_rolls = actions.iter().any(|(other, action)| {
                    *other == slot && matches!(action, PendingStep::Moves(UpgradesOfStep::Rolled { .. }))
                });
                self.plan.windows += usize::from(has_rolls);
                window = has_rolls.then_some(self.plan.windows);
            }
            let step = match action {
                PendingStep::Managers(step) => step.clone(),
                PendingStep::Moves(UpgradesOfStep::Rolled { to, groups }) => {
                    self.write_node_upgrade_step(slot, *to, groups, &actions[number..], number)
                }
                PendingStep::Moves(UpgradesOfStep::Updated { to, daemon_set }) => {
                    self.write_proxy_update_step(slot, *to, *daemon_set, &actions[number..], number)
                }
                PendingStep::Hop => self.write_control_plane_upgrade_step(slot),
            };
            let window = window.filter(|_| matches!(action, PendingStep::Moves(_)));
            self.plan.steps.push(Step {
                number,
                window,
                ..step
            });
            if actions
                .get(number)
                .is_none_or(|(_, next)| matches!(next, PendingStep::Hop))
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

    /// All steps of the plan in their order, not yet filled in, each with the number of control plane upgrades that come
    /// before it.
    fn pending_steps_with_their_slots(&self, schedules: &[UpgradesPerSlot]) -> Vec<(usize, PendingStep)> {
        let mut versions = versions_today(self.model);
        let mut actions = Vec::new();
        for slot in 0..=self.model.last {
            let hop = self.model.control_plane_upgrade_after(slot);
            // The step that upgrades a manager for a hop is left out if that hop is not made.
            let managers = self.model.hops.slots[slot].managers.iter();
            let managers =
                managers.filter(|step| hop.is_some() || !matches!(step.reason, Reason::BeforeHop { .. }));
            actions.extend(managers.map(|step| (slot, PendingStep::Managers(step.clone()))));
            let moves: Vec<_> = schedules.iter().map(|schedule| &schedule[slot][..]).collect();
            let mut steps = batches::batch_upgrades_into_steps(self.model, slot, &moves, &versions);
            for at in 0..steps.len() {
                order::move_overdue_proxy_updates_first(self.model, &versions, &mut steps[at..]);
                apply_step_to_versions(&mut versions, &steps[at]);
            }
            actions.extend(steps.into_iter().map(|batch| (slot, PendingStep::Moves(batch))));
            apply_control_plane_upgrade(self.model, &mut versions, slot);
            actions.extend(hop.map(|_| (slot, PendingStep::Hop)));
        }
        actions
    }

    fn node_group_at(&self, (subproblem, group): (usize, usize)) -> &'a NodeGroup {
        &self.model.problem.subproblems[subproblem].groups[group]
    }

    fn write_node_upgrade_step(
        &mut self,
        slot: usize,
        target_minor: Minor,
        subproblem_and_group_indexes: &[(usize, usize)],
        later_steps_with_slots: &[(usize, PendingStep)],
        step_number: usize,
    ) -> Step {
        let reasons = subproblem_and_group_indexes
            .iter()
            .filter_map(|&(subproblem, group)| {
                self.reason_to_upgrade_node_group(
                    slot,
                    target_minor,
                    (subproblem, group),
                    later_steps_with_slots,
                    step_number,
                )
            });
        let reason = reason::most_important_reason(reasons);
        let mut rolled = NodesChangedByStep::default();
        for &(subproblem, group) in subproblem_and_group_indexes {
            let version = self.versions[subproblem].groups[group];
            let moved = self.node_group_at((subproblem, group)).classes.iter();
            for class in
                moved.filter(|class| UpgradeModel::is_class_changed_by_upgrade(class, version, target_minor))
            {
                add_node_class_to_upgrade_step(
                    &mut rolled,
                    class,
                    (version, target_minor),
                    &self.versions[subproblem].daemon_sets,
                );
            }
            self.versions[subproblem].groups[group] = version.upgraded_to(target_minor);
        }
        self.plan.node_rolls += rolled.nodes.len();
        self.writer
            .node_upgrade_or_rollback_step(&rolled, target_minor, reason.unwrap_or(Reason::Rollout))
    }

    fn reason_to_upgrade_node_group(
        &self,
        slot: usize,
        target_minor: Minor,
        (subproblem, group): (usize, usize),
        later_steps_with_slots: &[(usize, PendingStep)],
        step_number: usize,
    ) -> Option<Reason> {
        let own = self.node_group_at((subproblem, group));
        let mut others = Vec::new();
        let mut again = None;
        for (number, (slot, action)) in (step_number + 1..).zip(later_steps_with_slots) {
            let slot = *slot;
            match action {
                PendingStep::Moves(UpgradesOfStep::Rolled { groups, .. })
                    if groups.contains(&(subproblem, group)) =>
                {
                    again = Some(number);
                    break;
                }
                PendingStep::Moves(UpgradesOfStep::Updated { to, daemon_set })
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
        reason::reason_for_node_upgrade(
            self.model,
            (&self.model.problem.subproblems[subproblem], own),
            (version, target_minor),
            &ahead,
        )
    }

    fn write_proxy_update_step(
        &mut self,
        slot: usize,
        target_minor: Minor,
        (subproblem, daemon_set): (usize, usize),
        later_steps_with_slots: &[(usize, PendingStep)],
        step_number: usize,
    ) -> Step {
        let own = &self.model.problem.subproblems[subproblem].daemon_sets[daemon_set];
        let version = self.versions[subproblem].daemon_sets[daemon_set];
        let reason = self.reason_to_update_daemon_set(
            slot,
            target_minor,
            (subproblem, daemon_set),
            later_steps_with_slots,
            step_number,
        );
        let from = own
            .pod_minor_range_at(version)
            .map_or(target_minor, |(low, _)| low);
        self.versions[subproblem].daemon_sets[daemon_set] = Some(target_minor);
        self.plan.kube_proxy_updates += 1;
        self.writer
            .proxy_update_step(own, from, target_minor, reason.unwrap_or(Reason::Rollout))
    }

    fn reason_to_update_daemon_set(
        &self,
        slot: usize,
        target_minor: Minor,
        (subproblem, daemon_set): (usize, usize),
        later_steps_with_slots: &[(usize, PendingStep)],
        step_number: usize,
    ) -> Option<Reason> {
        let of = &self.model.problem.subproblems[subproblem];
        let mut others = Vec::new();
        let mut again = None;
        for (number, (slot, action)) in (step_number + 1..).zip(later_steps_with_slots) {
            let slot = *slot;
            match action {
                PendingStep::Moves(UpgradesOfStep::Updated {
                    daemon_set: other, ..
                }) if *other == (subproblem, daemon_set) => {
                    again = Some(number);
                    break;
                }
                PendingStep::Moves(UpgradesOfStep::Rolled { to, groups }) => {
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
        let SubproblemVersions { groups, daemon_sets } = &self.versions[subproblem];
        let on = of
            .groups
            .iter()
            .zip(groups)
            .filter(|(group, _)| group.daemon_sets.contains(&daemon_set));
        let on: Vec<(&NodeGroup, NodeGroupVersion)> = on.map(|(group, version)| (group, *version)).collect();
        let mut after = daemon_sets.clone();
        after[daemon_set] = Some(target_minor);
        let ahead = LaterSteps {
            slot,
            daemon_sets,
            others,
            again,
        };
        reason::reason_for_proxy_update(
            self.model,
            &of.daemon_sets[daemon_set],
            &on,
            (daemon_sets[daemon_set], &after),
            &ahead,
        )
    }

    fn write_control_plane_upgrade_step(&mut self, slot: usize) -> Step {
        let hop = self.model.control_plane_upgrade_after(slot).expect("it is made");
        let before = self
            .versions
            .iter()
            .map(|versions| versions.groups.clone())
            .collect::<Vec<_>>();
        apply_control_plane_upgrade(self.model, &mut self.versions, slot);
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
                    before.minor_reached_by_node_class(class) != after.minor_reached_by_node_class(class)
                        && UpgradeModel::is_class_changed_by_upgrade(class, *before, hop.to)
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
        let reason = if hop.raises_newest_apiserver() {
            Reason::Target { target }
        } else {
            Reason::FinishHop
        };
        self.writer.add_nodes_and_proxies_moving_along(
            Step::new(hop.kind, hop.from, hop.to, reason),
            &nodes,
            &daemon_sets,
        )
    }

    /// Finishes the plan: adds the nodes that stay below the target, and what stays out of policy.
    pub(crate) fn into_plan(mut self, has_obstacle: bool) -> Plan {
        unfinished::record_what_plan_leaves_undone(
            &mut self.plan,
            self.model,
            self.writer,
            &self.versions,
            has_obstacle,
        );
        self.plan
    }
}

/// Adds the nodes of `class` to `changed_nodes`, the nodes that one step upgrades to `target_minor`, and records the
/// oldest minors that they start from.
fn add_node_class_to_upgrade_step(
    changed_nodes: &mut NodesChangedByStep,
    class: &IdenticalNodeClass,
    (current_version, target_minor): (NodeGroupVersion, Minor),
    daemon_set_versions: &[PlannedVersion],
) {
    let statics = UpgradeModel::proxy_minors(class, current_version, daemon_set_versions)
        .take(class.profile.statics.len());
    let kubelet =
        UpgradeModel::kubelet_minor(class, current_version).filter(|&kubelet| kubelet < target_minor);
    changed_nodes.nodes.extend_from_slice(&class.nodes);
    changed_nodes.kube_proxy = statics.chain(changed_nodes.kube_proxy).min();
    changed_nodes.kubelet = kubelet.into_iter().chain(changed_nodes.kubelet).min();
    match kubelet {
        None => changed_nodes.kube_proxy_only.extend_from_slice(&class.nodes),
        Some(kubelet) if target_minor > kubelet.next() => {
            changed_nodes.skipping.extend_from_slice(&class.nodes);
        }
        Some(_) => {}
    }
}
