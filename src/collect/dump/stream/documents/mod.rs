//! Finds the documents of a text: JSON, YAML, tables of nodes and the output of `kubectl version`, with prompts, code
//! fences and log lines between them. Container logs are skipped, because a container may log anything, also objects.

mod ticket;

use serde::de::IgnoredAny;

use super::excerpt::Excerpt;
use super::failed_list::list_error;
use super::line_kind::{Line, Root, is_flow_yaml, is_jira_fence, item, kind_of, member};
use super::lines::{blank, is_mark, is_stub, is_unended, line, pass_line, read_line};
use super::node_table::Table;
use super::yaml::{self, End};
use crate::collect::dump::error::{At, DumpError};
use crate::collect::dump::json::{Documents, ends_too_early, unexpected};
use crate::collect::dump::objects::{ObjectCollector, Unread};
use crate::collect::dump::signs::{Sign, Signs};
use crate::collect::dump::stray_bytes::{self, without_colours};
use crate::collect::dump::text_buffer::TextBuffer;
use crate::collect::dump::unpack::failed;
use crate::inventory::read_gap::{CutSign, Skipped};

/// A text that `-f` names must start a document within this many bytes. It may be a device or a pipe without an end.
const MAX_PREAMBLE: u64 = 100 << 20;
/// How much of a document in brackets is examined to tell YAML from JSON.
const LOOK: usize = 16 << 10;
/// A file with binary data in so many first bytes is no text.
const MAGIC: u64 = 1024;

/// What a text contained, as far as it was read.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[expect(
    clippy::struct_excessive_bools,
    reason = "each is a separate fact about the text"
)]
pub(in crate::collect::dump) struct Held {
    /// Whether it has any byte that is not white space.
    pub(in crate::collect::dump) any: bool,
    /// Whether a document of any kind started.
    pub(in crate::collect::dump) has_document: bool,
    /// Whether it has lines of YAML that start no document, as an inventory of hosts has.
    pub(in crate::collect::dump) has_yaml: bool,
    /// Whether it starts with a document. Prose may quote a broken object.
    pub(in crate::collect::dump) is_dump: bool,
    /// Whether it is broken, and has a sign of a Node or a Pod in the broken document or after it.
    pub(in crate::collect::dump) seems_to_hold: bool,
    /// An output of kubectl that it contains and that is not read.
    pub(in crate::collect::dump) other_output: Option<&'static str>,
}

