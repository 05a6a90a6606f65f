//! DaemonSets of components outside `kube-system`: which of them count in a dump, and their steps.

use serde_json::{Value, json};

use crate::runbook::commands::waits::waits;
use crate::runbook::support::clusters::{Page, of, run, run_text};
use crate::support::objects::{Object, kube_proxy, pod};

const MANAGER: &str = "registry.k8s.io/provider-aws/cloud-controller-manager";
const PROXY: &str = "registry.k8s.io/kube-proxy";
const SERVER: &str = "v1.34.3";

fn outside(image: &str) -> Object {
    pod("add-on-x", "w-1", "main", image)
        .namespaced("add-ons")
        .of_daemon_set("add-on")
}

fn dump(pod: Object) -> Value {
    let mut cluster = of("kubeadm");
    cluster.kube_proxy = None;
    let mut dump = cluster.dump();
    dump["items"].as_array_mut().unwrap().push(pod.json);
    dump
}

fn ask(dump: &Value, words: &str) -> String {
    String::from_utf8(run(dump, SERVER, words.split(' ')).stdout).unwrap()
}

/// The first word of the answer for 1.35. A saved file must give the same, also if it is redacted.
fn verdict(dump: &Value) -> String {
    let texts = [
        dump.to_string(),
        ask(dump, "save -"),
        ask(dump, "save - --redact"),
    ];
    let [own, saved, redacted] = texts.map(|text| {
        let answer = String::from_utf8(run_text(&text, SERVER, ["-t", "1.35"]).stdout).unwrap();
        answer.split(' ').next().unwrap().to_owned()
    });
    assert_eq!([&saved, &redacted], [&own; 2]);
    own
}

#[test]
fn an_old_one_blocks_also_in_a_saved_file() {
    for image in [MANAGER, PROXY] {
        let pod = || outside(&format!("{image}:v1.30.1"));
        for pod in [
            pod(),
            pod().command(&["/go-runner"]),
            pod().command(&["sh", "-c", "/start"]),
        ] {
            assert_eq!(verdict(&dump(pod)), "BLOCKED", "{image}");
        }
    }
}

#[test]
fn a_container_that_borrows_the_image_stays_out() {
    for image in [MANAGER, PROXY] {
        for command in [
            &["sleep", "infinity"][..],
            &["/bin/sh", "-c", "while :; do conntrack -D; done"],
        ] {
            let pod = outside(&format!("{image}:v1.30.1")).command(command);
            assert_eq!(verdict(&dump(pod)), "READY", "{image} {command:?}");
        }
    }
}

#[test]
fn each_container_of_a_pod_counts_by_itself() {
    for (first, second) in [(MANAGER, PROXY), (PROXY, MANAGER)] {
        for (command, expected) in [(json!([]), "BLOCKED"), (json!(["pause"]), "READY")] {
            let containers = json!([
                {"name": "main", "image": format!("{first}:v1.34.1")},
                {"name": "second", "image": format!("{second}:v1.30.1"), "command": command},
            ]);
            let pod = outside(first).with("/spec/containers", containers);
            assert_eq!(verdict(&dump(pod)), expected, "{second} {command}");
        }
    }
}

#[test]
fn a_kube_proxy_does_not_count_beside_one_of_kube_system() {
    for (own, expected) in [
        (kube_proxy("w-1", SERVER), "READY"),
        (kube_proxy("w-1", SERVER).evicted(), "BLOCKED"),
        (kube_proxy("w-2", SERVER), "BLOCKED"),
    ] {
        let mut dump = dump(outside(&format!("{PROXY}:v1.30.1")));
        dump["items"].as_array_mut().unwrap().push(own.json);
        assert_eq!(verdict(&dump), expected);
    }
}

#[test]
fn a_pod_that_cannot_be_read_is_a_gap_if_it_names_a_component() {
    for (image, expected) in [
        (MANAGER, "UNKNOWN"),
        (PROXY, "UNKNOWN"),
        ("r.io/exporter", "READY"),
    ] {
        let pod = || outside(&format!("{image}:v1.30.1"));
        for pod in [
            pod().with("/spec/containers/0/args", json!([7])),
            pod().with("/spec/containers", json!([])),
        ] {
            assert_eq!(verdict(&dump(pod)), expected, "{image}");
        }
    }
}

#[test]
fn a_deployment_or_an_image_without_a_version_stays_out() {
    for image in [MANAGER, PROXY] {
        let hosted = outside(&format!("{image}:v1.30.1"))
            .with("/metadata/ownerReferences/0/kind", "ReplicaSet".into());
        for pod in [
            hosted,
            outside(&format!("{image}:latest")),
            outside(&format!("{image}:v1.34.1")),
        ] {
            assert!(ask(&dump(pod), "-t 1.35").starts_with("READY"), "{image}");
        }
    }
}

/// The conditions of the waits on this part of a runbook.
fn conditions(page: &Page) -> Vec<String> {
    waits(page).concat().concat()
}

#[test]
fn its_step_has_an_ordinary_wait() {
    for (image, condition) in [
        (MANAGER, "cloud-controller-manager=1.34"),
        (PROXY, "daemonset/add-on=1.34"),
    ] {
        let page = Page(ask(
            &dump(outside(&format!("{image}:v1.30.1"))),
            "-t 1.35 --finish-nodes -o runbook",
        ));
        page.lacks("-n add-ons get pods").lacks("neither the gate");
        assert_eq!(conditions(&page.step(1)), ["wait", condition]);
        if image == PROXY {
            assert!(
                conditions(&page).contains(&"kube-proxy=1.35".to_owned()),
                "the last check: {}",
                page.0
            );
        }
    }
}

#[test]
fn its_wait_leaves_out_a_daemon_set_of_the_same_name_in_kube_system() {
    let mut dump = dump(outside(&format!("{PROXY}:v1.30.1")).of_daemon_set("kube-proxy"));
    dump["items"]
        .as_array_mut()
        .unwrap()
        .push(kube_proxy("cp-1", "v1.33.1").json);
    let page = Page(ask(&dump, "-t 1.35 -o runbook"));
    assert_eq!(
        conditions(&page.step(1)),
        ["wait", "daemonset/kube-proxy=1.34", "--exclude", "node/cp-1"]
    );
}
