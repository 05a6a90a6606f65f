//! Judgements of rare clusters and questions.

use std::assert_matches;

use kubectl_skew::inventory::component::Component;
use kubectl_skew::inventory::gap::Gap;
use kubectl_skew::inventory::read_gap::Resource;
use kubectl_skew::inventory::{ApiserverBinding, BindingKind};
use kubectl_skew::inventory::{Instance, Inventory, Node, SetAsidePod, UnreadVersionEffect, WhySetAside};
use kubectl_skew::plan::steps::{NoPlan, Obstacle, ObstacleCause, PlanOutcome};
use kubectl_skew::plan::{path, rollback};
use kubectl_skew::policy::assessment::Assessment;
use kubectl_skew::policy::assessment::Half;
use kubectl_skew::policy::evidence::{Evidence, Limit, NoLegalPlan};
use kubectl_skew::policy::question::{Question, Target, TargetError};
use kubectl_skew::policy::skew_policy::Policy;
use kubectl_skew::policy::target::TargetKind;
use kubectl_skew::policy::verdict::{Severity, Verdict};
use kubectl_skew::policy::{evaluate, limits, rules, target};

use crate::support::fixtures::{cluster, instance, m, node, question, refused, unread_proxy, with_proxy};

fn judged(inventory: &Inventory, question: &Question) -> Assessment {
    evaluate(inventory, &Policy::upstream(), question)
}

fn server(version: &str) -> Node {
    let binding = ApiserverBinding {
        kind: BindingKind::OneBinary,
        apiserver: Some(m(36)),
    };
    Node {
        binding: Some(binding),
        ..node("server", version)
    }
}

#[test]
fn no_plan_is_no_finding_beside_another_blocker() {
    let question = question("1.37");
    let blocked = judged(&cluster("v1.36.0", vec![node("a", "v1.33.0")]), &question);
    let findings = blocked.findings.clone();
    let stop = NoLegalPlan {
        before: None,
        object: None,
        rule: None,
    };
    assert_eq!(blocked.without_a_plan(stop, &question).findings, findings);
}

#[test]
fn kubectl_has_no_floor_and_the_last_minor_is_good_until_itself() {
    assert_eq!(limits::floor(Component::Kubectl, m(35)), None);
    assert_eq!(
        Policy::upstream().good_until(Component::Kubelet, m(u16::MAX)),
        m(u16::MAX)
    );
}

#[test]
fn a_newer_manager_without_a_node_has_no_apiserver_of_its_own() {
    let mut inventory = cluster("v1.35.0", vec![node("a", "v1.35.0")]);
    let newer = [Component::KubeApiserver, Component::KubeScheduler].map(|it| instance(it, "cp", "v1.36.0"));
    inventory
        .instances
        .extend(newer.map(|it| Instance { node: None, ..it }));
    assert_eq!(judged(&inventory, &question("")).verdict, Verdict::Blocked);
}

#[test]
fn a_bound_node_is_never_left_behind() {
    let inventory = cluster("v1.36.0", vec![node("a", "v1.36.0"), server("v1.36.0")]);
    let question = Question {
        rollout: Some(vec!["a".to_owned()]),
        ..question("1.37")
    };
    assert_eq!(judged(&inventory, &question).findings, []);
}

#[test]
fn a_build_of_the_patch_that_a_pod_runs_is_no_move() {
    let mut inventory = cluster("v1.36.4", vec![node("a", "v1.36.0")]);
    inventory.server_version = Some("v1.36.3+k0s.0".to_owned());
    assert_eq!(
        judged(&inventory, &question("v1.36.4+k0s.1"))
            .target
            .unwrap()
            .kind,
        TargetKind::Refused
    );
}

#[test]
fn only_the_fargate_nodes_that_are_behind_are_named() {
    let nodes = [node("a", "v1.33.0"), node("b", "v1.36.0")].map(|node| Node {
        fargate: true,
        ..node
    });
    let assessment = judged(&cluster("v1.36.0", nodes.to_vec()), &question("1.37"));
    assert_matches!(&assessment.findings[0].evidence, Evidence::Behind(behind) if behind.fargate == ["a"]);
}

