//! The single test for whether a text that is not read seems to hold Nodes or Pods. It looks for three clues, however
//! they are quoted: the key `kubeletVersion` with a version, the list `containerStatuses`, and a row of a table of nodes.
//! Manifests, owner references and schemas have none of them. Each clue has the name that was nearest to it, so that a
//! copy of what was read is no loss.

use super::error::DumpError;
use super::stray_bytes::without_ansi_escapes;
use super::stream::{NameVersionTableParser, node_name_if_table_row};
use super::text_buffer::TextBuffer;
use super::unpack::dump_error_for_failed_read;

/// How many of the last names are kept as candidates for a Node's name. Before its kubelet version, a Node also has the
/// names of its owners, and perhaps a label `name`.
const MAX_NAMES: usize = 4;
/// The longest name that Kubernetes allows for an object.
const LONGEST_NAME: usize = 253;

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum NodeOrPodClue {
    /// A Node in text that is not parsed, with the nearby values of `name`. One of them may be the Node's own name.
    Node(Vec<String>),
    /// A Pod in text that is not parsed, with its namespace and name if the text has them.
    Pod(Option<(String, String)>),
    /// A row of `kubectl get nodes`, with the name of its node.
    Row(String),
    /// A row of a table with only the columns NAME and VERSION. Such a row may be about anything, so it counts only if
    /// the input also has a table of nodes.
    VersionRow(String),
}

impl NodeOrPodClue {
    pub(super) const fn is_node_or_pod_object(&self) -> bool {
        matches!(self, Self::Node(_) | Self::Pod(_))
    }
}

/// Scans text that is not parsed, chunk by chunk, for signs of Nodes or Pods, such as a `kubeletVersion` key.
#[derive(Default)]
#[expect(
    clippy::struct_excessive_bools,
    reason = "each is a separate fact about the text"
)]
pub(super) struct NodeOrPodClueFinder {
    /// The last values of `name` keys since the last `metadata` key. `pod` is the first namespace and name since then.
    names: Vec<String>,
    pod: Option<(String, String)>,
    /// Whether the last key was `containerStatuses`, and its value has not begun.
    awaits_item: bool,
    /// Whether the last key was `type: StaticPodStatuses…`, as Talos prints for a static pod. The `id` that follows is
    /// the pod's `NAMESPACE/NAME`.
    awaits_id: bool,
    versions: NameVersionTableParser,
    /// The value of the last `apiVersion` key. With the last `kind`, it shows whether the last `metadata` belongs to a
    /// Pod.
    api_version: String,
    kind: String,
    is_in_pod: bool,
    is_template: bool,
    /// Whether the text has the beginning of a Node, or of a Pod that was read from a cluster. The keys that are
    /// searched for are near the end of such an object, so a truncated text lacks them.
    pub(super) has_start: bool,
}

/// Whether a text contains `kubeletVersion` or `containerStatuses`. Most texts do not, and this search is much faster
/// than parsing their keys.
fn may_have_node_or_pod_status_key(text: &[u8]) -> bool {
    contains_bytes(text, b"kubeletVersion") || contains_bytes(text, b"containerStatuses")
}

/// Finds the signs of Nodes and Pods in a whole text: `kubeletVersion`, `containerStatuses` and rows of node tables.
pub(super) fn find_node_and_pod_clues(text: &[u8]) -> Vec<NodeOrPodClue> {
    if !may_have_node_or_pod_status_key(text) && !contains_bytes(text, b"Ready") {
        return Vec::new();
    }
    NodeOrPodClueFinder::default().find_clues_in_next_chunk(text)
}

/// Whether a part of a document that may be broken has a Node or a Pod, or the start of one.
pub(super) fn seems_to_contain_node_or_pod(text: &[u8]) -> bool {
    let mut clues = NodeOrPodClueFinder {
        is_template: contains_bytes(text, b"{{"),
        ..NodeOrPodClueFinder::default()
    };
    let mut lines = text.split(|byte| *byte == b'\n');
    (may_have_node_or_pod_status_key(text) || contains_bytes(text, b"Node") || contains_bytes(text, b"Pod"))
        && lines.any(|line| {
            clues
                .find_clues_in_next_chunk(line)
                .iter()
                .any(NodeOrPodClue::is_node_or_pod_object)
                || clues.has_start
        })
}

impl NodeOrPodClueFinder {
    /// Reads the text to its end, and calls `on_clue` with every sign of a Node or a Pod, such as a `kubeletVersion` key.
    pub(super) fn scan_to_end(
        &mut self,
        buffer: &mut TextBuffer<'_>,
        mut on_clue: impl FnMut(NodeOrPodClue) -> Result<(), DumpError>,
    ) -> Result<(), DumpError> {
        loop {
            let has_more = buffer.read_more_if_any();
            let rest = buffer.unconsumed_bytes();
            // A piece ends at a line break, or else at a comma, so that no key is split between two pieces.
            let last = memchr::memrchr(b'\n', rest).or_else(|| memchr::memrchr(b',', rest));
            let last = last.filter(|_| matches!(has_more, Ok(true)));
            let end = last.map_or(rest.len(), |last| last + 1);
            self.find_clues_in_next_chunk(&rest[..end])
                .into_iter()
                .try_for_each(&mut on_clue)?;
            buffer.consume(end);
            if !has_more.map_err(|error| dump_error_for_failed_read(buffer, error))? {
                return Ok(());
            }
        }
    }

