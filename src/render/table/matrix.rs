//! The matrix, with a row for each node, or for each pool and pair of versions if names would push columns off the screen.
//! On a terminal, what all rows share is left out and equal rows are folded. If it is still too wide, the least
//! important columns go first. In a pipe and with `-o wide` it is whole, because programs read it.

use std::collections::{BTreeSet, HashMap};
use std::io;

use unicode_width::UnicodeWidthStr as _;

use super::cells::{Cells, LONGEST, Row, is_plainly_ready, share_a_vendor};
use super::layout::Layout;
use super::overview;
use super::page::{HEIGHT, Page};
use crate::lists::grouped;
use crate::render::columns::Column;
use crate::render::node_rows::{self, Shown};
use crate::render::terminal_style::Paint;
use crate::render::{Style, View, sentences};
use crate::report::{CellState, Judgement, NodeRow, Report};
use crate::typed_words::nearest;

/// The blanks between two columns, as in kubectl. A terminal gets `NARROW_GAP`.
const GAP: usize = 3;
const NARROW_GAP: usize = 2;
/// Names are shortened to this width before a column is left out.
const NAME: usize = 20;
/// In an overview, the name of a node that has a row to itself keeps up to this width before a column is left out.
const WHOLE_NAME: usize = 40;
/// All names of nodes and pools are shortened to this width before KUBELET is left out.
const SHORT_NAME: usize = 16;
/// How many rows an overview may have, however low the terminal is.
const ROWS: usize = 20;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::render) enum Breadth {
    Fitting,
    Whole,
}

impl Breadth {
    /// Whether programs may read the matrix.
    pub(super) fn is_stable(self, style: &Style) -> bool {
        style.width.is_none() || self == Self::Whole
    }
}

struct Matrix<'a> {
    cells: Cells<'a>,
    columns: Vec<Column>,
    /// The columns that do not fit.
    hidden: Vec<Column>,
    /// The rows below each heading.
    groups: Vec<(Option<&'a str>, Vec<Row<'a>>)>,
    /// In an overview, the lines that count the nodes without a row.
    rest: Option<Vec<String>>,
}

pub(super) fn write(
    page: &mut Page<'_>,
    report: &Judgement,
    shown: &Shown<'_>,
    breadth: Breadth,
) -> io::Result<()> {
    let style = page.style;
    if report.nodes.is_empty() {
        return Ok(());
    }
    page.write_blank_line()?;
    if shown.count == 0 {
        return page.write_line(0, 2, &no_match_message(report, style, shown));
    }
    let width = style.width.filter(|_| breadth == Breadth::Fitting);
    let fold = style.fold.unwrap_or(width.is_some());
    let matrix = |view| {
        Matrix::new(page, report, shown, view, breadth).fit_to_width(fold || view == View::Pools, width)
    };
    let height = style.height.unwrap_or(HEIGHT);
    let (mut chosen, mut layout) = matrix(style.view.unwrap_or(View::Nodes));
    if style.view.is_none() && width.is_some() && fold {
        let is_long = |matrix: &Matrix<'_>| matrix.rows().count() > height / 2;
        // A user who selects or sorts rows wants to see nodes, not pools.
        let is_cramped = !style.selects_rows() && style.sort_by.is_none() && chosen.count_hidden_parts() > 0;
        if is_long(&chosen) || (is_cramped && shown.count > height) {
            let problems = Matrix::new(page, report, shown, View::Nodes, breadth).reduce_to_problems(style);
            let by_pool = problems.rows().next().is_none().then(|| matrix(View::Pools));
            let by_pool = by_pool.filter(|(other, _)| !is_long(other));
            (chosen, layout) = by_pool.unwrap_or_else(|| problems.fit_to_width(true, width));
        } else if is_cramped {
            let by_pool = matrix(View::Pools);
            if by_pool.0.count_hidden_parts() < chosen.count_hidden_parts() {
                (chosen, layout) = by_pool;
            }
        }
    }
    chosen.write(page, &layout)?;
    chosen.write_notes(page, shown)?;
    chosen.write_legend(page)
}

