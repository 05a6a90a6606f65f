//! A gate does not pass what the cluster shows to be wrong, and stays quiet beside it.

use serde_json::{Value, json};

use super::command::{Ran, on_dump};
use crate::support::objects::{
    Object, control_plane_node, control_plane_pod, kube_proxy, kube_proxy_image, node,
};

const NOW: &str = "v1.34.4";

/// kubeadm with one control-plane host and four workers. `change` may drop an object.
fn kubeadm(version: &str, change: impl Fn(Object) -> Option<Object>) -> Vec<Object> {
    let workers = ["w-1", "w-2", "w-3", "w-4"].map(|name| [node(name, version), kube_proxy(name, version)]);
    let sign = "kubeadm.kubernetes.io/kube-apiserver.advertise-address.endpoint";
    let all = control_plane_node("cp-1", version)
        .into_iter()
        .chain(workers.concat());
    all.map(|it| it.annotation(sign, "192.0.2.1:6443"))
        .filter_map(change)
        .collect()
}

fn is_proxy_on(object: &Object, node: &str) -> bool {
    object.name().starts_with("kube-proxy") && object.json["spec"]["nodeName"] == node
}

fn report(objects: &[Object], words: &str) -> Value {
    let ran = on_dump(objects, &format!("{words} -o json"));
    serde_json::from_str(&ran.stdout).expect(&ran.stderr)
}

#[track_caller]
fn says(ran: &Ran, code: i32, text: &str) {
    ran.ends(code);
    assert!(
        ran.stdout.contains(text) || ran.stderr.contains(text),
        "{text}:\n{}{}",
        ran.stdout,
        ran.stderr
    );
}

fn with_waiver(objects: &[Object], words: &str, fields: &str) -> Ran {
    let file = tempfile::NamedTempFile::new().unwrap();
    std::fs::write(&file, format!("{{until: 2999-12-31, {fields}}}\n")).unwrap();
    on_dump(objects, &format!("{words} --accept {}", file.path().display()))
}

#[test]
fn a_scheduler_that_would_be_left_behind_blocks_and_its_host_need_not_move() {
    let old = control_plane_pod("kube-scheduler", "cp-1", "v1.33.4");
    let cluster = kubeadm(NOW, |it| {
        Some(if it.name() == old.name() { old.clone() } else { it })
    });
    let screen = on_dump(&cluster, "-t 1.36");
    says(&screen, 2, "BLOCKED for 1.36: upgrade kube-scheduler first\n");
    says(&screen, 2, "blocked by kube-scheduler");
    let line = on_dump(&cluster, "-t 1.35 -q");
    says(&line, 2, "kube-scheduler must be upgraded first · today");
    assert!(!line.stdout.contains("kube-proxy"), "{}", line.stdout);
    assert_eq!(on_dump(&cluster, "-t 1.35 -o name").stdout, "");
    let json = report(&cluster, "-t 1.35");
    assert_eq!(
        (
            &json["path"][0]["moveFirst"],
            &json["summary"]["moveFirstProxyOnly"]
        ),
        (&json!([]), &json!(0))
    );
    with_waiver(&cluster, "-t 1.35", "key: kube-scheduler-post-upgrade").ends(0);
    on_dump(&cluster, "-t 1.34.9").ends(0);
    says(
        &on_dump(&kubeadm(NOW, Some), "-t 1.35 -q"),
        0,
        "no node must be upgraded first",
    );
}

