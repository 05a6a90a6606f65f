//! The list of clusters in each format.

use std::io::{self, Write};

use csv::Writer;
use maud::{DOCTYPE, html};

use super::columns::ClusterListColumn;
use super::{row, table};
use crate::ci_commands::CiCommandEscapingWriter;
use crate::render::csv::escape_cell;
use crate::render::escape::{self, visible};
use crate::render::json::list_document;
use crate::render::junit::{suite_of_cluster, write_document};
use crate::render::markdown::text::{code_span, escape_prose};
use crate::render::{Format, Style, sentences, verdict_symbol};
use crate::report::fleet::{Fleet, FleetRow};

/// The error for a format that can show only a single cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("-o {} shows a single cluster; for many use table, json, yaml, markdown, csv, html or junit", .0.name())]
pub struct SingleClusterFormatError(Format);

/// Returns an error if `format` can show only a single cluster.
pub const fn check(format: Format) -> Result<(), SingleClusterFormatError> {
    match format {
        Format::Sarif | Format::Name | Format::Runbook => Err(SingleClusterFormatError(format)),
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
    let mut out = CiCommandEscapingWriter::new(out, crate::render::ci_command_escapes_for(format));
    match format {
        Format::Table | Format::Wide => table::write(fleet, format, style, &mut out),
        Format::Json => write_json(fleet, &mut out),
        Format::Yaml => write_yaml(fleet, &mut out),
        Format::Junit => write_junit(fleet, &mut out),
        Format::Markdown => write_markdown(fleet, style, &mut out),
        Format::Csv => write_csv(fleet, style, &mut out),
        Format::Html => write_html(fleet, &mut out),
        Format::Sarif | Format::Name | Format::Runbook => {
            Err(io::Error::other(SingleClusterFormatError(format)))
        }
    }?;
    out.finish()
}

/// Whether the output for several clusters includes each cluster's own report, with its list of nodes.
pub(crate) const fn output_lists_nodes(format: Format, style: &Style) -> bool {
    match format {
        Format::Table | Format::Wide => style.details && !style.quiet,
        Format::Markdown => style.details,
        _ => false,
    }
}

/// The lines for standard error that say why each cluster fails a pipeline. Empty if the output itself says that.
pub(crate) fn gate_failure_lines_for_stderr(fleet: &Fleet, format: Format, style: &Style) -> Vec<String> {
    if !crate::render::omits_gate_failure_reasons(format, style) {
        return Vec::new();
    }
    let judged = fleet.rows.iter().filter(|row| row.unjudged.is_none());
    judged
        .flat_map(|row| row::prefix_with_cluster_name(row, sentences::gate_failure_lines(&row.report)))
        .collect()
}

/// Writes the clusters as JSON. `items` has each cluster's report, as if it were checked alone. `clusters` has, in the same
/// order, the names and the state of each.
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
    write_document(&row::fleet_summary_line(fleet), &suites.collect::<Vec<_>>(), out)
}

fn write_csv(fleet: &Fleet, style: &Style, out: &mut dyn Write) -> io::Result<()> {
    let mut writer = Writer::from_writer(out);
    // Programs read the columns by position, so the later ones follow the verdict line.
    let columns = (ClusterListColumn::ALL.into_iter()).filter(|it| *it != ClusterListColumn::Taken);
    let (later, first): (Vec<_>, Vec<_>) = columns.partition(|column| {
        matches!(
            column,
            ClusterListColumn::Target
                | ClusterListColumn::BlockingPools
                | ClusterListColumn::Risks
                | ClusterListColumn::GoodUntil
        )
    });
    let mut record = |cell: &dyn Fn(&ClusterListColumn) -> String,
                      [verdict_line, risks, answer]: [String; 3]| {
        writer.write_record(
            first
                .iter()
                .map(cell)
                .chain([verdict_line])
                .chain(later.iter().map(cell))
                .chain([risks, answer]),
        )
    };
    if !style.no_headers {
        record(
            &|column| column.heading().to_lowercase(),
            ["verdict line", "risk titles", "preflight"].map(str::to_owned),
        )?;
    }
    for row in &fleet.rows {
        let cell = |column: &ClusterListColumn| match column.csv_field(row) {
            number if column.is_count() => number,
            text => escape_cell(&text).into_owned(),
        };
        let risks: Vec<String> = row.report.risks().iter().map(sentences::risk::title).collect();
        let answer = row::preflight_answer(row).map_or_default(|it| it.word().to_owned());
        let texts = [row::machine_readable_cluster_line(row), risks.join(" · "), answer];
        record(&cell, texts.map(|text| escape_cell(&text).into_owned()))?;
    }
    writer.flush()
}

