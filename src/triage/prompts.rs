//! Handles keys in dialogs: the help, lists, a minor, the name of a file.

use std::path::Path;

use crossterm::event::{KeyCode, KeyEvent};

use super::app::App;
use super::copy::SENT;
use super::host::{Host, Written};
use super::keys::{self, Action};
use super::session::Effect;
use super::state::{Export, Overlay};
use super::what_if::{WhatIf, format_as_assume_flags};
use crate::inventory::version::Minor;
use crate::policy::question::FURTHEST_TARGET;
use crate::render::Format;

/// Handles a key in the open dialog.
pub(super) fn handle_dialog_key<H: Host>(app: &mut App<H>, key: KeyEvent, action: Option<Action>) -> Effect {
    let Some(overlay) = app.state.overlay.take() else {
        return Effect::None;
    };
    let (kept, effect) = match overlay {
        Overlay::Help { scroll } => (handle_help_key(scroll, action), Effect::None),
        Overlay::Marks { cursor } => handle_what_if_list_key(app, cursor, key, action),
        Overlay::Formats {
            cursor,
            is_hypothetical,
        } => {
            let is_switched = action == Some(Action::NextTab) && app.state.shows_hypothetical_cluster();
            (
                handle_export_format_key(cursor, is_hypothetical != is_switched, action),
                Effect::None,
            )
        }
        Overlay::Minor { of } => (handle_minor_dialog_key(app, of, action), Effect::None),
        Overlay::Path { what, text } => (handle_export_path_key(app, what, text, key), Effect::None),
        Overlay::Replace { what, text } => (handle_overwrite_prompt_key(app, what, text, key), Effect::None),
    };
    app.state.overlay = kept;
    effect
}

fn handle_help_key(scroll: usize, action: Option<Action>) -> Option<Overlay> {
    let last = keys::bindings().count();
    let scroll = match action {
        Some(Action::Up) => scroll.saturating_sub(1),
        Some(Action::Down) => scroll + 1,
        Some(Action::PageUp | Action::HalfUp) => scroll.saturating_sub(10),
        Some(Action::PageDown | Action::HalfDown) => scroll + 10,
        _ => return None,
    };
    Some(Overlay::Help {
        scroll: scroll.min(last),
    })
}

/// Moves the cursor in a list.
fn moved_cursor(cursor: usize, count: usize, action: Option<Action>) -> usize {
    match action {
        Some(Action::Up) => cursor.saturating_sub(1),
        Some(Action::Down) => (cursor + 1).min(count.saturating_sub(1)),
        Some(Action::First) => 0,
        Some(Action::Last) => count.saturating_sub(1),
        _ => cursor,
    }
}

fn handle_what_if_list_key<H: Host>(
    app: &mut App<H>,
    cursor: usize,
    key: KeyEvent,
    action: Option<Action>,
) -> (Option<Overlay>, Effect) {
    match (action, key.code) {
        (Some(Action::Back | Action::Marks | Action::Open | Action::Quit), _) => (None, Effect::None),
        (Some(Action::Yank), _) if !app.state.marks.is_empty() => {
            let effect = copy_with_message(app, format_as_assume_flags(&app.state.marks));
            (None, effect)
        }
        (Some(Action::Undo), _) | (_, KeyCode::Char('d') | KeyCode::Delete) => {
            if cursor < app.state.marks.len() {
                let mark = app.state.marks.remove(cursor);
                if !app.try_reload_reports() {
                    app.state.marks.insert(cursor, mark);
                }
            }
            let cursor = cursor.min(app.state.marks.len().saturating_sub(1));
            (Some(Overlay::Marks { cursor }), Effect::None)
        }
        _ => {
            let cursor = moved_cursor(cursor, app.state.marks.len(), action);
            (Some(Overlay::Marks { cursor }), Effect::None)
        }
    }
}

