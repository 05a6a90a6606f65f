//! Divides the screen into its parts, and draws them.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;

use super::page::Page;
use super::theme::Theme;
use super::{detail, foot, head, list, overlay};
use crate::triage::rows::Rows;
use crate::triage::state::{Screen, State, Tab};
use crate::triage::tables::Tables;

pub(in crate::triage) struct View<'a> {
    /// The report whose plan is shown.
    pub(in crate::triage) base: &'a Tables,
    /// The same without the what-ifs.
    pub(in crate::triage) real: &'a Tables,
    /// The report whose nodes are shown: the same, or that after some steps.
    pub(in crate::triage) tables: &'a Tables,
    pub(in crate::triage) rows: &'a Rows,
    pub(in crate::triage) state: &'a State,
    pub(in crate::triage) theme: Theme,
}

/// From these widths on, details are beside a list of texts, and beside a table. Otherwise they are below it.
const TWO_PANES: u16 = 120;
const TWO_WIDE_PANES: u16 = 160;
/// The lines between the verdict and the list: target, panes and description.
const HEAD: u16 = 3;
/// The list must have at least this height for something else below it.
const TWO_PARTS: u16 = 12;
/// The lines that blocking pools leave for the reason and the command of one of them.
const POOL_DETAILS: u16 = 10;

struct Places {
    list: Rect,
    detail: Option<Rect>,
    /// The pools below the plan.
    under: Option<Rect>,
    /// The line above the last one: the legend, or the warning for a copied command.
    legend: Option<Rect>,
}

fn places(view: &View<'_>, area: Rect) -> Places {
    let state = view.state;
    let head = HEAD + u16::try_from(head::verdict(view, area).len()).unwrap_or(1);
    let is_detail = state.level().screen == Screen::Detail;
    let is_table = matches!(state.tab, Tab::Pools | Tab::Nodes);
    let has_signs = (is_table || state.tab == Tab::Plan) && !is_detail;
    let legend =
        (has_signs && area.height >= head + 6 || state.copies > 0 && area.height >= head + 2).then(|| Rect {
            y: area.bottom() - 2,
            height: 1,
            ..area
        });
    let body = Rect {
        y: area.y + head.min(area.height),
        height: area.height.saturating_sub(head + 1 + u16::from(legend.is_some())),
        ..area
    };
    let (mut list, detail) = if is_detail {
        // The mouse selects whole rows, so nothing may stand beside a command.
        (Rect { height: 0, ..body }, Some(body))
    } else if area.width >= if is_table { TWO_WIDE_PANES } else { TWO_PANES } {
        let width = area.width * 58 / 100;
        let beside = Rect {
            x: body.x + width + 3,
            width: body.width - width - 3,
            ..body
        };
        (Rect { width, ..body }, Some(beside))
    } else if let Some(above) = height_above_details(view, body.height) {
        let (list, below) = split(body, above);
        // One line divides them.
        (list, Some(split(below, 1).1))
    } else {
        (body, None)
    };
    let mut under = None;
    if state.tab == Tab::Plan && list.height >= TWO_PARTS {
        let wanted = u16::try_from(view.rows.len() + 2).unwrap_or(u16::MAX);
        let (above, below) = split(list, wanted.min(list.height / 2));
        (list, under) = (above, Some(below));
    }
    Places {
        list,
        detail,
        under,
        legend,
    }
}

/// The lines of the list if the details are below it; `None` if there is no room for both.
fn height_above_details(view: &View<'_>, body: u16) -> Option<u16> {
    // A filter does not move the details, so all rows count.
    let (rows, share) = match &view.state.list().screen {
        Screen::Plan => return None,
        Screen::Pools => {
            let blocking = view.tables.pools.iter().filter(|pool| pool.why.is_skew()).count();
            let needed = u16::try_from(blocking + 1).unwrap_or(u16::MAX);
            let share = needed.min(body.saturating_sub(POOL_DETAILS));
            (view.tables.pools.len(), share.max(body * 2 / 5))
        }
        // A long list of nodes needs a small screen for itself.
        Screen::Nodes(None) if body < 2 * TWO_PARTS => return None,
        Screen::Nodes(None) => (view.tables.report.nodes.len(), body * 3 / 5),
        _ => (view.rows.len(), body / 2),
    };
    let wanted = u16::try_from(rows + 1).unwrap_or(u16::MAX);
    (body >= TWO_PARTS && view.rows.len() > 0).then_some(wanted.min(share))
}

fn split(area: Rect, above: u16) -> (Rect, Rect) {
    let below = Rect {
        y: area.y + above,
        height: area.height - above,
        ..area
    };
    (
        Rect {
            height: above,
            ..area
        },
        below,
    )
}

fn screen(view: &View<'_>) -> Places {
    places(view, Rect::new(0, 0, view.state.size.0, view.state.size.1))
}

/// How many rows or lines the keys for a page move over.
pub(in crate::triage) fn rows_shown(view: &View<'_>) -> usize {
    let places = screen(view);
    let scrolled = places
        .detail
        .filter(|_| view.state.level().screen == Screen::Detail);
    usize::from(scrolled.unwrap_or(places.list).height.saturating_sub(1))
}

pub(in crate::triage) fn last_scroll(view: &View<'_>) -> usize {
    let Some(area) = screen(view).detail else {
        return 0;
    };
    let lines = detail::page(view, usize::from(area.width)).lines.len();
    lines.saturating_sub(usize::from(area.height))
}

/// Draws the screen.
pub(in crate::triage) fn draw(view: &View<'_>, buffer: &mut Buffer) {
    let area = buffer.area;
    if area.width < 20 || area.height < 6 {
        buffer.set_stringn(
            0,
            0,
            "too small",
            usize::from(area.width),
            ratatui::style::Style::new(),
        );
        return;
    }
    head::draw(view, area, buffer);
    let places = places(view, area);
    if places.list.height > 0 {
        list::draw(view, places.list, buffer);
    }
    if let Some(area) = places.under {
        list::pools_after(view, area, buffer);
    }
    if let Some(area) = places.detail {
        if area.y > places.list.y {
            let width = usize::from(area.width);
            let line = view.theme.or("─", "-").repeat(width);
            buffer.set_stringn(area.x, area.y - 1, line, width, view.theme.faint());
        } else if places.list.height > 0 {
            let line = view.theme.or("│", "|");
            for y in area.y..area.bottom() {
                buffer.set_stringn(area.x - 2, y, line, 1, view.theme.faint());
            }
        }
        let page = detail::page(view, usize::from(area.width));
        let is_open = view.state.level().screen == Screen::Detail;
        let (lines, hint) = if is_open {
            (page.lines, "")
        } else {
            (page.preview(usize::from(area.height)), ": i shows all")
        };
        Page::new(lines, view.state.level().scroll)
            .hinting(hint)
            .draw(area, buffer, &view.theme);
    }
    match places.legend {
        Some(area) if view.state.copies > 0 => foot::checklist_first(view, area, buffer),
        Some(area) => foot::legend(view, area, buffer),
        None => {}
    }
    foot::draw(view, area, buffer);
    overlay::draw(view, area, buffer);
}
