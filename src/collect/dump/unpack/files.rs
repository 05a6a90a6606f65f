//! Finds out how a file is packed, by its first bytes and never by its name, and returns the texts in it.

use std::io::{self, BufReader, Cursor, Read};

use super::bound::{
    DecompressionBudget, PackedByteCounter, RatioLimitedReader, dump_error_for_failed_unpacking,
};
use super::{gzip, tar, zip};
use crate::collect::decoding::utf8_reader_from_utf8_or_utf16;
use crate::collect::dump::error::DumpError;
use crate::collect::dump::file_kind::is_auxiliary_support_bundle_file;

/// The deepest accepted nesting of archives and compression, such as gzip in tar in gzip in zip.
const MAX_LEVELS: usize = 6;
const TOO_DEEP: &str = "a nesting of more than 6 archives and compressions";
/// How many bytes are examined to find out how a file is packed.
const PROBE_BYTES: usize = 512;

/// The content of a file, or of a file in an archive, as a stream.
pub(in crate::collect::dump) struct UnpackedFile<'r> {
    /// The file's path; `ARCHIVE:PATH` for a file in an archive.
    pub(in crate::collect::dump) name: String,
    pub(in crate::collect::dump) text: Box<dyn Read + 'r>,
    /// Whether this file is inside a tar or zip archive.
    pub(in crate::collect::dump) is_member: bool,
    /// Why the file cannot be read as text; `None` if it can.
    pub(in crate::collect::dump) unread: Option<UnreadReason>,
}

