//! A control plane that emulates the minor version before its own, as in the soak time of GKE.

use serde_json::json;

use crate::cli::command::skew;
use crate::runbook::support::clusters::{Cluster, Page, cluster, of, pool};

const DELAY: &str = "a maintenance exclusion or window can delay the end of the soak time";

fn gke() -> Cluster {
    let nodes = pool("cloud.google.com/gke-nodepool", "web", 2, "v1.34.1-gke.1200");
    cluster("v1.36.4-gke.1058000", nodes)
}

pub(crate) fn emulating(cluster: &Cluster, minor: &str, words: &str) -> Page {
    let version = json!({"gitVersion": cluster.server, "emulationMajor": "1", "emulationMinor": minor});
    let text = format!("{}\n{}", cluster.dump(), json!({"serverVersion": version}));
    on_text(&text, words)
}

fn on_text(text: &str, words: &str) -> Page {
    let file = tempfile::Builder::new().suffix(".json").tempfile().unwrap();
    std::fs::write(&file, format!("{text}\n")).unwrap();
    Page(skew(words.split(' ').chain(["-f", file.path().to_str().unwrap()])).stdout)
}

#[test]
fn the_cluster_is_named_with_both_versions_only_while_it_emulates() {
    for words in ["-o table", "-o markdown", "-o html"] {
        emulating(&gke(), "35", words).has("control plane 1.36.4, emulating 1.35");
        emulating(&of("aks"), "33", words).has("control plane 1.34.3, emulating 1.33");
        emulating(&gke(), "36", words)
            .has("control plane 1.36.4")
            .lacks("emulating");
    }
}

#[test]
fn the_command_of_a_pool_names_its_version_until_the_emulation_ends() {
    let runbook = emulating(&gke(), "35", "-t 1.36 --lockstep -o runbook");
    runbook
        .step(1)
        .has("--node-pool web --cluster-version 1.35 ")
        .lacks("without a version");
    runbook.step(2).has("let its soak time end").has(DELAY);
    runbook.step(3).has("--node-pool web --timeout");

    emulating(&gke(), "36", "-t 1.36 --finish-nodes -o runbook")
        .has("--node-pool web --timeout")
        .lacks(DELAY);
}

#[test]
fn only_a_dump_of_gke_asks_for_the_version_as_json() {
    let [gke, eks] = [gke(), of("eks")].map(|it| it.dump().to_string());
    let formats = [
        "table",
        "table --details",
        "runbook",
        "markdown",
        "html",
        "json",
        "junit",
        "sarif",
    ];
    for question in ["-t 1.36 --verify", "-t next", "-t 1.38"] {
        for words in formats.map(|format| format!("{question} -o {format}")) {
            on_text(&gke, &words)
                .has("kubectl version -o json")
                .lacks("--server-version");
            on_text(&eks, &words).has("--server-version");
        }
    }
    on_text(&gke, "-t 1.36 -o runbook").has(r#"kubectl version -o json --context "$CONTEXT""#);
    let wait = "wait control-plane=1.36";
    on_text(&gke, wait).has("kubectl version -o json");
    on_text(&eks, wait).has("--server-version");
}

#[test]
fn the_version_as_json_keeps_a_soak_from_being_done() {
    for (minor, first_words) in [("35", "NOT DONE"), ("36", "DONE")] {
        let Page(screen) = emulating(&gke(), minor, "-t 1.36 --verify");
        assert!(screen.starts_with(first_words), "{screen}");
    }
}

#[test]
fn no_node_gets_a_typed_patch_before_the_control_plane() {
    for flag in ["--finish-nodes", "--lockstep"] {
        let words = format!("-t 1.36.9 {flag} -o runbook");
        let runbook = emulating(&gke(), "35", &words);
        runbook.has_in_order(&[
            "Not in this plan: 2 nodes",
            "emulated version to 1.36",
            "--master --cluster-version 1.36.9",
            "Verify the patch, and go on",
        ]);
        let (_, later) = runbook.0.split_once("emulated version to 1.36").unwrap();
        assert!(!later.contains("--node-pool"), "{later}");

        let patched = cluster("v1.36.9-gke.1058000", gke().nodes);
        for minor in ["35", "36"] {
            emulating(&patched, minor, &words)
                .has("nodes) to 1.36.9")
                .lacks("Not in this plan")
                .has("Verify the whole cluster");
        }
    }
    let Page(json) = emulating(&gke(), "35", "-t 1.36.9 --finish-nodes -o json");
    let plan = serde_json::from_str::<serde_json::Value>(&json).unwrap()["plan"].take();
    assert_eq!((&plan["nodeRolls"], &plan["windows"]), (&json!(0), &json!(0)));
}

#[test]
fn a_plan_that_leaves_no_node_for_later_ends_with_the_check() {
    for words in [
        "-t 1.36.9",
        "-t 1.36.4 --finish-nodes",
        "-t 1.37.2 --finish-nodes",
    ] {
        emulating(&gke(), "35", &format!("{words} -o runbook"))
            .lacks("Not in this plan")
            .has("Verify the whole cluster");
    }
    // The step for the patch takes this kube-proxy along.
    let mut aks = of("aks");
    aks.server = "v1.35.4".to_owned();
    emulating(&aks, "34", "-t 1.35.9 -o runbook").has("Verify the whole cluster");
    // A patch that only the vendor can install holds nothing up.
    emulating(
        &cluster("v1.35.4-eks-113cf36", of("eks").nodes),
        "34",
        "-t 1.35.9 --finish-nodes -o runbook",
    )
    .has("nodes) to 1.35.9")
    .lacks("Not in this plan");
}
