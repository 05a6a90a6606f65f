//! Rollbacks with plans written by hand.

use kubectl_skew::inventory::component::Component;
use kubectl_skew::inventory::platform::{Detected, Mark, Platform};
use kubectl_skew::inventory::{ApiserverBinding, BindingKind};
use kubectl_skew::inventory::{Inventory, Node, UnreadVersionEffect};
use kubectl_skew::plan::steps::{Direction, NoPlan, ObstacleCause, Plan, PlanOutcome, Reason, StuckReason};
use kubectl_skew::plan::{check, rollback};
use kubectl_skew::policy::rules;
use kubectl_skew::policy::skew_policy::Policy;

use crate::support::fixtures::by_minor::{instance, node, with_apiservers, with_proxy};
use crate::support::fixtures::m;
use crate::support::plans::world::summary;

fn back(inventory: &Inventory, target: u16) -> Plan {
    let made = rollback::plan(inventory, &Policy::upstream(), m(target))
        .plan()
        .expect("there is a plan");
    let checked = check::check_rollback(inventory, &Policy::upstream(), m(target), &made);
    assert_eq!(checked, Ok(()));
    assert_eq!(made.direction, Direction::Down);
    made
}

#[test]
fn without_newer_nodes_only_the_control_plane_goes() {
    let mut inventory = with_apiservers(&[37, 37], vec![node("old", 34), node("level", 36)]);
    inventory.instances.extend([
        instance(Component::KubeControllerManager, "kcm", 37),
        instance(Component::KubeScheduler, "scheduler", 37),
    ]);
    let made = back(&inventory, 36);
    assert_eq!(
        summary(&made),
        [
            "controlPlane kube-controller-manager 1.37 → 1.36",
            "controlPlane kube-scheduler 1.37 → 1.36",
            "hop kube-apiserver 1.37 → 1.36"
        ]
    );
    assert_eq!((made.node_rolls, made.windows, made.hops), (0, 0, 1));
    assert_eq!(made.optional, ["old"]);
    assert_eq!(
        made.steps[0].reason,
        Reason::BeforeRollback {
            rule: &rules::rollback::KUBE_CONTROLLER_MANAGER,
            target: m(36)
        }
    );
    assert_eq!(made.steps[2].reason, Reason::Rollback { target: m(36) });
}

#[test]
fn what_is_newer_goes_first_and_a_daemon_set_goes_whole() {
    let nodes = vec![
        with_proxy("new", 37, 37, Some(0)),
        with_proxy("old", 35, 36, Some(0)),
        with_proxy("static", 36, 37, None),
    ];
    let made = back(&with_apiservers(&[37], nodes), 36);
    assert_eq!(
        summary(&made),
        [
            "kubeProxy kube-proxy 1.37 → 1.36 [new old]",
            "kubelets 1.37 → 1.36 [new static]",
            "hop kube-apiserver 1.37 → 1.36"
        ]
    );
    assert_eq!(
        (made.node_rolls, made.kube_proxy_updates, made.windows),
        (2, 1, 1)
    );
    assert_eq!(made.steps[1].kube_proxy_of, ["static"]);
    assert_eq!(made.steps[0].window, Some(1));
}

#[test]
fn a_static_kube_proxy_above_an_old_kubelet_takes_the_node_up_to_the_target() {
    let made = back(&with_apiservers(&[37], vec![with_proxy("a", 35, 37, None)]), 36);
    assert_eq!(
        summary(&made),
        ["kubelets 1.37 → 1.36 [a]", "hop kube-apiserver 1.37 → 1.36"]
    );
    assert_eq!(made.optional, Vec::<String>::new());
}

#[test]
fn bound_nodes_go_back_with_their_apiserver() {
    let bound = |name: &str, own: u16| Node {
        binding: Some(ApiserverBinding {
            kind: BindingKind::OneBinary,
            apiserver: Some(m(own)),
        }),
        ..node(name, own)
    };
    let nodes = vec![bound("server-1", 37), bound("server-2", 36), node("agent", 37)];
    let made = back(&with_apiservers(&[37, 36], nodes), 36);
    assert_eq!(
        summary(&made),
        [
            "kubelets 1.37 → 1.36 [agent]",
            "hop kube-apiserver 1.37 → 1.36 [server-1]"
        ]
    );
}

