//! Clusters that an installer or their own operator upgrades.

use super::{CommandRow, Scope, row};
use crate::inventory::platform::Platform;
use crate::plan::steps::StepKind;

pub(super) const ROWS: &[CommandRow] = &[
    row(
        Some(Platform::OpenShift),
        StepKind::Hop,
        Scope::Cluster,
        r#"# A machine config pool that is not paused moves with the control plane; master is never paused.
for pool in $(oc get machineconfigpools -o name | grep -v /master); do oc patch "$pool" --type merge --patch '{"spec": {"paused": true}}'; done
# OpenShift versions: choose the one that carries Kubernetes {to}, and the channel that offers it.
oc adm upgrade channel "$OPENSHIFT_CHANNEL"
oc adm upgrade --to="$OPENSHIFT_VERSION"
oc adm wait-for-stable-cluster"#,
        "https://docs.redhat.com/en/documentation/openshift_container_platform/4.20/html/updating_clusters/performing-a-cluster-update",
    ),
    row(
        Some(Platform::OpenShift),
        StepKind::Kubelets,
        Scope::Pools,
        r#"# The machine config operator drains and renews the nodes of an unpaused pool.
oc patch machineconfigpool/{pool} --type merge --patch '{"spec": {"paused": false}}'
oc wait machineconfigpool/{pool} --for=condition=Updated --timeout=4h"#,
        "https://docs.redhat.com/en/documentation/openshift_container_platform/4.20/html/updating_clusters/performing-a-cluster-update",
    ),
    row(
        Some(Platform::HyperShift),
        StepKind::Hop,
        Scope::Cluster,
        r#"kubectl -n "$HOSTED_NAMESPACE" patch hostedcluster {cluster} --type merge --patch "{\"spec\": {\"release\": {\"image\": \"$RELEASE_IMAGE\"}}}""#,
        "https://hypershift-docs.netlify.app/how-to/upgrades/",
    ),
    row(
        Some(Platform::HyperShift),
        StepKind::Kubelets,
        Scope::Pools,
        r#"kubectl -n "$HOSTED_NAMESPACE" patch nodepool {pool} --type merge --patch "{\"spec\": {\"release\": {\"image\": \"$RELEASE_IMAGE\"}}}""#,
        "https://hypershift-docs.netlify.app/how-to/upgrades/",
    ),
    row(
        Some(Platform::Kubeadm),
        StepKind::Hop,
        Scope::FirstControlPlaneNode,
        r"# With the package kubeadm {to}.x installed on the node:
ssh {node} sudo kubeadm upgrade apply v{to}.x",
        "https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-upgrade/",
    ),
    row(
        Some(Platform::Kubeadm),
        StepKind::Hop,
        Scope::OtherControlPlaneNodes,
        r"# With the package kubeadm {to}.x installed on the node:
ssh {node} sudo kubeadm upgrade node",
        "https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-upgrade/",
    ),
    row(
        Some(Platform::Kubeadm),
        StepKind::Kubelets,
        Scope::Nodes,
        r#"kubectl drain {node} --ignore-daemonsets --delete-emptydir-data
# $INSTALL_PACKAGES installs kubeadm and kubelet {to}.x on the node.
ssh {node} "$INSTALL_PACKAGES"
ssh {node} sudo kubeadm upgrade node
ssh {node} 'sudo systemctl daemon-reload && sudo systemctl restart kubelet'
kubectl uncordon {node}"#,
        "https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/upgrading-linux-nodes/",
    ),
    row(
        Some(Platform::Kubeadm),
        StepKind::KubeProxy,
        Scope::Workloads,
        r#"kubectl -n kube-system set image {workload} kube-proxy="{image}"
kubectl -n kube-system rollout status {workload}"#,
        "https://kubernetes.io/docs/tasks/manage-daemon/update-daemon-set/",
    ),
    row(
        Some(Platform::Kubeadm),
        StepKind::ControlPlane,
        Scope::ControlPlaneNodes,
        r"# Where {component} is behind:
ssh {node} sudo kubeadm upgrade node",
        "https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-upgrade/",
    ),
    row(
        Some(Platform::Kubeadm),
        StepKind::Emulation,
        Scope::ControlPlaneNodes,
        r"# On the node {node}: set --emulated-version={to} in /etc/kubernetes/manifests/kube-apiserver.yaml, then in the other manifests.
kubectl get --raw /version",
        "https://kubernetes.io/docs/concepts/cluster-administration/compatibility-version/",
    ),
    row(
        Some(Platform::Kops),
        StepKind::Hop,
        Scope::Cluster,
        r#"kops edit cluster {cluster} --set "spec.kubernetesVersion={to}.x"
kops update cluster {cluster} --instance-group-roles control-plane,apiserver --yes
kops rolling-update cluster {cluster} --instance-group-roles control-plane,apiserver --yes"#,
        "https://kops.sigs.k8s.io/tutorial/upgrading-kubernetes/",
    ),
    row(
        Some(Platform::Kops),
        StepKind::Kubelets,
        Scope::Pools,
        r"kops update cluster {cluster} --instance-group {pool} --yes
kops rolling-update cluster {cluster} --instance-group {pool} --yes",
        "https://kops.sigs.k8s.io/tutorial/upgrading-kubernetes/",
    ),
    row(
        Some(Platform::Kops),
        StepKind::KubeProxy,
        Scope::Workloads,
        r"kops update cluster {cluster} --yes
kubectl -n kube-system rollout status {workload}",
        "https://kops.sigs.k8s.io/tutorial/upgrading-kubernetes/",
    ),
    row(
        Some(Platform::Kops),
        StepKind::ControlPlane,
        Scope::Cluster,
        r"kops rolling-update cluster {cluster} --instance-group-roles control-plane --yes",
        "https://kops.sigs.k8s.io/tutorial/upgrading-kubernetes/",
    ),
    row(
        Some(Platform::Talos),
        StepKind::Hop,
        Scope::FirstControlPlaneNode,
        r#"talosctl --nodes "$CONTROL_PLANE_ADDRESS" upgrade-k8s --to "{to}.x" --upgrade-kubelet=false"#,
        "https://www.talos.dev/v1.11/kubernetes-guides/upgrading-kubernetes/",
    ),
    row(
        Some(Platform::Talos),
        StepKind::Kubelets,
        Scope::Nodes,
        r#"kubectl drain {node} --ignore-daemonsets --delete-emptydir-data
talosctl --nodes {node} patch machineconfig --patch "{\"machine\": {\"kubelet\": {\"image\": \"$REGISTRY/kubelet:v{to}.x\"}}}"
kubectl uncordon {node}"#,
        "https://www.talos.dev/v1.11/kubernetes-guides/upgrading-kubernetes/",
    ),
    row(
        Some(Platform::Talos),
        StepKind::KubeProxy,
        Scope::Workloads,
        r#"talosctl --nodes "$CONTROL_PLANE_ADDRESS" upgrade-k8s --to "{to}.x" --upgrade-kubelet=false
kubectl -n kube-system rollout status {workload}"#,
        "https://www.talos.dev/v1.11/kubernetes-guides/upgrading-kubernetes/",
    ),
    row(
        Some(Platform::Talos),
        StepKind::ControlPlane,
        Scope::Cluster,
        r#"talosctl --nodes "$CONTROL_PLANE_ADDRESS" upgrade-k8s --to "{to}.x" --upgrade-kubelet=false"#,
        "https://www.talos.dev/v1.11/kubernetes-guides/upgrading-kubernetes/",
    ),
    row(
        Some(Platform::ClusterApi),
        StepKind::Hop,
        Scope::Cluster,
        r#"# In the management cluster; with a ClusterClass set spec.topology.version of the Cluster {cluster} instead.
kubectl -n "$CLUSTER_NAMESPACE" patch kubeadmcontrolplane "$CONTROL_PLANE" --type merge --patch "{\"spec\": {\"version\": \"v{to}.x\"}}""#,
        "https://cluster-api.sigs.k8s.io/tasks/upgrading-clusters",
    ),
    row(
        Some(Platform::ClusterApi),
        StepKind::Kubelets,
        Scope::Pools,
        r#"# In the management cluster. If {pool} is a MachineSet, put the name of its MachineDeployment in the command.
kubectl -n "$CLUSTER_NAMESPACE" patch machinedeployment {pool} --type merge --patch "{\"spec\": {\"template\": {\"spec\": {\"version\": \"v{to}.x\"}}}}""#,
        "https://cluster-api.sigs.k8s.io/tasks/upgrading-clusters",
    ),
    row(
        Some(Platform::ClusterApi),
        StepKind::KubeProxy,
        Scope::Workloads,
        r#"kubectl -n kube-system set image {workload} kube-proxy="{image}"
kubectl -n kube-system rollout status {workload}"#,
        "https://kubernetes.io/docs/tasks/manage-daemon/update-daemon-set/",
    ),
    row(
        Some(Platform::ClusterApi),
        StepKind::ControlPlane,
        Scope::Cluster,
        r#"# In the management cluster: clusterctl replaces the control-plane machines whose {component} is behind.
clusterctl alpha rollout restart kubeadmcontrolplane/"$CONTROL_PLANE" --namespace "$CLUSTER_NAMESPACE""#,
        "https://cluster-api.sigs.k8s.io/clusterctl/commands/alpha-rollout",
    ),
];
