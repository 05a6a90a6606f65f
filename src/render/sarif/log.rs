//! The SARIF document: one run with its rules, its gaps as notifications, and the properties of the run.
use std::io::{self, Write};

use serde_json::json;

use super::locate::Locator;
use super::model::{
    Configuration, Descriptor, Driver, Id, Invocation, Log, NAMES, Notification, Run, Tool,
    level_of_severity, message_text, with_full_stop,
};
use super::results;
use crate::inventory::gap::Gap;
use crate::policy::rules::{self, Rule};
use crate::render::escape::{self, visible};
use crate::render::sentences;
use crate::report::{GateFailureCause, Judgement, Report, Severity};
use crate::risks::{CHECKS, RiskCheck};

pub(in crate::render) fn write(report: &Judgement, out: &mut dyn Write) -> io::Result<()> {
    escape::write_json(&build_log(report, &Locator::new(report)), out)
}

fn build_log<'a>(report: &'a Judgement, locator: &'a Locator<'_>) -> Log<'a> {
    Log {
        schema: "https://json.schemastore.org/sarif-2.1.0.json",
        version: "2.1.0",
        runs: [Run {
            tool: Tool {
                driver: Driver {
                    name: env!("CARGO_PKG_NAME"),
                    version: env!("CARGO_PKG_VERSION"),
                    information_uri: env!("CARGO_PKG_REPOSITORY"),
                    rules: (rules::ALL.iter().map(|rule| rule_descriptor(rule)))
                        .chain(CHECKS.into_iter().map(|check| risk_descriptor(check, report)))
                        .collect(),
                },
            },
            automation_details: Id {
                id: format!("kubectl-skew/{}/", locator.cluster),
            },
            invocations: [Invocation {
                // After a successful run, code scanning closes every alert that has no result in it.
                execution_successful: !report.not_assessed.iter().any(|gap| gap.required)
                    && report.skipped_checks_failing_gate().next().is_none(),
                exit_code: report.gate.exit_code,
                tool_execution_notifications: report
                    .not_assessed
                    .iter()
                    .map(|gap| missing_data_notification(locator, gap, report))
                    .chain(notifications_for_unreported_gate_failures(report, locator))
                    .collect(),
            }],
            results: results::all_results(report, locator),
            properties: run_properties(report),
        }],
    }
}

/// The property bag of the SARIF run: the verdict, the target, the policy, and what was assumed, accepted or excluded.
fn run_properties(report: &Judgement) -> serde_json::Value {
    json!({
        "verdict": report.verdict.name(),
        "inPolicy": report.in_policy,
        "target": report.target.as_ref().map(|target| &target.text),
        "policy": report.policy.name,
        "serverVersion": report.server_version,
        "summary": visible(&sentences::verdict_line(report)),
        "gate": visible(&sentences::gate_result_and_exit_code_text(report)),
        "gateCauses": report.gate_failure_causes().map(|it| visible(it.finding_or_risk_key())).collect::<std::collections::BTreeSet<_>>(),
        "scope": sentences::SCOPE,
        "assumed": report.assumed.iter().map(|assumed| visible(&sentences::assumed(assumed)).into_owned()).collect::<Vec<_>>(),
        "accepted": sentences::lines_of_waivers_in_force(report).iter().map(|line| visible(line).into_owned()).collect::<Vec<_>>(),
        "excluded": report.excluded.iter().map(|excluded| visible(&sentences::excluded_nodes_text(excluded)).into_owned()).collect::<Vec<_>>(),
    })
}

fn rule_descriptor(rule: &Rule) -> Descriptor {
    let heaviest = rule.severities.iter().copied().max().unwrap_or(Severity::Info);
    Descriptor {
        id: rule.key(),
        short_description: message_text(rule.what),
        full_description: message_text(rule.why),
        help: message_text(&format!("{} {}", sentences::allowed_skew_text(rule), rule.remedy)),
        help_uri: rule.source,
        default_configuration: Configuration {
            level: level_of_severity(heaviest),
        },
    }
}

