//! Tests of `wait` while a cluster changes, and while its kube-apiserver is away.

use serde_json::{Value, json};

use crate::server::control_planes::{BREAKABLE, SINGLE, UNCACHED};
use crate::support::Kubeconfig;
use crate::support::control_plane::free_ports;
use crate::support::objects::{Object, control_plane, grant, kube_proxy, node};
use crate::support::outcome::Program;
use crate::support::running::Running;
use crate::support::waiting::with_growing_limit;

fn wait(kubeconfig: &Kubeconfig, words: &str) -> Program {
    Program::skew(kubeconfig).arg("wait").args(words.split(' '))
}

#[track_caller]
fn shows(running: &mut Running, line: &str) {
    running.until(|running| running.stdout().lines().last() == Some(line));
}

fn gpu(name: &str, version: &str) -> Object {
    node(name, version).eks_pool("gpu")
}

fn not_ready(node: Object) -> Object {
    node.with("/status/conditions/0/status", json!("False"))
}

#[test]
fn it_prints_each_count_once_and_ends_when_the_last_node_has_moved() {
    let mut cluster = SINGLE.scenario([gpu("a", "v1.34.0"), gpu("b", "v1.34.0"), node("other", "v1.34.0")]);
    let mut running = cluster.kubectl().args(["skew", "wait", "pool/gpu=1.35"]).start();
    shows(&mut running, "pool gpu: 0 of 2 nodes run 1.35; waiting for a, b");
    cluster.api().upgrade("other", "v1.35.0");
    cluster.api().upgrade("a", "v1.35.0");
    shows(&mut running, "pool gpu: 1 of 2 nodes run 1.35; waiting for b");
    cluster.add([gpu("c", "v1.36.0")]);
    shows(
        &mut running,
        "pool gpu: 2 of 3 nodes run 1.35 or newer; waiting for b",
    );
    cluster.api().delete(&[gpu("b", "")]);
    shows(&mut running, "pool gpu: 2 of 2 nodes run 1.35 or newer");
    assert_eq!((running.end().0, running.stderr().as_str()), (Some(0), ""));
    assert_eq!(running.stdout().lines().count(), 4);
}

#[test]
fn it_gives_up_after_the_timeout_and_stops_at_ctrl_c() {
    let cluster = SINGLE.scenario([gpu("a", "v1.34.0")]);
    let gives_up = |timeout: &str| {
        let outcome = wait(&cluster.admin(), &format!("pool/gpu=1.35 --timeout {timeout}")).run();
        assert_eq!(
            (outcome.code, outcome.stdout.as_str(), outcome.stderr.as_str()),
            (
                Some(2),
                "pool gpu: 0 of 1 node runs 1.35; waiting for a\n",
                "pool/gpu=1.35 is not reached: a runs kubelet v1.34.0\n"
            )
        );
    };
    gives_up("0");
    with_growing_limit(2, |seconds| gives_up(&format!("{seconds}s")));
    let mut running = wait(&cluster.admin(), "pool/gpu=1.35").start();
    shows(&mut running, "pool gpu: 0 of 1 node runs 1.35; waiting for a");
    assert_eq!(running.interrupt(), Some(130));
}

#[test]
fn only_a_node_of_a_group_that_was_broken_before_may_stay_not_ready() {
    let cluster = SINGLE.scenario([not_ready(gpu("broken", "v1.34.0")), gpu("sound", "v1.34.0")]);
    let set_ready = |name: &str, status: &str| {
        let patch = json!({"status": {"conditions": [{"type": "Ready", "status": status}]}});
        cluster
            .api()
            .patch(&format!("/api/v1/nodes/{name}/status"), &patch);
    };
    let [mut group, mut one] =
        ["pool/gpu=1.35", "node/broken=1.35"].map(|it| wait(&cluster.admin(), it).start());
    shows(
        &mut group,
        "pool gpu: 0 of 2 nodes run 1.35; waiting for broken, sound",
    );
    shows(&mut one, "node broken: 0 of 1 node runs 1.35");
    set_ready("sound", "False");
    cluster.api().upgrade("sound", "v1.35.0");
    cluster.api().upgrade("broken", "v1.35.0");
    shows(
        &mut group,
        "pool gpu: 2 of 2 nodes run 1.35; 1 not Ready; waiting for sound",
    );
    set_ready("sound", "True");
    assert_eq!(group.end().0, Some(0));
    shows(&mut one, "node broken: 1 of 1 node runs 1.35; 1 not Ready");
    set_ready("broken", "True");
    assert_eq!(one.end().0, Some(0));
}

