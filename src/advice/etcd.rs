//! etcd on kubeadm: the patch that must come before its next minor, and the checkbox that takes the image tag back. The
//! tag itself is not read, so a member below kubeadm's own minor of etcd is taken as evidence of it.

use std::collections::BTreeSet;

use super::cluster::Cluster;
use super::draft::TaskDraft;
use super::kubeadm;
use super::model::{Subject, Task};
use super::script::Script;
use crate::inventory::apiservers::Apiservers;
use crate::inventory::component::Component;
use crate::inventory::version::Minor;
use crate::inventory::{Instance, Node};
use crate::platforms::kubeadm_etcd::{
    CHOICE, EXPERIMENTAL_FLAGS, MEMBERS, PATCH_BEFORE, PATCH_BY_TAG, PATCH_FIRST, REMOVE_TAG, STEPS, Step,
};
use crate::platforms::{EtcdUpgrade, Row};

/// How the members of etcd can get the patch that a step needs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum EtcdPatchBy {
    /// By the image tag, and an upgrade to this minor, which all hosts run just before the step.
    TagBefore(Minor),
    /// By the image tag, in the step itself.
    TagInStep,
    /// By hand, as etcd's manual describes it, because this kubeadm may not start the older etcd.
    Hand(Minor),
    /// By the play of Kubespray for this minor, which runs just before the step.
    Kubespray(Minor),
}

