//! Clusters on a laptop. They run kubeadm or k3s inside, and have its verdict, plan and risks. Only the advice and the way
//! back are their own, which is why they are not in [`ALL`](super::ALL).

use super::spec::{
    Backup, KubeProxyUpdate, NO_HABITS, Offered, OperatorInput, PlatformSpec, SELF_MANAGED, UpgradeBehaviour,
    WayBack,
};
use super::template::{TaskScope, TaskTemplate, instruction_template};
use super::upgrader::{AUTOMATIC, KeptByUpgrade, NodeUpgrader};
use super::{general, k3s, kubeadm};
use crate::inventory::Node;

/// The labels that show a node of minikube.
/// <https://github.com/kubernetes/minikube/blob/master/pkg/minikube/bootstrapper/kubeadm/kubeadm.go>
pub(crate) const MINIKUBE_LABELS: [&str; 2] = ["minikube.k8s.io/name", "minikube.k8s.io/version"];

/// The start of `spec.providerID` on a node of a `kind` cluster. Cluster API on Docker runs the same images with another
/// prefix. <https://github.com/kubernetes-sigs/kind/blob/main/pkg/cluster/internal/kubeadm/config.go>
pub(crate) const KIND_PROVIDER: &str = "kind://";

const DOCKER_IMAGE: &str = "Docker Desktop";
/// The `osImage` that the container image of k3s reports, also without k3d.
const K3S_IMAGE: &str = "K3s";
/// The `osImage` of Rancher Desktop on Windows. Elsewhere only the name of the node shows Rancher Desktop.
const RANCHER_IMAGE: &str = "Rancher Desktop";

/// The first words of an `osImage`, if they show a product for laptops.
pub(crate) fn laptop_image_marker(text: &str) -> Option<&'static str> {
    [DOCKER_IMAGE, K3S_IMAGE, RANCHER_IMAGE]
        .into_iter()
        .find(|marker| {
            text.strip_prefix(marker)
                .is_some_and(|rest| rest.is_empty() || rest.starts_with(' '))
        })
}

/// The product that has made a cluster with these nodes, and with the platform `inner_platform`.
pub(super) fn detect_laptop_product<'a>(
    inner_platform: &PlatformSpec,
    nodes: &(impl Iterator<Item = &'a Node> + Clone),
) -> Option<&'static PlatformSpec> {
    let any = |shows: fn(&Node) -> bool| nodes.clone().any(shows);
    // A real cluster can have one node with such an image or name, and must not get the advice to delete it.
    let all = |shows: fn(&Node) -> bool| any(shows) && nodes.clone().all(shows);
    let is_k3s = *inner_platform == k3s::SPEC;
    let may_be_kubeadm = [&kubeadm::SPEC, &general::UNKNOWN].contains(&inner_platform);
    if may_be_kubeadm && any(|node| MINIKUBE_LABELS.iter().any(|key| node.label(key).is_some())) {
        Some(&MINIKUBE)
    } else if may_be_kubeadm && any(|node| node.machine.is_of_kind) {
        Some(&KIND)
    } else if may_be_kubeadm && all(|node| node.machine.laptop_image == Some(DOCKER_IMAGE)) {
        Some(&DOCKER_DESKTOP)
    } else if is_k3s
        && all(|node| node.name.starts_with("k3d-") && node.machine.laptop_image == Some(K3S_IMAGE))
    {
        Some(&K3D)
    } else if is_k3s
        && all(|node| node.name == "lima-rancher-desktop" || node.machine.laptop_image == Some(RANCHER_IMAGE))
    {
        Some(&RANCHER_DESKTOP)
    } else {
        None
    }
}

const LOCAL: PlatformSpec = PlatformSpec {
    takes_suffix: false,
    habits: UpgradeBehaviour {
        sets_one_version: true,
        ..NO_HABITS
    },
    // Its maker describes no backup, and the pages for real clusters do not fit it.
    backup: Backup {
        source: "",
        is_on_server: false,
        ..super::general::BACKUP
    },
    ..SELF_MANAGED
};

pub(crate) static MINIKUBE: PlatformSpec = PlatformSpec {
    title: "minikube",
    control_plane: &START,
    kube_proxy: KubeProxyUpdate::ToControlPlane(&START),
    upgraders: &[&NodeUpgrader {
        name: "minikube",
        keeps: KeptByUpgrade::Node,
        upgrade: &START,
        ..AUTOMATIC
    }],
    asks: &[OperatorInput {
        word: "profile",
        variable: "PROFILE",
        meaning: "the name of this cluster's profile in minikube",
    }],
    way_back: Some(WayBack {
        name: "minikube",
        offered: Offered::No,
        terms: "it refuses to start a cluster with an older version",
        source: "https://github.com/kubernetes/minikube/blob/master/cmd/minikube/cmd/start.go",
        date: "2026-08-23",
    }),
    ..LOCAL
};

