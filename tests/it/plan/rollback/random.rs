//! Random clusters: an upgrade by one hop and its rollback, states in the middle of a hop, and the cost of a rollback
//! that a plan shows.

use kubectl_skew::inventory::component::Component;
use kubectl_skew::inventory::observed::Owner;
use kubectl_skew::inventory::platform::{Detected, Mark, Platform};
use kubectl_skew::inventory::version::Minor;
use kubectl_skew::inventory::{ApiserverBinding, BindingKind};
use kubectl_skew::inventory::{Inventory, Node, ProxyUpgradeUnit};
use kubectl_skew::plan::steps::{GoingBack, ObstacleCause, Plan, StepKind};
use kubectl_skew::plan::{PlanOptions, check, rollback};
use kubectl_skew::policy::skew_policy::Policy;
use proptest::prelude::*;

use super::cluster::{apiservers, broken_now, go_up, gone_back, has_an_order, managers, newest_node, span};
use crate::support::fixtures::by_minor::{instance, kube_proxy, node};
use crate::support::plans::plan;
use crate::support::plans::world::summary;
use crate::support::random;

/// A node: by how many minors its kubelet is below the apiservers, its kube-proxy with its owner (0 static, 1 and 2 a
/// `DaemonSet`), and whether it is bound.
type Drawn = (u16, Option<(u16, u8)>, bool);

fn drawn(span: u16) -> impl Strategy<Value = Drawn> {
    let proxy = proptest::option::of((0..span, 0..3u8));
    (0..span, proxy, prop::bool::weighted(0.2))
}

/// A cluster of these nodes, relative to `top`.
fn cluster(
    lo: u16,
    hi: u16,
    top: u16,
    nodes: &[Drawn],
    lagging: &[bool],
    platform: Option<Platform>,
) -> Inventory {
    let nodes = nodes
        .iter()
        .enumerate()
        .map(|(index, &(below, proxy, is_bound))| {
            let name = format!("node-{index}");
            let own = if index % 2 == 0 { lo } else { hi };
            let kubelet = if is_bound { own } else { top - below };
            let proxies = proxy.map(|(below, unit)| {
                let minor = if is_bound && unit == 0 { own } else { top - below };
                let mut proxy = kube_proxy(&format!("kube-proxy-{index}"), &name, minor, None);
                if unit > 0 {
                    let name = if unit == 1 {
                        "kube-proxy"
                    } else {
                        "kube-proxy-windows"
                    };
                    proxy.unit = ProxyUpgradeUnit::Workload(Owner::new("DaemonSet", name));
                }
                proxy
            });
            Node {
                proxies: proxies.into_iter().collect(),
                binding: is_bound.then_some(ApiserverBinding {
                    kind: BindingKind::OneBinary,
                    apiserver: Some(Minor::new(own)),
                }),
                ..node(&name, kubelet)
            }
        });
    let mut instances = vec![instance(Component::KubeApiserver, "a", lo)];
    if hi > lo {
        instances.push(instance(Component::KubeApiserver, "b", hi));
    }
    for (index, &lags) in lagging.iter().enumerate() {
        let component = Component::MANAGERS[index % 3];
        let minor = if lags { lo - 1 } else { hi };
        instances.push(instance(component, &format!("manager-{index}"), minor));
    }
    Inventory {
        instances,
        nodes: nodes.collect(),
        platform: platform.map(|platform| Detected {
            platform,
            mark: Mark::ServerVersion(String::new()),
        }),
        ..Inventory::default()
    }
    .settled()
}

fn platform() -> impl Strategy<Value = Option<Platform>> {
    prop_oneof![
        Just(None),
        Just(Some(Platform::Kubeadm)),
        Just(Some(Platform::Eks))
    ]
}

fn back(inventory: &Inventory, target: u16) -> Plan {
    let target = Minor::new(target);
    let policy = Policy::upstream();
    let made = rollback::plan(inventory, &policy, target)
        .plan()
        .expect("enough was read");
    let is_refused = made
        .obstacle
        .as_ref()
        .is_some_and(|it| matches!(it.cause, ObstacleCause::Refused { .. }));
    assert!(!is_refused, "{:?}", made.obstacle);
    assert_eq!(check::check_rollback(inventory, &policy, target, &made), Ok(()));
    made
}

fn options(finish_nodes: bool, keep_rollback: bool) -> PlanOptions {
    PlanOptions {
        finish_nodes: Some(finish_nodes),
        whole_pools: Some(false),
        node_step_one: Some(false),
        keep_rollback,
        rollout: None,
        lockstep: Some(false),
        ..PlanOptions::default()
    }
}

