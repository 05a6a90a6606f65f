//! Tests of waivers: what they cover, what they change, and what they never change.

use jiff::civil::Date;
use kubectl_skew::Judgement;
use kubectl_skew::inventory::Inventory;
use kubectl_skew::plan::PlanOptions;
use kubectl_skew::policy::evaluate;
use kubectl_skew::policy::platforms::PolicyChoice;
use kubectl_skew::policy::question::{FailOn, Question};
use kubectl_skew::policy::rules;
use kubectl_skew::policy::skew_policy::Policy;
use kubectl_skew::policy::verdict::{Severity, Verdict};
use kubectl_skew::policy::waivers::{Waiver, WaiverState, Waivers};
use kubectl_skew::render::{Format, Style, notes, sentences};
use kubectl_skew::report::{Mode, Source};
use kubectl_skew::{Options, judge_inventory};
use proptest::prelude::*;

use crate::policy::properties::{a_policy, a_question, inventory};
use crate::support::fixtures::{cluster, kube_proxy, node, question, with_proxy};
use crate::support::random;

const CURRENT: &str = "version-skew/kubelet-current";

fn today() -> Date {
    "2026-12-01".parse().expect("a day")
}

fn waiver(key: &str, nodes: &[&str], until: &str) -> Waiver {
    Waiver {
        key: key.to_owned(),
        nodes: nodes.iter().map(|node| (*node).to_owned()).collect(),
        until: (!until.is_empty()).then(|| until.to_owned()),
        reason: Some("it is replaced soon".to_owned()),
        file: "waivers.yaml".to_owned(),
        line: 3,
        ..Waiver::default()
    }
}

fn accepting(question: Question, list: Vec<Waiver>) -> Question {
    Question {
        waivers: Waivers { list, today: today() },
        ..question
    }
}

/// A report about two kubelets that are out of policy today and one that is not, with these waivers.
fn report(inventory: &Inventory, policy: &Policy, question: &Question) -> Judgement {
    let options = Options::of_stages(
        question.clone(),
        PolicyChoice::File(policy.clone()),
        PlanOptions::default(),
    );
    judge_inventory(inventory.clone(), Source::of(Mode::Live), &options, &[]).expect("the question fits")
}

fn judged(list: Vec<Waiver>) -> Judgement {
    let mut pooled = node("gpu-1", "v1.30.1");
    pooled.pool = Some("gpu".to_owned());
    let nodes = vec![pooled, node("old-1", "v1.31.1"), node("web-1", "v1.36.0")];
    let question = accepting(question(""), list);
    report(&cluster("v1.36.0", nodes), &Policy::upstream(), &question)
}

#[test]
fn a_finding_is_accepted_only_where_all_of_it_is() {
    let in_pool = Waiver {
        pool: Some("gpu".to_owned()),
        ..waiver(CURRENT, &[], "2026-12-01")
    };
    for (list, passes) in [
        (vec![], false),
        (vec![waiver(CURRENT, &[], "2026-12-01")], true),
        (vec![waiver("kubelet-current", &[], "2026-12-01")], true),
        (vec![waiver(CURRENT, &["gpu-1"], "2026-12-31")], false),
        (vec![waiver(CURRENT, &["gpu-1", "old-1"], "2026-12-31")], true),
        (vec![in_pool.clone()], false),
        (vec![in_pool, waiver(CURRENT, &["old-1"], "2026-12-31")], true),
        (vec![waiver(CURRENT, &[], "2026-11-30")], false),
        (vec![waiver(CURRENT, &[], "")], false),
        (vec![waiver(CURRENT, &[], "2026-13-01")], false),
        (vec![waiver(CURRENT, &[], "2026-12-31T00:00:00")], false),
        (
            vec![waiver("version-skew/kubelet-post-upgrade", &[], "2026-12-31")],
            false,
        ),
    ] {
        let report = judged(list.clone());
        assert_eq!(report.gate.passed, passes, "{list:?}");
        assert_eq!(report.gate.exit_code, if passes { 0 } else { 2 }, "{list:?}");
        assert_eq!(
            report.in_policy,
            Some(false),
            "a waiver changes nothing about today"
        );
        let finding = report
            .findings
            .iter()
            .find(|finding| finding.key == CURRENT)
            .unwrap();
        assert_eq!(finding.fails_gate, !passes);
    }
}

