//! Steps that drain nothing have no risk of a drain, and their neighbours that drain keep it.

use serde_json::{Value, json};

use super::health::with_budgets;
use super::{Dump, node, texts};
use crate::support::objects::{control_plane_node, kube_proxy};

const BUDGET: &str = "drain/disruption-budget";
const CORDONED: &str = "node/cordoned";
const SERVER: (&str, &str) = ("node-role.kubernetes.io/control-plane", "");
const TALOS: &str = "Talos (v1.13.0)";
const RHCOS: &str = "Red Hat Enterprise Linux CoreOS 9.6";

/// A cluster at 1.34.4, with a budget that allows no disruption on the `held` nodes.
fn cluster(nodes: &[Value], held: &[&str]) -> Dump {
    let mut objects = nodes.to_vec();
    for node in nodes {
        let name = node["metadata"]["name"].as_str().unwrap();
        let own = match node["metadata"]["labels"].get(SERVER.0) {
            Some(_) => control_plane_node(name, "v1.34.4"),
            None => vec![kube_proxy(name, "v1.34.4")],
        };
        objects.extend(own.into_iter().map(|it| it.json).filter(|it| it["kind"] == "Pod"));
    }
    let budgets = json!([{"namespace": "shop", "name": "db", "nodes": held}]);
    with_budgets(&Dump::of("v1.34.4", objects), &budgets)
}

/// A control-plane host and two workers, of which the first runs `oldest` and the last `cordons` are cordoned.
fn hosts(system: &str, oldest: &str, cordons: usize) -> Vec<Value> {
    let mut nodes = vec![
        node("cp-1", "v1.34.4", system, &[SERVER]),
        node("w-1", oldest, system, &[]),
        node("w-2", "v1.34.4", system, &[]),
    ];
    for node in nodes.iter_mut().rev().take(cordons) {
        node["spec"]["unschedulable"] = json!(true);
    }
    nodes
}

fn gardener(name: &str, kubelet: &str, pool: &str) -> Value {
    node(name, kubelet, "", &[("worker.gardener.cloud/pool", pool)])
}

/// The key and the steps of each risk. The gate must fail exactly if there is one.
fn risks(dump: &Dump, flags: &str) -> Value {
    let report = dump.report(&format!("{flags} --fail-on-risk"));
    let risks = report["risks"].as_array().unwrap();
    let code = if risks.is_empty() { 0 } else { 2 };
    assert_eq!(report["gate"]["exitCode"], code, "{flags}: {report}");
    risks.iter().map(|it| json!([it["key"], it["steps"]])).collect()
}

#[test]
fn one_call_of_talosctl_for_all_kubelets_drains_nothing() {
    let dump = cluster(&hosts(TALOS, "v1.34.4", 1), &["w-1"]);
    for flags in ["-t 1.35 --finish-nodes", "-t 1.34.9 --finish-nodes"] {
        assert_eq!(risks(&dump, flags), json!([]));
        let runbook = dump.run(&format!("{flags} -o runbook")).stdout;
        assert!(runbook.contains("without a drain"), "{runbook}");
        assert!(!runbook.contains("**Risk**"), "{runbook}");
    }
    assert_eq!(
        dump.report("-t 1.35 --finish-nodes")["plan"]["steps"][1]["drain"],
        false
    );
}

#[test]
fn talos_is_drained_by_hand_if_a_node_is_left_out_or_runs_another_system() {
    let mut nodes = hosts(TALOS, "v1.34.4", 1);
    assert_eq!(
        risks(
            &cluster(&nodes, &["w-1"]),
            "-t 1.35 --finish-nodes --exclude node/w-2"
        ),
        json!([[CORDONED, [2]], [BUDGET, [2]]])
    );
    nodes[2]["status"]["nodeInfo"]["osImage"] = json!("Ubuntu 24.04");
    assert_eq!(
        risks(&cluster(&nodes, &["w-1"]), "-t 1.35 --finish-nodes"),
        json!([[CORDONED, [2]], ["node/unmanaged", [2]], [BUDGET, [2]]])
    );
}

