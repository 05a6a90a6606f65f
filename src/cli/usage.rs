//! Explains a command line that cannot be parsed: one line with the wrong word and the nearest correct one, and a line
//! with what to read next. clap finds the mistake; the messages and the exit code are our own.

use clap::error::{ContextKind, ContextValue, ErrorKind};

use super::message::Failure;
use crate::policy::platforms;
use crate::policy::question::Target;
use crate::render::explain::is_known_platform_name;
use crate::typed_words::correction_for_typo;

/// Flags of kubectl and of similar tools that do not exist here, and what to use instead.
const FLAGS_OF_OTHER_TOOLS: &[(&str, &str)] = &[
    (
        "-A",
        "the DaemonSets of all namespaces are searched for components anyway; leave it out",
    ),
    (
        "--all-namespaces",
        "the DaemonSets of all namespaces are searched for components anyway; leave it out",
    ),
    ("-L", "use --pool-label KEY, or --group-by pool|version|zone"),
    (
        "--label-columns",
        "use --pool-label KEY, or --group-by pool|version|zone",
    ),
    ("--show-labels", "use -o json, or --group-by pool|version|zone"),
    ("--show-kind", "use -o name for KIND/NAME"),
    (
        "--field-selector",
        "use -l LABEL=VALUE, -l pool/NAME or --only problems",
    ),
    (
        "--for",
        "kubectl skew wait takes SELECTOR=MINOR, such as pool/gpu=1.36 or control-plane=1.36",
    ),
    (
        "--proxy-url",
        "set HTTPS_PROXY, or proxy-url in the kubeconfig's cluster",
    ),
    ("--kuberc", "set KUBERC to that file"),
    ("--template", "use -o json and jq"),
    ("--pool", "use -l pool/NAME to show one pool"),
    (
        "--ignore",
        "use --accept FILE to accept a finding; 'kubectl skew explain waivers' shows the file",
    ),
];

/// Words that people try as subcommands, or that only a build with other features has, each with a hint on what to do
/// instead.
const OTHER_COMMANDS: &[(&[&str], &str)] = &[
    (&["version"], "use --version"),
    (
        &["check", "status"],
        "kubectl skew without a command checks the cluster; --target next checks an upgrade",
    ),
    (
        &["plan", "runbook", "upgrade"],
        "--target next shows the plan, and with -o runbook its commands",
    ),
    (
        &["verify"],
        "--target VERSION --verify checks that an upgrade is finished",
    ),
    (
        &["serve", "agent"],
        "this build lacks the feature server; in a clone: cargo install --locked --path . --features server",
    ),
];

/// kubectl's formats that take an expression.
const EXPRESSION_FORMATS: [&str; 3] = ["jsonpath", "go-template", "custom-columns"];

/// Converts a parse error of clap to this program's own message and hint.
pub(super) fn failure_from_clap_error(error: &clap::Error, command: &clap::Command) -> Failure {
    let text = |kind| match error.get(kind) {
        Some(ContextValue::String(text)) => Some(text.as_str()),
        Some(ContextValue::Strings(texts)) => texts.first().map(String::as_str),
        _ => None,
    };
    let flag = text(ContextKind::InvalidArg).map_or_else(|| "a flag".to_owned(), without_value_placeholder);
    let value = text(ContextKind::InvalidValue).unwrap_or_default();
    match error.kind() {
        ErrorKind::UnknownArgument => unknown_argument_error(&flag, command),
        ErrorKind::InvalidSubcommand => {
            let word = text(ContextKind::InvalidSubcommand).unwrap_or_default();
            unknown_argument_error(word, command)
        }
        ErrorKind::InvalidValue if value.is_empty() => usage_error(format!(
            "{flag} needs a value{}",
            valid_values_message_suffix(error)
        )),
        ErrorKind::InvalidValue if EXPRESSION_FORMATS.iter().any(|format| value.starts_with(format)) => {
            usage_error(format!(
                "{flag} cannot be \"{}\"; use -o json and jq",
                value.escape_debug()
            ))
        }
        ErrorKind::InvalidValue if flag == "--policy" && is_known_platform_name(value) => {
            usage_error(format!(
                "--policy cannot be \"{value}\": no limit of its own is known, so upstream's apply; leave --policy out"
            ))
        }
        // The names of platforms are short, so clap's own suggestion would find any name similar to another.
        ErrorKind::InvalidValue if flag == "--policy" => {
            let names: Vec<&str> = platforms::names().collect();
            let hint = match correction_for_typo(value, names.iter().copied()) {
                Some(near) => format!("did you mean {near}?"),
                None => format!("it is one of {}", names.join(", ")),
            };
            usage_error(format!("--policy cannot be \"{}\"; {hint}", value.escape_debug()))
        }
        ErrorKind::InvalidValue => usage_error(format!(
            "{flag} cannot be \"{}\"{}",
            value.escape_debug(),
            valid_values_message_suffix(error)
        )),
        ErrorKind::ValueValidation if flag == "--v" && value.parse::<Target>().is_ok() => {
            usage_error(format!(
                "-v sets the log level; did you mean --target {}?",
                value.escape_debug()
            ))
        }
        // The value parser's own error quotes the value and says what was expected.
        ErrorKind::ValueValidation => match std::error::Error::source(error) {
            Some(source) => usage_error(flag).with_cause(source.to_string()),
            None => usage_error(format!("{flag} cannot be \"{}\"", value.escape_debug())),
        },
        ErrorKind::NoEquals => usage_error(format!("{flag} takes its value after a =")),
        ErrorKind::ArgumentConflict => {
            let other = text(ContextKind::PriorArg)
                .map_or_else(|| "another flag".to_owned(), without_value_placeholder);
            usage_error(format!("{flag} cannot be used together with {other}"))
        }
        ErrorKind::MissingRequiredArgument => usage_error(format!("{flag} is missing")),
        ErrorKind::TooManyValues if flag == "--version" => version_with_value_error(value),
        ErrorKind::TooManyValues | ErrorKind::WrongNumberOfValues => {
            usage_error(format!("{flag} takes no value like \"{}\"", value.escape_debug()))
        }
        ErrorKind::InvalidUtf8 => usage_error("a word of the command line is not UTF-8".to_owned()),
        _ => {
            let said = error.to_string();
            let line = said.lines().next().unwrap_or_default();
            usage_error(line.trim_start_matches("error: ").to_owned())
        }
    }
}

