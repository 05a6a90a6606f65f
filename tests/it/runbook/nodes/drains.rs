//! On every platform, the field `drain` of a step, the risks of budgets and the runbook agree on what is drained.

use serde_json::{Value, json};

use crate::runbook::support::clusters::{MANAGED, Page, SELF_MANAGED, node, of, run};
use crate::runbook::support::world::{Case, on_each, steps};

/// The report for the cluster, if each node has a blocking budget of its own name.
fn report_with_budgets(case: &Case) -> Value {
    let plain = case.world.report(&case.words);
    let names = plain["nodes"].as_array().unwrap().iter().map(|it| &it["name"]);
    let budgets = names.map(|name| json!({"namespace": "shop", "name": name, "nodes": [name]}));
    let mut saved: Value = serde_json::from_str(&case.world.ask("save -")).unwrap();
    saved["kubectl-skew"]["extras"]["budgets"] = budgets.collect();
    let server = &of(case.platform).server;
    let ran = run(
        &saved,
        server,
        case.words.split_whitespace().chain(["-o", "json"]),
    );
    serde_json::from_slice(&ran.stdout).unwrap()
}

fn agree(case: &Case) -> bool {
    let report = report_with_budgets(case);
    let risks = report["risks"].as_array().unwrap().iter();
    let budgets = risks.filter(|it| it["key"] == "drain/disruption-budget");
    let held: Vec<&Value> = budgets.flat_map(|it| it["steps"].as_array().unwrap()).collect();
    let page = Page(case.world.ask(&format!("{} -o runbook", case.words)));
    for (step, printed) in steps(&report).into_iter().zip(page.steps()) {
        let drains = step["drain"] == true;
        assert_eq!(drains, held.contains(&&step["number"]), "{step:#}");
        let is_by_hand = printed.blocks().iter().any(|it| it.contains("kubectl drain"));
        assert!(drains || !is_by_hand, "{}", printed.0);
        assert!(
            !drains || !["fargate", "minikube"].contains(&case.platform),
            "{step:#}"
        );
    }
    !held.is_empty()
}

#[test]
fn a_step_drains_exactly_if_the_budget_of_a_node_can_hold_it() {
    on_each(&[&MANAGED[..], &SELF_MANAGED, &["minikube"]].concat(), 2, agree);
}

#[test]
fn the_fix_for_a_kubelet_says_to_drain() {
    let cluster = of("eks").with([node("old", "v1.30.1"), node("limit", "v1.31.1")]);
    for words in ["-t 1.35", "--rollback"] {
        let report = cluster.report(words);
        let findings = report["findings"].as_array().unwrap().iter();
        let findings: Vec<_> = findings
            .filter(|it| it["key"].to_string().contains("kubelet"))
            .collect();
        assert!(!findings.is_empty());
        for finding in findings {
            let text = finding.to_string().to_lowercase();
            assert!(
                text.contains("drain the node first, unless the platform does"),
                "{text}"
            );
        }
    }
}
