//! Reads files that should be small: a kubeconfig, a token, certificates, a policy, waivers, a rollout list. The size is
//! limited, so that a device or a wrong file in their place does not fill the memory.

use std::fs::File;
use std::io::{self, Read};
use std::path::Path;

use super::decoding::utf8_reader_from_utf8_or_utf16;

/// The largest size of a file that is read, in bytes. A kubeconfig of ten thousand clusters is smaller.
const LARGEST: u64 = 64 << 20;

/// The first bytes of file types that people mistake for plain text, each with its error message.
const NOT_TEXT: [(&[u8], &str); 6] = [
    (
        b"PK\x03\x04",
        "it is a spreadsheet or a zip archive; save it as plain text",
    ),
    (
        b"\xd0\xcf\x11\xe0",
        "it is a spreadsheet or a Word document; save it as plain text",
    ),
    (b"{\\rtf", "it is rich text; save it as plain text"),
    (b"\x1f\x8b", "it is compressed with gzip; unpack it"),
    (b"\xff\xfe\0\0", "it is UTF-32; save it as UTF-8"),
    (b"\0\0\xfe\xff", "it is UTF-32; save it as UTF-8"),
];

pub(crate) fn read(path: impl AsRef<Path>) -> io::Result<Vec<u8>> {
    read_up_to_size_limit(File::open(path)?)
}

/// The text of a file in UTF-8, or in UTF-16 with a byte order mark, as Windows PowerShell writes it.
pub(crate) fn read_text(path: impl AsRef<Path>) -> io::Result<String> {
    read_text_from_reader(File::open(path)?)
}

/// Reads the text of a small file from a reader, like [`read_text`]. An error never quotes the file, which may hold
/// secrets.
pub(crate) fn read_text_from_reader(file: impl Read) -> io::Result<String> {
    decode_as_plain_text(&read_up_to_size_limit(file)?)
        .map_err(|cause| io::Error::new(io::ErrorKind::InvalidData, cause))
}

fn read_up_to_size_limit(file: impl Read) -> io::Result<Vec<u8>> {
    let mut bytes = Vec::new();
    file.take(LARGEST + 1).read_to_end(&mut bytes)?;
    if bytes.len() as u64 > LARGEST {
        return Err(io::Error::other(format!(
            "it is larger than {} MiB",
            LARGEST >> 20
        )));
    }
    Ok(bytes)
}

fn decode_as_plain_text(bytes: &[u8]) -> Result<String, String> {
    if let Some((_, cause)) = NOT_TEXT.iter().find(|(start, _)| bytes.starts_with(start)) {
        return Err((*cause).to_owned());
    }
    let text =
        io::read_to_string(utf8_reader_from_utf8_or_utf16(bytes)).map_err(|error| error.to_string())?;
    if let Some(at) = text.find('\0') {
        return Err(format!(
            "line {} has zero bytes: it is not text, or it is UTF-16 without a byte order mark, which >> of PowerShell \
             appends; save it as UTF-8",
            line_number_at(text.as_bytes(), at)
        ));
    }
    if let Some(at) = text.find("\x1b[") {
        let line = line_number_at(text.as_bytes(), at);
        return Err(format!(
            "line {line} has the colour codes of a terminal; write the file again without colour"
        ));
    }
    Ok(text.trim_start_matches('\u{feff}').to_owned())
}

fn line_number_at(bytes: &[u8], byte_offset: usize) -> usize {
    1 + memchr::memchr_iter(b'\n', &bytes[..byte_offset]).count()
}

/// Whether the path names something that another command cannot read again, such as `<(…)` or standard input.
pub(crate) fn is_pipe(path: &Path) -> bool {
    path == Path::new("/dev/stdin") || path != Path::new("/dev/null") && path.exists() && !path.is_file()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn utf8_and_utf16_give_the_same_text() {
        for bytes in [
            &b"\xc3\xa9\r\n"[..],
            b"\xef\xbb\xbf\xc3\xa9\r\n",
            b"\xff\xfe\xe9\0\r\0\n\0",
            b"\xfe\xff\0\xe9\0\r\0\n",
        ] {
            assert_eq!(read_text_from_reader(bytes).unwrap(), "é\r\n", "{bytes:?}");
        }
    }

    #[test]
    fn what_is_not_text_is_refused_with_the_cause() {
        for (bytes, cause) in [
            (&b"a\nb\0\n\0"[..], "line 2 has zero bytes"),
            (b"\x1b[32ma\x1b[0m\n", "line 1 has the colour codes"),
            (b"\xff\xfea\0\n\0b-1\n", "goes on as UTF-8"),
            (b"\xff\xfea\0\n", "is cut"),
            (b"\xff\xfe\0\0a\0\0\0", "UTF-32"),
            (b"PK\x03\x04", "spreadsheet"),
        ] {
            let error = read_text_from_reader(bytes).unwrap_err().to_string();
            assert!(error.contains(cause), "{bytes:?}: {error}");
        }
    }
}
