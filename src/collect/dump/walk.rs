//! Finds the texts that `-f` names: files, directories with everything in them, and standard input. In a directory,
//! links are followed only to regular files inside it, and a file that is found twice is read once.

use std::collections::BTreeSet;
use std::fs::{self, File};
use std::io::{self, Read};
use std::path::{Path, PathBuf};

use super::error::DumpError;
use super::file_kind::{FileKind, is_auxiliary_bundle_file};
use super::request::Input;
use super::unpack::{Unpacked, Unpacking, Unread};
use crate::inventory::read_gap::Skipped;

/// A text, and whether `-f` named it directly.
pub(super) struct FoundFile<'r> {
    pub(super) name: String,
    pub(super) text: Box<dyn Read + 'r>,
    pub(super) is_given_directly: bool,
}

pub(super) trait FileVisitor {
    fn read_text(&mut self, found: FoundFile<'_>) -> Result<(), DumpError>;
    /// Whether a file with this name in a directory or an archive is opened at all.
    fn should_open(&mut self, name: &str) -> bool;
    /// Reports an auxiliary file of a support bundle, which is not opened.
    fn skip_auxiliary_file(&mut self, name: &str);
    /// Reports something that is neither a file nor a directory, or that could not be unpacked.
    fn skip_unreadable_file(&mut self, name: &str, skipped: Skipped, why: &str);
    /// Reports an archive that other bytes follow.
    fn note_bytes_after_archive(&mut self, archive: &str);
}

/// Passes every text of the inputs to the visitor.
pub(super) fn walk(
    inputs: &[Input],
    stdin: Box<dyn Read + '_>,
    unpacking: &Unpacking,
    visitor: &mut dyn FileVisitor,
) -> Result<(), DumpError> {
    if inputs.iter().filter(|input| **input == Input::Stdin).count() > 1 {
        return Err(DumpError::StdinTwice);
    }
    let mut walk = Walk {
        unpacking,
        visitor,
        wanted: inputs
            .iter()
            .filter_map(|input| match input {
                Input::Path(path) if path.is_file() => path.canonicalize().ok(),
                _ => None,
            })
            .collect(),
        named: BTreeSet::new(),
        found: BTreeSet::new(),
    };
    let mut stdin = Some(stdin);
    for input in inputs {
        match input {
            Input::Stdin => {
                walk.unpack_and_visit("-", stdin.take().unwrap_or_else(|| Box::new(io::empty())), true)?;
            }
            Input::Bytes { name, bytes } => walk.unpack_and_visit(name, Box::new(*bytes), true)?,
            Input::Path(path) => walk.read_named_path(path)?,
        }
    }
    Ok(())
}

struct Walk<'w> {
    unpacking: &'w Unpacking,
    visitor: &'w mut dyn FileVisitor,
    /// All files that `-f` names. Such a file is read as a named one, and is not reported as skipped in its directory.
    wanted: BTreeSet<PathBuf>,
    /// The files that `-f` named and that were read so far. `found` has the files that were read from directories.
    named: BTreeSet<PathBuf>,
    found: BTreeSet<PathBuf>,
}

