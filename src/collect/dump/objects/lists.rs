//! Reads the items of a list. If its kind is still unknown, the items are kept until the end of the list.

use super::collector::ObjectCollector;
use super::kind::{self, Kind, Seen, TypeMeta, is_custom, item_kind, kind_of};
use crate::collect::dump::error::{At, DumpError};
use crate::collect::save::Saved;
use crate::collect::wire::SeenPod;
use crate::collect::wire::json::ListHead;
use crate::collect::wire::parts::Parts;
use crate::inventory::read_gap::{Malformed, Sample, UnreadableObject};

/// The items of a list whose kind is still unknown.
#[derive(Debug, Default)]
pub(in crate::collect::dump) struct Undecided {
    seen: Vec<(Seen, At)>,
    /// Items that show no kind.
    shapeless: Sample<UnreadableObject>,
    /// Items that cannot be read, by the kind that they show.
    broken: [Sample<UnreadableObject>; 4],
    elsewhere: usize,
    /// Nodes and Pods that are manifests.
    manifests: usize,
    /// Nodes and Pods in the list, by their own kind or that of the list.
    nodes: usize,
    pods: usize,
    has_others: bool,
}

impl ObjectCollector<'_> {
    /// Adds an item of a list.
    pub(in crate::collect::dump) fn item(
        &mut self,
        parts: &Parts<'_>,
        text: &str,
        type_meta: &TypeMeta,
        undecided: &mut Undecided,
        at: At,
    ) -> Result<(), DumpError> {
        let seen = self.read(parts, text, type_meta, &at)?;
        match &seen {
            Seen::Node(_) | Seen::Broken(Kind::Node, _) => undecided.nodes += 1,
            Seen::Pod(_) | Seen::Broken(Kind::Pod, _) => undecided.pods += 1,
            Seen::Manifest(..) => undecided.manifests += 1,
            Seen::Other => undecided.has_others = true,
            _ => {}
        }
        let is_settled = parts.kind.is_some() || type_meta.kind.is_some();
        match seen {
            seen if is_settled => self.take(seen, at)?,
            Seen::Pod(SeenPod::Elsewhere) => undecided.elsewhere += 1,
            Seen::Other => {}
            Seen::Shapeless => undecided.shapeless.add(|| UnreadableObject {
                namespace: None,
                name: None,
                malformed: Malformed::NoKind,
                at: Some(at.place()),
            }),
            Seen::Broken(kind, error) => undecided.broken[kind as usize].add(|| kind::placed(*error, &at)),
            seen => {
                undecided.seen.push((seen, at));
                self.check_count(undecided.seen.len())?;
            }
        }
        Ok(())
    }

    /// Ends a list: items that waited for its kind are now added or ignored.
    pub(in crate::collect::dump) fn list_ends(
        &mut self,
        head: &ListHead,
        undecided: Undecided,
        saved: Option<Saved>,
        at: &At,
    ) -> Result<(), DumpError> {
        let kind = head.kind.as_deref().unwrap_or_default();
        self.document_of(kind, at);
        let api_version = head.api_version.as_deref();
        let of = kind_of(item_kind(kind), api_version);
        let is_plain = item_kind(kind).is_empty();
        // The items of a custom resource only looked like Nodes or Pods.
        if of.is_none() && !is_plain && is_custom(api_version) {
            return Ok(());
        }
        if let Some(of) = of {
            // A list with manifests alone does not show what a cluster has.
            let is_observed = undecided.manifests == 0 || undecided.nodes + undecided.pods > 0;
            self.met[of as usize] |= is_observed;
            self.useful += 1;
        }
        self.elsewhere += undecided.elsewhere;
        let dropped = undecided.elsewhere;
        if dropped > 0 {
            self.met[Kind::Pod as usize] = true;
            self.useful += dropped;
            self.shown += dropped;
            self.follows_list = true;
        }
        let (nodes, pods) = (undecided.nodes, undecided.pods);
        for (seen, at) in undecided.seen {
            self.take(seen, at)?;
        }
        for (kind, broken) in Kind::ALL.into_iter().zip(undecided.broken) {
            self.broken(kind, broken);
        }
        if let Some(kind) = of {
            self.broken(kind, undecided.shapeless);
        }
        // The support bundles of Longhorn and Harvester have "null" for every empty string.
        if head.next.as_deref().is_some_and(|token| token != "null") {
            self.page(of, is_plain && !undecided.has_others, nodes, pods, at);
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

    /// Records a list that says that it continues elsewhere. `is_unknown` if nothing shows that it is of another kind.
    fn page(&mut self, of: Option<Kind>, is_unknown: bool, nodes: usize, pods: usize, at: &At) {
        let unknown = is_unknown && nodes == 0 && pods == 0;
        if of == Some(Kind::Node) || nodes > 0 || unknown {
            self.met[Kind::Node as usize] = true;
            self.page_of_nodes.get_or_insert_with(|| at.place());
        }
        if of == Some(Kind::Pod) || pods > 0 || unknown {
            self.met[Kind::Pod as usize] = true;
            self.page_of_pods.get_or_insert_with(|| at.place());
        }
    }
}
