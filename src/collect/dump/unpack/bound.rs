//! Limits the size of decompressed data, and describes the errors of reading it.

use std::io::{self, Read};
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

use crate::collect::dump::error::DumpError;
use crate::collect::dump::text_buffer::TextBuffer;

/// The highest accepted ratio of unpacked to packed size. Dumps compress to about a twentieth, and a stream of zeros to
/// a thousandth.
pub(super) const MAX_RATIO: u64 = 40;
/// Below this total unpacked size of all inputs, the compression ratio is not checked.
pub(crate) const FREE: u64 = 2 << 30;
/// Each Node and Pod adds this many bytes to the size below which the compression ratio is not checked. The objects of a
/// large cluster are alike and compress far better.
const PER_OBJECT: u64 = 32 << 10;

/// How much of all inputs was read, before and after decompression.
#[derive(Clone)]
pub(in crate::collect::dump) struct Unpacking {
    packed: Arc<AtomicU64>,
    unpacked: Arc<AtomicU64>,
    free: Arc<AtomicU64>,
}

impl Unpacking {
    /// Starts counting. Below `unchecked_bytes` unpacked bytes, the compression ratio is not checked.
    pub(in crate::collect::dump) fn new(unchecked_bytes: u64) -> Self {
        Self {
            packed: Arc::default(),
            unpacked: Arc::default(),
            free: Arc::new(unchecked_bytes.into()),
        }
    }

    /// Raises the size below which the compression ratio is not checked, because the input had one more Node or Pod.
    pub(in crate::collect::dump) fn raise_allowance_for_object(&self) {
        let free = self.free.load(Ordering::Relaxed);
        self.free
            .store(free.saturating_add(PER_OBJECT), Ordering::Relaxed);
    }
}

/// What is wrong with packed data or with its encoding, and what to do.
#[derive(Debug, thiserror::Error)]
#[error("{0}")]
pub(crate) struct Damage(pub(crate) &'static str);

impl Damage {
    pub(super) const CUT: Self = Self("the archive has no end: it was cut, take the dump again");
    pub(super) const DATA: Self = Self("its packed data is damaged: take the dump again");
}

impl From<Damage> for io::Error {
    fn from(damage: Damage) -> Self {
        Self::new(io::ErrorKind::InvalidData, damage)
    }
}

/// Replaces the error of a decompressor with a [`Damage`] that says what to do. Errors of the system and of the caller's
/// reader stay.
fn with_plain_message(error: io::Error) -> io::Error {
    use io::ErrorKind::{InvalidData, InvalidInput, UnexpectedEof};
    match error.kind() {
        _ if error
            .get_ref()
            .is_some_and(<dyn std::error::Error + Send + Sync>::is::<Damage>) =>
        {
            error
        }
        UnexpectedEof => Damage::CUT.into(),
        InvalidData | InvalidInput => Damage::DATA.into(),
        _ => error,
    }
}

/// The error for a failed read, or for data that exceeds the limit.
pub(in crate::collect::dump) fn read_error(buffer: &TextBuffer<'_>, error: io::Error) -> DumpError {
    let file = buffer.file().to_string();
    if is_ratio_exceeded(&error) {
        return DumpError::Endless {
            file,
            ratio: MAX_RATIO,
        };
    }
    match error.kind() {
        io::ErrorKind::UnexpectedEof => DumpError::Cut {
            at: buffer.place_at(buffer.rest().len()),
            inside: "its packed data".to_owned(),
        },
        _ => DumpError::Broken {
            file,
            line: buffer.line(),
            source: with_plain_message(error),
        },
    }
}

/// The error inside a reader that exceeds the limit.
#[derive(Debug, thiserror::Error)]
#[error("more than {MAX_RATIO} times the packed size")]
struct Endless;

/// Whether an error was caused by the limit on the compression ratio.
fn is_ratio_exceeded(error: &io::Error) -> bool {
    let mut next = error
        .get_ref()
        .map(|inner| inner as &(dyn std::error::Error + 'static));
    while let Some(error) = next {
        if error.is::<Endless>() {
            return true;
        }
        next = match error.downcast_ref::<io::Error>() {
            Some(inner) => inner
                .get_ref()
                .map(|inner| inner as &(dyn std::error::Error + 'static)),
            None => error.source(),
        };
    }
    false
}

/// A reader that counts the packed bytes of an input.
pub(super) struct Counted<R> {
    pub(super) inner: R,
    pub(super) unpacking: Unpacking,
}

impl<R: Read> Read for Counted<R> {
    fn read(&mut self, into: &mut [u8]) -> io::Result<usize> {
        let count = self.inner.read(into)?;
        self.unpacking.packed.fetch_add(count as u64, Ordering::Relaxed);
        Ok(count)
    }
}

/// A reader that fails if the decompressed data exceeds the limit.
pub(super) struct Bounded<R> {
    pub(super) inner: R,
    pub(super) unpacking: Unpacking,
}

impl<R: Read> Read for Bounded<R> {
    fn read(&mut self, into: &mut [u8]) -> io::Result<usize> {
        let count = self.inner.read(into)?;
        let Unpacking {
            packed,
            unpacked,
            free,
        } = &self.unpacking;
        let unpacked = unpacked.fetch_add(count as u64, Ordering::Relaxed) + count as u64;
        let bound = packed.load(Ordering::Relaxed).saturating_mul(MAX_RATIO);
        if unpacked > free.load(Ordering::Relaxed) && unpacked > bound {
            return Err(io::Error::other(Endless));
        }
        Ok(count)
    }
}

pub(super) fn unpack_error(name: &str, source: io::Error) -> DumpError {
    if is_ratio_exceeded(&source) {
        return DumpError::Endless {
            file: name.to_owned(),
            ratio: MAX_RATIO,
        };
    }
    DumpError::Broken {
        file: name.to_owned(),
        line: 0,
        source: with_plain_message(source),
    }
}
