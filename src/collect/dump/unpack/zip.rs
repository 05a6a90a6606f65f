//! Reads the members of a zip archive from front to back, because standard input, the body of a request and an archive
//! inside another do not allow seeking.
//!
//! The crate `zip` (9.10) reads streams too, but refuses a member whose size follows its data in a data descriptor,
//! unless the caller already knows that size. Go's `archive/zip` writes files that way, and so does any writer that
//! cannot seek. The crate's other reader must seek, so it would need the whole stream in memory or on disk.

use std::io::{self, BufRead, Read};

use flate2::Crc;
use flate2::bufread::DeflateDecoder;

use super::bound::{DamagedArchiveError, dump_error_for_failed_unpacking};
use super::files::{ArchiveMemberCallback, UnreadReason};
use crate::collect::dump::error::DumpError;

pub(super) const MEMBER: &[u8] = b"PK\x03\x04";
/// The signature of an entry in the table of contents, which follows the last member and repeats what the headers say.
const CONTENTS: &[u8] = b"PK\x01\x02";
/// The magic bytes of the digital signature record, which may follow a zip archive's central directory. The next
/// constants start the other records there: the two of zip64, and the end record with the archive's comment.
const SIGNATURE: &[u8] = b"PK\x05\x05";
const WIDE_END: &[u8] = b"PK\x06\x06";
const WIDE_LOCATOR: &[u8] = b"PK\x06\x07";
const END: &[u8] = b"PK\x05\x06";
/// The signature of a data descriptor, in which a writer that cannot seek puts the checksum and sizes after the data.
const DESCRIPTOR: &[u8] = b"PK\x07\x08";
const HEADER_LENGTH: usize = 30;
/// The most bytes of a data descriptor: the checksum and two sizes of eight bytes, with the signatures before and after
/// them.
const LONGEST_DESCRIPTOR: usize = 28;

/// Calls `on_member` for the members of a zip archive in their order, except for directories. Another archive may
/// follow, as after `cat a.zip b.zip`.
pub(super) fn for_each_member(
    archive_name: &str,
    archive: impl Read,
    on_member: &mut ArchiveMemberCallback<'_>,
) -> Result<(), DumpError> {
    let mut input = PeekableReader {
        inner: archive,
        bytes: Vec::new(),
        at: 0,
    };
    let failed = |error| dump_error_for_failed_unpacking(archive_name, error);
    loop {
        let read = visit_and_count_members(archive_name, &mut input, on_member)?;
        if count_central_directory_entries(&mut input).map_err(failed)? > read {
            return Err(failed(DamagedArchiveError::DATA.into()));
        }
        match peek_after_padding(&mut input).map_err(failed)? {
            [] => return Ok(()),
            rest if rest.starts_with(MEMBER) => {}
            _ => return on_member(archive_name.to_owned(), Err(UnreadReason::AfterEnd)),
        }
    }
}

/// Reads the table of contents to the end of the archive, and returns the number of its entries.
fn count_central_directory_entries(input: &mut PeekableReader<impl Read>) -> io::Result<usize> {
    let mut entries = 0;
    loop {
        let signature = input.read_bytes(4)?;
        let rest = match signature.as_slice() {
            CONTENTS => {
                entries += 1;
                // The lengths of the name, the extra field and the comment.
                input.read_bytes(42)?[24..30]
                    .chunks(2)
                    .map(little_endian_number)
                    .sum()
            }
            SIGNATURE => little_endian_number(&input.read_bytes(2)?),
            WIDE_END => little_endian_number(&input.read_bytes(8)?),
            WIDE_LOCATOR => 16,
            END => little_endian_number(&input.read_bytes(18)?[16..]),
            _ => return Err(DamagedArchiveError::DATA.into()),
        };
        input.skip(rest)?;
        if signature == END {
            return Ok(entries);
        }
    }
}

fn little_endian_number(bytes: &[u8]) -> u64 {
    bytes
        .iter()
        .rev()
        .fold(0, |number, byte| number << 8 | u64::from(*byte))
}

