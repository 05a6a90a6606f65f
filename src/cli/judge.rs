//! `kubectl skew` without a command: judges one cluster once, or starts the mode that the flags ask for.

use clap::ArgMatches;
use clap::parser::ValueSource;

use super::flags::CommandLine;
use super::message::{self, Failure};
use super::sources;
use super::usage::usage_error;
use super::{fleet, memory, output, request, show};
use crate::inventory::version::Version;
use crate::judge::SnapshotFailure;

/// Checks the cluster that the flags name, shows the report, and returns the exit code for its verdict.
pub(super) fn judge_and_report(
    flags: &CommandLine,
    matches: &ArgMatches,
    is_demo: bool,
) -> Result<u8, Failure> {
    let watches = flags.output.watch || flags.output.until.is_some();
    warn_that_assume_ignores_patch(matches);
    if flags.output.interactive {
        #[cfg(feature = "tui")]
        return super::interactive::run_interactive_view(flags, matches, is_demo);
        #[cfg(not(feature = "tui"))]
        return Err(
            Failure::new("this kubectl skew was built without the feature tui, which -i needs")
                .hint("leave -i out for the table"),
        );
    }
    if watches {
        reject_flags_that_conflict_with_watch(flags, is_demo)?;
    }
    // A watch and a check of many clusters keep several reports, so by default the process as a whole has no memory
    // limit.
    let runs_on = watches || flags.fleet.selects_many_clusters();
    if runs_on && matches.value_source("max_memory") == Some(ValueSource::CommandLine) {
        memory::exit_at_memory_limit(flags.dumps.max_memory);
    }
    if !flags.output.output_file.is_empty() {
        output::remove_temporary_files_on_signal();
    }
    if runs_on {
        request::warn_of_plan_flags_without_target(&flags.target, None);
    }
    if flags.fleet.selects_many_clusters() {
        return fleet::judge_and_report_clusters(flags, matches);
    }
    let mut reading = request::snapshot_request_for_report(flags, matches, is_demo)?;
    let options = request::options_from_flags(flags)?;
    let showing = request::output_settings_from_flags(flags);
    showing.reject_colliding_output_files()?;
    #[cfg(feature = "live")]
    if watches {
        return super::watch::watch_and_print_reports(&reading, options, &showing, flags.output.until);
    }
    memory::limit_memory_instead_of_object_count(&mut reading);
    let snapshot = match sources::read_cluster(&reading) {
        Ok(snapshot) => snapshot,
        Err(SnapshotFailure::Unreachable(failure)) if flags.gate.best_effort => {
            return Ok(warn_and_pass_without_verdict(&failure.message_in_one_line()));
        }
        Err(unread) => return sources::interrupt_exit_code_or_read_failure(unread),
    };
    if flags.gate.best_effort
        && let Some(reason) = snapshot.why_nodes_cannot_be_listed()
    {
        return Ok(warn_and_pass_without_verdict(&reason));
    }
    sources::warn_of_unchecked_drains(&snapshot, options.check_drains, "");
    let report = crate::judge(snapshot, &options)?;
    request::warn_of_plan_flags_without_target(&flags.target, report.control_plane.newest);
    show::write_output_files_and_stderr_notes(&report, &showing)?;
    // If the reader closed the pipe, the exit code is still that of the gate.
    output::stream_to_stdout(&show::report_writer(&report, showing.format, &showing.style))?;
    // The process is about to end, which frees all rows at once.
    Ok(std::mem::ManuallyDrop::new(report).gate.exit_code)
}

fn warn_that_assume_ignores_patch(matches: &ArgMatches) {
    let typed = matches.get_raw("assume").into_iter().flatten();
    let mut versions = typed.filter_map(|it| it.to_str()?.rsplit_once('=')?.1.parse::<Version>().ok());
    if let Some(version) = versions.find(|it| it.patch().is_some()) {
        message::warn(&format!(
            "--assume keeps only the minor version {}, and not the patch",
            version.minor()
        ));
    }
}

/// Rejects `-w` and `--until` together with a dump, the example, many clusters or `--best-effort`.
fn reject_flags_that_conflict_with_watch(flags: &CommandLine, is_demo: bool) -> Result<(), Failure> {
    let flag = if flags.output.watch { "-w" } else { "--until" };
    let conflicts = [
        (!flags.dumps.filename.is_empty(), "-f: a dump does not change"),
        (is_demo, "demo: the example does not change"),
        (
            flags.fleet.selects_many_clusters(),
            "many clusters: name one with --context",
        ),
        (flags.gate.best_effort, "--best-effort, which is for a single run"),
    ];
    match conflicts.into_iter().find(|(is_typed, _)| *is_typed) {
        Some((_, other)) => Err(usage_error(format!(
            "{flag} watches a live cluster and cannot be used with {other}"
        ))),
        None => Ok(()),
    }
}

/// Prints a warning instead of a report and returns exit code 0, as `--best-effort` asks.
fn warn_and_pass_without_verdict(reason: &str) -> u8 {
    message::warn(&format!("{reason}; no verdict, and --best-effort accepts that"));
    0
}
