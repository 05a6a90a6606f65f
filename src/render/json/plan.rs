//! The path and the plan in the JSON report.

use schemars::JsonSchema;
use serde::Serialize;

use super::text::{Text, ToText, minor_text, output};
use crate::advice::{Advice, PoolMove, StepAdvice};
use crate::inventory::component::Component;
use crate::plan::facts::PlanFacts;
use crate::plan::steps::{Alternative, Command, GoingBack, Obstacle, Plan, Reason, Remaining, Step};
use crate::policy::rules::Rule;
use crate::render::lazy_list::LazyList;
use crate::render::{advice, sentences};
use crate::report;

output! {
    /// One control plane upgrade on the path. With --rollback there is only one, and `to` is one minor version below
    /// `from`.
    struct Hop {
        /// The minor version before it.
        from: Text,
        /// The minor version after it.
        to: Text,
        /// The verdict with `to` as the target, if no node is upgraded.
        #[schemars(extend("enum" = ["blocked", "unknown", "ready"]))]
        verdict: &'static str,
        /// Keys of the findings that are new at this minor version.
        added: Vec<Text>,
        /// Keys of the findings that no longer apply.
        resolved: Vec<Text>,
        /// How many findings are carried over.
        carried: usize,
        /// Nodes that must be upgraded first.
        move_first: Vec<Text>,
    }

    /// The plan that reaches the target with the fewest node upgrades. With --rollback the steps are downgrades, and
    /// `from` is above `to`: first the nodes, then the controller-managers and schedulers, then the kube-apiservers.
    #[schemars(rename = "Plan")]
    struct PlanOut<'a> {
        /// The steps, in order.
        steps: LazyList<'a, PlanStep>,
        /// The number of control plane upgrades, one for each minor version.
        hops: usize,
        /// The number of maintenance windows: periods between control plane upgrades in which nodes are upgraded.
        windows: usize,
        /// The number of node upgrades. A node that is upgraded twice counts twice.
        node_rolls: usize,
        /// How many kube-proxy workloads are updated.
        kube_proxy_updates: usize,
        /// Nodes that no step takes to the target. They keep older, supported versions, unless the platform upgrades them.
        optional: Vec<Text>,
        /// Nodes that could not be planned for.
        unplanned: Vec<Text>,
        /// What no step can fix.
        remaining: Vec<PlanRemaining>,
        /// Why the plan ends before the target.
        obstacle: Option<PlanObstacle>,
        /// Whether no plan with these options needs less work.
        proved: bool,
        /// If `proved` is false: the number of node upgrades that every plan needs at least.
        lower_bound: Option<usize>,
        /// The cost of the fewest node upgrades, of --node-step one, and of --finish-nodes.
        alternatives: Vec<PlanAlternative>,
        /// Whether every node and kube-proxy is brought to the target.
        finish_nodes: bool,
        /// Whether all nodes of a pool are upgraded together.
        whole_pools: bool,
        /// Whether every control plane upgrade is followed by all nodes and kube-proxies.
        lockstep: bool,
        /// Nodes that the platform upgrades by itself with each control plane upgrade. `nodeRolls` does not count these
        /// upgrades.
        platform_nodes: Vec<Text>,
    }

    /// One step of the plan.
    struct PlanStep {
        /// Its number in the plan, from 1.
        number: usize,
        /// Its maintenance window, from 1.
        window: Option<usize>,
        /// What the step upgrades. `hop` is a control plane upgrade by one minor version.
        #[schemars(extend("enum" = ["hop", "kubelets", "kubeProxy", "controlPlane", "emulation"]))]
        kind: &'static str,
        /// The lowest minor version before the step; with --rollback the highest. For `kubelets` it is that of the
        /// kubelets, or of the static kube-proxies if only those are upgraded.
        from: Text,
        /// The minor version after the step.
        to: Text,
        /// The nodes of the step, in upgrade order. For `hop`, the nodes that are upgraded together with the control
        /// plane.
        nodes: Vec<Text>,
        /// Their pools, in that order.
        pools: Vec<PlanPool>,
        /// Nodes whose kube-proxy is upgraded in this step.
        kube_proxy_of: Vec<Text>,
        /// The component, if the step upgrades only one.
        component: Option<&'static str>,
        /// The kube-proxy workload that is updated, by a command of its own or by the platform.
        workload: Option<Text>,
        /// Whether nodes are drained first.
        drain: bool,
        /// Why it is needed.
        reason: StepReason,
        /// Notes about it.
        notes: Vec<Text>,
        /// The commands that carry it out.
        commands: Vec<PlanCommand>,
        /// For `hop`: the cost of a rollback at the end of the maintenance window that follows.
        going_back: Option<PlanGoingBack>,
    }

    /// The nodes of one pool in a step.
    struct PlanPool {
        /// The pool; null for the nodes outside of pools.
        name: Option<Text>,
        /// How many of its nodes the step moves.
        nodes: usize,
        /// How many of its nodes are checked.
        of: usize,
        /// The lowest minor that moves in this pool; with --rollback the highest.
        from: Text,
        /// The minor version of the control plane before which this pool must be upgraded; null if no control plane
        /// upgrade depends on it.
        needed_before: Option<Text>,
    }

    /// A command.
    struct PlanCommand {
        /// The line, for a shell.
        run: Text,
        /// Where it is documented.
        source: &'static str,
    }

    /// The cost of rolling back a control plane upgrade.
    struct PlanGoingBack {
        /// The number of nodes to downgrade first; null if minCompatibility forbids a rollback.
        node_rolls: Option<usize>,
        /// The number of kube-proxy workloads to downgrade first; null if minCompatibility forbids a rollback.
        kube_proxy_updates: Option<usize>,
        /// The minCompatibility that forbids it.
        min_compatibility: Option<Text>,
        /// Whether the platform has no way back from this step, whatever the skew policy would allow.
        is_final: bool,
        /// The same as a sentence.
        text: Text,
    }

    /// Why a step is needed.
    struct StepReason {
        /// The kind of reason.
        #[schemars(extend("enum" = ["target", "finishHop", "beforeHop", "mendToday", "makesWay", "rollout", "finishNodes", "rollback", "beforeRollback"]))]
        kind: &'static str,
        /// The rule that is, or would be, broken.
        rule: Option<Text>,
        /// The target, or the minor version of the control plane upgrade that needs this step.
        minor: Option<Text>,
        /// The number of the later step that needs this one.
        step: Option<usize>,
        /// The same as a sentence.
        text: Text,
    }

    /// Something out of policy that no step can fix.
    struct PlanRemaining {
        /// The node, the pod without a node, or the instance.
        object: Text,
        /// The rule that it breaks.
        rule: Text,
    }

    /// Why a plan ends before the target.
    struct PlanObstacle {
        /// The minor version that the control plane cannot reach within the policy.
        hop: Option<Text>,
        /// The node, pod or instance that blocks it.
        node: Option<Text>,
        /// The rule that it would break.
        rule: Option<Text>,
        /// The obstacle as a sentence.
        detail: Text,
    }

    /// A planning strategy and its cost.
    struct PlanAlternative {
        /// The strategy.
        #[schemars(extend("enum" = ["least", "nodeStepOne", "finishNodes"]))]
        way: &'static str,
        /// The number of maintenance windows.
        windows: usize,
        /// The number of node upgrades.
        node_rolls: usize,
    }
}

