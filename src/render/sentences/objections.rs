//! The words for objections: problems that a good verdict must not hide, such as a control plane that is down.

use super::headline::{node_count_with_verb, out_of_policy_today_clause};
use super::line::{Clause, Line};
use super::pools::{Pools, join_first_few_names};
use super::risk;
use super::rollback::rollback_offer_title;
use crate::report::{Judgement, Objection};

/// The clauses of a first line for these objections.
pub(super) fn objection_clauses<'a>(
    objections: impl IntoIterator<Item = Objection<'a>>,
    report: &Judgement,
    pools: &Pools<'_>,
) -> Vec<Clause> {
    let clause = |objection| match objection {
        Objection::ControlPlaneDown(own) => Some(control_plane_risk_clause(own)),
        Objection::KubeProxyDown(own) => Some(Clause::with_short_form(
            risk::title(own),
            risk::title_without_nodes(own),
        )),
        Objection::NotReady(nodes) => nodes_in_state(nodes.into_iter(), "NotReady"),
        Objection::OutOfPolicyToday => out_of_policy_today_clause(report, pools),
        Objection::Cordoned(hosts) => nodes_in_state(hosts.iter(), "cordoned"),
        Objection::NoRollback(offer) => Some(rollback_offer_title(offer).into()),
    };
    objections.into_iter().filter_map(clause).collect()
}

/// The clause for a risk `control-plane/not-ready`.
pub(super) fn control_plane_risk_clause(found_risk: &crate::Risk) -> Clause {
    Clause::with_short_form(
        risk::title(found_risk),
        "a part of the control plane does not run".to_owned(),
    )
}

/// The last field of the verdict line: "but: control plane node cp-1 is NotReady". Today's state has a field of its own.
pub(super) fn verdict_line_field(report: &Judgement) -> Option<String> {
    let mut objections = report.objections();
    objections.retain(|it| !matches!(it, Objection::OutOfPolicyToday));
    (!objections.is_empty()).then(|| {
        let clauses = objection_clauses(objections, report, &Pools::new(&report.nodes));
        Line::new("but: ".to_owned()).with(clauses).unshortened_text()
    })
}

/// The clause that these nodes are in a state: "a and b are cordoned". `None` without a node.
pub(super) fn nodes_in_state<'a>(nodes: impl Iterator<Item = &'a String>, state: &str) -> Option<Clause> {
    let mut nodes: Vec<&String> = nodes.collect();
    nodes.sort_unstable();
    let is = if nodes.len() == 1 { "is" } else { "are" };
    (!nodes.is_empty()).then(|| {
        Clause::with_short_form(
            format!("{} {is} {state}", join_first_few_names(&nodes)),
            format!("{} {state}", node_count_with_verb(nodes.len())),
        )
    })
}
