//! Reads JSON documents of any size through a buffer: single objects, lists item by item, and arrays of both. Only one
//! object at a time is in memory. kubectl writes the `kind` of a list after its items, so a list without an end was
//! cut.

use std::ops::Range;

use serde::Deserialize;
use serde::de::IgnoredAny;
use serde_json::Deserializer;

use super::error::DumpError;
use super::objects::{ObjectCollector, TypeMeta, Undecided};
use super::stray_bytes;
use super::text_buffer::TextBuffer;
use crate::collect::json_error::{bare, cause};
use crate::collect::save::{MEMBER, Saved};
use crate::collect::wire::json::ListHead;
use crate::collect::wire::parts::Parts;

/// The largest object that is accepted, in MiB. etcd stores about 2 MiB.
pub(super) const MAX_OBJECT: usize = 8;
/// The deepest nesting of lists and arrays.
const MAX_LEVELS: usize = 8;

const SERVER_VERSION: &str = "serverVersion";
const BUNDLE_VERSION: &str = "bundleVersion";
const KUBERNETES_VERSION: &str = "kubernetesVersion";

/// Reads documents from a buffer into a collector.
pub(super) struct Documents<'w, 'r, 'g, 'q> {
    pub(super) buffer: &'w mut TextBuffer<'r>,
    pub(super) objects: &'g mut ObjectCollector<'q>,
}

/// The members of a list other than its items, as far as they were read.
#[derive(Default)]
struct ListSoFar {
    /// The members that show its kind, as the inside of an object.
    head: String,
    saved: Option<Saved>,
    keys: Vec<String>,
}

impl Documents<'_, '_, '_, '_> {
    /// Reads only the document that starts at the buffer's first byte.
    pub(super) fn document(&mut self) -> Result<(), DumpError> {
        self.element(None, &mut Undecided::default(), 0)
    }

    fn bad(&self, at: usize, expected: &str) -> DumpError {
        unexpected(self.buffer, at, expected)
    }

    /// The decoder's error for the text that starts at an offset.
    fn refused(&self, at: usize, error: &serde_json::Error) -> DumpError {
        let at = at + offset(&self.buffer.rest()[at..], error);
        if error.is_data() {
            return DumpError::Syntax {
                at: self.buffer.at(at),
                expected: "a Kubernetes object".to_owned(),
                found: cause(error),
            };
        }
        let expected = match bare(error).as_str() {
            "expected ident" => "true, false or null",
            "expected `:`" => "\":\"",
            "expected `,` or `}`" => "\",\" or \"}\"",
            "expected `,` or `]`" => "\",\" or \"]\"",
            "key must be a string" => "a key",
            "expected value" | "trailing comma" => "a value",
            "invalid number" | "number out of range" => "a number",
            "recursion limit exceeded" => "lists and maps nested less deep",
            message if message.starts_with("control character") => {
                // The decoder may stop before the character or at it.
                let rest = &self.buffer.rest()[at..];
                let at = at + rest.iter().position(|byte| *byte < b' ').unwrap_or(0);
                return self.bad(at, "the rest of a string");
            }
            _ => "a valid character or escape in a string",
        };
        self.bad(at, expected)
    }

    fn cut(&self, inside: &str) -> DumpError {
        DumpError::Cut {
            at: self.buffer.at(self.buffer.rest().len()),
            inside: inside.to_owned(),
        }
    }

    fn more(&mut self, inside: &str) -> Result<(), DumpError> {
        if self.buffer.rest().len() > MAX_OBJECT << 20 {
            return Err(DumpError::TooLarge {
                at: self.buffer.at(0),
                limit: MAX_OBJECT,
            });
        }
        match self.buffer.more() {
            Ok(true) => Ok(()),
            Ok(false) => Err(self.cut(inside)),
            Err(error) => Err(super::unpack::failed(self.buffer, error)),
        }
    }

