//! The details of a pool, the most needed first: why it blocks, its step, its command, and then its state.

use std::collections::BTreeMap;

use super::findings::{with_accepted_suffix, write_findings_of_nodes, write_step_for_pool};
use super::page::PageWriter;
use super::{DrawContext, bars, detail};
use crate::inventory::component::Component;
use crate::inventory::version::Minor;
use crate::policy::rules::{Rule, post_upgrade};
use crate::render::terminal_style::Paint;
use crate::render::{node_rows, sentences};
use crate::report::{CellState, Evidence, FindingRow, Judgement, NodeRow, Report, Severity};
use crate::risks::Risk;
use crate::triage::tables::{MAX_NAMED, PoolSummary};
use crate::triage::work;

pub(super) fn write_pool_details(
    view: &DrawContext<'_>,
    pool: &PoolSummary,
    width: usize,
    page: &mut PageWriter,
) {
    let (row, report) = (&pool.row, &view.tables.report);
    page.push_heading(&pool_title(pool));
    let progress = view.state.progress.as_ref();
    if let Some(roll) = progress.and_then(|progress| progress.changes_in_pool(row.name.as_ref())) {
        let paint = if roll.has_node_joined_out_of_policy() {
            Paint::Bad
        } else {
            Paint::Good
        };
        page.push_text(&format!("since the start: {}", roll.summary_text()), Some(paint));
    }
    if !write_node_problems_if_any(view, &pool.nodes, true, page)
        && !write_control_plane_problems_if_any(report, pool, page)
    {
        page.push_field("why", &status_text_for_pool_without_findings(report, pool), None);
    }
    if let Some(moving) =
        node_rows::control_plane_kubelet_legend(pool.nodes.iter().map(|index| &report.nodes[*index]))
    {
        page.push_field("skew", &moving, None);
    }
    let names = || pool.nodes.iter().map(|index| &report.nodes[*index].name);
    let is_own = |risk: &&Risk| match &row.name {
        Some(name) => risk.pools().contains(name),
        None => names().any(|name| risk.nodes().contains(name)),
    };
    let risks: Vec<&Risk> = report.risks().iter().filter(is_own).collect();
    for risk in &risks {
        // After a walked step, the numbers of a risk's steps are not those of the list.
        let text = match view.state.previewed_steps {
            0 => sentences::risk::title_with_step_numbers(risk),
            _ => sentences::risk::title(risk),
        };
        page.push_field(
            "risk",
            &with_accepted_suffix(text, risk.is_accepted()),
            Some(Paint::Limit),
        );
    }
    match work::plan_step_reaching_assumed_version((view.real, view.base), pool, view.state) {
        Some(Ok(own)) => {
            page.push_field("what if", "to make it true:", Some(Paint::Newer));
            write_step_for_pool(view, &own, true, page);
        }
        Some(Err(why)) => page.push_field("what if", &why, Some(Paint::Newer)),
        None if view.base.report.target.is_none()
            && view.base.report.plan_including_patch_steps().is_none()
            && pool.why.involves_version_skew() =>
        {
            page.push_field("step", "Right chooses a target, and shows the plan", None);
        }
        None => {
            let steps = work::remaining_steps_for_pool(
                &view.base.report,
                row.name.as_deref(),
                view.state.previewed_steps,
            );
            for (place, own) in steps.enumerate() {
                write_step_for_pool(view, &own, place == 0, page);
            }
        }
    }
    for risk in risks {
        page.push_field("fix", &sentences::risk::remediation(risk), None);
    }
    write_pool_version_distribution(view, pool, width, page);
    page.push_heading("the worst node at each minor version");
    detail::write_worst_skew_state_per_minor(view, &pool.nodes, page);
    write_findings_of_nodes(view, &pool.nodes, page);
}

/// The heading of a pool's details: "pool gpu · 4 nodes · 1 NotReady"
fn pool_title(pool: &PoolSummary) -> String {
    let row = &pool.row;
    let states = [
        (row.cordoned, "cordoned"),
        (pool.not_ready, "NotReady"),
        (row.nodes - row.judged, "not checked"),
    ];
    let states = states.into_iter().filter(|(count, _)| *count > 0);
    let mut parts = vec![
        format!("pool {}", pool.name),
        sentences::count_with_noun(row.nodes, "node"),
    ];
    parts.extend(
        states.map(|(count, word)| format!("{} {word}", sentences::with_thousands_separators(count))),
    );
    parts.join(" · ")
}

