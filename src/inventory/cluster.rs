//! Everything that was read of one cluster.

use std::sync::Arc;

use foldhash::HashSet;

use super::component::{Component, Instance};
use super::details::PodAndOperatorDetails;
use super::extras::Extras;
use super::gap::{Gap, GapReason, UnreadPod};
use super::node::{KubeProxy, Node, NodeStanding, VirtualNode};
use super::observed::{Connections, Origin};
use super::platform::{Detected, Platform};
use super::read_gap::Resource;
use super::version::{Minor, Version};
use crate::platforms::{CloudManagerChoice, DetectedProduct, PlatformSpec, UpgradersOfNode};

/// One cluster as the skew policy sees it: its components and nodes with their versions, and what could not be read.
#[derive(Clone, Debug, Default)]
pub struct Inventory {
    pub origin: Origin,
    /// The namespace of `-n`, if the run checks a control plane that runs as pods in that namespace of another cluster.
    pub hosted: Option<String>,
    /// The server's version as text: from `/version`, a dump's `kubectl version`, or `--server-version`.
    pub server_version: Option<String>,
    /// kube-apiservers, controller-managers, schedulers and cloud-controller-managers, sorted by component, name and
    /// node. Those with an unknown version are included.
    pub instances: Vec<Instance>,
    /// Every node, sorted by name.
    pub nodes: Vec<Node>,
    /// kube-proxies without a node, or on a node that the list of Nodes lacks. They are compared with the
    /// kube-apiservers, but not with a kubelet.
    pub stray_proxies: Vec<KubeProxy>,
    /// The parts of the cluster that were not assessed, each with its reason.
    pub gaps: Vec<Gap>,
    /// The failed reads of DaemonSets and their pods that hide nothing from a report. `kubectl skew wait` may still need
    /// them.
    pub harmless_gaps: Vec<Gap>,
    /// Component pods whose version does not count, such as ended ones, each with the reason, so that no object is lost.
    pub set_aside: Vec<SetAsidePod>,
    /// Component pods whose version could not be read, sorted. The entries of `gaps` that name them are computed from
    /// this list.
    pub unread: Vec<UnreadPod>,
    /// Whether a dump contains OpenShift's control plane but not its ClusterOperators, so the versions of
    /// controller-manager and scheduler are unknown.
    pub lacks_operators: bool,
    /// How many apiservers have a live Lease; `None` if there are no such Leases or they were not read.
    pub running: Option<usize>,
    /// How many extra connections asked for `/version` to reach other kube-apiservers, and how many got an answer.
    pub connections: Option<Connections>,
    /// The highest minCompatibility minor that an apiserver reported.
    pub min_compatibility: Option<Minor>,
    /// The minors of the apiserver binaries that reported a minCompatibility.
    pub compatibility_reported_by: Vec<Minor>,
    /// The version of the local kubectl, if known.
    pub kubectl: Option<Version>,
    /// The detected distribution, whose own skew limits apply if it has any. A tool that only upgrades clusters, such as
    /// kubeadm, is not a distribution.
    pub distribution: Option<Detected>,
    /// The platform that upgrades the control plane.
    pub platform: Option<Detected>,
    pub product: DetectedProduct,
    pub cloud_manager: CloudManagerChoice,
    pub details: Arc<PodAndOperatorDetails>,
    pub extras: Arc<Extras>,
}

impl Inventory {
    /// Fills in the facts that depend on the whole cluster, such as which nodes host the control plane and what upgrades
    /// each node. Reading ends with this, and `--assume` does not change them.
    #[must_use]
    pub fn settled(mut self) -> Self {
        self.cloud_manager = CloudManagerChoice::detect(&self);
        let (platform, local) = (
            PlatformSpec::that_upgrades_control_plane(&self),
            PlatformSpec::of_local_cluster(&self),
        );
        // AKS keeps the Nodes that it has deallocated. Elsewhere, a machine that is switched off is a fault.
        let mut detected = self.distribution.iter().chain(&self.platform);
        let deallocates = detected.any(|it| it.platform == Platform::Aks);
        let apiservers = (self.instances.iter()).filter(|it| it.component == Component::KubeApiserver);
        let with_pod = apiservers.clone().filter(|it| it.is_pod());
        let with_pod: HashSet<&String> = with_pod.flat_map(|it| &it.node).collect();
        let members = self.details.static_pods.etcd.iter().map(|it| &it.node);
        let hosts: HashSet<&String> = apiservers.map(|it| &it.node).chain(members).flatten().collect();
        for node in &mut self.nodes {
            let is_real = node.virtual_node.is_none();
            let roles_count = is_real && !platform.workers_have_master_role;
            node.has_apiserver =
                roles_count && node.is_control_plane() || is_real && with_pod.contains(&node.name);
            let is_server = node.has_apiserver
                || roles_count && (node.has_etcd_role() || node.binding.is_some())
                || is_real && hosts.contains(&node.name);
            node.standing = if is_server {
                NodeStanding::Server
            } else if node.machine.is_being_removed {
                NodeStanding::Removed
            } else if deallocates && node.machine.is_shut_down {
                NodeStanding::Stopped
            } else {
                NodeStanding::Worker
            };
            node.upgraders = UpgradersOfNode::of(node, platform, local);
        }
        self
    }

