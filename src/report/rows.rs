//! The rows of the matrix. They are made last, so that they can take the inventory's text without a copy.

use foldhash::HashSet;
use smallvec::SmallVec;

use super::{FindingRow, NodeRow, ProxyRow, ReadVersion, Severity, StrayProxy};
use crate::inventory::gap::Gap;
use crate::inventory::read_gap::Resource;
use crate::inventory::version::Version;
use crate::inventory::{Inventory, KubeProxy, Node};
use crate::lists::group_by_key_in_first_seen_order;
use crate::policy::assessment::{AssessedNode, CellState};

/// The report's entry for each node: worst skew first, then by pool (nodes without one last), then by name.
pub(super) fn sorted_node_rows(
    mut inventory: Inventory,
    assessed: &[AssessedNode],
    findings: &[FindingRow],
    gaps: &[Gap],
    node_has_remaining_work: impl Fn(&str) -> bool,
) -> Vec<NodeRow> {
    let weighing = findings.iter().filter(|it| it.severity > Severity::Info);
    let by_findings = weighing.flat_map(|it| &it.nodes).map(String::as_str);
    let by_gaps = gaps.iter().flat_map(|gap| gap.reason.nodes());
    let named: HashSet<&str> = by_findings.chain(by_gaps).collect();
    // Nodes are many and kinds of rows are few, so names are compared only within a kind.
    let mut kinds = group_by_key_in_first_seen_order(inventory.nodes.iter().enumerate().map(|(at, node)| {
        let states: SmallVec<CellState, 8> = skew_states_today_and_at_each_minor(&assessed[at]).collect();
        let kind = (
            states.iter().min().copied(),
            states,
            node.pool.is_none(),
            &node.pool,
        );
        (
            kind,
            (
                at,
                named.contains(node.name.as_str()) || node_has_remaining_work(&node.name),
            ),
        )
    }));
    kinds.sort_by(|(one, _), (other, _)| one.cmp(other));
    for (_, nodes) in &mut kinds {
        nodes.sort_by_key(|&(at, _)| &inventory.nodes[at].name);
    }
    let order: Vec<(usize, bool)> = kinds.into_iter().flat_map(|(_, nodes)| nodes).collect();
    let lacks_pods = inventory.may_lack_objects_of(Resource::Pods);
    let rows = order.into_iter().map(|(at, is_named)| {
        let node = std::mem::take(&mut inventory.nodes[at]);
        node_row(node, &assessed[at], is_named, lacks_pods)
    });
    rows.collect()
}

fn skew_states_today_and_at_each_minor(row: &AssessedNode) -> impl Iterator<Item = CellState> {
    std::iter::once(row.now.state).chain(row.hops.iter().map(|cell| cell.state))
}

fn node_row(
    node: Node,
    assessed_skew: &AssessedNode,
    has_finding_gap_or_remaining_work: bool,
    is_pod_list_incomplete: bool,
) -> NodeRow {
    let half_unread = node.kubelet.version.is_none()
        || node.proxies.iter().any(|proxy| proxy.version.is_none())
        || is_pod_list_incomplete && node.proxies.is_empty() && !node.fargate;
    let (half_unread, bound) = (node.is_judged() && half_unread, node.is_bound());
    let mut kube_proxy: Vec<ProxyRow> = node.proxies.into_iter().map(kube_proxy_row).collect();
    kube_proxy.sort_by(|a, b| a.pod.cmp(&b.pod).then_with(|| a.version.cmp(&b.version)));
    let is_bad =
        |state: CellState| matches!(state, CellState::Behind | CellState::Newer | CellState::Unknown);
    NodeRow {
        name: node.name,
        pool: node.pool,
        zone: node.zone,
        roles: node.roles,
        ready: node.ready,
        cordoned: node.cordoned,
        is_virtual: node.virtual_node.is_some(),
        excluded: node.excluded,
        bound,
        os: node.os,
        lagging: assessed_skew.lagging,
        left_behind: assessed_skew.left_behind,
        labels: node.labels,
        kubelet: ReadVersion {
            version: node.kubelet.raw,
            minor: node.kubelet.version.as_ref().map(Version::minor),
        },
        kube_proxy,
        pair_distance: assessed_skew.pair_distance,
        good_until: assessed_skew.good_until,
        is_out_today: assessed_skew.is_out_today,
        is_problem: has_finding_gap_or_remaining_work
            || skew_states_today_and_at_each_minor(assessed_skew).any(is_bad),
        half_unread,
        now: assessed_skew.now.clone(),
        hops: assessed_skew.hops.clone(),
    }
}

pub(super) fn row_for_kube_proxy_without_known_node(kube_proxy: &KubeProxy) -> StrayProxy {
    StrayProxy {
        proxy: kube_proxy_row(kube_proxy.clone()),
        node: kube_proxy.node.clone(),
    }
}

fn kube_proxy_row(proxy: KubeProxy) -> ProxyRow {
    ProxyRow {
        workload: proxy.workload(),
        pod: proxy.pod,
        version: proxy.version.as_ref().map(|version| version.raw().to_owned()),
        minor: proxy.version.as_ref().map(Version::minor),
        image: proxy.image,
        starting: proxy.starting.filter(|_| proxy.version.is_none()),
    }
}