proptest! {
    #![proptest_config(random::config(125))]

    #[test]
    fn up_by_a_hop_and_back_the_control_plane_is_where_it_began(
        lo in prop_oneof![Just(24u16), 27u16..38],
        nodes in proptest::collection::vec(drawn(4), 1..=6),
        lagging in proptest::collection::vec(prop::bool::weighted(0.3), 0..=4),
        platform in platform(),
        (finish, keep) in (any::<bool>(), any::<bool>()),
    ) {
        let mut inventory = cluster(lo, lo, lo, &nodes, &lagging, platform);
        let up = plan(&inventory, &Policy::upstream(), Minor::new(lo + 1), &options(finish, keep));
        let up = up.plan().expect("enough was read");
        prop_assume!(up.obstacle.is_none());
        for step in &up.steps {
            go_up(&mut inventory, step);
        }
        prop_assert!(apiservers(&inventory).iter().all(|&minor| minor == lo + 1));
        let down = back(&inventory, lo);
        prop_assert_eq!(&down.obstacle, &None, "{:?}", summary(&down));
        let after = gone_back(&inventory, &down);
        prop_assert!(after.is_some(), "{:?}", summary(&down));
        let after = after.unwrap_or_default();
        prop_assert!(apiservers(&after).iter().chain(&managers(&after)).all(|&minor| minor == lo));
        prop_assert!(newest_node(&after).is_none_or(|newest| newest <= lo));
        prop_assert_eq!((down.hops, down.windows), (1, usize::from(down.node_rolls > 0)));
    }

    #[test]
    fn half_way_states_go_on_from_there(
        (target, is_half) in (24u16..38, any::<bool>()),
        nodes in proptest::collection::vec(drawn(6), 1..=4),
        lagging in proptest::collection::vec(any::<bool>(), 0..=3),
    ) {
        // Nodes up to one minor above the newest apiserver, and kube-proxies of one DaemonSet that are far apart.
        let lo = if is_half { target } else { target + 1 };
        let inventory = cluster(lo, target + 1, target + 2, &nodes, &lagging, None);
        let made = back(&inventory, target);
        prop_assert_eq!(made.obstacle.is_none(), has_an_order(&inventory, target), "{:?}", made);
        if made.obstacle.is_some() {
            prop_assert!(made.steps.is_empty());
            return Ok(());
        }
        let after = gone_back(&inventory, &made);
        prop_assert!(after.is_some(), "{:?}", summary(&made));
        prop_assert_eq!(span(&after.clone().unwrap_or_default()), (target, target));
        let remaining = after.map_or_default(|after| broken_now(&after));
        prop_assert_eq!(made.remaining.is_empty(), remaining.is_empty(), "{:?} {:?}", made.remaining, remaining);
        mutations(&inventory, target, &made)?;
    }

    #[test]
    fn the_price_that_an_upgrade_tells_is_what_the_way_back_costs(
        (lo, spread, ahead) in (27u16..36, 0..=1u16, 1..=3u16),
        nodes in proptest::collection::vec(drawn(4), 1..=6),
        platform in platform(),
        (finish, keep) in (any::<bool>(), any::<bool>()),
    ) {
        let mut inventory = cluster(lo, lo + spread, lo, &nodes, &[], platform);
        let target = Minor::new(lo + spread + ahead);
        let up = plan(&inventory, &Policy::upstream(), target, &options(finish, keep));
        let up = up.plan().expect("enough was read");
        let mut told: Option<(u16, GoingBack)> = None;
        for (index, step) in up.steps.iter().enumerate() {
            go_up(&mut inventory, step);
            if step.kind == StepKind::Hop {
                told = step.going_back.map(|price| (step.from.number(), price));
            }
            let is_end = up.steps.get(index + 1).is_none_or(|next| next.kind == StepKind::Hop);
            let Some((from, price)) = told.filter(|_| is_end) else { continue };
            let down = back(&inventory, from);
            let costs = GoingBack::Possible {
                node_rolls: down.node_rolls,
                kube_proxy_updates: down.kube_proxy_updates,
            };
            prop_assert_eq!(&down.obstacle, &None);
            prop_assert_eq!(price, costs, "{:?}", summary(&up));
        }
    }
}

/// Steps that are removed or swapped are rejected exactly where a rule requires it.
fn mutations(inventory: &Inventory, target: u16, made: &Plan) -> Result<(), TestCaseError> {
    let checked =
        |plan: &Plan| check::check_rollback(inventory, &Policy::upstream(), Minor::new(target), plan);
    for drop in 0..made.steps.len() {
        let mut without = made.clone();
        without.steps.remove(drop);
        renumber(&mut without);
        prop_assert!(
            checked(&without).is_err(),
            "step {} is not needed: {:?}",
            drop,
            summary(made)
        );
    }
    for swap in 1..made.steps.len() {
        let mut swapped = made.clone();
        swapped.steps.swap(swap - 1, swap);
        let is_same_kind = made.steps[swap].kind == made.steps[swap - 1].kind;
        renumber(&mut swapped);
        let is_legal = gone_back(inventory, &swapped).is_some();
        // Managers can go back in any order, but never before the nodes.
        let is_in_order = is_same_kind
            || [&made.steps[swap], &made.steps[swap - 1]]
                .into_iter()
                .all(|step| matches!(step.kind, StepKind::Kubelets | StepKind::KubeProxy));
        let checked = checked(&swapped);
        prop_assert_eq!(
            checked.is_ok(),
            is_legal && is_in_order,
            "{:?} {:?}",
            summary(&swapped),
            checked
        );
    }
    Ok(())
}

fn renumber(plan: &mut Plan) {
    for (number, step) in (1..).zip(&mut plan.steps) {
        step.number = number;
    }
    let rolls = plan.steps.iter().filter(|step| step.kind == StepKind::Kubelets);
    plan.windows = usize::from(rolls.count() > 0);
    plan.node_rolls = plan
        .steps
        .iter()
        .filter(|step| step.kind == StepKind::Kubelets)
        .map(|step| step.nodes.len())
        .sum();
    plan.kube_proxy_updates = plan
        .steps
        .iter()
        .filter(|step| step.kind == StepKind::KubeProxy)
        .count();
    plan.hops = plan
        .steps
        .iter()
        .filter(|step| step.kind == StepKind::Hop)
        .count();
    let window = (plan.windows > 0).then_some(1);
    for step in &mut plan.steps {
        let is_of_nodes = matches!(step.kind, StepKind::Kubelets | StepKind::KubeProxy);
        step.window = window.filter(|_| is_of_nodes);
    }
}
