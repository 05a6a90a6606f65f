//! Messages on standard error while a cluster is read: the server's warnings, requests at `-v=6` and above, and the
//! progress. Secrets are masked in all of them.

use std::collections::BTreeSet;
use std::io::{self, Write};
use std::sync::{Mutex, MutexGuard, PoisonError};

use jiff::Timestamp;

use crate::ci_commands::{Escapes, escape_ci_runner_commands};
use crate::collect::masking::{Masker, SecretString};
use crate::progress_line;
use crate::text::excerpt;

/// The most warnings that are shown. A server may send a different warning with every answer.
const MOST_WARNINGS: usize = 100;

/// The output for warnings, logged requests and progress, shared by all reads. Usually it is standard error.
pub struct Console {
    verbosity: i32,
    state: Mutex<ConsoleState>,
}

struct ConsoleState {
    out: Box<dyn Write + Send>,
    warned: BTreeSet<String>,
    masker: Masker,
    shows_progress: bool,
}

impl Console {
    /// A console that writes to standard error.
    pub fn stderr(verbosity: i32) -> Self {
        let console = Self::to(verbosity, Box::new(progress_line::Stderr));
        console.state().shows_progress = true;
        console
    }

    /// A console that writes to `out`, and shows no progress.
    pub fn to(verbosity: i32, out: Box<dyn Write + Send>) -> Self {
        Self {
            verbosity,
            state: Mutex::new(ConsoleState {
                out,
                warned: BTreeSet::new(),
                masker: Masker::default(),
                shows_progress: false,
            }),
        }
    }

    /// Whether `-v` is at least this level.
    pub(crate) fn is_enabled(&self, verbosity: i32) -> bool {
        self.verbosity >= verbosity
    }

    /// Adds secrets to mask.
    pub(crate) fn add_secrets(&self, secrets: impl IntoIterator<Item = SecretString>) {
        self.state().masker.add(secrets);
    }

    /// A masker for the credentials that are known so far.
    pub(crate) fn masker(&self) -> Masker {
        self.state().masker.clone()
    }

    /// Masks secrets in a text from outside, since a server may repeat what it was sent.
    pub(crate) fn mask(&self, text: &str) -> String {
        self.state().masker.mask(text)
    }

    /// Shows a warning once.
    pub(crate) fn warn(&self, text: &str) {
        let mut state = self.state();
        let text = excerpt(&state.masker.mask(text));
        if state.warned.len() < MOST_WARNINGS && state.warned.insert(text.clone()) {
            state.write_line(&format!("Warning: {text}"));
        }
    }

    /// Logs a line about a request if `-v` is at least this level.
    pub(crate) fn log(&self, verbosity: i32, text: &str) {
        if self.is_enabled(verbosity) {
            self.state()
                .write_line(&format!("[{:.3}] {text}", Timestamp::now()));
        }
    }

    /// Shows the progress, on a terminal only.
    pub(crate) fn show_progress(&self, text: String) {
        if self.state().shows_progress {
            progress_line::show(text);
        }
    }

    /// Discards all further output, because the full-screen view uses the terminal.
    pub(crate) fn silence(&self) {
        self.clear_progress();
        let mut state = self.state();
        state.out = Box::new(io::sink());
        state.shows_progress = false;
    }

    /// Removes the progress from the terminal.
    pub(crate) fn clear_progress(&self) {
        if self.state().shows_progress {
            progress_line::clear();
        }
    }

    fn state(&self) -> MutexGuard<'_, ConsoleState> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl ConsoleState {
    fn write_line(&mut self, text: &str) {
        let text = self.masker.mask(text);
        let text = escape_ci_runner_commands(&text, Escapes::SHOWN);
        // A closed stderr does not end the run.
        let _ = self.out.write_all(format!("{text}\n").as_bytes());
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::sync::Arc;

    #[derive(Clone, Default)]
    struct Buffer(Arc<Mutex<Vec<u8>>>);

    impl Write for Buffer {
        fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
            self.0.lock().unwrap().write(bytes)
        }
        fn flush(&mut self) -> io::Result<()> {
            Ok(())
        }
    }

    fn logged(verbosity: i32, write: impl FnOnce(&Console)) -> String {
        let buffer = Buffer::default();
        write(&Console::to(verbosity, Box::new(buffer.clone())));
        let logged = buffer.0.lock().unwrap().clone();
        String::from_utf8(logged).unwrap()
    }

    #[test]
    fn a_warning_is_shown_once_and_escaped() {
        let logged = logged(0, |console| {
            console.warn("old \u{1b}[31mapi");
            console.warn("old \u{1b}[31mapi");
            console.warn("older api");
        });
        assert_eq!(logged, "Warning: old \\u{1b}[31mapi\nWarning: older api\n");
    }

    #[test]
    fn warnings_do_not_go_on_for_ever() {
        let logged = logged(0, |console| {
            (0..1_000).for_each(|number| console.warn(&format!("no {number}")));
        });
        assert_eq!(logged.lines().count(), MOST_WARNINGS);
    }

    #[test]
    fn requests_are_shown_from_their_level_on_and_without_secrets() {
        let write = |console: &Console| {
            console.add_secrets([SecretString::new("t0ken"), SecretString::new("x")]);
            console.log(6, "\"Response\" url=https://x?t0ken");
        };
        assert_eq!(logged(5, write), "");
        assert!(logged(6, write).ends_with("\"Response\" url=https://x?<masked>\n"));
        logged(0, |console| {
            console.add_secrets([SecretString::new("t0ken")]);
            assert_eq!(console.mask("no t0ken"), "no <masked>");
        });
    }
}
