//! The kind of an object in a dump: its own `kind`, else that of its list, else the one that its fields show.

use serde::Deserialize;
use serde_json::value::RawValue;

use crate::collect::dump::DumpRequest;
use crate::collect::dump::clues;
use crate::collect::dump::copies::ControlNode;
use crate::collect::dump::error::At;
use crate::collect::dump::uids::is_uid;
use crate::collect::wire::parts::Parts;
use crate::collect::wire::{SeenLease, SeenNode, SeenPod};
use crate::inventory::k0s::K0sObject;
use crate::inventory::observed::{Meta, ObservedOperator, VersionAnswer};
use crate::inventory::read_gap::UnreadableObject;

/// The kind of an object, with what was read of it.
#[derive(Debug)]
pub(super) enum Seen {
    Node(SeenNode),
    Pod(SeenPod),
    Lease(SeenLease),
    Operator(ObservedOperator),
    ControlNode(ControlNode),
    /// The Lease of a controller of k0s.
    K0s(K0sObject),
    Version(VersionAnswer),
    /// The uid of the kube-system namespace, which identifies the cluster.
    ClusterUid(String),
    /// A Node or a Pod as written by hand for `kubectl apply`, not as read from a cluster.
    Manifest(Kind, String),
    /// An error that the API server returned instead of objects.
    Refusal(String),
    /// An object of a known kind that cannot be read.
    Broken(Kind, Box<UnreadableObject>),
    /// An object that a watch event reports as deleted.
    Deleted(Box<Seen>),
    /// An object of a kind that is not read. Its content is not searched for Nodes or Pods, unless it
    /// [`may_be_misspelt_node_or_pod`].
    Other,
    /// A document of unknown form, such as a wrapper of objects. It is only searched for clues of them.
    UnknownForm,
}

/// The kind of the list that contains an object, as far as it is known.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(in crate::collect::dump) struct TypeMeta {
    pub(in crate::collect::dump) kind: Option<String>,
    pub(in crate::collect::dump) api_version: Option<String>,
    /// Whether `save` wrote the list. `save` never writes a manifest.
    pub(in crate::collect::dump) is_saved: bool,
}

/// The kinds that are read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Kind {
    Node,
    Pod,
    Lease,
    Operator,
}

impl Kind {
    pub(super) const ALL: [Self; 4] = [Self::Node, Self::Pod, Self::Lease, Self::Operator];

