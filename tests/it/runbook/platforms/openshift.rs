//! OpenShift and MicroShift.

use serde_json::{Value, json};

use crate::runbook::support::clusters::{Page, cluster, node, of, run};
use crate::runbook::support::world::World;
use crate::support::objects;

#[test]
fn openshift_pauses_nothing_and_says_what_restarts() {
    let page = of("openshift").runbook("--target 1.35");
    page.has("resuming a pool immediately drains and restarts its nodes")
        .has("also restarts 5 nodes")
        .lacks("\"paused\"")
        .lacks("still run older");
    let plan = of("openshift").plan("--target 1.35");
    assert_eq!(
        plan["steps"][0]["nodes"],
        json!(["cp-1", "cp-2", "cp-3", "w-1", "w-2"])
    );
}

#[test]
fn microshift_gets_the_general_step_also_from_a_saved_file() {
    let of_type = |kind: &'static str| {
        World::of("openshift", &[(0, 0); 2]).changed(
            |it| it.component == "kubelet",
            |it| it.json["metadata"]["labels"]["node.kubernetes.io/instance-type"] = kind.into(),
        )
    };
    for page in of_type("rhde").pages_when_saved("-t 1.35") {
        page.has("replaces the kubelet of").lacks("oc adm upgrade");
    }
    of_type("m6i.xlarge").page("-t 1.35").has("oc adm upgrade");
    assert!(!of_type("m6i.xlarge").ask("save -").contains("m6i"));
}

/// Standard output, then standard error.
fn ask(dump: &Value, server: &str, words: &str) -> Page {
    let ran = run(dump, server, words.split(' '));
    Page(String::from_utf8([ran.stdout, ran.stderr].concat()).unwrap())
}

#[test]
fn the_header_of_openshift_shows_no_pre_release() {
    let mut dump = of("openshift").dump();
    let operators = ["kube-apiserver", "kube-controller-manager", "kube-scheduler"];
    let operators = operators.map(|it| objects::cluster_operator(it, "1.34.0-beta.2", false).json);
    dump["items"].as_array_mut().unwrap().extend(operators);
    ask(&dump, "v1.34.0-beta.2+bd9e442", "--details").has("control plane 1.34.0 ·");
    let rc = "v1.38.0-rc.1";
    Page(cluster(rc, [node("a", rc)]).printed("--details", "table")).has("control plane 1.38.0-rc.1 ·");
}