#[test]
fn the_tag_of_a_starting_kube_proxy_counts_only_for_what_is_ahead() {
    let with = |tag: &str, pod: fn(Object) -> Object, host: fn(Object) -> Object| {
        kubeadm(NOW, |it| {
            Some(match it.name() {
                "w-1" => host(it),
                _ if is_proxy_on(&it, "w-1") => pod(kube_proxy("w-1", tag).of_daemon_set("old-proxy")),
                _ => it,
            })
        })
    };
    let starting = with("v1.31.4", Object::starting, |it| it);
    let json = report(&starting, "-t 1.35");
    assert_eq!(
        json["gateCauses"],
        json!(["version-skew/kube-proxy-post-upgrade"])
    );
    assert_eq!(json["path"][0]["moveFirst"], json!(["w-1"]));
    let first = &json["plan"]["steps"][0];
    assert_eq!(
        (&first["workload"], &first["from"]),
        (&json!("DaemonSet old-proxy"), &json!("1.31"))
    );
    on_dump(&starting, "-t 1.35 --assume kube-proxy=1.34").ends(0);
    let row = |objects: &[Object], words| {
        let rows = report(objects, words)["nodes"].as_array().unwrap().clone();
        let own = rows.into_iter().find(|it| it["name"] == "w-1").unwrap();
        json!([
            own["now"]["state"],
            own["hops"][0]["state"],
            own["goodUntil"],
            own["isOutToday"]
        ])
    };
    let [ancient, mistyped] = ["v1.29.4", "v1.43.4"].map(|tag| with(tag, Object::starting, |it| it));
    for words in ["-t 1.35", "--details"] {
        assert_eq!(row(&starting, words), json!(["ok", "behind", "1.34", false]));
        assert_eq!(row(&ancient, words), json!(["ok", "behind", "1.32", false]));
        assert_eq!(row(&mistyped, words), json!(["ok", "ok", "1.37", false]));
    }
    says(
        &on_dump(&starting, "-t 1.35 -o junit"),
        2,
        "post-upgrade: 1 kube-proxy would be too old",
    );
    // The legend would take the short life of this node for a limit of the policy.
    let legend = on_dump(&starting, "--color always").stdout;
    assert!(
        legend.contains("≤1.34") && !legend.contains("(upstream 3)"),
        "{legend}"
    );
    assert_eq!(row(&ancient, "--rollback"), row(&mistyped, "--rollback"));
    for (objects, words) in [
        (&ancient, "--view pools"),
        (&ancient, "--details"),
        (&mistyped, "-t 1.35"),
    ] {
        let ran = on_dump(objects, words);
        ran.ends(0);
        assert!(
            !ran.stdout.contains("out today") && !ran.stdout.contains("out of policy"),
            "{}",
            ran.stdout
        );
    }
    assert_eq!(
        report(&with("v1.29.4", Object::starting, |it| it), "-t 1.34.9")["inPolicy"],
        true
    );
    for quiet in [
        with(NOW, Object::starting, |it| it),
        with("v1.31.4", Object::never_pulled, |it| it),
        with("v1.31.4", |it| it.starting().terminating(), |it| it),
        with("v1.31.4", Object::starting, |it| {
            it.tainted("ToBeDeletedByClusterAutoscaler")
        }),
        with(
            "v1.31.4",
            |it| it.starting().with("/spec/nodeName", "gone".into()),
            |it| it,
        ),
    ] {
        on_dump(&quiet, "-t 1.35").ends(0);
    }
}

#[test]
fn the_nodes_know_the_minor_of_a_digest_better_than_the_tag_beside_it() {
    let digest = format!("@sha256:{}", "ab".repeat(32));
    for (listed, code) in [("v1.31.4", 2), ("v1.34.1", 0)] {
        let names = [
            format!("registry.k8s.io/kube-proxy{digest}"),
            format!("registry.k8s.io/kube-proxy:{listed}"),
        ];
        let cluster = kubeadm(NOW, |it| {
            Some(match it.name() {
                "w-1" => it.holding(&[&names[0], &names[1]]),
                _ if is_proxy_on(&it, "w-1") => {
                    kube_proxy_image("w-1", &format!("registry.k8s.io/kube-proxy:{NOW}{digest}"))
                }
                _ => it,
            })
        });
        on_dump(&cluster, "-t 1.35").ends(code);
    }
}

