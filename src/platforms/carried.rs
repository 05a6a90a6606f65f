//! What the platform of a cluster upgrades by itself, in or after each upgrade of the control plane.

use foldhash::HashMap;

use super::find::habits;
use super::spec::{KubeProxy as Update, Spec};
use super::upgrader::Follows;
use crate::inventory::apiservers::Apiservers;
use crate::inventory::version::Minor;
use crate::inventory::{Inventory, KubeProxy, Node, Workload};

pub(crate) struct Carried<'a> {
    platform: &'static Spec,
    /// The kube-proxy DaemonSets that the platform updates.
    pub(crate) daemon_sets: &'static [&'static str],
    /// The groups of [`Follows::IfLevel`], each with whether its newest node runs the control plane's minor.
    is_level: HashMap<&'a str, bool>,
}

impl<'a> Carried<'a> {
    pub(crate) fn of(inventory: &'a Inventory) -> Self {
        let platform = Spec::of(inventory);
        let oldest: Option<Minor> = Apiservers::of(inventory).map(|it| it.lo);
        let mut is_level: HashMap<&str, bool> = HashMap::default();
        if platform.upgraders.iter().any(|it| it.follows == Follows::IfLevel) {
            for node in inventory.nodes.iter().filter(|node| node.virtual_node.is_none()) {
                if let Some((_, group)) = node.upgraders.own.group_label(node) {
                    *is_level.entry(group).or_default() |= node.kubelet_minor() >= oldest;
                }
            }
        }
        Self {
            platform,
            daemon_sets: habits(inventory).kube_proxies,
            is_level,
        }
    }

    /// Whether the platform certainly takes this node to each new minor.
    pub(crate) fn moves_node(&self, node: &Node) -> bool {
        let upgrader = node.upgraders.own;
        match upgrader.follows {
            Follows::Always => true,
            Follows::IfLevel => {
                (upgrader.group_label(node)).is_some_and(|(_, it)| self.is_level.get(it) == Some(&true))
            }
            Follows::Maybe | Follows::Never => false,
        }
    }

    /// Whether the platform updates this kube-proxy pod with the control plane. `node` is the pod's node, if that is listed.
    pub(crate) fn moves_pod(&self, proxy: &KubeProxy, node: Option<&Node>) -> bool {
        let is_with_pool = matches!(self.platform.kube_proxy, Update::WithPool);
        match proxy.workload() {
            None | Some(Workload::Outside(_)) => false,
            Some(own) => {
                own.is_one_of(self.daemon_sets) || is_with_pool && node.is_some_and(|it| self.moves_node(it))
            }
        }
    }

    /// Whether the control plane step upgrades this node: by itself, or because the node is one of its servers.
    pub(crate) fn is_part_of_step(&self, node: &Node) -> bool {
        let is_server = node.is_server() && node.upgraders.own.server.is_some();
        node.binding.is_some() || is_server || self.moves_node(node)
    }
}
