//! Reads the gaps that the form v4 stores inside one for an unreadable Node, under `objects.cause`.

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
