//! State that the input and the output of a YAML parser share: how much text was read since the last event, and why
//! reading stopped. The parser owns its input, and the JSON reader its output.

use std::cell::{Cell, RefCell};

use crate::collect::dump::error::DumpError;

pub(super) struct Progress {
    failure: RefCell<Option<DumpError>>,
    /// The bytes that the parser has read since its last event. It keeps a value in memory until the value ends.
    pub(super) bytes: Cell<usize>,
    pub(super) members: Cell<Members>,
    /// The size that aliases may still expand to.
    pub(super) aliases: Cell<usize>,
    /// Whether the text has a mask of Troubleshoot, whose stars were replaced with
    /// [`PLAIN_STARS`](super::text::PLAIN_STARS) for the parser.
    pub(super) has_troubleshoot_mask: Cell<bool>,
    /// What follows the document.
    pub(super) end: Cell<End>,
}

/// Which members the root object has had.
#[derive(Clone, Copy, Default)]
#[expect(
    clippy::struct_excessive_bools,
    reason = "each is a separate fact about the object"
)]
pub(super) struct Members {
    pub(super) has_kind: bool,
    /// Whether the object seems unfinished: it has `items` and no member after them, or nothing but an `apiVersion`.
    pub(super) is_open: bool,
    pub(super) has_items: bool,
    /// Whether `kind` followed `items`. If so, no item is missing, wherever the text ends.
    pub(super) has_kind_after_items: bool,
}

impl Members {
    /// Whether the text ends before the object does. kubectl writes keys in alphabetical order, so a text that was cut
    /// early has no kind yet. The lists of support bundles have no kind at all, but metadata after their items.
    pub(super) const fn indicate_truncated_object(self) -> bool {
        !self.has_kind && self.is_open
    }
}

/// What follows a document.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::collect::dump::stream) enum End {
    /// A document separator: `---` or `...`.
    Separator,
    /// Something that is not YAML: a prompt, a code fence, logs, JSON.
    Text,
    /// The file ends after the document, with a line break.
    Last,
    /// The file ends after the document, without a line break.
    Unended,
}

impl Progress {
    /// The state at the start of a document; `alias_expansion_budget` is the size that its aliases may expand to.
    pub(super) fn new(alias_expansion_budget: usize) -> Self {
        Self {
            aliases: Cell::new(alias_expansion_budget),
            failure: RefCell::default(),
            bytes: Cell::default(),
            members: Cell::default(),
            has_troubleshoot_mask: Cell::default(),
            end: Cell::new(End::Last),
        }
    }

    /// Keeps the first error.
    pub(super) fn record_failure(&self, error: DumpError) {
        self.failure.borrow_mut().get_or_insert(error);
    }

    pub(super) fn take_failure(&self) -> Option<DumpError> {
        self.failure.borrow_mut().take()
    }
}
