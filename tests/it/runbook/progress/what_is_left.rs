//! The middle and the end of an upgrade: what is left gets steps, nothing goes back, and the runbook ends with a check.

use serde_json::json;

use crate::runbook::support::clusters::{
    Cluster, EKS, KARPENTER, NODE_GROUP, all_runbooks, cluster, node, of, pool, run,
};

const CONTEXT: &str = r#"--context "$CONTEXT""#;

fn with_kubelet(mut cluster: Cluster, name: &str, version: &str) -> Cluster {
    let node = cluster.nodes.iter_mut().find(|node| node.name == name).unwrap();
    version.clone_into(&mut node.version);
    cluster
}

fn kinds(cluster: &Cluster, words: &str) -> Vec<String> {
    let plan = cluster.plan(words);
    let steps = plan["steps"].as_array().unwrap().iter();
    steps
        .map(|step| {
            format!(
                "{} {}",
                step["kind"].as_str().unwrap(),
                step["to"].as_str().unwrap()
            )
        })
        .collect()
}

#[test]
fn a_late_interruption_of_apply_is_finished_by_apply_before_any_node() {
    let cluster = with_kubelet(of("kubeadm"), "w-1", "v1.33.4").proxied("registry.k8s.io/kube-proxy:v1.33.4");
    assert_eq!(
        cluster.first_line("--target 1.34 --finish-nodes=false"),
        "UNKNOWN for 1.34: the control plane already runs 1.34, but kube-proxy runs 1.33. To go on: --allow-reached"
    );
    let left = json!({"component": "kube-proxy", "nodes": ["cp-1", "cp-2", "cp-3", "w-1", "w-2"], "version": "v1.33.4"});
    assert_eq!(
        cluster.report("--target 1.34 --finish-nodes=false")["progress"],
        json!({"goal": "1.34", "done": false, "left": [left]})
    );
    for words in [
        "--target 1.34",
        "--target 1.34 --allow-reached",
        "--target 1.34 --finish-nodes",
    ] {
        let page = cluster.runbook(words);
        page.has("# Finish the upgrade of prod.json to 1.34")
            .lacks("set image")
            .lacks("[ ] Not assessed");
        page.step(1)
            .has_in_order(&["kubeadm upgrade apply v1.34.3", "daemonset/kube-proxy=1.34"]);
    }
    assert_eq!(
        kinds(&cluster, "--target 1.34 --finish-nodes"),
        ["kubeProxy 1.34", "kubelets 1.34"]
    );
}

#[test]
fn a_kube_proxy_that_the_platform_does_not_move_is_not_left() {
    let cluster = of("unknown").proxied("registry.k8s.io/kube-proxy:v1.33.4");
    assert!(
        cluster
            .first_line("--target 1.34 --allow-reached")
            .starts_with("DONE for the control plane, which runs 1.34; kube-proxy is older")
    );
}

#[test]
fn apply_is_repeated_after_the_nodes_that_it_needs() {
    let mut cluster =
        with_kubelet(of("kubeadm"), "w-1", "v1.30.1").proxied("registry.k8s.io/kube-proxy:v1.33.4");
    cluster.differing.push(["kube-scheduler", "cp-3", "v1.33.4"]);
    assert_eq!(
        kinds(&cluster, "--target 1.35"),
        ["kubelets 1.34", "controlPlane 1.34", "hop 1.35", "kubelets 1.35"]
    );
}

#[test]
fn nodes_that_the_platform_still_replaces_are_left_and_their_step_is_a_wait() {
    for (platform, name) in [
        ("doks", "a-1"),
        ("openshift", "w-1"),
        ("gardener", "a-1"),
        ("cluster-api", "w-1"),
    ] {
        let cluster = with_kubelet(of(platform), name, "v1.33.4");
        let line = cluster.first_line("--target 1.34 --allow-reached");
        assert!(
            line.starts_with("READY for 1.34, which is not finished: "),
            "{platform}: {line}"
        );
        assert_eq!(
            cluster.plan("--target 1.34")["steps"][0]["nodes"],
            json!([name]),
            "{platform}"
        );
    }
}

#[test]
fn the_first_line_says_how_far_the_nodes_are() {
    let done = of("eks");
    assert_eq!(
        done.first_line("--target 1.34"),
        "UNKNOWN for 1.34: not an upgrade, the control plane and all 2 nodes run 1.34"
    );
    assert_eq!(done.report("--target 1.34")["progress"]["done"], true);
    assert!(done.report("--target 1.33")["progress"].is_null());
    assert_eq!(
        cluster(EKS, pool(NODE_GROUP, "a", 2, "v1.33.1-eks-1")).first_line("--target 1.34"),
        "UNKNOWN for 1.34: the control plane already runs 1.34; 2 of 2 nodes are older. Their plan: --finish-nodes"
    );
}

