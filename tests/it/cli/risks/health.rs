//! Clusters that are not well: what the report says, and what `save` keeps of it.

use serde_json::{Value, json};

use super::{Dump, texts};
use crate::support::objects::{Object, cluster_operator, control_plane_node, kube_proxy, node};

pub(super) const VERSION: &str = "v1.34.2";

/// Two control-plane hosts and two workers. `change` gets every object.
pub(super) fn cluster(change: impl Fn(Object) -> Object) -> Dump {
    let mut objects = [
        control_plane_node("cp-1", VERSION),
        control_plane_node("cp-2", VERSION),
    ]
    .concat();
    for name in ["w-1", "w-2"] {
        objects.extend([node(name, VERSION), kube_proxy(name, VERSION)]);
    }
    Dump::of(VERSION, objects.into_iter().map(|object| change(object).json))
}

pub(super) fn with(name: &str, change: impl Fn(Object) -> Object) -> Dump {
    cluster(|object| {
        if object.name() == name {
            change(object)
        } else {
            object
        }
    })
}

fn first_line(dump: &Dump, flags: &str) -> String {
    dump.run(flags).stdout.lines().next().unwrap().to_owned()
}

#[test]
fn a_healthy_cluster_has_no_risk() {
    for flags in ["", "--target 1.35 --finish-nodes"] {
        assert_eq!(cluster(|object| object).risks(flags), [""; 0]);
    }
}

#[test]
fn a_control_plane_that_is_not_well_is_named_with_and_without_a_target() {
    for (dump, title, command) in [
        (
            with("cp-2", Object::switched_off),
            "control plane node cp-2 is NotReady",
            "kubectl describe node/cp-2",
        ),
        (
            with("kube-scheduler-cp-1", Object::crash_looping),
            "kube-scheduler on cp-1 does not run (CrashLoopBackOff, 4 restarts)",
            "kubectl logs pod/kube-scheduler-cp-1 -n kube-system -c kube-scheduler",
        ),
        (
            with("kube-apiserver-cp-2", Object::unready),
            "kube-apiserver on cp-2 is not ready",
            "kubectl logs pod/kube-apiserver-cp-2 -n kube-system -c kube-apiserver",
        ),
    ] {
        for flags in ["", "--target 1.35", "--target 1.35 --exclude node/cp-2"] {
            assert_eq!(dump.risks(flags), [title]);
            assert!(
                first_line(&dump, flags).contains(title),
                "{}",
                first_line(&dump, flags)
            );
            // The verdict is about skew.
            dump.run(flags).ends(0);
            dump.run(&format!("{flags} --fail-on-risk")).ends(2);
        }
        let runbook = dump.run("--target 1.35 -o runbook").stdout;
        let (_, step) = runbook.split_once("## Step 1").unwrap();
        assert!(step.contains(title) && step.contains(command), "{runbook}");
    }
}

#[test]
fn a_pod_that_never_started_is_named_with_the_command_for_its_events() {
    let dump = with("kube-scheduler-cp-1", Object::never_pulled);
    assert_eq!(
        dump.risks(""),
        ["kube-scheduler on cp-1 does not run (ImagePullBackOff)"]
    );
    assert!(
        dump.run("--details")
            .stdout
            .contains("kubectl describe pod/kube-scheduler-cp-1 -n kube-system")
    );
}

#[test]
fn a_sidecar_and_a_status_that_says_nothing_claim_nothing() {
    let sidecar = with("kube-scheduler-cp-1", |mut pod| {
        let status =
            json!({"name": "helper", "ready": false, "state": {"waiting": {"reason": "CrashLoopBackOff"}}});
        pod.json["status"]["containerStatuses"]
            .as_array_mut()
            .unwrap()
            .insert(0, status);
        pod
    });
    // As a file of the form v2 has a crash loop.
    let older = with("kube-scheduler-cp-1", |pod| {
        let status = json!({"name": "kube-scheduler", "state": {"waiting": {}}, "restartCount": 4});
        pod.with("/status/containerStatuses/0", status)
    });
    for dump in [sidecar, older] {
        assert_eq!(dump.risks(""), [""; 0]);
        assert_eq!(dump.saved("").risks(""), [""; 0]);
    }
}

