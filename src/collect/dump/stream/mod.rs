//! Reads a text as a stream of documents. [`documents`] finds where each starts by its first line ([`line_kind`],
//! [`lines`]) and skips the prompts, fences and logs between them. [`yaml`] converts a YAML document to JSON, which
//! `super::json` reads. [`node_table`] and [`version_text`] read what kubectl prints for people. [`excerpt`] finds
//! where a broken document of something else ends, and [`failed_list`] finds kubectl's errors.

mod documents;
mod excerpt;
mod failed_list;
mod line_kind;
mod lines;
mod node_table;
mod version_text;
mod yaml;

pub(super) use documents::{TextSummary, collect_objects_from_text};
pub(super) use failed_list::node_or_pod_list_error_message;
pub(super) use node_table::{NameVersionTableParser, node_name_if_table_row};
pub(super) use version_text::server_version_of_file;
