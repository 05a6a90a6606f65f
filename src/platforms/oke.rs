//! Oracle Kubernetes Engine.

use super::hazards::Source;
use super::limits::{PlatformLimits, UPSTREAM_ALIKE};
use super::spec::{MANAGED, Offered, PlatformMarker, PlatformSpec, PoolLabel, ReleaseNotes, WayBack};
use super::template::{TaskTemplate, instruction_template};
use super::upgrader::{BY_HAND, NodeCondition, NodeUpgrader, UpgradeGroup};
use crate::inventory::Node;

/// The annotation with the identifier of a node pool, which OKE itself sets.
pub(crate) const POOL_ID: &str = "oci.oraclecloud.com/node-pool-id";

/// Labels with the name of a pool. The first is set by Oracle's Terraform module.
const POOL: [&str; 3] = [
    "oke.oraclecloud.com/pool.name",
    "name.oke.oraclecloud.com/pool",
    "name.oci.oraclecloud.com/node.pool",
];

pub(crate) static SPEC: PlatformSpec = PlatformSpec {
    name: "oke",
    title: "OKE",
    markers: &[
        PlatformMarker::Labels(&[POOL[0]]),
        PlatformMarker::Labels(&[POOL[1]]),
        PlatformMarker::Labels(&[POOL[2]]),
        PlatformMarker::Annotation {
            key: POOL_ID,
            unless: None,
        },
    ],
    pools: &[
        PoolLabel::Pool(POOL[0]),
        PoolLabel::Pool(POOL[1]),
        PoolLabel::Pool(POOL[2]),
    ],
    control_plane: &UPGRADE,
    upgraders: &[&NODE_POOLS],
    needs_ready_nodes: Some(Source {
        url: UPGRADE.source,
        date: "2026-12-27",
    }),
    release_notes: Some(ReleaseNotes {
        of: "OKE",
        url: "https://docs.oracle.com/en-us/iaas/Content/ContEng/Concepts/contengaboutk8sversions.htm",
    }),
    way_back: Some(WayBack {
        name: "OKE",
        offered: Offered::No,
        terms: "only managed nodes go back",
        source: "https://docs.oracle.com/en-us/iaas/Content/ContEng/Tasks/contengupgradingimageworkernode_Rolling-Back.htm",
        date: "2026-11-29",
    }),
    ..MANAGED
};

pub(super) const LIMITS: PlatformLimits = PlatformLimits {
    name: "oke",
    title: "Oracle Kubernetes Engine",
    source: "https://docs.oracle.com/en-us/iaas/Content/ContEng/Concepts/contengupgradeoverview.htm",
    date: "2026-08-14",
    note: UPSTREAM_ALIKE,
    rows: &[],
};

static NODE_POOLS: NodeUpgrader = NodeUpgrader {
    name: "OKE node pool",
    nodes: &[NodeCondition::Grouped],
    group: UpgradeGroup::Owner,
    upgrade: &UPGRADE_POOL,
    ..BY_HAND
};

/// Whether the node is in an OKE node pool, and so has the CRI-O of Oracle's image, which its user cannot choose. A role
/// label alone shows no node pool.
pub(crate) fn is_in_node_pool(node: &Node) -> bool {
    let shows_pool = || node.machine.owner.name.is_some() || POOL.iter().any(|key| node.label(key).is_some());
    *node.upgraders.own == NODE_POOLS && shows_pool()
}

pub(crate) static UPGRADE: TaskTemplate = instruction_template(
    "https://docs.oracle.com/en-us/iaas/Content/ContEng/Tasks/contengupgradingk8smasternode.htm",
    "# Upgrade the OKE cluster to {a-version}, in the console or with `oci ce cluster update`. Wait until its work request has succeeded.
# If the cluster has virtual nodes, this upgrades them too, and evicts each of their pods.
{wait}",
);

pub(crate) static UPGRADE_POOL: TaskTemplate = instruction_template(
    "https://docs.oracle.com/en-us/iaas/Content/ContEng/Tasks/contengupgradingk8sworkernode.htm",
    "# Give node pool `{group}` {a-version} and, in the same edit, an OKE image of that version.
# Then cycle its nodes. Only enhanced clusters can cycle; on a basic one, drain and replace each node.
{wait}",
);
