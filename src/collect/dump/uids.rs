//! Finds names with two different uids: they show two clusters, or one cluster at two times.

use super::error::{DumpError, InputPosition};
use crate::inventory::observed::Meta;

/// At most this many objects that appear with two different uids are remembered. They are checked after all input was read.
const MAX_CONTRADICTIONS: usize = 16;

#[derive(Default)]
pub(super) struct UidConflicts(Vec<UidConflict>);

struct UidConflict {
    object: String,
    uids: [String; 2],
    first: InputPosition,
    second: InputPosition,
}

impl UidConflicts {
    /// Records a conflict if two objects of the same name have different uids.
    pub(super) fn record_if_uids_differ(
        &mut self,
        kind: &str,
        first: (&Meta, &InputPosition),
        second: (&Meta, &InputPosition),
    ) {
        if let (Some(old), Some(new)) = (valid_uid(first.0), valid_uid(second.0))
            && old != new
            && self.0.len() < MAX_CONTRADICTIONS
        {
            self.0.push(UidConflict {
                object: kind_namespace_name_path(kind, second.0.namespace.as_deref(), &second.0.name),
                uids: [old.to_owned(), new.to_owned()],
                first: first.1.clone(),
                second: second.1.clone(),
            });
        }
    }

    /// Returns an error for the first object name that appeared with two uids. A uid that several of `kept_objects`
    /// share was written by hand and is ignored.
    pub(super) fn fail_on_first_conflict<'m>(
        &self,
        kept_objects: &(impl Iterator<Item = &'m Meta> + Clone),
    ) -> Result<(), DumpError> {
        for contradiction in &self.0 {
            let of = |uid: &String| {
                kept_objects
                    .clone()
                    .filter(|meta| meta.uid.as_ref() == Some(uid))
                    .count()
            };
            if contradiction.uids.iter().all(|uid| of(uid) < 2) {
                return Err(DumpError::TwoObjects {
                    object: contradiction.object.clone(),
                    first: contradiction.first.clone(),
                    second: contradiction.second.clone(),
                });
            }
        }
        Ok(())
    }
}

fn valid_uid(meta: &Meta) -> Option<&str> {
    meta.uid.as_deref().filter(|uid| is_non_zero_uuid(uid))
}

/// Whether a text is a valid uid: a UUID that is not all zeros. Redacted uids are not.
pub(super) fn is_non_zero_uuid(text: &str) -> bool {
    let is_uuid = text.len() == 36
        && text.bytes().enumerate().all(|(at, byte)| match at {
            8 | 13 | 18 | 23 => byte == b'-',
            _ => byte.is_ascii_hexdigit(),
        });
    let is_zero = text.bytes().all(|byte| matches!(byte, b'0' | b'-'));
    is_uuid && !is_zero
}

/// `KIND/NAMESPACE/NAME`, or `KIND/NAME` without a namespace.
pub(super) fn kind_namespace_name_path(kind: &str, namespace: Option<&str>, name: &str) -> String {
    match namespace {
        Some(namespace) => [kind, "/", namespace, "/", name].concat(),
        None => [kind, "/", name].concat(),
    }
}
