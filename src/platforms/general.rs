//! What holds on every platform, and for platforms and upgraders that are not recognised.

use std::ops::RangeInclusive;

use super::row::Tested::Shell;
use super::row::{Purpose, Reach, Row, command, instruction};
use super::spec::{EVERY_MINOR, KubeProxy, SELF_MANAGED, Spec};
use super::upgrader::{BY_HAND, Is, Upgrader};

pub(crate) static UNKNOWN: Spec = Spec {
    notes: &[
        (
            EVERY_MINOR,
            "#! There is no command here, because the platform was not recognised. `--policy` sets only the limits.",
        ),
        ETCD_3_6,
        ETCD_3_7,
    ],
    kube_proxy: KubeProxy::Image,
    upgraders: &[&WINDOWS_HOSTS],
    ..SELF_MANAGED
};

pub(crate) static HOSTS: Upgrader = BY_HAND;

/// Its row is kubeadm's, so it is only for a cluster that may be of kubeadm.
pub(super) static WINDOWS_HOSTS: Upgrader = Upgrader {
    name: "Windows host",
    nodes: &[Is::Windows],
    upgrade: &WINDOWS,
    ..BY_HAND
};

/// For platforms whose procedure upgrades some kubelets without a drain.
pub(super) const RESTARTS_CONTAINERS: (u16, &str) = (
    31,
    "# A kubelet that goes from 1.30 or older to 1.31 or newer [restarts all containers](https://github.com/kubernetes/kubernetes/issues/129385) on its node.
# Where a step upgrades such a kubelet without a drain, plan for a short outage of the node's pods, whatever their disruption budgets allow.",
);

pub(crate) const RELEASE_NOTES: &str =
    "https://github.com/kubernetes/kubernetes/blob/master/CHANGELOG/CHANGELOG-{to}.md";

const CLUSTER_UPGRADE: &str = "https://kubernetes.io/docs/tasks/administer-cluster/cluster-upgrade/";

const DAEMON_SET_UPDATE: &str = "https://kubernetes.io/docs/tasks/manage-daemon/update-daemon-set/";

pub(crate) const SKEW_POLICY: &str = "https://kubernetes.io/releases/version-skew-policy/";

const COMPATIBILITY: &str =
    "https://kubernetes.io/docs/concepts/cluster-administration/compatibility-version/";

pub(crate) static CONTROL_PLANE: Row = instruction(
    CLUSTER_UPGRADE,
    "# Upgrade the control plane to {to} with the tool or the provider that installed it.
# By hand: each kube-apiserver in turn, then kube-controller-manager, kube-scheduler and cloud-controller-manager.
{wait}",
);

pub(crate) static COMPONENT: Row = instruction(
    CLUSTER_UPGRADE,
    "# Bring {component} to {to} with the tool or the provider that installed it, one instance at a time.
{wait}",
);

/// After a step of the control plane that another one follows.
pub(crate) static CLOUD_MANAGER: Row = instruction(
    CLUSTER_UPGRADE,
    "# Bring this add-on to its release for {minor} with the tool that installed it, unless this step has done that. The next upgrade of the control plane needs it.
{wait}",
);

/// After the last such step.
pub(crate) static CLOUD_MANAGER_LAST: Row = instruction(
    CLUSTER_UPGRADE,
    "# Bring this add-on to its release for {minor} with the tool that installed it, unless this step has done that. If its vendor has none yet, it may stay at {awaited} until the next upgrade.",
);

/// The same, if it would be out of policy where it is.
pub(crate) static CLOUD_MANAGER_OUT: Row = instruction(
    CLUSTER_UPGRADE,
    "# Bring this add-on to its release for {minor} with the tool that installed it, unless this step has done that. If its vendor has none yet, bring it to {awaited}, where it may stay until the next upgrade.
{wait}",
);

pub(crate) static EMULATION: Row = instruction(
    COMPATIBILITY,
    "# Set `--emulated-version={to}` with the tool that installed the control plane: for each kube-apiserver in turn, then for the other components.
#! Each restarts for that. A newer binary goes on emulating that version until you raise or remove the flag.
{wait}",
);

