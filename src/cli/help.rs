//! The two help pages of each command: `-h` with the flags that most runs need, and `--help` with all. The
//! descriptions of the flags are with their definitions.

use clap::builder::PossibleValue;
use clap::{Arg, ArgAction, Command, CommandFactory as _};
use clap_mangen::Man;
use clap_mangen::roff::{Roff, bold, roman};

use super::definition::hide_flags_that_subcommands_reject;
use super::examples::EXAMPLES;
use super::flags::{CommandLine, group};

/// The clap definition that prints `--help` and the man page. It is not used for a run, because its switches do not take
/// `=false`.
pub(super) fn long_help_command() -> Command {
    let mut command = CommandLine::command().mut_args(hide_boolean_value_in_help);
    command = command.mut_subcommands(|sub| sub.mut_args(hide_boolean_value_in_help));
    command.build();
    hide_flags_that_subcommands_reject(command)
}

/// The clap definition that prints `-h`, with the examples first.
pub(super) fn short_help_command() -> Command {
    const MORE: &str = "All flags: --help";
    let command = long_help_command().mut_subcommands(|sub| {
        let examples = sub.get_after_help().map_or_default(ToString::to_string);
        sub.help_template(format!(
            "{{about}}\n\n{examples}\n\n{{usage-heading}} {{usage}}\n{MORE}"
        ))
    });
    let visible = command.get_subcommands().filter(|sub| !sub.is_hide_set());
    let names: Vec<&str> = visible
        .map(Command::get_name)
        .filter(|name| *name != "help")
        .collect();
    let template = format!("{}\n\nCommands: {}. {MORE}", SHORT, names.join(", "));
    command.help_template(template)
}

/// The man page, which covers all commands. It is built by sections, because `clap_mangen` would refer to a page for each
/// command, and reflow the examples.
pub(super) fn man_page() -> std::io::Result<Vec<u8>> {
    let (command, mut page) = (long_help_command(), Vec::new());
    let man = Man::new(command.clone()).title("KUBECTL-SKEW");
    man.render_title(&mut page)?;
    man.render_name_section(&mut page)?;
    man.render_synopsis_section(&mut page)?;
    man.render_description_section(&mut page)?;
    man.render_options_section(&mut page)?;
    let mut rest = Roff::new();
    rest.control("SH", ["COMMANDS"]);
    rest.text([roman(
        "For the flags of a command, run: kubectl skew help COMMAND",
    )]);
    for sub in command.get_subcommands().filter(|sub| !sub.is_hide_set()) {
        let about = sub.get_about().map_or_default(ToString::to_string);
        rest.control("TP", [])
            .text([bold(sub.get_name())])
            .text([roman(about)]);
    }
    rest.control("SH", ["EXAMPLES"]).control("nf", []);
    rest.text([roman(EXAMPLES.trim_start_matches("Examples:\n"))]);
    rest.control("fi", []).to_writer(&mut page)?;
    man.render_version_section(&mut page)?;
    Ok(page)
}

/// The flags as Markdown tables for the manual: if `shared` is set, those that all subcommands share; then those of the
/// subcommands in `commands`.
pub fn flag_tables(shared: bool, commands: &[&str]) -> String {
    let root = long_help_command();
    let mut groups: Vec<(String, Vec<&Arg>)> = Vec::new();
    for heading in group::ALL.into_iter().filter(|_| shared) {
        let flags = root
            .get_arguments()
            .filter(|flag| flag.get_help_heading() == Some(heading));
        groups.push((heading.to_owned(), flags.collect()));
    }
    for command in root
        .get_subcommands()
        .filter(|command| commands.contains(&command.get_name()))
    {
        let own = command
            .get_arguments()
            .filter(|flag| !flag.is_global_set() && flag.get_id() != "help");
        groups.push((format!("`{}`", command.get_name()), own.collect()));
    }
    let table = |(title, flags): &(String, Vec<&Arg>)| {
        let (named, described): (Vec<&Arg>, Vec<&Arg>) =
            flags.iter().partition(|it| is_same_flag_as_in_kubectl(it));
        let rows: String = described.into_iter().map(markdown_row_for_flag).collect();
        let table = format!("## {title}\n\n| Flag | Effect |\n| --- | --- |\n{rows}");
        if named.is_empty() {
            return table;
        }
        let names: Vec<String> = named
            .iter()
            .map(|flag| {
                format!(
                    "{}`--{}`",
                    markdown_short_flag_prefix(flag),
                    flag.get_long().unwrap_or_default()
                )
            })
            .collect();
        format!("{table}\nThese flags work as in kubectl: {}.\n", names.join(", "))
    };
    groups.iter().map(table).collect::<Vec<_>>().join("\n")
}

