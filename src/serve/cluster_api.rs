//! The runtime extension for Cluster API: two lifecycle hooks that delay an upgrade until the gate passes.
//!
//! Every answer has the HTTP status 200. "Not now" is `Success` with `retryAfterSeconds`; `Failure` is only for a wrong
//! configuration. A message becomes a condition of the Cluster, so it is the same for the same state.
//! Source: <https://cluster-api.sigs.k8s.io/developer/runtime-extensions/implement-lifecycle-hooks>

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use axum::Router;
use axum::extract::{Request, State};
use axum::http::StatusCode;
use axum::http::header::CONTENT_TYPE;
use axum::response::{IntoResponse as _, Response};
use axum::routing::post;
use serde::Deserialize;
use serde_json::json;

use super::answer::{Problem, status_of};
use super::gate::{Gate, Shape};
use super::request;
use super::unseen::with_unseen;
use crate::render::sentences;
use crate::report::Judgement;

const API_VERSION: &str = "hooks.runtime.cluster.x-k8s.io/v1alpha1";
pub(super) const DISCOVERY: &str = "/hooks.runtime.cluster.x-k8s.io/v1alpha1/discovery";
/// The hooks, each with the name of its handler.
pub(super) const HOOKS: [(&str, &str); 2] = [
    ("BeforeClusterUpgrade", "cluster-skew"),
    ("BeforeControlPlaneUpgrade", "control-plane-skew"),
];
/// How long Cluster API waits for an answer.
const TIMEOUT_SECONDS: u64 = 10;
const RETRY_SECONDS: u32 = 30;
/// The request contains the Cluster, which etcd limits to less than this.
const LONGEST_BODY: u64 = 2 << 20;

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct HookRequest {
    /// The settings of the `ExtensionConfig`: parameters, as in a query.
    settings: Option<BTreeMap<String, String>>,
    cluster: Cluster,
    to_kubernetes_version: String,
    /// The remaining hops.
    control_plane_upgrades: Option<Vec<Hop>>,
}

#[derive(Deserialize)]
struct Cluster {
    metadata: Metadata,
}

#[derive(Deserialize)]
struct Metadata {
    namespace: String,
    name: String,
}

#[derive(Deserialize)]
struct Hop {
    version: String,
}

pub(super) fn path((hook, name): (&str, &str)) -> String {
    format!("/{API_VERSION}/{}/{name}", hook.to_lowercase())
}

pub(super) fn routes() -> Router<Arc<Gate>> {
    let mut router = Router::new().route(DISCOVERY, post(async || discovery()));
    for (hook, name) in HOOKS {
        let handler = move |State(gate), request| handle(gate, hook, request);
        router = router.route(&path((hook, name)), post(handler));
    }
    router
}

fn discovery() -> Response {
    let handlers = HOOKS.map(|(hook, name)| {
        json!({"name": name, "requestHook": {"apiVersion": API_VERSION, "hook": hook},
               "timeoutSeconds": TIMEOUT_SECONDS, "failurePolicy": "Fail"})
    });
    let body = json!({"apiVersion": API_VERSION, "kind": "DiscoveryResponse", "status": "Success", "handlers": handlers});
    ([(CONTENT_TYPE, "application/json")], body.to_string()).into_response()
}

async fn handle(gate: Arc<Gate>, hook: &'static str, request: Request) -> Response {
    let within = Duration::from_secs(TIMEOUT_SECONDS - 2);
    let body = match tokio::time::timeout(within, judge(&gate, hook, request)).await {
        Ok(Ok(response)) => return (StatusCode::OK, response).into_response(),
        Ok(Err(problem))
            if problem.status.is_client_error() && problem.status != StatusCode::TOO_MANY_REQUESTS =>
        {
            let hint = problem.hint.map_or_default(|hint| format!("; {hint}"));
            answer(hook, "Failure", &(problem.error + &hint), 0)
        }
        Ok(Err(_)) | Err(_) => {
            let message = "the cluster cannot be judged now; see the log of kubectl-skew serve";
            answer(hook, "Success", message, RETRY_SECONDS)
        }
    };
    ([(CONTENT_TYPE, "application/json")], body).into_response()
}

async fn judge(gate: &Gate, hook: &'static str, request: Request) -> Result<Response, Problem> {
    let body = request::whole(request.into_body(), LONGEST_BODY, gate.options.body_within).await?;
    let request: HookRequest =
        serde_json::from_slice(&body).map_err(|error| Problem::request(format!("invalid body: {error}")))?;
    // Cluster API upgrades the workers between hops, and calls the second hook before each, so only the next one counts.
    let next = request.control_plane_upgrades.into_iter().flatten().next();
    let target = next.map_or(request.to_kubernetes_version, |hop| hop.version);
    let Metadata { namespace, name } = request.cluster.metadata;
    let context = format!("{namespace}/{name}");
    let mut pairs: Vec<_> = request.settings.into_iter().flatten().collect();
    pairs.extend([
        ("target".to_owned(), target),
        ("context".to_owned(), context.clone()),
    ]);
    let asked = gate.asked(pairs).map_err(|problem| match problem.status {
        StatusCode::NOT_FOUND => problem.hint(format!(
            "start the server with --allow-context {}",
            context.escape_debug()
        )),
        _ => problem,
    })?;
    gate.about_cluster(asked, Shape::Hook(hook)).await
}

pub(super) fn of_report(hook: &str, report: &Judgement) -> Vec<u8> {
    let retry = if status_of(report).is_success() {
        0
    } else {
        RETRY_SECONDS
    };
    answer(
        hook,
        "Success",
        &with_unseen(&sentences::verdict_with_causes(report), report),
        retry,
    )
}

fn answer(hook: &str, status: &str, message: &str, retry_seconds: u32) -> Vec<u8> {
    let body = json!({"apiVersion": API_VERSION, "kind": format!("{hook}Response"), "status": status,
                      "message": message, "retryAfterSeconds": retry_seconds});
    body.to_string().into_bytes()
}
