//! Keeps the evidence that a dump lacks Nodes or Pods. Whether it is a gap shows only when all inputs were read: another
//! file may have what one has lost.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use super::collector::ObjectCollector;
use super::kind::Kind;
use crate::collect::dump::error::{At, DumpError};
use crate::collect::dump::signs::{self, Sign};
use crate::inventory::component::is_component_namespace;
use crate::inventory::read_gap::{FilePlace, Malformed, ReadGap, Sample, Skipped, UnreadableObject, bounded};
use crate::inventory::unlisted;

/// What kind of text a sign is in.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(in crate::collect::dump) enum Unread {
    /// A line between the documents of a text.
    Line,
    /// A document of unknown form. It does not show whether its objects are current or complete.
    Document,
    File(Skipped),
}

#[derive(Default)]
pub(super) struct Losses {
    /// The lines of tables that may stand for rows which were not read.
    lines: Sample<FilePlace>,
    /// The same for those that have only bytes that are not UTF-8.
    undecoded: Sample<FilePlace>,
    /// The signs in what was not read, each with its first place in a file.
    signs: BTreeMap<(Arc<str>, Sign), (At, Unread)>,
    skipped: BTreeMap<Skipped, Sample<String>>,
    /// The first error after a list.
    failed: Option<ReadGap>,
}

impl Losses {
    pub(super) fn signs(&self) -> usize {
        self.signs.len()
    }
}

/// Whether the message of an error may be about a list of Nodes or Pods. It is not if it names another resource, such
/// as `nodes.metrics.k8s.io` or `pods/log`, an object that does not exist, or a failed change.
pub(in crate::collect::dump) fn is_about_list(message: &str) -> bool {
    let is_listed = |resource: &str| matches!(resource, "nodes" | "pods");
    let (subject, rest) = message.split_once(' ').unwrap_or_default();
    let has_subject = rest.starts_with("is forbidden") || rest.starts_with('"');
    // `cannot get resource "pods/log"`, and `(get nodes.metrics.k8s.io)` or `( pods/log NAME)` at the end.
    let named = ["resource \"", "(get ", "( "].iter().filter_map(|start| {
        let (_, rest) = message.split_once(start)?;
        rest.split(['"', ' ', ')']).next()
    });
    let is_absent =
        rest.ends_with("\" not found") || message.starts_with("the server could not find the requested");
    let is_change = message.starts_with("error when ");
    !is_absent && !is_change && named.chain(has_subject.then_some(subject)).all(is_listed)
}

