//! etcd on kubeadm: the patch that must come before its next minor, and the checkbox that takes the image tag back. The
//! tag itself is not read, so a member below kubeadm's own minor of etcd is taken as evidence of it.

use std::collections::BTreeSet;

use super::cluster::SimulatedCluster;
use super::draft::TaskDraft;
use super::kubeadm;
use super::model::{EtcdPatchBy, Subject, Task};
use super::script::RunbookWriter;
use crate::inventory::apiservers::Apiservers;
use crate::inventory::component::Component;
use crate::inventory::version::Minor;
use crate::inventory::{Instance, Node};
use crate::platforms::TaskTemplate;
use crate::platforms::kubeadm_etcd::{
    CHOICE, EXPERIMENTAL_FLAGS, KubeadmEtcdUpgrade, MEMBERS, PATCH_BEFORE, PATCH_BY_TAG, PATCH_FIRST,
    REMOVE_TAG, STEPS,
};

/// Writes the tasks that run `kubeadm upgrade` on each control plane node (`host_drafts`), with the checkboxes for etcd's
/// version before and after them.
pub(super) fn tasks_with_etcd_checks(
    host_drafts: Vec<TaskDraft>,
    step_omits_control_plane_node: bool,
    cluster: &mut SimulatedCluster<'_>,
    script: &mut RunbookWriter,
    (from, to): (Minor, Minor),
) -> Vec<Task> {
    let earlier = cluster.last_kubeadm.replace(to);
    let (mut before, mut after) = (Vec::new(), None);
    for step in STEPS
        .iter()
        .filter(|it| it.is_installed_by(Some(to)) && !it.is_installed_by(earlier))
    {
        let takes_tag = step.can_keep_older_etcd(to);
        let may_have_tag = if etcd_may_lack_required_patch(cluster, step) {
            let mut preview = etcd_checkbox_draft(step.preview, step, to);
            let by = match uniform_control_plane_minor(cluster).map(|today| today.max(from)) {
                Some(before) if step.can_keep_older_etcd(before) => EtcdPatchBy::TagBefore(before),
                _ if takes_tag => EtcdPatchBy::TagInStep,
                _ => EtcdPatchBy::Hand(to),
            };
            if let EtcdPatchBy::TagBefore(minor) = by
                && etcd_is_known_to_lack_required_patch(cluster, step)
            {
                preview.add_note(PATCH_BEFORE, [("before", minor.to_string())]);
            }
            preview
                .notes
                .push(if takes_tag { PATCH_BY_TAG } else { PATCH_FIRST });
            let has_choice = takes_tag || preview.notes.len() > 1;
            preview
                .placeholders
                .push(("choice", if has_choice { CHOICE } else { "" }.to_owned()));
            cluster.etcd_patches.push((step.upgrade, by));
            before.push(preview);
            takes_tag
        } else if step.is_installed_by(oldest_apiserver_minor(cluster)) {
            // Without the tag of the earlier upgrade, only the hosts of this step would get the next minor of etcd.
            cluster.keeps_etcd_tag =
                etcd_member_still_needs_upgrade(cluster, step) && step_omits_control_plane_node && takes_tag;
            cluster.keeps_etcd_tag
        } else {
            etcd_member_still_needs_upgrade(cluster, step)
        };
        after = may_have_tag
            .then(|| etcd_checkbox_draft(&REMOVE_TAG, step, to))
            .or(after);
    }
    // A remedy for etcd runs `kubeadm upgrade` too, so what that command needs comes first.
    let mut tasks = host_drafts
        .first()
        .map_or_default(|first| script.previews_not_yet_written(first));
    let all = before.into_iter().chain(host_drafts).chain(after);
    tasks.extend(all.map(|draft| script.write_task_with_precautions(draft)));
    tasks
}