    /// The next byte that is not white space, and its offset.
    fn next(&mut self, mut at: usize, inside: &str) -> Result<(usize, u8), DumpError> {
        loop {
            match self.buffer.rest().get(at) {
                Some(b' ' | b'\n' | b'\r' | b'\t') => at += 1,
                Some(byte) => return Ok((at, *byte)),
                None => self.more(inside)?,
            }
        }
    }

    /// Decodes the value that starts at an offset; returns the offset after it.
    fn value<T: for<'de> Deserialize<'de>>(
        &mut self,
        at: usize,
        inside: &str,
    ) -> Result<(T, usize), DumpError> {
        loop {
            let rest = self.buffer.rest();
            let mut values = Deserializer::from_slice(&rest[at..]).into_iter::<T>();
            let value = values.next();
            let end = at + values.byte_offset();
            match value {
                // A number may continue after the end of the buffer.
                Some(Ok(value)) if end < rest.len() || matches!(rest[end - 1], b'}' | b']' | b'"') => {
                    return Ok((value, end));
                }
                Some(Err(error)) if !ends_too_early(&rest[at..], &error) => {
                    return Err(self.refused(at, &error));
                }
                Some(_) | None => self.more(inside)?,
            }
        }
    }

    /// Reads the key that starts at an offset; returns the offset of its value.
    fn key(&mut self, at: usize, inside: &str) -> Result<(String, usize), DumpError> {
        if self.buffer.rest()[at] != b'"' {
            return Err(self.bad(at, "a key"));
        }
        let (key, end) = self.value(at, inside)?;
        let (colon, byte) = self.next(end, inside)?;
        if byte != b':' {
            return Err(self.bad(colon, "\":\""));
        }
        let (value, _) = self.next(colon + 1, inside)?;
        Ok((key, value))
    }

    /// Reads the element or document at the buffer's first byte.
    fn element(
        &mut self,
        list: Option<&TypeMeta>,
        undecided: &mut Undecided,
        level: usize,
    ) -> Result<(), DumpError> {
        if level > MAX_LEVELS {
            return Err(self.bad(0, "lists nested less deep"));
        }
        match self.buffer.rest().first() {
            Some(b'{') => self.object(list, undecided, level),
            Some(b'[') if list.is_none() => {
                self.buffer.pass(1);
                self.elements(None, undecided, "an array", level)
            }
            // The text may have been YAML, which has neither these quotation marks nor these brackets.
            Some(first @ (b'"' | b'[')) if list.is_some() => Err(DumpError::Syntax {
                at: self.buffer.at(0),
                expected: "objects as items".to_owned(),
                found: if *first == b'[' { "a list" } else { "a string" }.to_owned(),
            }),
            Some(byte) if list.is_some() && *byte != b'n' => Err(self.bad(0, "an object")),
            Some(_) | None => {
                let (IgnoredAny, end) = self.value(0, "a list")?;
                let text = utf8(self.buffer, 0..end)?;
                self.objects.unknown_form(text, &self.buffer.at(0))?;
                self.buffer.pass(end);
                Ok(())
            }
        }
    }

    /// Reads the elements of a list or an array after its opening bracket, up to the closing one.
    fn elements(
        &mut self,
        list: Option<&TypeMeta>,
        undecided: &mut Undecided,
        inside: &str,
        level: usize,
    ) -> Result<(), DumpError> {
        let (at, first) = self.next(0, inside)?;
        self.buffer.pass(at);
        if first == b']' {
            self.buffer.pass(1);
            return Ok(());
        }
        loop {
            self.element(list, undecided, level + 1)?;
            let (at, byte) = self.next(0, inside)?;
            match byte {
                b',' => {
                    let (at, _) = self.next(at + 1, inside)?;
                    self.buffer.pass(at);
                }
                b']' => {
                    self.buffer.pass(at + 1);
                    return Ok(());
                }
                _ => return Err(self.bad(at, "\",\" or \"]\"")),
            }
        }
    }

