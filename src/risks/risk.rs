//! A risk with its evidence, and the check that finds it. `render` writes the sentences.

use std::collections::{BTreeMap, BTreeSet};

pub(super) use super::context::RiskContext;
use crate::advice::EtcdPatchBy;
use crate::inventory::Node;
use crate::inventory::extras::BudgetOperator;
use crate::inventory::health::{UnhealthyContainer, UnhealthyOperator};
use crate::inventory::os_image::{self, OsImage};
use crate::inventory::static_pods::MissingStaticPods;
use crate::inventory::version::Minor;
pub(super) use crate::platforms::Source;
use crate::platforms::{EmbeddedEtcd, EtcdUpgrade};

/// The check for one kind of risk, with the texts of `explain`.
#[derive(Debug)]
pub(crate) struct RiskCheck {
    pub(crate) key: &'static str,
    pub(crate) what: &'static str,
    pub(crate) why: &'static str,
    pub(crate) remedy: &'static str,
    pub(crate) preflight: PreflightRule,
    pub(crate) sources: fn() -> Vec<Source>,
    pub(super) find: fn(&RiskContext<'_>, &mut RiskCollector),
}

impl RiskCheck {
    /// Whether this check needs the disruption budgets.
    pub(crate) fn is_about_drains(&self) -> bool {
        self.key == super::disruption_budget::CHECK.key
    }
}

/// Whether the risks of a check stop `--preflight`. A risk does so if its failure has been seen, or if the tool's source or
/// manual states it as certain.
#[derive(Debug)]
pub(crate) enum PreflightRule {
    ForAll(PreflightStop),
    ByEvidence {
        /// The cases that stop the check, as the words after "It stops --preflight" in `explain`.
        condition: &'static str,
        stop: fn(&Evidence) -> PreflightStop,
    },
}

/// When a risk stops `--preflight`, unless a waiver accepts it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum PreflightStop {
    /// The control plane is unhealthy, which stops even an upgrade that is under way.
    Always,
    /// Any upgrade that has not begun.
    AnyUpgrade,
    /// The upgrade whose step it concerns, if that has not begun. Without a case for a waiver, the only way on is the fix.
    OwnUpgrade(Option<WaiverCase>),
    /// The risk only delays a step, or is cured after it.
    Never,
}

/// When it is right to go on with a waiver, which STOP then prints.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum WaiverCase {
    /// The cluster looks the same after the fix, as with a boot option.
    UnseenFix,
    /// The same for a fix that changes the commands of the runbook.
    UnseenFixInCommands,
    /// That the platform runs etcd is a guess, which may be wrong.
    OtherDatastore,
    /// Karpenter's node class, which is not read, names its image by an id.
    ImageById,
    /// The operator overrides kubeadm's refusal.
    Force,
}

