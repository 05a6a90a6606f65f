//! What the state after some steps means: the nodes below the target or out of policy at the end of a plan, and the
//! cost of a rollback after a hop.

use super::batches::SubproblemVersions;
use super::step::{StepWriter, remaining_manager_violations};
use crate::inventory::version::Minor;
use crate::plan::problem::group_version::NodeGroupVersion;
use crate::plan::problem::groups::{IdenticalNodeClass, NodeGroup, PlannedVersion};
use crate::plan::problem::violations::ManagerSkew;
use crate::plan::search::model::UpgradeModel;
use crate::plan::steps::{GoingBack, Plan, Remaining};
use crate::policy::rules;

/// Fills in what `plan` leaves undone: the nodes that stay below the target (`optional`), that could not be planned, and
/// what stays out of policy. If `has_obstacle`, `optional` stays empty.
pub(crate) fn record_what_plan_leaves_undone(
    plan: &mut Plan,
    model: &UpgradeModel<'_>,
    writer: &StepWriter<'_>,
    versions: &[SubproblemVersions],
    has_obstacle: bool,
) {
    let mut optional = Vec::new();
    let mut remaining = managers_out_of_policy(model);
    for (subproblem, versions) in model.problem.subproblems.iter().zip(versions) {
        for (group, &version) in subproblem.groups.iter().zip(&versions.groups) {
            for class in &group.classes {
                if !has_obstacle
                    && group.is_planned
                    && has_component_below_target(model, class, (version, &versions.daemon_sets))
                {
                    optional.extend(&class.nodes);
                }
                let judged = model.violations(class, version, &versions.daemon_sets, model.last);
                // A node that should reach the target and does not is held back by its kube-proxy, so the pair rule is
                // named.
                let unfinished = (!has_obstacle
                    && nodes_miss_required_target(model, group, class, (version, &versions.daemon_sets)))
                .then_some(&rules::apart::KUBE_PROXY_KUBELET);
                for rule in judged.rules().chain(unfinished) {
                    remaining.extend(writer.remaining_violations(class, rule));
                }
            }
        }
    }
    remaining.sort_unstable();
    remaining.dedup();
    plan.remaining = remaining;
    plan.unplanned = writer.sorted_names(&model.problem.unplanned);
    plan.optional = writer.sorted_names(&optional);
}

/// Whether the kubelet or a kube-proxy on the nodes of `class` is below the target at these versions.
fn has_component_below_target(
    model: &UpgradeModel<'_>,
    class: &IdenticalNodeClass,
    (group_version, daemon_set_versions): (NodeGroupVersion, &[PlannedVersion]),
) -> bool {
    let proxies = UpgradeModel::proxy_minors(class, group_version, daemon_set_versions);
    let mut minors = UpgradeModel::kubelet_minor(class, group_version)
        .into_iter()
        .chain(proxies);
    minors.any(|minor| minor < model.target)
}

/// Whether the nodes of `class` should end at the target and do not.
fn nodes_miss_required_target(
    model: &UpgradeModel<'_>,
    group: &NodeGroup,
    class: &IdenticalNodeClass,
    group_and_proxy_versions: (NodeGroupVersion, &[PlannedVersion]),
) -> bool {
    let finishes = model.settings.finish_nodes;
    let ends = group.is_planned && (finishes || class.profile.in_rollout);
    ends && (UpgradeModel::is_class_changed_by_upgrade(class, group_and_proxy_versions.0, model.target)
        || finishes && has_component_below_target(model, class, group_and_proxy_versions))
}

/// The controller managers and schedulers that are out of policy at the end of the plan.
fn managers_out_of_policy(model: &UpgradeModel<'_>) -> Vec<Remaining> {
    let at = model.hops.slots[model.last].at;
    let policy = model.skew.policy();
    let mut remaining = Vec::new();
    for manager in &model.hops.managers[model.last] {
        let broken = ManagerSkew {
            is_newer: manager.minor > at.lo,
            is_behind: at.is_component_too_old(policy, manager.component, manager.minor),
        };
        remaining.extend(remaining_manager_violations(
            manager.component,
            &manager.name,
            broken,
        ));
    }
    remaining
}

/// What it would take to undo the control plane upgrade from `minor_before_upgrade` to `minor_after_upgrade`, when the
/// nodes and DaemonSets run `versions`.
pub(crate) fn rollback_cost(
    model: &UpgradeModel<'_>,
    versions: &[SubproblemVersions],
    minor_before_upgrade: Minor,
    minor_after_upgrade: Minor,
) -> GoingBack {
    if let Some(min_compatibility) = model
        .problem
        .min_compatibility
        .filter(|&minor| minor > minor_before_upgrade)
    {
        return GoingBack::NotPossible { min_compatibility };
    }
    let mut node_rolls = 0;
    let mut kube_proxy_updates = 0;
    for (subproblem, versions) in model.problem.subproblems.iter().zip(versions) {
        for (group, &version) in subproblem.groups.iter().zip(&versions.groups) {
            node_rolls += count_nodes_to_roll_back(
                group,
                version,
                &versions.daemon_sets,
                minor_before_upgrade,
                minor_after_upgrade,
            );
        }
        let daemon_sets = subproblem.daemon_sets.iter().zip(&versions.daemon_sets);
        let spans = daemon_sets.filter_map(|(daemon_set, version)| daemon_set.pod_minor_range_at(*version));
        kube_proxy_updates += spans.filter(|(_, high)| *high > minor_before_upgrade).count();
    }
    GoingBack::Possible {
        node_rolls,
        kube_proxy_updates,
    }
}

/// How many nodes of `group` need a rollback step of their own before the control plane can go back from
/// `minor_after_upgrade` to `minor_before_upgrade`.
fn count_nodes_to_roll_back(
    group: &NodeGroup,
    group_version: NodeGroupVersion,
    daemon_set_versions: &[PlannedVersion],
    minor_before_upgrade: Minor,
    minor_after_upgrade: Minor,
) -> usize {
    // A node that moves with its own apiserver goes back with it, and needs no roll.
    let unbound = group
        .classes
        .iter()
        .filter(|class| !group_version.is_upgraded_with_own_apiserver(class, minor_after_upgrade));
    let is_above = |class: &&IdenticalNodeClass| {
        let statics = UpgradeModel::proxy_minors(class, group_version, daemon_set_versions)
            .take(class.profile.statics.len());
        let mut minors = UpgradeModel::kubelet_minor(class, group_version)
            .into_iter()
            .chain(statics);
        minors.any(|minor| minor > minor_before_upgrade)
    };
    unbound.filter(is_above).map(|class| class.nodes.len()).sum()
}
