//! Parses the values of flags: words from a fixed list, and formats that can be checked before any request.

use std::path::PathBuf;
use std::str::FromStr;
use std::time::Duration;

use clap::builder::{
    NonEmptyStringValueParser, OsStringValueParser, PossibleValuesParser, StringValueParser, TypedValueParser,
};

use super::pattern::Pattern;
use super::terminal::Color;
use crate::inventory::assumption::Assumption;
use crate::inventory::selector::{NodeSelector, Selector, SelectorError};
use crate::inventory::version::Version;
use crate::policy::platforms::{self, PolicyChoice};
use crate::policy::question::{FailOn, Target};
use crate::policy::verdict::Severity;
use crate::render::{Format, GroupBy, SortBy, UnknownFormat, View};
use crate::typed_words::parse_duration_up_to_a_year;

/// A parser that accepts one of these words, and returns the value that is paired with it.
fn keyword_parser<T: Copy + Send + Sync + 'static>(
    words: impl IntoIterator<Item = (&'static str, T)>,
) -> impl TypedValueParser<Value = T> {
    let words: Vec<_> = words.into_iter().collect();
    let names: Vec<_> = words.iter().map(|(name, _)| *name).collect();
    PossibleValuesParser::new(names).map(move |typed| {
        words
            .iter()
            .find(|(name, _)| name.eq_ignore_ascii_case(&typed))
            .map(|(_, value)| *value)
            .expect("the parser before lets only these words through")
    })
}

/// A parser for a path that may be empty. As with kubectl's flags, an empty path means none.
pub(super) fn possibly_empty_path_parser() -> impl TypedValueParser<Value = PathBuf> {
    OsStringValueParser::new().map(PathBuf::from)
}

/// Boolean flags as in kubectl: `--flag`, `--flag=true` or `--flag=false`.
pub(super) trait BooleanFlagExt {
    /// Makes the argument a boolean flag that is false if it is not given.
    fn boolean_flag(self) -> Self;
    /// Makes the argument a boolean flag that is `None` if it is not given.
    fn optional_boolean_flag(self) -> Self;
}

impl BooleanFlagExt for clap::Arg {
    fn boolean_flag(self) -> Self {
        self.optional_boolean_flag()
            .required(false)
            .default_value("false")
            .hide_default_value(true)
    }

    fn optional_boolean_flag(self) -> Self {
        self.action(clap::ArgAction::Set)
            .num_args(0..=1)
            .require_equals(true)
            .default_missing_value("true")
            .value_parser(boolean_parser())
            .value_name("BOOL")
            .hide_possible_values(true)
    }
}

/// A parser for a boolean, in the spellings that kubectl accepts.
fn boolean_parser() -> impl TypedValueParser<Value = bool> {
    keyword_parser([
        ("true", true),
        ("false", false),
        ("1", true),
        ("0", false),
        ("t", true),
        ("f", false),
        ("T", true),
        ("F", false),
        ("TRUE", true),
        ("FALSE", false),
        ("True", true),
        ("False", false),
    ])
}

pub(super) fn format_parser() -> impl TypedValueParser<Value = Format> {
    keyword_parser(Format::ALL.into_iter().map(|format| (format.name(), format)))
}

pub(super) fn pattern_parser() -> impl TypedValueParser<Value = Pattern> {
    StringValueParser::new().try_map(|typed| typed.parse::<Pattern>())
}

/// A parser for a duration above zero.
pub(super) fn time_limit_parser() -> impl TypedValueParser<Value = Duration> {
    StringValueParser::new().try_map(|typed| match parse_duration_up_to_a_year(&typed) {
        Ok(Duration::ZERO) => Err("the time limit must be above zero: use 30s or 2m".to_owned()),
        parsed => parsed,
    })
}

/// The value of `--until`: the condition that ends a watch.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Until {
    Ready,
    Changed,
}

pub(super) fn until_flag_parser() -> impl TypedValueParser<Value = Until> {
    keyword_parser([("ready", Until::Ready), ("changed", Until::Changed)])
}

pub(super) fn fail_on_parser() -> impl TypedValueParser<Value = FailOn> {
    keyword_parser([
        ("blocker", FailOn::Severity(Severity::Blocker)),
        ("warning", FailOn::Severity(Severity::Warning)),
        ("never", FailOn::Never),
    ])
}

/// The value of `--node-step`: how many minor versions one node upgrade may span.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum NodeStep {
    One,
    /// A node upgrade spans as many minor versions as the policy allows.
    Max,
}

pub(super) fn node_step_parser() -> impl TypedValueParser<Value = NodeStep> {
    keyword_parser([("one", NodeStep::One), ("max", NodeStep::Max)])
}

pub(super) fn color_parser() -> impl TypedValueParser<Value = Color> {
    keyword_parser([
        ("auto", Color::Auto),
        ("always", Color::Always),
        ("never", Color::Never),
    ])
}

pub(super) fn sort_by_parser() -> impl TypedValueParser<Value = SortBy> {
    keyword_parser([
        ("name", SortBy::Name),
        ("pool", SortBy::Pool),
        ("version", SortBy::Version),
        ("good-until", SortBy::GoodUntil),
    ])
}

pub(super) fn group_by_parser() -> impl TypedValueParser<Value = GroupBy> {
    keyword_parser([
        ("pool", GroupBy::Pool),
        ("version", GroupBy::Version),
        ("zone", GroupBy::Zone),
    ])
}

