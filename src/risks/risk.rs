//! A risk with its evidence, and the check that finds it. `render` writes the sentences.

use std::cell::OnceCell;
use std::collections::{BTreeMap, BTreeSet};

use foldhash::HashMap;

use crate::advice::{Advice, EtcdPatchBy};
use crate::inventory::component::Component;
use crate::inventory::extras::BudgetOperator;
use crate::inventory::health::{UnhealthyContainer, UnhealthyOperator};
use crate::inventory::os_image::{self, OsImage};
use crate::inventory::platform::Platform;
use crate::inventory::release::Release;
use crate::inventory::runs::ClusterHealth;
use crate::inventory::selector::NodeSelector;
use crate::inventory::static_pods::MissingStaticPods;
use crate::inventory::version::Minor;
use crate::inventory::{Inventory, Node};
use crate::plan::rest::TargetProgress;
use crate::plan::steps::{Step, StepKind};
pub(super) use crate::platforms::Source;
use crate::platforms::{EmbeddedEtcd, EtcdUpgrade, PlatformSpec, UserPodPlacement};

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
    /// Whether this check needs `--check-drains`.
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
    /// The upgrade whose step it concerns, if that has not begun.
    OwnUpgrade,
    /// The risk only delays a step, or is cured after it.
    Never,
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
    EtcdWithoutVote,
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
    StallsDaemonSet(String),
    /// This platform upgrades its control plane only while all nodes are Ready.
    RefusedBy(&'static str),
    /// A step waits until all nodes of the pool are Ready, and does not replace this node, so the wait does not end.
    HoldsWait,
    /// The node must be Ready by now: an upgrade that included it is complete, or `--verify` was given.
    AfterUpgrade,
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

/// The input of every check for risks: the cluster, the plan and the flags.
pub(crate) struct RiskContext<'a> {
    pub(crate) inventory: &'a Inventory,
    pub(crate) runs: ClusterHealth<'a>,
    pub(crate) exclude: &'a [NodeSelector],
    /// The steps of the plan, if there is one.
    pub(crate) steps: &'a [Step],
    /// The advice on how to carry out the steps. It is still empty for the checks in
    /// [`BEFORE_ADVICE`](super::BEFORE_ADVICE).
    pub(crate) advice: &'a Advice,
    /// The minor that the control plane is upgraded to.
    pub(crate) target: Option<Minor>,
    /// The target, if it was typed with a patch.
    pub(crate) patch: Option<Release>,
    pub(crate) unplanned: Option<UnplannedUpgrade<'a>>,
    /// The platform that upgrades the control plane.
    pub(crate) platform: &'static PlatformSpec,
    pub(crate) pod_hosts: UserPodPlacement,
    /// The target version, and the components that have not reached it yet.
    pub(crate) rest: Option<&'a TargetProgress>,
    /// Whether the upgrade is complete, so that the nodes that it included must be Ready by now.
    pub(crate) is_done: bool,
    /// Whether `--verify` was given. Then all nodes and components must run by now, also those that are only joining or
    /// starting.
    pub(crate) verifies: bool,
    /// The nodes in the finding `version-skew/kube-proxy-missing`.
    pub(crate) without_kube_proxy: &'a [String],
    /// By node name: the steps that change the node's kubelet version, and whether each drains the node. Most clusters
    /// have no risk, so this is computed on first use.
    pub(crate) moves: OnceCell<HashMap<&'a str, Vec<(&'a Step, bool)>>>,
}

/// The nodes that an upgrade would change if no plan could be made for it, as when the input is only a pasted table of
/// nodes.
#[derive(Clone, Copy)]
pub(crate) enum UnplannedUpgrade<'a> {
    /// These nodes, sorted, must be upgraded before the control plane reaches the given target minor. A plan would take
    /// them to the minor before it.
    First(&'a [String], Minor),
    /// All nodes are to run the target.
    All(Minor),
}

