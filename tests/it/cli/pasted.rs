//! A pasted table without labels does not show who manages its nodes.

use super::command::{Ran, skew};
use crate::support::objects::{kube_proxy, list, node};

const VERSION: &str = "v1.35.9-eks-117f323";
const LABELS: &str = "eks.amazonaws.com/nodegroup=web,kubernetes.io/os=linux";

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
fn the_hint_asks_for_nodes_only_if_a_table_has_no_labels() {
    for (text, kinds) in [
        (table(""), "nodes,pods"),
        (table(LABELS), "pods"),
        (list(&[node("a", VERSION)]).to_string(), "pods"),
    ] {
        for format in ["table", "markdown", "html"] {
            let ran = run(&[&text], format);
            let hint = format!("kubectl get {kinds} -n kube-system -o json");
            assert!(ran.stdout.contains(&hint), "{}", ran.stdout);
            assert_eq!(ran.stderr, "");
        }
    }
    let openshift = run(&[&table("").replace(VERSION, "v1.35.9+6143dea")], "table").stdout;
    assert!(
        openshift.contains("kubectl get nodes,pods -A -o json"),
        "{openshift}"
    );
}

#[test]
fn rows_beside_pods_give_a_warning_until_their_labels_are_added() {
    let pods = list(&[kube_proxy("a", "v1.35.0")]).to_string();
    let ran = run(&[&table(""), &pods], "runbook");
    ran.ends(0);
    for part in [
        "0.txt:2",
        "the pools, the platform and its commands may be wrong",
        "kubectl get nodes -o json",
    ] {
        assert!(ran.stderr.contains(part), "{}", ran.stderr);
    }
    assert!(ran.stdout.contains("no label of a managed node group"));

    for added in [
        table(LABELS),
        list(&[node("a", VERSION).eks_pool("web")]).to_string(),
    ] {
        let ran = run(&[&table(""), &pods, &added], "runbook");
        assert!(ran.stdout.contains("update-nodegroup-version"), "{}", ran.stdout);
        assert_eq!(ran.stderr, "");
    }
}
