//! The details of a row: a pair of versions, a node, a plan step, an instance or a gap. Those of a pool are in
//! [`super::pool`].

use super::columns::ColoredText;
use super::findings::{
    step_heading, step_summary_lines, write_findings, write_findings_of_nodes, write_risks,
    write_step_commands_and_notes, write_step_for_pool,
};
use super::page::PageWriter;
use super::{DrawContext, pool};
use crate::plan::steps::{Plan, Step};
use crate::render::advice::{platform_rollback_conditions, rollback_cost_phrase};
use crate::render::terminal_style::Paint;
use crate::render::{node_rows, sentences};
use crate::report::{Cell, CellState, Evidence, FindingRow, NodeRow};
use crate::triage::rows::{ListRows, worst_skew_states_now_and_per_minor};
use crate::triage::tables::{KubeletAndProxyVersions, NAMES};
use crate::triage::work::StepTasks;

/// The details of the row under the cursor.
pub(super) fn details_of_row_at_cursor(view: &DrawContext<'_>, width: usize) -> PageWriter {
    let mut page = PageWriter::new(view.theme, width);
    let row = view.state.visible_list_screen().cursor;
    if row < view.rows.len() {
        match view.rows {
            ListRows::Pools(rows) => {
                pool::write_pool_details(view, &view.tables.pools[rows[row].0], width, &mut page);
            }
            ListRows::VersionGroups(name, pairs) => {
                let pool = name.as_deref().unwrap_or(view.tables.no_pool_label);
                let KubeletAndProxyVersions { kubelet, kube_proxy } = &pairs[row].versions;
                page.push_heading(&format!(
                    "pool {pool}: kubelet {kubelet}, kube-proxy {kube_proxy}"
                ));
                write_version_group_details(view, &pairs[row].nodes, &mut page);
            }
            ListRows::Nodes(rows) => write_node_details(view, rows[row], &mut page),
            ListRows::Steps(_) => {
                if let Some(plan) = view.base.report.plan_including_patch_steps() {
                    write_plan_step_details(view, plan, row, &mut page);
                }
            }
            ListRows::Instances(_) => write_control_plane_instance_details(view, row, &mut page),
            ListRows::Gaps(_) => write_not_assessed_item_details(view, row, &mut page),
        }
    }
    page
}

/// The text of a row in a list without columns: a plan step, a control plane instance, or something that was not
/// assessed.
pub(super) fn text_of_columnless_row(view: &DrawContext<'_>, row: usize) -> ColoredText {
    let report = &view.tables.report;
    match view.rows {
        ListRows::Steps(_) => {
            let Some(step) = row
                .checked_sub(1)
                .and_then(|place| view.base.report.plan_including_patch_steps()?.steps.get(place))
            else {
                let start = if view.state.what_ifs.is_empty() {
                    "as it is today"
                } else {
                    "with the what-ifs"
                };
                return (start.to_owned(), None);
            };
            let when = step.window.map_or_default(|window| format!("window {window}: "));
            let has_risk = view.base.report.risks_at(step.number).next().is_some();
            let paint = step.kind.moves_apiservers().then_some(Paint::Strong);
            let (when, paint) = if has_risk {
                (format!("RISK {when}"), Some(Paint::Limit))
            } else {
                (when, paint)
            };
            (
                format!(
                    "{:>2}  {when}{}",
                    step.number,
                    step_summary_lines(&view.base.report, step).join("; ")
                ),
                paint,
            )
        }
        ListRows::Instances(_) => {
            let one = &report.control_plane.instances[row];
            let on = one.node.as_ref().map_or_default(|node| format!(" on {node}"));
            let text = format!(
                "{:24} {} {}{on}",
                one.component,
                sentences::instance_version_text(one),
                one.name
            );
            let worst = findings_of_instance(view, row)
                .map(|finding| finding.severity)
                .max();
            (text, worst.map(Paint::of_severity))
        }
        ListRows::Gaps(_) => {
            let gap = &report.not_assessed[row];
            let text = sentences::gap_texts_for_report(gap, report);
            let paint = if gap.required { Paint::Bad } else { Paint::Limit };
            (format!("{}: {}", text.title, text.reason), Some(paint))
        }
        ListRows::Pools(_) | ListRows::VersionGroups(..) | ListRows::Nodes(_) => ColoredText::default(),
    }
}

/// Writes a line for today and for each later minor version of the control plane: the worst skew state among these nodes,
/// and how many of them are in it.
pub(super) fn write_worst_skew_state_per_minor(
    view: &DrawContext<'_>,
    node_indexes: &[usize],
    page: &mut PageWriter,
) {
    let report = &view.tables.report;
    let (now, hops) = worst_skew_states_now_and_per_minor(report, node_indexes);
    let count = |state: CellState, place: Option<usize>| {
        let is_so = |index: &&usize| {
            let row = &report.nodes[**index];
            let cell = place.map_or(Some(&row.now), |place| row.hops.get(place));
            cell.is_some_and(|cell| cell.state == state)
        };
        node_indexes.iter().filter(is_so).count()
    };
    let heading = node_rows::current_version_column_heading(report);
    let today = std::iter::once((heading, now, None));
    let later = report.columns.iter().zip(hops).enumerate();
    for (name, state, place) in
        today.chain(later.map(|(place, (minor, state))| (minor.to_string(), state, Some(place))))
    {
        let mark = view.theme.symbol_for_skew_state(state);
        let meaning = node_rows::legend_text_of_state(state);
        let said = if mark == meaning {
            String::new()
        } else {
            format!(" {meaning}")
        };
        let nodes = sentences::of(count(state, place), node_indexes.len(), "node");
        page.push_field(
            &name,
            &format!("{mark}{said}: {nodes}"),
            Some(Paint::of_skew_state(state)),
        );
    }
}

