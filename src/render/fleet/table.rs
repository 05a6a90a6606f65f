//! Many clusters as a table: the worst first, each with its cause below its row.

use std::io::{self, Write};

use unicode_width::UnicodeWidthStr as _;

use super::columns::ClusterListColumn;
use super::layout::{ClusterListLayout, GAP};
use super::row;
use crate::render::shortened::shorten_in_middle;
use crate::render::terminal_style::{Paint, TerminalStyle};
use crate::render::{Format, Style, sentences};
use crate::report::fleet::Fleet;

pub(super) fn write(fleet: &Fleet, format: Format, style: &Style, out: &mut dyn Write) -> io::Result<()> {
    let theme = TerminalStyle::new(style);
    if style.quiet {
        for row in &fleet.rows {
            writeln!(
                out,
                "{}",
                theme.escape_for_terminal(&row::machine_readable_cluster_line(row))
            )?;
        }
        return Ok(());
    }
    let summary =
        theme.wrap_to_terminal_width(&theme.escape_for_terminal(&row::fleet_summary_line(fleet)), 0, 2);
    writeln!(out, "{}\n", theme.colorize(&summary, Paint::Strong))?;
    let fitting = if format == Format::Wide {
        theme.without_width_limit()
    } else {
        theme
    };
    let cell = |at: usize, column: ClusterListColumn| {
        theme.escape_for_terminal(&column.cell_text_or_dash(&fleet.rows[at]))
    };
    let (order, width) = (
        row::row_indexes_worst_first(fleet),
        fitting.width.unwrap_or(usize::MAX),
    );
    let ClusterListLayout { columns, names } =
        ClusterListLayout::fit_rows_to_terminal(fleet, &order, width, theme.ellipsis(), cell);
    if !style.no_headers {
        let heads = aligned_row(&columns, theme, None, |column| column.heading().to_owned());
        writeln!(out, "{}", theme.colorize(&heads, Paint::Strong))?;
    }
    for (&at, name) in order.iter().zip(names) {
        let row = &fleet.rows[at];
        let paint = if row::is_ready_but_fails_gate(row) {
            Paint::Limit
        } else {
            Paint::of_verdict(row::verdict_for_sign_and_color(row))
        };
        let cell = |column| match column {
            ClusterListColumn::Cluster => name.clone(),
            _ => cell(at, column),
        };
        writeln!(out, "{}", aligned_row(&columns, theme, Some(paint), cell))?;
        let explanation = row::explanation_below_cluster_row(row);
        let risks = row::risks_below_cluster_row(row, explanation.is_some());
        for cause in explanation.into_iter().chain(risks) {
            writeln!(
                out,
                "{}",
                theme.wrap_to_terminal_width(&theme.escape_for_terminal(&cause), 2, 2)
            )?;
        }
    }
    let rows = || order.iter().map(|at| &fleet.rows[*at]);
    let accepted = rows().flat_map(|row| {
        row::prefix_with_cluster_name(row, sentences::lines_of_waivers_in_force(&row.report))
    });
    write_section("ACCEPTED", accepted, theme, out)?;
    write_section("GATE", rows().flat_map(row::gate_failure_lines), theme, out)?;
    if style.details {
        for row in rows().filter(|row| row.unjudged.is_none()) {
            writeln!(
                out,
                "\n{}",
                theme.colorize(&theme.escape_for_terminal(&row.names.join(", ")), Paint::Strong)
            )?;
            crate::render::write(&row.report, format, style, out)?;
        }
    }
    writeln!(out, "\n{}", theme.colorize(&summary, Paint::Strong))
}

/// Writes lines about some clusters under a heading. Without a line, the heading is left out too.
fn write_section(
    heading: &str,
    lines: impl Iterator<Item = String>,
    theme: TerminalStyle,
    out: &mut dyn Write,
) -> io::Result<()> {
    for (index, line) in lines.enumerate() {
        if index == 0 {
            writeln!(out, "\n{heading}")?;
        }
        writeln!(
            out,
            "{}",
            theme.wrap_to_terminal_width(&theme.escape_for_terminal(&line), 0, 4)
        )?;
    }
    Ok(())
}

fn aligned_row(
    columns_and_widths: &[(ClusterListColumn, usize)],
    theme: TerminalStyle,
    verdict_color: Option<Paint>,
    text_of_column: impl Fn(ClusterListColumn) -> String,
) -> String {
    let cell = |&(column, width): &(ClusterListColumn, usize)| {
        let text = shorten_in_middle(text_of_column(column), width, theme.ellipsis());
        let blanks = " ".repeat(width - text.width());
        match verdict_color {
            Some(paint) if column == ClusterListColumn::Verdict => theme.colorize(&text, paint) + &blanks,
            _ if column.is_count() => blanks + &text,
            _ => text + &blanks,
        }
    };
    let cells: Vec<String> = columns_and_widths.iter().map(cell).collect();
    cells.join(&" ".repeat(GAP)).trim_end().to_owned()
}
