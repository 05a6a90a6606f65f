//! The checks of a runbook pass once its steps are done, and it says beforehand what would make them fail.

use serde_json::{Value, json};

use crate::cli::command::{Ran, skew};
use crate::runbook::commands::waits::holds;
use crate::runbook::support::clusters::{
    COMPUTE_TYPE, Cluster, EKS, NODE_GROUP, Page, cluster, node, of, pool, run,
};
use crate::support::objects::{self, Object};

/// The dump with each object as `change` returns it.
fn changed(cluster: &Cluster, change: impl Fn(Object) -> Option<Object>) -> Value {
    let items = cluster.dump()["items"].as_array().unwrap().clone();
    objects::list(
        &items
            .into_iter()
            .map(Object::from_json)
            .filter_map(change)
            .collect::<Vec<_>>(),
    )
}

/// Standard output, then standard error.
fn ask(dump: &Value, server: &str, words: &str) -> Page {
    let ran = run(dump, server, words.split(' '));
    Page(String::from_utf8([ran.stdout, ran.stderr].concat()).unwrap())
}

#[test]
fn whoever_replaces_a_listed_node_is_told_to_list_its_new_name() {
    let unknown = of("unknown");
    (unknown.runbook("-t 1.35 --rollout w-1"))
        .has_in_order(&["replaces nodes", "Put each new node name in the rollout list"]);
    unknown
        .runbook("-t 1.35 --finish-nodes")
        .has("replaces nodes")
        .lacks("rollout list");
    ask(&unknown.dump(), "1.35.1", "-t 1.35 --rollout w-0 --verify")
        .has("for a node that was replaced, give the new name");

    let joined = "Put the name of each new node in the rollout list";
    of("kubeadm").runbook("-t 1.36 --rollout w-1").has(joined);
    of("kubeadm").runbook("-t 1.35 --rollout w-1").lacks(joined);
}

#[test]
fn a_stopped_pool_with_the_target_is_done_beside_a_worker_that_has_it_too() {
    let verify = |others: &str, stopped: &str, leaves: fn(Object) -> Object| {
        let key = "kubernetes.azure.com/agentpool";
        let aks = cluster("v1.34.3", pool(key, "a", 2, others)).with(pool(key, "gpu", 1, stopped));
        let dump = changed(&aks, |it| {
            Some(if it.name() == "gpu-1" { leaves(it) } else { it })
        });
        let words = "-t 1.34 --rollout pool/gpu --verify".split(' ');
        run(&dump, &aks.server, words).status.code()
    };
    let stop = |it: Object| {
        it.switched_off()
            .tainted("node.cloudprovider.kubernetes.io/shutdown")
    };
    assert_eq!(verify("v1.34.3", "v1.34.3", stop), Some(0));
    assert_eq!(verify("v1.33.3", "v1.34.3", stop), Some(2));
    assert_eq!(verify("v1.34.3", "v1.33.3", stop), Some(2));
    assert_eq!(verify("v1.34.3", "v1.34.3", Object::terminating), Some(2));
}

#[test]
fn a_pre_release_is_awaited_as_typed_and_keeps_the_commands_of_kubeadm() {
    let rc = "v1.38.0-rc.1";
    let hosts = cluster(rc, [node("cp-1", rc).control_plane(), node("w-1", "v1.37.2")]).kubeadm();
    (hosts.runbook("-t 1.38.0-rc.1 --finish-nodes"))
        .has("control-plane=1.38.0-rc.1 ")
        .lacks("=1.38.0 ");
    let redacted = serde_json::from_slice(&hosts.run(["save", "-", "--redact"]).stdout).unwrap();
    for dump in [hosts.dump(), redacted] {
        ask(&dump, rc, "-t 1.38.0 -o runbook")
            .has("kubeadm upgrade apply v1.38.0")
            .lacks("vendor's build");
    }
    let vendors = "v1.38.0-rc.1+vmware.1";
    let hosts = cluster(rc, [node("cp-1", vendors).control_plane()]).kubeadm();
    hosts.runbook("-t 1.38.0").has("vendor's build");
}

