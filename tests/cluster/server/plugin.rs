//! Tests with the real kubectl, which runs the product as its plugin. Standard output contains only the report.

use crate::server::control_planes::SINGLE;
use crate::support::objects::{Object, control_plane_node, node};
use crate::support::outcome::Program;
use crate::support::{ControlPlane, Server};

fn cluster() -> Vec<Object> {
    control_plane_node("cp-1", "v1.37.2")
}

#[test]
fn kubectl_runs_it_from_path() {
    let cluster = SINGLE.scenario(cluster());
    let direct = cluster.skew().args(["--target", "1.39", "-o", "json"]).run();
    let plugin = cluster
        .kubectl()
        .args(["skew", "--target", "1.39", "-o", "json"])
        .run();
    assert_eq!((&plugin.stdout, plugin.code), (&direct.stdout, direct.code));
    assert_eq!(plugin.report().verdict(), ("ready", Some(0)));
}

/// kubectl returns the exit code of the plugin.
#[test]
fn kubectl_passes_the_gate_on() {
    let mut objects = cluster();
    objects.push(node("old", "v1.30.0"));
    let cluster = SINGLE.scenario(objects);
    assert_eq!(
        cluster.kubectl().args(["skew", "--target", "1.38"]).run().code,
        Some(2)
    );
    assert_eq!(
        cluster.kubectl().args(["skew", "--target", "banana"]).run().code,
        Some(1)
    );
    assert_eq!(
        cluster
            .kubectl()
            .args(["skew", "--target", "1.38", "--fail-on", "never"])
            .run()
            .code,
        Some(0)
    );
}

#[test]
fn help_and_errors_speak_of_kubectl_skew() {
    let nobody = SINGLE.user("nobody");
    for program in [
        Program::kubectl(&nobody).args(["skew", "--help"]),
        Program::skew(&nobody).arg("--help"),
    ] {
        let help = program.run();
        let text = format!("{}{}", help.stdout, help.stderr);
        assert_eq!(help.code, Some(0));
        assert!(
            text.contains("kubectl skew") && !text.contains("kubectl-skew ["),
            "{text}"
        );
    }
}

/// Every format of a cluster with gaps and findings can be parsed, whatever is on standard error.
#[test]
fn warnings_go_to_standard_error_alone() {
    let cluster = SINGLE.scenario(crate::server::mixed::cluster());
    let user = cluster.user("nobody");
    for program in [cluster.skew(), Program::skew(&user)] {
        let outcome = program.args(["--target", "1.38", "-o", "json", "-v=8"]).run();
        assert!(!outcome.stderr.is_empty());
        assert!(outcome.stdout.starts_with('{') && outcome.stdout.trim_end().ends_with('}'));
        outcome.report();
    }
    let table = cluster.skew().args(["--target", "1.38"]).run();
    assert!(
        table.stdout.contains("BLOCKED") || table.stdout.contains("blocked"),
        "{table:#?}"
    );
    assert_eq!(table.stderr, "");
}

/// Each level of `-v` logs what kubectl logs at that level, and no level shows credentials.
#[test]
fn requests_are_shown_as_kubectl_shows_them() {
    let cluster = SINGLE.scenario(cluster());
    let token = "t0psecret-token-of-nobody";
    for (level, marks) in [
        ("5", &[][..]),
        (
            "6",
            &[
                "\"Response\" verb=\"GET\" url=\"https://",
                " status=\"200 OK\"",
                " milliseconds=",
            ],
        ),
        (
            "7",
            &[
                "\"Request\" verb=\"GET\" url=\"https://",
                "authorization: Bearer <masked>",
            ],
        ),
        (
            "8",
            &[
                "\"Response Body\" body=",
                "audit-id: ",
                "\"Request\" verb=\"GET\" url=\"https://",
            ],
        ),
    ] {
        let level = format!("-v={level}");
        let login = format!("--token={token}");
        for program in [
            cluster.kubectl().arg("version"),
            cluster.skew().args(["--target", "1.38"]),
        ] {
            let outcome = program.args([level.as_str(), login.as_str()]).run();
            for mark in marks {
                assert!(
                    outcome.stderr.to_lowercase().contains(&mark.to_lowercase()),
                    "{level} lacks {mark}: {outcome:#?}"
                );
            }
            assert!(
                level != "-v=5" || !outcome.stderr.contains("https://"),
                "{outcome:#?}"
            );
            let said = format!("{}{}", outcome.stdout, outcome.stderr);
            assert!(!said.contains(token), "{level}: {outcome:#?}");
        }
    }
    let outcome = cluster.skew().args(["--target", "1.38", "-v=8"]).run();
    assert!(
        outcome.stderr.contains("\\n  \"gitVersion\": \"v1.37."),
        "{outcome:#?}"
    );
    assert!(
        outcome.stderr.contains(" encoding=\"protobuf\" items="),
        "{outcome:#?}"
    );
}

/// The product only reads: after a run the server has the same objects with the same resourceVersions.
#[test]
fn nothing_is_changed_in_the_cluster() {
    let cluster = SINGLE.scenario(cluster());
    let revisions = || {
        let columns = "custom-columns=K:.kind,N:.metadata.name,R:.metadata.resourceVersion";
        let get = [
            "get",
            "nodes,pods,clusterroles,roles,clusterrolebindings,namespaces",
            "-A",
            "-o",
            columns,
        ];
        cluster.kubectl().args(get).run().success()
    };
    let before = revisions();
    cluster.skew().args(["--target", "1.39"]).report();
    assert_eq!(revisions(), before);
}

#[test]
fn the_commands_of_the_readme_run_as_printed() {
    let control_plane = ControlPlane::start(&[Server::of("1.36")]);
    let cluster = control_plane.scenario(control_plane_node("cp-1", "v1.36.0"));
    let folder = tempfile::tempdir().unwrap();
    let lines = include_str!("../../../README.md").lines();
    let commands: Vec<&str> = lines.filter(|line| line.starts_with("kubectl skew")).collect();
    assert_eq!(commands.len(), 8);
    for command in commands {
        let line = format!("cd '{}' && {command}", folder.path().display());
        let outcome = Program::shell(&line, &cluster.admin()).run();
        // The full screen has its tests in tmux. Here it must lack nothing but the terminal.
        if command.contains(" -i ") {
            assert!(outcome.stderr.contains("-i needs a terminal"), "{outcome:?}");
        } else if command.contains("--verify") {
            assert!(
                outcome.stdout.starts_with("NOT DONE for 1.37") && outcome.code == Some(2),
                "{outcome:?}"
            );
        } else {
            outcome.success();
        }
    }
    assert!(folder.path().join("skew.json").exists());
}
