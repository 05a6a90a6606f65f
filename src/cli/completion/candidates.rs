//! Candidates for the words typed so far, in the format that kubectl reads from a plugin's completion script. Names
//! come from the kubeconfig; only namespaces are read from the cluster, by kubectl and for at most two seconds.
//!
//! The protocol:
//! <https://github.com/kubernetes/kubernetes/blob/master/staging/src/k8s.io/kubectl/pkg/cmd/plugin/plugin_completion.go>

use std::ffi::OsString;
use std::process::ExitCode;

use clap::Command;
use clap_complete::engine::{ArgValueCandidates, CompletionCandidate};
use jiff::Timestamp;

use super::kubeconfig;
use crate::cli::output;
use crate::inventory::component::Component;
use crate::policy::rules;
use crate::render::Format;
use crate::wait::ConditionSubject;

/// The bit of Cobra's completion directive that tells the shell not to add a space after the word.
const NO_SPACE: u8 = 2;
/// The bit of Cobra's completion directive that tells the shell not to complete file names.
const NO_FILES: u8 = 4;

/// Prints the candidates for the last of `words`. Errors are never printed, because the output goes to the shell.
pub(in crate::cli) fn print_completions(words: &[OsString]) -> ExitCode {
    let words: Vec<OsString> = if words.is_empty() {
        vec![OsString::new()]
    } else {
        words.to_vec()
    };
    let mut typed = vec![OsString::from("kubectl-skew")];
    typed.extend(words.iter().cloned());
    let last = typed.len() - 1;
    let directory = std::env::current_dir().ok();
    let mut command =
        with_completion_candidates(crate::cli::definition::command_line_definition().clone(), &words);
    let mut candidates =
        clap_complete::engine::complete(&mut command, typed, last, directory.as_deref()).unwrap_or_default();
    // As in kubectl, flags are offered for a new word only where nothing else can follow.
    let is_flag =
        |candidate: &CompletionCandidate| candidate.get_value().as_encoded_bytes().starts_with(b"-");
    let is_new = words.last().is_some_and(|word| word.is_empty());
    if is_new && !candidates.iter().all(is_flag) {
        candidates.retain(|candidate| !is_flag(candidate));
    }
    match output::write_stdout(candidates_in_cobra_format(&candidates).as_bytes()) {
        Ok(_) => ExitCode::SUCCESS,
        Err(_) => ExitCode::FAILURE,
    }
}

/// The candidates as kubectl reads them: on each line a value, a tab and its help; then a line with Cobra's completion
/// directive, such as `:4`.
fn candidates_in_cobra_format(candidates: &[CompletionCandidate]) -> String {
    let mut text = String::new();
    let mut all_directories = !candidates.is_empty();
    for candidate in candidates.iter().filter(|candidate| !candidate.is_hide_set()) {
        // A value that is not UTF-8 or contains a line break cannot be completed from a line, and one that begins with
        // a colon would be read as the directive.
        let Some(value) = candidate
            .get_value()
            .to_str()
            .filter(|value| !value.contains(char::is_control) && !value.starts_with(':'))
        else {
            continue;
        };
        all_directories &= value.ends_with(['/', '=']);
        text.push_str(value);
        let help = candidate.get_help().map_or_default(ToString::to_string);
        if let Some(help) = help.lines().next().filter(|help| !help.is_empty()) {
            text.push('\t');
            text.push_str(help);
        }
        text.push('\n');
    }
    let directive = if all_directories && !text.is_empty() {
        NO_FILES | NO_SPACE
    } else {
        NO_FILES
    };
    text + &format!(":{directive}\n")
}

/// Adds to the clap definition the values that shell completion offers: names from the kubeconfig, rule keys and minor
/// versions.
fn with_completion_candidates(command: Command, typed_words: &[OsString]) -> Command {
    let flags: Vec<String> = typed_words
        .iter()
        .map(|word| word.to_string_lossy().into_owned())
        .collect();
    let config = kubeconfig::KubeconfigNames::from_kubeconfig_files(flag_value(&flags, "--kubeconfig"));
    let contexts = fixed_candidates(config.contexts.clone());
    let clusters = fixed_candidates(config.clusters.clone());
    let users = fixed_candidates(config.users.clone());
    let minors = fixed_candidates(minors_to_suggest_at(Timestamp::now().as_second()));
    let mut targets = vec![
        "next".to_owned(),
        "+1".to_owned(),
        "+2".to_owned(),
        "+3".to_owned(),
    ];
    targets.extend(minors_to_suggest_now());
    let targets = fixed_candidates(targets);
    let namespaces = ArgValueCandidates::new(move || {
        kubeconfig::list_namespaces(
            flag_value(&flags, "--kubeconfig"),
            flag_value(&flags, "--context"),
        )
        .into_iter()
        .map(CompletionCandidate::new)
        .collect()
    });
    let add = |command: Command, id: &'static str, values: ArgValueCandidates| {
        let add_to = |command: Command| {
            if command.get_arguments().any(|flag| flag.get_id() == id) {
                command.mut_arg(id, |flag| flag.add(values.clone()))
            } else {
                command
            }
        };
        add_to(command).mut_subcommands(add_to)
    };
    let command = add(command, "context", contexts);
    let command = add(command, "cluster", clusters);
    let command = add(command, "user", users);
    let command = add(command, "target", targets);
    let command = add(command, "server_version", minors.clone());
    let command = add(command, "kubectl_version", minors);
    let command = add(command, "namespace", namespaces);
    let command = add(
        command,
        "assume",
        fixed_candidates(value_prefixes_of_assume_flag()),
    );
    let command = add(
        command,
        "exclude",
        fixed_candidates(SELECTORS.map(ToOwned::to_owned)),
    );
    let command = add(command, "conditions", fixed_candidates(wait_condition_prefixes()));
    let formats = Format::ALL.map(|format| format!("{format}="));
    let command = add(command, "output_file", fixed_candidates(formats));
    add(
        command,
        "key",
        fixed_candidates(rule_keys_without_variable_parts()),
    )
}

