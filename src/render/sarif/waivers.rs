//! What a result says of waivers: those that suppress it, and those that have run out.

use std::collections::BTreeSet;

use super::model::Suppression;
use crate::render::escape::visible;
use crate::render::sentences;
use crate::report::{Accepted, FindingRow, GateCause, Judgement};
use crate::risks::Risk;

/// For the parts of findings that share a result. It is suppressed only if all of them are accepted.
pub(super) fn of_findings(report: &Judgement, parts: &[&FindingRow]) -> Vec<Suppression> {
    if !parts.iter().all(|part| report.is_accepted(part)) {
        return Vec::new();
    }
    suppressions(&report.waivers_of_all(parts.iter().copied()))
}

pub(super) fn of_risk(report: &Judgement, risk: &Risk) -> Vec<Suppression> {
    if !risk.is_accepted() {
        return Vec::new();
    }
    suppressions(&report.waivers_of_risk(risk))
}

/// The schema forbids two equal ones.
fn suppressions(waivers: &[&Accepted]) -> Vec<Suppression> {
    let mut seen = BTreeSet::new();
    let texts = waivers
        .iter()
        .map(|it| visible(&sentences::acceptance(it)).into_owned());
    texts
        .filter(|text| seen.insert(text.clone()))
        .map(|justification| Suppression {
            kind: "external",
            justification,
        })
        .collect()
}

/// The end of the message of a result with these causes of the gate.
pub(super) fn run_out<'a>(report: &Judgement, causes: impl Iterator<Item = GateCause<'a>>) -> String {
    let ended = sentences::run_out(report, causes);
    if ended.is_empty() {
        String::new()
    } else {
        format!(" Gate fails: {}.", ended.join("; "))
    }
}