    /// Reads the object at the buffer's first byte: as a whole, or item by item if it is a list.
    fn object(
        &mut self,
        list: Option<&TypeMeta>,
        undecided: &mut Undecided,
        level: usize,
    ) -> Result<(), DumpError> {
        let inside = "an object";
        let mut members = Vec::new();
        let (mut at, mut byte) = self.next(1, inside)?;
        while byte != b'}' {
            let (key, start) = self.key(at, inside)?;
            if key == "items" && self.buffer.rest()[start] == b'[' {
                return self.list(&members, start, level);
            }
            let (IgnoredAny, end) = self.value(start, inside)?;
            if Parts::KEYS.contains(&key.as_str()) || ListSoFar::holds(&key) || is_beside(&key) {
                members.push((key, start..end));
            }
            (at, byte) = self.behind(end, inside)?;
        }
        let place = self.buffer.at(0);
        let text = utf8(self.buffer, 0..at + 1)?;
        let values = members
            .iter()
            .map(|(key, range)| (key.as_str(), &text[range.clone()]));
        let parts = Parts::of_members(values).map_err(|(value, error)| {
            self.refused(text.substr_range(value).map_or(0, |it| it.start), &error)
        })?;
        match list {
            Some(list) => self.objects.item(&parts, text, list, undecided, place)?,
            None if parts.kind.is_none() && parts.is_version => self.objects.version(text, place)?,
            None => {
                let value = |wanted: &str| {
                    let found = members.iter().find(|(key, _)| key.eq_ignore_ascii_case(wanted));
                    found.map(|(_, range)| &text[range.clone()])
                };
                // The metadata.yaml of the support bundles of Longhorn and Harvester.
                let of_bundle = value(BUNDLE_VERSION).and(value(KUBERNETES_VERSION));
                if let Some(Ok(version)) = of_bundle.map(serde_json::from_str::<String>) {
                    self.objects.server_version(version, place.clone())?;
                }
                self.objects.alone(&parts, text, place)?;
            }
        }
        self.buffer.pass(at + 1);
        Ok(())
    }

    /// Reads what follows a member: the next key, or the brace that closes the object.
    fn behind(&mut self, end: usize, inside: &str) -> Result<(usize, u8), DumpError> {
        match self.next(end, inside)? {
            (at, b'}') => Ok((at, b'}')),
            (at, b',') => match self.next(at + 1, inside)? {
                (at, b'}') => Err(self.bad(at, "a key after the comma")),
                next => Ok(next),
            },
            (at, _) => Err(self.bad(at, "\",\" or \"}\"")),
        }
    }

    /// Reads a list from its `items` on, which open at `open`.
    fn list(
        &mut self,
        before: &[(String, Range<usize>)],
        open: usize,
        level: usize,
    ) -> Result<(), DumpError> {
        let inside = "a list (its kind, which kubectl writes after the items, is missing)";
        let place = self.buffer.at(0);
        let mut list = ListSoFar::default();
        for (key, range) in before {
            self.list_member(&mut list, key, range.clone())?;
        }
        let text = utf8(self.buffer, 0..open)?;
        if list.saved.is_none() {
            self.objects.unknown_form(text, &place)?;
        }
        let head = self.head(&list)?;
        self.buffer.pass(open + 1);
        let mut undecided = Undecided::default();
        let type_meta = TypeMeta {
            kind: head.kind,
            api_version: head.api_version,
            is_saved: list.saved.is_some(),
        };
        self.elements(Some(&type_meta), &mut undecided, inside, level)?;
        let (mut at, mut byte) = self.behind(0, inside)?;
        while byte != b'}' {
            let (key, start) = self.key(at, inside)?;
            if key == "items" {
                return Err(self.bad(start, "the members of a list once each"));
            }
            let (IgnoredAny, end) = self.value(start, inside)?;
            let text = utf8(self.buffer, 0..end)?;
            if key != MEMBER {
                self.objects.unknown_form(text, &self.buffer.at(start))?;
            }
            self.list_member(&mut list, &key, start..end)?;
            self.buffer.pass(end);
            (at, byte) = self.behind(0, inside)?;
        }
        let head = self.head(&list)?;
        self.buffer.pass(at + 1);
        self.objects.list_ends(&head, undecided, list.saved, &place)
    }

