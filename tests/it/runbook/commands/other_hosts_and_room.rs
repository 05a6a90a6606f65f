//! A block for one host waits for the other hosts, and says if its pods have nowhere to go.

use serde_json::json;

use crate::runbook::commands::waits::waits;
use crate::runbook::support::clusters::{Cluster, Page, cluster, node, of};

const PATCH: &str = "--target 1.34.9 --finish-nodes";

fn with_third_host_down(platform: &str) -> Cluster {
    let mut cluster = of(platform);
    cluster.nodes[2].json["status"]["conditions"] = json!([{"type": "Ready", "status": "Unknown"}]);
    cluster
}

fn checkbox(page: &Page, host: &str) -> Page {
    let mut all = page.0.split("\n- [ ] ");
    Page(
        all.find(|it| it.starts_with(&format!("**Node {host}**")))
            .unwrap()
            .to_owned(),
    )
}

#[test]
fn a_block_for_a_host_waits_for_the_others_unless_it_is_the_repair() {
    for platform in ["kubeadm", "rke2", "k3s", "unknown"] {
        let down = with_third_host_down(platform);
        for page in [of(platform).runbook(PATCH), down.runbook(PATCH)] {
            let [checks, _] = waits(&checkbox(&page, "cp-1"));
            let code = |cluster: &Cluster| cluster.run(checks[0].iter().map(String::as_str)).status.code();
            assert_eq!(
                (code(&of(platform)), code(&down)),
                (Some(0), Some(2)),
                "{platform}"
            );
        }
        let page = down.runbook(PATCH);
        assert!(
            page.0.find("**Node cp-3") < page.0.find("**Node cp-1"),
            "{}",
            page.0
        );
        checkbox(&page, "cp-3").lacks("node/cp-1");
        checkbox(&down.runbook(&format!("{PATCH} --exclude node/cp-3")), "cp-1")
            .has("node/cp-2=")
            .has("node/cp-3=");
    }
    checkbox(&of("rke2").runbook(PATCH), "cp-1").has_in_order(&[
        "node/cp-2=",
        "install RKE2",
        "node/cp-2=",
        "restart rke2-server",
    ]);
}

#[test]
fn the_drain_of_the_only_worker_says_that_its_pods_stop() {
    let small = |version| cluster(version, [node("cp", version).control_plane(), node("w", version)]);
    let stop = "No other node takes the pods";
    let kubeadm = small("v1.34.3").kubeadm();
    kubeadm
        .runbook(PATCH)
        .lacks("the other control plane nodes")
        .has_in_order(&["**Node w**", stop, "kubectl drain w"]);
    assert_eq!(kubeadm.report(PATCH)["risks"], json!([]));
    of("kubeadm").runbook(PATCH).lacks(stop);
    small("v1.34.3+k3s1").runbook(PATCH).lacks(stop);
}

#[test]
fn a_worker_that_is_down_takes_pods_only_after_its_own_block() {
    let stop = "No other node takes the pods";
    let (old, new) = ("v1.33.4", "v1.34.3");
    let down = |name, version| {
        let mut node = node(name, version);
        node.json["status"]["conditions"] = json!([{"type": "Ready", "status": "Unknown"}]);
        node
    };
    for (workers, is_last) in [
        (vec![down("a", new), node("w", old)], true),
        (vec![down("a", new), down("w", old)], true),
        (vec![down("w", old)], true),
        (vec![down("a", new), node("b", new), node("w", old)], false),
        (vec![down("a", new), node("b", old), node("w", old)], false),
        (vec![down("a", old), node("w", old)], false),
        (vec![node("a", new), down("w", old)], false),
        (vec![down("a", old), down("w", old)], false),
    ] {
        let unknown = cluster(new, [node("cp", new).control_plane()]).with(workers);
        for own in [unknown.clone().kubeadm(), unknown] {
            let page = own.runbook("-t 1.34 --finish-nodes");
            let step = page.step(1);
            if is_last {
                step.has_in_order(&[stop, "kubectl drain w"]);
            } else {
                step.has("kubectl drain").lacks(stop);
            }
        }
    }
    // The block of `a` would wait for it, but comes only after that of `w`.
    cluster(
        new,
        [
            node("cp", new).control_plane(),
            down("a", old),
            node("w", "v1.31.4"),
        ],
    )
    .runbook("-t 1.35")
    .step(1)
    .has_in_order(&[stop, "kubectl drain w"]);
}

#[test]
fn a_ready_server_without_a_vote_waits_for_the_others_if_another_is_down() {
    let page_with = |third: &str| {
        let mut cluster = of("k3s");
        let servers = cluster.nodes.iter_mut();
        for (server, (ready, vote)) in servers.zip([("True", "True"), ("True", "False"), (third, third)]) {
            server.json["metadata"]["labels"]["node-role.kubernetes.io/etcd"] = json!("true");
            server.json["status"]["conditions"] =
                json!([{"type": "Ready", "status": ready}, {"type": "EtcdIsVoter", "status": vote}]);
        }
        cluster.runbook("--target 1.34.9")
    };
    let checks_before = |page: &Page, host: &str| {
        let own = page
            .0
            .split("- [ ] ")
            .find(|it| it.contains(&format!("ssh {host} ")))
            .unwrap();
        own.split("ssh ").next().unwrap().contains("node/cp-1=")
    };
    let one_down = page_with("True");
    one_down.has_in_order(&["ssh cp-2 ", "ssh cp-1 "]);
    assert!(!checks_before(&one_down, "cp-2"), "{}", one_down.0);
    let two_down = page_with("False");
    two_down.has_in_order(&["ssh cp-3 ", "ssh cp-2 ", "ssh cp-1 "]);
    assert!(
        checks_before(&two_down, "cp-2") && !checks_before(&two_down, "cp-3"),
        "{}",
        two_down.0
    );
}
