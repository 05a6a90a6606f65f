//! What protects a cluster in single blocks: warnings, the check of the other hosts, and the size of the change.

use serde_json::json;

use super::clusters::{Cluster, EKS, KARPENTER, NODE_GROUP, Page, cluster, node, of, pool, run};
use super::waits::waits;

const PATCH: &str = "--target 1.34.9 --finish-nodes";

#[test]
fn the_apply_that_only_finishes_kube_proxy_has_backup_warning_and_preview() {
    let late = of("kubeadm").proxied("registry.k8s.io/kube-proxy:v1.33.4");
    late.runbook("--target 1.34").has_in_order(&[
        "Back up etcd",
        "--patches",
        "upgrade diff v1.34.3",
        "upgrade apply v1.34.3",
        "repeat it on that node",
    ]);
    of("k3s").runbook(PATCH).lacks("repeat it on that node");
}

fn with_third_host_down(platform: &str) -> Cluster {
    let mut cluster = of(platform);
    cluster.nodes[2].json["status"]["conditions"] = json!([{"type": "Ready", "status": "Unknown"}]);
    cluster
}

fn checkbox(page: &Page, host: &str) -> Page {
    let mut all = page.0.split("\n- [ ] ");
    Page(
        all.find(|it| it.starts_with(&format!("**Node {host}**")))
            .unwrap()
            .to_owned(),
    )
}

#[test]
fn a_block_for_a_host_waits_for_the_others_unless_it_is_the_repair() {
    for platform in ["kubeadm", "rke2", "k3s", "unknown"] {
        let down = with_third_host_down(platform);
        for page in [of(platform).runbook(PATCH), down.runbook(PATCH)] {
            let [checks, _] = waits(&checkbox(&page, "cp-1"));
            let code = |cluster: &Cluster| cluster.run(checks[0].iter().map(String::as_str)).status.code();
            assert_eq!(
                (code(&of(platform)), code(&down)),
                (Some(0), Some(2)),
                "{platform}"
            );
        }
        let page = down.runbook(PATCH);
        assert!(
            page.0.find("**Node cp-3") < page.0.find("**Node cp-1"),
            "{}",
            page.0
        );
        checkbox(&page, "cp-3").lacks("node/cp-1");
        checkbox(&down.runbook(&format!("{PATCH} --exclude node/cp-3")), "cp-1")
            .has("node/cp-2=")
            .has("node/cp-3=");
    }
    checkbox(&of("rke2").runbook(PATCH), "cp-1").has_in_order(&[
        "node/cp-2=",
        "install RKE2",
        "node/cp-2=",
        "restart rke2-server",
    ]);
}

#[test]
fn the_drain_of_the_only_worker_says_that_its_pods_stop() {
    let small = |version| cluster(version, [node("cp", version).control_plane(), node("w", version)]);
    let stop = "No other node takes the pods";
    let kubeadm = small("v1.34.3").kubeadm();
    kubeadm
        .runbook(PATCH)
        .lacks("the other control plane nodes")
        .has_in_order(&["**Node w**", stop, "kubectl drain w"]);
    assert_eq!(kubeadm.report(PATCH)["risks"], json!([]));
    of("kubeadm").runbook(PATCH).lacks(stop);
    small("v1.34.3+k3s1").runbook(PATCH).lacks(stop);
}

#[test]
fn a_worker_that_is_down_takes_pods_only_after_its_own_block() {
    let stop = "No other node takes the pods";
    let (old, new) = ("v1.33.4", "v1.34.3");
    let down = |name, version| {
        let mut node = node(name, version);
        node.json["status"]["conditions"] = json!([{"type": "Ready", "status": "Unknown"}]);
        node
    };
    for (workers, is_last) in [
        (vec![down("a", new), node("w", old)], true),
        (vec![down("a", new), down("w", old)], true),
        (vec![down("w", old)], true),
        (vec![down("a", new), node("b", new), node("w", old)], false),
        (vec![down("a", new), node("b", old), node("w", old)], false),
        (vec![down("a", old), node("w", old)], false),
        (vec![node("a", new), down("w", old)], false),
        (vec![down("a", old), down("w", old)], false),
    ] {
        let unknown = cluster(new, [node("cp", new).control_plane()]).with(workers);
        for own in [unknown.clone().kubeadm(), unknown] {
            let page = own.runbook("-t 1.34 --finish-nodes");
            let step = page.step(1);
            if is_last {
                step.has_in_order(&[stop, "kubectl drain w"]);
            } else {
                step.has("kubectl drain").lacks(stop);
            }
        }
    }
    // The block of `a` would wait for it, but comes only after that of `w`.
    cluster(
        new,
        [
            node("cp", new).control_plane(),
            down("a", old),
            node("w", "v1.31.4"),
        ],
    )
    .runbook("-t 1.35")
    .step(1)
    .has_in_order(&[stop, "kubectl drain w"]);
}

