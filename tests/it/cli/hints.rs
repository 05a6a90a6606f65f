//! Whoever follows the hints for a partial dump ends at the answer of the whole cluster.

use std::path::Path;

use regex_lite::Regex;
use serde_json::Value;

use super::command::{Ran, command, on_dump};
use crate::runbook::support::clusters::{Page, of};
use crate::support::objects::{Object, cluster_operator, list, pod};

const QUESTION: &str = "--server-version v1.34.3 -t 1.35 --finish-nodes";
const COMPONENTS: [&str; 3] = ["kube-apiserver", "kube-controller-manager", "kube-scheduler"];

fn objects(platform: &str) -> Vec<Object> {
    let Value::Array(items) = of(platform).dump()["items"].take() else {
        panic!("a dump is a list");
    };
    items.into_iter().map(Object::from_json).collect()
}

fn pinned() -> String {
    format!("registry.example/release@sha256:{}", "0".repeat(64))
}

/// Only the ClusterOperators show the versions of its control plane.
fn openshift() -> Vec<Object> {
    let mut all = objects("openshift");
    all.retain(|it| it.kind() == "Node");
    for component in COMPONENTS {
        let namespace = format!("openshift-{component}");
        all.extend(["cp-1", "cp-2", "cp-3"].map(|host| {
            let own = pod(&format!("{component}-{host}"), host, component, &pinned());
            own.namespaced(&namespace).static_pod()
        }));
        all.push(cluster_operator(component, "1.34.3", false));
    }
    all
}

/// What `kubectl get` prints with these words.
fn get(all: &[Object], words: &str) -> String {
    let words: Vec<&str> = words.split(' ').collect();
    let is_asked = |it: &&Object| {
        let resource = it.kind().to_lowercase() + "s";
        words[0].split(',').any(|kind| kind == resource)
            && (words[1] != "-n" || it.namespace().is_none_or(|own| own == words[2]))
    };
    let asked: Vec<Object> = all.iter().filter(is_asked).cloned().collect();
    format!("{}\n", list(&asked))
}

fn ask(folder: &Path, words: &str) -> Ran {
    Ran::of(command(words.split(' ')).current_dir(folder).output().unwrap())
}

/// The lists that the hints ask for, and the runbook at their end, which must have the steps of the whole cluster.
fn follow(all: &[Object], start: &str) -> (Vec<String>, Page) {
    let hint = Regex::new(r"Add them: kubectl get (.+?) -o json > (\S+), then -f").unwrap();
    let folder = tempfile::tempdir().unwrap();
    std::fs::write(folder.path().join("start.txt"), start).unwrap();
    let (mut words, mut asked) = (format!("{QUESTION} -f start.txt"), Vec::new());
    while let Some(found) = hint.captures(&ask(folder.path(), &words).stdout) {
        let text = get(all, &format!("{} -o json", &found[1]));
        std::fs::write(folder.path().join(&found[2]), text).unwrap();
        words = format!("{words} -f {}", &found[2]);
        asked.push(found[1].to_owned());
        assert!(asked.len() < 4, "{asked:?}");
    }
    let end = ask(folder.path(), &format!("{words} -o runbook"));
    end.ends(0);
    assert_eq!(end.stderr, "");
    let whole = on_dump(all, &format!("{QUESTION} -o runbook")).stdout;
    let steps = |runbook: &str| runbook.split_once("## Before you start").unwrap().1.to_owned();
    assert_eq!(steps(&end.stdout), steps(&whole));
    (asked, Page(end.stdout))
}

#[test]
fn a_table_with_labels_leads_to_the_commands_of_cluster_api() {
    let all = objects("cluster-api");
    let rows = all.iter().filter(|it| it.kind() == "Node").map(|node| {
        let labels = node.json["metadata"]["labels"].as_object().unwrap().iter();
        let labels = labels.map(|(key, value)| format!("{key}={}", value.as_str().unwrap()));
        let labels = labels.collect::<Vec<_>>().join(",");
        format!("{} Ready <none> 9d v1.34.3 {labels}", node.name())
    });
    let rows = rows.collect::<Vec<_>>().join("\n");
    let (asked, runbook) = follow(&all, &format!("NAME STATUS ROLES AGE VERSION LABELS\n{rows}\n"));
    assert_eq!(asked, ["nodes,pods -n kube-system"]);
    runbook.has("Cluster API").lacks("kubeadm upgrade apply");
}

#[test]
fn the_nodes_of_openshift_lead_to_its_pods_and_cluster_operators() {
    let all = openshift();
    let (asked, runbook) = follow(&all, &get(&all, "nodes -o json"));
    assert_eq!(asked, ["pods -A", "clusteroperators"]);
    runbook.has("READY for 1.35").lacks("kubectl exec");
}

#[test]
fn the_cluster_operators_are_only_a_hint_and_only_for_openshift() {
    let mut dump = openshift();
    dump.retain(|it| it.kind() != "ClusterOperator");
    let ran = on_dump(&dump, QUESTION);
    ran.ends(2);
    assert_eq!(ran.stdout.matches("The dump has no ClusterOperators").count(), 1);
    Page(ran.stdout).lacks("kubectl exec");

    let assumed = COMPONENTS.map(|it| format!("--assume {it}=1.34")).join(" ");
    let ran = on_dump(&dump, &format!("{QUESTION} {assumed}"));
    ran.ends(0);
    Page(ran.stdout).lacks("clusteroperators");

    let mut kubeadm = objects("kubeadm");
    for own in kubeadm
        .iter_mut()
        .filter(|it| it.name().starts_with("kube-scheduler"))
    {
        *own = own.clone().with("/spec/containers/0/image", pinned().into());
    }
    Page(on_dump(&kubeadm, QUESTION).stdout)
        .has("kubectl exec")
        .lacks("clusteroperators");
}
