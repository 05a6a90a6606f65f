//! The stock clusters of kOps with one thing changed: rolls by role, and what depends on the release of kOps.

use serde_json::json;

use crate::runbook::followed::changed_stock_clusters::kubelet;
use crate::runbook::followed::random_clusters::follow;
use crate::runbook::support::clusters::{Cluster, KARPENTER, cluster, node, of, pool};
use crate::runbook::support::world::{CLOUD, Unit, World};
use crate::support::objects::pod;

const INSTANCE_GROUP: &str = "kops.k8s.io/instancegroup";

const FINISH: &str = "--target 1.35 --finish-nodes";

const GROUP: &str = "kops.k8s.io/instancegroup";

#[test]
fn kops_rolls_nodes_without_a_group_by_their_role_and_waits_for_that_role() {
    for page in World::stock("kops-135-aws").pages_when_saved("-t 1.36 --finish-nodes") {
        page.has_in_order(&[
            "node-role.kubernetes.io/control-plane==1.36",
            "kops get instances",
            "--instance-group-roles=node --yes",
            "wait node-role.kubernetes.io/node==1.36",
        ])
        .lacks("kubectl drain")
        .lacks("pool/");
    }
    World::stock("kops-136-aws")
        .page("-t 1.36 --finish-nodes")
        .has("--instance-group nodes-eu-west-1a")
        .lacks("--instance-group-roles=node");
}

#[test]
fn the_roll_of_a_role_takes_labelled_and_excluded_nodes_along() {
    let world = World::stock("kops-136-aws").without_label("i-0ac0aac6bfb92e0d8", GROUP);
    let words = "-t 1.36 --finish-nodes";
    let step = world.page(words).step(2);
    step.has("**Nodes**: 2 nodes")
        .lacks("--instance-group n")
        .lacks("pool/");
    assert_eq!(step.blocks().len(), 1);
    follow(world.clone(), words, None);
    world
        .page(&format!("{words} --exclude pool/nodes-eu-west-1b"))
        .step(2)
        .has("This step also replaces 1 node: pool nodes-eu-west-1b");
}

#[test]
fn a_manager_that_no_kops_would_choose_is_pinned_and_gets_its_steps() {
    let at =
        |minor| World::stock("kops-135-aws").changed(|it| it.component == CLOUD, |it| it.set((minor, 0, 0)));
    let pinned = at(32);
    assert!(!pinned.passes("-t 1.36") && !pinned.passes("-t 1.35 --verify"));
    for step in pinned.page("-t 1.37").steps() {
        step.has("Raise `spec.cloudControllerManager.image`");
    }
    follow(pinned, "-t 1.37", None);
    // It is four behind the target, but only two behind today.
    assert!(at(33).passes("-t 1.37"));
    at(33).page("-t 1.37").lacks("wait cloud-controller-manager");
}

/// The cluster whose groups have no label, with this one on its last worker.
fn with_label(key: &str, value: &str) -> World {
    let mut world = World::stock("kops-135-aws");
    let is_worker = |it: &&mut Unit| it.component == "kubelet" && !it.is_server();
    world.0.iter_mut().rfind(is_worker).unwrap().json["metadata"]["labels"][key] = value.into();
    world
}

#[test]
fn the_roll_of_a_role_leaves_the_nodes_of_karpenter_to_their_own_task() {
    let step = with_label(KARPENTER, "spot")
        .page("-t 1.36 --finish-nodes")
        .step(2);
    step.has("**Pool node**: 1 node")
        .has("--instance-group-roles=node")
        .has_in_order(&["**Pool spot**", "nodeupscript.sh", "wait pool/spot=1.36"]);
}

#[test]
fn the_other_nodes_of_a_role_are_not_called_a_pool() {
    let mut world = with_label(GROUP, "gpu");
    let is_worker = |it: &&mut Unit| it.component == "kubelet" && !it.is_server();
    world.0.iter_mut().find(is_worker).unwrap().set((32, 1, 0));
    (world.page("-t 1.36"))
        .has("1 more node upgrade with the same role")
        .has("may also replace 1 node with that role outside the pool")
        .lacks("the pool's other")
        .lacks("in the same pools");
}

#[test]
fn the_other_nodes_of_a_role_add_up_with_the_count_of_its_pool() {
    let is_worker = |it: &Unit| it.component == "kubelet" && !it.is_server();
    let mut world = World::stock("kops-135-aws");
    let mut gpu = world.0.iter().find(|it| is_worker(it)).unwrap().clone();
    world
        .0
        .iter_mut()
        .find(|it| is_worker(it))
        .unwrap()
        .set((32, 1, 0));
    (world.page("-t 1.36")).has_in_order(&[
        "**Pool node**: 1 of 2 nodes",
        "may also replace the other node with that role,",
    ]);
    "gpu-1".clone_into(&mut gpu.node);
    let metadata = &mut gpu.json["metadata"];
    metadata["name"] = "gpu-1".into();
    metadata["uid"] = "gpu-1".into();
    metadata["labels"]["kubernetes.io/hostname"] = "gpu-1".into();
    metadata["labels"][GROUP] = "gpu".into();
    world.0.insert(0, gpu);
    (world.page("-t 1.36")).has_in_order(&[
        "**Pool node**: 1 of 2 nodes",
        "may also replace the pool's other node, and 1 node with that role outside the pool,",
    ]);
}

