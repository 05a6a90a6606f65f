//! Follows docs/server.md word for word on a new cluster. No kubelet runs there, so the test starts the container of each
//! Deployment itself, with the Deployment's arguments, service account and Secret.

use std::collections::BTreeMap;
use std::fs;
use std::os::unix::fs::symlink;
use std::path::Path;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use serde_json::{Value, json};

use crate::serve::installed::{installed, shipped, status, strings};
use crate::support::gate::{Server, skew};
use crate::support::objects::{control_plane, kube_proxy, node};
use crate::support::outcome::Program;
use crate::support::servers::repository;
use crate::support::{ControlPlane, Server as ApiServer};

/// Starts the container of a Deployment on free loopback ports. `secret` takes the place of its volume.
fn start(plane: &ControlPlane, deployment: &Value, secret: &Path) -> Server {
    let pod = &deployment["spec"]["template"]["spec"];
    let account = pod["serviceAccountName"].as_str().unwrap();
    let user = json!({"token": plane.token("kubectl-skew", account)});
    let kubeconfig = plane
        .admin()
        .changed(account, |config| config["users"][0]["user"] = user);
    let mut args = strings(&pod["containers"][0]["args"]);
    args.retain(|arg| !arg.contains("listen="));
    for arg in &mut args {
        *arg = arg.replace("=/secret/", &format!("={}/", secret.display()));
    }
    let flags: Vec<_> = args[1..].iter().map(String::as_str).collect();
    let mut command = skew();
    command.env("KUBECONFIG", &kubeconfig.path);
    if args[0] == "agent" {
        Server::start_agent(command, &flags)
    } else {
        Server::start_as(command, &flags)
    }
}

#[test]
fn the_commands_of_the_page_lead_to_a_ready_resource_and_a_gate_that_answers() {
    let plane = ControlPlane::start(&[ApiServer::of("1.37")]);
    let nodes = [
        node("cp-1", "v1.37.2").control_plane(),
        kube_proxy("cp-1", "v1.37.2"),
    ];
    let scenario = plane.scenario(nodes.into_iter().chain(control_plane("cp-1", "v1.37.2")));
    let (home, secret) = (tempfile::tempdir().unwrap(), tempfile::tempdir().unwrap());
    symlink(shipped(""), home.path().join("plugin-manifest")).unwrap();
    let run = |block: &str| {
        let shell = Program::new("bash".as_ref()).args(["-euo", "pipefail", "-c", &format!("cd\n{block}")]);
        shell
            .env("HOME", home.path())
            .env("KUBECONFIG", plane.admin().path)
            .run()
    };
    let get = |what: &str| -> Value {
        serde_json::from_str(&run(&format!("kubectl -n kubectl-skew get {what} -o json")).success()).unwrap()
    };

    let page = fs::read_to_string(repository().join("docs/server.md")).unwrap();
    // Building the image needs a container engine and a registry.
    let (page, _) = page.split_once("\n## The image\n").unwrap();
    let blocks = page
        .split("```sh\n")
        .skip(1)
        .map(|rest| rest.split("```").next().unwrap());
    let blocks: Vec<_> = blocks.collect();
    let mut running = BTreeMap::new();
    for block in &blocks {
        run(block).success();
        if !running.is_empty() {
            continue;
        }
        for deployment in get("deployments")["items"].as_array().unwrap() {
            for (key, value) in get("secret kubectl-skew-gate")["data"].as_object().unwrap() {
                let content = STANDARD.decode(value.as_str().unwrap()).unwrap();
                fs::write(secret.path().join(key), content).unwrap();
            }
            let name = deployment["metadata"]["name"].as_str().unwrap().to_owned();
            running.insert(name, start(&plane, deployment, secret.path()));
        }
        if let Some(gate) = running.get("kubectl-skew-gate") {
            let service = format!(
                "connect-to = \"kubectl-skew-gate.kubectl-skew.svc:443:{}\"\n",
                gate.gate
            );
            fs::write(home.path().join(".curlrc"), service).unwrap();
        }
    }
    let found = status(&scenario);
    assert_eq!(found["conditions"][0]["status"], "True");
    assert_eq!(
        (&found["targets"][0]["reason"], &found["targets"][1]["reason"]),
        (&json!("Reached"), &json!("Ready"))
    );
    let metrics = running["kubectl-skew-gate"].probe("/metrics");
    assert!(
        metrics.text().contains("judgements_total{verdict=\"ready\"} 3\n"),
        "{}",
        metrics.text()
    );

    // The page's check must fail once the agent has gone, and its status is out of date or for another version.
    drop(running);
    for stale in [
        json!({"validUntil": "2020-01-01T00:00:00Z"}),
        json!({"validUntil": "2999-01-01T00:00:00Z", "serverVersion": "v1.36.4"}),
    ] {
        let patch = json!({"status": stale});
        run(&format!(
            "kubectl patch csk cluster --subresource=status --type=merge -p '{patch}'"
        ))
        .success();
        let check = run(blocks.iter().find(|block| block.contains("validUntil")).unwrap());
        assert!(
            check.code == Some(1) && check.stdout.ends_with("false\n"),
            "{check:#?}"
        );
    }
}

#[test]
fn the_gate_of_the_overlay_answers_cluster_api_by_its_certificate() {
    let scenario = installed(&json!(["1.38"]));
    let built = scenario
        .kubectl()
        .args(["kustomize", &shipped("examples/cluster-api")])
        .run()
        .success();
    let objects: Vec<Value> = serde_saphyr::from_multiple(&built).unwrap();
    let is_gate =
        |object: &&Value| object["kind"] == "Deployment" && object["metadata"]["name"] == "kubectl-skew-gate";
    let workloads = (scenario.admin()).changed("workloads", |config| {
        config["contexts"][0]["name"] = "team/prod".into();
        config["current-context"] = "".into();
    });
    let secret = tempfile::tempdir().unwrap();
    let file = |name: &str| scenario.directory().join(name);
    for (key, source) in [
        ("tls.crt", file("server.crt")),
        ("tls.key", file("server.key")),
        ("client-ca.crt", file("ca.crt")),
        ("kubeconfig", workloads.path),
    ] {
        fs::copy(source, secret.path().join(key)).unwrap();
    }
    let gate = start(&scenario, objects.iter().find(is_gate).unwrap(), secret.path());

    scenario.user("cluster-api");
    let request = json!({"cluster": {"metadata": {"namespace": "team", "name": "prod"}}, "toKubernetesVersion": "v1.38.1"});
    let curl = |path: &str| {
        let url = format!(
            "https://{}/hooks.runtime.cluster.x-k8s.io/v1alpha1/{path}",
            gate.gate
        );
        let curl = Program::new("curl".as_ref()).args(["--fail", &url, "--data", &request.to_string()]);
        curl.arg("--cacert").arg(file("ca.crt"))
    };
    assert_ne!(curl("discovery").run().code, Some(0), "without a certificate");
    for (path, expected) in [
        ("discovery", "DiscoveryResponse"),
        ("beforeclusterupgrade/cluster-skew", "BLOCKED"),
    ] {
        let curl = curl(path).arg("--cert").arg(file("user-cluster-api.crt"));
        let answer = curl
            .arg("--key")
            .arg(file("user-cluster-api.key"))
            .run()
            .success();
        assert!(answer.contains(expected), "{answer}");
    }
}
