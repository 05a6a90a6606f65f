//! What the plays of Kubespray need besides their templates: the hosts of `--limit`, the patch of etcd, and what the last
//! play leaves.

use super::cluster::SimulatedCluster;
use super::draft::TaskDraft;
use super::model::EtcdPatchBy;
use super::script::RunbookWriter;
use super::shell;
use crate::inventory::gap::{Gap, GapReason};
use crate::inventory::read_gap::Resource;
use crate::plan::steps::Step;
use crate::platforms::{SpecialProcedure, kubespray};
use crate::run_flags::Flag;

/// Sets Ansible's `--limit` to these workers, and warns of those that would skip a minor. The limit names the group of all
/// workers only if that is known to hold no other node.
pub(super) fn limit_ansible_play_to_nodes(
    draft: &mut TaskDraft,
    (cluster, script): (&SimulatedCluster<'_>, &mut RunbookWriter),
    nodes: &[usize],
    has_rollout_flag: bool,
) {
    let mut skipping = nodes.to_vec();
    skipping.retain(|&node| {
        cluster
            .node_minor_after_steps(node)
            .is_some_and(|own| own.next() < draft.to)
    });
    if !skipping.is_empty() {
        draft.add_note(
            kubespray::SKIPS_RELEASE,
            [("skipping", script.node_names_as_markdown(cluster, &skipping))],
        );
    }
    let workers = cluster
        .non_virtual_nodes()
        .filter(|&node| !cluster.node(node).is_control_plane_or_etcd_host());
    let may_lack_node =
        |gap: &Gap| matches!(&gap.reason, GapReason::Read(it) if it.may_lack_any_object_of(Resource::Nodes));
    let may_have_others = has_rollout_flag
        || script.access.flags.has(Flag::Exclude)
        || cluster.inventory.gaps.iter().any(may_lack_node);
    if workers.count() == nodes.len() && !may_have_others {
        draft
            .placeholders
            .push(("limit", kubespray::ALL_WORKERS.to_owned()));
    } else {
        let names = nodes
            .iter()
            .map(|&node| script.name_as_shell_word(&cluster.node(node).name));
        draft.add_note(kubespray::NAMES, [("limit", shell::comma_list(names))]);
    }
}

/// The reminder to run a play for a worker, for the end of a runbook whose last play is for the control plane.
pub(super) fn reminder_to_run_worker_play(script: &RunbookWriter) -> Option<&'static str> {
    let mut procedures = script.templates.iter().map(|template| template.procedure);
    let last = procedures.rfind(|it| {
        matches!(
            it,
            SpecialProcedure::ControlPlanePlay | SpecialProcedure::WorkerPlay
        )
    })?;
    (last == SpecialProcedure::ControlPlanePlay).then_some(kubespray::KUBE_PROXY_LEFT)
}

/// Records the upgrade of etcd, if this control plane upgrade brings etcd's next minor. The risk checks cover the members
/// that run as pods, and other members get a note in the task.
pub(super) fn note_etcd_upgrade(
    draft: &mut TaskDraft,
    cluster: &mut SimulatedCluster<'_>,
    control_plane_step: &Step,
) {
    let (minor, upgrade) = kubespray::ETCD;
    if control_plane_step.from.number() < minor && minor <= control_plane_step.to.number() {
        cluster
            .etcd_patches
            .push((upgrade, EtcdPatchBy::Kubespray(control_plane_step.from)));
        let pods = &cluster.inventory.details.static_pods;
        let is_unseen = !pods.shows_all_etcd_versions(cluster.inventory);
        draft.notes.extend(is_unseen.then_some(kubespray::UNSEEN_ETCD));
        draft
            .notes
            .extend(pods.etcd.is_empty().then_some(kubespray::STOPS_ETCD));
    }
}
