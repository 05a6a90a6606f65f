//! Tests of the JSON that the events of a YAML document become.

use std::collections::HashMap;
use std::fmt::Write;
use std::io::Read;

use super::events::YamlToJsonReader;
use super::progress::SharedYamlState;
use super::text::YamlDocumentChars;
use crate::collect::dump::stream::line_kind::YamlRootKind;
use crate::collect::dump::text_buffer::{LineNumbering, SourceMap, TextBuffer};

/// The JSON of a document that starts in line 1, read a few bytes at a time, and its marks.
fn read(text: &str) -> Result<(String, SourceMap), String> {
    let mut buffer = TextBuffer::new(Box::new(text.as_bytes()), "f".into(), LineNumbering::Original);
    let (progress, marks) = (SharedYamlState::new(16 << 20), SourceMap::default());
    let (start, mut seems_to_hold_node_or_pod) = (buffer.position_at(0), false);
    let text = YamlDocumentChars::new(
        &mut buffer,
        &progress,
        &mut seems_to_hold_node_or_pod,
        YamlRootKind::Other,
        0,
    );
    let mut json = YamlToJsonReader::new(text, &progress, marks.clone(), start);
    let (mut all, mut some) = (Vec::new(), [0; 7]);
    loop {
        match json.read(&mut some) {
            Ok(0) => return Ok((String::from_utf8(all).unwrap(), marks)),
            Ok(count) => all.extend_from_slice(&some[..count]),
            Err(_) => return Err(progress.take_failure().unwrap().to_string()),
        }
    }
}

fn json(text: &str) -> String {
    read(text).unwrap().0.trim_end().to_owned()
}

#[test]
fn what_kubectl_writes_says_the_same_in_json() {
    let text = "apiVersion: v1\nitems:\n- kind: Node\n  metadata:\n    labels:\n      a: \"\"\n      b: \"1.30\"\n      \
                c: \"no\"\n  spec: {}\n  status:\n    count: 2\n    ready: true\n    gone: null\n    empty:\n\
                \u{20}   text: |\n      one\n      two\nkind: List\n";
    assert_eq!(
        json(text),
        r#"{"apiVersion":"v1","items":[{"kind":"Node","metadata":{"labels":{"a":"","b":"1.30","c":"no"}},"spec":{},"status":{"count":2,"ready":true,"gone":null,"empty":null,"text":"one\ntwo\n"}}],"kind":"List"}"#
    );
}

#[test]
fn plain_scalars_resolve_by_the_core_schema() {
    for (text, wanted) in [
        ("no", "\"no\""),
        ("v1.30.0", "\"v1.30.0\""),
        ("1.30", "1.30"),
        ("010", "\"010\""),
        ("+1", "\"+1\""),
        ("~", "null"),
        ("2026-03-01T10:00:00Z", "\"2026-03-01T10:00:00Z\""),
        ("!!str 5", "\"5\""),
        ("'5'", "\"5\""),
        (".nan", "\".nan\""),
    ] {
        assert_eq!(json(&format!("- {text}\n")), format!("[{wanted}]"), "{text}");
    }
}

#[test]
fn marks_tell_the_lines_of_objects() {
    let (json, marks) = read("items:\n- a: 1\n- b: 2\n").unwrap();
    assert_eq!(marks.line_and_column_at(0), (1, 1));
    assert_eq!(
        marks.line_and_column_at(json.find("{\"a").unwrap() as u64),
        (2, 3)
    );
    assert_eq!(
        marks.line_and_column_at(json.find("{\"b").unwrap() as u64),
        (3, 3)
    );
}

#[test]
fn aliases_are_followed_within_a_bound() {
    assert_eq!(json("a: &x {b: 1}\nc: *x\n"), r#"{"a":{"b":1},"c":{"b":1}}"#);
    assert_eq!(
        json("a: &x {b: &y [1, 2]}\nc: *y\nd: &z [*x]\ne: *z\n"),
        r#"{"a":{"b":[1,2]},"c":[1,2],"d":[{"b":[1,2]}],"e":[{"b":[1,2]}]}"#
    );
    let mut laughs = "a0: &a0 [x,x,x,x,x,x,x,x,x,x]\n".to_owned();
    for level in 1..12 {
        let below = format!("*a{},", level - 1).repeat(10);
        writeln!(laughs, "a{level}: &a{level} [{below}]").unwrap();
    }
    let error = read(&laughs).unwrap_err();
    assert!(error.contains("hold too much to be read"), "{error}");
    let many = format!("a: &a [{}]\nb:\n{}", "x, ".repeat(100_000), "- *a\n".repeat(200));
    let error = read(&many).unwrap_err();
    assert!(error.contains("aliases make it too large"), "{error}");
    assert!(read("a: &a [*a]\n").is_err());
}

#[test]
fn own_keys_take_precedence_over_merged_ones_and_the_first_merged_over_later_ones() {
    assert_eq!(
        json("- &x {a: 1, b: 1}\n- &y {b: 2, c: 2}\n- &z {a: 3, <<: [*y, *x], c: 3}\n- {<<: *z}\n"),
        r#"[{"a":1,"b":1},{"b":2,"c":2},{"a":3,"c":3,"b":2},{"a":3,"b":2,"c":3}]"#
    );
    assert_eq!(
        json("{'<<': 1, &k a: 2, b: {*k : 3}}"),
        r#"{"<<":1,"a":2,"b":{"a":3}}"#
    );
}

#[test]
fn what_cannot_be_read_tells_its_place() {
    let error = read("a: 1\nb: [1\nc: 2\n").unwrap_err();
    assert!(error.starts_with("f:2:") || error.starts_with("f:3:"), "{error}");
    let error = read("a: 1\n<<: b\n").unwrap_err();
    assert!(error.contains("neither a map nor a list of maps"), "{error}");
    assert!(read("? [a]\n: b\n").is_err());
    assert!(read("a: *nothing\n").is_err());
    assert!(read(&"[".repeat(5000)).is_err());
}

/// A text of any length, in lines or not, is read as its parser reads it from memory.
#[test]
fn pieces_of_a_text_meet_without_a_seam() {
    for width in [1, 7, 4000, 70_000] {
        for start in ["a: ", "a: \"", "a: |\n  ", "a: 'é"] {
            let end = if start.ends_with('"') {
                "\""
            } else if start.contains('\'') {
                "'"
            } else {
                ""
            };
            let words = format!("{} ", "é€😀x".repeat(width)).repeat(200_000 / width / 4 + 1);
            let text = format!("{start}{}{end}\n", words.trim_end());
            let wanted: HashMap<String, String> = serde_saphyr::from_str(&text).unwrap();
            let found: HashMap<String, String> = serde_json::from_str(&json(&text)).unwrap();
            assert!(found == wanted, "{width} {start}");
        }
    }
}

#[test]
fn the_masks_of_troubleshoot_are_strings_and_no_other_alias_is() {
    let text = "a: M\nb:\n- M:6443\n- \"M\"\nM: [M, x M]\n";
    for mask in [
        "***HIDDEN***",
        "***TOKEN_IP_A1B2C3***",
        "***TOKEN_GENERIC_A1B2C3***_1",
        "***TOKEN_IP_A1B2C3***/***HIDDEN***",
    ] {
        assert_eq!(
            json(&text.replace('M', mask)).replace(mask, "M"),
            r#"{"a":"M","b":["M:6443","M"],"M":["M","x M"]}"#
        );
    }
    assert!(read("a: ***OTHER***\n").is_err_and(|error| error.contains("without an anchor")));
}
