//! What is said of a waiver that matches nothing, has run out, or accepts a result of SARIF.

use serde_json::{Value, json};

use super::causes::{MANY, ONE, said};
use super::health::with_budgets;
use super::{Dump, node, texts};
use crate::cli::command::Ran;

const POST_UPGRADE: &str = "key: version-skew/kubelet-post-upgrade";
const BUDGET: &str = "key: drain/disruption-budget";
const DRAINS: &str = "-t 1.35 --finish-nodes --check-drains --fail-on-risk";

/// The nodes gpu-1 and web-1, each in the pool of its name.
fn cluster(gpu: &str, web: &str) -> Dump {
    let of = |pool, kubelet| {
        node(
            &format!("{pool}-1"),
            kubelet,
            "Linux",
            &[("eks.amazonaws.com/nodegroup", pool)],
        )
    };
    Dump::of("v1.34.2", [of("gpu", gpu), of("web", web)])
}

fn with_strict_budgets() -> Dump {
    let budget = |name| json!({"namespace": "shop", "name": name, "nodes": ["web-1"]});
    with_budgets(
        &cluster("v1.34.2", "v1.34.2"),
        &json!([budget("cache"), budget("db")]),
    )
}

fn accepting(dump: &Dump, waivers: &str, flags: &str) -> Ran {
    dump.run(&format!(
        "{flags} --accept {}",
        dump.write("waivers.yaml", waivers)
    ))
}

#[test]
fn removal_is_advised_only_if_the_check_of_the_waiver_ran() {
    let (sound, unread) = (cluster("v1.34.2", "v1.34.2"), cluster("v1.34.2", "unreadable"));
    // A newer kube-apiserver would have to show its minCompatibility for a rollback.
    let old = Dump::of("v1.30.2", [node("a", "v1.29.2", "Linux", &[])]);
    let read = with_budgets(&sound, &json!([]));
    let beside_unread = format!("-t 1.35 --each -f {}", unread.path("dump.json"));
    for (dump, key, flags, is_advised) in [
        (&sound, "key: kubelet-current", "", true),
        (&sound, "key: kubelet-current", "-t 1.34 --verify", false),
        (&unread, "key: kubelet-current", "-t 1.35", false),
        (&sound, POST_UPGRADE, "-t 1.35", true),
        (&sound, POST_UPGRADE, "", false),
        (&sound, POST_UPGRADE, "-t 1.34.9", false),
        (&sound, POST_UPGRADE, "-t 1.34 --allow-reached", false),
        (&old, POST_UPGRADE, "--rollback", false),
        (&sound, POST_UPGRADE, "-t 1.35 --each", true),
        (&sound, POST_UPGRADE, &beside_unread, false),
        (&old, "key: rollback/kube-proxy-first", "--rollback", true),
        (&sound, "key: rollback/kube-proxy-first", "-t 1.35", false),
        (
            &sound,
            "key: rollout/left-behind",
            "-t 1.35 --rollout gpu-1,web-1",
            true,
        ),
        (&sound, "key: rollout/left-behind", "-t 1.35", false),
        (&sound, "key: control-plane/not-ready", "", true),
        (&sound, "key: node-image/cgroup-v1", "-t 1.35", true),
        (&sound, "key: node-image/cgroup-v1", "", false),
        (&read, BUDGET, DRAINS, true),
        (&read, BUDGET, "-t 1.35 --check-drains", false),
        (&sound, BUDGET, DRAINS, false),
    ] {
        let ran = accepting(
            dump,
            &format!("{{{key}, until: 2999-01-01}}"),
            &format!("{flags} -o json"),
        );
        assert_eq!(
            ran.stderr.contains("remove"),
            is_advised,
            "{key} {flags}: {}",
            ran.stderr
        );
        assert!(
            ran.stdout.contains(r#""unmatched""#),
            "{key} {flags}: {}",
            ran.stdout
        );
    }
    let partly = format!("{{{POST_UPGRADE}, nodes: [gpu-1, web-1], until: 2999-01-01}}");
    for (web, is_advised) in [("v1.34.2", true), ("unreadable", false)] {
        let ran = accepting(&cluster("v1.31.2", web), &partly, "-t 1.35");
        assert_eq!(
            ran.stderr.contains("remove from nodes"),
            is_advised,
            "{}",
            ran.stderr
        );
    }
}

#[test]
fn every_format_names_a_waiver_that_has_run_out_where_its_finding_fails_the_gate() {
    let (blocked, held) = (cluster("v1.31.2", "v1.34.2"), with_strict_budgets());
    for (dump, key, scope, flags, is_named) in [
        (&blocked, POST_UPGRADE, "pool: gpu", "-t 1.35", true),
        (&blocked, POST_UPGRADE, "pool: web", "-t 1.35", false),
        (&blocked, POST_UPGRADE, "nodes: [GPU-1]", "-t 1.35", true),
        (
            &blocked,
            POST_UPGRADE,
            "by: ops",
            "-t 1.35 --fail-on never",
            false,
        ),
        (&held, BUDGET, "budgets: [shop/db]", DRAINS, true),
        (&held, BUDGET, "budgets: [office/db]", DRAINS, false),
    ] {
        let waiver = format!("{{{key}, {scope}, until: 2020-01-31}}");
        let one = ONE.map(|format| (format, ""));
        let all = one.into_iter().chain(MANY.map(|format| (format, "--each")));
        // These two list every waiver with its state and its day.
        for (format, each) in all.filter(|it| !["-ojson", "-oyaml"].contains(&it.0)) {
            let text = said(
                format,
                &accepting(dump, &waiver, &format!("{flags} {format} {each}")),
            );
            let ended = text.split_once("Gate fails: the waiver of");
            assert_eq!(
                ended.is_some_and(|(_, rest)| rest.contains("ended on 2020-01-31")),
                is_named,
                "{scope} {format} {each}: {text}"
            );
        }
    }
}

#[test]
fn sarif_suppresses_the_results_that_waivers_cover_as_a_whole() {
    let kinds = |dump: &Dump, waiver: &str, flags: &str| {
        let ran = accepting(dump, waiver, &format!("{flags} -o sarif"));
        let log: Value = serde_json::from_str(&ran.stdout).unwrap();
        let results = log["runs"][0]["results"].as_array().unwrap().iter();
        let own = results.filter(|it| waiver.contains(it["ruleId"].as_str().unwrap()));
        own.map(|it| it.get("suppressions").map(|list| texts(list, "kind").concat()))
            .map(|kind| kind.unwrap_or_else(|| "no list".to_owned()))
            .collect::<Vec<_>>()
    };
    let blocked = cluster("v1.31.2", "v1.31.2");
    for (fields, expected) in [
        ("until: 2999-01-01", ["external", "external"]),
        ("until: 2999-01-01, pool: web", ["", "external"]),
        ("until: 2020-01-31", ["no list", "no list"]),
    ] {
        assert_eq!(
            kinds(&blocked, &format!("{{{POST_UPGRADE}, {fields}}}"), "-t 1.35"),
            expected
        );
    }
    let waiver = format!("{{{BUDGET}, budgets: [shop/db], until: 2999-01-01}}");
    assert_eq!(kinds(&with_strict_budgets(), &waiver, DRAINS), ["", "external"]);
}
