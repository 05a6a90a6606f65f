//! Tests that nothing that looks like a Node or a Pod vanishes: it is read, or it is a required gap or an error.

use kubectl_skew::inventory::gap::Gap;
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
fn an_object_in_a_string_is_a_gap_unless_it_is_also_read() {
    let a = with_kind("Node", &node("a", "v1.36.2"));
    let p = with_kind("Pod", &proxy("p", "a", "v1.36.2"));
    let missed = |stdout: String| {
        let (observed, _) = read(format!("{a}{p}{}", json!({"rc": 0, "stdout": stdout}))).unwrap();
        gaps(&observed).iter().flat_map(Gap::objects).collect::<Vec<_>>()
    };
    assert_eq!(missed(node("b", "v1.30.0")), ["node/b"]);
    assert_eq!(missed("NAME\nb Ready <none> 4d v1.30.0\n".into()), ["node/b"]);
    assert_eq!(missed(proxy("q", "a", "v1.30.0")), ["pod/kube-system/q"]);
    let elsewhere = proxy("q", "a", "v1.30.0").replace("kube-system", "shop");
    assert_eq!(missed(format!("{a}{p}{elsewhere}")), [""; 0]);
}

#[test]
fn the_fields_of_an_object_count_if_its_kind_is_misspelt() {
    let b = with_kind("Nod", &node("b", "v1.30.0"));
    let p = with_kind("Pdo", &proxy("p", "b", "v1.30.0"));
    let (observed, _) = read(b + &p).unwrap();
    assert_eq!((kubelets(&observed).len(), pods(&observed).len()), (1, 1));
}

#[test]
fn what_is_inside_an_object_of_another_kind_is_its_own() {
    let (a, b) = (with_kind("Node", &node("a", "v1.36.2")), node("b", "v1.30.0"));
    let named = json!({"name": "c"});
    let pod: Value = serde_json::from_str(&proxy("p", "a", "v1.30.0")).unwrap();
    for other in [
        json!({"kind": "ConfigMap", "metadata": named, "data": {"kubeletVersion": "v1.30.0", "node": b}}),
        json!({"kind": "Event", "metadata": named, "message": format!("failed to patch {pod}")}),
        json!({"kind": "PodTemplate", "metadata": named, "template": pod}),
        json!({"kind": "ReplicationController", "metadata": named, "spec": {"template": pod}}),
    ] {
        let (observed, _) = read(format!("{a}{other}")).unwrap();
        assert_eq!(
            (kubelets(&observed).len(), gaps(&observed)),
            (1, vec![]),
            "{other}"
        );
    }
}

#[test]
fn a_node_with_a_wrong_kind_and_a_displaced_version_is_a_gap() {
    let a = with_kind("Node", &node("a", "v1.36.2"));
    let has_gap = |kind: &str, key: &str, member: Value| {
        let other = json!({"apiVersion": "v1", "kind": kind, "metadata": {"name": "b"}, key: member});
        is_incomplete(&read(format!("{other}{a}")).unwrap().0)
    };
    let info = json!({"kubeletVersion": "v1.30.0"});
    for kind in ["Nodes", "No", "Status"] {
        assert!(has_gap(kind, "nodeInfo", info.clone()), "{kind}");
    }
    assert!(!has_gap("Service", "spec", json!({"type": "NodePort"})));
    assert!(!has_gap("Event", "message", info.to_string().into()));
    assert!(!has_gap("Secret", "stringData", info.clone()));
    assert!(!has_gap("ConfigMap", "data", info));
}

#[test]
fn a_wrapper_that_yaml_joins_to_an_object_is_a_gap_unless_its_node_is_also_read() {
    let yaml = |value: &Value| serde_saphyr::to_string(value).unwrap();
    let a = value("Node", &node("a", "v1.36.2"));
    let b = value("Node", &node("b", "v1.30.0"));
    let p = value("Pod", &proxy("p", "a", "v1.36.2"));
    for (inner, missed) in [(&b, vec!["node/b"]), (&a, vec![])] {
        for wrapper in [
            json!({"type": "MODIFIED", "object": inner}),
            json!({"data": inner}),
        ] {
            for [first, second] in [[&wrapper, &p], [&p, &wrapper], [&a, &wrapper]] {
                let text = format!("{}{}---\n{}", yaml(first), yaml(second), yaml(&a));
                let (observed, _) = read(&text).unwrap();
                let named: Vec<_> = gaps(&observed).iter().flat_map(Gap::objects).collect();
                assert_eq!(named, missed, "{text}");
            }
        }
    }
}

#[test]
fn an_indented_node_that_was_appended_to_a_list_is_a_gap() {
    let a = value("Node", &node("a", "v1.36.2"));
    let list = json!({"apiVersion": "v1", "items": [a], "kind": "List", "metadata": {"resourceVersion": ""}});
    let b = serde_saphyr::to_string(&value("Node", &node("b", "v1.30.0"))).unwrap();
    let appended: String = b.split_inclusive('\n').flat_map(|line| ["  ", line]).collect();
    let (observed, _) = read(serde_saphyr::to_string(&list).unwrap() + &appended).unwrap();
    assert_eq!(gaps(&observed)[0].objects(), ["node/b"]);
}

#[test]
fn the_line_of_a_pager_in_json_hides_no_node() {
    let (a, b) = (node("a", "v1.36.2"), value("Node", &node("b", "v1.30.0")));
    for key in ["\"metadata\"", "\"status\": {", "\"kind\""] {
        let paged = format!("{b:#}\n").replace(key, &format!("--More--\n{key}"));
        let (observed, _) = read(format!("{a}\n---\n{paged}")).unwrap();
        assert!(
            is_incomplete(&observed) || kubelets(&observed).len() == 2,
            "{paged}"
        );
    }
}

