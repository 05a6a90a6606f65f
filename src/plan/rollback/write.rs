//! Writes the steps of a rollback: what goes back first, the managers, the kube-apiservers, and what is unfinished at
//! the end.

use super::order::{Going, Group, Move};
use crate::inventory::component::Component;
use crate::inventory::version::Minor;
use crate::inventory::{Instance, Inventory};
use crate::plan::behind::behind_today;
use crate::plan::nodes::Nodes;
use crate::plan::options::PlanOptions;
use crate::plan::steps::{
    Cause, Direction, Held, Obstacle, Plan, Reason, Remaining, Step, StepKind, StepNote,
};
use crate::policy::rules::{self, Rule};

/// Writes the plan for a rollback to one minor.
pub(super) struct Writer<'a> {
    inventory: &'a Inventory,
    nodes: Nodes<'a>,
    target: Minor,
    /// The newest minor of a kube-apiserver's binary.
    newest: Minor,
}

impl<'a> Writer<'a> {
    pub(super) fn new(
        inventory: &'a Inventory,
        options: &'a PlanOptions,
        target: Minor,
        newest: Minor,
    ) -> Self {
        Self {
            inventory,
            nodes: Nodes::new(inventory, options),
            target,
            newest,
        }
    }

    /// All steps, and what is unfinished at the end.
    pub(super) fn plan(&self, going: &Going<'_>, moves: &[Move]) -> Plan {
        let has_rolls = moves.iter().any(|made| matches!(made, Move::Roll(_)));
        let window = has_rolls.then_some(1);
        let first = moves.iter().map(|made| match made {
            Move::Roll(groups) => self.roll(going, groups),
            Move::Update(unit) => self.update(going, *unit),
        });
        let mut steps: Vec<Step> = first.map(|step| Step { window, ..step }).collect();
        steps.extend(
            Component::MANAGERS
                .into_iter()
                .filter_map(|it| self.managers(going, it)),
        );
        steps.push(self.hop(going));
        for (number, step) in (1..).zip(&mut steps) {
            step.number = number;
        }
        let rolls = steps.iter().filter(|step| step.kind == StepKind::Kubelets);
        let updates = steps.iter().filter(|step| step.kind == StepKind::KubeProxy);
        Plan {
            hops: 1,
            windows: usize::from(has_rolls),
            node_rolls: rolls.map(|step| step.nodes.len()).sum(),
            kube_proxy_updates: updates.count(),
            optional: self.which(going, |group| {
                group.member.runs.is_planned && going.is_below_target(group)
            }),
            ..self.ending(going, false, steps)
        }
    }

    /// A plan without steps, because of `obstacle`.
    pub(super) fn stopped(&self, going: &Going<'_>, obstacle: Obstacle) -> Plan {
        Plan {
            obstacle: Some(obstacle),
            ..self.ending(going, true, Vec::new())
        }
    }

    fn ending(&self, going: &Going<'_>, is_stopped: bool, steps: Vec<Step>) -> Plan {
        let mut remaining = self.managers_left(going, is_stopped);
        for group in &going.groups {
            for rule in going.left(group, is_stopped).rules() {
                let names = self.nodes.names(&group.member.nodes);
                let names = names.into_iter().chain(group.member.stray.iter().cloned());
                remaining.extend(names.map(|object| Remaining { object, rule }));
            }
        }
        remaining.sort_unstable();
        remaining.dedup();
        Plan {
            direction: Direction::Down,
            steps,
            unplanned: self.nodes.sorted(going.unplanned, |_| true),
            remaining,
            proved: true,
            ..Plan::default()
        }
    }

