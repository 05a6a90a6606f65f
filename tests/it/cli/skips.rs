//! Tests of `--fail-on-skip`: a target that is installed in one move.

use serde_json::{Value, json};

use super::command::{Ran, on_dump};
use crate::support::objects::{Object, control_plane_node, list, node};

const KEY: &str = "version-skew/upgrade-path";
const SKIP: &str = "-t 1.37 --fail-on-skip";
const LINE: &str = "Gate fails: a skipped minor version with --fail-on-skip; 1.36 must come first";

fn cluster(servers: &[&str], kubelet: &str) -> Vec<Object> {
    let hosts = servers.iter().enumerate();
    let hosts = hosts.flat_map(|(number, version)| control_plane_node(&format!("cp-{number}"), version));
    hosts.chain([node("worker", kubelet)]).collect()
}

fn level() -> Vec<Object> {
    cluster(&["v1.35.2"], "v1.35.2")
}

fn half_way() -> Vec<Object> {
    cluster(&["v1.36.1", "v1.35.2"], "v1.35.2")
}

fn document(ran: &Ran) -> Value {
    serde_json::from_str(&ran.stdout).unwrap()
}

fn file(text: &str) -> tempfile::NamedTempFile {
    let file = tempfile::NamedTempFile::new().unwrap();
    std::fs::write(&file, text).unwrap();
    file
}

#[test]
fn a_skipped_minor_fails_the_gate_and_changes_nothing_else() {
    for (objects, words) in [
        (level(), "-t 1.37"),
        (level(), "-t 1.37.1 --allow-reached"),
        (level(), "-t +2 --fail-on never"),
        (level(), "-t 1.37 --allow-incomplete"),
        (half_way(), "-t 1.37"),
    ] {
        let without = on_dump(&objects, &format!("{words} -o json"));
        let with = on_dump(&objects, &format!("{words} -o json --fail-on-skip"));
        without.ends(0);
        with.ends(2);
        let (without, with) = (document(&without), document(&with));
        assert_eq!(with["gateCauses"], json!([KEY]));
        for field in ["/verdict", "/findings", "/path", "/plan"] {
            assert_eq!(with.pointer(field).unwrap(), without.pointer(field).unwrap());
        }
    }
}

#[test]
fn what_skips_no_minor_passes() {
    for (objects, words) in [
        (level(), "-t 1.36"),
        (level(), "-t 1.35.9"),
        (level(), "-t 1.35 --allow-reached"),
        (level(), "--details"),
        (level(), "--rollback --fail-on never"),
        (half_way(), "-t 1.36"),
        (half_way(), "-t 1.36.1 --allow-reached"),
    ] {
        let ran = on_dump(&objects, &format!("{words} --fail-on-skip"));
        ran.ends(0);
        assert!(!ran.stdout.contains("--fail-on-skip"), "{}", ran.stdout);
    }
}

#[test]
fn every_format_names_the_cause() {
    let cause = "Gate fails: version-skew/upgrade-path: 1.37 is 2 minor versions above kube-apiserver 1.35";
    let other = file(&format!("{}\n", list(&cluster(&["v1.36.1"], "v1.36.1"))));
    let fleet = format!("--each -f {} --fail-on never", other.path().display());
    for (more, formats, text) in [
        ("", "-otable -owide -omarkdown -ohtml", LINE),
        ("", "-q -oname -ocsv -orunbook -ojunit", cause),
        (
            "",
            "-ojunit -osarif -ocsv -ohtml",
            "(--fail-on blocker --fail-on-skip)",
        ),
        (&fleet, "-otable -owide -omarkdown -ohtml -q -ocsv -ojunit", cause),
    ] {
        for format in formats.split(' ') {
            let ran = on_dump(&level(), format!("{SKIP} {format} {more}").trim_end());
            ran.ends(2);
            let said = format!("{} {}", ran.stdout, ran.stderr).replace('\\', "");
            let words: Vec<_> = said.split_whitespace().collect();
            assert!(words.join(" ").contains(text), "{format} {more}: {said}");
        }
    }
}

#[test]
fn it_is_an_error_of_sarif_only_with_the_flag() {
    for (words, expected) in [("-t 1.37", "note"), (SKIP, "error")] {
        let sarif = document(&on_dump(&level(), &format!("{words} -o sarif")));
        let mut results = sarif["runs"][0]["results"].as_array().unwrap().iter();
        assert_eq!(results.find(|it| it["ruleId"] == KEY).unwrap()["level"], expected);
    }
}

#[test]
fn only_a_valid_waiver_for_the_whole_path_accepts_it() {
    for (waiver, code) in [
        ("until: 2999-01-01", 0),
        ("until: 2020-01-01", 2),
        ("until: 2999-01-01, nodes: [cp-0]", 2),
    ] {
        let waivers = file(&format!("- {{key: {KEY}, {waiver}}}\n"));
        let ran = on_dump(&level(), &format!("{SKIP} --accept {}", waivers.path().display()));
        ran.ends(code);
        assert_eq!(ran.stdout.contains(LINE), code == 2, "{}", ran.stdout);
    }
}

#[test]
fn it_is_named_beside_other_causes_and_blames_nothing_that_is_excused() {
    let mut objects = cluster(&["v1.35.2"], "v1.33.2");
    objects.push(node("unread", "unreadable"));
    assert!(on_dump(&objects, SKIP).stdout.contains(LINE));

    let waivers = file("- {key: version-skew/kubelet-post-upgrade, until: 2999-01-01}\n");
    let accepted = format!("{SKIP} --accept {}", waivers.path().display());
    let excused = format!("{accepted} --allow-incomplete");
    for (words, causes) in [(&accepted, 2), (&excused, 1)] {
        let table = on_dump(&objects, words).stdout;
        assert!(table.contains(LINE), "{table}");
        let line = table
            .split("Gate fails: ")
            .nth(1)
            .unwrap()
            .lines()
            .next()
            .unwrap();
        assert_eq!(line.split(" · ").count(), causes, "{table}");
        assert_eq!(table.matches("Gate fails").count(), 1, "{table}");
    }
    let xml = on_dump(&objects, &format!("{excused} -o junit")).stdout;
    let junit = roxmltree::Document::parse(&xml).unwrap();
    let failed = junit.descendants().filter(|it| it.has_tag_name("failure"));
    let cases: Vec<_> = failed.filter_map(|it| it.parent()?.attribute("name")).collect();
    assert_eq!(cases, ["gate", KEY]);
}

#[test]
fn the_library_has_the_option() {
    use kubectl_skew::{Options, Snapshot, judge};

    let dump = file(&format!("{}\n", list(&level())));
    for fails in [false, true] {
        let options = Options::new().target("1.37".parse().unwrap()).fail_on_skip(fails);
        let snapshot = Snapshot::from_paths([dump.path()], &options).unwrap();
        assert_eq!(judge(snapshot, &options).unwrap().gate.passed, !fails);
    }
}
