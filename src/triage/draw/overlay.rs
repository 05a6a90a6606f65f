//! Draws the dialogs: the help, the assumptions, the formats, and the input of a minor or a file name.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;
use ratatui::style::Modifier;
use ratatui::text::{Line, Span};
use unicode_width::UnicodeWidthStr as _;

use super::DrawContext;
use super::page::{Page, PageWriter};
use crate::render::Format;
use crate::render::terminal_style::Paint;
use crate::triage::keys::{BINDINGS_BY_HELP_HEADING, all_key_bindings};
use crate::triage::state::{Dialog, ExportContent};
use crate::triage::what_if::format_as_assume_flags;

const MAX_WIDTH: u16 = 76;

pub(super) fn draw_open_dialog(view: &DrawContext<'_>, area: Rect, buffer: &mut Buffer) {
    let Some(overlay) = &view.state.overlay else {
        return;
    };
    let width = area.width.saturating_sub(4).min(MAX_WIDTH);
    let inner = usize::from(width - 4);
    let mut scroll = 0;
    let (title, lines) = match overlay {
        Dialog::Help { scroll: at } => {
            scroll = *at;
            ("Keys: Down shows more, Esc closes", help_lines(view, inner))
        }
        Dialog::WhatIfList { cursor } => {
            scroll = cursor.saturating_sub(4);
            (
                "What-ifs: u removes one, y copies the flags, Esc closes",
                what_if_list_dialog_lines(view, *cursor, inner),
            )
        }
        Dialog::ExportFormat {
            cursor,
            is_hypothetical,
        } => {
            scroll = cursor.saturating_sub(4);
            (
                "Write the report as: Enter chooses, Esc closes",
                export_format_choice_lines(view, *cursor, *is_hypothetical),
            )
        }
        Dialog::WhatIfMinor { of } => {
            let mut page = PageWriter::new(view.theme, inner);
            page.push_text(&format!("What if {} ran", of.what), None);
            page.push_line(vec![
                Span::raw(format!("  {} ", view.theme.utf8_or_ascii("◂", "<"))),
                view.theme
                    .escaped_span(&of.minor.to_string(), Some(Paint::Strong)),
                Span::raw(format!(" {}", view.theme.utf8_or_ascii("▸", ">"))),
            ]);
            (
                "What if: Left and Right choose, Enter checks, Esc closes",
                page.lines,
            )
        }
        Dialog::ExportPath { what, text } => {
            let mut page = PageWriter::new(view.theme, inner);
            page.push_text(&describe_export(*what, view), None);
            page.push_text(
                &format!("{text}{}", view.theme.utf8_or_ascii("▏", "_")),
                Some(Paint::Strong),
            );
            (
                "Write to a file: Enter writes, Ctrl-U clears, Esc closes",
                page.lines,
            )
        }
        Dialog::ConfirmOverwrite { text, .. } => {
            let mut page = PageWriter::new(view.theme, inner);
            page.push_text(
                &format!("{} exists. Replace it?", text.trim()),
                Some(Paint::Limit),
            );
            ("y replaces the file, n names another", page.lines)
        }
    };
    let height = u16::try_from(lines.len() + 2)
        .unwrap_or(u16::MAX)
        .min(area.height.saturating_sub(2));
    let place = Rect {
        x: area.x + (area.width - width) / 2,
        y: area.y + (area.height - height) / 2,
        width,
        height,
    };
    draw_dialog_border(view, place, buffer, title);
    let inside = Rect {
        x: place.x + 2,
        y: place.y + 1,
        width: place.width - 4,
        height: place.height - 2,
    };
    Page::new(lines, scroll).draw(inside, buffer, &view.theme);
}

fn draw_dialog_border(view: &DrawContext<'_>, area: Rect, buffer: &mut Buffer, title: &str) {
    let theme = &view.theme;
    let width = usize::from(area.width);
    let across = theme.utf8_or_ascii("─", "-").repeat(width - 2);
    let blank = " ".repeat(width - 2);
    let [side, top_left, top_right, bottom_left, bottom_right] = if theme.can_show_utf8() {
        ["│", "┌", "┐", "└", "┘"]
    } else {
        ["|", "+", "+", "+", "+"]
    };
    let style = ratatui::style::Style::new();
    for y in area.y..area.bottom() {
        let line = match y {
            y if y == area.y => format!("{top_left}{across}{top_right}"),
            y if y + 1 == area.bottom() => format!("{bottom_left}{across}{bottom_right}"),
            _ => format!("{side}{blank}{side}"),
        };
        for x in area.x..area.right() {
            buffer[(x, y)].reset();
        }
        buffer.set_stringn(area.x, y, line, width, style);
    }
    let title = theme.clip(&format!(" {title} "), width.saturating_sub(4));
    buffer.set_stringn(
        area.x + 2,
        area.y,
        title,
        width,
        theme.style_for(Some(Paint::Strong)),
    );
}

