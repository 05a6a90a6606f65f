//! k3s and RKE2: servers, agents and their embedded etcd.

use serde_json::json;

use crate::runbook::support::clusters::{NODE_GROUP, cluster, node, of, pool, run};
use crate::runbook::support::world::World;

const FINISH: &str = "--target 1.35 --finish-nodes";

#[test]
fn no_installer_runs_again() {
    of("k3s")
        .runbook(FINISH)
        .has("Do not rerun the installer")
        .has("sudo systemctl restart k3s-agent")
        .lacks("INSTALL_K3S");
    let page = of("rke2").runbook(FINISH);
    page.has("sudo systemctl restart rke2-agent");
    assert!(!page.blocks().concat().contains("INSTALL_RKE2"), "{}", page.0);
}

#[test]
fn the_step_to_etcd_3_6_names_the_release_that_must_come_first() {
    let hosts = |version| cluster(version, [node("cp", version).control_plane(), node("w", version)]);
    for own in [hosts("v1.33.4"), hosts("v1.33.4+k0s")] {
        let page = own.runbook("--target 1.35");
        page.step(1)
            .has("every member that still runs 3.5 to the latest 3.5, at least 3.5.26");
        page.steps().last().unwrap().lacks("3.5.26");
    }
    let server = node("cp", "v1.32.4+rke2r1").control_plane();
    let server = server.label("node-role.kubernetes.io/etcd", "true");
    let rke2 = cluster("v1.32.4+rke2r1", [server]).runbook("--target 1.33");
    rke2.step(1).has("v1.33.7+rke2r3");
    let version = "v1.33.4-eks-1";
    let managed = cluster(version, pool(NODE_GROUP, "a", 1, version));
    managed.runbook("--target 1.34").lacks("etcd");
}

#[test]
fn rke2_asks_for_the_ingress_setting_before_the_first_step_towards_1_37() {
    for platform in ["rke2", "rancher"] {
        let page = of(platform).runbook("--target 1.37");
        page.has_in_order(&[
            "does not start",
            "`ingress-controller: ingress-nginx`",
            "## Step 1",
        ]);
        of(platform).runbook("--target 1.36").lacks("ingress");
    }
    let k3s = of("k3s").with([node("x", "v1.34.3+k3s1").label("rke.cattle.io/machine", "0a")]);
    k3s.runbook("--target 1.37").has("Rancher ·").lacks("ingress");
}

#[test]
fn an_agent_of_rke2_gets_its_release_only_after_its_drain() {
    let page = of("rke2").runbook(FINISH);
    page.step(1).has("On this node only").has("the RPM restarts RKE2");
    page.step(2)
        .has_in_order(&[
            "Only when the commands have drained a node",
            "from a second terminal",
            "kubectl drain",
            "echo Upgrade",
            "skew wait",
            "uncordon",
        ])
        .lacks("each node");
}

#[test]
fn a_server_with_only_etcd_follows_the_other_servers_in_their_step() {
    let etcd = node("a-etcd", "v1.34.3+rke2r1").label("node-role.kubernetes.io/etcd", "true");
    let page = of("rke2").with([etcd]).runbook("--target 1.35");
    page.step(1).has_in_order(&[
        "wait node/cp-1=1.35",
        "wait node/cp-3=1.35",
        "ssh a-etcd sudo systemctl restart rke2-server",
        "node/a-etcd=1.35",
    ]);
}

#[test]
fn rke2_asks_for_the_end_of_ingress_nginx_only_on_the_way_to_1_38() {
    let finish = "Finish the migration to Traefik";
    World::stock("rke2")
        .page("-t 1.38")
        .has(finish)
        .has("RKE_INGRESS_CONTROLLER");
    World::stock("rke2").page("-t 1.37").lacks(finish);
}

#[test]
fn a_parked_agent_is_a_risk_only_beside_servers_with_a_taint() {
    let version = "v1.34.3+rke2r1";
    let mut rke2 = cluster(
        version,
        [node("cp", version).control_plane(), node("w", version).cordoned()],
    );
    assert_eq!(rke2.report("-t 1.35")["risks"], json!([]));
    rke2.nodes[0].json["spec"]["taints"] = json!([{"key": "CriticalAddonsOnly", "effect": "NoExecute"}]);
    assert_eq!(rke2.report("-t 1.35")["risks"][0]["key"], "node/cordoned");
    let saved = serde_json::from_slice(&rke2.run(["save", "-", "--redact"]).stdout).unwrap();
    assert_eq!(
        run(&saved, version, ["-t", "1.35", "--fail-on-risk"])
            .status
            .code(),
        Some(2)
    );
}
