//! `k0sctl apply` takes all hosts in its file to one version, so repeating it does nothing for one that is not listed,
//! and too much for one that is far behind.

use std::collections::BTreeSet;

use super::cluster::Cluster;
use super::cordoned;
use super::draft::TaskDraft;
use super::script::Script;
use crate::inventory::component::Component;
use crate::inventory::version::Minor;
use crate::plan::steps::Step;
use crate::platforms::{Procedure, Row, k0s};
use crate::policy::goal::Running;

const MOST_HOST_NAMES: usize = 5;

/// The last minor whose workers read a ConfigMap `kubelet-config-…`: <https://github.com/k0sproject/k0s/commit/9d0a317b>
const KUBELET_CONFIG: Minor = Minor::new(25);

/// Names the controllers and workers that are behind the newest controller today, and those that would skip a minor.
pub(super) fn note_left_out_hosts(draft: &mut TaskDraft, cluster: &Cluster<'_>, script: &mut Script) {
    let inventory = cluster.inventory;
    let newest = Running::apiservers(inventory).map(|it| it.release).max();
    let Some(newest) = newest else {
        return;
    };
    let controllers = inventory.instances.iter().filter(|it| {
        it.component == Component::KubeApiserver
            && Running::instance(it, inventory).is_some_and(|own| own.release.is_below(newest))
    });
    let workers = cluster
        .judged_nodes()
        .filter(|&node| cluster.releases_today(node).any(|it| it.is_below(newest)));
    let hosts: BTreeSet<&String> = (controllers.filter_map(|it| it.node.as_ref()))
        .chain(workers.map(|node| &cluster.node(node).name))
        .collect();
    let behind = workers_that_would_skip(cluster, draft.to).map(|node| &cluster.node(node).name);
    for (note, word, hosts) in [
        (k0s::LEFT_OUT, "hosts", hosts),
        (k0s::SKIPS, "skipping", behind.collect()),
    ] {
        let names = hosts.iter().take(MOST_HOST_NAMES);
        let names: Vec<String> = names
            .map(|host| format!("`{}`", script.safe_name(host)))
            .collect();
        let others = if hosts.len() > MOST_HOST_NAMES {
            " and others"
        } else {
            ""
        };
        if !names.is_empty() {
            draft.add_note(note, [(word, names.join(", ") + others)]);
        }
    }
    let previous = draft.to.older_by(1);
    let needs_old_name =
        workers_that_would_skip(cluster, draft.to).any(|node| cluster.is_short_of(node, KUBELET_CONFIG));
    let old_name =
        (needs_old_name && previous > KUBELET_CONFIG).then(|| worker_config_map(KUBELET_CONFIG) + " or ");
    draft.words.extend([
        ("previous", previous.to_string()),
        (
            "config-maps",
            old_name.unwrap_or_default() + &worker_config_map(previous),
        ),
    ]);
}

/// Names the workers that are too new until this hop, if its command drains others before they could be uncordoned.
pub(super) fn note_too_new_workers(
    draft: &mut TaskDraft,
    (cluster, script): (&Cluster<'_>, &mut Script),
    step: &Step,
    moved: &[usize],
) {
    let too_new = cordoned::workers_too_new_until(cluster, step);
    let is_other_worker = |node: &usize| !cluster.is_server(*node) && !too_new.contains(node);
    if !too_new.is_empty() && moved.iter().any(is_other_worker) {
        draft.add_note(
            k0s::DRAINS_AT_ONCE,
            [("too-new", script.name_list(cluster, &too_new))],
        );
    }
}

/// Warns that a worker which the operator upgrades by hand, to a minor below the controllers', needs that minor's ConfigMap.
pub(super) fn warn_of_worker_config(draft: &mut TaskDraft, cluster: &Cluster<'_>) {
    if cluster.platform.procedure == Procedure::K0s
        && draft.row.is_by_host()
        && cluster.would_downgrade_control_plane(draft.to)
    {
        draft.warning = k0s::WORKER_CONFIG;
        draft.words.push(("config-maps", worker_config_map(draft.to)));
    }
}

/// The ConfigMap without which a worker of this minor and of the default profile does not start, as a Markdown code span.
fn worker_config_map(minor: Minor) -> String {
    let stem = if minor <= KUBELET_CONFIG {
        "kubelet"
    } else {
        "worker"
    };
    format!("`{stem}-config-default-{minor}`")
}

/// The workers that `k0sctl apply` would take to `to` by more than one minor, excluded ones too.
fn workers_that_would_skip(cluster: &Cluster<'_>, to: Minor) -> impl Iterator<Item = usize> {
    let own = cluster
        .real_nodes()
        .filter(|&node| cluster.upgrader(node).stranded.is_some());
    own.filter(move |&node| cluster.is_short_of(node, to.older_by(1)))
}

/// The row that mends kube-proxy, if repeating `k0sctl apply` would make a worker skip a minor for which the plan may have
/// steps. The plan has none in a patch, or for an excluded worker.
pub(super) fn row_if_repeating_skips(cluster: &Cluster<'_>, to: Minor) -> Option<&'static Row> {
    (!cluster.is_patching && workers_that_would_skip(cluster, to).any(|node| !cluster.node(node).excluded))
        .then_some(&k0s::UNPIN)
}
