//! The test cases: the gate, an instance, the kubelet and kube-proxy of a node, other findings, a hop, a gap,
//! a risk.

use std::collections::{BTreeMap, BTreeSet};

use crate::inventory::daemon_set::kind_and_name_for_kubectl;
use crate::inventory::gap::{Capability, Gap};
use crate::render::node_rows;
use crate::render::sentences::{self, PoolsOfNodes};
use crate::report::{
    CellState, FindingRow, GateFailureCause, InstanceRow, Judgement, NodeRow, PathHop, Report, Verdict,
};
use crate::risks::{Risk, Unchecked};

pub(super) struct TestCase {
    pub(super) name: String,
    pub(super) outcome: Outcome,
    pub(super) output: Vec<String>,
    pub(super) object: Option<String>,
}

pub(super) enum Outcome {
    Passed,
    Failed { kind: String, message: String },
    NotAssessed { message: String },
    Skipped { message: String },
}

/// The name of the test suite about the cluster as a whole.
pub(super) const VERDICT: &str = "verdict";

/// How many pools and nodes the test case for one control plane upgrade names as blocking it.
pub(super) const NAMES: usize = 20;

/// The name of the test suite that has one case for each node, about its kubelet and kube-proxy.
pub(super) const PAIRS: &str = "kubelet and kube-proxy";

pub(super) const PATH: &str = "upgrade path";

pub(super) const GAPS: &str = "not assessed";

pub(super) const RISKS: &str = "risks";

/// The name of the test suite for findings that are about neither a listed node nor a control plane instance.
pub(super) const REST: &str = "policy";

/// The test cases of one `JUnit` class. `test_class` is the name of a control plane component, or one of the suite names
/// that this module defines, such as `VERDICT`.
pub(super) fn test_cases_of_report<'a>(
    report: &'a Judgement,
    test_class: &'a str,
) -> Box<dyn Iterator<Item = TestCase> + 'a> {
    match test_class {
        VERDICT => {
            let assumed = report
                .assumed
                .iter()
                .map(|it| passing_case_for_note("assumed", sentences::assumed(it)));
            let excluded = report
                .excluded
                .iter()
                .map(|it| passing_case_for_note("excluded", sentences::excluded_nodes_text(it)));
            let accepted = sentences::lines_of_waivers_in_force(report).into_iter();
            let notes = assumed
                .chain(excluded)
                .chain(accepted.map(|line| passing_case_for_note("waiver", line)));
            Box::new(std::iter::once(gate_case(report)).chain(notes))
        }
        PAIRS => Box::new(node_cases(report)),
        REST => Box::new(cases_for_findings_without_node_or_instance(report)),
        PATH => {
            let pools = PoolsOfNodes::new(&report.nodes);
            Box::new(
                report
                    .path
                    .iter()
                    .map(move |hop| control_plane_upgrade_case(report, hop, &pools)),
            )
        }
        GAPS => {
            let gaps = report
                .not_assessed
                .iter()
                .map(|gap| missing_data_case(report, gap));
            Box::new(
                gaps.chain(
                    report
                        .skipped_checks_failing_gate()
                        .map(|it| unchecked_drains_case(report, it)),
                ),
            )
        }
        RISKS => Box::new(report.risks().iter().map(risk_case)),
        component => {
            let findings: Vec<&FindingRow> =
                report.findings.iter().filter(|it| !it.is_about_nodes()).collect();
            let rows = report.control_plane.instances.iter();
            let rows = rows.filter(move |row| row.component.name() == component);
            Box::new(rows.map(move |row| instance_case(report, row, &findings)))
        }
    }
}

