//! The kind of an object in a dump: its own `kind`, else that of its list, else the one that its fields show.

use serde::Deserialize;
use serde_json::value::RawValue;

use crate::collect::dump::DumpRequest;
use crate::collect::dump::clues;
use crate::collect::dump::copies::ControlNode;
use crate::collect::dump::error::InputPosition;
use crate::collect::dump::uids::is_non_zero_uuid;
use crate::collect::wire::parts::TopLevelJsonFields;
use crate::collect::wire::{DecodedLease, DecodedPod, NodeWithHeartbeat};
use crate::inventory::k0s::K0sObject;
use crate::inventory::observed::{Meta, ObservedOperator, VersionAnswer};
use crate::inventory::read_gap::UnreadableObject;

/// An object of a dump, classified by its kind, with the fields that were decoded.
#[derive(Debug)]
pub(super) enum DecodedObject {
    Node(NodeWithHeartbeat),
    Pod(DecodedPod),
    Lease(DecodedLease),
    Operator(ObservedOperator),
    ControlNode(ControlNode),
    /// The Lease of a controller of k0s.
    K0s(K0sObject),
    Version(VersionAnswer),
    /// The uid of the kube-system namespace, which identifies the cluster.
    ClusterUid(String),
    /// A Node or a Pod as written by hand for `kubectl apply`, not as read from a cluster.
    Manifest(SupportedKind, String),
    /// An error that the API server returned instead of objects.
    Refusal(String),
    /// An object of a known kind that cannot be read.
    Broken(SupportedKind, Box<UnreadableObject>),
    /// An object that a watch event reports as deleted.
    Deleted(Box<DecodedObject>),
    /// An object of a kind that the checks do not use. Its content is searched for Nodes and Pods only if its `kind` may
    /// be a misspelt Node or Pod; see [`may_be_misspelt_node_or_pod`].
    Other,
    /// A document that is no recognized Kubernetes object, such as a wrapper around objects. It is only scanned for
    /// signs of Nodes and Pods.
    UnknownForm,
}

/// The kind of the list that contains an object, as far as it is known.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(in crate::collect::dump) struct EnclosingList {
    pub(in crate::collect::dump) kind: Option<String>,
    pub(in crate::collect::dump) api_version: Option<String>,
    /// Whether `kubectl skew save` wrote the list. Its items are then never skipped as manifests that were not read
    /// from a cluster.
    pub(in crate::collect::dump) is_saved: bool,
}

/// The Kubernetes kinds that are decoded from a dump.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum SupportedKind {
    Node,
    Pod,
    Lease,
    Operator,
}

impl SupportedKind {
    pub(super) const ALL: [Self; 4] = [Self::Node, Self::Pod, Self::Lease, Self::Operator];

    /// Whether this is Node or Pod. Only objects of these kinds are checked for version skew themselves.
    pub(super) const fn is_node_or_pod(self) -> bool {
        matches!(self, Self::Node | Self::Pod)
    }

    pub(super) const fn name(self) -> &'static str {
        match self {
            Self::Node => "Node",
            Self::Pod => "Pod",
            Self::Lease => "Lease",
            Self::Operator => "ClusterOperator",
        }
    }
}

/// The kind of a list's items, such as `Node` for `NodeList`; empty for a plain `List`.
pub(super) fn item_kind_of_list(list_kind: &str) -> &str {
    let end = list_kind.len().saturating_sub("List".len());
    let kind = match list_kind.split_at_checked(end) {
        Some((kind, suffix)) if suffix.eq_ignore_ascii_case("List") => kind,
        _ => list_kind,
    };
    let known = ["Node", "Pod"]
        .into_iter()
        .find(|known| kind.eq_ignore_ascii_case(known));
    known.unwrap_or(kind)
}

/// Whether an API version has a group like those of custom resources. Their objects may have any name and shape.
pub(super) fn is_custom_resource_group(api_version: Option<&str>) -> bool {
    let group = api_version.and_then(|api| api.split_once('/'));
    group.is_some_and(|(group, _)| group.contains('.'))
}

