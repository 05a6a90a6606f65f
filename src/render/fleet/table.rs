//! Many clusters as a table: the worst first, each with its cause below its row.

use std::io::{self, Write};

use unicode_width::UnicodeWidthStr as _;

use super::columns::Column;
use super::layout::{GAP, Layout};
use super::row;
use crate::render::shortened::shortened;
use crate::render::terminal_style::{Paint, TerminalStyle};
use crate::render::{Format, Style, sentences};
use crate::report::fleet::Fleet;

pub(super) fn write(fleet: &Fleet, format: Format, style: &Style, out: &mut dyn Write) -> io::Result<()> {
    let theme = TerminalStyle::new(style);
    if style.quiet {
        for row in &fleet.rows {
            writeln!(out, "{}", theme.plain(&row::line_for_programs(row)))?;
        }
        return Ok(());
    }
    let summary = theme.wrapped(&theme.plain(&row::summary(fleet)), 0, 2);
    writeln!(out, "{}\n", theme.paint(&summary, Paint::Strong))?;
    let fitting = if format == Format::Wide {
        theme.without_width_limit()
    } else {
        theme
    };
    let cell = |at: usize, column: Column| theme.plain(&column.cell(&fleet.rows[at]));
    let (order, width) = (row::worst_first(fleet), fitting.width.unwrap_or(usize::MAX));
    let Layout { columns, names } = Layout::in_order(fleet, &order, width, theme.dots(), cell);
    if !style.no_headers {
        let heads = aligned_row(&columns, theme, None, |column| column.head().to_owned());
        writeln!(out, "{}", theme.paint(&heads, Paint::Strong))?;
    }
    for (&at, name) in order.iter().zip(names) {
        let row = &fleet.rows[at];
        let paint = if row::is_ready_but_fails(row) {
            Paint::Limit
        } else {
            Paint::of_verdict(row::shown_verdict(row))
        };
        let cell = |column| match column {
            Column::Cluster => name.clone(),
            _ => cell(at, column),
        };
        writeln!(out, "{}", aligned_row(&columns, theme, Some(paint), cell))?;
        if let Some(cause) = row::explanation(row) {
            writeln!(out, "{}", theme.wrapped(&theme.plain(&cause), 2, 2))?;
        }
    }
    let rows = || order.iter().map(|at| &fleet.rows[*at]);
    let accepted = rows().flat_map(|row| {
        row::prefix_with_cluster_name(row, sentences::lines_of_waivers_in_force(&row.report))
    });
    write_section("ACCEPTED", accepted, theme, out)?;
    write_section("GATE", rows().flat_map(row::gate_lines), theme, out)?;
    if style.details {
        for row in rows().filter(|row| row.unjudged.is_none()) {
            writeln!(
                out,
                "\n{}",
                theme.paint(&theme.plain(&row.names.join(", ")), Paint::Strong)
            )?;
            crate::render::write(&row.report, format, style, out)?;
        }
    }
    writeln!(out, "\n{}", theme.paint(&summary, Paint::Strong))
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
        writeln!(out, "{}", theme.wrapped(&theme.plain(&line), 0, 4))?;
    }
    Ok(())
}

fn aligned_row(
    columns: &[(Column, usize)],
    theme: TerminalStyle,
    verdict: Option<Paint>,
    text: impl Fn(Column) -> String,
) -> String {
    let cell = |&(column, width): &(Column, usize)| {
        let text = shortened(text(column), width, theme.dots());
        let blanks = " ".repeat(width - text.width());
        match verdict {
            Some(paint) if column == Column::Verdict => theme.paint(&text, paint) + &blanks,
            _ if column.is_count() => blanks + &text,
            _ => text + &blanks,
        }
    };
    let cells: Vec<String> = columns.iter().map(cell).collect();
    cells.join(&" ".repeat(GAP)).trim_end().to_owned()
}
