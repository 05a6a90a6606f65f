//! Runs the examples with the programs that they are written for, on what a real agent and gate produce.
//! `tests/examples` installs those programs and runs these tests.

use std::fs;
use std::path::PathBuf;

use serde_json::{Value, json};

use crate::serve::installed::{APISERVER, account, gate, installed, shipped, shipped_field};
use crate::support::gate::{Server, skew};
use crate::support::outcome::Program;

fn tool(name: &str) -> PathBuf {
    let directory = std::env::var_os("SKEW_EXAMPLE_TOOLS").expect("tests/examples runs this test");
    PathBuf::from(directory).join(name)
}

/// An agent with the default interval, after it has logged this text.
fn agent_after(logged: &str, flags: &[&str]) -> Server {
    let mut command = skew();
    command.env("KUBECONFIG", account("kubectl-skew-agent").path);
    let agent = Server::start_agent(command, flags);
    agent.wait_for_log(logged);
    agent
}

/// Runs a health script as Argo CD does: with the base and table libraries, no string library, and of `os` only two
/// functions, which the script must ask for.
const ARGO_CD: &str = r#"
local sandbox = {obj = obj, table = table}
for name, value in pairs(_G) do
  if type(value) == "function" then sandbox[name] = value end
end
function sandbox.require(name)
  assert(name == "os", "no module " .. name)
  return {date = os.date, time = os.time}
end
getmetatable("").__index = nil
io.write(setfenv(assert(loadstring(script)), sandbox)().status)
"#;

fn lua(value: &Value) -> String {
    let table = |entries: Vec<String>| format!("{{{}}}", entries.join(", "));
    match value {
        Value::Null => "nil".to_owned(),
        Value::Bool(_) | Value::Number(_) => value.to_string(),
        Value::String(text) => format!("[===[{text}]===]"),
        Value::Array(items) => table(items.iter().map(lua).collect()),
        Value::Object(fields) => table(
            fields
                .iter()
                .map(|(key, value)| format!("[{key:?}] = {}", lua(value)))
                .collect(),
        ),
    }
}

#[test]
#[ignore = "needs Lua 5.1: tests/examples runs it"]
fn the_health_script_of_argo_cd_follows_the_status() {
    let scenario = installed(&json!(["1.38"]));
    let key = "/data/resource.customizations.health.kubectl-skew.github.io_ClusterSkew";
    let script = lua(&shipped_field("examples/argocd-health.yaml", key));
    let health = |object: &Value| {
        let program = format!("local obj, script = {}, {script}{ARGO_CD}", lua(object));
        Program::new(&tool("bin/lua"))
            .args(["-e", &program])
            .run()
            .success()
    };
    let object = || -> Value {
        let text = scenario
            .kubectl()
            .args(["get", "csk", "cluster", "-o", "json"])
            .run()
            .success();
        serde_json::from_str(&text).unwrap()
    };
    assert_eq!(health(&object()), "Progressing");
    for (kubelet, reason, expected) in [
        ("v1.34.0", "Blocked", "Degraded"),
        ("unreadable", "NotAssessed", "Progressing"),
        ("v1.37.0", "Ready", "Healthy"),
    ] {
        scenario.api().upgrade("old-1", kubelet);
        agent_after(reason, &[]);
        assert_eq!(health(&object()), expected, "{reason}");
    }
    let (mut expired, mut changed) = (object(), object());
    expired["status"]["validUntil"] = "2020-01-01T00:00:00Z".into();
    changed["metadata"]["generation"] = 2.into();
    assert_eq!([health(&expired), health(&changed)], ["Unknown", "Progressing"]);
}

/// The metrics of a server as input for promtool, constant for two hours.
fn series(server: &Server, instance: &str) -> Vec<Value> {
    let metrics = server.probe("/metrics");
    let samples = metrics.text().lines().filter(|line| !line.starts_with('#'));
    let series = samples.map(|line| {
        let (series, value) = line.rsplit_once(' ').unwrap();
        let (name, labels) = series.split_once('{').unwrap_or((series, "}"));
        json!({"series": format!("{name}{{instance=\"{instance}\",{labels}"), "values": format!("{value}+0x120")})
    });
    series.collect()
}

