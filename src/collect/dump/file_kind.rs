//! The kind of a file in a directory or an archive, by its name. A file that `-f` names itself is read whatever its
//! name is.

use std::path::Path;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum FileKind {
    /// JSON or YAML. A syntax error in it is reported as an error once it has contained a Node or a Pod.
    Manifest,
    /// Plain text. It is read only for the server's version.
    Text,
    /// A document, a program or the like. It is not read.
    Other,
    /// A log. It is not even opened, because a container may log anything, also objects.
    Log,
    /// A file whose name has no known ending.
    Unknown,
}

/// Endings of files that contain no objects of a cluster: documents, programs, templates, settings, data.
const OTHER_ENDINGS: &str = "adoc asciidoc awk bat bash c cc cert cfg conf cpp crt cs css csv cue db diff dockerfile env erb exe gif \
    go gotmpl gradle graphql groovy h hcl htm html ico ini ipynb j2 java jinja jinja2 jpeg jpg js jsonnet \
    jsx key kt libsonnet lock lua markdown md mk mod patch pem pdf php pl png prom proto properties ps1 \
    py rb rego rs rst scala service sh sql sum svg swift tf tfvars tmpl toml tpl ts tsx xml";

/// The names without an ending of files that contain no objects of a cluster, such as `README` and `Makefile`.
const OTHER_NAMES: &str = "changelog codeowners containerfile contributing copying dockerfile jenkinsfile license makefile notice \
    owners readme";

/// The name of a file without its directories and its archive, in lower case.
pub(super) fn base_name(name: &str) -> String {
    let base = name.rsplit(['/', '\\', ':']).next();
    base.unwrap_or(name).to_ascii_lowercase()
}

/// Whether macOS has added the file, for the attributes of another file or of a folder.
pub(super) fn is_macos_metadata(name: &str) -> bool {
    let file = name.rsplit(['/', '\\']).next().unwrap_or(name);
    file.split(':')
        .any(|part| part.starts_with("._") || part == ".DS_Store")
        || name.split(['/', '\\', ':']).any(|part| part == "__MACOSX")
}

/// Whether the name begins with the word `nodes` or `pods`. Other texts, such as `failed-pods.txt`, are often empty.
pub(super) fn begins_with_nodes_or_pods(name: &str) -> bool {
    let base = base_name(name);
    let mut words = base.split(|c: char| !c.is_ascii_alphabetic());
    matches!(words.find(|word| !word.is_empty()), Some("nodes" | "pods"))
}

/// Whether the path is a JSON or YAML file directly in `core/nodes`, where a must-gather has one for each Node.
pub(super) fn is_must_gather_node_file(name: &str) -> bool {
    let folders = name.rsplit(['/', '\\', ':']).skip(1).take(2);
    folders.eq(["nodes", "core"]) && FileKind::of(name) == FileKind::Manifest
}

/// Whether the path is a JSON or YAML file directly in a folder `nodes` at the top of this input, as a script writes one
/// for each Node. Deeper in a bundle, such a folder is about something else.
pub(super) fn is_in_top_level_nodes_folder(name: &str, input: &str) -> bool {
    let parts = |path| str::split(path, ['/', '\\', ':']).filter(|part| !matches!(*part, "" | "."));
    let is_below = name
        .strip_prefix(input)
        .is_some_and(|below| parts(below).count() <= 2);
    is_below && parts(name).nth_back(1) == Some("nodes") && FileKind::of(name) == FileKind::Manifest
}

