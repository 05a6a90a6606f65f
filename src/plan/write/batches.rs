//! Joins the moves of one slot into as few steps as possible, and follows the versions while they are applied. Nodes
//! that go to the same minor are one step, unless an update must happen between them.

use std::collections::BTreeMap;

use crate::inventory::version::Minor;
use crate::plan::problem::group_version::NodeGroupVersion;
use crate::plan::problem::groups::{DaemonSet, NodeGroup, PlannedVersion};
use crate::plan::search::model::{NodeOrProxyUpgrade, UpgradeModel};

/// What one step of the plan does: it upgrades node groups, or updates one kube-proxy DaemonSet.
pub(crate) enum UpgradesOfStep {
    /// Node groups are upgraded to the minor `to`.
    Rolled {
        to: Minor,
        /// The node groups, each as the index of its part of the cluster in `PlanningProblem::subproblems`, and its index
        /// in that part's `groups`.
        groups: Vec<(usize, usize)>,
    },
    /// A kube-proxy DaemonSet is updated to the minor `to`.
    Updated {
        to: Minor,
        /// The DaemonSet, as the index of its part of the cluster in `PlanningProblem::subproblems`, and its index in
        /// that part's `daemon_sets`.
        daemon_set: (usize, usize),
    },
}

/// The versions of the node groups and kube-proxy DaemonSets in one independent part of the cluster, at some point of the
/// plan.
pub(crate) struct SubproblemVersions {
    pub(crate) groups: Vec<NodeGroupVersion>,
    pub(crate) daemon_sets: Vec<PlannedVersion>,
}

/// The versions that all node groups and DaemonSets run today, for each independent part of the cluster.
pub(crate) fn versions_today(model: &UpgradeModel<'_>) -> Vec<SubproblemVersions> {
    let subproblems = model.problem.subproblems.iter();
    let versions = subproblems.map(|subproblem| SubproblemVersions {
        groups: subproblem.groups.iter().map(NodeGroup::version_today).collect(),
        daemon_sets: subproblem
            .daemon_sets
            .iter()
            .map(DaemonSet::common_pod_minor_today)
            .collect(),
    });
    versions.collect()
}

pub(crate) fn apply_step_to_versions(versions: &mut [SubproblemVersions], batch: &UpgradesOfStep) {
    match batch {
        UpgradesOfStep::Rolled { to, groups } => {
            for &(subproblem, group) in groups {
                let version = &mut versions[subproblem].groups[group];
                *version = version.upgraded_to(*to);
            }
        }
        UpgradesOfStep::Updated {
            to,
            daemon_set: (subproblem, daemon_set),
        } => versions[*subproblem].daemon_sets[*daemon_set] = Some(*to),
    }
}

/// Changes `versions` to what the nodes and DaemonSets run after the control plane upgrade that ends the period `slot`.
pub(crate) fn apply_control_plane_upgrade(
    model: &UpgradeModel<'_>,
    versions: &mut [SubproblemVersions],
    slot: usize,
) {
    let Some(hop) = model.control_plane_upgrade_after(slot) else {
        return;
    };
    for (subproblem, versions) in model.problem.subproblems.iter().zip(versions) {
        let daemon_sets = subproblem.daemon_sets.iter().zip(&versions.daemon_sets);
        let after: Vec<PlannedVersion> = daemon_sets
            .map(|(daemon_set, version)| {
                UpgradeModel::proxy_version_after_apiserver_upgrade(daemon_set, *version, hop)
            })
            .collect();
        for (group, version) in subproblem.groups.iter().zip(&mut versions.groups) {
            *version = model
                .legal_version_after_apiserver_upgrade(group, *version, (&versions.daemon_sets, &after), slot)
                .unwrap_or(*version);
        }
        versions.daemon_sets = after;
    }
}

/// A kube-proxy update and the node upgrades that follow it until the next update, in one part of the cluster. The first
/// of a series has no update.
#[derive(Default)]
struct ProxyUpdatePhase {
    /// The kube-proxy update that comes before these node upgrades: the index of the DaemonSet, and its new minor.
    update: Option<(usize, Minor)>,
    /// The indexes of the node groups that are upgraded, by the minor that they go to.
    rolls: BTreeMap<Minor, Vec<usize>>,
}

/// Joins the node upgrades and kube-proxy updates that all parts of the cluster make in the period `slot` into as few
/// steps as possible.
pub(crate) fn batch_upgrades_into_steps(
    model: &UpgradeModel<'_>,
    slot: usize,
    upgrades_by_subproblem: &[&[NodeOrProxyUpgrade]],
    versions: &[SubproblemVersions],
) -> Vec<UpgradesOfStep> {
    let mut subproblems: Vec<Vec<ProxyUpdatePhase>> = Vec::with_capacity(upgrades_by_subproblem.len());
    for (subproblem, moves) in upgrades_by_subproblem.iter().enumerate() {
        let mut phases = split_at_proxy_updates(moves);
        merge_node_upgrades_to_same_minor(model, slot, subproblem, &versions[subproblem], &mut phases);
        phases.reverse();
        subproblems.push(phases);
    }
    let mut steps = Vec::new();
    loop {
        push_due_proxy_update_steps(&mut subproblems, &mut steps, |phases| {
            phases.iter().any(|phase| !phase.rolls.is_empty())
        });
        let lowest = subproblems
            .iter()
            .filter_map(|phases| phases.last()?.rolls.keys().next());
        let Some(&to) = lowest.min() else { break };
        let mut groups = Vec::new();
        for (subproblem, phases) in subproblems.iter_mut().enumerate() {
            let rolled = phases.last_mut().and_then(|phase| phase.rolls.remove(&to));
            groups.extend(rolled.into_iter().flatten().map(|group| (subproblem, group)));
        }
        steps.push(UpgradesOfStep::Rolled { to, groups });
    }
    push_due_proxy_update_steps(&mut subproblems, &mut steps, |_| true);
    steps
}

