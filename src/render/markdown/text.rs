//! Text in Markdown. Text from the cluster is written in code spans, in which markup, mentions and references have no
//! effect. In our own sentences, which contain names too, every special character is escaped.

use crate::render::escape::visible;
use crate::render::sentences;

const MAX_CHARS: usize = 600;
pub(super) const NAMES: usize = 10;

/// Lists the first few names, each in a Markdown code span, and counts the others: "a, b and 3 more".
pub(in crate::render) fn names_in_code_spans(names: &[String]) -> String {
    let shown: Vec<String> = names
        .iter()
        .take(sentences::how_many_items_to_show(names.len(), NAMES))
        .map(|name| code_span(name))
        .collect();
    sentences::list(shown.iter().map(AsRef::as_ref), names.len())
}

/// Puts text in a code span. The fence has more backticks than any sequence of them in the text.
pub(in crate::render) fn code_span(text: &str) -> String {
    let text = truncated_if_very_long(&visible(text));
    let longest = text.split(|c| c != '`').map(str::len).max().unwrap_or(0);
    let fence = "`".repeat(longest + 1);
    // Markdown removes one blank from both sides of a code span.
    let pad = if text.starts_with(['`', ' ']) || text.ends_with(['`', ' ']) {
        " "
    } else {
        ""
    };
    format!("{fence}{pad}{text}{pad}{fence}")
}

/// Escapes one of our own sentences, so that the names in it cannot act as markup.
pub(in crate::render) fn escape_prose(text: &str) -> String {
    let text = truncated_if_very_long(&visible(text));
    let mut escaped = String::with_capacity(text.len());
    for c in text.chars() {
        match c {
            '<' => escaped.push_str("&lt;"),
            '>' => escaped.push_str("&gt;"),
            '&' => escaped.push_str("&amp;"),
            // A backslash does not prevent a mention or a reference, so an empty HTML comment separates `@` or `#`
            // from the name.
            '@' | '#' => {
                escaped.push(c);
                escaped.push_str("<!-- -->");
            }
            '\\' | '`' | '*' | '_' | '[' | ']' | '|' | '~' | '!' | '$' => {
                escaped.push('\\');
                escaped.push(c);
            }
            _ => escaped.push(c),
        }
    }
    // GitHub turns plain addresses into links.
    escaped.replace("://", "\\://").replace("www.", "www\\.")
}

/// An address, as a link if it is a URL.
pub(in crate::render) fn link_if_url(text: &str) -> String {
    let is_plain = |c: char| c.is_ascii_alphanumeric() || "-._~:/?#=%&+,".contains(c);
    if text.starts_with("https://") && text.chars().all(is_plain) {
        format!("<{text}>")
    } else {
        code_span(text)
    }
}

/// `text`, shortened if it is extremely long.
fn truncated_if_very_long(text: &str) -> String {
    let mut chars = text.chars();
    let mut cut: String = chars.by_ref().take(MAX_CHARS).collect();
    if chars.next().is_some() {
        cut.push('…');
    }
    cut
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_fence_is_closed_by_the_text_in_it() {
        for (text, span) in [
            ("plain", "`plain`"),
            ("a`b", "``a`b``"),
            ("`a``", "``` `a`` ```"),
            (" a", "`  a `"),
        ] {
            assert_eq!(code_span(text), span);
        }
    }

    #[test]
    fn a_sentence_holds_no_markup_mention_or_address() {
        assert_eq!(
            escape_prose("a|b @c #1 <b> *d* https://e.example www.f.example"),
            r"a\|b @<!-- -->c #<!-- -->1 &lt;b&gt; \*d\* https\://e.example www\.f.example"
        );
        assert_eq!(escape_prose(&"x".repeat(601)), format!("{}…", "x".repeat(600)));
    }
}
