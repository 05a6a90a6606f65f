//! Exec credential plugins, by client-go's rules: a plugin runs once, learns whether it may use the terminal, and shows
//! its standard error; its output is read and never printed. kube 5.3 would run a plugin three times for each client
//! and quote its output in errors, so it gets the finished credentials instead.
//!
//! [`ExecPlugin`] runs a plugin, [`ClusterInfo`] is its input, and [`ExecPluginRunner`] shares its result between clusters.

use std::collections::BTreeMap;
use std::io::{self, IsTerminal};
use std::process::{ExitStatus, Stdio};
use std::sync::{Arc, Mutex as BlockingMutex, PoisonError};
use std::time::Duration;

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use jiff::Timestamp;
use serde::{Deserialize, Serialize};
use tokio::io::AsyncReadExt;
use tokio::process::{Child, Command};
use tokio::sync::Mutex;

use super::kuberc::{self, ForbiddenByKuberc};
use super::logins::RunningPluginGuard;
use crate::collect::kubeconfig::{ClusterEntry, Exec};
use crate::collect::masking::SecretString;
use crate::collect::program::{self, LookupError};

const V1: &str = "client.authentication.k8s.io/v1";
const V1BETA1: &str = "client.authentication.k8s.io/v1beta1";

/// The most bytes that are read from a plugin's output. No credential is that long.
const LARGEST_OUTPUT: u64 = 4 << 20;

/// An exec credential plugin whose entry in the kubeconfig has been validated.
#[derive(Clone, Debug)]
pub(crate) struct ExecPlugin<'a> {
    exec: &'a Exec,
    command: String,
    version: &'static str,
    pub(crate) interactive: bool,
    /// Whether the plugin's standard error is dropped.
    is_silent: bool,
}

impl<'a> ExecPlugin<'a> {
    /// Validates the `exec` entry of a kubeconfig user. With `is_stdin_used_for_data`, the plugin may not read standard
    /// input.
    pub(crate) fn validate_kubeconfig_entry(
        exec: &'a Exec,
        user_name: &str,
        is_stdin_used_for_data: bool,
    ) -> Result<Self, ExecError> {
        Self::validate_and_choose_interactivity(
            exec,
            user_name,
            is_stdin_used_for_data,
            io::stdin().is_terminal(),
        )
    }

    fn validate_and_choose_interactivity(
        exec: &'a Exec,
        user_name: &str,
        is_stdin_used_for_data: bool,
        is_stdin_a_terminal: bool,
    ) -> Result<Self, ExecError> {
        let user = || user_name.escape_debug().to_string();
        let incomplete = |what: &str| ExecError::Incomplete {
            user: user(),
            what: what.to_owned(),
        };
        let command = exec.command.as_deref().ok_or_else(|| incomplete("a command"))?;
        let command = command.escape_debug().to_string();
        let version = match exec.api_version.as_deref() {
            None => return Err(incomplete("an apiVersion")),
            Some(V1) => V1,
            Some(V1BETA1) => V1BETA1,
            Some(other) => {
                return Err(ExecError::Version {
                    user: user(),
                    version: other.escape_debug().to_string(),
                });
            }
        };
        if exec.env.iter().any(|variable| variable.name.is_empty()) {
            return Err(incomplete("a name for each environment variable"));
        }
        let mode = exec.interactive_mode.as_deref();
        let interactive = match mode.unwrap_or(if version == V1 { "" } else { "IfAvailable" }) {
            "Never" => false,
            "IfAvailable" => is_stdin_a_terminal && !is_stdin_used_for_data,
            "Always" if is_stdin_a_terminal && !is_stdin_used_for_data => true,
            "Always" => {
                let why = if is_stdin_a_terminal {
                    "is read for a flag"
                } else {
                    "is not a terminal"
                };
                return Err(ExecError::NotInteractive { command, why });
            }
            _ => return Err(incomplete("an interactiveMode: Never, IfAvailable or Always")),
        };
        Ok(Self {
            exec,
            command,
            version,
            interactive,
            is_silent: false,
        })
    }

    /// A copy of this plugin that gets no access to the terminal. Fails if the plugin must always be interactive.
    fn without_terminal(&self) -> Result<Self, ExecError> {
        if self.exec.interactive_mode.as_deref() == Some("Always") {
            return Err(ExecError::NotInteractive {
                command: self.command.clone(),
                why: "is used by -i",
            });
        }
        Ok(Self {
            interactive: false,
            is_silent: true,
            ..self.clone()
        })
    }

