//! The iptables chains that kube-proxy 1.23 leaves to 1.28 and newer.

use serde_json::{Value, json};

use super::{Dump, texts};
use crate::support::objects::{Object, gke_kube_proxy as static_proxy, kube_proxy, node};

const KEY: &str = "node/old-iptables-chains";
const REPAIR: &str = "--target 1.34 --allow-reached";
const NOW: &str = "v1.34.3";
const OLD: &str = "v1.23.6";

fn dump(server: &str, objects: impl IntoIterator<Item = Object>) -> Dump {
    Dump::of(server, objects.into_iter().map(|it| it.json))
}

/// Two workers with a `DaemonSet`, at the version of the server.
fn workers(server: &str, proxy: &str) -> Dump {
    let of = |name| [node(name, server), kube_proxy(name, proxy)];
    dump(server, ["w-1", "w-2"].into_iter().flat_map(of))
}

/// The nodes and steps of each such risk.
fn found(dump: &Dump, flags: &str) -> Value {
    let report = dump.report(flags);
    let risks = report["risks"].as_array().unwrap().iter();
    let own = risks.filter(|it| it["key"] == KEY);
    own.map(|it| json!([it["nodes"], it["steps"]])).collect()
}

#[test]
fn it_is_reported_for_any_question_and_stands_at_the_first_step() {
    let dump = workers(NOW, OLD);
    assert_eq!(found(&dump, ""), json!([[["w-1", "w-2"], []]]));
    for flags in [
        REPAIR,
        "--target 1.34.5",
        "--target 1.36",
        "--target 1.35 --exclude node/w-1",
    ] {
        assert_eq!(found(&dump, flags), json!([[["w-1", "w-2"], [1]]]), "{flags}");
    }
    assert_eq!(
        dump.risks(""),
        ["A direct update of kube-proxy 1.23 to 1.28 or newer can break Services: nodes w-1, w-2"]
    );
    assert_eq!(texts(&dump.saved("--redact").report("")["risks"], "key"), [KEY]);
}

#[test]
fn it_also_stands_at_a_later_step_that_makes_the_direct_update() {
    let repair = "--target 1.30 --allow-reached";
    let behind = dump("v1.30.3", [node("a", "v1.26.3"), kube_proxy("a", OLD)]);
    assert_eq!(
        texts(&behind.report(repair)["plan"]["steps"], "kind"),
        ["kubelets", "kubeProxy"]
    );
    assert_eq!(found(&behind, repair), json!([[["a"], [1, 2]]]));
    // The next update starts from 1.30.
    assert_eq!(
        found(&behind, "--target 1.31 --lockstep"),
        json!([[["a"], [1, 2]]])
    );
    // On this way, a version in between removes the chains.
    let host = dump("v1.30.3", [node("a", OLD), static_proxy("a", OLD)]);
    let slowly = "--target 1.30 --finish-nodes --node-step one";
    assert_eq!(found(&host, slowly), json!([[["a"], [1]]]));
}

#[test]
fn an_excluded_node_does_not_fail_verify() {
    let of = |name, version| [node(name, version), kube_proxy(name, version)];
    let dump = dump(NOW, of("a", NOW).into_iter().chain(of("old", OLD)));
    dump.run("--target 1.34 --verify --exclude node/old").ends(0);
    for flags in ["--target 1.34 --verify", "--target 1.35 --exclude node/old"] {
        assert_eq!(found(&dump, flags)[0][0], json!(["old"]), "{flags}");
    }
}

#[test]
fn it_needs_kube_proxy_up_to_1_23_and_a_server_from_1_28_on() {
    for (server, proxy, risks) in [
        ("v1.28.0", OLD, 1),
        (NOW, "v1.19.2", 1),
        ("v1.27.9", OLD, 0),
        (OLD, OLD, 0),
        (NOW, "v1.24.0", 0),
        (NOW, "v1.25.3", 0),
    ] {
        for flags in ["", "--target 1.35"] {
            let found = found(&workers(server, proxy), flags);
            assert_eq!(found.as_array().unwrap().len(), risks, "{server} {proxy} {flags}");
        }
    }
}

#[test]
fn it_is_quiet_for_windows_and_for_a_static_pod_whose_node_is_replaced() {
    let windows = node("a", NOW)
        .label("kubernetes.io/os", "windows")
        .with("/status/nodeInfo/operatingSystem", "windows".into());
    let replaced = || node("a", OLD).gke_pool("old");
    for (objects, is_reported) in [
        (vec![windows, kube_proxy("a", OLD)], false),
        (vec![replaced(), static_proxy("a", OLD)], false),
        (vec![replaced(), kube_proxy("a", OLD)], true),
        (vec![node("a", OLD), static_proxy("a", OLD)], true),
        // A dump of pods alone.
        (vec![kube_proxy("a", OLD)], true),
    ] {
        let expected = if is_reported {
            json!([[["a"], []]])
        } else {
            json!([])
        };
        assert_eq!(found(&dump(NOW, objects), ""), expected);
    }
}

#[test]
fn it_fails_the_gate_only_on_request_and_a_waiver_accepts_it() {
    let dump = workers(NOW, OLD);
    dump.run(REPAIR).ends(0);
    dump.run(&format!("{REPAIR} --fail-on-risk")).ends(2);
    let waivers = dump.write("waivers.yaml", &format!("[{{key: {KEY}, until: 2999-01-01}}]"));
    dump.run(&format!("{REPAIR} --fail-on-risk --accept {waivers}"))
        .ends(0);
}

#[test]
fn the_runbook_has_the_cure_before_the_update_and_explain_has_the_conditions() {
    let dump = workers(NOW, OLD);
    let words = |flags: &str| {
        dump.run(flags)
            .stdout
            .split_whitespace()
            .collect::<Vec<_>>()
            .join(" ")
    };
    let runbook = words(&format!("{REPAIR} -o runbook"));
    let (_, step) = runbook.split_once("## Step 1").unwrap();
    let (before, _) = step.split_once("set image").unwrap();
    let explained = words(&format!("explain {KEY}"));
    for text in [
        "kube-proxy 1.25",
        "'iptables-save -t nat'",
        "replace or reboot each node right after the update of kube-proxy",
    ] {
        assert!(
            before.contains(text) && explained.contains(text),
            "{text}: {before}"
        );
    }
    for text in ["iptables mode", "externalTrafficPolicy: Local"] {
        assert!(explained.contains(text), "{explained}");
    }
}
