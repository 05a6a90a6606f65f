//! Scaleway Kubernetes Kapsule.

use super::spec::{MANAGED, Offered, OperatorInput, PlatformMarker, PlatformSpec, PoolLabel, WayBack};
use super::template::Tested::Shell;
use super::template::{TaskTemplate, command_template, instruction_template};
use super::upgrader::{BY_HAND, NodeCondition, NodeUpgrader, UpgradeGroup};

const POOL: &str = "k8s.scaleway.com/pool-name";

pub(super) static SPEC: PlatformSpec = PlatformSpec {
    name: "kapsule",
    title: "Kapsule",
    takes_suffix: false,
    markers: &[PlatformMarker::Labels(&[POOL])],
    pools: &[PoolLabel::Group(POOL)],
    control_plane: &UPGRADE,
    asks: &[
        OperatorInput {
            word: "cluster-id",
            variable: "CLUSTER_ID",
            meaning: "the ID of the cluster, which `scw k8s cluster list` shows",
        },
        OperatorInput {
            word: "location",
            variable: "REGION",
            meaning: "the region of the cluster, such as `fr-par`",
        },
    ],
    upgraders: &[&NODE_POOLS],
    picks_image: true,
    way_back: Some(WayBack {
        name: "Scaleway Kapsule",
        offered: Offered::No,
        terms: "a cluster cannot be downgraded",
        source: UPGRADES,
        date: "2026-12-26",
    }),
    ..MANAGED
};

static NODE_POOLS: NodeUpgrader = NodeUpgrader {
    name: "Kapsule pool",
    nodes: &[NodeCondition::Grouped],
    group: UpgradeGroup::Label(&[POOL]),
    takes_latest: true,
    upgrade: &UPGRADE_POOL,
    ..BY_HAND
};

// The arguments of `scw` are those of its own help. Its waits give up after ten minutes, so they come after ours.
const UPGRADES: &str =
    "https://www.scaleway.com/en/docs/kubernetes/setup-lifecycle/upgrade-kubernetes-version/";

static UPGRADE: TaskTemplate = command_template(
    Shell,
    UPGRADES,
    "{preflight}
scw k8s cluster upgrade {cluster-id} version={version} upgrade-pools=false region={location}
{wait}
scw k8s cluster wait {cluster-id} region={location}",
);

static UPGRADE_POOL: TaskTemplate = instruction_template(
    UPGRADES,
    "# Upgrade pool `{group}` to exactly the version of the cluster, with `scw k8s pool upgrade` and the pool's ID.
# Data that is stored on its nodes may be lost, and the pool cannot be resized meanwhile.
{wait}",
);
