//! Reads JSON documents of any size through a buffer: single objects, lists item by item, and arrays of both. Only one
//! object at a time is in memory. kubectl writes the `kind` of a list after its items, so a list without an end was
//! cut.

use std::ops::Range;

use serde::Deserialize;
use serde::de::IgnoredAny;
use serde_json::Deserializer;

use super::error::DumpError;
use super::objects::{ObjectCollector, PendingItems, TypeMeta};
use super::stray_bytes;
use super::text_buffer::TextBuffer;
use crate::collect::json_error::{describe_json_error, message_without_position};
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
    /// The JSON text of the list's `kind`, `apiVersion` and `metadata`, without the braces around them.
    head: String,
    saved: Option<Saved>,
    keys: Vec<String>,
}

impl Documents<'_, '_, '_, '_> {
    /// Reads only the document that starts at the buffer's first byte.
    pub(super) fn read_document(&mut self) -> Result<(), DumpError> {
        self.read_element(None, &mut PendingItems::default(), 0)
    }

    fn syntax_error_at(&self, at: usize, expected: &str) -> DumpError {
        unexpected_text_error(self.buffer, at, expected)
    }

    /// Converts an error of `serde_json` to a syntax error with its place. `at` is the offset at which decoding began.
    fn error_from_decoder(&self, at: usize, error: &serde_json::Error) -> DumpError {
        let at = at + error_offset(&self.buffer.rest()[at..], error);
        if error.is_data() {
            return DumpError::Syntax {
                at: self.buffer.place_at(at),
                expected: "a Kubernetes object".to_owned(),
                found: describe_json_error(error),
            };
        }
        let expected = match message_without_position(error).as_str() {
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
                return self.syntax_error_at(at, "the rest of a string");
            }
            _ => "a valid character or escape in a string",
        };
        self.syntax_error_at(at, expected)
    }

    fn unexpected_end_error(&self, enclosing_description: &str) -> DumpError {
        DumpError::Cut {
            at: self.buffer.place_at(self.buffer.rest().len()),
            inside: enclosing_description.to_owned(),
        }
    }

    fn read_more(&mut self, enclosing_description: &str) -> Result<(), DumpError> {
        if self.buffer.rest().len() > MAX_OBJECT << 20 {
            return Err(DumpError::TooLarge {
                at: self.buffer.place_at(0),
                limit: MAX_OBJECT,
            });
        }
        match self.buffer.read_more() {
            Ok(true) => Ok(()),
            Ok(false) => Err(self.unexpected_end_error(enclosing_description)),
            Err(error) => Err(super::unpack::read_error(self.buffer, error)),
        }
    }

    /// The next byte that is not white space, and its offset.
    fn next_non_space(
        &mut self,
        mut at: usize,
        enclosing_description: &str,
    ) -> Result<(usize, u8), DumpError> {
        loop {
            match self.buffer.rest().get(at) {
                Some(b' ' | b'\n' | b'\r' | b'\t') => at += 1,
                Some(byte) => return Ok((at, *byte)),
                None => self.read_more(enclosing_description)?,
            }
        }
    }

    /// Decodes the value that starts at an offset; returns the offset after it.
    fn decode_value<T: for<'de> Deserialize<'de>>(
        &mut self,
        at: usize,
        enclosing_description: &str,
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
                    return Err(self.error_from_decoder(at, &error));
                }
                Some(_) | None => self.read_more(enclosing_description)?,
            }
        }
    }

    /// Reads the key that starts at an offset; returns the offset of its value.
    fn read_key(&mut self, at: usize, enclosing_description: &str) -> Result<(String, usize), DumpError> {
        if self.buffer.rest()[at] != b'"' {
            return Err(self.syntax_error_at(at, "a key"));
        }
        let (key, end) = self.decode_value(at, enclosing_description)?;
        let (colon, byte) = self.next_non_space(end, enclosing_description)?;
        if byte != b':' {
            return Err(self.syntax_error_at(colon, "\":\""));
        }
        let (value, _) = self.next_non_space(colon + 1, enclosing_description)?;
        Ok((key, value))
    }

    /// Reads the element or document at the buffer's first byte.
    fn read_element(
        &mut self,
        list: Option<&TypeMeta>,
        items_awaiting_kind: &mut PendingItems,
        nesting_depth: usize,
    ) -> Result<(), DumpError> {
        if nesting_depth > MAX_LEVELS {
            return Err(self.syntax_error_at(0, "lists nested less deep"));
        }
        match self.buffer.rest().first() {
            Some(b'{') => self.read_object(list, items_awaiting_kind, nesting_depth),
            Some(b'[') if list.is_none() => {
                self.buffer.consume(1);
                self.read_elements(None, items_awaiting_kind, "an array", nesting_depth)
            }
            // The JSON may have been converted from YAML, where the user sees neither this quotation mark nor this
            // bracket. So the error names the type.
            Some(first @ (b'"' | b'[')) if list.is_some() => Err(DumpError::Syntax {
                at: self.buffer.place_at(0),
                expected: "objects as items".to_owned(),
                found: if *first == b'[' { "a list" } else { "a string" }.to_owned(),
            }),
            Some(byte) if list.is_some() && *byte != b'n' => Err(self.syntax_error_at(0, "an object")),
            Some(_) | None => {
                let (IgnoredAny, end) = self.decode_value(0, "a list")?;
                let text = utf8_slice(self.buffer, 0..end)?;
                self.objects
                    .add_clues_from_unknown_form(text, &self.buffer.place_at(0))?;
                self.buffer.consume(end);
                Ok(())
            }
        }
    }

    /// Reads the elements of a list or an array after its opening bracket, up to the closing one.
    fn read_elements(
        &mut self,
        list: Option<&TypeMeta>,
        items_awaiting_kind: &mut PendingItems,
        enclosing_description: &str,
        nesting_depth: usize,
    ) -> Result<(), DumpError> {
        let (at, first) = self.next_non_space(0, enclosing_description)?;
        self.buffer.consume(at);
        if first == b']' {
            self.buffer.consume(1);
            return Ok(());
        }
        loop {
            self.read_element(list, items_awaiting_kind, nesting_depth + 1)?;
            let (at, byte) = self.next_non_space(0, enclosing_description)?;
            match byte {
                b',' => {
                    let (at, _) = self.next_non_space(at + 1, enclosing_description)?;
                    self.buffer.consume(at);
                }
                b']' => {
                    self.buffer.consume(at + 1);
                    return Ok(());
                }
                _ => return Err(self.syntax_error_at(at, "\",\" or \"]\"")),
            }
        }
    }

    /// Reads the object at the buffer's first byte: as a whole, or item by item if it is a list.
    fn read_object(
        &mut self,
        list: Option<&TypeMeta>,
        items_awaiting_kind: &mut PendingItems,
        nesting_depth: usize,
    ) -> Result<(), DumpError> {
        let enclosing_description = "an object";
        let mut members = Vec::new();
        let (mut at, mut byte) = self.next_non_space(1, enclosing_description)?;
        while byte != b'}' {
            let (key, start) = self.read_key(at, enclosing_description)?;
            if key == "items" && self.buffer.rest()[start] == b'[' {
                return self.read_list(&members, start, nesting_depth);
            }
            let (IgnoredAny, end) = self.decode_value(start, enclosing_description)?;
            if Parts::KEYS.contains(&key.as_str())
                || ListSoFar::is_kept_key(&key)
                || is_server_version_key(&key)
            {
                members.push((key, start..end));
            }
            (at, byte) = self.find_next_key_or_closing_brace(end, enclosing_description)?;
        }
        let place = self.buffer.place_at(0);
        let text = utf8_slice(self.buffer, 0..at + 1)?;
        let values = members
            .iter()
            .map(|(key, range)| (key.as_str(), &text[range.clone()]));
        let parts = Parts::of_members(values).map_err(|(value, error)| {
            self.error_from_decoder(text.substr_range(value).map_or(0, |it| it.start), &error)
        })?;
        match list {
            Some(list) => self
                .objects
                .add_list_item(&parts, text, list, items_awaiting_kind, place)?,
            None if parts.kind.is_none() && parts.is_version => {
                self.objects.add_version_answer(text, place)?;
            }
            None => {
                let value = |wanted: &str| {
                    let found = members.iter().find(|(key, _)| key.eq_ignore_ascii_case(wanted));
                    found.map(|(_, range)| &text[range.clone()])
                };
                // The metadata.yaml of the support bundles of Longhorn and Harvester.
                let of_bundle = value(BUNDLE_VERSION).and(value(KUBERNETES_VERSION));
                if let Some(Ok(version)) = of_bundle.map(serde_json::from_str::<String>) {
                    self.objects.add_server_version(version, place.clone())?;
                }
                self.objects.add_single_object(&parts, text, place)?;
            }
        }
        self.buffer.consume(at + 1);
        Ok(())
    }

    /// Reads what follows a member: the next key, or the brace that closes the object.
    fn find_next_key_or_closing_brace(
        &mut self,
        end: usize,
        enclosing_description: &str,
    ) -> Result<(usize, u8), DumpError> {
        match self.next_non_space(end, enclosing_description)? {
            (at, b'}') => Ok((at, b'}')),
            (at, b',') => match self.next_non_space(at + 1, enclosing_description)? {
                (at, b'}') => Err(self.syntax_error_at(at, "a key after the comma")),
                next => Ok(next),
            },
            (at, _) => Err(self.syntax_error_at(at, "\",\" or \"}\"")),
        }
    }

    /// Reads a list item by item, then its remaining members. `items_bracket_offset` is the offset of the `[` of
    /// `items`, and `members_before_items` has the members that precede it.
    fn read_list(
        &mut self,
        members_before_items: &[(String, Range<usize>)],
        items_bracket_offset: usize,
        nesting_depth: usize,
    ) -> Result<(), DumpError> {
        let enclosing_description = "a list (its kind, which kubectl writes after the items, is missing)";
        let place = self.buffer.place_at(0);
        let mut list = ListSoFar::default();
        for (key, range) in members_before_items {
            self.add_list_member(&mut list, key, range.clone())?;
        }
        let text = utf8_slice(self.buffer, 0..items_bracket_offset)?;
        if list.saved.is_none() {
            self.objects.add_clues_from_unknown_form(text, &place)?;
        }
        let head = self.decode_list_head(&list)?;
        self.buffer.consume(items_bracket_offset + 1);
        let mut items_awaiting_kind = PendingItems::default();
        let type_meta = TypeMeta {
            kind: head.kind,
            api_version: head.api_version,
            is_saved: list.saved.is_some(),
        };
        self.read_elements(
            Some(&type_meta),
            &mut items_awaiting_kind,
            enclosing_description,
            nesting_depth,
        )?;
        let (mut at, mut byte) = self.find_next_key_or_closing_brace(0, enclosing_description)?;
        while byte != b'}' {
            let (key, start) = self.read_key(at, enclosing_description)?;
            if key == "items" {
                return Err(self.syntax_error_at(start, "the members of a list once each"));
            }
            let (IgnoredAny, end) = self.decode_value(start, enclosing_description)?;
            let text = utf8_slice(self.buffer, 0..end)?;
            if key != MEMBER {
                self.objects
                    .add_clues_from_unknown_form(text, &self.buffer.place_at(start))?;
            }
            self.add_list_member(&mut list, &key, start..end)?;
            self.buffer.consume(end);
            (at, byte) = self.find_next_key_or_closing_brace(0, enclosing_description)?;
        }
        let head = self.decode_list_head(&list)?;
        self.buffer.consume(at + 1);
        self.objects
            .end_list(&head, items_awaiting_kind, list.saved, &place)
    }

    fn add_list_member(
        &mut self,
        list: &mut ListSoFar,
        key: &str,
        range: Range<usize>,
    ) -> Result<(), DumpError> {
        let start = range.start;
        if !ListSoFar::is_kept_key(key) {
            let (text, at) = (utf8_slice(self.buffer, range)?, self.buffer.place_at(start));
            return match key {
                // `kubectl version -o yaml` was appended to the list.
                SERVER_VERSION => self.objects.add_version_answer(text, at),
                _ => Ok(()),
            };
        }
        if list.keys.iter().any(|known| known == key) {
            return Err(self.syntax_error_at(start, "the members of a list once each"));
        }
        list.keys.push(key.to_owned());
        let text = utf8_slice(self.buffer, range)?;
        if key == MEMBER {
            list.saved = Some(Saved::parse(text).map_err(|error| DumpError::Syntax {
                at: self.buffer.place_at(start),
                expected: "what kubectl skew save writes".to_owned(),
                found: describe_json_error(&error),
            })?);
        } else {
            let comma = if list.head.is_empty() { "" } else { "," };
            for part in [comma, "\"", key, "\":", text] {
                list.head.push_str(part);
            }
        }
        Ok(())
    }

    fn decode_list_head(&self, list: &ListSoFar) -> Result<ListHead, DumpError> {
        ListHead::of(&format!("{{{}}}", list.head)).map_err(|error| DumpError::Syntax {
            at: self.buffer.place_at(0),
            expected: "a list's kind, apiVersion and metadata".to_owned(),
            found: describe_json_error(&error),
        })
    }
}

