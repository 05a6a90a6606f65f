//! The cluster and the user of a run, by client-go's rules: they are selected from the kubeconfig, the flags are
//! applied, and combinations that client-go rejects are errors. [`kubeconfig`](crate::collect::kubeconfig) reads the
//! files.

use std::collections::BTreeMap;
use std::path::Path;

use super::ConnectOptions;
use super::hidden::{ClusterHiddenByMerge, normalized_server_url};
use crate::collect::kubeconfig::{ClusterEntry, Kubeconfig, UserEntry};
use crate::collect::masking::SecretString;
use crate::typed_words::{most_similar_word, shell_word};

/// The cluster and the user of a run, with the flags applied.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct ConnectionSettings {
    pub(crate) context: Option<String>,
    pub(crate) cluster_name: Option<String>,
    /// The name from `--cluster` or the address from `--server`, if it selects another cluster than the context does.
    pub(crate) elsewhere: Option<String>,
    pub(crate) cluster: ClusterEntry,
    pub(crate) user_name: Option<String>,
    pub(crate) user: UserEntry,
}

impl ConnectionSettings {
    /// Selects context, cluster and user, and applies the flags. `None` if nothing names a server; then only an
    /// in-cluster configuration is possible.
    pub(crate) fn from_kubeconfig_and_flags(
        kubeconfig: &Kubeconfig,
        options: &ConnectOptions,
    ) -> Result<Option<Self>, SettingsError> {
        let context_name = options
            .context
            .clone()
            .or_else(|| kubeconfig.current_context.clone());
        let context = match &context_name {
            // client-go looks up the empty name as well.
            None => kubeconfig.contexts.get(""),
            Some(name) => match kubeconfig.contexts.get(name) {
                None => {
                    return Err(unknown_entry_error(
                        kubeconfig,
                        "context",
                        name,
                        kubeconfig.contexts.keys(),
                    ));
                }
                found => found,
            },
        };
        if let Some(name) = &context_name
            && let Some(source) =
                ClusterHiddenByMerge::find_in_file_that_defines_context(kubeconfig, name, options)
        {
            let context = name.clone();
            return Err(SettingsError::Hidden { context, source });
        }
        let cluster_name = options.cluster.clone().or_else(|| context?.cluster.clone());
        let cluster = cluster_name
            .as_ref()
            .map(|name| (name, kubeconfig.clusters.get(name)));
        let cluster = match cluster {
            None => None,
            Some((_, Some(cluster))) => Some(cluster.clone()),
            // A server from a flag needs no cluster, unless a flag names one.
            Some(_) if options.server.is_some() && options.cluster.is_none() => None,
            Some((name, None)) => {
                return Err(unknown_entry_error(
                    kubeconfig,
                    "cluster",
                    name,
                    kubeconfig.clusters.keys(),
                ));
            }
        };
        // If the context's user does not exist, kubectl asks for a name and a password. Here it is an error, unless
        // flags give credentials.
        let logged_in = options.token.is_some() || options.client_certificate.is_some();
        let user_name = options.user.clone().or_else(|| context?.user.clone());
        let user = match &user_name {
            None => UserEntry::default(),
            Some(name) => match kubeconfig.users.get(name) {
                Some(user) => user.clone(),
                None if logged_in && options.user.is_none() => UserEntry::default(),
                None => {
                    return Err(unknown_entry_error(
                        kubeconfig,
                        "user",
                        name,
                        kubeconfig.users.keys(),
                    ));
                }
            },
        };
        let named = cluster.unwrap_or_default();
        let mut settings = Self {
            context: context_name,
            cluster_name,
            elsewhere: None,
            cluster: named.clone(),
            user_name,
            user,
        };
        settings.override_with_flags(options)?;
        if let Some(context) = context {
            let own = context
                .cluster
                .as_ref()
                .and_then(|name| kubeconfig.clusters.get(name));
            // Behind one address, a proxy may route by the rest of the entry.
            settings.elsewhere = match normalized_server_url(&settings.cluster) {
                read if read == normalized_server_url(&named) => {
                    options.cluster.clone().filter(|_| own != Some(&named))
                }
                read => read.filter(|read| own.and_then(normalized_server_url).as_ref() != Some(read)),
            };
        }
        match (&settings.cluster.server, &settings.cluster_name) {
            (None, Some(name)) => Err(SettingsError::NoServer(name.clone())),
            (None, None) => Ok(None),
            (Some(_), _) => settings.reject_invalid_combinations().map(|()| Some(settings)),
        }
    }

