//! Aligns columns by the display width of their characters.

use std::borrow::Cow;

use tabled::grid::config::{CompactConfig, Indent, Sides};
use tabled::grid::dimension::{CompactGridDimension, Dimension as _, Estimate as _};
use tabled::grid::records::IterRecords;
use unicode_width::UnicodeWidthStr as _;

use crate::render::terminal_style::{Paint, TerminalStyle};

/// The widths of the columns of a table. The rows are written one by one, so that the table is never in memory as a
/// whole.
pub(super) struct Layout {
    config: CompactConfig,
    widths: CompactGridDimension,
    columns: usize,
}

impl Layout {
    /// Measures the rows; `column_spacing` blanks follow each column.
    pub(super) fn measure_rows(
        rows: impl Iterator<Item = Vec<String>>,
        column_count: usize,
        column_spacing: usize,
    ) -> Self {
        let none = Indent::zero();
        let config =
            CompactConfig::new().set_padding(Sides::new(none, Indent::spaced(column_spacing), none, none));
        let mut widths = CompactGridDimension::default();
        widths.estimate(IterRecords::new(rows, column_count, None), &config);
        Self {
            config,
            widths,
            columns: column_count,
        }
    }

    /// Where the column at this index begins.
    pub(super) fn column_start(&self, column: usize) -> usize {
        (0..column).map(|column| self.widths.get_width(column)).sum()
    }

    /// The width of the widest row.
    pub(super) fn width(&self) -> usize {
        self.column_start(self.columns) - self.config.get_padding().right.size
    }

    /// Aligns a row of plain texts, and gives each its colour.
    pub(super) fn aligned_line(
        &self,
        theme: TerminalStyle,
        row: impl Iterator<Item = (String, Option<Paint>)>,
    ) -> String {
        let mut line = String::with_capacity(self.width());
        for (column, (text, paint)) in row.enumerate() {
            let blanks = self.widths.get_width(column).saturating_sub(text.width());
            line += &paint.map_or(Cow::Borrowed(&*text), |paint| theme.colorize(&text, paint).into());
            line.extend(std::iter::repeat_n(' ', blanks));
        }
        line.truncate(line.trim_end().len());
        line
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn wide_and_combining_characters_are_aligned_by_columns() {
        let rows =
            [["節点", "1"], ["e\u{301}a", "2"], ["🚀", "3"]].map(|row| row.map(str::to_owned).to_vec());
        let layout = Layout::measure_rows(rows.iter().cloned(), 2, 3);
        assert_eq!(layout.width(), 8);
        let theme = TerminalStyle::new(&crate::Style::default());
        assert_eq!(
            rows.map(|row| layout.aligned_line(theme, row.into_iter().map(|text| (text, None)))),
            ["節点   1", "e\u{301}a     2", "🚀     3"]
        );
    }
}