#[test]
fn a_node_that_is_out_of_policy_is_left_and_gets_a_step() {
    let cluster = with_kubelet(of("unknown"), "w-1", "v1.30.1");
    let report = cluster.report("--target 1.34 --allow-reached");
    assert_eq!(
        report["progress"]["left"],
        json!([{"component": "kubelet", "nodes": ["w-1"], "version": "v1.30.1"}])
    );
    assert_eq!(report["plan"]["nodeRolls"], 1);
}

#[test]
fn done_names_cordoned_hosts_but_no_node_that_a_provider_replaces() {
    let words = "--target 1.34 --allow-reached";
    let hosts = of("kubeadm").with([node("w-3", "v1.34.3").cordoned()]);
    assert_eq!(
        hosts.first_line(words),
        "DONE by version, but w-3 is cordoned; the control plane runs 1.34"
    );
    hosts
        .runbook(words)
        .has_in_order(&["kubectl uncordon w-3", "Verify the whole cluster"]);
    let replaced = of("karpenter").with([node("a-3", EKS).label(KARPENTER, "a").cordoned()]);
    assert!(replaced.first_line(words).starts_with("DONE: "));
}

#[test]
fn on_talos_an_upgrade_that_is_under_way_is_finished_first() {
    let mut cluster = with_kubelet(of("talos").with_static_pods(), "w-1", "v1.33.4");
    cluster.differing.push(["kube-apiserver", "cp-1", "v1.35.1"]);
    for words in [
        "--target 1.37",
        "--target 1.35 --lockstep",
        "--target 1.36 --finish-nodes",
    ] {
        assert_eq!(kinds(&cluster, words)[0], "hop 1.35", "{words}");
        cluster
            .runbook(words)
            .lacks("--to 1.34")
            .step(1)
            .has("--to 1.35.1");
    }
    // Its kube-proxy would be four minors ahead of this kubelet, which goes first and by itself.
    let cluster = with_kubelet(cluster, "w-2", "v1.31.1");
    for words in ["--target 1.35", "--target 1.35 --lockstep"] {
        assert_eq!(
            kinds(&cluster, words)[..2],
            ["kubelets 1.32", "hop 1.35"],
            "{words}"
        );
        cluster
            .runbook(words)
            .step(1)
            .has("kubectl drain w-2")
            .lacks("w-1")
            .lacks("upgrade-k8s");
    }
}

#[test]
fn no_command_for_the_whole_cluster_goes_below_its_newest_apiserver() {
    let mut cluster = of("talos").with_static_pods();
    cluster.differing.push(["kube-apiserver", "cp-1", "v1.36.1"]);
    let page = cluster.runbook("--target 1.36");
    page.step(1).has("would downgrade the part").lacks("upgrade-k8s");
    page.step(2).has("--to 1.36.1");
}

#[test]
fn on_talos_the_command_that_began_a_step_finishes_it() {
    let mut cluster = of("talos")
        .with_static_pods()
        .proxied("registry.k8s.io/kube-proxy:v1.33.4");
    cluster.differing.push(["kube-scheduler", "cp-3", "v1.33.4"]);
    let page = cluster.runbook("--target 1.34");
    page.step(1).has_in_order(&[
        "--dry-run",
        "--to 1.34.3 --upgrade-kubelet=false &&",
        "daemonset/kube-proxy=1.34",
    ]);
    assert_eq!(page.steps().len(), 1);
}

#[test]
fn every_runbook_says_how_to_print_it_again_and_ends_with_the_check() {
    for (name, page) in all_runbooks().iter().filter(|(_, page)| !page.steps().is_empty()) {
        let blocks = page.blocks();
        let [first, .., last] = blocks.as_slice() else {
            panic!("{name}")
        };
        assert!(
            first.contains("kubectl skew --target 1.3") && first.contains("-o runbook"),
            "{name}: {first}"
        );
        assert!(
            last.contains("kubectl skew wait control-plane=1.3"),
            "{name}: {last}"
        );
        assert!(last.contains("--verify"), "{name}: {last}");
    }
}

#[test]
fn both_commands_have_the_fixed_target_and_the_flags_of_the_plan() {
    let page = of("kubeadm").runbook("--target next --lockstep --policy upstream --exclude node/w-2");
    let question = "kubectl skew --target 1.35 --lockstep --policy upstream --exclude node/w-2";
    page.has_in_order(&[
        &format!("{question} --allow-reached -o runbook {CONTEXT}"),
        "kubectl skew wait control-plane=1.35 nodes=1.35 kube-proxy=1.35 --exclude node/w-2",
        &format!("{question} --verify {CONTEXT}"),
    ]);
    of("kubeadm")
        .runbook("--target 1.35 --finish-nodes=false")
        .has("Verify")
        .has("wait control-plane=1.35 daemonset/kube-proxy=1.35 --context");
}