    /// Whether any component's version was read.
    pub(crate) fn has_any_version(&self) -> bool {
        let proxies = self.nodes.iter().flat_map(|node| &node.proxies);
        self.instances.iter().any(|instance| instance.version.is_some())
            || self.nodes.iter().any(|node| node.kubelet.version.is_some())
            || proxies
                .chain(&self.stray_proxies)
                .any(|proxy| proxy.version.is_some())
    }

    /// Forgets the version that a kube-proxy is about to run ([`KubeProxy::starting`]) wherever the callback returns
    /// true. Its arguments are whether the node is being removed or stopped, and the minor of that version.
    pub(crate) fn clear_starting_proxy_versions(
        &mut self,
        should_clear_for_leaving_and_minor: impl Fn(bool, Minor) -> bool,
    ) {
        for node in &mut self.nodes {
            let is_leaving = node.is_being_removed_or_stopped();
            for proxy in &mut node.proxies {
                proxy
                    .starting
                    .take_if(|it| should_clear_for_leaving_and_minor(is_leaving, it.minor()));
            }
        }
    }

    pub(crate) fn node(&self, name: &str) -> Option<&Node> {
        let found = self.nodes.binary_search_by(|node| node.name.as_str().cmp(name));
        self.nodes.get(found.ok()?)
    }

    /// Whether a kube-apiserver runs as a pod of the cluster, which is never so if a provider runs the control plane.
    pub(crate) fn has_apiserver_on_node(&self) -> bool {
        let mut instances = self.instances.iter();
        instances.any(|it| it.component == Component::KubeApiserver && it.node.is_some())
    }

    /// Why no node is checked, if that is a gap. It is none in a vcluster with only fake Nodes, to which no kubelet talks.
    pub(crate) fn gap_if_no_node_is_judged(&self) -> Option<GapReason> {
        let is_fake = !self.nodes.is_empty()
            && (self.nodes.iter()).all(|it| it.virtual_node == Some(VirtualNode::Vcluster));
        (!is_fake && !self.nodes.iter().any(Node::is_judged)).then(|| GapReason::NoNodeToJudge {
            excluded: self.nodes.iter().any(|node| node.excluded),
        })
    }

    /// Whether a provider runs the control plane.
    pub(crate) fn has_managed_control_plane(&self) -> bool {
        let platform = PlatformSpec::that_upgrades_control_plane(self);
        platform.is_managed
            || platform.may_be_managed && !self.nodes.iter().any(Node::is_control_plane_or_etcd_host)
    }

    /// Whether some objects of that resource may not have been read. If so, a missing object proves nothing.
    pub(crate) fn may_lack_objects_of(&self, resource: Resource) -> bool {
        self.gaps
            .iter()
            .any(|gap| gap.reason.may_lack_objects_of(resource))
    }
}

/// A component pod whose version does not count for the skew check, with the reason.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct SetAsidePod {
    pub component: Component,
    pub pod: String,
    /// The node in the pod's spec. Even a failed kube-proxy shows that its node should have one.
    pub node: Option<String>,
    pub why: WhySetAside,
}

/// Why the version of a component pod does not count for the skew check.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum WhySetAside {
    /// The pod is on a virtual node.
    OnVirtualNode,
    /// The pod's phase is Failed or Succeeded.
    Ended,
    /// The pod is Pending without a node.
    Unscheduled,
    /// The ClusterOperator of the pod's component reports the version, which is used instead of the pod's.
    OperatorReports,
    /// The pod is being deleted, and its replacement already runs on the node.
    Replaced,
    /// The pod is a kube-proxy outside kube-system, and its node has one in kube-system.
    SecondProxy,
}
