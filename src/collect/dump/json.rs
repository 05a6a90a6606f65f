//! Reads JSON documents of any size through a buffer: single objects, lists item by item, and arrays of both. Only one
//! object at a time is in memory. kubectl writes the `kind` of a list after its items, so a list without an end was
//! cut.

use std::ops::Range;

use serde::Deserialize;
use serde::de::IgnoredAny;
use serde_json::Deserializer;

use super::error::DumpError;
use super::objects::{EnclosingList, ObjectCollector, PendingItems};
use super::stray_bytes;
use super::text_buffer::TextBuffer;
use crate::collect::json_error::{describe_json_error, message_without_position};
use crate::collect::save::{MEMBER, Saved};
use crate::collect::wire::json::ListKindAndMetadata;
use crate::collect::wire::parts::TopLevelJsonFields;

/// The largest object that is accepted, in MiB. etcd stores about 2 MiB.
pub(super) const MAX_OBJECT: usize = 8;
/// The deepest accepted nesting of Kubernetes lists and JSON arrays inside each other.
const MAX_LEVELS: usize = 8;

const SERVER_VERSION: &str = "serverVersion";
const BUNDLE_VERSION: &str = "bundleVersion";
const KUBERNETES_VERSION: &str = "kubernetesVersion";

/// Reads JSON documents from a text buffer, and passes their Kubernetes objects to the [`ObjectCollector`].
pub(super) struct JsonDocumentReader<'w, 'r, 'g, 'q> {
    pub(super) buffer: &'w mut TextBuffer<'r>,
    pub(super) objects: &'g mut ObjectCollector<'q>,
}

/// The top-level fields of a Kubernetes list other than `items`, as far as they were read.
#[derive(Default)]
struct ListMembersSoFar {
    /// The JSON text of the list's `kind`, `apiVersion` and `metadata`, without the braces around them.
    head: String,
    saved: Option<Saved>,
    keys: Vec<String>,
}

impl JsonDocumentReader<'_, '_, '_, '_> {
    /// Reads only the document that starts at the buffer's first byte.
    pub(super) fn read_document(&mut self) -> Result<(), DumpError> {
        self.read_document_or_array_element(None, &mut PendingItems::default(), 0)
    }

    fn syntax_error_at(&self, offset: usize, expected: &str) -> DumpError {
        unexpected_text_error(self.buffer, offset, expected)
    }

    /// Converts an error of `serde_json` to a syntax error with a line and column. `value_offset` is where decoding began.
    fn syntax_error_from_serde_error(&self, value_offset: usize, error: &serde_json::Error) -> DumpError {
        let at = value_offset + error_offset(&self.buffer.unconsumed_bytes()[value_offset..], error);
        if error.is_data() {
            return DumpError::Syntax {
                at: self.buffer.position_at(at),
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
                let rest = &self.buffer.unconsumed_bytes()[at..];
                let at = at + rest.iter().position(|byte| *byte < b' ').unwrap_or(0);
                return self.syntax_error_at(at, "the rest of a string");
            }
            _ => "a valid character or escape in a string",
        };
        self.syntax_error_at(at, expected)
    }

    fn unexpected_end_error(&self, enclosing_description: &str) -> DumpError {
        DumpError::Cut {
            at: self.buffer.position_at(self.buffer.unconsumed_bytes().len()),
            inside: enclosing_description.to_owned(),
        }
    }

    fn read_more_or_fail_at_end(&mut self, enclosing_description: &str) -> Result<(), DumpError> {
        if self.buffer.unconsumed_bytes().len() > MAX_OBJECT << 20 {
            return Err(DumpError::TooLarge {
                at: self.buffer.position_at(0),
                limit: MAX_OBJECT,
            });
        }
        match self.buffer.read_more_if_any() {
            Ok(true) => Ok(()),
            Ok(false) => Err(self.unexpected_end_error(enclosing_description)),
            Err(error) => Err(super::unpack::dump_error_for_failed_read(self.buffer, error)),
        }
    }

    /// The next byte that is not white space, and its offset.
    fn next_non_space_offset_and_byte(
        &mut self,
        mut offset: usize,
        enclosing_description: &str,
    ) -> Result<(usize, u8), DumpError> {
        loop {
            match self.buffer.unconsumed_bytes().get(offset) {
                Some(b' ' | b'\n' | b'\r' | b'\t') => offset += 1,
                Some(byte) => return Ok((offset, *byte)),
                None => self.read_more_or_fail_at_end(enclosing_description)?,
            }
        }
    }