/// The message for a selection without nodes, "No nodes match -l pool=web-a (0 of 201)", with the pool that may be meant.
fn no_match_message(report: &Report, style: &Style, shown: &Shown<'_>) -> String {
    let typed = style.selector.as_ref().map_or_default(ToString::to_string);
    let name = typed.rsplit(['/', '=']).next().unwrap_or_default();
    let pools = report
        .nodes
        .iter()
        .map(|row| row.pool.as_deref().unwrap_or(shown.no_pool_label));
    let pools: BTreeSet<&str> = pools.collect();
    let begun = pools
        .iter()
        .copied()
        .find(|pool| !name.is_empty() && pool.starts_with(name));
    let meant = begun.or_else(|| nearest(name, pools.iter().copied()));
    let hint = match meant.map(|pool| format!("pool/{pool}")) {
        Some(meant) if meant != typed && !typed.contains([',', '!']) => format!(". Did you mean -l {meant}?"),
        _ => String::new(),
    };
    let total = sentences::with_thousands_separators(shown.total);
    format!("No nodes match {} (0 of {total}){hint}", style.row_flags())
}

impl<'a> Matrix<'a> {
    fn new(
        page: &Page<'_>,
        report: &'a Judgement,
        shown: &'a Shown<'a>,
        view: View,
        breadth: Breadth,
    ) -> Self {
        let mut columns = match view {
            View::Nodes => Column::for_node_table(report),
            View::Pools => {
                let first = [Column::Pool, Column::Nodes, Column::Kubelet, Column::KubeProxy];
                first
                    .into_iter()
                    .chain(Column::for_upgrade_path(report))
                    .chain([Column::Status])
                    .collect()
            }
        };
        if breadth == Breadth::Whole && view == View::Nodes {
            columns.extend([Column::Roles, Column::Os, Column::Zone]);
        }
        let mut pool_sizes = HashMap::new();
        for row in report.nodes.iter().take_while(|_| view == View::Pools) {
            *pool_sizes.entry(row.pool.as_deref()).or_default() += 1;
        }
        let groups = shown.groups.iter();
        let groups = groups.map(|group| {
            (
                group.heading.as_deref(),
                group.rows.iter().map(|node| vec![*node]).collect(),
            )
        });
        let mut matrix = Self {
            cells: Cells {
                report,
                theme: page.theme,
                view,
                is_stable: breadth.is_stable(page.style),
                short_versions: [false; 2],
                minors_only: view == View::Pools,
                short_now: false,
                short_headings: false,
                domain: "",
                name_width: LONGEST,
                pool_width: LONGEST,
                no_pool_label: shown.no_pool_label,
                pool_sizes,
            },
            columns,
            hidden: Vec::new(),
            groups: groups.collect(),
            rest: None,
        };
        if matrix.cells.is_stable {
            matrix.columns.retain(|column| *column != Column::Patch);
        } else {
            matrix.drop_uninformative_columns();
            matrix.drop_shared_suffixes(shown);
        }
        matrix
    }

    /// Reduces the matrix to an overview: only the rows with a problem, as many as fit on a screen.
    fn reduce_to_problems(mut self, style: &Style) -> Self {
        let report = self.cells.report;
        let has_problem = overview::has_problem(report);
        let (mut fine, mut cut) = (Vec::new(), Vec::new());
        // `--only problems` is the way to see all of them.
        if !style.only_problems {
            for (_, rows) in &mut self.groups {
                fine.extend(rows.extract_if(.., |row| !has_problem(row[0])).flatten());
            }
            let at_most = ROWS.max(style.height.unwrap_or(HEIGHT) / 2);
            self.fold_equal_rows();
            self.cells.minors_only = self.rows().count() > at_most;
            self.fold_equal_rows();
            let groups = self.groups.iter().filter(|(_, rows)| !rows.is_empty());
            let share = at_most.div_ceil(groups.count().max(1));
            cut.extend(
                self.groups
                    .iter_mut()
                    .flat_map(|(_, rows)| overview::remove_surplus_rows(rows, share)),
            );
        }
        for (_, rows) in self.groups.iter_mut().filter(|_| style.sort_by.is_none()) {
            overview::gather_rows_by_pool(rows);
        }
        let rest = [
            overview::hidden_problems_line(&cut),
            overview::problem_free_nodes_line(report, &fine),
        ];
        self.rest = Some(rest.into_iter().flatten().collect());
        self.drop_uninformative_columns();
        self
    }

