//! A target with a patch: the typed version is installed and waited for, and no patch goes down.

use serde_json::json;

use crate::cli::command::on_dump;
use crate::runbook::support::clusters::{Cluster, NODE_GROUP, Page, all_runbooks, cluster, node, of, pool};
use crate::support::objects;

const PATCH: &str = "--target 1.34.9 --finish-nodes";

const GKE_POOL: &str = "cloud.google.com/gke-nodepool";

/// A kubeadm cluster whose first host has these components at `version`.
fn begun(components: &[&'static str], version: &'static str) -> Cluster {
    let mut cluster = of("kubeadm");
    cluster
        .differing
        .extend(components.iter().map(|it| [*it, "cp-1", version]));
    cluster
}

#[test]
fn on_every_platform_each_step_waits_for_the_typed_patch_or_says_why_not() {
    let patched = all_runbooks().iter().filter_map(|(name, page)| {
        let typed = name.split(' ').find(|word| word.ends_with(".9"))?;
        Some((name, page, typed))
    });
    let mut steps = 0;
    for (name, page, typed) in patched {
        page.lacks("PATCH_1_3");
        let is_of_add_on = |step: &str| step.contains(": upgrade kube-proxy to ");
        for step in page.steps().iter().filter(|step| !is_of_add_on(&step.0)) {
            let waits = step
                .blocks()
                .iter()
                .any(|block| block.contains(&format!("={typed}")));
            assert!(
                waits != step.0.contains("so the wait is only for"),
                "{name}:\n{}",
                step.0
            );
            steps += 1;
        }
    }
    assert!(steps > 90, "{steps}");
}

#[test]
fn kubeadm_gets_a_patch_host_by_host_and_keeps_its_repository() {
    let cluster = of("kubeadm");
    let page = cluster.runbook("--target 1.34.9");
    page.lacks("repository")
        .lacks("pluto")
        .lacks("--target next")
        .lacks("rolled back");
    page.step(1).has_in_order(&[
        "control plane and kube-proxy to 1.34.9",
        "**Node cp-1**: 1.34.3 → 1.34.9",
        "kubeadm upgrade apply v1.34.9",
        "control-plane,node/cp-1=1.34.9",
        "ssh cp-3 sudo kubeadm upgrade node",
        "control-plane=1.34.9 daemonset/kube-proxy=1.34.9",
    ]);
    page.step(2).has_in_order(&[
        "kubectl drain cp-1",
        "kubelet='1.34.9-*'",
        "for node in w-1 w-2",
        "node/$node=1.34.9",
    ]);
    let alone = cluster.runbook("--target 1.34.9 --finish-nodes=false");
    assert_eq!(alone.steps().len(), 1);
    alone.has("`--target 1.34.9 --finish-nodes`");
}

#[test]
fn the_released_fields_stay_and_the_steps_are_in_patch_plan() {
    let report = of("kubeadm").report("--target 1.34.9 --finish-nodes");
    assert_eq!(
        (&report["plan"], &report["path"], &report["verdict"]),
        (&json!(null), &json!([]), &json!("ready"))
    );
    let steps = report["patchPlan"]["steps"].as_array().unwrap().iter();
    let steps: Vec<_> = steps
        .map(|it| json!([it["number"], it["kind"], it["from"], it["to"]]))
        .collect();
    assert_eq!(
        steps,
        [
            json!([1, "controlPlane", "1.34.3", "1.34.9"]),
            json!([2, "kubelets", "1.34.3", "1.34.9"])
        ]
    );
    assert!(of("kubeadm").report("--target 1.35")["patchPlan"].is_null());
}

#[test]
fn the_first_line_counts_what_is_below_and_half_way_names_the_hosts() {
    let line = of("kubeadm").first_line("--target 1.34.9");
    assert_eq!(
        line,
        "READY for 1.34.9: the control plane and all 5 nodes need it"
    );
    let half = begun(
        &["kube-apiserver", "kube-controller-manager", "kube-scheduler"],
        "v1.34.9",
    );
    assert_eq!(
        half.first_line("--target 1.34.9"),
        "READY for 1.34.9: cp-1 is done, cp-2 and cp-3 remain"
    );
    half.runbook("--target 1.34.9")
        .step(1)
        .lacks("Node cp-1")
        .has("ssh cp-2 sudo kubeadm upgrade apply v1.34.9");
    assert!(
        of("kubeadm")
            .first_line("--target 1.34.3 --finish-nodes --allow-reached")
            .starts_with("DONE: ")
    );
}

#[test]
fn a_command_for_the_cluster_or_a_pool_takes_the_highest_patch_that_runs_there() {
    let page = begun(&["kube-scheduler"], "v1.34.12").runbook("--target 1.34.9");
    page.has("This installs 1.34.12, because 1.34.9 would downgrade")
        .has("apply v1.34.12")
        .lacks("apply v1.34.9");

    let nodes = [
        pool(GKE_POOL, "a", 1, "v1.34.1-gke.1"),
        pool(GKE_POOL, "b", 1, "v1.34.1-gke.1"),
    ];
    let newer = node("b-2", "v1.34.12-gke.7").label(GKE_POOL, "b");
    let gke = cluster("v1.34.12-gke.7", nodes.concat()).with([newer]);
    gke.runbook("--target 1.34.9-gke.200 --finish-nodes")
        .has_in_order(&[
            "--node-pool a --cluster-version 1.34.9-gke.200",
            "This installs 1.34.12-gke.7, because 1.34.9-gke.200",
            "--node-pool b --cluster-version 1.34.12-gke.7",
        ]);

    let talos = of("talos").with([node("w-3", "v1.34.12").system("Talos (v1.14.0)")]);
    talos
        .runbook("--target 1.34.9 --finish-nodes")
        .step(2)
        .has("--to 1.34.12")
        .lacks("--to 1.34.9");
}

#[test]
fn a_newer_node_raises_the_patch_of_the_control_plane_only_if_the_node_follows_it() {
    for (label, installed) in [
        ("karpenter.sh/nodepool", "1.34.12"),
        ("kubernetes.azure.com/agentpool", "1.34.9"),
    ] {
        let newer = node("a-1", "v1.34.12")
            .label("kubernetes.azure.com/cluster", "MC_x")
            .label(label, "a");
        cluster("v1.34.3", [newer])
            .runbook("--target 1.34.9")
            .step(1)
            .has(&format!("--kubernetes-version {installed}"));
    }
}

#[test]
fn a_patch_with_a_higher_minor_is_the_version_of_the_steps_to_that_minor() {
    let page = of("gke").runbook("--target 1.36.2-gke.200 --finish-nodes");
    page.has_in_order(&[
        "# Upgrade prod.json from 1.34 to 1.36.2-gke.200",
        "--master --cluster-version 1.35 ",
        "--master --cluster-version 1.36.2-gke.200",
        "wait control-plane=1.36.2-gke.200 ",
        "--node-pool a --cluster-version 1.36.2-gke.200",
    ]);
    let eks = of("eks").runbook("--target 1.35.2");
    eks.has("EKS decides when this gets 1.35.2")
        .has("--kubernetes-version 1.35 ")
        .lacks("=1.35.2");
    eks.has("kubectl skew --target 1.35 --verify");
}

#[test]
fn hosts_that_were_done_at_a_lower_patch_get_the_typed_one() {
    let cluster = begun(
        &["kube-apiserver", "kube-controller-manager", "kube-scheduler"],
        "v1.35.1",
    );
    let page = cluster.runbook("--target 1.35.3");
    page.step(1).has_in_order(&[
        "ssh cp-1 sudo kubeadm upgrade apply v1.35.3",
        "ssh cp-2 sudo",
        "ssh cp-3 sudo",
    ]);
}

#[test]
fn nodes_of_older_minors_get_their_steps_when_the_control_plane_has_the_patch() {
    let cluster = of("kubeadm").with([node("w-3", "v1.33.1"), node("w-4", "v1.34.1")]);
    let early = cluster.runbook("--target 1.34.9 --finish-nodes");
    early
        .lacks("drain w-3")
        .lacks("--verify")
        .has("Not in this plan: 1 node of older minor versions")
        .has_in_order(&[
            "Verify the patch",
            "wait control-plane=1.34.9",
            "--exclude node/w-3",
            "-o runbook",
        ]);
    let report = cluster.report("--target 1.34.3 --finish-nodes");
    assert_eq!(
        (&report["verdict"], &report["gate"]["exitCode"]),
        (&json!("ready"), &json!(0))
    );
    assert_eq!(report["plan"]["steps"][0]["nodes"], json!(["w-3"]));
    assert_eq!(report["patchPlan"]["steps"][0]["nodes"], json!(["w-4"]));
    let late = cluster.runbook("--target 1.34.3 --finish-nodes");
    late.step(1).has("node/w-3=1.34.3");
    late.step(2).has("node/w-4=1.34.3");
}

#[test]
fn a_node_with_a_kubelet_of_a_newer_minor_gets_no_step_for_its_static_kube_proxy() {
    // The versions of the control plane, of the kubelet of `x`, and of all on `w`. The kube-proxy of `x` lacks the patch.
    let ask = |[server, kubelet, other]: [&str; 3], flag: &str| {
        let mut all = objects::control_plane("cp", server);
        for (node, proxy) in [
            (objects::node("cp", server).control_plane(), server),
            (objects::node("x", kubelet), "v1.34.3"),
            (objects::node("w", other), other),
        ] {
            all.extend([objects::kube_proxy(node.name(), proxy).static_pod(), node]);
        }
        let words = format!("--target 1.34.9 --finish-nodes --server-version {server} {flag}");
        Page(on_dump(&all, &words).stdout)
    };
    let (old, patched, ahead) = ("v1.34.3", "v1.34.9", "v1.35.1");
    let runbook = |versions| ask(versions, "--allow-reached -o runbook");
    // The last wait would not end if it asked for all kube-proxies.
    runbook([patched, ahead, old])
        .has("kube-proxy on node x runs 1.34.3")
        .has("kubectl drain w ")
        .lacks("drain x")
        .lacks("kube-proxy=");
    runbook([patched, ahead, patched])
        .has("There are no steps: a node whose kubelet has a newer minor version gets none.")
        .lacks("not assessed");
    ask([patched, ahead, patched], "--verify").has("NOT DONE for 1.34.9: kube-proxy on node x runs 1.34.3");
    runbook([old, ahead, "v1.33.1"]).has("Not in this plan: 1 node of older minor versions");
    for kubelet in [patched, "v1.34.12"] {
        runbook([patched, kubelet, patched])
            .has("kubectl drain x ")
            .has("kube-proxy=1.34.9");
    }
}

#[test]
fn many_hosts_are_found_by_the_version_that_they_run() {
    let cluster = of("kubeadm").with((1..=25).map(|it| node(&format!("old-{it}"), "v1.34.1")));
    let page = cluster.runbook("--target 1.34.3 --finish-nodes");
    page.step(1)
        .has(r#"kubeletVersion=="v1.34.1""#)
        .has("nodes=1.34.3")
        .lacks("old-7");
}

#[test]
fn a_higher_build_gets_the_steps_and_waits_of_a_patch() {
    let (cluster, words) = (of("k3s"), "--target v1.34.3-k3s2 --allow-reached --finish-nodes");
    cluster.runbook(words).has_in_order(&[
        "binary with 1.34.3+k3s2",
        "node/cp-1=1.34.3+k3s2",
        "node/$node=1.34.3+k3s2",
    ]);
    assert_eq!(cluster.report(words)["progress"]["done"], false);
}

#[test]
fn no_command_lowers_a_build_or_takes_a_pool_above_the_control_plane() {
    let gke = |server| cluster(server, pool(GKE_POOL, "a", 1, "v1.34.1-gke.100"));
    let (newer, words) = (
        [node("a-2", "v1.34.3-gke.300").label(GKE_POOL, "a")],
        "--target 1.34.3-gke.200 --finish-nodes",
    );
    gke("v1.34.3-gke.100").runbook(words).has_in_order(&[
        "--master --cluster-version 1.34.3-gke.200",
        "--node-pool a --cluster-version 1.34.3-gke.200",
    ]);
    gke("v1.34.3-gke.300")
        .with(newer.clone())
        .runbook(words)
        .has("--node-pool a --cluster-version 1.34.3-gke.300")
        .lacks("--master");
    gke("v1.34.3-gke.200")
        .with(newer)
        .runbook(words)
        .has("Plan again with `--target 1.34.3-gke.300`")
        .lacks("--node-pool");
    // Without a build, GKE would choose its highest.
    gke("v1.34.3-gke.200")
        .runbook("--target 1.34.3 --finish-nodes")
        .has("--node-pool a --timeout");
}

#[test]
fn a_client_that_takes_no_suffix_gets_none() {
    of("kubeadm")
        .runbook("--target 1.34.9-1.1")
        .has("kubeadm='1.34.9-*'")
        .has("apply v1.34.9 --yes");
    of("aks")
        .runbook("--target 1.34.101-akslts")
        .has("--kubernetes-version 1.34.101 --control-plane-only");
}

#[test]
fn a_patch_that_only_the_vendor_installs_holds_up_no_node() {
    let words = "--target 1.34.9 --finish-nodes";
    let eks = of("eks").with(pool(
        crate::runbook::support::clusters::NODE_GROUP,
        "old",
        1,
        "v1.33.1-eks-1",
    ));
    assert!(
        eks.first_line(words)
            .contains("runs 1.34.1, and EKS chooses when to patch it")
    );
    eks.runbook(words).has_in_order(&[
        "has kubelet 1.34.9",
        "wait pool/old=1.34.9",
        "wait pool/a=1.34.9",
        "The check is for 1.34",
        "wait control-plane=1.34 nodes=1.34.9",
        "--target 1.34 --finish-nodes --verify",
    ]);
    let lke = of("lke").with(pool("lke.linode.com/pool-id", "old", 1, "v1.33.1"));
    lke.runbook(words).has("wait pool/old=1.34 ").lacks("=1.34.9");
}

#[test]
fn every_host_of_a_large_pool_with_two_patches_is_awaited_at_the_typed_one() {
    let hosts = (0..50).map(|it| node(&format!("old-{it}"), ["v1.34.2", "v1.34.1"][it % 2]));
    let cluster = of("kubeadm")
        .with(hosts)
        .with([node("parked", "v1.34.1").cordoned()]);
    let step = cluster.runbook("--target 1.34.3 --finish-nodes").step(1);
    step.lacks("=1.34 ").lacks("=1.34\"").has_in_order(&[
        "Uncordon parked",
        "node/parked=1.34.3",
        "nodes=1.34.2",
        "nodes=1.34.3",
    ]);
}

#[test]
fn a_suffix_that_means_something_to_a_shell_is_a_variable() {
    let page = of("gke").runbook("--target 1.34.9-$(id);x");
    assert!(
        page.blocks().iter().all(|block| !block.contains("(id)")),
        "{}",
        page.0
    );
    page.has(r#"--cluster-version "$NAME_1""#);
}

#[test]
fn the_report_holds_an_add_on_to_the_minor_alone_and_a_wait_to_what_was_typed() {
    let old = "registry.k8s.io/kube-proxy:v1.34.0";
    for (platform, is_done) in [("unknown", true), ("kubeadm", false)] {
        let cluster = of(platform).proxied(old);
        let report = cluster.report("--target 1.34.3 --finish-nodes");
        assert_eq!(report["progress"]["done"] == true, is_done, "{platform}");
        for selector in ["kube-proxy", "daemonset/kube-proxy"] {
            let codes = ["1.34.3", "1.34.0", "1.34"]
                .map(|it| cluster.run(["wait", &format!("{selector}={it}")]).status.code());
            assert_eq!(codes, [2, 0, 0].map(Some), "{platform} {selector}");
        }
    }
}

#[test]
fn the_nodes_of_lke_are_held_to_a_patch_once_their_control_plane_has_it() {
    let (mut lke, words) = (of("lke"), "-t 1.34.9 --finish-nodes");
    lke.runbook(words)
        .has("--target 1.34 --finish-nodes --verify")
        .lacks("The wait asks for that patch");
    "v1.34.9".clone_into(&mut lke.server);
    lke.runbook(words).has_in_order(&[
        "pool/a=1.34.9",
        "nodes=1.34.9",
        "--target 1.34.9 --finish-nodes --verify",
    ]);
}

#[test]
fn a_pre_release_is_installed_as_typed_or_the_step_says_that_it_is_not() {
    let note = "installs the release 1.35.0, and not the pre-release 1.35.0-rc.1";
    for platform in ["kubeadm", "aks", "unknown"] {
        of(platform).runbook("-t 1.35.0-rc.1 --finish-nodes").has(note);
        of(platform)
            .runbook("-t 1.35.0-1.1 --finish-nodes")
            .lacks("pre-release");
    }
    of("talos")
        .runbook("-t 1.35.0-rc.1")
        .has("--to 1.35.0-rc.1")
        .lacks(note);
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