    /// Whether this is Node or Pod, the kinds whose objects are checked themselves.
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

/// The kind of the items of a list of this kind; empty for a plain List.
pub(super) fn item_kind(list: &str) -> &str {
    let end = list.len().saturating_sub("List".len());
    let kind = match list.split_at_checked(end) {
        Some((kind, suffix)) if suffix.eq_ignore_ascii_case("List") => kind,
        _ => list,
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

/// The kind with that name and group, if it is read.
pub(super) fn kind_of(kind: &str, api_version: Option<&str>) -> Option<Kind> {
    let group = |group: &str| api_version.is_none_or(|api| api.starts_with(group));
    match kind {
        "Node" if matches!(api_version, None | Some("v1")) => Some(Kind::Node),
        "Pod" if matches!(api_version, None | Some("v1")) => Some(Kind::Pod),
        "Lease" if group("coordination.k8s.io/") => Some(Kind::Lease),
        "ClusterOperator" if group("config.openshift.io/") => Some(Kind::Operator),
        _ => None,
    }
}

/// The uid of the kube-system namespace, which identifies the cluster.
fn cluster_uid(parts: &Parts<'_>) -> Option<String> {
    let (name, uid) = parts.members().name_and_uid()?;
    (name == "kube-system" && is_uid(&uid)).then_some(uid)
}

/// The kind that the fields of an object show.
fn kind_from_fields(parts: &Parts<'_>) -> Option<Kind> {
    if parts.looks_like_node() {
        Some(Kind::Node)
    } else if parts.looks_like_pod() {
        Some(Kind::Pod)
    } else {
        None
    }
}

/// Whether an object of another kind seems to be a damaged Node or Pod: its `apiVersion` is `v1`, and it has clues of a
/// Node or a Pod outside of free text and annotations, which may quote one.
pub(super) fn may_be_misspelt_node_or_pod(parts: &Parts<'_>, text: &str) -> bool {
    parts.api_version.as_deref() == Some("v1")
        && !matches!(parts.kind.as_deref(), None | Some("ConfigMap" | "Secret"))
        && parts.message().is_none()
        && parts
            .text_outside_metadata(text)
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
pub(super) fn read_object_or_watch_event(
    request: &DumpRequest,
    parts: &Parts<'_>,
    text: &str,
    type_meta: &TypeMeta,
) -> Seen {
    let seen = read_by_kind(request, parts, type_meta);
    if matches!(seen, Seen::UnknownForm)
        && let Ok(Event { r#type, object }) = serde_json::from_str(text)
        && let Ok(parts) = Parts::of(object.get())
    {
        let seen = || read_by_kind(request, &parts, type_meta);
        match r#type.as_str() {
            "ADDED" | "MODIFIED" | "ERROR" => return seen(),
            "DELETED" => return Seen::Deleted(Box::new(seen())),
            _ => {}
        }
    }
    seen
}

/// Reads an object by its kind.
fn read_by_kind(request: &DumpRequest, parts: &Parts<'_>, type_meta: &TypeMeta) -> Seen {
    let api_version = parts.api_version.as_deref().or(type_meta.api_version.as_deref());
    let list = type_meta.kind.as_deref();
    let of_list = list.map(item_kind).filter(|kind| Some(*kind) != list);
    // The object's own kind counts, else that of its list. For items of a plain List and single objects without a kind,
    // the fields decide.
    let told = parts.kind.as_deref().or(of_list.filter(|kind| !kind.is_empty()));
    match k0s_object(told, api_version, parts) {
        Some(K0sObject::ControlNode(controller)) => {
            let meta = Meta {
                name: controller.name.clone(),
                resource_version: parts.members().name_and_version().map(|(_, version)| version),
                ..Meta::default()
            };
            return Seen::ControlNode(ControlNode { meta, controller });
        }
        Some(lease) => return Seen::K0s(lease),
        None => {}
    }
    if let Some(kind) = told.and_then(|kind| kind_of(kind, api_version)) {
        return read_object_as_kind(kind, request, parts, type_meta);
    }
    if is_custom_resource_group(api_version) {
        return if told == Some("Table") {
            Seen::UnknownForm
        } else {
            Seen::Other
        };
    }
    // No other built-in kind has these fields, so they also count if the kind is misspelt.
    if let Some(kind) = kind_from_fields(parts) {
        return read_object_as_kind(kind, request, parts, type_meta);
    }
    match told {
        Some("Status") if parts.is_success() => Seen::Other,
        Some("Status") if parts.kind.is_some() => {
            Seen::Refusal(parts.message().unwrap_or_else(|| "no reason given".to_owned()))
        }
        Some("Namespace") => cluster_uid(parts).map_or(Seen::Other, Seen::ClusterUid),
        None | Some("WatchEvent") => Seen::UnknownForm,
        // A list without items, or a Node or a Pod without its fields.
        Some(kind) if matches!(item_kind(kind), "" | "Node" | "Pod") => Seen::UnknownForm,
        Some(_) => Seen::Other,
    }
}

/// Reads a `ControlNode` or the Lease of a k0s controller; `None` for any other object.
fn k0s_object(kind: Option<&str>, api_version: Option<&str>, parts: &Parts<'_>) -> Option<K0sObject> {
    match kind? {
        "ControlNode" if api_version?.starts_with("autopilot.k0sproject.io/") => {
            parts.members().control_node()
        }
        kind if kind_of(kind, api_version) == Some(Kind::Lease) => parts.members().controller_lease(),
        _ => None,
    }
}

fn read_object_as_kind(kind: Kind, request: &DumpRequest, parts: &Parts<'_>, type_meta: &TypeMeta) -> Seen {
    if parts.is_api_resource() {
        return Seen::Other;
    }
    if kind.is_node_or_pod()
        && !type_meta.is_saved
        && let Some(name) = parts.members().name_if_manifest()
        // RKE2 writes a uid into the manifests of its static pods. No tool writes one into that of a Node.
        && (kind == Kind::Pod || parts.members().name_and_uid().is_none())
    {
        return Seen::Manifest(kind, name);
    }
    let wanted = &request.wanted;
    let seen = match kind {
        Kind::Node => parts.members().node(wanted).map(Seen::Node),
        Kind::Pod => parts
            .members()
            .pod(wanted, request.hosted.as_deref())
            .map(Seen::Pod),
        Kind::Lease => parts.members().lease().map(Seen::Lease),
        Kind::Operator => parts.members().operator().map(Seen::Operator),
    };
    seen.unwrap_or_else(|error| Seen::Broken(kind, error))
}

/// Adds the place of an object that cannot be read.
pub(super) fn with_place(object: UnreadableObject, at: &At) -> UnreadableObject {
    UnreadableObject {
        at: Some(at.place()),
        ..object
    }
}
