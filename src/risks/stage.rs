//! Runs all checks, and applies the waivers to their risks.

use super::risk::{Check, Context, Found, Risk};
use super::{
    cgroup_v1, cluster_autoscaler, control_plane_not_ready, cri_o_minor, disruption_budget,
    etcd_image_volume, etcd_patch, k3s_flannel, last_minor, node_cordoned, node_kube_proxy, node_not_ready,
    node_unmanaged, old_iptables_chains, operator,
};
use crate::policy::waivers::{Acceptance, Accepted, Coverage, Matching};

pub(crate) static CHECKS: [&Check; 15] = [
    &control_plane_not_ready::CHECK,
    &operator::CHECK,
    &etcd_patch::CHECK,
    &etcd_image_volume::CHECK,
    &node_not_ready::CHECK,
    &node_kube_proxy::CHECK,
    &old_iptables_chains::CHECK,
    &k3s_flannel::CHECK,
    &node_cordoned::CHECK,
    &node_unmanaged::CHECK,
    &last_minor::CHECK,
    &cgroup_v1::CHECK,
    &cri_o_minor::CHECK,
    &cluster_autoscaler::CHECK,
    &disruption_budget::CHECK,
];

/// The checks whose risks can [replace commands](Risk::replaces_commands), so that the advice needs them.
pub(crate) static BEFORE_ADVICE: [&Check; 1] = [&last_minor::CHECK];

pub(crate) fn check_named(key: &str) -> Option<&'static Check> {
    CHECKS.into_iter().find(|check| check.key == key)
}

/// The risks of a cluster and its plan, in the order of their first steps; those without a step come first.
pub(crate) fn find_risks(checks: &[&Check], context: &Context<'_>) -> Vec<Risk> {
    let mut risks = Vec::new();
    for check in checks {
        let mut found = Found::default();
        (check.find)(context, &mut found);
        risks.extend(found.into_risks(check.key));
    }
    risks.sort_by_key(|risk| risk.steps.first().copied());
    risks
}

/// Applies the waivers to the risks, and decides which risks fail the gate. Returns all waivers, with the state updated
/// for each that has the key of a risk.
pub(crate) fn apply_waivers(
    risks: &mut [Risk],
    acceptance_of_findings: &Acceptance,
    today: jiff::civil::Date,
    fails_on: impl Fn(&Risk) -> bool,
) -> Vec<Accepted> {
    let mut waivers = acceptance_of_findings.waivers.clone();
    for accepted in waivers
        .iter_mut()
        .filter(|it| check_named(&it.waiver.key).is_some())
    {
        accepted.state = accepted.waiver.state_without_match(today);
    }
    let mut matching = Matching::of(&mut waivers);
    for risk in risks {
        let own = acceptance_of_findings.index.candidates_for_risk(risk.key);
        let Coverage { is_whole, nodes } = matching.accepted_part(&own, &risk.nodes, &risk.budgets());
        let open = risk
            .nodes
            .iter()
            .filter(|node| !is_whole && !nodes.contains(*node));
        risk.open_nodes = open.cloned().collect();
        let is_accepted = is_whole || !risk.nodes.is_empty() && risk.open_nodes.is_empty();
        (risk.is_accepted, risk.fails_gate) = (is_accepted, fails_on(risk) && !is_accepted);
    }
    matching.record_matches();
    waivers
}
