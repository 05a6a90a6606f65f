//! No other answer says that a cluster may go ahead if the preflight check would stop.

use super::risks::{SERVER, cases, of, on_system};
use super::ways_on::{kubeadm_with, workers};
use crate::cli::command::skew;
use crate::cli::risks::Dump;
use crate::runbook::support::clusters::Page;
use crate::support::objects::{kube_proxy, node};

const NO_NODE: &str = "no node must be upgraded first";

fn among_many(dumps: [&Dump; 2], flags: &str) -> Page {
    let files = dumps.map(|it| it.path("dump.json"));
    Page(
        skew(
            flags
                .split(' ')
                .chain(["--each", "-f", &files[0], "-f", &files[1]]),
        )
        .stdout,
    )
}

#[test]
fn ready_has_a_but_exactly_if_a_risk_would_stop_the_upgrade() {
    for (key, dump, flags, answer) in cases() {
        let (ran, line) = (dump.run(flags), dump.run(&format!("{flags} -q")).stdout);
        if ran.stdout.starts_with("READY") {
            let first = ran.stdout.lines().next().unwrap();
            ran.ends(0);
            assert_eq!(first.contains(", but "), answer == "STOP", "{key}: {first}");
            assert_eq!(line.contains(" · but: "), answer == "STOP", "{key}: {line}");
        } else {
            assert_eq!(answer, "GO", "{key}: {}", ran.stdout);
        }
    }
}

#[test]
fn an_accepted_risk_gives_no_but() {
    let talos = "Talos (v1.11.2)";
    let dump = on_system("v1.34.2", [(talos, &[SERVER]), (talos, &[])]);
    let waiver = dump.write("waiver.yaml", "- {key: node-image/last-minor, until: 2999-01-01}");
    Page(dump.run("-t 1.35").stdout).has("READY for 1.35, but Talos 1.11");
    Page(dump.run(&format!("-t 1.35 --accept {waiver}")).stdout).has("READY for 1.35: ");
}

#[test]
fn a_plan_that_begins_with_nodes_is_not_called_free() {
    let dump = kubeadm_with(workers("web", 2, "v1.34.1"));
    Page(dump.run("-t 1.38").stdout).has("BLOCKED for 1.38: ");
    Page(kubeadm_with(workers("web", 2, "v1.35.6")).run("-t 1.39").stdout).has("free up to 1.38");
    let level = kubeadm_with(workers("web", 2, "v1.35.6"));
    Page(dump.run("-t 1.36 -o runbook").stdout)
        .has("the plan begins with 2 of 5 nodes")
        .lacks(NO_NODE);
    Page(level.run("-t 1.36 -o runbook").stdout).has(NO_NODE);
    Page(dump.run("-t 1.36 -q").stdout).has(NO_NODE);
    for format in ["markdown", "html"] {
        let page = among_many([&dump, &level], &format!("-t 1.36 -o {format}"));
        assert_eq!(page.0.matches(NO_NODE).count(), 1, "{}", page.0);
    }
}

#[test]
fn a_row_of_many_clusters_counts_the_nodes_for_which_it_stops_and_has_no_section_gate() {
    let behind = kubeadm_with(workers("web", 7, "v1.34.1"));
    let dead = kubeadm_with([node("cp-4", "v1.35.6").control_plane().switched_off()]);
    let sheet = among_many([&behind, &dead], "-t 1.36 --preflight -o csv");
    let mut rows = csv::Reader::from_reader(sheet.0.as_bytes());
    let column = rows
        .headers()
        .unwrap()
        .iter()
        .position(|it| it == "upgrade first")
        .unwrap();
    let mut counts: Vec<String> = rows.records().map(|it| it.unwrap()[column].to_owned()).collect();
    counts.sort();
    assert_eq!(counts, ["0", "7"]);
    for format in ["table", "markdown", "html"] {
        among_many([&behind, &dead], &format!("-t 1.36 --preflight -o {format}"))
            .has("2 STOP")
            .lacks("GATE")
            .lacks("Gate fails");
    }
}

#[test]
fn many_clusters_show_the_date_of_each_dump_that_records_one() {
    let undated = kubeadm_with([]);
    let dated = undated.saved("");
    let form = r#""form":"#;
    dated.write(
        "dump.json",
        &dated
            .text()
            .replace(form, &format!(r#""capturedAt":"2020-03-04T05:06:07Z",{form}"#)),
    );
    for format in ["table", "markdown", "html"] {
        among_many([&undated, &dated], &format!("-o {format}")).has("2020-03-04");
        among_many([&undated, &kubeadm_with([])], &format!("-o {format}"))
            .lacks("TAKEN")
            .lacks("Taken");
    }
    among_many([&undated, &dated], "-o csv").lacks("taken");
}

#[test]
fn a_node_that_a_step_takes_to_the_target_does_not_stay_older() {
    let pooled =
        |(name, version): (&str, &str)| [node(name, version).eks_pool(name), kube_proxy(name, "v1.34.0")];
    let nodes = [("old", "v1.31.1-eks-1"), ("web", "v1.34.1-eks-1")];
    let dump = of("v1.35.2-eks-1", nodes.into_iter().flat_map(pooled));
    Page(dump.run("-t 1.35 --allow-reached").stdout).has("1 node and kube-proxy stay older than 1.35");
    Page(dump.run("-t 1.36").stdout).has("All 2 nodes stay older than 1.36");
}
