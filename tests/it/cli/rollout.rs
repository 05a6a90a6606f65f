//! Rollout lists on k0s, whose controllers may have no Node, in both stages of a rollout.

use serde_json::{Value, json};

use crate::cli::command::on_dump;
use crate::support::objects::{Object, k0s_controller, node, pod};

/// The controllers c1 and c2 of these versions, and the workers w1 and w2 on 1.32.
fn k0s(versions: [&str; 2]) -> Vec<Object> {
    let mut objects = vec![
        node("w1", "v1.32.3+k0s"),
        node("w2", "v1.32.3+k0s"),
        pod("dns", "w1", "dns", "dns"),
    ];
    for (name, version) in ["c1", "c2"].into_iter().zip(versions) {
        objects.extend(k0s_controller(name, &format!("v{version}+k0s.0"), "12:00:00"));
    }
    objects
}

fn report(objects: &[Object], flags: &str) -> Value {
    serde_json::from_str(&on_dump(objects, &format!("{flags} -o json")).stdout).unwrap()
}

/// The details of the findings about the list.
fn warnings(report: &Value) -> String {
    let findings = report["findings"].as_array().unwrap().iter();
    let own = findings.filter(|it| it["key"].as_str().unwrap().starts_with("rollout/"));
    own.map(|it| it["detail"].as_str().unwrap()).collect()
}

#[test]
fn a_list_that_names_a_controller_must_name_all_that_are_below_the_target() {
    let mut with_kubelet = k0s(["1.32.3"; 2]);
    with_kubelet.push(node("c2", "v1.32.3+k0s").label("node.k0sproject.io/role", "control-plane"));
    for objects in [k0s(["1.32.3"; 2]), with_kubelet] {
        let of = |list: &str| warnings(&report(&objects, &format!("-t 1.33 --rollout {list}")));
        assert_eq!(of("c1,C2,w1,w2"), "");
        assert_eq!(of("w1,w2"), "");
        assert_eq!(of("c1,c2,c3,w1,w2"), "not among the nodes: c3");
        assert!(of("c1,w1,w2").ends_with("will refuse 1.34 because of c2"));
    }
    let half = k0s(["1.32.3", "1.33.4"]);
    assert_eq!(warnings(&report(&half, "-t 1.33 --rollout c1,w1,w2")), "");
}

#[test]
fn a_complete_list_adds_nothing_to_the_path() {
    let path = |flags| report(&k0s(["1.32.3"; 2]), flags)["path"].take();
    assert_eq!(path("-t 1.33 --rollout c1,c2,w1,w2"), path("-t 1.33"));
}

#[test]
fn a_worker_is_left_behind_also_when_the_controllers_run_the_target() {
    let objects = k0s(["1.33.4"; 2]);
    for target in ["1.33", "1.33.4", "1.33 --allow-reached", "1.33 --finish-nodes"] {
        let of = |list: &str| report(&objects, &format!("-t {target}{list}"));
        let short = of(" --rollout w1");
        assert!(warnings(&short).ends_with("1.34 because of w2"), "{target}");
        assert_eq!(short["laggingKubelets"][1]["node"], "w2", "{target}");
        assert_eq!(warnings(&of(" --rollout w1,w2")), "", "{target}");
        assert_eq!(of("")["laggingKubelets"], json!([]), "{target}");
    }
    assert_eq!(
        warnings(&report(&objects, "-t 1.33.5 --rollout w1")),
        "",
        "a patch"
    );
}
