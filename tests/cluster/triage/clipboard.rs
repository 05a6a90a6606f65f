//! Where `y` puts its text, in a tmux without any setting. Every clipboard program is a stand-in.

use std::fs;

use crate::support::objects::{list, node};
use crate::support::process::{signal, try_signal, write_script};
use crate::support::shell::Shell;
use crate::support::waiting::wait_until;

const DEMO: &str = "demo -i --target 1.37";
const COPIED: &str = "\ncopied: ";
const SENT: &str = "\nsent to the terminal: ";

const PROGRAMS: [&str; 4] = [
    "pbcopy",
    "wl-copy --type text/plain",
    "xclip -selection clipboard",
    "xsel --input --clipboard",
];
const WORKS: &str = "cat >clipboard";
const FAILS: &str = "exit 1";
const HANGS: &str = "echo $$ >pid; exec sleep 600";
const MISSING: &str = "";

const FIRST_COMMAND: &str = r#": "${CONTEXT:?}" &&
( for node in gpu-1 gpu-2; do
  kubectl drain "$node" --ignore-daemonsets --context "$CONTEXT" &&
  echo Upgrade "$node" now. &&
  kubectl skew wait "node/$node=1.34" --fail-on-newer --context "$CONTEXT" &&
  kubectl uncordon "$node" --context "$CONTEXT" || exit 1
done )"#;

/// A shell whose folder has these stand-ins for [`PROGRAMS`].
fn desk(scripts: [&str; 4]) -> Shell {
    let shell = Shell::open((80, 24));
    for (program, script) in PROGRAMS.iter().zip(scripts).filter(|it| it.1 != MISSING) {
        let name = program.split(' ').next().unwrap();
        let script =
            format!("PATH=/usr/bin:/bin; echo {name} \"$@\" >>calls; echo noise; echo noise >&2; {script}");
        write_script(&shell.directory.path().join(name), &script);
    }
    shell
}

/// Opens the view with only the stand-ins on `PATH`, and only these variables.
fn start(shell: &Shell, variables: &str, words: &str) {
    shell.line(&format!("env -i PATH=\"$PWD\" {variables} $SKEW {words}"));
    shell.until("q quit");
}

fn file(shell: &Shell, name: &str) -> String {
    fs::read_to_string(shell.directory.path().join(name)).unwrap_or_default()
}

#[test]
fn the_command_is_in_the_buffer_of_tmux_and_still_goes_to_the_terminal() {
    let shell = Shell::open((80, 24));
    let output = shell.directory.path().join("output");
    shell.tmux(&["pipe-pane", &format!("cat >'{}'", output.display())]);
    shell.line(&format!("$SKEW {DEMO}"));
    shell.until("q quit");
    shell.keys(&["y"]);
    shell.until(SENT);
    assert_eq!(shell.tmux(&["show-buffer"]), FIRST_COMMAND);
    wait_until("OSC 52", || file(&shell, "output").contains("\u{1b}]52;c;"));
}

#[test]
fn the_programs_of_the_desktop_are_tried_in_order_until_one_succeeds() {
    let both = "WAYLAND_DISPLAY=w DISPLAY=x";
    for (variables, scripts, called, message) in [
        (both, [WORKS; 4], &[0][..], COPIED),
        (both, [MISSING, WORKS, WORKS, WORKS], &[1], COPIED),
        (both, [FAILS, FAILS, HANGS, WORKS], &[0, 1, 2, 3], COPIED),
        (both, [FAILS; 4], &[0, 1, 2, 3], SENT),
        (both, [MISSING; 4], &[], SENT),
        ("SSH_CONNECTION=s DISPLAY=x", [WORKS; 4], &[2], COPIED),
        ("SSH_CONNECTION=s", [WORKS; 4], &[], SENT),
    ] {
        let shell = desk(scripts);
        start(&shell, variables, DEMO);
        shell.keys(&["y"]);
        assert!(!shell.until(message).contains("noise"));
        let called: Vec<&str> = called.iter().map(|place| PROGRAMS[*place]).collect();
        assert_eq!(file(&shell, "calls").lines().collect::<Vec<_>>(), called);
        assert_eq!(file(&shell, "clipboard") == FIRST_COMMAND, message == COPIED);
        shell.keys(&["q"]);
        shell.ended(0);
    }
}

#[test]
fn a_program_that_reads_nothing_of_a_long_text_is_ended() {
    let shell = desk([HANGS, MISSING, MISSING, MISSING]);
    let nodes: Vec<_> = (0..500)
        .map(|number| node(&format!("n{number:0200}"), "v1.34.3"))
        .collect();
    fs::write(shell.directory.path().join("a.json"), list(&nodes).to_string()).unwrap();
    start(&shell, "", "-i -f a.json --server-version 1.34");
    shell.keys(&["Space", "y"]);
    shell.until(&format!("{SENT}500 lines"));
    let pid: u32 = file(&shell, "pid").trim().parse().unwrap();
    wait_until("the end of the program", || !try_signal(pid, "0"));
}

#[test]
fn the_child_that_holds_the_text_outlives_the_window() {
    let holder =
        "(trap 'echo >alive; exit' USR1; echo >ready; for _ in $(seq 600); do sleep 1; done) & echo $! >pid";
    let shell = desk([holder, MISSING, MISSING, MISSING]);
    start(&shell, "", DEMO);
    shell.keys(&["y"]);
    shell.until(COPIED);
    wait_until("the child", || !file(&shell, "ready").is_empty());
    // bash passes the hangup on to its jobs before it ends.
    let bash = shell.tmux(&["display-message", "-p", "#{pane_pid}"]);
    shell.tmux(&["new-window", "-d", "cat"]);
    shell.tmux(&["kill-window"]);
    wait_until("the end of the shell", || !try_signal(bash.trim(), "0"));
    signal(file(&shell, "pid").trim(), "USR1");
    wait_until("the child's answer", || !file(&shell, "alive").is_empty());
}
