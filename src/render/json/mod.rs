//! The JSON report. It has its own types, so that a change of the engine never changes the output by accident.
//! [`Document`] is also written as YAML, and the committed schema describes it. Fields are converted one by one: a new
//! field of the report does not compile here until its output is defined.

mod cluster;
mod document;
mod findings;
mod list;
mod patch;
mod plan;
mod pools;
mod progress;
mod risks;
mod text;

pub(super) use document::Document;
pub(super) use document::write;
pub use document::{SCHEMA, schema};
pub(super) use list::list_document;
pub use list::{LIST_SCHEMA, list_schema};
pub use text::Text;
