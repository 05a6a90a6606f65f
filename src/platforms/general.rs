//! What holds on every platform, and for platforms and upgraders that are not recognised.

use std::ops::RangeInclusive;

use super::spec::{Backup, Datastore, EVERY_MINOR, KubeProxyUpdate, PlatformSpec, SELF_MANAGED};
use super::template::Tested::Shell;
use super::template::{
    MinorNote, TaskPurpose, TaskScope, TaskTemplate, command_template, instruction_template,
};
use super::upgrader::{BY_HAND, NodeCondition, NodeUpgrader};

pub(crate) static UNKNOWN: PlatformSpec = PlatformSpec {
    notes: &[
        (
            EVERY_MINOR,
            "#! There is no command, because the platform was not recognised. `--policy` sets only the limits.",
        ),
        ETCD_3_6,
        ETCD_3_7,
    ],
    installs_any_version: true,
    kube_proxy: KubeProxyUpdate::Image,
    upgraders: &[&WINDOWS_HOSTS],
    ..SELF_MANAGED
};

pub(crate) static HOSTS: NodeUpgrader = NodeUpgrader {
    is_unknown: true,
    ..BY_HAND
};

/// Windows nodes that the operator upgrades one by one. The procedure is kubeadm's, so this is only for a cluster that
/// kubeadm may have installed.
pub(super) static WINDOWS_HOSTS: NodeUpgrader = NodeUpgrader {
    name: "Windows host",
    nodes: &[NodeCondition::Windows],
    upgrade: &WINDOWS,
    ..BY_HAND
};

/// The warning that kubelet 1.31 restarts all containers, for platforms whose procedure upgrades some kubelets without a
/// drain.
pub(super) const RESTARTS_CONTAINERS: MinorNote = MinorNote::new(
    31,
    "# **Plan for a short outage of pods** wherever a step upgrades a kubelet from 1.30 or older to 1.31 or newer without a drain.
# The kubelet then [restarts all containers](https://github.com/kubernetes/kubernetes/issues/129385) on its node, whatever their PodDisruptionBudgets allow.",
);

pub(crate) const RELEASE_NOTES: &str =
    "https://github.com/kubernetes/kubernetes/blob/master/CHANGELOG/CHANGELOG-{to}.md";

const CLUSTER_UPGRADE: &str = "https://kubernetes.io/docs/tasks/administer-cluster/cluster-upgrade/";

const DAEMON_SET_UPDATE: &str = "https://kubernetes.io/docs/tasks/manage-daemon/update-daemon-set/";

pub(crate) const SKEW_POLICY: &str = "https://kubernetes.io/releases/version-skew-policy/";

const COMPATIBILITY: &str =
    "https://kubernetes.io/docs/concepts/cluster-administration/compatibility-version/";

pub(crate) static CONTROL_PLANE: TaskTemplate = instruction_template(
    CLUSTER_UPGRADE,
    "# Upgrade the control plane to {to} with the tool or provider that installed it.
# If you do it manually, upgrade each kube-apiserver in turn, then kube-controller-manager, kube-scheduler and cloud-controller-manager.
{wait}",
);

/// The checkbox with the preflight check, above an instruction that begins a control plane upgrade. A template that begins
/// one with a command has `{preflight}` itself.
pub(crate) static PREFLIGHT: TaskTemplate = command_template(
    Shell,
    SKEW_POLICY,
    "# **Check that the control plane may move to {minor}.**
# Go on only if this preflight check says GO.
{preflight}",
)
.marked_as_dry_run_or_diff();

/// The backup with etcdctl, which fits kubeadm, and is the best guess for an unknown platform.
pub(super) const BACKUP: Backup = Backup {
    how: "",
    source: "https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/#backing-up-an-etcd-cluster",
    datastore: Datastore::NotShown,
    is_on_server: true,
};

/// The words that begin both checkboxes for a backup. It is a macro because `concat!` takes no constant.
macro_rules! back_up {
    () => {
        "# **Back up {unless:no-etcd|etcd}{if:no-etcd|the datastore}**{if:maybe-etcd| or your other datastore}"
    };
}

/// The first line of the backup in "Before you start".
pub(crate) const FIRST_BACKUP: &str = concat!(back_up!(), ", and test the restore{link}.");

/// The last line of both checkboxes, if the backup is a file on a server.
pub(crate) const COPY_BACKUP: &str = "# Then copy the {unless:no-etcd|snapshot}{if:no-etcd|backup} off the server, which the upgrade can break or replace. The files of a backup hold secrets.";

