//! Plans for rare clusters, up and back.

use std::assert_matches;

use kubectl_skew::inventory::component::Component;
use kubectl_skew::inventory::observed::Owner;
use kubectl_skew::inventory::platform::{Detected, Mark, Platform};
use kubectl_skew::inventory::{ApiserverBinding, BindingKind};
use kubectl_skew::inventory::{Instance, Inventory, Node, ProxyUpgradeUnit, UnreadVersionEffect};
use kubectl_skew::plan::steps::{GoingBack, ObstacleCause, Plan, StepNote, StuckReason};
use kubectl_skew::plan::{PlanOptions, rollback, walk};
use kubectl_skew::policy::skew_policy::Policy;
use kubectl_skew::policy::{policy_file, rules};

use super::stories::{planned_by, remaining, upstream, with_daemon_set, with_unread_proxy};
use crate::support::fixtures::by_minor::{cluster, instance, kube_proxy, node};
use crate::support::fixtures::m;
use crate::support::plans::world::{pairs_within, summary};

pub(crate) fn on(platform: Platform, inventory: Inventory) -> Inventory {
    let mark = Mark::ServerVersion(String::new());
    Inventory {
        platform: Some(Detected { platform, mark }),
        ..inventory
    }
    .settled()
}

/// A machine of Cluster API with a kube-apiserver at that minor.
pub(crate) fn machine(apiserver: u16, node: Node) -> Node {
    let binding = ApiserverBinding {
        kind: BindingKind::ClusterApiMachine,
        apiserver: Some(m(apiserver)),
    };
    Node {
        binding: Some(binding),
        ..node
    }
}

pub(crate) fn with_static(mut node: Node, minor: u16) -> Node {
    node.proxies.push(kube_proxy("static", &node.name, minor, None));
    node
}

pub(crate) fn back(policy: &Policy, inventory: &Inventory) -> Plan {
    rollback::plan(inventory, policy, m(33))
        .plan()
        .expect("enough was read")
}

/// A policy by which the component must run the minor of the newest kube-apiserver.
pub(crate) fn without_lag(component: Component) -> Policy {
    let mut policy = pairs_within(1);
    let row = &mut policy.stricter[0].limit;
    (row.component, row.reference, row.older) = (component, Component::KubeApiserver, 0);
    policy
}

#[test]
fn a_manager_that_may_not_lag_at_all_is_the_obstacle() {
    let mut inventory = cluster(34, vec![node("a", 34)]);
    inventory
        .instances
        .push(instance(Component::KubeScheduler, "s", 34));
    let made = planned_by(
        &without_lag(Component::KubeScheduler),
        &inventory,
        35,
        &PlanOptions::default(),
    );
    assert_matches!(
        made.obstacle.unwrap().cause,
        ObstacleCause::TooOld {
            held: StuckReason::Raised,
            ..
        }
    );
}

#[test]
fn what_is_unread_or_not_judged_has_no_step() {
    let mut inventory = cluster(
        34,
        vec![with_unread_proxy("a", 33, UnreadVersionEffect::Required)],
    );
    inventory.stray_proxies = with_unread_proxy("gone", 33, UnreadVersionEffect::Optional).proxies;
    let cloud = Instance {
        judged: false,
        ..instance(Component::CloudControllerManager, "c", 20)
    };
    let unread = Instance {
        version: None,
        ..instance(Component::KubeScheduler, "s", 0)
    };
    inventory.instances.extend([cloud, unread]);
    assert_eq!(summary(&upstream(&inventory, 35)), ["hop 1.34 → 1.35"]);
    let made = back(&Policy::upstream(), &inventory);
    assert_eq!(summary(&made), ["hop kube-apiserver 1.34 → 1.33"]);
    assert_eq!(made.unplanned, ["a"]);
}

