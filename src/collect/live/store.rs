//! The objects of a watched cluster. Each event is applied to them, and only a change of a field that is read counts as
//! a change: heartbeats and renewals do not.

use compact_str::CompactString;

use super::other_pods::NonComponentPods;
use super::reader::WatchedList;
use crate::collect::cap::ObjectCountCap;
use crate::collect::wire::event::{Change, Object};
use crate::collect::wire::{DecodedPod, json, proto};
use crate::inventory::component::COMPONENT_NAMESPACE;
use crate::inventory::extras::Extras;
use crate::inventory::labels::WantedMetadataKeys;
use crate::inventory::lacks_kube_system_pods;
use crate::inventory::observed::{
    Listing, Meta, Observed, ObservedLease, ObservedNode, ObservedPod, count_live_leases,
    lease_liveness_by_host,
};
use crate::inventory::read_gap::{ReadGap, Resource};

pub(super) struct WatchedObjectStore {
    /// The cluster's objects. Each list is sorted by [`namespace_and_name`], and its objects have no resource version.
    /// Which nodes have pods but no Node object is not stored but computed on demand, because any event can change it.
    observed: Observed,
    other_pods: NonComponentPods,
}

impl WatchedObjectStore {
    pub(super) fn new(observed: Observed, other_pods: NonComponentPods) -> Self {
        let mut store = Self {
            observed: Observed::default(),
            other_pods,
        };
        store.replace_all_and_tell_if_changed(observed);
        store
    }

    /// Replaces the stored objects, and returns whether anything has changed.
    pub(super) fn replace_all_and_tell_if_changed(&mut self, mut observed: Observed) -> bool {
        sort_and_clear_resource_versions(&mut observed.nodes);
        sort_and_clear_resource_versions(&mut observed.pods);
        sort_and_clear_resource_versions(&mut observed.leases);
        observed
            .gaps
            .retain(|gap| !matches!(gap, ReadGap::UnlistedNodes { .. }));
        std::mem::replace(&mut self.observed, observed) != self.observed
    }

    /// The current state of the cluster, equal to what listing everything again would return.
    pub(super) fn current_cluster_state(&self) -> Observed {
        let mut observed = self.observed.clone();
        observed
            .gaps
            .extend(self.other_pods.gap_for_nodes_missing_from_node_list(&observed));
        observed
    }

    pub(super) fn hosted_control_plane_namespace(&self) -> Option<&str> {
        self.observed.hosted.as_deref()
    }

    /// Whether the list of DaemonSets is missing or incomplete in `new_read`, and was whole before.
    pub(super) fn is_daemon_set_list_newly_incomplete(&self, new_read: &Observed) -> bool {
        let lacks = |read: &Observed| {
            read.gaps
                .iter()
                .any(|it| it.may_lack_any_object_of(Resource::DaemonSets))
        };
        lacks(new_read) && !lacks(&self.observed)
    }

    /// If a proxy seems to filter the lists (kube-system has no pods, or pods run on nodes that are not listed), whether
    /// the missing data is required for a verdict. `None` if nothing seems to be filtered.
    pub(super) fn does_proxy_filtering_hide_required_data(&self) -> Option<bool> {
        let unlisted = || {
            Some(
                self.other_pods
                    .gap_for_nodes_missing_from_node_list(&self.observed)?
                    .makes_verdict_unknown(),
            )
        };
        lacks_kube_system_pods(&self.observed)
            .then_some(true)
            .or_else(unlisted)
    }

