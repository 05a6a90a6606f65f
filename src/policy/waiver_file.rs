//! The file of `--accept`; its schema is `waiver_file.schema.json`.
//!
//! Parses waivers in YAML or JSON: each document has one waiver or a list of them. Keys and dates are checked only when
//! a waiver is applied, so that one mistake in them does not stop a pipeline.

use std::fmt;

use schemars::JsonSchema;
use serde::de::value::MapAccessDeserializer;
use serde::de::{Deserializer, MapAccess, SeqAccess, Visitor};
use serde::{Deserialize, Serialize};
use serde_saphyr::Spanned;

use super::file_error::{FileError, InputFile};
use super::waivers::Waiver;
use crate::inventory::selector::strip_kind_prefix;

/// A finding that is accepted until a date.
#[derive(Debug, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, try_from = "Fields")]
#[schemars(with = "Fields")]
struct Entry(Fields);

#[derive(Debug, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
#[schemars(title = "Waiver")]
struct Fields {
    /// The key of the finding, or of its rule: `kubectl skew explain` lists them.
    key: String,
    /// The nodes that it covers, at least one: NAME, node/NAME or pool/NAME. Without nodes and pool it covers all.
    #[serde(
        default,
        deserialize_with = "written",
        skip_serializing_if = "Option::is_none"
    )]
    #[schemars(with = "Vec<String>", length(min = 1))]
    nodes: Option<Written<Vec<String>>>,
    /// The pool whose nodes it covers.
    #[serde(
        default,
        deserialize_with = "written",
        skip_serializing_if = "Option::is_none"
    )]
    #[schemars(with = "String", length(min = 1))]
    pool: Option<Written<String>>,
    /// For the key drain/disruption-budget, in place of nodes and pool: the budgets that it covers, at least one, each as
    /// NAMESPACE/NAME or NAMESPACE/*.
    #[serde(
        default,
        deserialize_with = "written",
        skip_serializing_if = "Option::is_none"
    )]
    #[schemars(with = "Vec<String>", length(min = 1))]
    budgets: Option<Written<Vec<String>>>,
    /// The last day on which the waiver applies, in UTC: YYYY-MM-DD. A waiver without it does not apply.
    #[schemars(extend("format" = "date"))]
    until: Option<String>,
    /// Why it is accepted.
    reason: Option<String>,
    /// Who accepts it.
    by: Option<String>,
}

/// The value of a field that is in the file; `None` if it was left blank.
#[derive(Debug, Serialize)]
struct Written<T>(Option<T>);

fn written<'de, D: Deserializer<'de>, T: Deserialize<'de>>(field: D) -> Result<Option<Written<T>>, D::Error> {
    Option::deserialize(field).map(|value| Some(Written(value)))
}

impl TryFrom<Fields> for Entry {
    type Error = &'static str;

    fn try_from(fields: Fields) -> Result<Self, Self::Error> {
        let is_blank = |name: &String| name.trim().is_empty();
        if let Some(Written(budgets)) = &fields.budgets {
            return validate_disruption_budget_names(budgets.as_deref().unwrap_or_default(), &fields)
                .map(|()| Self(fields));
        }
        // A blank field must never widen a waiver to all nodes. If one of `nodes` and `pool` is filled in, the other may
        // be null.
        match (&fields.nodes, &fields.pool) {
            (Some(Written(Some(_))), Some(Written(Some(_)))) => {
                Err("a waiver takes nodes or a pool, not both")
            }
            (Some(Written(Some(nodes))), _) if !nodes.iter().all(is_blank) => Ok(Self(fields)),
            (_, Some(Written(Some(pool)))) if !is_blank(pool) => Ok(Self(fields)),
            (Some(_), _) => Err("nodes is empty: name the nodes, or remove the field to cover all nodes"),
            (None, Some(_)) => Err("pool is empty: name the pool, or remove the field to cover all nodes"),
            (None, None) => Ok(Self(fields)),
        }
    }
}

