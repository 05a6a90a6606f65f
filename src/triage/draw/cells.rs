//! The columns for pools, versions and nodes: headings, widths and cells.

use super::columns::{ColoredText, ColumnSizing};
use super::{DrawContext, bars};
use crate::render::node_rows;
use crate::render::patch::TargetPatch;
use crate::render::sentences;
use crate::render::shortened::shorten_in_middle;
use crate::render::terminal_style::Paint;
use crate::report::{CellState, NodeRow};
use crate::triage::rows::{Column, ListRows, worst_skew_states_now_and_per_minor};
use crate::triage::tables::{PoolSummary, VersionGroup, without_vendor_suffixes};

/// The heading of a column.
pub(super) fn column_heading(column: Column, view: &DrawContext<'_>) -> String {
    let report = &view.tables.report;
    match column {
        Column::Node => "NODE".to_owned(),
        Column::Pool => "POOL".to_owned(),
        Column::Nodes => "NODES".to_owned(),
        Column::Kubelets => "KUBELETS".to_owned(),
        Column::Status => "STATUS".to_owned(),
        Column::Kubelet => "KUBELET".to_owned(),
        Column::KubeProxy | Column::KubeProxies => "KUBE-PROXY".to_owned(),
        Column::Why => "WHY".to_owned(),
        Column::Pair => "PAIR".to_owned(),
        Column::Now => "now".to_owned(),
        Column::Hop(place) => report.columns.get(place).map_or_default(ToString::to_string),
        Column::Patch => view
            .tables
            .target_patch_version()
            .map_or_default(TargetPatch::version_text),
        Column::GoodUntil => "GOOD UNTIL".to_owned(),
        Column::ToUpgrade => "TO UPGRADE".to_owned(),
        Column::Cordoned => "CORDONED".to_owned(),
        Column::NotReady => "NOTREADY".to_owned(),
        Column::Steps => "STEPS".to_owned(),
        Column::Zone => "ZONE".to_owned(),
    }
}

/// How wide a table column should be, and how early it is left out in a narrow terminal.
pub(super) fn column_width_and_priority(
    column: Column,
    view: &DrawContext<'_>,
    all_columns: &[Column],
) -> ColumnSizing {
    let widths = &view.tables.widths;
    // The cells of nodes also have numbers.
    let of_nodes = all_columns.contains(&Column::Pair);
    let mark = match (view.theme.can_show_utf8(), of_nodes) {
        (true, false) => 1,
        (true, true) => 6,
        (false, false) => 7,
        (false, true) => 11,
    };
    let widest = |text: &dyn Fn(&PoolSummary) -> String| {
        let widths = view.tables.pools.iter().map(|pool| text(pool).chars().count());
        widths.max().unwrap_or(0)
    };
    let whole = ColumnSizing::unshrinkable;
    let fit = match column {
        Column::Node => whole(widths.node).shrinkable_to(16),
        Column::Pool if of_nodes => whole(widths.pool).shrinkable_to(10).with_priority(96),
        Column::Pool => whole(widths.pool).shrinkable_to(12),
        Column::Nodes => {
            let digits = widest(&|pool| sentences::with_thousands_separators(pool.row.nodes));
            if view.state.only_problems || !view.state.filter.is_empty() {
                whole(2 * digits + " of ".len()).with_priority(95)
            } else {
                whole(digits).with_priority(49)
            }
        }
        Column::Kubelets => {
            let within =
                |width| widest(&|pool| bars::kubelet_version_counts_fitting_width(pool, width, true));
            whole(within(usize::MAX))
                .shrinkable_to(within(0))
                .with_priority(91)
        }
        Column::KubeProxies => {
            let is_reason = view
                .tables
                .pools
                .iter()
                .any(|pool| pool.why.involves_kube_proxy());
            let width = widest(&|pool| {
                view.theme
                    .mask_and_escape(&bars::minor_list_or_range_text(&pool.row.kube_proxies))
            });
            whole(width).with_priority(if is_reason { 60 } else { 47 })
        }
        Column::Why => whole(widest(&|pool| pool.why.comma_separated_text())).with_priority(96),
        Column::Status => whole(widths.status).shrinkable_to(8).with_priority(94),
        Column::Kubelet | Column::KubeProxy if !of_nodes => {
            let pairs = match view.rows {
                ListRows::VersionGroups(_, pairs) => pairs.as_slice(),
                _ => &[],
            };
            let texts = pairs.iter().map(|VersionGroup { versions, .. }| match column {
                Column::Kubelet => versions.kubelet.len(),
                _ => versions.kube_proxy.len(),
            });
            whole(texts.max().unwrap_or(0))
                .shrinkable_to(10)
                .with_priority(97)
        }
        Column::Kubelet => whole(widths.kubelet).shrinkable_to(10).with_priority(97),
        Column::KubeProxy => whole(widths.kube_proxy).shrinkable_to(10).with_priority(95),
        Column::Patch if of_nodes => whole("below".len()),
        Column::Patch => whole(widest(&|pool| target_patch_status_cell(view, &pool.nodes).0)),
        Column::Pair => whole(4).with_priority(20),
        Column::Now => whole(mark).with_priority(80),
        Column::Hop(place) => {
            // The next hop and the target stay; columns far from both are left out first.
            let last = view.tables.report.columns.len() - 1;
            match u8::try_from(place.min(last - place)).unwrap_or(u8::MAX) {
                0 => whole(mark),
                from_ends => whole(mark).with_priority(68_u8.saturating_sub(from_ends)),
            }
        }
        Column::GoodUntil => whole(10).with_priority(48),
        Column::ToUpgrade => whole(10).with_priority(92),
        // A cordoned node indicates an upgrade that runs or has stalled.
        Column::Cordoned => whole(8).with_priority(93),
        Column::NotReady => whole(8).with_priority(45),
        Column::Steps => {
            whole(widest(&|pool| sentences::numbers_as_ranges(&pool.row.steps))).with_priority(35)
        }
        Column::Zone => whole(widths.zone).shrinkable_to(6).with_priority(10),
    };
    let title = unicode_width::UnicodeWidthStr::width(column_heading(column, view).as_str());
    ColumnSizing {
        width: fit.width.max(title),
        min_width: fit.min_width.max(title),
        ..fit
    }
}

