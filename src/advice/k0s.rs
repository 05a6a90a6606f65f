//! `k0sctl apply` takes all hosts in its file to one version, so repeating it does nothing for one that is not listed,
//! and too much for one that is far behind.

use std::collections::BTreeSet;

use super::cluster::Cluster;
use super::draft::Draft;
use super::script::Script;
use crate::inventory::component::Component;
use crate::inventory::version::Minor;
use crate::platforms::k0s;
use crate::policy::goal::Running;

const NAMES: usize = 5;

/// Names the controllers and workers that are behind the newest controller today.
pub(super) fn name_left_out(draft: &mut Draft, cluster: &Cluster<'_>, script: &mut Script) {
    let inventory = cluster.inventory;
    let newest = Running::apiservers(inventory).map(|it| it.release).max();
    let Some(newest) = newest.filter(|_| *draft.row == k0s::APPLY) else {
        return;
    };
    let controllers = inventory.instances.iter().filter(|it| {
        it.component == Component::KubeApiserver
            && Running::instance(it, inventory).is_some_and(|own| own.release.is_below(newest))
    });
    let workers = cluster
        .judged()
        .filter(|&node| cluster.releases(node).any(|it| it.is_below(newest)));
    let hosts: BTreeSet<&String> = (controllers.filter_map(|it| it.node.as_ref()))
        .chain(workers.map(|node| &cluster.node(node).name))
        .collect();
    let names: Vec<String> = hosts
        .iter()
        .take(NAMES)
        .map(|host| format!("`{}`", script.name(host)))
        .collect();
    let others = if hosts.len() > NAMES { " and others" } else { "" };
    if !names.is_empty() {
        draft.note(k0s::LEFT_OUT, [("hosts", names.join(", ") + others)]);
    }
}

/// Whether it would take a worker to `to` by more than one minor. A patch has no steps that could prevent that.
pub(super) fn would_skip_a_minor(cluster: &Cluster<'_>, to: Minor) -> bool {
    let is_stranded =
        |node| cluster.manager(node).stranded.is_some() && cluster.is_short_of(node, to.older_by(1));
    !cluster.is_patching && cluster.judged().any(is_stranded)
}
