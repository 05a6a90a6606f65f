//! Cluster API, which upgrades clusters of other distributions from a management cluster.

use super::spec::{
    KubeProxyUpdate, LostWhenLagging, Offered, PlatformMarker, PlatformSpec, PoolLabel, SELF_MANAGED,
    UpgradeBehaviour, WayBack, behaviour_that_updates_kube_proxy,
};
use super::template::{ChecklistTopic, SpecialProcedure, TaskTemplate, instruction_template};
use super::upgrader::{AUTOMATIC, BY_HAND, NodeCondition, NodeUpgrader, UpgradeGroup};
use super::{general, rancher};

/// The annotation with the name of the object that owns a machine.
pub(crate) const OWNER_NAME: &str = "cluster.x-k8s.io/owner-name";

pub(crate) static SPEC: PlatformSpec = PlatformSpec {
    name: "cluster-api",
    title: "Cluster API",
    // Rancher creates Cluster API machines too, but upgrades k3s and RKE2 on them itself.
    markers: &[PlatformMarker::Annotation {
        key: "cluster.x-k8s.io/cluster-name",
        unless: Some(rancher::MACHINE),
    }],
    // https://cluster-api.sigs.k8s.io/reference/api/labels-and-annotations
    pools: &[
        PoolLabel::Pool("topology.cluster.x-k8s.io/deployment-name"),
        PoolLabel::Pool("cluster.x-k8s.io/deployment-name"),
        PoolLabel::Annotation(OWNER_NAME),
    ],
    only_upgrades: true,
    may_be_managed: true,
    // https://github.com/aws/eks-anywhere/blob/main/designs/isolate-cluster-upgrades.md
    before: &[
        (ChecklistTopic::Owners, "# If a product such as EKS Anywhere creates the Cluster API objects, it may overwrite your edits. Set each version in that product instead, and run only the {if:preflight|preflight checks and }waits.
# On EKS Anywhere, that is `kubernetesVersion` in the cluster's spec."),
        (ChecklistTopic::Compatibility, "# {unless:keeps-minor}Your release of Cluster API must support {if:several-hops|each version up to }{minor}."),
    ],
    control_plane: &UPGRADE,
    notes: &[general::ETCD_3_6, general::ETCD_3_7],
    // Only a kubeadm control plane updates kube-proxy. With any other, the distribution decides.
    habits: UpgradeBehaviour {
        // A MachineSet creates no machine while its minor differs from the control plane's.
        lag_only_under_way: true,
        lagging_workers: Some(LostWhenLagging::Scaling),
        ..behaviour_that_updates_kube_proxy("https://cluster-api.sigs.k8s.io/user/guide/configuration/control-plane/kubeadm-control-plane/")
    },
    kube_proxy: KubeProxyUpdate::Image,
    upgraders: &[&CONTROL_PLANE_MACHINES, &MACHINE_POOLS, &MACHINE_DEPLOYMENTS],
    way_back: Some(WayBack {
        name: "Cluster API",
        offered: Offered::No,
        terms: "a managed topology refuses an older version",
        source: "https://github.com/kubernetes-sigs/cluster-api/issues/4939",
        date: "2026-11-29",
    }),
    ..SELF_MANAGED
};

pub(crate) static CONTROL_PLANE_MACHINES: NodeUpgrader = NodeUpgrader {
    name: "control-plane machine",
    nodes: &[NodeCondition::OwnedBy(&["ControlPlane"])],
    upgrade: &general::UNFINISHED,
    procedure: SpecialProcedure::ClusterApi,
    ..AUTOMATIC
};

static MACHINE_POOLS: NodeUpgrader = NodeUpgrader {
    name: "MachinePool",
    nodes: &[NodeCondition::OwnedBy(&["MachinePool"]), NodeCondition::Grouped],
    group: UpgradeGroup::Owner,
    upgrade: &UPGRADE_POOL,
    ..BY_HAND
};

pub(crate) static MACHINE_DEPLOYMENTS: NodeUpgrader = NodeUpgrader {
    name: "MachineDeployment",
    nodes: &[
        NodeCondition::OwnedBy(&["MachineSet", "MachineDeployment"]),
        NodeCondition::Grouped,
    ],
    group: UpgradeGroup::Owner,
    // A MachineSet with kubeadm bootstrap creates no machine of another minor.
    takes_latest: true,
    upgrade: &UPGRADE_DEPLOYMENT,
    // The next MachineSet has the name of the MachineDeployment and another ending.
    renames_owner: true,
    with_control_plane: Some(NO_SCALE_UP),
    ..BY_HAND
};

const UPGRADES: &str = "https://cluster-api.sigs.k8s.io/user/guide/lifecycle/upgrades";

pub(crate) static UPGRADE: TaskTemplate = instruction_template(
    UPGRADES,
    "# In the management cluster, give {control-plane-object} {a-version}.
# If its machine template names an image, switch to a template with an image of that version in the same edit.
# With a ClusterClass, set the Cluster's `spec.topology.version` instead. That also replaces every worker after the control plane. Let them finish, or the next edit is refused.
{wait}",
).with_special_procedure(SpecialProcedure::ClusterApi);

pub(crate) const NO_SCALE_UP: &str = "# Until the workers run {to} too, a MachineSet with kubeadm bootstrap creates no machine: no scale-up, and no remediation.
#! {unless:lockstep}{lockstep} upgrades them after every step.";

pub(crate) static UPGRADE_DEPLOYMENT: TaskTemplate = instruction_template(
    UPGRADES,
    "# In the management cluster, set `spec.template.spec.version` to {a-version} in the MachineDeployment that owns `{group}`.
# If its machine template names an image, switch to a new template in the same edit. With a ClusterClass, only wait.
{wait}",
);

pub(crate) static UPGRADE_POOL: TaskTemplate = instruction_template(
    UPGRADES,
    "# In the management cluster, set `spec.template.spec.version` of MachinePool `{group}` to {a-version}.
# If its infrastructure object names an image, change that too. With a ClusterClass, only wait.
{wait}",
);

/// The check for Canonical Kubernetes, which lets a control-plane machine join only while all nodes run one version.
/// <https://github.com/canonical/k8sd/blob/main/pkg/k8sd/app/hooks_join.go>
pub(crate) const JOINS_ONLY_IF_LEVEL: &str = "# {unless:keeps-minor}**Keep all nodes at one version, with the same patch.** Until then, Canonical Kubernetes lets no control plane machine of the next minor version join. That is why `--lockstep` is the default here.
# {if:keeps-minor}**Look up the procedure of Canonical Kubernetes for a patch** before you change the version. By default it refuses a control plane machine that differs from the cluster only in its patch, so this rollout would stall.";
