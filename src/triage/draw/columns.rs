//! Fits columns and rows into an area.

use ratatui::buffer::Buffer;
use ratatui::style::Style;
use unicode_width::UnicodeWidthStr as _;

use super::theme::Theme;
use crate::render::terminal_style::Paint;

/// A text and its colour.
pub(super) type ColoredText = (String, Option<Paint>);

/// How wide a table column wants to be, and how early it is left out if the terminal is too narrow.
pub(super) struct ColumnSizing {
    /// The width at which no text in the column is shortened.
    pub(super) width: usize,
    /// The smallest useful width.
    pub(super) min_width: usize,
    /// The columns with the lowest priority are left out first if the terminal is too narrow; one with 100 always stays.
    pub(super) priority: u8,
}

impl ColumnSizing {
    /// The sizing of a column that is never narrower than `width`. It is never left out either, unless its priority is
    /// lowered.
    pub(super) const fn unshrinkable(width: usize) -> Self {
        Self {
            width,
            min_width: width,
            priority: 100,
        }
    }

    pub(super) fn shrinkable_to(self, min_width: usize) -> Self {
        Self {
            min_width: min_width.min(self.width),
            ..self
        }
    }

    pub(super) const fn with_priority(self, priority: u8) -> Self {
        Self { priority, ..self }
    }
}

/// The lowest priority of an important column. In a narrow terminal, columns with a lower one are left out before the
/// name of a node or pool is shortened.
pub(super) const IMPORTANT_PRIORITY: u8 = 50;

/// The width of each column in a table that is `width` wide; 0 for a column that is left out.
pub(super) fn fit_column_widths(sizings: &[ColumnSizing], width: usize, column_spacing: usize) -> Vec<usize> {
    let mut widths: Vec<usize> = sizings.iter().map(|fit| fit.min_width.min(fit.width)).collect();
    let needed = |widths: &[usize]| -> usize {
        let shown = widths.iter().filter(|width| **width > 0).count();
        widths.iter().sum::<usize>() + column_spacing * shown.saturating_sub(1)
    };
    let names = sizings.iter().filter(|fit| fit.priority == 100);
    let rest_of_names: usize = names.map(|fit| fit.width.saturating_sub(fit.min_width)).sum();
    // Unimportant columns are left out so that names stay whole; the others only if even the shortened names do not fit.
    for (below, reserved) in [(IMPORTANT_PRIORITY, rest_of_names), (100, 0)] {
        while needed(&widths) + reserved > width {
            let shown =
                (0..sizings.len()).filter(|place| widths[*place] > 0 && sizings[*place].priority < below);
            let Some(first) = shown.min_by_key(|place| sizings[*place].priority) else {
                break;
            };
            widths[first] = 0;
        }
    }
    for (place, fit) in sizings.iter().enumerate() {
        let room = width.saturating_sub(needed(&widths));
        if widths[place] > 0 {
            widths[place] += room.min(fit.width - widths[place]);
        }
    }
    widths
}

/// The range of a list's rows that fit into `height` lines, with the cursor in the middle where possible.
pub(super) fn visible_rows(row_count: usize, cursor: usize, height: usize) -> std::ops::Range<usize> {
    let last = row_count.saturating_sub(height);
    let first = cursor.saturating_sub(height / 2).min(last);
    first..row_count.min(first + height)
}

/// Draws the cells of one line, each clipped to its width.
pub(super) fn draw_table_line(
    theme: &Theme,
    (mut x, y): (u16, u16),
    buffer: &mut Buffer,
    style: Style,
    (column_spacing, cells_with_widths): (usize, impl Iterator<Item = (ColoredText, usize)>),
) {
    for ((text, paint), width) in cells_with_widths {
        let text = theme.clip(&text, width);
        buffer.set_stringn(x, y, &text, width, style.patch(theme.style_for(paint)));
        debug_assert!(text.width() <= width, "clipped");
        x = x.saturating_add(u16::try_from(width + column_spacing).unwrap_or(u16::MAX));
        if x >= buffer.area.right() {
            break;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn fit(width: usize, least: usize, keep: u8) -> ColumnSizing {
        ColumnSizing {
            width,
            min_width: least,
            priority: keep,
        }
    }

    #[test]
    fn a_minor_column_goes_before_a_name_is_cut_and_the_others_after() {
        let fits = [fit(30, 10, 100), fit(8, 8, 10), fit(8, 8, 50)];
        assert_eq!(fit_column_widths(&fits, 60, 2), [30, 8, 8]);
        assert_eq!(fit_column_widths(&fits, 40, 2), [30, 0, 8]);
        assert_eq!(fit_column_widths(&fits, 25, 2), [15, 0, 8]);
        assert_eq!(fit_column_widths(&fits, 5, 2), [10, 0, 0]);
    }

    #[test]
    fn the_cursor_is_always_among_the_rows_seen() {
        for (count, height) in [(0, 5), (3, 5), (5, 5), (100, 7)] {
            for cursor in 0..count {
                let seen = visible_rows(count, cursor, height);
                assert!(seen.contains(&cursor) && seen.len() == count.min(height));
            }
        }
    }
}
