//! The matrix, with a row for each node, or for each pool and pair of versions if names would push columns off the screen.
//! On a terminal, what all rows share is left out and equal rows are folded. If it is still too wide, the least
//! important columns go first. In a pipe and with `-o wide` it is whole, because programs read it.

use std::collections::{BTreeSet, HashMap};
use std::io;

use unicode_width::UnicodeWidthStr as _;

use super::cells::{
    CellFormatter, LONGEST, NodesOfRow, have_same_vendor_suffix, is_checked_ready_and_uncordoned,
};
use super::layout::Layout;
use super::overview;
use super::page::{HEIGHT, TerminalWriter};
use crate::lists::group_by_key_in_first_seen_order;
use crate::render::columns::Column;
use crate::render::node_rows::{self, ShownNodes};
use crate::render::terminal_style::Paint;
use crate::render::{Style, View, sentences};
use crate::report::{CellState, Judgement, NodeRow, Report};
use crate::typed_words::most_similar_word;

/// The number of spaces between two columns, as in kubectl. A table that is fitted to a terminal uses `NARROW_GAP`.
const GAP: usize = 3;
const NARROW_GAP: usize = 2;
/// The names in the table of nodes are shortened to this width before a column is left out.
const NAME: usize = 20;
/// When only the nodes with a problem are shown, the name in a row with a single node keeps up to this width before a
/// column is left out.
const WHOLE_NAME: usize = 40;
/// All names of nodes and pools are shortened to this width before the column KUBELET is left out.
const SHORT_NAME: usize = 16;
/// When only the nodes with a problem are shown, the table may have this many rows, however few lines the terminal has.
const ROWS: usize = 20;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::render) enum TableWidth {
    FitTerminal,
    AllColumns,
}

impl TableWidth {
    /// Whether programs may read the table, so that its format must not change: in a pipe, or with `-o wide`.
    pub(super) fn needs_stable_format_for_scripts(self, style: &Style) -> bool {
        style.width.is_none() || self == Self::AllColumns
    }
}

struct NodeTable<'a> {
    cells: CellFormatter<'a>,
    columns: Vec<Column>,
    /// The columns that do not fit.
    hidden: Vec<Column>,
    /// The table's rows in groups, each with its heading if `--group-by` is given.
    groups: Vec<(Option<&'a str>, Vec<NodesOfRow<'a>>)>,
    /// When only the nodes with a problem are shown: the lines below the table that count the other nodes. Otherwise
    /// `None`.
    rest: Option<Vec<String>>,
}

pub(super) fn write_node_table(
    page: &mut TerminalWriter<'_>,
    report: &Judgement,
    shown: &ShownNodes<'_>,
    table_width: TableWidth,
) -> io::Result<()> {
    let style = page.style;
    if report.nodes.is_empty() {
        return Ok(());
    }
    page.write_blank_line()?;
    if shown.count == 0 {
        return page.write_line(0, 2, &no_match_message(report, style, shown));
    }
    let width = style.width.filter(|_| table_width == TableWidth::FitTerminal);
    let fold = style.fold.unwrap_or(width.is_some());
    let matrix = |view| {
        NodeTable::new(page, report, shown, view, table_width)
            .shrink_to_width(fold || view == View::Pools, width)
    };
    let height = style.height.unwrap_or(HEIGHT);
    let (mut chosen, mut layout) = matrix(style.view.unwrap_or(View::Nodes));
    if style.view.is_none() && width.is_some() && fold {
        let is_long = |matrix: &NodeTable<'_>| matrix.rows().count() > height / 2;
        // A user who selects or sorts rows wants to see nodes, not pools.
        let is_cramped =
            !style.has_node_filter() && style.sort_by.is_none() && chosen.count_hidden_or_cut_columns() > 0;
        if is_long(&chosen) || (is_cramped && shown.count > height) {
            let problems =
                NodeTable::new(page, report, shown, View::Nodes, table_width).keep_only_problem_rows(style);
            let by_pool = problems.rows().next().is_none().then(|| matrix(View::Pools));
            let by_pool = by_pool.filter(|(other, _)| !is_long(other));
            (chosen, layout) = by_pool.unwrap_or_else(|| problems.shrink_to_width(true, width));
        } else if is_cramped {
            let by_pool = matrix(View::Pools);
            if by_pool.0.count_hidden_or_cut_columns() < chosen.count_hidden_or_cut_columns() {
                (chosen, layout) = by_pool;
            }
        }
    }
    chosen.write(page, &layout)?;
    chosen.write_notes_on_hidden_content(page, shown)?;
    chosen.write_legend(page)
}