    fn drop_uninformative_columns(&mut self) {
        let nodes = || self.groups.iter().flat_map(|(_, rows)| rows).flatten();
        let all = |is: fn(&NodeRow) -> bool| nodes().all(|node| is(node));
        let is_by_node = self.cells.view == View::Nodes;
        self.columns.retain(|column| match column {
            Column::Status => !all(is_plainly_ready),
            Column::Pair => !all(|row| row.pair_distance.unwrap_or(0) == 0),
            Column::Pool if is_by_node => !all(|row| row.pool.is_none()),
            _ => true,
        });
    }

    fn drop_shared_suffixes(&mut self, shown: &'a Shown<'a>) {
        let checked = || shown.rows().filter(|row| row.is_judged());
        let proxies = checked().flat_map(|row| &row.kube_proxy);
        self.cells.short_versions = [
            share_a_vendor(checked().filter_map(|row| row.kubelet.version.as_deref())),
            share_a_vendor(proxies.filter_map(|proxy| proxy.version.as_deref())),
        ];
        self.cells.domain = node_rows::common_domain(shown.rows().map(|row| row.name.as_str()));
    }

    /// Folds equal rows if `fold` is set, and shortens the matrix until it fits `width`.
    fn fit_to_width(mut self, fold: bool, width: Option<usize>) -> (Self, Layout) {
        loop {
            if fold {
                self.fold_equal_rows();
            }
            let layout = self.layout();
            let Some(excess) = width
                .and_then(|width| layout.width().checked_sub(width))
                .filter(|excess| *excess > 0)
            else {
                return (self, layout);
            };
            let names = layout.column_start(1) - NARROW_GAP;
            if excess <= names.saturating_sub(self.min_name_width()) || !self.drop_least_important_part() {
                self.cells.name_width = names.saturating_sub(excess).max(1);
                let layout = self.layout();
                return (self, layout);
            }
        }
    }

    fn min_name_width(&self) -> usize {
        if self.cells.pool_width == SHORT_NAME {
            return SHORT_NAME;
        }
        let alone = self.rows().filter(|row| self.rest.is_some() && row.len() == 1);
        let widths = alone.map(|row| self.cells.cell(Column::Node, row).0.width());
        widths.max().unwrap_or(0).clamp(NAME, WHOLE_NAME)
    }

    /// How much did not fit: the number of hidden columns, and one more if names are cut. PAIR does not count.
    fn count_hidden_parts(&self) -> usize {
        let hidden = self.hidden.iter().filter(|column| **column != Column::Pair);
        hidden.count() + usize::from(self.cells.name_width < LONGEST)
    }

    /// Shortens or hides the least important part of the matrix, and returns whether there was one.
    fn drop_least_important_part(&mut self) -> bool {
        if self.cells.short_versions != [true; 2] {
            self.cells.short_versions = [true; 2];
            return true;
        }
        let Some(index) = self.next_column_to_hide() else {
            return false;
        };
        match (
            self.columns[index],
            self.cells.short_now,
            self.cells.short_headings,
        ) {
            (Column::Kubelet, true, true) if self.cells.pool_width > SHORT_NAME => {
                self.cells.pool_width = SHORT_NAME;
            }
            (Column::Pair, ..) | (Column::Status, true, _) | (_, true, true) => {
                self.hidden.push(self.columns.remove(index));
            }
            (_, false, _) => self.cells.short_now = true,
            (_, true, false) => self.cells.short_headings = true,
        }
        true
    }

