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
use crate::report::{GateCause, Judgement, Report, Severity};
use crate::risks::{CHECKS, Check};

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
                    && report.unchecked_that_fail_gate().next().is_none(),
                exit_code: report.gate.exit_code,
                tool_execution_notifications: report
                    .not_assessed
                    .iter()
                    .map(|gap| gap_notification(locator, gap, report))
                    .chain(other_gate_cause_notifications(report, locator))
                    .collect(),
            }],
            results: results::all_results(report, locator),
            properties: run_properties(report),
        }],
    }
}

/// The properties of the run.
fn run_properties(report: &Judgement) -> serde_json::Value {
    json!({
        "verdict": report.verdict.name(),
        "inPolicy": report.in_policy,
        "target": report.target.as_ref().map(|target| &target.text),
        "policy": report.policy.name,
        "serverVersion": report.server_version,
        "summary": visible(&sentences::verdict_line(report)),
        "gate": visible(&sentences::gate_description(report)),
        "gateCauses": report.gate_causes().map(|it| visible(it.key())).collect::<std::collections::BTreeSet<_>>(),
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

fn risk_descriptor(check: &Check, report: &Judgement) -> Descriptor {
    let sources = (check.sources)();
    Descriptor {
        id: check.key,
        short_description: message_text(check.what),
        full_description: message_text(check.why),
        help: message_text(sentences::risk::remedy_for_check(check, report.risks())),
        help_uri: sources
            .first()
            .map_or(env!("CARGO_PKG_REPOSITORY"), |source| source.url),
        default_configuration: Configuration {
            level: level_of_severity(Severity::Warning),
        },
    }
}

/// The notifications for the causes of a failing gate that are neither a result nor a gap.
fn other_gate_cause_notifications(report: &Judgement, locator: &Locator<'_>) -> Vec<Notification> {
    let messages = report.gate_causes().filter_map(|cause| match cause {
        GateCause::Left(_) | GateCause::AllLeaving | GateCause::UnknownPatch(_) => {
            Some(with_full_stop(&sentences::whole_headline(report)).into_owned())
        }
        GateCause::Drains(unchecked) => {
            let verify = sentences::risk::command_to_check_by_hand(unchecked, &report.source.kubectl_flags);
            let commands = verify_and_grant_text(
                Some(verify),
                sentences::risk::commands_to_grant_missing_access(unchecked),
                report,
            );
            Some(format!(
                "{}{commands}",
                with_full_stop(&sentences::risk::unchecked(unchecked))
            ))
        }
        GateCause::Finding(_) | GateCause::Gap(_) | GateCause::Risk(_) => None,
    });
    let mut messages: Vec<String> = messages.collect();
    messages.dedup();
    let notification = |message: &String| Notification {
        level: "error",
        message: message_text(message),
        locations: locator.location("cluster", std::iter::empty::<&String>()),
    };
    messages.iter().map(notification).collect()
}

fn gap_notification(locator: &Locator<'_>, gap: &Gap, report: &Report) -> Notification {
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
    let commands = verify_and_grant_text(verify, grant, report);
    let shown = objects
        .iter()
        .take(sentences::count_of_items_to_list(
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
        locations: locator.location("cluster", objects.iter()),
    }
}

/// The end of a message about what was not read: the commands that verify it by hand and that grant access.
fn verify_and_grant_text(verify: Option<String>, grant: Option<String>, report: &Report) -> String {
    let verify = verify.map(|verify| format!(" Verify: {verify}"));
    let grant = grant.map(|grant| {
        format!(
            " {} {grant}",
            sentences::sentence_above_grant_commands(&report.source)
        )
    });
    verify.into_iter().chain(grant).collect()
}
