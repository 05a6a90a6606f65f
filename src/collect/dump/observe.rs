//! Reads all inputs of a run, and decides whether an unreadable file in a directory or an archive is an error or
//! ignored.

use std::io::{self, Read};

use super::clues::{Clue, ClueFinder};
use super::cut_list;
use super::error::{At, DumpError, Escaped};
use super::file_kind::{
    FileKind, base_name, begins_with_nodes_or_pods, is_in_top_level_nodes_folder, is_macos_metadata,
    is_must_gather_node_file, is_named_for_nodes_or_pods,
};
use super::objects::{ClueSource, ObjectCollector};
use super::request::{DumpRequest, DumpSource, Input};
use super::stray_bytes;
use super::stream::{self, TextSummary};
use super::text_buffer::{Lines, TextBuffer};
use super::unpack::{FREE, Unpacking, read_error};
use super::walk::{self, FileVisitor, FoundFile};
use crate::collect::cap::Cap;
use crate::inventory::observed::Observed;
use crate::inventory::read_gap::Skipped;

/// At most this many ignored files are named with the reason.
const NAMED_FILES: usize = 5;
/// The server's version, or an error of kubectl, is looked for in this much of a text file.
const TEXT_HEAD: usize = 32 << 10;
/// How many bytes at the start of a file are needed to recognise UTF-16.
const UTF16_HEAD: usize = 17;

/// Reads the dumps of a request, and returns their objects and where they came from.
///
/// `captured_at` is the newest time in the objects: the renewal of a Lease (every ten seconds) or the report of a
/// kubelet (at least every five minutes).
pub fn observe(request: &DumpRequest) -> Result<(Observed, DumpSource), DumpError> {
    observe_from(request, Box::new(io::stdin()), FREE, Cap::default())
}

/// Like [`observe`], with a reader for [`Input::Stdin`], the size below which the compression ratio is not checked, and
/// a cap.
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
        without_objects: SkippedFiles::default(),
        by_name: SkippedFiles::default(),
        unreadable: SkippedFiles::default(),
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
    objects.into_observed_and_source(DumpSource {
        files,
        skipped: without_objects.total + by_name.total + unreadable.total + expected,
        ..DumpSource::default()
    })
}

/// How many files were ignored, and the first of them with the reason.
#[derive(Default)]
struct SkippedFiles {
    total: usize,
    first: Vec<(String, String)>,
}

impl SkippedFiles {
    fn record_file(&mut self, name: &str, why: &str) {
        self.total += 1;
        if self.first.len() < NAMED_FILES {
            self.first.push((name.to_owned(), why.to_owned()));
        }
    }
}

struct Reading<'q> {
    inputs: &'q [Input],
    objects: ObjectCollector<'q>,
    /// The files without any object that is read.
    without_objects: SkippedFiles,
    /// Files whose names say that they are something else.
    by_name: SkippedFiles,
    /// Files that could not be read and may be ignored.
    unreadable: SkippedFiles,
    /// Files that need no warning: other objects, the logs of `cluster-info dump`, and what macOS adds.
    expected: usize,
}