    /// Decodes the value that starts at an offset; returns the offset after it.
    fn decode_value_and_end_offset<T: for<'de> Deserialize<'de>>(
        &mut self,
        offset: usize,
        enclosing_description: &str,
    ) -> Result<(T, usize), DumpError> {
        loop {
            let rest = self.buffer.unconsumed_bytes();
            let mut values = Deserializer::from_slice(&rest[offset..]).into_iter::<T>();
            let value = values.next();
            let end = offset + values.byte_offset();
            match value {
                // A number may continue after the end of the buffer.
                Some(Ok(value)) if end < rest.len() || matches!(rest[end - 1], b'}' | b']' | b'"') => {
                    return Ok((value, end));
                }
                Some(Err(error)) if !is_error_from_truncated_json(&rest[offset..], &error) => {
                    return Err(self.syntax_error_from_serde_error(offset, &error));
                }
                Some(_) | None => self.read_more_or_fail_at_end(enclosing_description)?,
            }
        }
    }

    /// Reads the key that starts at an offset; returns the offset of its value.
    fn read_key_and_value_offset(
        &mut self,
        key_offset: usize,
        enclosing_description: &str,
    ) -> Result<(String, usize), DumpError> {
        if self.buffer.unconsumed_bytes()[key_offset] != b'"' {
            return Err(self.syntax_error_at(key_offset, "a key"));
        }
        let (key, end) = self.decode_value_and_end_offset(key_offset, enclosing_description)?;
        let (colon, byte) = self.next_non_space_offset_and_byte(end, enclosing_description)?;
        if byte != b':' {
            return Err(self.syntax_error_at(colon, "\":\""));
        }
        let (value, _) = self.next_non_space_offset_and_byte(colon + 1, enclosing_description)?;
        Ok((key, value))
    }

    /// Reads the JSON value at the buffer's first byte: a whole document, an element of an array, or an item of
    /// `enclosing_list`.
    fn read_document_or_array_element(
        &mut self,
        enclosing_list: Option<&EnclosingList>,
        items_awaiting_kind: &mut PendingItems,
        nesting_depth: usize,
    ) -> Result<(), DumpError> {
        if nesting_depth > MAX_LEVELS {
            return Err(self.syntax_error_at(0, "lists nested less deep"));
        }
        match self.buffer.unconsumed_bytes().first() {
            Some(b'{') => self.read_object_or_list(enclosing_list, items_awaiting_kind, nesting_depth),
            Some(b'[') if enclosing_list.is_none() => {
                self.buffer.consume(1);
                self.read_array_elements(None, items_awaiting_kind, "an array", nesting_depth)
            }
            // The JSON may have been converted from YAML, where the user sees neither this quotation mark nor this
            // bracket. So the error names the type.
            Some(first @ (b'"' | b'[')) if enclosing_list.is_some() => Err(DumpError::Syntax {
                at: self.buffer.position_at(0),
                expected: "objects as items".to_owned(),
                found: if *first == b'[' { "a list" } else { "a string" }.to_owned(),
            }),
            Some(byte) if enclosing_list.is_some() && *byte != b'n' => {
                Err(self.syntax_error_at(0, "an object"))
            }
            Some(_) | None => {
                let (IgnoredAny, end) = self.decode_value_and_end_offset(0, "a list")?;
                let text = utf8_slice(self.buffer, 0..end)?;
                self.objects
                    .record_objects_in_unrecognized_json(text, &self.buffer.position_at(0))?;
                self.buffer.consume(end);
                Ok(())
            }
        }
    }