    /// Overrides the cluster and user entries with the command-line flags, and rejects the combinations that client-go
    /// rejects.
    pub(crate) fn apply_flags_and_validate(&mut self, options: &ConnectOptions) -> Result<(), SettingsError> {
        self.override_with_flags(options)?;
        self.reject_invalid_combinations()
    }

    /// The error if nothing names a server and there is no in-cluster configuration.
    pub(crate) fn no_server_error(kubeconfig: &Kubeconfig, options: &ConnectOptions) -> SettingsError {
        let place = describe_files_for_error(kubeconfig);
        if let Some(name) = options.context.as_ref().or(kubeconfig.current_context.as_ref()) {
            let name = name.clone();
            return SettingsError::NoCluster { name, place };
        }
        if kubeconfig.all_missing || kubeconfig.files.is_empty() {
            return SettingsError::Nothing { place };
        }
        let known = kubeconfig.contexts.keys().cloned().collect();
        SettingsError::NoContext { place, known }
    }
}

fn unknown_entry_error<'a>(
    kubeconfig: &Kubeconfig,
    entry_kind: &'static str,
    name: &str,
    known_names: impl Iterator<Item = &'a String>,
) -> SettingsError {
    let files = describe_files_for_error(kubeconfig);
    let is_none = kubeconfig.all_missing || kubeconfig.files.is_empty();
    SettingsError::Unknown {
        kind: entry_kind,
        name: name.to_owned(),
        place: if is_none {
            format!("any kubeconfig: {files}")
        } else {
            files
        },
        known: known_names.cloned().collect(),
    }
}

fn describe_files_for_error(kubeconfig: &Kubeconfig) -> String {
    let names: Vec<_> = kubeconfig
        .files
        .iter()
        .map(|path| path.display().to_string())
        .collect();
    match (names.is_empty(), kubeconfig.all_missing) {
        (true, _) => "KUBECONFIG names no file, so ~/.kube/config was not read".to_owned(),
        (false, true) => format!("{} does not exist", names.join(", ")),
        (false, false) => names.join(", "),
    }
}

impl ConnectionSettings {
    fn override_with_flags(&mut self, options: &ConnectOptions) -> Result<(), SettingsError> {
        self.override_cluster_with_flags(options);
        self.override_user_with_flags(options)
    }

    /// Applies the flags to the cluster entry. A trust setting in a flag replaces the one in the file. With `--server`,
    /// the file's `tls-server-name` no longer applies.
    fn override_cluster_with_flags(&mut self, options: &ConnectOptions) {
        let cluster = &mut self.cluster;
        let insecure = options.insecure_skip_tls_verify == Some(true);
        if insecure || options.certificate_authority.is_some() {
            cluster.insecure_skip_tls_verify = insecure;
            cluster.certificate_authority = options.certificate_authority.as_deref().map(path_to_string);
            cluster.certificate_authority_data = None;
        }
        if options.server.is_some() || options.tls_server_name.is_some() {
            cluster.tls_server_name.clone_from(&options.tls_server_name);
        }
        override_if_given(&mut cluster.server, options.server.as_ref());
        cluster.disable_compression |= options.disable_compression;
    }

    /// Applies the flags to the user entry. A certificate, a key or a token on the command line replaces the one in the
    /// file, in whichever form it is there.
    fn override_user_with_flags(&mut self, options: &ConnectOptions) -> Result<(), SettingsError> {
        let user = &mut self.user;
        if let Some(certificate) = &options.client_certificate {
            user.client_certificate = Some(path_to_string(certificate));
            user.client_certificate_data = None;
        }
        if let Some(key) = &options.client_key {
            user.client_key = Some(path_to_string(key));
            user.client_key_data = None;
        }
        if let Some(token) = &options.token {
            user.token = Some(SecretString::new(token.clone()));
            user.token_file = None;
        }
        override_if_given(&mut user.impersonate, options.impersonate.as_ref());
        override_if_given(&mut user.impersonate_uid, options.impersonate_uid.as_ref());
        if !options.impersonate_groups.is_empty() {
            user.impersonate_groups.clone_from(&options.impersonate_groups);
        }
        let mut flagged = BTreeMap::<String, Vec<String>>::new();
        for extra in &options.impersonate_extra {
            let (key, value) = extra
                .split_once('=')
                .ok_or_else(|| SettingsError::Extra(extra.clone()))?;
            flagged.entry(key.to_owned()).or_default().push(value.to_owned());
        }
        user.impersonate_extra.extend(flagged);
        Ok(())
    }

