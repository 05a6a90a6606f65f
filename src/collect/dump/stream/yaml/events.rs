//! Converts the events of a YAML parser to JSON, piece by piece, so that YAML and JSON are read by the same code. Every
//! mapping near the root leaves a mark, so that errors name the lines of the YAML.
//!
//! Scalars follow the core schema of YAML 1.2, as kubectl writes them: an unquoted `no` is a string, an unquoted `1.30`
//! a number. Anchors are expanded up to a limit; merge keys and keys that are not scalars are rejected.

use std::collections::HashMap;
use std::io::{self, Read};
use std::ops::Range;
use std::rc::Rc;
use std::sync::Arc;

use saphyr_parser::{Event, Parser, ScalarStyle, Span};

use super::progress::Progress;
use super::text::DocumentText;
use crate::collect::dump::error::{At, DumpError};
use crate::collect::dump::text_buffer::{Marks, TextBuffer};

/// Mappings up to this depth leave a mark: a list, its items, and the same once more in an array of lists.
const MARKED_DEPTH: usize = 5;
const MAX_DEPTH: usize = 127;
/// The total size of anchored values, and the number of anchors.
const MAX_ANCHORED: usize = 8 << 20;
const MAX_ANCHORS: usize = 50_000;

/// The mappings and sequences that are open at the current place.
enum Open {
    List {
        any: bool,
        anchor: Anchor,
    },
    Map {
        any: bool,
        at_value: bool,
        anchor: Anchor,
    },
}

/// The number of an anchor, and the start of its value in `anchored`.
type Anchor = Option<(usize, usize)>;

/// The JSON of one document, for the JSON reader.
pub(super) struct Json<'b, 'r> {
    parser: Parser<'static, DocumentText<'b, 'r>>,
    writer: Writer,
}

struct Writer {
    progress: Rc<Progress>,
    marks: Marks,
    file: Arc<str>,
    first_line: u64,
    /// The JSON that was written, how much of it was read, and how much was written before it.
    json: Vec<u8>,
    given: usize,
    before: u64,
    open: Vec<Open>,
    /// The key of the root object whose value comes next, if it is used.
    root_key: Option<RootKey>,
    /// The JSON of anchored values. It grows while one is open.
    anchored: Vec<u8>,
    open_anchors: usize,
    anchors: HashMap<usize, Range<usize>>,
}

#[derive(Clone, Copy)]
enum RootKey {
    Kind,
    ApiVersion,
    Items,
}

impl<'b, 'r> Json<'b, 'r> {
    /// The document that starts at the buffer's first byte.
    pub(super) fn new(buffer: &'b mut TextBuffer<'r>, progress: &Rc<Progress>, marks: Marks) -> Self {
        let writer = Writer {
            progress: Rc::clone(progress),
            marks,
            file: Arc::clone(buffer.file()),
            first_line: buffer.line(),
            json: Vec::new(),
            given: 0,
            before: 0,
            open: Vec::new(),
            root_key: None,
            anchored: Vec::new(),
            open_anchors: 0,
            anchors: HashMap::new(),
        };
        let text = DocumentText::new(buffer, Rc::clone(progress));
        Self {
            parser: Parser::new(text),
            writer,
        }
    }

    /// Converts the next event; `false` at the end.
    fn advance(&mut self) -> Result<bool, DumpError> {
        let Some(event) = self.parser.next_event() else {
            return Ok(false);
        };
        // If the text could not be read, the parser's error only follows from that.
        if let Some(failure) = self.writer.progress.take_failure() {
            return Err(failure);
        }
        let (event, span) = event.map_err(|error| {
            let marker = error.marker();
            self.writer.syntax(marker.line(), marker.col(), error.info())
        })?;
        self.writer.progress.comes_out();
        self.writer.take(event, span)?;
        Ok(true)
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
            match self.advance() {
                Ok(true) => {}
                Ok(false) => break,
                Err(error) => {
                    self.writer.progress.fail(error);
                    return Err(io::Error::other("the YAML that it is made of cannot be read"));
                }
            }
        }
        let count = (&self.writer.json[self.writer.given..]).read(into)?;
        self.writer.given += count;
        Ok(count)
    }
}

impl Writer {
    fn syntax(&self, line: usize, column: usize, found: &str) -> DumpError {
        DumpError::Syntax {
            at: At {
                file: Arc::clone(&self.file),
                line: self.first_line + (line as u64).saturating_sub(1),
                column: column as u64 + 1,
            },
            expected: "YAML".to_owned(),
            found: found.to_owned(),
        }
    }

    fn refuse<T>(&self, span: Span, found: &str) -> Result<T, DumpError> {
        Err(self.syntax(span.start.line(), span.start.col(), found))
    }

