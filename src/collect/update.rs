//! The updates that are reported while a live cluster is watched or polled.

use std::time::Instant;

/// An update about a cluster that is watched or polled. Each `Instant` is the time up to which all changes are included.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Update<C> {
    /// The cluster's current state, after it was listed or has changed, and the time up to which it includes all changes.
    Changed(C, Instant),
    Unchanged(Instant),
    /// The cluster cannot be watched, and is listed repeatedly instead. The text is the reason.
    Polling(String),
    /// Changes may be missing until the next [`Changed`](Self::Changed). The text is the reason.
    Stale(String),
}

impl<C> Update<C> {
    pub fn map<D>(self, change: impl FnOnce(C) -> D) -> Update<D> {
        match self {
            Self::Changed(cluster, as_of) => Update::Changed(change(cluster), as_of),
            Self::Unchanged(as_of) => Update::Unchanged(as_of),
            Self::Polling(why) => Update::Polling(why),
            Self::Stale(why) => Update::Stale(why),
        }
    }
}