impl<'a> RiskContext<'a> {
    /// The nodes that are not virtual.
    pub(super) fn non_virtual_nodes(&self) -> impl Iterator<Item = &'a Node> + use<'a> {
        let nodes = self.inventory.nodes.iter();
        nodes.filter(|node| node.virtual_node.is_none())
    }

    /// The workers that are cordoned, excluded ones too.
    pub(super) fn cordoned_workers(&self) -> impl Iterator<Item = &'a Node> {
        self.non_virtual_nodes()
            .filter(|node| node.cordoned && self.pod_hosts.is_worker(node))
    }

    /// The steps that upgrade the control plane, to a minor or to a patch.
    pub(super) fn control_plane_upgrades(&self) -> impl Iterator<Item = &'a Step> + use<'a> {
        let steps = self.steps.iter();
        steps.filter(|step| step.kind == StepKind::Hop && step.to >= step.from)
    }

    /// Whether the cluster runs on that platform, whichever tool upgrades it.
    pub(super) fn runs_on_platform(&self, platform: Platform) -> bool {
        let detected = [&self.inventory.distribution, &self.inventory.platform];
        detected.into_iter().flatten().any(|it| it.platform == platform)
    }

    /// The platform that the cluster runs on, and the one that upgrades it. They are often the same.
    pub(super) fn hosting_and_upgrading_platforms(&self) -> [&'static PlatformSpec; 2] {
        let own = self.platform;
        let distribution = self.inventory.distribution.as_ref();
        [distribution.map_or(own, |it| it.platform.spec()), own]
    }

    /// The number of the step that upgrades the control plane to exactly this minor, as a list of one. The list is empty
    /// if the upgrade passes that minor but has no plan; `None` if the upgrade does not pass it.
    pub(super) fn steps_taking_control_plane_to(&self, minor: Minor) -> Option<Vec<usize>> {
        let mut hops = self.steps.iter().filter(|step| step.kind == StepKind::Hop);
        if let Some(hop) = hops.find(|hop| hop.to == minor && hop.from < minor) {
            return Some(vec![hop.number]);
        }
        let mut apiservers = self.inventory.instances.iter();
        let is_on_the_way = self.unplanned.is_some()
            && self.target >= Some(minor)
            && apiservers.any(|it| {
                it.component == Component::KubeApiserver && it.effective().is_some_and(|own| own < minor)
            });
        is_on_the_way.then(Vec::new)
    }

    /// The steps that change the kubelet version of a node, in their order, and whether each drains it. Before the
    /// commands for the steps are worked out, only nodes that the plan names are known, and no step counts as a drain.
    pub(super) fn kubelet_steps_and_whether_they_drain(
        &self,
        node: &Node,
    ) -> impl Iterator<Item = (&'a Step, bool)> {
        let moves = self.moves.get_or_init(|| {
            let mut moves: HashMap<&str, Vec<_>> = HashMap::default();
            for step in self.steps {
                let mut add =
                    |name: &'a String, is_drained| moves.entry(name).or_default().push((step, is_drained));
                if let Some(advice) = self.advice.step(step.number) {
                    for it in &advice.moved {
                        add(&self.inventory.nodes[it.node].name, it.is_drained);
                    }
                } else if step.moves_kubelets() {
                    step.nodes.iter().for_each(|name| add(name, false));
                }
            }
            moves
        });
        moves.get(node.name.as_str()).into_iter().flatten().copied()
    }

    pub(super) fn steps_changing_kubelet_version(&self, node: &Node) -> impl Iterator<Item = &'a Step> {
        self.kubelet_steps_and_whether_they_drain(node)
            .map(|(step, _)| step)
    }

    pub(super) fn steps_draining(&self, node: &Node) -> impl Iterator<Item = &'a Step> {
        self.kubelet_steps_and_whether_they_drain(node)
            .filter_map(|(step, is_drained)| is_drained.then_some(step))
    }

    /// The numbers of the steps that take a node's kubelet above `last_supported_minor`. The list is empty if the upgrade
    /// does that but has no plan. `None` if the upgrade does not, or if the kubelet already runs a newer minor and so is
    /// known to work there.
    pub(super) fn steps_taking_kubelet_above(
        &self,
        node: &Node,
        last_supported_minor: Minor,
    ) -> Option<Vec<usize>> {
        node.kubelet_minor()
            .filter(|kubelet| *kubelet <= last_supported_minor)?;
        let is_above = match self.unplanned {
            Some(UnplannedUpgrade::First(nodes, target)) => {
                target > last_supported_minor.next() && nodes.binary_search(&node.name).is_ok()
            }
            Some(UnplannedUpgrade::All(target)) => target > last_supported_minor && node.is_judged(),
            None => false,
        };
        let above = self
            .steps_changing_kubelet_version(node)
            .filter(|step| step.to > last_supported_minor);
        let steps: Vec<usize> = above.map(|step| step.number).collect();
        (is_above || !steps.is_empty()).then_some(steps)
    }

    /// The numbers of the steps that take the control plane above `last_supported_minor`. The list is empty if the
    /// upgrade does that but has no plan; `None` if the upgrade does not.
    pub(super) fn steps_taking_control_plane_above(&self, last_supported_minor: Minor) -> Option<Vec<usize>> {
        let hops = self.steps.iter().filter(|step| step.kind == StepKind::Hop);
        let above = hops.filter(|hop| hop.to > last_supported_minor.max(hop.from));
        let steps: Vec<usize> = above.map(|hop| hop.number).collect();
        let is_above = self.unplanned.is_some() && self.target > Some(last_supported_minor);
        (is_above || !steps.is_empty()).then_some(steps)
    }

    /// The first step, and the first that changes the control plane. Neither may begin while the control plane is
    /// unhealthy.
    pub(super) fn steps_needing_healthy_control_plane(&self) -> impl Iterator<Item = usize> {
        let mut steps = self.steps.iter();
        let own = steps.find(|step| !matches!(step.kind, StepKind::Kubelets | StepKind::KubeProxy));
        self.steps.first().into_iter().chain(own).map(|step| step.number)
    }
}

