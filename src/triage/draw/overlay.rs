//! Draws the dialogs: the help, the assumptions, the formats, and the input of a minor or a file name.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;
use ratatui::style::Modifier;
use ratatui::text::{Line, Span};
use unicode_width::UnicodeWidthStr as _;

use super::View;
use super::page::{Page, PageWriter};
use crate::render::Format;
use crate::render::terminal_style::Paint;
use crate::triage::keys::{TASKS, bindings};
use crate::triage::state::{Export, Overlay};
use crate::triage::what_if::format_as_assume_flags;

const MAX_WIDTH: u16 = 76;

pub(super) fn draw_overlay(view: &View<'_>, area: Rect, buffer: &mut Buffer) {
    let Some(overlay) = &view.state.overlay else {
        return;
    };
    let width = area.width.saturating_sub(4).min(MAX_WIDTH);
    let inner = usize::from(width - 4);
    let mut scroll = 0;
    let (title, lines) = match overlay {
        Overlay::Help { scroll: at } => {
            scroll = *at;
            ("Keys: Down shows more, Esc closes", help_lines(view, inner))
        }
        Overlay::Marks { cursor } => {
            scroll = cursor.saturating_sub(4);
            (
                "What-ifs: u removes one, y copies the flags, Esc closes",
                what_if_lines(view, *cursor, inner),
            )
        }
        Overlay::Formats {
            cursor,
            is_hypothetical,
        } => {
            scroll = cursor.saturating_sub(4);
            (
                "Write the report as: Enter chooses, Esc closes",
                export_format_choice_lines(view, *cursor, *is_hypothetical),
            )
        }
        Overlay::Minor { of } => {
            let mut page = PageWriter::new(view.theme, inner);
            page.push_text(&format!("What if {} ran", of.what), None);
            page.push_line(vec![
                Span::raw(format!("  {} ", view.theme.utf8_or_ascii("◂", "<"))),
                view.theme.span(&of.minor.to_string(), Some(Paint::Strong)),
                Span::raw(format!(" {}", view.theme.utf8_or_ascii("▸", ">"))),
            ]);
            (
                "What if: Left and Right choose, Enter checks, Esc closes",
                page.lines,
            )
        }
        Overlay::Path { what, text } => {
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
        Overlay::Replace { text, .. } => {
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
    draw_frame(view, place, buffer, title);
    let inside = Rect {
        x: place.x + 2,
        y: place.y + 1,
        width: place.width - 4,
        height: place.height - 2,
    };
    Page::new(lines, scroll).draw(inside, buffer, &view.theme);
}

fn draw_frame(view: &View<'_>, place: Rect, buffer: &mut Buffer, title: &str) {
    let theme = &view.theme;
    let width = usize::from(place.width);
    let across = theme.utf8_or_ascii("─", "-").repeat(width - 2);
    let blank = " ".repeat(width - 2);
    let [side, top_left, top_right, bottom_left, bottom_right] = if theme.is_utf8() {
        ["│", "┌", "┐", "└", "┘"]
    } else {
        ["|", "+", "+", "+", "+"]
    };
    let style = ratatui::style::Style::new();
    for y in place.y..place.bottom() {
        let line = match y {
            y if y == place.y => format!("{top_left}{across}{top_right}"),
            y if y + 1 == place.bottom() => format!("{bottom_left}{across}{bottom_right}"),
            _ => format!("{side}{blank}{side}"),
        };
        for x in place.x..place.right() {
            buffer[(x, y)].reset();
        }
        buffer.set_stringn(place.x, y, line, width, style);
    }
    let title = theme.clip(&format!(" {title} "), width.saturating_sub(4));
    buffer.set_stringn(
        place.x + 2,
        place.y,
        title,
        width,
        theme.style_for(Some(Paint::Strong)),
    );
}

fn help_lines(view: &View<'_>, width: usize) -> Vec<Line<'static>> {
    let keys = bindings().map(|binding| binding.shown.width()).max().unwrap_or(0);
    let room = width.saturating_sub(keys + 4).max(10);
    let mut lines = Vec::new();
    for (task, bindings) in TASKS {
        lines.push(Line::from(view.theme.span(task, Some(Paint::Good))));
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
fn choice_line(view: &View<'_>, text: &str, is_at_cursor: bool) -> Line<'static> {
    let pointer = if is_at_cursor {
        view.theme.utf8_or_ascii("▸ ", "> ")
    } else {
        "  "
    };
    let line = Line::from(vec![Span::raw(pointer), Span::raw(view.theme.printable(text))]);
    if is_at_cursor {
        line.patch_style(Modifier::REVERSED)
    } else {
        line
    }
}

fn what_if_lines(view: &View<'_>, cursor: usize, width: usize) -> Vec<Line<'static>> {
    let marks = &view.state.marks;
    if marks.is_empty() {
        return vec![Line::from("none: w asks what if a row ran another minor")];
    }
    let list = marks.iter().enumerate();
    let mut lines: Vec<Line<'static>> = list
        .map(|(place, mark)| choice_line(view, &format!("{} = {}", mark.what, mark.minor), place == cursor))
        .collect();
    let mut page = PageWriter::new(view.theme, width);
    page.push_heading("the same as flags");
    page.push_text(&format_as_assume_flags(marks), None);
    lines.push(Line::default());
    lines.extend(page.lines);
    lines
}

fn export_format_choice_lines(view: &View<'_>, cursor: usize, is_hypothetical: bool) -> Vec<Line<'static>> {
    let list = Format::ALL.iter().enumerate();
    let list = list.map(|(place, format)| choice_line(view, format.name(), place == cursor));
    let which = view.state.shows_hypothetical_cluster().then(|| {
        let text = format!(
            "Tab switches: {}",
            describe_exported_cluster(view, is_hypothetical)
        );
        Line::from(view.theme.span(&text, Some(Paint::Newer)))
    });
    which.into_iter().chain(list).collect()
}

/// Describes which cluster an export is about: today's, or that with the what-ifs and walked steps.
fn describe_exported_cluster(view: &View<'_>, is_hypothetical: bool) -> String {
    if is_hypothetical {
        format!(
            "the cluster as it would be {}",
            super::head::what_if_condition(view.state)
        )
    } else {
        "today's cluster".to_owned()
    }
}

fn describe_export(what: Export, view: &View<'_>) -> String {
    match what {
        Export::Report {
            format,
            is_hypothetical,
        } => {
            format!(
                "{}, as {format}",
                describe_exported_cluster(view, is_hypothetical)
            )
        }
        Export::Selected => format!(
            "the names of {}, for --rollout-file",
            crate::render::sentences::count(view.state.selected.len(), "selected node")
        ),
    }
}
