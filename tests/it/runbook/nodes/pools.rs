//! The commands for a pool, and for a part of one.

use crate::runbook::support::clusters::{EKS, NODE_GROUP, Page, cluster, node, of, pool};

const FINISH: &str = "--target 1.35 --finish-nodes";

#[test]
fn hosts_that_differ_get_blocks_of_their_own() {
    let version = "v1.34.3";
    let others = [
        node("x-held", version).cordoned(),
        node("x-rocky", version).system("Rocky Linux 9.4 (Blue Onyx)"),
        node("x-suse", version).system("openSUSE Leap 15.6"),
        node("x-win", version).windows(),
    ];
    let step = of("kubeadm").with(others).runbook(FINISH).step(2);
    let block = |name: &str| {
        Page(
            step.blocks()
                .into_iter()
                .rfind(|block| block.contains(name) && block.contains("drain"))
                .unwrap(),
        )
    };
    block("x-held").has("kubectl drain x-held").lacks("uncordon");
    block("x-rocky").has("yum install").lacks("apt");
    block("x-suse").has("kubeadm upgrade node").lacks("install");
    block("x-win").has("kubectl uncordon x-win").lacks("ssh");
}

#[test]
fn a_command_without_a_version_says_where_it_goes() {
    let page = of("kops").runbook("--target 1.36 --finish-nodes --node-step one");
    page.step(3)
        .has("always goes to the version of the control plane, 1.36")
        .has("wait pool/nodes-a=1.36");
    page.step(4).has("Only wait").lacks("kops ");
    of("cluster-api")
        .runbook("--target 1.36 --node-step one")
        .step(3)
        .has("always goes to")
        .has("to a version of 1.36");
}

#[test]
fn a_command_for_a_whole_group_says_which_other_nodes_it_takes() {
    let nodes = pool(NODE_GROUP, "a", 3, "v1.32.1-eks-1");
    let cluster = cluster(EKS, nodes).with([node("a-old", "v1.31.1-eks-1").label(NODE_GROUP, "a")]);
    let page = cluster.runbook("--target 1.35 --whole-pools=false");
    page.step(1)
        .has("1 of 4 nodes")
        .has("This step also replaces 3 nodes: pool a")
        .has("also replaces 3 more nodes")
        .has("wait pool/a=1.34");
}

#[test]
fn another_pool_label_changes_neither_the_node_group_nor_its_wait() {
    let nodes = pool(NODE_GROUP, "a", 2, "v1.31.1-eks-1")
        .into_iter()
        .map(|it| it.label("team", "ml"));
    let page = cluster(EKS, nodes)
        .with(pool(NODE_GROUP, "b", 1, EKS))
        .runbook("--target 1.35 --pool-label team --exclude pool/b");
    page.step(1)
        .has("**Pool ml**")
        .has("--nodegroup-name a ")
        .has("wait eks.amazonaws.com/nodegroup=a=1.34 --pool-label");
    page.has("pool/b");
}

#[test]
fn an_image_whose_next_tag_is_unknown_gets_an_instruction() {
    let vendor = of("unknown")
        .proxied("registry.example/kube-proxy:v1.34.3-vendor.7")
        .runbook(FINISH);
    vendor.has("its build for 1.35").lacks("set image");
}

#[test]
fn a_pool_whose_image_ends_gets_the_remedy_in_place_of_the_command() {
    let version = "v1.32.9-eks-1";
    let old = pool(NODE_GROUP, "al2", 1, version)
        .into_iter()
        .map(|it| it.system("Amazon Linux 2"));
    let new = pool(NODE_GROUP, "new", 1, version)
        .into_iter()
        .map(|it| it.system("Amazon Linux 2023.9"));
    let (cluster, words) = (cluster(version, old.chain(new)), "--target 1.33 --finish-nodes");
    let order = [
        "**Risk**",
        "Amazon Linux 2",
        "**Pool al2**",
        "wait nodes=1.33 --exclude pool/new",
        "--nodegroup-name new",
    ];
    cluster
        .runbook(words)
        .step(2)
        .has_in_order(&order)
        .lacks("--nodegroup-name al2");
    assert!(!cluster.plan(words).to_string().contains("--nodegroup-name al2"));
}

#[test]
fn a_step_for_a_part_of_a_pool_says_what_happens_to_the_rest() {
    let old = node("a-old", "v1.31.1-eks-1").label(NODE_GROUP, "a");
    let group = cluster(EKS, pool(NODE_GROUP, "a", 3, EKS)).with([old]);
    group
        .runbook("--target 1.35")
        .step(1)
        .has("1 of 4 nodes")
        .has("may also replace the pool's other 3 nodes");
    let worker = |name, version| node(name, version).label("node-role.kubernetes.io/db", "");
    let hosts = of("unknown").with([worker("a", "v1.31.1"), worker("b", "v1.34.3")]);
    hosts
        .runbook("--target 1.35")
        .step(1)
        .has("does not touch the pool's other node.");
    for platform in ["eks", "kubeadm", "karpenter"] {
        of(platform)
            .runbook(FINISH)
            .lacks("may also replace")
            .lacks("does not touch");
    }
}

#[test]
fn a_runbook_grows_linearly_with_pools_that_are_replaced() {
    let size = |pools: usize| {
        let version = "v1.32.9-eks-1";
        let nodes = (0..pools).flat_map(|it| pool(NODE_GROUP, &format!("p{it:03}"), 1, version));
        let old = cluster(version, nodes.map(|it| it.system("Amazon Linux 2")));
        old.runbook("--target 1.33 --finish-nodes").0.len()
    };
    let (small, large) = (size(100), size(400));
    assert!(large < 4 * small, "{small} and {large} bytes");
}
