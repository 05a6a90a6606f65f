//! Tests of the limits on work: wherever a search is stopped, the plan is legal and claims no more than is known.

use super::budget::{SearchBudget, WorkAllowance};
use super::constraints::{self, SlotChoice, SlotConstraint};
use crate::inventory::component::Component;
use crate::inventory::observed::Owner;
use crate::inventory::version::{Minor, Version};
use crate::inventory::{Instance, InstanceSource, Inventory, KubeProxy, Kubelet, Node, ProxyUpgradeUnit};
use crate::plan::PlanOptions;
use crate::plan::problem::groups::{self, IdenticalNodeClass, NodeGroup};
use crate::plan::steps::{ObstacleCause, Plan};
use crate::plan::upgrade::plan_upgrade_within_budget;
use crate::policy::policy_file;

/// A node of a test: the minor of its kubelet, that of its kube-proxy, and the number of the kube-proxy's DaemonSet.
type Versions = (u16, u16, u16);

fn cluster(nodes: &[Versions]) -> Inventory {
    let version = |minor| Some(Version::of_minor(Minor::new(minor)));
    let node = |(index, &(kubelet, proxy, owner)): (usize, &Versions)| Node {
        name: index.to_string(),
        kubelet: Kubelet {
            raw: None,
            version: version(kubelet),
        },
        proxies: vec![KubeProxy {
            starting: None,
            pod: index.to_string(),
            node: None,
            version: version(proxy),
            unread: None,
            image: None,
            unit: ProxyUpgradeUnit::Workload(Owner::new("DaemonSet", owner.to_string())),
        }],
        ..Node::default()
    };
    let apiserver = Instance {
        component: Component::KubeApiserver,
        name: "a".to_owned(),
        node: None,
        version: version(30),
        emulated: None,
        from: InstanceSource::Pod,
        image: None,
        judged: true,
    };
    Inventory {
        nodes: nodes.iter().enumerate().map(node).collect(),
        instances: vec![apiserver],
        ..Inventory::default()
    }
}

fn plan_with_budget(budget: &SearchBudget, inventory: &Inventory, pair: u16, target: u16) -> Plan {
    let text = format!("name: a\nlimits: [{{component: kube-proxy, reference: kubelet, older: {pair}}}]\n");
    let policy = policy_file::from_text("a.yaml", &text).unwrap();
    let made = plan_upgrade_within_budget(
        budget,
        inventory,
        &policy,
        Minor::new(target),
        &PlanOptions::default(),
    )
    .0;
    made.plan().unwrap()
}

#[test]
fn with_any_limit_a_plan_is_legal_and_proved_only_if_it_is_the_least() {
    let clusters: [(&[Versions], u16, u16); 3] = [
        (&[(30, 27, 0), (30, 28, 1), (30, 28, 2)], 3, 35),
        (&[(26, 26, 0), (29, 28, 0), (26, 26, 1), (29, 28, 1)], 2, 34),
        (&[(28, 29, 0), (28, 28, 1), (29, 27, 1)], 1, 36),
    ];
    for (nodes, pair, target) in clusters {
        let inventory = cluster(nodes);
        let least = plan_with_budget(&SearchBudget::default(), &inventory, pair, target);
        assert!(least.proved && least.obstacle.is_none());
        let counts = |plan: &Plan| (plan.hops, plan.node_rolls, plan.windows, plan.kube_proxy_updates);
        let mut unproved = 0;
        for steps in (0..60).map(|number| number * number * 4) {
            let work = || WorkAllowance::new(steps);
            for budget in [
                SearchBudget {
                    least: work(),
                    ..SearchBudget::default()
                },
                SearchBudget {
                    least: WorkAllowance::new(0),
                    any: work(),
                    ..SearchBudget::default()
                },
                SearchBudget {
                    tables: work(),
                    ..SearchBudget::default()
                },
            ] {
                let made = plan_with_budget(&budget, &inventory, pair, target);
                let cause = made.obstacle.as_ref().map(|obstacle| &obstacle.cause);
                std::assert_matches!(
                    cause,
                    None | Some(ObstacleCause::SearchStopped),
                    "{steps}: {cause:?}"
                );
                assert!(
                    !made.proved || counts(&made) == counts(&least),
                    "{steps}: {nodes:?}"
                );
                assert_eq!(
                    made.lower_bound.is_some_and(|bound| bound <= least.node_rolls),
                    !made.proved
                );
                unproved += usize::from(!made.proved);
            }
        }
        assert!(unproved > 60, "{nodes:?}");
    }
}

