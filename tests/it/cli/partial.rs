//! Dumps and files that show that something is missing: the gap, its words, what closes it, and that `save` keeps it.

use std::fs;

use serde_json::{Value, json};

use super::command::{Ran, command};
use crate::support::objects::{Object, kube_proxy, list, node, pod};

const TABLE: &str = "NAME STATUS ROLES AGE VERSION\nweb-0 Ready <none> 4d v1.35.2\n";

/// A directory with the pods of a cluster that is ready for 1.36.
struct Files(tempfile::TempDir);

impl Files {
    /// The pods are kube-proxies on these nodes.
    fn new(nodes: &[&str]) -> Self {
        let files = Self(tempfile::tempdir().unwrap());
        let proxies: Vec<_> = nodes.iter().map(|name| kube_proxy(name, "v1.35.2")).collect();
        files.objects("pods.json", &proxies);
        files
    }

    fn write(&self, name: &str, text: &str) {
        let path = self.0.path().join(name);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(path, text).unwrap();
    }

    fn read(&self, name: &str) -> String {
        fs::read_to_string(self.0.path().join(name)).unwrap()
    }

    fn objects(&self, name: &str, objects: &[Object]) {
        self.write(name, &format!("{:#}\n", list(objects)));
    }

    fn run(&self, words: &str) -> Ran {
        let mut command = command(words.split(' ').chain(["--server-version", "v1.35.3"]));
        Ran::of(command.current_dir(self.0.path()).output().unwrap())
    }

    /// The verdict for 1.36, and the gaps.
    fn check(&self, words: &str) -> (String, Vec<Value>) {
        let ran = self.run(&format!("--target 1.36 -o json {words}"));
        let report: Value = serde_json::from_str(&ran.stdout).unwrap_or_else(|_| panic!("{}", ran.stderr));
        let gaps = report["notAssessed"].as_array().unwrap().clone();
        (report["verdict"].as_str().unwrap().to_owned(), gaps)
    }

    #[track_caller]
    fn is_ready(&self, words: &str) {
        assert_eq!(self.check(words), ("ready".to_owned(), vec![]));
    }

    #[track_caller]
    fn is_unknown(&self, words: &str, reason: &str) {
        let (verdict, gaps) = self.check(words);
        let is_said =
            |gap: &Value| gap["required"] == true && gap["reason"].as_str().unwrap().contains(reason);
        assert!(
            verdict == "unknown" && gaps.iter().any(is_said),
            "{verdict} {gaps:#?}"
        );
    }
}

fn web(count: usize) -> Vec<Object> {
    (0..count)
        .map(|number| node(&format!("web-{number}"), "v1.35.2"))
        .collect()
}

#[test]
fn a_node_that_only_its_kube_proxy_shows_is_a_gap_that_exclude_closes() {
    let files = Files::new(&["web-0", "gpu-1"]);
    files.objects("8.json", &web(8));
    let dump = "-f 8.json -f pods.json";
    files.is_unknown(dump, "pods run on 1 node that the dump lacks (gpu-1)");
    files.is_ready(&format!("{dump} --exclude node/gpu-1"));
    files
        .run(&format!("{dump} --exclude node/gpu-2"))
        .fails("matches nothing");
    files.run(&format!("wait nodes=1.35 {dump}")).ends(2);
    files
        .run(&format!("wait nodes=1.35 {dump} --exclude node/gpu-1"))
        .ends(0);
    let plan = files.run(&format!("{dump} --target 1.36 -o json")).stdout;
    assert!(serde_json::from_str::<Value>(&plan).unwrap()["plan"].is_object());

    // An autoscaler may have removed one node of ten, but a table may have lost its row.
    files.objects("9.json", &web(9));
    let (verdict, gaps) = files.check("-f 9.json -f pods.json");
    assert_eq!(
        (verdict.as_str(), &gaps[0]["objects"]),
        ("ready", &json!(["node/gpu-1"]))
    );
    files.run("wait nodes=1.35 -f 9.json -f pods.json").ends(0);
    let rows: Vec<String> = (1..20)
        .map(|it| format!("web-{it} Ready <none> 4d v1.35.2\n"))
        .collect();
    files.write("table", &format!("{TABLE}{}", rows.concat()));
    files.is_unknown("-f table -f pods.json", "(gpu-1)");

    let leaving =
        kube_proxy("gpu-1", "v1.35.2").with("/metadata/deletionTimestamp", json!("2026-01-01T00:00:00Z"));
    files.objects("pods.json", &[leaving, kube_proxy("gpu-2", "v1.35.2").evicted()]);
    files.is_ready(dump);
}