impl Walk<'_> {
    fn read_named_path(&mut self, path: &Path) -> Result<(), DumpError> {
        let metadata = fs::metadata(path).map_err(|error| unreadable_error(path, error))?;
        if metadata.is_dir() {
            return self.read_directory(path);
        }
        // A pipe has no path of its own, so it is never a duplicate.
        let real = if metadata.is_file() {
            path.canonicalize().ok()
        } else {
            None
        };
        if real.is_some_and(|real| !self.named.insert(real)) {
            return Ok(());
        }
        self.open_and_read(path, true)
    }

    /// Reads all files below a directory, sorted by name.
    fn read_directory(&mut self, named: &Path) -> Result<(), DumpError> {
        let root = named
            .canonicalize()
            .map_err(|error| unreadable_error(named, error))?;
        let mut files = 0;
        let mut open_directories = vec![named.to_owned()];
        while let Some(directory) = open_directories.pop() {
            let entries = fs::read_dir(&directory).map_err(|error| unreadable_error(&directory, error))?;
            let mut paths = Vec::new();
            for entry in entries {
                paths.push(entry.map_err(|error| unreadable_error(&directory, error))?.path());
            }
            paths.sort();
            let mut inner = Vec::new();
            for path in paths {
                let name = path.display().to_string();
                let below = path.strip_prefix(named).unwrap_or(&path);
                match classify_entry(&path, &root) {
                    Ok(Entry::Directory) => inner.push(path),
                    _ if path.canonicalize().is_ok_and(|real| self.wanted.contains(&real)) => files += 1,
                    _ if is_auxiliary_bundle_file(&below.to_string_lossy()) => {
                        files += 1;
                        self.visitor.skip_auxiliary_file(&name);
                    }
                    Ok(Entry::File(real)) => {
                        files += 1;
                        if self.visitor.should_open(&name) && self.found.insert(real) {
                            self.read_file_in_directory(&path, &name)?;
                        }
                    }
                    Ok(Entry::Other(why)) => {
                        self.visitor.skip_unreadable_file(&name, Skipped::NotRegular, why);
                    }
                    // A broken or circular link.
                    Err(error) => {
                        self.visitor
                            .skip_unreadable_file(&name, Skipped::NotRegular, &error.to_string());
                    }
                }
            }
            open_directories.extend(inner.into_iter().rev());
        }
        if files == 0 {
            return Err(DumpError::NoFile {
                directory: named.display().to_string(),
            });
        }
        Ok(())
    }

    /// Opens a file of a directory. A document or a key is only searched for clues, so the user need not have access.
    fn read_file_in_directory(&mut self, path: &Path, name: &str) -> Result<(), DumpError> {
        match self.open_and_read(path, false) {
            Err(DumpError::Unreadable { source, .. }) if FileKind::of(name) == FileKind::Other => {
                self.visitor
                    .skip_unreadable_file(name, Skipped::Broken, &source.to_string());
                Ok(())
            }
            read => read,
        }
    }

    fn open_and_read(&mut self, path: &Path, is_given_directly: bool) -> Result<(), DumpError> {
        let opened = File::open(path).map_err(|error| unreadable_error(path, error))?;
        self.unpack_and_visit(&path.display().to_string(), Box::new(opened), is_given_directly)
    }

    fn unpack_and_visit(
        &mut self,
        name: &str,
        source: Box<dyn Read + '_>,
        is_given_directly: bool,
    ) -> Result<(), DumpError> {
        let visitor = &mut *self.visitor;
        self.unpacking.unpack(name, source, &mut |unpacked| {
            let Unpacked {
                name,
                text,
                is_member,
                unread,
            } = unpacked;
            let is_given_directly = is_given_directly && !is_member;
            match unread {
                Some(Unread::Packed(packing)) if is_given_directly => {
                    Err(DumpError::Packed { file: name, packing })
                }
                Some(Unread::Packed(packing)) => {
                    visitor.skip_unreadable_file(
                        &name,
                        Skipped::Packed,
                        &format!("it is packed with {packing}, which is not read"),
                    );
                    Ok(())
                }
                Some(Unread::AfterEnd) => {
                    visitor.note_bytes_after_archive(&name);
                    Ok(())
                }
                Some(Unread::SideFile) => {
                    visitor.skip_auxiliary_file(&name);
                    Ok(())
                }
                _ if is_member && !visitor.should_open(&name) => Ok(()),
                Some(Unread::NotRegular) => {
                    visitor.skip_unreadable_file(&name, Skipped::NotRegular, NOT_REGULAR);
                    Ok(())
                }
                None => visitor.read_text(FoundFile {
                    name,
                    text,
                    is_given_directly,
                }),
            }
        })
    }
}

const NOT_REGULAR: &str = "it is not a regular file";

enum Entry {
    Directory,
    /// A regular file; its path without links.
    File(PathBuf),
    Other(&'static str),
}

fn classify_entry(path: &Path, root: &Path) -> io::Result<Entry> {
    let metadata = fs::symlink_metadata(path)?;
    if metadata.is_dir() {
        return Ok(Entry::Directory);
    }
    let real = path.canonicalize()?;
    if metadata.is_symlink() && !real.starts_with(root) {
        return Ok(Entry::Other("it is a link out of the directory"));
    }
    let target = fs::metadata(&real)?;
    Ok(if target.is_file() {
        Entry::File(real)
    } else if target.is_dir() {
        Entry::Other("it is a link to a directory")
    } else {
        Entry::Other(NOT_REGULAR)
    })
}

fn unreadable_error(path: &Path, source: io::Error) -> DumpError {
    DumpError::Unreadable {
        file: path.display().to_string(),
        source,
    }
}
