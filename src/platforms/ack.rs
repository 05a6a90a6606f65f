//! Alibaba Cloud Container Service for Kubernetes.

use super::limits::{Limits, kubelet_limit};
use super::row::{Row, instruction_row};
use super::spec::{Habits, KubeProxy, MANAGED, Marker, NO_HABITS, PoolLabel, Spec, undocumented_way_back};
use super::upgrader::{BY_HAND, Group, NodeCondition, Upgrader};

/// The two labels of a node pool. <https://www.alibabacloud.com/help/en/ack/>
const POOL: [&str; 2] = [
    "alibabacloud.com/nodepool-id",
    "node.alibabacloud.com/nodepool-id",
];

/// The minor from which ACK offers every minor. Before it, ACK has only the even ones.
const EVERY_MINOR_FROM: u16 = 31;

pub(crate) static SPEC: Spec = Spec {
    name: "ack",
    title: "ACK",
    markers: &[Marker::Version("-aliyun."), Marker::Labels(&[POOL[0]])],
    pools: &[PoolLabel::Group(POOL[0]), PoolLabel::Group(POOL[1])],
    every_minor_from: EVERY_MINOR_FROM,
    if_skipping: Some(EVEN_MINORS),
    control_plane: &UPGRADE,
    habits: Habits {
        lag_only_under_way: true,
        source: UPGRADE_POOL.source,
        ..NO_HABITS
    },
    kube_proxy: KubeProxy::All(&UPGRADE_ADD_ON),
    upgraders: &[&NODE_POOLS],
    way_back: Some(undocumented_way_back("ACK", UPGRADES)),
    ..MANAGED
};

pub(super) const LIMITS: Limits = Limits {
    name: "ack",
    title: "Alibaba Cloud ACK",
    source: POOL_UPDATES,
    date: "2026-03-25",
    note: "nodes have to match the control plane before its next step, so none is ever two releases behind. Before 1.31 \
           ACK has only even minor versions, so one release is two of them",
    rows: &[
        kubelet_limit(2, POOL_UPDATES, "2026-03-25").on_servers(0..=EVERY_MINOR_FROM - 1),
        kubelet_limit(1, POOL_UPDATES, "2026-03-25").on_servers(EVERY_MINOR_FROM..=u16::MAX),
    ],
};

static NODE_POOLS: Upgrader = Upgrader {
    name: "ACK node pool",
    nodes: &[NodeCondition::Grouped],
    group: Group::Label(&POOL),
    takes_latest: true,
    upgrade: &UPGRADE_POOL,
    ..BY_HAND
};

const POOL_UPDATES: &str =
    "https://www.alibabacloud.com/help/en/ack/ack-managed-and-ack-dedicated/user-guide/node-pool-updates";

const UPGRADES: &str =
    "https://www.alibabacloud.com/help/en/ack/ack-managed-and-ack-dedicated/user-guide/upgrade-clusters";

pub(crate) static UPGRADE: Row = instruction_row(
    UPGRADES,
    "# Upgrade only the control plane, to {a-version} in the form `{minor}.PATCH-aliyun.N`, and wait until its task has succeeded.
{wait}",
);

const EVEN_MINORS: &str =
    "# Before 1.31 ACK has only even minor versions, so this step goes to {to}, not to {skipped}.";

pub(crate) static UPGRADE_POOL: Row = instruction_row(
    POOL_UPDATES,
    "# Upgrade the kubelet of node pool `{group}` to the control plane's version of {to}, and wait until its task has succeeded.
{wait}",
);

pub(crate) static UPGRADE_ADD_ON: Row = instruction_row(
    UPGRADES,
    "# Upgrade the add-on kube-proxy to its version for {to}. In the API, `DescribeAddon` shows the `next_version` that the request needs.
{wait}",
);
