//! A kube-proxy or cloud-controller-manager outside kube-system, if the list of DaemonSets or of its pods fails.

use std::io::Write;
use std::process::{Output, Stdio};
use std::sync::{Arc, Mutex};

use serde_json::{Value, json};

use super::status;
use crate::support::fake_apiserver::{DAEMON_SETS, Reply, Server};
use crate::support::objects::{Object, control_plane_node, daemon_set, kube_proxy, node};
use crate::support::process::isolated;
use crate::support::report::Report;

const MANAGER: &str = "registry.k8s.io/provider-os/openstack-cloud-controller-manager";
const PROXY: &str = "registry.k8s.io/kube-proxy";
const PODS: &str = "/api/v1/namespaces/add-ons/pods";

/// A cluster at 1.35 whose worker has no kube-proxy in kube-system.
fn cluster() -> Vec<Object> {
    let mut objects = control_plane_node("cp-1", "v1.35.1");
    objects.push(node("w-1", "v1.35.1"));
    objects
}

/// A `DaemonSet` on the worker, with these changes to its status.
fn add_on(image: &str, minor: u16, status: &Value) -> Vec<Object> {
    let mut objects = daemon_set(
        ("add-ons", "add-on"),
        &["w-1"],
        &format!("{image}:v1.{minor}.1"),
        &[],
    );
    for (field, value) in status.as_object().unwrap() {
        objects[0].json["status"][field] = value.clone();
    }
    objects
}

struct Cluster {
    server: Server,
    /// The targets of the requests so far.
    asked: Arc<Mutex<Vec<String>>>,
}