/// Moves kube-proxy updates from `pending_phases_by_subproblem` to `steps`. For each part of the cluster it takes those
/// that wait for no node upgrade, as long as `is_due` is true for the work that this part has left.
fn push_due_proxy_update_steps(
    pending_phases_by_subproblem: &mut [Vec<ProxyUpdatePhase>],
    steps: &mut Vec<UpgradesOfStep>,
    is_due: impl Fn(&[ProxyUpdatePhase]) -> bool,
) {
    for (subproblem, phases) in pending_phases_by_subproblem.iter_mut().enumerate() {
        while let (is_due, Some(phase)) = (is_due(phases), phases.last_mut()) {
            if let Some((daemon_set, to)) = phase.update.take_if(|_| is_due) {
                steps.push(UpgradesOfStep::Updated {
                    to,
                    daemon_set: (subproblem, daemon_set),
                });
            }
            if phase.update.is_some() || !phase.rolls.is_empty() {
                break;
            }
            phases.pop();
        }
    }
}

fn split_at_proxy_updates(moves: &[NodeOrProxyUpgrade]) -> Vec<ProxyUpdatePhase> {
    let mut phases = Vec::new();
    let mut phase = ProxyUpdatePhase::default();
    for moved in moves {
        match *moved {
            NodeOrProxyUpgrade::Update { daemon_set, to } => {
                phases.push(std::mem::take(&mut phase));
                phase.update = Some((daemon_set, to));
            }
            NodeOrProxyUpgrade::Roll { group, to } => phase.rolls.entry(to).or_default().push(group),
        }
    }
    phases.push(phase);
    phases
}

/// Delays node upgrades past kube-proxy updates, so that they share a step with later upgrades to the same minor, where
/// that breaks no skew rule and costs no more.
fn merge_node_upgrades_to_same_minor(
    model: &UpgradeModel<'_>,
    slot: usize,
    subproblem: usize,
    versions: &SubproblemVersions,
    phases: &mut [ProxyUpdatePhase],
) {
    let mut daemon_sets = vec![versions.daemon_sets.clone()];
    for (daemon_set, to) in phases.iter().filter_map(|phase| phase.update) {
        let mut next = daemon_sets.last().cloned().unwrap_or_default();
        next[daemon_set] = Some(to);
        daemon_sets.push(next);
    }
    for from in (0..phases.len()).rev() {
        let targets: Vec<Minor> = phases[from].rolls.keys().copied().collect();
        for to in targets {
            let Some(later) = (from + 1..phases.len()).find(|&later| phases[later].rolls.contains_key(&to))
            else {
                continue;
            };
            let may_wait = |&group: &usize| {
                let version = group_version_before_upgrade(phases, from, group, to, versions.groups[group]);
                let group_of = &model.problem.subproblems[subproblem].groups[group];
                let moves_between = (from..=later).any(|phase| {
                    let mut rolls = phases[phase].rolls.iter();
                    rolls.any(|(other, groups)| (phase, *other) != (from, to) && groups.contains(&group))
                });
                let may_stay = (from..later).all(|phase| {
                    model.change_breaks_no_new_rule(
                        group_of,
                        slot,
                        (version, &daemon_sets[phase]),
                        (version, &daemon_sets[phase + 1]),
                    )
                });
                let last = &daemon_sets[later];
                // With `--keep-rollback`, an update may remove the reason for which the roll was needed.
                let cost =
                    |daemon_sets| model.node_upgrade_cost(group_of, slot, (version, daemon_sets), to, 1);
                !moves_between
                    && cost(last) <= cost(&daemon_sets[from])
                    && may_stay
                    && model.change_breaks_no_new_rule(
                        group_of,
                        slot,
                        (version, last),
                        (version.upgraded_to(to), last),
                    )
            };
            if phases[from].rolls[&to].iter().all(may_wait) {
                let waiting = phases[from].rolls.remove(&to).unwrap_or_default();
                phases[later].rolls.entry(to).or_default().extend(waiting);
            }
        }
    }
}

/// The version of a node group just before `phases[upgrade_phase_index]` upgrades it to `target_minor`. Each of `phases`
/// is a kube-proxy update with the node upgrades that follow it.
fn group_version_before_upgrade(
    phases: &[ProxyUpdatePhase],
    upgrade_phase_index: usize,
    group_index: usize,
    target_minor: Minor,
    version_before_all_phases: NodeGroupVersion,
) -> NodeGroupVersion {
    let earlier = phases[..=upgrade_phase_index]
        .iter()
        .flat_map(|phase| &phase.rolls);
    let rolls = earlier.filter(|&(&other, groups)| other < target_minor && groups.contains(&group_index));
    rolls
        .map(|(&other, _)| other)
        .max()
        .map_or(version_before_all_phases, |last| {
            version_before_all_phases.upgraded_to(last)
        })
}