    fn take(&mut self, event: Event<'_>, span: Span) -> Result<(), DumpError> {
        match event {
            Event::Scalar(text, style, anchor, tag) => {
                let is_text = style != ScalarStyle::Plain
                    || tag.is_some_and(|tag| !tag.is_yaml_core_schema() || tag.suffix == "str");
                if self.is_key() {
                    if text == "<<" {
                        return self.refuse(span, "merge keys (<<) are not read");
                    }
                    self.key(&text);
                    return Ok(());
                }
                let anchor = self.value_start(anchor, span)?;
                self.root_value(&text);
                self.scalar(&text, is_text);
                self.value_end(anchor);
            }
            Event::SequenceStart(..) | Event::MappingStart(..) if self.is_key() => {
                return self.refuse(span, "a key that is a list or a map");
            }
            Event::SequenceStart(..) | Event::MappingStart(..) if self.open.len() == MAX_DEPTH => {
                return self.refuse(span, "lists and maps nested too deep");
            }
            Event::SequenceStart(anchor, _) => {
                let anchor = self.value_start(anchor, span)?;
                if let Some(RootKey::Items) = self.root_key.take() {
                    self.progress.root.items.set(true);
                }
                self.put(b"[");
                self.open.push(Open::List { any: false, anchor });
            }
            Event::MappingStart(anchor, _) => {
                let anchor = self.value_start(anchor, span)?;
                if self.open.len() < MARKED_DEPTH {
                    let offset = self.before + self.json.len() as u64;
                    let line = self.first_line + (span.start.line() as u64).saturating_sub(1);
                    self.marks.add(offset, line, span.start.col() as u64 + 1);
                }
                self.root_key = None;
                self.put(b"{");
                self.open.push(Open::Map {
                    any: false,
                    at_value: false,
                    anchor,
                });
            }
            Event::SequenceEnd | Event::MappingEnd => match self.open.pop() {
                Some(Open::List { anchor, .. }) => {
                    self.put(b"]");
                    self.value_end(anchor);
                }
                Some(Open::Map { anchor, .. }) => {
                    self.put(b"}");
                    self.value_end(anchor);
                }
                None => return self.refuse(span, "an end without a beginning"),
            },
            Event::Alias(_) if self.is_key() => {
                return self.refuse(span, "a key that is an alias");
            }
            Event::Alias(anchor) => self.alias(anchor, span)?,
            _ => {}
        }
        Ok(())
    }

    fn alias(&mut self, anchor: usize, span: Span) -> Result<(), DumpError> {
        let Some(range) = self.anchors.get(&anchor).cloned() else {
            return self.refuse(span, "an alias inside its own anchor");
        };
        let left = self.progress.aliases.get().checked_sub(range.len() + 1);
        let Some(left) = left else {
            return self.refuse(span, "its aliases make it too large to be read");
        };
        self.progress.aliases.set(left);
        self.value_start(0, span)?;
        self.json.extend_from_slice(&self.anchored[range.clone()]);
        if self.open_anchors > 0 {
            self.anchored.extend_from_within(range);
        }
        self.value_end(None);
        Ok(())
    }

    fn put(&mut self, json: &[u8]) {
        self.json.extend_from_slice(json);
        if self.open_anchors > 0 {
            self.anchored.extend_from_slice(json);
        }
    }

    fn is_key(&self) -> bool {
        matches!(self.open.last(), Some(Open::Map { at_value: false, .. }))
    }

    fn key(&mut self, text: &str) {
        if let Some(Open::Map { any, at_value, .. }) = self.open.last_mut() {
            let is_first = !std::mem::replace(any, true);
            *at_value = true;
            if !is_first {
                self.put(b",");
            }
        }
        self.root_key = match text {
            "kind" if self.open.len() == 1 => Some(RootKey::Kind),
            "apiVersion" if self.open.len() == 1 => Some(RootKey::ApiVersion),
            "items" if self.open.len() == 1 => Some(RootKey::Items),
            _ => None,
        };
        self.text(text);
        self.put(b":");
    }

    /// Records a member of the root object.
    fn root_value(&mut self, text: &str) {
        let root = &self.progress.root;
        match self.root_key.take() {
            Some(RootKey::Kind) => root.kind.set(!text.is_empty()),
            Some(RootKey::ApiVersion) => root.api_version.set(!text.is_empty()),
            Some(RootKey::Items) | None => {}
        }
    }

    /// Writes what JSON requires before a value.
    fn value_start(&mut self, anchor: usize, span: Span) -> Result<Anchor, DumpError> {
        match self.open.last_mut() {
            Some(Open::List { any, .. }) => {
                if std::mem::replace(any, true) {
                    self.put(b",");
                }
            }
            // Several values at the root are separated by line breaks.
            None if self.before > 0 || !self.json.is_empty() => self.put(b"\n"),
            Some(Open::Map { .. }) | None => {}
        }
        if self.anchored.len() > MAX_ANCHORED || self.anchors.len() > MAX_ANCHORS {
            return self.refuse(span, "its anchors hold too much to be read");
        }
        if anchor == 0 {
            return Ok(None);
        }
        self.open_anchors += 1;
        Ok(Some((anchor, self.anchored.len())))
    }

    fn value_end(&mut self, anchor: Anchor) {
        if let Some((anchor, start)) = anchor {
            self.open_anchors -= 1;
            self.anchors.insert(anchor, start..self.anchored.len());
        }
        if let Some(Open::Map { at_value, .. }) = self.open.last_mut() {
            *at_value = false;
        }
    }

    fn scalar(&mut self, text: &str, is_text: bool) {
        match text {
            _ if is_text => self.text(text),
            "" | "~" | "null" | "Null" | "NULL" => self.put(b"null"),
            "true" | "True" | "TRUE" => self.put(b"true"),
            "false" | "False" | "FALSE" => self.put(b"false"),
            _ if is_number(text) => self.put(text.as_bytes()),
            _ => self.text(text),
        }
    }

    fn text(&mut self, text: &str) {
        let start = self.json.len();
        serde_json::to_writer(&mut self.json, text).expect("a text is written to memory");
        if self.open_anchors > 0 {
            self.anchored.extend_from_slice(&self.json[start..]);
        }
    }
}

/// Whether a plain scalar is a number in JSON's form. No field that is read uses another form.
fn is_number(text: &str) -> bool {
    text.starts_with(|first: char| first == '-' || first.is_ascii_digit())
        && serde_json::from_str::<serde_json::Number>(text).is_ok()
}
