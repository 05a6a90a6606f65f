//! Feeds the characters of one YAML document to the parser, piece by piece. The document ends at a `---`, or at the
//! first line at its left margin that cannot continue it, such as a prompt or a code fence. If reading fails, the text
//! ends for the parser, and the error is kept in [`SharedYamlState`].

use super::progress::{SharedYamlState, YamlDocumentEnd};
use crate::collect::dump::error::DumpError;
use crate::collect::dump::json::MAX_OBJECT;
use crate::collect::dump::stream::line_kind::{LOGS, YamlRootKind, key_and_value, text_after_list_dash};
use crate::collect::dump::stream::lines::{
    is_yaml_document_separator, may_be_truncated_yaml_key_or_separator, offset_after_line_end,
};
use crate::collect::dump::text_buffer::TextBuffer;
use crate::collect::dump::{clues, stray_bytes};

/// About how many bytes of YAML are buffered for the parser at a time.
const PIECE: usize = 64 << 10;

/// Troubleshoot puts a mask in place of a value, without quotes: `***HIDDEN***`, or with `--tokenize` one such as
/// `***TOKEN_IP_A1B2C3***`. These are the starts of such masks.
const MASKS: [&str; 2] = ["***HIDDEN***", "***TOKEN_"];
pub(super) const STARS: &str = "***";
/// Replaces the leading `***` of a value that the support bundle tool Troubleshoot masked, such as `***HIDDEN***`,
/// because YAML reads a value that begins with `*` as an alias. U+E000 is a private-use character of Unicode.
pub(super) const PLAIN_STARS: &str = "\u{e000}**";

pub(super) struct YamlDocumentChars<'b, 'r> {
    buffer: &'b mut TextBuffer<'r>,
    progress: &'b SharedYamlState,
    /// Whether the YAML that was read so far seems to contain a Node or a Pod.
    seems_to_hold_node_or_pod: &'b mut bool,
    margin: DocumentEndDetector,
    /// The current chunk of YAML text. The parser has read it up to the offset `at`.
    piece: String,
    at: usize,
    position: LinePosition,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum LinePosition {
    /// At the start of the document, after the indentation of its first line.
    Start,
    LineStart,
    InsideLine,
    Ended,
}

/// Decides whether an unindented line continues a YAML document, or is other text that ends it.
struct DocumentEndDetector {
    root: YamlRootKind,
    /// The indentation of the whole YAML document. It is removed from each line before parsing.
    indent: usize,
    /// The last character of the latest non-empty line, or `#` if that line is a comment.
    last: u8,
    has_api_version: bool,
}

impl DocumentEndDetector {
    /// How the document ends at this line; `None` if the line continues it. The line is trimmed, and not empty.
    fn document_end_at_line(&self, line: &[u8]) -> Option<YamlDocumentEnd> {
        if is_yaml_document_separator(line) {
            return Some(YamlDocumentEnd::Separator);
        }
        let key = key_and_value(line).map(|(key, _)| key);
        let continues = match (self.root, line[0]) {
            _ if line.starts_with(b"```") || line.starts_with(LOGS) => false,
            (YamlRootKind::Other, _) | (_, b'#' | b'}' | b']' | b',') => true,
            (YamlRootKind::Flow, _) => !matches!(self.last, b'}' | b']'),
            _ if matches!(self.last, b'{' | b'[' | b',') || text_after_list_dash(line).is_some() => true,
            (YamlRootKind::Sequence, _) => false,
            // A second `apiVersion` after a `#` line starts another document, because the shell prompt of root looks like
            // a comment.
            _ if key == Some(b"apiVersion") && self.has_api_version => self.last != b'#',
            (_, first) => key.is_some() || b"?:&*!\"'".contains(&first),
        };
        (!continues).then_some(YamlDocumentEnd::Text)
    }

    fn record_line(&mut self, line: &[u8], is_unindented: bool) {
        let line = line.trim_ascii();
        self.has_api_version |= is_unindented && line.starts_with(b"apiVersion:");
        self.last = match line {
            [b'#', ..] if self.root != YamlRootKind::Flow => b'#',
            [] | [b'#', ..] => self.last,
            [.., last] => *last,
        };
    }
}

impl<'b, 'r> YamlDocumentChars<'b, 'r> {
    pub(super) fn new(
        buffer: &'b mut TextBuffer<'r>,
        shared_state: &'b SharedYamlState,
        seems_to_hold_node_or_pod: &'b mut bool,
        root_kind: YamlRootKind,
        document_indent: usize,
    ) -> Self {
        Self {
            buffer,
            progress: shared_state,
            seems_to_hold_node_or_pod,
            margin: DocumentEndDetector {
                root: root_kind,
                indent: document_indent,
                last: 0,
                has_api_version: false,
            },
            piece: String::new(),
            at: 0,
            position: LinePosition::Start,
        }
    }