fn help_lines(view: &DrawContext<'_>, width: usize) -> Vec<Line<'static>> {
    let keys = all_key_bindings()
        .map(|binding| binding.shown.width())
        .max()
        .unwrap_or(0);
    let room = width.saturating_sub(keys + 4).max(10);
    let mut lines = Vec::new();
    for (task, bindings) in BINDINGS_BY_HELP_HEADING {
        lines.push(Line::from(view.theme.escaped_span(task, Some(Paint::Good))));
        for binding in bindings {
            for (place, part) in textwrap::wrap(binding.does, room).into_iter().enumerate() {
                let key = if place == 0 { binding.shown } else { "" };
                lines.push(Line::from(vec![
                    Span::styled(
                        format!("  {key:keys$}  "),
                        view.theme.style_for(Some(Paint::Strong)),
                    ),
                    Span::raw(part.into_owned()),
                ]));
            }
        }
    }
    lines
}

/// An item of a list in a dialog.
fn dialog_list_item_line(view: &DrawContext<'_>, text: &str, is_at_cursor: bool) -> Line<'static> {
    let pointer = if is_at_cursor {
        view.theme.utf8_or_ascii("▸ ", "> ")
    } else {
        "  "
    };
    let line = Line::from(vec![
        Span::raw(pointer),
        Span::raw(view.theme.mask_and_escape(text)),
    ]);
    if is_at_cursor {
        line.patch_style(Modifier::REVERSED)
    } else {
        line
    }
}

fn what_if_list_dialog_lines(view: &DrawContext<'_>, cursor: usize, width: usize) -> Vec<Line<'static>> {
    let marks = &view.state.what_ifs;
    if marks.is_empty() {
        return vec![Line::from("none: w asks what if a row ran another minor")];
    }
    let list = marks.iter().enumerate();
    let mut lines: Vec<Line<'static>> = list
        .map(|(place, mark)| {
            dialog_list_item_line(view, &format!("{} = {}", mark.what, mark.minor), place == cursor)
        })
        .collect();
    let mut page = PageWriter::new(view.theme, width);
    page.push_heading("the same as flags");
    page.push_text(&format_as_assume_flags(marks), None);
    lines.push(Line::default());
    lines.extend(page.lines);
    lines
}

fn export_format_choice_lines(
    view: &DrawContext<'_>,
    cursor: usize,
    exports_what_if_cluster: bool,
) -> Vec<Line<'static>> {
    let list = Format::ALL.iter().enumerate();
    let list = list.map(|(place, format)| dialog_list_item_line(view, format.name(), place == cursor));
    let which = view.state.shows_hypothetical_cluster().then(|| {
        let text = format!(
            "Tab switches: {}",
            describe_exported_cluster(view, exports_what_if_cluster)
        );
        Line::from(view.theme.escaped_span(&text, Some(Paint::Newer)))
    });
    which.into_iter().chain(list).collect()
}

/// Describes which cluster an export is about: the real one, or the one with the what-ifs and the previewed plan steps.
fn describe_exported_cluster(view: &DrawContext<'_>, exports_what_if_cluster: bool) -> String {
    if exports_what_if_cluster {
        format!(
            "the cluster as it would be {}",
            super::head::describe_what_ifs_and_previewed_steps(view.state)
        )
    } else {
        "today's cluster".to_owned()
    }
}

fn describe_export(content: ExportContent, view: &DrawContext<'_>) -> String {
    match content {
        ExportContent::Report {
            format,
            is_hypothetical,
        } => {
            format!(
                "{}, as {format}",
                describe_exported_cluster(view, is_hypothetical)
            )
        }
        ExportContent::SelectedNodeNames => format!(
            "the names of {}, for --rollout-file",
            crate::render::sentences::count_with_noun(view.state.selected.len(), "selected node")
        ),
    }
}
