//! The names in a kubeconfig, for completion. A file that cannot be read is ignored here: the error is reported when
//! the kubeconfig is used, not while somebody types.

use std::collections::BTreeSet;
use std::ffi::{OsStr, OsString};
use std::io::Read as _;
use std::path::Path;
use std::process::{Command, Stdio};
use std::time::{Duration, Instant};

use crate::collect::kubeconfig::{Kubeconfig, kubeconfig_paths_to_read};
use crate::collect::program::{self, ProcessGroupGuard};

/// How long completion waits for kubectl to list the namespaces.
const KUBECTL_TIMEOUT: Duration = Duration::from_secs(2);

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct KubeconfigNames {
    pub(super) contexts: BTreeSet<String>,
    pub(super) clusters: BTreeSet<String>,
    pub(super) users: BTreeSet<String>,
}

impl KubeconfigNames {
    /// The names in the file of `--kubeconfig`, else in the files of `KUBECONFIG`, else in the file of the home
    /// directory.
    pub(super) fn from_kubeconfig_files(kubeconfig_path: Option<&str>) -> Self {
        let mut names = Self::default();
        for file in kubeconfig_paths_to_read(kubeconfig_path.map(Path::new)) {
            let Ok(read) = Kubeconfig::read_and_merge(vec![file], true) else {
                continue;
            };
            names.contexts.extend(read.contexts.into_keys());
            names.clusters.extend(read.clusters.into_keys());
            names.users.extend(read.users.into_keys());
        }
        names
    }
}

/// The namespaces of the cluster, as kubectl lists them; none if it does not answer in time.
pub(super) fn list_namespaces(kubeconfig: Option<&str>, context: Option<&str>) -> Vec<String> {
    let kubectl = std::env::var_os("KUBECTL_PATH").unwrap_or_else(|| OsString::from("kubectl"));
    list_namespaces_with_kubectl(&kubectl, kubeconfig, context).unwrap_or_default()
}

fn list_namespaces_with_kubectl(
    kubectl: &OsStr,
    kubeconfig: Option<&str>,
    context: Option<&str>,
) -> Option<Vec<String>> {
    let mut command = Command::new(program::find_executable(kubectl).ok()?);
    command.args(["get", "namespaces", "--output=name", "--request-timeout=2s"]);
    for (flag, value) in [("--kubeconfig", kubeconfig), ("--context", context)] {
        if let Some(value) = value {
            command.arg(flag).arg(value);
        }
    }
    command
        .stdin(Stdio::null())
        .stdout(Stdio::piped())
        .stderr(Stdio::null());
    #[cfg(unix)]
    std::os::unix::process::CommandExt::process_group(&mut command, 0);
    let mut child = command.spawn().ok()?;
    let group = ProcessGroupGuard::new(Some(child.id()));
    let mut out = child.stdout.take()?;
    // Another thread reads the pipe, so that a long list does not block kubectl.
    let reader = std::thread::spawn(move || {
        let mut text = String::new();
        out.read_to_string(&mut text).map(|_| text)
    });
    let started = Instant::now();
    let status = loop {
        match child.try_wait().ok()? {
            Some(status) => break status,
            None if started.elapsed() < KUBECTL_TIMEOUT => std::thread::sleep(Duration::from_millis(10)),
            None => {
                drop(group);
                // In case the group could not be ended.
                let _ = child.kill();
                return None;
            }
        }
    };
    group.release_without_killing();
    let text = status.success().then(|| reader.join().ok()?.ok())??;
    let names = text.lines().filter_map(|line| line.strip_prefix("namespace/"));
    Some(names.map(str::to_owned).collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_are_read_from_what_can_be_read() {
        let directory = tempfile::tempdir().unwrap();
        let path = directory.path().join("config");
        let text = "apiVersion: v1\nkind: Config\ncontexts:\n- name: prod\n  context: {cluster: c, user: u}\n- name: dev\nclusters:\n- name: c\nusers: null\n";
        std::fs::write(&path, text).unwrap();
        let names = KubeconfigNames::from_kubeconfig_files(path.to_str());
        assert_eq!(Vec::from_iter(names.contexts), ["dev", "prod"]);
        assert_eq!(Vec::from_iter(names.clusters), ["c"]);
        assert!(names.users.is_empty());

        std::fs::write(&path, "contexts: [").unwrap();
        assert_eq!(
            KubeconfigNames::from_kubeconfig_files(path.to_str()),
            KubeconfigNames::default()
        );
    }
}
