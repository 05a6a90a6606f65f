//! Tests that nothing that looks like a Node or a Pod vanishes: it is read, or it is a required gap or an error.

use serde_json::{Value, json};

use super::mutations::Numbers;
use super::support::*;
use crate::support::random;

fn value(kind: &str, object: &str) -> Value {
    serde_json::from_str(&with_kind(kind, object)).unwrap()
}

fn event(change: &str, name: &str, version: u32) -> String {
    let mut node = value("Node", &node(name, "v1.36.2"));
    node["metadata"]["resourceVersion"] = version.to_string().into();
    json!({"type": change, "object": node}).to_string()
}

#[test]
fn watch_events_are_read_and_a_deleted_node_is_gone() {
    let bookmark = r#"{"type":"BOOKMARK","object":{"kind":"Node","metadata":{"resourceVersion":"9"}}}"#;
    let events = [
        event("ADDED", "a", 1),
        event("ADDED", "b", 2),
        event("MODIFIED", "c", 3),
        bookmark.into(),
        event("DELETED", "b", 10),
    ];
    let yaml = events.each_ref().map(|event| {
        let event: Value = serde_json::from_str(event).unwrap();
        serde_saphyr::to_string(&event).unwrap()
    });
    for text in [
        events.join("\n"),
        format!("[{}]", events.join(",")),
        yaml.join("---\n"),
    ] {
        let (observed, source) = read(&text).unwrap();
        let names: Vec<_> = kubelets(&observed).into_iter().map(|(name, _)| name).collect();
        assert_eq!(names, ["a", "c"], "{text}");
        assert_eq!(gaps(&observed), [], "{text}");
        assert!(
            source.warnings[0].ends_with("a watch event deletes node/b"),
            "{source:?}"
        );
    }
}

#[test]
fn the_letter_case_of_a_kind_does_not_matter() {
    let (a, b) = (with_kind("node", &node("a", "v1.36.2")), node("b", "v1.36.2"));
    let pod = with_kind("POD", &proxy("p", "a", "v1.36.2"));
    let (observed, _) = read(format!("{a}{pod}{{\"items\":[{b}],\"kind\":\"nodelist\"}}")).unwrap();
    assert_eq!((kubelets(&observed).len(), pods(&observed).len()), (2, 1));
    assert_eq!(gaps(&observed), []);
}

#[test]
fn a_wrapped_node_is_a_gap_unless_it_is_also_read() {
    let (a, b) = (with_kind("Node", &node("a", "v1.36.2")), node("b", "v1.30.0"));
    let (observed, _) = read(format!("{a}{{\"data\":[{a},{b}]}}")).unwrap();
    assert_eq!(gaps(&observed)[0].objects(), ["node/b"]);
    assert_eq!(gaps(&read(format!("{a}{{\"data\":[{a}]}}")).unwrap().0), []);
}

#[test]
fn an_object_with_a_damaged_kind_and_a_damaged_key_is_a_gap() {
    let a = with_kind("Node", &node("a", "v1.36.2"));
    let gaps_with = |other: String| gaps(&read(format!("{a}{other}")).unwrap().0);
    let damaged_node = with_kind("N", &node("b", "v1.30.0")).replace("nodeInfo", "node");
    assert_eq!(gaps_with(damaged_node)[0].objects(), ["node/b"]);
    let damaged_pod = with_kind("Pdo", &proxy("p", "a", "v1.30.0")).replace("\"spec\"", "\"sp\"");
    assert_eq!(gaps_with(damaged_pod).len(), 1);

    let named = json!({"name": "c"});
    let pod = json!({"metadata": named, "spec": {"nodeName": "a", "containers": [{"image": "x"}]}});
    for other in [
        json!({"kind": "ConfigMap", "metadata": named, "data": {"kubeletVersion": "v1.30.0"}}),
        json!({"kind": "Secret", "metadata": named, "data": {"kubeletVersion": "djE="}}),
        json!({"kind": "PodTemplate", "metadata": named, "template": pod}),
        json!({"kind": "ReplicationController", "metadata": named, "spec": {"template": pod}}),
        json!({"kind": "Endpoints", "metadata": named, "subsets": [{"addresses": [{"nodeName": "a"}]}]}),
    ] {
        assert_eq!(gaps_with(other.to_string()), [], "{other}");
    }
}