/// Writes the common properties of several nodes with the same versions, and their names.
fn write_version_group_details(view: &DrawContext<'_>, node_indexes: &[usize], page: &mut PageWriter) {
    write_worst_skew_state_per_minor(view, node_indexes, page);
    let all = &view.tables.report.nodes;
    let names: Vec<&str> = node_indexes
        .iter()
        .map(|index| all[*index].name.as_str())
        .collect();
    page.push_field("nodes", &sentences::names(&names, 3 * NAMES), None);
    write_findings_of_nodes(view, node_indexes, page);
    if let Some(first) = node_indexes.first() {
        write_plan_steps_of_node(view, &all[*first], page);
    }
}

fn write_plan_step_details(view: &DrawContext<'_>, plan: &Plan, row: usize, page: &mut PageWriter) {
    let report = &view.base.report;
    let Some(step) = row.checked_sub(1).and_then(|place| plan.steps.get(place)) else {
        page.push_heading("The plan");
        page.push_text(&sentences::plan_heading(plan, &report.plan_facts), None);
        let pools = sentences::PoolsOfNodes::new(&report.nodes);
        let lagging_nodes_warning = (report.plan_facts.nodes_lagging_beyond_platform_limit())
            .map(|it| sentences::lagging_nodes_warning(it, report, &pools));
        for line in sentences::possible_extra_node_upgrades(report, plan)
            .chain(lagging_nodes_warning)
            .chain(sentences::note_on_optional_node_upgrades(
                &report.plan_facts,
                &pools,
            ))
            .chain(sentences::notes_after_plan_steps(report, plan, &pools, NAMES))
        {
            page.push_text(&line, None);
        }
        write_risks(report.risks().iter(), page);
        let unnamed = report
            .findings
            .iter()
            .filter(|finding| finding.nodes.is_empty() && finding.rule.component.is_none());
        write_findings(report, unnamed.cloned(), true, page);
        return;
    };
    page.push_heading(&step_heading(step));
    for line in step_summary_lines(&view.base.report, step) {
        page.push_text(&line, None);
    }
    write_risks(report.risks_at(step.number), page);
    let work = StepTasks::of_whole_step(report, step);
    write_step_commands_and_notes(view, &work, true, page);
    for note in &step.notes {
        page.push_field(
            "note",
            &sentences::step_note_text(note, NAMES),
            Some(Paint::Limit),
        );
    }
    let cost = report
        .advice()
        .step(step.number)
        .and_then(|advice| rollback_cost_phrase(step, advice));
    page.push_field("rollback", &cost.unwrap_or_default(), None);
    page.push_field(
        "terms",
        &platform_rollback_conditions(report.advice(), step).unwrap_or_default(),
        None,
    );
    let mut sources: Vec<&str> = work.tasks.iter().map(|task| task.source()).collect();
    sources.dedup();
    page.push_field("source", sources.join(" ").trim(), Some(Paint::Faint));
    page.push_field("nodes", &sentences::names(&step.nodes, NAMES), None);
}

/// The findings about a control plane instance, with the version distances of that instance alone.
fn findings_of_instance<'a>(
    view: &'a DrawContext<'_>,
    instance_index: usize,
) -> impl Iterator<Item = FindingRow> + 'a {
    let report = &view.tables.report;
    let instance = &report.control_plane.instances[instance_index];
    let findings = report.findings.iter();
    findings.filter_map(move |finding| {
        // Distances belong to a single instance; other evidence is about the component as a whole.
        let is_whole = !matches!(finding.evidence, Evidence::Behind(_) | Evidence::Newer(_));
        let is_whole = is_whole && finding.rule.component == Some(instance.component);
        finding
            .of_instance(instance)
            .or_else(|| is_whole.then(|| finding.clone()))
    })
}

fn write_control_plane_instance_details(
    view: &DrawContext<'_>,
    instance_index: usize,
    page: &mut PageWriter,
) {
    let report = &view.tables.report;
    let one = &report.control_plane.instances[instance_index];
    page.push_heading(&format!("{} {}", one.component, one.name));
    page.push_field("version", &sentences::instance_version_text(one), None);
    page.push_field("node", one.node.as_deref().unwrap_or("-"), None);
    page.push_field("read from", sentences::version_source_label(one.source), None);
    page.push_field("image", one.image.as_deref().unwrap_or(""), None);
    write_findings(report, findings_of_instance(view, instance_index), true, page);
    let moved = view
        .base
        .report
        .plan_including_patch_steps()
        .into_iter()
        .flat_map(|plan| &plan.steps);
    let moves_it = |step: &&Step| step.kind.moves_apiservers() || step.component == Some(one.component);
    for step in moved.filter(moves_it) {
        page.push_field(
            &format!("step {}", step.number),
            &step_summary_lines(&view.base.report, step).join("; "),
            None,
        );
    }
}

