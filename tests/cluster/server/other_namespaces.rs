//! Tests that a live run sees the DaemonSets of components outside kube-system, as a dump of all namespaces does.

use std::fs;

use serde_json::{Value, json};

use crate::server::control_planes::SINGLE;
use crate::support::Kubeconfig;
use crate::support::control_plane::Scenario;
use crate::support::objects::{Object, control_plane, daemon_set, grant, kube_proxy, node};
use crate::support::outcome::Program;
use crate::support::report::Report;

const VERSION: &str = "v1.37.2";
const NODES: [&str; 3] = ["cp-1", "w-1", "w-2"];
const PROXY: &str = "registry.k8s.io/kube-proxy";
const MANAGER: &str = "registry.k8s.io/cloud-pv-vsphere/cloud-provider-vsphere";
const OUTSIDE: &str = "add-ons";

/// A cluster at 1.37 with these objects. Only `proxied` nodes have a kube-proxy in kube-system.
fn cluster(proxied: &[&str], more: Vec<Object>) -> Vec<Object> {
    let nodes = [
        node("cp-1", VERSION).control_plane(),
        node("w-1", VERSION),
        node("w-2", VERSION),
    ];
    let proxies = proxied.iter().map(|it| kube_proxy(it, VERSION));
    nodes
        .into_iter()
        .chain(control_plane("cp-1", VERSION))
        .chain(proxies)
        .chain(more)
        .collect()
}

fn add_on(image: &str, tag: &str, command: &[&str]) -> Vec<Object> {
    daemon_set((OUTSIDE, "add-on"), &NODES, &format!("{image}:{tag}"), command)
}

/// Each cluster with its verdict for 1.38.
fn clusters() -> Vec<(&'static str, Vec<Object>, &'static str)> {
    let proxied = |more| cluster(&NODES, more);
    let hosted = add_on(MANAGER, "v1.33.0", &[]).into_iter().skip(1);
    let hosted = hosted.map(|it| it.with("/metadata/ownerReferences/0/kind", json!("ReplicaSet")));
    let toolbox = ["/bin/sh", "-c", "while :; do conntrack -D -p udp; sleep 60; done"];
    vec![
        (
            "an old manager",
            proxied(add_on(MANAGER, "v1.33.0", &[])),
            "blocked",
        ),
        (
            "a wrapper",
            proxied(add_on(MANAGER, "v1.33.0", &["/go-runner"])),
            "blocked",
        ),
        (
            "an old kube-proxy",
            cluster(&[], add_on(PROXY, "v1.33.2", &[])),
            "blocked",
        ),
        ("a new manager", proxied(add_on(MANAGER, "v1.37.0", &[])), "ready"),
        ("no version", proxied(add_on(MANAGER, "latest", &[])), "ready"),
        ("a hosted cluster's manager", proxied(hosted.collect()), "ready"),
        (
            "a second kube-proxy",
            proxied(add_on(PROXY, "v1.33.2", &[])),
            "ready",
        ),
        (
            "a toolbox",
            cluster(&[], add_on(PROXY, "v1.30.4", &toolbox)),
            "ready",
        ),
        (
            "a pulled image",
            cluster(&[], add_on(PROXY, "v1.38.2", &["sleep", "infinity"])),
            "ready",
        ),
    ]
}

/// The permissions of `rbac.yaml` without the one for DaemonSets.
fn kube_system_reader(user: &str) -> Vec<Object> {
    let own = Some("kube-system");
    let grants = [
        grant(user, None, "", "nodes"),
        grant(user, own, "", "pods"),
        grant(user, own, "coordination.k8s.io", "leases"),
    ];
    grants.concat()
}

fn skew(user: &Kubeconfig) -> Program {
    Program::skew(user).args(["--target=1.38", "--kubectl-version=v1.37.0"])
}

/// The verdict, the exit code, and what each step does.
fn answer(report: &Report) -> Value {
    let steps = report.json["plan"]["steps"].as_array().into_iter().flatten();
    let steps: Vec<_> = steps
        .map(|it| ["kind", "component", "from", "to"].map(|field| &it[field]))
        .collect();
    json!([report.verdict(), steps])
}

