//! The shoot clusters of Gardener.

use super::limits::{PlatformLimits, kubelet_limit};
use super::spec::{
    KubeProxyUpdate, MANAGED, Offered, PlatformMarker, PlatformSpec, PoolLabel, ReleaseNotes, WayBack,
};
use super::template::{TaskTemplate, instruction_template};
use super::upgrader::{BY_HAND, FollowsControlPlane, NodeCondition, NodeUpgrader, UpgradeGroup};

const POOL: &str = "worker.gardener.cloud/pool";

pub(crate) static SPEC: PlatformSpec = PlatformSpec {
    name: "gardener",
    title: "Gardener",
    markers: &[PlatformMarker::Labels(&[POOL])],
    pools: &[
        PoolLabel::Pool(POOL),
        PoolLabel::Pool("worker.garden.sapcloud.io/group"),
    ],
    control_plane: &UPGRADE,
    kube_proxy: KubeProxyUpdate::WithPool,
    upgraders: &[&WORKER_POOLS],
    release_notes: Some(ReleaseNotes {
        of: "Gardener",
        url: "https://gardener.cloud/docs/gardener/shoot/shoot_kubernetes_versions/",
    }),
    way_back: Some(WayBack {
        name: "Gardener",
        offered: Offered::No,
        terms: "the validation of a Shoot refuses a lower version",
        source: "https://github.com/gardener/gardener/blob/master/pkg/api/core/validation/shoot.go",
        date: "2026-12-26",
    }),
    ..MANAGED
};

pub(super) const LIMITS: PlatformLimits = PlatformLimits {
    name: "gardener",
    title: "Gardener",
    source: "https://github.com/gardener/gardener/blob/master/pkg/api/core/validation/shoot.go",
    date: "2026-08-21",
    note: "the code allows three minors, the documentation still two: the stricter is not confirmed",
    rows: &[kubelet_limit(2, "https://github.com/gardener/gardener/blob/master/docs/usage/shoot-operations/worker_pool_k8s_versions.md", "2026-08-21").with_unconfirmed_source()],
};

static WORKER_POOLS: NodeUpgrader = NodeUpgrader {
    name: "Gardener worker pool",
    nodes: &[NodeCondition::Grouped],
    group: UpgradeGroup::Label(&[POOL]),
    follows: FollowsControlPlane::IfLevel,
    patches_in_place: true,
    upgrade: &UPGRADE_POOL,
    if_skipping: Some(IN_PLACE),
    with_control_plane: Some(POOLS_FOLLOW),
    ..BY_HAND
};

pub(crate) static UPGRADE: TaskTemplate = instruction_template(
    "https://gardener.cloud/docs/gardener/shoot-operations/shoot_updates/",
    "# In the garden cluster, set `spec.kubernetes.version` of the Shoot to {a-version}, and wait until its last operation has succeeded.
{wait}",
);

pub(crate) const POOLS_FOLLOW: &str = "# A worker pool without a version of its own follows at once. If one of the pools named above has its own `kubernetes.version`, raise it to that version in the same edit: it then follows at once too.";

pub(crate) static UPGRADE_POOL: TaskTemplate = instruction_template(
    "https://gardener.cloud/docs/gardener/shoot-operations/worker_pool_k8s_versions/",
    "# In the Shoot, set `kubernetes.version` of worker pool `{group}` to {a-version}. Change only that field: the pool's kubelet settings are beside it.
# {unless:patch}Gardener replaces the pool's nodes and its kube-proxy together.
{wait}",
);

pub(crate) const IN_PLACE: &str = "#! {unless:node-step-one}If a pool has in-place updates, plan again with `--node-step one`: it may not skip a minor version.";