    /// The index of the next column to leave out.
    fn next_column_to_hide(&self) -> Option<usize> {
        let minors = self.cells.report.columns.len();
        let visible = self
            .columns
            .iter()
            .filter(|column| matches!(column, Column::Minor(_)));
        let are_many = visible.count() > 4;
        let is_preview = self.cells.report.target.is_none();
        let has_proxies = self.rows().any(|row| !row[0].kube_proxy.is_empty());
        let is_overview = self.rest.is_some();
        let are_pairs_even = self
            .rows()
            .all(|row| row[0].pair_distance.unwrap_or(0) == 0 && !row[0].has_unread_version());
        let is_patch = self.columns.contains(&Column::Patch);
        let order = |column: Column| match column {
            // A patch is about the running patches, and changes no skew.
            Column::Kubelet if is_patch => Some((10, 0)),
            Column::Minor(index) if is_patch && is_preview => Some((1, minors - index)),
            Column::Now if is_patch => Some((5, 0)),
            Column::Pair => Some((0, 0)),
            Column::KubeProxy if !has_proxies || (is_overview && are_pairs_even) => Some((0, 1)),
            // A preview is cut at its end, so that it has no hole.
            Column::Minor(index @ 1..) if is_preview => Some((if index > 1 { 1 } else { 3 }, minors - index)),
            // The middle minors go first; the next one and the target stay.
            Column::Minor(index) if index > 0 && index + 1 < minors => {
                Some((if are_many { 1 } else { 3 }, (2 * index + 1).abs_diff(minors)))
            }
            Column::Pool | Column::Status if is_overview => Some((9, usize::from(column == Column::Status))),
            Column::Status => Some((2, 0)),
            Column::GoodUntil => Some((4, 0)),
            // Without a target, the answer is about today.
            Column::Now if minors > 0 && !is_preview => Some((5, 0)),
            Column::Pool if self.cells.view == View::Nodes => Some((6, 0)),
            // The pair of versions is the point of the matrix.
            Column::Kubelet => Some((7, 0)),
            Column::KubeProxy => Some((8, 0)),
            _ => None,
        };
        let places = self.columns.iter().enumerate();
        let places = places.filter_map(|(index, column)| Some((order(*column)?, index)));
        places.min().map(|(_, index)| index)
    }

    /// Merges the rows of a pool that differ only in names and counts, at the position of the first.
    fn fold_equal_rows(&mut self) {
        let is_compared = |column: &&Column| match column {
            Column::Node | Column::Nodes => false,
            Column::Status => self.cells.view == View::Nodes,
            _ => true,
        };
        for (_, rows) in &mut self.groups {
            let alike = grouped(std::mem::take(rows).into_iter().map(|row| {
                let columns = self.columns.iter().filter(is_compared);
                let texts: Vec<String> = columns.map(|column| self.cells.cell(*column, &row).0).collect();
                ((&row[0].pool, texts), row)
            }));
            rows.extend(alike.into_iter().map(|(_, rows)| rows.concat()));
        }
    }

