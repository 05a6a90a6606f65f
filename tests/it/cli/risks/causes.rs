//! If the gate fails, every format names a cause: for one cluster and for many, on standard output or, where the form
//! is promised, on standard error.

use proptest::prelude::*;
use proptest::sample::select;
use serde_json::{Value, json};

use super::health::with_budgets;
use super::{Dump, node, with_info};
use crate::cli::command::{Ran, skew};
use crate::support::{objects, random};

pub(super) const ONE: [&str; 12] = [
    "-otable",
    "-owide",
    "-q",
    "-ojson",
    "-oyaml",
    "-orunbook",
    "-ojunit",
    "-osarif",
    "-omarkdown",
    "-ocsv",
    "-ohtml",
    "-oname",
];
pub(super) const MANY: [&str; 9] = [
    "-otable",
    "-owide",
    "-q",
    "-ojson",
    "-oyaml",
    "-ojunit",
    "-omarkdown",
    "-ocsv",
    "-ohtml",
];

/// A cluster at 1.34 with any of four troubles, and the flags of its gate.
#[derive(Debug)]
#[expect(clippy::struct_excessive_bools, reason = "each is drawn by itself")]
struct Case {
    /// A kubelet at 1.31 blocks 1.35, and one at 1.35 is a warning.
    kubelet: &'static str,
    has_risk: bool,
    has_gap: bool,
    has_target: bool,
    fail_on: &'static str,
    fail_on_risk: bool,
    allow_incomplete: bool,
    accepts_blocker: bool,
}

fn cases() -> impl Strategy<Value = Case> {
    let kubelets = select(&["v1.31.2", "v1.34.2", "v1.35.2"][..]);
    (
        kubelets,
        select(&["blocker", "warning", "never"][..]),
        any::<[bool; 6]>(),
    )
        .prop_map(|(kubelet, fail_on, is)| Case {
            kubelet,
            fail_on,
            has_risk: is[0],
            has_gap: is[1],
            has_target: is[2],
            fail_on_risk: is[3],
            allow_incomplete: is[4],
            accepts_blocker: is[5],
        })
}

impl Case {
    fn dump(&self) -> Dump {
        let runtime = if self.has_risk {
            "cri-o://1.32.1"
        } else {
            "containerd://2.1.4"
        };
        let second = with_info(
            node("b", "v1.34.2", "Linux", &[]),
            "containerRuntimeVersion",
            runtime,
        );
        let unread = self.has_gap.then(|| node("c", "unreadable", "Linux", &[]));
        Dump::of(
            "v1.34.2",
            [node("a", self.kubelet, "Linux", &[]), second]
                .into_iter()
                .chain(unread),
        )
    }

    fn flags(&self, dump: &Dump) -> Vec<String> {
        let waiver = "- {key: version-skew/kubelet-post-upgrade, until: 2999-01-01, reason: test}\n";
        let flags = [
            (true, format!("--fail-on={}", self.fail_on)),
            (self.has_target, "--target=1.35".to_owned()),
            (self.fail_on_risk, "--fail-on-risk".to_owned()),
            (self.allow_incomplete, "--allow-incomplete".to_owned()),
            (
                self.accepts_blocker,
                format!("--accept={}", dump.write("waivers.yaml", waiver)),
            ),
            (true, format!("--filename={}", dump.path("dump.json"))),
        ];
        flags.into_iter().filter(|it| it.0).map(|it| it.1).collect()
    }

    /// The causes, written out from the rules of the gate: each with its key, and other words that name it for people.
    fn causes(&self) -> Vec<[&'static str; 3]> {
        let counts = self.fail_on != "never";
        let causes = [
            (
                self.kubelet == "v1.31.2" && self.has_target && counts && !self.accepts_blocker,
                [
                    "version-skew/kubelet-post-upgrade",
                    "BLOCKED for 1.35",
                    "1 blocked",
                ],
            ),
            (
                self.kubelet == "v1.35.2" && self.fail_on == "warning",
                [
                    "version-skew/kubelet-newer-than-apiserver",
                    "out of policy today",
                    "OUT OF POLICY",
                ],
            ),
            (
                self.has_gap && counts && !self.allow_incomplete,
                ["not-assessed", "not assessed", "1 unknown"],
            ),
            (
                self.has_risk && self.fail_on_risk,
                ["node-runtime/cri-o-minor", "CRI-O 1.32", "CRI-O 1.32"],
            ),
        ];
        let mut causes: Vec<_> = causes.into_iter().filter(|it| it.0).map(|it| it.1).collect();
        causes.sort_unstable();
        causes
    }
}

