//! Control planes whose kube-apiserver is no pod, as on RKE1.

use serde_json::{Value, json};

use crate::runbook::support::clusters::{Cluster, Page, cluster, node, of, run};

const VERIFY: &str = "--target 1.34 --verify";

/// A server at 1.34, and a host for each of these minors of the kubelet.
fn hosts(minors: [u8; 3]) -> Cluster {
    let hosts = (1..).zip(minors).map(|(number, minor)| {
        node(&format!("cp-{number}"), &format!("v1.{minor}.1"))
            .label("node-role.kubernetes.io/controlplane", "true")
    });
    cluster("v1.34.1", hosts.chain([node("w-1", "v1.33.1")]))
}

#[test]
fn one_upgraded_host_does_not_finish_the_control_plane() {
    let begun = hosts([34, 33, 33]);
    Page(begun.first_line(VERIFY))
        .has("UNKNOWN")
        .has("2 control-plane hosts may run an older kube-apiserver");
    let report = begun.report("--target 1.35");
    assert_eq!(report["verdict"], "unknown");
    assert_eq!(
        report["notAssessed"][0]["objects"],
        json!(["node/cp-2", "node/cp-3"])
    );
    assert_eq!(report["plan"]["steps"][0]["kind"], "hop");
    assert_eq!(report["nodes"][0]["pool"], "controlplane");
    assert!(begun.run(["wait", "control-plane=1.34"]).status.success());
    let redacted: Value = serde_json::from_slice(&begun.run(["save", "-", "--redact"]).stdout).unwrap();
    assert_eq!(
        run(&redacted, &begun.server, VERIFY.split(' ')).status.code(),
        Some(2)
    );
}

#[test]
fn the_gap_needs_a_real_kubelet_of_each_minor() {
    for (minors, flags, verdict) in [
        ([34, 33, 33], " --exclude node/cp-1", "unknown"),
        ([34, 33, 33], " --exclude node/cp-2", "unknown"),
        ([34, 33, 33], " --exclude node/cp-2 --exclude node/cp-3", "ready"),
        ([34, 33, 33], " --assume kube-apiserver=1.34", "ready"),
        ([33, 33, 33], " --assume node/cp-1=1.34", "ready"),
        ([34, 34, 34], " --assume node/cp-1=1.33", "ready"),
        ([34, 34, 34], "", "ready"),
        ([33, 33, 32], "", "ready"),
    ] {
        assert_eq!(
            hosts(minors).report(&format!("--target 1.35{flags}"))["verdict"],
            verdict,
            "{minors:?}{flags}"
        );
    }
}

#[test]
fn a_known_platform_or_a_seen_kube_apiserver_leaves_no_gap() {
    for (cluster, verdict) in [
        (of("unknown"), "unknown"),
        (of("unknown").with_static_pods(), "ready"),
        (of("talos"), "ready"),
    ] {
        let cluster = cluster.with([node("cp-4", "v1.33.1").control_plane()]);
        assert_eq!(cluster.report("--target 1.35")["verdict"], verdict);
    }
}

/// A server at 1.34.3, and a host for each of these patches of the kubelet.
fn patched(patches: [u8; 3]) -> Cluster {
    let hosts = (1..)
        .zip(patches)
        .map(|(number, patch)| node(&format!("cp-{number}"), &format!("v1.34.{patch}")).control_plane());
    cluster("v1.34.3", hosts.chain([node("w-1", "v1.34.1")]))
}

#[test]
fn a_patch_on_one_host_is_not_done() {
    for flag in ["--verify", "--allow-reached", "--each"] {
        let ran = patched([3, 1, 1]).run(["-t", "1.34.3", "--details", flag]);
        assert_eq!(ran.status.code(), Some(2), "{flag}");
        Page(String::from_utf8(ran.stdout).unwrap())
            .has("not seen on cp-2, cp-3")
            .lacks("DONE");
    }
}

#[test]
fn mixed_patches_stop_nothing_else() {
    let begun = || patched([3, 1, 1]);
    for (cluster, words) in [
        (
            begun(),
            "-t 1.34.3 --verify --exclude node/cp-2 --exclude node/cp-3",
        ),
        (begun(), "-t 1.34.3 --allow-reached --finish-nodes"),
        (begun(), "-t 1.34.3 --finish-nodes"),
        (begun(), "-t 1.34.3 --rollback --verify"),
        (begun(), "-t 1.34.5 --allow-reached"),
        (begun(), "-t 1.34 --verify"),
        (begun(), "-t 1.35"),
        (
            begun().with([node("old", "v1.30.1")]),
            "-t 1.34.3 --allow-reached",
        ),
        (begun().with_static_pods(), "-t 1.34.3 --verify"),
        (patched([3, 3, 3]), "-t 1.34.3 --verify"),
        (patched([1, 2, 1]), "-t 1.34.3 --verify"),
    ] {
        assert_eq!(cluster.report(words)["gate"]["exitCode"], 0, "{words}");
    }
}
