//! Reads clusters: `live` from a server, `dump` from files. Both return
//! [`Observed`](crate::inventory::observed::Observed) values and judge nothing.

pub mod cap;
#[cfg(feature = "live")]
pub mod connect;
mod decoding;
pub mod dump;
pub(crate) mod error_chain;
mod json_error;
pub(crate) mod kubeconfig;
#[cfg(feature = "live")]
pub mod live;
pub(crate) mod location;
pub(crate) mod masking;
pub(crate) mod program;
pub mod save;
pub(crate) mod small_file;
pub mod update;
pub mod wire;

pub use kubeconfig::context_names;
