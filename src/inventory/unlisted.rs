//! Nodes that a list lacks although their pods run: after `kubectl get nodes -l`, a lost row of a table, or a proxy's
//! filter.

use std::collections::BTreeSet;

use super::cluster::Inventory;
use super::component::{COMPONENT_NAMESPACE, Component};
use super::component_pod::components_run_by;
use super::gap::{Gap, GapReason};
use super::observed::{Meta, ObservedPod, non_empty};
use super::read_gap::ReadGap;
use super::selector::NodeSelector;

/// One node in this many may be missing from a dump without a required gap: an autoscaler may have removed it between the
/// list of nodes and that of pods.
const NODES_PER_REMOVED: usize = 10;

pub(crate) fn is_of_daemon_set(pod: &Meta) -> bool {
    pod.namespace.as_deref() == Some(COMPONENT_NAMESPACE)
        && pod.owner.as_ref().is_some_and(|it| it.kind == "DaemonSet")
}

pub(crate) fn is_pod_running(pod: &Meta, phase: Option<&str>) -> bool {
    !pod.deleting && phase.is_none_or(|phase| phase == "Running")
}

/// The nodes that `is_listed` rejects although they run a pod, sorted. That is one of `pods` with a kube-proxy or of a
/// `DaemonSet`, or any pod whose node is in `nodes_of_other_pods`.
pub(crate) fn find_unlisted_nodes<'a>(
    pods: impl Iterator<Item = &'a ObservedPod>,
    nodes_of_other_pods: impl Iterator<Item = &'a str>,
    is_listed: impl Fn(&str) -> bool,
) -> Vec<String> {
    let shows_node = |pod: &ObservedPod| {
        let is_proxy =
            || (components_run_by(pod, None).iter()).any(|claim| claim.component == Component::KubeProxy);
        is_pod_running(&pod.meta, pod.phase.as_deref()) && (is_of_daemon_set(&pod.meta) || is_proxy())
    };
    let nodes: BTreeSet<&str> = pods
        .filter_map(|pod| non_empty(pod.node.as_deref()).filter(|node| !is_listed(node) && shows_node(pod)))
        .chain(nodes_of_other_pods.filter(|node| !is_listed(node)))
        .collect();
    nodes.into_iter().map(str::to_owned).collect()
}

/// The gap for the unlisted `nodes` of a dump that has `listed_count` nodes. It is always required if some of those come
/// from a table (`has_nodes_from_table`), because a row is easily lost.
pub(crate) fn unlisted_gap_of_dump(
    nodes: Vec<String>,
    listed_count: usize,
    has_nodes_from_table: bool,
) -> Option<ReadGap> {
    (!nodes.is_empty()).then(|| ReadGap::UnlistedNodes {
        required: has_nodes_from_table || nodes.len() * NODES_PER_REMOVED > listed_count + nodes.len(),
        nodes,
        is_live: false,
    })
}

/// The gap for the unlisted `nodes` of a live cluster, required only if they outnumber the listed ones. Pods outlive a
/// deleted Node by a minute or more, and a whole pool may have just gone.
pub(crate) fn unlisted_gap_of_cluster(nodes: Vec<String>, listed_count: usize) -> Option<ReadGap> {
    (!nodes.is_empty()).then_some(ReadGap::UnlistedNodes {
        required: nodes.len() > listed_count,
        nodes,
        is_live: true,
    })
}

/// Removes the nodes for which `is_settled` is true from a gap for unlisted nodes. Returns whether anything is left of
/// the gap.
pub(crate) fn remove_settled_nodes(gap: &mut ReadGap, is_settled: impl Fn(&str) -> bool) -> bool {
    let ReadGap::UnlistedNodes { nodes, .. } = gap else {
        return true;
    };
    nodes.retain(|name| !is_settled(name));
    !nodes.is_empty()
}

/// The gap without the unlisted nodes that these selectors name; `None` if no node is left.
pub(crate) fn without_excluded_nodes(mut gap: Gap, excluded: &[NodeSelector]) -> Option<Gap> {
    let is_excluded = |node: &str| {
        excluded
            .iter()
            .any(|it| matches!(it, NodeSelector::Node(name) if name == node))
    };
    let is_left = match &mut gap.reason {
        GapReason::Read(gap) => remove_settled_nodes(gap, is_excluded),
        _ => true,
    };
    is_left.then_some(gap)
}

/// Applies `--exclude node/NAME` to a node that is not listed: its kube-proxies are not judged, and it causes no gap.
/// Returns its name, if any pod shows it.
pub(super) fn exclude_unlisted_node(inventory: &mut Inventory, selector: &NodeSelector) -> Option<String> {
    let NodeSelector::Node(name) = selector else {
        return None;
    };
    let is_there = |node: &Option<String>| node.as_ref() == Some(name);
    let is_missed = |gap: &Gap| matches!(&gap.reason, GapReason::Read(ReadGap::UnlistedNodes { nodes, .. }) if nodes.contains(name));
    if !inventory.stray_proxies.iter().any(|proxy| is_there(&proxy.node))
        && !inventory.gaps.iter().any(is_missed)
    {
        return None;
    }
    inventory.stray_proxies.retain(|proxy| !is_there(&proxy.node));
    (inventory.unread).retain(|pod| pod.component != Component::KubeProxy || !is_there(&pod.node));
    let gaps = std::mem::take(&mut inventory.gaps).into_iter();
    inventory.gaps = gaps
        .filter_map(|gap| without_excluded_nodes(gap, std::slice::from_ref(selector)))
        .collect();
    Some(name.clone())
}
