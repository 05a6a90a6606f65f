//! State that the input and the output of a YAML parser share: how much text was read since the last event, and why
//! reading stopped. The parser owns its input, and the JSON reader its output.

use std::cell::{Cell, RefCell};

use crate::collect::dump::error::DumpError;

pub(super) struct SharedYamlState {
    failure: RefCell<Option<DumpError>>,
    /// How many bytes the YAML parser has read since its last event. This is limited, because the parser keeps a value
    /// in memory until it ends.
    pub(super) bytes: Cell<usize>,
    pub(super) members: Cell<TopLevelKeysSoFar>,
    /// How many more bytes YAML aliases may expand to.
    pub(super) aliases: Cell<usize>,
    /// Whether the YAML has a value that the support bundle tool Troubleshoot masked, such as `***HIDDEN***`. Its first
    /// stars were replaced with [`PLAIN_STARS`](super::text::PLAIN_STARS), so that the parser does not see an alias.
    pub(super) has_troubleshoot_mask: Cell<bool>,
    /// What ended the YAML document: a separator, other text or the end of the file.
    pub(super) end: Cell<YamlDocumentEnd>,
}

/// Which top-level keys a YAML document has had so far. They show whether it was truncated.
#[derive(Clone, Copy, Default)]
#[expect(
    clippy::struct_excessive_bools,
    reason = "each is a separate fact about the object"
)]
pub(super) struct TopLevelKeysSoFar {
    pub(super) has_kind: bool,
    /// Whether the object seems unfinished: it has `items` and no member after them, or nothing but an `apiVersion`.
    pub(super) is_open: bool,
    pub(super) has_items: bool,
    /// Whether `kind` followed `items`. If so, no item is missing, wherever the text ends.
    pub(super) has_kind_after_items: bool,
}

impl TopLevelKeysSoFar {
    /// Whether these keys show that the document was truncated. kubectl writes keys in alphabetical order, so a list
    /// that was truncated early has no `kind`. The lists of support bundles have no `kind` either, but `metadata` after
    /// their items.
    pub(super) const fn suggests_document_is_truncated(self) -> bool {
        !self.has_kind && self.is_open
    }
}

/// What ends a YAML document.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::collect::dump::stream) enum YamlDocumentEnd {
    /// A document separator: `---` or `...`.
    Separator,
    /// The YAML document is followed by text that is not YAML: a prompt, a code fence, logs or JSON.
    Text,
    /// The file ends after the document, with a line break.
    Last,
    /// The file ends after the document, without a line break.
    Unended,
}

impl SharedYamlState {
    /// The state at the start of a document; `alias_expansion_budget` is the size that its aliases may expand to.
    pub(super) fn new(alias_expansion_budget: usize) -> Self {
        Self {
            aliases: Cell::new(alias_expansion_budget),
            failure: RefCell::default(),
            bytes: Cell::default(),
            members: Cell::default(),
            has_troubleshoot_mask: Cell::default(),
            end: Cell::new(YamlDocumentEnd::Last),
        }
    }

    /// Stores an error from reading the YAML, unless an earlier one is stored.
    pub(super) fn record_failure(&self, error: DumpError) {
        self.failure.borrow_mut().get_or_insert(error);
    }

    pub(super) fn take_failure(&self) -> Option<DumpError> {
        self.failure.borrow_mut().take()
    }
}
