//! `/v1/kubernetes/check`: may these nodes get this version? The answer is for programs that manage a rollout.

use std::sync::Arc;

use axum::extract::{Request, State};
use axum::response::Response;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::answer::HttpProblem;
use super::gate::{AnswerForm, GateServer};
use super::request;
use super::unseen::append_why_k0s_controllers_are_missing;
use crate::inventory::component::Component;
use crate::render::sentences;
use crate::report::{Evidence, Judgement, PathHop, Report, Verdict};

/// The most bytes of a request body, which is enough for thousands of node names.
const LONGEST_BODY: u64 = 1 << 20;
/// The most node names of kube-apiservers that are listed in the `reason` field of a response.
const MOST_NAMED_HOSTS: usize = 9;

#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct CheckRequest {
    /// The target version, such as v1.37.0.
    version: String,
    /// The names of the nodes that the rollout upgrades. The default is all nodes.
    #[serde(default)]
    nodes: Option<Vec<String>>,
}

#[derive(Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub(super) struct CheckAnswer<'a> {
    /// Whether the gate passes, and no kube-apiserver would skip a minor version.
    allowed: bool,
    /// ready, blocked or unknown.
    verdict: &'static str,
    /// The verdict in one line, and the causes of a refusal.
    reason: String,
    /// The kubelets that are older than the target.
    lagging_kubelets: Vec<Lagging<'a>>,
    /// The nodes that are older than the target and not part of the rollout.
    left_behind: Vec<String>,
    /// The nodes whose kubelet or kube-proxy must be upgraded first.
    move_first: Vec<&'a str>,
}

#[derive(Serialize, JsonSchema)]
struct Lagging<'a> {
    node: &'a str,
    version: &'a str,
}

/// The first control plane upgrade on the way to the target version; `None` unless several are needed.
fn first_control_plane_upgrade_if_several(report: &Report) -> Option<&PathHop> {
    let target = report.target.as_ref()?.hop()?;
    report.path.first().filter(|first| first.to < target)
}

/// Changes the verdict to blocked if the target version needs more than one control plane upgrade. A report counts as
/// ready if an upgrade plan leads to the target, but the caller of `/v1/kubernetes/check` gets no plan and would upgrade
/// in one step.
pub(super) fn block_verdict_if_minor_is_skipped(report: &mut Report) {
    if first_control_plane_upgrade_if_several(report).is_some() {
        report.verdict = Verdict::Blocked;
        (report.gate.passed, report.gate.exit_code) = (false, 2);
    }
}

fn verdict_and_reasons_in_one_line(report: &Judgement) -> String {
    let verdict = sentences::verdict_with_gate_failure_reasons(report);
    let Some(PathHop { from, to, .. }) = first_control_plane_upgrade_if_several(report) else {
        return verdict;
    };
    let hosts: Vec<&str> = (report.control_plane.instances.iter())
        .filter(|it| it.component == Component::KubeApiserver && it.judged)
        .filter(|it| it.emulated_minor.or(it.minor) == Some(*from))
        .filter_map(|it| it.node.as_deref())
        .collect();
    let on = if hosts.is_empty() {
        String::new()
    } else {
        format!(" on {}", sentences::names(&hosts, MOST_NAMED_HOSTS))
    };
    format!("{verdict} · kube-apiserver {from}{on} cannot skip a minor version: upgrade it to {to} first")
}

/// The JSON body of `/v1/kubernetes/check` for a report.
pub(super) fn check_response_json(report: &Judgement) -> Vec<u8> {
    let evidence = report.findings.iter().map(|finding| &finding.evidence);
    let left_behind = evidence.filter(|it| matches!(it, Evidence::LeftBehind(_)));
    let lagging = report.lagging_kubelets.iter().map(|kubelet| Lagging {
        node: &kubelet.node,
        version: &kubelet.version,
    });
    let answer = CheckAnswer {
        allowed: super::answer::http_status_for_report(report).is_success(),
        verdict: report.verdict.name(),
        reason: append_why_k0s_controllers_are_missing(&verdict_and_reasons_in_one_line(report), report),
        lagging_kubelets: lagging.collect(),
        left_behind: left_behind.flat_map(Evidence::nodes).collect(),
        move_first: (report.path.last())
            .map_or_default(|hop| hop.move_first.iter().map(String::as_str).collect()),
    };
    let mut bytes = serde_json::to_vec(&answer).expect("names and texts are JSON");
    bytes.push(b'\n');
    bytes
}

/// Handles `POST /v1/kubernetes/check`: whether the nodes in the body may be upgraded to the version in the body.
pub(super) async fn handle_check_request(
    State(gate): State<Arc<GateServer>>,
    request: Request,
) -> Result<Response, HttpProblem> {
    let mut pairs = request::parse_query_string(request.uri().query())?;
    if let Some((name, _)) = pairs
        .iter()
        .find(|(name, _)| matches!(name.as_str(), "target" | "rollout" | "output"))
    {
        return Err(
            HttpProblem::bad_request(format!("a check does not take the parameter {name}"))
                .with_hint("the body is {\"version\": \"v1.37.0\", \"nodes\": [\"NAME\", …]}"),
        );
    }
    request::check_json_headers(request.headers(), LONGEST_BODY)?;
    let body = request::read_whole_body(request.into_body(), LONGEST_BODY, gate.options.body_within).await?;
    let CheckRequest { version, nodes } = serde_json::from_slice(&body).map_err(|error| {
        HttpProblem::bad_request(format!("invalid body: {error}")).with_hint(
            "send {\"version\": \"v1.37.0\", \"nodes\": [\"NAME\", …]}, the version quoted: a number 1.40 reads as 1.4",
        )
    })?;
    pairs.push(("target".to_owned(), version));
    if let Some(nodes) = nodes {
        if nodes.is_empty() {
            return Err(HttpProblem::bad_request("nodes is empty")
                .with_hint("leave it out if the rollout upgrades every node"));
        }
        if let Some(name) = nodes
            .iter()
            .find(|name| name.contains(',') || name.trim().is_empty())
        {
            let name = name.escape_debug();
            return Err(HttpProblem::bad_request(format!("invalid node name \"{name}\"")));
        }
        pairs.extend(nodes.into_iter().map(|name| ("rollout".to_owned(), name)));
    }
    let asked = gate.parse_request(pairs)?;
    gate.answer_for_live_cluster(asked, AnswerForm::Check).await
}
