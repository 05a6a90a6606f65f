//! Writes a judgement to standard output and to the files of `--output-file`.

use super::message::{self, Failure};
use super::output;
use super::request::Showing;
use crate::inventory::version::Minor;
use crate::render::{self, Format, Style, sentences};
use crate::report::Judgement;

/// Writes the requested files and the notes on standard error.
pub(super) fn prepare(judgement: &Judgement, showing: &Showing) -> Result<(), Failure> {
    for note in sentences::waiver_notes([&judgement.report])
        .into_iter()
        .chain(unmatched_excludes(judgement))
    {
        message::warn(&judgement.masker.mask(&note));
    }
    let formats = showing
        .files
        .iter()
        .map(|file| file.format)
        .chain([showing.format]);
    if let Some(warning) = render::ignored_selection(formats.clone(), &showing.style) {
        message::warn(&warning);
    }
    if showing.style.sort_by.is_some() && !formats.clone().any(Format::selects_rows) {
        let format = showing.format.name();
        message::warn(&format!(
            "--sort-by is ignored in the {format} output, which has a fixed order"
        ));
    }
    if let Some(warning) = swapped_digits(judgement) {
        message::warn(&warning);
    }
    if showing.format == Format::Runbook && judgement.target.is_none() && judgement.reached().is_none() {
        let flags = sentences::repair_flags(judgement).unwrap_or_else(|| "--target next".to_owned());
        message::warn(&format!("a runbook has steps only with a target: add {flags}"));
    }
    let style = showing.file_style();
    let files = showing.files.iter();
    output::files(files.map(|file| (file.path.as_path(), content(judgement, file.format, &style))))?;
    for line in render::notes(judgement, showing.format, &showing.style) {
        message::note(&judgement.masker.mask(&line), showing.style.utf8);
    }
    Ok(())
}

pub(super) fn unmatched_excludes(judgement: &Judgement) -> impl Iterator<Item = String> {
    let selectors = judgement.unmatched_excludes.iter();
    selectors.map(|it| {
        format!(
            "--exclude {} matches nothing; its nodes may be gone by now",
            it.escape_debug()
        )
    })
}

/// A warning for a target such as 1.53, if the control plane is just below 1.35.
fn swapped_digits(judgement: &Judgement) -> Option<String> {
    let (target, runs) = (judgement.target.as_ref()?.hop()?, judgement.control_plane.newest?);
    let meant = Minor::new(target.number() % 10 * 10 + target.number() / 10);
    (meant < target && meant > runs && meant <= runs.newer_by(3))
        .then(|| format!("the control plane runs {runs}, far below {target}; did you mean --target {meant}?"))
}

pub(super) fn content(judgement: &Judgement, format: Format, style: &Style) -> impl output::Content {
    move |out: &mut dyn std::io::Write| judgement.write_styled(format, style, out)
}

pub(super) fn rendered(judgement: &Judgement, format: Format, style: &Style) -> Result<Vec<u8>, Failure> {
    let mut bytes = Vec::new();
    judgement
        .write_styled(format, style, &mut bytes)
        .map_err(|error| {
            Failure::new(format!("cannot write the report as {}", format.name())).because(error.to_string())
        })?;
    Ok(bytes)
}
