//! The size of the change, at the head of a runbook.

use crate::runbook::support::clusters::{EKS, KARPENTER, NODE_GROUP, cluster, node, of, pool};

const PATCH: &str = "--target 1.34.9 --finish-nodes";

#[test]
fn the_head_has_the_whole_size_and_the_pools_follow_their_deadlines() {
    let old = |name, pool, version| node(name, version).label(NODE_GROUP, pool);
    let eks = of("eks")
        .with([old("a-9", "a", "v1.32.1-eks-1"), old("z-1", "z", "v1.31.1-eks-1")])
        .with(pool(KARPENTER, "spot", 3, EKS));
    eks.runbook("--target 1.36").has_in_order(&[
        "2 node upgrades",
        "up to 2 more node upgrades in the same pools",
        "up to 6 more node upgrades where nodes follow",
        "pools scaled to zero",
        "- Check that each [pinned alias]",
        "**Pool z**",
        "**Pool a**",
    ]);
    of("eks")
        .runbook("--target 1.35 --finish-nodes")
        .lacks("more node")
        .lacks("pinned alias");
}

#[test]
fn the_head_counts_no_node_twice() {
    of("karpenter")
        .runbook("-t 1.35 --finish-nodes")
        .has("2 node upgrades")
        .lacks("more node");
    of("karpenter")
        .runbook("-t 1.36 --finish-nodes")
        .has("up to 2 more node upgrades where");
    for key in [KARPENTER, NODE_GROUP] {
        let nodes = [node("a", EKS), node("b", "v1.33.1-eks-1")].map(|it| it.label(key, "web"));
        cluster(EKS, nodes)
            .runbook(PATCH)
            .has("2 node upgrades")
            .lacks("more node upgrade");
    }
}