#[test]
fn after_the_steps_only_judged_managers_have_followed() {
    let mut inventory = cluster(34, vec![with_daemon_set("a", 31, 31)]);
    let cloud = Instance {
        judged: false,
        ..instance(Component::CloudControllerManager, "c", 20)
    };
    inventory
        .instances
        .extend([instance(Component::KubeScheduler, "s", 33), cloud]);
    let steps = upstream(&inventory, 35).steps;
    assert_eq!(walk::after(inventory.clone(), &[]).instances, inventory.instances);
    let after = walk::after(inventory, &steps);
    let minors: Vec<_> = after.instances.iter().filter_map(Instance::effective).collect();
    assert_eq!(minors, [35, 35, 20].map(m));
    assert_eq!(summary(&upstream(&after, 36)), ["hop 1.35 → 1.36"]);
    let assumed = walk::assumed(&steps);
    assert_eq!(assumed[3].selector, "kube-apiserver (step 4 of the plan)");
}

#[test]
fn a_platform_moves_only_its_daemon_set_and_not_with_the_emulation() {
    let mut inventory = on(Platform::Kubeadm, cluster(35, vec![with_daemon_set("a", 34, 34)]));
    inventory.instances[0].emulated = Some(m(34));
    let moved = |inventory: &Inventory| -> Vec<usize> {
        upstream(inventory, 36)
            .steps
            .iter()
            .map(|step| step.kube_proxy_of.len())
            .collect()
    };
    assert_eq!(moved(&inventory), [0, 1], "only the hop moves it");
    inventory.instances[0] = instance(Component::KubeApiserver, "a", 34);
    assert_eq!(moved(&inventory), [1, 1]);
    inventory.nodes[0].proxies[0].unit = ProxyUpgradeUnit::Workload(Owner::new("ReplicaSet", "kube-proxy"));
    assert_eq!(moved(&inventory), [0, 0]);
}

#[test]
fn machines_below_1_33_may_meet_an_older_apiserver() {
    let made = upstream(&cluster(31, vec![machine(31, node("a", 31))]), 33);
    assert_eq!(
        made.steps[0].notes,
        [StepNote::MayMeetOlderApiserver(vec!["a".to_owned()])]
    );
    assert_eq!(made.steps[1].notes, []);
}

#[test]
fn a_machine_that_lags_or_may_lag_does_not_move_in_the_hop() {
    let mut unsure = with_unread_proxy("a", 34, UnreadVersionEffect::Optional);
    unsure.proxies[0].unit = ProxyUpgradeUnit::Static;
    let inventory = cluster(34, vec![machine(34, unsure), machine(34, node("b", 33))]);
    assert_eq!(summary(&upstream(&inventory, 35)), ["hop 1.34 → 1.35"]);
    assert_eq!(
        summary(&back(&Policy::upstream(), &inventory)),
        ["kubelets 1.34 → 1.33 [a]", "hop kube-apiserver 1.34 → 1.33"]
    );
}

#[test]
fn the_obstacle_on_a_machine_is_its_daemon_set_and_not_its_static_pod() {
    let bound = machine(34, with_static(with_daemon_set("a", 34, 31), 34));
    let made = upstream(&cluster(34, vec![bound, with_daemon_set("b", 34, 35)]), 35);
    assert_matches!(
        made.obstacle.unwrap().cause,
        ObstacleCause::TooOld {
            held: StuckReason::NewerPod { .. },
            ..
        }
    );
}

#[test]
fn an_update_names_the_excluded_nodes_that_it_reaches() {
    let excluded = Node {
        excluded: true,
        ..with_daemon_set("b", 34, 31)
    };
    let made = upstream(&cluster(34, vec![with_daemon_set("a", 34, 31), excluded]), 35);
    assert_eq!(made.steps[0].notes, [StepNote::Excluded(vec!["b".to_owned()])]);
}

#[test]
fn a_node_that_its_daemon_set_holds_back_is_unfinished() {
    let inventory = cluster(
        34,
        vec![with_daemon_set("a", 33, 32), with_daemon_set("b", 35, 35)],
    );
    let options = PlanOptions {
        finish_nodes: Some(true),
        ..PlanOptions::default()
    };
    let made = planned_by(&pairs_within(1), &inventory, 34, &options);
    assert_eq!(
        made.remaining[0],
        remaining("a", &rules::apart::KUBE_PROXY_KUBELET)
    );
}