#[test]
fn an_obstacle_adds_nothing_to_a_hop_back_that_is_blocked_already() {
    let mut inventory = cluster("v1.36.0", vec![node("a", "v1.36.0"), server("v1.36.0")]);
    inventory.nodes[0]
        .proxies
        .push(unread_proxy("a", UnreadVersionEffect::Required));
    let cloud = instance(Component::CloudControllerManager, "cp", "v1.0.0");
    inventory.instances.push(Instance {
        judged: false,
        version: None,
        ..cloud
    });
    let question = Question {
        rollback: true,
        ..question("")
    };
    let assessment = judged(&inventory, &question);
    let hops = |obstacle| path::path(&inventory, &Policy::upstream(), &question, &assessment, obstacle);
    let obstacle = Obstacle {
        hop: None,
        object: None,
        rule: None,
        cause: ObstacleCause::SearchStopped,
    };
    assert_eq!(hops(None)[0].move_first, ["a"]);
    assert_eq!(hops(Some(&obstacle)), hops(None));
}

#[test]
fn there_is_no_way_back_without_a_server_version_or_without_pods() {
    let mut inventory = Inventory::default();
    let planned = |inventory: &Inventory| rollback::plan(inventory, &Policy::upstream(), m(35));
    assert_eq!(planned(&inventory), PlanOutcome::None(NoPlan::NoServerVersion));
    inventory.gaps.push(refused(Resource::Pods));
    assert_eq!(planned(&inventory), PlanOutcome::None(NoPlan::PodsNotRead));
}

#[test]
fn on_the_path_a_manager_keeps_emulating_until_its_binary_is_reached() {
    let mut inventory = cluster("v1.34.0", vec![node("a", "v1.34.0")]);
    let scheduler = instance(Component::KubeScheduler, "cp", "v1.36.0");
    inventory.instances.push(Instance {
        emulated: Some(m(35)),
        ..scheduler
    });
    let question = question("1.35");
    let hops = path::path(
        &inventory,
        &Policy::upstream(),
        &question,
        &judged(&inventory, &question),
        None,
    );
    assert_matches!(&hops[0].resolved[..], [key] if key.contains("scheduler-newer"), "{hops:?}");
}

#[test]
fn each_manager_has_rules_of_its_own() {
    for manager in Component::MANAGERS {
        for of in [rules::behind::of, rules::newer::of, rules::rollback::of] {
            assert_eq!(of(manager).component, Some(manager));
        }
    }
}

#[test]
fn an_optional_gap_does_not_excuse_an_unread_version() {
    let inventory = Inventory {
        gaps: vec![Gap {
            required: false,
            ..refused(Resource::Leases)
        }],
        ..Inventory::default()
    };
    let found = judged(&inventory, &question(""));
    assert_eq!(found.verdict.to_string(), "unknown");
    assert!(found.gaps[0].required && !found.gaps[0].partial);
}

#[test]
fn a_finding_has_its_limit_and_only_a_blocker_fails_an_upgrade() {
    let found = judged(&cluster("v1.36.0", vec![node("a", "v1.33.0")]), &question("1.37"));
    assert_matches!(
        found.findings[0].evidence.limit(),
        Some(Limit::Minors { allowed: 3, .. })
    );
    assert!(found.gate.fails_on(Severity::Blocker) && !found.gate.fails_on(Severity::Warning));
}

#[test]
fn evidence_for_a_rollback_can_be_narrowed() {
    let question = Question {
        rollback: true,
        ..question("")
    };
    let found = judged(&cluster("v1.36.0", vec![node("a", "v1.36.0")]), &question);
    let Evidence::MustGoFirst(first) = &found.findings[0].evidence else {
        panic!("{found:?}")
    };
    let mut fewer = first.newer.clone();
    fewer.groups.clear();
    assert_eq!(first.with(fewer.clone()).newer, fewer);
}

