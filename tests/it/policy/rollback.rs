//! Tests of `--rollback`: its target, each of its rules, its gap and its matrix.

use std::collections::BTreeSet;

use kubectl_skew::inventory::component::Component;
use kubectl_skew::inventory::platform::{Detected, Mark, Platform};
use kubectl_skew::inventory::{ApiserverBinding, BindingKind};
use kubectl_skew::inventory::{Inventory, Node};
use kubectl_skew::plan::path::path;
use kubectl_skew::policy::assessment::Assessment;
use kubectl_skew::policy::assessment::CellState;
use kubectl_skew::policy::evaluate;
use kubectl_skew::policy::question::{Question, TargetError};
use kubectl_skew::policy::rules;
use kubectl_skew::policy::skew_policy::Policy;
use kubectl_skew::policy::target::TargetKind;
use kubectl_skew::policy::verdict::Verdict;
use kubectl_skew::render::sentences;

use crate::support::fixtures::{instance, kube_proxy, m, node, question, version, with_proxy};

/// Two control-plane nodes at 1.37 that may go back to 1.36, and nodes that already run it.
fn clean() -> Inventory {
    let mut instances = Vec::new();
    for component in [
        Component::KubeApiserver,
        Component::KubeControllerManager,
        Component::KubeScheduler,
        Component::CloudControllerManager,
    ] {
        let text = if component == Component::KubeApiserver {
            "v1.37.2"
        } else {
            "v1.36.3"
        };
        instances.extend(["cp-1", "cp-2"].map(|node| instance(component, node, text)));
    }
    let nodes = ["cp-1", "cp-2", "web-1", "web-2"].map(|name| with_proxy(node(name, "v1.36.3"), "v1.36.3"));
    Inventory {
        server_version: Some("v1.37.2".to_owned()),
        instances,
        nodes: nodes.to_vec(),
        min_compatibility: Some(m(36)),
        compatibility_reported_by: vec![m(37)],
        ..Inventory::default()
    }
}

fn back(target: &str) -> Question {
    Question {
        rollback: true,
        ..question(target)
    }
}

fn judge(inventory: &Inventory, target: &str) -> Assessment {
    evaluate(inventory, &Policy::upstream(), &back(target))
}

/// The findings about the rollback, each with its nodes.
fn about_the_move(assessment: &Assessment) -> Vec<(String, Vec<String>)> {
    let findings = assessment.findings.iter();
    let about = findings.filter(|finding| finding.rule.name.starts_with("rollback/"));
    about
        .map(|finding| (finding.key().into_owned(), finding.evidence.nodes()))
        .collect()
}

fn set(inventory: &mut Inventory, component: Component, text: &str) {
    for instance in inventory
        .instances
        .iter_mut()
        .filter(|it| it.component == component)
    {
        instance.version = Some(version(text));
    }
}

fn at<'a>(inventory: &'a mut Inventory, name: &str) -> &'a mut Node {
    let mut nodes = inventory.nodes.iter_mut();
    nodes.find(|node| node.name == name).expect("a node of that name")
}

#[test]
fn where_nothing_is_newer_the_way_back_is_free() {
    for target in ["", "1.36", "1.36.3"] {
        let assessment = judge(&clean(), target);
        let asked = assessment.target.as_ref().expect("a target");
        assert_eq!(
            (asked.text.as_str(), asked.kind),
            ("1.36", TargetKind::Rollback(m(36)))
        );
        assert_eq!(assessment.verdict, Verdict::Ready);
        assert_eq!(about_the_move(&assessment), []);
        assert_eq!(assessment.columns, [m(36)]);
        assert!(assessment.lagging_kubelets.is_empty());
        assert_eq!(assessment.gate.exit_code, 0);
    }
}

/// A change, the target, and the resulting findings with their nodes.
type Case = (
    fn(&mut Inventory),
    &'static str,
    &'static [(&'static str, &'static [&'static str])],
);

