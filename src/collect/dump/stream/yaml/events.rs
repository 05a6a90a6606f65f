//! Converts the events of a YAML parser to JSON, piece by piece, so that YAML and JSON are read by the same code. Every
//! mapping near the root leaves a mark, so that errors name the lines of the YAML.
//!
//! Scalars follow the core schema of YAML 1.2, as kubectl writes them: an unquoted `no` is a string, an unquoted `1.30`
//! a number. Aliases and merge keys are expanded up to a limit. A key that is a list or a map is rejected, as by
//! kubectl.

use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::io::{self, Read};

use compact_str::CompactString;
use serde_json::value::RawValue;
use serde_saphyr::granit_parser::{BufferedInput, Event, Marker, Options, Parser, ScalarStyle};

use super::cause::describe_parser_error;
use super::progress::{SharedYamlState, TopLevelKeysSoFar};
use super::text::{PLAIN_STARS, STARS, YamlDocumentChars};
use crate::collect::dump::error::{DumpError, InputPosition};
use crate::collect::dump::text_buffer::SourceMap;

/// Errors can name the YAML line and column of mappings up to this nesting depth. It covers a list and its items, also
/// inside an array of lists.
const MARKED_DEPTH: usize = 5;
const MAX_DEPTH: usize = 127;
/// The most bytes that are stored for the values of YAML anchors. `MAX_ANCHORS` limits the number of anchors.
const MAX_ANCHORED: usize = 8 << 20;
const MAX_ANCHORS: usize = 50_000;
/// The most keys that a YAML mapping and the mappings around it may have together.
const MAX_KEYS: usize = 200_000;

/// A reader that converts one YAML document to JSON while it is read.
pub(super) struct YamlToJsonReader<'b, 'r> {
    parser: Parser<'static, BufferedInput<YamlDocumentChars<'b, 'r>>>,
    writer: YamlToJsonWriter<'b>,
}

struct YamlToJsonWriter<'b> {
    progress: &'b SharedYamlState,
    marks: SourceMap,
    /// The place in the file where the document starts. `marker` is the line and column of the current event in the
    /// document.
    start: InputPosition,
    marker: (usize, usize),
    /// The JSON output that is buffered. `given` is how many of its bytes the reader has taken, and `before` how many
    /// bytes of output preceded the buffer.
    json: Vec<u8>,
    given: usize,
    before: u64,
    open: Vec<OpenCollection>,
    /// The keys so far of the current YAML mapping and of the mappings around it, outermost first.
    keys: Vec<CompactString>,
    /// The unfinished values that are buffered because they have an anchor or belong to a merge key (`<<`), outermost
    /// first. JSON is written to the last of them.
    captures: Vec<BufferedYamlValue>,
    anchors: HashMap<usize, Vec<u8>>,
    /// How many bytes of JSON are stored for YAML anchors and merge keys (`<<`).
    held: usize,
}

/// A YAML mapping or sequence that has started and not yet ended.
struct OpenCollection {
    next: ExpectedYamlNode,
    has_entries: bool,
    is_captured: bool,
    /// The index in `YamlToJsonWriter::keys` of this mapping's first key.
    first_key: usize,
    /// The values of this mapping's merge keys (`<<`). They are written last, because the mapping's own keys take
    /// precedence wherever they are.
    merged: Vec<Vec<u8>>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum ExpectedYamlNode {
    Item,
    Key,
    Value,
    /// The value of a YAML merge key (`<<`).
    Merged,
}

struct BufferedYamlValue {
    json: Vec<u8>,
    /// The parser's id of the value's anchor, or 0 if it has none.
    anchor: usize,
    is_merged: bool,
}

impl<'b, 'r> YamlToJsonReader<'b, 'r> {
    pub(super) fn new(
        text: YamlDocumentChars<'b, 'r>,
        shared_state: &'b SharedYamlState,
        source_map: SourceMap,
        document_start: InputPosition,
    ) -> Self {
        let mut options = Options::default();
        options.set_emit_comments(false);
        source_map.record_source_position(0, document_start.line, document_start.column);
        Self {
            parser: Parser::new_from_iter_with_options(text, options),
            writer: YamlToJsonWriter {
                progress: shared_state,
                marks: source_map,
                start: document_start,
                marker: (1, 0),
                json: Vec::new(),
                given: 0,
                before: 0,
                open: Vec::new(),
                keys: Vec::new(),
                captures: Vec::new(),
                anchors: HashMap::new(),
                held: 0,
            },
        }
    }

