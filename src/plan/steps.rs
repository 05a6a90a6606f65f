//! The types of a plan: steps with their reasons. The other files of this folder make plans, `check` validates them,
//! and `render` writes the sentences.

use super::names::Names;
use crate::inventory::Workload;
use crate::inventory::component::Component;
use crate::inventory::version::Minor;
use crate::policy::rules::Rule;

/// The direction in which the control plane moves.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Direction {
    #[default]
    Up,
    /// Back by one minor: a rollback.
    Down,
}

/// The steps that take a cluster to the target: the control plane upgrades, with the least work on nodes and kube-proxies
/// that is needed between them.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Plan {
    pub direction: Direction,
    /// The steps, in the order of execution.
    pub steps: Vec<Step>,
    /// By how many minors the control plane moves.
    pub hops: usize,
    /// The number of maintenance windows: periods before, between or after control plane upgrades in which nodes are
    /// upgraded.
    pub windows: usize,
    /// The number of node upgrades in all steps. A node that is upgraded twice counts twice.
    pub node_rolls: usize,
    /// The number of updates of kube-proxy workloads.
    pub kube_proxy_updates: usize,
    /// Nodes that still run older, supported versions after the upgrade. Empty if there is an obstacle.
    pub optional: Vec<String>,
    /// Nodes that could not be planned, because the version of their kubelet, or a required one of their kube-proxy,
    /// could not be read.
    pub unplanned: Vec<String>,
    /// What is still out of policy at the end and cannot be changed by a step, sorted.
    pub remaining: Vec<Remaining>,
    pub obstacle: Option<Obstacle>,
    /// Whether it is proved that no plan needs less work.
    pub proved: bool,
    /// A number of node upgrades that no plan can go below. It is set only if this plan is not `proved` to need the least
    /// work.
    pub lower_bound: Option<usize>,
    /// The maintenance windows and node upgrades that each planning strategy would need, including the strategy of this
    /// plan.
    pub alternatives: Vec<Alternative>,
    /// Whether every node and kube-proxy is upgraded to the target.
    pub finish_nodes: bool,
    pub whole_pools: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum NoPlan {
    NoServerVersion,
    /// The nodes could not be read, or there is none to check.
    NodesNotRead,
    PodsNotRead,
    /// The target of a rollback is below the `--min-compatibility-version` of a kube-apiserver.
    BelowMinCompatibility,
    TooFarBack,
}

/// The result of planning: a plan, or the reason why there is none.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum PlanOutcome {
    /// A plan, which may end before the target.
    Plan(Box<Plan>),
    None(NoPlan),
}

impl PlanOutcome {
    /// Why and where the plan stops before its target; `None` if it reaches the target, or if there is no plan.
    pub fn obstacle(&self) -> Option<&Obstacle> {
        match self {
            Self::Plan(plan) => plan.obstacle.as_ref(),
            Self::None(_) => None,
        }
    }

    pub fn plan(self) -> Option<Plan> {
        match self {
            Self::Plan(plan) => Some(*plan),
            Self::None(_) => None,
        }
    }
}

/// Something out of policy that no step can change.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Remaining {
    /// The name of the node or of the control plane instance; for a kube-proxy whose node is not in the node list, that
    /// of its pod.
    pub object: String,
    /// The rule that the object breaks.
    pub rule: &'static Rule,
}

/// A planning strategy, and the numbers of maintenance windows and node upgrades that it would need.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Alternative {
    pub way: PlanStrategy,
    pub windows: usize,
    pub node_rolls: usize,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum PlanStrategy {
    /// The plan with the fewest node upgrades that the policy allows.
    Least,
    /// The plan in which each node upgrade advances a node by one minor.
    NodeStepOne,
    /// The plan that takes every node to the target.
    FinishNodes,
}