fn risk_descriptor(check: &RiskCheck, report: &Judgement) -> Descriptor {
    let sources = (check.sources)();
    Descriptor {
        id: check.key,
        short_description: message_text(check.what),
        full_description: message_text(check.why),
        help: message_text(sentences::risk::general_remedy_for_risk_kind(
            check,
            report.risks(),
        )),
        help_uri: sources
            .first()
            .map_or(env!("CARGO_PKG_REPOSITORY"), |source| source.url),
        default_configuration: Configuration {
            level: level_of_severity(Severity::Warning),
        },
    }
}

/// SARIF notifications for the reasons of a failed check that no other result or notification reports: an unfinished
/// upgrade, an unknown patch version, a step that must come first or is refused, or drains that were not checked.
fn notifications_for_unreported_gate_failures(
    report: &Judgement,
    locator: &Locator<'_>,
) -> Vec<Notification> {
    let messages = report.gate_failure_causes().filter_map(|cause| match cause {
        GateFailureCause::Left(_) | GateFailureCause::AllLeaving | GateFailureCause::UnknownPatch(_) => {
            Some(with_full_stop(&sentences::unshortened_headline(report)).into_owned())
        }
        GateFailureCause::StepFirst(..) | GateFailureCause::Refused(_) => {
            Some(with_full_stop(&sentences::describe_cause(cause, report)).into_owned())
        }
        GateFailureCause::Drains(unchecked) => {
            let verify = sentences::risk::command_to_check_by_hand(unchecked, &report.source.kubectl_flags);
            let commands = verify_and_grant_commands_text(
                Some(verify),
                sentences::risk::commands_to_grant_missing_access(unchecked),
                report,
            );
            Some(format!(
                "{}{commands}",
                with_full_stop(&sentences::risk::what_was_not_checked_and_why(unchecked))
            ))
        }
        GateFailureCause::Finding(_) | GateFailureCause::Gap(_) | GateFailureCause::Risk(_) => None,
    });
    let mut messages: Vec<String> = messages.collect();
    messages.dedup();
    let notification = |message: &String| Notification {
        level: "error",
        message: message_text(message),
        locations: locator.location_of_first_object_in_dump("cluster", std::iter::empty::<&String>()),
    };
    messages.iter().map(notification).collect()
}

fn missing_data_notification(locator: &Locator<'_>, gap: &Gap, report: &Report) -> Notification {
    let sentences::GapText {
        title,
        reason,
        capability: _,
        required,
        partial: _,
        skipped: _,
        objects,
        more_objects,
        verify,
        grant,
    } = sentences::gap_texts_for_report(gap, report);
    let commands = verify_and_grant_commands_text(verify, grant, report);
    let shown = objects
        .iter()
        .take(sentences::how_many_items_to_show(
            objects.len() + more_objects,
            NAMES,
        ))
        .map(String::as_str);
    let shown = match objects.len() + more_objects {
        0 => String::new(),
        all => format!(" Objects: {}.", sentences::list(shown, all)),
    };
    Notification {
        level: if required { "error" } else { "warning" },
        message: message_text(&format!(
            "not assessed ({title}): {}{shown}{commands}",
            with_full_stop(&reason)
        )),
        locations: locator.location_of_first_object_in_dump("cluster", objects.iter()),
    }
}

/// The end of a message about what was not read: the commands that verify it by hand and that grant access.
fn verify_and_grant_commands_text(
    verify_command: Option<String>,
    grant_commands: Option<String>,
    report: &Report,
) -> String {
    let verify = verify_command.map(|verify| format!(" Verify: {verify}"));
    let grant = grant_commands.map(|grant| {
        format!(
            " {} {grant}",
            sentences::sentence_above_grant_commands(&report.source)
        )
    });
    verify.into_iter().chain(grant).collect()
}
