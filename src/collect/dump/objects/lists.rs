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
        undecided: &mut PendingItems,
        at: At,
    ) -> Result<(), DumpError> {
        let seen = self.classify_object(parts, text, type_meta, &at)?;
        match &seen {
            Seen::Node(_) | Seen::Broken(Kind::Node, _) => undecided.nodes += 1,
            Seen::Pod(_) | Seen::Broken(Kind::Pod, _) => undecided.pods += 1,
            Seen::Manifest(..) => undecided.manifests += 1,
            Seen::Other => undecided.has_others = true,
            _ => {}
        }
        let is_settled = parts.kind.is_some() || type_meta.kind.is_some();
        match seen {
            seen if is_settled => self.add_object(seen, at)?,
            Seen::Pod(SeenPod::Elsewhere) => undecided.elsewhere += 1,
            Seen::Other => {}
            Seen::UnknownForm => undecided.shapeless.add(|| UnreadableObject {
                namespace: None,
                name: None,
                malformed: Malformed::NoKind,
                at: Some(at.place()),
            }),
            Seen::Broken(kind, error) => {
                undecided.broken[kind as usize].add(|| kind::with_place(*error, &at));
            }
            seen => {
                undecided.seen.push((seen, at));
                self.check_object_cap(undecided.seen.len())?;
            }
        }
        Ok(())
    }

    /// Ends a list: items that waited for its kind are now added or ignored.
    pub(in crate::collect::dump) fn end_list(
        &mut self,
        head: &ListHead,
        undecided: PendingItems,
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
            let is_observed = undecided.manifests == 0 || undecided.nodes + undecided.pods > 0;
            self.found_kinds[of as usize] |= is_observed;
            self.useful += 1;
        }
        self.elsewhere += undecided.elsewhere;
        let dropped = undecided.elsewhere;
        if dropped > 0 {
            self.found_kinds[Kind::Pod as usize] = true;
            self.useful += dropped;
            self.nodes_and_pods += dropped;
            self.follows_list = true;
        }
        let (nodes, pods) = (undecided.nodes, undecided.pods);
        for (seen, at) in undecided.seen {
            self.add_object(seen, at)?;
        }
        for (kind, broken) in Kind::ALL.into_iter().zip(undecided.broken) {
            self.add_unreadable_objects(kind, broken);
        }
        if let Some(kind) = of {
            self.add_unreadable_objects(kind, undecided.shapeless);
        }
        // The support bundles of Longhorn and Harvester have "null" for every empty string.
        if head.next.as_deref().is_some_and(|token| token != "null") {
            self.record_partial_page(of, is_plain && !undecided.has_others, nodes, pods, at);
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

    /// Records that a list is only one page, because it has a `continue` token. `is_unknown` is true if nothing shows
    /// that it lists another kind than Nodes or Pods.
    fn record_partial_page(
        &mut self,
        of: Option<Kind>,
        is_unknown: bool,
        nodes: usize,
        pods: usize,
        at: &At,
    ) {
        let unknown = is_unknown && nodes == 0 && pods == 0;
        if of == Some(Kind::Node) || nodes > 0 || unknown {
            self.found_kinds[Kind::Node as usize] = true;
            self.page_of_nodes.get_or_insert_with(|| at.place());
        }
        if of == Some(Kind::Pod) || pods > 0 || unknown {
            self.found_kinds[Kind::Pod as usize] = true;
            self.page_of_pods.get_or_insert_with(|| at.place());
        }
    }
}