/// Writes why these nodes hold up the upgrade, with their versions; returns whether anything was written.
/// `with_node_names` adds their names.
pub(super) fn write_node_problems_if_any(
    view: &DrawContext<'_>,
    node_indexes: &[usize],
    with_node_names: bool,
    page: &mut PageWriter,
) -> bool {
    let report = &view.tables.report;
    let on = |nodes: &[&str]| format!(" on {}", view.tables.short_node_names_or_count(nodes));
    let on = with_node_names.then_some(&on);
    let rows: Vec<&NodeRow> = node_indexes.iter().map(|index| &report.nodes[*index]).collect();
    let serious = report
        .findings
        .iter()
        .filter(|it| it.severity > Severity::Info && it.is_about_nodes());
    let own: Vec<FindingRow> = serious.filter_map(|finding| finding.of_nodes(&rows)).collect();
    let (pairs, mut others): (Vec<_>, Vec<_>) = own
        .iter()
        .partition(|it| matches!(it.evidence, Evidence::Pair(_)));
    others.sort_by_key(|finding| finding.rule.component);
    // A static kube-proxy of the kubelet's minor is upgraded with it, and would only repeat its line.
    let follows = |row: &NodeRow, proxy: &FindingRow| {
        let is_of_kubelet = |it: &FindingRow| {
            it.rule.component == Some(Component::Kubelet)
                && it.nodes.binary_search(&row.name).is_ok()
                && report.is_accepted_on(it, &row.name) == report.is_accepted_on(proxy, &row.name)
        };
        row.pair_distance == Some(0)
            && row.kube_proxy.iter().all(|proxy| proxy.workload.is_none())
            && own.iter().any(is_of_kubelet)
    };
    others.retain(|finding| {
        let mut named = rows
            .iter()
            .filter(|row| finding.nodes.binary_search(&row.name).is_ok());
        finding.rule.component != Some(Component::KubeProxy) || !named.all(|row| follows(row, finding))
    });
    let mut lines: Vec<(String, Severity)> = Vec::new();
    // The line of an accepted finding never replaces that of a finding that is not.
    let (accepted, open): (Vec<_>, Vec<_>) =
        own.iter().partition(|it| report.is_fully_covered_by_waivers(it));
    for finding in others {
        let is_accepted = report.is_fully_covered_by_waivers(finding);
        let alike = if is_accepted { &accepted } else { &open };
        let reasons = sentences::finding_reason_lines(report, finding, alike, on).into_iter();
        lines.extend(reasons.map(|reason| (with_accepted_suffix(reason, is_accepted), finding.severity)));
    }
    if report.target.is_none() {
        lines.extend(skew_warnings_for_next_minor(report, &rows, on).map(|line| (line, Severity::Warning)));
    }
    if pairs.len() <= MAX_NAMED {
        lines.extend(pairs.iter().map(|it| {
            (
                with_accepted_suffix(
                    sentences::title(&it.evidence),
                    report.is_fully_covered_by_waivers(it),
                ),
                it.severity,
            )
        }));
    } else {
        let apart = pairs.iter().filter_map(|finding| match &finding.evidence {
            Evidence::Pair(pair) => Some(pair),
            _ => None,
        });
        let title = sentences::kubelet_proxy_skew_title(&apart.collect::<Vec<_>>(), rows.len());
        let is_accepted = pairs.iter().all(|it| report.is_fully_covered_by_waivers(it));
        lines.push((with_accepted_suffix(title, is_accepted), pairs[0].severity));
    }
    let below = view.tables.node_names_below_target_patch(node_indexes);
    if let Some(patch) = view.tables.target_patch_version().filter(|_| !below.is_empty()) {
        let on = on.map_or_default(|on| on(&below));
        lines.push((
            format!("the version{on} is below {}", patch.version_text()),
            Severity::Warning,
        ));
    }
    for (place, (line, severity)) in lines.iter().enumerate() {
        let label = if place == 0 { "why" } else { "" };
        page.push_field(label, line, Some(Paint::of_severity(*severity)));
    }
    !lines.is_empty()
}

