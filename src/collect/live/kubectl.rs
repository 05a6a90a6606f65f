//! The version of the local kubectl: the one that runs this plugin, else the one on `PATH`. kubectl runs at the same time
//! as the reads, with a short time limit. A missing kubectl is not an error.

use std::ffi::{OsStr, OsString};
use std::process::Stdio;
use std::time::Duration;

use serde::Deserialize;
use tokio::sync::OnceCell;

use crate::collect::program::{self, ProcessGroupGuard};

/// The time limit for `kubectl version`.
const VERSION_TIMEOUT: Duration = Duration::from_secs(2);

/// Asks kubectl for its version, once for all clusters and reads.
pub(super) async fn local_kubectl_version() -> Option<String> {
    static VERSION: OnceCell<Option<String>> = OnceCell::const_new();
    // kubectl sets this for its plugins from 1.37 on.
    let path = std::env::var_os("KUBECTL_PATH").filter(|path| !path.is_empty());
    let program = path.unwrap_or_else(|| OsString::from("kubectl"));
    VERSION
        .get_or_init(|| run_kubectl_version(&program, VERSION_TIMEOUT))
        .await
        .clone()
}

async fn run_kubectl_version(program: &OsStr, time_limit: Duration) -> Option<String> {
    let mut command = tokio::process::Command::new(program::find_executable(program).ok()?);
    command
        .args(["version", "--client", "-o", "json"])
        // Some wrappers of kubectl ask the current context for its version first, which may be another cluster.
        .env("KUBECONFIG", if cfg!(windows) { "NUL" } else { "/dev/null" })
        .env_remove("KUBERNETES_SERVICE_HOST")
        // Without this, kubectl spends a fifth of its time on garbage collection.
        .env("GOGC", "off")
        .stdin(Stdio::null())
        .stdout(Stdio::piped())
        .stderr(Stdio::null())
        .kill_on_drop(true);
    #[cfg(unix)]
    command.process_group(0);
    let child = command.spawn().ok()?;
    let leader = child.id();
    let ended = std::pin::pin!(child.wait_with_output());
    // kubectl may be a script that starts other programs. All of them are ended at the time limit.
    let group = ProcessGroupGuard::new(leader);
    let output = tokio::time::timeout(time_limit, ended).await.ok()?;
    group.release_without_killing();
    let output = output.ok()?;
    output
        .status
        .success()
        .then(|| parse_client_version(&output.stdout))?
}

fn parse_client_version(kubectl_output: &[u8]) -> Option<String> {
    #[derive(Deserialize)]
    #[serde(rename_all = "camelCase")]
    struct KubectlOutput {
        client_version: Version,
    }
    #[derive(Deserialize)]
    #[serde(rename_all = "camelCase")]
    struct Version {
        git_version: String,
    }
    let answer: KubectlOutput = serde_json::from_slice(kubectl_output).ok()?;
    Some(answer.client_version.git_version).filter(|version| !version.is_empty())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[cfg(unix)]
    fn version_from_program(program: &std::path::Path, limit: Duration) -> Option<String> {
        let runtime = tokio::runtime::Builder::new_current_thread()
            .enable_all()
            .build()
            .unwrap();
        runtime.block_on(run_kubectl_version(program.as_os_str(), limit))
    }

    #[test]
    fn only_the_clients_version_counts() {
        let answer =
            br#"{"clientVersion":{"gitVersion":"v1.37.2"},"serverVersion":{"gitVersion":"v1.30.0"}}"#;
        assert_eq!(parse_client_version(answer).as_deref(), Some("v1.37.2"));
        assert_eq!(
            parse_client_version(br#"{"serverVersion":{"gitVersion":"v1.30.0"}}"#),
            None
        );
        assert_eq!(parse_client_version(b"error: no"), None);
    }

    #[cfg(unix)] // The test's programs are sh scripts.
    #[test]
    fn a_kubectl_that_is_missing_fails_or_hangs_is_no_version() {
        const LONG: Duration = Duration::from_secs(3600);
        let folder = tempfile::tempdir().unwrap();
        let script = |name: &str, text: &str| {
            let path = folder.path().join(name);
            // A file that this process has open for writing cannot be run, and other tests' children may inherit it.
            let written = std::process::Command::new("sh")
                .args([
                    "-c",
                    r#"printf '#!/bin/sh
%s
' "$1" >"$0" && chmod +x "$0""#,
                ])
                .args([path.as_os_str(), text.as_ref()])
                .status();
            assert!(written.unwrap().success());
            path
        };
        let version =
            r#"test "$KUBECONFIG" = /dev/null && echo '{"clientVersion":{"gitVersion":"v1.37.0"}}'"#;
        assert_eq!(
            version_from_program(&script("good", version), LONG).as_deref(),
            Some("v1.37.0")
        );
        assert_eq!(
            version_from_program(&script("bad", &format!("{version}; exit 1")), LONG),
            None
        );
        assert_eq!(version_from_program(&folder.path().join("none"), LONG), None);
        let slow = script("slow", &format!("sleep 60; {version}"));
        assert_eq!(version_from_program(&slow, Duration::from_millis(50)), None);
    }
}
