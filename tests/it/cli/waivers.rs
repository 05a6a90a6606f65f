//! Tests of `--accept`: the exit code and the messages.

use serde_json::Value;

use crate::cli::command::{Ran, dump, skew};

/// Judges the blocked dump with this waiver file.
fn accepting(text: &str, more: &[&str]) -> Ran {
    let directory = tempfile::tempdir().unwrap();
    let file = directory.path().join("waivers.yaml");
    std::fs::write(&file, text).unwrap();
    let (dump, file) = (dump("blocked.json"), file.display().to_string());
    let words = ["-f", &dump, "--target", "1.37", "--accept", &file];
    let mut ran = skew(words.iter().chain(more));
    ran.stderr = ran
        .stderr
        .replace(&format!("{}/", directory.path().display()), "");
    ran
}

/// A waiver of every blocker and warning, until that day.
fn all(until: &str) -> String {
    let ran = skew(["-f", &dump("blocked.json"), "--target", "1.37", "-o", "json"]);
    ran.ends(2);
    let report: Value = serde_json::from_str(&ran.stdout).unwrap();
    let findings = report["findings"].as_array().unwrap().iter();
    let counting = findings.filter(|finding| finding["severity"] != "info");
    let waivers = counting.map(|finding| {
        let key = finding["key"].as_str().unwrap();
        format!("- key: {key}\n  until: {until}\n  reason: replaced soon\n  by: ops\n")
    });
    waivers.collect::<Vec<_>>().concat()
}

#[test]
fn an_accepted_finding_lets_the_gate_pass_and_the_verdict_stays() {
    let ran = accepting(&all("2999-12-31"), &["-o", "json"]);
    ran.ends(0);
    assert_eq!(ran.stderr, "");
    let report: Value = serde_json::from_str(&ran.stdout).unwrap();
    assert_eq!(report["verdict"], "blocked");
    assert_eq!(report["ready"], false);
    assert_eq!(report["gate"]["passed"], true);
    let accepted = &report["accepted"][0];
    assert_eq!(
        (
            &accepted["until"],
            &accepted["reason"],
            &accepted["by"],
            &accepted["state"]
        ),
        (
            &"2999-12-31".into(),
            &"replaced soon".into(),
            &"ops".into(),
            &"accepted".into()
        )
    );
    for format in [
        "table", "wide", "yaml", "runbook", "junit", "sarif", "markdown", "csv", "html",
    ] {
        let ran = accepting(&all("2999-12-31"), &["-o", format]);
        ran.ends(0);
        for part in ["2999-12-31", "replaced soon"] {
            assert!(ran.stdout.contains(part), "{format} lacks {part}: {}", ran.stdout);
        }
    }
}

#[test]
fn one_that_has_run_out_fails_and_says_in_which_line() {
    let ran = accepting(&all("2020-01-31"), &[]);
    ran.ends(2);
    assert!(
        ran.stderr
            .starts_with("Warning: waivers.yaml, line 1: the waiver of version-skew/"),
        "{}",
        ran.stderr
    );
    assert!(ran.stderr.contains(" ended on 2020-01-31; "), "{}", ran.stderr);
}

#[test]
fn a_file_that_cannot_be_read_is_an_error_with_its_line_and_what_to_type() {
    accepting("- key: a\n  untill: 2999-12-31\n", &[])
        .fails("waivers.yaml, line 2, column 3: unknown field \"untill\"; write until");
    accepting("", &[]).fails("waivers.yaml is empty");
    let ran = accepting("- until: 2999-12-31\n", &[]);
    ran.fails("the field key is missing");
    assert!(
        ran.stderr.contains("kubectl skew explain waivers"),
        "{}",
        ran.stderr
    );
    skew(["demo", "--accept", "/no/such/file.yaml"]).fails("cannot read --accept /no/such/file.yaml");
}

/// The example in the explanation must be a valid file.
#[test]
fn the_file_is_explained_by_one_that_is_read() {
    let explained = skew(["explain", "waivers"]);
    explained.ends(0);
    let example: Vec<&str> = explained
        .stdout
        .lines()
        .skip_while(|line| !line.starts_with("# "))
        .collect();
    let example: Vec<&str> = example.into_iter().take_while(|line| !line.is_empty()).collect();
    let ran = accepting(&example.join("\n"), &["-o", "json"]);
    let report: Value = serde_json::from_str(&ran.stdout).unwrap();
    assert_eq!(
        report["accepted"].as_array().unwrap().len(),
        3,
        "{}",
        explained.stdout
    );
}