static START: TaskTemplate = instruction_template(
    "https://minikube.sigs.k8s.io/docs/handbook/controls/",
    "# Run `minikube start --kubernetes-version=v{version} --profile {profile}`. It upgrades the control plane and all nodes at once.
#! If the upgrade fails, minikube resets the cluster without asking. **Everything in the cluster is then lost.**
{wait}",
)
.with_scope(TaskScope::AllNodes);

pub(crate) static KIND: PlatformSpec = PlatformSpec {
    title: "kind",
    control_plane: &CREATE,
    kube_proxy: KubeProxyUpdate::ToControlPlane(&CREATE),
    upgraders: &[&NodeUpgrader {
        name: "kind",
        upgrade: &CREATE,
        ..AUTOMATIC
    }],
    way_back: Some(WayBack {
        name: "kind",
        offered: Offered::No,
        terms: "another version needs a new cluster",
        source: QUICK_START,
        date: "2026-08-21",
    }),
    ..LOCAL
};

const QUICK_START: &str = "https://kind.sigs.k8s.io/docs/user/quick-start/";

static CREATE: TaskTemplate = instruction_template(
    QUICK_START,
    "# kind has no upgrade. Delete the cluster, and recreate it under the same name, with the node image of {a-release} for all nodes. **Everything in the cluster is lost.**
#! The new cluster may have the target's version at once. Then only the waits are left.
{wait}",
)
.with_scope(TaskScope::AllNodes);

pub(crate) static DOCKER_DESKTOP: PlatformSpec = PlatformSpec {
    title: "Docker Desktop",
    control_plane: &RESET,
    kube_proxy: KubeProxyUpdate::ToControlPlane(&RESET),
    upgraders: &[&NodeUpgrader {
        name: "Docker Desktop",
        upgrade: &RESET,
        ..AUTOMATIC
    }],
    way_back: Some(WayBack {
        name: "Docker Desktop",
        offered: Offered::No,
        terms: "another version needs a new cluster",
        source: RESET.source,
        date: "2027-01-01",
    }),
    ..LOCAL
};

static RESET: TaskTemplate = instruction_template(
    "https://docs.docker.com/desktop/use-desktop/kubernetes/",
    "# Docker Desktop offers no choice of version for this type of cluster. Update Docker Desktop, and check which version of Kubernetes it ships.
# Only if that is {to} or newer, select Reset cluster in its Kubernetes settings. **Everything in the cluster is lost.**
#! The new cluster may have the target's version at once. Then only the waits are left.
{wait}",
)
.with_scope(TaskScope::AllNodes);

/// The base of the local products that run k3s. All nodes restart together at the new version, so the notes on single hosts
/// do not apply.
const LOCAL_K3S: PlatformSpec = PlatformSpec {
    habits: LOCAL.habits,
    backup: LOCAL.backup,
    before_minor: &[k3s::TRAEFIK],
    before_any_host: &[],
    installs_any_version: false,
    ..k3s::PLAIN
};

pub(crate) static K3D: PlatformSpec = PlatformSpec {
    title: "k3d",
    control_plane: &RECREATE,
    kube_proxy: KubeProxyUpdate::ToControlPlane(&RECREATE),
    upgraders: &[&NodeUpgrader {
        name: "k3d",
        upgrade: &RECREATE,
        ..AUTOMATIC
    }],
    way_back: Some(WayBack {
        name: "k3d",
        offered: Offered::No,
        terms: "another version needs a new cluster",
        source: RECREATE.source,
        date: "2027-01-01",
    }),
    ..LOCAL_K3S
};

static RECREATE: TaskTemplate = instruction_template(
    "https://github.com/k3d-io/k3d/blob/main/docs/usage/commands/k3d_cluster_create.md",
    "# k3d has no upgrade. Delete the cluster, and recreate it under the same name, with the k3s image of {a-release} as `--image`. **Everything in the cluster is lost.**
#! The new cluster may have the target's version at once. Then only the waits are left.
{wait}",
)
.with_scope(TaskScope::AllNodes);

pub(crate) static RANCHER_DESKTOP: PlatformSpec = PlatformSpec {
    title: "Rancher Desktop",
    control_plane: &CHOOSE,
    kube_proxy: KubeProxyUpdate::ToControlPlane(&CHOOSE),
    upgraders: &[&NodeUpgrader {
        name: "Rancher Desktop",
        keeps: KeptByUpgrade::Node,
        upgrade: &CHOOSE,
        ..AUTOMATIC
    }],
    way_back: Some(WayBack {
        name: "Rancher Desktop",
        offered: Offered::No,
        terms: "choosing an older version removes the workloads",
        source: CHOOSE.source,
        date: "2027-01-01",
    }),
    ..LOCAL_K3S
};

static CHOOSE: TaskTemplate = instruction_template(
    "https://docs.rancherdesktop.io/ui/preferences/kubernetes",
    "# In the preferences of Rancher Desktop, choose {a-release} as the Kubernetes version. An upgrade keeps the workloads.
{wait}",
)
.with_scope(TaskScope::AllNodes);
