//! Gate and agent on k0s, with the shipped accounts.

use std::sync::LazyLock;

use serde_json::{Value, json};

use crate::serve::installed::{APISERVER, account_on, agent, gate, install, status};
use crate::server::k0s::definition;
use crate::support::ControlPlane;
use crate::support::control_plane::Scenario;
use crate::support::gate::{Answer, Server, wait_until};
use crate::support::objects::{k0s_controller, node};

/// The audit log of the shared one must show that the rights for k0s are not used elsewhere.
static PLANE: LazyLock<ControlPlane> = LazyLock::new(|| ControlPlane::start(&[APISERVER]));

const NOT_SEEN: &str = "k0s controllers without a Node are not seen";

/// A worker and two controllers on 1.37, and the controller c3 of this version.
fn k0s(c3: &str) -> Scenario<'static> {
    let mut objects = vec![definition(), node("w1", "v1.37.0+k0s")];
    for (name, version) in [("c1", "v1.37.0+k0s.0"), ("c2", "v1.37.0+k0s.0"), ("c3", c3)] {
        objects.extend(k0s_controller(name, version, "12:00:00"));
    }
    install(PLANE.scenario(objects), &json!(["1.38"]))
}

fn check(gate: &Server, query: &str, version: &str) -> Answer {
    let body = json!({"version": version, "nodes": ["c1", "c2", "w1"]});
    gate.post(
        &format!("/v1/kubernetes/check?maxAge=0s{query}"),
        body.to_string(),
    )
}

fn has(text: &Value, part: &str) -> bool {
    text.as_str().is_some_and(|text| text.contains(part))
}

#[test]
fn a_check_refuses_a_move_that_skips_a_minor_for_a_forgotten_controller() {
    let _scenario = k0s("v1.36.3+k0s.0");
    let gate = gate(&account_on(&PLANE, "kubectl-skew-gate"), &[]);
    assert_eq!(gate.get("/v1/gate?target=1.38").status, 200, "it has a plan");
    for query in ["", "&fail-on=never"] {
        let answer = check(&gate, query, "v1.38.0+k0s.0");
        let body = answer.json();
        assert_eq!(
            json!([
                answer.status,
                body["allowed"],
                body["verdict"],
                body["leftBehind"]
            ]),
            json!([422, false, "blocked", ["c3"]])
        );
        assert_eq!(answer.header("x-kubectl-skew-exit-code"), Some("2"));
        let skip = "kube-apiserver 1.36 on c3 cannot skip a minor version: upgrade it to 1.37 first";
        assert!(has(&body["reason"], skip), "{body}");
    }
    let one_minor = check(&gate, "", "1.37");
    assert_eq!(one_minor.status, 200, "{}", one_minor.text());
}

#[test]
fn answer_status_and_logs_name_the_lists_that_are_refused() {
    let scenario = k0s("v1.37.0+k0s.0");
    let gate = gate(&account_on(&PLANE, "kubectl-skew-gate"), &[]);
    let agent = agent(&account_on(&PLANE, "kubectl-skew-agent"));
    let reason = || check(&gate, "", "v1.38.0+k0s.0").json()["reason"].take();
    let message = || status(&scenario)["conditions"][0]["message"].take();
    agent.wait_for_log("1.38 Ready");
    for text in [reason(), message()] {
        assert!(has(&text, "READY for 1.38") && !has(&text, NOT_SEEN), "{text}");
    }
    assert!(!(gate.log() + &agent.log()).contains(NOT_SEEN));

    for (role, index, resource) in [
        ("clusterrole/kubectl-skew-reader", 3, "controlnodes"),
        ("role/kubectl-skew-controllers", 0, "leases"),
    ] {
        let patch = json!([{"op": "remove", "path": format!("/rules/{index}")}]).to_string();
        let words = ["patch", role, "-nkube-node-lease", "--type=json", "-p", &patch];
        scenario.kubectl().args(words).run().success();
        let refused = format!("{NOT_SEEN}: cannot list {resource}");
        wait_until("the answer names it", || has(&reason(), &refused));
        wait_until("the status names it", || has(&message(), &refused));
        gate.wait_for_log(&refused);
        agent.wait_for_log(&refused);
    }
}
