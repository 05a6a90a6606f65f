//! Splits the body of a watch into events while it arrives. In protobuf each event follows its length in four bytes; in
//! JSON each event is a line.

use bytes::{Buf as _, Bytes, BytesMut};
use prost::Message;
use serde::Deserialize;
use serde_json::value::RawValue;

use super::{json, proto};

/// The largest event, in bytes. No object in etcd is nearly this large, so a longer event shows a broken stream.
const LARGEST: usize = 8 << 20;

/// An event from a watch request to the Kubernetes API: what changed, and at which resource version.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Event {
    pub change: Change,
    /// The next watch continues after this resource version.
    pub version: String,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Change {
    /// The object with this name was added or modified.
    Written(String, Object),
    Deleted(String),
    /// A bookmark: nothing changed up to the event's resource version.
    Bookmark,
}

/// The object of a watch event, still encoded.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Object {
    Protobuf(Bytes),
    Json(String),
}

/// Why a watch has no more events.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum EventError {
    /// The server ended the watch with this message, usually because etcd was compacted past its resource version.
    Ended(Option<String>),
    /// The response body is not a valid stream of watch events.
    Invalid,
}

#[derive(Debug)]
pub struct EventReader {
    is_protobuf: bool,
    buffer: BytesMut,
    /// How many bytes at the start of the buffer are known to contain no line break.
    searched: usize,
}

impl EventReader {
    pub fn new(is_protobuf: bool) -> Self {
        Self {
            is_protobuf,
            buffer: BytesMut::new(),
            searched: 0,
        }
    }

    /// Adds the next bytes of the body.
    pub fn push(&mut self, chunk: &[u8]) {
        self.buffer.extend_from_slice(chunk);
    }

    /// Whether no incomplete event is buffered, so that the response body may end here.
    pub fn is_empty(&self) -> bool {
        self.buffer.is_empty()
    }

    /// The next event, or `None` if more bytes are needed.
    pub fn event(&mut self) -> Result<Option<Event>, EventError> {
        let decoded = if self.is_protobuf {
            self.take_protobuf_frame().map(decode_protobuf_event)
        } else {
            self.take_json_line().map(|line| decode_json_event(&line))
        };
        if decoded.is_none() && self.buffer.len() > LARGEST {
            return Err(EventError::Invalid);
        }
        decoded.transpose()
    }

    fn take_protobuf_frame(&mut self) -> Option<Bytes> {
        let (length, rest) = self.buffer.split_first_chunk::<4>()?;
        let length = u32::from_be_bytes(*length) as usize;
        (length <= rest.len()).then(|| {
            self.buffer.advance(4);
            self.buffer.split_to(length).freeze()
        })
    }

    fn take_json_line(&mut self) -> Option<BytesMut> {
        let from = std::mem::replace(&mut self.searched, self.buffer.len());
        let end = from + memchr::memchr(b'\n', &self.buffer[from..])?;
        self.searched = 0;
        Some(self.buffer.split_to(end + 1))
    }
}

fn decode_protobuf_event(frame: Bytes) -> Result<Event, EventError> {
    #[derive(Message)]
    struct WatchEvent {
        #[prost(string, tag = "1")]
        r#type: String,
        #[prost(message, required, tag = "2")]
        object: RawExtension,
    }
    #[derive(Message)]
    struct RawExtension {
        #[prost(bytes = "bytes", tag = "1")]
        raw: Bytes,
    }
    let WatchEvent { r#type, object } = WatchEvent::decode(frame).map_err(|_| EventError::Invalid)?;
    if r#type == "ERROR" {
        return Err(EventError::Ended(
            proto::refusal(&object.raw).and_then(|(_, message)| message),
        ));
    }
    let object = proto::strip_protobuf_envelope(&object.raw).ok_or(EventError::Invalid)?;
    let members = proto::split_object(object.clone()).map_err(|_| EventError::Invalid)?;
    build_watch_event(
        &r#type,
        members.name_and_resource_version(),
        Object::Protobuf(object),
    )
}

