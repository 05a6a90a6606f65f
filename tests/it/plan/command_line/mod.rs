//! Gives the binary each cluster of `plans.yaml`, and compares its plan with the one that is written there.

mod arrival;
mod cluster;
mod lockstep;
mod platforms;

use std::fmt::Write as _;

use serde::Deserialize;
use serde_json::Value;

use cluster::Cluster;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Case {
    why: String,
    server: String,
    nodes: Vec<String>,
    flags: String,
    plan: String,
}

fn line(step: &Value) -> String {
    let text = |value: &Value| value.as_str().unwrap().to_owned();
    let window = step["window"].as_u64();
    let mut line = window.map_or_default(|number| format!("window {number}: "));
    let [kind, from, to] = ["kind", "from", "to"].map(|key| text(&step[key]));
    write!(line, "{kind} {from} → {to}").unwrap();
    let nodes: Vec<_> = step["nodes"].as_array().unwrap().iter().map(text).collect();
    if !nodes.is_empty() {
        write!(line, " [{}]", nodes.join(" ")).unwrap();
    }
    if kind != "kubeProxy" && step["workload"].is_string() {
        line += " with kube-proxy";
    }
    let reason = ["kind", "minor", "rule"].map(|key| step["reason"][key].as_str()?.rsplit('/').next());
    let reason: Vec<_> = reason.into_iter().flatten().collect();
    write!(line, ", {}", reason.join(" ")).unwrap();
    if let Some(back) = step["goingBack"].as_object() {
        let (nodes, updates) = (&back["nodeRolls"], &back["kubeProxyUpdates"]);
        write!(line, ", back {nodes} nodes {updates} updates").unwrap();
    }
    line + "\n"
}

fn plan(case: &Case) -> String {
    let report = Cluster::new(&case.server, &case.nodes).json(&case.flags);
    let steps = report["plan"]["steps"].as_array().expect(&case.why);
    steps.iter().map(line).collect()
}

#[test]
fn each_plan_is_the_one_that_the_policy_asks_for() {
    let cases: Vec<Case> = serde_saphyr::from_str(include_str!("plans.yaml")).unwrap();
    assert!(!cases.is_empty());
    let wrong = cases.iter().filter_map(|case| {
        let made = plan(case);
        (made != case.plan).then(|| format!("{}\nexpected:\n{}made:\n{made}", case.why, case.plan))
    });
    let wrong: Vec<_> = wrong.collect();
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}
