//! The definition of the command line, and which flags each command accepts.

use std::sync::LazyLock;

use clap::parser::ValueSource;
use clap::{ArgMatches, CommandFactory as _};

use super::flags::{CommandLine, group};

/// The name under which kubectl runs a plugin's completion.
pub(super) const COMPLETE_NAME: &str = "kubectl_complete-skew";

/// The complete definition of the command line.
pub(super) fn command() -> &'static clap::Command {
    static COMMAND: LazyLock<clap::Command> = LazyLock::new(build);
    &COMMAND
}

fn build() -> clap::Command {
    let mut command = CommandLine::command();
    command.build();
    without_foreign_flags(command)
}

/// Hides the flags that a command does not accept.
pub(super) fn without_foreign_flags(mut command: clap::Command) -> clap::Command {
    for &(name, foreign) in FOREIGN {
        command = command.mut_subcommand(name, |sub| {
            sub.mut_args(|flag| {
                let long = flag.get_long().unwrap_or_default();
                let is_foreign = flag
                    .get_help_heading()
                    .is_some_and(|heading| foreign.contains(&heading));
                match borrowed(name, long) {
                    Some(help) => flag.help(help).long_help(None),
                    None if is_foreign || refuses(name, long) => flag.hide(true),
                    None => flag,
                }
            })
        });
    }
    command
}

/// Whether a command refuses this flag although it accepts the flag's group. The command's own error gives the reason.
fn refuses(command: &str, long: &str) -> bool {
    matches!(
        (command, long),
        (
            "serve" | "agent",
            "preflight" | "verify" | "best-effort" | "rollout-file"
        ) | ("serve", "output-file" | "interactive")
            | ("serve" | "demo", "watch" | "until")
            | ("agent", "target")
    )
}

/// Flags that every command accepts, whatever their group: colour, and the logging of requests.
pub(super) fn is_common(flag: &str) -> bool {
    matches!(flag, "--color" | "--v")
}

/// The help of a flag that has its own meaning or default in a command. The command accepts it, whatever its group.
pub(super) fn borrowed(command: &str, flag: &str) -> Option<&'static str> {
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

/// The groups of flags that each command does not accept.
pub(super) const FOREIGN: &[(&str, &[&str])] = &[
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

/// The flags of these groups that were typed, as they are spelled, in the order of the help.
pub(super) fn typed_of(matches: &ArgMatches, groups: &[&str]) -> Vec<String> {
    command()
        .get_arguments()
        .filter(|flag| {
            flag.get_help_heading()
                .is_some_and(|heading| groups.contains(&heading))
        })
        .filter(|flag| matches.value_source(flag.get_id().as_str()) == Some(ValueSource::CommandLine))
        .filter_map(|flag| flag.get_long().map(|long| format!("--{long}")))
        .collect()
}