impl ListSoFar {
    /// Whether the member of a list with this key is kept until the list ends.
    fn is_kept_key(key: &str) -> bool {
        ["kind", "apiVersion", "metadata", MEMBER].contains(&key)
    }
}

/// Whether the member of a document with this key can show the server's version.
fn is_server_version_key(key: &str) -> bool {
    [SERVER_VERSION, BUNDLE_VERSION, KUBERNETES_VERSION]
        .iter()
        .any(|known| key.eq_ignore_ascii_case(known))
}

/// Whether the decoder failed only because the text ends inside a value. It calls a number invalid that ends after its
/// sign, its point or its `e`.
pub(super) fn ends_too_early(text: &[u8], error: &serde_json::Error) -> bool {
    error.is_eof()
        || matches!(
            text[error_offset(text, error)..],
            [b'-' | b'+' | b'.' | b'e' | b'E']
        ) && message_without_position(error) == "invalid number"
}

/// The offset at which the decoder stopped.
fn error_offset(text: &[u8], error: &serde_json::Error) -> usize {
    let line = match error.line() {
        0 | 1 => 0,
        line => memchr::memchr_iter(b'\n', text)
            .nth(line - 2)
            .map_or(text.len(), |end| end + 1),
    };
    (line + error.column()).saturating_sub(1).min(text.len())
}

