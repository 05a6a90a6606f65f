//! Finds out how a file is packed, by its first bytes and never by its name, and returns the texts in it.

use std::io::{self, BufReader, Cursor, Read};

use super::bound::{Bounded, Counted, Unpacking, unpack_error};
use super::{gzip, tar, zip};
use crate::collect::decoding::decoded;
use crate::collect::dump::error::DumpError;
use crate::collect::dump::file_kind::is_auxiliary_bundle_file;

/// The deepest nesting, such as gzip in tar in gzip in zip.
const MAX_LEVELS: usize = 6;
const TOO_DEEP: &str = "a nesting of more than 6 archives and compressions";
/// How many bytes are examined to find out how a file is packed.
const PROBE_BYTES: usize = 512;

/// A text from a file or from a member of an archive.
pub(in crate::collect::dump) struct Unpacked<'r> {
    /// The name of the file; for a member, after the name of its archive.
    pub(in crate::collect::dump) name: String,
    pub(in crate::collect::dump) text: Box<dyn Read + 'r>,
    /// Whether it is a member of an archive.
    pub(in crate::collect::dump) is_member: bool,
    /// Why the file cannot be read as text; `None` if it can.
    pub(in crate::collect::dump) unread: Option<Unread>,
}

#[derive(Debug, PartialEq, Eq)]
pub(in crate::collect::dump) enum Unread {
    /// The file has this compression, which is not supported.
    Packed(&'static str),
    /// The member is a link, a device or a sparse file in an archive.
    NotRegular,
    /// Other bytes follow the end of the zip archive of this name, and they are not another zip archive.
    AfterEnd,
    /// The member is an auxiliary file of a support bundle, and stays packed.
    SideFile,
}

#[derive(Debug, PartialEq, Eq)]
enum Packing {
    Gzip,
    Tar,
    Zip,
    Unread(&'static str),
    None,
}

fn detect_packing(start: &[u8]) -> Packing {
    match start {
        [0x1f, 0x8b, ..] => Packing::Gzip,
        _ if start.starts_with(zip::MEMBER) => Packing::Zip,
        [0xfd, b'7', b'z', b'X', b'Z', 0, ..] => Packing::Unread("xz"),
        [0x28, 0xb5, 0x2f, 0xfd, ..] => Packing::Unread("zstd"),
        [b'B', b'Z', b'h', b'1'..=b'9', ..] => Packing::Unread("bzip2"),
        [b'7', b'z', 0xbc, 0xaf, ..] => Packing::Unread("7z"),
        _ if start.get(257..262) == Some(b"ustar") => Packing::Tar,
        _ => Packing::None,
    }
}

type Each<'e> = dyn FnMut(Unpacked<'_>) -> Result<(), DumpError> + 'e;

/// Called with the name of an archive's member, and with its content or the reason why it has none.
pub(super) type EachMember<'e> =
    dyn FnMut(String, Result<Box<dyn Read + '_>, Unread>) -> Result<(), DumpError> + 'e;

impl Unpacking {
    /// Calls `each` for every text in a file: the file itself, or its decompressed contents.
    pub(in crate::collect::dump) fn unpack(
        &self,
        name: &str,
        file: Box<dyn Read + '_>,
        each: &mut Each<'_>,
    ) -> Result<(), DumpError> {
        let counted = Counted {
            inner: file,
            unpacking: self.clone(),
        };
        self.unpack_nested(
            Unpacked {
                name: name.to_owned(),
                text: Box::new(counted),
                is_member: false,
                unread: None,
            },
            0,
            each,
        )
    }

    fn unpack_member(
        &self,
        archive: &str,
        name: String,
        text: Result<Box<dyn Read + '_>, Unread>,
        nesting_depth: usize,
        each: &mut Each<'_>,
    ) -> Result<(), DumpError> {
        let path = name.strip_prefix(archive).and_then(|it| it.strip_prefix(':'));
        let (text, unread) = match text {
            _ if path.is_some_and(is_auxiliary_bundle_file) => {
                (Box::new(io::empty()) as _, Some(Unread::SideFile))
            }
            Ok(text) => (text, None),
            Err(unread) => (Box::new(io::empty()) as _, Some(unread)),
        };
        let member = Unpacked {
            name,
            text,
            is_member: true,
            unread,
        };
        self.unpack_nested(member, nesting_depth + 1, each)
    }

    fn unpack_nested(
        &self,
        file: Unpacked<'_>,
        nesting_depth: usize,
        each: &mut Each<'_>,
    ) -> Result<(), DumpError> {
        let Unpacked {
            name,
            mut text,
            is_member,
            mut unread,
        } = file;
        let mut start = Vec::with_capacity(PROBE_BYTES);
        (&mut text)
            .take(PROBE_BYTES as u64)
            .read_to_end(&mut start)
            .map_err(|error| unpack_error(&name, error))?;
        let found = detect_packing(&start);
        let whole = Cursor::new(start).chain(text);
        let text: Box<dyn Read + '_> = match found {
            Packing::Gzip | Packing::Tar | Packing::Zip if nesting_depth >= MAX_LEVELS => {
                return Err(DumpError::Packed {
                    file: name,
                    packing: TOO_DEEP,
                });
            }
            Packing::Gzip => {
                let text = Box::new(Bounded {
                    inner: gzip::Members::new(BufReader::with_capacity(32 << 10, whole)),
                    unpacking: self.clone(),
                });
                let file = Unpacked {
                    name,
                    text,
                    is_member,
                    unread: None,
                };
                return self.unpack_nested(file, nesting_depth + 1, each);
            }
            Packing::Tar => {
                return tar::for_each_member(&name, whole, &mut |member, text| {
                    self.unpack_member(&name, member, text, nesting_depth, each)
                });
            }
            Packing::Zip => {
                return zip::for_each_member(&name, whole, &mut |member, text| {
                    let inner = match text {
                        Ok(text) => text,
                        unread => return self.unpack_member(&name, member, unread, nesting_depth, each),
                    };
                    let mut text = Bounded {
                        inner,
                        unpacking: self.clone(),
                    };
                    self.unpack_member(
                        &name,
                        member.clone(),
                        Ok(Box::new(&mut text)),
                        nesting_depth,
                        each,
                    )?;
                    // The next member starts where this one ends, also if it is not read.
                    let rest = io::copy(&mut text, &mut io::sink());
                    rest.map(drop).map_err(|error| unpack_error(&member, error))
                });
            }
            Packing::Unread(packing) => {
                unread = Some(Unread::Packed(packing));
                Box::new(io::empty())
            }
            Packing::None => Box::new(decoded(whole)),
        };
        each(Unpacked {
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
    use crate::collect::dump::unpack::FREE;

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
        Unpacking::new(FREE).unpack("d", Box::new(bytes), &mut |mut unpacked| {
            let mut text = String::new();
            unpacked
                .text
                .read_to_string(&mut text)
                .map_err(|error| unpack_error("d", error))?;
            texts.push((unpacked.name, text));
            Ok(())
        })?;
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
        Unpacking::new(FREE)
            .unpack("d", Box::new(xz), &mut |unpacked| {
                unread = unpacked.unread;
                Ok(())
            })
            .unwrap();
        assert_eq!(unread, Some(Unread::Packed("xz")));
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
            let unpacking = Unpacking::new(100 << 20);
            unpacking.unpack("d", Box::new(bytes), &mut |mut unpacked| {
                io::copy(&mut unpacked.text, &mut io::sink())
                    .map(|_| ())
                    .map_err(|error| unpack_error("d", error))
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