    /// Applies a watch event, and returns whether it can affect a report. `None` if the object cannot be read or the list
    /// has become too long: the cluster must then be listed again, which reports that as missing data.
    pub(super) fn try_apply_and_tell_if_report_may_change(
        &mut self,
        list: WatchedList,
        change: Change,
        labels_to_keep: &WantedMetadataKeys,
        cap: ObjectCountCap,
    ) -> Option<bool> {
        let (name, object) = match change {
            Change::Written(name, object) => (name, Some(object)),
            Change::Deleted(name) => (name, None),
            Change::Bookmark => return Some(false),
        };
        let Observed {
            nodes,
            pods,
            leases,
            hosted,
            ..
        } = &mut self.observed;
        match list {
            WatchedList::Nodes => {
                let node = match object {
                    Some(Object::Protobuf(bytes)) => Some(proto::node(bytes, labels_to_keep).ok()?),
                    Some(Object::Json(text)) => Some(json::node(&text, labels_to_keep).ok()?),
                    None => None,
                };
                try_set_or_delete_and_tell_if_changed(nodes, cap, (COMPONENT_NAMESPACE, &name), node)
            }
            WatchedList::Pods => {
                let hosted = hosted.as_deref();
                let pod = match object {
                    Some(Object::Protobuf(bytes)) => proto::pod(bytes, labels_to_keep, hosted).ok()?,
                    Some(Object::Json(text)) => json::pod(&text, labels_to_keep, hosted).ok()?,
                    None => DecodedPod::Elsewhere,
                };
                let others = &mut self.other_pods;
                let (known, shown) = (others.len(), others.node_of_daemon_set_pod(&name));
                others.remove(&name);
                others.add_if_not_component(&pod, cap);
                let is_changed = try_set_or_delete_and_tell_if_changed(
                    pods,
                    cap,
                    (hosted.unwrap_or(COMPONENT_NAMESPACE), &name),
                    pod.kept(),
                )?;
                if let (Listing::Read { listed, .. }, None) = (pods, hosted) {
                    *listed = (*listed + others.len()).saturating_sub(known);
                }
                // Other pods matter only as the first or the last one, or on a node that is not listed.
                let shown = [shown, others.node_of_daemon_set_pod(&name)];
                let is_unlisted = |node: &CompactString| {
                    nodes
                        .items()
                        .binary_search_by(|it| it.meta.name.as_str().cmp(node))
                        .is_err()
                };
                let shows_other = shown[0] != shown[1] && shown.iter().flatten().any(is_unlisted);
                Some(is_changed || shows_other || (known == 0) != (others.len() == 0))
            }
            WatchedList::Leases => {
                let lease = match object {
                    Some(Object::Protobuf(bytes)) => proto::lease(bytes).ok()?,
                    Some(Object::Json(text)) => json::lease(&text).ok()?,
                    None => None,
                };
                let shown =
                    |leases: &[ObservedLease]| (count_live_leases(leases), lease_liveness_by_host(leases));
                let before = shown(leases.items());
                try_set_or_delete_and_tell_if_changed(leases, cap, (COMPONENT_NAMESPACE, &name), lease)?;
                Some(shown(leases.items()) != before)
            }
        }
    }

    /// A copy of the cluster's state with only the watched Nodes, Pods and Leases, without the data that is polled.
    pub(super) fn copy_of_watched_lists_only(&self) -> Observed {
        let mut observed = Observed {
            versions: Vec::new(),
            connections: None,
            operators: Listing::NotAsked,
            gaps: Vec::new(),
            extras: Extras::default(),
            ..self.observed.clone()
        };
        if let (Listing::Read { items, listed, .. }, None) = (&mut observed.pods, &observed.hosted) {
            let unwatched = items
                .extract_if(.., |pod| namespace_and_name(&pod.meta).0 != COMPONENT_NAMESPACE)
                .count();
            *listed = listed.saturating_sub(unwatched);
        }
        observed
    }
}

trait StoredObject: PartialEq {
    fn meta(&self) -> &Meta;
    fn forget_resource_version(&mut self);
}

macro_rules! stored {
    ($($kind:ty),+) => {$(
        impl StoredObject for $kind {
            fn meta(&self) -> &Meta {
                &self.meta
            }

            fn forget_resource_version(&mut self) {
                self.meta.resource_version = None;
            }
        }
    )+};
}
stored!(ObservedNode, ObservedPod, ObservedLease);

/// Identifies an object in its list, by namespace and name. An object without a namespace is treated as if it were in
/// kube-system.
fn namespace_and_name(meta: &Meta) -> (&str, &str) {
    (
        meta.namespace.as_deref().unwrap_or(COMPONENT_NAMESPACE),
        &meta.name,
    )
}

