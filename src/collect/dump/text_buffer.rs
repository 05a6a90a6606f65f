//! A buffer for a text that is read once from beginning to end. It keeps only the part that is being examined, and
//! computes lines and columns.

use std::cell::RefCell;
use std::collections::VecDeque;
use std::io::{self, Read};
use std::rc::Rc;
use std::sync::Arc;

use super::error::InputPosition;

/// How many bytes are read from the source at a time. The first read is smaller, since there may be many small files.
const STEP: usize = 256 * 1024;
const FIRST_STEP: usize = 4 * 1024;

/// How positions in this text relate to the user's file.
pub(super) enum LineNumbering {
    /// The text is the file itself, so its own lines are counted.
    Original,
    /// The text is JSON that was converted from YAML. The source map gives the lines and columns in the YAML.
    Converted(SourceMap),
}

/// Maps offsets in JSON that was converted from YAML to lines and columns in the YAML.
#[derive(Clone, Default)]
#[cfg_attr(test, derive(Debug))]
pub(super) struct SourceMap(Rc<RefCell<VecDeque<SourceMapEntry>>>);

/// The line and column in the original text that apply from an offset of the converted text on.
#[cfg_attr(test, derive(Debug))]
struct SourceMapEntry {
    offset: u64,
    line: u64,
    column: u64,
}

impl SourceMap {
    pub(super) fn record_source_position(&self, offset: u64, line: u64, column: u64) {
        self.0
            .borrow_mut()
            .push_back(SourceMapEntry { offset, line, column });
    }

    /// The line and column in the original YAML for an offset in the converted JSON.
    pub(super) fn line_and_column_at(&self, offset: u64) -> (u64, u64) {
        let marks = self.0.borrow();
        let behind = marks.partition_point(|mark| mark.offset <= offset);
        behind
            .checked_sub(1)
            .map_or((1, 1), |last| (marks[last].line, marks[last].column))
    }

    /// Drops the entries that are only needed for offsets before `offset`.
    fn drop_entries_before(&self, offset: u64) {
        let mut marks = self.0.borrow_mut();
        while marks.get(1).is_some_and(|mark| mark.offset <= offset) {
            marks.pop_front();
        }
    }
}

pub(super) struct TextBuffer<'r> {
    source: Box<dyn Read + 'r>,
    file: Arc<str>,
    lines: LineNumbering,
    bytes: Vec<u8>,
    start: usize,
    end: usize,
    ended: bool,
    /// The byte offset at which reading stops as if the text ended there; `None` for no limit.
    limit: Option<u64>,
    /// How many bytes of the text were consumed, which is the offset in the whole text of `bytes[start]`.
    offset: u64,
    /// The line number of the first unconsumed byte. `line_offset` is the offset in the text where that line begins.
    line: u64,
    line_offset: u64,
}

impl<'r> TextBuffer<'r> {
    pub(super) fn new(
        source: Box<dyn Read + 'r>,
        file_name: Arc<str>,
        line_numbering: LineNumbering,
    ) -> Self {
        Self {
            source,
            file: file_name,
            lines: line_numbering,
            bytes: Vec::new(),
            start: 0,
            end: 0,
            ended: false,
            limit: None,
            offset: 0,
            line: 1,
            line_offset: 0,
        }
    }

    pub(super) fn file_name(&self) -> &Arc<str> {
        &self.file
    }

    /// How many bytes of the text were consumed.
    pub(super) fn consumed_byte_count(&self) -> u64 {
        self.offset
    }

    /// The bytes that are buffered and not yet consumed.
    pub(super) fn unconsumed_bytes(&self) -> &[u8] {
        &self.bytes[self.start..self.end]
    }

    /// Treats the text as ended once this many bytes were consumed. `None` removes the limit.
    pub(super) fn set_byte_limit(&mut self, limit: Option<u64>) {
        self.limit = limit;
    }

    /// Whether reading stopped at the limit of [`set_byte_limit`](Self::set_byte_limit).
    pub(super) fn has_reached_byte_limit(&self) -> bool {
        self.limit.is_some_and(|limit| self.offset >= limit)
    }