/// With several clusters, a waiver is useful if it is valid for one of them, and the row of that cluster shows it.
#[test]
fn many_clusters_share_their_waivers() {
    let directory = tempfile::tempdir().unwrap();
    let file = directory.path().join("waivers.yaml").display().to_string();
    std::fs::write(&file, all("2999-12-31")).unwrap();
    let (blocked, fine) = (dump("blocked.json"), dump("fine.json"));
    let words = [
        "-f", &fine, "-f", &blocked, "--each", "--target", "1.37", "--accept", &file,
    ];
    for format in ["table", "markdown", "csv", "html", "junit", "yaml"] {
        let ran = skew(words.iter().chain(&["-o", format]));
        ran.ends(0);
        assert_eq!(ran.stderr, "", "{format}");
        for part in ["2999-12-31", "replaced soon"] {
            assert!(ran.stdout.contains(part), "{format} lacks {part}: {}", ran.stdout);
        }
    }
}

#[test]
fn each_of_many_clusters_lists_every_waiver_as_it_does_alone() {
    let directory = tempfile::tempdir().unwrap();
    let file = directory.path().join("waivers.yaml").display().to_string();
    let unused = "- {key: node/not-ready, until: 2999-12-31, reason: never met}\n";
    for waivers in [all("2999-12-31"), all("2020-01-31")] {
        std::fs::write(&file, [unused, &waivers, unused].concat()).unwrap();
        let json = |files: &[&str]| -> Value {
            let flags = ["--target", "1.37", "--accept", &file, "-o", "json"];
            serde_json::from_str(&skew(files.iter().chain(&flags)).stdout).unwrap()
        };
        let (blocked, fine) = (dump("blocked.json"), dump("fine.json"));
        let list = json(&["-f", &blocked, "-f", &fine, "--each"]);
        assert_eq!(
            list["items"],
            Value::from([json(&["-f", &blocked]), json(&["-f", &fine])])
        );
    }
}

#[test]
fn an_anchor_may_be_used_often_unless_aliases_multiply() {
    let more = "- {key: node/not-ready, until: *day, reason: never met}\n".repeat(2_000);
    let waivers = all("2999-12-31").replacen("2999", "&day 2999", 1);
    accepting(&(waivers + &more), &["-q"]).ends(0);
    let level = |it: usize| format!("- &a{} {{<<: [{}]}}\n", it + 1, format!("*a{it},").repeat(9));
    let first = "- &a0 {key: node/not-ready, until: 2999-12-31, reason: never met}\n";
    let multiplied = |levels| {
        accepting(
            &(first.to_owned() + &String::from_iter((0..levels).map(level))),
            &[],
        )
    };
    multiplied(2).ends(2);
    let refused = multiplied(12);
    refused.ends(1);
    assert!(refused.stderr.contains("too large"), "{}", refused.stderr);
}

#[test]
fn a_valid_file_over_a_limit_is_refused_with_that_limit() {
    let waiver =
        |nodes: &str| format!("- {{key: node/not-ready, until: 2999-12-31, reason: r, nodes: {nodes}}}\n");
    let text = waiver(&format!("&n [{}]", "n1,".repeat(2_000))) + &waiver("*n").repeat(510);
    accepting(&text, &[]).fails("its aliases expand beyond the limit of about a million keys and values");
}

#[test]
fn one_line_names_a_key_once_and_says_once_that_the_gate_fails() {
    let twice = |until| all(until).repeat(2);
    let line = accepting(&twice("2999-12-31"), &["-q"]).stdout;
    assert_eq!(line.matches("kubelet-post-upgrade").count(), 1, "{line}");
    let junit = accepting(&twice("2020-01-31"), &["-o", "junit"]).stdout;
    let message = junit
        .split("message=\"")
        .nth(1)
        .unwrap()
        .split('"')
        .next()
        .unwrap();
    assert!(message.matches("ended on").count() > 1, "{message}");
    assert_eq!(message.matches("Gate fails").count(), 1, "{message}");
}