#[test]
fn the_kube_proxy_that_the_platform_moved_goes_first_as_an_update() {
    let mut on = with_proxy("a", 36, 37, Some(0));
    on.proxies[0].unit = kubectl_skew::inventory::ProxyUpgradeUnit::Workload(
        kubectl_skew::inventory::observed::Owner::new("DaemonSet", "kube-proxy"),
    );
    let inventory = Inventory {
        platform: Some(Detected {
            platform: Platform::Kubeadm,
            mark: Mark::ServerVersion(String::new()),
        }),
        ..with_apiservers(&[37], vec![on])
    };
    assert_eq!(
        summary(&back(&inventory, 36)),
        [
            "kubeProxy kube-proxy 1.37 → 1.36 [a]",
            "hop kube-apiserver 1.37 → 1.36"
        ]
    );
}

#[test]
fn an_emulated_minor_is_a_swap_of_binaries_without_a_node() {
    let mut inventory = with_apiservers(&[37, 37], vec![node("a", 36)]);
    inventory
        .instances
        .push(instance(Component::KubeScheduler, "scheduler", 37));
    for instance in &mut inventory.instances {
        instance.emulated = Some(m(36));
    }
    inventory.min_compatibility = Some(m(35));
    let made = back(&inventory, 36);
    assert_eq!(
        summary(&made),
        [
            "controlPlane kube-scheduler 1.37 → 1.36",
            "hop kube-apiserver 1.37 → 1.36"
        ]
    );
    assert_eq!(made.node_rolls, 0);
    // No rule requires the scheduler to go back first, because it emulates the older minor.
    assert_eq!(made.steps[0].reason, Reason::Rollback { target: m(36) });
}

#[test]
fn half_way_back_it_goes_on_from_there() {
    let mut inventory = with_apiservers(&[36, 37, 37], vec![node("a", 36), node("b", 37)]);
    inventory
        .instances
        .push(instance(Component::KubeControllerManager, "kcm", 36));
    assert_eq!(
        summary(&back(&inventory, 36)),
        ["kubelets 1.37 → 1.36 [b]", "hop kube-apiserver 1.37 → 1.36"]
    );
}

#[test]
fn an_apiserver_below_the_target_stays_where_it_is() {
    // Two minors apart is out of policy today. The rollback corrects it, and nothing may become newer than the oldest
    // apiserver.
    let made = back(&with_apiservers(&[35, 37], vec![node("a", 37)]), 36);
    assert_eq!(
        summary(&made),
        ["kubelets 1.37 → 1.35 [a]", "hop kube-apiserver 1.37 → 1.36"]
    );
    assert_eq!(made.remaining, []);
}

#[test]
fn below_the_min_compatibility_and_further_than_one_minor_there_is_no_plan() {
    let mut inventory = with_apiservers(&[37], vec![node("a", 36)]);
    let planned = |inventory: &Inventory, target| rollback::plan(inventory, &Policy::upstream(), m(target));
    assert_eq!(planned(&inventory, 35), PlanOutcome::None(NoPlan::TooFarBack));
    inventory.min_compatibility = Some(m(37));
    assert_eq!(
        planned(&inventory, 36),
        PlanOutcome::None(NoPlan::BelowMinCompatibility)
    );
    inventory.min_compatibility = Some(m(36));
    assert!(planned(&inventory, 36).plan().is_some());
}

#[test]
fn a_node_that_cannot_be_planned_for_is_the_obstacle() {
    let mut unread = with_proxy("a", 37, 37, None);
    unread.proxies[0].version = None;
    unread.proxies[0].unread = Some(UnreadVersionEffect::Required);
    let made = back(&with_apiservers(&[37], vec![unread, node("b", 37)]), 36);
    let obstacle = made.obstacle.expect("a cannot go");
    assert_eq!(obstacle.object.as_deref(), Some("a"));
    assert_eq!(obstacle.rule, Some(&rules::rollback::KUBELET));
    let cause = ObstacleCause::TooNew {
        component: Component::Kubelet,
        minor: m(37),
        target: m(36),
        held: StuckReason::Unread,
    };
    assert_eq!(obstacle.cause, cause);
    assert!(made.steps.is_empty());
    assert_eq!(made.unplanned, ["a"]);
}