#[test]
fn a_pod_that_is_gone_is_not_done() {
    // An answer of `/version` that no pod explains would be one more component.
    let answer: Value = serde_json::from_str(&SINGLE.api().text("/version").unwrap()).unwrap();
    let real = answer["gitVersion"].as_str().unwrap();
    let mut objects = vec![kube_proxy("cp-1", "v1.37.0"), kube_proxy("cp-2", "v1.36.0")];
    for (name, version) in [("cp-1", real), ("cp-2", "v1.36.0")] {
        objects.push(node(name, "v1.36.0").control_plane());
        objects.extend(control_plane(name, version));
    }
    let cluster = SINGLE.scenario(objects);
    let [mut plane, mut proxies] =
        ["control-plane=1.37", "ds/kube-proxy=1.37"].map(|it| wait(&cluster.admin(), it).start());
    shows(
        &mut plane,
        "control plane: 3 of 6 components run 1.37; waiting for kube-apiserver-cp-2, kube-controller-manager-cp-2, kube-scheduler-cp-2",
    );
    shows(
        &mut proxies,
        "DaemonSet kube-proxy: 1 of 2 kube-proxies run 1.37; waiting for kube-proxy-cp-2",
    );

    let new = control_plane("cp-2", "v1.37.0");
    cluster.api().delete(&new);
    shows(
        &mut plane,
        "control plane: 3 of 3 components run 1.37; 1 kube-apiserver now, 2 when the wait began",
    );
    cluster.api().create(&new[..2]);
    shows(
        &mut plane,
        "control plane: 5 of 5 components run 1.37; 1 kube-scheduler now, 2 when the wait began",
    );
    cluster.api().create(&new[2..]);
    assert_eq!(plane.end().0, Some(0));

    let new = [kube_proxy("cp-2", "v1.37.0")];
    cluster.api().delete(&new);
    shows(
        &mut proxies,
        "DaemonSet kube-proxy: 1 of 2 kube-proxies run 1.37; 1 without a kube-proxy pod; waiting for cp-2",
    );
    cluster.api().create(&new);
    assert_eq!(proxies.end().0, Some(0));
}

#[test]
fn a_refused_list_is_not_done_until_it_is_granted() {
    let mut cluster = SINGLE.scenario([gpu("a", "v1.35.0")]);
    cluster.add(grant("waiter", None, "", "nodes"));
    let mut running = wait(&cluster.user("waiter"), "pool/gpu=1.35").start();
    running.until(|running| running.stdout().ends_with('\n'));
    let line = running.stdout();
    assert!(
        line.starts_with("pool gpu: 1 of 1 node runs 1.35; ") && line.contains("pods"),
        "{line}"
    );
    cluster.add(grant("waiter", Some("kube-system"), "", "pods"));
    shows(&mut running, "pool gpu: 1 of 1 node runs 1.35");
    assert_eq!(running.end().0, Some(0));
}

