//! The error of the entry point and of the command line.

use std::fmt;

use crate::collect::error_chain::{error_and_its_causes, join_messages_without_repeats};
use crate::inventory::assumption::AssumeError;
use crate::render::escape::visible;

/// Why there is no verdict: a cluster or file that cannot be read at all, or an option that does not fit it.
///
/// Bad news about a cluster is never an error, and neither is a read that was refused. Both are in the result.
#[derive(Clone, Debug)]
pub struct Error {
    /// The error and its causes, from the outermost to the innermost.
    chain: Vec<String>,
    hint: Option<String>,
}

impl Error {
    pub(crate) fn new(message: impl Into<String>) -> Self {
        Self {
            chain: vec![message.into()],
            hint: None,
        }
    }

    /// Converts an error, and keeps the chain of its sources.
    pub(crate) fn from_error(error: &(dyn std::error::Error + 'static)) -> Self {
        let chain = error_and_its_causes(error).map(ToString::to_string).collect();
        Self { chain, hint: None }
    }

    /// The error for a value of `flag` that does not fit the cluster.
    pub(super) fn for_unmatched_selector(flag: &str, error: &AssumeError) -> Self {
        let hint = match error {
            AssumeError::Contradiction { .. } => {
                "correct the version, or select only what was not read; for a what-if, leave --preflight out"
            }
            _ => "a selector is node/NAME, pool/NAME, a label KEY=VALUE, or with --assume a component",
        };
        Self::new(flag).with_cause(error.to_string()).hint(hint)
    }

    /// Adds a cause.
    #[must_use]
    pub(crate) fn with_cause(mut self, cause: impl Into<String>) -> Self {
        self.chain.push(cause.into());
        self
    }

    /// Adds a hint that tells the user what to type next.
    #[must_use]
    pub(crate) fn hint(mut self, hint: impl Into<String>) -> Self {
        self.hint = Some(hint.into());
        self
    }

    /// A hint that tells the user what to do about the error, in terms of commands and flags.
    pub fn advice(&self) -> Option<&str> {
        self.hint.as_deref()
    }

    /// The error message and its causes in one line, without the line breaks that a path or a name may contain.
    pub(crate) fn message_in_one_line(&self) -> String {
        visible(&join_messages_without_repeats(&self.chain)).into_owned()
    }

    /// The error message and its causes in one line, followed by the hint if there is one.
    pub(crate) fn message_with_hint(&self) -> String {
        match &self.hint {
            Some(hint) => format!("{}; {hint}", self.message_in_one_line()),
            None => self.message_in_one_line(),
        }
    }
}

impl fmt::Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.message_in_one_line())
    }
}

impl std::error::Error for Error {}
