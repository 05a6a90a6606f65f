//! Kubeconfig files as client-go reads them: which files are read, how they merge, and what their relative paths mean.
//! Which entry is used, and what flags change in it, is left to `connect`.
//!
//! Unknown fields are skipped, as in client-go. The types are our own: those of kube refuse a context without a
//! cluster.
//!
//! An error never has the parser's message, because that quotes the file, including tokens.

use std::collections::BTreeMap;
use std::ffi::{OsStr, OsString};
use std::io;
use std::path::{Path, PathBuf};

use serde::{Deserialize, Deserializer};
use serde_saphyr::options::DuplicateKeyPolicy;

use super::masking::SecretString;
use super::small_file;
use crate::yaml::Limit;

/// The kubeconfig files of a run, merged.
#[derive(Clone, Debug, Default)]
pub(crate) struct Kubeconfig {
    /// `current-context` of the first file that sets one.
    pub(crate) current_context: Option<String>,
    pub(crate) contexts: BTreeMap<String, ContextEntry>,
    pub(crate) clusters: BTreeMap<String, ClusterEntry>,
    pub(crate) users: BTreeMap<String, UserEntry>,
    /// The paths of all kubeconfig files of the run, including those that do not exist.
    pub(crate) files: Vec<PathBuf>,
    /// Whether none of the kubeconfig files exists.
    pub(crate) all_missing: bool,
    /// The path and the entries of each kubeconfig file, in the order of the merge.
    pub(crate) unmerged: Vec<(PathBuf, Kubeconfig)>,
}

/// The kubeconfig files that the environment and `--kubeconfig` name.
pub(crate) fn kubeconfig_paths_to_read(kubeconfig_flag: Option<&Path>) -> Vec<PathBuf> {
    let variable = std::env::var_os("KUBECONFIG");
    // The folders of Windows may be on a network drive, so they are looked at only if they matter.
    choose_kubeconfig_paths(kubeconfig_flag, variable.as_deref(), home_directory)
}

/// The user's home directory, in which kubectl looks for `.kube`.
pub(super) fn home_directory() -> Option<PathBuf> {
    if cfg!(windows) {
        windows_home(|name| std::env::var_os(name))
    } else {
        dirs::home_dir()
    }
}

/// The home directory on Windows, as client-go's `homedir` finds it: the first of `HOME`, `HOMEDRIVE` with `HOMEPATH`,
/// and `USERPROFILE` that has a kubeconfig. If none has one, the result serves only to name the missing file.
fn windows_home(read_env: impl Fn(&str) -> Option<OsString>) -> Option<PathBuf> {
    let set = |name| read_env(name).filter(|value| !value.is_empty());
    let drive = set("HOMEDRIVE").zip(set("HOMEPATH"));
    let drive = drive.map(|(drive, path)| OsString::from_iter([drive, path]));
    let [home, drive, profile] = [set("HOME"), drive, set("USERPROFILE")].map(|it| it.map(PathBuf::from));
    let mut folders = [&home, &drive, &profile].into_iter().flatten();
    let found = folders.find(|folder| default_kubeconfig_in(folder).exists());
    found
        .or(home.as_ref())
        .or(profile.as_ref())
        .or(drive.as_ref())
        .cloned()
}

fn default_kubeconfig_in(home: &Path) -> PathBuf {
    home.join(".kube").join("config")
}

/// The kubeconfig files to read: only that of `--kubeconfig`, else those of `KUBECONFIG`, else `~/.kube/config`.
fn choose_kubeconfig_paths(
    kubeconfig_flag: Option<&Path>,
    kubeconfig_env: Option<&OsStr>,
    home: impl Fn() -> Option<PathBuf>,
) -> Vec<PathBuf> {
    if let Some(path) = kubeconfig_flag {
        return vec![path.to_owned()];
    }
    let Some(list) = kubeconfig_env.filter(|list| !list.is_empty()) else {
        return Vec::from_iter(home().as_deref().map(default_kubeconfig_in));
    };
    let mut files: Vec<PathBuf> = Vec::new();
    for path in std::env::split_paths(list) {
        if !path.as_os_str().is_empty() && !files.contains(&path) {
            files.push(path);
        }
    }
    files
}

