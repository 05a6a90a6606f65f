//! Advice that could lose a cluster or its data, or disrupt it without a word.

use serde_json::json;

use super::clusters::{cluster, node, of, pool, run};

const FINISH: &str = "--target 1.35 --finish-nodes";

#[test]
fn a_control_plane_node_of_kubeadm_never_leaves_the_cluster() {
    let back = of("kubeadm").runbook("--rollback");
    back.has_in_order(&["**Node cp-1**", "Do not reset or replace it"])
        .lacks("join");
    let far = of("kubeadm")
        .runbook("--target 1.37 --finish-nodes --lockstep=false")
        .step(4);
    let (servers, workers) = far.0.split_once("**Pool workers**").unwrap();
    assert!(
        !servers.contains("join") && !servers.contains("kubeadm upgrade"),
        "{servers}"
    );
    assert!(
        workers.contains("join a new node with kubeadm 1.37") && !workers.contains("ssh"),
        "{workers}"
    );
}

#[test]
fn only_a_runbook_with_ssh_warns_that_a_command_may_outlast_ctrl_c() {
    let warning = "An `ssh` command may still run on the node";
    for platform in ["kubeadm", "k3s", "rke2"] {
        of(platform)
            .runbook(FINISH)
            .has_in_order(&["## If a step fails", "Ctrl-C", warning]);
    }
    for platform in ["eks", "rancher"] {
        of(platform).runbook(FINISH).lacks(warning);
    }
}

