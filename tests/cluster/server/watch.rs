//! Tests of `-w` and `--until`: after every change, the last report equals that of a new run.

use serde_json::{Value, json};

use crate::server::control_planes::SINGLE;
use crate::support::control_plane::free_ports;
use crate::support::fake_apiserver::{self, Reply};
use crate::support::front::JsonOnly;
use crate::support::net::closed;
use crate::support::objects::{Object, grant, kube_proxy, node, pod};
use crate::support::outcome::Program;
use crate::support::running::Running;
use crate::support::{ControlPlane, Kubeconfig, Server};

fn cluster() -> Vec<Object> {
    vec![
        node("old", "v1.34.0"),
        node("new", "v1.37.0"),
        kube_proxy("new", "v1.37.0"),
    ]
}

fn skew(kubeconfig: &Kubeconfig) -> Program {
    Program::skew(kubeconfig).args(["--target=1.38", "--kubectl-version=v1.37.0"])
}

fn watch(kubeconfig: &Kubeconfig, flags: &[&str]) -> Running {
    let mut running = skew(kubeconfig).args(flags).start();
    running.until(|running| !running.stdout().is_empty());
    running
}

#[track_caller]
fn is_up_to_date(running: &mut Running, kubeconfig: &Kubeconfig) {
    let now = skew(kubeconfig).report().json;
    running.until(|running| running.documents().last() == Some(&now));
}

fn plain_http(plane: &ControlPlane, address: &str) -> Kubeconfig {
    let server = json!({"server": format!("http://{address}")});
    Kubeconfig::write(&plane.directory().join("watch-http"), &server, &json!({}))
}

#[test]
fn every_change_is_one_document_in_both_encodings() {
    let mut scenario = SINGLE.scenario(cluster());
    scenario.add((0..4).map(|number| pod(&format!("dns-{number}"), "new", "dns", "example.com/dns:1")));
    let [port] = free_ports();
    let mut proxy = scenario
        .kubectl()
        .args(["proxy", &format!("--port={port}")])
        .start();
    proxy.until(|proxy| proxy.stdout().contains("Starting"));
    let json_only = plain_http(&scenario, &JsonOnly::start(format!("127.0.0.1:{port}")).address);
    // Small pages make the first read a selection.
    let mut watches = [scenario.admin(), json_only]
        .map(|config| (watch(&config, &["-w", "-ojson", "--chunk-size=2"]), config));
    let unlabelled = [pod("net", "old", "main", "registry.k8s.io/kube-proxy:v1.33.0")];
    scenario.adopt([unlabelled[0].clone(), node("added", "")]);
    let api = scenario.api();
    let changes: [&dyn Fn(); 6] = [
        &|| api.create(&[node("added", "v1.36.0")]),
        &|| api.upgrade("old", "v1.36.0"),
        &|| drop(api.patch("/api/v1/nodes/new", &json!({"spec": {"unschedulable": true}}))),
        &|| api.create(&unlabelled),
        &|| api.delete(&unlabelled),
        &|| api.delete(&[node("added", "")]),
    ];
    for (number, change) in changes.into_iter().enumerate() {
        api.patch(
            "/api/v1/nodes/new",
            &json!({"metadata": {"annotations": {"ignored": number.to_string()}}}),
        );
        change();
        for (running, config) in &mut watches {
            is_up_to_date(running, config);
        }
    }
    for (mut running, _) in watches {
        assert_eq!((running.interrupt(), running.stderr().as_str()), (Some(130), ""));
        let documents = running.documents();
        assert!(documents.len() > changes.len() && documents.array_windows().all(|[one, next]| one != next));
    }
}

#[test]
fn a_large_workload_without_a_component_is_not_watched() {
    let mut scenario = SINGLE.scenario(cluster());
    let dns = |number| pod(&format!("dns-{number}"), "new", "dns", "example.com/dns:1").label("app", "dns");
    scenario.add((0..10).map(dns));
    let mut running = watch(&scenario.admin(), &["-w", "-ojson", "--chunk-size=5", "-v=6"]);
    running.until_stderr("pods?labelSelector=app%21%3Ddns&watch=true");
    scenario.add([pod("net", "old", "main", "registry.k8s.io/kube-proxy:v1.33.0")]);
    is_up_to_date(&mut running, &scenario.admin());
    assert!(running.stdout().contains("v1.33.0"));
}

