//! Static pods of the control plane that are gone, and members of etcd that do not run: in the report and in `wait`.

use serde_json::json;

use super::health::VERSION;
use super::{Dump, texts};
use crate::support::objects::{Object, control_plane, control_plane_node, node, pod};

fn etcd(node: &str) -> Object {
    pod(
        &format!("etcd-{node}"),
        node,
        "etcd",
        "registry.k8s.io/etcd:3.6.4-0",
    )
    .label("component", "etcd")
    .static_pod()
}

/// The hosts of kubeadm with their etcd, and a worker. `change` may drop an object.
fn kubeadm(hosts: &[&str], change: impl Fn(Object) -> Option<Object>) -> Dump {
    let mut objects = vec![node("w-1", VERSION)];
    for host in hosts {
        objects.extend(control_plane_node(host, VERSION));
        objects.push(etcd(host));
    }
    let sign = "kubeadm.kubernetes.io/kube-apiserver.advertise-address.endpoint";
    let signed = objects
        .into_iter()
        .map(|it| it.annotation(sign, "192.0.2.1:6443"));
    Dump::of(VERSION, signed.filter_map(change).map(|it| it.json))
}

const TWO: [&str; 2] = ["cp-1", "cp-2"];

fn without(hosts: &[&str], is_gone: impl Fn(&str) -> bool) -> Dump {
    kubeadm(hosts, |it| (!is_gone(it.name())).then_some(it))
}

fn changed(name: &str, change: impl Fn(Object) -> Object) -> Dump {
    kubeadm(&TWO, |it| Some(if it.name() == name { change(it) } else { it }))
}

#[test]
fn a_pod_that_is_gone_is_a_risk_and_holds_the_wait_for_its_host() {
    for (dump, host, title) in [
        (
            without(&TWO, |name| name == "kube-apiserver-cp-2"),
            "cp-2",
            "kube-apiserver is missing on cp-2",
        ),
        (
            changed("kube-scheduler-cp-2", Object::evicted),
            "cp-2",
            "kube-scheduler is missing on cp-2",
        ),
        (
            without(&["cp-1"], |name| name == "kube-scheduler-cp-1"),
            "cp-1",
            "kube-scheduler is missing on cp-1",
        ),
        (
            without(&TWO, |name| name.ends_with("-cp-2")),
            "cp-2",
            "kube-apiserver, kube-controller-manager, kube-scheduler and etcd are missing on cp-2",
        ),
    ] {
        let risks = &dump.report("--target 1.35")["risks"];
        assert_eq!(texts(risks, "title"), [title]);
        assert_eq!(
            (&risks[0]["nodes"], &risks[0]["steps"]),
            (&json!([host]), &json!([1]))
        );
        assert!(texts(risks, "remediation")[0].contains("/etc/kubernetes/manifests"));
        assert_eq!(dump.saved("").risks(""), [title]);
        assert_eq!(dump.saved("--redact").risks("").len(), 1);
        for selector in ["control-plane".to_owned(), format!("control-plane,node/{host}")] {
            let ran = dump.run(&format!("wait {selector}=1.34"));
            ran.ends(2);
            assert!(ran.stdout.contains(" missing"), "{}", ran.stdout);
            assert!(
                ran.stderr.contains(title) && ran.stderr.contains("journalctl"),
                "{}",
                ran.stderr
            );
        }
    }
    let dump = without(&TWO, |name| name == "kube-scheduler-cp-2");
    for other in ["control-plane,node/cp-1", "kube-apiserver", "node/w-1"] {
        dump.run(&format!("wait {other}=1.34")).ends(0);
    }
}

#[test]
fn what_no_host_shows_is_not_missing() {
    let is_manager = |name: &str| name.starts_with("kube-controller") || name.starts_with("kube-scheduler");
    let unplaced = changed("kube-scheduler-cp-2", |pod| pod.with("/spec/nodeName", json!("")));
    let other_installer = kubeadm(&TWO, |it| {
        (it.name() != "kube-scheduler-cp-2").then(|| it.with("/metadata/annotations", json!({})))
    });
    for (dump, why) in [
        (without(&TWO, |_| false), "all are there"),
        (without(&TWO, is_manager), "a dump of kube-apiservers alone"),
        (without(&TWO, |name| name.starts_with("kube-")), "a dump of none"),
        (
            without(&TWO, |name| name.starts_with("etcd-")),
            "etcd may be external",
        ),
        (unplaced, "the pod without a node may be that one"),
        (other_installer, "its hosts may differ"),
    ] {
        assert_eq!(dump.risks("--target 1.35"), [""; 0], "{why}");
    }
    let assumed = without(&TWO, |_| false).risks("--assume kube-apiserver=1.35");
    assert_eq!(assumed, [""; 0]);
}

