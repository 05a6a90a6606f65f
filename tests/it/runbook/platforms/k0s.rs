//! Takes k0s through each minor: stranded workers, and what stops 1.36.

use crate::runbook::support::clusters::{Cluster, cluster, node, of};

const REPAIR: &str = "--target 1.37 --allow-reached";

/// Controllers at this minor, and the workers `w-1` and so on at those.
fn k0s(controllers: u16, workers: &[u16]) -> Cluster {
    let version = |minor| format!("v1.{minor}.3+k0s");
    let workers = workers.iter().zip(1..);
    cluster(
        &version(controllers),
        workers.map(|(&minor, number)| node(&format!("w-{number}"), &version(minor))),
    )
}

#[test]
fn a_stranded_worker_goes_by_hand_until_its_last_step() {
    let page = k0s(37, &[34, 37]).runbook(REPAIR);
    page.lacks("cannot stop at")
        .has_in_order(&["--dry-run=client", "## Step 1", "should not skip a minor"]);
    for (number, minor) in [(1, "1.35"), (2, "1.36")] {
        page.step(number).lacks("k0sctl apply").has_in_order(&[
            "k0s stop",
            &format!("a release of {minor}"),
            "k0s start",
            "kubectl drain w-1",
            &format!("wait node/w-1={minor}"),
            "kubectl uncordon w-1",
        ]);
    }
    page.step(3).has("k0sctl apply").lacks("kubectl drain");
}

#[test]
fn the_step_of_a_lagging_kube_proxy_does_not_take_a_stranded_worker_along() {
    let page = |worker| {
        k0s(37, &[worker])
            .proxied("registry.example/kube-proxy:v1.36.3")
            .runbook(REPAIR)
    };
    let stranded = page(35);
    stranded
        .step(1)
        .has("spec.images.kubeproxy")
        .lacks("k0sctl apply");
    stranded.step(2).has("kubectl drain w-1");
    stranded.step(3).has("k0sctl apply");
    page(36).step(1).has("k0sctl apply");
}

#[test]
fn one_minor_and_a_patch_stay_with_k0sctl() {
    for words in [REPAIR, "--target 1.37.9", "--target 1.39"] {
        let page = k0s(37, &[36, 37]).runbook(words);
        page.has("k0sctl apply").lacks("kubectl drain");
    }
}

#[test]
fn a_worker_that_a_stopped_block_left_cordoned_takes_pods_before_the_next_drain() {
    let held = || [node("held", "v1.36.3+k0s").cordoned()];
    let stranded = k0s(37, &[35]).with(held());
    stranded
        .runbook(REPAIR)
        .has_in_order(&["kubectl uncordon held", "## Step 1", "kubectl drain w-1"]);
    assert_eq!(stranded.report(REPAIR)["risks"][0]["key"], "node/cordoned");

    let by_k0sctl = k0s(37, &[36]).with(held());
    by_k0sctl.runbook(REPAIR).lacks("kubectl uncordon");
    assert!(by_k0sctl.report(REPAIR)["risks"][0].is_null());
}

#[test]
fn what_stops_1_36_is_named_while_any_host_has_yet_to_reach_it() {
    for (cluster, words) in [
        (k0s(35, &[35]), "--target 1.36"),
        (k0s(35, &[36]), "--target 1.36"),
        (k0s(34, &[34]), "--target 1.37"),
        (k0s(36, &[35, 36]), "--target 1.36 --allow-reached"),
        (k0s(36, &[35, 36]), "--target 1.36.9"),
        (k0s(37, &[35, 37]), REPAIR),
    ] {
        cluster.runbook(words).has_in_order(&[
            "## Before you start",
            "/etc/k0s/containerd.d/*.toml",
            "docs.k0sproject.io/stable/runtime/",
            "- [ ] **If the cluster is dual-stack",
            "k0s/issues/7927",
            "## Step 1",
        ]);
    }
    for (cluster, words) in [
        (k0s(34, &[34]), "--target 1.35"),
        (k0s(36, &[36]), "--target 1.36.9"),
        (k0s(36, &[36]), "--target 1.37"),
        (of("k3s"), "--target 1.36"),
    ] {
        let page = cluster.runbook(words);
        page.has("## Step 1").lacks("containerd.d").lacks("cluster-cidr");
    }
}

