//! A node, its kubelet and its kube-proxies, and whether they are upgraded together with a kube-apiserver.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use compact_str::CompactString;

use super::component::{Component, DaemonSetOutsideKubeSystem, Instance};
use super::labels::{CILIUM_REPLACES_PROXY, COMPUTE_TYPE};
use super::machine::Machine;
use super::observed::Owner;
use super::pool::PoolSource;
use super::version::{Minor, Version};
use crate::platforms::UpgradersOfNode;

/// A node and its components.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[expect(clippy::struct_excessive_bools, reason = "each is a separate fact")]
pub struct Node {
    pub name: String,
    pub pool: Option<String>,
    /// The kind of label from which `pool` was taken.
    pub pool_source: Option<PoolSource>,
    /// The roles from the node's `node-role.kubernetes.io/` labels, sorted.
    pub roles: Vec<String>,
    /// Whether the node's condition Ready is True; `None` without that condition.
    pub ready: Option<bool>,
    pub cordoned: bool,
    /// Why the node's kubelet does not belong to this cluster, if it is a virtual node.
    pub virtual_node: Option<VirtualNode>,
    /// Whether `--exclude` selects the node.
    pub excluded: bool,
    pub os: Option<String>,
    pub zone: Option<String>,
    /// Whether the node runs on AWS Fargate, where the pods are recreated instead of upgrading the node.
    pub fargate: bool,
    /// Other names by which `--rollout` may name the node: the hostname label and the address of type Hostname.
    pub aliases: Vec<String>,
    /// The labels that were kept: those that this program reads, and those that selectors on the command line name.
    pub labels: Vec<(String, String)>,
    pub kubelet: Kubelet,
    /// The node's kube-proxies, sorted by pod name. Pods whose version does not count, such as ended ones, are left out.
    pub proxies: Vec<KubeProxy>,
    pub runtime: Option<String>,
    /// How the kubelet is tied to the node's kube-apiserver; `None` unless the two are upgraded together.
    pub binding: Option<ApiserverBinding>,
    pub machine: Machine,
    /// Whether the node hosts the control plane or etcd, is a worker, or is being removed or stopped. This field and
    /// those below depend on the whole cluster: see [`Inventory::settled`](super::Inventory::settled).
    pub standing: NodeStanding,
    /// Whether the node must run a kube-apiserver: it has a control plane role, or such a pod.
    pub has_apiserver: bool,
    pub upgraders: UpgradersOfNode,
}

/// Whether a node hosts the control plane or is a worker, and whether it is going away. This decides whether it must be
/// Ready.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum NodeStanding {
    /// A host of the control plane or of etcd. It must be Ready, even if it is excluded or being removed.
    Server,
    #[default]
    Worker,
    /// A worker that is being removed. It need not be Ready, and its kube-proxy need not run.
    Removed,
    /// A worker that was stopped on purpose. It need not be Ready, and its kube-proxy need not run.
    Stopped,
}

impl Node {
    pub(crate) fn is_control_plane_or_etcd_host(&self) -> bool {
        self.standing == NodeStanding::Server
    }

    /// Whether the Node is being deleted, or the autoscaler is removing it. This can be a host of the control plane too.
    pub(crate) const fn is_being_deleted(&self) -> bool {
        self.machine.is_being_removed
    }

    pub(crate) const fn is_being_removed_or_stopped(&self) -> bool {
        matches!(self.standing, NodeStanding::Removed | NodeStanding::Stopped)
    }

    /// Whether the node is expected to have a kube-proxy pod if other nodes have one. Nodes of Fargate and of EKS Auto Mode
    /// never run kube-proxy as a pod, and Windows nodes often run it as a service.
    pub(crate) fn may_have_kube_proxy_pod(&self) -> bool {
        !self.fargate
            && self.label(COMPUTE_TYPE) != Some("auto")
            && self.os.as_deref().is_none_or(|os| os == "linux")
    }

    /// Whether a kube-proxy pod should run on the node now, if the cluster uses such pods. None is expected on a node
    /// that is not Ready, is not expected to run, or has the label of a migration to Cilium.
    pub(crate) fn should_run_kube_proxy_pod(&self) -> bool {
        self.may_have_kube_proxy_pod()
            && self.ready == Some(true)
            && self.is_expected_to_run()
            && self.label(CILIUM_REPLACES_PROXY).is_none()
    }

    /// Whether the node should be Ready: it is not virtual, not excluded, not being removed and not stopped on purpose.
    pub(crate) fn is_expected_to_run(&self) -> bool {
        self.is_judged() && !self.is_being_removed_or_stopped()
    }