    /// Scans the next chunk of the text, and returns the signs of Nodes and Pods in it, such as a `kubeletVersion` key.
    pub(super) fn find_clues_in_next_chunk(&mut self, text: &[u8]) -> Vec<NodeOrPodClue> {
        let mut found = Vec::new();
        self.is_template |= contains_bytes(text, b"{{");
        for raw in text.split(|byte| matches!(byte, b'\n' | b'\r')) {
            if raw.is_empty() || is_log_entry_with_json(raw) {
                continue;
            }
            for line in without_quotes_and_escapes(raw).split(|byte| *byte == b'\n') {
                let line = line.trim_ascii();
                if self.awaits_item && starts_yaml_list_item(line) {
                    self.awaits_item = false;
                    found.push(NodeOrPodClue::Pod(self.pod.take()));
                }
                found.extend(
                    keys_with_values(line).filter_map(|(key, value)| self.feed_key_and_value(key, value)),
                );
                found.extend(node_name_if_table_row(line).map(NodeOrPodClue::Row));
                found.extend(
                    self.versions
                        .feed_line_and_get_row_name(line)
                        .map(NodeOrPodClue::VersionRow),
                );
            }
        }
        found
    }

    /// Processes a key and the rest of its line. Returns a Node or a Pod if the key shows one, as `kubeletVersion` and
    /// `containerStatuses` do.
    fn feed_key_and_value(&mut self, key: &[u8], value: &[u8]) -> Option<NodeOrPodClue> {
        self.awaits_item = false;
        let awaits_id = std::mem::take(&mut self.awaits_id);
        match key {
            b"apiVersion" => self.api_version = first_word(value),
            b"kind" => self.kind = first_word(value),
            b"metadata" => {
                let kind = self.kind.trim_end_matches("List");
                let is_core = self.api_version == "v1" && !self.is_template;
                self.has_start |= is_core && kind == "Node";
                self.is_in_pod = is_core && kind == "Pod";
                (self.names, self.pod) = (Vec::new(), None);
            }
            b"creationTimestamp" => {
                self.has_start |= self.is_in_pod && value.first().is_some_and(u8::is_ascii_digit);
            }
            b"name" => {
                // A kind with a name beside it is a reference to another object.
                self.kind.clear();
                if self.names.len() == MAX_NAMES {
                    self.names.remove(0);
                }
                self.names.push(first_word(value));
            }
            b"namespace" if self.pod.is_none() => {
                self.pod = self.names.last().map(|name| (first_word(value), name.clone()));
            }
            b"type" => self.awaits_id = value.starts_with(b"StaticPodStatuses.kubernetes.talos.dev"),
            b"id" if awaits_id => {
                let id = first_word(value);
                self.pod = id
                    .split_once('/')
                    .map(|(namespace, name)| (namespace.to_owned(), name.to_owned()));
            }
            b"kubeletVersion" if starts_with_version_number(value) => {
                return Some(NodeOrPodClue::Node(std::mem::take(&mut self.names)));
            }
            b"containerStatuses" => match value {
                [] => self.awaits_item = true,
                // YAML that was cut after this key has `null` as the value.
                _ if self.pod.is_some() && first_word(value) == "null" => {
                    return Some(NodeOrPodClue::Pod(self.pod.take()));
                }
                [b'[', items @ ..] if !items.starts_with(b"]") => {
                    return Some(NodeOrPodClue::Pod(self.pod.take()));
                }
                _ => {}
            },
            _ => {}
        }
        None
    }
}

fn contains_bytes(text: &[u8], needle: &[u8]) -> bool {
    memchr::memmem::find(text, needle).is_some()
}

/// Whether a line is an entry of a log that quotes JSON, as a kubelet's does with each status that it fails to write.
fn is_log_entry_with_json(line: &[u8]) -> bool {
    let head = &line[..line.len().min(32)];
    if head.starts_with(b"{") {
        return head.starts_with(b"{\"level\":") || head.starts_with(b"{\"ts\":");
    }
    let is_time = |it: &[u8]| matches!(it, [b'0'..=b'9', b':', _, _, b':', b'0'..=b'9']);
    let brace = memchr::memchr(b'{', line).is_some_and(|at| at + 1 < line.len());
    brace && head.windows(6).any(is_time)
}