/// The report of a live run. Its saved file must give the same answer.
fn live_and_saved(cluster: &Scenario<'_>, user: &Kubeconfig, name: &str) -> Report {
    let (live, file) = (
        skew(user).report(),
        cluster.directory().join("outside-saved.json"),
    );
    fs::write(&file, Program::skew(user).args(["save", "-"]).run().success()).unwrap();
    let saved = skew(user).arg("-f").arg(&file).report();
    assert_eq!(
        (answer(&saved), saved.gaps()),
        (answer(&live), live.gaps()),
        "{name}"
    );
    live
}

/// The report of a dump that kubectl takes with these flags.
fn dumped(cluster: &Scenario<'_>, scope: &str) -> Report {
    let get = ["get", "nodes,pods,leases", scope, "-ojson"];
    let texts = [&get[..], &["version", "-ojson"]].map(|it| cluster.kubectl().args(it).run().success());
    let file = cluster.directory().join("outside-dump.json");
    fs::write(&file, texts.concat()).unwrap();
    skew(&cluster.admin()).arg("-f").arg(&file).report()
}

#[test]
fn a_live_run_its_saved_file_and_a_dump_of_all_namespaces_agree() {
    for (name, objects, verdict) in clusters() {
        let mut cluster = SINGLE.scenario(objects);
        let dump = dumped(&cluster, "-A");
        assert_eq!(dump.verdict().0, verdict, "{name}");
        let live = live_and_saved(&cluster, &cluster.admin(), name);
        assert_eq!((answer(&live), live.gaps()), (answer(&dump), vec![]), "{name}");
        assert_eq!(live.findings(), dump.findings(), "{name}");

        // The shipped role lists no pod outside kube-system, so the template of a manager counts.
        cluster.add(kube_system_reader("shipped"));
        cluster.add(grant("shipped", None, "apps", "daemonsets"));
        let user = cluster.user("shipped");
        grant_pods_of_kube_proxy(&mut cluster, &user, name);
        let live = live_and_saved(&cluster, &user, name);
        assert_eq!((answer(&live), live.gaps()), (answer(&dump), vec![]), "{name}");
    }
}

#[test]
fn a_role_without_daemon_sets_keeps_its_verdict_until_it_is_granted_them() {
    for (name, objects, _) in clusters() {
        let mut cluster = SINGLE.scenario([objects, kube_system_reader("earlier")].concat());
        let user = cluster.user("earlier");
        let live = live_and_saved(&cluster, &user, name);
        assert_eq!(live.verdict(), ("ready", Some(0)), "{name}");
        assert_eq!(
            answer(&live),
            answer(&dumped(&cluster, "-nkube-system")),
            "{name}"
        );
        assert_eq!(live.gaps(), [("versions", false, vec!["daemonsets"])], "{name}");

        run_grant(&mut cluster, &live);
        grant_pods_of_kube_proxy(&mut cluster, &user, name);
        assert_eq!(
            answer(&skew(&user).report()),
            answer(&dumped(&cluster, "-A")),
            "{name}"
        );
    }
}

/// The one kube-proxy of these clusters that counts is unknown without its pods.
fn grant_pods_of_kube_proxy(cluster: &mut Scenario<'_>, user: &Kubeconfig, name: &str) {
    if name == "an old kube-proxy" {
        let report = live_and_saved(cluster, user, name);
        assert_eq!(report.verdict(), ("unknown", Some(2)));
        run_grant(cluster, &report);
    }
}

/// Runs the commands of the first gap as an administrator.
fn run_grant(cluster: &mut Scenario<'_>, report: &Report) {
    let [verify, line] = ["verify", "grant/command"].map(|it| report.text(&format!("/notAssessed/0/{it}")));
    for line in [verify, line] {
        Program::shell(line, &cluster.admin()).run().success();
    }
    let namespace = report.gap_values()[0]["grant"]["namespace"].as_str();
    let scope = if namespace.is_some() { "" } else { "Cluster" };
    let name = line.split(' ').nth(3).unwrap();
    cluster.adopt(["Role", "RoleBinding"].map(|kind| {
        Object::new(
            "rbac.authorization.k8s.io/v1",
            &format!("{scope}{kind}"),
            namespace,
            name,
        )
    }));
}

