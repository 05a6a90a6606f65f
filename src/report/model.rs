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
use crate::platforms::{Product, Spec};
use crate::policy::rules::{Rule, post_upgrade, rollback};
use crate::policy::waiver_index::WaiverIndex;
use crate::run_flags::{RunFlags, Use};

/// The judgement of one cluster.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Report {
    pub source: Source,
    pub policy: PolicyInForce,
    /// The platform that upgrades the control plane.
    pub platform: Option<Detected>,
    pub(crate) product: Product,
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
    /// The minors of the matrix: those of the path, or of the preview without a target.
    pub columns: Vec<Minor>,
    /// One row for each node: worst first, then by pool, then by name.
    pub nodes: Vec<NodeRow>,
    /// kube-proxies on nodes that are not listed, or without a node; sorted by pod.
    pub stray_kube_proxies: Vec<StrayProxy>,
    /// The upgrade path, with a row for each hop.
    pub path: Vec<PathHop>,
    /// The plan; `None` if the target is not a hop, or if too little was read.
    pub plan: Option<Plan>,
    /// Why there is no plan, although the target needs one.
    pub no_plan: Option<NoPlan>,
    /// The findings: by severity, highest first, then by key.
    pub findings: Vec<FindingRow>,
    /// What was not assessed: required gaps first.
    pub not_assessed: Vec<Gap>,
    pub lagging_kubelets: Vec<LaggingKubelet>,
    pub(crate) lagging_managers: Vec<Component>,
    pub assumed: Vec<Assumed>,
    pub excluded: Vec<Excluded>,
    /// The waivers of `--accept`, with the result for each.
    pub accepted: Vec<Accepted>,
    pub(crate) waiver_index: WaiverIndex,
    pub(crate) shared_waivers: Option<super::waivers::SharedWaivers>,
    pub(crate) expects: super::Expects,
}

/// What is out of policy today, from the warnings and blockers about today.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct OutToday {
    /// Nodes, because of their kubelets or kube-proxies; sorted.
    pub nodes: Vec<String>,
    /// Control-plane components, in the order of an upgrade.
    pub components: Vec<Component>,
}

/// A finding with everything that is derived from it.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct FindingRow {
    pub rule: &'static Rule,
    pub key: String,
    pub severity: Severity,
    /// The evidence, from which the sentences are written.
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
    /// The cluster or address of `--cluster` or `--server`, if that is not where the context leads.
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
    /// The place of each object, for formats that link to it.
    pub locations: Vec<Location>,
}

impl Report {
    /// The schedulers and controller managers that must be upgraded before kube-apiserver reaches this minor.
    pub(crate) fn managers_blocking(&self, minor: Minor) -> Vec<&'static str> {
        let is_ahead = self.control_plane.newest < Some(minor);
        let managers = self.lagging_managers.iter().filter(|_| is_ahead);
        managers.map(|it| it.name()).collect()
    }

    /// The schedulers and controller managers that must be upgraded before kube-apiserver reaches the target.
    pub(crate) fn managers_blocking_target(&self) -> Vec<&'static str> {
        let target = self.target.as_ref().and_then(TargetAsked::hop);
        target.map_or_default(|minor| self.managers_blocking(minor))
    }

    /// The description of the platform that upgrades the control plane.
    pub(crate) fn spec(&self) -> &'static Spec {
        self.product.spec(self.platform.as_ref())
    }

    /// The platform whose procedure the operator follows.
    pub(crate) fn platform_for_advice(&self) -> &'static Spec {
        self.product.platform_for_advice(self.platform.as_ref())
    }
}

impl Source {
    /// A source of which nothing but its kind is known.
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
        let kubectl_flags = connection.shell_text_for_hint(Use::Kubectl).to_string();
        Self {
            kubectl_flags,
            connection,
            ..Self::of(Mode::Live)
        }
    }

    /// The name of the cluster: its context if that leads there, else its own name, its server or the first of its files.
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
    /// The built-in cluster.
    Example,
}

/// The policy that was used.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct PolicyInForce {
    pub name: String,
    pub source: String,
    /// The evidence for the platform whose policy this is; `None` if the user named the policy, or for the default.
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

#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct InstanceRow {
    pub component: Component,
    pub name: String,
    pub node: Option<String>,
    pub version: Option<String>,
    pub minor: Option<Minor>,
    pub emulated_minor: Option<Minor>,
    /// The source of the version: `version`, `pod`, `serverNode` …
    pub from: &'static str,
    pub image: Option<String>,
    pub judged: bool,
}