#[derive(Debug, PartialEq, Eq)]
pub(in crate::collect::dump) enum UnreadReason {
    /// The file has this compression, which is not supported.
    Packed(&'static str),
    /// The member is a link, a device or a sparse file in an archive.
    NotRegular,
    /// The zip archive is followed by trailing bytes that are not another zip archive.
    AfterEnd,
    /// A file that a support bundle tool writes beside its lists of Nodes and Pods, such as a host's log. It is not
    /// unpacked.
    SideFile,
}

#[derive(Debug, PartialEq, Eq)]
enum ArchiveFormat {
    Gzip,
    Tar,
    Zip,
    Unread(&'static str),
    None,
}

fn detect_archive_format(first_bytes: &[u8]) -> ArchiveFormat {
    match first_bytes {
        [0x1f, 0x8b, ..] => ArchiveFormat::Gzip,
        _ if first_bytes.starts_with(zip::MEMBER) => ArchiveFormat::Zip,
        [0xfd, b'7', b'z', b'X', b'Z', 0, ..] => ArchiveFormat::Unread("xz"),
        [0x28, 0xb5, 0x2f, 0xfd, ..] => ArchiveFormat::Unread("zstd"),
        [b'B', b'Z', b'h', b'1'..=b'9', ..] => ArchiveFormat::Unread("bzip2"),
        [b'7', b'z', 0xbc, 0xaf, ..] => ArchiveFormat::Unread("7z"),
        _ if first_bytes.get(257..262) == Some(b"ustar") => ArchiveFormat::Tar,
        _ => ArchiveFormat::None,
    }
}

type UnpackedFileCallback<'e> = dyn FnMut(UnpackedFile<'_>) -> Result<(), DumpError> + 'e;

/// Called with the name of an archive's member, and with its content or the reason why it has none.
pub(super) type ArchiveMemberCallback<'e> =
    dyn FnMut(String, Result<Box<dyn Read + '_>, UnreadReason>) -> Result<(), DumpError> + 'e;

impl DecompressionBudget {
    /// Calls `on_file` with the decompressed content of a file or, if it is an archive, of each file in it.
    pub(in crate::collect::dump) fn for_each_unpacked_file(
        &self,
        file_name: &str,
        file: Box<dyn Read + '_>,
        on_file: &mut UnpackedFileCallback<'_>,
    ) -> Result<(), DumpError> {
        let counted = PackedByteCounter {
            inner: file,
            unpacking: self.clone(),
        };
        self.unpack_recursively(
            UnpackedFile {
                name: file_name.to_owned(),
                text: Box::new(counted),
                is_member: false,
                unread: None,
            },
            0,
            on_file,
        )
    }

    fn unpack_archive_member(
        &self,
        archive_name: &str,
        member_name: String,
        content_or_why_unreadable: Result<Box<dyn Read + '_>, UnreadReason>,
        nesting_depth: usize,
        on_file: &mut UnpackedFileCallback<'_>,
    ) -> Result<(), DumpError> {
        let path = member_name
            .strip_prefix(archive_name)
            .and_then(|it| it.strip_prefix(':'));
        let (text, unread) = match content_or_why_unreadable {
            _ if path.is_some_and(is_auxiliary_support_bundle_file) => {
                (Box::new(io::empty()) as _, Some(UnreadReason::SideFile))
            }
            Ok(text) => (text, None),
            Err(unread) => (Box::new(io::empty()) as _, Some(unread)),
        };
        let member = UnpackedFile {
            name: member_name,
            text,
            is_member: true,
            unread,
        };
        self.unpack_recursively(member, nesting_depth + 1, on_file)
    }

    fn unpack_recursively(
        &self,
        file: UnpackedFile<'_>,
        nesting_depth: usize,
        on_file: &mut UnpackedFileCallback<'_>,
    ) -> Result<(), DumpError> {
        let UnpackedFile {
            name,
            mut text,
            is_member,
            mut unread,
        } = file;
        let mut start = Vec::with_capacity(PROBE_BYTES);
        (&mut text)
            .take(PROBE_BYTES as u64)
            .read_to_end(&mut start)
            .map_err(|error| dump_error_for_failed_unpacking(&name, error))?;
        let found = detect_archive_format(&start);
        let whole = Cursor::new(start).chain(text);
        let text: Box<dyn Read + '_> = match found {
            ArchiveFormat::Gzip | ArchiveFormat::Tar | ArchiveFormat::Zip if nesting_depth >= MAX_LEVELS => {
                return Err(DumpError::Packed {
                    file: name,
                    packing: TOO_DEEP,
                });
            }
            ArchiveFormat::Gzip => {
                let text = Box::new(RatioLimitedReader {
                    inner: gzip::MultiMemberGzipReader::new(BufReader::with_capacity(32 << 10, whole)),
                    unpacking: self.clone(),
                });
                let file = UnpackedFile {
                    name,
                    text,
                    is_member,
                    unread: None,
                };
                return self.unpack_recursively(file, nesting_depth + 1, on_file);
            }
            ArchiveFormat::Tar => {
                return tar::for_each_member(&name, whole, &mut |member, text| {
                    self.unpack_archive_member(&name, member, text, nesting_depth, on_file)
                });
            }
            ArchiveFormat::Zip => {
                return zip::for_each_member(&name, whole, &mut |member, text| {
                    let inner = match text {
                        Ok(text) => text,
                        unread => {
                            return self.unpack_archive_member(&name, member, unread, nesting_depth, on_file);
                        }
                    };
                    let mut text = RatioLimitedReader {
                        inner,
                        unpacking: self.clone(),
                    };
                    self.unpack_archive_member(
                        &name,
                        member.clone(),
                        Ok(Box::new(&mut text)),
                        nesting_depth,
                        on_file,
                    )?;
                    // The next member starts where this one ends, also if it is not read.
                    let rest = io::copy(&mut text, &mut io::sink());
                    rest.map(drop)
                        .map_err(|error| dump_error_for_failed_unpacking(&member, error))
                });
            }
            ArchiveFormat::Unread(packing) => {
                unread = Some(UnreadReason::Packed(packing));
                Box::new(io::empty())
            }
            ArchiveFormat::None => Box::new(utf8_reader_from_utf8_or_utf16(whole)),
        };
        on_file(UnpackedFile {
            name,
            text,
            is_member,
            unread,
        })
    }
}

#[cfg(test)]
mod tests {
    use std::assert_matches;
    use std::io::Write;

    use flate2::Compression;
    use flate2::write::GzEncoder;

    use super::*;
    use crate::collect::dump::unpack::UNCHECKED_UNPACKED_BYTES;

    fn gzip(bytes: &[u8]) -> Vec<u8> {
        let mut encoder = GzEncoder::new(Vec::new(), Compression::fast());
        encoder.write_all(bytes).unwrap();
        encoder.finish().unwrap()
    }

    fn tar_of(members: &[(&str, &[u8])]) -> Vec<u8> {
        let mut builder = ::tar::Builder::new(Vec::new());
        for (name, bytes) in members {
            let mut header = ::tar::Header::new_gnu();
            header.set_size(bytes.len() as u64);
            header.set_mode(0o644);
            header.set_cksum();
            builder.append_data(&mut header, name, *bytes).unwrap();
        }
        builder.into_inner().unwrap()
    }

    fn texts(bytes: &[u8]) -> Result<Vec<(String, String)>, DumpError> {
        let mut texts = Vec::new();
        DecompressionBudget::new(UNCHECKED_UNPACKED_BYTES).for_each_unpacked_file(
            "d",
            Box::new(bytes),
            &mut |mut unpacked| {
                let mut text = String::new();
                unpacked
                    .text
                    .read_to_string(&mut text)
                    .map_err(|error| dump_error_for_failed_unpacking("d", error))?;
                texts.push((unpacked.name, text));
                Ok(())
            },
        )?;
        Ok(texts)
    }

