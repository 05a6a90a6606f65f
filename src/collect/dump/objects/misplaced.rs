//! Finds Nodes and Pods where none is expected: inside a document of an unknown form, or with a misspelt kind or key.
//! Their place does not show whether they are current or complete, so they are not judged. Each becomes a required gap,
//! unless an object of its name is read elsewhere.

use std::fmt;

use serde::Deserialize;
use serde::de::{Deserializer, IgnoredAny, MapAccess, SeqAccess, Visitor};
use serde_json::value::RawValue;

use super::kind::{self, Kind, Seen, TypeMeta};
use crate::collect::dump::DumpRequest;
use crate::collect::wire::SeenPod;
use crate::collect::wire::json::Parts;
use crate::inventory::read_gap::{Malformed, UnreadableObject, bounded};

/// Nothing wraps an object deeper than this.
const MAX_DEPTH: usize = 8;

pub(super) type Misplaced = Vec<(Kind, UnreadableObject)>;

fn has(text: &str, key: &str) -> bool {
    memchr::memmem::find(text.as_bytes(), key.as_bytes()).is_some()
}

/// Whether a key has a string that is not empty.
fn has_text(text: &str, key: &str) -> bool {
    text.split(key).skip(1).any(|rest| {
        let value = rest.trim_start_matches([':', ' ', '\t', '\r', '\n']);
        value.starts_with('"') && !value.starts_with("\"\"")
    })
}

/// Whether a text has a key that only a Node or a Pod has.
pub(in crate::collect::dump) fn has_signs(text: &str) -> bool {
    has(text, "\"kubeletVersion\"") || has(text, "\"containers\"")
}

fn field(member: &str, detail: &str) -> Malformed {
    Malformed::Field {
        member: member.to_owned(),
        detail: bounded(detail),
    }
}

/// The gap for an object that would be judged if its `member` were as expected.
pub(super) fn of(seen: Seen, member: &str, detail: &str) -> Misplaced {
    let (kind, namespace, name) = match seen {
        Seen::Node(seen) => (Kind::Node, None, seen.node.meta.name),
        Seen::Pod(SeenPod::Kept(pod)) => (Kind::Pod, pod.meta.namespace, pod.meta.name),
        // The template of a workload has no name.
        Seen::Broken(kind, object) if kind.is_judged() && object.name.is_some() => {
            return vec![(kind, *object)];
        }
        Seen::Misplaced(objects) => return objects,
        _ => return Vec::new(),
    };
    let object = UnreadableObject {
        namespace,
        name: Some(name),
        malformed: field(member, detail),
        at: None,
    };
    vec![(kind, object)]
}

/// The keys that show and name an object, and those that are at its top only in a fragment or an extract of one.
#[derive(Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
struct Outline {
    metadata: Option<Box<Outline>>,
    name: Option<String>,
    kubelet_version: Option<String>,
    node_info: Option<IgnoredAny>,
    #[serde(alias = "Status")]
    status: Option<IgnoredAny>,
}

/// The gap for an object that has the values of a Node or a Pod, but not under their keys.
fn misspelt(key: &str, text: &str, depth: usize) -> Misplaced {
    let outline = serde_json::from_str::<Outline>(text).ok();
    // Its name may be what is damaged.
    let is_object = outline
        .as_ref()
        .is_none_or(|it| it.metadata.is_some() || it.status.is_some());
    let outline = outline.unwrap_or_default();
    let is_fragment = depth == 0 && (outline.kubelet_version.is_some() || outline.node_info.is_some());
    // A workload has the keys of a Pod in its template.
    if !is_fragment && (!is_object || key == "template" || has(text, "\"template\"")) {
        return Vec::new();
    }
    let name = outline.metadata.and_then(|metadata| metadata.name);
    let (kind, detail) = if has_text(text, "\"kubeletVersion\"") {
        (Kind::Node, "kubeletVersion is not under status.nodeInfo")
    } else if has_text(text, "\"nodeName\"") || has_text(text, "\"containerID\"") {
        (Kind::Pod, "containers and nodeName are not under spec")
    } else {
        return Vec::new();
    };
    let object = UnreadableObject {
        namespace: None,
        name: name.or(outline.name),
        malformed: field("keys", detail),
        at: None,
    };
    vec![(kind, object)]
}

