//! Plans with nodes and kube-proxies that a hop can move: control-plane machines, DOKS, and kubeadm's DaemonSet.

use kubectl_skew::inventory::platform::Platform;
use kubectl_skew::inventory::pool::PoolSource;
use kubectl_skew::inventory::{Inventory, Node, UnreadVersionEffect};
use kubectl_skew::plan::PlanOptions;
use kubectl_skew::plan::steps::{GoingBack, Plan};
use kubectl_skew::policy::skew_policy::Policy;

use super::rare::{machine, on, with_static};
use crate::support::fixtures::by_minor::{cluster, kube_proxy, node};
use crate::support::fixtures::m;
use crate::support::plans::plan;
use crate::support::plans::world::summary;

fn planned(inventory: &Inventory, target: u16, whole_pools: bool) -> Plan {
    let options = PlanOptions {
        whole_pools: Some(whole_pools),
        lockstep: Some(false),
        ..PlanOptions::default()
    };
    let planned = plan(inventory, &Policy::upstream(), m(target), &options);
    let plan = planned.plan().expect("enough was read");
    assert_eq!(plan.obstacle, None);
    plan
}

fn in_pool(name: &str, kubelet: u16) -> Node {
    Node {
        pool: Some("main".to_owned()),
        pool_source: Some(PoolSource::Label),
        ..node(name, kubelet)
    }
}

/// The steps that roll nodes.
fn rolls(plan: &Plan) -> Vec<String> {
    let steps = summary(plan).into_iter();
    steps.filter(|step| step.starts_with("kubelets")).collect()
}

#[test]
fn after_emulation_steps_the_daemon_set_of_the_platform_is_updated() {
    let mut worker = node("a", 34);
    worker.proxies.push(kube_proxy("p", "a", 34, Some(0)));
    let mut inventory = on(Platform::Kubeadm, cluster(37, vec![worker]));
    inventory.instances[0].emulated = Some(m(34));
    let plan = planned(&inventory, 38, false);
    assert_eq!((plan.hops, plan.node_rolls, plan.kube_proxy_updates), (1, 1, 1));
}

#[test]
fn a_pool_of_doks_is_rolled_whole_and_the_hop_names_only_nodes_that_it_moves() {
    let nodes = vec![in_pool("a", 30), in_pool("b", 32), in_pool("c", 34)];
    let inventory = on(Platform::Doks, cluster(33, nodes));
    assert_eq!(
        rolls(&planned(&inventory, 34, false)),
        ["kubelets 1.30 → 1.33 [a]"]
    );
    assert_eq!(
        summary(&planned(&inventory, 34, true)),
        ["kubelets 1.30 → 1.32 [a]", "hop 1.33 → 1.34 [a b]"]
    );
}

#[test]
fn lagging_control_plane_machines_of_a_pool_are_rolled_together() {
    let nodes = [("a", 30), ("b", 31), ("c", 33)].map(|(name, minor)| machine(33, in_pool(name, minor)));
    let inventory = cluster(33, nodes.into());
    assert_eq!(
        rolls(&planned(&inventory, 34, false)),
        ["kubelets 1.30 → 1.33 [a]"]
    );
    assert_eq!(
        summary(&planned(&inventory, 34, true)),
        ["kubelets 1.30 → 1.31 [a]", "hop 1.33 → 1.34 [c]"]
    );
    assert_eq!(
        rolls(&planned(&inventory, 35, true)),
        ["kubelets 1.30 → 1.33 [a b]"]
    );
}

#[test]
fn a_lagging_machine_is_rolled_with_the_workers_of_its_pool_and_then_moves_with_the_hops() {
    let nodes = vec![machine(33, in_pool("a", 32)), in_pool("b", 30)];
    let inventory = cluster(33, nodes);
    assert_eq!(
        summary(&planned(&inventory, 35, false)),
        ["kubelets 1.30 → 1.33 [b]", "hop 1.33 → 1.34", "hop 1.34 → 1.35"]
    );
    assert_eq!(
        summary(&planned(&inventory, 35, true)),
        ["kubelets 1.30 → 1.32 [b]", "hop 1.33 → 1.34", "hop 1.34 → 1.35"]
    );
    assert_eq!(
        summary(&planned(&inventory, 36, true)),
        [
            "kubelets 1.30 → 1.33 [a b]",
            "hop 1.33 → 1.34 [a]",
            "hop 1.34 → 1.35 [a]",
            "hop 1.35 → 1.36 [a]"
        ]
    );
}

/// The second has an unread static kube-proxy, so a roll to the minor that its kubelet runs does not bind it.
#[test]
fn a_machine_that_may_lag_is_rolled_with_its_pool_once_a_hop_has_passed_it() {
    let mut unsure = with_static(in_pool("b", 33), 33);
    (unsure.proxies[0].version, unsure.proxies[0].unread) = (None, Some(UnreadVersionEffect::Optional));
    let nodes = vec![
        machine(33, in_pool("a", 30)),
        machine(33, unsure),
        in_pool("c", 33),
    ];
    let plan = planned(&cluster(33, nodes), 37, true);
    assert_eq!(
        summary(&plan),
        [
            "kubelets 1.30 → 1.33 [a]",
            "hop 1.33 → 1.34 [a]",
            "hop 1.34 → 1.35 [a]",
            "hop 1.35 → 1.36 [a]",
            "kubelets 1.33 → 1.36 [b c]",
            "hop 1.36 → 1.37 [a b]"
        ]
    );
}

#[test]
fn an_emulation_step_leaves_behind_only_the_machine_whose_kubelet_is_older_than_the_binary() {
    let nodes = vec![
        machine(33, in_pool("a", 33)),
        machine(34, in_pool("b", 34)),
        in_pool("c", 31),
    ];
    let mut inventory = cluster(34, nodes);
    inventory.instances[0].emulated = Some(m(33));
    assert_eq!(
        summary(&planned(&inventory, 37, true)),
        [
            "emulation 1.33 → 1.34",
            "kubelets 1.31 → 1.34 [a c]",
            "hop 1.34 → 1.35 [a b]",
            "hop 1.35 → 1.36 [a b]",
            "hop 1.36 → 1.37 [a b]"
        ]
    );
}

#[test]
fn going_back_rolls_a_control_plane_node_that_is_not_bound() {
    for (kubelet, node_rolls) in [(33, 0), (34, 0), (35, 1)] {
        let plan = planned(&cluster(33, vec![machine(33, node("a", kubelet))]), 34, false);
        let price = GoingBack::Possible {
            node_rolls,
            kube_proxy_updates: 0,
        };
        assert_eq!(plan.steps[0].going_back, Some(price), "{kubelet}");
    }
}