pub(crate) static HOST: Row = command(
    Shell,
    CLUSTER_UPGRADE,
    "# The block drains one node at a time, and prints `Upgrade NODE now`.
# Only then, from a second terminal, upgrade that node's kubelet, and a static kube-proxy, to {to} with the tool that installed them.
kubectl drain {node} --ignore-daemonsets
echo Upgrade {node} now.
{wait} --fail-on-newer
kubectl uncordon {node}",
)
.on(Reach::DrainedHosts);

/// Follows [`HOST`] for workers, whose unknown upgrader may replace them.
pub(crate) const OR_REPLACED: &str = "# If your tool or provider replaces nodes, use it in place of the block above, and then run only this one.
{wait}";

/// The same with a rollout list, whose last check refuses a list of names that are gone.
pub(crate) const OR_REPLACED_IN_ROLLOUT: &str = "# If your tool or provider replaces nodes, use it in place of the block above, and then run only this one.
# If a node gets a new name, put that name in the rollout list, also for the last check.
{wait}";

pub(crate) const RENAMED_IN_ROLLOUT: &str =
    "#! Put the name of each new node in the rollout list, also for the last check.";

pub(crate) static WINDOWS: Row = command(
    Shell,
    "https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/upgrading-windows-nodes/",
    "# The block drains one Windows node at a time, and prints `Upgrade NODE now`.
# Only then, from a second terminal, upgrade that node to {to} in PowerShell: with kubeadm, run `kubeadm upgrade node`, stop the kubelet service, replace `kubelet.exe` and start it.
kubectl drain {node} --ignore-daemonsets
echo Upgrade {node} now.
{wait} --fail-on-newer
kubectl uncordon {node}",
)
.on(Reach::DrainedHosts);

/// For a step of [`WINDOWS`] that reaches this minor. <https://github.com/kubernetes/kubernetes/pull/133779>
pub(crate) const WINDOWS_FLAG: (u16, &str) = (
    35,
    "# From 1.35 on, a kubelet does not start with `--pod-infra-container-image`. Remove that flag before you start it: with kubeadm, from `kubeadm-flags.env` and from `StartKubelet.ps1`.",
);

/// For a pool whose image ends. Each platform has its own procedure for it.
pub(super) const NEW_POOL: &str = "# The image of this pool is not built for {to}, so its usual upgrade would fail. Move its nodes to an image that is, and drain each old node before it is removed.
# If an earlier step has already moved them, upgrade their new pool in the usual way.
{wait}";

/// <https://etcd.io/blog/2025/zombie_members_upgrade/>
pub(super) const ETCD_3_6: (RangeInclusive<u16>, &str) = (
    34..=34,
    "# If this step takes your own etcd from 3.5 to 3.6, first bring every member that still runs 3.5 to the latest 3.5, and at least to 3.5.26. Otherwise members that were removed long ago can come back, and etcd loses its quorum.",
);

/// <https://etcd.io/docs/v3.7/upgrades/upgrade_3_7/>
pub(super) const ETCD_3_7: (RangeInclusive<u16>, &str) = (
    37..=37,
    "# If this step takes your own etcd from 3.6 to 3.7, first bring every member to 3.6.11 or newer. Also replace every `--experimental-` flag that you have set for etcd: 3.7 does not start with one.",
);

pub(crate) static DAEMON_SET: Row = command(
    Shell,
    DAEMON_SET_UPDATE,
    "kubectl -n kube-system set image {workload} {container}={repository}:v{tag}
{wait}
kubectl -n kube-system rollout status {workload}",
);

pub(crate) static KUBE_PROXY_IMAGE: Row = instruction(
    DAEMON_SET_UPDATE,
    "# Set the image of these kube-proxy pods to its build for {to}, with the tool that installed them.
{wait}",
);

pub(crate) static KUBE_PROXY_OF_PLATFORM: Row = instruction(
    SKEW_POLICY,
    "# {platform} manages this kube-proxy and would undo a change of its image.
# Bring it to {to} through the platform's add-on settings, or ask its support why it stayed behind.
{wait}",
);

/// For something that an earlier command has already moved.
pub(crate) static ONLY_WAIT: Row = instruction(
    SKEW_POLICY,
    "# An earlier command has started this upgrade. Only wait for it.
{wait}",
)
.on(Reach::Nothing);

pub(crate) static UNFINISHED: Row = instruction(
    SKEW_POLICY,
    "# {platform} upgrades these nodes with the control plane, so its last upgrade has not finished. Find out there what holds them, and let it finish.
{wait}",
);

