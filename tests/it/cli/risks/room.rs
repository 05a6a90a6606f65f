//! Which workers are room for the pods of a drained one.

use serde_json::{Value, json};

use super::Dump;
use crate::support::objects::{Object, control_plane_node, node};

const SERVER: &str = "node-role.kubernetes.io/control-plane";

fn taint(key: &str, value: &str, effect: &str) -> Value {
    json!({"key": key, "value": value, "effect": effect})
}

/// A cluster in which only `web` is drained.
fn cluster(own: &[Value], other: &[Value], has_cordoned: bool) -> Dump {
    let workers = [
        node("web", "v1.33.1").with("/spec/taints", json!(own)),
        node("other", "v1.34.1").with("/spec/taints", json!(other)),
    ];
    let cordoned = has_cordoned.then(|| node("spare", "v1.34.1").cordoned());
    beside_host(workers.into_iter().chain(cordoned))
}

#[test]
fn a_worker_is_no_room_if_it_leaves_or_has_a_taint_that_the_drained_one_lacks() {
    let team = |value, effect| vec![taint("acme.example/team", value, effect)];
    let flags = "-t 1.34 --finish-nodes";
    for (own, other, is_room) in [
        (vec![], team("acme-ml", "NoSchedule"), false),
        (vec![], team("acme-ml", "NoExecute"), false),
        (
            team("acme-web", "NoSchedule"),
            team("acme-ml", "NoSchedule"),
            false,
        ),
        (
            vec![],
            vec![json!({"key": "ToBeDeletedByClusterAutoscaler"})],
            false,
        ),
        (vec![], vec![], true),
        (vec![], team("acme-ml", "PreferNoSchedule"), true),
        (team("acme-ml", "NoSchedule"), vec![], true),
        (team("acme-ml", "NoSchedule"), team("acme-ml", "NoSchedule"), true),
        (
            vec![],
            vec![taint("node.kubernetes.io/disk-pressure", "", "NoSchedule")],
            true,
        ),
    ] {
        for has_cordoned in [false, true] {
            let dump = cluster(&own, &other, has_cordoned);
            let redacted = dump.saved("--redact");
            assert!(!redacted.text().contains("acme"), "{}", redacted.text());
            for dump in [&dump.saved(""), &redacted, &dump] {
                let runbook = dump.run(&format!("{flags} -o runbook")).stdout;
                let titles = dump.risks(flags);
                assert_eq!(
                    (
                        runbook.contains("No other node takes the pods"),
                        titles.iter().any(|it| it.contains("a drain leaves no worker"))
                    ),
                    // The runbook has the cordoned worker uncordoned before its first drain.
                    (!is_room && !has_cordoned, !is_room && has_cordoned),
                    "{own:?} {other:?} {titles:?}"
                );
            }
        }
    }
}

#[test]
fn the_warning_names_each_node_without_room_and_no_other() {
    let team = |value| json!([taint("acme.example/team", value, "NoSchedule")]);
    for (web_taints, ml_pool, expected) in [
        (json!([]), "a", &["`web`"][..]),
        (team("web"), "a", &["`ml`, `web`"]),
        (team("web"), "b", &["this one, `web`", "this one, `ml`"]),
        (team("ml"), "a", &[]),
    ] {
        let workers = [("web", "a", web_taints), ("ml", ml_pool, team("ml"))].map(|(name, pool, taints)| {
            node(name, "v1.33.1")
                .label("pool", pool)
                .with("/spec/taints", taints)
        });
        let dump = beside_host(workers);
        let runbook = dump.run("-t 1.34 --finish-nodes --pool-label pool -o runbook");
        let warnings = runbook.stdout.split("No other node takes the pods of ").skip(1);
        let named: Vec<&str> = warnings.filter_map(|it| it.split(':').next()).collect();
        assert_eq!(named, expected, "{}", runbook.stdout);
    }
}

const NEW: &str = "v1.34.1";
const TO_END: &str = "-t 1.34 --finish-nodes";

fn beside_host(workers: impl IntoIterator<Item = Object>) -> Dump {
    let objects = control_plane_node("cp", NEW)
        .into_iter()
        .map(|it| match it.kind() {
            "Node" => it.with("/spec/taints", json!([taint(SERVER, "", "NoSchedule")])),
            _ => it,
        });
    Dump::of(NEW, objects.chain(workers).map(|it| it.json))
}

