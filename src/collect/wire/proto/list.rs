//! Splits a list while it arrives: the envelope that a server puts around protobuf, the metadata, and the items one by
//! one as bytes, so that only one object is in memory. [`super`] decodes the items.

use bytes::{Buf, Bytes, BytesMut};
use prost::encoding::decode_varint;

/// Every protobuf body of Kubernetes starts with these four bytes.
pub(crate) const MAGIC: &[u8; 4] = b"k8s\0";

/// The largest field that is buffered, in bytes. No object in etcd is nearly this large, so a greater length shows a
/// broken stream.
const LARGEST: u64 = 8 << 20;

/// A part of a protobuf list response: its kind, its metadata or one item, in the order in which the server sent them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Part {
    /// The kind in the envelope, such as `NodeList`.
    Kind(Bytes),
    Meta(Bytes),
    Item(Bytes),
}

/// Why a response body is not a complete Kubernetes list in protobuf.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum BrokenList {
    /// The body does not start like protobuf of Kubernetes.
    #[error("the answer does not start as protobuf of Kubernetes")]
    Magic,
    /// The body is not valid protobuf at this byte offset.
    #[error("the answer breaks the protobuf encoding at byte {0}")]
    Encoding(u64),
    /// The body ends after this many bytes, before the end of its list.
    #[error("the answer ends after {0} bytes, before the end of its list")]
    Cut(u64),
}

/// Which section of a protobuf list response the reader is in.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum ResponseSection {
    Magic,
    Envelope,
    /// Inside the list that the envelope wraps, of which this many bytes are left.
    List(u64),
}

#[derive(Debug)]
pub struct ListReader {
    buffer: BytesMut,
    at: ResponseSection,
    skip: u64,
    consumed: u64,
    seen_list: bool,
}

/// The header of a protobuf field: its number, its wire type and its length.
struct ProtobufFieldHeader {
    field: u64,
    wire: u8,
    /// The length of this header in bytes.
    size: u64,
    /// The length in bytes of the field's content, which follows this header.
    length: u64,
}

impl Default for ListReader {
    fn default() -> Self {
        Self {
            buffer: BytesMut::new(),
            at: ResponseSection::Magic,
            skip: 0,
            consumed: 0,
            seen_list: false,
        }
    }
}

impl ListReader {
    /// Adds the next bytes of the body.
    pub fn push(&mut self, mut chunk: &[u8]) {
        if self.buffer.is_empty() {
            let passed = usize::try_from(self.skip).unwrap_or(usize::MAX).min(chunk.len());
            chunk.advance(passed);
            self.skip -= passed as u64;
            self.consumed += passed as u64;
        }
        self.buffer.extend_from_slice(chunk);
    }

    /// How many bytes are buffered and not yet returned, such as those of an incomplete item.
    pub fn held(&self) -> usize {
        self.buffer.len()
    }

    /// The list's kind, its metadata or its next item, whichever comes next; `None` if more bytes are needed.
    pub fn part(&mut self) -> Result<Option<Part>, BrokenList> {
        loop {
            if self.skip > 0 {
                let passed = self.skip.min(self.buffer.len() as u64);
                self.consume(passed);
                self.skip -= passed;
                if self.skip > 0 {
                    return Ok(None);
                }
            }
            match self.at {
                ResponseSection::Magic => {
                    if self.buffer.len() < MAGIC.len() {
                        return Ok(None);
                    }
                    if !self.buffer.starts_with(MAGIC) {
                        return Err(BrokenList::Magic);
                    }
                    self.consume(MAGIC.len() as u64);
                    self.at = ResponseSection::Envelope;
                }
                ResponseSection::Envelope => {
                    let Some(head) = self.peek_field_header()? else {
                        return Ok(None);
                    };
                    match (head.field, head.wire) {
                        (1, LENGTH) => {
                            let Some(bytes) = self.take_field_content(&head)? else {
                                return Ok(None);
                            };
                            if let Some(kind) = kind_in_encoded_type_meta(&bytes) {
                                return Ok(Some(Part::Kind(kind)));
                            }
                        }
                        (2, LENGTH) => {
                            self.consume(head.size);
                            self.seen_list = true;
                            self.at = ResponseSection::List(head.length);
                        }
                        _ => self.skip_field(&head),
                    }
                }
                ResponseSection::List(0) => self.at = ResponseSection::Envelope,
                ResponseSection::List(left) => {
                    let Some(head) = self.peek_field_header()? else {
                        return Ok(None);
                    };
                    let whole = head.size.saturating_add(head.length);
                    if whole > left {
                        return Err(BrokenList::Encoding(self.consumed));
                    }
                    if matches!((head.field, head.wire), (1 | 2, LENGTH)) {
                        let Some(bytes) = self.take_field_content(&head)? else {
                            return Ok(None);
                        };
                        self.at = ResponseSection::List(left - whole);
                        let part = if head.field == 1 { Part::Meta } else { Part::Item };
                        return Ok(Some(part(bytes)));
                    }
                    self.at = ResponseSection::List(left - whole);
                    self.skip_field(&head);
                }
            }
        }
    }

    /// An error if the body ended before its list did.
    pub fn finish(&self) -> Result<(), BrokenList> {
        let whole = self.at == ResponseSection::Envelope
            && self.seen_list
            && self.buffer.is_empty()
            && self.skip == 0;
        if whole {
            Ok(())
        } else {
            Err(BrokenList::Cut(self.consumed + self.buffer.len() as u64))
        }
    }

    fn consume(&mut self, count: u64) -> Bytes {
        self.consumed += count;
        let count = usize::try_from(count).expect("no more than the buffer holds");
        self.buffer.split_to(count).freeze()
    }