#[test]
fn a_minor_far_from_all_others_remains() {
    let made = upstream(
        &cluster(34, vec![with_daemon_set("a", 900, 900), node("b", 34)]),
        35,
    );
    assert_eq!((made.hops, made.remaining.len()), (1, 2));
}

#[test]
fn there_is_no_going_back_below_the_min_compatibility() {
    let mut inventory = cluster(34, vec![node("a", 34)]);
    inventory
        .instances
        .push(instance(Component::KubeApiserver, "b", 35));
    let min_compatibility = m(35);
    inventory.min_compatibility = Some(min_compatibility);
    let steps = upstream(&inventory, 36).steps;
    assert_eq!(
        steps[0].going_back,
        Some(GoingBack::NotPossible { min_compatibility })
    );
    assert_matches!(steps[1].going_back, Some(GoingBack::Possible { .. }));
}

#[test]
fn a_daemon_set_that_cannot_go_back_is_the_obstacle() {
    let mut inventory = cluster(
        34,
        vec![with_daemon_set("a", 33, 34), with_daemon_set("b", 31, 31)],
    );
    inventory
        .instances
        .push(instance(Component::KubeScheduler, "s", 34));
    let made = back(&pairs_within(1), &inventory);
    let obstacle = made.obstacle.unwrap();
    assert_eq!(obstacle.rule, Some(&rules::rollback::KUBE_PROXY));
    assert_matches!(
        obstacle.cause,
        ObstacleCause::TooNew {
            held: StuckReason::NoStep,
            ..
        }
    );
    assert_eq!(made.remaining, []);
}

#[test]
fn a_manager_that_lags_within_the_policy_is_upgraded_although_no_hop_follows() {
    let mut inventory = cluster(34, vec![node("a", 34)]);
    inventory
        .instances
        .push(instance(Component::KubeScheduler, "s", 33));
    assert_eq!(
        summary(&upstream(&inventory, 34)),
        ["controlPlane kube-scheduler 1.33 → 1.34"]
    );
}

#[test]
fn one_node_needs_the_update_that_another_forbids() {
    let mut forbids = with_daemon_set("b", 32, 32);
    forbids
        .proxies
        .extend(with_unread_proxy("b", 32, UnreadVersionEffect::Required).proxies);
    let inventory = cluster(
        34,
        vec![
            with_daemon_set("a", 34, 31),
            forbids,
            with_daemon_set("c", 34, 34),
        ],
    );
    let made = planned_by(&pairs_within(1), &inventory, 35, &PlanOptions::default());
    assert_eq!(made.obstacle.unwrap().object.as_deref(), Some("a"));
}

#[test]
fn a_limit_that_begins_with_the_hop_needs_an_update_of_several_minors() {
    let text = "name: a\nlimits: [{component: kube-proxy, older: 1, serverFrom: 1.35}]\n";
    let policy = kubectl_skew::policy::policy_file::from_text("a.yaml", text).unwrap();
    let options = PlanOptions {
        keep_rollback: true,
        ..PlanOptions::default()
    };
    let made = planned_by(
        &policy,
        &cluster(34, vec![with_daemon_set("a", 33, 31)]),
        35,
        &options,
    );
    assert_eq!(
        summary(&made),
        ["kubeProxy kube-proxy 1.31 → 1.34 [a]", "hop 1.34 → 1.35"]
    );
}

#[test]
fn a_manager_that_is_out_of_policy_today_is_upgraded_for_that_reason() {
    let mut inventory = cluster(34, vec![node("a", 34)]);
    inventory
        .instances
        .push(instance(Component::KubeScheduler, "s", 32));
    assert_eq!(
        summary(&upstream(&inventory, 34)),
        ["controlPlane kube-scheduler 1.32 → 1.34"]
    );
}

#[test]
fn the_obstacle_is_the_node_that_cannot_move_and_not_one_that_could() {
    let mut stuck = with_daemon_set("b", 31, 34);
    stuck
        .proxies
        .extend(with_unread_proxy("b", 31, UnreadVersionEffect::Required).proxies);
    let made = upstream(&cluster(34, vec![with_daemon_set("a", 31, 34), stuck]), 35);
    assert_eq!(made.obstacle.unwrap().object.as_deref(), Some("b"));
}