#[test]
fn a_control_plane_node_without_its_role_label_is_replaced_by_kops() {
    let world = World::stock("kops-135-aws");
    let host = world.0.iter().find(|it| it.is_server()).unwrap().node.clone();
    let world = world.without_label(&host, "node-role.kubernetes.io/control-plane");
    assert!(world.0.iter().any(kubelet(&host)));
    (world.page("-t 1.36 --finish-nodes"))
        .has("kops.k8s.io/kops-controller-pki==1.36")
        .lacks("kubectl drain");
}

#[test]
fn one_sentence_names_the_release_to_use_while_an_older_one_could_do_the_step() {
    let page = World::stock("kops-135-aws").page("-t 1.37");
    (page.step(1)).has_in_order(&["Use kOps 1.36.3 or newer", "bastion", "Hetzner", "kops edit"]);
    page.step(2).lacks("1.36.3");
    page.has("Do not prune").lacks("--prune").lacks("3.5.26");
}

#[test]
fn kops_itself_takes_etcd_to_3_6_with_1_34() {
    let page = World::of("kops", &[(0, 0); 2])
        .changed(|it| it.release.0 == 34, |it| it.set((33, 3, 0)))
        .page("-t 1.35");
    (page.step(1))
        .has_in_order(&[
            "kOps takes etcd from 3.5 to 3.6",
            "3.5.26",
            "1.34.3, and 1.35.1 or newer",
            "kops edit",
        ])
        .lacks("your own etcd");
    page.step(2).lacks("takes etcd").lacks("3.5.26");
}

