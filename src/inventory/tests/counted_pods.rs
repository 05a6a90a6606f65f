//! Tests of which kube-proxy pods count, and what they move with.

use super::build::*;
use super::pods::one_proxy;
use crate::inventory::observed::{ContainerStatus, Owner};
use crate::inventory::{ProxyUpgradeUnit, WhySetAside};

#[test]
fn two_live_kube_proxies_on_a_node_are_both_there() {
    let inventory = inventory(cluster(
        "v1.21.3",
        vec![node("a", "v1.21.3+rke2r1")],
        vec![
            proxy("b", "a", "rancher/hardened-kube-proxy:v1.21.2"),
            proxy("a", "a", "rancher/hardened-kubernetes:v1.21.3"),
        ],
    ));
    assert_eq!(
        proxies(&inventory, "a"),
        [
            ("a".to_owned(), Some("v1.21.3".to_owned())),
            ("b".to_owned(), Some("v1.21.2".to_owned())),
        ]
    );
}

#[test]
fn a_pod_being_deleted_counts_until_another_has_run_on_its_node() {
    let old = || proxy("old", "a", "x/kube-proxy:v1.35.0").deleting();
    let new = || proxy("new", "a", "x/kube-proxy:v1.36.0");
    let read = |pods| inventory(cluster("v1.36.0", vec![node("a", "v1.36.0")], pods));

    let replaced = read(vec![old(), new()]);
    assert_eq!(
        proxies(&replaced, "a"),
        [("new".to_owned(), Some("v1.36.0".to_owned()))]
    );
    assert_eq!(set_aside(&replaced), [("kube-system/old", WhySetAside::Replaced)]);

    let alone = read(vec![old()]);
    assert_eq!(
        proxies(&alone, "a"),
        [("old".to_owned(), Some("v1.35.0".to_owned()))]
    );

    let pulling = read(vec![old(), new().never_ran()]);
    assert_eq!(
        proxies(&pulling, "a"),
        [
            ("new".to_owned(), None),
            ("old".to_owned(), Some("v1.35.0".to_owned())),
        ],
        "the new one has not run yet"
    );

    let both = read(vec![old(), new().deleting()]);
    assert_eq!(proxies(&both, "a").len(), 2);

    let elsewhere = read(vec![old(), proxy("new", "b", "x/kube-proxy:v1.36.0")]);
    assert_eq!(proxies(&elsewhere, "a").len(), 1);
}

#[test]
fn ended_and_unscheduled_pods_do_not_count() {
    let inventory = inventory(cluster(
        "v1.36.0",
        vec![node("a", "v1.36.0")],
        vec![
            proxy("evicted", "a", "x/kube-proxy:v1.30.0").phase("Failed"),
            proxy("done", "a", "x/kube-proxy:v1.30.0").phase("Succeeded"),
            proxy("live", "a", "x/kube-proxy:v1.36.0"),
            pod("waiting")
                .label("k8s-app", "kube-proxy")
                .container("kube-proxy", "x/kube-proxy:v1.27.1")
                .phase("Pending"),
        ],
    ));
    assert_eq!(
        proxies(&inventory, "a"),
        [("live".to_owned(), Some("v1.36.0".to_owned()))]
    );
    assert_eq!(
        set_aside(&inventory),
        [
            ("kube-system/done", WhySetAside::Ended),
            ("kube-system/evicted", WhySetAside::Ended),
            ("kube-system/waiting", WhySetAside::Unscheduled),
        ]
    );
    assert_eq!(inventory.gaps, []);
}

#[test]
fn what_shows_that_a_container_has_run_makes_its_pod_count() {
    let status = |change: fn(&mut ContainerStatus)| {
        let mut pod = proxy("p", "a", "x/kube-proxy:v1.35.0").never_ran();
        for status in pod.statuses.iter_mut().flatten() {
            change(status);
        }
        one_proxy(pod)[0].1.is_some()
    };
    assert!(!status(|_| {}), "pulling for the first time");
    assert!(status(|s| s.has_last_state = true), "crashed before");
    assert!(status(|s| s.restarts = 3), "restarted");
    assert!(status(|s| s.image_id = Some("x@sha256:ab".to_owned())), "pulled");
    assert!(status(|s| {
        s.waiting = false;
        s.running = true;
    }));

    let mut bare = proxy("p", "a", "x/kube-proxy:v1.35.0").phase("Pending");
    bare.statuses = None;
    assert_eq!(
        one_proxy(bare),
        [("p".to_owned(), None)],
        "pending without statuses"
    );
    let mut trimmed = proxy("p", "a", "x/kube-proxy:v1.35.0");
    trimmed.statuses = None;
    trimmed.phase = None;
    trimmed.has_status = false;
    assert_eq!(
        one_proxy(trimmed),
        [("p".to_owned(), Some("v1.35.0".to_owned()))],
        "a dump without statuses"
    );
}

#[test]
fn a_kube_proxy_moves_with_what_owns_it() {
    let unit = |pod| {
        let inventory = inventory(cluster("v1.36.0", vec![node("a", "v1.36.0")], vec![pod]));
        named(&inventory, "a").proxies[0].unit.clone()
    };
    let image = "x/kube-proxy:v1.36.0";
    assert_eq!(
        unit(proxy("p", "a", image)),
        ProxyUpgradeUnit::Workload(Owner::new("DaemonSet", "kube-proxy"))
    );
    assert_eq!(
        unit(proxy("p", "a", image).owned_by("Node", "a")),
        ProxyUpgradeUnit::Static
    );
    let mut mirror = proxy("p", "a", image);
    mirror.meta.owner = None;
    assert_eq!(unit(mirror.clone()), ProxyUpgradeUnit::Lone);
    mirror
        .meta
        .annotations
        .push(("kubernetes.io/config.mirror".to_owned(), "0".to_owned()));
    assert_eq!(unit(mirror), ProxyUpgradeUnit::Static);
}

#[test]
fn a_kube_proxy_of_an_unlisted_node_is_stray() {
    let inventory = inventory(cluster(
        "v1.36.0",
        vec![node("a", "v1.36.0")],
        vec![proxy("p", "gone", "x/kube-proxy:v1.33.0")],
    ));
    assert_eq!(proxies(&inventory, "a"), []);
    assert_eq!(inventory.stray_proxies.len(), 1);
    assert_eq!(inventory.stray_proxies[0].node.as_deref(), Some("gone"));
}

#[test]
fn pods_of_a_virtual_node_go_with_it() {
    let inventory = inventory(cluster(
        "v1.36.0",
        vec![node("a", "v1.36.0"), node("v", "v1.19.10-vk-azure-aci-1.4.16")],
        vec![proxy("p", "v", "x/kube-proxy:latest")],
    ));
    assert_eq!(
        set_aside(&inventory),
        [("kube-system/p", WhySetAside::OnVirtualNode)]
    );
    assert_eq!(inventory.gaps, []);
}
