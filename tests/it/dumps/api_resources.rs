//! An entry of a list of API resources names a kind, and is no object of it.

use crate::cli::command::{Ran, command};
use crate::support::objects::{control_plane_node, list};

#[test]
fn only_an_entry_with_verbs_and_no_part_of_an_object_is_passed_over() {
    for (name, text, code) in [
        (
            "apis.json",
            r#"[{"kind":"Node","name":"nodes","verbs":["list"]},{"kind":"Pod","verbs":[]}]"#,
            0,
        ),
        (
            "apis.json",
            r#"{"kind":"Node","name":"nodes","verbs":["list"]}"#,
            0,
        ),
        (
            "apis.yaml",
            "- kind: Node\n  name: nodes\n  verbs:\n  - list\n",
            0,
        ),
        ("apis.yaml", "kind: Pod\nname: pods\nverbs: [list]\n", 0),
        ("apis.json", r#"[{"kind":"Node","name":"nodes"}]"#, 2),
        ("apis.json", r#"[{"kind":"Node","verbs":[],"metadata":{}}]"#, 2),
        ("apis.json", r#"[{"kind":"Node","verbs":[],"spec":{}}]"#, 2),
        ("apis.json", r#"[{"kind":"Node","verbs":[],"status":{}}]"#, 2),
    ] {
        let folder = tempfile::tempdir().unwrap();
        let cluster = list(&control_plane_node("cp-1", "v1.34.1"));
        std::fs::write(folder.path().join("cluster.json"), cluster.to_string()).unwrap();
        std::fs::write(folder.path().join(name), text).unwrap();
        let ran = Ran::of(
            command(["--target", "1.35", "-f"])
                .arg(folder.path())
                .output()
                .unwrap(),
        );
        assert_eq!(ran.code, Some(code), "{text}\n{}{}", ran.stdout, ran.stderr);
    }
}
