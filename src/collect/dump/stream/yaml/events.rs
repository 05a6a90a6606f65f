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
use super::progress::{Members, Progress};
use super::text::{DocumentText, PLAIN_STARS, STARS};
use crate::collect::dump::error::{At, DumpError};
use crate::collect::dump::text_buffer::Marks;

/// The line and column are recorded for mappings up to this depth: a list, its items, and the same once more in an array
/// of lists.
const MARKED_DEPTH: usize = 5;
const MAX_DEPTH: usize = 127;
/// The limit on the total size of anchored values. `MAX_ANCHORS` limits the number of anchors.
const MAX_ANCHORED: usize = 8 << 20;
const MAX_ANCHORS: usize = 50_000;
/// The most keys of the mappings that are open at one place.
const MAX_KEYS: usize = 200_000;

/// The JSON of one document, for the JSON reader.
pub(super) struct Json<'b, 'r> {
    parser: Parser<'static, BufferedInput<DocumentText<'b, 'r>>>,
    writer: Writer<'b>,
}

struct Writer<'b> {
    progress: &'b Progress,
    marks: Marks,
    /// The place in the file where the document starts. `marker` is the line and column of the current event in the
    /// document.
    start: At,
    marker: (usize, usize),
    /// The buffer of JSON that was written. `given` is how much of it was read, and `before` how many bytes were written
    /// before it.
    json: Vec<u8>,
    given: usize,
    before: u64,
    open: Vec<Open>,
    /// The keys of all open mappings, outermost first.
    keys: Vec<CompactString>,
    /// The open values that are needed again, for an anchor or a merge key. JSON is written to the last of them.
    captures: Vec<Capture>,
    anchors: HashMap<usize, Vec<u8>>,
    /// The size of all captures, anchors and values that wait to be merged.
    held: usize,
}