#[test]
fn a_new_template_whose_pods_cannot_be_read_is_unknown_until_they_are_granted() {
    let own = add_on(MANAGER, "v1.33.0", &[]);
    let path = own[0].path();
    let mut cluster = SINGLE.scenario([cluster(&NODES, own), kube_system_reader("rolling")].concat());
    cluster.add(grant("rolling", None, "apps", "daemonsets"));
    let user = cluster.user("rolling");
    // The status still says that all pods are updated, but of the earlier generation.
    cluster
        .api()
        .patch(&path, &with_template(&format!("{MANAGER}:v1.37.0")));
    let report = live_and_saved(&cluster, &user, "a rollout");
    assert_eq!(report.verdict(), ("unknown", Some(2)));
    let waited = Program::skew(&user)
        .args(["wait", "cloud-controller-manager=1.37", "--timeout=0"])
        .run();
    assert_eq!(waited.code, Some(2));
    assert!(
        waited
            .stderr
            .contains("permission to list pods in namespace add-ons"),
        "{waited:#?}"
    );

    run_grant(&mut cluster, &report);
    let report = skew(&user).report();
    assert_eq!((report.verdict(), report.gaps()), (("blocked", Some(2)), vec![]));
}

fn with_template(image: &str) -> Value {
    json!({"spec": {"template": {"spec": {"containers": [{"name": "main", "image": image}]}}}})
}

#[test]
fn a_watch_and_a_wait_follow_such_a_daemon_set() {
    let mut cluster = SINGLE.scenario(cluster(&[], Vec::new()));
    let mut watch = skew(&cluster.admin()).args(["-w", "-ojson"]).start();
    let mut shows =
        |verdict: &str| watch.until(|it| it.documents().last().is_some_and(|it| it["verdict"] == verdict));
    shows("ready");
    let old = add_on(PROXY, "v1.33.2", &[]);
    cluster.add(old.clone());
    shows("blocked");

    let mut wait = cluster.skew().args(["wait", "daemonset/add-on=1.37"]).start();
    wait.until(|it| it.stdout().contains("0 of 3 kube-proxies run 1.37"));
    let image = json!({"spec": {"containers": [{"name": "main", "image": format!("{PROXY}:{VERSION}")}]}});
    for pod in &old[1..] {
        let patch = [
            "patch",
            "pod",
            pod.name(),
            "-n",
            OUTSIDE,
            "-p",
            &image.to_string(),
        ];
        cluster.kubectl().args(patch).run().success();
    }
    assert_eq!(wait.end().0, Some(0));
    shows("ready");
    assert_eq!(
        watch.documents().last(),
        Some(&skew(&cluster.admin()).report().json)
    );
}

#[test]
fn neither_a_wait_nor_a_watch_ends_because_the_daemon_sets_are_suddenly_refused() {
    let own = daemon_set((OUTSIDE, "add-on"), &["w-1"], &format!("{PROXY}:v1.33.2"), &[]);
    let mut reader = kube_system_reader("revoked");
    reader.extend(grant("revoked", Some(OUTSIDE), "", "pods"));
    for role in reader.iter_mut().filter(|it| it.kind().ends_with("Role")) {
        role.json["rules"][0]["verbs"] = json!(["list", "watch"]);
    }
    let revoked = grant("revoked", None, "apps", "daemonsets");
    let cluster = SINGLE.scenario([cluster(&["cp-1"], own), reader, revoked.to_vec()].concat());
    let mut wait = Program::skew(&cluster.user("revoked"))
        .args(["wait", "kube-proxy=1.37"])
        .start();
    wait.until(|it| it.stdout().contains("1 of 2 kube-proxies run 1.37"));
    let mut watch = skew(&cluster.user("revoked"))
        .args(["--until=ready", "-ojson"])
        .start();
    let mut shows =
        |verdict: &str| watch.until(|it| it.documents().last().is_some_and(|it| it["verdict"] == verdict));
    shows("blocked");
    cluster.api().delete(&revoked);
    shows("unknown");
    assert_eq!(watch.interrupt(), Some(130));
    wait.until_stderr("the DaemonSets can no longer be read");
    wait.until(|it| {
        it.stdout()
            .contains("the DaemonSets outside kube-system were not read")
    });
    assert_eq!(wait.interrupt(), Some(130));
}
