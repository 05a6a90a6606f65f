//! The providers that have too few tests for a file of their own.

use serde_json::{Value, json};

use crate::runbook::support::clusters::{cluster, node, of, pool};

const FINISH: &str = "--target 1.35 --finish-nodes";

#[test]
fn oke_says_that_virtual_nodes_follow() {
    of("oke").runbook("--target 1.35").step(1).has("virtual nodes");
}

#[test]
fn an_unknown_platform_says_why_it_has_no_command() {
    of("unknown").runbook(FINISH).step(1).has("was not recognised");
    of("kubeadm").runbook(FINISH).lacks("was not recognised");
}

#[test]
fn kapsule_has_its_name_its_commands_and_no_way_back() {
    let kapsule = of("kapsule");
    let page = kapsule.runbook(FINISH);
    page.has("Kapsule · 2 nodes")
        .has("Scaleway Kapsule does not offer a rollback");
    page.step(1)
        .has(r#"scw k8s cluster upgrade "$CLUSTER_ID" "version=1.35.$PATCH_1_35" upgrade-pools=false"#)
        .has_in_order(&[
            "cannot be rolled back",
            "kubectl skew wait",
            "scw k8s cluster wait",
        ])
        .lacks("--wait");
    page.step(2).has("Upgrade pool `a`").lacks("drain");
    let printed = |words: &str| String::from_utf8(kapsule.run(words.split(' ')).stdout).unwrap();
    let report: serde_json::Value = serde_json::from_str(&printed("-o json")).unwrap();
    assert_eq!(report["platform"]["name"], "kapsule");
    assert!(printed("-o table").contains("· Kapsule ·"));
}

#[test]
fn one_node_of_kapsule_among_many_does_not_decide() {
    let one = pool("k8s.scaleway.com/pool-name", "a", 1, "v1.34.3");
    of("unknown").with(one).runbook(FINISH).lacks("Kapsule");
}

#[test]
fn every_pool_label_of_oke_shows_both_the_platform_and_the_pool() {
    for key in [
        "oke.oraclecloud.com/pool.name",
        "name.oke.oraclecloud.com/pool",
        "name.oci.oraclecloud.com/node.pool",
    ] {
        let page = cluster("v1.34.3", pool(key, "a", 2, "v1.34.3")).runbook(FINISH);
        page.has("OKE · 2 nodes").has("Give node pool `a`");
    }
}

#[test]
fn ibm_patches_its_masters_by_itself_but_installs_no_minor() {
    for cluster in ["iks", "roks"].map(of) {
        let patch = [
            "IBM installs patches",
            "cluster master update",
            "wait control-plane=1.34.9",
        ];
        cluster.runbook("--target 1.34.9").has_in_order(&patch);
        cluster.runbook("--target 1.35.9").lacks(patch[0]);
    }
}

#[test]
fn ibm_is_told_which_version_to_install() {
    of("iks")
        .runbook("--target 1.35")
        .has("cluster master update --cluster CLUSTER --version 1.35`");
    of("iks")
        .runbook("--target 1.34.9")
        .has("cluster master update --cluster CLUSTER --version 1.34.9`");
    of("iks")
        .runbook("--target 1.35.2+IKS --finish-nodes")
        .has("--version 1.35.2`")
        .has("worker replace --cluster CLUSTER --worker ID --update");
    of("roks").runbook("--target 1.35").has_in_order(&[
        "with Kubernetes 1.35",
        "update --cluster CLUSTER --version RELEASE`",
    ]);
}

#[test]
fn lke_and_doks_move_kube_proxy_with_the_control_plane() {
    for platform in ["lke", "doks"] {
        assert_eq!(
            of(platform).plan("--target 1.37 --finish-nodes")["kubeProxyUpdates"],
            0
        );
    }
}

#[test]
fn only_a_node_that_joined_oke_by_hand_has_the_risk_of_its_cri_o() {
    let mut oke = of("oke");
    let mut own = oke.nodes[0].clone().label("node-role.kubernetes.io/node", "");
    (own.name, own.json["metadata"]["annotations"]) = ("own".to_owned(), json!({}));
    oke.nodes.push(own);
    for node in &mut oke.nodes {
        node.json["status"]["nodeInfo"]["containerRuntimeVersion"] = "cri-o://1.33.1".into();
    }
    let risks = &oke.report("-t 1.34 --verify")["risks"];
    assert_eq!((&risks[0]["nodes"], &risks[1]), (&json!(["own"]), &Value::Null));
}

#[test]
fn tke_has_only_even_minors() {
    let (tke, plain, even) = ("v1.32.2-tke.1", "v1.32.2", "TKE has only even minor versions");
    let page = |server, kubelet| cluster(server, [node("w-1", kubelet)]).runbook("--target 1.34");
    page(tke, plain)
        .has(even)
        .has("Step 1: upgrade the control plane to 1.33");
    page(plain, tke).has(even);
    page(plain, plain).lacks(even);
    let redacted = cluster(tke, [node("w-1", tke)])
        .run(["save", "-", "--redact"])
        .stdout;
    assert!(String::from_utf8(redacted).unwrap().contains(tke));
}