/// The facts in a cluster that show a risk. Nodes with equal evidence share one risk.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Evidence {
    /// The platform does not offer the nodes' `image` for a minor above `last`.
    ImageEnds {
        image: &'static str,
        last: Minor,
        instead: &'static str,
        /// The warning that the platform may refuse to upgrade the control plane beyond `last`; `None` unless the upgrade
        /// goes that far.
        refusal: Option<&'static str>,
        /// Whether a step upgrades these nodes, and they must be replaced by a new pool with another image for that.
        needs_new_pool: bool,
    },
    /// Karpenter makes no node of this image once the control plane is above `last`.
    KarpenterStops {
        image: &'static str,
        last: Minor,
        instead: &'static str,
    },
    /// A step needs a release of kOps that no longer supports this operating system on nodes.
    KopsDrops {
        system: &'static str,
    },
    /// Hosts with embedded etcd run the Kubernetes `release`, which is older than `needed`: the release with the etcd
    /// patch that must run before etcd's next minor.
    EtcdPatch {
        etcd: &'static EmbeddedEtcd,
        release: String,
        needed: &'static str,
        /// The platform that chooses the Kubernetes release, such as Harvester, if the operator cannot.
        chosen_by: Option<&'static str>,
        /// Whether a server runs a release newer than `needed`, so that `needed` as the target would downgrade it.
        has_newer_server: bool,
        /// Whether it is only a guess that these hosts run etcd, because the cluster does not show its datastore.
        is_guess: bool,
    },
    /// Members of etcd on kubeadm run `version`, which is older than the patch that the upgrade needs.
    KubeadmEtcd {
        upgrade: &'static EtcdUpgrade,
        version: semver::Version,
        patch: EtcdPatchBy,
    },
    /// Control plane hosts use the containerd of their OS image, which is too old for the image volume as which kOps
    /// mounts etcd.
    EtcdImageVolume {
        containerd: os_image::OsOrKernelVersion,
        /// The first kOps minor, of those that the upgrade needs, that mounts etcd as an image volume.
        kops: Minor,
    },
    /// RKE2's own ingress-nginx still runs, and a step goes to the minor that removes it.
    Rke2IngressNginx,
    TalosEnds {
        talos: os_image::OsOrKernelVersion,
        last: Minor,
        /// Whether `last`, the newest Kubernetes minor that this Talos supports, is a guess, because its release is not
        /// among the known ones.
        is_guess: bool,
    },
    CgroupV1 {
        sign: CgroupEvidence,
        /// The extra setting that the installer, such as kubeadm, needs to stay on cgroup v1; `None` unless the installer
        /// refuses cgroup v1 as the kubelet does.
        installer: Option<&'static str>,
    },
    CriO {
        runtime: Minor,
        kubelet: Minor,
    },
    Autoscaler {
        minor: Minor,
        mismatch: AutoscalerMismatch,
    },
    Budget {
        namespace: String,
        name: String,
        /// Whether the disruption controller cannot count the budget's pods.
        is_uncounted: bool,
        /// The cordoned workers without a pod of this disruption budget. The budget's other pods may be pending until one
        /// of them is uncordoned.
        cordoned: Vec<String>,
        /// What the platform does with a drain that the budget blocks.
        then: Option<&'static str>,
    },
    /// These PodDisruptionBudgets select the same pods.
    SeveralBudgets {
        namespace: String,
        names: Vec<String>,
    },
    /// PodDisruptionBudgets that their operator, such as Longhorn, lifts by itself during a drain; each as
    /// `NAMESPACE/NAME`.
    OperatorBudgets {
        operator: BudgetOperator,
        budgets: Vec<String>,
    },
    ControlPlaneNodeNotReady,
    /// The Lease of a k0s controller is released or stale.
    ControllerDown,
    /// k3s or RKE2 reports that the member of etcd on these nodes has no vote.
    EtcdWithoutVote {
        /// Whether several members count as down, so that one of them may be the cause for all.
        may_be_healthy: bool,
    },
    Missing(MissingStaticPods),
    /// A control plane component or a member of etcd does not run. Without `container`, the pod is on a worker that is
    /// NotReady.
    NotRunning {
        name: &'static str,
        container: Option<UnhealthyContainer>,
    },
    Operator(UnhealthyOperator),
    NotReady(NotReady),
    KubeProxy {
        first: UnhealthyContainer,
        /// The reasons why the kube-proxy pods do not run, sorted.
        reasons: Vec<String>,
        /// How many nodes have a kube-proxy.
        of: usize,
    },
    /// A node has no kube-proxy, although most other nodes of its pool have one.
    NoKubeProxy,
    /// A kube-proxy of this minor writes iptables chains that the control plane's minor does not remove.
    OldChains(Minor),
    /// The built-in Flannel of these k3s agents needs to list Nodes, which kube-apiservers of this minor forbid.
    K3sFlannel {
        servers: Minor,
    },
    /// The platform's upgrade command fails on these nodes, because they run an operating system that it does not manage.
    Unmanaged {
        platform: &'static str,
        instead: &'static str,
    },
    Cordoned {
        lack: NoRoom,
        /// Whether one of these nodes is a worker that is newer than today's oldest kube-apiserver.
        has_too_new: bool,
    },
}

/// Which pods have no node to run on because workers are cordoned.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum NoRoom {
    /// Every worker is cordoned.
    AtAll,
    /// No schedulable node can run the pods that need Linux and tolerate no taint.
    Ordinary,
    /// Only cordoned workers can run the pods of a node that a step drains.
    Drained,
}

/// Why a NotReady worker matters.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum NotReady {
    /// No node is Ready.
    All,
    /// A step upgrades the node in place.
    Upgraded { is_drained: bool },
    /// The node has a pod of this DaemonSet, which stalls the DaemonSet's update.
    StallsDaemonSet(String, WayPast),
    /// This platform upgrades its control plane only while all nodes are Ready.
    RefusedBy(&'static str),
    /// A step waits until all nodes of the pool are Ready, and does not replace this node, so the wait does not end.
    HoldsWait,
    /// The node must be Ready by now: an upgrade that included it is complete, or `--verify` was given.
    AfterUpgrade,
}

/// Whether the runbook lets the update of a DaemonSet pass a NotReady node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum WayPast {
    None,
    IfExcluded,
    InRunbook,
}

/// What shows that a node uses cgroup v1: a node label, its operating system or its kernel. Only the label is certain.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum CgroupEvidence {
    Label,
    System(OsImage),
    Kernel(os_image::OsOrKernelVersion),
}

