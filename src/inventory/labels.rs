//! The labels, annotations and taints that decoders keep; all others are skipped. The tables of [`pool`] and
//! [`platform`] and this file list every key that the inventory reads.

use std::collections::BTreeSet;
use std::sync::LazyLock;

use foldhash::HashSet;

use super::{platform, pool};
pub(crate) use pool::{ROLE_PREFIX, ROLE_VALUE};

/// The label with a node's host name, by which `--rollout` may name the node.
pub(crate) const HOSTNAME: &str = "kubernetes.io/hostname";
/// The label of the zone, and its former name.
pub(crate) const ZONES: [&str; 2] = [
    "topology.kubernetes.io/zone",
    "failure-domain.beta.kubernetes.io/zone",
];
/// The label of the operating system, and its former name.
pub(crate) const OS: [&str; 2] = ["kubernetes.io/os", "beta.kubernetes.io/os"];
/// The label on every node of an OpenShift cluster.
pub(crate) const OPENSHIFT: &str = "node.openshift.io/os_id";
/// The label that is `fargate` on the nodes of AWS Fargate.
pub(crate) const COMPUTE_TYPE: &str = "eks.amazonaws.com/compute-type";
/// The label that is `virtual-kubelet` on a node of virtual-kubelet.
pub(crate) const TYPE: &str = "type";
/// The label on nodes that Liqo created.
pub(crate) const LIQO: &str = "liqo.io/type";
/// The label on fake nodes of vcluster.
pub(crate) const VCLUSTER: &str = "vcluster.loft.sh/fake-node";
/// The annotation on nodes that kwok simulates.
pub(crate) const KWOK: &str = "kwok.x-k8s.io/node";
/// The taint of a node of virtual-kubelet.
pub(crate) const VIRTUAL_KUBELET_TAINT: &str = "virtual-kubelet.io/provider";
/// The taint of a node that the cluster autoscaler is removing.
pub(crate) const SCALE_DOWN_TAINT: &str = "ToBeDeletedByClusterAutoscaler";
/// The taint of a node whose machine is switched off.
pub(crate) const SHUTDOWN_TAINT: &str = "node.cloudprovider.kubernetes.io/shutdown";
/// The label with the release of a node of DOKS, including the build that its kubelet does not show.
pub(crate) const DOKS_VERSION: &str = "doks.digitalocean.com/version";
/// The label with the name of the cluster, on nodes that eksctl created.
pub(crate) const CLUSTER_NAME: &str = "alpha.eksctl.io/cluster-name";
/// The label that is `control-plane` on the control-plane nodes of Canonical Kubernetes.
pub(crate) const CANONICAL_ROLE: &str = "k8sd.io/role";
/// The label on the control-plane nodes of `MicroK8s`.
pub(crate) const MICROK8S_CONTROL_PLANE: &str = "node.kubernetes.io/microk8s-controlplane";
/// The label that is `control-plane` on a controller of k0s that runs a kubelet too.
pub(crate) const K0S_ROLE: &str = "node.k0sproject.io/role";
/// The label with the OS SKU that was chosen for a node pool of AKS.
pub(crate) const AKS_OS_SKU: &str = "kubernetes.azure.com/os-sku-requested";
/// The label that takes kube-proxy off a node while a cluster migrates to Cilium's replacement for it.
pub(crate) const CILIUM_REPLACES_PROXY: &str = "io.cilium.migration/kube-proxy-replacement";
/// The label with the cgroup version, `v1` or `v2`, on the nodes of ACK.
pub(crate) const ACK_CGROUP: &str = "node.alibabacloud.com/cgroup-version";
/// The annotation with the kind of object that owns a machine of Cluster API.
pub(crate) const OWNER_KIND: &str = "cluster.x-k8s.io/owner-kind";
/// The annotation that a kubelet sets on the mirror of a static pod.
pub(crate) const MIRROR: &str = "kubernetes.io/config.mirror";
/// The annotation that a kubelet sets on every pod, with its source: `file` or `http` for static pods, else `api`.
pub(crate) const CONFIG_SOURCE: &str = "kubernetes.io/config.source";

/// Labels of Nodes that are read, besides those of pools and platforms.
const NODE_LABELS: [&str; 19] = [
    CILIUM_REPLACES_PROXY,
    DOKS_VERSION,
    AKS_OS_SKU,
    ACK_CGROUP,
    CLUSTER_NAME,
    ROLE_VALUE,
    HOSTNAME,
    ZONES[0],
    ZONES[1],
    OS[0],
    OS[1],
    OPENSHIFT,
    COMPUTE_TYPE,
    TYPE,
    LIQO,
    VCLUSTER,
    MICROK8S_CONTROL_PLANE,
    CANONICAL_ROLE,
    K0S_ROLE,
];