#[test]
fn an_indented_node_that_was_appended_to_yaml_is_a_gap() {
    let block = |value: &Value| serde_saphyr::to_string(value).unwrap();
    let a = value("Node", &node("a", "v1.36.2"));
    let list = json!({"apiVersion": "v1", "items": [a], "kind": "List", "metadata": {"resourceVersion": ""}});
    let b = block(&value("Node", &node("b", "v1.30.0")));
    for (first, margin) in [(&a, "  "), (&a, "    "), (&json!([a]), "    "), (&list, "  ")] {
        let appended: String = b.split_inclusive('\n').flat_map(|line| [margin, line]).collect();
        let text = block(first) + &appended;
        let (observed, _) = read(&text).unwrap();
        assert_eq!(kubelets(&observed).len(), 1, "{text}");
        assert_eq!(gaps(&observed)[0].objects(), ["node/b"], "{text}");
    }
    let appended: String = b.split_inclusive('\n').flat_map(|line| ["  ", line]).collect();
    for (api, kind) in [
        ("v1", "ConfigMap"),
        ("apps/v1", "Deployment"),
        ("coordination.k8s.io/v1", "Lease"),
    ] {
        let other = json!({"apiVersion": api, "kind": kind, "metadata": {"name": "x"}, "spec": {"a": "b"}});
        let (observed, _) = read(format!("{}---\n{}{appended}", block(&a), block(&other))).unwrap();
        assert_eq!(gaps(&observed)[0].objects(), ["node/b"], "{kind}");
    }
}

#[test]
fn yaml_does_not_fold_json_or_a_stray_line_into_a_string() {
    let (a, b) = (
        value("Node", &node("a", "v1.36.2")),
        value("Node", &node("b", "v1.30.0")),
    );
    let yaml = serde_saphyr::to_string(&json!({"apiVersion": "v1", "items": [a], "kind": "List"})).unwrap();
    let paged = format!("---\n{b:#}\n").replace("\"labels\"", "--More--\n\"labels\"");
    for (text, cause) in [
        (format!("{yaml}  {b}\n"), "put a line --- between them"),
        (
            format!("{yaml}  $ kubectl get\n  [{b}]\n"),
            "put a line --- between them",
        ),
        (paged, "other text in the middle of an object"),
    ] {
        let error = read(&text).unwrap_err().to_string();
        assert!(error.contains(cause), "{error}");
    }
    let patch = r#"kubectl patch job a -p {"spec":{"template":{"spec":{"containers":[]}}}}"#;
    let (observed, _) = read(format!("{yaml}---\nkind: Event\nmessage: {patch}\n")).unwrap();
    assert_eq!(gaps(&observed), []);
}

