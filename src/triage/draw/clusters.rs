//! Draws the list of many clusters, with the verdict line of one of them below it.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;
use ratatui::style::{Modifier, Style};

use super::columns::{draw_cells, visible_rows};
use super::page::{Page, PageWriter};
use super::theme::Theme;
use crate::render::fleet::columns::Column;
use crate::render::fleet::layout::{GAP, Layout};
use crate::render::fleet::row;
use crate::render::shortened::shortened;
use crate::render::terminal_style::Paint;
use crate::report::Mode;
use crate::report::fleet::Fleet;
use crate::triage::keys::{Binding, bindings};

/// The cells of a cluster, in the order of [`Column::ALL`].
pub(in crate::triage) type Cells = [String; Column::ALL.len()];

/// The number of lines for the verdict of the cluster under the cursor.
const VERDICT_LINES: u16 = 3;

pub(in crate::triage) struct ClustersView<'a> {
    pub(in crate::triage) fleet: &'a Fleet,
    pub(in crate::triage) cells: &'a [Cells],
    /// The indexes of the rows that pass the filter.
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
            theme.clip(&theme.printable(text), width),
            width,
            theme.style_for(Some(paint)),
        );
    };
    if area.width < 20 || area.height < VERDICT_LINES + 6 {
        return text(0, "too small", Paint::Faint);
    }
    text(0, &row::summary(view.fleet), Paint::Strong);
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
        for Binding { shown, does, .. } in bindings().filter(|binding| binding.applies_to_cluster_list()) {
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
            &row::line_for_people(cluster),
            Some(Paint::of_verdict(row::shown_verdict(cluster))),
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
    let cell = |index: usize, column: Column| theme.printable(&view.cells[index][column as usize]);
    let layout = Layout::of(view.fleet, usize::from(area.width) - 2, dots, cell);
    let columns = || layout.columns.iter().copied();
    let heads = columns().map(|(column, width)| ((column.head().to_owned(), Some(Paint::Faint)), width));
    draw_cells(theme, (2, area.y), buffer, Style::new(), (GAP, heads));
    let visible = visible_rows(view.shown.len(), view.cursor, usize::from(area.height) - 1);
    for (y, position) in (area.y + 1..).zip(visible) {
        let index = view.shown[position];
        let mut style = Style::new();
        if position == view.cursor {
            style = style.add_modifier(Modifier::REVERSED);
            buffer.set_style(Rect { y, height: 1, ..area }, style);
            buffer.set_stringn(0, y, theme.utf8_or_ascii("▸", ">"), 1, style);
        }
        let paint = Paint::of_verdict(row::shown_verdict(&view.fleet.rows[index]));
        let cells = columns().map(|(column, width)| {
            let cell = match column {
                Column::Cluster => layout.names[index].clone(),
                _ => shortened(cell(index, column), width, dots),
            };
            ((cell, (column == Column::Verdict).then_some(paint)), width)
        });
        draw_cells(theme, (2, y), buffer, style, (GAP, cells));
    }
}
