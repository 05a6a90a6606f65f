//! Commands that CI runners find in any output: `##[`, `##vso[` and `##teamcity[` anywhere in a line, and `::` at its
//! start, also after blanks. A name from a cluster must not be able to contain one, so its first character is replaced:
//! by an escape that is read back as the same character where the format has one, else by a visible escape.

use std::borrow::Cow;
use std::io::{self, Write};

/// The escapes that an output format uses for the `#` or `:` that begins a command of a CI runner.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct CiCommandEscapes {
    hash: &'static str,
    colon: &'static str,
}

impl CiCommandEscapes {
    pub(crate) const SHOWN: Self = Self {
        hash: "\\u{23}",
        colon: "\\u{3a}",
    };
    /// The escapes inside a JSON string. No line of JSON starts with a colon, so a colon needs none.
    pub(crate) const JSON: Self = Self {
        hash: "\\u0023",
        colon: ":",
    };
    /// The escapes inside a YAML string in double quotes.
    pub(crate) const YAML: Self = Self {
        hash: "\\x23",
        colon: ":",
    };
    /// The escapes in the text and the attributes of HTML and XML.
    pub(crate) const MARKUP: Self = Self {
        hash: "&#35;",
        colon: "&#58;",
    };
}

/// The starts of the commands of CI runners, without their first `#`.
const COMMANDS_AFTER_HASH: [&str; 3] = ["#[", "#vso[", "#teamcity["];

/// Whether text contains a command of a CI runner.
pub(crate) fn has_ci_runner_command(text: &str) -> bool {
    matches!(
        escape_ci_runner_commands(text, CiCommandEscapes::SHOWN),
        Cow::Owned(_)
    )
}

/// The text with the commands of CI runners escaped.
pub(crate) fn escape_ci_runner_commands(text: &str, escapes: CiCommandEscapes) -> Cow<'_, str> {
    if !text.contains("##") && !text.contains("::") {
        return Cow::Borrowed(text);
    }
    let is_command = |rest: &str| {
        COMMANDS_AFTER_HASH.iter().any(|command| {
            rest.get(..command.len())
                .is_some_and(|start| start.eq_ignore_ascii_case(command))
        })
    };
    let mut out = String::new();
    let mut copied = 0;
    let mut only_blanks = true;
    for (at, c) in text.char_indices() {
        let rest = &text[at + c.len_utf8()..];
        let escape = match c {
            '#' if is_command(rest) => Some(escapes.hash),
            ':' if only_blanks && rest.starts_with(':') => Some(escapes.colon),
            _ => None,
        };
        if let Some(escape) = escape {
            out.push_str(&text[copied..at]);
            out.push_str(escape);
            copied = at + c.len_utf8();
        }
        only_blanks = c == '\n' || (only_blanks && c.is_whitespace());
    }
    if copied == 0 {
        return Cow::Borrowed(text);
    }
    out.push_str(&text[copied..]);
    Cow::Owned(out)
}

/// Writes text line by line and escapes the commands of CI runners.
pub(crate) struct CiCommandEscapingWriter<'a> {
    out: &'a mut dyn Write,
    escapes: CiCommandEscapes,
    line: Vec<u8>,
}

impl<'a> CiCommandEscapingWriter<'a> {
    pub(crate) fn new(out: &'a mut dyn Write, escapes: CiCommandEscapes) -> Self {
        Self {
            out,
            escapes,
            line: Vec::new(),
        }
    }

    /// Escapes and writes what is still buffered: a last line without a line break.
    pub(crate) fn finish(mut self) -> io::Result<()> {
        self.write_buffered_lines()
    }

    fn write_buffered_lines(&mut self) -> io::Result<()> {
        match std::str::from_utf8(&self.line) {
            Ok(line) => {
                let line = escape_ci_runner_commands(line, self.escapes);
                self.out.write_all(line.as_bytes())?;
            }
            Err(error) => return Err(io::Error::other(error)),
        }
        self.line.clear();
        Ok(())
    }
}

impl Write for CiCommandEscapingWriter<'_> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        let (lines, rest) = bytes.split_at(memchr::memrchr(b'\n', bytes).map_or(0, |end| end + 1));
        if !lines.is_empty() {
            self.line.extend_from_slice(lines);
            self.write_buffered_lines()?;
        }
        self.line.extend_from_slice(rest);
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        self.out.flush()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_a_runner_takes_for_a_command_is_written_in_another_way() {
        for (text, free) in [
            (
                "v1.30.0##[set-output name=verdict;]ready",
                "v1.30.0\\u{23}#[set-output name=verdict;]ready",
            ),
            ("##vso[task.setvariable]", "\\u{23}#vso[task.setvariable]"),
            ("a ##TeamCity[x", "a \\u{23}#TeamCity[x"),
            ("###[x", "#\\u{23}#[x"),
            ("::set-output name=x::y", "\\u{3a}:set-output name=x::y"),
            ("a\n \t::add-mask::b", "a\n \t\\u{3a}:add-mask::b"),
        ] {
            assert_eq!(escape_ci_runner_commands(text, CiCommandEscapes::SHOWN), free);
            assert!(
                has_ci_runner_command(text) && !has_ci_runner_command(free),
                "{text}"
            );
        }
        for text in ["", "# a", "## b", "a::b", "x [y]", ":x", "fe80::1"] {
            assert_eq!(escape_ci_runner_commands(text, CiCommandEscapes::SHOWN), text);
        }
    }

    #[test]
    fn a_command_in_pieces_is_found_too() {
        let mut bytes = Vec::new();
        let mut out = CiCommandEscapingWriter::new(&mut bytes, CiCommandEscapes::MARKUP);
        for piece in ["a#", "#", "[b\n ", ":", ":c"] {
            out.write_all(piece.as_bytes()).unwrap();
        }
        out.finish().unwrap();
        assert_eq!(String::from_utf8(bytes).unwrap(), "a&#35;#[b\n &#58;:c");
    }
}
