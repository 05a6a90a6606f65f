//! minikube and kind. Both run kubeadm inside, so their verdict, plan and risks are those of kubeadm. Only the advice and
//! the way back are their own, which is why they are not in [`ALL`](super::ALL).

use super::manager::{AUTOMATIC, Keeps, Manager};
use super::row::{Reach, Row, instruction};
use super::spec::{Asked, Habits, KubeProxy, NO_HABITS, SELF_MANAGED, Spec, WayBack};
use crate::inventory::platform::Platform;
use crate::policy::rollback::offers::Offered;

/// <https://github.com/kubernetes/minikube/blob/master/pkg/minikube/bootstrapper/kubeadm/kubeadm.go>
pub(crate) const MINIKUBE_LABELS: [&str; 2] = ["minikube.k8s.io/name", "minikube.k8s.io/version"];

/// The start of `spec.providerID`. Cluster API on Docker runs kind's images with another one.
/// <https://github.com/kubernetes-sigs/kind/blob/main/pkg/cluster/internal/kubeadm/config.go>
pub(crate) const KIND_PROVIDER: &str = "kind://";

const LOCAL: Spec = Spec {
    released: Some(Platform::Kubeadm),
    takes_suffix: false,
    habits: Habits {
        sets_one_version: true,
        ..NO_HABITS
    },
    ..SELF_MANAGED
};

pub(crate) static MINIKUBE: Spec = Spec {
    title: "minikube",
    control_plane: &START,
    kube_proxy: KubeProxy::ToControlPlane(&START),
    managers: &[&Manager {
        name: "minikube",
        keeps: Keeps::Node,
        upgrade: &START,
        ..AUTOMATIC
    }],
    asks: &[Asked {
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

static START: Row = instruction(
    "https://minikube.sigs.k8s.io/docs/handbook/controls/",
    "# Run `minikube start --kubernetes-version=v{version} --profile {profile}`. It upgrades the control plane and all nodes at once.
{wait}",
)
.on(Reach::AllNodes);

pub(crate) static KIND: Spec = Spec {
    title: "kind",
    control_plane: &CREATE,
    kube_proxy: KubeProxy::ToControlPlane(&CREATE),
    managers: &[&Manager {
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

static CREATE: Row = instruction(
    QUICK_START,
    "# kind has no upgrade. Delete the cluster, and create it anew under the same name, with the node image of {a-release} for all nodes. **Everything in the cluster is lost.**
#! The new cluster may have the target's version at once. Then only the waits are left.
{wait}",
)
.on(Reach::AllNodes);