impl PlanStrategy {
    pub const fn name(self) -> &'static str {
        match self {
            Self::Least => "least",
            Self::NodeStepOne => "nodeStepOne",
            Self::FinishNodes => "finishNodes",
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Step {
    /// The number of the step in the plan, from 1.
    pub number: usize,
    /// The number of the maintenance window that the step belongs to, from 1. `None` for a step of the control plane, and
    /// if no node is upgraded between the control plane upgrades around the step.
    pub window: Option<usize>,
    pub kind: StepKind,
    /// The minor that the step starts from. If nodes are upgraded, it is that of the oldest kubelet that changes, or of
    /// the oldest static kube-proxy if no kubelet changes. In other kinds of step it is that of the oldest instance that
    /// changes. A rollback takes the newest in place of the oldest.
    pub from: Minor,
    /// The minor that everything in the step reaches.
    pub to: Minor,
    /// The nodes whose kubelet moves, or whose kube-proxy is updated: control-plane nodes first, then pool by pool,
    /// sorted by name.
    pub nodes: Names,
    /// The pools of the step's nodes, in the order of those nodes.
    pub pools: Vec<StepPool>,
    /// The nodes whose kube-proxy changes its version in this step, sorted by name.
    pub kube_proxy_of: Names,
    /// The component whose version the step changes; `None` if the step changes kubelets or the whole control plane.
    pub component: Option<Component>,
    /// The kube-proxy workloads that are updated: one in a kube-proxy step, those of the platform in a step of the
    /// control plane.
    pub workloads: Vec<Workload>,
    /// Whether the step drains a node, or the platform may do so. Like `commands`, it is filled in after planning, from
    /// the upgrade instructions for the platform.
    pub drain: bool,
    /// Why the step is needed at this point.
    pub reason: Reason,
    /// Notes for the operator.
    pub notes: Vec<StepNote>,
    /// The commands that the operator runs for the step.
    pub commands: Vec<Command>,
    /// For a control plane upgrade, what it would take to roll it back once the node and kube-proxy steps right after it
    /// are done; `None` for other kinds of step.
    pub going_back: Option<GoingBack>,
}

impl Step {
    /// Whether the step moves the kubelets of its nodes, and not only a kube-proxy on them.
    pub(crate) const fn moves_kubelets(&self) -> bool {
        matches!(self.kind, StepKind::Hop | StepKind::Kubelets)
    }

    /// Whether the step takes the kube-apiservers to a newer minor, by their binaries or by their emulation.
    pub(crate) fn raises_apiserver_minor(&self) -> bool {
        self.kind.moves_apiservers() && self.from < self.to
    }

    /// A step without any nodes yet.
    pub fn new(kind: StepKind, from: Minor, to: Minor, reason: Reason) -> Self {
        Self {
            number: 0,
            window: None,
            kind,
            from,
            to,
            nodes: Names::default(),
            pools: Vec::new(),
            kube_proxy_of: Names::default(),
            component: None,
            workloads: Vec::new(),
            drain: false,
            reason,
            notes: Vec::new(),
            commands: Vec::new(),
            going_back: None,
        }
    }

    /// The kube-proxy workload that the step updates, if there is exactly one.
    pub fn workload(&self) -> Option<&Workload> {
        self.workloads.first().filter(|_| self.workloads.len() == 1)
    }
}

/// The nodes of one pool in a step.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StepPool {
    /// The name of the pool; `None` for nodes outside of pools.
    pub name: Option<String>,
    /// How many of the pool's nodes move in the step.
    pub nodes: usize,
    /// How many nodes the pool has, without those that the check leaves out.
    pub of: usize,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Command {
    pub run: String,
    /// The link to the documentation of the command.
    pub source: &'static str,
}

/// What it would take to roll back one control plane upgrade.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum GoingBack {
    /// The rollback is possible once these nodes and workloads have gone back. If both are 0, it needs no other step.
    Possible {
        /// The number of nodes that must go back first, because they are newer than the control plane was before its
        /// upgrade.
        node_rolls: usize,
        /// The number of kube-proxy workloads that must go back first, because they are newer than the control plane was
        /// before its upgrade.
        kube_proxy_updates: usize,
    },
    /// No rollback is possible, because a kube-apiserver's `--min-compatibility-version` is above the minor before the
    /// control plane upgrade.
    NotPossible { min_compatibility: Minor },
}

/// The kind of a step.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[non_exhaustive]
pub enum StepKind {
    /// The control plane is upgraded by one minor: the kube-apiservers, then the controller managers and schedulers, and
    /// whatever the platform upgrades with them.
    Hop,
    /// Nodes are taken to a minor, with their kubelets and static kube-proxies.
    Kubelets,
    KubeProxy,
    /// Lagging controller managers or schedulers are upgraded, before the next control plane upgrade or to finish one.
    ControlPlane,
    /// The apiservers emulate a newer minor; no binary changes.
    Emulation,
}

impl StepKind {
    pub const fn name(self) -> &'static str {
        match self {
            Self::Hop => "hop",
            Self::Kubelets => "kubelets",
            Self::KubeProxy => "kubeProxy",
            Self::ControlPlane => "controlPlane",
            Self::Emulation => "emulation",
        }
    }

