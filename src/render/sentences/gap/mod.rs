//! Writes the texts of a gap from its evidence: the reason, the command to verify it by hand, and the commands to grant
//! access after a refused read. Commands contain only our own text and quoted names.

mod commands;
#[cfg(test)]
mod grant_tests;
mod read;
mod reason;
mod summary;
#[cfg(test)]
mod tests;

pub(crate) use commands::{GRANTED_VERBS, grant_commands, sentence_above_grant_commands};
pub(crate) use reason::{GapText, gap_brief};
pub use reason::{gap, gap_reason};
pub(crate) use summary::gap_texts_for_report;
pub(in crate::render) use summary::{
    command_for_dump, dump_command, gap_headline, gap_with_kubectl_flags, is_covered_by_first_or_last_lines,
    reason_asking_for_json_version, report_specific_reason,
};
