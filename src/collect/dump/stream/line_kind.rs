//! Classifies a line between documents: the start of a document, or other text.

use super::lines::is_yaml_document_separator;
use super::version_text::server_version_in_line;

#[derive(Debug, PartialEq, Eq)]
pub(super) enum LineKind {
    /// The start of an object or an array in brackets: JSON, or YAML in flow style.
    Brackets,
    /// The start of a YAML document that is not in flow style.
    Yaml(YamlRootKind),
    Separator,
    /// A comment or a YAML directive.
    Comment,
    /// The line `==== START logs for …` of `kubectl cluster-info dump`. The field is the marker that ends these logs.
    Logs(Vec<u8>),
    /// A part of a broken JSON text.
    BrokenJson,
    /// The server's version, as `kubectl version` prints it.
    ServerVersion(String),
    /// The line of `kubectl version` that has the client's version, which is not used.
    ClientVersion,
    /// Binary data instead of a line of text. It may have no line breaks, and may never end.
    Binary,
    /// Any other text.
    Text,
}

/// What a YAML document is at its top level.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum YamlRootKind {
    Mapping,
    Sequence,
    /// A mapping or a sequence in brackets.
    Flow,
    /// The YAML document is a scalar, or begins with an anchor or a tag.
    Other,
}

pub(super) const LOGS: &[u8] = b"==== START logs ";

/// The top-level keys of objects and of `kubectl version`.
const KEYS: [&[u8]; 12] = [
    b"apiVersion",
    b"kind",
    b"metadata",
    b"items",
    b"data",
    b"spec",
    b"status",
    b"object",
    b"clientVersion",
    b"serverVersion",
    b"kustomizeVersion",
    b"gitVersion",
];

pub(super) fn classify_line(line: &[u8], follows_yaml_separator: bool) -> LineKind {
    if is_yaml_document_separator(line) {
        return LineKind::Separator;
    }
    match line.first() {
        _ if is_jira_code_block_tag(line) => return LineKind::Text,
        Some(b'{') => return LineKind::Brackets,
        _ if line.contains(&0) => return LineKind::Binary,
        // A log line may start with a date in brackets.
        Some(b'[') => {
            let inner = line[1..].trim_ascii_start();
            if matches!(inner.first(), None | Some(b'{' | b'[' | b']' | b'"'))
                || inner.starts_with(b"null")
                || (follows_yaml_separator && matches!(line.last(), Some(b']' | b',')))
            {
                return LineKind::Brackets;
            }
        }
        _ => {}
    }
    if let Some(of) = line.strip_prefix(LOGS) {
        return LineKind::Logs([b"==== END logs ", of].concat());
    }
    if let Some(root) = root_kind_if_yaml_document_start(line, follows_yaml_separator) {
        return LineKind::Yaml(root);
    }
    match line.first() {
        Some(b'}' | b']' | b',' | b':') => LineKind::BrokenJson,
        // Prose may start with a quotation, but goes on after it.
        Some(b'"')
            if line.windows(2).any(|pair| pair == b"\":") || matches!(line.last(), Some(b',' | b'"')) =>
        {
            LineKind::BrokenJson
        }
        Some(b'#' | b'%') => LineKind::Comment,
        _ if line.starts_with(b"Client Version: ") => LineKind::ClientVersion,
        _ => std::str::from_utf8(line)
            .ok()
            .and_then(server_version_in_line)
            .map_or(LineKind::Text, LineKind::ServerVersion),
    }
}

pub(super) fn is_jira_code_block_tag(line: &[u8]) -> bool {
    line.starts_with(b"{code") || line.starts_with(b"{noformat")
}

/// The top-level type of the YAML document that starts with this line; `None` if the line looks like prose, a log or
/// broken JSON.
fn root_kind_if_yaml_document_start(line: &[u8], follows_yaml_separator: bool) -> Option<YamlRootKind> {
    if let Some(item) = text_after_list_dash(line) {
        let is_yaml = follows_yaml_separator
            || matches!(item.first(), None | Some(b'{' | b'&' | b'!' | b'#'))
            || key_and_value(item).is_some_and(|(key, _)| KEYS.contains(&key) || key == b"type");
        return is_yaml.then_some(YamlRootKind::Sequence);
    }
    if let Some((key, value)) = key_and_value(line) {
        // A quoted key is JSON if its value continues as in JSON.
        let is_json = line[0] == b'"' && matches!(line.last(), Some(b',' | b'{' | b'['));
        return (follows_yaml_separator || (looks_like_yaml_data(key, value) && !is_json))
            .then_some(YamlRootKind::Mapping);
    }
    let is_indicator = match line {
        [b'&' | b'!' | b'"' | b'\'', ..] | [b'?' | b':'] | [b'?' | b':', b' ', ..] => true,
        [b'|' | b'>', header @ ..] => header.iter().all(|byte| b"+-123456789".contains(byte)),
        _ => false,
    };
    (follows_yaml_separator && is_indicator).then_some(YamlRootKind::Other)
}

/// Whether a line `key: value` looks like YAML and not like prose, although no `---` precedes it.
fn looks_like_yaml_data(key: &[u8], value: &[u8]) -> bool {
    let is_word = value
        .first()
        .is_some_and(|first| first.is_ascii_alphanumeric() || b"\"'".contains(first))
        && !value.contains(&b' ')
        && !value.ends_with(b":");
    KEYS.contains(&key) || (is_word && key.first().is_some_and(u8::is_ascii_lowercase))
}

