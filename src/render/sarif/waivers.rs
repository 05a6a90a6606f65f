//! The waivers in a SARIF result: those that suppress it, and those that have expired.

use std::collections::BTreeSet;

use super::model::Suppression;
use crate::render::escape::visible;
use crate::render::sentences;
use crate::report::{Accepted, FindingRow, GateFailureCause, Judgement};
use crate::risks::Risk;

/// The SARIF suppressions for a result that reports these findings: one for each waiver that accepts them. Empty unless
/// all the findings are accepted.
pub(super) fn suppressions_of_findings(report: &Judgement, findings: &[&FindingRow]) -> Vec<Suppression> {
    if !findings
        .iter()
        .all(|part| report.is_fully_covered_by_waivers(part))
    {
        return Vec::new();
    }
    distinct_suppressions(&report.waivers_accepting_any_of(findings.iter().copied()))
}

pub(super) fn suppressions_of_risk(report: &Judgement, risk: &Risk) -> Vec<Suppression> {
    if !risk.is_accepted() {
        return Vec::new();
    }
    distinct_suppressions(&report.waivers_accepting_risk(risk))
}

/// The suppressions for these waivers, without duplicates, because the schema forbids two equal ones.
fn distinct_suppressions(waivers: &[&Accepted]) -> Vec<Suppression> {
    let mut seen = BTreeSet::new();
    let texts = waivers
        .iter()
        .map(|it| visible(&sentences::waiver_line(it)).into_owned());
    texts
        .filter(|text| seen.insert(text.clone()))
        .map(|justification| Suppression {
            kind: "external",
            justification,
        })
        .collect()
}

/// The sentence "Gate fails: …" that ends a result's message if waivers for these `causes` have expired. It names those
/// waivers, and is empty if there is none.
pub(super) fn expired_waivers_text<'a>(
    report: &Judgement,
    causes: impl Iterator<Item = GateFailureCause<'a>>,
) -> String {
    let ended = sentences::expired_waiver_sentences(report, causes);
    if ended.is_empty() {
        String::new()
    } else {
        format!(" Gate fails: {}.", ended.join("; "))
    }
}