    /// The command, arguments, environment and input of the plugin. Plugins with an equal key are run only once.
    fn credential_cache_key(&self, cluster: &ClusterInfo) -> Vec<String> {
        let Exec {
            command, args, env, ..
        } = self.exec;
        let environment = env
            .iter()
            .flat_map(|it| [it.name.clone(), it.value.expose().to_owned()]);
        let words = command.iter().chain(args).cloned();
        let counts = [args.len().to_string(), self.kubernetes_exec_info_json(cluster)];
        counts.into_iter().chain(words).chain(environment).collect()
    }

    async fn run(&self, cluster: ClusterInfo, time_limit: Duration) -> Result<ExecCredential, ExecError> {
        let command = || self.command.clone();
        let (mut child, login) = self.spawn_process(&cluster)?;
        let work = async {
            let mut answer = Vec::new();
            if let Some(stdout) = child.stdout.take() {
                stdout.take(LARGEST_OUTPUT).read_to_end(&mut answer).await?;
            }
            // A plugin that writes more than is read would block for ever.
            let is_whole = (answer.len() as u64) < LARGEST_OUTPUT;
            Ok::<_, io::Error>((answer, if is_whole { Some(child.wait().await?) } else { None }))
        };
        let outcome = if self.interactive {
            work.await
        } else {
            let in_time = tokio::time::timeout(time_limit, work).await;
            in_time.map_err(|_| ExecError::TimedOut {
                command: command(),
                limit: time_limit,
            })?
        };
        let (answer, status) = outcome.map_err(|source| ExecError::Start {
            command: command(),
            source,
        })?;
        let Some(status) = status else {
            return Err(ExecError::Answer {
                command: command(),
                what: format!("printed more than {} MiB", LARGEST_OUTPUT >> 20),
            });
        };
        login.record_that_plugin_exited();
        if !status.success() {
            return Err(ExecError::Failed {
                command: command(),
                status,
            });
        }
        let credential = parse_credential(&answer, self.version).map_err(|what| ExecError::Answer {
            command: command(),
            what,
        })?;
        login.release_without_cleanup();
        Ok(credential)
    }

    fn spawn_process(&self, cluster: &ClusterInfo) -> Result<(Child, RunningPluginGuard), ExecError> {
        let not_found = |why| ExecError::NotFound {
            command: self.command.clone(),
            why,
            hint: self
                .exec
                .install_hint
                .as_deref()
                .map(escape_controls_except_newlines),
        };
        let name = kuberc::plugin_command_if_allowed(self.exec.command.as_deref().unwrap_or_default());
        let name = name.map_err(|source| ExecError::Forbidden {
            command: self.command.clone(),
            source,
        })?;
        // As in Go, a bare name is looked up in our own PATH, and not in one that the kubeconfig sets.
        let program = program::find_executable(name.as_os_str()).map_err(not_found)?;
        let stdin = if self.interactive {
            Stdio::inherit()
        } else {
            Stdio::null()
        };
        let environment = self
            .exec
            .env
            .iter()
            .map(|it| (it.name.as_str(), it.value.expose()));
        let mut command = Command::new(program);
        command
            .args(&self.exec.args)
            .envs(environment)
            .env("KUBERNETES_EXEC_INFO", self.kubernetes_exec_info_json(cluster))
            .stdin(stdin)
            .stdout(Stdio::piped())
            .stderr(if self.is_silent {
                Stdio::null()
            } else {
                Stdio::inherit()
            })
            .kill_on_drop(true);
        RunningPluginGuard::spawn(&mut command, self.interactive).map_err(|source| match source.kind() {
            io::ErrorKind::NotFound => not_found(LookupError::Missing),
            _ => ExecError::Start {
                command: self.command.clone(),
                source,
            },
        })
    }

    /// The value of `KUBERNETES_EXEC_INFO`.
    fn kubernetes_exec_info_json(&self, cluster: &ClusterInfo) -> String {
        let mut spec = serde_json::json!({ "interactive": self.interactive });
        if self.exec.provide_cluster_info {
            spec["cluster"] = serde_json::to_value(cluster).unwrap_or_default();
        }
        serde_json::json!({ "kind": "ExecCredential", "apiVersion": self.version, "spec": spec }).to_string()
    }
}

/// Escapes all control characters in a plugin's `installHint` except line breaks, because it comes from a file.
fn escape_controls_except_newlines(hint: &str) -> String {
    let lines: Vec<_> = hint.split('\n').map(crate::text::visible).collect();
    lines.join("\n")
}

