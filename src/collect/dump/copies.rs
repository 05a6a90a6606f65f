//! Keeps each object once, by kind, namespace and name. The copy with the newest resourceVersion counts, even if it is
//! one that would not be kept. If the versions cannot be compared and the copies differ, it is an error.

use std::cmp::Ordering;
use std::hash::{BuildHasher, RandomState};

use foldhash::HashMap;

use super::error::{DumpError, Escaped, InputPosition};
use super::uids::{UidConflicts, kind_namespace_name_path};
use crate::collect::location::Location;
use crate::inventory::extras::Controller;
use crate::inventory::observed::{Meta, ObservedLease, ObservedNode, ObservedOperator, ObservedPod};

pub(super) trait Named: PartialEq {
    fn meta(&self) -> &Meta;
    fn meta_mut(&mut self) -> &mut Meta;
}

macro_rules! named {
    ($($kind:ty),*) => {$(
        impl Named for $kind {
            fn meta(&self) -> &Meta {
                &self.meta
            }
            fn meta_mut(&mut self) -> &mut Meta {
                &mut self.meta
            }
        }
    )*};
}

named!(
    ObservedNode,
    ObservedPod,
    ObservedLease,
    ObservedOperator,
    ControlNode
);

/// A k0s `ControlNode`, with the metadata that shows which copy is the newest if the input has it more than once.
#[derive(Debug, PartialEq)]
pub(super) struct ControlNode {
    pub(super) meta: Meta,
    pub(super) controller: Controller,
}

enum NewestCopy {
    /// The object's newest copy is stored, at this index of `DeduplicatedObjects::objects`.
    Kept(usize),
    /// The object's newest copy is not stored, because it is deleted or irrelevant. The fields are its resourceVersion
    /// and its position in the input.
    PassedOver(Option<u64>, InputPosition),
}

pub(super) struct DeduplicatedObjects<T> {
    kind: &'static str,
    hashes: RandomState,
    /// Which copy of each object is the newest in the input, by the hash of the object's namespace and name. The names
    /// themselves are stored only for objects that are not ignored.
    known: HashMap<u64, NewestCopy>,
    objects: Vec<Option<(T, InputPosition)>>,
    contradictions: UidConflicts,
    /// How many objects appeared again with another resourceVersion, and the name of the first such object.
    repeated: Option<(usize, String)>,
}

impl<T: Named> DeduplicatedObjects<T> {
    pub(super) fn new(lowercase_kind: &'static str) -> Self {
        Self {
            kind: lowercase_kind,
            hashes: RandomState::new(),
            known: HashMap::default(),
            objects: Vec::new(),
            contradictions: UidConflicts::default(),
            repeated: None,
        }
    }

    pub(super) fn stored_count(&self) -> usize {
        self.objects.len()
    }

    /// How many distinct objects the input had, including those that are ignored and not stored.
    pub(super) fn count_including_ignored(&self) -> usize {
        self.known.len()
    }

    pub(super) fn contains_even_if_ignored(&self, namespace: Option<&str>, name: &str) -> bool {
        self.known.contains_key(&self.hashes.hash_one((namespace, name)))
    }

    pub(super) fn get(&self, namespace: Option<&str>, name: &str) -> Option<&T> {
        match self.known.get(&self.hashes.hash_one((namespace, name)))? {
            NewestCopy::Kept(index) => self.objects[*index].as_ref().map(|(object, _)| object),
            NewestCopy::PassedOver(..) => None,
        }
    }

    pub(super) fn iter(&self) -> impl Iterator<Item = &(T, InputPosition)> {
        self.objects.iter().flatten()
    }

    fn hash_of_namespace_and_name(&self, meta: &Meta) -> u64 {
        self.hashes
            .hash_one((meta.namespace.as_deref(), meta.name.as_str()))
    }

    fn kind_namespace_and_name(&self, meta: &Meta) -> String {
        kind_namespace_name_path(self.kind, meta.namespace.as_deref(), &meta.name)
    }

