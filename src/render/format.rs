//! The output formats, and their names.

use std::fmt;
use std::str::FromStr;

use crate::typed_words::most_similar_word;

/// A format of `-o`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[non_exhaustive]
pub enum Format {
    /// A table for people, in the width of the terminal.
    Table,
    /// The table with all columns.
    Wide,
    /// Every field, for programs.
    Json,
    /// The fields of the JSON report, in YAML.
    Yaml,
    /// `JUnit` XML, for test reports in CI.
    Junit,
    /// SARIF 2.1.0, for code scanning.
    Sarif,
    /// A comment on a pull request.
    Markdown,
    /// The table of nodes and their skew, for spreadsheets.
    Csv,
    /// An HTML page that needs no other file.
    Html,
    /// `node/NAME` of each node that must be upgraded first.
    Name,
    /// The plan as a checklist in Markdown, for a change ticket.
    Runbook,
}

impl Format {
    /// All formats, in the order of the help. A later release may have more.
    pub const ALL: [Self; 11] = [
        Self::Table,
        Self::Wide,
        Self::Json,
        Self::Yaml,
        Self::Junit,
        Self::Sarif,
        Self::Markdown,
        Self::Csv,
        Self::Html,
        Self::Name,
        Self::Runbook,
    ];

    /// Whether `-l` and `--only` choose the nodes that this format shows. The other formats always have the whole
    /// cluster.
    pub(crate) const fn supports_node_filters(self) -> bool {
        match self {
            Self::Table | Self::Wide | Self::Markdown | Self::Csv | Self::Html | Self::Name => true,
            Self::Json | Self::Yaml | Self::Junit | Self::Sarif | Self::Runbook => false,
        }
    }

    /// The value of `-o`.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Table => "table",
            Self::Wide => "wide",
            Self::Json => "json",
            Self::Yaml => "yaml",
            Self::Junit => "junit",
            Self::Sarif => "sarif",
            Self::Markdown => "markdown",
            Self::Csv => "csv",
            Self::Html => "html",
            Self::Name => "name",
            Self::Runbook => "runbook",
        }
    }
}

impl fmt::Display for Format {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(self.name())
    }
}

/// A value of `-o` that is not a format.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("unknown output format \"{}\"{}; the formats are {}", .given.escape_debug(), did_you_mean_suffix(.nearest.as_deref()), comma_separated(&Format::ALL.map(Format::name)))]
pub struct UnknownFormat {
    pub given: String,
    /// The most similar format, if there is one.
    pub nearest: Option<String>,
}

impl FromStr for Format {
    type Err = UnknownFormat;

    /// Parses the name of a format. Case is ignored, as in kubectl.
    fn from_str(word: &str) -> Result<Self, UnknownFormat> {
        let lower = word.to_lowercase();
        Self::ALL
            .into_iter()
            .find(|format| format.name() == lower)
            .ok_or_else(|| UnknownFormat {
                given: word.to_owned(),
                nearest: most_similar_word(&lower, Self::ALL.map(Self::name)).map(str::to_owned),
            })
    }
}

fn did_you_mean_suffix(nearest: Option<&str>) -> String {
    nearest.map_or_default(|name| format!(", did you mean \"{name}\"?"))
}

fn comma_separated(names: &[&str]) -> String {
    names.join(", ")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_format_is_read_from_its_name_in_any_case() {
        for format in Format::ALL {
            assert_eq!(format.name().parse(), Ok(format));
            assert_eq!(format.name().to_uppercase().parse(), Ok(format));
        }
    }

    #[test]
    fn a_typo_gets_the_nearest_word_and_a_stranger_gets_none() {
        for (typo, meant) in [
            ("jsn", Some("json")),
            ("yml", Some("yaml")),
            ("tabel", Some("table")),
            ("md", Some("markdown")),
            ("htm", Some("html")),
            ("jnuit", Some("junit")),
            ("xyz", None),
            ("", None),
        ] {
            let error = typo.parse::<Format>().unwrap_err();
            assert_eq!(error.nearest.as_deref(), meant, "{typo}");
        }
        assert_eq!(
            "jsn".parse::<Format>().unwrap_err().to_string(),
            "unknown output format \"jsn\", did you mean \"json\"?; the formats are table, wide, json, yaml, \
             junit, sarif, markdown, csv, html, name, runbook"
        );
    }
}
