//! What the runbook says of nodes that a plan leaves on older versions, and of their later upgrade.

use crate::runbook::support::clusters::{Cluster, KARPENTER, Node, Page, cluster, node, of};

const ETCD: &str = "node-role.kubernetes.io/etcd";
const FLAG: &str = ": --lockstep";

/// The cluster of this platform at another minor.
fn at(platform: &str, minor: &str) -> Cluster {
    let mut cluster = of(platform);
    let kubelets = cluster.nodes.iter_mut().map(|node| &mut node.version);
    let image = cluster.kube_proxy.as_mut().map(|(_, image)| image);
    for version in kubelets.chain(image).chain([&mut cluster.server]) {
        *version = version.replace("1.34", minor);
    }
    cluster
}

fn k3s_with(minor: &str, change: fn(Node) -> Node) -> Cluster {
    let mut cluster = at("k3s", minor);
    cluster.nodes = cluster.nodes.into_iter().map(change).collect();
    cluster
}

fn k3d(mut node: Node) -> Node {
    node.name = format!("k3d-{}", node.name);
    node.system("K3s")
}

fn rancher(node: Node) -> Node {
    node.label("rke.cattle.io/machine", "0a1b")
}

#[test]
fn agents_of_k3s_are_to_follow_the_servers_to_1_32() {
    let note = "With k3s's Flannel, upgrade the agents as soon as all servers run 1.32.";
    let cure = "`--target 1.32 --finish-nodes`";
    at("k3s", "1.31")
        .runbook("-t 1.33")
        .has_in_order(&["Traefik", note, cure, "## Step 1"]);
    for change in [k3d, rancher] {
        k3s_with("1.31", change)
            .runbook("-t 1.32")
            .has("Traefik")
            .lacks("Flannel");
    }
    for (platform, minor, words) in [
        ("rke2", "1.31", "-t 1.32"),
        ("k3s", "1.30", "-t 1.31"),
        ("k3s", "1.32", "-t 1.32.9"),
        ("k3s", "1.32", "-t 1.33"),
    ] {
        at(platform, minor)
            .runbook(words)
            .has("## Step 1")
            .lacks("Flannel");
    }
}

#[test]
fn only_a_kubelet_of_an_older_minor_gets_the_reason_to_upgrade_it() {
    let (why, hint) = ("An older kubelet may not start pods", "To upgrade the nodes too");
    for page in [
        of("eks").runbook("-t 1.35"),
        of("kubeadm")
            .with([node("old", "v1.33.3")])
            .runbook("-t 1.34.9 --finish-nodes=false"),
    ] {
        page.has_in_order(&[why, hint, "## Before you start"]);
    }
    let only_kube_proxy = of("eks-auto").proxied("registry.example/eks/kube-proxy:v1.34.0");
    only_kube_proxy.runbook("-t 1.35").has(hint).lacks(why);
    of("kubeadm")
        .runbook("-t 1.34.9 --finish-nodes=false")
        .has(hint)
        .lacks(why);
    for words in ["-t 1.35 --finish-nodes", "--rollback"] {
        of("eks").runbook(words).has("## Step 1").lacks(why);
    }
}

#[test]
fn talos_names_lockstep_before_the_first_step_and_under_the_plan() {
    let talos = of("talos");
    let line = [
        "This plan leaves pools control-plane (3 nodes) and workers (2 nodes)",
        "manually",
        FLAG,
    ];
    for (target, flags) in [
        ("1.36", "--finish-nodes=false"),
        ("1.37", "--finish-nodes --lockstep=false"),
    ] {
        let words = &format!("-t {target} {flags}");
        let page = talos.runbook(words);
        page.has_in_order(&line)
            .has_in_order(&[FLAG, "## Before you start"]);
        assert_eq!(page.0.matches(FLAG).count(), 1, "{}", page.0);
        for format in ["table", "markdown", "html"] {
            Page(talos.printed(words, format)).has_in_order(&line);
        }
        talos.runbook(&format!("-t {target}")).lacks("edit machineconfig");
    }
}