/// The stream on which this format names the causes, without escapes and line breaks.
pub(super) fn said(format: &str, ran: &Ran) -> String {
    let is_promised = matches!(format, "-q" | "-oname" | "-ocsv");
    let said = if is_promised { &ran.stderr } else { &ran.stdout };
    said.replace('\\', "")
        .split_whitespace()
        .collect::<Vec<_>>()
        .join(" ")
}

fn check(case: &Case, format: &str, ran: &Ran) {
    let causes = case.causes();
    ran.ends(if causes.is_empty() { 0 } else { 2 });
    let said = said(format, ran);
    for words in &causes {
        let is_named = words.iter().any(|word| said.contains(word))
            || words[0] == "not-assessed" && said.contains("NOT ASSESSED");
        assert!(
            is_named,
            "{format} does not name {}: {}{}",
            words[0], ran.stdout, ran.stderr
        );
    }
    assert!(
        !causes.is_empty() || !said.contains("Gate fails"),
        "{format}: {said}"
    );
}

proptest! {
    #![proptest_config(random::config(24))]

    #[test]
    fn if_the_gate_fails_every_format_names_its_causes(case in cases()) {
        let dump = case.dump();
        let flags = case.flags(&dump);
        let run = |more: &[&str]| skew(flags.iter().map(String::as_str).chain(more.iter().copied()));
        for format in ONE {
            check(&case, format, &run(&[format]));
        }
        let report: Value = serde_json::from_str(&run(&["-ojson"]).stdout).unwrap();
        let keys: Vec<&str> = case.causes().iter().map(|words| words[0]).collect();
        prop_assert_eq!(&report["gateCauses"], &Value::from(keys));

        let healthy = Dump::of("v1.34.2", [node("a", "v1.34.2", "Linux", &[])]);
        for format in MANY {
            check(&case, format, &run(&["--each", "-f", &healthy.path("dump.json"), format]));
        }
    }
}

#[test]
fn a_risk_is_a_failed_case_of_junit_and_an_error_of_sarif_only_with_the_flag() {
    let dump = super::eks();
    for (flag, failures, level) in [("", 0, "warning"), ("--fail-on-risk", 2, "error")] {
        let flags = format!("--target 1.33 --finish-nodes {flag}");
        let xml = dump.run(&format!("{flags} -o junit")).stdout;
        let document = roxmltree::Document::parse(&xml).unwrap();
        let failed = document.descendants().filter(|it| it.has_tag_name("failure"));
        let kinds: Vec<_> = failed.map(|it| it.attribute("type").unwrap()).collect();
        assert_eq!(kinds, vec!["node-image/last-minor"; failures], "{xml}");

        let sarif: Value = serde_json::from_str(&dump.run(&format!("{flags} -o sarif")).stdout).unwrap();
        let (run, result) = (&sarif["runs"][0], &sarif["runs"][0]["results"][0]);
        assert_eq!(
            [&result["ruleId"], &result["level"]],
            ["node-image/last-minor", level]
        );
        let index = usize::try_from(result["ruleIndex"].as_u64().unwrap()).unwrap();
        assert_eq!(run["tool"]["driver"]["rules"][index]["id"], result["ruleId"]);
    }
}

const DRAINS: &str = "-t 1.35 --finish-nodes --check-drains --fail-on-risk";

fn one_worker(kubelet: &str) -> Dump {
    Dump::of("v1.34.2", [node("a", kubelet, "Linux", &[])])
}

