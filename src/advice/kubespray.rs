//! What the plays of Kubespray need besides their rows: the hosts of `--limit`, and the patch of etcd.

use super::cluster::Cluster;
use super::draft::Draft;
use super::etcd::EtcdPatchBy;
use super::script::Script;
use crate::plan::steps::Step;
use crate::platforms::kubespray;

/// Limits the play to these workers.
pub(super) fn limit(draft: &mut Draft, cluster: &Cluster<'_>, script: &mut Script, nodes: &[usize]) {
    let workers = cluster.real().filter(|&node| !cluster.node(node).is_server());
    if workers.count() == nodes.len() {
        draft.words.push(("limit", "kube_node".to_owned()));
    } else {
        let names = script.names(cluster, nodes);
        draft.note(
            kubespray::NAMES,
            [("limit", "NAMES".to_owned()), ("nodes", names)],
        );
    }
}

/// In the hop that brings the next minor of etcd, the pods of its members show a risk. Other members need a note.
pub(super) fn check_etcd(draft: &mut Draft, cluster: &mut Cluster<'_>, hop: &Step) {
    let (minor, upgrade) = kubespray::ETCD;
    if hop.from.number() < minor && minor <= hop.to.number() {
        cluster
            .etcd_patches
            .push((upgrade, EtcdPatchBy::Kubespray(hop.from)));
        let pods = &cluster.inventory.details.static_pods;
        draft
            .notes
            .extend((!pods.shows_all_etcd()).then_some(kubespray::UNSEEN_ETCD));
    }
}