/// The test case that says whether a pipeline may continue. The test report has a failure exactly if the pipeline stops.
fn gate_case(report: &Judgement) -> TestCase {
    let line = sentences::verdict_line(report);
    let advice = sentences::preflight::advice_for_failed_preflight(report).join(" · ");
    let mut message = sentences::append_gate_failure_reasons(report, line.clone());
    if !advice.is_empty() {
        message = format!("{message} · {advice}");
    }
    let outcome = match report.gate_failure_causes().next() {
        None => Outcome::Passed,
        Some(GateFailureCause::Gap(_) | GateFailureCause::UnknownPatch(_) | GateFailureCause::Drains(_)) => {
            Outcome::NotAssessed { message }
        }
        Some(GateFailureCause::Finding(_)) if report.verdict == Verdict::Unknown => {
            Outcome::NotAssessed { message }
        }
        Some(GateFailureCause::Finding(_)) if report.verdict == Verdict::Blocked => Outcome::Failed {
            kind: report.verdict.name().to_owned(),
            message,
        },
        Some(
            cause @ (GateFailureCause::Finding(_)
            | GateFailureCause::Risk(_)
            | GateFailureCause::StepFirst(..)
            | GateFailureCause::Refused(_)
            | GateFailureCause::Left(_)
            | GateFailureCause::AllLeaving),
        ) => Outcome::Failed {
            kind: cause.finding_or_risk_key().to_owned(),
            message,
        },
    };
    TestCase {
        name: "gate".to_owned(),
        outcome,
        output: vec![
            line,
            sentences::gate_result_and_exit_code_text(report),
            sentences::SCOPE.to_owned(),
        ],
        object: None,
    }
}

/// A finding as the message of a test case: severity, key, title, detail, remedy and sources. In the test case for one node
/// or control plane instance, the finding has only that one's versions and counts.
fn finding_text(finding: &FindingRow) -> String {
    let FindingRow {
        rule,
        key,
        severity,
        evidence,
        nodes: _,
        pools: _,
        versions: _,
        limit: _,
        upstream_limit: _,
        steps: _,
        citations,
        fails_gate: _,
    } = finding;
    format!(
        "{} {key}: {}: {}. {} {}",
        severity.name(),
        sentences::title(evidence),
        sentences::detail(evidence),
        sentences::remedy(rule, evidence),
        citations.join(" ")
    )
}

/// The outcome of a test case with these findings, which is a failure if one of them fails a pipeline. The texts of the
/// findings that do not fail it are returned as lines of output.
fn test_outcome_and_output_lines(findings: &[FindingRow]) -> (Outcome, Vec<String>) {
    let (failing, rest): (Vec<&FindingRow>, Vec<&FindingRow>) =
        findings.iter().partition(|finding| finding.fails_gate);
    let output = rest.iter().map(|finding| finding_text(finding)).collect();
    match failing.first() {
        None => (Outcome::Passed, output),
        Some(first) => {
            let messages: Vec<String> = failing.iter().map(|finding| finding_text(finding)).collect();
            let message = messages.join("\n");
            (
                Outcome::Failed {
                    kind: first.key.clone(),
                    message,
                },
                output,
            )
        }
    }
}

fn instance_case(report: &Report, row: &InstanceRow, findings: &[&FindingRow]) -> TestCase {
    let own = findings.iter().filter_map(|finding| {
        let mut own = finding.of_instance(row)?;
        own.fails_gate &= !report.is_accepted_on(finding, row.node.as_deref().unwrap_or_default());
        Some(own)
    });
    let (judged, mut output) = test_outcome_and_output_lines(&own.collect::<Vec<_>>());
    output.insert(0, format!("version {}", sentences::instance_version_text(row)));
    let on = row.node.as_ref().map_or_default(|node| format!(" on {node}"));
    let message = "not judged".to_owned();
    TestCase {
        name: format!("{}{on}", row.name),
        outcome: if row.judged {
            judged
        } else {
            Outcome::Skipped { message }
        },
        output,
        object: Some(kind_and_name_for_kubectl(&row.name, row.is_template())),
    }
}