#[test]
fn a_waiver_that_does_not_hold_is_told_with_its_line_and_what_to_write() {
    for (waiver, state, note) in [
        (
            waiver(CURRENT, &[], "2026-11-30"),
            WaiverState::Expired,
            "the waiver of version-skew/kubelet-current ended on 2026-11-30; fix the finding and remove the waiver, or \
             write a later date: until: YYYY-MM-DD",
        ),
        (
            waiver(CURRENT, &[], ""),
            WaiverState::Undated,
            "the waiver of version-skew/kubelet-current has no date and does not apply; write until: YYYY-MM-DD",
        ),
        (
            waiver(CURRENT, &[], "31.12.2026"),
            WaiverState::WrongDate,
            "\"31.12.2026\" is not a date, so the waiver of version-skew/kubelet-current does not apply; write until: \
             YYYY-MM-DD",
        ),
        (
            waiver("version-skew/kubelet-curent", &[], "2026-12-31"),
            WaiverState::UnknownKey,
            "no rule has the key \"version-skew/kubelet-curent\"; write key: version-skew/kubelet-current",
        ),
        (
            waiver("kubelet-curent", &[], "2026-12-31"),
            WaiverState::UnknownKey,
            "no rule has the key \"kubelet-curent\"; write key: version-skew/kubelet-current",
        ),
        (
            waiver("version-skew/no-legal-plan", &[], "2026-12-31"),
            WaiverState::NotAcceptable,
            "version-skew/no-legal-plan cannot be accepted, because no plan is then legal; remove the waiver, and fix \
             what the plan names",
        ),
        (
            waiver("target", &[], "2026-12-31"),
            WaiverState::NotAcceptable,
            "target: what was not assessed cannot be accepted; remove the waiver, and give --allow-incomplete to let the \
             gate pass without it",
        ),
        (
            waiver("version-skew/kube-proxy-behind", &["a", "b"], "2026-12-31"),
            WaiverState::Unmatched,
            "the waiver of version-skew/kube-proxy-behind on a, b matches no finding in this run",
        ),
        (
            waiver(CURRENT, &["gpu-1", "gone-1"], "2026-12-31"),
            WaiverState::Accepted,
            "the waiver of version-skew/kubelet-current matches no finding on gone-1 in this run",
        ),
    ] {
        let report = judged(vec![waiver]);
        assert_eq!(report.accepted[0].state, state);
        assert_eq!(
            sentences::waiver_notes([&*report]),
            [format!("waivers.yaml, line 3: {note}")]
        );
    }
    let report = judged(vec![waiver(CURRENT, &["gpu-1"], "2026-12-31")]);
    assert!(sentences::waiver_notes([&*report]).is_empty());
}

#[test]
fn no_waiver_accepts_what_was_not_assessed() {
    let inventory = cluster("v1.36.0", Vec::new());
    let question = accepting(question("1.37"), vec![waiver("versions", &[], "2026-12-31")]);
    let report = report(&inventory, &Policy::upstream(), &question);
    assert_eq!((report.verdict, report.gate.passed), (Verdict::Unknown, false));
}

/// With every blocker accepted, an obstacle of the plan is still a blocker, because it cannot be accepted.
#[test]
fn a_plan_that_stops_blocks_whatever_is_accepted() {
    use kubectl_skew::policy::evidence::NoLegalPlan;
    let nodes = vec![node("old-1", "v1.30.1")];
    let post = waiver("version-skew/kubelet-post-upgrade", &[], "2026-12-31");
    let question = accepting(question("1.37"), vec![post]);
    let assessment = evaluate(&cluster("v1.36.0", nodes), &Policy::upstream(), &question);
    assert!(assessment.gate.passed);
    let stop = NoLegalPlan {
        before: None,
        object: None,
        rule: None,
    };
    let stopped = assessment.without_a_plan(stop, &question);
    assert_eq!(stopped.verdict, Verdict::Blocked);
    assert!(!stopped.gate.passed);
    assert!(
        stopped
            .findings
            .iter()
            .any(|finding| finding.key() == "version-skew/no-legal-plan")
    );
}

fn a_waiver() -> impl Strategy<Value = Waiver> {
    let keys: Vec<&str> = rules::ALL
        .iter()
        .map(|rule| rule.key())
        .chain(["target", "versions", "typo"])
        .collect();
    let days = vec!["2026-11-30", "2026-12-01", "2999-12-31", "", "soon"];
    let nodes = prop::collection::vec("node-[0-5]", 0..4);
    let parts = (
        prop::sample::select(keys),
        nodes,
        prop::option::of("[ab]"),
        prop::sample::select(days),
    );
    parts.prop_map(|(key, nodes, pool, until)| {
        let nodes = if pool.is_some() { Vec::new() } else { nodes };
        let nodes: Vec<&str> = nodes.iter().map(String::as_str).collect();
        Waiver {
            pool,
            ..waiver(key, &nodes, until)
        }
    })
}

/// The text that a reader of that format sees, without escapes of the markup.
fn told(report: &Judgement, format: Format) -> String {
    let mut out = Vec::new();
    let style = Style {
        utf8: true,
        ..Style::default()
    };
    report
        .write_styled(format, &style, &mut out)
        .expect("a vector takes all");
    let text = String::from_utf8(out).expect("a report is text")
        + &notes(report, format, &Style::default()).join("\n");
    text.replace("&lt;", "<").replace("&gt;", ">").replace('\\', "")
}

