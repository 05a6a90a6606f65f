//! Reads what the text of a support ticket has besides dumps: tables, shortened manifests, errors, and outputs that
//! people take for a dump.

use super::Stream;
use crate::collect::dump::clues::Clue;
use crate::collect::dump::error::{At, DumpError};
use crate::collect::dump::objects::ClueSource;
use crate::collect::dump::stream::excerpt::Excerpt;
use crate::collect::dump::stream::failed_list::node_or_pod_list_error_message;
use crate::collect::dump::stream::node_table::{self, Part};

/// The longest text, in bytes, that is treated as a support ticket. Beyond it, the slow search for broken excerpts is
/// skipped.
const LONGEST_TICKET: u64 = 1 << 20;

const DESCRIBE_OUTPUT: &str =
    "the output of kubectl describe node, which is not read: use kubectl get nodes, best with -o json";
const WRAPPED_TABLE: &str = "the table of kubectl get nodes with wrapped lines, as a mail program or a narrow terminal leaves \
                       it: send it as a file, or use kubectl get nodes -o json";

impl Stream<'_, '_, '_> {
    /// The result for the whole text. A broken excerpt is only a warning if the text also has a table of nodes, which
    /// shows that it is a support ticket; otherwise it is an error.
    pub(super) fn report_broken_excerpt_or_describe_output(
        &mut self,
        read_result: Result<(), DumpError>,
    ) -> Result<(), DumpError> {
        if self.is_given_directly
            && self.held.other_output == Some(DESCRIBE_OUTPUT)
            && !self.objects.text_has_node_or_pod()
        {
            return Err(DumpError::NotObjects {
                at: At::start(self.buffer.file()),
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

    /// Reads the document that starts here, or skips it if it is a broken excerpt of something else.
    pub(super) fn read_or_skip_document(
        &mut self,
        read: impl FnOnce(&mut Self) -> Result<(), DumpError>,
    ) -> Result<(), DumpError> {
        self.table.close();
        if !self.is_given_directly || self.buffer.offset() > LONGEST_TICKET {
            return read(self);
        }
        if self.buffer.offset() >= self.excerpt.end {
            self.excerpt = Excerpt::of(self.buffer)?;
        }
        let (excerpt, start, useful) = (
            self.excerpt,
            self.buffer.offset(),
            self.objects.useful_object_count(),
        );
        let read = read(self);
        if !excerpt.is_other || self.objects.useful_object_count() > useful {
            return read;
        }
        let left = excerpt.end.checked_sub(self.buffer.offset());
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

    /// Adds what one line of a table of nodes gave: a node, or the place of a damaged row.
    pub(super) fn add_nodes_and_damage_from_table_line(
        &mut self,
        parts: Vec<Part>,
        at: &At,
    ) -> Result<(), DumpError> {
        for part in parts {
            match part {
                Part::Node(node) => {
                    self.has_row = true;
                    self.objects.add_table_row(&node.to_string(), at.clone())?;
                }
                Part::Wrapped if self.is_given_directly => {
                    let (at, found) = (at.clone(), WRAPPED_TABLE);
                    return Err(DumpError::NotObjects { at, found });
                }
                Part::Wrapped => self.objects.add_damaged_row(at),
                Part::Damage(at) => self.objects.add_damaged_row(&at),
                Part::NotUtf8(at) => self.objects.add_non_utf8_row(&at),
            }
        }
        Ok(())
    }

    /// Looks at a line of other text for an error of kubectl, a command, and outputs that people take for a dump.
    pub(super) fn record_hints_from_non_document_line(
        &mut self,
        text: &[u8],
        at: &At,
    ) -> Result<(), DumpError> {
        self.has_text = true;
        if let Some(message) = node_or_pod_list_error_message(text) {
            self.objects.add_list_error(&message, at);
        } else if let Some(is_list) = node_table::command_lists_nodes_or_pods(text) {
            self.objects.follows_list &= is_list;
        } else if let Some(name) = text.strip_prefix(b"Name:") {
            self.described = Some(String::from_utf8_lossy(name.trim_ascii()).into_owned());
        } else if text.starts_with(b"Kubelet Version:") || text.starts_with(b"Roles:  ") {
            self.held.other_output = Some(DESCRIBE_OUTPUT);
            if let Some(name) = self.described.take() {
                self.objects.add_clue(Clue::Row(name), at, ClueSource::Line)?;
            }
        } else if text.starts_with(b"NAME ") || text.starts_with(b"NAMESPACE ") {
            let other = "a table other than that of kubectl get nodes";
            self.held.other_output.get_or_insert(other);
        }
        Ok(())
    }
}
