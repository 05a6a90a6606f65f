//! The top lines: the verdict, the target, the panes, and a description of the list.

use std::fmt::Write as _;

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;
use ratatui::style::Modifier;
use ratatui::text::{Line, Span};

use super::{Theme, View, cells};
use crate::render::fleet::names;
use crate::render::terminal_style::Paint;
use crate::render::{node_rows, sentences, sign_of_headline};
use crate::report::{Judgement, Mode, Report, Verdict};
use crate::triage::progress::Roll;
use crate::triage::rows::{self, Rows};
use crate::triage::state::{Freshness, Screen, State, Tab};

pub(super) fn draw(view: &View<'_>, area: Rect, buffer: &mut Buffer) {
    let width = usize::from(area.width);
    let below = [target(view, width), panes(view, width), list(view, width)];
    for (y, line) in (area.y..).zip(verdict(view, area).into_iter().chain(below)) {
        buffer.set_line(area.x, y, &line, area.width);
    }
}

/// The answer, wrapped. It is cut only where it would take more than a fifth of the screen.
pub(super) fn verdict(view: &View<'_>, area: Rect) -> Vec<Line<'static>> {
    let (theme, report) = (&view.theme, &view.tables.report);
    let (headline, below) = sentences::first_lines(report);
    let (text, paint) = if view.state.is_imagined() {
        // Neither the sign nor the colour of a real verdict.
        (imagined(view), Paint::Newer)
    } else if theme.is_utf8() {
        let text = format!("{} {headline}", sign_of_headline(report));
        (text, Paint::of_headline(report))
    } else {
        (headline, Paint::of_headline(report))
    };
    let (width, most) = (usize::from(area.width), usize::from(area.height / 5).max(1));
    let mut wrapped = theme.wrapped(&text, width);
    if !below.is_empty() && !view.state.is_imagined() {
        // Without a line of their own, these clauses continue the answer.
        let separator = if wrapped.lines().count() < most { "" } else { ";" };
        wrapped = format!(
            "{wrapped}{separator}\n  {}",
            theme.clip(&theme.plain(&below.join("; ")), width.saturating_sub(2))
        );
    }
    let mut lines: Vec<String> = wrapped.splitn(most, '\n').map(str::to_owned).collect();
    if let Some(last) = lines.last_mut() {
        *last = theme.clip(&last.replace("\n ", ""), width);
    }
    let styled = |line| Line::from(Span::styled(line, theme.ink(Some(paint))));
    lines.into_iter().map(styled).collect()
}

/// The answer and the cluster, for the terminal that the view leaves.
pub(in crate::triage) fn last_words(report: &Judgement, state: &State, theme: &Theme) -> String {
    let (headline, below) = sentences::first_lines(report);
    let lines = [headline].into_iter().chain(below);
    let lines = lines
        .chain([sentences::cluster_parts(report).join(" · ")])
        .chain(stale(state));
    let lines = lines.map(|line| theme.wrapped(&line, usize::from(state.size.0)) + "\n");
    lines.collect()
}

fn stale(state: &State) -> Option<String> {
    let Freshness::Stale { seconds, why } = &state.freshness else {
        return None;
    };
    let since = sentences::age(i64::try_from(*seconds).unwrap_or(i64::MAX));
    Some(format!("STALE, last read {since}: {why}"))
}

/// The first line about a cluster that is only imagined. Its first words say so, because a narrow screen cuts the rest.
fn imagined(view: &View<'_>) -> String {
    let report = &view.tables.report;
    if view.state.walk == 0 && report.reached().is_none() {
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
    let mut line = format!("WOULD BE {verdict} {}", condition(view.state));
    let out = report.out_today.nodes.len();
    if report.target.is_some() && out > 0 {
        let _ = write!(line, ", with {} out of policy", sentences::count(out, "node"));
    }
    line
}

/// What is imagined: "after step 2", "if pool/gpu ran 1.35", or both.
pub(super) fn condition(state: &State) -> String {
    let after = (state.walk > 0).then(|| format!("after step {}", state.walk));
    let marks = state
        .marks
        .iter()
        .map(|mark| format!("{} ran {}", mark.what, mark.minor));
    let marks: Vec<String> = marks.collect();
    let given = (!marks.is_empty()).then(|| format!("if {}", marks.join(" and ")));
    after.into_iter().chain(given).collect::<Vec<_>>().join(", ")
}

fn target(view: &View<'_>, width: usize) -> Line<'static> {
    let theme = &view.theme;
    let asked = view
        .base
        .report
        .target
        .as_ref()
        .map(|target| target.text.as_str());
    let target = asked.or(view.base.report.reached()).unwrap_or("none (today)");
    let mut spans = vec![
        theme.span("target ", Some(Paint::Faint)),
        Span::raw(format!("{} ", theme.or("◂", "<"))),
        theme.span(target, Some(Paint::Strong)),
        Span::raw(format!(" {}", theme.or("▸", ">"))),
    ];
    let mut add = |text: &str, paint: Paint| {
        spans.push(Span::raw("  "));
        spans.push(theme.span(text, Some(paint)));
    };
    if let Some(stale) = stale(view.state) {
        add(&stale, Paint::Bad);
    }
    let steps = view.base.report.whole_plan().map_or(0, |plan| plan.steps.len());
    if view.state.walk > 0 {
        add(
            &format!("AFTER STEP {} of {steps}", view.state.walk),
            Paint::Newer,
        );
    }
    for impossible in sentences::impossible_assumptions(&view.base.report) {
        add(&impossible, Paint::Bad);
    }
    let marks = view.state.marks.len();
    if marks > 0 {
        add(
            &format!("{} (a lists, u undoes)", sentences::count(marks, "what-if")),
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
    if let Some(roll) = total.filter(|roll| *roll != Roll::default()) {
        add(
            &roll.text(),
            if roll.is_problem() {
                Paint::Bad
            } else {
                Paint::Strong
            },
        );
    }
    let room = width.saturating_sub(spans.iter().map(Span::width).sum::<usize>() + 2);
    spans.extend([
        Span::raw("  "),
        theme.span(&cluster(view, room), Some(Paint::Faint)),
    ]);
    Line::from(spans)
}

/// The name of the cluster, shortened as in the list of clusters.
fn cluster(view: &View<'_>, width: usize) -> String {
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
    let all: Vec<String> = all.into_iter().map(|name| view.theme.plain(name)).collect();
    names::within(&all, width, view.theme.or("…", "...")).swap_remove(place)
}

fn panes(view: &View<'_>, width: usize) -> Line<'static> {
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
        let text = format!(" {} {name}{count} ", tab.index() + 1);
        let style = if tab == view.state.tab {
            view.theme
                .ink(Some(Paint::Strong))
                .add_modifier(Modifier::REVERSED)
        } else {
            view.theme.faint()
        };
        spans.push(Span::styled(text, style));
    }
    Line::from(spans)
}

/// Describes the list: the current place, the filters and the order.
fn list(view: &View<'_>, width: usize) -> Line<'static> {
    let state = view.state;
    let mut parts = Vec::new();
    for level in state.levels() {
        parts.push(match &level.screen {
            Screen::Pools => "pools".to_owned(),
            Screen::Versions(pool) => format!("pool {}", pool.as_deref().unwrap_or(view.tables.unpooled)),
            Screen::Nodes(None) => "all nodes".to_owned(),
            Screen::Nodes(Some((_, (kubelet, proxy)))) => format!("kubelet {kubelet}, kube-proxy {proxy}"),
            Screen::Plan => view
                .base
                .report
                .whole_plan()
                .map_or("plan".to_owned(), sentences::plan_counts),
            Screen::ControlPlane => control_plane(&view.tables.report),
            Screen::NotAssessed => "not assessed".to_owned(),
            Screen::Detail => {
                let row = state.list().cursor;
                view.rows
                    .key(view.tables, row)
                    .unwrap_or_else(|| format!("row {}", row + 1))
            }
        });
    }
    let mut text = parts.join(view.theme.or(" › ", " > "));
    let all = match view.rows {
        Rows::Pools(_) => Some((view.tables.pools.len(), "pool")),
        Rows::Nodes(_) if state.list().screen == Screen::Nodes(None) => {
            Some((view.tables.report.nodes.len(), "node"))
        }
        Rows::Nodes(rows) => Some((rows.len(), "node")),
        _ => None,
    };
    if let Some((all, noun)) = all {
        let shown = view.rows.len();
        text.push_str(" · ");
        text.push_str(&if shown == all {
            sentences::count(all, noun)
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
        let _ = write!(text, " · {} selected", sentences::thousands(state.selected.len()));
    }
    let screen = &state.list().screen;
    if let Some(sort) = rows::sort_place(screen).and_then(|place| state.sorts[place]) {
        let way = if sort.descending { " (descending)" } else { "" };
        let _ = write!(text, " · by {}{way}", cells::title(sort.column, view));
    }
    let text = view.theme.clip(&view.theme.plain(&text), width);
    Line::from(Span::styled(text, view.theme.ink(Some(Paint::Strong))))
}

fn control_plane(report: &Report) -> String {
    let plane = &report.control_plane;
    let span = sentences::span(plane.oldest, plane.newest).unwrap_or_else(|| "version unknown".to_owned());
    let live = match (&plane.answers, plane.running) {
        (Some(answers), _) => format!(" · {answers}"),
        (None, Some(running)) => format!(" · {} live", sentences::count(running, "kube-apiserver")),
        (None, None) => String::new(),
    };
    format!(
        "control plane {span}{live} · policy {} · {}",
        report.policy.name,
        node_rows::now_heading(report)
    )
}