#[test]
fn damage_to_the_name_or_the_list_hides_no_other_damage() {
    let a = with_kind("Node", &node("a", "v1.36.2"));
    let nameless = r#""metadata":{},"status":{"nodeInfo":{"kubeletVersion":"v1.30.0"}}"#;
    let pod = "Spec:\n  containers:\n  - image: a\n  nodeName: a\napiVersion: v1\nmetadata:\n  name: p\n";
    for other in [
        format!(r#"{{"kind":"No",{nameless}}}"#),
        format!(r#"{{"data":{{{nameless}}}}}"#),
        format!(r#"{{"items":[{{{nameless}}}],"kind":"Lists"}}"#),
        pod.to_owned(),
        format!("- {}\n", pod.trim_end().replace('\n', "\n  ")),
    ] {
        let (observed, _) = read(format!("{a}\n{other}")).unwrap();
        assert!(is_incomplete(&observed), "{other}");
    }
}

/// Changes how an object says what it is, or wraps it. Its name and its versions stay.
fn disguise(mut object: Value, numbers: &mut Numbers) -> Value {
    let kind = object["kind"].as_str().unwrap_or("Node").to_owned();
    let mut rename = |from: &str, to: &str| {
        let members = object.as_object_mut().unwrap();
        if let Some(value) = members.remove(from) {
            members.insert(to.to_owned(), value);
        }
    };
    match numbers.below(9) {
        0 => rename("kind", numbers.pick(&["Kind", "type", "x"])),
        1 => rename("apiVersion", "apiversion"),
        2 => rename("status", "Status"),
        3 => rename("spec", "Spec"),
        4 if object.get("metadata").is_some() => {
            let kinds = [
                kind.to_lowercase(),
                kind.to_uppercase(),
                format!("{kind}s"),
                format!("{kind} "),
                format!("{kind}List"),
                kind.chars().take(2).collect(),
                "Status".into(),
                String::new(),
            ];
            object["kind"] = numbers.pick(&kinds).into();
        }
        5 if object.get("metadata").is_some() => {
            object["apiVersion"] = numbers.pick(&["V1", "core/v1", "v1beta1", "apps/v1", ""]).into();
        }
        6 => return json!({"type": numbers.pick(&["ADDED", "MODIFIED", "added"]), "object": object}),
        7 => return json!({numbers.pick(&["node", "data", "Items", "items"]): object}),
        _ => return json!({numbers.pick(&["nodes", "Items", "items"]): [object]}),
    }
    object
}

/// The objects as documents, in one of the containers that people have.
fn contain(objects: Vec<Value>, numbers: &mut Numbers) -> Vec<Value> {
    match numbers.below(5) {
        0 => objects,
        1 => vec![objects.into()],
        2 => vec![json!({"items": objects, "metadata": {}})],
        3 => vec![
            json!({"apiVersion": "v1", "items": objects, "kind": numbers.pick(&["List", "list", "Lists"])}),
        ],
        _ => {
            let (last, others) = objects.split_last().unwrap();
            vec![
                json!({"apiVersion": "v1", "items": others, "kind": "List"}),
                last.clone(),
            ]
        }
    }
}

/// A value in YAML's braces, without quotes around its keys.
fn flow(value: &Value) -> String {
    let join = |parts: Vec<String>| parts.join(", ");
    match value {
        Value::Object(members) => {
            let members = members
                .iter()
                .map(|(key, value)| format!("{key}: {}", flow(value)));
            format!("{{{}}}", join(members.collect()))
        }
        Value::Array(items) => format!("[{}]", join(items.iter().map(flow).collect())),
        scalar => scalar.to_string(),
    }
}

fn write(document: &Value, numbers: &mut Numbers) -> String {
    let block = |value: &Value| serde_saphyr::to_string(value).unwrap();
    let text = match (numbers.below(5), document) {
        (0, _) => format!("{document}\n"),
        (1, _) => format!("{document:#}\n"),
        (2, _) => flow(document) + "\n",
        (3, Value::Array(items)) => format!("- {}\n{}", flow(&items[0]), block(&items[1..].into())),
        _ => block(document),
    };
    let margin = numbers.pick(&["", "", "", "", "", "  ", "    ", "\t", "> "]);
    let before = numbers.pick(&[
        "---\n",
        "---\n",
        "---\n",
        "",
        "```\n",
        "$ kubectl get\n",
        "# kubectl get\n",
        "Warning: x\n",
        "\u{feff}",
    ]);
    let lines = text.split_inclusive('\n').flat_map(|line| [margin, line]);
    std::iter::once(before).chain(lines).collect()
}

/// Inserts, repeats or moves a line. No line is lost.
fn disturb(text: &str, numbers: &mut Numbers) -> String {
    let mut lines: Vec<_> = text.split_inclusive('\n').map(str::to_owned).collect();
    let at = numbers.below(lines.len());
    match numbers.below(4) {
        0 => lines.insert(
            at,
            numbers
                .pick(&["--More--\n", "```\n", "\n", "E0301 lost\n"])
                .into(),
        ),
        1 => lines.insert(at, lines[at].clone()),
        2 => lines[at].insert(0, ' '),
        _ => lines[at] = lines[at].replacen("  ", "", 1),
    }
    lines.concat()
}

#[test]
fn no_mutation_of_a_small_dump_makes_an_object_vanish() {
    let rounds = random::runs(4000);
    let mut numbers = Numbers(0x9e37_79b9_7f4a_7c15);
    let (mut whole, mut lost) = (0, Vec::new());
    for _ in 0..rounds {
        let mut objects = vec![
            value("Node", &node("a", "v1.36.2")),
            value("Node", &node("b", "v1.30.0")),
            value("Pod", &proxy("p", "a", "v1.30.0")),
        ];
        objects.rotate_left(numbers.below(3));
        let changed = numbers.below(3);
        for _ in 0..numbers.below(3) {
            objects[changed] = disguise(objects[changed].take(), &mut numbers);
        }
        let documents = contain(objects, &mut numbers);
        let mut text: String = documents
            .iter()
            .map(|document| write(document, &mut numbers))
            .collect();
        if numbers.below(4) == 0 {
            text = disturb(&text, &mut numbers);
        }
        match read(&text) {
            Ok((observed, _)) if is_incomplete(&observed) => {}
            Ok((observed, _)) if kubelets(&observed).len() == 2 && pods(&observed) == ["p"] => whole += 1,
            Ok(_) => lost.push(text),
            Err(_) => {}
        }
    }
    lost.sort_by_key(String::len);
    assert!(
        lost.is_empty(),
        "{} dumps lost an object:\n{}",
        lost.len(),
        lost[..lost.len().min(8)].join("\n=====\n")
    );
    // A reader that refuses everything loses nothing either.
    assert!(whole > rounds / 4, "only {whole} dumps were read whole");
}
