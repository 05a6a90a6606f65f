//! Puts the update of a kube-proxy that is too old before the rolls that would move away from it. To the search, a pair
//! that is four minors apart is as broken as one that is seven apart, but new nodes must start with that kube-proxy.

use std::collections::BTreeSet;

use super::batches::{SubproblemVersions, UpgradesOfStep};
use crate::inventory::version::Minor;
use crate::plan::search::model::UpgradeModel;

/// If the first of `steps` is a node upgrade that would leave kube-proxies too far behind their kubelets, moves the next
/// update of each of their DaemonSets before it. `steps` are those left before the next control plane upgrade, and
/// `versions` is the state before them.
pub(super) fn move_overdue_proxy_updates_first(
    model: &UpgradeModel<'_>,
    versions: &[SubproblemVersions],
    steps: &mut [UpgradesOfStep],
) {
    let Some(UpgradesOfStep::Rolled { to, groups }) = steps.first() else {
        return;
    };
    if model.settings.updates_replace_nodes {
        return;
    }
    let mut outrun = daemon_sets_too_old_after_node_upgrade(model, versions, groups, *to);
    let mut roll = 0;
    for at in 1..steps.len() {
        if let UpgradesOfStep::Updated { to, daemon_set } = steps[at]
            && outrun.remove(&daemon_set)
            && daemon_set_stays_within_kubelet_skew(model, versions, daemon_set, to, &steps[roll..at])
        {
            steps[roll..=at].rotate_right(1);
            roll += 1;
        }
    }
}

/// The kube-proxy DaemonSets with a pod that is too far behind its kubelet once these node groups are upgraded to
/// `new_kubelet_minor`. Each pair holds the index of an independent part of the cluster, and the index of a node group or
/// DaemonSet within it.
fn daemon_sets_too_old_after_node_upgrade(
    model: &UpgradeModel<'_>,
    versions: &[SubproblemVersions],
    subproblem_and_group_indexes: &[(usize, usize)],
    new_kubelet_minor: Minor,
) -> BTreeSet<(usize, usize)> {
    let mut outrun = BTreeSet::new();
    for &(subproblem, group) in subproblem_and_group_indexes {
        let now = &versions[subproblem];
        let classes = model.problem.subproblems[subproblem].groups[group].classes.iter();
        let moved = classes.filter(|class| {
            UpgradeModel::is_class_changed_by_upgrade(class, now.groups[group], new_kubelet_minor)
        });
        for &(daemon_set, today) in moved.flat_map(|class| &class.profile.pods) {
            let proxy = now.daemon_sets[daemon_set].unwrap_or(today);
            if proxy < new_kubelet_minor && model.skew.is_proxy_too_far_from_kubelet(proxy, new_kubelet_minor)
            {
                outrun.insert((subproblem, daemon_set));
            }
        }
    }
    outrun
}

/// Whether a kube-proxy DaemonSet at `new_proxy_minor` is within the skew limit of all its kubelets, now and after each
/// of `steps_to_run_after_update`. It is stricter than [`UpgradeModel::change_breaks_no_new_rule`], which accepts a
/// kubelet and kube-proxy that are too far apart already.
fn daemon_set_stays_within_kubelet_skew(
    model: &UpgradeModel<'_>,
    versions: &[SubproblemVersions],
    (subproblem_index, daemon_set_index): (usize, usize),
    new_proxy_minor: Minor,
    steps_to_run_after_update: &[UpgradesOfStep],
) -> bool {
    let mut all = model.problem.subproblems[subproblem_index]
        .groups
        .iter()
        .enumerate();
    all.all(|(index, group)| {
        let now = versions[subproblem_index].groups[index];
        let later = steps_to_run_after_update.iter().filter_map(|step| match step {
            UpgradesOfStep::Rolled { to, groups } if groups.contains(&(subproblem_index, index)) => {
                Some(now.upgraded_to(*to))
            }
            _ => None,
        });
        let hosts = (group.classes.iter())
            .filter(|class| class.profile.pods.iter().any(|pod| pod.0 == daemon_set_index));
        hosts
            .flat_map(|class| {
                later
                    .clone()
                    .chain([now])
                    .filter_map(|at| UpgradeModel::kubelet_minor(class, at))
            })
            .all(|kubelet| !model.skew.is_proxy_too_far_from_kubelet(new_proxy_minor, kubelet))
    })
}
