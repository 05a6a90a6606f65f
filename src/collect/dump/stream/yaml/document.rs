//! Reads one YAML document in a text, and checks at its end whether it was cut.

use std::sync::Arc;

use super::events::YamlToJsonReader;
use super::progress::{SharedYamlState, YamlDocumentEnd};
use super::text::YamlDocumentChars;
use crate::collect::dump::error::{DumpError, InputPosition};
use crate::collect::dump::json::JsonDocumentReader;
use crate::collect::dump::objects::ObjectCollector;
use crate::collect::dump::stream::line_kind::YamlRootKind;
use crate::collect::dump::stream::lines::skip_white_space_and_measure_indent;
use crate::collect::dump::text_buffer::{LineNumbering, SourceMap, TextBuffer};
use crate::inventory::read_gap::CutClue;

/// Reads the YAML document at the buffer's first byte, and adds its objects to `objects`. Sets
/// `seems_to_hold_node_or_pod` if the text looks like a Node or a Pod, which decides whether a syntax error can be
/// ignored.
pub(in crate::collect::dump::stream) fn collect_objects_from_yaml_document(
    buffer: &mut TextBuffer<'_>,
    objects: &mut ObjectCollector<'_>,
    seems_to_hold_node_or_pod: &mut bool,
    root_kind: YamlRootKind,
    indent: usize,
) -> Result<YamlDocumentEnd, DumpError> {
    let start = InputPosition {
        column: indent as u64 + 1,
        ..buffer.position_at(0)
    };
    let file = Arc::clone(&start.file);
    let progress = SharedYamlState::new(objects.aliases);
    let (marks, useful) = (SourceMap::default(), objects.relevant_objects_found_so_far());
    let text = YamlDocumentChars::new(buffer, &progress, seems_to_hold_node_or_pod, root_kind, indent);
    let json = YamlToJsonReader::new(text, &progress, marks.clone(), start);
    let read = read_json_documents(
        TextBuffer::new(Box::new(json), file, LineNumbering::Converted(marks)),
        objects,
    );
    objects.aliases = progress.aliases.get();
    // The error of the JSON reader only follows from that of the YAML parser.
    progress.take_failure().map_or(read, Err)?;
    let end = progress.end.get();
    // A document in brackets ends with its last bracket, so the parser notices a cut.
    if end == YamlDocumentEnd::Separator || root_kind == YamlRootKind::Flow {
        return Ok(end);
    }
    let at = buffer.position_at(0);
    match end {
        YamlDocumentEnd::Text
            if progress.members.get().suggests_document_is_truncated()
                && objects.current_file_has_node_or_pod() =>
        {
            return Err(DumpError::Syntax {
                at,
                expected: "the rest of an object without a kind".to_owned(),
                found: "other text: it was cut, take the dump again".to_owned(),
            });
        }
        YamlDocumentEnd::Last | YamlDocumentEnd::Unended
            if progress.members.get().suggests_document_is_truncated() =>
        {
            let inside = "an object without a kind".to_owned();
            return Err(DumpError::Cut { at, inside });
        }
        _ if !objects.current_file_has_node_or_pod() || objects.ends_with_manifest => {}
        YamlDocumentEnd::Unended if !progress.members.get().has_kind_after_items => {
            objects
                .record_possibly_truncated_file(CutClue::LastLineUnended, &InputPosition { column: 1, ..at });
        }
        _ if objects.relevant_objects_found_so_far() > useful && objects.last_object_looks_truncated() => {
            objects.record_possibly_truncated_file(CutClue::LastObjectShort, &at);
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
        JsonDocumentReader { buffer, objects }.read_document()?;
    }
    Ok(())
}
