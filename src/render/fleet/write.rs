//! The list of clusters in each format.

use std::io::{self, Write};

use csv::Writer;
use maud::{DOCTYPE, html};

use super::columns::Column;
use super::{row, table};
use crate::ci_commands::CommandFree;
use crate::render::csv::escape_cell;
use crate::render::escape::{self, visible};
use crate::render::json::list_document;
use crate::render::junit::{suite_of_cluster, write_document};
use crate::render::markdown::text::{code_span, escape_prose};
use crate::render::{Format, Style, sentences, sign_of};
use crate::report::fleet::{Fleet, FleetRow};

/// The error for a format that can show only a single cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("-o {} shows a single cluster; for many use table, json, yaml, markdown, csv, html or junit", .0.name())]
pub struct OfOneCluster(Format);

/// Rejects a format that cannot show many clusters.
pub const fn check(format: Format) -> Result<(), OfOneCluster> {
    match format {
        Format::Sarif | Format::Name | Format::Runbook => Err(OfOneCluster(format)),
        Format::Table
        | Format::Wide
        | Format::Json
        | Format::Yaml
        | Format::Junit
        | Format::Markdown
        | Format::Csv
        | Format::Html => Ok(()),
    }
}

/// Writes the clusters in this format, with a line break at the end.
pub fn write(fleet: &Fleet, format: Format, style: &Style, out: &mut dyn Write) -> io::Result<()> {
    let mut out = CommandFree::new(out, crate::render::escapes_of(format));
    match format {
        Format::Table | Format::Wide => table::write(fleet, format, style, &mut out),
        Format::Json => write_json(fleet, &mut out),
        Format::Yaml => write_yaml(fleet, &mut out),
        Format::Junit => write_junit(fleet, &mut out),
        Format::Markdown => write_markdown(fleet, style, &mut out),
        Format::Csv => write_csv(fleet, style, &mut out),
        Format::Html => write_html(fleet, &mut out),
        Format::Sarif | Format::Name | Format::Runbook => Err(io::Error::other(OfOneCluster(format))),
    }?;
    out.finish()
}

/// Whether the output has the report of each cluster with a list of its nodes.
pub(crate) const fn shows_nodes(format: Format, style: &Style) -> bool {
    match format {
        Format::Table | Format::Wide => style.details && !style.quiet,
        Format::Markdown => style.details,
        _ => false,
    }
}

/// Lines for standard error where the format has no place for them: why the gate of each cluster fails.
pub(crate) fn notes(fleet: &Fleet, format: Format, style: &Style) -> Vec<String> {
    if !crate::render::lacks_gate_causes(format, style) {
        return Vec::new();
    }
    let judged = fleet.rows.iter().filter(|row| row.unjudged.is_none());
    judged
        .flat_map(|row| row::prefix_with_cluster_name(row, sentences::gate_causes(&row.report)))
        .collect()
}

/// Writes the clusters as JSON. `items` has the same report for each cluster as a single run, and `clusters` has, in
/// the same order, what does not belong to a single report.
fn write_json(fleet: &Fleet, out: &mut dyn Write) -> io::Result<()> {
    escape::write_json(&list_document(fleet), out)
}

fn write_yaml(fleet: &Fleet, out: &mut dyn Write) -> io::Result<()> {
    crate::render::yaml::write_value(&list_document(fleet), out)
}

/// Writes a test suite for each cluster, with the same cases as a run for that cluster alone.
fn write_junit(fleet: &Fleet, out: &mut dyn Write) -> io::Result<()> {
    let suites = fleet
        .rows
        .iter()
        .map(|row| suite_of_cluster(row.names.join(", "), &row.report));
    write_document(&row::summary(fleet), &suites.collect::<Vec<_>>(), out)
}

fn write_csv(fleet: &Fleet, style: &Style, out: &mut dyn Write) -> io::Result<()> {
    let mut writer = Writer::from_writer(out);
    // Programs read the columns by position, so the later ones follow the verdict line.
    let (later, first): (Vec<_>, Vec<_>) = Column::ALL.into_iter().partition(|column| {
        matches!(
            column,
            Column::Target | Column::BlockingPools | Column::Risks | Column::GoodUntil
        )
    });
    let mut record = |cell: &dyn Fn(&Column) -> String, verdict_line: String| {
        writer.write_record(
            first
                .iter()
                .map(cell)
                .chain([verdict_line])
                .chain(later.iter().map(cell)),
        )
    };
    if !style.no_headers {
        record(&|column| column.head().to_lowercase(), "verdict line".to_owned())?;
    }
    for row in &fleet.rows {
        let cell = |column: &Column| match column.csv_field(row) {
            number if column.is_count() => number,
            text => escape_cell(&text).into_owned(),
        };
        record(&cell, escape_cell(&row::line_for_programs(row)).into_owned())?;
    }
    writer.flush()
}

