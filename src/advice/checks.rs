//! The sentences of the lists before and after the steps that hold on any platform. `checklist` chooses among them.
//!
//! Only the runbook has checkboxes, so what was not observed is worded as an instruction: a statement would read as a result.

use crate::platforms::ChecklistTopic;

/// The title of the checkbox that has the checks of a topic as its bullets.
pub(super) const fn title(topic: ChecklistTopic) -> Option<&'static str> {
    match topic {
        ChecklistTopic::Tools => Some("# **Check your tools.**"),
        ChecklistTopic::Owners => Some("# **Check what else manages nodes.**"),
        ChecklistTopic::Compatibility => Some("# **Check compatibility with {minors}.**"),
        ChecklistTopic::Nodes => Some("# **Check each node.**"),
        ChecklistTopic::Drains => Some("# **Check drains.**"),
        ChecklistTopic::Own | ChecklistTopic::Backup => None,
    }
}

pub(super) const OWNER_SHOWN: &str = "# Node labels show that {owner} manages this cluster.";

/// The warning about tools that own the versions. After a manual upgrade, Terraform's version is the lower one, and its
/// provider for DOKS then plans a new cluster. In its usual module for EKS, a group without a version of its own follows
/// the cluster's, and a self-managed one is refreshed undrained. A pinned image is no cure: setting it can replace the
/// nodes too.
/// <https://github.com/terraform-aws-modules/terraform-aws-eks/blob/master/node_groups.tf>
pub(super) const OWNER: &str = "# If a tool owns the versions ({tools}), {upgrade} with it, and run only the {if:preflight|`kubectl skew` lines before and after each change}{unless:preflight|`kubectl skew wait` lines}.
# Preview its changes: it may also upgrade or replace nodes, even without a drain.
# It may undo manual changes; Terraform may then replace the whole cluster.";

/// The tools that [`OWNER`] names as examples. The cluster's own platform is left out of the sentence.
pub(super) const TOOLS: [&str; 5] = ["Terraform", "eksctl", "Kubespray", "Rancher", "GitOps"];

/// The warning about data on the nodes' disks. It is also printed where nodes are upgraded in place, because a cluster does
/// not show who will replace its nodes.
/// <https://github.com/longhorn/longhorn/issues/3873>
pub(super) const LOCAL_DISKS: &str = "# Unless your nodes keep their disks, move or back up `hostPath` data, local volumes and storage replicas (Longhorn).
# Most providers replace or reimage nodes, some automatically, which erases that data.";

pub(super) const EMPTY_POOLS: &str =
    "# Check and {upgrade} pools scaled to zero too: this plan cannot see them.";

pub(super) const RELEASE_NOTES: &str = "# Read the release notes of Kubernetes {release-notes}.";

pub(super) const ADD_ONS: &str = "# Check admission webhooks, the CNI, CoreDNS and other add-ons.";

/// The reminder of a cloud-controller-manager that was not seen. Outside `kube-system`, one is read only as a DaemonSet,
/// and only from a live cluster or a dump of all namespaces.
pub(super) const CLOUD_MANAGER: &str =
    "# {unless:cloud-manager}Include any cloud-controller-manager outside `kube-system`.";

pub(super) const REMOVED_APIS: &str = "# Find removed APIs in workloads, with this cluster as current context: `pluto detect-all-in-cluster --target-versions k8s=v{to}.0`.
# Below are the deprecated APIs that clients have called since one kube-apiserver started. Check each `removed_release`.
kubectl get --raw /metrics | sed -n '/^apiserver_requested_deprecated_apis/p'";

pub(super) const NEWER_APIS: &str =
    "# Check that no workload, webhook or CustomResourceDefinition uses an API that {to} does not serve.";

pub(super) const REMOVED_FLAGS: &str = "# Find removed flags and [feature gates](https://kubernetes.io/docs/reference/command-line-tools-reference/feature-gates-removed/): they stop a component from starting. This lists pods' gates; check kubelets and services on the nodes.
kubectl -n kube-system get pods -o yaml | sed -n '/--feature-gates/p'";

pub(super) const SSH: &str = "# `ssh NODE sudo …` must work by node name, without a password.";

pub(super) const CGROUPS: &str =
    "# `stat -fc %T /sys/fs/cgroup` must print `cgroup2fs`: 1.35 and later refuse cgroup v1 by default.";

pub(super) const BUDGETS: &str = "# Each PodDisruptionBudget (PDB) must allow a disruption. Evicted pods and new nodes need capacity (quota, addresses).
# Platforms and tools may override PDBs, delete `emptyDir` data and pods without a controller, or skip the drain.
kubectl get poddisruptionbudgets --all-namespaces";

pub(super) const DRAINS: &str = "# Try the drains; this cordons nothing. They stop at pods with `emptyDir` data or without a controller. Add `--delete-emptydir-data` or `--force` only if you can lose those.";

pub(super) const EXCLUDED_OLD: &str = "# **Upgrade or remove the excluded nodes that are too old for {to}**: {nodes}. `--exclude` hides them only from this plan, so kubeadm or your provider may refuse the upgrade.";

pub(super) const EXCLUDED_DEAD: &str = "# **Repair or remove the excluded nodes that are NotReady**: {nodes}. `--exclude` hides them only from this plan. They can stall the kube-proxy update and the control plane commands.";

pub(super) const STAYS_DOWN: &str = "# **Confirm that these excluded workers may stay down**: {nodes}. Each wait for kube-proxy raises its `maxUnavailable`, so that the update passes them.
# Such a worker comes back with its old kubelet, which kubeadm upgrades in place only while it is one minor version behind.";

pub(super) const NO_DATA: &str =
    "# **Fix the missing data.** Required data is missing from this report, or only `--assume` fills it in.
# The preflight check stops until it can read that data, or you add `--allow-incomplete` to it.";

pub(super) const NO_KUBE_PROXY: &str = "# **Find out why these nodes have no kube-proxy**, unlike most of their pool: {nodes}. Look for a taint, for example.
# The last check fails until they have one. If they need none, accept `node/kube-proxy` with a waiver.";

/// The check for hosts with CRI-O. It has no command, because a cluster does not show how CRI-O was installed. When CRI-O
/// starts with another minor, it removes all pods: `wipeIfAppropriate` in
/// <https://github.com/cri-o/cri-o/blob/main/server/server.go>.
pub(super) const CRI_O: &str = "# **Prepare to {upgrade} CRI-O yourself.** No command here changes it. Each node with CRI-O needs that of its kubelet's new minor version, or the last check fails.
# - The change restarts all pods of the node, so make it on one drained node at a time.
# - Where the commands drain a node and then change its kubelet, add the change between the two, only for nodes with CRI-O.
# - Where a kubelet changes without a drain, drain and uncordon that node yourself.";

pub(super) const TRY_ON_COPY: &str =
    "# **Try this on a copy of the cluster first**: Kubernetes documents no downgrade.";

pub(super) const PAUSE_CREATORS: &str = "# **Pause everything that creates nodes of the newer minor version**: autoscalers and automatic upgrades{if:auto-mode|, except Auto Mode}. Pending pods get no new node {if:auto-mode|from those }until you resume them after the last step.";

pub(super) const RESUME_CREATORS: &str = "# **Point the autoscalers' templates at {to}, then resume them.** Resume automatic upgrades only when the cause of the rollback is fixed.";