/// Whether all nodes of a row are selected.
pub(super) fn are_all_nodes_of_row_selected(view: &DrawContext<'_>, rows: &ListRows, row: usize) -> bool {
    if view.state.selected.is_empty() {
        return false;
    }
    let nodes = rows.node_indexes_of_row(view.tables, row);
    let all = &view.tables.report.nodes;
    !nodes.is_empty()
        && nodes
            .iter()
            .all(|index| view.state.selected.contains(&all[*index].name))
}

/// The text and colour of one table cell, for a column that is `width` wide.
pub(super) fn table_cell_text(
    view: &DrawContext<'_>,
    rows: &ListRows,
    row: usize,
    column: Column,
    width: usize,
) -> ColoredText {
    match rows {
        _ if column == Column::Patch => {
            target_patch_status_cell(view, rows.node_indexes_of_row(view.tables, row))
        }
        ListRows::Pools(list) => {
            let (place, shown) = list[row];
            pool_cell(view, &view.tables.pools[place], shown, column, width)
        }
        ListRows::VersionGroups(_, list) => version_group_cell(view, &list[row].nodes, column, width),
        ListRows::Nodes(list) => node_cell(view, &view.tables.report.nodes[list[row]], column, width),
        ListRows::Steps(_) | ListRows::Instances(_) | ListRows::Gaps(_) => (String::new(), None),
    }
}

fn target_patch_status_cell(view: &DrawContext<'_>, node_indexes: &[usize]) -> ColoredText {
    let nodes = node_indexes.iter().map(|index| &view.tables.report.nodes[*index]);
    let (text, is_below) = view
        .tables
        .target_patch_version()
        .map_or_default(|patch| patch.status_text_and_any_needs_patch(nodes));
    (text, is_below.then_some(Paint::Limit))
}

fn skew_state_symbol_cell(view: &DrawContext<'_>, state: CellState) -> ColoredText {
    (
        view.theme.symbol_for_skew_state(state).to_owned(),
        Some(Paint::of_skew_state(state)),
    )
}

/// The cell for a count. It is a dot or dash for 0, so that other numbers are easier to see.
fn count_cell(view: &DrawContext<'_>, count: usize) -> ColoredText {
    match count {
        0 => (view.theme.utf8_or_ascii("·", "-").to_owned(), Some(Paint::Faint)),
        count => (sentences::with_thousands_separators(count), Some(Paint::Limit)),
    }
}

