//! Why a policy, waiver or rollout file is rejected, and at which place. The messages of the YAML library name Rust
//! types, so each is replaced here.

use serde::de::DeserializeOwned;
use serde_saphyr::Error;
use serde_saphyr::options::DuplicateKeyPolicy;

use crate::typed_words::most_similar_word;
use crate::yaml::Limit;

#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum FileError {
    #[error("the {what} {file} is empty: it takes {takes}")]
    Empty {
        /// The kind of file, such as "policy file".
        what: &'static str,
        file: String,
        takes: &'static str,
    },
    #[error("the {what} {file}, line {line}, column {column}: {reason}")]
    At {
        /// The kind of file, such as "policy file".
        what: &'static str,
        file: String,
        line: u64,
        column: u64,
        reason: String,
    },
    /// An error for which no line and column are known.
    #[error("the {what} {file}: {reason}")]
    Whole {
        /// The kind of file, such as "policy file".
        what: &'static str,
        file: String,
        reason: String,
    },
}

/// A policy, waiver or rollout file, with the words that errors use for it.
#[derive(Clone, Copy)]
pub(super) struct InputFile<'a> {
    pub(super) what: &'static str,
    pub(super) takes: &'static str,
    pub(super) name: &'a str,
}

impl InputFile<'_> {
    /// The text without its byte order mark; an error if it is empty.
    pub(super) fn non_empty_text<'t>(&self, text: &'t str) -> Result<&'t str, FileError> {
        let text = text.strip_prefix('\u{feff}').unwrap_or(text);
        if text.trim().is_empty() {
            return Err(self.empty_file_error());
        }
        Ok(text)
    }

    /// The documents of a text in YAML or JSON, without the empty ones.
    pub(super) fn parse_documents<T: DeserializeOwned>(&self, text: &str) -> Result<Vec<T>, FileError> {
        serde_saphyr::from_multiple_with_options(
            text,
            crate::yaml::parser_options_with_limits(DuplicateKeyPolicy::Error),
        )
        .map_err(|error| {
            let error = error.without_snippet();
            let place = error.location().map(|at| (at.line(), at.column()));
            let reason = self.describe_error(error, &ErrorPlace::new(text, place.unwrap_or_default()));
            match place {
                Some((line, column)) => self.error_at(line, column, &reason),
                None => self.error_without_place(&reason),
            }
        })
    }

    fn describe_error(&self, error: &Error, place: &ErrorPlace<'_>) -> String {
        let takes = |field: Option<&str>, what: &str| match field {
            Some(field) => format!("{field} takes {what}"),
            None => format!("the file takes {}", self.takes),
        };
        if let Some(limit) = Limit::from_parser_error(error) {
            return format!("it {limit}");
        }
        if let Some(cause) = place.message_for_copy_paste_mistake() {
            return cause.to_owned();
        }
        match error {
            Error::AliasError { error, .. } => self.describe_error(error, place),
            // This message comes from one of our own types, so it needs no rewording.
            Error::Message { msg, .. } => msg.clone(),
            Error::SerdeUnknownField { field, expected, .. } => unknown_name_message("field", field, expected),
            Error::SerdeUnknownVariant { variant, .. } if variant == "~" => place.empty_value_message(),
            Error::SerdeUnknownVariant { variant, expected, .. } => unknown_name_message("value", variant, expected),
            Error::SerdeMissingField { field, .. } => format!("the field {field} is missing"),
            Error::SerdeInvalidType { expected, .. } | Error::SerdeInvalidValue { expected, .. } => {
                takes(place.field_name_at_error().or_else(|| place.field_name_before_error()), expected)
            }
            Error::NullIntoString { .. } => place.empty_value_message(),
            Error::Unexpected { expected, .. } => takes(
                place.field_name_before_error(),
                match *expected {
                    "sequence start" => "a list, such as [a, b]",
                    "mapping start" => "entries with fields, each written as name: value",
                    _ => "a single value",
                },
            ),
            Error::ExpectedStringKeyForExternallyTaggedEnum { .. }
            | Error::ExternallyTaggedEnumExpectedScalarOrMapping { .. } => {
                takes(place.field_name_before_error(), "a single value")
            }
            Error::DuplicateMappingKey { key, .. } => format!(
                "{} is given twice; if another entry starts here, a \"- \" or a line \"---\" is missing before it",
                key.as_deref().unwrap_or("a field").escape_debug()
            ),
            _ => "it is not valid YAML or JSON; check indentation, quotes and brackets here and above, and quote a \
                  text that has \": \" in it"
                .to_owned(),
        }
    }

    pub(super) fn empty_file_error(&self) -> FileError {
        FileError::Empty {
            what: self.what,
            file: self.name.to_owned(),
            takes: self.takes,
        }
    }

    pub(super) fn error_without_place(&self, reason: &str) -> FileError {
        FileError::Whole {
            what: self.what,
            file: self.name.to_owned(),
            reason: reason.to_owned(),
        }
    }

    pub(super) fn error_at(&self, line: u64, column: u64, reason: &str) -> FileError {
        FileError::At {
            what: self.what,
            file: self.name.to_owned(),
            line,
            column,
            reason: reason.to_owned(),
        }
    }
}

