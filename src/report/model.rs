//! The fields of a report, its totals, and its nodes by pool.

use std::collections::BTreeMap;

use foldhash::HashSet;

use super::{
    Accepted, Assumed, Cell, CellState, Evidence, Excluded, Gate, LaggingKubelet, Location, PathHop,
    Severity, TargetAsked, Verdict,
};
use crate::inventory::Workload;
use crate::inventory::component::Component;
use crate::inventory::gap::Gap;
use crate::inventory::platform::{Detected, Mark};
use crate::inventory::version::{Minor, Version};
use crate::plan::steps::{NoPlan, Plan};
use crate::platforms::{DetectedProduct, PlatformSpec};
use crate::policy::rules::{Rule, post_upgrade, rollback};
use crate::policy::waiver_index::WaiverIndex;
use crate::run_flags::{PrintedCommand, RunFlags};

/// The result of checking one cluster against the version skew policy.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Report {
    pub source: Source,
    pub policy: PolicyInForce,
    /// The platform that upgrades the control plane.
    pub platform: Option<Detected>,
    pub(crate) product: DetectedProduct,
    /// The answer of `/version`.
    pub server_version: Option<String>,
    pub target: Option<TargetAsked>,
    /// Whether the control plane may be upgraded.
    pub verdict: Verdict,
    /// Whether today's state is within the policy; `None` if that was not assessed.
    pub in_policy: Option<bool>,
    pub out_today: OutToday,
    pub gate: Gate,
    pub control_plane: ControlPlane,
    pub kubectl: Option<ReadVersion>,
    /// The control plane minors that each node is checked against: those on the way to the target, or the next few
    /// without a target.
    pub columns: Vec<Minor>,
    /// One row for each node: worst first, then by pool, then by name.
    pub nodes: Vec<NodeRow>,
    /// The kube-proxy pods that have no node, or whose Node was not read; sorted by pod name.
    pub stray_kube_proxies: Vec<StrayProxy>,
    /// The upgrade path: one entry for each control plane minor on the way to the target.
    pub path: Vec<PathHop>,
    /// The steps that lead to the target; `None` if no plan is needed, or if too little of the cluster was read.
    pub plan: Option<Plan>,
    /// Why there is no plan, although the target needs one.
    pub no_plan: Option<NoPlan>,
    /// The findings: by severity, highest first, then by key.
    pub findings: Vec<FindingRow>,
    /// What could not be assessed, such as missing data. Entries that make the verdict unknown come first.
    pub not_assessed: Vec<Gap>,
    pub lagging_kubelets: Vec<LaggingKubelet>,
    pub(crate) lagging_managers: Vec<Component>,
    pub assumed: Vec<Assumed>,
    pub excluded: Vec<Excluded>,
    /// The waivers of `--accept`, with the result for each.
    pub accepted: Vec<Accepted>,
    pub(crate) waiver_index: WaiverIndex,
    pub(crate) shared_waivers: Option<super::waivers::SharedWaivers>,
    pub(crate) expects: super::ExpectedProgress,
    pub(crate) choices: crate::hints::TypedChoices,
}

/// The nodes and control plane components that break the skew policy now, before any upgrade: those that a warning or a
/// blocker about the current state names.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct OutToday {
    /// The names of the nodes whose kubelet or kube-proxy breaks the skew policy today, sorted.
    pub nodes: Vec<String>,
    /// The control plane components that break the skew policy today, in the order of an upgrade.
    pub components: Vec<Component>,
}