fn node_cases(report: &Report) -> impl Iterator<Item = TestCase> {
    let mut by_node: BTreeMap<&str, Vec<&FindingRow>> = BTreeMap::new();
    for finding in report.findings.iter().filter(|finding| finding.is_about_nodes()) {
        for node in &finding.nodes {
            by_node.entry(node).or_default().push(finding);
        }
    }
    report.nodes.iter().map(move |row| {
        let findings = by_node.get(row.name.as_str()).into_iter().flatten();
        let own = findings.filter_map(|finding| {
            let mut own = finding.of_nodes(&[row])?;
            own.fails_gate &= !report.is_accepted_on(finding, &row.name);
            Some(own)
        });
        node_case(report, row, &own.collect::<Vec<_>>())
    })
}

fn node_case(report: &Report, row: &NodeRow, findings: &[FindingRow]) -> TestCase {
    let (judged, mut output) = test_outcome_and_output_lines(findings);
    output.insert(
        0,
        format!(
            "kubelet {}, kube-proxy {}, good until {}",
            node_rows::kubelet_version_text(row),
            node_rows::kube_proxy_versions_text(row),
            node_rows::newest_supported_minor_for_scripts(row)
        ),
    );
    let is_unread = row.now.state == CellState::Unknown;
    let outcome = match judged {
        _ if !node_rows::is_checked_against_policy(row) => Outcome::Skipped {
            message: format!("not judged: {}", node_rows::node_status_text(row)),
        },
        Outcome::Passed if is_unread => {
            not_assessed_outcome(report, Capability::Versions, "a version on this node is unread")
        }
        judged => judged,
    };
    TestCase {
        name: format!("node/{}", row.name),
        outcome,
        output,
        object: Some(format!("node/{}", row.name)),
    }
}

/// The cases for findings that no case of a node or an instance covers, such as those about the whole cluster or about
/// unlisted nodes.
fn cases_for_findings_without_node_or_instance(report: &Report) -> impl Iterator<Item = TestCase> {
    let listed: BTreeSet<&str> = report.nodes.iter().map(|row| row.name.as_str()).collect();
    report.findings.iter().filter_map(move |finding| {
        if finding.is_about_nodes() && finding.nodes.iter().any(|node| listed.contains(node.as_str())) {
            return finding.of_unlisted(&listed).as_ref().map(finding_case);
        }
        let mut instances = report.control_plane.instances.iter();
        let is_covered = instances.any(|row| finding.of_instance(row).is_some());
        (!is_covered).then(|| finding_case(finding))
    })
}

fn finding_case(finding: &FindingRow) -> TestCase {
    let (outcome, output) = test_outcome_and_output_lines(std::slice::from_ref(finding));
    TestCase {
        name: finding.key.clone(),
        outcome,
        output,
        object: None,
    }
}

fn control_plane_upgrade_case(report: &Report, hop: &PathHop, pools: &PoolsOfNodes<'_>) -> TestCase {
    let name = format!("{} to {}", hop.from, hop.to);
    let mut output = vec![format!("verdict {}", hop.verdict)];
    if !hop.move_first.is_empty() {
        output.push(format!(
            "{} must be upgraded first: {}",
            sentences::of(hop.move_first.len(), report.nodes.len(), "node"),
            pools.list_whole_pools_and_other_nodes(&hop.move_first, NAMES)
        ));
    }
    let fails = |finding: &FindingRow| {
        finding.fails_gate && report.path_if_finding_fails_on_skipped_minors(finding).is_none()
    };
    let outcome = match hop.verdict {
        Verdict::Unknown => not_assessed_outcome(report, Capability::Versions, "not everything was assessed"),
        Verdict::Blocked if report.findings.iter().any(fails) => Outcome::Failed {
            kind: "blocked".to_owned(),
            message: output.join("; "),
        },
        Verdict::Blocked | Verdict::Ready => Outcome::Passed,
    };
    TestCase {
        name,
        outcome,
        output,
        object: None,
    }
}

