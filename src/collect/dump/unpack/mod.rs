//! Returns the texts in a file. gzip, tar and zip may be nested, and are unpacked as a stream.
//!
//! [`files`] finds out how a file is packed, [`tar`] and [`zip`] read the members of an archive.
//! [`bound`] limits the size, since a hostile archive could unpack without end.

mod bound;
mod files;
mod gzip;
mod tar;
mod zip;

pub(crate) use bound::{Damage, FREE};
pub(super) use bound::{Unpacking, read_error};
pub(super) use files::{Unpacked, Unread};
