//! Chooses the renderer for a format.

use std::collections::BTreeSet;
use std::io::{self, Write};

use super::format::Format;
use super::style::Style;
use super::{csv, html, json, junit, markdown, name, runbook, sarif, sentences, table, yaml};
use crate::ci_commands::{CommandFree, Escapes};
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
        let mut masked = self.masker.masking_writer(out);
        let mut out = CommandFree::new(&mut masked, escapes_of(format));
        write(self, format, style, &mut out)?;
        out.finish()
    }
}

/// How the commands of CI runners are escaped in a format.
pub(super) const fn escapes_of(format: Format) -> Escapes {
    match format {
        Format::Json | Format::Sarif => Escapes::JSON,
        Format::Yaml => Escapes::YAML,
        Format::Junit | Format::Html => Escapes::MARKUP,
        Format::Table | Format::Wide | Format::Markdown | Format::Csv | Format::Name | Format::Runbook => {
            Escapes::SHOWN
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
        Format::Table => table::write(report, table::Breadth::Fitting, style, out),
        Format::Wide => table::write(report, table::Breadth::Whole, style, out),
        Format::Junit => junit::write(report, out),
        Format::Sarif => sarif::write(report, out),
        Format::Markdown => markdown::write(report, style, out),
        Format::Html => html::write(report, style, out),
    }
}

/// A warning if `-l` or `--only` is given, but one of these formats always shows all nodes.
pub(crate) fn ignored_selection(formats: impl Iterator<Item = Format>, style: &Style) -> Option<String> {
    let whole: BTreeSet<&str> = formats
        .filter(|format| !format.selects_rows())
        .map(Format::name)
        .collect();
    (style.selects_rows() && !whole.is_empty()).then(|| {
        format!(
            "{} is ignored in the {} output, which always has all nodes; to leave nodes out of the check, use --exclude",
            style.row_flags(),
            Vec::from_iter(whole).join(" and ")
        )
    })
}

/// Lines for standard error that the format has no place for: the verdict, what is hypothetical, the gaps, and why the
/// gate fails. Empty for formats that include them.
pub fn notes(report: &Judgement, format: Format, style: &Style) -> Vec<String> {
    let summary = (format == Format::Name).then(|| sentences::summary_lines(report));
    let causes = lacks_gate_causes(format, style).then(|| {
        [
            sentences::gate_causes(report),
            sentences::preflight::advice_after_stop(report),
        ]
        .concat()
    });
    summary.into_iter().chain(causes).flatten().collect()
}

/// Whether the output has no place for why the gate fails, because programs rely on its form.
pub(super) const fn lacks_gate_causes(format: Format, style: &Style) -> bool {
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
