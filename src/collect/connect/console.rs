//! Messages on standard error while a cluster is read: the server's warnings, requests at `-v=6` and above, and the
//! progress. Secrets are masked in all of them.

use std::collections::BTreeSet;
use std::io::{self, Write};
use std::sync::{Mutex, MutexGuard, PoisonError};

use jiff::Timestamp;

use crate::ci_commands::{CiCommandEscapes, escape_ci_runner_commands};
use crate::collect::masking::{SecretMasker, SecretString};
use crate::progress_line;
use crate::text::short_escaped_excerpt;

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
    masker: SecretMasker,
    shows_progress: bool,
}

impl Console {
    /// A console that writes to standard error.
    pub fn stderr(verbosity: i32) -> Self {
        let console = Self::to(verbosity, Box::new(progress_line::Stderr));
        console.lock_state().shows_progress = true;
        console
    }

    /// A console that writes to `out`, and shows no progress.
    pub fn to(verbosity: i32, out: Box<dyn Write + Send>) -> Self {
        Self {
            verbosity,
            state: Mutex::new(ConsoleState {
                out,
                warned: BTreeSet::new(),
                masker: SecretMasker::default(),
                shows_progress: false,
            }),
        }
    }

    /// Whether `-v` is at least this level.
    pub(crate) fn is_verbosity_at_least(&self, level: i32) -> bool {
        self.verbosity >= level
    }

    /// Adds credentials that are masked in all further output of this console.
    pub(crate) fn add_secrets_to_mask(&self, secrets: impl IntoIterator<Item = SecretString>) {
        self.lock_state().masker.add(secrets);
    }

    /// A masker for the credentials that are known so far.
    pub(crate) fn credential_masker(&self) -> SecretMasker {
        self.lock_state().masker.clone()
    }

    /// Masks secrets in a text from outside, since a server may repeat what it was sent.
    pub(crate) fn mask_credentials(&self, text: &str) -> String {
        self.lock_state().masker.mask(text)
    }

    /// Prints a warning, unless the same one was printed before.
    pub(crate) fn warn_once(&self, text: &str) {
        let mut state = self.lock_state();
        let text = short_escaped_excerpt(&state.masker.mask(text));
        if state.warned.len() < MOST_WARNINGS && state.warned.insert(text.clone()) {
            state.write_line(&format!("Warning: {text}"));
        }
    }

    /// Prints a log line with the time, if `-v` is at least `min_verbosity`.
    pub(crate) fn log(&self, min_verbosity: i32, text: &str) {
        if self.is_verbosity_at_least(min_verbosity) {
            self.lock_state()
                .write_line(&format!("[{:.3}] {text}", Timestamp::now()));
        }
    }

    /// Shows `text` as the progress line, if the console writes to a terminal.
    pub(crate) fn show_progress(&self, text: String) {
        if self.lock_state().shows_progress {
            progress_line::show_progress_line(text);
        }
    }

    /// Discards all further output, because the full-screen view of `-i` uses the terminal.
    pub(crate) fn discard_further_output(&self) {
        self.clear_progress();
        let mut state = self.lock_state();
        state.out = Box::new(io::sink());
        state.shows_progress = false;
    }

    /// Removes the progress from the terminal.
    pub(crate) fn clear_progress(&self) {
        if self.lock_state().shows_progress {
            progress_line::clear_progress_line();
        }
    }

    fn lock_state(&self) -> MutexGuard<'_, ConsoleState> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl ConsoleState {
    fn write_line(&mut self, text: &str) {
        let text = self.masker.mask(text);
        let text = escape_ci_runner_commands(&text, CiCommandEscapes::SHOWN);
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
            console.warn_once("old \u{1b}[31mapi");
            console.warn_once("old \u{1b}[31mapi");
            console.warn_once("older api");
        });
        assert_eq!(logged, "Warning: old \\u{1b}[31mapi\nWarning: older api\n");
    }

    #[test]
    fn warnings_do_not_go_on_for_ever() {
        let logged = logged(0, |console| {
            (0..1_000).for_each(|number| console.warn_once(&format!("no {number}")));
        });
        assert_eq!(logged.lines().count(), MOST_WARNINGS);
    }

    #[test]
    fn requests_are_shown_from_their_level_on_and_without_secrets() {
        let write = |console: &Console| {
            console.add_secrets_to_mask([SecretString::new("t0ken"), SecretString::new("x")]);
            console.log(6, "\"Response\" url=https://x?t0ken");
        };
        assert_eq!(logged(5, write), "");
        assert!(logged(6, write).ends_with("\"Response\" url=https://x?<masked>\n"));
        logged(0, |console| {
            console.add_secrets_to_mask([SecretString::new("t0ken")]);
            assert_eq!(console.mask_credentials("no t0ken"), "no <masked>");
        });
    }
}