/// How cluster-autoscaler differs from a minor of the control plane.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum AutoscalerMismatch {
    Newer(Minor),
    Behind(Minor),
    BehindTarget(Minor),
}

/// Something in a cluster that can stop a step of an upgrade, or do harm.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Risk {
    pub(super) key: &'static str,
    pub(crate) evidence: Evidence,
    pub(super) nodes: Vec<String>,
    /// The affected nodes that no waiver covers.
    pub(crate) open_nodes: Vec<String>,
    /// One entry for each of `nodes`.
    on_nodes: Vec<OnNode>,
    pub(super) pools: Vec<String>,
    /// How many of the affected nodes are in no pool.
    pub(crate) without_pool: usize,
    pub(super) steps: Vec<usize>,
    pub(super) citations: Vec<String>,
    pub(super) is_accepted: bool,
    pub(crate) fails_gate: bool,
    /// Its place among the risks of the report, by which a sentence records that it names this one.
    pub(crate) place: usize,
    pub(crate) preflight_stop: PreflightStop,
}

/// What is known of a risk on one of its nodes.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct OnNode {
    pool: Option<String>,
    is_being_deleted: bool,
    /// The steps that fail or do harm because of this node.
    steps: BTreeSet<usize>,
}

impl Risk {
    /// The key for waivers and `explain`, such as `node-image/last-minor`.
    pub fn key(&self) -> &'static str {
        self.key
    }

    /// The affected nodes, sorted.
    pub fn nodes(&self) -> &[String] {
        &self.nodes
    }

    /// The pools of the affected nodes, sorted.
    pub fn pools(&self) -> &[String] {
        &self.pools
    }

    /// The numbers of the steps that this risk concerns, ascending. Empty if it concerns no particular step.
    pub fn steps(&self) -> &[usize] {
        &self.steps
    }

    pub fn citations(&self) -> &[String] {
        &self.citations
    }

    /// Whether waivers cover this risk completely.
    pub fn is_accepted(&self) -> bool {
        self.is_accepted
    }

    /// Whether this risk fails the gate, which needs `--fail-on-risk`, or `--preflight` for a risk that stops the upgrade.
    pub fn fails_gate(&self) -> bool {
        self.fails_gate
    }

    /// Whether this is the risk `control-plane/not-ready`.
    pub(crate) fn is_control_plane_down(&self) -> bool {
        self.key == super::control_plane_not_ready::CHECK.key
    }

    /// Whether this is the risk `node/kube-proxy`.
    pub(crate) fn is_kube_proxy_down(&self) -> bool {
        self.key == super::node_kube_proxy::CHECK.key
    }

    /// Whether the fix of this risk is to repair its nodes, or something that runs on them.
    pub(crate) const fn asks_for_repair(&self) -> bool {
        match &self.evidence {
            Evidence::NotReady(why) => !matches!(why, NotReady::All),
            Evidence::ControlPlaneNodeNotReady
            | Evidence::NotRunning { .. }
            | Evidence::Missing(_)
            | Evidence::EtcdWithoutVote { .. } => true,
            _ => false,
        }
    }

    /// Its nodes that need no repair, because they are being deleted.
    pub(crate) fn nodes_to_wait_for(&self) -> Vec<&String> {
        let nodes = self.nodes.iter().zip(&self.on_nodes);
        let deleted = nodes.filter(|(_, own)| own.is_being_deleted && self.asks_for_repair());
        deleted.map(|(name, _)| name).collect()
    }

    /// The part of this risk that no waiver accepts. With `steps`, it has only the nodes for which one of those fails or does
    /// harm. `None` if nothing is left.
    pub(crate) fn open_part(&self, steps: Option<&[usize]>) -> Option<Self> {
        let concerns = |own: &dyn Fn(&usize) -> bool| steps.is_none_or(|steps| steps.iter().any(own));
        if self.is_accepted || !concerns(&|step| self.steps.contains(step)) {
            return None;
        }
        let nodes = self.nodes.iter().zip(&self.on_nodes).filter(|(name, own)| {
            self.open_nodes.binary_search(name).is_ok() && concerns(&|step| own.steps.contains(step))
        });
        let part = self
            .clone()
            .with_nodes(nodes.map(|(name, own)| (name.clone(), own.clone())));
        (self.nodes.is_empty() || !part.nodes.is_empty()).then_some(part)
    }

    /// The same risk on these nodes, which are sorted, and which no waiver covers.
    fn with_nodes(mut self, nodes: impl Iterator<Item = (String, OnNode)>) -> Self {
        (self.nodes, self.on_nodes) = nodes.unzip();
        let pools = self.on_nodes.iter().map(|it| it.pool.as_ref());
        self.without_pool = pools.clone().filter(Option::is_none).count();
        self.pools = BTreeSet::from_iter(pools.flatten())
            .into_iter()
            .cloned()
            .collect();
        self.open_nodes = self.nodes.clone();
        self
    }

    /// Whether this risk is a state that is normal for a short time, and so counts only with `--verify`.
    pub(crate) const fn counts_only_with_verify_flag(&self) -> bool {
        match &self.evidence {
            Evidence::Operator(operator) => operator.may_be_deploying,
            Evidence::NoKubeProxy => true,
            _ => false,
        }
    }

    /// The disruption budgets that cause this risk, each as `NAMESPACE/NAME`.
    pub(crate) fn disruption_budget_names(&self) -> Vec<String> {
        match &self.evidence {
            Evidence::Budget { namespace, name, .. } => vec![format!("{namespace}/{name}")],
            Evidence::SeveralBudgets { namespace, names } => {
                names.iter().map(|name| format!("{namespace}/{name}")).collect()
            }
            Evidence::OperatorBudgets { budgets, .. } => budgets.clone(),
            _ => Vec::new(),
        }
    }

    /// Whether the usual command that upgrades the affected nodes cannot succeed, so that the remedy takes its place. The
    /// control plane keeps its command. The remedy of any other risk comes before the command, as does that of a risk
    /// that waivers accept.
    pub fn replaces_commands(&self) -> bool {
        !self.is_accepted
            && matches!(
                self.evidence,
                Evidence::ImageEnds {
                    needs_new_pool: true,
                    ..
                }
            )
    }
}

