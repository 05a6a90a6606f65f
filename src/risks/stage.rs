//! Runs all checks, and applies the waivers to their risks.

use std::collections::BTreeSet;

use super::risk::{Check, Context, Found, Risk};
use super::{
    cgroup_v1, cluster_autoscaler, control_plane_not_ready, cri_o_minor, disruption_budget,
    etcd_image_volume, etcd_patch, k3s_flannel, last_minor, node_cordoned, node_kube_proxy, node_not_ready,
    node_unmanaged, old_iptables_chains, operator,
};
use crate::inventory::{Inventory, selector};
use crate::policy::waivers::{Accepted, WaiverState};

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
pub(crate) fn find(checks: &[&Check], context: &Context<'_>) -> Vec<Risk> {
    let mut risks = Vec::new();
    for check in checks {
        let mut found = Found::default();
        (check.find)(context, &mut found);
        risks.extend(found.into_risks(check.key));
    }
    risks.sort_by_key(|risk| risk.steps.first().copied());
    risks
}

/// Settles the waivers that have the key of a risk, and which risks fail the gate.
pub(crate) fn accept(
    risks: &mut [Risk],
    waivers: &mut [Accepted],
    today: jiff::civil::Date,
    inventory: &Inventory,
    fail_on_risk: bool,
) {
    let is_in_pool = selector::is_in_pool(inventory);
    let mut waivers: Vec<_> = waivers
        .iter_mut()
        .filter(|it| check_named(&it.waiver.key).is_some())
        .collect();
    for accepted in &mut waivers {
        let waiver = &accepted.waiver;
        accepted.state = waiver.state_without_match(today);
        let is_covered = waiver.covers_node(&is_in_pool);
        let own = || risks.iter().filter(|risk| risk.key == waiver.key);
        let nodes = own().flat_map(|risk| &risk.nodes);
        let nodes: BTreeSet<String> = nodes.filter(move |it| is_covered(it)).cloned().collect();
        let is_matched = !nodes.is_empty()
            || own().flat_map(Risk::budgets).any(|it| waiver.covers_budget(&it))
            || accepted.is_whole() && own().next().is_some();
        if accepted.state == WaiverState::Unmatched && is_matched {
            accepted.accept(nodes);
        }
    }
    for risk in risks {
        let own = || {
            waivers
                .iter()
                .filter(|it| it.state == WaiverState::Accepted && it.waiver.key == risk.key)
        };
        let is_covered = |node: &String| own().any(|it| it.nodes.binary_search(node).is_ok());
        let budgets = risk.budgets();
        let is_whole = own().any(|it| it.is_whole())
            || !budgets.is_empty()
                && budgets
                    .iter()
                    .all(|budget| own().any(|it| it.waiver.covers_budget(budget)));
        let open = risk.nodes.iter().filter(|node| !is_whole && !is_covered(node));
        risk.open_nodes = open.cloned().collect();
        let is_accepted = is_whole || !risk.nodes.is_empty() && risk.open_nodes.is_empty();
        (risk.is_accepted, risk.fails_gate) = (is_accepted, fail_on_risk && !is_accepted);
    }
}