/// Labels of Pods that show a component, and of Leases that show an apiserver.
const POD_LABELS: [&str; 8] = [
    "component",
    "k8s-app",
    "role",
    "app",
    "tier",
    "app.kubernetes.io/name",
    "app.kubernetes.io/component",
    "apiserver.kubernetes.io/identity",
];

/// All label keys that this program reads.
static LABELS: LazyLock<HashSet<&str>> = LazyLock::new(|| {
    (NODE_LABELS.into_iter())
        .chain(POD_LABELS)
        .chain(crate::platforms::local::MINIKUBE_LABELS)
        .chain(pool::pool_label_keys())
        .chain(platform::platform_node_label_keys())
        .collect()
});

/// All annotation keys that this program reads.
static ANNOTATIONS: LazyLock<HashSet<&str>> = LazyLock::new(|| {
    ([KWOK, OWNER_KIND, MIRROR, CONFIG_SOURCE].into_iter())
        .chain(pool::pool_annotation_keys())
        .chain(platform::platform_node_annotation_keys())
        .chain(platform::platform_pod_annotation_keys())
        .collect()
});

/// The keys of the labels and annotations to keep when objects are decoded: those that this program reads, and those that
/// flags name.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct WantedMetadataKeys {
    extra: BTreeSet<String>,
}

impl WantedMetadataKeys {
    pub fn new(extra: impl IntoIterator<Item = String>) -> Self {
        Self {
            extra: extra.into_iter().collect(),
        }
    }

    pub fn label(&self, key: &str) -> bool {
        key.starts_with(ROLE_PREFIX) || LABELS.contains(key) || self.extra.contains(key)
    }

    /// Whether to keep this label: its key is wanted, or it marks MicroShift. Any other value of that key is the type of a
    /// machine, which is not needed.
    pub(crate) fn label_with_value(&self, key: &str, value: &[u8]) -> bool {
        let (mark, microshift) = crate::platforms::openshift::MICROSHIFT;
        self.label(key) || key == mark && value == microshift.as_bytes()
    }

    pub fn annotation(&self, key: &str) -> bool {
        ANNOTATIONS.contains(key)
    }
}

/// Whether a taint with that key is one with which control plane and etcd nodes usually keep workloads away.
pub(crate) fn is_control_plane_taint(key: &str) -> bool {
    key == "CriticalAddonsOnly"
        || matches!(
            key.strip_prefix(ROLE_PREFIX),
            Some("control-plane" | "master" | "etcd")
        )
}

pub(crate) fn is_taint_with_known_meaning(key: &str) -> bool {
    is_virtual_node_taint(key)
        || is_control_plane_taint(key)
        || [SCALE_DOWN_TAINT, SHUTDOWN_TAINT].contains(&key)
}

/// Whether a taint with that key shows a virtual node.
pub(crate) fn is_virtual_node_taint(key: &str) -> bool {
    key == VIRTUAL_KUBELET_TAINT
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn keys_that_tell_something_are_kept_and_the_rest_is_not() {
        let wanted = WantedMetadataKeys::new(["team".to_owned()]);
        for key in [
            "component",
            "k8s-app",
            "role",
            "app",
            "node-role.kubernetes.io/control-plane",
            "node-role.kubernetes.io/spot-worker",
            "kubernetes.io/hostname",
            "topology.kubernetes.io/zone",
            "node.openshift.io/os_id",
            "eks.amazonaws.com/compute-type",
            "eks.amazonaws.com/nodegroup",
            "karpenter.sh/nodepool",
            "type",
            "liqo.io/type",
            "vcluster.loft.sh/fake-node",
            "team",
        ] {
            assert!(wanted.label(key), "{key}");
        }
        for key in ["pod-template-hash", "beta.kubernetes.io/arch", "", "Component"] {
            assert!(!wanted.label(key), "{key}");
        }
    }

    #[test]
    fn annotations_and_taints_are_kept_by_their_own_lists() {
        let wanted = WantedMetadataKeys::new(["team".to_owned()]);
        assert!(wanted.annotation("kwok.x-k8s.io/node"));
        assert!(wanted.annotation("kubernetes.io/config.mirror"));
        assert!(!wanted.annotation("team"), "flags name labels");
        assert!(!wanted.annotation("kubectl.kubernetes.io/last-applied-configuration"));
        assert!(is_virtual_node_taint("virtual-kubelet.io/provider"));
        assert!(!is_virtual_node_taint("node.kubernetes.io/not-ready"));
    }
}
