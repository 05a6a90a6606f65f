//! EKS: node groups, Karpenter, Fargate, Auto Mode, and the rollback.

use crate::runbook::support::clusters::{COMPUTE_TYPE, EKS, KARPENTER, NODE_GROUP, cluster, node, of, pool};

const FINISH: &str = "--target 1.35 --finish-nodes";

#[test]
fn karpenter_gets_no_drain_and_is_named_in_the_upgrade_of_the_control_plane() {
    let page = of("karpenter").runbook(FINISH);
    page.step(1).has("Karpenter then replaces the nodes of `a`");
    page.step(2)
        .has("Karpenter replaces these nodes")
        .lacks("drain")
        .lacks("nodegroup");
}

#[test]
fn fargate_pods_are_restarted_by_their_owner() {
    of("fargate")
        .runbook(FINISH)
        .step(2)
        .has("kubectl rollout restart")
        .has("wait eks.amazonaws.com/compute-type=fargate=1.35");
}

#[test]
fn fargate_and_auto_mode_go_back_with_the_control_plane() {
    let order = [
        "after the control plane",
        "update-cluster-version",
        "Bring the Fargate workloads back",
        "fargate=1.33 --rollback",
    ];
    of("fargate")
        .runbook("--rollback")
        .has("includes step 1")
        .has_in_order(&order);
    let page = of("eks-auto").runbook("--rollback");
    assert_eq!(page.steps().len(), 1);
    page.has("also replaces 2 nodes").lacks("kubectl drain");
    page.steps()[0].lacks("drain");
}

#[test]
fn auto_mode_is_not_paused_for_a_rollback_and_gets_its_12_hours() {
    let page = of("eks-auto").runbook("--rollback");
    page.has_in_order(&[
        "Keep Auto Mode running",
        "budget of 0 for drift",
        "except Auto Mode",
        "aws eks update-cluster-version",
        "--timeout 12h",
        "After 12 hours the rollback fails",
    ]);
    of("eks")
        .runbook("--rollback")
        .lacks("--timeout")
        .lacks("Keep Auto Mode")
        .lacks("except Auto Mode");
    of("eks-auto").runbook("--target 1.35").lacks("--timeout");
}

#[test]
fn a_rollback_on_eks_asks_what_can_refuse_it_before_any_node_goes_back() {
    let page = of("karpenter").runbook("--rollback");
    page.has_in_order(&[
        "7 days",
        "`EXTENDED`",
        "ERROR or UNKNOWN",
        "list-insights",
        "## Step 1",
    ]);
    page.has("Keep Karpenter running");
    page.step(1).has("by its ID or name");
}

#[test]
fn only_on_eks_a_sentence_says_how_to_see_which_cluster_aws_would_change() {
    for words in ["--target 1.35", "--target 1.34.9 --finish-nodes", "--rollback"] {
        let page = of("eks").runbook(words);
        page.has_in_order(&[
            "- `CLUSTER`: ",
            "does not take `AWS_PROFILE` and `AWS_REGION` from the kubeconfig",
            "`aws eks describe-cluster --name $CLUSTER --query cluster.endpoint`",
            "## Step 1",
        ]);
        assert!(!page.blocks().concat().contains("cluster.endpoint"));
        // A dump has no server to name.
        page.lacks("cluster-info");
        for other in ["eks-anywhere", "kubeadm"] {
            of(other).runbook(words).lacks("AWS_PROFILE");
        }
    }
}

#[test]
fn each_pool_of_eks_gets_the_procedure_of_its_own_manager() {
    let old = "v1.31.1-eks-1";
    let templated = node("t-1", old)
        .label(NODE_GROUP, "t")
        .label("eks.amazonaws.com/sourceLaunchTemplateId", "lt-0a");
    let pools = [
        pool(NODE_GROUP, "gpu", 2, old),
        pool(KARPENTER, "spot", 1, old),
        pool("alpha.eksctl.io/nodegroup-name", "own", 1, old),
    ];
    let page = cluster(EKS, pools.concat())
        .with([templated])
        .runbook("--target 1.35");
    let step = page.step(1);
    step.has_in_order(&[
        "**Pool gpu**: 2 nodes, 1.31 → 1.34, needed before 1.35",

        r#": "${CLUSTER:?}" "${CONTEXT:?}" && aws eks update-nodegroup-version --cluster-name "$CLUSTER" --nodegroup-name gpu --kubernetes-version 1.34 &&"#,
        r#"kubectl skew wait pool/gpu=1.34 --context "$CONTEXT" && aws eks wait nodegroup-active"#,
        "**Pool own**",
        "no label of a managed node group",
        "**Pool spot**",
        "Karpenter replaces", "**Pool t**"]);
    page.has_in_order(&[
        "## If a step fails",
        "**EKS refuses to skip minor versions.** Plan again with `--node-step one`.",
        "refuses `--kubernetes-version` for `t`",
        "--launch-template id=lt-0a,version=NUMBER",
    ]);
    step.lacks("--nodegroup-name own").lacks("--nodegroup-name spot");
}

#[test]
fn the_pin_of_karpenter_says_what_it_sets_off_and_a_rollback_takes_it_back() {
    of("karpenter")
        .runbook("-t 1.35")
        .has("When you raise a pin, Karpenter immediately starts");
    of("karpenter").runbook("--rollback").has_in_order(&[
        "by its ID or name",
        "## Afterwards",
        "Restore Karpenter's alias",
    ]);
    of("eks").runbook("--rollback").lacks("alias");
}

#[test]
fn a_rollback_on_eks_asks_about_newer_features_before_nodes_go_back() {
    of("eks")
        .runbook("--rollback")
        .has_in_order(&["no EKS feature that 1.33 lacks", "## Step 1"]);
}

#[test]
fn the_pods_on_old_fargate_nodes_are_listed_before_they_are_restarted() {
    let fargate = |name: &str, version| node(name, version).label(COMPUTE_TYPE, "fargate");
    let few = cluster(
        EKS,
        [
            fargate("fargate-ip-1", "v1.31.1"),
            fargate("fargate-ip-2", "v1.34.1"),
        ],
    );
    (few.runbook("-t 1.35").step(1))
        .has_in_order(&[
            "kubectl get pods --all-namespaces",
            "OWNER:",
            "-e NAMESPACE -e fargate-ip-1 ```",
            "rollout restart",
        ])
        .lacks("fargate-ip-2");
    let (by_prefix, others) = ("-e NAMESPACE -e fargate-ip ```", "the other Fargate nodes");
    let old = || (30..70).map(|it| fargate(&format!("fargate-ip-{it}"), "v1.31.1"));
    let all = cluster(EKS, old()).runbook("-t 1.35");
    all.step(1).has(by_prefix).lacks(others);
    let mixed = few.with(old());
    let step = mixed.runbook("-t 1.35").step(1);
    step.has("-e fargate-ip-69").lacks("fargate-ip-2").lacks(others);
    // The second restart meets nodes with new names.
    let newer = fargate("fargate-ip-3", EKS).label("eks.amazonaws.com/fargate-profile", "jobs");
    (mixed.with([newer]).runbook("-t 1.38")).has_in_order(&["-e fargate-ip-69", others, by_prefix]);
}
