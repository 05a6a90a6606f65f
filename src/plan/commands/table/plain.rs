//! The general kubectl commands for an unknown platform.

use super::{CommandRow, Scope, row};
use crate::plan::steps::StepKind;

pub(super) const ROWS: &[CommandRow] = &[
    row(
        None,
        StepKind::Hop,
        Scope::Cluster,
        r"# Upgrade each kube-apiserver to {to}.x, then kube-controller-manager, kube-scheduler and cloud-controller-manager, with the tool that installed them.
kubectl get --raw /version",
        "https://kubernetes.io/docs/tasks/administer-cluster/cluster-upgrade/",
    ),
    row(
        None,
        StepKind::Kubelets,
        Scope::Nodes,
        r"kubectl drain {node} --ignore-daemonsets --delete-emptydir-data
# $UPGRADE_NODE upgrades the kubelet of a node to a minor, or replaces the node.
${UPGRADE_NODE:?} {node} {to}
kubectl uncordon {node}",
        "https://kubernetes.io/docs/tasks/administer-cluster/safely-drain-node/",
    ),
    row(
        None,
        StepKind::KubeProxy,
        Scope::Workloads,
        r#"kubectl -n kube-system set image {workload} kube-proxy="{image}"
kubectl -n kube-system rollout status {workload}"#,
        "https://kubernetes.io/docs/tasks/manage-daemon/update-daemon-set/",
    ),
    row(
        None,
        StepKind::ControlPlane,
        Scope::Cluster,
        r"# Upgrade {component} to {to}.x with the tool that installed it: on each control-plane node, one after the other.
kubectl -n kube-system get pods -o wide",
        "https://kubernetes.io/docs/tasks/administer-cluster/cluster-upgrade/",
    ),
    row(
        None,
        StepKind::Emulation,
        Scope::Cluster,
        r"# On each control-plane node, one after the other, set --emulated-version={to} for kube-apiserver, then for the other components.
kubectl get --raw /version",
        "https://kubernetes.io/docs/concepts/cluster-administration/compatibility-version/",
    ),
];
