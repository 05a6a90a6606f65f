//! The description of the HTTP API, generated from the flags, the formats and the types of the bodies.

use schemars::JsonSchema;
use schemars::generate::SchemaSettings;
use serde_json::{Map, Value, json};

use super::answer::{EXIT_CODE, ProblemBody, VERDICT, media_type};
use super::check::{CheckAnswer, CheckRequest};
use super::cluster_api::{self, DISCOVERY, HOOKS};
use super::request::DUMP_TYPES;
use crate::render::Format;

/// A flag that a query may set.
pub(crate) struct Parameter {
    pub(crate) name: String,
    pub(crate) description: String,
    /// The values that the flag accepts. Empty if it takes any text.
    pub(crate) values: Vec<String>,
    pub(crate) is_repeatable: bool,
}

const ERROR_RESPONSES: [(&str, &str); 9] = [
    ("400", "The request is invalid"),
    ("401", "The token is missing or unknown"),
    (
        "403",
        "Without tokens, only programs on the same machine may call",
    ),
    ("404", "The context is not allowed"),
    ("408", "The body arrived too slowly"),
    ("413", "The body is too large"),
    ("415", "The type of the body is not supported"),
    ("429", "Too many checks are running; see Retry-After"),
    ("503", "The cluster cannot be read now; see Retry-After"),
];

/// The parameters for a live cluster that are not flags.
const LIVE_PARAMETERS: [(&str, &str); 2] = [
    (
        "context",
        "The kubeconfig context to check. The server must allow it with --allow-context",
    ),
    (
        "maxAge",
        "The highest accepted age of the cluster's data, such as 30s. 0s reads the cluster again",
    ),
];

/// The `OpenAPI` document of the gate server, in YAML.
pub(crate) fn document(flags: &[Parameter]) -> String {
    let mut parameters: Map<String, Value> = flags
        .iter()
        .map(|flag| query_parameter(&flag.name, &flag.description, &flag_schema(flag)))
        .collect();
    parameters
        .extend(LIVE_PARAMETERS.map(|(name, text)| query_parameter(name, text, &json!({"type": "string"}))));
    let operation = |id: &str, summary: &str, answer: &str, without: &[&str]| {
        let names = parameters.keys().filter(|name| !without.contains(&name.as_str()));
        let codes = ERROR_RESPONSES
            .map(|(code, _)| (code, code))
            .into_iter()
            .chain([("200", answer), ("422", answer)]);
        json!({"operationId": id, "summary": summary,
               "parameters": names.map(|name| component_reference("parameters", name)).collect::<Value>(),
               "responses": codes.map(|(code, name)| (code, component_reference("responses", name))).collect::<Value>()})
    };
    let mut dump = operation(
        "judgeDump",
        "Check a dump",
        "Report",
        &LIVE_PARAMETERS.map(|(name, _)| name),
    );
    dump["requestBody"] = json!({"required": true, "content": content_without_schema(DUMP_TYPES)});
    let mut check = operation(
        "check",
        "Check a rollout of a version to a list of nodes",
        "Check",
        &["target", "rollout", "output"],
    );
    check["requestBody"] = json!({"required": true, "content": json_content("CheckRequest")});
    let mut paths = json!({
        "/v1/gate": {"get": operation("judgeCluster", "Check a live cluster", "Report", &[]), "post": dump},
        "/v1/kubernetes/check": {"post": check},
        DISCOVERY: hook_operation("Discovery"),
    });
    for handler in HOOKS {
        paths[cluster_api::hook_path(handler)] = hook_operation(handler.name);
    }
    let document = json!({
        "openapi": "3.1.0",
        "info": {"title": "kubectl-skew gate", "version": "v1", "description": env!("CARGO_PKG_DESCRIPTION")},
        "security": [{"token": []}, {}],
        "paths": paths,
        "components": {
            "securitySchemes": {"token": {"type": "http", "scheme": "bearer"}},
            "parameters": parameters,
            "responses": responses(),
            "schemas": {"CheckRequest": schema::<CheckRequest>(), "CheckAnswer": schema::<CheckAnswer<'_>>(),
                        "Problem": schema::<ProblemBody<'_>>()},
        },
    });
    let yaml = serde_saphyr::to_string(&document).expect("JSON values are YAML");
    format!(
        "# Printed by \"kubectl-skew serve openapi\". The schema of the report is src/render/schema.json.\n{yaml}"
    )
}

fn responses() -> Value {
    let headers = json!({
        VERDICT.as_str(): {"schema": {"type": "string", "enum": ["ready", "blocked", "unknown"]}},
        EXIT_CODE.as_str(): {"schema": {"type": "integer", "enum": [0, 2]}},
        "age": {"description": "The age of a live cluster's data, in seconds", "schema": {"type": "integer"}},
    });
    let judged = |content: Value| json!({"description": "200: the gate passes. 422: it fails", "headers": headers, "content": content});
    let problems = ERROR_RESPONSES.map(|(code, text)| {
        (
            code,
            json!({"description": text, "content": json_content("Problem")}),
        )
    });
    let answers = [
        (
            "Report",
            judged(content_without_schema(Format::ALL.map(media_type))),
        ),
        ("Check", judged(json_content("CheckAnswer"))),
    ];
    problems.into_iter().chain(answers).collect()
}

fn hook_operation(name: &str) -> Value {
    let content = content_without_schema(["application/json"]);
    json!({"post": {"operationId": name, "summary": format!("The {name} hook of Cluster API"),
                    "requestBody": {"content": content},
                    "responses": {"200": {"description": format!("{name}Response"), "content": content}}}})
}

fn query_parameter(name: &str, description: &str, schema: &Value) -> (String, Value) {
    (
        name.to_owned(),
        json!({"name": name, "in": "query", "description": description, "schema": schema}),
    )
}

fn flag_schema(flag: &Parameter) -> Value {
    match flag.values.first().map(String::as_str) {
        Some("true") => json!({"type": "boolean"}),
        Some(_) => json!({"type": "string", "enum": flag.values}),
        None if flag.is_repeatable => json!({"type": "array", "items": {"type": "string"}}),
        None => json!({"type": "string"}),
    }
}

fn schema<T: JsonSchema>() -> Value {
    let settings = SchemaSettings::draft2020_12().with(|settings| settings.inline_subschemas = true);
    settings.into_generator().subschema_for::<T>().into()
}

fn component_reference(section: &str, name: &str) -> Value {
    json!({"$ref": format!("#/components/{section}/{name}")})
}

fn json_content(schema: &str) -> Value {
    json!({"application/json": {"schema": component_reference("schemas", schema)}})
}

fn content_without_schema(media_types: impl IntoIterator<Item = &'static str>) -> Value {
    media_types.into_iter().map(|name| (name, json!({}))).collect()
}
