//! Keeps the evidence that a dump lacks Nodes or Pods. Whether it is a gap shows only when all inputs were read: another
//! file may have what one has lost.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use super::collector::ObjectCollector;
use super::kind::SupportedKind;
use crate::collect::dump::clues::{self, NodeOrPodClue};
use crate::collect::dump::error::{DumpError, InputPosition};
use crate::inventory::component::is_component_namespace;
use crate::inventory::read_gap::{
    FilePlace, Malformed, ReadGap, Sample, Skipped, UnreadableObject, trimmed_excerpt_if_not_empty,
};
use crate::inventory::unlisted;

/// Where a sign of a Node or a Pod was found in input that was not parsed.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(in crate::collect::dump) enum ClueSource {
    /// A line of plain text between the JSON or YAML documents of a file.
    Line,
    /// A document that is no recognized Kubernetes object, such as a wrapper around objects. It does not show whether
    /// those are current or complete.
    Document,
    File(Skipped),
}

#[derive(Default)]
pub(super) struct MissingObjectEvidence {
    /// The positions of damaged lines in `kubectl get nodes` tables. Each may stand for nodes that are missing.
    lines: Sample<FilePlace>,
    /// The positions of lines in `kubectl get nodes` tables that have only invalid UTF-8. Each may stand for omitted nodes.
    undecoded: Sample<FilePlace>,
    /// The signs of Nodes and Pods in text that was not parsed, each with its first position in a file.
    clues: BTreeMap<(Arc<str>, NodeOrPodClue), (InputPosition, ClueSource)>,
    skipped: BTreeMap<Skipped, Sample<String>>,
    /// The missing data to report for the first error of kubectl or the API server that followed Nodes or Pods in a file.
    failed: Option<ReadGap>,
}

impl MissingObjectEvidence {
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
    pub(in crate::collect::dump) fn record_damaged_node_table_row(&mut self, at: &InputPosition) {
        self.count_node_or_pod_without_storing(SupportedKind::Node);
        self.losses.lines.add(|| at.to_file_place());
    }

    pub(in crate::collect::dump) fn record_non_utf8_node_table_row(&mut self, at: &InputPosition) {
        self.count_node_or_pod_without_storing(SupportedKind::Node);
        self.losses.undecoded.add(|| at.to_file_place());
    }

    /// Records a sign of a Node or a Pod in text that is not parsed. The object is reported as missing unless it is
    /// read elsewhere in the input.
    pub(in crate::collect::dump) fn record_possibly_missed_object(
        &mut self,
        clue: NodeOrPodClue,
        at: &InputPosition,
        source: ClueSource,
    ) -> Result<(), DumpError> {
        if self.mentions_relevant_object_not_collected(&clue) {
            let first = self.losses.clues.entry((Arc::clone(&at.file), clue));
            first.or_insert_with(|| (at.clone(), source));
        }
        self.fail_if_objects_exceed_memory_cap(0)
    }

    /// Records the signs of Nodes and Pods in JSON that is no recognized object, or in an unknown field of a list.
    pub(in crate::collect::dump) fn record_objects_in_unrecognized_json(
        &mut self,
        text: &str,
        at: &InputPosition,
    ) -> Result<(), DumpError> {
        for clue in clues::find_node_and_pod_clues(text.as_bytes()) {
            self.nodes_and_pods += usize::from(clue.is_node_or_pod_object());
            self.useful += usize::from(clue.is_node_or_pod_object());
            self.record_possibly_missed_object(clue, at, ClueSource::Document)?;
        }
        Ok(())
    }

    /// Whether a Node or a Pod that unparsed text mentions may matter to the skew check, and was not read from elsewhere.
    fn mentions_relevant_object_not_collected(&self, clue: &NodeOrPodClue) -> bool {
        let is_node = |name: &String| self.nodes.contains_even_if_ignored(None, name);
        match clue {
            NodeOrPodClue::Node(names) => !names.iter().any(is_node),
            NodeOrPodClue::Row(name) | NodeOrPodClue::VersionRow(name) => !is_node(name),
            NodeOrPodClue::Pod(None) => true,
            NodeOrPodClue::Pod(Some((namespace, name))) => {
                is_component_namespace(Some(namespace), self.request.hosted.as_deref())
                    && !self.pods.contains_even_if_ignored(Some(namespace), name)
            }
        }
    }

    /// Adds a file that may hold Nodes or Pods, and was not read.
    pub(in crate::collect::dump) fn add_skipped_file(&mut self, name: &str, why: Skipped) {
        let files = self.losses.skipped.entry(why).or_default();
        files.add(|| trimmed_excerpt_if_not_empty(name).unwrap_or_default());
    }

