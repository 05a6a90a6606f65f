//! Tests of zip archives, and of what the support bundles of Talos, Longhorn, Harvester, Cilium and Rancher hold.

use super::support::*;
use crate::support::zip::{Sizes, plain_zip, zip};

fn forms() -> impl Iterator<Item = (bool, Sizes)> {
    let sizes = [Sizes::InHeader, Sizes::After, Sizes::AfterWide];
    sizes
        .into_iter()
        .flat_map(|sizes| [(true, sizes), (false, sizes)])
}

fn nodes() -> String {
    with_kind("Node", &node("a", "v1.36.2"))
}

fn beside_nodes(name: &str, text: &str) -> Vec<u8> {
    zip(
        &[("nodes.json", nodes().as_bytes()), (name, text.as_bytes())],
        true,
        Sizes::After,
    )
}

#[test]
fn a_zip_is_read_in_every_form_and_inside_another() {
    let (a, b) = (nodes(), with_kind("Node", &node("b", "v1.36.2")));
    let log = "PK\x07\x08 is no descriptor here\n".repeat(5000);
    for (is_deflated, sizes) in forms() {
        let inner = zip(&[("b.json", b.as_bytes())], is_deflated, sizes);
        let members = [
            ("d/", &b""[..]),
            ("d/x.log", log.as_bytes()),
            ("d/in.zip", &inner),
            ("d/a.json", a.as_bytes()),
        ];
        let (observed, source) = read(zip(&members, is_deflated, sizes)).unwrap();
        assert_eq!(
            (kubelets(&observed).len(), source.skipped),
            (2, 1),
            "{is_deflated} {sizes:?}"
        );
        assert_eq!(source.places[1].file, "0:d/in.zip:b.json");
    }
}

#[test]
fn a_zip_that_was_cut_or_changed_is_refused_in_plain_words() {
    for (is_deflated, sizes) in forms() {
        let whole = zip(
            &[("a.json", nodes().as_bytes()), ("x.log", b"text")],
            is_deflated,
            sizes,
        );
        for cut in 4..whole.len() {
            let error = refused(&whole[..cut]);
            assert!(
                error.contains("it was cut"),
                "{is_deflated} {sizes:?} at {cut}: {error}"
            );
        }
    }
    let mut changed = zip(&[("a.json", nodes().as_bytes())], false, Sizes::InHeader);
    let at = changed.windows(3).position(|bytes| bytes == b"36.").unwrap();
    changed[at + 1] = b'7';
    assert!(refused(&changed).ends_with("its packed data is damaged: take the dump again"));
    let mut locked = zip(&[("a.json", b"secret")], true, Sizes::InHeader);
    locked[6] |= 1;
    assert!(refused(&locked).contains("it is packed with a password"));
}

#[test]
fn a_zip_after_a_zip_is_read_and_other_bytes_are_a_gap() {
    let other = with_kind("Node", &node("b", "v1.30.0"));
    for (is_deflated, sizes) in forms() {
        let first = zip(&[("a.json", nodes().as_bytes())], is_deflated, sizes);
        let second = zip(&[("b.json", other.as_bytes())], is_deflated, sizes);
        let (observed, _) = read([&first, &b"\0\0\n"[..], &second, &[0; 600]].concat()).unwrap();
        assert_eq!((kubelets(&observed).len(), gaps(&observed)), (2, vec![]));
        let (observed, _) = read([&first, other.as_bytes()].concat()).unwrap();
        assert_eq!(
            reasons(&observed),
            ["what follows the end of the zip archive in 0 was not read: give each file with its own -f"]
        );
    }
}

#[test]
fn a_zip_that_lacks_a_member_of_its_table_of_contents_is_refused() {
    let whole = plain_zip(&[("a.json", nodes()), ("b.json", nodes())]);
    let second = whole
        .windows(4)
        .rposition(|bytes| bytes == b"PK\x03\x04")
        .unwrap();
    assert!(refused(&whole[second..]).ends_with("its packed data is damaged: take the dump again"));
}

#[test]
fn too_many_archives_inside_each_other_are_named_as_the_cause() {
    let nested = |levels| (0..levels).fold(nodes().into_bytes(), |inner, _| plain_zip(&[("a", inner)]));
    assert_eq!(kubelets(&read(nested(6)).unwrap().0).len(), 1);
    assert!(refused(nested(7)).contains("a nesting of more than 6 archives"));
}