fn unknown_name_message(kind_of_name: &str, typed: &str, known: &[&str]) -> String {
    let advice = match most_similar_word(&typed.to_lowercase(), known.iter().copied()) {
        Some(near) => format!("write {near}"),
        None => format!("use one of {}", known.join(", ")),
    };
    format!("unknown {kind_of_name} \"{}\"; {advice}", typed.escape_debug())
}

/// The text before and after the place of an error.
struct ErrorPlace<'a> {
    before: &'a str,
    after: &'a str,
}

impl<'a> ErrorPlace<'a> {
    fn new(text: &'a str, (line, column): (u64, u64)) -> Self {
        let index = |number: u64| usize::try_from(number.saturating_sub(1)).unwrap_or(usize::MAX);
        let start: usize = text.split_inclusive('\n').take(index(line)).map(str::len).sum();
        let column = text[start..].char_indices().nth(index(column));
        let (before, after) = text.split_at(column.map_or(text.len(), |(at, _)| start + at));
        Self { before, after }
    }

    /// The name of the field that starts at the place of the error.
    fn field_name_at_error(&self) -> Option<&'a str> {
        let name = self.after.split_once(':')?.0.trim_matches('"');
        is_field_name(name).then_some(name)
    }

    /// The name of the last field before the place of the error.
    fn field_name_before_error(&self) -> Option<&'a str> {
        // The YAML library reports an empty value at the colon of its field.
        let colon = self.after.starts_with(':').then_some(self.before.len());
        let colons = self.before.rmatch_indices(':').map(|(at, _)| at);
        let mut names = colon.into_iter().chain(colons).filter_map(|at| {
            let before = self.before[..at].trim_end_matches('"');
            before.rsplit(|c: char| !c.is_ascii_alphabetic()).next()
        });
        names.find(|name| is_field_name(name))
    }

    fn empty_value_message(&self) -> String {
        format!(
            "{} has an empty value; fill it in",
            self.field_name_before_error().unwrap_or("an entry")
        )
    }

    /// The message for a typical paste error in this line, such as a code fence, a tab or a no-break space.
    fn message_for_copy_paste_mistake(&self) -> Option<&'static str> {
        let start = self.before.rsplit('\n').next().unwrap_or_default();
        let line = format!("{start}{}", self.after.lines().next().unwrap_or_default());
        let indent = &line[..line.len() - line.trim_start().len()];
        let is_json = self.before.trim_start().starts_with(['{', '[']);
        if line.trim_start().starts_with("```") {
            Some("a code fence is not YAML; remove the lines with ```")
        } else if indent.contains('\t') && !is_json {
            Some("the line is indented with a tab; use spaces")
        } else if indent.contains('\u{a0}') || line.contains(":\u{a0}") || line.contains("-\u{a0}") {
            Some("the line has a no-break space; use plain spaces")
        } else if line.trim_start().starts_with("//") {
            Some("a comment starts with #, not with //")
        } else {
            None
        }
    }
}

fn is_field_name(name: &str) -> bool {
    !name.is_empty() && name.chars().all(|c| c.is_ascii_alphabetic())
}