#[test]
fn a_restart_of_the_apiserver_is_survived_also_by_a_wait_that_begins_during_it() {
    let cluster = BREAKABLE.scenario([gpu("a", "v1.34.0")]);
    let start = || wait(&cluster.admin(), "pool/gpu=1.35 control-plane=1.37").start();
    let mut before = start();
    shows(&mut before, "control plane: 1 of 1 component runs 1.37");
    cluster.kill(0);
    let during = start();
    let mut waits = [before, during];
    for running in &mut waits {
        running.until_stderr("; trying again");
    }
    cluster.replace(0, UNCACHED);
    cluster.api().upgrade("a", "v1.35.0");
    for running in &mut waits {
        assert_eq!(running.end().0, Some(0), "{}", running.stderr());
        assert!(running.stderr().ends_with("the cluster can be read again\n"));
        assert!(running.stdout().contains("pool gpu: 1 of 1 node runs 1.35\n"));
    }
}

#[test]
fn a_cluster_that_was_never_read_is_an_error() {
    let [port] = free_ports();
    let closed = SINGLE.admin_at(&format!("127.0.0.1:{port}"));
    let fails = |timeout: &str| {
        let outcome = wait(&closed, &format!("nodes=1.35 --timeout {timeout}")).run();
        outcome.is_error(1, &["could not be read"]);
    };
    fails("0s");
    with_growing_limit(2, |seconds| fails(&format!("{seconds}s")));
    // Trying again for two hours would not help here.
    let outcome = wait(&SINGLE.admin(), "nodes=1.35 --context typo").run();
    outcome.is_error(1, &["typo"]);
    let stranger = SINGLE.admin().changed("stranger-waits", |config| {
        config["users"][0]["user"] = json!({"token": "not-a-valid-token"});
    });
    wait(&stranger, "nodes=1.35").run().is_error(1, &["401"]);
}

#[test]
fn until_ready_ends_at_a_reached_target_only_with_the_flag() {
    // The node is out of policy today, which is a warning and does not fail the gate of a target.
    let cluster = SINGLE.scenario([gpu("a", "v1.33.0")]);
    let until = || cluster.skew().args(["--target=1.37", "--until=ready", "-ojson"]);
    until().arg("--allow-reached").run().success();
    let mut running = until().start();
    running.until(|running| running.documents().len() == 1);
    cluster.api().upgrade("a", "v1.37.0");
    running.until(|running| running.documents().len() == 2);
    assert_eq!(running.documents()[1]["verdict"], "unknown");
}

#[test]
fn the_last_line_says_that_fewer_nodes_match_than_at_the_start() {
    let cluster = SINGLE.scenario([gpu("a", "v1.35.0"), gpu("b", "v1.34.0")]);
    let mut running = wait(&cluster.admin(), "pool/gpu=1.35").start();
    shows(&mut running, "pool gpu: 1 of 2 nodes run 1.35; waiting for b");
    cluster.api().delete(&[gpu("b", "")]);
    assert_eq!(running.end().0, Some(0));
    shows(
        &mut running,
        "pool gpu: 1 of 1 node runs 1.35; 2 nodes matched when the wait began",
    );
}

#[test]
fn what_is_stuck_is_named_at_once_and_only_once() {
    let proxy = kube_proxy("a", "v1.35.0");
    let cluster = SINGLE.scenario([gpu("a", "v1.35.0"), proxy.clone().crash_looping()]);
    let mut typo = wait(&cluster.admin(), "pool/gpus=1.35").start();
    typo.until_stderr("pool/gpus=1.35: nothing matches; the pools are gpu");

    let mut running = wait(&cluster.admin(), "kube-proxy=1.35").start();
    running.until_stderr(
        "kube-proxy-a does not run (CrashLoopBackOff, 4 restarts); see: kubectl logs pod/kube-proxy-a",
    );
    let mut status = proxy.clone().crash_looping().json["status"].clone();
    status["containerStatuses"][0]["restartCount"] = json!(5);
    let path = format!("{}/status", proxy.path());
    cluster.api().patch(&path, &json!({"status": status}));
    cluster
        .api()
        .patch(&path, &json!({"status": proxy.json["status"]}));
    assert_eq!(running.end().0, Some(0));
    assert_eq!(running.stderr().lines().count(), 1, "{}", running.stderr());
}

