//! A whole dump of a healthy cluster is ready without a gap, whatever ordinary files or texts are beside it. This is the
//! opposite of [`losses`](super::losses): a reader that finds a loss everywhere passes that too.

use std::fs;

use kubectl_skew::{Options, Snapshot, Verdict, judge};
use proptest::prelude::*;
use proptest::sample::{Index, select};
use serde_json::{Value, json};

use crate::cli::command::{on_dump, skew};
use crate::support::objects::{Object, kube_proxy, list, node, pod};
use crate::support::random;
use crate::support::zip::plain_zip;

const NAMES: [&str; 3] = ["cp-1", "ip-10-0-0-7.ec2.internal", "web-2"];

/// The name of a file, and its text.
type File = (String, String);

#[derive(Clone, Copy, Debug)]
enum Form {
    Json,
    YamlList,
    YamlStream,
    Table,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Packing {
    Folder,
    Tar,
    Zip,
    Stream,
}

const FORMS: [Form; 4] = [Form::Json, Form::YamlList, Form::YamlStream, Form::Table];
const PACKINGS: [Packing; 4] = [Packing::Folder, Packing::Tar, Packing::Zip, Packing::Stream];

fn yaml(value: &Value) -> String {
    serde_saphyr::to_string(value).unwrap()
}

fn nodes() -> Vec<Object> {
    NAMES.map(|name| node(name, "v1.35.2")).to_vec()
}

fn pods() -> Vec<Object> {
    let mut pods = NAMES.map(|name| kube_proxy(name, "v1.35.2")).to_vec();
    pods.push(pod("web", NAMES[2], "web", "nginx:1").namespaced("shop"));
    pods
}

fn table() -> String {
    let rows = NAMES.map(|name| format!("{name}   Ready   <none>   41d   v1.35.2\n"));
    format!("NAME   STATUS   ROLES   AGE   VERSION\n{}", rows.concat())
}

/// The files of the dump. A list has lost its last line break, as in a clipboard.
fn dump(form: Form) -> Vec<File> {
    let file = |name: &str, objects: &[Object]| match form {
        Form::Table if name == "nodes" => (name.to_owned(), table()),
        Form::Json | Form::Table => (format!("{name}.json"), format!("{:#}", list(objects))),
        Form::YamlList => {
            let items = yaml(&json!({"items": list(objects)["items"]}));
            (
                format!("{name}.yaml"),
                format!("apiVersion: v1\n{items}kind: List"),
            )
        }
        Form::YamlStream => {
            let documents: Vec<String> = objects.iter().map(|object| yaml(&object.json)).collect();
            (format!("{name}.yaml"), documents.join("---\n"))
        }
    };
    let version = ("version.txt".to_owned(), "Server Version: v1.35.3\n".to_owned());
    vec![file("nodes", &nodes()), file("pods", &pods()), version]
}

fn owned<const N: usize>(files: [(&str, &str); N]) -> Vec<File> {
    files
        .map(|(name, text)| (name.to_owned(), text.to_owned()))
        .to_vec()
}

/// What may be in a file of its own, or in one stream with the dump.
fn texts() -> Vec<File> {
    let old = node("old", "v1.28.0").json;
    let named = json!({"name": "x"});
    let map =
        json!({"apiVersion": "v1", "kind": "ConfigMap", "metadata": named, "data": {"node": yaml(&old)}});
    let machine = json!({"apiVersion": "cluster.x-k8s.io/v1beta1", "kind": "Machine", "metadata": named, "status": old["status"]});
    let patch = Value::from(json!({"status": pods()[0].json["status"]}).to_string());
    let event = json!({"apiVersion": "v1", "kind": "Event", "metadata": named, "message": patch});
    owned([
        // Manifests.
        (
            "web.yaml",
            "apiVersion: v1\nkind: Service\nmetadata:\n  name: web\nspec:\n  ports:\n  - port: 80",
        ),
        (
            "ns.yaml",
            "apiVersion: v1\nkind: Namespace\nmetadata:\n  name: shop",
        ),
        (
            "debug-pods.yaml",
            "apiVersion: v1\nkind: Pod\nmetadata:\n  name: debug\nspec:\n  containers:\n  - image: busybox",
        ),
        ("map.yaml", &yaml(&map)),
        ("machines.json", &machine.to_string()),
        ("event.json", &event.to_string()),
        // Empty lists.
        (
            "jobs.json",
            r#"{"apiVersion": "v1", "items": [], "kind": "List"}"#,
        ),
        ("events.yaml", "apiVersion: v1\nitems: []\nkind: EventList"),
        // Logs.
        (
            "kubelet",
            &format!("E0301 10:00:00.1 7 status.go:9] failed to patch status {patch}\n"),
        ),
        (
            "web/logs.txt",
            &format!("==== START logs of web ====\n{old}\n==== END logs of web ====\n"),
        ),
        // Copies.
        ("again.json", &list(&nodes()).to_string()),
        ("nodes-yaml.txt", &yaml(&list(&nodes()))),
        ("pods.out", &format!("{:#}\n", list(&pods()))),
        (
            "session.txt",
            &format!("❯ kubectl get nodes\n{}~/prod main*\n❯ exit\nlogout\n", table()),
        ),
        (
            "ansible.json",
            &json!({"rc": 0, "stdout": format!("{:#}", list(&nodes()))}).to_string(),
        ),
        // Errors of other commands.
        (
            "top-nodes.txt",
            "Error from server (ServiceUnavailable): the server is currently unable to handle the request (get nodes.metrics.k8s.io)\n",
        ),
        (
            "pods-log",
            "Error from server (Forbidden): pods \"web\" is forbidden: User \"ana\" cannot get resource \"pods/log\"\n",
        ),
        (
            "apply.out",
            "Error from server (Invalid): error when applying patch: {\"metadata\":{\"name\":\"web\"}}\n",
        ),
        (
            "leases.json",
            "Error from server (Forbidden): leases.coordination.k8s.io is forbidden\n",
        ),
        (
            "notes.md",
            "All nodes are Ready on v1.35.2, says .status.nodeInfo.kubeletVersion.\n",
        ),
    ])
}

/// What is ordinary only as a file of its own.
fn files() -> Vec<File> {
    let attributes = "\0\x05\x16\x07\0\x02\0\0Mac OS X        \0\x02\0\0\0\tATTR\0\0com.apple.provenance\0";
    owned([
        ("._nodes.json", attributes),
        ("kube-system/._pods.yaml", attributes),
        ("__MACOSX/dump/._nodes.json", attributes),
        ("__MACOSX/dump/._pods", ""),
        (".DS_Store", "\0\0\0\x01Bud1"),
        ("metrics/top-nodes.txt", ""),
        ("failed-pods.txt", "\n"),
        ("podsecuritypolicies.json", ""),
        ("nodes.longhorn.io.yaml", ""),
        ("nodes.err", ""),
        ("hosts/nodes.yaml", "all:\n  hosts:\n    web-9:\n"),
        ("plan/nodes.yaml", "apiVersion: v1\nnodes:\n- web-9"),
        ("chart/Chart.yaml", "apiVersion: v2\nname: web"),
        (
            "chart/pods.yaml",
            "apiVersion: v1\nkind: Pod\nmetadata:\n  name: {{ .Release.Name }}\n",
        ),
        (
            "managers.yaml",
            "- apiVersion: longhorn.io/v1beta1\n  metadata:\n    ownerReferences:\n    - apiVersion: v1\n      kind: Node\n      \
             name: web-9\n  status:\n    ip: ***HIDDEN***\n    storageIP: ***TOKEN_IP_A1B2C3***\n",
        ),
        ("kubelet.log.1", &node("old", "v1.28.0").json.to_string()),
        ("README.md", &format!("The cluster:\n\n```\n{}```\n", table())),
    ])
}

fn read(files: &[File], packing: Packing, options: &Options) -> Result<Snapshot, String> {
    let bytes = match packing {
        Packing::Folder => {
            let folder = tempfile::tempdir().unwrap();
            for (name, text) in files {
                let path = folder.path().join(name);
                fs::create_dir_all(path.parent().unwrap()).unwrap();
                fs::write(path, text).unwrap();
            }
            return Snapshot::from_paths([folder.path()], options).map_err(|error| format!("{error:?}"));
        }
        Packing::Tar => {
            let mut archive = tar::Builder::new(Vec::new());
            for (name, text) in files {
                let mut header = tar::Header::new_gnu();
                header.set_size(text.len() as u64);
                archive.append_data(&mut header, name, text.as_bytes()).unwrap();
            }
            archive.into_inner().unwrap()
        }
        Packing::Zip => {
            let members: Vec<_> = files.iter().map(|(name, text)| (name.as_str(), text)).collect();
            plain_zip(&members)
        }
        Packing::Stream => {
            let mut stream = String::new();
            for (_, text) in files {
                let is_ended = stream.is_empty() || stream.ends_with('\n');
                let separator = if text.starts_with("apiVersion") {
                    "---\n"
                } else {
                    ""
                };
                stream.extend([if is_ended { "" } else { "\n" }, separator, text]);
            }
            stream.into_bytes()
        }
    };
    Snapshot::from_reader(bytes.as_slice(), options).map_err(|error| format!("{error:?}"))
}

/// What is wrong with the report for these files, if anything.
fn fault(files: &[File], packing: Packing) -> Option<String> {
    let options = Options::new().target("1.36".parse().unwrap());
    let report = match read(files, packing, &options) {
        Ok(snapshot) => judge(snapshot, &options).unwrap(),
        Err(error) => return Some(error),
    };
    let is_right = report.verdict == Verdict::Ready && report.not_assessed.is_empty();
    (!is_right || report.nodes.len() != NAMES.len()).then(|| {
        format!(
            "{:?} for {} nodes: {:?}",
            report.verdict,
            report.nodes.len(),
            report.not_assessed
        )
    })
}

#[test]
fn no_bystander_alone_changes_the_report() {
    let mut faults = Vec::new();
    for form in FORMS {
        let in_stream = texts().into_iter().map(|file| (file, Packing::Stream));
        let in_zip = texts()
            .into_iter()
            .chain(files())
            .map(|file| (file, Packing::Zip));
        for (file, packing) in in_stream.chain(in_zip) {
            let place = format!("{} beside {form:?} in a {packing:?}", file.0);
            let all = [dump(form), vec![file]].concat();
            faults.extend(fault(&all, packing).map(|fault| format!("{place}: {fault}")));
        }
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

#[test]
fn a_file_that_only_resembles_a_bystander_is_a_gap() {
    for file in owned([
        ("nodes.txt", ""),
        ("02-nodes-gpu.txt", ""),
        ("gpu-nodes.json", ""),
        ("_nodes.json", ""),
        (
            "gpu-nodes.txt",
            "Error from server (Forbidden): nodes is forbidden\n",
        ),
        ("._more.json", &node("old", "v1.28.0").json.to_string()),
    ]) {
        let name = file.0.clone();
        let fault = fault(&[dump(Form::Json), vec![file]].concat(), Packing::Tar);
        assert!(
            fault.is_some_and(|it| it.starts_with("Unknown") && it.contains(&name)),
            "{name}"
        );
    }
}

proptest! {
    #![proptest_config(random::config(200))]

    #[test]
    fn a_whole_dump_among_bystanders_is_ready_without_a_gap(
        form in select(FORMS.to_vec()),
        packing in select(PACKINGS.to_vec()),
        picks in prop::collection::vec(any::<(Index, Index)>(), 1..8),
        is_of_windows: bool,
    ) {
        let (mut all, mut bystanders) = (dump(form), texts());
        bystanders.extend(files().into_iter().filter(|_| packing != Packing::Stream));
        for (which, place) in picks {
            let bystander = bystanders.swap_remove(which.index(bystanders.len()));
            all.insert(place.index(all.len() + 1), bystander);
        }
        for (_, text) in all.iter_mut().filter(|_| is_of_windows) {
            *text = text.replace('\n', "\r\n");
        }
        let names: Vec<&String> = all.iter().map(|(name, _)| name).collect();
        prop_assert_eq!(fault(&all, packing), None, "{:?}", names);
    }
}

#[test]
fn an_annotation_of_a_service_may_quote_a_node() {
    let quoted = node("old-1", "v1.30.1").json.to_string();
    let service = Object::new("v1", "Service", Some("kube-system"), "dns").annotation("note", &quoted);
    on_dump(
        &[nodes(), pods(), vec![service]].concat(),
        "--server-version 1.35 -t 1.36",
    )
    .ends(0);
}

#[test]
fn only_eks_auto_mode_needs_no_pod_in_kube_system_and_a_saved_file_agrees() {
    let auto = || node("i-1", "v1.35.2").label("eks.amazonaws.com/compute-type", "auto");
    let shop = || pod("web", "i-1", "web", "nginx:1").namespaced("shop");
    for (objects, code) in [
        (vec![auto(), shop()], 0),
        (vec![auto()], 2),
        (vec![auto(), shop(), node("ip-1", "v1.35.2")], 2),
    ] {
        on_dump(&objects, "--server-version 1.35 -t 1.36").ends(code);
        let folder = tempfile::tempdir().unwrap();
        let [dump, saved] =
            ["dump.json", "saved.json"].map(|name| folder.path().join(name).display().to_string());
        fs::write(&dump, list(&objects).to_string()).unwrap();
        skew(["save", &saved, "--redact", "-f", &dump]).ends(0);
        skew(["-f", &saved, "--server-version", "1.35", "-t", "1.36"]).ends(code);
    }
}
