//! The controllers of k0s in dumps.

use serde_json::{Value, json};

use super::{Dump, node, texts};

fn control_node(name: &str, version: &str) -> Value {
    json!({"apiVersion": "autopilot.k0sproject.io/v1beta2", "kind": "ControlNode", "metadata": {"name": name},
           "status": {"k0sVersion": version}})
}

fn lease(host: &str, holder: &str, time: &str) -> Value {
    json!({"apiVersion": "coordination.k8s.io/v1", "kind": "Lease",
           "metadata": {"name": format!("k0s-ctrl-{host}"), "namespace": "kube-node-lease"},
           "spec": {"holderIdentity": holder, "renewTime": format!("2026-01-01T{time}.000000Z")}})
}

/// k0s 1.35 with a worker, a running controller, and these objects.
fn k0s(objects: impl IntoIterator<Item = Value>) -> Dump {
    let own = [
        node("acme-worker", "v1.35.2+k0s", "", &[]),
        control_node("acme-1", "v1.35.2+k0s.0"),
        lease("acme-1", "x", "12:00:00"),
    ];
    Dump::of("v1.35.2+k0s", own.into_iter().chain(objects))
}

fn apiservers(report: &Value) -> Vec<String> {
    let instances = report["controlPlane"]["instances"].as_array().unwrap().iter();
    let row = |it: &Value| format!("{} {} {} {}", it["name"], it["minor"], it["from"], it["judged"]);
    instances.map(|it| row(it).replace('"', "")).collect()
}

#[test]
fn a_forgotten_controller_is_a_kube_apiserver_also_in_saved_dumps() {
    let dump = k0s([
        control_node("acme-2", "v1.33.1+k0s.0"),
        lease("acme-2", "x", "11:59:30"),
    ]);
    for dump in [&dump, &dump.saved("")] {
        let report = dump.report("--target 1.36");
        assert_eq!(
            apiservers(&report),
            ["acme-1 1.35 controlNode true", "acme-2 1.33 controlNode true"]
        );
        let findings = report["findings"].as_array().unwrap();
        let spread = findings
            .iter()
            .find(|it| it["key"] == "version-skew/apiserver-ha-spread")
            .unwrap();
        assert!(
            spread["detail"].as_str().unwrap().contains("1.33 (acme-2)"),
            "{spread}"
        );
        assert_eq!(texts(&report["path"], "to"), ["1.34", "1.35", "1.36"]);
        assert_eq!(report["notChecked"], json!([]));
    }
    let words = |flags| {
        dump.run(flags)
            .stdout
            .split_whitespace()
            .collect::<Vec<_>>()
            .join(" ")
    };
    let (screen, runbook) = (words("--target 1.36"), words("--target 1.36 -o runbook"));
    assert!(screen.contains("under way on acme-2"), "{screen}");
    assert_eq!(
        runbook.matches("has not reached `acme-2`").count(),
        1,
        "{runbook}"
    );
    assert_eq!(
        runbook.matches("would downgrade the part").count(),
        1,
        "{runbook}"
    );
    let redacted = dump.saved("--redact");
    assert!(!redacted.text().contains("acme"), "{}", redacted.text());
    assert_eq!(
        apiservers(&redacted.report("")),
        ["node-1 1.35 controlNode true", "node-2 1.33 controlNode true"]
    );
}

#[test]
fn a_controller_without_a_live_lease_is_shown_and_not_judged() {
    for lease in [
        None,
        Some(lease("acme-2", "x", "11:58:59")),
        Some(lease("acme-2", "", "12:00:00")),
    ] {
        let report =
            k0s(lease.into_iter().chain([control_node("acme-2", "v1.33.1+k0s.0")])).report("--target 1.36");
        assert_eq!(
            apiservers(&report),
            ["acme-1 1.35 controlNode true", "acme-2 1.33 controlNode false"]
        );
        assert_eq!(
            (&report["verdict"], texts(&report["path"], "to")),
            (&json!("ready"), vec!["1.36".to_owned()])
        );
    }
}

#[test]
fn a_controller_with_a_node_counts_once() {
    let labels = [
        ("node.k0sproject.io/role", "control-plane"),
        ("node-role.kubernetes.io/control-plane", "true"),
    ];
    let nodes = ["acme-1", "acme-2"].map(|name| node(name, "v1.35.2+k0s", "", &labels));
    let second = [
        control_node("acme-2", "v1.35.2+k0s.0"),
        lease("acme-2", "x", "12:00:00"),
    ];
    let report = k0s(nodes.into_iter().chain(second)).report("");
    assert_eq!(
        texts(&report["controlPlane"]["instances"], "name"),
        ["acme-1", "acme-2"]
    );
}

#[test]
fn controllers_that_cannot_be_seen_are_disclosed_and_change_no_verdict() {
    let worker = || node("acme-worker", "v1.35.2+k0s", "", &[]);
    let unleased = [
        worker(),
        control_node("a", "v1.35.2+k0s.0"),
        control_node("b", "v1.33.1+k0s.0"),
    ];
    for (dump, reason) in [
        (Dump::of("v1.35.2+k0s", [worker()]), "no ControlNode was found"),
        (
            Dump::of("v1.35.2+k0s", unleased),
            "no Lease in kube-node-lease shows which ControlNodes run",
        ),
        (
            k0s([lease("old", "x", "12:00:00")]),
            "no ControlNode has the version of old",
        ),
        (
            k0s([lease("old", "x", "12:00:00"), control_node("old", "")]),
            "no ControlNode has the version of old",
        ),
    ] {
        let report = dump.report("--target 1.36 --fail-on-risk");
        let expected = format!("k0s controllers without a Node are not seen: {reason}");
        assert_eq!(texts(&report["notChecked"], "reason"), [expected]);
        assert_eq!(
            (&report["verdict"], &report["gate"]["exitCode"]),
            (&json!("ready"), &json!(0))
        );
    }
}

