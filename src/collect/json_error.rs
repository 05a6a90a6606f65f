//! Describes in plain words what a JSON decoder found wrong with a value. The decoder has no typed errors, and its own
//! messages name Rust types and places in a text that the user never saw.

/// The message of a JSON error without its line and column.
pub(crate) fn message_without_position(error: &serde_json::Error) -> String {
    let message = error.to_string();
    match message.rsplit_once(" at line ") {
        Some((what, _)) if error.line() > 0 => what.to_owned(),
        _ => message,
    }
}

/// Describes what is wrong with a JSON value, such as `the number 136 instead of a string`.
pub(crate) fn describe_json_error(error: &serde_json::Error) -> String {
    let message = message_without_position(error);
    let quoted = message.split('`').nth(1).unwrap_or_default();
    let mismatch = ["invalid type: ", "invalid value: "]
        .into_iter()
        .find_map(|start| message.strip_prefix(start)?.rsplit_once(", expected "));
    if let Some((found, expected)) = mismatch {
        let found = match found.split(' ').next() {
            Some("string") => found.replacen("string", "the string", 1),
            Some("integer" | "floating") => format!("the number {quoted}"),
            Some("boolean") => quoted.to_owned(),
            Some("sequence") => "a list".to_owned(),
            Some("map") => "a map".to_owned(),
            _ => "null".to_owned(),
        };
        let expected = match expected {
            "a boolean" => "true or false",
            "a sequence" => "a list",
            "i32" | "u16" | "u32" | "u64" | "usize" => "a whole number",
            plain if plain.starts_with("a ") => plain,
            _ => "a map",
        };
        return format!("{found} instead of {expected}");
    }
    match message.split(' ').next() {
        Some("duplicate") => format!("the key \"{quoted}\" twice"),
        Some("missing") => format!("no key \"{quoted}\""),
        Some("unknown") => format!("the unknown word \"{quoted}\""),
        _ if message.starts_with("invalid length") => "a list instead of a map".to_owned(),
        _ if error.is_data() => message,
        _ => "text that is not valid JSON".to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::collect::wire::objects::{ContainerStatus, NodeSpec};

    #[test]
    fn no_rust_type_and_no_inner_place_is_named() {
        for (text, wanted) in [
            (r#"{"name":1.30}"#, "the number 1.3 instead of a string"),
            (r#"{"name":true}"#, "true instead of a string"),
            (r#"{"name":[]}"#, "a list instead of a string"),
            (r#"{"state":"up"}"#, "the string \"up\" instead of a map"),
            (r#"{"restartCount":{}}"#, "a map instead of a whole number"),
            (r#"{"name":"a","name":"b"}"#, "the key \"name\" twice"),
        ] {
            let error = serde_json::from_str::<ContainerStatus>(text).unwrap_err();
            assert_eq!(describe_json_error(&error), wanted);
        }
        let error = serde_json::from_str::<NodeSpec>(r#"{"unschedulable":"yes"}"#).unwrap_err();
        assert_eq!(
            describe_json_error(&error),
            "the string \"yes\" instead of true or false"
        );
    }
}
