//! Returns the texts in a file. gzip, tar and zip may be nested, and are unpacked as a stream.
//!
//! [`files`] finds out how a file is packed, [`tar`] and [`zip`] read the members of an archive.
//! [`bound`] limits the size, since a hostile archive could unpack without end.

mod bound;
mod files;
mod gzip;
mod tar;
mod zip;

pub(crate) use bound::{DamagedArchiveError, UNCHECKED_UNPACKED_BYTES};
pub(super) use bound::{DecompressionBudget, dump_error_for_failed_read};
pub(super) use files::{UnpackedFile, UnreadReason};
