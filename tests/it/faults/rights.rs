//! The RBAC rules that ship with the plugin are those that a refused report asks for.

use std::collections::BTreeSet;

use serde_json::Value;

use crate::support::fake_apiserver::{Encoding, Place, Reply, Server, cluster, json_status};
use crate::support::process::isolated;

/// A server that answers `/version` and refuses every list.
fn refusing_server() -> Server {
    Server::start(|target| match Place::of(target) {
        Some(Place::Version) => cluster(target, Encoding::Json),
        _ => Reply::json(
            403,
            json_status(403, "Forbidden", "forbidden: User \"reader\" cannot list"),
        ),
    })
}

/// A rule as `NAMESPACE GROUP/RESOURCE VERBS`, with `*` for a cluster-wide one.
fn asked_for(grant: &str) -> String {
    let words: Vec<&str> = grant.split(" && ").next().unwrap().split(' ').collect();
    let value = |flag: &str| words.iter().find_map(|word| word.strip_prefix(flag));
    let namespace = words
        .iter()
        .position(|word| *word == "-n")
        .map_or("*", |at| words[at + 1]);
    let resource = value("--resource=").unwrap();
    let (resource, group) = resource.split_once('.').unwrap_or((resource, ""));
    format!("{namespace} {group}/{resource} {}", value("--verb=").unwrap())
}

#[test]
fn the_rights_are_those_that_a_report_asks_for() {
    let server = refusing_server();
    let ran = isolated()
        .args(["--server", &server.address(), "-o", "json"])
        .output()
        .unwrap();
    assert_eq!(ran.status.code(), Some(2), "{ran:?}");
    let report: Value = serde_json::from_slice(&ran.stdout).unwrap();
    let asked: BTreeSet<String> = report["notAssessed"]
        .as_array()
        .unwrap()
        .iter()
        .filter_map(|gap| gap["grant"]["command"].as_str())
        .map(asked_for)
        .collect();
    assert_eq!(asked.len(), 4, "{asked:?}");

    let mut given = BTreeSet::new();
    let mut for_openshift = BTreeSet::new();
    for document in include_str!("../../../plugin-manifest/rbac.yaml").split("\n---\n") {
        let object: Value = serde_saphyr::from_str(document).unwrap();
        let namespace = object["metadata"]["namespace"].as_str().unwrap_or("*");
        for rule in object["rules"].as_array().into_iter().flatten() {
            let list = |field: &str| {
                let words = rule[field].as_array().unwrap().iter();
                words
                    .map(|word| word.as_str().unwrap())
                    .collect::<Vec<_>>()
                    .join(",")
            };
            let rule = format!(
                "{namespace} {}/{} {}",
                list("apiGroups"),
                list("resources"),
                list("verbs")
            );
            let is_openshifts = object["metadata"]["name"] == "kubectl-skew-openshift";
            let set = if is_openshifts {
                &mut for_openshift
            } else {
                &mut given
            };
            set.insert(rule);
        }
    }
    assert_eq!(given, asked);
    assert_eq!(
        for_openshift,
        BTreeSet::from(["* config.openshift.io/clusteroperators list".to_owned()])
    );
}
