//! The cause of a gap without any name, place or text from a file.

use super::names::{RedactedNames, one_of};
use crate::inventory::cause::Cause;
use crate::inventory::read_gap::Sample;

impl RedactedNames {
    pub(super) fn cause(&self, cause: &Cause) -> Cause {
        match cause {
            Cause::TableLines { lines } => Cause::TableLines {
                lines: counted(lines),
            },
            Cause::ListFailed { at: _, message: _ } => Cause::ListFailed {
                at: None,
                message: None,
            },
            Cause::FilesSkipped { why, files } => Cause::FilesSkipped {
                why: *why,
                files: counted(files),
            },
            Cause::SavedNodesLost { listed, held } => Cause::SavedNodesLost {
                listed: *listed,
                held: *held,
            },
            Cause::UnlistedNodes { nodes, required } => Cause::UnlistedNodes {
                nodes: nodes.iter().map(|name| self.node_name(name)).collect(),
                required: *required,
            },
            Cause::OlderHosts { nodes } => Cause::OlderHosts {
                nodes: nodes.iter().map(|name| self.node_name(name)).collect(),
            },
            Cause::LostZero { key, minor } => Cause::LostZero {
                key: one_of(&["from", "to", "serverFrom", "serverTo"], key, "key"),
                minor: *minor,
            },
        }
    }
}

/// Only the number of a sample.
fn counted<T>(sample: &Sample<T>) -> Sample<T> {
    let mut counted = Sample::default();
    counted.total = sample.total();
    counted
}
