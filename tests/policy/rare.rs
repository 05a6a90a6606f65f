//! Judgements of rare clusters and questions.

use kubectl_skew::inventory::binding::{Binding, BindingKind};
use kubectl_skew::inventory::component::Component;
use kubectl_skew::inventory::read_gap::Resource;
use kubectl_skew::inventory::{Instance, Inventory, Node, Unread};
use kubectl_skew::plan::steps::{Cause, NoPlan, Obstacle, Planned};
use kubectl_skew::plan::{path, rollback};
use kubectl_skew::policy::assessment::Assessment;
use kubectl_skew::policy::evidence::{Evidence, NoLegalPlan};
use kubectl_skew::policy::question::Question;
use kubectl_skew::policy::skew_policy::Policy;
use kubectl_skew::policy::target::TargetKind;
use kubectl_skew::policy::verdict::Verdict;
use kubectl_skew::policy::{evaluate, limits};

use crate::fixtures::{cluster, instance, m, node, question, refused, unread_proxy};

fn judged(inventory: &Inventory, question: &Question) -> Assessment {
    evaluate(inventory, &Policy::upstream(), question)
}

fn server(version: &str) -> Node {
    let binding = Binding {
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
    assert!(matches!(&assessment.findings[0].evidence, Evidence::Behind(behind) if behind.fargate == ["a"]));
}

#[test]
fn an_obstacle_adds_nothing_to_a_hop_back_that_is_blocked_already() {
    let mut inventory = cluster("v1.36.0", vec![node("a", "v1.36.0"), server("v1.36.0")]);
    inventory.nodes[0]
        .proxies
        .push(unread_proxy("a", Unread::Required));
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
        cause: Cause::SearchStopped,
    };
    assert_eq!(hops(None)[0].move_first, ["a"]);
    assert_eq!(hops(Some(&obstacle)), hops(None));
}

#[test]
fn there_is_no_way_back_without_a_server_version_or_without_pods() {
    let mut inventory = Inventory::default();
    let planned = |inventory: &Inventory| rollback::plan(inventory, &Policy::upstream(), m(35));
    assert_eq!(planned(&inventory), Planned::None(NoPlan::NoServerVersion));
    inventory.gaps.push(refused(Resource::Pods));
    assert_eq!(planned(&inventory), Planned::None(NoPlan::PodsNotRead));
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
    assert!(
        matches!(&hops[0].resolved[..], [key] if key.contains("scheduler-newer")),
        "{hops:?}"
    );
}