fn missing_data_case(report: &Report, gap: &Gap) -> TestCase {
    let text = sentences::gap_texts_for_report(gap, report);
    let more = (text.more_objects > 0).then(|| sentences::n_more_phrase(text.more_objects, "object"));
    let objects = (!text.objects.is_empty()).then(|| text.objects.join(", "));
    let message = missing_data_message(
        [Some(text.reason.clone()), objects, more],
        text.verify,
        text.grant,
        report,
    );
    TestCase {
        name: format!("{}: {}", text.title, text.reason),
        outcome: if text.required {
            not_assessed_outcome(report, text.capability, &message)
        } else {
            Outcome::Skipped {
                message: format!("not assessed: {message}"),
            }
        },
        output: Vec::new(),
        object: None,
    }
}

/// The test case for node drains that could not be checked, although `--check-drains` with `--fail-on-risk` requires that.
fn unchecked_drains_case(report: &Report, unchecked: &Unchecked) -> TestCase {
    let name = sentences::risk::what_was_not_checked_and_why(unchecked);
    let verify = sentences::risk::command_to_check_by_hand(unchecked, &report.source.kubectl_flags);
    let grant = sentences::risk::commands_to_grant_missing_access(unchecked);
    TestCase {
        outcome: Outcome::NotAssessed {
            message: missing_data_message([Some(name.clone())], Some(verify), grant, report),
        },
        name,
        output: Vec::new(),
        object: None,
    }
}

/// The message of a test case about missing data: `leading_parts`, then the command that checks the data by hand, and the
/// commands that grant access to it.
fn missing_data_message(
    leading_parts: impl IntoIterator<Item = Option<String>>,
    verify_command: Option<String>,
    grant_commands: Option<String>,
    report: &Report,
) -> String {
    let verify = verify_command.map(|verify| format!("verify: {verify}"));
    let grant = grant_commands.map(|grant| {
        format!(
            "{} {grant}",
            sentences::sentence_above_grant_commands(&report.source)
        )
    });
    let parts: Vec<String> = leading_parts
        .into_iter()
        .chain([verify, grant])
        .flatten()
        .collect();
    parts.join("; ")
}

/// The case for a risk. It fails only with `--fail-on-risk`, and unless the risk is accepted.
fn risk_case(risk: &Risk) -> TestCase {
    let message = format!(
        "{}: {}. {} {}",
        risk.key(),
        sentences::risk::title_with_step_numbers(risk),
        sentences::risk::remediation(risk),
        risk.citations().join(" ")
    );
    let (outcome, output) = if risk.fails_gate() {
        let kind = risk.key().to_owned();
        (Outcome::Failed { kind, message }, Vec::new())
    } else {
        (Outcome::Passed, vec![message])
    };
    TestCase {
        name: format!("{}: {}", risk.key(), sentences::risk::title_without_nodes(risk)),
        outcome,
        output,
        object: risk.nodes().first().map(|node| format!("node/{node}")),
    }
}

/// The test outcome for missing data: an error, or a skip with `--allow-incomplete` or `--fail-on never`. A target that
/// cannot be checked is a skip only with `--fail-on never`.
fn not_assessed_outcome(report: &Report, capability: Capability, message: &str) -> Outcome {
    let message = format!("not assessed: {message}");
    let is_let_pass = report.gate.allow_incomplete && capability != Capability::Target;
    if report.gate.fail_on.is_none() || is_let_pass {
        Outcome::Skipped { message }
    } else {
        Outcome::NotAssessed { message }
    }
}

/// A passing test case that only records an assumption, an exclusion or a similar note.
fn passing_case_for_note(note_kind: &str, line: String) -> TestCase {
    TestCase {
        name: format!("{note_kind}: {line}"),
        outcome: Outcome::Passed,
        output: vec![line],
        object: None,
    }
}
