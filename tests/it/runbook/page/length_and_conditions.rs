//! The runbook is short, and prints no condition that the input or the plan decides.

use crate::runbook::support::clusters::{Page, of};
use crate::runbook::support::world::World;

/// The words outside of code blocks that have a letter or a digit.
fn words(page: &Page) -> usize {
    let prose = page.0.split("```").step_by(2).flat_map(str::split_whitespace);
    prose.filter(|word| word.contains(char::is_alphanumeric)).count()
}

#[test]
fn a_healthy_kubeadm_cluster_has_a_short_runbook_and_few_checkboxes_before_step_1() {
    let page = World::stock("kubeadm-3-hosts-135").page("-t 1.36 --finish-nodes=false");
    let (before, _) = page.0.split_once("\n## Step 1").unwrap();
    assert!(words(&page) <= 860, "{} words:\n{}", words(&page), page.0);
    assert!(before.matches("- [ ] ").count() <= 6, "{before}");
}

#[test]
fn a_fact_that_was_read_decides_its_condition_and_one_that_was_not_keeps_it() {
    let stock = World::stock("kubeadm-3-hosts-135");
    let without = |component: &str| {
        let mut world = stock.clone();
        world.0.retain(|it| it.component != component);
        world.page("-t 1.36")
    };
    let healthy = stock.page("-t 1.36");
    for (unread, text) in [
        (without("kube-proxy"), "set `proxy.disabled` to `true`"),
        (of("kubeadm").runbook("-t 1.35"), "An external etcd is not listed"),
        (of("kubeadm").runbook("-t 1.35"), "or your other datastore"),
        (stock.page("-t 1.36 --exclude node/cp-3"), "even excluded ones"),
    ] {
        unread.has_in_order(&[text, "sudo kubeadm upgrade apply"]);
        healthy.lacks(text);
    }
}

#[test]
fn only_the_step_to_1_32_says_that_kubeadm_may_ignore_a_disabled_kube_proxy() {
    let from = |minor| {
        let mut world = World::stock("kubeadm-3-hosts-135");
        world.0.retain(|it| it.component != "kube-proxy");
        world
            .changed(|it| it.release.0 > 0, |it| it.set((minor, 9, 0)))
            .page("-t next")
    };
    let (setting, ignored) = (
        "set `proxy.disabled` to `true`",
        "kubeadm 1.32.0 ignores the setting.",
    );
    from(30).lacks(setting).lacks(ignored);
    from(31).has_in_order(&[setting, ignored, "sudo kubeadm upgrade apply"]);
    from(32).has(setting).lacks(ignored);
}

#[test]
fn two_members_of_etcd_are_a_warning_above_the_commands() {
    let (warning, mut world) = ("etcd has only two members", World::stock("kubeadm-3-hosts-135"));
    world
        .page("-t 1.36")
        .lacks(warning)
        .lacks("If this node is permanently lost");
    world
        .0
        .retain(|it| it.node != "cp-3" && !it.json.to_string().contains("cp-3"));
    world
        .page("-t 1.36")
        .has_in_order(&[warning, "sudo kubeadm upgrade apply"]);
}

#[test]
fn the_head_points_to_the_recovery_only_if_there_is_any() {
    of("k3s").runbook("-t 1.36").has_in_order(&[
        "read \"If a step fails\"",
        "## Step 2",
        "## If a step fails - **You pressed Ctrl-C.**",
        "## Afterwards",
    ]);
    of("openshift")
        .runbook("-t 1.34.9")
        .has("## Step 1")
        .lacks("If a step fails");
}

#[test]
fn a_warning_for_several_nodes_stands_once_in_each_step() {
    for step in of("k3s").runbook("-t 1.36 --lockstep").steps() {
        assert_eq!(
            step.0.matches("Do not rerun the installer").count(),
            1,
            "{}",
            step.0
        );
    }
}

#[test]
fn a_heading_names_what_changes() {
    let eks = of("eks").runbook("-t 1.35 --finish-nodes");
    eks.has("## Step 1: upgrade the control plane to 1.35")
        .has("## Step 2: upgrade pool a (2 nodes) to 1.35");
    of("eks")
        .runbook("--rollback")
        .has(": roll back pool a (2 nodes) to 1.33");
    of("autopilot")
        .runbook("-t 1.35 --finish-nodes")
        .has("## Step 2: upgrade 2 nodes to 1.35");
}

#[test]
fn the_head_names_kube_proxy_where_it_stays_older_by_itself() {
    let proxies = "or their kube-proxies";
    of("eks")
        .runbook("-t 1.35")
        .has("all 2 nodes and kube-proxy still run older")
        .lacks(proxies);
    of("kubeadm").runbook("-t 1.34.9").lacks(proxies);
    for platform in ["kubeadm", "gke", "gardener"] {
        of(platform).runbook("-t 1.35").lacks("and kube-proxy still");
    }
    let auto = of("eks-auto").proxied("registry.example/eks/kube-proxy:v1.34.0");
    auto.runbook("-t 1.35").has(proxies);
}

#[test]
fn a_cloud_controller_manager_is_named_where_one_may_run_unseen() {
    let named = "any cloud-controller-manager outside `kube-system`";
    of("kubeadm").runbook("-t 1.35").has(named);
    for seen_or_none in [
        World::stock("kops-135-aws").page("-t next"),
        of("eks").runbook("-t 1.35"),
        of("kind").runbook("-t 1.35"),
    ] {
        seen_or_none.has("other add-ons").lacks(named);
    }
}

#[test]
fn a_local_cluster_has_no_checks_about_providers_and_pools() {
    of("minikube")
        .runbook("-t 1.35")
        .has("## Step 1")
        .lacks("scaled to zero")
        .lacks("Terraform");
}
