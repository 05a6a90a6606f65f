//! A risk counts every node that a step moves, and a budget every node that it drains.

use std::collections::BTreeSet;

use proptest::prelude::*;
use serde_json::{Value, json};

use super::health::with_budgets;
use super::{Dump, node, texts};
use crate::support::objects::kube_proxy;
use crate::support::random;

const GROUP: &str = "eks.amazonaws.com/nodegroup";
const UBUNTU: &str = "Ubuntu 24.04";

/// A cluster at 1.34.4 in which each node has a blocking budget of its own name.
fn cluster(server: &str, nodes: &[Value]) -> Dump {
    let names = || nodes.iter().map(|it| it["metadata"]["name"].as_str().unwrap());
    let proxies = names().map(|name| kube_proxy(name, "v1.34.4").json);
    let budgets = names().map(|name| json!({"namespace": "shop", "name": name, "nodes": [name]}));
    with_budgets(
        &Dump::of(server, nodes.iter().cloned().chain(proxies)),
        &budgets.collect(),
    )
}

fn eks(nodes: &[Value]) -> Dump {
    cluster("v1.34.4-eks-3a10415", nodes)
}

fn nodes_of(report: &Value, key: &str) -> BTreeSet<String> {
    let risks = report["risks"]
        .as_array()
        .unwrap()
        .iter()
        .filter(|it| it["key"] == key);
    let nodes = risks.flat_map(|it| it["nodes"].as_array().unwrap());
    nodes.map(|it| it.as_str().unwrap().to_owned()).collect()
}

proptest! {
    #![proptest_config(random::config(48))]

    /// The command for a managed group replaces all its older nodes, excluded ones too; a host is drained by its name.
    #[test]
    fn a_node_has_the_risk_of_its_budget_in_the_steps_that_drain_it_and_no_other_has(
        (server, label, is_group) in prop::sample::select(vec![
            ("v1.34.4-eks-3a10415", GROUP, true),
            ("v1.34.4-gke.100", "cloud.google.com/gke-nodepool", true),
            ("v1.34.4", "pool", false),
        ]),
        shapes in prop::collection::vec((0..3_u8, 31..=34_u16), 2..9),
        excludes in any::<bool>(),
        flags in prop::sample::select(vec!["-t 1.35", "-t 1.36 --whole-pools=false", "-t 1.35 --finish-nodes", "-t 1.34.9 --finish-nodes"]),
    ) {
        let name = |at: usize| format!("n-{at}");
        let of = |(at, (pool, minor)): (usize, &(u8, u16))| node(&name(at), &format!("v1.{minor}.4"), UBUNTU, &[(label, &format!("p{pool}"))]);
        let nodes: Vec<Value> = shapes.iter().enumerate().map(of).collect();
        let exclude = if excludes { "--exclude node/n-0" } else { "" };
        let report = cluster(server, &nodes).report(&format!("{flags} {exclude} --pool-label {label}"));

        let mut releases: Vec<(u16, bool)> = shapes.iter().map(|(_, minor)| (*minor, false)).collect();
        let mut expected = BTreeSet::new();
        let steps = ["plan", "patchPlan"].into_iter().flat_map(|plan| report[plan]["steps"].as_array().into_iter().flatten());
        for step in steps.filter(|step| step["kind"] == "kubelets") {
            let minor: u16 = step["to"].as_str().unwrap()[2..4].parse().unwrap();
            let to = (minor, minor == 34 && flags.contains("1.34.9"));
            let is_listed = |at: usize| step["nodes"].as_array().unwrap().contains(&json!(name(at)));
            let is_taken_along = |at: usize| is_group && (0..shapes.len()).any(|it| is_listed(it) && shapes[it].0 == shapes[at].0);
            for (at, own) in releases.iter_mut().enumerate() {
                if *own < to && (is_listed(at) || is_taken_along(at)) {
                    *own = to;
                    expected.insert((name(at), step["number"].as_u64().unwrap()));
                }
            }
        }
        let risks = report["risks"].as_array().unwrap().iter().filter(|it| it["key"] == "drain/disruption-budget");
        let found = risks.flat_map(|risk| {
            let steps = risk["steps"].as_array().unwrap().iter();
            steps.map(|step| (risk["nodes"][0].as_str().unwrap().to_owned(), step.as_u64().unwrap()))
        });
        prop_assert_eq!(found.collect::<BTreeSet<_>>(), expected);
    }
}

#[test]
fn a_node_that_is_taken_along_has_the_risks_of_its_image() {
    let of = |name, pool| node(name, "v1.32.9", "Amazon Linux 2", &[(GROUP, pool)]);
    let dump = cluster(
        "v1.32.9-eks-3a10415",
        &[of("a-1", "a"), of("a-2", "a"), of("b-1", "b")],
    );
    let report = dump.report("-t 1.33 --finish-nodes --exclude node/a-2 --exclude pool/b");
    assert_eq!(
        nodes_of(&report, "node-image/last-minor"),
        ["a-1".to_owned(), "a-2".to_owned()].into()
    );
}