fn write_markdown(fleet: &Fleet, style: &Style, out: &mut dyn Write) -> io::Result<()> {
    writeln!(
        out,
        "## {}\n\n{}\n",
        escape_prose(&row::fleet_summary_line(fleet)),
        scope_of_checks_sentence(fleet)
    )?;
    let (columns, rows) = (
        ClusterListColumn::needed_for_fleet(fleet),
        rows_worst_first(fleet),
    );
    let mut line = |cell: &dyn Fn(&ClusterListColumn) -> String| {
        let cells: Vec<String> = columns.iter().map(cell).collect();
        writeln!(out, "| {} |", cells.join(" | "))
    };
    line(&|column| in_sentence_case(column.heading()))?;
    line(&|column| if column.is_count() { "---:" } else { "---" }.to_owned())?;
    for row in &rows {
        line(&|column| match (column, column.cell_text_or_dash(row)) {
            (ClusterListColumn::Verdict, verdict) => format!("{} {verdict}", sign_and_css_class(row).0),
            (
                ClusterListColumn::Cluster | ClusterListColumn::Server | ClusterListColumn::BlockingPools,
                name,
            ) => code_span(&name),
            (_, text) => escape_prose(&text),
        })?;
        for note in row::notes_below_row_in_document(row) {
            line(&|column| match column {
                ClusterListColumn::Verdict => escape_prose(&note),
                _ => String::new(),
            })?;
        }
    }
    writeln!(out)?;
    for line in rows.iter().copied().flat_map(row::verdict_and_gate_failure_lines) {
        writeln!(out, "- {}", escape_prose(&line))?;
    }
    for row in rows.iter().filter(|row| style.details && row.unjudged.is_none()) {
        writeln!(out, "\n---\n\n**{}**\n", code_span(&row.names.join(", ")))?;
        crate::render::write(&row.report, Format::Markdown, style, out)?;
    }
    Ok(())
}

fn rows_worst_first(fleet: &Fleet) -> Vec<&FleetRow> {
    row::row_indexes_worst_first(fleet)
        .into_iter()
        .map(|at| &fleet.rows[at])
        .collect()
}

/// The symbol (such as ✓) for a cluster's verdict in the list of clusters, and the CSS class that colours it.
fn sign_and_css_class(row: &FleetRow) -> (&'static str, &'static str) {
    if row::is_ready_but_fails_gate(row) {
        ("!", "limit")
    } else {
        (
            verdict_symbol(row::verdict_for_sign_and_color(row)),
            row::verdict_for_sign_and_color(row).name(),
        )
    }
}

fn scope_of_checks_sentence(fleet: &Fleet) -> String {
    sentences::scope_of_check_sentence(fleet.rows.iter().any(|row| row.report.lacks_drain_check))
}

fn in_sentence_case(heading: &str) -> String {
    let lower = heading.to_lowercase();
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
    let summary = visible(&row::fleet_summary_line(fleet)).into_owned();
    let (columns, rows) = (
        ClusterListColumn::needed_for_fleet(fleet),
        rows_worst_first(fleet),
    );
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
                p { (scope_of_checks_sentence(fleet)) }
                div class="wide" tabindex="0" role="region" aria-label="Clusters" { table {
                    thead { tr { @for column in &columns { th scope="col" { (column.heading()) } } } }
                    tbody { @for row in &rows {
                        tr { @for column in &columns {
                            @let cell = column.cell_text_or_dash(row);
                            @if *column == ClusterListColumn::Verdict {
                                @let (sign, class) = sign_and_css_class(row);
                                td class=(class) { (sign) " " (visible(&cell)) }
                            } @else if matches!(column, ClusterListColumn::Cluster | ClusterListColumn::BlockingPools) {
                                td class="name" { (visible(&cell)) }
                            } @else {
                                td class=[column.is_count().then_some("n")] { (visible(&cell)) }
                            }
                        } }
                        @for note in row::notes_below_row_in_document(row) {
                            tr { td class="limit" colspan=(columns.len()) { (visible(&note)) } }
                        }
                    } }
                } }
                h2 { "Verdicts" }
                ul { @for line in rows.iter().copied().flat_map(row::verdict_and_gate_failure_lines) { li { (visible(&line)) } } }
            } }
        }
    };
    writeln!(out, "{}", page.into_string())
}
