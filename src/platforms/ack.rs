//! Alibaba Cloud Container Service for Kubernetes.

use super::limits::{PlatformLimits, kubelet_limit};
use super::spec::{
    KubeProxyUpdate, MANAGED, NO_HABITS, PlatformMarker, PlatformSpec, PoolLabel, UpgradeBehaviour,
    undocumented_rollback,
};
use super::template::{TaskTemplate, instruction_template};
use super::upgrader::{BY_HAND, NodeCondition, NodeUpgrader, UpgradeGroup};

/// The two labels of a node pool. <https://www.alibabacloud.com/help/en/ack/>
const POOL: [&str; 2] = [
    "alibabacloud.com/nodepool-id",
    "node.alibabacloud.com/nodepool-id",
];

/// The minor from which ACK offers every minor. Before it, ACK has only the even ones.
const EVERY_MINOR_FROM: u16 = 31;

pub(crate) static SPEC: PlatformSpec = PlatformSpec {
    name: "ack",
    title: "ACK",
    markers: &[
        PlatformMarker::Version("-aliyun."),
        PlatformMarker::Labels(&[POOL[0]]),
    ],
    pools: &[PoolLabel::Group(POOL[0]), PoolLabel::Group(POOL[1])],
    every_minor_from: EVERY_MINOR_FROM,
    if_skipping: Some(EVEN_MINORS),
    control_plane: &UPGRADE,
    habits: UpgradeBehaviour {
        lag_only_under_way: true,
        source: UPGRADE_POOL.source,
        ..NO_HABITS
    },
    kube_proxy: KubeProxyUpdate::All(&UPGRADE_ADD_ON),
    upgraders: &[&NODE_POOLS],
    way_back: Some(undocumented_rollback("ACK", UPGRADES)),
    ..MANAGED
};

pub(super) const LIMITS: PlatformLimits = PlatformLimits {
    name: "ack",
    title: "Alibaba Cloud ACK",
    source: POOL_UPDATES,
    date: "2026-03-25",
    note: "nodes have to match the control plane before its next step, so none is ever two releases behind. Before 1.31 \
           ACK has only even minor versions, so one release is two of them",
    rows: &[
        kubelet_limit(2, POOL_UPDATES, "2026-03-25").for_apiserver_minors(0..=EVERY_MINOR_FROM - 1),
        kubelet_limit(1, POOL_UPDATES, "2026-03-25").for_apiserver_minors(EVERY_MINOR_FROM..=u16::MAX),
    ],
};

static NODE_POOLS: NodeUpgrader = NodeUpgrader {
    name: "ACK node pool",
    nodes: &[NodeCondition::Grouped],
    group: UpgradeGroup::Label(&POOL),
    takes_latest: true,
    upgrade: &UPGRADE_POOL,
    ..BY_HAND
};

const POOL_UPDATES: &str =
    "https://www.alibabacloud.com/help/en/ack/ack-managed-and-ack-dedicated/user-guide/node-pool-updates";

const UPGRADES: &str =
    "https://www.alibabacloud.com/help/en/ack/ack-managed-and-ack-dedicated/user-guide/upgrade-clusters";

pub(crate) static UPGRADE: TaskTemplate = instruction_template(
    UPGRADES,
    "# Upgrade only the control plane, to {a-version} in the form `{minor}.PATCH-aliyun.N`, and wait until its task has succeeded.
{wait}",
);

const EVEN_MINORS: &str =
    "# Before 1.31 ACK has only even minor versions, so this step goes to {to}, not to {skipped}.";

pub(crate) static UPGRADE_POOL: TaskTemplate = instruction_template(
    POOL_UPDATES,
    "# Upgrade the kubelet of node pool `{group}` to the control plane's version of {to}, and wait until its task has succeeded.
{wait}",
);

pub(crate) static UPGRADE_ADD_ON: TaskTemplate = instruction_template(
    UPGRADES,
    "# Upgrade the add-on kube-proxy to its version for {to}. In the API, `DescribeAddon` shows the `next_version` that the request needs.
{wait}",
);
