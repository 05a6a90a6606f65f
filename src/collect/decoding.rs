//! Bytes become text here, for dumps and small files alike.

use std::io::{self, Read};

use encoding_rs_io::DecodeReaderBytesBuilder;

use super::dump::Damage;

/// This many units in a row whose bytes are both ASCII are not Chinese, but UTF-8.
const NARROW_RUN: usize = 24;

const MIXED: Damage = Damage(
    "it starts as UTF-16, and is cut or goes on as UTF-8: write each command to a file of its own, or save it as UTF-8",
);

/// The text of UTF-8, or of UTF-16 with a byte order mark, without the mark. An invalid byte becomes U+FFFD.
pub(crate) fn decoded(bytes: impl Read) -> impl Read {
    DecodeReaderBytesBuilder::new()
        .encoding(Some(encoding_rs::UTF_8))
        .bom_override(true)
        .build(Unmixed {
            bytes,
            seen: 0,
            unit: [0; 2],
            is_utf8: false,
            run: 0,
            is_line: false,
        })
}

/// Refuses UTF-16 that goes on as UTF-8. The rest would be decoded as Chinese letters, and its nodes would be lost.
struct Unmixed<R> {
    bytes: R,
    seen: usize,
    /// The last two bytes.
    unit: [u8; 2],
    is_utf8: bool,
    /// How many of the last units are two bytes of ASCII, and whether one has a colon or a line break.
    run: usize,
    is_line: bool,
}

impl<R: Read> Read for Unmixed<R> {
    fn read(&mut self, into: &mut [u8]) -> io::Result<usize> {
        let mut count = self.bytes.read(into)?;
        // The library takes a mark alone, which PowerShell writes for no output, for invalid UTF-8.
        if count == 0 && (2..4).contains(&self.seen) && matches!(self.unit, [0xff, 0xfe] | [0xfe, 0xff]) {
            count = (&self.unit[..1]).read(into)?;
        }
        for &byte in &into[..count] {
            (self.unit, self.seen) = ([self.unit[1], byte], self.seen + 1);
            self.is_utf8 |= self.seen == 2 && !matches!(self.unit, [0xff, 0xfe] | [0xfe, 0xff]);
            if self.is_utf8 {
                break;
            }
            if self.seen.is_multiple_of(2) {
                let is_narrow = self
                    .unit
                    .iter()
                    .all(|it| it.is_ascii_graphic() || it.is_ascii_whitespace());
                self.run = if is_narrow { self.run + 1 } else { 0 };
                self.is_line = is_narrow && (self.is_line || self.unit.iter().any(|it| b":\n".contains(it)));
                if self.is_line && self.run >= NARROW_RUN {
                    return Err(MIXED.into());
                }
            }
        }
        let is_end_of_utf16 = count == 0 && !into.is_empty() && !self.is_utf8 && self.seen > 2;
        if is_end_of_utf16 && (!self.seen.is_multiple_of(2) || self.run > 0 && self.unit[1] == b'\n') {
            return Err(MIXED.into());
        }
        Ok(count)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(bytes: &[u8]) -> Option<String> {
        io::read_to_string(decoded(bytes)).ok()
    }

    fn wide(text: &str, order: fn(u16) -> [u8; 2]) -> Vec<u8> {
        format!("\u{feff}{text}").encode_utf16().flat_map(order).collect()
    }

    #[test]
    fn text_in_any_language_is_read_in_both_orders() {
        let long = "😀".repeat(40_000);
        assert_eq!(read(b"\xff\xfe").unwrap(), "\u{feff}");
        for text in [
            "{\"é😀\u{feff}\":1}",
            "节点上的版本: 上海\n",
            "done\n❯ ",
            &"节".repeat(40),
            &long,
        ] {
            for order in [u16::to_le_bytes, u16::to_be_bytes] {
                assert_eq!(read(&wide(text, order)).as_deref(), Some(text));
            }
        }
        assert_eq!(read(b"Jos\xe9\n").unwrap(), "Jos\u{fffd}\n");
    }

    #[test]
    fn utf8_after_utf16_is_refused() {
        let row = "node-9   Ready    <none>   3d    v1.30.1\nnode-10  Ready    <none>   3d    v1.30.1\nend";
        for appended in ["b-1\n", "b-10\n", row, &row[1..]] {
            for order in [u16::to_le_bytes, u16::to_be_bytes] {
                assert_eq!(
                    read(&[&wide("a\n", order), appended.as_bytes()].concat()),
                    None,
                    "{appended}"
                );
            }
        }
    }
}
