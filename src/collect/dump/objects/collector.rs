//! Collects the objects of all inputs while they are read.

use std::collections::BTreeMap;

use foldhash::HashSet;
use jiff::Timestamp;

use super::clusters::MixedClusterDetector;
use super::kind::{self, DecodedObject, EnclosingList, SupportedKind};
use super::losses::{MissingObjectEvidence, may_be_about_node_or_pod_list};
use super::rows::NodeFromTable;
use crate::collect::cap::ObjectCountCap;
use crate::collect::dump::DumpRequest;
use crate::collect::dump::copies::{ControlNode, DeduplicatedObjects};
use crate::collect::dump::error::{DumpError, Escaped, InputPosition};
use crate::collect::dump::unpack::DecompressionBudget;
use crate::collect::json_error::describe_json_error;
use crate::collect::save::Saved;
use crate::collect::wire::DecodedPod;
use crate::collect::wire::json;
use crate::collect::wire::parts::TopLevelJsonFields;
use crate::inventory::k0s::K0sObject;
use crate::inventory::observed::{ObservedLease, ObservedNode, ObservedOperator, ObservedPod, VersionAnswer};
use crate::inventory::read_gap::{CutClue, FilePlace, ReadGap, Sample, UnreadableObject};
use crate::inventory::risk_pods::is_kept_only_for_risks;

/// At most this many warnings are shown.
const MAX_WARNINGS: usize = 20;
/// At most this many files are reported as possibly truncated.
const MAX_CUT_FILES: usize = 16;
/// At most this many different answers of `/version` are kept.
const MAX_VERSIONS: usize = 32;
/// The YAML aliases of a run may expand to this size together. Without a limit, a small file could fill the memory.
const MAX_ALIASED: usize = 64 << 20;
/// The limit on ignored pods is this many times the limit on stored objects of one kind. An ignored pod needs little
/// memory: only a hash of its name and its position.
const IGNORED_PER_KEPT: usize = 20;

/// Which of the fields at the end of a Pod's YAML are present. YAML that was truncated at the end of a line is still
/// valid, but lacks them.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct PodCompleteness {
    has_status: bool,
    has_phase: bool,
    /// Whether the Pod has an owner but neither a node nor a status. It then comes from a cluster, and was truncated
    /// after its containers.
    ends_after_containers: bool,
}

#[expect(
    clippy::struct_excessive_bools,
    reason = "each is a separate fact about the current text"
)]
pub(in crate::collect::dump) struct ObjectCollector<'q> {
    pub(super) request: &'q DumpRequest,
    pub(super) nodes: DeduplicatedObjects<ObservedNode>,
    pub(super) pods: DeduplicatedObjects<ObservedPod>,
    pub(super) leases: DeduplicatedObjects<ObservedLease>,
    pub(super) operators: DeduplicatedObjects<ObservedOperator>,
    pub(super) control_nodes: DeduplicatedObjects<ControlNode>,
    /// The Leases of the controllers of k0s.
    pub(super) k0s: Vec<K0sObject>,
    /// The rows of `kubectl get nodes` tables, by the name of the node.
    pub(super) rows: BTreeMap<String, NodeFromTable>,
    pub(super) losses: MissingObjectEvidence,
    /// Whether the current file, which may be a pasted terminal session, has had Nodes or Pods since its last shell
    /// command that does not list them. If so, a kubectl error that comes next means that their list is incomplete.
    pub(in crate::collect::dump) follows_list: bool,
    /// Whether the current file has an error of kubectl or the API server that may be about listing Nodes or Pods.
    pub(in crate::collect::dump) has_error: bool,
    /// Whether the last document of the current file is a manifest for `kubectl apply`, and not a truncated object from
    /// a cluster.
    pub(in crate::collect::dump) ends_with_manifest: bool,
    /// For each [`SupportedKind`], whether the input had a list or an object of it, even an empty list or an ignored object.
    pub(super) found_kinds: [bool; 4],
    /// How many Pods were ignored as irrelevant in the namespaces that Kubernetes components run in, such as
    /// `kube-system`.
    pub(super) passed_over: usize,
    /// The names of the nodes on which ignored DaemonSet pods run.
    pub(super) shown_nodes: HashSet<String>,
    /// How many Pods were ignored because they are outside the namespaces that Kubernetes components run in.
    pub(super) elsewhere: usize,
    pub(super) versions: Vec<(VersionAnswer, InputPosition)>,
    pub(super) saved: Option<(Saved, InputPosition)>,
    /// For each [`SupportedKind`], the objects that cannot be decoded.
    pub(super) broken: [Sample<UnreadableObject>; 4],
    /// The place of a list of Nodes that is only one page of a longer list. `page_of_pods` is the place of such a list
    /// of Pods.
    pub(super) page_of_nodes: Option<FilePlace>,
    pub(super) page_of_pods: Option<FilePlace>,
    pub(super) gaps: Vec<ReadGap>,
    pub(super) captured_at: Option<Timestamp>,
    /// How many Nodes and Pods were skipped because they are manifests for `kubectl apply`, and were not read from a
    /// cluster. `first_manifest` has the name and position of the first.
    pub(super) manifests: usize,
    pub(super) first_manifest: Option<(String, InputPosition)>,
    /// The position of a `SkewReport` in the input. Users mistake this output of kubectl skew for a dump.
    pub(super) report: Option<InputPosition>,
    pub(super) clusters: MixedClusterDetector,
    pub(super) unpacking: DecompressionBudget,
    cap: ObjectCountCap,
    /// How many more bytes the YAML aliases of all inputs may expand to.
    pub(in crate::collect::dump) aliases: usize,
    pub(super) warnings: Vec<String>,
    /// How many relevant objects were found so far, such as Nodes, Pods, Leases and server versions. A file that adds
    /// none counts as skipped.
    pub(super) useful: usize,
    /// How many Nodes and Pods were found so far.
    pub(super) nodes_and_pods: usize,
    /// How many relevant objects, such as Nodes, Pods and server versions, had been found before the current file began.
    /// `nodes_and_pods_before` counts only the Nodes and Pods.
    useful_before: usize,
    nodes_and_pods_before: usize,
    /// Whether any document of the current file has a `kind`.
    pub(in crate::collect::dump) has_kind: bool,
    /// Which status fields the current file's pods of Kubernetes components had, not counting the one read last. If that
    /// one lacks these fields, the file may be truncated.
    earlier_pods: PodCompleteness,
    /// Which status fields the most recently read pod of a Kubernetes component in the current file has. `last` has the
    /// same value until another object follows that pod.
    newest_pod: PodCompleteness,
    last: Option<PodCompleteness>,
}

