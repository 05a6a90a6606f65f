//! What `--preflight` answers for each risk.

use std::collections::BTreeSet;

use serde_json::{Value, json};

use crate::cli::command::skew;
use crate::cli::risks::health::with_budgets;
use crate::cli::risks::{Dump, eks, node, pod, texts, with_info};
use crate::runbook::support::clusters::Page;
use crate::support::objects::{self, Object, cluster_operator, control_plane_node, kube_proxy};

const RUNS: &str = "v1.34.2";
pub(super) const SERVER: (&str, &str) = ("node-role.kubernetes.io/control-plane", "true");
pub(super) const ETCD: (&str, &str) = ("node-role.kubernetes.io/etcd", "true");
const WAIVER: &str = "- {key: ";

pub(super) fn of(server: &str, objects: impl IntoIterator<Item = Object>) -> Dump {
    Dump::of(server, objects.into_iter().map(|it| it.json))
}

fn worker(name: &str) -> Object {
    objects::node(name, RUNS)
}

/// A healthy worker, and these objects.
fn with_worker(more: impl IntoIterator<Item = Object>) -> Dump {
    of(RUNS, [worker("a")].into_iter().chain(more))
}

/// Three hosts of kubeadm at 1.33 with this etcd. `change` gets the etcd pod of the last.
fn kubeadm(etcd: &str, change: impl Fn(Object) -> Object) -> Vec<Object> {
    kubeadm_at("v1.33.4", etcd, change)
}

pub(super) fn kubeadm_at(version: &str, etcd: &str, change: impl Fn(Object) -> Object) -> Vec<Object> {
    let host = |name: &str| {
        let image = format!("registry.k8s.io/etcd:{etcd}-0");
        let member = objects::pod(&format!("etcd-{name}"), name, "etcd", &image);
        let member = member.label("component", "etcd").static_pod();
        let mut own = control_plane_node(name, version);
        let apiserver = own
            .iter_mut()
            .find(|it| it.name().starts_with("kube-apiserver"))
            .unwrap();
        *apiserver = apiserver.clone().annotation(
            "kubeadm.kubernetes.io/kube-apiserver.advertise-address.endpoint",
            "192.0.2.1:6443",
        );
        own.push(if name == "cp-3" { change(member) } else { member });
        own
    };
    ["cp-1", "cp-2", "cp-3"].into_iter().flat_map(host).collect()
}

pub(super) fn on_system(version: &str, nodes: [(&str, &[(&str, &str)]); 2]) -> Dump {
    let named = ["a", "b"].into_iter().zip(nodes);
    Dump::of(
        version,
        named.map(|(name, (system, labels))| node(name, version, system, labels)),
    )
}

/// RKE2 1.37 with a pod of an ingress controller from this chart.
fn rke2_with_ingress(chart: &str, change: impl Fn(Object) -> Object) -> Dump {
    let version = "v1.37.2+rke2r1";
    let controller = objects::pod("controller-b7xkq", "a", "controller", "acme/nginx:v1.14.1")
        .label("app.kubernetes.io/name", chart)
        .of_daemon_set("controller");
    Dump::of(
        version,
        [node("a", version, "", &[SERVER]), change(controller).json],
    )
}

