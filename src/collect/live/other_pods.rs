//! The pods of kube-system that were read and belong to no component. They show whether a proxy filters the lists: the
//! namespace is empty, or a `DaemonSet` has a pod on a node that is not listed. A large namespace is only
//! [sampled](super::selection).

use compact_str::CompactString;
use foldhash::{HashMap, HashSet};

use crate::collect::cap::Cap;
use crate::collect::wire::SeenPod;
use crate::inventory::observed::{Listing, Observed};
use crate::inventory::read_gap::ReadGap;
use crate::inventory::unlisted;

/// The pods that belong to no component, by name. The value is the pod's node, if it is a running pod of a `DaemonSet`.
#[derive(Debug, Default)]
pub(super) struct OtherPods(HashMap<CompactString, Option<CompactString>>);

impl OtherPods {
    pub(super) fn add(&mut self, pod: &SeenPod, cap: Cap) {
        if let SeenPod::PassedOver { meta, shown_node } = pod
            && self.0.len() < cap.max_objects_per_kind()
        {
            self.0
                .insert(meta.name.as_str().into(), shown_node.as_deref().map(Into::into));
        }
    }

    pub(super) fn remove(&mut self, name: &str) {
        self.0.remove(name);
    }

    pub(super) fn len(&self) -> usize {
        self.0.len()
    }

    pub(super) fn node_of(&self, name: &str) -> Option<CompactString> {
        self.0.get(name)?.clone()
    }

    /// The gap for nodes that have pods but are missing from the list of nodes. An incomplete or empty list of nodes is a
    /// gap by itself.
    pub(super) fn gap_for_unlisted_nodes(&self, observed: &Observed) -> Option<ReadGap> {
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
            unlisted::find_unlisted_nodes(observed.pods.items().iter(), shown, |name| listed.contains(name));
        unlisted::unlisted_gap_of_cluster(nodes, items.len())
    }
}
