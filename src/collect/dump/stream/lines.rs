//! Reads the lines of a text through its buffer.

use crate::collect::dump::error::DumpError;
use crate::collect::dump::text_buffer::TextBuffer;
use crate::collect::dump::unpack::dump_error_for_failed_read;

/// At most this many bytes at the start of a line are examined.
const MAX_LINE: usize = 64 * 1024;

/// Skips white space, and the byte order marks of concatenated files. Returns the indentation of what follows; `None`
/// at the end.
pub(super) fn skip_white_space_and_measure_indent(
    buffer: &mut TextBuffer<'_>,
) -> Result<Option<usize>, DumpError> {
    let mut indent = 0;
    loop {
        let Some(byte) = buffer
            .peek_byte(0)
            .map_err(|error| dump_error_for_failed_read(buffer, error))?
        else {
            return Ok(None);
        };
        match byte {
            b' ' | b'\t' | b'\r' | b'\n' => {
                let rest = buffer.unconsumed_bytes();
                let is_blank = |byte: &&u8| matches!(**byte, b' ' | b'\t' | b'\r' | b'\n');
                let count = rest.iter().take_while(is_blank).count();
                indent = memchr::memrchr2(b'\n', b'\r', &rest[..count])
                    .map_or(indent + count, |last| count - last - 1);
                buffer.consume(count);
            }
            0xEF if has_byte_order_mark_at(buffer, 0)? => buffer.consume(3),
            _ => return Ok(Some(indent)),
        }
    }
}

/// Whether there is a byte order mark at an offset.
pub(super) fn has_byte_order_mark_at(buffer: &mut TextBuffer<'_>, offset: usize) -> Result<bool, DumpError> {
    buffer
        .peek_byte(offset + 2)
        .map_err(|error| dump_error_for_failed_read(buffer, error))?;
    Ok(buffer.unconsumed_bytes()[offset..].starts_with("\u{feff}".as_bytes()))
}

/// The current line without its line break and trailing spaces. A line longer than [`MAX_LINE`] may be incomplete.
pub(super) fn peek_current_line<'w>(buffer: &'w mut TextBuffer<'_>) -> Result<&'w [u8], DumpError> {
    let end = offset_after_line_end(buffer, MAX_LINE)?;
    let line = &buffer.unconsumed_bytes()[..end.min(buffer.unconsumed_bytes().len())];
    Ok(line.trim_ascii_end())
}

/// Whether the current line is the last and has no line break.
pub(super) fn is_last_line_without_break(buffer: &mut TextBuffer<'_>) -> Result<bool, DumpError> {
    let end = offset_after_line_end(buffer, MAX_LINE)?;
    Ok(end < MAX_LINE && !matches!(buffer.unconsumed_bytes()[..end].last(), Some(b'\n' | b'\r')))
}

/// Whether a line can be what is left of a YAML key or a `---` in a truncated file.
pub(super) fn may_be_truncated_yaml_key_or_separator(line: &[u8]) -> bool {
    line.iter()
        .all(|byte| byte.is_ascii_alphabetic() || *byte == b'-')
}

/// The offset after the current line's `\n` or `\r`. If there is none, the search ends with the text, or once
/// `max_bytes` are buffered.
pub(super) fn offset_after_line_end(
    buffer: &mut TextBuffer<'_>,
    max_bytes: usize,
) -> Result<usize, DumpError> {
    let mut looked = 0;
    loop {
        if let Some(end) = memchr::memchr2(b'\n', b'\r', &buffer.unconsumed_bytes()[looked..]) {
            return Ok(looked + end + 1);
        }
        looked = buffer.unconsumed_bytes().len();
        if looked >= max_bytes
            || !buffer
                .read_more_if_any()
                .map_err(|error| dump_error_for_failed_read(buffer, error))?
        {
            return Ok(looked);
        }
    }
}

pub(super) fn consume_line(buffer: &mut TextBuffer<'_>) -> Result<(), DumpError> {
    consume_line_in_chunks(buffer, |_| {})
}

/// Consumes a line of any length, and calls `on_chunk` with each chunk of it.
pub(super) fn consume_line_in_chunks(
    buffer: &mut TextBuffer<'_>,
    mut on_chunk: impl FnMut(&[u8]),
) -> Result<(), DumpError> {
    loop {
        let end = offset_after_line_end(buffer, MAX_LINE)?;
        on_chunk(&buffer.unconsumed_bytes()[..end]);
        let is_whole = matches!(buffer.unconsumed_bytes()[..end].last(), Some(b'\n' | b'\r'));
        buffer.consume(end);
        if is_whole
            || buffer
                .peek_byte(0)
                .map_err(|error| dump_error_for_failed_read(buffer, error))?
                .is_none()
        {
            return Ok(());
        }
    }
}

pub(super) fn is_yaml_document_separator(line: &[u8]) -> bool {
    [b"---".as_slice(), b"..."].iter().any(|mark| {
        line.strip_prefix(*mark)
            .is_some_and(|rest| rest.first().is_none_or(u8::is_ascii_whitespace))
    })
}