    /// Adds an object. If a copy of it was added before, the newer of the two is kept.
    pub(super) fn add(&mut self, object: T, at: InputPosition) -> Result<(), DumpError> {
        let key = self.hash_of_namespace_and_name(object.meta());
        let index = match self.known.get(&key) {
            None => {
                self.store_as_newest_copy(key, object, at);
                return Ok(());
            }
            Some(NewestCopy::PassedOver(version, first)) => {
                // The earlier copy was ignored and this copy is not, so they differ: only one of them may be a
                // component's pod.
                match compare_second_resource_version_to_first(
                    *version,
                    numeric_resource_version(object.meta()),
                ) {
                    Some(Ordering::Greater) => {
                        self.count_duplicate_copy(object.meta());
                        self.store_as_newest_copy(key, object, at);
                        return Ok(());
                    }
                    Some(Ordering::Less) => {
                        self.count_duplicate_copy(object.meta());
                        return Ok(());
                    }
                    Some(Ordering::Equal) | None => {
                        return Err(DumpError::Ambiguous {
                            object: self.kind_namespace_and_name(object.meta()),
                            first: first.clone(),
                            second: at,
                        });
                    }
                }
            }
            Some(NewestCopy::Kept(index)) => *index,
        };
        let Some((first, first_at)) = &self.objects[index] else {
            self.store_as_newest_copy(key, object, at);
            return Ok(());
        };
        let (old, new) = (first.meta(), object.meta());
        self.contradictions
            .record_if_uids_differ(self.kind, (old, first_at), (new, &at));
        let order = compare_second_resource_version_to_first(
            numeric_resource_version(old),
            numeric_resource_version(new),
        );
        match order {
            Some(Ordering::Equal) | None => {
                if differ_beyond_resource_version_and_uid(first, object) {
                    let label = kind_namespace_name_path(self.kind, old.namespace.as_deref(), &old.name);
                    return Err(DumpError::Ambiguous {
                        object: label,
                        first: first_at.clone(),
                        second: at,
                    });
                }
            }
            Some(Ordering::Greater) => {
                self.count_duplicate_copy(object.meta());
                self.objects[index] = Some((object, at));
            }
            // The older copy is ignored.
            Some(Ordering::Less) => self.count_duplicate_copy(object.meta()),
        }
        Ok(())
    }

    /// Records the resourceVersion of a deleted or irrelevant object, so that an older copy of it in the input is not used.
    pub(super) fn add_ignored_copy(&mut self, meta: &Meta, at: InputPosition) -> Result<(), DumpError> {
        let key = self.hash_of_namespace_and_name(meta);
        let version = numeric_resource_version(meta);
        match self.known.get_mut(&key) {
            None => {
                self.known.insert(key, NewestCopy::PassedOver(version, at));
            }
            Some(NewestCopy::PassedOver(known, first)) => {
                if compare_second_resource_version_to_first(*known, version) == Some(Ordering::Greater) {
                    (*known, *first) = (version, at);
                }
            }
            Some(NewestCopy::Kept(index)) => {
                let index = *index;
                let Some((first, first_at)) = &self.objects[index] else {
                    return Ok(());
                };
                match compare_second_resource_version_to_first(
                    numeric_resource_version(first.meta()),
                    version,
                ) {
                    Some(Ordering::Greater) => {
                        self.count_duplicate_copy(meta);
                        self.objects[index] = None;
                        self.known.insert(key, NewestCopy::PassedOver(version, at));
                    }
                    Some(Ordering::Less) => self.count_duplicate_copy(meta),
                    Some(Ordering::Equal) | None => {
                        return Err(DumpError::Ambiguous {
                            object: self.kind_namespace_and_name(meta),
                            first: first_at.clone(),
                            second: at,
                        });
                    }
                }
            }
        }
        Ok(())
    }

    fn store_as_newest_copy(&mut self, name_hash: u64, object: T, at: InputPosition) {
        self.known.insert(name_hash, NewestCopy::Kept(self.objects.len()));
        self.objects.push(Some((object, at)));
    }

    fn count_duplicate_copy(&mut self, meta: &Meta) {
        let kind = self.kind;
        let (count, _) = self.repeated.get_or_insert_with(|| {
            (
                0,
                kind_namespace_name_path(kind, meta.namespace.as_deref(), &meta.name),
            )
        });
        *count += 1;
    }

    /// The warning about objects that appeared more than once.
    pub(super) fn duplicates_warning(&self) -> Option<String> {
        self.repeated.as_ref().map(|(count, example)| {
            let example = Escaped(example);
            match count {
                1 => format!("{example} appears twice in the input: the newest by resourceVersion counts"),
                _ => format!(
                    "{count} objects appear more than once in the input ({example} …): the newest by resourceVersion counts"
                ),
            }
        })
    }

