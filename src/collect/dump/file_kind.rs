//! The kind of a file in a directory or an archive, by its name. A file that `-f` names itself is read whatever its
//! name is.

use std::path::Path;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum FileKind {
    /// A JSON or YAML file. A syntax error in it fails the run if the file has a Node or a Pod; otherwise the file is
    /// skipped.
    Manifest,
    /// A plain text file, such as `version.txt`. No objects are read from it, only the server's version.
    Text,
    /// Documentation, source code or the like. It is not parsed for objects.
    Other,
    /// A log. It is not even opened, because a container may log anything, also objects.
    Log,
    /// A file whose name has no known ending.
    Unknown,
}

/// The extensions of files that contain no Kubernetes objects: documentation, source code, templates, settings, data.
const OTHER_ENDINGS: &str = "adoc asciidoc awk bat bash c cc cert cfg conf cpp crt cs css csv cue db diff dockerfile env erb exe gif \
    go gotmpl gradle graphql groovy h hcl htm html ico ini ipynb j2 java jinja jinja2 jpeg jpg js jsonnet \
    jsx key kt libsonnet lock lua markdown md mk mod patch pem pdf php pl png prom proto properties ps1 \
    py rb rego rs rst scala service sh sql sum svg swift tf tfvars tmpl toml tpl ts tsx xml";

/// The names of files that have no extension and contain no Kubernetes objects, such as `README` and `Makefile`.
const OTHER_NAMES: &str = "changelog codeowners containerfile contributing copying dockerfile jenkinsfile license makefile notice \
    owners readme";

/// The name of a file without its directories and its archive, in lower case.
pub(super) fn lowercase_base_name(path: &str) -> String {
    let base = path.rsplit(['/', '\\', ':']).next();
    base.unwrap_or(path).to_ascii_lowercase()
}

/// Whether macOS has added the file, for the attributes of another file or of a folder.
pub(super) fn is_macos_metadata(name: &str) -> bool {
    let file = name.rsplit(['/', '\\']).next().unwrap_or(name);
    file.split(':')
        .any(|part| part.starts_with("._") || part == ".DS_Store")
        || name.split(['/', '\\', ':']).any(|part| part == "__MACOSX")
}

/// Whether a file's name begins with the word `nodes` or `pods`. If such a file is empty, a command probably failed;
/// files with names such as `failed-pods.txt` are often empty.
pub(super) fn file_name_begins_with_nodes_or_pods(path: &str) -> bool {
    let base = lowercase_base_name(path);
    let mut words = base.split(|c: char| !c.is_ascii_alphabetic());
    matches!(words.find(|word| !word.is_empty()), Some("nodes" | "pods"))
}

/// Whether the path is a JSON or YAML file directly in `core/nodes`, where a must-gather has one for each Node.
pub(super) fn is_must_gather_node_file(path: &str) -> bool {
    let folders = path.rsplit(['/', '\\', ':']).skip(1).take(2);
    folders.eq(["nodes", "core"]) && FileKind::from_file_name(path) == FileKind::Manifest
}

/// Whether the path is a JSON or YAML file directly in a folder `nodes` at the top of this input, as a script writes one
/// for each Node. Deeper in a bundle, such a folder is about something else.
pub(super) fn is_in_top_level_nodes_folder(file_path: &str, input_path: &str) -> bool {
    let parts = |path| str::split(path, ['/', '\\', ':']).filter(|part| !matches!(*part, "" | "."));
    let is_below = file_path
        .strip_prefix(input_path)
        .is_some_and(|below| parts(below).count() <= 2);
    is_below
        && parts(file_path).nth_back(1) == Some("nodes")
        && FileKind::from_file_name(file_path) == FileKind::Manifest
}

/// Whether the name of a file says that it holds Nodes or Pods, and not something about them or another resource.
pub(super) fn file_name_suggests_nodes_or_pods(path: &str) -> bool {
    let base = lowercase_base_name(path);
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
        has("errors err stderr") || matches!(FileKind::from_file_name(path), FileKind::Other | FileKind::Log);
    has("nodes pods") && !has_group && !is_about_them || is_must_gather_node_file(path)
}

/// The endings of compressed files.
const COMPRESSION_ENDINGS: [&str; 4] = [".gz", ".xz", ".zst", ".bz2"];

fn without_compression_extension(name: &str) -> &str {
    let unpacked = COMPRESSION_ENDINGS
        .iter()
        .find_map(|ending| name.strip_suffix(ending));
    unpacked.unwrap_or(name)
}

/// Whether this is an auxiliary file that a support bundle tool writes beside its lists of Nodes and Pods. Such a file
/// may be empty or cut, or show the cluster at another time, so it counts as a log. `path` begins inside an archive, or
/// a directory that `-f` names.
pub(super) fn is_auxiliary_support_bundle_file(path: &str) -> bool {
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
            without_compression_extension(file).trim_end_matches(is_rotation),
        ),
        [] => false,
    }
}

impl FileKind {
    /// The kind of a file by its name. A compression extension such as `.gz` is ignored.
    pub(super) fn from_file_name(name: &str) -> Self {
        if is_macos_metadata(name) {
            return Self::Other;
        }
        let name = lowercase_base_name(name);
        let name = without_compression_extension(&name);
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
            assert_eq!(FileKind::from_file_name(name), kind, "{name}");
        }
    }
}
