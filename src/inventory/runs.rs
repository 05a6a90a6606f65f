//! Whether a node or a component must run, and whether it does. `wait`, the risks (and so `--verify`), the goal and the
//! runbook all ask here. What the input does not show counts as running.

use foldhash::{HashMap, HashSet};

use super::component::Component;
use super::extras::Controller;
use super::gap::WhyUnread;
use super::health::Unwell;
use super::platform::Platform;
use super::read_gap::Resource;
use super::selector::NodeSelector;
use super::static_pods::{EtcdMember, Missing};
use super::{Instance, Inventory, KubeProxy, Node, ProxyUnit};
use crate::platforms::Spec;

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

pub(crate) struct Runs<'a> {
    inventory: &'a Inventory,
    servers: HashSet<&'a str>,
    leaving: HashSet<&'a str>,
    /// The containers that never ran, by component and pod. Their status may not say so yet.
    pending: HashMap<(Component, &'a str), Unwell>,
    /// The ended kube-proxy of each node that has no other.
    ended: HashMap<&'a str, Unwell>,
    missing: Vec<(&'a Node, Missing)>,
}

impl<'a> Runs<'a> {
    pub(crate) fn of(inventory: &'a Inventory) -> Self {
        let servers = servers(inventory);
        // AKS keeps the Nodes that it has deallocated. Elsewhere, a machine that is switched off is a fault.
        let mut detected = inventory.distribution.iter().chain(&inventory.platform);
        let deallocates = detected.any(|it| it.platform == Platform::Aks);
        let leaving = inventory.nodes.iter().filter(|node| {
            let own = inventory.details.node(&node.name);
            own.is_some_and(|it| it.is_being_removed || deallocates && it.is_shut_down)
                && !servers.contains(node.name.as_str())
        });
        let unread = |why| inventory.unread.iter().filter(move |pod| pod.why == why);
        Self {
            inventory,
            leaving: leaving.map(|node| node.name.as_str()).collect(),
            servers,
            missing: inventory.details.static_pods.missing(inventory),
            pending: unread(WhyUnread::NeverRan)
                .map(|pod| ((pod.component, pod.pod.as_str()), Unwell::of_unread(pod)))
                .collect(),
            ended: unread(WhyUnread::Ended)
                .filter_map(|pod| Some((pod.node.as_deref()?, Unwell::of_unread(pod))))
                .collect(),
        }
    }

    /// Whether it is a host of the control plane or of etcd. It must run, also if it is excluded or being removed.
    pub(crate) fn is_server(&self, node: &Node) -> bool {
        self.servers.contains(node.name.as_str())
    }

    /// Whether it is a worker that is being removed, or was stopped on purpose. Neither it nor its kube-proxy must run.
    pub(crate) fn is_leaving(&self, node: &Node) -> bool {
        self.leaving.contains(node.name.as_str())
    }

    /// Whether it is judged, and not leaving.
    pub(crate) fn must_run(&self, node: &Node) -> bool {
        node.is_judged() && !self.is_leaving(node)
    }

    /// Whether a goal or a wait asks for the version of this kube-proxy. No DaemonSet updates a pod on a leaving node.
    pub(crate) fn awaits(&self, proxy: &KubeProxy) -> bool {
        match proxy.node.as_deref() {
            Some(node) if self.leaving.contains(node) => {
                proxy.unit == ProxyUnit::Static && proxy.version.is_some()
            }
            Some(node) if self.has_left(node) => {
                !self.pending.contains_key(&(Component::KubeProxy, &proxy.pod))
            }
            _ => true,
        }
    }

    /// The pods of a Node are removed a while after it.
    fn has_left(&self, node: &str) -> bool {
        self.inventory.node(node).is_none() && !self.inventory.leaves_out(Resource::Nodes)
    }

    pub(crate) fn node(&self, node: &Node) -> Option<Down> {
        (node.is_not_ready() && !self.is_leaving(node)).then(|| Down::Node(node.name.clone()))
    }

    pub(crate) fn kube_proxy(&self, proxy: &KubeProxy) -> Option<Down> {
        let node = proxy.node.as_deref();
        if node.is_some_and(|it| self.leaving.contains(it) || self.has_left(it)) {
            return None;
        }
        self.on(node, self.container(Component::KubeProxy, &proxy.pod))
    }

    /// For a node whose only kube-proxy has ended, as after an eviction.
    pub(crate) fn ended_kube_proxy(&self, node: &Node) -> Option<Down> {
        let pod = self
            .ended
            .get(node.name.as_str())
            .filter(|_| !self.is_leaving(node))?;
        self.on(Some(&node.name), Some(pod))
    }

    pub(crate) fn instance(&self, instance: &Instance) -> Option<Down> {
        self.on(
            instance.node.as_deref(),
            self.container(instance.component, &instance.name),
        )
    }

    /// The members of etcd that do not run.
    pub(crate) fn etcd(&self) -> impl Iterator<Item = (&'a EtcdMember, Down)> {
        let members = self.inventory.details.static_pods.etcd.iter();
        members.filter_map(|it| Some((it, self.on(it.node.as_deref(), it.unwell.as_ref())?)))
    }

    /// For a host whose member of etcd does not run, or is missing.
    pub(crate) fn etcd_on(&self, node: &Node) -> Option<Down> {
        let own = self.etcd().find(|(it, _)| it.node.as_ref() == Some(&node.name));
        own.map(|(_, down)| down).or_else(|| {
            let missing = self.missing_on(node).filter(|it| it.etcd)?;
            Some(Down::Missing(node.name.clone(), missing.clone()))
        })
    }

    /// The hosts that lack a static pod.
    pub(crate) fn missing(&self) -> impl Iterator<Item = (&'a Node, &Missing)> {
        self.missing.iter().map(|(host, own)| (*host, own))
    }

    pub(crate) fn missing_on(&self, node: &Node) -> Option<&Missing> {
        self.missing()
            .find_map(|(host, own)| (host.name == node.name).then_some(own))
    }

    /// Whether the Lease of a k0s controller is released or stale, and no selector sets it aside.
    pub(crate) fn is_controller_down(&self, controller: &Controller, exclude: &[NodeSelector]) -> bool {
        self.inventory.hosted.is_none()
            && controller.is_live == Some(false)
            && !exclude.iter().any(|it| controller.is_named_by(it))
    }

    fn container<'s>(&'s self, component: Component, pod: &'s str) -> Option<&'s Unwell> {
        let shown = self.inventory.details.unwell(component, pod);
        shown.or_else(|| self.pending.get(&(component, pod)))
    }

    fn on(&self, node: Option<&str>, container: Option<&Unwell>) -> Option<Down> {
        match node.and_then(|name| self.inventory.node(name)) {
            Some(node) if node.is_not_ready() => Some(Down::Node(node.name.clone())),
            _ => container.cloned().map(Down::Container),
        }
    }
}

/// The nodes with the role of a server, a kube-apiserver or a member of etcd.
fn servers(inventory: &Inventory) -> HashSet<&str> {
    let apiservers = inventory
        .instances
        .iter()
        .filter(|it| it.component == Component::KubeApiserver);
    let hosts =
        (apiservers.map(|it| &it.node)).chain(inventory.details.static_pods.etcd.iter().map(|it| &it.node));
    let platform = Spec::of(inventory);
    let by_role = inventory
        .nodes
        .iter()
        .filter(|node| platform.has_server_role(node));
    (hosts.flatten().filter_map(|name| inventory.node(name)))
        .chain(by_role)
        .filter(|node| node.virtual_node.is_none())
        .map(|node| node.name.as_str())
        .collect()
}