/// A finding as a report shows it: with its key, the affected nodes, pools and versions, and the steps that resolve it.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct FindingRow {
    pub rule: &'static Rule,
    pub key: String,
    pub severity: Severity,
    /// The facts behind the finding, from which its message is written.
    pub evidence: Evidence,
    /// All affected nodes, sorted by name.
    pub nodes: Vec<String>,
    /// The pools of the affected nodes, sorted by name.
    pub pools: Vec<String>,
    /// All affected versions as reported, sorted by release.
    pub versions: Vec<String>,
    /// The allowed number of minors, if a limit is broken.
    pub limit: Option<u16>,
    /// The number of minors that the upstream policy allows, if a limit is broken.
    pub upstream_limit: Option<u16>,
    /// The numbers of the plan steps that resolve the finding.
    pub steps: Vec<usize>,
    pub citations: Vec<String>,
    pub fails_gate: bool,
}

/// Where the cluster of a report was read from.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Source {
    pub mode: Mode,
    pub context: Option<String>,
    /// The value of `--cluster` or `--server`, if it selects another cluster than the kubeconfig context does.
    pub elsewhere: Option<String>,
    pub api_server: Option<String>,
    /// The flags with which kubectl connects to the same cluster, quoted for a shell, each after a blank.
    pub kubectl_flags: String,
    /// The connection flags, from which `kubectl_flags` is written.
    pub(crate) connection: RunFlags,
    /// The inputs as named on the command line, sorted.
    pub files: Vec<String>,
    /// How many files in directories and archives contain no Kubernetes object.
    pub skipped: usize,
    /// When the dump was taken, in RFC 3339, if that is known.
    pub captured_at: Option<String>,
    /// The age of the dump in seconds.
    pub age_seconds: Option<i64>,
    /// Where each Kubernetes object is in the dump's files, for output formats that link to it.
    pub locations: Vec<Location>,
}

impl Report {
    /// The schedulers and controller managers that must be upgraded before kube-apiserver reaches this minor.
    pub(crate) fn managers_blocking_upgrade_to(&self, minor: Minor) -> Vec<&'static str> {
        let is_ahead = self.control_plane.newest < Some(minor);
        let managers = self.lagging_managers.iter().filter(|_| is_ahead);
        managers.map(|it| it.name()).collect()
    }

    /// The schedulers and controller managers that must be upgraded before kube-apiserver reaches the target.
    pub(crate) fn managers_blocking_target(&self) -> Vec<&'static str> {
        let target = self.target.as_ref().and_then(TargetAsked::hop);
        target.map_or_default(|minor| self.managers_blocking_upgrade_to(minor))
    }

    /// The description of the platform that upgrades the control plane.
    pub(crate) fn platform_spec(&self) -> &'static PlatformSpec {
        self.product.spec_of_variant_or_platform(self.platform.as_ref())
    }

    /// The platform whose upgrade instructions the user is shown.
    pub(crate) fn platform_for_upgrade_instructions(&self) -> &'static PlatformSpec {
        self.product.spec_for_runbook(self.platform.as_ref())
    }
}

impl Source {
    /// A source with only its mode (live cluster, files or example) set, and all other fields empty.
    pub fn of(mode: Mode) -> Self {
        Self {
            mode,
            context: None,
            elsewhere: None,
            api_server: None,
            kubectl_flags: String::new(),
            connection: RunFlags::default(),
            files: Vec::new(),
            skipped: 0,
            captured_at: None,
            age_seconds: None,
            locations: Vec::new(),
        }
    }

    /// A live cluster that was read with these connection flags.
    #[doc(hidden)]
    pub fn connected_with(connection: RunFlags) -> Self {
        let kubectl_flags = connection
            .shell_text_without_variables(PrintedCommand::Kubectl)
            .to_string();
        Self {
            kubectl_flags,
            connection,
            ..Self::of(Mode::Live)
        }
    }