/// The checkbox with which a later step begins that cannot be rolled back. Days can lie between the steps.
pub(crate) static NEW_BACKUP: TaskTemplate =
    instruction_template(BACKUP.source, concat!(back_up!(), " again.")).with_purpose(TaskPurpose::Chore);

pub(crate) const PREFLIGHT_STOPS: &str = "#? **The preflight check says STOP.** Do not start the upgrade. Do what it says, or print the runbook again.";

pub(crate) const TOO_EARLY: &str = "#? **`wait kube-apiserver` fails at once.** Those commands changed nothing: an earlier step for the control plane is not done, or a kube-apiserver is down. Do not remove that line. Print the runbook again.";

pub(crate) const NO_PREFLIGHT: &str = "# This step has no preflight check, because {why}.";

pub(crate) static COMPONENT: TaskTemplate = instruction_template(
    CLUSTER_UPGRADE,
    "# Bring {component} to {to} with the tool or provider that installed it, one instance at a time.
{wait}",
);

/// Upgrades the cloud-controller-manager after a control plane step that another one follows.
pub(crate) static CLOUD_MANAGER: TaskTemplate = instruction_template(
    CLUSTER_UPGRADE,
    "# Unless this step has done so, upgrade cloud-controller-manager to its release for {minor} with the tool that installed it. The next control plane upgrade needs that.
{wait}",
);

/// Upgrades the cloud-controller-manager after the last control plane step, if it may also stay where it is.
pub(crate) static CLOUD_MANAGER_LAST: TaskTemplate = instruction_template(
    CLUSTER_UPGRADE,
    "# Unless this step has done so, upgrade cloud-controller-manager to its release for {minor} with the tool that installed it. If its vendor has none yet, it may stay at {awaited} until the next upgrade.",
);

/// Upgrades the cloud-controller-manager after the last control plane step, if it would be out of policy where it is.
pub(crate) static CLOUD_MANAGER_OUT: TaskTemplate = instruction_template(
    CLUSTER_UPGRADE,
    "# Unless this step has done so, upgrade cloud-controller-manager to its release for {minor} with the tool that installed it. If its vendor has none yet, bring it to {awaited}, where it may stay until the next upgrade.
{wait}",
);

pub(crate) static EMULATION: TaskTemplate = instruction_template(
    COMPATIBILITY,
    "# Set `--emulated-version={to}` with the tool that installed the control plane: for each kube-apiserver in turn, then for the other components.
#! Each one restarts. A newer binary emulates that version until you raise or remove the flag.
{wait}",
);

pub(crate) static HOST: TaskTemplate = command_template(
    Shell,
    CLUSTER_UPGRADE,
    "# Only when the commands have drained a node and print `Upgrade NODE now`, upgrade its kubelet and any static kube-proxy to {to}. Do that from a second terminal, with the tool that installed them.
kubectl drain {node} --ignore-daemonsets
echo Upgrade {node} now.
{wait} --fail-on-newer
kubectl uncordon {node}",
)
.with_scope(TaskScope::DrainedHosts);

/// The lines that follow the commands of [`HOST`] for workers whose upgrade tool is unknown, and so may replace them.
pub(crate) const OR_REPLACED: &str = "# If your tool or provider replaces nodes, use it instead of the commands above{if:apiservers-first| that drain them}, and then run only these.
{wait}";

/// [`OR_REPLACED`] for a plan with `--rollout`. It asks to put the new node names in that list, because the last check
/// refuses a list of names that are gone.
pub(crate) const OR_REPLACED_IN_ROLLOUT: &str = "# If your tool or provider replaces nodes, use it instead of the commands above{if:apiservers-first| that drain them}, and then run only these.
# Put each new node name in the rollout list, also for the last check.
{wait}";

pub(crate) const RENAMED_IN_ROLLOUT: &str =
    "#! Put the name of each new node in the rollout list, also for the last check.";

pub(crate) static WINDOWS: TaskTemplate = TaskTemplate {
    if_crossing: Some(WINDOWS_FLAG),
    ..DRAIN_AND_UPGRADE_WINDOWS
};

const DRAIN_AND_UPGRADE_WINDOWS: TaskTemplate = command_template(
    Shell,
    "https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/upgrading-windows-nodes/",
    "# Only when the commands have drained a node and print `Upgrade NODE now`, upgrade it to {to} from a second terminal, in PowerShell.
# With kubeadm: run `kubeadm upgrade node`, stop the kubelet service, replace `kubelet.exe`, and start the service.
kubectl drain {node} --ignore-daemonsets
echo Upgrade {node} now.
{wait} --fail-on-newer
kubectl uncordon {node}",
)
.with_scope(TaskScope::DrainedHosts);

