//! Decodes the few fields that the product needs of Nodes, Pods, Leases, `ClusterOperator`s and answers of `/version`.
//! `save` writes the same fields.
//!
//! ```text
//!  protobuf ──► proto ─┐                             ┌─► Observed values
//!                      ├─► objects (the fields) ─► read
//!  JSON ──────► json ──┘          ▲
//!                                 └── collect::save writes them
//! ```
//!
//! [`objects`] defines each field once, for both encodings, and [`values`] the types of fields. [`proto`] and [`parts`]
//! split an object into its members without decoding them; [`read`] decodes the members that are needed.
//! [`event`] splits a watch, [`table`] reads the names of pods, and `daemon_set` what only a live run lists. `live` and
//! `dump` provide the bytes.

#[cfg(feature = "live")]
pub(crate) mod daemon_set;
pub mod event;
pub mod json;
pub(crate) mod objects;
pub(crate) mod parts;
pub mod proto;
mod read;
pub mod table;
pub(crate) mod values;

pub use read::DecodedPod;
#[cfg(feature = "live")]
pub(crate) use read::undecodable_object_error;
pub(crate) use read::{DecodedLease, NodeWithHeartbeat};
