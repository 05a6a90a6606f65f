//! Writes the steps of a rollback: what goes back first, the managers, the kube-apiservers, and what is unfinished at
//! the end.

use super::step::{NodesChangedByStep, StepWriter, remaining_manager_violations};
use crate::inventory::component::Component;
use crate::inventory::version::Minor;
use crate::inventory::{Instance, Inventory};
use crate::plan::options::PlanOptions;
use crate::plan::rollback::order::{NodeOrProxyRollback, RollbackNodeClass, RollbackState};
use crate::plan::steps::{
    Direction, Obstacle, ObstacleCause, Plan, Reason, Remaining, Step, StepKind, StuckReason,
};
use crate::policy::rules::{self, Rule};

/// Writes the plan for a rollback to one minor.
pub(crate) struct RollbackWriter<'a> {
    inventory: &'a Inventory,
    writer: StepWriter<'a>,
    target: Minor,
    /// The newest minor of a kube-apiserver's binary.
    newest: Minor,
}

impl<'a> RollbackWriter<'a> {
    pub(crate) fn new(
        inventory: &'a Inventory,
        options: &'a PlanOptions,
        target: Minor,
        newest_apiserver_binary: Minor,
    ) -> Self {
        Self {
            inventory,
            writer: StepWriter::new(inventory, options),
            target,
            newest: newest_apiserver_binary,
        }
    }

    /// The rollback plan that begins with `moves` on nodes and kube-proxies and then takes the control plane back, with
    /// what is still out of policy at the end.
    pub(crate) fn write_plan(&self, rollback: &RollbackState<'_>, moves: &[NodeOrProxyRollback]) -> Plan {
        let has_rolls = moves
            .iter()
            .any(|made| matches!(made, NodeOrProxyRollback::Roll(_)));
        let window = has_rolls.then_some(1);
        let first = moves.iter().map(|made| match made {
            NodeOrProxyRollback::Roll(classes) => self.node_rollback_step(rollback, classes),
            NodeOrProxyRollback::Update(daemon_set) => self.proxy_rollback_step(rollback, *daemon_set),
        });
        let mut steps: Vec<Step> = first.map(|step| Step { window, ..step }).collect();
        steps.extend(
            Component::MANAGERS
                .into_iter()
                .filter_map(|it| self.manager_rollback_step(rollback, it)),
        );
        let has_hop = self.newest > self.target;
        steps.extend(has_hop.then(|| self.apiserver_rollback_step(rollback)));
        for (number, step) in (1..).zip(&mut steps) {
            step.number = number;
        }
        let rolls = steps.iter().filter(|step| step.kind == StepKind::Kubelets);
        let updates = steps.iter().filter(|step| step.kind == StepKind::KubeProxy);
        Plan {
            hops: usize::from(has_hop),
            windows: usize::from(has_rolls),
            node_rolls: rolls.map(|step| step.nodes.len()).sum(),
            kube_proxy_updates: updates.count(),
            optional: self.node_names_where(rollback, |moving| {
                moving.class.profile.is_planned && rollback.ends_with_component_below_target(moving)
            }),
            ..self.plan_with_remaining_violations(rollback, false, steps)
        }
    }

    /// A plan without steps, because of `obstacle`.
    pub(crate) fn empty_plan_blocked_by(&self, rollback: &RollbackState<'_>, obstacle: Obstacle) -> Plan {
        Plan {
            obstacle: Some(obstacle),
            ..self.plan_with_remaining_violations(rollback, true, Vec::new())
        }
    }

    fn plan_with_remaining_violations(
        &self,
        rollback: &RollbackState<'_>,
        is_rollback_blocked: bool,
        steps: Vec<Step>,
    ) -> Plan {
        let mut remaining = self.managers_out_of_policy(rollback, is_rollback_blocked);
        for moving in &rollback.classes {
            for rule in rollback.violations_at_end(moving, is_rollback_blocked).rules() {
                remaining.extend(self.writer.remaining_violations(moving.class, rule));
            }
        }
        remaining.sort_unstable();
        remaining.dedup();
        Plan {
            direction: Direction::Down,
            steps,
            unplanned: self.writer.sorted_names(rollback.unplanned),
            remaining,
            proved: true,
            ..Plan::default()
        }
    }

