//! Recognises the errors with which kubectl ends a list that it could not read to its end.

use crate::collect::dump::objects::may_be_about_node_or_pod_list;

/// The prefixes of kubectl's error messages. `error: ` alone is not enough, because many programs print it.
const STARTS: [&str; 6] = [
    "Error from server",
    "Unable to connect to the server",
    "The connection to the server",
    "error: You must be logged in",
    "error: unexpected error when reading",
    "error: stream error",
];

/// The message, if a line is an error of kubectl that may be about a list of Nodes or Pods.
pub(in crate::collect::dump) fn node_or_pod_list_error_message(line: &[u8]) -> Option<String> {
    STARTS.iter().find(|start| line.starts_with(start.as_bytes()))?;
    let line = String::from_utf8_lossy(line.trim_ascii_end());
    // A list request gets BadRequest only for the token of its next page, so any other BadRequest is about something
    // else.
    let is_bad_request = line.starts_with("Error from server (BadRequest)") && !line.contains("continue");
    let message = line.split_once(": ").map_or("", |(_, message)| message);
    (!is_bad_request && may_be_about_node_or_pod_list(message)).then(|| line.to_string())
}