#[test]
fn every_worker_is_cordoned_also_if_no_step_drains() {
    let dump = cluster(&hosts(TALOS, "v1.34.4", 2), &["w-1"]);
    assert_eq!(risks(&dump, "-t 1.35 --finish-nodes"), json!([[CORDONED, []]]));
    let runbook = dump.run("-t 1.35 --finish-nodes -o runbook").stdout;
    let (before, _) = runbook.split_once("## Step 1").unwrap();
    assert!(before.contains("every worker is cordoned"), "{runbook}");
}

#[test]
fn a_waiver_needs_to_cover_only_the_nodes_that_a_plan_of_talos_drains() {
    let dump = cluster(&hosts(TALOS, "v1.32.4", 0), &["w-1", "w-2"]);
    let flags = "-t 1.35 --finish-nodes --lockstep=false";
    let runbook = dump.run(&format!("{flags} -o runbook")).stdout;
    let (by_hand, at_once) = runbook.split_once("## Step 4").unwrap();
    assert!(
        by_hand.contains("kubectl drain w-1") && by_hand.contains("**Risk**"),
        "{runbook}"
    );
    assert!(
        at_once.contains("without a drain") && !at_once.contains("**Risk**"),
        "{runbook}"
    );
    for (named, code, state) in [("w-1", 0, "accepted"), ("w-2", 2, "unmatched")] {
        let waiver = format!("[{{key: {BUDGET}, until: 2999-01-01, nodes: [{named}]}}]");
        let file = dump.write("waivers.yaml", &waiver);
        let report = dump.report(&format!("{flags} --fail-on-risk --accept {file}"));
        assert_eq!(report["risks"][0]["nodes"], json!(["w-1"]));
        assert_eq!(report["risks"][0]["steps"], json!([2, 3]));
        assert_eq!(texts(&report["accepted"], "state"), [state]);
        assert_eq!(report["gate"]["exitCode"], code);
    }
}

#[test]
fn gardener_drains_for_a_minor_and_not_for_a_patch() {
    let dump = cluster(&[gardener("w-1", "v1.34.4", "web")], &["w-1"]);
    assert_eq!(risks(&dump, "-t 1.34.9"), json!([]));
    for flags in ["-t 1.35", "-t 1.35.2"] {
        assert_eq!(risks(&dump, flags), json!([[BUDGET, [1]]]));
    }
}

#[test]
fn a_patch_on_gardener_drains_if_it_also_replaces_a_node_of_an_older_minor() {
    for (pool, expected) in [("web", json!([[BUDGET, [1]]])), ("pinned", json!([]))] {
        let nodes = [
            gardener("w-1", "v1.34.4", "web"),
            gardener("w-2", "v1.33.5", pool),
        ];
        assert_eq!(risks(&cluster(&nodes, &["w-1", "w-2"]), "-t 1.34.9"), expected);
    }
}

#[test]
fn openshift_drains_unless_it_has_a_single_control_plane_host() {
    let single = hosts(RHCOS, "v1.34.4", 0);
    let more = ["cp-2", "cp-3"].map(|name| node(name, "v1.34.4", RHCOS, &[SERVER]));
    let three = [&single[..], &more].concat();
    for flags in ["-t 1.35", "-t 1.34.9"] {
        for (nodes, held) in [(&single[..1], "cp-1"), (&single, "cp-1"), (&single, "w-1")] {
            assert_eq!(risks(&cluster(nodes, &[held]), flags), json!([]));
        }
        for (nodes, held, more) in [
            (&three[..], "w-1", ""),
            (&three[..], "cp-1", "--exclude node/cp-2 --exclude node/cp-3"),
            (&single[1..2], "w-1", "--finish-nodes"),
        ] {
            let found = risks(&cluster(nodes, &[held]), &format!("{flags} {more}"));
            assert_eq!(found[0][0], BUDGET, "{flags} {more}");
        }
    }
}

#[test]
fn the_only_host_of_another_platform_is_drained() {
    let dump = cluster(&hosts("Ubuntu 24.04", "v1.34.4", 0)[..1], &["cp-1"]);
    assert_eq!(risks(&dump, "-t 1.35 --finish-nodes"), json!([[BUDGET, [2]]]));
}
