//! Finds the documents of a text: JSON, YAML, tables of nodes and the output of `kubectl version`, with prompts, code
//! fences and log lines between them. Container logs are skipped, because a container may log anything, also objects.

mod ticket;

use serde::de::IgnoredAny;

use super::excerpt::Excerpt;
use super::failed_list::node_or_pod_list_error_message;
use super::line_kind::{
    Line, Root, is_flow_yaml, is_jira_fence, key_and_value, kind_of, text_after_list_dash,
};
use super::lines::{
    consume_line, current_line, is_byte_order_mark, is_last_line_without_break, may_be_cut_key_or_separator,
    read_line, skip_white_space_and_measure_indent,
};
use super::node_table::Table;
use super::yaml::{self, End};
use crate::collect::dump::clues::{Clue, ClueFinder};
use crate::collect::dump::error::{At, DumpError};
use crate::collect::dump::json::{Documents, ends_too_early, unexpected_text_error};
use crate::collect::dump::objects::{ClueSource, ObjectCollector};
use crate::collect::dump::stray_bytes::{self, without_colours};
use crate::collect::dump::text_buffer::TextBuffer;
use crate::collect::dump::unpack::read_error;
use crate::inventory::read_gap::{CutClue, Skipped};

/// A text that `-f` names must start a document within this many bytes. It may be a device or a pipe without an end.
const MAX_PREAMBLE: u64 = 100 << 20;
/// How much of a document in brackets is examined to tell YAML from JSON.
const FORMAT_PROBE_BYTES: usize = 16 << 10;
/// A file with binary data within this many first bytes is not a text, and is not searched for clues.
const BINARY_PROBE_BYTES: u64 = 1024;

/// What a text contained, as far as it was read.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[expect(
    clippy::struct_excessive_bools,
    reason = "each is a separate fact about the text"
)]
pub(in crate::collect::dump) struct TextSummary {
    /// Whether the text has any byte that is not white space.
    pub(in crate::collect::dump) any: bool,
    /// Whether a document of any kind started.
    pub(in crate::collect::dump) has_document: bool,
    /// Whether the text has lines of YAML that start no document, as an inventory of hosts has.
    pub(in crate::collect::dump) has_yaml: bool,
    /// Whether the text starts with a document. Otherwise it may be prose that only quotes a broken object.
    pub(in crate::collect::dump) is_dump: bool,
    /// Whether the text has a syntax error, and a clue of a Node or a Pod in the broken document or after it.
    pub(in crate::collect::dump) has_broken_object: bool,
    /// The description of a kubectl output in the text that is not read, such as that of `kubectl describe node`.
    pub(in crate::collect::dump) other_output: Option<&'static str>,
}

/// Reads a whole text into the collector; `is_given_directly` if `-f` names it directly.
pub(in crate::collect::dump) fn collect_objects_from_text(
    buffer: &mut TextBuffer<'_>,
    objects: &mut ObjectCollector<'_>,
    is_given_directly: bool,
) -> (TextSummary, Result<(), DumpError>) {
    buffer.set_limit(is_given_directly.then_some(MAX_PREAMBLE));
    let mut stream = Stream {
        buffer,
        objects,
        held: TextSummary::default(),
        table: Table::new(is_given_directly),
        clues: ClueFinder::default(),
        follows_yaml_separator: false,
        has_text: false,
        interrupted: None,
        is_given_directly,
        has_row: false,
        excerpt: Excerpt::default(),
        broken_excerpt: None,
        described: None,
    };
    let read = stream.read_all_documents_and_lines();
    let mut read = stream.report_broken_excerpt_or_describe_output(read);
    // Any other error is reported whatever else the text contains.
    if read.as_ref().is_err_and(DumpError::is_content_error)
        && !is_given_directly
        && !stream.objects.text_has_node_or_pod()
    {
        let is_binary =
            matches!(read, Err(DumpError::NotObjects { .. })) && stream.buffer.offset() < BINARY_PROBE_BYTES;
        if !is_binary {
            read = stream.search_rest_for_clues().and(read);
        }
    }
    (stream.held, read)
}