/// The risks that one check has found so far: each piece of evidence with its nodes, steps and sources.
#[derive(Default)]
pub(super) struct RiskCollector(BTreeMap<Evidence, Occurrences>);

#[derive(Default)]
struct Occurrences {
    /// The affected nodes, by name.
    nodes: BTreeMap<String, OnNode>,
    steps: BTreeSet<usize>,
    sources: BTreeSet<&'static str>,
}

impl RiskCollector {
    pub(super) fn add_risk(
        &mut self,
        evidence: Evidence,
        source: Source,
        node: Option<&Node>,
        step_numbers: impl IntoIterator<Item = usize>,
    ) {
        self.add_risk_for_nodes(evidence, source, node.into_iter(), step_numbers);
    }

    /// Records a risk for a host by its name, because the host may have no Node object.
    pub(super) fn add_risk_for_host(
        &mut self,
        evidence: Evidence,
        source: Source,
        host: &str,
        step_numbers: impl IntoIterator<Item = usize>,
    ) {
        self.add(evidence, source, [(host, None)].into_iter(), step_numbers);
    }

    pub(super) fn add_risk_for_nodes<'a>(
        &mut self,
        evidence: Evidence,
        source: Source,
        nodes: impl Iterator<Item = &'a Node>,
        step_numbers: impl IntoIterator<Item = usize>,
    ) {
        let nodes = nodes.map(|node| (node.name.as_str(), Some(node)));
        self.add(evidence, source, nodes, step_numbers);
    }

    fn add<'a>(
        &mut self,
        evidence: Evidence,
        source: Source,
        hosts: impl Iterator<Item = (&'a str, Option<&'a Node>)>,
        step_numbers: impl IntoIterator<Item = usize>,
    ) {
        let (places, steps) = (self.0.entry(evidence).or_default(), Vec::from_iter(step_numbers));
        for (name, node) in hosts {
            let own = places.nodes.entry(name.to_owned()).or_default();
            own.pool = node.and_then(|it| it.pool.clone());
            own.is_being_deleted = node.is_some_and(Node::is_being_deleted);
            own.steps.extend(&steps);
        }
        places.steps.extend(steps);
        places.sources.insert(source.url);
    }

    pub(super) fn into_risks(self, check: &RiskCheck) -> impl Iterator<Item = Risk> {
        self.0.into_iter().map(move |(evidence, places)| {
            Risk {
                key: check.key,
                preflight_stop: match check.preflight {
                    PreflightRule::ForAll(stop) => stop,
                    PreflightRule::ByEvidence { stop, .. } => stop(&evidence),
                },
                evidence,
                nodes: Vec::new(),
                on_nodes: Vec::new(),
                pools: Vec::new(),
                without_pool: 0,
                open_nodes: Vec::new(),
                steps: places.steps.into_iter().collect(),
                citations: places.sources.into_iter().map(str::to_owned).collect(),
                is_accepted: false,
                fails_gate: false,
                place: 0,
            }
            .with_nodes(places.nodes.into_iter())
        })
    }
}
