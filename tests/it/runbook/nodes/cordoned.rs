//! No host stays cordoned unnoticed.

use crate::runbook::support::clusters::{EKS, NODE_GROUP, Node, all_runbooks, cluster, node, of};

const FINISH: &str = "--target 1.35 --finish-nodes";
const UNLESS: &str = "if you cordoned it for another reason";
const MANY: &str = "Many nodes are cordoned";
const AS_FOUND: &str = "The commands uncordon only the nodes that were schedulable before their drain.";

/// The cordoned hosts `NAME-1` and so on.
fn held(name: &str, count: usize) -> impl Iterator<Item = Node> {
    (1..=count).map(move |it| node(&format!("{name}-{it}"), "v1.34.3").cordoned())
}

#[test]
fn a_cordoned_host_goes_first_in_its_step_and_is_uncordoned_before_the_next_drain() {
    let held = ["x-1", "x-2"].map(|name| node(name, "v1.34.3").cordoned());
    let page = of("kubeadm").with(held).runbook(FINISH);
    page.step(2).has_in_order(&[
        "**Node x-1**",
        "kubectl drain x-1",
        "**Uncordon x-1**",
        UNLESS,
        "wait node/x-1=1.35",
        "kubectl uncordon x-1",
        "kubectl drain x-2",
        "kubectl uncordon x-2",
        "kubectl drain cp-1",
    ]);
    assert_eq!(page.0.matches("kubectl uncordon x-1").count(), 1, "{}", page.0);
}

#[test]
fn a_host_that_the_first_drains_leave_out_is_uncordoned_before_them() {
    let early = ["wait node/x=1.34 ", "kubectl uncordon x ", "## Step 1"];
    let cluster = of("unknown").with([node("x", "v1.34.3").cordoned()]);
    cluster.runbook("--target 1.35").has_in_order(&early);
    cluster.runbook("--rollback").has_in_order(&early);
    let later = cluster.with([node("old", "v1.31.3")]).runbook(FINISH);
    later.has_in_order(&early).has_in_order(&[
        "## Step 1",
        "kubectl drain x ",
        "wait node/x=1.35 ",
        "kubectl uncordon x ",
    ]);
}

#[test]
fn a_runbook_without_steps_uncordons_too() {
    let nodes = [
        node("x", "v1.34.3").cordoned(),
        node("cp-4", "v1.34.3").control_plane().cordoned(),
    ];
    let cluster = of("kubeadm").with(nodes);
    for words in [
        "--target 1.34",
        "--target 1.34 --allow-reached",
        "--target 1.34 --finish-nodes",
        "--target 1.34.3",
    ] {
        cluster
            .runbook(words)
            .lacks("## Step")
            .has("- `CONTEXT`: ")
            .has_in_order(&["wait node/x=1.34", "kubectl uncordon x"])
            .has("wait node/cp-4=1.34 control-plane,node/cp-4=1.34 --settle 1m");
    }
}

#[test]
fn a_host_without_a_version_gets_no_wait_that_cannot_end() {
    let page = of("unknown")
        .with([node("x", "").cordoned()])
        .runbook("--target 1.35");
    page.has("**Uncordon `x`.** It is cordoned").lacks("node/x=");
}

#[test]
fn many_cordoned_hosts_share_one_checkbox() {
    let page = of("kubeadm")
        .with(held("x", 21))
        .runbook("--target 1.35 --finish-nodes=false");
    assert_eq!(page.0.matches("spec.unschedulable=true").count(), 1, "{}", page.0);
    page.lacks("uncordon x-");
}

#[test]
fn that_checkbox_stands_before_and_after_their_blocks_which_leave_each_host_as_they_find_it() {
    let others = [node("y", "v1.34.3")
        .label("node-role.kubernetes.io/gpu", "")
        .cordoned()];
    let page = of("kubeadm").with(held("x", 20)).with(others).runbook(FINISH);
    assert_eq!(page.0.matches(MANY).count(), 2, "{}", page.0);
    let step = page.step(2);
    step.has_in_order(&[MANY, AS_FOUND, AS_FOUND, MANY, "kubectl drain cp-1"])
        .lacks("a checkbox below does");
    for name in ["\"$node\"", "y"] {
        let context = "--context \"$CONTEXT\"";
        step.has_in_order(&[
            &format!(
                "cordoned=$(kubectl get node {name} -o jsonpath='{{.spec.unschedulable}}' {context}) && kubectl drain {name} "
            ),
            "kubectl skew wait",
            &format!("&& if [ \"$cordoned\" != true ]; then kubectl uncordon {name} {context}; fi"),
        ]);
    }
    assert_eq!(page.0.matches("cordoned=$(").count(), 2, "{}", page.0);
}

#[test]
fn twenty_cordoned_hosts_keep_their_own_checkboxes() {
    let page = of("kubeadm").with(held("x", 20)).runbook(FINISH);
    page.has("**Uncordon x-20**")
        .lacks(MANY)
        .lacks(AS_FOUND)
        .lacks("$cordoned");
}

#[test]
fn hosts_that_are_leaving_keep_their_block_apart_from_many_others() {
    let leaving = |mut node: Node| {
        node.json["spec"]["taints"] = serde_json::json!([{"key": "ToBeDeletedByClusterAutoscaler"}]);
        node
    };
    // They sort before the others, or after them.
    for (name, count) in [("a", 1), ("z", 1), ("a", 21)] {
        let hosts = held("x", 21).chain(held(name, count).map(leaving));
        let step = of("kubeadm").with(hosts).runbook(FINISH).step(2);
        step.has_in_order(&[MANY, AS_FOUND, MANY, "marked for removal"]);
        let mut blocks = step.blocks();
        blocks.retain(|it| it.contains("kubectl drain") && !it.contains("kubectl uncordon"));
        // A query would also find the others, if their block was skipped.
        std::assert_matches!(&blocks[..], [own] if own.contains(&format!(" {name}-1 ")) && !own.contains("kubectl get"), "{blocks:#?}");
    }
}

#[test]
fn nothing_is_said_of_nodes_that_a_provider_cordons_or_that_are_excluded() {
    let pooled = |name| node(name, EKS).label(NODE_GROUP, "a");
    let managed = cluster(EKS, [pooled("a").cordoned(), pooled("b")]);
    managed.runbook(FINISH).lacks("uncordon");
    let held = of("kubeadm").with([node("x", "v1.34.3").cordoned()]);
    held.runbook("--target 1.35 --exclude node/x").lacks(UNLESS);
    for (_, page) in all_runbooks() {
        page.lacks(UNLESS);
    }
}

#[test]
fn a_block_promises_a_checkbox_only_for_a_host_that_gets_one() {
    let mut held = node("x", "v1.34.3").cordoned();
    let stays = of("kubeadm").with([held.clone()]).runbook(FINISH);
    stays
        .has_in_order(&["a checkbox below does", "kubectl uncordon x "])
        .lacks("marked for removal");
    held.json["spec"]["taints"] = serde_json::json!([{"key": "ToBeDeletedByClusterAutoscaler"}]);
    let leaves = of("kubeadm").with([held]).runbook(FINISH);
    leaves
        .has("marked for removal")
        .lacks("a checkbox below does")
        .lacks("kubectl uncordon x ");
}
