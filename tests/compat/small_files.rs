//! Policy, rollout and waiver files that c7bfbe5 or 325f262 read, with what they reported for `cluster.json`:
//! kube-apiserver 1.35, kube-scheduler 1.34, and the kubelets gpu-1 1.32, gpu-2 1.33, batch-1 1.34 and db-1 1.35. The
//! kube-proxy of batch-1 runs 1.35, the others the minor of their kubelet.

use serde_json::{Value, json};

use super::{items, report};

/// The nodes of each finding with a key of this group, by the rest of the key. Findings that only inform are left out.
fn findings(report: &Value, group: &str) -> Value {
    let gating = items(&report["findings"])
        .iter()
        .filter(|it| it["severity"] != "info");
    let entry = |it: &Value| {
        Some((
            it["key"].as_str()?.strip_prefix(group)?.to_owned(),
            it["nodes"].clone(),
        ))
    };
    Value::Object(gating.filter_map(entry).collect())
}

#[test]
fn policy_files_judge_as_they_did() {
    for (file, name, expected) in [
        (
            "plain.yaml",
            "house",
            json!({"kubelet-current": ["gpu-1", "gpu-2"]}),
        ),
        ("plain.json", "house", json!({"kube-proxy-behind": ["gpu-1"]})),
        ("windows.yaml", "house", json!({"kubelet-current": ["gpu-1"]})),
        ("ranges.yaml", "ranges", json!({"kubelet-current": ["gpu-1"]})),
        (
            "merge-key.yaml",
            "merged",
            json!({"kube-proxy-behind": ["gpu-1"], "kubelet-current": ["gpu-1"]}),
        ),
        (
            "name-in-capitals.yaml",
            "GKE",
            json!({"kubelet-current": ["gpu-1", "gpu-2"]}),
        ),
        (
            "lockstep.yaml",
            "lockstep",
            json!({"kubelet-current": ["batch-1", "gpu-1", "gpu-2"]}),
        ),
        (
            "manager-zero.yaml",
            "managers",
            json!({"kube-scheduler-behind": ["db-1"]}),
        ),
        (
            "pair-zero.yaml",
            "pair",
            json!({"kube-proxy-kubelet/batch-1": ["batch-1"]}),
        ),
    ] {
        let arguments = ["-f", "cluster.json", "--policy-file", &format!("policy/{file}")];
        let today = report(&arguments);
        assert_eq!(today["policy"]["name"], name, "{file}");
        assert_eq!(findings(&today, "version-skew/"), expected, "{file}");
        assert_eq!(today["gate"]["exitCode"], 2, "{file}");
        let upgrade = report(&[&arguments[..], &["--target", "1.37"]].concat());
        assert_eq!(upgrade["verdict"], "blocked", "{file}");
    }
}

#[test]
fn rollout_files_name_the_same_nodes() {
    for (file, expected) in [
        ("plain.txt", json!({"left-behind": ["batch-1", "db-1"]})),
        (
            "comments.txt",
            json!({"left-behind": ["db-1", "gpu-2"], "unknown-node": ["no-such-node"]}),
        ),
        ("windows.txt", json!({"left-behind": ["batch-1", "gpu-2"]})),
        ("host-names.txt", json!({"left-behind": ["db-1", "gpu-2"]})),
        ("pool.txt", json!({"left-behind": ["batch-1"]})),
    ] {
        let path = format!("rollout/{file}");
        let report = report(&["-f", "cluster.json", "--target", "1.36", "--rollout-file", &path]);
        assert_eq!(findings(&report, "rollout/"), expected, "{file}");
    }
}

/// Waivers came with 325f262.
#[test]
fn waiver_files_accept_the_same_findings() {
    let not_in_force = [
        "expired",
        "undated",
        "wrongDate",
        "unknownKey",
        "notAcceptable",
        "unmatched",
    ];
    // The cluster also has an old scheduler, which none of them accepts.
    for (file, accepts_nodes, states) in [
        ("one.yaml", false, &["accepted"][..]),
        ("list.yaml", true, &["accepted"; 2]),
        ("list.json", true, &["accepted"; 2]),
        ("documents.yaml", true, &["accepted"; 2]),
        ("not-in-force.yaml", false, &not_in_force),
    ] {
        let path = format!("waivers/{file}");
        let report = report(&["-f", "cluster.json", "--target", "1.36", "--accept", &path]);
        let reported: Vec<&Value> = items(&report["accepted"]).iter().map(|it| &it["state"]).collect();
        assert_eq!(json!(reported), json!(states), "{file}");
        assert_eq!(report["verdict"], "blocked", "{file}");
        assert_eq!(
            report["gateCauses"] == json!(["version-skew/kube-scheduler-post-upgrade"]),
            accepts_nodes,
            "{file}"
        );
    }
}
