//! Writes a report to standard output and to the files of `--output-file`.

use super::message::{self, Failure};
use super::output;
use super::request::Showing;
use crate::collect::masking::Masker;
use crate::render::{self, Format, sentences};
use crate::report::Report;

/// Writes the requested files and the notes on standard error.
pub(super) fn prepare(report: &Report, showing: &Showing, masker: &Masker) -> Result<(), Failure> {
    for note in sentences::waiver_notes([report]) {
        message::warn(&masker.mask(&note));
    }
    let style = showing.file_style();
    let files = showing.files.iter();
    output::files(files.map(|file| (file.path.as_path(), content(report, file.format, &style, masker))))?;
    for line in render::aside(report, showing.format) {
        message::note(&masker.mask(&line), showing.style.utf8);
    }
    Ok(())
}

pub(super) fn content(
    report: &Report,
    format: Format,
    style: &render::Style,
    masker: &Masker,
) -> impl output::Content {
    move |out: &mut dyn std::io::Write| render::render(report, format, style, &mut masker.lines(out))
}

#[cfg(any(feature = "live", feature = "tui"))]
pub(super) fn rendered(report: &Report, format: Format, style: &render::Style) -> Result<Vec<u8>, Failure> {
    let mut bytes = Vec::new();
    render::render(report, format, style, &mut bytes).map_err(|error| {
        Failure::new(format!("cannot write the report as {}", format.name())).because(error.to_string())
    })?;
    Ok(bytes)
}