fn validate_disruption_budget_names(budgets: &[String], fields: &Fields) -> Result<(), &'static str> {
    let is_name = |name: &str| !name.is_empty() && !name.contains(['/', '*', ' ']);
    let is_budget = |it: &String| {
        it.trim()
            .split_once('/')
            .is_some_and(|(namespace, name)| is_name(namespace) && (name == "*" || is_name(name)))
    };
    if fields.key != "drain/disruption-budget" {
        Err("only a waiver of drain/disruption-budget takes budgets")
    } else if fields.nodes.is_some() || fields.pool.is_some() {
        Err("a waiver takes budgets, nodes or a pool, not several of them")
    } else if budgets.is_empty() {
        Err("budgets is empty: name the budgets, or remove the field to cover all")
    } else if budgets.iter().all(is_budget) {
        Ok(())
    } else {
        Err("write each of the budgets as NAMESPACE/NAME, or as NAMESPACE/* for all of a namespace")
    }
}

/// A waiver file: one waiver or a list of them.
#[derive(JsonSchema)]
#[schemars(title = "kubectl-skew waiver file", untagged)]
#[expect(
    dead_code,
    reason = "the schema alone is made of it; a document is read with the lines of its waivers"
)]
enum WaiverFile {
    One(Entry),
    Many(Vec<Entry>),
}

/// One YAML or JSON document of a waiver file: its waivers, each with its line number. Line 0 stands for the line on
/// which the document starts.
struct Document(Vec<(u64, Fields)>);

impl<'de> Deserialize<'de> for Document {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        struct Waivers;

        impl<'de> Visitor<'de> for Waivers {
            type Value = Document;

            fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str("a waiver (key, until, reason …) or a list of waivers")
            }

            fn visit_seq<A: SeqAccess<'de>>(self, mut list: A) -> Result<Document, A::Error> {
                let mut waivers = Vec::new();
                while let Some(entry) = list.next_element::<Spanned<Entry>>()? {
                    let Entry(fields) = entry.value;
                    waivers.push((entry.referenced.line(), fields));
                }
                Ok(Document(waivers))
            }

            fn visit_map<A: MapAccess<'de>>(self, map: A) -> Result<Document, A::Error> {
                let Entry(fields) = Entry::deserialize(MapAccessDeserializer::new(map))?;
                Ok(Document(vec![(0, fields)]))
            }

            fn visit_unit<E: serde::de::Error>(self) -> Result<Document, E> {
                Err(E::custom("there is no waiver in it"))
            }
        }

        deserializer.deserialize_any(Waivers)
    }
}

/// Parses a waiver file; `file` is its name in errors.
pub fn from_text(file: &str, text: &str) -> Result<Vec<Waiver>, FileError> {
    let named = InputFile {
        what: "waiver file",
        takes: "a list of waivers, each with a key, a last day (until) and a reason",
        name: file,
    };
    let documents: Vec<Spanned<Document>> = named.parse_documents(named.non_empty_text(text)?)?;
    let waivers = documents.into_iter().flat_map(|document| {
        let first = document.referenced.line();
        let Document(waivers) = document.value;
        let lines = move |line: u64| if line == 0 { first } else { line };
        waivers
            .into_iter()
            .map(move |(line, fields)| (lines(line), fields))
    });
    Ok(waivers
        .flat_map(|(line, fields)| fields.into_waivers(file, line))
        .collect())
}

