//! Decides from the start of a list that was cut early whether Nodes or Pods may have been lost with it.

use super::error::DumpError;

/// How many bytes at the start of a truncated file are examined to tell what it lists: enough for the top-level fields
/// of a list, and for the first fields of its first item.
pub(super) const HEAD: usize = 4096;

/// Whether a file was truncated and may have listed Nodes or Pods, given its first bytes and the error from parsing it.
pub(super) fn may_be_truncated_node_or_pod_list(file_start: &[u8], error: &DumpError) -> bool {
    let is_cut = match error {
        DumpError::Cut { .. } => true,
        // In YAML, half a key is a mistake in the last line.
        DumpError::Syntax { at, .. } => {
            file_start.len() < HEAD && at.line > memchr::memchr_iter(b'\n', file_start).count() as u64
        }
        _ => false,
    };
    is_cut && may_start_node_or_pod_list(file_start)
}

/// Whether these first bytes of a JSON or YAML file may begin a list of Nodes or Pods: they begin a list, and show no
/// other kind.
fn may_start_node_or_pod_list(file_start: &[u8]) -> bool {
    let is_of_word = |byte: &u8| byte.is_ascii_alphanumeric() || b"./-".contains(byte);
    // The last word may be cut.
    let whole = file_start.iter().rposition(|byte| !is_of_word(byte)).unwrap_or(0);
    let words = file_start[..whole].split(|byte| !is_of_word(byte));
    let mut words = words.filter(|word| word.iter().any(u8::is_ascii_alphanumeric));
    let (mut is_typed, mut is_list, mut is_in_item, mut is_nested) = (false, false, false, false);
    while let Some(key) = words.next() {
        match key {
            b"apiVersion" => match words.next() {
                Some(b"v1") | None => is_typed = true,
                Some(_) => return false,
            },
            b"kind" => match words.next() {
                Some(b"List") => is_list = true,
                Some(b"NodeList" | b"PodList") => return true,
                Some(b"Node" | b"Pod") => return is_list,
                Some(_) => return false,
                None => {}
            },
            b"items" if !is_in_item => (is_list, is_in_item, is_nested) = (is_list || is_typed, true, false),
            b"metadata" | b"spec" | b"status" => is_nested = true,
            _ if is_nested => {}
            _ => return false,
        }
    }
    is_list && file_start.len() < HEAD
}