const CASES: &[Case] = &[
    (
        |inventory| at(inventory, "web-2").kubelet = node("web-2", "v1.37.2").kubelet,
        "",
        &[("rollback/kubelet-first", &["web-2"])],
    ),
    (
        |inventory| at(inventory, "web-2").proxies = vec![kube_proxy(Some("web-2"), "v1.37.2")],
        "",
        &[("rollback/kube-proxy-first", &["web-2"])],
    ),
    (
        |inventory| set(inventory, Component::KubeControllerManager, "v1.37.2"),
        "",
        &[("rollback/kube-controller-manager-first", &["cp-1", "cp-2"])],
    ),
    (
        |inventory| set(inventory, Component::KubeScheduler, "v1.37.2"),
        "1.36",
        &[("rollback/kube-scheduler-first", &["cp-1", "cp-2"])],
    ),
    (
        |inventory| set(inventory, Component::CloudControllerManager, "v1.37.2"),
        "",
        &[("rollback/cloud-controller-manager-first", &["cp-1", "cp-2"])],
    ),
    (
        |inventory| inventory.min_compatibility = Some(m(37)),
        "",
        &[("rollback/min-compatibility", &[])],
    ),
    (
        |inventory| {
            inventory.min_compatibility = Some(m(35));
            for component in Component::MANAGERS {
                set(inventory, component, "v1.35.1");
            }
            for node in &mut inventory.nodes {
                node.kubelet.version = Some(version("v1.35.1"));
                node.proxies.clear();
            }
        },
        "1.35",
        &[("rollback/too-far", &[])],
    ),
    (
        |inventory| {
            inventory.platform = Some(Detected {
                platform: Platform::Eks,
                mark: Mark::ServerVersion("v1.37.2-eks-1".to_owned()),
            });
        },
        "",
        &[("rollback/platform", &[])],
    ),
];

#[test]
fn each_change_gives_exactly_its_finding_about_the_way_back() {
    let mut seen = BTreeSet::new();
    for (change, target, expected) in CASES {
        let mut inventory = clean();
        change(&mut inventory);
        let assessment = judge(&inventory, target);
        let owned = |names: &[&str]| names.iter().map(|name| (*name).to_owned()).collect::<Vec<_>>();
        let expected: Vec<_> = expected
            .iter()
            .map(|(key, nodes)| ((*key).to_owned(), owned(nodes)))
            .collect();
        assert_eq!(about_the_move(&assessment), expected);
        let is_info = expected[0].0 == "rollback/platform";
        assert_eq!(assessment.verdict == Verdict::Blocked, !is_info, "{expected:?}");
        for finding in &assessment.findings {
            let evidence = &finding.evidence;
            assert!(!sentences::title(evidence).is_empty() && !sentences::detail(evidence).is_empty());
            assert!(!sentences::remedy(finding.rule, evidence).contains("Do not downgrade"));
            seen.insert(finding.rule.name);
        }
        // Without --rollback there are no such findings.
        let without = evaluate(&inventory, &Policy::upstream(), &question(""));
        assert_eq!(about_the_move(&without), []);
    }
    let of_rollback = rules::ALL
        .iter()
        .filter(|rule| rule.name.starts_with("rollback/"));
    for rule in of_rollback {
        assert!(seen.contains(rule.name), "{} has no case", rule.name);
    }
}

#[test]
fn a_target_upwards_or_at_what_runs_is_refused_with_what_to_type() {
    let refused = |target: &str| {
        back(target)
            .check_target(&clean())
            .map_err(|error| error.to_string())
    };
    let upwards = "is a newer minor, and --rollback goes back: leave --target out, or name the minor before the one that \
                   runs, such as --target 1.36";
    assert_eq!(refused("next"), Err(format!("next {upwards}")));
    assert_eq!(refused("+2"), Err(format!("+2 {upwards}")));
    for target in ["1.37", "1.38", "1.37.9"] {
        let minor = m(target[2..4].parse().expect("a minor"));
        let error = TargetError::NotBelow {
            target: minor,
            newest: m(37),
            back: m(36),
        };
        assert_eq!(refused(target), Err(error.to_string()));
        // The engine does not judge it either.
        let assessment = judge(&clean(), target);
        assert_eq!(assessment.verdict, Verdict::Unknown, "{target}");
        assert_eq!(assessment.target.map(|it| it.kind), Some(TargetKind::Refused));
    }
    assert_eq!(refused("1.36"), Ok(()));
    assert_eq!(refused(""), Ok(()));
}

#[test]
fn an_unreported_min_compatibility_is_a_gap_that_is_required_from_1_33_on() {
    let mut inventory = clean();
    inventory.compatibility_reported_by.clear();
    let assessment = judge(&inventory, "");
    assert_eq!(assessment.verdict, Verdict::Unknown);
    assert_eq!(assessment.in_policy, Some(true));
    assert_eq!(assessment.gaps.len(), 1);
    assert!(assessment.gaps[0].required);
    let told = sentences::gap_reason(&assessment.gaps[0].reason);
    assert!(
        told.contains("kube-apiserver-cp-1, kube-apiserver-cp-2"),
        "{told}"
    );
    // Today's state does not depend on it.
    assert!(
        evaluate(&inventory, &Policy::upstream(), &question(""))
            .gaps
            .is_empty()
    );

    // In the middle of a rollback, only the newer kube-apiserver must report its minCompatibility; 1.32 never reports
    // one.
    let mut half = clean();
    half.instances[0].version = Some(version("v1.36.3"));
    assert!(
        judge(&half, "").gaps.iter().all(|gap| gap.required),
        "1.36 reports none"
    );
    let mut old = clean();
    for instance in &mut old.instances {
        instance.version = Some(version("v1.32.1"));
    }
    for node in &mut old.nodes {
        node.kubelet.version = Some(version("v1.31.1"));
        node.proxies.clear();
    }
    old.min_compatibility = None;
    let assessment = judge(&old, "");
    let weights: Vec<bool> = assessment.gaps.iter().map(|gap| gap.required).collect();
    assert_eq!(weights, [false]);
}

