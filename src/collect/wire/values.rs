//! The values in objects and their form in JSON: strings as bytes, maps as lists of entries, times as strings. Null
//! means an empty value everywhere, and a null in a list is ignored.

use std::fmt;

use bytes::Bytes;
use jiff::Timestamp;
use prost::Message;
use serde::de::{Deserialize, Deserializer, Error, MapAccess, SeqAccess, Visitor};
use serde::ser::Serializer;

/// An entry of a map of strings.
#[derive(Clone, PartialEq, Message)]
pub(crate) struct Entry {
    #[prost(bytes = "bytes", tag = "1")]
    pub(crate) key: Bytes,
    #[prost(bytes = "bytes", tag = "2")]
    pub(crate) value: Bytes,
}

/// A Kubernetes `Time` or `MicroTime`: seconds and nanoseconds in protobuf, and an RFC 3339 string in JSON.
#[derive(Clone, Copy, PartialEq, Message)]
pub(crate) struct Time {
    #[prost(int64, tag = "1")]
    pub(crate) seconds: i64,
    #[prost(int32, tag = "2")]
    pub(crate) nanos: i32,
}

impl Time {
    /// Parses an RFC 3339 time. Invalid text gives an out-of-range time, so that the field still counts as present.
    pub(super) fn parse(text: &[u8]) -> Self {
        let timestamp = std::str::from_utf8(text)
            .ok()
            .and_then(|text| text.parse::<Timestamp>().ok());
        timestamp.map_or(
            Self {
                seconds: i64::MIN,
                nanos: 0,
            },
            Self::from,
        )
    }

    /// The time, if it is valid.
    pub(super) fn timestamp(self) -> Option<Timestamp> {
        Timestamp::new(self.seconds, self.nanos).ok()
    }
}

impl From<Timestamp> for Time {
    fn from(timestamp: Timestamp) -> Self {
        Self {
            seconds: timestamp.as_second(),
            nanos: timestamp.subsec_nanosecond(),
        }
    }
}

/// The most elements that are accepted in a JSON list or map. The limit protects memory, because an element of two
/// characters may decode to a struct of a hundred bytes.
const MAX_ELEMENTS: usize = 50_000;

/// Deserializes a value; null becomes the type's default.
pub(super) fn or_default<'de, D, T>(deserializer: D) -> Result<T, D::Error>
where
    D: Deserializer<'de>,
    T: Deserialize<'de> + Default,
{
    Option::deserialize(deserializer).map(Option::unwrap_or_default)
}

/// Deserializes a list, and drops its null elements.
pub(super) fn list<'de, D, T>(deserializer: D) -> Result<Vec<T>, D::Error>
where
    D: Deserializer<'de>,
    T: Deserialize<'de>,
{
    or_default::<D, LenientList<T>>(deserializer).map(|list| list.0)
}

struct LenientList<T>(Vec<T>);

impl<T> Default for LenientList<T> {
    fn default() -> Self {
        Self(Vec::new())
    }
}

impl<'de, T: Deserialize<'de>> Deserialize<'de> for LenientList<T> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        struct Elements<T>(Vec<T>);
        impl<'de, T: Deserialize<'de>> Visitor<'de> for Elements<T> {
            type Value = LenientList<T>;
            fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str("a list")
            }
            fn visit_seq<A: SeqAccess<'de>>(mut self, mut list: A) -> Result<Self::Value, A::Error> {
                while let Some(element) = list.next_element::<Option<T>>()? {
                    self.0.extend(element);
                    reject_too_many_elements(self.0.len())?;
                }
                Ok(LenientList(self.0))
            }
        }
        deserializer.deserialize_seq(Elements(Vec::new()))
    }
}

fn reject_too_many_elements<E: Error>(element_count: usize) -> Result<(), E> {
    if element_count > MAX_ELEMENTS {
        return Err(E::custom(format_args!("more than {MAX_ELEMENTS} elements")));
    }
    Ok(())
}

/// A JSON string that is deserialized into `Bytes`.
#[derive(Default)]
struct JsonBytes(Bytes);

impl<'de> Deserialize<'de> for JsonBytes {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        struct Texts;
        impl Visitor<'_> for Texts {
            type Value = JsonBytes;
            fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str("a string")
            }
            fn visit_str<E>(self, text: &str) -> Result<JsonBytes, E> {
                Ok(JsonBytes(Bytes::copy_from_slice(text.as_bytes())))
            }
        }
        deserializer.deserialize_str(Texts)
    }
}

fn serialize_lossy<S: Serializer>(bytes: &Bytes, serializer: S) -> Result<S::Ok, S::Error> {
    serializer.serialize_str(&String::from_utf8_lossy(bytes))
}

pub(super) mod text {
    use super::{Bytes, Deserializer, JsonBytes, Serializer, or_default, serialize_lossy};

    pub(in super::super) fn deserialize<'de, D: Deserializer<'de>>(from: D) -> Result<Bytes, D::Error> {
        or_default(from).map(|text: JsonBytes| text.0)
    }

    pub(in super::super) fn serialize<S: Serializer>(text: &Bytes, into: S) -> Result<S::Ok, S::Error> {
        serialize_lossy(text, into)
    }
}

