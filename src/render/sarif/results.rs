//! The results. All findings of a rule in one pool are one result, with the counts and versions of that pool. Findings
//! about unlisted nodes or the whole cluster have one result for each component, and each risk has one.

use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};

use serde_json::json;

use super::locate::Locator;
use super::model::{Fingerprints, NAMES, SarifResult, level_of_severity, message_text, with_full_stop};
use super::waivers;
use crate::inventory::component::Component;
use crate::policy::evidence::{Evidence, Subject};
use crate::policy::rules;
use crate::render::escape::visible;
use crate::render::lazy_list::LazyList;
use crate::render::sentences;
use crate::report::{FindingRow, GateFailureCause, Judgement, NodeRow, Severity};
use crate::risks::{CHECKS, Risk};

/// What a SARIF result is about: a pool, a component or the whole cluster.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum ResultSubject<'a> {
    /// The nodes of a pool; `None` for nodes without one.
    Pool(Option<&'a str>),
    /// A component by its name, or `cluster` for the whole cluster.
    ComponentOrCluster(&'static str),
}

impl ResultSubject<'_> {
    /// The name of the subject, such as `pool/gpu`, for the logical location and the fingerprint of a SARIF result.
    fn object_name(self) -> String {
        match self {
            Self::Pool(Some(pool)) => format!("pool/{pool}"),
            Self::Pool(None) => "nodes".to_owned(),
            Self::ComponentOrCluster(component) => component.to_owned(),
        }
    }

    /// The words with which the message of a result begins: "pool gpu: ".
    fn message_prefix(self) -> String {
        match self {
            Self::Pool(Some(pool)) => format!("pool {pool}: "),
            Self::Pool(None) => "nodes outside of pools: ".to_owned(),
            Self::ComponentOrCluster(_) => String::new(),
        }
    }
}

enum ResultSource<'a> {
    Findings(ResultSubject<'a>, Vec<&'a FindingRow>),
    Risk(&'a Risk),
}

/// All SARIF results of the report: first those for findings, then those for risks.
pub(super) fn all_results<'a>(report: &'a Judgement, locator: &'a Locator<'_>) -> LazyList<'a, SarifResult> {
    let mut pools: BTreeMap<Option<&str>, Vec<&NodeRow>> = BTreeMap::new();
    let mut listed: BTreeMap<&str, &NodeRow> = BTreeMap::new();
    for row in &report.nodes {
        pools.entry(row.pool.as_deref()).or_default().push(row);
        listed.insert(&row.name, row);
    }
    let names: BTreeSet<&str> = listed.keys().copied().collect();
    let whole = move |finding: &FindingRow| {
        if finding.is_about_nodes() {
            finding.of_unlisted(&names)
        } else {
            Some(finding.clone())
        }
    };
    let mut results: Vec<(ResultSubject<'_>, Vec<&FindingRow>)> = Vec::new();
    let mut known = BTreeMap::new();
    for finding in &report.findings {
        let rows = finding.nodes.iter().filter_map(|node| listed.get(node.as_str()));
        let rows = rows.filter(|_| finding.is_about_nodes());
        let mut places: BTreeSet<ResultSubject<'_>> =
            rows.map(|row| ResultSubject::Pool(row.pool.as_deref())).collect();
        let component = finding.rule.component.map_or("cluster", Component::name);
        places.extend(whole(finding).map(|_| ResultSubject::ComponentOrCluster(component)));
        for place in places {
            let index = *known.entry((finding.rule, place)).or_insert_with(|| {
                results.push((place, Vec::new()));
                results.len() - 1
            });
            results[index].1.push(finding);
        }
    }
    let results = results
        .into_iter()
        .map(|(place, findings)| ResultSource::Findings(place, findings));
    let results: Vec<ResultSource<'a>> = results
        .chain(report.risks().iter().map(ResultSource::Risk))
        .collect();
    // SARIF wants the list of suppressions in all results of a run, or in none.
    let has_waivers = sentences::waivers_in_force(report).next().is_some();
    LazyList::from_owned(results, move |found| {
        let (place, findings) = match found {
            ResultSource::Findings(place, findings) => (place, findings),
            ResultSource::Risk(risk) => return result_for_risk(report, locator, risk, has_waivers),
        };
        let parts = findings
            .iter()
            .filter_map(|&finding| match (place, &finding.evidence) {
                // The finding about a pair concerns one node, and there may be thousands, so it is not copied.
                (_, Evidence::Pair(_)) => Some(Cow::Borrowed(finding)),
                (ResultSubject::Pool(pool), _) => finding.of_nodes(&pools[pool]).map(Cow::Owned),
                (ResultSubject::ComponentOrCluster(_), _) => whole(finding).map(Cow::Owned),
            });
        let parts: Vec<Cow<'_, FindingRow>> = parts.collect();
        result_for_findings(
            report,
            locator,
            *place,
            &parts.iter().map(AsRef::as_ref).collect::<Vec<_>>(),
            has_waivers,
        )
    })
}

