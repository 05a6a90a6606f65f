//! Tests of k0s, whose controllers may have neither a Node nor a pod.

use serde_json::{Value, json};

use crate::server::control_planes::SINGLE;
use crate::support::objects::{Object, bind, cluster_operator_definition, grant, k0s_controller, node};
use crate::support::outcome::Program;
use crate::support::report::Report;
use crate::support::servers::repository;

pub(crate) fn definition() -> Object {
    cluster_operator_definition()
        .with("/metadata/name", json!("controlnodes.autopilot.k0sproject.io"))
        .with("/spec/group", json!("autopilot.k0sproject.io"))
        .with(
            "/spec/names",
            json!({"kind": "ControlNode", "plural": "controlnodes"}),
        )
        .with("/spec/versions/0/name", json!("v1beta2"))
}

/// A controller of 1.37, and one of 1.35 that last renewed its Lease at that time.
fn k0s(renewed: &str) -> Vec<Object> {
    let controllers = [
        k0s_controller("new", "v1.37.0+k0s.0", "12:00:00"),
        k0s_controller("old", "v1.35.4+k0s.0", renewed),
    ];
    [
        vec![definition(), node("worker", "v1.35.4+k0s")],
        controllers.concat(),
    ]
    .concat()
}

/// The name of each controller, and whether it is judged.
fn controllers(report: &Report) -> Vec<(&str, bool)> {
    let instances = report.json["controlPlane"]["instances"]
        .as_array()
        .unwrap()
        .iter();
    let own = instances.filter(|it| it["from"] == "controlNode");
    own.map(|it| (it["name"].as_str().unwrap(), it["judged"] == true))
        .collect()
}

const SPREAD: &str = "version-skew/apiserver-ha-spread";

#[test]
fn a_forgotten_controller_is_in_the_spread_and_in_the_path() {
    let cluster = SINGLE.scenario(k0s("11:59:50"));
    let report = cluster.skew().arg("--target=1.38").report();
    assert_eq!(controllers(&report), [("new", true), ("old", true)]);
    assert_eq!(report.finding(SPREAD), Some(("warning", vec!["new", "old"])));
    assert_eq!(
        [report.text("/path/0/from"), report.text("/path/0/to")],
        ["1.35", "1.36"]
    );

    let file = cluster.directory().join("k0s.json");
    cluster.skew().arg("save").arg(&file).run().success();
    let saved = Program::skew_alone()
        .args(["--target=1.38", "-f"])
        .arg(&file)
        .report();
    assert_eq!(saved.json["controlPlane"], report.json["controlPlane"]);
}

#[test]
fn the_dump_that_explain_describes_shows_the_controllers() {
    let cluster = SINGLE.scenario(k0s("11:59:50"));
    let folder = tempfile::tempdir().unwrap();
    let page = Program::skew_alone().args(["explain", "k0s"]).run().success();
    let lists = page
        .lines()
        .filter(|line| line.trim().starts_with("kubectl get "));
    let lists = lists.collect::<Vec<_>>().join(" && ");
    let line = format!(
        "cd '{}' && kubectl get nodes -o json > nodes.json && {lists} && kubectl skew -f . -o json",
        folder.path().display()
    );
    let report = Program::shell(&line, &cluster.admin()).run().report();
    assert_eq!(controllers(&report), [("new", true), ("old", true)]);
}

#[test]
fn a_removed_controller_is_shown_and_not_judged() {
    let cluster = SINGLE.scenario(k0s("09:00:00"));
    let report = cluster.skew().report();
    assert_eq!(controllers(&report), [("new", true), ("old", false)]);
    assert_eq!(
        (report.finding(SPREAD), report.text("/controlPlane/oldest")),
        (None, "1.37")
    );
}

#[test]
fn a_watch_notices_a_controller_that_runs_again() {
    let cluster = SINGLE.scenario(k0s("09:00:00"));
    let mut watch = cluster.skew().args(["-w", "-ojson"]).start();
    let oldest = |documents: Vec<Value>| {
        documents
            .last()
            .map(|last| last["controlPlane"]["oldest"].clone())
    };
    watch.until(|watch| oldest(watch.documents()) == Some(json!("1.37")));
    let [_, lease] = k0s_controller("old", "", "12:00:00");
    cluster
        .api()
        .patch(&lease.path(), &json!({"spec": lease.json["spec"]}));
    watch.until(|watch| oldest(watch.documents()) == Some(json!("1.35")));
}

#[test]
fn refused_or_absent_controllers_are_disclosed_and_change_no_exit_code() {
    const NOT_SEEN: &str = "k0s controllers without a Node are not seen";
    let user = "controller-blind";
    let rights = [
        grant(user, None, "", "nodes"),
        grant(user, None, "apps", "daemonsets"),
        grant(user, Some("kube-system"), "", "pods"),
        grant(user, Some("kube-system"), "coordination.k8s.io", "leases"),
    ];
    let mut cluster = SINGLE.scenario([k0s("11:59:50"), rights.concat()].concat());
    let kubeconfig = cluster.user(user);
    let check = || {
        Program::skew(&kubeconfig)
            .args(["--policy=upstream", "--fail-on-risk"])
            .report()
    };
    let report = check();
    assert_eq!(
        (report.verdict(), report.gaps(), controllers(&report)),
        (("ready", Some(0)), vec![], vec![])
    );
    assert!(report.text("/notChecked/0/reason").starts_with(NOT_SEEN));
    assert!(
        report
            .text("/notChecked/0/grant")
            .contains("--resource=controlnodes.autopilot.k0sproject.io")
    );
    assert!(report.text("/notChecked/1/grant").contains("-n kube-node-lease"));

    let shipped = std::fs::read_to_string(repository().join("plugin-manifest/rbac-k0s.yaml")).unwrap();
    let shipped = serde_saphyr::from_multiple::<Value>(&shipped)
        .unwrap()
        .into_iter()
        .map(Object::from_json);
    let roles = shipped.filter(|object| object.kind().ends_with("Role"));
    cluster.add(roles.flat_map(|role| [bind(user, &role), role]));
    let report = check();
    assert_eq!(
        (controllers(&report), &report.json["notChecked"]),
        (vec![("new", true), ("old", true)], &json!([]))
    );
    drop(cluster);

    let cluster = SINGLE.scenario([node("worker", "v1.37.0+k0s")]);
    let report = cluster.skew().arg("--policy=upstream").report();
    assert_eq!(report.verdict(), ("ready", Some(0)));
    assert_eq!(
        report.text("/notChecked/0/reason"),
        format!("{NOT_SEEN}: no ControlNode was found")
    );
}

#[test]
fn a_wait_for_the_control_plane_needs_every_controller_to_run_the_version() {
    for (renewed, minor, code) in [("11:59:50", 37, 2), ("11:59:50", 35, 0), ("09:00:00", 35, 2)] {
        let cluster = SINGLE.scenario(k0s(renewed));
        let wait = ["wait", &format!("control-plane=1.{minor}"), "--timeout=0"];
        assert_eq!(cluster.skew().args(wait).run().code, Some(code));
    }
}
