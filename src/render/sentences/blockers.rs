//! What blocks a minor or is out of policy today, in the same words for the first line, the path and the list of clusters.

use std::collections::BTreeSet;

use foldhash::HashSet;

use super::numbers::{count_with_noun, how_many_items_to_show, join_with_and, names};
use super::pools::PoolsOfNodes;
use super::under_way::is_current_warning_or_blocker;
use crate::inventory::Workload;
use crate::inventory::component::Component;
use crate::inventory::version::Minor;
use crate::plan::steps::StepKind;
use crate::policy::evidence::{Behind, MustGoFirst, Newer, Subject};
use crate::policy::rules::{Rule, post_upgrade, rollback};
use crate::report::{Evidence, FindingRow, NodeRow, Report};

const KUBELET: [&Rule; 2] = [&post_upgrade::KUBELET, &rollback::KUBELET];
const KUBE_PROXY: [&Rule; 2] = [&post_upgrade::KUBE_PROXY, &rollback::KUBE_PROXY];
/// How many blocking pools a list names before it counts the others.
const NAMES: usize = 3;

/// What must be upgraded before the control plane, or downgraded before a rollback. The most urgent nodes are first.
#[derive(Default)]
pub(in crate::render) struct UpgradeBlockers<'a> {
    /// The nodes whose kubelet blocks.
    pub(super) nodes: Vec<&'a str>,
    /// The nodes whose kubelet does not block, but whose static kube-proxy does, and nodes that are known only from a
    /// kube-proxy.
    static_pods: Vec<&'a str>,
    /// The DaemonSets whose kube-proxies block. They are updated without their nodes.
    workloads: BTreeSet<&'a Workload>,
    /// Whether the cluster has a DaemonSet named `kube-proxy`. Another DaemonSet then cannot be called "the
    /// kube-proxy DaemonSet".
    has_usual_daemon_set: bool,
    /// The nodes on which only the kube-proxy of a DaemonSet blocks, so that the node itself needs no upgrade.
    bystanders: HashSet<&'a str>,
}

impl<'a> UpgradeBlockers<'a> {
    /// Whether the finding is about a kubelet or kube-proxy that blocks the target, which is what [`UpgradeBlockers`] describes.
    pub(in crate::render) fn is_kubelet_or_proxy_blocker(finding: &FindingRow) -> bool {
        KUBELET.contains(&finding.rule) || KUBE_PROXY.contains(&finding.rule)
    }

    /// The kubelets and kube-proxies that block the target, or with `up_to_minor` those that block that minor version on
    /// the way to it. Only nodes whose name `includes_node` accepts are considered.
    pub(in crate::render) fn on_way_to_target(
        report: &'a Report,
        up_to_minor: Option<Minor>,
        includes_node: impl Fn(&str) -> bool,
    ) -> Self {
        let named = |rules: [&Rule; 2]| -> HashSet<&str> {
            let findings = report
                .findings
                .iter()
                .filter(|finding| rules.contains(&finding.rule));
            let groups = findings.flat_map(|finding| match &finding.evidence {
                Evidence::Behind(Behind { groups, .. })
                | Evidence::MustGoFirst(MustGoFirst {
                    newer: Newer { groups, .. },
                    ..
                }) => groups.as_slice(),
                _ => &[],
            });
            let groups = groups.filter(|group| up_to_minor.is_none() || group.fails_from <= up_to_minor);
            groups
                .flat_map(|group| &group.subjects)
                .filter_map(Subject::node)
                .collect()
        };
        let (kubelets, proxies) = (named(KUBELET), named(KUBE_PROXY));
        let rows = report.nodes.iter().filter(|row| includes_node(&row.name));
        Self::from_kubelet_and_proxy_flags(rows.map(|row| {
            (
                row,
                kubelets.contains(row.name.as_str()),
                proxies.contains(row.name.as_str()),
            )
        }))
    }

    /// The names of the nodes that must be upgraded before the control plane reaches the target, sorted, and whether a
    /// kube-proxy DaemonSet must be too.
    pub(in crate::render) fn nodes_and_whether_daemon_set_blocks(report: &'a Report) -> (Vec<&'a str>, bool) {
        let all = Self::on_way_to_target(report, None, |_| true);
        let named = report.path.last().map_or(&[][..], |hop| &hop.move_first);
        let nodes = named
            .iter()
            .map(String::as_str)
            .filter(|node| !all.bystanders.contains(node));
        (nodes.collect(), !named.is_empty() && !all.workloads.is_empty())
    }

