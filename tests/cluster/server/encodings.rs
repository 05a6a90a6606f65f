//! Tests that protobuf and JSON, live and saved, give the same report.

use std::collections::BTreeSet;
use std::process::{Child, Command, Stdio};
use std::{io::BufRead, io::BufReader};

use serde_json::{Map, Value, json};

use crate::server::control_planes::SINGLE;
use crate::server::mixed;
use crate::support::Kubeconfig;
use crate::support::control_plane::Scenario;
use crate::support::front::JsonOnly;
use crate::support::objects::node;
use crate::support::outcome::Program;
use crate::support::servers::binaries;

/// A `kubectl proxy`; it ends when this is dropped.
struct Proxy {
    child: Child,
    address: String,
}

impl Proxy {
    fn start(cluster: &Scenario<'_>) -> Self {
        let mut child = Command::new(binaries("1.37").join("kubectl"))
            .args(["proxy", "--port=0"])
            .env("KUBECONFIG", cluster.admin().path)
            .stdin(Stdio::null())
            .stdout(Stdio::piped())
            .spawn()
            .unwrap();
        let mut line = String::new();
        BufReader::new(child.stdout.take().unwrap())
            .read_line(&mut line)
            .unwrap();
        let address = line.trim().rsplit(' ').next().unwrap().to_owned();
        Self { child, address }
    }
}

impl Drop for Proxy {
    fn drop(&mut self) {
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}

/// The report without its source.
pub(crate) fn judgement(mut report: Value) -> Value {
    for field in ["source", "kubectl"] {
        assert!(
            report.as_object_mut().unwrap().remove(field).is_some(),
            "no {field}"
        );
    }
    // The verdict line contains the name of the cluster.
    let summary = report["summary"].as_object_mut().unwrap();
    assert!(summary.remove("text").is_some(), "no summary.text");
    for instance in report["controlPlane"]["instances"].as_array_mut().unwrap() {
        assert!(instance.as_object_mut().unwrap().remove("from").is_some());
    }
    // A dump has no context, so its commands take one from a variable.
    let text = report
        .to_string()
        .replace(r#": \"${CONTEXT:?}\" &&\n"#, "")
        .replace(r#"\"${CONTEXT:?}\" "#, "")
        .replace(r#"--context \"$CONTEXT\""#, "--context test");
    serde_json::from_str(&text).unwrap()
}

/// Asserts that two reports are equal, and prints the differences.
pub(crate) fn assert_same(one: &Value, other: &Value, what: &str) {
    let mut places = Vec::new();
    differences(one, other, "", &mut places);
    assert!(places.is_empty(), "{what}:\n{}", places.join("\n"));
}

fn differences(one: &Value, other: &Value, place: &str, places: &mut Vec<String>) {
    match (one, other) {
        (Value::Object(one), Value::Object(other)) => {
            let keys: BTreeSet<_> = one.keys().chain(other.keys()).collect();
            for key in keys {
                let of = |map: &Map<String, Value>| map.get(key).cloned().unwrap_or_default();
                differences(&of(one), &of(other), &format!("{place}/{key}"), places);
            }
        }
        (Value::Array(one), Value::Array(other)) if one.len() == other.len() => {
            for (index, (one, other)) in one.iter().zip(other).enumerate() {
                differences(one, other, &format!("{place}/{index}"), places);
            }
        }
        (one, other) if one == other => {}
        (one, other) => places.push(format!("{place}: {one} and {other}")),
    }
}

#[test]
fn a_server_that_answers_json_gives_the_same_report() {
    let cluster = SINGLE.scenario(mixed::cluster());
    let proxy = Proxy::start(&cluster);
    let gateway = JsonOnly::start(proxy.address.clone());
    let through = Kubeconfig::write(
        &cluster.directory().join("gateway.kubeconfig"),
        &json!({"server": format!("http://{}", gateway.address)}),
        &json!({}),
    );
    for pages in ["500", "3"] {
        let arguments = ["--target", "1.38", "--chunk-size", pages];
        let mut protobuf = cluster.skew().args(arguments).report().json;
        let mut json = Program::skew(&through).args(arguments).report().json;
        for report in [&mut protobuf, &mut json] {
            report["source"]["apiServer"] = Value::Null;
        }
        assert_same(&json, &protobuf, pages);
    }
    assert!(gateway.wishes() > 0, "protobuf was never asked for");
}

#[test]
fn what_kubectl_saves_is_judged_like_the_cluster() {
    let cluster = SINGLE.scenario(mixed::cluster());
    let live = judgement(cluster.skew().args(["--target", "1.38"]).report().json);
    for format in ["json", "yaml"] {
        let get = ["get", "nodes,pods,leases", "-A", "-o", format];
        let objects = save(
            &cluster,
            &format!("objects.{format}"),
            cluster.kubectl().args(get),
        );
        let version = save(
            &cluster,
            &format!("version.{format}"),
            cluster.kubectl().args(["version", "-o", format]),
        );
        let dump = Program::skew_alone()
            .args(["-f", &objects, "-f", &version, "--target", "1.38"])
            .report();
        assert_same(&judgement(dump.json), &live, format);
    }
}

#[test]
fn what_save_writes_is_judged_like_the_cluster() {
    let cluster = SINGLE.scenario(mixed::cluster());
    let live = judgement(cluster.skew().args(["--target", "1.38"]).report().json);
    let path = cluster.directory().join("saved.json");
    cluster.skew().arg("save").arg(&path).run().success();
    let saved = Program::skew_alone()
        .args(["--target", "1.38", "-f"])
        .arg(&path)
        .report();
    assert_same(&judgement(saved.json), &live, "saved");
    // kubectl can read the List.
    let names = cluster
        .kubectl()
        .args(["get", "-o", "name", "-f"])
        .arg(&path)
        .run();
    assert!(names.stdout.contains("node/web-1"), "{names:#?}");

    let redacted = cluster.directory().join("redacted.json");
    cluster
        .skew()
        .args(["save", "--redact"])
        .arg(&redacted)
        .run()
        .success();
    let text = std::fs::read_to_string(&redacted).unwrap();
    for name in ["web-1", "gke-2", "odd-4", "cp-1"] {
        assert!(!text.contains(name), "{name} is in the redacted snapshot");
    }
    let hidden = Program::skew_alone()
        .args(["--target", "1.38", "-f"])
        .arg(&redacted)
        .report();
    let counts = |report: &Value| -> Vec<(String, usize)> {
        let findings = report["findings"].as_array().unwrap().iter();
        findings
            .map(|one| (one["key"].to_string(), one["nodes"].as_array().unwrap().len()))
            .collect()
    };
    assert_eq!(counts(&hidden.json), counts(&live));
}

/// Writes the output of a program to a file.
pub(crate) fn save(cluster: &Scenario<'_>, name: &str, program: Program) -> String {
    let path = cluster.directory().join(name);
    std::fs::write(&path, program.run().success()).unwrap();
    path.to_str().unwrap().to_owned()
}

#[test]
fn the_provider_of_a_node_is_read_from_protobuf() {
    let node = node("n1", "v1.37.0").with("/spec/providerID", "kind://docker/demo/n1".into());
    let cluster = SINGLE.scenario([node]);
    let outcome = cluster
        .kubectl()
        .args(["skew", "--target=next", "-orunbook"])
        .run();
    assert!(outcome.stdout.contains("kind has no upgrade"), "{outcome:?}");
}
