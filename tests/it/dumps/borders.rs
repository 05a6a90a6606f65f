//! A dump is read in pieces, and its answer must not depend on where a piece ends.

use super::support::*;

/// Members with each form of value.
const JSON: &str = r#""a":-10,"b":-0.25,"c":1e5,"d":2.5E-3,"e":1e+2,"f":0,"g":true,"h":false,"i":null,"\ud83d\ude00é":"😀\u00e9\n\"","j":[],"k":{}, "#;
const YAML: &str = "- -10\n- -0.25\n- 1e5\n- 2.5E-3\n- 1e+2\n- 0\n- true\n- false\n- null\n- \"😀\\u00e9\\n\"\n- é\n- []\n- {}\n- |\n  a\n";

/// Checks that a dump has the same objects wherever its reads end. The dump repeats `part` over the first reads, and
/// `dump` puts a padding before that. One more byte of padding moves the end of each read by one byte within `part`.
fn is_read_alike(part: &str, bytes: usize, dump: impl Fn(&str, &str) -> String) {
    let (wanted, _) = read(dump("", part)).unwrap();
    assert_eq!(kubelets(&wanted), [("a".to_owned(), "v1.36.2".to_owned())]);
    let parts = part.repeat(bytes / part.len());
    for padding in 0..part.len() {
        let found = read(dump(&"x".repeat(padding), &parts)).map_err(|error| shown(&error));
        assert_eq!(found.map(|it| it.0).as_ref(), Ok(&wanted), "{padding}");
    }
}

/// A Node in JSON with these members before its own.
fn node_after(padding: &str, members: &str) -> String {
    let own = with_kind("Node", &node("a", "v1.36.2"));
    format!(r#"{{"padding":"{padding}",{members}{}"#, &own[1..])
}

#[test]
fn a_member_of_an_object_is_read_wherever_a_read_ends() {
    is_read_alike(JSON, 40 << 10, node_after);
}

#[test]
fn a_nested_value_is_read_wherever_a_read_ends() {
    // After a separator, the start of a document also decides whether it is read as JSON or as YAML.
    for before in ["", "---\n"] {
        is_read_alike(JSON, 40 << 10, |padding, members| {
            before.to_owned() + &node_after(padding, &format!(r#""x":[{{{members}"z":0}}],"#))
        });
    }
}

#[test]
fn a_value_of_yaml_is_read_wherever_a_read_ends() {
    is_read_alike(YAML, 10 << 10, |padding, items| {
        format!(
            "apiVersion: v1\npadding: x{padding}\nx:\n{items}kind: Node\nmetadata:\n  name: a\nstatus:\n  nodeInfo:\n    \
             kubeletVersion: v1.36.2\n"
        )
    });
}

#[test]
fn a_code_fence_of_jira_is_skipped_wherever_a_read_ends() {
    is_read_alike("{noformat}\n", 10 << 10, |padding, fences| {
        format!("see {padding}\n{fences}{}\n", node_after("", ""))
    });
}

#[test]
fn a_broken_number_is_still_refused_and_one_at_the_end_of_the_text_is_a_cut() {
    let cut = refused(r#"{"kind":"Node","x":[1"#);
    let cause = |error: &str| error.split_once(": ").unwrap().1.to_owned();
    for number in ["-", "1.", "1e", "1E+", "1e-"] {
        let error = refused(node_after("", &format!(r#""x":[{number}],"#)));
        assert!(error.contains("a number"), "{error}");
        assert_eq!(
            cause(&refused(format!(r#"{{"kind":"Node","x":[{number}"#))),
            cause(&cut)
        );
    }
}