impl Reading<'_> {
    /// Searches a file for clues of Nodes and Pods, although its ending says that it is no dump. From plain text, the
    /// server's version is read too.
    fn search_non_dump_file(&mut self, name: &str, mut buffer: TextBuffer<'_>) -> Result<(), DumpError> {
        buffer
            .peek_byte(TEXT_HEAD)
            .map_err(|error| read_error(&buffer, error))?;
        let head = &buffer.rest()[..buffer.rest().len().min(TEXT_HEAD)];
        let (base, is_text) = (base_name(name), FileKind::of(name) == FileKind::Text);
        let version = stream::server_version_of_file(&base, head).filter(|_| is_text);
        let has_documents =
            base.contains("version") && memchr::memmem::find(head, b"serverVersion").is_some();
        if is_text && version.is_none() && has_documents {
            return self.read_documents(name, buffer, false);
        }
        let mut lines = head.split(|byte| *byte == b'\n');
        let has_failed = head.trim_ascii().is_empty() && begins_with_nodes_or_pods(name)
            || lines.any(|line| stream::node_or_pod_list_error_message(line).is_some());
        let (at, mut has_clues) = (At::start(name), false);
        // A binary file is not searched, because a program may contain an example of a Node.
        if is_text || !head.contains(&0) {
            ClueFinder::default().scan_rest(&mut buffer, |clue| {
                has_clues |= !matches!(clue, Clue::VersionRow(_));
                self.objects
                    .add_clue(clue, &at, ClueSource::File(Skipped::Ending))
            })?;
        }
        if has_failed && !has_clues && is_named_for_nodes_or_pods(name) {
            self.objects.add_skipped_file(name, Skipped::Broken);
        }
        if has_clues {
            let why =
                "it seems to hold Nodes or Pods, but a file with this ending is read only if -f names it";
            self.unreadable.record_file(name, why);
        } else if is_macos_metadata(name) {
            self.expected += 1;
        } else if version.is_none() {
            self.by_name.record_file(name, "");
        }
        version.map_or(Ok(()), |version| self.objects.add_server_version(version, at))
    }

    fn read_documents(
        &mut self,
        name: &str,
        mut buffer: TextBuffer<'_>,
        is_given_directly: bool,
    ) -> Result<(), DumpError> {
        let objects = &mut self.objects;
        let head = buffer.rest()[..buffer.rest().len().min(cut_list::HEAD)].to_vec();
        let (held, read) = stream::collect_objects_from_text(&mut buffer, objects, is_given_directly);
        let is_manifest = FileKind::of(name) == FileKind::Manifest;
        // A failed kubectl leaves an empty file, an error, or a text that ends before its first Node or Pod.
        let has_failed = objects.has_error
            || is_must_gather_node_file(name) && (read.is_err() || !objects.has_kind)
            || match &read {
                Ok(()) => !held.any || is_manifest && !held.has_document && !held.has_yaml,
                Err(DumpError::NotObjects { .. }) => is_manifest,
                Err(error) => matches!(error, DumpError::Cut { .. }),
            };
        let is_lost_list = read
            .as_ref()
            .is_err_and(|error| cut_list::may_have_lost_objects(&head, error));
        let is_lost_node = !held.any
            && self
                .inputs
                .iter()
                .any(|input| is_in_top_level_nodes_folder(name, &input.name()));
        if !is_given_directly
            && !objects.text_has_node_or_pod()
            && (held.has_broken_object
                || has_failed && is_named_for_nodes_or_pods(name)
                || is_lost_list
                || is_lost_node)
        {
            objects.add_skipped_file(name, Skipped::Broken);
        }
        match read {
            Ok(()) if objects.text_has_useful_object() => {}
            Ok(()) if is_given_directly && !held.has_document => {
                return Err(no_document_error(name, held, &buffer));
            }
            Err(error)
                if is_given_directly || !error.is_content_error() || objects.text_has_node_or_pod() =>
            {
                return Err(error);
            }
            Err(error) if held.has_broken_object && (held.is_dump || is_manifest) => return Err(error),
            Ok(()) if !is_given_directly && objects.has_kind => self.expected += 1,
            Ok(()) | Err(DumpError::NotObjects { .. }) => self.without_objects.record_file(name, ""),
            Err(error) => self.unreadable.record_file(name, &error.to_string()),
        }
        Ok(())
    }
}

/// The error for a file that `-f` names and that contains no document.
fn no_document_error(file: &str, summary: TextSummary, buffer: &TextBuffer<'_>) -> DumpError {
    let found = match summary.other_output {
        Some(output) => output,
        None if buffer.has_reached_limit() => "none in its first 100 MiB",
        None if summary.any => "text of another kind",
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
    fn should_open(&mut self, name: &str) -> bool {
        let is_wanted = FileKind::of(name) != FileKind::Log;
        if base_name(name) == "logs.txt" {
            self.expected += 1;
        } else if !is_wanted {
            self.by_name.record_file(name, "");
        }
        is_wanted
    }

    fn skip_auxiliary_file(&mut self, name: &str) {
        self.by_name.record_file(name, "");
    }

    fn read_text(&mut self, found: FoundFile<'_>) -> Result<(), DumpError> {
        let FoundFile {
            name,
            text,
            is_given_directly,
        } = found;
        self.objects.begin_text();
        let mut buffer = TextBuffer::new(text, name.as_str().into(), Lines::Original);
        let begun = buffer
            .peek_byte(UTF16_HEAD)
            .map_err(|error| read_error(&buffer, error));
        if let Some(error) = stray_bytes::utf16_without_bom_error(buffer.rest(), At::start(&name)) {
            if is_given_directly {
                return Err(error);
            }
            self.skip_unreadable_file(&name, Skipped::Broken, &error.to_string());
            let at = At::start(&name);
            return ClueFinder::default().scan_rest(&mut buffer, |clue| {
                self.objects
                    .add_clue(clue, &at, ClueSource::File(Skipped::Broken))
            });
        }
        if is_given_directly || !matches!(FileKind::of(&name), FileKind::Text | FileKind::Other) {
            return begun.and_then(|_| self.read_documents(&name, buffer, is_given_directly));
        }
        match begun.and_then(|_| self.search_non_dump_file(&name, buffer)) {
            Err(error @ (DumpError::Cut { .. } | DumpError::Broken { .. }))
                if !self.objects.text_has_node_or_pod() =>
            {
                self.skip_unreadable_file(&name, Skipped::Broken, &error.to_string());
                Ok(())
            }
            read => read,
        }
    }

    fn skip_unreadable_file(&mut self, name: &str, skipped: Skipped, why: &str) {
        self.unreadable.record_file(name, why);
        if is_named_for_nodes_or_pods(name)
            || skipped == Skipped::Packed && FileKind::of(name) == FileKind::Manifest
        {
            self.objects.add_skipped_file(name, skipped);
        }
    }

    fn note_bytes_after_archive(&mut self, archive: &str) {
        self.objects.add_skipped_file(archive, Skipped::AfterEnd);
    }
}
