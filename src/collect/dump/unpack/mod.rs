//! Returns the texts in a file. gzip, tar and UTF-16 may be nested, and are decoded as a stream.
//!
//! [`files`] finds out how a file is packed, [`archive`] reads the members of a tar archive, [`utf16`] decodes text.
//! [`bound`] limits the size, since a hostile archive could unpack without end.

mod archive;
mod bound;
mod files;
mod utf16;

pub(super) use bound::{FREE, Unpacking, failed};
pub(super) use files::{Unpacked, Unread};
