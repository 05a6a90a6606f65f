//! Finds the documents of a text: JSON, YAML, tables of nodes and the output of `kubectl version`, with prompts, code
//! fences and log lines between them. Container logs are skipped, because a container may log anything, also objects.

mod ticket;

use serde::de::IgnoredAny;

use super::excerpt::PastedExcerpt;
use super::failed_list::node_or_pod_list_error_message;
use super::line_kind::{
    LineKind, YamlRootKind, classify_line, is_flow_yaml, is_jira_code_block_tag, key_and_value,
    text_after_list_dash,
};
use super::lines::{
    consume_line, consume_line_in_chunks, has_byte_order_mark_at, is_last_line_without_break,
    may_be_truncated_yaml_key_or_separator, peek_current_line, skip_white_space_and_measure_indent,
};
use super::node_table::NodeTableParser;
use super::yaml::{self, YamlDocumentEnd};
use crate::collect::dump::clues::{NodeOrPodClue, NodeOrPodClueFinder};
use crate::collect::dump::error::{DumpError, InputPosition};
use crate::collect::dump::json::{JsonDocumentReader, is_error_from_truncated_json, unexpected_text_error};
use crate::collect::dump::objects::{ClueSource, ObjectCollector};
use crate::collect::dump::stray_bytes::{self, without_ansi_escapes};
use crate::collect::dump::text_buffer::TextBuffer;
use crate::collect::dump::unpack::dump_error_for_failed_read;
use crate::inventory::read_gap::{CutClue, Skipped};

/// A file that `-f` names must start a document within this many bytes, because it may be a device or a pipe without an end.
const MAX_PREAMBLE: u64 = 100 << 20;
/// How much of a document in brackets is examined to tell YAML from JSON.
const FORMAT_PROBE_BYTES: usize = 16 << 10;
/// A file with binary data within this many first bytes counts as binary, and is not scanned for Nodes and Pods.
const BINARY_PROBE_BYTES: u64 = 1024;

/// What kinds of content a file had, as far as it was read.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[expect(
    clippy::struct_excessive_bools,
    reason = "each is a separate fact about the text"
)]
pub(in crate::collect::dump) struct TextSummary {
    /// Whether the text has any byte that is not white space.
    pub(in crate::collect::dump) any: bool,
    /// Whether the file has the start of any JSON or YAML document, node table or `kubectl version` output.
    pub(in crate::collect::dump) has_document: bool,
    /// Whether the file has lines that look like YAML but start no document that is parsed, as an inventory of hosts has.
    pub(in crate::collect::dump) has_yaml: bool,
    /// Whether the file starts with JSON, YAML, a node table or `kubectl version` output. Otherwise it may be prose that
    /// only quotes a broken object.
    pub(in crate::collect::dump) is_dump: bool,
    /// Whether the file has a syntax error, and seems to have a Node or a Pod in the broken document or after it.
    pub(in crate::collect::dump) has_broken_object: bool,
    /// Words for an error message about unsupported kubectl output in the file, such as that of `kubectl describe node`.
    pub(in crate::collect::dump) other_output: Option<&'static str>,
}

/// Reads a whole file, and adds its objects to `objects`. `is_named_on_command_line` is true if `-f` names the file
/// itself, and not its directory or archive.
pub(in crate::collect::dump) fn collect_objects_from_text(
    buffer: &mut TextBuffer<'_>,
    objects: &mut ObjectCollector<'_>,
    is_named_on_command_line: bool,
) -> (TextSummary, Result<(), DumpError>) {
    buffer.set_byte_limit(is_named_on_command_line.then_some(MAX_PREAMBLE));
    let mut stream = MixedTextReader {
        buffer,
        objects,
        held: TextSummary::default(),
        table: NodeTableParser::new(is_named_on_command_line),
        clues: NodeOrPodClueFinder::default(),
        follows_yaml_separator: false,
        has_text: false,
        interrupted: None,
        is_named_on_command_line,
        has_row: false,
        excerpt: PastedExcerpt::default(),
        broken_excerpt: None,
        described: None,
    };
    let read = stream.read_all_documents_and_lines();
    let mut read = stream.apply_end_of_file_checks(read);
    // Any other error is reported whatever else the text contains.
    if read.as_ref().is_err_and(DumpError::is_about_file_content)
        && !is_named_on_command_line
        && !stream.objects.current_file_has_node_or_pod()
    {
        let is_binary = matches!(read, Err(DumpError::NotObjects { .. }))
            && stream.buffer.consumed_byte_count() < BINARY_PROBE_BYTES;
        if !is_binary {
            read = stream.scan_remainder_for_nodes_and_pods().and(read);
        }
    }
    (stream.held, read)
}

