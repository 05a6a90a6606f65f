//! The connection flags, what the connections of one run share, and the time limits for reading.

use std::path::PathBuf;
use std::sync::{Arc, OnceLock};
use std::time::Duration;

use jiff::SignedDuration;

use super::address::ServerAddress;
use super::exec::ExecPluginRunner;
use crate::collect::cap::ObjectCountCap;
use crate::collect::kubeconfig::Kubeconfig;
use crate::collect::small_file::is_pipe;
use crate::run_flags::{Flag, PrintedCommand, RunFlags};

/// The connection flags as the user typed them, named as in kubectl.
#[derive(Clone, Debug, Default)]
pub struct ConnectOptions {
    pub kubeconfig: Option<PathBuf>,
    pub context: Option<String>,
    pub cluster: Option<String>,
    pub user: Option<String>,
    pub server: Option<String>,
    pub token: Option<String>,
    pub impersonate: Option<String>,
    pub impersonate_groups: Vec<String>,
    pub impersonate_uid: Option<String>,
    pub impersonate_extra: Vec<String>,
    pub certificate_authority: Option<PathBuf>,
    pub client_certificate: Option<PathBuf>,
    pub client_key: Option<PathBuf>,
    pub tls_server_name: Option<String>,
    pub insecure_skip_tls_verify: Option<bool>,
    pub request_timeout: Option<String>,
    pub disable_compression: bool,
    /// `-v`: from 6 on, requests are logged on standard error with the credentials masked.
    pub verbosity: i32,
    /// Whether standard input is used for something else (`--rollout-file -`), so that no exec plugin may read it.
    pub stdin_taken: bool,
    pub shared: SharedRunState,
}

impl ConnectOptions {
    /// Removes empty flags, which kubectl ignores.
    pub(crate) fn without_empty_flags(mut self) -> Self {
        for text in [
            &mut self.context,
            &mut self.cluster,
            &mut self.user,
            &mut self.server,
            &mut self.token,
            &mut self.impersonate,
            &mut self.impersonate_uid,
            &mut self.tls_server_name,
            &mut self.request_timeout,
        ] {
            text.take_if(|text| text.is_empty());
        }
        for path in [
            &mut self.kubeconfig,
            &mut self.certificate_authority,
            &mut self.client_certificate,
            &mut self.client_key,
        ] {
            path.take_if(|path| path.as_os_str().is_empty());
        }
        self
    }

    /// The flags with which another command connects to the same cluster as the same user.
    pub(crate) fn flags_to_reach_same_cluster(&self) -> RunFlags {
        let given = self.clone().without_empty_flags();
        let mut flags = RunFlags::default();
        let add_file = |flags: &mut RunFlags, flag, path: Option<PathBuf>| {
            if let Some(path) = path {
                flags.add_file(flag, &path, is_pipe(&path));
            }
        };
        add_file(&mut flags, Flag::Kubeconfig, given.kubeconfig);
        flags.add(Flag::Context, given.context);
        flags.add(Flag::Cluster, given.cluster);
        flags.add(Flag::User, given.user);
        match given.server.and_then(|it| ServerAddress::parse(&it, "").ok()) {
            Some(address) if address.login.is_some() => {
                flags.add_secret(Flag::Server, Some(address.url_without_user_and_password()));
            }
            address => flags.add(Flag::Server, address.map(|it| it.url_without_user_and_password())),
        }
        if given.token.is_some() {
            flags.add_secret(Flag::Token, None);
        }
        flags.add(Flag::As, given.impersonate);
        flags.add(Flag::AsUid, given.impersonate_uid);
        flags.add(Flag::AsGroup, given.impersonate_groups);
        flags.add(Flag::AsUserExtra, given.impersonate_extra);
        add_file(
            &mut flags,
            Flag::CertificateAuthority,
            given.certificate_authority,
        );
        add_file(&mut flags, Flag::ClientCertificate, given.client_certificate);
        add_file(&mut flags, Flag::ClientKey, given.client_key);
        flags.add(Flag::TlsServerName, given.tls_server_name);
        flags.add_boolean_flag_if_given(Flag::InsecureSkipTlsVerify, given.insecure_skip_tls_verify);
        flags.add_boolean_flag_if_given(
            Flag::DisableCompression,
            given.disable_compression.then_some(true),
        );
        flags.add(Flag::RequestTimeout, given.request_timeout);
        flags
    }

    /// The connection flags to append to a `kubectl config` command that an error message suggests.
    pub(crate) fn flags_for_kubectl_config_hint(&self) -> String {
        self.flags_to_reach_same_cluster()
            .shell_text_without_variables(PrintedCommand::KubectlConfig)
            .to_string()
    }

    /// The connection flags to append to a suggested kubectl command other than `kubectl config`. They contain no secret.
    pub(crate) fn flags_for_kubectl_hint(&self) -> String {
        self.flags_to_reach_same_cluster()
            .shell_text_without_variables(PrintedCommand::Kubectl)
            .to_string()
    }
}

/// The longest time for reading one cluster, unless `--request-timeout` allows more for a single request.
const LONGEST_RUN: Duration = Duration::from_secs(600);

/// The limits on time and on the number of objects for reading a cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct ReadLimits {
    /// The time limit for one request and its answer; `None` means no limit.
    pub(crate) request: Option<Duration>,
    pub(crate) run: Duration,
    pub(crate) cap: ObjectCountCap,
}

