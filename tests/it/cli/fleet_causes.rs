//! The list of clusters names the same causes in every format.

use std::collections::HashMap;

use super::command::{Ran, command};
use crate::runbook::support::clusters::Page;
use crate::support::objects::{Object, control_plane, kube_proxy, list, node};

const TALOS: &str = "Talos 1.12 supports Kubernetes only up to 1.35";

/// Checks the stock cluster of Talos and these clusters.
fn ask(clusters: &[(&str, Vec<Object>)], words: &str) -> Ran {
    let folder = tempfile::tempdir().unwrap();
    std::fs::write(
        folder.path().join("talos.json"),
        include_str!("../../stock/talos.json"),
    )
    .unwrap();
    for (name, objects) in clusters {
        std::fs::write(
            folder.path().join(format!("{name}.json")),
            list(objects).to_string(),
        )
        .unwrap();
    }
    let words = "--each -f *.json -t 1.36"
        .split(' ')
        .chain(words.split_whitespace());
    Ran::of(command(words).current_dir(&folder).output().unwrap())
}

/// A control plane and a worker without a pool, with these versions.
fn cluster(server: &str, kubelet: &str, proxy: &str) -> Vec<Object> {
    let nodes = [
        node("cp", server).control_plane(),
        node("w-1", kubelet),
        kube_proxy("w-1", proxy),
    ];
    nodes.into_iter().chain(control_plane("cp", server)).collect()
}

fn csv_rows(ran: &Ran) -> Vec<HashMap<String, String>> {
    let mut reader = csv::Reader::from_reader(ran.stdout.as_bytes());
    reader.deserialize().map(Result::unwrap).collect()
}

#[test]
fn a_risk_is_named_and_a_cluster_without_one_has_no_such_line() {
    let healthy = [("a", cluster("v1.35.2", "v1.35.2", "v1.35.2"))];
    let waiver = tempfile::NamedTempFile::new().unwrap();
    std::fs::write(&waiver, "- {key: node-image/last-minor, until: 2999-01-01}").unwrap();
    for format in ["table", "markdown", "html"] {
        // With the waiver, the risk gives no "but", and so has a line of its own.
        let text = ask(
            &healthy,
            &format!("-o {format} --accept {}", waiver.path().display()),
        )
        .stdout;
        let text = text.replace('\\', "");
        assert_eq!(
            text.matches(&format!("risk (accepted): {TALOS}")).count(),
            1,
            "{text}"
        );
        assert_eq!(text.matches("risk (accepted): ").count(), 1, "{text}");
        Page(ask(&healthy, &format!("-o {format}")).stdout)
            .has(&format!("but {TALOS}"))
            .lacks("risk: ");
    }
    let rows = csv_rows(&ask(&healthy, "-o csv"));
    assert!(
        rows[0]["risk titles"].is_empty() && rows[1]["risk titles"].contains(TALOS),
        "{rows:?}"
    );
}

#[test]
fn csv_has_the_blockers_and_the_verdict_of_the_table() {
    let clusters = [
        ("a", cluster("v1.35.2", "v1.35.2", "v1.32.1")),
        ("b", cluster("v1.35.2", "v1.32.1", "v1.35.2")),
        ("c", cluster("v1.36.2", "v1.35.2", "v1.36.2")),
        ("d", cluster("v1.36.2", "v1.36.2", "v1.36.2")),
    ];
    let rows = csv_rows(&ask(&clusters, "-o csv"));
    let cells = |row: usize| ["verdict", "upgrade first", "blocking pools"].map(|it| rows[row][it].as_str());
    assert_eq!(cells(0), ["blocked", "0", "kube-proxy"]);
    assert_eq!(cells(1), ["blocked", "1", "workers"]);
    assert_eq!(
        [cells(2)[0], cells(3)[0]],
        ["control plane done", "done, in policy"]
    );
}

#[test]
fn the_preflight_check_is_counted_and_has_a_column_of_csv() {
    let healthy = [("a", cluster("v1.35.2", "v1.35.2", "v1.35.2"))];
    Page(ask(&healthy, "--preflight").stdout)
        .has("2 clusters for 1.36: 1 STOP, 1 GO")
        .lacks("ready");
    let rows = csv_rows(&ask(&healthy, "--preflight -o csv"));
    let cells: Vec<_> = rows
        .iter()
        .map(|it| [it["verdict"].as_str(), it["preflight"].as_str()])
        .collect();
    assert_eq!(cells, [["ready", "GO"], ["ready", "STOP"]]);
}
