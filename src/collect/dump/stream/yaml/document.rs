//! Reads one YAML document in a text, and checks at its end whether it was cut.

use std::sync::Arc;

use super::events::Json;
use super::progress::{End, Progress};
use super::text::DocumentText;
use crate::collect::dump::error::{At, DumpError};
use crate::collect::dump::json::Documents;
use crate::collect::dump::objects::ObjectCollector;
use crate::collect::dump::stream::line_kind::Root;
use crate::collect::dump::stream::lines::skip_white_space_and_measure_indent;
use crate::collect::dump::text_buffer::{Lines, Marks, TextBuffer};
use crate::inventory::read_gap::CutClue;

/// Reads the document that starts at the buffer's first byte, which is indented by `indent`.
/// `seems_to_hold_node_or_pod` is set if it seems to hold a Node or a Pod, which matters if it is broken.
pub(in crate::collect::dump::stream) fn collect_objects_from_document(
    buffer: &mut TextBuffer<'_>,
    objects: &mut ObjectCollector<'_>,
    seems_to_hold_node_or_pod: &mut bool,
    root: Root,
    indent: usize,
) -> Result<End, DumpError> {
    let start = At {
        column: indent as u64 + 1,
        ..buffer.place_at(0)
    };
    let file = Arc::clone(&start.file);
    let progress = Progress::new(objects.aliases);
    let (marks, useful) = (Marks::default(), objects.useful_object_count());
    let text = DocumentText::new(buffer, &progress, seems_to_hold_node_or_pod, root, indent);
    let json = Json::new(text, &progress, marks.clone(), start);
    let read = read_json_documents(
        TextBuffer::new(Box::new(json), file, Lines::Converted(marks)),
        objects,
    );
    objects.aliases = progress.aliases.get();
    // The error of the JSON reader only follows from that of the YAML parser.
    progress.take_failure().map_or(read, Err)?;
    let end = progress.end.get();
    // A document in brackets ends with its last bracket, so the parser notices a cut.
    if end == End::Separator || root == Root::Flow {
        return Ok(end);
    }
    let at = buffer.place_at(0);
    match end {
        End::Text if progress.members.get().indicate_truncated_object() && objects.text_has_node_or_pod() => {
            return Err(DumpError::Syntax {
                at,
                expected: "the rest of an object without a kind".to_owned(),
                found: "other text: it was cut, take the dump again".to_owned(),
            });
        }
        End::Last | End::Unended if progress.members.get().indicate_truncated_object() => {
            let inside = "an object without a kind".to_owned();
            return Err(DumpError::Cut { at, inside });
        }
        _ if !objects.text_has_node_or_pod() || objects.ends_with_manifest => {}
        End::Unended if !progress.members.get().has_kind_after_items => {
            objects.add_cut_file_gap(CutClue::LastLineUnended, &At { column: 1, ..at });
        }
        _ if objects.useful_object_count() > useful && objects.last_object_looks_cut() => {
            objects.add_cut_file_gap(CutClue::LastObjectShort, &at);
        }
        _ => {}
    }
    Ok(end)
}

fn read_json_documents(
    mut buffer: TextBuffer<'_>,
    objects: &mut ObjectCollector<'_>,
) -> Result<(), DumpError> {
    let buffer = &mut buffer;
    while skip_white_space_and_measure_indent(buffer)?.is_some() {
        Documents { buffer, objects }.read_document()?;
    }
    Ok(())
}