/// The note to remove a kubelet flag that 1.35 refuses, for an upgrade of Windows nodes ([`WINDOWS`]) that reaches that
/// minor.
/// <https://github.com/kubernetes/kubernetes/pull/133779>
const WINDOWS_FLAG: MinorNote = MinorNote::new(
    35,
    "# Before you start the kubelet, remove `--pod-infra-container-image`: 1.35 and later do not start with it. With kubeadm, it is in `kubeadm-flags.env` and `StartKubelet.ps1`.",
);

/// The instruction to move a pool to another node image, because its own is not built for the new minor. Each platform has
/// its own procedure for that.
pub(super) const NEW_POOL: &str = "# Move this pool's nodes to an image that is built for {to}: theirs is not, so the usual upgrade would fail. Drain each old node before it is removed.
# If an earlier step has moved them, upgrade their new pool as usual.
{wait}";

/// The note for the step that may bring etcd 3.6. <https://etcd.io/blog/2025/zombie_members_upgrade/>
pub(super) const ETCD_3_6: (RangeInclusive<u16>, &str) = (
    34..=34,
    "# {unless:ready-for-etcd-3.6}If this step upgrades your own etcd from 3.5 to 3.6, first upgrade every member that still runs 3.5 to the latest 3.5, at least 3.5.26. Otherwise long-removed members can return, and etcd loses quorum.",
);

/// The note for the step that may bring etcd 3.7. <https://etcd.io/docs/v3.7/upgrades/upgrade_3_7/>
pub(super) const ETCD_3_7: (RangeInclusive<u16>, &str) = (
    37..=37,
    "# If this step upgrades your own etcd from 3.6 to 3.7, first {unless:ready-for-etcd-3.7|upgrade every member to 3.6.11 or newer, and }replace each `--experimental-` flag that you have set for etcd. 3.7 does not start with one.",
);

pub(crate) static DAEMON_SET: TaskTemplate = command_template(
    Shell,
    DAEMON_SET_UPDATE,
    "kubectl -n kube-system set image {workload} {container}={repository}:v{tag}
{wait}
{unless:workers-stay-down}kubectl -n kube-system rollout status {workload}",
);

pub(crate) static KUBE_PROXY_IMAGE: TaskTemplate = instruction_template(
    DAEMON_SET_UPDATE,
    "# Set the image of these kube-proxy pods to its build for {to}, with the tool that installed them.
{wait}",
);

pub(crate) static KUBE_PROXY_OF_PLATFORM: TaskTemplate = instruction_template(
    SKEW_POLICY,
    "# {platform} manages this kube-proxy and would undo a change of its image.
# Upgrade it to {to} in the platform's add-on settings, or ask its support why it stayed behind.
{wait}",
);

/// The task that only waits for an upgrade that an earlier command has already started.
pub(crate) static ONLY_WAIT: TaskTemplate = instruction_template(
    SKEW_POLICY,
    "#. An earlier command has started this upgrade. Only wait for it.
{wait}",
)
.with_scope(TaskScope::Nothing);

pub(crate) static UNFINISHED: TaskTemplate = instruction_template(
    SKEW_POLICY,
    "# {platform} upgrades these nodes with the control plane, so its last upgrade has not finished. Find out there what blocks them, and let it finish.
{wait}",
);

pub(crate) const ALWAYS_LATEST: &str = "# This upgrade always goes to the version of the control plane, {control-plane}; it cannot stop at {planned}.";

pub(crate) const MAY_REFUSE_TO_SKIP: &str = "#? {unless:node-step-one}**{platform} refuses to skip minor versions.** Plan again with `--node-step one`.";

pub(crate) const WHOLE_GROUP: &str = "# This upgrades all of `{group}`, so it also replaces {others} of it.";

pub(crate) const REST_MAY_MOVE: &str =
    "# This may also replace the pool's {rest}, for example to update the patch or image.";

pub(crate) const REST_OF_ROLE_MAY_MOVE: &str =
    "# This may also replace the {rest} with that role, for example to update the patch or image.";

pub(crate) const ROLE_OUTSIDE_POOL_MAY_MOVE: &str = "# This may also replace {rest} with that role outside the pool, for example to update the patch or image.";

pub(crate) const REST_STAYS: &str = "# This does not touch the pool's {rest}.";

