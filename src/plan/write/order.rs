//! Puts the update of a kube-proxy that is too old before the rolls that would move away from it. To the search, a pair
//! that is four minors apart is as broken as one that is seven apart, but new nodes must start with that kube-proxy.

use std::collections::BTreeSet;

use super::batches::{MovesOfStep, Versions};
use crate::inventory::version::Minor;
use crate::plan::search::model::Model;

/// If the first of the remaining `steps` of a slot is a roll that would leave kube-proxies too far behind their kubelets,
/// moves the next update of each of their DaemonSets before it. `versions` are those before `steps`.
pub(super) fn move_overdue_updates_first(
    model: &Model<'_>,
    versions: &[Versions],
    steps: &mut [MovesOfStep],
) {
    let Some(MovesOfStep::Rolled { to, groups }) = steps.first() else {
        return;
    };
    if model.settings.updates_replace_nodes {
        return;
    }
    let mut outrun = daemon_sets_left_behind(model, versions, groups, *to);
    let mut roll = 0;
    for at in 1..steps.len() {
        if let MovesOfStep::Updated { to, daemon_set } = steps[at]
            && outrun.remove(&daemon_set)
            && stays_near_its_kubelets(model, versions, daemon_set, to, &steps[roll..at])
        {
            steps[roll..=at].rotate_right(1);
            roll += 1;
        }
    }
}

/// The DaemonSets with a pod that is too far behind its kubelet once these groups are rolled to `to`.
fn daemon_sets_left_behind(
    model: &Model<'_>,
    versions: &[Versions],
    groups: &[(usize, usize)],
    to: Minor,
) -> BTreeSet<(usize, usize)> {
    let mut outrun = BTreeSet::new();
    for &(subproblem, group) in groups {
        let now = &versions[subproblem];
        let classes = model.problem.subproblems[subproblem].groups[group].classes.iter();
        let moved = classes.filter(|class| Model::is_moved_by_roll(class, now.groups[group], to));
        for &(daemon_set, today) in moved.flat_map(|class| &class.profile.pods) {
            let proxy = now.daemon_sets[daemon_set].unwrap_or(today);
            if proxy < to && model.skew.is_proxy_too_far_from_kubelet(proxy, to) {
                outrun.insert((subproblem, daemon_set));
            }
        }
    }
    outrun
}

/// Whether a DaemonSet at `proxy` is near enough to all its kubelets, now and after each of the steps that it overtakes.
/// [`Model::is_change_legal`] would accept a pair that is too far apart already.
fn stays_near_its_kubelets(
    model: &Model<'_>,
    versions: &[Versions],
    (subproblem, daemon_set): (usize, usize),
    proxy: Minor,
    overtaken_steps: &[MovesOfStep],
) -> bool {
    let mut all = model.problem.subproblems[subproblem].groups.iter().enumerate();
    all.all(|(index, group)| {
        let now = versions[subproblem].groups[index];
        let later = overtaken_steps.iter().filter_map(|step| match step {
            MovesOfStep::Rolled { to, groups } if groups.contains(&(subproblem, index)) => {
                Some(now.rolled_to(*to))
            }
            _ => None,
        });
        let hosts =
            (group.classes.iter()).filter(|class| class.profile.pods.iter().any(|pod| pod.0 == daemon_set));
        hosts
            .flat_map(|class| {
                later
                    .clone()
                    .chain([now])
                    .filter_map(|at| Model::kubelet_minor(class, at))
            })
            .all(|kubelet| !model.skew.is_proxy_too_far_from_kubelet(proxy, kubelet))
    })
}