impl<'q> ObjectCollector<'q> {
    pub(in crate::collect::dump) fn new(
        request: &'q DumpRequest,
        decompression_budget: DecompressionBudget,
        memory_cap: ObjectCountCap,
    ) -> Self {
        Self {
            request,
            nodes: DeduplicatedObjects::new("node"),
            pods: DeduplicatedObjects::new("pod"),
            leases: DeduplicatedObjects::new("lease"),
            operators: DeduplicatedObjects::new("clusteroperator"),
            control_nodes: DeduplicatedObjects::new("controlnode"),
            k0s: Vec::new(),
            rows: BTreeMap::new(),
            losses: MissingObjectEvidence::default(),
            follows_list: false,
            has_error: false,
            ends_with_manifest: false,
            found_kinds: [false; 4],
            passed_over: 0,
            shown_nodes: HashSet::default(),
            elsewhere: 0,
            versions: Vec::new(),
            saved: None,
            broken: Default::default(),
            page_of_nodes: None,
            page_of_pods: None,
            gaps: Vec::new(),
            captured_at: None,
            manifests: 0,
            first_manifest: None,
            report: None,
            clusters: MixedClusterDetector::default(),
            unpacking: decompression_budget,
            cap: memory_cap,
            aliases: MAX_ALIASED,
            warnings: Vec::new(),
            useful: 0,
            nodes_and_pods: 0,
            useful_before: 0,
            nodes_and_pods_before: 0,
            has_kind: false,
            earlier_pods: PodCompleteness::default(),
            newest_pod: PodCompleteness::default(),
            last: None,
        }
    }

    pub(in crate::collect::dump) fn relevant_objects_found_so_far(&self) -> usize {
        self.useful
    }

    /// Whether the current file has had an object that the skew check uses, such as a Node, a Pod or a server version.
    pub(in crate::collect::dump) fn current_file_has_relevant_object(&self) -> bool {
        self.useful > self.useful_before
    }

    /// Whether the current file has had a Node or a Pod.
    pub(in crate::collect::dump) fn current_file_has_node_or_pod(&self) -> bool {
        self.nodes_and_pods > self.nodes_and_pods_before
    }

    /// Adds a warning. If there are very many, only the first are kept.
    pub(in crate::collect::dump) fn warn(&mut self, warning: String) {
        if self.warnings.len() < MAX_WARNINGS {
            self.warnings.push(warning);
        }
    }

