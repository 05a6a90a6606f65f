//! Which workers are room for the pods of a drained one.

use serde_json::{Value, json};

use super::{Dump, texts};
use crate::support::objects::{control_plane_node, node};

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
    let objects = control_plane_node("cp", "v1.34.1")
        .into_iter()
        .chain(workers)
        .chain(cordoned);
    Dump::of("v1.34.1", objects.map(|it| it.json))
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
                let keys = texts(&dump.report(flags)["risks"], "key");
                assert_eq!(
                    (
                        runbook.contains("No other node takes the pods"),
                        keys == ["node/cordoned"]
                    ),
                    // The runbook has the cordoned worker uncordoned before its first drain.
                    (!is_room && !has_cordoned, !is_room && has_cordoned),
                    "{own:?} {other:?} {keys:?}"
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
        let objects = control_plane_node("cp", "v1.34.1").into_iter().chain(workers);
        let dump = Dump::of("v1.34.1", objects.map(|it| it.json));
        let runbook = dump.run("-t 1.34 --finish-nodes --pool-label pool -o runbook");
        let warnings = runbook.stdout.split("No other node takes the pods of ").skip(1);
        let named: Vec<&str> = warnings.filter_map(|it| it.split(':').next()).collect();
        assert_eq!(named, expected, "{}", runbook.stdout);
    }
}
