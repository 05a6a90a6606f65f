//! Gardener, whose pools may follow the control plane.

use serde_json::json;

use crate::runbook::support::clusters::{of, pool, run};

const FINISH: &str = "--target 1.35 --finish-nodes";

#[test]
fn gardener_replaces_only_the_pools_that_may_have_no_version_of_their_own() {
    let pinned = pool("worker.gardener.cloud/pool", "old", 3, "v1.33.1");
    let mut cluster = of("gardener").with(pinned);
    cluster.kube_proxy = None;
    let page = cluster.runbook(FINISH);
    page.step(1).has("also replaces 2 nodes: pool a");
    page.step(2)
        .has("worker pool `old`")
        .has("Change only that field");
}

#[test]
fn a_mixed_pool_of_gardener_follows_its_control_plane_whole_or_not_at_all() {
    let mixed = |versions: [&str; 2]| {
        let mut cluster = of("gardener");
        for (node, version) in cluster.nodes.iter_mut().zip(versions) {
            node.version = version.to_owned();
        }
        cluster
    };
    let pinned = mixed(["v1.32.3", "v1.33.3"]).runbook("--target 1.36 --finish-nodes");
    pinned.step(2).has("worker pool `a`");
    pinned.step(3).has("control plane to 1.36").lacks("also replaces");
    let mut level = mixed(["v1.33.3", "v1.34.3"]);
    level
        .runbook(FINISH)
        .step(1)
        .has("also replaces 2 nodes: pool a")
        .has("nodes=1.35");
    // The step also replaces an excluded node, which therefore does not stall the update of kube-proxy.
    level.nodes[0].json["status"]["conditions"] = json!([{"type": "Ready", "status": "False"}]);
    let dump = level
        .dump()
        .to_string()
        .replacen("kube-proxy:v1.34", "kube-proxy:v1.33", 1);
    let ran = run(
        &dump.parse().unwrap(),
        &level.server,
        ["--target=1.35", "--fail-on-risk", "--exclude=node/a-1"],
    );
    assert!(ran.status.success(), "{ran:?}");
}
