//! The fields of Kubernetes objects that are read and saved, each defined once: its number is that of protobuf, and its
//! name in camel case that of JSON. All other fields are skipped while decoding.
//!
//! The numbers are those of the public `generated.proto` files of `k8s.io/api/core/v1`, `k8s.io/api/coordination/v1`
//! and `k8s.io/apimachinery/pkg/apis/meta/v1`. Strings are kept as bytes: in protobuf they share the memory of the
//! page, and an invalid one must not make the whole object unreadable. An empty string counts as absent, because
//! protobuf writes one where JSON leaves out the field. In JSON every field may be absent or null; otherwise it must
//! have the right type.

use bytes::Bytes;
use prost::Message;
use serde::{Deserialize, Serialize};

use super::values::{Entry, Time, list, map, or_default, text, texts, time};

#[derive(Clone, PartialEq, Message, Deserialize, Serialize)]
#[serde(default, rename_all = "camelCase")]
pub(crate) struct ObjectMeta {
    #[prost(bytes = "bytes", tag = "1")]
    #[serde(with = "text", skip_serializing_if = "Bytes::is_empty")]
    pub(crate) name: Bytes,
    #[prost(bytes = "bytes", tag = "3")]
    #[serde(with = "text", skip_serializing_if = "Bytes::is_empty")]
    pub(crate) namespace: Bytes,
    #[prost(bytes = "bytes", tag = "5")]
    #[serde(with = "text", skip_serializing_if = "Bytes::is_empty")]
    pub(crate) uid: Bytes,
    #[prost(bytes = "bytes", tag = "6")]
    #[serde(with = "text", skip_serializing_if = "Bytes::is_empty")]
    pub(crate) resource_version: Bytes,
    #[prost(message, optional, tag = "8")]
    #[serde(with = "time", skip_serializing_if = "Option::is_none")]
    pub(crate) creation_timestamp: Option<Time>,
    #[prost(message, optional, tag = "9")]
    #[serde(with = "time", skip_serializing_if = "Option::is_none")]
    pub(crate) deletion_timestamp: Option<Time>,
    #[prost(message, repeated, tag = "11")]
    #[serde(with = "map", skip_serializing_if = "Vec::is_empty")]
    pub(crate) labels: Vec<Entry>,
    #[prost(message, repeated, tag = "12")]
    #[serde(with = "map", skip_serializing_if = "Vec::is_empty")]
    pub(crate) annotations: Vec<Entry>,
    #[prost(message, repeated, tag = "13")]
    #[serde(deserialize_with = "list", skip_serializing_if = "Vec::is_empty")]
    pub(crate) owner_references: Vec<OwnerReference>,
}

#[derive(Clone, PartialEq, Message, Deserialize, Serialize)]
#[serde(default)]
pub(crate) struct OwnerReference {
    #[prost(bytes = "bytes", tag = "1")]
    #[serde(with = "text")]
    pub(crate) kind: Bytes,
    #[prost(bytes = "bytes", tag = "3")]
    #[serde(with = "text")]
    pub(crate) name: Bytes,
    #[prost(bool, tag = "6")]
    #[serde(deserialize_with = "or_default")]
    pub(crate) controller: bool,
}

/// A field whose content is ignored because only its presence matters, such as a container's `state.running`.
#[derive(Clone, Copy, PartialEq, Message, Deserialize, Serialize)]
pub(crate) struct Presence {}

/// The metadata of a list.
#[derive(Clone, PartialEq, Message, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub(crate) struct ListMeta {
    /// The resource version of the list. A watch from this version gets every change after the list.
    #[prost(bytes = "bytes", tag = "2")]
    #[serde(deserialize_with = "text_or_empty")]
    pub(crate) resource_version: Bytes,
    /// The token of the next page; empty on the last page.
    #[prost(bytes = "bytes", tag = "3")]
    #[serde(with = "text")]
    pub(crate) r#continue: Bytes,
}