fn sort_and_clear_resource_versions<T: StoredObject>(listing: &mut Listing<T>) {
    if let Listing::Read { items, .. } = listing {
        items.iter_mut().for_each(T::forget_resource_version);
        items.sort_by(|one, other| namespace_and_name(one.meta()).cmp(&namespace_and_name(other.meta())));
    }
}

/// Adds or replaces the object of this namespace and name, or removes it if `new_object` is `None`. Returns whether the list
/// is different now; `None` if the change cannot be applied or the list exceeds `cap`.
fn try_set_or_delete_and_tell_if_changed<T: StoredObject>(
    listing: &mut Listing<T>,
    cap: ObjectCountCap,
    key_namespace_and_name: (&str, &str),
    mut new_object: Option<T>,
) -> Option<bool> {
    let Listing::Read { items, listed, .. } = listing else {
        return None;
    };
    if let Some(new) = &mut new_object {
        new.forget_resource_version();
    }
    let found = items.binary_search_by(|item| namespace_and_name(item.meta()).cmp(&key_namespace_and_name));
    match (found, new_object) {
        (_, Some(new)) if namespace_and_name(new.meta()) != key_namespace_and_name => return None,
        (Err(_), None) => return Some(false),
        (Ok(index), Some(new)) if items[index] == new => return Some(false),
        (Ok(index), Some(new)) => items[index] = new,
        (Ok(index), None) => {
            items.remove(index);
            *listed = listed.saturating_sub(1);
        }
        (Err(index), Some(new)) => {
            items.insert(index, new);
            *listed += 1;
        }
    }
    (items.len() <= cap.max_objects_per_kind()).then_some(true)
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;

    fn store() -> WatchedObjectStore {
        WatchedObjectStore::new(
            Observed {
                nodes: Listing::whole(Vec::new()),
                pods: Listing::whole(Vec::new()),
                ..Observed::default()
            },
            NonComponentPods::default(),
        )
    }

    fn write(store: &mut WatchedObjectStore, list: WatchedList, object: &Value) -> Option<bool> {
        let name = object["metadata"]["name"].as_str().unwrap().to_owned();
        store.try_apply_and_tell_if_report_may_change(
            list,
            Change::Written(name, Object::Json(object.to_string())),
            &WantedMetadataKeys::default(),
            ObjectCountCap::for_memory_in_mebibytes(1),
        )
    }

    #[test]
    fn only_a_field_that_is_read_is_a_change() {
        let node = |version: &str, kubelet: Value| {
            json!({"metadata": {"name": "a", "resourceVersion": version},
                   "status": {"nodeInfo": {"kubeletVersion": kubelet}}})
        };
        let mut store = store();
        for (node, expected) in [
            (node("1", json!("v1.35.0")), Some(true)),
            (node("2", json!("v1.35.0")), Some(false)),
            (node("3", json!("v1.36.0")), Some(true)),
            (node("4", json!([])), None),
        ] {
            assert_eq!(write(&mut store, WatchedList::Nodes, &node), expected, "{node}");
        }
        assert_eq!(store.observed.nodes.items().len(), 1);
    }

    #[test]
    fn a_list_that_grows_past_the_cap_is_listed_again() {
        let mut store = store();
        let mut add = |index: usize| {
            write(
                &mut store,
                WatchedList::Nodes,
                &json!({"metadata": {"name": format!("n{index}")}}),
            )
        };
        assert!((0..200).all(|index| add(index) == Some(true)));
        assert_eq!(add(200), None);
    }

    #[test]
    fn a_pod_is_kept_only_while_it_runs_a_components_image() {
        let mut store = store();
        for (image, is_changed, kept) in [
            ("dns:1", true, 0),
            ("dns:2", false, 0),
            ("kube-proxy:v1.36.0", true, 1),
            ("dns:1", true, 0),
        ] {
            let pod = json!({"metadata": {"name": "net", "namespace": "kube-system"},
                             "spec": {"containers": [{"name": "main", "image": image}]}});
            assert_eq!(write(&mut store, WatchedList::Pods, &pod), Some(is_changed));
            assert_eq!(store.observed.pods.items().len(), kept);
        }
    }
}