    fn node_names_where(
        &self,
        rollback: &RollbackState<'_>,
        is_such: impl Fn(&RollbackNodeClass<'_>) -> bool,
    ) -> Vec<String> {
        self.writer.sorted_names(&node_indexes_of(
            rollback.classes.iter().filter(|moving| is_such(moving)),
        ))
    }

    fn reason_to_precede_apiserver_rollback(&self, rule: &'static Rule) -> Reason {
        Reason::BeforeRollback {
            rule,
            target: self.target,
        }
    }

    fn node_rollback_step(&self, rollback: &RollbackState<'_>, node_class_indexes: &[usize]) -> Step {
        let classes: Vec<&RollbackNodeClass<'_>> = node_class_indexes
            .iter()
            .map(|&moving| &rollback.classes[moving])
            .collect();
        let newest = |component| {
            let newer = classes
                .iter()
                .filter_map(|moving| moving.newest_component_above(self.target));
            let of = newer.filter(move |(other, _)| *other == component);
            of.map(|(_, minor)| minor).max()
        };
        let kubelet = newest(Component::Kubelet);
        let rule = if kubelet.is_some() {
            &rules::rollback::KUBELET
        } else {
            &rules::rollback::KUBE_PROXY
        };
        let there = classes
            .iter()
            .filter(|moving| moving.class.profile.kubelet == Some(rollback.to));
        let roll = NodesChangedByStep {
            nodes: node_indexes_of(classes.iter().copied()),
            kubelet,
            kube_proxy: newest(Component::KubeProxy),
            kube_proxy_only: node_indexes_of(there.copied()),
            skipping: Vec::new(),
        };
        self.writer.node_upgrade_or_rollback_step(
            &roll,
            rollback.to,
            self.reason_to_precede_apiserver_rollback(rule),
        )
    }

    fn proxy_rollback_step(&self, rollback: &RollbackState<'_>, daemon_set: usize) -> Step {
        let (daemon_set, _) = rollback.daemon_sets[daemon_set];
        let from = daemon_set.span.map_or(rollback.to, |(_, newest)| newest);
        let reason = self.reason_to_precede_apiserver_rollback(&rules::rollback::KUBE_PROXY);
        self.writer
            .proxy_update_step(daemon_set, from, rollback.to, reason)
    }

    fn checked_control_plane_instances_where(
        &self,
        is_such: impl Fn(&Instance) -> bool,
    ) -> impl Iterator<Item = &'a Instance> {
        let instances = self.inventory.instances.iter();
        instances.filter(move |instance| instance.judged && is_such(instance))
    }

    /// The step that rolls back all instances of `component`, a controller manager or the scheduler, while all
    /// kube-apiservers are still new. Those that only emulate the older minor go back too, although no rule requires it.
    fn manager_rollback_step(&self, rollback: &RollbackState<'_>, component: Component) -> Option<Step> {
        let newer =
            |instance: &Instance| instance.component == component && instance.binary() > Some(self.target);
        let from = self
            .checked_control_plane_instances_where(newer)
            .filter_map(Instance::binary)
            .max()?;
        let is_asked_for = self
            .checked_control_plane_instances_where(newer)
            .any(|instance| instance.effective() > Some(self.target));
        let reason = if is_asked_for {
            self.reason_to_precede_apiserver_rollback(rules::rollback::of(component))
        } else {
            Reason::Rollback { target: self.target }
        };
        Some(Step {
            component: Some(component),
            ..Step::new(StepKind::ControlPlane, from, rollback.to, reason)
        })
    }

    /// The obstacle if a controller manager or scheduler cannot be rolled back, because at the minor that it must go to
    /// it would be too far behind the newest kube-apiserver.
    pub(crate) fn obstacle_from_manager_skew(&self, rollback: &RollbackState<'_>) -> Option<Obstacle> {
        self.checked_control_plane_instances_where(|it| it.component.is_manager())
            .find_map(|manager| {
                let Instance { component, name, .. } = manager;
                let minor = manager.binary().filter(|&minor| minor > self.target)?;
                let is_behind = |minor| rollback.manager_skew(*component, minor, true).is_behind;
                (!is_behind(manager.effective()?) && is_behind(rollback.to)).then(|| Obstacle {
                    hop: Some(self.target),
                    object: Some(name.clone()),
                    rule: Some(rules::rollback::of(*component)),
                    cause: ObstacleCause::TooNew {
                        component: *component,
                        minor,
                        target: self.target,
                        held: StuckReason::NoStep,
                    },
                })
            })
    }

    /// The step in which the kube-apiservers go back one by one, with the nodes that move together with them.
    fn apiserver_rollback_step(&self, rollback: &RollbackState<'_>) -> Step {
        let bound = rollback
            .classes
            .iter()
            .filter(|moving| moving.goes_back_with_own_apiserver(self.target));
        let reason = Reason::Rollback { target: self.target };
        let step = Step {
            component: Some(Component::KubeApiserver),
            ..Step::new(StepKind::Hop, self.newest, self.target, reason)
        };
        self.writer
            .add_nodes_and_proxies_moving_along(step, &node_indexes_of(bound), &[])
    }

    /// The controller managers and schedulers that are out of policy at the end of the rollback, or today if
    /// `is_rollback_blocked`.
    fn managers_out_of_policy(
        &self,
        rollback: &RollbackState<'_>,
        is_rollback_blocked: bool,
    ) -> Vec<Remaining> {
        let mut remaining = Vec::new();
        for manager in self.checked_control_plane_instances_where(|instance| instance.component.is_manager())
        {
            let (Some(binary), Some(own)) = (manager.binary(), manager.effective()) else {
                continue;
            };
            let has_gone = !is_rollback_blocked && binary > self.target;
            let own = if has_gone { own.min(rollback.to) } else { own };
            let broken = rollback.manager_skew(manager.component, own, is_rollback_blocked);
            remaining.extend(remaining_manager_violations(
                manager.component,
                &manager.name,
                broken,
            ));
        }
        remaining
    }
}

fn node_indexes_of<'a>(classes: impl Iterator<Item = &'a RollbackNodeClass<'a>>) -> Vec<usize> {
    classes
        .flat_map(|moving| moving.class.nodes.iter().copied())
        .collect()
}