    fn reject_invalid_combinations(&self) -> Result<(), SettingsError> {
        let (cluster, user) = (&self.cluster, &self.user);
        let (authority, authority_data) = (
            cluster.certificate_authority.is_some(),
            cluster.certificate_authority_data.is_some(),
        );
        let (certificate, certificate_data) = (
            user.client_certificate.is_some(),
            user.client_certificate_data.is_some(),
        );
        let (key, key_data) = (user.client_key.is_some(), user.client_key_data.is_some());
        let has_certificate = certificate || certificate_data;
        let has_token = user.token.is_some() || user.token_file.is_some();
        let has_login = user.username.is_some() || user.password.is_some();
        let both = [
            (
                "cluster",
                "certificate-authority",
                authority,
                "certificate-authority-data",
                authority_data,
            ),
            (
                "cluster",
                "insecure-skip-tls-verify",
                cluster.insecure_skip_tls_verify,
                "a certificate authority",
                authority || authority_data,
            ),
            ("user", "a token", has_token, "a user name or password", has_login),
            (
                "user",
                "client-certificate",
                certificate,
                "client-certificate-data",
                certificate_data,
            ),
            (
                "user",
                "client-key",
                has_certificate && key,
                "client-key-data",
                key_data,
            ),
            (
                "user",
                "exec",
                user.exec.is_some(),
                "auth-provider",
                user.auth_provider.is_some(),
            ),
        ];
        if let Some((kind, first, _, second, _)) = both.into_iter().find(|it| it.2 && it.4) {
            let name = if kind == "user" {
                &self.user_name
            } else {
                &self.cluster_name
            };
            return Err(SettingsError::Both {
                first,
                second,
                kind,
                name: name.clone().unwrap_or_default(),
            });
        }
        if has_certificate && !key && !key_data {
            return Err(SettingsError::NoKey(self.user_name.clone().unwrap_or_default()));
        }
        let needs_user = user.impersonate_uid.is_some()
            || !user.impersonate_groups.is_empty()
            || !user.impersonate_extra.is_empty();
        if needs_user && user.impersonate.is_none() {
            return Err(SettingsError::ImpersonateWhom);
        }
        Ok(())
    }
}

fn override_if_given(setting: &mut Option<String>, flag: Option<&String>) {
    if let Some(flag) = flag {
        *setting = Some(flag.clone());
    }
}

fn path_to_string(path: &Path) -> String {
    path.to_string_lossy().into_owned()
}

#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum SettingsError {
    #[error("{kind} \"{}\" does not exist in {place}", .name.escape_debug())]
    Unknown {
        kind: &'static str,
        name: String,
        place: String,
        known: Vec<String>,
    },
    #[error("no context is chosen: current-context is not set in {place}")]
    NoContext { place: String, known: Vec<String> },
    #[error("context \"{}\" names no cluster in {place}", .name.escape_debug())]
    NoCluster { name: String, place: String },
    #[error("context \"{}\" leads to the cluster of another file", .context.escape_debug())]
    Hidden {
        context: String,
        source: ClusterHiddenByMerge,
    },
    #[error(
        "the kubeconfig now names another server, which may be another cluster: {now} in place of {first}"
    )]
    Moved { first: String, now: String },
    #[error("no kubeconfig was found: {place}")]
    Nothing { place: String },
    #[error("cluster \"{}\" has no server address", .0.escape_debug())]
    NoServer(String),
    #[error("{first} and {second} are both set for {kind} \"{}\"", .name.escape_debug())]
    Both {
        first: &'static str,
        second: &'static str,
        kind: &'static str,
        name: String,
    },
    #[error("user \"{}\" has a client certificate and no client key", .0.escape_debug())]
    NoKey(String),
    #[error("a UID, groups or extra to act as need a user to act as")]
    ImpersonateWhom,
    #[error("--as-user-extra takes KEY=VALUE, not \"{}\"", .0.escape_debug())]
    Extra(String),
}

