//! The words for the objections to an answer.

use super::headline::{are, out_today};
use super::line::{Clause, Line};
use super::pools::{Pools, few};
use super::risk;
use super::rollback::offer_title;
use crate::report::{Judgement, Objection};

/// The clauses of a first line for these objections.
pub(super) fn clauses<'a>(
    objections: impl IntoIterator<Item = Objection<'a>>,
    report: &Judgement,
    pools: &Pools<'_>,
) -> Vec<Clause> {
    let clause = |objection| match objection {
        Objection::ControlPlaneDown(own) => Some(control_plane_down(own)),
        Objection::KubeProxyDown(own) => Some(Clause::or_counted(risk::title(own), risk::seen(own))),
        Objection::NotReady(nodes) => in_state(nodes.into_iter(), "NotReady"),
        Objection::OutOfPolicyToday => out_today(report, pools),
        Objection::Cordoned(hosts) => in_state(hosts.iter(), "cordoned"),
        Objection::NoRollback(offer) => Some(offer_title(offer).into()),
    };
    objections.into_iter().filter_map(clause).collect()
}

/// The clause for a risk `control-plane/not-ready`.
pub(super) fn control_plane_down(own: &crate::Risk) -> Clause {
    Clause::or_counted(
        risk::title(own),
        "a part of the control plane does not run".to_owned(),
    )
}

/// The last field of the verdict line: "but: control plane node cp-1 is NotReady". Today's state has a field of its own.
pub(super) fn field(report: &Judgement) -> Option<String> {
    let mut objections = report.objections();
    objections.retain(|it| !matches!(it, Objection::OutOfPolicyToday));
    (!objections.is_empty()).then(|| {
        let clauses = clauses(objections, report, &Pools::new(&report.nodes));
        Line::new("but: ".to_owned()).with(clauses).whole()
    })
}

/// "a and b are cordoned"; `None` without a node.
pub(super) fn in_state<'a>(nodes: impl Iterator<Item = &'a String>, state: &str) -> Option<Clause> {
    let mut nodes: Vec<&String> = nodes.collect();
    nodes.sort_unstable();
    let is = if nodes.len() == 1 { "is" } else { "are" };
    (!nodes.is_empty()).then(|| {
        Clause::or_counted(
            format!("{} {is} {state}", few(&nodes)),
            format!("{} {state}", are(nodes.len())),
        )
    })
}