#[test]
fn a_controller_whose_lease_is_released_or_stale_does_not_run() {
    for (holder, renewed, code) in [("", "12:00:00", 2), ("x", "11:58:59", 2), ("x", "11:59:30", 0)] {
        let dump = k0s([
            control_node("acme-2", "v1.35.2+k0s.0"),
            lease("acme-2", holder, renewed),
        ]);
        for dump in [&dump, &dump.saved("")] {
            for words in [
                "-t 1.35 --verify",
                "-t 1.36 --fail-on-risk",
                "wait control-plane=1.35",
            ] {
                let ran = dump.run(words);
                ran.ends(code);
                let said = format!("{}{}", ran.stdout.lines().next().unwrap(), ran.stderr);
                assert_eq!(
                    said.contains("controller acme-2 does not run"),
                    code == 2,
                    "{said}"
                );
                dump.run(&format!("{words} --exclude node/acme-2")).ends(0);
            }
        }
        assert_eq!(
            dump.run("-t 1.36 -o runbook")
                .stdout
                .contains("delete its ControlNode"),
            code == 2
        );
    }
}

/// A worker and so many controllers at this release.
fn at_release(release: &str, controllers: usize, with_leases: bool) -> Dump {
    let version = release.rsplit_once('.').unwrap().0;
    let names = ["c1", "c2", "c3"].into_iter().take(controllers);
    let leases = names
        .clone()
        .filter(|_| with_leases)
        .map(|it| lease(it, "x", "12:00:00"));
    Dump::of(
        version,
        names
            .map(|it| control_node(it, release))
            .chain(leases)
            .chain([node("w1", version, "", &[])]),
    )
}

#[test]
fn without_leases_nothing_is_down_and_a_single_controller_shows_its_build() {
    assert!(at_release("v1.35.2+k0s.0", 3, false).risks("-t 1.36").is_empty());
    let single = at_release("v1.35.2+k0s.0", 1, false);
    assert_eq!(apiservers(&single.report("")), ["c1 1.35 controlNode true"]);
    single.run("-t v1.35.2+k0s.0 --verify").ends(0);
    single.run("-t v1.35.2+k0s.1 --verify").ends(2);
    let unversioned = [
        control_node("c1", ""),
        lease("c1", "x", "12:00:00"),
        node("w1", "v1.30.2+k0s", "", &[]),
    ];
    Dump::of("v1.30.2+k0s", unversioned)
        .run("wait control-plane=1.30")
        .ends(0);
}

#[test]
fn several_controllers_need_the_release_with_the_patch_of_etcd_before_1_34() {
    for (release, controllers, is_risk) in [
        ("v1.33.8+k0s.0", 3, true),
        ("v1.33.8+k0s.1", 3, false),
        ("v1.33.4+k0s.0", 1, false),
    ] {
        let risks = at_release(release, controllers, true).risks("-t 1.34");
        assert_eq!(
            risks.concat().contains("v1.33.8+k0s.1 first"),
            is_risk,
            "{release}: {risks:?}"
        );
    }
}

#[test]
fn the_remedy_for_etcd_takes_no_newer_controller_back_even_if_it_is_stopped() {
    for (release, holder, is_by_hand) in [
        ("v1.34.3+k0s.0", "x", true),
        ("v1.34.3+k0s.0", "", true),
        ("v1.33.8+k0s.1", "x", false),
    ] {
        let objects = [
            control_node("c1", release),
            lease("c1", holder, "12:00:00"),
            control_node("c2", "v1.33.4+k0s.0"),
            lease("c2", "x", "12:00:00"),
            node("w1", "v1.33.4+k0s", "", &[]),
        ];
        let report = Dump::of("v1.33.4+k0s", objects).report("-t 1.34");
        let remedies = texts(&report["risks"], "remediation").concat();
        assert_eq!(
            [
                remedies.contains("these servers manually"),
                remedies.contains("--target")
            ],
            [is_by_hand, !is_by_hand],
            "{remedies}"
        );
    }
}

#[test]
fn the_step_names_a_worker_or_a_controller_that_a_patch_has_left_out() {
    let worker = vec![node("acme-2", "v1.35.1+k0s", "", &[])];
    let controller = vec![
        control_node("acme-2", "v1.35.1+k0s.0"),
        lease("acme-2", "x", "12:00:00"),
    ];
    for objects in [worker, controller] {
        let runbook = k0s(objects).run("-t 1.35.2 -o runbook").stdout;
        assert!(runbook.contains("has not reached `acme-2`"), "{runbook}");
    }
    assert!(!k0s([]).run("-t 1.35.3 -o runbook").stdout.contains("not reached"));
}

#[test]
fn the_step_says_what_follows_a_failed_drain_only_where_k0sctl_drains() {
    let runbook = k0s([]).run("-t 1.36 -o runbook").stdout;
    let words = runbook.split_whitespace().collect::<Vec<_>>().join(" ");
    for warning in [
        "k0s's metrics-server",
        "after five minutes",
        "upgrades that worker undrained",
    ] {
        assert_eq!(words.matches(warning).count(), 1, "{warning} in {runbook}");
    }
    let stranded = k0s([node("acme-2", "v1.33.1+k0s", "", &[])])
        .run("-t 1.35 --allow-reached -o runbook")
        .stdout;
    let (by_hand, by_k0sctl) = stranded.split_once("## Step 2").unwrap();
    assert!(by_hand.contains("kubectl drain"), "{stranded}");
    assert_eq!(
        [by_hand, by_k0sctl].map(|it| it.contains("undrained")),
        [false, true]
    );
}