    /// Resets the per-file state before the next file. To detect truncation, a Pod is compared only with Pods of the
    /// same file.
    pub(in crate::collect::dump) fn begin_file(&mut self) {
        (self.useful_before, self.nodes_and_pods_before) = (self.useful, self.nodes_and_pods);
        self.earlier_pods = PodCompleteness::default();
        self.newest_pod = PodCompleteness::default();
        self.last = None;
        (self.has_kind, self.follows_list, self.has_error) = (false, false, false);
    }

    /// Whether the last object of the current file lacks fields that a complete one has, which suggests a truncated file.
    pub(in crate::collect::dump) fn last_object_looks_truncated(&self) -> bool {
        self.last.is_some_and(|last| {
            last.ends_after_containers
                || (self.earlier_pods.has_status && !last.has_status)
                || (self.earlier_pods.has_phase && !last.has_phase)
        })
    }

    /// Adds an object that is not in a list.
    pub(in crate::collect::dump) fn add_object_outside_list(
        &mut self,
        parts: &TopLevelJsonFields<'_>,
        object_json: &str,
        at: InputPosition,
    ) -> Result<(), DumpError> {
        self.record_document_kind(parts.kind.as_deref().unwrap_or_default(), &at);
        // `kubectl version -o yaml` may have been appended to an object.
        if parts.kind.is_none() || parts.has_client_version {
            let version = parts
                .server_version
                .or_else(|| parts.version_json_in_info_field());
            if let Some(version) = version {
                self.add_version_endpoint_response(version, at.clone())?;
            } else if parts.has_client_version {
                self.useful += 1;
                self.warn(format!(
                    "{at}: kubectl version has no serverVersion: run it again while the cluster is reachable, or give \
                     --server-version"
                ));
            }
        }
        let seen = self.decode_object_and_record_clues(parts, object_json, &EnclosingList::default(), &at)?;
        // A Pod that was cut before its node looks like a manifest too, which matters if it is a component.
        let is_ignored_pod = || {
            let pod = parts
                .encoded_object()
                .decode_pod(&self.request.wanted, self.request.hosted.as_deref());
            parts.looks_like_pod() && matches!(pod, Ok(DecodedPod::Elsewhere | DecodedPod::PassedOver { .. }))
        };
        self.ends_with_manifest = match seen {
            DecodedObject::Other => parts.encoded_object().name_if_unapplied_manifest().is_some(),
            DecodedObject::Manifest(SupportedKind::Pod, _) => is_ignored_pod(),
            _ => false,
        };
        self.last = None;
        self.add_object(seen, at)
    }

    /// Records that the current file has a document of this `kind`, which is empty if the document names none.
    pub(super) fn record_document_kind(&mut self, kind: &str, at: &InputPosition) {
        self.has_kind |= !kind.is_empty();
        self.ends_with_manifest = false;
        if kind.starts_with("SkewReport") {
            self.report.get_or_insert_with(|| at.clone());
        }
    }

    pub(super) fn decode_object_and_record_clues(
        &mut self,
        parts: &TopLevelJsonFields<'_>,
        object_json: &str,
        enclosing_list: &EnclosingList,
        at: &InputPosition,
    ) -> Result<DecodedObject, DumpError> {
        let seen = kind::decode_object_or_watch_event(self.request, parts, object_json, enclosing_list);
        match seen {
            DecodedObject::Node(_) | DecodedObject::Pod(_) => {
                self.unpacking.raise_for_one_node_or_pod();
                // Without `---`, YAML joins an object and a wrapper next to it. A watch event has no metadata itself.
                if parts.has_metadata() {
                    for piece in parts.text_outside_metadata_spec_and_status(object_json) {
                        self.record_objects_in_unrecognized_json(piece, at)?;
                    }
                }
            }
            DecodedObject::Other | DecodedObject::Refusal(_)
                if kind::may_be_misspelt_node_or_pod(parts, object_json) =>
            {
                self.record_objects_in_unrecognized_json(object_json, at)?;
            }
            // An object whose `status` is misspelt may look like a manifest.
            DecodedObject::UnknownForm | DecodedObject::Manifest(..) => {
                self.record_objects_in_unrecognized_json(object_json, at)?;
            }
            _ => {}
        }
        Ok(seen)
    }

    /// Adds the server's version, as `kubectl version` prints it.
    pub(in crate::collect::dump) fn add_server_version(
        &mut self,
        version: String,
        at: InputPosition,
    ) -> Result<(), DumpError> {
        let answer = VersionAnswer {
            git_version: version,
            ..VersionAnswer::default()
        };
        self.add_object(DecodedObject::Version(answer), at)
    }

