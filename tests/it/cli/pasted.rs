//! A pasted table, even with labels, does not show reliably who manages its nodes.

use super::command::{Ran, skew};
use crate::runbook::support::clusters::Page;
use crate::support::objects::{kube_proxy, list, node};

const VERSION: &str = "v1.35.9-eks-117f323";
const LABELS: &str = "eks.amazonaws.com/nodegroup=web,kubernetes.io/os=linux";
const WARNING: &str = "the pools, the platform and its commands may be wrong";

fn table(labels: &str) -> String {
    let heading = if labels.is_empty() { "" } else { "LABELS" };
    format!("NAME STATUS ROLES AGE VERSION {heading}\na Ready worker 9d {VERSION} {labels}")
}

fn run(texts: &[&str], format: &str) -> Ran {
    let folder = tempfile::tempdir().unwrap();
    let files = texts.iter().enumerate().map(|(number, text)| {
        let path = folder.path().join(format!("{number}.txt"));
        std::fs::write(&path, format!("{text}\n")).unwrap();
        format!("--filename={}", path.display())
    });
    let words = format!("-t 1.36 --finish-nodes --server-version {VERSION} -o {format}");
    skew(words.split(' ').map(str::to_owned).chain(files))
}

#[test]
fn the_hint_asks_for_nodes_only_after_a_table() {
    for (text, kinds) in [
        (table(""), "nodes,pods"),
        (table(LABELS), "nodes,pods"),
        (list(&[node("a", VERSION)]).to_string(), "pods"),
    ] {
        for format in ["table", "markdown", "html"] {
            let ran = run(&[&text], format);
            let hint = format!("kubectl get {kinds} -n kube-system -o json");
            assert!(ran.stdout.contains(&hint), "{}", ran.stdout);
            assert_eq!(ran.stderr, "");
            Page(ran.stdout).lacks(WARNING);
        }
    }
    let openshift = run(&[&table("").replace(VERSION, "v1.35.9+6143dea")], "table").stdout;
    assert!(
        openshift.contains("kubectl get nodes,pods -A -o json"),
        "{openshift}"
    );
}

#[test]
fn rows_beside_pods_give_a_warning_until_nodes_replace_them() {
    let pods = list(&[kube_proxy("a", "v1.35.0")]).to_string();
    let nodes = list(&[node("a", VERSION).eks_pool("web")]).to_string();
    for (table, step) in [
        (table(""), "no label of a managed node group"),
        (table(LABELS), "update-nodegroup-version"),
        (
            format!("{}\n{}", table(""), table(LABELS)),
            "update-nodegroup-version",
        ),
    ] {
        let ran = run(&[&table, &pods], "runbook");
        ran.ends(0);
        Page(ran.stderr)
            .has("0.txt:2")
            .has(WARNING)
            .has("kubectl get nodes -o json");
        Page(ran.stdout).has(step);

        let ran = run(&[&table, &pods, &nodes], "runbook");
        assert_eq!(ran.stderr, "");
        Page(ran.stdout).has("update-nodegroup-version");
    }
}

#[test]
fn the_warning_is_the_first_item_before_the_start() {
    let pods = list(&[kube_proxy("a", "v1.35.0")]).to_string();
    let nodes = list(&[node("a", VERSION).eks_pool("web")]).to_string();
    for (format, start) in [
        ("runbook", "## Before you start - [ ] "),
        ("table --details", "BEFORE YOU START do "),
        ("html", "Before you start</h2><p>"),
        ("json", r##""beforeYouStart": [ { "run": "# "##),
    ] {
        Page(run(&[&table(LABELS), &pods], format).stdout)
            .has(&format!("{start}Add the output of"))
            .has("kubectl get nodes -o json")
            .has(WARNING);
        Page(run(&[&table(LABELS), &pods, &nodes], format).stdout)
            .has("If a tool owns the versions")
            .lacks(WARNING);
    }
}

#[test]
fn beside_nodes_the_warning_names_a_row_that_has_none() {
    let objects = list(&[node("b", VERSION), kube_proxy("b", "v1.35.0")]).to_string();
    for (row, named) in [
        ("b", "node/a is only in a table"),
        ("c", "node/a and 1 more are only in a table"),
    ] {
        let table = format!("{}\n{row} Ready worker 9d {VERSION}", table(""));
        let ran = run(&[&table, &objects], "runbook");
        Page(ran.stderr)
            .has(named)
            .has("gone, leave the table out")
            .lacks("kubectl get nodes");
        Page(ran.stdout).has("gone, leave the table out");
    }
    let ran = run(&[&objects], "runbook");
    assert_eq!(ran.stderr, "");
    Page(ran.stdout).lacks("leave the table out");
}
