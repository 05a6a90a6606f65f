//! The way from OUT OF POLICY to the plan that only repairs.

use crate::runbook::support::clusters::{
    Cluster, MANAGED, Page, SELF_MANAGED, cluster, node, of, pool, run, run_text,
};
use crate::runbook::support::world::{World, finished, steps};
use crate::support::objects;

const REPAIR: &str = "--target 1.34 --allow-reached";

/// Standard output and standard error without a target.
fn today(cluster: &Cluster, format: &str) -> [Page; 2] {
    let ran = cluster.run(["-o", format]);
    [ran.stdout, ran.stderr].map(|bytes| Page(String::from_utf8(bytes).unwrap()))
}

#[test]
fn the_hint_leads_into_policy_without_a_control_plane_upgrade_on_every_platform() {
    for platform in MANAGED
        .into_iter()
        .chain(SELF_MANAGED)
        .chain(["minikube", "kind"])
    {
        let world = World::of(platform, &[(4, 0), (0, 0)]);
        let screen = Page(String::from_utf8(world.run([]).stdout).unwrap());
        let screen = screen.has("OUT OF POLICY").has("Plan the repair: ").joined();
        let (_, hint) = screen.split_once("Plan the repair: ").unwrap();
        let words = hint.split(' ').take(3).collect::<Vec<_>>().join(" ");

        let report = world.report(&words);
        assert_eq!(report["gate"]["exitCode"], 0, "{platform}");
        assert!(steps(&report).iter().all(|it| it["kind"] != "hop"), "{platform}");
        let end = finished(world, &report, &words).run([]);
        Page(String::from_utf8(end.stdout).unwrap()).has("IN POLICY today");
    }
}

#[test]
fn every_format_for_people_names_the_repair_of_what_is_too_old() {
    let mut old_scheduler = of("kubeadm");
    old_scheduler.differing = vec![["kube-scheduler", "cp-1", "v1.32.3"]];
    for cluster in [
        of("kubeadm").with([node("old", "v1.30.3")]),
        of("unknown").proxied("registry.k8s.io/kube-proxy:v1.30.3"),
        old_scheduler,
    ] {
        for format in ["table", "markdown", "html"] {
            today(&cluster, format)[0]
                .has(&format!("Plan the repair: {REPAIR}"))
                .lacks("--target 1.35");
        }
        for page in today(&cluster, "runbook") {
            page.has(&format!("add {REPAIR}")).lacks("--target next");
        }
        for words in [REPAIR, "--target 1.35"] {
            Page(cluster.printed(words, "table")).lacks("Plan the repair");
        }
    }
}

#[test]
fn the_hint_is_the_next_minor_if_no_repair_is_needed_or_none_is_enough() {
    let old = of("kubeadm").with([node("old", "v1.30.3")]);
    let mut under_way = old.clone();
    under_way.differing = vec![["kube-apiserver", "cp-1", "v1.35.3"]];
    for cluster in [of("kubeadm"), old.with([node("new", "v1.35.3")]), under_way] {
        today(&cluster, "table")[0]
            .has("Plan: --target 1.35")
            .lacks("--allow-reached");
        for page in today(&cluster, "runbook") {
            page.has("add --target next").lacks("--allow-reached");
        }
    }
}

#[test]
fn workers_that_are_too_new_can_be_replaced_in_place_of_an_upgrade() {
    const BOTH: [&str; 2] = [
        "Plan: --target 1.35",
        "To stay at 1.34, replace the newer workers",
    ];
    let newer = |platform| of(platform).with([node("new", "v1.35.3")]);
    for cluster in [newer("kubeadm"), newer("eks").with([node("old", "v1.30.3")])] {
        for format in ["table", "markdown", "html"] {
            today(&cluster, format)[0].has_in_order(&BOTH);
        }
        Page(cluster.printed("--target 1.35", "table")).lacks("To stay");
    }
    let with_static_pod = [
        objects::node("new", "v1.35.3"),
        objects::gke_kube_proxy("new", "v1.35.3"),
    ];
    let screen = run(&objects::list(&with_static_pod), "v1.34.3", []).stdout;
    Page(String::from_utf8(screen).unwrap()).has(&BOTH.join(" · "));
}

#[test]
fn new_workers_are_not_offered_if_something_would_still_be_too_new() {
    let new = || node("new", "v1.35.3");
    let with_newer = |component| {
        let mut cluster = of("kubeadm").with([node("newest", "v1.36.3")]);
        cluster.differing = vec![[component, "cp-1", "v1.35.3"]];
        cluster
    };
    let newer_proxy = "registry.k8s.io/kube-proxy:v1.35.3";
    for cluster in [
        of("kubeadm").with([node("old", "v1.30.3")]),
        of("kubeadm").with([new(), node("cp-4", "v1.35.3").control_plane()]),
        of("kubeadm").with([new().label("node-role.kubernetes.io/etcd", "true")]),
        of("kubeadm").with([new()]).proxied(newer_proxy),
        cluster("v1.34.3", [new()]).proxied(newer_proxy),
        with_newer("kube-scheduler"),
        with_newer("kube-apiserver"),
    ] {
        today(&cluster, "table")[0].has("OUT OF POLICY").lacks("To stay");
    }
}

