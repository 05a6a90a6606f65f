//! Tests that the program always restores the terminal.

use std::path::Path;
use std::process::{Command, Stdio};

use kubectl_skew::triage::{TerminalSession, Theme};
use tempfile::TempDir;

use crate::support::process;
use crate::support::shell::Shell;
use crate::support::view::{demo, open};

#[test]
fn a_signal_gives_the_terminal_back_and_ends_with_its_number() {
    let shell = Shell::open((80, 24));
    for (signal, code) in [("TERM", 143), ("HUP", 129), ("INT", 130)] {
        shell.line("clear; $SKEW demo -i & echo $! > pid; fg");
        shell.until("BLOCKED for 1.37");
        let pid = std::fs::read_to_string(shell.directory.path().join("pid")).unwrap();
        process::signal(pid.trim(), signal);
        shell.ended(code);
        shell.is_as_it_was();
    }
}

#[test]
fn it_stops_and_goes_on_as_any_program() {
    let shell = Shell::open((80, 24));
    for stop in ["key", "signal"] {
        shell.line("clear; $SKEW demo -i & echo $! > pid; fg");
        shell.until("BLOCKED for 1.37");
        shell.keys(&["Down"]);
        shell.until("▸ batch");
        if stop == "key" {
            shell.keys(&["C-z"]);
        } else {
            let pid = std::fs::read_to_string(shell.directory.path().join("pid")).unwrap();
            process::signal(pid.trim(), "TSTP");
        }
        shell.until("Stopped");
        shell.is_as_it_was();
        shell.line("fg");
        shell.until("▸ batch");
        shell.keys(&["Down"]);
        shell.until("▸ db");
        shell.keys(&["q"]);
        shell.ended(0);
        shell.is_as_it_was();
    }
}

#[test]
fn a_panic_gives_the_terminal_back_before_it_is_told() {
    let shell = Shell::open((80, 24));
    let own = std::env::current_exe().unwrap();
    shell.line(&format!(
        "{} --ignored --exact triage::terminal::child_that_panics --nocapture",
        own.display()
    ));
    shell.until("BLOCKED for 1.37");
    shell.keys(&["q"]);
    shell.until("the hook was run");
    shell.ended(7);
    shell.is_as_it_was();
}

/// Not a test itself: the program that the test above runs in the terminal.
#[test]
#[ignore = "the test of panics runs it in a terminal"]
fn child_that_panics() {
    // As in a release build, the process ends in the hook and nothing is dropped.
    std::panic::set_hook(Box::new(|_| {
        eprintln!("the hook was run");
        #[expect(clippy::exit, reason = "only the hook may restore the terminal")]
        std::process::exit(7);
    }));
    let mut session = TerminalSession::start(Theme::new(true, true)).unwrap();
    session.show(&mut open(demo(), Some("1.37"), (80, 24))).unwrap();
    panic!("while the session has the terminal");
}

fn skew(words: &[&str], directory: &Path) -> (Option<i32>, String) {
    let output = Command::new(crate::support::process::binary())
        .args(words)
        .current_dir(directory)
        .stdin(Stdio::null())
        .env("HOME", directory)
        .output()
        .unwrap();
    (output.status.code(), String::from_utf8(output.stderr).unwrap())
}

#[test]
fn without_a_terminal_it_is_an_error_that_says_what_serves() {
    let directory = TempDir::new().unwrap();
    let (code, said) = skew(&["demo", "-i"], directory.path());
    assert_eq!(code, Some(1));
    assert!(said.starts_with("error: -i needs a terminal"), "{said}");
    assert!(said.contains("-o json"), "{said}");
    for (flag, says) in [
        (&["-o", "json"][..], "leave -i out for -o json"),
        (&["--output-file", "json=x.json"], "press e in the view"),
        (&["-q"], "press ? in the view"),
    ] {
        let words = [&["demo", "-i"][..], flag].concat();
        let (code, said) = skew(&words, directory.path());
        assert_eq!(code, Some(1), "{said}");
        assert!(
            said.contains("cannot be used together with -i") && said.contains(says),
            "{said}"
        );
    }
}
