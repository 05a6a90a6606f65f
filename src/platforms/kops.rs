//! kOps.

use super::hazards::Source;
use super::karpenter;
use super::spec::{
    Backup, Datastore, FinalTasks, KubeProxyUpdate, OperatorInput, PlatformCloudManager, PlatformMarker,
    PlatformSpec, PoolLabel, ReleaseNotes, SELF_MANAGED, VariantMarker, undocumented_rollback,
};
use super::template::Tested::Shell;
use super::template::{
    ChecklistTopic, NO_PRECAUTIONS, Precautions, TaskTemplate, command_template, instruction_template,
};
use super::upgrader::{BY_HAND, FollowsControlPlane, NodeCondition, NodeUpgrader, UpgradeGroup};
use crate::inventory::Node;
use crate::inventory::os_image::OperatingSystem;
use crate::inventory::version::Minor;

/// The label of an instance group, the control plane's included. <https://kops.sigs.k8s.io/labels/>
pub(crate) const GROUP: &str = "kops.k8s.io/instancegroup";

/// The label of every control plane node. From kOps 1.25 to 1.35, the groups of `kops create cluster` lack [`GROUP`]:
/// <https://github.com/kubernetes/kops/issues/16378>
pub(crate) const CONTROLLER: &str = "kops.k8s.io/kops-controller-pki";

/// The labels that show the role of a control plane node.
/// <https://github.com/kubernetes/kops/blob/master/pkg/nodelabels/builder.go>
const SERVER_ROLES: &[&str] = &[
    "node-role.kubernetes.io/control-plane",
    "node-role.kubernetes.io/api-server",
    CONTROLLER,
];
const WORKER_ROLE: &[&str] = &["node-role.kubernetes.io/node"];

/// The minor of kOps from which the control plane is updated before the other instance groups, and old revisions are pruned
/// last.
const STAGED_FROM: u16 = 31;

/// The first kOps whose nodeup refuses the [`DROPPED_SYSTEMS`]. No older kOps supports this minor of Kubernetes.
pub(crate) const DROPS_SYSTEMS: Minor = Minor::new(36);

/// An operating system that kOps no longer supports from [`DROPS_SYSTEMS`] on.
pub(crate) struct DroppedSystem {
    pub(crate) name: &'static str,
    system: OperatingSystem,
    /// The first number of the system's release, such as 20 for Ubuntu 20.04.
    major: u16,
}

pub(crate) const DROPPED_SYSTEMS: [DroppedSystem; 3] = [
    DroppedSystem {
        name: "Amazon Linux 2",
        system: OperatingSystem::AmazonLinux,
        major: 2,
    },
    DroppedSystem {
        name: "Debian 10",
        system: OperatingSystem::Debian,
        major: 10,
    },
    DroppedSystem {
        name: "Ubuntu 20.04",
        system: OperatingSystem::Ubuntu,
        major: 20,
    },
];

pub(crate) const NOTES_OF_1_36: Source = Source {
    url: "https://kops.sigs.k8s.io/releases/1.36-notes/",
    date: "2027-01-08",
};

/// The name of the node's operating system, if kOps no longer supports it from [`DROPS_SYSTEMS`] on. A node that
/// already runs that minor has shown that it can.
pub(crate) fn name_of_os_that_kops_drops(node: &Node) -> Option<&'static str> {
    let image = (node.machine.image).filter(|_| node.kubelet_minor() < Some(DROPS_SYSTEMS))?;
    let mut systems = DROPPED_SYSTEMS.into_iter();
    systems.find_map(|DroppedSystem { name, system, major }| {
        ((image.system, image.release.major) == (system, major)).then_some(name)
    })
}

pub(crate) static SPEC: PlatformSpec = PlatformSpec {
    variants: &[(VariantMarker::Label(karpenter::POOL), &WITH_KARPENTER)],
    ..PLAIN
};

/// kOps with nodes of Karpenter. kOps 1.36.0 to 1.36.2 lose Karpenter's nodes in the usual command, and a cluster does not
/// show which kOps will run.
static WITH_KARPENTER: PlatformSpec = PlatformSpec {
    control_plane: &UPGRADE_WITH_KARPENTER,
    ..PLAIN
};