pub(super) fn view_parser() -> impl TypedValueParser<Value = View> {
    keyword_parser([("nodes", View::Nodes), ("pools", View::Pools)])
}

/// The argument of `completion`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum ShellName {
    Bash,
    Zsh,
    Fish,
    PowerShell,
    /// The script that kubectl itself runs to complete a plugin.
    Kubectl,
}

pub(super) fn shell_parser() -> impl TypedValueParser<Value = ShellName> {
    keyword_parser([
        ("bash", ShellName::Bash),
        ("zsh", ShellName::Zsh),
        ("fish", ShellName::Fish),
        ("powershell", ShellName::PowerShell),
        ("kubectl", ShellName::Kubectl),
    ])
}

pub(super) fn policy_parser() -> impl TypedValueParser<Value = PolicyChoice> {
    PossibleValuesParser::new(platforms::names())
        .map(|name| PolicyChoice::named(&name).expect("the parser before lets only known names through"))
}

/// A parser that uses the `FromStr` of `T`.
fn from_str_parser<T>() -> impl TypedValueParser<Value = T>
where
    T: FromStr + Clone + Send + Sync + 'static,
    T::Err: std::error::Error + Send + Sync + 'static,
{
    StringValueParser::new().try_map(|text| text.parse::<T>())
}

pub(super) fn target_parser() -> impl TypedValueParser<Value = Target> {
    from_str_parser()
}

pub(super) fn assumption_parser() -> impl TypedValueParser<Value = Assumption> {
    from_str_parser()
}

/// The parser for `--exclude`. It replaces the selector's own error, which also suggests components, although they cannot
/// be excluded.
pub(super) fn node_selector_parser() -> impl TypedValueParser<Value = NodeSelector> {
    StringValueParser::new().try_map(|text| match text.parse() {
        Err(SelectorError::NodeSelector(_)) => {
            let shown = text.escape_debug().to_string();
            let name = if text.is_empty() || text.contains('/') {
                "NAME"
            } else {
                &shown
            };
            Err(format!(
                "\"{shown}\" names no nodes; write pool/{name}, node/{name} or a KEY=VALUE label"
            ))
        }
        parsed => parsed.map_err(|error| error.to_string()),
    })
}

pub(super) fn selector_flag_parser() -> impl TypedValueParser<Value = Selector> {
    from_str_parser()
}

/// A parser that checks a version of Kubernetes and keeps it as it was typed.
pub(super) fn version_parser() -> impl TypedValueParser<Value = String> {
    StringValueParser::new().try_map(|text| text.parse::<Version>().map(|_| text))
}

/// A parser for the key of a label, which must not be empty.
pub(super) fn label_key_parser() -> impl TypedValueParser<Value = String> {
    NonEmptyStringValueParser::new()
}

#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error(
    "invalid namespace \"{}\": use at most 63 lower-case letters, digits and dashes, with no dash at either end",
    .0.escape_debug()
)]
pub(super) struct NamespaceError(String);

/// The parser for `--namespace`. As in kubectl, an empty value means none.
pub(super) fn namespace_parser() -> impl TypedValueParser<Value = String> {
    StringValueParser::new().try_map(|text| {
        let allowed = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '-';
        let fits = text.len() <= 63 && text.chars().all(allowed);
        if fits && !text.starts_with('-') && !text.ends_with('-') {
            Ok(text)
        } else {
            Err(NamespaceError(text))
        }
    })
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct OutputFile {
    pub(super) format: Format,
    pub(super) path: PathBuf,
}

/// Why a text is not `FORMAT=PATH`.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub(super) enum OutputFileError {
    #[error("use FORMAT=PATH, for example junit=skew.xml")]
    Shape,
    #[error(transparent)]
    Format(#[from] UnknownFormat),
    #[error("no file name after the =")]
    NoPath,
    /// The path is `-`, but the format of standard output is set with `-o`.
    #[error("for standard output use -o FORMAT")]
    Stdout,
}

impl FromStr for OutputFile {
    type Err = OutputFileError;

    fn from_str(text: &str) -> Result<Self, OutputFileError> {
        let (format, path) = text.split_once('=').ok_or(OutputFileError::Shape)?;
        let format = format.parse()?;
        match path {
            "" => Err(OutputFileError::NoPath),
            "-" => Err(OutputFileError::Stdout),
            path => Ok(Self {
                format,
                path: path.into(),
            }),
        }
    }
}

pub(super) fn output_file_parser() -> impl TypedValueParser<Value = OutputFile> {
    from_str_parser()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_output_file_is_a_format_and_a_path() {
        assert_eq!(
            "JUnit=a=b.xml".parse(),
            Ok(OutputFile {
                format: Format::Junit,
                path: "a=b.xml".into()
            })
        );
        assert_eq!("junit".parse::<OutputFile>(), Err(OutputFileError::Shape));
        assert_eq!("junit=".parse::<OutputFile>(), Err(OutputFileError::NoPath));
        assert_eq!("json=-".parse::<OutputFile>(), Err(OutputFileError::Stdout));
        let typo = "jsno=x".parse::<OutputFile>();
        std::assert_matches!(typo, Err(OutputFileError::Format(_)));
    }
}