/// Skips the zeros that fill a block and any line break that a shell has added, and returns the next bytes without
/// consuming them.
fn peek_after_padding<R: Read>(input: &mut PeekableReader<R>) -> io::Result<&[u8]> {
    loop {
        let bytes = input.peek(MEMBER.len())?;
        match bytes
            .iter()
            .take_while(|byte| matches!(byte, 0 | b'\r' | b'\n'))
            .count()
        {
            0 => return input.peek(MEMBER.len()),
            padding => input.consume(padding),
        }
    }
}

/// Reads the members of one archive, and returns their number.
fn visit_and_count_members(
    archive_name: &str,
    input: &mut PeekableReader<impl Read>,
    on_member: &mut ArchiveMemberCallback<'_>,
) -> Result<usize, DumpError> {
    let failed = |error| dump_error_for_failed_unpacking(archive_name, error);
    let mut read = 0;
    while let Some(header) = LocalFileHeader::read(input).map_err(failed)? {
        read += 1;
        let member = format!("{archive_name}:{}", header.path);
        let mut data = PackedMemberReader {
            input: &mut *input,
            size: header.size,
            given: 0,
        };
        let mut crc = Crc::new();
        if let Some(packing) = header.unread {
            on_member(member, Err(UnreadReason::Packed(packing)))?;
            io::copy(&mut data, &mut io::sink()).map_err(failed)?;
        } else {
            let inner: Box<dyn Read> = if header.is_deflated {
                // Deflate marks its own end.
                data.size = data.size.or(Some(u64::MAX));
                Box::new(DeflateDecoder::new(data))
            } else {
                Box::new(data)
            };
            let mut text = ChecksumReader { inner, crc: &mut crc };
            if !header.path.ends_with('/') {
                on_member(member, Ok(Box::new(&mut text)))?;
            }
            // Only the data of a directory is left: `each` reads a member to its end.
            io::copy(&mut text.take(1), &mut io::sink()).map_err(failed)?;
        }
        let wanted = match header.crc {
            Some(wanted) => wanted,
            None => read_data_descriptor_checksum(input).map_err(failed)?,
        };
        if header.unread.is_none() && wanted != crc.sum() {
            return Err(failed(DamagedArchiveError::DATA.into()));
        }
    }
    Ok(read)
}

struct LocalFileHeader {
    path: String,
    is_deflated: bool,
    /// Words for the member's unsupported compression or encryption, such as "a password"; `None` if it can be read.
    unread: Option<&'static str>,
    /// The CRC-32 of the file in the zip archive. It and the compressed `size` are `None` if they are stored after the
    /// file's data, and not in this header.
    crc: Option<u32>,
    size: Option<u64>,
}

impl LocalFileHeader {
    /// Reads the header of the next member; `None` after the last member.
    fn read(input: &mut PeekableReader<impl Read>) -> io::Result<Option<Self>> {
        if input.peek(4)?.starts_with(CONTENTS) {
            return Ok(None);
        }
        let fixed = input.read_bytes(HEADER_LENGTH)?;
        if !fixed.starts_with(MEMBER) {
            return Err(DamagedArchiveError::DATA.into());
        }
        let short = |at: usize| usize::from(u16::from_le_bytes([fixed[at], fixed[at + 1]]));
        let (flags, method) = (short(6), short(8));
        let path = input.read_bytes(short(26))?;
        let extra = input.read_bytes(short(28))?;
        let size = match little_endian_u32(&fixed[18..]) {
            Some(u32::MAX) => zip64_packed_size(&extra),
            size => size.map(u64::from),
        };
        let has_descriptor = flags & 8 != 0;
        Ok(Some(Self {
            path: String::from_utf8_lossy(&path).replace('\\', "/"),
            is_deflated: method == 8,
            unread: match method {
                _ if flags & 1 != 0 => Some("a password"),
                0 | 8 => None,
                _ => Some("another method than deflate"),
            },
            crc: little_endian_u32(&fixed[14..]).filter(|_| !has_descriptor),
            size: size.filter(|_| !has_descriptor),
        }))
    }
}

fn little_endian_u32(bytes: &[u8]) -> Option<u32> {
    bytes.first_chunk().copied().map(u32::from_le_bytes)
}

/// The packed size in the extra field of zip64, where it follows the unpacked one.
fn zip64_packed_size(mut extra_field: &[u8]) -> Option<u64> {
    while let [id_low, id_high, low, high, rest @ ..] = extra_field {
        if [*id_low, *id_high] == [1, 0] {
            return rest.get(8..)?.first_chunk().copied().map(u64::from_le_bytes);
        }
        extra_field = rest.get(usize::from(u16::from_le_bytes([*low, *high]))..)?;
    }
    None
}