impl ObjectCollector<'_> {
    pub(in crate::collect::dump) fn damaged_row(&mut self, at: &At) {
        self.found(Kind::Node);
        self.losses.lines.add(|| at.place());
    }

    pub(in crate::collect::dump) fn undecoded_row(&mut self, at: &At) {
        self.found(Kind::Node);
        self.losses.undecoded.add(|| at.place());
    }

    /// Adds a sign in a text that is not read. It is a gap unless its object is read elsewhere.
    pub(in crate::collect::dump) fn unread(
        &mut self,
        sign: Sign,
        at: &At,
        text: Unread,
    ) -> Result<(), DumpError> {
        if self.is_missed(&sign) {
            let first = self.losses.signs.entry((Arc::clone(&at.file), sign));
            first.or_insert_with(|| (at.clone(), text));
        }
        self.check_count(0)
    }

    /// Adds the signs in a document of unknown form, or in such a part of a list.
    pub(in crate::collect::dump) fn unknown_form(&mut self, text: &str, at: &At) -> Result<(), DumpError> {
        for sign in signs::of(text.as_bytes()) {
            self.shown += usize::from(sign.is_object());
            self.useful += usize::from(sign.is_object());
            self.unread(sign, at, Unread::Document)?;
        }
        Ok(())
    }

    /// Whether the object of a sign may be one that is checked, and has not been read.
    fn is_missed(&self, sign: &Sign) -> bool {
        let is_node = |name: &String| self.nodes.knows(None, name);
        match sign {
            Sign::Node(names) => !names.iter().any(is_node),
            Sign::Row(name) | Sign::VersionRow(name) => !is_node(name),
            Sign::Pod(None) => true,
            Sign::Pod(Some((namespace, name))) => {
                is_component_namespace(Some(namespace), self.request.hosted.as_deref())
                    && !self.pods.knows(Some(namespace), name)
            }
        }
    }

    /// Adds a file that may hold Nodes or Pods, and was not read.
    pub(in crate::collect::dump) fn skipped(&mut self, name: &str, why: Skipped) {
        let files = self.losses.skipped.entry(why).or_default();
        files.add(|| bounded(name).unwrap_or_default());
    }

    /// Adds an error of kubectl or of the API server. It is a gap if it follows Nodes or Pods.
    pub(in crate::collect::dump) fn list_failed(&mut self, message: &str, at: &At) {
        self.has_error = true;
        if self.follows_list {
            self.losses.failed.get_or_insert_with(|| ReadGap::ListFailed {
                at: Some(at.place()),
                message: bounded(message),
            });
        }
    }

    /// Adds the gaps, after the rows of tables became Nodes. `has_rows` if a table of nodes was read, and `has_table` if
    /// any Node depends on one; else the objects say more than a damaged table beside them.
    pub(super) fn add_losses(&mut self, has_rows: bool, has_table: bool) {
        let mut lines = std::mem::take(&mut self.losses.lines);
        let mut undecoded = std::mem::take(&mut self.losses.undecoded);
        if !has_table {
            (lines, undecoded) = Default::default();
        }
        let mut missed: Vec<(At, Unread, Sign)> = std::mem::take(&mut self.losses.signs)
            .into_iter()
            .map(|((_, sign), (at, text))| (at, text, sign))
            .filter(|(.., sign)| self.is_missed(sign) && (has_rows || !matches!(sign, Sign::VersionRow(_))))
            .collect();
        missed.sort();
        let mut files = BTreeSet::new();
        for (at, text, sign) in missed {
            match text {
                Unread::Line => lines.add(|| at.place()),
                Unread::Document => {
                    let (kind, object) = wrapped(sign, &at);
                    self.broken(kind, Sample::from_iter([object]));
                }
                Unread::File(why) if files.insert(Arc::clone(&at.file)) => self.skipped(&at.file, why),
                Unread::File(_) => {}
            }
        }
        let Losses { skipped, failed, .. } = std::mem::take(&mut self.losses);
        let skipped = skipped
            .into_iter()
            .map(|(why, files)| ReadGap::FilesSkipped { why, files });
        let causes = [(lines, false), (undecoded, true)]
            .into_iter()
            .filter(|(lines, _)| !lines.is_empty())
            .map(|(lines, not_utf8)| ReadGap::TableLines { lines, not_utf8 })
            .chain(failed)
            .chain(skipped)
            .chain(self.unlisted_nodes(has_table));
        self.gaps.extend(causes);
    }

    /// The nodes that only their pods show. `save` has done this for its own file, where it applies.
    fn unlisted_nodes(&self, has_table: bool) -> Option<ReadGap> {
        if self.nodes.len() == 0 || self.request.hosted.is_some() {
            return None;
        }
        let saved = self.saved.as_ref().map(|(_, at)| &at.file);
        let pods = self.pods.iter().filter(|(_, at)| Some(&at.file) != saved);
        let unreadable = self.broken[Kind::Node as usize].first();
        let is_listed = |name: &str| {
            self.nodes.knows(None, name) || unreadable.iter().any(|node| node.name.as_deref() == Some(name))
        };
        let others = self.shown_nodes.iter().map(String::as_str);
        let nodes = unlisted::nodes(pods.map(|(pod, _)| pod), others, is_listed);
        unlisted::of_dump(nodes, self.nodes.len(), has_table)
    }
}

/// The object of a sign in a document of unknown form.
fn wrapped(sign: Sign, at: &At) -> (Kind, UnreadableObject) {
    let (kind, namespace, name) = match sign {
        Sign::Node(mut names) => (Kind::Node, None, names.pop().filter(|_| names.is_empty())),
        Sign::Row(name) | Sign::VersionRow(name) => (Kind::Node, None, Some(name)),
        Sign::Pod(pod) => {
            let (namespace, name) = pod.unzip();
            (Kind::Pod, namespace, name)
        }
    };
    let object = UnreadableObject {
        namespace,
        name: name.filter(|name| !name.is_empty()),
        malformed: Malformed::Field {
            member: "form".to_owned(),
            detail: bounded("it is wrapped, quoted or edited; give it as kubectl prints it"),
        },
        at: Some(at.place()),
    };
    (kind, object)
}
