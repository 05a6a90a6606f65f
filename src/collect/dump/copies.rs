//! Keeps each object once, by kind, namespace and name. The copy with the newest resourceVersion counts, even if it is
//! one that would not be kept. If the versions cannot be compared and the copies differ, it is an error.

use std::cmp::Ordering;
use std::hash::{BuildHasher, RandomState};

use foldhash::HashMap;

use super::error::{At, DumpError, Escaped};
use super::uids::{Contradictions, full_name};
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

/// A controller of k0s, with what tells its copies apart.
#[derive(Debug, PartialEq)]
pub(super) struct ControlNode {
    pub(super) meta: Meta,
    pub(super) controller: Controller,
}

enum Known {
    /// The object at this index.
    Kept(usize),
    /// The newest copy is an object that is not kept.
    PassedOver(Option<u64>, At),
}

pub(super) struct Copies<T> {
    kind: &'static str,
    hashes: RandomState,
    /// By the hash of namespace and name. The objects themselves contain the names.
    known: HashMap<u64, Known>,
    objects: Vec<Option<(T, At)>>,
    contradictions: Contradictions,
    /// How many objects appeared again with differences, and the name of one.
    repeated: Option<(usize, String)>,
}

impl<T: Named> Copies<T> {
    pub(super) fn new(kind: &'static str) -> Self {
        Self {
            kind,
            hashes: RandomState::new(),
            known: HashMap::default(),
            objects: Vec::new(),
            contradictions: Contradictions::default(),
            repeated: None,
        }
    }

    pub(super) fn len(&self) -> usize {
        self.objects.len()
    }

    /// How many names were seen, also of objects that are not kept.
    pub(super) fn names(&self) -> usize {
        self.known.len()
    }

    pub(super) fn knows(&self, namespace: Option<&str>, name: &str) -> bool {
        self.known.contains_key(&self.hashes.hash_one((namespace, name)))
    }

    pub(super) fn get(&self, namespace: Option<&str>, name: &str) -> Option<&T> {
        match self.known.get(&self.hashes.hash_one((namespace, name)))? {
            Known::Kept(index) => self.objects[*index].as_ref().map(|(object, _)| object),
            Known::PassedOver(..) => None,
        }
    }

    pub(super) fn iter(&self) -> impl Iterator<Item = &(T, At)> {
        self.objects.iter().flatten()
    }

    fn key(&self, meta: &Meta) -> u64 {
        self.hashes
            .hash_one((meta.namespace.as_deref(), meta.name.as_str()))
    }

    fn label(&self, meta: &Meta) -> String {
        full_name(self.kind, meta.namespace.as_deref(), &meta.name)
    }

    /// Keeps an object, or the newer one of it and its copy.
    pub(super) fn add(&mut self, object: T, at: At) -> Result<(), DumpError> {
        let key = self.key(object.meta());
        let index = match self.known.get(&key) {
            None => {
                self.keep(key, object, at);
                return Ok(());
            }
            Some(Known::PassedOver(version, first)) => {
                // They differ: one may be a component's pod and the other not.
                match newer(*version, number(object.meta())) {
                    Some(Ordering::Greater) => {
                        self.note(object.meta());
                        self.keep(key, object, at);
                        return Ok(());
                    }
                    Some(Ordering::Less) => {
                        self.note(object.meta());
                        return Ok(());
                    }
                    Some(Ordering::Equal) | None => {
                        return Err(DumpError::Ambiguous {
                            object: self.label(object.meta()),
                            first: first.clone(),
                            second: at,
                        });
                    }
                }
            }
            Some(Known::Kept(index)) => *index,
        };
        let Some((first, first_at)) = &self.objects[index] else {
            self.keep(key, object, at);
            return Ok(());
        };
        let (old, new) = (first.meta(), object.meta());
        self.contradictions
            .compare(self.kind, (old, first_at), (new, &at));
        let order = newer(number(old), number(new));
        match order {
            Some(Ordering::Equal) | None => {
                if differs(first, object) {
                    let label = full_name(self.kind, old.namespace.as_deref(), &old.name);
                    return Err(DumpError::Ambiguous {
                        object: label,
                        first: first_at.clone(),
                        second: at,
                    });
                }
            }
            Some(Ordering::Greater) => {
                self.note(object.meta());
                self.objects[index] = Some((object, at));
            }
            // The older copy is ignored.
            Some(Ordering::Less) => self.note(object.meta()),
        }
        Ok(())
    }

