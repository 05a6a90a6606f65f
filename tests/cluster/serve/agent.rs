//! Tests of the agent and the gate with a real kube-apiserver: the schema, the status, the RBAC rules, and the shipped
//! files.

use serde_json::{Value, json};

use crate::serve::installed::{
    APISERVER, PLANE, account, agent, apply, install, installed, resource, status,
};
use crate::support::control_plane::free_ports;
use crate::support::gate::{Request, Server, skew, wait_until};
use crate::support::objects::node;
use crate::support::outcome::Program;
use crate::support::{ControlPlane, Server as ApiServer};

#[test]
fn targets_that_yaml_has_changed_are_refused_by_the_schema() {
    let scenario = installed(&json!(["next"]));
    let spec = |targets: &str| {
        format!(
            "apiVersion: kubectl-skew.github.io/v1alpha1\nkind: ClusterSkew\nmetadata:\n  name: cluster\nspec:\n  targets: {targets}\n"
        )
    };
    let nine = r#"["1.30","1.31","1.32","1.33","1.34","1.35","1.36","1.37","1.38"]"#;
    for refused in [
        r#"["1.4"]"#,
        "[1.40]",
        r#"["v1"]"#,
        nine,
        "[]",
        r#"["1.37.2"]"#,
        r#"["1.38","1.38"]"#,
        r#"["1.15"]"#,
    ] {
        let outcome = apply(&scenario, &spec(refused));
        assert_eq!(outcome.code, Some(1), "{refused}: {outcome:#?}");
        assert!(outcome.stderr.contains("spec.targets"), "{refused}: {outcome:#?}");
    }
    for taken in [r#"["1.40"]"#, r#"["next","1.38"]"#, r#"["1.16"]"#, r#"["1.100"]"#] {
        apply(&scenario, &spec(taken)).success();
    }
    let output = skew().args(["agent", "--target", "1.4"]).output().unwrap();
    assert_eq!(output.status.code(), Some(1));
    assert!(
        String::from_utf8(output.stderr)
            .unwrap()
            .contains("quote it: \"1.40\"")
    );
}

