//! What a report says of the nodes that the platform upgrades by itself.

use super::cluster::Cluster;

const AUTO: [&str; 2] = [
    "a 1.34 eks.amazonaws.com/compute-type=auto",
    "b 1.34 eks.amazonaws.com/compute-type=auto",
];

#[test]
fn they_are_counted_apart_and_nobody_is_asked_to_upgrade_them() {
    let cluster = Cluster::new("1.34", &AUTO);
    assert_eq!(
        cluster.first_line("--target 1.39"),
        "BLOCKED for 1.39, free up to 1.37: EKS replaces the 2 nodes in each step; it takes 5 control plane upgrades"
    );
    for format in ["table", "runbook"] {
        let text = cluster.text(&format!("--target 1.39 -o {format}"));
        assert!(
            text.contains("5 control plane upgrades · EKS replaces 2 nodes in each"),
            "{text}"
        );
    }
    let plan = &cluster.json("--target 1.39")["plan"];
    assert_eq!(plan["platformNodes"], serde_json::json!(["a", "b"]));
    assert_eq!(plan["optional"], serde_json::json!([]));
    assert_eq!(plan["nodeRolls"], 0);
}

#[test]
fn each_hop_waits_for_them() {
    let report = Cluster::new("1.34", &AUTO).json("--target 1.36");
    let steps = report["plan"]["steps"].as_array().unwrap();
    assert_eq!(steps.len(), 2);
    for step in steps {
        let wait = format!("nodes={}", step["to"].as_str().unwrap());
        assert!(step["commands"].to_string().contains(&wait), "{step}");
    }
}

#[test]
fn one_that_must_catch_up_first_is_still_asked_for() {
    let cluster = Cluster::new("1.34", &["a 1.31 eks.amazonaws.com/compute-type=auto"]);
    assert_eq!(
        cluster.first_line("--target 1.35"),
        "BLOCKED for 1.35: upgrade node a first"
    );
}
