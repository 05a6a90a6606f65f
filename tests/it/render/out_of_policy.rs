//! What the first line names as the cause of OUT OF POLICY.

use crate::runbook::support::clusters::{Page, run};
use crate::support::objects::{Object, gke_kube_proxy as static_proxy, kube_proxy, list, node};

fn version(minor: u16) -> String {
    format!("v1.{minor}.3")
}

/// The only node of a pool, and its kube-proxy.
fn pool(name: &str, kubelet: u16, pod: fn(&str, &str) -> Object, proxy: u16) -> Vec<Object> {
    let host = format!("{name}-1");
    vec![
        node(&host, &version(kubelet)).eks_pool(name),
        pod(&host, &version(proxy)),
    ]
}

fn screen(objects: &[Object], words: &[&str]) -> Page {
    let ran = run(&list(objects), "v1.34.3", words.iter().copied());
    Page(String::from_utf8(ran.stdout).unwrap())
}

#[track_caller]
fn assert_cause(objects: &[Object], words: &[&str], cause: &str) {
    let screen = screen(objects, words).0;
    assert_eq!(
        screen.lines().next().unwrap(),
        format!("OUT OF POLICY today: {cause}")
    );
}

#[test]
fn a_pool_is_named_only_for_its_kubelets() {
    for (objects, cause) in [
        (pool("db", 34, kube_proxy, 30), "the kube-proxy DaemonSet"),
        (pool("db", 31, kube_proxy, 35), "the kube-proxy DaemonSet"),
        (pool("db", 34, static_proxy, 30), "kube-proxy on pool db (1 node)"),
        (pool("db", 30, static_proxy, 30), "pool db (1 node)"),
        (pool("db", 30, kube_proxy, 34), "pool db (1 node)"),
        (pool("db", 35, kube_proxy, 31), "pool db (1 node)"),
        (
            [pool("db", 30, kube_proxy, 30), pool("web", 34, kube_proxy, 30)].concat(),
            "pool db (1 node) and the kube-proxy DaemonSet",
        ),
    ] {
        assert_cause(&objects, &[], cause);
    }
}

#[test]
fn if_only_the_pair_is_too_wide_the_older_one_is_named() {
    let file = tempfile::NamedTempFile::new().unwrap();
    let policy = "name: a\nlimits: [{component: kube-proxy, reference: kubelet, older: 1}]\n";
    std::fs::write(&file, policy).unwrap();
    let words = ["--policy-file", file.path().to_str().unwrap()];
    assert_cause(&pool("db", 32, kube_proxy, 34), &words, "pool db (1 node)");
    assert_cause(
        &pool("db", 34, kube_proxy, 32),
        &words,
        "the kube-proxy DaemonSet",
    );
}

#[test]
fn a_node_without_a_row_is_named() {
    let pods = ["db-1", "web-1", "web-2"].map(|it| kube_proxy(it, "v1.30.3"));
    assert_cause(&pods, &[], "kube-proxy on nodes db-1, web-1 and web-2");
    let some = [&pool("gpu", 30, kube_proxy, 33), &pods[..1]].concat();
    assert_cause(&some, &[], "pool gpu (1 node) and kube-proxy on node db-1");
}

#[test]
fn the_counts_are_of_nodes_whatever_the_cause() {
    let objects = pool("db", 34, kube_proxy, 30);
    screen(&objects, &["-q"]).has("· 1 node out of policy");
    screen(&objects, &["--target", "1.35"]).has("1 node is out of policy today");
}

#[test]
fn another_daemon_set_is_named_if_the_usual_one_could_be_taken_for_it() {
    let other: fn(&str, &str) -> Object =
        |node, version| kube_proxy(node, version).of_daemon_set("kube-proxy-windows");
    let both = |usual, own| [pool("db", 34, kube_proxy, usual), pool("win", 34, other, own)].concat();
    assert_cause(&both(34, 30), &[], "DaemonSet kube-proxy-windows");
    screen(&both(34, 31), &[]).has("DaemonSet kube-proxy-windows blocks 1.35");
    screen(&both(34, 31), &["--target", "1.35"])
        .has("BLOCKED for 1.35: upgrade DaemonSet kube-proxy-windows first");

    assert_cause(&both(30, 34), &[], "the kube-proxy DaemonSet");
    assert_cause(&both(30, 30), &[], "2 kube-proxy DaemonSets");
    assert_cause(&pool("win", 34, other, 30), &[], "the kube-proxy DaemonSet");
}
