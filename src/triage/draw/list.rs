//! Draws lists: the columns that fit, a heading, and the visible rows.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;
use ratatui::style::{Modifier, Style};

use super::columns::{ColumnSizing, IMPORTANT_PRIORITY, Text, draw_cells, fit_column_widths, visible_rows};
use super::{View, cells, detail};
use crate::render::terminal_style::Paint;
use crate::triage::rows::{Column, Rows, columns, sort_pools_as_in_real_cluster};
use crate::triage::state::Screen;

pub(super) fn draw_list(view: &View<'_>, area: Rect, buffer: &mut Buffer) {
    let screen = &view.state.visible_list_level().screen;
    let cursor = view.state.visible_list_level().cursor;
    if view.rows.len() == 0 {
        let text = view.theme.clip(
            &view.theme.printable(&empty_list_text(view)),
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
    let columns = columns(screen, view.tables);
    if columns.is_empty() {
        for (y, row) in (area.y..).zip(visible_rows(view.rows.len(), cursor, usize::from(area.height))) {
            let line = Rect { y, height: 1, ..area };
            draw_text_row(
                view,
                line,
                buffer,
                (row == cursor, false),
                &detail::row_text(view, row),
            );
        }
        return;
    }
    draw_table(view, area, buffer, (&columns, Some(cursor)), view.rows);
}

/// The text for an empty list.
fn empty_list_text(view: &View<'_>) -> String {
    let report = &view.base.report;
    match view.rows {
        Rows::Steps(_) => match report.no_plan {
            Some(why) => crate::render::sentences::no_plan_explanation(why).to_owned(),
            None => "no plan: choose a target with Right".to_owned(),
        },
        Rows::Gaps(_) => "everything was assessed".to_owned(),
        Rows::Instances(_) => "no instance of the control plane was seen".to_owned(),
        _ if report.nodes.is_empty() => "no node was read".to_owned(),
        _ => "no node matches (Esc shows all)".to_owned(),
    }
}

/// Draws the pools as they are after the walked steps, below the plan.
pub(super) fn draw_pools_below_plan(view: &View<'_>, area: Rect, buffer: &mut Buffer) {
    let title = match view.state.walk {
        0 if view.state.marks.is_empty() => "The pools as they are".to_owned(),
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
    sort_pools_as_in_real_cluster(&mut rows, view.state, view.tables);
    let rows = Rows::Pools(rows);
    let columns = columns(&Screen::Pools, view.tables);
    draw_table(view, below, buffer, (&columns, None), &rows);
}

fn draw_table(
    view: &View<'_>,
    area: Rect,
    buffer: &mut Buffer,
    (columns, cursor): (&[Column], Option<usize>),
    rows: &Rows,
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
            .filter(|(fit, width)| fit.keep >= IMPORTANT_PRIORITY && *width > 0)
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
    draw_cells(
        &view.theme,
        (area.x + 2, area.y),
        buffer,
        Style::new(),
        (gap, head),
    );
    let height = usize::from(area.height).saturating_sub(1);
    let seen = visible_rows(rows.len(), cursor.unwrap_or(0), height);
    for (y, row) in (area.y + 1..).zip(seen) {
        let is_here = cursor == Some(row);
        let style = if is_here {
            Style::new().add_modifier(Modifier::REVERSED)
        } else {
            Style::new()
        };
        if is_here {
            buffer.set_style(Rect { y, height: 1, ..area }, style);
            buffer.set_stringn(area.x, y, view.theme.utf8_or_ascii("▸", ">"), 1, style);
        }
        if cursor.is_some() && cells::is_selected(view, rows, row) {
            buffer.set_stringn(area.x + 1, y, view.theme.utf8_or_ascii("●", "*"), 1, style);
        }
        let texts = shown
            .iter()
            .map(|(column, width)| (cells::table_cell_text(view, rows, row, *column, *width), *width));
        draw_cells(&view.theme, (area.x + 2, y), buffer, style, (gap, texts));
    }
}

/// Draws a row that has a single text instead of columns.
fn draw_text_row(
    view: &View<'_>,
    area: Rect,
    buffer: &mut Buffer,
    (is_at_cursor, _): (bool, bool),
    (text, paint): &Text,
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
    let text = view.theme.clip(&view.theme.printable(text), width);
    buffer.set_stringn(area.x + 2, area.y, text, width, style);
}