const PLAIN: PlatformSpec = PlatformSpec {
    name: "kops",
    title: "kOps",
    installs_any_version: true,
    markers: &[PlatformMarker::Labels(&[GROUP]), PlatformMarker::ServerLabel(&[CONTROLLER])],
    pools: &[PoolLabel::Pool(GROUP)],
    control_plane: &UPGRADE,
    control_plane_below: Some((STAGED_FROM, &UPGRADE_BEFORE_1_31)),
    notes: &[(34..=34, ETCD_3_6)],
    kube_proxy: KubeProxyUpdate::Image,
    asks: &[OperatorInput {
        word: "cluster",
        variable: "CLUSTER",
        meaning: "the name of the kOps cluster",
    }],
    chosen_manager: Some(&CLOUD_MANAGER),
    upgraders: &[&INSTANCE_GROUPS, &SERVERS_BY_ROLE, &WORKERS_BY_ROLE],
    karpenter: &KARPENTER_GROUPS,
    before: &[
        (ChecklistTopic::Tools, "# `KOPS_STATE_STORE` must name this cluster's state store. For each step, use a kOps of that minor version or newer that still supports it (1.36 takes 1.31 and later).
# If it is newer, read its release notes too. [1.36](https://kops.sigs.k8s.io/releases/1.36-notes/) drops Ubuntu 20.04, Amazon Linux 2 and Debian 10: replaced nodes with such an image do not return."),
        (ChecklistTopic::Tools, "# With the kOps that last updated the cluster, `kops update cluster` must show no pending change, except from an interrupted step. The procedure has a section for Terraform."),
    ],
    release_notes: Some(ReleaseNotes {
        of: "kOps",
        url: "https://kops.sigs.k8s.io/releases/{to}-notes/",
    }),
    ending: Some(FinalTasks {
        reached: &NOTHING_PENDING,
        unfinished: &GROUPS_LEFT,
        finished: &FINISH,
        finished_from: STAGED_FROM,
    }),
    way_back: Some(undocumented_rollback(
        "kOps",
        "https://kops.sigs.k8s.io/operations/updates_and_upgrades/",
    )),
    backup: BACKUP,
    ..SELF_MANAGED
};

const BACKUP: Backup = Backup {
    how: "# kOps does that every 15 minutes by default. Check that `etcd-manager-ctl --backup-store=STATE_STORE/CLUSTER/backups/etcd/main list-backups` shows a recent backup, and the same with `events` in place of `main`.",
    source: "https://kops.sigs.k8s.io/operations/etcd_backup_restore_encryption/",
    datastore: Datastore::AlwaysEtcd,
    is_on_server: false,
};

/// How kOps chooses the cloud-controller-manager. Each release of kOps has one default image for Azure, and from 1.36.2 one
/// for AWS. There, kOps 1.34.0 to 1.36.1 follow the control plane up to 1.34. The image for OpenStack follows Kubernetes.
/// <https://github.com/kubernetes/kops/blob/master/pkg/model/components/awscloudcontrollermanager.go>
static CLOUD_MANAGER: PlatformCloudManager = PlatformCloudManager {
    images: &[
        "provider-aws/cloud-controller-manager",
        "azure-cloud-controller-manager",
    ],
    remedy: "kOps chooses this image, unless spec.cloudControllerManager.image is set. To run another \
             version, set that field to the image for the minor version of the control plane. kOps then no longer \
             changes it, so raise or remove the field at each upgrade.",
    before: "# {unless:keeps-minor}If `spec.cloudControllerManager.image` is set, kOps keeps that image. Remove the field so that kOps chooses one, or raise it after {if:several-hops|each}{unless:several-hops|the} control plane step.",
    pinned_from: 3,
    if_pinned: "# The image is pinned, so kOps does not change it. Raise `spec.cloudControllerManager.image` with `kops edit cluster`, and apply that with `kops update cluster --yes`.",
};

static INSTANCE_GROUPS: NodeUpgrader = NodeUpgrader {
    name: "kOps instance group",
    nodes: &[NodeCondition::Grouped],
    group: UpgradeGroup::Label(&[GROUP]),
    takes_latest: true,
    upgrade: &ROLL_GROUP,
    server: Some(&ROLL_GROUP),
    ..BY_HAND
};

static SERVERS_BY_ROLE: NodeUpgrader = NodeUpgrader {
    name: "kOps role control-plane",
    nodes: &[NodeCondition::Labelled(SERVER_ROLES)],
    group: UpgradeGroup::Role(SERVER_ROLES),
    takes_latest: true,
    upgrade: &ROLL_SERVERS,
    server: Some(&ROLL_SERVERS),
    ..BY_HAND
};

static WORKERS_BY_ROLE: NodeUpgrader = NodeUpgrader {
    name: "kOps role node",
    nodes: &[NodeCondition::Labelled(WORKER_ROLE)],
    group: UpgradeGroup::Role(WORKER_ROLE),
    takes_latest: true,
    upgrade: &ROLL_WORKERS,
    ..BY_HAND
};

static KARPENTER_GROUPS: NodeUpgrader = NodeUpgrader {
    name: "Karpenter on kOps",
    nodes: karpenter::MADE_BY_KARPENTER,
    follows: FollowsControlPlane::Maybe,
    takes_latest: true,
    upgrade: &DRIFT,
    with_control_plane: Some(
        "# With kOps 1.36 or newer, Karpenter then replaces the nodes of {Karpenter on kOps} by itself.",
    ),
    ..BY_HAND
};

// The flags of `kops` are those of its command reference; the order is that of `kops reconcile cluster`.
const UPGRADES: &str = "https://kops.sigs.k8s.io/tutorial/upgrading-kubernetes/";

/// The note for the step that brings etcd 3.6. The default version of etcd is in kOps's pkg/model/components/etcd.go.
const ETCD_3_6: &str = "# With 1.34, kOps takes etcd from 3.5 to 3.6, unless you have pinned its version. Every member must run 3.5.26 or newer first, or long-removed members can return, and etcd loses quorum.
# Only kOps 1.34.3, and 1.35.1 or newer, bring that. Unless such a release has done so, update the cluster and roll its control plane with one before this step.";

/// The warning to replace a dropped operating system first, for each command that applies the cluster's spec. kOps 1.36
/// takes Kubernetes 1.31 and later, and no kOps updates a cluster after a newer one has. From 1.36 on, the risk
/// `node-image/last-minor` has the remedy.
static IMAGE_FIRST: Precautions = Precautions {
    warning: "#. {if:1.31}{if:Amazon Linux 2}**First change the image of the nodes with Amazon Linux 2.**
#. {if:1.31}{if:Debian 10}**First change the image of the nodes with Debian 10.**
#. {if:1.31}{if:Ubuntu 20.04}**First change the image of the nodes with Ubuntu 20.04.**
#. {if:1.31}{if:dropped-system}Once kOps 1.36 or newer has updated the cluster, a replaced node with such an image does not return.
#! {if:1.31}{if:dropped-system}{unless:1.36}Set a newer `image` with `kops edit instancegroup`. Then update the cluster and roll those groups, with the kOps that last updated it.
#. {if:1.31}{if:dropped-system}{unless:1.36}Or keep the image and use no kOps newer than 1.35, unless one has already updated the cluster.",
    ..NO_PRECAUTIONS
};

/// Upgrades the control plane. An update of some groups writes the add-ons as if there were no others, so a full update
/// must follow. kOps 1.36.3 mends most of that: pull requests 18857, 18860 and 18952 of
/// <https://github.com/kubernetes/kops>.
pub(crate) static UPGRADE: TaskTemplate = command_template(
    Shell,
    UPGRADES,
    "#. {unless:1.37}{unless:dropped-system|**Use kOps 1.36.3 or newer.**}{if:dropped-system|With the new image, use kOps 1.36.3 or newer.} With an older one, the first `kops update` opens SSH past a bastion, and cluster-autoscaler scales nothing until the second.
#! On Hetzner, cluster-autoscaler scales nothing between the two `kops update` commands, with any kOps.
#? **The commands stop between the two `kops update` lines.** cluster-autoscaler may be stalled. Repair the control plane, and rerun them.
# After the second update, new nodes of every instance group start at {to}.
{preflight}
kops edit cluster {cluster} --set spec.kubernetesVersion={version}
kops update cluster {cluster} --instance-group-roles=control-plane,apiserver --yes
kops rolling-update cluster {cluster} --instance-group-roles=control-plane,apiserver --yes
kops update cluster {cluster} --yes
{wait}",
)
.with_precautions(&IMAGE_FIRST);

static UPGRADE_WITH_KARPENTER: TaskTemplate = instruction_template(
    UPGRADES,
    "# {unless:1.37}{unless:dropped-system|**Use kOps 1.36.3 or newer.**}{if:dropped-system|With the new image, use kOps 1.36.3 or newer.} With an older one, an update of only the control plane opens SSH past a bastion, also within `kops reconcile cluster`.
# {unless:1.37}With 1.36.0 to 1.36.2, it also deletes the NodePools that kOps made, and Karpenter then terminates their nodes.
# Set `spec.kubernetesVersion` to {a-version}. Then update and roll the control plane, and run `kops update cluster --yes`, as in the first three commands of the procedure.
{wait}",
)
.with_precautions(&IMAGE_FIRST);

static UPGRADE_BEFORE_1_31: TaskTemplate = instruction_template(
    UPGRADES,
    "# Set `spec.kubernetesVersion` to {a-version} with `kops edit cluster`, and run `kops update cluster --yes`. From then on new nodes of every instance group start at {to}.
# At once roll the groups of the control plane, and only those, with `kops rolling-update cluster --instance-group NAME --yes`.
{wait}",
);

pub(crate) static ROLL_GROUP: TaskTemplate = command_template(
    Shell,
    UPGRADES,
    "kops update cluster {cluster} --yes
kops rolling-update cluster {cluster} --instance-group {group} --yes
{wait}",
)
.with_precautions(&IMAGE_FIRST);

static ROLL_SERVERS: TaskTemplate = command_template(
    Shell,
    UPGRADES,
    "# This drains and replaces every outdated control plane node, in any instance group{if:excluded|, even excluded ones}.
#! To roll single groups with `--instance-group`, find them with `kops get instances`.
kops update cluster {cluster} --yes
kops rolling-update cluster {cluster} --instance-group-roles=control-plane,apiserver --yes
{wait}",
)
.with_precautions(&IMAGE_FIRST);

static ROLL_WORKERS: TaskTemplate = command_template(
    Shell,
    UPGRADES,
    "# This drains and replaces every outdated node with the role `node`, in any instance group{if:excluded|, even excluded ones}.
#! To roll single groups with `--instance-group`, find them with `kops get instances`.
kops update cluster {cluster} --yes
kops rolling-update cluster {cluster} --instance-group-roles=node --yes
{wait}",
)
.with_precautions(&IMAGE_FIRST);

static DRIFT: TaskTemplate = instruction_template(
    "https://kops.sigs.k8s.io/operations/karpenter/",
    "# The user data that `kops update cluster --yes` generates decides the version of these nodes, not their image. From kOps 1.36 that command also updates their node class, so only wait.
# With an older kOps, copy the group's new `nodeupscript.sh` from the state store into `userData` of the node class. Karpenter then replaces the nodes.
{wait}",
)
.with_precautions(&IMAGE_FIRST);

static FINISH: TaskTemplate = command_template(
    Shell,
    UPGRADES,
    "# **Remove old revisions** of the cloud resources that the upgrade needed. Use the kOps that last updated the cluster.
kops update cluster {cluster} --prune --yes",
);

static GROUPS_LEFT: TaskTemplate = instruction_template(
    UPGRADES,
    "# **Expect mixed versions.** New nodes of every instance group now start at the control plane's version. The next `kops rolling-update cluster --yes` replaces the older ones. Do not prune the old revisions of cloud resources until then. `kops reconcile cluster --yes` also replaces the older nodes, and then prunes.",
);

static NOTHING_PENDING: TaskTemplate = command_template(
    Shell,
    UPGRADES,
    "# **Check that kOps has finished.** With the kOps that last updated the cluster, this preview must show no pending change.
# Otherwise the upgrade may have stopped before its second update, so run the command again with `--yes`.
kops update cluster {cluster}",
);
