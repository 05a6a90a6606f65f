//! What is said of a drain that a disruption budget holds.

use serde_json::json;

use super::health::with_budgets;
use super::{Dump, node, skew, texts};

const MAY_OVERRIDE: &str = "own upgrade may override";

#[test]
fn only_kubectl_drain_is_said_to_wait_for_a_budget() {
    for (version, label, end) in [
        ("v1.34.2", "acme", "but a platform's own upgrade may override it."),
        (
            "v1.34.2+k0s",
            "acme",
            "Before 0.34, it first upgrades the worker undrained.",
        ),
        (
            "v1.34.2",
            "doks.digitalocean.com/node-pool",
            "15 minutes, and then deletes the pods.",
        ),
        (
            "v1.34.2-eks-1",
            "eks.amazonaws.com/nodegroup",
            "fails after 15 minutes.",
        ),
    ] {
        let dump = Dump::of(version, [node("w-1", version, "", &[(label, "web")])]);
        let budget = json!([{"namespace": "shop", "name": "db", "nodes": ["w-1"]}]);
        let risks = &with_budgets(&dump, &budget).report("-t 1.35 --finish-nodes")["risks"];
        let remedy = &texts(risks, "remediation")[0];
        assert!(remedy.ends_with(end), "{remedy}");
        assert_eq!(
            remedy.contains("drain waits"),
            end.contains(MAY_OVERRIDE),
            "{remedy}"
        );
    }
}

#[test]
fn the_checkbox_on_budgets_warns_once_and_only_if_a_node_moves() {
    let dump = Dump::of("v1.34.2", [node("w-1", "v1.34.2", "", &[])]);
    for (flags, times) in [("--finish-nodes", 1), ("", 0)] {
        let runbook = dump.run(&format!("-t 1.35 -o runbook {flags}")).stdout;
        assert_eq!(runbook.matches("may override PDBs").count(), times, "{runbook}");
    }
}

#[test]
fn explain_has_the_source_of_each_platform_once() {
    let explained = skew(["explain", "drain/disruption-budget"]).stdout;
    for source in [
        "k0sproject/k0sctl",
        "digitalocean.com",
        "gke-upgrades",
        "aws.amazon.com",
        "azure/aks",
    ] {
        assert_eq!(explained.matches(source).count(), 1, "{source} in {explained}");
    }
}

#[test]
fn replicas_are_not_advised_for_a_budget_whose_pods_cannot_be_counted() {
    let dump = Dump::of("v1.34.2", [node("w-1", "v1.34.2", "", &[])]);
    for is_uncounted in [true, false] {
        let budget =
            json!([{"namespace": "batch", "name": "train", "nodes": ["w-1"], "isUncounted": is_uncounted}]);
        let dump = with_budgets(&dump, &budget);
        for dump in [&dump.saved("--redact"), &dump] {
            let remedy = &texts(&dump.report("-t 1.35 --finish-nodes")["risks"], "remediation")[0];
            for way in [
                "a selector that leaves them out",
                "If they have finished, delete them",
                "minAvailable as a whole number",
            ] {
                assert_eq!(remedy.contains(way), is_uncounted, "{remedy}");
            }
            assert_eq!(remedy.contains("Add replicas"), !is_uncounted, "{remedy}");
        }
    }
}
