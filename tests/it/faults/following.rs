//! `-w` and `wait` with a kube-apiserver that restarts: it lets lists fail while it stops, and answers 403 until it has
//! loaded its roles. This server has no watches, so it is listed again every few seconds.

use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};

use crate::support::fake_apiserver::{Encoding, Place, Reply, Server, cluster, json_status};
use crate::support::process::isolated;
use crate::support::running::Running;

/// Answers the lists of nodes with these codes, and with the last one from then on.
fn server(codes: &'static [u16]) -> Server {
    let asked = AtomicUsize::new(0);
    Server::start(move |target| {
        let code = match Place::of(target) {
            Some(Place::Nodes(1)) => codes[asked.fetch_add(1, Ordering::SeqCst).min(codes.len() - 1)],
            _ => 200,
        };
        match code {
            200 => cluster(target, Encoding::Protobuf),
            _ => Reply::json(code, json_status(code, "", "not now")),
        }
    })
}

fn start(server: &Server, words: &str) -> Running {
    let mut command = isolated();
    command
        .args(words.split(' '))
        .args(["--server", &server.address()]);
    Running::start(command)
}

const WATCH: &str = "-w -ojson --kubectl-version=v1.37.0";

#[test]
fn a_passing_refusal_is_asked_about_again_and_never_reported() {
    let server = server(&[403, 200, 403, 403, 200]);
    let mut running = start(&server, WATCH);
    running.until_stderr("up to date again");
    assert_eq!(running.documents().len(), 1);
    assert!(
        !running.stdout().contains("create clusterrole"),
        "{}",
        running.stdout()
    );
}

#[test]
fn a_lasting_refusal_is_reported_with_its_grant() {
    let server = server(&[200, 403]);
    let mut running = start(&server, WATCH);
    running.until(|running| running.documents().len() == 2);
    assert!(
        running.stdout().contains("create clusterrole"),
        "{}",
        running.stdout()
    );
    assert!(
        !running.stderr().contains("up to date again"),
        "{}",
        running.stderr()
    );
}

#[test]
fn a_cluster_whose_lists_still_fail_is_not_called_up_to_date() {
    for words in [WATCH, "wait nodes=1.37"] {
        let server = server(&[200, 403, 503, 503, 503, 503, 503, 503, 503, 503, 500]);
        let mut running = start(&server, words);
        running.until_stderr("a read failed: the server answered 500");
        let stderr = running.stderr();
        assert!(
            !stderr.contains("up to date again") && !stderr.contains("can be read again"),
            "{stderr}"
        );
    }
}

#[test]
fn an_upgrade_that_was_followed_ends_on_done() {
    static IS_UPGRADED: AtomicBool = AtomicBool::new(false);
    let server = Server::start(|target| match Place::of(target) {
        Some(Place::Version) if !IS_UPGRADED.load(Ordering::SeqCst) => {
            Reply::json(200, r#"{"major":"1","minor":"36","gitVersion":"v1.36.1"}"#)
        }
        _ => cluster(target, Encoding::Protobuf),
    });
    let words = "-w --target=1.37 --kubectl-version=v1.37.0";
    // `next` keeps the meaning that it had at the start.
    let mut running = start(&server, &words.replace("=1.37", "=next"));
    running.until(|running| running.stdout().contains("READY for 1.37"));
    IS_UPGRADED.store(true, Ordering::SeqCst);
    running.until(|running| {
        running
            .stdout()
            .contains("DONE for the control plane, which runs 1.37")
    });
    assert!(!running.stdout().contains("UNKNOWN"), "{}", running.stdout());
    // A watch that begins at the target has seen no upgrade.
    start(&server, words).until(|running| running.stdout().contains("UNKNOWN for 1.37"));
}
