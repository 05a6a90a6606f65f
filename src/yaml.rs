//! The limits for YAML that people write: kubeconfigs, kuberc, policy and waiver files. docs/limits.md states them.

use serde_saphyr::budget::BudgetBreach;
use serde_saphyr::granit_parser::ErrorKind;
use serde_saphyr::options::DuplicateKeyPolicy;
use serde_saphyr::{Error, ExternalMessageSource, Options};

/// The most keys and values in a YAML file. For scale: a kubeconfig context with its cluster and a credential plugin has
/// about fifty.
const MAX_VALUES: usize = 2_500_000;
/// The limit on what all YAML aliases expand to, and on what all anchors hold, in parser events. A list or a map is two
/// events, its start and its end.
const EXPANDED_EVENTS: usize = 1_000_000;
const EXPANDED_MIB: usize = 64;
const LEVELS: usize = 64;

/// The parser's options. An anchor may be used any number of times; the limit is on the size that the aliases expand to.
pub(crate) fn parser_options_with_limits(duplicate_keys: DuplicateKeyPolicy) -> Options {
    serde_saphyr::options! {
        duplicate_keys: duplicate_keys,
        // The parser limits the comments that it keeps, and none is needed.
        emit_comments: false,
        budget: serde_saphyr::budget! {
            max_nodes: MAX_VALUES,
            max_events: 2 * MAX_VALUES,
            max_aliases: MAX_VALUES,
            max_anchors: MAX_VALUES,
            max_merge_keys: MAX_VALUES,
            max_documents: MAX_VALUES,
            max_depth: LEVELS,
            max_total_scalar_bytes: EXPANDED_MIB << 20,
            max_recorded_anchor_bytes: EXPANDED_MIB << 20,
            max_recorded_anchor_events: EXPANDED_EVENTS,
            enforce_alias_anchor_ratio: false,
        },
        alias_limits: serde_saphyr::alias_limits! {
            max_total_replayed_events: EXPANDED_EVENTS,
            max_replay_stack_depth: LEVELS,
        },
    }
}

/// A limit that a YAML file exceeds, although the file may be valid. Each message continues a sentence that begins with
/// the name of the file, and never quotes its content.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Limit {
    #[error(
        "is too large: it is over the limit of 2.5 million keys and values; remove entries that you do not need"
    )]
    Values,
    #[error(
        "is too large: its aliases expand beyond the limit of about a million keys and values; use fewer aliases, or smaller anchors"
    )]
    Aliases,
    #[error(
        "is too large: its anchors are over the limit of about a million keys and values; use smaller anchors"
    )]
    Anchors,
    #[error(
        "is too large: its text expands beyond the limit of {EXPANDED_MIB} MiB; use fewer aliases, or smaller anchors"
    )]
    ExpandedText,
    #[error("is over the limit of {LEVELS} levels of nesting; remove the deepest lists and maps")]
    Nesting,
}

impl Limit {
    /// The limit at which the parser stopped, or `None` if the error has another cause.
    pub(crate) fn from_parser_error(error: &Error) -> Option<Self> {
        match error.original_error() {
            Error::Budget { breach, .. } => match breach {
                BudgetBreach::Depth { .. } => Some(Self::Nesting),
                BudgetBreach::ScalarBytes { .. } | BudgetBreach::RecordedAnchorBytes { .. } => {
                    Some(Self::ExpandedText)
                }
                BudgetBreach::RecordedAnchorEvents { .. } => Some(Self::Anchors),
                BudgetBreach::SequenceUnbalanced => None,
                _ => Some(Self::Values),
            },
            Error::AliasReplayLimitExceeded { .. } => Some(Self::Aliases),
            Error::AliasReplayStackDepthExceeded { .. } => Some(Self::Nesting),
            // Inside brackets the scanner reads ahead, and so reaches its own limit of nesting first.
            Error::ExternalMessage { source, .. } => match &**source {
                ExternalMessageSource::Parser(error)
                    if matches!(error.kind(), ErrorKind::RecursionLimitExceeded) =>
                {
                    Some(Self::Nesting)
                }
                _ => None,
            },
            _ => None,
        }
    }
}

#[cfg(test)]
mod tests {
    use serde::de::IgnoredAny;

    use super::*;

    fn read(text: &str) -> Result<(), Option<Limit>> {
        let read = serde_saphyr::from_str_with_options::<IgnoredAny>(
            text,
            parser_options_with_limits(DuplicateKeyPolicy::Error),
        );
        read.map(drop).map_err(|error| Limit::from_parser_error(&error))
    }

    #[test]
    fn a_valid_text_is_refused_with_the_limit_that_it_is_over() {
        let nested = |levels| "[".repeat(levels) + &"]".repeat(levels);
        assert_eq!(read(&nested(LEVELS)), Ok(()));
        for levels in [LEVELS + 1, 1_000] {
            assert_eq!(read(&nested(levels)), Err(Some(Limit::Nesting)));
        }
        let used = |anchor: &str, times| format!("- &a {anchor}\n{}", "- *a\n".repeat(times));
        assert_eq!(read(&used(&"x".repeat(1 << 20), EXPANDED_MIB - 1)), Ok(()));
        assert_eq!(
            read(&used(&"x".repeat(1 << 20), EXPANDED_MIB)),
            Err(Some(Limit::ExpandedText))
        );
        assert_eq!(
            read(&used(&format!("[{}]", "x,".repeat(1_000)), 1_000)),
            Err(Some(Limit::Aliases))
        );
        // Each of the nested anchors holds the whole list.
        let anchored = format!("{}{}{}", "&a [".repeat(50), "x,".repeat(21_000), "]".repeat(50));
        assert_eq!(read(&anchored), Err(Some(Limit::Anchors)));
    }

    #[test]
    fn a_broken_text_is_over_no_limit() {
        for text in ["a: [", "a: ]", "a: *b", "a: 1\n b: 2", "a: 1\na: 2"] {
            assert_eq!(read(text), Err(None), "{text}");
        }
    }

    #[test]
    fn any_number_of_lines_may_be_comments() {
        let comments = "# - name: old\n".repeat(5_000);
        for text in ["a:\nC- b\n", "a:\n-\nC  b\n", "a: [b\nC  ]\n", "Ca: b\nC"] {
            assert_eq!(read(&text.replace('C', &comments)), Ok(()), "{text}");
        }
    }
}