#[test]
fn damage_to_the_name_or_the_list_hides_no_other_damage() {
    let a = with_kind("Node", &node("a", "v1.36.2"));
    let nameless = r#""metadata":{},"status":{"nodeInfo":{"kubeletVersion":"v1.30.0"}}"#;
    for other in [
        format!(r#"{{"kind":"No",{nameless}}}"#),
        format!(r#"{{"data":{{{nameless}}}}}"#),
        format!(r#"{{"items":[{{{nameless}}}],"kind":"Lists"}}"#),
    ] {
        let (observed, _) = read(format!("{a}\n{other}")).unwrap();
        assert!(is_incomplete(&observed), "{other}");
    }
}

#[test]
fn no_repeated_or_stray_line_hides_an_object_that_is_misspelt_wrapped_or_quoted() {
    let a = with_kind("Node", &node("a", "v1.36.2"));
    let yaml = |value: Value| serde_saphyr::to_string(&value).unwrap();
    for (kind, object) in [
        ("Node", node("b", "v1.30.0")),
        ("Pod", proxy("p", "a", "v1.30.0")),
    ] {
        for text in [
            yaml(value(&format!("{kind}s"), &object)),
            yaml(json!({"items": [{"data": value(kind, &object)}]})),
            yaml(value(kind, &object))
                .split_inclusive('\n')
                .flat_map(|line| ["> ", line])
                .collect(),
        ] {
            let lines: Vec<&str> = text.split_inclusive('\n').collect();
            for (at, line) in lines.iter().enumerate() {
                for added in [line, "```\n", "--More--\n", "E0301 lost\n"] {
                    let text = format!(
                        "{a}\n---\n{}{added}{}",
                        lines[..at].concat(),
                        lines[at..].concat()
                    );
                    let is_lost = read(&text).is_ok_and(|(observed, _)| {
                        !is_incomplete(&observed) && kubelets(&observed).len() + pods(&observed).len() < 2
                    });
                    assert!(!is_lost, "{text}");
                }
            }
        }
    }
}

#[test]
fn a_pod_without_a_node_is_a_manifest_only_if_nothing_shows_that_it_ran() {
    let a = value("Node", &node("a", "v1.36.2"));
    let mut pod = value("Pod", &proxy("p", "a", "v1.30.0"));
    pod["spec"].as_object_mut().unwrap().remove("nodeName");
    let status = pod.as_object_mut().unwrap().remove("status").unwrap();
    let has_gap = |pod: &Value| is_incomplete(&read(json!([pod, a]).to_string()).unwrap().0);
    assert!(!has_gap(&pod));
    pod["Status"] = status;
    assert!(has_gap(&pod));
}

/// Misspells a key, the kind or the API version of an object.
fn misspell(object: &mut Value, numbers: &mut Numbers) {
    let kind = object["kind"].as_str().unwrap_or("Node").to_owned();
    let mut rename = |from: &str, to: &str| {
        let members = object.as_object_mut().unwrap();
        if let Some(value) = members.remove(from) {
            members.insert(to.to_owned(), value);
        }
    };
    match numbers.below(6) {
        0 => rename("kind", numbers.pick(&["Kind", "type", "x"])),
        1 => rename("apiVersion", "apiversion"),
        2 => rename("status", "Status"),
        3 => rename("spec", "Spec"),
        4 => {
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
        _ => object["apiVersion"] = numbers.pick(&["V1", "core/v1", "v1beta1", "apps/v1", ""]).into(),
    }
}

fn wrap(object: &Value, numbers: &mut Numbers) -> Value {
    match numbers.below(4) {
        0 => json!({"type": numbers.pick(&["ADDED", "MODIFIED", "added"]), "object": object}),
        1 => json!({numbers.pick(&["node", "data", "Items", "items"]): object}),
        2 => json!({"stdout": object.to_string()}),
        _ => json!({numbers.pick(&["nodes", "Items", "items"]): [object]}),
    }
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

fn write(document: &Value, is_wrapped: bool, numbers: &mut Numbers) -> String {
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
    // To YAML, an indented text or a wrapper is a part of the object next to it, unless a line ends that object.
    let may_fold = is_wrapped || margin.starts_with([' ', '\t']);
    let is_folded = may_fold && matches!(before, "" | "# kubectl get\n" | "\u{feff}");
    let before = if is_folded { "---\n" } else { before };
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
    let mut numbers = Numbers::seeded();
    let (mut whole, mut lost) = (0, Vec::new());
    for _ in 0..rounds {
        let mut objects = vec![
            value("Node", &node("a", "v1.36.2")),
            value("Node", &node("b", "v1.30.0")),
            value("Pod", &proxy("p", "a", "v1.30.0")),
        ];
        objects.rotate_left(numbers.below(3));
        let changed = numbers.below(3);
        if numbers.below(2) == 0 {
            misspell(&mut objects[changed], &mut numbers);
        }
        let wrappers = numbers.pick(&[0, 0, 0, 0, 1, 2]);
        for _ in 0..wrappers {
            objects[changed] = wrap(&objects[changed], &mut numbers);
        }
        let documents = contain(objects, &mut numbers);
        let mut text: String = documents
            .iter()
            .map(|document| write(document, wrappers > 0, &mut numbers))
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
