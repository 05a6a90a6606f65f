//! The scripts of `docs/pipelines.md`, run as they are printed. The cluster is a file with one of the manual's saved states,
//! and the stand-in for each tool that upgrades replaces that file.

use std::fs;

use serde_json::json;

use crate::support::outcome::Program;
use crate::support::servers::repository;

const STAND_INS: &str = r#"
cd
printf '#!/bin/sh\necho "upgraded to $1"; [ ! -e "$1.yaml" ] || cp "$1.yaml" cluster.yaml\n' >upgrade.sh
chmod +x upgrade.sh
kubectl() { echo "checked $*" >&2; command kubectl "$@" -f cluster.yaml; }
terraform() {
  [ "$1" != apply ] || ./upgrade.sh 1.36
  [ "$1" != show ] || echo "$PLAN"
}
"#;

fn script(word: &str) -> &'static str {
    let blocks = include_str!("../../docs/pipelines.md").split("\n```sh\n");
    let scripts = blocks.map(|it| it.split("```").next().unwrap());
    let scripts = Vec::from_iter(scripts.filter(|it| it.starts_with("set -")));
    assert_eq!(scripts.len(), 3, "each script needs a test");
    scripts.into_iter().find(|it| it.contains(word)).unwrap()
}

fn saved(name: &str) -> String {
    fs::read_to_string(repository().join(format!("docs/upgrade/{name}.yaml"))).unwrap()
}

/// The state with its first `count` workers NotReady.
fn with_down(state: &str, count: usize) -> String {
    let ready = r#"type: Ready, status: "True"}], nodeInfo"#;
    state.replacen(ready, &ready.replace("True", "False"), count)
}

struct Cluster(tempfile::TempDir);

/// The exit code of a script, the versions that it upgraded to, and the checks that it ran.
type Ended = (i32, String, String);

fn ended(code: i32, upgrades: &str, checks: &str) -> Ended {
    (code, upgrades.to_owned(), checks.to_owned())
}

impl Cluster {
    /// `after` has the state that the upgrade to a version leads to. Any other upgrade changes nothing.
    fn new(today: &str, after: &[(&str, &str)]) -> Self {
        let home = tempfile::tempdir().unwrap();
        for (name, state) in after.iter().chain([&("cluster", today)]) {
            fs::write(home.path().join(format!("{name}.yaml")), state).unwrap();
        }
        Self(home)
    }

    fn run(&self, script: &str, plan: &str) -> Ended {
        let outcome = Program::new("bash".as_ref())
            .args(["-c", &format!("{STAND_INS}{script}")])
            .env("HOME", self.0.path())
            .env("PLAN", plan)
            .run();
        // Shown if the test fails.
        println!("{outcome:#?}");
        let upgrades = outcome
            .stdout
            .lines()
            .filter_map(|it| it.strip_prefix("upgraded to "));
        let checks = outcome
            .stderr
            .lines()
            .filter_map(|it| it.strip_prefix("checked skew --target "));
        let checks = checks.map(|it| it.replace(" --finish-nodes", ""));
        ended(
            outcome.code.unwrap(),
            &Vec::from_iter(upgrades).join(" "),
            &Vec::from_iter(checks).join(", "),
        )
    }
}

/// Terraform's plan, with the versions of the cluster and of a node group before and after it.
fn plan(cluster: [Option<&str>; 2], group: [Option<&str>; 2]) -> String {
    let change = |kind: &str, versions: [Option<&str>; 2]| {
        let [before, after] = versions.map(|it| it.map(|version| json!({"version": version})));
        json!({"type": kind, "change": {"before": before, "after": after}})
    };
    json!({"resource_changes": [change("aws_eks_cluster", cluster), change("aws_eks_node_group", group)]})
        .to_string()
}

const BOTH: &str = "1.36 --preflight, 1.36 --verify";
const OLD: Option<&str> = Some("1.35");
const NEW: Option<&str> = Some("1.36");

#[test]
fn each_script_upgrades_only_after_go_and_passes_only_when_it_is_done() {
    let (upgrade, done) = (plan([OLD, NEW], [OLD, NEW]), saved("done"));
    for script in ["your own tool", "for minor", "terraform"].map(script) {
        let blocked = Cluster::new(&saved("today"), &[("1.36", &done)]);
        assert_eq!(blocked.run(script, &upgrade), ended(2, "", "1.36 --preflight"));
        let stuck = Cluster::new(&saved("after-step-1"), &[]);
        assert_eq!(stuck.run(script, &upgrade), ended(2, "1.36", BOTH));
    }
}

#[test]
fn the_script_for_one_upgrade_can_be_repeated_and_fails_beside_a_worker_that_is_down() {
    let (script, done) = (script("your own tool"), saved("done"));
    let cluster = Cluster::new(&saved("after-step-1"), &[("1.36", &done)]);
    for _ in 0..2 {
        assert_eq!(cluster.run(script, ""), ended(0, "1.36", BOTH));
    }
    assert_eq!(
        Cluster::new(&with_down(&done, 1), &[]).run(script, ""),
        ended(2, "1.36", BOTH)
    );
}

#[test]
fn the_script_for_two_minors_takes_one_at_a_time_and_then_skips_the_first() {
    let (script, middle) = (script("for minor"), saved("done"));
    let (last, checks) = (middle.replace("1.36", "1.37"), BOTH.replace("1.36", "1.37"));
    let cluster = Cluster::new(&saved("after-step-1"), &[("1.36", &middle), ("1.37", &last)]);
    assert_eq!(
        cluster.run(script, ""),
        ended(0, "1.36 1.37", &format!("{BOTH}, {checks}"))
    );
    assert_eq!(cluster.run(script, ""), ended(0, "1.37", &checks));
    assert_eq!(
        Cluster::new(&with_down(&last, 1), &[]).run(script, ""),
        ended(2, "1.37", &checks)
    );
    // A cluster that cannot be read has not passed any version.
    assert_eq!(
        Cluster::new("", &[]).run(script, ""),
        ended(1, "", "1.36 --preflight")
    );
}

#[test]
fn the_script_for_terraform_checks_only_what_the_plan_changes() {
    let (script, done) = (script("terraform"), saved("done"));
    let (upgrade, nothing) = (plan([OLD, NEW], [OLD, NEW]), plan([NEW, NEW], [NEW, NEW]));
    let cluster = Cluster::new(&saved("after-step-1"), &[("1.36", &done)]);
    assert_eq!(cluster.run(script, &upgrade), ended(0, "1.36", BOTH));
    assert_eq!(cluster.run(script, &nothing), ended(0, "1.36", ""));
    assert_eq!(
        cluster.run(script, &plan([NEW, NEW], [OLD, NEW])),
        ended(0, "1.36", "1.36 --verify")
    );
    let (created, destroyed) = (plan([None, NEW], [None, NEW]), plan([NEW, None], [NEW, None]));
    for plan in [&nothing, &created, &destroyed, "{}"] {
        for down in [1, 4] {
            assert_eq!(
                Cluster::new(&with_down(&done, down), &[]).run(script, plan),
                ended(0, "1.36", "")
            );
        }
    }
}
