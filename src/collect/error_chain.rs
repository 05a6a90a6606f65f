//! The causes of an error.

use std::error::Error;
use std::io;

/// An error and its causes. `io::Error::source` skips the error that it wraps, so the wrapped error is taken out here.
pub(crate) fn error_and_its_causes<'a>(
    error: &'a (dyn Error + 'static),
) -> impl Iterator<Item = &'a (dyn Error + 'static)> {
    std::iter::successors(Some(error), |error| direct_cause(*error))
}

fn direct_cause<'a>(error: &'a (dyn Error + 'static)) -> Option<&'a (dyn Error + 'static)> {
    match error.downcast_ref::<io::Error>().and_then(io::Error::get_ref) {
        Some(wrapped) => Some(wrapped),
        None => error.source(),
    }
}

/// Joins error messages into one line, from the outermost to the innermost. Many libraries repeat their cause in their
/// own message, so repetitions are left out.
pub(crate) fn join_messages_without_repeats(messages: impl IntoIterator<Item = impl ToString>) -> String {
    let mut kept: Vec<String> = Vec::new();
    for message in messages.into_iter().map(|message| message.to_string()) {
        if !kept.iter().any(|earlier| earlier.contains(&message)) {
            kept.push(message);
        }
    }
    kept.join(": ")
}

/// The message of the innermost cause of an error.
pub(crate) fn innermost_message(error: &(dyn Error + 'static)) -> String {
    error_and_its_causes(error).last().unwrap_or(error).to_string()
}
