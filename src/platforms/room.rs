//! Whether a node can take the pods of another, and so is "room" for them. The runbook, `node/cordoned` and so `--verify`
//! all ask here. They differ only in the moment, so each says for itself which nodes are Ready and not cordoned.

use foldhash::HashMap;

use super::spec::PlatformSpec;
use crate::inventory::labels::MICROK8S_CONTROL_PLANE;
use crate::inventory::taint::Taint;
use crate::inventory::{Inventory, Node};

/// Which nodes run the pods of users, whatever their state is.
#[derive(Clone, Copy)]
pub(crate) struct UserPodPlacement {
    platform: &'static PlatformSpec,
    /// Whether the input shows taints, so that a node without any really has none, even in a trimmed dump.
    sees_taints: bool,
}

impl UserPodPlacement {
    pub(crate) fn of(inventory: &Inventory, platform: &'static PlatformSpec) -> Self {
        let has_taint = |node: &Node| !node.machine.repelling.is_empty();
        Self {
            platform,
            sees_taints: !inventory.extras.has_table_rows && inventory.nodes.iter().any(has_taint),
        }
    }

    /// Whether the node is a worker. A server of k3s, RKE2 or `MicroK8s` is one too, unless it has the taint of a server.
    pub(crate) fn is_worker(self, node: &Node) -> bool {
        let takes_pods = || self.platform.servers_take_pods || node.label(MICROK8S_CONTROL_PLANE).is_some();
        (!node.is_control_plane_or_etcd_host() || takes_pods() && !node.machine.has_server_taint)
            && is_neither_virtual_nor_fargate(node)
    }

    /// Whether the node runs users' pods: a worker, or a control-plane host from which neither its taint nor a cordon in
    /// its place keeps the pods.
    pub(crate) fn takes_pods(self, node: &Node) -> bool {
        let shows_taints = self.sees_taints || node.machine.shows_taints;
        let is_open = shows_taints && !node.machine.has_server_taint && !node.cordoned;
        self.is_worker(node) || is_open && is_neither_virtual_nor_fargate(node)
    }
}

fn is_neither_virtual_nor_fargate(node: &Node) -> bool {
    node.virtual_node.is_none() && !node.fargate
}

/// What decides which pods a node admits: whether it runs Windows, and its taints.
type OsAndTaints<'a> = (bool, &'a [Taint]);

fn os_and_taints(node: &Node) -> OsAndTaints<'_> {
    (node.is_windows(), &node.machine.repelling)
}

/// The nodes that could take the pods of a drained node, grouped by operating system and taints. A node admits those pods
/// if the drained node has the same operating system and all of its taints.
pub(crate) struct DrainDestinations<'a> {
    nodes: &'a [Node],
    /// For each combination of operating system and taints, the indices in `nodes` of the nodes that have it.
    kinds: HashMap<OsAndTaints<'a>, Vec<usize>>,
    /// The combinations of operating system and taints, each filed under its rarest taint, so that a drained node is
    /// compared with few of them.
    by_taint: HashMap<Option<&'a Taint>, Vec<OsAndTaints<'a>>>,
}

impl<'a> DrainDestinations<'a> {
    /// The nodes for which `is_candidate` holds, apart from those that are leaving, which never take new pods.
    pub(crate) fn among_nodes(inventory: &'a Inventory, is_candidate: impl Fn(&Node) -> bool) -> Self {
        let mut kinds: HashMap<_, Vec<_>> = HashMap::default();
        for (place, node) in inventory.nodes.iter().enumerate() {
            if !node.is_being_removed_or_stopped() && is_candidate(node) {
                kinds.entry(os_and_taints(node)).or_default().push(place);
            }
        }
        let mut counts: HashMap<&Taint, usize> = HashMap::default();
        for taint in kinds.keys().flat_map(|it| it.1) {
            *counts.entry(taint).or_default() += 1;
        }
        let mut by_taint: HashMap<_, Vec<_>> = HashMap::default();
        #[expect(
            clippy::iter_over_hash_type,
            reason = "no answer depends on the order of the kinds"
        )]
        for &kind in kinds.keys() {
            let rarest = kind.1.iter().min_by_key(|it| counts[it]);
            by_taint.entry(rarest).or_default().push(kind);
        }
        let nodes = &inventory.nodes;
        Self {
            nodes,
            kinds,
            by_taint,
        }
    }

    fn os_and_taints_admitting_pods_of(&self, drained: &'a Node) -> impl Iterator<Item = OsAndTaints<'a>> {
        let (is_windows, tolerated) = os_and_taints(drained);
        let filed = std::iter::once(None).chain(tolerated.iter().map(Some));
        let kinds = filed.filter_map(|it| self.by_taint.get(&it)).flatten().copied();
        kinds.filter(move |it| it.0 == is_windows && it.1.iter().all(|taint| tolerated.contains(taint)))
    }

    /// The indices of the other nodes that admit the pods of the `drained` one.
    pub(crate) fn node_indices_admitting_pods_of(&self, drained: &'a Node) -> impl Iterator<Item = usize> {
        let admitting = self
            .os_and_taints_admitting_pods_of(drained)
            .flat_map(|it| &self.kinds[&it])
            .copied();
        admitting.filter(|&it| self.nodes[it].name != drained.name)
    }

    pub(crate) fn any_node_admits_pods_of(&self, drained: &'a Node) -> bool {
        self.node_indices_admitting_pods_of(drained).next().is_some()
    }

    /// The nodes that admit the pods of any `drained` node other than themselves, in no order.
    pub(crate) fn nodes_admitting_pods_of_any(
        &self,
        drained: impl Iterator<Item = &'a Node>,
    ) -> impl Iterator<Item = &'a Node> {
        // The only node that needs each kind; `None` if several do.
        let mut needed: HashMap<OsAndTaints<'a>, Option<&str>> = HashMap::default();
        for node in drained {
            for kind in self.os_and_taints_admitting_pods_of(node) {
                needed
                    .entry(kind)
                    .and_modify(|it| *it = None)
                    .or_insert(Some(&node.name));
            }
        }
        needed.into_iter().flat_map(|(kind, only)| {
            let nodes = self.kinds[&kind].iter().map(|&it| &self.nodes[it]);
            nodes.filter(move |it| only != Some(&it.name))
        })
    }
}
