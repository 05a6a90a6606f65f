//! The form v4 stores some gaps inside one for an unreadable Node, under `objects.cause`.

use serde::{Deserialize, Deserializer, Serialize, Serializer, de, ser};
use serde_json::Value;
use serde_json::value::RawValue;

use crate::inventory::read_gap::ReadGap;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct SavedGap(pub(super) ReadGap);

impl Serialize for SavedGap {
    fn serialize<S: Serializer>(&self, into: S) -> Result<S::Ok, S::Error> {
        if self.0
            < (ReadGap::TableLines {
                lines: [].into_iter().collect(),
            })
        {
            return self.0.serialize(into);
        }
        let wrapped = serde_json::to_string(&self.0).and_then(|cause| {
            let first = r#"[{"malformed":{"encoding":{}}}]"#;
            RawValue::from_string(format!(
                r#"{{"unreadable":{{"resource":"nodes","objects":{{"first":{first},"total":1,"cause":{cause}}}}}}}"#
            ))
        });
        wrapped.map_err(ser::Error::custom)?.serialize(into)
    }
}

impl<'de> Deserialize<'de> for SavedGap {
    fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        let gap = Value::deserialize(from)?;
        let own = gap.pointer("/unreadable/objects/cause").unwrap_or(&gap);
        ReadGap::deserialize(own).map(Self).map_err(de::Error::custom)
    }
}
