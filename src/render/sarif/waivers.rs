//! The waivers in a SARIF result: those that suppress it, and those that have expired.

use std::collections::BTreeSet;

use super::model::Suppression;
use crate::render::escape::visible;
use crate::render::sentences;
use crate::report::{Accepted, FindingRow, GateCause, Judgement};
use crate::risks::Risk;

/// The suppressions of a result that has these parts of findings. Empty unless all parts are accepted.
pub(super) fn suppressions_of_findings(report: &Judgement, parts: &[&FindingRow]) -> Vec<Suppression> {
    if !parts.iter().all(|part| report.is_accepted(part)) {
        return Vec::new();
    }
    distinct_suppressions(&report.waivers_of_all(parts.iter().copied()))
}

pub(super) fn suppressions_of_risk(report: &Judgement, risk: &Risk) -> Vec<Suppression> {
    if !risk.is_accepted() {
        return Vec::new();
    }
    distinct_suppressions(&report.waivers_of_risk(risk))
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

/// The end of a result's message that names the expired waivers of these causes of a failing gate. Empty if there is
/// none.
pub(super) fn expired_waivers_text<'a>(
    report: &Judgement,
    causes: impl Iterator<Item = GateCause<'a>>,
) -> String {
    let ended = sentences::expired_waiver_sentences(report, causes);
    if ended.is_empty() {
        String::new()
    } else {
        format!(" Gate fails: {}.", ended.join("; "))
    }
}
