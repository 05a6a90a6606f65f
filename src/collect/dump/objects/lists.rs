//! Reads the items of a list. If its kind is still unknown, the items are kept until the end of the list.

use super::collector::ObjectCollector;
use super::kind::{self, Kind, Seen, TypeMeta, is_custom_resource_group, item_kind, kind_of};
use crate::collect::dump::error::{At, DumpError};
use crate::collect::save::Saved;
use crate::collect::wire::SeenPod;
use crate::collect::wire::json::ListHead;
use crate::collect::wire::parts::Parts;
use crate::inventory::read_gap::{Malformed, Sample, UnreadableObject};

/// The items of a list whose kind is still unknown.
#[derive(Debug, Default)]
pub(in crate::collect::dump) struct PendingItems {
    seen: Vec<(Seen, At)>,
    /// The items whose kind cannot be determined.
    shapeless: Sample<UnreadableObject>,
    /// Items that cannot be read, by the kind that they show.
    broken: [Sample<UnreadableObject>; 4],
    elsewhere: usize,
    /// How many of the Nodes and Pods are manifests.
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
        parts: &Parts<'_>,
        text: &str,
        type_meta: &TypeMeta,
        items_awaiting_kind: &mut PendingItems,
        at: At,
    ) -> Result<(), DumpError> {
        let seen = self.classify_object(parts, text, type_meta, &at)?;
        match &seen {
            Seen::Node(_) | Seen::Broken(Kind::Node, _) => items_awaiting_kind.nodes += 1,
            Seen::Pod(_) | Seen::Broken(Kind::Pod, _) => items_awaiting_kind.pods += 1,
            Seen::Manifest(..) => items_awaiting_kind.manifests += 1,
            Seen::Other => items_awaiting_kind.has_others = true,
            _ => {}
        }
        let is_settled = parts.kind.is_some() || type_meta.kind.is_some();
        match seen {
            seen if is_settled => self.add_object(seen, at)?,
            Seen::Pod(SeenPod::Elsewhere) => items_awaiting_kind.elsewhere += 1,
            Seen::Other => {}
            Seen::UnknownForm => items_awaiting_kind.shapeless.add(|| UnreadableObject {
                namespace: None,
                name: None,
                malformed: Malformed::NoKind,
                at: Some(at.place()),
            }),
            Seen::Broken(kind, error) => {
                items_awaiting_kind.broken[kind as usize].add(|| kind::with_place(*error, &at));
            }
            seen => {
                items_awaiting_kind.seen.push((seen, at));
                self.check_object_cap(items_awaiting_kind.seen.len())?;
            }
        }
        Ok(())
    }

    /// Ends a list: items that waited for its kind are now added or ignored.
    pub(in crate::collect::dump) fn end_list(
        &mut self,
        head: &ListHead,
        items_awaiting_kind: PendingItems,
        saved: Option<Saved>,
        at: &At,
    ) -> Result<(), DumpError> {
        let kind = head.kind.as_deref().unwrap_or_default();
        self.note_document_kind(kind, at);
        let api_version = head.api_version.as_deref();
        let of = kind_of(item_kind(kind), api_version);
        let is_plain = item_kind(kind).is_empty();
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
            self.found_kinds[Kind::Pod as usize] = true;
            self.useful += dropped;
            self.nodes_and_pods += dropped;
            self.follows_list = true;
        }
        let (nodes, pods) = (items_awaiting_kind.nodes, items_awaiting_kind.pods);
        for (seen, at) in items_awaiting_kind.seen {
            self.add_object(seen, at)?;
        }
        for (kind, broken) in Kind::ALL.into_iter().zip(items_awaiting_kind.broken) {
            self.add_unreadable_objects(kind, broken);
        }
        if let Some(kind) = of {
            self.add_unreadable_objects(kind, items_awaiting_kind.shapeless);
        }
        // The support bundles of Longhorn and Harvester have "null" for every empty string.
        if head.next.as_deref().is_some_and(|token| token != "null") {
            self.record_partial_page(of, is_plain && !items_awaiting_kind.has_others, nodes, pods, at);
        }
        if let Some(saved) = saved {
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

    /// Records that a list is only one page, because it has a `continue` token. `is_kind_unknown` is true if nothing
    /// shows that it lists another kind than Nodes or Pods.
    fn record_partial_page(
        &mut self,
        item_kind: Option<Kind>,
        is_kind_unknown: bool,
        node_count: usize,
        pod_count: usize,
        at: &At,
    ) {
        let unknown = is_kind_unknown && node_count == 0 && pod_count == 0;
        if item_kind == Some(Kind::Node) || node_count > 0 || unknown {
            self.found_kinds[Kind::Node as usize] = true;
            self.page_of_nodes.get_or_insert_with(|| at.place());
        }
        if item_kind == Some(Kind::Pod) || pod_count > 0 || unknown {
            self.found_kinds[Kind::Pod as usize] = true;
            self.page_of_pods.get_or_insert_with(|| at.place());
        }
    }
}
