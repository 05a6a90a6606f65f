//! The pages cannot go stale: every output that they show is made again, their tables come from the rules and the
//! platforms, and the picture is drawn from the real screen.
//!
//!     UPDATE_README=1 cargo test --test it readme

use std::fmt::Write as _;
use std::path::PathBuf;
use std::process::Command;

use kubectl_skew::cli::flag_tables;
use kubectl_skew::policy::platforms::{LIMITS, PlatformLimits};
use kubectl_skew::render::explain::{platform_limit, rule_table};

use crate::cli::command::skew;
use crate::support::picture;

fn path(name: &str) -> PathBuf {
    PathBuf::from(env!("CARGO_MANIFEST_DIR")).join(name)
}

fn pages() -> impl Iterator<Item = String> {
    let files = std::fs::read_dir(path("docs")).unwrap();
    let files = files.map(|file| format!("docs/{}", file.unwrap().file_name().display()));
    files.filter(|file| path(file).extension().is_some_and(|it| it == "md"))
}

/// Compares a file with its expected content, or updates it if `UPDATE_README` is set.
fn hold(name: &str, expected: &str) {
    if std::env::var_os("UPDATE_README").is_some() {
        std::fs::write(path(name), expected).unwrap();
        return;
    }
    let found = std::fs::read_to_string(path(name)).unwrap();
    assert!(
        found == expected,
        "{name} is stale; make it again with UPDATE_README=1 cargo test --test it readme, and look at the difference"
    );
}

/// Runs `kubectl skew WORDS`, piped into `head -n N`, `tail -n N`, `cut -c 1-N` or `sed -n '[1p; ]/^START/,/^LINE$/p'`.
fn output(line: &str) -> String {
    let mut parts = line.split(" | ");
    let words = parts.next().unwrap().strip_prefix("kubectl skew").unwrap();
    let ran = Command::new(env!("CARGO_BIN_EXE_kubectl-skew"))
        .args(words.split_whitespace())
        .current_dir(env!("CARGO_MANIFEST_DIR"))
        .env("LC_ALL", "C.UTF-8")
        .env_remove("CLICOLOR_FORCE")
        .output()
        .unwrap();
    std::assert_matches!(ran.status.code(), Some(0 | 2), "{line}: {ran:?}");
    let text = String::from_utf8(ran.stdout).unwrap();
    let mut lines: Vec<&str> = text.lines().collect();
    for part in parts {
        match part.split(' ').collect::<Vec<_>>()[..] {
            ["head", "-n", count] => lines.truncate(count.parse().unwrap()),
            ["tail", "-n", count] => {
                let skipped = lines.len().saturating_sub(count.parse().unwrap());
                lines.drain(..skipped);
            }
            ["cut", "-c", span] => {
                let width: usize = span.strip_prefix("1-").unwrap().parse().unwrap();
                for line in &mut lines {
                    *line = line
                        .char_indices()
                        .nth(width)
                        .map_or(*line, |(end, _)| &line[..end]);
                }
            }
            ["sed", "-n", ref script @ ..] => {
                let script = script.join(" ");
                let (first, range) = script.split_once("/^").unwrap();
                let (start, end) = range.strip_suffix("$/p'").unwrap().split_once("/,/^").unwrap();
                let from = lines.iter().position(|line| line.starts_with(start)).unwrap();
                let length = lines[from..].iter().position(|line| *line == end).unwrap();
                let first = &lines[..usize::from(first == "'1p; ")];
                lines = [first, &lines[from..from + length + usize::from(!end.is_empty())]].concat();
            }
            _ => panic!("a page pipes into {part}"),
        }
    }
    lines
        .iter()
        .fold(String::new(), |text, line| text + line.trim_end() + "\n")
}

/// The page with the output of every console block created again.
fn with_outputs(readme: &str) -> String {
    let mut text = String::new();
    let mut fence = None;
    for line in readme.lines() {
        match (fence, line.strip_prefix("$ ")) {
            (None, _) => fence = line.strip_suffix("console").filter(|it| it.starts_with("```")),
            (Some(end), _) if line == end => fence = None,
            (Some(_), Some(command)) => {
                let _ = write!(text, "{line}\n{}", output(command));
                continue;
            }
            (Some(_), None) => continue,
        }
        let _ = writeln!(text, "{line}");
    }
    text
}

/// The page with the text between two markers replaced.
fn with_section(readme: &str, name: &str, section: &str) -> String {
    let (start, end) = (format!("<!-- {name} -->\n"), format!("<!-- end of {name} -->\n"));
    let (before, rest) = readme.split_once(&start).unwrap_or_else(|| panic!("no {start}"));
    let (_, after) = rest.split_once(&end).unwrap_or_else(|| panic!("no {end}"));
    format!("{before}{start}{section}{end}{after}")
}

fn platform_table() -> String {
    let mut table = String::from(
        "| Platform | `--policy` | Minor versions that a kubelet may lag | Source |\n| --- | --- | --- | --- |\n",
    );
    for platform in LIMITS {
        let limits = match platform.rows {
            [] => "as upstream".to_owned(),
            [row] => {
                let limit = platform_limit(row).replacen(" behind kube-apiserver", "", 1);
                let of_kubelet = limit.strip_prefix("kubelet at most ");
                of_kubelet.expect("the column is about kubelets").to_owned()
            }
            _ => format!("varies: `kubectl skew explain {}`", platform.name),
        };
        let _ = writeln!(
            table,
            "| {} | `{}` | {limits} | {} |",
            platform.title,
            platform.name,
            sources(platform)
        );
    }
    table
}

