//! Patterns of context names: a name, a glob or `/REGEX/`. A pattern after `^` excludes what it matches.

use std::str::FromStr;

use regex_lite::Regex;

/// A pattern of `--contexts` (a name, a glob or `/REGEX/`) as it was typed, and its regular expression.
#[derive(Clone, Debug)]
pub(super) struct Pattern {
    pub(super) typed: String,
    leaves_out: bool,
    regex: Regex,
}

/// Why a value of `--contexts` is not a valid pattern.
#[derive(Debug, thiserror::Error)]
pub(super) enum PatternError {
    #[error("the pattern is empty: give the name of a context, a glob such as prod-*, or /REGEX/")]
    Empty,
    #[error("/{0}/ is not a regular expression")]
    Regex(String, #[source] regex_lite::Error),
}

impl FromStr for Pattern {
    type Err = PatternError;

    fn from_str(typed: &str) -> Result<Self, PatternError> {
        let (leaves_out, wanted) = typed
            .strip_prefix('^')
            .map_or((false, typed), |rest| (true, rest));
        if wanted.is_empty() {
            return Err(PatternError::Empty);
        }
        let inner = wanted.strip_prefix('/').and_then(|rest| rest.strip_suffix('/'));
        let expression = match inner {
            Some(inner) if !inner.is_empty() => inner.to_owned(),
            _ => glob_to_regex(wanted),
        };
        let regex = Regex::new(&expression)
            .map_err(|error| PatternError::Regex(expression.escape_debug().to_string(), error))?;
        Ok(Self {
            typed: typed.to_owned(),
            leaves_out,
            regex,
        })
    }
}

/// A glob as a regular expression. `*` also matches slashes, because the names of EKS contexts contain many.
fn glob_to_regex(glob: &str) -> String {
    let mut expression = String::from("(?s)^");
    for c in glob.chars() {
        match c {
            '*' => expression.push_str(".*"),
            '?' => expression.push('.'),
            c => expression.push_str(&regex_lite::escape(c.encode_utf8(&mut [0; 4]))),
        }
    }
    expression + "$"
}

/// The names that match an including pattern (all names if there is none) and no excluding `^` pattern. The error is the
/// first including pattern that matches nothing.
pub(super) fn select_names_or_unmatched_pattern<'a>(
    patterns: &'a [Pattern],
    names: &[&'a str],
) -> Result<Vec<&'a str>, &'a Pattern> {
    let choosing: Vec<&Pattern> = patterns.iter().filter(|pattern| !pattern.leaves_out).collect();
    for pattern in &choosing {
        if !names.iter().any(|name| pattern.regex.is_match(name)) {
            return Err(pattern);
        }
    }
    let is_chosen = |name: &str| {
        let wanted = choosing.is_empty() || choosing.iter().any(|pattern| pattern.regex.is_match(name));
        let mut left_out = patterns.iter().filter(|pattern| pattern.leaves_out);
        wanted && !left_out.any(|pattern| pattern.regex.is_match(name))
    };
    Ok(names.iter().copied().filter(|name| is_chosen(name)).collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    const NAMES: [&str; 5] = [
        "arn:aws:eks:eu:1:cluster/prod-a",
        "dev",
        "prod-a",
        "prod-b",
        "staging",
    ];

    fn selected_by(typed: &[&str]) -> Vec<&'static str> {
        let patterns: Vec<Pattern> = typed.iter().map(|typed| typed.parse().unwrap()).collect();
        let chosen = select_names_or_unmatched_pattern(&patterns, &NAMES)
            .unwrap()
            .into_iter();
        chosen
            .map(|name| *NAMES.iter().find(|known| **known == name).unwrap())
            .collect()
    }

    #[test]
    fn names_globs_and_expressions_choose_and_a_caret_leaves_out() {
        assert_eq!(
            selected_by(&["prod-a"]),
            ["prod-a"],
            "a name is no part of another"
        );
        assert_eq!(selected_by(&["prod-*"]), ["prod-a", "prod-b"]);
        assert_eq!(
            selected_by(&["*prod-?"]),
            ["arn:aws:eks:eu:1:cluster/prod-a", "prod-a", "prod-b"]
        );
        assert_eq!(
            selected_by(&["/prod-[ab]$/", "dev"]),
            ["arn:aws:eks:eu:1:cluster/prod-a", "dev", "prod-a", "prod-b"]
        );
        assert_eq!(selected_by(&["^/prod/", "^dev"]), ["staging"]);
        assert_eq!(selected_by(&["prod-*", "^*-b"]), ["prod-a"]);
        assert_eq!(selected_by(&[]), NAMES);
    }

    #[test]
    fn a_pattern_that_chooses_nothing_is_named() {
        let patterns: Vec<Pattern> = ["dev", "prd-*"].map(|typed| typed.parse().unwrap()).into();
        assert_eq!(
            select_names_or_unmatched_pattern(&patterns, &NAMES)
                .unwrap_err()
                .typed,
            "prd-*"
        );
        assert!("".parse::<Pattern>().is_err());
        assert!("^".parse::<Pattern>().is_err());
        assert!("/(/".parse::<Pattern>().is_err());
    }
}
