//! `--preflight` stops if kubeadm would refuse the upgrade for the version that a Node reports.

use super::risks::{answer, kubeadm_at, of};
use super::ways_on::with_only_digest;
use crate::cli::risks::Dump;
use crate::runbook::support::clusters::Page;
use crate::support::objects::{Object, node};

const RUNS: &str = "v1.35.6";
const ASK: &str = "-t 1.36";

fn with(other: Object) -> Dump {
    let hosts = kubeadm_at(RUNS, "3.6.6", |it| it);
    of(RUNS, hosts.into_iter().chain([other]))
}

fn virtual_node(version: &str) -> Object {
    node("old", version).label("type", "virtual-kubelet")
}

#[test]
fn every_node_counts_as_it_is_today_and_the_printed_waiver_leads_to_force() {
    let accepted = "- {key: version-skew/kubelet-post-upgrade, until: 2999-01-01}\n";
    for (other, flags, waivers) in [
        (node("old", "v1.32.1"), "--exclude node/old", "[]"),
        (node("old", "v1.32.1"), "", accepted),
        (node("old", "v1.35"), "--allow-incomplete", "[]"),
        (virtual_node("v1.32.1"), "", "[]"),
        (virtual_node(""), "", "[]"),
    ] {
        let dump = with(other);
        let flags = format!("{ASK} {flags} --accept {}", dump.write("given.yaml", waivers));
        let report = dump.report(&format!("{flags} --preflight"));
        assert_eq!(
            report["gateCauses"],
            serde_json::json!(["step-refused"]),
            "{flags}"
        );
        let advice = report["preflight"]["advice"].as_array().unwrap().iter();
        let mut lines = advice.map(|it| it.as_str().unwrap());
        let printed = lines.find(|it| it.starts_with("- {key: step-refused")).unwrap();
        Page(dump.run(&format!("{flags} -o runbook")).stdout).lacks("Add `--force`");
        let flags = format!("{flags} --accept {}", dump.write("printed.yaml", printed));
        let ran = dump.run(&format!("{flags} --preflight"));
        ran.ends(0);
        Page(ran.stdout).has("kubeadm upgrade apply needs --force");
        // Step 1 of the runbook replaces a worker that is not excluded.
        let runbook = dump.run(&format!("{flags} -o runbook")).stdout;
        assert_eq!(
            runbook.contains("Add `--force` to `kubeadm upgrade apply`"),
            waivers != accepted,
            "{flags}"
        );
    }
}

#[test]
fn the_refusal_stops_the_check_although_the_runbook_has_no_apply() {
    for (version, expected) in [("v1.19.1", "STOP"), (RUNS, "GO")] {
        let hosts = kubeadm_at(RUNS, "3.6.6", |it| it)
            .into_iter()
            .map(with_only_digest);
        let dump = of(RUNS, hosts.chain([virtual_node(version)]));
        assert_eq!(answer(&dump, &format!("{ASK} --allow-incomplete")), expected);
    }
}

#[test]
fn a_redacted_dump_is_refused_exactly_if_the_cluster_is() {
    for (version, expected) in [
        ("v1.35.1_acme", "STOP"),
        ("v1.35.1-acme_2", "STOP"),
        ("v1.35.1+a+b", "STOP"),
        ("v1.35.1-01", "STOP"),
        ("v1.35.1.4", "STOP"),
        ("v1.35.1-acme.2", "GO"),
        ("v1.35.1-gke.x", "GO"),
    ] {
        let dump = with(virtual_node(version));
        assert_eq!(answer(&dump, ASK), expected, "{version}");
        let redacted = dump.saved("--redact");
        assert_eq!(answer(&redacted, ASK), expected, "{version}");
        Page(redacted.text()).lacks("acme");
    }
}

#[test]
fn only_a_refused_worker_may_be_removed() {
    let old = || node("old", "v1.32.1");
    let host = old().label("node-role.kubernetes.io/control-plane", "");
    for (other, fix) in [
        (old(), "Upgrade or remove these Nodes"),
        (host, "Upgrade these Nodes"),
    ] {
        Page(
            with(other)
                .run(&format!("{ASK} --exclude node/old --preflight"))
                .stdout,
        )
        .has(fix);
    }
}

#[test]
fn a_node_that_kubeadm_accepts_does_not_stop_it() {
    for (other, flags) in [
        (node("old", "v1.33.1"), "--exclude node/old"),
        (virtual_node("v1.33.0-vk-1.2"), ""),
    ] {
        let ran = with(other).run(&format!("{ASK} {flags} --preflight"));
        ran.ends(0);
        Page(ran.stdout).lacks("--force");
    }
}

#[test]
fn the_runbook_names_a_virtual_node_at_the_step_that_kubeadm_refuses() {
    let dump = with(virtual_node("v1.33.1"));
    assert_eq!(answer(&dump, ASK), "GO");
    let note =
        "even a virtual one. It refuses this `apply` while one is older than 1.34 or cannot be parsed: `old`";
    Page(dump.run("-t 1.37 -o runbook").stdout).has(note);
    Page(dump.run("-t 1.36 -o runbook").stdout).lacks("even a virtual one");
}