/// A cluster for each risk, with the flags of its check and the answer.
pub(super) fn cases() -> Vec<(&'static str, Dump, &'static str, &'static str)> {
    let next = "-t next";
    let all = "-t next --finish-nodes";
    let degraded = cluster_operator("ingress", "1.34.2", false).with(
        "/status/conditions",
        json!([{"type": "Degraded", "status": "True"}]),
    );
    let flatcar = node(
        "a",
        RUNS,
        "Flatcar Container Linux by Kinvolk 4230.2.4 (Oklo)",
        &[SERVER, ("kops.k8s.io/instancegroup", "a")],
    );
    let runtime = |node, runtime: &str| with_info(node, "containerRuntimeVersion", runtime);
    let budget = json!([{"namespace": "shop", "name": "db", "nodes": ["a"]}]);
    let (talos, rocky) = ("Talos (v1.13.2)", "Rocky Linux 8.10");
    let flannel = [
        node("s", "v1.31.9+k3s1", "", &[SERVER]),
        node("a", "v1.31.4+k3s1", "", &[]),
    ];
    let chains = [worker("a"), kube_proxy("a", "v1.23.6")];
    vec![
        (
            "control-plane/not-ready",
            with_worker([worker("cp").control_plane().switched_off()]),
            next,
            "STOP",
        ),
        ("control-plane/operator", with_worker([degraded]), next, "STOP"),
        (
            "control-plane/etcd-patch",
            of("v1.33.4", kubeadm("3.5.21", |it| it)),
            next,
            "STOP",
        ),
        (
            "control-plane/etcd-patch",
            of("v1.36.2", kubeadm_at("v1.36.2", "3.6.8", |it| it)),
            next,
            "GO",
        ),
        (
            "add-on/rke2-ingress-nginx",
            rke2_with_ingress("rke2-ingress-nginx", |it| it),
            next,
            "STOP",
        ),
        (
            "control-plane/etcd-image-volume",
            Dump::of(RUNS, [runtime(flatcar, "containerd://2.0.6")]),
            next,
            "STOP",
        ),
        (
            "node-image/last-minor",
            on_system(RUNS, [("Talos (v1.11.2)", &[SERVER]), ("Talos (v1.11.2)", &[])]),
            next,
            "STOP",
        ),
        // The nodes get their step after the control plane.
        ("node-image/last-minor", eks(), all, "GO"),
        (
            "node-image/cgroup-v1",
            on_system("v1.34.2+rke2r1", [(rocky, &[SERVER]), ("", &[])]),
            next,
            "STOP",
        ),
        (
            "node-image/cgroup-v1",
            on_system("v1.34.2+rke2r1", [("", &[SERVER]), (rocky, &[])]),
            all,
            "GO",
        ),
        (
            "node/not-ready",
            of(RUNS, [worker("a").switched_off()]),
            next,
            "STOP",
        ),
        (
            "node/not-ready",
            with_worker([worker("b").switched_off()]),
            all,
            "GO",
        ),
        (
            "node/unmanaged",
            on_system(RUNS, [(talos, &[SERVER]), ("Acme OS", &[SERVER])]),
            next,
            "STOP",
        ),
        (
            "node/unmanaged",
            on_system(RUNS, [(talos, &[SERVER]), ("Acme OS", &[])]),
            next,
            "GO",
        ),
        (
            "node/kube-proxy",
            with_worker([kube_proxy("a", RUNS).crash_looping()]),
            next,
            "GO",
        ),
        ("node/old-iptables-chains", of(RUNS, chains), "-t 1.34", "GO"),
        ("node/k3s-flannel", Dump::of("v1.31.9+k3s1", flannel), next, "GO"),
        ("node/cordoned", of(RUNS, [worker("a").cordoned()]), all, "GO"),
        (
            "node-runtime/cri-o-minor",
            Dump::of(RUNS, [runtime(worker("a").json, "cri-o://1.33.0")]),
            next,
            "GO",
        ),
        (
            "add-on/cluster-autoscaler",
            Dump::of(
                RUNS,
                [worker("a").json, pod("scaler", "cluster-autoscaler:v1.32.0")],
            ),
            next,
            "GO",
        ),
        (
            "drain/disruption-budget",
            with_budgets(&with_worker([]), &budget),
            all,
            "GO",
        ),
    ]
}

pub(super) fn answer(dump: &Dump, flags: &str) -> Value {
    dump.report(&format!("{flags} --preflight"))["preflight"]["answer"].take()
}

