//! Writes the parts of the screen in order. The first line is the answer; the plan and the next thing to type are last.

use std::io::{self, Write};

use super::matrix::{self, Breadth};
use super::page::Page;
use crate::lists::grouped;
use crate::render::node_rows::Shown;
use crate::render::sections::{self, Depth};
use crate::render::terminal_style::Paint;
use crate::render::{Style, sentences};
use crate::report::{InstanceRow, Judgement, Mode, Preflight, Report};

pub(in crate::render) fn write(
    report: &Judgement,
    breadth: Breadth,
    style: &Style,
    out: &mut dyn Write,
) -> io::Result<()> {
    let mut page = Page::new(style, out);
    let paint = Paint::of_headline(report);
    if style.quiet {
        if report.source.mode == Mode::Example {
            let code = report.default_gate().exit_code;
            page.write_escaped(&format!(
                "EXAMPLE: no cluster was contacted. A real run would exit {code}."
            ))?;
        }
        return page.write_painted(0, &sentences::verdict_line(report), paint);
    }
    if report.preflight() == Some(Preflight::Go) && !style.details {
        page.write_painted(0, &sentences::verdict_line(report), paint)?;
        let below = sentences::preflight::lines_below_go(report);
        return below.iter().try_for_each(|line| page.write_line(2, 2, line));
    }
    let depth = if style.details {
        Depth::Details
    } else {
        Depth::Screen
    };
    let shown = if breadth.is_stable(style) {
        Shown::for_programs(report, style)
    } else {
        Shown::new(report, style)
    };
    let (headline, below) = sentences::first_lines(report);
    page.write_painted(0, &headline, paint)?;
    for line in below {
        page.write_line(2, 2, &line)?;
    }
    for warning in sentences::impossible_assumptions(report) {
        page.write_painted(0, &warning, Paint::Newer)?;
    }
    write_joined_by_dots(&mut page, &sentences::cluster_summary_parts(report))?;
    if style.details {
        page.write_facts(2, &sections::source_facts(report))?;
        let assumed = report.assumed.iter().map(sentences::assumed);
        for line in assumed.chain(report.excluded.iter().map(sentences::excluded_nodes_text)) {
            page.write_line(2, 2, &line)?;
        }
    }
    write_control_plane(&mut page, report)?;
    matrix::write(&mut page, report, &shown, breadth)?;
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
    let advice = sentences::dump_advice(report);
    if !advice.is_empty() || !sections.last().is_some_and(sections::Section::is_one_line) {
        page.write_blank_line()?;
    }
    for advice in advice {
        // The command is not broken, so that it can be copied.
        page.write_parts_wrapped(0, 0, &advice.map(|part| page.theme.plain(&part)), " ")?;
    }
    if let Some(drains) = sentences::drains_outside_plan(report) {
        page.write_line(0, 0, drains)?;
    }
    if let Some(gate) = sentences::gate_outcome(report) {
        page.write_painted(
            0,
            &gate,
            if report.gate.passed {
                Paint::Good
            } else {
                Paint::Bad
            },
        )?;
    }
    let mut last = sentences::next_command_hints(report, depth.is_brief());
    last.push(sentences::what_is_not_checked(report.lacks_drain_check));
    write_joined_by_dots(&mut page, &last)?;
    let what_to_do = sentences::preflight::advice_after_stop(report);
    if !what_to_do.is_empty() {
        page.write_blank_line()?;
    }
    if page.has_scrolled() {
        page.write_painted(0, &headline, paint)?;
    }
    what_to_do.iter().try_for_each(|line| page.write_line(0, 2, line))
}

fn write_joined_by_dots(page: &mut Page<'_>, parts: &[String]) -> io::Result<()> {
    let parts: Vec<String> = parts.iter().map(|part| page.theme.plain(part)).collect();
    page.write_parts_wrapped(0, 0, &parts, " · ")
}

/// Writes a line for each version in the control plane, unless all of it runs one minor. `--details` lists each instance.
fn write_control_plane(page: &mut Page<'_>, report: &Report) -> io::Result<()> {
    const HEAD: &str = "CONTROL PLANE";
    let instances = &report.control_plane.instances;
    let checked = instances.iter().filter(|row| row.judged || row.version.is_none());
    let mut minors = checked.map(|row| row.emulated_minor.or(row.minor));
    let is_even = minors.all(|minor| minor == report.control_plane.oldest);
    let has_controllers = instances.iter().any(is_k0s_controller);
    if instances.is_empty() || (is_even && !has_controllers && !page.style.details) {
        return Ok(());
    }
    page.write_blank_line()?;
    page.write_titled(HEAD, std::iter::empty())?;
    if page.style.details {
        for row in instances {
            let on = host_of(row).map_or_default(|node| format!(" on {node}"));
            let (version, from) = (
                sentences::instance_version(row),
                sentences::instance_source(row.from),
            );
            page.write_line(
                2,
                2,
                &format!("{} {version}{on}, read from {from}", row.component),
            )?;
        }
        return Ok(());
    }
    let by_version = grouped(
        instances
            .iter()
            .map(|row| (sentences::instance_version(row), row)),
    );
    for (version, rows) in by_version {
        page.write_line(2, 2, &format!("{version}: {}", components_with_hosts(&rows)))?;
    }
    Ok(())
}

/// Whether the instance is a k0s controller. Most have no node, so the matrix does not show them.
fn is_k0s_controller(row: &InstanceRow) -> bool {
    row.from == "controlNode"
}

fn host_of(row: &InstanceRow) -> Option<&str> {
    row.node
        .as_deref()
        .or(is_k0s_controller(row).then_some(row.name.as_str()))
}

/// The components of these instances, and their hosts: `kube-apiserver ×2, kube-scheduler on cp-1, cp-2`.
fn components_with_hosts(rows: &[&InstanceRow]) -> String {
    const NODES: usize = 5;
    let by_component = grouped(rows.iter().map(|row| (row.component, ())));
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