#[test]
fn an_emulated_minor_is_the_one_to_go_back_to_and_asks_nothing_of_the_nodes() {
    let mut inventory = clean();
    for instance in &mut inventory.instances {
        instance.version = Some(version("v1.37.2"));
        instance.emulated = Some(m(36));
    }
    inventory.min_compatibility = Some(m(35));
    for target in ["", "1.36"] {
        assert_eq!(back(target).check_target(&inventory), Ok(()));
        let assessment = judge(&inventory, target);
        assert_eq!(
            assessment.target.as_ref().map(|it| it.kind),
            Some(TargetKind::Rollback(m(36)))
        );
        assert_eq!(
            (assessment.verdict, about_the_move(&assessment)),
            (Verdict::Ready, vec![])
        );
    }
    let further = about_the_move(&judge(&inventory, "1.35"));
    assert!(
        further.iter().any(|(key, _)| key == "rollback/too-far"),
        "{further:?}"
    );
}

#[test]
fn bound_nodes_are_not_named_and_stand_at_the_target_in_its_column() {
    let mut inventory = clean();
    for name in ["cp-1", "web-1"] {
        at(&mut inventory, name).kubelet.version = Some(version("v1.37.2"));
    }
    at(&mut inventory, "cp-1").binding = Some(ApiserverBinding {
        kind: BindingKind::OneBinary,
        apiserver: Some(m(37)),
    });
    let assessment = judge(&inventory, "");
    let first = [("rollback/kubelet-first".to_owned(), vec!["web-1".to_owned()])];
    assert_eq!(about_the_move(&assessment), first);
    let cells: Vec<(CellState, &[String])> = assessment
        .rows
        .iter()
        .map(|row| (row.hops[0].state, row.hops[0].reasons.as_slice()))
        .collect();
    let reason = ["rollback/kubelet-first".to_owned()];
    assert_eq!(
        cells,
        [
            (CellState::Ok, &[][..]),
            (CellState::Ok, &[][..]),
            (CellState::Newer, &reason[..]),
            (CellState::Ok, &[][..])
        ]
    );
    assert_eq!(assessment.rows[0].hops[0].kubelet, Some(0));
    assert_eq!(assessment.rows[0].now.kubelet, Some(0));
}

#[test]
fn the_path_is_one_hop_down() {
    let mut inventory = clean();
    at(&mut inventory, "web-1").kubelet.version = Some(version("v1.37.2"));
    at(&mut inventory, "web-2").kubelet.version = Some(version("v1.33.0"));
    set(&mut inventory, Component::KubeScheduler, "v1.37.2");
    let question = back("");
    let policy = Policy::upstream();
    let assessment = evaluate(&inventory, &policy, &question);
    let hops = path(&inventory, &policy, &question, &assessment, None);
    let [hop] = &hops[..] else { panic!("{hops:?}") };
    assert_eq!((hop.from, hop.to, hop.verdict), (m(37), m(36), Verdict::Blocked));
    assert_eq!(
        hop.added,
        ["rollback/kube-scheduler-first", "rollback/kubelet-first"]
    );
    // 1.33 is four behind 1.37 today, and three behind 1.36.
    assert_eq!(hop.resolved, ["version-skew/kubelet-current"]);
    assert_eq!(hop.move_first, ["web-1"]);
}

#[test]
fn without_a_server_version_only_a_named_minor_is_judged() {
    let mut inventory = clean();
    inventory.instances.clear();
    at(&mut inventory, "web-1").kubelet.version = Some(version("v1.37.2"));
    assert_eq!(
        judge(&inventory, "").target.map(|it| it.kind),
        Some(TargetKind::Refused)
    );
    let named = judge(&inventory, "1.36");
    assert_eq!(about_the_move(&named)[0].0, "rollback/kubelet-first");
    assert_eq!(named.columns, []);
}
