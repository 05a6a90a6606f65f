//! Reads all inputs of a run, and decides whether an unreadable file in a directory or an archive is an error or
//! ignored.

use std::io::{self, Read};

use super::clues::{NodeOrPodClue, NodeOrPodClueFinder};
use super::cut_list;
use super::error::{DumpError, Escaped, InputPosition};
use super::file_kind::{
    FileKind, file_name_begins_with_nodes_or_pods, file_name_suggests_nodes_or_pods,
    is_in_top_level_nodes_folder, is_macos_metadata, is_must_gather_node_file, lowercase_base_name,
};
use super::objects::{ClueSource, ObjectCollector};
use super::request::{DumpRequest, DumpSource, Input};
use super::stray_bytes;
use super::stream::{self, TextSummary};
use super::text_buffer::{LineNumbering, TextBuffer};
use super::unpack::{DecompressionBudget, UNCHECKED_UNPACKED_BYTES, dump_error_for_failed_read};
use super::walk::{self, FileVisitor, FoundFile};
use crate::collect::cap::ObjectCountCap;
use crate::inventory::observed::Observed;
use crate::inventory::read_gap::Skipped;

/// At most this many skipped files are named in warnings, each with the reason.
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
    observe_from(
        request,
        Box::new(io::stdin()),
        UNCHECKED_UNPACKED_BYTES,
        ObjectCountCap::default(),
    )
}

/// Like [`observe`], but reads [`Input::Stdin`] from `stdin` and takes the limits. Below `unchecked_bytes` unpacked
/// bytes, the compression ratio is not checked. `cap` is the limit of `--max-memory`.
pub fn observe_from(
    request: &DumpRequest,
    stdin: Box<dyn Read + '_>,
    unchecked_bytes: u64,
    cap: ObjectCountCap,
) -> Result<(Observed, DumpSource), DumpError> {
    let unpacking = DecompressionBudget::new(unchecked_bytes);
    let mut reading = DumpFileReader {
        inputs: &request.inputs,
        objects: ObjectCollector::new(request, unpacking.clone(), cap),
        without_objects: SkippedFiles::default(),
        by_name: SkippedFiles::default(),
        unreadable: SkippedFiles::default(),
        expected: 0,
    };
    walk::visit_input_files(&request.inputs, stdin, &unpacking, &mut reading)?;
    let mut files: Vec<String> = request.inputs.iter().map(Input::name).collect();
    files.sort();
    files.dedup();
    let DumpFileReader {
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

/// How many input files were skipped, and the names of the first few, each with the reason.
#[derive(Default)]
struct SkippedFiles {
    total: usize,
    first: Vec<(String, String)>,
}

impl SkippedFiles {
    fn record_file(&mut self, name: &str, reason: &str) {
        self.total += 1;
        if self.first.len() < NAMED_FILES {
            self.first.push((name.to_owned(), reason.to_owned()));
        }
    }
}

struct DumpFileReader<'q> {
    inputs: &'q [Input],
    objects: ObjectCollector<'q>,
    /// The files that were skipped because they have no relevant Kubernetes object.
    without_objects: SkippedFiles,
    /// The files that were skipped because their names suggest something other than a dump, such as a log.
    by_name: SkippedFiles,
    /// The files that were skipped because they could not be read, where that does not fail the run.
    unreadable: SkippedFiles,
    /// How many files were skipped without a warning: objects of other kinds, the logs of `cluster-info dump`, and
    /// macOS metadata.
    expected: usize,
}

impl DumpFileReader<'_> {
    /// Scans a file whose extension says that it is no dump, and reports it if it seems to have Nodes or Pods. From
    /// plain text, the server's version is read too.
    fn scan_file_with_non_dump_extension(
        &mut self,
        file_name: &str,
        mut buffer: TextBuffer<'_>,
    ) -> Result<(), DumpError> {
        buffer
            .peek_byte(TEXT_HEAD)
            .map_err(|error| dump_error_for_failed_read(&buffer, error))?;
        let head = &buffer.unconsumed_bytes()[..buffer.unconsumed_bytes().len().min(TEXT_HEAD)];
        let (base, is_text) = (
            lowercase_base_name(file_name),
            FileKind::from_file_name(file_name) == FileKind::Text,
        );
        let version = stream::server_version_of_file(&base, head).filter(|_| is_text);
        let has_documents =
            base.contains("version") && memchr::memmem::find(head, b"serverVersion").is_some();
        if is_text && version.is_none() && has_documents {
            return self.read_documents(file_name, buffer, false);
        }
        let mut lines = head.split(|byte| *byte == b'\n');
        let has_failed = head.trim_ascii().is_empty() && file_name_begins_with_nodes_or_pods(file_name)
            || lines.any(|line| stream::node_or_pod_list_error_message(line).is_some());
        let (at, mut has_clues) = (InputPosition::start_of_file(file_name), false);
        // A binary file is not searched, because a program may contain an example of a Node.
        if is_text || !head.contains(&0) {
            NodeOrPodClueFinder::default().scan_to_end(&mut buffer, |clue| {
                has_clues |= !matches!(clue, NodeOrPodClue::VersionRow(_));
                self.objects
                    .record_possibly_missed_object(clue, &at, ClueSource::File(Skipped::Ending))
            })?;
        }
        if has_failed && !has_clues && file_name_suggests_nodes_or_pods(file_name) {
            self.objects.add_skipped_file(file_name, Skipped::Broken);
        }
        if has_clues {
            let why =
                "it seems to hold Nodes or Pods, but a file with this ending is read only if -f names it";
            self.unreadable.record_file(file_name, why);
        } else if is_macos_metadata(file_name) {
            self.expected += 1;
        } else if version.is_none() {
            self.by_name.record_file(file_name, "");
        }
        version.map_or(Ok(()), |version| self.objects.add_server_version(version, at))
    }

    fn read_documents(
        &mut self,
        file_name: &str,
        mut buffer: TextBuffer<'_>,
        is_named_on_command_line: bool,
    ) -> Result<(), DumpError> {
        let objects = &mut self.objects;
        let head = buffer.unconsumed_bytes()[..buffer.unconsumed_bytes().len().min(cut_list::HEAD)].to_vec();
        let (held, read) = stream::collect_objects_from_text(&mut buffer, objects, is_named_on_command_line);
        let is_manifest = FileKind::from_file_name(file_name) == FileKind::Manifest;
        // A failed kubectl leaves an empty file, an error, or a text that ends before its first Node or Pod.
        let has_failed = objects.has_error
            || is_must_gather_node_file(file_name) && (read.is_err() || !objects.has_kind)
            || match &read {
                Ok(()) => !held.any || is_manifest && !held.has_document && !held.has_yaml,
                Err(DumpError::NotObjects { .. }) => is_manifest,
                Err(error) => matches!(error, DumpError::Cut { .. }),
            };
        let is_lost_list = read
            .as_ref()
            .is_err_and(|error| cut_list::may_be_truncated_node_or_pod_list(&head, error));
        let is_lost_node = !held.any
            && self
                .inputs
                .iter()
                .any(|input| is_in_top_level_nodes_folder(file_name, &input.name()));
        if !is_named_on_command_line
            && !objects.current_file_has_node_or_pod()
            && (held.has_broken_object
                || has_failed && file_name_suggests_nodes_or_pods(file_name)
                || is_lost_list
                || is_lost_node)
        {
            objects.add_skipped_file(file_name, Skipped::Broken);
        }
        match read {
            Ok(()) if objects.current_file_has_relevant_object() => {}
            Ok(()) if is_named_on_command_line && !held.has_document => {
                return Err(no_document_error(file_name, held, &buffer));
            }
            Err(error)
                if is_named_on_command_line
                    || !error.is_about_file_content()
                    || objects.current_file_has_node_or_pod() =>
            {
                return Err(error);
            }
            Err(error) if held.has_broken_object && (held.is_dump || is_manifest) => return Err(error),
            Ok(()) if !is_named_on_command_line && objects.has_kind => self.expected += 1,
            Ok(()) | Err(DumpError::NotObjects { .. }) => self.without_objects.record_file(file_name, ""),
            Err(error) => self.unreadable.record_file(file_name, &error.to_string()),
        }
        Ok(())
    }
}

