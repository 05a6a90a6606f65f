//! Keeps the evidence that a dump lacks Nodes or Pods. Whether it is a gap shows only when all inputs were read: another
//! file may have what one has lost.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use super::collector::ObjectCollector;
use super::kind::Kind;
use crate::collect::dump::clues::{self, Clue};
use crate::collect::dump::error::{At, DumpError};
use crate::inventory::component::is_component_namespace;
use crate::inventory::read_gap::{
    FilePlace, Malformed, ReadGap, Sample, Skipped, UnreadableObject, trimmed_excerpt_if_not_empty,
};
use crate::inventory::unlisted;

/// The kind of unread text in which a clue of a Node or a Pod was found.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(in crate::collect::dump) enum ClueSource {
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
    /// The lines of tables that may stand for unread rows, and consist only of bytes that are not UTF-8.
    undecoded: Sample<FilePlace>,
    /// The clues of Nodes and Pods in text that was not read, each with its first place in a file.
    clues: BTreeMap<(Arc<str>, Clue), (At, ClueSource)>,
    skipped: BTreeMap<Skipped, Sample<String>>,
    /// The gap for the first error of kubectl or the API server that followed Nodes or Pods.
    failed: Option<ReadGap>,
}

impl Losses {
    pub(super) fn clue_count(&self) -> usize {
        self.clues.len()
    }
}

