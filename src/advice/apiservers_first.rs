//! The blocks of a runbook's steps differ in one digit. One that installs a minor version which an earlier step gives the
//! control plane begins with a wait that fails at once if it is pasted too early.

use std::collections::BTreeSet;

use super::cluster::SimulatedCluster;
use super::draft::TaskDraft;
use super::script::RunbookWriter;
use super::wait::WaitCommands;
use crate::inventory::apiservers::Apiservers;
use crate::inventory::gaps;
use crate::plan::steps::Direction;
use crate::platforms::{TaskScope, general};

/// Makes the task begin with a wait for the kube-apiservers, if it installs a minor that they lack today and have after the
/// commands so far.
pub(super) fn add_wait_for_apiservers(
    draft: &mut TaskDraft,
    cluster: &SimulatedCluster<'_>,
    script: &mut RunbookWriter,
) {
    let template = draft.template;
    let installs = template.reach != TaskScope::Nothing && !template.asks_to_replan;
    // On any platform, nothing checks what the operator does on a host or to a DaemonSet.
    let is_unchecked = cluster.platform.installs_any_version
        || template.runs_node_by_node()
        || *template == general::DAEMON_SET;
    let lacks_it_today = Apiservers::of(cluster.inventory).is_some_and(|it| it.lo < draft.to);
    if cluster.direction == Direction::Down
        || !installs
        || !is_unchecked
        || !lacks_it_today
        || cluster.control_plane < draft.to
    {
        return;
    }
    let mut wait = WaitCommands::default();
    wait.add_condition_excluding(
        "kube-apiserver",
        hosts_that_would_hold_wait(cluster, script),
        draft.to.into(),
    );
    draft.apiservers_first = wait;
    draft.notes.push(general::TOO_EARLY);
}

/// The selectors of the control plane nodes whose older kubelets a wait would take for older kube-apiservers, although the
/// step for the control plane is done. It does so only where nothing else shows their versions.
fn hosts_that_would_hold_wait(
    cluster: &SimulatedCluster<'_>,
    script: &mut RunbookWriter,
) -> BTreeSet<String> {
    let is_shown_by_kubelets = gaps::only_kubelets_show_control_plane_versions(cluster.inventory);
    let hosts = (cluster.hosts.iter()).filter(|_| is_shown_by_kubelets && cluster.hosts.len() > 1);
    let older = hosts.filter(|host| host.kubelet < Some(cluster.control_plane));
    older
        .map(|host| cluster.node(host.node))
        .filter(|node| node.has_apiserver && !node.excluded)
        .map(|node| format!("node/{}", script.name_as_shell_word(&node.name)))
        .collect()
}
