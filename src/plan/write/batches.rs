//! Joins the moves of one slot into as few steps as possible, and follows the versions while they are applied. Nodes
//! that go to the same minor are one step, unless an update must happen between them.

use std::collections::BTreeMap;

use crate::inventory::version::Minor;
use crate::plan::problem::group_version::GroupVersion;
use crate::plan::problem::groups::{DaemonSet, NodeGroup, PlannedVersion};
use crate::plan::search::model::{Model, Move};

/// The moves of one step.
pub(crate) enum MovesOfStep {
    /// Groups are rolled.
    Rolled {
        to: Minor,
        /// The indexes of the subproblem and the group.
        groups: Vec<(usize, usize)>,
    },
    /// A DaemonSet is updated.
    Updated {
        to: Minor,
        /// The indexes of the subproblem and the DaemonSet.
        daemon_set: (usize, usize),
    },
}

/// The versions of the groups and DaemonSets of a subproblem.
pub(crate) struct Versions {
    pub(crate) groups: Vec<GroupVersion>,
    pub(crate) daemon_sets: Vec<PlannedVersion>,
}

/// The versions that all groups and DaemonSets run today, for each subproblem.
pub(crate) fn versions_today(model: &Model<'_>) -> Vec<Versions> {
    let subproblems = model.problem.subproblems.iter();
    let versions = subproblems.map(|subproblem| Versions {
        groups: subproblem.groups.iter().map(NodeGroup::version_today).collect(),
        daemon_sets: subproblem
            .daemon_sets
            .iter()
            .map(DaemonSet::version_today)
            .collect(),
    });
    versions.collect()
}

pub(crate) fn apply_moves_to_versions(versions: &mut [Versions], batch: &MovesOfStep) {
    match batch {
        MovesOfStep::Rolled { to, groups } => {
            for &(subproblem, group) in groups {
                let version = &mut versions[subproblem].groups[group];
                *version = version.rolled_to(*to);
            }
        }
        MovesOfStep::Updated {
            to,
            daemon_set: (subproblem, daemon_set),
        } => versions[*subproblem].daemon_sets[*daemon_set] = Some(*to),
    }
}

/// Applies the hop after `slot`.
pub(crate) fn apply_hop(model: &Model<'_>, versions: &mut [Versions], slot: usize) {
    let Some(hop) = model.hop(slot) else { return };
    for (subproblem, versions) in model.problem.subproblems.iter().zip(versions) {
        let daemon_sets = subproblem.daemon_sets.iter().zip(&versions.daemon_sets);
        let after: Vec<PlannedVersion> = daemon_sets
            .map(|(daemon_set, version)| Model::daemon_set_version_after_hop(daemon_set, *version, hop))
            .collect();
        for (group, version) in subproblem.groups.iter().zip(&mut versions.groups) {
            *version = model
                .version_after_hop(group, *version, (&versions.daemon_sets, &after), slot)
                .unwrap_or(*version);
        }
        versions.daemon_sets = after;
    }
}

/// The moves of a subproblem between two of its updates.
#[derive(Default)]
struct Phase {
    /// The update that begins the phase: the index of the DaemonSet, and its new minor.
    update: Option<(usize, Minor)>,
    /// The groups that are rolled, by target minor.
    rolls: BTreeMap<Minor, Vec<usize>>,
}

/// The steps of one slot, from the moves of each subproblem.
pub(crate) fn batches_of_slot(
    model: &Model<'_>,
    slot: usize,
    moves: &[&[Move]],
    versions: &[Versions],
) -> Vec<MovesOfStep> {
    let mut subproblems: Vec<Vec<Phase>> = Vec::with_capacity(moves.len());
    for (subproblem, moves) in moves.iter().enumerate() {
        let mut phases = split_into_phases(moves);
        merge_rolls_to_same_minor(model, slot, subproblem, &versions[subproblem], &mut phases);
        phases.reverse();
        subproblems.push(phases);
    }
    let mut steps = Vec::new();
    loop {
        push_due_updates(&mut subproblems, &mut steps, |phases| {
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
        steps.push(MovesOfStep::Rolled { to, groups });
    }
    push_due_updates(&mut subproblems, &mut steps, |_| true);
    steps
}

/// Adds the next updates of the subproblems for which `is_due` is true.
fn push_due_updates(
    subproblems: &mut [Vec<Phase>],
    steps: &mut Vec<MovesOfStep>,
    is_due: impl Fn(&[Phase]) -> bool,
) {
    for (subproblem, phases) in subproblems.iter_mut().enumerate() {
        while let (is_due, Some(phase)) = (is_due(phases), phases.last_mut()) {
            if let Some((daemon_set, to)) = phase.update.take_if(|_| is_due) {
                steps.push(MovesOfStep::Updated {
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

fn split_into_phases(moves: &[Move]) -> Vec<Phase> {
    let mut phases = Vec::new();
    let mut phase = Phase::default();
    for moved in moves {
        match *moved {
            Move::Update { daemon_set, to } => {
                phases.push(std::mem::take(&mut phase));
                phase.update = Some((daemon_set, to));
            }
            Move::Roll { group, to } => phase.rolls.entry(to).or_default().push(group),
        }
    }
    phases.push(phase);
    phases
}

/// Delays a roll to the phase in which others move to the same minor, if that is allowed.
fn merge_rolls_to_same_minor(
    model: &Model<'_>,
    slot: usize,
    subproblem: usize,
    versions: &Versions,
    phases: &mut [Phase],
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
                let version = version_before_roll(phases, from, group, to, versions.groups[group]);
                let group_of = &model.problem.subproblems[subproblem].groups[group];
                let moves_between = (from..=later).any(|phase| {
                    let mut rolls = phases[phase].rolls.iter();
                    rolls.any(|(other, groups)| (phase, *other) != (from, to) && groups.contains(&group))
                });
                let may_stay = (from..later).all(|phase| {
                    model.is_change_legal(
                        group_of,
                        slot,
                        (version, &daemon_sets[phase]),
                        (version, &daemon_sets[phase + 1]),
                    )
                });
                let last = &daemon_sets[later];
                // With `--keep-rollback`, an update may remove the reason for which the roll was needed.
                let cost = |daemon_sets| model.roll_cost(group_of, slot, (version, daemon_sets), to, 1);
                !moves_between
                    && cost(last) <= cost(&daemon_sets[from])
                    && may_stay
                    && model.is_change_legal(group_of, slot, (version, last), (version.rolled_to(to), last))
            };
            if phases[from].rolls[&to].iter().all(may_wait) {
                let waiting = phases[from].rolls.remove(&to).unwrap_or_default();
                phases[later].rolls.entry(to).or_default().extend(waiting);
            }
        }
    }
}

/// The version of a group before it is rolled to `to` in a phase.
fn version_before_roll(
    phases: &[Phase],
    phase: usize,
    group: usize,
    to: Minor,
    start: GroupVersion,
) -> GroupVersion {
    let earlier = phases[..=phase].iter().flat_map(|phase| &phase.rolls);
    let rolls = earlier.filter(|&(&other, groups)| other < to && groups.contains(&group));
    rolls
        .map(|(&other, _)| other)
        .max()
        .map_or(start, |last| start.rolled_to(last))
}
