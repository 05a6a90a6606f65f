//! Each pool of a step has its own version and deadline.

use crate::cli::command::on_dump;
use crate::support::objects;
use serde_json::{Value, json};

use crate::runbook::support::clusters::{KARPENTER, NODE_GROUP, cluster, node, pool};

fn pools(step: &Value) -> Value {
    let pools = step["pools"].as_array().unwrap().iter();
    pools
        .map(|it| json!([it["name"], it["nodes"], it["from"], it["neededBefore"]]))
        .collect()
}

#[test]
fn pools_that_share_a_step_keep_their_own_version_and_deadline() {
    let nodes = [
        pool(NODE_GROUP, "broken", 1, "v1.31.1"),
        pool(NODE_GROUP, "gpu", 2, "v1.32.9"),
        pool(NODE_GROUP, "kafka", 3, "v1.33.5"),
        pool(NODE_GROUP, "web", 1, "v1.34.5"),
    ];
    let cluster = cluster("v1.35.3-eks-1", nodes.concat());
    let want = json!([
        ["broken", 1, "1.31", "1.36"],
        ["gpu", 2, "1.32", "1.36"],
        ["kafka", 3, "1.33", "1.37"]
    ]);
    assert_eq!(pools(&cluster.plan("--target 1.37")["steps"][0]), want);
    cluster.runbook("--target 1.37").step(1).has_in_order(&[
        "**Pool broken**: 1 node, 1.31 → 1.35, out of policy today",
        "**Pool gpu**: 2 nodes, 1.32 → 1.35, needed before 1.36",
        "**Pool kafka**: 3 nodes, 1.33 → 1.35, needed before 1.37",
    ]);
}

#[test]
fn a_pool_with_several_versions_shows_them_all() {
    let spot = |name, version| node(name, version).label(KARPENTER, "spot");
    let cluster = cluster(
        "v1.35.3-eks-1",
        [spot("a", "v1.32.1"), spot("b", "v1.33.1"), spot("c", "v1.35.1")],
    );
    let step = cluster.runbook("--target 1.37").step(1);
    step.has("**Pool spot**: 2 of 3 nodes, 1.32–1.33 → 1.35, the 1.32 nodes block 1.36");
}

#[test]
fn deadlines_follow_the_policy_of_the_platform_and_the_earlier_steps() {
    let key = "cloud.google.com/gke-nodepool";
    let nodes = [
        pool(key, "a", 1, "v1.32.1-gke.1"),
        pool(key, "b", 1, "v1.33.1-gke.1"),
    ];
    let plan = cluster("v1.34.1-gke.1", nodes.concat()).plan("--target 1.36 --finish-nodes");
    assert_eq!(
        pools(&plan["steps"][0]),
        json!([["a", 1, "1.32", "1.35"], ["b", 1, "1.33", "1.36"]])
    );
    assert_eq!(
        pools(&plan["steps"][3]),
        json!([["a", 1, "1.34", null], ["b", 1, "1.34", null]])
    );
}

#[test]
fn the_deadline_of_a_pool_is_its_earliest_whichever_rule_sets_it() {
    let nodes = [("a", "v1.32.1", "v1.32.1"), ("b", "v1.34.1", "v1.33.1")];
    let nodes = nodes.map(|(name, kubelet, proxy)| {
        [
            objects::node(name, kubelet),
            objects::kube_proxy(name, proxy).static_pod(),
        ]
    });
    let ran = on_dump(&nodes.concat(), "--server-version 1.34.1 -t 1.37 -o json");
    let report: serde_json::Value = serde_json::from_str(&ran.stdout).unwrap();
    let pool = &report["plan"]["steps"][1]["pools"][0];
    assert!(pool["nodes"] == 2 && pool["neededBefore"] == "1.36", "{pool}");
}