/// Searches an object that would be ignored. It is the member `key` of its parent, at this depth of its document.
pub(super) fn search(request: &DumpRequest, key: &str, text: &str, depth: usize) -> Misplaced {
    let found = inside(request, key, text, depth);
    if found.is_empty() {
        misspelt(key, text, depth)
    } else {
        found
    }
}

/// The Nodes and Pods inside an object that is not searched otherwise. In YAML, a document that was appended without
/// `---` becomes a part of the one before it, at the depth of its indentation.
pub(super) fn appended(request: &DumpRequest, parts: &Parts<'_>, text: &str, seen: &Seen) -> Misplaced {
    let is_judged = match seen {
        Seen::Node(_) | Seen::Pod(_) if parts.looks_like_node() || parts.looks_like_pod() => true,
        Seen::Lease(_) | Seen::K0s(_) | Seen::Operator(_) => false,
        Seen::Other if !kind::is_custom(parts.api_version.as_deref()) => false,
        _ => return Vec::new(),
    };
    if memchr::memmem::find_iter(text.as_bytes(), b"\"metadata\"").count() < 2 {
        return Vec::new();
    }
    let mut found = inside(request, "", text, 0);
    // Other kinds may have a Pod as their template.
    found.retain(|(kind, _)| is_judged || *kind == Kind::Node);
    found
}

/// The Nodes and Pods at any depth inside a value.
fn inside(request: &DumpRequest, key: &str, text: &str, depth: usize) -> Misplaced {
    let mut found = Vec::new();
    if depth == MAX_DEPTH || !has_signs(text) {
        return found;
    }
    let children = serde_json::Deserializer::from_str(text).deserialize_any(Children);
    for (own_key, child) in children.unwrap_or_default() {
        found.extend(member(
            request,
            own_key.as_deref().unwrap_or(key),
            child.get(),
            depth + 1,
        ));
    }
    found
}

/// The same, where the value itself may be one.
pub(super) fn member(request: &DumpRequest, key: &str, text: &str, depth: usize) -> Misplaced {
    if !text.starts_with('{') {
        return inside(request, key, text, depth);
    }
    let parts = Parts::of(text).ok();
    let has_kind = parts.as_ref().is_some_and(|parts| parts.kind.is_some());
    match parts.map(|parts| kind::identify(request, &parts, &TypeMeta::default())) {
        None | Some(Seen::Shapeless | Seen::Manifest(..) | Seen::Refusal(_)) => {
            search(request, key, text, depth)
        }
        Some(Seen::Broken(kind, object)) if has_kind && kind.is_judged() => vec![(kind, *object)],
        Some(seen) => {
            let is_damaged = matches!(seen, Seen::Broken(kind, _) if kind.is_judged());
            let detail = format!("it is inside \"{key}\"; give it alone, or among the items of a List");
            let found = of(seen, "place", &detail);
            if is_damaged && found.is_empty() {
                search(request, key, text, depth)
            } else {
                found
            }
        }
    }
}

/// The values of a map or a list that have signs, with their keys.
struct Children;

impl<'de> Visitor<'de> for Children {
    type Value = Vec<(Option<String>, &'de RawValue)>;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a map or a list")
    }

    fn visit_map<A: MapAccess<'de>>(self, mut map: A) -> Result<Self::Value, A::Error> {
        let mut children = Vec::new();
        while let Some((key, value)) = map.next_entry::<String, &RawValue>()? {
            children.extend(has_signs(value.get()).then_some((Some(key), value)));
        }
        Ok(children)
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut list: A) -> Result<Self::Value, A::Error> {
        let mut children = Vec::new();
        while let Some(value) = list.next_element::<&RawValue>()? {
            children.extend(has_signs(value.get()).then_some((None, value)));
        }
        Ok(children)
    }
}
