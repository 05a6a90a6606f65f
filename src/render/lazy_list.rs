//! A list whose items are made while it is written, so that a large document is never in memory as a whole.

use std::borrow::Cow;

use schemars::{JsonSchema, Schema, SchemaGenerator};
use serde::{Serialize, Serializer};

/// A list that is serialized like a `Vec<T>`, but makes each item only when it is written.
pub(crate) struct LazyList<'a, T> {
    len: usize,
    item: Box<dyn Fn(usize) -> T + 'a>,
}

impl<'a, T> LazyList<'a, T> {
    pub(super) fn from_slice<S>(sources: &'a [S], make_item: impl Fn(&'a S) -> T + 'a) -> Self {
        Self {
            len: sources.len(),
            item: Box::new(move |index| make_item(&sources[index])),
        }
    }

    pub(super) fn from_owned<S: 'a>(sources: Vec<S>, make_item: impl Fn(&S) -> T + 'a) -> Self {
        Self {
            len: sources.len(),
            item: Box::new(move |index| make_item(&sources[index])),
        }
    }
}

impl<T: Serialize> Serialize for LazyList<'_, T> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_seq((0..self.len).map(&self.item))
    }
}

impl<T: JsonSchema> JsonSchema for LazyList<'_, T> {
    fn inline_schema() -> bool {
        true
    }

    fn schema_name() -> Cow<'static, str> {
        Vec::<T>::schema_name()
    }

    fn json_schema(generator: &mut SchemaGenerator) -> Schema {
        Vec::<T>::json_schema(generator)
    }
}