#[test]
fn agents_that_would_skip_a_minor_are_named_only_in_the_runbook() {
    for platform in ["k3s", "rke2"] {
        let servers = of(platform);
        let etcd = node("etcd-1", &servers.server).label(ETCD, "true");
        let cluster = servers.with([etcd]);
        for words in ["-t 1.36", "-t 1.36 --finish-nodes"] {
            let line = [
                "leaves pool workers (2 nodes) two or more",
                "skip",
                FLAG,
                "## Before you start",
            ];
            cluster.runbook(words).has_in_order(&line);
            for format in ["table", "markdown", "html"] {
                Page(cluster.printed(words, format)).lacks("--lockstep");
            }
        }
    }
}

#[test]
fn lockstep_is_not_named_where_it_is_refused_or_would_not_help() {
    let is_quiet = |cluster: &Cluster, words: &str| {
        cluster.runbook(words).has("## Step 1").lacks(FLAG);
    };
    for cluster in ["talos", "k3s", "rke2"].map(of) {
        is_quiet(&cluster, "-t 1.35 --lockstep=false");
        for flag in ["--keep-rollback", "--lockstep"] {
            is_quiet(&cluster, &format!("-t 1.36 {flag}"));
        }
    }
    for cluster in ["k3s", "rke2"].map(of) {
        is_quiet(&cluster, "-t 1.36 --finish-nodes=false");
    }
    let now = "v1.34.3+k3s1";
    let with_server = |other| cluster(now, [node("cp-1", now).control_plane(), other]);
    for cluster in [
        k3s_with("1.34", k3d),
        k3s_with("1.34", rancher),
        with_server(node("w-1", now).label(KARPENTER, "spot")),
        with_server(node("w-1", "v1.32.3+k3s1")),
        of("talos").with([node("ubuntu", "v1.34.3")]),
    ] {
        is_quiet(&cluster, "-t 1.36 --lockstep=false");
    }
    is_quiet(&of("k3s"), "-t 1.36 --node-step one");
    is_quiet(&of("talos"), "-t 1.36 --exclude node/w-1 --finish-nodes=false");
    let mut under_way = at("talos", "1.33").with_static_pods();
    under_way.server = "v1.34.3".to_owned();
    under_way.differing = vec![["kube-apiserver", "cp-1", "v1.35.3"]];
    is_quiet(&under_way, "-t 1.35 --finish-nodes=false");
}

#[test]
fn the_restart_of_all_containers_by_kubelet_1_31_is_said_once_before_the_steps() {
    let note = "restarts all containers";
    let is_said = |page: Page| {
        page.has_in_order(&["without a drain", note, "PodDisruptionBudgets", "## Step 1"]);
        assert_eq!(page.joined().matches(note).count(), 1, "{}", page.0);
    };
    for platform in ["k3s", "rke2", "rancher", "talos", "k0s"] {
        is_said(at(platform, "1.29").runbook("-t 1.32 --finish-nodes"));
        let mut late = at(platform, "1.31");
        late.nodes.last_mut().unwrap().version = late.server.replace("1.31", "1.30");
        is_said(late.runbook("-t 1.31 --finish-nodes"));
        for (minor, target) in [("1.29", "1.30"), ("1.31", "1.31.9"), ("1.31", "1.32")] {
            let page = at(platform, minor).runbook(&format!("-t {target} --finish-nodes"));
            page.has("## Step 1").lacks(note);
        }
    }
    is_said(k3s_with("1.30", rancher).runbook("-t 1.31"));
    for cluster in [at("kubeadm", "1.30"), at("eks", "1.30"), k3s_with("1.30", k3d)] {
        cluster
            .runbook("-t 1.31 --finish-nodes")
            .has("## Step 1")
            .lacks(note);
    }
}
