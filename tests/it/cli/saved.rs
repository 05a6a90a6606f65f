//! A dump and the file that is saved from it give the same report and the same runbook.

use std::fs;
use std::path::Path;

use proptest::prelude::*;
use serde_json::{Value, json};

use super::command::{Ran, command};
use crate::support::objects::{Object, control_plane, kube_proxy, list, node, pod};
use crate::support::random;

/// The minor of a worker, and what is special about it.
type Worker = (u32, u8);

fn objects(name: &str, (minor, special): Worker, is_eks: bool) -> (Option<Object>, Vec<Object>) {
    let version = format!("v1.{minor}.2");
    let plain = node(name, &version).with(
        "/status/conditions/0/lastHeartbeatTime",
        json!(format!("2026-03-01T10:{minor}:00Z")),
    );
    let plain = if is_eks {
        plain.eks_pool(&format!("pool-{minor}"))
    } else {
        plain
    };
    let node = match special {
        0 => None,
        1 => Some(plain.cordoned()),
        2 => Some(plain.tainted("example.com/gpu")),
        3 => Some(plain.tainted("ToBeDeletedByClusterAutoscaler")),
        4 => Some(plain.with("/status/conditions/0/status", json!("False"))),
        _ => Some(plain),
    };
    let network = match special {
        5 => kube_proxy(name, &version).crash_looping(),
        6 => kube_proxy(name, &version).starting(),
        _ if minor % 2 == 0 => {
            pod(&format!("cilium-{name}"), name, "agent", "cilium:v1").of_daemon_set("cilium")
        }
        _ => kube_proxy(name, &version),
    };
    (node, vec![network])
}

fn write_dump(folder: &Path, workers: &[Worker], [is_eks, is_table, has_pods]: [bool; 3]) {
    let (mut nodes, mut pods) = (vec![node("first", "v1.34.2")], Vec::new());
    if !is_eks {
        nodes.push(node("cp-1", "v1.34.2").control_plane());
        pods.extend(control_plane("cp-1", "v1.34.2"));
    }
    for (number, worker) in workers.iter().enumerate() {
        let (node, own) = objects(&format!("worker-{number}"), *worker, is_eks);
        nodes.extend(node);
        pods.extend(own);
    }
    let nodes = list(&nodes);
    let row = |node: &Value| {
        let [name, version] = ["/metadata/name", "/status/nodeInfo/kubeletVersion"]
            .map(|at| node.pointer(at).unwrap().as_str().unwrap());
        format!(
            "{name} Ready {} 4d {version}\n",
            if name == "cp-1" { "control-plane" } else { "<none>" }
        )
    };
    let rows: String = nodes["items"].as_array().unwrap().iter().map(row).collect();
    let mut text = if is_table {
        format!("NAME STATUS ROLES AGE VERSION\n{rows}")
    } else {
        format!("{nodes:#}\n")
    };
    if has_pods {
        text = format!("{:#}\n{text}", list(&pods));
    }
    let server = if is_eks { "v1.34.2-eks-113cf36" } else { "v1.34.2" };
    fs::write(
        folder.join("cluster"),
        format!("{}\n{text}", json!({"serverVersion": {"gitVersion": server}})),
    )
    .unwrap();
}

fn run(folder: &Path, words: &str) -> Ran {
    Ran::of(command(words.split(' ')).current_dir(folder).output().unwrap())
}

proptest! {
    #![proptest_config(random::config(40))]

    #[test]
    fn saving_changes_no_answer(workers in prop::collection::vec((31..=34u32, 0..10u8), 0..14), form: [bool; 3]) {
        let [dump, saved] = [(); 2].map(|()| tempfile::tempdir().unwrap());
        write_dump(dump.path(), &workers, form);
        let ran = run(dump.path(), "save - -f cluster");
        ran.ends(0);
        fs::write(saved.path().join("cluster"), ran.stdout).unwrap();
        // Neither format shows the age of the dump, so the clock has no part in them.
        for format in ["json", "runbook"] {
            let words = format!("-f cluster --target 1.35 --finish-nodes --allow-incomplete -o {format}");
            let [before, after] = [&dump, &saved].map(|folder| run(folder.path(), &words));
            prop_assert!(before.stdout.contains("1.35"), "{}", before.stderr);
            prop_assert_eq!((before.code, before.stdout), (after.code, after.stdout));
        }
    }
}
