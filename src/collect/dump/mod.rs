//! Reads saved dumps: files, directories, streams and archives. The result has the same few fields as a live read.
//!
//! ```text
//!  walk ──► unpack ──► stream ──► json ──► objects ──► Observed
//!  (-f)     (gzip,     (which      (lists,  (each kept
//!            tar,       document    items)   once, gaps)
//!            zip)       starts         ▲
//!                       where)         │
//!                          └──► yaml ──┘
//! ```
//!
//! Texts are read through a [`text_buffer`], so that a dump of any size needs memory for one object only. The inventory
//! reports what a dump does not contain; what cannot be read is a [`DumpError`] that names the place. `observe` runs
//! these steps. The reader guards against accidents, not against disguise: whatever it skips gets the one test of
//! [`clues`].

mod clues;
mod copies;
mod cut_list;
mod error;
mod file_kind;
mod json;
mod objects;
mod observe;
mod request;
mod stray_bytes;
mod stream;
mod text_buffer;
mod uids;
mod unpack;
mod walk;

pub use error::DumpError;
pub use observe::{observe, observe_from};
pub use request::{DumpRequest, DumpSource, Input};
pub(crate) use unpack::{DamagedArchiveError, UNCHECKED_UNPACKED_BYTES};
