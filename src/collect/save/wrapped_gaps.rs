//! Reads saved gaps. The form v4 wraps some gaps in a gap for an unreadable Node, under `objects.cause`; these are
//! unwrapped.

use serde::{Deserialize, Deserializer, Serialize, de};
use serde_json::Value;

use crate::inventory::read_gap::ReadGap;

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub(crate) struct SavedGap(pub(super) ReadGap);

impl<'de> Deserialize<'de> for SavedGap {
    fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        let gap = Value::deserialize(from)?;
        let own = gap.pointer("/unreadable/objects/cause").unwrap_or(&gap);
        ReadGap::deserialize(own).map(Self).map_err(de::Error::custom)
    }
}
