//! A cloud-controller-manager is an add-on: its owner upgrades it, or kOps chooses it, and it may stay one minor behind.

use crate::runbook::support::clusters::Page;
use crate::runbook::support::world::{CLOUD, World};

const AWS: &str = "registry.k8s.io/provider-aws/cloud-controller-manager";
const AZURE: &str = "mcr.microsoft.com/oss/v2/kubernetes/azure-cloud-controller-manager";
const OPENSTACK: &str = "registry.k8s.io/provider-os/openstack-cloud-controller-manager";
const FIELD: &str = "spec.cloudControllerManager.image";

/// A cluster at 1.34.
fn with(platform: &str, image: &str, minor: u64) -> World {
    World::of(platform, &[(0, 0); 2]).with_manager(image, minor)
}

fn page(world: &World, words: &str) -> Page {
    Page(world.ask(words))
}

fn passes(world: &World, words: &str) -> bool {
    world.run(words.split(' ')).status.success()
}

#[test]
fn each_step_for_a_minor_ends_with_its_checkbox_and_only_the_last_has_no_wait() {
    let runbook = page(&with("kubeadm", AWS, 34), "-t 1.36 -o runbook");
    (runbook.step(1)).has_in_order(&[
        "**Node cp-3**",
        "**cloud-controller-manager**: to 1.35",
        "wait cloud-controller-manager=1.35",
    ]);
    (runbook.step(3))
        .has("**cloud-controller-manager**: to 1.36")
        .has("it may stay at 1.35 until the next upgrade")
        .lacks("cloud-controller-manager=");

    page(&with("kubeadm", AWS, 35), "-t 1.35 -o runbook").lacks("**cloud-controller-manager**");
    page(&with("kubeadm", AWS, 33), "-t 1.34.9 -o runbook").lacks(CLOUD);
    page(&with("kubeadm", AWS, 34), "--rollback -o runbook").has("cloud-controller-manager=1.33 --rollback");
}

#[test]
fn the_last_checkbox_waits_for_the_oldest_allowed_minor_if_it_would_be_out_of_policy() {
    let mut world = with("kubeadm", AWS, 33);
    for unit in world
        .0
        .iter_mut()
        .filter(|it| it.node == "cp-2" && it.component == "kube-apiserver")
    {
        unit.set((35, 1, 0));
    }
    page(&world, "-t 1.35 -o runbook")
        .step(1)
        .has("bring it to 1.34")
        .has("wait cloud-controller-manager=1.34");
}

#[test]
fn it_is_done_one_minor_behind_and_gets_a_step_to_there_from_further_behind() {
    let one_behind = with("kubeadm", AWS, 33);
    page(&one_behind, "-t 1.34 --verify -q")
        .has("DONE: the control plane and all 5 nodes run 1.34; cloud-controller-manager runs 1.33");
    page(&one_behind, "-t 1.34 --finish-nodes -o runbook").lacks("## Step");
    page(&one_behind, "-t 1.35").has("BLOCKED for 1.35: upgrade cloud-controller-manager first");
    page(&with("kubeadm", AWS, 34), "-t 1.34 --verify -q").lacks(CLOUD);

    let far_behind = with("kubeadm", AWS, 31);
    page(&far_behind, "-t 1.34 --verify -q").has("NOT DONE for 1.34: cloud-controller-manager runs 1.31");
    page(&far_behind, "-t 1.34 --allow-reached -o runbook")
        .has("## Step 1: upgrade cloud-controller-manager to 1.33");
    page(&far_behind, "-t 1.35 -o runbook").has("## Step 1: upgrade cloud-controller-manager to 1.34");
}

#[test]
fn a_wait_for_the_control_plane_counts_it_only_while_it_does_not_run() {
    let world = with("kubeadm", AWS, 33);
    page(&world, "wait control-plane=1.34").has("9 of 9 components run 1.34");
    assert!(
        passes(&world, "wait control-plane=1.34") && passes(&world, "wait cloud-controller-manager=1.33.1")
    );
    assert!(!passes(&world, "wait cloud-controller-manager=1.33.2"));
    assert!(!passes(
        &with("kubeadm", AWS, 35),
        "wait control-plane=1.34 --rollback"
    ));

    let mut crashing = world;
    crashing.0[0].crash();
    assert!(!passes(&crashing, "wait control-plane=1.34") && !passes(&crashing, "-t 1.34 --verify"));
    page(&crashing, "wait control-plane=1.34")
        .has("9 of 9 components run 1.34; 1 cloud-controller-manager not running");
}

#[test]
fn what_kops_chooses_blocks_nothing_and_gets_no_step() {
    for (image, minor) in [(AWS, 33), (AZURE, 32), (AWS, 36)] {
        let world = with("kops", image, minor);
        assert!(
            passes(&world, "-t 1.36") && passes(&world, "-t 1.34 --verify"),
            "{image} {minor}"
        );
        page(&world, "-t 1.36 -o runbook")
            .has_in_order(&[FIELD, "## Step 1: upgrade the control plane"])
            .lacks("**cloud-controller-manager**");
        page(&world, "-t 1.34.9 -o runbook").lacks(FIELD);
    }
    for (minor, key) in [
        (32, "cloud-controller-manager-behind"),
        (36, "cloud-controller-manager-newer"),
    ] {
        let world = with("kops", AWS, minor);
        page(&world, "--details")
            .has("OUT OF POLICY")
            .has(key)
            .has(FIELD)
            .lacks("Plan the repair");
    }
    let report = with("kops", AWS, 32).report("-t 1.35");
    assert_eq!(report["path"][0]["resolved"], serde_json::json!([]));
}

#[test]
fn another_image_another_installer_and_a_rollback_keep_their_blockers() {
    let pinned = with("kops", OPENSTACK, 33);
    page(&pinned, "-t 1.35 -o runbook")
        .has("## Step 1: upgrade cloud-controller-manager to 1.34")
        .lacks(FIELD);
    page(&with("kubeadm", AWS, 36), "-t 1.35").has("BLOCKED");
    page(&with("kops", AWS, 34), "--rollback --details")
        .has("rollback/cloud-controller-manager-first")
        .lacks(FIELD);
}

#[test]
fn every_view_names_a_manager_that_blocks() {
    let (lagging, level) = (with("kubeadm", AWS, 33), with("kubeadm", AWS, 34));
    page(&lagging, "").has("IN POLICY today. cloud-controller-manager blocks 1.35: add --target 1.35");
    page(&level, "").has("IN POLICY today. No node blocks 1.35.");
    page(&lagging, "--each -t 1.35").has(CLOUD);
    page(&level, "--each -t 1.35").lacks(CLOUD);
    let both = World::of("kubeadm", &[(3, 0), (0, 0)]).with_manager(AWS, 33);
    page(&both, "").has("cloud-controller-manager and node w-1 block 1.35");
}
