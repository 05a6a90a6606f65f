//! Tests of SARIF, read by serde-sarif.

use std::collections::BTreeSet;

use kubectl_skew::Judgement;
use kubectl_skew::policy::rules::{self};
use kubectl_skew::render::Format;
use kubectl_skew::report::Location;
use serde_json::Value;
use serde_sarif::sarif::{ResultLevel, Run, Sarif};

use crate::render::samples;
use crate::render::samples::Sample;
use crate::render::{piped, rendered};
use crate::support::reading::hostile::PAGE;

fn run(report: &Judgement) -> Run {
    let mut log: Sarif = serde_json::from_str(&rendered(report, Format::Sarif, &piped())).unwrap();
    assert_eq!(log.runs.len(), 1);
    log.runs.remove(0)
}

#[test]
fn every_result_has_what_code_scanning_insists_on() {
    for (name, report) in samples::all() {
        let run = run(&report);
        let described = run.tool.driver.rules.unwrap();
        let ids: Vec<&str> = described.iter().map(|rule| rule.id.as_str()).collect();
        let (of_rules, of_risks) = ids.split_at(rules::ALL.len());
        assert!(
            of_rules
                .iter()
                .copied()
                .eq(rules::ALL.iter().map(|rule| rule.key()))
        );
        assert!(of_risks.contains(&"drain/disruption-budget"), "{of_risks:?}");
        let mut prints = BTreeSet::new();
        let results = run.results.unwrap();
        for result in &results {
            let rule = result.rule_id.as_ref().unwrap();
            let index = usize::try_from(result.rule_index.unwrap()).unwrap();
            assert_eq!(&described[index].id, rule, "{name}");
            assert!(!result.message.text.as_ref().unwrap().is_empty());
            let location = &result.locations.as_ref().unwrap()[0];
            let physical = location.physical_location.as_ref().unwrap();
            let uri = physical.artifact_location.as_ref().unwrap().uri.as_ref().unwrap();
            assert!(
                uri.chars()
                    .all(|c| c.is_ascii_graphic() && !"<>\"[]{}|\\^`".contains(c)),
                "{name}: {uri}"
            );
            assert!(physical.region.as_ref().unwrap().start_line.unwrap() >= 1);
            let print = result.partial_fingerprints.as_ref().unwrap()["primaryLocationLineHash"].clone();
            assert!(prints.insert(print.clone()), "{name}: {print} appears twice");
        }
    }
}

/// The official schema, which is part of the crate that reads it.
#[test]
fn every_log_meets_the_official_schema() {
    let metadata = std::process::Command::new(env!("CARGO"))
        .args(["metadata", "--format-version", "1", "--locked"])
        .output()
        .unwrap();
    let metadata: Value = serde_json::from_slice(&metadata.stdout).unwrap();
    let packages = metadata["packages"].as_array().unwrap();
    let reader = packages
        .iter()
        .find(|package| package["name"] == "serde-sarif")
        .unwrap();
    let manifest = std::path::Path::new(reader["manifest_path"].as_str().unwrap());
    let schema = std::fs::read_to_string(manifest.with_file_name("src/schema.json")).unwrap();
    // Its pattern for `language`, which we do not write, has a stray bracket that the validator refuses.
    let schema: Value = serde_json::from_str(&schema.replace("{2}]?$", "{2}$")).unwrap();
    let schema = jsonschema::validator_for(&schema).unwrap();
    for (name, report) in samples::all() {
        let mut log: Value = serde_json::from_str(&rendered(&report, Format::Sarif, &piped())).unwrap();
        let errors: Vec<String> = schema.iter_errors(&log).map(|error| error.to_string()).collect();
        assert!(errors.is_empty(), "{name}: {errors:?}");
        log["runs"][0]["tool"]["driver"]["name"] = Value::Null;
        assert!(!schema.is_valid(&log), "{name}: a tool without a name is valid");
    }
}

