//! One run each of the rules, a plan, a rollout and the forms of a target on a real server at 1.37.2. They show that
//! what the engine needs arrives from the server; the cases themselves are in `tests/it/policy` and `tests/it/plan`.

use serde_json::{Value, json};

use crate::server::control_planes::SINGLE;
use crate::support::objects::{
    control_plane_node, control_plane_pod, gke_kube_proxy, kube_proxy, kube_proxy_image, node, pod,
};
use crate::support::report::Report;

/// Each finding needs another part of a Node or a Pod.
#[test]
fn the_rules_judge_every_kind_of_component() {
    let digest = format!("registry.k8s.io/kube-proxy@sha256:{:064x}", 7);
    let manager = "aws-cloud-controller-manager";
    let image = "registry.k8s.io/provider-aws/cloud-controller-manager:v1.38.0";
    let mut objects = control_plane_node("cp-1", "v1.37.2");
    objects.retain(|object| object.name() != "kube-scheduler-cp-1");
    objects.extend([
        control_plane_pod("kube-scheduler", "cp-1", "v1.36.1"),
        pod(&format!("{manager}-x"), "cp-1", manager, image)
            .label("k8s-app", manager)
            .of_daemon_set(manager),
        node("old", "v1.34.1-eks-3a10415").holding(&[&digest, "registry.k8s.io/kube-proxy:v1.34.9"]),
        kube_proxy("old", "v1.37.2"),
        node("digest", "v1.37.2"),
        kube_proxy_image("digest", &digest),
        node("runtime", "v1.37.2").with(
            "/status/nodeInfo/containerRuntimeVersion",
            "containerd://1.7.28".into(),
        ),
        kube_proxy("runtime", "v1.37.2"),
    ]);
    let cluster = SINGLE.scenario(objects);
    let report = cluster.skew().args(["--target", "1.38"]).report();
    assert_eq!(
        report.findings(),
        [
            (
                "version-skew/cloud-controller-manager-newer",
                "blocker",
                vec!["cp-1"]
            ),
            ("version-skew/kube-proxy-post-upgrade", "blocker", vec!["digest"]),
            (
                "version-skew/kube-scheduler-post-upgrade",
                "blocker",
                vec!["cp-1"]
            ),
            ("version-skew/kubelet-post-upgrade", "blocker", vec!["old"]),
        ]
    );
    let later = cluster.skew().args(["--target", "1.39"]).report();
    assert!((later.findings()).contains(&("node-runtime/containerd", "info", vec!["runtime"])));
    assert_eq!(report.node("digest")["kubeProxy"][0]["minor"], "1.34");
    assert_eq!(report.gaps(), []);
    assert_eq!(report.verdict(), ("blocked", Some(2)));
}

#[test]
fn kubectl_is_asked_for_its_version_unless_the_flag_gives_one() {
    let cluster = SINGLE.scenario(control_plane_node("cp-1", "v1.37.2"));
    let own = cluster.skew().report();
    assert_eq!(
        (own.text("/kubectl/version"), own.text("/kubectl/minor")),
        ("v1.37.2", "1.37")
    );
    assert_eq!((own.findings(), own.gaps(), own.code), (vec![], vec![], Some(0)));
    let given = cluster.skew().args(["--kubectl-version", "v1.35.4"]).report();
    assert_eq!(
        given.findings(),
        [("version-skew/kubectl-client", "info", vec![])]
    );
}

/// One line for each step: kind, from → to, the nodes, and those whose kube-proxy moves.
fn steps(report: &Report) -> Vec<String> {
    let names = |list: &Value| -> String {
        let names: Vec<_> = list
            .as_array()
            .unwrap()
            .iter()
            .map(|name| name.as_str().unwrap())
            .collect();
        format!("[{}]", names.join(" "))
    };
    let steps = report.json["plan"]["steps"].as_array().unwrap();
    steps
        .iter()
        .map(|step| {
            let text = |field: &str| step[field].as_str().unwrap();
            assert!(
                step["reason"]["text"]
                    .as_str()
                    .is_some_and(|words| !words.is_empty())
            );
            assert_eq!(step["drain"], text("kind") == "kubelets", "{step:#}");
            let hop = format!("{} {} → {}", text("kind"), text("from"), text("to"));
            match text("kind") {
                "kubelets" => format!("{hop} {} {}", names(&step["nodes"]), names(&step["kubeProxyOf"])),
                _ => hop,
            }
        })
        .collect()
}