    /// What would block an upgrade to the minor version at `minor_column_index` of `report.columns`, in a run without a
    /// target. Such a run has no findings for future versions, so the nodes' states at that version are read.
    pub(super) fn for_future_minor_without_target(report: &'a Report, minor_column_index: usize) -> Self {
        Self::from_kubelet_and_proxy_flags(report.nodes.iter().map(|row| {
            let reasons = row
                .hops
                .get(minor_column_index)
                .map_or(&[][..], |cell| &cell.reasons);
            let breaks = |rule: &Rule| reasons.iter().any(|key| key == rule.name);
            (row, breaks(KUBELET[0]), breaks(KUBE_PROXY[0]))
        }))
    }

    /// The kubelets and kube-proxies that are out of policy today.
    pub(super) fn out_of_policy_today(report: &'a Report) -> Self {
        let (mut kubelets, mut proxies, mut pairs) = (BTreeSet::new(), BTreeSet::new(), Vec::new());
        for finding in report
            .findings
            .iter()
            .filter(|it| is_current_warning_or_blocker(it))
        {
            match (&finding.evidence, finding.rule.component) {
                (Evidence::Pair(pair), _) => pairs.push(pair),
                (_, Some(Component::Kubelet)) => kubelets.extend(&finding.nodes),
                (_, Some(Component::KubeProxy)) => proxies.extend(&finding.nodes),
                _ => {}
            }
        }
        // If neither the kubelet nor kube-proxy is out of policy by itself, the older of the two has to move.
        pairs.retain(|pair| !kubelets.contains(&pair.node) && !proxies.contains(&pair.node));
        for pair in pairs {
            if pair.kubelet < pair.kube_proxy {
                kubelets.insert(&pair.node);
            } else {
                proxies.insert(&pair.node);
            }
        }
        let rows = report.nodes.iter();
        let mut out = Self::from_kubelet_and_proxy_flags(
            rows.map(|row| (row, kubelets.contains(&row.name), proxies.remove(&row.name))),
        );
        // The remaining kube-proxies run on nodes without a row.
        out.static_pods.extend(proxies.into_iter().map(String::as_str));
        out
    }

    /// Builds the blockers from tuples of a node, whether its kubelet blocks, and whether its kube-proxy blocks.
    fn from_kubelet_and_proxy_flags(
        node_kubelet_blocks_proxy_blocks: impl Iterator<Item = (&'a NodeRow, bool, bool)>,
    ) -> Self {
        let mut rows: Vec<_> = node_kubelet_blocks_proxy_blocks.collect();
        let mut pods = rows.iter().flat_map(|(row, ..)| &row.kube_proxy);
        let mut blockers = Self {
            has_usual_daemon_set: pods.any(|pod| pod.workload.as_ref().is_some_and(is_named_kube_proxy)),
            ..Self::default()
        };
        rows.retain(|(_, kubelet, proxy)| *kubelet || *proxy);
        rows.sort_by_key(|(row, ..)| (row.good_until, row.kubelet.minor, row.pool.is_none(), &row.pool));
        for (row, kubelet, proxy) in rows {
            let proxies = || row.kube_proxy.iter().filter(|_| proxy);
            blockers
                .workloads
                .extend(proxies().filter_map(|proxy| proxy.workload.as_ref()));
            if kubelet {
                blockers.nodes.push(&row.name);
            } else if proxies().all(|proxy| proxy.workload.is_none()) {
                blockers.static_pods.push(&row.name);
            } else {
                blockers.bystanders.insert(&row.name);
            }
        }
        blockers
    }

    /// The nodes that cannot be upgraded yet: their kubelets would be newer than kube-apiserver.
    pub(in crate::render) fn nodes_awaiting_control_plane_upgrade(
        &self,
        report: &'a Report,
    ) -> HashSet<&'a str> {
        let start = control_plane_minor_before_upgrade(report);
        let own: HashSet<&str> = self.nodes.iter().copied().collect();
        let rows = report.nodes.iter().filter(|row| own.contains(row.name.as_str()));
        let level = rows.filter(|row| start.is_some() && row.kubelet.minor >= start);
        level.map(|row| row.name.as_str()).collect()
    }

