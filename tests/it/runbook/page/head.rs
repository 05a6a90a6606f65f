//! The size of the change, where it ends and what can stop it, at the head of a runbook.

use crate::runbook::support::clusters::{EKS, KARPENTER, NODE_GROUP, Page, cluster, node, of, pool};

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
        "Karpenter may replace 3 nodes after each control plane upgrade",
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
        .lacks("Karpenter may replace");
    of("karpenter")
        .runbook("-t 1.36 --finish-nodes")
        .has("Karpenter may replace 2 nodes after each");
    for key in [KARPENTER, NODE_GROUP] {
        let nodes = [node("a", EKS), node("b", "v1.33.1-eks-1")].map(|it| it.label(key, "web"));
        cluster(EKS, nodes)
            .runbook(PATCH)
            .has("2 node upgrades")
            .lacks("more node upgrade");
    }
}

#[test]
fn what_ends_at_the_limit_is_named_unless_it_may_follow_by_itself() {
    let first = || pool(NODE_GROUP, "first", 2, "v1.31.1-eks-1");
    let with_old = |key| {
        let nodes = [(key, "api"), (key, "web")].map(|(key, name)| pool(key, name, 2, "v1.32.1-eks-1"));
        cluster(EKS, nodes.into_iter().flatten().chain(first()))
    };
    for format in ["table", "markdown", "html", "runbook"] {
        let shown =
            |cluster: &crate::runbook::support::clusters::Cluster| Page(cluster.printed("-t 1.35", format));
        shown(&with_old(NODE_GROUP)).has(". api and web will then block 1.36.");
        shown(&with_old(KARPENTER)).lacks("then block");
        let current = || cluster(EKS, first());
        let image = "registry.example/eks/kube-proxy:v1.32.0-eksbuild.1";
        shown(&current().proxied(image)).has(". kube-proxy will then block 1.36.");
        shown(&current()).lacks("then block");
    }
}

#[test]
fn the_head_lists_five_risks_and_first_those_that_stop_the_check() {
    let old = |version| {
        let mut nodes = pool(NODE_GROUP, "gpu", 2, version);
        nodes.extend(pool(KARPENTER, "spot", 2, version));
        cluster(version, nodes.into_iter().map(|it| it.system("Amazon Linux 2")))
    };
    old("v1.32.1-eks-1")
        .runbook("-t 1.33 --finish-nodes")
        .has_in_order(&[
            "**Risks:**",
            "- Step 1: Karpenter adds no Amazon Linux 2 node",
            "This stops the preflight check.",
            "- Step 2: Amazon Linux 2 has no image after 1.32: 2 nodes in pool gpu.",
            "## Before you start",
        ]);
    old("v1.31.1-eks-1")
        .runbook("-t 1.32 --finish-nodes")
        .lacks("Risks:");

    let runtimes = (20..27).map(|minor| {
        let mut own = node(&format!("w-{minor}"), "v1.34.3");
        own.json["status"]["nodeInfo"]["containerRuntimeVersion"] = format!("cri-o://1.{minor}.0").into();
        own
    });
    let page = of("kubeadm").with(runtimes).runbook("-t 1.35");
    let head = page.0.split("## Before you start").next().unwrap();
    assert_eq!(head.matches("CRI-O 1.").count(), 5, "{head}");
    page.has_in_order(&["- 2 more risks below.", "## Before you start"]);
}