#[test]
fn a_rollback_that_has_ended_says_so_and_names_nothing_lower() {
    let (back, words) = (of("kubeadm"), "--rollback --target 1.34 --allow-reached");
    assert_eq!(
        back.first_line(words),
        "DONE: the control plane is back at 1.34, and all 5 nodes run 1.34"
    );
    back.runbook(words)
        .lacks("1.33")
        .has("nodes=1.34 kube-proxy=1.34 --rollback");
    let refused = back.run("--rollback --target 1.34".split(' '));
    let said = String::from_utf8(refused.stderr).unwrap();
    assert!(
        refused.status.code() == Some(1) && said.contains("--verify") && !said.contains("1.33"),
        "{said}"
    );

    let unfinished = with_kubelet(back, "w-1", "v1.35.1");
    let line = unfinished.first_line(words);
    assert!(
        line.contains("the rollback to 1.34 is not finished: node w-1 runs 1.35"),
        "{line}"
    );
    assert_eq!(kinds(&unfinished, words), ["kubelets 1.34"]);
}

#[test]
fn a_pool_of_gardener_that_follows_its_control_plane_gets_no_later_step() {
    let mut level = of("gardener");
    level.kube_proxy.as_mut().unwrap().0 = "kube-proxy-a-v1.34.3".to_owned();
    assert_eq!(
        kinds(&level, "--target 1.38"),
        ["hop 1.35", "hop 1.36", "hop 1.37", "hop 1.38"]
    );
    level.runbook("--target 1.35").lacks("daemonset/");
    let pinned = cluster("v1.34.3", pool("worker.gardener.cloud/pool", "a", 2, "v1.33.1"));
    assert_eq!(pinned.plan("--target 1.38")["nodeRolls"], 2);
}

#[test]
fn no_pool_with_one_version_is_set_below_its_newest_node() {
    for (platform, version) in [("karpenter", "v1.31.1-eks-1"), ("oke", "v1.31.1")] {
        let mut cluster = of(platform);
        let mut old = cluster.nodes[0].clone();
        (old.name, old.version) = ("old".to_owned(), version.to_owned());
        cluster.nodes.push(old);
        assert_eq!(
            kinds(&cluster, "--target 1.35 --node-step one")[0],
            "kubelets 1.34",
            "{platform}"
        );
    }
}

#[test]
fn a_machine_that_moves_before_kube_proxy_keeps_its_pair() {
    let mut cluster = of("cluster-api").proxied("registry.k8s.io/kube-proxy:v1.31.1");
    cluster = with_kubelet(cluster, "cp-1", "v1.35.1");
    cluster.differing.push(["kube-apiserver", "cp-1", "v1.35.1"]);
    // The hop would put kubelet 1.35 beside kube-proxy 1.31 on cp-2.
    assert_eq!(
        kinds(&cluster, "--target 1.35")[..2],
        ["kubeProxy 1.34", "hop 1.35"]
    );
}

#[test]
fn a_component_that_has_not_started_is_neither_done_nor_a_fault() {
    let mut dump = of("kubeadm").dump();
    let mut items = dump["items"].as_array_mut().unwrap().iter_mut();
    let pod = items
        .find(|it| it["metadata"]["name"] == "kube-apiserver-cp-1")
        .unwrap();
    pod["status"] = json!({"phase": "Pending"});
    let ran = run(&dump, "v1.34.3", ["--target", "1.34", "--allow-reached"]);
    let text = String::from_utf8(ran.stdout).unwrap();
    let line = text.lines().next().unwrap();
    assert!(line.starts_with("UNKNOWN"), "{line}");
    assert!(
        line.contains("kube-apiserver on cp-1 has not started yet; ask again in a minute"),
        "{line}"
    );
}

#[test]
fn a_host_is_not_called_done_while_its_new_component_does_not_run() {
    let mut cluster = of("kubeadm");
    cluster.differing = ["kube-apiserver", "kube-controller-manager", "kube-scheduler"]
        .map(|it| [it, "cp-1", "v1.35.1"])
        .into();
    assert!(cluster.first_line("--target 1.35").contains("cp-1 is done"));
    let mut dump = cluster.dump();
    let mut items = dump["items"].as_array_mut().unwrap().iter_mut();
    let pod = items
        .find(|it| it["metadata"]["name"] == "kube-scheduler-cp-1")
        .unwrap();
    pod["status"]["containerStatuses"] = json!([{"name": "kube-scheduler", "ready": false, "restartCount": 6,
        "image": "registry.k8s.io/kube-scheduler:v1.35.1", "imageID": "", "state": {"waiting": {"reason": "CrashLoopBackOff"}},
        "lastState": {"terminated": {"exitCode": 1}}}]);
    let text = String::from_utf8(run(&dump, "v1.34.3", ["--target", "1.35"]).stdout).unwrap();
    assert!(
        text.contains("kube-scheduler on cp-1") && !text.contains("cp-1 is done"),
        "{text}"
    );
}