#[test]
fn a_dead_host_is_a_risk_of_the_step_that_needs_it() {
    const STALLS: &str = "node w-2 is NotReady, which stalls the update of DaemonSet kube-proxy";
    let dead = |version: &'static str| with("w-2", move |_| node("w-2", version).switched_off());
    let upgraded = dead("v1.31.0").report("--target 1.35");
    assert_eq!(
        texts(&upgraded["risks"], "title"),
        ["node w-2 is NotReady, and cannot be drained or upgraded"]
    );
    assert_eq!(upgraded["risks"][0]["steps"], json!([1]));

    assert_eq!(dead(VERSION).risks(""), [""; 0]);
    assert_eq!(
        dead(VERSION).risks("--target 1.35"),
        [""; 0],
        "no step moves the DaemonSet"
    );
    for flags in ["", "--exclude node/w-2"] {
        let risks = dead(VERSION).risks(&format!("--target 1.38 {flags}"));
        assert_eq!(risks.contains(&STALLS.to_owned()), !flags.is_empty(), "{risks:?}");
    }

    let under_way = cluster(|object| match object.name() {
        "w-2" => object.switched_off(),
        "kube-proxy-w-2" => object.terminating(),
        _ => object,
    });
    assert_eq!(under_way.risks(""), [STALLS]);
}

fn openshift(kind: &str, status: &str) -> Dump {
    openshift_operator("machine-config", kind, status, false)
}

fn openshift_operator(name: &str, kind: &str, status: &str, is_progressing: bool) -> Dump {
    let condition =
        json!({"type": kind, "status": status, "reason": "PoolsBroken", "message": "pool acme\nis broken"});
    let own = cluster_operator(name, VERSION, is_progressing).with("/status/conditions/1", condition);
    let others = ["kube-apiserver", "kube-controller-manager", "kube-scheduler"]
        .into_iter()
        .filter(|other| *other != name)
        .map(|name| cluster_operator(name, VERSION, false));
    let node = node("a", VERSION).label("node.openshift.io/os_id", "rhcos");
    Dump::of(VERSION, others.chain([own, node]).map(|object| object.json))
}

#[test]
fn an_operator_that_stops_the_update_speaks_for_itself() {
    let title =
        |state| format!("ClusterOperator machine-config is {state} (PoolsBroken): pool acme is broken");
    for (kind, status, today, with_target) in [
        ("Degraded", "True", Some("Degraded"), Some("Degraded")),
        ("Upgradeable", "False", None, Some("not Upgradeable")),
        ("Available", "False", Some("not Available"), Some("not Available")),
        (
            "Available",
            "Unknown",
            Some("not Available"),
            Some("not Available"),
        ),
        ("Available", "True", None, None),
        ("Degraded", "Unknown", None, None),
        ("Degraded", "False", None, None),
        ("Upgradeable", "Unknown", None, None),
    ] {
        let dump = openshift(kind, status);
        assert_eq!(dump.risks(""), Vec::from_iter(today.map(title)));
        assert_eq!(dump.risks("--target 1.34.5"), Vec::from_iter(today.map(title)));
        assert_eq!(
            dump.risks("--target 1.35"),
            Vec::from_iter(with_target.map(title))
        );
    }
}

#[test]
fn an_operator_that_is_deploying_need_not_be_available() {
    let dump = openshift_operator("kube-storage-version-migrator", "Available", "False", true);
    assert_eq!(dump.risks(""), [""; 0]);
    assert_eq!(dump.saved("").risks(""), [""; 0]);
}