    /// Whether this is a worker whose kubelet is newer than `oldest_apiserver`, so that pods may not start there. Always
    /// false for a control plane or etcd node: it is ahead in each ordinary upgrade, and kubeadm's test pod may need it.
    pub(crate) fn is_worker_newer_than(&self, oldest_apiserver: Minor) -> bool {
        self.kubelet_minor() > Some(oldest_apiserver) && !self.is_control_plane_or_etcd_host()
    }

    /// Whether the node has a control plane role label. A label can be lost, so once the inventory is built, use the
    /// field `has_apiserver` instead.
    pub fn is_control_plane(&self) -> bool {
        let mut roles = self.roles.iter();
        roles.any(|role| matches!(role.as_str(), "control-plane" | "master" | "controlplane"))
    }

    /// Whether the node has the role of the members of etcd on RKE2 and k3s.
    pub(crate) fn has_etcd_role(&self) -> bool {
        self.roles.iter().any(|role| role == "etcd")
    }

    pub(crate) fn is_windows(&self) -> bool {
        self.os.as_deref() == Some("windows")
    }

    /// The value of a label that is always kept when Nodes are decoded. For a key from a flag or from another node,
    /// search `labels`.
    pub(crate) fn label(&self, key: &'static str) -> Option<&str> {
        debug_assert!(
            super::labels::WantedMetadataKeys::default().label(key),
            "{key} is not kept"
        );
        let found = self.labels.iter().find(|(own, _)| own == key);
        found.map(|(_, value)| value.as_str())
    }

    pub(crate) fn kubelet_minor(&self) -> Option<Minor> {
        self.kubelet.version.as_ref().map(Version::minor)
    }

    /// The minor of the node's container runtime, if that is CRI-O.
    pub(crate) fn cri_o_minor(&self) -> Option<Minor> {
        let version = self.runtime.as_deref()?.strip_prefix("cri-o://")?;
        Some(version.parse::<Version>().ok()?.minor())
    }

    /// Whether the node's condition Ready is False or Unknown. A node without that condition does not count as NotReady.
    pub(crate) fn is_not_ready(&self) -> bool {
        self.ready == Some(false)
    }

    pub fn is_judged(&self) -> bool {
        self.virtual_node.is_none() && !self.excluded
    }

    /// Whether the node's kubelet and static kube-proxies are upgraded together with its kube-apiserver in a control
    /// plane upgrade. That is so while all of them run the (effective) minor of that kube-apiserver.
    pub fn is_bound(&self) -> bool {
        let Some(ApiserverBinding {
            apiserver: Some(own), ..
        }) = self.binding
        else {
            return false;
        };
        let is_own = |version: &Option<Version>| version.as_ref().is_some_and(|it| it.minor() == own);
        let mut statics = (self.proxies.iter()).filter(|proxy| proxy.unit == ProxyUpgradeUnit::Static);
        is_own(&self.kubelet.version) && statics.all(|proxy| is_own(&proxy.version))
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Kubelet {
    /// The version that the node reports, unchanged.
    pub raw: Option<String>,
    /// The kubelet's version; `None` if the node reports none that can be parsed.
    pub version: Option<Version>,
}

/// Why a node's kubelet does not belong to this cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum VirtualNode {
    VirtualKubelet,
    Kwok,
    Liqo,
    /// A fake node of vcluster.
    Vcluster,
    /// A super node of Tencent TKE.
    Eklet,
}

/// A kube-proxy pod whose version counts for the skew check, unlike that of an ended or replaced one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KubeProxy {
    pub pod: String,
    pub node: Option<String>,
    pub version: Option<Version>,
    /// If the pod's version could not be read, whether that makes the verdict unknown; `None` if it was read.
    pub unread: Option<UnreadVersionEffect>,
    /// The version that the pod will run, if its container is only starting. It counts only when the cluster after an
    /// upgrade is judged: see [`Self::running_or_starting_version`].
    pub starting: Option<Version>,
    /// The image in the pod's spec.
    pub image: Option<String>,
    /// How the kube-proxy is upgraded.
    pub unit: ProxyUpgradeUnit,
}

/// What it means for the verdict that a kube-proxy's version could not be read.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum UnreadVersionEffect {
    /// The missing version is reported, and the verdict does not change.
    Optional,
    /// The missing version makes the verdict unknown.
    Required,
}

/// How a kube-proxy is upgraded.
#[derive(Clone, Debug, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub enum ProxyUpgradeUnit {
    /// The kube-proxy is a static pod, and is upgraded together with its node.
    Static,
    /// The kube-proxy is upgraded at once with all pods of its workload, nearly always a DaemonSet.
    Workload(Owner),
    /// The kube-proxy is upgraded with all pods of a DaemonSet outside kube-system, which no platform is known to manage.
    Outside(DaemonSetOutsideKubeSystem),
    /// How the kube-proxy is upgraded is unknown, because the pod has no owner.
    Lone,
}