/// Serves the objects, and answers the requests for one path with a status code.
fn serve(objects: &[Vec<Object>], (failing, code): (&'static str, u16)) -> Cluster {
    let (objects, asked) = (objects.concat(), Arc::<Mutex<Vec<String>>>::default());
    let log = Arc::clone(&asked);
    let server = Server::start(move |target| {
        log.lock().unwrap().push(target.to_owned());
        let path = target.split('?').next().unwrap();
        let kind = match path.rsplit('/').next().unwrap() {
            _ if path == failing => return status(code),
            "version" => return Reply::json(200, r#"{"gitVersion":"v1.35.1"}"#),
            "nodes" => "Node",
            "pods" => "Pod",
            "leases" => "Lease",
            _ => "DaemonSet",
        };
        let is_listed = |it: &&Object| it.kind() == kind && (path == DAEMON_SETS || it.collection() == path);
        let items: Vec<&Value> = objects.iter().filter(is_listed).map(|it| &it.json).collect();
        Reply::json(
            200,
            json!({"kind": format!("{kind}List"), "items": items}).to_string(),
        )
    });
    Cluster { server, asked }
}

const NO_FAULT: (&str, u16) = ("", 200);
const REPORT: &str = "--target 1.36 -o json";

fn report(ran: &Output) -> Report {
    Report {
        json: serde_json::from_slice(&ran.stdout).unwrap_or_else(|_| panic!("{ran:?}")),
        code: ran.status.code(),
    }
}

impl Cluster {
    fn run(&self, words: &str) -> Output {
        let mut command = isolated();
        command
            .args(words.split(' '))
            .args(["--server", &self.server.address()]);
        command.stdin(Stdio::null()).output().unwrap()
    }

    /// The report for 1.36. The saved file must have the same verdict and gaps, also if it is redacted.
    fn report(&self) -> Report {
        let live = report(&self.run(REPORT));
        for save in ["save -", "save - --redact"] {
            let mut command = isolated();
            command.args(REPORT.split(' ')).args(["-f", "-"]);
            let mut child = command
                .stdin(Stdio::piped())
                .stdout(Stdio::piped())
                .spawn()
                .unwrap();
            child
                .stdin
                .take()
                .unwrap()
                .write_all(&self.run(save).stdout)
                .unwrap();
            let saved = report(&child.wait_with_output().unwrap());
            assert_eq!(
                (saved.verdict(), saved.gaps()),
                (live.verdict(), live.gaps()),
                "{save}"
            );
        }
        live
    }

    /// The exit code of a wait that looks once, and what it says at the end.
    fn wait(&self, condition: &str) -> (Option<i32>, String) {
        let ran = self.run(&format!("wait {condition} --timeout 0"));
        (ran.status.code(), String::from_utf8(ran.stderr).unwrap())
    }

    #[track_caller]
    fn wait_needs(&self, condition: &str, permission: &str) {
        let (code, told) = self.wait(condition);
        let needs = format!("needs the permission to list {permission}\n");
        assert!(
            code == Some(2) && told.ends_with(&needs),
            "{condition}: {code:?} {told}"
        );
    }
}

#[test]
fn only_the_pods_of_a_components_daemon_set_are_listed() {
    let others = [
        daemon_set(("logs", "agent"), &["w-1"], "r.io/agent:v1.30.0", &[]),
        daemon_set(
            ("ops", "pull"),
            &["w-1"],
            &format!("{PROXY}:v1.30.0"),
            &["sleep", "1d"],
        ),
    ];
    let paths_outside = |own: Vec<Object>, words: &str| {
        let cluster = serve(&[cluster(), others.concat(), own], NO_FAULT);
        cluster.run(words);
        let asked = cluster.asked.lock().unwrap().clone().into_iter();
        let outside = asked.filter(|it| {
            it.starts_with(DAEMON_SETS) || it.contains("/pods") && !it.contains("/kube-system/")
        });
        outside
            .map(|it| it.split("&limit").next().unwrap().to_owned())
            .collect::<Vec<_>>()
    };
    let list = format!("{DAEMON_SETS}?fieldSelector=metadata.namespace%21%3Dkube-system");
    assert_eq!(paths_outside(Vec::new(), REPORT), [list.as_str()]);
    let manager = || add_on(MANAGER, 31, &json!({}));
    assert_eq!(
        paths_outside(manager(), REPORT),
        [list, format!("{PODS}?labelSelector=app%3Dadd-on")]
    );
    let hosted = paths_outside(manager(), "-n tenant");
    assert!(
        matches!(&hosted[..], [only] if only.starts_with("/api/v1/namespaces/tenant/pods")),
        "{hosted:?}"
    );
}

#[test]
fn a_refused_list_is_an_optional_gap_and_a_failed_one_is_required() {
    let objects = [cluster(), add_on(MANAGER, 31, &json!({}))];
    assert_eq!(serve(&objects, NO_FAULT).report().verdict(), ("blocked", Some(2)));

    let refused = serve(&objects, (DAEMON_SETS, 403));
    let report = refused.report();
    assert_eq!(report.verdict(), ("ready", Some(0)));
    assert_eq!(report.gaps(), [("versions", false, vec!["daemonsets"])]);
    let grant = report.text("/notAssessed/0/grant/command");
    assert!(
        grant.contains("clusterrole") && grant.contains("--resource=daemonsets.apps"),
        "{grant}"
    );
    for condition in ["cloud-controller-manager=1.31", "daemonset/add-on=1.31"] {
        refused.wait_needs(condition, "daemonsets.apps");
    }
    assert_eq!(refused.wait("control-plane=1.35").0, Some(0));

    let failed = serve(&objects, (DAEMON_SETS, 500));
    let report = failed.report();
    assert_eq!(report.verdict(), ("unknown", Some(2)));
    assert_eq!(report.gaps(), [("versions", true, vec!["daemonsets"])]);
    assert_eq!(failed.wait("kube-proxy=1.35").0, Some(2));
    assert_eq!(failed.wait("nodes=1.35").0, Some(0));
}

#[test]
fn without_the_list_a_wait_does_not_pass_for_a_node_whose_kube_proxy_it_cannot_see() {
    let refused = serve(&[cluster(), add_on(PROXY, 34, &json!({}))], (DAEMON_SETS, 403));
    for condition in ["kube-proxy=1.35", "daemonset/kube-proxy=1.35"] {
        refused.wait_needs(condition, "daemonsets.apps");
    }
    for other_nodes in ["kube-proxy,node/cp-1=1.35", "kube-proxy=1.35 --exclude node/w-1"] {
        assert_eq!(refused.wait(other_nodes).0, Some(0), "{other_nodes}");
    }
    let worker = || node("w-1", "v1.35.1");
    for (quiet, fault) in [
        (vec![worker(), kube_proxy("w-1", "v1.35.1")], (DAEMON_SETS, 403)),
        (
            vec![
                worker()
                    .with("/status/nodeInfo/operatingSystem", "windows".into())
                    .label("kubernetes.io/os", "windows"),
            ],
            (DAEMON_SETS, 403),
        ),
        (
            vec![worker().label("io.cilium.migration/kube-proxy-replacement", "true")],
            (DAEMON_SETS, 403),
        ),
        (vec![worker().switched_off()], (DAEMON_SETS, 403)),
        (
            vec![worker().with("/status/conditions", json!([]))],
            (DAEMON_SETS, 403),
        ),
        (
            vec![worker().tainted("ToBeDeletedByClusterAutoscaler")],
            (DAEMON_SETS, 403),
        ),
        (vec![worker()], NO_FAULT),
    ] {
        let (code, told) =
            serve(&[control_plane_node("cp-1", "v1.35.1"), quiet], fault).wait("kube-proxy=1.35");
        assert_eq!(code, Some(0), "{told}");
    }
}

#[test]
fn under_a_managed_control_plane_neither_is_a_gap() {
    let eks = [vec![
        node("w-1", "v1.35.1-eks-1234567").eks_pool("web"),
        kube_proxy("w-1", "v1.35.1"),
    ]];
    for code in [403, 500] {
        let cluster = serve(&eks, (DAEMON_SETS, code));
        let report = cluster.report();
        assert_eq!(
            (report.verdict(), report.gaps()),
            (("ready", Some(0)), vec![]),
            "{code}"
        );
        assert_eq!(cluster.wait("kube-proxy=1.35").0, Some(0), "{code}");
        assert_eq!(
            String::from_utf8_lossy(&cluster.run("save -").stderr),
            "",
            "{code}"
        );
    }
    serve(&eks, (DAEMON_SETS, 403)).wait_needs("daemonset/add-on=1.35", "daemonsets.apps");
    let without_kube_proxy = vec![node("w-2", "v1.35.1-eks-1234567").eks_pool("web")];
    let (code, told) = serve(&[eks.concat(), without_kube_proxy], (DAEMON_SETS, 403)).wait("kube-proxy=1.35");
    assert_eq!(code, Some(0), "{told}");
}

#[test]
fn without_its_pods_an_updated_manager_is_judged_by_its_template() {
    let serve = |minor, status| serve(&[cluster(), add_on(MANAGER, minor, &status)], (PODS, 403));
    for (minor, verdict, code) in [(31, "blocked", 2), (35, "ready", 0)] {
        let cluster = serve(minor, json!({}));
        let report = cluster.report();
        assert_eq!((report.verdict(), report.gaps()), ((verdict, Some(code)), vec![]));
        assert_eq!(cluster.wait("cloud-controller-manager=1.35").0, Some(code));
    }
    let (code, told) = serve(35, json!({"numberReady": 0})).wait("cloud-controller-manager=1.35");
    assert!(
        code == Some(2) && told.contains("daemonset/add-on is not ready"),
        "{told}"
    );
}

#[test]
fn a_template_is_done_only_while_all_its_pods_are_ready() {
    for (ready, code) in [(1, 0), (0, 2)] {
        let own = add_on(MANAGER, 35, &json!({"numberReady": ready}));
        let ran = serve(&[cluster(), own], (PODS, 403)).run("--target 1.35 --verify");
        let told = String::from_utf8_lossy(&ran.stdout);
        let names_it = told.contains("daemonset/add-on is not ready");
        assert_eq!((ran.status.code(), names_it), (Some(code), ready == 0), "{told}");
    }
}

#[test]
fn an_old_pod_is_found_below_a_template_without_a_version() {
    let mut own = add_on(PROXY, 31, &json!({"updatedNumberScheduled": 0}));
    own[0].json["spec"]["template"]["spec"]["containers"][0]["image"] =
        format!("{PROXY}@sha256:{:064}", 0).into();
    assert_eq!(
        serve(&[cluster(), own], NO_FAULT).report().verdict(),
        ("blocked", Some(2))
    );
}

#[test]
fn without_its_pods_a_kube_proxy_or_a_rollout_is_a_required_gap() {
    for (image, selector, updated) in [
        (MANAGER, "cloud-controller-manager", 0),
        (PROXY, "kube-proxy", 0),
        (PROXY, "kube-proxy", 1),
    ] {
        let rolling = add_on(image, 35, &json!({"updatedNumberScheduled": updated}));
        let cluster = serve(&[cluster(), rolling], (PODS, 403));
        let report = cluster.report();
        assert_eq!(report.verdict(), ("unknown", Some(2)));
        assert_eq!(report.gaps(), [("versions", true, vec![])]);
        let grant = report.text("/notAssessed/0/grant/command");
        assert!(
            grant.contains(" -n add-ons --verb=list --resource=pods "),
            "{grant}"
        );
        cluster.wait_needs(&format!("{selector}=1.35"), "pods in namespace add-ons");
        assert_eq!(cluster.wait("nodes=1.35 daemonset/kube-proxy=1.35").0, Some(0));
    }
}

#[test]
fn a_daemon_set_none_of_whose_pods_could_count_needs_no_permission() {
    let empty = daemon_set(("add-ons", "add-on"), &[], &format!("{MANAGER}:v1.31.1"), &[]);
    let beside_own = |status| [vec![kube_proxy("w-1", "v1.35.1")], add_on(PROXY, 31, &status)].concat();
    for own in [
        empty,
        beside_own(json!({})),
        beside_own(json!({"updatedNumberScheduled": 0})),
    ] {
        let report = serve(&[cluster(), own], (PODS, 403)).report();
        assert_eq!((report.verdict(), report.gaps()), (("ready", Some(0)), vec![]));
    }
}
