//! Nodes that a dump lacks although their kube-proxies run, as after `kubectl get nodes -l` or a lost row of a table.

use std::collections::BTreeSet;

use super::cluster::Inventory;
use super::component::Component;
use super::component_pod::claims;
use super::gap::{Gap, GapReason};
use super::observed::{ObservedPod, non_empty};
use super::read_gap::ReadGap;
use super::selector::NodeSelector;

/// Of so many nodes, an autoscaler may have removed one between the list of nodes and that of pods.
const NODES_PER_REMOVED: usize = 10;

/// The gap for the nodes of these pods that are not `is_listed`. `listed` nodes were read, some of them from a table
/// if `has_table`: a row is easily lost, so nothing else explains a missing one.
pub(crate) fn find<'a>(
    pods: impl Iterator<Item = &'a ObservedPod>,
    is_listed: impl Fn(&str) -> bool,
    listed: usize,
    has_table: bool,
) -> Option<ReadGap> {
    let runs_proxy = |pod: &ObservedPod| {
        let runs = !pod.meta.deleting && pod.phase.as_deref().is_none_or(|phase| phase == "Running");
        runs && (claims(pod, None).iter()).any(|claim| claim.component == Component::KubeProxy)
    };
    let nodes: BTreeSet<&str> = pods
        .filter_map(|pod| non_empty(pod.node.as_deref()).filter(|node| !is_listed(node) && runs_proxy(pod)))
        .collect();
    (!nodes.is_empty()).then(|| ReadGap::UnlistedNodes {
        required: has_table || nodes.len() * NODES_PER_REMOVED > listed + nodes.len(),
        nodes: nodes.into_iter().map(str::to_owned).collect(),
    })
}

/// Takes the nodes that `is_settled` out of a gap for unlisted nodes. Returns whether anything is left of the gap.
pub(crate) fn narrow(gap: &mut ReadGap, is_settled: impl Fn(&str) -> bool) -> bool {
    let ReadGap::UnlistedNodes { nodes, .. } = gap else {
        return true;
    };
    nodes.retain(|name| !is_settled(name));
    !nodes.is_empty()
}

/// What is left of a gap if the nodes that these selectors name are not missed.
pub(crate) fn without(mut gap: Gap, excluded: &[NodeSelector]) -> Option<Gap> {
    let is_excluded = |node: &str| {
        excluded
            .iter()
            .any(|it| matches!(it, NodeSelector::Node(name) if name == node))
    };
    let is_left = match &mut gap.reason {
        GapReason::Read(gap) => narrow(gap, is_excluded),
        _ => true,
    };
    is_left.then_some(gap)
}

/// `--exclude node/NAME` for a node that is not listed: its kube-proxies are not judged, and it is not missed. Returns
/// its name, if any kube-proxy is on it.
pub(super) fn exclude(inventory: &mut Inventory, selector: &NodeSelector) -> Option<String> {
    let NodeSelector::Node(name) = selector else {
        return None;
    };
    let is_there = |node: &Option<String>| node.as_ref() == Some(name);
    inventory
        .stray_proxies
        .iter()
        .find(|proxy| is_there(&proxy.node))?;
    inventory.stray_proxies.retain(|proxy| !is_there(&proxy.node));
    (inventory.unread).retain(|pod| pod.component != Component::KubeProxy || !is_there(&pod.node));
    let gaps = std::mem::take(&mut inventory.gaps).into_iter();
    inventory.gaps = gaps
        .filter_map(|gap| without(gap, std::slice::from_ref(selector)))
        .collect();
    Some(name.clone())
}
