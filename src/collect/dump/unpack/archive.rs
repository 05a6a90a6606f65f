//! Reads the members of a tar archive.

use std::io::{self, Read};
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

use super::bound::broken;
use crate::collect::dump::error::DumpError;

/// The longest name of an archive's member.
const MAX_NAME: u64 = 16 << 10;

/// Called with the name and the content of a member; only a regular file has one.
type Each<'e> = dyn FnMut(String, Option<Box<dyn Read + '_>>) -> Result<(), DumpError> + 'e;

/// Calls `each` for the members of a tar archive in their order, except for directories.
pub(super) fn members(name: &str, archive: impl Read, each: &mut Each<'_>) -> Result<(), DumpError> {
    let zeros = Arc::new(AtomicU64::new(0));
    let mut archive = tar::Archive::new(Tail {
        inner: archive,
        zeros: Arc::clone(&zeros),
    });
    // Another archive may follow the end mark, as after `cat a.tar.gz b.tar.gz`.
    archive.set_ignore_zeros(true);
    let mut long_name = None;
    // The raw entries are used, because the crate's own reader of long names accepts names of any length.
    let entries = archive.entries().map_err(|error| broken(name, error))?.raw(true);
    for entry in entries {
        let mut entry = entry.map_err(|error| broken(name, error))?;
        let kind = entry.header().entry_type();
        if kind.is_gnu_longlink() || kind.is_pax_global_extensions() {
            continue;
        }
        if kind.is_gnu_longname() || kind.is_pax_local_extensions() {
            let mut text = Vec::new();
            (&mut entry)
                .take(MAX_NAME)
                .read_to_end(&mut text)
                .map_err(|error| broken(name, error))?;
            let found = if kind.is_gnu_longname() {
                text.split(|byte| *byte == 0).next().map(<[u8]>::to_vec)
            } else {
                pax_path(&text)
            };
            long_name = found.or(long_name);
            continue;
        }
        let short_name = || entry.header().path_bytes().into_owned();
        let path = long_name.take().unwrap_or_else(short_name);
        if kind.is_dir() {
            continue;
        }
        let member = format!("{name}:{}", String::from_utf8_lossy(&path));
        let is_regular = kind.is_file() || kind.is_contiguous();
        each(member, is_regular.then(|| Box::new(entry) as _))?;
    }
    if zeros.load(Ordering::Relaxed) < 512 {
        return Err(DumpError::Broken {
            file: name.to_owned(),
            line: 0,
            source: io::Error::new(io::ErrorKind::UnexpectedEof, "the archive has no end: it was cut"),
        });
    }
    Ok(())
}

/// The path in a member's extended header.
fn pax_path(text: &[u8]) -> Option<Vec<u8>> {
    tar::PaxExtensions::new(text)
        .filter_map(Result::ok)
        .find(|extension| extension.key_bytes() == b"path")
        .map(|extension| extension.value_bytes().to_vec())
}

/// Counts the zeros at the end. A complete tar archive ends with at least a thousand, and one that was cut does not.
struct Tail<R> {
    inner: R,
    zeros: Arc<AtomicU64>,
}

impl<R: Read> Read for Tail<R> {
    fn read(&mut self, into: &mut [u8]) -> io::Result<usize> {
        let count = self.inner.read(into)?;
        let zeros = into[..count].iter().rev().take_while(|byte| **byte == 0).count();
        let before = if zeros == count {
            self.zeros.load(Ordering::Relaxed)
        } else {
            0
        };
        self.zeros.store(before + zeros as u64, Ordering::Relaxed);
        Ok(count)
    }
}
