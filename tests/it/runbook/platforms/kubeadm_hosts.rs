//! On kubeadm: which hosts get the switch of the package repository, workers that stay down, and the load balancer.

use crate::runbook::support::clusters::{Cluster, Node, Page, node, of};
use crate::runbook::support::world::World;

const RUNS: &str = "v1.34.3";
const BY_HAND: &str = "First switch each node";
const RAISE: &str = r#"if [ "$limit" = 1 ]; then kubectl -n kube-system patch daemonset/kube-proxy"#;

fn dead(name: &str) -> Node {
    let mut own = node(name, RUNS);
    own.json["status"]["conditions"] = serde_json::json!([{"type": "Ready", "status": "Unknown"}]);
    own
}

/// The blocks that switch a repository.
fn switches(page: &Page) -> Vec<Page> {
    let blocks = page.blocks().into_iter();
    blocks.filter(|it| it.contains("sed -i")).map(Page).collect()
}

#[test]
fn each_step_switches_its_hosts_in_one_loop_after_its_guard() {
    let page = of("kubeadm").runbook("-t 1.36");
    page.lacks(BY_HAND).lacks("must use the Kubernetes");
    let expected = [
        [
            "--target 1.35 --preflight",
            "for node in cp-1 cp-2 cp-3;",
            "s,core:/stable:/v1.34/,core:/stable:/v1.35/,g",
        ],
        [
            "wait kube-apiserver=1.35 --timeout 0",
            "for node in w-1 w-2;",
            "s,core:/stable:/v1.34/,core:/stable:/v1.35/,g",
        ],
        [
            "--target 1.36 --preflight",
            "for node in cp-1 cp-2 cp-3;",
            "s,core:/stable:/v1.35/,core:/stable:/v1.36/,g",
        ],
        [
            "wait kube-apiserver=1.36 --timeout 0",
            "for node in w-1 w-2;",
            "s,core:/stable:/v1.35/,core:/stable:/v1.36/,g",
        ],
    ];
    assert_eq!(page.steps().len(), expected.len());
    for (step, parts) in page.steps().iter().zip(expected) {
        let [only] = &switches(step)[..] else {
            panic!("{}", step.0)
        };
        only.has_in_order(&parts);
        step.has_in_order(&["change-package-repository", "sed -i", "apt-get install"]);
    }
}

#[test]
fn a_host_that_can_take_no_command_keeps_the_sentence() {
    for other in [
        dead("odd"),
        node("odd", RUNS).system("Flatcar Container Linux by Kinvolk 4230.2.4 (Oklo)"),
    ] {
        let page = of("kubeadm").with([other.clone()]).runbook("-t 1.35");
        assert_eq!(page.0.matches(BY_HAND).count(), 1, "{}", page.0);
        let servers = of("kubeadm").with([other.control_plane()]).runbook("-t 1.35");
        servers.has("package repository** on `odd`.");
        for block in switches(&page).iter().chain(&switches(&servers)) {
            block.lacks("odd");
        }
    }
    let mixed = of("kubeadm").with([node("rocky", RUNS).system("Rocky Linux 9.5 (Blue Onyx)")]);
    let [yum, apt] = &switches(&mixed.runbook("-t 1.35").step(2))[..] else {
        panic!("not two loops")
    };
    apt.has("kubernetes.list").lacks("rocky");
    yum.has("ssh rocky").has("kubernetes.repo").has("yum clean all");
}

#[test]
fn a_patch_a_rollback_and_a_replaced_node_get_no_switch() {
    for words in ["-t 1.34.9", "--rollback"] {
        of("kubeadm").runbook(words).lacks("sed -i");
    }
    let page = of("kubeadm").with([node("old", "v1.32.1")]).runbook("-t 1.35");
    page.has("Replace these nodes");
    for block in switches(&page) {
        block.lacks(" old");
    }
}

fn with_dead(count: usize) -> (Cluster, String) {
    let names = || (1..=count).map(|it| format!("down-{it}"));
    let flags = names().map(|it| format!(" --exclude node/{it}"));
    (of("kubeadm").with(names().map(|it| dead(&it))), flags.collect())
}

#[test]
fn the_update_of_kube_proxy_passes_up_to_three_excluded_workers() {
    for (count, target) in [(1, "1.35"), (3, "1.35"), (1, "1.34.9")] {
        let (cluster, flags) = with_dead(count);
        let page = cluster.runbook(&format!("-t {target}{flags}"));
        page.has_in_order(&[
            "ssh cp-3 sudo kubeadm upgrade node",
            RAISE,
            &format!(r#""maxUnavailable":{}}}"#, count + 1),
            "daemonset/kube-proxy=",
            RAISE,
            r#""maxUnavailable":1}"#,
        ]);
        page.has("comes back with its old kubelet")
            .lacks("Repair")
            .lacks("repair");
    }
}

#[test]
fn other_dead_workers_must_be_repaired() {
    let (one, _) = with_dead(1);
    one.runbook("-t 1.35")
        .has("print the runbook with --exclude node/NAME")
        .lacks("maxUnavailable");
    let (four, flags) = with_dead(4);
    for flags in ["", &flags] {
        four.runbook(&format!("-t 1.35{flags}"))
            .has("--exclude does not change that")
            .lacks("maxUnavailable");
    }
    of("kubeadm")
        .runbook("-t 1.35 --exclude node/w-1")
        .lacks("maxUnavailable");
    let other = of("unknown")
        .with([dead("down-1")])
        .runbook("-t 1.35 --finish-nodes --exclude node/down-1");
    other
        .has("Repair or remove the excluded nodes")
        .lacks("maxUnavailable");
}

#[test]
fn the_load_balancer_is_named_once_and_only_with_several_pods_of_etcd() {
    let count = |page: Page| page.0.matches("`/readyz`").count();
    assert_eq!(count(World::stock("kubeadm-3-hosts-135").page("-t +2")), 1);
    assert_eq!(count(World::stock("kubeadm-1-host").page("-t +2")), 0);
    assert_eq!(count(of("kubeadm").runbook("-t +2")), 0);
}
