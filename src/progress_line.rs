//! The progress line on standard error. It is drawn only on a terminal, and a message replaces it.

use std::io::{self, Write};
use std::sync::{Mutex, PoisonError};

use indicatif::ProgressBar;

static LINE: Mutex<Option<ProgressBar>> = Mutex::new(None);

pub(crate) fn show_progress_line(text: String) {
    let _stderr = io::stderr().lock();
    let mut line = LINE.lock().unwrap_or_else(PoisonError::into_inner);
    let line = line.get_or_insert_with(ProgressBar::new_spinner);
    line.set_message(text);
    line.tick();
}

pub(crate) fn clear_progress_line() {
    let _stderr = io::stderr().lock();
    if let Some(line) = LINE.lock().unwrap_or_else(PoisonError::into_inner).take() {
        line.finish_and_clear();
    }
}

/// Standard error, which removes the progress line before each write.
pub(crate) struct Stderr;

impl Write for Stderr {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        let mut stderr = io::stderr().lock();
        clear_progress_line();
        stderr.write_all(bytes).map(|()| bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        io::stderr().flush()
    }
}
