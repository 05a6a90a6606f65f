//! Decodes objects in protobuf, which only live clusters send: splits an object into its members. [`list`] splits a list
//! while it arrives.

pub mod list;
#[cfg(test)]
mod tests;

use bytes::{Buf, Bytes};
use prost::Message;
use prost::encoding::{WireType, decode_key, decode_varint};
use serde::de::DeserializeOwned;

use super::objects;
use super::read::{DecodedPod, Encoded, EncodedObject, non_empty_string, undecodable_object_error};
use crate::inventory::labels::WantedMetadataKeys;
use crate::inventory::observed::{ObservedLease, ObservedNode};
use crate::inventory::read_gap::UnreadableObject;

/// The most protobuf fields that are accepted in one object, enough for several megabytes. The limit protects memory,
/// because a field of two bytes may decode to a struct of a hundred bytes.
const MAX_FIELDS: usize = 50_000;

/// An object of at most this many bytes cannot have more than `MAX_FIELDS` fields, so its fields are not counted.
const SMALL: usize = MAX_FIELDS;

impl Encoded for Bytes {
    fn decode<M: Message + Default + DeserializeOwned>(self) -> Result<M, String> {
        M::decode(self).map_err(|error| error.to_string())
    }

    fn is_empty(&self) -> bool {
        Bytes::is_empty(self)
    }
}

pub fn node(bytes: Bytes, wanted: &WantedMetadataKeys) -> Result<ObservedNode, Box<UnreadableObject>> {
    split_object(bytes)?.decode_node(wanted).map(|seen| seen.node)
}

/// Decodes a Pod from protobuf. `hosted` is the namespace of a hosted control plane, from `-n`.
pub fn pod(
    bytes: Bytes,
    wanted: &WantedMetadataKeys,
    hosted: Option<&str>,
) -> Result<DecodedPod, Box<UnreadableObject>> {
    split_object(bytes)?.decode_pod(wanted, hosted)
}

pub fn lease(bytes: Bytes) -> Result<Option<ObservedLease>, Box<UnreadableObject>> {
    split_object(bytes)?.decode_lease().map(|seen| seen.identity)
}

/// The token of the next page and the resource version, from the metadata of a list.
pub fn list_meta(bytes: Bytes) -> Result<(Option<String>, Option<String>), prost::DecodeError> {
    let meta = objects::ListMeta::decode(bytes)?;
    Ok((
        non_empty_string(&meta.r#continue),
        non_empty_string(&meta.resource_version),
    ))
}

/// The reason and the message of an error of the API; `None` if the body is something else.
pub fn refusal(body: &[u8]) -> Option<(Option<String>, Option<String>)> {
    let status = objects::Status::decode(strip_protobuf_envelope(body)?).ok()?;
    Some((
        non_empty_string(&status.reason),
        non_empty_string(&status.message),
    ))
}

/// The protobuf of the object in a response body, without the `k8s\0` prefix and the `runtime.Unknown` envelope around it.
pub(crate) fn strip_protobuf_envelope(body: &[u8]) -> Option<Bytes> {
    #[derive(Clone, PartialEq, Message)]
    struct Unknown {
        #[prost(bytes = "bytes", tag = "2")]
        raw: Bytes,
    }
    Some(Unknown::decode(body.strip_prefix(list::MAGIC)?).ok()?.raw)
}

/// Splits a protobuf object into its `metadata`, `spec` and `status`, which have the same field numbers in all kinds.
pub(crate) fn split_object(bytes: Bytes) -> Result<EncodedObject<Bytes>, Box<UnreadableObject>> {
    #[derive(Clone, PartialEq, Message)]
    struct Object {
        #[prost(bytes = "bytes", tag = "1")]
        metadata: Bytes,
        #[prost(bytes = "bytes", tag = "2")]
        spec: Bytes,
        #[prost(bytes = "bytes", tag = "3")]
        status: Bytes,
    }
    if bytes.len() > SMALL && count_fields(&bytes, 3) > MAX_FIELDS {
        return Err(undecodable_object_error(&format_args!(
            "more than {MAX_FIELDS} fields"
        )));
    }
    let mut object = Object::default();
    if let Err(error) = object.merge(bytes) {
        let mut broken = undecodable_object_error(&error);
        // The part before the error may contain the object's name.
        if let Ok(metadata) = objects::ObjectMeta::decode(object.metadata) {
            broken.name = non_empty_string(&metadata.name);
            broken.namespace = non_empty_string(&metadata.namespace);
        }
        return Err(broken);
    }
    Ok(EncodedObject {
        metadata: Some(object.metadata),
        spec: Some(object.spec),
        status: Some(object.status),
    })
}

/// The number of fields in a protobuf message, including those of messages nested up to `max_depth` levels.
fn count_fields(mut bytes: &[u8], max_depth: u32) -> usize {
    let mut fields = 0;
    while let Ok((_, wire_type)) = decode_key(&mut bytes) {
        fields += 1;
        let length = match wire_type {
            WireType::LengthDelimited => decode_varint(&mut bytes).unwrap_or(u64::MAX),
            WireType::Varint => decode_varint(&mut bytes).map_or(u64::MAX, |_| 0),
            WireType::SixtyFourBit => 8,
            WireType::ThirtyTwoBit => 4,
            WireType::StartGroup | WireType::EndGroup => 0,
        };
        let Some(content) = usize::try_from(length)
            .ok()
            .and_then(|length| bytes.get(..length))
        else {
            break;
        };
        if max_depth > 0 && wire_type == WireType::LengthDelimited {
            fields += count_fields(content, max_depth - 1);
        }
        bytes.advance(content.len());
    }
    fields
}
