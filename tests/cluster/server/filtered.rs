//! Lists that lack nodes or pods without an error, as behind a proxy that filters them.

use serde_json::{Value, json};

use crate::server::control_planes::SINGLE;
use crate::support::objects::{Object, node, pod};
use crate::support::outcome::Program;
use crate::support::running::Running;

fn cilium(node: &str) -> Object {
    pod(&format!("cilium-{node}"), node, "cilium-agent", "cilium:v1.18.0").of_daemon_set("cilium")
}

fn worker(name: &str) -> Object {
    node(name, "v1.36.0")
}

/// Whether each gap about the lists is required, and its reason.
fn gaps(report: &Value) -> Vec<(bool, &str)> {
    let all = report["notAssessed"].as_array().unwrap().iter();
    all.map(|gap| (gap["required"] == true, gap["reason"].as_str().unwrap()))
        .filter(|(_, reason)| reason.contains("a proxy"))
        .collect()
}

fn report(program: Program) -> Value {
    serde_json::from_str(&program.args(["-o", "json"]).run().stdout).unwrap()
}

#[track_caller]
fn shows(watch: &mut Running, wanted: Option<(bool, &str)>) {
    watch.until(|watch| {
        watch
            .documents()
            .last()
            .is_some_and(|report| match (&gaps(report)[..], wanted) {
                ([], None) => true,
                ([gap], Some((required, words))) => gap.0 == required && gap.1.contains(words),
                _ => false,
            })
    });
}

#[test]
fn an_empty_kube_system_is_a_gap_unless_the_platform_needs_no_pod_there() {
    let compute = |name, kind| worker(name).label("eks.amazonaws.com/compute-type", kind);
    for (nodes, is_gap) in [
        ([worker("a"), compute("b", "auto")], true),
        ([compute("a", "fargate"), compute("b", "auto")], false),
        (
            [worker("a"), worker("b").label("node.openshift.io/os_id", "rhcos")],
            false,
        ),
    ] {
        let cluster = SINGLE.bare(nodes);
        let live = report(cluster.skew());
        let gaps = gaps(&live);
        assert_eq!(gaps.len(), usize::from(is_gap), "{gaps:?}");
        assert!(
            gaps.iter()
                .all(|gap| gap.0 && gap.1.contains("--allow-incomplete")),
            "{gaps:?}"
        );
    }
}

#[test]
fn nodes_that_only_pods_show_are_required_once_they_outnumber_the_others() {
    let cluster = SINGLE.bare(
        ["a", "b", "c"]
            .into_iter()
            .flat_map(|name| [worker(name), cilium(name)]),
    );
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("saved.json");
    assert_eq!(gaps(&report(cluster.skew())), []);
    for (deleted, required, names) in [
        ("c", false, "(c): check again in a few minutes"),
        ("b", true, "(b, c)"),
    ] {
        cluster.api().delete(&[worker(deleted)]);
        let live = report(cluster.skew());
        std::assert_matches!(gaps(&live)[..], [gap] if gap.0 == required && gap.1.contains(names), "{live:#}");
        assert_eq!(live["gate"]["exitCode"], if required { 2 } else { 0 });
        let wait = cluster.skew().args(["wait", "nodes=1.36", "--timeout=0"]).run();
        assert_eq!(wait.code, Some(if required { 2 } else { 0 }));
        cluster.skew().args(["save", file.to_str().unwrap()]).run();
        assert_eq!(
            gaps(&report(cluster.skew().args(["-f", file.to_str().unwrap()]))),
            gaps(&live)
        );
    }
}

#[test]
fn a_watch_keeps_each_gap_for_as_long_as_its_cause() {
    let mut cluster = SINGLE.bare([worker("a"), worker("b")]);
    let mut watch = cluster.skew().args(["-w", "-ojson", "-v=6"]).start();
    // A watch of the pods begins each round.
    let rounds = |watch: &Running| {
        watch
            .stderr()
            .lines()
            .filter(|it| it.contains("/pods?watch=true"))
            .count()
    };
    let lasts = |watch: &mut Running, gap| {
        shows(watch, gap);
        let (reports, next) = (watch.documents().len(), rounds(watch) + 2);
        watch.until(|watch| rounds(watch) >= next);
        assert_eq!(watch.documents().len(), reports, "{}", watch.stdout());
    };
    lasts(&mut watch, Some((true, "lists no pod")));
    cluster.add([cilium("a"), cilium("b")]);
    shows(&mut watch, None);
    cluster.api().delete(&[worker("b")]);
    lasts(&mut watch, Some((false, "(b)")));
    let ended = json!({"status": {"phase": "Failed"}});
    cluster
        .api()
        .patch(&format!("{}/status", cilium("b").path()), &ended);
    shows(&mut watch, None);
    cluster.api().delete(&[cilium("a"), cilium("b")]);
    shows(&mut watch, Some((true, "lists no pod")));
}