    /// Reads more of the text; `false` at its end.
    pub(super) fn read_more_if_any(&mut self) -> io::Result<bool> {
        if self.ended || self.has_reached_byte_limit() {
            return Ok(false);
        }
        if self.start > 0 {
            self.bytes.copy_within(self.start..self.end, 0);
            self.end -= self.start;
            self.start = 0;
        }
        // Read at least one step, and at least as much as is already in the buffer, so that examining it again stays
        // cheap.
        let step = if self.offset == 0 && self.bytes.len() < STEP {
            FIRST_STEP.max(self.bytes.len())
        } else {
            STEP
        };
        let wanted = self.end + step.max(self.end);
        if self.bytes.len() < wanted {
            self.bytes.resize(wanted, 0);
        }
        let before = self.end;
        while self.end < self.bytes.len() {
            match self.source.read(&mut self.bytes[self.end..]) {
                Ok(0) => {
                    self.ended = true;
                    break;
                }
                Ok(count) => {
                    self.end += count;
                    // A pipe returns little at once. Examining that is faster than waiting for more.
                    if self.end - before >= step / 4 {
                        break;
                    }
                }
                Err(error) if error.kind() == io::ErrorKind::Interrupted => {}
                Err(error) => return Err(error),
            }
        }
        Ok(self.end > before)
    }

    /// The byte at an offset of the unread text, reading more if needed; `None` at the end of the text.
    pub(super) fn peek_byte(&mut self, offset: usize) -> io::Result<Option<u8>> {
        while self.unconsumed_bytes().len() <= offset {
            if !self.read_more_if_any()? {
                return Ok(None);
            }
        }
        Ok(Some(self.unconsumed_bytes()[offset]))
    }

    /// Consumes this many bytes.
    pub(super) fn consume(&mut self, count: usize) {
        let passed = &self.bytes[self.start..self.start + count];
        if let Some(last) = memchr::memrchr(b'\n', passed) {
            self.line += memchr::memchr_iter(b'\n', passed).count() as u64;
            self.line_offset = self.offset + last as u64 + 1;
        }
        self.start += count;
        self.offset += count as u64;
        if let LineNumbering::Converted(marks) = &self.lines {
            marks.drop_entries_before(self.offset);
        }
        // A buffer that grew for one large object shrinks again.
        if self.start == self.end && self.bytes.len() > 8 * STEP {
            self.bytes = Vec::new();
            self.start = 0;
            self.end = 0;
        }
    }

    /// The file, line and column of an offset in the unread text.
    pub(super) fn position_at(&self, relative_offset: usize) -> InputPosition {
        let offset = self.offset + relative_offset as u64;
        let (line, column) = match &self.lines {
            LineNumbering::Original => {
                let before = &self.unconsumed_bytes()[..relative_offset.min(self.unconsumed_bytes().len())];
                let line = self.line + memchr::memchr_iter(b'\n', before).count() as u64;
                let line_offset = memchr::memrchr(b'\n', before)
                    .map_or(self.line_offset, |last| self.offset + last as u64 + 1);
                (line, offset - line_offset + 1)
            }
            LineNumbering::Converted(marks) => marks.line_and_column_at(offset),
        };
        InputPosition {
            file: Arc::clone(&self.file),
            line,
            column,
        }
    }

    /// The number of the line at which the unread text starts.
    pub(super) fn current_line_number(&self) -> u64 {
        self.position_at(0).line
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns one byte at a time, as a slow pipe does.
    struct Slow<'a>(&'a [u8]);

    impl Read for Slow<'_> {
        fn read(&mut self, into: &mut [u8]) -> io::Result<usize> {
            let Some((first, rest)) = self.0.split_first() else {
                return Ok(0);
            };
            into[0] = *first;
            self.0 = rest;
            Ok(1)
        }
    }

    #[test]
    fn lines_and_columns_are_those_of_the_whole_text() {
        let text = b"ab\ncdef\n\nxyz";
        let mut buffer = TextBuffer::new(Box::new(Slow(text)), "f".into(), LineNumbering::Original);
        assert_eq!(buffer.peek_byte(11).unwrap(), Some(b'z'));
        assert_eq!(buffer.peek_byte(12).unwrap(), None);
        let place = |at: &InputPosition| (at.line, at.column);
        assert_eq!(place(&buffer.position_at(0)), (1, 1));
        assert_eq!(place(&buffer.position_at(4)), (2, 2));
        buffer.consume(4);
        assert_eq!(place(&buffer.position_at(0)), (2, 2));
        assert_eq!(place(&buffer.position_at(5)), (4, 1));
        buffer.consume(5);
        assert_eq!(place(&buffer.position_at(2)), (4, 3));
        assert_eq!(buffer.unconsumed_bytes(), b"xyz");
    }

    #[test]
    fn a_made_text_tells_the_places_of_the_text_it_was_made_of() {
        let marks = SourceMap::default();
        marks.record_source_position(0, 3, 1);
        marks.record_source_position(10, 7, 5);
        let buffer = TextBuffer::new(Box::new(io::empty()), "f".into(), LineNumbering::Converted(marks));
        assert_eq!((buffer.position_at(9).line, buffer.position_at(9).column), (3, 1));
        assert_eq!(
            (buffer.position_at(10).line, buffer.position_at(10).column),
            (7, 5)
        );
    }
}
