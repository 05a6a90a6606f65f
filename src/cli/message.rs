//! Messages on standard error: warnings, and the error that ends a run, with its causes in one line and a hint on the
//! next. Everything in them that comes from a cluster or a file is escaped.

use std::fmt::Write as _;
use std::io::Write as _;

use crate::ci_commands::{CiCommandEscapes, escape_ci_runner_commands};
pub(super) use crate::judge::Error as Failure;
use crate::progress_line::Stderr;
use crate::render::escape::{transliterate_to_ascii, visible};

/// The exit code when the cluster could not be judged.
pub(super) const FAILED: u8 = 1;

/// The text of the error that ends a run: `error: …`, and the hint on a line of its own.
fn failure_text(failure: &Failure) -> String {
    let mut text = format!("error: {}\n", failure.message_in_one_line());
    if let Some(hint) = failure.advice() {
        let _ = writeln!(text, "{}", escape_controls_except_line_breaks(hint));
    }
    text
}

/// Prints the error that ends the run.
pub(super) fn print_failure(failure: &Failure) {
    write_to_stderr(&failure_text(failure));
}

/// Makes a panic end the run like every other failure: with a hint, and without a report.
pub(super) fn install_panic_hook() {
    std::panic::set_hook(Box::new(|panic| {
        let payload = panic.payload();
        let text = payload.downcast_ref::<String>().map(String::as_str);
        let said = text.or_else(|| payload.downcast_ref::<&str>().copied());
        let place = panic.location().map_or_default(ToString::to_string);
        print_failure(&internal_error(said.unwrap_or("no message"), &place));
        #[expect(
            clippy::exit,
            reason = "a panic in any thread ends the run; nothing may judge on"
        )]
        std::process::exit(i32::from(FAILED));
    }));
}

/// The error for a panic: a bug in this program, with a hint on where to report it.
fn internal_error(panic_message: &str, source_location: &str) -> Failure {
    Failure::new("internal error, no verdict")
        .with_cause(format!("{panic_message} ({source_location})"))
        .hint(format!(
            "Please report it: {}/issues (attach the dump, if there is one: kubectl skew save FILE --redact -f DUMP)",
            env!("CARGO_PKG_REPOSITORY")
        ))
}

/// Prints a warning in one line.
pub(super) fn warn(message: &str) {
    write_to_stderr(&format!("Warning: {}\n", visible(message)));
}

/// A writer to standard error that puts the name of the cluster before each line. It is used when several clusters are
/// read at once.
pub(super) struct PrefixedStderr {
    name: String,
    line: Vec<u8>,
}

impl PrefixedStderr {
    pub(super) fn new(cluster_name: &str) -> Self {
        Self {
            name: visible(cluster_name).into_owned(),
            line: Vec::new(),
        }
    }
}

impl std::io::Write for PrefixedStderr {
    fn write(&mut self, bytes: &[u8]) -> std::io::Result<usize> {
        self.line.extend_from_slice(bytes);
        while let Some(end) = self.line.iter().position(|byte| *byte == b'\n') {
            let line: Vec<u8> = self.line.drain(..=end).collect();
            write_to_stderr(&format!("{}: {}", self.name, String::from_utf8_lossy(&line)));
        }
        Ok(bytes.len())
    }

    fn flush(&mut self) -> std::io::Result<()> {
        Ok(())
    }
}

/// Prints a line on standard error, such as a note for which the format on standard output has no place.
pub(super) fn print_note_to_stderr(line: &str, allows_utf8: bool) {
    let line = visible(line);
    if allows_utf8 {
        write_to_stderr(&format!("{line}\n"));
    } else {
        write_to_stderr(&format!("{}\n", transliterate_to_ascii(&line)));
    }
}

/// Writes to standard error. If it is closed, nothing can be reported.
fn write_to_stderr(text: &str) {
    let text = escape_ci_runner_commands(text, CiCommandEscapes::SHOWN);
    let _ = Stderr.write_all(text.as_bytes());
}

/// Escapes every character that could move the cursor or be invisible. Our own line breaks stay.
pub(super) fn escape_controls_except_line_breaks(text: &str) -> String {
    let lines: Vec<_> = text.split('\n').map(visible).collect();
    lines.join("\n")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_internal_error_says_where_to_report_it() {
        let text = failure_text(&internal_error("index out of bounds", "src/x.rs:1:2"));
        assert!(text.starts_with("error: internal error, no verdict: index out of bounds (src/x.rs:1:2)\n"));
        assert!(text.contains("/issues"), "{text}");
    }

    #[test]
    fn a_chain_is_printed_once_with_its_hint() {
        let failure = Failure::new("cannot read a.json: no such file")
            .with_cause("no such file")
            .with_cause("deeper")
            .hint("check the path");
        assert_eq!(
            failure_text(&failure),
            "error: cannot read a.json: no such file: deeper\ncheck the path\n"
        );
    }

    #[test]
    fn what_could_move_a_terminal_is_escaped() {
        assert_eq!(
            escape_controls_except_line_breaks("a\u{1b}[2Jb\r\u{202e}\nc"),
            "a\\u{1b}[2Jb\\r\\u{202e}\nc"
        );
    }
}
