//! The one test for whether a text that is not read seems to hold Nodes or Pods. It looks for three signs, however they
//! are quoted: the key `kubeletVersion` with a version, the list `containerStatuses`, and a row of a table of nodes.
//! Manifests, owner references and schemas have none of them. Each sign has the name that was nearest to it, so that a
//! copy of what was read is no loss.

use super::error::DumpError;
use super::stray_bytes::without_colours;
use super::stream::{VersionTable, row_name};
use super::text_buffer::TextBuffer;
use super::unpack::failed;

/// Besides its own, a Node has the names of its owners before its version, and perhaps a label `name`.
const MAX_NAMES: usize = 4;
/// No object has a longer name.
const LONGEST_NAME: usize = 253;

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Sign {
    /// A Node, with the names that may be its own.
    Node(Vec<String>),
    /// A Pod, with its namespace and name if the text has them.
    Pod(Option<(String, String)>),
    /// A row of the node with this name.
    Row(String),
    /// A row of a table of only NAME and VERSION. It may be about anything, unless a table of nodes is beside it.
    VersionRow(String),
}

impl Sign {
    pub(super) const fn is_object(&self) -> bool {
        matches!(self, Self::Node(_) | Self::Pod(_))
    }
}

/// Finds the signs of a text, piece by piece.
#[derive(Default)]
#[expect(
    clippy::struct_excessive_bools,
    reason = "each is a separate fact about the text"
)]
pub(super) struct Signs {
    /// The last names, and the first with a namespace, since the last `metadata`.
    names: Vec<String>,
    pod: Option<(String, String)>,
    /// Whether the last key was `containerStatuses`, and its value has not begun.
    awaits_item: bool,
    /// Whether the last key was the `type` of Talos's status of a static pod, whose `id` is `NAMESPACE/NAME`.
    awaits_id: bool,
    versions: VersionTable,
    /// The last `apiVersion` and `kind`, and whether they said that the last `metadata` is a Pod's.
    api_version: String,
    kind: String,
    is_in_pod: bool,
    is_template: bool,
    /// Whether a Node or an observed Pod starts in the text. Its sign is near its end, where a cut removes it.
    pub(super) has_start: bool,
}

/// Whether a text may have a key that is a sign. Most have none, and this is much faster than finding out.
fn may_have_key(text: &[u8]) -> bool {
    has(text, b"kubeletVersion") || has(text, b"containerStatuses")
}

/// The signs of a whole text.
pub(super) fn of(text: &[u8]) -> Vec<Sign> {
    if !may_have_key(text) && !has(text, b"Ready") {
        return Vec::new();
    }
    Signs::default().find(text)
}

/// Whether a part of a document that may be broken has a Node or a Pod, or the start of one.
pub(super) fn has_object(text: &[u8]) -> bool {
    let mut signs = Signs {
        is_template: has(text, b"{{"),
        ..Signs::default()
    };
    let mut lines = text.split(|byte| *byte == b'\n');
    (may_have_key(text) || has(text, b"Node") || has(text, b"Pod"))
        && lines.any(|line| signs.find(line).iter().any(Sign::is_object) || signs.has_start)
}

impl Signs {
    /// Calls `each` with the signs of all that is left of a text.
    pub(super) fn read(
        &mut self,
        buffer: &mut TextBuffer<'_>,
        mut each: impl FnMut(Sign) -> Result<(), DumpError>,
    ) -> Result<(), DumpError> {
        loop {
            let has_more = buffer.more();
            let rest = buffer.rest();
            // No key is split, unless a line has no comma either.
            let last = memchr::memrchr(b'\n', rest).or_else(|| memchr::memrchr(b',', rest));
            let last = last.filter(|_| matches!(has_more, Ok(true)));
            let end = last.map_or(rest.len(), |last| last + 1);
            self.find(&rest[..end]).into_iter().try_for_each(&mut each)?;
            buffer.pass(end);
            if !has_more.map_err(|error| failed(buffer, error))? {
                return Ok(());
            }
        }
    }

    /// The signs of the next piece of the text.
    pub(super) fn find(&mut self, text: &[u8]) -> Vec<Sign> {
        let mut found = Vec::new();
        self.is_template |= has(text, b"{{");
        for raw in text.split(|byte| matches!(byte, b'\n' | b'\r')) {
            if raw.is_empty() || is_log_entry(raw) {
                continue;
            }
            for line in unquoted(raw).split(|byte| *byte == b'\n') {
                let line = line.trim_ascii();
                if self.awaits_item && is_item(line) {
                    self.awaits_item = false;
                    found.push(Sign::Pod(self.pod.take()));
                }
                found.extend(members(line).filter_map(|(key, value)| self.member(key, value)));
                found.extend(row_name(line).map(Sign::Row));
                found.extend(self.versions.row(line).map(Sign::VersionRow));
            }
        }
        found
    }