    fn list_member(&mut self, list: &mut ListSoFar, key: &str, range: Range<usize>) -> Result<(), DumpError> {
        let start = range.start;
        if !ListSoFar::holds(key) {
            let (text, at) = (utf8(self.buffer, range)?, self.buffer.at(start));
            return match key {
                // `kubectl version -o yaml` was appended to the list.
                SERVER_VERSION => self.objects.version(text, at),
                _ => Ok(()),
            };
        }
        if list.keys.iter().any(|known| known == key) {
            return Err(self.bad(start, "the members of a list once each"));
        }
        list.keys.push(key.to_owned());
        let text = utf8(self.buffer, range)?;
        if key == MEMBER {
            list.saved = Some(Saved::parse(text).map_err(|error| DumpError::Syntax {
                at: self.buffer.at(start),
                expected: "what kubectl skew save writes".to_owned(),
                found: cause(&error),
            })?);
        } else {
            let comma = if list.head.is_empty() { "" } else { "," };
            for part in [comma, "\"", key, "\":", text] {
                list.head.push_str(part);
            }
        }
        Ok(())
    }

    fn head(&self, list: &ListSoFar) -> Result<ListHead, DumpError> {
        ListHead::of(&format!("{{{}}}", list.head)).map_err(|error| DumpError::Syntax {
            at: self.buffer.at(0),
            expected: "a list's kind, apiVersion and metadata".to_owned(),
            found: cause(&error),
        })
    }
}

impl ListSoFar {
    /// Whether this member of a list is read.
    fn holds(key: &str) -> bool {
        ["kind", "apiVersion", "metadata", MEMBER].contains(&key)
    }
}

/// Whether this member of a document can show the server's version.
fn is_beside(key: &str) -> bool {
    [SERVER_VERSION, BUNDLE_VERSION, KUBERNETES_VERSION]
        .iter()
        .any(|known| key.eq_ignore_ascii_case(known))
}

/// Whether the decoder failed only because the text ends inside a value. It calls a number invalid that ends after its
/// sign, its point or its `e`.
pub(super) fn ends_too_early(text: &[u8], error: &serde_json::Error) -> bool {
    error.is_eof()
        || matches!(text[offset(text, error)..], [b'-' | b'+' | b'.' | b'e' | b'E'])
            && bare(error) == "invalid number"
}

/// The offset at which the decoder stopped.
fn offset(text: &[u8], error: &serde_json::Error) -> usize {
    let line = match error.line() {
        0 | 1 => 0,
        line => memchr::memchr_iter(b'\n', text)
            .nth(line - 2)
            .map_or(text.len(), |end| end + 1),
    };
    (line + error.column()).saturating_sub(1).min(text.len())
}

/// The error for the text at an offset.
pub(super) fn unexpected(buffer: &TextBuffer<'_>, at: usize, expected: &str) -> DumpError {
    let rest = buffer.rest().get(at..).unwrap_or_default();
    stray_bytes::cause(rest, buffer.at(at)).unwrap_or_else(|| DumpError::Syntax {
        at: buffer.at(at),
        expected: expected.to_owned(),
        found: found(rest),
    })
}

/// The start of a text, in words for an error.
fn found(rest: &[u8]) -> String {
    let shown = String::from_utf8_lossy(&rest[..rest.len().min(16)]);
    match shown.chars().next() {
        None => "the end".to_owned(),
        Some('\n' | '\r') => "the end of the line".to_owned(),
        Some(first) => format!("\"{}\"", first.escape_debug()),
    }
}

/// A part of the remaining text.
fn utf8<'w>(buffer: &'w TextBuffer<'_>, range: Range<usize>) -> Result<&'w str, DumpError> {
    let start = range.start;
    std::str::from_utf8(&buffer.rest()[range]).map_err(|error| {
        let at = start + error.valid_up_to();
        stray_bytes::not_utf8(&buffer.rest()[at..], buffer.at(at))
    })
}
