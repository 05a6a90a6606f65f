//! Tests with hundreds and thousands of contexts.

use std::fs;

use serde_json::{Value, json};

use crate::server::control_planes::SINGLE;
use crate::support::net::{Mute, closed};
use crate::support::objects::{Object, grant, kube_proxy, node};
use crate::support::outcome::Program;
use crate::support::waiting::with_growing_limit;

const EXEC: &str = "client.authentication.k8s.io/v1";

/// Adds a context with a cluster and a user of the same name.
pub(crate) fn add(config: &mut Value, name: &str, cluster: &Value, user: &Value) {
    let context = &json!({"cluster": name, "user": name});
    for (kind, entry) in [("cluster", cluster), ("user", user), ("context", context)] {
        config[format!("{kind}s")]
            .as_array_mut()
            .unwrap()
            .push(json!({"name": name, kind: entry}));
    }
}

fn plugin(mode: &str, script: &str) -> Value {
    json!({"exec": {"apiVersion": EXEC, "interactiveMode": mode, "command": "sh", "args": ["-c", script]}})
}

#[test]
fn two_hundred_contexts_with_every_kind_of_failure() {
    let mut scenario = SINGLE.scenario([node("a", "v1.37.0"), kube_proxy("a", "v1.37.0")]);
    scenario.add([Object::new("v1", "ServiceAccount", Some("default"), "fleet")]);
    for (group, resource) in [
        ("", "nodes"),
        ("", "pods"),
        ("coordination.k8s.io", "leases"),
        ("apps", "daemonsets"),
    ] {
        scenario.add(grant(
            "system:serviceaccount:default:fleet",
            None,
            group,
            resource,
        ));
    }
    let credential = json!({"apiVersion": EXEC, "kind": "ExecCredential", "status": {"token": scenario.token("default", "fleet")}});
    let runs = scenario.directory().join("fleet.runs");
    let shared = plugin(
        "Never",
        &format!("echo >>{}; echo '{credential}'", runs.display()),
    );
    let (up, down, silent) = (scenario.address(), closed().to_string(), Mute::waiting().address);
    let kubeconfig = scenario.admin().changed("two-hundred", |config| {
        let admin = config["users"][0]["user"].clone();
        let mut forbidden = admin.clone();
        forbidden["as"] = "nobody".into();
        config["contexts"] = json!([]);
        for (kind, count, address, user) in [
            ("down", 38, down.as_str(), &admin),
            ("hangs", 1, &silent, &admin),
            ("hangs-in-plugin", 1, up, &plugin("Never", "sleep 1000")),
            ("forbidden", 10, up, &forbidden),
            ("prompts", 5, up, &plugin("Always", "read x")),
            ("shares", 20, up, &shared),
            ("alias", 30, up, &admin),
            ("up", 95, up, &admin),
        ] {
            for name in (0..count).map(|number| format!("{kind}-{number:02}")) {
                // Another server name counts as another cluster.
                let host = if kind == "alias" { kind } else { &name };
                let cluster = json!({"server": format!("https://{address}"), "tls-server-name": host, "insecure-skip-tls-verify": true});
                add(config, &name, &cluster, user);
            }
        }
    });
    let skew = || {
        Program::skew(&kubeconfig).args([
            "--all-contexts",
            "--target=next",
            "--kubectl-version=v1.37.0",
            "-ojson",
        ])
    };
    with_growing_limit(8, |seconds| {
        let outputs = [3, 16].map(|parallel| {
        fs::write(&runs, "").unwrap();
        let mut running = skew()
            .args([format!("--cluster-timeout={seconds}s"), format!("--max-parallel={parallel}")])
            .start();
        let (code, peak) = running.end();
        assert_eq!(code, Some(2), "{}", running.stderr());
        assert!((1..=64 + 3 * parallel).contains(&peak), "{peak} MiB");
        assert_eq!(
            fs::read_to_string(&runs).unwrap(),
            "\n",
            "the shared plugin runs once"
        );
        assert_eq!(
            running.documents()[0]["summary"],
            json!({"clusters": 171, "ready": 116, "unknown": 10, "notJudged": 45, "blocked": 0, "done": 0})
        );
        (running.stdout(), running.stderr())
    });
        assert!(outputs[0] == outputs[1], "the output depends on --max-parallel");
        assert!(
            outputs[0]
                .1
                .contains(&format!("did not end within {seconds} seconds")),
            "{}",
            outputs[0].1
        );
    });

    let mut running = skew().args(["--cluster-timeout=1h", "-v=6"]).start();
    running.until_stderr("up-00: ");
    assert_eq!((running.interrupt(), running.stdout().as_str()), (Some(130), ""));
}

#[test]
fn one_of_9_800_contexts_is_judged_and_no_other_is_contacted() {
    let scenario = SINGLE.scenario([node("a", "v1.37.0"), kube_proxy("a", "v1.37.0")]);
    let others = Mute::closing();
    let kubeconfig = scenario.admin().changed("thousands", |config| {
        for number in 1..9_800 {
            let cluster = json!({"server": format!("https://{}/{number}", others.address), "certificate-authority-data": "QUFB".repeat(370)});
            add(config, &format!("cluster-{number}"), &cluster, &plugin("Never", "exit 1"));
        }
    });
    for flag in ["--contexts=te*", "--context=test"] {
        let line = Program::skew(&kubeconfig)
            .args([flag, "--target=next", "-q"])
            .run()
            .success();
        assert!(line.lines().count() == 1 && line.contains("READY"), "{line}");
    }
    assert_eq!(others.heard(), 0);
}
