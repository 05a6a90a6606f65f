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

/// The hops to the target, with the least work that is needed between them.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Plan {
    pub direction: Direction,
    /// The steps, in the order of execution.
    pub steps: Vec<Step>,
    /// By how many minors the control plane moves.
    pub hops: usize,
    /// The number of maintenance windows: periods before, between or after hops in which nodes are rolled.
    pub windows: usize,
    /// The number of node rolls in all steps.
    pub node_rolls: usize,
    /// The number of updates of kube-proxy workloads.
    pub kube_proxy_updates: usize,
    /// Nodes that still run older, supported versions after the upgrade. Empty if there is an obstacle.
    pub optional: Vec<String>,
    /// Nodes that could not be planned, because the version of their kubelet, or a required one of their kube-proxy, is
    /// unread.
    pub unplanned: Vec<String>,
    /// What is still out of policy at the end and cannot be changed by a step, sorted.
    pub remaining: Vec<Remaining>,
    pub obstacle: Option<Obstacle>,
    /// Whether it is proved that no plan needs less work.
    pub proved: bool,
    /// A number of node rolls that no plan can go below. It is set only if the plan is not `proved`.
    pub lower_bound: Option<usize>,
    /// The cost of each way to plan the upgrade, including the way of this plan.
    pub alternatives: Vec<Alternative>,
    /// Whether every node and kube-proxy is upgraded to the target.
    pub finish_nodes: bool,
    pub whole_pools: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum NoPlan {
    NoServerVersion,
    /// The nodes could not be read, or there is none to judge.
    NodesNotRead,
    PodsNotRead,
    /// A rollback below the minCompatibility of an apiserver.
    BelowMinCompatibility,
    TooFarBack,
}

/// The result of a planner.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Planned {
    /// A plan, which may end before the target.
    Plan(Box<Plan>),
    None(NoPlan),
}

impl Planned {
    /// Why and where a plan stops.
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
    /// The name of the node, of the pod without a listed node, or of the instance.
    pub object: String,
    /// The rule that the object breaks.
    pub rule: &'static Rule,
}

/// A way to plan, and its cost.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Alternative {
    pub way: Way,
    pub windows: usize,
    pub node_rolls: usize,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Way {
    /// The plan with the fewest node rolls that the policy allows.
    Least,
    /// The plan in which each roll moves a node by one minor.
    NodeStepOne,
    /// The plan that takes every node to the target.
    FinishNodes,
}

impl Way {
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
    /// The window of the step, from 1; `None` for a hop, and in a time without node rolls.
    pub window: Option<usize>,
    pub kind: StepKind,
    /// The minor before the step: that of the lowest kubelet that moves, or of the lowest static kube-proxy if no kubelet
    /// moves; in other kinds of step, the lowest that moves. In a rollback it is the highest.
    pub from: Minor,
    /// The minor that everything in the step reaches.
    pub to: Minor,
    /// The nodes whose kubelet moves, or whose kube-proxy is updated: control-plane nodes first, then pool by pool,
    /// sorted by name.
    pub nodes: Names,
    /// The pools of the step's nodes, in the order of those nodes.
    pub pools: Vec<StepPool>,
    /// The nodes whose kube-proxy moves in this step, sorted by name.
    pub kube_proxy_of: Names,
    /// The component that the step moves, if it is neither the whole control plane nor a kubelet.
    pub component: Option<Component>,
    /// The kube-proxy workloads that are updated: one in a kube-proxy step, those of the platform in a step of the
    /// control plane.
    pub workloads: Vec<Workload>,
    /// Whether the step drains a node, or the platform may do so. This comes from the advice, like the commands.
    pub drain: bool,
    /// Why the step is needed at this point.
    pub reason: Reason,
    /// Notes for the operator.
    pub notes: Vec<StepNote>,
    /// The commands that the operator runs for the step.
    pub commands: Vec<Command>,
    /// The cost of rolling this hop back after the next window; `None` for other kinds of step.
    pub going_back: Option<GoingBack>,
}

impl Step {
    /// Whether the step moves the kubelets of its nodes, and not only a kube-proxy on them.
    pub(crate) const fn moves_kubelets(&self) -> bool {
        matches!(self.kind, StepKind::Hop | StepKind::Kubelets)
    }