#[test]
fn a_plan_stops_before_it_has_too_many_updates_but_corrects_today() {
    let inventory = cluster(&[(29, 26, 0)]);
    for (updates, hops) in [(0, 0), (1, 3), (2, 5)] {
        let made = plan_with_budget(
            &SearchBudget {
                updates,
                ..SearchBudget::default()
            },
            &inventory,
            3,
            35,
        );
        assert_eq!(
            (made.hops, made.proved, made.remaining),
            (hops, hops == 5, Vec::new())
        );
    }
}

fn rolls_in_either_slot(one: usize, other: usize) -> SlotConstraint {
    SlotConstraint {
        rolls: 1 << one | 1 << other,
        updates: 0,
    }
}

#[test]
fn windows_are_not_chosen_among_too_many_conditions_or_sets() {
    let fewest = |constraints: &[SlotConstraint]| {
        constraints::fewest_slots_meeting_constraints(constraints, 24, None, &WorkAllowance::new(0))
    };
    let pairs: Vec<SlotConstraint> = (0..17)
        .flat_map(|one| (0..one).map(move |other| rolls_in_either_slot(one, other)))
        .collect();
    let far: Vec<SlotConstraint> = (0..12)
        .map(|slot| rolls_in_either_slot(slot, slot + 12))
        .collect();
    assert_eq!((fewest(&pairs[..121]), fewest(&far)), (None, None));
    assert!(fewest(&pairs[..120]).is_some());
    assert_eq!(
        fewest(&far[..2]),
        Some(SlotChoice {
            windows: 0b11 << 12,
            update_only: 0
        })
    );
}

#[test]
fn sets_of_windows_are_listed_latest_first_up_to_a_limit() {
    let choices = |at_most| {
        constraints::list_window_sets_and_tell_if_complete(
            &[rolls_in_either_slot(0, 1), rolls_in_either_slot(2, 3)],
            4,
            2,
            at_most,
        )
    };
    assert_eq!(choices(9), (vec![0b1010, 0b0110, 0b1001, 0b0101], true));
    assert_eq!(choices(1), (vec![0b1010], false));
    // Ten of forty slots are found only if a set is given up as soon as it has missed a constraint.
    let first: Vec<SlotConstraint> = (0..10).map(|slot| rolls_in_either_slot(slot, slot)).collect();
    assert_eq!(
        constraints::list_window_sets_and_tell_if_complete(&first, 40, 10, 9),
        (vec![0x3ff], true)
    );
}

#[test]
fn a_subproblem_may_need_either_another_window_or_another_slot_for_updates() {
    let chosen = SlotChoice {
        windows: 0b001,
        update_only: 0b010,
    };
    let constraint = constraints::constraint_ruling_out(chosen, 3, |rolls, updates| {
        rolls & 0b010 == 0 && updates & 0b100 == 0
    });
    assert_eq!((constraint.rolls, constraint.updates), (0b110, 0b100));
}