    fn which(&self, going: &Going<'_>, is_such: impl Fn(&Group<'_>) -> bool) -> Vec<String> {
        let groups = going.groups.iter().filter(|group| is_such(group));
        let nodes: Vec<usize> = groups
            .flat_map(|group| group.member.nodes.iter().copied())
            .collect();
        self.nodes.sorted(&nodes, |_| true)
    }

    fn before(&self, rule: &'static Rule) -> Reason {
        Reason::BeforeRollback {
            rule,
            target: self.target,
        }
    }

    fn roll(&self, going: &Going<'_>, groups: &[usize]) -> Step {
        let groups: Vec<&Group<'_>> = groups.iter().map(|&group| &going.groups[group]).collect();
        let newest = |component| {
            let newer = groups.iter().filter_map(|group| group.newer_than(self.target));
            let of = newer.filter(move |(other, _)| *other == component);
            of.map(|(_, minor)| minor).max()
        };
        let kubelet = newest(Component::Kubelet);
        let rule = if kubelet.is_some() {
            &rules::rollback_kubelet_first::RULE
        } else {
            &rules::rollback_kube_proxy_first::RULE
        };
        let from = kubelet
            .or_else(|| newest(Component::KubeProxy))
            .unwrap_or(going.to);
        let there = groups
            .iter()
            .filter(|group| group.member.runs.kubelet == Some(going.to));
        let there: Vec<usize> = there
            .flat_map(|group| group.member.nodes.iter().copied())
            .collect();
        let nodes = groups.iter().flat_map(|group| group.member.nodes.iter().copied());
        let nodes = self.nodes.in_turn(nodes.collect());
        Step {
            kube_proxy_of: self.nodes.with_static(&nodes).into(),
            pools: self.nodes.pools(&nodes),
            drain: nodes.iter().any(|&node| !self.nodes.get(node).fargate),
            notes: self.nodes.notes_on_roll(&nodes, (kubelet, going.to), &there, &[]),
            nodes: self.nodes.names(&nodes).into(),
            ..Step::new(StepKind::Kubelets, from, going.to, self.before(rule))
        }
    }

    fn update(&self, going: &Going<'_>, unit: usize) -> Step {
        let (unit, _) = going.units[unit];
        let from = unit.span.map_or(going.to, |(_, newest)| newest);
        let on = self.nodes.in_turn(unit.nodes.clone());
        let mut nodes = self.nodes.names(&on);
        let mut unlisted = unit.unlisted.clone();
        unlisted.sort_unstable();
        unlisted.dedup();
        nodes.extend(unlisted);
        let mut kube_proxy_of = nodes.clone();
        kube_proxy_of.sort_unstable();
        let excluded = (!unit.excluded.is_empty()).then(|| StepNote::Excluded(unit.excluded.clone()));
        Step {
            kube_proxy_of: kube_proxy_of.into(),
            nodes: nodes.into(),
            pools: self.nodes.pools(&on),
            component: Some(Component::KubeProxy),
            workloads: vec![unit.workload.clone()],
            notes: excluded.into_iter().collect(),
            ..Step::new(
                StepKind::KubeProxy,
                from,
                going.to,
                self.before(&rules::rollback_kube_proxy_first::RULE),
            )
        }
    }

    fn instances(&self, is_such: impl Fn(&Instance) -> bool) -> impl Iterator<Item = &'a Instance> {
        let instances = self.inventory.instances.iter();
        instances.filter(move |instance| instance.judged && is_such(instance))
    }

    /// The managers of a component go back while all kube-apiservers are still new. Those that only emulate the older
    /// minor go back too, although no rule requires it.
    fn managers(&self, going: &Going<'_>, component: Component) -> Option<Step> {
        let newer =
            |instance: &Instance| instance.component == component && instance.binary() > Some(self.target);
        let from = self.instances(newer).filter_map(Instance::binary).max()?;
        let is_asked_for = self
            .instances(newer)
            .any(|instance| instance.effective() > Some(self.target));
        let reason = if is_asked_for {
            self.before(rules::rollback_manager_first::of(component))
        } else {
            Reason::Rollback { target: self.target }
        };
        Some(Step {
            component: Some(component),
            ..Step::new(StepKind::ControlPlane, from, going.to, reason)
        })
    }

    /// A manager that would be too far behind at the minor of the oldest kube-apiserver.
    pub(super) fn held_manager(&self, going: &Going<'_>) -> Option<Obstacle> {
        self.instances(|it| it.component.is_manager())
            .find_map(|manager| {
                let Instance { component, name, .. } = manager;
                let minor = manager.binary().filter(|&minor| minor > self.target)?;
                let is_behind = |minor| going.judge_manager(*component, minor, true).1;
                (!is_behind(manager.effective()?) && is_behind(going.to)).then(|| Obstacle {
                    hop: Some(self.target),
                    object: Some(name.clone()),
                    rule: Some(rules::rollback_manager_first::of(*component)),
                    cause: Cause::TooNew {
                        component: *component,
                        minor,
                        target: self.target,
                        held: Held::NoStep,
                    },
                })
            })
    }

    /// The kube-apiservers go back one by one, together with bound nodes.
    fn hop(&self, going: &Going<'_>) -> Step {
        let bound = going
            .groups
            .iter()
            .filter(|group| group.is_bound_above(self.target));
        let nodes = self.nodes.in_turn(
            bound
                .flat_map(|group| group.member.nodes.iter().copied())
                .collect(),
        );
        let reason = Reason::Rollback { target: self.target };
        Step {
            component: Some(Component::KubeApiserver),
            kube_proxy_of: self.nodes.with_static(&nodes).into(),
            pools: self.nodes.pools(&nodes),
            notes: self.nodes.notes_on_hop(&nodes, self.target, false),
            nodes: self.nodes.names(&nodes).into(),
            ..Step::new(StepKind::Hop, self.newest, self.target, reason)
        }
    }

    /// The managers that are out of policy at the end.
    fn managers_left(&self, going: &Going<'_>, is_stopped: bool) -> Vec<Remaining> {
        let mut remaining = Vec::new();
        for manager in self.instances(|instance| instance.component.is_manager()) {
            let (Some(binary), Some(own)) = (manager.binary(), manager.effective()) else {
                continue;
            };
            let has_gone = !is_stopped && binary > self.target;
            let own = if has_gone { own.min(going.to) } else { own };
            let (is_newer, is_behind) = going.judge_manager(manager.component, own, is_stopped);
            let rules = [
                (is_newer, rules::manager_newer::of(manager.component)),
                (is_behind, behind_today(manager.component)),
            ];
            let broken = rules.into_iter().filter(|(is_broken, _)| *is_broken);
            remaining.extend(broken.map(|(_, rule)| Remaining {
                object: manager.name.clone(),
                rule,
            }));
        }
        remaining
    }
}