impl From<&report::PathHop> for Hop {
    fn from(hop: &report::PathHop) -> Self {
        let report::PathHop {
            from,
            to,
            verdict,
            added,
            resolved,
            carried,
            move_first,
        } = hop;
        Self {
            from: minor_text(*from),
            to: minor_text(*to),
            verdict: verdict.name(),
            added: added.to_text(),
            resolved: resolved.to_text(),
            carried: *carried,
            move_first: move_first.to_text(),
        }
    }
}

impl<'a> PlanOut<'a> {
    pub(super) fn of(plan: &'a Plan, facts: &PlanFacts, advice: &'a Advice) -> Self {
        let Plan {
            direction: _,
            steps,
            hops,
            windows,
            node_rolls,
            kube_proxy_updates,
            optional,
            unplanned,
            remaining,
            obstacle,
            proved,
            lower_bound,
            alternatives,
            finish_nodes,
            whole_pools,
        } = plan;
        Self {
            steps: LazyList::from_owned((0..steps.len()).collect(), move |&at| {
                PlanStep::of(&steps[at], &advice.steps()[at])
            }),
            hops: *hops,
            windows: *windows,
            node_rolls: *node_rolls,
            kube_proxy_updates: *kube_proxy_updates,
            optional: optional.to_text(),
            unplanned: unplanned.to_text(),
            remaining: remaining.iter().map(PlanRemaining::from).collect(),
            obstacle: obstacle.as_ref().map(PlanObstacle::from),
            proved: *proved,
            lower_bound: *lower_bound,
            alternatives: alternatives.iter().map(PlanAlternative::from).collect(),
            finish_nodes: *finish_nodes,
            whole_pools: *whole_pools,
            lockstep: facts.lockstep,
            platform_nodes: facts.followers.as_ref().map_or_default(|it| it.nodes.to_text()),
        }
    }
}

