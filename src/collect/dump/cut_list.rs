//! Decides from the start of a list that was cut early whether Nodes or Pods may have been lost with it.

use super::error::DumpError;

/// How many bytes at the start of a text are examined: enough for the members of a list, and for the first members of its
/// first item.
pub(super) const HEAD: usize = 4096;

/// Whether a text with this start and this error was cut, and may have held Nodes or Pods.
pub(super) fn may_have_lost_objects(head: &[u8], error: &DumpError) -> bool {
    let is_cut = match error {
        DumpError::Cut { .. } => true,
        // In YAML, half a key is a mistake in the last line.
        DumpError::Syntax { at, .. } => {
            head.len() < HEAD && at.line > memchr::memchr_iter(b'\n', head).count() as u64
        }
        _ => false,
    };
    is_cut && may_hold_objects(head)
}

/// Whether this start of a JSON or YAML text is that of a list which has not shown yet that its items are neither Nodes
/// nor Pods.
fn may_hold_objects(head: &[u8]) -> bool {
    let is_of_word = |byte: &u8| byte.is_ascii_alphanumeric() || b"./-".contains(byte);
    // The last word may be cut.
    let whole = head.iter().rposition(|byte| !is_of_word(byte)).unwrap_or(0);
    let words = head[..whole].split(|byte| !is_of_word(byte));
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
    is_list && head.len() < HEAD
}
