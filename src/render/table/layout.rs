//! Aligns columns by the display width of their characters, and shortens text.

use tabled::builder::Builder;
use tabled::settings::{Padding, Style as Lines};
use unicode_width::{UnicodeWidthChar, UnicodeWidthStr};

use crate::render::terminal_style::{Paint, TerminalStyle};

/// The plain text of a cell, and its colour.
pub(super) type Cell = (String, Option<Paint>);

/// The lines of these rows, in columns of at least these widths. A long table can so be written in parts.
pub(super) fn aligned(
    rows: impl Iterator<Item = Vec<Cell>>,
    widths: &[usize],
    gap: usize,
    theme: TerminalStyle,
) -> Vec<String> {
    let mut builder = Builder::default();
    builder.push_record(widths.iter().map(|&width| "-".repeat(width)));
    for row in rows {
        builder.push_record(row.into_iter().map(|(text, paint)| match paint {
            Some(paint) => theme.paint(&text, paint),
            None => text,
        }));
    }
    let mut table = builder.build();
    table.with(Lines::empty()).with(Padding::new(0, gap, 0, 0));
    let text = table.to_string();
    text.lines()
        .skip(1)
        .map(|line| line.trim_end().to_owned())
        .collect()
}

/// `text`, with its middle left out if it is too wide.
pub(super) fn shortened(text: &str, width: usize, dots: &str) -> String {
    if text.width() <= width {
        return text.to_owned();
    }
    let room = width.saturating_sub(dots.width());
    let head = taken(text.chars(), room.div_ceil(2));
    let tail: String = taken(text.chars().rev(), room / 2).chars().rev().collect();
    // A combining mark without its letter would be combined with the dots.
    let tail = tail.trim_start_matches(|c: char| c.width() == Some(0));
    format!("{head}{dots}{tail}")
}

fn taken(chars: impl Iterator<Item = char>, room: usize) -> String {
    let mut used = 0;
    chars
        .take_while(|c| {
            used += c.width().unwrap_or(0);
            used <= room
        })
        .collect()
}

/// How many columns the matrix has.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::render) enum Breadth {
    Fitting,
    Whole,
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::render::Style;

    #[test]
    fn wide_and_combining_characters_are_aligned_by_columns() {
        let theme = TerminalStyle::new(&Style {
            utf8: true,
            ..Style::default()
        });
        let rows = [["節点", "1"], ["e\u{301}a", "2"], ["🚀", "3"]].into_iter();
        let rows = rows.map(|row| row.map(|cell| (cell.to_owned(), None)).to_vec());
        let rows = aligned(rows, &[4, 1], 3, theme);
        assert_eq!(rows, ["節点   1", "e\u{301}a     2", "🚀     3"]);
    }

    #[test]
    fn a_shortened_text_never_passes_its_width_and_keeps_both_ends() {
        assert_eq!(shortened("spot-arm-1 ×12", 10, "…"), "spot-… ×12");
        assert_eq!(shortened("節点節点節点", 7, "…"), "節…点");
        assert_eq!(shortened("abcdefe\u{301}", 4, "…"), "ab…e\u{301}");
        for width in 1..30 {
            assert!(shortened("節点-node-🚀-e\u{301}-name", width, "…").width() <= width);
        }
    }
}