impl PlanStep {
    fn of(step: &Step, advice: &StepAdvice) -> Self {
        let Step {
            number,
            window,
            kind,
            from,
            to,
            nodes,
            pools: _,
            kube_proxy_of,
            component,
            workloads: _,
            drain,
            reason,
            notes,
            commands,
            going_back,
        } = step;
        Self {
            number: *number,
            window: *window,
            kind: kind.name(),
            from: minor_text(*from),
            to: minor_text(*to),
            nodes: nodes.to_text(),
            pools: advice.pools().iter().map(PlanPool::from).collect(),
            kube_proxy_of: kube_proxy_of.to_text(),
            component: component.map(Component::name),
            workload: step.workload().map(|workload| Text(workload.to_string())),
            drain: *drain,
            reason: reason.into(),
            notes: notes
                .iter()
                .map(|note| sentences::note(note, usize::MAX).to_text())
                .chain(
                    advice
                        .replaced()
                        .map(|nodes| Text(advice::replaced_nodes_note(nodes, usize::MAX))),
                )
                .collect(),
            commands: commands.iter().map(PlanCommand::from).collect(),
            going_back: going_back
                .as_ref()
                .map(|price| PlanGoingBack::of(price, step, advice)),
        }
    }
}

impl From<&PoolMove> for PlanPool {
    fn from(pool: &PoolMove) -> Self {
        Self {
            name: pool.name().map(|name| Text(name.to_owned())),
            nodes: pool.nodes(),
            of: pool.of(),
            from: minor_text(pool.from()),
            needed_before: pool.needed_before().map(minor_text),
        }
    }
}

impl From<&Command> for PlanCommand {
    fn from(command: &Command) -> Self {
        let Command { run, source } = command;
        Self {
            run: run.to_text(),
            source,
        }
    }
}

impl PlanGoingBack {
    fn of(going_back: &GoingBack, step: &Step, advice: &StepAdvice) -> Self {
        let (node_rolls, kube_proxy_updates, min_compatibility) = match going_back {
            GoingBack::Possible {
                node_rolls,
                kube_proxy_updates,
            } => (Some(*node_rolls), Some(*kube_proxy_updates), None),
            GoingBack::NotPossible { min_compatibility } => {
                (None, None, Some(minor_text(*min_compatibility)))
            }
        };
        Self {
            node_rolls,
            kube_proxy_updates,
            min_compatibility,
            is_final: advice.is_final(),
            text: Text(advice::rollback_cost(step, advice).unwrap_or_default()),
        }
    }
}

impl From<&Reason> for StepReason {
    fn from(reason: &Reason) -> Self {
        let (kind, rule, minor, step) = match reason {
            Reason::Target { target } => ("target", None, Some(*target), None),
            Reason::FinishHop => ("finishHop", None, None, None),
            Reason::BeforeHop { rule, hop, .. } => ("beforeHop", Some(*rule), Some(*hop), None),
            Reason::MendToday { rule } => ("mendToday", Some(*rule), None, None),
            Reason::MakesWay { step } => ("makesWay", None, None, Some(*step)),
            Reason::Rollout => ("rollout", None, None, None),
            Reason::FinishNodes { target } => ("finishNodes", None, Some(*target), None),
            Reason::Rollback { target } => ("rollback", None, Some(*target), None),
            Reason::BeforeRollback { rule, target } => ("beforeRollback", Some(*rule), Some(*target), None),
        };
        Self {
            kind,
            rule: rule.map(rule_text),
            minor: minor.map(minor_text),
            step,
            text: sentences::step_reason_text(reason).to_text(),
        }
    }
}

impl From<&Remaining> for PlanRemaining {
    fn from(remaining: &Remaining) -> Self {
        let Remaining { object, rule } = remaining;
        Self {
            object: object.to_text(),
            rule: rule_text(rule),
        }
    }
}

impl From<&Obstacle> for PlanObstacle {
    fn from(obstacle: &Obstacle) -> Self {
        let Obstacle {
            hop,
            object,
            rule,
            cause,
        } = obstacle;
        Self {
            hop: hop.map(minor_text),
            node: object.to_text(),
            rule: rule.map(rule_text),
            detail: sentences::why_plan_stops(cause, object.as_deref()).to_text(),
        }
    }
}

impl From<&Alternative> for PlanAlternative {
    fn from(alternative: &Alternative) -> Self {
        let Alternative {
            way,
            windows,
            node_rolls,
        } = alternative;
        Self {
            way: way.name(),
            windows: *windows,
            node_rolls: *node_rolls,
        }
    }
}

fn rule_text(rule: &'static Rule) -> Text {
    rule.key().to_owned().to_text()
}