/// Before the first hop, two nodes must move because of their kubelets and one because of its static kube-proxy; each
/// moves once.
#[test]
fn nodes_that_a_hop_would_strand_move_first_and_once() {
    let mut objects = control_plane_node("cp-1", "v1.37.2");
    for (name, version) in [
        ("web-1", "v1.37.0"),
        ("web-2", "v1.36.4"),
        ("old-1", "v1.34.1"),
        ("old-2", "v1.34.1"),
    ] {
        objects.extend([
            node(name, version).eks_pool(&name[..3]),
            kube_proxy(name, "v1.36.4"),
        ]);
    }
    objects.extend([
        node("gke-1", "v1.35.2").gke_pool("gke"),
        gke_kube_proxy("gke-1", "v1.34.4"),
    ]);
    let cluster = SINGLE.scenario(objects);
    let report = cluster
        .skew()
        .args(["--target", "1.39", "--policy", "upstream"])
        .report();
    assert_eq!(report.verdict(), ("blocked", Some(2)));
    assert_eq!(
        steps(&report),
        [
            "kubelets 1.34 → 1.37 [gke-1 old-1 old-2] [gke-1]",
            "hop 1.37 → 1.38",
            "hop 1.38 → 1.39",
        ]
    );
    let plan = &report.json["plan"];
    let counts = ["hops", "nodeRolls", "kubeProxyUpdates"].map(|field| plan[field].as_u64().unwrap());
    assert_eq!(counts, [2, 3, 0]);
    assert_eq!(
        plan["optional"],
        json!(["cp-1", "gke-1", "old-1", "old-2", "web-1", "web-2"])
    );
    assert_eq!(
        (&plan["unplanned"], &plan["remaining"], &plan["obstacle"]),
        (&json!([]), &json!([]), &json!(null))
    );
    assert_eq!(
        report.json["path"][0]["moveFirst"],
        json!(["gke-1", "old-1", "old-2"])
    );

    // After these moves there is no obstacle.
    let assumed = ["--assume", "pool/old=1.37", "--assume", "node/gke-1=1.37"];
    let report = cluster
        .skew()
        .args(["--target", "1.39", "--policy", "upstream"])
        .args(assumed)
        .report();
    assert_eq!(report.verdict(), ("ready", Some(0)));
    assert_eq!(
        report.json["assumed"],
        json!([
            {"selector": "pool/old", "minor": "1.37", "nodes": ["old-1", "old-2"]},
            {"selector": "node/gke-1", "minor": "1.37", "nodes": ["gke-1"]},
        ])
    );
    assert_eq!(steps(&report), ["hop 1.37 → 1.38", "hop 1.38 → 1.39"]);
}

#[test]
fn a_rollout_on_k0s_warns_of_the_worker_that_it_leaves_out() {
    let version = "v1.37.2+k0s.0";
    let workers = ["worker-1", "forgotten"].map(|name| [node(name, version), kube_proxy(name, "v1.37.2")]);
    let cluster = SINGLE.scenario(workers.concat());
    let report = cluster
        .skew()
        .args(["--target", "1.38", "--rollout", "worker-1,worker-9"])
        .report();
    // k0s is recognised by its version suffixes.
    assert_eq!(report.text("/policy/name"), "k0s");
    assert_eq!(report.verdict(), ("ready", Some(0)));
    assert_eq!(
        report.findings(),
        [
            ("rollout/left-behind", "warning", vec!["forgotten"]),
            ("rollout/unknown-node", "warning", vec!["worker-9"]),
        ]
    );
    let title = report.text("/findings/0/title");
    assert!(title.ends_with("it blocks 1.39"), "{title}");
    assert_eq!(
        report.json["laggingKubelets"],
        json!([{"node": "forgotten", "version": version}, {"node": "worker-1", "version": version}])
    );
}

#[test]
fn a_relative_target_counts_from_the_version_of_the_server() {
    let cluster = SINGLE.scenario(control_plane_node("cp-1", "v1.37.2"));
    for (target, resolved, path) in [
        ("next", "1.38", vec!["1.38"]),
        ("+1", "1.38", vec!["1.38"]),
        ("+2", "1.39", vec!["1.38", "1.39"]),
        ("v1.38.4-eks-3a10415", "1.38", vec!["1.38"]),
    ] {
        let report = cluster.skew().args(["--target", target]).report();
        assert_eq!(
            (report.text("/target"), report.verdict()),
            (resolved, ("ready", Some(0))),
            "{target}"
        );
        let hops = report.json["path"].as_array().unwrap();
        let hops: Vec<_> = hops.iter().map(|hop| hop["to"].as_str().unwrap()).collect();
        assert_eq!(hops, path, "{target}");
    }
}
