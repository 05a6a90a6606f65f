//! `explain`: the text of a rule, with the numbers of a cluster where the flags name one. The text belongs to the rule,
//! and its layout to the renderer.

use clap::ArgMatches;

use super::definition::{given_flags_under_help_headings, is_accepted_by_every_command};
use super::flags::{CommandLine, group};
use super::message::Failure;
use super::{output, request, sources, usage};
use crate::ci_commands::{CiCommandEscapes, escape_ci_runner_commands};
use crate::inventory::extras::BudgetReading;
use crate::policy::rules;
use crate::policy::waivers::STEP_REFUSED;
use crate::typed_words::correction_for_typo;
use crate::{render, risks};

/// The groups of flags that select a cluster. `explain` reads a cluster only if such a flag is given.
const CLUSTER_FLAG_GROUPS: [&str; 4] = [group::TARGET, group::DUMPS, group::READING, group::CONNECTION];

enum ExplainedItem {
    Rule(&'static rules::Rule),
    Risk(&'static risks::RiskCheck),
}

/// Prints one rule or risk, or the list of all rules.
pub(super) fn run_explain_command(
    flags: &CommandLine,
    matches: &ArgMatches,
    rule_key_or_topic: Option<&str>,
) -> Result<u8, Failure> {
    let style = request::output_settings_from_flags(flags).style;
    let names_cluster = given_flags_under_help_headings(matches, &CLUSTER_FLAG_GROUPS)
        .iter()
        .any(|flag| !is_accepted_by_every_command(flag));
    let mut text = Vec::new();
    let written = match rule_key_or_topic {
        None if names_cluster => {
            return Err(usage::usage_error(
                "name a rule: kubectl skew explain KEY".to_owned(),
            ));
        }
        None | Some("rules" | "risks") => render::explain::list(&style, &mut text),
        Some("waivers" | STEP_REFUSED) => render::explain::waivers(&style, &mut text),
        Some("policy-file") => render::explain::write_policy_file_explanation(&style, &mut text),
        Some(key) if render::explain::is_known_platform_name(key) => {
            render::explain::write_platform_explanation(key, &style, &mut text)
        }
        Some(key) => {
            // The key of a risk may also fit the pattern of a rule.
            let subject = match risks::risk_check_with_key(key) {
                Some(check) => ExplainedItem::Risk(check),
                // "pair" is the heading of the matrix column that compares kube-proxy with its kubelet.
                None if key.eq_ignore_ascii_case("pair") => {
                    ExplainedItem::Rule(&rules::apart::KUBE_PROXY_KUBELET)
                }
                None => ExplainedItem::Rule(rules::named(key).ok_or_else(|| unknown_rule_key_error(key))?),
            };
            let report = if names_cluster {
                let mut reading = request::snapshot_request_from_flags(flags, matches, false)?;
                let mut options = request::options_from_flags(flags)?;
                if matches!(subject, ExplainedItem::Risk(check) if check.is_about_drains()) {
                    (reading.scope.budgets, options.check_drains) = (BudgetReading::Whole, true);
                }
                let snapshot = match sources::read_cluster(&reading) {
                    Ok(snapshot) => snapshot,
                    Err(unread) => return sources::interrupt_exit_code_or_read_failure(unread),
                };
                Some(crate::judge(snapshot, &options)?)
            } else {
                None
            };
            match subject {
                ExplainedItem::Rule(rule) => {
                    render::explain::write_rule_explanation(rule, report.as_deref(), &style, &mut text)
                }
                ExplainedItem::Risk(check) => {
                    render::explain::write_risk_explanation(check, report.as_ref(), &style, &mut text)
                }
            }
        }
    };
    written.map_err(|error| Failure::new("cannot write the explanation").with_cause(error.to_string()))?;
    let text = String::from_utf8(text).expect("an explanation is text");
    output::print_and_succeed(escape_ci_runner_commands(&text, CiCommandEscapes::SHOWN).as_bytes())
}

fn unknown_rule_key_error(key: &str) -> Failure {
    let names = || {
        rules::ALL
            .iter()
            .map(|rule| rule.name)
            .chain(risks::CHECKS.map(|check| check.key))
    };
    let short = |name: &'static str| name.strip_prefix("version-skew/").unwrap_or(name);
    let near = correction_for_typo(
        key.strip_prefix("version-skew/").unwrap_or(key),
        names().map(short),
    );
    let near = names().find(|name| Some(short(name)) == near);
    let shown = key.escape_debug();
    let matching: Vec<&str> = names()
        .filter(|name| !key.is_empty() && name.contains(key))
        .collect();
    if !matching.is_empty() {
        let matching = matching.join(", ");
        return Failure::new(format!(
            "no rule has the key \"{shown}\"; these match: {matching}"
        ))
        .hint("'kubectl skew explain' lists all keys and platforms");
    }
    Failure::new(match near {
        Some(near) => format!("no rule has the key \"{shown}\"; did you mean {near}?"),
        None => format!("no rule has the key \"{shown}\""),
    })
    .hint("'kubectl skew explain' lists all keys and platforms")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_part_of_a_key_lists_the_rules_that_match() {
        let failure = format!("{:?}", unknown_rule_key_error("kubelet"));
        for rule in [
            "version-skew/kubelet-current",
            "version-skew/kube-proxy-kubelet/<node>",
        ] {
            assert!(failure.contains(rule), "{failure}");
        }
        assert!(!failure.contains("apiserver-ha-spread"), "{failure}");
    }

    #[test]
    fn a_mistyped_key_gets_the_nearest() {
        let failure = format!("{:?}", unknown_rule_key_error("kubelet-curent"));
        assert!(
            failure.contains("did you mean version-skew/kubelet-current?"),
            "{failure}"
        );
    }
}
