//! Collects the objects of all inputs while they are read.

use std::collections::BTreeMap;

use foldhash::HashSet;
use jiff::Timestamp;

use super::clusters::Clusters;
use super::kind::{self, Kind, Seen, TypeMeta};
use super::losses::{Losses, may_be_about_node_or_pod_list};
use super::rows::Row;
use crate::collect::cap::Cap;
use crate::collect::dump::DumpRequest;
use crate::collect::dump::copies::{ControlNode, Copies};
use crate::collect::dump::error::{At, DumpError, Escaped};
use crate::collect::dump::unpack::Unpacking;
use crate::collect::json_error::describe_json_error;
use crate::collect::save::Saved;
use crate::collect::wire::SeenPod;
use crate::collect::wire::json;
use crate::collect::wire::parts::Parts;
use crate::inventory::component_pod::is_kept_only_for_risk_checks;
use crate::inventory::k0s::K0sObject;
use crate::inventory::observed::{ObservedLease, ObservedNode, ObservedOperator, ObservedPod, VersionAnswer};
use crate::inventory::read_gap::{CutClue, FilePlace, ReadGap, Sample, UnreadableObject};

/// At most this many warnings are shown.
const MAX_WARNINGS: usize = 20;
/// At most this many files get a gap that says that they may have been cut.
const MAX_CUT_FILES: usize = 16;
/// At most this many different answers of `/version` are kept.
const MAX_VERSIONS: usize = 32;
/// The YAML aliases of a run may expand to this size together. Without a limit, a small file could fill the memory.
const MAX_ALIASED: usize = 64 << 20;
/// How many times more pods may be ignored than kept before the cap is reached. An ignored pod needs little memory: only
/// a hash of its name and its place.
const IGNORED_PER_KEPT: usize = 20;

/// How complete a Pod is. A text that was cut at the end of a line leaves out the last fields.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct PodCompleteness {
    has_status: bool,
    has_phase: bool,
    /// The Pod has an owner but neither a node nor a status: it is a cluster's Pod whose text ends after its
    /// containers.
    ends_after_containers: bool,
}

#[expect(
    clippy::struct_excessive_bools,
    reason = "each is a separate fact about the current text"
)]
pub(in crate::collect::dump) struct ObjectCollector<'q> {
    pub(super) request: &'q DumpRequest,
    pub(super) nodes: Copies<ObservedNode>,
    pub(super) pods: Copies<ObservedPod>,
    pub(super) leases: Copies<ObservedLease>,
    pub(super) operators: Copies<ObservedOperator>,
    pub(super) control_nodes: Copies<ControlNode>,
    /// The Leases of the controllers of k0s.
    pub(super) k0s: Vec<K0sObject>,
    /// The rows of `kubectl get nodes` tables, by the name of the node.
    pub(super) rows: BTreeMap<String, Row>,
    pub(super) losses: Losses,
    /// Whether the current text has shown Nodes or Pods since the last command that asks for something else.
    pub(in crate::collect::dump) follows_list: bool,
    /// Whether the current text has an error that may be about a list of Nodes or Pods.
    pub(in crate::collect::dump) has_error: bool,
    /// Whether the last document of the current text is a manifest, and not the remainder of a cluster's object that was
    /// cut.
    pub(in crate::collect::dump) ends_with_manifest: bool,
    /// Whether a list or an object of each kind was found, even if it was empty or ignored.
    pub(super) found_kinds: [bool; 4],
    /// How many Pods were ignored in the namespaces that components run in.
    pub(super) passed_over: usize,
    /// The names of the nodes on which ignored DaemonSet pods run.
    pub(super) shown_nodes: HashSet<String>,
    /// How many Pods were ignored outside the namespaces that components run in.
    pub(super) elsewhere: usize,
    pub(super) versions: Vec<(VersionAnswer, At)>,
    pub(super) saved: Option<(Saved, At)>,
    /// Objects of each kind that cannot be read.
    pub(super) broken: [Sample<UnreadableObject>; 4],
    /// The place of a list of Nodes that is only one page of a longer list. `page_of_pods` is the place of such a list
    /// of Pods.
    pub(super) page_of_nodes: Option<FilePlace>,
    pub(super) page_of_pods: Option<FilePlace>,
    pub(super) gaps: Vec<ReadGap>,
    pub(super) captured_at: Option<Timestamp>,
    /// How many Nodes and Pods were skipped as manifests. `first_manifest` has the name and place of the first.
    pub(super) manifests: usize,
    pub(super) first_manifest: Option<(String, At)>,
    /// The place of a report of kubectl skew, which people take for a dump.
    pub(super) report: Option<At>,
    pub(super) clusters: Clusters,
    pub(super) unpacking: Unpacking,
    cap: Cap,
    /// The size that YAML aliases may still expand to.
    pub(in crate::collect::dump) aliases: usize,
    pub(super) warnings: Vec<String>,
    /// How many objects were found so far that the check uses. A file that adds none contains nothing that is read.
    pub(super) useful: usize,
    /// How many Nodes and Pods were found so far.
    pub(super) nodes_and_pods: usize,
    /// The value of `useful` when the current text began. `nodes_and_pods_before` is that of `nodes_and_pods`.
    useful_before: usize,
    nodes_and_pods_before: usize,
    /// Whether a document of the current text names its kind.
    pub(in crate::collect::dump) has_kind: bool,
    /// The fields that any component Pod before the latest had in the current text.
    earlier_pods: PodCompleteness,
    /// The completeness of the latest component Pod in the current text. `last` has it too, but only while that Pod is
    /// the last object.
    newest_pod: PodCompleteness,
    last: Option<PodCompleteness>,
}