fn decode_json_event(line: &[u8]) -> Result<Event, EventError> {
    #[derive(Deserialize)]
    struct WatchEvent<'a> {
        r#type: &'a str,
        object: &'a RawValue,
    }
    let WatchEvent { r#type, object } = serde_json::from_slice(line).map_err(|_| EventError::Invalid)?;
    let object = object.get();
    if r#type == "ERROR" {
        return Err(EventError::Ended(
            json::refusal(object.as_bytes()).and_then(|status| status.message),
        ));
    }
    let members = json::split_object(object).map_err(|_| EventError::Invalid)?;
    build_watch_event(
        r#type,
        members.name_and_resource_version(),
        Object::Json(object.to_owned()),
    )
}

fn build_watch_event(
    r#type: &str,
    name_and_resource_version: Option<(String, String)>,
    object: Object,
) -> Result<Event, EventError> {
    let (name, version) = name_and_resource_version.ok_or(EventError::Invalid)?;
    let change = match r#type {
        "BOOKMARK" => Change::Bookmark,
        "ADDED" | "MODIFIED" if !name.is_empty() => Change::Written(name, object),
        "DELETED" if !name.is_empty() => Change::Deleted(name),
        _ => return Err(EventError::Invalid),
    };
    Ok(Event { change, version })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn events(is_protobuf: bool, body: &[u8], step: usize) -> Result<Vec<Event>, EventError> {
        let mut reader = EventReader::new(is_protobuf);
        let mut events = Vec::new();
        for chunk in body.chunks(step) {
            reader.push(chunk);
            while let Some(event) = reader.event()? {
                events.push(event);
            }
        }
        assert!(reader.is_empty());
        Ok(events)
    }

    fn field(number: u8, content: &[u8]) -> Vec<u8> {
        [&[number << 3 | 2, u8::try_from(content.len()).unwrap()], content].concat()
    }

    #[test]
    fn events_are_the_same_in_both_encodings_and_in_pieces_of_any_size() {
        let (mut protobuf, mut json) = (Vec::new(), Vec::new());
        for (kind, name, version) in [("DELETED", "a", "7"), ("BOOKMARK", "", "9")] {
            let object = field(
                1,
                &[field(1, name.as_bytes()), field(6, version.as_bytes())].concat(),
            );
            let wrapped = [&proto::list::MAGIC[..], &field(2, &object)].concat();
            let frame = [field(1, kind.as_bytes()), field(2, &field(1, &wrapped))].concat();
            protobuf.extend(u32::try_from(frame.len()).unwrap().to_be_bytes());
            protobuf.extend(frame);
            let object = serde_json::json!({"metadata": {"name": name, "resourceVersion": version}});
            json.extend(format!("{{\"type\":\"{kind}\",\"object\":{object}}}\n").bytes());
        }
        let expected =
            [(Change::Deleted("a".to_owned()), "7"), (Change::Bookmark, "9")].map(|(change, version)| {
                Event {
                    change,
                    version: version.to_owned(),
                }
            });
        for step in 1..=json.len() {
            assert_eq!(events(true, &protobuf, step).unwrap(), expected);
            assert_eq!(events(false, &json, step).unwrap(), expected);
        }
    }

    #[test]
    fn a_body_that_is_not_a_watch_is_an_error() {
        for line in [
            r#"{"kind":"NodeList","items":[]}"#,
            r#"{"type":"MOVED","object":{"metadata":{"name":"a","resourceVersion":"1"}}}"#,
            r#"{"type":"DELETED","object":{"metadata":{"resourceVersion":"1"}}}"#,
            r#"{"type":"ADDED","object":{"metadata":{"name":"a"}}}"#,
        ] {
            assert_eq!(
                events(false, format!("{line}\n").as_bytes(), 9),
                Err(EventError::Invalid),
                "{line}"
            );
        }
        for is_protobuf in [false, true] {
            assert_eq!(
                events(is_protobuf, &vec![0xff; LARGEST + 1], 1 << 16),
                Err(EventError::Invalid)
            );
        }
    }
}
