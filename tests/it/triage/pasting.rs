//! The rows of a block in open details, pasted with their blanks, are that block.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write as _;
use std::process::Command;

use kubectl_skew::inventory::Inventory;
use kubectl_skew::triage::{App, Effect, InitialState, ReportRequest, ViewBackend as _};

use super::turns::{OLD, kubeadm, of_platform};
use crate::runbook::support::clusters::{MANAGED, PROGRAMS, SELF_MANAGED};
use crate::support::objects::node;
use crate::support::random::stride;
use crate::support::view::{Engine, demo, mixed, press, seen};

/// Each program prints its words. The command for `ssh` is read by a second shell, as on the host. `grep` waits
/// for its input, so that its words come last.
const STAND_INS: &str = r#"
PATH=/nonexistent
exec 3>&1 >/dev/null
words() { printf '[%s]' "$@" >&3; echo node-1 node-2; }
for name in PROGRAMS sudo; do eval "$name() { words $name \"\$@\"; }"; done
kubeadm() { words kubeadm "$@" >/dev/null; echo v1.34.3; }
cd() { words cd "$@"; }
grep() { while read -r _; do :; done; words grep "$@"; }
ssh() { words ssh "$1"; shift; eval "$*"; }
"#;

/// The calls that bash makes for each text, and its exit code.
fn calls<'a>(block: &str, texts: impl Iterator<Item = &'a str>) -> Vec<String> {
    let mut script = STAND_INS.replace("PROGRAMS", &PROGRAMS.join(" "));
    for (name, _) in block.split("${").filter_map(|rest| rest.split_once(":?}")) {
        writeln!(script, "{name}=of-{name}").unwrap();
    }
    script.extend(texts.flat_map(|text| [text, "\necho \" $?\" >&3\n"]));
    let folder = tempfile::tempdir().unwrap();
    std::fs::write(folder.path().join("pasted"), script).unwrap();
    let ran = Command::new("bash")
        .arg("pasted")
        .env_remove("BASH_ENV")
        .current_dir(&folder)
        .output()
        .unwrap();
    assert_eq!(String::from_utf8_lossy(&ran.stderr), "", "{block}");
    String::from_utf8(ran.stdout)
        .unwrap()
        .lines()
        .map(str::to_owned)
        .collect()
}

/// The blocks of the row, as `y` copies them.
fn blocks(app: &mut App<Engine>) -> Vec<String> {
    let mut blocks = Vec::new();
    loop {
        if let Effect::Copy(text) = press(app, &["y"]) {
            blocks.push(text);
        }
        let screen = seen(app, (250, 6));
        if !screen.ends_with("y copies anyway") && !screen.ends_with("y copies the next") {
            return blocks;
        }
    }
}

/// The blocks on the screen, as the mouse takes them. Only their first rows begin in the third column.
fn drawn(app: &mut App<Engine>, width: u16) -> Vec<String> {
    let mut screens = (1..).map(|times| seen(app, (width, times * (6000 / width))));
    let screen = screens.find(|it| !it.contains(" more lines")).unwrap();
    let (mut blocks, mut goes_on) = (Vec::<String>::new(), false);
    for row in screen.lines().skip_while(|row| !row.starts_with("step ")) {
        if !goes_on {
            if row.len() - row.trim_start().len() != 2 {
                continue;
            }
            blocks.push(String::new());
        }
        writeln!(blocks.last_mut().unwrap(), "{row:0$}", usize::from(width)).unwrap();
        goes_on = ["\\", "&&", " do", " 1"].iter().any(|end| row.ends_with(end));
    }
    blocks
}

/// Checks every block of their plans, and returns the blocks. `tests/run random` takes every width.
fn pasted(inventories: impl IntoIterator<Item = Inventory>) -> String {
    let mut layouts: BTreeMap<String, BTreeSet<String>> = BTreeMap::new();
    for inventory in inventories {
        for target in ["1.34.9", "1.35"] {
            let mut engine = Engine::on(inventory.clone());
            engine.options = engine.options.finish_nodes(true);
            let start = InitialState {
                target: target.parse().ok(),
                ..InitialState::default()
            };
            let ask = ReportRequest {
                target: start.target.clone(),
                ..ReportRequest::default()
            };
            let today = engine.report_function()(&ask).unwrap();
            let mut app = App::new(engine, start).unwrap();
            press(&mut app, &["3"]);
            for _ in (1..).map_while(|number| today.advice().step(number)) {
                press(&mut app, &["Down", "i"]);
                let blocks = blocks(&mut app);
                let is_new = blocks.iter().any(|block| !layouts.contains_key(block));
                for width in (40..=200).step_by(stride(7)).filter(|_| is_new) {
                    let drawn = drawn(&mut app, width);
                    assert_eq!(drawn.len(), blocks.len(), "{width}: {drawn:#?} {blocks:#?}");
                    for (block, rows) in blocks.iter().zip(drawn) {
                        layouts.entry(block.clone()).or_default().insert(rows);
                    }
                }
                press(&mut app, &["Esc"]);
            }
        }
    }
    for (block, layouts) in &layouts {
        let calls = calls(block, [block].into_iter().chain(layouts).map(String::as_str));
        assert!(
            calls[0].ends_with("] 0") && calls.len() == layouts.len() + 1,
            "{block}: {calls:?}"
        );
        for (rows, own) in layouts.iter().zip(&calls[1..]) {
            assert_eq!(*own, calls[0], "\n{rows}");
        }
    }
    layouts.into_keys().collect()
}

#[test]
fn on_managed_platforms() {
    assert!(pasted(MANAGED.map(of_platform)).contains("--control-plane-only"));
}

#[test]
fn on_self_managed_platforms() {
    assert!(pasted(SELF_MANAGED.map(of_platform)).contains("--dry-run"));
}

#[test]
fn in_the_examples() {
    assert!(pasted([demo(), mixed()]).contains("kubectl drain"));
}

#[test]
fn with_a_name_and_a_quoted_selector_that_are_longer_than_a_row() {
    let name = "a-long-name.".repeat(8) + "example";
    let many: Vec<_> = (0..21).map(|number| node(&format!("w-{number}"), OLD)).collect();
    let blocks = pasted([kubeadm(&[node(&name, OLD)]), kubeadm(&many)]);
    for part in [
        &name,
        "'!node-role.kubernetes.io/control-plane",
        "jsonpath='{",
        " \\\n",
    ] {
        assert!(blocks.contains(part), "{part}: {blocks}");
    }
}
