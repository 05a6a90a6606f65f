//! Reports about many clusters, with one row for each. [`columns`] and [`row`] have the content, and [`write`] the formats.
//! The renderers for one cluster write the report of each.

pub(crate) mod columns;
pub(crate) mod layout;
pub(crate) mod names;
pub(crate) mod row;
mod table;
mod write;

pub use write::{check, write};
pub(crate) use write::{notes, shows_nodes};
