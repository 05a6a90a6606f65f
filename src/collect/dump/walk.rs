//! Finds the texts that `-f` names: files, directories with everything in them, and standard input. In a directory,
//! links are followed only to regular files inside it, and a file that is found twice is read once.

use std::collections::BTreeSet;
use std::fs::{self, File};
use std::io::{self, Read};
use std::path::{Path, PathBuf};

use super::error::DumpError;
use super::file_kind::{FileKind, is_auxiliary_support_bundle_file};
use super::request::Input;
use super::unpack::{DecompressionBudget, UnpackedFile, UnreadReason};
use crate::inventory::read_gap::Skipped;

/// The content of an input file, and whether `-f` named the file itself and not its directory or archive.
pub(super) struct FoundFile<'r> {
    pub(super) name: String,
    pub(super) text: Box<dyn Read + 'r>,
    pub(super) is_named_on_command_line: bool,
}

pub(super) trait FileVisitor {
    fn read_file(&mut self, found: FoundFile<'_>) -> Result<(), DumpError>;
    /// Whether a file with this name in a directory or an archive is opened at all.
    fn should_open(&mut self, name: &str) -> bool;
    /// Reports a file that is not opened because a support bundle tool wrote it beside its lists, such as a host's log.
    fn skip_auxiliary_support_bundle_file(&mut self, name: &str);
    /// Reports something that is neither a file nor a directory, or that could not be unpacked.
    fn skip_unreadable_file(&mut self, name: &str, cause: Skipped, message: &str);
    /// Reports that an archive has trailing bytes after its end, which are not read.
    fn record_trailing_bytes_after_archive(&mut self, archive: &str);
}

/// Passes every file of the inputs to the visitor, including the files in directories and archives.
pub(super) fn visit_input_files(
    inputs: &[Input],
    stdin: Box<dyn Read + '_>,
    decompression_budget: &DecompressionBudget,
    visitor: &mut dyn FileVisitor,
) -> Result<(), DumpError> {
    if inputs.iter().filter(|input| **input == Input::Stdin).count() > 1 {
        return Err(DumpError::StdinTwice);
    }
    let mut walk = InputWalker {
        unpacking: decompression_budget,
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
            Input::Path(path) => walk.read_path_named_by_user(path)?,
        }
    }
    Ok(())
}

struct InputWalker<'w> {
    unpacking: &'w DecompressionBudget,
    visitor: &'w mut dyn FileVisitor,
    /// The canonical paths of all files that `-f` names. If such a file is also in a directory that is read, it is
    /// passed over there without a warning.
    wanted: BTreeSet<PathBuf>,
    /// The files that `-f` named and that were read so far. `found` has the files that were read from directories.
    named: BTreeSet<PathBuf>,
    found: BTreeSet<PathBuf>,
}

