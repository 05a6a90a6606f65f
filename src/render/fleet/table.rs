//! Many clusters as a table; about forty fit on one screen.

use std::io::{self, Write};

use unicode_width::UnicodeWidthStr as _;

use super::columns::Column;
use super::layout::{GAP, Layout};
use super::row;
use crate::render::shortened::shortened;
use crate::render::terminal_style::{Paint, TerminalStyle};
use crate::render::{Format, Style, sentences};
use crate::report::fleet::{Fleet, FleetRow};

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
        theme.unbounded()
    } else {
        theme
    };
    let cell = |at: usize, column: Column| theme.plain(&column.cell(&fleet.rows[at]));
    let Layout { columns, names } =
        Layout::of(fleet, fitting.width.unwrap_or(usize::MAX), theme.dots(), cell);
    if !style.no_headers {
        let heads = line(&columns, theme, None, |column| column.head().to_owned());
        writeln!(out, "{}", theme.paint(&heads, Paint::Strong))?;
    }
    for (at, row) in fleet.rows.iter().enumerate() {
        let paint = Paint::of_verdict(row::weight(row));
        let cell = |column| match column {
            Column::Cluster => names[at].clone(),
            _ => cell(at, column),
        };
        writeln!(out, "{}", line(&columns, theme, Some(paint), cell))?;
    }
    let is_accepted = |row: &FleetRow| !sentences::acceptances(&row.report).is_empty();
    let rows = || fleet.rows.iter();
    lines(
        "NOT JUDGED",
        rows().filter(|row| row.unjudged.is_some()).map(row::line),
        theme,
        out,
    )?;
    lines(
        "ACCEPTED",
        rows().filter(|row| is_accepted(row)).map(row::line),
        theme,
        out,
    )?;
    lines("PROGRESS", rows().flat_map(row::progress), theme, out)?;
    lines("GATE", rows().flat_map(row::gate_lines), theme, out)?;
    if style.details {
        for row in fleet.rows.iter().filter(|row| row.unjudged.is_none()) {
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

/// The lines with more about some clusters, under a heading.
fn lines(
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

fn line(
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
