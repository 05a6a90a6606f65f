//! Makes untrusted text, from a cluster or a file, safe to show. Characters that could move the cursor, change colours,
//! reverse the reading direction or be invisible are replaced by visible escapes, and long text is truncated. Callers
//! mask credentials first, so that no half of one remains at a cut.

use std::borrow::Cow;

/// The greatest length of an excerpt in characters, so that a proxy's error page does not fill the screen.
pub(crate) const EXCERPT: usize = 300;

/// Whether `c` has an effect instead of an appearance: control characters, direction marks, and characters without
/// width that could make two names look the same.
pub fn is_hostile(c: char) -> bool {
    if c.is_ascii() {
        return c.is_ascii_control();
    }
    c.is_control()
        || is_noncharacter(c)
        || matches!(c,
            '\u{ad}' | '\u{34f}' | '\u{61c}' | '\u{115f}' | '\u{1160}' | '\u{17b4}' | '\u{17b5}'
            | '\u{180b}'..='\u{180f}'
            | '\u{200b}'..='\u{200f}'
            | '\u{2028}'..='\u{202e}'
            | '\u{2060}'..='\u{206f}'
            | '\u{3164}' | '\u{fe00}'..='\u{fe0f}' | '\u{feff}' | '\u{ffa0}'
            | '\u{fff0}'..='\u{fffb}'
            | '\u{1bca0}'..='\u{1bca3}'
            | '\u{1d173}'..='\u{1d17a}'
            | '\u{e0000}'..='\u{e0fff}')
}

/// Whether `c` is a Unicode noncharacter, such as U+FFFE and U+FFFF, which XML cannot contain.
fn is_noncharacter(c: char) -> bool {
    u32::from(c) & 0xfffe == 0xfffe || matches!(c, '\u{fdd0}'..='\u{fdef}')
}

/// Replaces each control character or invisible character ([`is_hostile`]) by an escape such as `\n`, `\t`, `\r` or
/// `\u{1b}`.
pub fn visible(text: &str) -> Cow<'_, str> {
    escape_chars_where(text, is_hostile, |c, out| match c {
        '\n' => out.push_str("\\n"),
        '\r' => out.push_str("\\r"),
        '\t' => out.push_str("\\t"),
        // `escape_debug` would leave some direction marks unchanged.
        _ => out.extend(c.escape_unicode()),
    })
}

/// Replaces each character for which `needs_escape` is true by the output of `escape`.
pub(crate) fn escape_chars_where(
    text: &str,
    needs_escape: impl Fn(char) -> bool,
    escape: impl Fn(char, &mut String),
) -> Cow<'_, str> {
    if !text.contains(&needs_escape) {
        return Cow::Borrowed(text);
    }
    let mut out = String::with_capacity(text.len() + 32);
    for c in text.chars() {
        if needs_escape(c) {
            escape(c, &mut out);
        } else {
            out.push(c);
        }
    }
    Cow::Owned(out)
}

/// The first `max_length` characters, and an ellipsis if there are more.
pub(crate) fn truncated(text: &str, max_length: usize) -> Cow<'_, str> {
    match text.char_indices().nth(max_length) {
        Some((end, _)) => Cow::Owned(format!("{}…", &text[..end])),
        None => Cow::Borrowed(text),
    }
}

/// The start of a text, to quote in a message: at most [`EXCERPT`] characters, with line breaks and other control
/// characters escaped.
pub(crate) fn short_escaped_excerpt(text: &str) -> String {
    visible(&truncated(text.trim(), EXCERPT)).into_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_acts_instead_of_being_seen_is_written_out() {
        for (text, shown) in [
            ("plain-node.example", "plain-node.example"),
            ("\u{1b}[31mred\u{1b}[0m", "\\u{1b}[31mred\\u{1b}[0m"),
            ("\u{9b}31m", "\\u{9b}31m"),
            ("a\nb\tc\rd", "a\\nb\\tc\\rd"),
            ("txt\u{202e}gpj.exe", "txt\\u{202e}gpj.exe"),
            ("zero\u{200b}width\u{feff}", "zero\\u{200b}width\\u{feff}"),
            ("tag\u{e0041}", "tag\\u{e0041}"),
            ("\u{7f}", "\\u{7f}"),
            (
                "a\u{fffe}b\u{ffff}\u{fdd0}\u{1fffe}",
                "a\\u{fffe}b\\u{ffff}\\u{fdd0}\\u{1fffe}",
            ),
            ("節点-é-🚀", "節点-é-🚀"),
            ("e\u{301}", "e\u{301}"),
        ] {
            assert_eq!(visible(text), shown);
        }
    }

    #[test]
    fn an_excerpt_is_one_short_line() {
        assert_eq!(
            short_escaped_excerpt(" a\n\u{1b}[2J\"b\" "),
            "a\\n\\u{1b}[2J\"b\""
        );
        let long = short_escaped_excerpt(&"x".repeat(1_000));
        assert_eq!((long.chars().count(), long.ends_with('…')), (301, true));
    }
}