impl InputWalker<'_> {
    fn read_path_named_by_user(&mut self, path: &Path) -> Result<(), DumpError> {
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
    fn read_directory(&mut self, directory_path: &Path) -> Result<(), DumpError> {
        let root = directory_path
            .canonicalize()
            .map_err(|error| unreadable_error(directory_path, error))?;
        let mut files = 0;
        let mut open_directories = vec![directory_path.to_owned()];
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
                let below = path.strip_prefix(directory_path).unwrap_or(&path);
                match classify_directory_entry(&path, &root) {
                    Ok(DirectoryEntryKind::Directory) => inner.push(path),
                    _ if path.canonicalize().is_ok_and(|real| self.wanted.contains(&real)) => files += 1,
                    _ if is_auxiliary_support_bundle_file(&below.to_string_lossy()) => {
                        files += 1;
                        self.visitor.skip_auxiliary_support_bundle_file(&name);
                    }
                    Ok(DirectoryEntryKind::File(real)) => {
                        files += 1;
                        if self.visitor.should_open(&name) && self.found.insert(real) {
                            self.read_file_in_directory(&path, &name)?;
                        }
                    }
                    Ok(DirectoryEntryKind::Other(why)) => {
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
                directory: directory_path.display().to_string(),
            });
        }
        Ok(())
    }

    /// Opens and reads a file that was found in a directory. If its name shows that it is no dump, such as a README or
    /// a private key, a failure to open it is only a warning.
    fn read_file_in_directory(&mut self, path: &Path, display_path: &str) -> Result<(), DumpError> {
        match self.open_and_read(path, false) {
            Err(DumpError::Unreadable { source, .. })
                if FileKind::from_file_name(display_path) == FileKind::Other =>
            {
                self.visitor
                    .skip_unreadable_file(display_path, Skipped::Broken, &source.to_string());
                Ok(())
            }
            read => read,
        }
    }

    fn open_and_read(&mut self, path: &Path, is_named_on_command_line: bool) -> Result<(), DumpError> {
        let opened = File::open(path).map_err(|error| unreadable_error(path, error))?;
        self.unpack_and_visit(
            &path.display().to_string(),
            Box::new(opened),
            is_named_on_command_line,
        )
    }

    fn unpack_and_visit(
        &mut self,
        file_name: &str,
        source: Box<dyn Read + '_>,
        is_named_on_command_line: bool,
    ) -> Result<(), DumpError> {
        let visitor = &mut *self.visitor;
        self.unpacking
            .for_each_unpacked_file(file_name, source, &mut |unpacked| {
                let UnpackedFile {
                    name,
                    text,
                    is_member,
                    unread,
                } = unpacked;
                let is_named_on_command_line = is_named_on_command_line && !is_member;
                match unread {
                    Some(UnreadReason::Packed(packing)) if is_named_on_command_line => {
                        Err(DumpError::Packed { file: name, packing })
                    }
                    Some(UnreadReason::Packed(packing)) => {
                        visitor.skip_unreadable_file(
                            &name,
                            Skipped::Packed,
                            &format!("it is packed with {packing}, which is not read"),
                        );
                        Ok(())
                    }
                    Some(UnreadReason::AfterEnd) => {
                        visitor.record_trailing_bytes_after_archive(&name);
                        Ok(())
                    }
                    Some(UnreadReason::SideFile) => {
                        visitor.skip_auxiliary_support_bundle_file(&name);
                        Ok(())
                    }
                    _ if is_member && !visitor.should_open(&name) => Ok(()),
                    Some(UnreadReason::NotRegular) => {
                        visitor.skip_unreadable_file(&name, Skipped::NotRegular, NOT_REGULAR);
                        Ok(())
                    }
                    None => visitor.read_file(FoundFile {
                        name,
                        text,
                        is_named_on_command_line,
                    }),
                }
            })
    }
}

const NOT_REGULAR: &str = "it is not a regular file";

enum DirectoryEntryKind {
    Directory,
    /// A regular file, with its canonical path, in which symbolic links are resolved.
    File(PathBuf),
    Other(&'static str),
}

fn classify_directory_entry(path: &Path, walked_directory: &Path) -> io::Result<DirectoryEntryKind> {
    let metadata = fs::symlink_metadata(path)?;
    if metadata.is_dir() {
        return Ok(DirectoryEntryKind::Directory);
    }
    let real = path.canonicalize()?;
    if metadata.is_symlink() && !real.starts_with(walked_directory) {
        return Ok(DirectoryEntryKind::Other("it is a link out of the directory"));
    }
    let target = fs::metadata(&real)?;
    Ok(if target.is_file() {
        DirectoryEntryKind::File(real)
    } else if target.is_dir() {
        DirectoryEntryKind::Other("it is a link to a directory")
    } else {
        DirectoryEntryKind::Other(NOT_REGULAR)
    })
}

fn unreadable_error(path: &Path, source: io::Error) -> DumpError {
    DumpError::Unreadable {
        file: path.display().to_string(),
        source,
    }
}
