//! OpenShift and OKD, whose operators upgrade the control plane and the nodes.

use super::limits::{PlatformLimits, kubelet_limit};
use super::spec::{Backup, Datastore, Offered, PlatformMarker, PlatformSpec, SELF_MANAGED, WayBack};
use super::template::{ChecklistTopic, TaskScope, TaskTemplate, instruction_template};
use super::upgrader::{
    AUTOMATIC, BY_HAND, FollowsControlPlane, KeptByUpgrade, LINUX, NodeCondition, NodeUpgrader,
};
use crate::inventory::version::Minor;

/// The operating systems that only OpenShift and OKD run. Fedora's is not listed, because other clusters use it too.
pub(crate) const IMAGES: [&str; 2] = ["Red Hat Enterprise Linux CoreOS", "CentOS Stream CoreOS"];

/// The label of MicroShift's Nodes. They look like those of OpenShift, whose operators and commands MicroShift lacks.
/// <https://github.com/openshift/microshift/blob/main/pkg/node/kubelet.go>
pub(crate) const MICROSHIFT: (&str, &str) = ("node.kubernetes.io/instance-type", "rhde");

pub(crate) static SPEC: PlatformSpec = PlatformSpec {
    name: "openshift",
    title: "OpenShift",
    markers: &[
        PlatformMarker::CommitHash,
        PlatformMarker::Labels(&[crate::inventory::labels::OPENSHIFT]),
        PlatformMarker::OsImage(IMAGES[0]),
        PlatformMarker::OsImage(IMAGES[1]),
    ],
    control_plane: &UPGRADE,
    upgraders: &[&MACHINE_CONFIG_POOLS, &WINDOWS_OPERATOR],
    before: &[
        (ChecklistTopic::Compatibility, "# {unless:keeps-minor}If `oc adm upgrade` shows `Upgradeable=False`, do what its message says, except for old kubelets, which the steps fix. A missing administrator acknowledgement also blocks a minor update."),
        (ChecklistTopic::Own, "# **Check that no machine config pool is paused**, except one that a step below resumes. If changes are pending, resuming a pool immediately {restarts} its nodes. No step pauses a pool, so each restarts all nodes.
# {unless:keeps-minor}For a Control Plane Only update between two even releases, keep the worker pools paused until the second release instead. Until then skip their steps, and wait only for `control-plane`."),
    ],
    picks_image: true,
    // https://github.com/openshift/machine-config-operator/blob/main/docs/SingleNodeOpenShift.md
    single_host_skips_drains: true,
    way_back: Some(WayBack {
        name: "OpenShift",
        offered: Offered::No,
        terms: "reverting to an earlier version is not supported, and may corrupt data",
        source: "https://github.com/openshift/oc/blob/main/pkg/cli/admin/upgrade/upgrade.go",
        date: "2026-12-26",
    }),
    backup: BACKUP,
    ..SELF_MANAGED
};

const BACKUP: Backup = Backup {
    how: "# Run `/usr/local/bin/cluster-backup.sh DIR` as root on one control plane node. Keep both files that it writes: a restore needs the snapshot and the resources of the static pods.",
    source: "https://docs.redhat.com/en/documentation/openshift_container_platform/4.20/html/backup_and_restore/control-plane-backup-and-restore",
    datastore: Datastore::AlwaysEtcd,
    is_on_server: true,
};

const SKEW: &str = "https://github.com/openshift/cluster-kube-apiserver-operator/pull/1199";
const SKEW_DATE: &str = "2026-04-16";

pub(super) const LIMITS: PlatformLimits = PlatformLimits {
    name: "openshift",
    title: "OpenShift",
    source: SKEW,
    date: SKEW_DATE,
    note: "4.y: two minors for an even y, one for an odd y and for 4.23; 5.y: one, two and three minors in turn. \
           1.36 is 4.23 as well as 5.0, which agree",
    rows: &[
        kubelet_limit(2, SKEW, SKEW_DATE)
            .for_apiserver_minors(16..=35)
            .every_second_minor_from(17),
        kubelet_limit(1, SKEW, SKEW_DATE)
            .for_apiserver_minors(16..=35)
            .every_second_minor_from(16),
        kubelet_limit(1, SKEW, SKEW_DATE)
            .for_apiserver_minors(36..=u16::MAX)
            .every_third_minor_from(36),
        kubelet_limit(2, SKEW, SKEW_DATE)
            .for_apiserver_minors(36..=u16::MAX)
            .every_third_minor_from(37),
        kubelet_limit(3, SKEW, SKEW_DATE)
            .for_apiserver_minors(36..=u16::MAX)
            .every_third_minor_from(38),
    ],
};

/// The minor of Kubernetes in a release such as 4.21.3. Both 4.23 and 5.0 have 1.36.
pub(crate) fn kubernetes_minor_of(openshift_release: &str) -> Option<Minor> {
    let mut numbers = openshift_release
        .trim_start_matches('v')
        .split('.')
        .map(|it| it.parse::<u8>().ok());
    let (first, minor) = match (numbers.next()??, numbers.next()??) {
        (4, minor @ 3..=23) => (13, minor),
        (5, minor) => (36, minor),
        _ => return None,
    };
    Some(Minor::new(first).newer_by(minor.into()))
}

static MACHINE_CONFIG_POOLS: NodeUpgrader = NodeUpgrader {
    name: "machine config pool",
    nodes: &[LINUX],
    keeps: KeptByUpgrade::Name,
    upgrade: &RESUME_POOL,
    ..AUTOMATIC
};

static WINDOWS_OPERATOR: NodeUpgrader = NodeUpgrader {
    name: "Windows Machine Config Operator",
    nodes: &[NodeCondition::Windows],
    // Its subscription can be manual.
    follows: FollowsControlPlane::Maybe,
    // https://github.com/openshift/windows-machine-config-operator#windows-nodes-kubernetes-component-upgrade
    keeps: KeptByUpgrade::Name,
    upgrade: &UPDATE_WINDOWS_OPERATOR,
    if_patch: Some(
        "# The operator brings its own kubelet. While none of its releases has {to}, the wait cannot end: plan again with `--exclude` for these nodes.",
    ),
    with_control_plane: Some(
        "# The Windows Machine Config Operator may update itself after this step, and then drains and upgrades the Windows nodes.",
    ),
    before: &[(
        ChecklistTopic::Compatibility,
        "# {unless:keeps-minor}Before each control plane step, the Windows Machine Config Operator must be updated for the cluster's release: it skips no minor version. A Control Plane Only update instead begins by [uninstalling it](https://docs.okd.io/latest/windows_containers/windows-node-upgrades.html), but not its namespace.",
    )],
    ..BY_HAND
};

const UPDATES: &str = "https://docs.redhat.com/en/documentation/openshift_container_platform/4.20/html/updating_clusters/performing-a-cluster-update";

pub(crate) static UPGRADE: TaskTemplate = instruction_template(
    UPDATES,
    "# Update the cluster to an OpenShift release with Kubernetes {to} that `oc adm upgrade` recommends, from that release's channel.
# The machine config operator then {restarts} the nodes. Go on when `oc adm upgrade` shows the new version.
{wait}",
);

pub(crate) static RESUME_POOL: TaskTemplate = instruction_template(
    UPDATES,
    "# Resume or repair the pool of these nodes; `oc get machineconfigpools` shows why they have not followed the control plane. The operator then {restarts} them at once.
# {unless:patch}Halfway through a Control Plane Only update, skip this step: leave them paused, and resume them after the second release.
{wait}",
);

static UPDATE_WINDOWS_OPERATOR: TaskTemplate = instruction_template(
    "https://docs.okd.io/latest/windows_containers/windows-node-upgrades.html",
    "# Update the Windows Machine Config Operator to its release with kubelet {to}, unless it has updated itself. It then drains and upgrades the Windows nodes, one at a time.
# {unless:patch}It goes one minor version at a time, except in a Control Plane Only update. Halfway through one, skip this step, and install the operator again after the second release.
{wait}",
)
.with_scope(TaskScope::AllNodes);