#[test]
fn a_list_of_pods_that_was_cut_proves_no_absence() {
    let dump = without(&TWO, |name| name == "kube-scheduler-cp-2");
    let saved = dump.saved("");
    let whole = r#""pods":{"read":{"#;
    assert!(saved.text().contains(whole));
    let cut = format!(r#"{whole}"cut":{{"onePage":null}},"#);
    saved.write("dump.json", &saved.text().replace(whole, &cut));
    assert_eq!(saved.risks(""), [""; 0]);
}

#[test]
fn a_member_of_etcd_that_does_not_run_is_a_risk_and_holds_the_wait_for_its_host() {
    const TITLE: &str = "etcd on cp-2 does not run (CrashLoopBackOff, 4 restarts)";
    let dump = changed("etcd-cp-2", Object::crash_looping);
    assert_eq!(dump.risks("--target 1.35"), [TITLE]);
    assert_eq!(dump.saved("").risks(""), [TITLE]);
    assert_eq!(
        dump.saved("--redact").risks(""),
        [TITLE.replace("cp-2", "node-2")]
    );
    let ran = dump.run("wait control-plane,node/cp-2=1.34");
    ran.ends(2);
    assert!(
        ran.stderr
            .contains("kubectl logs pod/etcd-cp-2 -n kube-system -c etcd"),
        "{}",
        ran.stderr
    );
    dump.run("wait control-plane=1.34").ends(2);
    dump.run("wait control-plane,node/cp-1=1.34").ends(0);

    let sound = changed("", |it| it).run("wait control-plane=1.34");
    assert_eq!(sound.stdout, "control plane: 6 of 6 components run 1.34\n");
}

#[test]
fn a_host_with_only_etcd_belongs_to_the_control_plane() {
    let dump = |witness: Object, member: Object| {
        let objects = control_plane_node("cp-1", VERSION).into_iter();
        Dump::of(VERSION, objects.chain([witness, member]).map(|it| it.json))
    };
    let (witness, member) = (node("witness", VERSION), etcd("witness"));
    let crashing = dump(witness.clone(), member.clone().crash_looping());
    assert_eq!(crashing.report("")["risks"][0]["nodes"], json!(["witness"]));
    crashing.run("wait node/witness=1.34").ends(2);
    assert_eq!(
        dump(witness.clone().switched_off(), member.clone()).risks(""),
        ["control plane node witness is NotReady"]
    );
    dump(witness, member).run("wait node/witness=1.34").ends(0);
}

#[test]
fn other_pods_with_the_label_of_etcd_are_not_its_members() {
    let changes: [fn(Object) -> Object; 2] =
        [|pod| pod.namespaced("shop"), |pod| pod.of_daemon_set("backup")];
    for change in changes {
        let dump = changed("etcd-cp-2", |pod| change(pod.crash_looping()));
        assert_eq!(dump.risks(""), ["etcd is missing on cp-2"]);
        assert!(!dump.saved("").text().contains("etcd-cp-2"));
    }
}

const THREE: [&str; 3] = ["cp-1", "cp-2", "cp-3"];

/// The hosts in the order of their blocks, each with the hosts that its block first waits for.
fn blocks(dump: &Dump) -> Vec<(String, Vec<&'static str>)> {
    let runbook = dump.run("-t 1.35 -o runbook --finish-nodes=false").stdout;
    let blocks = runbook.split("**Node ").skip(1).map(|block| {
        let host = block.split_once("**").unwrap().0;
        let check = block.lines().find(|line| {
            line.contains("kubectl skew wait") && line.contains("=1.") && !line.contains("--timeout 0")
        });
        let waits =
            |other: &&str| *other != host && check.is_some_and(|it| it.contains(&format!("node/{other}=")));
        (host.to_owned(), THREE.into_iter().filter(waits).collect())
    });
    blocks.collect()
}

fn order(dump: &Dump) -> Vec<String> {
    blocks(dump).into_iter().map(|(host, _)| host).collect()
}

fn not_ready(node: Object) -> Object {
    node.with("/status/conditions/0/status", "False".into())
}

#[test]
fn a_host_without_its_member_of_etcd_goes_first_and_the_others_wait_for_it() {
    let dump = without(&THREE, |name| name == "etcd-cp-2");
    assert_eq!(dump.risks("-t 1.35"), ["etcd is missing on cp-2"]);
    dump.run("-t 1.34 --verify").ends(2);
    dump.run("wait control-plane,node/cp-2=1.34").ends(2);
    dump.run("wait control-plane,node/cp-1=1.34").ends(0);
    let blocks = blocks(&dump);
    assert_eq!(blocks[0], ("cp-2".to_owned(), vec![]));
    assert!(
        blocks[1..].iter().all(|(_, others)| others.contains(&"cp-2")),
        "{blocks:?}"
    );

    let whole = without(&THREE, |_| false);
    whole.run("-t 1.34 --verify").ends(0);
    let unplaced = kubeadm(&THREE, |it| {
        Some(if it.name() == "etcd-cp-2" {
            it.with("/spec/nodeName", "".into())
        } else {
            it
        })
    });
    assert_eq!(unplaced.risks("-t 1.35"), [""; 0]);
}

#[test]
fn unwell_hosts_go_in_the_order_that_keeps_a_quorum_and_a_kube_apiserver() {
    let with = |down: &[&str]| {
        kubeadm(&THREE, |it| {
            Some(match it.kind() {
                _ if !down.contains(&it.name()) => it,
                "Node" => not_ready(it),
                _ => it.crash_looping(),
            })
        })
    };
    assert_eq!(order(&with(&[])), THREE);
    assert_eq!(order(&with(&["cp-1", "etcd-cp-3"])), ["cp-3", "cp-1", "cp-2"]);
    assert_eq!(
        order(&with(&["kube-scheduler-cp-1", "kube-apiserver-cp-2", "cp-3"])),
        ["cp-3", "cp-2", "cp-1"]
    );

    // Only cp-1 can have answered. No block waits for it, and it waits for both.
    let blocks = blocks(&with(&["cp-1", "kube-apiserver-cp-2", "kube-apiserver-cp-3"]));
    assert_eq!(blocks[2], ("cp-1".to_owned(), vec!["cp-2", "cp-3"]));
    assert!(
        blocks[..2].iter().all(|(_, others)| !others.contains(&"cp-1")),
        "{blocks:?}"
    );
}

#[test]
fn a_not_ready_host_waits_for_a_member_that_no_block_of_the_step_brings_back() {
    let with = |member: fn(Object) -> Option<Object>, version: &str| {
        let upgraded = control_plane("cp-1", version);
        let dump = kubeadm(&THREE, |it| match it.name() {
            "cp-2" => Some(not_ready(it)),
            "etcd-cp-1" => member(it),
            name => Some(
                upgraded
                    .iter()
                    .find(|own| own.name() == name)
                    .cloned()
                    .unwrap_or(it),
            ),
        });
        let blocks = blocks(&dump);
        blocks.into_iter().find(|(host, _)| host == "cp-2").unwrap().1
    };
    assert_eq!(with(|_| None, "v1.35.1"), ["cp-1"]);
    assert_eq!(with(|it| Some(it.crash_looping()), "v1.35.1"), ["cp-1"]);
    assert_eq!(with(Some, "v1.35.1"), [""; 0]);
    // The block of cp-1 comes first, and waits for its own member.
    assert_eq!(with(|_| None, VERSION), [""; 0]);
}

fn deleted(node: Object) -> Object {
    node.with("/metadata/deletionTimestamp", "2026-01-01T00:00:00Z".into())
}

/// Three machines of Cluster API without the pods that are `gone`. `change` gets the Node cp-2.
fn cluster_api(gone: fn(&str) -> bool, change: fn(Object) -> Object) -> Dump {
    kubeadm(&THREE, |it| {
        if it.kind() != "Node" {
            return (!gone(it.name())).then_some(it);
        }
        let owner = if it.name() == "w-1" {
            "MachineSet"
        } else {
            "KubeadmControlPlane"
        };
        let it = it
            .annotation("cluster.x-k8s.io/cluster-name", "acme")
            .annotation("cluster.x-k8s.io/owner-kind", owner)
            .annotation("cluster.x-k8s.io/owner-name", "acme");
        Some(if it.name() == "cp-2" { change(it) } else { it })
    })
}

#[test]
fn under_cluster_api_only_the_member_of_a_settled_host_is_missing() {
    let member: fn(&str) -> bool = |name| name == "etcd-cp-2";
    for dump in [
        cluster_api(member, |it| it),
        cluster_api(member, |it| it.tainted("ToBeDeletedByClusterAutoscaler")),
        cluster_api(
            |name| ["etcd-cp-2", "kube-scheduler-cp-2"].contains(&name),
            |it| it,
        ),
    ] {
        assert_eq!(dump.risks("-t 1.35"), ["etcd is missing on cp-2"]);
        assert_eq!(dump.saved("--redact").risks("").len(), 1);
        dump.run("wait control-plane=1.34").ends(2);
    }
    for (dump, why) in [
        (cluster_api(member, deleted), "it leaves"),
        (cluster_api(|name| name.ends_with("-cp-2"), |it| it), "it joins"),
        (
            cluster_api(|name| name.starts_with("etcd-"), |it| it),
            "etcd is external",
        ),
        (
            cluster_api(|name| name == "kube-scheduler-cp-2", |it| it),
            "it is no member",
        ),
    ] {
        assert_eq!(dump.risks("-t 1.35"), [""; 0], "{why}");
        assert_eq!(dump.saved("").risks(""), [""; 0], "{why}");
    }
}

/// Servers of RKE2, each with whether it has the role control-plane, the role etcd, and a member.
fn rke2(servers: [(bool, bool, bool); 3]) -> Dump {
    const RELEASE: &str = "v1.34.2+rke2r1";
    let mut objects = vec![node("w-1", RELEASE)];
    for (name, (is_control_plane, has_role, has_member)) in THREE.into_iter().zip(servers) {
        let mut host = node(name, RELEASE);
        if is_control_plane {
            host = host.control_plane();
            objects.extend(control_plane(name, VERSION));
        }
        if has_role {
            host = host.label("node-role.kubernetes.io/etcd", "true");
        }
        objects.push(host);
        objects.extend(has_member.then(|| etcd(name)));
    }
    Dump::of(RELEASE, objects.into_iter().map(|it| it.json))
}

#[test]
fn a_server_of_rke2_that_lacks_its_member_goes_first() {
    let whole = (true, true, true);
    let dump = rke2([whole, (true, true, false), whole]);
    let risks = &dump.report("-t 1.35")["risks"];
    assert_eq!(texts(risks, "title"), ["etcd is missing on cp-2"]);
    assert!(texts(risks, "remediation")[0].contains("journalctl -u rke2-server"));
    assert_eq!(order(&dump), ["cp-2", "cp-1", "cp-3"]);
    for quiet in [
        [whole; 3],
        [whole, (true, false, false), whole],
        [(true, true, false); 3],
    ] {
        assert_eq!(rke2(quiet).risks("-t 1.35"), [""; 0], "{quiet:?}");
        assert_eq!(order(&rke2(quiet)), THREE);
    }
}

#[test]
fn the_wait_for_a_server_with_only_etcd_is_for_its_node_and_needs_its_member() {
    for has_member in [false, true] {
        let dump = rke2([
            (true, false, false),
            (false, true, has_member),
            (false, true, true),
        ]);
        let runbook = dump.run("-t 1.35 -o runbook").stdout;
        assert!(
            runbook.contains(" node/cp-2=1.34") && !runbook.contains("control-plane,node/cp-2"),
            "{runbook}"
        );
        let ran = dump.run("wait node/cp-2=1.34");
        ran.ends(if has_member { 0 } else { 2 });
        assert_eq!(
            ran.stderr.contains("is not reached: etcd is missing on cp-2"),
            !has_member,
            "{}",
            ran.stderr
        );
    }
}