#[test]
fn until_ends_with_the_gate_of_the_last_report() {
    let scenario = SINGLE.scenario(cluster());
    let mut ready = watch(&scenario.admin(), &["--until=ready", "-q"]);
    let mut changed = watch(&scenario.admin(), &["-w", "--until=changed", "-oyaml"]);
    scenario.api().upgrade("old", "v1.34.1");
    assert_eq!(changed.end().0, Some(2));
    assert_eq!(
        serde_saphyr::from_multiple::<Value>(&changed.stdout())
            .unwrap()
            .len(),
        2
    );
    scenario.api().upgrade("old", "v1.37.0");
    assert_eq!(ready.end().0, Some(0));
    let lines = ready.stdout();
    std::assert_matches!(lines.lines().collect::<Vec<_>>()[..], [first, last] if first.contains("BLOCKED") && last.contains("READY"), "{lines}");
    skew(&scenario.admin()).arg("--until=ready").run().success();
    skew(&scenario.admin_at(&closed().to_string()))
        .arg("-w")
        .run()
        .is_error(1, &["could not be read"]);
}

#[test]
fn without_the_right_to_watch_or_to_list_the_cluster_is_polled() {
    let mut scenario = SINGLE.scenario(cluster());
    scenario.add(grant("lister", None, "", "nodes"));
    scenario.add(grant(
        "lister",
        Some("kube-system"),
        "coordination.k8s.io",
        "leases",
    ));
    let user = scenario.user("lister");
    let mut running = watch(&user, &["-w", "-ojson"]);
    running.until_stderr("polling instead of watching: a list is incomplete");
    scenario.add(grant("lister", Some("kube-system"), "", "pods"));
    running.until_stderr("cannot watch resource");
    scenario.api().upgrade("old", "v1.37.0");
    is_up_to_date(&mut running, &user);
}

/// The watch cache keeps sending bookmarks without etcd.
#[test]
fn a_stopped_etcd_is_stale_and_an_expired_token_is_renewed() {
    let plane = ControlPlane::start(&[Server::of("1.37")]);
    let account = [Object::new("v1", "ServiceAccount", Some("default"), "watcher")];
    let mut scenario = plane.scenario(cluster());
    scenario.add(account.clone());
    let bind =
        "create clusterrolebinding watcher --clusterrole=cluster-admin --serviceaccount=default:watcher";
    scenario.kubectl().args(bind.split(' ')).run().success();
    let (file, version) = (
        plane.directory().join("credential"),
        "client.authentication.k8s.io/v1beta1",
    );
    let log_in = || {
        let status = json!({"token": plane.token("default", "watcher")});
        std::fs::write(
            &file,
            json!({"apiVersion": version, "kind": "ExecCredential", "status": status}).to_string(),
        )
        .unwrap();
    };
    log_in();
    let user = plane.admin().changed("watcher", |config| {
        config["users"][0]["user"] =
            json!({"exec": {"apiVersion": version, "command": "cat", "args": [file]}});
    });
    let mut running = watch(&user, &["--until=ready", "-q"]);
    plane.signal("etcd", "STOP");
    running.until_stderr("the last report is stale since");
    plane.signal("etcd", "CONT");
    running.until_stderr("up to date again");

    // The new connection must be to the same cluster, whatever the current context is by then.
    user.changed("watcher", |config| config["current-context"] = "another".into());
    plane.api().delete(&account);
    plane.api().create(&account);
    log_in();
    running.until_stderr("401");
    plane.api().upgrade("old", "v1.37.0");
    assert_eq!(running.end().0, Some(0), "{}", running.stderr());
}

#[test]
fn a_proxy_that_ends_every_watch_at_once_is_not_a_cluster_without_changes() {
    let scenario = SINGLE.scenario(cluster());
    let proxy = fake_apiserver::Server::start(|target| {
        let is_watch = target.contains("watch=");
        let body = if is_watch {
            String::new()
        } else {
            SINGLE.api().text(target).unwrap()
        };
        Reply::Raw(format!("HTTP/1.0 200 OK\r\nContent-Type: application/json\r\n\r\n{body}").into())
    });
    let address = proxy.address().replace("http://", "");
    let mut running = watch(&plain_http(&scenario, &address), &["--until=ready", "-q"]);
    running.until_stderr("polling instead of watching: the watch was closed early");
    scenario.api().upgrade("old", "v1.37.0");
    assert_eq!(running.end().0, Some(0));
}