    /// Adds an answer of `/version`.
    pub(in crate::collect::dump) fn add_version_endpoint_response(
        &mut self,
        response_json: &str,
        at: InputPosition,
    ) -> Result<(), DumpError> {
        match json::version(response_json) {
            Ok(Some(answer)) => self.add_object(DecodedObject::Version(answer), at),
            Ok(None) => Ok(()),
            Err(error) => Err(DumpError::Syntax {
                expected: "a serverVersion whose fields are strings".to_owned(),
                found: describe_json_error(&error),
                at,
            }),
        }
    }

    /// Records that data may be missing, because a file seems to be truncated at this position.
    pub(in crate::collect::dump) fn record_possibly_truncated_file(
        &mut self,
        sign: CutClue,
        at: &InputPosition,
    ) {
        // One gap is enough for the verdict. The others help the person who takes the dump again.
        if self.gaps.len() < MAX_CUT_FILES {
            self.gaps.push(ReadGap::FileMayBeCut {
                at: Some(at.to_file_place()),
                sign,
            });
        }
    }

    pub(super) fn add_object(&mut self, decoded: DecodedObject, at: InputPosition) -> Result<(), DumpError> {
        let kind = match &decoded {
            DecodedObject::Node(_) => Some(SupportedKind::Node),
            DecodedObject::Pod(_) => Some(SupportedKind::Pod),
            DecodedObject::Lease(_) => Some(SupportedKind::Lease),
            DecodedObject::Operator(_) => Some(SupportedKind::Operator),
            DecodedObject::Version(_)
            | DecodedObject::ControlNode(_)
            | DecodedObject::K0s(_)
            | DecodedObject::Refusal(_)
            | DecodedObject::Broken(..)
            | DecodedObject::ClusterUid(_)
            | DecodedObject::Deleted(_)
            | DecodedObject::Manifest(..) => None,
            DecodedObject::Other | DecodedObject::UnknownForm => return Ok(()),
        };
        if let Some(kind) = kind {
            self.found_kinds[kind as usize] = true;
            self.nodes_and_pods += usize::from(kind.is_node_or_pod());
            self.follows_list |= kind.is_node_or_pod();
        }
        self.useful += usize::from(!matches!(decoded, DecodedObject::Broken(..)));
        match decoded {
            DecodedObject::Node(seen) => {
                // The fields that a cut Node lacks are a gap of their own.
                self.last = None;
                self.captured_at = self.captured_at.max(seen.heartbeat);
                self.clusters
                    .record_must_gather_of_node(&seen.node.meta.name, &at.file);
                self.nodes.add(seen.node, at)?;
            }
            DecodedObject::Pod(DecodedPod::Elsewhere) => self.elsewhere += 1,
            DecodedObject::Pod(DecodedPod::PassedOver { meta, shown_node }) => {
                self.passed_over += 1;
                self.shown_nodes.extend(shown_node);
                self.pods.add_ignored_copy(&meta, at)?;
            }
            // This Pod is no component, so its missing fields are not taken as a clue that the text was cut.
            DecodedObject::Pod(DecodedPod::Kept(pod)) if is_kept_only_for_risks(&pod) => {
                self.pods.add(pod, at)?;
            }
            DecodedObject::Pod(DecodedPod::Kept(pod)) => {
                self.record_pod_completeness(PodCompleteness {
                    has_status: pod.has_status,
                    has_phase: pod.phase.is_some(),
                    ends_after_containers: pod.meta.owner.is_some() && pod.node.is_none() && !pod.has_status,
                });
                self.pods.add(pod, at)?;
            }
            DecodedObject::Lease(seen) => {
                self.captured_at = self.captured_at.max(seen.renewed);
                if let Some(lease) = seen.identity {
                    self.leases.add(lease, at)?;
                }
            }
            DecodedObject::Operator(operator) => self.operators.add(operator, at)?,
            DecodedObject::ControlNode(object) => self.control_nodes.add(object, at)?,
            DecodedObject::K0s(object) => {
                if let K0sObject::Lease { renewed, .. } = object {
                    self.captured_at = self.captured_at.max(renewed);
                }
                self.k0s.push(object);
            }
            DecodedObject::Version(answer) => {
                let is_known = self.versions.iter().any(|(known, _)| *known == answer);
                // Two versions are already enough for a gap.
                if !is_known && self.versions.len() < MAX_VERSIONS {
                    self.versions.push((answer, at));
                }
            }
            DecodedObject::Refusal(message) => {
                if may_be_about_node_or_pod_list(&message) {
                    self.record_failed_list_request(&message, &at);
                }
                self.warn(format!("{at}: an API server's refusal: {}", Escaped(&message)));
            }
            DecodedObject::ClusterUid(uid) => self.clusters.add_kube_system_uid(uid, at),
            DecodedObject::Manifest(kind, name) => {
                self.manifests += 1;
                self.first_manifest
                    .get_or_insert_with(|| (format!("{} {name}", kind.name()), at));
                // After objects of a cluster, a manifest may be an object that was cut.
                self.last = self.current_file_has_node_or_pod().then_some(PodCompleteness {
                    ends_after_containers: true,
                    ..PodCompleteness::default()
                });
            }
            DecodedObject::Broken(kind, error) => {
                let mut objects = Sample::default();
                objects.add(|| kind::with_input_position(*error, &at));
                self.add_unreadable_objects(kind, objects);
            }
            DecodedObject::Deleted(seen) => self.add_deleted_object(*seen, at)?,
            DecodedObject::Other | DecodedObject::UnknownForm => {}
        }
        self.fail_if_objects_exceed_memory_cap(0)
    }