/// The supported kind with this `kind` and `apiVersion`; `None` for a kind that is not decoded.
pub(super) fn supported_kind(kind: &str, api_version: Option<&str>) -> Option<SupportedKind> {
    let group = |group: &str| api_version.is_none_or(|api| api.starts_with(group));
    match kind {
        "Node" if matches!(api_version, None | Some("v1")) => Some(SupportedKind::Node),
        "Pod" if matches!(api_version, None | Some("v1")) => Some(SupportedKind::Pod),
        "Lease" if group("coordination.k8s.io/") => Some(SupportedKind::Lease),
        "ClusterOperator" if group("config.openshift.io/") => Some(SupportedKind::Operator),
        _ => None,
    }
}

/// The uid of the kube-system namespace, which identifies the cluster.
fn uid_if_kube_system_namespace(parts: &TopLevelJsonFields<'_>) -> Option<String> {
    let (name, uid) = parts.encoded_object().name_and_uid()?;
    (name == "kube-system" && is_non_zero_uuid(&uid)).then_some(uid)
}

/// Infers Node or Pod from an object's fields: `status.nodeInfo` or `spec.containers`.
fn infer_kind_from_fields(parts: &TopLevelJsonFields<'_>) -> Option<SupportedKind> {
    if parts.looks_like_node() {
        Some(SupportedKind::Node)
    } else if parts.looks_like_pod() {
        Some(SupportedKind::Pod)
    } else {
        None
    }
}

/// Whether an object of another kind seems to be a Node or a Pod with a misspelt kind: its `apiVersion` is `v1`, and it
/// has keys such as `kubeletVersion` outside of free text and annotations, which may quote an object.
pub(super) fn may_be_misspelt_node_or_pod(parts: &TopLevelJsonFields<'_>, object_json: &str) -> bool {
    parts.api_version.as_deref() == Some("v1")
        && !matches!(parts.kind.as_deref(), None | Some("ConfigMap" | "Secret"))
        && parts.message().is_none()
        && parts
            .text_outside_metadata(object_json)
            .any(|piece| !clues::find_node_and_pod_clues(piece.as_bytes()).is_empty())
}

/// What `kubectl get --output-watch-events` prints around an object.
#[derive(Deserialize)]
struct Event<'a> {
    r#type: String,
    #[serde(borrow)]
    object: &'a RawValue,
}