/// Reads the descriptor after a member's data, and returns its checksum. Its signature is optional, and only the next
/// signature shows whether its sizes have four bytes or eight.
fn read_data_descriptor_checksum(input: &mut PeekableReader<impl Read>) -> io::Result<u32> {
    let bytes = input.peek(LONGEST_DESCRIPTOR)?;
    let start = if bytes.starts_with(DESCRIPTOR) { 4 } else { 0 };
    let is_next = |end: &usize| matches!(bytes.get(*end..end + 4), Some(MEMBER | CONTENTS));
    let end = [start + 12, start + 20].into_iter().find(is_next);
    let (end, crc) = end
        .zip(little_endian_u32(&bytes[start..]))
        .ok_or(DamagedArchiveError::CUT)?;
    input.consume(end);
    Ok(crc)
}

/// Reads the compressed data of one zip member. If its header has no size, the data ends at the first data descriptor
/// whose size equals the number of bytes read.
struct PackedMemberReader<'i, R> {
    input: &'i mut PeekableReader<R>,
    size: Option<u64>,
    given: u64,
}

impl<R: Read> BufRead for PackedMemberReader<'_, R> {
    fn fill_buf(&mut self) -> io::Result<&[u8]> {
        let bytes = self.input.peek(LONGEST_DESCRIPTOR)?;
        if bytes.is_empty() {
            return Err(DamagedArchiveError::CUT.into());
        }
        let size = bytes.get(8..).and_then(little_endian_u32).map(u64::from);
        let length = match self.size {
            Some(size) => usize::try_from(size - self.given).unwrap_or(usize::MAX),
            None if bytes.starts_with(DESCRIPTOR) && size == Some(self.given & 0xffff_ffff) => 0,
            None => memchr::memchr(b'P', &bytes[1..]).map_or(usize::MAX, |next| next + 1),
        };
        Ok(&bytes[..length.min(bytes.len())])
    }

    fn consume(&mut self, count: usize) {
        self.given += count as u64;
        self.input.consume(count);
    }
}

impl<R: Read> Read for PackedMemberReader<'_, R> {
    fn read(&mut self, into: &mut [u8]) -> io::Result<usize> {
        let count = self.fill_buf()?.read(into)?;
        self.consume(count);
        Ok(count)
    }
}

struct ChecksumReader<'c, R> {
    inner: R,
    crc: &'c mut Crc,
}

impl<R: Read> Read for ChecksumReader<'_, R> {
    fn read(&mut self, into: &mut [u8]) -> io::Result<usize> {
        let count = self.inner.read(into)?;
        self.crc.update(&into[..count]);
        Ok(count)
    }
}

/// A buffer that can show a number of bytes without consuming them.
struct PeekableReader<R> {
    inner: R,
    bytes: Vec<u8>,
    at: usize,
}

impl<R: Read> PeekableReader<R> {
    /// The next bytes, without consuming them: at least `count`, unless the input ends before.
    fn peek(&mut self, count: usize) -> io::Result<&[u8]> {
        if self.bytes.len() - self.at < count {
            self.bytes.drain(..self.at);
            self.at = 0;
            (&mut self.inner).take(64 << 10).read_to_end(&mut self.bytes)?;
        }
        Ok(&self.bytes[self.at..])
    }

    fn read_bytes(&mut self, count: usize) -> io::Result<Vec<u8>> {
        let bytes = self
            .peek(count)?
            .get(..count)
            .ok_or(DamagedArchiveError::CUT)?
            .to_vec();
        self.consume(count);
        Ok(bytes)
    }

    fn skip(&mut self, mut count: u64) -> io::Result<()> {
        while count > 0 {
            let step = self
                .peek(1)?
                .len()
                .min(usize::try_from(count).unwrap_or(usize::MAX));
            if step == 0 {
                return Err(DamagedArchiveError::CUT.into());
            }
            self.consume(step);
            count -= step as u64;
        }
        Ok(())
    }

    fn consume(&mut self, count: usize) {
        self.at += count;
    }
}