/// Whether the message of an error may be about a list of Nodes or Pods. It is not if it names another resource, such
/// as `nodes.metrics.k8s.io` or `pods/log`, an object that does not exist, or a failed change.
pub(in crate::collect::dump) fn may_be_about_node_or_pod_list(message: &str) -> bool {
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
    pub(in crate::collect::dump) fn add_damaged_row(&mut self, at: &At) {
        self.count_node_or_pod_without_storing(Kind::Node);
        self.losses.lines.add(|| at.place());
    }

    pub(in crate::collect::dump) fn add_non_utf8_row(&mut self, at: &At) {
        self.count_node_or_pod_without_storing(Kind::Node);
        self.losses.undecoded.add(|| at.place());
    }

    /// Adds a clue of a Node or a Pod in a text that is not read. It becomes a gap unless that object is read elsewhere.
    pub(in crate::collect::dump) fn add_clue(
        &mut self,
        clue: Clue,
        at: &At,
        source: ClueSource,
    ) -> Result<(), DumpError> {
        if self.is_clue_of_unread_object(&clue) {
            let first = self.losses.clues.entry((Arc::clone(&at.file), clue));
            first.or_insert_with(|| (at.clone(), source));
        }
        self.check_object_cap(0)
    }

    /// Adds the clues of Nodes and Pods in a document of unknown form, or in an unknown part of a list.
    pub(in crate::collect::dump) fn add_clues_from_unknown_form(
        &mut self,
        text: &str,
        at: &At,
    ) -> Result<(), DumpError> {
        for clue in clues::find_node_and_pod_clues(text.as_bytes()) {
            self.nodes_and_pods += usize::from(clue.is_node_or_pod_object());
            self.useful += usize::from(clue.is_node_or_pod_object());
            self.add_clue(clue, at, ClueSource::Document)?;
        }
        Ok(())
    }

    /// Whether the object of a clue may be one that is checked, and has not been read.
    fn is_clue_of_unread_object(&self, clue: &Clue) -> bool {
        let is_node = |name: &String| self.nodes.has_seen(None, name);
        match clue {
            Clue::Node(names) => !names.iter().any(is_node),
            Clue::Row(name) | Clue::VersionRow(name) => !is_node(name),
            Clue::Pod(None) => true,
            Clue::Pod(Some((namespace, name))) => {
                is_component_namespace(Some(namespace), self.request.hosted.as_deref())
                    && !self.pods.has_seen(Some(namespace), name)
            }
        }
    }

    /// Adds a file that may hold Nodes or Pods, and was not read.
    pub(in crate::collect::dump) fn add_skipped_file(&mut self, name: &str, why: Skipped) {
        let files = self.losses.skipped.entry(why).or_default();
        files.add(|| trimmed_excerpt_if_not_empty(name).unwrap_or_default());
    }

    /// Adds an error of kubectl or of the API server. It is a gap if it follows Nodes or Pods.
    pub(in crate::collect::dump) fn add_list_error(&mut self, message: &str, at: &At) {
        self.has_error = true;
        if self.follows_list {
            self.losses.failed.get_or_insert_with(|| ReadGap::ListFailed {
                at: Some(at.place()),
                message: trimmed_excerpt_if_not_empty(message),
            });
        }
    }

    /// Adds the gaps, after the rows of tables became Nodes. `was_table_read` if a table of nodes was read, and
    /// `is_table_used` if any Node depends on one; otherwise the Node objects are used, and damage in a table is no
    /// gap.
    pub(super) fn add_gaps_for_unread_text(&mut self, was_table_read: bool, is_table_used: bool) {
        let mut lines = std::mem::take(&mut self.losses.lines);
        let mut undecoded = std::mem::take(&mut self.losses.undecoded);
        if !is_table_used {
            (lines, undecoded) = Default::default();
        }
        let mut missed: Vec<(At, ClueSource, Clue)> = std::mem::take(&mut self.losses.clues)
            .into_iter()
            .map(|((_, clue), (at, text))| (at, text, clue))
            .filter(|(.., clue)| {
                self.is_clue_of_unread_object(clue)
                    && (was_table_read || !matches!(clue, Clue::VersionRow(_)))
            })
            .collect();
        missed.sort();
        let mut files = BTreeSet::new();
        for (at, text, clue) in missed {
            match text {
                ClueSource::Line => lines.add(|| at.place()),
                ClueSource::Document => {
                    let (kind, object) = unreadable_object_from_clue(clue, &at);
                    self.add_unreadable_objects(kind, Sample::from_iter([object]));
                }
                ClueSource::File(why) if files.insert(Arc::clone(&at.file)) => {
                    self.add_skipped_file(&at.file, why);
                }
                ClueSource::File(_) => {}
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
            .chain(self.unlisted_nodes_gap(is_table_used));
        self.gaps.extend(causes);
    }

    /// The gap for nodes that pods run on, but that have no Node object. The pods of a saved file are left out, because
    /// `save` has already recorded that gap where it applies.
    fn unlisted_nodes_gap(&self, is_table_used: bool) -> Option<ReadGap> {
        if self.nodes.len() == 0 || self.request.hosted.is_some() {
            return None;
        }
        let saved = self.saved.as_ref().map(|(_, at)| &at.file);
        let pods = self.pods.iter().filter(|(_, at)| Some(&at.file) != saved);
        let unreadable = self.broken[Kind::Node as usize].first();
        let is_listed = |name: &str| {
            self.nodes.has_seen(None, name)
                || unreadable.iter().any(|node| node.name.as_deref() == Some(name))
        };
        let others = self.shown_nodes.iter().map(String::as_str);
        let nodes = unlisted::find_unlisted_nodes(pods.map(|(pod, _)| pod), others, is_listed);
        unlisted::unlisted_gap_of_dump(nodes, self.nodes.len(), is_table_used)
    }
}

/// The kind and the unreadable object to report for a clue in a document of unknown form.
fn unreadable_object_from_clue(clue: Clue, at: &At) -> (Kind, UnreadableObject) {
    let (kind, namespace, name) = match clue {
        Clue::Node(mut names) => (Kind::Node, None, names.pop().filter(|_| names.is_empty())),
        Clue::Row(name) | Clue::VersionRow(name) => (Kind::Node, None, Some(name)),
        Clue::Pod(pod) => {
            let (namespace, name) = pod.unzip();
            (Kind::Pod, namespace, name)
        }
    };
    let object = UnreadableObject {
        namespace,
        name: name.filter(|name| !name.is_empty()),
        malformed: Malformed::Field {
            member: "form".to_owned(),
            detail: trimmed_excerpt_if_not_empty(
                "it is wrapped, quoted or edited; give it as kubectl prints it",
            ),
        },
        at: Some(at.place()),
    };
    (kind, object)
}