/// The SARIF result for the findings of one rule about one subject. With `--fail-on-skip`, the finding that the target skips
/// a minor version is an error.
fn result_for_findings(
    report: &Judgement,
    locator: &Locator<'_>,
    subject: ResultSubject<'_>,
    findings: &[&FindingRow],
    run_has_waivers: bool,
) -> SarifResult {
    let first = &findings[0];
    let rule = first.rule;
    let severity = findings.iter().map(|finding| finding.severity).max();
    let severity = severity.unwrap_or(Severity::Info);
    let of = |names: fn(&FindingRow) -> &Vec<String>| -> BTreeSet<&String> {
        findings.iter().copied().flat_map(names).collect()
    };
    let nodes = of(|finding| &finding.nodes);
    let object = subject.object_name();
    let failing = findings.iter().copied().filter(|it| it.fails_gate);
    let run_out = waivers::expired_waivers_text(report, failing.map(GateFailureCause::Finding));
    SarifResult {
        rule_id: rule.key(),
        rule_index: rules::ALL
            .iter()
            .position(|listed| *listed == rule)
            .unwrap_or_default(),
        level: level_of_severity(
            report
                .path_if_finding_fails_on_skipped_minors(first)
                .map_or(severity, |_| Severity::Blocker),
        ),
        message: message_text(&format!(
            "{}{}{run_out}",
            subject.message_prefix(),
            findings_message(findings)
        )),
        locations: locator
            .location_of_first_object_in_dump(&object, affected_pod_and_node_names(findings, &nodes).iter()),
        partial_fingerprints: Fingerprints {
            primary_location_line_hash: format!("{:016x}:1", fnv1a(&format!("{}\n{object}", rule.key()))),
        },
        suppressions: run_has_waivers.then(|| waivers::suppressions_of_findings(report, findings)),
        properties: json!({
            "severity": severity.name(),
            "component": rule.component.map(Component::name),
            "pool": match subject {
                ResultSubject::Pool(pool) => pool.map(visible),
                ResultSubject::ComponentOrCluster(_) => None,
            },
            "firstNodes": nodes.iter().take(NAMES).collect::<Vec<_>>(),
            "nodeCount": nodes.len(),
            "firstVersions": of(|finding| &finding.versions).iter().take(NAMES).collect::<Vec<_>>(),
            "limit": first.limit,
            "upstreamLimit": first.upstream_limit,
            "citations": of(|finding| &finding.citations),
        }),
    }
}

