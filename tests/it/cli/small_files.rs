//! Rollout, waiver and policy files and kubeconfigs as people save them. The cluster is that of `tests/compat`: gpu-1
//! (1.32) and gpu-2 in the pool gpu, batch-1 and db-1.

use serde_json::{Value, json};

use crate::cli::command::{Ran, skew};

const CLUSTER: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/compat/cluster.json");

fn with_file(flag: &str, bytes: &[u8], more: &[&str]) -> Ran {
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("small");
    std::fs::write(&file, bytes).unwrap();
    skew([flag, file.to_str().unwrap()].iter().chain(more))
}

fn judged(flag: &str, bytes: &[u8]) -> Ran {
    with_file(flag, bytes, &["-f", CLUSTER, "--target", "1.36", "-o", "json"])
}

fn report(ran: &Ran) -> Value {
    serde_json::from_str(&ran.stdout).expect(&ran.stderr)
}

/// What `>` writes in Windows PowerShell.
fn powershell(text: &str) -> Vec<u8> {
    let text = format!("\u{feff}{}", text.replace('\n', "\r\n"));
    text.encode_utf16().flat_map(u16::to_le_bytes).collect()
}

fn rollout_findings(ran: &Ran) -> Value {
    let report = report(ran);
    let findings = report["findings"].as_array().unwrap().iter();
    let own = findings.filter(|it| it["key"].as_str().unwrap().starts_with("rollout/"));
    own.map(|it| json!([it["key"], it["nodes"]])).collect()
}

#[test]
fn a_rollout_names_nodes_as_kubectl_prints_them_and_in_any_case() {
    let expected = json!([["rollout/left-behind", ["db-1"]]]);
    for text in [
        "node/gpu-1\nnode/gpu-2\nnode/batch-1\n",
        "gpu-1.CORP.example GPU-2 Node/Batch-1\n",
        "POOL/GPU\nnodes/batch-1\n",
        "NAME      STATUS\ngpu-1     Ready\ngpu-2     Ready\nbatch-1   Ready\n",
    ] {
        for bytes in [text.as_bytes(), &powershell(text)] {
            assert_eq!(
                rollout_findings(&judged("--rollout-file", bytes)),
                expected,
                "{text}"
            );
        }
    }
    let names = "node/gpu-1,GPU-2,batch-1";
    let typed = skew([
        "-f",
        CLUSTER,
        "--target",
        "1.36",
        "-o",
        "json",
        "--rollout",
        names,
    ]);
    assert_eq!(rollout_findings(&typed), expected);
}

#[test]
fn a_rollout_file_of_several_columns_is_refused() {
    judged("--rollout-file", b"Node;Pool\ngpu-1;gpu\n")
        .fails("small, line 1, column 5: it has several columns");
}

fn waivers(scope: &str) -> String {
    let waiver = |of: &str| format!("- key: {of}-post-upgrade\n  until: 2999-12-31\n  {scope}\n");
    waiver("kubelet") + &waiver("kube-proxy") + "- key: kube-scheduler-post-upgrade\n  until: 2999-12-31\n"
}

#[test]
fn a_waiver_names_nodes_as_kubectl_prints_them() {
    for (scope, code) in [
        ("nodes: [node/gpu-1]", 0),
        ("nodes: [GPU-1]", 0),
        ("nodes: [pool/gpu]", 0),
        ("nodes: [node/gpu-2, pool/batch]", 2),
        ("nodes: [node/]", 2),
        ("nodes:", 1),
        ("pool:", 1),
    ] {
        judged("--accept", &powershell(&waivers(scope))).ends(code);
    }
}

#[test]
fn a_policy_that_no_upgrade_can_keep_is_read_with_a_warning() {
    let text = "name: house\nlimits:\n  - {component: kube-scheduler, older: 0}\n---\n";
    let ran = judged("--policy-file", &powershell(text));
    assert_eq!(report(&ran)["policy"]["name"], "house");
    assert!(ran.stderr.contains("no upgrade can keep"), "{}", ran.stderr);
}

#[cfg(feature = "live")]
#[test]
fn a_kubeconfig_in_utf16_is_read() {
    let text = "contexts:\n- name: staging\n  context: {cluster: a}\n";
    let context = ["--context", "stagign"];
    with_file("--kubeconfig", &powershell(text), &context).fails("staging");
    with_file("--kubeconfig", &powershell(text)[2..], &context).fails("UTF-16 without a byte order mark");
}
