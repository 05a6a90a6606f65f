//! Finds out why a plan ends before its target: which object prevents the next hop, which rule the hop would break, and
//! why no step can change that.

use super::batches::SubproblemVersions;
use crate::inventory::Inventory;
use crate::inventory::component::Component;
use crate::inventory::version::Minor;
use crate::plan::problem::group_version::NodeGroupVersion;
use crate::plan::problem::groups::{IdenticalNodeClass, NodeGroup, PlannedVersion, Subproblem};
use crate::plan::problem::hops::rule_for_too_old_after_upgrade;
use crate::plan::search::lower_bounds::RemainingCostLowerBounds;
use crate::plan::search::model::UpgradeModel;
use crate::plan::search::solver::BlockingSubproblem;
use crate::plan::search::task::PlanningTask;
use crate::plan::steps::{Obstacle, ObstacleCause, StuckReason};
use crate::policy::rules;

/// Explains why the control plane cannot be upgraded beyond the point where `model` ends. `its_final_versions` is what
/// the blocking part of the cluster runs at that point.
pub(crate) fn explain_why_plan_stops(
    inventory: &Inventory,
    task: &PlanningTask<'_>,
    model: &UpgradeModel<'_>,
    blocking_subproblem: BlockingSubproblem,
    its_final_versions: &SubproblemVersions,
) -> Obstacle {
    let hop = model.hops.slots[model.last].hop.as_ref();
    let newest = hop.map_or_else(|| model.oldest_apiserver(model.last), |hop| hop.to);
    let obstacle = |object, rule, cause| Obstacle {
        hop: hop.map(|hop| hop.to),
        object,
        rule,
        cause,
    };
    if !blocking_subproblem.is_certain {
        return obstacle(None, None, ObstacleCause::SearchStopped);
    }
    let subproblem = &model.problem.subproblems[blocking_subproblem.subproblem];
    let alone = indexes_of_groups_blocked_on_their_own(task, model.last + 1, blocking_subproblem.subproblem);
    let is_meant = |index: usize| alone.is_empty() || alone.contains(&index);
    let behind = (0..subproblem.groups.len())
        .filter(|&index| is_meant(index))
        .flat_map(|index| {
            let group = &subproblem.groups[index];
            let version = its_final_versions.groups[index];
            group.classes.iter().filter_map(move |class| {
                let (component, minor, held) = component_blocking_next_upgrade(
                    model,
                    subproblem,
                    (group, class),
                    (version, &its_final_versions.daemon_sets),
                )?;
                Some((class.first_node_or_pod_name(inventory)?, component, minor, held))
            })
        });
    if let Some((name, component, minor, held)) = behind.min_by(|(one, ..), (other, ..)| one.cmp(other)) {
        let cause = ObstacleCause::TooOld {
            component,
            minor,
            newest,
            held,
        };
        return obstacle(Some(name), Some(rule_for_too_old_after_upgrade(component)), cause);
    }
    let names = (0..subproblem.groups.len())
        .filter(|&index| is_meant(index))
        .flat_map(|index| &subproblem.groups[index].classes);
    let first = names
        .filter_map(|class| class.first_node_or_pod_name(inventory))
        .min();
    obstacle(
        first,
        Some(&rules::apart::KUBE_PROXY_KUBELET),
        ObstacleCause::NoOrder { newest },
    )
}

/// The indexes of the node groups that cannot get through the control plane upgrades up to the period `last_slot`, even
/// if no other group shared their DaemonSets.
fn indexes_of_groups_blocked_on_their_own(
    task: &PlanningTask<'_>,
    last_slot: usize,
    subproblem_index: usize,
) -> Vec<usize> {
    let model = task.model_ending_at(last_slot);
    let all = (1 << (last_slot + 1)) - 1;
    let bounds = RemainingCostLowerBounds::new(&model, all, all);
    let of = &task.problem.subproblems[subproblem_index];
    let daemon_sets: Vec<PlannedVersion> = of
        .daemon_sets
        .iter()
        .map(crate::plan::problem::groups::DaemonSet::common_pod_minor_today)
        .collect();
    let is_stuck = |index: &usize| {
        let group = &of.groups[*index];
        let mut of_daemon_sets = bounds
            .bounds_of_node_group(subproblem_index, *index)
            .iter()
            .enumerate();
        of_daemon_sets.any(|(position, bound)| {
            let daemon_set = group
                .daemon_sets
                .get(position)
                .and_then(|&daemon_set| daemon_sets[daemon_set]);
            bound
                .least_remaining_cost(0, daemon_set, group.version_today())
                .is_unreachable()
        })
    };
    (0..of.groups.len()).filter(is_stuck).collect()
}

/// The component on the nodes of `class` that would be too far behind during the next control plane upgrade, with its
/// minor and why it cannot be upgraded.
fn component_blocking_next_upgrade(
    model: &UpgradeModel<'_>,
    subproblem: &Subproblem,
    (group, class): (&NodeGroup, &IdenticalNodeClass),
    (group_version, daemon_set_versions): (NodeGroupVersion, &[PlannedVersion]),
) -> Option<(Component, Minor, StuckReason)> {
    let slot = model.last;
    let half = model.hops.apiserver_state_index_mid_upgrade(slot);
    let lo = model.oldest_apiserver(slot);
    let is_bound = group_version.is_upgraded_with_own_apiserver(class, lo);
    let held = |kubelet: Option<Minor>| match kubelet.max(group.lowest_allowed_upgrade_minor()) {
        _ if !group.is_planned && class.nodes.is_empty() => StuckReason::NotListed,
        _ if !group.is_planned => StuckReason::Unread,
        Some(minor) if minor > lo => StuckReason::NewerKubelet { minor },
        _ => StuckReason::NoStep,
    };
    let kubelet = UpgradeModel::kubelet_minor(class, group_version);
    if let Some(own) = kubelet.filter(|&own| !is_bound && model.skew.is_kubelet_too_old(half, own)) {
        return Some((Component::Kubelet, own, held(kubelet)));
    }
    let statics = UpgradeModel::proxy_minors(class, group_version, daemon_set_versions)
        .take(class.profile.statics.len());
    let lowest = statics
        .filter(|&own| !is_bound && model.skew.is_proxy_too_old(half, own))
        .min();
    if let Some(own) = lowest {
        return Some((Component::KubeProxy, own, held(kubelet)));
    }
    let pods = class
        .profile
        .pods
        .iter()
        .map(|&(daemon_set, minor)| (daemon_set, daemon_set_versions[daemon_set].unwrap_or(minor)));
    let (daemon_set, own) = pods
        .filter(|&(_, own)| model.skew.is_proxy_too_old(half, own))
        .min_by_key(|(_, own)| *own)?;
    let newest = subproblem.daemon_sets[daemon_set]
        .pod_minor_range_at(daemon_set_versions[daemon_set])
        .map(|(_, high)| high);
    let held = match newest.filter(|&newest| newest > lo) {
        Some(minor) => StuckReason::NewerPod { minor },
        None => StuckReason::NoStep,
    };
    Some((Component::KubeProxy, own, held))
}