/// A stock cluster of kubeadm at 1.35 with such kubelets, and a policy file that allows kube-proxy one minor version more.
fn kubeadm_with_kubelets(version: &str) -> Dump {
    let stock = include_str!("../../../stock/kubeadm-3-hosts-135.json");
    let dump = Dump(tempfile::tempdir().unwrap());
    dump.write(
        "dump.json",
        &stock.replace(
            r#""kubeletVersion":"v1.35.6""#,
            &format!(r#""kubeletVersion":"{version}""#),
        ),
    );
    dump.write(
        "policy.yaml",
        "name: close\nlimits: [{component: kube-proxy, reference: kubelet, older: 1}]\n",
    );
    dump
}

/// A cluster and the flags with which only this variant of `GateFailureCause` fails the gate, its key, and words that name it.
fn example(variant: &str) -> (Dump, &'static str, &'static str, &'static str) {
    let sound = objects::node("a", "v1.34.2");
    let of = |node: objects::Object| Dump::of("v1.34.2", [node.json]);
    match variant {
        "Finding" => (
            one_worker("v1.35.2"),
            "-t 1.35 --fail-on warning",
            "version-skew/kubelet-newer-than-apiserver",
            "newer",
        ),
        "Gap" => (
            Dump::of("v1.34.2", [sound.json, node("b", "unreadable", "Linux", &[])]),
            "-t 1.35",
            "not-assessed",
            "kubelet version",
        ),
        "Risk" => (
            of(sound.with(
                "/status/nodeInfo/containerRuntimeVersion",
                "cri-o://1.32.1".into(),
            )),
            "-t 1.35 --fail-on-risk",
            "node-runtime/cri-o-minor",
            "CRI-O 1.32",
        ),
        "StepFirst" => (
            kubeadm_with_kubelets("v1.34.1"),
            "-t 1.36 --preflight --policy-file POLICY",
            "version-skew/kube-proxy-kubelet",
            "pools control-plane (3 nodes)",
        ),
        "Refused" => (
            kubeadm_with_kubelets("v1.31.1"),
            "-t 1.35.9 --preflight",
            "step-refused",
            "kubeadm refuses it",
        ),
        "Left" => (
            one_worker("v1.33.2"),
            "-t 1.34 --finish-nodes --verify",
            "not-done",
            "node a runs 1.33",
        ),
        "UnknownPatch" => (
            Dump::of("v1.34", [sound.json]),
            "-t 1.34.2 --verify",
            "not-assessed",
            "the patch of kube-apiserver is unknown",
        ),
        "AllLeaving" => (
            of(sound.tainted("ToBeDeletedByClusterAutoscaler")),
            "-t 1.34 --finish-nodes --verify",
            "not-done",
            "is leaving",
        ),
        "Drains" => (of(sound), DRAINS, "not-assessed", "save --check-drains"),
        _ => panic!("add an example of GateFailureCause::{variant}"),
    }
}

#[test]
fn every_kind_of_cause_is_named_in_every_format() {
    let source = include_str!("../../../../src/report/gate_causes.rs");
    let lines = source
        .lines()
        .skip_while(|line| !line.contains("enum GateFailureCause"))
        .skip(1);
    let lines = lines.take_while(|line| *line != "}").map(str::trim);
    let variants: Vec<&str> = lines
        .filter(|line| line.starts_with(char::is_uppercase))
        .filter_map(|line| line.split(|it: char| !it.is_alphanumeric()).next())
        .collect();
    assert!(variants.contains(&"Drains"), "{variants:?}");
    let mut silent = Vec::new();
    for variant in variants {
        let (dump, flags, key, words) = example(variant);
        let flags = flags.replace("POLICY", &dump.path("policy.yaml"));
        assert_eq!(dump.report(&flags)["gateCauses"], json!([key]), "{variant}");
        let one = ONE.map(|format| (format, ""));
        for (format, each) in one.into_iter().chain(MANY.map(|format| (format, "--each"))) {
            let ran = dump.run(&format!("{flags} {format} {each}"));
            ran.ends(2);
            let text = said(format, &ran);
            let is_named = match format {
                "-ojson" | "-oyaml" => text.contains(key),
                // A list of clusters only counts the gaps of each.
                _ => {
                    text.contains(words) || (variant, each) == ("Gap", "--each") && text.contains("1 unknown")
                }
            };
            // A first line that looks like a pass needs a line that says otherwise.
            let is_for_people = ["-otable", "-owide", "-omarkdown", "-ohtml", "-orunbook"].contains(&format);
            let looks_fine = is_for_people && text.contains("READY") && !text.contains("Gate fails");
            if !is_named || looks_fine {
                silent.push(format!(
                    "{variant} in {format} {each}:\n{}{}",
                    ran.stdout, ran.stderr
                ));
            }
        }
    }
    assert!(silent.is_empty(), "{}", silent.join("\n"));
}

#[test]
fn refused_budgets_come_with_the_grant_and_an_unsuccessful_run_only_where_they_fail_the_gate() {
    let refused = r#"[["budgets",{"status":{"code":403,"reason":"Forbidden","message":"forbidden"}}]]"#;
    let dump = with_budgets(&one_worker("v1.34.2"), &json!([]));
    let failed = format!(r#""budgets":[],"failed":{refused}"#);
    dump.write("dump.json", &dump.text().replace(r#""budgets":[]"#, &failed));
    for (flags, fails) in [
        (DRAINS.to_owned(), true),
        (format!("{DRAINS} --fail-on never"), true),
        (format!("{DRAINS} --allow-incomplete"), false),
        (DRAINS.replace("--check-drains", ""), false),
        (DRAINS.replace("--finish-nodes", ""), false),
    ] {
        let shown = |format: &str| dump.run(&format!("{flags} -o {format}")).stdout;
        let sarif = shown("sarif");
        for text in [&sarif, &shown("junit")] {
            assert_eq!(text.contains("create clusterrole"), fails, "{flags}: {text}");
        }
        assert_eq!(shown("table").contains("Gate fails"), fails, "{flags}");
        let sarif: Value = serde_json::from_str(&sarif).unwrap();
        assert_eq!(
            sarif["runs"][0]["invocations"][0]["executionSuccessful"], !fails,
            "{flags}"
        );
    }
}
