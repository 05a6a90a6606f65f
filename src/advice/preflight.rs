//! The preflight check, with which a step begins that takes the control plane to a new minor version. A runbook is followed
//! over days, so it asks again before the one command that cannot be taken back.

use super::cluster::Cluster;
use crate::inventory::gap::{Gap, GapReason};
use crate::inventory::gaps;
use crate::inventory::version::Minor;
use crate::plan::steps::Step;
use crate::platforms::{self, others};

/// How a control plane upgrade begins.
pub(super) enum Preflight {
    /// The step begins with the check for this minor version.
    Check(Minor),
    /// The step has no check, because that would stop a reader who has done each earlier step. The text says why.
    Omitted(String),
}

impl Preflight {
    /// The preflight check of this step, or why it has none. `None` unless the step takes the control plane to a new minor
    /// version. `cluster` shows the state before the step.
    pub(super) fn of(cluster: &Cluster<'_>, step: &Step) -> Option<Self> {
        let own = || why_it_would_stop(cluster, step).map_or(Self::Check(step.to), Self::Omitted);
        step.raises_minor().then(own)
    }
}

/// Why the check could stop a reader who has done each earlier step, as the words after "because".
fn why_it_would_stop(cluster: &Cluster<'_>, step: &Step) -> Option<String> {
    let inventory = cluster.inventory;
    // Only this step or a later one ends an upgrade that is under way, or cures a manager that is too new.
    let ahead = (inventory.instances.iter())
        .filter(|it| {
            it.judged && platforms::terms_if_platform_chooses_version(it.component, inventory).is_none()
        })
        .filter_map(|it| Some((it.component, it.effective().filter(|own| *own > step.from)?)));
    if let Some((component, minor)) = ahead.min() {
        Some(format!(
            "a {component} already runs {minor}, and the check can fail until the rest of the control plane does"
        ))
    } else if others::is_tke(inventory) {
        Some("the check would fail for the odd minor versions, which you leave out on TKE".to_owned())
    } else {
        leaves_older_hosts(cluster, step).then(|| {
            "the check would take the older kubelets of some control plane nodes for an older kube-apiserver".to_owned()
        })
    }
}

/// Whether the earlier steps upgrade only some control plane nodes, whose kubelets then suggest an older kube-apiserver.
fn leaves_older_hosts(cluster: &Cluster<'_>, step: &Step) -> bool {
    let inventory = cluster.inventory;
    let is_so_today = |gap: &Gap| matches!(gap.reason, GapReason::OlderHosts { .. });
    let hosts = || {
        cluster
            .real_nodes()
            .filter(|&node| cluster.node(node).has_apiserver)
    };
    gaps::only_kubelets_show_host_versions(inventory)
        && !inventory.gaps.iter().any(is_so_today)
        && hosts().any(|node| cluster.has_moved(node) && cluster.minor_of_node(node) == Some(step.from))
        && hosts().any(|node| !cluster.node(node).excluded && cluster.is_short_of(node, step.from))
}
