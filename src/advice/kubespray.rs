//! What the plays of Kubespray need besides their rows: the hosts of `--limit`, the patch of etcd, and what the last play
//! leaves.

use super::cluster::Cluster;
use super::draft::TaskDraft;
use super::etcd::EtcdPatchBy;
use super::script::Script;
use super::shell;
use crate::inventory::gap::{Gap, GapReason};
use crate::inventory::read_gap::Resource;
use crate::plan::steps::Step;
use crate::platforms::{Procedure, kubespray};
use crate::run_flags::Flag;

/// Limits the play to these workers, and names those that it takes over more than one minor. Their group stands for them
/// only if it is known to hold no other.
pub(super) fn limit_ansible_play_to_nodes(
    draft: &mut TaskDraft,
    (cluster, script): (&Cluster<'_>, &mut Script),
    nodes: &[usize],
    has_rollout: bool,
) {
    let mut skipping = nodes.to_vec();
    skipping.retain(|&node| {
        cluster
            .minor_of_node(node)
            .is_some_and(|own| own.next() < draft.to)
    });
    if !skipping.is_empty() {
        draft.add_note(
            kubespray::SKIPS_RELEASE,
            [("skipping", script.name_list(cluster, &skipping))],
        );
    }
    let workers = cluster
        .real_nodes()
        .filter(|&node| !cluster.node(node).is_server());
    let may_lack_node =
        |gap: &Gap| matches!(&gap.reason, GapReason::Read(it) if it.may_lack(Resource::Nodes));
    let may_have_others = has_rollout
        || script.access.flags.has(Flag::Exclude)
        || cluster.inventory.gaps.iter().any(may_lack_node);
    if workers.count() == nodes.len() && !may_have_others {
        draft.words.push(("limit", kubespray::ALL_WORKERS.to_owned()));
    } else {
        let names = nodes
            .iter()
            .map(|&node| script.safe_name(&cluster.node(node).name));
        draft.add_note(kubespray::NAMES, [("limit", shell::comma_list(names))]);
    }
}

/// The reminder to run a play for a worker, for the end of a runbook whose last play is for the control plane.
pub(super) fn last_play_reminder(script: &Script) -> Option<&'static str> {
    let mut procedures = script.rows.iter().map(|row| row.procedure);
    let last = procedures.rfind(|it| matches!(it, Procedure::ControlPlanePlay | Procedure::WorkerPlay))?;
    (last == Procedure::ControlPlanePlay).then_some(kubespray::KUBE_PROXY_LEFT)
}

/// Records the upgrade of etcd if this hop brings its next minor. A risk covers the members that run as pods, and other
/// members get a note.
pub(super) fn note_etcd_upgrade(draft: &mut TaskDraft, cluster: &mut Cluster<'_>, hop: &Step) {
    let (minor, upgrade) = kubespray::ETCD;
    if hop.from.number() < minor && minor <= hop.to.number() {
        cluster
            .etcd_patches
            .push((upgrade, EtcdPatchBy::Kubespray(hop.from)));
        let pods = &cluster.inventory.details.static_pods;
        let is_unseen = !pods.shows_all_etcd_versions(cluster.inventory);
        draft.notes.extend(is_unseen.then_some(kubespray::UNSEEN_ETCD));
        draft
            .notes
            .extend(pods.etcd.is_empty().then_some(kubespray::STOPS_ETCD));
    }
}
