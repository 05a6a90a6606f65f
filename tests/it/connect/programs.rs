//! Tests of other programs: which ones are run, and that none keeps running. Ctrl-C ends the run at once with code 130
//! and without output, also while a plugin, a proxy or a server blocks.

use std::path::Path;
use std::process::{Command, Stdio};

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use serde_json::json;

use crate::support::connect::joined;
use crate::support::net::Mute;
use crate::support::process::{signal, try_signal, write_script};
use crate::support::waiting::wait_until;

fn is_alive(pid: &str) -> bool {
    // A process that has ended is still listed until its parent has read its status.
    if let Ok(stat) = std::fs::read_to_string(format!("/proc/{pid}/stat")) {
        return !stat.contains(") Z ");
    }
    try_signal(pid, "0")
}

/// Starts a run with this kubeconfig, interrupts it while it waits, and returns its output.
fn interrupted(kubeconfig: &serde_json::Value, waits: impl Fn() -> bool) -> String {
    let folder = tempfile::tempdir().unwrap();
    let config = folder.path().join("config");
    std::fs::write(&config, kubeconfig.to_string()).unwrap();
    let child = Command::new(env!("CARGO_BIN_EXE_kubectl-skew"))
        .env("KUBECONFIG", &config)
        .env("HOME", folder.path())
        .stdin(Stdio::null())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .unwrap();
    wait_until("it waits", waits);
    signal(child.id(), "INT");
    let output = child.wait_with_output().unwrap();
    assert_eq!(output.status.code(), Some(130), "{output:?}");
    assert!(output.stdout.is_empty(), "{output:?}");
    String::from_utf8(output.stderr).unwrap()
}

/// A plugin that starts another program and waits for it. It writes both process numbers to `note`.
fn plugin_with_a_child(note: &Path, then: &str) -> serde_json::Value {
    let script = format!(
        "sleep 600 & echo $$ $! > {0}.new; mv {0}.new {0}; {then}",
        note.display()
    );
    let exec = json!({
        "apiVersion": "client.authentication.k8s.io/v1", "interactiveMode": "Never",
        "command": "sh", "args": ["-c", script],
    });
    joined(&json!({"server": "https://127.0.0.1:1"}), &json!({"exec": exec}))
}

fn all_have_ended(note: &Path) {
    for pid in std::fs::read_to_string(note).unwrap().split_whitespace() {
        wait_until("the plugin and its child have ended", || !is_alive(pid));
    }
}

#[test]
fn a_plugin_that_hangs_ends_with_us_and_so_does_what_it_started() {
    let folder = tempfile::tempdir().unwrap();
    let note = folder.path().join("pid");
    let said = interrupted(&plugin_with_a_child(&note, "wait"), || note.exists());
    assert_eq!(said, "");
    all_have_ended(&note);
}

#[test]
fn a_plugin_that_is_ended_for_its_answer_leaves_nothing_behind() {
    let folder = tempfile::tempdir().unwrap();
    let note = folder.path().join("pid");
    let config = folder.path().join("config");
    let plugin = plugin_with_a_child(&note, "tr '\\0' x < /dev/zero");
    std::fs::write(&config, plugin.to_string()).unwrap();
    let ran = Command::new(env!("CARGO_BIN_EXE_kubectl-skew"))
        .env("KUBECONFIG", &config)
        .env("HOME", folder.path())
        .output()
        .unwrap();
    assert_eq!(ran.status.code(), Some(1), "{ran:?}");
    all_have_ended(&note);
}

/// Standard input may be a user's file, which a plugin must not read. Messages of a plugin for the user are shown.
#[test]
fn a_plugin_gets_no_input_but_a_terminals_and_speaks_on_stderr() {
    let certificates = crate::support::connect::world::Certificates::make();
    let world = crate::support::connect::world::World::new(&certificates);
    let cluster = json!({
        "server": format!("https://{}", world.tls),
        "certificate-authority-data": STANDARD.encode(&certificates.authority),
    });
    let v1 = "client.authentication.k8s.io/v1";
    let script = format!(
        r#"echo opening a browser >&2
printf '{{"kind":"ExecCredential","apiVersion":"{v1}","status":{{"token":"got-%s."}}}}' "$(cat)""#
    );
    for mode in ["Never", "IfAvailable"] {
        let exec = json!({
            "apiVersion": v1, "interactiveMode": mode, "command": "sh", "args": ["-c", script],
        });
        let folder = tempfile::tempdir().unwrap();
        let (config, input) = (folder.path().join("config"), folder.path().join("input"));
        std::fs::write(&config, joined(&cluster, &json!({"exec": exec})).to_string()).unwrap();
        std::fs::write(&input, "input").unwrap();
        let ran = Command::new(env!("CARGO_BIN_EXE_kubectl-skew"))
            .args(["--target=1.37", "--kubectl-version=v1.37.0"])
            .env("KUBECONFIG", &config)
            .env("HOME", folder.path())
            .stdin(std::fs::File::open(&input).unwrap())
            .output()
            .unwrap();
        assert_eq!(ran.status.code(), Some(2), "{ran:?}");
        assert_eq!(
            world.take().unwrap().authorization.as_deref(),
            Some("Bearer got-.")
        );
        assert!(
            String::from_utf8_lossy(&ran.stderr).starts_with("opening a browser\n"),
            "{ran:?}"
        );
    }
}

