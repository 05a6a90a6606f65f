//! On kubeadm, which hosts get the command that switches their package repository, and which get an instruction.

use super::cluster::{SimulatedCluster, split_by_key};
use super::draft::TaskDraft;
use super::hosts::PackageManager;
use super::loops;
use super::model::Subject;
use super::script::RunbookWriter;
use crate::inventory::version::Minor;
use crate::platforms::kubeadm_packages::{SWITCH_APT, SWITCH_YUM};

/// The checkboxes that switch those of the `hosts` that can take a command: one for each package manager. The hosts are
/// recorded as switched.
pub(super) fn switch_drafts(
    cluster: &mut SimulatedCluster<'_>,
    script: &mut RunbookWriter,
    hosts: &[usize],
    to: Minor,
) -> Vec<TaskDraft> {
    // For an older minor than that of the control plane, the repository to replace is not that of the previous one.
    let is_reachable = |node: &usize| to == cluster.control_plane && cluster.node(*node).ready != Some(false);
    let mut hosts = needing_switch(cluster, hosts, to);
    hosts.retain(is_reachable);
    let mut drafts = Vec::new();
    for part in split_by_key(&hosts, |node| cluster.package_manager_of(node)) {
        let template = match cluster.package_manager_of(part[0]) {
            Some(PackageManager::Apt) => &SWITCH_APT,
            Some(PackageManager::Yum) => &SWITCH_YUM,
            None => continue,
        };
        let mut draft = TaskDraft::new(template, Subject::Cluster, to);
        draft.placeholders.push(("previous", to.older_by(1).to_string()));
        draft.hosts = Some(loops::hosts_for_shell_loop(cluster, script, &part));
        drafts.push(draft);
        cluster.switched.extend(part.into_iter().map(|node| (node, to)));
    }
    drafts
}

/// Those of the `hosts` that need the repository of this minor, and that no command so far gives it.
pub(super) fn needing_switch(cluster: &SimulatedCluster<'_>, hosts: &[usize], to: Minor) -> Vec<usize> {
    let needs_it = |&node: &usize| !cluster.is_patching && !cluster.switched.contains(&(node, to));
    hosts.iter().copied().filter(needs_it).collect()
}