#[test]
fn a_manager_cannot_go_back_while_the_apiservers_are_two_minors_apart() {
    let mut inventory = cluster(34, vec![node("a", 32)]);
    inventory.instances.extend([
        instance(Component::KubeScheduler, "s", 34),
        instance(Component::KubeApiserver, "b", 32),
    ]);
    let planned = rollback::plan(&inventory, &Policy::upstream(), m(33));
    let obstacle = planned.obstacle().unwrap();
    assert_eq!(obstacle.object.as_deref(), Some("s"));
    assert_matches!(
        obstacle.cause,
        ObstacleCause::TooNew {
            held: StuckReason::NoStep,
            ..
        }
    );
    // One that emulates the older minor is too far behind already, and one at the target stays.
    inventory.instances[1].emulated = Some(m(32));
    inventory
        .instances
        .push(instance(Component::KubeControllerManager, "c", 33));
    assert_eq!(back(&Policy::upstream(), &inventory).obstacle, None);
}

#[test]
fn a_kubelet_that_may_not_lag_at_all_is_not_called_newer() {
    let inventory = cluster(34, vec![node("a", 34)]);
    let made = planned_by(
        &without_lag(Component::Kubelet),
        &inventory,
        35,
        &PlanOptions::default(),
    );
    assert_matches!(
        made.obstacle.unwrap().cause,
        ObstacleCause::TooOld {
            held: StuckReason::NoStep,
            ..
        }
    );
}

#[test]
fn with_keep_rollback_a_node_waits_until_its_kube_proxy_needs_the_roll() {
    let mut policy = without_lag(Component::KubeProxy);
    policy.stricter[0].limit.older = 1;
    policy.stricter.extend(pairs_within(1).stricter);
    let inventory = cluster(
        34,
        vec![with_daemon_set("a", 32, 33), with_daemon_set("b", 33, 33)],
    );
    for (keep_rollback, windows) in [(false, 1), (true, 2)] {
        let options = PlanOptions {
            keep_rollback,
            ..PlanOptions::default()
        };
        let made = planned_by(&policy, &inventory, 36, &options);
        assert_eq!((made.node_rolls, made.windows), (2, windows));
    }
}

#[test]
fn the_last_of_many_kube_proxies_on_a_node_is_judged() {
    let mut crowded = node("a", 34);
    let proxy = |unit| kube_proxy("p", "a", 34 + u16::from(unit == 40), Some(unit));
    crowded.proxies = (10..=40).map(proxy).collect();
    assert_eq!(
        upstream(&cluster(34, vec![crowded]), 34).remaining,
        [remaining("a", &rules::newer::KUBE_PROXY)]
    );
}

#[test]
fn minors_at_the_edge_of_the_tables_are_judged_like_others() {
    for far in 155..165 {
        let made = upstream(
            &cluster(34, vec![node("a", 31), with_static(node("b", far), far)]),
            35,
        );
        assert_eq!(
            (made.node_rolls, made.remaining.len(), made.obstacle),
            (1, 2, None),
            "{far}"
        );
    }
}

#[test]
fn a_limit_that_is_stricter_at_the_older_minor_holds_a_rollback() {
    let bound = machine(34, with_daemon_set("a", 34, 31));
    let too_old = |component| ObstacleCause::TooOld {
        component,
        minor: m(31),
        newest: m(33),
        held: StuckReason::Rollback,
    };
    for (limit, node, cause) in [
        ("kubelet", node("a", 31), too_old(Component::Kubelet)),
        (
            "kube-proxy",
            with_daemon_set("a", 33, 31),
            too_old(Component::KubeProxy),
        ),
        (
            "kube-proxy, reference: kubelet",
            bound,
            ObstacleCause::NoOrder { newest: m(33) },
        ),
    ] {
        let file = format!("name: a\nlimits: [{{component: {limit}, older: 1, serverTo: '1.33'}}]\n");
        let policy = policy_file::from_text("a.yaml", &file).unwrap();
        let obstacle = back(&policy, &cluster(34, vec![node])).obstacle.unwrap();
        assert_eq!((obstacle.object.as_deref(), obstacle.cause), (Some("a"), cause));
    }
}