/// kubectl may be a script that hangs, so reading its version is limited to two seconds.
#[test]
fn a_kubectl_that_hangs_leaves_nothing_behind() {
    let folder = tempfile::tempdir().unwrap();
    let note = folder.path().join("pid");
    let kubectl = folder.path().join("kubectl");
    write_script(
        &kubectl,
        &format!("sleep 600 & echo $$ $! > {}; wait", note.display()),
    );
    let certificates = crate::support::connect::world::Certificates::make();
    let world = crate::support::connect::world::World::new(&certificates);
    let cluster = json!({"server": format!("http://{}", world.plain)});
    let config = folder.path().join("config");
    std::fs::write(&config, joined(&cluster, &json!({})).to_string()).unwrap();
    // On a busy machine the script may be ended before it has begun.
    wait_until("the script has run", || {
        let ran = Command::new(env!("CARGO_BIN_EXE_kubectl-skew"))
            .env("KUBECONFIG", &config)
            .env("HOME", folder.path())
            .env("KUBECTL_PATH", &kubectl)
            .output()
            .unwrap();
        assert_eq!(ran.status.code(), Some(2), "{ran:?}");
        note.exists()
    });
    all_have_ended(&note);
}

/// A directory that others can write to must not decide which program is run.
#[test]
fn a_kubectl_of_the_current_directory_is_not_run() {
    let folder = tempfile::tempdir().unwrap();
    let kubectl = folder.path().join("kubectl");
    write_script(&kubectl, "touch ran");
    let certificates = crate::support::connect::world::Certificates::make();
    let world = crate::support::connect::world::World::new(&certificates);
    let cluster = json!({"server": format!("http://{}", world.plain)});
    let config = folder.path().join("config");
    std::fs::write(&config, joined(&cluster, &json!({})).to_string()).unwrap();
    for path in [":/usr/bin:/bin", ".:/usr/bin:/bin"] {
        for args in [&["--target=1.37"][..], &["__complete", "--namespace", ""]] {
            let ran = Command::new(env!("CARGO_BIN_EXE_kubectl-skew"))
                .args(args)
                .env("KUBECONFIG", &config)
                .env("HOME", folder.path())
                .env("PATH", path)
                .env_remove("KUBECTL_PATH")
                .current_dir(&folder)
                .output()
                .unwrap();
            std::assert_matches!(ran.status.code(), Some(0 | 2), "{ran:?}");
            assert!(!folder.path().join("ran").exists(), "{path} {args:?}");
        }
    }
}

#[test]
fn a_silent_proxy_and_a_silent_server_are_left_at_once() {
    let (proxy, server) = (Mute::waiting(), Mute::waiting());
    let authority = STANDARD.encode(crate::support::connect::world::Certificates::make().authority);
    for (cluster, mute) in [
        (
            json!({"server": "https://server.example", "proxy-url": format!("http://{}", proxy.address)}),
            &proxy,
        ),
        (
            json!({"server": format!("https://{}", server.address), "certificate-authority-data": authority}),
            &server,
        ),
    ] {
        let waits = || mute.heard() > 0;
        assert_eq!(interrupted(&joined(&cluster, &json!({"token": "t"})), waits), "");
    }
}

/// A device in place of a file must not fill the memory. kubectl would read it until the memory is full, so it is not
/// run here.
#[test]
fn a_device_in_the_place_of_a_file_is_refused() {
    let ordinary = json!({"server": "https://127.0.0.1:1", "insecure-skip-tls-verify": true});
    let authority = json!({"server": "https://127.0.0.1:1", "certificate-authority": "/dev/zero"});
    let token = json!({"tokenFile": "/dev/zero"});
    let certificate = json!({"client-certificate": "/dev/zero", "client-key": "/dev/zero"});
    for (args, config) in [
        (&["--kubeconfig=/dev/zero"][..], joined(&ordinary, &json!({}))),
        (&[], joined(&ordinary, &token)),
        (&[], joined(&ordinary, &certificate)),
        (&[], joined(&authority, &json!({}))),
    ] {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("config");
        std::fs::write(&path, config.to_string()).unwrap();
        let ran = Command::new(env!("CARGO_BIN_EXE_kubectl-skew"))
            .arg("--max-memory=1024")
            .args(args)
            .env("KUBECONFIG", &path)
            .env("HOME", folder.path())
            .output()
            .unwrap();
        let stderr = String::from_utf8_lossy(&ran.stderr);
        assert_eq!(ran.status.code(), Some(1), "{stderr}");
        assert!(
            stderr.contains("/dev/zero cannot be read: it is larger than 64 MiB"),
            "{stderr}"
        );
    }
}