/// Whether the name of a file says that it holds Nodes or Pods, and not something about them or another resource.
pub(super) fn is_named_for_nodes_or_pods(name: &str) -> bool {
    let base = base_name(name);
    let has = |wanted: &str| {
        let mut words = base.split(|c: char| !c.is_ascii_alphabetic());
        words.any(|word| is_one_of(wanted, word))
    };
    // `nodes.longhorn.io.yaml` has the group of its resource.
    let group = base.split_once("nodes.").or_else(|| base.split_once("pods."));
    let mut labels = group.into_iter().flat_map(|(_, group)| group.split('.').skip(1));
    let has_group = labels.any(|label| is_one_of("io com org net dev cloud sh", label));
    // Support bundles have `nodes-errors.json`, which holds `null` if all was read.
    let is_about_them =
        has("errors err stderr") || matches!(FileKind::of(name), FileKind::Other | FileKind::Log);
    has("nodes pods") && !has_group && !is_about_them || is_must_gather_node_file(name)
}

/// The endings of compressed files.
const COMPRESSION_ENDINGS: [&str; 4] = [".gz", ".xz", ".zst", ".bz2"];

fn without_compression_ending(name: &str) -> &str {
    let unpacked = COMPRESSION_ENDINGS
        .iter()
        .find_map(|ending| name.strip_suffix(ending));
    unpacked.unwrap_or(name)
}

/// Whether this is an auxiliary file that a support bundle tool writes beside its lists of Nodes and Pods. Such a file
/// may be empty or cut, or show the cluster at another time, so it counts as a log. `path` begins inside an archive, or
/// a directory that `-f` names.
pub(super) fn is_auxiliary_bundle_file(path: &str) -> bool {
    let parts: Vec<&str> = path.split(['/', '\\']).collect();
    let is_rotation = |c: char| c.is_ascii_digit() || matches!(c, '.' | '-');
    match parts[..] {
        // must-gather: the Insights archives of earlier days, the details of a host, and `oc adm top pods`.
        [ref folders @ .., _] if folders.contains(&"insights-data") => true,
        [.., "nodes", _, "sysinfo.tgz" | "pods_info.json"] => true,
        [.., file] if file.ends_with("_top_pods") => true,
        // `cilium sysdump`: the state of an agent, as a folder or an archive.
        _ if path.contains("-bugtool-") => true,
        // Longhorn and EKS Anywhere: the logs of a host, also as `syslog.2.gz` or `messages-20260301`.
        [.., file] => is_one_of(
            "syslog messages",
            without_compression_ending(file).trim_end_matches(is_rotation),
        ),
        [] => false,
    }
}

impl FileKind {
    /// The kind of a file by its name; a compression ending is ignored.
    pub(super) fn of(name: &str) -> Self {
        if is_macos_metadata(name) {
            return Self::Other;
        }
        let name = base_name(name);
        let name = without_compression_ending(&name);
        let Some(extension) = Path::new(name)
            .extension()
            .and_then(|extension| extension.to_str())
        else {
            return if is_one_of(OTHER_NAMES, name) {
                Self::Other
            } else {
                Self::Unknown
            };
        };
        match extension {
            "json" | "yaml" | "yml" => Self::Manifest,
            _ if extension == "log" || name.contains(".log.") || name.ends_with("logs.txt") => Self::Log,
            "txt" | "text" | "out" => Self::Text,
            other if is_one_of(OTHER_ENDINGS, other) => Self::Other,
            _ => Self::Unknown,
        }
    }
}

fn is_one_of(space_separated_words: &str, word: &str) -> bool {
    space_separated_words.split(' ').any(|known| known == word)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_say_what_files_hold() {
        for (name, kind) in [
            ("d/nodes.json", FileKind::Manifest),
            ("d.tar.gz:x/nodes.YAML.gz", FileKind::Manifest),
            ("README", FileKind::Other),
            ("a/readme.md", FileKind::Other),
            ("main.go", FileKind::Other),
            ("current.log", FileKind::Log),
            ("kubelet.log.1", FileKind::Log),
            ("current.log.gz", FileKind::Log),
            ("previous-logs.txt", FileKind::Log),
            ("notes.txt", FileKind::Text),
            ("version", FileKind::Unknown),
            ("nodes", FileKind::Unknown),
            ("nodes.2026-03-01", FileKind::Unknown),
        ] {
            assert_eq!(FileKind::of(name), kind, "{name}");
        }
    }
}
