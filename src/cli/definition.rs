//! The definition of the command line, and which flags each command accepts.

use std::sync::LazyLock;

use clap::parser::ValueSource;
use clap::{ArgMatches, CommandFactory as _};

use super::flags::{CommandLine, group};

/// The name under which kubectl runs a plugin's completion.
pub(super) const COMPLETE_NAME: &str = "kubectl_complete-skew";

/// The complete definition of the command line.
pub(super) fn command_line_definition() -> &'static clap::Command {
    static COMMAND: LazyLock<clap::Command> = LazyLock::new(build_command_line_definition);
    &COMMAND
}

fn build_command_line_definition() -> clap::Command {
    let mut command = CommandLine::command();
    command.build();
    hide_flags_that_subcommands_reject(command)
}

/// Hides from each subcommand's help the flags that it does not accept.
pub(super) fn hide_flags_that_subcommands_reject(mut command: clap::Command) -> clap::Command {
    for &(name, foreign) in UNACCEPTED_GROUPS {
        command = command.mut_subcommand(name, |sub| {
            sub.mut_args(|flag| {
                let long = flag.get_long().unwrap_or_default();
                let is_foreign = flag
                    .get_help_heading()
                    .is_some_and(|heading| foreign.contains(&heading));
                match flag_help_for_subcommand(name, long) {
                    Some(help) => flag.help(help).long_help(None),
                    None if is_foreign || subcommand_refuses_flag(name, long) => flag.hide(true),
                    None => flag,
                }
            })
        });
    }
    command
}

/// Whether a subcommand refuses this flag although it accepts others under the same help heading. The subcommand's own
/// error gives the reason.
fn subcommand_refuses_flag(command: &str, long_flag: &str) -> bool {
    matches!(
        (command, long_flag),
        (
            "serve" | "agent",
            "preflight" | "verify" | "best-effort" | "rollout-file"
        ) | ("serve", "output-file" | "interactive")
            | ("serve" | "demo", "watch" | "until")
            | ("agent", "target")
    )
}

/// Whether every subcommand accepts this flag, whichever help heading it is under. That holds for `--color` and for
/// `--v`, which logs requests.
pub(super) fn is_accepted_by_every_command(flag: &str) -> bool {
    matches!(flag, "--color" | "--v")
}

/// The help text of a flag that has its own meaning or default in this subcommand, which then accepts it under any help
/// heading. `None` for any other flag.
pub(super) fn flag_help_for_subcommand(command: &str, flag: &str) -> Option<&'static str> {
    match (command, flag.trim_start_matches('-')) {
        ("serve" | "agent", "max-memory") => Some(
            "The memory for one cluster or request, which may have 200 nodes for each MiB; 0 for no limit",
        ),
        ("demo", "target") => {
            Some("The version to upgrade to: 1.37, 1.36.5 (a patch), next, or +2 [default: 1.37]")
        }
        ("demo", "fail-on") => Some("Exit 2 at this severity or above [default: never]"),
        ("wait", flag) => {
            let mut flags = super::wait_flags::SHARED_FLAGS.into_iter();
            flags.find(|(long, _)| *long == flag).map(|(_, help)| help)
        }
        _ => None,
    }
}

/// For each subcommand, the help headings whose flags it does not accept.
pub(super) const UNACCEPTED_GROUPS: &[(&str, &[&str])] = &[
    #[cfg(feature = "server")]
    ("serve", &[group::DUMPS, group::FLEET]),
    #[cfg(feature = "server")]
    ("agent", &[group::DUMPS, group::OUTPUT, group::FLEET]),
    ("demo", &[group::CONNECTION, group::DUMPS, group::FLEET]),
    ("explain", &[group::OUTPUT, group::FLEET]),
    (
        "save",
        &[
            group::TARGET,
            group::WHAT_IF,
            group::GATE,
            group::OUTPUT,
            group::FLEET,
        ],
    ),
    (
        "wait",
        &[
            group::TARGET,
            group::READING,
            group::WHAT_IF,
            group::GATE,
            group::OUTPUT,
            group::DUMPS,
            group::FLEET,
        ],
    ),
    ("completion", &group::ALL),
    ("man", &group::ALL),
];

/// The flags of these help groups that are on the command line, each as `--name`, in the order of the help.
pub(super) fn given_flags_under_help_headings(matches: &ArgMatches, headings: &[&str]) -> Vec<String> {
    command_line_definition()
        .get_arguments()
        .filter(|flag| {
            flag.get_help_heading()
                .is_some_and(|heading| headings.contains(&heading))
        })
        .filter(|flag| matches.value_source(flag.get_id().as_str()) == Some(ValueSource::CommandLine))
        .filter_map(|flag| flag.get_long().map(|long| format!("--{long}")))
        .collect()
}