    /// Whether a step of this kind changes the apiservers.
    pub const fn moves_apiservers(self) -> bool {
        matches!(self, Self::Hop | Self::Emulation)
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Reason {
    /// The step is a control plane upgrade on the way to `target`.
    Target { target: Minor },
    /// The step completes a running control plane upgrade: the older kube-apiservers, the controller managers and
    /// schedulers, or what the platform upgrades with them get the minor of the newest kube-apiserver.
    FinishHop,
    /// Without the step, the control plane upgrade to the minor `hop` would break `rule`.
    BeforeHop {
        rule: &'static Rule,
        hop: Minor,
        /// The component that would be too old.
        component: Component,
        /// The lowest minor that the component runs.
        minor: Minor,
        /// By how many minors the skew rule allows the component to be behind.
        limit: u16,
    },
    /// The step fixes something that breaks `rule` today.
    MendToday { rule: &'static Rule },
    /// A later step requires this one, because a kubelet and its kube-proxy must not be too far apart.
    MakesWay { step: usize },
    /// `--rollout` names these nodes, and the control plane has reached the target.
    Rollout,
    /// Every node and kube-proxy must end at the target.
    FinishNodes { target: Minor },
    /// The step is part of the rollback of the control plane to the minor `target`.
    Rollback { target: Minor },
    /// Without the step, the kube-apiservers cannot go back to `target`.
    BeforeRollback { rule: &'static Rule, target: Minor },
}

/// A note for the operator.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum StepNote {
    /// These nodes must be upgraded, but `--rollout` does not name them.
    NotInRollout(Vec<String>),
    /// These are Fargate nodes, which get the new version when their pods are recreated.
    Fargate(Vec<String>),
    Cordoned(Vec<String>),
    NotReady(Vec<String>),
    /// The kubelet of these nodes already runs the minor of the step; only their static kube-proxy moves.
    KubeProxyOnly(Vec<String>),
    /// `--exclude` leaves these nodes out, but their kube-proxy is updated with the rest of its workload.
    Excluded(Vec<String>),
    /// kubeadm upgrades a kubelet by one minor at a time, so these nodes must join again.
    Rejoin(Vec<String>),
    /// During the control plane upgrade, the new kubelet of these nodes may connect to an older kube-apiserver. This
    /// happens with Cluster API below 1.33.
    MayMeetOlderApiserver(Vec<String>),
    /// Below 1.28, kubeadm updates kube-proxy with the first kube-apiserver, not with the last.
    KubeProxyWithFirstApiserver,
    /// The new kubelet no longer supports the container runtime of these nodes.
    Runtime {
        /// The name of the runtime in `containerRuntimeVersion`.
        kind: &'static str,
        /// The first kubelet minor that does not support the runtime.
        kubelet: Minor,
        change: &'static str,
        nodes: Vec<String>,
    },
}

/// Why a plan stops before its target.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Obstacle {
    /// The minor of the control plane upgrade or rollback that would break a rule.
    pub hop: Option<Minor>,
    /// The node, pod or control plane instance that keeps the control plane from going further; `None` if the cause is
    /// something else.
    pub object: Option<String>,
    pub rule: Option<&'static Rule>,
    pub cause: ObstacleCause,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ObstacleCause {
    TargetBelowNewest {
        newest: Minor,
    },
    /// Something would be too far behind, and cannot be upgraded.
    TooOld {
        component: Component,
        /// The minor that the component runs where the plan stops.
        minor: Minor,
        newest: Minor,
        /// Why the component cannot be upgraded.
        held: StuckReason,
    },
    /// Something is newer than the target of the rollback, and cannot go back.
    TooNew {
        component: Component,
        minor: Minor,
        target: Minor,
        /// Why the component cannot go back.
        held: StuckReason,
    },
    /// A kubelet and its kube-proxy could each be upgraded, but in every order they would be too far apart.
    NoOrder {
        newest: Minor,
    },
    /// The search reached its work limit before it found a valid order of steps. There may be one.
    SearchStopped,
    /// The plan failed the independent check that every plan goes through, which is a bug in this program.
    Refused {
        broken: InvalidPlan,
    },
}

/// Why something cannot be upgraded far enough.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum StuckReason {
    /// A version on the component's node could not be read.
    Unread,
    NotListed,
    /// A pod of the kube-proxy's workload is newer than the oldest kube-apiserver, and a workload is never moved back.
    NewerPod {
        /// The minor of the kube-proxy pod that is newer than the oldest kube-apiserver.
        minor: Minor,
    },
    /// The node's kubelet, or another in its node group, is newer than the oldest kube-apiserver, and a node is never
    /// moved back.
    NewerKubelet {
        minor: Minor,
    },
    /// No step can bring the component within the skew policy: none of the versions that the kube-apiservers allow for it
    /// would do.
    NoStep,
    /// The component already runs the newest minor that the apiservers allow.
    Raised,
    /// The component would need an upgrade, and a rollback upgrades nothing.
    Rollback,
}

/// Why a plan is not valid.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum InvalidPlan {
    /// A step cannot be done as written.
    #[error("step {step} cannot be done: {what}")]
    Impossible {
        /// The number of the step, from 1.
        step: usize,
        what: String,
    },
    /// A step breaks a rule that was not broken before.
    #[error("step {step} puts {subject} out of policy ({rule:?})")]
    NewViolation {
        /// The number of the step, from 1.
        step: usize,
        subject: String,
        rule: &'static Rule,
    },
    /// A control plane upgrade would leave `subject` too far behind, or a rollback would leave it too new.
    #[error("step {step} leaves {subject} behind ({rule:?})")]
    Stranded {
        /// The number of the step, from 1.
        step: usize,
        subject: String,
        rule: &'static Rule,
    },
    /// The state of the cluster after all steps is not what the plan says. The text describes the difference.
    #[error("the plan does not end as it says: {0}")]
    End(String),
}
