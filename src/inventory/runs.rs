//! Whether a node or a component must run, and whether it does. `wait`, the risks (and so `--verify`), the goal and the
//! runbook all use this module. What the input does not show counts as running.

use foldhash::{HashMap, HashSet};

use super::component::Component;
use super::extras::Controller;
use super::gap::WhyUnread;
use super::health::Unwell;
use super::read_gap::Resource;
use super::selector::NodeSelector;
use super::static_pods::{EtcdMember, Missing};
use super::{Instance, Inventory, KubeProxy, Node, ProxyUnit};

/// Why something that must run does not.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Down {
    /// This node is NotReady. The status of its pods is no longer updated.
    Node(String),
    Container(Unwell),
    /// The Lease of this k0s controller is released or stale.
    Controller(String),
    /// This server has no pod of these components, or of etcd.
    Missing(String, Missing),
}

impl Down {
    pub(crate) fn of(node: &Node) -> Option<Self> {
        (node.is_not_ready() && !node.is_leaving()).then(|| Self::Node(node.name.clone()))
    }
}

pub(crate) struct RunningState<'a> {
    inventory: &'a Inventory,
    /// The names of the nodes that are leaving. This set and the next two hold names, because a pod has only the name of
    /// its node.
    leaving: HashSet<&'a str>,
    not_ready: HashSet<&'a str>,
    /// The names of deleted nodes that still have a kube-proxy. The pods of a Node are removed a while after it.
    gone: HashSet<&'a str>,
    /// The containers that never ran, by component and pod. Their status may not say so yet.
    pending: HashMap<(Component, &'a str), Unwell>,
    /// The ended kube-proxy of each node that has no other.
    ended: HashMap<&'a str, Unwell>,
    missing: Vec<(&'a Node, Missing)>,
}

impl<'a> RunningState<'a> {
    pub(crate) fn of(inventory: &'a Inventory) -> Self {
        let such = |is: fn(&Node) -> bool| {
            inventory
                .nodes
                .iter()
                .filter(move |it| is(it))
                .map(|it| it.name.as_str())
        };
        let unlisted = inventory.stray_proxies.iter().filter_map(|it| it.node.as_deref());
        let has_all_nodes = !inventory.may_have_unread(Resource::Nodes);
        let unread = |why| inventory.unread.iter().filter(move |pod| pod.why == why);
        Self {
            inventory,
            leaving: such(Node::is_leaving).collect(),
            not_ready: such(Node::is_not_ready).collect(),
            gone: unlisted.filter(|_| has_all_nodes).collect(),
            missing: inventory.details.static_pods.hosts_with_missing_pods(inventory),
            pending: unread(WhyUnread::NeverRan)
                .map(|pod| ((pod.component, pod.pod.as_str()), Unwell::of_unread(pod)))
                .collect(),
            ended: unread(WhyUnread::Ended)
                .filter_map(|pod| Some((pod.node.as_deref()?, Unwell::of_unread(pod))))
                .collect(),
        }
    }

    /// Whether a goal or a wait asks for the version of this kube-proxy. No DaemonSet updates a pod on a leaving node.
    pub(crate) fn needs_version_of(&self, proxy: &KubeProxy) -> bool {
        match proxy.node.as_deref() {
            Some(node) if self.leaving.contains(node) => {
                proxy.unit == ProxyUnit::Static && proxy.version.is_some()
            }
            Some(node) if self.gone.contains(node) => {
                !self.pending.contains_key(&(Component::KubeProxy, &proxy.pod))
            }
            _ => true,
        }
    }

    pub(crate) fn why_proxy_is_down(&self, proxy: &KubeProxy) -> Option<Down> {
        let node = proxy.node.as_deref();
        if node.is_some_and(|it| self.leaving.contains(it) || self.gone.contains(it)) {
            return None;
        }
        self.why_down(node, self.unwell_container(Component::KubeProxy, &proxy.pod))
    }

    /// Why a node has no running kube-proxy, if its only one has ended, as after an eviction.
    pub(crate) fn why_ended_proxy_is_down(&self, node: &Node) -> Option<Down> {
        let pod = self
            .ended
            .get(node.name.as_str())
            .filter(|_| !node.is_leaving())?;
        self.why_down(Some(&node.name), Some(pod))
    }

    pub(crate) fn why_instance_is_down(&self, instance: &Instance) -> Option<Down> {
        self.why_down(
            instance.node.as_deref(),
            self.unwell_container(instance.component, &instance.name),
        )
    }

    /// The members of etcd that do not run.
    pub(crate) fn down_etcd_members(&self) -> impl Iterator<Item = (&'a EtcdMember, Down)> {
        let members = self.inventory.details.static_pods.etcd.iter();
        members.filter_map(|it| Some((it, self.why_down(it.node.as_deref(), it.unwell.as_ref())?)))
    }

    /// Why etcd is down on this host: its member does not run, or is missing. `None` if neither is so.
    pub(crate) fn why_etcd_is_down_on(&self, node: &Node) -> Option<Down> {
        let own = self
            .down_etcd_members()
            .find(|(it, _)| it.node.as_ref() == Some(&node.name));
        own.map(|(_, down)| down).or_else(|| {
            let missing = self.pods_missing_on(node).filter(|it| it.etcd)?;
            Some(Down::Missing(node.name.clone(), missing.clone()))
        })
    }

    /// The hosts that lack a static pod.
    pub(crate) fn hosts_with_missing_pods(&self) -> impl Iterator<Item = (&'a Node, &Missing)> {
        self.missing.iter().map(|(host, own)| (*host, own))
    }

    pub(crate) fn pods_missing_on(&self, node: &Node) -> Option<&Missing> {
        self.hosts_with_missing_pods()
            .find_map(|(host, own)| (host.name == node.name).then_some(own))
    }

    /// Whether the Lease of a k0s controller is released or stale, and no selector in `exclude` names that controller.
    pub(crate) fn is_controller_down(&self, controller: &Controller, exclude: &[NodeSelector]) -> bool {
        self.inventory.hosted.is_none()
            && controller.is_live == Some(false)
            && !exclude.iter().any(|it| controller.is_named_by(it))
    }

    fn unwell_container<'s>(&'s self, component: Component, pod: &'s str) -> Option<&'s Unwell> {
        let shown = self.inventory.details.unwell_container(component, pod);
        shown.or_else(|| self.pending.get(&(component, pod)))
    }

    fn why_down(&self, node: Option<&str>, container: Option<&Unwell>) -> Option<Down> {
        match node {
            Some(node) if self.not_ready.contains(node) => Some(Down::Node(node.to_owned())),
            _ => container.cloned().map(Down::Container),
        }
    }
}