    /// Whether a blocking node or DaemonSet already runs the control plane's minor version, so that it cannot be upgraded
    /// until the control plane is.
    pub(in crate::render) fn any_awaits_control_plane_upgrade(&self, report: &'a Report) -> bool {
        !self.nodes_awaiting_control_plane_upgrade(report).is_empty()
            || (self.workloads.iter()).any(|it| proxies_run_control_plane_minor(it, report))
    }

    /// Whether any blocking node or DaemonSet can be upgraded now, without waiting for a control plane upgrade.
    pub(in crate::render) fn any_can_be_upgraded_now(&self, report: &'a Report) -> bool {
        self.nodes_awaiting_control_plane_upgrade(report).len() < self.nodes.len() + self.static_pods.len()
            || !(self.workloads.iter()).all(|it| proxies_run_control_plane_minor(it, report))
    }

    pub(in crate::render) fn is_empty(&self) -> bool {
        self.nodes.is_empty() && self.static_pods.is_empty() && self.workloads.is_empty()
    }

    /// Removes the nodes and DaemonSets that the plan upgrades together with the control plane, and in no step of their
    /// own. Returns how many nodes and how many DaemonSets were removed.
    pub(super) fn remove_and_count_upgraded_with_control_plane(&mut self, report: &Report) -> (usize, usize) {
        let steps = || report.plan.iter().flat_map(|plan| &plan.steps);
        let hops = || steps().filter(|step| step.raises_apiserver_minor());
        let mut nodes: HashSet<&str> = hops().flat_map(|step| &step.nodes).map(String::as_str).collect();
        let mut workloads: BTreeSet<&Workload> = hops().flat_map(|step| &step.workloads).collect();
        for step in steps() {
            match step.kind {
                StepKind::Kubelets => {
                    for node in &step.nodes {
                        nodes.remove(node.as_str());
                    }
                }
                StepKind::KubeProxy => workloads.retain(|workload| !step.workloads.contains(workload)),
                StepKind::Hop | StepKind::Emulation | StepKind::ControlPlane => {}
            }
        }
        let before = (self.nodes.len() + self.static_pods.len(), self.workloads.len());
        self.nodes.retain(|node| !nodes.contains(node));
        self.static_pods.retain(|node| !nodes.contains(node));
        self.workloads.retain(|workload| !workloads.contains(workload));
        (
            before.0 - self.nodes.len() - self.static_pods.len(),
            before.1 - self.workloads.len(),
        )
    }

    /// The blockers in a sentence, such as "pool gpu (2 nodes) and the kube-proxy DaemonSet", and whether that is a
    /// plural.
    pub(super) fn phrase_and_is_plural(&self, pools: &PoolsOfNodes<'_>) -> (String, bool) {
        let nodes = (!self.nodes.is_empty()).then(|| pools.phrase_for_nodes(&self.nodes));
        let static_pods = (!self.static_pods.is_empty())
            .then(|| format!("kube-proxy on {}", pools.phrase_for_nodes(&self.static_pods)));
        let workloads = self.workloads.first().map(|first| match first {
            _ if self.workloads.len() > 1 => count_with_noun(self.workloads.len(), "kube-proxy DaemonSet"),
            Workload::Owned(owner)
                if owner.kind == "DaemonSet" && self.has_usual_daemon_set && !is_named_kube_proxy(first) =>
            {
                first.to_string()
            }
            Workload::Outside(_) => first.to_string(),
            _ => "the kube-proxy DaemonSet".to_owned(),
        });
        let parts: Vec<String> = [nodes, static_pods, workloads].into_iter().flatten().collect();
        let is_plural = parts.len() > 1 || self.workloads.len() > 1 || pools.is_phrase_plural(&self.nodes);
        // The phrase for several pools has an "and" of its own.
        let is_nested = pools.is_phrase_plural(&self.nodes);
        (
            if is_nested {
                parts.join(", and ")
            } else {
                join_with_and(&parts)
            },
            is_plural,
        )
    }

    /// Whether the [phrase](Self::phrase_and_is_plural) begins with the name of a component, which takes no capital.
    pub(super) fn phrase_begins_with_component(&self) -> bool {
        self.nodes.is_empty() && !self.static_pods.is_empty()
    }

    /// Whether the [phrase](Self::phrase_and_is_plural) ends by counting the pools that it does not name.
    pub(super) fn phrase_ends_with_count(&self, pools: &PoolsOfNodes<'_>) -> bool {
        let last = if self.static_pods.is_empty() {
            &self.nodes
        } else {
            &self.static_pods
        };
        self.workloads.is_empty() && pools.phrase_ends_with_count(last)
    }