pub(crate) const ALWAYS_LATEST: &str = "# This upgrade always goes to the version of the control plane, {control-plane}; it cannot stop at {planned}.";

pub(crate) const MAY_REFUSE_TO_SKIP: &str =
    "#! If {platform} refuses to skip minor versions for any pool, plan again with `--node-step one`.";

pub(crate) const WHOLE_GROUP: &str = "# This upgrades all of `{group}`, so it also replaces {others} of it.";

pub(crate) const REST_MAY_MOVE: &str = "# This acts on the whole pool, so it may also replace its {rest}, for example to bring the patch or the image up to date.";

pub(crate) const REST_STAYS: &str = "# This checkbox does not touch the pool's {rest}.";

pub(crate) const DRAIN_MAY_HANG: &str = "#! If a drain repeats `Cannot evict pod`, a PodDisruptionBudget holds it: look for Pending pods and cordoned nodes. A block that you stop leaves its node cordoned, so print the runbook again.";

pub(crate) const ONLY_WORKER: &str = "#! No other node takes the pods of {workers}: they stop until their node is uncordoned, and a PodDisruptionBudget on them holds the drain.";

pub(crate) const OTHERS_RUN: &str = "#! A block for a control-plane host first waits until the other hosts run, excluded ones too. A host shows as down only after a minute or two, so leave that time after you reboot one.";

pub(crate) const GONE_FOR_GOOD: &str = "#! If a host is gone for good, remove its member of etcd and its Node as your platform describes it, and print the runbook again.
#! If that leaves two members, they have no quorum while one restarts: join a new host after the removal, or expect the API to be away for about a minute in each block that restarts etcd.";

pub(crate) const THESE_NODES: &str = "# The nodes are {nodes}.";

pub(crate) const WAIT_MAY_END_EARLY: &str = "# The wait cannot tell these nodes from older ones that stay, so it may end too early. Before you go on, check with `kubectl get nodes` that all of them run {to}.";

pub(crate) const WAIT_OF_OTHERS: &str =
    "# The wait asks only for {awaited}, because it also selects nodes that stay at that version.";

pub(crate) const STAYS_CORDONED: &str =
    "# The block does not uncordon a node that is cordoned today: a checkbox below does.";

pub(crate) const UNCORDONS_SCHEDULABLE: &str = "# The block uncordons only the nodes that were schedulable before their drain. The pods of all the others must fit elsewhere.";

pub(crate) const LEAVES_CORDONED: &str = "# The block does not uncordon a node that is cordoned today and marked for removal. If the node is to stay, uncordon it yourself afterwards.";

const DRAINS: &str = "https://kubernetes.io/docs/tasks/administer-cluster/safely-drain-node/";

pub(crate) static UNCORDON: Row = command(
    Shell,
    DRAINS,
    "# Node `{host}` is cordoned, as after an interrupted block, and takes no new pods. Uncordon it, unless you cordoned it for another reason. The block first waits until it is Ready.
{wait}
kubectl uncordon {node}",
)
.on(Reach::Hosts)
.to(Purpose::Uncordon);

/// No wait holds for a node whose version was not read.
pub(crate) static UNCORDON_UNREAD: Row = instruction(
    DRAINS,
    "# Node `{host}` is cordoned, and takes no new pods. When it is Ready, run `kubectl uncordon` for it, unless you cordoned it for another reason.",
)
.to(Purpose::Uncordon);

pub(crate) static UNCORDON_MANY: Row = command(
    Shell,
    DRAINS,
    "# Many nodes are cordoned, and take no new pods. This lists them. Run `kubectl uncordon` for each that is Ready, unless you cordoned it for another reason.
kubectl get nodes --field-selector spec.unschedulable=true",
)
.to(Purpose::Uncordon);

pub(crate) const BUT_NOT_TOO_NEW: &str = "# Leave out the workers whose kubelet has a newer minor version than {oldest}: pods may not start there.";

pub(crate) static CORDON_TOO_NEW: Row = instruction(
    SKEW_POLICY,
    "# These workers have a newer kubelet than the oldest kube-apiserver, so pods may not start there, even on a Ready node: {nodes}.
# Cordon each or leave it cordoned, also if a drain needs room, unless all workers are too new or you know that new pods start there. If you cordon one now, print the runbook again.
# Uncordon each when it is no longer too new, unless you cordoned it for another reason.",
);