#[test]
fn the_status_says_what_the_plugin_says() {
    let scenario = installed(&json!(["1.37", "1.38", "1.39"]));
    let _first = agent(&account("kubectl-skew-agent"));
    wait_until("a status", || status(&scenario)["observedGeneration"] == 1);
    let found = status(&scenario);
    assert_eq!(
        found["serverVersion"].as_str().map(|it| it.starts_with("v1.37.")),
        Some(true)
    );
    assert_eq!(found["targets"][0]["reason"], "Reached");
    let mut lagging = None;
    for (index, target) in [(1, "1.38"), (2, "1.39")] {
        let report = scenario.skew().args(["--target", target]).report();
        let json = &report.json;
        let answer = &found["targets"][index];
        assert_eq!(answer["target"], target);
        assert_eq!(answer["verdict"], json["verdict"], "{target}");
        assert_eq!(answer["ready"], json["gate"]["passed"], "{target}");
        assert_eq!(answer["windows"], json["plan"]["windows"], "{target}");
        assert_eq!(answer["nodeRolls"], json["plan"]["nodeRolls"], "{target}");
        let path = json["path"].as_array().unwrap();
        let first = path.last().unwrap()["moveFirst"].as_array().unwrap();
        assert_eq!(answer["moveFirst"]["nodes"], first.len(), "{target}");
        lagging = Some(json["laggingKubelets"].clone());
    }
    assert_eq!(
        found["targets"][1]["moveFirst"],
        json!({"nodes": 1, "pools": ["old"]})
    );
    let names = |list: &Value| -> Vec<Value> {
        let rows = list.as_array().unwrap().iter();
        rows.map(|row| json!([row["node"], row["version"]])).collect()
    };
    assert_eq!(names(&found["laggingKubelets"]), names(&lagging.unwrap()));
    assert_eq!(
        found["laggingKubeletsTotal"],
        found["laggingKubelets"].as_array().unwrap().len()
    );
    let ready = &found["conditions"][0];
    assert_eq!(
        (&ready["type"], &ready["status"], &ready["reason"]),
        (&json!("Ready"), &json!("False"), &json!("Blocked"))
    );
    let time = |field: &str| found[field].as_str().unwrap().parse::<jiff::Timestamp>().unwrap();
    assert_eq!((time("validUntil") - time("evaluatedAt")).as_secs(), 2);
    let row = scenario
        .kubectl()
        .args(["get", "csk", "--no-headers"])
        .run()
        .success();
    assert!(
        row.contains("1.38") && row.contains("False") && row.contains("Blocked"),
        "{row}"
    );

    assert!(
        row.trim_end().ends_with('Z'),
        "the last column is validUntil: {row}"
    );

    // With an interval of a day, the results do not expire during the test.
    let mut command = skew();
    command.env("KUBECONFIG", account("kubectl-skew-agent").path);
    let second = Server::start_agent(command, &["--interval=24h"]);
    second.wait_for_log("1.38 Blocked");
    assert_eq!(second.probe("/readyz").status, 200);
    let metrics = second.probe("/metrics");
    for line in [
        "kubectl_skew_verdict{target=\"1.38\",verdict=\"blocked\"} 1\n",
        "kubectl_skew_verdict{target=\"1.38\",verdict=\"ready\"} 0\n",
        "kubectl_skew_findings{target=\"1.38\",key=\"version-skew/kubelet-post-upgrade\",severity=\"blocker\"} 1\n",
        "kubectl_skew_nodes{component=\"kubelet\",minor=\"1.34\"} 1\n",
        "kubectl_skew_good_until_minor 37\n",
        "kubectl_skew_agent_interval_seconds 86400",
        "kubectl_skew_last_success_timestamp_seconds ",
        "kubectl_skew_build_info{version=",
        "kubectl_skew_not_assessed{required=\"true\"} 0\n",
    ] {
        assert!(metrics.text().contains(line), "no {line} in {}", metrics.text());
    }
    assert!(
        !metrics.text().contains("target=\"1.37\""),
        "a reached target has no verdict"
    );
    assert!(!metrics.text().contains("old-1"), "{}", metrics.text());

    // Two agents write the same, and the time of the last change stays.
    let changed = ready["lastTransitionTime"].clone();
    wait_until("a later round", || {
        status(&scenario)["evaluatedAt"] != found["evaluatedAt"]
    });
    assert_eq!(status(&scenario)["conditions"][0]["lastTransitionTime"], changed);
}

