//! kubectl's policy for credential plugins, from its file of preferences. kubectl does not pass the policy on to kubectl
//! plugins, and has already printed its warnings about that file.
//!
//! <https://github.com/kubernetes/kubectl/tree/master/pkg/kuberc>

use std::path::{Component, Path, PathBuf};

use serde::Deserialize;
use serde_saphyr::options::DuplicateKeyPolicy;

use crate::collect::kubeconfig::{first_yaml_document, home_directory, non_empty_text};
use crate::collect::{program, small_file};
use crate::yaml::Limit;

/// Why kuberc forbids a credential plugin, or all of them.
#[derive(Debug, thiserror::Error)]
#[error("the kuberc file {} {why}", .file.display())]
pub struct ForbiddenByKuberc {
    file: PathBuf,
    why: String,
}

/// The command of a credential plugin as it must be run, or an error if the policy in kuberc forbids it.
pub(super) fn plugin_command_if_allowed(command: &str) -> Result<PathBuf, ForbiddenByKuberc> {
    let named = std::env::var_os("KUBERC").filter(|file| !file.is_empty());
    let is_off = named.as_ref().is_some_and(|file| file == "off")
        || std::env::var_os("KUBECTL_KUBERC").is_some_and(|it| it.eq_ignore_ascii_case("false"));
    let file =
        (named.as_ref().map(PathBuf::from)).or_else(|| Some(home_directory()?.join(".kube").join("kuberc")));
    let Some(file) = file.filter(|_| !is_off) else {
        return Ok(command.into());
    };
    let read = small_file::read_text(&file).map_err(|error| format!("cannot be read: {error}"));
    let outcome = match read.map(|text| Preference::from_first_valid_yaml_document(&text)) {
        Ok(Ok(Some(preference))) => preference.plugin_command_if_kuberc_allows(command),
        // kubectl has other limits, and may find a policy in this file.
        Ok(Err(limit)) => Err(limit.to_string()),
        _ if named.is_none() => Ok(command.into()),
        Ok(Ok(None)) => Err("has no valid Preference of kubectl.config.k8s.io".to_owned()),
        Err(why) => Err(why),
    };
    outcome.map_err(|why| ForbiddenByKuberc { file, why })
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct Preference {
    #[serde(rename = "credentialPluginPolicy", deserialize_with = "non_empty_text")]
    policy: Option<String>,
    #[serde(rename = "credentialPluginAllowlist")]
    allowlist: Option<Vec<Option<Entry>>>,
    aliases: Option<Vec<Option<TypeCheckedEntry>>>,
    defaults: Option<Vec<Option<TypeCheckedEntry>>>,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct Entry {
    #[serde(deserialize_with = "non_empty_text")]
    command: Option<String>,
    /// The allowed plugin command, under `name`, which is the key that kubectl 1.35 uses for it.
    #[serde(deserialize_with = "non_empty_text")]
    name: Option<String>,
}

/// An alias, a default or one of their options in kuberc. They are parsed only to check their types, because kubectl
/// skips a document in which any field has a wrong type.
#[derive(Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
struct TypeCheckedEntry {
    name: Option<String>,
    command: Option<String>,
    default: Option<String>,
    prepend_args: Option<Vec<Option<String>>>,
    append_args: Option<Vec<Option<String>>>,
    options: Option<Vec<Option<TypeCheckedEntry>>>,
}

impl Preference {
    /// The first YAML document of a kuberc file that is a valid `Preference`, if there is one.
    fn from_first_valid_yaml_document(mut text: &str) -> Result<Option<Self>, Limit> {
        if text.lines().all(|line| matches!(line.trim(), "" | "---")) {
            return Ok(Some(Self::default()));
        }
        while !text.is_empty() {
            let document = first_yaml_document(text);
            let options = crate::yaml::parser_options_with_limits(DuplicateKeyPolicy::LastWins);
            // The YAML is converted to JSON first, as in kubectl, so that a number or a boolean is not accepted as a
            // string.
            let preference = match serde_saphyr::from_str_with_options(document, options) {
                Ok(json) => Self::from_json_if_valid(&json),
                Err(error) => Limit::from_parser_error(&error).map_or(Ok(None), Err)?,
            };
            if preference.is_some() {
                return Ok(preference);
            }
            text = &text[document.len()..];
        }
        Ok(None)
    }

    fn from_json_if_valid(json: &serde_json::Value) -> Option<Self> {
        let version = json["apiVersion"]
            .as_str()?
            .strip_prefix("kubectl.config.k8s.io/")?;
        let own = match (json["kind"].as_str()?, version) {
            ("Preference", "v1alpha1") => Self::default(),
            ("Preference", "v1beta1" | "v1") => Self::deserialize(json).ok()?,
            _ => return None,
        };
        let is_clear = |it: &Entry| it.name.is_none() || it.command.is_none() || it.name == it.command;
        let are_clear = own.allowlist.iter().flatten().flatten().all(is_clear);
        are_clear.then_some(own)
    }

    fn plugin_command_if_kuberc_allows(self, command: &str) -> Result<PathBuf, String> {
        let policy = self.policy.unwrap_or_default();
        let refused = |why: &str| {
            Err(format!(
                "has credentialPluginPolicy \"{}\"{why}",
                policy.escape_debug()
            ))
        };
        let entries = match (policy.as_str(), self.allowlist) {
            ("" | "AllowAll", None) => return Ok(command.into()),
            ("DenyAll", None) => return refused(""),
            ("Allowlist", Some(entries)) if !entries.is_empty() => entries,
            ("Allowlist", _) => return refused(", and no entry in credentialPluginAllowlist"),
            (_, Some(_)) => return refused(", and a credentialPluginAllowlist, which needs \"Allowlist\""),
            (_, None) => return refused(", which is none of AllowAll, DenyAll and Allowlist"),
        };
        let entries = entries.into_iter().map(|entry| {
            let path = entry.and_then(|it| it.command.or(it.name))?;
            Some(remove_dot_components(Path::new(&path))).filter(|it| it.as_os_str() == path.as_str())
        });
        let Some(entries) = entries.collect::<Option<Vec<_>>>() else {
            return refused(", and an entry that is empty or not the shortest form of its path");
        };
        // `./aws` beside a kubeconfig must not become the `aws` of PATH.
        let whole = std::path::absolute(command)
            .ok()
            .filter(|_| command.contains(std::path::is_separator));
        let command = whole.map_or_else(|| command.into(), |path| remove_dot_components(&path));
        let found = |name: &Path| {
            program::find_executable(name.as_os_str())
                .map_or_else(|_| name.to_owned(), |it| remove_dot_components(&it))
        };
        if entries.iter().any(|entry| found(entry) == found(&command)) {
            Ok(command)
        } else {
            refused(", and no entry for this command in credentialPluginAllowlist")
        }
    }
}

/// Removes `.` and `..` from a path without following links, like Go's `filepath.Clean`.
fn remove_dot_components(path: &Path) -> PathBuf {
    let mut parts = Vec::new();
    for part in path.components() {
        match (part, parts.last()) {
            (Component::CurDir, _) | (Component::ParentDir, Some(Component::RootDir)) => {}
            (Component::ParentDir, Some(Component::Normal(_))) => parts.truncate(parts.len() - 1),
            _ => parts.push(part),
        }
    }
    parts.into_iter().collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_document_over_a_limit_is_not_skipped_as_a_broken_one_is() {
        let policy = |first: &str| {
            let text = format!(
                "{first}\n---\napiVersion: kubectl.config.k8s.io/v1beta1\nkind: Preference\ncredentialPluginPolicy: DenyAll\n"
            );
            Preference::from_first_valid_yaml_document(&text).map(|found| found?.policy)
        };
        assert_eq!(policy("a: ["), Ok(Some("DenyAll".to_owned())));
        assert_eq!(
            policy(&("[".repeat(1_000) + &"]".repeat(1_000))),
            Err(Limit::Nesting)
        );
    }
}
