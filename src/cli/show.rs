//! Writes a judgement to standard output and to the files of `--output-file`.

use super::message::{self, Failure};
use super::output;
use super::request::OutputSettings;
use crate::inventory::version::Minor;
use crate::render::{self, Format, Style, sentences};
use crate::report::Judgement;

/// Writes the files of `--output-file`, and prints the warnings and notes on standard error.
pub(super) fn write_output_files_and_stderr_notes(
    judgement: &Judgement,
    settings: &OutputSettings,
) -> Result<(), Failure> {
    for note in sentences::waiver_notes([&judgement.report])
        .into_iter()
        .chain(unmatched_exclude_warnings(judgement))
    {
        message::warn(&judgement.masker.mask(&note));
    }
    let formats = settings
        .files
        .iter()
        .map(|file| file.format)
        .chain([settings.format]);
    if let Some(warning) = render::ignored_node_filter_warning(formats.clone(), &settings.style) {
        message::warn(&warning);
    }
    if settings.style.sort_by.is_some() && !formats.clone().any(Format::supports_node_filters) {
        let format = settings.format.name();
        message::warn(&format!(
            "--sort-by is ignored in the {format} output, which has a fixed order"
        ));
    }
    if let Some(warning) = warning_for_swapped_target_digits(judgement) {
        message::warn(&warning);
    }
    if settings.format == Format::Runbook && judgement.target.is_none() && judgement.reached().is_none() {
        let flags = sentences::flags_to_plan_fixing_current_skew(judgement)
            .unwrap_or_else(|| "--target next".to_owned());
        message::warn(&format!("a runbook has steps only with a target: add {flags}"));
    }
    let style = settings.style_for_output_files();
    let files = settings.files.iter();
    output::write_files(
        files.map(|file| (file.path.as_path(), report_writer(judgement, file.format, &style))),
    )?;
    for line in render::notes(judgement, settings.format, &settings.style) {
        message::print_note_to_stderr(&judgement.masker.mask(&line), settings.style.utf8);
    }
    Ok(())
}

pub(super) fn unmatched_exclude_warnings(judgement: &Judgement) -> impl Iterator<Item = String> {
    let selectors = judgement.unmatched_excludes.iter();
    selectors.map(|it| {
        format!(
            "--exclude {} matches nothing; its nodes may be gone by now",
            it.escape_debug()
        )
    })
}

/// A warning if the digits of the target seem to be swapped, such as 1.53 for a control plane just below 1.35.
fn warning_for_swapped_target_digits(judgement: &Judgement) -> Option<String> {
    let (target, runs) = (judgement.target.as_ref()?.hop()?, judgement.control_plane.newest?);
    let meant = Minor::new(target.number() % 10 * 10 + target.number() / 10);
    (meant < target && meant > runs && meant <= runs.newer_by(3))
        .then(|| format!("the control plane runs {runs}, far below {target}; did you mean --target {meant}?"))
}

pub(super) fn report_writer(
    judgement: &Judgement,
    format: Format,
    style: &Style,
) -> impl output::ContentWriter {
    move |out: &mut dyn std::io::Write| judgement.write_styled(format, style, out)
}

pub(super) fn render_to_bytes(
    judgement: &Judgement,
    format: Format,
    style: &Style,
) -> Result<Vec<u8>, Failure> {
    let mut bytes = Vec::new();
    judgement
        .write_styled(format, style, &mut bytes)
        .map_err(|error| {
            Failure::new(format!("cannot write the report as {}", format.name()))
                .with_cause(error.to_string())
        })?;
    Ok(bytes)
}