#[expect(
    clippy::struct_excessive_bools,
    reason = "each is a separate fact about the stream"
)]
struct MixedTextReader<'s, 'r, 'q> {
    buffer: &'s mut TextBuffer<'r>,
    objects: &'s mut ObjectCollector<'q>,
    held: TextSummary,
    table: NodeTableParser,
    /// Scans the lines between documents for signs of Nodes and Pods.
    clues: NodeOrPodClueFinder,
    follows_yaml_separator: bool,
    /// Whether a line was skipped that is no part of a document, such as a prompt or prose.
    has_text: bool,
    /// If non-YAML text directly follows the last YAML document with a relevant object: the position of that text, and
    /// the document's indentation. More YAML after it may be the rest of that object.
    interrupted: Option<(InputPosition, usize)>,
    is_named_on_command_line: bool,
    has_row: bool,
    /// Where the latest JSON or YAML snippet that was pasted into the file ends, and whether it can be skipped if it is
    /// invalid. `broken_excerpt` is the syntax error of the first snippet that was skipped.
    excerpt: PastedExcerpt,
    broken_excerpt: Option<DumpError>,
    /// The value of the last `Name:` line in the output of `kubectl describe`.
    described: Option<String>,
}

impl MixedTextReader<'_, '_, '_> {
    fn read_all_documents_and_lines(&mut self) -> Result<(), DumpError> {
        while let Some(indent) = skip_white_space_and_measure_indent(self.buffer)? {
            self.held.any = true;
            let follows_yaml_separator = std::mem::take(&mut self.follows_yaml_separator);
            if self.buffer.unconsumed_bytes()[0] == b'{' && !starts_with_jira_code_block_tag(self.buffer)? {
                self.read_document_or_skip_broken_excerpt(|stream| {
                    stream.read_json_or_flow_yaml_document(indent, follows_yaml_separator)
                })?;
            } else {
                self.read_document_or_line(indent, follows_yaml_separator)?;
            }
        }
        Ok(())
    }

    /// Scans the rest of the file after a syntax error for signs of Nodes and Pods.
    fn scan_remainder_for_nodes_and_pods(&mut self) -> Result<(), DumpError> {
        let (at, mut clues) = (self.buffer.position_at(0), NodeOrPodClueFinder::default());
        let searched = clues.scan_to_end(self.buffer, |clue| {
            if clue.is_node_or_pod_object() {
                self.held.has_broken_object = true;
                return Ok(());
            }
            self.objects
                .record_possibly_missed_object(clue, &at, ClueSource::File(Skipped::Broken))
        });
        self.held.has_broken_object |= clues.has_start;
        searched
    }

    /// Reads the document, table row or version that starts on the current line, or skips the line.
    fn read_document_or_line(
        &mut self,
        indent: usize,
        follows_yaml_separator: bool,
    ) -> Result<(), DumpError> {
        let (at, is_unended) = (
            self.buffer.position_at(0),
            is_last_line_without_break(self.buffer)?,
        );
        let raw = peek_current_line(self.buffer)?;
        let plain = without_ansi_escapes(raw);
        let is_coloured = plain.len() != raw.len();
        let text = &plain.trim_ascii().to_vec()[..];
        let kind = classify_line(text, follows_yaml_separator);
        if matches!(kind, LineKind::Text | LineKind::Separator | LineKind::Comment)
            && node_or_pod_list_error_message(text).is_none()
        {
            self.held.has_yaml |=
                kind != LineKind::Text || text_after_list_dash(text).is_some() || text.ends_with(b":");
            if let Some(parts) = self.table.parse_line(text, &at, is_unended) {
                self.record_node_table_line(parts, &at)?;
                self.record_document_start();
                return consume_line(self.buffer);
            }
        }
        match kind {
            LineKind::Brackets | LineKind::Yaml(_) | LineKind::Separator | LineKind::BrokenJson
                if is_coloured =>
            {
                self.record_document_start();
                return Err(stray_bytes::colour_codes_error(at));
            }
            LineKind::Brackets => {
                return self.read_document_or_skip_broken_excerpt(|stream| {
                    stream.read_json_or_flow_yaml_document(indent, follows_yaml_separator)
                });
            }
            LineKind::Yaml(root) => {
                let key = key_and_value(text).map(|(key, _)| key);
                let is_first_key = matches!(key, Some(b"apiVersion" | b"kind" | b"items" | b"clientVersion"));
                if let Some((at, outer)) = self.interrupted.take()
                    && (indent > outer && !is_first_key
                        || matches!(key, Some(b"metadata" | b"spec" | b"status")))
                {
                    return Err(DumpError::Syntax {
                        at,
                        expected: "YAML".to_owned(),
                        found: "other text in the middle of an object: remove it, or take the dump again"
                            .to_owned(),
                    });
                }
                return self
                    .read_document_or_skip_broken_excerpt(|stream| stream.read_yaml_document(root, indent));
            }
            // An object may follow the marker on the same line.
            LineKind::Separator => {
                (self.follows_yaml_separator, self.interrupted) = (true, None);
                self.buffer.consume(3);
                let rest = self
                    .buffer
                    .unconsumed_bytes()
                    .iter()
                    .take_while(|byte| **byte == b' ')
                    .count();
                self.buffer.consume(rest);
                return Ok(());
            }
            LineKind::Logs(end) => return skip_container_logs(self.buffer, &end),
            LineKind::BrokenJson => {
                return self.read_document_or_skip_broken_excerpt(|stream| {
                    Err(unexpected_text_error(stream.buffer, 0, "the start of an object"))
                });
            }
            LineKind::Binary => {
                let wide = stray_bytes::colour_or_utf16_error(self.buffer.unconsumed_bytes(), at.clone());
                let found = "binary data";
                return Err(wide.unwrap_or(DumpError::NotObjects { at, found }));
            }
            LineKind::ServerVersion(version) => {
                self.record_document_start();
                self.objects.add_server_version(version, at)?;
            }
            LineKind::ClientVersion => {
                self.record_document_start();
                self.objects.follows_list = false;
            }
            LineKind::Comment => {
                self.follows_yaml_separator = follows_yaml_separator;
                return self.skip_line_or_reject_embedded_object(at, true);
            }
            LineKind::Text => {
                if follows_yaml_separator
                    && is_unended
                    && may_be_truncated_yaml_key_or_separator(text)
                    && self.objects.current_file_has_node_or_pod()
                {
                    self.objects
                        .record_possibly_truncated_file(CutClue::LastLineUnended, &at);
                }
                self.scan_line_for_kubectl_output(text, &at)?;
                return self.skip_line_or_reject_embedded_object(at, false);
            }
        }
        consume_line(self.buffer)
    }

    /// Skips a line that is no part of a document. Returns an error if the line belongs to a Node or a Pod, unless it
    /// is a comment, which may quote an example.
    fn skip_line_or_reject_embedded_object(
        &mut self,
        at: InputPosition,
        is_comment: bool,
    ) -> Result<(), DumpError> {
        let mut found = Vec::new();
        consume_line_in_chunks(self.buffer, |piece| {
            // The first clues are enough, and a line may have no end.
            if found.is_empty() {
                found = self.clues.find_clues_in_next_chunk(piece);
            }
        })?;
        if is_comment || !found.iter().any(NodeOrPodClue::is_node_or_pod_object) {
            let mut rows = found.into_iter().filter(|clue| !clue.is_node_or_pod_object());
            return rows.try_for_each(|row| {
                self.objects
                    .record_possibly_missed_object(row, &at, ClueSource::Line)
            });
        }
        self.held.has_broken_object = true;
        Err(DumpError::Syntax {
            at,
            expected: "JSON or YAML".to_owned(),
            found: "a line of a Node or a Pod after other text, such as a line number, a time or a \">\": remove that \
                    text from each line"
                .to_owned(),
        })
    }

    fn record_document_start(&mut self) {
        self.held.has_document = true;
        self.held.is_dump |= !self.has_text;
        self.interrupted = None;
        self.buffer.set_byte_limit(None);
    }

    /// Reads a document that starts with a bracket. JSON is YAML too, but is read many times faster on its own.
    fn read_json_or_flow_yaml_document(
        &mut self,
        indent: usize,
        follows_yaml_separator: bool,
    ) -> Result<(), DumpError> {
        self.record_document_start();
        let Self { buffer, objects, .. } = self;
        buffer
            .peek_byte(FORMAT_PROBE_BYTES)
            .map_err(|error| dump_error_for_failed_read(buffer, error))?;
        let start = &buffer.unconsumed_bytes()[..buffer.unconsumed_bytes().len().min(FORMAT_PROBE_BYTES)];
        let is_no_json = || {
            let mut values = serde_json::Deserializer::from_slice(start).into_iter::<IgnoredAny>();
            matches!(values.next(), Some(Err(error)) if !is_error_from_truncated_json(start, &error))
        };
        if is_flow_yaml(start) || (follows_yaml_separator && is_no_json()) {
            return self.read_yaml_document(YamlRootKind::Flow, indent);
        }
        JsonDocumentReader { buffer, objects }.read_document()?;
        reject_text_after_json_document(buffer)
    }

    fn read_yaml_document(&mut self, root_kind: YamlRootKind, indent: usize) -> Result<(), DumpError> {
        self.record_document_start();
        let useful = self.objects.relevant_objects_found_so_far();
        // In these cases a syntax error is reported anyway, so the search for clues of objects is skipped to save time.
        let mut seems_to_hold_node_or_pod =
            self.is_named_on_command_line || self.objects.current_file_has_node_or_pod();
        let read = yaml::collect_objects_from_yaml_document(
            self.buffer,
            self.objects,
            &mut seems_to_hold_node_or_pod,
            root_kind,
            indent,
        );
        let end = read.inspect_err(|_| self.held.has_broken_object = seems_to_hold_node_or_pod)?;
        if end == YamlDocumentEnd::Text
            && root_kind != YamlRootKind::Flow
            && self.objects.relevant_objects_found_so_far() > useful
        {
            self.interrupted = Some((self.buffer.position_at(0), indent));
        }
        Ok(())
    }
}

