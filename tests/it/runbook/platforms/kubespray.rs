//! The stock cluster of Kubespray, with three control plane nodes and the workers node4 and node5.

use serde_json::json;

use crate::runbook::followed::changed_stock_clusters::kubelet;
use crate::runbook::support::clusters::{node, of};
use crate::runbook::support::world::{Unit, World, steps};

const LEFT: &str = "points kube-proxy at the first control plane node alone";
const GROUP: &str = "'kube_node:";

#[test]
fn kubespray_gets_its_plays_and_nothing_of_kubeadm_by_hand() {
    for page in World::stock("kubespray").pages_when_saved("-t 1.35") {
        page.has_in_order(&[
            "`INVENTORY`",
            "`KUBESPRAY_1_35`",
            "`checksums.yml`",
            "Skip no minor release",
            "## Step 1",
            "--encryption-provider-config",
            "--force --delete-emptydir-data",
            "so the API is briefly down",
            "--preflight",
            r#"( cd "$KUBESPRAY_1_35" &&"#,
            r#"ansible-playbook playbooks/facts.yml -b -i "$INVENTORY""#,
            r#"-e "kube_version=1.35.$PATCH_1_35" --limit kube_control_plane:etcd ) &&"#,
            "## Step 2",
            "serial",
            "--limit 'kube_node:!kube_control_plane:!etcd'",
        ])
        .lacks("apt-get")
        .lacks("kubeadm")
        .lacks("imageTag")
        .lacks("Kubespray [1.35]")
        .lacks("eksctl, Kubespray")
        .lacks(LEFT)
        .step(2)
        .has("2 nodes");
    }
    let plan = &World::stock("kubespray").report("-t 1.35")["plan"];
    assert_eq!(plan["steps"][0]["drain"], true);
    let without_kubeadm = World::stock("kubespray").changed(
        |it| it.component == "kube-apiserver",
        |it| it.json["metadata"]["annotations"] = json!({}),
    );
    without_kubeadm.page("-t 1.35").lacks("kube_version");
}

#[test]
fn a_node_that_an_interrupted_play_left_cordoned_gets_a_checkbox() {
    let cordon = |it: &mut Unit| it.json["spec"]["unschedulable"] = true.into();
    let world = World::stock("kubespray").changed(kubelet("node4"), cordon);
    world
        .page("-t 1.35 --finish-nodes")
        .has_in_order(&["kubectl uncordon node4", "## Step 1"]);
}

#[test]
fn kubespray_needs_the_patch_of_etcd_one_minor_later() {
    let world = World::stock("kubeadm-3-hosts-132").changed(
        |it| it.component == "kube-apiserver",
        |it| {
            it.json["spec"]["containers"][0]["args"] = json!(["--client-ca-file=/etc/kubernetes/ssl/ca.crt"]);
        },
    );
    assert_eq!(world.report("-t 1.34")["risks"], json!([]));
    let page = world.page("-t 1.35");
    page.lacks("imageTag")
        .lacks("briefly down")
        .step(5)
        .has("3.5.26")
        .has("running patch of 1.34");
}

#[test]
fn the_workers_follow_each_control_plane_upgrade_unless_a_flag_asks_for_another_plan() {
    let world = World::stock("kubespray");
    for (words, kinds) in [
        ("-t 1.36", "hop kubelets hop kubelets"),
        ("-t 1.34.9", "controlPlane kubelets"),
        ("-t 1.36 --lockstep=false", "hop hop kubelets"),
        ("-t 1.36 --rollout node4", "hop hop kubelets"),
        ("-t 1.36 --finish-nodes=false", "hop hop"),
        ("-t 1.36 --keep-rollback", "hop hop"),
        ("-t 1.34.9 --finish-nodes=false", "controlPlane"),
    ] {
        let report = world.report(words);
        let found: Vec<&str> = steps(&report)
            .iter()
            .map(|it| it["kind"].as_str().unwrap())
            .collect();
        assert_eq!(found.join(" "), kinds, "{words}");
        let page = world.page(words).joined();
        assert_eq!(page.contains(LEFT), !kinds.ends_with("kubelets"), "{words}");
        assert_eq!(
            page.contains("external load balancer"),
            !kinds.ends_with("kubelets"),
            "{words}"
        );
    }
    let half_way = world.changed(kubelet("node4"), |it| it.set((33, 1, 0)));
    assert!(!half_way.passes("-t 1.34 --verify") && half_way.passes("-t 1.34 --verify --finish-nodes=false"));
}