#[test]
fn a_path_has_at_most_forty_hops() {
    let kind = |server| {
        judged(&cluster(server, Vec::new()), &question("1.60"))
            .target
            .unwrap()
            .kind
    };
    assert_eq!(
        ["v1.20.0", "v1.19.0"].map(kind),
        [TargetKind::Hop(m(60)), TargetKind::Refused]
    );
}

#[test]
fn a_target_is_done_only_if_every_apiserver_has_reached_it() {
    let mut inventory = cluster("v1.36.2", Vec::new());
    let is_done = |target: &str, inventory: &Inventory| target::is_done(&target.parse().unwrap(), inventory);
    assert!(is_done("1.36.2", &inventory) && !is_done("1.36.3", &inventory));
    inventory
        .instances
        .push(instance(Component::KubeApiserver, "old", "v1.34.0"));
    assert!(!is_done("1.35", &inventory));
}

#[test]
fn a_patch_of_an_older_minor_is_refused_like_that_minor() {
    let why = |target: &str| {
        let gaps = judged(&cluster("v1.36.2", vec![node("a", "v1.36.2")]), &question(target)).gaps;
        format!("{gaps:?}").replace(target, "")
    };
    assert_eq!(why("1.35.9"), why("1.35"));
    assert_eq!("1.10".parse::<Target>(), Err(TargetError::TooOld(m(10))));
}

#[test]
fn on_the_path_bound_nodes_catch_up_with_their_kube_proxies() {
    let nodes = ["a", "b"].map(|name| {
        with_proxy(
            Node {
                name: name.to_owned(),
                ..server("v1.36.0")
            },
            "v1.40.0",
        )
    });
    let (inventory, question) = (cluster("v1.36.0", nodes.into()), question("1.37"));
    let hops = path::path(
        &inventory,
        &Policy::upstream(),
        &question,
        &judged(&inventory, &question),
        None,
    );
    assert_eq!(
        hops[0].resolved,
        ["a", "b"].map(|node| format!("version-skew/kube-proxy-kubelet/{node}"))
    );
}

#[test]
fn a_kube_proxy_is_missing_even_where_all_others_have_failed() {
    let mut inventory = cluster(
        "v1.36.0",
        ["a", "b", "c"].map(|name| node(name, "v1.36.0")).into(),
    );
    inventory.set_aside.extend(["a", "b"].map(|node| SetAsidePod {
        component: Component::KubeProxy,
        pod: format!("kube-proxy-{node}"),
        node: Some(node.to_owned()),
        why: WhySetAside::Ended,
    }));
    assert_eq!(
        judged(&inventory, &question("")).findings[0].evidence.nodes(),
        ["c"]
    );
}

#[test]
fn of_two_kube_proxies_that_are_equally_wrong_a_cell_shows_the_older() {
    let both = with_proxy(with_proxy(node("a", "v1.34.0"), "v1.37.0"), "v1.35.0");
    let mut inventory = cluster("v1.36.0", vec![both]);
    inventory
        .instances
        .push(instance(Component::KubeApiserver, "old", "v1.34.0"));
    assert_eq!(
        judged(&inventory, &question("")).rows[0].now.kube_proxy,
        Half::Behind(1)
    );
}

#[test]
fn an_instance_with_an_unread_image_is_judged_at_the_minor_that_it_emulates() {
    for (component, emulated, key) in [
        (Component::KubeScheduler, 37, "kube-scheduler-newer"),
        (Component::KubeScheduler, 35, "kube-scheduler-post-upgrade"),
        (
            Component::KubeControllerManager,
            34,
            "kube-controller-manager-behind",
        ),
        (Component::KubeApiserver, 34, "apiserver-ha-spread"),
    ] {
        let mut inventory = cluster("v1.36.0", vec![node("a", "v1.34.0")]);
        inventory.instances.push(Instance {
            version: None,
            emulated: Some(m(emulated)),
            ..instance(component, "a", "v1.37.0")
        });
        let findings = judged(&inventory, &question("1.37")).findings;
        let key = format!("version-skew/{key}");
        assert!(
            findings.iter().any(|finding| finding.key() == key),
            "{key}: {findings:?}"
        );
    }
}
