//! OpenShift with hosted control planes, which includes ROSA and ARO of that kind.

use super::limits::PlatformLimits;
use super::spec::{MANAGED, Offered, PlatformMarker, PlatformSpec, PoolLabel, WayBack};
use super::template::{TaskTemplate, instruction_template};
use super::upgrader::{BY_HAND, NodeCondition, NodeUpgrader, UpgradeGroup};

const POOL: &str = "hypershift.openshift.io/nodePool";

pub(crate) static SPEC: PlatformSpec = PlatformSpec {
    name: "hypershift",
    title: "HyperShift",
    markers: &[PlatformMarker::Labels(&[POOL])],
    pools: &[PoolLabel::Pool(POOL)],
    control_plane: &UPGRADE,
    upgraders: &[&NODE_POOLS],
    picks_image: true,
    way_back: Some(WayBack {
        name: "OpenShift with hosted control planes",
        offered: Offered::No,
        terms: "a hosted cluster cannot be downgraded to an earlier minor version",
        source: "https://hypershift.pages.dev/how-to/upgrades/",
        date: "2026-12-26",
    }),
    ..MANAGED
};

pub(super) const LIMITS: PlatformLimits = PlatformLimits {
    name: "hypershift",
    title: "OpenShift with hosted control planes",
    source: "https://github.com/openshift/hypershift/blob/main/docs/content/reference/versioning-support.md",
    date: "2026-02-03",
    note: "three minors for every 4.y; it also forbids a newer patch, which is not checked",
    rows: &[],
};

static NODE_POOLS: NodeUpgrader = NodeUpgrader {
    name: "HyperShift node pool",
    nodes: &[NodeCondition::Grouped],
    group: UpgradeGroup::Label(&[POOL]),
    upgrade: &UPGRADE_POOL,
    ..BY_HAND
};

const UPGRADES: &str = "https://hypershift.pages.dev/how-to/upgrades/";

pub(crate) static UPGRADE: TaskTemplate = instruction_template(
    UPGRADES,
    "# In the management cluster, set `spec.release.image` of the HostedCluster to an OpenShift release with Kubernetes {to}, and no later one.
# Wait until its version history shows the update as Completed. On ROSA or ARO, use the provider's upgrade.
{wait}",
);

pub(crate) static UPGRADE_POOL: TaskTemplate = instruction_template(
    UPGRADES,
    "# In the management cluster, set `spec.release.image` of NodePool `{group}` to an OpenShift release with Kubernetes {to}, not newer than the HostedCluster's.
# On ROSA or ARO, use the provider's upgrade of that pool.
{wait}",
);
