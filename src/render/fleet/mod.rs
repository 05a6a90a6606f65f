//! Reports about many clusters, with one row for each. [`columns`] and [`row`] have the content, and [`write`] the formats.
//! The renderers for one cluster write the report of each.

pub(crate) mod columns;
pub(crate) mod layout;
pub(crate) mod names;
pub(crate) mod row;
mod table;
mod write;

pub use write::{check, write};
pub(crate) use write::{gate_failure_lines_for_stderr, output_lists_nodes};