impl Kubeconfig {
    /// The kubeconfig that the environment and `--kubeconfig` name.
    pub(crate) fn read_from_flag_or_environment(
        kubeconfig_flag: Option<&Path>,
    ) -> Result<Self, KubeconfigError> {
        Self::read_and_merge(
            kubeconfig_paths_to_read(kubeconfig_flag),
            kubeconfig_flag.is_some(),
        )
    }

    /// Reads and merges kubeconfig files. A missing file is skipped, unless `must_exist` is set.
    pub(crate) fn read_and_merge(files: Vec<PathBuf>, must_exist: bool) -> Result<Self, KubeconfigError> {
        let mut merged = Self {
            all_missing: true,
            ..Self::default()
        };
        for path in &files {
            let text = match small_file::read_text(path) {
                Ok(text) => text,
                Err(error) if error.kind() == io::ErrorKind::NotFound && !must_exist => continue,
                Err(source) => {
                    return Err(KubeconfigError::Read {
                        path: path.clone(),
                        source,
                    });
                }
            };
            merged.all_missing = false;
            merged.merge_file(path, &text)?;
        }
        merged.files = files;
        Ok(merged)
    }

    /// Merges one more kubeconfig file into this one. Entries from earlier files are kept.
    fn merge_file(&mut self, path: &Path, text: &str) -> Result<(), KubeconfigError> {
        let mut file = parse_kubeconfig_file(path, text)?;
        let folder = path.parent().unwrap_or(Path::new(""));
        for named in &mut file.clusters {
            resolve_relative_path(folder, &mut named.cluster.certificate_authority);
        }
        for named in &mut file.users {
            let user = &mut named.user;
            resolve_relative_path(folder, &mut user.client_certificate);
            resolve_relative_path(folder, &mut user.client_key);
            resolve_relative_path(folder, &mut user.token_file);
            if let Some(exec) = &mut user.exec
                && exec
                    .command
                    .as_ref()
                    .is_some_and(|it| it.contains(std::path::is_separator))
            {
                resolve_relative_path(folder, &mut exec.command);
            }
        }
        let list = |entries, list| check_unique_names(entries, list, path);
        let clusters = list(file.clusters.iter().map(|it| &it.name).collect(), "clusters");
        let contexts = list(file.contexts.iter().map(|it| &it.name).collect(), "contexts");
        let users = list(file.users.iter().map(|it| &it.name).collect(), "users");
        clusters.and(contexts).and(users)?;
        self.current_context = self.current_context.take().or(file.current_context);
        let own = Self {
            clusters: file
                .clusters
                .into_iter()
                .map(|it| (it.name, it.cluster))
                .collect(),
            contexts: file
                .contexts
                .into_iter()
                .map(|it| (it.name, it.context))
                .collect(),
            users: file.users.into_iter().map(|it| (it.name, it.user)).collect(),
            ..Self::default()
        };
        add_missing_entries(&mut self.clusters, &own.clusters);
        add_missing_entries(&mut self.contexts, &own.contexts);
        add_missing_entries(&mut self.users, &own.users);
        self.unmerged.push((path.to_owned(), own));
        Ok(())
    }
}

fn add_missing_entries<T: Clone>(merged: &mut BTreeMap<String, T>, later: &BTreeMap<String, T>) {
    for (name, entry) in later {
        merged.entry(name.clone()).or_insert_with(|| entry.clone());
    }
}

fn check_unique_names(
    mut names: Vec<&String>,
    section_name: &'static str,
    path: &Path,
) -> Result<(), KubeconfigError> {
    names.sort();
    match names.array_windows().find(|[one, next]| one == next) {
        Some(&[name, _]) => Err(KubeconfigError::Duplicate {
            path: path.to_owned(),
            list: section_name,
            name: name.clone(),
        }),
        None => Ok(()),
    }
}

