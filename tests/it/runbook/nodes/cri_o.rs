//! No step changes CRI-O, and its change restarts all pods of a node. What asks for that change also asks for a drain.

use crate::runbook::support::clusters::{Cluster, MANAGED, Node, Page, SELF_MANAGED, cluster, node, of};

const CHECKBOX: &str = "CRI-O yourself.**";

const UP: &str = "-t 1.35 --finish-nodes";

fn with_runtime(mut node: Node, runtime: &str) -> Node {
    node.json["status"]["nodeInfo"]["containerRuntimeVersion"] = runtime.into();
    node
}

/// The same cluster with this runtime on the nodes whose names begin with `prefix`.
fn running(mut cluster: Cluster, prefix: &str, runtime: &str) -> Cluster {
    for node in cluster.nodes.iter_mut().filter(|it| it.name.starts_with(prefix)) {
        *node = with_runtime(node.clone(), runtime);
    }
    cluster
}

/// Whether the runbook, which must have steps, has the checkbox.
#[track_caller]
fn asks(cluster: &Cluster, words: &str) -> bool {
    let page = cluster.runbook(words);
    page.has("## Step 1").joined().contains(CHECKBOX)
}

#[test]
fn one_checkbox_names_cri_o_before_the_first_step() {
    let plain = of("kubeadm");
    let own = running(plain.clone(), "", "cri-o://1.34.2");
    for words in [
        UP,
        "-t 1.37 --lockstep",
        "-t 1.35.9 --finish-nodes",
        "--rollback -t 1.33",
    ] {
        let page = own.runbook(words);
        page.has_in_order(&[
            "## Before you start",
            "- [ ] **Prepare to",
            CHECKBOX,
            "or the last check fails",
            "restarts all pods",
            "one drained node at a time",
            "drain a node and then change its kubelet, add the change between the two",
            "only for nodes with CRI-O",
            "## Step 1",
        ]);
        assert_eq!(page.0.matches(CHECKBOX).count(), 1, "{words}");
        assert_eq!(page.blocks(), plain.runbook(words).blocks(), "{words}");
        plain.runbook(words).lacks("CRI-O");
    }
}

#[test]
fn the_checkbox_is_only_for_a_kubelet_that_gets_a_minor_which_its_cri_o_lacks() {
    let workers = |runtime| running(of("kubeadm"), "w-", runtime);
    let level = workers("cri-o://1.34.2");
    assert!(asks(&level, UP));
    assert!(!asks(&level, "-t 1.35 --finish-nodes=false"));
    assert!(!asks(
        &level,
        &format!("{UP} --exclude node/w-1 --exclude node/w-2")
    ));
    assert!(!asks(&level, "-t 1.34.9 --finish-nodes"));
    assert!(!asks(&workers("cri-o://1.33.5"), "-t 1.34.9 --finish-nodes"));
    assert!(!asks(&workers("cri-o://1.33.5"), "--rollback -t 1.33"));
    assert!(!asks(&workers("containerd://1.34.2"), UP));

    let ahead = workers("cri-o://1.35.0");
    assert!(!asks(&ahead, UP));
    assert!(asks(&ahead, "-t 1.36 --lockstep"));
}

#[test]
fn a_worker_that_an_instruction_replaces_gets_a_new_cri_o() {
    let behind = cluster(
        "v1.34.3",
        [node("cp-1", "v1.34.3").control_plane(), node("w-1", "v1.32.3")],
    );
    for (own, words, instruction) in [
        (behind.kubeadm(), UP, "Replace these nodes"),
        (of("unknown"), "--rollback -t 1.33", "then replace it"),
    ] {
        let on = |nodes| running(own.clone(), nodes, "cri-o://1.34.2");
        on("w-").runbook(words).has(instruction).lacks(CHECKBOX);
        assert!(asks(&on("cp-"), words), "{words}");
    }
}

#[test]
fn the_checkbox_is_absent_where_a_platform_or_a_manager_brings_the_image() {
    let all = MANAGED.into_iter().chain(SELF_MANAGED).chain(["kind"]);
    let asking = all.filter(|it| asks(&running(of(it), "", "cri-o://1.34.2"), UP));
    assert_eq!(
        asking.collect::<Vec<_>>(),
        [
            "eks-anywhere",
            "k0s",
            "k3s",
            "rke2",
            "rancher",
            "harvester",
            "talos",
            "kubeadm",
            "unknown"
        ]
    );
}

#[test]
fn the_remedy_asks_for_a_drain_and_takes_no_cri_o_back_before_its_kubelet_follows() {
    let half_way = |kubelet| {
        let worker = with_runtime(node("w", kubelet), "cri-o://1.35.0");
        cluster("v1.35.2", [node("cp", "v1.35.2").control_plane(), worker]).kubeadm()
    };
    let explained = std::process::Command::new(env!("CARGO_BIN_EXE_kubectl-skew"))
        .args(["explain", "node-runtime/cri-o-minor"])
        .output()
        .unwrap();
    let stopped = half_way("v1.34.3");
    for page in [
        Page(String::from_utf8(explained.stdout).unwrap()),
        Page(stopped.printed("--details", "table")),
        Page(stopped.report(UP)["risks"].to_string()),
        stopped.runbook(UP).step(1),
    ] {
        page.has_in_order(&[
            "or of the one that its next step installs",
            "go on with that step",
            "one drained node at a time",
            "restarts all pods of the node, also those of a control plane",
        ]);
    }
    half_way("v1.35.2").runbook(UP).lacks("CRI-O");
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
