//! With `--preflight`, an assumption fills in only the versions that were not read.

use super::risks::{answer, of};
use crate::cli::risks::{Dump, node};
use crate::support::objects::{self, kube_proxy, kube_proxy_image};

const RUNS: &str = "v1.34.2";

/// Two workers. The kube-proxy of `a` has only a digest, and that of `b` has this version.
fn with_digest(other: &str) -> Dump {
    let digest = format!("registry.k8s.io/kube-proxy@sha256:{:064x}", 7);
    let proxies = [kube_proxy_image("a", &digest), kube_proxy("b", other)];
    let nodes = ["a", "b"].map(|it| objects::node(it, RUNS));
    of(RUNS, nodes.into_iter().chain(proxies))
}

#[test]
fn an_assumption_fills_a_gap() {
    let dump = with_digest(RUNS);
    assert_eq!(answer(&dump, "-t 1.35"), "STOP");
    assert_eq!(answer(&dump, "-t 1.35 --assume kube-proxy=1.34"), "GO");
}

#[test]
fn an_assumption_leaves_what_was_read_even_if_that_differs() {
    let flags = "-t 1.35 --assume kube-proxy=1.34";
    assert_eq!(answer(&with_digest("v1.33.1"), flags), "GO");
    assert_eq!(answer(&with_digest("v1.31.1"), flags), "STOP");
}

#[test]
fn an_assumption_that_only_contradicts_what_was_read_is_refused() {
    let dump = of(RUNS, [objects::node("b", RUNS), kube_proxy("b", "v1.31.1")]);
    let flags = "-t 1.35 --assume kube-proxy=1.34";
    let ran = dump.run(&format!("{flags} --preflight"));
    ran.fails("kube-proxy-b runs 1.31, not 1.34");
    ran.fails("for a what-if, leave --preflight out");
    dump.run(flags).ends(0);
}

#[test]
fn what_was_read_keeps_its_patch_and_build() {
    let roles = [
        ("node-role.kubernetes.io/control-plane", "true"),
        ("node-role.kubernetes.io/etcd", "true"),
    ];
    for (version, expected) in [("v1.33.4+rke2r1", "STOP"), ("v1.33.7+rke2r3", "GO")] {
        let dump = Dump::of(version, ["a", "b"].map(|it| node(it, version, "", &roles)));
        assert_eq!(answer(&dump, "-t 1.34 --assume kubelet=1.33"), expected);
    }
}
