//! Linode Kubernetes Engine.

use super::spec::{
    MANAGED, Offered, PlatformMarker, PlatformSpec, PoolLabel, WayBack, behaviour_that_updates_kube_proxy,
};
use super::template::{TaskTemplate, instruction_template};
use super::upgrader::{BY_HAND, NodeCondition, NodeUpgrader, UpgradeGroup};

/// The label of a node pool. <https://github.com/linode/linode-cloud-controller-manager>
const POOL: &str = "lke.linode.com/pool-id";

pub(crate) static SPEC: PlatformSpec = PlatformSpec {
    name: "lke",
    title: "LKE",
    markers: &[PlatformMarker::Labels(&[POOL])],
    pools: &[PoolLabel::Group(POOL)],
    control_plane: &UPGRADE,
    patches_itself: Some(&PATCH),
    habits: behaviour_that_updates_kube_proxy(VERSIONS),
    upgraders: &[&NODE_POOLS],
    picks_image: true,
    way_back: Some(WayBack {
        name: "LKE",
        offered: Offered::No,
        terms: "a cluster cannot be downgraded",
        source: "https://github.com/linode/linode-api-docs/issues/585",
        date: "2026-12-26",
    }),
    ..MANAGED
};

static NODE_POOLS: NodeUpgrader = NodeUpgrader {
    name: "LKE node pool",
    nodes: &[NodeCondition::Grouped],
    group: UpgradeGroup::Label(&[POOL]),
    takes_latest: true,
    upgrade: &RECYCLE,
    ..BY_HAND
};

const VERSIONS: &str =
    "https://techdocs.akamai.com/cloud-computing/docs/lke-versioning-and-life-cycle-policy";

pub(crate) static UPGRADE: TaskTemplate = instruction_template(
    VERSIONS,
    "# Upgrade the LKE cluster to {to}, in Cloud Manager or with `linode-cli lke cluster-update`. Decline the offer to recycle all nodes.
{wait}",
);

static PATCH: TaskTemplate = instruction_template(
    VERSIONS,
    "# The version of a standard LKE cluster is a minor version, and LKE patches its control plane by itself. On LKE Enterprise, upgrade the cluster in Cloud Manager.
{wait}",
);

pub(crate) static RECYCLE: TaskTemplate = instruction_template(
    VERSIONS,
    "# Recycle the nodes of pool `{group}`. On LKE Enterprise, first set the pool's own `k8s_version` to {a-version}.
{wait}",
);
