//! Parses the command line and runs its command.

use std::ffi::OsString;
use std::path::Path;
use std::process::ExitCode;

use clap::FromArgMatches as _;
use clap::error::ErrorKind;

use super::definition::{
    COMPLETE_NAME, UNACCEPTED_GROUPS, command_line_definition, flag_help_for_subcommand,
    given_flags_under_help_headings, is_accepted_by_every_command,
};
use super::flags::{Command, CommandLine};
use super::message::{self, FAILED, Failure};
#[cfg(feature = "server")]
use super::{agent, serve};
use super::{completion, demo, explain, help, judge, output, save, usage};

/// Runs the command line and returns the exit code.
///
/// It is meant to run once in a process, because it may end the process at `--max-memory`.
pub fn main(arguments: impl IntoIterator<Item = OsString>) -> ExitCode {
    message::install_panic_hook();
    let mut arguments = arguments.into_iter();
    let program = arguments.next().unwrap_or_default();
    let arguments: Vec<OsString> = arguments.collect();
    let is_completer = Path::new(&program)
        .file_stem()
        .is_some_and(|name| name == COMPLETE_NAME);
    if is_completer {
        return completion::print_completions(&arguments);
    }
    if arguments.first().is_some_and(|word| word == "__complete") {
        return completion::print_completions(&arguments[1..]);
    }
    let outcome = parse_and_run_command(&arguments);
    #[cfg(feature = "live")]
    crate::collect::connect::kill_running_credential_plugins();
    match outcome {
        Ok(code) => ExitCode::from(code),
        Err(failure) => {
            message::print_failure(&failure);
            ExitCode::from(FAILED)
        }
    }
}

fn parse_and_run_command(arguments: &[OsString]) -> Result<u8, Failure> {
    let command = command_line_definition();
    let words =
        std::iter::once(OsString::from("kubectl skew")).chain(repeat_filename_flag_for_each_dump(arguments));
    let words: Vec<OsString> = words.collect();
    let matches = match command.clone().try_get_matches_from(&words) {
        Ok(matches) => matches,
        Err(error) => return print_help_or_usage_error(&error, &words),
    };
    let flags = CommandLine::from_arg_matches(&matches)
        .map_err(|error| usage::failure_from_clap_error(&error, command))?;
    if let Some((name, inner)) = matches.subcommand() {
        let foreign = UNACCEPTED_GROUPS.iter().find(|(known, _)| *known == name);
        let foreign = foreign.map_or(&[][..], |(_, groups)| groups);
        let is_refused = |flag: &String| {
            !is_accepted_by_every_command(flag) && flag_help_for_subcommand(name, flag).is_none()
        };
        if let Some(flag) = given_flags_under_help_headings(inner, foreign)
            .into_iter()
            .find(is_refused)
        {
            return Err(usage::unaccepted_flag_error(name, &flag));
        }
    }
    match &flags.command {
        None => judge::judge_and_report(&flags, &matches, false),
        Some(Command::Demo) => judge::judge_and_report(&demo::with_demo_defaults(flags), &matches, true),
        Some(Command::Explain { key }) => explain::run_explain_command(&flags, &matches, key.as_deref()),
        Some(Command::Save { file, force, redact }) => {
            let wanted = save::SaveOptions {
                file,
                force: *force,
                redact: *redact,
            };
            save::save_cluster_dump(&flags, &matches, &wanted)
        }
        Some(Command::Wait(typed)) => super::wait::wait_for_conditions(&flags, &matches, typed),
        Some(Command::Completion { shell, install }) => {
            completion::print_or_install_completion_script(*shell, *install)
        }
        #[cfg(feature = "server")]
        Some(Command::Serve(typed)) => serve::run_http_server(&flags, &matches, arguments, typed),
        #[cfg(feature = "server")]
        Some(Command::Agent(typed)) => agent::run_agent(&flags, &matches, arguments, typed),
        Some(Command::Man) => print_man_page(),
    }
}

/// The arguments with a `-f` before each dump, if `--each` is given: the shell expands `-f fleet/*` to several dumps
/// after one `-f`.
fn repeat_filename_flag_for_each_dump(arguments: &[OsString]) -> Vec<OsString> {
    if !arguments
        .iter()
        .any(|word| word == "--each" || word == "--each=true")
    {
        return arguments.to_vec();
    }
    let is_flag = |word: &OsString| word.as_encoded_bytes().starts_with(b"-");
    let mut words = Vec::new();
    let mut rest = arguments.iter().peekable();
    while let Some(word) = rest.next() {
        words.push(word.clone());
        if ["-f", "--filename", "--files"].iter().any(|flag| word == flag) {
            words.extend(rest.next().cloned());
            while let Some(dump) = rest.next_if(|word| !is_flag(word)) {
                words.extend([word.clone(), dump.clone()]);
            }
        }
    }
    words
}

/// Prints the help or the version, which clap reports as errors too. Any other error of clap becomes a usage error.
fn print_help_or_usage_error(error: &clap::Error, arguments: &[OsString]) -> Result<u8, Failure> {
    // clap decides by itself whether the terminal shows colour.
    let printed = match error.kind() {
        ErrorKind::DisplayVersion => {
            // clap stops at `--version`, and would ignore a version after it.
            let mut rest = arguments
                .iter()
                .skip_while(|word| *word != "--version" && *word != "-V");
            let is_value = |word: &&str| {
                !word.starts_with('-') && command_line_definition().find_subcommand(word).is_none()
            };
            match rest.nth(1).and_then(|word| word.to_str()).filter(is_value) {
                Some(value) => return Err(usage::version_with_value_error(value)),
                None => error.print(),
            }
        }
        ErrorKind::DisplayHelp => {
            let is_short = arguments.iter().any(|word| word == "-h");
            let page = if is_short {
                help::short_help_command()
            } else {
                help::long_help_command()
            };
            match page.try_get_matches_from(arguments) {
                Err(help) if help.kind() == ErrorKind::DisplayHelp => help.print(),
                // A switch with a value, such as `--quiet=false`, precedes the help flag. The definitions for the help
                // pages reject that form.
                _ => error.print(),
            }
        }
        _ => return Err(usage::failure_from_clap_error(error, command_line_definition())),
    };
    match printed {
        Err(source) if source.kind() != std::io::ErrorKind::BrokenPipe => {
            Err(Failure::from_error(&output::OutputError::Stdout(source)))
        }
        _ => Ok(0),
    }
}

fn print_man_page() -> Result<u8, Failure> {
    let page = help::man_page()
        .map_err(|error| Failure::new("cannot write the man page").with_cause(error.to_string()))?;
    output::print_and_succeed(&page)
}
