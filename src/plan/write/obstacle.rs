//! Finds out why a plan ends before its target: which object prevents the next hop, which rule the hop would break, and
//! why no step can change that.

use super::batches::Versions;
use crate::inventory::Inventory;
use crate::inventory::component::Component;
use crate::inventory::version::Minor;
use crate::plan::problem::group_version::GroupVersion;
use crate::plan::problem::groups::{NodeClass, NodeGroup, PlannedVersion, Subproblem};
use crate::plan::problem::hops::rule_for_behind_after_hop;
use crate::plan::search::lower_bounds::LowerBounds;
use crate::plan::search::model::Model;
use crate::plan::search::solver::DeadEnd;
use crate::plan::search::task::Task;
use crate::plan::steps::{Cause, Held, Obstacle};
use crate::policy::rules;

/// The obstacle at the hop after the last slot of `model`; `versions` is the state of the subproblem in that slot.
pub(crate) fn obstacle_of(
    inventory: &Inventory,
    task: &Task<'_>,
    model: &Model<'_>,
    dead_end: DeadEnd,
    versions: &Versions,
) -> Obstacle {
    let hop = model.hops.slots[model.last].hop.as_ref();
    let newest = hop.map_or_else(|| model.oldest_apiserver(model.last), |hop| hop.to);
    let obstacle = |object, rule, cause| Obstacle {
        hop: hop.map(|hop| hop.to),
        object,
        rule,
        cause,
    };
    if !dead_end.is_certain {
        return obstacle(None, None, Cause::SearchStopped);
    }
    let subproblem = &model.problem.subproblems[dead_end.subproblem];
    let alone = groups_stuck_by_themselves(task, model.last + 1, dead_end.subproblem);
    let is_meant = |index: usize| alone.is_empty() || alone.contains(&index);
    let behind = (0..subproblem.groups.len())
        .filter(|&index| is_meant(index))
        .flat_map(|index| {
            let group = &subproblem.groups[index];
            let version = versions.groups[index];
            group.classes.iter().filter_map(move |class| {
                let (component, minor, held) = component_too_far_behind(
                    model,
                    subproblem,
                    (group, class),
                    (version, &versions.daemon_sets),
                )?;
                Some((class.first_name(inventory)?, component, minor, held))
            })
        });
    if let Some((name, component, minor, held)) = behind.min_by(|(one, ..), (other, ..)| one.cmp(other)) {
        let cause = Cause::TooOld {
            component,
            minor,
            newest,
            held,
        };
        return obstacle(Some(name), Some(rule_for_behind_after_hop(component)), cause);
    }
    let names = (0..subproblem.groups.len())
        .filter(|&index| is_meant(index))
        .flat_map(|index| &subproblem.groups[index].classes);
    let first = names.filter_map(|class| class.first_name(inventory)).min();
    obstacle(
        first,
        Some(&rules::apart::KUBE_PROXY_KUBELET),
        Cause::NoOrder { newest },
    )
}

/// The groups that cannot pass the hop even with their DaemonSets to themselves.
fn groups_stuck_by_themselves(task: &Task<'_>, last: usize, subproblem: usize) -> Vec<usize> {
    let model = task.model(last);
    let all = (1 << (last + 1)) - 1;
    let bounds = LowerBounds::new(&model, all, all);
    let of = &task.problem.subproblems[subproblem];
    let daemon_sets: Vec<PlannedVersion> = of
        .daemon_sets
        .iter()
        .map(crate::plan::problem::groups::DaemonSet::version_today)
        .collect();
    let is_stuck = |index: &usize| {
        let group = &of.groups[*index];
        let mut of_daemon_sets = bounds.of_node_group(subproblem, *index).iter().enumerate();
        of_daemon_sets.any(|(position, bound)| {
            let daemon_set = group
                .daemon_sets
                .get(position)
                .and_then(|&daemon_set| daemon_sets[daemon_set]);
            bound
                .least_cost_from(0, daemon_set, group.version_today())
                .is_never()
        })
    };
    (0..of.groups.len()).filter(is_stuck).collect()
}

/// The component of a class that would be too far behind during the hop, and why it cannot be upgraded.
fn component_too_far_behind(
    model: &Model<'_>,
    subproblem: &Subproblem,
    (group, class): (&NodeGroup, &NodeClass),
    (version, daemon_sets): (GroupVersion, &[PlannedVersion]),
) -> Option<(Component, Minor, Held)> {
    let slot = model.last;
    let half = model.hops.moment_index_of_mid_hop(slot);
    let lo = model.oldest_apiserver(slot);
    let is_bound = version.moves_with_own_apiserver(class, lo);
    let held = |kubelet: Option<Minor>| match kubelet.max(group.lowest_minor_for_roll()) {
        _ if !group.is_planned && class.nodes.is_empty() => Held::NotListed,
        _ if !group.is_planned => Held::Unread,
        Some(minor) if minor > lo => Held::NewerKubelet { minor },
        _ => Held::NoStep,
    };
    let kubelet = Model::kubelet_minor(class, version);
    if let Some(own) = kubelet.filter(|&own| !is_bound && model.skew.is_kubelet_behind(half, own)) {
        return Some((Component::Kubelet, own, held(kubelet)));
    }
    let statics = Model::proxy_minors(class, version, daemon_sets).take(class.profile.statics.len());
    let lowest = statics
        .filter(|&own| !is_bound && model.skew.is_proxy_behind(half, own))
        .min();
    if let Some(own) = lowest {
        return Some((Component::KubeProxy, own, held(kubelet)));
    }
    let pods = class
        .profile
        .pods
        .iter()
        .map(|&(daemon_set, minor)| (daemon_set, daemon_sets[daemon_set].unwrap_or(minor)));
    let (daemon_set, own) = pods
        .filter(|&(_, own)| model.skew.is_proxy_behind(half, own))
        .min_by_key(|(_, own)| *own)?;
    let newest = subproblem.daemon_sets[daemon_set]
        .minor_range_at(daemon_sets[daemon_set])
        .map(|(_, high)| high);
    let held = match newest.filter(|&newest| newest > lo) {
        Some(minor) => Held::NewerPod { minor },
        None => Held::NoStep,
    };
    Some((Component::KubeProxy, own, held))
}
