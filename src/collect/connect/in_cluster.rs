//! The configuration inside a pod, from its service account and environment, used if nothing else names a server. Flags
//! apply to it as to a kubeconfig. kubectl 1.37 ignores most flags here, or then does not use this configuration at
//! all; a user who passes `--as` would see another user's view.

use std::path::Path;

use super::ConnectOptions;
use super::settings::{ConnectionSettings, SettingsError};
use crate::collect::kubeconfig::{ClusterEntry, UserEntry};

const SERVICE_ACCOUNT_DIRECTORY: &str = "/var/run/secrets/kubernetes.io/serviceaccount";

/// The connection settings from the pod's service account, with the flags applied; `None` outside a pod.
pub(crate) fn settings_if_running_in_pod(
    options: &ConnectOptions,
    read_env: impl Fn(&str) -> Option<String>,
) -> Option<Result<ConnectionSettings, SettingsError>> {
    let mut settings = settings_from_service_account(Path::new(SERVICE_ACCOUNT_DIRECTORY), read_env)?;
    Some(settings.apply_flags_and_validate(options).map(|()| settings))
}

fn settings_from_service_account(
    account_directory: &Path,
    read_env: impl Fn(&str) -> Option<String>,
) -> Option<ConnectionSettings> {
    let filled = |name| read_env(name).filter(|value: &String| !value.is_empty());
    let (host, port) = (
        filled("KUBERNETES_SERVICE_HOST")?,
        filled("KUBERNETES_SERVICE_PORT")?,
    );
    let token = account_directory.join("token");
    if !token.is_file() {
        return None;
    }
    let host = if host.contains(':') {
        format!("[{host}]")
    } else {
        host
    };
    let authority = account_directory.join("ca.crt");
    let shown = |path: &Path| path.to_string_lossy().into_owned();
    Some(ConnectionSettings {
        context: None,
        cluster_name: None,
        elsewhere: None,
        cluster: ClusterEntry {
            server: Some(format!("https://{host}:{port}")),
            certificate_authority: authority.is_file().then(|| shown(&authority)),
            ..ClusterEntry::default()
        },
        user_name: None,
        user: UserEntry {
            token_file: Some(shown(&token)),
            ..UserEntry::default()
        },
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_pod_has_a_host_a_port_and_a_token() {
        let folder = tempfile::tempdir().unwrap();
        let variable = |name: &str| match name {
            "KUBERNETES_SERVICE_HOST" => Some("fd00::1".to_owned()),
            "KUBERNETES_SERVICE_PORT" => Some("443".to_owned()),
            _ => None,
        };
        assert_eq!(settings_from_service_account(folder.path(), variable), None);
        std::fs::write(folder.path().join("token"), "t").unwrap();
        assert_eq!(settings_from_service_account(folder.path(), |_| None), None);
        let settings = settings_from_service_account(folder.path(), variable).unwrap();
        assert_eq!(settings.cluster.server.as_deref(), Some("https://[fd00::1]:443"));
        assert_eq!(settings.cluster.certificate_authority, None);
        assert_eq!(
            settings.user.token_file.as_deref(),
            folder.path().join("token").to_str()
        );
    }
}