/// A mapping or a sequence that is open at the current place.
struct Open {
    next: Next,
    has_entries: bool,
    is_captured: bool,
    /// The index in `Writer::keys` of this mapping's first key.
    first_key: usize,
    /// The values of this mapping's merge keys (`<<`). They are written last, because the mapping's own keys take
    /// precedence wherever they are.
    merged: Vec<Vec<u8>>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Next {
    Item,
    Key,
    Value,
    /// The value of `<<`.
    Merged,
}

struct Capture {
    json: Vec<u8>,
    /// The parser's id of the value's anchor, or 0 if it has none.
    anchor: usize,
    is_merged: bool,
}

impl<'b, 'r> Json<'b, 'r> {
    pub(super) fn new(text: DocumentText<'b, 'r>, progress: &'b Progress, marks: Marks, start: At) -> Self {
        let mut options = Options::default();
        options.set_emit_comments(false);
        marks.record_source_position(0, start.line, start.column);
        Self {
            parser: Parser::new_from_iter_with_options(text, options),
            writer: Writer {
                progress,
                marks,
                start,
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

    /// Converts the next event; `false` at the end.
    fn convert_next_event(&mut self) -> Result<bool, DumpError> {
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
                writer.syntax_error(describe_parser_error(error.kind()))
            }
        }
    }
}

impl Read for Json<'_, '_> {
    fn read(&mut self, into: &mut [u8]) -> io::Result<usize> {
        let writer = &mut self.writer;
        if writer.given == writer.json.len() {
            writer.before += writer.given as u64;
            writer.json.clear();
            writer.given = 0;
        }
        while self.writer.json.len() - self.writer.given < into.len() {
            match self.convert_next_event() {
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

impl Writer<'_> {
    /// The line and column of the current event in the file.
    fn line_and_column(&self) -> (u64, u64) {
        let (line, column) = self.marker;
        (
            self.start.line + (line as u64).saturating_sub(1),
            self.start.column + column as u64,
        )
    }

    fn syntax_error<T>(&self, found: &str) -> Result<T, DumpError> {
        let (line, column) = self.line_and_column();
        Err(DumpError::Syntax {
            at: At {
                line,
                column,
                ..self.start.clone()
            },
            expected: "YAML".to_owned(),
            found: found.to_owned(),
        })
    }

    fn expected_next(&self) -> Option<Next> {
        self.open.last().map(|open| open.next)
    }

    fn write_event(&mut self, mut event: Event<'_>) -> Result<(), DumpError> {
        if let (Event::Scalar { value, .. }, true) = (&mut event, self.progress.has_troubleshoot_mask.get()) {
            *value = value.replace(PLAIN_STARS, STARS).into();
        }
        let is_key = self.expected_next() == Some(Next::Key);
        match event {
            Event::Scalar {
                value,
                style: ScalarStyle::Plain { .. },
                ..
            } if is_key && value == "<<" => {
                self.set_expected_next(Next::Merged);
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
                let is_captured = self.begin_value_and_return_whether_captured(anchor_id, Some(&value))?;
                self.write_scalar(&value, is_text);
                self.end_value(is_captured);
            }
            Event::SequenceStart { .. } | Event::MappingStart { .. } if is_key => {
                return self.syntax_error("a key that is a list or a map");
            }
            Event::SequenceStart { anchor_id, .. } => self.open_collection(Next::Item, anchor_id)?,
            Event::MappingStart { anchor_id, .. } => self.open_collection(Next::Key, anchor_id)?,
            Event::SequenceEnd { .. } | Event::MappingEnd { .. } => self.close_collection()?,
            Event::Alias { anchor_id, .. } => self.expand_alias(anchor_id)?,
            Event::DocumentStart { .. } => self.progress.members.set(Members::default()),
            _ => {}
        }
        Ok(())
    }

    fn set_expected_next(&mut self, next: Next) {
        if let Some(open) = self.open.last_mut() {
            open.next = next;
        }
    }

    fn open_collection(&mut self, next: Next, anchor: usize) -> Result<(), DumpError> {
        if self.open.len() == MAX_DEPTH {
            return self.syntax_error("lists and maps nested too deep");
        }
        let is_captured = self.begin_value_and_return_whether_captured(anchor, None)?;
        let captures = self.captures.iter();
        if next == Next::Key && self.open.len() < MARKED_DEPTH && !captures.clone().any(|it| it.is_merged) {
            let written = self.json.len() + captures.map(|it| it.json.len()).sum::<usize>();
            let (line, column) = self.line_and_column();
            self.marks
                .record_source_position(self.before + written as u64, line, column);
        }
        self.write_bytes(if next == Next::Key { b"{" } else { b"[" });
        self.open.push(Open {
            next,
            has_entries: false,
            is_captured,
            first_key: self.keys.len(),
            merged: Vec::new(),
        });
        Ok(())
    }

    fn close_collection(&mut self) -> Result<(), DumpError> {
        self.write_merged_members()?;
        if let Some(open) = self.open.pop() {
            self.keys.truncate(open.first_key);
            self.write_bytes(if open.next == Next::Item { b"]" } else { b"}" });
            self.end_value(open.is_captured);
        }
        Ok(())
    }

    /// Writes the members that the innermost mapping gets from its merge keys. Of several values, the first counts.
    fn write_merged_members(&mut self) -> Result<(), DumpError> {
        type Map<'j> = BTreeMap<String, &'j RawValue>;
        let Some(open) = self.open.last_mut().filter(|open| !open.merged.is_empty()) else {
            return Ok(());
        };
        let mut known: BTreeSet<_> = self.keys[open.first_key..].iter().cloned().collect();
        for json in std::mem::take(&mut open.merged) {
            self.held -= json.len();
            let maps = serde_json::from_slice::<Map<'_>>(&json).map(|map| vec![map]);
            let Ok(maps) = maps.or_else(|_| serde_json::from_slice(&json)) else {
                return self.syntax_error("a merge key (<<) whose value is neither a map nor a list of maps");
            };
            for (key, value) in maps.into_iter().flatten() {
                if known.insert(key.as_str().into()) {
                    self.write_key(&key)?;
                    self.record_root_member(None);
                    self.write_bytes(value.get().as_bytes());
                    self.set_expected_next(Next::Key);
                }
            }
        }
        Ok(())
    }

    fn expand_alias(&mut self, anchor: usize) -> Result<(), DumpError> {
        let Some(json) = self.anchors.get(&anchor).cloned() else {
            return self.syntax_error("an alias inside its own anchor");
        };
        let Some(left) = self.progress.aliases.get().checked_sub(json.len() + 1) else {
            return self.syntax_error("its aliases make it too large to be read");
        };
        self.progress.aliases.set(left);
        if self.expected_next() == Some(Next::Key) {
            return match json.first() {
                Some(b'{' | b'[') => self.syntax_error("a key that is a list or a map"),
                _ => self.write_key(
                    &serde_json::from_slice(&json)
                        .unwrap_or_else(|_| String::from_utf8_lossy(&json).into_owned()),
                ),
            };
        }
        let is_captured = self.begin_value_and_return_whether_captured(0, None)?;
        self.write_bytes(&json);
        self.end_value(is_captured);
        Ok(())
    }

    fn store_anchor(&mut self, anchor: usize, json: Vec<u8>) {
        self.held += json.len();
        self.anchors.insert(anchor, json);
    }

    fn write_bytes(&mut self, json: &[u8]) {
        self.write_to_capture_or_output(|out| out.extend_from_slice(json));
    }

    fn write_string(&mut self, text: &str) {
        self.write_to_capture_or_output(|out| {
            serde_json::to_writer(out, text).expect("a text is written to memory");
        });
    }

    fn write_to_capture_or_output(&mut self, write: impl FnOnce(&mut Vec<u8>)) {
        let Some(Capture { json, .. }) = self.captures.last_mut() else {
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
            return self.syntax_error("a map with more keys than a Kubernetes object can have");
        }
        if self.open.len() == 1
            && matches!(
                text,
                "apiVersion" | "items" | "kind" | "metadata" | "object" | "clientVersion"
            )
            && self.keys.iter().any(|key| key == text)
        {
            return self.syntax_error(&format!(
                "a second \"{text}\": a line --- is missing between two objects"
            ));
        }
        self.keys.push(text.into());
        self.write_comma_if_needed();
        self.write_string(text);
        self.write_bytes(b":");
        self.set_expected_next(Next::Value);
        Ok(())
    }

    /// Records a member of the root object, if a value of it starts here.
    fn record_root_member(&mut self, scalar: Option<&str>) {
        let Some(key) = self.keys.last().filter(|_| self.open.len() == 1) else {
            return;
        };
        let mut members = self.progress.members.get();
        match key.as_str() {
            "kind" => {
                members.has_kind = !matches!(scalar, Some("" | "~"));
                members.has_kind_after_items = members.has_kind && members.has_items;
            }
            "apiVersion" => members.is_open |= self.keys.len() == 1,
            "items" => (members.is_open, members.has_items) = (scalar.is_none() || members.is_open, true),
            // Neither an appended version nor a message such as `ssh: connection lost` completes a list.
            "clientVersion" | "kustomizeVersion" | "serverVersion" => {}
            _ if scalar.is_some_and(|text| text.contains(' ')) => {}
            _ => members.is_open = false,
        }
        self.progress.members.set(members);
    }

    /// Writes what JSON requires before a value; returns whether the value is captured.
    fn begin_value_and_return_whether_captured(
        &mut self,
        anchor: usize,
        scalar: Option<&str>,
    ) -> Result<bool, DumpError> {
        let next = self.expected_next();
        match next {
            Some(Next::Item) => self.write_comma_if_needed(),
            Some(Next::Value) => self.record_root_member(scalar),
            Some(Next::Key | Next::Merged) | None => {}
        }
        if self.held > MAX_ANCHORED || self.anchors.len() > MAX_ANCHORS {
            return self.syntax_error("its anchors hold too much to be read");
        }
        let is_merged = next == Some(Next::Merged);
        let is_captured = anchor != 0 || is_merged;
        if is_captured {
            self.captures.push(Capture {
                json: Vec::new(),
                anchor,
                is_merged,
            });
        }
        Ok(is_captured)
    }

    fn end_value(&mut self, is_captured: bool) {
        if let Some(capture) = self.captures.pop_if(|_| is_captured) {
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
            Some(Next::Value | Next::Merged) => self.set_expected_next(Next::Key),
            Some(Next::Item | Next::Key) => {}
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
            _ if is_number(text) => self.write_bytes(text.as_bytes()),
            _ => self.write_string(text),
        }
    }
}

/// Whether a plain scalar is a number in JSON's form. No field that is read uses another form.
fn is_number(text: &str) -> bool {
    text.starts_with(|first: char| first == '-' || first.is_ascii_digit())
        && serde_json::from_str::<serde_json::Number>(text).is_ok()
}
