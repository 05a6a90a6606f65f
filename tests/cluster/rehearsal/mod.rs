//! Rehearsals: the printed runbook is followed from top to bottom, with `sh`, the real kubectl and the real plugin
//! against a real kube-apiserver. Only the vendor's client and `ssh` are substitutes.
//!
//! The [`operator`] reads the [`page`] and pastes its blocks. The [`platform`] answers them with changes to the
//! [`cluster`], whose `/version` comes from a [`front`]. Every state on the way must be within policy, and every wait
//! must fail until the last change of its step.

mod cluster;
mod front;
mod operator;
mod page;
mod platform;

use serde_json::json;

use self::cluster::{CONTROL_PLANE, Change, component_pod, is_cordoned, kubelet};
use self::operator::Operator;
use self::page::Part;
use crate::support::objects::{Object, node};

/// A node and its kube-proxy. An image without a tag makes it a static pod with the version of the kubelet.
fn with_proxy(node: Object, image: &str) -> [Object; 2] {
    let is_static = !image.contains(':');
    let image = if is_static {
        format!("{image}:{}", kubelet(&node).replace('+', "-"))
    } else {
        image.to_owned()
    };
    [component_pod("kube-proxy", node.name(), &image, is_static), node]
}

fn eks() -> Operator {
    let group = |name| node(name, "v1.31.9-eks-3a10415").eks_pool("gpu");
    let spot = |name| node(name, "v1.32.9-eks-3a10415").label("karpenter.sh/nodepool", "spot");
    let image = "602401143452.dkr.ecr.eu-west-1.amazonaws.com/eks/kube-proxy:v1.32.6-eksbuild.2";
    let nodes = [group("ip-10-0-0-1"), group("ip-10-0-0-2"), spot("ip-10-0-1-1")];
    let objects = nodes.into_iter().flat_map(|node| with_proxy(node, image));
    Operator::of("v1.34.2-eks-3a10415", 3, objects.collect())
}

fn kubeadm() -> Operator {
    let version = "v1.34.2";
    let host = |name| node(name, version).with("/status/nodeInfo/osImage", json!("Ubuntu 24.04.3 LTS"));
    let servers = ["cp-1", "cp-2", "cp-3"];
    let workers = ["w-1", "w-2"].map(|name| host(name).label("node-role.kubernetes.io/worker", ""));
    let nodes = servers
        .map(|name| host(name).control_plane())
        .into_iter()
        .chain(workers);
    let image = |name: &str| format!("registry.k8s.io/{name}:{version}");
    let mut objects: Vec<_> = nodes
        .flat_map(|node| with_proxy(node, &image("kube-proxy")))
        .collect();
    for server in servers {
        objects.extend(CONTROL_PLANE.map(|name| {
            let pod = component_pod(name, server, &image(name), true).label("tier", "control-plane");
            pod.annotation(
                "kubeadm.kubernetes.io/kube-apiserver.advertise-address.endpoint",
                "10.0.0.1:6443",
            )
        }));
    }
    // kubectl drain looks for the owner of a pod.
    let mut owner = Object::new("apps/v1", "DaemonSet", Some("kube-system"), "kube-proxy");
    let labels = json!({"k8s-app": "kube-proxy"});
    let pod = json!({"containers": [{"name": "kube-proxy", "image": image("kube-proxy")}]});
    owner.json["spec"] = json!({"selector": {"matchLabels": labels}, "template": {"metadata": {"labels": labels}, "spec": pod}});
    objects.push(owner);
    Operator::of(version, 3, objects)
}

fn rke2(servers: usize, agents: usize) -> Operator {
    let (version, image) = ("v1.34.2+rke2r1", "index.docker.io/rancher/hardened-kubernetes");
    let mut objects = Vec::new();
    for server in (1..=servers).map(|number| format!("server-{number}")) {
        objects.extend(with_proxy(node(&server, version).control_plane(), image));
        let image = format!("{image}:v1.34.2-rke2r1");
        objects.extend(CONTROL_PLANE.map(|name| component_pod(name, &server, &image, true)));
    }
    for number in 1..=agents {
        objects.extend(with_proxy(
            node(&format!("agent-{number:02}"), "v1.32.9+rke2r1"),
            image,
        ));
    }
    Operator::of(version, 3, objects)
}

