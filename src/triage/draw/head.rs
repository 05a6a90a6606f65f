//! The top lines: the verdict, the target, the panes, and a description of the list.

use std::fmt::Write as _;

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;
use ratatui::style::Modifier;
use ratatui::text::{Line, Span};

use super::{DrawContext, Theme, cells};
use crate::render::fleet::names;
use crate::render::terminal_style::Paint;
use crate::render::{node_rows, sentences, sign_of_headline};
use crate::report::{Judgement, Mode, Report, Verdict};
use crate::triage::progress::NodeChanges;
use crate::triage::rows::{self, ListRows};
use crate::triage::state::{Freshness, Screen, Tab, ViewState};
use crate::triage::tables::KubeletAndProxyVersions;

pub(super) fn draw_header(view: &DrawContext<'_>, area: Rect, buffer: &mut Buffer) {
    let width = usize::from(area.width);
    let below = [
        target_and_status_header_line(view, width),
        pane_tabs_line(view, width),
        breadcrumb_and_filter_line(view, width),
    ];
    for (y, line) in (area.y..).zip(verdict_lines(view, area).into_iter().chain(below)) {
        buffer.set_line(area.x, y, &line, area.width);
    }
}

/// The verdict, wrapped. It is cut only where it would take more than a fifth of the screen.
pub(super) fn verdict_lines(view: &DrawContext<'_>, area: Rect) -> Vec<Line<'static>> {
    let (theme, report) = (&view.theme, &view.tables.report);
    let (headline, below) = sentences::headline_and_overflow_lines(report);
    let (text, paint) = if view.state.shows_hypothetical_cluster() {
        // A what-if gets neither the sign nor the colour of a real verdict.
        (what_if_verdict_line(view), Paint::Newer)
    } else if theme.can_show_utf8() {
        let text = format!("{} {headline}", sign_of_headline(report));
        (text, Paint::of_headline(report))
    } else {
        (headline, Paint::of_headline(report))
    };
    let (width, most) = (usize::from(area.width), usize::from(area.height / 5).max(1));
    let mut wrapped = theme.escape_and_wrap(&text, width);
    if !below.is_empty() && !view.state.shows_hypothetical_cluster() {
        // Without a line of their own, these clauses continue the verdict.
        let separator = if wrapped.lines().count() < most { "" } else { ";" };
        wrapped = format!(
            "{wrapped}{separator}\n  {}",
            theme.clip(&theme.mask_and_escape(&below.join("; ")), width.saturating_sub(2))
        );
    }
    let mut lines: Vec<String> = wrapped.splitn(most, '\n').map(str::to_owned).collect();
    if let Some(last) = lines.last_mut() {
        *last = theme.clip(&last.replace("\n ", ""), width);
    }
    let styled = |line| Line::from(Span::styled(line, theme.style_for(Some(paint))));
    lines.into_iter().map(styled).collect()
}

/// The verdict and the description of the cluster, which stay on the terminal after the view closes.
pub(in crate::triage) fn verdict_to_print_on_exit(
    report: &Judgement,
    state: &ViewState,
    theme: &Theme,
) -> String {
    let (headline, below) = sentences::headline_and_overflow_lines(report);
    let lines = [headline].into_iter().chain(below);
    let lines = lines
        .chain([sentences::cluster_summary_line_parts(report).join(" · ")])
        .chain(stale_data_notice(state));
    let lines = lines.map(|line| theme.escape_and_wrap(&line, usize::from(state.size.0)) + "\n");
    lines.collect()
}

fn stale_data_notice(state: &ViewState) -> Option<String> {
    let Freshness::Stale { seconds, why } = &state.freshness else {
        return None;
    };
    let since = sentences::age_phrase(i64::try_from(*seconds).unwrap_or(i64::MAX));
    Some(format!("STALE, last read {since}: {why}"))
}

/// The verdict line for a cluster that is shown with what-ifs or after previewed plan steps. It begins with "WOULD BE",
/// because a narrow screen cuts the rest.
fn what_if_verdict_line(view: &DrawContext<'_>) -> String {
    let report = &view.tables.report;
    if view.state.previewed_steps == 0 && report.reached().is_none() {
        // The first line of a what-if has the difference from today.
        return format!("WOULD BE {}", sentences::headline(report));
    }
    let verdict = match (&report.target, report.verdict, report.in_policy) {
        (Some(_), Verdict::Ready, _) => "READY",
        (Some(_), Verdict::Blocked, _) => "BLOCKED",
        (Some(_), Verdict::Unknown, _) | (None, _, None) => "UNKNOWN",
        (None, _, Some(true)) => "IN POLICY",
        (None, _, Some(false)) => "OUT OF POLICY",
    };
    let mut line = format!(
        "WOULD BE {verdict} {}",
        describe_what_ifs_and_previewed_steps(view.state)
    );
    let out = report.out_today.nodes.len();
    if report.target.is_some() && out > 0 {
        let _ = write!(
            line,
            ", with {} out of policy",
            sentences::count_with_noun(out, "node")
        );
    }
    line
}

/// How the cluster that is shown differs from the real one: "after step 2", "if pool/gpu ran 1.35", or both.
pub(super) fn describe_what_ifs_and_previewed_steps(state: &ViewState) -> String {
    let after = (state.previewed_steps > 0).then(|| format!("after step {}", state.previewed_steps));
    let marks = state
        .what_ifs
        .iter()
        .map(|mark| format!("{} ran {}", mark.what, mark.minor));
    let marks: Vec<String> = marks.collect();
    let given = (!marks.is_empty()).then(|| format!("if {}", marks.join(" and ")));
    after.into_iter().chain(given).collect::<Vec<_>>().join(", ")
}

fn target_and_status_header_line(view: &DrawContext<'_>, width: usize) -> Line<'static> {
    let theme = &view.theme;
    let asked = view
        .base
        .report
        .target
        .as_ref()
        .map(|target| target.text.as_str());
    let target = asked.or(view.base.report.reached()).unwrap_or("none (today)");
    let mut spans = vec![
        theme.escaped_span("target ", Some(Paint::Faint)),
        Span::raw(format!("{} ", theme.utf8_or_ascii("◂", "<"))),
        theme.escaped_span(target, Some(Paint::Strong)),
        Span::raw(format!(" {}", theme.utf8_or_ascii("▸", ">"))),
    ];
    let mut add = |text: &str, paint: Paint| {
        spans.push(Span::raw("  "));
        spans.push(theme.escaped_span(text, Some(paint)));
    };
    if let Some(stale) = stale_data_notice(view.state) {
        add(&stale, Paint::Bad);
    }
    let steps = view
        .base
        .report
        .plan_including_patch_steps()
        .map_or(0, |plan| plan.steps.len());
    if view.state.previewed_steps > 0 {
        add(
            &format!("AFTER STEP {} of {steps}", view.state.previewed_steps),
            Paint::Newer,
        );
    }
    for impossible in sentences::warnings_for_too_new_assumptions(&view.base.report) {
        add(&impossible, Paint::Bad);
    }
    let marks = view.state.what_ifs.len();
    if marks > 0 {
        add(
            &format!(
                "{} (a lists, u undoes)",
                sentences::count_with_noun(marks, "what-if")
            ),
            Paint::Newer,
        );
    }
    if !view.tables.report.excluded.is_empty() {
        add("some nodes excluded", Paint::Newer);
    }
    if view.state.freshness == Freshness::Followed {
        add(
            if view.state.is_polled {
                "live (polling)"
            } else {
                "live"
            },
            Paint::Good,
        );
    }
    let total = view.state.progress.as_ref().map(|progress| progress.total);
    if let Some(roll) = total.filter(|roll| *roll != NodeChanges::default()) {
        add(
            &roll.summary_text(),
            if roll.has_node_joined_out_of_policy() {
                Paint::Bad
            } else {
                Paint::Strong
            },
        );
    }
    let room = width.saturating_sub(spans.iter().map(Span::width).sum::<usize>() + 2);
    spans.extend([
        Span::raw("  "),
        theme.escaped_span(&shortened_cluster_name(view, room), Some(Paint::Faint)),
    ]);
    Line::from(spans)
}

/// The name of the cluster, shortened as in the list of clusters.
fn shortened_cluster_name(view: &DrawContext<'_>, width: usize) -> String {
    let source = &view.base.report.source;
    let own = match source.mode {
        Mode::Example => "built-in example",
        Mode::Live | Mode::Files => source.cluster(),
    };
    let mut all: Vec<&str> = view.state.fleet.iter().map(String::as_str).collect();
    let place = all.iter().position(|name| *name == own).unwrap_or_else(|| {
        all.push(own);
        all.len() - 1
    });
    let all: Vec<String> = all
        .into_iter()
        .map(|name| view.theme.mask_and_escape(name))
        .collect();
    names::shorten_names_to_width(&all, width, view.theme.utf8_or_ascii("…", "...")).swap_remove(place)
}

fn pane_tabs_line(view: &DrawContext<'_>, width: usize) -> Line<'static> {
    let gaps = view.tables.report.not_assessed.len();
    let is_narrow = width < 70;
    let mut spans = Vec::new();
    for tab in Tab::ALL {
        let count = if tab == Tab::NotAssessed && gaps > 0 {
            format!(" ({gaps})")
        } else {
            String::new()
        };
        let name = match tab {
            Tab::ControlPlane if is_narrow => "Control",
            Tab::NotAssessed if is_narrow => "Gaps",
            tab => tab.name(),
        };
        let text = format!(" {} {name}{count} ", tab.position_in_tab_bar() + 1);
        let style = if tab == view.state.tab {
            view.theme
                .style_for(Some(Paint::Strong))
                .add_modifier(Modifier::REVERSED)
        } else {
            view.theme.faint_style()
        };
        spans.push(Span::styled(text, style));
    }
    Line::from(spans)
}

/// The header line above the list: the path of opened screens, the number of rows, the filters and the sort order.
fn breadcrumb_and_filter_line(view: &DrawContext<'_>, width: usize) -> Line<'static> {
    let state = view.state;
    let mut parts = Vec::new();
    for level in state.screen_stack_of_current_tab() {
        parts.push(match &level.screen {
            Screen::Pools => "pools".to_owned(),
            Screen::Versions(pool) => {
                format!("pool {}", pool.as_deref().unwrap_or(view.tables.no_pool_label))
            }
            Screen::Nodes(None) => "all nodes".to_owned(),
            Screen::Nodes(Some((_, KubeletAndProxyVersions { kubelet, kube_proxy }))) => {
                format!("kubelet {kubelet}, kube-proxy {kube_proxy}")
            }
            Screen::Plan => view
                .base
                .report
                .plan_including_patch_steps()
                .map_or("plan".to_owned(), sentences::upgrade_counts_text),
            Screen::ControlPlane => control_plane_summary(&view.tables.report),
            Screen::NotAssessed => "not assessed".to_owned(),
            Screen::Detail => {
                let row = state.visible_list_screen().cursor;
                view.rows
                    .stable_row_key(view.tables, row)
                    .unwrap_or_else(|| format!("row {}", row + 1))
            }
        });
    }
    let mut text = parts.join(view.theme.utf8_or_ascii(" › ", " > "));
    let all = match view.rows {
        ListRows::Pools(_) => Some((view.tables.pools.len(), "pool")),
        ListRows::Nodes(_) if state.visible_list_screen().screen == Screen::Nodes(None) => {
            Some((view.tables.report.nodes.len(), "node"))
        }
        ListRows::Nodes(rows) => Some((rows.len(), "node")),
        _ => None,
    };
    if let Some((all, noun)) = all {
        let shown = view.rows.len();
        text.push_str(" · ");
        text.push_str(&if shown == all {
            sentences::count_with_noun(all, noun)
        } else {
            sentences::of(shown, all, noun)
        });
    }
    if state.only_problems {
        text.push_str(" · only problems");
    }
    if !state.filter.is_empty() {
        let _ = write!(text, " · filter \"{}\"", state.filter);
    }
    if !state.selected.is_empty() {
        let _ = write!(
            text,
            " · {} selected",
            sentences::with_thousands_separators(state.selected.len())
        );
    }
    let screen = &state.visible_list_screen().screen;
    if let Some(sort) = rows::sort_order_index_of_screen(screen).and_then(|place| state.sorts[place]) {
        let way = if sort.descending { " (descending)" } else { "" };
        let _ = write!(text, " · by {}{way}", cells::column_heading(sort.column, view));
    }
    let text = view.theme.clip(&view.theme.mask_and_escape(&text), width);
    Line::from(Span::styled(text, view.theme.style_for(Some(Paint::Strong))))
}

fn control_plane_summary(report: &Report) -> String {
    let plane = &report.control_plane;
    let span = sentences::minor_range_text(plane.oldest, plane.newest)
        .unwrap_or_else(|| "version unknown".to_owned());
    let live = match (&plane.answers, plane.running) {
        (Some(answers), _) => format!(" · {answers}"),
        (None, Some(running)) => format!(
            " · {} live",
            sentences::count_with_noun(running, "kube-apiserver")
        ),
        (None, None) => String::new(),
    };
    format!(
        "control plane {span}{live} · policy {} · {}",
        report.policy.name,
        node_rows::current_version_column_heading(report)
    )
}