impl<'q> ObjectCollector<'q> {
    pub(in crate::collect::dump) fn new(request: &'q DumpRequest, unpacking: Unpacking, cap: Cap) -> Self {
        Self {
            request,
            nodes: Copies::new("node"),
            pods: Copies::new("pod"),
            leases: Copies::new("lease"),
            operators: Copies::new("clusteroperator"),
            control_nodes: Copies::new("controlnode"),
            k0s: Vec::new(),
            rows: BTreeMap::new(),
            losses: Losses::default(),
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
            clusters: Clusters::default(),
            unpacking,
            cap,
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

    pub(in crate::collect::dump) fn useful_object_count(&self) -> usize {
        self.useful
    }

    /// Whether the current text has had an object that the check uses.
    pub(in crate::collect::dump) fn text_has_useful_object(&self) -> bool {
        self.useful > self.useful_before
    }

    /// Whether the current text has shown a Node or a Pod.
    pub(in crate::collect::dump) fn text_has_node_or_pod(&self) -> bool {
        self.nodes_and_pods > self.nodes_and_pods_before
    }

    /// Adds a warning. If there are very many, only the first are kept.
    pub(in crate::collect::dump) fn warn(&mut self, warning: String) {
        if self.warnings.len() < MAX_WARNINGS {
            self.warnings.push(warning);
        }
    }

    /// Begins a new text. The completeness of its objects is compared only with each other.
    pub(in crate::collect::dump) fn begin_text(&mut self) {
        (self.useful_before, self.nodes_and_pods_before) = (self.useful, self.nodes_and_pods);
        self.earlier_pods = PodCompleteness::default();
        self.newest_pod = PodCompleteness::default();
        self.last = None;
        (self.has_kind, self.follows_list, self.has_error) = (false, false, false);
    }

    /// Whether the last object of the text has fewer fields than a complete one, which shows that the text was cut.
    pub(in crate::collect::dump) fn last_object_looks_cut(&self) -> bool {
        self.last.is_some_and(|last| {
            last.ends_after_containers
                || (self.earlier_pods.has_status && !last.has_status)
                || (self.earlier_pods.has_phase && !last.has_phase)
        })
    }

    /// Adds an object that is not in a list.
    pub(in crate::collect::dump) fn add_single_object(
        &mut self,
        parts: &Parts<'_>,
        text: &str,
        at: At,
    ) -> Result<(), DumpError> {
        self.note_document_kind(parts.kind.as_deref().unwrap_or_default(), &at);
        // `kubectl version -o yaml` may have been appended to an object.
        if parts.kind.is_none() || parts.has_client_version {
            let version = parts.server_version.or_else(|| parts.info_version());
            if let Some(version) = version {
                self.add_version_answer(version, at.clone())?;
            } else if parts.has_client_version {
                self.useful += 1;
                self.warn(format!(
                    "{at}: kubectl version has no serverVersion: run it again while the cluster is reachable, or give \
                     --server-version"
                ));
            }
        }
        let seen = self.classify_object(parts, text, &TypeMeta::default(), &at)?;
        // A Pod that was cut before its node looks like a manifest too, which matters if it is a component.
        let is_ignored_pod = || {
            let pod = parts
                .members()
                .pod(&self.request.wanted, self.request.hosted.as_deref());
            parts.looks_like_pod() && matches!(pod, Ok(SeenPod::Elsewhere | SeenPod::PassedOver { .. }))
        };
        self.ends_with_manifest = match seen {
            Seen::Other => parts.members().name_if_manifest().is_some(),
            Seen::Manifest(Kind::Pod, _) => is_ignored_pod(),
            _ => false,
        };
        self.last = None;
        self.add_object(seen, at)
    }

    /// Records the kind of a document. `kind` is empty if the document names none.
    pub(super) fn note_document_kind(&mut self, kind: &str, at: &At) {
        self.has_kind |= !kind.is_empty();
        self.ends_with_manifest = false;
        if kind.starts_with("SkewReport") {
            self.report.get_or_insert_with(|| at.clone());
        }
    }

    pub(super) fn classify_object(
        &mut self,
        parts: &Parts<'_>,
        text: &str,
        list: &TypeMeta,
        at: &At,
    ) -> Result<Seen, DumpError> {
        let seen = kind::read_object_or_watch_event(self.request, parts, text, list);
        match seen {
            Seen::Node(_) | Seen::Pod(_) => {
                self.unpacking.raise_allowance_for_object();
                // Without `---`, YAML joins an object and a wrapper next to it. A watch event has no metadata itself.
                if parts.has_metadata() {
                    for piece in parts.text_outside_members(text) {
                        self.add_clues_from_unknown_form(piece, at)?;
                    }
                }
            }
            Seen::Other | Seen::Refusal(_) if kind::may_be_misspelt_node_or_pod(parts, text) => {
                self.add_clues_from_unknown_form(text, at)?;
            }
            // An object whose `status` is misspelt may look like a manifest.
            Seen::UnknownForm | Seen::Manifest(..) => self.add_clues_from_unknown_form(text, at)?,
            _ => {}
        }
        Ok(seen)
    }

    /// Adds the server's version, as `kubectl version` prints it.
    pub(in crate::collect::dump) fn add_server_version(
        &mut self,
        version: String,
        at: At,
    ) -> Result<(), DumpError> {
        let answer = VersionAnswer {
            git_version: version,
            ..VersionAnswer::default()
        };
        self.add_object(Seen::Version(answer), at)
    }

    /// Adds an answer of `/version`.
    pub(in crate::collect::dump) fn add_version_answer(
        &mut self,
        text: &str,
        at: At,
    ) -> Result<(), DumpError> {
        match json::version(text) {
            Ok(Some(answer)) => self.add_object(Seen::Version(answer), at),
            Ok(None) => Ok(()),
            Err(error) => Err(DumpError::Syntax {
                expected: "a serverVersion whose fields are strings".to_owned(),
                found: describe_json_error(&error),
                at,
            }),
        }
    }

    /// Adds a gap for a text that may have been cut.
    pub(in crate::collect::dump) fn add_cut_file_gap(&mut self, sign: CutClue, at: &At) {
        // One gap is enough for the verdict. The others help the person who takes the dump again.
        if self.gaps.len() < MAX_CUT_FILES {
            self.gaps.push(ReadGap::FileMayBeCut {
                at: Some(at.place()),
                sign,
            });
        }
    }

    pub(super) fn add_object(&mut self, seen: Seen, at: At) -> Result<(), DumpError> {
        let kind = match &seen {
            Seen::Node(_) => Some(Kind::Node),
            Seen::Pod(_) => Some(Kind::Pod),
            Seen::Lease(_) => Some(Kind::Lease),
            Seen::Operator(_) => Some(Kind::Operator),
            Seen::Version(_)
            | Seen::ControlNode(_)
            | Seen::K0s(_)
            | Seen::Refusal(_)
            | Seen::Broken(..)
            | Seen::ClusterUid(_)
            | Seen::Deleted(_)
            | Seen::Manifest(..) => None,
            Seen::Other | Seen::UnknownForm => return Ok(()),
        };
        if let Some(kind) = kind {
            self.found_kinds[kind as usize] = true;
            self.nodes_and_pods += usize::from(kind.is_node_or_pod());
            self.follows_list |= kind.is_node_or_pod();
        }
        self.useful += usize::from(!matches!(seen, Seen::Broken(..)));
        match seen {
            Seen::Node(seen) => {
                // The fields that a cut Node lacks are a gap of their own.
                self.last = None;
                self.captured_at = self.captured_at.max(seen.heartbeat);
                self.clusters.add_node(&seen.node.meta.name, &at.file);
                self.nodes.add(seen.node, at)?;
            }
            Seen::Pod(SeenPod::Elsewhere) => self.elsewhere += 1,
            Seen::Pod(SeenPod::PassedOver { meta, shown_node }) => {
                self.passed_over += 1;
                self.shown_nodes.extend(shown_node);
                self.pods.add_ignored(&meta, at)?;
            }
            // This Pod is no component, so its missing fields are not taken as a clue that the text was cut.
            Seen::Pod(SeenPod::Kept(pod)) if is_kept_only_for_risk_checks(&pod) => self.pods.add(pod, at)?,
            Seen::Pod(SeenPod::Kept(pod)) => {
                self.record_pod_completeness(PodCompleteness {
                    has_status: pod.has_status,
                    has_phase: pod.phase.is_some(),
                    ends_after_containers: pod.meta.owner.is_some() && pod.node.is_none() && !pod.has_status,
                });
                self.pods.add(pod, at)?;
            }
            Seen::Lease(seen) => {
                self.captured_at = self.captured_at.max(seen.renewed);
                if let Some(lease) = seen.identity {
                    self.leases.add(lease, at)?;
                }
            }
            Seen::Operator(operator) => self.operators.add(operator, at)?,
            Seen::ControlNode(object) => self.control_nodes.add(object, at)?,
            Seen::K0s(object) => {
                if let K0sObject::Lease { renewed, .. } = object {
                    self.captured_at = self.captured_at.max(renewed);
                }
                self.k0s.push(object);
            }
            Seen::Version(answer) => {
                let is_known = self.versions.iter().any(|(known, _)| *known == answer);
                // Two versions are already enough for a gap.
                if !is_known && self.versions.len() < MAX_VERSIONS {
                    self.versions.push((answer, at));
                }
            }
            Seen::Refusal(message) => {
                if may_be_about_node_or_pod_list(&message) {
                    self.add_list_error(&message, &at);
                }
                self.warn(format!("{at}: an API server's refusal: {}", Escaped(&message)));
            }
            Seen::ClusterUid(uid) => self.clusters.add_kube_system_uid(uid, at),
            Seen::Manifest(kind, name) => {
                self.manifests += 1;
                self.first_manifest
                    .get_or_insert_with(|| (format!("{} {name}", kind.name()), at));
                // After objects of a cluster, a manifest may be an object that was cut.
                self.last = self.text_has_node_or_pod().then_some(PodCompleteness {
                    ends_after_containers: true,
                    ..PodCompleteness::default()
                });
            }
            Seen::Broken(kind, error) => {
                let mut objects = Sample::default();
                objects.add(|| kind::with_place(*error, &at));
                self.add_unreadable_objects(kind, objects);
            }
            Seen::Deleted(seen) => self.add_deleted_object(*seen, at)?,
            Seen::Other | Seen::UnknownForm => {}
        }
        self.check_object_cap(0)
    }

    /// Counts a Node or a Pod that is not added as an object, such as a row of a table or a deleted Node.
    pub(super) fn count_node_or_pod_without_storing(&mut self, kind: Kind) {
        self.found_kinds[kind as usize] = true;
        self.useful += 1;
        self.nodes_and_pods += 1;
        self.follows_list = true;
    }

    /// Records an object that a watch event deletes. The deletion is the newest copy of its object, so that an older one
    /// does not count.
    fn add_deleted_object(&mut self, seen: Seen, at: At) -> Result<(), DumpError> {
        match seen {
            Seen::Node(seen) => {
                self.count_node_or_pod_without_storing(Kind::Node);
                let name = Escaped(&seen.node.meta.name);
                self.warn(format!("{at}: a watch event deletes node/{name}"));
                self.nodes.add_ignored(&seen.node.meta, at)
            }
            Seen::Pod(SeenPod::Kept(pod)) => self.pods.add_ignored(&pod.meta, at),
            Seen::ControlNode(object) => self.control_nodes.add_ignored(&object.meta, at),
            Seen::K0s(_) => Ok(()),
            other => self.add_object(other, at),
        }
    }

    /// Rejects more objects than the cap allows; `pending_item_count` objects wait for the end of their list.
    pub(super) fn check_object_cap(&self, pending_item_count: usize) -> Result<(), DumpError> {
        let nodes = self.nodes.len().max(self.rows.len());
        let k0s = self.control_nodes.name_count() + self.k0s.len();
        let others = self.leases.len() + self.operators.len() + k0s;
        let ignored = (self.nodes.name_count() + self.pods.name_count()) / IGNORED_PER_KEPT;
        // A list of both kinds has a kube-proxy for each node.
        let pending_item_count = pending_item_count.max(self.losses.clue_count()) / 2;
        let counts = [nodes, self.pods.len(), others, ignored, pending_item_count];
        if counts
            .into_iter()
            .all(|count| count <= self.cap.max_objects_per_kind())
        {
            return Ok(());
        }
        Err(DumpError::TooMany {
            nodes,
            pods: self.pods.len(),
            limit: self.cap.mebibytes(),
        })
    }

    fn record_pod_completeness(&mut self, completeness: PodCompleteness) {
        self.earlier_pods.has_status |= self.newest_pod.has_status;
        self.earlier_pods.has_phase |= self.newest_pod.has_phase;
        self.newest_pod = completeness;
        self.last = Some(completeness);
    }

    pub(super) fn add_unreadable_objects(&mut self, kind: Kind, objects: Sample<UnreadableObject>) {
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
