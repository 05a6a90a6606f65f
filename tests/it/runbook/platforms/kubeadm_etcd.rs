//! The image tag of etcd on kubeadm: when it is advised, and where it is taken back.

use crate::runbook::support::clusters::{Page, cluster, node, of, run};
use crate::runbook::support::world::World;
use crate::support::objects::pod;

/// In order, what the runbook for three hosts at `minor` says: the advice on the tag, and each `apply`.
fn advice(minor: u16, tags: &[&str], target: &str) -> String {
    advice_with(&[], minor, tags, target)
}

/// The same if these pods run another version: component, node and version.
fn advice_with(differing: &[[&'static str; 3]], minor: u16, tags: &[&str], target: &str) -> String {
    let version = format!("v1.{minor}.3");
    let hosts = ["cp-1", "cp-2", "cp-3"];
    let mut cluster = cluster(&version, hosts.map(|it| node(it, &version).control_plane())).kubeadm();
    cluster.differing = differing.to_vec();
    let mut dump = cluster.dump();
    let members = hosts.iter().zip(tags).map(|(host, tag)| {
        pod(
            &format!("etcd-{host}"),
            host,
            "etcd",
            &format!("registry.example/etcd:{tag}"),
        )
        .label("component", "etcd")
        .json
    });
    dump["items"].as_array_mut().unwrap().extend(members);
    let page = String::from_utf8(run(&dump, &version, ["-t", target, "-o", "runbook"]).stdout).unwrap();
    let signs = [
        ("first set `etcd.local.imageTag`", "set"),
        ("remove `etcd.local.imageTag`", "remove"),
        ("Stop here", "stop"),
        ("sudo kubeadm upgrade apply", "apply"),
    ];
    let found = page
        .lines()
        .filter_map(|line| signs.iter().find(|it| line.contains(it.0)));
    found.map(|it| it.1).collect::<Vec<_>>().join(" ")
}

#[test]
fn a_tag_is_advised_only_if_kubeadm_can_start_it_and_is_always_taken_back() {
    for (minor, tag, target, expected) in [
        (32, "3.5.16-0", "1.33", "apply"),
        (33, "3.5.21-0", "1.34", "set apply remove"),
        (
            33,
            "3.5.21-0",
            "1.37",
            "set apply remove apply apply set apply remove",
        ),
        (33, "3.5.26-0", "1.36", "apply remove apply apply"),
        (34, "3.5.26-0", "1.34", "remove"),
        (34, "3.5.26-0", "1.34.9", "remove apply"),
        (34, "3.5.21-0", "1.35", "set apply remove"),
        (34, "3.6.5-0", "1.36", "apply apply"),
        (35, "3.5.26-0", "1.36", "remove apply"),
        (35, "3.5.21-0", "1.36", "stop apply"),
        (36, "3.6.8-0", "1.37", "set apply remove"),
        (37, "3.6.11-0", "1.38", "remove apply"),
        (37, "3.7.1-0", "1.38", "apply"),
    ] {
        assert_eq!(
            advice(minor, &[tag; 3], target),
            expected,
            "1.{minor} with {tag} to {target}"
        );
    }
}

#[test]
fn the_tag_outlasts_a_first_step_that_skips_a_host_but_never_meets_kubeadm_1_36() {
    let scheduler = |version| vec![["kube-scheduler", "cp-2", version]];
    let host = |version| {
        Vec::from(
            ["kube-apiserver", "kube-controller-manager", "kube-scheduler"].map(|it| [it, "cp-1", version]),
        )
    };
    let everywhere = ["cp-1", "cp-2", "cp-3"].map(|it| ["kube-scheduler", it, "v1.33.3"]);
    for (differing, minor, tag, target, expected) in [
        (scheduler("v1.33.3"), 34, "3.5.26-0", "1.34", "apply remove"),
        (
            scheduler("v1.33.3"),
            34,
            "3.5.26-0",
            "1.36",
            "apply remove apply apply",
        ),
        (scheduler("v1.34.3"), 35, "3.5.26-0", "1.36", "apply remove apply"),
        (scheduler("v1.36.3"), 37, "3.6.11-0", "1.38", "apply remove apply"),
        (host("v1.34.9"), 34, "3.5.26-0", "1.34.9", "apply remove"),
        (host("v1.35.3"), 34, "3.5.26-0", "1.36", "apply remove apply"),
        (host("v1.36.3"), 35, "3.5.26-0", "1.36", "remove apply"),
        (everywhere.into(), 34, "3.5.26-0", "1.34", "remove apply"),
        (scheduler("v1.33.3"), 34, "3.6.5-0", "1.34", "apply"),
    ] {
        let advice = advice_with(&differing, minor, &[tag; 3], target);
        assert_eq!(
            advice, expected,
            "1.{minor} with {differing:?} and {tag} to {target}"
        );
    }
}

#[test]
fn the_note_stays_until_all_members_are_known_to_be_past_it() {
    for tags in [
        &["3.5.21-0", "3.6.4-0", "3.6.4-0"][..],
        &["3.6.4-0", "3.6.4-0", "latest"],
        &["3.6.4-0", "3.6.4-0"],
        &[],
    ] {
        assert_eq!(advice(34, tags, "1.34.9"), "set apply remove", "{tags:?}");
        assert_eq!(advice(34, tags, "1.36"), "set apply remove apply", "{tags:?}");
    }
    assert_eq!(
        advice(34, &["3.5.26-0", "3.6.4-0", "v3.5.27"], "1.34.9"),
        "remove apply"
    );
}

#[test]
fn skipping_etcd_names_its_certificates() {
    for words in ["-t 1.35", "--rollback"] {
        let page = of("kubeadm").runbook(words);
        page.has_in_order(&[
            "--etcd-upgrade=false",
            "not renewed",
            "kubeadm certs check-expiration",
        ]);
    }
}

#[test]
fn the_patch_of_etcd_has_one_checkbox_with_the_minor_that_runs_by_then() {
    let world = World::stock("kubeadm-3-hosts-132");
    let remedy = world.report("-t 1.35")["risks"][0]["remediation"].to_string();
    assert!(remedy.contains("running patch of 1.33"), "{remedy}");
    let step = world.page("-t 1.35").step(3);
    let advising: Vec<&str> = step
        .0
        .split("\n- [ ] ")
        .filter(|it| it.contains("an image of 3.5.26"))
        .collect();
    assert_eq!(advising.len(), 1, "{}", step.0);
    Page(advising[0].to_owned()).has_in_order(&[
        "**Risk**",
        "running patch of 1.33",
        "in this step",
        "--etcd-upgrade=false",
    ]);
}

#[test]
fn the_experimental_flags_of_etcd_are_shown_for_kubeadm_1_37() {
    of("kubeadm").runbook("--target 1.37").has_in_order(&[
        "/--feature-gates/p",
        "its own two",
        "/--experimental-/p",
        "Step 1",
    ]);
    of("kubeadm").runbook("--target 1.36").lacks("--experimental-");
    of("k3s").runbook("--target 1.37").lacks("--experimental-");
}