    /// Takes a key, and what follows it on its line.
    fn member(&mut self, key: &[u8], value: &[u8]) -> Option<Sign> {
        self.awaits_item = false;
        let awaits_id = std::mem::take(&mut self.awaits_id);
        match key {
            b"apiVersion" => self.api_version = word(value),
            b"kind" => self.kind = word(value),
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
                self.names.push(word(value));
            }
            b"namespace" if self.pod.is_none() => {
                self.pod = self.names.last().map(|name| (word(value), name.clone()));
            }
            b"type" => self.awaits_id = value.starts_with(b"StaticPodStatuses.kubernetes.talos.dev"),
            b"id" if awaits_id => {
                let id = word(value);
                self.pod = id
                    .split_once('/')
                    .map(|(namespace, name)| (namespace.to_owned(), name.to_owned()));
            }
            b"kubeletVersion" if is_version(value) => {
                return Some(Sign::Node(std::mem::take(&mut self.names)));
            }
            b"containerStatuses" => match value {
                [] => self.awaits_item = true,
                // YAML that ends after the key.
                _ if self.pod.is_some() && word(value) == "null" => return Some(Sign::Pod(self.pod.take())),
                [b'[', items @ ..] if !items.starts_with(b"]") => return Some(Sign::Pod(self.pod.take())),
                _ => {}
            },
            _ => {}
        }
        None
    }
}

fn has(text: &[u8], part: &[u8]) -> bool {
    memchr::memmem::find(text, part).is_some()
}

/// Whether a line is an entry of a log that quotes JSON, as a kubelet's does with each status that it fails to write.
fn is_log_entry(line: &[u8]) -> bool {
    let head = &line[..line.len().min(32)];
    if head.starts_with(b"{") {
        return head.starts_with(b"{\"level\":") || head.starts_with(b"{\"ts\":");
    }
    let is_time = |it: &[u8]| matches!(it, [b'0'..=b'9', b':', _, _, b':', b'0'..=b'9']);
    let brace = memchr::memchr(b'{', line).is_some_and(|at| at + 1 < line.len());
    brace && head.windows(6).any(is_time)
}

/// A line without quotation marks of any kind, escapes, colours and the zeros of UTF-16.
fn unquoted(line: &[u8]) -> Vec<u8> {
    let line = without_colours(line);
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

/// The keys of a line, each with the rest of the line. A label such as `node.info/kubeletVersion` is another key, and
/// so is a field of `managedFields`.
fn members(line: &[u8]) -> impl Iterator<Item = (&[u8], &[u8])> {
    memchr::memchr_iter(b':', line).filter_map(|colon| {
        let before = line[..colon].trim_ascii_end();
        let is_other = |byte: &u8| !byte.is_ascii_alphanumeric() && !b"/-_".contains(byte);
        let (margin, key) = before.split_at(before.iter().rposition(is_other).map_or(0, |at| at + 1));
        (!margin.ends_with(b"f:")).then(|| (key, line[colon + 1..].trim_ascii_start()))
    })
}

/// The first word of a value.
fn word(value: &[u8]) -> String {
    let value = &value[..value.len().min(LONGEST_NAME + 1)];
    let mut words = value.split(|byte| byte.is_ascii_whitespace() || b",}]".contains(byte));
    String::from_utf8_lossy(words.next().unwrap_or_default()).into_owned()
}

fn is_version(value: &[u8]) -> bool {
    let numbers = value.strip_prefix(b"v").unwrap_or(value);
    matches!(numbers, [b'0'..=b'9', b'.', b'0'..=b'9', ..])
}

/// Whether a line starts an item of a list in YAML, also after a margin such as a line number.
fn is_item(line: &[u8]) -> bool {
    let key = memchr::memmem::find(line, b": ").unwrap_or(line.len());
    line.ends_with(b"-") || has(&line[..key], b"- ")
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
            assert_eq!(of(text.as_bytes()), [Sign::Node(vec!["a".to_owned()])], "{text}");
        }
        let pod = [Sign::Pod(Some(("n".to_owned(), "p".to_owned())))];
        for list in ["containerStatuses: [{}]", "containerStatuses:\n- name: c"] {
            let text = format!("metadata: {{name: p, namespace: n}}\nenv: [{{name: x}}]\n{list}");
            assert_eq!(of(text.as_bytes()), pod, "{text}");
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
            assert_eq!(of(text.as_bytes()), [], "{text}");
        }
    }
}
