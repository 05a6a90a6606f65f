//! The shipped admission policy, enforced by a real kube-apiserver.

use serde_json::{Value, json};

use crate::serve::installed::{account, agent, apply, installed, resource, shipped};
use crate::support::control_plane::Scenario;
use crate::support::gate::wait_until;
use crate::support::outcome::Outcome;

const FUTURE: &str = "2999-01-01T00:00:00Z";
const PAST: &str = "2020-01-01T00:00:00Z";

fn kubectl(scenario: &Scenario<'_>, words: &str, last: &str) -> Outcome {
    scenario.kubectl().args(words.split(' ')).arg(last).run()
}

/// Defines the fields of the controller's Plan that the policy reads.
fn define_plans(scenario: &Scenario<'_>) {
    let text = json!({"type": "string"});
    let spec = json!({"version": text, "channel": text, "upgrade": {"type": "object", "properties": {"image": text}}});
    let schema = json!({"type": "object", "properties": {"spec": {"type": "object", "properties": spec}}});
    let definition = json!({
        "apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition",
        "metadata": {"name": "plans.upgrade.cattle.io"},
        "spec": {"group": "upgrade.cattle.io", "scope": "Namespaced", "names": {"kind": "Plan", "plural": "plans"},
            "versions": [{"name": "v1", "served": true, "storage": true, "schema": {"openAPIV3Schema": schema}}]},
    });
    apply(scenario, &definition.to_string()).success();
    kubectl(
        scenario,
        "wait --for=condition=Established",
        "crd/plans.upgrade.cattle.io",
    )
    .success();
}

fn plan(name: &str, spec: &Value) -> Value {
    json!({"apiVersion": "upgrade.cattle.io/v1", "kind": "Plan",
           "metadata": {"name": name, "namespace": "kubectl-skew"}, "spec": spec})
}

fn k3s(version: &str) -> Value {
    json!({"version": version, "upgrade": {"image": "rancher/k3s-upgrade"}})
}

/// Writes a status for 1.38 as an agent would.
fn write_status(scenario: &Scenario<'_>, generation: i64, ready: bool, valid_until: &str) {
    let target = json!({"target": "1.38", "ready": ready, "verdict": if ready { "ready" } else { "blocked" },
        "reason": "x", "message": "BLOCKED for 1.38", "moveFirst": {"nodes": 2, "pools": []}, "windows": 0, "nodeRolls": 0});
    let status = json!({"observedGeneration": generation, "validUntil": valid_until, "evaluatedAt": PAST,
        "serverVersion": "v1.37.2+k3s1", "conditions": [], "targets": [target], "laggingKubelets": [], "laggingKubeletsTotal": 0});
    let patch = json!({"status": status}).to_string();
    kubectl(
        scenario,
        "patch csk cluster --subresource=status --type=merge -p",
        &patch,
    )
    .success();
}

#[test]
fn a_plan_is_admitted_only_if_its_verdict_is_ready_and_up_to_date() {
    let scenario = installed(&json!(["1.38"]));
    define_plans(&scenario);
    apply(&scenario, &plan("existing", &k3s("v1.37.2+k3s1")).to_string()).success();
    kubectl(&scenario, "delete csk", "cluster").success();
    let policy = shipped("examples/admission-policy.yaml");
    kubectl(&scenario, "apply -f", &policy).success();

    let file = scenario.directory().join("plan.json");
    let send = |words: &str, plan: &Value| {
        std::fs::write(&file, plan.to_string()).unwrap();
        kubectl(
            &scenario,
            &format!("{words} --dry-run=server -f"),
            file.to_str().unwrap(),
        )
    };
    // A new Plan, and every way to change one. `refusal` is a part of the message, or `None` if they are admitted.
    // The server sees a changed policy or status a moment later.
    let expect = |spec: &Value, refusal: Option<&str>| {
        for (words, name) in [
            ("create", "new"),
            ("apply", "existing"),
            ("apply --server-side --force-conflicts", "existing"),
            ("replace", "existing"),
        ] {
            wait_until(&format!("{words} {spec}: {refusal:?}"), || {
                let outcome = send(words, &plan(name, spec));
                refusal.map_or(outcome.code == Some(0), |text| outcome.stderr.contains(text))
            });
        }
    };
    let next = k3s("v1.38.1+k3s1");
    expect(&next, Some("no params found"));
    apply(&scenario, &resource(&json!(["1.38"]))).success();
    expect(&next, Some("1.38 was not judged"));
    write_status(&scenario, 1, false, FUTURE);
    expect(
        &next,
        Some("BLOCKED for 1.38 (nodes whose kubelet or kube-proxy must move first: 2)"),
    );
    write_status(&scenario, 0, true, FUTURE);
    expect(&next, Some("has changed since the last verdict"));
    write_status(&scenario, 1, true, PAST);
    expect(&next, Some("the verdict ran out at 2020-"));

    // What is not an upgrade of Kubernetes to a named version is not checked.
    let mut exempt = plan("new", &next);
    exempt["metadata"]["labels"] = json!({"kubectl-skew.github.io/check": "false"});
    for unchecked in [
        exempt,
        plan(
            "new",
            &json!({"channel": "https://example.com/stable", "upgrade": {"image": "rancher/k3s-upgrade"}}),
        ),
        plan(
            "new",
            &json!({"version": "noble", "upgrade": {"image": "ubuntu"}}),
        ),
        plan(
            "new",
            &json!({"version": "v2.1.30", "upgrade": {"image": "example.com/containerd"}}),
        ),
    ] {
        send("create", &unchecked).success();
    }
    kubectl(
        &scenario,
        "-n kubectl-skew label plans.upgrade.cattle.io existing",
        "team=a",
    )
    .success();

    write_status(&scenario, 1, true, FUTURE);
    expect(&next, None);
    expect(&json!({"version": "v1.39.0"}), Some("1.39 was not judged"));
    expect(&k3s("stable"), Some("names no Kubernetes minor"));

    // An agent that cannot read /version judges by the nodes.
    kubectl(
        &scenario,
        "patch csk cluster --subresource=status --type=merge -p",
        r#"{"status": {"serverVersion": ""}}"#,
    )
    .success();
    expect(&next, Some("has no serverVersion: try again"));

    // With a real agent, a patch of the running minor is admitted while the next minor is blocked.
    apply(&scenario, &resource(&json!(["1.36", "1.37", "1.38", "1.39"]))).success();
    let agent = agent(&account("kubectl-skew-agent"));
    expect(&k3s("v1.37.3+k3s1"), None);
    expect(
        &k3s("v1.36.9+k3s1"),
        Some("1.36 is not the minor of the control plane, which runs v1.37."),
    );
    expect(
        &next,
        Some("nodes whose kubelet or kube-proxy must move first: 1"),
    );
    scenario.api().upgrade("old-1", "v1.37.0");
    expect(&next, None);
    for words in ["1.39 skips a minor", "so 1.38 must come first"] {
        expect(&k3s("v1.39.1+k3s1"), Some(words));
    }
    drop(agent);
    expect(&next, Some("the verdict ran out at"));
    kubectl(&scenario, "delete -f", &policy).success();
}