#[test]
fn a_result_a_rule_and_pool_with_the_numbers_of_that_pool() {
    let report = samples::blocked();
    let results = run(&report).results.unwrap();
    let of = |pool: &str| -> Vec<Value> {
        let results = results.iter().map(|result| serde_json::to_value(result).unwrap());
        let is_it = |result: &Value| {
            result["properties"]["pool"] == pool && result["ruleId"] == "version-skew/kubelet-post-upgrade"
        };
        results.filter(is_it).collect()
    };
    let (gpu, spot) = (of("gpu"), of("spot"));
    assert_eq!((gpu.len(), spot.len()), (1, 1));
    assert_eq!(gpu[0]["properties"]["nodeCount"], 1);
    assert_eq!(spot[0]["properties"]["nodeCount"], 12);
    let message = spot[0]["message"]["text"].as_str().unwrap();
    assert!(
        message.starts_with(
            "pool spot: 12 of 12 kubelets would be too old for 1.37. kubelet 1.32 (spot-arm-01, \
             spot-arm-02, spot-arm-03, spot-arm-04, spot-arm-05 and 7 more) would be 5 minor versions behind 1.37 \
             (limit 3). Upgrade"
        ),
        "{message}"
    );
    let place = &spot[0]["locations"][0];
    assert_eq!(
        place["physicalLocation"]["artifactLocation"]["uri"],
        "cluster/prod-eu-1/pool/spot.yaml"
    );
    assert_eq!(place["logicalLocations"][0]["fullyQualifiedName"], "pool/spot");
}

#[test]
fn what_is_on_no_listed_node_is_a_result_of_its_own() {
    let mut sample = Sample::blocked();
    sample.nodes.retain(|node| node.meta.name != "gpu-a-7");
    let results = run(&sample.to("1.37")).results.unwrap();
    let rest = results.iter().map(|result| serde_json::to_value(result).unwrap());
    let rest: Vec<Value> = rest
        .filter(|result| result["ruleId"] == "version-skew/kube-proxy-post-upgrade")
        .filter(|result| result["properties"]["pool"] != "spot")
        .collect();
    assert_eq!(rest.len(), 1);
    assert_eq!(rest[0]["properties"]["pool"], Value::Null);
    assert_eq!(
        rest[0]["locations"][0]["logicalLocations"][0]["fullyQualifiedName"],
        "kube-proxy"
    );
}

#[test]
fn levels_follow_severities() {
    let results = run(&samples::blocked()).results.unwrap();
    let level = |rule: &str| {
        results
            .iter()
            .find(|result| result.rule_id.as_deref() == Some(rule))
            .and_then(|result| result.level)
    };
    assert_eq!(
        level("version-skew/kubelet-post-upgrade"),
        Some(ResultLevel::Error)
    );
    assert_eq!(level("version-skew/kubelet-current"), Some(ResultLevel::Warning));
    assert_eq!(level("version-skew/virtual-nodes"), Some(ResultLevel::Note));
}

#[test]
fn fingerprints_know_the_object_and_nothing_that_changes() {
    let prints = |report: &Judgement| -> BTreeSet<String> {
        let results = run(report).results.unwrap();
        results
            .into_iter()
            .map(|result| result.partial_fingerprints.unwrap()["primaryLocationLineHash"].clone())
            .collect()
    };
    let mut later = Sample::blocked();
    later.nodes[0].kubelet_version = Some("v1.29.1".to_owned());
    later.source.captured_at = Some("2027-01-01T00:00:00Z".to_owned());
    assert_eq!(prints(&samples::blocked()), prints(&later.to("1.36")));
}

