//! Clusters of k3s or RKE2 that Rancher has provisioned, and Harvester, which is built on it.

use super::general;
use super::spec::{Backup, Datastore, PlatformSpec, PoolLabel, ReleaseNotes, SELF_MANAGED};
use super::template::{TaskTemplate, instruction_template};
use super::upgrader::{AUTOMATIC, KeptByUpgrade, NodeUpgrader};

/// The label of the machines that Rancher has provisioned.
pub(super) const MACHINE: &str = "rke.cattle.io/machine";
/// The label of the hosts of Harvester.
pub(super) const HARVESTER_HOST: &str = "harvesterhci.io/managed";

pub(super) static SPEC: PlatformSpec = PlatformSpec {
    title: "Rancher",
    // https://ranchermanager.docs.rancher.com/
    pools: &[PoolLabel::Pool("rke.cattle.io/rke-machine-pool-name")],
    control_plane: &UPGRADE,
    notes: &[general::ETCD_3_6],
    backup: BACKUP,
    upgraders: &[&MACHINES],
    ..SELF_MANAGED
};

const BACKUP: Backup = Backup {
    how: "# In Rancher, open the cluster under Cluster Management, and choose Snapshots, then Snapshot Now.",
    source: "https://ranchermanager.docs.rancher.com/how-to-guides/new-user-guides/backup-restore-and-disaster-recovery/back-up-rancher-launched-kubernetes-clusters",
    datastore: Datastore::AlwaysEtcd,
    is_on_server: true,
};

pub(super) static HARVESTER: PlatformSpec = PlatformSpec {
    title: "Harvester",
    control_plane: &UPGRADE_HARVESTER,
    picks_release: true,
    backup: HARVESTER_BACKUP,
    upgraders: &[&MACHINES],
    release_notes: Some(ReleaseNotes {
        of: "Harvester",
        url: "https://github.com/harvester/harvester/releases",
    }),
    ..SELF_MANAGED
};

/// A shell on a host of Harvester does not find `rke2`: <https://github.com/harvester/harvester/issues/8460>
const HARVESTER_BACKUP: Backup = Backup {
    how: "# Harvester's manual advises a backup of your virtual machines, and describes no restore of etcd.
# For etcd, run `/opt/rke2/bin/rke2 etcd-snapshot save` on a management node. Also save `/var/lib/rancher/rke2/server/token`.",
    source: UPGRADE_HARVESTER.source,
    ..BACKUP
};

static MACHINES: NodeUpgrader = NodeUpgrader {
    name: "Rancher",
    keeps: KeptByUpgrade::Node,
    upgrade: &general::UNFINISHED,
    ..AUTOMATIC
};

/// The labels that the system-upgrade-controller gives a node, for plans with the names of its own, RKE2's and k3s's examples.
/// Plans of other names also upgrade operating systems.
pub(super) const PLANS: [&str; 3] = [
    "plan.upgrade.cattle.io/server-plan",
    "plan.upgrade.cattle.io/k3s-server",
    "plan.upgrade.cattle.io/rke2-server",
];

pub(super) const UPGRADE_CONTROLLER: &str = "the system-upgrade-controller";

pub(crate) static UPGRADE: TaskTemplate = instruction_template(
    "https://ranchermanager.docs.rancher.com/getting-started/installation-and-upgrade/upgrade-and-roll-back-kubernetes",
    "# In Rancher, check the drain options of the cluster's upgrade strategy, and then set its Kubernetes version to {a-release}.
# Rancher upgrades the servers and then every worker. Change nothing on the nodes.
{wait}",
);

pub(crate) static UPGRADE_HARVESTER: TaskTemplate = instruction_template(
    "https://docs.harvesterhci.io/latest/upgrade/index",
    "# Upgrade Harvester along its supported path, to a release with Kubernetes {to}. That restarts every node.
# Change nothing on the nodes: Kubernetes is upgraded only as a part of Harvester.
{wait}",
);
