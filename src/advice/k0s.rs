//! `k0sctl apply` takes all hosts in its file to one version, so repeating it does nothing for one that is not listed,
//! and too much for one that is far behind.

use std::collections::BTreeSet;

use super::cluster::SimulatedCluster;
use super::cordoned;
use super::draft::TaskDraft;
use super::script::RunbookWriter;
use crate::inventory::component::Component;
use crate::inventory::version::Minor;
use crate::plan::steps::Step;
use crate::platforms::{SpecialProcedure, TaskTemplate, k0s};
use crate::policy::goal::RunningVersion;

const MOST_HOST_NAMES: usize = 5;

/// The last minor whose workers read a ConfigMap `kubelet-config-…`: <https://github.com/k0sproject/k0s/commit/9d0a317b>
const KUBELET_CONFIG: Minor = Minor::new(25);

/// Adds notes that name the controllers and workers that are behind the newest controller today, and the workers that would
/// skip a minor.
pub(super) fn note_hosts_missed_by_earlier_upgrade(
    draft: &mut TaskDraft,
    cluster: &SimulatedCluster<'_>,
    script: &mut RunbookWriter,
) {
    let inventory = cluster.inventory;
    let newest = RunningVersion::of_each_apiserver(inventory)
        .map(|it| it.release)
        .max();
    let Some(newest) = newest else {
        return;
    };
    let controllers = inventory.instances.iter().filter(|it| {
        it.component == Component::KubeApiserver
            && RunningVersion::of_control_plane_instance(it, inventory)
                .is_some_and(|own| own.release.is_below(newest))
    });
    let workers = cluster
        .non_excluded_real_nodes()
        .filter(|&node| cluster.node_releases_today(node).any(|it| it.is_below(newest)));
    let hosts: BTreeSet<&String> = (controllers.filter_map(|it| it.node.as_ref()))
        .chain(workers.map(|node| &cluster.node(node).name))
        .collect();
    let behind = workers_that_would_skip_a_minor(cluster, draft.to).map(|node| &cluster.node(node).name);
    for (note, word, hosts) in [
        (k0s::LEFT_OUT, "hosts", hosts),
        (k0s::SKIPS, "skipping", behind.collect()),
    ] {
        let names = hosts.iter().take(MOST_HOST_NAMES);
        let names: Vec<String> = names
            .map(|host| format!("`{}`", script.name_as_shell_word(host)))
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
    let needs_old_name = workers_that_would_skip_a_minor(cluster, draft.to)
        .any(|node| cluster.node_has_not_reached(node, KUBELET_CONFIG));
    let old_name =
        (needs_old_name && previous > KUBELET_CONFIG).then(|| worker_config_map(KUBELET_CONFIG) + " or ");
    draft.placeholders.extend([
        ("previous", previous.to_string()),
        (
            "config-maps",
            old_name.unwrap_or_default() + &worker_config_map(previous),
        ),
    ]);
}

/// Adds a note that names the workers that are newer than the control plane until this step, if k0sctl drains other workers
/// before those could be uncordoned.
pub(super) fn note_too_new_workers(
    draft: &mut TaskDraft,
    (cluster, script): (&SimulatedCluster<'_>, &mut RunbookWriter),
    step: &Step,
    moved_nodes: &[usize],
) {
    let too_new = cordoned::workers_no_longer_too_new_after(cluster, step);
    let is_other_worker = |node: &usize| !cluster.is_server(*node) && !too_new.contains(node);
    if !too_new.is_empty() && moved_nodes.iter().any(is_other_worker) {
        draft.add_note(
            k0s::DRAINS_AT_ONCE,
            [("too-new", script.node_names_as_markdown(cluster, &too_new))],
        );
    }
}

/// Warns that a worker which the operator upgrades by hand, to a minor below the controllers', needs that minor's ConfigMap.
pub(super) fn warn_that_worker_needs_config_map(draft: &mut TaskDraft, cluster: &SimulatedCluster<'_>) {
    if cluster.platform.procedure == SpecialProcedure::K0s
        && draft.template.runs_node_by_node()
        && cluster.would_downgrade_control_plane(draft.to)
    {
        draft.warning = k0s::WORKER_CONFIG;
        draft
            .placeholders
            .push(("config-maps", worker_config_map(draft.to)));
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
fn workers_that_would_skip_a_minor(cluster: &SimulatedCluster<'_>, to: Minor) -> impl Iterator<Item = usize> {
    let own = cluster
        .non_virtual_nodes()
        .filter(|&node| cluster.upgrader(node).stranded.is_some());
    own.filter(move |&node| cluster.node_has_not_reached(node, to.older_by(1)))
}

/// The template for updating only kube-proxy, if repeating `k0sctl apply` would make a worker skip a minor for which the
/// plan may have steps. The plan has none if it changes only the patch, or for an excluded worker.
pub(super) fn kube_proxy_template_if_apply_skips_minor(
    cluster: &SimulatedCluster<'_>,
    to: Minor,
) -> Option<&'static TaskTemplate> {
    (!cluster.is_patching
        && workers_that_would_skip_a_minor(cluster, to).any(|node| !cluster.node(node).excluded))
    .then_some(&k0s::UNPIN)
}