/// The answer of an API server to a request that failed.
#[derive(Clone, PartialEq, Message, Deserialize)]
#[serde(default)]
pub(crate) struct Status {
    #[prost(bytes = "bytes", tag = "3")]
    #[serde(with = "text")]
    pub(crate) message: Bytes,
    /// The reason of the error, such as `Forbidden` or `Expired`.
    #[prost(bytes = "bytes", tag = "4")]
    #[serde(with = "text")]
    pub(crate) reason: Bytes,
}

#[derive(Clone, PartialEq, Message, Deserialize, Serialize)]
#[serde(default)]
pub(crate) struct NodeSpec {
    #[prost(bytes = "bytes", tag = "3")]
    #[serde(rename = "providerID", with = "text", skip_serializing_if = "Bytes::is_empty")]
    pub(crate) provider_id: Bytes,
    #[prost(bool, tag = "4")]
    #[serde(deserialize_with = "or_default", skip_serializing_if = "is_false")]
    pub(crate) unschedulable: bool,
    #[prost(message, repeated, tag = "5")]
    #[serde(deserialize_with = "list", skip_serializing_if = "Vec::is_empty")]
    pub(crate) taints: Vec<Taint>,
}

#[derive(Clone, PartialEq, Message, Deserialize, Serialize)]
#[serde(default)]
pub(crate) struct Taint {
    #[prost(bytes = "bytes", tag = "1")]
    #[serde(with = "text")]
    pub(crate) key: Bytes,
    #[prost(bytes = "bytes", tag = "2")]
    #[serde(with = "text", skip_serializing_if = "Bytes::is_empty")]
    pub(crate) value: Bytes,
    #[prost(bytes = "bytes", tag = "3")]
    #[serde(with = "text", skip_serializing_if = "Bytes::is_empty")]
    pub(crate) effect: Bytes,
}

#[derive(Clone, PartialEq, Message, Deserialize, Serialize)]
#[serde(default, rename_all = "camelCase")]
pub(crate) struct NodeStatus {
    #[prost(message, repeated, tag = "4")]
    #[serde(deserialize_with = "list", skip_serializing_if = "Vec::is_empty")]
    pub(crate) conditions: Vec<Condition>,
    #[prost(message, repeated, tag = "5")]
    #[serde(deserialize_with = "list", skip_serializing_if = "Vec::is_empty")]
    pub(crate) addresses: Vec<NodeAddress>,
    #[prost(message, required, tag = "7")]
    #[serde(deserialize_with = "or_default")]
    pub(crate) node_info: NodeSystemInfo,
    /// The node's images, each a [`ContainerImage`] that is still encoded in protobuf. They are most of a Node, and only
    /// a few have to be decoded.
    #[prost(bytes = "bytes", repeated, tag = "8")]
    #[serde(with = "images", skip_serializing_if = "Vec::is_empty")]
    pub(crate) images: Vec<Bytes>,
}

mod images {
    use serde::{Deserializer, Serializer};

    use super::{Bytes, ContainerImage, Message, list};
    use crate::inventory::image::names_component;

    pub(super) fn deserialize<'de, D: Deserializer<'de>>(from: D) -> Result<Vec<Bytes>, D::Error> {
        let mut images: Vec<ContainerImage> = list(from)?;
        images.retain(|image| image.names.iter().any(names_component));
        Ok(images.iter().map(|image| image.encode_to_vec().into()).collect())
    }

    pub(super) fn serialize<S: Serializer>(images: &[Bytes], into: S) -> Result<S::Ok, S::Error> {
        into.collect_seq(images.iter().cloned().flat_map(ContainerImage::decode))
    }
}