#[test]
fn a_break_begins_the_time_to_settle_again() {
    let cluster = SINGLE.scenario([gpu("a", "v1.35.0")]);
    let [mut long, mut short] =
        ["1h", "1s"].map(|time| wait(&cluster.admin(), &format!("pool/gpu=1.35 --settle {time}")).start());
    assert_eq!(short.end().0, Some(0));
    long.until_stderr("all conditions hold; waiting 1h for them to settle");
    cluster.api().upgrade("a", "v1.34.0");
    shows(&mut long, "pool gpu: 0 of 1 node runs 1.35; waiting for a");
    cluster.api().upgrade("a", "v1.35.0");
    long.until(|running| running.stderr().matches("all conditions hold").count() == 2);
    assert!(!long.has_ended());
    wait(&cluster.admin(), "pool/gpu=1.35 --settle 2m --timeout 1m")
        .run()
        .is_error(1, &["--settle"]);
}

#[test]
fn a_kubelet_of_a_newer_minor_ends_a_wait_with_the_flag_also_while_it_settles() {
    let cluster = SINGLE.scenario([gpu("a", "v1.34.0"), gpu("b", "v1.35.0")]);
    let [mut pending, mut settling] = ["pool/gpu=1.35", "node/b=1.35 --settle 1h"]
        .map(|it| wait(&cluster.admin(), &format!("{it} --fail-on-newer")).start());
    shows(&mut pending, "pool gpu: 1 of 2 nodes run 1.35; waiting for a");
    settling.until_stderr("all conditions hold");
    cluster.api().upgrade("b", "v1.36.1");
    for running in [&mut pending, &mut settling] {
        assert_eq!(running.end().0, Some(2));
        running.until_stderr("newer than the awaited 1.35: b runs kubelet v1.36.1\nupgrade no other node");
    }
}

#[test]
fn the_last_line_says_since_when_the_cluster_could_not_be_read() {
    let cluster = BREAKABLE.scenario([gpu("a", "v1.34.0")]);
    with_growing_limit(4, |seconds| {
        let mut running = wait(&cluster.admin(), &format!("pool/gpu=1.35 --timeout {seconds}s")).start();
        shows(&mut running, "pool gpu: 0 of 1 node runs 1.35; waiting for a");
        cluster.kill(0);
        let code = running.end().0;
        cluster.replace(0, UNCACHED);
        let stderr = running.stderr();
        assert_eq!(code, Some(2));
        assert!(
            stderr
                .lines()
                .last()
                .unwrap()
                .starts_with("the cluster could not be read since "),
            "{stderr}"
        );
    });
}

#[test]
fn the_credential_of_a_plugin_is_renewed_when_it_expires() {
    let cluster = SINGLE.scenario([gpu("a", "v1.34.0")]);
    let (script, calls) = (
        cluster.directory().join("expiring.sh"),
        cluster.directory().join("expiring.calls"),
    );
    let version = "client.authentication.k8s.io/v1beta1";
    let user = cluster.admin().changed("expiring", |config| {
        let pem = |key| std::fs::read_to_string(config["users"][0]["user"][key].as_str().unwrap()).unwrap();
        let status = json!({
            "clientCertificateData": pem("client-certificate"),
            "clientKeyData": pem("client-key"),
            "expirationTimestamp": "@time@",
        });
        let answer = json!({"apiVersion": version, "kind": "ExecCredential", "status": status});
        let text = format!(
            "echo >> {}\nprintf %s '{answer}' | sed \"s/@time@/$(date -u -d '+5 seconds' +%FT%TZ)/\"",
            calls.display()
        );
        std::fs::write(&script, text).unwrap();
        config["users"][0]["user"] =
            json!({"exec": {"apiVersion": version, "command": "sh", "args": [script]}});
    });
    let mut running = wait(&user, "pool/gpu=1.35").start();
    // The server accepts the certificate for ever, so only its time can make the plugin run again.
    running.until(|_| std::fs::read_to_string(&calls).is_ok_and(|calls| calls.len() >= 2));
    cluster.api().upgrade("a", "v1.35.0");
    assert_eq!((running.end().0, running.stderr().as_str()), (Some(0), ""));
}

