//! A credential plugin that turns the echo off, in a real terminal.

use serde_json::json;

use crate::support::kubeconfig::Kubeconfig;
use crate::support::process::{try_signal, write_script};
use crate::support::shell::Shell;
use crate::support::waiting::wait_until;

/// A shell in which this command shows the prompt. The plugin ignores Ctrl-C, and accepts only the code `good`.
fn at_prompt(words: &str) -> Shell {
    at_prompt_after(":", words)
}

fn at_prompt_after(command: &str, words: &str) -> Shell {
    let shell = Shell::open((160, 24));
    let (folder, version) = (shell.directory.path(), "client.authentication.k8s.io/v1beta1");
    let credential = json!({"apiVersion": version, "status": {"token": "t0ken"}});
    let ask = "echo $$ >pid; trap '' INT; stty -echo; echo 'MFA code:' >&2; read code";
    write_script(
        &folder.join("login"),
        &format!("{ask}; [ \"$code\" = good ] && echo '{credential}'"),
    );
    Kubeconfig::write(
        &folder.join("config"),
        &json!({"server": "https://127.0.0.1:1", "insecure-skip-tls-verify": true}),
        &json!({"exec": {"apiVersion": version, "command": "./login"}}),
    );
    shell.line(&format!(
        "{command}; HOME=$PWD $SKEW --kubeconfig config {words}; echo en''ded"
    ));
    shell.until("MFA code:");
    shell
}

#[test]
fn a_prompt_that_is_not_answered_well_leaves_the_terminal_as_it_was() {
    for (words, keys) in [
        ("", &["C-c"][..]),
        ("-i", &["C-c"]),
        ("--all-contexts", &["C-c"]),
        ("wait nodes=1.35", &["C-c"]),
        ("wait nodes=1.35 --timeout 1s", &[]),
        ("", &["x", "Enter"]),
    ] {
        let shell = at_prompt(words);
        shell.keys(keys);
        shell.until("ended");
        shell.is_as_it_was();
        let pid = std::fs::read_to_string(shell.directory.path().join("pid")).unwrap();
        // In a container, nothing may collect an orphan that has ended.
        let is_zombie = || {
            std::fs::read_to_string(format!("/proc/{}/stat", pid.trim())).is_ok_and(|it| it.contains(") Z"))
        };
        wait_until("the end of the plugin", || {
            !try_signal(pid.trim(), "0") || is_zombie()
        });
    }
}

#[test]
fn after_a_good_login_the_modes_are_not_touched() {
    let shell = at_prompt("");
    shell.line("good");
    shell.until("ended");
    shell.line("stty -g | cmp -s before - || echo still''-off");
    shell.until("still-off");
}

/// At Ctrl-C, `watch` restores the terminal before the program that it has started ends.
#[test]
fn the_modes_of_another_program_are_not_brought_back() {
    for modes in ["-echo", "-icanon"] {
        let shell = at_prompt_after(&format!("tty >tty; stty {modes}"), "");
        let restored = std::process::Command::new("sh")
            .args(["-c", r#"stty "$(cat before)" <"$(cat tty)""#])
            .current_dir(&shell.directory)
            .status();
        assert!(restored.unwrap().success());
        shell.keys(&["C-c"]);
        shell.until("ended");
        shell.is_as_it_was();
    }
}
