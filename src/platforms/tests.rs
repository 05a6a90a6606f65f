//! What must hold for the file of every platform.

use std::collections::BTreeMap;

use super::spec::NO_HABITS;
use super::{ALL, NodeUpgrader, Offered, POOL_LABELS, PoolLabel, upgraders};

#[test]
fn a_platform_has_its_own_names_a_way_back_and_a_source_for_its_habits() {
    for spec in ALL {
        let alike = ALL
            .iter()
            .filter(|other| other.name == spec.name || other.title == spec.title);
        assert_eq!(alike.count(), 1, "{}", spec.name);
        let way = spec.way_back.expect(spec.name);
        assert!(way.source.starts_with("https://"), "{}", spec.name);
        let is_day = |text: &str| text.parse::<jiff::civil::Date>().is_ok();
        let is_month = is_day(&format!("{}-01", way.date));
        assert!(is_day(way.date) || is_month, "{}", spec.name);
        assert!(!way.terms.ends_with('.'), "{}", spec.name);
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
    let mut named: BTreeMap<&str, &NodeUpgrader> = BTreeMap::new();
    for upgrader in upgraders() {
        let first = named.entry(upgrader.name).or_insert(upgrader);
        assert!(std::ptr::eq(*first, upgrader), "{}", upgrader.name);
    }
}

#[test]
fn what_each_platform_does_in_the_hop() {
    let doing = |does: fn(&super::UpgradeBehaviour) -> bool| -> Vec<&str> {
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

#[test]
fn who_may_take_a_control_plane_back() {
    let who = |offered| -> Vec<&str> {
        let specs = ALL
            .iter()
            .filter(|spec| spec.way_back.unwrap().offered == offered);
        specs.map(|spec| spec.name).collect()
    };
    assert_eq!(who(Offered::Yes), ["eks", "kubeadm"]);
    assert_eq!(who(Offered::WhileEmulated), ["gke"]);
    assert_eq!(who(Offered::Unknown), ["kops", "doks", "ack"]);
}
