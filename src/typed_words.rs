//! Helps with words that people type: it quotes text for a shell, and finds the known word that is most similar to a
//! mistyped one.

/// The least similarity for a suggestion, on the scale of Jaro and Winkler.
const MIN_SIMILARITY: f64 = 0.75;

/// The known word that is most similar to `typed`, ignoring case; `None` if none is similar enough.
pub(crate) fn most_similar_word<'a>(
    typed: &str,
    known_words: impl IntoIterator<Item = &'a str>,
) -> Option<&'a str> {
    let typed = typed.to_lowercase();
    known_words
        .into_iter()
        .map(|word| (strsim::jaro_winkler(&typed, &word.to_lowercase()), word))
        .filter(|(likeness, _)| *likeness >= MIN_SIMILARITY)
        .max_by(|(a, _), (b, _)| a.total_cmp(b))
        .map(|(_, word)| word)
}

/// The known word of which `typed` is a misspelling or the beginning. It is stricter than [`most_similar_word`]: among a few
/// short words, something is always similar.
pub(crate) fn correction_for_typo<'a>(
    typed: &str,
    known_words: impl IntoIterator<Item = &'a str>,
) -> Option<&'a str> {
    let typed = typed.to_lowercase();
    let most = (typed.len() / 4).max(1);
    let is_close = |word: &&str| {
        (typed.len() > 2 && word.starts_with(&typed)) || strsim::damerau_levenshtein(&typed, word) <= most
    };
    most_similar_word(&typed, known_words.into_iter().filter(is_close))
}

/// Quotes `text` as one word for a POSIX shell. Names in Kubernetes never contain NUL, which a command could not contain
/// either.
pub(crate) fn shell_word(text: &str) -> String {
    shlex::try_quote(&text.replace('\0', "")).map_or_else(|_| "''".to_owned(), std::borrow::Cow::into_owned)
}

/// Parses a duration such as 1m30s, of at most a year, so that it can be added to any time.
pub(crate) fn parse_duration_up_to_a_year(text: &str) -> Result<std::time::Duration, String> {
    let parsed = text.parse::<jiff::SignedDuration>().ok();
    parsed
        .filter(|duration| duration.as_hours() <= 366 * 24)
        .and_then(|duration| duration.try_into().ok())
        .ok_or_else(|| {
            format!(
                "invalid duration \"{}\": use 30s, 10m or 1h30m",
                text.escape_debug()
            )
        })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_typo_gets_the_nearest_word_and_a_stranger_gets_none() {
        for (typed, words, meant) in [
            ("jsno", ["json", "yaml", "junit"], Some("json")),
            ("JSON", ["yaml", "json", "html"], Some("json")),
            ("md", ["table", "markdown", "html"], Some("markdown")),
            ("tarrget", ["target", "token", "user"], Some("target")),
            ("prod-eu-2", ["staging", "prod-eu-1", "dev"], Some("prod-eu-1")),
            ("Prod", ["staging", "PROD", "dev"], Some("PROD")),
            ("banana", ["json", "yaml", "html"], None),
            ("", ["json", "yaml", "html"], None),
        ] {
            assert_eq!(most_similar_word(typed, words), meant, "{typed}");
        }
    }

    #[test]
    fn a_shell_reads_one_word() {
        for text in [
            "kube-system/web-1",
            "",
            "two words",
            "$(reboot)",
            "it's",
            "a\nb\u{1b}[2J",
        ] {
            assert_eq!(shlex::split(&shell_word(text)), Some(vec![text.to_owned()]));
        }
        assert_eq!(shell_word("a\0b"), "ab");
    }
}