#[test]
fn a_reached_target_asks_for_the_preview_of_the_second_update() {
    let (world, check) = (World::stock("kops-135-aws"), "Check that kOps has finished");
    let page = world.page("-t 1.35 --allow-reached");
    page.has_in_order(&[check, "the kOps that last updated the cluster", "Verify"]);
    assert!(
        page.blocks()
            .iter()
            .any(|it| it.trim_end().ends_with(r#"kops update cluster "$CLUSTER""#))
    );
    world.page("-t 1.36").lacks(check);
}

#[test]
fn a_newer_cluster_autoscaler_is_a_risk_only_if_kops_would_not_choose_it() {
    for (platform, server, own, is_risk) in [
        ("kops", 34, 37, false),
        ("kops", 33, 34, false),
        ("kops", 33, 35, true),
        ("unknown", 34, 35, true),
    ] {
        let image = format!("registry.k8s.io/autoscaling/cluster-autoscaler:v1.{own}.0");
        let world = World::of(platform, &[(0, 0); 2])
            .changed(|it| it.release.0 == 34, |it| it.set((server, 3, 0)))
            .with_pod(
                pod("cluster-autoscaler-x", "w-1", "cluster-autoscaler", &image),
                (own, 0, 0),
            );
        let risks = world.report("")["risks"].to_string();
        assert_eq!(
            risks.contains("add-on/cluster-autoscaler"),
            is_risk,
            "{platform} {server} {own}"
        );
    }
}

fn kops(version: &str) -> Cluster {
    let server = node("cp", version).control_plane().label(INSTANCE_GROUP, "cp");
    cluster(version, [server]).with(pool(INSTANCE_GROUP, "nodes", 2, version))
}

#[test]
fn kops_never_ends_with_an_update_of_some_groups() {
    let page = kops("v1.34.3").runbook(FINISH);
    let full = r#"kops update cluster "$CLUSTER" --yes"#;
    page.step(1).has_in_order(&[
        "cluster-autoscaler",
        r#"kops update cluster "$CLUSTER" --instance-group-roles"#,
        "kops rolling-update",
        full,
        "kubectl skew wait",
    ]);
    page.step(2)
        .has_in_order(&[
            full,
            r#"rolling-update cluster "$CLUSTER" --instance-group nodes"#,
        ])
        .lacks(r#"kops update cluster "$CLUSTER" --instance-group"#);
}

#[test]
fn kops_with_karpenter_gets_no_command_that_deletes_its_node_pools() {
    let made = pool(KARPENTER, "karp", 1, "v1.34.3").into_iter();
    let page = kops("v1.34.3")
        .with(made.map(|it| it.label(INSTANCE_GROUP, "karp")))
        .runbook(FINISH);
    page.step(1)
        .has_in_order(&[
            "Use kOps 1.36.3 or newer",
            "bastion",
            "1.36.0 to 1.36.2",
            "NodePools",
        ])
        .lacks("--instance-group-roles");
    page.step(2).has("user data").lacks("point it at");
}

#[test]
fn kops_before_1_31_gets_no_flag_that_it_lacks() {
    let page = kops("v1.29.3").runbook("--target 1.31");
    page.step(1)
        .has("kops edit cluster")
        .lacks("--instance-group-roles");
    page.step(2).has("--instance-group-roles");
    kops("v1.27.3")
        .runbook("--target next --finish-nodes")
        .lacks("--prune");
}

/// kOps with one more worker, which runs this system.
fn kops_with(version: &str, kubelet: &str, system: &str) -> Cluster {
    kops(version).with([node("old-1", kubelet).label(INSTANCE_GROUP, "old").system(system)])
}

#[test]
fn a_system_that_kops_drops_gets_another_image_above_each_command() {
    for (system, name) in [
        ("Ubuntu 20.04.6 LTS", "Ubuntu 20.04"),
        ("Amazon Linux 2", "Amazon Linux 2"),
        ("Debian GNU/Linux 10 (buster)", "Debian 10"),
    ] {
        let (cluster, words) = (kops_with("v1.32.9", "v1.32.9", system), "-t 1.33 --finish-nodes");
        let first = format!("First change the image of the nodes with {name}.");
        let (page, other_way) = (cluster.runbook(words), "no kOps newer than 1.35");
        page.lacks("**Use kOps 1.36.3");
        (page.step(1)).has_in_order(&[
            &first,
            other_way,
            "With the new image",
            "bastion",
            "kops edit cluster",
        ]);
        (page.step(2)).has_in_order(&[&first, other_way, "kops update cluster"]);
        assert_eq!(cluster.report(words)["risks"], json!([]));
    }
    let made = node("karp-1", "v1.32.9").label(KARPENTER, "karp");
    let with_karpenter = kops_with("v1.32.9", "v1.32.9", "Amazon Linux 2").with([made]);
    (with_karpenter.runbook("-t 1.33").step(1))
        .has_in_order(&["First change", "Set `spec.kubernetesVersion`"]);
    // kOps 1.36 cannot do a step to 1.30.
    (kops_with("v1.29.3", "v1.29.3", "Amazon Linux 2").runbook("-t 1.30 --finish-nodes"))
        .lacks("First change");
}

#[test]
fn a_system_that_kops_drops_is_a_risk_of_each_step_that_needs_kops_1_36() {
    for (server, words, steps) in [
        ("v1.35.2", "-t 1.36", json!([1])),
        ("v1.35.2", "-t 1.36 --finish-nodes", json!([1, 2])),
        ("v1.36.1", "-t 1.36 --finish-nodes", json!([1])),
        ("v1.36.1", "-t 1.36.4", json!([1])),
    ] {
        let cluster = kops_with(server, "v1.35.2", "Ubuntu 20.04.6 LTS");
        let risk = &cluster.report(words)["risks"][0];
        assert_eq!(risk["key"], "node-image/last-minor", "{words}");
        assert_eq!(
            (&risk["steps"], &risk["nodes"]),
            (&steps, &json!(["old-1"])),
            "{words}"
        );
        (cluster.runbook(words).step(1))
            .has_in_order(&[
                "Ubuntu 20.04 is not supported from kOps 1.36 on",
                "kops update cluster",
            ])
            .lacks("newer than 1.35");
    }
}

#[test]
fn no_other_system_or_platform_is_told_to_change_its_image_for_kops() {
    let on_kubeadm = of("kubeadm").with([node("old-1", "v1.34.3").system("Ubuntu 20.04.6 LTS")]);
    let systems = [
        "Ubuntu 22.04.5 LTS",
        "Amazon Linux 2023.9.20251027",
        "Debian GNU/Linux 11 (bullseye)",
    ];
    let on_kops = systems.map(|system| kops_with("v1.34.3", "v1.34.3", system));
    for cluster in on_kops.into_iter().chain([on_kubeadm]) {
        (cluster.runbook("-t 1.36 --finish-nodes"))
            .lacks("First change the image")
            .lacks("not supported from kOps");
    }
}

#[test]
fn kops_prunes_after_the_last_roll_also_in_a_runbook_that_is_printed_again() {
    let half_way = kops("v1.35.2").with(pool(INSTANCE_GROUP, "old", 1, "v1.34.3"));
    (half_way.runbook(FINISH)).has_in_order(&["--instance-group old", "## Afterwards", "--prune --yes"]);
    (half_way.runbook("--target 1.35 --allow-reached"))
        .has("Do not prune")
        .lacks("--prune");
    (kops("v1.35.2").runbook(&format!("{FINISH} --allow-reached")))
        .has_in_order(&["Check that kOps has finished", "--prune --yes"]);
}
