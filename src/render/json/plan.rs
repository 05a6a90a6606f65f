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
    /// One control plane upgrade on the way to the target. With `--rollback` there is only one, and `to` is one minor
    /// version below `from`.
    struct Hop {
        /// The minor version of the control plane before this upgrade.
        from: Text,
        /// The minor version of the control plane after this upgrade.
        to: Text,
        /// The verdict with `to` as the target, if no node is upgraded.
        #[schemars(extend("enum" = ["blocked", "unknown", "ready"]))]
        verdict: &'static str,
        /// The keys of the findings that first appear with this control plane upgrade.
        added: Vec<Text>,
        /// The keys of the findings that no longer apply after this control plane upgrade.
        resolved: Vec<Text>,
        /// The number of earlier findings that still apply after this control plane upgrade.
        carried: usize,
        /// The nodes whose kubelet or kube-proxy must be upgraded before the control plane reaches `to`.
        move_first: Vec<Text>,
    }

    /// The plan that reaches the target with the fewest node upgrades. With --rollback the steps are downgrades, and
    /// `from` is above `to`: first the nodes, then the controller-managers and schedulers, then the kube-apiservers.
    #[schemars(rename = "Plan")]
    struct PlanOut<'a> {
        /// The steps of the plan, in the order in which to carry them out.
        steps: LazyList<'a, PlanStep>,
        /// The number of control plane upgrades, one for each minor version.
        hops: usize,
        /// The number of maintenance windows: periods between control plane upgrades in which nodes are upgraded.
        windows: usize,
        /// The number of node upgrades. A node that is upgraded twice counts twice.
        node_rolls: usize,
        /// The number of updates of kube-proxy workloads, such as DaemonSets.
        kube_proxy_updates: usize,
        /// Nodes that no step takes to the target. They keep older, supported versions, unless the platform upgrades them.
        optional: Vec<Text>,
        /// The nodes that the plan leaves out, because the version of their kubelet or kube-proxy could not be read.
        unplanned: Vec<Text>,
        /// What is still out of policy after the plan, because no step can fix it.
        remaining: Vec<PlanRemaining>,
        /// Why the plan ends before the target; null if it reaches the target.
        obstacle: Option<PlanObstacle>,
        /// Whether it is proved that no plan with the same options needs less work.
        proved: bool,
        /// If `proved` is false: the number of node upgrades that every plan needs at least.
        lower_bound: Option<usize>,
        /// The cost of each planning strategy: the fewest node upgrades, `--node-step one`, and `--finish-nodes`.
        alternatives: Vec<PlanAlternative>,
        /// Whether the plan upgrades every node and kube-proxy to the target.
        finish_nodes: bool,
        /// Whether the plan upgrades all nodes of a pool together.
        whole_pools: bool,
        /// Whether the plan upgrades all nodes and kube-proxies after every control plane upgrade.
        lockstep: bool,
        /// Nodes that the platform upgrades by itself with each control plane upgrade. `nodeRolls` does not count these
        /// upgrades.
        platform_nodes: Vec<Text>,
    }

    /// One step of the plan.
    struct PlanStep {
        /// The number of the step in the plan, from 1.
        number: usize,
        /// The number of the step's maintenance window, from 1; null if it is in none, like a step of the control plane.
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
        /// The pools of the step's nodes, in the order of those nodes.
        pools: Vec<PlanPool>,
        /// Nodes whose kube-proxy is upgraded in this step.
        kube_proxy_of: Vec<Text>,
        /// The component that the step upgrades, if that is neither the whole control plane nor the kubelet.
        component: Option<&'static str>,
        /// The kube-proxy workload that the step updates, by a command of its own or through the platform.
        workload: Option<Text>,
        /// Whether the step drains nodes before it upgrades them, or the platform may do so.
        drain: bool,
        /// Why the step is needed.
        reason: StepReason,
        /// Notes on the step for the operator.
        notes: Vec<Text>,
        /// The commands that carry out the step.
        commands: Vec<PlanCommand>,
        /// For a step of kind `hop`: the cost of rolling it back at the end of the maintenance window that follows.
        going_back: Option<PlanGoingBack>,
    }

    /// The nodes of one pool in a step of the plan.
    struct PlanPool {
        /// The name of the pool; null for the nodes without a pool.
        name: Option<Text>,
        /// The number of the pool's nodes that the step upgrades or downgrades.
        nodes: usize,
        /// The total number of the pool's nodes that are checked against the policy.
        of: usize,
        /// The lowest minor version that the step upgrades in this pool; with `--rollback` the highest that it downgrades.
        from: Text,
        /// The minor version of the control plane before which this pool must be upgraded; null if no control plane
        /// upgrade depends on it.
        needed_before: Option<Text>,
    }

    /// A shell command for the operator, with its documentation.
    struct PlanCommand {
        /// The command line to run in a shell.
        run: Text,
        /// Where the command is documented.
        source: &'static str,
    }

    /// The cost of rolling back a control plane upgrade.
    struct PlanGoingBack {
        /// The number of nodes to downgrade before the rollback; null if `minCompatibility` forbids a rollback.
        node_rolls: Option<usize>,
        /// The number of kube-proxy workloads to downgrade before the rollback; null if `minCompatibility` forbids a
        /// rollback.
        kube_proxy_updates: Option<usize>,
        /// The minimum compatibility version of a kube-apiserver that forbids the rollback; null if none does.
        min_compatibility: Option<Text>,
        /// Whether the platform cannot roll back this step, whatever the skew policy would allow.
        is_final: bool,
        /// Whether and at what cost the step can be rolled back, in words.
        text: Text,
    }

    /// Why a step is needed.
    struct StepReason {
        /// The kind of reason for which the step is needed.
        #[schemars(extend("enum" = ["target", "finishHop", "beforeHop", "mendToday", "makesWay", "rollout", "finishNodes", "rollback", "beforeRollback"]))]
        kind: &'static str,
        /// The key of the rule that is broken today, or would be broken without the step.
        rule: Option<Text>,
        /// The target, or the minor version of the control plane upgrade that needs this step.
        minor: Option<Text>,
        /// The number of the later step that needs this one.
        step: Option<usize>,
        /// Why the step is needed, in words.
        text: Text,
    }

    /// Something out of policy that no step can fix.
    struct PlanRemaining {
        /// The name of what stays out of policy: a node, a pod without a node, or a control plane instance.
        object: Text,
        /// The key of the rule that `object` breaks.
        rule: Text,
    }

    /// Why a plan ends before the target.
    struct PlanObstacle {
        /// The minor version that the control plane cannot reach within the policy.
        hop: Option<Text>,
        /// The node, pod or control plane instance that keeps the control plane from going further.
        node: Option<Text>,
        /// The key of the rule that going further would break.
        rule: Option<Text>,
        /// Why the plan ends before the target, in words.
        detail: Text,
    }

    /// A planning strategy and its cost.
    struct PlanAlternative {
        /// The planning strategy: `least` (the fewest node upgrades), `nodeStepOne` (one minor version in each node upgrade)
        /// or `finishNodes` (every node ends at the target).
        #[schemars(extend("enum" = ["least", "nodeStepOne", "finishNodes"]))]
        way: &'static str,
        /// The number of maintenance windows that this strategy needs.
        windows: usize,
        /// The number of node upgrades that this strategy needs.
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
                .map(|note| sentences::step_note_text(note, usize::MAX).to_text())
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
    fn of(rollback_cost: &GoingBack, step: &Step, advice: &StepAdvice) -> Self {
        let (node_rolls, kube_proxy_updates, min_compatibility) = match rollback_cost {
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
            text: Text(advice::rollback_cost_phrase(step, advice).unwrap_or_default()),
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
            rule: rule.map(rule_key_text),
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
            rule: rule_key_text(rule),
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
            rule: rule.map(rule_key_text),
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

fn rule_key_text(rule: &'static Rule) -> Text {
    rule.key().to_owned().to_text()
}