fn write_markdown(fleet: &Fleet, style: &Style, out: &mut dyn Write) -> io::Result<()> {
    writeln!(
        out,
        "## {}\n\n{}\n",
        escape_prose(&row::summary(fleet)),
        what_is_checked(fleet)
    )?;
    let (columns, rows) = (Column::of(fleet), rows_worst_first(fleet));
    let mut line = |cell: &dyn Fn(&Column) -> String| {
        let cells: Vec<String> = columns.iter().map(cell).collect();
        writeln!(out, "| {} |", cells.join(" | "))
    };
    line(&|column| capitalized(column.head()))?;
    line(&|column| if column.is_count() { "---:" } else { "---" }.to_owned())?;
    for row in &rows {
        line(&|column| match (column, column.cell(row)) {
            (Column::Verdict, verdict) => format!("{} {verdict}", sign_and_css_class(row).0),
            (Column::Cluster | Column::Server | Column::BlockingPools, name) => code_span(&name),
            (_, text) => escape_prose(&text),
        })?;
        if let Some(objection) = row::objection_to_ready(row) {
            line(&|column| match column {
                Column::Verdict => escape_prose(&objection),
                _ => String::new(),
            })?;
        }
    }
    writeln!(out)?;
    for line in rows.iter().copied().flat_map(row::line_with_gate_lines) {
        writeln!(out, "- {}", escape_prose(&line))?;
    }
    for row in rows.iter().filter(|row| style.details && row.unjudged.is_none()) {
        writeln!(out, "\n---\n\n**{}**\n", code_span(&row.names.join(", ")))?;
        crate::render::write(&row.report, Format::Markdown, style, out)?;
    }
    Ok(())
}

fn rows_worst_first(fleet: &Fleet) -> Vec<&FleetRow> {
    row::worst_first(fleet)
        .into_iter()
        .map(|at| &fleet.rows[at])
        .collect()
}

/// The sign of a row's verdict, and its class in HTML.
fn sign_and_css_class(row: &FleetRow) -> (&'static str, &'static str) {
    if row::is_ready_but_fails(row) {
        ("!", "limit")
    } else {
        (sign_of(row::shown_verdict(row)), row::shown_verdict(row).name())
    }
}

fn what_is_checked(fleet: &Fleet) -> String {
    sentences::scope_of_check_sentence(fleet.rows.iter().any(|row| row.report.lacks_drain_check))
}

fn capitalized(head: &str) -> String {
    let lower = head.to_lowercase();
    let mut chars = lower.chars();
    chars
        .next()
        .map_or_default(|first| first.to_uppercase().chain(chars).collect())
}

/// The stylesheet of the list of clusters, in the colours of the page for one cluster. Each state also has a sign and
/// a word.
const CSS: &str = "\
:root{color-scheme:light dark}body{font:15px/1.5 system-ui,sans-serif;margin:2rem auto;max-width:70rem;padding:0 1rem}\
table{border-collapse:collapse;width:100%}th,td{padding:.3rem .6rem;text-align:left;border-bottom:1px solid #8886}\
td.n{text-align:right;font-variant-numeric:tabular-nums}.blocked{color:#d0342c;font-weight:bold}\
.unknown{color:#a648a6;font-weight:bold}.limit{color:#a86800;font-weight:bold}\
.ready{color:#2f74c0}.wide{overflow-x:auto}li,[colspan]{overflow-wrap:anywhere}tr:has(+tr [colspan]) td{border:0}\
@media print{body{font-size:8pt;margin:0;padding:0}.wide{overflow:visible}th,td{padding:.2rem}tr{break-inside:avoid}\
td.name{overflow-wrap:anywhere;min-width:7rem}}";

/// Writes the clusters as an HTML page that needs no other file and no script.
fn write_html(fleet: &Fleet, out: &mut dyn Write) -> io::Result<()> {
    let summary = visible(&row::summary(fleet)).into_owned();
    let (columns, rows) = (Column::of(fleet), rows_worst_first(fleet));
    let page = html! {
        (DOCTYPE)
        html lang="en" {
            head {
                meta charset="utf-8";
                meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'";
                meta name="viewport" content="width=device-width, initial-scale=1";
                title { "kubectl skew: " (summary) }
                style { (maud::Html::from_already_escaped_const(CSS)) }
            }
            body { main {
                h1 { (summary) }
                p { (what_is_checked(fleet)) }
                div class="wide" tabindex="0" role="region" aria-label="Clusters" { table {
                    thead { tr { @for column in &columns { th scope="col" { (column.head()) } } } }
                    tbody { @for row in &rows {
                        tr { @for column in &columns {
                            @let cell = column.cell(row);
                            @if *column == Column::Verdict {
                                @let (sign, class) = sign_and_css_class(row);
                                td class=(class) { (sign) " " (visible(&cell)) }
                            } @else if matches!(column, Column::Cluster | Column::BlockingPools) {
                                td class="name" { (visible(&cell)) }
                            } @else {
                                td class=[column.is_count().then_some("n")] { (visible(&cell)) }
                            }
                        } }
                        @if let Some(objection) = row::objection_to_ready(row) {
                            tr { td class="limit" colspan=(columns.len()) { (visible(&objection)) } }
                        }
                    } }
                } }
                h2 { "Verdicts" }
                ul { @for line in rows.iter().copied().flat_map(row::line_with_gate_lines) { li { (visible(&line)) } } }
            } }
        }
    };
    writeln!(out, "{}", page.into_string())
}
