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
pub(crate) const UNCHECKED_UNPACKED_BYTES: u64 = 2 << 30;
/// Each Node and Pod adds this many bytes to the size below which the compression ratio is not checked. The objects of a
/// large cluster are alike and compress far better.
const PER_OBJECT: u64 = 32 << 10;

/// Counts the packed and unpacked bytes of all inputs, to limit the compression ratio of a hostile archive.
#[derive(Clone)]
pub(in crate::collect::dump) struct DecompressionBudget {
    packed: Arc<AtomicU64>,
    unpacked: Arc<AtomicU64>,
    free: Arc<AtomicU64>,
}

impl DecompressionBudget {
    /// Starts counting. Below `unchecked_bytes` unpacked bytes, the compression ratio is not checked.
    pub(in crate::collect::dump) fn new(unchecked_bytes: u64) -> Self {
        Self {
            packed: Arc::default(),
            unpacked: Arc::default(),
            free: Arc::new(unchecked_bytes.into()),
        }
    }

    /// Raises the size below which the compression ratio is not checked, because the input had one more Node or Pod.
    pub(in crate::collect::dump) fn raise_for_one_node_or_pod(&self) {
        let free = self.free.load(Ordering::Relaxed);
        self.free
            .store(free.saturating_add(PER_OBJECT), Ordering::Relaxed);
    }
}

/// An error for a damaged archive or text encoding. The message says what is wrong and what the user can do.
#[derive(Debug, thiserror::Error)]
#[error("{0}")]
pub(crate) struct DamagedArchiveError(pub(crate) &'static str);

impl DamagedArchiveError {
    pub(super) const CUT: Self = Self("the archive has no end: it was cut, take the dump again");
    pub(super) const DATA: Self = Self("its packed data is damaged: take the dump again");
}

impl From<DamagedArchiveError> for io::Error {
    fn from(damage: DamagedArchiveError) -> Self {
        Self::new(io::ErrorKind::InvalidData, damage)
    }
}

/// Replaces the error of a decompressor with a [`DamagedArchiveError`] that says what to do. Errors of the system and
/// of the caller's reader stay.
fn with_user_friendly_message(error: io::Error) -> io::Error {
    use io::ErrorKind::{InvalidData, InvalidInput, UnexpectedEof};
    match error.kind() {
        _ if error
            .get_ref()
            .is_some_and(<dyn std::error::Error + Send + Sync>::is::<DamagedArchiveError>) =>
        {
            error
        }
        UnexpectedEof => DamagedArchiveError::CUT.into(),
        InvalidData | InvalidInput => DamagedArchiveError::DATA.into(),
        _ => error,
    }
}

/// Converts an I/O error from reading a file to a [`DumpError`]: the file is truncated, damaged or unpacks to too much.
pub(in crate::collect::dump) fn dump_error_for_failed_read(
    buffer: &TextBuffer<'_>,
    error: io::Error,
) -> DumpError {
    let file = buffer.file_name().to_string();
    if is_compression_ratio_exceeded(&error) {
        return DumpError::Endless {
            file,
            ratio: MAX_RATIO,
        };
    }
    match error.kind() {
        io::ErrorKind::UnexpectedEof => DumpError::Cut {
            at: buffer.position_at(buffer.unconsumed_bytes().len()),
            inside: "its packed data".to_owned(),
        },
        _ => DumpError::Broken {
            file,
            line: buffer.current_line_number(),
            source: with_user_friendly_message(error),
        },
    }
}

/// The error that a reader returns when the compression ratio exceeds [`MAX_RATIO`].
#[derive(Debug, thiserror::Error)]
#[error("more than {MAX_RATIO} times the packed size")]
struct CompressionRatioExceeded;

/// Whether an error was caused by the limit on the compression ratio.
fn is_compression_ratio_exceeded(error: &io::Error) -> bool {
    let mut next = error
        .get_ref()
        .map(|inner| inner as &(dyn std::error::Error + 'static));
    while let Some(error) = next {
        if error.is::<CompressionRatioExceeded>() {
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

/// A reader that counts the bytes of an input before decompression, to compute the compression ratio.
pub(super) struct PackedByteCounter<R> {
    pub(super) inner: R,
    pub(super) unpacking: DecompressionBudget,
}

impl<R: Read> Read for PackedByteCounter<R> {
    fn read(&mut self, into: &mut [u8]) -> io::Result<usize> {
        let count = self.inner.read(into)?;
        self.unpacking.packed.fetch_add(count as u64, Ordering::Relaxed);
        Ok(count)
    }
}

/// A reader of decompressed data that fails if the compression ratio exceeds [`MAX_RATIO`].
pub(super) struct RatioLimitedReader<R> {
    pub(super) inner: R,
    pub(super) unpacking: DecompressionBudget,
}

impl<R: Read> Read for RatioLimitedReader<R> {
    fn read(&mut self, into: &mut [u8]) -> io::Result<usize> {
        let count = self.inner.read(into)?;
        let DecompressionBudget {
            packed,
            unpacked,
            free,
        } = &self.unpacking;
        let unpacked = unpacked.fetch_add(count as u64, Ordering::Relaxed) + count as u64;
        let bound = packed.load(Ordering::Relaxed).saturating_mul(MAX_RATIO);
        if unpacked > free.load(Ordering::Relaxed) && unpacked > bound {
            return Err(io::Error::other(CompressionRatioExceeded));
        }
        Ok(count)
    }
}

pub(super) fn dump_error_for_failed_unpacking(file_name: &str, source: io::Error) -> DumpError {
    if is_compression_ratio_exceeded(&source) {
        return DumpError::Endless {
            file: file_name.to_owned(),
            ratio: MAX_RATIO,
        };
    }
    DumpError::Broken {
        file: file_name.to_owned(),
        line: 0,
        source: with_user_friendly_message(source),
    }
}
