//! The stops of Kubernetes 1.35 to 1.37, and the links to release notes.

use crate::runbook::support::clusters::{node, of};

#[test]
fn a_minor_links_to_its_first_release_and_a_patch_to_the_file() {
    of("kubeadm")
        .runbook("--target 1.37.2")
        .has("1.35.md#changelog-since-v1340)")
        .has("1.37.md#changelog-since-v1360)");
    of("kubeadm").runbook("--target 1.34.9").has("CHANGELOG-1.34.md)");
}

#[test]
fn the_minors_that_only_nodes_enter_are_linked_too() {
    let old = |platform, version: &str| {
        let mut cluster = of(platform);
        cluster.nodes[0].version = version.to_owned();
        cluster
    };
    let (repair, iks) = ("--target 1.34 --allow-reached", old("iks", "v1.31.3+IKS"));
    iks.runbook(repair)
        .has("1.32.md#changelog-since-v1310)")
        .has("and IKS [1.32, 1.33, 1.34](");
    iks.runbook("--target 1.35")
        .has("and IKS [1.32, 1.33, 1.34, 1.35](");
    old("k0s", "v1.32.3+k0s")
        .runbook("--target 1.34.9")
        .has("1.34.md#changelog-since-v1330) and k0s [1.33, 1.34](");

    let staying = old("iks", "v1.33.3+IKS");
    staying.runbook("--target 1.35").has("and IKS [1.35](");
    let old_proxy = of("unknown").proxied("registry.k8s.io/kube-proxy:v1.30.3");
    for page in [
        old_proxy.runbook(repair),
        of("kubeadm").runbook("--target 1.33 --rollback"),
    ] {
        page.has("## Step 1").lacks("release notes");
    }
}

#[test]
fn one_item_links_the_notes_of_kubernetes_and_of_the_distribution() {
    let machines = |platform| {
        let mut cluster = of(platform);
        let nodes = cluster.nodes.into_iter();
        cluster.nodes = nodes.map(|it| it.owned("MachineSet", "md-0")).collect();
        cluster
    };
    for (cluster, name, page) in [
        (of("rke2"), "RKE2", "rancher/rke2/releases)"),
        (of("rancher"), "RKE2", "rancher/rke2/releases)"),
        (machines("rke2"), "RKE2", "rancher/rke2/releases)"),
        (of("harvester"), "Harvester", "harvester/harvester/releases)"),
        (of("k3s"), "k3s", "k3s-io/k3s/releases)"),
        (of("k0s"), "k0s", "k0sproject/k0s/releases)"),
        (of("eks"), "EKS", "docs.aws.amazon.com/"),
        (machines("eks"), "EKS", "docs.aws.amazon.com/"),
        (of("eks-anywhere"), "EKS Anywhere", "whatsnew/changelog/)"),
        (machines("eks-anywhere"), "EKS Anywhere", "whatsnew/changelog/)"),
        (of("gke"), "GKE", "docs/release-notes)"),
        (of("aks"), "AKS", "supported-kubernetes-versions"),
        (of("iks"), "IKS", "containers-cs_versions)"),
        (of("roks"), "ROKS", "openshift-openshift_versions)"),
        (of("oke"), "OKE", "contengaboutk8sversions.htm)"),
        (of("gardener"), "Gardener", "shoot_kubernetes_versions/)"),
        (of("doks"), "DOKS", "details/changelog/)"),
    ] {
        cluster.runbook("--target 1.36").has_in_order(&[
            "- Read the release notes of Kubernetes [1.35](",
            &format!("1.36.md#changelog-since-v1350) and {name} [1.35, 1.36]("),
            page,
            "## Step 1",
        ]);
    }
    of("kubeadm").runbook("--target 1.36").has("v1350). - ");
}

#[test]
fn kops_has_notes_for_each_minor_and_for_a_newer_kops() {
    of("kops").runbook("--target 1.36").has_in_order(&[
        "and kOps [1.35](",
        "1.35-notes/), [1.36](",
        "1.36-notes/).",
    ]);
    of("kops").runbook("--target 1.35").has_in_order(&[
        "If it is newer, read its release notes too",
        "Ubuntu 20.04",
        "## Step 1",
    ]);
}

#[test]
fn cluster_api_links_its_user_guide() {
    of("cluster-api")
        .runbook("--target 1.35")
        .has("sigs.k8s.io/user/guide/lifecycle/upgrades)")
        .lacks("sigs.k8s.io/tasks/");
}

#[test]
fn only_the_step_that_takes_windows_to_1_35_names_the_removed_flag() {
    let flag = "--pod-infra-container-image";
    let mixed = of("kubeadm").with([node("win-1", "v1.33.1").windows()]);
    for (words, times) in [("1.34", 0), ("1.36", 1), ("1.36 --lockstep=false", 1)] {
        let page = mixed.runbook(&format!("--finish-nodes --target {words}"));
        assert_eq!(page.has("kubelet.exe").0.matches(flag).count(), times, "{words}");
    }
    of("kubeadm").runbook("--finish-nodes --target 1.35").lacks(flag);
}

#[test]
fn only_the_step_to_1_37_names_etcd_3_7_where_no_preview_does() {
    for platform in ["cluster-api", "eks-anywhere", "unknown"] {
        let steps = of(platform).runbook("--target 1.38").steps();
        let noted: Vec<_> = steps.iter().filter(|it| it.0.contains("3.6.11")).collect();
        let [step] = noted[..] else { panic!("{platform}") };
        step.has(" to 1.37 ").has("`--experimental-` flag");
    }
    for platform in ["kops", "eks", "kubeadm"] {
        of(platform)
            .runbook("--target 1.37")
            .lacks("etcd from 3.6 to 3.7");
    }
}
