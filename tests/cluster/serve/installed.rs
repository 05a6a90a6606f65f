//! A real cluster with the shipped CRD and RBAC rules.

use std::sync::LazyLock;

use serde_json::{Value, json};

use crate::support::control_plane::Scenario;
use crate::support::gate::{Server, skew, wait_until};
use crate::support::objects::{Object, control_plane_node, node};
use crate::support::outcome::Outcome;
use crate::support::servers::repository;
use crate::support::{ControlPlane, Kubeconfig, Server as ApiServer};

pub(crate) const APISERVER: ApiServer = ApiServer {
    is_replaceable: true,
    ..ApiServer::of("1.37")
};

pub(crate) static PLANE: LazyLock<ControlPlane> = LazyLock::new(|| ControlPlane::start(&[APISERVER]));

pub(crate) fn shipped(name: &str) -> String {
    repository()
        .join("plugin-manifest")
        .join(name)
        .display()
        .to_string()
}

pub(crate) fn shipped_text(name: &str) -> String {
    std::fs::read_to_string(shipped(name)).unwrap()
}

/// A part of a shipped YAML or JSON file.
pub(crate) fn shipped_field(name: &str, pointer: &str) -> Value {
    let document: Value = serde_saphyr::from_str(&shipped_text(name)).unwrap();
    document.pointer(pointer).unwrap().clone()
}

pub(crate) fn strings(list: &Value) -> Vec<String> {
    serde_json::from_value(list.clone()).unwrap()
}

/// A control plane at 1.37, and a pool that blocks 1.38.
pub(crate) fn cluster() -> Vec<Object> {
    let mut objects = control_plane_node("cp-1", "v1.37.2");
    objects.extend([
        node("old-1", "v1.34.0").eks_pool("old"),
        node("web-1", "v1.36.0").eks_pool("web"),
    ]);
    objects
}

/// The cluster with the CRD, the RBAC rules and a resource without a status.
pub(crate) fn installed(targets: &Value) -> Scenario<'static> {
    install(PLANE.scenario(cluster()), targets)
}

/// The same for another cluster.
pub(crate) fn install<'p>(scenario: Scenario<'p>, targets: &Value) -> Scenario<'p> {
    scenario
        .kubectl()
        .args(["delete", "clusterskews", "--all", "--ignore-not-found"])
        .run();
    for file in ["namespace", "crd", "rbac"] {
        scenario
            .kubectl()
            .args(["apply", "-f", &shipped(&format!("kustomize/{file}.yaml"))])
            .run()
            .success();
    }
    scenario
        .kubectl()
        .args([
            "wait",
            "--for=condition=Established",
            "crd/clusterskews.kubectl-skew.github.io",
        ])
        .run()
        .success();
    wait_until("the resource is taken", || {
        apply(&scenario, &resource(targets)).code == Some(0)
    });
    scenario
}

pub(crate) fn resource(targets: &Value) -> String {
    json!({
        "apiVersion": "kubectl-skew.github.io/v1alpha1", "kind": "ClusterSkew",
        "metadata": {"name": "cluster"}, "spec": {"targets": targets},
    })
    .to_string()
}

/// Applies a manifest.
pub(crate) fn apply(scenario: &Scenario<'_>, text: &str) -> Outcome {
    let file = tempfile::NamedTempFile::new().unwrap();
    std::fs::write(file.path(), text).unwrap();
    let file = file.path().to_str().unwrap();
    scenario.kubectl().args(["apply", "-f", file]).run()
}

pub(crate) fn status(scenario: &Scenario<'_>) -> Value {
    let text = scenario
        .kubectl()
        .args(["get", "csk", "cluster", "-o", "json"])
        .run()
        .success();
    serde_json::from_str::<Value>(&text).unwrap()["status"].take()
}

/// A kubeconfig with the token of a service account.
pub(crate) fn account(name: &str) -> Kubeconfig {
    account_on(&PLANE, name)
}

pub(crate) fn account_on(plane: &ControlPlane, name: &str) -> Kubeconfig {
    let user = json!({"token": plane.token("kubectl-skew", name)});
    let change = |config: &mut Value| config["users"][0]["user"] = user;
    plane.admin().changed(name, change)
}

/// An agent that reads every second.
pub(crate) fn agent(kubeconfig: &Kubeconfig) -> Server {
    let mut command = skew();
    command.env("KUBECONFIG", &kubeconfig.path);
    Server::start_agent(command, &["--interval=1s"])
}

pub(crate) fn gate(kubeconfig: &Kubeconfig, flags: &[&str]) -> Server {
    let mut command = skew();
    command.env("KUBECONFIG", &kubeconfig.path);
    Server::start_as(command, flags)
}