    /// Whether the step takes the kube-apiservers to a newer minor, by their binaries or by their emulation.
    pub(crate) fn raises_minor(&self) -> bool {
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

    /// The workload that is updated, if there is exactly one.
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
    /// How many judged nodes the pool has.
    pub of: usize,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Command {
    pub run: String,
    /// The link to the documentation of the command.
    pub source: &'static str,
}

/// The cost of a rollback of a hop.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum GoingBack {
    /// The rollback is possible once these nodes and workloads have gone back. If both are 0, it needs no other step.
    Possible {
        /// The number of nodes above the minor before the hop.
        node_rolls: usize,
        /// The number of kube-proxy workloads above the minor before the hop.
        kube_proxy_updates: usize,
    },
    /// No rollback is possible, because the minCompatibility of an apiserver is above the minor before the hop.
    NotPossible { min_compatibility: Minor },
}

/// The kind of a step.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[non_exhaustive]
pub enum StepKind {
    /// The control plane is upgraded by one minor: the apiservers, then the managers, and whatever the platform
    /// upgrades with them.
    Hop,
    /// Nodes are rolled to a minor, with their kubelets and static kube-proxies.
    Kubelets,
    KubeProxy,
    /// Lagging managers are upgraded, before the next hop or to finish an upgrade.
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
    /// The hop leads to the target.
    Target { target: Minor },
    /// The step completes a running upgrade: the older apiservers, the managers, or what the platform moves with them get
    /// the minor of the newest apiserver.
    FinishHop,
    /// Without the step, the hop to the minor `hop` would break `rule`.
    BeforeHop {
        rule: &'static Rule,
        hop: Minor,
        /// The component that would be too old.
        component: Component,
        /// The lowest minor that the component runs.
        minor: Minor,
        /// By how many minors the component may be behind.
        limit: u16,
    },
    /// The step fixes something that breaks `rule` today.
    MendToday { rule: &'static Rule },
    /// A later step requires this one, because a kubelet and its kube-proxy must not be too far apart.
    MakesWay { step: usize },
    /// The rollout lists these nodes, and the control plane has reached the target.
    Rollout,
    /// Every node and kube-proxy must end at the target.
    FinishNodes { target: Minor },
    /// The control plane goes back to that minor.
    Rollback { target: Minor },
    /// Without the step, the kube-apiservers cannot go back to `target`.
    BeforeRollback { rule: &'static Rule, target: Minor },
}

/// A note for the operator.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum StepNote {
    /// These nodes must move, but the rollout does not list them.
    NotInRollout(Vec<String>),
    /// These nodes move when their pods are recreated.
    Fargate(Vec<String>),
    Cordoned(Vec<String>),
    NotReady(Vec<String>),
    /// The kubelet of these nodes already runs the minor of the step; only their static kube-proxy moves.
    KubeProxyOnly(Vec<String>),
    /// These nodes are excluded, but their kube-proxy moves with its workload.
    Excluded(Vec<String>),
    /// kubeadm upgrades a kubelet by one minor at a time, so these nodes must join again.
    Rejoin(Vec<String>),
    /// During the hop, the new kubelet of these nodes may connect to an older kube-apiserver. This happens with Cluster
    /// API below 1.33.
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
    /// The minor of the hop that would break a rule.
    pub hop: Option<Minor>,
    /// The node, pod or instance that prevents the hop; `None` if the cause is something else.
    pub object: Option<String>,
    pub rule: Option<&'static Rule>,
    pub cause: Cause,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Cause {
    TargetBelowNewest {
        newest: Minor,
    },
    /// Something would be too far behind, and cannot be upgraded.
    TooOld {
        component: Component,
        /// The minor that the component runs at that point.
        minor: Minor,
        newest: Minor,
        /// Why the component cannot be upgraded.
        held: Held,
    },
    /// Something is newer than the target of the rollback, and cannot go back.
    TooNew {
        component: Component,
        minor: Minor,
        target: Minor,
        /// Why the component cannot go back.
        held: Held,
    },
    /// A kubelet and its kube-proxy could each be upgraded, but in every order they would be too far apart.
    NoOrder {
        newest: Minor,
    },
    /// The search was stopped before it found a way. There may be one.
    SearchStopped,
    /// The check rejected the plan, which is an error of this program.
    Refused {
        broken: Broken,
    },
}

/// Why something cannot be upgraded far enough.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Held {
    /// A version on the component's node is unread.
    Unread,
    NotListed,
    /// A pod of the kube-proxy's workload is newer than the oldest kube-apiserver, and a workload is never moved back.
    NewerPod {
        /// The minor of that pod.
        minor: Minor,
    },
    /// The node's kubelet, or another in its node group, is newer than the oldest kube-apiserver, and a node is never
    /// moved back.
    NewerKubelet {
        minor: Minor,
    },
    /// No step that the apiservers allow is enough.
    NoStep,
    /// The component already runs the newest minor that the apiservers allow.
    Raised,
    /// The component would need an upgrade, and a rollback upgrades nothing.
    Rollback,
}

/// Why a plan is not valid.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Broken {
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
    /// A hop would leave something too far behind.
    #[error("step {step} leaves {subject} behind ({rule:?})")]
    Stranded {
        /// The number of the step, from 1.
        step: usize,
        subject: String,
        rule: &'static Rule,
    },
    /// The end of the plan is not as the plan describes it.
    #[error("the plan does not end as it says: {0}")]
    End(String),
}
