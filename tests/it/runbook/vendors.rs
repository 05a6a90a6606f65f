//! Where a vendor's usual command has a catch, the runbook avoids it or says so.

use serde_json::json;

use super::clusters::{
    Cluster, EKS, KARPENTER, MANAGED, NODE_GROUP, Page, SELF_MANAGED, all_runbooks, cluster, node, of, pool,
};

const FINISH: &str = "--target 1.35 --finish-nodes";
const INSTANCE_GROUP: &str = "kops.k8s.io/instancegroup";

fn kops(version: &str) -> Cluster {
    let server = node("cp", version).control_plane().label(INSTANCE_GROUP, "cp");
    cluster(version, [server]).with(pool(INSTANCE_GROUP, "nodes", 2, version))
}

#[test]
fn kops_never_ends_with_an_update_of_some_groups() {
    let page = kops("v1.34.3").runbook(FINISH);
    let full = r#"kops update cluster "$CLUSTER" --yes"#;
    page.step(1).has_in_order(&[
        "cluster-autoscaler",
        r#"kops update cluster "$CLUSTER" --instance-group-roles"#,
        "kops rolling-update",
        full,
        "kubectl skew wait",
    ]);
    page.step(2)
        .has_in_order(&[
            full,
            r#"rolling-update cluster "$CLUSTER" --instance-group nodes"#,
        ])
        .lacks(r#"kops update cluster "$CLUSTER" --instance-group"#);
}

#[test]
fn kops_with_karpenter_gets_no_command_that_deletes_its_node_pools() {
    let made = pool(KARPENTER, "karp", 1, "v1.34.3").into_iter();
    let page = kops("v1.34.3")
        .with(made.map(|it| it.label(INSTANCE_GROUP, "karp")))
        .runbook(FINISH);
    page.step(1)
        .has_in_order(&[
            "Use kOps 1.36.3 or newer",
            "bastion",
            "1.36.0 to 1.36.2",
            "NodePools",
        ])
        .lacks("--instance-group-roles");
    page.step(2).has("user data").lacks("point it at");
}

#[test]
fn kops_before_1_31_gets_no_flag_that_it_lacks() {
    let page = kops("v1.29.3").runbook("--target 1.31");
    page.step(1)
        .has("kops edit cluster")
        .lacks("--instance-group-roles");
    page.step(2).has("--instance-group-roles");
    kops("v1.27.3")
        .runbook("--target next --finish-nodes")
        .lacks("--prune");
}

/// kOps with one more worker, which runs this system.
fn kops_with(version: &str, kubelet: &str, system: &str) -> Cluster {
    kops(version).with([node("old-1", kubelet).label(INSTANCE_GROUP, "old").system(system)])
}

#[test]
fn a_system_that_kops_drops_gets_another_image_above_each_command() {
    for (system, name) in [
        ("Ubuntu 20.04.6 LTS", "Ubuntu 20.04"),
        ("Amazon Linux 2", "Amazon Linux 2"),
        ("Debian GNU/Linux 10 (buster)", "Debian 10"),
    ] {
        let (cluster, words) = (kops_with("v1.32.9", "v1.32.9", system), "-t 1.33 --finish-nodes");
        let first = format!("First change the image of the nodes with {name}.");
        let (page, other_way) = (cluster.runbook(words), "no kOps newer than 1.35");
        page.lacks("**Use kOps 1.36.3");
        (page.step(1)).has_in_order(&[
            &first,
            other_way,
            "With the new image",
            "bastion",
            "kops edit cluster",
        ]);
        (page.step(2)).has_in_order(&[&first, other_way, "kops update cluster"]);
        assert_eq!(cluster.report(words)["risks"], json!([]));
    }
    let made = node("karp-1", "v1.32.9").label(KARPENTER, "karp");
    let with_karpenter = kops_with("v1.32.9", "v1.32.9", "Amazon Linux 2").with([made]);
    (with_karpenter.runbook("-t 1.33").step(1))
        .has_in_order(&["First change", "Set `spec.kubernetesVersion`"]);
    // kOps 1.36 cannot do a step to 1.30.
    (kops_with("v1.29.3", "v1.29.3", "Amazon Linux 2").runbook("-t 1.30 --finish-nodes"))
        .lacks("First change");
}

#[test]
fn a_system_that_kops_drops_is_a_risk_of_each_step_that_needs_kops_1_36() {
    for (server, words, steps) in [
        ("v1.35.2", "-t 1.36", json!([1])),
        ("v1.35.2", "-t 1.36 --finish-nodes", json!([1, 2])),
        ("v1.36.1", "-t 1.36 --finish-nodes", json!([1])),
        ("v1.36.1", "-t 1.36.4", json!([1])),
    ] {
        let cluster = kops_with(server, "v1.35.2", "Ubuntu 20.04.6 LTS");
        let risk = &cluster.report(words)["risks"][0];
        assert_eq!(risk["key"], "node-image/last-minor", "{words}");
        assert_eq!(
            (&risk["steps"], &risk["nodes"]),
            (&steps, &json!(["old-1"])),
            "{words}"
        );
        (cluster.runbook(words).step(1))
            .has_in_order(&[
                "Ubuntu 20.04 is not supported from kOps 1.36 on",
                "kops update cluster",
            ])
            .lacks("newer than 1.35");
    }
}

#[test]
fn no_other_system_or_platform_is_told_to_change_its_image_for_kops() {
    let on_kubeadm = of("kubeadm").with([node("old-1", "v1.34.3").system("Ubuntu 20.04.6 LTS")]);
    let systems = [
        "Ubuntu 22.04.5 LTS",
        "Amazon Linux 2023.9.20251027",
        "Debian GNU/Linux 11 (bullseye)",
    ];
    let on_kops = systems.map(|system| kops_with("v1.34.3", "v1.34.3", system));
    for cluster in on_kops.into_iter().chain([on_kubeadm]) {
        (cluster.runbook("-t 1.36 --finish-nodes"))
            .lacks("First change the image")
            .lacks("not supported from kOps");
    }
}

#[test]
fn kops_prunes_after_the_last_roll_also_in_a_runbook_that_is_printed_again() {
    let half_way = kops("v1.35.2").with(pool(INSTANCE_GROUP, "old", 1, "v1.34.3"));
    (half_way.runbook(FINISH)).has_in_order(&["--instance-group old", "## Afterwards", "--prune --yes"]);
    (half_way.runbook("--target 1.35 --allow-reached"))
        .has("Do not prune")
        .lacks("--prune");
    (kops("v1.35.2").runbook(&format!("{FINISH} --allow-reached")))
        .has_in_order(&["Check that kOps has finished", "--prune --yes"]);
}

#[test]
fn auto_mode_is_not_paused_for_a_rollback_and_gets_its_12_hours() {
    let page = of("eks-auto").runbook("--rollback");
    page.has_in_order(&[
        "Keep Auto Mode running",
        "budget of 0 for drift",
        "except Auto Mode",
        "aws eks update-cluster-version",
        "--timeout 12h",
        "After 12 hours the rollback fails",
    ]);
    of("eks")
        .runbook("--rollback")
        .lacks("--timeout")
        .lacks("Keep Auto Mode")
        .lacks("except Auto Mode");
    of("eks-auto").runbook("--target 1.35").lacks("--timeout");
}

#[test]
fn each_step_that_awaits_auto_provisioned_nodes_names_their_pin() {
    let pin = "unless `spec.versions.kubernetesVersion` in their AKSNodeClass pins them";
    let behind = pool(KARPENTER, "old", 1, "v1.31.3").into_iter();
    let behind = behind.map(|it| it.label("kubernetes.azure.com/cluster", "MC_x"));
    let page = of("aks-auto").with(behind).runbook("--target 1.35");
    for number in [1, 2] {
        page.step(number).has_in_order(&[pin, "kubectl skew wait"]);
    }
    assert_eq!(page.0.matches("Auto-provisioned nodes stay").count(), 1);
    of("aks").runbook(FINISH).lacks("AKSNodeClass");
}

#[test]
fn the_step_to_etcd_3_6_names_the_release_that_must_come_first() {
    let hosts = |version| cluster(version, [node("cp", version).control_plane(), node("w", version)]);
    for own in [hosts("v1.33.4"), hosts("v1.33.4+k0s")] {
        let page = own.runbook("--target 1.35");
        page.step(1)
            .has("every member that still runs 3.5 to the latest 3.5, at least 3.5.26");
        page.steps().last().unwrap().lacks("3.5.26");
    }
    let server = node("cp", "v1.32.4+rke2r1").control_plane();
    let server = server.label("node-role.kubernetes.io/etcd", "true");
    let rke2 = cluster("v1.32.4+rke2r1", [server]).runbook("--target 1.33");
    rke2.step(1).has("v1.33.7+rke2r3");
    let version = "v1.33.4-eks-1";
    let managed = cluster(version, pool(NODE_GROUP, "a", 1, version));
    managed.runbook("--target 1.34").lacks("etcd");
}

#[test]
fn talos_shows_what_it_does_to_manifests_before_the_first_call() {
    let page = of("talos").runbook(FINISH);
    page.step(1)
        .has_in_order(&["manifest", "--dry-run", "- [ ]", "--upgrade-kubelet=false &&"]);
    let later = of("talos").with([node("w-3", "v1.33.1").system("Talos (v1.14.0)")]);
    later
        .runbook("--target 1.34 --finish-nodes")
        .step(1)
        .has_in_order(&["manifests", "--dry-run", "- [ ]", "upgrade-k8s"]);
}

#[test]
fn aks_asks_first_for_what_an_upgrade_of_only_the_control_plane_needs() {
    of("aks").runbook("--target 1.35").has_in_order(&[
        "upgrade channel to `none`** a day ahead",
        "must still be supported",
        "## Step 1",
        "--control-plane-only",
        "## Afterwards",
        "Restore the upgrade channel",
    ]);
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
fn gcloud_outlasts_a_long_upgrade_and_names_no_patch_above_the_control_plane() {
    let page = of("gke").runbook(FINISH);
    page.step(1).has("--cluster-version 1.35 --timeout 86400");
    page.step(2)
        .has("--node-pool a --timeout 86400")
        .lacks("--cluster-version");
    let stepwise = of("gke").runbook("--target 1.36 --finish-nodes --node-step one");
    stepwise.has("--node-pool a --cluster-version 1.35 --timeout 86400");
}

#[test]
fn autopilot_is_awaited_for_days_and_only_in_its_own_step() {
    let page = of("autopilot").runbook(FINISH);
    page.step(1).has("can take days").lacks("nodes=1.35");
    page.step(2)
        .has("Only wait")
        .has("--timeout 168h")
        .lacks("gcloud");
}

#[test]
fn nodes_that_may_follow_are_part_of_the_price_of_a_rollback() {
    let free = "without touching nodes";
    of("eks").runbook("--target 1.35").has(free);
    of("karpenter")
        .runbook("--target 1.35")
        .lacks(free)
        .has("must go back first");
}

#[test]
fn a_rollback_on_eks_asks_what_can_refuse_it_before_any_node_goes_back() {
    let page = of("karpenter").runbook("--rollback");
    page.has_in_order(&[
        "7 days",
        "`EXTENDED`",
        "ERROR or UNKNOWN",
        "list-insights",
        "## Step 1",
    ]);
    page.has("Keep Karpenter running");
    page.step(1).has("by its ID or name");
}

#[test]
fn a_caveat_is_said_once_where_it_first_applies() {
    let pools = ["a", "b"].map(|name| pool(NODE_GROUP, name, 2, "v1.32.1-eks-1"));
    let page = cluster(EKS, pools.concat()).runbook("--target 1.36");
    for caveat in ["refuses to skip", "older than the control plane"] {
        assert_eq!(page.0.matches(caveat).count(), 1, "{caveat}:\n{}", page.0);
    }
    page.has_in_order(&[
        "**Pool a**",
        "**Pool b**",
        "## If a step fails",
        "refuses to skip",
    ]);
    assert_eq!(page.0.matches("**Update the VPC CNI").count(), 2);
}

#[test]
fn rke2_asks_for_the_ingress_setting_before_the_first_step_towards_1_37() {
    for platform in ["rke2", "rancher"] {
        let page = of(platform).runbook("--target 1.37");
        page.has_in_order(&[
            "does not start",
            "`ingress-controller: ingress-nginx`",
            "## Step 1",
        ]);
        of(platform).runbook("--target 1.36").lacks("ingress");
    }
    let k3s = of("k3s").with([node("x", "v1.34.3+k3s1").label("rke.cattle.io/machine", "0a")]);
    k3s.runbook("--target 1.37").has("Rancher ·").lacks("ingress");
}

#[test]
fn an_agent_of_rke2_gets_its_release_only_after_its_drain() {
    let page = of("rke2").runbook(FINISH);
    page.step(1).has("On this node only").has("the RPM restarts RKE2");
    page.step(2)
        .has_in_order(&[
            "Only when the commands have drained a node",
            "from a second terminal",
            "kubectl drain",
            "echo Upgrade",
            "skew wait",
            "uncordon",
        ])
        .lacks("each node");
}

#[test]
fn k0sctl_has_a_dry_run_before_each_apply() {
    let order = [
        "**Check what k0sctl will change**",
        "resets",
        "--dry-run",
        "- [ ]",
        "`emptyDir`",
        "k0sctl apply",
    ];
    of("k0s").runbook("--target 1.35").step(1).has_in_order(&order);
    let lagging = of("k0s").with([node("old", "v1.33.1+k0s")]);
    lagging.runbook("--target 1.35").step(1).has_in_order(&order);
}

#[test]
fn every_runbook_names_its_shell_and_the_tools_that_may_own_the_versions() {
    for (name, page) in all_runbooks().iter().filter(|(_, page)| !page.steps().is_empty()) {
        page.has_in_order(&[
            "bash or zsh",
            "(Terraform, ",
            if page.0.contains("--preflight") {
                "run only the `kubectl skew` lines before and after each change"
            } else {
                "run only the `kubectl skew wait` lines"
            },
            "## Step",
        ]);
        assert_eq!(
            page.0.contains("Node labels show"),
            name.starts_with("eks-self"),
            "{name}"
        );
    }
    of("eks-self-managed")
        .runbook(FINISH)
        .has("show that eksctl manages");
    for (platform, version) in [("k3s", "v1.34.3+k3s1"), ("rke2", "v1.34.3+rke2r1")] {
        let planned = |plan: &str| {
            let own = node("x", version).label(&format!("plan.upgrade.cattle.io/{plan}"), "0a1b");
            of(platform).with([own]).runbook(FINISH)
        };
        planned("server-plan").has("the system-upgrade-controller manages");
        planned("kernel").lacks("system-upgrade-controller");
    }
}

#[test]
fn what_can_refuse_a_later_step_is_asked_before_the_first() {
    for (platform, check) in [
        ("gke", "container get-server-config"),
        ("openshift", "Upgradeable=False"),
    ] {
        of(platform)
            .runbook("--target 1.36")
            .has_in_order(&[check, "## Step 1"]);
    }
}

#[test]
fn oke_says_that_virtual_nodes_follow() {
    of("oke").runbook("--target 1.35").step(1).has("virtual nodes");
}

#[test]
fn a_step_for_a_part_of_a_pool_says_what_happens_to_the_rest() {
    let old = node("a-old", "v1.31.1-eks-1").label(NODE_GROUP, "a");
    let group = cluster(EKS, pool(NODE_GROUP, "a", 3, EKS)).with([old]);
    group
        .runbook("--target 1.35")
        .step(1)
        .has("1 of 4 nodes")
        .has("may also replace the pool's other 3 nodes");
    let worker = |name, version| node(name, version).label("node-role.kubernetes.io/db", "");
    let hosts = of("unknown").with([worker("a", "v1.31.1"), worker("b", "v1.34.3")]);
    hosts
        .runbook("--target 1.35")
        .step(1)
        .has("does not touch the pool's other node.");
    for platform in ["eks", "kubeadm", "karpenter"] {
        of(platform)
            .runbook(FINISH)
            .lacks("may also replace")
            .lacks("does not touch");
    }
}

#[test]
fn an_unknown_platform_says_why_it_has_no_command() {
    of("unknown").runbook(FINISH).step(1).has("was not recognised");
    of("kubeadm").runbook(FINISH).lacks("was not recognised");
}

#[test]
fn a_wait_names_no_node_that_its_provider_may_replace() {
    let spot = cluster(EKS, pool(KARPENTER, "spot", 3, "v1.33.1"));
    let rollout = tempfile::NamedTempFile::new().unwrap();
    std::fs::write(&rollout, "spot-1").unwrap();
    let page = spot.runbook(&format!(
        "--target 1.35 --rollout-file {}",
        rollout.path().display()
    ));
    page.has("wait pool/spot=").lacks("node/");
}

#[test]
fn a_wait_leaves_out_a_not_ready_node_that_stays() {
    let mut down = node("db-1", EKS).label(NODE_GROUP, "db");
    down.json["status"]["conditions"] = serde_json::json!([{"type": "Ready", "status": "False"}]);
    let page = cluster(EKS, [node("old-1", "v1.31.1-eks-1"), down]).runbook("--target 1.35");
    page.step(1).has("wait nodes=1.34 --exclude pool/db");
}

#[test]
fn a_runbook_grows_linearly_with_pools_that_are_replaced() {
    let size = |pools: usize| {
        let version = "v1.32.9-eks-1";
        let nodes = (0..pools).flat_map(|it| pool(NODE_GROUP, &format!("p{it:03}"), 1, version));
        let old = cluster(version, nodes.map(|it| it.system("Amazon Linux 2")));
        old.runbook("--target 1.33 --finish-nodes").0.len()
    };
    let (small, large) = (size(100), size(400));
    assert!(large < 4 * small, "{small} and {large} bytes");
}

#[test]
fn kapsule_has_its_name_its_commands_and_no_way_back() {
    let kapsule = of("kapsule");
    let page = kapsule.runbook(FINISH);
    page.has("Kapsule · 2 nodes")
        .has("Scaleway Kapsule does not offer a rollback");
    page.step(1)
        .has(r#"scw k8s cluster upgrade "$CLUSTER_ID" "version=1.35.$PATCH_1_35" upgrade-pools=false"#)
        .has_in_order(&[
            "cannot be rolled back",
            "kubectl skew wait",
            "scw k8s cluster wait",
        ])
        .lacks("--wait");
    page.step(2).has("Upgrade pool `a`").lacks("drain");
    let printed = |words: &str| String::from_utf8(kapsule.run(words.split(' ')).stdout).unwrap();
    let report: serde_json::Value = serde_json::from_str(&printed("-o json")).unwrap();
    assert_eq!(report["platform"]["name"], "kapsule");
    assert!(printed("-o table").contains("· Kapsule ·"));
}

#[test]
fn one_node_of_kapsule_among_many_does_not_decide() {
    let one = pool("k8s.scaleway.com/pool-name", "a", 1, "v1.34.3");
    of("unknown").with(one).runbook(FINISH).lacks("Kapsule");
}

#[test]
fn every_pool_label_of_oke_shows_both_the_platform_and_the_pool() {
    for key in [
        "oke.oraclecloud.com/pool.name",
        "name.oke.oraclecloud.com/pool",
        "name.oci.oraclecloud.com/node.pool",
    ] {
        let page = cluster("v1.34.3", pool(key, "a", 2, "v1.34.3")).runbook(FINISH);
        page.has("OKE · 2 nodes").has("Give node pool `a`");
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
fn the_budgets_are_listed_where_a_sentence_points_to_them() {
    let (pointer, list) = ("drain checks below", "kubectl get poddisruptionbudgets");
    of("karpenter")
        .runbook("--target 1.35")
        .has_in_order(&[pointer, list, "## Step 1"]);
    for (platform, words) in [("karpenter", "--target 1.34.9"), ("eks", "--target 1.35")] {
        of(platform).runbook(words).lacks(pointer).lacks(list);
    }
}

#[test]
fn ibm_patches_its_masters_by_itself_but_installs_no_minor() {
    for cluster in ["iks", "roks"].map(of) {
        let patch = [
            "IBM installs patches",
            "cluster master update",
            "wait control-plane=1.34.9",
        ];
        cluster.runbook("--target 1.34.9").has_in_order(&patch);
        cluster.runbook("--target 1.35.9").lacks(patch[0]);
    }
}

#[test]
fn only_on_eks_a_sentence_says_how_to_see_which_cluster_aws_would_change() {
    for words in ["--target 1.35", "--target 1.34.9 --finish-nodes", "--rollback"] {
        let page = of("eks").runbook(words);
        page.has_in_order(&[
            "- `CLUSTER`: ",
            "does not take `AWS_PROFILE` and `AWS_REGION` from the kubeconfig",
            "`aws eks describe-cluster --name $CLUSTER --query cluster.endpoint`",
            "## Step 1",
        ]);
        assert!(!page.blocks().concat().contains("cluster.endpoint"));
        // A dump has no server to name.
        page.lacks("cluster-info");
        for other in ["eks-anywhere", "kubeadm"] {
            of(other).runbook(words).lacks("AWS_PROFILE");
        }
    }
}

#[test]
fn one_release_of_ack_is_two_minors_before_1_31() {
    for (server, kubelet, target, verdict) in [
        (28, 28, "1.30", "ready"),
        (28, 26, "1.30", "blocked"),
        (30, 30, "1.31", "ready"),
        (30, 28, "1.31", "blocked"),
        (30, 30, "1.32", "blocked"),
        (32, 31, "1.33", "blocked"),
    ] {
        let version = |minor| format!("v1.{minor}.4-aliyun.1");
        let nodes = super::clusters::pool("alibabacloud.com/nodepool-id", "web", 2, &version(kubelet));
        let report = super::clusters::cluster(&version(server), nodes).report(&format!("--target {target}"));
        assert_eq!(report["verdict"], verdict, "{server} {kubelet} {target}");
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
fn ibm_is_told_which_version_to_install() {
    of("iks")
        .runbook("--target 1.35")
        .has("cluster master update --version 1.35`");
    of("iks")
        .runbook("--target 1.34.9")
        .has("cluster master update --version 1.34.9`");
    of("roks")
        .runbook("--target 1.35")
        .has_in_order(&["with Kubernetes 1.35", "update --version RELEASE`"]);
}