#[test]
fn each_risk_has_its_answer_and_a_waiver_ends_a_stop() {
    let (mut seen, mut wrong) = (BTreeSet::new(), Vec::new());
    for (key, dump, flags, expected) in cases() {
        let report = dump.report(&format!("{flags} --preflight"));
        let waiver = dump.write("waiver.yaml", &format!("{WAIVER}{key}, until: 2999-01-01}}"));
        let found = json!({
            "has the risk": texts(&report["risks"], "key").contains(&key.to_owned()),
            "answer": report["preflight"]["answer"],
            "accepted": answer(&dump, &format!("{flags} --accept {waiver}")),
        });
        if found != json!({"has the risk": true, "answer": expected, "accepted": "GO"}) {
            wrong.push(format!("{key} {flags}: {found} {}", report["summary"]["text"]));
        }
        seen.insert(key.to_owned());
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
    let listed = skew(["explain"]).stdout;
    let keys = listed.split_whitespace().filter(|word| word.contains('/'));
    let pages = keys.map(|key| (key, skew(["explain", key]).stdout));
    let risks: Vec<_> = pages
        .filter(|(key, page)| page.starts_with(&format!("{key}  risk")))
        .collect();
    assert_eq!(seen, risks.iter().map(|it| it.0.to_owned()).collect());
    assert!(
        risks.iter().all(|(_, page)| page.contains("--preflight")),
        "{risks:#?}"
    );
}

#[test]
fn only_a_remedy_without_a_trace_gets_a_waiver_to_paste_and_that_waiver_works() {
    for (key, dump, flags, _) in cases().into_iter().filter(|it| it.3 == "STOP") {
        let advice = dump.report(&format!("{flags} --preflight"))["preflight"]["advice"].take();
        let lines = advice.as_array().unwrap().iter().map(|it| it.as_str().unwrap());
        let waivers: Vec<&str> = lines.filter(|it| it.starts_with(WAIVER)).collect();
        let is_traceless = key.contains("/etcd-") || key == "node-image/cgroup-v1";
        assert_eq!(waivers.len(), usize::from(is_traceless), "{key}: {advice}");
        if is_traceless {
            assert!(waivers[0].contains("nodes: [\""), "{advice}");
            let file = dump.write("pasted.yaml", waivers[0]);
            assert_eq!(answer(&dump, &format!("{flags} --accept {file}")), "GO", "{key}");
            let runbook = dump.run(&format!("{flags} -o runbook")).stdout;
            assert!(runbook.contains("--accept FILE"), "{runbook}");
        }
    }
}

#[test]
fn a_risk_of_the_step_does_not_stop_an_upgrade_that_is_under_way() {
    let mut objects = kubeadm("3.5.21", |it| it);
    objects.retain(|it| it.name() != "kube-apiserver-cp-1");
    objects.push(objects::control_plane_pod("kube-apiserver", "cp-1", RUNS));
    let dump = of("v1.33.4", objects);
    assert_eq!(
        texts(&dump.report("-t 1.34")["risks"], "key"),
        ["control-plane/etcd-patch"]
    );
    assert_eq!(answer(&dump, "-t 1.34"), "GO");
}

#[test]
fn an_etcd_pod_that_has_never_run_is_down() {
    let pending = |it: Object| it.with("/status", json!({"phase": "Pending"}));
    assert_eq!(
        answer(&of("v1.33.4", kubeadm("3.5.26", |it| it)), "-t 1.34"),
        "GO"
    );
    assert_eq!(
        answer(&of("v1.33.4", kubeadm("3.5.26", pending)), "-t 1.34"),
        "STOP"
    );
}

#[test]
fn a_member_of_etcd_without_a_vote_is_down_also_in_a_wait_and_a_saved_file() {
    for (labels, vote, is_down) in [
        (&[SERVER, ETCD][..], "False", true),
        (&[SERVER, ETCD], "True", false),
        (&[SERVER], "False", false),
    ] {
        let version = "v1.35.6+k3s1";
        let mut last = node("s-2", version, "", labels);
        let conditions = last["status"]["conditions"].as_array_mut().unwrap();
        conditions.push(json!({"type": "EtcdIsVoter", "status": vote}));
        let dump = Dump::of(version, [node("s-1", version, "", &[SERVER, ETCD]), last]);
        for dump in [dump.saved(""), dump.saved("--redact"), dump] {
            assert_eq!(answer(&dump, "-t 1.36") == "STOP", is_down, "{labels:?} {vote}");
            dump.run("wait control-plane=1.35")
                .ends(if is_down { 2 } else { 0 });
        }
    }
}

#[test]
fn a_managers_pod_need_not_run_if_another_of_its_pods_does() {
    let manager = |node: &str| {
        let image = format!("registry.k8s.io/provider-aws/cloud-controller-manager:{RUNS}");
        let own = objects::pod(
            &format!("manager-{node}"),
            node,
            "cloud-controller-manager",
            &image,
        );
        own.of_daemon_set("manager-5d8f7")
            .with("/metadata/ownerReferences/0/kind", json!("ReplicaSet"))
    };
    let dead = || worker("b").switched_off();
    let leaving = || dead().tainted("ToBeDeletedByClusterAutoscaler");
    for (more, runs) in [
        (vec![dead(), manager("b").terminating(), manager("a")], true),
        (vec![leaving(), manager("b"), manager("a")], true),
        (vec![manager("b").pending(), manager("a")], true),
        (vec![leaving(), manager("b")], false),
        (vec![leaving(), manager("b"), manager("c").pending()], false),
        (vec![dead(), manager("b").terminating()], false),
        (vec![dead(), manager("b"), manager("a")], false),
    ] {
        let names: Vec<String> = more.iter().map(|it| it.name().to_owned()).collect();
        let dump = with_worker(more);
        for dump in [dump.saved("--redact"), dump] {
            assert_eq!(answer(&dump, "-t 1.35") == "GO", runs, "{names:?}");
            let waited = dump.run("wait cloud-controller-manager=1.34");
            assert_eq!(waited.code == Some(0), runs, "{names:?}: {}", waited.stdout);
        }
    }
    // The pod may need the node that is uncordoned after this wait.
    let dump = with_worker([worker("b").cordoned(), manager("b").pending()]);
    dump.run("wait node/b=1.34").ends(0);
    dump.run("wait control-plane=1.34").ends(0);
    dump.run("-t 1.34 --verify").ends(2);
    with_worker([manager("b").pending(), manager("a")])
        .run("-t 1.34 --verify")
        .ends(0);
}

#[test]
fn a_kube_proxy_that_cannot_run_hides_no_other_on_its_node() {
    let own = || kube_proxy("a", RUNS);
    let behind_init = |state: Value, restarts: u32| {
        let init = json!([{"name": "setup", "image": "busybox", "restartCount": restarts, "state": state}]);
        let reason = "/status/containerStatuses/0/state/waiting/reason";
        let waiting = own().starting().with(reason, json!("PodInitializing"));
        waiting.with("/status/initContainerStatuses", init)
    };
    for (own, verdict) in [
        (own(), "ready"),
        (own().starting(), "ready"),
        (own().crash_looping(), "blocked"),
        (own().never_pulled(), "blocked"),
        (behind_init(json!({"running": {}}), 0), "ready"),
        (
            behind_init(json!({"terminated": {"reason": "Completed"}}), 1),
            "ready",
        ),
        (
            behind_init(json!({"waiting": {"reason": "CrashLoopBackOff"}}), 4),
            "blocked",
        ),
        (
            behind_init(json!({"waiting": {"reason": "ImagePullBackOff"}}), 0),
            "blocked",
        ),
    ] {
        let old = objects::daemon_set(
            ("add-ons", "proxy"),
            &["a"],
            "registry.k8s.io/kube-proxy:v1.31.1",
            &[],
        );
        let dump = with_worker(old.into_iter().chain([own]));
        for dump in [dump.saved(""), dump.saved("--redact"), dump] {
            assert_eq!(dump.report("-t 1.35")["verdict"], verdict);
        }
    }
}

#[test]
fn a_risk_stops_it_only_for_the_nodes_of_its_own_step() {
    let rocky = "Rocky Linux 8.10";
    let dump = on_system("v1.34.2+rke2r1", [(rocky, &[SERVER]), (rocky, &[])]);
    let flags = "-t 1.35 --finish-nodes";
    Page(dump.run(&format!("{flags} --preflight")).stdout).has(r#"nodes: ["a"]"#);
    for (accepted, expected) in [("a", "GO"), ("b", "STOP")] {
        let waiver = format!("{WAIVER}node-image/cgroup-v1, nodes: [{accepted}], until: 2999-01-01}}");
        let file = dump.write("waiver.yaml", &waiver);
        assert_eq!(answer(&dump, &format!("{flags} --accept {file}")), expected);
    }
}

#[test]
fn a_worker_with_an_old_talos_stops_it_only_if_talosctl_checks_the_workers() {
    let dump = on_system(RUNS, [("Talos (v1.13.2)", &[SERVER]), ("Talos (v1.11.2)", &[])]);
    assert_eq!(answer(&dump, "-t 1.35"), "STOP");
    assert_eq!(answer(&dump, "-t 1.35 --finish-nodes=false"), "GO");
}

#[test]
fn the_risks_of_each_upgrade_count_if_a_waiver_lets_one_command_make_them_all() {
    let on_windows = |system: &str| {
        let labels = [
            ("kubernetes.azure.com/agentpool", "win"),
            ("kubernetes.azure.com/cluster", "acme"),
            ("kubernetes.io/os", "windows"),
        ];
        let own = with_info(
            node("a", "v1.31.9", system, &labels),
            "operatingSystem",
            "windows",
        );
        let dump = Dump::of("v1.31.9", [own]);
        let waiver = format!("{WAIVER}version-skew/upgrade-path, until: 2999-01-01}}");
        let file = dump.write("waiver.yaml", &waiver);
        ["1.32", "1.33"].map(|to| answer(&dump, &format!("-t {to} --accept {file}")))
    };
    assert_eq!(on_windows("Windows Server 2019 Datacenter"), ["GO", "STOP"]);
    assert_eq!(on_windows("Windows Server 2022 Datacenter"), ["GO", "GO"]);
}

#[test]
fn only_the_running_controller_of_rke2s_own_ingress_nginx_stops_it_also_in_a_saved_file() {
    let own = "rke2-ingress-nginx";
    for (dump, expected) in [
        (rke2_with_ingress(own, |it| it), "STOP"),
        (rke2_with_ingress(own, Object::terminating), "GO"),
        (rke2_with_ingress(own, Object::evicted), "GO"),
        (rke2_with_ingress("ingress-nginx", |it| it), "GO"),
    ] {
        for dump in [dump.saved(""), dump.saved("--redact"), dump] {
            assert_eq!(answer(&dump, "-t 1.38"), expected);
            assert!(dump.risks("-t 1.37.9").is_empty());
        }
    }
}

#[test]
fn the_etcd_pods_of_kops_and_gardener_count_for_health_but_not_for_the_version() {
    for (key, value, counts) in [
        ("k8s-app", "etcd-manager-main", true),
        ("k8s-app", "etcd-manager-events", true),
        ("app", "etcd-statefulset", true),
        ("k8s-app", "etcd-manager-cilium", false),
    ] {
        let member = |host: &str| {
            objects::pod(
                &format!("{value}-{host}"),
                host,
                "etcd",
                "acme/etcd-wrapper:v3.5.1",
            )
            .label(key, value)
            .static_pod()
        };
        for (second, is_down) in [(member("cp-2"), false), (member("cp-2").crash_looping(), counts)] {
            let hosts = ["cp-1", "cp-2"].map(|it| control_plane_node(it, "v1.33.4"));
            let dump = of(
                "v1.33.4",
                hosts.into_iter().flatten().chain([member("cp-1"), second]),
            );
            for dump in [dump.saved(""), dump.saved("--redact"), dump] {
                let keys = texts(&dump.report("-t 1.34")["risks"], "key");
                assert_eq!(
                    keys,
                    Vec::from_iter(is_down.then_some("control-plane/not-ready")),
                    "{value}"
                );
            }
        }
    }
}

#[test]
fn the_datastore_of_k0s_is_a_guess_and_k0smotron_has_none_of_its_own() {
    let with_controllers = |names: [&str; 2]| {
        let version = "v1.33.4+k0s.0";
        let controllers = names.map(|it| objects::k0s_controller(it, version, "12:00:00"));
        let worker = objects::node("a", "v1.33.4+k0s");
        of("v1.33.4+k0s", controllers.into_iter().flatten().chain([worker]))
    };
    let ran = with_controllers(["ctl-0", "ctl-1"]).run("-t 1.34 --preflight");
    ran.ends(2);
    Page(ran.stdout)
        .has("guess")
        .has("{key: control-plane/etcd-patch");
    let hosted = with_controllers(["kmc-shop-0", "kmc-shop-1"]);
    for dump in [hosted.saved("--redact"), hosted] {
        assert!(dump.risks("-t 1.34").is_empty());
    }
}

#[test]
fn a_vcluster_with_only_fake_nodes_has_no_kubelet_to_miss() {
    let fake = of(RUNS, [worker("a").label("vcluster.loft.sh/fake-node", "true")]);
    for (flags, begins) in [
        ("-t 1.35", "READY for 1.35"),
        ("-t 1.35 --preflight", "GO for 1.35"),
        ("-t 1.34 --verify", "DONE"),
    ] {
        let ran = fake.run(flags);
        ran.ends(0);
        assert!(ran.stdout.starts_with(begins), "{}", ran.stdout);
    }
    let other = of(RUNS, [worker("a").label("type", "virtual-kubelet")]);
    assert_eq!(answer(&other, "-t 1.35"), "STOP");
}

#[test]
fn a_dump_of_hypershift_says_whether_it_lacks_the_operators() {
    let pooled = || worker("a").label("hypershift.openshift.io/nodePool", "workers");
    let ran = of(RUNS, [pooled()]).run("-t 1.35 --preflight");
    ran.ends(0);
    Page(ran.stdout)
        .has("not assessed (optional)")
        .has("kubectl get clusteroperators");
    let whole = of(RUNS, [pooled(), cluster_operator("ingress", "1.34.2", false)]);
    Page(whole.run("-t 1.35 --preflight").stdout)
        .has("GO for")
        .lacks("ClusterOperators");
}

#[test]
fn the_waiver_for_etcd_comes_before_the_remedy_and_adds_no_flag() {
    let (dump, runbook) = (of("v1.33.4", kubeadm("3.5.21", |it| it)), "-t 1.34 -o runbook");
    Page(dump.run(runbook).stdout)
        .has_in_order(&[
            "print the runbook again with --accept FILE",
            "apply the remedy in that copy",
        ])
        .lacks("adds no flag");
    Page(dump.run("-t 1.34 --preflight").stdout).has("apply the fix in that copy");
    let file = dump.write(
        "waiver.yaml",
        &format!("{WAIVER}control-plane/etcd-patch, until: 2999-01-01}}"),
    );
    Page(dump.run(&format!("{runbook} --accept {file}")).stdout).has("The waiver adds no flag");
}
