//! The shell examples of the manual, run as they are printed. `tests/it/readme.rs` checks the outputs that it shows.

use std::fs;

use serde_json::json;

use crate::server::control_planes::SINGLE;
use crate::support::objects::{Object, control_plane_node, kube_proxy, node};
use crate::support::outcome::{Outcome, Program};
use crate::support::servers::repository;
use crate::support::{ControlPlane, Server};

/// Pages whose commands need more than a cluster, and run elsewhere: `serve/guide.rs` follows the page of the server,
/// and `tests/install` and `krew/test` install.
const ELSEWHERE: [&str; 2] = ["server.md", "install.md"];

/// Makes the files that the examples name, and stands in for Terraform with a plan that changes nothing.
const SURROUNDINGS: &str = r#"
cd
[ -e fleet ] || { cp -r "$SAVED" fleet && tar -czf must-gather.tar.gz fleet/today.yaml; }
printf '#!/bin/sh\n' >upgrade.sh && chmod +x upgrade.sh
terraform() { echo '{"resource_changes": []}'; }
set -o pipefail
"#;

/// The commands in the `sh` blocks of a page. A block that sets options of the shell is one script.
fn commands(page: &str) -> Vec<String> {
    let mut commands = Vec::new();
    for rest in page.split("\n```sh\n").skip(1) {
        let block = rest.split("```").next().unwrap();
        if block.starts_with("set -") {
            commands.push(block.to_owned());
        } else {
            let block = block.replace("|\n", "|");
            commands.extend(block.lines().filter(|it| !it.starts_with('#')).map(str::to_owned));
        }
    }
    commands
}

/// A cluster at 1.36 with every node that an example selects. Pool db is too old.
fn cluster() -> Vec<Object> {
    let workers = [
        node("gpu-1", "v1.36.0").eks_pool("gpu"),
        node("db-1", "v1.32.0").eks_pool("db"),
        node("web-1", "v1.36.0")
            .eks_pool("prod-md-0-x7")
            .label("team", "web"),
        node("task-1", "v1.36.0")
            .eks_pool("tasks")
            .label("eks.amazonaws.com/compute-type", "fargate"),
    ];
    let proxies = ["gpu-1", "web-1"].map(|node| kube_proxy(node, "v1.36.0"));
    [&control_plane_node("cp-1", "v1.36.0")[..], &workers, &proxies].concat()
}

fn fault(command: &str, outcome: &Outcome) -> Option<&'static str> {
    let is_whole = |line: &str| !line.trim_end_matches(',').ends_with("null");
    if command.contains(" -i") {
        // The full screen has its tests in tmux.
        (!outcome.stderr.contains("-i needs a terminal")).then_some("it lacks more than a terminal")
    } else if !matches!(outcome.code, Some(0 | 2)) || outcome.stderr.contains("error") {
        Some("it fails")
    } else if command.contains(" jq ") && (outcome.stdout.is_empty() || !outcome.stdout.lines().all(is_whole))
    {
        Some("jq does not find its field")
    } else {
        None
    }
}

#[test]
fn every_command_of_the_manual_runs_as_printed() {
    let plane = ControlPlane::start(&[Server::of("1.36")]);
    let _cluster = plane.scenario(cluster());
    let kubeconfig = plane.admin().changed("prod", |config| {
        config["contexts"][0]["name"] = json!("prod-us-1");
        config["current-context"] = json!("prod-us-1");
    });
    let docs = repository().join("docs");
    let mut pages: Vec<_> = fs::read_dir(&docs)
        .unwrap()
        .map(|it| it.unwrap().path())
        .collect();
    pages.retain(|page| page.extension().is_some_and(|it| it == "md"));
    pages.retain(|page| !ELSEWHERE.iter().any(|name| page.ends_with(name)));
    let (mut ran, mut faults) = (0, Vec::new());
    for page in pages {
        let home = tempfile::tempdir().unwrap();
        for command in commands(&fs::read_to_string(&page).unwrap()) {
            let outcome = Program::new("bash".as_ref())
                .args(["-c", &format!("{SURROUNDINGS}{command}")])
                .env("HOME", home.path())
                .env("KUBECONFIG", &kubeconfig.path)
                .env("SAVED", docs.join("upgrade"))
                .run();
            let said = |why| format!("{}: {command}: {why}: {outcome:#?}", page.display());
            faults.extend(fault(&command, &outcome).map(said));
            ran += 1;
        }
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
    assert!(ran >= 30, "only {ran} commands were found");
}

#[test]
fn the_wait_of_the_manual_prints_what_the_page_shows() {
    let page = include_str!("../../../docs/runbook.md");
    let (_, block) = page.split_once("```console\n$ kubectl ").unwrap();
    let (words, shown) = block.split("```").next().unwrap().split_once('\n').unwrap();
    let names = ["gpu-1", "gpu-2"];
    let cluster = SINGLE.scenario(names.map(|name| node(name, "v1.34.0").eks_pool("gpu")));
    let mut running = cluster.kubectl().args(words.split(' ')).start();
    for (done, name) in names.into_iter().enumerate() {
        running.until(|running| running.stdout().lines().count() > done);
        cluster.api().upgrade(name, "v1.35.0");
    }
    assert_eq!(running.end().0, Some(0));
    running.until(|running| running.stdout().lines().count() > names.len());
    assert_eq!(running.stdout(), shown);
}
