//! The runtime extension for Cluster API: two lifecycle hooks that delay an upgrade until the gate passes.
//!
//! Every answer has the HTTP status 200. "Not now" is `Success` with `retryAfterSeconds`; `Failure` is only for a wrong
//! configuration. A message becomes a condition of the Cluster, so the same state must always give the same message.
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

use super::answer::{HttpProblem, http_status_for_report};
use super::gate::{AnswerForm, GateServer};
use super::request;
use super::unseen::append_why_k0s_controllers_are_missing;
use crate::render::sentences;
use crate::report::Judgement;

const API_VERSION: &str = "hooks.runtime.cluster.x-k8s.io/v1alpha1";
pub(super) const DISCOVERY: &str = "/hooks.runtime.cluster.x-k8s.io/v1alpha1/discovery";
/// A lifecycle hook of Cluster API that the gate server implements.
#[derive(Clone, Copy)]
pub(super) struct Hook {
    pub(super) name: &'static str,
    /// The name under which the hook's handler is registered.
    handler: &'static str,
}

pub(super) const HOOKS: [Hook; 2] = [
    Hook {
        name: "BeforeClusterUpgrade",
        handler: "cluster-skew",
    },
    Hook {
        name: "BeforeControlPlaneUpgrade",
        handler: "control-plane-skew",
    },
];
/// How long Cluster API is told to wait for the response of a lifecycle hook.
const TIMEOUT_SECONDS: u64 = 10;
const RETRY_SECONDS: u32 = 30;
/// The most bytes of a request body. The body contains the Cluster object, which etcd limits to less than this.
const LONGEST_BODY: u64 = 2 << 20;

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct HookRequest {
    /// The `settings` of Cluster API's `ExtensionConfig`. They are treated like the query parameters of `/v1/gate`.
    settings: Option<BTreeMap<String, String>>,
    cluster: Cluster,
    to_kubernetes_version: String,
    /// The control plane upgrades that remain until the target.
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

pub(super) fn hook_url_path(Hook { name, handler }: Hook) -> String {
    format!("/{API_VERSION}/{}/{handler}", name.to_lowercase())
}

pub(super) fn lifecycle_hook_routes() -> Router<Arc<GateServer>> {
    let mut router = Router::new().route(DISCOVERY, post(async || discovery_response()));
    for hook in HOOKS {
        let handler = move |State(gate), request| handle_hook(gate, hook.name, request);
        router = router.route(&hook_url_path(hook), post(handler));
    }
    router
}

fn discovery_response() -> Response {
    let handlers = HOOKS.map(|Hook { name, handler }| {
        json!({"name": handler, "requestHook": {"apiVersion": API_VERSION, "hook": name},
               "timeoutSeconds": TIMEOUT_SECONDS, "failurePolicy": "Fail"})
    });
    let body = json!({"apiVersion": API_VERSION, "kind": "DiscoveryResponse", "status": "Success", "handlers": handlers});
    ([(CONTENT_TYPE, "application/json")], body.to_string()).into_response()
}

async fn handle_hook(gate: Arc<GateServer>, hook_name: &'static str, request: Request) -> Response {
    let within = Duration::from_secs(TIMEOUT_SECONDS - 2);
    let body = match tokio::time::timeout(within, judge_hook_request(&gate, hook_name, request)).await {
        Ok(Ok(response)) => return (StatusCode::OK, response).into_response(),
        Ok(Err(problem))
            if problem.status.is_client_error() && problem.status != StatusCode::TOO_MANY_REQUESTS =>
        {
            let hint = problem.hint.map_or_default(|hint| format!("; {hint}"));
            hook_response_body(hook_name, "Failure", &(problem.error + &hint), 0)
        }
        Ok(Err(_)) | Err(_) => {
            let message = "the cluster cannot be judged now; see the log of kubectl-skew serve";
            hook_response_body(hook_name, "Success", message, RETRY_SECONDS)
        }
    };
    ([(CONTENT_TYPE, "application/json")], body).into_response()
}

async fn judge_hook_request(
    gate: &GateServer,
    hook_name: &'static str,
    request: Request,
) -> Result<Response, HttpProblem> {
    let body = request::read_whole_body(request.into_body(), LONGEST_BODY, gate.options.body_within).await?;
    let request: HookRequest = serde_json::from_slice(&body)
        .map_err(|error| HttpProblem::bad_request(format!("invalid body: {error}")))?;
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
    let asked = gate
        .parse_request(pairs)
        .map_err(|problem| match problem.status {
            StatusCode::NOT_FOUND => problem.with_hint(format!(
                "start the server with --allow-context {}",
                context.escape_debug()
            )),
            _ => problem,
        })?;
    gate.answer_for_live_cluster(asked, AnswerForm::Hook(hook_name))
        .await
}

pub(super) fn hook_response_body_for_report(hook_name: &str, report: &Judgement) -> Vec<u8> {
    let retry = if http_status_for_report(report).is_success() {
        0
    } else {
        RETRY_SECONDS
    };
    hook_response_body(
        hook_name,
        "Success",
        &append_why_k0s_controllers_are_missing(
            &sentences::verdict_with_gate_failure_reasons(report),
            report,
        ),
        retry,
    )
}

fn hook_response_body(
    hook_name: &str,
    success_or_failure: &str,
    message: &str,
    retry_after_seconds: u32,
) -> Vec<u8> {
    let body = json!({"apiVersion": API_VERSION, "kind": format!("{hook_name}Response"), "status": success_or_failure,
                      "message": message, "retryAfterSeconds": retry_after_seconds});
    body.to_string().into_bytes()
}