    fn pair(name: &str, text: &str) -> (String, String) {
        (name.to_owned(), text.to_owned())
    }

    #[test]
    fn packings_are_told_by_their_bytes() {
        assert_eq!(texts(b"plain").unwrap(), [pair("d", "plain")]);
        assert_eq!(texts(&gzip(b"plain")).unwrap(), [pair("d", "plain")]);
        let two = [gzip(b"one "), gzip(b"two")].concat();
        assert_eq!(texts(&two).unwrap(), [pair("d", "one two")]);
        let archive = tar_of(&[("a/b.json", b"{}"), ("c.json.gz", &gzip(b"[]"))]);
        let wanted = [pair("d:a/b.json", "{}"), pair("d:c.json.gz", "[]")];
        assert_eq!(texts(&archive).unwrap(), wanted);
        assert_eq!(texts(&gzip(&archive)).unwrap(), wanted);
        let utf16: Vec<u8> = "\u{feff}{\"é\":1}"
            .encode_utf16()
            .flat_map(u16::to_le_bytes)
            .collect();
        assert_eq!(texts(&utf16).unwrap(), [pair("d", "{\"é\":1}")]);
        let utf16: Vec<u8> = "\u{feff}{}".encode_utf16().flat_map(u16::to_be_bytes).collect();
        assert_eq!(texts(&utf16).unwrap(), [pair("d", "{}")]);
        let mut unread = None;
        let xz: &[u8] = b"\xfd7zXZ\0rest";
        DecompressionBudget::new(UNCHECKED_UNPACKED_BYTES)
            .for_each_unpacked_file("d", Box::new(xz), &mut |unpacked| {
                unread = unpacked.unread;
                Ok(())
            })
            .unwrap();
        assert_eq!(unread, Some(UnreadReason::Packed("xz")));
    }

    #[test]
    fn zeros_may_pad_gzip_but_do_not_hide_damage() {
        let whole = gzip(&tar_of(&[("a.json", b"{}")]));
        let padded = |packed: &[u8]| [packed, &vec![0; 100_000]].concat();
        assert_eq!(texts(&padded(&whole)).unwrap(), [pair("d:a.json", "{}")]);
        assert_eq!(texts(&[padded(&whole), whole.clone()].concat()).unwrap().len(), 2);
        let mut wrong_checksum = whole.clone();
        wrong_checksum[whole.len() - 8] ^= 1;
        for damaged in [
            padded(&wrong_checksum),
            padded(&whole[..whole.len() - 9]),
            [padded(&whole), b"more".to_vec()].concat(),
        ] {
            assert!(texts(&damaged).is_err());
        }
    }

    #[test]
    fn what_was_cut_is_an_error_wherever_it_was_cut() {
        let whole = gzip(&tar_of(&[("a.json", &[b'x'; 700]), ("b.json", b"{}")]));
        for cut in 3..whole.len() {
            assert!(texts(&whole[..cut]).is_err(), "gzip cut at {cut}");
        }
        let whole = tar_of(&[("a.json", &[b'x'; 700]), ("b.json", b"{}")]);
        for cut in (600..whole.len() - 600).step_by(64) {
            assert!(texts(&whole[..cut]).is_err(), "tar cut at {cut}");
        }
    }

    #[test]
    fn an_archive_that_unpacks_without_end_is_stopped() {
        let mut encoder = GzEncoder::new(Vec::new(), Compression::best());
        let nothing = vec![b' '; 1 << 20];
        for _ in 0..120 {
            encoder.write_all(&nothing).unwrap();
        }
        let bomb = encoder.finish().unwrap();
        let read = |bytes: &[u8]| {
            let unpacking = DecompressionBudget::new(100 << 20);
            unpacking.for_each_unpacked_file("d", Box::new(bytes), &mut |mut unpacked| {
                io::copy(&mut unpacked.text, &mut io::sink())
                    .map(|_| ())
                    .map_err(|error| dump_error_for_failed_unpacking("d", error))
            })
        };
        assert_matches!(read(&bomb), Err(DumpError::Endless { .. }));
        assert_matches!(read(&gzip(&bomb)), Err(DumpError::Endless { .. }));
        let mut nested = gzip(b"{}");
        for _ in 0..10 {
            nested = gzip(&nested);
        }
        assert_matches!(
            read(&nested),
            Err(DumpError::Packed {
                packing: TOO_DEEP,
                ..
            })
        );
    }
}
