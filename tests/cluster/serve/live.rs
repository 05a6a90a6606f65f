//! Tests of gate and agent while the cluster changes or fails, and of what they request from it.

use std::collections::BTreeSet;
use std::fs;

use serde_json::{Value, json};

use crate::serve::installed::{APISERVER, account, agent, gate, installed, shipped, shipped_field, status};
use crate::support::gate::wait_until;
use crate::support::objects::{node, pod};
use crate::support::outcome::Program;

const ASK: &str = "/v1/gate?target=1.38";
const HOOKS: &str = "/hooks.runtime.cluster.x-k8s.io/v1alpha1";

#[test]
fn watches_feed_the_gate_and_a_lost_apiserver_is_never_ready() {
    let scenario = installed(&json!(["1.38"]));
    let gate = gate(&account("kubectl-skew-gate"), &["--max-age=1h"]);
    let agent = agent(&account("kubectl-skew-agent"));
    let metric = |verdict: &str| {
        let line = format!("kubectl_skew_verdict{{target=\"1.38\",verdict=\"{verdict}\"}} 1\n");
        wait_until(&line, || agent.probe("/metrics").text().contains(&line));
    };
    assert_eq!(gate.get(ASK).status, 422);
    scenario.api().upgrade("old-1", "v1.37.0");
    wait_until("the change arrives", || gate.get(ASK).status == 200);
    assert!(
        gate.probe("/metrics")
            .text()
            .contains("cluster_reads_total{result=\"success\"} 1\n")
    );
    metric("ready");

    scenario.kill(0);
    wait_until("the gate answers 503", || gate.get(ASK).status == 503);
    metric("unknown");
    assert_eq!(agent.probe("/readyz").status, 503);
    scenario.replace(0, APISERVER);
    wait_until("the gate recovers", || gate.get(ASK).status == 200);
    metric("ready");
}

#[test]
fn a_pod_that_the_watch_leaves_out_stays_known_once_a_read_has_found_it() {
    let mut scenario = installed(&json!(["1.38"]));
    scenario.api().upgrade("old-1", "v1.37.0");
    let letters = "bcdfghjklmnpqrstvwxz";
    let suffixes = letters
        .chars()
        .flat_map(|one| ['b', 'c', 'd'].map(|other| format!("xzw{one}{other}")));
    scenario.add(suffixes.map(|suffix| {
        let pod = pod(&format!("net-{suffix}"), "web-1", "net", "example.com/net:1");
        pod.label("app", "net").of_daemon_set("net")
    }));
    let gate = gate(
        &account("kubectl-skew-gate"),
        &["--max-age=1h", "--chunk-size=20"],
    );
    assert_eq!(gate.get(ASK).status, 200);
    wait_until("the watch leaves the workload out", || {
        let log = fs::read_to_string(scenario.directory().join("audit.log")).unwrap();
        (log.lines()).any(|line| line.contains("labelSelector=app") && line.contains("watch=true"))
    });
    let image = "registry.k8s.io/kube-proxy:v1.34.0";
    let proxy = pod("kube-proxy-web-1", "web-1", "kube-proxy", image).label("app", "net");
    scenario.add([proxy.of_daemon_set("kube-proxy")]);
    assert_eq!(gate.get(&format!("{ASK}&maxAge=0s")).status, 422);
    assert_eq!(gate.get(ASK).status, 422);
    scenario.api().upgrade("old-1", "v1.37.1");
    wait_until("the new watches run", || gate.get(ASK).text().contains("v1.37.1"));
    assert_eq!(gate.get(ASK).status, 422);
}

#[test]
fn a_changed_waiver_file_changes_the_answer_for_an_unchanged_cluster() {
    let scenario = installed(&json!(["1.38"]));
    let file = scenario.directory().join("waivers.yaml");
    let until = |day: &str| {
        fs::write(
            &file,
            format!("key: version-skew/kubelet-post-upgrade\nuntil: {day}\n"),
        )
        .unwrap();
    };
    until("2999-01-01");
    let gate = gate(
        &account("kubectl-skew-gate"),
        &["--max-age=1h", "--accept", file.to_str().unwrap()],
    );
    assert_eq!(gate.get(ASK).status, 200);
    until("2020-01-01");
    assert_eq!(gate.get(ASK).status, 422);
}

