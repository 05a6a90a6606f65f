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

/// One node in this many may be missing from a dump without making the verdict unknown: an autoscaler may have removed it
/// between the list of nodes and that of pods.
const NODES_PER_REMOVED: usize = 10;

pub(crate) fn is_of_kube_system_daemon_set(pod: &Meta) -> bool {
    pod.namespace.as_deref() == Some(COMPONENT_NAMESPACE)
        && pod.owner.as_ref().is_some_and(|it| it.kind == "DaemonSet")
}

pub(crate) fn is_pod_running(pod: &Meta, phase: Option<&str>) -> bool {
    !pod.deleting && phase.is_none_or(|phase| phase == "Running")
}

/// The sorted names of the nodes that have a running pod but no Node object. The evidence is a pod among `pods` that runs
/// kube-proxy or belongs to a DaemonSet in kube-system, or a name in `more_nodes_with_pods`.
pub(crate) fn nodes_with_pods_but_no_node_object<'a>(
    pods: impl Iterator<Item = &'a ObservedPod>,
    node_names_from_other_pods: impl Iterator<Item = &'a str>,
    has_node_object: impl Fn(&str) -> bool,
) -> Vec<String> {
    let shows_node = |pod: &ObservedPod| {
        let is_proxy =
            || (components_run_by(pod, None).iter()).any(|claim| claim.component == Component::KubeProxy);
        is_pod_running(&pod.meta, pod.phase.as_deref())
            && (is_of_kube_system_daemon_set(&pod.meta) || is_proxy())
    };
    let nodes: BTreeSet<&str> = pods
        .filter_map(|pod| {
            non_empty(pod.node.as_deref()).filter(|node| !has_node_object(node) && shows_node(pod))
        })
        .chain(node_names_from_other_pods.filter(|node| !has_node_object(node)))
        .collect();
    nodes.into_iter().map(str::to_owned).collect()
}

/// Reports the `missing_nodes` on which pods run although a dump lacks their Node objects. It makes the verdict unknown
/// if they are many, and always if nodes were read from a table (`has_nodes_from_table`), because a row is easily lost.
pub(crate) fn gap_for_nodes_missing_from_dump(
    missing_nodes: Vec<String>,
    listed_node_count: usize,
    has_nodes_from_table: bool,
) -> Option<ReadGap> {
    (!missing_nodes.is_empty()).then(|| ReadGap::UnlistedNodes {
        required: has_nodes_from_table
            || missing_nodes.len() * NODES_PER_REMOVED > listed_node_count + missing_nodes.len(),
        nodes: missing_nodes,
        is_live: false,
    })
}

/// Reports the `missing_nodes` on which pods run although a live cluster does not list them. It makes the verdict unknown
/// only if they outnumber the listed ones: pods outlive a deleted Node by a minute or more, and a whole pool may have
/// just gone.
pub(crate) fn gap_for_nodes_missing_from_live_list(
    missing_nodes: Vec<String>,
    listed_node_count: usize,
) -> Option<ReadGap> {
    (!missing_nodes.is_empty()).then_some(ReadGap::UnlistedNodes {
        required: missing_nodes.len() > listed_node_count,
        nodes: missing_nodes,
        is_live: true,
    })
}

/// If `gap` reports nodes that have pods but no Node object, removes those for which `should_drop_node` is true. Returns
/// false if that leaves nothing to report.
pub(crate) fn drop_nodes_and_check_gap_remains(
    gap: &mut ReadGap,
    should_drop_node: impl Fn(&str) -> bool,
) -> bool {
    let ReadGap::UnlistedNodes { nodes, .. } = gap else {
        return true;
    };
    nodes.retain(|name| !should_drop_node(name));
    !nodes.is_empty()
}

/// If `gap` reports nodes that have pods but no Node object, removes those that `--exclude node/NAME` names; `None` if no
/// node is left. Other missing data is returned unchanged.
pub(crate) fn gap_without_excluded_nodes(mut gap: Gap, excluded: &[NodeSelector]) -> Option<Gap> {
    let is_excluded = |node: &str| {
        excluded
            .iter()
            .any(|it| matches!(it, NodeSelector::Node(name) if name == node))
    };
    let is_left = match &mut gap.reason {
        GapReason::Read(gap) => drop_nodes_and_check_gap_remains(gap, is_excluded),
        _ => true,
    };
    is_left.then_some(gap)
}

/// Applies `--exclude node/NAME` to a node that has pods but no Node object: its kube-proxies are dropped, and it is not
/// reported as missing. Returns its name, if any pod shows that the node exists.
pub(super) fn exclude_node_missing_from_list(
    inventory: &mut Inventory,
    selector: &NodeSelector,
) -> Option<String> {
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
        .filter_map(|gap| gap_without_excluded_nodes(gap, std::slice::from_ref(selector)))
        .collect();
    Some(name.clone())
}
