//! Reads one YAML document of any size in a text, item by item as JSON.
//!
//! ```text
//!  document ─► lines of the text ─► [parser] ─► events ─► JSON, a piece at a time ─► dump::json
//!              (text: Iterator)                 (events: Read)
//! ```
//!
//! [`text`] feeds the document's characters to the parser, [`events`] converts the parser's events to JSON, and
//! [`document`] reads that JSON and checks whether the text was cut. All three share the [`progress`]. [`cause`] has
//! the words for the parser's errors.

mod cause;
mod document;
mod events;
mod progress;
#[cfg(test)]
mod tests;
mod text;

pub(super) use document::collect_objects_from_yaml_document;
pub(super) use progress::YamlDocumentEnd;
