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
    /// The report on the real cluster, without the what-ifs.
    pub(in crate::triage) real: &'a Tables,
    /// The report whose nodes are shown: `base`, or the report after the walked steps.
    pub(in crate::triage) tables: &'a Tables,
    pub(in crate::triage) rows: &'a Rows,
    pub(in crate::triage) state: &'a State,
    pub(in crate::triage) theme: Theme,
}

/// The least widths at which details are drawn beside a list of texts (`TWO_PANES`) and beside a table
/// (`TWO_WIDE_PANES`). Otherwise they are below it.
const TWO_PANES: u16 = 120;
const TWO_WIDE_PANES: u16 = 160;
/// The number of lines between the verdict and the list: target, panes and description.
const HEAD_LINES: u16 = 3;
/// The least height of an area that is divided into a list and a part below it.
const MIN_SPLIT_HEIGHT: u16 = 12;
/// The number of lines that a long list of blocking pools leaves free for the reason and the command of one pool.
const POOL_DETAIL_LINES: u16 = 10;

struct Areas {
    list: Rect,
    detail: Option<Rect>,
    /// The area of the pools, below the plan.
    under: Option<Rect>,
    /// The line above the last one: the legend, or the warning for a copied command.
    legend: Option<Rect>,
}

fn divide_screen(view: &View<'_>, area: Rect) -> Areas {
    let state = view.state;
    let head = HEAD_LINES + u16::try_from(head::verdict_lines(view, area).len()).unwrap_or(1);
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
        // The mouse selects whole rows, so nothing may be drawn beside a command.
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
        let (list, below) = split_vertically(body, above);
        // A line divides the list from the details.
        (list, Some(split_vertically(below, 1).1))
    } else {
        (body, None)
    };
    let mut under = None;
    if state.tab == Tab::Plan && list.height >= MIN_SPLIT_HEIGHT {
        let wanted = u16::try_from(view.rows.len() + 2).unwrap_or(u16::MAX);
        let (above, below) = split_vertically(list, wanted.min(list.height / 2));
        (list, under) = (above, Some(below));
    }
    Areas {
        list,
        detail,
        under,
        legend,
    }
}

/// The height of the list if the details are below it; `None` if there is no room for both.
fn height_above_details(view: &View<'_>, body_height: u16) -> Option<u16> {
    // A filter does not move the details, so all rows count.
    let (rows, share) = match &view.state.visible_list_level().screen {
        Screen::Plan => return None,
        Screen::Pools => {
            let blocking = view
                .tables
                .pools
                .iter()
                .filter(|pool| pool.why.involves_version_skew())
                .count();
            let needed = u16::try_from(blocking + 1).unwrap_or(u16::MAX);
            let share = needed.min(body_height.saturating_sub(POOL_DETAIL_LINES));
            (view.tables.pools.len(), share.max(body_height * 2 / 5))
        }
        // A long list of nodes needs a small screen for itself.
        Screen::Nodes(None) if body_height < 2 * MIN_SPLIT_HEIGHT => return None,
        Screen::Nodes(None) => (view.tables.report.nodes.len(), body_height * 3 / 5),
        _ => (view.rows.len(), body_height / 2),
    };
    let wanted = u16::try_from(rows + 1).unwrap_or(u16::MAX);
    (body_height >= MIN_SPLIT_HEIGHT && view.rows.len() > 0).then_some(wanted.min(share))
}

fn split_vertically(area: Rect, top_height: u16) -> (Rect, Rect) {
    let below = Rect {
        y: area.y + top_height,
        height: area.height - top_height,
        ..area
    };
    (
        Rect {
            height: top_height,
            ..area
        },
        below,
    )
}

fn current_areas(view: &View<'_>) -> Areas {
    divide_screen(view, Rect::new(0, 0, view.state.size.0, view.state.size.1))
}

/// How many rows or lines the keys for a page move over.
pub(in crate::triage) fn rows_in_page(view: &View<'_>) -> usize {
    let places = current_areas(view);
    let scrolled = places
        .detail
        .filter(|_| view.state.level().screen == Screen::Detail);
    usize::from(scrolled.unwrap_or(places.list).height.saturating_sub(1))
}

pub(in crate::triage) fn max_detail_scroll(view: &View<'_>) -> usize {
    let Some(area) = current_areas(view).detail else {
        return 0;
    };
    let lines = detail::details_page(view, usize::from(area.width)).lines.len();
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
    head::draw_header(view, area, buffer);
    let places = divide_screen(view, area);
    if places.list.height > 0 {
        list::draw_list(view, places.list, buffer);
    }
    if let Some(area) = places.under {
        list::draw_pools_below_plan(view, area, buffer);
    }
    if let Some(area) = places.detail {
        if area.y > places.list.y {
            let width = usize::from(area.width);
            let line = view.theme.utf8_or_ascii("─", "-").repeat(width);
            buffer.set_stringn(area.x, area.y - 1, line, width, view.theme.faint_style());
        } else if places.list.height > 0 {
            let line = view.theme.utf8_or_ascii("│", "|");
            for y in area.y..area.bottom() {
                buffer.set_stringn(area.x - 2, y, line, 1, view.theme.faint_style());
            }
        }
        let page = detail::details_page(view, usize::from(area.width));
        let is_open = view.state.level().screen == Screen::Detail;
        let (lines, hint) = if is_open {
            (page.lines, "")
        } else {
            (page.into_preview_lines(usize::from(area.height)), ": i shows all")
        };
        Page::new(lines, view.state.level().scroll)
            .with_hint(hint)
            .draw(area, buffer, &view.theme);
    }
    match places.legend {
        Some(area) if view.state.copies > 0 => foot::draw_checklist_warning(view, area, buffer),
        Some(area) => foot::draw_legend(view, area, buffer),
        None => {}
    }
    foot::draw_footer(view, area, buffer);
    overlay::draw_overlay(view, area, buffer);
}
