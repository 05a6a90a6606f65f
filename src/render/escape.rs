//! What each format escapes in addition to [`visible`], because its own syntax requires it (XML, HTML, Markdown, CSV).

use std::borrow::Cow;
use std::fmt::Write as _;
use std::io::{self, Write};

use serde::Serialize;

use crate::text::escape_chars_where;
pub use crate::text::{is_hostile, visible};

/// Converts `text` to ASCII, for other locales than UTF-8. Our own signs become words or ASCII signs; other characters
/// are escaped.
pub(crate) fn transliterate_to_ascii(text: &str) -> String {
    let mut plain = String::with_capacity(text.len());
    for c in text.chars() {
        match c {
            '\n' => plain.push('\n'),
            '·' => plain.push_str("--"),
            '–' | '─' => plain.push('-'),
            '→' => plain.push_str("->"),
            '×' => plain.push('x'),
            '≤' => plain.push_str("<="),
            '≥' => plain.push_str(">="),
            '…' => plain.push_str("..."),
            ' '..='~' => plain.push(c),
            _ => plain.extend(c.escape_default()),
        }
    }
    plain
}

/// Replaces unsafe characters in a JSON text by `\uXXXX`. The value is unchanged.
pub fn json(text: &str) -> Cow<'_, str> {
    escape_chars_where(text, needs_escape_in_json_or_yaml, |c, out| {
        for unit in c.encode_utf16(&mut [0; 2]) {
            write!(out, "\\u{unit:04x}").expect("a string takes every write");
        }
    })
}

/// Writes a value as a JSON document without building its text in memory.
pub(crate) fn write_json(value: &impl Serialize, out: &mut dyn Write) -> io::Result<()> {
    let mut out = escaping_writer(json, out);
    serde_json::to_writer_pretty(&mut out, value)?;
    out.write_all(b"\n")?;
    out.flush()
}

/// A writer that applies `escape` to what a serializer writes. Each write of the serializer is a whole string, or a
/// piece of one between two escapes. The buffer never splits one write, so no character is split.
pub(crate) fn escaping_writer(escape: fn(&str) -> Cow<'_, str>, out: &mut dyn Write) -> impl Write {
    io::BufWriter::new(EscapingWriter(out, escape))
}

struct EscapingWriter<'a>(&'a mut dyn Write, fn(&str) -> Cow<'_, str>);

impl Write for EscapingWriter<'_> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        // Nearly all of a report is printable ASCII. `fold` does not stop early, so it can test many bytes at once.
        if (bytes.iter()).fold(true, |is_plain, byte| {
            is_plain & matches!(byte, b' '..=b'~' | b'\n')
        }) {
            return self.0.write_all(bytes).map(|()| bytes.len());
        }
        let text = std::str::from_utf8(bytes).map_err(io::Error::other)?;
        self.0.write_all(self.1(text).as_bytes())?;
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        self.0.flush()
    }
}

/// Replaces unsafe characters in a YAML text by `\UXXXXXXXX`. The serializer must have put all of them in double quotes.
pub(crate) fn escape_unsafe_yaml_chars(text: &str) -> Cow<'_, str> {
    escape_chars_where(text, needs_escape_in_json_or_yaml, |c, out| {
        write!(out, "\\U{:08X}", u32::from(c)).expect("a string takes every write");
    })
}

/// Whether a character of a serialized document must be escaped. Line breaks stay: those in values are already escaped.
fn needs_escape_in_json_or_yaml(c: char) -> bool {
    is_hostile(c) && c != '\n'
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_plain_locale_gets_signs_it_can_show_and_the_rest_written_out() {
        assert_eq!(
            transliterate_to_ascii("1.36–1.37 now · a ×2 → b…"),
            "1.36-1.37 now -- a x2 -> b..."
        );
        assert_eq!(transliterate_to_ascii("é🚀"), "\\u{e9}\\u{1f680}");
    }

    #[test]
    fn escaped_json_is_the_same_value() {
        let value = serde_json::json!({"a": "x\u{202e}y\u{9b}\u{e0041}\u{1b}\u{7f}é"});
        let text = serde_json::to_string_pretty(&value).unwrap();
        let safe = json(&text);
        assert!(!safe.contains(|c| is_hostile(c) && c != '\n'), "{safe}");
        assert_eq!(serde_json::from_str::<serde_json::Value>(&safe).unwrap(), value);
    }
}
