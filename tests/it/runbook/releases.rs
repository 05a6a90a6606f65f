//! The stops of Kubernetes 1.35 to 1.37, and the links to its release notes.

use super::clusters::{node, of};

#[test]
fn a_minor_links_to_its_first_release_and_a_patch_to_the_file() {
    of("kubeadm")
        .runbook("--target 1.37.2")
        .has("1.35.md#changelog-since-v1340)")
        .has("1.37.md#changelog-since-v1360)");
    of("kubeadm").runbook("--target 1.34.9").has("CHANGELOG-1.34.md)");
    of("k3s").runbook("--target 1.35").lacks("#changelog-since");
}

#[test]
fn the_preview_lists_the_directory_of_etcd() {
    for target in ["--target 1.35", "--target 1.34.9"] {
        let column = r#"DATA:.spec.volumes[?(@.name=="etcd-data")].hostPath.path"#;
        of("kubeadm").runbook(target).step(1).has_in_order(&[
            "Check first",
            "`etcd.local.dataDir`",
            column,
            "upgrade apply",
        ]);
    }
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
fn the_experimental_flags_of_etcd_are_shown_for_kubeadm_1_37() {
    of("kubeadm").runbook("--target 1.37").has_in_order(&[
        "/--feature-gates/p",
        "its own two",
        "/--experimental-/p",
        "Step 1",
    ]);
    of("kubeadm").runbook("--target 1.36").lacks("--experimental-");
    of("k3s").runbook("--target 1.37").lacks("--experimental-");
}

#[test]
fn only_the_step_to_1_37_names_etcd_3_7_where_no_preview_does() {
    for platform in ["cluster-api", "eks-anywhere", "unknown"] {
        let steps = of(platform).runbook("--target 1.38").steps();
        let noted: Vec<_> = steps.iter().filter(|it| it.0.contains("3.6.11")).collect();
        let [step] = noted[..] else { panic!("{platform}") };
        step.has("control plane to 1.37").has("`--experimental-` flag");
    }
    for platform in ["kops", "eks", "kubeadm"] {
        of(platform)
            .runbook("--target 1.37")
            .lacks("etcd from 3.6 to 3.7");
    }
}

#[test]
fn the_release_of_cluster_api_is_checked_before_a_new_minor() {
    let check = "your release of Cluster API supports each minor version on the way";
    of("cluster-api").runbook("--target 1.36").has_in_order(&[
        "Before you start",
        &format!("{check} to 1.36."),
        "Step 1",
    ]);
    of("cluster-api").runbook("--target 1.34.9").lacks(check);
    of("kubeadm").runbook("--target 1.36").lacks(check);
}
