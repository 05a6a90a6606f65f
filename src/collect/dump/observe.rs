//! Reads all inputs of a run, and decides whether an unreadable file in a directory or an archive is an error or
//! ignored.

use std::io::{self, Read};

use super::cut_list;
use super::error::{At, DumpError, Escaped};
use super::file_kind::{
    FileKind, base_name, begins_with_objects, is_file_of_node, is_in_top_nodes, is_named_for_objects,
    is_of_macos,
};
use super::objects::{ObjectCollector, Unread};
use super::request::{DumpRequest, DumpSource, Input};
use super::signs::{Sign, Signs};
use super::stray_bytes;
use super::stream::{self, Held};
use super::text_buffer::{Lines, TextBuffer};
use super::unpack::{FREE, Unpacking, failed};
use super::walk::{self, FileVisitor, FoundFile};
use crate::collect::cap::Cap;
use crate::inventory::observed::Observed;
use crate::inventory::read_gap::Skipped;

/// At most this many ignored files are named with the reason.
const NAMED_FILES: usize = 5;
/// The server's version, or an error of kubectl, is looked for in this much of a text file.
const TEXT_HEAD: usize = 32 << 10;
/// So many bytes show UTF-16.
const UTF16_HEAD: usize = 17;

/// Reads the inputs.
///
/// `captured_at` is the newest time in the objects: the renewal of a Lease (every ten seconds) or the report of a
/// kubelet (at least every five minutes).
pub fn observe(request: &DumpRequest) -> Result<(Observed, DumpSource), DumpError> {
    observe_from(request, Box::new(io::stdin()), FREE, Cap::default())
}

/// The same, with a reader for [`Input::Stdin`], the size below which the compression ratio is not checked, and a cap.
pub fn observe_from(
    request: &DumpRequest,
    stdin: Box<dyn Read + '_>,
    free: u64,
    cap: Cap,
) -> Result<(Observed, DumpSource), DumpError> {
    let unpacking = Unpacking::new(free);
    let mut reading = Reading {
        inputs: &request.inputs,
        objects: ObjectCollector::new(request, unpacking.clone(), cap),
        without_objects: Count::default(),
        by_name: Count::default(),
        unreadable: Count::default(),
        expected: 0,
    };
    walk::walk(&request.inputs, stdin, &unpacking, &mut reading)?;
    let mut files: Vec<String> = request.inputs.iter().map(Input::name).collect();
    files.sort();
    files.dedup();
    let Reading {
        mut objects,
        without_objects,
        by_name,
        unreadable,
        expected,
        ..
    } = reading;
    for (file, why) in &unreadable.first {
        objects.warn(format!("{} was skipped: {}", Escaped(file), Escaped(why)));
    }
    match unreadable.total - unreadable.first.len() {
        0 => {}
        more => objects.warn(format!("{more} more files were skipped")),
    }
    if let Some((first, _)) = without_objects.first.first() {
        let first = Escaped(first);
        objects.warn(match without_objects.total {
            1 => format!("{first} contains no usable object and was skipped"),
            total => format!("{total} files contain no usable object and were skipped ({first} …)"),
        });
    }
    if let Some((first, _)) = by_name.first.first() {
        let first = Escaped(first);
        objects.warn(match by_name.total {
            1 => format!("{first} was skipped because of its name: to read it, give it with -f"),
            total => {
                format!("{total} files were skipped because of their names ({first} …): to read one, give it with -f")
            }
        });
    }
    objects.finish(DumpSource {
        files,
        skipped: without_objects.total + by_name.total + unreadable.total + expected,
        ..DumpSource::default()
    })
}

/// How many files were ignored, and the first of them with the reason.
#[derive(Default)]
struct Count {
    total: usize,
    first: Vec<(String, String)>,
}

impl Count {
    fn add(&mut self, name: &str, why: &str) {
        self.total += 1;
        if self.first.len() < NAMED_FILES {
            self.first.push((name.to_owned(), why.to_owned()));
        }
    }
}

struct Reading<'q> {
    inputs: &'q [Input],
    objects: ObjectCollector<'q>,
    /// Files without any object that is read.
    without_objects: Count,
    /// Files whose names say that they are something else.
    by_name: Count,
    /// Files that could not be read and may be ignored.
    unreadable: Count,
    /// Files that need no warning: other objects, the logs of `cluster-info dump`, and what macOS adds.
    expected: usize,
}

