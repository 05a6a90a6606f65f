//! Reads what the text of a support ticket has besides dumps: tables, shortened manifests, errors, and outputs that
//! people take for a dump.

use super::MixedTextReader;
use crate::collect::dump::clues::NodeOrPodClue;
use crate::collect::dump::error::{DumpError, InputPosition};
use crate::collect::dump::objects::ClueSource;
use crate::collect::dump::stream::excerpt::PastedExcerpt;
use crate::collect::dump::stream::failed_list::node_or_pod_list_error_message;
use crate::collect::dump::stream::node_table::{self, TableLineFinding};

/// An invalid JSON or YAML snippet without relevant objects, as a support ticket may quote one, is skipped only within
/// this many bytes from the start of a file, because the search for its end is slow.
const LONGEST_TICKET: u64 = 1 << 20;

const DESCRIBE_OUTPUT: &str =
    "the output of kubectl describe node, which is not read: use kubectl get nodes, best with -o json";
const WRAPPED_TABLE: &str = "the table of kubectl get nodes with wrapped lines, as a mail program or a narrow terminal leaves \
                       it: send it as a file, or use kubectl get nodes -o json";

impl MixedTextReader<'_, '_, '_> {
    /// The final result of reading a file. A broken, irrelevant document that was skipped is only a warning if the file
    /// also has a table of nodes, which shows that it is a support ticket; otherwise it is an error. So is a file that
    /// `-f` names and that has only `kubectl describe node` output.
    pub(super) fn apply_end_of_file_checks(
        &mut self,
        read_result: Result<(), DumpError>,
    ) -> Result<(), DumpError> {
        if self.is_named_on_command_line
            && self.held.other_output == Some(DESCRIBE_OUTPUT)
            && !self.objects.current_file_has_node_or_pod()
        {
            return Err(DumpError::NotObjects {
                at: InputPosition::start_of_file(self.buffer.file_name()),
                found: DESCRIBE_OUTPUT,
            });
        }
        match self.broken_excerpt.take() {
            Some(error) if !self.has_row => Err(error),
            Some(error) => {
                self.objects
                    .warn(format!("a text without Nodes or Pods was skipped: {error}"));
                read_result
            }
            None => read_result,
        }
    }

    /// Reads the document that starts here with `read`. If it is broken and has nothing relevant, like a shortened
    /// manifest in a support ticket, it is skipped.
    pub(super) fn read_document_or_skip_broken_excerpt(
        &mut self,
        read_document: impl FnOnce(&mut Self) -> Result<(), DumpError>,
    ) -> Result<(), DumpError> {
        self.table.end_current_table();
        if !self.is_named_on_command_line || self.buffer.consumed_byte_count() > LONGEST_TICKET {
            return read_document(self);
        }
        if self.buffer.consumed_byte_count() >= self.excerpt.end {
            self.excerpt = PastedExcerpt::scan_from_buffer_start(self.buffer)?;
        }
        let (excerpt, start, useful) = (
            self.excerpt,
            self.buffer.consumed_byte_count(),
            self.objects.relevant_objects_found_so_far(),
        );
        let read = read_document(self);
        if !excerpt.is_other || self.objects.relevant_objects_found_so_far() > useful {
            return read;
        }
        let left = excerpt.end.checked_sub(self.buffer.consumed_byte_count());
        match (read, left.and_then(|left| usize::try_from(left).ok())) {
            (Err(error @ (DumpError::Syntax { .. } | DumpError::Cut { .. })), Some(left))
                if excerpt.end > start =>
            {
                self.broken_excerpt.get_or_insert(error);
                self.buffer.consume(left);
            }
            (read, _) => return read,
        }
        Ok(())
    }

    /// Records what one line of a `kubectl get nodes` table gave: a node, or the position of a damaged row.
    pub(super) fn record_node_table_line(
        &mut self,
        findings: Vec<TableLineFinding>,
        at: &InputPosition,
    ) -> Result<(), DumpError> {
        for part in findings {
            match part {
                TableLineFinding::Node(node) => {
                    self.has_row = true;
                    self.objects
                        .add_node_from_table_row(&node.to_string(), at.clone())?;
                }
                TableLineFinding::Wrapped if self.is_named_on_command_line => {
                    let (at, found) = (at.clone(), WRAPPED_TABLE);
                    return Err(DumpError::NotObjects { at, found });
                }
                TableLineFinding::Wrapped => self.objects.record_damaged_node_table_row(at),
                TableLineFinding::Damage(at) => self.objects.record_damaged_node_table_row(&at),
                TableLineFinding::NotUtf8(at) => self.objects.record_non_utf8_node_table_row(&at),
            }
        }
        Ok(())
    }

    /// Checks a line outside any document for a kubectl error, a kubectl command, or unsupported output such as that of
    /// `kubectl describe`.
    pub(super) fn scan_line_for_kubectl_output(
        &mut self,
        line: &[u8],
        at: &InputPosition,
    ) -> Result<(), DumpError> {
        self.has_text = true;
        if let Some(message) = node_or_pod_list_error_message(line) {
            self.objects.record_failed_list_request(&message, at);
        } else if let Some(is_list) = node_table::lists_nodes_or_pods_if_shell_command(line) {
            self.objects.follows_list &= is_list;
        } else if let Some(name) = line.strip_prefix(b"Name:") {
            self.described = Some(String::from_utf8_lossy(name.trim_ascii()).into_owned());
        } else if line.starts_with(b"Kubelet Version:") || line.starts_with(b"Roles:  ") {
            self.held.other_output = Some(DESCRIBE_OUTPUT);
            if let Some(name) = self.described.take() {
                self.objects
                    .record_possibly_missed_object(NodeOrPodClue::Row(name), at, ClueSource::Line)?;
            }
        } else if line.starts_with(b"NAME ") || line.starts_with(b"NAMESPACE ") {
            let other = "a table other than that of kubectl get nodes";
            self.held.other_output.get_or_insert(other);
        }
        Ok(())
    }
}