#[test]
fn a_node_without_the_kube_proxy_of_its_pool_is_not_done() {
    let with = |host: fn(Object) -> Object| {
        kubeadm(NOW, |it| {
            (!is_proxy_on(&it, "w-4")).then(|| if it.name() == "w-4" { host(it) } else { it })
        })
    };
    let bare = with(|it| it);
    says(
        &on_dump(&bare, "-t 1.34 --verify"),
        2,
        "kube-proxy is missing on w-4",
    );
    says(
        &on_dump(&bare, "-t 1.34 --verify --details"),
        2,
        "kubectl describe node/w-4",
    );
    for words in ["-t 1.34 --verify", "-t 1.35 --fail-on-risk"] {
        let ran = with_waiver(&bare, words, "key: node/kube-proxy, nodes: [w-4]");
        ran.ends(0);
        assert!(!ran.stderr.contains("Warning"), "{}", ran.stderr);
    }
    on_dump(&bare, "-t 1.35 --fail-on-risk").ends(0);
    for quiet in [
        with(|it| it.label("io.cilium.migration/kube-proxy-replacement", "true")),
        with(|it| it.tainted("ToBeDeletedByClusterAutoscaler")),
    ] {
        on_dump(&quiet, "-t 1.34 --verify").ends(0);
    }
}

#[test]
fn a_pre_release_is_below_its_release() {
    let ascending = [
        "1.38.0-alpha.3",
        "1.38.0-beta.0",
        "1.38.0-rc.2",
        "1.38.0-rc10",
        "1.38.0",
    ];
    for (own, running) in ascending.iter().enumerate() {
        let cluster = kubeadm(&format!("v{running}"), Some);
        for (asked, target) in ascending.iter().enumerate() {
            on_dump(&cluster, &format!("wait nodes={target} control-plane={target}")).ends(if own < asked {
                2
            } else {
                0
            });
        }
    }
    let cluster = kubeadm("v1.38.0-rc.0", Some);
    says(
        &on_dump(&cluster, "-t 1.38.0 --finish-nodes --verify"),
        2,
        "NOT DONE",
    );
    says(
        &on_dump(&cluster, "-t 1.38.0-rc.0 --finish-nodes --verify"),
        0,
        "DONE",
    );
    for target in ["1.38.0", "1.38.0-rc.1"] {
        let runbook = on_dump(&cluster, &format!("-t {target} --finish-nodes -o runbook"));
        says(&runbook, 0, "control-plane=1.38.0 ");
    }
}

/// EKS, whose nodes are in the pool `web`.
fn eks(kubelets: &[&str], change: fn(Object) -> Object) -> Vec<Object> {
    let names = (1..).map(|number| format!("web-{number}"));
    let nodes = names
        .zip(kubelets)
        .map(|(name, it)| [change(node(&name, it).eks_pool("web")), kube_proxy(&name, NOW)]);
    nodes.flatten().collect()
}

const ON_EKS: &str = "--server-version v1.34.4-eks-3a10415";

#[test]
fn an_upgrade_whose_nodes_are_all_leaving_is_not_done() {
    let mut cluster = eks(&[NOW; 2], |it| it.tainted("ToBeDeletedByClusterAutoscaler"));
    let verify = format!("{ON_EKS} -t 1.34 --finish-nodes --verify");
    says(
        &on_dump(&cluster, &verify),
        2,
        "NOT DONE for 1.34: every node of the upgrade is leaving",
    );
    assert_eq!(report(&cluster, &verify)["gateCauses"], json!(["not-done"]));
    on_dump(&cluster, &format!("{ON_EKS} -t 1.34 --verify")).ends(0);
    cluster.extend([node("new", NOW).eks_pool("web"), kube_proxy("new", NOW)]);
    on_dump(&cluster, &verify).ends(0);
}