/// A line without quotation marks of any kind, escapes, colours and the zeros of UTF-16.
fn without_quotes_and_escapes(line: &[u8]) -> Vec<u8> {
    let line = without_ansi_escapes(line);
    let (mut rest, mut plain) = (&line[..], Vec::with_capacity(line.len()));
    while let Some(first) = rest.first() {
        let (length, byte) = match rest {
            [b'\\', b'n', ..] => (2, Some(b'\n')),
            [b'\\', b'r' | b't', ..] => (2, Some(b' ')),
            [b'\\' | 0, ..] => (1, None),
            [b'"' | b'\'', ..] => (1, Some(b' ')),
            [b'&', b'q', b'u', b'o', b't', b';', ..] => (6, Some(b' ')),
            [b'&', b'#', b'3', b'4', b';', ..] => (5, Some(b' ')),
            _ => (1, Some(*first)),
        };
        plain.extend(byte);
        rest = &rest[length..];
    }
    plain
}

/// Each word before a colon in a line, with the text after that colon. A label such as `node.info/kubeletVersion` stays
/// one key, and the `f:` keys of `managedFields` are left out.
fn keys_with_values(line: &[u8]) -> impl Iterator<Item = (&[u8], &[u8])> {
    memchr::memchr_iter(b':', line).filter_map(|colon| {
        let before = line[..colon].trim_ascii_end();
        let is_other = |byte: &u8| !byte.is_ascii_alphanumeric() && !b"/-_".contains(byte);
        let (margin, key) = before.split_at(before.iter().rposition(is_other).map_or(0, |at| at + 1));
        (!margin.ends_with(b"f:")).then(|| (key, line[colon + 1..].trim_ascii_start()))
    })
}

/// The first word of a value.
fn first_word(value: &[u8]) -> String {
    let value = &value[..value.len().min(LONGEST_NAME + 1)];
    let mut words = value.split(|byte| byte.is_ascii_whitespace() || b",}]".contains(byte));
    String::from_utf8_lossy(words.next().unwrap_or_default()).into_owned()
}

fn starts_with_version_number(value: &[u8]) -> bool {
    let numbers = value.strip_prefix(b"v").unwrap_or(value);
    matches!(numbers, [b'0'..=b'9', b'.', b'0'..=b'9', ..])
}

/// Whether a line starts an item of a list in YAML, also after a margin such as a line number.
fn starts_yaml_list_item(line: &[u8]) -> bool {
    let key = memchr::memmem::find(line, b": ").unwrap_or(line.len());
    line.ends_with(b"-") || contains_bytes(&line[..key], b"- ")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_key_is_found_with_its_name_however_it_is_quoted() {
        let json = r#"{"metadata":{"name":"a"},"status":{"nodeInfo":{"kubeletVersion":"v1.30.1"}}}"#;
        let yaml = "metadata:\n  name: a\n  managedFields:\n  - f:metadata: {}\nnodeInfo:\n  kubeletVersion: v1.30.1\n";
        let string = |text: &str| serde_json::Value::from(text).to_string();
        for text in [
            json.to_owned(),
            string(json),
            string(&string(json)),
            json.replace('"', "'"),
            json.replace('"', "\"\""),
            json.replace('"', "&quot;"),
            "map[metadata:map[name:a] status:map[nodeInfo:map[kubeletVersion:v1.30.1]]]".to_owned(),
            yaml.to_owned(),
            string(yaml),
            yaml.replace('\n', "\n10:00:00 "),
            yaml.replace("name", "\u{1b}[36mname\u{1b}[0m"),
        ] {
            assert_eq!(
                find_node_and_pod_clues(text.as_bytes()),
                [NodeOrPodClue::Node(vec!["a".to_owned()])],
                "{text}"
            );
        }
        let pod = [NodeOrPodClue::Pod(Some(("n".to_owned(), "p".to_owned())))];
        for list in ["containerStatuses: [{}]", "containerStatuses:\n- name: c"] {
            let text = format!("metadata: {{name: p, namespace: n}}\nenv: [{{name: x}}]\n{list}");
            assert_eq!(find_node_and_pod_clues(text.as_bytes()), pod, "{text}");
        }
    }

    #[test]
    fn texts_about_these_keys_have_no_sign() {
        for text in [
            "kubectl get nodes -o jsonpath='{.status.nodeInfo.kubeletVersion}'",
            "kubeletVersion: \"\"\nkubeletVersion: {{ .Version }}\nnode.info/kubeletVersion: v1.30",
            "containerStatuses:\n  description: one - or more\ncontainerStatuses: []",
            r#"{"containerStatuses": {"type": "array"}, "f:containerStatuses": {}}"#,
            r#"Mar 01 10:00:00 a kubelet[7]: failed to patch "{\"containerStatuses\":[{}]}""#,
            r#"{"level":"info","msg":"{\"kubeletVersion\":\"v1.30.1\"}"}"#,
            "Look at containerStatuses:\n```\nkubectl get pods\n```\nThen:\n- drain",
            r#"{"show": {"containerStatuses": null}}"#,
            "All nodes are Ready on v1.30.1.",
        ] {
            assert_eq!(find_node_and_pod_clues(text.as_bytes()), [], "{text}");
        }
    }
}
