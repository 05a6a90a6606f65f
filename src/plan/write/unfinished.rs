//! What the state after some steps means: the nodes below the target or out of policy at the end of a plan, and the
//! cost of a rollback after a hop.

use super::batches::Versions;
use super::step::{StepWriter, remaining_manager_violations};
use crate::inventory::version::Minor;
use crate::plan::problem::group_version::GroupVersion;
use crate::plan::problem::groups::{NodeClass, NodeGroup, PlannedVersion};
use crate::plan::problem::violations::ManagerSkew;
use crate::plan::search::model::Model;
use crate::plan::steps::{GoingBack, Plan, Remaining};
use crate::policy::rules;

/// Adds to a plan what is unfinished at its end. With an obstacle, `optional` stays empty.
pub(crate) fn add_unfinished(
    plan: &mut Plan,
    model: &Model<'_>,
    writer: &StepWriter<'_>,
    versions: &[Versions],
    is_stopped: bool,
) {
    let mut optional = Vec::new();
    let mut remaining = managers_out_of_policy(model);
    for (subproblem, versions) in model.problem.subproblems.iter().zip(versions) {
        for (group, &version) in subproblem.groups.iter().zip(&versions.groups) {
            for class in &group.classes {
                if !is_stopped
                    && group.is_planned
                    && is_below_target(model, class, (version, &versions.daemon_sets))
                {
                    optional.extend(&class.nodes);
                }
                let judged = model.violations(class, version, &versions.daemon_sets, model.last);
                // A node that should reach the target and does not is held back by its kube-proxy, so the pair rule is
                // named.
                let unfinished = (!is_stopped
                    && is_unfinished(model, group, class, (version, &versions.daemon_sets)))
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

/// Whether anything of a class is below the target.
fn is_below_target(
    model: &Model<'_>,
    class: &NodeClass,
    (version, daemon_sets): (GroupVersion, &[PlannedVersion]),
) -> bool {
    let proxies = Model::proxy_minors(class, version, daemon_sets);
    let mut minors = Model::kubelet_minor(class, version).into_iter().chain(proxies);
    minors.any(|minor| minor < model.target)
}

/// Whether a class should end at the target and does not.
fn is_unfinished(
    model: &Model<'_>,
    group: &NodeGroup,
    class: &NodeClass,
    at: (GroupVersion, &[PlannedVersion]),
) -> bool {
    let finishes = model.settings.finish_nodes;
    let ends = group.is_planned && (finishes || class.profile.in_rollout);
    ends && (Model::is_moved_by_roll(class, at.0, model.target)
        || finishes && is_below_target(model, class, at))
}

/// The managers that are out of policy at the end.
fn managers_out_of_policy(model: &Model<'_>) -> Vec<Remaining> {
    let at = model.hops.slots[model.last].at;
    let policy = model.skew.policy();
    let mut remaining = Vec::new();
    for manager in &model.hops.managers[model.last] {
        let broken = ManagerSkew {
            is_newer: manager.minor > at.lo,
            is_behind: at.is_behind(policy, manager.component, manager.minor),
        };
        remaining.extend(remaining_manager_violations(
            manager.component,
            &manager.name,
            broken,
        ));
    }
    remaining
}

/// The cost of a rollback from `to` to `from` in this state.
pub(crate) fn rollback_cost(model: &Model<'_>, versions: &[Versions], from: Minor, to: Minor) -> GoingBack {
    if let Some(min_compatibility) = model.problem.min_compatibility.filter(|&minor| minor > from) {
        return GoingBack::NotPossible { min_compatibility };
    }
    let mut node_rolls = 0;
    let mut kube_proxy_updates = 0;
    for (subproblem, versions) in model.problem.subproblems.iter().zip(versions) {
        for (group, &version) in subproblem.groups.iter().zip(&versions.groups) {
            node_rolls += count_nodes_to_roll_back(group, version, &versions.daemon_sets, from, to);
        }
        let daemon_sets = subproblem.daemon_sets.iter().zip(&versions.daemon_sets);
        let spans = daemon_sets.filter_map(|(daemon_set, version)| daemon_set.minor_range_at(*version));
        kube_proxy_updates += spans.filter(|(_, high)| *high > from).count();
    }
    GoingBack::Possible {
        node_rolls,
        kube_proxy_updates,
    }
}

/// How many nodes of a group must be rolled back.
fn count_nodes_to_roll_back(
    group: &NodeGroup,
    version: GroupVersion,
    daemon_sets: &[PlannedVersion],
    from: Minor,
    to: Minor,
) -> usize {
    // A node that moves with its own apiserver goes back with it, and needs no roll.
    let unbound = group
        .classes
        .iter()
        .filter(|class| !version.moves_with_own_apiserver(class, to));
    let is_above = |class: &&NodeClass| {
        let statics = Model::proxy_minors(class, version, daemon_sets).take(class.profile.statics.len());
        let mut minors = Model::kubelet_minor(class, version).into_iter().chain(statics);
        minors.any(|minor| minor > from)
    };
    unbound.filter(is_above).map(|class| class.nodes.len()).sum()
}
