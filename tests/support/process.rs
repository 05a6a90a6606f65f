//! The binary without an environment; and signals and scripts, with no other program than `sh`.

use std::fmt::Display;
use std::path::Path;
use std::process::{Command, Stdio};
use std::sync::LazyLock;

/// The path of the binary, or of the copy that `KUBECTL_SKEW` names.
pub(crate) fn binary() -> &'static str {
    static COPY: LazyLock<Option<String>> = LazyLock::new(|| std::env::var("KUBECTL_SKEW").ok());
    COPY.as_deref().unwrap_or(env!("CARGO_BIN_EXE_kubectl-skew"))
}

/// The binary, with nothing of this machine's environment that could name a cluster or a proxy.
pub(crate) fn isolated() -> Command {
    let mut command = Command::new(binary());
    command.env_clear().env("HOME", env!("CARGO_TARGET_TMPDIR"));
    // Windows opens no socket without it.
    command.envs(std::env::var_os("SystemRoot").map(|root| ("SystemRoot", root)));
    command
}

/// Sends a signal by its name; `false` if there is no such process. The signal `0` only asks.
pub(crate) fn try_signal(pid: impl Display, name: &str) -> bool {
    let sent = Command::new("sh")
        .args(["-c", &format!("kill -{name} {pid}")])
        .stderr(Stdio::null())
        .status();
    sent.unwrap().success()
}

#[track_caller]
pub(crate) fn signal(pid: impl Display, name: &str) {
    assert!(try_signal(&pid, name), "there is no process {pid}");
}

/// Writes a shell script that can be run.
///
/// A file cannot be run while it is open for writing, and the child of another test may inherit it for a moment. So
/// another process writes it.
pub(crate) fn write_script(path: &Path, text: &str) {
    let written = Command::new("sh")
        .args(["-c", r#"printf '#!/bin/sh\n%s\n' "$1" >"$0" && chmod +x "$0""#])
        .args([path.as_os_str(), text.as_ref()])
        .status();
    assert!(written.unwrap().success());
}
