//! Finds the end of a document that holds nothing of use, before it is parsed. A ticket often quotes a shortened
//! manifest beside the table of nodes, and no parser can find the end of that.

use super::lines::is_yaml_document_separator;
use super::node_table;
use crate::collect::dump::clues;
use crate::collect::dump::error::DumpError;
use crate::collect::dump::text_buffer::TextBuffer;
use crate::collect::dump::unpack::dump_error_for_failed_read;

/// The most bytes that are searched for the end of a document that was pasted into other text.
const LONGEST: usize = 16 << 10;
/// Words that show relevant content other than Nodes and Pods: a version, a Lease, a ClusterOperator or a k0s controller.
const OTHER_INPUTS: [&str; 5] = [
    "itVersion",
    "Server Version",
    "renewTime",
    "ClusterOperator",
    "ControlNode",
];

/// A block of pasted text: the lines from the start of a document up to the next code fence, command, `---` or table.
#[derive(Clone, Copy, Default)]
pub(super) struct PastedExcerpt {
    /// The offset in the file where the block ends, or where the search for its end stopped.
    pub(super) end: u64,
    /// Whether the block can be skipped: it really ends at `end`, and shows no Node, Pod or other relevant object.
    pub(super) is_other: bool,
}

impl PastedExcerpt {
    /// Finds the end of the pasted JSON or YAML snippet that starts at the buffer's first byte, and checks whether it
    /// mentions a Node, a Pod or anything else that the checks use.
    pub(super) fn scan_from_buffer_start(buffer: &mut TextBuffer<'_>) -> Result<Self, DumpError> {
        let has_more = buffer
            .peek_byte(LONGEST)
            .map_err(|error| dump_error_for_failed_read(buffer, error))?
            .is_some();
        let text = &buffer.unconsumed_bytes()[..buffer.unconsumed_bytes().len().min(LONGEST)];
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
                    || is_yaml_document_separator(line)
                    || line.starts_with(bare)
                        && node_table::lists_nodes_or_pods_if_shell_command(bare).is_some()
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
            end: buffer.consumed_byte_count() + length as u64,
            is_other: is_whole && !OTHER_INPUTS.iter().any(has) && !clues::seems_to_contain_node_or_pod(text),
        })
    }
}
