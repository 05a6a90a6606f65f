//! The renderers: each writes a report in one format. They are pure and judge nothing.
//!
//! [`escape`] makes text from the cluster safe to show, [`sentences`] writes the sentences for all formats, and
//! `node_rows` selects and sorts the rows of the matrix. The table, Markdown and HTML share `columns` and `sections`,
//! and add only their layout.

pub(crate) mod advice;
mod columns;
mod csv;
mod dispatch;
pub mod escape;
pub mod explain;
pub mod fleet;
mod format;
mod html;
pub mod json;
mod junit;
mod lazy_list;
mod locations;
mod markdown;
pub(crate) mod markup;
mod name;
pub(crate) mod node_rows;
pub(crate) mod patch;
mod runbook;
mod sarif;
mod sections;
pub mod sentences;
pub(crate) mod shortened;
mod style;
mod table;
pub(crate) mod terminal_style;
pub(crate) mod wait;
mod yaml;

pub(crate) use dispatch::ignored_node_filter_warning;
pub use dispatch::notes;
use dispatch::{ci_command_escapes_for, omits_gate_failure_reasons, write};
pub use format::{Format, UnknownFormat};
#[cfg(feature = "tui")]
pub(crate) use sections::headline_symbol as sign_of_headline;
pub(crate) use style::verdict_symbol;
pub use style::{GroupBy, SortBy, Style, View};