/// Reads an object by its kind. If the text is a watch event, reads the object inside it.
pub(super) fn decode_object_or_watch_event(
    request: &DumpRequest,
    parts: &TopLevelJsonFields<'_>,
    object_json: &str,
    enclosing_list: &EnclosingList,
) -> DecodedObject {
    let seen = detect_kind_and_decode(request, parts, enclosing_list);
    if matches!(seen, DecodedObject::UnknownForm)
        && let Ok(Event { r#type, object }) = serde_json::from_str(object_json)
        && let Ok(parts) = TopLevelJsonFields::parse(object.get())
    {
        let seen = || detect_kind_and_decode(request, &parts, enclosing_list);
        match r#type.as_str() {
            "ADDED" | "MODIFIED" | "ERROR" => return seen(),
            "DELETED" => return DecodedObject::Deleted(Box::new(seen())),
            _ => {}
        }
    }
    seen
}

/// Decodes an object as its own `kind`, else as that of its list's items, else as the kind that its fields suggest.
fn detect_kind_and_decode(
    request: &DumpRequest,
    parts: &TopLevelJsonFields<'_>,
    enclosing_list: &EnclosingList,
) -> DecodedObject {
    let api_version = parts
        .api_version
        .as_deref()
        .or(enclosing_list.api_version.as_deref());
    let list = enclosing_list.kind.as_deref();
    let of_list = list.map(item_kind_of_list).filter(|kind| Some(*kind) != list);
    // The object's own kind counts, else that of its list. For items of a plain List and single objects without a kind,
    // the fields decide.
    let told = parts.kind.as_deref().or(of_list.filter(|kind| !kind.is_empty()));
    match decode_if_k0s_controller_object(told, api_version, parts) {
        Some(K0sObject::ControlNode(controller)) => {
            let meta = Meta {
                name: controller.name.clone(),
                resource_version: parts
                    .encoded_object()
                    .name_and_resource_version()
                    .map(|(_, version)| version),
                ..Meta::default()
            };
            return DecodedObject::ControlNode(ControlNode { meta, controller });
        }
        Some(lease) => return DecodedObject::K0s(lease),
        None => {}
    }
    if let Some(kind) = told.and_then(|kind| supported_kind(kind, api_version)) {
        return decode_object_as_kind(kind, request, parts, enclosing_list);
    }
    if is_custom_resource_group(api_version) {
        return if told == Some("Table") {
            DecodedObject::UnknownForm
        } else {
            DecodedObject::Other
        };
    }
    // No other built-in kind has these fields, so they also count if the kind is misspelt.
    if let Some(kind) = infer_kind_from_fields(parts) {
        return decode_object_as_kind(kind, request, parts, enclosing_list);
    }
    match told {
        Some("Status") if parts.has_status_success() => DecodedObject::Other,
        Some("Status") if parts.kind.is_some() => {
            DecodedObject::Refusal(parts.message().unwrap_or_else(|| "no reason given".to_owned()))
        }
        Some("Namespace") => {
            uid_if_kube_system_namespace(parts).map_or(DecodedObject::Other, DecodedObject::ClusterUid)
        }
        None | Some("WatchEvent") => DecodedObject::UnknownForm,
        // A list without items, or a Node or a Pod without its fields.
        Some(kind) if matches!(item_kind_of_list(kind), "" | "Node" | "Pod") => DecodedObject::UnknownForm,
        Some(_) => DecodedObject::Other,
    }
}

/// Reads a `ControlNode` or the Lease of a k0s controller; `None` for any other object.
fn decode_if_k0s_controller_object(
    kind: Option<&str>,
    api_version: Option<&str>,
    parts: &TopLevelJsonFields<'_>,
) -> Option<K0sObject> {
    match kind? {
        "ControlNode" if api_version?.starts_with("autopilot.k0sproject.io/") => {
            parts.encoded_object().decode_k0s_control_node()
        }
        kind if supported_kind(kind, api_version) == Some(SupportedKind::Lease) => {
            parts.encoded_object().decode_k0s_controller_lease()
        }
        _ => None,
    }
}

fn decode_object_as_kind(
    kind: SupportedKind,
    request: &DumpRequest,
    parts: &TopLevelJsonFields<'_>,
    enclosing_list: &EnclosingList,
) -> DecodedObject {
    if parts.is_api_discovery_entry() {
        return DecodedObject::Other;
    }
    if kind.is_node_or_pod()
        && !enclosing_list.is_saved
        && let Some(name) = parts.encoded_object().name_if_unapplied_manifest()
        // RKE2 writes a uid into the manifests of its static pods. No tool writes one into that of a Node.
        && (kind == SupportedKind::Pod || parts.encoded_object().name_and_uid().is_none())
    {
        return DecodedObject::Manifest(kind, name);
    }
    let wanted = &request.wanted;
    let seen = match kind {
        SupportedKind::Node => parts
            .encoded_object()
            .decode_node(wanted)
            .map(DecodedObject::Node),
        SupportedKind::Pod => parts
            .encoded_object()
            .decode_pod(wanted, request.hosted.as_deref())
            .map(DecodedObject::Pod),
        SupportedKind::Lease => parts.encoded_object().decode_lease().map(DecodedObject::Lease),
        SupportedKind::Operator => parts
            .encoded_object()
            .decode_cluster_operator()
            .map(DecodedObject::Operator),
    };
    seen.unwrap_or_else(|error| DecodedObject::Broken(kind, error))
}

/// Adds its position in the input to an object that cannot be read.
pub(super) fn with_input_position(object: UnreadableObject, at: &InputPosition) -> UnreadableObject {
    UnreadableObject {
        at: Some(at.to_file_place()),
        ..object
    }
}