#[test]
fn a_table_offers_new_workers_only_if_it_shows_that_they_are_workers() {
    for (role, build, is_offered) in [
        ("<none>", "", false),
        ("control-plane", "", true),
        ("<none>", "-eks-113cf36", true),
    ] {
        let table = format!(
            "NAME     STATUS   ROLES           AGE   VERSION\n\
             host-1   Ready    <none>          9d    v1.35.4{build}\n\
             host-2   Ready    {role:13}   9d    v1.34.4{build}"
        );
        let screen = Page(String::from_utf8(run_text(&table, "v1.34.4", []).stdout).unwrap());
        screen.has("OUT OF POLICY").has("Plan: --target 1.35");
        assert_eq!(screen.0.contains("To stay at"), is_offered, "{}", screen.0);
    }
}

#[test]
fn the_fix_for_a_newer_kubelet_has_both_cures_unless_the_control_plane_is_moving() {
    const CURE: [&str; 4] = [
        "image, package repository or install channel",
        "replace them",
        "loses their local data",
        "Do not downgrade a node in place.",
    ];
    let mut newer = of("kubeadm").with([node("new", "v1.35.3")]);
    Page(newer.printed("--details", "table"))
        .has_in_order(&["Upgrade kube-apiserver to 1.35", "to stay at 1.34"])
        .has_in_order(&CURE);
    let explained = newer.run(["explain", "kubelet-newer-than-apiserver"]).stdout;
    Page(String::from_utf8(explained).unwrap()).has_in_order(&CURE);

    Page(newer.printed("--target 1.33 --rollback --details", "table")).lacks("to stay");
    newer.differing = vec![["kube-apiserver", "cp-1", "v1.35.3"]];
    Page(newer.printed("--details", "table"))
        .has("upgrade the older kube-apiservers to 1.35. Do not downgrade the nodes.")
        .lacks("to stay");
}

#[test]
fn the_fix_for_what_is_far_too_new_skips_no_minor_version() {
    let with_kubelet = |version| of("kubeadm").with([node("new", version)]);
    let with_pod = |component, version, mut own: Cluster| {
        own.differing = vec![[component, "cp-1", version]];
        own
    };
    for (own, fix) in [
        (
            with_kubelet("v1.35.3"),
            "Upgrade kube-apiserver to 1.35, and until",
        ),
        (
            with_kubelet("v1.36.3"),
            "Upgrade kube-apiserver to 1.36, one minor version at a time, and until",
        ),
        (
            with_pod("kube-apiserver", "v1.35.3", with_kubelet("v1.36.3")),
            "Upgrade all kube-apiservers to 1.36, one minor version at a time.",
        ),
        (
            with_pod("kube-apiserver", "v1.36.3", with_kubelet("v1.36.3")),
            "upgrade the older kube-apiservers to 1.36, one minor version at a time.",
        ),
        (
            with_pod("kube-scheduler", "v1.35.3", of("kubeadm")),
            "Upgrade kube-apiserver to 1.35, or set kube-scheduler back",
        ),
        (
            with_pod("kube-scheduler", "v1.36.3", of("kubeadm")),
            "Upgrade kube-apiserver to 1.36, one minor version at a time, or set kube-scheduler back",
        ),
    ] {
        Page(own.printed("--details", "table")).has(fix);
    }
}

#[test]
fn a_checkbox_says_if_its_versions_are_those_of_kube_proxy() {
    let old = |platform| {
        of(platform)
            .proxied("registry.k8s.io/kube-proxy:v1.30.3")
            .runbook(REPAIR)
    };
    for (platform, subject) in [
        ("talos", "Control plane"),
        ("k0s", "Control plane"),
        ("kubeadm", "Node cp-1"),
    ] {
        old(platform).has(&format!("**{subject}**: kube-proxy 1.30 → 1.34"));
        of(platform)
            .runbook("--target 1.35")
            .has(&format!("**{subject}**: 1.34 → 1.35"));
    }
    old("aks").has("**kube-proxy**: 1.30 → 1.34");
    old("unknown").has("**DaemonSet kube-proxy**: 1.30 → 1.34");
}

#[test]
fn a_pool_is_in_the_rollout_list_only_if_a_list_names_it() {
    let pools = |key| cluster("v1.34.3", pool(key, "a", 2, "v1.30.3")).with(pool(key, "b", 2, "v1.33.3"));
    let left_over = pools("doks.digitalocean.com/node-pool");
    left_over
        .runbook(REPAIR)
        .has("**Pool b**: 2 nodes, 1.33 → 1.34 DOKS");
    Page(left_over.printed(REPAIR, "table"))
        .has("pool b")
        .lacks("rollout list");

    let cordoned = node("held", "v1.33.3").label("team", "a").cordoned();
    let by_hand = pools("team").with([cordoned]);
    by_hand
        .runbook(&format!(
            "{REPAIR} --pool-label team --whole-pools --rollout a-1,b-1,b-2"
        ))
        .has("**Node held**: 1.33 → 1.34 (")
        .has("**Pool b**: 2 nodes, 1.33 → 1.34, in the rollout list");
}

#[test]
fn a_step_has_the_reason_rollout_only_if_a_list_names_one_of_its_nodes() {
    let mut stopped = of("kops");
    for node in &mut stopped.nodes {
        node.version = "v1.33.3".to_owned();
    }
    for (flags, reason) in [
        ("", "finishHop"),
        (" --pool-label kubernetes.io/os --whole-pools", "finishHop"),
        (" --finish-nodes", "finishNodes"),
        (" --rollout w-1", "rollout"),
    ] {
        let plan = stopped.plan(&format!("{REPAIR}{flags}"));
        assert_eq!(plan["steps"][0]["reason"]["kind"], reason, "{flags}");
    }
}