#[test]
fn no_installer_runs_again() {
    of("k3s")
        .runbook(FINISH)
        .has("Do not rerun the installer")
        .has("sudo systemctl restart k3s-agent")
        .lacks("INSTALL_K3S");
    let page = of("rke2").runbook(FINISH);
    page.has("sudo systemctl restart rke2-agent");
    assert!(!page.blocks().concat().contains("INSTALL_RKE2"), "{}", page.0);
}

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
fn talos_chooses_the_kubelet_image_itself() {
    let page = of("talos").runbook(FINISH);
    page.step(1)
        .has(r#"upgrade-k8s --to "1.35.$PATCH_1_35" --upgrade-kubelet=false"#);
    page.step(2)
        .has(r#"upgrade-k8s --to "1.35.$PATCH_1_35" &&"#)
        .has("Only wait")
        .lacks("/kubelet:");
    // The command would take the kubelets two minors up at once.
    of("talos")
        .runbook("--target 1.36 --finish-nodes --lockstep=false")
        .step(3)
        .lacks("upgrade-k8s")
        .has("KubeletConfig");
}

#[test]
fn talosctl_needs_the_release_of_the_nodes() {
    let client = "`talosctl` has that release";
    of("talos")
        .runbook(FINISH)
        .has_in_order(&["Every node's Talos release", client, "--dry-run"]);
    of("talos").runbook("--rollback").lacks(client);
}

#[test]
fn talos_finishes_with_one_call_also_if_some_kubelets_have_arrived() {
    let (old, new) = ("v1.34.3", "v1.35.1");
    let nodes = [
        node("cp", new).control_plane(),
        node("w-1", new),
        node("w-2", old),
    ];
    let page = cluster(new, nodes.map(|it| it.system("Talos (v1.14.0)"))).runbook(FINISH);
    page.step(1).has("upgrade-k8s").lacks("kubectl drain");
}

#[test]
fn openshift_pauses_nothing_and_says_what_restarts() {
    let page = of("openshift").runbook("--target 1.35");
    page.has("resuming a pool immediately drains and restarts its nodes")
        .has("also restarts 5 nodes")
        .lacks("\"paused\"")
        .lacks("still run older");
    let plan = of("openshift").plan("--target 1.35");
    assert_eq!(
        plan["steps"][0]["nodes"],
        json!(["cp-1", "cp-2", "cp-3", "w-1", "w-2"])
    );
}

#[test]
fn nodes_that_follow_the_control_plane_are_announced_and_not_left_behind() {
    for platform in ["eks-auto", "aks-auto", "doks"] {
        let cluster = of(platform);
        let page = cluster.runbook("--target 1.36");
        for step in page.steps() {
            step.has("This step also replaces 2 nodes: pool a")
                .has("nodes=1.3");
        }
        page.lacks("still run older");
        let plan = cluster.plan("--target 1.36");
        assert_eq!(plan["optional"], json!([]), "{platform}");
        assert_eq!(
            plan["steps"][0]["notes"][0],
            "This step also replaces 2 nodes: pool a"
        );
    }
}

#[test]
fn nodes_that_certainly_follow_have_no_later_step() {
    for platform in ["eks-auto", "aks-auto", "k0s", "rancher", "gardener"] {
        of(platform).runbook(FINISH).has("## Step 1").lacks("## Step 2");
    }
    of("k0s")
        .runbook(FINISH)
        .step(1)
        .has("k0sctl apply")
        .has("every worker")
        .has("the kubelet of 2 nodes");
}

#[test]
fn gardener_replaces_only_the_pools_that_may_have_no_version_of_their_own() {
    let pinned = pool("worker.gardener.cloud/pool", "old", 3, "v1.33.1");
    let mut cluster = of("gardener").with(pinned);
    cluster.kube_proxy = None;
    let page = cluster.runbook(FINISH);
    page.step(1).has("also replaces 2 nodes: pool a");
    page.step(2)
        .has("worker pool `old`")
        .has("Change only that field");
}

#[test]
fn a_mixed_pool_of_gardener_follows_its_control_plane_whole_or_not_at_all() {
    let mixed = |versions: [&str; 2]| {
        let mut cluster = of("gardener");
        for (node, version) in cluster.nodes.iter_mut().zip(versions) {
            node.version = version.to_owned();
        }
        cluster
    };
    let pinned = mixed(["v1.32.3", "v1.33.3"]).runbook("--target 1.36 --finish-nodes");
    pinned.step(2).has("worker pool `a`");
    pinned.step(3).has("control plane to 1.36").lacks("also replaces");
    let mut level = mixed(["v1.33.3", "v1.34.3"]);
    level
        .runbook(FINISH)
        .step(1)
        .has("also replaces 2 nodes: pool a")
        .has("nodes=1.35");
    // The step also replaces an excluded node, which therefore does not stall the update of kube-proxy.
    level.nodes[0].json["status"]["conditions"] = json!([{"type": "Ready", "status": "False"}]);
    let dump = level
        .dump()
        .to_string()
        .replacen("kube-proxy:v1.34", "kube-proxy:v1.33", 1);
    let ran = run(
        &dump.parse().unwrap(),
        &level.server,
        ["--target=1.35", "--fail-on-risk", "--exclude=node/a-1"],
    );
    assert!(ran.status.success(), "{ran:?}");
}

#[test]
fn karpenter_gets_no_drain_and_is_named_in_the_upgrade_of_the_control_plane() {
    let page = of("karpenter").runbook(FINISH);
    page.step(1).has("Karpenter then replaces the nodes of `a`");
    page.step(2)
        .has("Karpenter replaces these nodes")
        .lacks("drain")
        .lacks("nodegroup");
}

#[test]
fn fargate_pods_are_restarted_by_their_owner() {
    of("fargate")
        .runbook(FINISH)
        .step(2)
        .has("kubectl rollout restart")
        .has("wait eks.amazonaws.com/compute-type=fargate=1.35");
}

#[test]
fn fargate_and_auto_mode_go_back_with_the_control_plane() {
    let order = [
        "after the control plane",
        "update-cluster-version",
        "Bring the Fargate workloads back",
        "fargate=1.33 --rollback",
    ];
    of("fargate")
        .runbook("--rollback")
        .has("includes step 1")
        .has_in_order(&order);
    let page = of("eks-auto").runbook("--rollback");
    assert_eq!(page.steps().len(), 1);
    page.has("also replaces 2 nodes").lacks("kubectl drain");
    page.steps()[0].lacks("drain");
}

#[test]
fn each_minor_has_variables_of_its_own() {
    let page = of("kubeadm").runbook("--target 1.36");
    page.step(1)
        .has(r#"apply "v1.35.$PATCH_1_35""#)
        .lacks("PATCH_1_36");
    page.step(3)
        .has(r#"apply "v1.36.$PATCH_1_36""#)
        .lacks("kubeadm='1.35");
    of("hypershift")
        .runbook("--target 1.36")
        .has_in_order(&["Kubernetes 1.35, and no later", "Kubernetes 1.36, and no later"]);
}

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