    /// Counts a Node or a Pod as found without storing it, for example a row of `kubectl get nodes` or a deleted Node.
    pub(super) fn count_node_or_pod_without_storing(&mut self, kind: SupportedKind) {
        self.found_kinds[kind as usize] = true;
        self.useful += 1;
        self.nodes_and_pods += 1;
        self.follows_list = true;
    }

    /// Records an object that a watch event deletes. The deletion is the newest copy of its object, so that an older one
    /// does not count.
    fn add_deleted_object(&mut self, decoded: DecodedObject, at: InputPosition) -> Result<(), DumpError> {
        match decoded {
            DecodedObject::Node(seen) => {
                self.count_node_or_pod_without_storing(SupportedKind::Node);
                let name = Escaped(&seen.node.meta.name);
                self.warn(format!("{at}: a watch event deletes node/{name}"));
                self.nodes.add_ignored_copy(&seen.node.meta, at)
            }
            DecodedObject::Pod(DecodedPod::Kept(pod)) => self.pods.add_ignored_copy(&pod.meta, at),
            DecodedObject::ControlNode(object) => self.control_nodes.add_ignored_copy(&object.meta, at),
            DecodedObject::K0s(_) => Ok(()),
            other => self.add_object(other, at),
        }
    }

    /// Returns an error if there are more objects than `--max-memory` allows. `items_awaiting_kind_count` more are
    /// buffered until their list shows its kind.
    pub(super) fn fail_if_objects_exceed_memory_cap(
        &self,
        items_awaiting_kind_count: usize,
    ) -> Result<(), DumpError> {
        let nodes = self.nodes.stored_count().max(self.rows.len());
        let k0s = self.control_nodes.count_including_ignored() + self.k0s.len();
        let others = self.leases.stored_count() + self.operators.stored_count() + k0s;
        let ignored =
            (self.nodes.count_including_ignored() + self.pods.count_including_ignored()) / IGNORED_PER_KEPT;
        // A list of both kinds has a kube-proxy for each node.
        let pending_item_count = items_awaiting_kind_count.max(self.losses.clue_count()) / 2;
        let counts = [
            nodes,
            self.pods.stored_count(),
            others,
            ignored,
            pending_item_count,
        ];
        if counts
            .into_iter()
            .all(|count| count <= self.cap.max_objects_per_kind())
        {
            return Ok(());
        }
        Err(DumpError::TooMany {
            nodes,
            pods: self.pods.stored_count(),
            limit: self.cap.memory_in_mebibytes(),
        })
    }

    fn record_pod_completeness(&mut self, completeness: PodCompleteness) {
        self.earlier_pods.has_status |= self.newest_pod.has_status;
        self.earlier_pods.has_phase |= self.newest_pod.has_phase;
        self.newest_pod = completeness;
        self.last = Some(completeness);
    }

    pub(super) fn add_unreadable_objects(&mut self, kind: SupportedKind, objects: Sample<UnreadableObject>) {
        let many = objects.total();
        if many > 0 {
            self.last = None;
            self.useful += many;
            self.found_kinds[kind as usize] = true;
            self.nodes_and_pods += if kind.is_node_or_pod() { many } else { 0 };
            self.broken[kind as usize].append(objects);
        }
    }
}