/// The checkbox that removes the `etcd.local.imageTag` of an earlier upgrade, unless a step still needs that tag. `cluster`
/// shows the end of the plan.
pub(super) fn remove_leftover_etcd_image_tag_task(
    cluster: &SimulatedCluster<'_>,
    script: &mut RunbookWriter,
) -> Option<Task> {
    let step = STEPS
        .iter()
        .rfind(|it| it.is_installed_by(oldest_apiserver_minor(cluster)))?;
    let is_in_step = cluster.keeps_etcd_tag
        || cluster.last_kubeadm.is_some() && etcd_may_lack_required_patch(cluster, step);
    (kubeadm::manages_control_plane(cluster) && etcd_member_still_needs_upgrade(cluster, step) && !is_in_step)
        .then(|| {
            script.write_task_with_precautions(etcd_checkbox_draft(&REMOVE_TAG, step, cluster.control_plane))
        })
}

/// The check for etcd's experimental flags, if kubeadm takes the control plane `to` a minor whose etcd refuses them.
pub(super) fn experimental_flags_check(cluster: &SimulatedCluster<'_>, to: Minor) -> Option<&'static str> {
    (kubeadm::manages_control_plane(cluster) && to.number() >= EXPERIMENTAL_FLAGS.minor)
        .then_some(EXPERIMENTAL_FLAGS.text)
}

/// The minor of the oldest kube-apiserver today, which is the minor of kubeadm that has run on every host.
fn oldest_apiserver_minor(cluster: &SimulatedCluster<'_>) -> Option<Minor> {
    Apiservers::of(cluster.inventory).map(|it| it.lo)
}

/// The minor of the control plane today, if every control plane node shows it and no other. Otherwise `kubeadm upgrade` to
/// it could downgrade one of them.
fn uniform_control_plane_minor(cluster: &SimulatedCluster<'_>) -> Option<Minor> {
    let instances = cluster.inventory.instances.iter();
    let instances = instances.filter(|it| it.component != Component::CloudControllerManager);
    let is_shown = |host: &Node| instances.clone().any(|it| it.node.as_ref() == Some(&host.name));
    let mut hosts = cluster.inventory.nodes.iter().filter(|it| it.has_apiserver);
    let minors: BTreeSet<_> = instances.clone().map(Instance::binary).collect();
    (*minors.first()?).filter(|_| minors.len() == 1 && hosts.all(is_shown))
}

fn etcd_is_known_to_lack_required_patch(
    cluster: &SimulatedCluster<'_>,
    etcd_upgrade: &KubeadmEtcdUpgrade,
) -> bool {
    let mut members = cluster.inventory.details.static_pods.etcd.iter();
    members.any(|it| {
        it.version
            .as_ref()
            .is_some_and(|own| etcd_upgrade.upgrade.needs_newer_patch_than(own))
    })
}

fn etcd_may_lack_required_patch(cluster: &SimulatedCluster<'_>, etcd_upgrade: &KubeadmEtcdUpgrade) -> bool {
    let pods = &cluster.inventory.details.static_pods;
    !pods.shows_all_etcd_versions(cluster.inventory)
        || pods.oldest_etcd_version() < Some(&etcd_upgrade.upgrade.needs)
}

/// Whether a member of etcd is known to run an older minor than the one that this upgrade of etcd installs.
fn etcd_member_still_needs_upgrade(
    cluster: &SimulatedCluster<'_>,
    etcd_upgrade: &KubeadmEtcdUpgrade,
) -> bool {
    let (oldest, needs) = (
        cluster.inventory.details.static_pods.oldest_etcd_version(),
        &etcd_upgrade.upgrade.needs,
    );
    oldest.is_some_and(|it| (it.major, it.minor) <= (needs.major, needs.minor))
}

fn etcd_checkbox_draft(
    template: &'static TaskTemplate,
    etcd_upgrade: &KubeadmEtcdUpgrade,
    to: Minor,
) -> TaskDraft {
    TaskDraft {
        placeholders: vec![("etcd", etcd_upgrade.upgrade.needs.to_string())],
        ending: MEMBERS,
        ..TaskDraft::new(template, Subject::ControlPlane, to)
    }
}