#[test]
fn a_dump_is_pointed_at_and_a_live_object_has_a_path_that_stands_for_it() {
    let uris = |report: &Judgement| -> Vec<String> {
        let results = run(report).results.unwrap();
        results
            .iter()
            .map(|result| {
                let physical = result.locations.as_ref().unwrap()[0]
                    .physical_location
                    .as_ref()
                    .unwrap();
                let line = physical.region.as_ref().unwrap().start_line.unwrap();
                format!(
                    "{}:{line}",
                    physical.artifact_location.as_ref().unwrap().uri.as_ref().unwrap()
                )
            })
            .collect()
    };
    assert!(uris(&samples::today()).contains(&"nodes.json:12".to_owned()));
    assert!(uris(&samples::blocked()).contains(&"cluster/prod-eu-1/pool/gpu.yaml:1".to_owned()));
}

#[test]
fn gaps_are_notifications_and_a_required_one_fails_the_invocation() {
    for (report, successful, gaps) in [
        (samples::unknown(), false, 3),
        (samples::blocked(), true, 1),
        (samples::ready(), true, 0),
    ] {
        let invocation = run(&report).invocations.unwrap().remove(0);
        assert_eq!(invocation.execution_successful, successful);
        assert_eq!(invocation.tool_execution_notifications.unwrap().len(), gaps);
    }
}

#[test]
fn hostile_names_are_listed_and_act_nowhere() {
    let results = run(&samples::hostile()).results.unwrap();
    let results = results.iter().map(|result| serde_json::to_value(result).unwrap());
    let of_rule = results.filter(|result| result["ruleId"] == "version-skew/kubelet-post-upgrade");
    let nodes = of_rule.flat_map(|result| result["properties"]["firstNodes"].as_array().unwrap().clone());
    let nodes: BTreeSet<String> = nodes.map(|name| name.as_str().unwrap().to_owned()).collect();
    assert!(
        nodes.len() >= 10 && nodes.iter().all(|name| PAGE.iter().any(|(raw, _)| raw == name)),
        "{nodes:?}"
    );
}

#[test]
fn five_thousand_nodes_are_less_than_two_megabytes() {
    let mut sample = Sample::of("v1.34.3");
    for number in 0..5_000 {
        let name = format!("node-{number:04}.with-a-long-name.eu-central-1.compute.internal.example");
        // Each pool has nodes that are too old and too new, by their kubelets and by their kube-proxies.
        let (kubelet, kube_proxy) = [(30, 35), (35, 30)][number % 2];
        let [kubelet, kube_proxy] =
            [kubelet, kube_proxy].map(|minor| format!("v1.{minor}.6-of-node-{number}"));
        sample.node(&name, &format!("pool-{:02}", number / 100), &kubelet, &kube_proxy);
        let file = "must-gather/cluster-scoped-resources/core/nodes.json";
        sample
            .source
            .locations
            .push(Location::new(format!("node/{name}"), file, number as u64 + 1));
    }
    let report = sample.to("1.37");
    assert!(report.findings.len() >= 6, "as many as a mixed cluster can have");
    let text = rendered(&report, Format::Sarif, &piped());
    let log: Value = serde_json::from_str(&text).unwrap();
    let results = log["runs"][0]["results"].as_array().unwrap();
    let nodes = results
        .iter()
        .map(|result| result["properties"]["nodeCount"].as_u64().unwrap());
    assert!(nodes.sum::<u64>() >= 5_000, "the nodes are in it");
    assert!(text.len() < 2_000_000, "{}", text.len());
}

#[test]
fn a_message_is_made_of_whole_sentences() {
    let mut results = run(&samples::blocked()).results.unwrap().into_iter();
    let result = results.find(|it| it.rule_id.as_deref() == Some("version-skew/kubelet-post-upgrade"));
    let message = result.unwrap().message.text.unwrap();
    assert_eq!(
        message,
        "pool gpu: 1 kubelet would be too old for 1.37. kubelet 1.30 (gpu-a-7) would be 7 minor \
         versions behind 1.37 (limit 3). Upgrade the kubelets of these nodes now: upgrade or \
         replace each node by the procedure of your platform. \
         Drain the node first, unless the platform does."
    );
}