#[test]
fn each_right_that_is_taken_away_is_missed() {
    let scenario = installed(&json!(["1.38"]));
    let kubeconfig = account("kubectl-skew-agent");
    // Without access to the nodes the verdict is withdrawn, with the reason.
    let remove = |role: &str, kind: &str, namespace: &str, index: usize| {
        let patch = format!(r#"[{{"op":"remove","path":"/rules/{index}"}}]"#);
        scenario
            .kubectl()
            .args(["patch", kind, role, "-n", namespace, "--type=json", "-p", &patch])
            .run()
            .success();
    };
    let agent = agent(&kubeconfig);
    wait_until("a status", || {
        status(&scenario)["targets"][0]["verdict"] == "blocked"
    });
    remove("kubectl-skew-reader", "clusterrole", "kube-system", 0);
    wait_until("nodes are missed", || {
        status(&scenario)["targets"][0]["verdict"] == "unknown"
    });
    let found = status(&scenario);
    assert_eq!(found["conditions"][0]["status"], "Unknown");
    assert_eq!(
        (&found["targets"][0]["ready"], &found["targets"][0]["reason"]),
        (&json!(false), &json!("NotAssessed"))
    );
    wait_until("the metric too", || {
        agent
            .probe("/metrics")
            .text()
            .contains("kubectl_skew_verdict{target=\"1.38\",verdict=\"unknown\"} 1\n")
    });
    remove("kubectl-skew-agent", "clusterrole", "kube-system", 1);
    agent.wait_for_log("writing the status of clusterskew/cluster is refused");
    remove("kubectl-skew-agent", "clusterrole", "kube-system", 0);
    agent.wait_for_log("reading clusterskew/cluster is refused");
    wait_until("readiness falls", || agent.probe("/readyz").status == 503);
}

#[test]
fn a_blocked_target_is_never_ready() {
    let scenario = installed(&json!(["1.38"]));
    let waivers = scenario.directory().join("agent-waivers.yaml");
    std::fs::write(
        &waivers,
        "key: version-skew/kubelet-post-upgrade\nuntil: 2999-01-01\n",
    )
    .unwrap();
    for flag in [
        "--fail-on=never".to_owned(),
        format!("--accept={}", waivers.display()),
    ] {
        scenario.skew().args(["--target=1.38", &flag]).run().success();
        let mut command = skew();
        command.env("KUBECONFIG", account("kubectl-skew-agent").path);
        Server::start_agent(command, &[&flag]).wait_for_log("1.38 Blocked");
        let target = &status(&scenario)["targets"][0];
        assert_eq!(
            (&target["verdict"], &target["ready"]),
            (&json!("blocked"), &json!(false)),
            "{flag}"
        );
    }
}

/// The interval is a day, so every round after the first has another cause.
#[test]
fn a_failed_round_and_a_new_spec_do_not_wait_for_the_interval() {
    let scenario = installed(&json!(["1.38"]));
    scenario
        .kubectl()
        .args(["delete", "csk", "cluster"])
        .run()
        .success();
    let mut command = skew();
    command.env("KUBECONFIG", account("kubectl-skew-agent").path);
    let agent = Server::start_agent(command, &["--interval=24h"]);
    agent.wait_for_log("there is no clusterskew/cluster");
    assert_eq!(agent.probe("/readyz").status, 503);
    apply(&scenario, &resource(&json!(["1.38"]))).success();
    agent.wait_for_log("1.38 Blocked");
    assert_eq!(agent.probe("/readyz").status, 200);
    apply(&scenario, &resource(&json!(["1.37"]))).success();
    agent.wait_for_log("1.37 Reached");
}

/// Without pods, a kube-apiserver of 1.36 may run beside the one that answers.
#[test]
fn a_target_is_not_reached_while_a_required_version_is_unread() {
    let targets = json!(["1.36", "1.37"]);
    let scenario = install(PLANE.bare([node("web-1", "v1.36.0")]), &targets);
    let mut command = skew();
    command.env("KUBECONFIG", account("kubectl-skew-agent").path);
    let agent = Server::start_agent(command, &["--interval=24h"]);
    let answer = |generation: u32| {
        wait_until("a status", || {
            status(&scenario)["observedGeneration"] == generation
        });
        let found = status(&scenario);
        json!([
            found["targets"][0]["reason"],
            found["targets"][1]["reason"],
            found["conditions"][0]["status"]
        ])
    };
    let has_verdict = || agent.probe("/metrics").text().contains("target=\"1.37\"");
    assert_eq!(answer(1), json!(["Reached", "NotAssessed", "Unknown"]));
    wait_until("a verdict in the metrics", has_verdict);

    let allowed = r#"{"spec": {"allowIncomplete": true}}"#;
    scenario
        .kubectl()
        .args(["patch", "csk", "cluster", "--type=merge", "-p", allowed])
        .run()
        .success();
    assert_eq!(answer(2), json!(["Reached", "Reached", "True"]));
    wait_until("no verdict in the metrics", || !has_verdict());
}

/// The interval is a day, and neither the spec nor a node changes.
#[test]
fn an_upgrade_of_the_server_does_not_wait_for_the_interval() {
    let plane = ControlPlane::start(&[ApiServer {
        is_replaceable: true,
        ..ApiServer::of("1.36")
    }]);
    let scenario = install(plane.scenario([node("old-1", "v1.34.0")]), &json!(["next"]));
    let user = json!({"token": plane.token("kubectl-skew", "kubectl-skew-agent")});
    let kubeconfig = plane
        .admin()
        .changed("agent", |config| config["users"][0]["user"] = user);
    let mut command = skew();
    command.env("KUBECONFIG", &kubeconfig.path);
    let agent = Server::start_agent(command, &["--interval=24h"]);
    agent.wait_for_log("next Ready");
    scenario.replace(0, APISERVER);
    agent.wait_for_log("next Blocked");
    let ready = &status(&scenario)["conditions"][0];
    assert_eq!(ready["status"], "False");
    assert!(ready["message"].as_str().unwrap().contains("for 1.38"), "{ready}");
}

#[test]
fn the_gate_answers_for_the_cluster_as_the_plugin_does() {
    let scenario = installed(&json!(["next"]));
    let mut command = skew();
    command.env("KUBECONFIG", account("kubectl-skew-gate").path);
    let gate = Server::start_as(command, &["--allow-context=test", "--kubectl-version=v1.37.2"]);
    let answer = gate.get("/v1/gate?target=1.38");
    assert_eq!(answer.status, 422, "{}", answer.text());
    let plugin = Program::skew(&PLANE.admin())
        .args(["--target", "1.38", "--kubectl-version", "v1.37.2"])
        .report();
    // The server finds no kubectl and runs as another user.
    let same = [
        "verdict",
        "target",
        "serverVersion",
        "nodes",
        "path",
        "plan",
        "pools",
        "controlPlane",
        "notAssessed",
    ];
    for field in same {
        assert_eq!(answer.json()[field], plugin.json[field], "{field}");
    }
    let age = |answer: &crate::support::gate::Answer| answer.header("age").unwrap().parse::<u64>().unwrap();
    assert!(age(&answer) < 30);

    // One read serves all callers until it is too old.
    for _ in 0..5 {
        assert_eq!(gate.get("/v1/gate?target=1.38").status, 422);
        assert_eq!(gate.get("/v1/gate?target=1.39&output=name").status, 422);
    }
    let reads = "kubectl_skew_cluster_reads_total{result=\"success\"} ";
    let count = || {
        let text = gate.probe("/metrics").text().to_owned();
        text.lines()
            .find_map(|line| line.strip_prefix(reads)?.parse::<u32>().ok())
            .unwrap_or(0)
    };
    assert_eq!(count(), 1);
    assert_eq!(gate.get("/v1/gate?target=1.38&maxAge=0s").status, 422);
    assert_eq!(count(), 2);
    assert_eq!(
        gate.get("/v1/gate?target=1.58").status,
        400,
        "too far for this cluster"
    );

    let check = |body: &str| {
        Request::new("POST", "/v1/kubernetes/check")
            .header("Content-Type", "application/json")
            .body(body)
            .send(gate.gate)
    };
    let answer = check(r#"{"version": "v1.38.0", "nodes": ["cp-1", "old-1"]}"#);
    assert_eq!(answer.status, 422);
    let body = answer.json();
    assert_eq!(
        (&body["allowed"], &body["verdict"]),
        (&json!(false), &json!("blocked"))
    );
    assert_eq!(body["laggingKubelets"].as_array().unwrap().len(), 3, "{body:#}");
    assert_eq!(
        (&body["leftBehind"], &body["moveFirst"]),
        (&json!(["web-1"]), &json!(["old-1"]))
    );
    assert!(body["reason"].as_str().unwrap().contains("1.38"));
    for (version, cause) in [
        ("1.38", "kubelet-post-upgrade"),
        ("1.37", "allow-reached"),
        ("1.36", "Gate fails: "),
    ] {
        let body = check(&json!({"version": version}).to_string()).json();
        assert!(body["reason"].as_str().unwrap().contains(cause), "{body:#}");
    }

    assert_eq!(gate.get("/v1/gate?context=other").status, 404);
    drop(scenario);
}

#[test]
fn a_cluster_that_does_not_answer_is_not_ready() {
    let [port] = free_ports();
    let closed = PLANE.admin_at(&format!("127.0.0.1:{port}"));
    let mut command = skew();
    command.env("KUBECONFIG", &closed.path);
    let gate = Server::start_as(command, &["--max-age=0s"]);
    let answer = gate.get("/v1/gate?target=1.38");
    assert_eq!(
        (answer.status, answer.header("retry-after")),
        (503, Some("5")),
        "{}",
        answer.text()
    );
    let mut command = skew();
    command.env("KUBECONFIG", &closed.path);
    let agent = Server::start_agent(command, &["--interval=1s"]);
    agent.wait_for_log("reading clusterskew/cluster failed");
    assert!(agent.log().contains("refused"), "{}", agent.log());
    assert_eq!(agent.probe("/readyz").status, 503);
}
