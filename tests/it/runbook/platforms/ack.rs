//! Before 1.31, ACK has only even minor versions.

use crate::runbook::support::clusters::{Cluster, Page, cluster, pool};

fn ack(server: u16, kubelet: u16, kube_proxy: u16) -> Cluster {
    let version = |minor| format!("v1.{minor}.3-aliyun.1");
    let nodes = pool("alibabacloud.com/nodepool-id", "a", 2, &version(kubelet));
    cluster(&version(server), nodes).proxied(&format!(
        "registry.example/acs/kube-proxy:{}",
        version(kube_proxy)
    ))
}

#[test]
fn next_and_a_skip_count_its_releases() {
    let line = |cluster: Cluster, words| Page(cluster.first_line(words));
    line(ack(28, 28, 26), "-t next").has("BLOCKED for 1.30");
    line(ack(26, 26, 26), "-t +3").has("for 1.31");
    line(ack(30, 30, 30), "-t next").has("READY for 1.31");
    line(ack(28, 28, 28), "-t 1.30")
        .has("READY for 1.30")
        .lacks("it takes");
    line(ack(28, 28, 28), "--details").has("No node blocks 1.30");
    line(ack(28, 28, 28), "-t 1.29")
        .has("UNKNOWN for 1.29: ACK has no release 1.29; its next one is --target 1.30");

    let words = ["-t", "1.30", "--fail-on-skip"];
    assert!(ack(28, 28, 28).run(words).status.success());
    Page(ack(26, 26, 26).printed(&words.join(" "), "table")).has("1.28 must come first");
}

#[test]
fn a_node_is_good_until_one_of_its_releases() {
    for (cluster, flags, until) in [
        (ack(28, 28, 26), "-t next", "1.28"),
        (ack(26, 26, 26), "--policy upstream", "1.28"),
        (ack(28, 28, 28), "-t next", "1.30"),
        (ack(28, 28, 28), "--policy upstream", "1.31"),
    ] {
        let report = cluster.report(flags);
        assert_eq!(report["nodes"][0]["goodUntil"], until, "{flags}");
        assert_eq!(report["pools"][0]["goodUntil"], until, "{flags}");
        let table = cluster.printed(flags, "table");
        assert!(table.contains(&format!("  {until}\n")), "{table}");
        Page(table).lacks("upstream allows");
    }
}

#[test]
fn no_step_goes_to_an_odd_minor_and_what_a_release_needs_comes_first() {
    for flags in [
        "--finish-nodes",
        "--finish-nodes=false",
        "--lockstep",
        "--node-step one",
        "--keep-rollback",
    ] {
        let runbook = ack(26, 24, 24).runbook(&format!("-t 1.31 {flags}"));
        for odd in ["1.25", "1.27", "1.29"] {
            runbook
                .lacks(&format!("={odd}"))
                .lacks(&format!("→ {odd}"))
                .lacks(&format!("before {odd}"));
        }
        runbook.has_in_order(&[
            "control plane to 1.28",
            "only even minor versions, so this step goes to 1.28, not to 1.27",
            "control plane to 1.30",
            "control plane to 1.31",
            "--target 1.31",
        ]);
        runbook.has("CHANGELOG-1.29.md").lacks("not to 1.31");
    }
    (ack(28, 28, 26).runbook("-t 1.30")).has_in_order(&[
        "## Step 1: upgrade kube-proxy to 1.28",
        "## Step 2: upgrade the control plane to 1.30",
    ]);
}

#[test]
fn the_managers_of_its_own_control_plane_hosts_stop_no_step() {
    let hosts = [crate::runbook::support::clusters::node("cp-1", "v1.28.3-aliyun.1").control_plane()];
    let plan = ack(28, 28, 28).with(hosts).with_static_pods().plan("-t 1.30");
    assert!(plan["obstacle"].is_null() && plan["hops"] == 1, "{plan}");
}

#[test]
fn one_release_of_ack_is_two_minors_before_1_31() {
    for (server, kubelet, target, verdict) in [
        (28, 28, "1.30", "ready"),
        (28, 26, "1.30", "blocked"),
        (30, 30, "1.31", "ready"),
        (30, 28, "1.31", "blocked"),
        (30, 30, "1.32", "blocked"),
        (32, 31, "1.33", "blocked"),
    ] {
        let version = |minor| format!("v1.{minor}.4-aliyun.1");
        let nodes = crate::runbook::support::clusters::pool(
            "alibabacloud.com/nodepool-id",
            "web",
            2,
            &version(kubelet),
        );
        let report = crate::runbook::support::clusters::cluster(&version(server), nodes)
            .report(&format!("--target {target}"));
        assert_eq!(report["verdict"], verdict, "{server} {kubelet} {target}");
    }
}
