//! The Markdown in our own instructions, for the formats that are not Markdown: code, bold text and `https://` links.
//!
//! Pass no other text to this module. A name gets into an instruction only if it has no character of this markup. A
//! name may have `_`, which is why this is not a full parser.

pub(crate) enum Span<'a> {
    Text(&'a str),
    Code(&'a str),
    /// Bold text, which may contain code.
    Bold(&'a str),
    /// A link, whose label may contain code.
    Link {
        label: &'a str,
        url: &'a str,
    },
}

impl Span<'_> {
    /// The text of the span for a terminal. Code keeps its backticks, to show where a command ends.
    pub(crate) fn terminal_text(&self) -> String {
        match self {
            Self::Text(text) | Self::Bold(text) => (*text).to_owned(),
            Self::Code(code) => format!("`{code}`"),
            Self::Link { label, url } => format!("{label} ({url})"),
        }
    }

    pub(crate) const fn is_bold(&self) -> bool {
        matches!(self, Self::Bold(_))
    }
}

pub(crate) fn parse_spans(mut text: &str) -> Vec<Span<'_>> {
    let mut spans = Vec::new();
    while let Some((at, (span, rest))) = (text.match_indices(['`', '*', '[']))
        .find_map(|(at, _)| Some((at, split_leading_markup(&text[at..])?)))
    {
        spans.extend((at > 0).then(|| Span::Text(&text[..at])));
        spans.push(span);
        text = rest;
    }
    spans.extend((!text.is_empty()).then_some(Span::Text(text)));
    spans
}

/// The markup at the start of a text, and what follows it.
fn split_leading_markup(text: &str) -> Option<(Span<'_>, &str)> {
    let between = |open: &str, close: &str| text.strip_prefix(open)?.split_once(close);
    if let Some((code, rest)) = between("`", "`") {
        return Some((Span::Code(code), rest));
    }
    if let Some((bold, rest)) = between("**", "**") {
        return Some((Span::Bold(bold), rest));
    }
    let (label, rest) = between("[", "]")?;
    let (url, rest) = rest.strip_prefix('(')?.split_once(')')?;
    url.starts_with("https://")
        .then_some((Span::Link { label, url }, rest))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_whole_markup_outside_of_code_is_read() {
        let plain = |text| {
            parse_spans(text)
                .iter()
                .map(Span::terminal_text)
                .collect::<String>()
        };
        assert_eq!(
            plain("**Stop.** [0] [`a`](https://a.example)."),
            "Stop. [0] `a` (https://a.example)."
        );
        for text in [
            "`**a** [b](https://b.example)`",
            "[a](javascript:b)",
            "a_b_ **c `d [é",
        ] {
            assert_eq!(plain(text), text);
        }
    }
}
