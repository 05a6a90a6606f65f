//! The agents of k3s whose Flannel does not work with servers from 1.32 on.

use serde_json::{Value, json};

use super::{Dump, node, texts};

const KEY: &str = "node/k3s-flannel";
const SERVER: (&str, &str) = ("node-role.kubernetes.io/control-plane", "true");
const RANCHER: (&str, &str) = ("rke.cattle.io/machine", "0a1b");
const OLD: &str = "v1.31.4+k3s1";
const NEW: &str = "v1.32.3+k3s1";

/// One server, and the node `a` with these labels.
fn with_labels(server: &str, agent: &str, labels: &[(&str, &str)]) -> Dump {
    let system = "Ubuntu 24.04 LTS";
    Dump::of(
        server,
        [
            node("s", server, system, &[SERVER]),
            node("a", agent, system, labels),
        ],
    )
}

fn k3s(server: &str, agent: &str) -> Dump {
    with_labels(server, agent, &[])
}

fn risk(dump: &Dump, flags: &str) -> Option<Value> {
    let report = dump.report(flags);
    report["risks"]
        .as_array()
        .unwrap()
        .iter()
        .find(|it| it["key"] == KEY)
        .cloned()
}

#[test]
fn it_needs_a_release_of_k3s_without_the_fix() {
    for (without, with) in [
        ("28.15", "32.0"),
        ("29.12", "29.13"),
        ("30.8", "30.9"),
        ("31.4", "31.5"),
    ] {
        let of = |release| risk(&k3s(NEW, &format!("v1.{release}+k3s1")), "");
        assert_eq!(of(without).unwrap()["nodes"], json!(["a"]));
        assert_eq!(of(with), None);
    }
    assert_eq!(risk(&k3s("v1.32.3+rke2r1", "v1.31.4+rke2r1"), ""), None);
    assert_eq!(
        texts(&k3s(NEW, OLD).saved("--redact").report("")["risks"], "key"),
        [KEY]
    );
}

#[test]
fn it_stands_at_its_step_and_its_remedy_passes_the_gate() {
    for (dump, flags, steps, minor) in [
        (k3s(OLD, OLD), "-t 1.32", json!([1]), "1.32"),
        (k3s(OLD, OLD), "-t 1.33 --finish-nodes", json!([1]), "1.32"),
        (k3s("v1.30.5+k3s1", "v1.30.5+k3s1"), "-t 1.33", json!([2]), "1.32"),
        // The agent first gets the servers' release, which has no fix either.
        (k3s(OLD, "v1.28.5+k3s1"), "-t 1.32", json!([2]), "1.32"),
        (k3s(NEW, OLD), "-t 1.32.9", json!([1]), "1.32"),
        (k3s("v1.33.3+k3s1", OLD), "", json!([]), "1.33"),
        (k3s("v1.33.3+k3s1", OLD), "-t 1.34", json!([1]), "1.33"),
        (with_labels(NEW, OLD, &[RANCHER]), "", json!([]), "1.32"),
    ] {
        let (risk, cure) = (
            risk(&dump, flags).expect(flags),
            format!("--target {minor} --finish-nodes"),
        );
        assert_eq!(
            (&risk["nodes"], &risk["steps"]),
            (&json!(["a"]), &steps),
            "{flags}"
        );
        assert!(risk["remediation"].as_str().unwrap().contains(&cure), "{risk}");
        dump.run(&format!("{flags} --fail-on never --fail-on-risk"))
            .ends(2);
        dump.run(&format!("{cure} --fail-on never --fail-on-risk"))
            .ends(0);
    }
}

#[test]
fn it_is_quiet_unless_an_agent_stays_behind() {
    let etcd = ("node-role.kubernetes.io/etcd", "true");
    let k3d = [
        node("k3d-s", OLD, "K3s", &[SERVER]),
        node("k3d-a", OLD, "K3s", &[]),
    ];
    for (dump, flags) in [
        (k3s(OLD, OLD), ""),
        (k3s(OLD, OLD), "-t 1.31.9"),
        (k3s(OLD, OLD), "-t 1.34 --lockstep"),
        (k3s("v1.34.3+k3s1", OLD), "-t 1.35"),
        (k3s(NEW, OLD), "-t 1.32.9 --finish-nodes"),
        (k3s(NEW, OLD), "--exclude node/a"),
        (k3s(NEW, OLD), "--rollback"),
        (with_labels(NEW, OLD, &[SERVER]), ""),
        (with_labels(NEW, OLD, &[etcd]), ""),
        (with_labels(OLD, OLD, &[RANCHER]), "-t 1.34"),
        (Dump::of(OLD, k3d), "-t 1.32"),
    ] {
        assert_eq!(risk(&dump, flags), None, "{flags}");
    }
}

#[test]
fn a_pasted_table_has_it_without_a_step() {
    let dump = k3s(OLD, OLD);
    let table = format!(
        "NAME   STATUS   ROLES           AGE   VERSION\n\
         a      Ready    <none>          9d    {OLD}\n\
         s      Ready    control-plane   9d    {OLD}\n"
    );
    dump.write("dump.json", &table);
    assert_eq!(risk(&dump, "-t 1.32").unwrap()["steps"], json!([]));
    assert_eq!(risk(&dump, "-t 1.32 --finish-nodes"), None);
}

#[test]
fn the_upgrade_is_not_done_until_the_agents_follow_or_a_waiver_accepts_them() {
    let (dump, verify) = (k3s(NEW, OLD), "-t 1.32 --verify");
    dump.run("").ends(0);
    let ran = dump.run(verify);
    ran.ends(2);
    assert_eq!(
        ran.stdout.lines().next().unwrap(),
        "NOT DONE for 1.32: with k3s's Flannel, these agents start no pods after a reboot: node a"
    );
    dump.run(&format!("{verify} --finish-nodes")).ends(2);
    k3s(NEW, NEW).run(verify).ends(0);
    let waivers = dump.write("waivers.yaml", &format!("[{{key: {KEY}, until: 2999-01-01}}]"));
    dump.run(&format!("{verify} --accept {waivers}")).ends(0);
    let explained = dump.run(&format!("explain {KEY}")).stdout;
    for word in ["1.29.13", "1.30.9", "1.31.5", "CNI"] {
        assert!(explained.contains(word), "{explained}");
    }
}

#[test]
fn long_names_stand_below_the_first_line() {
    let agents = (10..46).map(|it| node(&format!("prod-eu-agent-storage-fsn1-{it}"), OLD, "", &[]));
    let dump = Dump::of(NEW, agents.chain([node("s", NEW, "", &[SERVER])]));
    let screen = dump.run("-t 1.32 --verify").stdout;
    let (first, below) = screen.split_once('\n').unwrap();
    assert!(first.ends_with("start no pods after a reboot"), "{screen}");
    assert!(below.starts_with("  nodes prod-eu-agent"), "{screen}");
}