#[test]
fn an_error_after_a_list_is_a_gap_unless_it_is_about_something_else() {
    let files = Files::new(&["web-0"]);
    let nodes = format!("{:#}\n", list(&web(1)));
    let status =
        |status| json!({"kind": "Status", "status": status, "message": "too old", "code": 410}).to_string();
    let dump = "-f nodes -f pods.json";
    for error in [
        "Error from server (Expired): too old",
        "Error from server (Forbidden): pods is forbidden: User \"ana\" cannot list",
        "$ kubectl get nodes -l pool=gpu\nUnable to connect to the server: EOF",
        &status("Failure"),
    ] {
        files.write("nodes", &format!("{nodes}{error}\n"));
        files.is_unknown(dump, "follows the Nodes or Pods");
        files.run(&format!("wait nodes=1.35 {dump}")).ends(2);
        files.write("nodes", &format!("{error}\n{nodes}"));
        files.is_ready(dump);
    }
    for other in [
        "Error from server (Forbidden): leases.coordination.k8s.io is forbidden: User \"ana\" cannot list",
        "Error from server (NotFound): pods \"web\" not found",
        "$ kubectl logs web\nError from server: dial tcp 192.0.2.1:10250: i/o timeout",
        "Error from server (ServiceUnavailable): the server is currently unable to handle the request (get nodes.metrics.k8s.io)",
        "Error from server (Forbidden): pods \"web\" is forbidden: User \"ana\" cannot get resource \"pods/log\"",
        &status("Success"),
    ] {
        files.write("nodes", &format!("{nodes}{other}\n"));
        files.is_ready(dump);
    }
}

#[test]
fn a_skipped_file_is_not_missed_once_it_is_named() {
    let files = Files::new(&["web-0"]);
    files.objects("d/a.json", &web(1));
    files.objects("d/b.txt", &web(2));
    files.is_unknown("-f d -f pods.json", "b.txt may hold Nodes or Pods");
    files.is_ready("-f d -f d/b.txt -f pods.json");
}

#[test]
fn a_saved_file_keeps_each_cause_and_a_redacted_one_none_of_its_texts() {
    let files = Files::new(&["web-0", "secret-1"]);
    files.write(
        "secret/table",
        &format!("{TABLE}...\nError from server: secret\n"),
    );
    files.objects("secret/more.txt", &web(2));
    let dump = "-f secret -f pods.json";
    let (_, gaps) = files.check(dump);
    assert_eq!(gaps.len(), 4, "{gaps:#?}");
    files.run(&format!("save plain.json {dump}")).ends(0);
    assert_eq!(files.check("-f plain.json").1, gaps);

    files.run(&format!("save shared.json --redact {dump}")).ends(0);
    assert!(!files.read("shared.json").contains("secret"));
    for reason in [
        "a line is not a whole row",
        "an error follows the Nodes or Pods",
        "1 file may hold Nodes or Pods and was not read, because of the ending",
        "pods run on 1 node that the dump lacks (node-1)",
    ] {
        files.is_unknown("-f shared.json", reason);
    }
    assert_eq!(files.check("-f shared.json --exclude node/node-1").1.len(), 3);
    files.objects("missing.json", &[node("secret-1", "v1.35.2")]);
    assert_eq!(files.check("-f plain.json -f missing.json").1.len(), 3);
}

#[test]
fn an_ellipsis_that_is_not_utf8_names_its_cause_also_in_a_saved_file() {
    let files = Files::new(&["web-0"]);
    fs::write(
        files.0.path().join("table"),
        [TABLE.as_bytes(), b"\x85\n"].concat(),
    )
    .unwrap();
    let dump = "-f table -f pods.json";
    files.is_unknown(dump, "1 line (table:3) with only bytes that are not UTF-8");
    files.run(&format!("save plain.json {dump}")).ends(0);
    assert_eq!(files.check("-f plain.json").1, files.check(dump).1);
    files.run(&format!("save shared.json --redact {dump}")).ends(0);
    files.is_unknown("-f shared.json", "save the file as UTF-8");
    files.objects("nodes.json", &web(1));
    files.is_ready(&format!("{dump} -f nodes.json"));
}

