//! The test cases: the gate, an instance, the kubelet and kube-proxy of a node, other findings, a hop, a gap,
//! a risk.

use std::collections::{BTreeMap, BTreeSet};

use crate::inventory::daemon_set::kind_and_name_for_kubectl;
use crate::inventory::gap::{Capability, Gap};
use crate::render::node_rows;
use crate::render::sentences::{self, Pools};
use crate::report::{
    CellState, FindingRow, GateCause, InstanceRow, Judgement, NodeRow, PathHop, Report, Verdict,
};
use crate::risks::{Risk, Unchecked};

pub(super) struct Case {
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

/// The suite about the cluster as a whole.
pub(super) const VERDICT: &str = "verdict";

/// How many names the case of a hop lists.
pub(super) const NAMES: usize = 20;

/// The suite with the kubelet and the kube-proxy of each node.
pub(super) const PAIRS: &str = "kubelet and kube-proxy";

pub(super) const PATH: &str = "upgrade path";

pub(super) const GAPS: &str = "not assessed";

pub(super) const RISKS: &str = "risks";

/// The suite with findings about neither a node nor an instance.
pub(super) const REST: &str = "policy";

/// The cases of a class: a component of the control plane, or one of the names in [`super::cases`].
pub(super) fn test_cases_of_report<'a>(
    report: &'a Judgement,
    class: &'a str,
) -> Box<dyn Iterator<Item = Case> + 'a> {
    match class {
        VERDICT => {
            let assumed = report
                .assumed
                .iter()
                .map(|it| note_case("assumed", sentences::assumed(it)));
            let excluded = report
                .excluded
                .iter()
                .map(|it| note_case("excluded", sentences::excluded_nodes_text(it)));
            let accepted = sentences::lines_of_waivers_in_force(report).into_iter();
            let notes = assumed
                .chain(excluded)
                .chain(accepted.map(|line| note_case("waiver", line)));
            Box::new(std::iter::once(gate_case(report)).chain(notes))
        }
        PAIRS => Box::new(node_cases(report)),
        REST => Box::new(uncovered_finding_cases(report)),
        PATH => {
            let pools = Pools::new(&report.nodes);
            Box::new(report.path.iter().map(move |hop| hop_case(report, hop, &pools)))
        }
        GAPS => {
            let gaps = report.not_assessed.iter().map(|gap| gap_case(report, gap));
            Box::new(
                gaps.chain(
                    report
                        .unchecked_that_fail_gate()
                        .map(|it| unchecked_case(report, it)),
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

/// The case for the gate. The test report has a failure exactly if the pipeline stops.
fn gate_case(report: &Judgement) -> Case {
    let line = sentences::verdict_line(report);
    let message = sentences::with_causes_beside_verdict(report, line.clone());
    let outcome = match report.gate_causes().next() {
        None => Outcome::Passed,
        Some(GateCause::Gap(_) | GateCause::UnknownPatch(_) | GateCause::Drains(_)) => {
            Outcome::NotAssessed { message }
        }
        Some(GateCause::Finding(_)) if report.verdict == Verdict::Unknown => Outcome::NotAssessed { message },
        Some(GateCause::Finding(_)) if report.verdict == Verdict::Blocked => Outcome::Failed {
            kind: report.verdict.name().to_owned(),
            message,
        },
        Some(
            cause @ (GateCause::Finding(_) | GateCause::Risk(_) | GateCause::Left(_) | GateCause::AllLeaving),
        ) => Outcome::Failed {
            kind: cause.key().to_owned(),
            message,
        },
    };
    Case {
        name: "gate".to_owned(),
        outcome,
        output: vec![
            line,
            sentences::gate_description(report),
            sentences::SCOPE.to_owned(),
        ],
        object: None,
    }
}

/// The text of a finding in one case. For a node or an instance it has only that one's numbers.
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

/// The combined result of these findings, and the other output of the case.
fn combined_outcome(findings: &[FindingRow]) -> (Outcome, Vec<String>) {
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

fn instance_case(report: &Report, row: &InstanceRow, findings: &[&FindingRow]) -> Case {
    let own = findings.iter().filter_map(|finding| {
        let mut own = finding.of_instance(row)?;
        own.fails_gate &= !report.is_accepted_on(finding, row.node.as_deref().unwrap_or_default());
        Some(own)
    });
    let (judged, mut output) = combined_outcome(&own.collect::<Vec<_>>());
    output.insert(0, format!("version {}", sentences::instance_version(row)));
    let on = row.node.as_ref().map_or_default(|node| format!(" on {node}"));
    let message = "not judged".to_owned();
    Case {
        name: format!("{}{on}", row.name),
        outcome: if row.judged {
            judged
        } else {
            Outcome::Skipped { message }
        },
        output,
        object: Some(kind_and_name_for_kubectl(&row.name)),
    }
}

fn node_cases(report: &Report) -> impl Iterator<Item = Case> {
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

fn node_case(report: &Report, row: &NodeRow, findings: &[FindingRow]) -> Case {
    let (judged, mut output) = combined_outcome(findings);
    output.insert(
        0,
        format!(
            "kubelet {}, kube-proxy {}, good until {}",
            node_rows::kubelet(row),
            node_rows::kube_proxy(row),
            node_rows::good_until_field(row)
        ),
    );
    let is_unread = row.now.state == CellState::Unknown;
    let outcome = match judged {
        _ if !node_rows::is_judged(row) => Outcome::Skipped {
            message: format!("not judged: {}", node_rows::status(row)),
        },
        Outcome::Passed if is_unread => {
            not_assessed_outcome(report, Capability::Versions, "a version on this node is unread")
        }
        judged => judged,
    };
    Case {
        name: format!("node/{}", row.name),
        outcome,
        output,
        object: Some(format!("node/{}", row.name)),
    }
}

/// The cases for findings that no case of a node or an instance covers, such as those about the whole cluster or about
/// unlisted nodes.
fn uncovered_finding_cases(report: &Report) -> impl Iterator<Item = Case> {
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

fn finding_case(finding: &FindingRow) -> Case {
    let (outcome, output) = combined_outcome(std::slice::from_ref(finding));
    Case {
        name: finding.key.clone(),
        outcome,
        output,
        object: None,
    }
}

fn hop_case(report: &Report, hop: &PathHop, pools: &Pools<'_>) -> Case {
    let name = format!("{} to {}", hop.from, hop.to);
    let mut output = vec![format!("verdict {}", hop.verdict)];
    if !hop.move_first.is_empty() {
        output.push(format!(
            "{} must be upgraded first: {}",
            sentences::of(hop.move_first.len(), report.nodes.len(), "node"),
            pools.describe(&hop.move_first, NAMES)
        ));
    }
    let fails = |finding: &FindingRow| finding.fails_gate && report.failing_skip_in(finding).is_none();
    let outcome = match hop.verdict {
        Verdict::Unknown => not_assessed_outcome(report, Capability::Versions, "not everything was assessed"),
        Verdict::Blocked if report.findings.iter().any(fails) => Outcome::Failed {
            kind: "blocked".to_owned(),
            message: output.join("; "),
        },
        Verdict::Blocked | Verdict::Ready => Outcome::Passed,
    };
    Case {
        name,
        outcome,
        output,
        object: None,
    }
}

fn gap_case(report: &Report, gap: &Gap) -> Case {
    let text = sentences::gap_texts_for_report(gap, report);
    let more = (text.more_objects > 0).then(|| sentences::more(text.more_objects, "object"));
    let objects = (!text.objects.is_empty()).then(|| text.objects.join(", "));
    let message = text_with_verify_and_grant_commands(
        [Some(text.reason.clone()), objects, more],
        text.verify,
        text.grant,
        report,
    );
    Case {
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

/// The case for drains that were not checked, although the gate requires that.
fn unchecked_case(report: &Report, unchecked: &Unchecked) -> Case {
    let name = sentences::risk::unchecked(unchecked);
    let verify = sentences::risk::command_to_check_by_hand(unchecked, &report.source.kubectl_flags);
    let grant = sentences::risk::commands_to_grant_missing_access(unchecked);
    Case {
        outcome: Outcome::NotAssessed {
            message: text_with_verify_and_grant_commands([Some(name.clone())], Some(verify), grant, report),
        },
        name,
        output: Vec::new(),
        object: None,
    }
}

/// What was not read, with the commands that show it and that grant the rights.
fn text_with_verify_and_grant_commands(
    said: impl IntoIterator<Item = Option<String>>,
    verify: Option<String>,
    grant: Option<String>,
    report: &Report,
) -> String {
    let verify = verify.map(|verify| format!("verify: {verify}"));
    let grant = grant.map(|grant| {
        format!(
            "{} {grant}",
            sentences::sentence_above_grant_commands(&report.source)
        )
    });
    let parts: Vec<String> = said.into_iter().chain([verify, grant]).flatten().collect();
    parts.join("; ")
}

/// The case for a risk. It fails only with `--fail-on-risk`, and unless the risk is accepted.
fn risk_case(risk: &Risk) -> Case {
    let message = format!(
        "{}: {}. {} {}",
        risk.key(),
        sentences::risk::line(risk),
        sentences::risk::remediation(risk),
        risk.citations().join(" ")
    );
    let (outcome, output) = if risk.fails_gate() {
        let kind = risk.key().to_owned();
        (Outcome::Failed { kind, message }, Vec::new())
    } else {
        (Outcome::Passed, vec![message])
    };
    Case {
        name: format!("{}: {}", risk.key(), sentences::risk::title_without_nodes(risk)),
        outcome,
        output,
        object: risk.nodes().first().map(|node| format!("node/{node}")),
    }
}

/// The outcome for what was not assessed: an error, unless the gate ignores gaps. A target that cannot be judged passes
/// only with `--fail-on never`.
fn not_assessed_outcome(report: &Report, capability: Capability, message: &str) -> Outcome {
    let message = format!("not assessed: {message}");
    let is_let_pass = report.gate.allow_incomplete && capability != Capability::Target;
    if report.gate.fail_on.is_none() || is_let_pass {
        Outcome::Skipped { message }
    } else {
        Outcome::NotAssessed { message }
    }
}

/// A case for an assumption, an exclusion or a similar note.
fn note_case(name: &str, line: String) -> Case {
    Case {
        name: format!("{name}: {line}"),
        outcome: Outcome::Passed,
        output: vec![line],
        object: None,
    }
}