/// A condition of a Node.
#[derive(Clone, PartialEq, Message, Deserialize, Serialize)]
#[serde(default, rename_all = "camelCase")]
pub(crate) struct Condition {
    #[prost(bytes = "bytes", tag = "1")]
    #[serde(with = "text")]
    pub(crate) r#type: Bytes,
    #[prost(bytes = "bytes", tag = "2")]
    #[serde(with = "text")]
    pub(crate) status: Bytes,
    #[prost(message, optional, tag = "3")]
    #[serde(with = "time", skip_serializing_if = "Option::is_none")]
    pub(crate) last_heartbeat_time: Option<Time>,
}

#[derive(Clone, PartialEq, Message, Deserialize, Serialize)]
#[serde(default)]
pub(crate) struct NodeAddress {
    #[prost(bytes = "bytes", tag = "1")]
    #[serde(with = "text")]
    pub(crate) r#type: Bytes,
    #[prost(bytes = "bytes", tag = "2")]
    #[serde(with = "text")]
    pub(crate) address: Bytes,
}

#[derive(Clone, PartialEq, Message, Deserialize, Serialize)]
#[serde(default, rename_all = "camelCase")]
pub(crate) struct NodeSystemInfo {
    #[prost(bytes = "bytes", tag = "4")]
    #[serde(serialize_with = "text::serialize", deserialize_with = "text_or_empty")]
    #[serde(skip_serializing_if = "Bytes::is_empty")]
    pub(crate) kernel_version: Bytes,
    #[prost(bytes = "bytes", tag = "5")]
    #[serde(with = "text", skip_serializing_if = "Bytes::is_empty")]
    pub(crate) os_image: Bytes,
    #[prost(bytes = "bytes", tag = "6")]
    #[serde(with = "text", skip_serializing_if = "Bytes::is_empty")]
    pub(crate) container_runtime_version: Bytes,
    #[prost(bytes = "bytes", tag = "7")]
    #[serde(with = "text", skip_serializing_if = "Bytes::is_empty")]
    pub(crate) kubelet_version: Bytes,
    #[prost(bytes = "bytes", tag = "9")]
    #[serde(with = "text", skip_serializing_if = "Bytes::is_empty")]
    pub(crate) operating_system: Bytes,
}

#[derive(Clone, PartialEq, Message, Deserialize, Serialize)]
#[serde(default)]
pub(crate) struct ContainerImage {
    #[prost(bytes = "bytes", repeated, tag = "1")]
    #[serde(with = "texts")]
    pub(crate) names: Vec<Bytes>,
}

#[derive(Clone, PartialEq, Message, Deserialize, Serialize)]
#[serde(default, rename_all = "camelCase")]
pub(crate) struct PodSpec {
    #[prost(message, repeated, tag = "2")]
    #[serde(deserialize_with = "list")]
    pub(crate) containers: Vec<Container>,
    #[prost(bytes = "bytes", tag = "10")]
    #[serde(with = "text", skip_serializing_if = "Bytes::is_empty")]
    pub(crate) node_name: Bytes,
}

#[derive(Clone, PartialEq, Message, Deserialize, Serialize)]
#[serde(default)]
pub(crate) struct Container {
    #[prost(bytes = "bytes", tag = "1")]
    #[serde(with = "text")]
    pub(crate) name: Bytes,
    #[prost(bytes = "bytes", tag = "2")]
    #[serde(with = "text", skip_serializing_if = "Bytes::is_empty")]
    pub(crate) image: Bytes,
    #[prost(bytes = "bytes", repeated, tag = "3")]
    #[serde(with = "texts", skip_serializing_if = "Vec::is_empty")]
    pub(crate) command: Vec<Bytes>,
    #[prost(bytes = "bytes", repeated, tag = "4")]
    #[serde(with = "texts", skip_serializing_if = "Vec::is_empty")]
    pub(crate) args: Vec<Bytes>,
}

