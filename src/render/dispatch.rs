//! Chooses the renderer for a format.

use std::collections::BTreeSet;
use std::io::{self, Write};

use super::format::Format;
use super::style::Style;
use super::{csv, html, json, junit, markdown, name, runbook, sarif, sentences, table, yaml};
use crate::ci_commands::{CiCommandEscapes, CiCommandEscapingWriter};
use crate::report::Judgement;

impl Judgement {
    /// Writes the report as `-o` does into a file: whole, and without colour.
    pub fn write(&self, format: Format, out: &mut dyn Write) -> io::Result<()> {
        let style = Style {
            utf8: true,
            ..Style::default()
        };
        self.write_styled(format, &style, out)
    }

    /// Writes the report with a chosen width, colour, order and choice of rows.
    pub fn write_styled(&self, format: Format, style: &Style, out: &mut dyn Write) -> io::Result<()> {
        let mut masked = self.masker.report_masking_writer(out);
        let mut out = CiCommandEscapingWriter::new(&mut masked, ci_command_escapes_for(format));
        write(self, format, style, &mut out)?;
        out.finish()
    }
}

/// How a format escapes text that a CI runner would take for one of its own commands.
pub(super) const fn ci_command_escapes_for(format: Format) -> CiCommandEscapes {
    match format {
        Format::Json | Format::Sarif => CiCommandEscapes::JSON,
        Format::Yaml => CiCommandEscapes::YAML,
        Format::Junit | Format::Html => CiCommandEscapes::MARKUP,
        Format::Table | Format::Wide | Format::Markdown | Format::Csv | Format::Name | Format::Runbook => {
            CiCommandEscapes::SHOWN
        }
    }
}

pub(super) fn write(
    report: &Judgement,
    format: Format,
    style: &Style,
    out: &mut dyn Write,
) -> io::Result<()> {
    match format {
        Format::Json => json::write(report, out),
        Format::Yaml => yaml::write(report, out),
        Format::Csv => csv::write(report, style, out),
        Format::Runbook => runbook::write(report, out),
        Format::Name => name::write(report, style, out),
        Format::Table => table::write(report, table::TableWidth::FitTerminal, style, out),
        Format::Wide => table::write(report, table::TableWidth::AllColumns, style, out),
        Format::Junit => junit::write(report, out),
        Format::Sarif => sarif::write(report, out),
        Format::Markdown => markdown::write(report, style, out),
        Format::Html => html::write(report, style, out),
    }
}

/// A warning if `-l` or `--only` is given, but one of these formats always shows all nodes.
pub(crate) fn ignored_node_filter_warning(
    formats: impl Iterator<Item = Format>,
    style: &Style,
) -> Option<String> {
    let whole: BTreeSet<&str> = formats
        .filter(|format| !format.supports_node_filters())
        .map(Format::name)
        .collect();
    (style.has_node_filter() && !whole.is_empty()).then(|| {
        format!(
            "{} is ignored in the {} output, which always has all nodes; to leave nodes out of the check, use --exclude",
            style.node_filter_cli_flags(),
            Vec::from_iter(whole).join(" and ")
        )
    })
}

/// Lines for standard error that the format has no place for: the verdict, assumptions and exclusions, missing data, and why
/// the check fails a pipeline. Empty for formats that include them.
pub fn notes(report: &Judgement, format: Format, style: &Style) -> Vec<String> {
    let summary = (format == Format::Name).then(|| sentences::summary_lines(report));
    let causes = omits_gate_failure_reasons(format, style).then(|| {
        [
            sentences::gate_failure_lines(report),
            sentences::preflight::advice_for_failed_preflight(report),
        ]
        .concat()
    });
    summary.into_iter().chain(causes).flatten().collect()
}

/// Whether the output omits why the check fails a pipeline, because programs rely on the form of that output.
pub(super) const fn omits_gate_failure_reasons(format: Format, style: &Style) -> bool {
    match format {
        Format::Name | Format::Csv => true,
        Format::Table | Format::Wide => style.quiet,
        Format::Json
        | Format::Yaml
        | Format::Junit
        | Format::Sarif
        | Format::Markdown
        | Format::Html
        | Format::Runbook => false,
    }
}
