//! Difficult clusters: many kube-proxy DaemonSets, each node with pods of several, and all nodes different. The search
//! must end within its limit. The plan must be valid, and if it is not proved to be the least, it must say so and give
//! a lower bound.

use kubectl_skew::inventory::version::Minor;
use kubectl_skew::inventory::{Inventory, Node};
use kubectl_skew::plan::PlanOptions;
use kubectl_skew::plan::steps::{ObstacleCause, Plan};
use kubectl_skew::policy::skew_policy::Policy;

use crate::support::fixtures::by_minor::{kube_proxy, node, with_apiservers};
use crate::support::plans::plan;

const APISERVER: u16 = 28;

/// Pseudo-random numbers, the same in every run.
struct Numbers(u64);

impl Numbers {
    fn below(&mut self, limit: u16) -> u16 {
        self.0 = self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
        u16::try_from((self.0 >> 33) % u64::from(limit)).expect("a small number")
    }
}

/// Nodes with pods of up to `under` DaemonSets each; kubelets and kube-proxies are up to three minors behind.
fn cluster(seed: u64, nodes: u16, daemon_sets: u16, under: u16) -> Inventory {
    let mut numbers = Numbers(seed);
    let minors: Vec<u16> = (0..daemon_sets).map(|_| APISERVER - numbers.below(4)).collect();
    let nodes = (0..nodes).map(|index| {
        let name = format!("node-{index}");
        let mut units: Vec<u16> = (0..=numbers.below(under))
            .map(|_| numbers.below(daemon_sets))
            .collect();
        units.sort_unstable();
        units.dedup();
        let proxies = units.into_iter().map(|unit| {
            let unit = usize::from(unit);
            kube_proxy(
                &format!("kube-proxy-{unit}-{index}"),
                &name,
                minors[unit],
                Some(unit),
            )
        });
        Node {
            proxies: proxies.collect(),
            ..node(&name, APISERVER - numbers.below(4))
        }
    });
    with_apiservers(&[APISERVER], nodes.collect())
}

fn planned(inventory: &Inventory, hops: u16) -> Plan {
    let target = Minor::new(APISERVER + hops);
    let made = plan(inventory, &Policy::upstream(), target, &PlanOptions::default());
    made.plan().expect("enough was read")
}

#[test]
fn the_work_ends_and_what_is_not_proved_says_so() {
    let (mut proved, mut unproved) = (0, 0);
    for seed in 0..2 {
        for (nodes, daemon_sets, under, hops) in [
            (40, 3, 1, 12),
            (60, 2, 2, 8),
            (60, 12, 3, 8),
            (200, 30, 3, 20),
            (400, 40, 4, 12),
        ] {
            let made = planned(&cluster(seed, nodes, daemon_sets, under), hops);
            let shown = format!("{seed} {nodes} {daemon_sets} {under} {hops}: {:?}", made.obstacle);
            let cause = made.obstacle.as_ref().map(|obstacle| &obstacle.cause);
            assert!(!matches!(cause, Some(ObstacleCause::Refused { .. })), "{shown}");
            assert!(
                !made.proved || cause != Some(&ObstacleCause::SearchStopped),
                "{shown}"
            );
            assert_eq!(made.proved, made.lower_bound.is_none(), "{shown}");
            assert!(
                made.lower_bound.is_none_or(|bound| bound <= made.node_rolls),
                "{shown}"
            );
            if made.proved {
                proved += 1;
            } else {
                unproved += 1;
            }
        }
    }
    assert!(proved > 1 && unproved > 1, "{proved} proved, {unproved} not");
}

#[test]
fn parts_that_nothing_connects_are_planned_each_by_itself() {
    // 4,000 nodes with 40 DaemonSets, one for each node, are no problem.
    let made = planned(&cluster(7, 4_000, 40, 1), 12);
    assert!(made.proved);
    assert_eq!(made.obstacle, None);
}

/// The search stops even before the first hop, where it used to start again for ever.
#[test]
fn a_node_with_a_thousand_kube_proxies_has_a_plan_that_is_not_proved() {
    let mut inventory = cluster(0, 1, 1, 1);
    let proxy = |number: u16| {
        kube_proxy(
            &format!("p{number}"),
            "node-0",
            APISERVER - number % 9,
            Some(number.into()),
        )
    };
    inventory.nodes[0].proxies = (0..1_000).map(proxy).collect();
    let made = planned(&inventory, 2);
    assert!(!made.proved);
    assert_eq!(
        made.obstacle.map(|obstacle| obstacle.cause),
        Some(ObstacleCause::SearchStopped)
    );
}

/// Each node and DaemonSet used to get a table of its own: 2.5 GiB for 2,000 DaemonSets.
#[test]
fn daemon_sets_in_the_middle_of_a_rollout_share_their_tables() {
    let mut inventory = cluster(3, 5_000, 2_000, 1);
    let mut numbers = Numbers(4);
    for proxy in inventory.nodes.iter_mut().flat_map(|node| &mut node.proxies) {
        proxy.version = format!("v1.{}.0", APISERVER - numbers.below(2)).parse().ok();
    }
    let made = planned(&inventory, 20);
    assert_eq!((made.proved, made.hops), (true, 20));
}