#[derive(Clone, PartialEq, Message, Deserialize, Serialize)]
#[serde(default, rename_all = "camelCase")]
pub(crate) struct PodStatus {
    #[prost(bytes = "bytes", tag = "1")]
    #[serde(with = "text", skip_serializing_if = "Bytes::is_empty")]
    pub(crate) phase: Bytes,
    #[prost(message, repeated, tag = "8")]
    #[serde(deserialize_with = "list", skip_serializing_if = "Vec::is_empty")]
    pub(crate) container_statuses: Vec<ContainerStatus>,
    #[prost(message, repeated, tag = "10")]
    #[serde(deserialize_with = "list", skip_serializing_if = "Vec::is_empty")]
    pub(crate) init_container_statuses: Vec<ContainerStatus>,
}

/// Only the `phase` of a pod's status. No more is decoded for a pod that runs no Kubernetes component.
#[derive(Clone, PartialEq, Message, Deserialize)]
#[serde(default)]
pub(crate) struct PodPhase {
    #[prost(bytes = "bytes", tag = "1")]
    #[serde(with = "text")]
    pub(crate) phase: Bytes,
}

#[derive(Clone, PartialEq, Message, Deserialize, Serialize)]
#[serde(default, rename_all = "camelCase")]
pub(crate) struct ContainerStatus {
    #[prost(bytes = "bytes", tag = "1")]
    #[serde(with = "text")]
    pub(crate) name: Bytes,
    #[prost(message, required, tag = "2")]
    #[serde(deserialize_with = "or_default")]
    pub(crate) state: ContainerState,
    #[prost(message, required, tag = "3")]
    #[serde(deserialize_with = "or_default")]
    pub(crate) last_state: ContainerState,
    #[prost(bool, optional, tag = "4")]
    #[serde(deserialize_with = "flag_or_none", skip_serializing_if = "Option::is_none")]
    pub(crate) ready: Option<bool>,
    #[prost(int32, tag = "5")]
    #[serde(deserialize_with = "or_default")]
    pub(crate) restart_count: i32,
    #[prost(bytes = "bytes", tag = "6")]
    #[serde(with = "text", skip_serializing_if = "Bytes::is_empty")]
    pub(crate) image: Bytes,
    #[prost(bytes = "bytes", tag = "7")]
    #[serde(with = "text", rename = "imageID", skip_serializing_if = "Bytes::is_empty")]
    pub(crate) image_id: Bytes,
}

#[derive(Clone, PartialEq, Message, Deserialize, Serialize)]
#[serde(default)]
pub(crate) struct ContainerState {
    #[prost(message, optional, tag = "1")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) waiting: Option<Waiting>,
    #[prost(message, optional, tag = "2")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) running: Option<Presence>,
    #[prost(message, optional, tag = "3")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) terminated: Option<Terminated>,
}

#[derive(Clone, PartialEq, Message, Deserialize, Serialize)]
#[serde(default)]
pub(crate) struct Waiting {
    #[prost(bytes = "bytes", tag = "1")]
    #[serde(serialize_with = "text::serialize", deserialize_with = "text_or_empty")]
    #[serde(skip_serializing_if = "Bytes::is_empty")]
    pub(crate) reason: Bytes,
}

#[derive(Clone, PartialEq, Message, Deserialize, Serialize)]
#[serde(default)]
pub(crate) struct Terminated {
    #[prost(bytes = "bytes", tag = "3")]
    #[serde(serialize_with = "text::serialize", deserialize_with = "text_or_empty")]
    #[serde(skip_serializing_if = "Bytes::is_empty")]
    pub(crate) reason: Bytes,
}

#[derive(Clone, PartialEq, Message, Deserialize, Serialize)]
#[serde(default, rename_all = "camelCase")]
pub(crate) struct LeaseSpec {
    #[prost(bytes = "bytes", tag = "1")]
    #[serde(skip_serializing, deserialize_with = "text_or_empty")]
    pub(crate) holder_identity: Bytes,
    #[prost(message, optional, tag = "4")]
    #[serde(with = "time", skip_serializing_if = "Option::is_none")]
    pub(crate) renew_time: Option<Time>,
}

