//! Feeds the characters of one YAML document to the parser, piece by piece. The document ends at a `---`, or at the
//! first line at its left margin that cannot continue it, such as a prompt or a code fence. If reading fails, the text
//! ends for the parser, and the error is kept in [`Progress`].

use super::progress::{End, Progress};
use crate::collect::dump::error::DumpError;
use crate::collect::dump::json::MAX_OBJECT;
use crate::collect::dump::stream::line_kind::{LOGS, Root, key_and_value, text_after_list_dash};
use crate::collect::dump::stream::lines::{is_separator, line_end, may_be_cut_key_or_separator};
use crate::collect::dump::text_buffer::TextBuffer;
use crate::collect::dump::{clues, stray_bytes};

/// How much of the text is in memory, besides what the parser keeps.
const PIECE: usize = 64 << 10;

/// Troubleshoot puts a mask in place of a value, without quotes: `***HIDDEN***`, or with `--tokenize` one such as
/// `***TOKEN_IP_A1B2C3***`. These are the starts of such masks.
const MASKS: [&str; 2] = ["***HIDDEN***", "***TOKEN_"];
pub(super) const STARS: &str = "***";
/// The text that replaces the first stars of a Troubleshoot mask for the parser, because a value that begins with `*` is
/// an alias. The character is for private use.
pub(super) const PLAIN_STARS: &str = "\u{e000}**";

pub(super) struct DocumentText<'b, 'r> {
    buffer: &'b mut TextBuffer<'r>,
    progress: &'b Progress,
    /// Whether the pieces so far seem to hold a Node or a Pod.
    seems_to_hold_node_or_pod: &'b mut bool,
    margin: Margin,
    /// The current piece; the parser has read it up to `at`.
    piece: String,
    at: usize,
    position: Position,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Position {
    /// After the indentation of the first line.
    Start,
    LineStart,
    InsideLine,
    Ended,
}

/// Decides which lines at the left margin belong to the document.
struct Margin {
    root: Root,
    /// The indentation of the whole document, which the parser does not get.
    indent: usize,
    /// The last character of the lines so far; `#` after a line of comment.
    last: u8,
    has_api_version: bool,
}

impl Margin {
    /// How the document ends at this line; `None` if the line continues it. The line is trimmed, and not empty.
    fn document_end_at(&self, line: &[u8]) -> Option<End> {
        if is_separator(line) {
            return Some(End::Separator);
        }
        let key = key_and_value(line).map(|(key, _)| key);
        let continues = match (self.root, line[0]) {
            _ if line.starts_with(b"```") || line.starts_with(LOGS) => false,
            (Root::Other, _) | (_, b'#' | b'}' | b']' | b',') => true,
            (Root::Flow, _) => !matches!(self.last, b'}' | b']'),
            _ if matches!(self.last, b'{' | b'[' | b',') || text_after_list_dash(line).is_some() => true,
            (Root::Sequence, _) => false,
            // A second `apiVersion` after a `#` line starts another document, because the shell prompt of root looks like
            // a comment.
            _ if key == Some(b"apiVersion") && self.has_api_version => self.last != b'#',
            (_, first) => key.is_some() || b"?:&*!\"'".contains(&first),
        };
        (!continues).then_some(End::Text)
    }

    fn record_line(&mut self, line: &[u8], is_at_margin: bool) {
        let line = line.trim_ascii();
        self.has_api_version |= is_at_margin && line.starts_with(b"apiVersion:");
        self.last = match line {
            [b'#', ..] if self.root != Root::Flow => b'#',
            [] | [b'#', ..] => self.last,
            [.., last] => *last,
        };
    }
}

impl<'b, 'r> DocumentText<'b, 'r> {
    pub(super) fn new(
        buffer: &'b mut TextBuffer<'r>,
        progress: &'b Progress,
        seems_to_hold_node_or_pod: &'b mut bool,
        root: Root,
        indent: usize,
    ) -> Self {
        Self {
            buffer,
            progress,
            seems_to_hold_node_or_pod,
            margin: Margin {
                root,
                indent,
                last: 0,
                has_api_version: false,
            },
            piece: String::new(),
            at: 0,
            position: Position::Start,
        }
    }

    #[cold]
    fn read_next_piece(&mut self) {
        self.piece.clear();
        self.at = 0;
        while self.position != Position::Ended && self.piece.len() < PIECE {
            if let Err(error) = self.read_next_line() {
                self.record_failure(error);
            }
        }
        *self.seems_to_hold_node_or_pod =
            *self.seems_to_hold_node_or_pod || clues::seems_to_hold_node_or_pod(self.piece.as_bytes());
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
                at: self.buffer.place_at(0),
                limit: MAX_OBJECT,
            });
        }
    }

    fn record_failure(&mut self, error: DumpError) {
        self.progress.record_failure(error);
        self.position = Position::Ended;
    }

    fn end_document(&mut self, end: End) {
        self.progress.end.set(end);
        self.position = Position::Ended;
    }

    /// Reads the next line of the document, or as much of it as fits.
    fn read_next_line(&mut self) -> Result<(), DumpError> {
        let end = line_end(self.buffer, PIECE)?;
        let line = &self.buffer.rest()[..end];
        if line.is_empty() {
            let is_unended = self.position == Position::InsideLine;
            self.end_document(if is_unended { End::Unended } else { End::Last });
            return Ok(());
        }
        let indent = line
            .iter()
            .take_while(|byte| matches!(byte, b' ' | b'\t'))
            .count();
        let is_line_start = self.position == Position::LineStart;
        let is_at_margin = is_line_start && indent <= self.margin.indent;
        if is_at_margin && let Some(end) = self.document_end_at_unindented_line(line, indent) {
            if end == End::Unended {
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
                    &self.buffer.rest()[at..],
                    self.buffer.place_at(at),
                ));
            }
        };
        if let Some(at) = memchr::memchr2(0, 0x1b, line) {
            return Err(stray_bytes::not_utf8_error(
                &self.buffer.rest()[at..],
                self.buffer.place_at(at),
            ));
        }
        let margin = if is_line_start { self.margin.indent } else { 0 };
        self.piece.push_str(&valid[indent.min(margin)..]);
        self.margin
            .record_line(valid.as_bytes(), is_at_margin || self.position == Position::Start);
        self.position = if valid.ends_with(['\n', '\r']) {
            Position::LineStart
        } else {
            Position::InsideLine
        };
        let given = valid.len();
        self.buffer.consume(given);
        Ok(())
    }

    /// How the document ends at a line that is indented no more than the document; `None` if the line continues it.
    fn document_end_at_unindented_line(&self, line: &[u8], indent: usize) -> Option<End> {
        let text = line.trim_ascii();
        if text.is_empty() {
            return None;
        }
        let is_block = matches!(self.margin.root, Root::Mapping | Root::Sequence);
        let end = self.margin.document_end_at(text);
        if end == Some(End::Text) && is_block && may_be_cut_key_or_separator(line) {
            return Some(End::Unended);
        }
        let is_left_of_block = indent != self.margin.indent && is_block && text[0] != b'#';
        end.or(is_left_of_block.then_some(End::Text))
    }
}

impl Iterator for DocumentText<'_, '_> {
    type Item = char;

    #[inline]
    fn next(&mut self) -> Option<char> {
        if self.at == self.piece.len() {
            self.read_next_piece();
        }
        let next = match self.piece.as_bytes().get(self.at)? {
            byte @ 0..0x80 => char::from(*byte),
            _ => self.piece[self.at..].chars().next()?,
        };
        self.at += next.len_utf8();
        Some(next)
    }
}
