//! Finds the end of a document that holds nothing of use, before it is parsed. A ticket often quotes a shortened
//! manifest beside the table of nodes, and no parser can find the end of that.

use super::lines::is_separator;
use super::node_table;
use crate::collect::dump::clues;
use crate::collect::dump::error::DumpError;
use crate::collect::dump::text_buffer::TextBuffer;
use crate::collect::dump::unpack::read_error;

/// The most bytes that are searched for the end of an excerpt.
const LONGEST: usize = 16 << 10;
/// Words that show an input that is read besides Nodes and Pods: a version, a Lease, an operator or a k0s controller.
const OTHER_INPUTS: [&str; 5] = [
    "itVersion",
    "Server Version",
    "renewTime",
    "ClusterOperator",
    "ControlNode",
];

/// The lines from a place up to the next code fence, command, separator or table.
#[derive(Clone, Copy, Default)]
pub(super) struct Excerpt {
    /// The offset in the text up to which the excerpt was examined.
    pub(super) end: u64,
    /// Whether the excerpt really ends at `end`, and has no clue of anything that is read.
    pub(super) is_other: bool,
}

impl Excerpt {
    /// The excerpt that starts at the buffer's first byte.
    pub(super) fn of(buffer: &mut TextBuffer<'_>) -> Result<Self, DumpError> {
        let has_more = buffer
            .peek_byte(LONGEST)
            .map_err(|error| read_error(buffer, error))?
            .is_some();
        let text = &buffer.rest()[..buffer.rest().len().min(LONGEST)];
        let (mut length, mut is_whole) = (0, !has_more);
        for (number, line) in text
            .split_inclusive(|byte| matches!(byte, b'\n' | b'\r'))
            .enumerate()
        {
            let bare = line.trim_ascii();
            let is_fence = [b"```".as_slice(), b"~~~", b"{code", b"{noformat"]
                .iter()
                .any(|it| bare.starts_with(it));
            let is_frame = || {
                is_fence
                    || is_separator(line)
                    || line.starts_with(bare) && node_table::command_lists_nodes_or_pods(bare).is_some()
            };
            if node_table::is_header_or_node_row(bare) || number > 0 && is_frame() {
                is_whole = true;
                break;
            }
            length += line.len();
        }
        let text = &text[..length];
        let has = |word: &&str| memchr::memmem::find(text, word.as_bytes()).is_some();
        Ok(Self {
            end: buffer.offset() + length as u64,
            is_other: is_whole && !OTHER_INPUTS.iter().any(has) && !clues::seems_to_hold_node_or_pod(text),
        })
    }
}