/// The status of a `ClusterOperator`. Custom resources are never sent as protobuf, so the field tags are arbitrary.
#[derive(Clone, PartialEq, Message, Deserialize, Serialize)]
#[serde(default)]
pub(crate) struct OperatorStatus {
    #[prost(message, repeated, tag = "1")]
    #[serde(deserialize_with = "list")]
    pub(crate) conditions: Vec<OperatorCondition>,
    #[prost(message, repeated, tag = "2")]
    #[serde(deserialize_with = "list")]
    pub(crate) versions: Vec<OperandVersion>,
}

#[derive(Clone, PartialEq, Message, Deserialize, Serialize)]
#[serde(default)]
pub(crate) struct OperatorCondition {
    #[prost(bytes = "bytes", tag = "1")]
    #[serde(with = "text")]
    pub(crate) r#type: Bytes,
    #[prost(bytes = "bytes", tag = "2")]
    #[serde(with = "text")]
    pub(crate) status: Bytes,
    #[prost(bytes = "bytes", tag = "3")]
    #[serde(serialize_with = "text::serialize", deserialize_with = "text_or_empty")]
    #[serde(skip_serializing_if = "Bytes::is_empty")]
    pub(crate) reason: Bytes,
    #[prost(bytes = "bytes", tag = "4")]
    #[serde(serialize_with = "text::serialize", deserialize_with = "text_or_empty")]
    #[serde(skip_serializing_if = "Bytes::is_empty")]
    pub(crate) message: Bytes,
}

#[derive(Clone, PartialEq, Message, Deserialize, Serialize)]
#[serde(default)]
pub(crate) struct OperandVersion {
    #[prost(bytes = "bytes", tag = "1")]
    #[serde(with = "text")]
    pub(crate) name: Bytes,
    #[prost(bytes = "bytes", tag = "2")]
    #[serde(with = "text")]
    pub(crate) version: Bytes,
}

/// The status of a k0s `ControlNode`. Custom resources are never sent as protobuf, so the field tag is arbitrary.
#[derive(Clone, PartialEq, Message, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub(crate) struct ControlNodeStatus {
    #[prost(bytes = "bytes", tag = "1")]
    #[serde(deserialize_with = "text_or_empty")]
    pub(crate) k0s_version: Bytes,
}

/// The answer of `/version`, which is always JSON.
#[derive(Clone, Debug, Default, PartialEq, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub(crate) struct VersionInfo {
    #[serde(with = "text")]
    pub(crate) major: Bytes,
    #[serde(with = "text")]
    pub(crate) minor: Bytes,
    #[serde(with = "text")]
    pub(crate) git_version: Bytes,
    #[serde(with = "text")]
    pub(crate) emulation_major: Bytes,
    #[serde(with = "text")]
    pub(crate) emulation_minor: Bytes,
    #[serde(with = "text")]
    pub(crate) min_compatibility_major: Bytes,
    #[serde(with = "text")]
    pub(crate) min_compatibility_minor: Bytes,
}

#[expect(clippy::trivially_copy_pass_by_ref, reason = "serde passes a reference")]
fn is_false(claim: &bool) -> bool {
    !claim
}

/// Deserializes a string; any other value becomes empty. A dump that was written by hand may have a number here, which
/// must not make the object unreadable.
fn text_or_empty<'de, D: serde::Deserializer<'de>>(deserializer: D) -> Result<Bytes, D::Error> {
    let value = <&serde_json::value::RawValue>::deserialize(deserializer)?;
    Ok(serde_json::from_str::<String>(value.get())
        .unwrap_or_default()
        .into())
}

/// Deserializes `true` or `false`; any other value becomes `None`, so that it does not make the object unreadable.
fn flag_or_none<'de, D: serde::Deserializer<'de>>(deserializer: D) -> Result<Option<bool>, D::Error> {
    let value = <&serde_json::value::RawValue>::deserialize(deserializer)?;
    Ok(value.get().parse().ok())
}