/// Whether a flag is one of kubectl's, with the same meaning and default. The manual lists such flags without a
/// description.
fn is_same_flag_as_in_kubectl(flag: &Arg) -> bool {
    flag.get_help_heading() == Some(group::CONNECTION)
        && !matches!(
            flag.get_long(),
            Some("request-timeout" | "cache-dir" | "chunk-size" | "v")
        )
}

fn markdown_short_flag_prefix(flag: &Arg) -> String {
    let short = flag.get_short();
    short.map_or_default(|short| format!("`-{short}`, "))
}

fn markdown_row_for_flag(flag: &Arg) -> String {
    let short = markdown_short_flag_prefix(flag);
    let mut text = flag.get_help().map_or_default(ToString::to_string);
    if flag.get_action().takes_values() {
        let values = flag.get_possible_values();
        let values: Vec<_> = values
            .iter()
            .filter(|it| !it.is_hide_set())
            .map(PossibleValue::get_name)
            .collect();
        if !values.is_empty() {
            text = format!("{text} [one of: {}]", values.join(", "));
        }
        if let Some(default) = flag.get_default_values().first() {
            text = format!("{text} [default: {}]", default.display());
        }
    }
    format!(
        "| {short}`{flag}` | {} |\n",
        text.replace('|', "\\|").replace('*', "\\*")
    )
}

/// Changes a boolean flag so that the help shows it without `[=<BOOL>]`.
fn hide_boolean_value_in_help(flag: Arg) -> Arg {
    if !flag.is_require_equals_set() {
        return flag;
    }
    flag.action(ArgAction::SetTrue)
        .num_args(0)
        .require_equals(false)
        .value_parser(clap::value_parser!(bool))
        .value_names(Vec::<&str>::new())
}

/// The text of `-h`, with the flags that most runs need.
const SHORT: &str = "\
Says whether the control plane can be upgraded, which pools go first, and what
to run. Shows each kubelet and kube-proxy against every minor on the way.
Examples:
  kubectl skew                            # is anything out of policy today?
  kubectl skew --target 1.37              # may the control plane go to 1.37?
  kubectl skew --target 1.37 -o runbook   # the plan with its commands
  kubectl skew --target 1.37 --preflight  # just before the upgrade: GO or STOP
  kubectl skew --target 1.37 --verify     # afterwards: is it finished?
  kubectl skew demo                       # an example, without a cluster

Flags:
  -t, --target VERSION      1.37, 1.36.5, next or +2; without it, check today
  -f, --filename DUMP       Read a dump instead of the cluster
      --context NAME        The kubeconfig context
  -o, --output FORMAT       table, wide, runbook, json, markdown, html and more
  -l, --selector SELECTOR   Show only these nodes: pool/NAME, or labels
      --assume NODES=MINOR  What if they ran that version: pool/gpu=1.35
      --finish-nodes        Plan until every node runs the target
      --details             Explain each finding and step
  -i, --interactive         Explore the report full-screen
      --fail-on SEVERITY    When to exit with 2: blocker, warning or never";
