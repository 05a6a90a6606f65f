//! The preflight check, with which a step begins that takes the control plane to a new minor version. A runbook is followed
//! over days, so it asks again before the one command that cannot be taken back.

use super::cluster::SimulatedCluster;
use crate::inventory::gap::{Gap, GapReason};
use crate::inventory::gaps;
use crate::inventory::version::Minor;
use crate::plan::steps::Step;
use crate::platforms::{self, others};

/// Whether a control plane upgrade begins with the check `kubectl skew --preflight`, or why it does not.
pub(super) enum Preflight {
    /// The step begins with the preflight check for an upgrade to this minor version.
    Check(Minor),
    /// The step has no preflight check, because the check would fail even for an operator who has done each earlier step.
    /// The text says why.
    Omitted(String),
}

impl Preflight {
    /// The preflight check of this step, or why it has none. `None` unless the step takes the control plane to a new minor
    /// version. `cluster` shows the state before the step.
    pub(super) fn for_control_plane_upgrade(cluster: &SimulatedCluster<'_>, step: &Step) -> Option<Self> {
        let own =
            || why_preflight_would_wrongly_fail(cluster, step).map_or(Self::Check(step.to), Self::Omitted);
        step.raises_apiserver_minor().then(own)
    }
}

/// Why the preflight check of this step could fail even for an operator who has done each earlier step, as the words after
/// "because".
fn why_preflight_would_wrongly_fail(cluster: &SimulatedCluster<'_>, step: &Step) -> Option<String> {
    let inventory = cluster.inventory;
    // Only this step or a later one ends an upgrade that is under way, or cures a manager that is too new.
    let ahead = (inventory.instances.iter())
        .filter(|it| {
            it.judged && platforms::as_platform_chosen_cloud_manager(it.component, inventory).is_none()
        })
        .filter_map(|it| Some((it.component, it.effective().filter(|own| *own > step.from)?)));
    if let Some((component, minor)) = ahead.min() {
        Some(format!(
            "a {component} already runs {minor}, and the check can fail until the rest of the control plane does"
        ))
    } else if others::is_tke(inventory) {
        Some("the check would fail for the odd minor versions, which you leave out on TKE".to_owned())
    } else {
        earlier_steps_leave_server_kubelets_mixed(cluster, step).then(|| {
            "the check would take the older kubelets of some control plane nodes for an older kube-apiserver".to_owned()
        })
    }
}

/// Whether the earlier steps upgrade only some control plane nodes, whose kubelets then suggest an older kube-apiserver.
fn earlier_steps_leave_server_kubelets_mixed(cluster: &SimulatedCluster<'_>, step: &Step) -> bool {
    let inventory = cluster.inventory;
    let is_so_today = |gap: &Gap| matches!(gap.reason, GapReason::OlderHosts { .. });
    let hosts = || {
        cluster
            .non_virtual_nodes()
            .filter(|&node| cluster.node(node).has_apiserver)
    };
    gaps::only_kubelets_show_control_plane_versions(inventory)
        && !inventory.gaps.iter().any(is_so_today)
        && hosts().any(|node| {
            cluster.has_changed_version(node) && cluster.node_minor_after_steps(node) == Some(step.from)
        })
        && hosts().any(|node| !cluster.node(node).excluded && cluster.node_has_not_reached(node, step.from))
}
