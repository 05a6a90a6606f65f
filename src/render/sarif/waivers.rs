//! What a result says of waivers: those that suppress it, and those that have run out.

use super::model::Suppression;
use crate::render::escape::visible;
use crate::render::sentences;
use crate::report::{Accepted, FindingRow, GateCause, Judgement, WaiverState};
use crate::risks::Risk;

/// For the parts of findings that share a result. It is suppressed only if all of them are accepted.
pub(super) fn of_findings(report: &Judgement, parts: &[&FindingRow]) -> Option<Vec<Suppression>> {
    let is_accepted = |part: &&FindingRow| {
        // An instance of the control plane may be on no node.
        let is_on_nodes = !part.nodes.is_empty() && (part.is_about_nodes() || !part.fails_gate);
        report.waivers_of(part).any(Accepted::is_whole)
            || is_on_nodes && part.nodes.iter().all(|node| report.is_accepted_on(part, node))
    };
    suppressions(report, parts.iter().all(is_accepted), |waiver| {
        let mut own = parts.iter().filter(|part| waiver.is_about(part.rule, &part.key));
        own.any(|part| covers_any(waiver, &part.nodes))
    })
}

pub(super) fn of_risk(report: &Judgement, risk: &Risk) -> Option<Vec<Suppression>> {
    suppressions(report, risk.is_accepted(), |it| {
        it.waiver.key == risk.key()
            && (covers_any(it, risk.nodes()) || risk.budgets().iter().any(|own| it.waiver.covers_budget(own)))
    })
}

fn covers_any(waiver: &Accepted, nodes: &[String]) -> bool {
    waiver.is_whole() || nodes.iter().any(|node| waiver.nodes.binary_search(node).is_ok())
}

/// SARIF wants the list in all results of a run, or in none.
fn suppressions(
    report: &Judgement,
    is_accepted: bool,
    is_own: impl Fn(&Accepted) -> bool,
) -> Option<Vec<Suppression>> {
    let mut in_force = report
        .accepted
        .iter()
        .filter(|it| it.state == WaiverState::Accepted)
        .peekable();
    in_force.peek()?;
    let own = in_force
        .filter(|it| is_accepted && is_own(it))
        .map(|it| Suppression {
            kind: "external",
            justification: visible(&sentences::acceptance(it)).into_owned(),
        });
    Some(own.collect())
}

/// The end of the message of a result with these causes of the gate.
pub(super) fn run_out<'a>(
    report: &Judgement,
    causes: &(impl Iterator<Item = GateCause<'a>> + Clone),
) -> String {
    let waivers = report.accepted.iter();
    let ended = waivers.filter(|it| causes.clone().any(|cause| report.has_run_out_on(it, cause)));
    let ended: Vec<String> = ended.map(sentences::ended).collect();
    if ended.is_empty() {
        String::new()
    } else {
        format!(" Gate fails: {}.", ended.join("; "))
    }
}