#[test]
fn a_saved_file_is_compared_with_its_count_of_nodes() {
    let files = Files::new(&["web-0"]);
    files.objects("nodes.json", &web(3));
    files.run("save saved.json -f nodes.json -f pods.json").ends(0);
    files.is_ready("-f saved.json");
    let saved = files.read("saved.json");
    let without = |word: &str| {
        saved
            .lines()
            .filter(|line| !line.contains(word))
            .collect::<Vec<_>>()
            .join("\n")
    };
    files.write("cut.json", &without("web-1"));
    files.is_unknown("-f cut.json", "the saved file counts 3 nodes and holds 2");
    files.run("save again.json --redact -f cut.json").ends(0);
    assert_eq!(files.check("-f again.json").1, files.check("-f cut.json").1);

    let mut empty: Value = serde_json::from_str(&saved).unwrap();
    (empty["items"], empty["kubectl-skew"]["nodes"]["read"]["listed"]) = (json!([]), json!(0));
    files.write("empty.json", &empty.to_string());
    files.is_unknown("-f empty.json", "no nodes are listed");
}

#[test]
fn a_minor_that_has_lost_its_zero_in_a_policy_file_is_a_gap() {
    let files = Files::new(&["web-0"]);
    files.objects("nodes.json", &web(1));
    let dump = "-f nodes.json -f pods.json --policy-file policy.yaml";
    for key in ["from", "to", "serverFrom", "serverTo"] {
        let policy =
            |minor| format!("name: acme\nlimits: [{{component: kubelet, older: 2, {key}: {minor}}}]\n");
        files.write("policy.yaml", &policy("1.4"));
        files.is_unknown(
            dump,
            &format!("{key}: 1.4, which is what YAML makes of an unquoted 1.40: quote it"),
        );
        files.run(dump).ends(2);
        files.write("policy.yaml", &policy("1.40"));
        files.is_ready(dump);
    }
}

#[test]
fn a_kube_proxy_without_an_image_is_a_required_gap() {
    let files = Files::new(&[]);
    files.objects("nodes.json", &web(1));
    let trimmed = pod("kube-proxy-a", "web-0", "", "").label("k8s-app", "kube-proxy");
    files.objects("pods.json", &[trimmed.with("/spec/containers", json!([]))]);
    files.is_unknown("-f nodes.json -f pods.json", "the pod shows no image");
}

#[test]
fn on_openshift_the_advice_for_missing_pods_names_its_namespaces() {
    let files = Files::new(&[]);
    let master = node("m", "v1.35.2").label("node.openshift.io/os_id", "rhcos");
    files.objects("nodes.json", &[master]);
    let dump = "-f nodes.json -f pods.json";
    let text = files.run(dump).stdout;
    let advice = "The dump has no pods of openshift-kube-apiserver, openshift-kube-controller-manager or \
                  openshift-kube-scheduler. Add them: kubectl get pods -A -o json > all-pods.json";
    assert!(text.contains(advice) && !text.contains("kube-system"), "{text}");
    files.is_unknown(dump, "no pods of namespaces openshift-kube-apiserver, ");

    let guard = pod("guard", "m", "guard", "guard:1").namespaced("openshift-kube-apiserver");
    files.objects("all-pods.json", &[guard]);
    let text = files.run(&format!("{dump} -f all-pods.json")).stdout;
    assert!(
        text.contains("get clusteroperators") && !text.contains("get pods"),
        "{text}"
    );
}

#[test]
fn the_advice_does_not_ask_again_for_an_empty_list_that_was_given() {
    let files = Files::new(&[]);
    files.objects("nodes.json", &web(1));
    let asked = "kubectl get pods -n kube-system -o json > pods.json";
    assert!(files.run("-f nodes.json").stdout.contains(asked));
    for depth in ["", " --details"] {
        let text = files.run(&format!("-f nodes.json -f ./pods.json{depth}")).stdout;
        assert!(
            text.contains("kubectl skew save - > saved.json") && !text.contains(asked),
            "{text}"
        );
    }
}

