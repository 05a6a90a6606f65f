//! A block that restarts a part of one control-plane host needs the other hosts to serve meanwhile. `--exclude` does not
//! apply: an excluded host is still a member of etcd.

use super::cluster::{Cluster, Host};
use super::draft::Draft;
use super::script::Script;
use crate::inventory::Instance;
use crate::inventory::component::Component;
use crate::platforms::general;

/// Hosts get their blocks in this order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum State {
    /// Its node or its member of etcd is down, so its restart costs no quorum.
    Down,
    Unwell,
    Healthy,
}

/// The hosts at the beginning of a step.
pub(super) fn hosts(cluster: &Cluster<'_>) -> Vec<Host> {
    let is_set_aside = |node| {
        cluster.platform.has_control_nodes
            && cluster.node(node).excluded
            && state(cluster, node) == State::Down
    };
    let nodes = cluster
        .real()
        .filter(|&node| cluster.is_control_plane(node) && !is_set_aside(node));
    let hosts = nodes.map(|node| {
        let minors = instances(cluster, node).map(|it| it.version.as_ref().and(it.effective()));
        let of_missing = || {
            cluster
                .node(node)
                .kubelet_minor()
                .filter(|_| lacks_pods(cluster, node))
        };
        Host {
            node,
            control_plane: minors
                .min()
                .unwrap_or_else(of_missing)
                .map(|today| cluster.raised(today)),
            kubelet: cluster.runs(node),
        }
    });
    hosts.collect()
}

/// Lets the block for `host` begin with a wait for the other hosts. `of_step` are the nodes with a block in this step.
pub(super) fn protect(
    draft: &mut Draft,
    (cluster, script): (&mut Cluster<'_>, &mut Script),
    host: usize,
    of_step: &[usize],
) {
    let is_repair = state(cluster, host) == State::Down;
    cluster.restarted.insert(host);
    for other in cluster.hosts.iter().filter(|it| it.node != host && !is_repair) {
        let own = cluster.node(other.node);
        let name = script.name(&own.name);
        // Two unwell hosts would otherwise wait for each other.
        let is_mended_later = state(cluster, other.node) == State::Unwell && of_step.contains(&other.node);
        if let Some(minor) = other.control_plane.filter(|_| !is_mended_later) {
            draft.others_run.add(&format!("control-plane,node/{name}"), minor);
        } else if let Some(minor) = other.kubelet {
            draft.others_run.add(&format!("node/{name}"), minor);
        }
        draft.others_run.names_excluded_host |= own.excluded;
    }
    // A host that has just gone down still shows as Ready, and kubeadm itself asks only for a quorum.
    draft.others_run.settle();
    draft
        .notes
        .extend((!draft.others_run.is_empty()).then_some(general::OTHERS_RUN));
    // The block of a host that is down has no check, but is the first that can fail.
    draft
        .notes
        .extend((cluster.hosts.len() > 1).then_some(general::GONE_FOR_GOOD));
}

/// As it is today, unless a block has brought it back. A worker counts as healthy.
pub(super) fn state(cluster: &Cluster<'_>, node: usize) -> State {
    let (own, health) = (cluster.node(node), &cluster.health);
    if !cluster.is_control_plane(node) || cluster.restarted.contains(&node) {
        State::Healthy
    } else if health.node(own).or_else(|| health.etcd_on(own)).is_some() {
        State::Down
    } else if lacks_pods(cluster, node) || instances(cluster, node).any(|it| health.instance(it).is_some()) {
        State::Unwell
    } else {
        State::Healthy
    }
}

fn lacks_pods(cluster: &Cluster<'_>, node: usize) -> bool {
    let missing = cluster.health.missing();
    missing
        .iter()
        .any(|(host, _)| host.name == cluster.node(node).name)
}

fn instances<'a>(cluster: &Cluster<'a>, node: usize) -> impl Iterator<Item = &'a Instance> + use<'a> {
    let (all, name) = (cluster.inventory.instances.iter(), &cluster.node(node).name);
    all.filter(move |it| it.node.as_ref() == Some(name) && it.component != Component::CloudControllerManager)
}
