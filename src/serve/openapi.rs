//! The description of the HTTP API, generated from the flags, the formats and the types of the bodies.

use schemars::JsonSchema;
use schemars::generate::SchemaSettings;
use serde_json::{Map, Value, json};

use super::answer::{EXIT_CODE, ProblemBody, VERDICT, media_type};
use super::check::{CheckAnswer, CheckRequest};
use super::cluster_api::{self, DISCOVERY, HOOKS};
use super::request::DUMP_TYPES;
use crate::render::Format;

/// A command-line flag that an HTTP request may set as a query parameter.
pub(crate) struct QueryFlag {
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

/// The names and descriptions of the query parameters that only apply to a live cluster, and have no command-line flag.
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
pub(crate) fn openapi_document_yaml(flags: &[QueryFlag]) -> String {
    let mut parameters: Map<String, Value> = flags
        .iter()
        .map(|flag| name_and_openapi_query_parameter(&flag.name, &flag.description, &flag_schema(flag)))
        .collect();
    parameters.extend(
        LIVE_PARAMETERS
            .map(|(name, text)| name_and_openapi_query_parameter(name, text, &json!({"type": "string"}))),
    );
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
    check["requestBody"] =
        json!({"required": true, "content": json_content_referring_to_schema("CheckRequest")});
    let mut paths = json!({
        "/v1/gate": {"get": operation("judgeCluster", "Check a live cluster", "Report", &[]), "post": dump},
        "/v1/kubernetes/check": {"post": check},
        DISCOVERY: cluster_api_hook_path_item("Discovery"),
    });
    for handler in HOOKS {
        paths[cluster_api::hook_url_path(handler)] = cluster_api_hook_path_item(handler.name);
    }
    let document = json!({
        "openapi": "3.1.0",
        "info": {"title": "kubectl-skew gate", "version": "v1", "description": env!("CARGO_PKG_DESCRIPTION")},
        "security": [{"token": []}, {}],
        "paths": paths,
        "components": {
            "securitySchemes": {"token": {"type": "http", "scheme": "bearer"}},
            "parameters": parameters,
            "responses": openapi_responses_section(),
            "schemas": {"CheckRequest": inlined_json_schema::<CheckRequest>(), "CheckAnswer": inlined_json_schema::<CheckAnswer<'_>>(),
                        "Problem": inlined_json_schema::<ProblemBody<'_>>()},
        },
    });
    let yaml = serde_saphyr::to_string(&document).expect("JSON values are YAML");
    format!(
        "# Printed by \"kubectl-skew serve openapi\". The schema of the report is src/render/schema.json.\n{yaml}"
    )
}

fn openapi_responses_section() -> Value {
    let headers = json!({
        VERDICT.as_str(): {"schema": {"type": "string", "enum": ["ready", "blocked", "unknown"]}},
        EXIT_CODE.as_str(): {"schema": {"type": "integer", "enum": [0, 2]}},
        "age": {"description": "The age of a live cluster's data, in seconds", "schema": {"type": "integer"}},
    });
    let judged = |content: Value| json!({"description": "200: the gate passes. 422: it fails", "headers": headers, "content": content});
    let problems = ERROR_RESPONSES.map(|(code, text)| {
        (
            code,
            json!({"description": text, "content": json_content_referring_to_schema("Problem")}),
        )
    });
    let answers = [
        (
            "Report",
            judged(content_without_schema(Format::ALL.map(media_type))),
        ),
        ("Check", judged(json_content_referring_to_schema("CheckAnswer"))),
    ];
    problems.into_iter().chain(answers).collect()
}

fn cluster_api_hook_path_item(hook_name: &str) -> Value {
    let content = content_without_schema(["application/json"]);
    json!({"post": {"operationId": hook_name, "summary": format!("The {hook_name} hook of Cluster API"),
                    "requestBody": {"content": content},
                    "responses": {"200": {"description": format!("{hook_name}Response"), "content": content}}}})
}

fn name_and_openapi_query_parameter(name: &str, description: &str, schema: &Value) -> (String, Value) {
    (
        name.to_owned(),
        json!({"name": name, "in": "query", "description": description, "schema": schema}),
    )
}

fn flag_schema(flag: &QueryFlag) -> Value {
    match flag.values.first().map(String::as_str) {
        Some("true") => json!({"type": "boolean"}),
        Some(_) => json!({"type": "string", "enum": flag.values}),
        None if flag.is_repeatable => json!({"type": "array", "items": {"type": "string"}}),
        None => json!({"type": "string"}),
    }
}

fn inlined_json_schema<T: JsonSchema>() -> Value {
    let settings = SchemaSettings::draft2020_12().with(|settings| settings.inline_subschemas = true);
    settings.into_generator().subschema_for::<T>().into()
}

fn component_reference(section: &str, name: &str) -> Value {
    json!({"$ref": format!("#/components/{section}/{name}")})
}

fn json_content_referring_to_schema(schema_name: &str) -> Value {
    json!({"application/json": {"schema": component_reference("schemas", schema_name)}})
}

fn content_without_schema(media_types: impl IntoIterator<Item = &'static str>) -> Value {
    media_types.into_iter().map(|name| (name, json!({}))).collect()
}
