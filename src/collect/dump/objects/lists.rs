//! Reads the items of a list. If its kind is still unknown, the items are kept until the end of the list.

use super::collector::ObjectCollector;
use super::kind::{
    self, DecodedObject, EnclosingList, SupportedKind, is_custom_resource_group, item_kind_of_list,
    supported_kind,
};
use crate::collect::dump::error::{DumpError, InputPosition};
use crate::collect::save::Saved;
use crate::collect::wire::DecodedPod;
use crate::collect::wire::json::ListKindAndMetadata;
use crate::collect::wire::parts::TopLevelJsonFields;
use crate::inventory::read_gap::{Malformed, Sample, UnreadableObject};

/// The items of a list that are buffered until its end, because kubectl writes the list's `kind` after its items.
#[derive(Debug, Default)]
pub(in crate::collect::dump) struct PendingItems {
    seen: Vec<(DecodedObject, InputPosition)>,
    /// The list's items whose Kubernetes kind cannot be determined from their `kind` or their other fields.
    shapeless: Sample<UnreadableObject>,
    /// The items that cannot be decoded, for each [`SupportedKind`].
    broken: [Sample<UnreadableObject>; 4],
    elsewhere: usize,
    /// How many items are Node or Pod manifests for `kubectl apply`, and were not read from a cluster.
    manifests: usize,
    /// How many items are Nodes, by their own kind or that of the list. `pods` counts the Pods.
    nodes: usize,
    pods: usize,
    has_others: bool,
}

impl ObjectCollector<'_> {
    /// Adds an item of a list.
    pub(in crate::collect::dump) fn add_list_item(
        &mut self,
        parts: &TopLevelJsonFields<'_>,
        item_json: &str,
        enclosing_list: &EnclosingList,
        items_awaiting_kind: &mut PendingItems,
        at: InputPosition,
    ) -> Result<(), DumpError> {
        let seen = self.decode_object_and_record_clues(parts, item_json, enclosing_list, &at)?;
        match &seen {
            DecodedObject::Node(_) | DecodedObject::Broken(SupportedKind::Node, _) => {
                items_awaiting_kind.nodes += 1;
            }
            DecodedObject::Pod(_) | DecodedObject::Broken(SupportedKind::Pod, _) => {
                items_awaiting_kind.pods += 1;
            }
            DecodedObject::Manifest(..) => items_awaiting_kind.manifests += 1,
            DecodedObject::Other => items_awaiting_kind.has_others = true,
            _ => {}
        }
        let is_settled = parts.kind.is_some() || enclosing_list.kind.is_some();
        match seen {
            seen if is_settled => self.add_object(seen, at)?,
            DecodedObject::Pod(DecodedPod::Elsewhere) => items_awaiting_kind.elsewhere += 1,
            DecodedObject::Other => {}
            DecodedObject::UnknownForm => items_awaiting_kind.shapeless.add(|| UnreadableObject {
                namespace: None,
                name: None,
                malformed: Malformed::NoKind,
                at: Some(at.to_file_place()),
            }),
            DecodedObject::Broken(kind, error) => {
                items_awaiting_kind.broken[kind as usize].add(|| kind::with_input_position(*error, &at));
            }
            seen => {
                items_awaiting_kind.seen.push((seen, at));
                self.fail_if_objects_exceed_memory_cap(items_awaiting_kind.seen.len())?;
            }
        }
        Ok(())
    }

    /// Handles the end of a list. Its `kind` is now known, so the items without a kind of their own are added or ignored.
    pub(in crate::collect::dump) fn finish_list_and_add_pending_items(
        &mut self,
        head: &ListKindAndMetadata,
        items_awaiting_kind: PendingItems,
        save_command_state: Option<Saved>,
        at: &InputPosition,
    ) -> Result<(), DumpError> {
        let kind = head.kind.as_deref().unwrap_or_default();
        self.record_document_kind(kind, at);
        let api_version = head.api_version.as_deref();
        let of = supported_kind(item_kind_of_list(kind), api_version);
        let is_plain = item_kind_of_list(kind).is_empty();
        // The items of a custom resource only looked like Nodes or Pods.
        if of.is_none() && !is_plain && is_custom_resource_group(api_version) {
            return Ok(());
        }
        if let Some(of) = of {
            // A list with manifests alone does not show what a cluster has.
            let is_observed = items_awaiting_kind.manifests == 0
                || items_awaiting_kind.nodes + items_awaiting_kind.pods > 0;
            self.found_kinds[of as usize] |= is_observed;
            self.useful += 1;
        }
        self.elsewhere += items_awaiting_kind.elsewhere;
        let dropped = items_awaiting_kind.elsewhere;
        if dropped > 0 {
            self.found_kinds[SupportedKind::Pod as usize] = true;
            self.useful += dropped;
            self.nodes_and_pods += dropped;
            self.follows_list = true;
        }
        let (nodes, pods) = (items_awaiting_kind.nodes, items_awaiting_kind.pods);
        for (seen, at) in items_awaiting_kind.seen {
            self.add_object(seen, at)?;
        }
        for (kind, broken) in SupportedKind::ALL.into_iter().zip(items_awaiting_kind.broken) {
            self.add_unreadable_objects(kind, broken);
        }
        if let Some(kind) = of {
            self.add_unreadable_objects(kind, items_awaiting_kind.shapeless);
        }
        // The support bundles of Longhorn and Harvester have "null" for every empty string.
        if head.next.as_deref().is_some_and(|token| token != "null") {
            self.mark_paginated_list_incomplete(
                of,
                is_plain && !items_awaiting_kind.has_others,
                nodes,
                pods,
                at,
            );
        }
        if let Some(saved) = save_command_state {
            self.useful += 1;
            match &self.saved {
                Some((first, first_at)) if *first != saved => {
                    return Err(DumpError::TwoSnapshots {
                        first: first_at.clone(),
                        second: at.clone(),
                    });
                }
                _ => self.saved = Some((saved, at.clone())),
            }
        }
        Ok(())
    }

    /// Marks the list of Nodes or Pods as incomplete, because a list in the input has a `continue` token and so is only
    /// one page. `may_list_nodes_or_pods` is true for a plain `List` that has no item of another kind.
    fn mark_paginated_list_incomplete(
        &mut self,
        item_kind: Option<SupportedKind>,
        may_list_nodes_or_pods: bool,
        node_count: usize,
        pod_count: usize,
        at: &InputPosition,
    ) {
        let unknown = may_list_nodes_or_pods && node_count == 0 && pod_count == 0;
        if item_kind == Some(SupportedKind::Node) || node_count > 0 || unknown {
            self.found_kinds[SupportedKind::Node as usize] = true;
            self.page_of_nodes.get_or_insert_with(|| at.to_file_place());
        }
        if item_kind == Some(SupportedKind::Pod) || pod_count > 0 || unknown {
            self.found_kinds[SupportedKind::Pod as usize] = true;
            self.page_of_pods.get_or_insert_with(|| at.to_file_place());
        }
    }
}
