//! A worker that came back too new stays cordoned until the control plane has its minor version.

use super::clusters::{Cluster, Node, Page, node, of, pool};
use crate::cli::command::on_dump;
use crate::support::objects;

const KEEP: &str = "Keep each cordoned while that is so, unless the pods have no other node.";
const LEAVE_OUT: &str = "Leave out the workers whose kubelet has a newer minor version than";
const NO_ROOM: &str = "No other node takes the pods";

/// The cluster at 1.34, with a cordoned worker `x` of this version.
fn stopped(platform: &str, version: &str) -> Cluster {
    let mut cluster = of(platform);
    let mut worker = cluster.nodes.last().unwrap().clone().cordoned();
    (worker.name, worker.version) = ("x".to_owned(), worker.version.replace("1.34.3", version));
    cluster.nodes.push(worker);
    cluster
}

#[test]
fn no_block_uncordons_it_while_the_control_plane_stays_older() {
    for platform in ["kubeadm", "k3s", "rke2", "talos", "unknown"] {
        for (version, words) in [
            ("1.35.1", "--target 1.34 --finish-nodes"),
            ("1.35.1", "--target 1.34.9 --finish-nodes"),
            ("1.36.1", "--target 1.35 --finish-nodes"),
        ] {
            let page = stopped(platform, version).runbook(words);
            page.has(&format!("pods may not start there: `x`. {KEEP}"))
                .lacks("uncordon x ")
                .lacks("as after an interrupted block");
        }
    }
    stopped("kubeadm", "1.35.1")
        .runbook("--rollback")
        .has_in_order(&[KEEP, "## Step 1"])
        .lacks("uncordon x ");
}

#[test]
fn one_instruction_names_all_of_them_and_other_hosts_keep_their_checkbox() {
    let others = [("y", "v1.36.1"), ("level", "v1.34.9")].map(|(name, own)| node(name, own).cordoned());
    let page = stopped("kubeadm", "1.35.1").with(others).runbook("--target 1.34");
    page.has(&format!("there: `x`, `y`. {KEEP}"))
        .has("kubectl uncordon level ")
        .lacks("## Step");
    assert_eq!(page.0.matches("kubectl uncordon").count(), 1, "{}", page.0);
}

#[test]
fn its_checkbox_ends_the_step_that_takes_the_control_plane_to_its_minor() {
    for platform in ["kubeadm", "k3s", "rke2", "talos", "unknown"] {
        for (minor, step) in [("1.35", 1), ("1.36", 2)] {
            let cluster = stopped(platform, &format!("{minor}.1"));
            let words = "--target 1.36 --lockstep=false";
            let page = cluster.runbook(words);
            page.has_in_order(&[KEEP, "## Step 1"]);
            assert_eq!(page.0.matches("uncordon x ").count(), 1, "{}", page.0);
            let own = page.step(step);
            own.has(&format!("control plane to {minor}"));
            Page(own.0.rsplit("\n- [ ] ").next().unwrap().to_owned()).has_in_order(&[
                "**Uncordon x**",
                &format!("wait node/x={minor} "),
                "kubectl uncordon x ",
            ]);
            let commands = &cluster.plan(words)["steps"][step - 1]["commands"];
            let last = commands.as_array().unwrap().last().unwrap();
            assert!(last["run"].as_str().unwrap().contains("uncordon x "), "{last}");
        }
    }
}

#[test]
fn the_oldest_kube_apiserver_counts() {
    let mut cluster = stopped("kubeadm", "1.35.1");
    cluster.differing = vec![["kube-apiserver", "cp-1", "v1.35.1"]];
    let page = cluster.runbook("--target 1.35");
    page.has_in_order(&[KEEP, "## Step 1", "**Node cp-3**", "**Uncordon x**"]);
    assert_eq!(page.0.matches("uncordon x ").count(), 1, "{}", page.0);
}

#[test]
fn other_hosts_that_are_ahead_get_no_instruction() {
    let mut host = of("kubeadm");
    host.nodes[0] = node("cp-1", "v1.35.1").control_plane().cordoned();
    host.runbook("--target 1.35")
        .has_in_order(&["kubectl uncordon cp-1 ", "## Step 1"])
        .lacks(KEEP);
    let open = of("kubeadm").with([node("x", "v1.35.1")]);
    open.runbook("--target 1.35").lacks(KEEP).lacks("uncordon x ");
    let cluster = stopped("rke2", "1.35.1");
    cluster
        .runbook("--target 1.35 --exclude node/x")
        .lacks(KEEP)
        .lacks("uncordon x ");
    // The first step for nodes upgrades it anyway.
    let page = cluster.runbook("--target 1.36 --finish-nodes");
    page.has_in_order(&["control plane to 1.36", "kubectl drain x ", "kubectl uncordon x "])
        .lacks(KEEP);
    assert_eq!(page.0.matches("uncordon x ").count(), 1, "{}", page.0);
}

#[test]
fn no_worker_is_too_new_for_a_kube_apiserver_that_was_not_read() {
    let objects = [objects::node("x", "v1.35.1").cordoned()];
    let page = Page(on_dump(&objects, "--target 1.35 -o runbook").stdout);
    page.has("the dump has no server version")
        .has("kubectl uncordon x ")
        .lacks(KEEP);
}

#[test]
fn the_checkbox_for_many_hosts_leaves_it_out_while_it_is_too_new() {
    let many = |version| pool("pool", "held", 21, version).into_iter().map(Node::cordoned);
    let cluster = stopped("kubeadm", "1.35.1").with(many("v1.34.3"));
    let page = cluster.runbook("--target 1.35");
    page.has_in_order(&[KEEP, "Many nodes", &format!("{LEAVE_OUT} 1.34"), "## Step 1"]);
    page.step(1).has("Many nodes").lacks(LEAVE_OUT);
    cluster
        .runbook("--target 1.34.9 --finish-nodes")
        .step(2)
        .has_in_order(&["kubectl drain", "Many nodes", LEAVE_OUT]);
    let all = of("kubeadm").with(many("v1.35.1")).runbook("--target 1.34");
    all.has("and 11 more").has(KEEP).lacks("Many nodes");
    let none = of("kubeadm").with(many("v1.34.3")).runbook("--target 1.35");
    none.has("Many nodes").lacks(LEAVE_OUT).lacks(KEEP);
}

#[test]
fn it_is_no_room_for_the_pods_of_the_last_other_worker_while_it_is_too_new() {
    let runbook = |worker, words| {
        let mut cluster = of("kubeadm");
        cluster.nodes.pop();
        cluster.with([worker]).runbook(words)
    };
    let (patch, minor) = ("--target 1.34.9 --finish-nodes", "--target 1.35 --finish-nodes");
    let ahead = node("x", "v1.35.1");
    runbook(ahead.clone().cordoned(), patch).has_in_order(&[NO_ROOM, "kubectl drain w-1 "]);
    runbook(ahead.clone().cordoned(), minor).lacks(NO_ROOM);
    runbook(ahead, patch).lacks(NO_ROOM);
    runbook(node("x", "v1.34.9").cordoned(), patch).lacks(NO_ROOM);
}
