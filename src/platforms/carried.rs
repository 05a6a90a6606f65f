//! What the platform of a cluster upgrades by itself, in or after each upgrade of the control plane.

use foldhash::HashMap;

use super::find::upgrade_behaviour;
use super::spec::{KubeProxyUpdate as Update, PlatformSpec};
use super::upgrader::FollowsControlPlane;
use crate::inventory::apiservers::Apiservers;
use crate::inventory::version::Minor;
use crate::inventory::{Inventory, KubeProxy, Node, Workload};

pub(crate) struct AutomaticUpgrades<'a> {
    platform: &'static PlatformSpec,
    /// The kube-proxy DaemonSets that the platform updates.
    pub(crate) daemon_sets: &'static [&'static str],
    /// For each pool that follows the control plane unless it has its own version ([`FollowsControlPlane::IfLevel`]): whether its
    /// newest node runs the control plane's minor.
    is_level: HashMap<&'a str, bool>,
}

impl<'a> AutomaticUpgrades<'a> {
    pub(crate) fn of(inventory: &'a Inventory) -> Self {
        let platform = PlatformSpec::that_upgrades_control_plane(inventory);
        let oldest: Option<Minor> = Apiservers::of(inventory).map(|it| it.lo);
        let mut is_level: HashMap<&str, bool> = HashMap::default();
        if platform
            .upgraders
            .iter()
            .any(|it| it.follows == FollowsControlPlane::IfLevel)
        {
            for node in inventory.nodes.iter().filter(|node| node.virtual_node.is_none()) {
                if let Some((_, group)) = node.upgraders.own.group_label(node) {
                    *is_level.entry(group).or_default() |= node.kubelet_minor() >= oldest;
                }
            }
        }
        Self {
            platform,
            daemon_sets: upgrade_behaviour(inventory).kube_proxies,
            is_level,
        }
    }

    /// Whether the platform certainly takes this node to each new minor.
    pub(crate) fn upgrades_node_with_control_plane(&self, node: &Node) -> bool {
        let upgrader = node.upgraders.own;
        match upgrader.follows {
            FollowsControlPlane::Always => true,
            FollowsControlPlane::IfLevel => {
                (upgrader.group_label(node)).is_some_and(|(_, it)| self.is_level.get(it) == Some(&true))
            }
            FollowsControlPlane::Maybe | FollowsControlPlane::Never => false,
        }
    }

    /// Whether the platform updates this kube-proxy pod with the control plane. `node` is the pod's node, if that is listed.
    pub(crate) fn updates_pod_with_control_plane(&self, proxy: &KubeProxy, node: Option<&Node>) -> bool {
        let is_with_pool = matches!(self.platform.kube_proxy, Update::WithPool);
        match proxy.workload() {
            None | Some(Workload::Outside(_)) => false,
            Some(own) => {
                own.is_daemon_set_named_in(self.daemon_sets)
                    || is_with_pool && node.is_some_and(|it| self.upgrades_node_with_control_plane(it))
            }
        }
    }

    /// Whether a control plane upgrade also upgrades this node: automatically, or because it is a control plane node that
    /// is upgraded in the same step.
    pub(crate) fn control_plane_step_includes_node(&self, node: &Node) -> bool {
        let is_server = node.is_control_plane_or_etcd_host() && node.upgraders.own.server.is_some();
        node.binding.is_some() || is_server || self.upgrades_node_with_control_plane(node)
    }
}
