//! What still counts of a node that leaves, joins or is excluded.

use serde_json::Value;

use super::Dump;
use crate::support::objects::{Object, control_plane_pod, k0s_controller, kube_proxy, node};

const OLD: &str = "v1.34.1";
const NEW: &str = "v1.35.1";

/// EKS at 1.35 with the healthy node `a`, and these objects.
fn beside(objects: impl IntoIterator<Item = Object>) -> Dump {
    let all = [node("a", NEW).eks_pool("web"), kube_proxy("a", NEW)]
        .into_iter()
        .chain(objects);
    Dump::of("v1.35.1-eks-1", all.map(|it| it.json))
}

#[track_caller]
fn says(dump: &Dump, words: &str, code: i32, text: &str) {
    let ran = dump.run(words);
    ran.ends(code);
    let all = ran.stdout + &ran.stderr;
    assert!(all.contains(text), "no {text:?} in:\n{all}");
}

fn spot(version: &str) -> Object {
    node("b", version).eks_pool("spot").switched_off()
}

#[test]
fn the_kubelet_of_a_leaving_node_counts_and_alone_it_satisfies_no_wait_for_its_pool() {
    let old = beside([spot(OLD).terminating()]);
    for words in ["-t 1.35 --finish-nodes --verify", "wait nodes=1.35"] {
        says(
            &old,
            words,
            2,
            "check its drain, start it if stopped, or --exclude it",
        );
    }
    says(&old, "-t 1.35 --verify", 0, "b is leaving");
    let new = beside([spot(NEW).terminating()]);
    says(&new, "wait nodes=1.35", 0, "leaving: b");
    says(&new, "wait pool/spot=1.35", 2, "only leaving nodes match");
    says(
        &Dump::of(NEW, [spot(NEW).terminating().json]),
        "-t 1.35 --verify",
        2,
        "no node is Ready",
    );
}

#[test]
fn a_leaving_node_that_is_ready_satisfies_only_a_wait_for_its_exact_name() {
    let tainted = |node: Object| {
        beside([
            node.tainted("ToBeDeletedByClusterAutoscaler"),
            kube_proxy("b", NEW).static_pod(),
        ])
    };
    let ready = tainted(node("b", NEW).eks_pool("spot"));
    says(&ready, "wait node/b=1.35", 0, "leaving: b");
    says(&ready, "wait node/b=1.36", 2, "b runs kubelet");
    for selector in ["node/b*", "pool/spot", "kube-proxy,node/b"] {
        says(
            &ready,
            &format!("wait {selector}=1.35"),
            2,
            "only leaving nodes match",
        );
    }
    says(
        &tainted(spot(NEW)),
        "wait node/b=1.35",
        2,
        "only leaving nodes match",
    );
}

#[test]
fn a_control_plane_node_never_leaves() {
    let dump = beside([spot(NEW).control_plane().terminating()]);
    for words in [
        "-t 1.35 --verify",
        "-t 1.35 --verify --exclude node/b",
        "wait nodes=1.35",
    ] {
        says(&dump, words, 2, "node b is NotReady");
    }
}

#[test]
fn a_node_with_a_kube_apiserver_never_leaves_even_without_the_role() {
    let dump = beside([
        spot(NEW).terminating(),
        control_plane_pod("kube-apiserver", "b", NEW),
    ]);
    says(&dump, "wait nodes=1.35", 2, "node b is NotReady");
}

#[test]
fn the_pod_of_a_removed_node_need_not_run_but_its_version_counts() {
    for (pod, code, text) in [
        (kube_proxy("gone", NEW).starting(), 0, "1 of 1"),
        (kube_proxy("gone", NEW).unready().terminating(), 0, "2 of 2"),
        (kube_proxy("gone", OLD).terminating(), 2, "1 of 2"),
        // One of two nodes is too many to have been removed just now: the dump lacks it.
        (kube_proxy("gone", NEW).unready(), 2, "1 not running"),
    ] {
        says(&beside([pod]), "wait kube-proxy=1.35", code, text);
    }
}

#[test]
fn an_excluded_or_leaving_worker_stalls_a_daemon_set_only_while_another_pod_is_left() {
    for (dead, flags) in [(spot(NEW), "--exclude node/b"), (spot(NEW).terminating(), "")] {
        let with = |other| {
            beside([
                dead.clone(),
                kube_proxy("b", OLD).terminating(),
                node("c", NEW),
                kube_proxy("c", other),
            ])
        };
        let words = format!("-t 1.35 --finish-nodes --verify {flags}");
        says(&with(OLD), &words, 2, "stalls the update");
        says(&with(NEW), &words, 0, "DONE");
    }
}

#[test]
fn what_is_only_starting_fails_verify_alone_and_says_to_check_again() {
    for dump in [
        beside([spot(NEW)]),
        beside([node("b", NEW), kube_proxy("b", NEW).starting()]),
    ] {
        says(&dump, "-t 1.35 --verify", 2, "check again in a minute");
        dump.run("-t 1.35 --allow-reached --fail-on-risk").ends(0);
    }
    let crashing = beside([node("b", NEW), kube_proxy("b", NEW).crash_looping()]);
    assert!(!crashing.run("-t 1.35 --verify").stdout.contains("in a minute"));
}

#[test]
fn the_only_k0s_controller_runs_whatever_its_lease_says() {
    let [controller, lease] = k0s_controller("c", "v1.35.1+k0s.0", "00:00:00");
    let objects = [
        controller,
        lease.with("/spec/holderIdentity", Value::Null),
        node("w", "v1.35.1+k0s"),
    ];
    let dump = Dump::of("v1.35.1+k0s", objects.map(|it| it.json));
    for dump in [dump.saved("--redact"), dump] {
        dump.run("-t 1.35 --verify").ends(0);
        dump.run("wait control-plane=1.35").ends(0);
    }
}