impl Fields {
    /// Splits an entry of the file into one waiver for the nodes that it names, and one for each pool.
    fn into_waivers(self, file_name: &str, line: u64) -> Vec<Waiver> {
        let whole = Waiver {
            key: self.key,
            budgets: (self.budgets.iter().flat_map(|it| &it.0).flatten())
                .map(|it| it.trim().to_owned())
                .collect(),
            until: self.until,
            reason: self.reason,
            by: self.by,
            file: file_name.to_owned(),
            line,
            ..Waiver::default()
        };
        let (mut nodes, mut pools) = (Vec::new(), Vec::new());
        for name in self.nodes.iter().flat_map(|nodes| &nodes.0).flatten() {
            match strip_kind_prefix(name, "pool") {
                Some(pool) => pools.push(pool),
                None => nodes.push(strip_kind_prefix(name, "node").unwrap_or(name.trim()).to_owned()),
            }
        }
        let pool = self.pool.iter().flat_map(|pool| &pool.0);
        pools.extend(pool.map(|name| strip_kind_prefix(name, "pool").unwrap_or(name.trim())));
        let of_nodes = (!nodes.is_empty() || pools.is_empty()).then(|| Waiver {
            nodes,
            ..whole.clone()
        });
        let of_pools = pools.into_iter().map(|pool| Waiver {
            pool: Some(pool.to_owned()),
            ..whole.clone()
        });
        of_nodes.into_iter().chain(of_pools).collect()
    }
}