#[test]
fn the_way_to_keep_empty_dirs_has_its_limits() {
    of("k0s").runbook("--target 1.35").step(1).has_in_order(&[
        "`deleteEmptyDirData`",
        "k0sctl 0.27.1 or newer",
        "Autopilot also works, but always deletes",
    ]);
}

#[test]
fn each_step_below_the_controllers_first_asks_for_the_config_map_of_its_minor() {
    let windows = k0s(37, &[37]).with([node("win-1", "v1.34.3+k0s").windows()]);
    for cluster in [k0s(37, &[34, 37]), windows] {
        let page = cluster.runbook(REPAIR);
        for (number, minor) in [(1, "1.35"), (2, "1.36")] {
            page.step(number).has_in_order(&[
                &format!("`worker-config-default-{minor}`"),
                "leave this step out",
                "kubectl drain",
            ]);
        }
        page.step(3).lacks("worker-config");
    }
    let talos = of("talos").with([node("old", "v1.30.3").system("Talos (v1.14.0)")]);
    talos
        .runbook("--target 1.34 --allow-reached")
        .has("kubectl drain")
        .lacks("worker-config");
}

#[test]
fn k0sctl_names_the_workers_that_it_makes_skip_a_minor() {
    let controllers = [("c-1", "v1.37.3+k0s"), ("c-2", "v1.36.3+k0s")].map(|(name, version)| {
        node(name, version)
            .control_plane()
            .label("node.k0sproject.io/role", "control-plane")
    });
    let pages = |worker| {
        let (before, after) = (k0s(36, &[worker, 36]), k0s(37, &[worker, 36]));
        let old_proxy = after.clone().proxied("registry.example/kube-proxy:v1.36.3");
        [
            after.runbook("--target 1.37.9"),
            after.runbook(&format!("{REPAIR} --node-step max")),
            after.runbook(&format!("{REPAIR} --exclude node/w-1")),
            old_proxy.runbook(&format!("{REPAIR} --exclude node/w-1")),
            before.runbook("--target 1.38 --exclude node/w-1"),
            before.runbook("--target 1.37 --policy upstream"),
            after.with(controllers.clone()).runbook("--target 1.37"),
        ]
    };
    for page in pages(35) {
        page.step(1).has_in_order(&[
            "would make `w-1` skip a minor version",
            "each worker below 1.36 manually",
            "`worker-config-default-1.36`",
            "k0sctl apply --config",
        ]);
        assert_eq!(page.joined().matches("would make").count(), 1, "{}", page.0);
    }
    for page in pages(36).into_iter().chain([k0s(37, &[34]).runbook(REPAIR)]) {
        page.has("k0sctl apply").lacks("would make");
    }
    k0s(37, &[35; 30])
        .runbook("--target 1.37.9")
        .has("`w-13` and others skip a minor");
}

#[test]
fn up_to_1_25_the_config_map_has_its_earlier_name() {
    let page = k0s(27, &[24]).runbook("--target 1.27 --allow-reached");
    page.step(1)
        .has("such as `kubelet-config-default-1.25`.")
        .lacks("worker-config");
    page.step(2)
        .has("such as `worker-config-default-1.26`.")
        .lacks("kubelet-config");
    for (controllers, worker, names) in [
        (26, 24, "`kubelet-config-default-1.25`"),
        (
            27,
            24,
            "`kubelet-config-default-1.25` or `worker-config-default-1.26`",
        ),
        (27, 25, "`worker-config-default-1.26`"),
    ] {
        k0s(controllers, &[worker])
            .runbook(&format!("--target 1.{controllers}.9"))
            .has(&format!("no ConfigMap such as {names}: the worker"));
    }
}

#[test]
fn k0sctl_has_a_dry_run_before_each_apply() {
    let order = [
        "**Check what k0sctl will change**",
        "resets",
        "--dry-run",
        "- [ ]",
        "`emptyDir`",
        "k0sctl apply",
    ];
    of("k0s").runbook("--target 1.35").step(1).has_in_order(&order);
    let lagging = of("k0s").with([node("old", "v1.33.1+k0s")]);
    lagging.runbook("--target 1.35").step(1).has_in_order(&order);
}

#[test]
fn a_kube_proxy_that_blocks_k0s_is_pinned() {
    let pinned = of("k0s").proxied("registry.example/kube-proxy:v1.31.2");
    pinned
        .runbook("--target 1.35")
        .step(1)
        .has("kube-proxy to")
        .has("spec.images.kubeproxy")
        .lacks("add-on settings");
}
