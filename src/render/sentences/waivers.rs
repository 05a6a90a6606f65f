//! Texts for waivers: what is accepted, until when and why; and for an invalid waiver, how to correct it.

use super::numbers::{how_many_items_to_show, n_more_phrase, names};
use crate::policy::rules;
use crate::policy::waivers::STEP_REFUSED;
use crate::report::{Accepted, GateFailureCause, Report, WaiverState};
use crate::risks::CHECKS;
use crate::typed_words::most_similar_word;

const NAMES: usize = 5;
/// How many expired waivers a report names. Standard error has them all.
const ENDED: usize = 3;

/// A line for each waiver that is in force.
pub(crate) fn lines_of_waivers_in_force(report: &Report) -> Vec<String> {
    waivers_in_force(report).map(waiver_line).collect()
}

/// The waivers that are valid and accept something in this report.
pub(in crate::render) fn waivers_in_force(report: &Report) -> impl Iterator<Item = &Accepted> {
    let accepted = report.accepted.iter();
    accepted.filter(|accepted| accepted.state == WaiverState::Accepted)
}

/// The line for a waiver in force: "accepted until 2026-12-31: version-skew/kubelet-current on gpu-1 · reason: the
/// pool is replaced · by: ops".
pub(crate) fn waiver_line(accepted: &Accepted) -> String {
    let waiver = &accepted.waiver;
    let until = waiver.until.as_deref().unwrap_or("no date");
    let on = match accepted.nodes.as_slice() {
        [] if waiver.budgets.is_empty() => String::new(),
        [] => format!(" for {}", names(&waiver.budgets, NAMES)),
        nodes => format!(" on {}", names(nodes, NAMES)),
    };
    let reason = waiver.reason.as_deref().unwrap_or("none is given");
    let by = waiver.by.as_ref().map_or_default(|by| format!(" · by: {by}"));
    format!(
        "accepted until {until}: {}{on} · reason: {reason}{by}",
        waiver.key
    )
}

/// The sentences about the expired waivers of these causes of a failing gate: the first few, and the number of the
/// others.
pub(in crate::render) fn expired_waiver_sentences<'a>(
    report: &Report,
    causes: impl Iterator<Item = GateFailureCause<'a>>,
) -> Vec<String> {
    let all = report.expired_waivers_for(causes);
    let (shown, rest) = all.split_at(how_many_items_to_show(all.len(), ENDED));
    let rest = (!rest.is_empty()).then(|| format!("{} have ended", n_more_phrase(rest.len(), "waiver")));
    shown.iter().copied().map(expiry_sentence).chain(rest).collect()
}

/// The sentence about an expired waiver: "the waiver of version-skew/kubelet-current on gpu-1 ended on 2026-12-31".
fn expiry_sentence(accepted: &Accepted) -> String {
    let waiver = &accepted.waiver;
    let until = waiver.until.as_deref().unwrap_or_default();
    format!(
        "the waiver of {}{} ended on {until}",
        waiver.key,
        waiver_scope_phrase(accepted)
    )
}

/// What is wrong with the waivers, with file, line and correction. With several clusters, a waiver or a node in it
/// that matches in one of them is not reported.
pub fn waiver_notes<'a>(reports: impl IntoIterator<Item = &'a Report>) -> Vec<String> {
    let mut by_waiver: Vec<(&Accepted, Vec<&String>)> = Vec::new();
    for report in reports {
        for (place, accepted) in report.all_waivers().enumerate() {
            let own = &accepted.without_finding;
            match by_waiver.get_mut(place) {
                None => by_waiver.push((accepted, own.iter().collect())),
                Some(_) if accepted.state != WaiverState::Accepted => {}
                Some((found, nodes)) if found.state == WaiverState::Accepted => {
                    nodes.retain(|node| own.binary_search(node).is_ok());
                }
                Some(found) => *found = (accepted, own.iter().collect()),
            }
        }
    }
    let notes = by_waiver.into_iter();
    notes
        .filter_map(|(accepted, nodes)| warning_about_waiver(accepted, &nodes))
        .collect()
}

/// The warning for a waiver that has expired, is invalid or matches nothing, with its file and line. One that matches
/// nothing gets no advice to remove it, because another run that reads the same file may need it.
fn warning_about_waiver(accepted: &Accepted, nodes_without_finding: &[&String]) -> Option<String> {
    let waiver = &accepted.waiver;
    let key = &waiver.key;
    let until = waiver.until.as_deref().unwrap_or_default();
    let said = match accepted.state {
        WaiverState::Accepted if nodes_without_finding.is_empty() => return None,
        WaiverState::Accepted => format!(
            "the waiver of {key} matches no finding on {} in this run",
            names(nodes_without_finding, NAMES)
        ),
        WaiverState::Expired => format!(
            "the waiver of {key} ended on {until}; fix the finding and remove the waiver, or write a later date: \
             until: YYYY-MM-DD"
        ),
        WaiverState::Undated => {
            format!("the waiver of {key} has no date and does not apply; write until: YYYY-MM-DD")
        }
        WaiverState::WrongDate => format!(
            "\"{until}\" is not a date, so the waiver of {key} does not apply; write until: YYYY-MM-DD"
        ),
        WaiverState::UnknownKey => match most_similar_rule_or_risk_key(key) {
            Some(near) => format!("no rule has the key \"{key}\"; write key: {near}"),
            None => format!("no rule has the key \"{key}\"; 'kubectl skew explain' lists the keys"),
        },
        WaiverState::NotAcceptable if rules::named(key).is_some() => format!(
            "{key} cannot be accepted, because no plan is then legal; remove the waiver, and fix what the plan names"
        ),
        WaiverState::NotAcceptable => format!(
            "{key}: what was not assessed cannot be accepted; remove the waiver, and give --allow-incomplete to let \
             the gate pass without it"
        ),
        WaiverState::Unmatched => format!(
            "the waiver of {key}{} matches no finding in this run",
            waiver_scope_phrase(accepted)
        ),
    };
    Some(format!("{}, line {}: {said}", waiver.file, waiver.line))
}

/// The key of the rule or risk that a mistyped `key` in a waiver probably means. `key` may lack the prefix
/// `version-skew/`.
fn most_similar_rule_or_risk_key(key: &str) -> Option<&'static str> {
    let keys = || {
        rules::ALL
            .iter()
            .map(|rule| rule.key())
            .chain(CHECKS.map(|check| check.key))
            .chain([STEP_REFUSED])
    };
    most_similar_word(key, keys()).or_else(|| most_similar_word(&format!("version-skew/{key}"), keys()))
}

/// The words that say which pool, nodes or PodDisruptionBudgets a waiver covers: " in pool gpu". Empty if it names none.
fn waiver_scope_phrase(accepted: &Accepted) -> String {
    match (&accepted.waiver.pool, accepted.nodes.as_slice()) {
        (Some(pool), _) => format!(" in pool {pool}"),
        (None, []) if accepted.waiver.budgets.is_empty() => String::new(),
        (None, []) => format!(" for {}", names(&accepted.waiver.budgets, NAMES)),
        (None, nodes) => format!(" on {}", names(nodes, NAMES)),
    }
}