    /// The name to show for the cluster: a `--cluster` or `--server` that overrides the context, else the context, the
    /// server's address or the first file of the dump.
    pub fn cluster(&self) -> &str {
        let named = [&self.elsewhere, &self.context, &self.api_server]
            .into_iter()
            .flatten()
            .next();
        match (self.mode, named.or(self.files.first())) {
            (Mode::Example, _) => "example",
            (_, Some(name)) => name,
            (_, None) => "cluster",
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Mode {
    Live,
    Files,
    /// The built-in example cluster.
    Example,
}

/// The policy that was used.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct PolicyInForce {
    pub name: String,
    pub source: String,
    /// What in the cluster identified the platform whose policy this is; `None` if the user named the policy, or for the
    /// default.
    pub detected_from: Option<Mark>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct ControlPlane {
    pub oldest: Option<Minor>,
    pub newest: Option<Minor>,
    /// How many apiservers have a live Lease.
    pub running: Option<usize>,
    pub min_compatibility: Option<Minor>,
    /// A summary such as "3 live, 3 answers, all 1.36.4", if several apiservers were asked for their version.
    pub answers: Option<String>,
    pub instances: Vec<InstanceRow>,
}

impl ControlPlane {
    /// Whether the kube-apiservers run two minor versions.
    pub(crate) fn is_upgrade_under_way(&self) -> bool {
        self.oldest < self.newest
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct InstanceRow {
    pub component: Component,
    pub name: String,
    pub node: Option<String>,
    pub version: Option<String>,
    pub minor: Option<Minor>,
    pub emulated_minor: Option<Minor>,
    /// Where the instance's version was read from, such as `version` (the `/version` endpoint), `pod` or `serverNode`.
    pub from: &'static str,
    /// The source whose name is `from`.
    pub(crate) source: crate::inventory::InstanceSource,
    pub image: Option<String>,
    pub judged: bool,
}

impl InstanceRow {
    /// Whether the template of a DaemonSet stands in for the instance's pods.
    pub(crate) fn is_template(&self) -> bool {
        self.source == crate::inventory::InstanceSource::Template
    }

    /// Whether the instance is a k0s controller. Most have no Node object, so the table of nodes does not show them.
    pub(crate) fn is_k0s_controller(&self) -> bool {
        self.source == crate::inventory::InstanceSource::ControlNode
    }
}

/// A version as reported, and its minor if it could be parsed.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct ReadVersion {
    pub version: Option<String>,
    pub minor: Option<Minor>,
}

/// A node in a report: its versions, and its version skew against the control plane today and at each future minor.
#[derive(Clone, Debug, PartialEq, Eq)]
#[expect(
    clippy::struct_excessive_bools,
    reason = "each is a claim of its own about the node, and renderers take them by name"
)]
#[non_exhaustive]
pub struct NodeRow {
    pub name: String,
    pub pool: Option<String>,
    pub zone: Option<String>,
    pub roles: Vec<String>,
    /// Whether the node is Ready; `None` without such a condition.
    pub ready: Option<bool>,
    pub cordoned: bool,
    /// Whether the node is virtual: its kubelet does not belong to this cluster.
    pub is_virtual: bool,
    pub excluded: bool,
    /// Whether the node's kubelet is upgraded together with its kube-apiserver.
    pub bound: bool,
    pub os: Option<String>,
    /// Whether the node's kubelet is below the target.
    pub lagging: bool,
    /// Whether the node's kubelet is below the target, and `--rollout` was given without this node.
    pub left_behind: bool,
    /// The node labels that were kept so that the label selector of `-l` can be applied, as keys and values.
    pub labels: Vec<(String, String)>,
    pub kubelet: ReadVersion,
    pub kube_proxy: Vec<ProxyRow>,
    /// How many minors apart the node's kubelet and kube-proxy are; the largest distance if it has several kube-proxies.
    pub pair_distance: Option<u16>,
    /// The newest control-plane minor that the node supports.
    pub good_until: Option<Minor>,
    /// Whether something that runs on the node is too old for today's newest apiserver.
    pub is_out_today: bool,
    /// Whether the node needs attention: a blocker, a warning or missing data names it, it has yet to reach the target,
    /// or its state is out of policy or unknown today or at a later minor.
    pub is_problem: bool,
    /// Whether the version of the node's kubelet or kube-proxy is unknown, or a kube-proxy may have been missed, so that
    /// `good_until` is only an upper limit.
    pub half_unread: bool,
    pub now: Cell,
    /// The node's skew with the control plane at each minor of [`Report::columns`]. Nodes with the same minors share the
    /// list.
    pub hops: std::sync::Arc<[Cell]>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct ProxyRow {
    pub pod: String,
    pub version: Option<String>,
    pub minor: Option<Minor>,
    pub image: Option<String>,
    /// The workload that owns the pod; `None` for a static pod.
    pub workload: Option<Workload>,
    /// The version in the pod's image tag, while the pod is only starting.
    pub(crate) starting: Option<Version>,
}

impl ProxyRow {
    /// The minor and the full version of this kube-proxy, if known. With `includes_starting_pod`, a pod that is still
    /// starting counts with its image tag, as it does in findings about a future control plane minor.
    pub(crate) fn minor_and_version_to_check(&self, includes_starting_pod: bool) -> Option<(Minor, &str)> {
        let starting = self.starting.as_ref().filter(|_| includes_starting_pod);
        (self.minor.zip(self.version.as_deref())).or(starting.map(|it| (it.minor(), it.raw())))
    }
}

/// A kube-proxy pod that has no node, or whose Node was not read.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct StrayProxy {
    pub proxy: ProxyRow,
    pub node: Option<String>,
}

/// The totals of a report.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Summary {
    pub nodes: usize,
    /// How many nodes were checked: those that are neither virtual nor excluded.
    pub judged: usize,
    /// The number of nodes that are out of policy today.
    pub out_today: usize,
    /// The number of nodes whose kubelet must be upgraded before the control plane reaches the target.
    pub move_first: usize,
    /// The number of nodes whose kube-proxy, but not whose kubelet, must be updated before the control plane reaches the
    /// target.
    pub move_first_proxy_only: usize,
    /// How many things could not be assessed: the length of [`Report::not_assessed`].
    pub not_assessed: usize,
}

impl Report {
    /// The result that the gate would have without `--fail-on`.
    pub fn default_gate(&self) -> Gate {
        Gate::new(
            Some(Gate::default_threshold(self.target.is_some())),
            self.gate.allow_incomplete,
            self.findings.iter().map(|finding| finding.severity).max(),
            &self.not_assessed,
            self.verdict,
        )
    }