/// The error for a mistake on the command line, with a hint that points to `--help`.
pub(super) fn usage_error(message: String) -> Failure {
    Failure::new(message).hint("see 'kubectl skew --help'")
}

/// The error for a flag that this command does not accept.
pub(super) fn unaccepted_flag_error(command: &str, flag: &str) -> Failure {
    let instead = match (command, flag) {
        ("wait", "--target") => ": write SELECTOR=MINOR, such as control-plane=1.36 or pool/gpu=1.36",
        _ => "",
    };
    usage_error(format!("kubectl skew {command} does not take {flag}{instead}"))
}

/// The error for a value after `--version`. `--version 1.37` must not print the plugin's version and exit with 0, which
/// would pass a pipeline.
pub(super) fn version_with_value_error(value: &str) -> Failure {
    usage_error(format!(
        "--version prints the version of kubectl skew, and takes no value; did you mean --target {}?",
        value.escape_debug()
    ))
}

/// The flag without the placeholder for its value.
fn without_value_placeholder(argument: &str) -> String {
    argument
        .split([' ', '=', '['])
        .next()
        .unwrap_or(argument)
        .to_owned()
}

fn valid_values_message_suffix(error: &clap::Error) -> String {
    if let Some(ContextValue::String(near)) = error.get(ContextKind::SuggestedValue) {
        return format!("; did you mean {near}?");
    }
    match error.get(ContextKind::ValidValue) {
        Some(ContextValue::Strings(valid)) if valid.len() == 1 => format!("; it can be {}", valid[0]),
        Some(ContextValue::Strings(valid)) if !valid.is_empty() => {
            // A boolean has a dozen accepted spellings; the first two are enough.
            let shown = if valid.iter().any(|word| word == "true") {
                &valid[..2]
            } else {
                &valid[..]
            };
            format!("; it is one of {}", shown.join(", "))
        }
        _ => String::new(),
    }
}

/// The error for a word that is not a flag or a command, with a suggestion if there is one.
fn unknown_argument_error(word: &str, command: &clap::Command) -> Failure {
    let shown = word.escape_debug();
    if let Some((_, instead)) = FLAGS_OF_OTHER_TOOLS.iter().find(|(flag, _)| *flag == word) {
        return usage_error(format!("kubectl skew has no flag {shown}: {instead}"));
    }
    if let Some(long) = word.strip_prefix("--") {
        let flags = command
            .get_arguments()
            .filter(|flag| !flag.is_hide_set())
            .flat_map(|flag| flag.get_long_and_visible_aliases().unwrap_or_default());
        // Other tools call it `--to`, `--target-version` or `--kubernetes-version`.
        let is_target = long.starts_with("target-") || long.ends_with("-version");
        let near = if long == "to" {
            Some("target")
        } else {
            correction_for_typo(long, flags).or(is_target.then_some("target"))
        };
        return usage_error(match near {
            Some(near) => format!("unknown flag {shown}; did you mean --{near}?"),
            None => format!("unknown flag {shown}"),
        });
    }
    if word.starts_with('-') {
        return usage_error(format!("unknown flag {shown}"));
    }
    if let Some((_, instead)) = OTHER_COMMANDS.iter().find(|(words, _)| words.contains(&word)) {
        return usage_error(format!("unknown command \"{shown}\": {instead}"));
    }
    if word.parse::<Target>().is_ok() {
        return usage_error(format!(
            "unknown command \"{shown}\"; did you mean --target {shown}?"
        ));
    }
    if word.contains(['/', '.']) {
        return usage_error(format!(
            "unknown command \"{shown}\"; did you mean -f {shown}, to check a dump? For several clusters: --each -f A B"
        ));
    }
    let commands = command
        .get_subcommands()
        .filter(|known| !known.is_hide_set())
        .map(clap::Command::get_name);
    usage_error(match correction_for_typo(word, commands) {
        Some(near) => format!("unknown command \"{shown}\"; did you mean {near}?"),
        None => format!("unknown command \"{shown}\""),
    })
}
