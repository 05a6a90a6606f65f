//! Reads the lines of a text through its buffer.

use crate::collect::dump::error::DumpError;
use crate::collect::dump::text_buffer::TextBuffer;
use crate::collect::dump::unpack::read_error;

/// At most this much of a line is examined.
const MAX_LINE: usize = 64 * 1024;

/// Skips white space and byte order marks between texts. Returns the indentation of what follows; `None` at the end.
pub(super) fn skip_white_space_and_measure_indent(
    buffer: &mut TextBuffer<'_>,
) -> Result<Option<usize>, DumpError> {
    let mut indent = 0;
    loop {
        let Some(byte) = buffer.peek_byte(0).map_err(|error| read_error(buffer, error))? else {
            return Ok(None);
        };
        match byte {
            b' ' | b'\t' | b'\r' | b'\n' => {
                let rest = buffer.rest();
                let is_blank = |byte: &&u8| matches!(**byte, b' ' | b'\t' | b'\r' | b'\n');
                let count = rest.iter().take_while(is_blank).count();
                indent = memchr::memrchr2(b'\n', b'\r', &rest[..count])
                    .map_or(indent + count, |last| count - last - 1);
                buffer.consume(count);
            }
            0xEF if is_byte_order_mark(buffer, 0)? => buffer.consume(3),
            _ => return Ok(Some(indent)),
        }
    }
}

/// Whether there is a byte order mark at an offset.
pub(super) fn is_byte_order_mark(buffer: &mut TextBuffer<'_>, at: usize) -> Result<bool, DumpError> {
    buffer
        .peek_byte(at + 2)
        .map_err(|error| read_error(buffer, error))?;
    Ok(buffer.rest()[at..].starts_with("\u{feff}".as_bytes()))
}

/// The current line without its end, up to the limit.
pub(super) fn current_line<'w>(buffer: &'w mut TextBuffer<'_>) -> Result<&'w [u8], DumpError> {
    let end = line_end(buffer, MAX_LINE)?;
    let line = &buffer.rest()[..end.min(buffer.rest().len())];
    Ok(line.trim_ascii_end())
}

/// Whether the current line is the last and has no line break.
pub(super) fn is_last_line_without_break(buffer: &mut TextBuffer<'_>) -> Result<bool, DumpError> {
    let end = line_end(buffer, MAX_LINE)?;
    Ok(end < MAX_LINE && !matches!(buffer.rest()[..end].last(), Some(b'\n' | b'\r')))
}

/// Whether a line can be the start of a key or of a `---` in a text that was cut there.
pub(super) fn may_be_cut_key_or_separator(line: &[u8]) -> bool {
    line.iter()
        .all(|byte| byte.is_ascii_alphabetic() || *byte == b'-')
}

/// The offset after the end of the line, or of the part within the limit. A carriage return ends a line too.
pub(super) fn line_end(buffer: &mut TextBuffer<'_>, limit: usize) -> Result<usize, DumpError> {
    let mut looked = 0;
    loop {
        if let Some(end) = memchr::memchr2(b'\n', b'\r', &buffer.rest()[looked..]) {
            return Ok(looked + end + 1);
        }
        looked = buffer.rest().len();
        if looked >= limit || !buffer.read_more().map_err(|error| read_error(buffer, error))? {
            return Ok(looked);
        }
    }
}

pub(super) fn consume_line(buffer: &mut TextBuffer<'_>) -> Result<(), DumpError> {
    read_line(buffer, |_| {})
}

/// Consumes a line of any length, and calls `each` with its pieces.
pub(super) fn read_line(buffer: &mut TextBuffer<'_>, mut each: impl FnMut(&[u8])) -> Result<(), DumpError> {
    loop {
        let end = line_end(buffer, MAX_LINE)?;
        each(&buffer.rest()[..end]);
        let is_whole = matches!(buffer.rest()[..end].last(), Some(b'\n' | b'\r'));
        buffer.consume(end);
        if is_whole
            || buffer
                .peek_byte(0)
                .map_err(|error| read_error(buffer, error))?
                .is_none()
        {
            return Ok(());
        }
    }
}

pub(super) fn is_separator(line: &[u8]) -> bool {
    [b"---".as_slice(), b"..."].iter().any(|mark| {
        line.strip_prefix(*mark)
            .is_some_and(|rest| rest.first().is_none_or(u8::is_ascii_whitespace))
    })
}