impl SettingsError {
    pub(crate) fn hint(&self) -> Option<String> {
        match self {
            Self::Unknown {
                kind, name, known, ..
            } => {
                let near = most_similar_word(name, known.iter().map(String::as_str));
                Some(match near {
                    Some(near) => format!("did you mean --{kind} {}?", quoted_for_shell(near)),
                    None => hint_listing_known_entries(kind, known),
                })
            }
            Self::NoContext { known, .. } => Some(hint_listing_known_entries("context", known)),
            Self::NoCluster { .. } => {
                Some("name one with --cluster NAME, or a server with --server URL".to_owned())
            }
            Self::Nothing { .. } => Some(
                "name one with --kubeconfig FILE, or a server with --server URL; \
                 \"kubectl config view{config}\" shows what kubectl uses"
                    .to_owned(),
            ),
            Self::Hidden { source, .. } => Some(format!(
                "add --kubeconfig {}, or rename {} in that file",
                quoted_for_shell(&path_to_string(&source.file)),
                source.kubeconfig_entries_to_rename()
            )),
            Self::Moved { .. } => {
                Some("restore the kubeconfig, or start again for the new server".to_owned())
            }
            Self::NoServer(_) => Some("give its address with --server URL".to_owned()),
            Self::ImpersonateWhom => Some("add --as USER".to_owned()),
            Self::Both { .. } | Self::NoKey(_) | Self::Extra(_) => None,
        }
    }
}

/// Quotes a name for use as the value of a flag in a shell, on one line whatever it contains.
fn quoted_for_shell(name: &str) -> String {
    shell_word(&name.replace('\n', "\\n"))
}

fn hint_listing_known_entries(entry_kind: &str, known_names: &[String]) -> String {
    if known_names.is_empty() {
        return "\"kubectl config view{config}\" shows the kubeconfig".to_owned();
    }
    let shown: Vec<_> = known_names
        .iter()
        .take(10)
        .map(|name| quoted_for_shell(name))
        .collect();
    let more = if known_names.len() > 10 { ", …" } else { "" };
    format!("choose one with --{entry_kind}: {}{more}", shown.join(", "))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::collect::connect::ConnectOptions;
    use crate::collect::kubeconfig::Kubeconfig;
    use std::path::PathBuf;

    const TWO: &str = "
current-context: prod
contexts:
- {name: prod, context: {cluster: c1, user: u1}}
- {name: test, context: {cluster: c1, user: u1}}
clusters: [{name: c1, cluster: {server: 'https://one'}}]
users: [{name: u1, user: {token: t}}]
";

    fn kubeconfig(text: &str) -> Kubeconfig {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("config");
        std::fs::write(&path, text).unwrap();
        let mut read = Kubeconfig::read_and_merge(vec![path], true).unwrap();
        read.files = vec![PathBuf::from("/config")];
        read
    }

    fn message_with_hint(error: &SettingsError) -> String {
        format!("{error}; {}", error.hint().unwrap_or_default())
    }

    #[test]
    fn unknown_names_are_named_with_the_nearest_or_all() {
        let refused = |context: &str| {
            let options = ConnectOptions {
                context: Some(context.to_owned()),
                ..ConnectOptions::default()
            };
            message_with_hint(
                &ConnectionSettings::from_kubeconfig_and_flags(&kubeconfig(TWO), &options).unwrap_err(),
            )
        };
        for (context, expected) in [
            (
                "pord",
                "context \"pord\" does not exist in /config; did you mean --context prod?",
            ),
            (
                "elsewhere",
                "context \"elsewhere\" does not exist in /config; choose one with --context: prod, test",
            ),
            (
                "\u{1b}[2J",
                "context \"\\u{1b}[2J\" does not exist in /config; choose one with --context: prod, test",
            ),
        ] {
            assert_eq!(refused(context), expected);
        }
    }

    #[test]
    fn where_nothing_names_a_server_it_is_said_what_there_is() {
        let options = ConnectOptions::default();
        for text in ["", "contexts: [{name: a}]"] {
            assert_eq!(
                ConnectionSettings::from_kubeconfig_and_flags(&kubeconfig(text), &options),
                Ok(None)
            );
        }
        let missing = ConnectionSettings::no_server_error(&kubeconfig("contexts: [{name: a}]"), &options);
        assert!(
            message_with_hint(&missing).ends_with("choose one with --context: a"),
            "{missing}"
        );
        let nothing = Kubeconfig {
            all_missing: true,
            files: vec![PathBuf::from("/x")],
            ..Kubeconfig::default()
        };
        let missing = ConnectionSettings::no_server_error(&nothing, &options);
        assert_eq!(missing.to_string(), "no kubeconfig was found: /x does not exist");
    }
}