/// What follows the dash of a sequence's item.
pub(super) fn text_after_list_dash(line: &[u8]) -> Option<&[u8]> {
    let rest = line.strip_prefix(b"-")?;
    rest.first()
        .is_none_or(u8::is_ascii_whitespace)
        .then(|| rest.trim_ascii_start())
}

/// The key of a line `key: value` without its quotes, and the value. The messages of programs, such as `Warning: …`,
/// and phrases of several words are no keys.
pub(super) fn key_and_value(line: &[u8]) -> Option<(&[u8], &[u8])> {
    let (key, rest) = match line.first()? {
        quote @ (b'"' | b'\'') => {
            let end = 1 + line[1..].iter().position(|byte| byte == quote)?;
            (&line[1..end], &line[end + 1..])
        }
        first if first.is_ascii_alphanumeric() || b"_./<".contains(first) => {
            let word = line.split(u8::is_ascii_whitespace).next()?;
            let key = word.strip_suffix(b":").unwrap_or(word);
            (key, &line[key.len()..])
        }
        _ => return None,
    };
    let value = rest.trim_ascii_start().strip_prefix(b":")?;
    let is_message = [b"warning".as_slice(), b"error"]
        .iter()
        .any(|level| key.eq_ignore_ascii_case(level));
    (value.first().is_none_or(u8::is_ascii_whitespace) && !is_message)
        .then(|| (key, value.trim_ascii_start()))
}

/// Whether a text that starts with a bracket is YAML rather than JSON: its first key has no double quotes.
pub(super) fn is_flow_yaml(mut text: &[u8]) -> bool {
    let mut is_in_map = false;
    loop {
        text = match text.trim_ascii_start() {
            [b'#', comment @ ..] => &comment[memchr::memchr(b'\n', comment).unwrap_or(comment.len())..],
            [b'[', rest @ ..] if !is_in_map => rest,
            [b'{', rest @ ..] if !is_in_map => {
                is_in_map = true;
                rest
            }
            [b'"', ..] => return false,
            rest => return is_in_map && key_and_value(rest).is_some_and(|(key, _)| !key.contains(&b'"')),
        };
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lines_between_documents_are_told_apart() {
        let version = |version: &str| LineKind::ServerVersion(version.to_owned());
        for (line, kind) in [
            ("{", LineKind::Brackets),
            ("{\"kind\": \"Node\"}", LineKind::Brackets),
            ("[", LineKind::Brackets),
            ("[ {", LineKind::Brackets),
            ("[2026-03-01 10:00:00] started", LineKind::Text),
            ("apiVersion: v1", LineKind::Yaml(YamlRootKind::Mapping)),
            ("bundlename: bundle-a", LineKind::Yaml(YamlRootKind::Mapping)),
            ("- apiVersion: v1", LineKind::Yaml(YamlRootKind::Sequence)),
            ("- {kind: Node}", LineKind::Yaml(YamlRootKind::Sequence)),
            ("- &first", LineKind::Yaml(YamlRootKind::Sequence)),
            ("- we upgraded: yesterday", LineKind::Text),
            ("- cni: calico", LineKind::Text),
            ("\"kind\": Node", LineKind::Yaml(YamlRootKind::Mapping)),
            ("items:", LineKind::Yaml(YamlRootKind::Mapping)),
            ("---", LineKind::Separator),
            ("--- # a", LineKind::Separator),
            ("--- {}", LineKind::Separator),
            ("---a", LineKind::Text),
            ("# comment", LineKind::Comment),
            ("\u{7f}ELF\0", LineKind::Binary),
            ("Warning: v1 ComponentStatus is deprecated", LineKind::Text),
            ("bash: kubctl: command not found", LineKind::Text),
            ("me@host:~$ kubectl get nodes -o yaml", LineKind::Text),
            ("I0102 20:02:25.433799       1 flags.go:64] FLAG", LineKind::Text),
            ("}", LineKind::BrokenJson),
            ("Server Version: v1.31.1", version("v1.31.1")),
            (
                "Server Version: version.Info{Major:\"1\", Minor:\"18+\", GitVersion:\"v1.18.6-41+23\", GitCommit:\"0\"}",
                version("v1.18.6-41+23"),
            ),
            ("Client Version: v1.30.0", LineKind::ClientVersion),
            ("Server Version: 4.7.16", LineKind::Text),
            ("Kubernetes Version: v1.20.0+df9c838", version("v1.20.0+df9c838")),
            ("\"metadata\": {", LineKind::BrokenJson),
            (", //changed", LineKind::BrokenJson),
        ] {
            assert_eq!(classify_line(line.as_bytes(), false), kind, "{line}");
        }
        assert_eq!(
            classify_line(b"Note: a b", true),
            LineKind::Yaml(YamlRootKind::Mapping)
        );
        assert_eq!(classify_line(b"!!map", true), LineKind::Yaml(YamlRootKind::Other));
        assert_eq!(
            classify_line(b"==== START logs for container a of pod b/c ====", false),
            LineKind::Logs(b"==== END logs for container a of pod b/c ====".to_vec())
        );
    }

    #[test]
    fn the_first_key_tells_yaml_in_braces_from_json() {
        for text in [
            "{\n  apiVersion: \"v1\",",
            "[{'kind': Node}]",
            "{ # a\n kind: Node}",
        ] {
            assert!(is_flow_yaml(text.as_bytes()), "{text}");
        }
        for text in [
            "{\"kind\": Node}",
            "{}",
            "[1]",
            "{{ .Values }}",
            "{xkind\": \"Node\"}",
        ] {
            assert!(!is_flow_yaml(text.as_bytes()), "{text}");
        }
    }
}
