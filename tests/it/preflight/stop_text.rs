//! STOP is a few lines: for each cause its key, its nodes and its fix.

use serde_json::json;

use super::risks::{ETCD, SERVER, cases, kubeadm_at, of};
use super::ways_on::{kubeadm_with, stop, workers};
use crate::cli::risks::{Dump, node};
use crate::runbook::support::clusters::Page;
use crate::support::objects;

const LAST: &str = "Do not start the upgrade. The whole report: --details";

#[test]
fn each_risk_that_stops_has_its_key_and_its_fix_in_a_few_lines() {
    for (key, dump, flags, _) in cases().into_iter().filter(|it| it.3 == "STOP") {
        let text = dump.run(&format!("{flags} --preflight")).stdout;
        let rows_of_terminal: usize = text.lines().map(|it| it.len().div_ceil(80)).sum();
        assert!(
            rows_of_terminal <= 13 && text.lines().last() == Some(LAST),
            "{text}"
        );
        let report = dump.report(flags);
        let risk = report["risks"]
            .as_array()
            .unwrap()
            .iter()
            .find(|it| it["key"] == key)
            .unwrap();
        let fix: Vec<&str> = risk["remediation"].as_str().unwrap().split(' ').take(2).collect();
        stop(&dump, flags)
            .has_in_order(&[key, &fix.join(" ")])
            .lacks("GOOD UNTIL");
        stop(&dump, &format!("{flags} --details")).has_in_order(&["GOOD UNTIL", "STOP for", key]);
    }
}

#[test]
fn a_long_fix_has_only_its_first_sentence() {
    let dump = of("v1.33.4", kubeadm_at("v1.33.4", "3.5.21", |it| it));
    stop(&dump, "-t 1.34")
        .has_in_order(&["set etcd.local.imageTag", "-o runbook"])
        .lacks("kubeadm upgrade node");
}

#[test]
fn an_earlier_step_names_all_of_its_nodes_by_pool_and_only_the_blocking_ones_as_too_old() {
    let pools = ["a", "b", "c", "d", "e"].map(|it| workers(it, 6, "v1.34.1"));
    let mut all = pools.concat();
    all.extend(workers("db", 2, "v1.32.1"));
    let text = stop(&kubeadm_with(all), "-t 1.36 --pool-label pool");
    text.has("STOP for 1.36: upgrade 32 nodes")
        .has("upgrade pools a, b, c, d, db and e to 1.35")
        .has("version-skew/kubelet-post-upgrade: 2 of 35 kubelets would be too old for 1.36, in db.")
        .lacks("step 1");
}

#[test]
fn long_names_stand_once_and_without_their_domain_but_whole_in_flags() {
    let name = |number| format!("ip-10-0-0-{number}.eu-west-1.compute.internal");
    let with_old = |version| {
        let own = |number| objects::node(&name(number), if number < 3 { version } else { "v1.35.1-eks-1" });
        of("v1.35.1-eks-1", (1..=9).map(|it| own(it).eks_pool("web")))
    };
    let text = stop(&with_old("v1.32.1-eks-1"), "-t 1.36 --whole-pools=false");
    text.has("upgrade ip-10-0-0-1, ip-10-0-0-2 to 1.35")
        .lacks(".compute");
    assert_eq!(text.0.matches("ip-10-0-0-1").count(), 1, "{}", text.0);
    stop(&with_old("v1.34.1-eks-1"), "-t 1.36 --lockstep").has(&format!("--exclude node/{}", name(1)));
}

#[test]
fn a_risk_of_an_earlier_step_is_named() {
    let with_image = |image| {
        let group = [("eks.amazonaws.com/nodegroup", "gpu")];
        Dump::of(
            "v1.34.1-eks-1",
            ["a", "b"].map(|it| node(it, "v1.31.1-eks-1", image, &group)),
        )
    };
    stop(&with_image("Amazon Linux 2"), "-t 1.35").has_in_order(&[
        "upgrade pool gpu to 1.34",
        "Risk in pool gpu: Amazon Linux 2 has no image after 1.32.",
        "Print the runbook again",
    ]);
    stop(&with_image("Amazon Linux 2023.9.20251027"), "-t 1.35").lacks("Risk");
}

#[test]
fn several_members_without_a_vote_may_have_one_cause() {
    let version = "v1.35.6+k3s1";
    let server = |(name, vote): (&str, &str)| {
        let mut own = node(name, version, "", &[SERVER, ETCD]);
        let conditions = own["status"]["conditions"].as_array_mut().unwrap();
        conditions.push(json!({"type": "EtcdIsVoter", "status": vote}));
        own
    };
    let with = |third| {
        Dump::of(
            version,
            [("s-1", "True"), ("s-2", "False"), ("s-3", third)].map(server),
        )
    };
    stop(&with("False"), "-t 1.36").has("Restart no other server");
    stop(&with("True"), "-t 1.36").lacks("Restart no other server");
}

#[test]
fn stop_names_a_waiver_that_has_expired() {
    let dump = kubeadm_with(workers("db", 1, "v1.32.1"));
    let waiver = dump.write(
        "old.yaml",
        "- {key: version-skew/kubelet-post-upgrade, until: 2020-01-01}",
    );
    stop(&dump, &format!("-t 1.36 --accept {waiver}")).has("ended on 2020-01-01");
    Page(dump.run("-t 1.36 --preflight").stdout).lacks("ended on");
}

#[test]
fn a_node_that_the_plan_upgrades_only_later_is_not_to_be_upgraded_now() {
    let ran = crate::cli::command::mixed(["-t", "next", "--preflight"]);
    Page(ran.stdout)
        .has("Only the upgrade or a later step fixes this")
        .lacks("these nodes now");
}