impl Reading<'_> {
    /// Searches a file whose ending says that it is no dump for signs of one. Plain text may have the server's version.
    fn unread_file(&mut self, name: &str, mut buffer: TextBuffer<'_>) -> Result<(), DumpError> {
        buffer.byte(TEXT_HEAD).map_err(|error| failed(&buffer, error))?;
        let head = &buffer.rest()[..buffer.rest().len().min(TEXT_HEAD)];
        let (base, is_text) = (base_name(name), FileKind::of(name) == FileKind::Text);
        let version = stream::server_version_of_file(&base, head).filter(|_| is_text);
        let has_documents =
            base.contains("version") && memchr::memmem::find(head, b"serverVersion").is_some();
        if is_text && version.is_none() && has_documents {
            return self.documents(name, buffer, false);
        }
        let mut lines = head.split(|byte| *byte == b'\n');
        let has_failed = head.trim_ascii().is_empty() && begins_with_objects(name)
            || lines.any(|line| stream::list_error(line).is_some());
        let (at, mut has_signs) = (At::start(name), false);
        // A program may have an example of a Node.
        if is_text || !head.contains(&0) {
            Signs::default().read(&mut buffer, |sign| {
                has_signs |= !matches!(sign, Sign::VersionRow(_));
                self.objects.unread(sign, &at, Unread::File(Skipped::Ending))
            })?;
        }
        if has_failed && !has_signs && is_named_for_objects(name) {
            self.objects.skipped(name, Skipped::Broken);
        }
        if has_signs {
            let why =
                "it seems to hold Nodes or Pods, but a file with this ending is read only if -f names it";
            self.unreadable.add(name, why);
        } else if is_of_macos(name) {
            self.expected += 1;
        } else if version.is_none() {
            self.by_name.add(name, "");
        }
        version.map_or(Ok(()), |version| self.objects.server_version(version, at))
    }

    fn documents(&mut self, name: &str, mut buffer: TextBuffer<'_>, is_named: bool) -> Result<(), DumpError> {
        let objects = &mut self.objects;
        let head = buffer.rest()[..buffer.rest().len().min(cut_list::HEAD)].to_vec();
        let (held, read) = stream::read(&mut buffer, objects, is_named);
        let is_manifest = FileKind::of(name) == FileKind::Manifest;
        // A failed kubectl leaves an empty file, an error, or a text that ends before its first Node or Pod.
        let has_failed = objects.has_error
            || is_file_of_node(name) && (read.is_err() || !objects.has_kind)
            || match &read {
                Ok(()) => !held.any || is_manifest && !held.has_document && !held.has_yaml,
                Err(DumpError::NotObjects { .. }) => is_manifest,
                Err(error) => matches!(error, DumpError::Cut { .. }),
            };
        let is_lost_list = read.as_ref().is_err_and(|error| cut_list::is_loss(&head, error));
        let is_lost_node = !held.any
            && self
                .inputs
                .iter()
                .any(|input| is_in_top_nodes(name, &input.name()));
        if !is_named
            && !objects.has_shown()
            && (held.seems_to_hold
                || has_failed && is_named_for_objects(name)
                || is_lost_list
                || is_lost_node)
        {
            objects.skipped(name, Skipped::Broken);
        }
        match read {
            Ok(()) if objects.has_used() => {}
            Ok(()) if is_named && !held.has_document => return Err(no_document(name, held, &buffer)),
            Err(error) if is_named || !error.is_of_text() || objects.has_shown() => return Err(error),
            Err(error) if held.seems_to_hold && (held.is_dump || is_manifest) => return Err(error),
            Ok(()) if !is_named && objects.has_kind => self.expected += 1,
            Ok(()) | Err(DumpError::NotObjects { .. }) => self.without_objects.add(name, ""),
            Err(error) => self.unreadable.add(name, &error.to_string()),
        }
        Ok(())
    }
}

/// The error for a named text without any document.
fn no_document(file: &str, held: Held, buffer: &TextBuffer<'_>) -> DumpError {
    let found = match held.other_output {
        Some(output) => output,
        None if buffer.is_given_up() => "none in its first 100 MiB",
        None if held.any => "text of another kind",
        None => {
            return DumpError::Empty {
                file: file.to_owned(),
            };
        }
    };
    DumpError::NotObjects {
        at: At::start(file),
        found,
    }
}

impl FileVisitor for Reading<'_> {
    fn wants(&mut self, name: &str) -> bool {
        let is_wanted = FileKind::of(name) != FileKind::Log;
        if base_name(name) == "logs.txt" {
            self.expected += 1;
        } else if !is_wanted {
            self.by_name.add(name, "");
        }
        is_wanted
    }

    fn side_file(&mut self, name: &str) {
        self.by_name.add(name, "");
    }

    fn text(&mut self, found: FoundFile<'_>) -> Result<(), DumpError> {
        let FoundFile { name, text, is_named } = found;
        self.objects.text_begins();
        let mut buffer = TextBuffer::new(text, name.as_str().into(), Lines::Own);
        let begun = buffer.byte(UTF16_HEAD).map_err(|error| failed(&buffer, error));
        if let Some(error) = stray_bytes::unmarked(buffer.rest(), At::start(&name)) {
            if is_named {
                return Err(error);
            }
            self.passed_over(&name, Skipped::Broken, &error.to_string());
            let at = At::start(&name);
            return Signs::default().read(&mut buffer, |sign| {
                self.objects.unread(sign, &at, Unread::File(Skipped::Broken))
            });
        }
        if is_named || !matches!(FileKind::of(&name), FileKind::Text | FileKind::Other) {
            return begun.and_then(|_| self.documents(&name, buffer, is_named));
        }
        match begun.and_then(|_| self.unread_file(&name, buffer)) {
            Err(error @ (DumpError::Cut { .. } | DumpError::Broken { .. })) if !self.objects.has_shown() => {
                self.passed_over(&name, Skipped::Broken, &error.to_string());
                Ok(())
            }
            read => read,
        }
    }

    fn passed_over(&mut self, name: &str, skipped: Skipped, why: &str) {
        self.unreadable.add(name, why);
        if is_named_for_objects(name)
            || skipped == Skipped::Packed && FileKind::of(name) == FileKind::Manifest
        {
            self.objects.skipped(name, skipped);
        }
    }

    fn has_rest(&mut self, archive: &str) {
        self.objects.skipped(archive, Skipped::AfterEnd);
    }
}