#[test]
fn a_rollout_list_that_matches_nothing_is_an_error_unless_its_nodes_may_have_been_replaced() {
    let hosts = kubeadm(NOW, Some);
    on_dump(&hosts, "-t 1.35 --rollout w1,w2").fails("the rollout list matches no node: w1, w2");
    for quiet in [
        "-t 1.35 --rollout w1,w-2",
        "-t 1.34 --verify --rollout w1",
        "-t 1.35 --each --rollout w1",
    ] {
        on_dump(&hosts, quiet).ends(0);
    }
    let (old, half) = (eks(&["v1.33.4"; 2], |it| it), eks(&["v1.33.4", NOW], |it| it));
    on_dump(&old, &format!("{ON_EKS} -t 1.34 --verify --rollout gone")).fails("matches no node");
    on_dump(&old, &format!("{ON_EKS} -t 1.35 --rollout gone")).ends(0);
    on_dump(&half, &format!("{ON_EKS} -t 1.34 --verify --rollout gone")).ends(0);
}

#[test]
fn a_waiver_names_a_pool_as_the_report_does() {
    let mut cluster = eks(&[NOW], |it| it);
    cluster.extend([node("own-1", "v1.31.4"), kube_proxy("own-1", NOW)]);
    let words = format!("{ON_EKS} -t 1.35");
    let waived = |cluster: &[Object], pool| {
        with_waiver(
            cluster,
            &words,
            &format!("key: kubelet-post-upgrade, pool: {pool}"),
        )
    };
    waived(&cluster, "workers").ends(0);
    waived(&cluster, "fargate").ends(2);
    cluster.truncate(2);
    cluster.extend([node("own-1", NOW), node("fargate-ip-192-0-2-1", "v1.31.4")]);
    waived(&cluster, "fargate").ends(0);
    waived(&cluster, "web").ends(2);
}

#[test]
fn json_has_what_must_be_true_before_the_first_step() {
    let json = report(&eks(&[NOW], |it| it), &format!("{ON_EKS} -t 1.35 --finish-nodes"));
    let before = json["beforeYouStart"].as_array().unwrap();
    assert!(
        before
            .iter()
            .any(|it| it["run"].as_str().unwrap().contains("keep their disks") && it["source"].is_string())
    );
    assert_eq!(report(&eks(&[NOW], |it| it), ON_EKS)["beforeYouStart"], json!([]));
}

#[test]
fn on_gardener_a_kube_proxy_that_goes_with_its_node_has_no_step() {
    let kinds = |kubelet: &str| {
        let of = |name, version| node(name, version).label("worker.gardener.cloud/pool", "web");
        let proxy = |name, version: &str| {
            kube_proxy(name, version).of_daemon_set(&format!("kube-proxy-web-{version}"))
        };
        let cluster = [
            of("a", "v1.35.4"),
            of("b", "v1.35.4"),
            of("c", kubelet),
            proxy("a", "v1.35.4"),
            proxy("b", "v1.35.4"),
            proxy("c", NOW),
        ];
        let json = report(&cluster, "--server-version v1.35.4 -t 1.35 --finish-nodes");
        json["plan"]["steps"]
            .as_array()
            .unwrap()
            .iter()
            .map(|it| it["kind"].clone())
            .collect::<Vec<_>>()
    };
    assert_eq!(kinds(NOW), ["kubelets"]);
    assert_eq!(kinds("v1.35.4"), ["kubeProxy"]);
}

#[test]
fn a_machine_whose_owner_has_no_name_is_upgraded_like_any_host() {
    for kind in ["MachineSet", "MachinePool"] {
        let machine = node("a", NOW)
            .annotation("cluster.x-k8s.io/cluster-name", "prod")
            .annotation("cluster.x-k8s.io/owner-kind", kind);
        let words = format!("--server-version {NOW} -t 1.35 --finish-nodes -o runbook");
        says(
            &on_dump(&[machine, kube_proxy("a", NOW)], &words),
            0,
            "kubectl drain a ",
        );
    }
}