/// promtool's clock starts at 0, so a real time of the last success is always recent, and "never" is two hours ago.
#[test]
#[ignore = "needs promtool: tests/examples runs it"]
fn the_alerts_fire_for_the_agent_alone_and_the_dashboard_has_data() {
    let scenario = installed(&json!(["1.38"]));
    let unused_gate = series(&gate(&account("kubectl-skew-gate"), &[]), "gate");
    let agent = |kubelet: &str, logged: &str, flags: &[&str]| {
        scenario.api().upgrade("old-1", kubelet);
        series(&agent_after(logged, flags), "agent")
    };
    let case = |agent: &[Value], query: &str, samples: Value| {
        json!({"interval": "1m", "input_series": ([agent, &unused_gate].concat()),
               "promql_expr_test": [{"expr": query, "eval_time": "2h", "exp_samples": samples}]})
    };
    let blocked = agent("v1.34.0", "Blocked", &[]);
    let mut cases = Vec::new();
    for (agent, alert) in [
        (agent("v1.37.0", "Ready", &[]), None),
        (blocked.clone(), Some("KubernetesUpgradeBlocked")),
        (
            agent("unreadable", "NotAssessed", &[]),
            Some("KubernetesSkewUnknown"),
        ),
        (
            agent("v1.37.0", "is refused", &["--name=other"]),
            Some("KubernetesSkewStale"),
        ),
        (Vec::new(), Some("KubernetesSkewAgentGone")),
    ] {
        let firing = alert.map(|name| json!({"labels": format!("{{alertname=\"{name}\"}}"), "value": 1}));
        let query = "count by (alertname) (ALERTS{alertstate=\"firing\"})";
        cases.push(case(&agent, query, firing.into_iter().collect()));
    }
    for panel in shipped_field("examples/grafana-dashboard.json", "/panels")
        .as_array()
        .unwrap()
    {
        let query = format!("group({})", panel["targets"][0]["expr"].as_str().unwrap());
        cases.push(case(&blocked, &query, json!([{"labels": "{}", "value": 1}])));
        cases.push(case(&[], &query, json!([])));
    }
    let file = scenario.directory().join("rule-tests.json");
    let tests = json!({"rule_files": [shipped("examples/prometheus-rules.yaml")], "tests": cases});
    fs::write(&file, tests.to_string()).unwrap();
    Program::new(&tool("bin/promtool"))
        .args(["test", "rules"])
        .arg(file)
        .run()
        .success();
}

#[test]
#[ignore = "needs OpenTofu and its http provider: tests/examples runs it"]
fn a_terraform_plan_fails_with_the_verdict_and_passes_after_the_upgrade() {
    const TOKEN: &str = "a-token-of-this-test";
    let scenario = installed(&json!(["1.38"]));
    let module = tempfile::tempdir().unwrap();
    let file = |name: &str| module.path().join(name).display().to_string();
    let of_plane = |name: &str| scenario.directory().join(name).display().to_string();
    fs::copy(shipped("examples/terraform.tf"), file("main.tf")).unwrap();
    fs::write(file("tokens"), TOKEN).unwrap();
    let provider = format!("\"hashicorp/http\" = \"{}\"", tool("provider").display());
    fs::write(
        file("tofurc"),
        format!("provider_installation {{\ndev_overrides {{\n{provider}\n}}\n}}\n"),
    )
    .unwrap();
    let flags = [
        "--max-age=0s",
        "--token-file",
        &file("tokens"),
        "--tls-cert-file",
        &of_plane("server.crt"),
        "--tls-key-file",
        &of_plane("server.key"),
    ];
    let gate = gate(&account("kubectl-skew-gate"), &flags);
    let plan = |version: &str| {
        Program::new(&tool("bin/tofu"))
            .args([&format!("-chdir={}", file("")), "plan", "-no-color"])
            .env("TF_CLI_CONFIG_FILE", file("tofurc"))
            .env("TF_VAR_skew_gate", format!("https://{}", gate.gate))
            .env("TF_VAR_skew_token", TOKEN)
            .env(
                "TF_VAR_skew_ca_cert_pem",
                fs::read_to_string(of_plane("ca.crt")).unwrap(),
            )
            .env("TF_VAR_kubernetes_version", version)
            .run()
    };
    let fails_with = |version: &str, text: &str| {
        let outcome = plan(version);
        let words: Vec<_> = outcome.stderr.split_whitespace().collect();
        assert!(
            outcome.code == Some(1) && words.join(" ").contains(text),
            "{outcome:#?}"
        );
    };
    fails_with("1.38", "BLOCKED for 1.38");
    plan("1.37").success();
    scenario.api().upgrade("old-1", "v1.37.0");
    plan("1.38").success();
    fails_with("1.39", "Gate fails: version-skew/upgrade-path");
    scenario.kill(0);
    fails_with("1.38", "giving up after 6 attempt");
    scenario.replace(0, APISERVER);
}
