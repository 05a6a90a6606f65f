//! Aligns columns by the display width of their characters.

use tabled::grid::CompactGrid;
use tabled::grid::colors::NoColors;
use tabled::grid::config::{CompactConfig, Indent, Sides};
use tabled::grid::dimension::{CompactGridDimension, Dimension as _, Estimate as _};
use tabled::grid::records::IterRecords;

/// The widths of the columns of a table. Its rows are written one by one, so that it is never in memory as a whole.
pub(super) struct Layout {
    config: CompactConfig,
    widths: CompactGridDimension,
    columns: usize,
}

impl Layout {
    /// Measures the rows; `gap` blanks follow each column.
    pub(super) fn of(rows: impl Iterator<Item = Vec<String>>, columns: usize, gap: usize) -> Self {
        let none = Indent::zero();
        let config = CompactConfig::new().set_padding(Sides::new(none, Indent::spaced(gap), none, none));
        let mut widths = CompactGridDimension::default();
        widths.estimate(IterRecords::new(rows, columns, None), &config);
        Self {
            config,
            widths,
            columns,
        }
    }

    /// Where the column at this index begins.
    pub(super) fn start(&self, column: usize) -> usize {
        (0..column).map(|column| self.widths.get_width(column)).sum()
    }

    /// The width of the widest row.
    pub(super) fn width(&self) -> usize {
        self.start(self.columns) - self.config.get_padding().right.size
    }

    /// A row whose cells may be coloured.
    pub(super) fn line(&self, row: Vec<String>) -> String {
        let records = IterRecords::new([row], self.columns, None);
        let mut line = CompactGrid::new(records, self.config, &self.widths, NoColors).to_string();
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
        let layout = Layout::of(rows.iter().cloned(), 2, 3);
        assert_eq!(layout.width(), 8);
        assert_eq!(
            rows.map(|row| layout.line(row)),
            ["節点   1", "e\u{301}a     2", "🚀     3"]
        );
    }
}