/// A line for each kubelet or kube-proxy version that would be too far behind the control plane's next minor version. A
/// report without a target has no finding about that, so the lines come from each node's skew at that minor version.
fn skew_warnings_for_next_minor(
    report: &Report,
    rows: &[&NodeRow],
    format_node_names: Option<&impl Fn(&[&str]) -> String>,
) -> impl Iterator<Item = String> {
    let mut behind: BTreeMap<(&str, Minor), Vec<&str>> = BTreeMap::new();
    for row in rows.iter().filter(|row| row.now.state != CellState::Behind) {
        let reasons = row.hops.first().map_or(&[][..], |cell| &cell.reasons);
        let breaks = |rule: &Rule| reasons.iter().any(|key| key == rule.name);
        let kubelet = row.kubelet.minor.filter(|_| breaks(&post_upgrade::KUBELET));
        let proxy = row
            .kube_proxy
            .iter()
            .filter_map(|it| Some(it.minor_and_version_to_check(true)?.0))
            .min();
        let proxy = proxy.filter(|_| breaks(&post_upgrade::KUBE_PROXY));
        for (name, minor) in [("kubelet", kubelet), ("kube-proxy", proxy)] {
            if let Some(minor) = minor {
                behind.entry((name, minor)).or_default().push(&row.name);
            }
        }
    }
    let next = report.columns.first().copied();
    behind.into_iter().filter_map(move |((name, minor), nodes)| {
        let (next, node_names_suffix) = (next?, format_node_names.map_or_default(|suffix| suffix(&nodes)));
        // These nodes are within the policy one minor version earlier, so the limit is the distance minus one.
        let (far, limit) = (minor.distance(next), minor.distance(next).saturating_sub(1));
        Some(format!(
            "{name} {minor}{node_names_suffix} would be {far} behind {next} (limit {limit})"
        ))
    })
}

/// Writes what is wrong with the control plane components on the nodes of a pool; returns whether there is something.
fn write_control_plane_problems_if_any(report: &Report, pool: &PoolSummary, page: &mut PageWriter) -> bool {
    let rows: Vec<&NodeRow> = pool.nodes.iter().map(|index| &report.nodes[*index]).collect();
    let serious = report
        .findings
        .iter()
        .filter(|it| it.severity > Severity::Info && !it.is_about_nodes());
    let own: Vec<FindingRow> = serious.filter_map(|finding| finding.of_nodes(&rows)).collect();
    for (place, finding) in own.iter().enumerate() {
        let (label, paint) = (
            if place == 0 { "why" } else { "" },
            Paint::of_severity(finding.severity),
        );
        let title = with_accepted_suffix(
            sentences::title(&finding.evidence),
            report.is_fully_covered_by_waivers(finding),
        );
        page.push_field(label, &title, Some(paint));
    }
    !own.is_empty()
}

fn status_text_for_pool_without_findings(report: &Judgement, pool: &PoolSummary) -> String {
    let is_incomplete = report.not_assessed.iter().any(|gap| gap.required);
    let until = pool
        .row
        .good_until
        .map(|own| report.good_until.newest_minor_supported_by_pool(&pool.row, own));
    match (&report.target, until) {
        _ if pool.row.judged == 0 => "not checked: its nodes are virtual or excluded".to_owned(),
        (target, Some(until)) if !is_incomplete && !pool.row.half_unread => match target {
            Some(target) => format!("does not block {}; good until {until}", target.text),
            None => format!("within policy today; good until {until}"),
        },
        _ => "no finding, but not everything was assessed: see pane 5".to_owned(),
    }
}

fn write_pool_version_distribution(
    view: &DrawContext<'_>,
    pool: &PoolSummary,
    width: usize,
    page: &mut PageWriter,
) {
    let row = &pool.row;
    page.push_heading("versions");
    if let Some(majority) = pool.majority.filter(|_| pool.stragglers > 0) {
        let nodes = pool.nodes.iter().map(|index| &view.tables.report.nodes[*index]);
        let older =
            nodes.filter(|node| node.is_judged() && node.kubelet.minor.is_some_and(|own| own < majority));
        let older: Vec<&str> = older.map(|node| node.name.as_str()).collect();
        let text = format!(
            "older than the pool's majority, {majority}: {}",
            view.tables.short_node_names_or_count(&older)
        );
        page.push_text(&text, Some(Paint::Limit));
    }
    let (bar, is_utf8) = ((width / 3).min(30), view.theme.can_show_utf8());
    for (title, counts) in [("kubelet", &row.kubelets), ("kube-proxy", &row.kube_proxies)] {
        if counts.len() == 1 {
            page.push_field(title, &bars::version_counts_text(counts, is_utf8), None);
            continue;
        }
        for (place, line) in bars::version_bar_chart_lines(counts, bar, is_utf8)
            .iter()
            .enumerate()
        {
            page.push_field(if place == 0 { title } else { "" }, line, None);
        }
    }
}
