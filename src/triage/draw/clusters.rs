//! Draws the list of many clusters, with the verdict line of one of them below it.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;
use ratatui::style::{Modifier, Style};

use super::columns::{draw_table_line, visible_rows};
use super::page::{Page, PageWriter};
use super::theme::Theme;
use crate::render::fleet::columns::ClusterListColumn;
use crate::render::fleet::layout::{ClusterListLayout, GAP};
use crate::render::fleet::row;
use crate::render::shortened::shorten_in_middle;
use crate::render::terminal_style::Paint;
use crate::report::Mode;
use crate::report::fleet::Fleet;
use crate::triage::keys::{KeyBinding, all_key_bindings};

/// The texts in one cluster's row of the list of clusters, in the order of [`ClusterListColumn::ALL`].
pub(in crate::triage) type ClusterTableCells = [String; ClusterListColumn::ALL.len()];

/// The number of lines for the verdict of the cluster under the cursor.
const VERDICT_LINES: u16 = 3;

pub(in crate::triage) struct ClustersView<'a> {
    pub(in crate::triage) fleet: &'a Fleet,
    pub(in crate::triage) cells: &'a [ClusterTableCells],
    /// The indexes of the clusters that match the user's filter.
    pub(in crate::triage) shown: &'a [usize],
    pub(in crate::triage) cursor: usize,
    pub(in crate::triage) foot: String,
    pub(in crate::triage) shows_help: bool,
}

pub(in crate::triage) fn draw_clusters(view: &ClustersView<'_>, theme: &Theme, buffer: &mut Buffer) {
    let area = buffer.area;
    let width = usize::from(area.width);
    let mut text = |y: u16, text: &str, paint: Paint| {
        buffer.set_stringn(
            0,
            y,
            theme.clip(&theme.mask_and_escape(text), width),
            width,
            theme.style_for(Some(paint)),
        );
    };
    if area.width < 20 || area.height < VERDICT_LINES + 6 {
        return text(0, "too small", Paint::Faint);
    }
    text(0, &row::fleet_summary_line(view.fleet), Paint::Strong);
    if view
        .fleet
        .rows
        .iter()
        .any(|row| row.report.source.mode == Mode::Live)
    {
        text(
            1,
            "read once; a cluster is followed while it is open",
            Paint::Faint,
        );
    }
    text(area.height - 1, &view.foot, Paint::Faint);
    let mut page = PageWriter::new(*theme, width);
    let mut below = Rect::new(0, 2, area.width, area.height - 3);
    if view.shows_help {
        for KeyBinding { shown, does, .. } in
            all_key_bindings().filter(|binding| binding.applies_to_cluster_list())
        {
            page.push_field(shown, does, None);
        }
    } else if let Some(index) = view.shown.get(view.cursor) {
        draw_cluster_table(
            view,
            theme,
            Rect {
                height: below.height - VERDICT_LINES - 1,
                ..below
            },
            buffer,
        );
        let cluster = &view.fleet.rows[*index];
        page.push_text(
            &row::human_readable_cluster_line(cluster),
            Some(Paint::of_verdict(row::verdict_for_sign_and_color(cluster))),
        );
        (below.y, below.height) = (below.bottom() - VERDICT_LINES, VERDICT_LINES);
        page.lines.truncate(usize::from(VERDICT_LINES));
    } else {
        page.push_text("no cluster matches (Esc shows all)", Some(Paint::Faint));
    }
    Page::new(page.lines, 0).draw(below, buffer, theme);
}

fn draw_cluster_table(view: &ClustersView<'_>, theme: &Theme, area: Rect, buffer: &mut Buffer) {
    let dots = theme.utf8_or_ascii("…", "...");
    let cell =
        |index: usize, column: ClusterListColumn| theme.mask_and_escape(&view.cells[index][column as usize]);
    let layout = ClusterListLayout::fit_to_terminal(view.fleet, usize::from(area.width) - 2, dots, cell);
    let columns = || layout.columns.iter().copied();
    let heads = columns().map(|(column, width)| ((column.heading().to_owned(), Some(Paint::Faint)), width));
    draw_table_line(theme, (2, area.y), buffer, Style::new(), (GAP, heads));
    let visible = visible_rows(view.shown.len(), view.cursor, usize::from(area.height) - 1);
    for (y, position) in (area.y + 1..).zip(visible) {
        let index = view.shown[position];
        let mut style = Style::new();
        if position == view.cursor {
            style = style.add_modifier(Modifier::REVERSED);
            buffer.set_style(Rect { y, height: 1, ..area }, style);
            buffer.set_stringn(0, y, theme.utf8_or_ascii("▸", ">"), 1, style);
        }
        let paint = Paint::of_verdict(row::verdict_for_sign_and_color(&view.fleet.rows[index]));
        let cells = columns().map(|(column, width)| {
            let cell = match column {
                ClusterListColumn::Cluster => layout.names[index].clone(),
                _ => shorten_in_middle(cell(index, column), width, dots),
            };
            (
                (cell, (column == ClusterListColumn::Verdict).then_some(paint)),
                width,
            )
        });
        draw_table_line(theme, (2, y), buffer, style, (GAP, cells));
    }
}