fn cilium(node: &str) -> Object {
    pod(&format!("cilium-{node}"), node, "cilium-agent", "cilium:v1.18.0").of_daemon_set("cilium")
}

#[test]
fn a_running_pod_of_any_daemon_set_shows_its_node() {
    let files = Files::new(&[]);
    files.objects("nodes.json", &web(1));
    let dump = "-f nodes.json -f pods.json";
    files.objects("pods.json", &[cilium("web-0"), cilium("gpu-1")]);
    files.is_unknown(dump, "pods run on 1 node that the dump lacks (gpu-1)");
    files.is_ready(&format!("{dump} --exclude node/gpu-1"));
    files.run(&format!("save saved.json {dump}")).ends(0);
    files.is_unknown("-f saved.json", "(gpu-1)");
    for quiet in [
        cilium("gpu-1").evicted(),
        cilium("gpu-1").terminating(),
        cilium("gpu-1").pending(),
        cilium("gpu-1").namespaced("monitoring"),
        pod("coredns-1", "gpu-1", "coredns", "coredns:v1.12.0"),
    ] {
        files.objects("pods.json", &[cilium("web-0"), quiet]);
        files.is_ready(dump);
    }
}

#[test]
fn a_list_that_is_cut_before_it_shows_other_objects_is_a_gap() {
    let files = Files::new(&["web-0"]);
    files.objects("d/web.json", &web(1));
    let dump = "-f d -f pods.json";
    let json = |item: &str| {
        (
            "d/gpu.json",
            format!("{{\n    \"apiVersion\": \"v1\",\n    \"items\": [{item}"),
        )
    };
    let yaml = |item: &str| ("d/gpu.yaml", format!("apiVersion: v1\nitems:\n{item}"));
    let cuts = [
        (json(""), true),
        (json(r#"{"apiVersion": "v"#), true),
        (json(r#"{"apiVersion": "v1", "kind"#), true),
        (json(r#"{"apiVersion": "v1", "kind": "No"#), true),
        (json(r#"{"apiVersion": "v1", "kind": "Pod", "meta"#), true),
        (yaml(""), true),
        (yaml("- apiVersion: v1\n"), true),
        (yaml("- apiVersion: v1\n  ki"), true),
        (yaml("- apiVersion: v1\n  kind: No"), true),
        (
            (
                "d/gpu.json",
                r#"{"kind": "NodeList", "apiVersion": "v1", "meta"#.to_owned(),
            ),
            true,
        ),
        (json(r#"{"apiVersion": "apps/v1", "kind"#), false),
        (json(r#"{"apiVersion": "v1", "data": {"a"#), false),
        (json(r#"{"apiVersion": "v1", "kind": "Service", "meta"#), false),
        (yaml("- apiVersion: v1\n  kind: Service\n"), false),
        (
            (
                "d/gpu.json",
                r#"{"kind": "EventList", "apiVersion": "v1", "items": ["#.to_owned(),
            ),
            false,
        ),
        (("d/gpu.json", r#"{"items": [{"#.to_owned()), false),
    ];
    for ((name, text), is_loss) in cuts {
        files.write(name, &text);
        assert_eq!(
            files.check(dump).0,
            if is_loss { "unknown" } else { "ready" },
            "{text}"
        );
        fs::remove_file(files.0.path().join(name)).unwrap();
    }
}

#[test]
fn an_empty_file_is_a_gap_only_in_a_folder_of_nodes_at_the_top() {
    let files = Files::new(&["web-0"]);
    files.objects("d/nodes/web-0.json", &web(1));
    for other in [
        "d/nodes/notes.txt",
        "d/nodes/gpu-1/stats.json",
        "d/longhorn/nodes/gpu-1.yaml",
        "d/gpu-1.json",
    ] {
        files.write(other, "");
    }
    files.is_ready("-f d -f pods.json");
    files.write("d/nodes/gpu-1.yaml", "\n");
    for folder in ["d", "d/", "./d", "d/nodes"] {
        files.is_unknown(
            &format!("-f {folder} -f pods.json"),
            "gpu-1.yaml may hold Nodes or Pods",
        );
    }
    files.is_ready("-f .");
}