#[test]
fn a_skipped_member_that_may_hold_other_nodes_is_a_gap() {
    let other = with_kind("Node", &node("b", "v1.30.0"));
    let table = |name| format!("NAME STATUS ROLES AGE VERSION\n{name} Ready <none> 4d v1.36.2\n");
    for (name, text, because) in [
        ("more.txt", other.as_str(), Some("the ending")),
        ("more.txt", &table("b"), Some("the ending")),
        (
            "more.txt",
            &format!("{}{other}", "Notes.\n".repeat(50_000)),
            Some("the ending"),
        ),
        ("more.txt", &proxy("p", "a", "v1.30.0"), Some("the ending")),
        ("ticket.md", &table("b"), Some("the ending")),
        (
            "ticket",
            &format!("See this.\n> {other}"),
            Some("the text is empty or broken"),
        ),
        ("more.log", &other, None),
        ("nodes.txt", &table("a"), None),
        ("nodes.txt", &nodes(), None),
        ("nodes.txt", "", Some("the text is empty or broken")),
        (
            "nodes.txt",
            "Unable to connect to the server: EOF\n",
            Some("the text is empty or broken"),
        ),
        (
            "pods.yaml",
            "error: no context\n",
            Some("the text is empty or broken"),
        ),
        (
            "pods.json",
            r#"{"kind":"Status","message":"pods is forbidden"}"#,
            Some("the text is empty or broken"),
        ),
        (
            "more.json.xz",
            "BZh9 and more",
            Some("a password or the compression"),
        ),
        ("journal.xz", "BZh9 and more", None),
        ("gpu-nodes.json", "", Some("the text is empty or broken")),
        (
            "gpu-nodes.json",
            "{\"apiVersion\": \"v1\",",
            Some("the text is empty or broken"),
        ),
        ("events.json", "", None),
        ("gpu-nodes.json", "null", Some("the text is empty or broken")),
        ("nodes-errors.json", "null", None),
    ] {
        let (observed, _) = read(beside_nodes(name, text)).unwrap();
        let wanted = because.map(|because| {
            let of = if because.starts_with("the text") {
                ""
            } else {
                "of "
            };
            format!("0:{name} may hold Nodes or Pods and was not read, because {of}{because}")
        });
        let reasons = reasons(&observed);
        let found = reasons.iter().map(|reason| reason.rsplit_once(": ").unwrap().0);
        assert_eq!(
            found.collect::<Vec<_>>(),
            Vec::from_iter(wanted),
            "{name}: {text}"
        );
    }
}

#[test]
fn the_server_version_is_read_where_a_bundle_keeps_it() {
    let kubectl = "Client Version: v1.37.2\nKustomize Version: v5.7.1\nServer Version: v1.36.4\n";
    let literal = "version.Info{Major:\"1\", Minor:\"36\", GitVersion:\"v1.36.4\", GitCommit:\"0\"}";
    for (name, text) in [
        (
            "metadata.yaml",
            "bundlename: b\nbundleversion: 0.1.0\nkubernetesversion: v1.36.4\nissueurl: \"\"\n",
        ),
        (
            "metadata.yaml",
            "projectName: Harvester\nbundleVersion: 0.1.0\nkubernetesVersion: v1.36.4\n",
        ),
        ("k8s-version-20260110-080000.txt", literal),
        (
            "out.txt",
            &format!("Warning: version difference between client (1.37) and server (1.36)\n{kubectl}"),
        ),
        (
            "out.txt",
            &format!("\u{feff}me@host:~$ kubectl version\r\n{kubectl}me@host:~$ "),
        ),
        ("version.txt", &format!("Taken on Monday\n{kubectl}")),
        (
            "version.txt",
            "{\"serverVersion\": {\"gitVersion\": \"v1.36.4\"}}",
        ),
    ] {
        let (observed, source) = read(beside_nodes(name, text)).unwrap();
        assert_eq!(versions(&observed), ["v1.36.4"], "{text}");
        assert_eq!(source.warnings, [""; 0], "{text}");
    }
    for (name, text) in [
        ("kubelet-version.txt", literal),
        ("notes.txt", &format!("Another cluster printed this.\n{kubectl}")),
        ("kubeadm.yaml", "clusterName: a\nkubernetesVersion: v1.36.4\n"),
    ] {
        assert_eq!(
            versions(&read(beside_nodes(name, text)).unwrap().0),
            [""; 0],
            "{name}"
        );
    }
}

#[test]
fn the_null_of_a_longhorn_bundle_is_no_token_of_a_next_page() {
    let list = format!(
        "apiVersion: v1\nitems:\n- {}\nkind: List\nmetadata:\n  continue: \"null\"\n",
        nodes()
    );
    assert_eq!(gaps(&read(list).unwrap().0), []);
}

#[test]
fn a_static_pod_manifest_with_a_uid_is_not_a_running_pod() {
    let manifest = "apiVersion: v1\nkind: Pod\nmetadata:\n  creationTimestamp: null\n  name: kube-proxy\n  namespace: \
                    kube-system\n  uid: 6d61fe6aa1fb019df82898d5144703c6\nspec:\n  containers:\n  - image: \
                    rancher/hardened-kubernetes:v1.36.2-rke2r1\n    name: kube-proxy\nstatus: {}\n";
    let (observed, source) = read(beside_nodes("pod-manifests/kube-proxy.yaml", manifest)).unwrap();
    assert_eq!(listed(&observed.pods), None);
    assert!(source.warnings[0].contains("it is a manifest"), "{source:?}");
}