#[test]
fn the_audit_log_shows_exactly_the_shipped_rights() {
    let scenario = installed(&json!(["1.38"]));
    let gate = gate(&account("kubectl-skew-gate"), &[]);
    let _agent = agent(&account("kubectl-skew-agent"));
    assert_eq!(gate.get(ASK).status, 422);
    wait_until("a status", || status(&scenario).is_object());
    for name in ["kubectl-skew-gate", "kubectl-skew-agent"] {
        let used = || -> BTreeSet<String> {
            let log = fs::read_to_string(scenario.directory().join("audit.log")).unwrap();
            let events = log
                .lines()
                .filter_map(|line| serde_json::from_str::<Value>(line).ok());
            let events = events.filter(|event| text(&event["user"]["username"]).ends_with(name));
            events
                .map(|event| {
                    let object = &event["objectRef"];
                    let resource = match (text(&object["resource"]), text(&object["subresource"])) {
                        ("", _) => text(&event["requestURI"]).to_owned(),
                        (resource, "") => resource.to_owned(),
                        (resource, part) => format!("{resource}/{part}"),
                    };
                    format!(
                        "{} {resource} {}",
                        text(&event["verb"]),
                        text(&object["namespace"])
                    )
                })
                .collect()
        };
        let mut granted = granted(name);
        assert!(granted.remove("list clusteroperators "), "used only on OpenShift");
        for right in ["list controlnodes ", "list leases kube-node-lease"] {
            assert!(granted.remove(right), "used only on k0s");
        }
        granted.insert("get /version ".to_owned());
        wait_until("every right is used", || used().is_superset(&granted));
        assert_eq!(used(), granted, "{name}");
    }
}

fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}

/// Verb, resource and namespace of everything that the shipped file grants to an account.
fn granted(account: &str) -> BTreeSet<String> {
    let objects: Vec<Value> =
        serde_saphyr::from_multiple(&fs::read_to_string(shipped("kustomize/rbac.yaml")).unwrap()).unwrap();
    let items = |list: &Value| list.as_array().cloned().unwrap_or_default();
    let is_bound = |role: &&Value| {
        objects.iter().any(|binding| {
            (&binding["roleRef"]["kind"], &binding["roleRef"]["name"])
                == (&role["kind"], &role["metadata"]["name"])
                && items(&binding["subjects"])
                    .iter()
                    .any(|subject| subject["name"] == account)
        })
    };
    let mut granted = BTreeSet::new();
    for role in objects.iter().filter(is_bound) {
        let namespace = text(&role["metadata"]["namespace"]);
        for rule in items(&role["rules"]) {
            for verb in items(&rule["verbs"]) {
                granted.extend(
                    items(&rule["resources"])
                        .iter()
                        .map(|it| format!("{} {} {namespace}", text(&verb), text(it))),
                );
            }
        }
    }
    granted
}

#[test]
fn each_rule_that_is_removed_is_named() {
    for (role, index, resource) in [
        ("clusterrole/kubectl-skew-reader", 0, "nodes"),
        ("clusterrole/kubectl-skew-reader", 1, "daemonsets"),
        ("role/kubectl-skew-components", 0, "pods"),
        ("role/kubectl-skew-components", 1, "leases"),
        ("clusterrole/kubectl-skew-watcher", 0, "nodes"),
        ("role/kubectl-skew-watcher", 0, "pods"),
        ("role/kubectl-skew-watcher", 1, "leases"),
    ] {
        let scenario = installed(&json!(["1.38"]));
        let patch = json!([{"op": "remove", "path": format!("/rules/{index}")}]).to_string();
        scenario
            .kubectl()
            .args(["patch", role, "-nkube-system", "--type=json", "-p", &patch])
            .run()
            .success();
        let gate = gate(&account("kubectl-skew-gate"), &[]);
        let gaps = gate.get(ASK).json()["notAssessed"].to_string();
        if role.ends_with("watcher") {
            gate.wait_for_log("read on request, without watches");
            assert!(
                gate.log().contains(resource) && !gaps.contains("403"),
                "{}",
                gate.log()
            );
            assert_eq!(gate.get(ASK).status, 422);
        } else {
            assert!(
                gaps.contains(resource) && gaps.contains("403"),
                "{resource}: {gaps}"
            );
        }
    }
}

#[test]
fn cluster_api_waits_until_the_next_hop_is_ready() {
    let scenario = installed(&json!(["1.38"]));
    let kubeconfig = account("kubectl-skew-gate").changed("cluster-api", |config| {
        config["contexts"][0]["name"] = "team/prod".into();
    });
    let gate = gate(
        &kubeconfig,
        &[
            "--allow-context=team/prod",
            "--allow-context=team/down",
            "--max-age=0s",
        ],
    );
    let discovery = gate.post(&format!("{HOOKS}/discovery?timeout=10s"), "{}").json();
    assert_eq!(
        (&discovery["kind"], &discovery["status"]),
        (&json!("DiscoveryResponse"), &json!("Success"))
    );
    for (index, hook) in ["BeforeClusterUpgrade", "BeforeControlPlaneUpgrade"]
        .into_iter()
        .enumerate()
    {
        let handler = &discovery["handlers"][index];
        assert_eq!(handler["requestHook"]["hook"], hook);
        let path = format!(
            "{HOOKS}/{}/{}?timeout=10s",
            hook.to_lowercase(),
            text(&handler["name"])
        );
        let call = |name: &str| {
            let request = json!({"kind": format!("{hook}Request"), "cluster": {"metadata": {"namespace": "team", "name": name}},
                "fromKubernetesVersion": "v1.37.2", "toKubernetesVersion": "v1.41.0",
                "controlPlaneUpgrades": [{"version": "v1.38.1"}, {"version": "v1.39.0"}]});
            let answer = gate.post(&path, request.to_string());
            let body = answer.json();
            assert_eq!(
                (answer.status, &body["kind"]),
                (200, &json!(format!("{hook}Response")))
            );
            format!(
                "{} {} {}",
                text(&body["status"]),
                body["retryAfterSeconds"],
                text(&body["message"])
            )
        };
        for (kubelet, name, expected) in [
            ("v1.34.0", "prod", "Success 30 BLOCKED for "),
            ("unreadable", "prod", "Success 30 UNKNOWN for "),
            ("v1.35.0", "prod", "Success 0 READY for "),
            ("v1.35.0", "down", "Success 30 the cluster cannot be judged now"),
            (
                "v1.35.0",
                "other",
                "Failure 0 unknown cluster; start the server with --allow-context team/other",
            ),
        ] {
            scenario.api().upgrade("old-1", kubelet);
            let answer = call(name);
            assert!(answer.starts_with(expected), "{answer}");
            assert_eq!(call(name), answer, "the same state gives the same message");
        }
    }
}

