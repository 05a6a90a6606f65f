//! Tests of the start and the end of the server, and of the start of the agent.

use std::io::Write as _;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};

use serde_json::json;

use crate::support::fake_apiserver::{self, Encoding, Place, Reply, cluster, json_status};
use crate::support::gate::{Answer, Request, Server, connect, skew, wait_until};

/// The error of a rejected start.
fn refused(flags: &[&str]) -> String {
    let output = skew().arg("serve").args(flags).output().unwrap();
    let text = String::from_utf8(output.stderr).unwrap();
    assert_eq!(output.status.code(), Some(1), "{flags:?}: {text}");
    assert_eq!(text.matches("error:").count(), 1, "{text}");
    text
}

#[test]
fn nobody_is_answered_from_elsewhere_without_showing_who_he_is() {
    for address in ["0.0.0.0:0", "[::]:0", "192.0.2.1:0"] {
        let text = refused(&["--listen", address]);
        assert!(
            text.contains("is not loopback") && text.contains("--token-file FILE"),
            "{text}"
        );
    }
    assert!(refused(&["--client-ca-file", "/x"]).contains("--tls-cert-file FILE"));
    assert!(refused(&["--tls-cert-file", "/x"]).contains("--tls-key-file"));
    assert!(refused(&["--token-file", "/nonexistent/x"]).contains("/nonexistent/x cannot be read"));
    assert!(refused(&["--token-file", "/dev/zero"]).contains("/dev/zero is larger than 4 MiB"));
    assert!(refused(&["--listen", "localhost"]).contains("--listen"));
}

#[test]
fn what_no_request_could_be_answered_with_is_refused_at_the_start() {
    assert!(refused(&["--target", "1.4"]).contains("quote it: \"1.40\""));
    assert!(refused(&["--target", "v1"]).contains("v1"));
    assert!(refused(&["--policy-file", "/nonexistent/p"]).contains("/nonexistent/p"));
    assert!(refused(&["--best-effort"]).contains("--best-effort"));
    assert!(refused(&["-f", "-"]).contains("-f"));
    assert!(refused(&["--max-age", "soon"]).contains("soon"));
}

#[test]
fn flags_of_the_start_hold_for_every_request_that_says_nothing_else() {
    let server = Server::start(&[
        "--target=1.37",
        "--server-version=1.36",
        "--allow-incomplete",
        "-o=table",
        "-q",
    ]);
    let dump = r#"{"kind":"NodeList","apiVersion":"v1","items":[{"metadata":{"name":"n"},"status":{"nodeInfo":{"kubeletVersion":"v1.36.0"}}}]}"#;
    let answer = server.post("/v1/gate", dump);
    assert_eq!(answer.status, 200, "{}", answer.text());
    assert!(
        answer.text().starts_with("UNKNOWN for 1.37") || answer.text().contains("1.37"),
        "{}",
        answer.text()
    );
    assert_eq!(server.post("/v1/gate?allow-incomplete=false", dump).status, 422);
    let other = server.post("/v1/gate?target=1.38&output=json", dump);
    assert_eq!(other.json()["target"], "1.38");
}

#[test]
fn a_signal_lets_a_running_request_finish() {
    let mut server = Server::start(&["--server-version=1.36", "--drain-timeout=110s"]);
    assert_eq!(server.probe("/healthz").status, 200);
    assert_eq!(server.probe("/readyz").status, 200);
    let dump = r#"{"kind":"NodeList","apiVersion":"v1","items":[{"metadata":{"name":"n"},"status":{"nodeInfo":{"kubeletVersion":"v1.36.0"}}}]}"#;
    let request = Request::new("POST", "/v1/gate?allow-incomplete&target=1.37").body(dump);
    let mut idle = connect(server.gate);
    let mut running = request.begin(server.gate);
    server.terminate();
    wait_until("readiness falls", || server.probe("/readyz").status == 503);
    assert_eq!(server.probe("/healthz").status, 200, "it lives until the end");
    running.write_all(dump.as_bytes()).unwrap();
    let answer = Answer::read(&mut running);
    assert_eq!(answer.status, 200, "{}", answer.text());
    drop(idle.write_all(b"x"));
    assert_eq!(server.wait(), Some(0), "{}", server.log());
}

