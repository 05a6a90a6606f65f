//! Tests of the check: each way in which a plan can be wrong is refused, at the step that is wrong.

use kubectl_skew::inventory::component::Component;
use kubectl_skew::inventory::platform::Platform;
use kubectl_skew::inventory::pool::PoolSource;
use kubectl_skew::inventory::{Inventory, UnreadVersionEffect};
use kubectl_skew::plan::PlanOptions;
use kubectl_skew::plan::check::{InvalidPlan, check, check_rollback};
use kubectl_skew::plan::names::Names;
use kubectl_skew::plan::steps::{ObstacleCause, Plan, Reason, Step, StepKind};
use kubectl_skew::policy::skew_policy::Policy;
use kubectl_skew::policy::{policy_file, rules};

use super::rare::{back, machine, on, with_static, without_lag};
use super::stories::{remaining, upstream, with_daemon_set, with_unread_proxy};
use crate::support::fixtures::by_minor::{cluster, instance, node};
use crate::support::fixtures::m;
use crate::support::plans::case::planned;
use crate::support::plans::case::{Case, Dice};
use crate::support::plans::world::pairs_within;
use crate::support::random;

type Change<T> = (&'static str, fn(&mut T));

/// Changes that make every kind of step wrong.
const OF_ANY_STEP: [Change<Step>; 7] = [
    ("number", |step| step.number += 1),
    ("from", |step| step.from = m(20)),
    ("too high", |step| step.to = m(36)),
    ("too low", |step| step.to = m(20)),
    ("no nodes", |step| step.nodes = names("")),
    ("unknown node", |step| step.nodes = names("x")),
    ("kube-proxies", |step| step.kube_proxy_of = names("x")),
];

fn names(names: &str) -> Names {
    names.split_whitespace().map(str::to_owned).collect()
}

/// A cluster at 1.34 in which a node, a DaemonSet and a scheduler must move, and a machine moves in the hop.
fn mixed(minor: u16, scheduler: u16) -> Inventory {
    let mut unread = with_unread_proxy("d", 33, UnreadVersionEffect::Required);
    unread.proxies[0].unit = kubectl_skew::inventory::ProxyUpgradeUnit::Static;
    let nodes = vec![
        node("a", minor),
        with_daemon_set("b", 33, minor),
        machine(34, with_static(node("c", 34), 34)),
        unread,
    ];
    let mut inventory = cluster(34, nodes);
    inventory
        .instances
        .push(instance(Component::KubeScheduler, "s", scheduler));
    inventory
}

fn up(policy: &Policy, inventory: &Inventory, plan: &Plan) -> Result<(), InvalidPlan> {
    check(inventory, policy, m(35), &PlanOptions::default(), plan)
}

fn down(policy: &Policy, inventory: &Inventory, plan: &Plan) -> Result<(), InvalidPlan> {
    check_rollback(inventory, policy, m(33), plan)
}

#[track_caller]
fn says(checked: Result<(), InvalidPlan>, text: &str) {
    let said = checked.expect_err(text).to_string();
    assert!(said.contains(text), "{text:?} is not in {said:?}");
}

fn changed(plan: &Plan, change: impl Fn(&mut Plan)) -> Plan {
    let mut plan = plan.clone();
    change(&mut plan);
    plan
}

#[test]
fn every_wrong_field_of_every_kind_of_step_is_refused() {
    let (policy, old, new) = (Policy::upstream(), mixed(31, 33), mixed(34, 34));
    let plans = [(&old, upstream(&old, 35)), (&new, back(&policy, &new))];
    for ((inventory, plan), check) in plans.into_iter().zip([up, down]) {
        assert_eq!(plan.steps.len(), 4);
        for (index, step) in plan.steps.iter().enumerate() {
            // A step for managers has no nodes.
            let fields = if step.kind == StepKind::ControlPlane { 4 } else { 7 };
            for (what, change) in &OF_ANY_STEP[..fields] {
                let checked = check(
                    &policy,
                    inventory,
                    &changed(&plan, |plan| change(&mut plan.steps[index])),
                );
                let is_found =
                    matches!(checked, Err(InvalidPlan::Impossible { step, .. }) if step == index + 1);
                assert!(is_found, "{what} of {step:?}: {checked:?}");
            }
        }
        says(check(&policy, &Inventory::default(), &plan), "version is known");
    }
}

#[test]
fn a_wrong_upgrade_is_refused() {
    let inventory = mixed(31, 33);
    let plan = upstream(&inventory, 35);
    let changes: [Change<Plan>; 12] = [
        ("step 1 ", |plan| plan.steps[0].window = Some(1)),
        ("that window", |plan| plan.steps[1].window = Some(2)),
        ("that window", |plan| plan.steps[1].window = None),
        ("that window", |plan| plan.steps[2].window = Some(2)),
        ("that window", |plan| plan.steps[2].window = None),
        ("step 4 ", |plan| plan.steps[3].window = Some(1)),
        ("repeated", |plan| plan.steps[1].nodes = names("a a")),
        ("step 2, which", |plan| {
            plan.steps[1].reason = Reason::MakesWay { step: 2 }
        }),
        ("step 5, which", |plan| {
            plan.steps[1].reason = Reason::MakesWay { step: 5 }
        }),
        ("do not all reach", |plan| plan.steps.truncate(3)),
        ("fewer node rolls", |plan| plan.lower_bound = Some(2)),
        ("remains", |plan| {
            plan.remaining = vec![remaining("a", &rules::behind::KUBELET)];
        }),
    ];
    for (text, change) in changes {
        says(up(&Policy::upstream(), &inventory, &changed(&plan, change)), text);
    }
    says(
        up(&without_lag(Component::KubeApiserver), &inventory, &plan),
        "ha-spread",
    );
}

#[test]
fn a_wrong_rollback_is_refused() {
    let (policy, mut inventory) = (Policy::upstream(), mixed(34, 34));
    let plan = back(&policy, &inventory);
    let changes: [Change<Plan>; 8] = [
        ("no workload", |plan| plan.steps[0].workloads.clear()),
        ("its window", |plan| plan.steps[0].window = None),
        ("repeated", |plan| plan.steps[1].nodes = names("a a")),
        ("nothing to take back", |plan| plan.steps[1].nodes = names("c")),
        ("nothing to take back", |plan| plan.steps[1].nodes = names("d")),
        ("step 2 ", |plan| {
            plan.steps[1] = plan.steps[0].clone();
            plan.steps[1].number = 2;
        }),
        ("no emulation", |plan| plan.steps[3].kind = StepKind::Emulation),
        ("too late", |plan| {
            plan.steps.push(plan.steps[3].clone());
            plan.steps[4].number = 5;
        }),
    ];
    for (text, change) in changes {
        says(down(&policy, &inventory, &changed(&plan, change)), text);
    }
    says(
        down(&without_lag(Component::KubeApiserver), &inventory, &plan),
        "ha-spread",
    );
    says(check_rollback(&inventory, &policy, m(32), &plan), "no way back");
    inventory.instances[0].emulated = Some(m(33));
    says(down(&policy, &inventory, &Plan::default()), "do not go back");
    inventory.min_compatibility = Some(m(34));
    says(down(&policy, &inventory, &plan), "no way back");
}

#[test]
fn a_hop_must_not_push_a_pair_further_apart() {
    let inventory = on(Platform::Kubeadm, cluster(34, vec![with_daemon_set("a", 32, 34)]));
    says(
        up(&pairs_within(1), &inventory, &upstream(&inventory, 35)),
        "step 1 puts a out",
    );
}

#[test]
fn a_hop_back_must_not_break_a_limit_of_the_older_minor() {
    let text = "name: a\nlimits: [{component: kubelet, older: 1, serverTo: 1.33}]\n";
    let policy = kubectl_skew::policy::policy_file::from_text("a.yaml", text).unwrap();
    let inventory = cluster(34, vec![node("a", 31)]);
    says(
        down(&policy, &inventory, &back(&Policy::upstream(), &inventory)),
        "kubelet-current",
    );
}

#[test]
fn a_kube_proxy_at_the_target_is_not_taken_back() {
    let at = |minor| cluster(34, vec![with_daemon_set("a", 33, minor)]);
    let policy = Policy::upstream();
    let plan = changed(&back(&policy, &at(34)), |plan| plan.steps[0].from = m(33));
    says(down(&policy, &at(33), &plan), "not what moves");
}

#[test]
fn binaries_that_are_apart_today_do_not_hold_a_hop() {
    let mut inventory = cluster(36, vec![node("a", 34)]);
    inventory.instances[0].emulated = Some(m(34));
    inventory
        .instances
        .push(instance(Component::KubeApiserver, "b", 34));
    assert_eq!(upstream(&inventory, 35).hops, 1);
}

#[test]
fn a_whole_pool_skips_to_the_newest_node_of_a_node_group_in_it() {
    let nodes = [
        ("old", 31, PoolSource::Label),
        ("older", 31, PoolSource::NodeGroup),
        ("new", 34, PoolSource::NodeGroup),
    ];
    let nodes = nodes.map(|(name, kubelet, source)| {
        let mut node = node(name, kubelet);
        (node.pool, node.pool_source) = (Some("p".to_owned()), Some(source));
        node
    });
    let options = PlanOptions {
        node_step_one: Some(true),
        whole_pools: Some(true),
        ..PlanOptions::default()
    };
    let plan = super::stories::planned(&cluster(34, nodes.into()), 35, &options);
    assert_eq!(plan.obstacle, None);
    assert_eq!((plan.steps[0].to, plan.node_rolls), (m(34), 2));
}

/// A policy file with limits that begin or end near the target.
fn random_policy(dice: &mut Dice, target: u16) -> String {
    let limits = (0..=dice.below(3)).map(|_| {
        let (component, least) = dice.of(&[
            ("kubelet", 0),
            ("kube-proxy", 0),
            ("kube-proxy, reference: kubelet", 1),
            ("kube-scheduler", 1),
        ]);
        let (older, end) = (
            least + dice.below(3),
            dice.of(&["from", "to", "serverFrom", "serverTo"]),
        );
        let minor = target + 1 - dice.of(&[0, 1, 2, 3, 4]);
        format!("- {{component: {component}, older: {older}, {end}: '1.{minor}'}}\n")
    });
    format!("name: a\nlimits:\n{}", limits.collect::<Vec<_>>().concat())
}

#[test]
fn no_policy_file_leads_to_a_plan_that_is_refused() {
    for seed in 0..u64::from(random::runs(750)) {
        let (dice, is_back) = (&mut Dice::new(seed, 0), seed % 2 == 0);
        let mut case = Case::new(dice, if is_back { &[-1] } else { &[0, 1, 2, 4] });
        let file = random_policy(dice, case.target.number());
        case.policy = policy_file::from_text("a.yaml", &file).unwrap();
        let made = planned(&case, is_back);
        let cause = made.obstacle().map(|obstacle| &obstacle.cause);
        assert!(
            !matches!(cause, Some(ObstacleCause::Refused { .. })),
            "case {seed}: {cause:?}\n{file}{case:?}"
        );
    }
}
