//! Texts for waivers: what is accepted, until when and why; and for an invalid waiver, how to correct it.

use super::numbers::names;
use crate::policy::rules;
use crate::report::{Accepted, Judgement, Report, WaiverState};
use crate::risks::CHECKS;
use crate::typed_words::nearest;

const NAMES: usize = 5;

/// One line for each valid waiver.
pub(crate) fn acceptances(report: &Report) -> Vec<String> {
    in_force(report).map(acceptance).collect()
}

/// The valid waivers.
pub(super) fn in_force(report: &Report) -> impl Iterator<Item = &Accepted> {
    let accepted = report.accepted.iter();
    accepted.filter(|accepted| accepted.state == WaiverState::Accepted)
}

/// "accepted until 2026-12-31: version-skew/kubelet-current on gpu-1 · reason: the pool is replaced · by: ops"
pub(crate) fn acceptance(accepted: &Accepted) -> String {
    let waiver = &accepted.waiver;
    let until = waiver.until.as_deref().unwrap_or("no date");
    let on = match accepted.nodes.as_slice() {
        [] if waiver.budgets.is_empty() => String::new(),
        [] => format!(" for {}", names(&waiver.budgets, NAMES)),
        nodes => format!(" on {}", names(nodes, NAMES)),
    };
    let reason = waiver.reason.as_deref().unwrap_or("none is given");
    let by = waiver
        .by
        .as_ref()
        .map_or_else(String::new, |by| format!(" · by: {by}"));
    format!(
        "accepted until {until}: {}{on} · reason: {reason}{by}",
        waiver.key
    )
}

/// The waivers that have run out while their findings or risks fail the gate.
pub(super) fn run_out(report: &Judgement) -> impl Iterator<Item = String> {
    let expired = report
        .accepted
        .iter()
        .filter(|it| it.state == WaiverState::Expired);
    expired
        .filter(|it| report.gate_causes().any(|cause| report.has_run_out_on(it, cause)))
        .map(ended)
}

/// "the waiver of version-skew/kubelet-current on gpu-1 ended on 2026-12-31"
pub(in crate::render) fn ended(accepted: &Accepted) -> String {
    let waiver = &accepted.waiver;
    let until = waiver.until.as_deref().unwrap_or_default();
    format!("the waiver of {}{} ended on {until}", waiver.key, on(accepted))
}

/// What is wrong with the waivers, with file, line and correction. With several clusters, a waiver that is valid for
/// one of them is not reported, and removal is advised only if its check ran on all.
pub fn waiver_notes<'a>(reports: impl IntoIterator<Item = &'a Report>) -> Vec<String> {
    let mut by_waiver: Vec<(&Accepted, bool)> = Vec::new();
    for report in reports {
        for (place, accepted) in report.accepted.iter().enumerate() {
            let Some((found, is_checked)) = by_waiver.get_mut(place) else {
                by_waiver.push((accepted, accepted.is_checked));
                continue;
            };
            *is_checked &= accepted.is_checked;
            if accepted.state == WaiverState::Accepted {
                *found = accepted;
            }
        }
    }
    let notes = by_waiver.into_iter();
    notes
        .filter_map(|(accepted, is_checked)| note(accepted, is_checked))
        .collect()
}

fn note(accepted: &Accepted, is_checked: bool) -> Option<String> {
    let waiver = &accepted.waiver;
    let key = &waiver.key;
    let until = waiver.until.as_deref().unwrap_or_default();
    let said = match accepted.state {
        WaiverState::Accepted | WaiverState::Unmatched if !is_checked => return None,
        WaiverState::Accepted if accepted.without_finding.is_empty() => return None,
        WaiverState::Accepted => format!(
            "no finding of {key} names {}; remove from nodes what is fixed or mistyped",
            names(&accepted.without_finding, NAMES)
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
        WaiverState::UnknownKey => match nearest_key(key) {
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
            "the waiver of {key}{} matches no finding; remove it",
            on(accepted)
        ),
    };
    Some(format!("{}, line {}: {said}", waiver.file, waiver.line))
}

/// The complete key that was probably meant.
fn nearest_key(key: &str) -> Option<&'static str> {
    let keys = || {
        rules::ALL
            .iter()
            .map(|rule| rule.key())
            .chain(CHECKS.map(|check| check.key))
    };
    nearest(key, keys()).or_else(|| nearest(&format!("version-skew/{key}"), keys()))
}

/// The nodes, the pool or the budgets of a waiver.
fn on(accepted: &Accepted) -> String {
    match (&accepted.waiver.pool, accepted.nodes.as_slice()) {
        (Some(pool), _) => format!(" in pool {pool}"),
        (None, []) if accepted.waiver.budgets.is_empty() => String::new(),
        (None, []) => format!(" for {}", names(&accepted.waiver.budgets, NAMES)),
        (None, nodes) => format!(" on {}", names(nodes, NAMES)),
    }
}
