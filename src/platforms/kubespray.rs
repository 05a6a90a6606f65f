//! Kubespray, which runs kubeadm from plain binaries, and has its own unit for the kubelet. `advice::kubespray` limits its
//! play to the workers of a step.

use super::general;
use super::hazards::{ETCD_3_6, EtcdUpgrade, Source, SourcedHint};
use super::kubeadm;
use super::spec::{Lockstep, OperatorInput, PlatformSpec, UpgradeBehaviour, undocumented_rollback};
use super::template::Tested::Shell;
use super::template::{
    AFTER_BACKUP, ChecklistTopic, NO_PRECAUTIONS, Precautions, SpecialProcedure, TaskScope, TaskTemplate,
    command_template,
};
use super::upgrader::{BY_HAND, KeptByUpgrade, LINUX, NodeCondition, NodeUpgrader};

/// The argument that shows Kubespray on a kube-apiserver of kubeadm. Clusters that were built without kubeadm use that
/// folder too.
pub(super) const ARGUMENT: &str = "--client-ca-file=/etc/kubernetes/ssl/ca.crt";

pub(crate) static SPEC: PlatformSpec = PlatformSpec {
    title: "Kubespray",
    control_plane: &CONTROL_PLANE,
    notes: &[general::ETCD_3_7],
    asks: &[
        OperatorInput {
            word: "inventory",
            variable: "INVENTORY",
            meaning: "the absolute path of this cluster's Ansible inventory",
        },
        OperatorInput {
            word: "kubespray",
            variable: "KUBESPRAY_{minor}",
            meaning: "the folder of the Kubespray release for {minor}",
        },
    ],
    habits: UpgradeBehaviour {
        // Workers must skip no release of Kubespray, and only their play repairs [`KUBE_PROXY_LEFT`].
        lockstep: Lockstep::Needed,
        lagging_workers: None,
        sets_one_version: true,
        source: UPGRADES,
        ..kubeadm::PLAIN.habits
    },
    upgraders: &[&SERVERS, &WORKERS, &general::WINDOWS_HOSTS],
    before: &[(
        ChecklistTopic::Tools,
        "# Each step needs a [Kubespray release](https://github.com/kubernetes-sigs/kubespray/releases) whose `checksums.yml` lists that step's exact patch.
# Skip no minor release of Kubespray, and read the notes of each.",
    )],
    refuses_cgroup_v1: Some(SourcedHint {
        text: "set kubelet_fail_cgroup_v1: false in the inventory, and add SystemVerification to \
               kubeadm_ignore_preflight_errors",
        source: Source {
            url: "https://github.com/kubernetes-sigs/kubespray/blob/master/roles/kubespray_defaults/defaults/main/main.yml",
            date: "2027-01-05",
        },
    }),
    blocked_drain_hint: Some(SourcedHint {
        text: "By default Kubespray tries a drain four times for six minutes, and then uncordons the node and fails.",
        source: Source {
            url: "https://github.com/kubernetes-sigs/kubespray/blob/master/roles/upgrade/pre_upgrade/defaults/main.yml",
            date: "2027-01-05",
        },
    }),
    way_back: Some(undocumented_rollback("Kubespray", UPGRADES)),
    supports_downgrade: true,
    upgrades_runtime: true,
    ..kubeadm::PLAIN
};

/// The Kubernetes minor with which Kubespray brings etcd 3.6, and that upgrade of etcd. Kubespray keeps etcd 3.5 one minor
/// longer than kubeadm: `etcd_supported_versions` in
/// <https://github.com/kubernetes-sigs/kubespray/blob/master/roles/kubespray_defaults/vars/main/main.yml>
pub(crate) static ETCD: (u16, &EtcdUpgrade) = (35, &ETCD_3_6);

/// The note to check etcd's version by hand, where etcd runs as a service and so does not show it. Kubespray refuses to
/// upgrade an etcd that is too old: `roles/etcd/tasks/clean_v2_store.yml`.
pub(crate) const UNSEEN_ETCD: &str = "# With 1.35, Kubespray takes etcd from 3.5 to 3.6. First check that every member runs 3.5.26 or newer. Otherwise the play may stop, or etcd may lose its quorum.";

