//! What 275039e added: the entry point of the library, risks, `wait`, and saved files of the form v2. In the folder
//! `275039e`, that release wrote `saved`, `report.json` and `expected.json`.

use std::collections::BTreeSet;
use std::error::Error;

use kubectl_skew::advice::Subject;
use kubectl_skew::{Format, Judgement, Options, Report, Risk, Snapshot, StepKind, Style, Verdict, judge};
use serde_json::{Value, json};

use super::{FOLDER, items, report, run, sorted, text};

const RISKS: &str = "275039e/risks.json";

#[test]
fn a_program_judges_a_snapshot_and_reads_its_advice_and_risks() -> Result<(), Box<dyn Error>> {
    let options = Options::new().target("1.35".parse()?).policy("auto")?;
    let snapshot = Snapshot::from_paths([format!("{FOLDER}/{RISKS}")], &options)?;
    let judgement: Judgement = judge(snapshot.clone(), &options)?;
    let report: &Report = &judgement;
    assert_eq!((report.verdict, report.gate.exit_code), (Verdict::Blocked, 2));

    let finding = report.findings.first().ok_or("no finding")?;
    assert_eq!(
        (finding.key.as_str(), &finding.nodes[..]),
        ("version-skew/kubelet-post-upgrade", &["gpu-1".to_owned()][..])
    );

    let first = &report.plan.as_ref().ok_or("no plan")?.steps[0];
    assert_eq!(first.kind, StepKind::Kubelets);
    let advice = judgement.advice().step(first.number).ok_or("no advice")?;
    assert_eq!(advice.pools()[0].name(), Some("gpu"));
    assert!(advice.tasks().iter().any(|task| *task.subject() == Subject::Pool));
    assert!(
        first
            .commands
            .iter()
            .any(|command| command.run.contains("kubectl skew wait"))
    );
    let risk: &Risk = judgement.risks_at(first.number).next().ok_or("no risk")?;
    assert_eq!(
        (risk.key(), risk.nodes()),
        ("node-image/last-minor", &["gpu-1".to_owned()][..])
    );
    assert!(!risk.fails_gate());

    let mut names = Vec::new();
    judgement.write(Format::Name, &mut names)?;
    assert_eq!(names, b"node/gpu-1\n");

    let (quiet, mut line) = (
        Style {
            quiet: true,
            ..Style::default()
        },
        Vec::new(),
    );
    judgement.write_styled(Format::Table, &quiet, &mut line)?;
    assert!(line.starts_with(b"BLOCKED"));

    let assumed = options.assume("pool/gpu=1.32")?;
    assert!(judge(snapshot.clone(), &assumed)?.gate.passed);
    assert!(!judge(snapshot, &assumed.fail_on_risk(true))?.gate.passed);
    Ok(())
}

/// The path of every field, with the type of every value that is not null.
fn fields(value: &Value, path: &str, into: &mut BTreeSet<String>) {
    into.insert(path.to_owned());
    let kind = match value {
        Value::Null => return,
        Value::Bool(_) => "boolean",
        Value::Number(_) => "number",
        Value::String(_) => "string",
        Value::Array(items) => {
            for item in items {
                fields(item, &format!("{path}[]"), into);
            }
            "list"
        }
        Value::Object(members) => {
            for (name, member) in members {
                fields(member, &format!("{path}.{name}"), into);
            }
            "object"
        }
    };
    into.insert(format!("{path}: {kind}"));
}

#[test]
fn every_json_field_is_there_with_its_type_and_every_risk_with_its_key() {
    let before: Value = serde_json::from_str(&text("275039e/report.json")).unwrap();
    let now = report(&["-f", RISKS, "--target=1.35", "--finish-nodes", "--check-drains"]);
    let [old, new] = [&before, &now].map(|report| {
        let mut all = BTreeSet::new();
        fields(report, "", &mut all);
        all
    });
    // Notes and commands are wording: a step may have none.
    let is_wording = |path: &&String| path.contains(".notes[]") || path.contains(".commands[]");
    let gone: Vec<&String> = old.difference(&new).filter(|path| !is_wording(path)).collect();
    assert!(gone.is_empty(), "{gone:#?}");
    let risks = |report: &Value| {
        sorted(&report["risks"], |it| {
            json!([it["key"], it["nodes"], it["pools"]])
        })
    };
    assert_eq!(items(&before["risks"]).len(), 4);
    assert_eq!(risks(&now), risks(&before));
}

#[test]
fn the_exit_codes_of_wait_and_of_risks_stay() {
    for (words, code) in [
        ("wait pool/web=1.34 control-plane=1.34", 0),
        ("wait pool/gpu=1.31 --rollback --timeout 0", 0),
        ("wait nodes=1.34 --exclude pool/gpu", 0),
        ("wait pool/gpu=1.34", 2),
        ("wait pool/none=1.34", 2),
        ("wait pool/gpu", 1),
        ("--fail-on never", 0),
        ("--fail-on never --fail-on-risk", 2),
        ("--target 1.34 --allow-reached", 0),
    ] {
        let words: Vec<&str> = words.split(' ').chain(["-f", RISKS]).collect();
        assert_eq!(run(&words).status.code(), Some(code), "{words:?}");
    }
}

/// Later releases may report more findings, gaps and risks, but none may be lost.
#[test]
fn saved_files_of_the_form_v2_are_read_whole() {
    let expected: Value = serde_json::from_str(&text("275039e/expected.json")).unwrap();
    let files = expected.as_object().unwrap();
    assert_eq!(files.len(), 12);
    for (file, expected) in files {
        let report = report(&[
            "-f",
            &format!("275039e/saved/{file}"),
            "--target=1.36",
            "--finish-nodes",
        ]);
        let node = |node: &Value| {
            let proxies: Vec<&Value> = items(&node["kubeProxy"])
                .iter()
                .map(|it| &it["version"])
                .collect();
            json!([node["name"], node["pool"], node["kubelet"]["version"], proxies])
        };
        let instance = |it: &Value| json!([it["component"], it["name"], it["minor"], it["judged"]]);
        assert_eq!(report["verdict"], expected["verdict"], "{file}");
        for (field, reported) in [
            ("nodes", sorted(&report["nodes"], node)),
            (
                "instances",
                sorted(&report["controlPlane"]["instances"], instance),
            ),
            (
                "risks",
                sorted(&report["risks"], |it| json!([it["key"], it["nodes"]])),
            ),
            (
                "notChecked",
                sorted(&report["notChecked"], |it| it["subject"].clone()),
            ),
            ("findings", sorted(&report["findings"], |it| it["key"].clone())),
            (
                "gaps",
                sorted(&report["notAssessed"], |it| {
                    json!([it["required"], it["skipped"]])
                }),
            ),
        ] {
            assert!(
                items(&reported).len() >= items(&expected[field]).len(),
                "{file}: {field}: {reported}"
            );
            for value in items(&expected[field]) {
                assert!(
                    items(&reported).contains(value),
                    "{file}: {field} lacks {value}: {reported}"
                );
            }
        }
    }
}
