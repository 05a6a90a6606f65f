//! Recognises the bytes that terminals and Windows shells put into a text: colour codes and UTF-16.

use std::borrow::Cow;

use super::error::{DumpError, InputPosition};

const ESCAPE: u8 = 0x1b;

/// The text without the sequences that colour it or set a terminal's title.
pub(super) fn without_ansi_escapes(text: &[u8]) -> Cow<'_, [u8]> {
    // anstream would also drop zero bytes, so a text without an escape character is returned unchanged.
    if !text.contains(&ESCAPE) {
        return Cow::Borrowed(text);
    }
    Cow::Owned(anstream::adapter::strip_bytes(text).into_vec())
}

/// Whether bytes start like ASCII text in UTF-16 with the low byte first, which is what Windows writes.
fn is_utf16(bytes: &[u8]) -> bool {
    let (units, _) = bytes.as_chunks::<2>();
    let is_ascii =
        |[low, high]: &[u8; 2]| *high == 0 && (low.is_ascii_graphic() || low.is_ascii_whitespace());
    units.len() >= 8 && units[..8].iter().all(is_ascii)
}

/// The error for a text that starts as UTF-16 in either byte order, and so had no byte order mark.
pub(super) fn utf16_without_bom_error(start: &[u8], at: InputPosition) -> Option<DumpError> {
    (is_utf16(start) || start.strip_prefix(&[0]).is_some_and(is_utf16)).then(|| DumpError::Syntax {
        at,
        expected: "UTF-8".to_owned(),
        found: "UTF-16 without a byte order mark: save the file as UTF-8".to_owned(),
    })
}

/// A more specific error for a syntax error at the start of this text, if terminal colour codes or UTF-16 caused it.
pub(super) fn colour_or_utf16_error(text_from_error: &[u8], at: InputPosition) -> Option<DumpError> {
    let near = &text_from_error[..text_from_error.len().min(64)];
    if near.first() == Some(&ESCAPE) {
        return Some(colour_codes_error(at));
    }
    // The byte order mark of appended UTF-16 has become two replacement characters, so the text may start a few bytes
    // later.
    let is_wide = (0..near.len().min(8)).any(|start| is_utf16(&near[start..]));
    is_wide.then(|| DumpError::Syntax {
        at,
        expected: "UTF-8".to_owned(),
        found: "UTF-16 in the middle of the file, as >> of Windows PowerShell appends it: write each command to a \
                file of its own, and give each with -f"
            .to_owned(),
    })
}

pub(super) fn colour_codes_error(at: InputPosition) -> DumpError {
    DumpError::Syntax {
        at,
        expected: "JSON or YAML".to_owned(),
        found: "the colour codes of a terminal: take the dump again without colours (plain kubectl, jq -M, yq -M)"
            .to_owned(),
    }
}

/// The error for text whose first byte is not valid in a UTF-8 text file.
pub(super) fn not_utf8_error(text_from_invalid_byte: &[u8], at: InputPosition) -> DumpError {
    colour_or_utf16_error(text_from_invalid_byte, at.clone()).unwrap_or_else(|| DumpError::Syntax {
        at,
        expected: "UTF-8 or UTF-16".to_owned(),
        found: format!(
            "the byte 0x{:02x}: save the file as UTF-8",
            text_from_invalid_byte.first().copied().unwrap_or_default()
        ),
    })
}