    /// Reads the elements of a list or an array after its opening bracket, up to the closing one.
    fn read_array_elements(
        &mut self,
        enclosing_list: Option<&EnclosingList>,
        items_awaiting_kind: &mut PendingItems,
        enclosing_description: &str,
        nesting_depth: usize,
    ) -> Result<(), DumpError> {
        let (at, first) = self.next_non_space_offset_and_byte(0, enclosing_description)?;
        self.buffer.consume(at);
        if first == b']' {
            self.buffer.consume(1);
            return Ok(());
        }
        loop {
            self.read_document_or_array_element(enclosing_list, items_awaiting_kind, nesting_depth + 1)?;
            let (at, byte) = self.next_non_space_offset_and_byte(0, enclosing_description)?;
            match byte {
                b',' => {
                    let (at, _) = self.next_non_space_offset_and_byte(at + 1, enclosing_description)?;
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
    fn read_object_or_list(
        &mut self,
        enclosing_list: Option<&EnclosingList>,
        items_awaiting_kind: &mut PendingItems,
        nesting_depth: usize,
    ) -> Result<(), DumpError> {
        let enclosing_description = "an object";
        let mut members = Vec::new();
        let (mut at, mut byte) = self.next_non_space_offset_and_byte(1, enclosing_description)?;
        while byte != b'}' {
            let (key, start) = self.read_key_and_value_offset(at, enclosing_description)?;
            if key == "items" && self.buffer.unconsumed_bytes()[start] == b'[' {
                return self.read_kubernetes_list(&members, start, nesting_depth);
            }
            let (IgnoredAny, end) = self.decode_value_and_end_offset(start, enclosing_description)?;
            if TopLevelJsonFields::KEYS.contains(&key.as_str())
                || ListMembersSoFar::is_key_needed_at_list_end(&key)
                || is_server_version_key(&key)
            {
                members.push((key, start..end));
            }
            (at, byte) = self.find_next_key_or_closing_brace(end, enclosing_description)?;
        }
        let place = self.buffer.position_at(0);
        let text = utf8_slice(self.buffer, 0..at + 1)?;
        let values = members
            .iter()
            .map(|(key, range)| (key.as_str(), &text[range.clone()]));
        let parts = TopLevelJsonFields::from_keys_and_values(values).map_err(|(value, error)| {
            self.syntax_error_from_serde_error(text.substr_range(value).map_or(0, |it| it.start), &error)
        })?;
        match enclosing_list {
            Some(list) => self
                .objects
                .add_list_item(&parts, text, list, items_awaiting_kind, place)?,
            None if parts.kind.is_none() && parts.is_version => {
                self.objects.add_version_endpoint_response(text, place)?;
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
                self.objects.add_object_outside_list(&parts, text, place)?;
            }
        }
        self.buffer.consume(at + 1);
        Ok(())
    }

    /// Skips the comma after a field's value. Returns the offset and first byte of the next key, or of the closing brace.
    fn find_next_key_or_closing_brace(
        &mut self,
        value_end_offset: usize,
        enclosing_description: &str,
    ) -> Result<(usize, u8), DumpError> {
        match self.next_non_space_offset_and_byte(value_end_offset, enclosing_description)? {
            (at, b'}') => Ok((at, b'}')),
            (at, b',') => match self.next_non_space_offset_and_byte(at + 1, enclosing_description)? {
                (at, b'}') => Err(self.syntax_error_at(at, "a key after the comma")),
                next => Ok(next),
            },
            (at, _) => Err(self.syntax_error_at(at, "\",\" or \"}\"")),
        }
    }

    /// Reads a list item by item, then its remaining members. `items_bracket_offset` is the offset of the `[` of
    /// `items`, and `members_before_items` has the members that precede it.
    fn read_kubernetes_list(
        &mut self,
        members_before_items: &[(String, Range<usize>)],
        items_bracket_offset: usize,
        nesting_depth: usize,
    ) -> Result<(), DumpError> {
        let enclosing_description = "a list (its kind, which kubectl writes after the items, is missing)";
        let place = self.buffer.position_at(0);
        let mut list = ListMembersSoFar::default();
        for (key, range) in members_before_items {
            self.record_top_level_list_field(&mut list, key, range.clone())?;
        }
        let text = utf8_slice(self.buffer, 0..items_bracket_offset)?;
        if list.saved.is_none() {
            self.objects.record_objects_in_unrecognized_json(text, &place)?;
        }
        let head = self.decode_list_kind_and_metadata(&list)?;
        self.buffer.consume(items_bracket_offset + 1);
        let mut items_awaiting_kind = PendingItems::default();
        let type_meta = EnclosingList {
            kind: head.kind,
            api_version: head.api_version,
            is_saved: list.saved.is_some(),
        };
        self.read_array_elements(
            Some(&type_meta),
            &mut items_awaiting_kind,
            enclosing_description,
            nesting_depth,
        )?;
        let (mut at, mut byte) = self.find_next_key_or_closing_brace(0, enclosing_description)?;
        while byte != b'}' {
            let (key, start) = self.read_key_and_value_offset(at, enclosing_description)?;
            if key == "items" {
                return Err(self.syntax_error_at(start, "the members of a list once each"));
            }
            let (IgnoredAny, end) = self.decode_value_and_end_offset(start, enclosing_description)?;
            let text = utf8_slice(self.buffer, 0..end)?;
            if key != MEMBER {
                self.objects
                    .record_objects_in_unrecognized_json(text, &self.buffer.position_at(start))?;
            }
            self.record_top_level_list_field(&mut list, &key, start..end)?;
            self.buffer.consume(end);
            (at, byte) = self.find_next_key_or_closing_brace(0, enclosing_description)?;
        }
        let head = self.decode_list_kind_and_metadata(&list)?;
        self.buffer.consume(at + 1);
        self.objects
            .finish_list_and_add_pending_items(&head, items_awaiting_kind, list.saved, &place)
    }

    fn record_top_level_list_field(
        &mut self,
        list: &mut ListMembersSoFar,
        key: &str,
        value_range: Range<usize>,
    ) -> Result<(), DumpError> {
        let start = value_range.start;
        if !ListMembersSoFar::is_key_needed_at_list_end(key) {
            let (text, at) = (
                utf8_slice(self.buffer, value_range)?,
                self.buffer.position_at(start),
            );
            return match key {
                // `kubectl version -o yaml` was appended to the list.
                SERVER_VERSION => self.objects.add_version_endpoint_response(text, at),
                _ => Ok(()),
            };
        }
        if list.keys.iter().any(|known| known == key) {
            return Err(self.syntax_error_at(start, "the members of a list once each"));
        }
        list.keys.push(key.to_owned());
        let text = utf8_slice(self.buffer, value_range)?;
        if key == MEMBER {
            list.saved = Some(Saved::parse(text).map_err(|error| DumpError::Syntax {
                at: self.buffer.position_at(start),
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

    fn decode_list_kind_and_metadata(
        &self,
        list: &ListMembersSoFar,
    ) -> Result<ListKindAndMetadata, DumpError> {
        ListKindAndMetadata::from_json(&format!("{{{}}}", list.head)).map_err(|error| DumpError::Syntax {
            at: self.buffer.position_at(0),
            expected: "a list's kind, apiVersion and metadata".to_owned(),
            found: describe_json_error(&error),
        })
    }
}

impl ListMembersSoFar {
    /// Whether the list's top-level field with this key is stored until all items have been read.
    fn is_key_needed_at_list_end(key: &str) -> bool {
        ["kind", "apiVersion", "metadata", MEMBER].contains(&key)
    }
}

/// Whether a top-level field with this key can show the API server's version.
fn is_server_version_key(key: &str) -> bool {
    [SERVER_VERSION, BUNDLE_VERSION, KUBERNETES_VERSION]
        .iter()
        .any(|known| key.eq_ignore_ascii_case(known))
}

/// Whether `serde_json` failed only because the text ends inside a value. That includes a number that ends after its
/// sign, its point or its `e`, which `serde_json` reports as invalid.
pub(super) fn is_error_from_truncated_json(text: &[u8], error: &serde_json::Error) -> bool {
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
pub(super) fn unexpected_text_error(buffer: &TextBuffer<'_>, offset: usize, expected: &str) -> DumpError {
    let rest = buffer.unconsumed_bytes().get(offset..).unwrap_or_default();
    stray_bytes::colour_or_utf16_error(rest, buffer.position_at(offset)).unwrap_or_else(|| {
        DumpError::Syntax {
            at: buffer.position_at(offset),
            expected: expected.to_owned(),
            found: describe_first_character(rest),
        }
    })
}

/// Describes the first character of a text for an error message.
fn describe_first_character(text: &[u8]) -> String {
    let shown = String::from_utf8_lossy(&text[..text.len().min(16)]);
    match shown.chars().next() {
        None => "the end".to_owned(),
        Some('\n' | '\r') => "the end of the line".to_owned(),
        Some(first) => format!("\"{}\"", first.escape_debug()),
    }
}

/// A range of the buffer's unread bytes as a string, or an error if they are not UTF-8.
fn utf8_slice<'w>(buffer: &'w TextBuffer<'_>, range: Range<usize>) -> Result<&'w str, DumpError> {
    let start = range.start;
    std::str::from_utf8(&buffer.unconsumed_bytes()[range]).map_err(|error| {
        let at = start + error.valid_up_to();
        stray_bytes::not_utf8_error(&buffer.unconsumed_bytes()[at..], buffer.position_at(at))
    })
}