#[test]
fn eks_with_a_node_group_and_karpenter() {
    let mut operator = eks();
    operator.upgrade("1.36");
    let nodes = operator.cluster.nodes();
    assert!(nodes.len() == 3 && nodes.iter().all(|node| node.name().ends_with("-36")));
}

#[test]
fn gke() {
    let nodes = [
        ("gke-prod-db-1", "db", 32),
        ("gke-prod-db-2", "db", 32),
        ("gke-prod-web-1", "web", 34),
    ];
    let nodes = nodes.map(|(name, pool, minor)| node(name, &format!("v1.{minor}.2-gke.1200")).gke_pool(pool));
    let objects = nodes
        .into_iter()
        .flat_map(|node| with_proxy(node, "gke.gcr.io/kube-proxy-amd64"));
    Operator::of("v1.34.2-gke.1200", 2, objects.collect()).upgrade("1.36");
}

#[test]
fn aks() {
    let nodes = [("user", 0, 31), ("user", 1, 31), ("system", 0, 34)].map(|(pool, number, minor)| {
        node(
            &format!("aks-{pool}-1234-vmss00000{number}"),
            &format!("v1.{minor}.2"),
        )
        .label("kubernetes.azure.com/agentpool", pool)
        .label("kubernetes.azure.com/cluster", "MC_shop_prod_westeurope")
    });
    let image = "mcr.microsoft.com/oss/v2/kubernetes/kube-proxy:v1.34.2";
    let objects = nodes.into_iter().flat_map(|node| with_proxy(node, image));
    Operator::of("v1.34.2", 3, objects.collect()).upgrade("1.36");
}

#[test]
fn kubeadm_with_three_control_plane_nodes_in_place() {
    kubeadm().upgrade_with("1.35", "");
}

#[test]
fn kubeadm_over_two_minors_in_lockstep() {
    kubeadm().upgrade_with("1.36", "");
}

#[test]
fn kubeadm_over_two_minors_with_new_workers() {
    kubeadm().upgrade_with("1.36", " --finish-nodes --lockstep=false");
}

#[test]
fn rke2_with_three_servers() {
    rke2(3, 2).upgrade("1.36");
}

#[test]
fn after_a_vendor_command_that_fails_half_way_nothing_in_its_block_runs() {
    let mut operator = eks();
    let checkboxes = operator.plan("--target 1.35");
    operator.failing = Some("update-nodegroup-version");
    assert!(!operator.follow(&checkboxes));
    assert_eq!(
        operator.calls.last().unwrap()[..3],
        ["aws", "eks", "update-nodegroup-version"]
    );
    let nodes = operator.cluster.nodes();
    let old = nodes.iter().filter(|node| kubelet(node).starts_with("v1.31."));
    assert_eq!(old.map(Object::name).collect::<Vec<_>>(), ["ip-10-0-0-2"]);
}

/// A pool of this size gets its names from kubectl.
#[test]
fn a_host_that_fails_stays_cordoned_and_the_next_one_is_not_touched() {
    let mut operator = rke2(1, 21);
    let checkboxes = operator.plan("--target 1.36");
    operator.failing = Some("node/agent-02=");
    assert!(!operator.follow(&checkboxes));
    assert_eq!(operator.calls.last().unwrap()[..3], ["kubectl", "skew", "wait"]);
    assert!(operator.calls.iter().any(|call| call[1..3] == ["get", "nodes"]));
    let nodes = operator.cluster.nodes();
    let cordoned = nodes.iter().filter(|node| is_cordoned(node));
    assert_eq!(cordoned.map(Object::name).collect::<Vec<_>>(), ["agent-02"]);
    assert_eq!(
        nodes
            .iter()
            .filter(|node| kubelet(node) == "v1.32.9+rke2r1")
            .count(),
        20
    );
}

#[test]
fn a_loop_over_many_cordoned_hosts_leaves_each_as_it_finds_it() {
    let mut operator = rke2(1, 21);
    let agents = || (1..=21).map(|number| format!("agent-{number:02}"));
    for agent in agents() {
        operator.cluster.apply(&Change::Cordoned(agent, true));
    }
    let mut checkboxes = operator.plan("--target 1.34 --finish-nodes");
    checkboxes.retain(|checkbox| checkbox.is_of_step);
    let parked = ["agent-01", "agent-07"];
    for agent in agents().filter(|it| !parked.contains(&it.as_str())) {
        operator.cluster.apply(&Change::Cordoned(agent, false));
    }
    assert!(operator.follow(&checkboxes));
    let nodes = operator.cluster.nodes();
    assert!(nodes.iter().all(|node| kubelet(node).starts_with("v1.34.")));
    let cordoned = nodes.iter().filter(|node| is_cordoned(node));
    assert_eq!(cordoned.map(Object::name).collect::<Vec<_>>(), parked);
}