    #[cold]
    fn read_next_chunk(&mut self) {
        self.piece.clear();
        self.at = 0;
        while self.position != LinePosition::Ended && self.piece.len() < PIECE {
            if let Err(error) = self.read_next_line() {
                self.record_failure(error);
            }
        }
        *self.seems_to_hold_node_or_pod =
            *self.seems_to_hold_node_or_pod || clues::seems_to_contain_node_or_pod(self.piece.as_bytes());
        for mask in MASKS {
            if memchr::memmem::find(self.piece.as_bytes(), mask.as_bytes()).is_some() {
                self.piece = self.piece.replace(mask, &mask.replacen(STARS, PLAIN_STARS, 1));
                self.progress.has_troubleshoot_mask.set(true);
            }
        }
        let bytes = self.progress.bytes.get() + self.piece.len();
        self.progress.bytes.set(bytes);
        if bytes > MAX_OBJECT << 20 {
            self.record_failure(DumpError::TooLarge {
                at: self.buffer.position_at(0),
                limit: MAX_OBJECT,
            });
        }
    }

    fn record_failure(&mut self, error: DumpError) {
        self.progress.record_failure(error);
        self.position = LinePosition::Ended;
    }

    fn end_document(&mut self, end: YamlDocumentEnd) {
        self.progress.end.set(end);
        self.position = LinePosition::Ended;
    }

    /// Reads the next line of the document, or as much of it as fits.
    fn read_next_line(&mut self) -> Result<(), DumpError> {
        let end = offset_after_line_end(self.buffer, PIECE)?;
        let line = &self.buffer.unconsumed_bytes()[..end];
        if line.is_empty() {
            let is_unended = self.position == LinePosition::InsideLine;
            self.end_document(if is_unended {
                YamlDocumentEnd::Unended
            } else {
                YamlDocumentEnd::Last
            });
            return Ok(());
        }
        let indent = line
            .iter()
            .take_while(|byte| matches!(byte, b' ' | b'\t'))
            .count();
        let is_line_start = self.position == LinePosition::LineStart;
        let is_at_margin = is_line_start && indent <= self.margin.indent;
        if is_at_margin && let Some(end) = self.document_end_at_top_level_line(line, indent) {
            if end == YamlDocumentEnd::Unended {
                self.buffer.consume(line.len());
            }
            self.end_document(end);
            return Ok(());
        }
        let valid = match std::str::from_utf8(line) {
            Ok(text) => text,
            // The remaining bytes of a character are in the rest of a long line.
            Err(error) if error.error_len().is_none() && error.valid_up_to() > 0 => {
                std::str::from_utf8(&line[..error.valid_up_to()]).unwrap_or_default()
            }
            Err(error) => {
                let at = error.valid_up_to();
                return Err(stray_bytes::not_utf8_error(
                    &self.buffer.unconsumed_bytes()[at..],
                    self.buffer.position_at(at),
                ));
            }
        };
        if let Some(at) = memchr::memchr2(0, 0x1b, line) {
            return Err(stray_bytes::not_utf8_error(
                &self.buffer.unconsumed_bytes()[at..],
                self.buffer.position_at(at),
            ));
        }
        let margin = if is_line_start { self.margin.indent } else { 0 };
        self.piece.push_str(&valid[indent.min(margin)..]);
        self.margin.record_line(
            valid.as_bytes(),
            is_at_margin || self.position == LinePosition::Start,
        );
        self.position = if valid.ends_with(['\n', '\r']) {
            LinePosition::LineStart
        } else {
            LinePosition::InsideLine
        };
        let given = valid.len();
        self.buffer.consume(given);
        Ok(())
    }

    /// How the document ends at a line that is indented no more than the document; `None` if the line continues it.
    fn document_end_at_top_level_line(&self, line: &[u8], line_indent: usize) -> Option<YamlDocumentEnd> {
        let text = line.trim_ascii();
        if text.is_empty() {
            return None;
        }
        let is_block = matches!(self.margin.root, YamlRootKind::Mapping | YamlRootKind::Sequence);
        let end = self.margin.document_end_at_line(text);
        if end == Some(YamlDocumentEnd::Text) && is_block && may_be_truncated_yaml_key_or_separator(line) {
            return Some(YamlDocumentEnd::Unended);
        }
        let is_left_of_block = line_indent != self.margin.indent && is_block && text[0] != b'#';
        end.or(is_left_of_block.then_some(YamlDocumentEnd::Text))
    }
}

impl Iterator for YamlDocumentChars<'_, '_> {
    type Item = char;

    #[inline]
    fn next(&mut self) -> Option<char> {
        if self.at == self.piece.len() {
            self.read_next_chunk();
        }
        let next = match self.piece.as_bytes().get(self.at)? {
            byte @ 0..0x80 => char::from(*byte),
            _ => self.piece[self.at..].chars().next()?,
        };
        self.at += next.len_utf8();
        Some(next)
    }
}