    pub fn summary(&self) -> Summary {
        let kubelets: HashSet<&str> = self
            .findings
            .iter()
            .filter(|finding| [&post_upgrade::KUBELET, &rollback::KUBELET].contains(&finding.rule))
            .flat_map(|finding| finding.nodes.iter().map(String::as_str))
            .collect();
        let move_first = self.path.last().map_or(&[][..], |hop| &hop.move_first);
        let with_kubelet = move_first
            .iter()
            .filter(|name| kubelets.contains(name.as_str()))
            .count();
        Summary {
            nodes: self.nodes.len(),
            judged: self.nodes.iter().filter(|row| row.is_judged()).count(),
            out_today: self.out_today.nodes.len(),
            move_first: with_kubelet,
            move_first_proxy_only: move_first.len() - with_kubelet,
            not_assessed: self.not_assessed.len(),
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct PoolRow {
    /// The name of the pool; `None` for nodes without a pool.
    pub name: Option<String>,
    pub nodes: usize,
    /// How many of the pool's nodes were checked: those that are neither virtual nor excluded.
    pub judged: usize,
    pub ready: usize,
    pub cordoned: usize,
    /// How many of the pool's checked nodes run each kubelet minor; the key `None` counts unknown versions.
    pub kubelets: BTreeMap<Option<Minor>, usize>,
    /// How many kube-proxies on the pool's checked nodes run each minor; the key `None` counts unknown versions.
    pub kube_proxies: BTreeMap<Option<Minor>, usize>,
    /// The worst version skew state among the pool's nodes, with the control plane as it is today.
    pub now: CellState,
    /// The worst state of the pool's nodes with the control plane at each minor of [`Report::columns`].
    pub hops: Vec<CellState>,
    /// The newest control-plane minor that all nodes of the pool support; `None` if one is unknown.
    pub good_until: Option<Minor>,
    pub(crate) is_out_today: bool,
    /// Whether a kubelet or kube-proxy version in the pool is unknown, so that `good_until` is only an upper limit.
    pub half_unread: bool,
    /// The numbers of the plan steps that upgrade or roll back the pool's nodes.
    pub steps: Vec<usize>,
}

impl NodeRow {
    pub fn is_judged(&self) -> bool {
        !self.is_virtual && !self.excluded
    }

    /// Whether the version of the node's kubelet, or of one of its kube-proxy pods, could not be read.
    pub(crate) fn has_unread_version(&self) -> bool {
        self.half_unread && (self.kubelet.minor.is_none() || !self.kube_proxy.is_empty())
    }
}

impl Report {
    /// A summary of each node pool, sorted by name, followed by one for the nodes without a pool.
    pub fn pools(&self) -> Vec<PoolRow> {
        let mut by_name: BTreeMap<(bool, Option<&str>), Vec<&NodeRow>> = BTreeMap::new();
        for row in &self.nodes {
            let name = row.pool.as_deref();
            by_name.entry((name.is_none(), name)).or_default().push(row);
        }
        let mut steps: BTreeMap<Option<&str>, Vec<usize>> = BTreeMap::new();
        for step in self.plan.iter().flat_map(|plan| &plan.steps) {
            for pool in &step.pools {
                steps.entry(pool.name.as_deref()).or_default().push(step.number);
            }
        }
        by_name
            .into_iter()
            .map(|((_, name), rows)| {
                self.summarize_pool(name, &rows, steps.remove(&name).unwrap_or_default())
            })
            .collect()
    }

    fn summarize_pool(
        &self,
        name: Option<&str>,
        pool_nodes: &[&NodeRow],
        plan_step_numbers: Vec<usize>,
    ) -> PoolRow {
        let judged: Vec<&NodeRow> = pool_nodes.iter().copied().filter(|row| row.is_judged()).collect();
        let worst = |state: &dyn Fn(&NodeRow) -> Option<CellState>| {
            let states = pool_nodes.iter().filter_map(|row| state(row));
            states.min().unwrap_or(CellState::NotJudged)
        };
        let mut kubelets = BTreeMap::new();
        let mut kube_proxies = BTreeMap::new();
        for row in &judged {
            *kubelets.entry(row.kubelet.minor).or_default() += 1;
            for minor in row.kube_proxy.iter().map(|proxy| proxy.minor) {
                *kube_proxies.entry(minor).or_default() += 1;
            }
        }
        PoolRow {
            name: name.map(str::to_owned),
            nodes: pool_nodes.len(),
            judged: judged.len(),
            ready: pool_nodes.iter().filter(|row| row.ready == Some(true)).count(),
            cordoned: pool_nodes.iter().filter(|row| row.cordoned).count(),
            kubelets,
            kube_proxies,
            now: worst(&|row| Some(row.now.state)),
            hops: (0..self.columns.len())
                .map(|column| worst(&|row| row.hops.get(column).map(|cell| cell.state)))
                .collect(),
            good_until: judged
                .iter()
                .map(|row| row.good_until)
                .collect::<Option<Vec<_>>>()
                .and_then(|minors| minors.into_iter().min()),
            is_out_today: judged.iter().any(|row| row.is_out_today),
            half_unread: judged.iter().any(|row| row.half_unread),
            steps: plan_step_numbers,
        }
    }
}

impl ProxyRow {
    pub(crate) const fn is_of_daemon_set(&self) -> bool {
        matches!(self.workload, Some(Workload::Owned(_) | Workload::Outside(_)))
    }
}
