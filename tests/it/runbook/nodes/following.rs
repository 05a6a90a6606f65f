//! Nodes that the platform upgrades, or may upgrade, with the control plane.

use serde_json::json;

use crate::runbook::support::clusters::of;

const FINISH: &str = "--target 1.35 --finish-nodes";

#[test]
fn nodes_that_follow_the_control_plane_are_announced_and_not_left_behind() {
    for platform in ["eks-auto", "aks-auto", "doks"] {
        let cluster = of(platform);
        let page = cluster.runbook("--target 1.36");
        for step in page.steps() {
            step.has("This step also replaces 2 nodes: pool a")
                .has("nodes=1.3");
        }
        page.lacks("still run older");
        let plan = cluster.plan("--target 1.36");
        assert_eq!(plan["optional"], json!([]), "{platform}");
        assert_eq!(
            plan["steps"][0]["notes"][0],
            "This step also replaces 2 nodes: pool a"
        );
    }
}

#[test]
fn nodes_that_certainly_follow_have_no_later_step() {
    for platform in ["eks-auto", "aks-auto", "k0s", "rancher", "gardener"] {
        of(platform).runbook(FINISH).has("## Step 1").lacks("## Step 2");
    }
    of("k0s")
        .runbook(FINISH)
        .step(1)
        .has("k0sctl apply")
        .has("every worker")
        .has("the kubelet of 2 nodes");
}

#[test]
fn nodes_that_may_follow_are_part_of_the_price_of_a_rollback() {
    let free = "without touching nodes";
    of("eks").runbook("--target 1.35").has(free);
    of("karpenter")
        .runbook("--target 1.35")
        .lacks(free)
        .has("must go back first");
}