    /// Converts the YAML parser's next event to JSON. Returns `false` if there is none.
    fn convert_next_event_if_any(&mut self) -> Result<bool, DumpError> {
        let Some(event) = self.parser.next_event() else {
            return Ok(false);
        };
        let writer = &mut self.writer;
        // If the text could not be read, the parser's error only follows from that.
        if let Some(failure) = writer.progress.take_failure() {
            return Err(failure);
        }
        writer.progress.bytes.set(0);
        let place = |marker: &Marker| (marker.line(), marker.col());
        match event {
            Ok((event, span)) => {
                writer.marker = place(&span.start);
                writer.write_event(event).map(|()| true)
            }
            Err(error) => {
                writer.marker = place(error.marker());
                writer.fail_with_syntax_error(describe_parser_error(error.kind()))
            }
        }
    }
}

impl Read for YamlToJsonReader<'_, '_> {
    fn read(&mut self, into: &mut [u8]) -> io::Result<usize> {
        let writer = &mut self.writer;
        if writer.given == writer.json.len() {
            writer.before += writer.given as u64;
            writer.json.clear();
            writer.given = 0;
        }
        while self.writer.json.len() - self.writer.given < into.len() {
            match self.convert_next_event_if_any() {
                Ok(true) => {}
                Ok(false) => break,
                Err(error) => {
                    self.writer.progress.record_failure(error);
                    return Err(io::Error::other("the YAML that it is made of cannot be read"));
                }
            }
        }
        let count = (&self.writer.json[self.writer.given..]).read(into)?;
        self.writer.given += count;
        Ok(count)
    }
}

impl YamlToJsonWriter<'_> {
    /// The line and column of the current event in the file.
    fn line_and_column_of_current_event(&self) -> (u64, u64) {
        let (line, column) = self.marker;
        (
            self.start.line + (line as u64).saturating_sub(1),
            self.start.column + column as u64,
        )
    }

    fn fail_with_syntax_error<T>(&self, found: &str) -> Result<T, DumpError> {
        let (line, column) = self.line_and_column_of_current_event();
        Err(DumpError::Syntax {
            at: InputPosition {
                line,
                column,
                ..self.start.clone()
            },
            expected: "YAML".to_owned(),
            found: found.to_owned(),
        })
    }

    fn expected_next(&self) -> Option<ExpectedYamlNode> {
        self.open.last().map(|open| open.next)
    }

    fn write_event(&mut self, mut event: Event<'_>) -> Result<(), DumpError> {
        if let (Event::Scalar { value, .. }, true) = (&mut event, self.progress.has_troubleshoot_mask.get()) {
            *value = value.replace(PLAIN_STARS, STARS).into();
        }
        let is_key = self.expected_next() == Some(ExpectedYamlNode::Key);
        match event {
            Event::Scalar {
                value,
                style: ScalarStyle::Plain { .. },
                ..
            } if is_key && value == "<<" => {
                self.set_expected_next(ExpectedYamlNode::Merged);
            }
            Event::Scalar { value, anchor_id, .. } if is_key => {
                if anchor_id != 0 {
                    self.store_anchor(
                        anchor_id,
                        serde_json::Value::from(&*value).to_string().into_bytes(),
                    );
                }
                self.write_key(&value)?;
            }
            Event::Scalar {
                value,
                style,
                anchor_id,
                tag,
                ..
            } => {
                let is_text = !matches!(style, ScalarStyle::Plain { .. })
                    || tag.is_some_and(|tag| tag.core_suffix().is_none_or(|suffix| suffix == "str"));
                let is_captured = self.begin_value_and_tell_if_kept_for_reuse(anchor_id, Some(&value))?;
                self.write_scalar(&value, is_text);
                self.end_value(is_captured);
            }
            Event::SequenceStart { .. } | Event::MappingStart { .. } if is_key => {
                return self.fail_with_syntax_error("a key that is a list or a map");
            }
            Event::SequenceStart { anchor_id, .. } => {
                self.open_mapping_or_sequence(ExpectedYamlNode::Item, anchor_id)?;
            }
            Event::MappingStart { anchor_id, .. } => {
                self.open_mapping_or_sequence(ExpectedYamlNode::Key, anchor_id)?;
            }
            Event::SequenceEnd { .. } | Event::MappingEnd { .. } => self.close_mapping_or_sequence()?,
            Event::Alias { anchor_id, .. } => self.expand_alias(anchor_id)?,
            Event::DocumentStart { .. } => self.progress.members.set(TopLevelKeysSoFar::default()),
            _ => {}
        }
        Ok(())
    }

    fn set_expected_next(&mut self, next: ExpectedYamlNode) {
        if let Some(open) = self.open.last_mut() {
            open.next = next;
        }
    }