    /// Remembers an object that is not kept, because another copy of it may appear.
    pub(super) fn pass_over(&mut self, meta: &Meta, at: At) -> Result<(), DumpError> {
        let key = self.key(meta);
        let version = number(meta);
        match self.known.get_mut(&key) {
            None => {
                self.known.insert(key, Known::PassedOver(version, at));
            }
            Some(Known::PassedOver(known, first)) => {
                if newer(*known, version) == Some(Ordering::Greater) {
                    (*known, *first) = (version, at);
                }
            }
            Some(Known::Kept(index)) => {
                let index = *index;
                let Some((first, first_at)) = &self.objects[index] else {
                    return Ok(());
                };
                match newer(number(first.meta()), version) {
                    Some(Ordering::Greater) => {
                        self.note(meta);
                        self.objects[index] = None;
                        self.known.insert(key, Known::PassedOver(version, at));
                    }
                    Some(Ordering::Less) => self.note(meta),
                    Some(Ordering::Equal) | None => {
                        return Err(DumpError::Ambiguous {
                            object: self.label(meta),
                            first: first_at.clone(),
                            second: at,
                        });
                    }
                }
            }
        }
        Ok(())
    }

    fn keep(&mut self, key: u64, object: T, at: At) {
        self.known.insert(key, Known::Kept(self.objects.len()));
        self.objects.push(Some((object, at)));
    }

    fn note(&mut self, meta: &Meta) {
        let kind = self.kind;
        let (count, _) = self
            .repeated
            .get_or_insert_with(|| (0, full_name(kind, meta.namespace.as_deref(), &meta.name)));
        *count += 1;
    }

    /// The warning about objects that appeared more than once.
    pub(super) fn repeated(&self) -> Option<String> {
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

    /// Rejects a name with two uids.
    pub(super) fn check_uids(&self) -> Result<(), DumpError> {
        let kept = self.objects.iter().flatten();
        self.contradictions.check(&kept.map(|(object, _)| object.meta()))
    }

    /// Where each object is in its file.
    pub(super) fn places(&self) -> impl Iterator<Item = Location> {
        self.objects
            .iter()
            .flatten()
            .map(|(object, at)| Location::new(self.label(object.meta()), &*at.file, at.line))
    }

    pub(super) fn into_objects(self) -> Vec<T> {
        // Unlike `flatten`, this reuses the memory of the list.
        let mut objects: Vec<T> = self.objects.into_iter().filter_map(|it| Some(it?.0)).collect();
        objects.sort_unstable_by(|a, b| {
            let (a, b) = (a.meta(), b.meta());
            (&a.namespace, &a.name).cmp(&(&b.namespace, &b.name))
        });
        objects
    }
}

/// Whether two copies differ in more than their resourceVersion and uid.
fn differs<T: Named>(first: &T, mut second: T) -> bool {
    let old = first.meta();
    let (version, uid) = (old.resource_version.clone(), old.uid.clone());
    let meta = second.meta_mut();
    (meta.resource_version, meta.uid) = (version, uid);
    second != *first
}

/// The resourceVersion, if it is a number.
fn number(meta: &Meta) -> Option<u64> {
    meta.resource_version.as_deref()?.parse().ok()
}

/// How the second resourceVersion compares with the first, if both are known.
fn newer(first: Option<u64>, second: Option<u64>) -> Option<Ordering> {
    Some(second?.cmp(&first?))
}

#[cfg(test)]
mod tests {
    use super::*;

    const UID: &str = "11111111-2222-3333-4444-555555555555";

    fn at(line: u64) -> At {
        At {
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

    fn told(nodes: &[ObservedNode]) -> Result<(Vec<String>, bool), String> {
        let mut once = Copies::new("node");
        for (line, node) in (1..).zip(nodes) {
            once.add(node.clone(), at(line))
                .map_err(|error| error.to_string())?;
        }
        let warned = once.repeated().is_some();
        let versions = once
            .into_objects()
            .into_iter()
            .filter_map(|node| node.kubelet_version);
        Ok((versions.collect(), warned))
    }

    #[test]
    fn the_newest_by_resource_version_counts_whichever_comes_first() {
        let old = node("a", Some(UID), Some("99"), "v1.35.0");
        let new = node("a", Some(UID), Some("100"), "v1.36.0");
        let wanted = Ok((vec!["v1.36.0".to_owned()], true));
        assert_eq!(told(&[old.clone(), new.clone()]), wanted);
        assert_eq!(told(&[new.clone(), old.clone()]), wanted);
        assert_eq!(told(&[old.clone(), new, old]), wanted);
    }

    #[test]
    fn equal_objects_are_one_without_a_word() {
        let one = node("a", None, None, "v1.36.0");
        assert_eq!(told(&[one.clone(), one]), Ok((vec!["v1.36.0".to_owned()], false)));
    }

    #[test]
    fn where_it_cannot_be_told_and_they_differ_it_is_an_error() {
        for (first, second) in [
            (None, None),
            (Some("7"), None),
            (Some("7"), Some("7")),
            (Some("a"), Some("b")),
        ] {
            let error = told(&[
                node("a", None, first, "v1.35.0"),
                node("a", None, second, "v1.36.0"),
            ]);
            let error = error.unwrap_err();
            assert!(error.contains("node/a appears twice"), "{error}");
            assert!(error.contains("f:1:1") && error.contains("f:2:1"), "{error}");
        }
    }
}