pub(crate) const DRAIN_MAY_HANG: &str = "#? **A drain repeats `Cannot evict pod`.** A PodDisruptionBudget blocks it: look for Pending pods and cordoned nodes. If you stop the commands, the node stays cordoned, so print the runbook again.";

pub(crate) const ONLY_WORKER: &str = "#! No other node takes the pods of {workers}: they stop until their node is uncordoned, and a PodDisruptionBudget on them blocks the drain.";

pub(crate) const OTHERS_RUN: &str = "#! Each node's commands first wait until the other control plane nodes run{if:excluded|, even excluded ones}. After rebooting one, wait two minutes: a dead node can look Ready that long.";

pub(crate) const MAY_BE_LOST: &str = "# If this node is permanently lost, skip its commands. Remove its etcd member and Node as your platform describes, join a new node, and print the runbook again.";

pub(crate) const GONE_FOR_GOOD: &str = "#! {if:two-members}{if:etcd-pods|etcd has only two members, so}{unless:etcd-pods|With two members of etcd,} the API stops for about a minute whenever one restarts.
#? **A control plane node is permanently lost.** Remove its etcd member and Node as your platform describes, join a new node, and print the runbook again.{unless:over-three-members| While etcd is left with two members, each restart of one loses quorum: the API stops for about a minute.}";

/// The advice for an operator who has pressed Ctrl-C, under "If this step fails" in every step that uses `ssh`.
pub(crate) const CTRL_C: &str =
    "#? **You pressed Ctrl-C.** An `ssh` command may still run on the node. Let it end.";

pub(crate) const THESE_NODES: &str = "# The nodes are {nodes}.";

pub(crate) const WAIT_MAY_END_EARLY: &str = "# Before you go on, check with `kubectl get nodes` that all these nodes run {to}. The wait may end too early, because it cannot tell them from older nodes that stay.";

pub(crate) const WAIT_OF_OTHERS: &str =
    "# The wait asks only for {awaited}, because it also selects nodes that stay at that version.";

pub(crate) const STAYS_CORDONED: &str =
    "# The commands do not uncordon a node that is cordoned today: a checkbox below does.";

pub(crate) const UNCORDONS_SCHEDULABLE: &str = "# The commands uncordon only the nodes that were schedulable before their drain. The pods of all the others must fit elsewhere.";

pub(crate) const LEAVES_CORDONED: &str = "# The commands do not uncordon a node that is cordoned today and marked for removal. To keep the node, uncordon it yourself afterwards.";

const DRAINS: &str = "https://kubernetes.io/docs/tasks/administer-cluster/safely-drain-node/";

pub(crate) static UNCORDON: TaskTemplate = command_template(
    Shell,
    DRAINS,
    "# **Uncordon `{host}`.**
# It is cordoned, as after an interrupted drain, and takes no new pods. Skip this if you cordoned it for another reason. The commands first wait until it is Ready.
{wait}
kubectl uncordon {node}",
)
.with_scope(TaskScope::Hosts)
.with_purpose(TaskPurpose::Uncordon);

/// Uncordons a node whose version was not read. It is an instruction, because no wait could end for such a node.
pub(crate) static UNCORDON_UNREAD: TaskTemplate = instruction_template(
    DRAINS,
    "# **Uncordon `{host}`.**
# It is cordoned, and takes no new pods. When it is Ready, run `kubectl uncordon` for it, unless you cordoned it for another reason.",
)
.with_purpose(TaskPurpose::Uncordon);

pub(crate) static UNCORDON_MANY: TaskTemplate = command_template(
    Shell,
    DRAINS,
    "# **Uncordon nodes.**
# Many nodes are cordoned, and take no new pods. This lists them. Run `kubectl uncordon` for each that is Ready, unless you cordoned it for another reason.
kubectl get nodes --field-selector spec.unschedulable=true",
)
.with_purpose(TaskPurpose::Uncordon);

pub(crate) const BUT_NOT_TOO_NEW: &str = "# Leave out the workers whose kubelet has a newer minor version than {oldest}: pods may not start there.";

pub(crate) static CORDON_TOO_NEW: TaskTemplate = instruction_template(
    SKEW_POLICY,
    "# **Cordon the workers that are too new**: {nodes}. Their kubelet is newer than the oldest kube-apiserver, so pods may not start there, even on a Ready node.
# - Keep each cordoned, even if a drain needs the capacity, unless all workers are too new or you know that new pods start there.
# - If you cordon one now, print the runbook again.
# - Uncordon each when it is no longer too new, unless you cordoned it for another reason.",
);

