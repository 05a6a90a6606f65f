//! A block that restarts a part of one control-plane host needs the other hosts to serve meanwhile. `--exclude` does not
//! apply: an excluded host is still a member of etcd.

use super::cluster::{ControlPlaneHost, SimulatedCluster};
use super::draft::TaskDraft;
use super::script::RunbookWriter;
use crate::inventory::Instance;
use crate::inventory::component::Component;
use crate::inventory::runs::DownReason;
use crate::platforms::general;

/// The health of a control plane node. The runbook upgrades these nodes in the order of the variants.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum HostHealth {
    /// The node is Ready, and its member of etcd is down or missing. So restarting it certainly costs etcd no quorum.
    WithoutEtcd,
    NotReady,
    /// The node is Ready, and its member of etcd is reported as without a vote while another is down. It may be healthy, and
    /// needed for the quorum.
    MayVote,
    WithoutApiserver,
    Unwell,
    Healthy,
    /// The host is NotReady, and no Ready host runs a kube-apiserver. So its kube-apiserver may be the one that serves the
    /// cluster.
    MayServe,
}

/// The control-plane hosts, with their minors at the beginning of a step.
pub(super) fn control_plane_hosts(cluster: &SimulatedCluster<'_>) -> Vec<ControlPlaneHost> {
    let is_set_aside = |node| {
        cluster.platform.has_control_nodes
            && cluster.node(node).excluded
            && DownReason::of_not_ready_node(cluster.node(node)).is_some()
            && !cluster.restarted.contains(&node)
    };
    let nodes = cluster
        .non_virtual_nodes()
        .filter(|&node| cluster.is_server(node) && !is_set_aside(node));
    let hosts = nodes.map(|node| {
        let minors = instances_on(cluster, node).map(|it| it.version.as_ref().and(it.effective()));
        // Once its member is back, no control plane would match on a server with only etcd.
        let of_missing = || {
            let own = cluster.node(node);
            own.kubelet_minor()
                .filter(|_| own.has_apiserver && cluster.health.static_pods_missing_on(own).is_some())
        };
        ControlPlaneHost {
            node,
            control_plane: minors
                .min()
                .unwrap_or_else(of_missing)
                .map(|today| cluster.control_plane_pod_minor_after_steps(today)),
            kubelet: cluster.node_minor_after_steps(node),
        }
    });
    hosts.collect()
}

/// Makes the commands for the control plane node `host` begin with a wait until the other such nodes run. `hosts_in_step`
/// are the nodes that have commands in this step.
pub(super) fn add_wait_for_other_control_plane_hosts(
    draft: &mut TaskDraft,
    (cluster, script): (&mut SimulatedCluster<'_>, &mut RunbookWriter),
    host: usize,
    hosts_in_step: &[usize],
) {
    let before = control_plane_host_health(cluster, host);
    cluster.restarted.insert(host);
    let is_needed = |other: usize| match before {
        HostHealth::WithoutEtcd => false,
        // Its own member may still run, and then be needed for the quorum while another is away.
        HostHealth::NotReady => {
            control_plane_host_health(cluster, other) == HostHealth::WithoutEtcd
                && !hosts_in_step.contains(&other)
        }
        _ => true,
    };
    for other in cluster
        .hosts
        .iter()
        .filter(|it| it.node != host && is_needed(it.node))
    {
        let own = cluster.node(other.node);
        let name = script.name_as_shell_word(&own.name);
        // Two unwell hosts would otherwise wait for each other.
        let later = hosts_in_step
            .contains(&other.node)
            .then(|| control_plane_host_health(cluster, other.node));
        if later == Some(HostHealth::MayServe) {
            continue;
        }
        let is_mended_later = matches!(later, Some(HostHealth::WithoutApiserver | HostHealth::Unwell));
        if let Some(minor) = other.control_plane.filter(|_| !is_mended_later) {
            draft
                .others_run
                .add_condition(&format!("control-plane,node/{name}"), minor);
        } else if let Some(minor) = other.kubelet {
            draft.others_run.add_condition(&format!("node/{name}"), minor);
        }
        draft.others_run.names_excluded_host |= own.excluded;
    }
    // A host that has just gone down still shows as Ready, and kubeadm itself asks only for a quorum.
    draft.others_run.add_settle_time_for_host_restart();
    draft
        .notes
        .extend((!draft.others_run.is_empty()).then_some(general::OTHERS_RUN));
    // The block of a host that is down may have no check, but is the first that can fail.
    if cluster.hosts.len() > 1 {
        draft.notes.push(general::GONE_FOR_GOOD);
        let is_down = matches!(before, HostHealth::NotReady | HostHealth::MayServe);
        draft.notes.extend(is_down.then_some(general::MAY_BE_LOST));
    }
}

/// The health of a control plane node today, or healthy once the runbook's commands have restarted it. A worker counts as
/// healthy.
pub(super) fn control_plane_host_health(cluster: &SimulatedCluster<'_>, node: usize) -> HostHealth {
    let (own, health) = (cluster.node(node), &cluster.health);
    if !cluster.is_server(node) || cluster.restarted.contains(&node) {
        HostHealth::Healthy
    } else if DownReason::of_not_ready_node(own).is_some() {
        let serves = |other: usize| {
            let own = cluster.node(other);
            own.has_apiserver && !own.is_not_ready() && !lacks_apiserver(cluster, other)
        };
        if !own.has_apiserver || cluster.non_virtual_nodes().any(serves) {
            HostHealth::NotReady
        } else {
            HostHealth::MayServe
        }
    } else if let Some(why) = health.why_etcd_is_down_on(own) {
        match why {
            DownReason::NoVote(_) if health.are_several_etcd_members_down() => HostHealth::MayVote,
            _ => HostHealth::WithoutEtcd,
        }
    } else if lacks_apiserver(cluster, node) {
        HostHealth::WithoutApiserver
    } else if health.static_pods_missing_on(own).is_some()
        || instances_on(cluster, node).any(|it| health.why_instance_is_down(it).is_some())
    {
        HostHealth::Unwell
    } else {
        HostHealth::Healthy
    }
}

fn lacks_apiserver(cluster: &SimulatedCluster<'_>, node: usize) -> bool {
    let mut own = instances_on(cluster, node).filter(|it| it.component == Component::KubeApiserver);
    let missing = cluster.health.static_pods_missing_on(cluster.node(node));
    own.any(|it| cluster.health.why_instance_is_down(it).is_some())
        || missing.is_some_and(|it| it.components.contains(&Component::KubeApiserver))
}

fn instances_on<'a>(
    cluster: &SimulatedCluster<'a>,
    node: usize,
) -> impl Iterator<Item = &'a Instance> + use<'a> {
    let (all, name) = (cluster.inventory.instances.iter(), &cluster.node(node).name);
    all.filter(move |it| it.node.as_ref() == Some(name) && it.component != Component::CloudControllerManager)
}
