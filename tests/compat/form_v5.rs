//! What the form v5 adds to saved files: plain causes of gaps, taints, two systems, the time of a dump, that nodes
//! came from a table, and DaemonSets that could not be read. The first release that could save each of these wrote its files
//! in the folder `v5`.

use serde_json::{Value, json};

use super::{items, report, run, sorted};

const ENDINGS: [&str; 2] = ["json", "redacted.json"];

#[test]
fn its_files_keep_their_nodes_gaps_risks_and_time() {
    // The number of nodes, how many objects each required gap names, the risks, and the time.
    for (name, expected) in [
        ("cut", json!([2, [0], [], null])),
        ("unlisted", json!([1, [4], [], null])),
        (
            "flatcar",
            json!([2, [], ["control-plane/etcd-image-volume"], null]),
        ),
        (
            "taints",
            json!([4, [], ["node/cordoned"], "2026-12-01T08:00:00Z"]),
        ),
    ] {
        for ending in ENDINGS {
            let file = format!("v5/{name}.{ending}");
            let now = report(&["-f", &file, "--target=+1", "--finish-nodes"]);
            let gaps = items(&now["notAssessed"]).iter();
            let required = gaps.filter(|gap| gap["required"] == true);
            let read = json!([
                items(&now["nodes"]).len(),
                required
                    .map(|gap| items(&gap["objects"]).len())
                    .collect::<Value>(),
                sorted(&now["risks"], |risk| risk["key"].clone()),
                now["source"]["capturedAt"],
            ]);
            assert_eq!(read, expected, "{file}");
        }
    }
}

#[test]
fn only_the_runbook_of_a_saved_table_asks_for_the_objects() {
    for (name, asks) in [("table", true), ("taints", false)] {
        for ending in ENDINGS {
            let file = format!("v5/{name}.{ending}");
            let runbook = run(&["-f", &file, "--target=+1", "-o", "runbook"]).stdout;
            let runbook = String::from_utf8_lossy(&runbook);
            assert_eq!(runbook.contains("kubectl get nodes -o json"), asks, "{file}");
        }
    }
}

#[test]
fn its_files_keep_what_a_live_run_knew_of_daemon_sets_outside_kube_system() {
    // The keys of the findings, and whether each gap is required.
    for (name, expected) in [
        (
            "daemonset-template",
            json!([["version-skew/cloud-controller-manager-post-upgrade"], []]),
        ),
        ("daemonsets-refused", json!([[], [false]])),
    ] {
        for ending in ENDINGS {
            let file = format!("v5/{name}.{ending}");
            let now = report(&["-f", &file, "--target=+1"]);
            let read = json!([
                sorted(&now["findings"], |finding| finding["key"].clone()),
                sorted(&now["notAssessed"], |gap| gap["required"].clone()),
            ]);
            assert_eq!(read, expected, "{file}");
        }
    }
}
