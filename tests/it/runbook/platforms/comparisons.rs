//! What differs between platforms, in tests that go through several.

use crate::runbook::support::clusters::{MANAGED, Page, SELF_MANAGED, cluster, node, of, pool};

const PATCH: &str = "--target 1.34.9 --finish-nodes";

const FINISH: &str = "--target 1.35 --finish-nodes";

#[test]
fn hosts_that_a_manager_owns_are_not_touched() {
    for (platform, says) in [
        ("rancher", "In Rancher, check"),
        ("harvester", "Upgrade Harvester"),
    ] {
        of(platform)
            .runbook(FINISH)
            .has(says)
            .has("also replaces the kubelet of 5 nodes")
            .lacks("ssh")
            .lacks("kubectl drain");
    }
}

#[test]
fn the_table_and_the_runbook_have_one_name_for_a_platform() {
    for (platform, title) in [
        ("eks-anywhere", "EKS Anywhere"),
        ("rancher", "Rancher"),
        ("k3s", "k3s"),
    ] {
        of(platform).runbook(FINISH).has(&format!("{title} · 5 nodes"));
        let table = String::from_utf8(of(platform).run([]).stdout).unwrap();
        assert!(table.contains(&format!("· {title} ·")), "{table}");
    }
}

#[test]
fn a_rollback_has_the_finding_of_its_platform_if_that_is_known() {
    for platform in MANAGED.into_iter().chain(SELF_MANAGED) {
        let report = of(platform).report("--rollback");
        let mut findings = report["findings"].as_array().unwrap().iter();
        let has_it = findings.any(|it| it["key"] == "rollback/platform");
        assert_eq!(has_it, platform != "unknown", "{platform}");
    }
    Page(of("kapsule").printed("--rollback --details", "table")).has_in_order(&[
        "FINDINGS",
        "Scaleway Kapsule does not offer a rollback of the control plane",
        "a cluster cannot be downgraded",
    ]);
}

#[test]
fn the_managed_services_and_installers_have_their_commands() {
    for (platform, commands) in [
        (
            "eks",
            &[
                "update-cluster-version",
                "wait control-plane=1.35",
                "wait cluster-active",
                r#"--addon-version "$KUBE_PROXY_1_35" --resolve-conflicts PRESERVE"#,
            ][..],
        ),
        (
            "gke",
            &[
                "soak",
                "--master --cluster-version 1.35",
                "--node-pool a --timeout",
            ],
        ),
        (
            "aks",
            &[
                "--kubernetes-version 1.35 --control-plane-only",
                "daemonset/kube-proxy=1.35",
                "nodepool upgrade",
            ],
        ),
        (
            "kops",
            &[
                r#"--set "spec.kubernetesVersion=1.35.$PATCH_1_35""#,
                "--instance-group nodes-a --yes",
                "## Afterwards",
                "--prune --yes",
            ],
        ),
        (
            "kubeadm",
            &[
                "Kubernetes 1.35 package repository",
                "ssh cp-1 sudo kubeadm upgrade apply",
                "control-plane,node/cp-1=1.35",
                "ssh cp-2 sudo kubeadm upgrade node",
            ],
        ),
        (
            "unknown",
            &[
                "wait control-plane=1.35",
                r#"set image daemonset/kube-proxy "kube-proxy=registry.k8s.io/kube-proxy:v1.35.$PATCH_1_35""#,
            ],
        ),
        (
            "oke",
            &["OKE", "node pool `ocid1.nodepool.oc1.iad.example`", "OKE image"],
        ),
        (
            "roks",
            &[
                "ibmcloud oc cluster master update",
                "**Pool a**",
                "ibmcloud oc worker replace",
            ],
        ),
        ("doks", &["1.35.PATCH-do.N"]),
        ("ack", &["1.35.PATCH-aliyun.N", "next_version"]),
        ("eks-anywhere", &["`aws eks` does not manage it"]),
    ] {
        of(platform).runbook(FINISH).has_in_order(commands);
    }
    of("eks-anywhere").runbook(FINISH).lacks("Amazon EKS offers");
}

#[test]
fn limits_of_the_tools_are_said_in_the_step() {
    let old = "v1.26.9";
    let kubeadm = cluster(old, [node("cp", old).control_plane(), node("w", old)])
        .kubeadm()
        .runbook("--target 1.28 --finish-nodes=false");
    kubeadm.step(1).lacks("--policy kubeadm");
    kubeadm.step(2).has("--policy kubeadm");
    let talos = of("talos")
        .proxied("registry.k8s.io/kube-proxy:v1.33.1")
        .runbook("--target 1.35");
    talos
        .has("upgrade-k8s --from ")
        .has("kube-proxy is behind")
        .has("daemonset/kube-proxy=1.35");
    let version = "v1.28.15-aliyun.1";
    let ack =
        cluster(version, pool("alibabacloud.com/nodepool-id", "a", 1, version)).runbook("--target 1.30");
    ack.step(1)
        .has("only even minor versions")
        .has("`1.30.PATCH-aliyun.N`");
    ack.lacks("1.29.PATCH");
}

#[test]
fn the_vendors_exceptions_are_named() {
    of("gke")
        .runbook("--target 1.34 --allow-reached")
        .has("Remove the maintenance exclusion**, if you added it");
    of("karpenter")
        .runbook(PATCH)
        .has("Raise a pinned alias")
        .lacks("Check that each [pinned alias]");
    of("openshift")
        .runbook("--target 1.35")
        .has("Control Plane Only")
        .has("OpenShift restarts");
    let mut old = node("w", "v1.38.1");
    for (runtime, is_named) in [("containerd://1.7.2", true), ("containerd://2.1.0", false)] {
        old.json["status"]["nodeInfo"]["containerRuntimeVersion"] = runtime.into();
        let report = cluster("v1.38.1", [old.clone()]).report("--target 1.39");
        assert_eq!(
            report["findings"].to_string().contains("node-runtime/containerd"),
            is_named
        );
    }
}
