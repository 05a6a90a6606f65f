//! Divides the screen into its parts, and draws them.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;

use super::page::Page;
use super::theme::Theme;
use super::{detail, foot, head, list, overlay};
use crate::triage::rows::ListRows;
use crate::triage::state::{Screen, Tab, ViewState};
use crate::triage::tables::ReportTables;

pub(in crate::triage) struct DrawContext<'a> {
    /// The report with the versions that the user assumes, before any plan step is done. Its plan is the one that is
    /// shown.
    pub(in crate::triage) base: &'a ReportTables,
    /// The report on the real cluster, without the what-ifs.
    pub(in crate::triage) real: &'a ReportTables,
    /// The report whose nodes are shown: `base`, or the report on the cluster after the plan steps that the user
    /// previews.
    pub(in crate::triage) tables: &'a ReportTables,
    pub(in crate::triage) rows: &'a ListRows,
    pub(in crate::triage) state: &'a ViewState,
    pub(in crate::triage) theme: Theme,
}

/// The least terminal width at which the details are drawn beside a list without columns, instead of below it.
const MIN_WIDTH_FOR_DETAILS_BY_LIST: u16 = 120;
/// The least terminal width at which the details are drawn beside a table, instead of below it.
const MIN_WIDTH_FOR_DETAILS_BY_TABLE: u16 = 160;
/// The number of header lines between the verdict and the list: one each for the target, the tabs and the list's
/// description.
const HEAD_LINES: u16 = 3;
/// The least height of an area that is divided into a list and a part below it.
const MIN_SPLIT_HEIGHT: u16 = 12;
/// The number of lines that stay free for the details of one pool (why it blocks, and its command), even if the list of
/// blocking pools is long.
const POOL_DETAIL_LINES: u16 = 10;

struct ScreenAreas {
    list: Rect,
    detail: Option<Rect>,
    /// The area for the table of pools, which the Plan tab shows below its steps.
    under: Option<Rect>,
    /// The line above the last one: the legend, or the warning for a copied command.
    legend: Option<Rect>,
}

fn divide_screen(view: &DrawContext<'_>, area: Rect) -> ScreenAreas {
    let state = view.state;
    let head = HEAD_LINES + u16::try_from(head::verdict_lines(view, area).len()).unwrap_or(1);
    let is_detail = state.top_screen().screen == Screen::Detail;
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
    } else if area.width
        >= if is_table {
            MIN_WIDTH_FOR_DETAILS_BY_TABLE
        } else {
            MIN_WIDTH_FOR_DETAILS_BY_LIST
        }
    {
        let width = area.width * 58 / 100;
        let beside = Rect {
            x: body.x + width + 3,
            width: body.width - width - 3,
            ..body
        };
        (Rect { width, ..body }, Some(beside))
    } else if let Some(above) = list_height_above_details(view, body.height) {
        let (list, below) = split_into_top_and_bottom(body, above);
        // A line divides the list from the details.
        (list, Some(split_into_top_and_bottom(below, 1).1))
    } else {
        (body, None)
    };
    let mut under = None;
    if state.tab == Tab::Plan && list.height >= MIN_SPLIT_HEIGHT {
        let wanted = u16::try_from(view.rows.len() + 2).unwrap_or(u16::MAX);
        let (above, below) = split_into_top_and_bottom(list, wanted.min(list.height / 2));
        (list, under) = (above, Some(below));
    }
    ScreenAreas {
        list,
        detail,
        under,
        legend,
    }
}

/// The height of the list if the details are below it; `None` if there is no room for both.
fn list_height_above_details(view: &DrawContext<'_>, body_height: u16) -> Option<u16> {
    // A filter does not move the details, so all rows count.
    let (rows, share) = match &view.state.visible_list_screen().screen {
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

fn split_into_top_and_bottom(area: Rect, top_height: u16) -> (Rect, Rect) {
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

fn areas_for_current_terminal_size(view: &DrawContext<'_>) -> ScreenAreas {
    divide_screen(view, Rect::new(0, 0, view.state.size.0, view.state.size.1))
}

/// How many list rows, or lines of details, make one page for Page Up and Page Down.
pub(in crate::triage) fn rows_in_page(view: &DrawContext<'_>) -> usize {
    let places = areas_for_current_terminal_size(view);
    let scrolled = places
        .detail
        .filter(|_| view.state.top_screen().screen == Screen::Detail);
    usize::from(scrolled.unwrap_or(places.list).height.saturating_sub(1))
}

pub(in crate::triage) fn max_detail_scroll(view: &DrawContext<'_>) -> usize {
    let Some(area) = areas_for_current_terminal_size(view).detail else {
        return 0;
    };
    let lines = detail::details_of_row_at_cursor(view, usize::from(area.width))
        .lines
        .len();
    lines.saturating_sub(usize::from(area.height))
}

/// Draws the screen.
pub(in crate::triage) fn draw_whole_screen(view: &DrawContext<'_>, buffer: &mut Buffer) {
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
        list::draw_pool_table_below_plan(view, area, buffer);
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
        let page = detail::details_of_row_at_cursor(view, usize::from(area.width));
        let is_open = view.state.top_screen().screen == Screen::Detail;
        let (lines, hint) = if is_open {
            (page.lines, "")
        } else {
            (
                page.into_lines_keeping_command_visible(usize::from(area.height)),
                ": i shows all",
            )
        };
        Page::new(lines, view.state.top_screen().scroll)
            .with_overflow_hint(hint)
            .draw(area, buffer, &view.theme);
    }
    match places.legend {
        Some(area) if view.state.copies > 0 => foot::draw_runbook_checklist_reminder(view, area, buffer),
        Some(area) => foot::draw_legend(view, area, buffer),
        None => {}
    }
    foot::draw_footer(view, area, buffer);
    overlay::draw_open_dialog(view, area, buffer);
}