fn fixed_candidates(values: impl IntoIterator<Item = String>) -> ArgValueCandidates {
    let values: Vec<String> = values.into_iter().collect();
    ArgValueCandidates::new(move || values.iter().map(CompletionCandidate::new).collect())
}

/// The key of each rule, for the shell completion of `explain KEY`, without the parts that differ from finding to
/// finding.
fn rule_keys_without_variable_parts() -> impl Iterator<Item = String> {
    rules::ALL
        .iter()
        .map(|rule| rule.stem().trim_end_matches('/').to_owned())
}

/// The prefixes of a node selector.
const SELECTORS: [&str; 2] = ["node/", "pool/"];

/// The texts that can begin a value of `--assume`, such as `pool/` or `kubelet=`. Names from the cluster are not offered.
fn value_prefixes_of_assume_flag() -> impl Iterator<Item = String> {
    let components = Component::ALL
        .iter()
        .filter(|component| **component != Component::Kubectl)
        .map(|component| format!("{component}="));
    SELECTORS.iter().map(ToString::to_string).chain(components)
}

/// The texts that can begin a condition of `wait`, such as `pool/` or `kubelet=`.
fn wait_condition_prefixes() -> impl Iterator<Item = String> {
    let prefixes = SELECTORS.into_iter().chain(["daemonset/"]).map(str::to_owned);
    prefixes.chain(ConditionSubject::one_word_names().map(|word| format!("{word}=")))
}

fn minors_to_suggest_now() -> Vec<String> {
    minors_to_suggest_at(Timestamp::now().as_second())
}

/// The minors that a cluster is likely to run or to be upgraded to at this Unix time, newest first. 1.35 was released in
/// December 2025, and three more follow each year. These are suggestions: any other minor is accepted.
fn minors_to_suggest_at(unix_seconds: i64) -> Vec<String> {
    const DECEMBER_2025: i64 = 1_764_547_200;
    const SECONDS_A_MINOR: i64 = 365 * 86_400 / 3;
    let newest = 35 + ((unix_seconds - DECEMBER_2025) / SECONDS_A_MINOR).clamp(0, 1_000);
    (newest - 6..=newest + 1)
        .rev()
        .map(|minor| format!("1.{minor}"))
        .collect()
}

/// The value of `flag` on a command line, written as `--flag value` or `--flag=value`.
fn flag_value<'a>(typed_words: &'a [String], flag: &str) -> Option<&'a str> {
    let behind = typed_words
        .iter()
        .position(|word| word == flag)
        .and_then(|at| typed_words.get(at + 1));
    let joined = || {
        typed_words
            .iter()
            .find_map(|word| word.strip_prefix(flag).and_then(|rest| rest.strip_prefix('=')))
    };
    behind.map(String::as_str).or_else(joined)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn minors_follow_the_calendar() {
        // This Unix time is on 30 November 2026.
        let minors = minors_to_suggest_at(1_796_000_000);
        assert_eq!(minors.first().map(String::as_str), Some("1.38"));
        assert!(minors.contains(&"1.37".to_owned()));
        assert!(minors.contains(&"1.32".to_owned()));
    }

    #[test]
    fn what_is_offered_for_an_assumption_begins_one() {
        for text in value_prefixes_of_assume_flag() {
            let whole = if text.ends_with('/') {
                format!("{text}a=1.36")
            } else {
                format!("{text}1.36")
            };
            assert!(
                whole.parse::<crate::inventory::assumption::Assumption>().is_ok(),
                "{whole}"
            );
        }
    }

    #[test]
    fn a_flag_has_its_value_behind_a_space_or_an_equals_sign() {
        let words = ["--context", "a", "--kubeconfig=b"].map(String::from);
        assert_eq!(flag_value(&words, "--context"), Some("a"));
        assert_eq!(flag_value(&words, "--kubeconfig"), Some("b"));
        assert_eq!(flag_value(&words, "--user"), None);
    }

    #[test]
    fn candidates_are_lines_and_a_directive() {
        let plain = CompletionCandidate::new("--target").help(Some("Where to".into()));
        assert_eq!(candidates_in_cobra_format(&[plain]), "--target\tWhere to\n:4\n");
        assert_eq!(
            candidates_in_cobra_format(&[CompletionCandidate::new("dumps/")]),
            "dumps/\n:6\n"
        );
        for odd in ["a\nb", ":2", ":0+x[$(touch pwned)]"] {
            assert_eq!(
                candidates_in_cobra_format(&[CompletionCandidate::new(odd)]),
                ":4\n"
            );
        }
        assert_eq!(candidates_in_cobra_format(&[]), ":4\n");
    }
}
