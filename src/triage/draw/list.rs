//! Draws lists: the columns that fit, a heading, and the visible rows.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;
use ratatui::style::{Modifier, Style};

use super::columns::{
    ColoredText, ColumnSizing, IMPORTANT_PRIORITY, draw_table_line, fit_column_widths, visible_rows,
};
use super::{DrawContext, cells, detail};
use crate::render::sentences;
use crate::render::terminal_style::Paint;
use crate::triage::rows::{Column, ListRows, sort_pools_in_real_cluster_order, table_columns_of_screen};
use crate::triage::state::Screen;

pub(super) fn draw_list(view: &DrawContext<'_>, area: Rect, buffer: &mut Buffer) {
    let screen = &view.state.visible_list_screen().screen;
    let cursor = view.state.visible_list_screen().cursor;
    if view.rows.len() == 0 {
        let text = view.theme.clip(
            &view.theme.mask_and_escape(&empty_list_text(view)),
            usize::from(area.width),
        );
        buffer.set_stringn(
            area.x,
            area.y,
            text,
            usize::from(area.width),
            view.theme.faint_style(),
        );
        return;
    }
    let columns = table_columns_of_screen(screen, view.tables);
    if columns.is_empty() {
        for (y, row) in (area.y..).zip(visible_rows(view.rows.len(), cursor, usize::from(area.height))) {
            let line = Rect { y, height: 1, ..area };
            draw_text_row(
                view,
                line,
                buffer,
                row == cursor,
                &detail::text_of_columnless_row(view, row),
            );
        }
        return;
    }
    draw_table(view, area, buffer, (&columns, Some(cursor)), view.rows);
}

/// The text for an empty list.
fn empty_list_text(view: &DrawContext<'_>) -> String {
    let report = &view.base.report;
    match view.rows {
        ListRows::Steps(_) => match report.no_plan {
            Some(why) => sentences::no_plan_explanation(why).to_owned(),
            None => "no plan: choose a target with Right".to_owned(),
        },
        ListRows::Gaps(_) => format!(
            "No gaps. {}",
            sentences::what_is_not_checked(report.lacks_drain_check)
        ),
        ListRows::Instances(_) => "no instance of the control plane was seen".to_owned(),
        _ if report.nodes.is_empty() => "no node was read".to_owned(),
        _ => "no node matches (Esc shows all)".to_owned(),
    }
}

/// Draws the table of pools below the plan, as they would be after the steps that the user previews.
pub(super) fn draw_pool_table_below_plan(view: &DrawContext<'_>, area: Rect, buffer: &mut Buffer) {
    let title = match view.state.previewed_steps {
        0 if view.state.what_ifs.is_empty() => "The pools as they are".to_owned(),
        0 => "The pools with the what-ifs".to_owned(),
        step => format!("The pools after step {step}"),
    };
    let width = usize::from(area.width);
    buffer.set_stringn(
        area.x,
        area.y,
        title,
        width,
        view.theme.style_for(Some(Paint::Strong)),
    );
    let below = Rect {
        y: area.y + 1,
        height: area.height - 1,
        ..area
    };
    let sizes = view.tables.pools.iter().map(|pool| pool.nodes.len());
    let mut rows: Vec<_> = sizes.enumerate().collect();
    sort_pools_in_real_cluster_order(&mut rows, view.state, view.tables);
    let rows = ListRows::Pools(rows);
    let columns = table_columns_of_screen(&Screen::Pools, view.tables);
    draw_table(view, below, buffer, (&columns, None), &rows);
}

fn draw_table(
    view: &DrawContext<'_>,
    area: Rect,
    buffer: &mut Buffer,
    (columns, cursor_row): (&[Column], Option<usize>),
    rows: &ListRows,
) {
    // Space for the glyphs of the cursor and the selection.
    const GUTTER: usize = 2;
    let room = usize::from(area.width).saturating_sub(GUTTER);
    let fits: Vec<ColumnSizing> = columns
        .iter()
        .map(|column| cells::column_width_and_priority(*column, view, columns))
        .collect();
    // The gaps become narrow before a column that matters is left out.
    let kept = |gap| {
        let widths = fit_column_widths(&fits, room, gap);
        fits.iter()
            .zip(widths)
            .filter(|(fit, width)| fit.priority >= IMPORTANT_PRIORITY && *width > 0)
            .count()
    };
    let gap = if kept(1) > kept(2) { 1 } else { 2 };
    let widths = fit_column_widths(&fits, room, gap);
    let shown: Vec<(Column, usize)> = columns
        .iter()
        .copied()
        .zip(widths)
        .filter(|(_, width)| *width > 0)
        .collect();
    let head = shown
        .iter()
        .map(|(column, width)| ((cells::column_heading(*column, view), Some(Paint::Faint)), *width));
    draw_table_line(
        &view.theme,
        (area.x + 2, area.y),
        buffer,
        Style::new(),
        (gap, head),
    );
    let height = usize::from(area.height).saturating_sub(1);
    let seen = visible_rows(rows.len(), cursor_row.unwrap_or(0), height);
    for (y, row) in (area.y + 1..).zip(seen) {
        let is_here = cursor_row == Some(row);
        let style = if is_here {
            Style::new().add_modifier(Modifier::REVERSED)
        } else {
            Style::new()
        };
        if is_here {
            buffer.set_style(Rect { y, height: 1, ..area }, style);
            buffer.set_stringn(area.x, y, view.theme.utf8_or_ascii("▸", ">"), 1, style);
        }
        if cursor_row.is_some() && cells::are_all_nodes_of_row_selected(view, rows, row) {
            buffer.set_stringn(area.x + 1, y, view.theme.utf8_or_ascii("●", "*"), 1, style);
        }
        let texts = shown
            .iter()
            .map(|(column, width)| (cells::table_cell_text(view, rows, row, *column, *width), *width));
        draw_table_line(&view.theme, (area.x + 2, y), buffer, style, (gap, texts));
    }
}

/// Draws a row that has a single text instead of columns.
fn draw_text_row(
    view: &DrawContext<'_>,
    area: Rect,
    buffer: &mut Buffer,
    is_at_cursor: bool,
    (text, paint): &ColoredText,
) {
    let style = if is_at_cursor {
        view.theme.style_for(*paint).add_modifier(Modifier::REVERSED)
    } else {
        view.theme.style_for(*paint)
    };
    let width = usize::from(area.width).saturating_sub(2);
    if is_at_cursor {
        buffer.set_style(area, style);
        buffer.set_stringn(area.x, area.y, view.theme.utf8_or_ascii("▸", ">"), 1, style);
    }
    let text = view.theme.clip(&view.theme.mask_and_escape(text), width);
    buffer.set_stringn(area.x + 2, area.y, text, width, style);
}
