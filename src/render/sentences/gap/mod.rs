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
pub(crate) use reason::{GapText, brief_missing_data_reason};
pub use reason::{gap, gap_reason};
pub(crate) use summary::gap_texts_for_report;
pub(in crate::render) use summary::{
    EXCLUDE_UPGRADED_HOSTS, advice_to_add_version_json, command_to_complete_dump,
    gap_texts_with_kubectl_flags, is_explained_in_headline_or_footer, missing_data_phrase_for_headline,
    missing_list_phrase_command_and_file, reason_with_report_specific_advice,
};
