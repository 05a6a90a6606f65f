//! The words for caveats: problems that a good verdict must not hide, such as a control plane that is down.

use super::headline::{node_count_with_is_or_are, out_of_policy_today_clause};
use super::line::{Headline, HeadlineClause};
use super::pools::{PoolsOfNodes, join_first_few_names};
use super::risk;
use super::rollback::platform_rollback_support_title;
use crate::report::{Caveat, Judgement};

/// The parts of a report's first line for problems that a good verdict must not hide, such as a NotReady node.
pub(super) fn clauses_for_problems_besides_verdict<'a>(
    caveats: impl IntoIterator<Item = Caveat<'a>>,
    report: &Judgement,
    pools: &PoolsOfNodes<'_>,
) -> Vec<HeadlineClause> {
    let clause = |caveat| match caveat {
        Caveat::ControlPlaneDown(own) => Some(control_plane_risk_clause(own)),
        Caveat::WouldStop(own) => Some(risk::headline_clause(own)),
        Caveat::WouldBeRefused(own) => Some(super::preflight::refusal_text(own).into()),
        Caveat::KubeProxyDown(own) => Some(
            HeadlineClause::with_short_form(risk::title(own), risk::title_without_nodes(own))
                .naming_risk(own),
        ),
        Caveat::NotReady(nodes) => {
            nodes_in_state_clause(nodes.into_iter(), "NotReady").map(HeadlineClause::naming_not_ready_nodes)
        }
        Caveat::OutOfPolicyToday => out_of_policy_today_clause(report, pools),
        Caveat::Cordoned(hosts) => nodes_in_state_clause(hosts.iter(), "cordoned"),
        Caveat::NoRollback(offer) => Some(platform_rollback_support_title(offer).into()),
    };
    caveats.into_iter().filter_map(clause).collect()
}

/// The part of a report's first line for the risk `control-plane/not-ready`: which part of the control plane does not run.
pub(super) fn control_plane_risk_clause(found_risk: &crate::Risk) -> HeadlineClause {
    HeadlineClause::with_short_form(
        risk::title(found_risk),
        "a part of the control plane does not run".to_owned(),
    )
    .naming_risk(found_risk)
}

/// The end of the verdict line, with the problems that a good verdict must not hide: "but: control plane node cp-1 is
/// NotReady". Being out of policy today is left out, because the line says that elsewhere.
pub(super) fn caveats_for_verdict_line(report: &Judgement) -> Option<String> {
    let mut caveats = report.caveats_to_answer();
    caveats.retain(|it| !matches!(it, Caveat::OutOfPolicyToday));
    (!caveats.is_empty()).then(|| {
        let clauses =
            clauses_for_problems_besides_verdict(caveats, report, &PoolsOfNodes::new(&report.nodes));
        Headline::new("but: ".to_owned())
            .with_clauses(clauses)
            .unshortened_text()
    })
}

/// The clause that these nodes are in a state: "a and b are cordoned". `None` without a node.
pub(super) fn nodes_in_state_clause<'a>(
    nodes: impl Iterator<Item = &'a String>,
    state: &str,
) -> Option<HeadlineClause> {
    let mut nodes: Vec<&String> = nodes.collect();
    nodes.sort_unstable();
    let is = if nodes.len() == 1 { "is" } else { "are" };
    (!nodes.is_empty()).then(|| {
        HeadlineClause::with_short_form(
            format!("{} {is} {state}", join_first_few_names(&nodes)),
            format!("{} {state}", node_count_with_is_or_are(nodes.len())),
        )
    })
}
