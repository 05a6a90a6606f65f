//! What 00a9beb added: risks of health, the gate's causes, `--lockstep`, `wait --settle`, and saved files of the form
//! v3. That release wrote all files in the folder `00a9beb`.

use std::collections::BTreeSet;

use serde_json::{Value, json};

use super::{items, report, run, sorted, text};

/// A kubeadm cluster at 1.34 whose scheduler is in a crash loop.
const CRASH_LOOP: &str = "00a9beb/saved/crash-loop.json";

/// The path of every field, with the type of every value that is not null.
fn fields(value: &Value, path: &str) -> BTreeSet<String> {
    let (kind, inner) = match value {
        Value::Null => return BTreeSet::from([path.to_owned()]),
        Value::Bool(_) => ("boolean", Vec::new()),
        Value::Number(_) => ("number", Vec::new()),
        Value::String(_) => ("string", Vec::new()),
        Value::Array(all) => ("list", all.iter().map(|it| (it, format!("{path}[]"))).collect()),
        Value::Object(all) => {
            let members = all.iter().map(|(name, it)| (it, format!("{path}.{name}")));
            ("object", members.collect())
        }
    };
    let inner = inner.into_iter().flat_map(|(value, path)| fields(value, &path));
    inner
        .chain([path.to_owned(), format!("{path}: {kind}")])
        .collect()
}

#[test]
fn every_json_field_is_there_with_its_type() {
    let before: Value = serde_json::from_str(&text("00a9beb/report.json")).unwrap();
    let now = report(&["-f", CRASH_LOOP, "--target=+2", "--lockstep", "--fail-on-risk"]);
    let (old, new) = (fields(&before, ""), fields(&now, ""));
    // Notes and commands are wording: a step may have none.
    let is_wording = |path: &&String| path.contains(".notes[]") || path.contains(".commands[]");
    let gone: Vec<&String> = old.difference(&new).filter(|path| !is_wording(path)).collect();
    assert!(gone.is_empty(), "{gone:#?}");
    assert_eq!(now["gateCauses"], before["gateCauses"]);
    let rolls = |report: &Value| report["plan"]["nodeRolls"].as_u64().unwrap();
    // The worker that is too old for an upgrade in place is not replaced before the first control plane upgrade.
    assert_eq!(rolls(&now), rolls(&before) - 1);
}

#[test]
fn the_exit_codes_of_a_reached_target_and_of_wait_stay() {
    for (words, code) in [
        ("--target 1.34", 2),
        ("--target 1.34 --allow-reached", 0),
        ("--target 1.34 --allow-reached --fail-on-risk", 2),
        ("--target 1.34 --finish-nodes", 0),
        ("--target 1.34.9", 0),
        ("--target 1.34 --rollback", 1),
        ("--target 1.35 --lockstep --keep-rollback", 1),
        ("wait kube-apiserver=1.34 --settle 0", 0),
        ("wait control-plane=1.34", 2),
    ] {
        let words: Vec<&str> = words.split(' ').chain(["-f", CRASH_LOOP]).collect();
        assert_eq!(run(&words).status.code(), Some(code), "{words:?}");
    }
}

/// Later releases may report more findings, gaps and risks, but none may be lost.
#[test]
fn saved_files_of_the_form_v3_are_read_whole() {
    let expected: Value = serde_json::from_str(&text("00a9beb/expected.json")).unwrap();
    let files = expected.as_object().unwrap();
    assert_eq!(files.len(), 12);
    for (file, expected) in files {
        let path = format!("00a9beb/saved/{file}");
        let now = report(&["-f", &path, "--target=+1", "--finish-nodes"]);
        let node = |node: &Value| {
            let proxies = items(&node["kubeProxy"]).iter();
            let proxies: Vec<&Value> = proxies.map(|it| &it["version"]).collect();
            json!([node["name"], node["pool"], node["kubelet"]["version"], proxies])
        };
        let instance = |it: &Value| json!([it["component"], it["name"], it["minor"], it["judged"]]);
        let risk = |it: &Value| json!([it["key"], it["nodes"]]);
        let gap = |it: &Value| json!([it["required"], it["skipped"]]);
        assert_eq!(now["verdict"], expected["verdict"], "{file}");
        for (field, reported) in [
            ("nodes", sorted(&now["nodes"], node)),
            ("instances", sorted(&now["controlPlane"]["instances"], instance)),
            ("risks", sorted(&now["risks"], risk)),
            (
                "notChecked",
                sorted(&now["notChecked"], |it| it["subject"].clone()),
            ),
            ("findings", sorted(&now["findings"], |it| it["key"].clone())),
            ("gaps", sorted(&now["notAssessed"], gap)),
        ] {
            let mut reported = items(&reported).to_vec();
            for value in items(&expected[field]) {
                let place = reported.iter().position(|it| it == value);
                reported.remove(place.unwrap_or_else(|| panic!("{file}: {field} lacks {value}")));
            }
        }
    }
}
