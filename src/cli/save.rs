//! `save`: writes only what a judgement needs, to the path that the user names.

use std::fs::File;
use std::io::Write;
use std::path::Path;

use clap::ArgMatches;

use super::flags::CommandLine;
use super::inputs::{InputFiles, is_dash};
use super::message::{self, Failure};
use super::{output, request, sources};
use crate::ci_commands::{CiCommandEscapes, CiCommandEscapingWriter};
use crate::collect::save;
use crate::collect::save::is_output_of_save_command;
use crate::inventory::daemon_set::read_gaps_that_affect_report;
use crate::inventory::gap::GapReason;
use crate::inventory::risk_pods::is_kept_only_for_risks;
use crate::render::{escape, sentences};

/// The arguments of `kubectl skew save`.
pub(super) struct SaveOptions<'a> {
    pub(super) file: &'a Path,
    /// Replace an existing file that `save` did not write.
    pub(super) force: bool,
    /// Replace the names from the cluster with placeholders.
    pub(super) redact: bool,
}

/// Reads the cluster and writes it as a saved dump.
pub(super) fn save_cluster_dump(
    flags: &CommandLine,
    matches: &ArgMatches,
    save_options: &SaveOptions<'_>,
) -> Result<u8, Failure> {
    let SaveOptions { file, force, redact } = *save_options;
    let mut reading = request::snapshot_request_from_flags(flags, matches, false)?;
    let is_stdout = is_dash(file);
    InputFiles::from_flags(flags).reject_colliding_output_paths((!is_stdout).then_some(file))?;
    let is_foreign = || file.is_file() && !File::open(file).is_ok_and(is_output_of_save_command);
    if !force && !is_stdout && is_foreign() {
        return Err(Failure::new(format!(
            "{} exists already and is not a saved dump",
            file.display()
        ))
        .hint("give --force to replace it, or another name"));
    }
    super::memory::limit_memory_instead_of_object_count(&mut reading);
    output::remove_temporary_files_on_signal();
    let (observed, masker, captured_at) = match sources::read_cluster(&reading) {
        Ok(snapshot) => {
            sources::warn_of_unchecked_drains(&snapshot, flags.reading.check_drains == Some(true), "");
            let captured_at = snapshot.source.captured_at.and_then(|time| time.parse().ok());
            (snapshot.observed, snapshot.masker, captured_at)
        }
        Err(unread) => return sources::interrupt_exit_code_or_read_failure(unread),
    };
    for gap in read_gaps_that_affect_report(&observed) {
        let reason = sentences::gap_reason(&GapReason::Read(gap));
        message::warn(&format!("the snapshot is incomplete: {reason}"));
    }
    let content = |out: &mut dyn Write| {
        let mut masked = masker.report_masking_writer(out);
        let mut lines = CiCommandEscapingWriter::new(&mut masked, CiCommandEscapes::JSON);
        // JSON escapes keep the values unchanged, and let a terminal show them safely.
        let mut escaped = escape::escaping_writer(escape::json, &mut lines);
        save::save(&observed, captured_at, redact, &mut escaped)?;
        escaped.flush()?;
        drop(escaped);
        lines.finish()
    };
    if is_stdout {
        output::stream_to_stdout(&content)?;
        return Ok(0);
    }
    output::write_files([(file, content)])?;
    let nodes = sentences::count_with_noun(observed.nodes.items().len(), "node");
    let pods = observed
        .pods
        .items()
        .iter()
        .filter(|pod| !is_kept_only_for_risks(pod));
    let pods = sentences::count_with_noun(pods.count(), "component pod");
    let share = if redact {
        "names are replaced by stand-ins, so it is safe to share"
    } else {
        "it contains the names of the cluster: use --redact for a file to share"
    };
    message::print_note_to_stderr(
        &format!("wrote {} ({nodes}, {pods}); {share}", file.display()),
        true,
    );
    Ok(0)
}
