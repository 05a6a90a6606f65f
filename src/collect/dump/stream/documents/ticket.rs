//! Reads what a ticket has besides dumps: tables, shortened manifests, errors, and outputs that people take for a dump.

use super::Stream;
use crate::collect::dump::error::{At, DumpError};
use crate::collect::dump::objects::Unread;
use crate::collect::dump::signs::Sign;
use crate::collect::dump::stream::excerpt::Excerpt;
use crate::collect::dump::stream::failed_list::list_error;
use crate::collect::dump::stream::node_table::{self, Part};

/// A longer text is no ticket, and is not slowed down by the search for excerpts.
const LONGEST_TICKET: u64 = 1 << 20;

const DESCRIBED: &str =
    "the output of kubectl describe node, which is not read: use kubectl get nodes, best with -o json";
const WRAPPED: &str = "the table of kubectl get nodes with wrapped lines, as a mail program or a narrow terminal leaves \
                       it: send it as a file, or use kubectl get nodes -o json";

impl Stream<'_, '_, '_> {
    /// The result for the whole text. A broken excerpt is forgiven only beside a table, which shows that it is a ticket.
    pub(super) fn end(&mut self, read: Result<(), DumpError>) -> Result<(), DumpError> {
        if self.is_named && self.held.other_output == Some(DESCRIBED) && !self.objects.has_shown() {
            return Err(DumpError::NotObjects {
                at: At::start(self.buffer.file()),
                found: DESCRIBED,
            });
        }
        match self.broken_excerpt.take() {
            Some(error) if !self.has_row => Err(error),
            Some(error) => {
                self.objects
                    .warn(format!("a text without Nodes or Pods was skipped: {error}"));
                read
            }
            None => read,
        }
    }

    /// Reads the document that starts here, or skips it if it is a broken excerpt of something else.
    pub(super) fn document(
        &mut self,
        read: impl FnOnce(&mut Self) -> Result<(), DumpError>,
    ) -> Result<(), DumpError> {
        self.table.close();
        if !self.is_named || self.buffer.offset() > LONGEST_TICKET {
            return read(self);
        }
        if self.buffer.offset() >= self.excerpt.end {
            self.excerpt = Excerpt::of(self.buffer)?;
        }
        let (excerpt, start, useful) = (self.excerpt, self.buffer.offset(), self.objects.useful());
        let read = read(self);
        if !excerpt.is_other || self.objects.useful() > useful {
            return read;
        }
        let left = excerpt.end.checked_sub(self.buffer.offset());
        match (read, left.and_then(|left| usize::try_from(left).ok())) {
            (Err(error @ (DumpError::Syntax { .. } | DumpError::Cut { .. })), Some(left))
                if excerpt.end > start =>
            {
                self.broken_excerpt.get_or_insert(error);
                self.buffer.pass(left);
            }
            (read, _) => return read,
        }
        Ok(())
    }

    /// Takes what a line is to the table of nodes.
    pub(super) fn table_parts(&mut self, parts: Vec<Part>, at: &At) -> Result<(), DumpError> {
        for part in parts {
            match part {
                Part::Node(node) => {
                    self.has_row = true;
                    self.objects.row(&node.to_string(), at.clone())?;
                }
                Part::Wrapped if self.is_named => {
                    let (at, found) = (at.clone(), WRAPPED);
                    return Err(DumpError::NotObjects { at, found });
                }
                Part::Wrapped => self.objects.damaged_row(at),
                Part::Damage(at) => self.objects.damaged_row(&at),
                Part::NotUtf8(at) => self.objects.undecoded_row(&at),
            }
        }
        Ok(())
    }

    /// Looks at a line of other text for an error of kubectl, a command, and outputs that people take for a dump.
    pub(super) fn other_text(&mut self, text: &[u8], at: &At) -> Result<(), DumpError> {
        self.has_text = true;
        if let Some(message) = list_error(text) {
            self.objects.list_failed(&message, at);
        } else if let Some(is_list) = node_table::command(text) {
            self.objects.follows_list &= is_list;
        } else if let Some(name) = text.strip_prefix(b"Name:") {
            self.described = Some(String::from_utf8_lossy(name.trim_ascii()).into_owned());
        } else if text.starts_with(b"Kubelet Version:") || text.starts_with(b"Roles:  ") {
            self.held.other_output = Some(DESCRIBED);
            if let Some(name) = self.described.take() {
                self.objects.unread(Sign::Row(name), at, Unread::Line)?;
            }
        } else if text.starts_with(b"NAME ") || text.starts_with(b"NAMESPACE ") {
            let other = "a table other than that of kubectl get nodes";
            self.held.other_output.get_or_insert(other);
        }
        Ok(())
    }
}