/// A version as reported, and its minor if it could be parsed.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct ReadVersion {
    pub version: Option<String>,
    pub minor: Option<Minor>,
}

/// A node with its versions, and its state today and at each later minor.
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
    /// Whether the node's kubelet is below the target, and the rollout does not list the node.
    pub left_behind: bool,
    /// The labels that `-l` needs.
    pub labels: Vec<(String, String)>,
    pub kubelet: ReadVersion,
    pub kube_proxy: Vec<ProxyRow>,
    /// The distance between kubelet and kube-proxy.
    pub pair_distance: Option<u16>,
    /// The newest control-plane minor that the node supports.
    pub good_until: Option<Minor>,
    /// Whether something that runs on the node is too old for today's newest apiserver.
    pub is_out_today: bool,
    /// Whether a blocker, a warning or a gap names the node, or one of its cells is out of policy or unread.
    pub is_problem: bool,
    /// Whether a version on the node is unread, or a kube-proxy may have been missed, so that `good_until` is only an
    /// upper limit.
    pub half_unread: bool,
    pub now: Cell,
    /// One cell for each of [`Report::columns`]. Nodes with the same minors share them.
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
    /// The minor and the version by which a finding judges this kube-proxy. A pod that is only starting counts if
    /// `is_for_later_minor`: in a finding about a later minor.
    pub(crate) fn judged_minor_and_version(&self, is_for_later_minor: bool) -> Option<(Minor, &str)> {
        let starting = self.starting.as_ref().filter(|_| is_for_later_minor);
        (self.minor.zip(self.version.as_deref())).or(starting.map(|it| (it.minor(), it.raw())))
    }
}

/// A kube-proxy without a listed node.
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
    /// How many nodes the policy judges.
    pub judged: usize,
    /// The number of nodes that are out of policy today.
    pub out_today: usize,
    /// The number of nodes whose kubelet must be upgraded before the control plane reaches the target.
    pub move_first: usize,
    /// The number of nodes on which only the kube-proxy must be updated.
    pub move_first_proxy_only: usize,
    /// The number of gaps.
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
    /// How many of the pool's nodes the policy judges.
    pub judged: usize,
    pub ready: usize,
    pub cordoned: usize,
    /// The number of judged nodes for each kubelet minor; `None` if it is unread.
    pub kubelets: BTreeMap<Option<Minor>, usize>,
    /// The number of judged nodes for each kube-proxy minor; `None` if it is unread.
    pub kube_proxies: BTreeMap<Option<Minor>, usize>,
    /// The worst state of the pool's nodes today.
    pub now: CellState,
    /// The worst state of the pool's nodes at each of [`Report::columns`].
    pub hops: Vec<CellState>,
    /// The newest control-plane minor that all nodes of the pool support; `None` if one is unknown.
    pub good_until: Option<Minor>,
    pub(crate) is_out_today: bool,
    /// Whether a version is unread, so that `good_until` is only an upper limit.
    pub half_unread: bool,
    /// The numbers of the plan steps that move the pool's nodes.
    pub steps: Vec<usize>,
}

impl NodeRow {
    pub fn is_judged(&self) -> bool {
        !self.is_virtual && !self.excluded
    }

    /// Whether the version of the node's kubelet, or of a kube-proxy that was seen, is unread.
    pub(crate) fn has_unread_version(&self) -> bool {
        self.half_unread && (self.kubelet.minor.is_none() || !self.kube_proxy.is_empty())
    }
}

impl Report {
    /// The pools by name, and at the end the nodes without one.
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
            .map(|((_, name), rows)| self.pool_row(name, &rows, steps.remove(&name).unwrap_or_default()))
            .collect()
    }

    fn pool_row(&self, name: Option<&str>, rows: &[&NodeRow], steps: Vec<usize>) -> PoolRow {
        let judged: Vec<&NodeRow> = rows.iter().copied().filter(|row| row.is_judged()).collect();
        let worst = |state: &dyn Fn(&NodeRow) -> Option<CellState>| {
            let states = rows.iter().filter_map(|row| state(row));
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
            nodes: rows.len(),
            judged: judged.len(),
            ready: rows.iter().filter(|row| row.ready == Some(true)).count(),
            cordoned: rows.iter().filter(|row| row.cordoned).count(),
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
            steps,
        }
    }
}
