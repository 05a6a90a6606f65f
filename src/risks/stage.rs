//! Runs all checks, and applies the waivers to their risks.

use super::risk::{Risk, RiskCheck, RiskCollector, RiskContext};
use super::{
    cgroup_v1, cluster_autoscaler, control_plane_not_ready, cri_o_minor, disruption_budget,
    etcd_image_volume, etcd_patch, k3s_flannel, last_minor, node_cordoned, node_kube_proxy, node_not_ready,
    node_unmanaged, old_iptables_chains, operator, rke2_ingress_nginx,
};
use crate::policy::waivers::{Acceptance, Accepted, Coverage, WaiverMatcher};

pub(crate) static CHECKS: [&RiskCheck; 16] = [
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
    &rke2_ingress_nginx::CHECK,
    &disruption_budget::CHECK,
];

/// The risk checks that run before the commands for the steps are written, because their remedy can [replace a
/// command](Risk::replaces_commands).
pub(crate) static BEFORE_ADVICE: [&RiskCheck; 1] = [&last_minor::CHECK];

pub(crate) fn risk_check_with_key(key: &str) -> Option<&'static RiskCheck> {
    CHECKS.into_iter().find(|check| check.key == key)
}

/// The risks of a cluster and its plan, in the order of their first steps; those without a step come first.
pub(crate) fn find_risks(checks: &[&RiskCheck], context: &RiskContext<'_>) -> Vec<Risk> {
    let mut risks = Vec::new();
    for check in checks {
        let mut found = RiskCollector::default();
        (check.find)(context, &mut found);
        risks.extend(found.into_risks(check));
    }
    risks.sort_by_key(|risk| risk.steps.first().copied());
    for (place, risk) in risks.iter_mut().enumerate() {
        risk.place = place;
    }
    risks
}

/// Applies the waivers to the risks, and with `fail_on_risk` lets the others fail the gate. Returns all waivers, with the state updated
/// for each that has the key of a risk.
pub(crate) fn apply_waivers(
    risks: &mut [Risk],
    waivers_applied_to_findings: &Acceptance,
    today: jiff::civil::Date,
    fail_on_risk: bool,
) -> Vec<Accepted> {
    let mut waivers = waivers_applied_to_findings.waivers.clone();
    for accepted in waivers
        .iter_mut()
        .filter(|it| risk_check_with_key(&it.waiver.key).is_some())
    {
        accepted.state = accepted.waiver.state_by_expiry_date(today);
    }
    let mut matching = WaiverMatcher::of(&mut waivers);
    for risk in risks {
        let own = waivers_applied_to_findings.index.candidates_for_risk(risk.key);
        let Coverage { is_whole, nodes } =
            matching.record_matches_and_return_coverage(&own, &risk.nodes, &risk.disruption_budget_names());
        let open = risk
            .nodes
            .iter()
            .filter(|node| !is_whole && !nodes.contains(*node));
        risk.open_nodes = open.cloned().collect();
        let is_accepted = is_whole || !risk.nodes.is_empty() && risk.open_nodes.is_empty();
        (risk.is_accepted, risk.fails_gate) = (is_accepted, fail_on_risk && !is_accepted);
    }
    matching.write_matches_into_waivers();
    waivers
}