#[test]
fn a_request_that_does_not_finish_is_not_waited_for() {
    let mut server = Server::start(&["--drain-timeout=1s"]);
    let _running = Request::new("POST", "/v1/gate").body("{}").begin(server.gate);
    server.terminate();
    assert_eq!(server.wait(), Some(0), "{}", server.log());
}

#[test]
fn metrics_are_openmetrics_and_name_no_node() {
    let server = Server::start(&["--server-version=1.36"]);
    let dump = r#"{"kind":"NodeList","apiVersion":"v1","items":[{"metadata":{"name":"very-own-node"},"status":{"nodeInfo":{"kubeletVersion":"v1.36.0"}}}]}"#;
    assert_eq!(
        server.post("/v1/gate?target=1.37&allow-incomplete", dump).status,
        200
    );
    let answer = server.probe("/metrics");
    assert_eq!(
        answer.header("content-type"),
        Some("application/openmetrics-text; version=1.0.0; charset=utf-8")
    );
    let text = answer.text();
    for line in [
        concat!(
            "kubectl_skew_build_info{version=\"",
            env!("CARGO_PKG_VERSION"),
            "\"} 1\n"
        ),
        "kubectl_skew_http_requests_total{path=\"/v1/gate\",code=\"200\"} 1\n",
        "kubectl_skew_judgements_total{verdict=\"unknown\"} 1\n",
    ] {
        assert!(text.contains(line), "no {line} in {text}");
    }
    assert!(
        text.ends_with("# EOF\n") && !text.contains("very-own-node"),
        "{text}"
    );
}

/// An agent with an interval of a day, whose lists of nodes are refused while `is_refused` says so.
fn agent(is_refused: impl Fn() -> bool + Send + Sync + 'static) -> (Server, fake_apiserver::Server) {
    let server = fake_apiserver::Server::start(move |target| match Place::of(target) {
        Some(Place::Nodes(_)) if is_refused() => {
            Reply::json(403, json_status(403, "Forbidden", "nodes is forbidden"))
        }
        None if target.contains("/clusterskews/") => {
            // Without a status of this generation, the spec would always be new.
            let resource = json!({
                "apiVersion": "kubectl-skew.github.io/v1alpha1", "kind": "ClusterSkew",
                "metadata": {"name": "cluster", "generation": 1}, "spec": {"targets": ["next"]},
                "status": {
                    "observedGeneration": 1, "serverVersion": "", "evaluatedAt": "", "validUntil": "",
                    "conditions": [], "targets": [], "laggingKubelets": [], "laggingKubeletsTotal": 0,
                },
            });
            Reply::json(200, resource.to_string())
        }
        _ => cluster(target, Encoding::Json),
    });
    let agent = Server::start_agent(skew(), &["--interval=24h", "--server", &server.address()]);
    (agent, server)
}

#[test]
fn the_agent_believes_a_refusal_only_when_it_is_repeated() {
    for (refusals, verdict) in [(1, "next Ready"), (usize::MAX, "next NotAssessed")] {
        let asked = AtomicUsize::new(0);
        let (agent, _server) = agent(move || asked.fetch_add(1, Ordering::SeqCst) < refusals);
        agent.wait_for_log("clusterskew/cluster: next ");
        let log = agent.log();
        assert!(log.contains(verdict), "{log}");
    }
}

#[test]
fn the_agent_does_not_wait_for_the_interval_after_a_required_gap() {
    static IS_REFUSED: AtomicBool = AtomicBool::new(true);
    let (agent, _server) = agent(|| IS_REFUSED.load(Ordering::SeqCst));
    agent.wait_for_log("next NotAssessed");
    IS_REFUSED.store(false, Ordering::SeqCst);
    agent.wait_for_log("next Ready");
}