#[test]
fn minikube_drains_nothing() {
    let labels = [("minikube.k8s.io/name", "minikube")];
    let report =
        cluster("v1.34.4", &[node("m", "v1.34.4", UBUNTU, &labels)]).report("-t 1.35 --finish-nodes");
    assert_eq!(report["risks"], json!([]));
}

#[test]
fn only_a_node_group_of_eks_gives_up_after_fifteen_minutes() {
    for (label, is_said) in [(GROUP, true), ("karpenter.sh/nodepool", false), ("pool", false)] {
        let report = eks(&[node("a", "v1.34.4", UBUNTU, &[(label, "web")])]).report("-t 1.35 --finish-nodes");
        assert_eq!(
            texts(&report["risks"], "remediation")[0].contains("15 minutes"),
            is_said,
            "{label}"
        );
    }
}

#[test]
fn drains_that_were_asked_for_and_not_checked_fail_the_gate_in_every_format() {
    let dump = Dump::of(
        "v1.34.4-eks-3a10415",
        [node("a", "v1.34.4", UBUNTU, &[(GROUP, "web")])],
    );
    let asked = "-t 1.35 --finish-nodes --check-drains --fail-on-risk";
    for format in kubectl_skew::Format::ALL {
        let ran = dump.run(&format!("{asked} -o {format}"));
        ran.ends(2);
        let has_no_place = ["name", "csv"].contains(&format.name());
        let said = if has_no_place {
            ran.stderr.split_once("Gate fails").unwrap().1
        } else {
            &ran.stdout
        };
        let said = said.split_whitespace().collect::<Vec<_>>().join(" ");
        assert!(
            said.to_lowercase().contains("drains not checked:") && !said.contains("optional: drains"),
            "{format}: {said}"
        );
    }
    for quiet in ["--finish-nodes", "--check-drains", "--fail-on-risk"] {
        dump.run(&asked.replace(quiet, "")).ends(0);
    }
    dump.run(&format!("{asked} --allow-incomplete")).ends(0);
}

#[test]
fn a_waiver_for_budgets_accepts_those_and_no_other_on_their_nodes() {
    let budget = |namespace, name| json!({"namespace": namespace, "name": name, "nodes": ["a"]});
    let budgets = [
        budget("longhorn", "instance-manager-1"),
        budget("longhorn", "instance-manager-2"),
        budget("shop", "db"),
    ];
    let plain = Dump::of(
        "v1.34.4-eks-3a10415",
        [node("a", "v1.34.4", UBUNTU, &[(GROUP, "web")])],
    );
    let dump = with_budgets(&plain, &json!(budgets));
    let waived = |fields: &str| {
        let file = dump.write("accept.yaml", &format!("{{until: 2999-12-31, {fields}}}\n"));
        dump.run(&format!("-t 1.35 --finish-nodes --fail-on-risk --accept {file}"))
    };
    let key = "key: drain/disruption-budget";
    for (list, code, is_unmatched) in [
        ("'longhorn/*', shop/db", 0, false),
        ("'longhorn/*'", 2, false),
        ("longhorn/instance-manager-1, 'shop/*'", 2, false),
        ("longhorn/instance-manager-1", 2, false),
        ("'long/*', shop/d", 2, true),
    ] {
        let ran = waived(&format!("{key}, budgets: [{list}]"));
        ran.ends(code);
        assert_eq!(
            ran.stderr.contains("Warning"),
            is_unmatched,
            "{list}: {}",
            ran.stderr
        );
    }
    waived(&format!("{key}, budgets: []")).fails("budgets is empty");
    waived(&format!("{key}, budgets: [db]")).fails("NAMESPACE/NAME");
    waived(&format!("{key}, budgets: [shop/db], nodes: [a]")).fails("not several");
    waived("key: node/cordoned, budgets: [shop/db]").fails("only a waiver of drain/disruption-budget");
}

#[test]
fn a_step_that_drains_nothing_says_nothing_of_a_drain() {
    let labels = [
        ("node-role.kubernetes.io/control-plane", ""),
        ("node.openshift.io/os_id", "rhcos"),
    ];
    for (hosts, drains) in [(&["a"][..], false), (&["a", "b"], true)] {
        let nodes = hosts.iter().map(|name| node(name, "v1.34.4", "", &labels));
        let runbook = Dump::of("v1.34.4", nodes).run("-t 1.35 -o runbook").stdout;
        assert!(runbook.contains("restarts the nodes"), "{runbook}");
        assert_eq!(runbook.contains("drains and restarts"), drains, "{runbook}");
    }
    for (system, title) in [
        ("Talos (v1.13.0)", "cannot be upgraded"),
        (UBUNTU, "cannot be drained or upgraded"),
    ] {
        let mut nodes = ["a", "b"].map(|name| node(name, "v1.34.4", system, &[]));
        nodes[1]["status"]["conditions"][0]["status"] = "False".into();
        assert_eq!(
            Dump::of("v1.34.4", nodes).risks("-t 1.35 --finish-nodes"),
            [format!("node b is NotReady, and {title}")]
        );
    }
}
