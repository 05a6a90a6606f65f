//! Handles keys in dialogs: the help, lists, a minor, the name of a file.

use std::path::Path;

use crossterm::event::{KeyCode, KeyEvent};

use super::app::App;
use super::copy::SENT;
use super::host::{ViewBackend, WriteOutcome};
use super::keys::{self, Action};
use super::session::Effect;
use super::state::{Dialog, ExportContent};
use super::what_if::{WhatIf, format_as_assume_flags};
use crate::inventory::version::Minor;
use crate::policy::question::FURTHEST_TARGET;
use crate::render::Format;

/// Handles a key in the open dialog.
pub(super) fn handle_dialog_key<H: ViewBackend>(
    app: &mut App<H>,
    key: KeyEvent,
    action: Option<Action>,
) -> Effect {
    let Some(overlay) = app.state.overlay.take() else {
        return Effect::None;
    };
    let (kept, effect) = match overlay {
        Dialog::Help { scroll } => (help_dialog_after_key(scroll, action), Effect::None),
        Dialog::WhatIfList { cursor } => handle_what_if_list_key(app, cursor, key, action),
        Dialog::ExportFormat {
            cursor,
            is_hypothetical,
        } => {
            let is_switched = action == Some(Action::NextTab) && app.state.shows_hypothetical_cluster();
            (
                export_format_dialog_after_key(cursor, is_hypothetical != is_switched, action),
                Effect::None,
            )
        }
        Dialog::WhatIfMinor { of } => (handle_what_if_version_dialog_key(app, of, action), Effect::None),
        Dialog::ExportPath { what, text } => (handle_export_path_key(app, what, text, key), Effect::None),
        Dialog::ConfirmOverwrite { what, text } => {
            (handle_overwrite_prompt_key(app, what, text, key), Effect::None)
        }
    };
    app.state.overlay = kept;
    effect
}

fn help_dialog_after_key(scroll: usize, action: Option<Action>) -> Option<Dialog> {
    let last = keys::all_key_bindings().count();
    let scroll = match action {
        Some(Action::Up) => scroll.saturating_sub(1),
        Some(Action::Down) => scroll + 1,
        Some(Action::PageUp | Action::HalfUp) => scroll.saturating_sub(10),
        Some(Action::PageDown | Action::HalfDown) => scroll + 10,
        _ => return None,
    };
    Some(Dialog::Help {
        scroll: scroll.min(last),
    })
}

/// The cursor's position in a list of `item_count` items after an action such as Up or Down.
fn cursor_after_action(cursor: usize, item_count: usize, action: Option<Action>) -> usize {
    match action {
        Some(Action::Up) => cursor.saturating_sub(1),
        Some(Action::Down) => (cursor + 1).min(item_count.saturating_sub(1)),
        Some(Action::First) => 0,
        Some(Action::Last) => item_count.saturating_sub(1),
        _ => cursor,
    }
}

fn handle_what_if_list_key<H: ViewBackend>(
    app: &mut App<H>,
    cursor: usize,
    key: KeyEvent,
    action: Option<Action>,
) -> (Option<Dialog>, Effect) {
    match (action, key.code) {
        (Some(Action::Back | Action::ListWhatIfs | Action::Open | Action::Quit), _) => (None, Effect::None),
        (Some(Action::Yank), _) if !app.state.what_ifs.is_empty() => {
            let effect = copy_text_and_show_confirmation(app, format_as_assume_flags(&app.state.what_ifs));
            (None, effect)
        }
        (Some(Action::Undo), _) | (_, KeyCode::Char('d') | KeyCode::Delete) => {
            if cursor < app.state.what_ifs.len() {
                let mark = app.state.what_ifs.remove(cursor);
                if !app.try_reload_reports_or_show_error() {
                    app.state.what_ifs.insert(cursor, mark);
                }
            }
            let cursor = cursor.min(app.state.what_ifs.len().saturating_sub(1));
            (Some(Dialog::WhatIfList { cursor }), Effect::None)
        }
        _ => {
            let cursor = cursor_after_action(cursor, app.state.what_ifs.len(), action);
            (Some(Dialog::WhatIfList { cursor }), Effect::None)
        }
    }
}

