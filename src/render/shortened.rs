//! Shortens a name or a cell to a number of columns.

use unicode_width::{UnicodeWidthChar, UnicodeWidthStr};

/// `text`, with its middle left out if it is too wide.
pub(crate) fn shorten_in_middle(text: impl Into<String>, width: usize, ellipsis: &str) -> String {
    let text = text.into();
    // No character has more columns than bytes.
    if text.len() <= width || text.width() <= width {
        return text;
    }
    let room = width.saturating_sub(ellipsis.width());
    let head = take_within_width(text.chars(), room.div_ceil(2));
    let tail: String = take_within_width(text.chars().rev(), room / 2)
        .chars()
        .rev()
        .collect();
    // A combining mark without its letter would be combined with the dots.
    let tail = tail.trim_start_matches(|c: char| c.width() == Some(0));
    format!("{head}{ellipsis}{tail}")
}

fn take_within_width(chars: impl Iterator<Item = char>, max_width: usize) -> String {
    let mut used = 0;
    chars
        .take_while(|c| {
            used += c.width().unwrap_or(0);
            used <= max_width
        })
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_shortened_text_never_passes_its_width_and_keeps_both_ends() {
        assert_eq!(shorten_in_middle("spot-arm-1 +12", 10, "…"), "spot-… +12");
        assert_eq!(shorten_in_middle("節点節点節点", 7, "…"), "節…点");
        assert_eq!(shorten_in_middle("abcdefe\u{301}", 4, "…"), "ab…e\u{301}");
        for width in 1..30 {
            assert!(shorten_in_middle("節点-node-🚀-e\u{301}-name", width, "…").width() <= width);
        }
    }
}