#[test]
fn a_worker_goes_to_the_control_planes_version_and_a_newer_one_is_in_no_play() {
    let with = |node, release| World::stock("kubespray").changed(kubelet(node), |it| it.set(release));
    for node in ["node1", "node4"] {
        let page = with(node, (31, 1, 0)).page("-t 1.35 --node-step one --finish-nodes=false");
        page.lacks("kube_version=1.32")
            .step(1)
            .has("-e kube_version=1.34.3");
    }
    (with("node5", (34, 12, 0)).page("-t 1.34.9").step(2))
        .has("-e kube_version=1.34.9 --limit node4 ) &&")
        .lacks(GROUP);
}

#[test]
fn a_play_that_takes_workers_over_two_minors_says_that_it_skips_a_release() {
    let skips = "This play skips a minor release of Kubespray";
    let with = |minor| World::stock("kubespray").changed(kubelet("node4"), |it| it.set((minor, 1, 0)));
    let page = with(32).page("-t 1.35");
    page.step(1)
        .has_in_order(&[skips, "`node4` ran", "`remove-node.yml`", "ansible-playbook"]);
    page.step(3).has("ansible-playbook").lacks(skips);
    with(33).page("-t 1.36").lacks(skips);
    let stock = World::stock("kubespray");
    stock.page("-t 1.34.9").lacks(skips);
    (stock.page("-t 1.36 --lockstep=false").step(3)).has_in_order(&[skips, "`node4`, `node5`"]);
}

#[test]
fn the_limit_names_the_nodes_if_one_is_excluded_or_missing() {
    let whole = World::stock("kubespray");
    let mut lacking = whole.clone();
    lacking.0.retain(|it| !kubelet("node5")(it));
    for (world, flags) in [
        (&whole, "--exclude node/node5"),
        (&lacking, "--exclude node/node5"),
        (&lacking, ""),
    ] {
        world
            .page(&format!("-t 1.35 {flags}"))
            .has("--limit node4 ) &&")
            .lacks(GROUP);
    }
}

#[test]
fn a_long_limit_has_short_lines_and_stays_one_word() {
    let names: Vec<String> = (0..40)
        .map(|it| format!("worker-{it:02}.rack-7.example.com"))
        .collect();
    let cluster = of("kubespray").with(names.iter().map(|it| node(it, "v1.34.3")));
    let block = cluster
        .runbook("-t 1.35 --exclude node/w-1")
        .step(2)
        .blocks()
        .remove(0);
    assert!(block.lines().all(|line| line.len() <= 200), "{block}");
    let words = shlex::split(&block).unwrap();
    let limit = &words[words.iter().position(|it| it == "--limit").unwrap() + 1];
    let hosts: Vec<&str> = limit.split(',').map(str::trim).collect();
    assert_eq!(hosts[0], "w-2");
    assert_eq!(hosts[1..], names);
}

#[test]
fn the_only_worker_gets_its_warning() {
    let (warning, mut world) = ("No other node takes the pods", World::stock("kubespray"));
    world.page("-t 1.35").lacks(warning);
    world.0.retain(|it| !it.json.to_string().contains("node5"));
    world
        .page("-t 1.35")
        .step(2)
        .has_in_order(&[warning, "ansible-playbook"]);
}