/// The upgrades of etcd that a step brings while a member may lack the patch that must come first, each with the way to get
/// that patch.
pub(crate) type EtcdPatches = Vec<(&'static EtcdUpgrade, EtcdPatchBy)>;

/// The tasks of the `hosts` that run `kubeadm upgrade` from one minor to another, with the checkboxes for etcd before and
/// after them.
pub(super) fn tasks_with_etcd_checks(
    hosts: Vec<TaskDraft>,
    skips_a_host: bool,
    cluster: &mut Cluster<'_>,
    script: &mut Script,
    (from, to): (Minor, Minor),
) -> Vec<Task> {
    let earlier = cluster.last_kubeadm.replace(to);
    let (mut before, mut after) = (Vec::new(), None);
    for step in STEPS
        .iter()
        .filter(|it| it.is_installed_by(Some(to)) && !it.is_installed_by(earlier))
    {
        let takes_tag = step.can_keep_older_etcd(to);
        let may_have_tag = if may_lack_patch(cluster, step) {
            let mut preview = etcd_draft(step.preview, step, to);
            let by = match minor_of_all_hosts(cluster).map(|today| today.max(from)) {
                Some(before) if step.can_keep_older_etcd(before) => EtcdPatchBy::TagBefore(before),
                _ if takes_tag => EtcdPatchBy::TagInStep,
                _ => EtcdPatchBy::Hand(to),
            };
            if let EtcdPatchBy::TagBefore(minor) = by
                && is_seen_to_lack_patch(cluster, step)
            {
                preview.add_note(PATCH_BEFORE, [("before", minor.to_string())]);
            }
            preview
                .notes
                .push(if takes_tag { PATCH_BY_TAG } else { PATCH_FIRST });
            let has_choice = takes_tag || preview.notes.len() > 1;
            preview
                .words
                .push(("choice", if has_choice { CHOICE } else { "" }.to_owned()));
            cluster.etcd_patches.push((step.upgrade, by));
            before.push(preview);
            takes_tag
        } else if step.is_installed_by(oldest_apiserver_minor(cluster)) {
            // Without the tag of the earlier upgrade, only the hosts of this step would get the next minor of etcd.
            cluster.keeps_etcd_tag = runs_older_etcd_minor(cluster, step) && skips_a_host && takes_tag;
            cluster.keeps_etcd_tag
        } else {
            runs_older_etcd_minor(cluster, step)
        };
        after = may_have_tag.then(|| etcd_draft(&REMOVE_TAG, step, to)).or(after);
    }
    // A remedy for etcd runs `kubeadm upgrade` too, so what that command needs comes first.
    let mut tasks = hosts.first().map_or_default(|first| script.new_previews(first));
    let all = before.into_iter().chain(hosts).chain(after);
    tasks.extend(all.map(|draft| script.write_task_with_precautions(draft)));
    tasks
}

/// The checkbox for the tag of an earlier upgrade, unless a step still needs that tag. `cluster` shows the end of the plan.
pub(super) fn leftover_tag_task(cluster: &Cluster<'_>, script: &mut Script) -> Option<Task> {
    let step = STEPS
        .iter()
        .rfind(|it| it.is_installed_by(oldest_apiserver_minor(cluster)))?;
    let is_in_step =
        cluster.keeps_etcd_tag || cluster.last_kubeadm.is_some() && may_lack_patch(cluster, step);
    (kubeadm::manages_control_plane(cluster) && runs_older_etcd_minor(cluster, step) && !is_in_step)
        .then(|| script.write_task_with_precautions(etcd_draft(&REMOVE_TAG, step, cluster.control_plane)))
}

/// The check for etcd's experimental flags, if kubeadm takes the control plane `to` a minor whose etcd refuses them.
pub(super) fn experimental_flags_check(cluster: &Cluster<'_>, to: Minor) -> Option<&'static str> {
    (kubeadm::manages_control_plane(cluster) && to.number() >= EXPERIMENTAL_FLAGS.minor)
        .then_some(EXPERIMENTAL_FLAGS.text)
}

/// The conditions about etcd that templates may name, on any platform, each with whether it holds.
pub(super) fn template_conditions(cluster: &Cluster<'_>) -> [(&'static str, bool); 6] {
    let (inventory, pods) = (cluster.inventory, &cluster.inventory.details.static_pods);
    let oldest = pods
        .oldest_etcd()
        .filter(|_| pods.shows_all_etcd_versions(inventory));
    let [for_3_6, for_3_7] = STEPS.each_ref().map(|step| oldest >= Some(&step.upgrade.needs));
    let hosts = cluster
        .real_nodes()
        .filter(|&node| cluster.is_server(node))
        .count();
    [
        // Every control plane node has an etcd pod.
        (
            "etcd-pods",
            pods.shows_all_etcd_members(inventory) && !pods.etcd.is_empty(),
        ),
        // The number of members is certain only with `etcd-pods`.
        (
            "two-members",
            !pods.etcd.is_empty() && pods.etcd.len().max(hosts) == 2,
        ),
        (
            "past-etcd-3.5",
            oldest.is_some_and(|it| (it.major, it.minor) > (3, 5)),
        ),
        ("over-three-members", pods.etcd.len() > 3),
        ("ready-for-etcd-3.6", for_3_6),
        ("ready-for-etcd-3.7", for_3_7),
    ]
}

/// The minor of the oldest kube-apiserver today, which is the minor of kubeadm that has run on every host.
fn oldest_apiserver_minor(cluster: &Cluster<'_>) -> Option<Minor> {
    Apiservers::of(cluster.inventory).map(|it| it.lo)
}

/// The minor of the control plane today, if every host shows it and no other. Otherwise an upgrade to it could take one back.
fn minor_of_all_hosts(cluster: &Cluster<'_>) -> Option<Minor> {
    let instances = cluster.inventory.instances.iter();
    let instances = instances.filter(|it| it.component != Component::CloudControllerManager);
    let is_shown = |host: &Node| instances.clone().any(|it| it.node.as_ref() == Some(&host.name));
    let mut hosts = cluster.inventory.nodes.iter().filter(|it| it.has_apiserver);
    let minors: BTreeSet<_> = instances.clone().map(Instance::binary).collect();
    (*minors.first()?).filter(|_| minors.len() == 1 && hosts.all(is_shown))
}

fn is_seen_to_lack_patch(cluster: &Cluster<'_>, step: &Step) -> bool {
    let mut members = cluster.inventory.details.static_pods.etcd.iter();
    members.any(|it| {
        it.version
            .as_ref()
            .is_some_and(|own| step.upgrade.is_lacked_by(own))
    })
}

fn may_lack_patch(cluster: &Cluster<'_>, step: &Step) -> bool {
    let pods = &cluster.inventory.details.static_pods;
    !pods.shows_all_etcd_versions(cluster.inventory) || pods.oldest_etcd() < Some(&step.upgrade.needs)
}

/// Whether a member is seen to run an earlier minor of etcd.
fn runs_older_etcd_minor(cluster: &Cluster<'_>, step: &Step) -> bool {
    let (oldest, needs) = (
        cluster.inventory.details.static_pods.oldest_etcd(),
        &step.upgrade.needs,
    );
    oldest.is_some_and(|it| (it.major, it.minor) <= (needs.major, needs.minor))
}

fn etcd_draft(row: &'static Row, step: &Step, to: Minor) -> TaskDraft {
    TaskDraft {
        words: vec![("etcd", step.upgrade.needs.to_string())],
        ending: MEMBERS,
        ..TaskDraft::new(row, Subject::ControlPlane, to)
    }
}