    fn skip_field(&mut self, head: &ProtobufFieldHeader) {
        self.consume(head.size);
        self.skip = head.length;
    }

    /// Removes a protobuf field from the buffer and returns its content; `None` if it has not fully arrived yet.
    fn take_field_content(&mut self, head: &ProtobufFieldHeader) -> Result<Option<Bytes>, BrokenList> {
        if head.length > LARGEST {
            return Err(BrokenList::Encoding(self.consumed));
        }
        if (self.buffer.len() as u64) < head.size + head.length {
            return Ok(None);
        }
        self.consume(head.size);
        Ok(Some(self.consume(head.length)))
    }

    fn peek_field_header(&self) -> Result<Option<ProtobufFieldHeader>, BrokenList> {
        let broken = BrokenList::Encoding(self.consumed);
        let mut bytes = &self.buffer[..];
        let Some(key) = read_varint(&mut bytes, broken)? else {
            return Ok(None);
        };
        let wire = (key & 7) as u8;
        let mut length = match wire {
            VARINT | LENGTH => 0,
            FIXED64 => 8,
            FIXED32 => 4,
            _ => return Err(broken),
        };
        if matches!(wire, VARINT | LENGTH) {
            let Some(value) = read_varint(&mut bytes, broken)? else {
                return Ok(None);
            };
            if wire == LENGTH {
                length = value;
            }
        }
        Ok(Some(ProtobufFieldHeader {
            field: key >> 3,
            wire,
            size: (self.buffer.len() - bytes.len()) as u64,
            length,
        }))
    }
}

const VARINT: u8 = 0;
const FIXED64: u8 = 1;
const LENGTH: u8 = 2;
const FIXED32: u8 = 5;

/// Reads a protobuf varint and advances `bytes` past it; `None` if it has not fully arrived yet.
fn read_varint(bytes: &mut &[u8], error_if_invalid: BrokenList) -> Result<Option<u64>, BrokenList> {
    let end = bytes.iter().take(10).position(|byte| byte & 0x80 == 0);
    match end {
        Some(_) => decode_varint(bytes).map(Some).map_err(|_| error_if_invalid),
        None if bytes.len() >= 10 => Err(error_if_invalid),
        None => Ok(None),
    }
}

/// The `kind` of an encoded `TypeMeta`, which is its field 2; `None` if it is empty or invalid.
fn kind_in_encoded_type_meta(bytes: &Bytes) -> Option<Bytes> {
    #[derive(Clone, PartialEq, prost::Message)]
    struct TypeMeta {
        #[prost(bytes = "bytes", tag = "2")]
        kind: Bytes,
    }
    prost::Message::decode(bytes.clone())
        .ok()
        .map(|meta: TypeMeta| meta.kind)
        .filter(|kind| !kind.is_empty())
}

#[cfg(test)]
mod tests {
    use super::*;

    /// `{kind: NodeList}`, `ListMeta{continue: "next"}`, two items, and a content type at the end.
    fn body() -> Vec<u8> {
        let list = [
            &[0x0a, 6, 0x1a, 4][..],
            b"next",
            &[0x12, 3, b'o', b'n', b'e'],
            &[0x12, 3, b't', b'w', b'o'],
        ]
        .concat();
        let mut body = MAGIC.to_vec();
        body.extend([0x0a, 10, 0x12, 8]);
        body.extend(b"NodeList");
        body.extend([0x12, u8::try_from(list.len()).unwrap()]);
        body.extend(list);
        body.extend([0x1a, 0, 0x22, 0]);
        body
    }

    fn parts(body: &[u8], step: usize) -> Result<Vec<Part>, BrokenList> {
        let mut reader = ListReader::default();
        let mut parts = Vec::new();
        for chunk in body.chunks(step) {
            reader.push(chunk);
            while let Some(part) = reader.part()? {
                parts.push(part);
            }
        }
        reader.finish().map(|()| parts)
    }

    #[test]
    fn a_list_comes_apart_the_same_however_it_arrives() {
        let expected = vec![
            Part::Kind(Bytes::from_static(b"NodeList")),
            Part::Meta(Bytes::from_static(b"\x1a\x04next")),
            Part::Item(Bytes::from_static(b"one")),
            Part::Item(Bytes::from_static(b"two")),
        ];
        for step in 1..=body().len() {
            assert_eq!(parts(&body(), step), Ok(expected.clone()), "in pieces of {step}");
        }
    }

    #[test]
    fn a_list_cut_anywhere_is_never_whole() {
        let whole = body();
        // After the list itself nothing required follows: the last fields of the envelope are optional.
        let list_end = whole.len() - 4;
        for end in 0..list_end {
            assert!(parts(&whole[..end], 7).is_err(), "cut at {end}");
        }
        assert!(parts(&whole[..list_end], 7).is_ok());
    }

    #[test]
    fn what_is_no_protobuf_is_an_error() {
        assert_eq!(parts(b"<html>", 6), Err(BrokenList::Magic));
        assert_eq!(parts(b"k8s\0\x0f\xff", 6), Err(BrokenList::Encoding(4)));
        let mut endless = MAGIC.to_vec();
        endless.extend([0xff; 12]);
        assert_eq!(parts(&endless, 99), Err(BrokenList::Encoding(4)));
    }

    #[test]
    fn an_item_longer_than_its_list_is_an_error() {
        let mut body = MAGIC.to_vec();
        body.extend([0x12, 4, 0x12, 200, 1, 0]);
        assert_eq!(parts(&body, 99), Err(BrokenList::Encoding(6)));
        let longest = [&MAGIC[..], &[0x12, 32, 0x1a], &[0xff; 9], &[1]].concat();
        assert_eq!(parts(&longest, 99), Err(BrokenList::Encoding(6)));
    }
}