fn write_not_assessed_item_details(view: &DrawContext<'_>, item_index: usize, page: &mut PageWriter) {
    let report = &view.tables.report;
    let text = sentences::gap_texts_for_report(&report.not_assessed[item_index], report);
    let paint = if text.required { Paint::Bad } else { Paint::Limit };
    page.push_text(&text.title, Some(paint));
    page.push_text(&text.reason, None);
    page.push_field("objects", &sentences::names(&text.objects, 3 * NAMES), None);
    if let Some(verify) = &text.verify {
        page.push_heading("verify by hand (y copies it)");
        page.push_command(verify);
    }
    if let Some(grant) = &text.grant {
        page.push_heading("grant access");
        page.push_text(&sentences::sentence_above_grant_commands(&report.source), None);
        for line in grant.lines() {
            page.push_command(line);
        }
    }
    page.push_text(&sentences::what_is_not_checked(report.lacks_drain_check), None);
}

pub(super) fn write_node_details(view: &DrawContext<'_>, node_index: usize, page: &mut PageWriter) {
    let node = &view.tables.report.nodes[node_index];
    page.push_heading(&format!("node {}", node.name));
    let facts = [
        node.pool.as_ref().map(|pool| format!("pool {pool}")),
        node.zone.as_ref().map(|zone| format!("zone {zone}")),
        Some(node_rows::node_status_text(node).to_owned()),
        node.os.clone(),
        (!node.roles.is_empty()).then(|| node.roles.join(",")),
        node.bound
            .then(|| "its kubelet is upgraded with the control plane".to_owned()),
    ];
    page.push_text(&facts.into_iter().flatten().collect::<Vec<_>>().join(" · "), None);
    pool::write_node_problems_if_any(view, &[node_index], false, page);
    page.push_field("kubelet", node_rows::kubelet_version_text(node), None);
    if node.kube_proxy.is_empty() {
        page.push_field("kube-proxy", "none seen", Some(Paint::Faint));
    }
    for proxy in &node.kube_proxy {
        let version = proxy.version.as_deref().map_or("?", sentences::version);
        page.push_field("kube-proxy", &format!("{version} · pod {}", proxy.pod), None);
        page.push_field("image", proxy.image.as_deref().unwrap_or(""), Some(Paint::Faint));
    }
    if let Some(distance) = node.pair_distance {
        let apart = sentences::count_with_noun(usize::from(distance), "minor version");
        page.push_field("pair", &format!("{apart} apart"), None);
    }
    page.push_field(
        "good until",
        &node_rows::newest_supported_minor_text(node, &view.tables.report),
        None,
    );
    let report = &view.tables.report;
    let heading = node_rows::current_version_column_heading(report);
    let later = report
        .columns
        .iter()
        .map(ToString::to_string)
        .zip(node.hops.iter());
    page.push_heading("kubelet/kube-proxy minors behind");
    for (name, cell) in std::iter::once((heading, &node.now)).chain(later) {
        page.push_field(
            &name,
            &describe_node_skew_cell(view, cell),
            Some(Paint::of_skew_state(cell.state)),
        );
    }
    write_findings_of_nodes(view, &[node_index], page);
    write_plan_steps_of_node(view, node, page);
}

/// A node's skew at one control plane version, as text: the symbol of its state, how many minor versions its kubelet and
/// kube-proxy are behind, and what the symbol means.
fn describe_node_skew_cell(view: &DrawContext<'_>, cell: &Cell) -> String {
    let mark = view.theme.symbol_for_skew_state(cell.state);
    let numbers = node_rows::minors_behind_text(cell).unwrap_or_default();
    let meaning = match node_rows::legend_text_of_state(cell.state) {
        meaning if meaning == mark => "",
        meaning => meaning,
    };
    format!("{mark} {numbers} {meaning}").trim_end().to_owned()
}

pub(super) fn write_plan_steps_of_node(view: &DrawContext<'_>, node: &NodeRow, page: &mut PageWriter) {
    let moved = view
        .base
        .report
        .plan_including_patch_steps()
        .into_iter()
        .flat_map(|plan| &plan.steps);
    let moves_it = |step: &&crate::plan::steps::Step| {
        step.nodes.contains(&node.name) || step.kube_proxy_of.contains(&node.name)
    };
    for step in moved.filter(moves_it) {
        write_step_for_pool(
            view,
            &StepTasks::of_step_for_pool(&view.base.report, step, node.pool.as_deref()),
            false,
            page,
        );
    }
    let optional = view
        .base
        .report
        .plan_including_patch_steps()
        .map_or(&[][..], |plan| &plan.optional);
    if optional.contains(&node.name) {
        page.push_field(
            "not moved",
            "may still run an older, supported version after the upgrade",
            None,
        );
    }
}
