//! `kubectl skew` without a command: judges one cluster once, or starts the mode that the flags ask for.

use clap::ArgMatches;
use clap::parser::ValueSource;

use super::flags::CommandLine;
use super::message::{self, Failure};
use super::sources;
use super::usage::usage;
use super::{fleet, memory, output, request, show};
use crate::inventory::version::Version;
use crate::judge::Unread;

/// Judges the cluster that the flags name, shows the report and returns the exit code of the gate.
pub(super) fn run(flags: &CommandLine, matches: &ArgMatches, is_example: bool) -> Result<u8, Failure> {
    let watches = flags.output.watch || flags.output.until.is_some();
    warn_of_assumed_patch(matches);
    if flags.output.interactive {
        #[cfg(feature = "tui")]
        return super::interactive::run(flags, matches, is_example);
        #[cfg(not(feature = "tui"))]
        return Err(
            Failure::new("this kubectl skew was built without the feature tui, which -i needs")
                .hint("leave -i out for the table"),
        );
    }
    if watches {
        check_watch(flags, is_example)?;
    }
    // These modes keep several reports, so the default is no limit for the whole process.
    let runs_on = watches || flags.fleet.is_asked_for();
    if runs_on && matches.value_source("max_memory") == Some(ValueSource::CommandLine) {
        memory::limit(flags.dumps.max_memory);
    }
    if !flags.output.output_file.is_empty() {
        output::abandon_on_signal();
    }
    if runs_on {
        request::warn_without_target(&flags.target, None);
    }
    if flags.fleet.is_asked_for() {
        return fleet::judge(flags, matches);
    }
    let mut reading = request::reading(flags, matches, is_example)?;
    let options = request::options(flags)?;
    let showing = request::showing(flags);
    showing.check_files()?;
    #[cfg(feature = "live")]
    if watches {
        return super::watch::watch(&reading, options, &showing, flags.output.until);
    }
    memory::limit_run(&mut reading);
    let snapshot = match sources::collect(&reading) {
        Ok(snapshot) => snapshot,
        Err(Unread::Unreachable(failure)) if flags.gate.best_effort => {
            return Ok(without_verdict(&failure.line()));
        }
        Err(unread) => return sources::end(unread),
    };
    if flags.gate.best_effort
        && let Some(reason) = snapshot.failing_nodes()
    {
        return Ok(without_verdict(&reason));
    }
    sources::warn_of_drains(&snapshot, options.check_drains, "");
    let report = crate::judge(snapshot, &options)?;
    request::warn_without_target(&flags.target, report.control_plane.newest);
    show::prepare(&report, &showing)?;
    // If the reader closed the pipe, the exit code is still that of the gate.
    output::stream(&show::content(&report, showing.format, &showing.style))?;
    // The process is about to end, which frees all rows at once.
    Ok(std::mem::ManuallyDrop::new(report).gate.exit_code)
}

fn warn_of_assumed_patch(matches: &ArgMatches) {
    let typed = matches.get_raw("assume").into_iter().flatten();
    let mut versions = typed.filter_map(|it| it.to_str()?.rsplit_once('=')?.1.parse::<Version>().ok());
    if let Some(version) = versions.find(|it| it.patch().is_some()) {
        message::warn(&format!(
            "--assume keeps only the minor version {}, and not the patch",
            version.minor()
        ));
    }
}

/// Rejects what cannot be watched.
fn check_watch(flags: &CommandLine, is_example: bool) -> Result<(), Failure> {
    let flag = if flags.output.watch { "-w" } else { "--until" };
    let conflicts = [
        (!flags.dumps.filename.is_empty(), "-f: a dump does not change"),
        (is_example, "demo: the example does not change"),
        (
            flags.fleet.is_asked_for(),
            "many clusters: name one with --context",
        ),
        (flags.gate.best_effort, "--best-effort, which is for a single run"),
    ];
    match conflicts.into_iter().find(|(is_typed, _)| *is_typed) {
        Some((_, other)) => Err(usage(format!(
            "{flag} watches a live cluster and cannot be used with {other}"
        ))),
        None => Ok(()),
    }
}

/// `--best-effort`: prints a warning instead of a report.
fn without_verdict(reason: &str) -> u8 {
    message::warn(&format!("{reason}; no verdict, and --best-effort accepts that"));
    0
}