    fn open_mapping_or_sequence(
        &mut self,
        first_expected: ExpectedYamlNode,
        anchor_id: usize,
    ) -> Result<(), DumpError> {
        if self.open.len() == MAX_DEPTH {
            return self.fail_with_syntax_error("lists and maps nested too deep");
        }
        let is_captured = self.begin_value_and_tell_if_kept_for_reuse(anchor_id, None)?;
        let captures = self.captures.iter();
        if first_expected == ExpectedYamlNode::Key
            && self.open.len() < MARKED_DEPTH
            && !captures.clone().any(|it| it.is_merged)
        {
            let written = self.json.len() + captures.map(|it| it.json.len()).sum::<usize>();
            let (line, column) = self.line_and_column_of_current_event();
            self.marks
                .record_source_position(self.before + written as u64, line, column);
        }
        self.write_bytes(if first_expected == ExpectedYamlNode::Key {
            b"{"
        } else {
            b"["
        });
        self.open.push(OpenCollection {
            next: first_expected,
            has_entries: false,
            is_captured,
            first_key: self.keys.len(),
            merged: Vec::new(),
        });
        Ok(())
    }

    fn close_mapping_or_sequence(&mut self) -> Result<(), DumpError> {
        self.write_entries_of_merge_keys()?;
        if let Some(open) = self.open.pop() {
            self.keys.truncate(open.first_key);
            self.write_bytes(if open.next == ExpectedYamlNode::Item {
                b"]"
            } else {
                b"}"
            });
            self.end_value(open.is_captured);
        }
        Ok(())
    }

    /// Writes the entries that the current mapping inherits through YAML merge keys (`<<`). If a key has several
    /// values, the first counts.
    fn write_entries_of_merge_keys(&mut self) -> Result<(), DumpError> {
        type Map<'j> = BTreeMap<String, &'j RawValue>;
        let Some(open) = self.open.last_mut().filter(|open| !open.merged.is_empty()) else {
            return Ok(());
        };
        let mut known: BTreeSet<_> = self.keys[open.first_key..].iter().cloned().collect();
        for json in std::mem::take(&mut open.merged) {
            self.held -= json.len();
            let maps = serde_json::from_slice::<Map<'_>>(&json).map(|map| vec![map]);
            let Ok(maps) = maps.or_else(|_| serde_json::from_slice(&json)) else {
                return self.fail_with_syntax_error(
                    "a merge key (<<) whose value is neither a map nor a list of maps",
                );
            };
            for (key, value) in maps.into_iter().flatten() {
                if known.insert(key.as_str().into()) {
                    self.write_key(&key)?;
                    self.record_top_level_key(None);
                    self.write_bytes(value.get().as_bytes());
                    self.set_expected_next(ExpectedYamlNode::Key);
                }
            }
        }
        Ok(())
    }

    fn expand_alias(&mut self, anchor_id: usize) -> Result<(), DumpError> {
        let Some(json) = self.anchors.get(&anchor_id).cloned() else {
            return self.fail_with_syntax_error("an alias inside its own anchor");
        };
        let Some(left) = self.progress.aliases.get().checked_sub(json.len() + 1) else {
            return self.fail_with_syntax_error("its aliases make it too large to be read");
        };
        self.progress.aliases.set(left);
        if self.expected_next() == Some(ExpectedYamlNode::Key) {
            return match json.first() {
                Some(b'{' | b'[') => self.fail_with_syntax_error("a key that is a list or a map"),
                _ => self.write_key(
                    &serde_json::from_slice(&json)
                        .unwrap_or_else(|_| String::from_utf8_lossy(&json).into_owned()),
                ),
            };
        }
        let is_captured = self.begin_value_and_tell_if_kept_for_reuse(0, None)?;
        self.write_bytes(&json);
        self.end_value(is_captured);
        Ok(())
    }

    fn store_anchor(&mut self, anchor_id: usize, json: Vec<u8>) {
        self.held += json.len();
        self.anchors.insert(anchor_id, json);
    }

    fn write_bytes(&mut self, json: &[u8]) {
        self.write_to_buffered_value_or_output(|out| out.extend_from_slice(json));
    }

    fn write_string(&mut self, text: &str) {
        self.write_to_buffered_value_or_output(|out| {
            serde_json::to_writer(out, text).expect("a text is written to memory");
        });
    }

    fn write_to_buffered_value_or_output(&mut self, write: impl FnOnce(&mut Vec<u8>)) {
        let Some(BufferedYamlValue { json, .. }) = self.captures.last_mut() else {
            return write(&mut self.json);
        };
        let before = json.len();
        write(json);
        self.held += json.len() - before;
    }

    /// Writes the comma before an entry, unless it is the first.
    fn write_comma_if_needed(&mut self) {
        if let Some(open) = self.open.last_mut()
            && std::mem::replace(&mut open.has_entries, true)
        {
            self.write_bytes(b",");
        }
    }