fn export_format_dialog_after_key(
    cursor: usize,
    exports_what_if_cluster: bool,
    action: Option<Action>,
) -> Option<Dialog> {
    match action {
        Some(Action::Back | Action::Quit | Action::Export) => None,
        Some(Action::Open) => {
            let format = Format::ALL[cursor];
            Some(Dialog::ExportPath {
                what: ExportContent::Report {
                    format,
                    is_hypothetical: exports_what_if_cluster,
                },
                text: format!("skew.{}", file_extension(format)),
            })
        }
        _ => Some(Dialog::ExportFormat {
            cursor: cursor_after_action(cursor, Format::ALL.len(), action),
            is_hypothetical: exports_what_if_cluster,
        }),
    }
}

/// The file name extension of a format.
const fn file_extension(format: Format) -> &'static str {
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

fn handle_what_if_version_dialog_key<H: ViewBackend>(
    app: &mut App<H>,
    mut pending_what_if: WhatIf,
    action: Option<Action>,
) -> Option<Dialog> {
    let newest = app
        .base
        .report
        .control_plane
        .newest
        .unwrap_or(pending_what_if.minor);
    match action {
        Some(Action::Back | Action::Quit) => return None,
        Some(Action::Up | Action::TargetUp) => {
            pending_what_if.minor = pending_what_if.minor.next().min(newest.newer_by(FURTHEST_TARGET));
        }
        Some(Action::Down | Action::TargetDown) => {
            pending_what_if.minor = pending_what_if.minor.older_by(1).max(Minor::new(1));
        }
        Some(Action::Open) => {
            let text = format!(
                "what if: {} ran {} (u undoes it)",
                pending_what_if.what, pending_what_if.minor
            );
            app.state.what_ifs.push(pending_what_if);
            if app.try_reload_reports_or_show_error() {
                app.show_message(text);
            } else {
                app.state.what_ifs.pop();
            }
            return None;
        }
        _ => {}
    }
    Some(Dialog::WhatIfMinor { of: pending_what_if })
}

fn handle_export_path_key<H: ViewBackend>(
    app: &mut App<H>,
    content: ExportContent,
    mut typed_path: String,
    key: KeyEvent,
) -> Option<Dialog> {
    match key.code {
        KeyCode::Esc => return None,
        KeyCode::Enter if typed_path.trim().is_empty() => {}
        KeyCode::Enter => return export_or_return_retry_dialog(app, content, typed_path, false),
        _ => {
            keys::try_edit_text_with_key(&mut typed_path, key);
        }
    }
    Some(Dialog::ExportPath {
        what: content,
        text: typed_path,
    })
}

fn handle_overwrite_prompt_key<H: ViewBackend>(
    app: &mut App<H>,
    content: ExportContent,
    typed_path: String,
    key: KeyEvent,
) -> Option<Dialog> {
    match key.code {
        KeyCode::Char('y') => export_or_return_retry_dialog(app, content, typed_path, true),
        KeyCode::Char('n') | KeyCode::Esc => Some(Dialog::ExportPath {
            what: content,
            text: typed_path,
        }),
        _ => Some(Dialog::ConfirmOverwrite {
            what: content,
            text: typed_path,
        }),
    }
}

fn export_or_return_retry_dialog<H: ViewBackend>(
    app: &mut App<H>,
    content: ExportContent,
    typed_path: String,
    may_overwrite: bool,
) -> Option<Dialog> {
    let path = Path::new(typed_path.trim());
    let written = match content {
        ExportContent::Report {
            format,
            is_hypothetical,
        } => (app.report_to_export(is_hypothetical)).and_then(|tables| {
            app.host
                .export_report(&tables.report, format, path, may_overwrite)
        }),
        ExportContent::SelectedNodeNames => {
            let names: Vec<String> = app.state.selected.iter().cloned().collect();
            app.host.export_node_names(&names, path, may_overwrite)
        }
    };
    match written {
        Ok(WriteOutcome::Done) => {
            app.show_message(format!("written: {}", typed_path.trim()));
            None
        }
        Ok(WriteOutcome::Exists) => Some(Dialog::ConfirmOverwrite {
            what: content,
            text: typed_path,
        }),
        Err(why) => {
            app.show_error(why);
            Some(Dialog::ExportPath {
                what: content,
                text: typed_path,
            })
        }
    }
}

pub(super) fn copy_text_and_show_confirmation<H: ViewBackend>(app: &mut App<H>, text: String) -> Effect {
    let lines = text.lines().count();
    let what = match lines {
        1 => text.clone(),
        lines => crate::render::sentences::count_with_noun(lines, "line"),
    };
    app.show_message(format!("{SENT}: {what}"));
    Effect::Copy(text)
}
