//! Cluster API.

use crate::runbook::support::clusters::{EKS, cluster, node, of};

#[test]
fn cluster_api_finishes_its_workers_and_says_why() {
    let page = of("cluster-api").runbook("--target 1.35");
    page.step(1)
        .has("no scale-up")
        .has("`KubeadmControlPlane/prod-cp`")
        .has("also replaces 3 nodes");
    page.step(2)
        .has(r#"wait "pool/prod-md-0-*=1.35""#)
        .has("MachineDeployment that owns `prod-md-0-x7k2p`");
    let nodes = [
        node("cp", "v1.34.3")
            .control_plane()
            .owned("TalosControlPlane", "prod-cp"),
        node("w", "v1.34.3").owned("MachinePool", "prod-mp-0"),
    ];
    let other = cluster("v1.34.3", nodes).runbook("--target 1.35");
    other
        .has("`TalosControlPlane/prod-cp`")
        .has("MachinePool `prod-mp-0`")
        .lacks("MachineDeployment")
        .lacks("scale-up");
}

#[test]
fn only_a_kubeadm_control_plane_of_cluster_api_updates_kube_proxy() {
    let says = "the control plane and kube-proxy to";
    of("cluster-api").runbook("--target 1.35").step(1).has(says);
    let workers = [node("w", EKS).owned("MachinePool", "prod-mp-0")];
    let on_eks = cluster(EKS, workers).proxied("registry.example/kube-proxy:v1.34.0-eksbuild.2");
    let page = on_eks.runbook("--target 1.35");
    page.lacks(says).has("kube-proxy to 1.35");
    page.step(1).lacks("daemonset/");
}

#[test]
fn the_release_of_cluster_api_is_checked_before_a_new_minor() {
    let check = "Your release of Cluster API must support each version up";
    of("cluster-api").runbook("--target 1.36").has_in_order(&[
        "Before you start",
        &format!("{check} to 1.36."),
        "Step 1",
    ]);
    of("cluster-api").runbook("--target 1.34.9").lacks(check);
    of("kubeadm").runbook("--target 1.36").lacks(check);
}