#[test]
fn a_pool_is_replaced_without_a_warning_and_verified_while_one_more_node_is_deleted() {
    let mut cluster = SINGLE.scenario([gpu("old-1", "v1.36.0"), gpu("old-2", "v1.36.0")]);
    let set_ready = |name: &str, status: &str| {
        let patch = json!({"status": {"conditions": [{"type": "Ready", "status": status}]}});
        SINGLE
            .api()
            .patch(&format!("/api/v1/nodes/{name}/status"), &patch);
    };
    let mut running = wait(&cluster.admin(), "pool/gpu=1.37").start();
    shows(
        &mut running,
        "pool gpu: 0 of 2 nodes run 1.37; waiting for old-1, old-2",
    );
    for (number, during, after) in [
        (1, "old-1 (cordoned), old-2", "; waiting for old-2"),
        (2, "old-2 (cordoned)", ""),
    ] {
        let (old, new) = (format!("old-{number}"), format!("new-{number}"));
        cluster.api().patch(
            &format!("/api/v1/nodes/{old}"),
            &json!({"spec": {"unschedulable": true}}),
        );
        set_ready(&old, "Unknown");
        cluster.add([not_ready(gpu(&new, "v1.37.0")), kube_proxy(&new, "v1.37.0")]);
        shows(
            &mut running,
            &format!("pool gpu: {number} of 3 nodes run 1.37; 1 not Ready; waiting for {new}, {during}"),
        );
        set_ready(&new, "True");
        cluster.api().delete(&[gpu(&old, "")]);
        shows(
            &mut running,
            &format!("pool gpu: {number} of 2 nodes run 1.37{after}"),
        );
    }
    assert_eq!((running.end().0, running.stderr().as_str()), (Some(0), ""));

    cluster.add([
        gpu("spare", "v1.37.0").switched_off().terminating(),
        kube_proxy("spare", "v1.36.0").unready(),
    ]);
    let verify = || {
        cluster
            .skew()
            .args(["--target=1.37", "--finish-nodes", "--verify"])
            .run()
    };
    let report = verify().success();
    assert!(
        report.starts_with("DONE: the control plane and all 3 nodes run 1.37; spare is leaving\n"),
        "{report}"
    );
    set_ready("new-1", "False");
    assert_eq!(verify().code, Some(2));
}

#[test]
fn it_names_the_cordoned_nodes_and_the_last_three() {
    let mut cluster = SINGLE.scenario(["a", "b", "c", "d"].map(|name| gpu(name, "v1.34.0")));
    cluster.add([gpu("done", "v1.35.0").cordoned()]);
    let cordon = |name| {
        cluster.api().patch(
            &format!("/api/v1/nodes/{name}"),
            &json!({"spec": {"unschedulable": true}}),
        )
    };
    let mut running = wait(&cluster.admin(), "pool/gpu=1.35").start();
    shows(
        &mut running,
        "pool gpu: 1 of 5 nodes run 1.35; waiting for a and 3 more",
    );
    cordon("b");
    shows(
        &mut running,
        "pool gpu: 1 of 5 nodes run 1.35; waiting for b (cordoned) and 3 more",
    );
    cluster.api().upgrade("a", "v1.35.0");
    shows(
        &mut running,
        "pool gpu: 2 of 5 nodes run 1.35; waiting for b (cordoned), c, d",
    );
    shows(
        &mut wait(&cluster.admin(), "node/b=1.35").start(),
        "node b: 0 of 1 node runs 1.35",
    );
    cluster.add(["e", "f", "g"].map(|name| gpu(name, "v1.34.0").cordoned()));
    shows(
        &mut running,
        "pool gpu: 2 of 8 nodes run 1.35; waiting for b (cordoned), e (cordoned), f (cordoned) and 3 more",
    );
}
