//! DaemonSets of components outside `kube-system`. A dump shows them, but no wait and no gate on a live cluster does.

use serde_json::Value;

use super::clusters::{Page, of, run, run_text};
use super::waits::waits;
use crate::support::objects::{Object, pod};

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

#[test]
fn an_old_one_blocks_also_in_a_saved_file() {
    for image in [MANAGER, PROXY] {
        let dump = dump(outside(&format!("{image}:v1.30.1")));
        for text in [
            dump.to_string(),
            ask(&dump, "save -"),
            ask(&dump, "save - --redact"),
        ] {
            let ran = run_text(&text, SERVER, ["-t", "1.35"]);
            assert!(ran.stdout.starts_with(b"BLOCKED"), "{image}: {ran:?}");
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

#[test]
fn its_checkbox_lists_its_pods_and_no_wait_depends_on_them() {
    for image in [MANAGER, PROXY] {
        let page = Page(ask(
            &dump(outside(&format!("{image}:v1.30.1"))),
            "-t 1.35 --finish-nodes -o runbook",
        ));
        page.step(1).has_in_order(&[
            "shows 1.34 or newer in its image",
            "neither the gate nor a wait can see them",
            "kubectl -n add-ons get pods",
            r#"grep -F -e IMAGE -e " add-on ""#,
        ]);
        let conditions = waits(&page).concat().concat().join(" ");
        for name in ["cloud-controller-manager", "kube-proxy", "add-on"] {
            assert!(!conditions.contains(name), "{conditions}");
        }
    }
}
