//! The gate with which a step begins that takes the control plane to a new minor. A runbook is followed over days, so it
//! asks again before the one command that cannot be taken back.

use super::cluster::Cluster;
use crate::inventory::gap::{Gap, GapReason};
use crate::inventory::gaps;
use crate::plan::steps::Step;
use crate::platforms::{self, others};

/// Whether this step begins with the gate. `cluster` shows the beginning of the step.
pub(super) fn is_needed(cluster: &Cluster<'_>, step: &Step) -> bool {
    step.raises_minor() && !would_stop_the_plan(cluster, step)
}

/// Whether it would stop a reader who has done each earlier step.
fn would_stop_the_plan(cluster: &Cluster<'_>, step: &Step) -> bool {
    let inventory = cluster.inventory;
    // Only this step or a later one ends an upgrade that is under way, or cures a manager that is too new.
    let mut ahead = (inventory.instances.iter()).filter(|it| it.judged && it.effective() > Some(step.from));
    ahead.any(|it| platforms::chooser_of(it.component, inventory).is_none())
        // The reader is told to leave out the steps to odd minors.
        || others::is_tke(inventory)
        || leaves_older_hosts(cluster, step)
}

/// Whether the earlier steps upgrade only some control plane nodes, whose kubelets then suggest an older kube-apiserver.
fn leaves_older_hosts(cluster: &Cluster<'_>, step: &Step) -> bool {
    let inventory = cluster.inventory;
    let is_so_today = |gap: &Gap| matches!(gap.reason, GapReason::OlderHosts { .. });
    let hosts = || cluster.real().filter(|&node| cluster.node(node).has_apiserver);
    gaps::only_kubelets_show_hosts(inventory)
        && !inventory.gaps.iter().any(is_so_today)
        && hosts().any(|node| cluster.has_moved(node) && cluster.runs(node) == Some(step.from))
        && hosts().any(|node| !cluster.node(node).excluded && cluster.is_short_of(node, step.from))
}