/// The error for a file that `-f` names and that contains no document.
fn no_document_error(file: &str, summary: TextSummary, buffer: &TextBuffer<'_>) -> DumpError {
    let found = match summary.other_output {
        Some(output) => output,
        None if buffer.has_reached_byte_limit() => "none in its first 100 MiB",
        None if summary.any => "text of another kind",
        None => {
            return DumpError::Empty {
                file: file.to_owned(),
            };
        }
    };
    DumpError::NotObjects {
        at: InputPosition::start_of_file(file),
        found,
    }
}

impl FileVisitor for DumpFileReader<'_> {
    fn should_open(&mut self, name: &str) -> bool {
        let is_wanted = FileKind::from_file_name(name) != FileKind::Log;
        if lowercase_base_name(name) == "logs.txt" {
            self.expected += 1;
        } else if !is_wanted {
            self.by_name.record_file(name, "");
        }
        is_wanted
    }

    fn skip_auxiliary_support_bundle_file(&mut self, name: &str) {
        self.by_name.record_file(name, "");
    }

    fn read_file(&mut self, found: FoundFile<'_>) -> Result<(), DumpError> {
        let FoundFile {
            name,
            text,
            is_named_on_command_line: is_given_directly,
        } = found;
        self.objects.begin_file();
        let mut buffer = TextBuffer::new(text, name.as_str().into(), LineNumbering::Original);
        let begun = buffer
            .peek_byte(UTF16_HEAD)
            .map_err(|error| dump_error_for_failed_read(&buffer, error));
        if let Some(error) = stray_bytes::utf16_without_bom_error(
            buffer.unconsumed_bytes(),
            InputPosition::start_of_file(&name),
        ) {
            if is_given_directly {
                return Err(error);
            }
            self.skip_unreadable_file(&name, Skipped::Broken, &error.to_string());
            let at = InputPosition::start_of_file(&name);
            return NodeOrPodClueFinder::default().scan_to_end(&mut buffer, |clue| {
                self.objects
                    .record_possibly_missed_object(clue, &at, ClueSource::File(Skipped::Broken))
            });
        }
        if is_given_directly || !matches!(FileKind::from_file_name(&name), FileKind::Text | FileKind::Other) {
            return begun.and_then(|_| self.read_documents(&name, buffer, is_given_directly));
        }
        match begun.and_then(|_| self.scan_file_with_non_dump_extension(&name, buffer)) {
            Err(error @ (DumpError::Cut { .. } | DumpError::Broken { .. }))
                if !self.objects.current_file_has_node_or_pod() =>
            {
                self.skip_unreadable_file(&name, Skipped::Broken, &error.to_string());
                Ok(())
            }
            read => read,
        }
    }

    fn skip_unreadable_file(&mut self, name: &str, skipped: Skipped, why: &str) {
        self.unreadable.record_file(name, why);
        if file_name_suggests_nodes_or_pods(name)
            || skipped == Skipped::Packed && FileKind::from_file_name(name) == FileKind::Manifest
        {
            self.objects.add_skipped_file(name, skipped);
        }
    }

    fn record_trailing_bytes_after_archive(&mut self, archive: &str) {
        self.objects.add_skipped_file(archive, Skipped::AfterEnd);
    }
}