fn sources(platform: &PlatformLimits) -> String {
    let mut sources = vec![(platform.source, platform.date)];
    for row in platform.rows {
        if !sources.iter().any(|(source, _)| *source == row.source) {
            sources.push((row.source, row.date));
        }
    }
    let links: Vec<String> = sources
        .iter()
        .map(|(source, date)| format!("[{date}]({source})"))
        .collect();
    links.join(", ")
}

#[test]
fn the_outputs_and_tables_of_the_pages_are_those_of_the_program() {
    // The one output in runbook.md is of a cluster that changes; tests/cluster checks it.
    for page in pages().filter(|page| page != "docs/runbook.md") {
        let text = std::fs::read_to_string(path(&page)).unwrap();
        let made = with_outputs(&text);
        // Other tests may be writing their sections of a page.
        if made != text {
            hold(&page, &made);
        }
    }
    let rules = std::fs::read_to_string(path("docs/rules.md")).unwrap();
    hold("docs/rules.md", &with_section(&rules, "rules", &rule_table()));
    let platforms = std::fs::read_to_string(path("docs/platforms.md")).unwrap();
    hold(
        "docs/platforms.md",
        &with_section(&platforms, "platforms", &platform_table()),
    );
}

#[test]
fn the_examples_of_waivers_are_read_and_do_not_expire() {
    let manual = std::fs::read_to_string(path("docs/pipelines.md")).unwrap();
    for (text, end) in [(manual, "```"), (skew(["explain", "waivers"]).stdout, "\n\n")] {
        let (waivers, _) = text[text.find("- key:").unwrap()..].split_once(end).unwrap();
        let file = tempfile::NamedTempFile::new().unwrap();
        std::fs::write(&file, waivers).unwrap();
        let ran = skew(["demo", "-o", "json", "--accept", file.path().to_str().unwrap()]);
        let report: serde_json::Value = serde_json::from_str(&ran.stdout).expect(&ran.stderr);
        let accepted = report["accepted"].as_array().unwrap();
        assert_eq!(accepted.len(), waivers.matches("- key:").count());
        assert!(
            accepted.iter().all(|it| it["until"].as_str() > Some("2099")),
            "{accepted:?}"
        );
    }
}

#[test]
fn every_flag_is_on_its_page() {
    let page = std::fs::read_to_string(path("docs/flags.md")).unwrap();
    let commands = ["wait", "save", "completion"];
    let mut made = with_section(&page, "flags", &flag_tables(true, &commands));
    if cfg!(feature = "server") {
        made = with_section(
            &made,
            "flags of the server",
            &flag_tables(false, &["serve", "agent"]),
        );
    }
    hold("docs/flags.md", &made);
}

#[cfg(feature = "tui")]
#[test]
fn every_key_is_on_its_page() {
    let page = std::fs::read_to_string(path("docs/full-screen.md")).unwrap();
    let keys = kubectl_skew::triage::key_lists();
    hold("docs/full-screen.md", &with_section(&page, "keys", &keys));
}

#[test]
fn the_picture_is_of_the_real_screen() {
    let svg = picture::draw(&picture::screen(120).unwrap());
    let page = roxmltree::Document::parse(&svg).unwrap();
    let words: Vec<_> = page.descendants().filter_map(|node| node.text()).collect();
    assert!(
        words.iter().any(|word| word.starts_with("BLOCKED for 1.37")),
        "{words:?}"
    );
    assert!(svg.contains(" style=\"fill:#"), "there is colour in it");
    hold("docs/demo.svg", &svg);
}

/// The anchor that GitHub gives a heading.
fn anchor(line: &str) -> Option<String> {
    let title = line
        .strip_prefix('#')?
        .trim_start_matches('#')
        .trim()
        .to_lowercase();
    let kept = title
        .chars()
        .filter(|c| c.is_alphanumeric() || matches!(c, ' ' | '-' | '_'));
    Some(kept.collect::<String>().replace(' ', "-"))
}

#[test]
fn every_link_leads_to_a_file_and_its_heading() {
    let others = [
        "README.md",
        "CHANGELOG.md",
        "CONTRIBUTING.md",
        "SECURITY.md",
        "krew/README.md",
    ]
    .map(str::to_owned);
    for document in &pages().chain(others).collect::<Vec<_>>() {
        let text = std::fs::read_to_string(path(document)).unwrap();
        let folder = path(document).parent().unwrap().to_owned();
        for target in text.split("](").skip(1).filter_map(|rest| rest.split(')').next()) {
            if target.contains("://") {
                continue;
            }
            let (file, heading) = target.split_once('#').unwrap_or((target, ""));
            let file = if file.is_empty() {
                path(document)
            } else {
                folder.join(file)
            };
            assert!(file.exists(), "{document} links to {target}");
            if !heading.is_empty() {
                let page = std::fs::read_to_string(file).unwrap();
                assert!(
                    page.lines().filter_map(anchor).any(|it| it == heading),
                    "{document} links to {target}"
                );
            }
        }
    }
}

#[test]
fn the_job_of_the_manual_is_that_of_the_help_and_stops_at_an_old_scheduler() {
    let manual = std::fs::read_to_string(path("docs/pipelines.md")).unwrap();
    let job = manual
        .lines()
        .find(|line| line.starts_with("kubectl skew"))
        .unwrap();
    assert!(skew(["--help"]).stdout.contains(job), "{job}");
    let words = "-f tests/screens/talos -t 1.34 --preflight".split(' ');
    let failed = skew(words);
    failed.ends(2);
    assert!(failed.stdout.contains("kube-scheduler-post-upgrade"));
}
