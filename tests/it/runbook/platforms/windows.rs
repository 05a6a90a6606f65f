//! A Windows node gets the procedure of its own platform.

use crate::runbook::support::clusters::{Cluster, MANAGED, SELF_MANAGED, cluster, node, of};

const OPERATOR: &str = "Windows Machine Config Operator";
const MAY_UPDATE: &str = "may update itself after this step, and then drains";
const ONE_MINOR: &str = "one minor version at a time, except in a Control Plane Only update";

/// With a Windows node of the platform's own version, in no pool.
fn with_windows(platform: &str) -> Cluster {
    let cluster = of(platform);
    let version = cluster.nodes[0].version.clone();
    cluster.with([node("win-1", &version).windows()])
}

#[test]
fn the_procedure_of_kubeadm_is_only_for_kubeadm_and_unknown_platforms() {
    let mut general = Vec::new();
    for platform in MANAGED.into_iter().chain(SELF_MANAGED) {
        let page = with_windows(platform).runbook("-t 1.35 --finish-nodes");
        let text = page.joined();
        for sign in ["kubelet.exe", "upgrading-windows-nodes", "StartKubelet.ps1"] {
            let may_be_kubeadm = ["kubeadm", "kubespray", "unknown"].contains(&platform);
            assert_eq!(text.contains(sign), may_be_kubeadm, "{platform}: {text}");
        }
        assert_eq!(text.contains("install.ps1"), platform == "rke2", "{platform}");
        assert_eq!(text.contains(OPERATOR), platform == "openshift", "{platform}");
        let mut checkboxes = text.split("- [ ] ");
        if checkboxes.any(|it| it.contains("win-1") && it.contains("kubelet and any static kube-proxy")) {
            general.push(platform);
        }
    }
    for platform in ["k0s", "k3s", "talos", "eks-anywhere", "cluster-api"] {
        assert!(general.contains(&platform), "{platform}: {general:?}");
    }
}

#[test]
fn on_openshift_their_step_updates_the_operator_and_drains_nothing() {
    let page = with_windows("openshift").runbook("-t 1.35 --finish-nodes");
    page.lacks("kubectl drain")
        .lacks("kubeadm")
        .lacks("its own kubelet");
    page.step(2)
        .has_in_order(&[&format!("Update the {OPERATOR}"), ONE_MINOR, "kubectl skew wait"]);
    let source = "https://docs.okd.io/latest/windows_containers/windows-node-upgrades.html";
    page.step(2).has(source);

    with_windows("openshift")
        .runbook("-t 1.34.9 --finish-nodes")
        .has(&format!("Update the {OPERATOR}"))
        .has("its own kubelet")
        .lacks(ONE_MINOR)
        .lacks("uninstalling it");
}

#[test]
fn each_control_plane_step_names_the_operator_and_does_not_count_on_it() {
    let cluster = with_windows("openshift");
    let page = cluster.runbook("-t 1.36");
    let steps = page.steps();
    let hops = steps
        .iter()
        .filter(|it| it.0.contains(": upgrade the control plane"));
    assert_eq!(hops.filter(|it| it.joined().contains(MAY_UPDATE)).count(), 2);
    page.has_in_order(&["uninstalling it", "Step 1", &format!("Update the {OPERATOR}")]);

    let next = cluster.runbook("-t 1.35");
    next.step(1).has(MAY_UPDATE).lacks("nodes=1.35").lacks("win-1=");
    assert_eq!(cluster.plan("-t 1.35")["optional"], serde_json::json!(["win-1"]));

    of("openshift").runbook("-t 1.36 --finish-nodes").lacks(OPERATOR);
}

#[test]
fn only_a_worker_of_the_same_system_takes_the_pods_of_a_drained_one() {
    let (old, new) = ("v1.33.4", "v1.34.3");
    for (linux, windows) in [(1, 1), (1, 2), (2, 1), (2, 2)] {
        // Either system may come first.
        for prefix in ["a", "z"] {
            let workers = (1..=linux).map(|it| node(&format!("linux-{it}"), old));
            let others = (1..=windows).map(|it| node(&format!("{prefix}-win-{it}"), old).windows());
            let own = cluster(new, [node("cp", new).control_plane()]).with(workers.chain(others));
            let text = own.kubeadm().runbook("-t 1.34 --finish-nodes").step(1).joined();
            let warns = |worker: &str| {
                let checkbox = text
                    .split("- [ ] ")
                    .find(|it| it.contains(worker) && it.contains("drain"))
                    .unwrap();
                checkbox.contains("No other node takes the pods")
            };
            assert_eq!(
                [warns("linux-1"), warns("win-1")],
                [linux == 1, windows == 1],
                "{text}"
            );
        }
    }
}

#[test]
fn a_windows_worker_does_not_take_the_pods_of_the_only_linux_host() {
    let version = "v1.34.3";
    let hosts = [
        node("cp", version).control_plane(),
        node("win-1", version).windows(),
    ];
    let small = cluster(version, hosts).kubeadm();
    for (own, is_only) in [(small.clone(), true), (small.with([node("w", version)]), false)] {
        let text = own.runbook("-t 1.35 --finish-nodes").step(2).joined();
        let checkbox = text.split("- [ ] ").find(|it| it.contains("drain cp ")).unwrap();
        assert_eq!(
            checkbox.contains("No other node takes the pods"),
            is_only,
            "{text}"
        );
    }
}