#[test]
fn the_shipped_hook_passes_a_version_that_runs_and_says_why_it_waits() {
    let scenario = installed(&json!(["1.38"]));
    let kubeconfig = account("kubectl-skew-gate").changed("hook", |config| {
        config["contexts"][0]["name"] = "team/prod".into();
    });
    let gate = gate(&kubeconfig, &["--allow-context=team/prod", "--max-age=0s"]);
    let expect = |settings: &Value, version: &str, cause: Option<&str>| {
        let request = json!({"settings": settings, "toKubernetesVersion": version,
            "cluster": {"metadata": {"namespace": "team", "name": "prod"}}});
        let path = format!("{HOOKS}/beforeclusterupgrade/cluster-skew");
        let answer = gate.post(&path, request.to_string()).json();
        assert_eq!(answer["status"], "Success", "{answer}");
        assert_eq!(answer["retryAfterSeconds"] != 0, cause.is_some(), "{answer}");
        let message = answer["message"].as_str().unwrap();
        let named = message.split(" · Gate fails: ").nth(1);
        assert_eq!(named.and_then(|it| it.split(':').next()), cause, "{answer}");
    };
    let settings = shipped_field("examples/cluster-api.yaml", "/spec/settings");
    expect(&settings, "v1.37.2", None);
    expect(&settings, "v1.36.5", Some("not-assessed"));
    expect(&settings, "v1.38.1", Some("version-skew/kubelet-post-upgrade"));

    let mut strict = settings.clone();
    strict["fail-on-risk"] = "true".into();
    scenario.api().upgrade("old-1", "v1.37.0");
    expect(&strict, "v1.38.1", None);
    let dead = json!({"status": {"conditions": [{"type": "Ready", "status": "Unknown"}]}});
    scenario.api().patch("/api/v1/nodes/cp-1/status", &dead);
    expect(&settings, "v1.38.1", None);
    expect(&strict, "v1.38.1", Some("control-plane/not-ready"));
}

#[test]
fn the_preflight_check_of_the_gate_is_that_of_the_plugin_and_reads_the_cluster_anew() {
    let mut scenario = installed(&json!(["1.38"]));
    scenario.api().upgrade("old-1", "v1.37.0");
    let user = account("kubectl-skew-gate");
    let gate = gate(&user, &["--max-age=1h"]);
    let same_answer = |answer: &str, status: u16| {
        let reads = || gate.probe("/metrics").text().to_owned();
        let before = reads();
        let served = gate.get(&format!("{ASK}&preflight=true&maxAge=1h"));
        let read_count = |text: &str| {
            text.lines()
                .find(|it| it.contains("cluster_reads_total{result=\"success\"}"))
                .map(str::to_owned)
        };
        assert_ne!(read_count(&before), read_count(&reads()));
        let printed = Program::skew(&user)
            .args(["-t", "1.38", "--preflight", "-o", "json"])
            .run();
        let printed: Value = serde_json::from_str(&printed.stdout).unwrap();
        assert_eq!(
            (served.status, printed["preflight"]["answer"].as_str()),
            (status, Some(answer))
        );
        assert_eq!(served.json()["gateCauses"], printed["gateCauses"]);
        assert_eq!(served.json()["preflight"]["answer"], answer);
    };
    same_answer("GO", 200);
    scenario.add([node("cp-dead", "v1.37.0").control_plane().switched_off()]);
    same_answer("STOP", 422);
    for refused in ["target=1.38&preflight=true&fail-on=never", "preflight=true"] {
        let served = gate.get(&format!("/v1/gate?{refused}"));
        assert!(
            served.status == 400 && served.text().contains("--preflight"),
            "{}",
            served.text()
        );
    }
}