impl ReadLimits {
    /// The limits that follow from `--request-timeout` or its default, and from `--cluster-timeout` and `--max-memory` in
    /// `shared`.
    pub(crate) fn from_flags(
        request_timeout_flag: Option<&str>,
        shared: &SharedRunState,
    ) -> Result<Self, TimeoutError> {
        let request = request_timeout_flag.map_or(Ok(Some(DEFAULT_REQUEST_TIMEOUT)), parse_timeout)?;
        let run = request.map_or(LONGEST_RUN, |request| {
            (request * 10)
                .clamp(Duration::from_secs(10), LONGEST_RUN)
                .max(request)
        });
        let run = shared
            .cluster_timeout
            .map_or(run, |cluster_timeout| run.min(cluster_timeout));
        Ok(Self {
            request,
            run,
            cap: shared.cap,
        })
    }
}

/// The kubeconfig, plugin results and limits that all clusters of one run share. Clones share them too.
#[derive(Clone, Debug, Default)]
pub struct SharedRunState {
    /// The kubeconfig, if it was already read.
    pub(super) kubeconfig: Option<Arc<Kubeconfig>>,
    /// The context that was current when `serve` or `agent` first selected a cluster, kept for later connections. The
    /// inner value is `None` in a pod without a current context.
    pub(crate) kept_context: Option<Arc<OnceLock<Option<String>>>>,
    pub(super) plugins: ExecPluginRunner,
    /// `--cluster-timeout`: the time limit for each cluster of a run on many clusters.
    pub(super) cluster_timeout: Option<Duration>,
    pub(crate) cap: ObjectCountCap,
}

impl SharedRunState {
    /// Makes the next connection read the kubeconfig and run its credential plugin again, because credentials expire.
    pub(crate) fn clear_cached_credentials(&mut self) {
        self.kubeconfig = None;
        self.plugins.clear_cached_credentials();
    }

    /// From now on, a credential plugin that is started does not get the terminal.
    pub(crate) fn forbid_credential_prompts(&mut self) {
        self.plugins.is_terminal_taken = true;
    }

    /// Whether a credential plugin uses the terminal at the moment.
    pub(crate) fn is_credential_plugin_prompting(&self) -> bool {
        self.plugins.is_a_plugin_using_terminal()
    }
}

#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("\"{}\" is not a timeout: use seconds, or numbers with units such as 30s, 2m or 1h30m; 0 sets no limit", .0.escape_debug())]
pub struct TimeoutError(pub String);

/// The time limit for a request if `--request-timeout` is not given.
pub(crate) const DEFAULT_REQUEST_TIMEOUT: Duration = Duration::from_secs(30);

/// Parses a value of `--request-timeout`. The value 0 gives `None`, which means no limit for a single request.
pub(crate) fn parse_timeout(text: &str) -> Result<Option<Duration>, TimeoutError> {
    let duration = match text.parse() {
        Ok(seconds) => Some(Duration::from_secs(seconds)),
        Err(_) => text
            .parse::<SignedDuration>()
            .ok()
            .and_then(|it| it.try_into().ok()),
    };
    let duration: Duration = duration.ok_or_else(|| TimeoutError(text.to_owned()))?;
    // A longer time could not be multiplied, or added to the clock.
    let duration = duration.min(Duration::from_hours(366 * 24));
    Ok((!duration.is_zero()).then_some(duration))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn limits_are_finite_whatever_is_asked_for() {
        let limits = |text: Option<&str>| {
            let limits = ReadLimits::from_flags(text, &SharedRunState::default()).unwrap();
            (limits.request.map(|it| it.as_secs()), limits.run.as_secs())
        };
        assert_eq!(limits(None), (Some(30), 300));
        assert_eq!(limits(Some("0")), (None, 600));
        assert_eq!(limits(Some("1s")), (Some(1), 10));
        assert_eq!(limits(Some("2m")), (Some(120), 600));
        assert_eq!(limits(Some("1h")), (Some(3600), 3600));
        assert_eq!(limits(Some(&u64::MAX.to_string())), limits(Some("8784h")));
        assert!(ReadLimits::from_flags(Some("soon"), &SharedRunState::default()).is_err());
    }

    #[test]
    fn commands_to_verify_lead_to_the_same_cluster_and_hold_no_credential() {
        let options = ConnectOptions {
            context: Some("my prod".to_owned()),
            user: Some(String::new()),
            impersonate: Some("ann".to_owned()),
            token: Some("s3cret".to_owned()),
            server: Some("https://ann:s3cret@k.example/prefix".to_owned()),
            ..ConnectOptions::default()
        };
        assert_eq!(
            options.flags_for_kubectl_hint(),
            " --context 'my prod' --server https://k.example/prefix --as ann"
        );
    }

    #[test]
    fn seconds_and_durations_of_go_are_timeouts() {
        for (text, millis) in [
            ("5", 5_000),
            ("+5", 5_000),
            ("30s", 30_000),
            ("1m30s", 90_000),
            ("1.5h", 5_400_000),
            ("+2m", 120_000),
            ("250ms", 250),
            ("1000000µs", 1_000),
        ] {
            assert_eq!(
                parse_timeout(text),
                Ok(Some(Duration::from_millis(millis))),
                "{text}"
            );
        }
        for text in ["0", "00", "0s", "0h0m"] {
            assert_eq!(parse_timeout(text), Ok(None), "{text}");
        }
    }

    #[test]
    fn everything_else_is_refused() {
        for text in [
            "",
            "-1",
            "-1s",
            "soon",
            "s",
            "1d",
            "1.s.",
            "..5s",
            "99999999999999999999",
            "1e3s",
            "5ss",
        ] {
            assert_eq!(parse_timeout(text), Err(TimeoutError(text.to_owned())), "{text}");
        }
    }
}