#[derive(Clone, Debug, Default, Serialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) struct ClusterInfo {
    server: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    tls_server_name: Option<String>,
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    insecure_skip_tls_verify: bool,
    #[serde(skip_serializing_if = "Option::is_none")]
    certificate_authority_data: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    proxy_url: Option<String>,
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    disable_compression: bool,
    /// The content of the cluster entry's `client.authentication.k8s.io/exec` extension.
    #[serde(skip_serializing_if = "Option::is_none")]
    config: Option<serde_json::Value>,
}

impl ClusterInfo {
    pub(crate) fn for_exec_plugin(cluster: &ClusterEntry, ca_pem: Option<&[u8]>) -> Self {
        Self {
            server: cluster.server.clone().unwrap_or_default(),
            tls_server_name: cluster.tls_server_name.clone(),
            insecure_skip_tls_verify: cluster.insecure_skip_tls_verify,
            certificate_authority_data: ca_pem.map(|pem| STANDARD.encode(pem)),
            proxy_url: cluster.proxy_url.clone(),
            disable_compression: cluster.disable_compression,
            config: cluster.extension_for_exec_plugin().cloned(),
        }
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct ExecCredential {
    pub(crate) token: Option<SecretString>,
    pub(crate) identity: Option<(String, SecretString)>,
    pub(crate) expires: Option<Timestamp>,
}

#[derive(Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
struct PluginOutput {
    kind: String,
    api_version: String,
    status: Option<CredentialStatus>,
}

#[derive(Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
struct CredentialStatus {
    token: Option<SecretString>,
    client_certificate_data: Option<String>,
    client_key_data: Option<SecretString>,
    expiration_timestamp: Option<String>,
}

/// Parses a plugin's `expirationTimestamp`. A plugin may write the last second of the year 9999 for "never", which is a
/// day after the last [`Timestamp`].
fn parse_expiry(time: &str) -> Result<Timestamp, jiff::Error> {
    time.parse().or_else(|error| {
        let date = jiff::fmt::temporal::Pieces::parse(time)?.date();
        (date.year() == 9999).then_some(Timestamp::MAX).ok_or(error)
    })
}

/// Parses the output of a plugin as an `ExecCredential`. An error never quotes the output.
fn parse_credential(plugin_output: &[u8], expected_api_version: &str) -> Result<ExecCredential, String> {
    let text = str::from_utf8(plugin_output).map_err(|_| "printed something that is not text")?;
    let answer: PluginOutput = serde_json::from_str(text)
        .ok()
        .or_else(|| serde_saphyr::from_str(text).ok())
        .ok_or("printed something that is not an ExecCredential")?;
    // client-go accepts an answer with a version and without a kind.
    let is_one = answer.kind == "ExecCredential" || answer.kind.is_empty() && !answer.api_version.is_empty();
    if !is_one {
        return Err("printed something that is not an ExecCredential".to_owned());
    }
    if answer.api_version != expected_api_version {
        let known = [V1, V1BETA1].contains(&answer.api_version.as_str());
        let other = if known {
            &answer.api_version
        } else {
            "another API version"
        };
        return Err(format!(
            "answered in {other}, and the kubeconfig asks for {expected_api_version}"
        ));
    }
    let status = answer.status.ok_or("answered without a status")?;
    let expires = status
        .expiration_timestamp
        .as_deref()
        .map(parse_expiry)
        .transpose();
    let expires = expires.map_err(|_| "answered with an expirationTimestamp that is not a time")?;
    let filled = |text: Option<SecretString>| text.filter(|text| !text.expose().is_empty());
    let token = filled(status.token);
    let certificate = status.client_certificate_data.filter(|it| !it.is_empty());
    let identity = match (certificate, filled(status.client_key_data)) {
        (Some(certificate), Some(key)) => Some((certificate, key)),
        (None, None) => None,
        _ => return Err("answered with a certificate or a key alone, not both".to_owned()),
    };
    if token.is_none() && identity.is_none() {
        return Err("answered without a token and without a certificate".to_owned());
    }
    Ok(ExecCredential {
        token,
        identity,
        expires,
    })
}

type PluginResult = Result<ExecCredential, Arc<ExecError>>;
/// The cached result of one plugin. It is locked while the plugin runs, so that other clusters wait for that result.
type SharedResult = Arc<Mutex<Option<PluginResult>>>;

/// A cache of the results of exec plugins, so that each plugin runs once for all clusters. Clones share the cache.
#[derive(Clone, Default)]
pub(crate) struct ExecPluginRunner {
    slots: Arc<BlockingMutex<BTreeMap<Vec<String>, SharedResult>>>,
    terminal: Arc<Mutex<()>>,
    /// The time limit for a plugin that does not prompt; `None` means [`PLUGIN_TIMEOUT`].
    limit: Option<Duration>,
    /// Whether the full-screen view of `-i` uses the terminal, so that no plugin may prompt.
    pub(crate) is_terminal_taken: bool,
}

impl ExecPluginRunner {
    pub(crate) fn with_timeout(timeout_per_plugin: Duration) -> Self {
        Self {
            limit: Some(timeout_per_plugin),
            ..Self::default()
        }
    }

    /// Forgets the cached credentials and failures, so that each exec plugin runs again. Earlier clones keep theirs.
    pub(crate) fn clear_cached_credentials(&mut self) {
        self.slots = Arc::default();
    }

    pub(crate) fn is_a_plugin_using_terminal(&self) -> bool {
        self.terminal.try_lock().is_err()
    }

    /// The credential from an exec plugin. The plugin is run only if its credential or failure is not cached yet.
    pub(crate) async fn cached_credential_or_run_plugin(
        &self,
        plugin: &ExecPlugin<'_>,
        cluster: ClusterInfo,
    ) -> Result<ExecCredential, ExecError> {
        let slot = {
            let mut slots = self.slots.lock().unwrap_or_else(PoisonError::into_inner);
            Arc::clone(slots.entry(plugin.credential_cache_key(&cluster)).or_default())
        };
        let mut slot = slot.lock().await;
        if let Some(outcome) = &*slot {
            return outcome.clone().map_err(ExecError::Shared);
        }
        let plugin = &if self.is_terminal_taken {
            plugin.without_terminal()?
        } else {
            plugin.clone()
        };
        let _terminal = if plugin.interactive {
            Some(self.terminal.lock().await)
        } else {
            None
        };
        let outcome = plugin
            .run(cluster, self.limit.unwrap_or(PLUGIN_TIMEOUT))
            .await
            .map_err(Arc::new);
        slot.insert(outcome).clone().map_err(ExecError::Shared)
    }
}

/// Shows no fields: the keys of the cache contain the plugins' environments, which may hold secrets.
impl std::fmt::Debug for ExecPluginRunner {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("PluginRuns").finish_non_exhaustive()
    }
}

/// The time limit for a plugin that cannot ask the user anything.
const PLUGIN_TIMEOUT: Duration = Duration::from_secs(120);

/// Why an exec plugin gave no credential. The names in it come from the kubeconfig and are already escaped.
#[derive(Debug, thiserror::Error)]
pub enum ExecError {
    #[error("the exec plugin of user \"{user}\" needs {what}")]
    Incomplete { user: String, what: String },
    #[error(
        "the exec plugin of user \"{user}\" uses API version \"{version}\"; only v1 and v1beta1 are supported"
    )]
    Version { user: String, version: String },
    #[error("the exec plugin {command} must ask for input, and standard input {why}")]
    NotInteractive { command: String, why: &'static str },
    #[error("the exec plugin {command} {why}")]
    NotFound {
        command: String,
        why: LookupError,
        /// The kubeconfig's `installHint`, which tells how to install the missing plugin, with control characters escaped.
        hint: Option<String>,
    },
    #[error("the exec plugin {command} may not run")]
    Forbidden {
        command: String,
        source: ForbiddenByKuberc,
    },
    #[error("the exec plugin {command} could not be run")]
    Start { command: String, source: io::Error },
    #[error("the exec plugin {command} failed with {status}")]
    Failed { command: String, status: ExitStatus },
    #[error("the exec plugin {command} did not end within {} seconds", limit.as_secs_f32())]
    TimedOut { command: String, limit: Duration },
    #[error("the exec plugin {command} {what}")]
    Answer { command: String, what: String },
    /// The cached failure of a plugin, which several clusters may share.
    #[error(transparent)]
    Shared(Arc<ExecError>),
}