/// Uncordons the workers whose kubelet is no longer newer than the control plane after a step. The text says when, because
/// the interactive view shows it beside the command of that step.
pub(crate) static NO_LONGER_TOO_NEW: TaskTemplate = instruction_template(
    SKEW_POLICY,
    "# **Uncordon nodes.**
# Once every kube-apiserver runs {minor}{unemulated}, workers with that kubelet are no longer too new: {nodes}.
# Then uncordon each that is Ready, unless you cordoned it for another reason.",
)
.with_purpose(TaskPurpose::Uncordon);

pub(crate) const NOT_READY: &str =
    "# These nodes are NotReady. Repair or remove them first: a drain may not end.";

pub(crate) static NODES_BACK: TaskTemplate = instruction_template(
    SKEW_POLICY,
    "# Downgrade these nodes one at a time: drain a node, then replace it with one that has kubelet {to}.
{wait}",
)
.that_replaces_nodes_under_new_names();

pub(crate) static CONTROL_PLANE_NODE_BACK: TaskTemplate = instruction_template(
    SKEW_POLICY,
    "# Drain this node, install kubelet {to}, restart the kubelet, and uncordon the node.
# Do not reset or replace it: it may hold etcd's data and the certificates.
{wait}",
);

pub(crate) static CONTROL_PLANE_BACK: TaskTemplate = instruction_template(
    COMPATIBILITY,
    "# Set each kube-apiserver back to {to} with the tool that installed it, one at a time. Leave etcd as it is.
{wait}",
);

/// The empty template for an item of the checklists before and after the steps. Each item brings its own text.
pub(crate) static CHECK: TaskTemplate = instruction_template(CLUSTER_UPGRADE, "");

/// Only waits for the platform's kube-proxy after an interrupted control plane step, where no command repeats that step.
pub(crate) static GOES_ON: TaskTemplate = instruction_template(
    SKEW_POLICY,
    "# {platform} updates kube-proxy at the end of a control plane upgrade, so only wait. If it stays behind, find out there why that upgrade has not finished.
{wait}",
)
.with_scope(TaskScope::Nothing);

/// Upgrades only the older servers, where the command for the whole cluster would downgrade a newer one.
pub(crate) static OLDER_SERVERS: TaskTemplate = instruction_template(
    SKEW_POLICY,
    "# Upgrade only the older control plane nodes to {to}, each by itself. The command of {platform} for the whole cluster would downgrade the part that is newer than {minor}.
{wait}",
);

pub(crate) const PATCH_NOT_CHOSEN: &str = "# {platform} decides when this gets {typed}, so the wait is only for {minor}. The report shows which patch runs.";

pub(crate) const VERIFIES_MINOR: &str =
    "# The check is for {minor}, because {platform} decides when its own parts get {typed}.";

pub(crate) const WAITS_FOR_PATCH: &str = "# The wait asks for that patch on the nodes that you upgrade.";

pub(crate) const NO_PRE_RELEASE: &str = "# This installs the release {tag}, and not the pre-release {typed}.";

/// Asks to plan again when one node of a pool has a newer build than the control plane. The usual command would downgrade
/// that node, or take the others above the control plane.
pub(crate) static ABOVE_CONTROL_PLANE: TaskTemplate = instruction_template(
    SKEW_POLICY,
    "# Plan again with `--target {version}`, which upgrades the control plane first. A node of this pool is newer than the control plane, and a pool has only one version.
{wait}",
)
.that_asks_to_replan();

pub(crate) const HIGHER_PATCH: &str =
    "# This installs {version}, because {typed} would downgrade what runs {version} already.";

pub(crate) static PRINT_AGAIN: TaskTemplate = command_template(
    Shell,
    CLUSTER_UPGRADE,
    "kubectl skew {question} --allow-reached -o runbook",
);

pub(crate) static GO_ON: TaskTemplate = command_template(
    Shell,
    CLUSTER_UPGRADE,
    "# **Verify the patch, and go on.** This waits for all that was patched. It then prints the runbook again, for the nodes of older minor versions that this plan leaves out.
{wait}
kubectl skew {question} --allow-reached -o runbook",
);

pub(crate) static VERIFY: TaskTemplate = command_template(
    Shell,
    CLUSTER_UPGRADE,
    "# **Verify the whole cluster.** This checks that no step is left, and that nodes, control plane and kube-proxy run.
# Check workloads and add-ons (CoreDNS, CNI) yourself.
{wait}
kubectl skew {question} --verify",
)
.with_purpose(TaskPurpose::Verify);