fn handle_export_format_key(cursor: usize, is_hypothetical: bool, action: Option<Action>) -> Option<Overlay> {
    match action {
        Some(Action::Back | Action::Quit | Action::Export) => None,
        Some(Action::Open) => {
            let format = Format::ALL[cursor];
            Some(Overlay::Path {
                what: Export::Report {
                    format,
                    is_hypothetical,
                },
                text: format!("skew.{}", extension(format)),
            })
        }
        _ => Some(Overlay::Formats {
            cursor: moved_cursor(cursor, Format::ALL.len(), action),
            is_hypothetical,
        }),
    }
}

/// The file name extension of a format.
const fn extension(format: Format) -> &'static str {
    match format {
        Format::Table | Format::Wide | Format::Name => "txt",
        Format::Json => "json",
        Format::Yaml => "yaml",
        Format::Junit => "xml",
        Format::Sarif => "sarif",
        Format::Markdown | Format::Runbook => "md",
        Format::Csv => "csv",
        Format::Html => "html",
    }
}

fn handle_minor_dialog_key<H: Host>(
    app: &mut App<H>,
    mut of: WhatIf,
    action: Option<Action>,
) -> Option<Overlay> {
    let newest = app.base.report.control_plane.newest.unwrap_or(of.minor);
    match action {
        Some(Action::Back | Action::Quit) => return None,
        Some(Action::Up | Action::TargetUp) => {
            of.minor = of.minor.next().min(newest.newer_by(FURTHEST_TARGET));
        }
        Some(Action::Down | Action::TargetDown) => of.minor = of.minor.older_by(1).max(Minor::new(1)),
        Some(Action::Open) => {
            let text = format!("what if: {} ran {} (u undoes it)", of.what, of.minor);
            app.state.marks.push(of);
            if app.try_reload_reports() {
                app.show_message(text);
            } else {
                app.state.marks.pop();
            }
            return None;
        }
        _ => {}
    }
    Some(Overlay::Minor { of })
}

fn handle_export_path_key<H: Host>(
    app: &mut App<H>,
    what: Export,
    mut text: String,
    key: KeyEvent,
) -> Option<Overlay> {
    match key.code {
        KeyCode::Esc => return None,
        KeyCode::Enter if text.trim().is_empty() => {}
        KeyCode::Enter => return write_export(app, what, text, false),
        _ => {
            keys::try_edit_text_with_key(&mut text, key);
        }
    }
    Some(Overlay::Path { what, text })
}

fn handle_overwrite_prompt_key<H: Host>(
    app: &mut App<H>,
    what: Export,
    text: String,
    key: KeyEvent,
) -> Option<Overlay> {
    match key.code {
        KeyCode::Char('y') => write_export(app, what, text, true),
        KeyCode::Char('n') | KeyCode::Esc => Some(Overlay::Path { what, text }),
        _ => Some(Overlay::Replace { what, text }),
    }
}

fn write_export<H: Host>(app: &mut App<H>, what: Export, text: String, replace: bool) -> Option<Overlay> {
    let path = Path::new(text.trim());
    let written = match what {
        Export::Report {
            format,
            is_hypothetical,
        } => (app.report_to_export(is_hypothetical))
            .and_then(|tables| app.host.export(&tables.report, format, path, replace)),
        Export::Selected => {
            let names: Vec<String> = app.state.selected.iter().cloned().collect();
            app.host.export_names(&names, path, replace)
        }
    };
    match written {
        Ok(Written::Done) => {
            app.show_message(format!("written: {}", text.trim()));
            None
        }
        Ok(Written::Exists) => Some(Overlay::Replace { what, text }),
        Err(why) => {
            app.show_error(why);
            Some(Overlay::Path { what, text })
        }
    }
}

pub(super) fn copy_with_message<H: Host>(app: &mut App<H>, text: String) -> Effect {
    let lines = text.lines().count();
    let what = match lines {
        1 => text.clone(),
        lines => crate::render::sentences::count(lines, "line"),
    };
    app.show_message(format!("{SENT}: {what}"));
    Effect::Copy(text)
}