    /// The blockers with a count in place of names: "52 nodes and kube-proxy".
    pub(super) fn phrase_with_counts(&self) -> String {
        let nodes = self.nodes.len() + self.static_pods.len();
        let parts = [
            (nodes > 0).then(|| count_with_noun(nodes, "node")),
            (!self.workloads.is_empty()).then(|| "kube-proxy".to_owned()),
        ];
        join_with_and(&parts.into_iter().flatten().collect::<Vec<_>>())
    }

    /// The blockers as a list with labels: "pools gpu, kafka; kube-proxy".
    pub(super) fn list_with_pool_prefix(&self, pools: &PoolsOfNodes<'_>) -> String {
        let parts = [
            (!self.nodes.is_empty()).then(|| pools.list_with_pool_prefix(&self.nodes)),
            (!self.static_pods.is_empty())
                .then(|| format!("kube-proxy on {}", pools.list_with_pool_prefix(&self.static_pods))),
            (!self.workloads.is_empty()).then(|| "kube-proxy".to_owned()),
        ];
        parts.into_iter().flatten().collect::<Vec<_>>().join("; ")
    }

    /// The names of the blockers: "gpu, kafka, kube-proxy".
    pub(super) fn comma_separated_names(&self, pools: &PoolsOfNodes<'_>) -> String {
        self.names_of_new_blockers(&Self::default(), pools).join(", ")
    }

    /// The names of the blocking pools that are not among the `earlier` blockers, and "kube-proxy" if only now a DaemonSet
    /// blocks. Beyond the first few, pools are only counted.
    pub(super) fn names_of_new_blockers(&self, earlier: &Self, pools: &PoolsOfNodes<'_>) -> Vec<String> {
        self.limited_names_of_new_blockers(NAMES, earlier, pools)
    }

    /// The names of the blocking pools that are not among the `earlier` blockers, and "kube-proxy" if only now a DaemonSet
    /// blocks. Beyond `max_pools`, pools are only counted.
    pub(in crate::render) fn limited_names_of_new_blockers(
        &self,
        max_pools: usize,
        earlier: &Self,
        pools: &PoolsOfNodes<'_>,
    ) -> Vec<String> {
        let (nodes, before) = (self.all_nodes(), earlier.all_nodes());
        let known: HashSet<&str> = pools
            .pool_names_then_ungrouped_nodes(&before)
            .into_iter()
            .collect();
        let mut groups = pools.pool_names_then_ungrouped_nodes(&nodes);
        groups.retain(|group| !known.contains(group));
        let mut said: Vec<String> = if how_many_items_to_show(groups.len(), max_pools) == groups.len() {
            groups.into_iter().map(str::to_owned).collect()
        } else {
            vec![names(&groups, max_pools)]
        };
        if !self.workloads.is_empty() && earlier.workloads.is_empty() {
            said.push("kube-proxy".to_owned());
        }
        said
    }

    fn all_nodes(&self) -> Vec<&'a str> {
        self.nodes.iter().chain(&self.static_pods).copied().collect()
    }
}

fn is_named_kube_proxy(workload: &Workload) -> bool {
    workload.is_daemon_set_named_in(&["kube-proxy"])
}

/// Whether all kube-proxies of a workload run the minor from which the control plane is upgraded, or a newer one.
fn proxies_run_control_plane_minor(workload: &Workload, report: &Report) -> bool {
    let pods = report.nodes.iter().flat_map(|row| &row.kube_proxy);
    let own = pods.filter(|pod| pod.workload.as_ref() == Some(workload));
    let oldest = own.filter_map(|pod| pod.minor).min();
    control_plane_minor_before_upgrade(report).is_some_and(|start| oldest >= Some(start))
}

/// The minor version from which the control plane is upgraded. Without a server version, that of the newest kubelet
/// is used.
fn control_plane_minor_before_upgrade(report: &Report) -> Option<Minor> {
    if report.control_plane.oldest.is_some() || report.target.as_ref()?.rollback().is_some() {
        return report
            .path
            .first()
            .filter(|hop| hop.from < hop.to)
            .map(|hop| hop.from);
    }
    let own = report.nodes.iter().filter(|row| !row.is_virtual);
    own.filter_map(|row| row.kubelet.minor).max()
}