    /// Records an error message of kubectl or the API server. If it follows Nodes or Pods, their list is reported as
    /// incomplete.
    pub(in crate::collect::dump) fn record_failed_list_request(&mut self, message: &str, at: &InputPosition) {
        self.has_error = true;
        if self.follows_list {
            self.losses.failed.get_or_insert_with(|| ReadGap::ListFailed {
                at: Some(at.to_file_place()),
                message: trimmed_excerpt_if_not_empty(message),
            });
        }
    }

    /// Reports missing data for the Nodes and Pods that skipped or damaged input may have contained. Call it after the
    /// rows of `kubectl get nodes` tables were added as Nodes. A damaged row counts only if `nodes_come_from_table`,
    /// because otherwise the Node objects are used.
    pub(super) fn report_skipped_input_as_missing_data(
        &mut self,
        input_has_kubectl_node_table: bool,
        nodes_come_from_table: bool,
    ) {
        let mut lines = std::mem::take(&mut self.losses.lines);
        let mut undecoded = std::mem::take(&mut self.losses.undecoded);
        if !nodes_come_from_table {
            (lines, undecoded) = Default::default();
        }
        let mut missed: Vec<(InputPosition, ClueSource, NodeOrPodClue)> =
            std::mem::take(&mut self.losses.clues)
                .into_iter()
                .map(|((_, clue), (at, text))| (at, text, clue))
                .filter(|(.., clue)| {
                    self.mentions_relevant_object_not_collected(clue)
                        && (input_has_kubectl_node_table || !matches!(clue, NodeOrPodClue::VersionRow(_)))
                })
                .collect();
        missed.sort();
        let mut files = BTreeSet::new();
        for (at, text, clue) in missed {
            match text {
                ClueSource::Line => lines.add(|| at.to_file_place()),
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
        let MissingObjectEvidence { skipped, failed, .. } = std::mem::take(&mut self.losses);
        let skipped = skipped
            .into_iter()
            .map(|(why, files)| ReadGap::FilesSkipped { why, files });
        let causes = [(lines, false), (undecoded, true)]
            .into_iter()
            .filter(|(lines, _)| !lines.is_empty())
            .map(|(lines, not_utf8)| ReadGap::TableLines { lines, not_utf8 })
            .chain(failed)
            .chain(skipped)
            .chain(self.missing_data_for_unlisted_nodes_of_pods(nodes_come_from_table));
        self.gaps.extend(causes);
    }

    /// The missing data to report for nodes that pods run on, but that have no Node object. The pods in a file of
    /// `kubectl skew save` are left out, because that file already records such nodes.
    fn missing_data_for_unlisted_nodes_of_pods(&self, nodes_come_from_table: bool) -> Option<ReadGap> {
        if self.nodes.stored_count() == 0 || self.request.hosted.is_some() {
            return None;
        }
        let saved = self.saved.as_ref().map(|(_, at)| &at.file);
        let pods = self.pods.iter().filter(|(_, at)| Some(&at.file) != saved);
        let unreadable = self.broken[SupportedKind::Node as usize].first();
        let is_listed = |name: &str| {
            self.nodes.contains_even_if_ignored(None, name)
                || unreadable.iter().any(|node| node.name.as_deref() == Some(name))
        };
        let others = self.shown_nodes.iter().map(String::as_str);
        let nodes = unlisted::nodes_with_pods_but_no_node_object(pods.map(|(pod, _)| pod), others, is_listed);
        unlisted::gap_for_nodes_missing_from_dump(nodes, self.nodes.stored_count(), nodes_come_from_table)
    }
}

/// Describes a Node or a Pod that was noticed inside an unrecognized document as an unreadable object, with its kind.
fn unreadable_object_from_clue(clue: NodeOrPodClue, at: &InputPosition) -> (SupportedKind, UnreadableObject) {
    let (kind, namespace, name) = match clue {
        NodeOrPodClue::Node(mut names) => (
            SupportedKind::Node,
            None,
            names.pop().filter(|_| names.is_empty()),
        ),
        NodeOrPodClue::Row(name) | NodeOrPodClue::VersionRow(name) => (SupportedKind::Node, None, Some(name)),
        NodeOrPodClue::Pod(pod) => {
            let (namespace, name) = pod.unzip();
            (SupportedKind::Pod, namespace, name)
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
        at: Some(at.to_file_place()),
    };
    (kind, object)
}
