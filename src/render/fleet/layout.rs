//! Fits the list of clusters to a terminal, for the table and the full screen.

use unicode_width::UnicodeWidthStr as _;

use super::columns::Column;
use super::names;
use crate::report::fleet::Fleet;

pub(crate) const GAP: usize = 2;
/// The names of clusters are never shortened below this width.
const SHORTEST_NAME: usize = 16;
/// A cell is shortened to this width before an important column is left out.
const LONG_CELL: usize = 32;
/// Columns below this rank are left out before a name is cut.
const IMPORTANT_RANK: u8 = 50;

pub(crate) struct Layout {
    /// The columns with their widths, beginning with that of the names.
    pub(crate) columns: Vec<(Column, usize)>,
    /// The name of each cluster, as it is shown.
    pub(crate) names: Vec<String>,
}

impl Layout {
    /// Chooses the columns and their widths. On a narrow terminal, empty columns are left out first, then the parts
    /// that the names share, and then other columns. `cell` gives the escaped text of a cell.
    pub(crate) fn of(
        fleet: &Fleet,
        terminal: usize,
        dots: &str,
        cell: impl Fn(usize, Column) -> String,
    ) -> Self {
        let order: Vec<usize> = (0..fleet.rows.len()).collect();
        Self::in_order(fleet, &order, terminal, dots, cell)
    }

    /// Like [`Self::of`], for rows that are shown in this `order`. The names are then in that order too.
    pub(super) fn in_order(
        fleet: &Fleet,
        order: &[usize],
        terminal: usize,
        dots: &str,
        cell: impl Fn(usize, Column) -> String,
    ) -> Self {
        let rows = || order.iter().copied();
        let cells = |column| rows().map(|row| cell(row, column)).collect::<Vec<_>>();
        let is_empty = |column| {
            let mut judged = rows().filter(|row| fleet.rows[*row].unjudged.is_none());
            judged.all(|row| matches!(cell(row, column).as_str(), "0" | "-"))
        };
        let others = Column::of(fleet).into_iter().skip(1);
        let mut columns: Vec<_> = others.map(|it| (it, column_width(it, &cells(it)))).collect();
        let room =
            |columns: &[(Column, usize)]| terminal.saturating_sub(columns.iter().map(|it| it.1 + GAP).sum());
        let whole = cells(Column::Cluster);
        if room(&columns) < column_width(Column::Cluster, &whole) {
            columns.retain(|(column, _)| column.importance_on_narrow_terminal() == 100 || !is_empty(*column));
        }
        let brief = names::without_shared_parts(&whole, SHORTEST_NAME, dots);
        let needed = column_width(Column::Cluster, &brief);
        while room(&columns) < needed {
            let kept_from = if room(&columns) < LONG_CELL {
                100
            } else {
                IMPORTANT_RANK
            };
            let ranks = columns
                .iter()
                .map(|(column, _)| column.importance_on_narrow_terminal());
            let least = ranks.filter(|rank| *rank < kept_from).min();
            match (columns.iter_mut().find(|it| it.1 > LONG_CELL), least) {
                (Some(long), _) => long.1 = LONG_CELL,
                (None, Some(least)) => {
                    columns.retain(|(column, _)| column.importance_on_narrow_terminal() != least);
                }
                (None, None) => break,
            }
        }
        let names = names::shorten_names_to_width(&whole, room(&columns).max(SHORTEST_NAME), dots);
        columns.insert(0, (Column::Cluster, column_width(Column::Cluster, &names)));
        Self { columns, names }
    }
}

fn column_width(column: Column, cells: &[String]) -> usize {
    cells
        .iter()
        .map(|cell| cell.width())
        .fold(column.head().width(), usize::max)
}