    fn write_key(&mut self, text: &str) -> Result<(), DumpError> {
        if self.keys.len() == MAX_KEYS {
            return self.fail_with_syntax_error("a map with more keys than a Kubernetes object can have");
        }
        if self.open.len() == 1
            && matches!(
                text,
                "apiVersion" | "items" | "kind" | "metadata" | "object" | "clientVersion"
            )
            && self.keys.iter().any(|key| key == text)
        {
            return self.fail_with_syntax_error(&format!(
                "a second \"{text}\": a line --- is missing between two objects"
            ));
        }
        self.keys.push(text.into());
        self.write_comma_if_needed();
        self.write_string(text);
        self.write_bytes(b":");
        self.set_expected_next(ExpectedYamlNode::Value);
        Ok(())
    }

    /// At the start of a top-level value, records its key (`kind`, `items`, …), so that a truncated document can be
    /// detected.
    fn record_top_level_key(&mut self, value_if_scalar: Option<&str>) {
        let Some(key) = self.keys.last().filter(|_| self.open.len() == 1) else {
            return;
        };
        let mut members = self.progress.members.get();
        match key.as_str() {
            "kind" => {
                members.has_kind = !matches!(value_if_scalar, Some("" | "~"));
                members.has_kind_after_items = members.has_kind && members.has_items;
            }
            "apiVersion" => members.is_open |= self.keys.len() == 1,
            "items" => {
                (members.is_open, members.has_items) = (value_if_scalar.is_none() || members.is_open, true);
            }
            // Neither an appended version nor a message such as `ssh: connection lost` completes a list.
            "clientVersion" | "kustomizeVersion" | "serverVersion" => {}
            _ if value_if_scalar.is_some_and(|text| text.contains(' ')) => {}
            _ => members.is_open = false,
        }
        self.progress.members.set(members);
    }

    /// Writes the comma that JSON may need before a value. Returns whether the value is buffered for an anchor or a
    /// merge key (`<<`).
    fn begin_value_and_tell_if_kept_for_reuse(
        &mut self,
        anchor_id: usize,
        value_if_scalar: Option<&str>,
    ) -> Result<bool, DumpError> {
        let next = self.expected_next();
        match next {
            Some(ExpectedYamlNode::Item) => self.write_comma_if_needed(),
            Some(ExpectedYamlNode::Value) => self.record_top_level_key(value_if_scalar),
            Some(ExpectedYamlNode::Key | ExpectedYamlNode::Merged) | None => {}
        }
        if self.held > MAX_ANCHORED || self.anchors.len() > MAX_ANCHORS {
            return self.fail_with_syntax_error("its anchors hold too much to be read");
        }
        let is_merged = next == Some(ExpectedYamlNode::Merged);
        let is_captured = anchor_id != 0 || is_merged;
        if is_captured {
            self.captures.push(BufferedYamlValue {
                json: Vec::new(),
                anchor: anchor_id,
                is_merged,
            });
        }
        Ok(is_captured)
    }

    fn end_value(&mut self, is_buffered_for_reuse: bool) {
        if let Some(capture) = self.captures.pop_if(|_| is_buffered_for_reuse) {
            if capture.anchor != 0 {
                self.store_anchor(capture.anchor, capture.json.clone());
            }
            if let Some(open) = self.open.last_mut().filter(|_| capture.is_merged) {
                open.merged.push(capture.json);
            } else {
                self.held -= capture.json.len();
                self.write_bytes(&capture.json);
            }
        }
        match self.expected_next() {
            Some(ExpectedYamlNode::Value | ExpectedYamlNode::Merged) => {
                self.set_expected_next(ExpectedYamlNode::Key);
            }
            Some(ExpectedYamlNode::Item | ExpectedYamlNode::Key) => {}
            // Without a line break, the JSON reader cannot tell where a number at the top level ends.
            None => self.write_bytes(b"\n"),
        }
    }

    fn write_scalar(&mut self, text: &str, must_be_string: bool) {
        match text {
            _ if must_be_string => self.write_string(text),
            "" | "~" | "null" | "Null" | "NULL" => self.write_bytes(b"null"),
            "true" | "True" | "TRUE" => self.write_bytes(b"true"),
            "false" | "False" | "FALSE" => self.write_bytes(b"false"),
            _ if is_json_number(text) => self.write_bytes(text.as_bytes()),
            _ => self.write_string(text),
        }
    }
}

/// Whether a plain scalar is a number in JSON's form. No field that is read uses another form.
fn is_json_number(text: &str) -> bool {
    text.starts_with(|first: char| first == '-' || first.is_ascii_digit())
        && serde_json::from_str::<serde_json::Number>(text).is_ok()
}