/// The result for a risk. It is a warning, or an error if the risk fails the gate (`--fail-on-risk`, and not accepted).
fn result_for_risk(
    report: &Judgement,
    locator: &Locator<'_>,
    risk: &Risk,
    run_has_waivers: bool,
) -> SarifResult {
    let own = CHECKS.iter().position(|check| check.key == risk.key());
    let severity = if risk.fails_gate() {
        Severity::Blocker
    } else {
        Severity::Warning
    };
    let nodes: Vec<String> = risk.nodes().iter().map(|node| format!("node/{node}")).collect();
    let object = risk
        .pools()
        .first()
        .map_or_else(|| "cluster".to_owned(), |pool| format!("pool/{pool}"));
    let (line, title) = (
        sentences::risk::title_with_step_numbers(risk),
        sentences::risk::title_without_nodes(risk),
    );
    let run_out = waivers::expired_waivers_text(
        report,
        risk.fails_gate()
            .then_some(GateFailureCause::Risk(risk))
            .into_iter(),
    );
    SarifResult {
        rule_id: risk.key(),
        rule_index: rules::ALL.len() + own.unwrap_or_default(),
        level: level_of_severity(severity),
        message: message_text(&format!(
            "{} {}{run_out}",
            with_full_stop(&line),
            sentences::risk::remediation(risk)
        )),
        locations: locator.location_of_first_object_in_dump(&object, nodes.iter()),
        partial_fingerprints: Fingerprints {
            primary_location_line_hash: format!("{:016x}:1", fnv1a(&format!("{}\n{title}", risk.key()))),
        },
        suppressions: run_has_waivers.then(|| waivers::suppressions_of_risk(report, risk)),
        properties: json!({
            "accepted": risk.is_accepted(),
            "steps": risk.steps(),
            "firstNodes": risk.nodes().iter().take(NAMES).collect::<Vec<_>>(),
            "nodeCount": risk.nodes().len(),
            "citations": risk.citations(),
        }),
    }
}

/// The message of a result: the title and numbers of a single finding, or the titles of several, and then the remedy.
fn findings_message(findings: &[&FindingRow]) -> String {
    let remedy = sentences::remedy(findings[0].rule, &findings[0].evidence);
    let said = if let [finding] = findings {
        vec![
            sentences::title(&finding.evidence),
            sentences::detail(&finding.evidence),
        ]
    } else {
        let titles: Vec<String> = findings
            .iter()
            .map(|finding| sentences::title(&finding.evidence))
            .collect();
        vec![sentences::names(&titles, NAMES)]
    };
    let sentences: Vec<String> = said
        .iter()
        .chain([&remedy])
        .map(|text| with_full_stop(text).into_owned())
        .collect();
    sentences.join(" ")
}

/// The objects of these findings to look up in a dump: first the pods of instances, then the nodes.
fn affected_pod_and_node_names(findings: &[&FindingRow], nodes: &BTreeSet<&String>) -> Vec<String> {
    let subjects = findings.iter().flat_map(|finding| match &finding.evidence {
        Evidence::Behind(behind) => behind.groups.iter().flat_map(|group| &group.subjects).collect(),
        Evidence::Newer(newer) => newer.groups.iter().flat_map(|group| &group.subjects).collect(),
        Evidence::Spread(spread) => spread
            .instances
            .iter()
            .flat_map(|(_, subjects)| subjects)
            .collect(),
        _ => Vec::new(),
    });
    let pods = subjects.filter_map(|subject| match subject {
        Subject::Instance { name, .. } => Some(format!("pod/{name}")),
        Subject::Node(_) => None,
    });
    pods.chain(nodes.iter().map(|node| format!("node/{node}")))
        .collect()
}

/// The FNV-1a hash of a text. The hashers of the standard library may change between versions, and fingerprints must not.
fn fnv1a(text: &str) -> u64 {
    text.bytes().fold(0xcbf2_9ce4_8422_2325, |hash, byte| {
        (hash ^ u64::from(byte)).wrapping_mul(0x0100_0000_01b3)
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_hash_is_the_published_one() {
        // From the authors' test vectors.
        assert_eq!(fnv1a(""), 0xcbf2_9ce4_8422_2325);
        assert_eq!(fnv1a("a"), 0xaf63_dc4c_8601_ec8c);
        assert_eq!(fnv1a("foobar"), 0x8594_4171_f739_67e8);
    }
}
