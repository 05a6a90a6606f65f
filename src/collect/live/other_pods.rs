//! The pods of kube-system that were read and belong to no component. They show whether a proxy filters the lists: the
//! namespace is empty, or a `DaemonSet` has a pod on a node that is not listed. A large namespace is only
//! [sampled](super::selection).

use compact_str::CompactString;
use foldhash::{HashMap, HashSet};

use crate::collect::cap::ObjectCountCap;
use crate::collect::wire::DecodedPod;
use crate::inventory::observed::{Listing, Observed};
use crate::inventory::read_gap::ReadGap;
use crate::inventory::unlisted;

/// The pods of kube-system that run no Kubernetes component, by name. The value is the pod's node, if it is a running pod
/// of a DaemonSet.
#[derive(Debug, Default)]
pub(super) struct NonComponentPods(HashMap<CompactString, Option<CompactString>>);

impl NonComponentPods {
    pub(super) fn add_if_not_component(&mut self, pod: &DecodedPod, cap: ObjectCountCap) {
        if let DecodedPod::PassedOver { meta, shown_node } = pod
            && self.0.len() < cap.max_objects_per_kind()
        {
            self.0
                .insert(meta.name.as_str().into(), shown_node.as_deref().map(Into::into));
        }
    }

    pub(super) fn remove(&mut self, pod_name: &str) {
        self.0.remove(pod_name);
    }

    pub(super) fn len(&self) -> usize {
        self.0.len()
    }

    pub(super) fn node_of_daemon_set_pod(&self, pod_name: &str) -> Option<CompactString> {
        self.0.get(pod_name)?.clone()
    }

    /// Reports as missing data the nodes that run pods but are not in the list of Nodes. `None` if there are none, or if
    /// that list is incomplete or empty, which is reported separately.
    pub(super) fn gap_for_nodes_missing_from_node_list(&self, observed: &Observed) -> Option<ReadGap> {
        let Listing::Read {
            items,
            cut: None,
            broken,
            ..
        } = &observed.nodes
        else {
            return None;
        };
        if items.is_empty() || !broken.is_empty() {
            return None;
        }
        let listed: HashSet<&str> = items.iter().map(|node| node.meta.name.as_str()).collect();
        let shown = self.0.values().flatten().map(CompactString::as_str);
        let nodes =
            unlisted::nodes_with_pods_but_no_node_object(observed.pods.items().iter(), shown, |name| {
                listed.contains(name)
            });
        unlisted::gap_for_nodes_missing_from_live_list(nodes, items.len())
    }
}
