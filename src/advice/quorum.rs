//! A block that restarts a part of one control-plane host needs the other hosts to serve meanwhile.

use super::cluster::Cluster;
use super::draft::Draft;
use super::script::Script;
use crate::inventory::Instance;
use crate::inventory::component::Component;
use crate::platforms::general;

/// Lets the block for `host` begin with a wait for the other hosts, unless it may be the repair of `host`. That wait
/// names the oldest minor of today, so it holds at every point of the plan while they run.
pub(super) fn protect(draft: &mut Draft, cluster: &mut Cluster<'_>, script: &mut Script, host: usize) {
    let is_repair = needs_repair(cluster, host);
    cluster.restarted.insert(host);
    if is_repair {
        return;
    }
    for node in cluster
        .judged()
        .filter(|&node| node != host && cluster.is_control_plane(node))
    {
        let own = cluster.node(node);
        let name = script.name(&own.name);
        // No condition holds for a component whose version is not shown, so then only the node is asked for.
        let minors = instances(cluster, node).map(|it| it.version.as_ref().and(it.effective()));
        let oldest = minors
            .min()
            .unwrap_or_else(|| own.kubelet_minor().filter(|_| lacks_pods(cluster, node)));
        if let Some(minor) = oldest {
            draft.others_run.add(&format!("control-plane,node/{name}"), minor);
        } else if let Some(release) = cluster
            .releases(node)
            .min()
            .filter(|_| own.kubelet.version.is_some())
        {
            draft.others_run.add(&format!("node/{name}"), release.minor);
        }
    }
    draft
        .notes
        .extend((!draft.others_run.is_empty()).then_some(general::OTHERS_RUN));
}

/// Whether a control-plane host is down today, and no block has brought it back. The other blocks would wait for it, so
/// its own goes first.
pub(super) fn needs_repair(cluster: &Cluster<'_>, node: usize) -> bool {
    let own = cluster.node(node);
    cluster.is_control_plane(node)
        && !own.excluded
        && !cluster.restarted.contains(&node)
        && (own.is_not_ready()
            || lacks_pods(cluster, node)
            || instances(cluster, node).any(|it| cluster.health.instance(it).is_some())
            || cluster.health.etcd_on(own).is_some())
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