#[expect(
    clippy::struct_excessive_bools,
    reason = "each is a separate fact about the stream"
)]
struct Stream<'s, 'r, 'q> {
    buffer: &'s mut TextBuffer<'r>,
    objects: &'s mut ObjectCollector<'q>,
    held: TextSummary,
    table: Table,
    /// Finds the clues of Nodes and Pods in the lines between documents.
    clues: ClueFinder,
    follows_yaml_separator: bool,
    /// Whether a line was skipped that is no part of a document, such as a prompt or prose.
    has_text: bool,
    /// The place where other text ended the last YAML document with a useful object, and the document's indentation.
    interrupted: Option<(At, usize)>,
    is_given_directly: bool,
    has_row: bool,
    /// The last excerpt that was examined, and the error in the first one that was skipped.
    excerpt: Excerpt,
    broken_excerpt: Option<DumpError>,
    /// The last name in the output of `kubectl describe`.
    described: Option<String>,
}

impl Stream<'_, '_, '_> {
    fn read_all_documents_and_lines(&mut self) -> Result<(), DumpError> {
        while let Some(indent) = skip_white_space_and_measure_indent(self.buffer)? {
            self.held.any = true;
            let follows_yaml_separator = std::mem::take(&mut self.follows_yaml_separator);
            if self.buffer.rest()[0] == b'{' && !starts_with_jira_fence(self.buffer)? {
                self.read_or_skip_document(|stream| {
                    stream.read_bracketed_document(indent, follows_yaml_separator)
                })?;
            } else {
                self.read_or_skip_from_current_line(indent, follows_yaml_separator)?;
            }
        }
        Ok(())
    }

    /// Searches the text after a syntax error for clues of Nodes and Pods.
    fn search_rest_for_clues(&mut self) -> Result<(), DumpError> {
        let (at, mut clues) = (self.buffer.place_at(0), ClueFinder::default());
        let searched = clues.scan_rest(self.buffer, |clue| {
            if clue.is_node_or_pod_object() {
                self.held.has_broken_object = true;
                return Ok(());
            }
            self.objects
                .add_clue(clue, &at, ClueSource::File(Skipped::Broken))
        });
        self.held.has_broken_object |= clues.has_start;
        searched
    }

    /// Reads the document, table row or version that starts on the current line, or skips the line.
    fn read_or_skip_from_current_line(
        &mut self,
        indent: usize,
        follows_yaml_separator: bool,
    ) -> Result<(), DumpError> {
        let (at, is_unended) = (self.buffer.place_at(0), is_last_line_without_break(self.buffer)?);
        let raw = current_line(self.buffer)?;
        let plain = without_colours(raw);
        let is_coloured = plain.len() != raw.len();
        let text = &plain.trim_ascii().to_vec()[..];
        let kind = kind_of(text, follows_yaml_separator);
        if matches!(kind, Line::Text | Line::Separator | Line::Comment)
            && node_or_pod_list_error_message(text).is_none()
        {
            self.held.has_yaml |=
                kind != Line::Text || text_after_list_dash(text).is_some() || text.ends_with(b":");
            if let Some(parts) = self.table.classify_line(text, &at, is_unended) {
                self.add_nodes_and_damage_from_table_line(parts, &at)?;
                self.note_document_start();
                return consume_line(self.buffer);
            }
        }
        match kind {
            Line::Brackets | Line::Yaml(_) | Line::Separator | Line::BrokenJson if is_coloured => {
                self.note_document_start();
                return Err(stray_bytes::colour_codes_error(at));
            }
            Line::Brackets => {
                return self.read_or_skip_document(|stream| {
                    stream.read_bracketed_document(indent, follows_yaml_separator)
                });
            }
            Line::Yaml(root) => {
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
                return self.read_or_skip_document(|stream| stream.read_yaml_document(root, indent));
            }
            // An object may follow the marker on the same line.
            Line::Separator => {
                (self.follows_yaml_separator, self.interrupted) = (true, None);
                self.buffer.consume(3);
                let rest = self
                    .buffer
                    .rest()
                    .iter()
                    .take_while(|byte| **byte == b' ')
                    .count();
                self.buffer.consume(rest);
                return Ok(());
            }
            Line::Logs(end) => return skip_container_logs(self.buffer, &end),
            Line::BrokenJson => {
                return self.read_or_skip_document(|stream| {
                    Err(unexpected_text_error(stream.buffer, 0, "the start of an object"))
                });
            }
            Line::Binary => {
                let wide = stray_bytes::colour_or_utf16_error(self.buffer.rest(), at.clone());
                let found = "binary data";
                return Err(wide.unwrap_or(DumpError::NotObjects { at, found }));
            }
            Line::ServerVersion(version) => {
                self.note_document_start();
                self.objects.add_server_version(version, at)?;
            }
            Line::ClientVersion => {
                self.note_document_start();
                self.objects.follows_list = false;
            }
            Line::Comment => {
                self.follows_yaml_separator = follows_yaml_separator;
                return self.skip_line(at, true);
            }
            Line::Text => {
                if follows_yaml_separator
                    && is_unended
                    && may_be_cut_key_or_separator(text)
                    && self.objects.text_has_node_or_pod()
                {
                    self.objects.add_cut_file_gap(CutClue::LastLineUnended, &at);
                }
                self.record_hints_from_non_document_line(text, &at)?;
                return self.skip_line(at, false);
            }
        }
        consume_line(self.buffer)
    }

    /// Skips a line of other text, unless it is a line of a Node or a Pod. A comment may have an example of one.
    fn skip_line(&mut self, at: At, is_comment: bool) -> Result<(), DumpError> {
        let mut found = Vec::new();
        read_line(self.buffer, |piece| {
            // The first clues are enough, and a line may have no end.
            if found.is_empty() {
                found = self.clues.scan_piece(piece);
            }
        })?;
        if is_comment || !found.iter().any(Clue::is_node_or_pod_object) {
            let mut rows = found.into_iter().filter(|clue| !clue.is_node_or_pod_object());
            return rows.try_for_each(|row| self.objects.add_clue(row, &at, ClueSource::Line));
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

    fn note_document_start(&mut self) {
        self.held.has_document = true;
        self.held.is_dump |= !self.has_text;
        self.interrupted = None;
        self.buffer.set_limit(None);
    }

    /// Reads a document that starts with a bracket. JSON is YAML too, but is read many times faster on its own.
    fn read_bracketed_document(
        &mut self,
        indent: usize,
        follows_yaml_separator: bool,
    ) -> Result<(), DumpError> {
        self.note_document_start();
        let Self { buffer, objects, .. } = self;
        buffer
            .peek_byte(FORMAT_PROBE_BYTES)
            .map_err(|error| read_error(buffer, error))?;
        let start = &buffer.rest()[..buffer.rest().len().min(FORMAT_PROBE_BYTES)];
        let is_no_json = || {
            let mut values = serde_json::Deserializer::from_slice(start).into_iter::<IgnoredAny>();
            matches!(values.next(), Some(Err(error)) if !ends_too_early(start, &error))
        };
        if is_flow_yaml(start) || (follows_yaml_separator && is_no_json()) {
            return self.read_yaml_document(Root::Flow, indent);
        }
        Documents { buffer, objects }.read_document()?;
        reject_text_after_json_document(buffer)
    }

    fn read_yaml_document(&mut self, root: Root, indent: usize) -> Result<(), DumpError> {
        self.note_document_start();
        let useful = self.objects.useful_object_count();
        // In these cases a syntax error is reported anyway, so the search for clues of objects is skipped to save time.
        let mut seems_to_hold_node_or_pod = self.is_given_directly || self.objects.text_has_node_or_pod();
        let read = yaml::collect_objects_from_document(
            self.buffer,
            self.objects,
            &mut seems_to_hold_node_or_pod,
            root,
            indent,
        );
        let end = read.inspect_err(|_| self.held.has_broken_object = seems_to_hold_node_or_pod)?;
        if end == End::Text && root != Root::Flow && self.objects.useful_object_count() > useful {
            self.interrupted = Some((self.buffer.place_at(0), indent));
        }
        Ok(())
    }
}

/// Whether the remaining text starts with a code fence of Jira, also if the last read ended inside that fence.
fn starts_with_jira_fence(buffer: &mut TextBuffer<'_>) -> Result<bool, DumpError> {
    buffer
        .peek_byte("{noformat".len())
        .map_err(|error| read_error(buffer, error))?;
    Ok(is_jira_fence(buffer.rest()))
}

/// Checks the rest of the line on which a JSON document ends. After a JSON document, the line may contain only white
/// space, a comment or another JSON document.
fn reject_text_after_json_document(buffer: &mut TextBuffer<'_>) -> Result<(), DumpError> {
    let mut at = 0;
    loop {
        match buffer.peek_byte(at).map_err(|error| read_error(buffer, error))? {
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
            Some(0xEF) if is_byte_order_mark(buffer, at)? => {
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
        if current_line(buffer)?.ends_with(end_marker) {
            return consume_line(buffer);
        }
        if buffer
            .peek_byte(0)
            .map_err(|error| read_error(buffer, error))?
            .is_none()
        {
            return Err(DumpError::Cut {
                at: buffer.place_at(0),
                inside: "a container's logs".to_owned(),
            });
        }
        consume_line(buffer)?;
    }
}