    /// Returns an error if two objects have the same name and different uids.
    pub(super) fn reject_conflicting_uids(&self) -> Result<(), DumpError> {
        let kept = self.objects.iter().flatten();
        self.contradictions
            .fail_on_first_conflict(&kept.map(|(object, _)| object.meta()))
    }

    /// Where each object is in its file.
    pub(super) fn locations(&self) -> impl Iterator<Item = Location> {
        self.objects.iter().flatten().map(|(object, at)| {
            Location::new(self.kind_namespace_and_name(object.meta()), &*at.file, at.line)
        })
    }

    pub(super) fn into_sorted_objects(self) -> Vec<T> {
        // Unlike `flatten`, this reuses the memory of the list.
        let mut objects: Vec<T> = self.objects.into_iter().filter_map(|it| Some(it?.0)).collect();
        objects.sort_unstable_by(|a, b| {
            let (a, b) = (a.meta(), b.meta());
            (&a.namespace, &a.name).cmp(&(&b.namespace, &b.name))
        });
        objects
    }
}

/// Whether two copies of an object differ in more than their resourceVersion and uid.
fn differ_beyond_resource_version_and_uid<T: Named>(first: &T, mut second: T) -> bool {
    let old = first.meta();
    let (version, uid) = (old.resource_version.clone(), old.uid.clone());
    let meta = second.meta_mut();
    (meta.resource_version, meta.uid) = (version, uid);
    second != *first
}

/// The resourceVersion, if it is a number.
fn numeric_resource_version(meta: &Meta) -> Option<u64> {
    meta.resource_version.as_deref()?.parse().ok()
}

/// How the second resourceVersion compares with the first, if both are known.
fn compare_second_resource_version_to_first(first: Option<u64>, second: Option<u64>) -> Option<Ordering> {
    Some(second?.cmp(&first?))
}

#[cfg(test)]
mod tests {
    use super::*;

    const UID: &str = "11111111-2222-3333-4444-555555555555";

    fn at(line: u64) -> InputPosition {
        InputPosition {
            file: "f".into(),
            line,
            column: 1,
        }
    }

    fn node(name: &str, uid: Option<&str>, version: Option<&str>, kubelet: &str) -> ObservedNode {
        ObservedNode {
            meta: Meta {
                name: name.to_owned(),
                uid: uid.map(ToOwned::to_owned),
                resource_version: version.map(ToOwned::to_owned),
                ..Meta::default()
            },
            kubelet_version: Some(kubelet.to_owned()),
            ..ObservedNode::default()
        }
    }

    fn kept_versions_and_warning(nodes: &[ObservedNode]) -> Result<(Vec<String>, bool), String> {
        let mut once = DeduplicatedObjects::new("node");
        for (line, node) in (1..).zip(nodes) {
            once.add(node.clone(), at(line))
                .map_err(|error| error.to_string())?;
        }
        let warned = once.duplicates_warning().is_some();
        let versions = once
            .into_sorted_objects()
            .into_iter()
            .filter_map(|node| node.kubelet_version);
        Ok((versions.collect(), warned))
    }

    #[test]
    fn the_newest_by_resource_version_counts_whichever_comes_first() {
        let old = node("a", Some(UID), Some("99"), "v1.35.0");
        let new = node("a", Some(UID), Some("100"), "v1.36.0");
        let wanted = Ok((vec!["v1.36.0".to_owned()], true));
        assert_eq!(kept_versions_and_warning(&[old.clone(), new.clone()]), wanted);
        assert_eq!(kept_versions_and_warning(&[new.clone(), old.clone()]), wanted);
        assert_eq!(kept_versions_and_warning(&[old.clone(), new, old]), wanted);
    }

    #[test]
    fn equal_objects_are_one_without_a_word() {
        let one = node("a", None, None, "v1.36.0");
        assert_eq!(
            kept_versions_and_warning(&[one.clone(), one]),
            Ok((vec!["v1.36.0".to_owned()], false))
        );
    }

    #[test]
    fn where_it_cannot_be_told_and_they_differ_it_is_an_error() {
        for (first, second) in [
            (None, None),
            (Some("7"), None),
            (Some("7"), Some("7")),
            (Some("a"), Some("b")),
        ] {
            let error = kept_versions_and_warning(&[
                node("a", None, first, "v1.35.0"),
                node("a", None, second, "v1.36.0"),
            ]);
            let error = error.unwrap_err();
            assert!(error.contains("node/a appears twice"), "{error}");
            assert!(error.contains("f:1:1") && error.contains("f:2:1"), "{error}");
        }
    }
}
