//! Fits columns and rows into an area.

use ratatui::buffer::Buffer;
use ratatui::style::Style;
use unicode_width::UnicodeWidthStr as _;

use super::theme::Theme;
use crate::render::terminal_style::Paint;

/// A text and its colour.
pub(super) type Text = (String, Option<Paint>);

/// The width of a column, and its priority.
pub(super) struct ColumnSizing {
    /// The width for the whole text.
    pub(super) width: usize,
    /// The smallest useful width.
    pub(super) least: usize,
    /// The column's priority. The columns with the lowest number are left out first; 100 always stays.
    pub(super) keep: u8,
}

impl ColumnSizing {
    /// The width of a column that is shown whole or not at all.
    pub(super) const fn unshrinkable(width: usize) -> Self {
        Self {
            width,
            least: width,
            keep: 100,
        }
    }

    pub(super) fn shrinking_to(self, min_width: usize) -> Self {
        Self {
            least: min_width.min(self.width),
            ..self
        }
    }

    pub(super) const fn with_priority(self, priority: u8) -> Self {
        Self {
            keep: priority,
            ..self
        }
    }
}

/// The lowest priority of an important column. Columns with a lower `keep` are left out before a name is cut.
pub(super) const IMPORTANT_PRIORITY: u8 = 50;

/// The width of each column within `width`, 0 if it is left out; `gap` is the space between columns.
pub(super) fn fit_column_widths(fits: &[ColumnSizing], width: usize, gap: usize) -> Vec<usize> {
    let mut widths: Vec<usize> = fits.iter().map(|fit| fit.least.min(fit.width)).collect();
    let needed = |widths: &[usize]| -> usize {
        let shown = widths.iter().filter(|width| **width > 0).count();
        widths.iter().sum::<usize>() + gap * shown.saturating_sub(1)
    };
    let names = fits.iter().filter(|fit| fit.keep == 100);
    let rest_of_names: usize = names.map(|fit| fit.width.saturating_sub(fit.least)).sum();
    // Unimportant columns are left out so that names stay whole; the others only if even the shortened names do not fit.
    for (below, reserved) in [(IMPORTANT_PRIORITY, rest_of_names), (100, 0)] {
        while needed(&widths) + reserved > width {
            let shown = (0..fits.len()).filter(|place| widths[*place] > 0 && fits[*place].keep < below);
            let Some(first) = shown.min_by_key(|place| fits[*place].keep) else {
                break;
            };
            widths[first] = 0;
        }
    }
    for (place, fit) in fits.iter().enumerate() {
        let room = width.saturating_sub(needed(&widths));
        if widths[place] > 0 {
            widths[place] += room.min(fit.width - widths[place]);
        }
    }
    widths
}

/// The visible rows, with the cursor in the middle where possible.
pub(super) fn visible_rows(count: usize, cursor: usize, height: usize) -> std::ops::Range<usize> {
    let last = count.saturating_sub(height);
    let first = cursor.saturating_sub(height / 2).min(last);
    first..count.min(first + height)
}

/// Draws the cells of one line, each clipped to its width.
pub(super) fn draw_cells(
    theme: &Theme,
    (mut x, y): (u16, u16),
    buffer: &mut Buffer,
    style: Style,
    (gap, texts): (usize, impl Iterator<Item = (Text, usize)>),
) {
    for ((text, paint), width) in texts {
        let text = theme.clip(&text, width);
        buffer.set_stringn(x, y, &text, width, style.patch(theme.style_for(paint)));
        debug_assert!(text.width() <= width, "clipped");
        x = x.saturating_add(u16::try_from(width + gap).unwrap_or(u16::MAX));
        if x >= buffer.area.right() {
            break;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn fit(width: usize, least: usize, keep: u8) -> ColumnSizing {
        ColumnSizing { width, least, keep }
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