/// The JSON Schema of a waiver file, which `waiver_file.schema.json` publishes.
pub fn schema() -> serde_json::Value {
    schemars::schema_for!(WaiverFile).to_value()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::policy::waivers::Waiver;

    const FILE: &str = "waivers.yaml";

    fn waiver(key: &str, line: u64) -> Waiver {
        Waiver {
            key: key.to_owned(),
            until: Some("2026-12-31".to_owned()),
            file: FILE.to_owned(),
            line,
            ..Waiver::default()
        }
    }

    #[test]
    fn a_list_one_waiver_and_several_documents_are_read_with_their_lines() {
        let list = "# accepted by the platform team\n- key: a/b\n  until: 2026-12-31\n\n- until: 2026-12-31\n  key: c/d\n  \
                nodes: [n1, n2]\n  reason: because\n  by: ops\n";
        let second = Waiver {
            nodes: vec!["n1".to_owned(), "n2".to_owned()],
            reason: Some("because".to_owned()),
            by: Some("ops".to_owned()),
            ..waiver("c/d", 5)
        };
        assert_eq!(from_text(FILE, list).unwrap(), [waiver("a/b", 2), second]);
        let one = "key: a/b\nuntil: \"2026-12-31\"\n";
        assert_eq!(from_text(FILE, one).unwrap(), [waiver("a/b", 1)]);
        let documents = "---\nkey: a/b\nuntil: 2026-12-31\n---\n- key: c/d\n  until: 2026-12-31\n";
        assert_eq!(
            from_text(FILE, documents).unwrap(),
            [waiver("a/b", 2), waiver("c/d", 5)]
        );
        let json = r#"[{"key": "a/b", "until": "2026-12-31"}]"#;
        assert_eq!(from_text(FILE, json).unwrap(), [waiver("a/b", 1)]);
    }

    #[test]
    fn a_date_and_a_key_are_taken_as_they_stand() {
        let read = from_text(FILE, "- key: 1.30\n  until: 20261231\n- key: x\n").unwrap();
        let taken: Vec<_> = read
            .iter()
            .map(|waiver| (waiver.key.as_str(), waiver.until.as_deref()))
            .collect();
        assert_eq!(taken, [("1.30", Some("20261231")), ("x", None)]);
    }

    #[test]
    fn a_bad_file_names_the_line_and_what_is_wrong() {
        for (text, words) in [
            (
                "",
                "the waiver file waivers.yaml is empty: it takes a list of waivers",
            ),
            (
                "- key: a\n  untill: 2026-12-31\n",
                "waivers.yaml, line 2, column 3: unknown field \"untill\"; write until",
            ),
            (
                "- until: 2026-12-31\n",
                "waivers.yaml, line 1, column 3: the field key is missing",
            ),
            (
                "- key: a\n  nodes: []\n",
                "line 1, column 3: nodes is empty: name the nodes",
            ),
            (
                "- key: a\n  nodes: [b]\n  pool: c\n",
                "line 1, column 3: a waiver takes nodes or a pool, not both",
            ),
            ("- key: a\n  nodes: b\n", "line 2, column 10: nodes takes a list"),
            ("- key: [a\n", "waivers.yaml"),
            ("just words\n", "the file takes a list of waivers"),
        ] {
            let error = from_text(FILE, text).unwrap_err().to_string();
            assert!(error.contains(words), "{text:?}: {error}");
        }
    }

    #[test]
    fn a_scope_that_is_left_empty_never_covers_all_nodes() {
        for (scope, words) in [
            ("nodes:", "nodes is empty"),
            ("nodes:\n    # - old-1", "nodes is empty"),
            ("nodes: null", "nodes is empty"),
            ("nodes: [\"\"]", "nodes is empty"),
            ("nodes:\n    -", "nodes has an empty value"),
            ("nodes: \"\"", "nodes"),
            ("nodes:\n  pool:", "nodes is empty"),
            ("pool:", "pool is empty"),
            ("pool: ~", "pool is empty"),
            ("pool: \" \"", "pool is empty"),
        ] {
            let text = format!("- key: a\n  {scope}\n  until: 2026-12-31\n");
            let error = from_text(FILE, &text).unwrap_err().to_string();
            assert!(error.contains(words), "{scope}: {error}");
        }
    }

    #[test]
    fn nodes_and_pools_may_be_named_with_their_kind() {
        let scopes = |text: &str| -> Vec<(Vec<String>, Option<String>)> {
            let waivers = from_text(FILE, &format!("key: a\n{text}")).unwrap().into_iter();
            waivers.map(|waiver| (waiver.nodes, waiver.pool)).collect()
        };
        let gpu = (Vec::new(), Some("gpu".to_owned()));
        assert_eq!(
            scopes("nodes: [node/a, pool/gpu, b]"),
            [(vec!["a".to_owned(), "b".to_owned()], None), gpu.clone()]
        );
        for text in ["nodes: [pool/gpu]", "pool: pool/gpu", "pool: gpu\nnodes: null"] {
            assert_eq!(scopes(text), std::slice::from_ref(&gpu), "{text}");
        }
    }

    #[test]
    fn the_published_schema_is_the_one_of_the_types() {
        let path = concat!(env!("CARGO_MANIFEST_DIR"), "/src/policy/waiver_file.schema.json");
        let ours = serde_json::to_string_pretty(&schema()).unwrap() + "\n";
        if std::env::var_os("UPDATE_SCHEMA").is_some() {
            std::fs::write(path, &ours).unwrap();
        }
        let published = std::fs::read_to_string(path).unwrap_or_default();
        assert!(published == ours, "waiver_file.schema.json should be:\n{ours}");
    }

    #[test]
    fn the_schema_takes_what_is_read_and_refuses_what_is_not() {
        let schema = jsonschema::draft202012::new(&schema()).unwrap();
        for (text, is_taken) in [
            (r#"{"key": "a", "until": "2026-12-31"}"#, true),
            (
                r#"[{"key": "a", "nodes": ["b"], "reason": "c", "by": "d"}]"#,
                true,
            ),
            (r#"[{"until": "2026-12-31"}]"#, false),
            (r#"[{"key": "a", "untill": "2026-12-31"}]"#, false),
            (r#"[{"key": "a", "nodes": []}]"#, false),
            (r#"[{"key": "a", "nodes": null}]"#, false),
            (r#"[{"key": "a", "pool": ""}]"#, false),
        ] {
            let value: serde_json::Value = serde_json::from_str(text).unwrap();
            assert_eq!(schema.is_valid(&value), is_taken, "{text}");
            assert_eq!(from_text(FILE, text).is_ok(), is_taken, "{text}");
        }
    }
}
