//! Completes a task with the code of the [`SpecialProcedure`] that its template names.

use super::cluster::SimulatedCluster;
use super::draft::TaskDraft;
use super::script::RunbookWriter;
use super::{cluster_api, fargate, k0s, kubespray, room, talos};
use crate::plan::steps::Step;
use crate::platforms::SpecialProcedure;

/// Adds the platform's own notes and placeholder values to the task of a control plane step, which also upgrades
/// `moved_nodes`. `cluster` shows the state before the step.
pub(super) fn add_platform_details_to_control_plane_task(
    draft: &mut TaskDraft,
    cluster: &mut SimulatedCluster<'_>,
    script: &mut RunbookWriter,
    step: &Step,
    moved_nodes: &[usize],
) {
    match draft.template.procedure {
        SpecialProcedure::ClusterApi => cluster_api::name_control_plane_object(draft, cluster, script),
        SpecialProcedure::K0s => {
            k0s::note_hosts_missed_by_earlier_upgrade(draft, cluster, script);
            k0s::note_too_new_workers(draft, (cluster, script), step, moved_nodes);
        }
        SpecialProcedure::ControlPlanePlay => {
            kubespray::note_etcd_upgrade(draft, cluster, step);
            room::warn_if_pods_have_nowhere_to_go(draft, cluster, script, moved_nodes);
        }
        SpecialProcedure::Talos => talos::prepare_talosctl_upgrade_k8s(draft, cluster, script, step.from),
        _ => {}
    }
}

/// Completes the task that repeats the command of an interrupted control plane step.
pub(super) fn add_platform_details_to_repeated_upgrade(
    draft: &mut TaskDraft,
    cluster: &mut SimulatedCluster<'_>,
    script: &mut RunbookWriter,
) {
    let to = draft.to;
    match draft.template.procedure {
        SpecialProcedure::K0s => k0s::note_hosts_missed_by_earlier_upgrade(draft, cluster, script),
        SpecialProcedure::Talos => talos::prepare_talosctl_upgrade_k8s(draft, cluster, script, to),
        _ => {}
    }
}

/// Adds the platform's own notes and placeholder values to the task for `upgraded_nodes`. `has_rollout_flag` is whether
/// `--rollout` chose them.
pub(super) fn add_platform_details_to_node_task(
    draft: &mut TaskDraft,
    cluster: &SimulatedCluster<'_>,
    script: &mut RunbookWriter,
    upgraded_nodes: &[usize],
    has_rollout_flag: bool,
) {
    match draft.template.procedure {
        SpecialProcedure::Fargate => {
            fargate::set_grep_patterns_for_nodes(draft, cluster, script, upgraded_nodes);
        }
        SpecialProcedure::K0s => k0s::note_hosts_missed_by_earlier_upgrade(draft, cluster, script),
        SpecialProcedure::ControlPlanePlay => {
            room::warn_if_pods_have_nowhere_to_go(draft, cluster, script, upgraded_nodes);
        }
        SpecialProcedure::WorkerPlay => {
            kubespray::limit_ansible_play_to_nodes(
                draft,
                (cluster, script),
                upgraded_nodes,
                has_rollout_flag,
            );
            room::warn_if_pods_have_nowhere_to_go(draft, cluster, script, upgraded_nodes);
        }
        _ => {}
    }
}

/// Adds the platform's own placeholder values to the task that updates only kube-proxy.
pub(super) fn add_platform_details_to_kube_proxy_task(draft: &mut TaskDraft, script: &mut RunbookWriter) {
    if draft.template.procedure == SpecialProcedure::Talos {
        talos::set_from_flag_to_installed_version(draft, script);
    }
}
