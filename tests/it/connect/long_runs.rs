//! A long run stays with its cluster while the kubeconfig changes, and counts no time that it has not watched.

use std::sync::atomic::Ordering;

use serde_json::{Value, json};

use super::access_proxy::{AccessProxy, BLOCKED, READY, kubeconfig};
#[cfg(feature = "server")]
use crate::support::gate::Server;
use crate::support::process::write_script;
use crate::support::running::Running;
use crate::support::waiting::{wait_until, with_growing_limit};

fn file(context: &str, proxy: &AccessProxy, token: &str) -> Value {
    kubeconfig(context, context, &proxy.cluster, &json!({"token": token}))
}

#[test]
fn new_credentials_are_taken_and_a_new_address_is_not() {
    for words in ["wait nodes=1.34", "--target 1.35 -w --until ready"] {
        let (first, second) = (AccessProxy::start(), AccessProxy::start());
        let mut running = Running::start(first.command(&[&file("k", &first, BLOCKED)], words));
        running.until(|running| !running.stdout().is_empty());
        let user = json!({"exec": first.plugin("login", &format!("{READY}; touch ran"))});
        first.write("1.conf", &kubeconfig("k", "k", &second.cluster, &user));
        first.is_revoked.store(true, Ordering::SeqCst);
        running.until_stderr("the kubeconfig now names another server");
        assert!(!running.has_ended() && !first.path("ran").exists());
        first.write("1.conf", &kubeconfig("k", "k", &first.cluster, &user));
        assert_eq!(running.end().0, Some(0));
        assert!(first.path("ran").exists());
        assert_eq!(second.requests.load(Ordering::SeqCst), 0);
    }
}

#[cfg(feature = "server")]
#[test]
fn the_gate_server_keeps_its_context_and_follows_its_address() {
    let (first, second) = (AccessProxy::start(), AccessProxy::start());
    let files = [
        &json!({}),
        &file("prod", &first, BLOCKED),
        &file("dev", &second, READY),
    ];
    let server = Server::start_as(first.command(&files, ""), &[]);
    let ask = || server.get("/v1/gate?target=1.35&maxAge=0s");
    first.write("1.conf", &json!({"current-context": "dev"}));
    assert_eq!(ask().status, 422);
    first.write("2.conf", &file("prod", &second, READY));
    wait_until("the new address", || ask().status == 200);
    first.write("2.conf", &json!({}));
    wait_until("the lost context", || {
        ask().text().contains(r#"context \"prod\" does not exist"#)
    });
    assert_eq!(ask().status, 503);
}

#[cfg(feature = "server")]
#[test]
fn the_agent_fails_without_the_context_of_its_start() {
    let (first, second) = (AccessProxy::start(), AccessProxy::start());
    let agent = Server::start_agent(
        first.command(&[&file("prod", &first, READY)], ""),
        &["--interval=1s"],
    );
    first.write("1.conf", &file("dev", &second, READY));
    agent.wait_for_log("context \"prod\" does not exist");
    assert_eq!(second.requests.load(Ordering::SeqCst), 0);
}

#[cfg(feature = "server")]
#[test]
fn the_gate_server_refuses_a_context_that_leads_to_another_files_cluster() {
    let (first, second) = (AccessProxy::start(), AccessProxy::start());
    let prod = kubeconfig("prod", "dev", &second.cluster, &json!({"token": BLOCKED}));
    let command = first.command(&[&file("dev", &first, READY), &prod], "");
    let server = Server::start_as(command, &["--allow-context=prod"]);
    let refused = server.get("/v1/gate?target=1.35&context=prod");
    assert!(
        refused.status == 503 && refused.text().contains("is hidden"),
        "{}",
        refused.text()
    );
    assert_eq!(server.get("/v1/gate?target=1.35").status, 200);
}

/// Runs `wait --settle` with tokens that last so many seconds, and returns how many it took. Each login after the first runs
/// this command.
fn logins_to_settle(later_login: &str, lasts: u64, settle: u64) -> usize {
    let proxy = AccessProxy::start();
    let exec = proxy.plugin("login", "");
    let script = format!(
        "if [ -e used ]; then {later_login}; fi; touch asked; while ! [ -e answer ]; do sleep 0.1; done\n\
         cat answer; mv answer used"
    );
    write_script(&proxy.path("login"), &script);
    let file = kubeconfig("k", "k", &proxy.cluster, &json!({"exec": exec}));
    let mut running = Running::start(proxy.command(&[&file], &format!("wait nodes=1.34 --settle {settle}s")));
    let mut logins = 0;
    wait_until("the end of the wait", || {
        if std::fs::remove_file(proxy.path("asked")).is_ok() {
            let expiry = jiff::Timestamp::now() + std::time::Duration::from_secs(lasts);
            let status = json!({"token": READY, "expirationTimestamp": expiry.to_string()});
            proxy.write(
                "answer",
                &json!({"apiVersion": exec["apiVersion"], "status": status}),
            );
            logins += 1;
        }
        running.has_ended()
    });
    let said = running.stderr();
    assert_eq!(
        (running.end().0, said.matches("to settle").count()),
        (Some(0), 1),
        "{said}"
    );
    logins
}

/// If the second login counted, it would end the wait. If a login restarted the clock, the wait would never end.
#[test]
fn a_login_stops_the_time_to_settle() {
    with_growing_limit(2, |lasts| {
        let settle = 4 * lasts;
        assert!(logins_to_settle(&format!("sleep {settle}"), lasts, settle) > 2);
    });
}

#[test]
fn a_token_that_lasts_settles_with_one_login() {
    assert_eq!(logins_to_settle("exit 1", 3600, 1), 1);
}

#[test]
fn the_time_to_settle_goes_on_after_a_token_has_renewed_itself() {
    with_growing_limit(2, |lasts| assert!(logins_to_settle(":", lasts, 4 * lasts) > 1));
}