/// The note that etcd is briefly down: `roles/etcd/tasks/clean_v2_store.yml` stops and starts the service on all hosts at
/// once.
pub(crate) const STOPS_ETCD: &str =
    "# With 1.35, the play stops all members of etcd 3.5 together, so the API is briefly down.";

/// The reminder to run a play for a worker. The control plane's play runs `kubeadm init phase addon kube-proxy`, and only
/// roles/kubernetes/kubeadm/tasks/main.yml sets the address back.
pub(crate) const KUBE_PROXY_LEFT: &str = "# **Run the play for a worker soon**, unless the cluster has an external load balancer.
# The play for the control plane points kube-proxy at the first control plane node alone, so it gets no updates while that node is down. Only a play with a worker repairs that.";

/// How Kubespray upgrades control plane nodes. They always get the control plane's version, because a playbook run with a
/// lower one would downgrade the control plane on them.
static SERVERS: NodeUpgrader = NodeUpgrader {
    name: "Kubespray control plane node",
    nodes: &[NodeCondition::Server],
    takes_latest: true,
    upgrade: &SERVERS_AGAIN,
    server: Some(&SERVERS_AGAIN),
    ..IN_PLACE
};

static WORKERS: NodeUpgrader = NodeUpgrader {
    name: "Kubespray worker",
    nodes: &[LINUX],
    // A lower version would also reach a newer worker that the input lacks.
    takes_latest: true,
    upgrade: &LIMITED,
    ..IN_PLACE
};

const IN_PLACE: NodeUpgrader = NodeUpgrader {
    keeps: KeptByUpgrade::Node,
    leaves_cordons: true,
    ..BY_HAND
};

const UPGRADES: &str = "https://github.com/kubernetes-sigs/kubespray/blob/master/docs/operations/upgrades.md";

/// The warning about Kubespray's drains. It is a macro because `concat!` takes no constant. The flags are those of
/// `roles/upgrade/pre_upgrade/tasks/main.yml`.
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

/// The template text that runs both playbooks of an upgrade with `--limit`. Ansible takes Kubespray's `ansible.cfg` from
/// the working directory. Only a subshell goes there, so that the files in the flags of `kubectl skew` are still found.
macro_rules! play {
    ($lead:literal, $limit:literal) => {
        concat!(
            $lead,
            "#! {unless:1.32}Before Kubespray 2.28, begin `kube_version` with a `v`, also in the command.
{preflight}
( cd {kubespray}
ansible-playbook playbooks/facts.yml -b -i {inventory}
ansible-playbook upgrade-cluster.yml -b -i {inventory} -e kube_version={version} --limit ",
            $limit,
            " )
{wait}"
        )
    };
}

const PLAY_FOR_SERVERS: &str = play!(
    "# First set `kube_version` in the inventory to the version in the command, so that later plays keep it.
# The play drains and upgrades the control plane nodes, and also a worker that is in the group `etcd`.
",
    "kube_control_plane:etcd"
);

static CONTROL_PLANE: TaskTemplate = command_template(Shell, UPGRADES, PLAY_FOR_SERVERS)
    .with_precautions(&REWRITES_MANIFESTS)
    .with_special_procedure(SpecialProcedure::ControlPlanePlay);

static SERVERS_AGAIN: TaskTemplate = CONTROL_PLANE.with_scope(TaskScope::AllNodes);

static LIMITED: TaskTemplate = command_template(Shell, UPGRADES, play!("", "{limit}"))
    .with_precautions(&REWRITES_KUBELET)
    .with_special_procedure(SpecialProcedure::WorkerPlay);

pub(crate) const ALL_WORKERS: &str = "'kube_node:!kube_control_plane:!etcd'";

/// The warning for workers that would skip a minor release of Kubespray. Each such release adds one minor of Kubernetes,
/// and its guide ([`UPGRADES`]) forbids skipping one.
pub(crate) const SKIPS_RELEASE: &str = "# **This play skips a minor release of Kubespray, which is unsupported**, unless the last play for {skipping} ran with this release or the one before.
# Instead, you can [replace each such worker](https://github.com/kubernetes-sigs/kubespray/blob/master/docs/operations/nodes.md) with `scale.yml` and `remove-node.yml`, and then print the runbook again.";

pub(crate) const NAMES: &str = "#! If the inventory has other names for these nodes, put those in the limit.";
