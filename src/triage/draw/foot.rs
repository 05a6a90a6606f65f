//! The bottom lines: the legend or a warning, and the keys of the pane, the filter or a message.

use std::collections::BTreeSet;

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;
use ratatui::text::Line;
use unicode_width::UnicodeWidthStr as _;

use super::DrawContext;
use crate::render::node_rows;
use crate::render::terminal_style::Paint;
use crate::report::CellState;
use crate::triage::state::{Screen, Tab};

/// Draws the legend: the meaning of each symbol for a skew state in the lists, the worst first.
pub(super) fn draw_legend(view: &DrawContext<'_>, area: Rect, buffer: &mut Buffer) {
    let pools = view.tables.pools.iter().map(|pool| &pool.row);
    let worst = pools.flat_map(|pool| pool.hops.iter().copied().chain([pool.now]));
    let states: BTreeSet<CellState> = worst.chain([CellState::Ok, CellState::AtLimit]).collect();
    let entries = states.into_iter().filter_map(|state| {
        let (mark, meaning) = (
            view.theme.symbol_for_skew_state(state),
            node_rows::legend_text_of_state(state),
        );
        let mark =
            (mark != meaning).then(|| view.theme.escaped_span(mark, Some(Paint::of_skew_state(state))))?;
        Some([
            mark,
            view.theme
                .escaped_span(&format!(" {meaning}  "), Some(Paint::Faint)),
        ])
    });
    buffer.set_line(
        area.x,
        area.y,
        &entries.flatten().collect::<Line<'_>>(),
        area.width,
    );
}

/// Draws the reminder, shown after a command was copied, to do the runbook's "Before you start" checklist first. The view
/// does not have that checklist.
pub(super) fn draw_runbook_checklist_reminder(view: &DrawContext<'_>, area: Rect, buffer: &mut Buffer) {
    let text = "First do \"Before you start\" of -o runbook: a step can erase data";
    let text = view.theme.clip(text, usize::from(area.width));
    buffer.set_string(area.x, area.y, text, view.theme.style_for(Some(Paint::Limit)));
}

pub(super) fn draw_footer(view: &DrawContext<'_>, area: Rect, buffer: &mut Buffer) {
    let width = usize::from(area.width);
    let y = area.bottom() - 1;
    let state = view.state;
    let theme = &view.theme;
    if state.is_filtering {
        let cursor = theme.utf8_or_ascii("▏", "_");
        let shown = view.rows.len();
        let text = format!(
            "/{}{cursor}  ({shown} shown; Enter keeps, Esc clears)",
            theme.mask_and_escape(&state.filter)
        );
        buffer.set_stringn(area.x, y, text, width, theme.style_for(Some(Paint::Strong)));
        return;
    }
    if let Some(message) = &state.message {
        let paint = if message.is_error { Paint::Bad } else { Paint::Good };
        let text = theme.clip(&theme.mask_and_escape(&message.text), width);
        buffer.set_stringn(area.x, y, text, width, theme.style_for(Some(paint)));
        return;
    }
    // Help and quit are last, and always there.
    let size = |(key, hint): &KeyHint| key.width() + 1 + hint.len() + 2;
    let mut room = (width + 2).saturating_sub(HELP_AND_QUIT.iter().map(size).sum());
    let fits = |hint: &KeyHint| room.checked_sub(size(hint)).map(|left| room = left).is_some();
    let hints = footer_key_hints(view)
        .into_iter()
        .take_while(fits)
        .chain(HELP_AND_QUIT);
    let spans = hints.flat_map(|(key, hint)| {
        [
            theme.escaped_span(key, Some(Paint::Strong)),
            theme.escaped_span(&format!(" {hint}  "), Some(Paint::Faint)),
        ]
    });
    buffer.set_line(area.x, y, &spans.collect::<Line<'_>>(), area.width);
}

/// A key, and what it does.
type KeyHint = (&'static str, &'static str);

const HELP_AND_QUIT: [KeyHint; 2] = [("?", "help"), ("q", "quit")];

/// The keys that the footer suggests for the current screen, each with what it does, the most useful first.
fn footer_key_hints(view: &DrawContext<'_>) -> Vec<KeyHint> {
    let state = view.state;
    let (what_if, export) = (("w", "what if"), ("e", "export"));
    let target = (view.theme.utf8_or_ascii("◂▸", "</>"), "target");
    let (back, details, open) = (("Esc", "back"), ("i", "details"), ("Enter", "open"));
    let find = [
        ("/", "filter"),
        ("p", "problems"),
        ("s", "sort"),
        ("Space", "select"),
    ];
    let copy = match &state.visible_list_screen().screen {
        _ if !state.selected.is_empty() => ("y", "copy names"),
        Screen::Nodes(_) => ("y", "copy name"),
        Screen::Versions(_) => ("y", "copy names"),
        _ => ("y", "copy command"),
    };
    let own = match &state.top_screen().screen {
        Screen::Detail if state.tab == Tab::ControlPlane => vec![back, what_if],
        Screen::Detail => vec![back, copy, (view.theme.utf8_or_ascii("↑↓", "j/k"), "scroll")],
        Screen::Pools => [&[copy, what_if, target, export, open, details][..], &find].concat(),
        Screen::Nodes(None) => [
            &[find[0], details, what_if, export, find[3], copy, target][..],
            &find[1..3],
        ]
        .concat(),
        Screen::Versions(_) | Screen::Nodes(_) => vec![back, open, what_if, export, find[3], copy, target],
        Screen::Plan => vec![
            (view.theme.utf8_or_ascii("↑↓", "j/k"), "step"),
            details,
            copy,
            target,
            export,
        ],
        Screen::ControlPlane => vec![details, what_if, target, export],
        Screen::NotAssessed => vec![details, copy, export],
    };
    let undo = (!state.what_ifs.is_empty()).then_some(("u", "undo"));
    let rollout = (!state.selected.is_empty()).then_some(("r", "rollout file"));
    undo.into_iter().chain(rollout).chain(own).collect()
}