fn gpu(node: Object) -> Object {
    node.with("/spec/taints", json!([taint("nvidia.com/gpu", "", "NoSchedule")]))
}

fn windows(node: Object) -> Object {
    node.with("/status/nodeInfo/operatingSystem", "windows".into())
}

/// The nodes of each risk of a cordon.
fn named(dump: &Dump, flags: &str) -> Value {
    let report = dump.report(flags);
    let risks = report["risks"].as_array().unwrap().iter();
    let own = risks.filter(|it| it["key"] == "node/cordoned");
    own.map(|it| it["nodes"].clone()).collect()
}

fn warns(dump: &Dump) -> bool {
    let runbook = dump.run(&format!("{TO_END} -o runbook")).stdout;
    runbook.contains("No other node takes the pods")
}

#[test]
fn the_risk_of_a_drain_names_only_the_cordons_that_would_make_room() {
    let (old, spare) = (node("w-1", "v1.33.1"), node("w-2", NEW));
    let (parked, other) = (gpu(node("gpu", NEW)).cordoned(), windows(node("win", NEW)));
    for (others, expected) in [
        (vec![parked.clone()], json!([])),
        (vec![other.clone().cordoned()], json!([])),
        (vec![parked.clone(), spare.clone()], json!([])),
        (vec![parked, spare.clone().cordoned()], json!([["w-2"]])),
        (vec![other, spare.clone().cordoned()], json!([["w-2"]])),
        (vec![spare.cordoned().switched_off()], json!([["w-2"]])),
    ] {
        let dump = beside_host(others.into_iter().chain([old.clone()]));
        assert_eq!(named(&dump, TO_END), expected);
    }
}

#[test]
fn an_upgrade_is_not_done_while_only_cordoned_workers_take_ordinary_pods() {
    let worker = |name| node(name, NEW);
    let closed = || worker("a").cordoned();
    for (workers, flags, is_done) in [
        ([closed(), gpu(worker("b"))], "", false),
        ([closed(), windows(worker("b"))], "", false),
        ([closed(), worker("b").terminating()], "", false),
        ([closed(), worker("b")], "", true),
        ([closed(), gpu(worker("b"))], "--exclude node/a", true),
        ([closed().terminating(), gpu(worker("b"))], "", true),
        ([gpu(closed()), windows(worker("b"))], "", true),
        ([windows(closed()), gpu(worker("b"))], "", true),
    ] {
        let ran = beside_host(workers).run(&format!("{TO_END} --verify {flags}"));
        ran.ends(if is_done { 0 } else { 2 });
        let is_said = ran
            .stdout
            .contains("no open node takes Linux pods without tolerations");
        assert_eq!(is_said, !is_done, "{}", ran.stdout);
    }
}

#[test]
fn that_is_foretold_unless_a_step_moves_the_cordoned_worker() {
    let dump = beside_host([node("a", "v1.33.1").cordoned(), gpu(node("b", NEW))]);
    assert_eq!(named(&dump, "-t 1.35"), json!([["a"]]));
    assert_eq!(named(&dump, TO_END), json!([]));
}

#[test]
fn a_control_plane_host_is_room_only_where_it_is_seen_to_have_no_taint() {
    let with = |host: fn(Object) -> Object, other: fn(Object) -> Object| {
        let hosts = control_plane_node("cp", NEW).into_iter();
        let hosts = hosts.map(|it| if it.kind() == "Node" { host(it) } else { it });
        let workers = [node("web", "v1.33.1"), other(windows(node("win", NEW)))];
        Dump::of(NEW, hosts.chain(workers).map(|it| it.json))
    };
    assert!(!warns(&with(|it| it, gpu)));
    assert!(warns(&with(|it| it, |it| it)));
    assert!(warns(&with(Object::cordoned, gpu)));
    assert!(warns(&with(|it| it.tainted(SERVER), gpu)));
}

#[test]
fn the_warning_does_not_depend_on_the_name_of_a_node_that_is_deleted() {
    for deleted in ["a", "z"] {
        let old = |name| node(name, "v1.33.1");
        assert!(warns(&beside_host([old(deleted).terminating(), old("m")])));
        assert!(!warns(&beside_host([old(deleted), old("m")])));
    }
}