#[test]
fn the_pre_release_of_a_build_lies_between_that_build_and_the_one_before() {
    let order = [
        "1.36.1-rc1+k3s1",
        "1.36.1+k3s1",
        "1.36.1-rc1+k3s2",
        "1.36.1-rc2+k3s2",
        "1.36.1+k3s2",
    ];
    for (own, runs) in order.iter().enumerate() {
        let k3s = cluster(runs, [node("a", &format!("v{runs}"))]);
        for (wanted, goal) in order.iter().enumerate() {
            let wait = ["wait".to_owned(), format!("nodes={goal}")];
            assert_eq!(holds(&k3s, &wait), own >= wanted, "{runs} for {goal}");
        }
    }
}

#[test]
fn a_missing_kube_proxy_is_named_before_the_start_unless_the_node_needs_none() {
    let lacking = |last: crate::runbook::support::clusters::Node| {
        let eks = of("eks").with([last.label(NODE_GROUP, "a")]);
        changed(&eks, |it| Some(it).filter(|it| it.name() != "kube-proxy-x"))
    };
    let note = "these nodes have no kube-proxy**, unlike most of their pool: `x`.";
    let words = "-t 1.35 -o runbook";
    ask(&lacking(node("x", EKS)), EKS, words).has_in_order(&["Before you start", note, "## Step 1"]);
    ask(&lacking(node("x", EKS)), EKS, "-t 1.34 --verify").has("NOT DONE");
    for (key, value) in [
        (COMPUTE_TYPE, "auto"),
        ("io.cilium.migration/kube-proxy-replacement", "true"),
    ] {
        let dump = lacking(node("x", EKS).label(key, value));
        ask(&dump, EKS, words).lacks("have no kube-proxy");
        ask(&dump, EKS, "-t 1.34 --verify").has("DONE").lacks("NOT DONE");
    }
}

#[test]
fn a_progress_line_names_the_first_of_what_is_left() {
    let mut hosts = of("kubeadm").with(pool("nodepool", "web", 4, "v1.33.1"));
    hosts.differing.push(["kube-scheduler", "cp-2", "v1.33.1"]);
    for (condition, end) in [
        (
            "control-plane=1.34",
            "8 of 9 components run 1.34; waiting for kube-scheduler-cp-2\n",
        ),
        (
            "pool/web=1.34",
            "0 of 4 nodes run 1.34; waiting for web-1 and 3 more\n",
        ),
        (
            "daemonset/kube-proxy=1.35",
            "; waiting for kube-proxy-cp-1 and 8 more\n",
        ),
        ("node/web-1=1.34", "node web-1: 0 of 1 node runs 1.34\n"),
        ("kube-proxy=1.34", "run 1.34\n"),
    ] {
        let line = String::from_utf8(hosts.run(["wait", condition]).stdout).unwrap();
        assert!(line.ends_with(end), "{line}");
    }
    let eks = of("eks");
    ask(&eks.dump(), EKS, "wait control-plane=1.35").has("; waiting for kube-apiserver");
}

#[test]
fn a_wait_on_a_cluster_that_lists_no_pod_advises_only_what_works() {
    let web = of("unknown").with(pool("nodepool", "web", 2, "v1.34.1"));
    let mut dump: Value = serde_json::from_slice(&web.run(["save", "-"]).stdout).unwrap();
    dump["items"]
        .as_array_mut()
        .unwrap()
        .retain(|it| it["kind"] == "Node");
    let header = &mut dump["kubectl-skew"];
    header["fromFiles"] = false.into();
    header["pods"] = json!({"read": {"listed": 0}});
    let ask = |words: &str| on_file(&dump, words);
    for (condition, advised) in [
        ("pool/web=1.34", "wait for 'kubelet,pool/web=1.34'"),
        ("nodes=1.34", "wait for 'kubelet=1.34'"),
        (
            "control-plane=1.34",
            "check with --target 1.34 --verify --allow-incomplete",
        ),
    ] {
        let line = ask(&format!("wait {condition}")).stdout;
        assert!(line.contains(advised), "{line}");
        assert_eq!(line.contains("--allow-incomplete"), advised.starts_with("check"));
    }
    ask("wait kubelet,pool/web=1.34").ends(0);
    ask("--target 1.34 --verify --allow-incomplete").ends(0);
}

fn on_file(dump: &Value, words: &str) -> Ran {
    let file = tempfile::NamedTempFile::new().unwrap();
    serde_json::to_writer(&file, dump).unwrap();
    skew(words.split(' ').chain(["-f", file.path().to_str().unwrap()]))
}
