//! Fits the list of clusters to a terminal, for the table and the full screen.

use unicode_width::UnicodeWidthStr as _;

use super::columns::ClusterListColumn;
use super::names;
use crate::report::fleet::Fleet;

pub(crate) const GAP: usize = 2;
/// The names of clusters are never shortened below this width.
const SHORTEST_NAME: usize = 16;
/// On a narrow terminal, wider columns are cut to this width before an important column is left out.
const LONG_CELL: usize = 32;
/// Columns whose importance (`ClusterListColumn::importance_on_narrow_terminal`) is below this are left out before a
/// cluster's name is cut.
const IMPORTANT_RANK: u8 = 50;

pub(crate) struct ClusterListLayout {
    /// The columns with their widths, beginning with that of the names.
    pub(crate) columns: Vec<(ClusterListColumn, usize)>,
    /// The name of each cluster, as it is shown.
    pub(crate) names: Vec<String>,
}

impl ClusterListLayout {
    /// Chooses the columns of the table of clusters, and their widths. If the terminal is too narrow, it first leaves out
    /// empty columns, then the parts that the clusters' names share, and then other columns. `text_of_cell` returns the
    /// escaped text for a row index and a column.
    pub(crate) fn fit_to_terminal(
        fleet: &Fleet,
        terminal_width: usize,
        ellipsis: &str,
        text_of_cell: impl Fn(usize, ClusterListColumn) -> String,
    ) -> Self {
        let order: Vec<usize> = (0..fleet.rows.len()).collect();
        Self::fit_rows_to_terminal(fleet, &order, terminal_width, ellipsis, text_of_cell)
    }

    /// Chooses columns and widths like [`Self::fit_to_terminal`], for clusters that are shown in the order of the indexes in
    /// `row_order`. The names are then in that order too.
    pub(super) fn fit_rows_to_terminal(
        fleet: &Fleet,
        row_order: &[usize],
        terminal_width: usize,
        ellipsis: &str,
        text_of_cell: impl Fn(usize, ClusterListColumn) -> String,
    ) -> Self {
        let rows = || row_order.iter().copied();
        let cells = |column| rows().map(|row| text_of_cell(row, column)).collect::<Vec<_>>();
        let is_empty = |column| {
            let mut judged = rows().filter(|row| fleet.rows[*row].unjudged.is_none());
            judged.all(|row| matches!(text_of_cell(row, column).as_str(), "0" | "-"))
        };
        let others = ClusterListColumn::needed_for_fleet(fleet).into_iter().skip(1);
        let mut columns: Vec<_> = others.map(|it| (it, column_width(it, &cells(it)))).collect();
        let room = |columns: &[(ClusterListColumn, usize)]| {
            terminal_width.saturating_sub(columns.iter().map(|it| it.1 + GAP).sum())
        };
        let whole = cells(ClusterListColumn::Cluster);
        if room(&columns) < column_width(ClusterListColumn::Cluster, &whole) {
            columns.retain(|(column, _)| column.importance_on_narrow_terminal() == 100 || !is_empty(*column));
        }
        let brief = names::abbreviate_shared_name_parts(&whole, SHORTEST_NAME, ellipsis);
        let needed = column_width(ClusterListColumn::Cluster, &brief);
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
        let names = names::shorten_names_to_width(&whole, room(&columns).max(SHORTEST_NAME), ellipsis);
        columns.insert(
            0,
            (
                ClusterListColumn::Cluster,
                column_width(ClusterListColumn::Cluster, &names),
            ),
        );
        Self { columns, names }
    }
}

fn column_width(column: ClusterListColumn, cells: &[String]) -> usize {
    cells
        .iter()
        .map(|cell| cell.width())
        .fold(column.heading().width(), usize::max)
}