/// Whether the remaining text starts with a code fence of Jira, also if the last read ended inside that fence.
fn starts_with_jira_code_block_tag(buffer: &mut TextBuffer<'_>) -> Result<bool, DumpError> {
    buffer
        .peek_byte("{noformat".len())
        .map_err(|error| dump_error_for_failed_read(buffer, error))?;
    Ok(is_jira_code_block_tag(buffer.unconsumed_bytes()))
}

/// Checks the rest of the line on which a JSON document ends. After a JSON document, the line may contain only white
/// space, a comment or another JSON document.
fn reject_text_after_json_document(buffer: &mut TextBuffer<'_>) -> Result<(), DumpError> {
    let mut at = 0;
    loop {
        match buffer
            .peek_byte(at)
            .map_err(|error| dump_error_for_failed_read(buffer, error))?
        {
            Some(b' ' | b'\t') => at += 1,
            None | Some(b'\n' | b'\r' | b'{' | b'[') => {
                buffer.consume(at);
                return Ok(());
            }
            Some(b'#') if at > 0 => {
                buffer.consume(at);
                return consume_line(buffer);
            }
            // The byte order mark of another text that was appended to this one.
            Some(0xEF) if has_byte_order_mark_at(buffer, at)? => {
                buffer.consume(at);
                return Ok(());
            }
            Some(_) => {
                return Err(unexpected_text_error(
                    buffer,
                    at,
                    "the end of the line behind the object",
                ));
            }
        }
    }
}

/// Skips a container's logs, up to the line that ends them.
fn skip_container_logs(buffer: &mut TextBuffer<'_>, end_marker: &[u8]) -> Result<(), DumpError> {
    consume_line(buffer)?;
    loop {
        // Logs need not end with a line break: the marker may be on their last line.
        if peek_current_line(buffer)?.ends_with(end_marker) {
            return consume_line(buffer);
        }
        if buffer
            .peek_byte(0)
            .map_err(|error| dump_error_for_failed_read(buffer, error))?
            .is_none()
        {
            return Err(DumpError::Cut {
                at: buffer.position_at(0),
                inside: "a container's logs".to_owned(),
            });
        }
        consume_line(buffer)?;
    }
}
