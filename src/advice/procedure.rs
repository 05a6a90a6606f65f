//! Completes a task with the code of the [`Procedure`] that its row names.

use super::cluster::Cluster;
use super::draft::TaskDraft;
use super::script::Script;
use super::{cluster_api, fargate, k0s, kubespray, nodes, talos};
use crate::plan::steps::Step;
use crate::platforms::Procedure;

/// Completes the task that takes the control plane and the `moved` nodes through `step`. `cluster` shows the state before it.
pub(super) fn add_platform_details_to_hop(
    draft: &mut TaskDraft,
    cluster: &mut Cluster<'_>,
    script: &mut Script,
    step: &Step,
    moved: &[usize],
) {
    match draft.row.procedure {
        Procedure::ClusterApi => cluster_api::name_control_plane_object(draft, cluster, script),
        Procedure::K0s => {
            k0s::note_left_out_hosts(draft, cluster, script);
            k0s::note_too_new_workers(draft, (cluster, script), step, moved);
        }
        Procedure::ControlPlanePlay => {
            kubespray::note_etcd_upgrade(draft, cluster, step);
            nodes::note_workers_without_room(draft, cluster, script, moved);
        }
        Procedure::Talos => talos::prepare_upgrade_k8s(draft, cluster, script, step.from),
        _ => {}
    }
}

/// Completes the task that repeats the command of an interrupted control plane step.
pub(super) fn add_platform_details_to_repeated_hop(
    draft: &mut TaskDraft,
    cluster: &mut Cluster<'_>,
    script: &mut Script,
) {
    let to = draft.to;
    match draft.row.procedure {
        Procedure::K0s => k0s::note_left_out_hosts(draft, cluster, script),
        Procedure::Talos => talos::prepare_upgrade_k8s(draft, cluster, script, to),
        _ => {}
    }
}

/// Completes the task that upgrades `moving` nodes. `has_rollout` is whether a rollout list chose them.
pub(super) fn add_platform_details_to_node_task(
    draft: &mut TaskDraft,
    cluster: &Cluster<'_>,
    script: &mut Script,
    moving: &[usize],
    has_rollout: bool,
) {
    match draft.row.procedure {
        Procedure::Fargate => fargate::add_node_patterns(draft, cluster, script, moving),
        Procedure::K0s => k0s::note_left_out_hosts(draft, cluster, script),
        Procedure::ControlPlanePlay => nodes::note_workers_without_room(draft, cluster, script, moving),
        Procedure::WorkerPlay => {
            kubespray::limit_ansible_play_to_nodes(draft, (cluster, script), moving, has_rollout);
            nodes::note_workers_without_room(draft, cluster, script, moving);
        }
        _ => {}
    }
}

/// Completes the task that updates only kube-proxy.
pub(super) fn add_platform_details_to_kube_proxy_task(draft: &mut TaskDraft, script: &mut Script) {
    if draft.row.procedure == Procedure::Talos {
        talos::start_from_target(draft, script);
    }
}