/// The syntax error for unexpected text at an offset of the buffer.
pub(super) fn unexpected_text_error(buffer: &TextBuffer<'_>, at: usize, expected: &str) -> DumpError {
    let rest = buffer.rest().get(at..).unwrap_or_default();
    stray_bytes::colour_or_utf16_error(rest, buffer.place_at(at)).unwrap_or_else(|| DumpError::Syntax {
        at: buffer.place_at(at),
        expected: expected.to_owned(),
        found: describe_first_character(rest),
    })
}

/// Describes the first character of a text for an error message.
fn describe_first_character(rest: &[u8]) -> String {
    let shown = String::from_utf8_lossy(&rest[..rest.len().min(16)]);
    match shown.chars().next() {
        None => "the end".to_owned(),
        Some('\n' | '\r') => "the end of the line".to_owned(),
        Some(first) => format!("\"{}\"", first.escape_debug()),
    }
}

/// A range of the buffer's unread bytes as a string, or an error if they are not UTF-8.
fn utf8_slice<'w>(buffer: &'w TextBuffer<'_>, range: Range<usize>) -> Result<&'w str, DumpError> {
    let start = range.start;
    std::str::from_utf8(&buffer.rest()[range]).map_err(|error| {
        let at = start + error.valid_up_to();
        stray_bytes::not_utf8_error(&buffer.rest()[at..], buffer.place_at(at))
    })
}