#[test]
fn a_host_that_comes_back_too_new_stays_cordoned_until_the_last_server_has_its_minor() {
    let mut operator = rke2(3, 2);
    let mut checkboxes = operator.plan("--target 1.34 --finish-nodes");
    checkboxes.retain(|checkbox| checkbox.is_of_step);
    operator.mistaken = Some(35);
    assert!(!operator.follow(&checkboxes));
    let calls: Vec<String> = operator.calls.iter().map(|call| call[1..3].join(" ")).collect();
    assert_eq!(calls, ["drain agent-01", "skew wait"]);
    let nodes = operator.cluster.nodes();
    let agents = nodes[..2]
        .iter()
        .map(|it| (it.name(), kubelet(it), is_cordoned(it)));
    assert_eq!(
        agents.collect::<Vec<_>>(),
        [
            ("agent-01", "v1.35.4+rke2r1", true),
            ("agent-02", "v1.32.9+rke2r1", false)
        ]
    );
    let context = operator.calls[0].last().unwrap();
    let ending = format!(
        "newer than the awaited 1.34: agent-01 runs kubelet v1.35.4+rke2r1\n\
         upgrade no other node that way; to see what can be done, run: kubectl skew --context {context}\n"
    );
    assert!(operator.stderr.ends_with(&ending), "{}", operator.stderr);

    (operator.mistaken, operator.too_new) = (None, Some("agent-01"));
    operator.calls.clear();
    operator.upgrade("1.35");
    let changes = operator.calls.iter().filter_map(|call| match call[1].as_str() {
        _ if call[0] == "ssh" => Some(format!("restart {}", call[1])),
        "drain" | "uncordon" if !call.contains(&"--dry-run=client".to_owned()) => Some(call[1..3].join(" ")),
        _ => None,
    });
    assert_eq!(
        changes.collect::<Vec<_>>(),
        [
            "restart server-1",
            "restart server-2",
            "restart server-3",
            "uncordon agent-01",
            "drain agent-02",
            "uncordon agent-02"
        ]
    );
    assert!(operator.calls.last().unwrap().contains(&"--verify".to_owned()));
}

#[test]
fn after_an_interrupted_block_the_new_runbook_leaves_no_host_cordoned() {
    let mut operator = rke2(1, 3);
    let checkboxes = operator.plan("--target 1.35 --finish-nodes");
    operator.failing = Some("node/agent-02=");
    assert!(!operator.follow(&checkboxes));
    assert!(operator.cluster.nodes().iter().any(is_cordoned));
    operator.failing = None;
    operator.upgrade("1.35");
}

#[test]
fn without_its_variables_a_block_runs_nothing() {
    let mut operator = eks();
    let mut checkboxes = operator.plan("--target 1.35");
    checkboxes.retain(|checkbox| checkbox.is_of_step);
    operator.variables.clear();
    assert!(!operator.follow(&checkboxes));
    assert_eq!(operator.calls, Vec::<Vec<String>>::new());
}

/// Follows the steps of EKS with a mistake in their blocks, to show that a rehearsal can fail.
fn spoiled(right: &str, wrong: &str) {
    let mut operator = eks();
    let mut checkboxes = operator.plan("--target 1.35");
    checkboxes.retain(|checkbox| checkbox.is_of_step);
    for part in checkboxes.iter_mut().flat_map(|checkbox| &mut checkbox.parts) {
        if let Part::Block(block) = part {
            *block = block.replace(right, wrong);
        }
    }
    operator.follow(&checkboxes);
}

#[test]
#[should_panic(expected = "lack --nodegroup-name")]
fn a_wrong_argument_is_noticed() {
    spoiled("--nodegroup-name", "--nodegroup");
}

#[test]
#[should_panic(expected = "holds before")]
fn a_wait_that_ends_too_early_is_noticed() {
    spoiled("wait pool/gpu=1.34", "wait pool/gpu=1.31");
}

#[test]
#[should_panic(expected = "kubelet 1.35 on ip-10-0-0-1-35")]
fn a_state_out_of_policy_is_noticed() {
    spoiled("1.34", "1.35");
}