    fn rows(&self) -> impl Iterator<Item = &Row<'a>> {
        self.groups.iter().flat_map(|(_, rows)| rows)
    }

    fn layout(&self) -> Layout {
        let columns = || self.columns.iter().copied();
        let headings = columns().map(|column| self.cells.heading(column)).collect();
        let rows = self
            .rows()
            .map(|row| columns().map(|column| self.cells.cell(column, row).0).collect());
        let gap = if self.cells.is_stable { GAP } else { NARROW_GAP };
        Layout::of(std::iter::once(headings).chain(rows), self.columns.len(), gap)
    }

    fn write(&self, page: &mut Page<'_>, layout: &Layout) -> io::Result<()> {
        let theme = page.theme;
        let columns = || self.columns.iter().copied();
        if !page.style.no_headers && self.rows().next().is_some() {
            let headings = columns().map(|column| (self.cells.heading(column), Some(Paint::Strong)));
            page.write_escaped(&layout.aligned_line(theme, headings))?;
        }
        for (heading, rows) in &self.groups {
            if let Some(heading) = heading.filter(|_| !rows.is_empty()) {
                page.write_painted(0, heading, Paint::Strong)?;
            }
            for row in rows {
                page.write_escaped(
                    &layout.aligned_line(theme, columns().map(|column| self.cells.cell(column, row))),
                )?;
            }
        }
        Ok(())
    }

    /// Writes the notes about the rows and columns that are not shown.
    fn write_notes(&self, page: &mut Page<'_>, shown: &Shown<'_>) -> io::Result<()> {
        for line in self.rest.iter().flatten() {
            page.write_line(0, 0, line)?;
        }
        let mut notes = Vec::from_iter(shown.shown_count_note());
        // PAIR is the difference of two numbers in the next cell, so it is not missed.
        if self.hidden.iter().any(|column| *column != Column::Pair) {
            let mut hidden: Vec<String> = self
                .hidden
                .iter()
                .map(|column| column.heading(self.cells.report).to_uppercase())
                .collect();
            hidden.sort_unstable();
            notes.push(format!(
                "hidden at this width: {} (-o wide shows all)",
                hidden.join(", ")
            ));
        }
        for note in notes {
            page.write_painted(0, &note, Paint::Faint)?;
        }
        Ok(())
    }

    /// The legend for nodes whose kubelet is upgraded with the control plane. On a terminal, a single node is named
    /// as in its row, which saves a line. In a pipe, only its row may have its name.
    fn control_plane_kubelet_legend(&self) -> Option<String> {
        let nodes = self.rows().flatten().copied();
        let moving: Row<'a> = nodes.filter(|node| node.bound && node.is_judged()).collect();
        match moving[..] {
            [only] if !self.cells.is_stable && only.kube_proxy.iter().all(|it| it.workload.is_none()) => {
                let (name, _) = self.cells.cell(Column::Node, &moving);
                Some(format!("{name} follows the control plane"))
            }
            _ => node_rows::control_plane_kubelet_legend(moving.into_iter()),
        }
    }

    /// Writes the meaning of the signs and of the numbers.
    fn write_legend(&self, page: &mut Page<'_>) -> io::Result<()> {
        if page.style.no_headers || self.rows().next().is_none() {
            return Ok(());
        }
        let firsts = || self.rows().map(|row| row[0]);
        let states = node_rows::distinct_cell_states(firsts()).filter(|state| *state != CellState::NotJudged);
        let signs = states.map(|state| {
            format!(
                "{} {}",
                self.cells.state_sign_or_word(state),
                node_rows::meaning(state)
            )
        });
        let distances = node_rows::distances_legend(firsts());
        let is_by_node = self.cells.view == View::Nodes;
        let folded = self
            .rows()
            .map(|row| row.len() - 1)
            .find(|others| is_by_node && *others > 0);
        let folded = folded.map(|others| {
            format!(
                "+{}: {} (--no-fold)",
                sentences::with_thousands_separators(others),
                sentences::more(others, "node")
            )
        });
        let has_pair = !self.cells.is_stable && self.columns.contains(&Column::Pair);
        let pair = has_pair.then(|| "PAIR: kubelet to kube-proxy".to_owned());
        let limit = sentences::stricter_limit(self.cells.report).map(|limit| page.theme.plain(&limit));
        let details = [folded, distances, pair].into_iter().flatten();
        let legend = signs
            .chain(limit)
            .chain(self.control_plane_kubelet_legend())
            .chain(details)
            .map(|part| page.theme.paint(&part, Paint::Faint));
        page.write_parts_wrapped(0, 0, &legend.collect::<Vec<_>>(), "  ")
    }
}