pub(super) mod texts {
    use super::{Bytes, Deserializer, JsonBytes, Serializer, list};

    pub(in super::super) fn deserialize<'de, D: Deserializer<'de>>(from: D) -> Result<Vec<Bytes>, D::Error> {
        Ok(list::<D, JsonBytes>(from)?
            .into_iter()
            .map(|text| text.0)
            .collect())
    }

    pub(in super::super) fn serialize<S: Serializer>(texts: &[Bytes], into: S) -> Result<S::Ok, S::Error> {
        into.collect_seq(texts.iter().map(|text| String::from_utf8_lossy(text)))
    }
}

/// A map of strings as a list of entries, in their order.
#[derive(Default)]
struct Entries(Vec<Entry>);

impl<'de> Deserialize<'de> for Entries {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        struct Maps(Vec<Entry>);
        impl<'de> Visitor<'de> for Maps {
            type Value = Entries;
            fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str("a map of strings")
            }
            fn visit_map<A: MapAccess<'de>>(mut self, mut map: A) -> Result<Entries, A::Error> {
                while let Some((JsonBytes(key), value)) = map.next_entry::<JsonBytes, Option<JsonBytes>>()? {
                    let JsonBytes(value) = value.unwrap_or_default();
                    self.0.push(Entry { key, value });
                    reject_too_many_elements(self.0.len())?;
                }
                Ok(Entries(self.0))
            }
        }
        deserializer.deserialize_map(Maps(Vec::new()))
    }
}

pub(super) mod map {
    use super::{Deserializer, Entries, Entry, Serializer, or_default};

    pub(in super::super) fn deserialize<'de, D: Deserializer<'de>>(from: D) -> Result<Vec<Entry>, D::Error> {
        or_default(from).map(|entries: Entries| entries.0)
    }

    pub(in super::super) fn serialize<S: Serializer>(entries: &[Entry], into: S) -> Result<S::Ok, S::Error> {
        let text = String::from_utf8_lossy;
        into.collect_map(entries.iter().map(|entry| (text(&entry.key), text(&entry.value))))
    }
}

pub(super) mod time {
    use super::{Deserializer, JsonBytes, Serializer, Time, or_default};

    pub(in super::super) fn deserialize<'de, D: Deserializer<'de>>(
        from: D,
    ) -> Result<Option<Time>, D::Error> {
        let JsonBytes(text) = or_default(from)?;
        Ok((!text.is_empty()).then(|| Time::parse(&text)))
    }

    #[expect(clippy::ref_option, reason = "serde passes a reference")]
    pub(in super::super) fn serialize<S: Serializer>(
        time: &Option<Time>,
        into: S,
    ) -> Result<S::Ok, S::Error> {
        match time.and_then(Time::timestamp) {
            // A Lease stores microseconds, and kubectl accepts no other precision.
            Some(timestamp) => into.collect_str(&format_args!("{timestamp:.6}")),
            None => into.serialize_none(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::super::objects::{ContainerStatus, NodeStatus, ObjectMeta};
    use super::*;

    #[test]
    fn nulls_stand_for_what_is_not_there() {
        let text = r#"{"name":null,"labels":null,"annotations":{"a":null},"deletionTimestamp":null,
            "ownerReferences":[null,{"kind":"Node","name":null,"controller":null}]}"#;
        let metadata: ObjectMeta = serde_json::from_str(text).unwrap();
        assert!(metadata.name.is_empty() && metadata.labels.is_empty());
        assert_eq!(metadata.annotations[0].key, "a");
        assert!(metadata.annotations[0].value.is_empty());
        assert_eq!(metadata.deletion_timestamp, None);
        assert_eq!(metadata.owner_references.len(), 1);
    }

    #[test]
    fn an_odd_type_in_a_field_that_is_read_is_an_error() {
        for text in [
            r#"{"name":7}"#,
            r#"{"labels":[]}"#,
            r#"{"labels":{"a":1}}"#,
            r#"{"ownerReferences":{}}"#,
            r#"{"name":"a","name":"b"}"#,
        ] {
            assert!(serde_json::from_str::<ObjectMeta>(text).is_err(), "{text}");
        }
        assert!(serde_json::from_str::<ContainerStatus>(r#"{"restartCount":"2"}"#).is_err());
        assert!(serde_json::from_str::<NodeStatus>(r#"{"nodeInfo":"v1.30.0"}"#).is_err());
    }

    #[test]
    fn an_empty_last_state_holds_nothing_and_an_empty_waiting_state_waits() {
        let text = r#"{"lastState":{},"state":{"waiting":{},"running":null}}"#;
        let status: ContainerStatus = serde_json::from_str(text).unwrap();
        assert_eq!(
            status.last_state,
            super::super::objects::ContainerState::default()
        );
        assert!(status.state.waiting.is_some() && status.state.running.is_none());
    }

    #[test]
    fn a_list_without_end_is_refused() {
        let text = format!("[{}{{}}]", "{},".repeat(MAX_ELEMENTS));
        let error = serde_json::from_str::<LenientList<ContainerStatus>>(&text)
            .err()
            .unwrap();
        assert!(
            error.to_string().starts_with("more than 50000 elements"),
            "{error}"
        );
    }
}
