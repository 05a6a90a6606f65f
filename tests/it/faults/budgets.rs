//! A run that reads the disruption budgets without being asked says nothing of a server that fails at them.

use std::process::Stdio;

use crate::faults::{in_parallel, status};
use crate::support::fake_apiserver::{Encoding, Reply, Server, cluster};
use crate::support::process::isolated;

#[test]
fn a_failed_read_changes_nothing_in_the_output() {
    let faults = vec![
        status(403),
        status(500).with("warning", "299 - \"budgets are in trouble\""),
        status(429).with("retry-after", "2"),
        Reply::json(200, "<html>"),
        Reply::Silence,
    ];
    in_parallel(faults, |fault| {
        let server = Server::start(move |target| {
            if target.contains("/poddisruptionbudgets") {
                fault.clone()
            } else {
                cluster(target, Encoding::Json)
            }
        });
        let [default, off] = [None, Some("--check-drains=false")].map(|flag| {
            let words = "--target 1.38 --finish-nodes --kubectl-version v1.37.0 --server".split(' ');
            let mut command = isolated();
            command.args(words).arg(server.address()).args(flag);
            command.stdin(Stdio::null()).output().unwrap()
        });
        assert!(
            String::from_utf8_lossy(&default.stdout).contains("add-ons, drains"),
            "{default:?}"
        );
        assert_eq!(default, off);
    });
}