fn pool_cell(
    view: &DrawContext<'_>,
    pool: &PoolSummary,
    nodes_passing_filter: usize,
    column: Column,
    width: usize,
) -> ColoredText {
    let row = &pool.row;
    match column {
        Column::Pool => (view.theme.mask_and_escape(&pool.name), None),
        Column::KubeProxies if row.kube_proxies.is_empty() => ("-".to_owned(), Some(Paint::Faint)),
        Column::KubeProxies => (
            view.theme
                .mask_and_escape(&bars::minor_list_or_range_text(&row.kube_proxies)),
            None,
        ),
        Column::Why if pool.why.involves_version_skew() => {
            (pool.why.comma_separated_text(), Some(Paint::Bad))
        }
        Column::Why => (pool.why.comma_separated_text(), Some(Paint::Limit)),
        Column::Nodes if nodes_passing_filter < row.nodes => {
            let text = format!(
                "{} of {}",
                sentences::with_thousands_separators(nodes_passing_filter),
                sentences::with_thousands_separators(row.nodes)
            );
            (text, None)
        }
        Column::Nodes => (sentences::with_thousands_separators(row.nodes), None),
        Column::Kubelets => {
            let text = bars::kubelet_version_counts_fitting_width(pool, width, view.theme.can_show_utf8());
            (text, (pool.stragglers > 0).then_some(Paint::Limit))
        }
        Column::Now => skew_state_symbol_cell(view, row.now),
        Column::Hop(place) => row
            .hops
            .get(place)
            .map_or_else(Default::default, |hop| skew_state_symbol_cell(view, *hop)),
        Column::GoodUntil => match row.good_until {
            _ if row.judged == 0 => ("-".to_owned(), Some(Paint::Faint)),
            _ if row.is_out_today => ("out today".to_owned(), Some(Paint::Bad)),
            Some(minor) if row.half_unread => (view.theme.mask_and_escape(&format!("≤{minor}")), None),
            Some(minor) => (
                view.tables
                    .report
                    .good_until
                    .newest_minor_supported_by_pool(row, minor)
                    .to_string(),
                None,
            ),
            None => ("?".to_owned(), Some(Paint::Newer)),
        },
        Column::ToUpgrade => count_cell(view, pool.to_upgrade),
        Column::Cordoned => count_cell(view, row.cordoned),
        Column::NotReady => count_cell(view, pool.not_ready),
        Column::Steps => (
            view.theme
                .mask_and_escape(&sentences::numbers_as_ranges(&row.steps)),
            None,
        ),
        _ => ColoredText::default(),
    }
}

fn version_group_cell(
    view: &DrawContext<'_>,
    node_indexes: &[usize],
    column: Column,
    width: usize,
) -> ColoredText {
    let all = &view.tables.report.nodes;
    let count = |is: fn(&NodeRow) -> bool| {
        count_cell(view, node_indexes.iter().filter(|&&node| is(&all[node])).count())
    };
    let (now, hops) = worst_skew_states_now_and_per_minor(&view.tables.report, node_indexes);
    match column {
        Column::Nodes => (sentences::with_thousands_separators(node_indexes.len()), None),
        Column::Now => skew_state_symbol_cell(view, now),
        Column::Hop(place) => hops
            .get(place)
            .map_or_else(Default::default, |hop| skew_state_symbol_cell(view, *hop)),
        Column::Cordoned => count(|node| node.cordoned),
        Column::NotReady => count(|node| node.ready == Some(false)),
        // The rows may differ in a suffix alone.
        Column::Kubelet => (
            view.theme
                .mask_and_escape(node_rows::kubelet_version_text(&all[node_indexes[0]])),
            None,
        ),
        Column::KubeProxy => (
            view.theme
                .mask_and_escape(&node_rows::kube_proxy_versions_text(&all[node_indexes[0]])),
            None,
        ),
        _ => node_indexes.first().map_or_else(Default::default, |first| {
            node_cell(view, &all[*first], column, width)
        }),
    }
}

fn node_cell(view: &DrawContext<'_>, node: &NodeRow, column: Column, width: usize) -> ColoredText {
    let optional = |text: Option<&str>| match text {
        Some(text) => (view.theme.mask_and_escape(text), None),
        None => ("-".to_owned(), Some(Paint::Faint)),
    };
    let cell = |cell: &crate::report::Cell| {
        let mark = view.theme.symbol_for_skew_state(cell.state);
        let text = node_rows::minors_behind_text(cell)
            .map_or_else(|| mark.to_owned(), |far| format!("{mark} {far}"));
        (text, Some(Paint::of_skew_state(cell.state)))
    };
    match column {
        // The names in a pool differ at their end.
        Column::Node => {
            let name = view
                .theme
                .mask_and_escape(view.tables.node_name_without_shared_domain(node));
            (
                shorten_in_middle(&name, width, view.theme.utf8_or_ascii("…", "...")),
                None,
            )
        }
        Column::Pool => optional(node.pool.as_deref().or(Some(view.tables.no_pool_label))),
        Column::Zone => optional(node.zone.as_deref()),
        Column::Status => match node_rows::node_status_text(node) {
            "Ready" => ("Ready".to_owned(), None),
            status if node.is_judged() => (status.to_owned(), Some(Paint::Limit)),
            status => (status.to_owned(), Some(Paint::Faint)),
        },
        Column::Kubelet => (
            view.theme
                .mask_and_escape(&without_vendor_suffixes(node_rows::kubelet_version_text(node))),
            None,
        ),
        Column::KubeProxy => (
            view.theme
                .mask_and_escape(&without_vendor_suffixes(&node_rows::kube_proxy_versions_text(
                    node,
                ))),
            None,
        ),
        Column::Pair => (node_rows::kubelet_proxy_skew_text(node), None),
        Column::Now => cell(&node.now),
        Column::Hop(place) => node.hops.get(place).map_or_else(Default::default, cell),
        Column::GoodUntil => {
            let is_out = node.is_out_today && node.is_judged();
            (
                view.theme
                    .mask_and_escape(&node_rows::newest_supported_minor_text(node, &view.tables.report)),
                is_out.then_some(Paint::Bad),
            )
        }
        _ => ColoredText::default(),
    }
}
