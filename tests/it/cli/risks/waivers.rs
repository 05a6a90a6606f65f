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
fn a_waiver_that_matches_nothing_is_named_in_every_run_and_without_advice() {
    let (sound, unread) = (cluster("v1.34.2", "v1.34.2"), cluster("v1.34.2", "unreadable"));
    let blocked = cluster("v1.31.2", "v1.34.2");
    let read = with_budgets(&sound, &json!([]));
    let beside_unread = format!("-t 1.35 --each -f {}", unread.path("dump.json"));
    for (dump, key, flags) in [
        (&sound, "key: kubelet-current", ""),
        (&sound, "key: kubelet-current", "-t 1.34 --verify"),
        (&unread, "key: kubelet-current", "-t 1.35"),
        (&sound, POST_UPGRADE, "-t 1.35"),
        (&sound, POST_UPGRADE, ""),
        (&sound, POST_UPGRADE, "-t 1.34 --allow-reached"),
        (&sound, POST_UPGRADE, &beside_unread),
        (&blocked, POST_UPGRADE, "-t 1.35 --assume pool/gpu=1.34"),
        (&sound, "key: rollback/kube-proxy-first", "-t 1.35"),
        (&sound, "key: node-image/cgroup-v1", "-t 1.35"),
        (&read, BUDGET, DRAINS),
        (&sound, BUDGET, DRAINS),
    ] {
        let waiver = format!("{{{key}, until: 2999-01-01}}");
        let ran = accepting(dump, &waiver, &format!("{flags} -o json"));
        assert!(
            ran.stderr.contains("matches no finding in this run\n") && !ran.stderr.contains("remove"),
            "{key} {flags}: {}",
            ran.stderr
        );
        assert!(
            ran.stdout.contains(r#""unmatched""#),
            "{key} {flags}: {}",
            ran.stdout
        );
    }
}

#[test]
fn a_node_of_a_waiver_is_named_only_if_it_matches_in_no_cluster_of_the_run() {
    let waiver = format!("{{{POST_UPGRADE}, nodes: [gpu-1, web-1], until: 2999-01-01}}");
    let (gpu, web) = (cluster("v1.31.2", "v1.34.2"), cluster("v1.34.2", "v1.31.2"));
    let sound = cluster("v1.34.2", "v1.34.2");
    let beside = |other: &Dump| format!("-t 1.35 --each -f {}", other.path("dump.json"));
    for flags in ["-t 1.35".to_owned(), beside(&sound)] {
        let said = accepting(&gpu, &waiver, &flags).stderr;
        assert!(
            said.ends_with("matches no finding on web-1 in this run\n"),
            "{said}"
        );
    }
    assert_eq!(accepting(&gpu, &waiver, &beside(&web)).stderr, "");
}

#[test]
fn a_report_names_a_few_waivers_that_have_run_out_and_counts_the_rest() {
    for (waivers, named, counted) in [(4, 4, None), (9, 3, Some("6 more waivers have ended"))] {
        let names: Vec<String> = (0..waivers).map(|number| format!("old-{number}")).collect();
        let dump = Dump::of(
            "v1.34.2",
            names.iter().map(|name| node(name, "v1.31.2", "Linux", &[])),
        );
        let waiver = |name| format!("- {{{POST_UPGRADE}, nodes: [{name}], until: 2020-01-31}}\n");
        let file: String = names.iter().map(waiver).collect();
        for format in ["-otable", "-osarif"] {
            let ran = accepting(&dump, &file, &format!("-t 1.35 {format}"));
            ran.ends(2);
            let text = ran.stdout.split_whitespace().collect::<Vec<_>>().join(" ");
            assert_eq!(text.matches("ended on 2020-01-31").count(), named, "{text}");
            assert_eq!(
                text.contains(counted.unwrap_or("more waiver")),
                counted.is_some(),
                "{text}"
            );
            assert_eq!(ran.stderr.matches("ended on 2020-01-31").count(), waivers);
        }
    }
}

#[test]
fn sarif_has_each_suppression_of_a_result_once() {
    let blocked = cluster("v1.31.2", "v1.34.2");
    for (reason, expected) in [("driver", 1), ("long job", 2)] {
        let waivers = format!(
            "[{{{POST_UPGRADE}, until: 2999-01-01, reason: driver}}, \
              {{{POST_UPGRADE}, pool: gpu, until: 2999-01-01, reason: {reason}}}]"
        );
        let ran = accepting(&blocked, &waivers, "-t 1.35 -o sarif");
        let log: Value = serde_json::from_str(&ran.stdout).unwrap();
        let texts = texts(&log["runs"][0]["results"][0]["suppressions"], "justification");
        assert_eq!(texts.len(), expected, "{texts:?}");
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
            let ended = text
                .split_once("Gate fails: ")
                .and_then(|it| it.1.split_once("the waiver of"));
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
