//! A control plane that emulates the minor version before its own, as in the soak time of GKE.

use serde_json::json;

use super::clusters::{Cluster, Page, cluster, of, pool};
use crate::cli::command::skew;

const DELAY: &str = "a maintenance exclusion or window can delay the end of the soak time";

fn gke() -> Cluster {
    let nodes = pool("cloud.google.com/gke-nodepool", "web", 2, "v1.34.1-gke.1200");
    cluster("v1.36.4-gke.1058000", nodes)
}

fn emulating(cluster: &Cluster, minor: &str, words: &str) -> Page {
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
        .lacks("Without a version");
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