/// Reads a whole text into the collector; `is_named` if `-f` names it directly.
pub(in crate::collect::dump) fn read(
    buffer: &mut TextBuffer<'_>,
    objects: &mut ObjectCollector<'_>,
    is_named: bool,
) -> (Held, Result<(), DumpError>) {
    buffer.end_after(is_named.then_some(MAX_PREAMBLE));
    let mut stream = Stream {
        buffer,
        objects,
        held: Held::default(),
        table: Table::new(is_named),
        signs: Signs::default(),
        behind_separator: false,
        has_text: false,
        interrupted: None,
        is_named,
        has_row: false,
        excerpt: Excerpt::default(),
        broken_excerpt: None,
        described: None,
    };
    let read = stream.read();
    let mut read = stream.end(read);
    // Any other error is reported whatever else the text contains.
    if read.as_ref().is_err_and(DumpError::is_of_text) && !is_named && !stream.objects.has_shown() {
        let is_binary = matches!(read, Err(DumpError::NotObjects { .. })) && stream.buffer.offset() < MAGIC;
        if !is_binary {
            read = stream.search_rest().and(read);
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
    held: Held,
    table: Table,
    /// Of the lines between documents.
    signs: Signs,
    behind_separator: bool,
    /// Whether a line of other text was skipped.
    has_text: bool,
    /// The place where other text ended the last YAML document of use, and the document's indentation.
    interrupted: Option<(At, usize)>,
    is_named: bool,
    has_row: bool,
    /// The last excerpt that was examined, and the error in the first one that was skipped.
    excerpt: Excerpt,
    broken_excerpt: Option<DumpError>,
    /// The last name in the output of `kubectl describe`.
    described: Option<String>,
}

impl Stream<'_, '_, '_> {
    fn read(&mut self) -> Result<(), DumpError> {
        while let Some(indent) = blank(self.buffer)? {
            self.held.any = true;
            let behind_separator = std::mem::take(&mut self.behind_separator);
            if self.buffer.rest()[0] == b'{' && !starts_with_jira_fence(self.buffer)? {
                self.document(|stream| stream.brackets(indent, behind_separator))?;
            } else {
                self.line(indent, behind_separator)?;
            }
        }
        Ok(())
    }

    /// Looks for signs in what follows an error.
    fn search_rest(&mut self) -> Result<(), DumpError> {
        let (at, mut signs) = (self.buffer.at(0), Signs::default());
        let searched = signs.read(self.buffer, |sign| {
            if sign.is_object() {
                self.held.seems_to_hold = true;
                return Ok(());
            }
            self.objects.unread(sign, &at, Unread::File(Skipped::Broken))
        });
        self.held.seems_to_hold |= signs.has_start;
        searched
    }

    /// Reads what starts with the current line.
    fn line(&mut self, indent: usize, behind_separator: bool) -> Result<(), DumpError> {
        let (at, is_unended) = (self.buffer.at(0), is_unended(self.buffer)?);
        let raw = line(self.buffer)?;
        let plain = without_colours(raw);
        let is_coloured = plain.len() != raw.len();
        let text = &plain.trim_ascii().to_vec()[..];
        let kind = kind_of(text, behind_separator);
        if matches!(kind, Line::Text | Line::Mark | Line::Comment) && list_error(text).is_none() {
            self.held.has_yaml |= kind != Line::Text || item(text).is_some() || text.ends_with(b":");
            if let Some(parts) = self.table.line(text, &at, is_unended) {
                self.table_parts(parts, &at)?;
                self.document_starts();
                return pass_line(self.buffer);
            }
        }
        match kind {
            Line::Brackets | Line::Yaml(_) | Line::Mark | Line::Debris if is_coloured => {
                self.document_starts();
                return Err(stray_bytes::colours(at));
            }
            Line::Brackets => return self.document(|stream| stream.brackets(indent, behind_separator)),
            Line::Yaml(root) => {
                let key = member(text).map(|(key, _)| key);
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
                return self.document(|stream| stream.yaml(root, indent));
            }
            // An object may follow the marker on the same line.
            Line::Mark => {
                (self.behind_separator, self.interrupted) = (true, None);
                self.buffer.pass(3);
                let rest = self
                    .buffer
                    .rest()
                    .iter()
                    .take_while(|byte| **byte == b' ')
                    .count();
                self.buffer.pass(rest);
                return Ok(());
            }
            Line::Logs(end) => return logs(self.buffer, &end),
            Line::Debris => {
                return self.document(|stream| Err(unexpected(stream.buffer, 0, "the start of an object")));
            }
            Line::Binary => {
                let wide = stray_bytes::cause(self.buffer.rest(), at.clone());
                let found = "binary data";
                return Err(wide.unwrap_or(DumpError::NotObjects { at, found }));
            }
            Line::ServerVersion(version) => {
                self.document_starts();
                self.objects.server_version(version, at)?;
            }
            Line::ClientVersion => {
                self.document_starts();
                self.objects.follows_list = false;
            }
            Line::Comment => {
                self.behind_separator = behind_separator;
                return self.skip_line(at, true);
            }
            Line::Text => {
                if behind_separator && is_unended && is_stub(text) && self.objects.has_shown() {
                    self.objects.may_be_cut(CutSign::LastLineUnended, &at);
                }
                self.other_text(text, &at)?;
                return self.skip_line(at, false);
            }
        }
        pass_line(self.buffer)
    }

    /// Skips a line of other text, unless it is a line of a Node or a Pod. A comment may have an example of one.
    fn skip_line(&mut self, at: At, is_comment: bool) -> Result<(), DumpError> {
        let mut found = Vec::new();
        read_line(self.buffer, |piece| {
            // The first signs are enough, and a line may have no end.
            if found.is_empty() {
                found = self.signs.find(piece);
            }
        })?;
        if is_comment || !found.iter().any(Sign::is_object) {
            let mut rows = found.into_iter().filter(|sign| !sign.is_object());
            return rows.try_for_each(|row| self.objects.unread(row, &at, Unread::Line));
        }
        self.held.seems_to_hold = true;
        Err(DumpError::Syntax {
            at,
            expected: "JSON or YAML".to_owned(),
            found: "a line of a Node or a Pod after other text, such as a line number, a time or a \">\": remove that \
                    text from each line"
                .to_owned(),
        })
    }

    fn document_starts(&mut self) {
        self.held.has_document = true;
        self.held.is_dump |= !self.has_text;
        self.interrupted = None;
        self.buffer.end_after(None);
    }

    /// Reads a document that starts with a bracket. JSON is YAML too, but is read many times faster on its own.
    fn brackets(&mut self, indent: usize, behind_separator: bool) -> Result<(), DumpError> {
        self.document_starts();
        let Self { buffer, objects, .. } = self;
        buffer.byte(LOOK).map_err(|error| failed(buffer, error))?;
        let start = &buffer.rest()[..buffer.rest().len().min(LOOK)];
        let is_no_json = || {
            let mut values = serde_json::Deserializer::from_slice(start).into_iter::<IgnoredAny>();
            matches!(values.next(), Some(Err(error)) if !ends_too_early(start, &error))
        };
        if is_flow_yaml(start) || (behind_separator && is_no_json()) {
            return self.yaml(Root::Flow, indent);
        }
        Documents { buffer, objects }.document()?;
        end_of_document(buffer)
    }

    fn yaml(&mut self, root: Root, indent: usize) -> Result<(), DumpError> {
        self.document_starts();
        let useful = self.objects.useful();
        // Where an error is reported anyway, the time for the search is saved.
        let mut has_object = self.is_named || self.objects.has_shown();
        let read = yaml::read(self.buffer, self.objects, &mut has_object, root, indent);
        let end = read.inspect_err(|_| self.held.seems_to_hold = has_object)?;
        if end == End::Text && root != Root::Flow && self.objects.useful() > useful {
            self.interrupted = Some((self.buffer.at(0), indent));
        }
        Ok(())
    }
}

/// Whether the remaining text starts with a code fence of Jira, also if the last read ended inside that fence.
fn starts_with_jira_fence(buffer: &mut TextBuffer<'_>) -> Result<bool, DumpError> {
    buffer
        .byte("{noformat".len())
        .map_err(|error| failed(buffer, error))?;
    Ok(is_jira_fence(buffer.rest()))
}

/// After a JSON document, the line may contain only white space, a comment or another JSON document.
fn end_of_document(buffer: &mut TextBuffer<'_>) -> Result<(), DumpError> {
    let mut at = 0;
    loop {
        match buffer.byte(at).map_err(|error| failed(buffer, error))? {
            Some(b' ' | b'\t') => at += 1,
            None | Some(b'\n' | b'\r' | b'{' | b'[') => {
                buffer.pass(at);
                return Ok(());
            }
            Some(b'#') if at > 0 => {
                buffer.pass(at);
                return pass_line(buffer);
            }
            // The byte order mark of another text that was appended to this one.
            Some(0xEF) if is_mark(buffer, at)? => {
                buffer.pass(at);
                return Ok(());
            }
            Some(_) => {
                return Err(unexpected(buffer, at, "the end of the line behind the object"));
            }
        }
    }
}

/// Skips a container's logs, up to the line that ends them.
fn logs(buffer: &mut TextBuffer<'_>, end: &[u8]) -> Result<(), DumpError> {
    pass_line(buffer)?;
    loop {
        // Logs need not end with a line break: the marker may be on their last line.
        if line(buffer)?.ends_with(end) {
            return pass_line(buffer);
        }
        if buffer.byte(0).map_err(|error| failed(buffer, error))?.is_none() {
            return Err(DumpError::Cut {
                at: buffer.at(0),
                inside: "a container's logs".to_owned(),
            });
        }
        pass_line(buffer)?;
    }
}
