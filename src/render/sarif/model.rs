//! The objects of SARIF that are written.

use std::borrow::Cow;

use serde::Serialize;

use crate::render::escape::visible;
use crate::render::lazy_list::LazyList;
use crate::report::Severity;

/// How many names, versions or titles a SARIF message or property lists at most.
pub(super) const NAMES: usize = 10;

/// Defines structs for the SARIF objects that this tool writes, which serialize with field names in camel case.
macro_rules! sarif {
    ($($(#[$meta:meta])* struct $name:ident $(<$life:lifetime>)? { $($(#[$field_meta:meta])* $field:ident: $type:ty,)* })*) => {$(
        $(#[$meta])*
        #[derive(Serialize)]
        #[serde(rename_all = "camelCase")]
        pub(super) struct $name $(<$life>)? { $($(#[$field_meta])* pub(super) $field: $type,)* }
    )*};
}

sarif! {
    struct Log<'a> {
        #[serde(rename = "$schema")]
        schema: &'static str,
        version: &'static str,
        runs: [Run<'a>; 1],
    }
    struct Run<'a> {
        tool: Tool,
        automation_details: Id,
        invocations: [Invocation; 1],
        results: LazyList<'a, SarifResult>,
        properties: serde_json::Value,
    }
    struct Tool {
        driver: Driver,
    }
    struct Driver {
        name: &'static str,
        version: &'static str,
        information_uri: &'static str,
        rules: Vec<Descriptor>,
    }
    struct Descriptor {
        id: &'static str,
        short_description: Text,
        full_description: Text,
        help: Text,
        help_uri: &'static str,
        default_configuration: Configuration,
    }
    struct Configuration {
        level: &'static str,
    }
    struct Text {
        text: String,
    }
    struct Id {
        id: String,
    }
    struct Invocation {
        execution_successful: bool,
        exit_code: u8,
        tool_execution_notifications: Vec<Notification>,
    }
    struct Notification {
        level: &'static str,
        message: Text,
        locations: [Location; 1],
    }
    struct SarifResult {
        rule_id: &'static str,
        rule_index: usize,
        level: &'static str,
        message: Text,
        locations: [Location; 1],
        partial_fingerprints: Fingerprints,
        #[serde(skip_serializing_if = "Option::is_none")]
        suppressions: Option<Vec<Suppression>>,
        properties: serde_json::Value,
    }
    struct Suppression {
        kind: &'static str,
        justification: String,
    }
    struct Fingerprints {
        primary_location_line_hash: String,
    }
    struct Location {
        physical_location: Physical,
        logical_locations: Vec<Logical>,
    }
    struct Physical {
        artifact_location: Artifact,
        region: Region,
    }
    struct Artifact {
        uri: String,
    }
    struct Region {
        start_line: u64,
    }
    struct Logical {
        name: String,
        fully_qualified_name: String,
        kind: &'static str,
    }
}

/// A SARIF message. Square brackets are escaped, because they would create links.
pub(super) fn message_text(text: &str) -> Text {
    Text {
        text: visible(text).replace('[', "\\[").replace(']', "\\]"),
    }
}

pub(super) const fn level_of_severity(severity: Severity) -> &'static str {
    match severity {
        Severity::Blocker => "error",
        Severity::Warning => "warning",
        Severity::Info => "note",
    }
}

/// A text with a full stop at the end.
pub(super) fn with_full_stop(text: &str) -> Cow<'_, str> {
    if text.ends_with(['.', '!', '?']) {
        text.into()
    } else {
        format!("{text}.").into()
    }
}