/// The message for a selection without nodes, "No nodes match -l pool=web-a (0 of 201)", with the pool that may be meant.
fn no_match_message(report: &Report, style: &Style, shown: &ShownNodes<'_>) -> String {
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
    let meant = begun.or_else(|| most_similar_word(name, pools.iter().copied()));
    let hint = match meant.map(|pool| format!("pool/{pool}")) {
        Some(meant) if meant != typed && !typed.contains([',', '!']) => format!(". Did you mean -l {meant}?"),
        _ => String::new(),
    };
    let total = sentences::with_thousands_separators(shown.total);
    format!(
        "No nodes match {} (0 of {total}){hint}",
        style.node_filter_cli_flags()
    )
}

impl<'a> NodeTable<'a> {
    fn new(
        page: &TerminalWriter<'_>,
        report: &'a Judgement,
        shown: &'a ShownNodes<'a>,
        view: View,
        table_width: TableWidth,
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
        if table_width == TableWidth::AllColumns && view == View::Nodes {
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
            cells: CellFormatter {
                report,
                theme: page.theme,
                view,
                is_stable: table_width.needs_stable_format_for_scripts(page.style),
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
            matrix.hide_shared_domain_and_vendor_suffixes(shown);
        }
        matrix
    }

    /// Reduces the table to an overview: only the rows of nodes with a problem, as many as fit on a screen.
    fn keep_only_problem_rows(mut self, style: &Style) -> Self {
        let report = self.cells.report;
        let has_problem = overview::node_problem_predicate(report);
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
                    .flat_map(|(_, rows)| overview::cut_rows_and_return_removed_nodes(rows, share)),
            );
        }
        for (_, rows) in self.groups.iter_mut().filter(|_| style.sort_by.is_none()) {
            overview::gather_rows_by_pool(rows);
        }
        let rest = [
            overview::hidden_problem_nodes_line(&cut),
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
            Column::Status => !all(is_checked_ready_and_uncordoned),
            Column::Pair => !all(|row| row.pair_distance.unwrap_or(0) == 0),
            Column::Pool if is_by_node => !all(|row| row.pool.is_none()),
            _ => true,
        });
    }

    fn hide_shared_domain_and_vendor_suffixes(&mut self, shown: &'a ShownNodes<'a>) {
        let checked = || shown.rows().filter(|row| row.is_judged());
        let proxies = checked().flat_map(|row| &row.kube_proxy);
        self.cells.short_versions = [
            have_same_vendor_suffix(checked().filter_map(|row| row.kubelet.version.as_deref())),
            have_same_vendor_suffix(proxies.filter_map(|proxy| proxy.version.as_deref())),
        ];
        self.cells.domain = node_rows::common_dns_suffix(shown.rows().map(|row| row.name.as_str()));
    }

    /// Merges equal rows if `merge_equal_rows` is set, and shortens texts and hides columns until the table fits `width`.
    fn shrink_to_width(mut self, merge_equal_rows: bool, width: Option<usize>) -> (Self, Layout) {
        loop {
            if merge_equal_rows {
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
            if excess <= names.saturating_sub(self.min_name_width())
                || !self.try_shrink_least_important_column()
            {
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
        let widths = alone.map(|row| self.cells.text_and_color(Column::Node, row).0.width());
        widths.max().unwrap_or(0).clamp(NAME, WHOLE_NAME)
    }

    /// How much of the table did not fit the terminal: the number of hidden columns, plus one if names are cut. The column
    /// PAIR (the skew between kubelet and kube-proxy) does not count.
    fn count_hidden_or_cut_columns(&self) -> usize {
        let hidden = self.hidden.iter().filter(|column| **column != Column::Pair);
        hidden.count() + usize::from(self.cells.name_width < LONGEST)
    }

    /// Makes the table narrower by one step: shortens the least important text, or hides the least important column.
    /// Returns `false` if nothing is left to shorten or hide.
    fn try_shrink_least_important_column(&mut self) -> bool {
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
            let alike = group_by_key_in_first_seen_order(std::mem::take(rows).into_iter().map(|row| {
                let columns = self.columns.iter().filter(is_compared);
                let texts: Vec<String> = columns
                    .map(|column| self.cells.text_and_color(*column, &row).0)
                    .collect();
                ((&row[0].pool, texts), row)
            }));
            rows.extend(alike.into_iter().map(|(_, rows)| rows.concat()));
        }
    }

    fn rows(&self) -> impl Iterator<Item = &NodesOfRow<'a>> {
        self.groups.iter().flat_map(|(_, rows)| rows)
    }

    fn layout(&self) -> Layout {
        let columns = || self.columns.iter().copied();
        let headings = columns().map(|column| self.cells.heading(column)).collect();
        let rows = self.rows().map(|row| {
            columns()
                .map(|column| self.cells.text_and_color(column, row).0)
                .collect()
        });
        let gap = if self.cells.is_stable { GAP } else { NARROW_GAP };
        Layout::measure_rows(std::iter::once(headings).chain(rows), self.columns.len(), gap)
    }

    fn write(&self, page: &mut TerminalWriter<'_>, layout: &Layout) -> io::Result<()> {
        let theme = page.theme;
        let columns = || self.columns.iter().copied();
        if !page.style.no_headers && self.rows().next().is_some() {
            let headings = columns().map(|column| (self.cells.heading(column), Some(Paint::Strong)));
            page.write_already_escaped(&layout.aligned_line(theme, headings))?;
        }
        for (heading, rows) in &self.groups {
            if let Some(heading) = heading.filter(|_| !rows.is_empty()) {
                page.write_colored_line(0, heading, Paint::Strong)?;
            }
            for row in rows {
                page.write_already_escaped(&layout.aligned_line(
                    theme,
                    columns().map(|column| self.cells.text_and_color(column, row)),
                ))?;
            }
        }
        Ok(())
    }

    /// Writes the notes about the rows and columns that are not shown.
    fn write_notes_on_hidden_content(
        &self,
        page: &mut TerminalWriter<'_>,
        shown: &ShownNodes<'_>,
    ) -> io::Result<()> {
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
            page.write_colored_line(0, &note, Paint::Faint)?;
        }
        Ok(())
    }

    /// The legend for nodes whose kubelet is upgraded with the control plane. On a terminal, a single such node is named,
    /// which saves a line. In a pipe the nodes are only counted, because a node's name may appear only in its own row.
    fn control_plane_kubelet_legend(&self) -> Option<String> {
        let nodes = self.rows().flatten().copied();
        let moving: NodesOfRow<'a> = nodes.filter(|node| node.bound && node.is_judged()).collect();
        match moving[..] {
            [only] if !self.cells.is_stable && only.kube_proxy.iter().all(|it| it.workload.is_none()) => {
                let (name, _) = self.cells.text_and_color(Column::Node, &moving);
                Some(format!("{name} follows the control plane"))
            }
            _ => node_rows::control_plane_kubelet_legend(moving.into_iter()),
        }
    }

    /// Writes the legend below the table, which explains the skew symbols (such as ✓) and numbers (such as `3/2`).
    fn write_legend(&self, page: &mut TerminalWriter<'_>) -> io::Result<()> {
        if page.style.no_headers || self.rows().next().is_none() {
            return Ok(());
        }
        let firsts = || self.rows().map(|row| row[0]);
        let states = node_rows::distinct_cell_states(firsts()).filter(|state| *state != CellState::NotJudged);
        let signs = states.map(|state| {
            format!(
                "{} {}",
                self.cells.skew_state_symbol_or_word(state),
                node_rows::legend_text_of_state(state)
            )
        });
        let distances = node_rows::minors_behind_legend(firsts());
        let is_by_node = self.cells.view == View::Nodes;
        let folded = self
            .rows()
            .map(|row| row.len() - 1)
            .find(|others| is_by_node && *others > 0);
        let folded = folded.map(|others| {
            format!(
                "+{}: {} (--no-fold)",
                sentences::with_thousands_separators(others),
                sentences::n_more_phrase(others, "node")
            )
        });
        let has_pair = !self.cells.is_stable && self.columns.contains(&Column::Pair);
        let pair = has_pair.then(|| "PAIR: kubelet to kube-proxy".to_owned());
        let limit = sentences::stricter_than_upstream_note(self.cells.report)
            .map(|limit| page.theme.escape_for_terminal(&limit));
        let details = [folded, distances, pair].into_iter().flatten();
        let legend = signs
            .chain(limit)
            .chain(self.control_plane_kubelet_legend())
            .chain(details)
            .map(|part| page.theme.colorize(&part, Paint::Faint));
        page.write_parts_wrapped(0, 0, &legend.collect::<Vec<_>>(), "  ")
    }
}
