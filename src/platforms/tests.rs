//! What must hold for the file of every platform.

use std::collections::BTreeMap;

use super::spec::NO_HABITS;
use super::{ALL, Manager, POOL_LABELS, PoolLabel, managers};

#[test]
fn a_platform_has_its_own_names_a_way_back_and_a_source_for_its_habits() {
    for spec in ALL {
        let alike = ALL
            .iter()
            .filter(|other| other.name == spec.name || other.title == spec.title);
        assert_eq!(alike.count(), 1, "{}", spec.name);
        assert!(spec.way_back.is_some(), "{}", spec.name);
        let is_sourced = spec.habits.source.starts_with("https://");
        assert_eq!(spec.habits != NO_HABITS, is_sourced, "{}", spec.name);
    }
}

#[test]
fn the_pool_labels_of_every_platform_are_in_the_list() {
    let listed: Vec<&PoolLabel> = POOL_LABELS.iter().copied().flatten().collect();
    for spec in ALL {
        assert!(
            spec.pools.iter().all(|own| listed.contains(&own)),
            "{}",
            spec.name
        );
    }
}

#[test]
fn no_two_managers_share_a_name() {
    let mut named: BTreeMap<&str, &Manager> = BTreeMap::new();
    for manager in managers() {
        let first = named.entry(manager.name).or_insert(manager);
        assert!(std::ptr::eq(*first, manager), "{}", manager.name);
    }
}

#[test]
fn what_each_platform_does_in_the_hop() {
    let doing = |does: fn(&super::Habits) -> bool| -> Vec<&str> {
        let specs = ALL.iter().filter(|spec| does(&spec.habits));
        specs.map(|spec| spec.name).collect()
    };
    assert_eq!(
        doing(|upgrade| upgrade.kube_proxies.contains(&"kube-proxy")),
        ["cluster-api", "aks", "doks", "lke", "k0s", "talos", "kubeadm"]
    );
    assert_eq!(
        doing(|upgrade| upgrade.kube_proxies.contains(&"kube-proxy-windows")),
        ["k0s"]
    );
    assert_eq!(doing(|upgrade| upgrade.moves_nodes), ["doks"]);
    assert_eq!(doing(|upgrade| upgrade.one_minor_a_roll), ["k0s", "talos"]);
    assert_eq!(
        doing(|upgrade| upgrade.lag_only_under_way),
        ["cluster-api", "ack", "k0s"]
    );
}
