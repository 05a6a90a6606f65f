//! Writes the parts of the screen in order. The first line is the answer; the plan and the next thing to type are last.

use std::io::{self, Write};

use super::matrix::{self, TableWidth};
use super::page::TerminalWriter;
use super::preflight;
use crate::lists::group_by_key_in_first_seen_order;
use crate::render::node_rows::ShownNodes;
use crate::render::sections::{self, DetailLevel};
use crate::render::terminal_style::Paint;
use crate::render::{Style, sentences};
use crate::report::{InstanceRow, Judgement, Mode, PreflightAnswer, Report};

pub(in crate::render) fn write(
    report: &Judgement,
    table_width: TableWidth,
    style: &Style,
    out: &mut dyn Write,
) -> io::Result<()> {
    let mut page = TerminalWriter::new(style, out);
    let paint = Paint::of_headline(report);
    if style.quiet {
        if report.source.mode == Mode::Example {
            let code = report.default_gate().exit_code;
            page.write_already_escaped(&format!(
                "EXAMPLE: no cluster was contacted. A real run would exit {code}."
            ))?;
        }
        return page.write_colored_line(0, &sentences::verdict_line(report), paint);
    }
    match report.preflight_answer().filter(|_| !style.details) {
        Some(PreflightAnswer::Go) => return preflight::write_go(&mut page, report),
        Some(PreflightAnswer::Stop) => return preflight::write_stop(&mut page, report),
        None => {}
    }
    let depth = if style.details {
        DetailLevel::Details
    } else {
        DetailLevel::Screen
    };
    let shown = if table_width.needs_stable_format_for_scripts(style) {
        ShownNodes::for_machine_readable_output(report, style)
    } else {
        ShownNodes::selected_by_style(report, style)
    };
    let (headline, below) = sentences::headline_and_overflow_lines(report);
    page.write_colored_line(0, &headline, paint)?;
    for line in below {
        page.write_line(2, 2, &line)?;
    }
    for warning in sentences::warnings_for_too_new_assumptions(report) {
        page.write_colored_line(0, &warning, Paint::Newer)?;
    }
    write_joined_by_middle_dots(&mut page, &sentences::cluster_summary_line_parts(report))?;
    if style.details {
        page.write_labelled_details(2, &sections::report_origin_details(report))?;
        let assumed = report.assumed.iter().map(sentences::assumed);
        for line in assumed.chain(report.excluded.iter().map(sentences::excluded_nodes_text)) {
            page.write_line(2, 2, &line)?;
        }
    }
    write_control_plane(&mut page, report)?;
    matrix::write_node_table(&mut page, report, &shown, table_width)?;
    let mut sections = sections::all_sections(report, &shown, depth);
    // In a pipe, findings that repeat the first line stay, because they show the keys.
    sections.retain(|section| !section.is_repetition || style.width.is_none());
    let mut before: Option<&sections::Section<'_>> = None;
    for section in &sections {
        // The plan continues the path.
        if section.steps.is_empty() || !before.is_some_and(sections::Section::is_one_line) {
            page.write_blank_line()?;
        }
        page.write_section(section)?;
        before = Some(section);
    }
    let advice = sentences::advice_parts_for_lists_missing_from_dump(report);
    if !advice.is_empty() || !sections.last().is_some_and(sections::Section::is_one_line) {
        page.write_blank_line()?;
    }
    for advice in advice {
        // The command is not broken, so that it can be copied.
        page.write_parts_wrapped(
            0,
            0,
            &advice.map(|part| page.theme.escape_for_terminal(&part)),
            " ",
        )?;
    }
    if let Some(drains) = sentences::note_on_limits_of_drain_check(report) {
        page.write_line(0, 0, drains)?;
    }
    if let Some(gate) = sentences::what_decided_gate_text(report) {
        page.write_colored_line(
            0,
            &gate,
            if report.gate.passed {
                Paint::Good
            } else {
                Paint::Bad
            },
        )?;
    }
    let mut last = sentences::next_command_hints(report, depth.is_briefest());
    last.push(sentences::what_is_not_checked(report.lacks_drain_check));
    write_joined_by_middle_dots(&mut page, &last)?;
    let is_stop = report.preflight_answer() == Some(PreflightAnswer::Stop);
    if is_stop {
        page.write_blank_line()?;
    }
    if is_stop || page.has_first_line_scrolled_off() {
        page.write_colored_line(0, &headline, paint)?;
    }
    if is_stop {
        preflight::write_causes(&mut page, report)?;
        page.write_line(0, 0, sentences::preflight::DO_NOT_START)?;
    }
    Ok(())
}

fn write_joined_by_middle_dots(page: &mut TerminalWriter<'_>, parts: &[String]) -> io::Result<()> {
    let parts: Vec<String> = parts
        .iter()
        .map(|part| page.theme.escape_for_terminal(part))
        .collect();
    page.write_parts_wrapped(0, 0, &parts, " · ")
}

/// Writes a line for each version in the control plane, unless all of it runs one minor. `--details` lists each instance.
fn write_control_plane(page: &mut TerminalWriter<'_>, report: &Report) -> io::Result<()> {
    const HEAD: &str = "CONTROL PLANE";
    let instances = &report.control_plane.instances;
    let checked = instances.iter().filter(|row| row.judged || row.version.is_none());
    let mut minors = checked.map(|row| row.emulated_minor.or(row.minor));
    let is_even = minors.all(|minor| minor == report.control_plane.oldest);
    let has_controllers = instances.iter().any(InstanceRow::is_k0s_controller);
    if instances.is_empty() || (is_even && !has_controllers && !page.style.details) {
        return Ok(());
    }
    page.write_blank_line()?;
    page.write_heading_and_summary(HEAD, std::iter::empty())?;
    if page.style.details {
        for row in instances {
            let on = host_of(row).map_or_default(|node| format!(" on {node}"));
            let (version, from) = (
                sentences::instance_version_text(row),
                sentences::version_source_label(row.source),
            );
            page.write_line(
                2,
                2,
                &format!("{} {version}{on}, read from {from}", row.component),
            )?;
        }
        return Ok(());
    }
    let by_version = group_by_key_in_first_seen_order(
        instances
            .iter()
            .map(|row| (sentences::instance_version_text(row), row)),
    );
    for (version, rows) in by_version {
        page.write_line(2, 2, &format!("{version}: {}", components_with_hosts(&rows)))?;
    }
    Ok(())
}

fn host_of(row: &InstanceRow) -> Option<&str> {
    row.node
        .as_deref()
        .or(row.is_k0s_controller().then_some(row.name.as_str()))
}

/// The components of these instances, and their hosts: `kube-apiserver ×2, kube-scheduler on cp-1, cp-2`.
fn components_with_hosts(rows: &[&InstanceRow]) -> String {
    const NODES: usize = 5;
    let by_component = group_by_key_in_first_seen_order(rows.iter().map(|row| (row.component, ())));
    let said = by_component
        .into_iter()
        .map(|(component, rows)| match rows.len() {
            1 => component.to_string(),
            count => format!("{component} ×{count}"),
        });
    let said = said.collect::<Vec<_>>().join(", ");
    let mut nodes: Vec<&str> = rows.iter().filter_map(|row| host_of(row)).collect();
    nodes.sort_unstable();
    nodes.dedup();
    if nodes.is_empty() || nodes.len() > NODES {
        return said;
    }
    format!("{said} on {}", nodes.join(", "))
}
