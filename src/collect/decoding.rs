//! Decodes UTF-8 and UTF-16 to text, for dumps and for small files.

use std::io::{self, Read};

use encoding_rs_io::DecodeReaderBytesBuilder;

use super::dump::DamagedArchiveError;

/// In a file that starts as UTF-16, this many code units in a row that each consist of two ASCII bytes show that it
/// continues as UTF-8. Fewer could be Chinese text.
const ASCII_RUN_OF_UTF8: usize = 24;

const MIXED_ENCODINGS: DamagedArchiveError = DamagedArchiveError(
    "it starts as UTF-16, and is cut or goes on as UTF-8: write each command to a file of its own, or save it as UTF-8",
);

/// Decodes UTF-8, or UTF-16 with a byte order mark, and removes the mark. An invalid byte becomes U+FFFD.
pub(crate) fn utf8_reader_from_utf8_or_utf16(bytes: impl Read) -> impl Read {
    DecodeReaderBytesBuilder::new()
        .encoding(Some(encoding_rs::UTF_8))
        .bom_override(true)
        .build(MixedEncodingGuard {
            bytes,
            bytes_read: 0,
            unit: [0; 2],
            is_utf8: false,
            ascii_run: 0,
            run_has_separator: false,
        })
}

/// A reader that fails if its input starts as UTF-16 and continues as UTF-8. The UTF-8 part would be decoded as Chinese
/// letters, and the nodes in it would be lost.
struct MixedEncodingGuard<R> {
    bytes: R,
    bytes_read: usize,
    /// The last two bytes that were read, which form one UTF-16 code unit.
    unit: [u8; 2],
    is_utf8: bool,
    /// How many of the last UTF-16 code units in a row consist of two ASCII bytes.
    ascii_run: usize,
    /// Whether the latest run of ASCII bytes, which suggests that the input has changed to UTF-8, has a colon or a line
    /// break.
    run_has_separator: bool,
}

impl<R: Read> Read for MixedEncodingGuard<R> {
    fn read(&mut self, into: &mut [u8]) -> io::Result<usize> {
        let mut count = self.bytes.read(into)?;
        // PowerShell writes only a byte order mark if there is no output. `encoding_rs_io` takes that for invalid UTF-8.
        if count == 0 && (2..4).contains(&self.bytes_read) && matches!(self.unit, [0xff, 0xfe] | [0xfe, 0xff])
        {
            count = (&self.unit[..1]).read(into)?;
        }
        for &byte in &into[..count] {
            (self.unit, self.bytes_read) = ([self.unit[1], byte], self.bytes_read + 1);
            self.is_utf8 |= self.bytes_read == 2 && !matches!(self.unit, [0xff, 0xfe] | [0xfe, 0xff]);
            if self.is_utf8 {
                break;
            }
            if self.bytes_read.is_multiple_of(2) {
                let is_narrow = self
                    .unit
                    .iter()
                    .all(|it| it.is_ascii_graphic() || it.is_ascii_whitespace());
                self.ascii_run = if is_narrow { self.ascii_run + 1 } else { 0 };
                self.run_has_separator =
                    is_narrow && (self.run_has_separator || self.unit.iter().any(|it| b":\n".contains(it)));
                if self.run_has_separator && self.ascii_run >= ASCII_RUN_OF_UTF8 {
                    return Err(MIXED_ENCODINGS.into());
                }
            }
        }
        let is_end_of_utf16 = count == 0 && !into.is_empty() && !self.is_utf8 && self.bytes_read > 2;
        if is_end_of_utf16
            && (!self.bytes_read.is_multiple_of(2) || self.ascii_run > 0 && self.unit[1] == b'\n')
        {
            return Err(MIXED_ENCODINGS.into());
        }
        Ok(count)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn decode(bytes: &[u8]) -> Option<String> {
        io::read_to_string(utf8_reader_from_utf8_or_utf16(bytes)).ok()
    }

    fn utf16_with_mark(text: &str, order: fn(u16) -> [u8; 2]) -> Vec<u8> {
        format!("\u{feff}{text}").encode_utf16().flat_map(order).collect()
    }

    #[test]
    fn text_in_any_language_is_read_in_both_orders() {
        let long = "😀".repeat(40_000);
        assert_eq!(decode(b"\xff\xfe").unwrap(), "\u{feff}");
        for text in [
            "{\"é😀\u{feff}\":1}",
            "节点上的版本: 上海\n",
            "done\n❯ ",
            &"节".repeat(40),
            &long,
        ] {
            for order in [u16::to_le_bytes, u16::to_be_bytes] {
                assert_eq!(decode(&utf16_with_mark(text, order)).as_deref(), Some(text));
            }
        }
        assert_eq!(decode(b"Jos\xe9\n").unwrap(), "Jos\u{fffd}\n");
    }

    #[test]
    fn utf8_after_utf16_is_refused() {
        let row = "node-9   Ready    <none>   3d    v1.30.1\nnode-10  Ready    <none>   3d    v1.30.1\nend";
        for appended in ["b-1\n", "b-10\n", row, &row[1..]] {
            for order in [u16::to_le_bytes, u16::to_be_bytes] {
                assert_eq!(
                    decode(&[&utf16_with_mark("a\n", order), appended.as_bytes()].concat()),
                    None,
                    "{appended}"
                );
            }
        }
    }
}