#[test]
fn every_two_constraints_over_three_slots_get_the_best_of_all_choices() {
    let sets = || (0..8).flat_map(|one| (0..8).map(move |other| (one, other)));
    let constraints = || {
        sets()
            .skip(1)
            .map(|(rolls, updates)| SlotConstraint { rolls, updates })
    };
    let choices = || sets().map(|(windows, update_only)| SlotChoice { windows, update_only });
    let meets = |it: SlotChoice, constraint: SlotConstraint| {
        it.windows & constraint.rolls != 0 || (it.windows | it.update_only) & constraint.updates != 0
    };
    let implies = |one, other| choices().all(|it| !meets(it, one) || meets(it, other));
    let order = |it: &SlotChoice| {
        let slots = [it.windows, it.update_only];
        (slots.map(u64::count_ones), slots.map(u64::reverse_bits))
    };
    for (one, other) in constraints().flat_map(|one| constraints().map(move |other| (one, other))) {
        for fixed in [None, Some(0b010)] {
            let allowed = choices().filter(|it| fixed.is_none_or(|fixed| fixed == it.windows));
            let best = allowed
                .filter(|&it| meets(it, one) && meets(it, other))
                .min_by_key(order);
            assert_eq!(
                constraints::fewest_slots_meeting_constraints(
                    &[one, other],
                    3,
                    fixed,
                    &WorkAllowance::new(0)
                ),
                best,
                "{one:?} {other:?}"
            );
        }
        let is_one_enough = implies(one, other) || implies(other, one);
        assert_eq!(
            constraints::without_redundant(&[one, other]).len() == 1,
            is_one_enough,
            "{one:?} {other:?}"
        );
    }
}

#[test]
fn a_plan_is_not_proved_if_some_sets_of_windows_were_not_tried() {
    let inventory = cluster(&[(28, 29, 0), (28, 28, 1), (29, 27, 1)]);
    let budget = SearchBudget {
        window_sets: 1,
        ..SearchBudget::default()
    };
    assert!(!plan_with_budget(&budget, &inventory, 1, 36).proved);
}

#[test]
fn equal_subproblems_get_the_same_plan_wherever_the_tables_end() {
    let inventory = cluster(&[(27, 27, 0), (27, 27, 1), (27, 27, 2)]);
    let least = plan_with_budget(&SearchBudget::default(), &inventory, 3, 31);
    for steps in 0..200 {
        let budget = SearchBudget {
            tables: WorkAllowance::new(steps),
            ..SearchBudget::default()
        };
        assert_eq!(plan_with_budget(&budget, &inventory, 3, 31), least, "{steps}");
    }
}

#[test]
fn one_more_equal_node_needs_no_table_of_its_own() {
    let nodes = [(27, 27, 0), (28, 28, 0), (27, 27, 1), (28, 28, 1), (28, 28, 1)];
    let [four, five] = [4, 5].map(|number| {
        let budget = SearchBudget::default();
        plan_with_budget(&budget, &cluster(&nodes[..number]), 3, 31);
        budget.tables.steps_left()
    });
    assert_eq!(four, five);
}

#[test]
fn a_third_kube_proxy_of_a_node_counts_as_more_work() {
    let profile = groups::NodeProfile {
        statics: vec![Minor::new(29), Minor::new(30)],
        pods: vec![(0, Minor::new(30))],
        ..groups::NodeProfile::empty()
    };
    assert_eq!(
        NodeGroup::with_single_class(IdenticalNodeClass::new(profile, 1)).work_units_per_skew_check(),
        2
    );
}

#[test]
fn the_example_of_the_first_page_is_planned_as_it_says() {
    let inventory = cluster(&[(27, 30, 0), (27, 30, 0), (29, 30, 0), (29, 30, 0), (29, 30, 0)]);
    let plan = plan_with_budget(&SearchBudget::default(), &inventory, 3, 33);
    let steps = plan
        .steps
        .iter()
        .map(|step| (step.kind.name(), step.to.number(), step.nodes.len()));
    let expected = [
        ("kubelets", 30, 5),
        ("hop", 31, 0),
        ("hop", 32, 0),
        ("hop", 33, 0),
    ];
    assert_eq!(steps.collect::<Vec<_>>(), expected);
}