impl ExecError {
    pub(crate) fn hint(&self) -> String {
        match self {
            Self::Shared(error) => error.hint(),
            Self::NotFound { why: LookupError::Relative(_), .. } => {
                "remove empty and relative directories from PATH, or give the command with its whole path in the kubeconfig"
                    .to_owned()
            }
            Self::NotFound { hint: Some(hint), .. } => format!("install it or put it on PATH: {hint}"),
            Self::NotFound { hint: None, .. } => "install it or put it on PATH".to_owned(),
            Self::Forbidden { .. } => "if you trust the plugin, correct that file, or name another in KUBERC".to_owned(),
            Self::Failed { .. } => "log in again, then check that \"kubectl get nodes{flags}\" works".to_owned(),
            Self::Start { .. } if cfg!(windows) => "check that it can be run here, or install it again".to_owned(),
            Self::Start { .. } => "check that it can be run here: chmod +x FILE, or install it again".to_owned(),
            Self::NotInteractive { .. } => {
                "run it from a terminal, or log in first and set interactiveMode: IfAvailable".to_owned()
            }
            Self::Version { .. } => "update the plugin and let it write the kubeconfig again".to_owned(),
            Self::TimedOut { .. } | Self::Answer { .. } => {
                "run it manually, and check that \"kubectl get nodes{flags}\" works".to_owned()
            }
            Self::Incomplete { .. } => "see the kubeconfig: \"kubectl config view{minify}{config}\"".to_owned(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::collect::kubeconfig::Exec;

    fn interactive(mode: Option<&str>, version: &str, taken: bool, terminal: bool) -> Result<bool, String> {
        let exec = Exec {
            api_version: Some(version.to_owned()),
            command: Some("login".to_owned()),
            interactive_mode: mode.map(str::to_owned),
            ..Exec::default()
        };
        let plugin = ExecPlugin::validate_and_choose_interactivity(&exec, "ann", taken, terminal);
        plugin
            .map(|plugin| plugin.interactive)
            .map_err(|error| error.to_string())
    }

    #[test]
    fn a_plugin_may_ask_only_on_a_terminal_that_nothing_else_reads() {
        for (mode, taken, terminal, expected) in [
            (Some("Never"), false, true, Ok(false)),
            (Some("IfAvailable"), false, true, Ok(true)),
            (Some("IfAvailable"), true, true, Ok(false)),
            (Some("IfAvailable"), false, false, Ok(false)),
            (Some("Always"), false, true, Ok(true)),
            (
                Some("Always"),
                false,
                false,
                Err("standard input is not a terminal"),
            ),
            (
                Some("Always"),
                true,
                true,
                Err("standard input is read for a flag"),
            ),
            (Some("Sometimes"), false, true, Err("needs an interactiveMode")),
            (None, false, true, Err("needs an interactiveMode")),
        ] {
            match (interactive(mode, V1, taken, terminal), expected) {
                (Ok(got), Ok(wanted)) => assert_eq!(got, wanted, "{mode:?}"),
                (Err(got), Err(wanted)) => assert!(got.contains(wanted), "{got}"),
                (got, wanted) => panic!("{mode:?}: {got:?}, not {wanted:?}"),
            }
        }
        assert_eq!(interactive(None, V1BETA1, false, true), Ok(true));
    }

    #[test]
    fn answers_are_read_and_never_quoted() {
        let v1 =
            |status: &str| format!(r#"{{"kind":"ExecCredential","apiVersion":"{V1}","status":{status}}}"#);
        let both = v1(r#"{"token":"t","clientCertificateData":"C","clientKeyData":"K"}"#);
        let both = parse_credential(both.as_bytes(), V1).unwrap();
        assert!(both.token.is_some() && both.identity.unwrap().0 == "C");
        let yaml = format!("kind: ExecCredential\napiVersion: {V1}\nstatus:\n  token: y\n");
        let token = parse_credential(yaml.as_bytes(), V1).unwrap().token.unwrap();
        assert_eq!(token.expose(), "y");
        for (answer, wanted) in [
            (v1(r#"{"clientCertificateData":"s3cret"}"#), "alone"),
            (v1("{}"), "without a token"),
            (
                format!(r#"{{"kind":"ExecCredential","apiVersion":"{V1}"}}"#),
                "without a status",
            ),
            (
                v1(r#"{"token":"s3cret"}"#).replace("/v1\"", "/v1beta1\""),
                "answered in",
            ),
            ("s3cret".to_owned(), "not an ExecCredential"),
            (String::new(), "not an ExecCredential"),
            (
                r#"{"kind":"s3cret","status":{"token":"s3cret"}}"#.to_owned(),
                "not an ExecCredential",
            ),
        ] {
            let error = parse_credential(answer.as_bytes(), V1).unwrap_err();
            assert!(error.contains(wanted) && !error.contains("s3cret"), "{error}");
        }
        assert!(parse_credential(b"\xff", V1).is_err());
    }

    #[test]
    fn a_hint_keeps_its_lines_and_loses_its_escapes() {
        assert_eq!(
            escape_controls_except_newlines("brew install x\n\u{1b}[1m"),
            "brew install x\n\\u{1b}[1m"
        );
    }
}