fn resolve_relative_path(folder: &Path, path: &mut Option<String>) {
    if let Some(relative) = path
        && Path::new(relative).is_relative()
        && let Some(absolute) = folder.join(&*relative).to_str()
    {
        absolute.clone_into(relative);
    }
}

#[derive(Default, Deserialize)]
#[serde(default, rename_all = "kebab-case")]
struct KubeconfigFile {
    #[serde(rename = "kind", deserialize_with = "non_empty_text")]
    kind: Option<String>,
    #[serde(rename = "apiVersion", deserialize_with = "non_empty_text")]
    api_version: Option<String>,
    #[serde(deserialize_with = "non_empty_text")]
    current_context: Option<String>,
    #[serde(deserialize_with = "null_as_default")]
    clusters: Vec<NamedCluster>,
    #[serde(deserialize_with = "null_as_default")]
    contexts: Vec<NamedContext>,
    #[serde(deserialize_with = "null_as_default")]
    pub(super) users: Vec<NamedUser>,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct NamedCluster {
    name: String,
    #[serde(deserialize_with = "null_as_default")]
    cluster: ClusterEntry,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct NamedContext {
    name: String,
    #[serde(deserialize_with = "null_as_default")]
    context: ContextEntry,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct NamedUser {
    name: String,
    #[serde(deserialize_with = "null_as_default")]
    pub(super) user: UserEntry,
}

/// Parses the YAML text of a kubeconfig file. `path` is only for error messages.
fn parse_kubeconfig_file(path: &Path, text: &str) -> Result<KubeconfigFile, KubeconfigError> {
    let read = |duplicates: DuplicateKeyPolicy| -> Result<Option<KubeconfigFile>, _> {
        let options = crate::yaml::parser_options_with_limits(duplicates);
        serde_saphyr::from_str_with_options(first_yaml_document(text), options).map_err(|error| {
            let (path, location) = (path.to_owned(), error.location());
            match Limit::from_parser_error(&error) {
                Some(limit) => KubeconfigError::OverLimit { path, limit },
                None => KubeconfigError::Parse {
                    path,
                    line: location.map_or(0, |at| at.line()),
                    column: location.map_or(0, |at| at.column()),
                },
            }
        })
    };
    // In Go's YAML the last of two equal keys counts. That needs a copy of every mapping, so it is tried only if the
    // strict parse fails.
    let file = read(DuplicateKeyPolicy::Error).or_else(|_| read(DuplicateKeyPolicy::LastWins));
    let file = file?.unwrap_or_default();
    let kind = file.kind.as_deref().unwrap_or("Config");
    let version = file.api_version.as_deref().unwrap_or("v1");
    if (kind, version) == ("Config", "v1") {
        Ok(file)
    } else {
        Err(KubeconfigError::Kind {
            path: path.to_owned(),
            kind: kind.to_owned(),
            version: version.to_owned(),
        })
    }
}

/// The names of the contexts in the text of a kubeconfig; `None` if it is invalid.
pub fn context_names(text: &str) -> Option<Vec<String>> {
    let file = parse_kubeconfig_file(Path::new(""), text).ok()?;
    Some(file.contexts.into_iter().map(|context| context.name).collect())
}

/// The first document of a YAML text. Go's YAML library reads only that one and ignores the rest.
pub(super) fn first_yaml_document(text: &str) -> &str {
    let mut begun = false;
    let mut end = 0;
    for line in text.split_inclusive('\n') {
        let is_mark = line
            .strip_prefix("---")
            .is_some_and(|rest| rest.trim_start().len() < rest.len() || rest.is_empty());
        let is_empty = line.trim().is_empty() || line.starts_with(['#', '%']);
        if is_mark && begun {
            break;
        }
        begun |= is_mark || !is_empty;
        end += line.len();
    }
    &text[..end]
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(default)]
pub(crate) struct ContextEntry {
    #[serde(deserialize_with = "non_empty_text")]
    pub(crate) cluster: Option<String>,
    #[serde(deserialize_with = "non_empty_text")]
    pub(crate) user: Option<String>,
    /// The context's namespace, which is used only for shell completion.
    #[serde(deserialize_with = "non_empty_text")]
    pub(crate) namespace: Option<String>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(default, rename_all = "kebab-case")]
pub(crate) struct ClusterEntry {
    #[serde(deserialize_with = "non_empty_text")]
    pub(crate) server: Option<String>,
    #[serde(deserialize_with = "non_empty_text")]
    pub(crate) tls_server_name: Option<String>,
    #[serde(deserialize_with = "null_as_default")]
    pub(crate) insecure_skip_tls_verify: bool,
    #[serde(deserialize_with = "non_empty_text")]
    pub(crate) certificate_authority: Option<String>,
    /// The CA certificates for the API server, as base64-encoded PEM.
    #[serde(deserialize_with = "non_empty_text")]
    pub(crate) certificate_authority_data: Option<String>,
    #[serde(deserialize_with = "non_empty_text")]
    pub(crate) proxy_url: Option<String>,
    #[serde(deserialize_with = "null_as_default")]
    pub(crate) disable_compression: bool,
    #[serde(deserialize_with = "null_as_default")]
    pub(crate) extensions: Vec<Extension>,
}

impl ClusterEntry {
    /// The extension of this cluster entry that is passed to an exec plugin that asks for cluster information.
    pub(crate) fn extension_for_exec_plugin(&self) -> Option<&serde_json::Value> {
        const NAME: &str = "client.authentication.k8s.io/exec";
        Some(&self.extensions.iter().find(|it| it.name == NAME)?.extension)
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(default)]
pub(crate) struct Extension {
    pub(crate) name: String,
    pub(crate) extension: serde_json::Value,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Deserialize)]
#[serde(default, rename_all = "kebab-case")]
pub(crate) struct UserEntry {
    #[serde(deserialize_with = "non_empty_text")]
    pub(crate) client_certificate: Option<String>,
    /// The client's certificate, base64 of PEM.
    #[serde(deserialize_with = "non_empty_text")]
    pub(crate) client_certificate_data: Option<String>,
    #[serde(deserialize_with = "non_empty_text")]
    pub(crate) client_key: Option<String>,
    /// The client's key, base64 of PEM.
    #[serde(deserialize_with = "non_empty_secret")]
    pub(crate) client_key_data: Option<SecretString>,
    #[serde(deserialize_with = "non_empty_secret")]
    pub(crate) token: Option<SecretString>,
    #[serde(rename = "tokenFile", deserialize_with = "non_empty_text")]
    pub(crate) token_file: Option<String>,
    #[serde(rename = "as", deserialize_with = "non_empty_text")]
    pub(crate) impersonate: Option<String>,
    #[serde(rename = "as-uid", deserialize_with = "non_empty_text")]
    pub(crate) impersonate_uid: Option<String>,
    #[serde(rename = "as-groups", deserialize_with = "null_as_default")]
    pub(crate) impersonate_groups: Vec<String>,
    #[serde(rename = "as-user-extra", deserialize_with = "null_as_default")]
    pub(crate) impersonate_extra: BTreeMap<String, Vec<String>>,
    #[serde(deserialize_with = "non_empty_text")]
    pub(crate) username: Option<String>,
    #[serde(deserialize_with = "non_empty_secret")]
    pub(crate) password: Option<SecretString>,
    /// The `auth-provider` entry, which is the predecessor of exec plugins.
    #[serde(deserialize_with = "null_as_default")]
    pub(crate) auth_provider: Option<AuthProvider>,
    #[serde(deserialize_with = "null_as_default")]
    pub(crate) exec: Option<Exec>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Deserialize)]
#[serde(default)]
pub(crate) struct AuthProvider {
    pub(crate) name: String,
    #[serde(deserialize_with = "null_as_default")]
    pub(crate) config: BTreeMap<String, SecretString>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub(crate) struct Exec {
    #[serde(deserialize_with = "non_empty_text")]
    pub(crate) api_version: Option<String>,
    #[serde(deserialize_with = "non_empty_text")]
    pub(crate) command: Option<String>,
    #[serde(deserialize_with = "null_as_default")]
    pub(crate) args: Vec<String>,
    #[serde(deserialize_with = "null_as_default")]
    pub(crate) env: Vec<EnvVar>,
    #[serde(deserialize_with = "non_empty_text")]
    pub(crate) install_hint: Option<String>,
    #[serde(deserialize_with = "non_empty_text")]
    pub(crate) interactive_mode: Option<String>,
    #[serde(deserialize_with = "null_as_default")]
    pub(crate) provide_cluster_info: bool,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Deserialize)]
#[serde(default)]
pub(crate) struct EnvVar {
    #[serde(deserialize_with = "null_as_default")]
    pub(crate) name: String,
    #[serde(deserialize_with = "null_as_default")]
    pub(crate) value: SecretString,
}

pub(super) fn non_empty_text<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Option<String>, D::Error> {
    Ok(Option::<String>::deserialize(deserializer)?.filter(|text| !text.is_empty()))
}

fn non_empty_secret<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Option<SecretString>, D::Error> {
    Ok(non_empty_text(deserializer)?.map(SecretString::new))
}

fn null_as_default<'de, D: Deserializer<'de>, T: Default + Deserialize<'de>>(
    deserializer: D,
) -> Result<T, D::Error> {
    Ok(Option::<T>::deserialize(deserializer)?.unwrap_or_default())
}

#[derive(Debug, thiserror::Error)]
pub enum KubeconfigError {
    #[error("the kubeconfig file {} cannot be read", .path.display())]
    Read { path: PathBuf, source: io::Error },
    #[error("the kubeconfig file {} is not a valid kubeconfig{}", .path.display(), position_suffix(*.line, *.column))]
    Parse { path: PathBuf, line: u64, column: u64 },
    #[error("the kubeconfig file {} {limit}", .path.display())]
    OverLimit { path: PathBuf, limit: Limit },
    #[error("the kubeconfig file {} holds a {} of version {}, not a Config of v1", .path.display(), .kind.escape_debug(), .version.escape_debug())]
    Kind {
        path: PathBuf,
        kind: String,
        version: String,
    },
    #[error("the kubeconfig file {} has two {list} named \"{}\"", .path.display(), .name.escape_debug())]
    Duplicate {
        path: PathBuf,
        list: &'static str,
        name: String,
    },
}

fn position_suffix(line: u64, column: u64) -> String {
    if line == 0 {
        String::new()
    } else {
        format!(": line {line}, column {column}")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn merged(texts: &[&str]) -> Kubeconfig {
        let mut merged = Kubeconfig::default();
        for text in texts {
            merged
                .merge_file(Path::new("/home/ann/.kube/config"), text)
                .unwrap();
        }
        merged
    }

    #[test]
    fn the_first_file_to_set_an_entry_wins_whole() {
        let merged = merged(&[
            "contexts: [{name: a, context: {cluster: one}}]\nusers: null",
            "current-context: b\ncontexts: [{name: a, context: {cluster: two, user: u}}, {name: b}]",
            "current-context: c",
        ]);
        assert_eq!(merged.current_context.as_deref(), Some("b"));
        assert_eq!(merged.contexts["a"].cluster.as_deref(), Some("one"));
        assert_eq!(merged.contexts["a"].user, None);
        assert_eq!(merged.contexts["b"], ContextEntry::default());
    }

    #[test]
    fn an_empty_file_and_empty_texts_set_nothing() {
        for text in [
            "",
            "---\n",
            "# nothing\n",
            "{}",
            "apiVersion: v1\nkind: Config\nclusters:\ncurrent-context: ''",
        ] {
            let merged = merged(&[text]);
            assert!(
                merged.clusters.is_empty() && merged.current_context.is_none(),
                "{text:?}"
            );
        }
    }

    #[test]
    fn what_does_not_parse_is_named_by_its_place_and_never_quoted() {
        let mut merged = Kubeconfig::default();
        let text = "users:\n- name: u\n  user: {token: s3cret, exec: [s3cret]}\n";
        let error = merged.merge_file(Path::new("/k"), text).unwrap_err();
        assert!(!format!("{error} {error:?}").contains("s3cret"), "{error:?}");
        assert!(
            error
                .to_string()
                .starts_with("the kubeconfig file /k is not a valid kubeconfig: line 3"),
            "{error}"
        );
    }

    #[test]
    fn an_anchor_may_be_used_often_unless_aliases_multiply() {
        let user = |it| format!("- {{name: u{it}, user: {{<<: *login}}}}\n");
        let first = "users:\n- {name: u, user: &login {exec: {command: c, env: [{name: A, value: }]}}}\n";
        let text = first.to_owned() + &String::from_iter((0..2_000).map(user));
        assert_eq!(merged(&[&text]).users.len(), 2_001);
        let level = |it: usize| format!("a{0}: &a{0} [{1}]\n", it + 1, format!("*a{it},").repeat(9));
        let multiplied = format!("a0: &a0 x\n{}", String::from_iter((0..12).map(level)));
        let error = Kubeconfig::default()
            .merge_file(Path::new("/k"), &multiplied)
            .unwrap_err()
            .to_string();
        assert!(
            error.starts_with("the kubeconfig file /k is too large: ")
                && error.contains("about a million keys"),
            "{error}"
        );
    }

    #[test]
    fn only_the_first_document_is_read() {
        let user = |text: &str| merged(&[text]).users.into_keys().collect::<Vec<_>>();
        for text in [
            "users: [{name: a}]\n---\nusers: [{name: b}]\n",
            "# mine\n---\nusers: [{name: a}]\n--- \n- odd",
            "---\nusers: [{name: a}]\n---",
            "users:\n- name: a\n  user: {token: ---}\n",
            "users:\r\n- name: a\r\n---\r\nusers: [{name: b}]",
        ] {
            assert_eq!(user(text), ["a"], "{text}");
        }
        assert!(user("---\n---\nusers: [{name: a}]").is_empty());
    }

    #[test]
    fn the_flag_wins_over_the_variable_and_the_variable_over_the_home() {
        let home = || Some(PathBuf::from("/home/ann"));
        let list = std::env::join_paths(["/a", "", "/b", "/a"]).unwrap();
        assert_eq!(
            choose_kubeconfig_paths(Some(Path::new("x")), Some(&list), home),
            [PathBuf::from("x")]
        );
        assert_eq!(
            choose_kubeconfig_paths(None, Some(&list), home),
            [PathBuf::from("/a"), PathBuf::from("/b")]
        );
        assert_eq!(
            choose_kubeconfig_paths(None, Some(OsStr::new("")), home),
            [PathBuf::from("/home/ann/.kube/config")]
        );
        assert!(choose_kubeconfig_paths(None, None, || None).is_empty());
    }

    #[test]
    fn the_home_on_windows_is_the_first_of_three_with_a_kubeconfig() {
        let root = tempfile::tempdir().unwrap();
        let folder = |name: &str| root.path().join(name);
        let home = |empty: &[&str]| {
            windows_home(|name| match name {
                _ if empty.contains(&name) => Some(OsString::new()),
                "HOMEDRIVE" => Some(folder("dri").into()),
                "HOMEPATH" => Some("ve".into()),
                _ => Some(folder(name).into()),
            })
        };
        assert_eq!(home(&[]), Some(folder("HOME")));
        assert_eq!(home(&["HOME"]), Some(folder("USERPROFILE")));
        assert_eq!(home(&["HOME", "USERPROFILE", "HOMEPATH"]), None);
        for name in ["USERPROFILE", "drive", "HOME"] {
            std::fs::create_dir_all(folder(name).join(".kube")).unwrap();
            std::fs::write(default_kubeconfig_in(&folder(name)), "").unwrap();
            assert_eq!(home(&[]), Some(folder(name)));
        }
        assert_eq!(home(&["HOME", "HOMEDRIVE"]), Some(folder("USERPROFILE")));
    }
}