/// kube-proxy pods that are updated together.
#[derive(Clone, Debug, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub enum Workload {
    Owned(Owner),
    Outside(DaemonSetOutsideKubeSystem),
    /// kube-proxy pods whose owner is unknown because the dump's fields were trimmed. They are grouped by this common
    /// prefix of their names.
    Stem(CompactString),
}

impl fmt::Display for Workload {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Owned(Owner { kind, name }) => write!(f, "{kind} {name}"),
            Self::Outside(DaemonSetOutsideKubeSystem { namespace, name }) => {
                write!(f, "DaemonSet {namespace}/{name}")
            }
            Self::Stem(stem) => write!(f, "{stem} (owner unknown)"),
        }
    }
}

impl Workload {
    /// Whether this workload is one of these DaemonSets.
    pub(crate) fn is_daemon_set_named_in(&self, daemon_sets: &[&str]) -> bool {
        matches!(self, Self::Owned(Owner { kind, name }) if kind == "DaemonSet" && daemon_sets.contains(&name.as_str()))
    }
}

impl KubeProxy {
    /// The version that the kube-proxy runs, else the one that it is starting. Whatever looks at the cluster after an
    /// upgrade uses this: the skew rules, the table, the plan and the advice.
    pub(crate) fn running_or_starting_version(&self) -> Option<&Version> {
        self.version.as_ref().or(self.starting.as_ref())
    }

    /// The workload whose pods are updated together with this kube-proxy; `None` for a static pod.
    pub fn workload(&self) -> Option<Workload> {
        match &self.unit {
            ProxyUpgradeUnit::Static => None,
            ProxyUpgradeUnit::Workload(owner) => Some(Workload::Owned(owner.clone())),
            ProxyUpgradeUnit::Outside(own) => Some(Workload::Outside(own.clone())),
            ProxyUpgradeUnit::Lone => {
                let (pod, node) = (self.pod.as_str(), self.node.as_deref());
                let before_node = node.and_then(|node| pod.strip_suffix(node)?.strip_suffix('-'));
                let stem = before_node.or_else(|| Some(pod.rsplit_once('-')?.0));
                Some(Workload::Stem(stem.unwrap_or(pod).into()))
            }
        }
    }
}

/// The tie between a control plane node's kubelet and its kube-apiserver, which are upgraded together. It holds only
/// while both run the same minor ([`Node::is_bound`](super::Node::is_bound)): a node that lags behind is first upgraded
/// like any other.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct ApiserverBinding {
    pub kind: BindingKind,
    /// The minor of the node's own kube-apiserver (the emulated one, if any), from its pod, else from `/version`.
    pub apiserver: Option<Minor>,
}

/// Why the kubelet and the kube-apiserver of a node are upgraded together.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum BindingKind {
    /// A single binary contains the kubelet and the kube-apiserver: k3s, RKE2, `MicroK8s`, `MicroShift`, k0s.
    OneBinary,
    /// The upgrade replaces the machine (kOps) or its operating system (OpenShift), and so both components.
    KopsMachine,
    /// Cluster API replaces the machine, and so both kubelet and kube-apiserver. Below 1.33 the new kubelet may connect
    /// to an older kube-apiserver.
    ClusterApiMachine,
    /// Kubespray drains the node, and upgrades the kubelet and the kube-apiserver in place.
    KubesprayPlay,
}

/// For each node whose kubelet is upgraded with its kube-apiserver, sets [`ApiserverBinding::apiserver`] to that
/// kube-apiserver's minor. If no instance names the node, the minor is chosen from `version_endpoint_minors`.
pub(super) fn record_own_apiserver_minor_on_nodes(
    nodes: &mut [Node],
    instances: &[Instance],
    version_endpoint_minors: BTreeSet<Minor>,
) {
    let mut on_node: BTreeMap<&str, Minor> = BTreeMap::new();
    let mut anywhere = BTreeSet::new();
    for instance in instances {
        let Some(minor) = instance.effective() else {
            continue;
        };
        if instance.component != Component::KubeApiserver {
            continue;
        }
        anywhere.insert(minor);
        if let Some(node) = instance.node.as_deref() {
            let oldest = on_node.entry(node).or_insert(minor);
            *oldest = minor.min(*oldest);
        }
    }
    let elsewhere = if version_endpoint_minors.is_empty() {
        anywhere
    } else {
        version_endpoint_minors
    };
    for node in nodes {
        let kubelet = node.kubelet.version.as_ref().map(Version::minor);
        if let Some(binding) = &mut node.binding {
            // Several answers come from several servers. The one with the kubelet's minor belongs to this node.
            let fitting = kubelet.filter(|kubelet| elsewhere.contains(kubelet));
            let own = on_node.get(node.name.as_str()).copied();
            binding.apiserver = own.or(fitting).or_else(|| elsewhere.first().copied());
        }
    }
}