/// The risks that one check has found so far: each piece of evidence with its nodes, steps and sources.
#[derive(Default)]
pub(super) struct RiskCollector(BTreeMap<Evidence, Occurrences>);

#[derive(Default)]
struct Occurrences {
    /// The names of the affected nodes, each with its pool.
    nodes: BTreeMap<String, Option<String>>,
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
        self.add_risk(evidence.clone(), source, None, step_numbers);
        self.0
            .entry(evidence)
            .or_default()
            .nodes
            .insert(host.to_owned(), None);
    }

    pub(super) fn add_risk_for_nodes<'a>(
        &mut self,
        evidence: Evidence,
        source: Source,
        nodes: impl Iterator<Item = &'a Node>,
        step_numbers: impl IntoIterator<Item = usize>,
    ) {
        let places = self.0.entry(evidence).or_default();
        places
            .nodes
            .extend(nodes.map(|node| (node.name.clone(), node.pool.clone())));
        places.steps.extend(step_numbers);
        places.sources.insert(source.url);
    }

    pub(super) fn into_risks(self, check: &RiskCheck) -> impl Iterator<Item = Risk> {
        self.0.into_iter().map(move |(evidence, places)| Risk {
            key: check.key,
            preflight_stop: match check.preflight {
                PreflightRule::ForAll(stop) => stop,
                PreflightRule::ByEvidence { stop, .. } => stop(&evidence),
            },
            evidence,
            pools: Vec::from_iter(places.nodes.values().flatten().cloned().collect::<BTreeSet<_>>()),
            without_pool: places.nodes.values().filter(|pool| pool.is_none()).count(),
            nodes: places.nodes.into_keys().collect(),
            open_nodes: Vec::new(),
            steps: places.steps.into_iter().collect(),
            citations: places.sources.into_iter().map(str::to_owned).collect(),
            is_accepted: false,
            fails_gate: false,
            place: 0,
        })
    }
}