#[test]
fn save_keeps_states_and_reasons_and_redact_keeps_no_message() {
    for (dump, reason) in [
        (
            with("kube-scheduler-cp-1", Object::crash_looping),
            "(CrashLoopBackOff, 4 restarts)",
        ),
        (with("kube-scheduler-cp-1", Object::unready), "is not ready"),
        (
            openshift_operator("kube-scheduler", "Degraded", "True", false),
            "is Degraded (PoolsBroken)",
        ),
        // The reason goes with the name.
        (openshift("Upgradeable", "False"), "is not Upgradeable"),
        (openshift("Degraded", "True"), "is Degraded"),
        (openshift("Available", "False"), "is not Available"),
        (openshift("Available", "Unknown"), "is not Available"),
    ] {
        let risks = |dump: &Dump| dump.risks("--target 1.35");
        assert_eq!(risks(&dump.saved("")), risks(&dump));
        let redacted = dump.saved("--redact");
        assert!(risks(&redacted)[0].ends_with(reason), "{:?}", risks(&redacted));
        assert!(!redacted.text().contains("acme"));
    }
}

/// A saved file with these budgets, as `save --check-drains` writes them.
pub(crate) fn with_budgets(dump: &Dump, budgets: &Value) -> Dump {
    let saved = dump.saved("");
    let text = saved
        .text()
        .replace(r#""extras":{"#, &format!(r#""extras":{{"budgets":{budgets},"#));
    saved.write("dump.json", &text);
    saved
}

#[test]
fn the_budgets_of_an_operator_share_one_risk_that_never_says_to_relax_them() {
    let budget = |name: &str, node: &str| json!({"namespace": "acme", "name": name, "nodes": [node]});
    let dump = with_budgets(
        &cluster(|object| object),
        &json!([
            budget("instance-manager-acme1", "w-1"),
            budget("instance-manager-acme2", "w-2"),
            budget("acme-primary", "w-1"),
        ]),
    );
    let redacted = dump.saved("--redact");
    assert!(!redacted.text().contains("acme"));
    for dump in [dump, redacted] {
        let risks = &dump.report("--target 1.35 --finish-nodes")["risks"];
        assert_eq!(texts(risks, "key"), ["drain/disruption-budget"; 2]);
        let titles = texts(risks, "title");
        assert!(
            titles[0].starts_with("Longhorn") && titles[1].contains("CloudNativePG"),
            "{titles:?}"
        );
        assert_eq!(risks[0]["nodes"].as_array().unwrap().len(), 2);
        assert!(
            texts(risks, "remediation")
                .iter()
                .all(|text| !text.contains("relax"))
        );
    }
}

#[test]
fn the_footer_names_drains_where_the_plan_has_some_and_they_were_not_checked() {
    let footer = |dump: &Dump, flags| dump.run(flags).stdout.lines().last().unwrap().to_owned();
    let unchecked = cluster(|object| object);
    assert!(
        unchecked
            .run("--target 1.35 --finish-nodes")
            .stdout
            .contains("add-ons, drains")
    );
    assert!(footer(&unchecked, "--target 1.35").ends_with("add-ons"));
    assert!(
        !with_budgets(&cluster(|object| object), &json!([]))
            .run("--target 1.35 --finish-nodes")
            .stdout
            .contains("drains")
    );
}

#[test]
fn risks_of_node_images_need_no_plan() {
    let table = |version: &str, image: &str| {
        let dump = Dump(tempfile::tempdir().unwrap());
        let head =
            "NAME STATUS ROLES AGE VERSION INTERNAL-IP EXTERNAL-IP OS-IMAGE KERNEL-VERSION CONTAINER-RUNTIME";
        dump.write(
            "dump.json",
            &format!(
                "{head}\na Ready <none> 5d {version} 192.0.2.1 <none> {image} 5.14.0 containerd://2.1.4\n"
            ),
        );
        dump
    };
    let amazon = |minor| table(&format!("v1.{minor}.7-eks-3abbec1"), "Amazon Linux 2");
    let sles = |pack| table("v1.34.1", &format!("SUSE Linux Enterprise Server 15 SP{pack}"));
    for (dump, flags, key) in [
        (
            amazon(32),
            "1.32 --target next --finish-nodes",
            Some("node-image/last-minor"),
        ),
        (amazon(32), "1.32 --target next", None),
        (amazon(31), "1.34 --target next", Some("node-image/last-minor")),
        (amazon(29), "1.32 --target next", None),
        (
            table("v1.34.1", "Talos (v1.11.6)"),
            "1.34 --target next --finish-nodes",
            Some("node-image/last-minor"),
        ),
        (
            table("v1.34.1", "Talos (v1.12.0)"),
            "1.34 --target next --finish-nodes",
            None,
        ),
        (
            sles(5),
            "1.34 --target next --finish-nodes",
            Some("node-image/cgroup-v1"),
        ),
        (sles(6), "1.34 --target next --finish-nodes", None),
    ] {
        let report = dump.report(&format!("--server-version {flags}"));
        assert!(report["plan"].is_null());
        assert_eq!(
            texts(&report["risks"], "key"),
            Vec::from_iter(key),
            "{}{flags}",
            dump.text()
        );
    }
}

#[test]
fn only_a_typed_check_of_drains_that_did_not_happen_is_a_warning() {
    let unchecked = cluster(|object| object);
    let checked = with_budgets(&unchecked, &json!([]));
    for (words, start) in [
        ("-t 1.35 --finish-nodes --fail-on-risk -q", "Warning"),
        ("-t 1.35 --finish-nodes -o runbook", "Warning"),
        ("-t 1.35 --each -q", "dump.json"),
        ("save -", "Warning"),
    ] {
        let typed = format!("{words} --check-drains");
        let ran = unchecked.run(&typed);
        ran.ends(if words.contains("--fail-on-risk") { 2 } else { 0 });
        assert!(
            ran.stderr.contains(&format!("{start}: drains not checked: ")),
            "{}",
            ran.stderr
        );
        assert_eq!(
            [unchecked.run(words).stderr, checked.run(&typed).stderr],
            ["", ""]
        );
    }
}

#[test]
fn the_closing_check_claims_nothing_of_add_ons() {
    let mut dns = crate::support::objects::pod("coredns-2", "w-1", "coredns", "acme/coredns:v1.12.0").json;
    dns["status"] = json!({"phase": "Pending"});
    let dump = Dump::of(VERSION, [node("w-1", VERSION).json, dns]);
    dump.run("-t 1.34 --verify").ends(0);
    let runbook = dump.run("-t 1.35 -o runbook").stdout;
    let closing = runbook.split_once("Verify the whole cluster").unwrap().1;
    let words = closing.split_whitespace().collect::<Vec<_>>().join(" ");
    assert!(
        words.contains("nodes, control plane and kube-proxy run"),
        "{closing}"
    );
    assert!(
        words.contains("Check workloads and add-ons (CoreDNS, CNI) yourself"),
        "{closing}"
    );
}

#[test]
fn an_operator_that_deploys_fails_only_the_last_check() {
    let deploying = openshift_operator("ingress", "Available", "False", true);
    assert_eq!(deploying.risks("-t 1.35"), [""; 0]);
    let ran = deploying.run("-t 1.34 --verify");
    ran.ends(2);
    assert!(
        ran.stdout.starts_with("NOT DONE") && ran.stdout.contains("check again in a minute"),
        "{}",
        ran.stdout
    );
    let unknown = openshift_operator("ingress", "Available", "Unknown", true);
    assert_eq!(unknown.risks("-t 1.35"), [""; 0]);
    unknown.run("-t 1.34 --verify").ends(2);
    openshift_operator("ingress", "Available", "True", true)
        .run("-t 1.34 --verify")
        .ends(0);
}
