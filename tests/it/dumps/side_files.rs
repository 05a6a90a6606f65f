//! Tests of the files that collectors write beside their lists, in folders and archives.

use std::fs;

use kubectl_skew::collect::dump::{DumpError, DumpSource};
use kubectl_skew::inventory::observed::Observed;

use super::support::*;
use crate::support::zip::plain_zip;

const INSIGHTS: &str = "image/insights-data/insights-operator/insights-2026-03-01.tar.gz";
const SIDE_FILES: [&str; 11] = [
    INSIGHTS,
    "insights-data/nodes.json",
    "cilium-bugtool-cilium-b4k8n/cmd/statedb-dump.md",
    "cilium-bugtool-cilium-b4k8n.tar.gz",
    "image/nodes/a/sysinfo.tgz",
    "nodes/a/pods_info.json",
    "network_logs/ovn_kubernetes_top_pods",
    "syslog",
    "logs/syslog.2.gz",
    "logs/messages",
    "logs/messages-20260301.xz",
];

fn named_node(name: &str) -> Vec<u8> {
    with_kind("Node", &node(name, "v1.36.2")).into_bytes()
}

fn folder(files: &[(&str, &[u8])]) -> tempfile::TempDir {
    let folder = tempfile::tempdir().unwrap();
    for (name, text) in files {
        let path = folder.path().join(name);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(path, text).unwrap();
    }
    folder
}

/// Reads the files as a folder, a tar archive, a zip archive, and an archive in a folder.
fn in_each_form(files: &[(&str, &[u8])]) -> [Result<(Observed, DumpSource), DumpError>; 4] {
    let (unpacked, zip) = (folder(files), plain_zip(files));
    let mut tar = tar::Builder::new(Vec::new());
    tar.append_dir_all("bundle", unpacked.path()).unwrap();
    [
        read_path(unpacked.path()),
        read(tar.into_inner().unwrap()),
        read(&zip),
        read_path(folder(&[("bundle.zip", &zip)]).path()),
    ]
}

#[test]
fn a_side_file_is_skipped_and_counted_whatever_it_holds() {
    let old = named_node("removed");
    let packed = plain_zip(&[("nodes.json", &old)]);
    for name in SIDE_FILES {
        for text in [&old[..], &packed, &packed[..60], b""] {
            for result in in_each_form(&[(name, text), ("nodes.json", &named_node("a"))]) {
                let (observed, source) = result.unwrap();
                let seen = (kubelets(&observed).len(), gaps(&observed), source.skipped);
                assert_eq!(seen, (1, vec![], 1), "{name}");
                assert!(source.warnings.concat().contains("because of its name"), "{name}");
            }
        }
    }
}

#[test]
fn a_similar_name_is_read() {
    for name in [
        "nodes/syslog-1.yaml",
        "nodes/messages.json",
        "nodes/insights-data.yaml",
        "messages/nodes.json",
        "insights-data-prod/nodes.json",
        "pods_info.json",
        "a/sysinfo.tgz",
    ] {
        for result in in_each_form(&[(name, &named_node("a"))]) {
            assert_eq!(kubelets(&result.unwrap().0).len(), 1, "{name}");
        }
    }
}

#[test]
fn only_the_path_below_what_is_named_counts() {
    let bundle = folder(&[(INSIGHTS, &plain_zip(&[("config/node/a.json", named_node("a"))]))]);
    for named in [
        INSIGHTS,
        "image/insights-data",
        "image/insights-data/insights-operator/",
    ] {
        let (observed, _) = read_path(bundle.path().join(named)).unwrap();
        assert_eq!(kubelets(&observed).len(), 1, "{named}");
    }
}

#[test]
fn an_old_copy_does_not_stand_in_for_a_missing_empty_or_cut_list() {
    let (node, pod) = (named_node("a"), with_kind("Pod", &proxy("p", "a", "v1.36.2")));
    let lists = [("nodes.json", &node[..]), ("pods.json", pod.as_bytes())];
    let old = plain_zip(&lists);
    let exit_code = |files: &[(&str, &[u8])]| {
        let bundle = folder(&[files, &[(INSIGHTS, &old)]].concat());
        let path = bundle.path().to_str().unwrap();
        crate::cli::command::skew(["-f", path, "--server-version=1.36.2", "--target=1.37"]).code
    };
    assert_eq!(exit_code(&lists), Some(0));
    for (kept, (name, text)) in [(lists[0], lists[1]), (lists[1], lists[0])] {
        assert_eq!(exit_code(&[kept]), Some(2), "{name}");
        assert_eq!(exit_code(&[kept, (name, b"")]), Some(2), "{name}");
        assert_eq!(
            exit_code(&[kept, (name, &text[..text.len() - 5])]),
            Some(1),
            "{name}"
        );
    }
}

#[test]
fn an_empty_or_broken_file_is_a_lost_node_only_directly_in_core_nodes() {
    let expect = |name: &str, text: &[u8], losses: usize| {
        for result in in_each_form(&[("core/nodes/a.yaml", &named_node("a")), (name, text)]) {
            let gaps = gaps(&result.unwrap().0);
            assert_eq!(gaps.len(), losses, "{name}, {}: {gaps:?}", text.escape_ascii());
        }
    };
    for (name, losses) in [
        ("core/nodes/b.yaml", 1),
        ("image/cluster-scoped-resources/core/nodes/b.json", 1),
        ("core/nodes/errors-1.nodes.example.com.yml", 1),
        ("core/nodes/._a.yaml", 0),
        ("core/nodes/notes.txt", 0),
        ("core/nodes/a/metrics.json", 0),
        ("core/persistentvolumes/b.yaml", 0),
        ("config.openshift.io/nodes/cluster.yaml", 0),
        ("multicore/nodes/b.yaml", 0),
    ] {
        for text in ["", "---\n", "---\napiVer", "{", r#"{"a": ]"#, "\0\0\0\0"] {
            expect(name, text.as_bytes(), losses);
        }
    }
    for whole in [
        &named_node("a")[..],
        &named_node("b"),
        b"apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: b\n",
    ] {
        expect("core/nodes/b.yaml", whole, 0);
    }
}
