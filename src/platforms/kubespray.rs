//! Kubespray, which runs kubeadm from plain binaries, and has its own unit for the kubelet. `advice::kubespray` limits its
//! play to the workers of a step.

use super::general;
use super::hazards::{ETCD_3_6, EtcdUpgrade, Hint, Source};
use super::kubeadm;
use super::row::{AFTER_BACKUP, NO_PRECAUTIONS, Precautions, Reach, Row, Topic, instruction};
use super::spec::{Habits, ReleaseNotes, Spec, undocumented};
use super::upgrader::{BY_HAND, Is, Keeps, LINUX, Upgrader};

/// On a kube-apiserver of kubeadm. Clusters that were built without kubeadm use that folder too.
pub(super) const ARGUMENT: &str = "--client-ca-file=/etc/kubernetes/ssl/ca.crt";

pub(crate) static SPEC: Spec = Spec {
    title: "Kubespray",
    control_plane: &CONTROL_PLANE,
    notes: &[
        (
            0..=31,
            "#! Before Kubespray 2.28, `kube_version` begins with a `v`.",
        ),
        general::ETCD_3_7,
    ],
    habits: Habits {
        lagging_workers: None,
        sets_one_version: true,
        source: UPGRADES,
        ..kubeadm::PLAIN.habits
    },
    upgraders: &[&SERVERS, &WORKERS, &general::WINDOWS_HOSTS],
    before: &[(
        Topic::Tools,
        "# Get a Kubespray release for the version of each step, and skip no minor release of Kubespray. Run each playbook with your inventory and `-b`.",
    )],
    release_notes: Some(ReleaseNotes {
        of: "Kubespray",
        url: "https://github.com/kubernetes-sigs/kubespray/releases",
    }),
    refuses_cgroup_v1: Some(Hint {
        text: "set kubelet_fail_cgroup_v1: false in the inventory, and add SystemVerification to \
               kubeadm_ignore_preflight_errors",
        source: Source {
            url: "https://github.com/kubernetes-sigs/kubespray/blob/master/roles/kubespray_defaults/defaults/main/main.yml",
            date: "2027-01-05",
        },
    }),
    held_drain: Some(Hint {
        text: "By default Kubespray tries a drain four times for six minutes, and then uncordons the node and fails.",
        source: Source {
            url: "https://github.com/kubernetes-sigs/kubespray/blob/master/roles/upgrade/pre-upgrade/defaults/main.yml",
            date: "2027-01-05",
        },
    }),
    way_back: Some(undocumented("Kubespray", UPGRADES)),
    supports_downgrade: true,
    control_plane_back: &general::CONTROL_PLANE_BACK,
    ..kubeadm::PLAIN
};

/// Kubespray keeps etcd 3.5 one minor longer than kubeadm: `etcd_supported_versions` in
/// <https://github.com/kubernetes-sigs/kubespray/blob/master/roles/kubespray_defaults/vars/main/main.yml>
pub(crate) static ETCD: (u16, &EtcdUpgrade) = (35, &ETCD_3_6);

/// For an etcd that runs as a service. Its role refuses the upgrade: `roles/etcd/tasks/clean_v2_store.yml`.
pub(crate) const UNSEEN_ETCD: &str = "# With 1.35, Kubespray takes etcd from 3.5 to 3.6. First check that every member runs 3.5.26 or newer. Otherwise the play may stop, or etcd may lose its quorum.";

/// A play with a lower version would take the control plane on them back.
static SERVERS: Upgrader = Upgrader {
    name: "Kubespray control plane node",
    nodes: &[Is::Server],
    takes_latest: true,
    upgrade: &SERVERS_AGAIN,
    server: Some(&SERVERS_AGAIN),
    ..IN_PLACE
};

pub(crate) static WORKERS: Upgrader = Upgrader {
    name: "Kubespray worker",
    nodes: &[LINUX],
    upgrade: &LIMITED,
    if_below: Some(BELOW),
    ..IN_PLACE
};

const IN_PLACE: Upgrader = Upgrader {
    keeps: Keeps::Node,
    leaves_cordons: true,
    ..BY_HAND
};

const UPGRADES: &str = "https://github.com/kubernetes-sigs/kubespray/blob/master/docs/operations/upgrades.md";

/// It is a macro because `concat!` takes no constant. The flags are those of roles/upgrade/pre-upgrade/tasks/main.yml.
macro_rules! drains {
    () => {
        "#! Kubespray drains with `--force --delete-emptydir-data`, which deletes `emptyDir` data and pods without a controller."
    };
}

static REWRITES_MANIFESTS: Precautions = Precautions {
    warning: concat!(
        "#! First move manual edits into the inventory: Kubespray rewrites the static pod manifests, the kubelet's configuration, CoreDNS and kube-proxy. **If kube-apiserver loses `--encryption-provider-config`, encrypted Secrets become unreadable.**
",
        drains!()
    ),
    ..AFTER_BACKUP
};

static REWRITES_KUBELET: Precautions = Precautions {
    warning: concat!(
        "#! First move manual edits of the kubelet's configuration into the inventory: Kubespray rewrites it.
",
        drains!(),
        "
#! It drains a fifth of the workers at once, unless you set `serial`, as with `-e serial=1`."
    ),
    ..NO_PRECAUTIONS
};

const PLAY_FOR_SERVERS: &str = "# Set `kube_version` to `{version}` in the inventory, and run `playbooks/facts.yml` without a limit.
# Then run `upgrade-cluster.yml` with `--limit 'kube_control_plane:etcd'`. It drains and upgrades those nodes, also a worker that is in the group `etcd`.
{wait}";

static CONTROL_PLANE: Row = instruction(UPGRADES, PLAY_FOR_SERVERS).with(&REWRITES_MANIFESTS);

static SERVERS_AGAIN: Row = instruction(UPGRADES, PLAY_FOR_SERVERS)
    .on(Reach::AllNodes)
    .with(&REWRITES_MANIFESTS);

static LIMITED: Row = instruction(
    UPGRADES,
    "# Run `playbooks/facts.yml` without a limit. Then run `upgrade-cluster.yml` with `-e kube_version={version}` and `--limit '{limit}:!kube_control_plane:!etcd'`.
{wait}",
)
.with(&REWRITES_KUBELET);

pub(crate) const NAMES: &str =
    "# `NAMES` are the inventory's names of these nodes, joined by colons: {nodes}.";

const BELOW: &str = "# Keep this version out of the inventory, and keep the limit: it would downgrade the control plane from {control-plane}.";