proptest! {
    #![proptest_config(random::config(40))]

    #[test]
    fn a_waiver_changes_no_verdict_and_no_format_hides_one(
        inventory in inventory(),
        question in a_question(),
        policy in a_policy(),
        list in prop::collection::vec(a_waiver(), 0..6),
        fail_on in prop::sample::select(vec![None, Some(FailOn::Severity(Severity::Warning))]),
    ) {
        // A target that looks like a typo is an error, and gives no report.
        let target = question.target.clone().filter(|_| question.check_target(&inventory).is_ok());
        // So is a rollout list that matches no node.
        let rollout = question.rollout.clone().filter(|names| inventory.nodes.iter().any(|it| names.contains(&it.name)));
        let question = Question { target, rollout, fail_on, ..question };
        let plain = report(&inventory, &policy, &question);
        let waived = report(&inventory, &policy, &accepting(question, list.clone()));
        prop_assert_eq!(waived.verdict, plain.verdict);
        prop_assert_eq!(waived.in_policy, plain.in_policy);
        prop_assert_eq!(&waived.path, &plain.path);
        let keys = |report: &Judgement| -> Vec<String> {
            report.findings.iter().map(|finding| finding.key.clone()).collect()
        };
        prop_assert_eq!(keys(&waived), keys(&plain));
        // With waivers the gate passes only if every finding at the threshold is accepted and nothing required is
        // missing.
        if waived.gate.passed && !plain.gate.passed {
            prop_assert!(plain.verdict != Verdict::Unknown || plain.gate.allow_incomplete);
            for finding in waived.findings.iter().filter(|finding| waived.gate.fails_on(finding.severity)) {
                prop_assert!(waived.waivers_of(finding).next().is_some(), "{}", finding.key);
            }
        }
        prop_assert!(waived.gate.passed || !plain.gate.passed);
        prop_assert_eq!(waived.accepted.len(), list.len());
        for accepted in waived.accepted.iter().filter(|accepted| accepted.state == WaiverState::Accepted) {
            let until = accepted.waiver.until.as_deref().unwrap();
            for format in Format::ALL {
                let text = told(&waived, format);
                for part in [&accepted.waiver.key, until, "it is replaced soon"] {
                    prop_assert!(text.contains(part), "{format} hides {part} of {accepted:?}");
                }
            }
        }
    }
}

#[test]
fn a_waiver_for_nodes_does_not_cover_a_finding_without_nodes() {
    let question = accepting(
        question("1.38"),
        vec![waiver(rules::path::UPGRADE_PATH.name, &["a"], "2026-12-31")],
    );
    let judged = evaluate(
        &cluster("v1.36.0", vec![node("a", "v1.36.0")]),
        &Policy::upstream(),
        &question,
    );
    assert!(!judged.accepted.covers(&judged.findings[0]));
}

#[test]
fn a_waiver_for_one_pair_is_about_no_other() {
    let pair = |node: &str| format!("version-skew/kube-proxy-kubelet/{node}");
    let nodes = ["a", "b"].map(|name| with_proxy(node(name, "v1.36.0"), "v1.32.0"));
    let list = ["2026-12-31", "2026-01-01"].map(|until| waiver(&pair("a"), &[], until));
    let found = evaluate(
        &cluster("v1.36.0", nodes.into()),
        &Policy::upstream(),
        &accepting(question(""), list.into()),
    );
    let is_about = |index: usize, node| {
        found.accepted.waivers[index].is_about(&rules::apart::KUBE_PROXY_KUBELET, &pair(node))
    };
    assert!(is_about(0, "a") && !is_about(0, "b") && !is_about(1, "a"));
    assert_eq!(found.accepted.waivers[0].nodes, ["a"]);
}

#[test]
fn a_waiver_for_nodes_does_not_cover_a_pod_without_a_node() {
    for (key, proxy, rollback) in [
        ("version-skew/kube-proxy-behind", "v1.32.0", false),
        ("rollback/kube-proxy-first", "v1.36.0", true),
    ] {
        let mut inventory = cluster("v1.36.0", vec![with_proxy(node("a", "v1.35.0"), proxy)]);
        inventory.stray_proxies.push(kube_proxy(None, proxy));
        for nodes in [&[][..], &["a"]] {
            let question = accepting(
                Question {
                    rollback,
                    ..question("")
                },
                vec![waiver(key, nodes, "2026-12-31")],
            );
            let found = evaluate(&inventory, &Policy::upstream(), &question);
            assert_eq!(
                found.accepted.covers(&found.findings[0]),
                nodes.is_empty(),
                "{key} {nodes:?}"
            );
        }
    }
}
