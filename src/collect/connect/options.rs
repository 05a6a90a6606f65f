//! The connection flags, what the connections of one run share, and the time limits for reading.

use std::path::PathBuf;
use std::sync::{Arc, OnceLock};
use std::time::Duration;

use jiff::SignedDuration;

use super::address::Address;
use super::exec::PluginRuns;
use crate::collect::cap::Cap;
use crate::collect::kubeconfig::Kubeconfig;
use crate::collect::small_file::is_pipe;
use crate::run_flags::{Flag, RunFlags, Use};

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
    pub shared: Shared,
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
    pub(crate) fn run_flags(&self) -> RunFlags {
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
        match given.server.and_then(|it| Address::parse(&it, "").ok()) {
            Some(address) if address.login.is_some() => {
                flags.add_secret(Flag::Server, Some(address.without_login()));
            }
            address => flags.add(Flag::Server, address.map(|it| it.without_login())),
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
        flags.add_switch(Flag::InsecureSkipTlsVerify, given.insecure_skip_tls_verify);
        flags.add_switch(
            Flag::DisableCompression,
            given.disable_compression.then_some(true),
        );
        flags.add(Flag::RequestTimeout, given.request_timeout);
        flags
    }

    /// The flags for `kubectl config` in a hint.
    pub(crate) fn flags_for_kubectl_config_hint(&self) -> String {
        self.run_flags()
            .shell_text_for_hint(Use::KubectlConfig)
            .to_string()
    }

    /// The flags for any other `kubectl` command in a hint. The flags contain no secret.
    pub(crate) fn kubectl_flags(&self) -> String {
        self.run_flags().shell_text_for_hint(Use::Kubectl).to_string()
    }
}

/// The time limit for a run, unless `--request-timeout` sets a longer one.
const LONGEST_RUN: Duration = Duration::from_secs(600);

/// The limits on time and on the number of objects for reading a cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct ReadLimits {
    /// The time limit for one request and its answer; `None` means no limit.
    pub(crate) request: Option<Duration>,
    pub(crate) run: Duration,
    pub(crate) cap: Cap,
}

impl ReadLimits {
    /// The limits that follow from `--request-timeout` or its default, and from the settings that all clusters of the run
    /// share.
    pub(crate) fn new(request_timeout: Option<&str>, shared: &Shared) -> Result<Self, TimeoutError> {
        let request = request_timeout.map_or(Ok(Some(DEFAULT_REQUEST_TIMEOUT)), parse_timeout)?;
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
pub struct Shared {
    /// The kubeconfig, if it was already read.
    pub(super) kubeconfig: Option<Arc<Kubeconfig>>,
    /// The context that was current when `serve` or `agent` first selected a cluster, kept for later connections. The
    /// inner value is `None` in a pod without a current context.
    pub(crate) kept_context: Option<Arc<OnceLock<Option<String>>>>,
    pub(super) plugins: PluginRuns,
    /// The time limit for one cluster.
    pub(super) cluster_timeout: Option<Duration>,
    pub(crate) cap: Cap,
}

impl Shared {
    /// Makes the next connection read the kubeconfig and run its credential plugin again, because credentials expire.
    pub(crate) fn forget_credentials(&mut self) {
        self.kubeconfig = None;
        self.plugins.forget_results();
    }

    /// From now on, a credential plugin that is started does not get the terminal.
    pub(crate) fn forbid_prompts(&mut self) {
        self.plugins.is_terminal_taken = true;
    }

    /// Whether a credential plugin uses the terminal at the moment.
    pub(crate) fn is_prompting(&self) -> bool {
        self.plugins.is_prompting()
    }
}

#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("\"{}\" is not a timeout: use seconds, or numbers with units such as 30s, 2m or 1h30m; 0 sets no limit", .0.escape_debug())]
pub struct TimeoutError(pub String);

/// The time limit for a request if `--request-timeout` is not given.
pub(crate) const DEFAULT_REQUEST_TIMEOUT: Duration = Duration::from_secs(30);

/// Parses a timeout; `None` is 0, which means no limit for a single request.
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
            let limits = ReadLimits::new(text, &Shared::default()).unwrap();
            (limits.request.map(|it| it.as_secs()), limits.run.as_secs())
        };
        assert_eq!(limits(None), (Some(30), 300));
        assert_eq!(limits(Some("0")), (None, 600));
        assert_eq!(limits(Some("1s")), (Some(1), 10));
        assert_eq!(limits(Some("2m")), (Some(120), 600));
        assert_eq!(limits(Some("1h")), (Some(3600), 3600));
        assert_eq!(limits(Some(&u64::MAX.to_string())), limits(Some("8784h")));
        assert!(ReadLimits::new(Some("soon"), &Shared::default()).is_err());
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
            options.kubectl_flags(),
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
