//! Reads the members of a tar archive.

use std::cell::Cell;
use std::io::{self, Read};

use super::bound::{DamagedArchiveError, dump_error_for_failed_unpacking};
use super::files::{ArchiveMemberCallback, UnreadReason};
use crate::collect::dump::error::DumpError;

/// The longest accepted path of a file in a tar archive, in bytes.
const MAX_NAME: u64 = 16 << 10;

/// Calls `on_member` for the members of a tar archive in their order, except for directories.
pub(super) fn for_each_member(
    archive_name: &str,
    archive: impl Read,
    on_member: &mut ArchiveMemberCallback<'_>,
) -> Result<(), DumpError> {
    let (zeros, failed) = (Cell::new(0), Cell::new(false));
    let mut archive = tar::Archive::new(TrailingZeroCounter {
        inner: archive,
        zeros: &zeros,
        failed: &failed,
    });
    // Another archive may follow the end mark, as after `cat a.tar.gz b.tar.gz`.
    archive.set_ignore_zeros(true);
    let mut long_name = None;
    // The raw entries are used, because the crate's own reader of long names accepts names of any length.
    let entries = archive
        .entries()
        .map_err(|error| dump_error_for_failed_unpacking(archive_name, error))?
        .raw(true);
    for entry in entries {
        let mut entry = entry.map_err(|error| {
            dump_error_for_failed_unpacking(archive_name, error_for_unreadable_header(error, &failed))
        })?;
        let kind = entry.header().entry_type();
        if kind.is_gnu_longlink() || kind.is_pax_global_extensions() {
            continue;
        }
        if kind.is_gnu_longname() || kind.is_pax_local_extensions() {
            let mut text = Vec::new();
            (&mut entry)
                .take(MAX_NAME)
                .read_to_end(&mut text)
                .map_err(|error| dump_error_for_failed_unpacking(archive_name, error))?;
            let found = if kind.is_gnu_longname() {
                text.split(|byte| *byte == 0).next().map(<[u8]>::to_vec)
            } else {
                path_in_pax_header(&text)
            };
            long_name = found.or(long_name);
            continue;
        }
        let short_name = || entry.header().path_bytes().into_owned();
        let path = long_name.take().unwrap_or_else(short_name);
        if kind.is_dir() {
            continue;
        }
        let member = format!("{archive_name}:{}", String::from_utf8_lossy(&path));
        let is_regular = kind.is_file() || kind.is_contiguous();
        on_member(
            member,
            if is_regular {
                Ok(Box::new(entry))
            } else {
                Err(UnreadReason::NotRegular)
            },
        )?;
    }
    if zeros.get() < 512 {
        return Err(dump_error_for_failed_unpacking(
            archive_name,
            DamagedArchiveError::CUT.into(),
        ));
    }
    Ok(())
}

/// The path in a member's extended header.
fn path_in_pax_header(text: &[u8]) -> Option<Vec<u8>> {
    tar::PaxExtensions::new(text)
        .filter_map(Result::ok)
        .find(|extension| extension.key_bytes() == b"path")
        .map(|extension| extension.value_bytes().to_vec())
}

/// The error for a header that cannot be read: the underlying reader's error if that failed, and otherwise a message
/// that the archive is damaged.
fn error_for_unreadable_header(error: io::Error, has_reader_failed: &Cell<bool>) -> io::Error {
    if has_reader_failed.get() {
        error
    } else {
        DamagedArchiveError("the archive is damaged or was cut: take the dump again").into()
    }
}

/// A reader that counts the zero bytes at the end of an archive. A complete tar archive ends with at least a thousand,
/// and one that was cut does not.
struct TrailingZeroCounter<'c, R> {
    inner: R,
    zeros: &'c Cell<usize>,
    failed: &'c Cell<bool>,
}

impl<R: Read> Read for TrailingZeroCounter<'_, R> {
    fn read(&mut self, into: &mut [u8]) -> io::Result<usize> {
        let count = self.inner.read(into).inspect_err(|_| self.failed.set(true))?;
        let zeros = into[..count].iter().rev().take_while(|byte| **byte == 0).count();
        let before = if zeros == count { self.zeros.get() } else { 0 };
        self.zeros.set(before.saturating_add(zeros));
        Ok(count)
    }
}