#[test]
fn a_file_that_is_skipped_for_its_name_says_so() {
    let other = with_kind("Node", &node("b", "v1.30.0"));
    for (name, wanted) in [
        (
            "more.txt",
            "it seems to hold Nodes or Pods, but a file with this ending is read only if -f names it",
        ),
        ("more.log", "because of its name: to read it, give it with -f"),
    ] {
        let (observed, source) = read(beside_nodes(name, &other)).unwrap();
        assert_eq!(kubelets(&observed).len(), 1);
        assert!(source.warnings[0].ends_with(wanted), "{source:?}");
    }
}

#[test]
fn colours_and_mixed_encodings_are_named_as_the_cause_also_in_a_bundle() {
    let wide = |text: &str| -> Vec<u8> { text.encode_utf16().flat_map(u16::to_le_bytes).collect() };
    let json = format!("{}\n", with_kind("Node", &node("b", "v1.30.0")));
    let yaml = "kind: Node\nmetadata:\n  name: b\nstatus:\n  nodeInfo:\n    kubeletVersion: v1.30.0\n";
    let version = b"Server Version: v1.36.4\n".to_vec();
    for (text, wanted) in [
        (
            json.replace("\"kind\"", "\u{1b}[34;1m\"kind\"\u{1b}[0m")
                .into_bytes(),
            "colour codes",
        ),
        (
            json.replace("Node", "\u{1b}[36mNode\u{1b}[0m").into_bytes(),
            "colour codes",
        ),
        (format!("\u{1b}[1;39m{json}").into_bytes(), "colour codes"),
        (
            yaml.replace("kind", "\u{1b}[36mkind\u{1b}[0m").into_bytes(),
            "colour codes",
        ),
        (
            yaml.replace("v1.30.0", "\u{1b}[32mv1.30.0\u{1b}[0m").into_bytes(),
            "colour codes",
        ),
        ([version.clone(), wide(&json)].concat(), "UTF-16 in the middle"),
        (
            [version, wide(&format!("\u{feff}{yaml}"))].concat(),
            "UTF-16 in the middle",
        ),
        ([yaml.into(), wide(yaml)].concat(), "UTF-16 in the middle"),
        (
            [wide("\u{feff}{}\n"), json.clone().into_bytes()].concat(),
            "goes on as UTF-8",
        ),
    ] {
        let bundle = zip(
            &[("a.json", nodes().as_bytes()), ("b", &text)],
            true,
            Sizes::After,
        );
        for error in [refused(&text), refused(bundle)] {
            assert!(error.contains(wanted), "{wanted}: {error}");
        }
    }
    assert!(refused(wide(&json)).contains("UTF-16 without a byte order mark: save the file as UTF-8"));
    let other = wide(&with_kind("Node", &node("other", "v1.30.0")));
    for name in ["b.json", "b.txt", "b"] {
        let bundle = zip(
            &[("a.json", nodes().as_bytes()), (name, &other)],
            true,
            Sizes::After,
        );
        assert_eq!(gaps(&read(bundle).unwrap().0).len(), 1, "{name}");
    }
    read(format!("\u{1b}[32mme@host\u{1b}[0m:~$ cat dump\n{json}")).unwrap();
}

#[test]
fn a_log_without_an_ending_that_quotes_a_pod_does_not_stop_a_bundle() {
    let log = "I0301 patch {\"kind\":\"Pod\",\"status\":{\"hostIP\":\"192.0.2.1\"}}\n";
    let (observed, source) = read(beside_nodes("podlogs/kube-apiserver", log)).unwrap();
    assert_eq!((gaps(&observed), source.skipped), (vec![], 1));
}

#[test]
fn only_the_id_of_a_static_pods_status_of_talos_names_a_pod() {
    const TALOS: &str = "StaticPodStatuses.kubernetes.talos.dev";
    let status = |kind: &str, id: &str| {
        format!(
            "metadata:\n  namespace: k8s\n  type: {kind}\n  id: {id}\nspec:\n  containerStatuses:\n  - name: c\n"
        )
    };
    let lost = |statuses: &[String]| {
        let bundle = plain_zip(&[
            (
                "a/resources/staticpodstatuses.kubernetes.talos.dev.yaml",
                statuses.join("---\n"),
            ),
            ("kubernetesResources/nodes.yaml", nodes()),
            (
                "kubernetesResources/systemPods.yaml",
                with_kind("Pod", &proxy("listed", "a", "v1.36.2")),
            ),
        ]);
        reasons(&read(bundle).unwrap().0).concat()
    };
    let listed = || status(TALOS, "kube-system/listed");
    assert_eq!(lost(&[listed(), status(TALOS, "default/no-component")]), "");
    assert!(lost(&[listed(), status(TALOS, "kube-system/unlisted")]).contains("unlisted"));
    for other in [
        status(TALOS, "listed"),
        status("Other", "kube-system/listed"),
        status("Other", "default/no-component"),
    ] {
        assert_ne!(lost(&[listed(), other.clone()]), "", "{other}");
    }
}