#[test]
fn a_parked_agent_is_a_risk_only_beside_servers_with_a_taint() {
    let version = "v1.34.3+rke2r1";
    let mut rke2 = cluster(
        version,
        [node("cp", version).control_plane(), node("w", version).cordoned()],
    );
    assert_eq!(rke2.report("-t 1.35")["risks"], json!([]));
    rke2.nodes[0].json["spec"]["taints"] = json!([{"key": "CriticalAddonsOnly", "effect": "NoExecute"}]);
    assert_eq!(rke2.report("-t 1.35")["risks"][0]["key"], "node/cordoned");
    let saved = serde_json::from_slice(&rke2.run(["save", "-", "--redact"]).stdout).unwrap();
    assert_eq!(
        run(&saved, version, ["-t", "1.35", "--fail-on-risk"])
            .status
            .code(),
        Some(2)
    );
}

#[test]
fn the_head_has_the_whole_size_and_the_pools_follow_their_deadlines() {
    let old = |name, pool, version| node(name, version).label(NODE_GROUP, pool);
    let eks = of("eks")
        .with([old("a-9", "a", "v1.32.1-eks-1"), old("z-1", "z", "v1.31.1-eks-1")])
        .with(pool(KARPENTER, "spot", 3, EKS));
    eks.runbook("--target 1.36").has_in_order(&[
        "2 node upgrades",
        "up to 2 more node upgrades in the same pools",
        "up to 6 more node upgrades where nodes follow",
        "pools scaled to zero",
        "- Check that each [pinned alias]",
        "**Pool z**",
        "**Pool a**",
    ]);
    of("eks")
        .runbook("--target 1.35 --finish-nodes")
        .lacks("more node")
        .lacks("pinned alias");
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

#[test]
fn the_head_counts_no_node_twice() {
    of("karpenter")
        .runbook("-t 1.35 --finish-nodes")
        .has("2 node upgrades")
        .lacks("more node");
    of("karpenter")
        .runbook("-t 1.36 --finish-nodes")
        .has("up to 2 more node upgrades where");
    for key in [KARPENTER, NODE_GROUP] {
        let nodes = [node("a", EKS), node("b", "v1.33.1-eks-1")].map(|it| it.label(key, "web"));
        cluster(EKS, nodes)
            .runbook(PATCH)
            .has("2 node upgrades")
            .lacks("more node upgrade");
    }
}

#[test]
fn what_is_true_only_of_a_new_minor_is_not_said_of_a_patch() {
    for (platform, text) in [
        ("karpenter", "Karpenter then replaces the nodes of"),
        ("eks", "upgrade insights"),
        ("eks-auto", "also replaces"),
        ("eks-anywhere", "`kubernetesVersion`"),
        ("gardener", "also replaces 2 nodes"),
        ("gke", "This is final"),
        ("openshift", "Upgradeable=False"),
        ("openshift", "Control Plane Only"),
    ] {
        of(platform).runbook("-t 1.35").has(text);
        of(platform).runbook(PATCH).lacks(text);
    }
    of("karpenter")
        .with(pool(NODE_GROUP, "old", 1, "v1.33.1-eks-1"))
        .runbook(PATCH)
        .lacks("pluto")
        .lacks("Check that each [pinned alias]");
}

#[test]
fn the_pin_of_karpenter_says_what_it_sets_off_and_a_rollback_takes_it_back() {
    of("karpenter")
        .runbook("-t 1.35")
        .has("When you raise a pin, Karpenter immediately starts");
    of("karpenter").runbook("--rollback").has_in_order(&[
        "by its ID or name",
        "## Afterwards",
        "Restore Karpenter's alias",
    ]);
    of("eks").runbook("--rollback").lacks("alias");
}

#[test]
fn a_node_that_the_rollout_list_forgets_is_named_before_the_first_step() {
    for (platform, remedy) in [("k0s", "waits for them too"), ("k3s", "or plan another one")] {
        let cluster = of(platform);
        cluster.runbook("-t 1.35 --rollout w-1").has_in_order(&[
            "not in the rollout",
            ": w-2.",
            remedy,
            "## Step 1",
        ]);
        cluster
            .runbook("-t 1.35 --rollout w-1,w-2")
            .lacks("not in the rollout");
        Page(String::from_utf8(cluster.run(["-t", "1.35", "--rollout", "w-1"]).stdout).unwrap())
            .has(": w-2 rollout/left-behind");
    }
}

#[test]
fn a_preview_does_not_read_as_optional() {
    for (platform, title) in [
        ("kubeadm", "**Save manual edits**"),
        ("k0s", "**Check what k0sctl will change**"),
        ("talos", "**Check what talosctl will overwrite**"),
    ] {
        of(platform)
            .runbook("--target 1.35")
            .has_in_order(&[title, "upgrades nothing"])
            .lacks("change nothing")
            .lacks("changes nothing");
    }
    of("kubeadm")
        .runbook("--rollback")
        .has("`kubeadm upgrade apply` with `--dry-run`")
        .lacks("changes nothing");
    of("eks").runbook("--target 1.35").lacks("upgrades nothing");
}

#[test]
fn only_an_announced_end_of_a_runtime_is_noted_at_each_later_minor() {
    for (kubelet, runtime, target, notes) in [
        ("v1.37.1", "1.7.2", "1.40", 2),
        ("v1.37.1", "1.7.2", "1.38", 0),
        ("v1.39.1", "1.7.2", "1.40", 1),
        ("v1.38.1", "1.7.2", "1.39", 1),
        ("v1.38.1", "1.7.2", "1.38.2", 0),
        ("v1.38.1", "2.1.0", "1.39", 0),
        ("v1.36.1", "1.7.2", "1.37", 0),
        ("v1.25.1", "1.5.9", "1.28", 1),
    ] {
        let mut own = node("w", kubelet);
        own.json["status"]["nodeInfo"]["containerRuntimeVersion"] = format!("containerd://{runtime}").into();
        let page = cluster(kubelet, [own]).runbook(&format!("-t {target} --finish-nodes --node-step one"));
        let text = page.joined();
        assert_eq!(text.matches("Note: containerd").count(), notes, "{text}");
        assert_eq!(
            text.contains("announced for 1.39 or later"),
            notes > 0 && runtime == "1.7.2"
        );
    }
}

#[test]
fn the_fix_for_a_kubelet_says_to_drain() {
    let cluster = of("eks").with([node("old", "v1.30.1"), node("limit", "v1.31.1")]);
    for words in ["-t 1.35", "--rollback"] {
        let report = cluster.report(words);
        let findings = report["findings"].as_array().unwrap().iter();
        let findings: Vec<_> = findings
            .filter(|it| it["key"].to_string().contains("kubelet"))
            .collect();
        assert!(!findings.is_empty());
        for finding in findings {
            let text = finding.to_string().to_lowercase();
            assert!(
                text.contains("drain the node first, unless the platform does"),
                "{text}"
            );
        }
    }
}

#[test]
fn a_rollback_on_eks_asks_about_newer_features_before_nodes_go_back() {
    of("eks")
        .runbook("--rollback")
        .has_in_order(&["no EKS feature that 1.33 lacks", "## Step 1"]);
}

#[test]
fn a_ready_server_without_a_vote_waits_for_the_others_if_another_is_down() {
    let page_with = |third: &str| {
        let mut cluster = of("k3s");
        let servers = cluster.nodes.iter_mut();
        for (server, (ready, vote)) in servers.zip([("True", "True"), ("True", "False"), (third, third)]) {
            server.json["metadata"]["labels"]["node-role.kubernetes.io/etcd"] = json!("true");
            server.json["status"]["conditions"] =
                json!([{"type": "Ready", "status": ready}, {"type": "EtcdIsVoter", "status": vote}]);
        }
        cluster.runbook("--target 1.34.9")
    };
    let checks_before = |page: &Page, host: &str| {
        let own = page
            .0
            .split("- [ ] ")
            .find(|it| it.contains(&format!("ssh {host} ")))
            .unwrap();
        own.split("ssh ").next().unwrap().contains("node/cp-1=")
    };
    let one_down = page_with("True");
    one_down.has_in_order(&["ssh cp-2 ", "ssh cp-1 "]);
    assert!(!checks_before(&one_down, "cp-2"), "{}", one_down.0);
    let two_down = page_with("False");
    two_down.has_in_order(&["ssh cp-3 ", "ssh cp-2 ", "ssh cp-1 "]);
    assert!(
        checks_before(&two_down, "cp-2") && !checks_before(&two_down, "cp-3"),
        "{}",
        two_down.0
    );
}