/// It says when, because the full screen shows it beside the command of its step.
pub(crate) static NO_LONGER_TOO_NEW: Row = instruction(
    SKEW_POLICY,
    "# Once every kube-apiserver runs {minor}{unemulated}, workers with that kubelet are no longer too new: {nodes}.
# Then uncordon each that is Ready, unless you cordoned it for another reason.",
)
.to(Purpose::Uncordon);

pub(crate) const NOT_READY: &str =
    "# These nodes are NotReady. Repair or remove them first: a drain may not end.";

pub(crate) static NODES_BACK: Row = instruction(
    SKEW_POLICY,
    "# Take these nodes back to {to}, one at a time: drain a node, then replace it by one with kubelet {to}.
{wait}",
);

pub(crate) static CONTROL_PLANE_NODE_BACK: Row = instruction(
    SKEW_POLICY,
    "# Drain this node, install kubelet {to}, restart the kubelet, and uncordon the node.
# Do not reset or replace it: it may hold etcd's data and the certificates.
{wait}",
);

pub(crate) static CONTROL_PLANE_BACK: Row = instruction(
    COMPATIBILITY,
    "# Set each kube-apiserver back to {to} with the tool that installed it, one at a time. Leave etcd as it is.
# Kubernetes documents no downgrade, so try this on a copy of the cluster first.
{wait}",
);

/// An item of the lists before and after the steps, which bring their own text.
pub(crate) static CHECK: Row = instruction(CLUSTER_UPGRADE, "");

/// For the platform's kube-proxy after an interrupted control plane step, where no command repeats that step.
pub(crate) static GOES_ON: Row = instruction(
    SKEW_POLICY,
    "# {platform} updates kube-proxy at the end of a control plane upgrade, so only wait. If it stays behind, find out there why that upgrade has not finished.
{wait}",
)
.on(Reach::Nothing);

/// In place of a command that sets the version of the whole cluster.
pub(crate) static OLDER_SERVERS: Row = instruction(
    SKEW_POLICY,
    "# A part of the control plane is newer than {minor}, and the command of {platform} for the whole cluster would take it back. Upgrade only the older control-plane hosts to {to}, each by itself.
{wait}",
);

pub(crate) const PATCH_NOT_CHOSEN: &str = "# {platform} decides when this gets {typed}, so the wait is only for {minor}. The report shows which patch runs.";

pub(crate) const VERIFIES_MINOR: &str =
    "# The check is for {minor}, because {platform} decides when its own parts get {typed}.";

pub(crate) const WAITS_FOR_PATCH: &str = "# The wait asks for that patch on the nodes that you upgrade.";

pub(crate) const NO_PRE_RELEASE: &str = "# This installs the release {tag}, and not the pre-release {typed}.";

/// In place of a command that would lower the build of one node, or take the others above the control plane's.
pub(crate) static ABOVE_CONTROL_PLANE: Row = instruction(
    SKEW_POLICY,
    "# A node of this pool is newer than the control plane, and a pool has only one version. Plan again with `--target {version}`, which upgrades the control plane first.
{wait}",
);

pub(crate) const HIGHER_PATCH: &str = "# This installs {version} and not {typed}, because it would otherwise take back what runs {version} already.";

pub(crate) static PRINT_AGAIN: Row = command(
    Shell,
    CLUSTER_UPGRADE,
    "# If a block stops or is interrupted, repair the cause and print this runbook again. It lists what is left.
kubectl skew {question} --allow-reached -o runbook",
);

pub(crate) static GO_ON: Row = command(
    Shell,
    CLUSTER_UPGRADE,
    "# **Verify the patch, and go on.** Nodes of older minor versions are not in this plan. The block waits for all that was patched, and then prints the runbook again for them.
{wait}
kubectl skew {question} --allow-reached -o runbook",
);

pub(crate) static VERIFY: Row = command(
    Shell,
    CLUSTER_UPGRADE,
    "# **Verify the whole cluster.** The block checks that no step is left, and that the nodes, the control plane and kube-proxy run.
# It does not check workloads, or add-ons such as CoreDNS and the CNI, so look at them afterwards.
{wait}
kubectl skew {question} --verify",
)
.to(Purpose::Verify);
